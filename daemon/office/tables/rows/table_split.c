/* table_split.c - finds the tables in a sheet. People paste one list below another, so a second row
 * of headings starts a second table, together with the caption above it. Headings that only repeat
 * the first ones, as on each printed page, continue their table.
 *
 * A sheet is split before any layout is chosen. Headings are known by the titles of all layouts. */
#include "base/text/scan.h"
#include "base/text/utf8.h"
#include "office/tables/table_internal.h"
#include <shouwang/base/hash.h>
#include <stdlib.h>

enum { HEAD_ROWS = 4, TITLE_BYTES = 200, IDNO_DIGITS = 15 };

/* What the cells of a row look like. */
struct shape {
    size_t filled;
    size_t titles, subjects; /* known titles, and those among them that say whom a row is about */
    size_t values;           /* numbers, dates and codes, apart from a running number */
    bool has_number;         /* it has a value or a running number */
    bool has_idno;
    bool has_label; /* a cell such as 填报单位：, which belongs above or below a table */
    uint64_t hash;
};

/* The rows of a table that precede its data. */
struct head {
    uint32_t from;    /* the first line of the caption, or else of the headings; 0 if none yet */
    uint64_t caption; /* a hash of the caption's first row, or 0 */
    const char *unit; /* the unit of money that the caption names, or NULL */
    uint64_t row[HEAD_ROWS]; /* hashes of the headings, and of units and hints below them */
    size_t n_rows;
    enum table_roll roll; /* whom the caption says that the table holds */
    bool has_units;       /* one of those rows is a line of units */
};

struct splitter {
    struct table_sheet reader;
    struct table_span span; /* the table that is being read */
    struct head first;      /* its head */
    struct head next;       /* the rows since the last row of data */
    struct table_spans *out;
};

/* ---- rows --------------------------------------------------------------------------------- */

static void learn_titles(struct sw_table *file)
{
    const struct sw_layouts *all = file->request.layouts;

    for (size_t i = 0; all != NULL && i < all->n; i++) {
        const struct sw_layout *l = all->layout[i];

        for (size_t c = 0; c < l->n_columns; c++) {
            for (size_t k = 0; k < l->column[c].n_headers; k++) {
                sw_intern_add(&file->titles, table_without_unit(l->column[c].bare[k]));
                if (c == l->subject_column)
                    sw_intern_add(&file->subject_titles, l->column[c].bare[k]);
            }
        }
    }
}

/* Checks for a cell such as 300, 2026-12-01 or JS101. */
static bool is_value(struct sw_str cell)
{
    bool has_digit = false;

    for (size_t i = 0; i < cell.n; i++) {
        if ((unsigned char)cell.p[i] >= 0x80 || cell.p[i] == '_')
            return false;
        has_digit |= cell.p[i] >= '0' && cell.p[i] <= '9';
    }
    return has_digit;
}

/* Checks whether a cell ends as titles do, so that it is one even if no layout knows it. */
static bool sounds_like_title(struct sw_str cell)
{
    static const char *const ends[] = {"姓名", "证号", "件号", "号码", "编号", "单号",
                                       "日期", "时间", "金额", "费用", "类别"};

    for (size_t i = 0; i < SW_COUNTOF(ends); i++) {
        if (sw_str_ends(cell, sw_str(ends[i])))
            return true;
    }
    return false;
}

/* Adds what the words of a row without numbers say. That is slow, and rows of data never need it.
 */
static void read_words(struct table_sheet *t, struct shape *s)
{
    if (t->file->titles.count == 0)
        learn_titles(t->file);
    for (size_t i = 0; i < t->row.n; i++) {
        const struct sw_str plain =
            sw_layout_normalise(&t->row_arena, sw_utf8_cut(t->row.field[i], TITLE_BYTES));
        const struct sw_str title = table_without_unit(table_bare_title(plain));

        if (plain.n == 0)
            continue;
        s->hash = sw_siphash((struct sw_hash_key){s->hash, i}, plain.p, plain.n);
        if (sw_str_has(plain, ":") && sw_str_eq(title, table_bare_title(plain))) {
            s->has_label = true;
        } else if (!sw_grid_at(t->typed, i)->is_merged_down) {
            s->titles +=
                sw_intern_find(&t->file->titles, title) != SW_NONE || sounds_like_title(title);
            s->subjects += sw_intern_find(&t->file->subject_titles, title) != SW_NONE;
        }
    }
}

static struct shape shape_of(struct table_sheet *t)
{
    struct shape s = {0};

    for (size_t i = 0; i < t->row.n; i++) {
        const struct sw_str cell = sw_cell_clean(t->row.field[i]);
        const bool is_number = is_value(cell);

        s.has_number |= is_number;
        s.has_idno |= is_number && sw_digits_at(cell, 0) >= IDNO_DIGITS;
        s.values += is_number && s.filled > 0;
        s.filled += cell.n > 0;
    }
    if (!s.has_number)
        read_words(t, &s);
    return s;
}

static bool is_heading(const struct shape *s)
{
    return s->filled > 1 && (s->subjects > 0 ? s->titles > 1 || s->filled > 3
                                             : s->titles > 2 && 2 * s->titles >= s->filled);
}

/* Checks whether the current row is a title or a remark that may introduce a table. A total or a
 * note belongs to the table above it. */
static bool is_caption(struct table_sheet *t, const struct shape *s)
{
    const struct sw_str first = table_first_cell(&t->row);

    return !s->has_number && (s->filled == 1 || s->has_label) &&
           (sw_str_has(first, "填报") || !table_is_footer_word(t, first));
}

