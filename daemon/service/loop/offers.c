/* offers.c - takes the inputs that endpoints and the outbox offer, and decides on each one's
 * answer: stored, repeated, refused or to be sent again later. Start reading at sw_service_push().
 */
#include "base/os/log.h"
#include "base/text/charset.h"
#include "base/text/i18n.h"
#include "base/text/utf8.h"
#include "core/engine/erase/erase.h"
#include "core/engine/feeds/row_versions.h"
#include "core/engine/notify/tracking/delivery_status.h"
#include "core/engine/review.h"
#include "core/model/events/cloudevent.h"
#include "core/model/events/imported.h"
#include "core/model/register/references.h"
#include "core/rules/workflow/steps.h"
#include "service/loop/recovery/crashes.h"
#include "service_internal.h"
#include <shouwang/base/mem.h>

/* The longest time, in seconds, that a batch waits for the inputs that sw_offer.more announces. */
#define FILL_TIME 0.5
/* After this many crashes, even preparing an input for storage must be what crashes, so its text is
 * not kept. Fewer could be two on each of two machines that failed to share them. */
enum { UNREADABLE_CRASHES = 2 * SW_FATAL_CRASHES + 1 };
enum { SEARCHED_PER_SECOND = 50000 /* households; see list_if_missed() */ };

static void wait_for_commit(struct sw_service *p, const struct sw_offer *o, enum sw_ack_kind kind,
                            const char *reason, struct sw_str text)
{
    const struct sw_review_item *item =
        kind == SW_ACK_STORED ? sw_review_of_last_input(p->engine) : NULL;

    sw_service_note_verdict(p, o, kind);
    sw_service_log_callback(p, o, kind, reason);
    if (o->source == NULL || o->source->ack == NULL)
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

    wait_for_commit(p, o, SW_ACK_REFUSED, sw_refusal_name(refused->why), text);
    if (refused->why == SW_REFUSED_FATAL)
        sw_service_report_fatal(p, o);
    sw_service_report_emergency(p, o, refused->why);
}

/* Rejects an input if it has crashed the daemon too often, and then returns true. */
static bool reject_if_fatal(struct sw_service *p, const struct sw_offer *o, unsigned int crashes)
{
    struct sw_refused refused;
    struct sw_offer kept;

    if (crashes < SW_FATAL_CRASHES)
        return false;
    kept = *o;
    if (crashes >= UNREADABLE_CRASHES)
        kept.body = SW_STR("");
    refused.why = SW_REFUSED_FATAL;
    sw_fail(&refused.err, SW_EINVALID, "%s", sw_fatal_text());
    sw_service_reject(p, &kept, &refused);
    return true;
}

/* Answers a reply or delivery report without logging it, if it cannot change any state. The log is
 * permanent and a stranger may know the URL for such inputs, so only effective ones may make it
 * grow. Returns true if the offer was answered. */
static bool answer_if_ineffective(struct sw_service *p, const struct sw_offer *o)
{
    struct sw_refused refused = {.why = SW_ACCEPTED};

    if (o->kind == SW_IN_EVENT)
        return false;
    switch (sw_engine_precheck(p->engine, o->kind, o->body, &refused.why, &refused.err)) {
    case SW_VERDICT_ERASES:
    case SW_VERDICT_ACCEPTED: return false;
    case SW_VERDICT_DUPLICATE:
        p->counts.duplicates++;
        wait_for_commit(p, o, SW_ACK_REPEATED, "", SW_STR(""));
        break;
    case SW_VERDICT_REJECTED: sw_service_reject(p, o, &refused); break;
    }
    return true;
}

void sw_service_turn_away(struct sw_service *p, const struct sw_source *s)
{
    for (size_t i = 0; i < p->turned_away.n; i++) {
        if (p->turned_away.at[i] == s)
            return;
    }
    if (s != NULL)
        *SW_ADD(p->turned_away) = s;
}

/* Returns true if `o` is an event whose sender gets no acknowledgement, such as one received
 * through a ZeroMQ subscription. */
static bool has_no_ack(const struct sw_offer *o)
{
    return o->kind == SW_IN_EVENT && o->source != NULL && o->source->ack == NULL;
}

