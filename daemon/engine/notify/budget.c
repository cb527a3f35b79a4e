/* budget.c - protects people from too many messages: quiet hours, and the daily and monthly budgets
 * of each cadre. */
#include "engine/notify/notify_internal.h"

/* ---- quiet hours -------------------------------------------------------------------------- */

/* Returns the index of the county that contains the area which the notice is about, or SW_NONE if
 * the notice has no area. */
static uint32_t county_of(const struct sw_engine *e, const struct sw_notice *n)
{
    return sw_area_county(&e->registry, n->place);
}

static const struct sw_quiet_hours *hours_of(const struct sw_engine *e, const struct sw_notice *n)
{
    const struct sw_quiet_hours *h = e->rules->sending.quiet;
    uint32_t county = county_of(e, n);

    if ((n->to & TEAM_BIT) != 0)
        return &e->rules->sending.group_quiet;
    while (h->area.p != NULL && !sw_area_is_called(&e->registry, county, h->area))
        h++;
    return h;
}

static sw_time at_minute(const struct sw_engine *e, sw_day day, int32_t minute)
{
    return sw_local_midnight(e, day) + (sw_time)minute * 60 * SW_SECOND;
}

bool sw_is_paperwork(const struct sw_engine *e, const struct sw_notice *n)
{
    return n->kind == NOTICE_ASK &&
           e->rules->workflow->state[sw_case_at(e, n->index)->state].procedure != PROCEDURE_NONE;
}

sw_time sw_quiet_until(const struct sw_engine *e, const struct sw_notice *n)
{
    const struct sw_quiet_hours *h = hours_of(e, n);
    sw_day today = sw_local_day(e, e->now);
    bool over_night = h->from > h->until;
    sw_time from = at_minute(e, today, h->from);
    sw_time until = at_minute(e, today, h->until);

    if (h->from == h->until || (n->index != SW_NONE && !sw_is_paperwork(e, n) &&
                                (e->rules->sending.quiet_levels >> sw_notice_level(e, n) & 1) == 0))
        return 0;
    if (over_night && e->now >= from)
        return at_minute(e, today + 1, h->until);
    if (over_night)
        return e->now < until ? until : 0;
    return e->now >= from && e->now < until ? until : 0;
}

/* ---- budgets ------------------------------------------------------------------------------ */

sw_time sw_digest_at(const struct sw_engine *e)
{
    sw_day today = sw_local_day(e, e->now);
    sw_time at = at_minute(e, today, e->rules->sending.digest_at);

    return at > e->now ? at : at_minute(e, today + 1, e->rules->sending.digest_at);
}

sw_time sw_daily_text_at(struct sw_engine *e, struct sw_notice *n)
{
    const struct sw_notice any_level = {.to = n->to, .index = SW_NONE, .place = n->place};
    sw_time quiet;

    if (!n->missed)
        return sw_digest_at(e);
    sw_notice_mark_dirty(e, n);
    n->missed = false;
    quiet = sw_quiet_until(e, &any_level);
    return quiet != 0 ? quiet : e->now;
}

bool sw_waits_for_today(const struct sw_engine *e, const struct sw_notice *n, enum sw_wait waits)
{
    const struct sw_zone *zone = e->rules->schema->zone;

    return n->waits == waits && sw_zone_day(zone, n->until) <= sw_zone_day(zone, e->now);
}

struct sw_receiver *sw_receiver_today(struct sw_engine *e, uint32_t cadre)
{
    struct sw_receiver *r = sw_receiver_of(e, cadre);
    sw_day day = sw_local_day(e, e->now);
    struct sw_civil c = sw_civil_of(day);
    int32_t month = c.year * 12 + c.month;

    if (r->day != day || r->month != month)
        sw_mark_dirty(e, TABLE_RECEIVER, cadre);
    if (r->month != month)
        r->in_month = 0;
    if (r->day != day) {
        r->in_day = r->digests = 0;
        r->had_questions = r->had_overdue = false;
    }
    r->month = month;
    r->day = day;
    return r;
}

bool sw_budget_allows(struct sw_engine *e, uint32_t cadre)
{
    const struct sw_sending *m = &e->rules->sending;
    const struct sw_receiver *r = sw_receiver_today(e, cadre);

    return m->per_day == 0 || (r->in_day < m->per_day && r->in_month < m->per_month);
}

/* Checks whether the cadre may be sent another low-priority question within the monthly limit. A
 * question that has waited long (`is_old`) may use the whole limit.
 *
 * Other questions may use only five eighths of it, spread over the month's days. If the limit were
 * reached in the first week, those messages would be half empty, and a family that fell ill in the
 * second week would wait three weeks. */
bool sw_budget_has_questions(struct sw_engine *e, uint32_t cadre, bool is_old)
{
    int32_t most = e->rules->sending.questions;
    int32_t day = sw_civil_of(sw_local_day(e, e->now)).day;
    int32_t sent = sw_receiver_today(e, cadre)->in_month;

    return most == 0 || sent < most * (is_old ? 1 : 5.0 / 8 * day / 31);
}

const char *sw_budget_text(struct sw_engine *e, uint32_t cadre)
{
    const struct sw_sending *m = &e->rules->sending;
    const struct sw_receiver *r = sw_receiver_today(e, cadre);
    bool day = r->in_day >= m->per_day;

    return sw_arena_printf(&e->arena, "%s已发%d条（上限%d条），列入早间汇总", day ? "今日" : "本月",
                           day ? r->in_day : r->in_month, day ? m->per_day : m->per_month)
        .p;
}

void sw_budget_spend(struct sw_engine *e, uint32_t cadre, bool digest)
{
    struct sw_receiver *r = sw_receiver_today(e, cadre);

    sw_mark_dirty(e, TABLE_RECEIVER, cadre);
    r->in_day++;
    if (digest)
        /* A digest sums up messages that exceeded a limit, so it does not itself count against the
         * monthly limit. */
        r->digests++;
    else
        r->in_month++;
}
