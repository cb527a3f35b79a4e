/* messages.c - takes a department's message in its own JSON format. The feed's layouts turn it into
 * the events of rows, and each passes the stages of a table's row. The sender gets one answer.
 *
 * If any row is refused, the whole message is listed. The other rows count all the same, and are
 * repeats when it is retried. */
#include "base/text/i18n.h"
#include "core/engine/apply/dispatch.h"
#include "core/engine/erase/erase.h"
#include "core/model/events/cloudevent.h"
#include "core/model/events/import_id.h"
#include "core/model/events/row_change.h"
#include "core/model/schema/rights.h"
#include "entrance_internal.h"
#include <shouwang/model/registry.h>

enum { REASONS_MAX = 3 /* the most refused rows that an answer explains */ };

/* ---- recognising a message ---------------------------------------------------------------- */

bool sw_feed_has_layouts(const struct sw_service *p, struct sw_str name)
{
    const struct sw_feed *feed =
        sw_schema_feed(sw_ruleset_schema(sw_engine_rules(p->engine)), name);

    return feed != NULL && feed->has_layouts && p->conf.layouts.read != NULL;
}

/* Checks whether the input is meant as a CloudEvent, and then leaves it parsed. */
static bool is_cloudevent(struct incoming *in)
{
    struct sw_offer *o = &in->offer;

    if (!sw_str_has(o->body, "\"specversion\""))
        return false;
    if (o->body.n > SW_EVENT_BYTES_MAX) { /* sw_entrance_parse() would not read it */
        struct sw_json *json;

        return sw_json_parse(in->arena, o->body, &json, NULL) != SW_OK ||
               json->kind != SW_JOBJECT || sw_json_get(json, "specversion") != NULL;
    }
    sw_entrance_parse(in);
    if (o->tree == NULL || sw_json_get(o->tree, "specversion") != NULL)
        return true;
    o->tree = NULL;
    return false;
}

const struct sw_json *sw_messages_parse(struct incoming *in)
{
    struct sw_offer *o = &in->offer;
    /* A retried one gets its personal data back, because the ids of its rows derive from them. */
    const struct sw_str text = o->is_retry
                                   ? sw_directory_reveal(sw_engine_directory(in->service->engine),
                                                         SW_SHOWN_ALL, o->body, in->arena)
                                   : o->body;

    return is_cloudevent(in) ? NULL : sw_feed_messages_parse(in->arena, text, &o->topic);
}

void sw_messages_read(struct incoming *in, const struct sw_json *first)
{
    const struct sw_service *p = in->service;
    struct sw_feed_message m = {in->offer.feed, in->offer.topic, first, sw_service_now(p)};

    for (const struct sw_json *json = first; json != NULL; json = json->next)
        in->n_messages++;
    in->messages = SW_ARENA_ARRAY(in->arena, struct sw_feed_rows, in->n_messages);
    for (struct sw_feed_rows *rows = in->messages; m.json != NULL; m.json = m.json->next, rows++) {
        p->conf.layouts.read(p->conf.layouts.ctx, sw_engine_rules(p->engine), &m, in->arena, rows);
        rows->import = sw_json_text(m.json, SW_IMPORT_ID);
    }
}

/* Checks whether a message that no layout takes is one of our events with a faulty envelope. */
static bool is_broken_event(const struct incoming *in, const struct sw_json *json)
{
    return in->n_messages == 1 && in->messages[0].unfit.n > 0 &&
           sw_json_get(json, "source") != NULL &&
           sw_engine_knows_type(in->service->engine, sw_json_text(json, "type"));
}

/* ---- its rows ----------------------------------------------------------------------------- */

static void note_refusal(struct tally *t, enum sw_refusal why, struct sw_str layout,
                         struct sw_str text)
{
    /* Nothing of a message may be kept if any row is about an erased person. */
    if (t->refused == 0 || why == SW_REFUSED_ERASED)
        t->why = why;
    if (t->refused++ < REASONS_MAX)
        t->reasons = sw_arena_printf(t->in->arena, "%.*s%s%.*s%s%.*s", SW_STR_ARG(t->reasons),
                                     t->reasons.n > 0 ? "; " : "", SW_STR_ARG(layout),
                                     layout.n > 0 ? ": " : "", SW_STR_ARG(text));
}

/* Looks at the readable parts of a row that its layout has refused. */
static void examine_partial(struct tally *t, struct sw_str event, enum sw_readable readable,
                            struct sw_arena *scratch)
{
    struct sw_service *p = t->in->service;
    const struct sw_offer *o = &t->in->offer;
    struct sw_offer partial = {
        .kind = SW_IN_EVENT, .body = event, .feed = o->feed, .backfill = o->backfill};
    struct incoming in = {.service = p, .offer = partial, .arena = scratch};

