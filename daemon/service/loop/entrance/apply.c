/* apply.c - the stages that give an input its time, and apply it to the engine. */
#include "base/os/log.h"
#include "base/text/i18n.h"
#include "core/engine/apply/register.h"
#include "core/engine/erase/erase.h"
#include "core/engine/feeds/holds.h"
#include "core/engine/feeds/statements.h"
#include "core/engine/notify/tracking/delivery_status.h"
#include "core/model/events/imported.h"
#include "core/model/events/row_change.h"
#include "entrance_internal.h"

/* ---- time --------------------------------------------------------------------------------- */

static enum stage_result ask_to_resend(struct incoming *in, const char *why)
{
    sw_service_later(in->service, &in->offer, why);
    return STAGE_ANSWERED;
}

enum stage_result sw_entrance_set_time(struct incoming *in)
{
    struct sw_service *p = in->service;
    const struct sw_offer *o = &in->offer;
    sw_time off;

    if (!o->backfill && sw_engine_in_backfill(p->engine))
        return ask_to_resend(
            in, _("backfill is in progress; live inputs are accepted when it has ended"));
    in->now = sw_service_clock(p, &off);
    if (off != 0 && p->now == 0)
        return ask_to_resend(
            in, _("this machine's clock is wrong; the county can begin when it is set"));
    if ((off > 0 || p->boot.leap > 0) && o->is_valid && sw_service_confirms_clock(p, o)) {
        sw_service_confirm_clock(p);
        in->now = sw_service_now(p);
    }
    return STAGE_GO_ON;
}

enum stage_result sw_entrance_backdate(struct incoming *in)
{
    struct sw_service *p = in->service;
    const struct sw_envelope *event = &in->offer.event;

    if (!in->offer.backfill)
        return STAGE_GO_ON;
    if (!sw_engine_in_backfill(p->engine) && sw_engine_day(p->engine) != SW_DAY_NEVER)
        return ask_to_resend(in, _("backfill is possible only before the county has gone live"));
    if (!in->offer.is_valid) {
        /* Any time does, since the engine will reject the event. */
        in->now = p->now;
        return STAGE_GO_ON;
    }
    in->now = event->has_known ? event->known : event->has_time ? event->time : p->now;
    /* A date in the future would move the county's time forward permanently. */
    if (in->now > p->conf.hooks.now(p->conf.hooks.ctx))
        return sw_incoming_reject(
            in, SW_REFUSED_BAD_DATE,
            _("backfill events must lie in the past, but recordedtime is in the future"));
    if (in->now < p->now)
        in->now = p->now;
    return STAGE_GO_ON;
}

enum stage_result sw_entrance_catch_up(struct incoming *in)
{
    struct sw_service *p = in->service;

    if (sw_engine_day(p->engine) == SW_DAY_NEVER)
        /* This is the county's first input. Activate the initial ruleset before it, because a log
         * must begin with one. */
        sw_service_activate_waiting(p, in->now);
    if (in->offer.backfill && !sw_engine_in_backfill(p->engine))
        sw_service_apply_own(p, SW_IN_BACKFILL, in->now, SW_STR("begin"));
    if (sw_service_catch_up(p, in->now))
        return STAGE_GO_ON;
    sw_service_turn_away(p, in->offer.source);
    sw_service_more_to_do(p);
    return STAGE_LATER;
}

/* ---- the engine --------------------------------------------------------------------------- */

static enum sw_verdict apply_watched(struct sw_service *p, const struct sw_offer *o, sw_time now,
                                     struct sw_refused *refused)
{
    enum sw_verdict verdict;

    o->watcher->before(o->watcher, o, now);
    sw_engine_use_comparison(p->engine, o->watcher->compared);
    verdict = sw_service_apply(p, o, now, refused);
    sw_engine_use_comparison(p->engine, NULL);
    o->watcher->after(o->watcher, verdict != SW_VERDICT_REJECTED);
    return verdict;
}

/* Applies an offered input like sw_service_apply(), and stores the values of its pseudonyms. They
 * are stored for a duplicate too, so that sending an input again brings back a missing value. */
static enum sw_verdict apply_offer(struct sw_service *p, const struct sw_offer *o, sw_time now,
                                   struct sw_refused *refused)
{
    const uint64_t dropped = sw_engine_dropped_replies(p->engine);
    const uint32_t identities = p->open->identities.n;
    enum sw_verdict verdict;

