/* table_internal.h - the declarations shared by the table*.c files. Private to tables/. */
#ifndef TABLES_TABLE_INTERNAL_H
#define TABLES_TABLE_INTERNAL_H

#include "base/text/cell.h"
#include "core/model/events/details.h"
#include "office/tables/grid/grid.h"
#include "office/tables/rows/table.h"
#include <shouwang/base/json.h>
#include <shouwang/base/mem.h>

enum {
    TABLE_TOP_ROWS = 32, /* the rows at the top of a sheet that are searched for its header */
    TABLE_OFFERS = 3,    /* the most layouts that are offered for a sheet */
    TABLE_SHEETS = 1 << (32 - SW_LINE_BITS), /* the most tables in a file */
    TABLE_ID_SIZE = 40 /* size of an event's id: "row-", 32 hexadecimal digits and a NUL */
};

/* ---- cells (table_cell.c) ----------------------------------------------------------------- */

/* Checks whether a cell is empty or holds a word for "no value", such as "-", "无" or one of the
 * layout's `blank:` words. */
bool table_is_blank(const struct sw_layout *l, struct sw_arena *arena, struct sw_str cell);
/* Checks whether a cell is a word for yes, such as 是. */
bool table_is_yes(struct sw_str cell);
/* Normalises the number of a person, household or area to the form used in the register. Returns
 * false with *why if the cell holds a spreadsheet error, a rounded number, a stray quote or
 * more than 200 bytes. */
bool table_code(struct sw_arena *arena, enum sw_field_type type, struct sw_str cell,
                struct sw_str *out, struct sw_err *why);
/* Converts a cell to the JSON value of the column's field. A blank cell of an optional field yields
 * SW_JNULL. Returns false with the reason in *why. */
bool table_value(struct sw_arena *arena, const struct sw_layout *l,
                 const struct sw_layout_column *c, struct sw_str cell, struct sw_json *out,
                 struct sw_err *why);
/* Rounds a cell for the field `f` to fen, with any sign and size; `shift` is as in struct
 * sw_layout_column. Returns false with the reason in *why. */
bool table_fen(const struct sw_field *f, struct sw_str cell, int64_t shift, int64_t *fen,
               struct sw_err *why);
/* Checks whether table_fen() would read a cell without rounding. */
bool table_is_whole_fen(struct sw_str cell, int64_t shift);
/* Parses a date like sw_cell_date(), and also a month if the layout allows that. */
bool table_date(const struct sw_layout *l, struct sw_str cell, sw_day *day, sw_time *of_day);
/* Checks whether a layout may give `words:` for a field. */
static inline bool table_has_words(const struct sw_field *f)
{
    return f->type == SW_FENUM || f->type == SW_FBOOL || f->type == SW_FINT;
}

/* ---- files, sheets and rows --------------------------------------------------------------- */

/* A row as text. A cell that continues a merged range to the right is empty. */
struct table_row {
    uint32_t line;
    size_t n;
    struct sw_str *field;
    const char *fault; /* as in struct sw_grid_row */
};

/* An entry of the hash table that detects rows with the same key but different content. The table
 * uses open addressing and its size is a power of two. `line` is 0 in a free slot. */
struct table_seen {
    uint64_t key, content;
    uint32_t line;
};

/* The state that all sheets with the same layout share, because together they form one table. */
struct table_part {
    struct sw_table_facts facts;
    struct table_seen *seen;
    size_t n_seen, seen_size;
    /* The keys by which the layout groups rows: bills, households or posts. The elements of
     * `groups` have the same indexes, and a type that depends on the kind of layout. */
    struct sw_intern names;
    void *groups;
    size_t groups_cap;
    struct sw_intern places; /* the places that have been registered so far */
};

/* The number of a sheet's rows that were skipped for one reason. */
struct table_skipped {
    const struct sw_layout_condition *condition; /* NULL if `why` gives the reason */
    const char *why;                             /* untranslated */
    uint64_t rows;
    uint32_t first;
};

/* The cells of one column that are not understood, in rows that count without them. */
struct table_unread {
    size_t cell;
    uint32_t count, last;
    uint32_t line[20]; /* of the first ones */
};

/* The lines from `from` up to, but not including, `to`. */
struct table_lines {
    uint32_t from, to;
};

