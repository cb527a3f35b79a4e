/* full_lists.c - handles data that departments restate each time: rows that replace older ones, and
 * full lists, which also imply that an absent household is no longer listed. model/replace.h
 * defines which rows replace which.
 *
 * When a list becomes complete, it is compared with every history at once. A subject that loses a
 * row is only marked as due, and is evaluated by the ticks that follow. */
#include "base/text/i18n.h"
#include "core/engine/benefits/referrals.h"
#include "core/engine/feeds/feeds_internal.h"

sw_day sw_event_case_day(const struct sw_engine *e, const struct sw_event *ev)
{
    return ev->stream->replaces == SW_REPLACES_NONE ? ev->day
                                                    : sw_local_day(e, ev->stated * SW_SECOND);
}

/* ---- full lists --------------------------------------------------------------------------- */

static void household_lost(struct sw_engine *e, uint32_t household, uint32_t stream)
{
    uint32_t place = sw_place_of(e, household);

    sw_due_today(e, household, REMOVAL_UNLISTED);
    if (place != SW_NONE)
        sw_around_due(e, place, &e->rules->area_by_stream[stream], REMOVAL_UNLISTED);
}

static void end_omitted(struct sw_engine *e, const struct sw_full_list *full_list)
{
    const struct sw_registry *r = &e->registry;
    const struct sw_schema *s = e->rules->schema;
    const struct sw_stream *st = &s->streams[full_list->stream];

    if (st->scope == SW_AREA) {
        for (uint32_t a = 0; a < r->area_code.count; a++) {
            if (sw_full_list_apply(s, full_list, &r->area[a].history))
                sw_area_due(e, a, st->id, REMOVAL_UNLISTED);
        }
    } else {
        for (uint32_t h = 0; h < r->household_id.count; h++) {
            if (sw_full_list_apply(s, full_list, &r->household[h].history))
                household_lost(e, h, st->id);
            else if (sw_referrals_are_followed(e, h))
                sw_due_today(e, h, REMOVAL_NONE);
        }
    }
}

static void take_effect(struct sw_engine *e, uint32_t number)
{
    const struct sw_schema *s = e->rules->schema;
    const struct sw_full_list *full_list = &e->registry.full_list[number];
    const struct sw_stream *st = &s->streams[full_list->stream];

    if (!full_list->is_part)
        end_omitted(e, full_list);
    if (!e->ctx.backfill)
        sw_feed_check_short(e, st->feed_number);
}

void sw_full_list_row(struct sw_engine *e, const struct sw_event *ev)
{
    for (int is_part = 0; is_part <= 1 && ev->stream->replaces != SW_REPLACES_NONE; is_part++) {
        uint32_t whole = sw_full_list_arrived(&e->registry, ev, is_part);

        if (whole != SW_NONE)
            take_effect(e, whole);
    }
}

/* Returns how many rows of the full list that `declared` describes have arrived but are pending,
 * because their household or person is not registered. */
static uint32_t count_pending(struct sw_engine *e, const struct sw_batch_report *declared)
{
    const struct sw_schema *s = e->rules->schema;
    sw_day period = sw_period_start(declared->full_list, declared->day);
    uint32_t n = 0;

    for (uint32_t i = 0; i < e->feeds->pending.n; i++) {
        const struct sw_pending_event *p = &e->feeds->pending.at[i];
        struct sw_envelope env;
        struct sw_event ev;
        struct sw_err err;

        if (sw_envelope_read(&e->arena, (struct sw_str){p->body, p->n}, &env, &err) !=
                SW_ACCEPTED ||
            !sw_str_eq(env.type, declared->full_list->name))
            continue;
        sw_event_read(&e->arena, s, &e->registry, &env, p->arrived, &ev, &err);
        n += ev.has_data && ev.stated == declared->stated &&
             sw_period_start(declared->full_list, ev.day) == period;
    }
    return n;
}

uint32_t sw_rows_needed(const struct sw_feed *f, uint32_t declared)
{
    /* Added before truncating, so that 0.29 * 100 comes out as 29 and not as 28. */
    const double rounding = 1e-6;

    return declared - (uint32_t)((double)declared * f->missing + rounding);
}

/* Returns how many rows of a full list must arrive before the list takes effect. For a feed that
 * sends only full lists, that is at least its `rows: {min: …}`, so that a suspiciously short list
 * never removes any household's records. */
static uint32_t rows_of_list(const struct sw_feed *f, uint32_t declared)
{
    uint32_t needed = sw_rows_needed(f, declared);

    return f->cumulative && needed < (uint32_t)f->rows_min ? (uint32_t)f->rows_min : needed;
}

bool sw_full_list_declare(struct sw_engine *e, const struct sw_batch_report *declared)
{
    const struct sw_schema *s = e->rules->schema;
    uint32_t needed = rows_of_list(&s->feeds[declared->feed], declared->rows);
    uint32_t pending = count_pending(e, declared);
    bool news;
    uint32_t whole = sw_full_list_close(&e->registry, declared, needed, pending, &news);

    if (whole != SW_NONE)
        take_effect(e, whole);
    else if (!e->ctx.backfill)
        sw_feed_check_short(e, declared->feed);
    return news;
}

enum sw_verdict sw_difference_resolve(struct sw_engine *e, const struct sw_envelope *env)
{
    enum sw_recorded noted;
    uint64_t which;

    e->ctx.why = sw_drop_read(&e->arena, &e->registry, env, &which, e->ctx.err);
    if (e->ctx.why != SW_ACCEPTED)
        return SW_VERDICT_REJECTED;
    noted = sw_history_note(&e->feeds->dropped, which, 0);
    if (noted == SW_RECORDED_FULL)
        return sw_refuse(e, SW_REFUSED_TOO_MANY, _("the history of %.*s is full"),
                         SW_STR_ARG(env->type));
    return noted == SW_RECORDED ? SW_VERDICT_ACCEPTED : SW_VERDICT_DUPLICATE;
}

/* ---- rows that replace older ones --------------------------------------------------------- */

bool sw_replace(struct sw_engine *e, const struct sw_event *ev, struct sw_history *h,
                enum sw_removal *removal)
{
    struct sw_replace_result settled = sw_replace_resolve(&e->registry, e->rules->schema, h, ev);

    if (settled.replaced && *removal == REMOVAL_NONE)
        *removal = ev->moment == SW_UNLISTED_MOMENT ? REMOVAL_UNLISTED : REMOVAL_REPLACED;
    return !settled.silent;
}
