/* params.c - loads the `params:` of the rule files. Each parameter is defined in one file, and
 * local.yaml may replace its values or its whole definition.
 *
 * A parameter with the unit 元 or yuan is money. Any other parameter is an integer, or a double if
 * any of its numbers has a fraction. A value may have a start date. On a given day the latest value
 * that has started applies. Rules read the value `unset` as unknown. */
#include "base/text/i18n.h"
#include "base/text/number.h"
#include "core/rules/param_order.h"
#include "core/rules/rules_internal.h"

/* ---- parsing one value -------------------------------------------------------------------- */

bool sw_param_read(const struct sw_param *p, const struct sw_yaml *y, struct sw_value *out,
                   struct sw_diag *diag)
{
    char plain[SW_NUMBER_SIZE];
    struct sw_str text;
    int64_t i;
    double d;

    if (!sw_yaml_text(y, &text, diag))
        return false;
    text = sw_number_normalise(text, plain);
    if (p->kind == SW_KMONEY && sw_fen_parse(text, &i))
        *out = sw_value_money(i);
    else if (p->kind == SW_KINT && sw_str_int(text, &i))
        *out = sw_value_int(i);
    else if (p->kind == SW_KDOUBLE && sw_double_parse(text, &d))
        *out = sw_value_double(d);
    else {
        const char *expected = p->kind == SW_KMONEY ? _("amount in yuan")
                               : p->kind == SW_KINT ? _("whole number")
                                                    : _("number");

        text = y->text;
        if (p->kind != SW_KDOUBLE)
            sw_str_drop_end(&text, "%"); /* the sign is a unit here, and no fraction would do */
        sw_diag_add(diag, SW_ERROR, y->at, _("%.*s: \"%s\" is no %s%s"), SW_STR_ARG(p->name),
                    y->text.p, expected, sw_number_hint(text, p->kind == SW_KMONEY));
        return false;
    }
    return true;
}

struct sw_str sw_param_format(struct sw_value v, char out[SW_DOUBLE_SIZE])
{
    if (v.kind == SW_KUNKNOWN)
        snprintf(out, SW_DOUBLE_SIZE, "unset");
    else if (v.kind == SW_KINT)
        snprintf(out, SW_DOUBLE_SIZE, "%lld", (long long)v.i);
    else if (v.kind == SW_KMONEY)
        sw_fen_format(v.i, out);
    else
        sw_double_format(v.d, out);
    return sw_str(out);
}

bool sw_param_equal(struct sw_value a, struct sw_value b)
{
    return a.kind == SW_KUNKNOWN ? b.kind == SW_KUNKNOWN : sw_value_equal(a, b);
}

bool sw_param_is_example(const struct sw_dated *d)
{
    return sw_str_starts(d->source, SW_STR("示例"));
}

static double as_double(struct sw_value v)
{
    return v.kind == SW_KDOUBLE ? v.d : (double)v.i;
}

bool sw_param_in_range(const struct sw_param *p, struct sw_value v, const struct sw_yaml *y,
                       struct sw_diag *diag)
{
    char lo[SW_DOUBLE_SIZE];
    char hi[SW_DOUBLE_SIZE];
    double unit = p->kind == SW_KMONEY ? 100 : 1;

    if (as_double(v) >= as_double(p->min) && as_double(v) <= as_double(p->max))
        return true;
    sw_diag_add(diag, SW_ERROR, y->at, _("%.*s: %s is outside the range %s to %s%.*s"),
                SW_STR_ARG(p->name), y->text.p, sw_double_format(as_double(p->min) / unit, lo),
                sw_double_format(as_double(p->max) / unit, hi), SW_STR_ARG(sw_param_suffix(p)));
    return false;
}

/* ---- definitions -------------------------------------------------------------------------- */

bool sw_param_read_value(const struct sw_param *p, const struct sw_yaml *y, struct sw_value *out,
                         struct sw_diag *diag)
{
    *out = sw_value_unknown(0);
    return sw_str_is(y->text, "unset") ||
           (sw_param_read(p, y, out, diag) && sw_param_in_range(p, *out, y, diag));
}

static bool is_fraction(const struct sw_yaml *y)
{
    char plain[SW_NUMBER_SIZE];
    int64_t i;

    return y != NULL && y->kind == SW_YSCALAR && !sw_str_is(y->text, "unset") &&
           !sw_str_int(sw_number_normalise(y->text, plain), &i);
}