/* The part of a sheet that one table takes. All zeros stand for the whole sheet. */
struct table_span {
    struct table_lines lines; /* `to` is 0 in the sheet's last table */
    /* The elements of the file's `repeats` that lie in this table. */
    size_t first_repeat, n_repeats;
    bool has_records; /* it is more than headings, notes and instructions */
    bool has_idnos;
};

struct table_spans {
    struct table_span *at;
    size_t cap;
    uint32_t n;
};

/* A table with records that is not read. */
struct table_gap {
    size_t sheet; /* its sheet's number in the grid */
    struct table_span span;
    struct sw_str why;
};

/* The number of a sheet's rows that are doubtful for one reason. */
struct table_doubt {
    struct sw_str what;
    uint32_t rows, first;
};

/* One table. It is usually a whole sheet, and is called so. */
/* What a column of a list of benefits says about who receives the benefit. */
enum table_clue {
    TABLE_CLUE_NONE,
    TABLE_CLUE_KIND,    /* a number or kind that only a recipient has */
    TABLE_CLUE_AMOUNT,  /* the amount of this benefit */
    TABLE_CLUE_PAYMENT, /* an amount whose title names no benefit */
    TABLE_CLUE_END,     /* the day or reason of the benefit's end */
    TABLE_CLUES
};

/* Whom a list of benefits holds according to its caption, or else its sheet's or file's name. */
enum table_roll {
    TABLE_ROLL_UNSTATED,
    TABLE_ROLL_PRESENT, /* recipients */
    TABLE_ROLL_MIXED,   /* some whose benefit has ended or may end, among others */
    TABLE_ROLL_FORMER
};

struct table_sheet {
    struct sw_table *file;
    struct table_part *part;
    const struct sw_layout *layout;       /* NULL for a register table with field names as titles */
    int kind;                             /* the kind of that register table */
    const struct sw_faulty_layout *rival; /* may be meant instead of `layout`; usually NULL */
    size_t index;                         /* the sheet's number in the grid */
    uint32_t base;                        /* added to a row's number, it gives the row's line */
    struct sw_str name;
    struct table_span span;
    struct sw_arena head_arena, row_arena;
    /* The first rows, with long cells cut, and the same rows normalised for comparison, with and
     * without the decoration of titles. */
    struct table_row top[TABLE_TOP_ROWS], plain[TABLE_TOP_ROWS], bare[TABLE_TOP_ROWS];
    size_t n_top;
    /* The header is top[head_from] to top[head_to - 1], followed by a line of units if `has_units`.
     */
    size_t head_from, head_to;
    bool has_units;
    /* Each column's title as written; the two lines of a header are joined by a slash. `width` is
     * the number of columns up to the last one with a title. */
    struct sw_str *title;
    size_t width;
    /* In a register table, what each of those titles stands for; NULL until the first row. */
    struct table_own_column *own;
    /* position in the sheet of each layout column, or SIZE_MAX if it is missing */
    size_t cell[SW_LAYOUT_COLUMNS];
    /* for each layout column, the power of ten that converts this sheet's unit to the schema's: 4
     * for 万元 (10 000 yuan) */
    int64_t shift[SW_LAYOUT_COLUMNS];
    /* the unit of money that a note above or below the table declares, such as 万元; NULL if none
     */
    const char *unit;
    struct sw_str unused; /* titles of the columns that are neither read nor ignored */
    size_t key_cell;      /* position of the column SW_KEY_TITLE, or SIZE_MAX */
    size_t exported_cell; /* the same for SW_EXPORTED_TITLE */
    /* In a table of identity numbers whose layout has no `who:`, the positions of the columns that
     * describe the person, or SIZE_MAX. */
    struct {
        size_t name, township, village;
    } person;
    enum table_clue *clue; /* for each column; NULL unless the sheet is a list of benefits */
    enum table_roll roll;
    enum table_roll part_roll; /* by the last subtitle above the current row */
    int year;                  /* the one that the rows above the header state, or 0 */
    bool is_chosen;            /* a person has chosen the layout, for this file or an earlier one */
    bool is_rest, is_other_unit;
    /* The sheet has only one row, and table_is_plain_row() holds, so it needs no survey. */
    bool stands_alone;
    sw_time as_of;          /* when the sheet was drawn up, or 0 if that is unknown */
    sw_time not_before;     /* the earliest that this can be; 0 unless the sheet has residents */
    bool is_of_today;       /* `as_of` is today, without a time of day */
    struct sw_str inferred; /* the attribute SW_INFERRED of the next entry, in `row_arena` */
    bool states_end;        /* its attribute SW_STATES_END */
    struct table_row row;   /* the current row */
    const struct sw_grid_row *typed; /* the current row as the grid returned it */
    uint64_t hidden, struck;         /* the data rows that are hidden, or struck through */
    uint32_t first_hidden, first_struck;
    SW_ROWS(struct table_skipped) skipped;
    SW_ROWS(struct table_unread) unread;
    SW_ROWS(struct table_doubt) doubts;
    size_t lost_cell;    /* 1 + the position of an unreadable number in the current row, or 0 */
    bool needs_matching; /* a column that is not read has a word of `watch:` */
};

