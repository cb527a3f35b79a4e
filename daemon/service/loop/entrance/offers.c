/* offers.c - the calls through which inputs reach the service. Each checks the capacity, and hands
 * the input to its stages (stages.c) or to the list of rejected inputs. */
#include "core/engine/evaluate/emergency.h"
#include "core/engine/feeds/holds.h"
#include "core/model/register/register_rows.h"
#include "core/rules/rules.h"
#include "entrance_internal.h"
#include "service/loop/rehearsal.h"
#include "service/loop/repeats.h"
#include <shouwang/base/mem.h>

/* The longest time, in seconds, that a batch waits for the inputs that sw_offer.more announces. */
#define FILL_TIME 0.5

void sw_service_turn_away(struct sw_service *p, const struct sw_source *s)
{
    for (size_t i = 0; i < p->turned_away.n; i++) {
        if (p->turned_away.at[i] == s)
            return;
    }
    if (s != NULL)
        *SW_ADD(p->turned_away) = s;
}

struct sw_input sw_service_input_of(struct sw_service *p, struct sw_str event, struct sw_str author,
                                    struct sw_arena *arena)
{
    struct incoming in = {.service = p,
                          .offer = {.kind = SW_IN_EVENT, .body = event, .author = author},
                          .arena = arena};

    sw_entrance_run_dry(&in);
    return (struct sw_input){p->applied_pos + 1, sw_engine_now(p->engine), SW_IN_EVENT,
                             in.offer.body};
}

enum sw_refusal sw_service_event_of(struct sw_service *p, const struct sw_offer *o,
                                    struct sw_arena *arena, struct sw_envelope *event,
                                    struct sw_err *err)
{
    struct incoming in = {.service = p, .offer = *o, .arena = arena};

    sw_entrance_run_dry(&in);
    *event = in.offer.event;
    return in.offer.is_valid ? SW_ACCEPTED : sw_envelope_read(arena, in.offer.body, event, err);
}

static bool has_capacity(struct sw_service *p, const struct sw_offer *o)
{
    struct sw_feed_counts *feed = sw_service_feed(p, o->feed);

    if (p->closing || p->dead || sw_service_awaits_rebuild(p) || sw_waits_for_long_message(p, o) ||
        (sw_batch_is_full(p->open) && p->with_writer >= PIPELINE && !sw_service_has_share(feed))) {
        feed->waits++;
        sw_service_turn_away(p, o->source);
        return false;
    }
    feed->in_batch++;
    return true;
}

static void end_offer(struct sw_service *p, const struct sw_offer *o)
{
    if (!o->more || p->conf.loop == NULL)
        p->open->fills_until = -1;
    else if (p->open->fills_until == 0)
        p->open->fills_until = ev_now(p->conf.loop) + FILL_TIME;
    if (sw_batch_is_full(p->open))
        sw_service_flush(p);
    if (o->more)
        return;
    sw_service_flush_if_sync(p);
    if (p->conf.loop == NULL)
        sw_service_rebuild_if_due(p);
}

/* Logs SW_TABLE_BEGINS after a table's row `o`, unless the storm guard already awaits its end. */
static void log_table(struct sw_service *p, const struct sw_offer *o)
{
    if (p->table_source != NULL && o->source == p->table_source && !sw_engine_in_table(p->engine) &&
        !sw_engine_in_backfill(p->engine))
        sw_service_apply_own(p, SW_IN_BATCH, p->now, SW_STR(SW_TABLE_BEGINS));
}

/* Runs an offer's stages, and returns false if it has to wait. Sets *repeats_row if it is a row of
 * the register that the engine has taken for a repeat. */
static bool run_stages(struct sw_service *p, const struct sw_offer *o, bool *repeats_row)
{
    /* Take the scratch arena out of the service while it is in use, because a callback may call
     * this function again. */
    struct sw_arena arena = p->offer;
    struct sw_input_attempt attempt = {.feed = o->feed,
                                       .text = o->without_id.n > 0 ? o->without_id : o->body,
                                       .stage = o->is_retry ? SW_RETRYING : SW_APPLYING};
    struct incoming in = {.service = p, .offer = *o, .original = o->body, .arena = &arena};
    const int64_t pos = p->applied_pos;
    bool taken;

    p->offer = (struct sw_arena){0};
    in.unresolved = sw_service_count_unresolved(p, o);
    in.crashes = sw_attempt_begin(&attempt);
    taken = sw_entrance_run_offer(&in) != STAGE_LATER;
    sw_attempt_end(&attempt);
    if (taken && in.verdict == SW_VERDICT_ACCEPTED && p->applied_pos > pos)
        log_table(p, o);
    *repeats_row = in.verdict == SW_VERDICT_DUPLICATE && o->is_row && in.offer.is_valid &&
                   sw_is_register_row(&in.offer.event) &&
                   sw_json_get(in.offer.tree, "sequence") == NULL;
    sw_arena_reset(&arena);
    sw_arena_free(&p->offer);
    p->offer = arena;
    return taken;
}

bool sw_service_push(struct sw_service *p, const struct sw_offer *o)
{
    bool taken, repeats_row;

    if (!has_capacity(p, o))
        return false;
    taken = run_stages(p, o, &repeats_row);
    end_offer(p, o);
    return taken;
}

bool sw_rehearsal_push(struct sw_service *p, const struct sw_offer *o, bool *is_repeat,
                       struct sw_buf *hold)
{
    const struct batch *b = p->open;
    const uint32_t rows = b->identities.n + b->rejected.n;
    const uint32_t holds = sw_waiting_hold_count(p->engine);
    const int64_t pos = p->applied_pos;
    const sw_time now = p->now;
    bool taken;

