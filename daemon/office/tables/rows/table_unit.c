/* table_unit.c - finds the unit of the amounts of money in an imported table. A table can declare
 * it in a line of units below the header, in a column's title, or in a note above or below the
 * table, in this order of precedence. A typical note is "单位：万元" (unit: 10 000 yuan). The
 * layout's `unit:` applies only if the table declares none. If the layout leaves it open, a person
 * is asked. */
#include "base/text/i18n.h"
#include "base/text/utf8.h"
#include "office/tables/table_internal.h"

static const struct unit {
    /* The name of a unit of money, such as 万元 (10 000 yuan), and its short form, such as 万. The
     * short form counts only after a word such as 单位 (unit). */
    const char *word, *bare;
    int64_t shift; /* power of ten that converts this unit to yuan */
} units[] = {{"元", "圆", 0},        {"十元", "十", 1},     {"百元", "百", 2},
             {"千元", "千", 3},      {"万元", "万", 4},     {"十万元", "十万", 5},
             {"百万元", "百万", 6},  {"千万元", "千万", 7}, {"亿元", "亿", 8},
             {"角", "人民币角", -1}, {"分", "人民币分", -2}};

/* ---- words -------------------------------------------------------------------------------- */

/* Removes everything up to and including the last `word`. Returns false if `word` does not
 * occur. */
static bool drop_to(struct sw_str *s, const char *word)
{
    bool there = false;
    const char *at;

    while (s->n > 0 && (at = memmem(s->p, s->n, word, strlen(word))) != NULL) {
        *s = sw_str_sub(*s, (size_t)(at - s->p) + strlen(word), s->n);
        there = true;
    }
    return there;
}

/* Returns the text of *rest up to the next punctuation mark or 和 ("and"), and advances *rest past
 * that separator. */
static struct sw_str next_word(struct sw_str *rest)
{
    static const char *const signs[] = {"(", ")", "[", "]",  ":",  ",",  ";",  "/",
                                        "|", "_", "-", "、", "。", "【", "】", "和"};
    struct sw_str all = *rest;

    for (size_t i = 0; i < all.n; i++) {
        *rest = sw_str_sub(all, i, all.n);
        for (size_t k = 0; k < SW_COUNTOF(signs); k++) {
            if (all.p[i] == signs[k][0] && sw_str_drop_front(rest, signs[k]))
                return sw_str_sub(all, 0, i);
        }
    }
    *rest = (struct sw_str){NULL, 0};
    return all;
}

/* Strips from *s the Chinese words around a unit of money, leaving for example 万元 (10 000 yuan)
 * of "单位万元" (unit: 10 000 yuan) or "金额均以万元为单位" (all amounts are in units of 10 000
 * yuan). Returns true if the stripped words announce a unit. */
static bool strip_words(struct sw_str *s)
{
    static const char *const ends[] = {"为单位", "计", "计算", "计量", "填列", "填报", "列示"};
    static const char *const fronts[] = {"均为", "为", "是", "人民币", "rmb", "cny", "￥", "¥"};
    bool any = false;

    for (size_t i = 0; i < SW_COUNTOF(ends) && !any; i++) {
        struct sw_str inner = *s;

        any = sw_str_drop_end(&inner, ends[i]) && drop_to(&inner, "以");
        if (any)
            *s = inner;
    }
    any |= drop_to(s, "单位");
    for (size_t i = 0; i < SW_COUNTOF(fronts); i++)
        sw_str_drop_front(s, fronts[i]);
    sw_str_drop_end(s, "人民币");
    return any;
}

static const struct unit *unit_of(struct sw_str word, bool is_announced)
{
    is_announced |= strip_words(&word);
    for (size_t i = 0; i < SW_COUNTOF(units); i++) {
        if (sw_str_is(word, units[i].word) || (is_announced && sw_str_is(word, units[i].bare)))
            return &units[i];
    }
    return NULL;
}

static bool is_foreign(struct sw_str word)
{
    static const char *const currency[] = {"美元", "港元", "港币", "欧元", "日元", "英镑"};

    strip_words(&word);
    for (size_t i = 0; i < SW_COUNTOF(currency); i++) {
        if (sw_str_drop_end(&word, currency[i]))
            return word.n == 0 || unit_of(word, true) != NULL;
    }
    return false;
}

/* ---- titles ------------------------------------------------------------------------------- */

