/* table_header.c - detects a table's separator and header, so that the user need not specify the
 * separator or the number of title lines. The header is the first row that has every required
 * column. */
#include "table_internal.h"
#include <shouwang/base/i18n.h>
#include <shouwang/base/mem.h>
#include <shouwang/base/utf8.h>
#include <stdlib.h>

enum { ROWS_SEARCHED = 30 };

/* A candidate header, and how well it matches the layout. */
struct found {
    struct sw_csv rest; /* CSV reader positioned after the header */
    struct sw_csv_row upper, head;
    size_t cell[SW_LAYOUT_COLUMNS];
    /* For this candidate header, `fits` counts the layout's columns that were found and `lacks` the
     * required ones that are missing. `twice` is 1 + the index of a column whose title occurs
     * twice, or 0. */
    size_t fits, lacks, twice;
};

/* ---- titles ------------------------------------------------------------------------------- */

static struct sw_str cell_of(const struct sw_csv_row *row, size_t i)
{
    return i < row->n ? row->field[i] : SW_STR("");
}

/* Stores the names of table column `i` in `name` and returns their number, at most 2. In a header
 * of two lines these are the full name, such as 医疗费用/总额 (medical costs/total), and the short
 * one, 总额 (total). Call it for the columns from left to right: a merged cell in the upper line
 * leaves the cells to its right empty, so *upper carries its title along. */
static size_t names_of(struct sw_arena *arena, const struct found *f, size_t i,
                       struct sw_str *upper, struct sw_str name[2])
{
    struct sw_str lower = sw_layout_normalise(arena, cell_of(&f->head, i));
    struct sw_str above =
        f->upper.n == 0 ? lower : sw_layout_normalise(arena, cell_of(&f->upper, i));

    if (above.n > 0)
        *upper = above;
    if (f->upper.n == 0 || lower.n == 0) {
        name[0] = above;
        return above.n > 0;
    }
    name[0] = sw_arena_printf(arena, "%.*s/%.*s", SW_STR_ARG(*upper), SW_STR_ARG(lower));
    name[1] = lower;
    return 2;
}

/* Compares a title from a table's header with the titles that the layout column `c` accepts.
 * Returns 2 if `name` is one of them, 1 if it differs only in the unit of money, as 个人负担(万元)
 * (own share, in 10 000 yuan) does from 个人负担 (own share), and otherwise 0. */
static size_t answers(const struct sw_layout_column *c, struct sw_str name)
{
    bool is_money = c->field != NULL && c->field->type == SW_FMONEY;
    size_t best = 0;

    for (size_t i = 0; i < c->n_headers; i++) {
        if (sw_str_eq(c->header[i], name))
            return 2;
        /* Compare money titles without their units. Stripping a unit is slow, so compare the first
         * character beforehand. */
        if (is_money && sw_str_starts(name, sw_utf8_prefix(c->header[i], 1)) &&
            sw_str_eq(table_without_unit(c->header[i]), table_without_unit(name)))
            best = 1;
    }
    return best;
}

static size_t width_of(const struct found *f)
{
    return f->upper.n > f->head.n ? f->upper.n : f->head.n;
}

/* Scores how well a column of the imported table matches the layout column `c`; 0 means no match.
 * `name` holds the column's `n` names: its full title and, in a header of two lines, its lower
 * title alone. An exact match beats one that ignores the unit, and the full title beats the lower
 * one. */
static size_t rank_of(const struct sw_layout_column *c, const struct sw_str *name, size_t n)
{
    size_t best = 0;

    for (size_t k = 0; k < n; k++) {
        size_t like = answers(c, name[k]);

        if (like > 0 && 2 * like - k > best)
            best = 2 * like - k;
    }
    return best;
}

static void place_columns(struct sw_arena *arena, const struct sw_layout *l, struct found *f)
{
    size_t best[SW_LAYOUT_COLUMNS] = {0};
    bool twice[SW_LAYOUT_COLUMNS] = {false};
    struct sw_str upper = SW_STR("");

    for (size_t i = 0; i < width_of(f); i++) {
        struct sw_str name[2];
        size_t n = names_of(arena, f, i, &upper, name);

        for (size_t c = 0; c < l->n_columns; c++) {
            size_t rank = rank_of(&l->column[c], name, n);

            if (rank == 0 || rank < best[c])
                continue;
            twice[c] = rank == best[c];
            best[c] = rank;
            f->cell[c] = i;
        }
    }
    f->fits = f->lacks = f->twice = 0;
    for (size_t c = 0; c < l->n_columns; c++) {
        if (best[c] == 0)
            f->cell[c] = SIZE_MAX;
        if (twice[c])
            f->twice = c + 1;
        f->fits += best[c] > 0;
        f->lacks += best[c] == 0 && l->column[c].required && l->column[c].n_headers > 0;
    }
}

/* ---- searching for the header ------------------------------------------------------------- */

