/* messages_internal.h - the declarations shared by the files of this folder. */
#ifndef MESSAGES_MESSAGES_INTERNAL_H
#define MESSAGES_MESSAGES_INTERNAL_H

#include "office/tables/messages/feed_messages.h"

/* ---- paths.c ------------------------------------------------------------------------------ */

/* A row of a message: the JSON value in which its paths begin. */
struct message_row {
    const struct sw_json *json;
    const struct sw_json *array;     /* of which it is an element, or NULL */
    const struct message_row *outer; /* the row in which it lies, or NULL */
    bool is_untyped;                 /* see struct cdc_message */
    sw_time changed;                 /* when a captured row was written, or 0 */
};

struct message_rows {
    struct message_row *at;
    size_t n, cap;
};

/* Returns the value at a normalised path, or NULL. The path begins at `from`, which is `row` or a
 * row around it. Through the arrays that hold `row`, it leads to `row`. */
const struct sw_json *message_find(const struct message_row *row, const struct message_row *from,
                                   struct sw_str path);
/* Appends the rows at the normalised path of `each:`, taking every element of every array on the
 * way. Returns false if the path leads nowhere. All memory is in `arena`. */
bool message_each(const struct message_row *whole, struct sw_str path, struct sw_arena *arena,
                  struct message_rows *out);

/* ---- sheet.c ------------------------------------------------------------------------------ */

/* A layout that is bound to its paths, with the state for converting rows. */
struct message_sheet;
struct table_sheet;

/* How well the rows of a message suit a layout. */
struct message_fit {
    size_t selected;     /* rows that meet `where:` */
    size_t lacking;      /* of those, the ones that are refused and lack a required path */
    size_t paths;        /* the layout's paths that the first selected row has */
    bool has_fields;     /* one of them fills a field */
    struct sw_str lacks; /* the required paths that the first lacking row lacks */
    const struct sw_layout_condition *unmet; /* the first condition of `where:` that has failed */
};

/* Binds a layout, which must outlive the sheet. */
struct message_sheet *message_sheet_new(const struct sw_layout *l);
/* Frees a sheet. */
void message_sheet_free(struct message_sheet *s);
/* Converts those of the rows that meet `where:` as one table, and adds the results to *out. */
struct message_fit message_sheet_convert(struct message_sheet *s, struct message_rows rows,
                                         sw_time now, struct sw_arena *arena,
                                         struct sw_feed_rows *out);
/* Adds an event of a layout to *out, or a refused row if `why` is not empty. Neither is copied. */
void message_add_row(const struct sw_layout *l, struct sw_str event, struct sw_str why,
                     struct sw_arena *arena, struct sw_feed_rows *out);
/* Appends the layout's paths that no row has had so far to a list for people. */
void message_sheet_put_unfound(const struct message_sheet *s, struct sw_buf *list);
/* Returns how many of the layout's paths a row has. */
size_t message_sheet_count_paths(struct message_sheet *s, const struct message_row *row);
/* Returns the values of a row's key as its sender wrote them, with spaces between them. */
struct sw_str message_sheet_key_text(const struct message_sheet *s, const struct message_row *row,
                                     struct sw_arena *arena);
/* Returns the id that a row's key gives, in `arena`, or NULL if the row lacks a part of its key. If
 * `row` is NULL, it is the row that was converted last. */
const char *message_sheet_key(struct message_sheet *s, struct message_row *row, sw_time now,
                              struct sw_arena *arena);
/* Returns the value that a row has for a column of the layout, or NULL. */
const struct sw_json *message_sheet_value(const struct message_sheet *s, const struct sw_json *row,
                                          size_t column);
/* Makes a row the only and current one, whether or not it meets `where:`. */
void message_sheet_take(struct message_sheet *s, struct message_row *row, sw_time now);
/* Returns the table whose row is the current one. */
struct table_sheet *message_sheet_table(struct message_sheet *s);
/* Checks whether the current row has the path of a column, which may be SIZE_MAX. */
bool message_sheet_has(const struct message_sheet *s, size_t column);
/* Adds the current row to *out as refused, for the reasons that table_refuse() was given. */
void message_sheet_refuse(struct message_sheet *s, struct sw_arena *arena,
                          struct sw_feed_rows *out);
/* Adds to *out what table_convert_deleted() makes of a row. */
void message_sheet_delete(struct message_sheet *s, struct message_row *row, sw_time now,
                          struct sw_arena *arena, struct sw_feed_rows *out);

/* ---- changes.c ---------------------------------------------------------------------------- */

/* What the inserts and snapshots so far have shown of a captured table. A layout may name columns
 * that the table lacks. Begin with zeros. */
struct message_columns {
    /* for each column of the layout, whether any whole row has had it, and whether any has not */
    bool was_present[SW_LAYOUT_COLUMNS], was_absent[SW_LAYOUT_COLUMNS];
};

/* A layout with `envelope:`, while it reads one message. */
struct message_capture {
    const struct sw_layout *layout;
    struct message_sheet *sheet;
    /* Another layout makes the same type of event of its table, and may take the rows that it
     * leaves out. */
    bool shares_table;
    sw_time now;
    struct message_columns *columns;
};

/* Converts the changes of the layout's table, one by one, and adds the results to *out. */
void message_changes_convert(const struct message_capture *of, const struct cdc_message *m,
                             struct sw_arena *arena, struct sw_feed_rows *out);
/* Adds to *out the event that cancels the record with this key, for any subject. `stated` is
 * when the sender wrote that, or 0. */
void message_cancellation(const struct sw_layout *l, const char *key, sw_time stated,
                          struct sw_arena *arena, struct sw_feed_rows *out);
/* Adds a heartbeat of the layout's feed to *out. */
void message_heartbeat(const struct sw_layout *l, struct sw_arena *arena, struct sw_feed_rows *out);

/* ---- partial.c ---------------------------------------------------------------------------- */

/* What the columns that a change has say about its row. */
enum message_reading {
    MESSAGE_READABLE, /* the row can be converted like any other */
    MESSAGE_ENDED,    /* it cannot, but it is certainly skipped or cancelled */
    MESSAGE_REFUSED
};

/* Checks an insert or update for what it leaves out. Adds a refused one to *out. */
enum message_reading message_check_change(const struct message_capture *of,
                                          const struct cdc_change *c, struct message_row *after,
                                          struct sw_arena *arena, struct sw_feed_rows *out);
/* Checks whether a change has an old row, and no placeholder in its key. */
bool message_has_former_key(const struct message_capture *of, const struct cdc_change *c);
/* Learns the table's columns from a change whose row has just been converted. */
void message_learn_columns(const struct message_capture *of, const struct cdc_change *c);

#endif
