/* answers.c - answers the sender of an input: stored, repeated, refused, or to be sent again later.
 * Only the last answer leaves at once. The others wait in the open batch for its commit. */
#include "base/os/log.h"
#include "base/text/i18n.h"
#include "core/engine/erase/erase.h"
#include "core/engine/feeds/statements.h"
#include "core/engine/review.h"
#include "core/rules/workflow/steps.h"
#include "entrance_internal.h"
#include <shouwang/base/mem.h>

/* After this many crashes, even preparing an input for storage must be what crashes, so its text is
 * not kept. Fewer could be two on each of two machines that failed to share them. */
enum { UNREADABLE_CRASHES = 2 * SW_FATAL_CRASHES + 1 };
enum { SEARCHED_PER_SECOND = 50000 /* households; see list_if_missed() */ };

/* ---- the answers -------------------------------------------------------------------------- */

static void wait_for_commit(struct sw_service *p, const struct sw_offer *o, enum sw_ack_kind kind,
                            const char *reason, struct sw_str text)
{
    const struct sw_review_item *item =
        kind == SW_ACK_STORED ? sw_review_of_last_input(p->engine) : NULL;

    sw_service_note_verdict(p, o, kind);
    sw_service_log_callback(p, o, kind, reason);
    if (o->answer != NULL)
        o->answer->ack = (struct sw_ack){kind, reason, sw_arena_str(o->answer->arena, text), 0};
    if (o->answer != NULL || o->source == NULL || o->source->ack == NULL)
        return;
    *SW_ADD(p->open->waiters) = (struct waiter){
        o->source,
        o->token,
        {kind, reason, sw_arena_str(&p->open->arena, text), item == NULL ? 0 : item->number}};
}

void sw_service_reject(struct sw_service *p, const struct sw_offer *o,
                       const struct sw_refused *refused)
{
    struct sw_str text =
        o->is_row ? sw_str(refused->err.text) : sw_service_store_rejected(p, o, refused);

    /* A department cannot look up a pseudonym, so it gets what may be shown of the value. */
    if (o->feed.n > 0 && !o->is_row)
        text = sw_directory_reveal(sw_engine_directory(p->engine), SW_SHOWN_NOTHING, text,
                                   &p->open->arena);
    if (o->answer != NULL)
        o->answer->why = refused->why;
    wait_for_commit(p, o, SW_ACK_REFUSED, sw_refusal_name(refused->why), text);
    if (refused->why == SW_REFUSED_FATAL)
        sw_service_report_fatal(p, o);
    sw_service_report_emergency(p, o, refused->why);
}

bool sw_offer_has_no_ack(const struct sw_offer *o)
{
    return o->kind == SW_IN_EVENT && o->source != NULL && o->source->ack == NULL;
}

void sw_service_later(struct sw_service *p, const struct sw_offer *o, const char *why)
{
    if (o->answer != NULL) {
        o->answer->ack =
            (struct sw_ack){SW_ACK_LATER, "", sw_arena_str(o->answer->arena, sw_str(why)), 0};
        return;
    }
    /* The sender cannot be asked to resend this event, so store it as rejected; an operator can
     * retry it. */
    if (sw_offer_has_no_ack(o)) {
        struct sw_refused refused = {.why = SW_REFUSED_NOT_YET};

        sw_fail(&refused.err, SW_EINVALID, "%s", why);
        sw_service_reject(p, o, &refused);
        return;
    }
    p->counts.later++;
    sw_service_feed(p, o->feed)->later++;
    if (o->source != NULL && o->source->ack != NULL)
        o->source->ack(o->source->ctx, o->token,
                       &(struct sw_ack){.kind = SW_ACK_LATER, .reason = "", .text = sw_str(why)});
}

uint64_t sw_service_count_unresolved(const struct sw_service *p, const struct sw_offer *o)
{
    return sw_offer_has_no_ack(o) ? p->counts.rejected : p->counts.later;
}

enum stage_result sw_incoming_reject(struct incoming *in, enum sw_refusal why, const char *text)
{
    in->refused.why = why;
    sw_fail(&in->refused.err, SW_EINVALID, "%s", text);
    sw_service_reject(in->service, &in->offer, &in->refused);
    return STAGE_ANSWERED;
}

enum stage_result sw_incoming_ignore(struct incoming *in, const char *reason)
{
    wait_for_commit(in->service, &in->offer, SW_ACK_REPEATED, reason, SW_STR(""));
    return STAGE_ANSWERED;
}

/* ---- inputs that crash the daemon --------------------------------------------------------- */

enum stage_result sw_entrance_reject_unreadable(struct incoming *in)
{
    if (in->crashes < UNREADABLE_CRASHES)
        return STAGE_GO_ON;
    in->offer.body = SW_STR("");
    return sw_incoming_reject(in, SW_REFUSED_FATAL, sw_fatal_text());
}

enum stage_result sw_entrance_reject_fatal(struct incoming *in)
{
    if (in->crashes < SW_FATAL_CRASHES)
        return STAGE_GO_ON;
    return sw_incoming_reject(in, SW_REFUSED_FATAL, sw_fatal_text());
}

/* ---- the engine's verdict ----------------------------------------------------------------- */

/* Returns the reason why the input just applied, an action on a case, was refused by that case.
 * Returns an empty text if nothing was refused. */
static struct sw_str action_refusal(const struct sw_service *p)
{
    const struct sw_effects *fx = &p->open->fx;