void sw_service_later(struct sw_service *p, const struct sw_offer *o, const char *why)
{
    /* The sender cannot be asked to resend this event, so store it as rejected; an operator can
     * retry it. */
    if (has_no_ack(o)) {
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

/* Applies an offered input like sw_service_apply(), and stores the values of its pseudonyms. They
 * are stored for a duplicate too, so that sending an input again brings back a missing value. */
static enum sw_verdict apply_offer(struct sw_service *p, const struct sw_offer *o, sw_time now,
                                   struct sw_refused *refused)
{
    uint32_t identities = p->open->identities.n;
    enum sw_verdict verdict;

    sw_service_keep_identities(p, o);
    verdict = sw_service_apply(p, o, now, refused);
    if (verdict == SW_VERDICT_REJECTED || verdict == SW_VERDICT_ERASES)
        sw_service_drop_identities(p, identities);
    return verdict;
}

static bool is_table_row(const struct sw_offer *o)
{
    /* A voided row counts as skipped, so its reversal is offered without a line. A feed may
     * also send rows as events, under the source of its tables. */
    return o->kind == SW_IN_EVENT && (o->is_row || sw_json_get(o->tree, SW_ROW_VOID) != NULL ||
                                      (o->feed.n > 0 && o->rejected == 0 &&
                                       sw_str_starts(o->event.source, SW_STR(SW_TABLE_SOURCE))));
}

/* Applies the events that bring the county up to date with a table's row, all in one commit. Sets
 * *remark to the reason for the acknowledgement of a row that changes nothing. */
static enum sw_verdict apply_row(struct sw_service *p, const struct sw_offer *o, sw_time now,
                                 struct sw_refused *refused, const char **remark,
                                 struct sw_arena *arena)
{
    const struct sw_row_plan plan =
        sw_row_plan(p->engine, o->table, o->body, now, sw_is_about_erased, arena);
    enum sw_verdict verdict = SW_VERDICT_DUPLICATE;

    *remark = plan.is_unregistered ? SW_UNREGISTERED : "";
    if (plan.conflict != NULL) {
        refused->why = SW_REFUSED_CONFLICT;
        sw_fail(&refused->err, SW_EINVALID, "%s", plan.conflict);
        return SW_VERDICT_REJECTED;
    }
    for (size_t i = 0; i < plan.n && verdict != SW_VERDICT_REJECTED; i++) {
        struct sw_refused outcome = {.why = SW_ACCEPTED};
        struct sw_offer step = *o;
        enum sw_verdict result;

        sw_offer_set_body(&step, plan.event[i], arena);
        if (step.body.p != o->body.p)
            sw_offer_prune_identities(&step, arena);
        result = apply_offer(p, &step, now, &outcome);
        if (verdict == SW_VERDICT_DUPLICATE || result == SW_VERDICT_REJECTED) {
            verdict = result;
            *refused = outcome;
        }
    }
    return verdict;
}

/* Lists a stored event among the rejected ones if what it reverses still counts for somebody else.
 * That is not retracted, because a source may use one id for several subjects. */
static void list_if_missed(struct sw_service *p, const struct sw_offer *o, struct sw_arena *arena)
{
    struct sw_refused refused;

    if (o->event.reverses.n == 0 || is_table_row(o) || o->backfill)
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

/* Advances the engine to the time of the input `o`, which is already pseudonymised, applies the
 * input and queues its acknowledgement. Returns false, without taking the input, if the engine is
 * still catching up with the clock. */
static bool take(struct sw_service *p, const struct sw_offer *o, const struct sw_tidied *tidied,
                 struct sw_arena *arena)
{
    struct sw_refused refused = {.why = SW_ACCEPTED};
    enum sw_verdict verdict;
    const char *remark = "";
    uint64_t dropped;
    sw_time now;

    if (!sw_service_time_of(p, o, &now))
        return true;
    if (sw_engine_day(p->engine) == SW_DAY_NEVER)
        /* This is the county's first input. Activate the initial ruleset before it, because a log
         * must begin with one. */
        sw_service_activate_waiting(p, now);
    if (o->backfill && !sw_engine_in_backfill(p->engine))
        sw_service_apply_own(p, SW_IN_BACKFILL, now, SW_STR("begin"));
    if (!sw_service_catch_up(p, now)) {
        sw_service_turn_away(p, o->source);
        sw_service_more_to_do(p);
        return false;
    }
    dropped = sw_engine_dropped_replies(p->engine);
    verdict = is_table_row(o) ? apply_row(p, o, now, &refused, &remark, arena)
                              : apply_offer(p, o, now, &refused);
    if (dropped % 100 == 0 && sw_engine_dropped_replies(p->engine) > dropped)
        sw_log(SW_LOG_WARN, "store", "the list of replies to read is full, one was dropped",
               "dropped=%llu", (unsigned long long)dropped + 1);
    if (verdict == SW_VERDICT_ACCEPTED) {
        p->counts.accepted++;
        sw_service_feed(p, o->feed)->accepted++;
        wait_for_commit(
            p, o, SW_ACK_STORED, refused.why == SW_ACCEPTED ? "" : sw_refusal_name(refused.why),
            tidied->ignored > 0 ? warn_of_ignored(p, o, tidied, arena) : action_refusal(p));
        list_if_missed(p, o, arena);
        if (tidied->lacks_size)
            list_unknown_size(p, o);
        sw_service_defer_if_repeated(p);
    } else if (verdict == SW_VERDICT_DUPLICATE) {
        p->counts.duplicates++;
        sw_service_feed(p, o->feed)->duplicates++;
        wait_for_commit(p, o, SW_ACK_REPEATED, remark, SW_STR(""));
    } else if (verdict == SW_VERDICT_ERASES && p->is_rehearsal) {
        wait_for_commit(p, o, SW_ACK_STORED, "", SW_STR(""));
    } else if (verdict == SW_VERDICT_ERASES) {
        sw_service_erase_soon(p, o);
    } else if (sw_service_is_ahead(p, o, refused.why)) {
        sw_service_later(p, o,
                         _("this lies ahead of the county's time, and the clock is in doubt"));
    } else {
        sw_service_reject(p, o, &refused);
    }
    return true;
}

/* Returns false if pseudonymising changed the body and the original is not valid UTF-8. The check
 * is needed because a name with invalid bytes becomes a valid pseudonym, which would hide the error
 * from the parser. */
static bool is_text(const struct sw_offer *original, const struct sw_offer *pseudonymised)
{
    return pseudonymised->body.p == original->body.p ||
           sw_utf8_check(original->body) == original->body.n;
}

/* Replaces the names in the event of a table's row by ids. Returns false after rejecting the event,
 * or after acknowledging one that has nothing to change. */
static bool resolve_names(struct sw_service *p, struct sw_offer *o, struct sw_arena *arena)
{
    struct sw_refused refused = {.why = SW_ACCEPTED};
    const bool has_members = o->is_row && sw_json_get(o->tree, SW_MEMBER_IDNOS) != NULL;
    struct sw_str body = o->body;

    if (o->is_row)
        refused.why =
            sw_registry_resolve(sw_engine_registry(p->engine), arena,
                                sw_ruleset_schema(sw_engine_rules(p->engine)), &body, &refused.err);
    if (body.n == 0 && o->body.n > 0) {
        wait_for_commit(p, o, SW_ACK_REPEATED, "", SW_STR(""));
        return false;
    }
    sw_offer_set_body(o, body, arena);
    if (refused.why != SW_ACCEPTED)
        sw_service_reject(p, o, &refused);
    else if (has_members) /* their own rows may yet be refused, as after an erasure */
        sw_offer_prune_identities(o, arena);
    return refused.why == SW_ACCEPTED;
}

/* Processes one incoming input: pseudonymises it, checks that its feed may send it, applies it and
 * records its sequence number. Returns false if the service cannot take it yet. */
static bool process_offer(struct sw_service *p, const struct sw_offer *o, unsigned int crashes,
                          struct sw_arena *arena)
{
    struct sw_offer pseudonymised = *o;
    /* Senders number their events, and the service tracks which numbers are missing. This event's
     * number must stay missing if the service asks for it to be sent again later, or rejects it
     * without being able to notify the sender. `unresolved` points to the counter whose increase
     * reveals that. */
    const uint64_t *unresolved = has_no_ack(o) ? &p->counts.rejected : &p->counts.later;
    uint64_t before = *unresolved;
    struct sw_tidied tidied;

    if (crashes >= UNREADABLE_CRASHES)
        return reject_if_fatal(p, o, crashes);
    tidied = sw_service_prepare(p, &pseudonymised, arena);
    if (!is_text(o, &pseudonymised)) {
        struct sw_refused refused = {.why = SW_REFUSED_NOT_JSON};

        sw_fail(&refused.err, SW_EINVALID, _("this is neither UTF-8 nor GB18030 text"));
        sw_service_reject(p, &pseudonymised, &refused);
        return true;
    }
    if (crashes == 0 && sw_service_note_test(p, &pseudonymised, o->body, arena)) {
        wait_for_commit(p, &pseudonymised, SW_ACK_REPEATED, "test", SW_STR(""));
        return true;
    }
    if (pseudonymised.callback != NULL && !o->is_retry)
        pseudonymised.body = sw_key_ids(sw_engine_registry(p->engine), o->kind,
                                        pseudonymised.callback, pseudonymised.body, arena);
    if (o->kind == SW_IN_REPLY && !o->is_retry)
        pseudonymised.body = sw_service_replace_names(p, pseudonymised.body, arena);
    if (resolve_names(p, &pseudonymised, arena) && sw_service_admits(p, &pseudonymised, arena) &&
        !reject_if_fatal(p, &pseudonymised, crashes) && !answer_if_ineffective(p, &pseudonymised)) {
        sw_offer_stamp(&pseudonymised, arena);
        if (!take(p, &pseudonymised, &tidied, arena))
            return false;
    }
    if (pseudonymised.tree != NULL && *unresolved == before)
        sw_service_gaps_note(p, o, pseudonymised.tree);
    return true;
}

struct sw_input sw_service_input_of(struct sw_service *p, struct sw_str event, struct sw_str author,
                                    struct sw_arena *arena)
{
    /* The daemon has written the event itself, as it does a row's, so it is not tidied. */
    struct sw_offer o = {.kind = SW_IN_EVENT, .body = event, .author = author, .is_row = true};

    sw_service_prepare(p, &o, arena);
    sw_offer_stamp(&o, arena);
    return (struct sw_input){p->applied_pos + 1, sw_engine_now(p->engine), o.kind, o.body};
}

static bool has_capacity(struct sw_service *p, const struct sw_offer *o)
{
    struct sw_feed_counts *feed = sw_service_feed(p, o->feed);

    if (p->closing || p->dead || sw_service_awaits_rebuild(p) ||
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

bool sw_service_push(struct sw_service *p, const struct sw_offer *o)
{
    /* Take the scratch arena out of the service while it is in use, because a callback may call
     * this function again. */
    struct sw_arena arena = p->offer;
    struct sw_input_attempt attempt = {.feed = o->feed,
                                       .text = o->without_id.n > 0 ? o->without_id : o->body,
                                       .stage = o->is_retry ? SW_RETRYING : SW_APPLYING};
    struct sw_offer decoded = *o;
    bool taken;

    if (!has_capacity(p, o))
        return false;
    p->offer = (struct sw_arena){0};
    if (o->kind == SW_IN_EVENT && !o->is_row && !o->is_retry && !sw_offer_is_form(o))
        decoded.body = sw_charset_text(o->body, &arena);
    taken = process_offer(p, &decoded, sw_attempt_begin(&attempt), &arena);
    sw_attempt_end(&attempt);
    sw_arena_reset(&arena);
    sw_arena_free(&p->offer);
    p->offer = arena;
    end_offer(p, o);
    return taken;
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

void sw_service_note_unknown_table(struct sw_service *p, struct sw_str feed, struct sw_str id)
{
    const struct sw_schema *schema = sw_ruleset_schema(sw_engine_rules(p->engine));
    struct sw_offer o = {.kind = SW_IN_EVENT, .has_pseudonyms = true};

    if (!has_capacity(p, &o))
        return;
    for (uint32_t i = 0; i < schema->n_streams; i++) {
        struct sw_buf event = {0};
        struct sw_jw w = {.out = &event};

        if (!sw_str_eq(schema->streams[i].feed, feed))
            continue;
        sw_cloudevent_begin(&w, id, feed, schema->streams[i].name, SW_STR("household/unknown"));
        sw_cloudevent_end(&w);
        o.body = sw_buf_move(&event, &p->open->arena);
        sw_service_report_emergency(p, &o, SW_REFUSED_BAD_FIELD);
    }
    end_offer(p, &o);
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
    struct sw_offer o = {.source = &source, .kind = SW_IN_DELIVERY_REPORT, .has_pseudonyms = true};
    struct sw_arena *arena = &p->open->arena;
    struct sw_input_attempt attempt = {.text = message};
    struct sw_refused refused;

    o.body = sw_service_pseudonymise_as(p, SW_TEXT_PLAIN, status, arena);
    o.body = sw_with_keyed_ids(sw_engine_registry(p->engine), o.kind, o.body, arena);
    if (!reject_if_fatal(p, &o, sw_attempt_begin(&attempt)))
        sw_service_apply(p, &o, sw_service_now(p), &refused);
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