/* Removes the unit of money from the end of a column's title and returns it, or returns NULL if
 * there is none. Examples are 金额(万元), 金额(单位:万元) and 金额/万元, which all mean "amount in
 * 10 000 yuan". */
static const struct unit *take_unit(struct sw_str *title)
{
    struct sw_str rest = *title;
    struct sw_str last = {NULL, 0};
    const struct unit *unit;

    while (rest.n > 0) {
        struct sw_str word = next_word(&rest);

        last = word.n > 0 ? word : last;
    }
    unit = last.n == 0 ? NULL : unit_of(last, false);
    if (unit == NULL)
        return NULL;
    title->n = (size_t)(last.p - title->p);
    while (sw_str_drop_end(title, ":") || sw_str_drop_end(title, "单位") ||
           sw_str_drop_end(title, "(") || sw_str_drop_end(title, "[") ||
           sw_str_drop_end(title, "/") || sw_str_drop_end(title, ",") ||
           sw_str_drop_end(title, "-") || sw_str_drop_end(title, "_") ||
           sw_str_drop_end(title, "【"))
        continue;
    return unit;
}

struct sw_str table_without_unit(struct sw_str title)
{
    take_unit(&title);
    return title;
}

const char *table_unit_name(int64_t shift)
{
    for (size_t i = 0; i < SW_COUNTOF(units); i++) {
        if (units[i].shift == shift)
            return units[i].word;
    }
    return NULL;
}

/* ---- notes and lines of units ------------------------------------------------------------- */

enum sw_code table_read_note(struct table_sheet *t, const struct table_row *row, struct sw_err *err)
{
    /* True if the previous word, possibly in the previous cell, was 单位 (unit), so that a unit
     * follows. */
    bool is_announced = false;

    for (size_t i = 0; i < row->n; i++) {
        struct sw_str rest = sw_layout_normalise(&t->row_arena, row->field[i]);

        while (rest.n > 0) {
            struct sw_str word = next_word(&rest);
            const struct unit *unit = unit_of(word, is_announced);

            if (is_foreign(word))
                return sw_fail(err, SW_EINVALID,
                               _("line %u says that amounts are in %.*s; they are taken in yuan "
                                 "(元, 万元 …) only"),
                               row->line, SW_STR_ARG(word));
            if (unit != NULL && t->unit != NULL && strcmp(unit->word, t->unit) != 0)
                return sw_fail(err, SW_EINVALID,
                               _("the table's notes give two units, %s and %s; write the unit of "
                                 "each column into its title, such as 金额(万元)"),
                               t->unit, unit->word);
            if (unit != NULL)
                t->unit = unit->word;
            if (word.n > 0)
                is_announced = strip_words(&word) && word.n == 0;
        }
    }
    return SW_OK;
}

/* Checks whether the current row may be a note: its time column is empty or, in a sheet without
 * one, it has no subject. */
static bool may_be_note(const struct table_sheet *t)
{
    const struct sw_layout *l = t->layout;

    return table_cell(t, table_has(t, l->time_column) ? l->time_column : l->subject_column).n == 0;
}

/* Searches the last rows of a sheet for a note that declares its unit of money, such as
 * "注：金额单位为万元" (note: amounts are in 10 000 yuan). */
static enum sw_code read_notes_below(struct table_sheet *t, struct sw_err *err)
{
    enum { ROWS = 12, CELL_BYTES = 600 };
    struct sw_arena arena[ROWS] = {{0}};
    struct table_row last[ROWS] = {{0}};
    enum sw_code rc = table_rewind(t, err);

    for (size_t n = 0; rc == SW_OK && table_next_row(t); n = (n + 1) % ROWS) {
        last[n] = (struct table_row){.line = t->row.line, .n = may_be_note(t) ? t->row.n : 0};
        sw_arena_reset(&arena[n]);
        if (last[n].n > 0)
            last[n].field = SW_ARENA_ARRAY(&arena[n], struct sw_str, last[n].n);
        for (size_t i = 0; i < last[n].n; i++)
            last[n].field[i] =
                sw_arena_str(&arena[n], sw_utf8_cut(sw_grid_at(t->typed, i)->text, CELL_BYTES));
    }
    if (rc == SW_OK)
        rc = sw_grid_status(t->file->grid, err);
    for (size_t n = 0; n < ROWS; n++) {
        if (rc == SW_OK)
            rc = table_read_note(t, &last[n], err);
        sw_arena_free(&arena[n]);
    }
    return rc;
}

