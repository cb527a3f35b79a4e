/* layout_fields.c - reads the part of a layout that says how each field is filled: from a column, a
 * sum of columns or a constant, or from the first of several such alternatives that has a value. */
#include "base/text/i18n.h"
#include "layout_internal.h"
#include "office/tables/table_internal.h"

static bool is_item(const struct sw_field *f, struct sw_str item)
{
    int64_t number;

    if (f->type == SW_FINT)
        return sw_str_int(item, &number);
    if (f->type == SW_FBOOL)
        return sw_str_is(item, "true") || sw_str_is(item, "false");
    return sw_enum_find(f->of, item) >= 0;
}

static void read_words(struct layout_loader *r, struct sw_layout_column *c,
                       const struct sw_yaml *map)
{
    const struct sw_field *f = c->field;
    struct sw_layout_word *w;

    if (map == NULL)
        return;
    if (!table_has_words(f)) {
        sw_diag_add(r->diag, SW_ERROR, map->key_at,
                    _("words: is for fields that are enum(…), bool or int; %.*s is not"),
                    SW_STR_ARG(f->name));
        return;
    }
    w = SW_ARENA_ARRAY(&r->l->arena, struct sw_layout_word, map->count);
    for (const struct sw_yaml *y = map->first; y != NULL; y = y->next) {
        if (!is_item(f, y->text))
            sw_diag_add(r->diag, SW_ERROR, y->at, _("%.*s has no value \"%.*s\" in schema.yaml"),
                        SW_STR_ARG(f->name), SW_STR_ARG(y->text));
        w[c->n_words++] = (struct sw_layout_word){
            .word = sw_layout_normalise(&r->l->arena, y->key),
            .item = y->text,
        };
    }
    c->word = w;
}

static void read_unit(struct layout_loader *r, struct sw_layout_column *c,
                      const struct sw_yaml *map)
{
    /* The power of ten by which a spreadsheet column's unit scales its numbers, indexed by enum
     * layout_unit. */
    static const int64_t shifts[UNITS] = {0, 3, 4, -1, -2, -2, 0};
    const struct sw_yaml *y = sw_yaml_get(map, "unit");
    struct layout_field read = {.unit = UNIT_YUAN};
    bool is_money = c->field->type == SW_FMONEY;

    if (!sw_keys_read(&sw_layout_field_keys, map, &read, r->diag))
        return;
    read.unit %= UNITS;
    c->is_per_head = read.per_head;
    c->is_of_anyone = read.any_member;
    if (read.any_member && (c->field->type != SW_FBOOL || r->l->kind != SW_LAYOUT_RESIDENTS))
        sw_diag_add(r->diag, SW_ERROR, map->at, _("%.*s: does not apply here"),
                    SW_STR_ARG(SW_STR("any_member")));
    if (y == NULL)
        return;
    if (!is_money && (c->field->type != SW_FNUMBER || read.unit != UNIT_PERCENT))
        sw_diag_add(r->diag, SW_ERROR, y->at,
                    _("unit: is 元, 千元 or 万元 for a field of type money, %% for one of type "
                      "number"));
    else if (is_money && read.unit == UNIT_PERCENT)
        sw_diag_add(r->diag, SW_ERROR, y->at, _("an amount is not counted in %%"));
    c->shift = shifts[read.unit];
    c->needs_unit = read.unit == UNIT_OPEN;
}

/* Returns the text of `value`, which may be NULL, after checking that it fits the column's field.
 */
static struct sw_str read_constant(struct layout_loader *r, const struct sw_layout_column *c,
                                   const struct sw_yaml *value)
{
    struct sw_layout_column without_words = {.field = c->field, .shift = c->shift};
    struct sw_json json;
    struct sw_err why;

    if (value == NULL)
        return SW_STR("");
    if (!table_value(&r->l->arena, r->l, c->n_headers == 0 ? c : &without_words, value->text, &json,
                     &why))
        sw_diag_add(r->diag, SW_ERROR, value->at, "%s", why.text);
    return value->text;
}