/* One result of sw_table_next(). */
struct table_result {
    enum sw_row kind;
    uint32_t line;
    struct sw_str text;
};

struct sw_table {
    struct sw_table_request request;
    struct sw_grid *grid;
    struct sw_arena arena;
    SW_ROWS(struct table_sheet *) sheets; /* the sheets that are read */
    SW_ROWS(struct table_part *) parts;
    SW_ROWS(struct table_gap) gaps;
    SW_ROWS(struct sw_str) unread; /* for each sheet without records, why it is not read */
    SW_ROWS(struct sw_refused_row) doubtful; /* the gaps, and the doubtful rows so far */
    SW_ROWS(struct table_lines) repeats;     /* captions and headings in the middle of a table */
    struct sw_intern titles, subject_titles; /* of all layouts, without decoration and units */
    char import[TABLE_ID_SIZE];              /* a hash of the file */
    bool has_several;                        /* the file has more than one sheet or table */
    size_t current;                          /* index in `sheets` of the sheet that is being read */
    bool has_started;                        /* the grid is positioned in that sheet */
    SW_ROWS(struct table_result) results;    /* of the current row; the texts are in its arena */
    size_t next_result;
    struct sw_intern reversed; /* the ids of the events that rows of this file reverse */
    bool pays_help;            /* a row of events.csv pays help */
    /* What follows the other rows, in this order. The texts are in `arena`. */
    SW_ROWS(struct table_result) postponed;
    struct sw_layout bare; /* has only the schema; for the cells of a register table */
    struct sw_buf why;     /* the reasons for refusing the current row, separated by semicolons */
    struct sw_buf data;    /* scratch space for the data of an event */
    struct sw_buf text;    /* scratch space for an event */
    struct sw_err err;
};

/* ---- opening and closing (table_choice.c) ------------------------------------------------- */

/* Checks whether the meaning of a row can depend on other rows of its table. */
bool table_needs_survey(const struct table_sheet *t);
/* Frees the members of a part, and leaves it empty. */
void table_part_clear(struct table_part *p);
/* Frees the members of a sheet. */
void table_sheet_clear(struct table_sheet *t);
/* Frees the members of a file, apart from its sheets and parts themselves. */
void table_file_clear(struct sw_table *t);

/* ---- the tables of a sheet (table_split.c) ------------------------------------------------ */

/* Appends the tables of a sheet to *out: at least one, which may be empty. */
enum sw_code table_split(struct sw_table *file, size_t sheet, struct table_spans *out,
                         struct sw_err *err);
/* Checks whether the current row belongs to a caption and headings that repeat its table's own. */
bool table_is_repeated_head(const struct table_sheet *t);

/* ---- what is not read (table_doubt.c) ----------------------------------------------------- */

/* Works like table_note_unread() for a value of the field `f`. A lost number can decide the level,
 * and makes the row doubtful. */
void table_note_lost_value(struct table_sheet *t, size_t cell, const struct sw_field *f);
/* Lists the current row, which is converted and not refused, if it is doubtful. */
void table_check_doubts(struct table_sheet *t);
/* Lists the gaps, once all sheets are open. Their lines are numbered as if they followed those. */
void table_list_gaps(struct sw_table *t);
/* Appends the record of a listed gap. It has no cells, since nothing says which are personal. */
void table_put_gap_record(const struct sw_table *t, const struct sw_refused_row *row,
                          struct sw_buf *out);

/* ---- rows (table_row.c) ------------------------------------------------------------------- */

/* Reads the sheet's first rows into t->top, t->plain and t->bare. */
enum sw_code table_read_top(struct table_sheet *t, struct sw_err *err);
/* Moves to the top of the sheet, so that table_next_row() returns the first row below the header.
 */
