/* delivery_status.c - applies the delivery reports that gateways send. It finds the message, checks
 * whether the report is new, and updates the message, the phone's record and the cases. The format
 * of a report is described in core/engine/notify/tracking/delivery_status.h. */
#include "base/text/i18n.h"
#include "base/text/utf8.h"
#include "core/engine/evaluate/emergencies.h"
#include "core/engine/notify/kinds_internal.h"
#include "core/engine/notify/notify_internal.h"
#include "core/engine/notify/tracking_internal.h"
#include <shouwang/base/pseudonym.h>

/* The most reports to keep about gateway ids that match no message yet. A gateway account that is
 * shared with other senders produces such reports without end. */
enum { EARLY_MAX = 10000 };

#define STATUS(name, word, ...) word,
const char *const sw_delivery_status_names[] = {SW_DELIVERY_STATUSES(STATUS) NULL};
#undef STATUS
#define STATUS(name, word, ...) {__VA_ARGS__},
const struct sw_delivery_status_info sw_delivery_statuses[] = {
    SW_DELIVERY_STATUSES(STATUS){NULL, 3, false}};
#undef STATUS

enum sw_delivery_status sw_delivery_status_parse(struct sw_str name)
{
    enum sw_delivery_status status = 0;

    while (status < SW_DELIVERY_OTHER && !sw_str_is(name, sw_delivery_status_names[status]))
        status++;
    return status;
}

/* ---- parsing a report --------------------------------------------------------------------- */

struct report {
    struct sw_str message, ref, state, detail;
    int64_t id; /* the id of our message that the report is about, or 0 if it matches none */
    /* for a report that one SMS segment was delivered, a mask with that segment's bit; otherwise
     * 0 */
    uint16_t arrived;
    /* for a report on one SMS segment, a mask with one bit for each segment of the message;
     * otherwise 0 */
    uint16_t all;
    enum sw_delivery_status status;
};

static bool read_report(const struct sw_engine *e, const struct sw_json *body, struct report *r)
{
    const struct sw_ref *ref;
    int64_t part;
    int64_t parts;

    *r = (struct report){sw_json_text(body, "message"), sw_json_word(body, "ref"),
                         sw_json_text(body, "state"), sw_json_text(body, "detail"), .id = 0};
    if (r->message.n + r->ref.n == 0 || r->message.n > 64 || r->ref.n >= REF_SIZE ||
        (r->ref.n > 0 && memchr(r->ref.p, 0, r->ref.n) != NULL) || r->state.n == 0 ||
        r->state.n > 32)
        return false;
    ref = r->message.n > 0 ? NULL : sw_ref_find(e, r->ref);
    r->id = ref == NULL ? sw_sent_id(r->message) : ref->message;
    r->status = sw_delivery_status_parse(r->state);
    if (r->status == SW_DELIVERY_DELIVERED && sw_str_int(sw_json_word(body, "part"), &part) &&
        sw_str_int(sw_json_word(body, "parts"), &parts) && parts > 1) {
        if (part < 1 || part > parts || parts > SEGMENTS_MAX)
            return false;
        r->arrived = (uint16_t)(1U << (part - 1));
        r->all = (uint16_t)((1U << parts) - 1);
    }
    return true;
}

/* Returns the delivery status of a whole SMS, given the report `r` on it and the bit mask of its
 * `segments` that were delivered before. A partly delivered message counts only as accepted by the
 * gateway. */
static enum sw_delivery_status whole_status(const struct report *r, uint16_t segments)
{
    return ((segments | r->arrived) & r->all) == r->all ? r->status : SW_DELIVERY_ACCEPTED;
}

static bool adds_to(const struct report *r, uint8_t rank, uint16_t segments)
{
    return sw_delivery_statuses[r->status].rank > rank && (r->arrived & segments) == 0;
}

static bool is_early(const struct report *r)
{
    return r->message.n == 0 && r->id == 0;
}

static bool is_new(const struct sw_engine *e, const struct report *r)
{
    const struct sw_sent *s = sw_sent_at(e, r->id, 0);
    const struct sw_ref *ref;

    if (!is_early(r))
        return s != NULL && adds_to(r, s->rank, s->segments);
    ref = sw_ref_find(e, r->ref);
    return r->status != SW_DELIVERY_OTHER &&
           (ref == NULL ? e->notify->early_refs < EARLY_MAX
                        : adds_to(r, sw_delivery_statuses[ref->status].rank, ref->segments));
}