/* Adds the columns under `add:` and `subtract:`, which must directly follow the column `c`. */
static void read_terms(struct layout_loader *r, struct sw_layout_column *c,
                       const struct sw_yaml *map)
{
    for (const struct sw_yaml *list = map->first; list != NULL; list = list->next) {
        bool subtracts = sw_str_is(list->key, "subtract");
        bool is_per_head = sw_str_is(list->key, "per_head");

        if (!subtracts && !is_per_head && !sw_str_is(list->key, "add"))
            continue;
        if (c->field->type != SW_FMONEY || c->n_headers == 0 ||
            (is_per_head && r->l->kind != SW_LAYOUT_RESIDENTS))
            sw_diag_add(r->diag, SW_ERROR, list->key_at, _("%.*s: does not apply here"),
                        SW_STR_ARG(list->key));
        for (const struct sw_yaml *y = list->first; y != NULL; y = y->next) {
            struct sw_layout_column *term = layout_add_column(r, y);

            term->field = c->field;
            term->shift = c->shift;
            term->needs_unit = c->needs_unit;
            term->required = false;
            term->is_auxiliary = true;
            term->is_subtracted = subtracts;
            c->n_terms++;
        }
    }
}

/* Reads one way to fill the field `f`. Returns its column, or NULL after adding an error. */
static struct sw_layout_column *read_source(struct layout_loader *r, const struct sw_field *f,
                                            const struct sw_yaml *y)
{
    const struct sw_yaml *header = sw_yaml_get(y, "header");
    const struct sw_yaml *value = sw_yaml_get(y, "value");
    const struct sw_yaml *file = sw_yaml_get(y, "file");
    struct sw_layout_column *c;

    if (y->kind != SW_YMAP || (header != NULL) + (value != NULL) + (file != NULL) != 1) {
        sw_keys_read(&sw_layout_field_keys, y, NULL, r->diag);
        return NULL;
    }
    c = layout_add_column(r, header != NULL ? header : value != NULL ? value : file);
    c->field = f;
    c->is_file_name = file != NULL;
    if (header == NULL)
        c->n_headers = 0;
    read_unit(r, c, y);
    read_words(r, c, file != NULL ? file : sw_yaml_get(y, "words"));
    c->constant = read_constant(r, c, value);
    c->if_blank = read_constant(r, c, sw_yaml_get(y, "empty"));
    read_terms(r, c, y);
    return c;
}

/* Returns the field that the key of `y` names, or NULL after adding a diagnostic. */
static const struct sw_field *find_field(struct layout_loader *r, const struct sw_yaml *y,
                                         const struct sw_field *fields, uint32_t n)
{
    bool is_event = r->l->kind == SW_LAYOUT_EVENTS;
    struct sw_str type = is_event ? r->l->stream->name : SW_STR("schema.yaml");
    struct sw_str *names = SW_ARENA_ARRAY(&r->l->arena, struct sw_str, n + 1);
    struct sw_str near;

    for (uint32_t i = 0; i < n; i++) {
        if (sw_str_eq(fields[i].name, y->key))
            return &fields[i];
        names[i] = fields[i].name;
    }
    near = sw_str_nearest(y->key, names, n);
    if (near.n > 0)
        sw_diag_add(r->diag, SW_ERROR, y->key_at, _("%.*s has no field %.*s; did you mean %.*s?"),
                    SW_STR_ARG(type), SW_STR_ARG(y->key), SW_STR_ARG(near));
    else
        sw_diag_add(r->diag, SW_ERROR, y->key_at, _("%.*s has no field %.*s"), SW_STR_ARG(type),
                    SW_STR_ARG(y->key));
    return NULL;
}

/* Reads the map, or the list of alternative maps, that fills the field `f`. */
static void read_field(struct layout_loader *r, const struct sw_field *f, const struct sw_yaml *map)
{
    struct sw_layout_column *before = NULL;
    bool is_list = map->kind == SW_YLIST;

    for (const struct sw_yaml *y = is_list ? map->first : map; y != NULL;
         y = is_list ? y->next : NULL) {
        struct sw_layout_column *c = read_source(r, f, y);

        if (c == NULL)
            return;
        c->is_auxiliary = before != NULL;
        c->required = before == NULL && !f->optional;
        if (before != NULL)
            before->alternative = (size_t)(c - r->l->column);
        before = c;
    }
}

void layout_read_fields(struct layout_loader *r, const struct sw_yaml *map,
                        const struct sw_field *fields, uint32_t n)
{
    for (const struct sw_yaml *y = map == NULL ? NULL : map->first; y != NULL; y = y->next) {
        const struct sw_field *f = find_field(r, y, fields, n);

        if (f != NULL && r->l->kind != SW_LAYOUT_EVENTS) {
            /* A change of the register may leave out any field. */
            struct sw_field *optional = SW_ARENA_NEW(&r->l->arena, struct sw_field);

            *optional = *f;
            optional->optional = true;
            f = optional;
        }
        if (f != NULL)
            read_field(r, f, y);
    }
}
