/* event_spool.c - `event publish --spool`: writes lines to disk as they arrive, and sends them from
 * there as fast as the daemon accepts them.
 *
 * With --pub, events are first broadcast on a PUB socket. The daemon is then asked which sequence
 * numbers it lacks, and only those are sent to its ROUTER. The spool has these ranges:
 *
 *     first          next           asked          broadcast      last
 *       │ answered or  │ to be sent   │ in transit   │ only in the  │
 *       │ in transit   │ if missing   │ over PUB     │ spool        │
 */
#include "event_upload.h"
#include <shouwang/base/clock.h>
#include <shouwang/intake/endpoints.h>
#include <sysexits.h>

enum {
    /* the most events that may have been broadcast on the PUB socket without yet being confirmed by
     * the daemon or resent to it directly */
    BROADCAST_AHEAD = 20000,
    /* the most events that are broadcast on the PUB socket in one turn of the loop */
    BROADCAST_BATCH = 1000
};

#define POLL_TIME (SW_SECOND / 50)
/* The time that an event broadcast on the PUB socket is given to arrive, before the daemon is asked
 * whether it is missing. */
#define TRANSIT_TIME (SW_SECOND / 5)

struct spooling {
    struct sw_upload *upload;
    struct sw_spool *spool;
    struct sw_spool_reader router_reader, pub_reader, refusal_reader;
    /* Sequence numbers in the spool: `next` is the next event to send directly if the daemon lacks
     * it, `asked` the last one that the daemon was asked about, and `broadcast` the last one sent
     * on the PUB socket. */
    int64_t next, asked, broadcast;
    /* The ZeroMQ context of the PUB socket. This member and those after it are used only with
     * --pub. */
    void *zmq;
    struct sw_pub *pub;
    /* One past the highest event sequence number that the daemon had received from this spool when
     * the command began; 0 until the daemon has reported it. */
    int64_t first_end;
    /* One past the highest event sequence number that the daemon has received from this spool,
     * according to its latest answer. */
    int64_t end;
    /* Sequence number of the last event that had been broadcast at the time `since`. After
     * TRANSIT_TIME, the daemon is asked which events up to this one it lacks. */
    int64_t to_ask;
    sw_time since;
};

static enum sw_code spool_input(struct spooling *s, struct sw_line_reader *in, struct sw_err *err)
{
    enum sw_code rc = sw_lines_read(in, err);
    sw_time now = sw_realtime();
    struct sw_str line;

    while (rc == SW_OK && sw_lines_next(in, &line)) {
        if (sw_spool_add(s->spool, line, now, err))
            continue;
        /* Report a line that cannot be spooled even with --quiet, because the daemon has no record
         * of it. */
        s->upload->refused++;
        fprintf(stderr, "%s:%llu: %s\n", in->name, (unsigned long long)in->number, err->text);
    }
    return rc == SW_OK ? sw_spool_sync(s->spool, err) : rc;
}

/* Prints why the daemon refused a spooled event. The event is identified by its id, because the
 * file that it came from may no longer exist. */
static void on_refused(void *ctx, uint64_t number, struct sw_str reason, struct sw_str text)
{
    struct spooling *s = ctx;
    struct sw_arena arena = {0};
    struct sw_json *json;
    struct sw_str event;
    struct sw_err err;

    if (!s->upload->is_quiet &&
        sw_spool_read(s->spool, &s->refusal_reader, (int64_t)number, &event, &err) == SW_OK &&
        sw_json_parse(&arena, event, &json, &err) == SW_OK)
        fprintf(stderr, "id %.*s: %.*s (%.*s)\n", SW_STR_ARG(sw_json_text(json, "id")),
                SW_STR_ARG(text), SW_STR_ARG(reason));
    sw_arena_free(&arena);
}

/* Broadcasts the next events on the PUB socket, with each event's type as the topic. */
static enum sw_code broadcast_next(struct spooling *s, struct sw_err *err)
{
    struct sw_arena arena = {0};
    enum sw_code rc = SW_OK;

    for (int i = 0; rc == SW_OK && i < BROADCAST_BATCH && s->broadcast < sw_spool_last(s->spool) &&
                    s->broadcast < s->next + BROADCAST_AHEAD;
         i++) {
        struct sw_json *json;
        struct sw_str event;

        rc = sw_spool_read(s->spool, &s->pub_reader, ++s->broadcast, &event, err);
        if (rc == SW_OK && sw_json_parse(&arena, event, &json, err) == SW_OK)
            sw_pub_send(s->pub, sw_json_text(json, "type"), event);
        sw_arena_reset(&arena);
    }
    sw_arena_free(&arena);
    return rc;
}

/* Records `end`, which is one past the highest sequence number that the daemon has received. While
 * it is still rising, the broadcast events beyond it are late rather than lost, so sending them
 * directly is put off. */
static void follow_end(struct spooling *s, int64_t end)
{
    if (s->first_end == 0)
        s->first_end = end;
    if (end > s->end && end > s->next && end <= s->asked)
        s->asked = end - 1;
    s->end = end;
}

/* Broadcasts more spooled events on the PUB socket. Once the events that the daemon last reported
 * missing have been resent, it also asks which of those broadcast at least TRANSIT_TIME ago are
 * missing. */
static enum sw_code broadcast_and_ask(struct spooling *s, struct sw_err *err)
{
    const struct sw_ranges *missing = sw_publisher_missing(s->upload->publisher);
    sw_time now = sw_monotonic();