/* ---- applying a report -------------------------------------------------------------------- */

struct sw_people sw_unreached_people(const struct sw_engine *e, uint32_t index)
{
    const struct sw_case *c = sw_case_at(e, index);
    const struct sw_people all = sw_people_in_charge(e, c);
    struct sw_people unreached = {.n = 0};

    for (size_t i = 0; i < all.n; i++) {
        const struct sw_notice *n = sw_notice_of(e, all.at[i], index);

        if (n != NULL && n->sent.news != 0 && !sw_notice_has_left(e, n) &&
            !(c->ladder.acknowledged != 0 && c->ladder.acknowledged_by == all.at[i]))
            sw_people_add(e, &unreached, all.at[i]);
    }
    return unreached;
}

bool sw_alert_is_heard(const struct sw_engine *e, const struct sw_case *c)
{
    return !sw_case_is_unanswered(e, c) ||
           (c->ladder.acknowledged != 0 && c->acting != SW_NONE &&
            sw_is_same_person(e, c->acting, c->ladder.acknowledged_by));
}

/* Reports an emergency to the offices if the person who handles it lacks its news, or anybody does
 * because of a limit. A correction or request for a step is no news: the alert has arrived, or was
 * itself reported. */
static void report_emergency(struct sw_engine *e, const struct sw_sent *s, bool is_limited)
{
    const struct sw_case *c = s->index == SW_NONE ? NULL : sw_case_at(e, s->index);
    const struct sw_notice *n = sw_notice_of_sent(e, s);

    if (c == NULL || n == NULL || n->sent.news != s->id || sw_is_correction(n->kind) ||
        sw_alert_is_heard(e, c) || sw_notice_entry(e, n).form == TEXT_NEXT_STEP)
        return;
    if (is_limited ? sw_unreached_people(e, s->index).n > 0
                   : c->acting != SW_NONE && e->registry.cadre[c->acting].phone == s->phone &&
                         sw_notice_is_lost(e, n))
        sw_emergency_report_unsent(e, c->subject, OBSTACLE_UNDELIVERED);
}

/* Treats a red alert that the outbox has held for minutes as not delivered, although it may still
 * leave: another channel takes it, or else the offices hear of it and its ladder climbs. */
static void apply_hold(struct sw_engine *e, int64_t id)
{
    const struct sw_sent *s = sw_sent_at(e, id, 0);
    uint32_t cadre;

    if (s == NULL || s->rank > 0 || s->index == SW_NONE || !sw_channel_on_hold(e, id))
        return;
    cadre = sw_number_cadre(e, s->phone);
    for (uint32_t i = 0; cadre != SW_NONE && (s = sw_sent_at(e, id, i)) != NULL; i++) {
        sw_step_by(e, s->index, STEP_DEFERRED, SW_STR("engine"),
                   sw_arena_printf(&e->arena, "给%.*s的短信等了几分钟还没有发出，按没有送到办",
                                   SW_STR_ARG(sw_receiver_name(e, cadre))));
        report_emergency(e, s, true);
    }
    sw_ladder_follow_lost_message(e, id);
}

static void advance_status(struct sw_engine *e, int64_t id, struct sw_str state,
                           struct sw_str detail)
{
    const enum sw_delivery_status status = sw_delivery_status_parse(state);
    const struct sw_sent *s = sw_sent_at(e, id, 0);
    const uint32_t phone = s->phone;
    const bool is_call = s->call != CALL_NONE, is_first = s->rank == 0;
    bool is_last, is_lost;

    if (sw_delivery_statuses[status].rank <= s->rank)
        return;
    sw_record_delivery_status(e, id, state, detail, SW_STR("gateway"));
    if (is_call) {
        sw_call_on_status(e, id, status, is_first);
        return;
    }
    sw_silence_on_status(e, id, status);
    is_last = sw_channel_on_status(e, id, status);
    is_lost = is_last && sw_delivery_statuses[status].is_lost;
    if (status == SW_DELIVERY_DELIVERED || status == SW_DELIVERY_READ)
        sw_owed_follow_message(e, id, false);
    /* A lost message normally counts as a failure of the phone only if no other gateway is left to
     * try. A carrier's "failed" report counts at once, because the next gateway may never report a
     * result. */
    if (phone != SW_NONE && (is_last || status == SW_DELIVERY_FAILED))
        sw_phone_on_status(e, phone, status, detail.n > 0 ? detail : state);
    if (is_lost || status == SW_DELIVERY_SUPERSEDED)
        sw_owed_follow_message(e, id, true);
    for (uint32_t i = 0; is_lost && (s = sw_sent_at(e, id, i)) != NULL; i++)
        report_emergency(e, s, status == SW_DELIVERY_LIMITED);
    if (is_lost)
        sw_ladder_follow_lost_message(e, id);
}