    sw_service_keep_identities(p, o);
    verdict = (o->watcher != NULL ? apply_watched : sw_service_apply)(p, o, now, refused);
    if (verdict == SW_VERDICT_REJECTED || verdict == SW_VERDICT_ERASES)
        sw_service_drop_identities(p, identities);
    if (dropped % 100 == 0 && sw_engine_dropped_replies(p->engine) > dropped)
        sw_log(SW_LOG_WARN, "store", "the list of replies to read is full, one was dropped",
               "dropped=%llu", (unsigned long long)dropped + 1);
    return verdict;
}

enum stage_result sw_entrance_apply(struct incoming *in)
{
    in->verdict = apply_offer(in->service, &in->offer, in->now, &in->refused);
    return STAGE_GO_ON;
}

static struct sw_admission admit(const struct incoming *in)
{
    const struct sw_offer *o = &in->offer;

    return sw_row_admit(in->service->engine, o->table, o->body, o->is_valid ? &o->event : NULL,
                        in->now, sw_is_about_erased, in->arena);
}

/* Applies the events of an admitted row, up to the first that is refused. */
static void apply_admitted(struct incoming *in, const struct sw_admission *row)
{
    const struct sw_offer *o = &in->offer;

    in->verdict = SW_VERDICT_DUPLICATE;
    for (size_t i = 0; i < row->n && in->verdict != SW_VERDICT_REJECTED; i++) {
        struct sw_refused outcome = {.why = SW_ACCEPTED};
        struct sw_offer step = *o;
        enum sw_verdict result;

        if (row->event[i].p != o->body.p) {
            sw_offer_set_body(&step, row->event[i], in->arena);
            sw_offer_prune_identities(&step, in->arena);
        }
        result = apply_offer(in->service, &step, in->now, &outcome);
        if (result != SW_VERDICT_DUPLICATE) {
            in->verdict = result;
            in->refused = outcome;
        }
    }
}

bool sw_service_end_batch(struct sw_service *p, enum sw_batch_kind which, struct sw_str author,
                          struct sw_str import)
{
    struct sw_arena arena = {};
    struct sw_input end;

    if (!sw_rows_are_deferred(p->engine, which))
        return true;
    end = sw_service_input_of(p, sw_batch_end(which, import, &arena), author, &arena);
    sw_service_apply_own(p, SW_IN_EVENT, p->now, end.body);
    sw_service_more_to_do(p);
    sw_arena_free(&arena);
    return !sw_rows_are_deferred(p->engine, which);
}

enum stage_result sw_entrance_apply_row(struct incoming *in)
{
    struct sw_service *p = in->service;
    const struct sw_offer *o = &in->offer;
    struct sw_admission row = admit(in);

    if (row.needs_holds) {
        sw_service_log_holds(p);
        row = admit(in);
    }
    in->is_unregistered = row.is_unregistered;
    if (row.conflict != NULL)
        return sw_incoming_reject(in, SW_REFUSED_CONFLICT, row.conflict);
    apply_admitted(in, &row);
    if (in->verdict == SW_VERDICT_ACCEPTED && row.is_known)
        in->verdict = SW_VERDICT_DUPLICATE;
    if (in->verdict == SW_VERDICT_ACCEPTED && row.lacks_bill && in->refused.why == SW_ACCEPTED)
        in->refused.why = SW_REFUSED_CONFLICT;
    if (row.held != 0)
        sw_hold_row(p->engine, &o->event, row.held, in->now);
    /* A row that comes by itself has no batch to wait for. */
    if (o->table == NULL && o->answer == NULL && sw_json_is_true(o->tree, SW_ROW_LINKED))
        sw_service_end_batch(
            p, sw_json_get(o->tree, SW_IMPORT_ID) == NULL ? SW_MESSAGE_BATCH : SW_TABLE_BATCH,
            o->author, SW_STR(""));
    return STAGE_GO_ON;
}

bool sw_offer_is_table_row(const struct sw_offer *o)
{
    /* A voided row counts as skipped, so its reversal is offered without a line. A feed may
     * also send rows as events, under the source of its tables. */
    return o->is_row || sw_json_get(o->tree, SW_ROW_VOID) != NULL ||
           (o->feed.n > 0 && o->rejected == 0 &&
            sw_str_starts(o->event.source, SW_STR(SW_TABLE_SOURCE)));
}

enum stage_result sw_entrance_apply_event(struct incoming *in)
{
    return sw_offer_is_table_row(&in->offer) ? sw_entrance_apply_row(in) : sw_entrance_apply(in);
}
