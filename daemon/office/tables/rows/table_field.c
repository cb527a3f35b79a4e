/* table_field.c - reads the current row through the layout's columns: numbers, conditions, places,
 * and fields with their sums and alternatives. */
#include "base/text/i18n.h"
#include "base/text/number.h"
#include "office/tables/table_internal.h"
#include <shouwang/base/idno.h>

struct sw_str table_title(const struct table_sheet *t, size_t column)
{
    return table_has(t, column) ? t->title[t->cell[column]] : t->layout->column[column].label;
}

void table_refuse(struct table_sheet *t, size_t column, const char *fmt, ...)
{
    struct sw_buf *why = &t->file->why;
    struct sw_buf reason = {0};
    va_list ap;

    if (column != SIZE_MAX)
        sw_buf_printf(&reason, _("column %.*s: "), SW_STR_ARG(table_title(t, column)));
    va_start(ap, fmt);
    sw_buf_vprintf(&reason, fmt, ap);
    va_end(ap);
    /* Several fields may read the same cell. Report it once. */
    if (!sw_str_has(sw_buf_view(why), reason.p))
        sw_buf_printf(why, "%s%s", why->n > 0 ? "; " : "", reason.p);
    sw_buf_free(&reason);
}

struct sw_str table_filled(struct table_sheet *t, size_t column)
{
    struct sw_str cell = table_cell(t, column);

    return table_is_blank(t->layout, &t->row_arena, cell) ? SW_STR("") : cell;
}

struct sw_str table_number(struct table_sheet *t, size_t column, enum sw_field_type type)
{
    struct sw_str cell = table_filled(t, column);
    struct sw_err why;

    if (cell.n > 0 && table_code(&t->row_arena, type, cell, &cell, &why))
        return cell;
    table_refuse(t, column, "%s", cell.n == 0 ? _("the cell is empty") : why.text);
    return SW_STR("");
}

static bool matches_any(const struct sw_str *word, size_t n, struct sw_str plain)
{
    for (size_t i = 0; i < n; i++) {
        if (plain.n == 0 ? sw_str_is(word[i], "(空白)") : sw_layout_matches(word[i], plain))
            return true;
    }
    return false;
}

struct sw_str table_valid_idno(struct table_sheet *t, size_t column)
{
    struct sw_str cell = table_filled(t, column);
    char idno[SW_IDNO_SIZE];
    struct sw_err why;

    if (cell.n == 0 || !table_code(&t->row_arena, SW_FPERSON, cell, &cell, &why) ||
        sw_idno_read(sw_str_sub(cell, 0, SW_IDNO_SIZE - 1), SW_DAY_NEVER, idno) != SW_IDNO_GOOD)
        return SW_STR("");
    return sw_arena_str(&t->row_arena, sw_str(idno));
}

const struct sw_layout_condition *table_meets(struct table_sheet *t,
                                              const struct sw_layout_condition *c, size_t n)
{
    for (; n > 0; n--, c++) {
        struct sw_str plain = sw_layout_normalise(&t->row_arena, table_cell(t, c->column));
        bool matches = matches_any(c->word, c->n_words, plain);

        if (!table_has(t, c->column))
            continue;
        if (c->is_negated ? plain.n > 0 && !matches : matches)
            return c;
        if (c->n_others > 0 && !matches && !matches_any(c->other, c->n_others, plain) &&
            table_filled(t, c->column).n > 0)
            table_note_unread(t, t->cell[c->column]);
    }
    return NULL;
}

struct sw_str table_place(struct table_sheet *t, enum sw_layout_level level, struct sw_str last)
{
    struct sw_buf path = {0};

    for (size_t i = 0; i <= level; i++) {
        struct sw_str name =
            i == level && last.n > 0 ? last : table_filled(t, t->layout->place_column[i]);

        if (i == SW_AT_COUNTY && name.n == 0)
            name = SW_STR("*");
        if (i != SW_AT_COUNTY && name.n > 0)
            sw_buf_char(&path, '/');
        for (size_t k = 0; k < name.n; k++)
            sw_buf_char(&path, name.p[k] == '/' ? '-' : name.p[k]);
    }
    return sw_buf_move(&path, &t->row_arena);
}

/* ---- fields ------------------------------------------------------------------------------- */