/* Returns true if any value or limit of the parameter has a fraction. */
static bool has_fraction(const struct sw_yaml *y)
{
    const struct sw_yaml *values = sw_yaml_get(y, "values");
    bool found = is_fraction(sw_yaml_get(y, "value")) || is_fraction(sw_yaml_get(y, "min")) ||
                 is_fraction(sw_yaml_get(y, "max"));

    if (values != NULL && values->kind == SW_YLIST) {
        for (const struct sw_yaml *v = values->first; v != NULL; v = v->next)
            found |= is_fraction(sw_yaml_get(v, "value"));
    }
    return found;
}

/* Trims *text, a parameter's label, unit or source that was read from `key` of `map`. Reports an
 * error if it contains control characters. */
static void tidy(struct sw_str *text, const struct sw_yaml *map, const char *key,
                 struct sw_diag *diag)
{
    *text = sw_str_trim(*text);
    for (size_t i = 0; i < text->n; i++) {
        unsigned char c = (unsigned char)text->p[i];

        if ((c < ' ' && c != '\t' && c != '\n' && c != '\r') || c == 0x7f) {
            sw_diag_add(diag, SW_ERROR, sw_yaml_at(map, key),
                        _("%s: there is a control character in this text"), key);
            return;
        }
    }
}

/* Inserts a value in date order, and reports an error if another value starts on the same day. */
static void add_dated(struct sw_param *p, struct sw_dated d, const struct sw_yaml *at,
                      struct sw_diag *diag)
{
    size_t i = p->n++;

    for (; i > 0 && p->value[i - 1].from > d.from; i--)
        p->value[i] = p->value[i - 1];
    p->value[i] = d;
    if (i > 0 && p->value[i - 1].from == d.from)
        sw_diag_add(diag, SW_ERROR, at->at, _("%.*s: two values begin on the same day"),
                    SW_STR_ARG(p->name));
}

static void load_dated(struct sw_ruleset *rs, struct sw_param *p, const struct sw_yaml *list,
                       struct sw_diag *diag)
{
    p->value = SW_ARENA_ARRAY(&rs->arena, struct sw_dated, list->count);
    for (const struct sw_yaml *v = list->first; v != NULL; v = v->next) {
        struct sw_dated d = {.from = INT32_MIN};
        const struct sw_yaml *from = sw_yaml_get(v, "from");
        const struct sw_yaml *value = sw_yaml_get(v, "value");

        if (!sw_keys_read(&sw_dated_keys, v, &d, diag) ||
            !sw_param_read_value(p, value, &d.value, diag))
            continue;
        tidy(&d.source, v, "source", diag);
        if (d.source.n == 0)
            d.source = p->source;
        add_dated(p, d, from == NULL ? v : from, diag);
    }
}

/* Loads the `value:` or `values:` of `y`, or `y` itself if it is a bare number. Returns false if
 * that leaves the parameter without a value. */
static bool load_values(struct sw_ruleset *rs, const struct sw_yaml *y, struct sw_param *p,
                        struct sw_diag *diag)
{
    const struct sw_yaml *values = sw_yaml_get(y, "values");

    tidy(&p->source, y, "source", diag);
    p->n = 0;
    if (values == NULL) {
        p->value = SW_ARENA_NEW(&rs->arena, struct sw_dated);
        p->value[0] = (struct sw_dated){.from = INT32_MIN, .source = p->source};
        p->n = sw_param_read_value(p, y->kind == SW_YSCALAR ? y : sw_yaml_get(y, "value"),
                                   &p->value[0].value, diag);
    } else if (values->count == 0) {
        sw_diag_add(diag, SW_ERROR, values->at, _("%.*s: there is no value in this list"),
                    SW_STR_ARG(y->key));
    } else {
        load_dated(rs, p, values, diag);
    }
    return p->n > 0;
}

/* Loads a parameter's whole definition. Returns false if it cannot be used. */
static bool load_param(struct sw_ruleset *rs, const struct sw_yaml *y, struct sw_param *p,
                       struct sw_diag *diag)
{
    *p = (struct sw_param){.at = y->key_at, .name = y->key};
    if (!sw_keys_read(&sw_param_keys, y, p, diag))
        return false;
    tidy(&p->label, y, "label", diag);
    tidy(&p->group, y, "group", diag);
    tidy(&p->help, y, "help", diag);
    tidy(&p->unit, y, "unit", diag);
    if (sw_str_is(p->unit, "yuan"))
        p->unit = SW_STR("元");
    p->kind = sw_str_is(p->unit, "元") ? SW_KMONEY : has_fraction(y) ? SW_KDOUBLE : SW_KINT;
    if (!sw_param_read(p, sw_yaml_get(y, "min"), &p->min, diag) ||
        !sw_param_read(p, sw_yaml_get(y, "max"), &p->max, diag))
        return false;
    if (as_double(p->min) > as_double(p->max)) {
        sw_diag_add(diag, SW_ERROR, sw_yaml_at(y, "min"),
                    _("%.*s: min is greater than max; exchange them"), SW_STR_ARG(p->name));
        return false;
    }
    return load_values(rs, y, p, diag);
}

