/* lists.h - what people see as tables and programs as JSON: a list is a table of columns, each told
 * once: its key, its value in a row, its titles and how people read it. The JSON, the tool's table
 * and verb and the daemon's address follow.
 * Layer: engine. A new list is a file in daemon/engine/lists/, and its name in SW_LISTS.
 *
 *     #define ROW(COLUMN)                                                                   \
 *         COLUMN("held", sw_cell_int(s->held), "扣住", "HELD", SW_FORMAT_NUMBER)              \
 *         COLUMN("bound", sw_cell_int(s->bound), NULL)          for programs alone
 *     static const struct sw_column columns[] = {ROW(SW_COLUMN)};
 *     … SW_PUT_ROW(w, columns, ROW);
 */
#ifndef SHOUWANG_ENGINE_LISTS_H
#define SHOUWANG_ENGINE_LISTS_H

#include <shouwang/base/json.h>
#include <shouwang/engine/effects.h>

struct sw_engine;

/* How people read a value. */
enum sw_column_format {
    SW_FORMAT_TEXT,   /* as it is; of a list all that it has */
    SW_FORMAT_NUMBER, /* on the right */
    SW_FORMAT_WORD,   /* of ours, by its name: "open" is 待核实 */
    SW_FORMAT_DAY,    /* of a time … */
    SW_FORMAT_MINUTE, /* … so much */
    SW_FORMAT_COUNT,  /* a number; 0: nothing, so that what changes is seen */
    SW_FORMAT_CLOCK,  /* microseconds, in the county's time; 0: nothing */
    SW_FORMAT_MS      /* microseconds that something takes; 0: nothing */
};

struct sw_column {
    const char *key;
    const char *chinese, *english; /* titles; NULL: not for people */
    enum sw_column_format format;
    union {
        uint8_t order;
        uint8_t behind;
    };                /* people see columns in this order, equal ones as they stand */
    bool is_rare;     /* they see it only if some row has a value */
    const char *none; /* what they see where there is nothing */
    /* In words made of the whole row; NULL: the value. More lines than one: of the last column. */
    union {
        void (*formatter)(const struct sw_json *row, struct sw_buf *out);
        void (*tell)(const struct sw_json *row, struct sw_buf *out);
    };
};
#define SW_COLUMN(name, value, ...) {.key = (name), __VA_ARGS__},
#define SW_VALUE(name, value, ...)  value,

/* Values of a row. */
static inline struct sw_cell sw_cell_int(int64_t i)
{
    return (struct sw_cell){.kind = SW_CELL_INT, .i = i};
}
static inline struct sw_cell sw_cell_real(double d)
{
    return (struct sw_cell){.kind = SW_CELL_REAL, .d = d};
}
static inline struct sw_cell sw_cell_text(struct sw_str s)
{
    return (struct sw_cell){.kind = SW_CELL_TEXT, .s = s};
}
/* One that is JSON already. */
static inline struct sw_cell sw_cell_json(struct sw_str s)
{
    return (struct sw_cell){.kind = SW_CELL_BYTES, .s = s};
}
static inline struct sw_cell sw_cell_bool(bool b)
{
    return sw_cell_json(b ? SW_STR("true") : SW_STR("false"));
}
/* Left out, and not looked at, unless … */
#define SW_CELL_IF(is_there, cell) ((is_there) ? (cell) : (struct sw_cell){.kind = SW_CELL_NULL})

/* A row as members of the object that is open; or as one of its own. */
void sw_members_put(struct sw_jw *w, const struct sw_column *column, const struct sw_cell *cell,
                    size_t n);
void sw_row_put(struct sw_jw *w, const struct sw_column *column, const struct sw_cell *cell,
                size_t n);
#define SW_PUT_ROW(w, columns, ROW)                                                                \
    sw_row_put(w, columns, (const struct sw_cell[]){ROW(SW_VALUE)}, SW_COUNTOF(columns))

/* ---- the county's lists ------------------------------------------------------------------- */