bool table_is_detail(const struct sw_layout *l, size_t column)
{
    const struct sw_layout_column *c = &l->column[column];

    for (size_t i = 0; i < SW_WHO_COLUMNS; i++) {
        if (l->who_column[i] == column)
            return true;
    }
    return column == l->marker_column ||
           (c->field != NULL && !c->required && !sw_field_is_essential(c->field));
}

static void report_fault(struct table_sheet *t, size_t column, const struct sw_err *why)
{
    if (sw_field_is_essential(t->layout->column[column].field))
        table_refuse(t, column, "%s", why->text);
    else if (table_has(t, column))
        table_note_lost_value(t, t->cell[column], t->layout->column[column].field);
}

bool table_is_complete(const struct sw_layout *l, const size_t *cell, size_t column)
{
    for (size_t i = column; i <= column + l->column[column].n_terms; i++) {
        if (l->column[i].n_headers > 0 && cell[i] == SIZE_MAX)
            return false;
    }
    return true;
}

/* Checks whether a column or one of its terms has a value in the current row. */
static bool is_filled(struct table_sheet *t, size_t column)
{
    for (size_t i = column; i <= column + t->layout->column[column].n_terms; i++) {
        if (table_filled(t, i).n > 0)
            return true;
    }
    return false;
}

size_t table_source(struct table_sheet *t, size_t column)
{
    size_t found = SIZE_MAX;

    do {
        const struct sw_layout_column *c = &t->layout->column[column];

        if (table_is_complete(t->layout, t->cell, column)) {
            found = column;
            if (c->alternative == 0 || c->n_headers == 0 || c->if_blank.n > 0 ||
                is_filled(t, column))
                break;
        }
        column = c->alternative;
    } while (column != 0);
    return found;
}

bool table_sum(struct table_sheet *t, size_t column, int64_t *fen)
{
    bool good = true;

    *fen = 0;
    for (size_t i = column; i <= column + t->layout->column[column].n_terms; i++) {
        struct sw_str cell = table_cell(t, i);
        struct sw_err why;
        int64_t term;

        /* A formula that failed (#N/A) has an unknown amount, which must not count as 0. */
        if (table_filled(t, i).n == 0 && !sw_str_starts(cell, SW_STR("#")))
            continue;
        if (table_fen(t->layout->column[column].field, cell, t->shift[i], &term, &why)) {
            *fen += t->layout->column[i].is_subtracted ? -term : term;
        } else {
            report_fault(t, i, &why);
            good = false;
        }
    }
    return good;
}

/* Returns the file's name if one of the column's words matches it, or else an empty text. */
static struct sw_str known_file_name(struct table_sheet *t, const struct sw_layout_column *c)
{
    const char *name = t->file->request.name;
    struct sw_str plain = sw_layout_normalise(&t->row_arena, sw_str(name == NULL ? "" : name));

    for (size_t i = 0; i < c->n_words; i++) {
        if (sw_layout_matches(c->word[i].word, plain))
            return plain;
    }
    return SW_STR("");
}

bool table_field(struct table_sheet *t, size_t column, struct sw_json *out)
{
    struct sw_layout_column c = t->layout->column[column];
    struct sw_str cell = c.n_headers == 0 ? c.constant : table_at(&t->row, t->cell[column]);
    char text[SW_FEN_SIZE];
    struct sw_err why;
    int64_t fen;

    c.shift = t->shift[column];
    if (c.is_file_name)
        cell = known_file_name(t, &c);
    if (c.if_blank.n > 0 && !is_filled(t, column)) {
        c = (struct sw_layout_column){.field = c.field};
        cell = t->layout->column[column].if_blank;
    } else if (c.n_terms > 0 && is_filled(t, column)) {
        if (!table_sum(t, column, &fen))
            return false;
        c.shift = 0;
        cell = sw_str(sw_fen_format(fen, text));
    }
    if (table_value(&t->row_arena, t->layout, &c, cell, out, &why))
        return true;
    if (c.n_terms > 0 && is_filled(t, column)) {
        const struct sw_err of_sum = why;

        sw_fail(&why, SW_EINVALID, _("%s (in yuan, with other columns added or subtracted)"),
                of_sum.text);
    }
    report_fault(t, column, &why);
    return false;
}
