/* feeds.c - tracks when each feed last sent data, and holds back the rules that depend on a silent
 * feed.
 *
 * "Lost the job and was not hired again" is known only while the bureau that reports new jobs is
 * sending. A rule that such silence could make true does not begin to count while the feed is
 * stale. Its hit is held, and evaluated again when the feed resumes. A hit that counted already
 * goes on counting. */
#include "core/engine/evaluate/evaluate_internal.h"
#include "core/engine/state/records.h"
#include "core/model/schema/rights.h"
#include <shouwang/base/mem.h>
#include <stdlib.h>

sw_day sw_feed_last_heard(const struct sw_engine *e, uint32_t feed)
{
    return feed < e->evaluator->heard.n ? e->evaluator->heard.at[feed] : 0;
}

void sw_feed_set_last_heard(struct sw_engine *e, uint32_t feed, sw_day day)
{
    while (e->evaluator->heard.n <= feed)
        *SW_ADD(e->evaluator->heard) = 0;
    e->evaluator->heard.at[feed] = day;
}

bool sw_feed_is_stale(const struct sw_engine *e, uint32_t feed)
{
    int32_t period = e->rules->schema->feeds[feed].period;
    sw_day heard = sw_feed_last_heard(e, feed);

    return period > 0 && (heard == 0 || e->today > heard + period);
}

/* Checks whether the subject has any event of the type `of`. This decides whether a rule must wait
 * for a feed that has stopped sending the events that would cancel those: a household that lost no
 * job need not wait for the feed of new jobs. Always returns true for an area, for a type of area
 * event, and if `of` is 0. */
static bool is_about(const struct sw_engine *e, uint32_t subject, uint16_t of)
{
    return of == 0 || sw_is_area(subject) || e->rules->schema->streams[of].scope == SW_AREA ||
           sw_first_record_day(e, subject, of, 0) != SW_DAY_NEVER;
}

uint32_t sw_rule_held_by(const struct sw_engine *e, uint32_t subject, const struct sw_rule *r)
{
    const struct sw_awaited *w = r->waits_for;

    while (w->feed != SW_NONE && !(sw_feed_is_stale(e, w->feed) && is_about(e, subject, w->of)))
        w++;
    return w->feed;
}

bool sw_awaits_feed(const struct sw_subject *st)
{
    for (uint32_t i = 0; i < st->n_hits; i++) {
        if (st->hits[i].state == HIT_HELD)
            return true;
    }
    return false;
}

bool sw_feed_mark_heard(struct sw_engine *e, uint32_t feed)
{
    bool was_stale;

    if (sw_feed_last_heard(e, feed) >= e->today)
        return false;
    was_stale = sw_feed_is_stale(e, feed);
    if (was_stale && e->ctx.backtest != NULL)
        e->ctx.backtest->feed_resumed(e);
    sw_feed_set_last_heard(e, feed, e->today);
    if (!was_stale)
        return true;
    for (uint32_t s = sw_subject_next(e, SW_NONE); s != SW_NONE; s = sw_subject_next(e, s)) {
        if (sw_awaits_feed(sw_subject_of(e, s)))
            sw_set_due(e, s, e->today);
    }
    return true;
}

void sw_feeds_heard_carry(struct sw_engine *e, const struct sw_schema *old,
                          const struct sw_schema *now)
{
    sw_day *heard = sw_calloc(now->n_feeds + 1, sizeof(*heard));

    for (size_t i = 0; i < now->n_feeds; i++) {
        const struct sw_feed *previous = sw_schema_feed(old, now->feeds[i].name);

        if (previous != NULL)
            heard[i] = sw_feed_last_heard(e, (uint32_t)(previous - old->feeds));
    }
    free(e->evaluator->heard.at);
    e->evaluator->heard.at = heard;
    e->evaluator->heard.cap = e->evaluator->heard.n = (uint32_t)now->n_feeds;
}