enum sw_code table_rewind(struct table_sheet *t, struct sw_err *err);
/* Reads the next row that is not blank into t->row, and clears the reasons for refusal. Returns
 * false at the end of the sheet or on failure; see sw_grid_status(). */
bool table_next_row(struct table_sheet *t);
/* Returns the text of a workbook's number in a money column whose unit is 10^shift yuan. An amount
 * that has fractions of a fen or a unit of its own is converted to yuan and rounded. */
struct sw_str table_money_text(struct sw_arena *arena, const struct sw_grid_cell *cell,
                               int64_t shift);
/* Returns the first cell of a row that is not empty, or an empty string. */
struct sw_str table_first_cell(const struct table_row *row);
/* Checks whether a cell begins a row below the data, such as a total or a signature. */
bool table_is_footer_word(struct table_sheet *t, struct sw_str cell);
/* Returns why the current row is not a data row (for example, it is a total), as an untranslated
 * text, or NULL if it is a data row. */
const char *table_why_no_data(struct table_sheet *t);
/* Returns why the current row cannot be split into the header's columns, or NULL if it can. */
const char *table_shape_fault(const struct table_sheet *t);

/* Returns cell `i` of a row, or an empty string beyond its end. */
static inline struct sw_str table_at(const struct table_row *row, size_t i)
{
    return i < row->n ? row->field[i] : SW_STR("");
}

/* Checks whether the sheet has a column of the layout. `column` may be SIZE_MAX. */
static inline bool table_has(const struct table_sheet *t, size_t column)
{
    return column != SIZE_MAX && t->cell[column] != SIZE_MAX;
}

/* Checks whether the layout takes a value from the column at this position. */
static inline bool table_reads(const struct table_sheet *t, size_t cell)
{
    for (size_t i = 0; t->layout != NULL && i < t->layout->n_columns; i++) {
        if (t->cell[i] == cell && i != t->layout->marker_column)
            return true;
    }
    return t->layout == NULL;
}

/* Returns the current row's cleaned cell in a column of the layout; empty if there is none. */
static inline struct sw_str table_cell(const struct table_sheet *t, size_t column)
{
    return table_has(t, column) ? sw_cell_clean(table_at(&t->row, t->cell[column])) : SW_STR("");
}

/* ---- fields (table_field.c) --------------------------------------------------------------- */

/* Returns a layout column's title as written in this sheet, or else as in the layout. */
struct sw_str table_title(const struct table_sheet *t, size_t column);
/* Adds a reason for refusing the current row. `column` is the layout column at fault, or SIZE_MAX.
 */
void table_refuse(struct table_sheet *t, size_t column, const char *fmt, ...) SW_PRINTF(3, 4);
/* Checks whether rows count without a layout's column. It is neither their subject, date or key,
 * nor a condition or an essential field. */
bool table_is_detail(const struct sw_layout *l, size_t column);
/* Returns the current row's cell like table_cell(), but empty if it is a word for "no value". */
struct sw_str table_filled(struct table_sheet *t, size_t column);
/* Returns the cell normalised by table_code(). If it is blank or damaged, refuses the row and
 * returns an empty string. */
struct sw_str table_number(struct table_sheet *t, size_t column, enum sw_field_type type);
/* Returns the valid identity number with which a cell begins, or an empty string. */
struct sw_str table_valid_idno(struct table_sheet *t, size_t column);
/* Returns the first of `n` conditions that holds for the current row, or NULL. */
const struct sw_layout_condition *table_meets(struct table_sheet *t,
                                              const struct sw_layout_condition *c, size_t n);
/* Checks whether the sheet has the layout column `column` and all columns that are added to or
 * subtracted from it. `cell` gives the sheet position of each layout column, or SIZE_MAX. */
bool table_is_complete(const struct sw_layout *l, const size_t *cell, size_t column);
/* Returns the alternative of a field's column that applies to the current row: the first with a
 * value, or else the last that the sheet has. Returns SIZE_MAX if the sheet has none. */
size_t table_source(struct table_sheet *t, size_t column);
/* Computes the amount of a money column and its terms, with blank cells as 0. Returns false if
 * a cell is not an amount, and reports that like table_field(). */
bool table_sum(struct table_sheet *t, size_t column, int64_t *fen);
/* Converts the column that table_source() returned to a JSON value, which is SW_JNULL if it is
 * blank. Returns false if the value does not fit the field. That refuses the row if the field is
 * essential, and is otherwise only noted for the report. */
