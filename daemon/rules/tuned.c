/* tuned.c - applies the changes made in the workbench (tuned.json) on top of the rule folder, and
 * writes that file. */
#include "rules/describe_internal.h"
#include "rules/voting.h"
#include "settings.h"
#include <shouwang/base/date.h>
#include <shouwang/base/i18n.h>
#include <shouwang/base/number.h>
#include <shouwang/rules/describe.h>
#include <shouwang/rules/tuned.h>

static struct sw_str first_day(sw_day day, char out[SW_DATE_SIZE])
{
    return sw_str(day == INT32_MIN ? "" : sw_date_format(day, out));
}

static bool read_value(const struct sw_param *p, const struct sw_yaml *y, struct sw_value *out,
                       struct sw_diag *diag)
{
    return y != NULL && sw_param_read(p, y, out, diag) && sw_param_in_range(p, *out, y, diag);
}

/* ---- applying tuned.json ------------------------------------------------------------------ */

static bool has_text(const struct sw_yaml *entry, const char *key, struct sw_str text)
{
    return sw_yaml_get(entry, key) != NULL && sw_str_eq(sw_yaml_get(entry, key)->text, text);
}

/* Applies one parameter value that was changed in the workbench. Returns false if the rule folder
 * no longer has the value that it replaced, or if the changed value is now invalid or out of
 * range. */
static bool apply_value(struct sw_ruleset *rs, struct sw_param *p, const struct sw_yaml *entry)
{
    struct sw_diag ignored = {0};
    char text[SW_DOUBLE_SIZE];
    struct sw_value value;
    bool is_allowed = read_value(p, sw_yaml_get(entry, "value"), &value, &ignored);

    sw_diag_free(&ignored);
    for (struct sw_dated *d = p->value; is_allowed && d < p->value + p->n; d++) {
        struct sw_value *file_value;

        if (!has_text(entry, "from", first_day(d->from, text)) ||
            !has_text(entry, "was", sw_param_format(d->value, text)))
            continue;
        file_value = SW_ARENA_NEW(&rs->arena, struct sw_value);
        *file_value = d->value;
        *d = (struct sw_dated){d->from, value,
                               sw_str_is(p->name, "voting") ? SW_STR("本县选定，或沿用升级前的办法")
                                                            : SW_STR("工作台上两人商定"),
                               file_value};
        return true;
    }
    return false;
}

static void warn_removed(struct sw_str name, struct sw_diag *diag)
{
    sw_diag_add(diag, SW_WARNING, (struct sw_place){0},
                _("%.*s is no longer in the files, so its setting from the workbench is dropped"),
                SW_STR_ARG(name));
}

void sw_tune_params(struct sw_ruleset *rs, const struct sw_yaml *root, struct sw_diag *diag)
{
    const struct sw_yaml *all = sw_yaml_get(root, "params");

    for (const struct sw_yaml *y = all == NULL ? NULL : all->first; y != NULL; y = y->next) {
        int64_t i = sw_param_find(rs, y->key);

        if (i < 0)
            warn_removed(y->key, diag);
        for (const struct sw_yaml *entry = y->first; entry != NULL; entry = entry->next) {
            if (i >= 0 && !apply_value(rs, &rs->param[i], entry))
                sw_diag_add(
                    diag, SW_WARNING, rs->param[i].at,
                    _("%.*s was changed here, so the value set in the workbench is dropped"),
                    SW_STR_ARG(y->key));
        }
    }
}

void sw_tune_rules(struct sw_ruleset *rs, const struct sw_yaml *root, struct sw_diag *diag)
{
    const struct sw_yaml *all = sw_yaml_get(root, "off");

    for (const struct sw_yaml *y = all == NULL ? NULL : all->first; y != NULL; y = y->next) {
        uint32_t i = sw_rule_find(rs, y->text);

        if (i == SW_NONE) {
            warn_removed(y->text, diag);
        } else if (rs->rule[i].enabled) {
            rs->rule[i].enabled = false;
            rs->rule[i].is_tuned = true;
        }
    }
}

struct sw_ruleset *sw_ruleset_tune(const struct sw_bundle *b, struct sw_str tuned, const char *dir,
                                   struct sw_diag *diag)
{
    struct sw_ruleset *rs = sw_ruleset_build(sw_bundle_tune(b, tuned), dir, diag);
    struct sw_diag again = {0};
    struct sw_buf left = {0};

