/* versions.c - the names and versions of rule files, and warnings about unused
 * rules, parameters and event types and unknown areas. */
#include "base/text/i18n.h"
#include "core/model/events/visit_events.h"
#include "core/model/register/retraction.h"
#include "core/rules/folder.h"
#include "core/rules/rules_internal.h"
#include <math.h>

/* ---- rule files --------------------------------------------------------------------------- */

void sw_load_rule_file(struct sw_ruleset *rs, const struct sw_yaml *root, struct sw_diag *diag)
{
    struct sw_rule_file *f = &rs->file[rs->n_files++];

    *f = (struct sw_rule_file){.file = sw_base_name(root->at.file), .root = root};
    if (root->kind == SW_YLIST || sw_yaml_get(root, "rule") != NULL)
        sw_diag_add(
            diag, SW_ERROR, root->at,
            _("write the line \"rules:\" above the rules, and begin each with \"- rule:\""));
    else
        sw_keys_read(&sw_rule_file_keys, root, f, diag);
}

size_t sw_ruleset_files(const struct sw_ruleset *rs, const struct sw_rule_file **files)
{
    *files = rs->file;
    return rs->n_files;
}

void sw_ruleset_set_activation(struct sw_ruleset *rs, int64_t activation)
{
    rs->activation = activation;
}

int64_t sw_ruleset_activation(const struct sw_ruleset *rs)
{
    return rs->activation;
}

void sw_ruleset_version_put(const struct sw_ruleset *rs, struct sw_buf *out)
{
    size_t before = out->n;

    for (size_t i = 0; i < rs->n_files; i++) {
        const struct sw_rule_file *f = &rs->file[i];

        if (f->ruleset.n == 0 && f->version.n == 0)
            continue;
        sw_buf_printf(out, "%s%.*s%s%.*s", out->n > before ? "，" : "",
                      SW_STR_ARG(f->ruleset.n > 0 ? f->ruleset : f->file),
                      f->version.n > 0 ? " " : "", SW_STR_ARG(f->version));
    }
}

/* ---- unused parameters and event types ---------------------------------------------------- */

bool sw_rule_reads(const struct sw_rule *r, uint32_t param)
{
    return sw_rule_uses_param(r, param) || sw_prog_reads_var(r->message, BANK_PARAMS, param);
}

static void mark_streams(const struct sw_prog *p, bool read[SW_STREAMS_MAX])
{
    const uint16_t *ids = NULL;
    size_t n = p == NULL ? 0 : sw_prog_streams(p, &ids);

    for (size_t i = 0; i < n; i++)
        read[ids[i]] = true;
}

/* Warns about event types that no rule reads. The engine's own events, registry facts, events that
 * remove a member, lists compared with the registry and calls at which nobody was at home are
 * exempt, because they have a use without a rule. */
static void check_events(const struct sw_ruleset *rs, struct sw_diag *diag)
{
    bool read[SW_STREAMS_MAX] = {false};

    for (size_t i = 0; i < rs->n_rules; i++) {
        sw_rule_streams(&rs->rule[i], sw_prog_streams, read);
        mark_streams(rs->rule[i].message, read);
        read[rs->rule[i].paid_in] = true;
    }
    for (size_t i = 0; i < rs->workflow->n_conditions; i++)
        mark_streams(rs->workflow->condition[i].when, read);
    read[rs->referral] = read[rs->whole_list] = true;
    mark_streams(rs->routing.needs_owner, read);
    for (size_t i = 0; i < FIGURES; i++)
        mark_streams(rs->figure[i], read);
    for (size_t s = 0; s < rs->schema->n_streams; s++) {
        const struct sw_stream *st = &rs->schema->streams[s];

        if (!read[s] && !st->of_engine && !st->facts && !st->leaves && st->sets == NULL &&
            st->compare.facts == NULL && !sw_str_is(st->name, SW_VISIT_UNREACHED))
            sw_diag_add(diag, SW_WARNING, st->at, _("no rule reads the events %.*s"),
                        SW_STR_ARG(st->name));
    }
}