bool table_field(struct table_sheet *t, size_t column, struct sw_json *out);
/* Returns the path of names of the current row's place, from the county to `level`, such as
 * 平川县/大溪镇. An unnamed county is *. Unless `last` is empty, it is the name at `level`. */
struct sw_str table_place(struct table_sheet *t, enum sw_layout_level level, struct sw_str last);

/* ---- the date of a sheet (table_dating.c) ------------------------------------------------- */

/* Checks whether the sheet's rows are households or persons of the register. */
bool table_has_residents(const struct table_sheet *t);
/* Sets `as_of`, `year`, `not_before` and `is_of_today` of a recognised sheet. */
void table_find_date(struct table_sheet *t);
/* Appends a line with the date of a sheet of residents, if it has one. */
void table_describe_date(const struct table_sheet *t, struct sw_buf *out);

/* ---- results (table.c) -------------------------------------------------------------------- */

/* Returns the time of the current row, if it has none of its own. */
sw_time table_time(const struct table_sheet *t);

/* Writes an event's id, a 128-bit hash of `text`. The hash function must never change, or rows that
 * were imported before would no longer be detected as duplicates. */
void table_id(struct sw_str text, char id[TABLE_ID_SIZE]);
/* Moves the event in t->file->text to the results, for the current row if `is_of_row`. */
void table_emit(struct table_sheet *t, bool is_of_row);
/* Does the same for the current row's event with this id, unless it has to follow its reversal; see
 * sw_table_request.puts_reversed_last. */
void table_emit_reversible(struct table_sheet *t, struct sw_str id);
/* Moves the current row's event behind the rows that are not postponed. */
void table_postpone(struct table_sheet *t);
/* Notes what the current row of events.csv reverses or repays, during the survey. */
void table_survey_listed_event(struct table_sheet *t);
/* Counts the current row as skipped, because `condition` holds or, if that is NULL, for `why`. */
void table_skip(struct table_sheet *t, const struct sw_layout_condition *condition,
                const char *why);
/* Notes for the report that the current row's cell at this position is read as unknown. */
void table_note_unread(struct table_sheet *t, size_t cell);
/* Records that the current row has this key and content. If an earlier row had the key, returns its
 * line and sets *is_same to whether it had the content too. Otherwise returns 0. */
uint32_t table_seen(struct table_sheet *t, struct sw_str key, struct sw_str content, bool *is_same);
/* Returns the element of t->part->groups for a key. A new element has `size` zero bytes. */
void *table_group(struct table_sheet *t, struct sw_str key, size_t size);
/* Returns a line number for a message, with the sheet's name if the line is in another sheet, such
 * as "7" or "7 (住院)". The text is in the row's arena. */
const char *table_line_text(struct table_sheet *t, uint32_t line);

/* ---- recognising a sheet ------------------------------------------------------------------ */

/* A candidate header, and how well it matches a layout. */
struct table_match {
    const struct sw_layout *layout;
    size_t from, to; /* the header's rows, as in struct table_sheet */
    size_t cell[SW_LAYOUT_COLUMNS];
    /* `fits` counts the sheet's columns that the layout reads, and `lacks` the required ones that
     * are missing. `twice` is 1 + the index of a layout column whose title occurs twice, or 0. */
    size_t fits, lacks, twice;
    size_t uncommon;   /* how many of `fits` have a title that a list of villagers would not have */
    bool is_set_apart; /* the sheet has a title that shows it to be of this layout's kind */
    /* 1 + the position of a staff list's phone that is not read since it may be the family's */
    size_t familys_phone;
    bool is_chosen; /* as in struct table_sheet */
    size_t score;   /* higher for a better match, and 0 if the layout is not worth offering */
};

/* Stores in *out the layouts that are worth offering for the sheet, the nearest first, and returns
 * their number. With `is_for_request`, only those that the request allows are tried. */
size_t table_rank_layouts(struct table_sheet *t, bool is_for_request, struct table_match **out);

/* Strips from a normalised title what does not change its meaning: a number or mark before it, and
 * marks or instructions after it. 3.结算日期(必填)* becomes 结算日期. */
