/* table_row.c - turns the typed cells of a grid into rows of text, and recognises rows that hold no
 * data.
 *
 * The text of a row means the same as its cells did. It can therefore be shown to a clerk, saved as
 * CSV and read again: amounts are rounded to the fen, and a merged amount appears only once. */
#include "base/text/charset.h"
#include "base/text/i18n.h"
#include "base/text/number.h"
#include "base/text/scan.h"
#include "base/text/utf8.h"
#include "base/text/word_list.h"
#include "office/tables/table_internal.h"
#include <math.h>

enum { TOP_CELL_BYTES = 600 };

/* ---- cells -------------------------------------------------------------------------------- */

static struct sw_str text_of(struct sw_arena *arena, const struct sw_grid_cell *cell)
{
    if (cell->is_merged_right || cell->text.n == 0)
        return SW_STR("");
    if (cell->kind == SW_GRID_NUMBER && cell->is_percent)
        return sw_arena_printf(arena, "%.15g%%", cell->number * 100);
    return cell->text;
}

struct sw_str table_money_text(struct sw_arena *arena, const struct sw_grid_cell *cell,
                               int64_t shift)
{
    char text[SW_FEN_SIZE];
    int64_t stored = cell->scale == shift ? 0 : shift;
    double exact;

    if (cell->kind != SW_GRID_NUMBER || cell->is_percent)
        return cell->is_merged_right ? cell->text : text_of(arena, cell);
    for (int64_t i = 0; cell->unit != NULL && table_unit_name(i) != NULL; i++)
        stored = strcmp(table_unit_name(i), cell->unit) == 0 ? i : stored;
    if (stored == shift && table_is_whole_fen(cell->text, shift))
        return cell->text;
    /* Going through 15 decimal digits makes 1.005, which is stored as 1.00499…, round up. */
    if (!sw_double_parse(
            sw_arena_printf(arena, "%.15g", cell->number * pow(10, (double)stored + 2)), &exact) ||
        !(fabs(exact) < 1e15))
        return cell->text;
    return sw_arena_printf(arena, "%s元", sw_fen_format(llround(exact), text));
}

/* Rewrites the amounts in the current row so that a merged cell is counted once: in its first row
 * and, within a sum of columns, in its first column. In a table of residents, a merged amount
 * belongs to the household and is kept in every row. */
static void read_amounts(struct table_sheet *t)
{
    const struct sw_layout *l = t->layout;

    for (size_t i = 0; l != NULL && i < l->n_columns; i++) {
        const struct sw_layout_column *c = &l->column[i];
        const struct sw_grid_cell *cell;
        bool is_counted;

        if (c->field == NULL || c->field->type != SW_FMONEY || t->cell[i] >= t->row.n)
            continue;
        cell = sw_grid_at(t->typed, t->cell[i]);
        is_counted = cell->is_merged_down && l->kind == SW_LAYOUT_EVENTS;
        for (size_t k = 0; cell->is_merged_right && k < l->n_columns; k++)
            is_counted |= t->cell[k] == t->cell[i] - 1 && l->column[k].field == c->field;
        t->row.field[t->cell[i]] = is_counted && cell->text.n > 0
                                       ? SW_STR("0")
                                       : table_money_text(&t->row_arena, cell, t->shift[i]);
    }
}

/* ---- reading rows ------------------------------------------------------------------------- */

/* Returns the grid's next row within the table, or NULL. */
static const struct sw_grid_row *next_in_span(const struct table_sheet *t)
{
    const struct table_lines *lines = &t->span.lines;
    const struct sw_grid_row *g;

    do
        g = sw_grid_next(t->file->grid);
    while (g != NULL && g->line < lines->from);
    return g != NULL && lines->to != 0 && g->line >= lines->to ? NULL : g;
}

enum sw_code table_read_top(struct table_sheet *t, struct sw_err *err)
{
    enum sw_code rc = sw_grid_start(t->file->grid, t->index, err);
    struct sw_arena *arena = &t->head_arena;
    const struct sw_grid_row *g;

    while (rc == SW_OK && t->n_top < TABLE_TOP_ROWS && (g = next_in_span(t)) != NULL) {
        struct table_row *row = &t->top[t->n_top];
        struct table_row *bare = &t->bare[t->n_top];
        struct table_row *plain = &t->plain[t->n_top++];

        *bare = *plain = *row = (struct table_row){.line = g->line, .n = g->n, .fault = g->fault};
        row->field = SW_ARENA_ARRAY(arena, struct sw_str, g->n);
        bare->field = SW_ARENA_ARRAY(arena, struct sw_str, g->n);
        plain->field = SW_ARENA_ARRAY(arena, struct sw_str, g->n);
        for (size_t i = 0; i < g->n; i++) {
            struct sw_str text = g->cells[i].is_merged_right ? SW_STR("") : g->cells[i].text;

            row->field[i] = plain->field[i] = bare->field[i] = SW_STR("");
            if (text.n == 0)
                continue;
            row->field[i] = sw_arena_str(arena, sw_cell_clean(sw_utf8_cut(text, TOP_CELL_BYTES)));
            plain->field[i] = sw_layout_normalise(arena, row->field[i]);
            bare->field[i] = table_bare_title(plain->field[i]);
        }
    }
    return rc == SW_OK ? sw_grid_status(t->file->grid, err) : rc;
}