    *is_repeat = false;
    if (!has_capacity(p, o))
        return false;
    taken = run_stages(p, o, is_repeat);
    /* A repeat may still bring back a lost value, close a refused row, or move a backfill's time.
     */
    *is_repeat &= p->open == b && b->identities.n + b->rejected.n == rows &&
                  p->applied_pos == pos && (!o->backfill || p->now == now);
    if (*is_repeat && sw_waiting_hold_count(p->engine) > holds)
        sw_hold_copy_last(p->engine, hold);
    end_offer(p, o);
    return taken;
}

bool sw_service_push_repeat(struct sw_service *p, const struct sw_offer *o, struct sw_str hold)
{
    struct incoming in = {.service = p, .offer = *o, .verdict = SW_VERDICT_DUPLICATE};

    if (!has_capacity(p, o))
        return false;
    sw_hold_note_copy(p->engine, hold);
    sw_entrance_answer(&in);
    end_offer(p, o);
    return true;
}

bool sw_service_refuse(struct sw_service *p, const struct sw_offer *o, enum sw_refusal why,
                       const char *text)
{
    struct sw_refused refused = {.why = why};
    struct sw_offer kept = *o;

    if (!has_capacity(p, o))
        return false;
    sw_offer_set_body(&kept, o->body, &p->open->arena);
    sw_fail(&refused.err, SW_EINVALID, "%s", text);
    sw_service_reject(p, &kept, &refused);
    end_offer(p, o);
    return true;
}

bool sw_service_drop(struct sw_service *p, const struct sw_offer *o)
{
    struct sw_arena *arena = &p->open->arena;

    if (!has_capacity(p, o))
        return false;
    *SW_ADD(p->open->rejected) = (struct sw_rejected_row){
        .id = o->rejected,
        .ended = sw_service_now(p),
        .note = sw_arena_str(arena, sw_service_pseudonymise_as(p, SW_TEXT_PLAIN, o->body, arena))};
    *SW_ADD(p->open->waiters) =
        (struct waiter){o->source, o->token, {SW_ACK_STORED, "", SW_STR(""), 0}};
    end_offer(p, o);
    return true;
}

void sw_service_begin_table(struct sw_service *p, const struct sw_source *source, int64_t rows)
{
    p->table_source = rows > sw_engine_rules(p->engine)->sending.storm_least ? source : NULL;
}

void sw_service_end_table(struct sw_service *p)
{
    p->table_source = NULL;
    /* A full batch is no obstacle, since alerts wait for this one input. */
    if (p->closing || p->dead || sw_service_awaits_rebuild(p) || !sw_engine_in_table(p->engine))
        return;
    sw_service_evaluate_deferred(p);
    sw_service_apply_own(p, SW_IN_BATCH, p->now, SW_STR(SW_TABLE_ENDS));
    end_offer(p, &(struct sw_offer){.kind = SW_IN_BATCH});
}

void sw_service_note_unread_table(struct sw_service *p, struct sw_str feed, bool is_polled)
{
    const struct sw_offer o = {.kind = SW_IN_EVENT};

    if (!has_capacity(p, &o))
        return;
    sw_service_report_unread(p, &(struct sw_unread){.feed = feed, .is_polled = is_polled});
    end_offer(p, &o);
}

bool sw_service_note_unconfirmed(struct sw_service *p, struct sw_str event)
{
    struct sw_offer o = {.kind = SW_IN_EVENT};
    struct sw_str input = SW_STR("");

    if (!has_capacity(p, &o))
        return false;
    sw_offer_set_body(&o, event, &p->open->arena);
    if (o.is_valid)
        input = sw_unconfirmed_input(p->engine, &o.event, &p->open->arena);
    if (input.n > 0)
        sw_service_apply_own(p, SW_IN_EMERGENCY, sw_service_now(p), input);
    end_offer(p, &o);
    return true;
}

bool sw_service_note_row(struct sw_service *p, const struct sw_offer *o)
{
    if (!has_capacity(p, o))
        return false;
    sw_service_store_row(p, o);
    *SW_ADD(p->open->waiters) =
        (struct waiter){o->source, o->token, {SW_ACK_STORED, "", SW_STR(""), 0}};
    end_offer(p, o);
    return true;
}

/* Applies the outbox's own result for a message. A crash is blamed on the message's id, because the
 * gateway's answer differs each time that it is sent. */
static void apply_status(struct sw_service *p, struct sw_str message, struct sw_str status)
{
    static const struct sw_source source = {.name = "outbox"};
    struct sw_input_attempt attempt = {.text = message};
    struct incoming in = {
        .service = p,
        .offer = {.source = &source, .kind = SW_IN_DELIVERY_REPORT, .body = status},
        .arena = &p->open->arena,
        .now = sw_service_now(p)};

    in.crashes = sw_attempt_begin(&attempt);
    sw_entrance_run_send_result(&in);
    sw_attempt_end(&attempt);
}

void sw_service_outbox(struct sw_service *p, const struct sw_outbox_change *c, uint64_t token,
                       struct sw_str status)
{
    struct batch *b = p->open;
    struct sw_outbox_change *row;

    if (p->rebuild != NULL) {
        sw_rebuild_postpone_change(p->rebuild, c, token, status);
        return;
    }
    if (status.n > 0 && !p->dead) {
        apply_status(p, c->message, status);
        b = p->open;
    }
    row = SW_ADD(b->outbox);
    *row = *c;
    row->message = sw_arena_str(&b->arena, c->message);
    row->detail =
        sw_arena_str(&b->arena, sw_service_pseudonymise_as(p, SW_TEXT_PLAIN, c->detail, &b->arena));
    if (token != 0)
        *SW_ADD(b->tokens) = token;
    sw_service_flush_if_sync(p);
}
