/* confirmations.c - confirms to a cadre that an answer has arrived, and gives the new state of the
 * case, the next step and its deadline.
 *
 * One message covers all answers since the previous confirmation. It is sent at once by day, and in
 * the morning for answers that came at night. It is worded when it is sent, so it describes the
 * case as it is then. */
#include "base/utf8.h"
#include "core/engine/cases/monitoring/procedure.h"
#include "core/engine/cases/second_person/safeguards.h"
#include "core/engine/cases/troubles.h"
#include "core/engine/notify/notify_internal.h"

/* the most cases that one SMS confirming a cadre's replies can cover */
enum { CONFIRMED_CASES_MAX = 64 };

void sw_confirmation_owe(struct sw_engine *e, uint32_t cadre, uint32_t index)
{
    struct sw_notice *n;

    if (cadre == SW_NONE || e->rules->sending.confirmations == CONFIRMATIONS_NONE)
        return;
    /* An officer who answers in a colleague's place has no notice yet. */
    sw_notice_allow_answer(e, cadre, index);
    n = sw_notice_of(e, cadre, index);
    /* The notices of a long-closed case are removed from each recipient's list of notices. Put them
     * back, because this answer may have reopened such a case. */
    sw_notices_relink(e, index);
    if (!n->replied)
        sw_notice_mark_dirty(e, n);
    n->replied = true;
}

/* Finds the cases on which the cadre has replied and has not been sent a confirmation. Stores the
 * lowest `max` of their indexes in `index`, in ascending order, and returns the number of all such
 * cases, which may exceed `max`. */
static uint32_t collect_unconfirmed(struct sw_engine *e, uint32_t cadre, uint32_t *index,
                                    uint32_t max)
{
    struct sw_notice *at = e->notify->notices.at;
    uint32_t n = 0;

    for (uint32_t i = sw_notices_to(e, cadre); i != SW_NONE; i = at[i].next_to) {
        uint32_t k = n < max ? n : max;

        if (at[i].index == SW_NONE || !at[i].replied)
            continue;
        for (; k > 0 && index[k - 1] > at[i].index; k--) {
            if (k < max)
                index[k] = index[k - 1];
        }
        if (k < max)
            index[k] = at[i].index;
        n++;
    }
    return n;
}

static void mark_confirmed(struct sw_engine *e, uint32_t cadre, uint32_t index)
{
    struct sw_notice *n = sw_notice_of(e, cadre, index);

    sw_notice_mark_dirty(e, n);
    n->replied = false;
}

void sw_confirmation_queue(struct sw_engine *e, uint32_t cadre)
{
    uint32_t index;

    if (collect_unconfirmed(e, cadre, &index, 1) > 0)
        sw_notice_queue_text(e, cadre, NOTICE_CONFIRMATION, SW_STR("回执"));
}

/* Returns the aid measure of cases.yaml to suggest for a case: the first one meant for the category
 * of the cause that awaits help, or else the first general one. Only measures with instructions
 * (`how`) qualify. Returns NULL if there is none. */
static const struct sw_workflow_measure *advice(const struct sw_engine *e, uint32_t index)
{
    const struct sw_workflow *l = e->rules->workflow;
    const uint32_t unhelped = sw_unhelped_trouble(e, sw_case_at(e, index)).rule;
    const uint32_t rule = unhelped != SW_NONE ? unhelped : sw_case_cause(e, index);
    const struct sw_workflow_measure *any = NULL;

    for (size_t i = 0; i < l->n_measures; i++) {
        const struct sw_workflow_measure *m = &l->measure[i];

        if (m->how.n == 0)
            continue;
        if (any == NULL && m->categories == UINT64_MAX)
            any = m;
        if (rule != SW_NONE && m->categories != UINT64_MAX &&
            (m->categories >> e->rules->rule[rule].category & 1) != 0)
            return m;
    }
    return any;
}

/* Checks whether recording an aid measure would move the case to its next state. */
static bool wants_measure(struct sw_engine *e, const struct sw_case *c)
{
    uint8_t next = sw_case_target(e, c, &e->rules->workflow->move[c->state][ON_MEASURE]);

    return c->closed == SW_DAY_NEVER && next != WORKFLOW_REFUSED && next != c->state;
}

/* Checks whether the last answer has denied a new alert, and left the rest of the case as it was.
 */
static bool has_denied_new_alert(const struct sw_engine *e, const struct sw_case *c)
{
    return c->asked == ON_NOT_TRUE && c->asked_of == SW_NONE && c->closed == SW_DAY_NEVER &&
           c->verdict != VERDICT_FALSE && !sw_case_is_unanswered(e, c);
}

/* Returns the label of the case's state. A step of entry or exit is marked as awaited or under way,
 * because "recorded: county approval" would read as if that step were done. */
static struct sw_str state_text(struct sw_engine *e, const struct sw_case *c)
{
    const struct sw_workflow_state *st = &e->rules->workflow->state[c->state];

    if (sw_held_move_of(e, c).by != SW_NONE)
        return SW_STR("等另一个人复核");
    if (has_denied_new_alert(e, c))
        return SW_STR("新预警无风险,原来的事照办");
    if (st->procedure == PROCEDURE_NONE)
        return st->label;
    return sw_arena_printf(&e->arena, st->lasts > 0 ? "%.*s中" : "待%.*s", SW_STR_ARG(st->label));
}