    if (rs == NULL)
        return NULL;
    sw_tuned_put(rs, NULL, 0, &left, &again);
    if (!sw_str_eq(sw_buf_view(&left), tuned)) {
        sw_ruleset_free(rs);
        rs = sw_ruleset_build(sw_bundle_tune(b, sw_buf_view(&left)), dir, &again);
    }
    sw_diag_free(&again);
    sw_buf_free(&left);
    return rs;
}

/* ---- writing tuned.json ------------------------------------------------------------------- */

static const struct sw_json *change_of(const struct sw_json *changes, const char *key,
                                       struct sw_str name)
{
    const struct sw_json *c = sw_json_first(changes, key);

    while (c != NULL && !sw_str_eq(c->key, name))
        c = c->next;
    return c;
}

/* Writes one parameter's entry in tuned.json, the record of changes made in the workbench. The
 * entry lists each dated value that differs from the rule folder's. If `changed` is not NULL, that
 * dated value is being changed to `to` now. Returns false, and writes nothing, if no value
 * differs. */
static bool put_values(const struct sw_param *p, const struct sw_dated *changed, struct sw_value to,
                       struct sw_jw *w)
{
    bool any = false;

    for (const struct sw_dated *d = p->value; d < p->value + p->n; d++) {
        char text[3][SW_DOUBLE_SIZE];
        struct sw_str value =
            sw_param_format(changed != NULL && d == changed ? to : d->value, text[0]);
        struct sw_str was =
            sw_param_format(d->file_value == NULL ? d->value : *d->file_value, text[1]);

        if (sw_str_eq(value, was))
            continue;
        if (!any) {
            sw_jw_key_str(w, p->name);
            sw_jw_array(w);
        }
        any = true;
        sw_jw_object(w);
        sw_jw_member(w, "value", value);
        sw_jw_member(w, "was", was);
        sw_jw_member(w, "from", first_day(d->from, text[2]));
        sw_jw_end(w);
    }
    if (any)
        sw_jw_end(w);
    return any;
}

struct sw_str sw_changes_unknown(const struct sw_ruleset *rs, const struct sw_json *changes)
{
    for (const struct sw_json *c = sw_json_first(changes, "params"); c != NULL; c = c->next) {
        if (sw_param_find(rs, c->key) < 0)
            return c->key;
    }
    for (const struct sw_json *c = sw_json_first(changes, "rules"); c != NULL; c = c->next) {
        if (sw_rule_find(rs, c->key) == SW_NONE)
            return c->key;
    }
    return SW_STR("");
}

void sw_changes_put(const struct sw_ruleset *rs, const struct sw_json *changes, struct sw_buf *out)
{
    for (const struct sw_param *p = rs->param; p < rs->param + rs->n_params; p++) {
        const struct sw_json *c = change_of(changes, "params", p->name);
        int64_t n;

        if (c != NULL && p == rs->param + rs->voting_param && sw_str_int(c->text, &n) && n >= 1 &&
            n <= (int64_t)rs->n_voting)
            sw_buf_printf(out, "；%.*s改为%.*s", SW_STR_ARG(p->label),
                          SW_STR_ARG(rs->voting[n - 1].label));
        else if (c != NULL)
            sw_buf_printf(out, "；%.*s改为%.*s%.*s", SW_STR_ARG(p->label), SW_STR_ARG(c->text),
                          SW_STR_ARG(p->unit));
    }
    for (const struct sw_rule *r = rs->rule; r < rs->rule + rs->n_rules; r++) {
        const struct sw_json *c = change_of(changes, "rules", r->name);

        if (c != NULL)
            sw_buf_printf(out, "；%s“%.*s”", c->kind == SW_JFALSE ? "停用" : "恢复",
                          SW_STR_ARG(r->label));
    }
}

void sw_tuned_put(const struct sw_ruleset *rs, const struct sw_json *changes, sw_day today,
                  struct sw_buf *out, struct sw_diag *diag)
{
    struct sw_arena arena = {0};
    struct sw_jw w = {.out = out};
    size_t before = out->n;
    bool any = false;

