/* params_table.c - converts params.csv, the spreadsheet form of params.yaml, to the equivalent YAML
 * tree, so that params.c loads both with the same code.
 *
 *     名称,含义,单位,数值,最小,最大,生效日期,依据
 *     params,版本号,,7,,,,
 *     monitor_line,人均年收入监测线,元,7800,5000,20000,2023-01-01,省定2023年
 *     monitor_line,人均年收入监测线,元,8300,5000,20000,2024-03-14,省定2024年
 *
 * Rows with the same name are the dated values of one parameter. They need not be adjacent, so
 * sorting the sheet changes nothing. Each node records the position of its cell for diagnostics.
 * Dates may be in the formats that Excel writes. */
#include "rules.h"
#include <shouwang/base/cell.h>
#include <shouwang/base/csv.h>
#include <shouwang/base/i18n.h>
#include <shouwang/base/utf8.h>

enum { ROWS_MAX = 10000 };

/* The columns of params.csv. FROM and SOURCE are optional. */
enum column { NAME, LABEL, UNIT, VALUE, MIN, MAX, FROM, SOURCE, COLUMNS };

static const struct {
    const char *title, *key;
} columns[COLUMNS] = {
    [NAME] = {"名称", "name"},     [LABEL] = {"含义", "label"},   [UNIT] = {"单位", "unit"},
    [VALUE] = {"数值", "value"},   [MIN] = {"最小", "min"},       [MAX] = {"最大", "max"},
    [FROM] = {"生效日期", "from"}, [SOURCE] = {"依据", "source"},
};

/* The columns that must be equal in all rows of a parameter. */
static const enum column shared[] = {LABEL, UNIT, MIN, MAX};

struct table {
    struct sw_arena *arena;
    struct sw_diag *diag;
    struct sw_csv csv;
    struct sw_csv_row row;
    size_t n_titles, n_rows;
    size_t field[COLUMNS]; /* field index of each column; SW_CSV_FIELDS if it is absent */
    /* The YAML tree that is being built from params.csv. Each node's children are in reverse order
     * until finish() runs. */
    struct sw_yaml *root;
};

/* ---- cells and nodes ---------------------------------------------------------------------- */

/* Returns the line and column of a byte in the current row. */
static struct sw_place place_of(const struct table *t, const char *at)
{
    struct sw_place place = t->root->at;
    const char *line = t->row.at[0];

    place.line = t->row.line;
    for (const char *p = line; p < at; p++) {
        if (*p == '\n') {
            place.line++;
            line = p + 1;
        }
    }
    place.column = (uint32_t)sw_utf8_length((struct sw_str){line, (size_t)(at - line)}) + 1;
    return place;
}

/* Returns the trimmed text of column `c` in the current row, or an empty string if the row has no
 * such cell. */
static struct sw_str cell(const struct table *t, enum column c)
{
    size_t i = t->field[c];

    return i < t->row.n ? sw_str_trim(sw_csv_text(t->row.field[i])) : (struct sw_str){NULL, 0};
}

static struct sw_place cell_place(const struct table *t, enum column c)
{
    size_t i = t->field[c];

    return place_of(t, t->row.at[i < t->row.n ? i : t->row.n - 1]);
}

static struct sw_yaml *new_node(struct table *t, enum sw_yaml_kind kind, struct sw_place at,
                                const char *key)
{
    struct sw_yaml *y = SW_ARENA_NEW(t->arena, struct sw_yaml);

    y->kind = kind;
    y->at = y->key_at = at;
    y->key = sw_str(key);
    return y;
}

/* Prepends `child` to the children of `parent`, which avoids tracking the last child. */
static void put_in(struct sw_yaml *parent, struct sw_yaml *child)
{
    child->next = parent->first;
    parent->first = child;
    parent->count++;
}

/* Converts a spreadsheet date to the form 2024-03-14. Other texts are returned unchanged, and the
 * loader rejects them later. */
static struct sw_str plain_date(struct table *t, struct sw_str text)
{
    char iso[SW_DATE_SIZE];
    sw_day day;
    sw_time of_day;

    if (!sw_cell_date(text, NULL, &day, &of_day) || of_day != 0)
        return text;
    return sw_arena_str(t->arena, sw_str(sw_date_format(day, iso)));
}

/* ---- the header row ----------------------------------------------------------------------- */

static enum column column_named(struct sw_str title)
{
    enum column c = NAME;

    while (c < COLUMNS && !sw_str_is(title, columns[c].title) && !sw_str_is(title, columns[c].key))
        c++;
    return c;
}