bool table_has_only_units(struct table_sheet *t, const struct table_row *row)
{
    bool any = false;

    for (size_t i = 0; i < row->n; i++) {
        struct sw_str plain = sw_layout_normalise(&t->row_arena, row->field[i]);

        any |= plain.n > 0 && take_unit(&plain) != NULL && plain.n == 0;
        for (size_t k = 0; k < plain.n; k++) {
            if (plain.p[k] >= '0' && plain.p[k] <= '9')
                return false;
        }
    }
    return any;
}

/* Checks whether the row below the header is a line of units, which has no subject. */
static bool is_line_of_units(struct table_sheet *t, const struct table_row *row)
{
    return table_has_only_units(t, row) &&
           sw_cell_clean(table_at(row, t->cell[t->layout->subject_column])).n == 0;
}

static const struct unit *unit_named(const char *word)
{
    return word == NULL ? NULL : unit_of(sw_str(word), false);
}

/* Returns the unit that the sheet declares for a column, or NULL. */
static const struct unit *declared_unit(const struct table_sheet *t, size_t column)
{
    size_t cell = t->cell[column];

    for (size_t i = t->head_to + t->has_units; i > t->head_from; i--) {
        struct sw_str title = table_at(&t->bare[i - 1], cell);
        const struct unit *unit = take_unit(&title);

        if (unit != NULL)
            return unit;
    }
    return unit_named(t->unit);
}

/* Returns SW_ENOTFOUND with a question if an amount in the column has no unit of its own. */
static enum sw_code ask_for_unit(struct table_sheet *t, size_t column, struct sw_err *err)
{
    const struct sw_field *f = t->layout->column[column].field;
    const struct sw_str name = t->layout->name;
    const enum sw_code rc = table_rewind(t, err);
    int64_t fen, scaled;
    struct sw_err why;

    while (rc == SW_OK && table_next_row(t)) {
        if (!may_be_note(t) && table_fen(f, table_cell(t, column), 0, &fen, &why) &&
            (!table_fen(f, table_cell(t, column), 4, &scaled, &why) || fen != scaled))
            return sw_fail(
                err, SW_ENOTFOUND,
                _("is column %.*s in 元 or in 万元? Choose it in the workbench, write it "
                  "into the title, or use --feed %.*s/元 or --feed %.*s/万元"),
                SW_STR_ARG(table_title(t, column)), SW_STR_ARG(name), SW_STR_ARG(name));
    }
    return rc;
}

static enum sw_code find_unit(struct table_sheet *t, size_t column, struct sw_err *err)
{
    const struct sw_layout_column *c = &t->layout->column[column];
    const struct unit *unit = declared_unit(t, column);

    t->is_other_unit |= unit != NULL && !c->needs_unit && unit->shift != c->shift;
    if (unit == NULL && c->needs_unit)
        unit = unit_named(t->file->request.unit);
    if (unit != NULL)
        t->shift[column] = unit->shift;
    return unit == NULL && c->needs_unit ? ask_for_unit(t, column, err) : SW_OK;
}

static bool is_amount(const struct table_sheet *t, size_t column)
{
    const struct sw_field *f = t->layout->column[column].field;

    return f != NULL && f->type == SW_FMONEY && table_has(t, column);
}

enum sw_code table_find_units(struct table_sheet *t, struct sw_err *err)
{
    const struct sw_layout *l = t->layout;
    enum sw_code rc = SW_OK;
    bool has_amounts = false;

    for (size_t i = 0; i < l->n_columns; i++) {
        t->shift[i] = l->column[i].shift;
        has_amounts |= is_amount(t, i);
    }
    t->has_units = t->head_to < t->n_top && is_line_of_units(t, &t->top[t->head_to]);
    for (size_t i = 0; rc == SW_OK && has_amounts && i < t->head_from; i++)
        rc = table_read_note(t, &t->top[i], err);
    /* An export of the register has no notes below, and is too long to be read once more for them.
     */
    if (rc == SW_OK && has_amounts && l->kind == SW_LAYOUT_EVENTS)
        rc = read_notes_below(t, err);
    for (size_t i = 0; rc == SW_OK && i < l->n_columns; i++) {
        if (is_amount(t, i))
            rc = find_unit(t, i, err);
    }
    return rc;
}
