/* lists.h - lists: rows that programs read as JSON and people read as tables.
 *
 * Each column is declared once, with its JSON key, its value in a row, its titles and its format:
 *
 *     #define ROW(COLUMN)                                                        \
 *         COLUMN("held", sw_cell_int(s->held), "扣住", "HELD", SW_FORMAT_NUMBER) \
 *         COLUMN("bound", sw_cell_int(s->bound), NULL)
 *     static const struct sw_column columns[] = {ROW(SW_COLUMN)};
 *     … SW_PUT_ROW(w, columns, ROW);
 *
 * A column without titles, like "bound", appears only in JSON. daemon/view/README.md shows
 * how to add a list.
 * Layer: engine. */
#ifndef SHOUWANG_ENGINE_LISTS_H
#define SHOUWANG_ENGINE_LISTS_H

#include <shouwang/base/json.h>
#include <shouwang/engine/effects.h>

struct sw_engine;

/* The ways in which a column's values are displayed when a list is printed as a table for
 * people. */
enum sw_column_format {
    /* The table column shows its values unchanged, and joins the elements of an array with
     * spaces. */
    SW_FORMAT_TEXT,
    SW_FORMAT_NUMBER, /* The table column shows numbers, aligned to the right. */
    /* The table column holds stored keywords and shows their labels for people. For example, the
     * case state "open" becomes 待核实 (to be verified). */
    SW_FORMAT_WORD,
    SW_FORMAT_DAY, /* The table column holds RFC 3339 times and shows only their dates. */
    /* The table column holds RFC 3339 times and shows them up to the minute. */
    SW_FORMAT_MINUTE,
    /* The table column shows numbers and leaves 0 blank, so that the other values stand out. */
    SW_FORMAT_COUNT,
    /* The table column holds microseconds since 1970 and shows them as the county's local time. It
     * leaves 0 blank. */
    SW_FORMAT_CLOCK,
    /* The table column holds durations in microseconds and shows them in milliseconds. It leaves 0
     * blank. */
    SW_FORMAT_MS
};

struct sw_column {
    const char *key; /* the column's key in the JSON object of a row */
    /* The column's title in each language. If they are NULL, the column appears only in JSON. */
    const char *chinese, *english;
    enum sw_column_format format;
    /* The column's position in a printed table (below 64). Columns with the same number appear in
     * the order of their declaration. */
    uint8_t order;
    bool is_rare; /* tables show the column only if at least one row has a value */
    /* The text that a printed table shows for an empty cell of this column, marked for translation
     * with N_(); may be NULL. */
    const char *none;
    /* If set, this function appends to `out` the text that a printed table shows in this column,
     * instead of the plain value. It may use the whole row. Only the last column's text may have
     * several lines. */
    void (*formatter)(const struct sw_json *row, struct sw_buf *out);
};
/* A macro to pass to a list's ROW macro, which then expands to the list's column declarations. With
 * SW_VALUE instead, it expands to the values of one row. */
#define SW_COLUMN(name, value, ...) {.key = (name), __VA_ARGS__},
#define SW_VALUE(name, value, ...)  value,

/* Returns a cell that holds an integer. */
static inline struct sw_cell sw_cell_int(int64_t i)
{
    return (struct sw_cell){.kind = SW_CELL_INT, .i = i};
}
/* Returns a cell that holds a floating-point number. */
static inline struct sw_cell sw_cell_real(double d)
{
    return (struct sw_cell){.kind = SW_CELL_REAL, .d = d};
}
/* Returns a cell that holds a string, which is borrowed. */
static inline struct sw_cell sw_cell_text(struct sw_str s)
{
    return (struct sw_cell){.kind = SW_CELL_TEXT, .s = s};
}
/* Returns a cell whose borrowed text is valid JSON and is written unchanged. */
static inline struct sw_cell sw_cell_json(struct sw_str s)
{
    return (struct sw_cell){.kind = SW_CELL_BYTES, .s = s};
}
/* Returns a cell that holds true or false. */
static inline struct sw_cell sw_cell_bool(bool b)
{
    return sw_cell_json(b ? SW_STR("true") : SW_STR("false"));
}
/* Yields `cell` if the condition holds. Otherwise `cell` is not evaluated, and the row omits it. */
#define SW_CELL_IF(is_there, cell) ((is_there) ? (cell) : (struct sw_cell){.kind = SW_CELL_NULL})

