/* feeds.c - who has been heard of, and what waits while a feed is silent.
 *
 * "Lost the job and not hired again" is only known while the bureau that tells of new jobs is heard
 * of. A rule that such silence could make true does not begin to count while the feed is stale for
 * whom it would speak of; it is held, and looked at again when the feed speaks. What counted before
 * goes on counting. */
#include "engine/rooms.h"
#include <shouwang/base/mem.h>
#include <stdlib.h>

bool sw_feed_is_stale(const struct sw_engine *e, uint32_t feed)
{
    int32_t period = e->rules->schema->feeds[feed].period;

    return period > 0 && (e->feed[feed].heard == 0 || e->today > e->feed[feed].heard + period);
}

/* Is there anything for the feed to speak of? Who lost no job needs none. */
static bool is_about(const struct sw_engine *e, uint32_t subject, uint16_t of)
{
    const struct sw_stream *st = &e->rules->schema->streams[of];
    struct sw_cursor c = {.stream = of};

    if (of == 0 || sw_is_area(subject) || st->scope == SW_AREA)
        return true;
    sw_history_open(&e->registry.household[subject].history, &c);
    return sw_history_next(st, &c);
}

uint32_t sw_rule_held_by(const struct sw_engine *e, uint32_t subject, const struct sw_rule *r)
{
    const struct sw_awaited *w = r->waits_for;

    while (w->feed != SW_NONE && !(sw_feed_is_stale(e, w->feed) && is_about(e, subject, w->of)))
        w++;
    return w->feed;
}

static bool is_held(const struct sw_subject *st)
{
    for (uint32_t i = 0; i < st->n_hits; i++) {
        if (st->hits[i].state == HIT_HELD)
            return true;
    }
    return false;
}

void sw_feed_heard(struct sw_engine *e, uint32_t feed)
{
    bool was_stale;

    if (e->feed[feed].heard >= e->today)
        return;
    was_stale = sw_feed_is_stale(e, feed);
    e->feed[feed].heard = e->today;
    if (e->feed[feed].trouble[SW_FEED_SILENT] != 0)
        sw_touch(e, KEPT_FEED, feed);
    e->feed[feed].trouble[SW_FEED_SILENT] = 0;
    if (!was_stale)
        return;
    for (uint32_t s = sw_subject_next(e, SW_NONE); s != SW_NONE; s = sw_subject_next(e, s)) {
        if (is_held(sw_subject_of(e, s)))
            sw_set_due(e, s, e->today);
    }
}

/* ---- after a restore ---------------------------------------------------------------------- */

bool sw_is_reminded(const struct sw_engine *e, sw_time now)
{
    return e->restored.at != 0 && now - e->restored.at < SW_REMINDED;
}

/* Who has not sent again what the restore before lost goes on from there. */
void sw_feeds_restored(struct sw_engine *e, const struct sw_restored *now)
{
    for (size_t i = 0; i < e->rules->schema->n_feeds; i++) {
        struct sw_feed_watch *w = &e->feed[i];

        if (w->heard != 0 && (w->again == 0 || !sw_is_reminded(e, now->at)))
            w->again = now->from;
    }
}

bool sw_feed_tells_again(struct sw_engine *e, uint32_t feed, const struct sw_envelope *env)
{
    struct sw_feed_watch *w = &e->feed[feed];
    sw_time from = w->again != 0 ? w->again : e->restored.from;
    sw_time told = env->has_known ? env->known : env->has_time ? env->time : e->now;
    bool is_lost = told >= from && told < e->restored.at;

    if (is_lost)
        w->again = 0;
    return is_lost;
}

sw_time sw_engine_send_again(const struct sw_engine *e)
{
    sw_time from = e->restored.from;

    for (size_t i = 0; i < e->rules->schema->n_feeds; i++) {
        if (e->feed[i].again != 0 && e->feed[i].again < from)
            from = e->feed[i].again;
    }
    return from;
}

/* ---- new rules ---------------------------------------------------------------------------- */

/* Feeds and streams are known by name; one that is new has no past. `old` is NULL at the start. */
void sw_feeds_carry(struct sw_engine *e, const struct sw_schema *old, const struct sw_schema *now)
{
    struct sw_feed_watch *feed = sw_calloc(now->n_feeds + 1, sizeof(*feed));
    struct sw_amounts *amounts = sw_calloc(now->n_streams, sizeof(*amounts));

    for (size_t i = 0; old != NULL && i < now->n_feeds; i++) {
        size_t k = 0;

        while (k < old->n_feeds && !sw_str_eq(now->feeds[i].name, old->feeds[k].name))
            k++;
        if (k < old->n_feeds)
            feed[i] = e->feed[k];
        else
            sw_touch(e, KEPT_FEED, i); /* there may be a row of one long ago */
    }
    for (size_t i = 1; old != NULL && i < now->n_streams; i++) {
        const struct sw_stream *before = sw_schema_stream(old, now->streams[i].name);

        if (before != NULL)
            amounts[i] = e->amounts[before->id];
    }
    free(e->feed);
    free(e->amounts);
    e->feed = feed;
    e->amounts = amounts;
}
