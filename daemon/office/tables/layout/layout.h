/* layout.h - layouts, which map the columns of a table to events. Each kind of table
 * has one layout file, rules/feeds/NAME.yaml.
 *
 * A layout is immutable after loading, and borrows the schema that it was checked
 * against. */
#ifndef LAYOUT_LAYOUT_H
#define LAYOUT_LAYOUT_H

#include "base/text/charset.h"
#include "office/tables/messages/envelopes/envelopes.h"
#include <shouwang/model/schema.h>

#define SW_LAYOUT_COLUMNS 128

/* Maps a word that may appear in a cell of an imported spreadsheet to the value of an event's
 * field: an enum item, a whole number, "true" or "false". In `word`, * stands for any text. */
struct sw_layout_word {
    struct sw_str word, item;
};

/* A column that the layout reads. Two columns may read the same cell. */
struct sw_layout_column {
    /* The titles by which this column is recognised in a spreadsheet's header, normalised by
     * sw_layout_normalise(). */
    struct sw_str *header;
    struct sw_str *bare; /* the same titles without decoration, such as "*" or "(必填)" */
    /* The number of titles by which this column is recognised in a spreadsheet. It is 0 if the
     * column is not read from the spreadsheet, and every row gets the fixed value `constant`. */
    size_t n_headers;
    /* the column's first title as the layout file spells it, for error messages */
    struct sw_str label;
    struct sw_str constant;
    /* The event field that this spreadsheet column fills. It is NULL for a column with another
     * purpose, such as giving the event's subject, time or key. */
    const struct sw_field *field;
    const struct sw_layout_word *word;
    size_t n_words;
    /* The power of ten that converts the numbers in this spreadsheet column to the unit of the
     * event's field. For example, it is 4 for a column in 万元 (10 000 yuan). */
    int64_t shift;
    /* The next `n_terms` columns of the layout are amounts that are added to this one, or
     * subtracted from it if they have `is_subtracted` set. */
    size_t n_terms;
    /* Index of the column that fills the field if this one is missing or blank, or 0 if none. */
    size_t alternative;
    /* The value of a blank cell, written as in a cell. If it is empty, the value is unknown. */
    struct sw_str if_blank;
    bool required;  /* If set, a spreadsheet that lacks this column is rejected. */
    bool is_needed; /* it is required although it is not read; see `needs:` */
    /* The column is an extra amount (`n_terms`) or a fallback (`alternative`) of another column,
     * and is read only as a part of that column. */
    bool is_auxiliary;
    bool is_subtracted;
    bool needs_unit;   /* the table or a person has to say in which unit the amounts are */
    bool is_file_name; /* the value is the one that `word` gives for the file's name */
    bool is_of_member; /* in a table of residents: the field is a person's, not a household's */
    bool is_of_anyone; /* the household's fact is true if it is true in any member's row */
    bool is_per_head;  /* the amount is multiplied by the number of the household's members */
};

/* A condition on one cell of a row. It never holds in a table that lacks the column. */
struct sw_layout_condition {
    size_t column;       /* index into the layout's columns */
    struct sw_str *word; /* normalised words, in which * stands for any text */
    size_t n_words;
    /* The column's other known words. If there are any, a cell that matches neither list is
     * reported as not understood. */
    struct sw_str *other;
    size_t n_others;
    bool is_negated; /* the condition holds if the cell is filled and matches none of the words */
};

/* The administrative levels, from the top. A place is named by the first SW_PLACE_LEVELS of them.
 */
enum sw_layout_level { SW_AT_COUNTY, SW_AT_TOWNSHIP, SW_AT_VILLAGE, SW_AT_HOUSEHOLD };
enum { SW_PLACE_LEVELS = SW_AT_HOUSEHOLD };

/* Maps the titles of a staff list, or the answers in a column such as 是否第一书记 (is first
 * secretary), to a role of people.yaml. For titles, the condition's column is SIZE_MAX. */
struct sw_layout_role {
    struct sw_layout_condition titles;
    struct sw_str role;
    struct sw_str english; /* the last title in Latin letters, as it is written, or else `role` */
    enum sw_layout_level level;
};

enum sw_layout_kind {
    SW_LAYOUT_EVENTS,    /* each row is one event of a department */
    SW_LAYOUT_RESIDENTS, /* each row is a person or household of the register */
    SW_LAYOUT_STAFF,     /* each row is a member of staff, with a role or assigned households */
    SW_LAYOUT_ROSTER     /* each row says who is on duty in a period */
};

