/* apply.c - offers the events of a confirmed upload to the service, in short slices of the loop,
 * and counts what becomes of each row. The sender's rights are checked here and in the service,
 * never in the parser. */
#include "base/os/clock.h"
#include "core/engine/feeds/statements.h"
#include "core/model/events/cloudevent.h"
#include "core/model/events/imported.h"
#include "core/model/register/staff.h"
#include "core/rules/rules.h"
#include "office/feeds/uploads/absence.h"
#include "office/feeds/uploads/repeats.h"
#include "office/feeds/uploads/uploads_internal.h"
#include "office/feeds/whole_rows.h"
#include <fcntl.h>
#include <shouwang/model/event.h>
#include <shouwang/model/replace.h>
#include <stdlib.h>

#define SLICE (SW_SECOND / 100)

struct sw_apply {
    struct sw_uploads *all;
    struct sw_upload_job *job;
    struct sw_arena arena, scratch;
    const struct sw_json *summary;
    struct sw_sealed_file rows;
    struct sw_buf packets; /* buffered packets, of which `taken` bytes have been offered */
    size_t taken;
    struct sw_whole_rows whole; /* the packets that were taken last, as far as they are to come */
    uint32_t row, line; /* the number, from 1, and the line of the last row that was offered */
    uint8_t *outcome;   /* each row's enum sw_row_outcome so far, by its number */
    /* The rows before this one are certain to be followed at once by another event, so they are
     * committed in large batches. */
    int64_t last_announced;
    size_t unanswered;
    bool has_read_rows, has_queued_closing;
    bool has_messages;   /* the rows are a sample's messages, each of which stands alone */
    bool lists_records;  /* the packets are the records of refused rows, not events */
    struct sw_str later; /* why the service cannot take the events now; empty while it can */
    struct sw_table_match table;
    struct sw_watcher *watcher; /* that of a rehearsal, or NULL */
    struct sw_repeats repeats;
    /* The rows that wait for a later round of `table`, how many of them have been offered again,
     * and where the present round ends. */
    SW_ROWS(struct sw_offer) postponed;
    uint32_t postponed_done, round_end;
    /* for a subscription's read: */
    struct sw_absence_search absence;
    /* A read's changes of stored rows, which are offered when all rows have been seen. */
    SW_ROWS(struct sw_offer) changes;
    uint32_t changes_done;
    uint32_t rewritten;   /* the changes that are neither a void nor a refund */
    uint32_t retractions; /* how many of the absent rows have been dealt with */
    ev_timer slice;
};

static void schedule(struct sw_apply *a)
{
    if (a == NULL || ev_is_active(&a->slice))
        return;
    ev_timer_set(&a->slice, 0., 0.);
    ev_timer_start(a->all->loop, &a->slice);
}

/* ---- counting ----------------------------------------------------------------------------- */

static void set_outcome(struct sw_apply *a, uint32_t row, enum sw_row_outcome outcome)
{
    if (row == 0 || outcome <= a->outcome[row])
        return;
    a->job->count[a->outcome[row]]--;
    a->job->count[outcome]++;
    a->outcome[row] = (uint8_t)outcome;
}

/* Records why the service refused an event, or remarks on a reversal that it stored. */
static void note_refusal(struct sw_apply *a, uint32_t line, const char *code, struct sw_str why)
{
    struct sw_buf text = {0};

    sw_buf_printf(&text, "\t%s\t%.*s", code, SW_STR_ARG(why));
    sw_packet_put(
        &a->job->refused,
        (struct sw_packet){.kind = SW_PACKET_REFUSED, .line = line, .text = sw_buf_view(&text)});
    sw_buf_free(&text);
}

