/* claim_rules.c - checks and compiles the rules that give claims. They have no hits, so they cannot
 * use anything that depends on one. engine/benefits/claims.c evaluates them. */
#include "base/text/i18n.h"
#include "base/text/word_list.h"
#include "claim_rules_internal.h"
#include "core/rules/rules_internal.h"

/* ---- keys --------------------------------------------------------------------------------- */

static bool may_have(const struct sw_rule *r, const char *key)
{
    static const char *const of_all[] = {"rule",    "label", "kind",    "let",     "when",
                                         "message", "from",  "until",   "enabled", "source",
                                         "tests",   "help",  "only_if", NULL};
    static const char *const of_claims[] = {"each", "office", NULL};
    static const char *const of_benefits[] = {"paid_in", "receives",     "bring",
                                              "measure", "without_list", NULL};

    if (sw_word_is_among(sw_str(key), of_benefits))
        return r->kind == RULE_BENEFIT;
    return sw_word_is_among(sw_str(key), of_all) ||
           sw_word_is_among(sw_str(key), of_claims) == sw_rule_is_claim(r);
}

bool sw_check_keys_of_kind(const struct sw_rule *r, struct sw_diag *diag)
{
    const size_t errors = diag->errors;

    for (size_t i = 0; i < sw_rule_keys.n; i++) {
        const char *key = sw_rule_keys.key[i].name;
        const struct sw_yaml *y = sw_yaml_get(r->source, key);

        if (y != NULL && !may_have(r, key))
            sw_diag_add(diag, SW_ERROR, y->key_at,
                        _("%s: is not for a rule of kind: %s; take it out or change the kind"), key,
                        sw_rule_kind_names[r->kind]);
    }
    return diag->errors == errors;
}

/* Looks up the payer's list. Its rows must replace one another, or nobody could ever leave it. */
static void read_paid_in(const struct sw_ruleset *rs, struct sw_rule *r, const struct sw_yaml *y,
                         struct sw_diag *diag)
{
    const struct sw_stream *st = sw_schema_stream(rs->schema, y->text);

    if (st == NULL || st->facts || st->scope == SW_AREA || st->replaces == SW_REPLACES_NONE)
        sw_diag_add(diag, SW_ERROR, y->at,
                    _("paid_in: %.*s is no list; name an event of households in schema.yaml that "
                      "has replaces:"),
                    SW_STR_ARG(y->text));
    else if (r->each_member && sw_stream_person(st) == SW_NONE)
        sw_diag_add(diag, SW_ERROR, y->at,
                    _("paid_in: %.*s names no person, which each: member needs"),
                    SW_STR_ARG(y->text));
    else
        r->paid_in = st->id;
}

static void check_measure(const struct sw_workflow *l, const struct sw_yaml *y,
                          struct sw_diag *diag)
{
    struct sw_str names[WORKFLOW_MEASURES];
    struct sw_str labels[WORKFLOW_MEASURES];

    for (size_t i = 0; i < l->n_measures; i++) {
        names[i] = l->measure[i].name;
        labels[i] = l->measure[i].label;
    }
    sw_find_name(y, _("cases.yaml has no measure"), names, labels, l->n_measures, diag);
}

static void read_benefit(const struct sw_ruleset *rs, struct sw_rule *r, struct sw_diag *diag)
{
    const struct sw_yaml *paid_in = sw_yaml_get(r->source, "paid_in");

    if (paid_in == NULL && sw_yaml_get(r->source, "receives") == NULL)
        sw_diag_add(diag, SW_ERROR, sw_rule_at(r),
                    _("%.*s needs paid_in: or receives:, to know who has the benefit already"),
                    SW_STR_ARG(r->name));
    if (paid_in != NULL && paid_in->kind == SW_YSCALAR)
        read_paid_in(rs, r, paid_in, diag);
    if (r->measure.n > 0)
        check_measure(rs->workflow, sw_yaml_get(r->source, "measure"), diag);
    else
        r->measure = SW_STR("other");
}

/* ---- expressions -------------------------------------------------------------------------- */

/* Reports the names in the rule's expression `key` that have no value when a claim is computed. */
static void check_names(struct sw_ruleset *rs, const struct sw_rule *r, const char *key,
                        const struct sw_prog *p, struct sw_diag *diag)
{
    const struct sw_yaml *y = sw_yaml_get(r->source, key);
    const uint32_t *used;

    if (p == NULL)
        return;
    if (!r->each_member && sw_prog_vars(p, BANK_MEMBER, &used) > 0)
        sw_diag_add(diag, SW_ERROR, y->at, _("%s: reads member.…, so the rule needs each: member"),
                    key);
    if (sw_prog_rules(p, &used) > 0 || sw_prog_vars(p, BANK_CASE, &used) > 0 ||
        sw_prog_reads_var(p, BANK_HOUSEHOLD, SLOT_REFERRALS))
        sw_diag_add(diag, SW_ERROR, y->at,
                    _("%s: a claim cannot read fired(), case.… or overdue_referrals; use facts, "
                      "events and macros"),
                    key);
    rs->uses_members |= r->each_member || sw_prog_reads_var(p, BANK_HOUSEHOLD, SLOT_MEMBERS);
}

void sw_load_claims(struct sw_ruleset *rs, struct sw_diag *diag)
{
    for (struct sw_rule *r = rs->rule; r < rs->rule + rs->n_rules; r++) {
        if (!sw_rule_is_claim(r) || !sw_check_keys_of_kind(r, diag))
            continue;
        if (sw_yaml_get(r->source, "source") == NULL)
            sw_diag_add(diag, SW_ERROR, sw_rule_at(r),
                        _("%.*s needs source:, the document that gives the claim"),
                        SW_STR_ARG(r->name));
        if (r->each_member && rs->schema->persons == NULL)
            sw_diag_add(diag, SW_ERROR, sw_yaml_at(r->source, "each"),
                        _("each: member needs the section person: in schema.yaml"));
        if (r->kind == RULE_BENEFIT)
            read_benefit(rs, r, diag);
        sw_compile_rule(rs, r, diag);
        check_names(rs, r, "when", r->when, diag);
        check_names(rs, r, "receives", r->receives, diag);
        check_names(rs, r, "without_list", r->without_list, diag);
        check_names(rs, r, "message", r->message, diag);
    }
}
