/* ruleset_order.c - sorts the rules so that each comes after those it refers to with fired(), and
 * builds the index from streams to rules. */
#include "base/text/i18n.h"
#include "core/model/register/facts.h"
#include "core/rules/rules_internal.h"

enum mark { UNSEEN, UNDER_WAY, PLACED };

/* Adds to `out` the rules whose results `r` reads with fired(), and which must therefore be
 * evaluated before it.
 *
 * References in the rule's `again.more` expression are left out, because it is evaluated after all
 * rules. Including them would also stop the rules that it reads from raising alerts of their own
 * (see `is_summand`). */
static void referenced_rules(const struct sw_rule *r, struct sw_rule_set *out)
{
    const struct sw_prog *progs[] = {r->when, r->clear, r->score, r->message};

    for (size_t p = 0; p < SW_COUNTOF(progs); p++) {
        const uint32_t *index = NULL;
        size_t n = progs[p] == NULL ? 0 : sw_prog_rules(progs[p], &index);

        for (size_t i = 0; i < n; i++)
            sw_rules_add(out, index[i]);
    }
}

/* Appends a rule to rs->order after its dependencies (a depth-first topological sort), and reports
 * cycles. */
static void place(struct sw_ruleset *rs, uint32_t rule, enum mark *mark, size_t *n,
                  struct sw_diag *diag)
{
    struct sw_rule_set asked = {0};

    if (mark[rule] == UNDER_WAY)
        sw_diag_add(diag, SW_ERROR, sw_rule_at(&rs->rule[rule]),
                    _("%.*s asks about itself with fired(), perhaps through other rules"),
                    SW_STR_ARG(rs->rule[rule].name));
    if (mark[rule] != UNSEEN)
        return;
    mark[rule] = UNDER_WAY;
    referenced_rules(&rs->rule[rule], &asked);
    for (uint32_t k = 0; k < rs->n_rules; k++) {
        if (!sw_rules_has(&asked, k))
            continue;
        if (sw_rule_is_claim(&rs->rule[k]))
            sw_diag_add(diag, SW_ERROR, sw_rule_at(&rs->rule[rule]),
                        _("%.*s asks about %.*s, which gives claims and never fires; let them "
                          "share a macro"),
                        SW_STR_ARG(rs->rule[rule].name), SW_STR_ARG(rs->rule[k].name));
        place(rs, k, mark, n, diag);
    }
    mark[rule] = PLACED;
    rs->rank[rule] = (uint16_t)*n;
    rs->order[(*n)++] = rule;
}

/* Computes for each rule the rules that it depends on through fired() (rs->needs) and those that
 * depend on it (rs->askers), directly or indirectly. Each rule is in its own sets. */
static void index_references(struct sw_ruleset *rs)
{
    rs->needs = SW_ARENA_ARRAY(&rs->arena, struct sw_rule_set, rs->n_rules + 1);
    rs->askers = SW_ARENA_ARRAY(&rs->arena, struct sw_rule_set, rs->n_rules + 1);
    for (size_t k = 0; k < rs->n_rules; k++) {
        uint32_t rule = rs->order[k];
        struct sw_rule_set asked = {0};

        referenced_rules(&rs->rule[rule], &asked);
        sw_rules_add(&rs->needs[rule], rule);
        for (uint32_t i = 0; i < rs->n_rules; i++) {
            if (sw_rules_has(&asked, i))
                sw_rules_add_all(&rs->needs[rule], &rs->needs[i]);
        }
        for (uint32_t i = 0; i < rs->n_rules; i++) {
            if (sw_rules_has(&rs->needs[rule], i))
                sw_rules_add(&rs->askers[i], rule);
        }
    }
}

void sw_sort_rules(struct sw_ruleset *rs, struct sw_diag *diag)
{
    size_t n = 0;
    enum mark *mark = SW_ARENA_ARRAY(&rs->arena, enum mark, rs->n_rules + 1);

    rs->order = SW_ARENA_ARRAY(&rs->arena, uint32_t, rs->n_rules + 1);
    for (uint32_t i = 0; i < rs->n_rules; i++)
        place(rs, i, mark, &n, diag);
    index_references(rs);
}

/* ---- index from streams to rules ---------------------------------------------------------- */

/* Records in `by_stream` that a new event of any stream that rule `r` reads requires evaluating the
 * rules in `askers` again. These are `r` itself and the rules that depend on its result. */