/* The columns of a staff list. Those from SW_STAFF_HOUSEHOLD on name assigned households. */
enum sw_layout_staff {
    SW_STAFF_NAME,
    SW_STAFF_PHONE,
    SW_STAFF_ROLE,
    SW_STAFF_JOB, /* usually the job in the cadre's own office, but in some lists the role */
    SW_STAFF_FROM,
    SW_STAFF_UNTIL,
    SW_STAFF_HOUSEHOLD,
    SW_STAFF_HEAD,
    SW_STAFF_HEAD_IDNO,
    SW_STAFF_HEAD_NUMBER,
    SW_STAFF_COLUMNS
};

/* The columns of a duty roster. */
enum sw_layout_duty {
    SW_DUTY_CADRES,
    SW_DUTY_LEADERS,
    SW_DUTY_DATE,
    SW_DUTY_LAST_DATE,
    SW_DUTY_FROM,
    SW_DUTY_UNTIL,
    SW_DUTY_HOURS,
    SW_DUTY_COLUMNS
};

/* How a duty roster is read. All words are normalised. */
struct sw_layout_roster {
    size_t column[SW_DUTY_COLUMNS]; /* indexes into the layout's columns, or SIZE_MAX */
    struct sw_str *phone;           /* patterns of the titles of phones, which may occur twice */
    struct sw_str *county;          /* words for the county in the column of townships */
    /* The names of shifts, such as 夜班, each with its hours. The first is for rows without any. */
    struct sw_layout_word *shift;
    size_t n_phones, n_county, n_shifts;
};

/* The optional columns that identify a person in addition to the identity number: name, date of
 * birth and village. */
enum sw_layout_who { SW_WHO_NAME, SW_WHO_BIRTH, SW_WHO_AREA, SW_WHO_COLUMNS };

enum sw_layout_subject { SW_BY_IDNO, SW_BY_PERSON, SW_BY_HOUSEHOLD, SW_BY_AREA };

/* A path in a JSON message: normalised like a title, and as the layout file spells it. */
struct sw_layout_path {
    struct sw_str path, label;
};

/* Which of its feed's own JSON messages a layout takes. The titles of its columns are their paths.
 */
struct sw_layout_messages {
    bool is_given;
    struct sw_str *topic;              /* prefixes; without any, every topic is taken */
    struct sw_layout_condition *where; /* all of them must hold for a row */
    size_t n_topics, n_where;
    /* The array whose elements are the rows, and the sender's sequence number. Both may be empty.
     */
    struct sw_layout_path each, sequence;
    /* What distinguishes several counters: a path, or the word `topic`. It may be empty. */
    struct sw_layout_path numbered_by;
    /* The format of captured changes, and normalised patterns of the names of their tables. */
    enum cdc_format envelope;
    struct sw_str *table;
    size_t n_tables;
    bool is_isostring; /* in a message of Debezium without a schema, a time with a Z is local */
};

struct sw_layout {
    struct sw_arena arena;
    struct sw_str name; /* the layout's name: its file name without the folder and ".yaml" */
    struct sw_str path;
    const struct sw_schema *schema;
    enum sw_layout_kind kind;
    /* the type of a row's event; in a layout of residents or staff, the stream of household facts
     */
    const struct sw_stream *stream;
    struct sw_str feed;
    /* The account that has saved the layout without a second person; otherwise empty. The layout
     * reads the files of other senders only if they choose it, and never a subscription. */
    struct sw_str owner;
    int64_t header_rows;
    enum sw_charset charset; /* of text files that declare none themselves */
    /* each file is a complete batch, so a `feed.batch.closed` event is sent after its rows */
    bool batch;
    bool is_saved;    /* the layout is a clerk's matching, and not a file in the rule folder */
    bool is_shipped;  /* it has the name of a list of benefits that comes with the package */
    bool has_refunds; /* a row with negative amounts retracts the row with the opposite amounts */
    bool is_undated;  /* a table may lack the time column; its rows then have the import's day */
    bool has_months;  /* a month, such as 202306, stands for its first day */
    enum sw_layout_subject subject;
    struct sw_layout_column column[SW_LAYOUT_COLUMNS];
    size_t n_columns;
    /* Indexes into the array `column` of the columns with a row's subject, its time, the key of the
     * row that it retracts, and the date on which the table was drawn up. SIZE_MAX if the layout
     * has no such column. */
    size_t subject_column, time_column, reverses_column, stated_column;
    /* Indexes into the array `column` of a person's name, date of birth and village; SIZE_MAX where
     * the layout has no such column. */
    size_t who_column[SW_WHO_COLUMNS];
    size_t marker_column; /* the same for the column with a title of `recognised_by:` */
    size_t status_column; /* the same for the status in a list of benefits */
    /* Indexes into `column` of the names of a row's place, of a staff list's columns and of a
     * resident's number; SIZE_MAX where the layout has no such column. */
    size_t place_column[SW_PLACE_LEVELS], staff_column[SW_STAFF_COLUMNS], member_column;
    /* Rows that meet a condition of `skip` are not imported. Nor are those that meet one of
     * `cancelled`, but they also retract an earlier table's row with the same key, or end a
     * resident. `head` marks the row of a household's head. */
    struct sw_layout_condition *skip, *cancelled, *head;
    struct sw_layout_role *role;
    struct sw_layout_roster roster;
    struct sw_layout_messages messages;
    size_t n_skip, n_cancelled, n_head, n_roles;
    size_t key_column[SW_LAYOUT_COLUMNS];
    /* number of columns that together identify a row; if 0, a row is identified by its whole
     * content */
    size_t n_keys;
    struct sw_str *ignore, *footer, *blank, *file;
    size_t n_ignore, n_footer, n_blank, n_files;
    /* Words of trouble to look for in the columns that are not read, and patterns of cells in which
     * they mean none. */
    struct sw_str *watch, *watch_unless;
    size_t n_watch, n_watch_unless;
    /* Words by which a caption or title says that a benefit has ended. */
    struct sw_str *ended;
    size_t n_ended;
};