static bool is_better(const struct found *a, const struct found *b)
{
    if ((a->lacks == 0) != (b->lacks == 0))
        return a->lacks == 0;
    return a->fits > b->fits;
}

/* Searches the first rows for a header with this separator, and updates *best with any better
 * candidate. `f` is scratch space. */
static void search_header(struct sw_table *t, char separator, struct found *f, struct found *best)
{
    struct sw_csv csv = {.rest = sw_buf_view(&t->text), .separator = separator, .guarded = true};
    const struct sw_layout *l = t->facts.layout;

    for (size_t i = 0; i < ROWS_SEARCHED && best->lacks > 0; i++) {
        f->upper.n = 0;
        if (!sw_csv_next(&csv, &t->head_arena, &f->head))
            return;
        if (f->head.fault != NULL)
            continue;
        f->rest = csv;
        if (l->header_rows == 2) {
            f->upper = f->head;
            if (!sw_csv_next(&f->rest, &t->head_arena, &f->head) || f->head.fault != NULL)
                continue;
        }
        place_columns(&t->head_arena, l, f);
        if (is_better(f, best))
            *best = *f;
    }
}

static void fail_missing_columns(const struct sw_table *t, const struct found *f,
                                 struct sw_err *err)
{
    const struct sw_layout *l = t->facts.layout;
    struct sw_buf names = {0};

    for (size_t i = 0; i < l->n_columns; i++) {
        if (l->column[i].required && l->column[i].n_headers > 0 &&
            (f->fits == 0 || f->cell[i] == SIZE_MAX))
            sw_buf_printf(&names, "%s%.*s", names.n == 0 ? "" : "、",
                          SW_STR_ARG(l->column[i].label));
    }
    if (f->fits == 0)
        sw_fail(err, SW_EINVALID, _("no line of titles is found: %.*s looks for %s"),
                SW_STR_ARG(l->path), names.p);
    else
        sw_fail(err, SW_EINVALID,
                _("the line of titles (%u) lacks %s; if they are called otherwise here, add the "
                  "spelling to %.*s"),
                f->head.line, names.p, SW_STR_ARG(l->path));
    sw_buf_free(&names);
}

bool table_is_own_title(struct sw_str plain)
{
    return sw_str_is(plain, TABLE_LINE_TITLE) || sw_str_is(plain, TABLE_REASON_TITLE);
}

static bool is_used(const struct sw_table *t, const struct found *f, size_t i)
{
    const struct sw_layout *l = t->facts.layout;

    for (size_t c = 0; c < l->n_columns; c++) {
        if (f->cell[c] == i)
            return true;
    }
    return false;
}

static void list_unused(struct sw_table *t, const struct found *f)
{
    const struct sw_layout *l = t->facts.layout;
    struct sw_str upper = SW_STR("");

    for (size_t i = 0; i < t->width; i++) {
        struct sw_str name[2];
        size_t n = names_of(&t->head_arena, f, i, &upper, name);
        bool known = n == 0 || is_used(t, f, i);

        for (size_t k = 0; k < n && !known; k++) {
            known = table_is_own_title(name[k]);
            t->facts.is_rest |= known;
            for (size_t j = 0; j < l->n_ignore && !known; j++)
                known = sw_str_eq(l->ignore[j], name[k]);
        }
        if (!known)
            sw_buf_printf(&t->unused, "%s%.*s", t->unused.n == 0 ? "" : "、", SW_STR_ARG(name[0]));
    }
    t->facts.unused = sw_buf_view(&t->unused);
}

static void take(struct sw_table *t, const struct found *f)
{
    struct sw_str name[2];
    struct sw_str upper = SW_STR("");

    t->rest = f->rest;
    t->upper = f->upper;
    t->head = f->head;
    memcpy(t->cell, f->cell, sizeof(t->cell));
    t->facts.separator = f->rest.separator;
    t->facts.header_line = f->head.line;
    for (size_t i = 0; i < width_of(f); i++) {
        if (names_of(&t->head_arena, f, i, &upper, name) > 0)
            t->width = i + 1;
    }
    list_unused(t, f);
}

enum sw_code table_find_header(struct sw_table *t, struct sw_err *err)
{
    static const char separators[] = {',', '\t', ';'};
    const struct sw_layout *l = t->facts.layout;
    struct found *f = sw_calloc(2, sizeof(*f));
    enum sw_code rc = SW_OK;

    f[1].lacks = SIZE_MAX;
    for (size_t i = 0; i < SW_COUNTOF(separators); i++)
        search_header(t, separators[i], &f[0], &f[1]);
    if (f[1].lacks > 0) {
        fail_missing_columns(t, &f[1], err);
        rc = SW_EINVALID;
    } else if (f[1].twice > 0) {
        rc = sw_fail(err, SW_EINVALID, _("two columns of line %u are called %.*s"), f[1].head.line,
                     SW_STR_ARG(l->column[f[1].twice - 1].label));
    } else {
        take(t, &f[1]);
    }
    free(f);
    return rc;
}