struct sw_str table_bare_title(struct sw_str title);
/* Finds the rows at the top of a sheet that best match a layout's header. */
void table_find_header(struct table_sheet *t, const struct sw_layout *l, struct table_match *best);
/* Appends the titles of the required columns that a match lacks. */
void table_put_missing(const struct table_match *m, struct sw_buf *out);
/* Checks whether a title that a register's layout does not read suggests another kind of table. */
bool table_says_more(const struct table_sheet *t, const struct table_match *m);
/* Sets t->title and t->width from the rows t->head_from to t->head_to. */
void table_read_titles(struct table_sheet *t);
/* Makes a match the sheet's header. Returns SW_EINVALID if a title is ambiguous. */
enum sw_code table_take_header(struct table_sheet *t, const struct table_match *m,
                               struct sw_err *err);
/* Checks whether a column title is one of those that are added to a table of refused rows. */
bool table_is_own_title(struct sw_str title);
/* Determines the unit of each money column. Must follow table_take_header(). Returns SW_EINVALID if
 * the sheet declares two different units or a foreign currency, and SW_ENOTFOUND if a person has to
 * say which unit is meant. */
enum sw_code table_find_units(struct table_sheet *t, struct sw_err *err);
/* Sets t->unit if a row above or below the table names one. Fails like table_find_units(). */
enum sw_code table_read_note(struct table_sheet *t, const struct table_row *row,
                             struct sw_err *err);
/* Checks whether a row has a cell that is only a unit of money, and has no digits. */
bool table_has_only_units(struct table_sheet *t, const struct table_row *row);
/* Strips the unit from a normalised column title: 个人负担(万元) (own share, in 10 000 yuan)
 * becomes 个人负担 (own share). Titles without a unit are returned unchanged. */
struct sw_str table_without_unit(struct sw_str title);
/* Returns the name of the unit that is 10^shift yuan, such as 万元 for 4, or NULL if there is none.
 */
const char *table_unit_name(int64_t shift);
/* Returns SW_EINVALID if a spreadsheet has rounded all long numbers in a column that identifies
 * subjects or rows. */
enum sw_code table_check_codes(struct table_sheet *t, struct sw_err *err);

/* ---- lists of benefits (table_origin.c, table_benefit.c) ---------------------------------- */

/* Checks whether the name of the file or sheet mentions what the layout's tables are about. */
bool table_is_hinted(const struct table_sheet *t, const struct sw_layout *l);
/* Checks whether the sender has chosen this list of benefits for an earlier file like this one. */
bool table_was_chosen(struct table_sheet *t, const struct table_match *m);
/* Checks whether more than its titles says that the sheet is the layout's list of benefits. */
bool table_is_known_list(const struct table_sheet *t, const struct sw_layout *l);
/* Checks whether the name of one sheet among several says that it is not this list of benefits. */
bool table_is_other_sheet(const struct table_sheet *t, const struct sw_layout *l);

enum table_benefit {
    TABLE_BENEFIT,          /* it is received; also for a row of any other table */
    TABLE_BENEFIT_UNSTATED, /* the row does not say so, and changes nothing */
    TABLE_BENEFIT_NONE,     /* it is not received, and may never have been */
    TABLE_BENEFIT_STOPPED
};

/* Returns whom the captions among a row's cells say that their table holds. */
enum table_roll table_roll_in(struct table_sheet *t, const struct table_row *row);
/* Sets t->clue and t->roll. Must follow table_take_header(). */
void table_find_clues(struct table_sheet *t);
/* Checks whether the current row is a subtitle in a list of benefits, and sets t->part_roll. */
bool table_take_subtitle(struct table_sheet *t);
/* Returns what the current row says of the list's benefit. Refuses a row with an unknown status. */
enum table_benefit table_benefit_of(struct table_sheet *t);

/* ---- converting rows ---------------------------------------------------------------------- */

/* Each table_convert_* function emits the events of the current row, and adds any reasons for
 * refusing it. A table_survey_* function sees every row of all sheets before the first is
 * converted. */

/* Converts a row of a department's table. Returns false if it counted the row as skipped instead.
 */
bool table_convert_event(struct table_sheet *t);
/* Checks whether the current row is neither cancelled nor a refund, and names no other row. */
bool table_is_plain_row(struct table_sheet *t);
/* Returns an event with this id and the readable parts of the current row, which is refused.
 * Returns an empty string if no part is readable, as in a note below the table. */
struct sw_str table_partial_event(struct table_sheet *t, const char *id);
/* Writes the id that the current row's key gives, whatever its other cells hold. Returns false if a
 * part of the key is missing or unreadable. */