    sw_jw_object(&w);
    sw_jw_map(&w, "params");
    for (size_t i = 0; i < rs->n_params; i++) {
        const struct sw_param *p = &rs->param[i];
        const struct sw_json *c = change_of(changes, "params", p->name);
        struct sw_value to = p->min;
        bool is_changed =
            c != NULL &&
            read_value(p, &(struct sw_yaml){.text = sw_arena_str(&arena, c->text)}, &to, diag);

        any |= put_values(p, is_changed ? sw_param_on(p, today) : NULL, to, &w);
    }
    sw_jw_end(&w);
    sw_jw_list(&w, "off");
    for (const struct sw_rule *r = rs->rule; r < rs->rule + rs->n_rules; r++) {
        const struct sw_json *c = change_of(changes, "rules", r->name);
        bool is_off = c == NULL ? r->is_tuned : c->kind == SW_JFALSE && (r->enabled || r->is_tuned);

        if (is_off)
            sw_jw_str(&w, r->name);
        any |= is_off;
    }
    sw_jw_end(&w);
    any |= sw_settings_write(rs, NULL, 0, &w);
    sw_jw_end(&w);
    /* If nothing was changed in the workbench, discard the output. Without a tuned.json, the
     * ruleset has the same digest as the rule folder. */
    out->n = any ? out->n : before;
    sw_arena_free(&arena);
}

/* ---- listing tunable values for the workbench --------------------------------------------- */

/* Writes the JSON member `notes` for parameter `i`. It lists in Chinese the values that start after
 * `today` and those for single areas, since editing the parameter in the workbench does not affect
 * them. */
static void put_notes(const struct sw_ruleset *rs, size_t i, sw_day today, struct sw_jw *w)
{
    const struct sw_param *p = &rs->param[i];
    char text[2][SW_DOUBLE_SIZE];
    struct sw_arena arena = {0};

    sw_jw_list(w, "notes");
    for (const struct sw_dated *d = sw_param_on(p, today) + 1; d < p->value + p->n; d++)
        sw_jw_str(w, sw_arena_printf(&arena, "%s起是%s", first_day(d->from, text[0]).p,
                                     sw_param_format(d->value, text[1]).p));
    for (size_t k = 0; k < rs->n_overrides; k++) {
        const struct sw_override *o = &rs->override[k];

        if (o->param == i && o->until >= today)
            sw_jw_str(w, sw_arena_printf(&arena, "只在%.*s是%s", SW_STR_ARG(o->area),
                                         sw_param_format(o->value, text[0]).p));
    }
    sw_jw_end(w);
    sw_arena_free(&arena);
}

static void put_param(const struct sw_ruleset *rs, size_t i, sw_day today, struct sw_jw *w)
{
    const struct sw_param *p = &rs->param[i];
    const struct sw_dated *d = sw_param_on(p, today);
    char text[SW_DOUBLE_SIZE];

    sw_jw_object(w);
    sw_jw_member(w, "name", p->name);
    sw_jw_member(w, "label", p->label.n > 0 ? p->label : p->name);
    sw_jw_member(w, "unit", p->unit);
    sw_jw_member(w, "source", d->source);
    sw_jw_member(w, "value", sw_param_format(d->value, text));
    sw_jw_member(w, "min", sw_param_format(p->min, text));
    sw_jw_member(w, "max", sw_param_format(p->max, text));
    sw_jw_flag(w, "is_whole", p->kind == SW_KINT);
    if (d->file_value != NULL)
        sw_jw_member(w, "filed", sw_param_format(*d->file_value, text));
    put_notes(rs, i, today, w);
    if (rs->n_voting > 0 && i == rs->voting_param) {
        sw_jw_list(w, "choices");
        for (size_t k = 0; k < rs->n_voting; k++)
            sw_jw_str(w, rs->voting[k].label);
        sw_jw_end(w);
    }
    sw_jw_end(w);
}

static void put_rule(const struct sw_ruleset *rs, size_t i, struct sw_jw *w)
{
    const struct sw_rule *r = &rs->rule[i];
    struct sw_buf words = {0};

    sw_rule_describe(rs, i, &words);
    sw_jw_object(w);
    sw_jw_member(w, "name", r->name);
    sw_jw_member(w, "label", r->label);
    sw_jw_member(w, "words", sw_buf_view(&words));
    sw_jw_flag(w, "is_on", r->enabled);
    sw_jw_list(w, "params");
    for (uint32_t k = 0; k < rs->n_params; k++) {
        if (sw_rule_reads(r, k))
            sw_jw_str(w, rs->param[k].name);
    }
    sw_jw_end(w);
    sw_jw_end(w);
    sw_buf_free(&words);
}

void sw_tunable_put(const struct sw_ruleset *rs, sw_day today, struct sw_jw *w)
{
    sw_jw_list(w, "params");
    for (size_t i = 0; i < rs->n_params; i++)
        put_param(rs, i, today, w);
    sw_jw_end(w);
    sw_jw_list(w, "rules");
    for (size_t i = 0; i < rs->n_rules; i++) {
        if (rs->rule[i].enabled || rs->rule[i].is_tuned)
            put_rule(rs, i, w);
    }
    sw_jw_end(w);
}