/* Returns the text of the SMS that confirms a cadre's reply about one case. The template depends on
 * whether the case has ended, and on whether the next step is up to this cadre or another. */
static struct sw_str text_of_one(struct sw_engine *e, uint32_t cadre, uint32_t index)
{
    const struct sw_case *c = sw_case_at(e, index);
    const struct sw_registry *r = &e->registry;
    bool is_theirs = c->acting == SW_NONE || r->cadre[c->acting].phone == r->cadre[cadre].phone;
    enum sw_template text =
        c->closed != SW_DAY_NEVER
            ? (sw_case_is_fresh(e, c) ? TEXT_CONFIRMATION_END : TEXT_CONFIRMATION_OVER)
        : is_theirs && c->kind != CASE_ROUTINE ? TEXT_CONFIRMATION
                                               : TEXT_CONFIRMATION_OTHER;
    const struct sw_pair actor = {"who", is_theirs ? SW_STR("您")
                                                   : sw_registry_text(r, r->cadre[c->acting].name)};
    const struct sw_workflow_measure *m =
        text == TEXT_CONFIRMATION && wants_measure(e, c) && !has_denied_new_alert(e, c)
            ? advice(e, index)
            : NULL;

    if (sw_case_is_denied(c))
        return sw_case_text(e, index, e->rules->wording.text[TEXT_CONFIRMATION_OVER],
                            &(struct sw_pair){"outcome", e->rules->workflow->reason[c->reason]}, 1);
    if (m != NULL)
        return sw_case_text(e, index, e->rules->wording.text[TEXT_CONFIRMATION_HELP],
                            (const struct sw_pair[]){{"measure", m->label}, {"how", m->how}}, 2);
    return sw_case_text(e, index, e->rules->wording.text[text],
                        (const struct sw_pair[]){actor, {"state", state_text(e, c)}}, 2);
}

/* Returns the words with which a confirmation of a reply describes one case: an informant's own
 * vote, so that the informant does not learn the outcome, and for any other sender the state of the
 * case. */
static struct sw_str result_text(struct sw_engine *e, uint32_t phone, uint32_t index)
{
    static const char *const labels[][2] = {[VOTE_NEEDY] = {"扛不住", "您说的户会有人去看"},
                                            [VOTE_COPES] = {"扛得住", "没有要帮的户"},
                                            [VOTE_UNSURE] = {"说不准", "说不准"}};
    const struct sw_case *c = sw_case_at(e, index);
    const struct sw_asked *vote = sw_vote_of_phone(e, index, phone);

    return vote == NULL || vote->answer <= VOTE_LATE
               ? state_text(e, c)
               : sw_str(labels[vote->answer][sw_is_area(c->subject)]);
}

/* Returns the text of the SMS that confirms a person's replies about several cases. It lists as
 * many as fit in two SMS segments, each as a family, a case number and a result, as in
 * "李四5157未遇到人" (Li Si, case 5157, nobody met). */
static struct sw_str text_of_many(struct sw_engine *e, uint32_t phone, const uint32_t *index,
                                  uint32_t n, uint32_t all)
{
    struct sw_str wording =
        e->rules->wording
            .text[sw_vote_of_phone(e, index[0], phone) != NULL ? TEXT_CONFIRMATION_ASKED
                                                               : TEXT_CONFIRMATION_MANY];
    struct sw_pair pairs[] = {{"count", sw_arena_printf(&e->arena, "%u", all)},
                              {"cases", SW_STR("")}};
    size_t capacity = SMS_TWO - sw_sms_length(e, sw_fill(e, wording, pairs, 2)) - strlen("等") / 3;
    struct sw_buf cases = {0};
    struct sw_str text;
    uint32_t i = 0;

    for (; i < n; i++) {
        size_t before = cases.n;

        sw_buf_printf(&cases, "%s%.*s%u%.*s", i == 0 ? "" : "、",
                      SW_STR_ARG(sw_name_in_sms(e, sw_case_at(e, index[i])->subject, SW_STR(""))),
                      sw_case_number(e, index[i]), SW_STR_ARG(result_text(e, phone, index[i])));
        if (sw_sms_length(e, sw_buf_view(&cases)) > capacity) {
            cases.n = before;
            break;
        }
    }
    if (i < all)
        sw_buf_cstr(&cases, "等");
    pairs[1].value = sw_buf_view(&cases);
    text = sw_fill(e, wording, pairs, 2);
    sw_buf_free(&cases);
    return text;
}

void sw_confirmation_send(struct sw_engine *e, uint32_t cadre)
{
    uint32_t phone = e->registry.cadre[cadre].phone;
    uint32_t index[CONFIRMED_CASES_MAX];
    uint32_t all = collect_unconfirmed(e, cadre, index, CONFIRMED_CASES_MAX);
    uint32_t n = all < CONFIRMED_CASES_MAX ? all : CONFIRMED_CASES_MAX;

    if (n == 0)
        return; /* An earlier message has already confirmed all of the cadre's replies. */
    sw_send_text(e, cadre, index[0], "confirmation",
                 n == 1 && sw_vote_of_phone(e, index[0], phone) == NULL
                     ? text_of_one(e, cadre, index[0])
                     : text_of_many(e, phone, index, n, all));
    mark_confirmed(e, cadre, index[0]);
    for (uint32_t i = 1; i < n; i++) {
        sw_message_add_case(e, index[i]);
        mark_confirmed(e, cadre, index[i]);
    }
}