    if (event.n == 0 || event.n > SW_EVENT_BYTES_MAX) {
        t->has_unread = true;
        return;
    }
    sw_entrance_pseudonymise(&in);
    sw_entrance_key_ids(&in);
    if (in.offer.is_valid && sw_is_about_erased(p->engine, &in.offer.event))
        t->why = SW_REFUSED_ERASED;
    sw_service_examine_refused(p, &in.offer, readable);
}

/* Passes a row's event through its stages. Returns false if the service cannot take it yet. */
static bool offer_row(struct tally *t, struct sw_str layout, struct sw_str event,
                      struct sw_arena *scratch)
{
    const struct sw_offer *o = &t->in->offer;
    struct sw_row_answer answer = {.arena = scratch};
    struct incoming row = {
        .service = t->in->service,
        .arena = scratch,
        .original = event,
        .offer = {.source = o->source,
                  .kind = SW_IN_EVENT,
                  .body = event,
                  .backfill = o->backfill,
                  .is_row = true,
                  .watcher = o->watcher,
                  .feed = o->feed,
                  .author = sw_arena_printf(scratch, "feed/%.*s", SW_STR_ARG(o->feed)),
                  .answer = &answer}};

    if (sw_entrance_run_offer(&row) == STAGE_LATER)
        return false;
    t->in->has_news |= answer.ack.kind == SW_ACK_STORED;
    if (answer.ack.kind == SW_ACK_STORED && answer.ack.reason[0] != '\0')
        t->pending = answer.ack.reason;
    t->accepted += answer.ack.kind == SW_ACK_STORED || answer.ack.kind == SW_ACK_REPEATED;
    if (answer.ack.kind == SW_ACK_LATER && t->later.n == 0)
        t->later = sw_arena_str(t->in->arena, answer.ack.text);
    if (answer.ack.kind == SW_ACK_REFUSED)
        note_refusal(t, answer.why, layout, answer.ack.text);
    return true;
}

/* Gives a row's event the id of the file in which `event publish` has sent its message, if any. */
static struct sw_str with_import_id(struct sw_str event, struct sw_str id, struct sw_arena *arena)
{
    struct sw_buf marked = {0};

    if (!sw_match_id_parse(id, &(uint64_t){0}))
        return event;
    event = sw_arena_str(arena, sw_import_mark(event, sw_arena_str(arena, id).p, &marked));
    sw_buf_free(&marked);
    return sw_str_has(event, "\"" SW_ROW_STATES "\":")
               ? sw_arena_printf(arena, "%.*s,\"" SW_ROW_BATCH "\":\"%s\"}", (int)event.n - 1,
                                 event.p, SW_BATCH_MESSAGE)
               : event;
}

/* Gives a row's event what orders its message among others about the same record. */
static struct sw_str with_order(struct sw_str event, const struct incoming *in,
                                const struct sw_feed_rows *rows, struct sw_arena *arena)
{
    struct sw_buf text = {0};
    struct sw_jw w = {.out = &text};

    if (rows->sequence <= 0 && in->offer.first_arrived == 0)
        return event;
    sw_jw_object(&w);
    if (rows->sequence > 0) {
        const int64_t counted = sw_entrance_counted(in, rows);

        if (counted > 0)
            sw_jw_member_int(&w, SW_ROW_COUNTED, (uint32_t)counted);
        sw_jw_member_int(&w, SW_ROW_SEQUENCE, (uint32_t)rows->sequence);
        sw_jw_member_int(
            &w, SW_ROW_COUNTER,
            (uint16_t)sw_siphash((struct sw_hash_key){0}, rows->counter.p, rows->counter.n));
    }
    if (in->offer.first_arrived != 0)
        sw_cloudevent_time(&w, SW_ROW_ARRIVED, in->offer.first_arrived, 0);
    sw_jw_end(&w);
    event = sw_arena_printf(arena, "%.*s,%s", (int)event.n - 1, event.p, text.p + 1);
    sw_buf_free(&text);
    return event;
}

/* Counts the layouts' results for a message as a whole. */
static void begin_message(struct tally *t, const struct sw_feed_rows *rows)
{
    struct incoming *in = t->in;

    t->has_begun = true;
    t->row = rows->first;
    if (rows->unfit.n > 0) {
        note_refusal(t, SW_REFUSED_MISSING_FIELD, SW_STR(""), rows->unfit);
        t->has_unread = true;
    }
    sw_service_feed(in->service, in->offer.feed)->passed_over += rows->skipped;
    in->tidied.ignored += rows->n_ignored;
    if (rows->n_ignored > 0)
        in->tidied.names = rows->ignored;
}