/* Writes n cells as members of the open JSON object. Cells without a value are left out. */
void sw_members_put(struct sw_jw *w, const struct sw_column *column, const struct sw_cell *cell,
                    size_t n);
/* Writes `n` cells as one new JSON object, under the keys of their columns. Cells without a value
 * are left out. */
void sw_row_put(struct sw_jw *w, const struct sw_column *column, const struct sw_cell *cell,
                size_t n);
/* Writes one row of a list to `w` as a JSON object. `ROW` is the list's X-macro, which names each
 * column together with the expression for its value. */
#define SW_PUT_ROW(w, columns, ROW)                                                                \
    sw_row_put(w, columns, (const struct sw_cell[]){ROW(SW_VALUE)}, SW_COUNTOF(columns))

/* ---- the county's lists ------------------------------------------------------------------- */

/* A list whose rows are computed from the engine's state. */
struct sw_county_list {
    const struct sw_column *column;
    size_t n; /* the number of columns */
    /* Writes all rows of the list into the JSON array that is open in `w`. `view` is a read-only
     * copy of the engine, whose arena may be used. */
    void (*put)(struct sw_engine *view, struct sw_jw *w);
    /* The value of a row's member "state" that marks the row as finished. The CLI lists such rows
     * only with the option --all. NULL if the list has no such state. */
    const char *finished_state;
};

/* The lists that are computed from the engine's state. Each is defined in a file of
 * daemon/view/, whose first comment describes it. */
extern const struct sw_county_list sw_list_dead, sw_list_feeds, sw_list_imports, sw_list_mismatches,
    sw_list_pending, sw_list_phones, sw_list_reach, sw_list_replies, sw_list_storms,
    sw_list_warnings;

/* Appends a person to `out` in the form "张* 1962 石桥村 …002X": masked name, year of birth,
 * village and the end of the identity number. `person` is a JSON object such as sw_engine_person()
 * writes. */
void sw_person_format(const struct sw_json *person, struct sw_buf *out);

/* Writes all rows of a list as one JSON array. */
void sw_list_put(const struct sw_engine *e, const struct sw_county_list *l, struct sw_jw *w);
/* Returns all rows of the list `l` as a parsed JSON array in `arena`. The array is empty if any
 * text in the list is not valid UTF-8. */
struct sw_json *sw_list_read(const struct sw_engine *e, const struct sw_county_list *l,
                             struct sw_arena *arena);

/* Checks whether `id` identifies a pending event, or the personal details reported in one. */
bool sw_engine_has_pending(const struct sw_engine *e, struct sw_str id);

/* ---- households --------------------------------------------------------------------------- */

enum { SW_DIFFERENCE_COLUMNS = 13 };
extern const struct sw_column sw_difference_columns[SW_DIFFERENCE_COLUMNS];
/* Compares the register with the newest complete lists that an office has sent through the feed
 * with the index `feed`. Writes each unresolved difference into the open JSON array, with
 * sw_difference_columns, and returns the number of lists compared. This takes about 2 µs per
 * household and list, which is too slow for the daemon's loop. */
size_t sw_engine_differences(const struct sw_engine *e, uint32_t feed, struct sw_jw *w);

/* A village about which a feed has long reported nothing, although it reported on other villages.
 */
struct sw_silent_area {
    struct sw_str area, town, village, feed;
    uint32_t households;
    sw_day last; /* the day of the feed's last report; SW_DAY_NEVER if none is known */
};
/* Calls `each`, feed by feed, for every village without a report in the last `days` days. This
 * takes about 5 µs per household, which is too slow for the daemon's loop. */
void sw_engine_silent_areas(const struct sw_engine *e, int32_t days,
                            void (*each)(void *ctx, const struct sw_silent_area *s), void *ctx);

#endif
