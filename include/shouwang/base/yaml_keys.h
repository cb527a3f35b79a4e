/* yaml_keys.h - declares the keys of a YAML map in a table. The same table drives the loader and
 * generates the JSON Schema that editors use for completion, so the two cannot disagree.
 * Layer: base. Each table is constant data in the module that loads the file:
 *
 *     static const struct sw_key level[] = {
 *         {"enter", N_("points from which a household has this level"), SW_NUMBER(0, 1000),
 *          SW_INTO(level, enter), SW_MUST},
 *     };
 *     static const struct sw_keys level_keys = {SW_TABLE("level", level)};
 */
#ifndef SHOUWANG_BASE_YAML_KEYS_H
#define SHOUWANG_BASE_YAML_KEYS_H

#include <shouwang/base/yaml.h>

#define SW_JSON_SCHEMA       "https://json-schema.org/draft/2020-12/schema"
#define SW_KEY_DAYS_MAX      3660
#define SW_KEY_CLOCK_PATTERN "^([01][0-9]|2[0-3]):[0-5][0-9]$"
#define SW_KEY_YEAR_PATTERN  "^[0-9]{4}$"
#define SW_KEY_DATE_PATTERN                                                                        \
    "^[0-9]{4}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|"      \
    "02-(0[1-9]|[12][0-9]))$"

enum sw_key_kind {
    SW_KEY_TEXT,
    SW_KEY_EXPRESSION,
    SW_KEY_SCALAR,
    SW_KEY_NUMBER,
    SW_KEY_INT,
    SW_KEY_DAYS,
    SW_KEY_DATE,
    SW_KEY_CLOCK,
    SW_KEY_BOOL,
    SW_KEY_WORD,
    SW_KEY_MAP,
    SW_KEY_LIST
};

struct sw_key {
    const char *name;
    const char *help; /* one line of help for the file's author, marked with N_() */
    enum sw_key_kind kind;
    bool required;
    /* If set, sw_keys_read() checks only that this key's value is a map or list, and not its
     * contents. The file's loader checks those with a separate call. */
    bool later;
    bool choice;          /* exactly one of the map's keys with this flag must be present */
    bool is_extended;     /* see SW_EXTENDED() */
    const char *name_key; /* for a list of maps, the key that names an entry, or NULL */
    /* If set, the YAML key is forbidden, and this untranslated text is the error's advice on what
     * to write instead. It is meant for keys that similar tools support but Shouwang does not. */
    const char *refused;
    /* If set, this YAML key is required except in a map in which the key named `unless_key` has one
     * of the values `unless_words`, which end with NULL. */
    const char *unless_key;
    const char *const *unless_words;
    /* inclusive limits of the key's numeric value or of its length; there are no limits if both are
     * 0 */
    double lo, hi;
    const char *pattern; /* POSIX extended regular expression that a text must match */
    /* untranslated description of a valid value, which follows "expected" in error messages */
    const char *wanted;
    const char *usual; /* default for an absent key, written as in the file; scalars only */
    /* for a key of kind SW_KEY_WORD, the words that are allowed as its value, followed by NULL */
    const char *const *words;
    const struct sw_keys *of;  /* table of the keys of a nested map */
    const struct sw_key *item; /* type of a list's entries; NULL allows any entry */
    /* a second type that this key's value may have, tried if the value does not fit the first; or
     * NULL */
    const struct sw_key *or_else;
    /* offset and size of the struct member that receives the value (see SW_INTO); if `size` is 0,
     * the value is not stored */
    size_t into, size;
};

/* Macros for table rows. A row consists of the key's name, its help text, one of the types below,
 * an optional destination (SW_INTO) and flags such as SW_MUST. */

/* Declares a YAML key that accepts any text and stores a struct sw_str. */
#define SW_TEXT .kind = SW_KEY_TEXT
/* Declares a YAML key that accepts a text that is not empty. */
#define SW_FILLED .kind = SW_KEY_TEXT, .lo = 1
/* Declares a YAML key that accepts a text of 1 to n characters. */
#define SW_FILLED_TO(n) .kind = SW_KEY_TEXT, .lo = 1, .hi = (n)
/* Declares a YAML key that accepts a text that matches the regular expression `re`; `what`
 * describes it in errors. */
#define SW_PATTERN(re, what) .kind = SW_KEY_TEXT, .pattern = (re), .wanted = (what)
/* Declares a YAML key that accepts the source text of an expression and stores its parsed node, a
 * const struct sw_yaml *. */
#define SW_EXPRESSION .kind = SW_KEY_EXPRESSION
/* Declares a YAML key that accepts a text, number or boolean and stores its parsed node, a const
 * struct sw_yaml *. */
#define SW_SCALAR .kind = SW_KEY_SCALAR
/* Declares a YAML key that accepts any number and stores a double. */
#define SW_ANY_NUMBER .kind = SW_KEY_NUMBER
/* Declares a YAML key that accepts a number from `min` to `max` and stores a double. */
#define SW_NUMBER(min, max) .kind = SW_KEY_NUMBER, .lo = (min), .hi = (max)
/* Declares a YAML key that accepts an integer from `min` to `max` and stores an int64_t or
 * int32_t. */