/* Checks whether the current row explains a column, such as 身份证号 | 18位 | an example. */
static bool explains_column(struct table_sheet *t)
{
    struct shape words = {0};

    read_words(t, &words);
    return words.titles > 0;
}

static bool is_record(struct splitter *p, const struct shape *s)
{
    if (p->first.n_rows > 0)
        return s->filled > 1 || s->has_idno;
    return (s->has_idno || (s->filled > 2 && s->values > 0)) && !explains_column(&p->reader);
}

/* ---- tables ------------------------------------------------------------------------------- */

static bool is_same_unit(const char *a, const char *b)
{
    return a == NULL || b == NULL ? a == b : strcmp(a, b) == 0;
}

/* Checks whether a later head continues the table of the first one. A further page need not repeat
 * the unit, but a table with a caption of its own has a unit of its own. */
static bool continues(const struct head *first, const struct head *next)
{
    const bool is_page = next->caption == 0 || next->caption == first->caption;

    if (next->n_rows > first->n_rows ||
        memcmp(first->row, next->row, next->n_rows * sizeof(*next->row)) != 0)
        return false;
    /* Those who leave a list of benefits may follow under the same headings. */
    if (!is_page && first->roll != next->roll &&
        (first->roll >= TABLE_ROLL_MIXED || next->roll >= TABLE_ROLL_MIXED))
        return false;
    if (is_page && next->unit == NULL)
        return true;
    return is_same_unit(first->unit, next->unit) && first->has_units == next->has_units;
}

static void end_table(struct splitter *p, uint32_t line)
{
    p->span.lines.to = line;
    p->span.n_repeats = p->reader.file->repeats.n - p->span.first_repeat;
    *SW_ADD(*p->out) = p->span;
    p->span = (struct table_span){.lines.from = line, .first_repeat = p->reader.file->repeats.n};
}

/* Decides what the head that ends before `line` is: the sheet's first, a repeat, or a new table's.
 * Rows of people above the first known headings are a table with unknown ones. */
static void end_head(struct splitter *p, uint32_t line)
{
    if (p->next.n_rows > 0 && p->first.n_rows > 0 && continues(&p->first, &p->next)) {
        *SW_ADD(p->reader.file->repeats) = (struct table_lines){p->next.from, line};
    } else if (p->next.n_rows > 0) {
        if (p->first.n_rows > 0 || p->span.has_idnos)
            end_table(p, p->next.from);
        p->span.has_records = false;
        p->first = p->next;
    }
    p->next = (struct head){0};
}

static void add_caption(struct splitter *p, const struct shape *s)
{
    struct table_sheet *t = &p->reader;
    const enum table_roll roll = table_roll_in(t, &t->row);
    struct sw_err ambiguous;

    if (p->next.from == 0)
        p->next = (struct head){.from = t->row.line, .caption = s->hash};
    p->next.roll = roll > p->next.roll ? roll : p->next.roll;
    t->unit = NULL;
    if (table_read_note(t, &t->row, &ambiguous) == SW_OK && t->unit != NULL)
        p->next.unit = t->unit;
}

static void take_row(struct splitter *p)
{
    struct table_sheet *t = &p->reader;
    const struct shape s = shape_of(t);
    struct head *next = &p->next;
    const bool has_units = !s.has_number && table_has_only_units(t, &t->row);

    if (next->n_rows > 0 && next->n_rows < HEAD_ROWS && !s.has_number &&
        (has_units || s.titles > 0 || sw_grid_at(t->typed, 0)->is_merged_down ||
         sw_cell_clean(t->row.field[0]).n == 0)) {
        next->row[next->n_rows++] = s.hash;
        next->has_units |= has_units;
        return;
    }
    if (next->n_rows > 0)
        end_head(p, t->row.line);
    if (is_heading(&s)) {
        next->from = next->from == 0 ? t->row.line : next->from;
        next->row[next->n_rows++] = s.hash;
    } else if (is_caption(t, &s)) {
        add_caption(p, &s);
    } else {
        *next = (struct head){0};
        if (!p->span.has_idnos && is_record(p, &s)) {
            p->span.has_records = true;
            p->span.has_idnos = s.has_idno;
        }
    }
}

enum sw_code table_split(struct sw_table *file, size_t sheet, struct table_spans *out,
                         struct sw_err *err)
{
    struct splitter *p = sw_calloc(1, sizeof(*p));
    enum sw_code rc = SW_OK;

    p->reader.file = file;
    p->reader.index = sheet;
    p->span.first_repeat = file->repeats.n;
    p->out = out;
    /* The result of a query has one header. */
    if (!file->request.is_subscribed && (rc = table_rewind(&p->reader, err)) == SW_OK) {
        while (out->n <= TABLE_SHEETS && table_next_row(&p->reader))
            take_row(p);
        rc = sw_grid_status(file->grid, err);
    }
    end_head(p, UINT32_MAX);
    end_table(p, 0);
    sw_arena_free(&p->reader.row_arena);
    free(p);
    return rc;
}

bool table_is_repeated_head(const struct table_sheet *t)
{
    size_t low = t->span.first_repeat, high = low + t->span.n_repeats;

    while (low < high) {
        const size_t middle = low + (high - low) / 2;
        const struct table_lines *lines = &t->file->repeats.at[middle];

        if (t->row.line < lines->from)
            high = middle;
        else if (t->row.line >= lines->to)
            low = middle + 1;
        else
            return true;
    }
    return false;
}
