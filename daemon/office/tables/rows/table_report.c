/* table_report.c - describes how a file was read, and writes the records of its refused rows. */
#include "base/text/i18n.h"
#include "base/text/utf8.h"
#include "core/model/events/cloudevent.h"
#include "core/model/events/imported.h"
#include "office/tables/refused.h"
#include "office/tables/table_internal.h"
#include <shouwang/base/pseudonym.h>
#include <shouwang/model/event.h>
#include <shouwang/model/registry.h>
#include <stdlib.h>

enum { CELL_BYTES = 1000 }; /* the most bytes of a cell that a record holds */

/* ---- the description ---------------------------------------------------------------------- */

static void describe_layout(const struct table_sheet *t, struct sw_buf *out)
{
    const struct sw_grid_facts *grid = sw_grid_facts(t->file->grid);
    const struct sw_layout *l = t->layout;
    const char *separator = grid->separator == '\t'  ? _("tabs")
                            : grid->separator == ';' ? _("semicolons")
                            : grid->separator == ',' ? _("commas")
                                                     : "|";
    struct sw_str type = l->kind == SW_LAYOUT_RESIDENTS ? sw_str(_("residents"))
                         : l->kind == SW_LAYOUT_STAFF   ? sw_str(_("staff"))
                         : l->kind == SW_LAYOUT_ROSTER  ? sw_str(_("duty roster"))
                         : l->stream->label.n > 0       ? l->stream->label
                                                        : l->stream->name;
    uint32_t line = t->top[t->head_to - 1].line;

    if (grid->separator == 0)
        sw_buf_printf(out, _("%.*s (%.*s), sheet %.*s, titles in line %u\n"), SW_STR_ARG(l->name),
                      SW_STR_ARG(type), SW_STR_ARG(t->name.n > 0 ? t->name : sw_str(grid->format)),
                      line);
    else
        sw_buf_printf(out, _("%.*s (%.*s), %s, %s, titles in line %u\n"), SW_STR_ARG(l->name),
                      SW_STR_ARG(type), grid->format, separator, line);
    if (t->is_other_unit)
        sw_buf_printf(out,
                      _("amounts are read in the unit that the table names, not in that of %.*s\n"),
                      SW_STR_ARG(l->name));
    if (t->unused.n > 0)
        sw_buf_printf(out, _("columns not read: %.*s\n"), SW_STR_ARG(t->unused));
    if (l->kind == SW_LAYOUT_RESIDENTS && table_lacks_sizes(t))
        sw_buf_cstr(out, _("no column gives a family's size, so it stays unknown for a new "
                           "family; name that column members\n"));
}

static void describe_skipped(const struct table_sheet *t, const struct table_skipped *s,
                             struct sw_buf *out)
{
    const struct sw_layout_condition *c = s->condition;

    sw_buf_printf(out, _("%llu rows are skipped, the first in line %u: "),
                  (unsigned long long)s->rows, s->first);
    if (c == NULL)
        sw_buf_cstr(out, _(s->why));
    else
        sw_buf_printf(out, c->is_negated ? _("%.*s is not ") : _("%.*s is "),
                      SW_STR_ARG(table_title(t, c->column)));
    for (size_t i = 0; c != NULL && i < c->n_words; i++) {
        sw_buf_cstr(out, i == 0 ? "" : _(", "));
        table_put_word(out, c->word[i]);
    }
    sw_buf_char(out, '\n');
}

/* Names the lines but not the words, because the report on a department's file is logged. */
static void describe_unread(const struct table_sheet *t, const struct table_unread *u,
                            struct sw_buf *out)
{
    struct sw_buf lines = {0};

    for (size_t i = 0; i < u->count && i < SW_COUNTOF(u->line); i++)
        sw_buf_printf(&lines, "%s%u", i == 0 ? "" : ", ", u->line[i]);
    sw_buf_cstr(&lines, u->count > SW_COUNTOF(u->line) ? " …" : "");
    sw_buf_printf(
        out, _("column %.*s: %u cells are not understood and are read as unknown; lines: %s\n"),
        SW_STR_ARG(t->title[u->cell]), u->count, lines.p);
    sw_buf_free(&lines);
}

