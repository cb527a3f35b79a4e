/* conditions.c - loads the expressions that cases.yaml names under `if` and `requires`. */
#include "base/text/i18n.h"
#include "core/rules/rules_internal.h"

void sw_name_conditions(struct sw_workflow *l, const struct sw_yaml *map, struct sw_diag *diag)
{
    for (const struct sw_yaml *y = map == NULL ? NULL : map->first; y != NULL; y = y->next) {
        struct sw_workflow_condition c = {.name = y->key, .label = y->key, .source = y};

        if (l->n_conditions == CONDITIONS_MAX) {
            sw_diag_add(diag, SW_ERROR, y->key_at, _("more than %d conditions"), CONDITIONS_MAX);
            return;
        }
        sw_keys_read(&sw_workflow_condition_keys, y, &c, diag);
        l->condition[l->n_conditions++] = c;
    }
}

uint8_t sw_condition_named(const struct sw_workflow *l, const struct sw_yaml *y,
                           struct sw_diag *diag)
{
    struct sw_str names[CONDITIONS_MAX] = {{0}}, labels[CONDITIONS_MAX] = {{0}};
    int64_t found;

    for (size_t i = 0; i < l->n_conditions; i++) {
        names[i] = l->condition[i].name;
        labels[i] = l->condition[i].label;
    }
    found = sw_find_name(y, _("`conditions` has no entry"), names, labels, l->n_conditions, diag);
    return found < 0 ? 0 : (uint8_t)found;
}

static void declare_case(struct sw_lang *lang)
{
    static const struct {
        const char *name, *label;
        enum sw_kind kind;
    } vars[CASE_SLOTS] = {
        [SLOT_CASE_MONITORED] = {"case.monitored", "已纳入监测", SW_KBOOL},
        [SLOT_CASE_SINCE] = {"case.since", "纳入监测的日期", SW_KDATE},
        [SLOT_CASE_HELPED] = {"case.helped", "立案或纳入监测以来落实过措施", SW_KBOOL},
        [SLOT_CASE_SERIOUS] = {"case.serious", "现在是橙色或红色", SW_KBOOL},
        [SLOT_CASE_IS_HOUSEHOLD] = {"case.is_household", "是农户的个案", SW_KBOOL},
        [SLOT_CASE_NEW_ALERT] = {"case.new_alert", "有新的预警等着入户", SW_KBOOL},
    };

    for (uint32_t i = 0; i < CASE_SLOTS; i++)
        sw_lang_var(lang, sw_str(vars[i].name), sw_type_of(lang, vars[i].kind), BANK_CASE, i, false,
                    sw_str(vars[i].label), SW_STR(""));
}

static void compile(struct sw_ruleset *rs, struct sw_workflow_condition *c, struct sw_diag *diag)
{
    const struct sw_yaml *when = sw_yaml_get(c->source, "when");
    const uint32_t *rules = NULL;

    c->when = sw_lang_compile(rs->lang, sw_text_of(when), sw_type_of(rs->lang, SW_KBOOL), diag);
    c->unmet = sw_lang_template(rs->lang, sw_text_of(sw_yaml_get(c->source, "unmet")), diag);
    rs->uses_members |= sw_prog_reads_var(c->when, BANK_HOUSEHOLD, SLOT_MEMBERS) ||
                        sw_prog_reads_var(c->unmet, BANK_HOUSEHOLD, SLOT_MEMBERS);
    /* A claim has no hit, so `!fired("standing_house")` would let every household pass. */
    for (size_t i = c->when == NULL ? 0 : sw_prog_rules(c->when, &rules); i-- > 0;) {
        if (sw_rule_is_claim(&rs->rule[rules[i]]))
            sw_diag_add(diag, SW_ERROR, when->at,
                        _("%.*s never fires: use its expression or macro in this condition"),
                        SW_STR_ARG(rs->rule[rules[i]].name));
    }
}

void sw_compile_conditions(struct sw_ruleset *rs, bool is_built_in, struct sw_diag *diag)
{
    struct sw_diag ignored = {0};

    declare_case(rs->lang);
    for (size_t i = 0; i < rs->workflow->n_conditions; i++)
        compile(rs, &rs->workflow->condition[i], is_built_in ? &ignored : diag);
    sw_diag_free(&ignored);
}