static void count_stored(struct sw_apply *a, uint32_t row, uint32_t line, const struct sw_ack *ack)
{
    bool lacks_original = strcmp(ack->reason, sw_refusal_name(SW_REFUSED_CONFLICT)) == 0;
    enum sw_language before = sw_language_use((enum sw_language)a->job->language);

    if (lacks_original && row != 0)
        note_refusal(
            a, line, ack->reason,
            sw_str(_("this reversal matches no bill; it is stored, and takes effect if the "
                     "bill arrives later")));
    sw_language_use(before);
    set_outcome(a, row,
                ack->reason[0] == '\0' || lacks_original ? SW_OUTCOME_STORED : SW_OUTCOME_PENDING);
}

/* Counts the service's answer. `token` holds the row's number and its line, both 0 for an event
 * that belongs to no row. */
static void on_ack(void *ctx, uint64_t token, const struct sw_ack *ack)
{
    struct sw_apply *a = ((struct sw_uploads *)ctx)->apply;
    uint32_t row = (uint32_t)(token >> 32);

    if (a == NULL)
        return;
    switch (ack->kind) {
    case SW_ACK_STORED: count_stored(a, row, (uint32_t)token, ack); break;
    case SW_ACK_REPEATED:
        set_outcome(a, row,
                    strcmp(ack->reason, SW_UNREGISTERED) == 0 ? SW_OUTCOME_UNREGISTERED
                                                              : SW_OUTCOME_REPEATED);
        break;
    case SW_ACK_REFUSED:
        if (a->outcome[row] != SW_OUTCOME_REFUSED)
            note_refusal(a, (uint32_t)token, ack->reason, ack->text);
        set_outcome(a, row, SW_OUTCOME_REFUSED);
        break;
    case SW_ACK_LATER: a->later = sw_arena_str(&a->arena, ack->text); break;
    }
    if (--a->unanswered == 0)
        schedule(a);
}

static void on_capacity(void *ctx)
{
    schedule(((struct sw_uploads *)ctx)->apply);
}

struct sw_source sw_apply_source(struct sw_uploads *all)
{
    return (struct sw_source){.name = "upload", .ctx = all, .ack = on_ack, .resume = on_capacity};
}

/* ---- rights ------------------------------------------------------------------------------- */

/* A file may hold reports and register entries. Commands, such as an erasure or an answer in a
 * cadre's name, are taken only from an operator on the machine itself. */
const char *sw_apply_objection(const struct sw_engine *engine, bool is_operator,
                               struct sw_str event, struct sw_arena *arena)
{
    const struct sw_stream *stream;
    struct sw_envelope env;
    struct sw_err err;

    if (is_operator)
        return NULL;
    if (sw_envelope_read(arena, event, &env, &err) != SW_ACCEPTED)
        return sw_arena_str(arena, sw_str(err.text)).p;
    stream = sw_schema_stream(sw_ruleset_schema(sw_engine_rules(engine)), env.type);
    if ((stream != NULL && !stream->of_engine) || sw_str_is(env.type, SW_BATCH_CLOSED) ||
        sw_str_is(env.type, SW_HEARTBEAT) || sw_str_is(env.type, SW_IMPORT_BEGIN))
        return NULL;
    if (sw_is_direct_assignment(&env) || !sw_str_drop_front(&env.type, "registry.") ||
        sw_str_is(env.type, "match"))
        return _("a file may hold reports and register entries, but no commands");
    return NULL;
}

/* ---- offering ----------------------------------------------------------------------------- */

static bool push(struct sw_apply *a, const struct sw_offer *o)
{
    struct sw_service *service = a->all->service;
    bool is_local = a->job->caller == SW_CALLER_LOCAL;
    const char *why;

    if (sw_repeats_know_next(&a->repeats))
        return sw_repeats_push(&a->repeats, service, o);
    if (a->whole.why != SW_ACCEPTED)
        return sw_service_refuse(service, o, a->whole.why, a->whole.err.text);
    if (sw_is_row_notice(o->body, SW_ROW_RESUBMITTED) ||
        (a->lists_records && sw_is_row_notice(o->body, SW_ROW_REFUSED_KEY)))
        return sw_service_note_row(service, o);
    why = a->lists_records
              ? _("a file may hold reports and register entries, but no commands")
              : sw_apply_objection(sw_service_engine(service), is_local && a->job->folder.n == 0,
                                   o->body, &a->scratch);
    return why == NULL ? sw_repeats_push(&a->repeats, service, o)
                       : sw_service_refuse(service, o, SW_REFUSED_FOREIGN_TYPE, why);
}

