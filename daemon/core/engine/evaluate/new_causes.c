/* new_causes.c - decides which hits call for a new alert, and when an answer that a household can
 * cope expires. */
#include "core/engine/evaluate/evaluation_internal.h"
#include "core/rules/voting.h"
#include <math.h>

bool sw_answer_holds(const struct sw_engine *e, uint32_t subject)
{
    size_t n;
    const struct sw_hit *hits = sw_hits(e, subject, &n);

    if (sw_subject_of(e, subject)->coping_since == SW_DAY_NEVER)
        return false;
    for (size_t i = 0; i < n; i++) {
        if (sw_is_cause(e, &hits[i]) && e->rules->rule[hits[i].rule].again_after > 0)
            return true;
    }
    return false;
}

double sw_weighted_score(const struct sw_engine *e, uint32_t subject)
{
    const double *weight = e->rules->voting->weight;
    double points = 0;
    size_t n;
    const struct sw_hit *hits = sw_hits(e, subject, &n);

    if (weight == NULL)
        return sw_score(e, subject);
    for (const struct sw_hit *h = hits; h < SW_ARRAY_END(hits, n); h++) {
        if (sw_hit_counts(h))
            points += h->score * weight[e->rules->rule[h->rule].category];
    }
    return points;
}

int32_t sw_weighted_hundredths(const struct sw_engine *e, uint32_t subject)
{
    return (int32_t)lround(fmin(sw_weighted_score(e, subject), 1e6) * 100);
}

/* Checks whether the answer that the household can cope has expired for the rule `r`. It expires
 * after the rule's `again.after` days, or once the weighted score has grown by its `again.more`
 * points. At the lowest level, the voting policy may ask for a multiple of those. */
static bool is_more(struct evaluation *j, const struct sw_subject *st, const struct sw_rule *r)
{
    sw_day old = st->coping_since + r->again_after;
    struct sw_value more;

    if (j->e->today >= old)
        return true;
    due_by(j, old);
    if (r->again == NULL)
        return false;
    more = value_of(j, r, EXPRESSION_AGAIN, r->again);
    /* The expression just evaluated gives the number of extra points that make a "can cope" answer
     * expire. Evaluate the subject again on the first day on which time alone may change its
     * value. */
    due_by(j, j->frame->horizon);
    if (more.kind != SW_KDOUBLE)
        return false;
    if (r->hard <= 1 && !sw_is_area(j->subject))
        more.d *= j->e->rules->voting->again;
    return st->spent >= round(more.d * 100);
}

void sw_note_spent(struct evaluation *j, const struct sw_occasion *why, int32_t before)
{
    /* sw_evaluate_subject() has already marked the subject for saving, so it can be changed
     * here. */
    struct sw_subject *st = sw_subject_of(j->e, j->subject);
    double more;

    if (st->coping_since == SW_DAY_NEVER ||
        (j->by_time && j->e->evaluator->rules_since == j->e->today))
        return;
    more = sw_weighted_hundredths(j->e, j->subject) - before;
    if (more > 0 || why->removal != REMOVAL_NONE)
        st->spent = (int32_t)fmin(fmax(0, st->spent + more), 1e8);
}

/* Checks whether people were alerted to a higher line than that of `r`, which also has
 * `again.more`. The highest line alone then says when an answer expires. */
static bool has_higher_line(const struct evaluation *j, const struct sw_rule *r)
{
    size_t n;
    const struct sw_hit *hits = sw_hits(j->e, j->subject, &n);

    for (size_t i = 0; i < n && r->again != NULL; i++) {
        const struct sw_rule *other = &j->e->rules->rule[hits[i].rule];

        if (sw_is_cause(j->e, &hits[i]) && hits[i].since <= hits[i].noted && other->again != NULL &&
            other->hard > r->hard)
            return true;
    }
    return false;
}

/* Checks whether the subject has left the county. A departure covers small further costs as a
 * finding does, but no new line and no large cost, since nobody need have seen the family. */