static void store_early(struct sw_engine *e, const struct report *r)
{
    struct sw_ref *ref = sw_ref_of(e, r->ref);
    enum sw_delivery_status status = whole_status(r, ref->segments);

    ref->segments |= r->arrived;
    if (sw_delivery_statuses[status].rank <= sw_delivery_statuses[ref->status].rank)
        return;
    ref->status = (uint8_t)status;
    snprintf(ref->detail, sizeof(ref->detail), "%.*s",
             SW_STR_ARG(sw_utf8_prefix(r->detail, sizeof(ref->detail) / 4)));
}

/* Records which of our messages the gateway's own message id in the report `r` stands for. Then
 * applies the delivery reports that arrived under that id before this was known. */
static void link_ref(struct sw_engine *e, const struct report *r)
{
    struct sw_ref *ref = sw_ref_of(e, r->ref);
    bool was_early = ref->message == 0;

    ref->message = r->id;
    ref->day = e->today;
    if (!was_early)
        return;
    e->notify->early_refs--;
    sw_sent_of(e, r->id, 0)->segments |= ref->segments;
    advance_status(e, r->id, sw_str(sw_delivery_status_names[ref->status]), sw_str(ref->detail));
}

static void apply_report(struct sw_engine *e, const struct report *r)
{
    struct sw_sent *s = sw_sent_of(e, r->id, 0);

    sw_mark_dirty(e, TABLE_SENT, (uint64_t)r->id);
    s->segments |= r->arrived;
    advance_status(e, r->id,
                   whole_status(r, s->segments) == r->status ? r->state : SW_STR("accepted"),
                   r->detail);
    if (r->message.n > 0 && r->ref.n > 0)
        link_ref(e, r);
}

enum sw_verdict sw_delivery_report_apply(struct sw_engine *e, const struct sw_input *in)
{
    struct sw_json *body;
    struct report r;

    /* A replay of the log skips the report, because its results are loaded from the database. */
    if (e->ctx.replaying)
        return SW_VERDICT_ACCEPTED;
    if (sw_json_parse(&e->arena, in->body, &body, e->ctx.err) != SW_OK) {
        e->ctx.why = SW_REFUSED_NOT_JSON;
        return SW_VERDICT_REJECTED;
    }
    if (!read_report(e, body, &r))
        return sw_refuse(e, SW_REFUSED_ENVELOPE,
                         _("a delivery report must name a message and its status"));
    if (sw_str_is(r.state, SW_HELD))
        apply_hold(e, r.id);
    else if (sw_sent_at(e, r.id, 0) != NULL)
        apply_report(e, &r);
    /* The message is too old to be in memory, so only its stored row is updated. */
    else if (r.id != 0)
        sw_record_delivery_status(e, r.id, r.state, r.detail, SW_STR("gateway"));
    else if (is_new(e, &r))
        store_early(e, &r);
    return SW_VERDICT_ACCEPTED;
}

struct sw_str sw_delivery_report_message(const struct sw_engine *e, const struct sw_json *report,
                                         struct sw_arena *arena)
{
    struct report r;

    if (!read_report(e, report, &r) || is_early(&r))
        return SW_STR("-");
    return r.id == 0 ? r.message : sw_sent_name(arena, r.id);
}

struct sw_str sw_unmatched_status(const struct sw_engine *e, struct sw_str ref,
                                  struct sw_str *detail)
{
    const struct sw_ref *r = sw_ref_find(e, ref);

    *detail = sw_str(r == NULL ? "" : r->detail);
    return sw_str(r == NULL || r->message != 0 ? "" : sw_delivery_status_names[r->status]);
}

bool sw_delivery_report_is_repeat(const struct sw_engine *e, const struct sw_json *report)
{
    struct report r;

    return read_report(e, report, &r) && !is_new(e, &r);
}