static bool declares_whole_list(struct sw_apply *a, struct sw_str event)
{
    const struct sw_ruleset *rules = sw_engine_rules(sw_service_engine(a->all->service));
    struct sw_envelope env;
    struct sw_err err;

    return rules->whole_list != 0 && a->job->whole.n > 0 &&
           sw_envelope_read(&a->scratch, event, &env, &err) == SW_ACCEPTED &&
           sw_str_eq(env.type, rules->schema->streams[rules->whole_list].name);
}

/* Moves an offer to a->changes, and empties its body, if it would change a stored row. */
static void defer_if_change(struct sw_apply *a, struct sw_offer *o)
{
    struct sw_service *service = a->all->service;
    const struct sw_input input = sw_service_input_of(service, o->body, o->author, &a->scratch);
    const enum sw_row_impact impact = sw_row_impact_of(
        sw_service_engine(service), &a->table, input.body, sw_service_now(service), &a->scratch);

    if (impact == SW_IMPACT_NONE)
        return;
    o->body = sw_arena_str(&a->arena, o->body);
    *SW_ADD(a->changes) = *o;
    a->rewritten += impact == SW_IMPACT_CHANGE;
    o->body = SW_STR("");
}

/* Returns the event that ends an entry which a subscribed list omits, or an empty text if it is too
 * early. Losing a benefit is bad news, so only a list that omits many has to do so twice. */
static struct sw_str adapt_ending(struct sw_apply *a, struct sw_str ending)
{
    if (sw_read_omits_many(a->job) &&
        !sw_absence_lacks_entry(&a->absence, sw_service_engine(a->all->service), ending,
                                &a->scratch))
        return SW_STR("");
    return ending;
}

/* Makes an offer that of a subscription, or empties its body if it is to be left out. Returns false
 * if that depends on answers which are still to come. */
static bool adapt_to_read(struct sw_apply *a, struct sw_offer *o, bool is_ending)
{
    const struct sw_upload_job *job = a->job;

    if (sw_service_postpones(a->all->service, o->source))
        return false;
    o->author = job->sender;
    o->body = sw_absence_note(&a->absence, a->all->service, o->body, &a->scratch);
    if (is_ending)
        o->body = adapt_ending(a, o->body);
    else if (o->body.n > 0)
        defer_if_change(a, o);
    if (o->is_row || !declares_whole_list(a, o->body))
        return true;
    o->feed = SW_STR(""); /* the county declares it */
    if (job->retracted == 0 &&
        (sw_read_omits_many(job) || job->count[SW_OUTCOME_STORED] + a->rewritten == 0))
        o->body = SW_STR("");
    return a->unanswered == 0;
}