#define SW_INT(min, max) .kind = SW_KEY_INT, .lo = (min), .hi = (max)
/* Declares a YAML key that accepts a duration such as 30d, 30 or 3y and stores the days in an
 * int32_t. */
#define SW_DAYS .kind = SW_KEY_DAYS
/* Declares a YAML key that accepts a date such as 2024-03-14 and stores an sw_day. */
#define SW_DATE .kind = SW_KEY_DATE
/* Declares a YAML key that accepts a time such as "21:00" and stores the minutes since midnight in
 * an int32_t. */
#define SW_CLOCK .kind = SW_KEY_CLOCK
/* Declares a YAML key that accepts true or false and stores a bool. */
#define SW_BOOL .kind = SW_KEY_BOOL
/* Declares a YAML key that accepts one word of `list` and stores its index in a bool, uint8_t or
 * enum. */
#define SW_WORD(list) .kind = SW_KEY_WORD, .words = (list)
/* Declares a YAML key that accepts a map, whose own keys are declared in `keys`, and stores its
 * parsed node, a const struct sw_yaml *. */
#define SW_MAP(keys) .kind = SW_KEY_MAP, .of = &(keys)
/* Declares a YAML key that accepts a list of the given type and stores its parsed node, a const
 * struct sw_yaml *. */
#define SW_LIST(...) .kind = SW_KEY_LIST, .item = SW_SHAPE(__VA_ARGS__)
/* Declares a YAML key that accepts a list like SW_LIST(), with at most `n` entries. */
#define SW_LIST_TO(n, ...) .kind = SW_KEY_LIST, .item = SW_SHAPE(__VA_ARGS__), .hi = (n)
/* Lets a YAML key's value have a second type, which is given as another type macro such as
 * SW_BOOL. */
#define SW_OR(...)    .or_else = SW_SHAPE(__VA_ARGS__)
#define SW_SHAPE(...) (&(const struct sw_key){__VA_ARGS__})

#define SW_INTO(tag, field)                                                                        \
    .into = offsetof(struct tag, field), .size = sizeof(((struct tag *)0)->field)
#define SW_MUST .required = true
#define SW_MUST_UNLESS(key, ...)                                                                   \
    .required = true, .unless_key = (key),                                                         \
    .unless_words = ((const char *const[]){__VA_ARGS__, NULL})
#define SW_ONE_OF .choice = true
#define SW_LATER  .later = true
/* Marks a list that a patch (base/yaml/yaml_patch.h) extends at the front instead of replacing it.
 * An entry with the same `key` as an old one changes that one. `key` may be NULL. */
#define SW_EXTENDED(key) .is_extended = true, .name_key = (key)

/* The required syntax of keys that the file's author chooses freely, such as rule names. */
enum sw_key_names { SW_NAMES_ANY, SW_NAMES_WORDS, SW_NAMES_DOTTED, SW_NAMES_DATES, SW_NAMES_YEARS };

struct sw_keys {
    /* the name under which this table of keys appears in `$defs` of the generated JSON Schema */
    const char *name;
    const struct sw_key *key;
    size_t n;
    /* the type of the values under keys that the table does not list; NULL forbids such keys */
    const struct sw_key *other;
    enum sw_key_names names;
    /* The tables of other files, followed by NULL, whose keys this file may have as patches. The
     * loader takes them out before it calls sw_keys_read(). */
    const struct sw_keys *const *patches;
    bool is_patch; /* the JSON Schema treats the table's own keys as patches too */
};

#define SW_TABLE(label, keys) .name = label, .key = keys, .n = SW_COUNTOF(keys)
/* Declares a map with freely chosen keys, all of which have values of the given type. */
#define SW_EACH(label, ...) .name = label, .other = SW_SHAPE(__VA_ARGS__)

/* Validates `map` recursively against the table and stores the values in the struct *into, which
 * may be NULL. Nested maps store into the same struct. The contents of keys marked SW_LATER are
 * skipped. An absent key gets its default; the destination of an invalid value, or of an absent key
 * without a default, is not otherwise written.
 *
 * Adds one error to `diag` for each unknown key (with a suggestion), missing key and invalid value.
 * Returns false if a required key is missing or a value is invalid. An unknown key is reported but
 * does not make the result false. */
bool sw_keys_read(const struct sw_keys *keys, const struct sw_yaml *map, void *into,
                  struct sw_diag *diag);
/* Returns the row of the table that applies to the key `name`, or NULL if no such key is allowed.
 */
const struct sw_key *sw_keys_find(const struct sw_keys *keys, struct sw_str name);
/* Checks whether `s` is a valid name of at most 64 bytes: a lower-case letter followed by
 * lower-case letters, digits and underscores. With `dots`, several names may be joined by dots. */
bool sw_is_name(struct sw_str s, bool dots);

/* Appends, as one line, the JSON Schema (draft 2020-12) of a file with the top-level table `keys`.
 * Descriptions are translated into the language of the locale. */
void sw_keys_schema(const struct sw_keys *keys, const char *title, struct sw_buf *out);

#endif