static void unknown_column(struct table *t, struct sw_str title, struct sw_place at)
{
    struct sw_str names[2 * COLUMNS];
    struct sw_str near;

    for (size_t i = 0; i < COLUMNS; i++) {
        names[2 * i] = sw_str(columns[i].title);
        names[2 * i + 1] = sw_str(columns[i].key);
    }
    near = sw_str_nearest(title, names, SW_COUNTOF(names));
    if (near.n > 0)
        sw_diag_add(t->diag, SW_ERROR, at, _("unknown column %.*s; did you mean %.*s?"),
                    SW_STR_ARG(title), SW_STR_ARG(near));
    else
        sw_diag_add(t->diag, SW_ERROR, at,
                    _("unknown column %.*s; the columns are 名称 含义 单位 数值 最小 最大 "
                      "生效日期 依据, separated by commas"),
                    SW_STR_ARG(title));
}

static void read_title(struct table *t, size_t i)
{
    struct sw_str title = sw_str_trim(t->row.field[i]);
    enum column c = column_named(title);

    if (c < COLUMNS && t->field[c] < SW_CSV_FIELDS)
        sw_diag_add(t->diag, SW_ERROR, place_of(t, t->row.at[i]),
                    _("the column %.*s is here twice"), SW_STR_ARG(title));
    else if (c < COLUMNS)
        t->field[c] = i;
    /* A column without a title is no error, because a spreadsheet may have empty columns at the
     * end. */
    else if (title.n > 0)
        unknown_column(t, title, place_of(t, t->row.at[i]));
}

/* Reads the header row. Returns false if a column is unknown, repeated or missing. */
static bool read_titles(struct table *t)
{
    size_t errors = t->diag->errors;

    t->n_titles = t->row.n;
    for (enum column c = NAME; c < COLUMNS; c++)
        t->field[c] = SW_CSV_FIELDS;
    for (size_t i = 0; i < t->row.n; i++)
        read_title(t, i);
    for (enum column c = NAME; c < FROM; c++) {
        if (t->field[c] == SW_CSV_FIELDS)
            sw_diag_add(t->diag, SW_ERROR, place_of(t, t->row.at[0]), _("the column %s is missing"),
                        columns[c].title);
    }
    return t->diag->errors == errors;
}

/* ---- data rows ---------------------------------------------------------------------------- */

/* Returns the cell in column `c` of the current row of params.csv as a scalar YAML node, or NULL if
 * the cell is empty. */
static struct sw_yaml *node_of(struct table *t, enum column c)
{
    struct sw_str text = cell(t, c);
    struct sw_yaml *y;

    if (text.n == 0)
        return NULL;
    y = new_node(t, SW_YSCALAR, cell_place(t, c), columns[c].key);
    y->text = sw_arena_str(t->arena, c == FROM ? plain_date(t, text) : text);
    return y;
}

/* Copies the row's label, unit, minimum and maximum to the parameter, and reports any that differ
 * from an earlier row. */
static void check_shared(struct table *t, struct sw_yaml *param)
{
    for (size_t i = 0; i < SW_COUNTOF(shared); i++) {
        struct sw_yaml *y = node_of(t, shared[i]);
        const struct sw_yaml *first = sw_yaml_get(param, columns[shared[i]].key);

        if (y != NULL && first == NULL)
            put_in(param, y);
        else if (y != NULL && !sw_str_eq(y->text, first->text))
            sw_diag_add(t->diag, SW_ERROR, y->at,
                        _("%.*s: %s is %s here and %s in line %u; it must be the same in all its "
                          "rows"),
                        SW_STR_ARG(param->key), columns[shared[i]].title, y->text.p, first->text.p,
                        first->at.line);
    }
}

/* Finds or creates the YAML node for the parameter that the current row of params.csv names.
 * Returns NULL if there are too many parameters; params.c reports that error. */
static struct sw_yaml *param_of(struct table *t)
{
    struct sw_str name = cell(t, NAME);
    struct sw_yaml *y = t->root->first;

    while (y != NULL && !sw_str_eq(y->key, name))
        y = y->next;
    if (y != NULL || t->root->count > PARAMS_MAX)
        return y;
    y = new_node(t, SW_YMAP, cell_place(t, NAME), "");
    y->key = sw_arena_str(t->arena, name);
    put_in(t->root, y);
    return y;
}

static void read_value(struct table *t)
{
    static const enum column own[] = {SOURCE, VALUE, FROM};
    struct sw_yaml *row = new_node(t, SW_YMAP, cell_place(t, NAME), "");
    struct sw_yaml *param;

    if (cell(t, VALUE).n == 0) {
        sw_diag_add(t->diag, SW_ERROR, cell_place(t, VALUE), _("%.*s: the number is missing"),
                    SW_STR_ARG(cell(t, NAME)));
        return;
    }
    param = param_of(t);
    if (param == NULL)
        return;
    check_shared(t, param);
    for (size_t i = 0; i < SW_COUNTOF(own); i++) {
        struct sw_yaml *y = node_of(t, own[i]);

        if (y != NULL)
            put_in(row, y);
    }
    put_in(param, row);
}

