/* decide.c - who may decide a review item, the commands that do so, and the expiry of proposals.
 *
 * All proposals share one second-person rule: two people agree to a proposal, of whom its
 * author is the first. A token, feed or folder is not a person, since any officer may be behind it.
 */
#include "base/text/i18n.h"
#include "base/text/utf8.h"
#include "core/engine/review/review_internal.h"

enum { ENDED_KEPT_DAYS = 31, ANSWER_CHARACTERS = 200 };

/* ---- who may decide ----------------------------------------------------------------------- */

uint32_t sw_review_nearest_area(const struct sw_engine *e, const struct sw_review_item *item)
{
    return sw_staffed_area(e, sw_review_area(e, item));
}

static bool has_permission(const struct sw_engine *e, const struct sw_review_item *item,
                           uint32_t cadre)
{
    return sw_has_permission(e, cadre, sw_review_kind_of(item)->permission,
                             sw_review_area(e, item));
}

static bool is_administrator(const struct sw_engine *e, struct sw_account account)
{
    return sw_is_administrator(e, sw_registry_text(&e->registry, account.name));
}

uint32_t sw_review_lacks(const struct sw_engine *e, const struct sw_review_item *item)
{
    const bool has_first = item->author.cadre != SW_NONE || item->approver.cadre != SW_NONE ||
                           is_administrator(e, item->author) ||
                           sw_review_kind_of(item)->is_question;

    return has_first ? 1 : 2;
}

bool sw_review_excludes(const struct sw_engine *e, const struct sw_review_item *item,
                        uint32_t cadre)
{
    if (sw_review_kind_of(item)->excludes_author)
        return sw_account_counts_as(e, item->author, cadre);
    /* The person objected to may second a colleague, or two officers could never close it. */
    if (sw_review_kind_of(item)->approve == NULL)
        return item->approver.cadre != SW_NONE ? sw_account_counts_as(e, item->approver, cadre)
                                               : sw_counts_as_one(e, item->against, cadre);
    return sw_account_counts_as(e, item->author, cadre) ||
           sw_account_counts_as(e, item->approver, cadre);
}

bool sw_review_waits_for(const struct sw_engine *e, const struct sw_review_item *item,
                         uint32_t cadre)
{
    return item->state == SW_REVIEW_WAITING && has_permission(e, item, cadre) &&
           !sw_review_excludes(e, item, cadre);
}

/* ---- commands ----------------------------------------------------------------------------- */

/* Ends an item, and lets its kind act on the decision. */
static void conclude(struct sw_engine *e, const struct sw_review_item *item,
                     enum sw_review_state state, struct sw_str answer)
{
    const struct sw_review_kind *kind = sw_review_kind_of(item);
    struct sw_review_item ended;

    if (state != SW_REVIEW_APPROVED || !kind->ends_itself)
        sw_review_end(e, item, state, sw_utf8_prefix(answer, ANSWER_CHARACTERS));
    ended = *item; /* the kind may add items, which moves the table */
    if (state == SW_REVIEW_APPROVED) {
        e->ctx.author.is_account = false;
        kind->approve(e, &ended);
    } else {
        if (kind->approve != NULL)
            sw_review_notify_author(e, &ended);
        if (kind->decline != NULL)
            kind->decline(e, &ended);
    }
}

void sw_review_carried_out(struct sw_engine *e, const struct sw_review_item *item)
{
    const struct sw_account decider = item->decider;

    sw_review_end(e, item, decider.name == SW_NONE ? SW_REVIEW_OBSOLETE : SW_REVIEW_APPROVED,
                  SW_STR(""));
    sw_review_edit(e, item)->decider = decider;
}

static enum sw_verdict approve(struct sw_engine *e, const struct sw_review_item *item,
                               const struct sw_envelope *env)
{
    const struct sw_account by = sw_author_account(e);
    const struct sw_str seen = sw_json_word(env->data, "revision");
    int64_t revision;

    if (seen.n > 0 && (!sw_str_int(seen, &revision) || revision != item->revision))
        return sw_refuse(e, SW_REFUSED_CONFLICT,
                         _("this proposal has changed; read it again before approving"));
    if (sw_review_excludes(e, item, by.cadre))
        return sw_refuse(e, SW_REFUSED_CONFLICT,
                         _("you have agreed already; a second person has to approve this"));
    if (!has_permission(e, item, by.cadre))
        return sw_refuse(e, SW_REFUSED_CONFLICT,
                         _("only an officer of its area can approve this; on the command line, "
                           "give that person's id with --by"));
    if (sw_review_lacks(e, item) == 1) {
        conclude(e, item, SW_REVIEW_APPROVED, sw_json_text(env->data, "reason"));
    } else {
        sw_review_edit(e, item)->approver = by;
        e->ctx.review = item->number;
    }
    return SW_VERDICT_ACCEPTED;
}