enum sw_code table_rewind(struct table_sheet *t, struct sw_err *err)
{
    enum sw_code rc = sw_grid_start(t->file->grid, t->index, err);

    t->part_roll = TABLE_ROLL_UNSTATED;
    for (size_t i = 0; rc == SW_OK && i < t->head_to + t->has_units; i++)
        next_in_span(t);
    return rc;
}

static size_t first_filled(const struct table_row *row)
{
    size_t i = 0;

    while (i < row->n && sw_cell_clean(row->field[i]).n == 0)
        i++;
    return i;
}

struct sw_str table_first_cell(const struct table_row *row)
{
    return sw_cell_clean(table_at(row, first_filled(row)));
}

bool table_next_row(struct table_sheet *t)
{
    t->lost_cell = 0;
    sw_buf_clear(&t->file->why);
    do {
        const struct sw_grid_row *g = t->typed = next_in_span(t);

        if (g == NULL)
            return false;
        if (SW_LINE_ROW(g->line) != g->line) {
            sw_fail(&t->file->err, SW_EFULL, _("the table has too many rows; split it"));
            return false;
        }
        sw_arena_reset(&t->row_arena);
        t->row = (struct table_row){.line = g->line, .n = g->n, .fault = g->fault};
        t->row.field = sw_arena_alloc(&t->row_arena, (g->n + 1) * sizeof(struct sw_str));
        for (size_t i = 0; i < g->n; i++)
            t->row.field[i] = text_of(&t->row_arena, &g->cells[i]);
    } while (t->row.fault == NULL && first_filled(&t->row) == t->row.n);
    if (t->row.fault == NULL)
        read_amounts(t);
    return true;
}

/* ---- rows that are no data ---------------------------------------------------------------- */

bool table_is_footer_word(struct table_sheet *t, struct sw_str cell)
{
    static const char *const words[] = {
        "合计",   "总计",       "小计",     "制表",     "填表",       "审核",  "复核",  "经办",
        "负责人", "单位负责人", "填报单位", "填报日期", "单位(盖章)", "备注:", "说明:", "注:"};
    struct sw_str plain = sw_layout_normalise(&t->row_arena, sw_utf8_prefix(cell, 100));

    for (size_t i = 0; i < SW_COUNTOF(words); i++) {
        if (sw_str_starts(plain, sw_str(words[i])))
            return true;
    }
    for (size_t i = 0; t->layout != NULL && i < t->layout->n_footer; i++) {
        if (sw_str_starts(plain, t->layout->footer[i]))
            return true;
    }
    return false;
}

/* Checks whether every cell that the layout reads is empty or continues a merged cell from above,
 * as in the second line of a bill with two diagnoses. */
static bool is_continuation(const struct table_sheet *t)
{
    bool is_merged = false;

    for (size_t i = 0; i < t->layout->n_columns; i++) {
        const struct sw_grid_cell *cell = sw_grid_at(t->typed, t->cell[i]);

        if (cell->text.n > 0 && !cell->is_merged_down)
            return false;
        is_merged |= cell->is_merged_down && i == t->layout->subject_column;
    }
    return is_merged;
}

/* Checks for the label of a total, whose row may have the sum of the subjects' numbers too. */
static bool is_total(struct table_sheet *t, struct sw_str first)
{
    return first.n < 16 &&
           sw_word_is_among(sw_layout_normalise(&t->row_arena, first),
                            (const char *const[]){"合计", "总计", "小计", "total", NULL});
}

/* Checks whether the current row has only words for "no value", such as dashes. */
static bool has_no_value(struct table_sheet *t)
{
    for (size_t i = 0; i < t->row.n; i++) {
        if (!table_is_blank(t->layout, &t->row_arena, sw_cell_clean(t->row.field[i])))
            return false;
    }
    return true;
}

/* Checks whether the current row is a template's example: it is called so, or is in XX村. */
static bool is_example(struct table_sheet *t)
{
    static const char *const marks[] = {"示例*", "样例*", "范例*", "*(示例)", "填*示例*",
                                        "例",    "例:*",  "例如*", "举例*",   "例1"};
    static const char *const places[] = {"xx镇", "xx乡", "xx村", "××镇", "××乡", "××村", "某某村"};

    for (size_t i = 0; i < t->row.n; i++) {
        const struct sw_str plain = sw_layout_normalise(&t->row_arena, t->row.field[i]);

        for (size_t k = 0; i == first_filled(&t->row) && k < SW_COUNTOF(marks); k++) {
            if (sw_layout_matches(sw_str(marks[k]), plain))
                return true;
        }
        for (size_t k = 0; k < SW_COUNTOF(places); k++) {
            if (sw_str_ends(plain, sw_str(places[k])))
                return true;
        }
    }
    return false;
}