bool table_row_key(struct table_sheet *t, char key[TABLE_ID_SIZE]);
/* Converts a cancelled row that lacks its date, so that it retracts its subject's record. Returns
 * false, and emits nothing, for any other row. */
bool table_convert_undated_void(struct table_sheet *t);
/* Emits what the cells of a deleted row say beyond its key, if they are readable: that a refund is
 * void, or that an entry of a list ends. */
void table_convert_deleted(struct table_sheet *t);
/* Notes a bill or a refund, so that the two can be paired. */
void table_survey_event(struct table_sheet *t);
/* Converts a row of residents: its place and household, unless an earlier row had them, and a
 * person. */
void table_convert_resident(struct table_sheet *t);
/* Notes a member of a household, and the household's facts if the member is its head. */
void table_survey_resident(struct table_sheet *t);
/* Returns the layout column for the number of members if the sheet lacks it, and stores the number
 * of rows of the current row's household in *n. Otherwise returns SIZE_MAX. */
size_t table_counted_members(struct table_sheet *t, int64_t *n);
/* Checks whether the sheet lists only the heads of households, and has no column for their size. */
bool table_lacks_sizes(const struct table_sheet *t);
/* Converts a row of a staff list: a cadre, with posts and assigned households. */
void table_convert_staff(struct table_sheet *t);
/* Returns an assignment with the readable parts of the current row, which is refused. */
struct sw_str table_partial_duty(struct table_sheet *t);
/* Numbers the posts and assignments of a row that is in force today. */
void table_survey_staff(struct table_sheet *t);
/* Converts a row of a duty roster: its newcomers and its shifts. Returns false if it is skipped. */
bool table_convert_shift(struct table_sheet *t);
/* Notes who is on duty in a row, since other rows may cover some of the same time. */
void table_survey_shift(struct table_sheet *t);
/* Converts a row of a register table with field names as titles. */
void table_convert_register(struct table_sheet *t);

/* ---- bills (table_bills.c) ---------------------------------------------------------------- */

/* A row that may be refunded, or a refund. */
struct table_bill {
    const char *id;       /* the id that the row's key gives */
    const char *original; /* the id of the bill that the row names and retracts, or NULL */
    uint64_t person;      /* a hash of the subject */
    int64_t fen;          /* the first required amount */
    bool is_refund, is_cancelled, is_charge; /* a charge has some positive amount */
};

/* What a table has about one person. */
struct table_person {
    int64_t total, largest; /* in fen: the valid bills less the refunds, and the largest bill */
    bool has_offset;        /* a refund or a void, beside other rows */
};

/* Records the current row as a bill or refund during the survey, the first pass over all rows. */
void table_note_bill(struct table_sheet *t, const struct table_bill *b);
/* Checks whether a person has a bill with this id. *is_valid is set if one is not cancelled. */
bool table_has_bill(struct table_sheet *t, const char *id, uint64_t person, bool *is_valid);
/* Checks whether the table voids that bill, or has a refund that may be of it. */
bool table_ends_bill(struct table_sheet *t, const char *id, uint64_t person);
/* Returns what the survey has noted about a person. */
struct table_person table_person_of(struct table_sheet *t, uint64_t person);

/* ---- events of the register (register_table.c) -------------------------------------------- */
/* Returns the name of a kind of register table, such as "households". */
const char *table_register_name(int kind);
/* Returns the title of a column that this kind of register table needs and the sheet's first row
 * lacks, or NULL. */
const char *table_register_lacks(const struct table_sheet *t, int kind);
/* Returns the only kind of register table whose fields are the titles in the sheet's first row, or
 * SW_REGISTER_KINDS. */
int table_register_kind(const struct table_sheet *t);
/* Emits an event for the current row that sets the JSON object `data` on an entity ("household" …)
 * with this id. Its references may be names (model/register/references.h). `who` and `village`
 * identify a household by its head, and may be empty. For a household itself, `who` is
 * SW_MEMBER_IDNOS. */
void table_emit_entry(struct table_sheet *t, const char *entity, struct sw_str id,
                      struct sw_str data, struct sw_str who, struct sw_str village);

/* Appends a cell value that a layout accepts, such as "*脱贫*", to an error message. Each wildcard
 * becomes an ellipsis, which a clerk understands. */
void table_put_word(struct sw_buf *out, struct sw_str word);

#endif