/* The YAML keys that are allowed at the top level of a layout file. */
extern const struct sw_keys sw_layout_keys;

/* Reads a layout from the YAML in `text`, or returns NULL after adding its errors to `diag`. `file`
 * gives the layout its name and appears in diagnostics. */
struct sw_layout *sw_layout_parse(struct sw_str file, struct sw_str text,
                                  const struct sw_schema *schema, struct sw_diag *diag);
/* Frees a layout. Accepts NULL. */
void sw_layout_free(struct sw_layout *l);

/* A layout with an error, which is passed over. Only its text shows which input it is meant for. */
struct sw_faulty_layout {
    struct sw_faulty_layout *next;
    char *name, *text;
};

/* The layouts of a rules folder, sorted by file name. */
struct sw_layouts {
    struct sw_layout **layout;
    size_t n;
    struct sw_faulty_layout *faulty;
};
/* Parses a layout like sw_layout_parse(), and adds it to the good or to the faulty ones. */
void sw_layouts_add(struct sw_layouts *all, struct sw_str file, struct sw_str text,
                    const struct sw_schema *schema, struct sw_diag *diag);
/* Checks whether the text of a faulty layout has this title or name of a table. */
bool sw_faulty_layout_has(const struct sw_faulty_layout *l, struct sw_str word);
/* Checks whether its line `files:` has a pattern for this file name, or whether it has that name.
 */
bool sw_faulty_layout_is_for(const struct sw_faulty_layout *l, const char *file);
/* Loads every FOLDER/feeds/NAME.yaml. Returns false if any has an error; *out then still holds the
 * good ones, and lists the others. Free them with sw_layouts_free() in either case. */
bool sw_layouts_load(const char *folder, const struct sw_schema *schema, struct sw_layouts *out,
                     struct sw_diag *diag);
/* Frees all layouts and leaves the list empty. */
void sw_layouts_free(struct sw_layouts *all);

/* Checks whether a type of event is a list of benefits: to be on it is to receive the benefit. */
bool sw_stream_lists_benefit(const struct sw_stream *st);
/* Checks the same for the rows of a layout, which may be NULL. */
static inline bool sw_layout_lists_benefit(const struct sw_layout *l)
{
    return l != NULL && l->status_column != SIZE_MAX;
}
/* Checks whether a file name, without its folder, matches one of the layout's `files:` patterns,
 * or is the name of a saved layout, apart from a date. */
bool sw_layout_is_for(const struct sw_layout *l, const char *file);
/* Normalises a title or word for comparison: removes blanks, and maps full-width characters to
 * ASCII and ASCII letters to lower case. The result is in `arena`. */
struct sw_str sw_layout_normalise(struct sw_arena *arena, struct sw_str text);
/* Returns the length of `word` when normalised if the normalised text `plain` begins with it, and
 * otherwise 0. */
size_t sw_layout_begins_with(struct sw_str plain, struct sw_str word);
/* Checks whether a normalised text matches a pattern, in which * stands for any text. */
bool sw_layout_matches(struct sw_str pattern, struct sw_str text);

#endif
