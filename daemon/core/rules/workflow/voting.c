/* voting.c - loads the voting policy, and finds the row that applies; see voting.h. */
#include "base/text/i18n.h"
#include "base/text/number.h"
#include "core/rules/rules_internal.h"

const struct sw_voting sw_default_voting = {.again = 1};

/* ---- loading ------------------------------------------------------------------------------ */

static const char *const findings[] = {"any", "copes", "visit", NULL};

static const struct sw_key row[] = {
    {"rule_ask", N_("match only if the case's rules have this `ask` setting"), SW_INT(1, 3),
     SW_INTO(sw_quorum, rule_ask)},
    {"after",
     N_("match only after an earlier finding: copes, if anybody has said that the household can "
        "cope; visit, if a visit found so and only the same causes have grown since"),
     SW_WORD(findings), SW_INTO(sw_quorum, after)},
    {"only_sums", N_("true: match only if the case's new causes are all rules with `again`"),
     SW_BOOL, SW_INTO(sw_quorum, only_sums)},
    {"below", N_("match only if the household's weighted points are below this"),
     SW_NUMBER(1, 1000), SW_INTO(sw_quorum, below)},
    {"visit", N_("\"cannot cope\" votes that send somebody; 0 to visit without asking"),
     SW_INT(0, ASKED_MAX), SW_INTO(sw_quorum, visit), SW_MUST},
};
static const struct sw_keys row_keys = {SW_TABLE("voting_row", row)};

static const struct sw_keys weights = {SW_EACH("voting_weights", SW_NUMBER(0, 10))};

static const struct sw_key growth[] = {
    {"times", N_("at least this many times the weighted points at the visit"), SW_NUMBER(1, 100),
     SW_INTO(sw_voting, outgrown_times), SW_MUST},
    {"points", N_("and at least this many weighted points more"), SW_NUMBER(1, 1000),
     SW_INTO(sw_voting, outgrown_points), SW_MUST},
};
static const struct sw_keys outgrown = {SW_TABLE("voting_outgrown", growth)};

static const struct sw_key policy_keys[] = {
    {"again", N_("at the lowest level, multiplies the points after which a rule asks again"),
     SW_NUMBER(0.1, 100), SW_INTO(sw_voting, again), .usual = "1"},
    {"outgrown", N_("the growth since the last visit after which earlier findings no longer count"),
     SW_MAP(outgrown)},
    {"weights", N_("factors for the points of some categories, as `below` counts them"),
     SW_MAP(weights)},
    {"votes", N_("the votes that decide a case; the first matching row applies"),
     SW_LIST(SW_MAP(row_keys), SW_LATER), SW_MUST},
};
const struct sw_keys sw_voting_keys = {SW_TABLE("voting_policy", policy_keys)};

static void load_weights(struct sw_ruleset *rs, struct sw_voting *v, const struct sw_yaml *map,
                         struct sw_diag *diag)
{
    v->weight = SW_ARENA_ARRAY(&rs->arena, double, CATEGORIES_MAX + 1);
    for (size_t i = 0; i <= CATEGORIES_MAX; i++)
        v->weight[i] = 1;
    for (const struct sw_yaml *y = map->first; y != NULL; y = y->next) {
        const struct sw_yaml name = {.kind = SW_YSCALAR, .text = y->key, .at = y->key_at};
        int64_t category = sw_find_category(rs, &name, diag);
        double factor;

        if (category >= 0 && sw_double_parse(y->text, &factor))
            v->weight[category] = factor;
    }
}

static void load_policy(struct sw_ruleset *rs, const struct sw_yaml *y, struct sw_diag *diag)
{
    struct sw_voting *v = SW_ARENA_NEW(&rs->arena, struct sw_voting);
    const struct sw_yaml *rows = sw_yaml_get(y, "votes");

    rs->voting = v;
    if (!sw_keys_read(&sw_voting_keys, y, v, diag))
        return;
    if (sw_yaml_get(y, "weights") != NULL)
        load_weights(rs, v, sw_yaml_get(y, "weights"), diag);
    v->row = SW_ARENA_ARRAY(&rs->arena, struct sw_quorum, rows->count + 1);
    for (const struct sw_yaml *r = rows->first; r != NULL; r = r->next)
        sw_keys_read(&row_keys, r, &v->row[v->n++], diag);
}

void sw_load_voting(struct sw_ruleset *rs, const struct sw_yaml *root, struct sw_diag *diag)
{
    const struct sw_yaml *y = sw_yaml_get(root, "voting");

    if (y == NULL)
        return;
    if (rs->voting != &sw_default_voting)
        sw_diag_add(diag, SW_ERROR, y->key_at, _("voting: is in another file already"));
    else
        load_policy(rs, y, diag);
}

/* ---- the row for a case ------------------------------------------------------------------- */

bool sw_has_outgrown_visit(const struct sw_voting *policy, const struct sw_voting_case *c)
{
    return policy != NULL && policy->outgrown_times > 0 && c->was_seen &&
           c->points >= c->seen_points * policy->outgrown_times &&
           c->points >= c->seen_points + policy->outgrown_points;
}

int32_t sw_votes_for_visit(const struct sw_voting *policy, const struct sw_voting_case *c)
{
    enum sw_earlier_finding earlier =
        sw_has_outgrown_visit(policy, c) ? EARLIER_NOTHING : c->earlier;

    if (c->is_serious || c->rule_ask == 0)
        return 0;
    for (size_t i = 0; policy != NULL && i < policy->n; i++) {
        const struct sw_quorum *q = &policy->row[i];

        if ((q->rule_ask == 0 || q->rule_ask == c->rule_ask) && q->after <= earlier &&
            (!q->only_sums || c->has_only_sums) && (q->below == 0 || c->points < q->below))
            return q->visit;
    }
    return 1;
}