/* Counts a row that is outdated or resembles a stored one, and lists it if a person should look. */
static void count_remark(struct sw_apply *a, uint32_t line, enum sw_row_remark remark)
{
    struct sw_upload_job *job = a->job;
    const char *code = sw_refusal_name(SW_REFUSED_CONFLICT);

    job->outdated += remark == SW_REMARK_OUTDATED || remark == SW_REMARK_OUTDATED_WORSE;
    job->similar += remark == SW_REMARK_MAY_REPEAT || remark == SW_REMARK_MAY_CORRECT;
    job->misnamed += remark == SW_REMARK_MISNAMED;
    if (job->is_reviewed) /* the preview has listed it */
        return;
    if (remark == SW_REMARK_OUTDATED_WORSE)
        note_refusal(a, line, code,
                     sw_str(_("this row was corrected or voided since, so it is left out; if this "
                              "table is the newer one, import it again with its date")));
    else if (remark == SW_REMARK_MAY_CORRECT)
        note_refusal(a, line, code,
                     sw_str(_("an earlier table has another amount for this person and day; both "
                              "count, unless this table is imported as a correction")));
    else if (remark == SW_REMARK_MISNAMED && !job->is_confirmed)
        note_refusal(a, line, code,
                     sw_str(_("the name is one registered person's, and the identity number "
                              "another's; the row will wait until you say who is meant")));
    else if (remark == SW_REMARK_MAY_REPEAT && !job->is_confirmed)
        note_refusal(
            a, line, code,
            sw_str(_("an earlier table has this person, day and amount under another "
                     "number; both count, unless this table is imported as a correction")));
}

/* Offers an event whose answer is awaited. Returns false if the service cannot take it yet. */
static bool submit(struct sw_apply *a, const struct sw_offer *o)
{
    struct sw_offer row = *o;

    row.table = a->has_messages ? NULL : &a->table;
    row.watcher = a->watcher;
    a->table.remark = SW_REMARK_NONE;
    a->unanswered++;
    if (!push(a, &row)) {
        a->unanswered--;
        return false;
    }
    count_remark(a, (uint32_t)row.token, a->table.remark);
    if (a->table.remark == SW_REMARK_POSTPONED) {
        row.body = sw_arena_str(&a->arena, row.body);
        row.memo = SW_STR("");
        *SW_ADD(a->postponed) = row;
    }
    return true;
}

/* Offers the next postponed row. Returns false if the service cannot take it yet. */
static bool offer_postponed(struct sw_apply *a)
{
    struct sw_offer o = a->postponed.at[a->postponed_done];

    o.more = a->last_announced > 0 && a->postponed_done + 1 < a->postponed.n;
    if (a->postponed_done == a->round_end) {
        a->round_end = a->postponed.n;
        a->table.round++;
    }
    if (!submit(a, &o))
        return false;
    a->postponed_done++;
    return true;
}

/* Makes the offer of a sample's event like that of a real message: a row has its feed as the
 * author, and a CloudEvent is no row. */
static void adapt_to_message(struct sw_apply *a, struct sw_offer *o)
{
    struct sw_envelope env;

    o->is_row = sw_envelope_read(&a->scratch, o->body, &env, NULL) == SW_ACCEPTED &&
                sw_str_drop_front(&env.source, SW_TABLE_SOURCE);
    if (o->is_row)
        o->author = sw_arena_printf(&a->scratch, "feed/%.*s", SW_STR_ARG(env.source));
}

/* Passes one packet to the service. Returns false if the service cannot take it yet. */
static bool offer(struct sw_apply *a, struct sw_packet packet)
{
    uint32_t row = packet.line == 0 ? 0 : a->row + (packet.line != a->line);
    const bool is_read = sw_upload_is_read(a->job) && !a->lists_records;
    const bool is_ending = is_read && row == 0 && sw_str_has(packet.text, "\"" SW_ENDS_ENTRY "\"");
    struct sw_offer o = {.source = &a->all->source,
                         .token = row * (UINT64_C(1) << 32) + packet.line,
                         .kind = SW_IN_EVENT,
                         .body = packet.text,
                         .memo = packet.memo,
                         .backfill = a->job->is_backfill != 0,
                         .is_row = packet.line != 0,
                         .more = row != 0 && row < a->last_announced,
                         .feed = a->job->folder,
                         .author = a->job->author};

    if (a->has_messages)
        adapt_to_message(a, &o);
    if (packet.kind == SW_PACKET_REFUSED)
        set_outcome(a, row, SW_OUTCOME_REFUSED);
    else if ((is_read && !adapt_to_read(a, &o, is_ending)) || (o.body.n > 0 && !submit(a, &o)))
        return false;
    a->absence.keyless += packet.kind == SW_PACKET_REFUSED;
    a->job->retracted += is_ending && o.body.n > 0;
    if (row != 0) {
        a->row = row;
        a->line = packet.line;
    }
    return true;
}