static void add_streams(struct sw_rule_set *by_stream, const struct sw_rule *r,
                        const struct sw_rule_set *askers)
{
    const struct sw_prog *progs[] = {r->when, r->clear, r->score, r->again};

    for (size_t p = 0; p < SW_COUNTOF(progs); p++) {
        const uint16_t *ids = NULL;
        size_t n = progs[p] == NULL ? 0 : sw_prog_streams(progs[p], &ids);

        for (size_t k = 0; k < n; k++)
            sw_rules_add_all(&by_stream[ids[k]], askers);
    }
}

bool sw_prog_reads_var(const struct sw_prog *p, unsigned bank, uint32_t slot)
{
    const uint32_t *slots = NULL;
    size_t n = p == NULL ? 0 : sw_prog_vars(p, bank, &slots);

    for (size_t i = 0; i < n; i++) {
        if (slots[i] == slot)
            return true;
    }
    return false;
}

/* Returns true if any household expression of the rule reads this fact, or `members`. */
static bool reads_slot(const struct sw_rule *r, uint32_t slot)
{
    const struct sw_prog *progs[] = {r->when, r->clear, r->score, r->again, r->message};
    size_t n_progs = r->subject == OF_HOUSEHOLD ? SW_COUNTOF(progs) : 0;

    for (size_t p = 0; p < n_progs; p++) {
        if (sw_prog_reads_var(progs[p], BANK_HOUSEHOLD, slot))
            return true;
    }
    return false;
}

/* Appends to the `n` entries of `wait` the feeds that are expected to report regularly, and whose
 * missing events could make the condition `when` true. Returns the new number of entries. */
static size_t add_feeds(const struct sw_schema *s, const struct sw_prog *when,
                        struct sw_awaited *wait, size_t n)
{
    const uint32_t *pairs = NULL;

    for (size_t i = 0, n_pairs = sw_prog_absence_pairs(when, &pairs); i < n_pairs; i++) {
        uint32_t f = s->streams[pairs[i] & UINT16_MAX].feed_number;
        uint16_t of = (uint16_t)(pairs[i] >> 16);
        size_t k = 0;

        while (k < n && (wait[k].feed != f || wait[k].of != of))
            k++;
        if (k == n && s->feeds[f].period > 0)
            wait[n++] = (struct sw_awaited){f, of};
    }
    return n;
}

/* Sets the feeds that a rule waits for: its own, and those of the rules whose points it adds up. */
static void find_feeds(struct sw_ruleset *rs, uint32_t rule)
{
    struct sw_awaited *wait;
    const uint32_t *pairs;
    size_t capacity = 1, n = 0;

    for (uint32_t k = 0; k < rs->n_rules; k++)
        capacity +=
            sw_rules_has(&rs->needs[rule], k) ? sw_prog_absence_pairs(rs->rule[k].when, &pairs) : 0;
    wait = SW_ARENA_ARRAY(&rs->arena, struct sw_awaited, capacity);
    for (uint32_t k = 0; k < rs->n_rules; k++) {
        if (k == rule || (sw_rules_has(&rs->needs[rule], k) && rs->rule[k].score != NULL))
            n = add_feeds(rs->schema, rs->rule[k].when, wait, n);
    }
    wait[n].feed = SW_NONE;
    rs->rule[rule].waits_for = wait;
}

/* Arranges for a rule that reads a household's list of `members` to be evaluated again after each
 * event that removes a member, such as a death, or sets a member's fact. */
static void index_members(struct sw_ruleset *rs, uint32_t rule)
{
    rs->uses_members = true;
    for (size_t st = 1; st < rs->schema->n_streams; st++) {
        if (rs->schema->streams[st].leaves || rs->schema->streams[st].sets == rs->schema->persons)
            sw_rules_add_all(&rs->by_stream[st], &rs->askers[rule]);
    }
}

/* Arranges for a rule that reads `overdue_referrals` to be evaluated again after a referral or a
 * change of members. Other events reach it only if sw_referrals_are_followed(). */
static void index_referrals(struct sw_ruleset *rs, uint32_t rule)
{
    index_members(rs, rule);
    sw_rules_add_all(&rs->by_stream[rs->referral], &rs->askers[rule]);
}