void sw_table_describe(const struct sw_table *t, struct sw_buf *out)
{
    for (size_t i = 0; i < t->unread.n; i++)
        sw_buf_printf(out, "%s\n", t->unread.at[i].p);
    for (size_t i = 0; i < t->sheets.n; i++) {
        const struct table_sheet *sheet = t->sheets.at[i];

        if (sheet->layout != NULL) {
            describe_layout(sheet, out);
        } else {
            sw_buf_printf(out, _("the registry's %s, %s"), _(table_register_name(sheet->kind)),
                          sheet->part->facts.encoding);
            sw_buf_char(out, '\n');
        }
        table_describe_date(sheet, out);
        if (sheet->hidden > 0)
            sw_buf_printf(out,
                          _("%llu rows are hidden, the first in line %u; they are imported too\n"),
                          (unsigned long long)sheet->hidden, sheet->first_hidden);
        if (sheet->struck > 0)
            sw_buf_printf(
                out,
                _("%llu rows are struck through, the first in line %u; they are imported too\n"),
                (unsigned long long)sheet->struck, sheet->first_struck);
        for (size_t k = 0; k < sheet->skipped.n; k++)
            describe_skipped(sheet, &sheet->skipped.at[k], out);
        for (size_t k = 0; k < sheet->unread.n; k++)
            describe_unread(sheet, &sheet->unread.at[k], out);
    }
}

/* ---- reasons ------------------------------------------------------------------------------ */

/* Translates a field or type name of the schema or register into the table's column title or a
 * Chinese label. Returns `name` itself if there is neither. */
static struct sw_str own_words(const void *sheet, struct sw_str name)
{
    const struct table_sheet *t = sheet;
    const struct sw_layout *l = t->layout;

    for (size_t i = 0; i < l->n_columns; i++) {
        if (l->column[i].field != NULL && sw_str_eq(l->column[i].field->name, name) &&
            table_has(t, i))
            return table_title(t, i);
    }
    return sw_str_eq(name, l->stream->name) && l->stream->label.n > 0 ? l->stream->label
           : sw_str_starts(name, SW_STR("registry."))                 ? l->name
                                                                      : name;
}

static bool is_first_for_name(const struct table_sheet *t, size_t column)
{
    const struct sw_layout_column *c = t->layout->column;

    for (size_t i = 0; i < column; i++) {
        if (c[i].field != NULL && table_has(t, i) &&
            sw_str_eq(c[i].field->name, c[column].field->name))
            return false;
    }
    return true;
}

void sw_table_put_titles(const struct sw_table *t, struct sw_jw *w)
{
    const struct table_sheet *sheet = t->sheets.at[0];

    for (size_t i = 0; sheet->layout != NULL && i < sheet->layout->n_columns; i++) {
        const struct sw_field *f = sheet->layout->column[i].field;

        if (f != NULL && table_has(sheet, i) && is_first_for_name(sheet, i))
            sw_jw_member(w, f->name.p, table_title(sheet, i));
    }
}

/* Explains that a key was used before. A clerk never sees the id that is computed from the key. */
static void put_reused(const struct table_sheet *t, struct sw_buf *out)
{
    struct sw_buf key = {0};

    for (size_t i = 0; i < t->layout->n_keys; i++)
        sw_buf_printf(&key, "%s%.*s", i == 0 ? "" : _(", "),
                      SW_STR_ARG(table_title(t, t->layout->key_column[i])));
    sw_buf_printf(out,
                  _("a row with the same %.*s came in an earlier list and said something else; a "
                    "correction takes the old row back and has a key of its own, and long "
                    "numbers that Excel has cut are to be exported as text (文本)"),
                  SW_STR_ARG(sw_buf_view(&key)));
    sw_buf_free(&key);
}

static bool is_doubt(const struct sw_refused_row *row)
{
    return sw_str_is(row->code, SW_ROW_DOUBT);
}

/* Returns the reason for a refusal in the table's own words. */
static struct sw_str explain(struct table_sheet *t, const struct sw_refused_row *row)
{
    struct sw_buf out = {0};

    if (t->layout != NULL && t->layout->n_keys > 0 &&
        sw_str_is(row->code, sw_refusal_name(SW_REFUSED_REUSED_ID)))
        put_reused(t, &out);
    else if (t->layout == NULL || row->code.n == 0 || is_doubt(row))
        sw_buf_str(&out, row->why);
    else
        sw_refused_reword(row->why, own_words, t, &out);
    return sw_buf_move(&out, &t->file->arena);
}

/* ---- records ------------------------------------------------------------------------------ */

/* A title with its cell. */
struct pair {
    struct sw_str title, cell;
    const char *key; /* the cell's personal_key(), or NULL */
};