static void queue_event(struct sw_apply *a, struct sw_buf *text)
{
    sw_packet_put(&a->packets,
                  (struct sw_packet){.kind = SW_PACKET_EVENT, .text = sw_buf_view(text)});
    sw_buf_free(text);
}

/* Queues the event that ends a department's delivery. Unless the table is a full list, it gets the
 * member "known": the number of rows that had come in an earlier table. */
static void queue_closing(struct sw_apply *a, const struct sw_json *event)
{
    struct sw_buf text = {0};
    struct sw_jw w = {.out = &text};

    sw_jw_object(&w);
    for (const struct sw_json *m = event->first; m != NULL; m = m->next) {
        sw_jw_key_str(&w, m->key);
        if (!sw_str_is(m->key, "data") || m->kind != SW_JOBJECT || sw_json_get(m, "list") != NULL) {
            sw_jw_value(&w, m);
            continue;
        }
        sw_jw_object(&w);
        sw_jw_members(&w, m);
        sw_jw_member_int(&w, "known", a->job->count[SW_OUTCOME_REPEATED]);
        sw_jw_end(&w);
    }
    sw_jw_end(&w);
    queue_event(a, &text);
}

/* Offers the next deferred change, unless another row contradicts it. Returns false if the service
 * cannot take it yet. */
static bool offer_change(struct sw_apply *a)
{
    struct sw_offer o = a->changes.at[a->changes_done];

    if (!sw_absence_is_disputed(&a->absence, a->all->service, o.body, &a->scratch)) {
        if (!submit(a, &o))
            return false;
        a->job->retracted += !o.is_row; /* a voided row has no outcome of its own */
    }
    a->changes_done++;
    return true;
}

/* Takes one step in letting the rows that offset each other take effect. Returns true if none is
 * left. The upload is not done until those steps are committed. */
static bool end_table(struct sw_apply *a)
{
    struct sw_service *p = a->all->service;
    const enum sw_batch_kind which = a->has_messages ? SW_MESSAGE_BATCH : SW_TABLE_BATCH;
    const bool is_read = sw_upload_is_read(a->job);

    if (!sw_rows_are_deferred(sw_service_engine(p), which))
        return true;
    if (!sw_service_end_batch(p, which, is_read ? a->job->sender : a->job->author,
                              is_read ? SW_STR("") : sw_json_text(a->summary, "import")))
        return false;
    a->unanswered++;
    sw_service_await_commit(p, &a->all->source);
    return true;
}

/* Takes one step in applying a read's changes and retracting the rows that it lacks. Returns false
 * if it has to wait. A read closes no batch, because that would count as a sign of life from its
 * feed. */
static bool finish_read(struct sw_apply *a)
{
    const struct sw_engine *e = sw_service_engine(a->all->service);
    struct sw_offer o = {.source = &a->all->source,
                         .kind = SW_IN_EVENT,
                         .has_pseudonyms = true,
                         .feed = a->job->folder,
                         .author = a->job->sender};
    bool is_taken;

    if (sw_service_postpones(a->all->service, o.source))
        return false;
    if (sw_absence_continue(&a->absence, e))
        return true;
    if (a->changes_done < a->changes.n)
        return offer_change(a);
    if (a->retractions == a->absence.absent.n) {
        if (!end_table(a))
            return true;
        a->job->missing = a->absence.missing;
        a->job->missing_keys = sw_buf_move(&a->absence.missing_keys, &a->job->arena);
        a->has_queued_closing = true;
        return true;
    }
    o.body = sw_row_absence(e, a->absence.source, sw_str(a->absence.id),
                            a->absence.absent.at[a->retractions], &a->scratch);
    is_taken = o.body.n == 0 || submit(a, &o);
    a->retractions += is_taken;
    a->job->retracted += is_taken;
    return is_taken;
}