    sw_pub_admit(s->pub);
    if (missing == NULL)
        return SW_OK;
    follow_end(s, missing->at[missing->n - 1].first);
    if (s->next > s->asked && sw_publisher_oldest(s->upload->publisher) == 0 &&
        now - s->since >= TRANSIT_TIME) {
        if (s->to_ask > s->asked)
            sw_publisher_ask(s->upload->publisher);
        s->asked = s->to_ask;
        s->to_ask = s->broadcast;
        s->since = now;
    }
    return broadcast_next(s, err);
}

/* Returns whether the daemon received the event with this sequence number through the PUB socket. A
 * number that the daemon already had before this run does not count, because the spool may be an
 * old copy that reuses the number for a different event. */
static bool was_received(const struct spooling *s, int64_t number)
{
    return s->first_end != 0 && number >= s->first_end &&
           sw_ranges_find(sw_publisher_missing(s->upload->publisher), number) == NULL;
}

static enum sw_code send_missing(struct spooling *s, struct sw_err *err)
{
    int64_t until = s->pub == NULL ? sw_spool_last(s->spool) : s->asked;
    enum sw_code rc = SW_OK;

    for (; rc == SW_OK && s->next <= until && sw_publisher_has_credit(s->upload->publisher);
         s->next++) {
        struct sw_str event;

        if (was_received(s, s->next)) {
            s->upload->subscribed++;
            continue;
        }
        rc = sw_spool_read(s->spool, &s->router_reader, s->next, &event, err);
        if (rc == SW_OK)
            rc = sw_publish(s->upload->publisher, event, (uint64_t)s->next, err);
    }
    return rc;
}

/* Returns the sequence number up to which the daemon has answered all events. */
static int64_t answered_until(const struct spooling *s)
{
    int64_t oldest = (int64_t)sw_publisher_oldest(s->upload->publisher);

    return (oldest != 0 ? oldest : s->next) - 1;
}

static enum sw_code run(struct spooling *s, struct sw_line_reader *in, sw_time wait,
                        struct sw_err *err)
{
    sw_time last_progress = sw_monotonic();
    enum sw_code rc = SW_OK;

    while (rc == SW_OK && (!in->has_ended || answered_until(s) < sw_spool_last(s->spool))) {
        int64_t before = answered_until(s);
        int64_t broadcast = s->broadcast;

        if (!in->has_ended && sw_lines_are_ready(in))
            rc = spool_input(s, in, err);
        if (rc == SW_OK && s->pub != NULL)
            rc = broadcast_and_ask(s, err);
        if (rc == SW_OK)
            rc = send_missing(s, err);
        if (rc == SW_OK)
            rc = sw_publisher_wait(s->upload->publisher, in->has_ended ? -1 : in->fd,
                                   s->broadcast > broadcast ? 0 : POLL_TIME, err);
        if (rc == SW_OK)
            rc = sw_spool_trim(s->spool, answered_until(s), err);
        if (!in->has_ended || answered_until(s) > before)
            last_progress = sw_monotonic();
        else if (sw_monotonic() - last_progress >= wait)
            break;
    }
    return rc;
}

static enum sw_code open_pub(struct spooling *s, const struct sw_publisher_conf *conf,
                             const char *address, struct sw_err *err)
{
    bool is_guarded = sw_endpoint_is_socket_file(sw_str(address));
    char bound[SW_ENDPOINT_SIZE];

    if (conf->key == NULL && !is_guarded)
        return sw_fail(err, SW_EINVALID,
                       _("anybody could listen at %s; give --key and --server-key"), address);
    s->zmq = sw_endpoints_context();
    s->pub = sw_pub_open(s->zmq, is_guarded ? NULL : conf->key, conf->server_key);
    return sw_pub_listen(s->pub, address, bound, err) == SW_OK ? sw_endpoint_admit(bound, NULL, err)
                                                               : err->code;
}

bool sw_upload_spooled(struct sw_upload *u, const struct sw_publisher_conf *conf,
                       struct sw_line_reader *in, const char *pub, sw_time wait)
{
    struct spooling s = {.upload = u, .spool = conf->spool, .next = sw_spool_first(conf->spool)};
    struct sw_err err;
    enum sw_code rc = pub == NULL ? SW_OK : open_pub(&s, conf, pub, &err);
    int64_t left;

    u->refuse = on_refused;
    u->refuse_ctx = &s;
    s.broadcast = s.asked = s.to_ask = s.next - 1;
    if (rc == SW_OK)
        rc = run(&s, in, wait, &err);
    if (rc != SW_OK)
        sw_call_error(u->call, &err);
    if (!in->has_ended)
        sw_call_fail(u->call, SW_STATUS_FAILED, _("%s was not read to its end: publish it again"),
                     in->name);
    left = sw_spool_last(s.spool) - answered_until(&s);
    if (left > 0)
        sw_call_fail(u->call, SW_STATUS_FAILED,
                     _("%lld events stay in the spool and go with its next publish"),
                     (long long)left);
    sw_pub_close(s.pub);
    if (s.zmq != NULL)
        sw_endpoints_context_free(s.zmq);
    sw_buf_free(&s.router_reader.text);
    sw_buf_free(&s.pub_reader.text);
    sw_buf_free(&s.refusal_reader.text);
    u->refuse = NULL;
    u->refuse_ctx = NULL;
    if (rc == SW_OK && left > 0)
        u->call->exit_code = EX_TEMPFAIL;
    return rc == SW_OK && left == 0;
}
