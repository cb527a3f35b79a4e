/* deadline.c - computes the deadline of a case: that of its level or workflow state, or a shorter
 * one set by a rule that holds for its subject. */
#include "engine/cases/cases.h"

/* Checks whether the hit is new to the subject's case: it began after the day on which the case
 * last recorded it. */
static bool is_news(const struct sw_hit *h)
{
    return h->noted < h->since;
}

/* Returns the deadline for a subject's case: `due`, or an earlier one if a rule that holds for the
 * subject has its own time limit, which is counted from `from`. If `news` is set, only rules that
 * are new to the case are considered. Sets *rule to the rule whose deadline is returned, or to
 * SW_NONE. */
static struct sw_until nearest(const struct sw_engine *e, uint32_t subject, bool news, sw_time from,
                               struct sw_until due, uint32_t *rule)
{
    sw_day last = from < e->now ? sw_local_day(e, from) : SW_DAY_NEVER;
    size_t n;
    const struct sw_hit *hits = sw_hits(e, subject, &n);

    *rule = SW_NONE;
    for (size_t i = 0; i < n; i++) {
        const struct sw_rule *r = &e->rules->rule[hits[i].rule];
        struct sw_until own;

        if (!sw_is_cause(e, &hits[i]) || !sw_term_is_set(&r->deadline) || hits[i].since > last ||
            (news && !is_news(&hits[i])))
            continue;
        own = sw_term_end(e->rules, &r->deadline, from);
        if (due.at > 0 && own.at >= due.at)
            continue;
        due = own;
        *rule = hits[i].rule;
    }
    return due;
}

struct sw_until sw_case_deadline(const struct sw_engine *e, uint32_t subject, uint8_t state,
                                 uint8_t level, sw_time from, uint32_t *rule)
{
    struct sw_until due = sw_workflow_deadline(e->rules, state, level, from);
    uint32_t whose = SW_NONE;

    if (e->rules->workflow->state[state].clock == CLOCK_ALERT)
        due = nearest(e, subject, false, from, due, &whose);
    if (rule != NULL)
        *rule = whose;
    return due;
}

struct sw_until sw_news_deadline(const struct sw_engine *e, uint32_t subject, uint32_t *rule)
{
    return nearest(e, subject, true, e->now, (struct sw_until){0}, rule);
}

struct sw_str sw_deadline_text(const struct sw_engine *e, uint32_t subject, uint8_t level)
{
    const struct sw_term *d = &e->rules->wording.deadline[level];
    uint32_t rule;

    nearest(e, subject, false, e->now, sw_term_end(e->rules, d, e->now), &rule);
    return rule == SW_NONE ? d->text : e->rules->rule[rule].deadline.text;
}