struct sw_county_list {
    const char *path;              /* GET, by the control socket */
    const char *verb;              /* of the tool: "storm list" */
    const char *chinese, *english; /* what it is about, in a line */
    const struct sw_column *column;
    size_t n;
    void (*put)(struct sw_engine *view, struct sw_jw *w); /* each row; state is only read */
    union {
        const char *finished_state;
        const char *settled;
    }; /* people see rows of this state only with --all; NULL: there are none */
};

#define SW_LISTS(LIST)                                                                             \
    LIST(dead)                                                                                     \
    LIST(reach)                                                                                    \
    LIST(feeds)                                                                                    \
    LIST(warnings)                                                                                 \
    LIST(imports)                                                                                  \
    LIST(mismatches)                                                                               \
    LIST(owners) LIST(parked) LIST(phones) LIST(replies) LIST(silences) LIST(storms)
#define LIST(name) extern const struct sw_county_list sw_list_##name;
SW_LISTS(LIST)
#undef LIST

enum { SW_SILENCE_PREVIEW_COLUMNS = 5 };
extern const struct sw_column sw_silence_preview_columns[SW_SILENCE_PREVIEW_COLUMNS];
/* Previews a silence that is described as in the data of a silence.add event. Writes into the open
 * object "level" (the highest level silenced), "list" (the first 200 households covered, in the
 * columns above), "households" (how many are covered), "of" (how many could be) and "refused" (the
 * reason, or empty). If the description is invalid, it writes only "refused". Returns false if the
 * silence would be refused. */
bool sw_silence_preview(const struct sw_engine *e, const struct sw_json *data, struct sw_jw *w);
/* "张* 1962 石桥村 …002X": what is known of a person, as a row or an answer tells it. */
void sw_person_format(const struct sw_json *person, struct sw_buf *out);

/* One after the other; NULL: there are no more. */
const struct sw_county_list *sw_list_at(size_t i);
/* All rows as one JSON array. */
void sw_list_put(const struct sw_engine *e, const struct sw_county_list *l, struct sw_jw *w);
/* The same, read; in `arena`. */
struct sw_json *sw_list_read(const struct sw_engine *e, const struct sw_county_list *l,
                             struct sw_arena *arena);

/* Returns whether `id` names a pending event, or the reported person of at least one. */
bool sw_engine_has_pending(const struct sw_engine *e, struct sw_str id);

/* ---- households --------------------------------------------------------------------------- */

#define SW_YES "是"

struct sw_named_text {
    struct sw_str name, value;
};
/* The one of that name; NULL: nothing is called so. */
const struct sw_named_text *sw_text_named(const struct sw_named_text *text, size_t n,
                                          struct sw_str name);

/* Each household that is one of its own, in order of registration, by what is said of it in words:
 * household (its code), area, county, town, village, name (masked), persons (registered ones),
 * owner, level, case, cause, and every fact of schema.yaml by its name; empty: not known, or none.
 * Texts are valid during the call. About 5 µs a household: for who opens the county beside the
 * service, not for its loop. */
void sw_engine_households(const struct sw_engine *e,
                          void (*each)(void *ctx, const struct sw_named_text *text, size_t n),
                          void *ctx);
/* Finds households by the head's full name, by id, or by the last four or more characters of the
 * id. Writes the members "rows" (the first 50, names masked) and "of" (how many match). */
void sw_engine_find_households(const struct sw_engine *e, struct sw_str text, struct sw_jw *w);

/* Where the newest whole lists of a feed (its number) and the register contradict each other, but
 * for what was settled: rows of these columns, into the array that is open. Returns how many lists
 * there were to compare. About 2 µs a household and list, as above. */
enum { SW_DIFFERENCE_COLUMNS = 13 };
extern const struct sw_column sw_difference_columns[SW_DIFFERENCE_COLUMNS];
size_t sw_engine_differences(const struct sw_engine *e, uint32_t feed, struct sw_jw *w);

/* A village of which a department told nothing for so many days, while it told of others. */
struct sw_silent_area {
    struct sw_str area, town, village, feed;
    uint32_t households;
    sw_day last; /* SW_DAY_NEVER: nothing is known that it ever told */
};
/* By departments; about 5 µs a household, as above. */
void sw_engine_silent_areas(const struct sw_engine *e, int32_t days,
                            void (*each)(void *ctx, const struct sw_silent_area *s), void *ctx);

#endif