/* Checks whether the current row says how to fill in the columns, and is about nobody. */
static bool is_instruction(const struct table_sheet *t, struct sw_str subject)
{
    static const char *const words[] = {"必填", "选填", "填写", "请填", "格式", "下拉", "18位"};
    size_t hints = 0;

    for (size_t i = 0; i < t->row.n; i++) {
        bool is_hint = false;

        if (sw_digits_at(sw_cell_clean(t->row.field[i]), 0) >= 11)
            return false;
        for (size_t k = 0; k < SW_COUNTOF(words); k++)
            is_hint |= sw_str_has(t->row.field[i], words[k]);
        hints += is_hint && !sw_str_has(t->row.field[i], "未填");
    }
    return hints > 1 ||
           (hints == 1 && (subject.n == 0 || (unsigned char)subject.p[subject.n - 1] >= 0x80) &&
            sw_digits_at(table_first_cell(&t->row), 0) == 0);
}

/* Checks whether the current row is one of the first below the header, where a template has its
 * instructions and examples. */
static bool is_near_header(const struct table_sheet *t)
{
    enum { ROWS = 4 };

    return t->head_to + ROWS >= t->n_top || t->row.line < t->top[t->head_to + ROWS].line;
}

const char *table_why_no_data(struct table_sheet *t)
{
    size_t first = first_filled(&t->row);
    struct sw_str about;
    size_t subject;

    if (table_take_subtitle(t))
        return N_("a subtitle");
    if (table_is_repeated_head(t))
        return N_("the titles again");
    if (t->layout == NULL || t->row.fault != NULL)
        return NULL;
    subject = t->cell[t->layout->subject_column];
    about = table_cell(t, t->layout->subject_column);
    for (size_t i = t->head_from; about.n > 0 && i < t->head_to; i++) {
        if (sw_str_eq(about, table_at(&t->top[i], subject)))
            return N_("the titles again");
    }
    if ((about.n == 0 || first == subject) && table_is_footer_word(t, table_at(&t->row, first)))
        return N_("a total, signature or note");
    if (is_total(t, table_at(&t->row, first)) || has_no_value(t))
        return N_("a total, signature or note");
    if (is_near_header(t) && (is_example(t) || is_instruction(t, about)))
        return N_("a template's example or instructions");
    return is_continuation(t) ? N_("merged with the row above") : NULL;
}

/* Checks whether a layout's rows cannot count without the cell at this position. */
static bool is_needed(const struct table_sheet *t, size_t cell)
{
    for (size_t i = 0; t->layout != NULL && i < t->layout->n_columns; i++) {
        if (t->cell[i] == cell && !table_is_detail(t->layout, i))
            return true;
    }
    return false;
}

/* Checks whether a row with an empty field too many has a number such as 30,000 that its comma has
 * split. Some programs end every row with a separator, and 900,300 may then be two amounts. */
static bool has_split_number(const struct table_sheet *t)
{
    bool has_shorter = false;

    if (t->row.n <= t->top[t->head_to - 1].n || sw_grid_facts(t->file->grid)->separator != ',')
        return false;
    for (size_t i = t->head_to; i < t->n_top; i++)
        has_shorter |= t->top[i].n >= t->width && t->top[i].n < t->row.n;
    for (size_t i = 1; i < t->row.n; i++) {
        struct sw_str left = t->row.field[i - 1];
        const struct sw_str right = t->row.field[i];

        sw_str_drop_front(&left, "-");
        if (left.n > 0 && left.n <= 3 && sw_digits_at(left, 0) == left.n &&
            sw_digits_at(right, 0) == 3 && (right.n == 3 || right.p[3] == '.') &&
            (has_shorter || right.p[0] == '0' || (i + 1 == t->width && !table_reads(t, i))))
            return true;
    }
    return false;
}

const char *table_shape_fault(const struct table_sheet *t)
{
    /* In delimited text, one separator too many or too few would shift all later cells. */
    bool may_shift = sw_grid_facts(t->file->grid)->separator != 0;

    if (t->row.fault != NULL)
        return _(t->row.fault);
    if (may_shift && t->row.n < t->width)
        return _("fewer cells than the header has titles");
    for (size_t i = t->width; may_shift && i < t->row.n; i++) {
        if (sw_cell_clean(t->row.field[i]).n > 0 || (t->layout == NULL && i >= t->top[0].n))
            return _("more cells than the header has titles");
    }
    if (has_split_number(t))
        return _("more cells than the header has titles");
    for (size_t i = 0; i < t->row.n; i++) {
        struct sw_str cell = t->row.field[i];

        if (cell.n > 0 && sw_str_has(cell, SW_REPLACEMENT_CHAR) && is_needed(t, i))
            return _("bytes that do not fit the file's encoding");
    }
    return NULL;
}