/* Arranges for a rule to be evaluated again after each event that sets a fact which it reads. */
static void index_setters(struct sw_ruleset *rs, uint32_t rule)
{
    const struct sw_rule *r = &rs->rule[rule];

    for (const struct sw_setter *s = rs->schema->streams[SW_FACTS].setters; s != NULL;
         s = s->next) {
        if (!reads_slot(r, s->fact))
            continue;
        sw_rules_add_all(&rs->by_stream[s->events->id], &rs->askers[rule]);
    }
}

/* Arranges for the rules that read a benefit or condition to be evaluated again after each event
 * that can begin or end it. */
static void index_periods(const struct sw_schema *s, struct sw_rule_set *by_stream)
{
    for (const struct sw_stream *st = s->streams; st < s->streams + s->n_streams; st++) {
        for (size_t i = 1; st->while_member && i < s->n_streams; i++) {
            if (s->streams[i].leaves || i == st->changed_by.grant || i == st->changed_by.stop)
                sw_rules_add_all(&by_stream[i], &by_stream[st->id]);
        }
    }
}

void sw_index_rules(struct sw_ruleset *rs)
{
    static const struct sw_awaited no_feed = {.feed = SW_NONE};

    rs->by_stream = SW_ARENA_ARRAY(&rs->arena, struct sw_rule_set, rs->schema->n_streams);
    rs->area_by_stream = SW_ARENA_ARRAY(&rs->arena, struct sw_rule_set, rs->schema->n_streams);
    for (uint32_t i = 0; i < rs->n_rules; i++) {
        struct sw_rule *r = &rs->rule[i];
        const uint16_t *streams;

        if (sw_rule_is_claim(r)) {
            sw_rules_add(&rs->claims, i);
            r->waits_for = &no_feed;
            continue;
        }
        sw_rules_add(&rs->of[r->subject], i);
        add_streams(r->subject == OF_HOUSEHOLD ? rs->by_stream : rs->area_by_stream, r,
                    &rs->askers[i]);
        find_feeds(rs, i);
        for (uint32_t k = 0; k < rs->n_rules && (r->hard == 0 || r->score == NULL); k++)
            r->is_summand |=
                r->again == NULL && rs->rule[k].again != NULL && sw_rules_has(&rs->askers[i], k);
        r->is_survey = r->question.n > 0 && sw_prog_streams(r->when, &streams) == 0;
        r->needs_events = sw_prog_needs_events(r->when);
        r->needs_params = sw_prog_needs_bank(r->when, BANK_PARAMS);
        index_setters(rs, i);
        if (reads_slot(r, SLOT_MEMBERS))
            index_members(rs, i);
        if (rs->referral != 0 && reads_slot(r, SLOT_REFERRALS))
            index_referrals(rs, i);
    }
    index_periods(rs->schema, rs->by_stream);
    index_periods(rs->schema, rs->area_by_stream);
}

/* Checks whether the rule raises alerts and names its category. A line on the sum of all costs
 * (`again`) does not count, because it reads events of every kind. */
static bool is_typical(const struct sw_rule *r)
{
    return !r->task && !sw_rule_is_claim(r) && r->again == NULL &&
           sw_yaml_get(r->source, "category") != NULL;
}

void sw_infer_categories(struct sw_ruleset *rs)
{
    for (struct sw_rule *r = rs->rule; r < rs->rule + rs->n_rules; r++) {
        if (r->task || sw_rule_is_claim(r) || sw_yaml_get(r->source, "category") != NULL)
            continue;
        for (const struct sw_rule *other = rs->rule; other < rs->rule + rs->n_rules; other++) {
            if (is_typical(other) && sw_rules_share_stream(r, other)) {
                r->category = other->category;
                break;
            }
        }
    }
}

bool sw_rules_share_stream(const struct sw_rule *a, const struct sw_rule *b)
{
    const uint16_t *streams;

    for (size_t i = sw_prog_streams(a->when, &streams); i-- > 0;) {
        if (sw_prog_reads_stream(b->when, streams[i]))
            return true;
    }
    return false;
}

bool sw_prog_reads_stream(const struct sw_prog *p, uint32_t stream)
{
    const uint16_t *ids;
    size_t n = sw_prog_streams(p, &ids);

    for (size_t i = 0; i < n; i++) {
        if (ids[i] == stream)
            return true;
    }
    return false;
}
