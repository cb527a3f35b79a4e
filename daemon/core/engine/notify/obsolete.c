/* obsolete.c - drops notices that have lost their purpose while they were waiting. */
#include "core/engine/cases/deadlines/clocks.h"
#include "core/engine/notify/notify_internal.h"

/* Checks whether a case's deadline has been stopped or restarted since the reminder `n`, which
 * means that a person has acted on the case. The caller checks whether it is overdue again. */
static bool is_answered(const struct sw_engine *e, const struct sw_notice *n)
{
    const struct sw_case *c = sw_case_at(e, n->index);

    return sw_clock_due(c) == 0 ||
           (n->by_hand ? sw_first_duty(e, c)->since > n->since : !sw_clock_has_reminded(c));
}

bool sw_notice_is_overdue(const struct sw_engine *e, const struct sw_notice *n)
{
    const struct sw_case *c = sw_case_at(e, n->index);

    return sw_clock_is_late(c) || (n->kind == NOTICE_ESCALATE && sw_duties_are_held(c) &&
                                   n->since > sw_first_duty(e, c)->raised);
}

/* Checks whether the notice is an order to visit that a storm may have delayed. It stands
 * even if its cause has meanwhile grown too old for the rule, since nobody has seen the family. An
 * event or retraction that ends the cause of a yellow case closes the case instead. */
static bool outlasts_cause(const struct sw_engine *e, const struct sw_notice *n)
{
    const struct sw_case *c = sw_case_at(e, n->index);

    return sw_announces_serious_visit(e, n) ||
           (n->kind == NOTICE_ALERT && !sw_is_area(c->subject) && sw_case_is_unanswered(e, c));
}

bool sw_receiver_has_left(const struct sw_engine *e, const struct sw_notice *n)
{
    const struct sw_case *c = sw_case_at(e, n->index);

    /* A person on leave still gets a correction, since it concerns a text that this person has. */
    return (n->to & TEAM_BIT) == 0 && n->kind != NOTICE_ENDED && n->kind != NOTICE_WITHDRAWN &&
           (!sw_has_charge(e, c, n->to) ||
            (n->kind != NOTICE_CORRECTED && n->to != c->acting && sw_stands_in(e, n->to) != n->to));
}

bool sw_notice_has_newer_case(const struct sw_engine *e, const struct sw_notice *n)
{
    const struct sw_workflow *l = e->rules->workflow;
    const struct sw_case *c = sw_case_at(e, n->index);
    const uint32_t open = sw_open_case(e, c->subject);

    /* The text about a merged case names the merge, so nobody takes it for an end. */
    return open != SW_NONE && open != n->index &&
           c->outcome != l->move[l->start][ON_MERGED].outcome;
}

/* Returns the reason why a notice is obsolete, as the text of a step, or an empty string if the
 * notice should still be sent. */
static const char *why_unwanted(const struct sw_engine *e, const struct sw_notice *n)
{
    const struct sw_case *c = sw_case_at(e, n->index);

    if (n->kind == NOTICE_WITHDRAWN)
        return sw_notice_has_newer_case(e, n) ? "发送前又有了新的个案，不再发送" : "";
    if (n->kind == NOTICE_UNACKNOWLEDGED)
        return sw_is_unacknowledged(e, n->index) ? "" : "发送前已有人确认或预警已解除，不再联系";
    /* A notice that was never delayed can still have waited through an outage. */
    if (!n->waited && (e->now - n->since < PROMPT || !sw_receiver_has_left(e, n)))
        return "";
    if (sw_open_case(e, c->subject) != n->index)
        return "发送前个案已结束，不再发送";
    if (n->kind == NOTICE_QUESTION && sw_receiver_has_left(e, n))
        return "发送前已换人或不在岗，不再问他";
    if (n->kind == NOTICE_QUESTION)
        return sw_case_is_asking(e, c) || sw_open_question(e, c->subject) != SW_NONE
                   ? ""
                   : "发送前已有结果，不再问";
    if (n->kind == NOTICE_ADVISORY && !sw_case_is_asking(e, c))
        return "发送前已有结果，不再告知";
    if (n->kind == NOTICE_ASK)
        return n->to == c->acting ? "" : "发送前已换人负责，不再发给原来的人";
    if (sw_is_prompt(n->kind) && is_answered(e, n) && !sw_notice_is_overdue(e, n))
        return "发送前已有人办理，不再催";
    if (sw_reports_causes(n->kind) && !sw_has_causes(e, c->subject) && !outlasts_cause(e, n))
        return "发送前原因已消失，不再发送";
    if (sw_receiver_has_left(e, n))
        return "发送前已换人负责，不再发给原来的人";
    return "";
}

bool sw_notice_is_obsolete(const struct sw_engine *e, const struct sw_notice *n)
{
    return *why_unwanted(e, n) != '\0';
}

bool sw_notice_drop_if_obsolete(struct sw_engine *e, struct sw_notice *n)
{
    struct sw_str why = sw_str(n->index == SW_NONE ? "" : why_unwanted(e, n));

    if (why.n == 0)
        return false;
    if (sw_case_at(e, n->index)->notified == n->to && !sw_is_prompt(n->kind) &&
        !(n->has_request && n->to == sw_case_at(e, n->index)->acting))
        /* The case records this cadre as notified. Undo that, since the notice is dropped. */
        sw_case_note_informed(e, n->index, SW_NONE);
    sw_notice_finish(e, n, STEP_NOT_SENT, why);
    if (!sw_is_prompt(n->kind) && sw_receiver_has_left(e, n))
        sw_notice_outdate(e, n);
    if (n->kind != NOTICE_ADVISORY && n->kind != NOTICE_UNACKNOWLEDGED)
        sw_case_pass_over(e, n->index, n->to);
    return true;
}