bool sw_param_is_read(const struct sw_ruleset *rs, uint32_t param, bool only_enabled)
{
    bool is_read = sw_prog_reads_var(rs->routing.needs_owner, BANK_PARAMS, param);

    for (size_t i = 0; i < rs->n_rules && !is_read; i++)
        is_read = (rs->rule[i].enabled || !only_enabled) && sw_rule_reads(&rs->rule[i], param);
    for (size_t i = 0; i < FIGURES && !is_read; i++)
        is_read = sw_prog_reads_var(rs->figure[i], BANK_PARAMS, param);
    for (size_t i = 0; i < rs->workflow->n_conditions && !is_read; i++)
        is_read = sw_prog_reads_var(rs->workflow->condition[i].when, BANK_PARAMS, param);
    return is_read;
}

/* Checks whether the rule, or one that reads its result, has a level or opens a task. */
static bool has_effect(const struct sw_ruleset *rs, uint32_t rule)
{
    for (uint32_t i = 0; i < rs->n_rules; i++) {
        const struct sw_rule *r = &rs->rule[i];

        if (sw_rules_has(&rs->askers[rule], i) && (r->task || r->hard > 0))
            return true;
    }
    return false;
}

void sw_check_unused(const struct sw_ruleset *rs, struct sw_diag *diag)
{
    check_events(rs, diag);
    for (uint32_t i = 0; i < rs->n_rules; i++) {
        if (rs->rule[i].enabled && !has_effect(rs, i))
            sw_diag_add(diag, SW_WARNING, sw_rule_at(&rs->rule[i]),
                        _("%.*s can alert nobody; give it a level, such as level: %.*s"),
                        SW_STR_ARG(rs->rule[i].name), SW_STR_ARG(rs->level[1].name));
    }
    for (uint32_t p = 0; p < rs->n_params; p++) {
        if (!sw_param_is_read(rs, p, false))
            sw_diag_add(diag, SW_WARNING, rs->param[p].at, _("no rule uses the parameter %.*s"),
                        SW_STR_ARG(rs->param[p].name));
    }
}

/* ---- names of unknown areas --------------------------------------------------------------- */

/* A place in a file that names areas. */
struct area_check {
    const struct sw_registry *registry;
    struct sw_place at;
    struct sw_diag *diag;
};

/* Warns unless an area has this name. `ctx` is a struct area_check. */
static void check_area_name(void *ctx, struct sw_str name)
{
    const struct area_check *c = ctx;
    const struct sw_registry *r = c->registry;
    struct sw_arena arena = {0};
    struct sw_str *names = SW_ARENA_ARRAY(&arena, struct sw_str, r->area_code.count);
    struct sw_str near;
    bool is_known = false;

    for (uint32_t a = 0; a < r->area_code.count; a++) {
        names[a] = sw_area_is_removed(r, a) ? SW_STR("") : sw_area_name(r, r->area[a].is);
        is_known |= sw_str_eq(names[a], name);
    }
    near = sw_str_nearest(name, names, r->area_code.count);
    if (!is_known && near.n > 0)
        sw_diag_add(c->diag, SW_WARNING, c->at,
                    _("no area is called %.*s, so this changes nothing; did you mean %.*s?"),
                    SW_STR_ARG(name), SW_STR_ARG(near));
    else if (!is_known)
        sw_diag_add(c->diag, SW_WARNING, c->at,
                    _("no area is called %.*s, so this changes nothing"), SW_STR_ARG(name));
    sw_arena_free(&arena);
}

void sw_check_areas(const struct sw_ruleset *rs, const struct sw_registry *r, struct sw_diag *diag)
{
    if (r->area_code.count == 0)
        return;
    for (const struct sw_rule *rule = rs->rule; rule < rs->rule + rs->n_rules; rule++) {
        struct area_check c = {r, sw_yaml_at(rule->source, "when"), diag};
        const bool is_area = rule->subject != OF_HOUSEHOLD;

        sw_prog_compared_texts(rule->when, BANK_HOUSEHOLD,
                               is_area ? AREA_NAME : rs->fact[FACT_TOWNSHIP], check_area_name, &c);
        if (!is_area)
            sw_prog_compared_texts(rule->when, BANK_HOUSEHOLD, rs->fact[FACT_VILLAGE],
                                   check_area_name, &c);
    }
}