/* Returns a column's title. A unit of money that was declared elsewhere in the sheet is added. */
static struct sw_str title_with_unit(struct table_sheet *t, size_t cell)
{
    for (size_t i = 0; t->layout != NULL && i < t->layout->n_columns; i++) {
        const struct sw_layout_column *c = &t->layout->column[i];

        if (t->cell[i] == cell && (t->shift[i] != c->shift || c->needs_unit))
            return sw_arena_printf(&t->row_arena, "%.*s(%s)",
                                   SW_STR_ARG(table_without_unit(table_bare_title(
                                       sw_layout_normalise(&t->row_arena, t->title[cell])))),
                                   table_unit_name(t->shift[i]));
    }
    return t->title[cell];
}

/* Stores in *out a column that the sheet lacks, and whose value cannot be known from the row alone:
 * the size of its household, or the date of an undated list. Returns false if there is none. */
static bool find_implied(struct table_sheet *t, struct pair *out)
{
    const struct sw_layout *l = t->layout;
    size_t column = SIZE_MAX;
    char date[SW_DATE_SIZE];
    int64_t members;

    if (l != NULL && l->kind == SW_LAYOUT_RESIDENTS) {
        column = table_counted_members(t, &members);
        out->cell =
            members == 0 ? SW_STR("") : sw_arena_printf(&t->row_arena, "%lld", (long long)members);
    } else if (l != NULL && l->is_undated && !table_has(t, l->time_column)) {
        column = l->time_column;
        sw_date_format(sw_zone_day(l->schema->zone, table_time(t)), date);
        out->cell = sw_arena_str(&t->row_arena, sw_str(date));
    }
    out->key = NULL;
    if (column != SIZE_MAX)
        out->title = l->column[column].label;
    return column != SIZE_MAX;
}

/* Returns the JSON key under which the daemon pseudonymises the cells of a column, or NULL if they
 * hold no names or addresses. Phone and identity numbers are recognised wherever they are. A layout
 * does not describe the columns that it ignores, so titles are considered too. */
static const char *personal_key(const struct table_sheet *t, size_t cell)
{
    static const char *const places[] = {"住址",   "地址",     "居住地",  "户籍地",
                                         "自然村", "村民小组", "address", "group"};
    static const char *const names[] = {"姓名",   "户主",     "责任人", "联系人",
                                        "监护人", "帮扶干部", "name"};
    struct sw_str title = t->title[cell];

    for (size_t i = 0; t->layout != NULL && i < t->layout->n_columns; i++) {
        const struct sw_field *f = t->layout->column[i].field;

        if (t->cell[i] == cell && f != NULL && f->personal == SW_PERSONAL_TEXT)
            return SW_ROW_DETAIL_KEY;
        if (t->cell[i] == cell && t->layout->kind == SW_LAYOUT_ROSTER &&
            (i == t->layout->roster.column[SW_DUTY_CADRES] ||
             i == t->layout->roster.column[SW_DUTY_LEADERS]))
            return SW_NAME_KEY;
        if (t->cell[i] == cell && t->layout->kind == SW_LAYOUT_STAFF &&
            (i == t->layout->staff_column[SW_STAFF_NAME] ||
             i == t->layout->staff_column[SW_STAFF_HEAD]))
            return SW_NAME_KEY;
    }
    for (size_t i = 0; i < SW_COUNTOF(places); i++) {
        if (sw_str_has(title, places[i]))
            return SW_ROW_DETAIL_KEY;
    }
    for (size_t i = 0; i < SW_COUNTOF(names); i++) {
        if (sw_str_has(title, names[i]) && !sw_str_has(title, "关系") && !sw_str_has(title, "号") &&
            !sw_str_has(title, "电话") && !sw_str_has(title, "单位") && !sw_str_has(title, "职务"))
            return SW_NAME_KEY;
    }
    return NULL;
}

/* Returns the current row's titles and cells, and stores their number in *n. Cells beyond the
 * header are appended to the last one, so that none is lost. */
static struct pair *pairs_of(struct table_sheet *t, size_t *n)
{
    struct pair *p = SW_ARENA_ARRAY(&t->row_arena, struct pair, t->width + 3);
    struct sw_buf last = {0};

    *n = 0;
    for (size_t i = 0; i < t->width; i++) {
        if (!table_is_own_title(t->title[i]))
            p[(*n)++] = (struct pair){title_with_unit(t, i), sw_cell_clean(table_at(&t->row, i)),
                                      personal_key(t, i)};
    }
    sw_buf_str(&last, p[*n - 1].cell);
    for (size_t i = t->width; sw_grid_facts(t->file->grid)->separator != 0 && i < t->row.n; i++) {
        if (t->row.field[i].n > 0)
            sw_buf_printf(&last, ",%.*s", SW_STR_ARG(t->row.field[i]));
    }
    p[*n - 1].cell = sw_buf_move(&last, &t->row_arena);
    *n += find_implied(t, &p[*n]);
    return p;
}