bool sw_messages_offer_row(struct tally *t, struct sw_arena *scratch)
{
    const struct sw_feed_rows *rows = &t->in->messages[t->message];
    const struct sw_feed_row *row;

    if (!t->has_begun)
        begin_message(t, rows);
    row = t->row;
    if (row == NULL) {
        if (sw_rows_are_deferred(t->in->service->engine, SW_MESSAGE_BATCH) &&
            !sw_service_end_batch(
                t->in->service, SW_MESSAGE_BATCH,
                sw_arena_printf(scratch, "feed/%.*s", SW_STR_ARG(t->in->offer.feed)), rows->import))
            return true;
        t->message++;
        t->has_begun = false;
        return true;
    }
    if (row->why.n == 0) {
        const struct sw_str event = with_order(row->event, t->in, rows, scratch);

        if (!offer_row(t, row->layout, with_import_id(event, rows->import, scratch), scratch))
            return false;
    } else if (rows->unfit.n > 0) {
        examine_partial(t, row->event, SW_READ_GUESSED, scratch);
    } else {
        note_refusal(t, row->is_too_large ? SW_REFUSED_TOO_LARGE : SW_REFUSED_BAD_FIELD,
                     row->layout, row->why);
        examine_partial(t, row->event, SW_READ_ALL, scratch);
    }
    t->row = row->next;
    return true;
}

/* ---- the answer --------------------------------------------------------------------------- */

struct sw_str sw_messages_listed(const struct incoming *in, const struct sw_json *first)
{
    struct sw_json message = *first;
    struct sw_json key = {.kind = SW_JSTRING, .key = SW_STR(SW_MESSAGE_KEY), .next = first->first};

    if (in->n_messages == 1 && in->messages[0].key.n > 0 && first->kind == SW_JOBJECT &&
        sw_json_get(first, SW_MESSAGE_KEY) == NULL) {
        key.text = in->messages[0].key;
        message.first = &key;
        message.count++;
    }
    return sw_feed_messages_text(in->arena, &message, in->offer.topic);
}

bool sw_messages_get_listed(const struct tally *t)
{
    if (t->later.n > 0)
        return sw_offer_has_no_ack(&t->in->offer);
    return t->refused > 0 || t->in->crashes >= SW_FATAL_CRASHES;
}

enum stage_result sw_messages_answer(struct tally *t)
{
    struct incoming *in = t->in;
    const bool is_fatal = in->crashes >= SW_FATAL_CRASHES;

    in->offer.is_message = sw_messages_get_listed(t);
    if (in->offer.is_message && (t->has_unread || is_fatal || t->later.n > 0))
        sw_service_report_unread_offer(in->service, &in->offer, false);
    if (is_fatal)
        return sw_entrance_reject_fatal(in);
    if (t->later.n > 0) {
        sw_service_later(in->service, &in->offer, t->later.p);
        return STAGE_ANSWERED;
    }
    in->is_repeat = t->refused == 0 && t->accepted > 0 && !in->has_news;
    if (t->refused == 0)
        return in->has_news ? sw_incoming_confirm(in, t->pending == NULL ? "" : t->pending)
                            : sw_incoming_ignore(in, t->accepted > 0 ? "" : SW_PASSED_OVER);
    if (t->accepted > 0)
        t->reasons = sw_arena_printf(in->arena, _("%s, with %u of its rows; refused: %.*s"),
                                     SW_STORED_IN_PART, t->accepted, SW_STR_ARG(t->reasons));
    return sw_incoming_reject(in, t->why, t->reasons.p);
}

enum stage_result sw_entrance_take_message(struct incoming *in)
{
    struct tally t = {.in = in};
    const struct sw_json *first;

    if (!sw_feed_has_layouts(in->service, in->offer.feed) ||
        (first = sw_messages_parse(in)) == NULL)
        return STAGE_GO_ON;
    if (in->crashes < SW_FATAL_CRASHES)
        sw_messages_read(in, first);
    if (is_broken_event(in, first)) {
        in->n_messages = 0;
        return STAGE_GO_ON;
    }
    while (t.message < in->n_messages) {
        if (!sw_messages_offer_row(&t, in->arena))
            return STAGE_LATER;
    }
    if (sw_messages_get_listed(&t))
        in->offer.body = sw_messages_listed(in, first);
    return sw_messages_answer(&t);
}