static void add_param(struct sw_ruleset *rs, const struct sw_yaml *y, struct sw_diag *diag)
{
    if (rs->n_params == PARAMS_MAX)
        sw_diag_add(diag, SW_ERROR, y->key_at, _("more than %d parameters"), PARAMS_MAX);
    else if (load_param(rs, y, &rs->param[rs->n_params], diag))
        rs->n_params++;
}

void sw_load_params(struct sw_ruleset *rs, const struct sw_yaml *root, struct sw_diag *diag)
{
    const struct sw_yaml *map = sw_yaml_get(root, "params");

    if (map == NULL || map->kind != SW_YMAP || sw_is_local_file(root->at.file))
        return;
    for (const struct sw_yaml *y = map->first; y != NULL; y = y->next) {
        if (y->kind == SW_YSCALAR)
            sw_diag_add(diag, SW_ERROR, y->key_at,
                        _("%.*s: a new value for a parameter belongs in local.yaml"),
                        SW_STR_ARG(y->key));
        else if (sw_param_find(rs, y->key) >= 0)
            sw_diag_add(diag, SW_ERROR, y->key_at,
                        _("the parameter %.*s is in another rule file already"),
                        SW_STR_ARG(y->key));
        else if (y->kind == SW_YMAP)
            add_param(rs, y, diag);
    }
}

/* ---- local.yaml --------------------------------------------------------------------------- */

static void unknown_param(const struct sw_ruleset *rs, const struct sw_yaml *y,
                          struct sw_diag *diag)
{
    struct sw_str names[PARAMS_MAX];
    struct sw_buf there = {0};

    for (size_t i = 0; i < rs->n_params; i++)
        names[i] = rs->param[i].name;
    sw_put_choices(&there, y->key, names, NULL, rs->n_params);
    sw_diag_add(diag, SW_ERROR, y->key_at, _("no parameter %.*s%s"), SW_STR_ARG(y->key), there.p);
    sw_buf_free(&there);
}

/* Gives the parameter `p` the values of `y`. It keeps those that begin before the first of them.
 * Returns false after an error. */
static bool load_new_values(struct sw_ruleset *rs, const struct sw_yaml *y, struct sw_param *p,
                            struct sw_diag *diag)
{
    const struct sw_dated *old = p->value;
    const size_t n_old = p->n;
    struct sw_dated *all;
    size_t n = 0;

    p->at = y->key_at;
    p->source = SW_STR("本县设定");
    if ((y->kind == SW_YMAP && !sw_keys_read(&sw_param_value_keys, y, p, diag)) ||
        !load_values(rs, y, p, diag))
        return false;
    all = SW_ARENA_ARRAY(&rs->arena, struct sw_dated, n_old + p->n);
    for (; n < n_old && old[n].from < p->value[0].from; n++)
        all[n] = old[n];
    memcpy(all + n, p->value, p->n * sizeof(*all));
    p->value = all;
    p->n += n;
    return true;
}

void sw_load_local_params(struct sw_ruleset *rs, const struct sw_yaml *root, struct sw_diag *diag)
{
    const struct sw_yaml *map = sw_yaml_get(root, "params");

    if (map == NULL || map->kind != SW_YMAP)
        return;
    for (const struct sw_yaml *y = map->first; y != NULL; y = y->next) {
        const int64_t known = sw_param_find(rs, y->key);
        const bool is_whole = sw_yaml_get(y, "label") != NULL || sw_yaml_get(y, "min") != NULL;

        if (y->kind == SW_YLIST)
            continue; /* reported with the keys of the file */
        if (known < 0 && is_whole) {
            add_param(rs, y, diag);
        } else if (known < 0) {
            unknown_param(rs, y, diag);
        } else if (!rs->is_as_shipped) {
            struct sw_param p = rs->param[known];

            rs->has_replacements = true;
            if (is_whole ? load_param(rs, y, &p, diag) : load_new_values(rs, y, &p, diag))
                rs->param[known] = p;
        }
    }
}

/* ---- finding a parameter and its value ---------------------------------------------------- */

int64_t sw_param_find(const struct sw_ruleset *rs, struct sw_str name)
{
    for (size_t i = 0; i < rs->n_params; i++) {
        if (sw_str_eq(rs->param[i].name, name))
            return (int64_t)i;
    }
    return -1;
}