/* Refills the packet buffer with the next piece of the rows or, once all rows are acknowledged,
 * with the closing events. Returns false if there are none now. */
static bool refill(struct sw_apply *a)
{
    const struct sw_json *closing = sw_json_first(a->summary, "closings");
    struct sw_err err;

    if (a->taken > 0) /* a row may continue in the next piece */
        memmove(a->packets.p, a->packets.p + a->taken, a->packets.n - a->taken);
    a->packets.n = a->has_read_rows ? 0 : a->packets.n - a->taken;
    a->taken = 0;
    if (!a->has_read_rows) {
        enum sw_code rc = sw_sealed_read(&a->rows, &a->packets, &err);

        a->has_read_rows = rc != SW_OK;
        if (rc == SW_EBAD)
            a->later = sw_arena_str(&a->arena, sw_str(err.text));
        return true;
    }
    if (a->postponed_done < a->postponed.n)
        return offer_postponed(a);
    if (sw_upload_is_read(a->job) && !a->has_queued_closing)
        return finish_read(a);
    if (!a->has_queued_closing && !end_table(a))
        return true;
    if (a->unanswered > 0 || a->has_queued_closing)
        return false;
    a->has_queued_closing = true;
    for (; closing != NULL && a->job->count[SW_OUTCOME_REFUSED] < a->job->rows;
         closing = closing->next) {
        if (closing->kind == SW_JOBJECT)
            queue_closing(a, closing);
    }
    return true;
}

/* Takes the packets of the next row from the buffer. Returns false if it holds no complete row. */
static bool take_row(struct sw_apply *a)
{
    const struct sw_str rest = sw_str_sub(sw_buf_view(&a->packets), a->taken, a->packets.n);
    const struct sw_str row = sw_first_row(rest, a->has_read_rows);

    a->taken += row.n;
    if (row.n > 0 && sw_repeats_next(&a->repeats, row, a->whole.withheld.n == 0)) {
        a->whole.packets = row;
        a->whole.why = SW_ACCEPTED;
    } else {
        sw_whole_rows_take(&a->whole, a->all->service, row, a->job->author, &a->scratch);
    }
    return row.n > 0;
}

/* Offers rows to the service for about SLICE microseconds. Returns true if nothing is left to
 * offer. A rehearsal holds up nobody and is not sliced, because each end of a batch would evaluate
 * its families again. */
static bool offer_slice(struct sw_apply *a)
{
    const sw_time end = sw_monotonic() + SLICE;

    sw_repeats_check(&a->repeats);
    while (a->later.n == 0) {
        struct sw_str rest = a->whole.packets;
        struct sw_packet packet;

        if (a->watcher == NULL && rest.n == 0 && sw_monotonic() >= end) {
            schedule(a);
            return false;
        }
        sw_arena_reset(&a->scratch);
        if (sw_packet_take(&rest, &packet) == SW_OK) {
            if (!offer(a, packet))
                return false;
            a->whole.packets = rest;
        } else if (sw_service_postpones(a->all->service, &a->all->source)) {
            return false;
        } else if (!take_row(a) && !refill(a)) {
            return a->has_queued_closing;
        }
    }
    return true;
}

static void on_slice(struct ev_loop *loop, ev_timer *w, int events)
{
    struct sw_apply *a = SW_CONTAINER(w, struct sw_apply, slice);
    enum sw_language before = sw_language_use((enum sw_language)a->job->language);
    struct sw_uploads *all = a->all;

    (void)loop;
    (void)events;
    if (offer_slice(a) && a->unanswered == 0) {
        struct sw_str later = sw_str_eq(a->later, a->job->waiting)
                                  ? a->job->waiting
                                  : sw_arena_str(&a->job->arena, a->later);

        bool is_done = a->lists_records;

        sw_apply_stop(all);
        if (is_done)
            sw_upload_conclude(all);
        else
            sw_upload_applied(all, later);
    }
    sw_language_use(before);
}