    for (size_t i = fx->steps.n; i > 0 && fx->steps.at[i - 1].seq == p->applied_pos; i--) {
        if (sw_step_by_name(fx->steps.at[i - 1].kind) == STEP_ANSWER_REFUSED)
            return fx->steps.at[i - 1].text;
    }
    return SW_STR("");
}

/* Lists a stored event among the rejected ones if what it reverses still counts for somebody else.
 * That is not retracted, because a source may use one id for several subjects. */
static void list_if_missed(struct sw_service *p, const struct sw_offer *o, struct sw_arena *arena)
{
    struct sw_refused refused;

    if (o->event.reverses.n == 0 || sw_offer_is_table_row(o) || o->backfill)
        return;
    if (p->search.second != p->now / SW_SECOND) {
        p->search.second = p->now / SW_SECOND;
        p->search.left = SEARCHED_PER_SECOND;
    }
    if (!sw_reversal_has_missed(p->engine, o->body, &p->search.left, arena))
        return;
    refused.why = SW_REFUSED_CONFLICT;
    sw_fail(&refused.err, SW_EINVALID,
            _("this is stored, but the event that it reverses is not this family's; reverse that "
              "one under its own subject"));
    sw_service_store_rejected(p, o, &refused);
}

/* Lists a stored household among the rejected inputs because its size was unreadable. A family of
 * unknown size is scored as a small one, and so looks richer than it is. */
static void list_unknown_size(struct sw_service *p, const struct sw_offer *o)
{
    struct sw_refused refused = {.why = SW_REFUSED_BAD_FIELD};

    sw_fail(&refused.err, SW_EINVALID,
            _("the household is stored without its size, so it may look richer than it is; send "
              "members_n again as a number, such as 5"));
    sw_service_store_rejected(p, o, &refused);
}

/* Counts and logs the fields that a stored event has lost, and returns the warning for its sender.
 */
static struct sw_str warn_of_ignored(struct sw_service *p, const struct sw_offer *o,
                                     const struct sw_tidied *tidied, struct sw_arena *arena)
{
    sw_service_count_ignored(p, o->feed, tidied->ignored);
    sw_log(SW_LOG_WARN, "intake", "unknown or unreadable fields are ignored",
           "feed=%.*s type=%.*s fields=\"%.*s\"", SW_STR_ARG(o->feed), SW_STR_ARG(o->event.type),
           SW_STR_ARG(tidied->names));
    return sw_arena_printf(arena, _("stored without these unknown or unreadable fields: %.*s"),
                           SW_STR_ARG(tidied->names));
}

enum stage_result sw_incoming_confirm(struct incoming *in, const char *reason)
{
    wait_for_commit(in->service, &in->offer, SW_ACK_STORED, reason,
                    in->tidied.ignored > 0
                        ? warn_of_ignored(in->service, &in->offer, &in->tidied, in->arena)
                        : SW_STR(""));
    return STAGE_ANSWERED;
}

/* Logs the answer to a question about rows, in the review command's own commit. */
static void log_answer(struct incoming *in)
{
    const struct sw_offer *o = &in->offer;
    const struct sw_str answer = sw_question_outcome(in->service->engine, &o->event, in->arena);
    struct sw_offer own = {.kind = SW_IN_EVENT};
    struct sw_refused refused;

    if (answer.n == 0)
        return;
    own.body = sw_event_stamp(answer, o->author, in->arena);
    if (sw_service_apply(in->service, &own, in->now, &refused) == SW_VERDICT_REJECTED)
        sw_service_store_rejected(in->service, &own, &refused);
}

static void answer_accepted(struct incoming *in)
{
    struct sw_service *p = in->service;
    const struct sw_offer *o = &in->offer;
    const enum sw_refusal pending = in->refused.why;

    p->counts.accepted++;
    sw_service_feed(p, o->feed)->accepted++;
    wait_for_commit(p, o, SW_ACK_STORED, pending == SW_ACCEPTED ? "" : sw_refusal_name(pending),
                    in->tidied.ignored > 0 ? warn_of_ignored(p, o, &in->tidied, in->arena)
                                           : action_refusal(p));
    log_answer(in);
    list_if_missed(p, o, in->arena);
    if (in->tidied.lacks_size)
        list_unknown_size(p, o);
    sw_service_defer_if_repeated(p);
}

enum stage_result sw_entrance_answer(struct incoming *in)
{
    struct sw_service *p = in->service;
    const struct sw_offer *o = &in->offer;

    switch (in->verdict) {
    case SW_VERDICT_ACCEPTED: answer_accepted(in); break;
    case SW_VERDICT_DUPLICATE:
        p->counts.duplicates++;
        sw_service_feed(p, o->feed)->duplicates++;
        return sw_incoming_ignore(in, in->is_unregistered ? SW_UNREGISTERED : "");
    case SW_VERDICT_ERASES:
        if (p->is_rehearsal)
            wait_for_commit(p, o, SW_ACK_STORED, "", SW_STR(""));
        else
            sw_service_erase_soon(p, o);
        break;
    case SW_VERDICT_REJECTED:
        if (sw_service_is_ahead(p, o, in->refused.why))
            sw_service_later(p, o,
                             _("this lies ahead of the county's time, and the clock is in doubt"));
        else
            sw_service_reject(p, o, &in->refused);
        break;
    }
    return STAGE_ANSWERED;
}
