/* help.c - takes the help that an office reports to the household's case, so that the case file has
 * it and the cadre is not asked for it again. */
#include "core/engine/feeds/help.h"
#include "core/engine/cases/actions.h"
#include "core/engine/cases/monitoring/routine.h"
#include "core/engine/state/records.h"

static bool is_live(const struct sw_engine *e, const struct sw_event *ev)
{
    return !e->ctx.replaying && !e->ctx.backfill && !ev->is_area && ev->has_data;
}

struct sw_help_before sw_help_before_event(struct sw_engine *e, const struct sw_event *ev)
{
    if (!is_live(e, ev) || ev->stream->id == e->rules->referral ||
        !sw_referrals_are_followed(e, ev->subject))
        return (struct sw_help_before){false, NULL};
    return (struct sw_help_before){true, sw_referrals_confirmed(e, ev->subject)};
}

/* Gives the measure to the open case or else the routine one, unless that opened after `day`. */
static void give_to_case(struct sw_engine *e, uint32_t household, const struct sw_act *a,
                         sw_day day, bool is_seconded)
{
    const uint32_t open = sw_open_case(e, household);
    const uint32_t index = open != SW_NONE ? open : sw_routine_case(e, household);

    if (index != SW_NONE && day >= sw_local_day(e, sw_case_at(e, index)->opened))
        sw_case_take_help(e, index, a, is_seconded);
}

/* Returns the action that reports the help in an event, with its amount and day of delivery. */
static struct sw_act help_in(const struct sw_engine *e, const struct sw_event *ev)
{
    const struct sw_value amount = sw_record_value(ev->stream, ev->value, "amount", SW_KMONEY);
    const struct sw_value day = sw_record_value(ev->stream, ev->value, "delivered", SW_KDATE);

    return (struct sw_act){.event = ON_MEASURE,
                           .by = e->ctx.author.cadre,
                           .amount = ev->stream->is_help && amount.kind == SW_KMONEY ? amount.i : 0,
                           .delivered = day.kind == SW_KDATE ? (sw_day)day.i : ev->day};
}

/* Records a referral that `ev` has confirmed. Its recorder and the sender of `ev` are two people.
 */
static void follow_referral(struct sw_engine *e, const struct sw_event *ev,
                            const struct sw_confirmed *c)
{
    const struct sw_rule *benefit = &e->rules->rule[c->rule];
    struct sw_act a = help_in(e, ev);

    a.measure = benefit->measure;
    a.reason = sw_arena_printf(&e->arena, "转介的%.*s已落实", SW_STR_ARG(benefit->label));
    if (benefit->paid_in != 0 || !ev->stream->is_help)
        a.delivered = c->day;
    /* A logged measure or a payer's list (see sw_granted_next()) is itself the household's record.
     */
    if (benefit->paid_in == 0 && ev->stream->id != e->rules->measure)
        sw_record_measure(e, ev->subject,
                          sw_arena_printf(&e->arena, "referral/%llx", (unsigned long long)c->key),
                          benefit->measure, a.amount, a.delivered);
    give_to_case(e, ev->subject, &a, c->day,
                 c->recorder != SW_NONE && !sw_is_same_person(e, c->recorder, a.by));
}

static void follow_measure(struct sw_engine *e, const struct sw_event *ev)
{
    struct sw_act a = help_in(e, ev);

    a.measure = sw_record_text(ev->stream, ev->value, "kind");
    a.reason = SW_STR("据报来的记录");
    give_to_case(e, ev->subject, &a, ev->day, false);
}

static bool has_referral(const struct sw_confirmed *list, uint64_t key)
{
    while (list != NULL && list->key != key)
        list = list->next;
    return list != NULL;
}

void sw_help_follow_event(struct sw_engine *e, const struct sw_event *ev,
                          struct sw_help_before before)
{
    if (e->rules->measure != 0 && ev->stream->id == e->rules->measure && is_live(e, ev))
        follow_measure(e, ev);
    if (!before.is_followed)
        return;
    for (const struct sw_confirmed *c = sw_referrals_confirmed(e, ev->subject); c != NULL;
         c = c->next) {
        if (!has_referral(before.confirmed, c->key))
            follow_referral(e, ev, c);
    }
}