/* Adds an empty cell for the column that decides the alert, if the sheet lacks it, so that a clerk
 * can enter there what an unread column says. */
static void add_deciding_column(const struct table_sheet *t, struct pair *p, size_t *n)
{
    for (size_t i = 0; t->layout != NULL && i < t->layout->n_columns; i++) {
        const struct sw_layout_column *c = &t->layout->column[i];

        if (t->layout->kind == SW_LAYOUT_EVENTS && c->field != NULL && c->field->is_strict &&
            c->n_headers > 0 && !c->is_auxiliary && !table_has(t, i)) {
            p[(*n)++] = (struct pair){c->label, SW_STR(""), NULL};
            return;
        }
    }
}

/* Checks whether a row that is submitted again takes the place of the stored one. Without a key, a
 * changed row would count a second time. */
static bool can_be_replaced(const struct sw_layout *l)
{
    return l == NULL || l->kind != SW_LAYOUT_EVENTS || l->n_keys > 0 ||
           l->stream->replaces != SW_REPLACES_NONE;
}

static void put_pairs(struct sw_jw *w, const struct pair *p, size_t n)
{
    sw_jw_list(w, "titles");
    for (size_t i = 0; i < n; i++)
        sw_jw_str(w, p[i].title);
    sw_jw_end(w);
    sw_jw_list(w, "cells");
    for (size_t i = 0; i < n; i++) {
        struct sw_str cell = sw_utf8_cut(p[i].cell, CELL_BYTES);

        /* A dash stands for "no value", and would come back from its pseudonym as another sign. */
        if (p[i].key == NULL || cell.n == 0 || sw_str_is(cell, "-")) {
            sw_jw_str(w, cell);
            continue;
        }
        sw_jw_object(w);
        sw_jw_member(w, p[i].key, cell);
        sw_jw_end(w);
    }
    sw_jw_end(w);
}

/* Computes the key of a record: a hash of its titles and cells, in letters so that no spreadsheet
 * takes it for a number. */
static void key_of(const struct pair *p, size_t n, char key[SW_MATCH_SIZE])
{
    struct sw_buf all = {0};

    for (size_t i = 0; i < n; i++)
        sw_buf_printf(&all, "%.*s\t%.*s\n", SW_STR_ARG(p[i].title), SW_STR_ARG(p[i].cell));
    sw_import_id(sw_buf_view(&all), key);
    sw_buf_free(&all);
}

/* Returns a reason with a mask, such as 吴*, for each pseudonym. The daemon takes no pseudonym from
 * the parser, and would list it as it is written. The record's cells have the whole values. */
static struct sw_str masked(struct sw_arena *arena, struct sw_str why)
{
    struct sw_buf out = {0};
    struct sw_pseudonym p;

    while (sw_pseudonym_next(&why, &p))
        sw_buf_printf(&out, "%.*s%s%.*s", SW_STR_ARG(p.before),
                      sw_str_has(p.hint, "*") ? "" : "****", SW_STR_ARG(p.hint));
    sw_buf_str(&out, why);
    return sw_buf_move(&out, arena);
}

/* Returns an event with the id, the identity number, and the name and household of a register's
 * row, as far as it has them. The place stands for a household that has no number. */
static struct sw_str entry_parts(struct table_sheet *t, const struct pair *p, size_t n,
                                 const char *key)
{
    const struct sw_layout *l = t->layout;
    struct sw_str id = l == NULL ? SW_STR("") : table_cell(t, l->subject_column);
    struct sw_str idno = SW_STR(""), name = SW_STR("");
    struct sw_buf text = {0};
    struct sw_jw w = {.out = &text};

    for (size_t i = 0; l == NULL && i < n; i++)
        id = sw_str_is(p[i].title, "id") ? p[i].cell : id;
    for (size_t i = 0; l != NULL && i < l->n_columns; i++) {
        if (l->column[i].field != NULL && sw_str_is(l->column[i].field->name, "idno") &&
            table_has(t, i))
            idno = table_cell(t, i);
        if (l->column[i].field != NULL && sw_str_is(l->column[i].field->name, "name") &&
            l->column[i].is_of_member && table_has(t, i))
            name = table_filled(t, i);
    }
    if (id.n + idno.n + name.n == 0)
        return SW_STR("");
    sw_cloudevent_begin(&w, sw_str(key), SW_STR(SW_REGISTER_SOURCE), SW_STR("registry.person"),
                        sw_arena_printf(&t->row_arena, SW_ENTRY_SUBJECT "%.*s",
                                        SW_STR_ARG(id.n > 0     ? id
                                                   : idno.n > 0 ? idno
                                                                : sw_str(key))));
    sw_cloudevent_data(&w);
    if (idno.n > 0)
        sw_jw_member(&w, "idno", idno);
    if (name.n > 0) {
        sw_jw_member(&w, "name", name);
        sw_jw_member(&w, "household",
                     id.n == 0 || sw_str_eq(id, idno) ? table_place(t, SW_AT_VILLAGE, SW_STR(""))
                                                      : id);
    }
    sw_cloudevent_end(&w);
    return sw_buf_move(&text, &t->row_arena);
}

