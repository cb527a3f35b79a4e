/* respondents.c - finds out in which capacity a phone answers for a case.
 *
 * Several cadres can share one phone, and one person can be both an informant and the owner of a
 * case. The notices record which messages each of them was sent, and that decides. */
#include "core/engine/cases/owners/team.h"
#include "core/engine/notify/notify_internal.h"

/* Returns the cadre with this phone who may decide on the case without having been notified, as on
 * the pages: any officer of its township or county, during entry, exit or a new alert. Returns
 * SW_NONE if there is none. */
static uint32_t officer_of_phone(const struct sw_engine *e, const struct sw_case *c, uint32_t phone)
{
    if (c->closed != SW_DAY_NEVER ||
        (e->rules->workflow->state[c->state].procedure == PROCEDURE_NONE &&
         !sw_case_has_new_alert(e, c)))
        return SW_NONE;
    for (uint32_t i = sw_number_cadre(e, phone); i != SW_NONE;
         i = e->registry.cadre[i].next_same_phone) {
        if (sw_is_above_village(sw_case_roles(e, sw_case_find(e, c->number), i)))
            return i;
    }
    return SW_NONE;
}

uint32_t sw_respondent_of_phone(const struct sw_engine *e, const struct sw_case *c, uint32_t phone)
{
    const struct sw_notice *at = e->notify->notices.at;
    uint32_t first = SW_NONE;

    /* The cadre of a routine case is never notified of it. */
    if (c->kind == CASE_ROUTINE && c->closed == SW_DAY_NEVER && c->acting != SW_NONE &&
        e->registry.cadre[c->acting].phone == phone)
        return c->acting;
    for (uint32_t i = c->notices; i != SW_NONE; i = at[i].next) {
        if (!at[i].answers || e->registry.cadre[at[i].to].phone != phone ||
            !sw_has_charge(e, c, at[i].to))
            continue;
        /* Prefer the person who was asked to act on the case, unless it waits for votes, and then
         * one who was asked to vote. */
        if (!sw_case_is_asking(e, c) && at[i].sent.knows == KNOWS_ALERT)
            return at[i].to;
        if (first == SW_NONE || sw_vote_of(c, at[i].to) != NULL)
            first = at[i].to;
    }
    if (first == SW_NONE)
        first = officer_of_phone(e, c, phone);
    return first != SW_NONE ? first : sw_team_member_of_phone(e, c, phone);
}

const struct sw_asked *sw_vote_of_phone(const struct sw_engine *e, uint32_t index, uint32_t phone)
{
    const struct sw_case *c = sw_case_at(e, index);
    uint32_t cadre = c->vote[0].cadre == SW_NONE ? SW_NONE : sw_respondent_of_phone(e, c, phone);
    const struct sw_asked *vote = sw_vote_of(c, cadre);
    const struct sw_notice *n = vote == NULL ? NULL : sw_notice_of(e, cadre, index);

    if (n == NULL || sw_case_is_asking(e, c) ||
        (sw_is_preliminary(n->kind) && vote->answer <= VOTE_LATE))
        return vote;
    return n->sent.at == 0 && (sw_is_preliminary(n->kind) || n->kind == NOTICE_WITHDRAWN ||
                               (n->kind == NOTICE_ALERT && n->waits != WAIT_FINISHED))
               ? vote
               : NULL;
}

struct sw_sms_exchange *sw_exchange_edit(struct sw_engine *e, uint32_t cadre)
{
    sw_mark_dirty(e, TABLE_RECEIVER, cadre);
    return &sw_receiver_of(e, cadre)->exchange;
}

void sw_exchange_forget_reply(struct sw_engine *e, uint32_t cadre)
{
    const uint32_t first =
        cadre == SW_NONE ? SW_NONE : sw_number_cadre(e, e->registry.cadre[cadre].phone);

    if (first != SW_NONE && sw_receiver_of(e, first)->exchange.last_reply != 0)
        sw_exchange_edit(e, first)->last_reply = 0;
}
