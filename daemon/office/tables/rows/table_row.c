/* table_row.c - turns the typed cells of a grid into rows of text, and recognises rows that hold no
 * data.
 *
 * The text of a row means the same as its cells did. It can therefore be shown to a clerk, saved as
 * CSV and read again: amounts are rounded to the fen, and a merged amount appears only once. */
#include "base/text/charset.h"
#include "base/text/i18n.h"
#include "base/text/number.h"
#include "base/text/utf8.h"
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

enum sw_code table_read_top(struct table_sheet *t, struct sw_err *err)
{
    enum sw_code rc = sw_grid_start(t->file->grid, t->index, err);
    struct sw_arena *arena = &t->head_arena;
    const struct sw_grid_row *g;

    while (rc == SW_OK && t->n_top < TABLE_TOP_ROWS && (g = sw_grid_next(t->file->grid)) != NULL) {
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

    for (size_t i = 0; rc == SW_OK && i < t->head_to + t->has_units; i++)
        sw_grid_next(t->file->grid);
    return rc;
}

static size_t first_filled(const struct table_row *row)
{
    size_t i = 0;

    while (i < row->n && sw_cell_clean(row->field[i]).n == 0)
        i++;
    return i;
}

bool table_next_row(struct table_sheet *t)
{
    sw_buf_clear(&t->file->why);
    do {
        const struct sw_grid_row *g = t->typed = sw_grid_next(t->file->grid);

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

static bool is_footer_word(struct table_sheet *t, struct sw_str cell)
{
    static const char *const words[] = {
        "合计",   "总计",       "小计",     "制表",     "填表",       "审核",  "复核",  "经办",
        "负责人", "单位负责人", "填报单位", "填报日期", "单位(盖章)", "备注:", "说明:", "注:"};
    struct sw_str plain = sw_layout_normalise(&t->row_arena, sw_utf8_prefix(cell, 100));

    for (size_t i = 0; i < SW_COUNTOF(words); i++) {
        if (sw_str_starts(plain, sw_str(words[i])))
            return true;
    }
    for (size_t i = 0; i < t->layout->n_footer; i++) {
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

const char *table_why_no_data(struct table_sheet *t)
{
    size_t first = first_filled(&t->row);
    struct sw_str about;
    size_t subject;

    if (t->layout == NULL || t->row.fault != NULL)
        return NULL;
    subject = t->cell[t->layout->subject_column];
    about = table_cell(t, t->layout->subject_column);
    for (size_t i = t->head_from; about.n > 0 && i < t->head_to; i++) {
        if (sw_str_eq(about, table_at(&t->top[i], subject)))
            return N_("the titles again");
    }
    if ((about.n == 0 || first == subject) && is_footer_word(t, table_at(&t->row, first)))
        return N_("a total, signature or note");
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
    for (size_t i = 0; i < t->row.n; i++) {
        struct sw_str cell = t->row.field[i];

        if (cell.n > 0 && sw_str_has(cell, SW_REPLACEMENT_CHAR) && is_needed(t, i))
            return _("bytes that do not fit the file's encoding");
    }
    return NULL;
}