/* Starts offering the rows, to a rehearsal if there is a `watcher`. */
static void start(struct sw_uploads *all, struct sw_watcher *watcher)
{
    struct sw_upload_job *job = all->current;
    struct sw_apply *a = sw_calloc(1, sizeof(*a));
    struct sw_json *summary = NULL;
    struct sw_err err;

    a->all = all;
    a->job = job;
    a->watcher = watcher;
    sw_repeats_open(&a->repeats, all, watcher != NULL);
    a->outcome = sw_calloc((size_t)job->rows + 1, 1);
    if (!sw_upload_is_read(job))
        a->last_announced = job->rows - job->count[SW_OUTCOME_REFUSED];
    memset(job->count, 0, sizeof(job->count));
    job->refused.n = job->parser_refused_bytes;
    if (sw_json_parse(&a->arena, job->summary, &summary, &err) != SW_OK ||
        sw_sealed_open(&a->rows, all, job->id, SW_PART_ROWS, O_RDONLY, &err) != SW_OK)
        a->later = sw_arena_str(&a->arena, sw_str(err.text));
    a->summary = summary;
    a->has_messages = sw_json_is_true(summary, "has_messages");
    a->table.corrects = job->corrects != 0;
    a->table.is_reviewed = job->is_reviewed != 0;
    job->outdated = job->similar = job->misnamed = 0;
    a->absence = sw_absence_begin(job->folder, job->subscription, (sw_day)job->since,
                                  sw_read_missed(all, job), &a->arena);
    a->absence.is_recent = job->is_recent != 0;
    job->retracted = job->missing = 0;
    if (sw_upload_changes_register(job) && !job->is_backfill) {
        struct sw_buf opening = {0};

        sw_register_opening(sw_arena_str(&a->arena, sw_json_text(summary, "import")).p, &opening);
        queue_event(a, &opening);
    }
    ev_init(&a->slice, on_slice);
    all->apply = a;
    schedule(a);
}

void sw_apply_start(struct sw_uploads *all)
{
    start(all, NULL);
}

bool sw_apply_at_once(struct sw_uploads *all, struct sw_watcher *watcher)
{
    start(all, watcher);
    all->apply->table.is_reviewed = true; /* as the import will be, once this is confirmed */
    while (!offer_slice(all->apply))
        sw_service_flush(all->service);
    sw_service_flush(all->service);
    sw_repeats_close(&all->apply->repeats);
    return all->apply->later.n == 0;
}

void sw_apply_records(struct sw_uploads *all)
{
    struct sw_apply *a = sw_calloc(1, sizeof(*a));

    if (sw_upload_is_read(all->current))
        sw_read_select_records(all->current);
    *a = (struct sw_apply){.all = all,
                           .job = all->current,
                           .rows.fd = -1,
                           .packets = all->current->records,
                           .outcome = sw_calloc(1, 1),
                           .has_read_rows = true,
                           .has_queued_closing = true,
                           .lists_records = true};
    a->job->records = (struct sw_buf){0};
    ev_init(&a->slice, on_slice);
    all->apply = a;
    schedule(a);
}

void sw_apply_stop(struct sw_uploads *all)
{
    struct sw_apply *a = all->apply;

    if (a == NULL)
        return;
    ev_timer_stop(all->loop, &a->slice);
    sw_sealed_close(&a->rows);
    sw_buf_free(&a->packets);
    sw_whole_rows_free(&a->whole);
    sw_repeats_close(&a->repeats);
    sw_arena_free(&a->arena);
    sw_arena_free(&a->scratch);
    sw_absence_free(&a->absence);
    free(a->changes.at);
    sw_table_match_free(&a->table);
    free(a->postponed.at);
    free(a->outcome);
    free(a);
    all->apply = NULL;
}
