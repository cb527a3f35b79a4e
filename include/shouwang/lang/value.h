/* value.h - the values that expressions work with.
 *
 * Layer: lang. A value is 16 bytes and is passed by value. It does not own its string, list or map:
 * these belong to the program (constants), to the frame's arena (results created during evaluation)
 * or to the host. */
#ifndef SHOUWANG_LANG_VALUE_H
#define SHOUWANG_LANG_VALUE_H

#include <shouwang/base/str.h>

enum sw_kind {
    /* CEL's null value. It is the first of the kinds of value that standard CEL defines. */
    SW_KNULL,
    SW_KBOOL,
    SW_KINT,
    SW_KUINT,
    SW_KDOUBLE,
    SW_KSTRING,
    SW_KBYTES,
    SW_KLIST,
    SW_KMAP,
    /* A point in time. sw_value.i holds seconds since 1970-01-01T00:00:00Z and sw_value.n
     * nanoseconds (0 to 999 999 999). */
    SW_KTIMESTAMP,
    /* A length of time. sw_value.i holds seconds and sw_value.n non-negative nanoseconds: -0.5 s is
     * i = -1, n = 500 000 000. */
    SW_KDURATION,
    SW_KTYPE,
    SW_KOPTIONAL,
    /* The following kinds are additions of the rule language to standard CEL. */
    SW_KMONEY, /* An amount of money, in fen (0.01 yuan) in sw_value.i. */
    SW_KDATE,  /* A calendar date, as an sw_day in sw_value.i. */
    /* An item of an enum, whose index is in sw_value.i. sw_value.enum_id identifies the enum where
     * the static type is not available; code that supplies values to the evaluator may leave it
     * 0. */
    SW_KENUM,
    /* A person, identified in sw_value.i by a number that the evaluator's caller chooses. Supports
     * equality and grouping, but no arithmetic. */
    SW_KPERSON,
    SW_KRECORD, /* One event, person or household, whose fields are in sw_value.record. */
    /* Kinds that stand for the lack of a value. They must come last. */
    /* Missing data. In a result, `i` is the number of the variable or stream that was missing; see
     * sw_lang_source_name(). In a value that is supplied to the evaluator, `i` is ignored. */
    SW_KUNKNOWN,
    SW_KERROR /* A run-time error. `s` is a static message that can be translated with _(). */
};

struct sw_list;
struct sw_map;
struct sw_type;

struct sw_value {
    /* The kind of value, as an enum sw_kind; it selects the member of the union. */
    uint8_t kind;
    /* By how much this value changes from one day to the next, such as 1 for `today`. The evaluator
     * uses it to predict when a comparison will change its result. Other code leaves it 0. */
    int8_t slope;
    uint16_t enum_id;
    uint32_t n; /* Length in bytes of a string or bytes value; nanoseconds of a time value. */
    union {
        bool b;
        int64_t i;
        uint64_t u;
        double d;
        const char *s;
        const struct sw_list *list;
        const struct sw_map *map;
        const struct sw_type *type;
        /* The fields of a record: one value per declared field. */
        const struct sw_value *record;
        /* The value that a CEL optional holds, or NULL if it is empty (optional.none()). */
        const struct sw_value *optional;
    };
};

/* A list of `n` values. Lists and maps are immutable once they have been built. */
struct sw_list {
    uint32_t n;
    const struct sw_value *at;
};

struct sw_map {
    uint32_t n;
    /* The map's entries: `n` distinct keys, each followed by its value. */
    const struct sw_value *at;
};

/* Returns a bool value. */
static inline struct sw_value sw_value_bool(bool b)
{
    return (struct sw_value){.kind = SW_KBOOL, .b = b};
}

/* Checks whether a value is known to be true. */
static inline bool sw_value_is_true(struct sw_value v)
{
    return v.kind == SW_KBOOL && v.b;
}

/* Returns an int value. */
static inline struct sw_value sw_value_int(int64_t i)
{
    return (struct sw_value){.kind = SW_KINT, .i = i};
}

/* Returns a double value. */
static inline struct sw_value sw_value_double(double d)
{
    return (struct sw_value){.kind = SW_KDOUBLE, .d = d};
}

/* Returns a money value from an amount in fen (0.01 yuan). */
static inline struct sw_value sw_value_money(int64_t fen)
{
    return (struct sw_value){.kind = SW_KMONEY, .i = fen};
}

/* Returns a date value. */
static inline struct sw_value sw_value_date(sw_day day)
{
    return (struct sw_value){.kind = SW_KDATE, .i = day};
}

/* Returns a string value that borrows the bytes of `s`. */
static inline struct sw_value sw_value_str(struct sw_str s)
{
    return (struct sw_value){.kind = SW_KSTRING, .n = (uint32_t)s.n, .s = s.p};
}

/* Returns an unknown value. `source` is the number of the missing variable or stream. */
static inline struct sw_value sw_value_unknown(int64_t source)
{
    return (struct sw_value){.kind = SW_KUNKNOWN, .i = source};
}

/* Returns the contents of a string or bytes value, without copying them. */
static inline struct sw_str sw_value_text(struct sw_value v)
{
    return (struct sw_str){v.s, v.n};
}

#endif