/* Declines a proposal, which its author may do too, or closes a report. */
static enum sw_verdict dismiss(struct sw_engine *e, const struct sw_review_item *item,
                               const struct sw_envelope *env, enum sw_review_state state)
{
    const struct sw_account by = sw_author_account(e);
    const struct sw_review_kind *kind = sw_review_kind_of(item);
    const bool withdraws = state == SW_REVIEW_DECLINED && sw_review_excludes(e, item, by.cadre);
    const bool may_decide = is_administrator(e, by) ? !sw_review_excludes(e, item, by.cadre)
                                                    : sw_review_waits_for(e, item, by.cadre);
    struct sw_str name, reason;

    e->ctx.why = sw_command_read_author(env, &name, &reason, e->ctx.err);
    if (e->ctx.why != SW_ACCEPTED)
        return SW_VERDICT_REJECTED;
    if (!withdraws && !may_decide)
        return sw_refuse(e, SW_REFUSED_CONFLICT, _("somebody else has to decide this item"));
    if (kind->lacks_second != NULL && kind->lacks_second(e, item, by.cadre)) {
        sw_review_edit(e, item)->approver = by;
        e->ctx.review = item->number;
    } else {
        conclude(e, item, state, reason);
    }
    return SW_VERDICT_ACCEPTED;
}

/* Checks whether an item has left the list, but can still be approved. */
static bool is_shelved(const struct sw_review_item *item)
{
    return sw_review_kind_of(item)->stays_open_to_approval &&
           (item->state == SW_REVIEW_DECLINED || item->state == SW_REVIEW_EXPIRED);
}

enum sw_verdict sw_review_decide(struct sw_engine *e, const struct sw_envelope *env)
{
    const bool closes = sw_str_is(env->type, SW_REVIEW_CLOSE);
    const bool approves = sw_str_is(env->type, SW_REVIEW_APPROVE);
    const struct sw_review_item *item = NULL;
    struct sw_str id = env->subject;
    int64_t number;

    if (sw_str_drop_front(&id, "review/") && sw_str_int(id, &number))
        item = sw_review_find(e, number);
    if (item == NULL)
        return sw_refuse(e, SW_REFUSED_UNKNOWN_SUBJECT, _("there is no such review item"));
    if ((item->state != SW_REVIEW_WAITING && !(approves && is_shelved(item))) ||
        sw_review_is_obsolete(e, item))
        return sw_refuse(e, SW_REFUSED_CONFLICT, _("this item no longer waits for a decision"));
    if (closes != (sw_review_kind_of(item)->approve == NULL))
        return sw_refuse(e, SW_REFUSED_CONFLICT, "%s",
                         closes ? _("this is a proposal; approve or decline it")
                                : _("this is not a proposal; deal with it, and then close it"));
    if (approves)
        return approve(e, item, env);
    return dismiss(e, item, env, closes ? SW_REVIEW_CLOSED : SW_REVIEW_DECLINED);
}

/* ---- the passing of time ------------------------------------------------------------------ */

sw_day sw_review_last_day(const struct sw_engine *e, const struct sw_review_item *item)
{
    const struct sw_review_kind *kind = sw_review_kind_of(item);

    return kind->approve == NULL ? SW_DAY_NEVER
                                 : sw_local_day(e, item->at) + kind->expire_after_days;
}

static bool is_needed(struct sw_engine *e, const struct sw_review_item *item)
{
    const struct sw_review_kind *kind = sw_review_kind_of(item);

    return kind->is_needed != NULL && kind->is_needed(e, item);
}

void sw_reviews_pass_day(struct sw_engine *e)
{
    for (uint32_t i = e->reviews->items.n; i-- > 0;) {
        const struct sw_review_item *item = sw_review_at(e, i);

        if (item->state == SW_REVIEW_WAITING || is_shelved(item)) {
            if (sw_review_is_obsolete(e, item))
                sw_review_end(e, item, SW_REVIEW_OBSOLETE, SW_STR(""));
            else if (!is_shelved(item) && e->today > sw_review_last_day(e, item))
                conclude(e, item, SW_REVIEW_EXPIRED, SW_STR(""));
        } else if (e->today - sw_local_day(e, item->decided) > ENDED_KEPT_DAYS &&
                   !is_needed(e, item)) {
            sw_review_remove(e, item);
        }
    }
    sw_withdrawals_pass_day(e);
    sw_reminders_plan(e);
}
