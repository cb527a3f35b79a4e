/* service.c - applies one input to the engine, and reports the state of the service. Inputs from
 * outside arrive through entrance/, and batch.c commits their effects. */
#include "base/os/clock.h"
#include "core/engine/apply/dispatch.h"
#include "core/engine/feeds/holds.h"
#include "service/loop/recovery/crashes.h"
#include "service/loop/rehearsal.h"
#include "service_internal.h"
#include <shouwang/base/mem.h>

/* ---- applying ----------------------------------------------------------------------------- */

/* Offers the open batch's new messages to the outbox for immediate sending.
 * For each one that it takes, the change to the state "sending" (a lease) goes into the same commit
 * as the message. */
static void claim_messages(struct sw_service *p)
{
    struct batch *b = p->open;

    for (size_t i = b->claimed.n; i < b->fx.messages.n; i++) {
        const struct sw_message_row m =
            sw_message_reveal(sw_engine_directory(p->engine), &b->fx.messages.at[i], &b->arena);
        struct sw_outbox_change lease;
        bool *claimed = SW_ADD(b->claimed);

        *claimed = p->conf.hooks.claim(p->conf.hooks.ctx, &m, &lease);
        if (*claimed)
            *SW_ADD(b->outbox) = lease;
    }
}

void sw_service_add_input(struct sw_service *p, struct sw_input in)
{
    p->applied_pos++;
    in.body = sw_arena_str(&p->open->arena, in.body);
    *SW_ADD(p->open->inputs) = in;
    if (!p->is_rehearsal)
        claim_messages(p);
}

enum sw_verdict sw_service_apply(struct sw_service *p, const struct sw_offer *o, sw_time now,
                                 struct sw_refused *refused)
{
    struct batch *b = p->open;
    struct sw_input in = {.now = now, .kind = o->kind, .body = o->body};
    enum sw_verdict verdict;

    /* A retraction must know all holders, and no event should come between the ticks of one job. */
    if (o->kind == SW_IN_EVENT ? o->is_valid && sw_str_is(o->event.type, SW_IMPORT_RETRACT)
                               : o->kind != SW_IN_BATCH)
        sw_service_log_holds(p);
    if (o->kind != SW_IN_EVENT && o->kind != SW_IN_BATCH)
        /* Evaluate the households that were put off until the end of the batch, because inputs
         * other than events depend on their current state. */
        sw_service_evaluate_deferred(p);
    in.seq = p->applied_pos + 1;
    verdict = sw_engine_apply_parsed(p->engine, &in, o->is_valid ? &o->event : NULL, &b->fx,
                                     &refused->why, &refused->err);
    p->now = now;
    if (verdict == SW_VERDICT_ACCEPTED)
        sw_service_add_input(p, in);
    return verdict;
}

void sw_service_apply_own(struct sw_service *p, enum sw_input_kind kind, sw_time now,
                          struct sw_str body)
{
    const struct sw_offer own = {.kind = kind, .body = body};
    struct sw_input_attempt attempt = {.engine = p->engine};
    struct sw_refused refused;

    sw_attempt_begin(&attempt);
    SW_ASSERT(sw_service_apply(p, &own, now, &refused) == SW_VERDICT_ACCEPTED);
    sw_attempt_end(&attempt);
}

void sw_service_log_holds(struct sw_service *p)
{
    struct sw_arena arena = {0};

    while (sw_holds_are_waiting(p->engine))
        sw_service_apply_own(p, SW_IN_EVENT, p->now, sw_holds_take(p->engine, &arena));
    sw_arena_free(&arena);
}

/* ---- many events of one household --------------------------------------------------------- */

void sw_service_defer_if_repeated(struct sw_service *p)
{
    enum { RECENT = 100 };
    struct batch *b = p->open;
    uint32_t household = sw_engine_evaluated(p->engine);

    if (household == SW_NONE || sw_engine_in_backfill(p->engine))
        return;
    for (size_t i = b->evaluated.n > RECENT ? b->evaluated.n - RECENT : 0; i < b->evaluated.n;
         i++) {
        if (b->evaluated.at[i] == household) {
            sw_service_apply_own(p, SW_IN_BATCH, p->now, SW_STR("defer"));
            b->defers = true;
            return;
        }
    }
    *SW_ADD(b->evaluated) = household;
}

void sw_service_evaluate_deferred(struct sw_service *p)
{
    if (!p->open->defers)
        return;
    p->open->defers = false;
    sw_service_apply_own(p, SW_IN_BATCH, p->now, SW_STR("evaluate"));
}

/* ---- set-up and accessors ----------------------------------------------------------------- */

void sw_service_rehearse(struct sw_service *p)
{
    p->is_rehearsal = true;
    sw_deletions_skip_waits(p->engine);
    p->conf.loop = NULL;
    /* The work that is under way, and the senders who wait for it, are the parent's. */
    p->with_writer = 0;
    p->open->waiters.n = 0;
    p->next_source = p->table_source = NULL;
    p->orders.n = 0;
    p->long_messages = NULL;
    p->preparation.stage = PREPARATION_IDLE;
    p->must_rebuild = p->must_activate = false;
    sw_service_flush(p);
    sw_service_pass_time(p);
}

const struct sw_engine *sw_service_engine(const struct sw_service *p)
{
    return p->engine;
}

void sw_service_count(const struct sw_service *p, struct sw_service_counts *out)
{
    *out = p->counts;
    out->pos = p->pos;
    out->waiting = p->with_writer;
    out->snapshot_pos = p->snapshot_pos;
    out->oldest_batch = p->rebuild != NULL ? atomic_load(&p->rebuild->progressed_at)
                                           : sw_writer_busy_since(p->writer);
    out->store_stalled = p->rebuild == NULL && !out->store_full && out->oldest_batch != 0 &&
                         sw_monotonic() - out->oldest_batch > 5 * SW_SECOND;
    sw_service_clock(p, &out->clock_off);
    out->clock_leap = sw_service_leap(p);
}

bool sw_service_is_stalled(const struct sw_service *p)
{
    struct sw_service_counts counts;

    sw_service_count(p, &counts);
    return counts.oldest_batch != 0 && !counts.store_full &&
           sw_monotonic() - counts.oldest_batch > 90 * SW_SECOND;
}