static void put_record(struct table_sheet *t, struct sw_refused_row *row, struct sw_buf *out)
{
    const struct sw_table_request *rq = &t->file->request;
    const struct sw_layout *l = t->layout;
    struct sw_jw w = {.out = out};
    size_t n;
    struct pair *p = pairs_of(t, &n);
    char key[SW_MATCH_SIZE];

    key_of(p, n, key);
    if (is_doubt(row))
        add_deciding_column(t, p, &n);
    sw_jw_object(&w);
    sw_jw_member(&w, SW_ROW_REFUSED_KEY, sw_str(key));
    /* The parts close the entry when the row comes in. A doubtful row may come in unchanged. */
    if (l != NULL && l->kind == SW_LAYOUT_EVENTS && !(is_doubt(row) && rq->is_subscribed))
        sw_jw_member(&w, row->code.n == 0 ? "event" : "parts", table_partial_event(t, key));
    else if ((l == NULL || l->kind == SW_LAYOUT_RESIDENTS) && !is_doubt(row))
        sw_jw_member(&w, "parts", entry_parts(t, p, n, key));
    else if (l != NULL && l->kind == SW_LAYOUT_STAFF && !is_doubt(row))
        sw_jw_member(&w, "parts", table_partial_duty(t));
    sw_jw_member(&w, "code",
                 row->code.n > 0 ? row->code : sw_str(sw_refusal_name(SW_REFUSED_BAD_FIELD)));
    row->why = explain(t, row);
    sw_jw_member(&w, "why", masked(&t->row_arena, row->why));
    sw_jw_member(&w, "file", sw_str(rq->name));
    if (t->file->sheets.n > 1)
        sw_jw_member(&w, "sheet", t->name);
    sw_jw_member_int(&w, "line", t->row.line);
    sw_jw_member(&w, l == NULL ? "register" : "layout",
                 l == NULL ? sw_str(table_register_name(t->kind)) : l->name);
    if (l != NULL)
        sw_jw_member(&w, "feed", l->feed);
    if (l != NULL && l->kind == SW_LAYOUT_EVENTS)
        sw_jw_member(&w, "type", l->stream->name);
    if (t->as_of != 0)
        sw_jw_member_int(&w, "asof", t->as_of / SW_SECOND);
    if (!is_doubt(row) || can_be_replaced(l))
        put_pairs(&w, p, n);
    sw_jw_end(&w);
    sw_buf_char(out, '\n');
}

/* Orders rows by line. A row's refusal precedes a doubt about it, since only the first is recorded.
 */
static int by_line(const void *a, const void *b)
{
    uint32_t x = ((const struct sw_refused_row *)a)->line;
    uint32_t y = ((const struct sw_refused_row *)b)->line;

    return x != y ? (x > y) - (x < y) : is_doubt(a) - is_doubt(b);
}

void sw_table_records(struct sw_table *t, struct sw_refused_row *rows, size_t n, struct sw_buf *out)
{
    size_t i = 0;

    if (n > 1)
        qsort(rows, n, sizeof(*rows), by_line);
    for (uint32_t s = 0; s < t->sheets.n; s++) {
        struct table_sheet *sheet = t->sheets.at[s];

        while (i < n && rows[i].line <= sheet->base)
            i++;
        if (i == n || SW_LINE_SHEET(rows[i].line) != s || table_rewind(sheet, &t->err) != SW_OK)
            continue;
        while (i < n && SW_LINE_SHEET(rows[i].line) == s && table_next_row(sheet)) {
            if (rows[i].line == sheet->base + sheet->row.line)
                put_record(sheet, &rows[i], out);
            while (i < n && rows[i].line <= sheet->base + sheet->row.line)
                i++;
        }
    }
    for (; i < n; i++) {
        const size_t table = SW_LINE_SHEET(rows[i].line);

        if (table >= t->sheets.n && table < sw_table_sheets(t))
            table_put_gap_record(t, &rows[i], out);
    }
}