const struct sw_dated *sw_param_on(const struct sw_param *p, sw_day day)
{
    const struct sw_dated *d = p->value + p->n - 1;

    while (d > p->value && d->from > day)
        d--;
    return d;
}

static void value_on(const struct sw_param *p, sw_day day, struct sw_value *value, sw_day *until)
{
    *value = sw_value_unknown(0);
    *until = SW_DAY_NEVER;
    for (size_t i = 0; i < p->n; i++) {
        if (p->value[i].from <= day) {
            *value = p->value[i].value;
        } else {
            *until = p->value[i].from;
            return;
        }
    }
}

void sw_params_at(const struct sw_ruleset *rs, sw_day day, struct sw_value *value, sw_day *until)
{
    for (size_t i = 0; i < rs->n_params; i++)
        value_on(&rs->param[i], day, &value[i], &until[i]);
}

/* ---- the order of lines ------------------------------------------------------------------- */

static bool is_above(const struct sw_param *low, const struct sw_param *high, sw_day day)
{
    const struct sw_value a = sw_param_on(low, day)->value, b = sw_param_on(high, day)->value;

    return a.kind != SW_KUNKNOWN && b.kind != SW_KUNKNOWN && as_double(a) > as_double(b);
}

/* Reports that `low` is above `high` on this day. An error is about a change in the workbench, and
 * has labels where a warning about a file has names and a place. */
static void report_order(const struct sw_param *low, const struct sw_param *high, sw_day day,
                         enum sw_severity severity, struct sw_diag *diag)
{
    const bool is_file = severity == SW_WARNING;
    const struct sw_str low_name = is_file ? low->name : SW_LABEL_OR_NAME(low);
    const struct sw_str high_name = is_file ? high->name : SW_LABEL_OR_NAME(high);
    char low_text[SW_DOUBLE_SIZE], high_text[SW_DOUBLE_SIZE];

    sw_diag_add(diag, severity, is_file ? high->at : (struct sw_place){0},
                _("%.*s (%s) lies below %.*s (%s); these lines are in the wrong order"),
                SW_STR_ARG(high_name), sw_param_format(sw_param_on(high, day)->value, high_text).p,
                SW_STR_ARG(low_name), sw_param_format(sw_param_on(low, day)->value, low_text).p);
}

void sw_check_rising_params(struct sw_ruleset *rs, const struct sw_yaml *root, struct sw_diag *diag)
{
    const struct sw_yaml *names = sw_yaml_get(root, "rising_params");
    int64_t low = -1;

    for (const struct sw_yaml *y = names == NULL ? NULL : names->first; y != NULL; y = y->next) {
        const int64_t high = sw_param_find(rs, y->text);

        if (high < 0)
            sw_diag_add(diag, SW_WARNING, y->at, _("no parameter %.*s%s"), SW_STR_ARG(y->text), "");
        else if (low >= 0 && is_above(&rs->param[low], &rs->param[high], SW_DAY_NEVER))
            report_order(&rs->param[low], &rs->param[high], SW_DAY_NEVER, SW_WARNING, diag);
        low = high;
    }
}

/* Returns the first day from `today` on which one parameter is above another, or SW_DAY_NEVER. */
static sw_day first_day_above(const struct sw_ruleset *rs, struct sw_str lower,
                              struct sw_str higher, sw_day today)
{
    const int64_t low = sw_param_find(rs, lower), high = sw_param_find(rs, higher);
    sw_day day = low < 0 || high < 0 ? SW_DAY_NEVER : today;

    while (day != SW_DAY_NEVER && !is_above(&rs->param[low], &rs->param[high], day)) {
        struct sw_value value;
        sw_day next[2];

        value_on(&rs->param[low], day, &value, &next[0]);
        value_on(&rs->param[high], day, &value, &next[1]);
        day = next[0] < next[1] ? next[0] : next[1];
    }
    return day;
}

void sw_check_changed_order(const struct sw_ruleset *rs, const struct sw_ruleset *old, sw_day today,
                            struct sw_diag *diag)
{
    for (size_t i = 0; i < rs->bundle->n; i++) {
        const struct sw_yaml *names = sw_yaml_get(rs->bundle->file[i].root, "rising_params");

        for (const struct sw_yaml *y = names == NULL ? NULL : names->first;
             y != NULL && y->next != NULL; y = y->next) {
            const sw_day day = first_day_above(rs, y->text, y->next->text, today);

            if (day < first_day_above(old, y->text, y->next->text, today))
                report_order(&rs->param[sw_param_find(rs, y->text)],
                             &rs->param[sw_param_find(rs, y->next->text)], day, SW_ERROR, diag);
        }
    }
}