static bool has_departed(const struct evaluation *j)
{
    return !sw_is_area(j->subject) &&
           j->e->registry.household[j->subject].standing.ended == SW_END_MOVED_AWAY;
}

/* Checks whether a hit calls for a new alert: it is in effect, and people have not been notified of
 * it. A hit that ended and began again does so once the level's `cooldown` days have passed.
 * `copes` means that an answer that the household can cope is still on record. */
static bool is_news(struct evaluation *j, const struct sw_subject *st, const struct sw_hit *h,
                    bool copes)
{
    const struct sw_rule *r = &j->e->rules->rule[h->rule];
    int32_t cooldown = j->e->rules->level[st->level].cooldown;

    if (!sw_is_cause(j->e, h))
        return false;
    if (r->hard == 0 && r->is_summand)
        /* This rule only contributes to another rule that adds up several rules. That other rule
         * raises the alert, and this one raises none by itself. */
        return false;
    if ((r->each_time || (copes && has_departed(j))) && sw_rules_has(&j->begun, h->rule))
        return true;
    /* An answer about an area does not cover a trouble that has begun since. */
    if (copes && r->question.n > 0 && r->again_after > 0 && h->since > h->noted)
        return true;
    if (copes && r->again_after > 0)
        return !has_higher_line(j, r) && is_more(j, st, r);
    if (r->question.n > 0 && r->again_after > 0)
        due_by(j,
               j->e->today + 1); /* so that an open case can repeat the question when it is due */
    /* A supervisor discarded this hit's alert. Raise it again if the subject is above the lowest
     * level and has no open case. */
    if (h->noted == SW_DAY_NEVER)
        return st->level > 1 && sw_open_case(j->e, j->subject) == SW_NONE;
    if (h->noted == 0 || h->since <= h->noted)
        return h->noted == 0;
    if (j->e->today - h->noted < cooldown)
        due_by(j, h->noted + cooldown);
    return j->e->today - h->noted >= cooldown;
}

/* Checks whether this event alone has added as many points as would make an orange or red cause
 * alert again (`again.more`). Such a cost is news even if the sum passes no further line. */
static bool has_large_cost(struct evaluation *j)
{
    size_t n;
    const struct sw_hit *hits = sw_hits(j->e, j->subject, &n);

    if (j->gain == 0 || j->read_new == NULL || !sw_rules_has(j->read_new, j->cost_rule))
        return false;
    for (size_t i = 0; i < n; i++) {
        const struct sw_rule *r = &j->e->rules->rule[hits[i].rule];
        struct sw_value more;

        if (r->again == NULL || !sw_level_is_serious(j->e, r->hard) || !sw_is_cause(j->e, &hits[i]))
            continue;
        more = value_of(j, r, EXPRESSION_AGAIN, r->again);
        if (more.kind == SW_KDOUBLE && j->gain >= more.d)
            return true;
    }
    return false;
}

void sw_find_new_causes(struct evaluation *j, bool by_time)
{
    const struct sw_engine *e = j->e;
    const struct sw_subject *st = sw_subject_of(e, j->subject);
    size_t n;
    const struct sw_hit *hits = sw_hits(e, j->subject, &n);
    bool copes = sw_answer_holds(e, j->subject);
    bool real = !by_time;

    if (st->level == 0)
        return;
    for (size_t i = 0; i < n; i++) {
        if (!is_news(j, st, &hits[i], copes))
            continue;
        j->found.new_cause = true;
        real = real || !sw_by_standard(e, j->subject, hits[i].rule);
    }
    j->found.cost_rule = j->cost_rule;
    j->found.has_more_points = j->gain > 0;
    j->found.has_large_cost = has_large_cost(j);
    j->found.new_cause |= j->found.has_large_cost && (st->has_open_case ? !copes : has_departed(j));
    j->found.by_standard = !real && !j->found.has_large_cost;
}