/* Reads the row named `params`, which holds the file's version number. */
static void read_version(struct table *t)
{
    struct sw_yaml *y = node_of(t, VALUE);

    if (y == NULL || sw_yaml_get(t->root, "params") != NULL) {
        sw_diag_add(t->diag, SW_ERROR, cell_place(t, NAME),
                    y == NULL ? _("the row params has no version number")
                              : _("the row params, the version number, is here twice"));
        return;
    }
    y->key = SW_STR("params");
    y->key_at = cell_place(t, NAME);
    put_in(t->root, y);
}

static bool has_column(const struct table *t, size_t field)
{
    enum column c = NAME;

    while (c < COLUMNS && t->field[c] != field)
        c++;
    return c < COLUMNS;
}

/* Returns the index of the first cell that belongs to no column, or row.n if there is none. The
 * usual cause is a number with thousands separators. */
static size_t stray_cell(const struct table *t)
{
    for (size_t i = 0; i < t->row.n && i < t->n_titles; i++) {
        if (!has_column(t, i) && sw_str_trim(t->row.field[i]).n > 0)
            return i;
    }
    return t->row.n > t->n_titles ? t->n_titles : t->row.n;
}

static bool is_blank(const struct table *t)
{
    size_t n = 0;

    for (size_t i = 0; i < t->row.n; i++)
        n += sw_str_trim(t->row.field[i]).n;
    return n == 0;
}

static void read_row(struct table *t)
{
    size_t stray = stray_cell(t);

    if (is_blank(t))
        return;
    if (stray < t->row.n)
        sw_diag_add(t->diag, SW_ERROR, place_of(t, t->row.at[stray]),
                    _("more cells than columns; write numbers without separators, 20000 for "
                      "20,000"));
    else if (cell(t, NAME).n == 0)
        sw_diag_add(t->diag, SW_ERROR, cell_place(t, NAME), _("the name is missing"));
    else if (sw_str_is(cell(t, NAME), "params"))
        read_version(t);
    else
        read_value(t);
}

/* Reads the next well-formed row, reporting malformed ones. Returns false at the end of the file or
 * after ROWS_MAX rows. */
static bool next_row(struct table *t)
{
    do {
        if (!sw_csv_next(&t->csv, t->arena, &t->row))
            return false;
        if (t->row.fault != NULL)
            sw_diag_add(t->diag, SW_ERROR, place_of(t, t->row.at[0]), "%s", _(t->row.fault));
    } while (t->row.fault != NULL);
    if (t->n_rows++ < ROWS_MAX)
        return true;
    sw_diag_add(t->diag, SW_ERROR, place_of(t, t->row.at[0]), _("more than %d rows"), ROWS_MAX);
    return false;
}

/* Rearranges a parameter's rows into the YAML form: `value` for a single undated row, and otherwise
 * a `values` list. */
static void finish_param(struct table *t, struct sw_yaml *param)
{
    struct sw_yaml *values = new_node(t, SW_YLIST, param->at, "values");
    struct sw_yaml *newest = param->first;

    param->first = NULL;
    param->count = 0;
    for (struct sw_yaml *y = newest, *next; y != NULL; y = next) {
        next = y->next;
        put_in(y->kind == SW_YMAP ? values : param, y);
    }
    if (values->count > 1 || sw_yaml_get(values->first, "from") != NULL) {
        put_in(param, values);
        return;
    }
    for (struct sw_yaml *y = values->first->first, *next; y != NULL; y = next) {
        next = y->next;
        put_in(param, y);
    }
}

static void finish(struct table *t)
{
    struct sw_yaml *newest = t->root->first;

    t->root->first = NULL;
    t->root->count = 0;
    for (struct sw_yaml *y = newest, *next; y != NULL; y = next) {
        next = y->next;
        if (y->kind == SW_YMAP)
            finish_param(t, y);
        put_in(t->root, y);
    }
}

struct sw_yaml *sw_params_table(struct sw_arena *arena, struct sw_str file, struct sw_str text,
                                struct sw_diag *diag)
{
    struct table *t = SW_ARENA_NEW(arena, struct table);
    size_t bad = sw_utf8_check(text);

    /* Parse only the part of params.csv before the first invalid UTF-8 byte. The file was converted
     * to UTF-8 when it was loaded, so such a byte means that it is damaged. */
    text = sw_str_sub(text, 0, bad);
    t->arena = arena;
    t->diag = diag;
    t->csv.rest = sw_arena_str(arena, text);
    t->csv.guarded = true;
    t->root = new_node(
        t, SW_YMAP, (struct sw_place){.file = sw_arena_str(arena, file), .text = t->csv.rest}, "");
    if (!next_row(t)) {
        sw_diag_add(diag, SW_ERROR, t->root->at, "%s",
                    sw_str_trim(text).n == 0
                        ? _("this file is empty; take it away, or write it elsewhere with "
                            "`shouwang rules export params.csv` and move it here")
                        : _("the first line must name the columns"));
        return t->root;
    }
    if (!read_titles(t))
        return t->root;
    while (next_row(t))
        read_row(t);
    finish(t);
    return t->root;
}
