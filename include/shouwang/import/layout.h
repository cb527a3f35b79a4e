/* layout.h - layouts, which map the columns of a department's table to an event. Each kind of table
 * has one layout file, rules/feeds/NAME.yaml.
 *
 * Layer: import. A layout is immutable after loading, and borrows the schema that it was checked
 * against. */
#ifndef SHOUWANG_IMPORT_LAYOUT_H
#define SHOUWANG_IMPORT_LAYOUT_H

#include <shouwang/model/schema.h>

#define SW_LAYOUT_COLUMNS 96

/* Maps a word that may appear in a cell of an imported spreadsheet to the value of an event's
 * field: an enum item, "true" or "false". */
struct sw_layout_word {
    struct sw_str word, item;
};

/* A column that the layout reads. Two columns may read the same cell. */
struct sw_layout_column {
    /* The titles by which this column is recognised in a spreadsheet's header, normalised by
     * sw_layout_normalise(). */
    struct sw_str *header;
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
    bool required; /* If set, a spreadsheet that lacks this column is rejected. */
};

/* The optional columns that identify a person in addition to the identity number: name, date of
 * birth and village. */
enum sw_layout_who { SW_WHO_NAME, SW_WHO_BIRTH, SW_WHO_AREA, SW_WHO_COLUMNS };

enum sw_layout_subject { SW_BY_IDNO, SW_BY_PERSON, SW_BY_HOUSEHOLD, SW_BY_AREA };

struct sw_layout {
    struct sw_arena arena;
    struct sw_str name; /* the layout's name: its file name without the folder and ".yaml" */
    struct sw_str path;
    const struct sw_schema *schema;
    const struct sw_stream *stream;
    struct sw_str feed;
    int64_t header_rows;
    /* each file is a complete batch, so a `feed.batch.closed` event is sent after its rows */
    bool batch;
    enum sw_layout_subject subject;
    struct sw_layout_column column[SW_LAYOUT_COLUMNS];
    size_t n_columns;
    /* Indexes into the array `column` of the columns with a row's subject, its time, the key of the
     * row that it retracts, and the date on which the table was drawn up. SIZE_MAX if the layout
     * has no such column. */
    size_t subject_column, time_column, takes_back_column, stated_column;
    /* Indexes into the array `column` of a person's name, date of birth and village; SIZE_MAX where
     * the layout has no such column. */
    size_t who_column[SW_WHO_COLUMNS];
    size_t key_column[SW_LAYOUT_COLUMNS];
    /* number of columns that together identify a row; if 0, a row is identified by its whole
     * content */
    size_t n_keys;
    struct sw_str *ignore, *footer, *blank, *file;
    size_t n_ignore, n_footer, n_blank, n_files;
};

/* The YAML keys that are allowed at the top level of a layout file. */
extern const struct sw_keys sw_layout_keys;

/* Loads a layout file and checks it against `schema`. Returns NULL if an error was added to `diag`.
 * Free the result with sw_layout_free(). */
struct sw_layout *sw_layout_load(const char *path, const struct sw_schema *schema,
                                 struct sw_diag *diag);
/* Works like sw_layout_load(), but reads the YAML from `text`. `file` gives the layout its name and
 * appears in diagnostics. */
struct sw_layout *sw_layout_parse(struct sw_str file, struct sw_str text,
                                  const struct sw_schema *schema, struct sw_diag *diag);
/* Frees a layout. Accepts NULL. */
void sw_layout_free(struct sw_layout *l);

/* The layouts of a rules folder, sorted by file name. */
struct sw_layouts {
    struct sw_layout **layout;
    size_t n;
};
/* Loads every FOLDER/feeds/NAME.yaml. Returns false if any has an error; *out then still holds the
 * good ones. Free them with sw_layouts_free() in either case. */
bool sw_layouts_load(const char *folder, const struct sw_schema *schema, struct sw_layouts *out,
                     struct sw_diag *diag);
/* Frees all layouts and leaves the list empty. */
void sw_layouts_free(struct sw_layouts *all);

/* Checks whether a file name, without its folder, matches one of the layout's `files:` patterns. */
bool sw_layout_is_for(const struct sw_layout *l, const char *file);
/* Normalises a title or word for comparison: removes blanks, and maps full-width characters to
 * ASCII and ASCII letters to lower case. The result is in `arena`. */
struct sw_str sw_layout_normalise(struct sw_arena *arena, struct sw_str text);

#endif
