/* spooling.c - `publish --spool`: lines go to the disk as they come, and from there to the daemon
 * as it takes them. With --pub they are first said on a PUB socket; then the daemon is asked which
 * it lacks, and only those are sent to its router.
 *
 *     first        next         asked        said         last
 *       │ answered or │ to be sent │ on their way │ only in the │
 *       │ under way   │ if missing │ over PUB     │ spool       │
 */
#include "feeding.h"
#include <shouwang/base/i18n.h>
#include <shouwang/intake/endpoints.h>
#include <time.h>

enum { SAID_AHEAD = 20000, SAID_AT_ONCE = 1000 }; /* events */

#define TURN   (SW_SECOND / 50)
#define ON_WAY (SW_SECOND / 5) /* what was said and has not come by then is sent */

struct spooling {
    struct feeding *f;
    struct sw_spool *spool;
    struct sw_spool_reader sender, speaker, namer;
    int64_t next, asked, said;
    /* With --pub. */
    void *zmq;
    struct sw_pub *pub;
    int64_t unheard; /* from this number on the daemon had none when we began; 0: not known yet */
    int64_t end;     /* the same by its last answer */
    int64_t to_ask;  /* `said` as it was at … */
    sw_time since;
};

static sw_time read_clock(clockid_t id)
{
    struct timespec ts;

    clock_gettime(id, &ts);
    return (sw_time)ts.tv_sec * SW_SECOND + ts.tv_nsec / 1000;
}

static enum sw_code take_in(struct spooling *s, struct lines *in, struct sw_err *err)
{
    enum sw_code rc = lines_read(in, err);
    sw_time now = read_clock(CLOCK_REALTIME);
    struct sw_str line;

    while (rc == SW_OK && lines_next(in, &line)) {
        if (sw_spool_add(s->spool, line, now, err))
            continue;
        s->f->refused++; /* told even when quiet: the daemon never sees it */
        fprintf(stderr, "%s:%llu: %s\n", in->name, (unsigned long long)in->number, err->text);
    }
    return rc == SW_OK ? sw_spool_sync(s->spool, err) : rc;
}

/* By its id: the file that it came from may be long gone. */
static void on_refused(void *ctx, uint64_t number, struct sw_str reason, struct sw_str text)
{
    struct spooling *s = ctx;
    struct sw_arena arena = {0};
    struct sw_json *json;
    struct sw_str event;
    struct sw_err err;

    if (!s->f->quiet &&
        sw_spool_read(s->spool, &s->namer, (int64_t)number, &event, &err) == SW_OK &&
        sw_json_parse(&arena, event, &json, &err) == SW_OK)
        fprintf(stderr, "id %.*s: %.*s (%.*s)\n", SW_STR_ARG(sw_json_text(json, "id")),
                SW_STR_ARG(text), SW_STR_ARG(reason));
    sw_arena_free(&arena);
}

/* Each under its type as the topic. */
static enum sw_code say(struct spooling *s, struct sw_err *err)
{
    struct sw_arena arena = {0};
    enum sw_code rc = SW_OK;

    for (int i = 0; rc == SW_OK && i < SAID_AT_ONCE && s->said < sw_spool_last(s->spool) &&
                    s->said < s->next + SAID_AHEAD;
         i++) {
        struct sw_json *json;
        struct sw_str event;

        rc = sw_spool_read(s->spool, &s->speaker, ++s->said, &event, err);
        if (rc == SW_OK && sw_json_parse(&arena, event, &json, err) == SW_OK)
            sw_pub_send(s->pub, sw_json_text(json, "type"), event);
        sw_arena_reset(&arena);
    }
    sw_arena_free(&arena);
    return rc;
}

/* While the daemon gets on by its subscription, what lies ahead of it is late and not lost. */
static void follow_end(struct spooling *s, int64_t end)
{
    if (s->unheard == 0)
        s->unheard = end;
    if (end > s->end && end > s->next && end <= s->asked)
        s->asked = end - 1;
    s->end = end;
}

/* When all that the last answer was about is done with, ask about what was said a while ago. */
static enum sw_code say_and_ask(struct spooling *s, struct sw_err *err)
{
    const struct sw_ranges *missing = sw_publisher_missing(s->f->publisher);
    sw_time now = read_clock(CLOCK_MONOTONIC);

    sw_pub_admit(s->pub);
    if (missing == NULL)
        return SW_OK;
    follow_end(s, missing->at[missing->n - 1].first);
    if (s->next > s->asked && sw_publisher_oldest(s->f->publisher) == 0 &&
        now - s->since >= ON_WAY) {
        if (s->to_ask > s->asked)
            sw_publisher_ask(s->f->publisher);
        s->asked = s->to_ask;
        s->to_ask = s->said;
        s->since = now;
    }
    return say(s, err);
}

/* A number that the daemon had before we said it proves nothing: this folder may be an old copy,
 * and that another event. */
static bool has_come(const struct spooling *s, int64_t number)
{
    return s->unheard != 0 && number >= s->unheard &&
           sw_ranges_find(sw_publisher_missing(s->f->publisher), number) == NULL;
}

static enum sw_code send_on(struct spooling *s, struct sw_err *err)
{
    int64_t until = s->pub == NULL ? sw_spool_last(s->spool) : s->asked;
    enum sw_code rc = SW_OK;

    for (; rc == SW_OK && s->next <= until && sw_publisher_has_room(s->f->publisher); s->next++) {
        struct sw_str event;

        if (has_come(s, s->next)) {
            s->f->subscribed++;
            continue;
        }
        rc = sw_spool_read(s->spool, &s->sender, s->next, &event, err);
        if (rc == SW_OK)
            rc = sw_publish(s->f->publisher, event, (uint64_t)s->next, err);
    }
    return rc;
}

/* Up to this number the daemon has answered all. */
static int64_t done(const struct spooling *s)
{
    int64_t oldest = (int64_t)sw_publisher_oldest(s->f->publisher);

    return (oldest != 0 ? oldest : s->next) - 1;
}

static enum sw_code run(struct spooling *s, struct lines *in, sw_time wait, struct sw_err *err)
{
    sw_time moved = read_clock(CLOCK_MONOTONIC);
    enum sw_code rc = SW_OK;

    while (rc == SW_OK && (!in->has_ended || done(s) < sw_spool_last(s->spool))) {
        int64_t before = done(s);
        int64_t said = s->said;

        if (!in->has_ended && lines_are_there(in))
            rc = take_in(s, in, err);
        if (rc == SW_OK && s->pub != NULL)
            rc = say_and_ask(s, err);
        if (rc == SW_OK)
            rc = send_on(s, err);
        if (rc == SW_OK)
            rc = sw_publisher_wait(s->f->publisher, in->has_ended ? -1 : in->fd,
                                   s->said > said ? 0 : TURN, err);
        if (rc == SW_OK)
            rc = sw_spool_trim(s->spool, done(s), err);
        if (!in->has_ended || done(s) > before)
            moved = read_clock(CLOCK_MONOTONIC);
        else if (read_clock(CLOCK_MONOTONIC) - moved >= wait)
            break;
    }
    return rc;
}

static enum sw_code open_pub(struct spooling *s, const struct sw_publisher_conf *conf,
                             const char *address, struct sw_err *err)
{
    bool is_guarded = sw_door_is_guarded(sw_str(address));
    char bound[SW_ENDPOINT_SIZE];

    if (conf->key == NULL && !is_guarded)
        return sw_fail(err, SW_EINVALID,
                       _("anybody could listen at %s; give --key and --server-key"), address);
    s->zmq = sw_doors_context();
    s->pub = sw_pub_open(s->zmq, is_guarded ? NULL : conf->key, conf->server_key);
    return sw_pub_listen(s->pub, address, bound, err) == SW_OK ? sw_door_admit(bound, NULL, err)
                                                               : err->code;
}

int feeding_spooled(struct feeding *f, const struct sw_publisher_conf *conf, struct lines *in,
                    const char *pub, sw_time wait)
{
    struct spooling s = {.f = f, .spool = conf->spool, .next = sw_spool_first(conf->spool)};
    struct sw_err err;
    enum sw_code rc = pub == NULL ? SW_OK : open_pub(&s, conf, pub, &err);
    int64_t left;

    f->refuse = on_refused;
    f->refuse_ctx = &s;
    s.said = s.asked = s.to_ask = s.next - 1;
    if (rc == SW_OK)
        rc = run(&s, in, wait, &err);
    if (rc != SW_OK)
        cli_fail("%s", err.text);
    if (!in->has_ended)
        cli_fail(_("%s was not read to its end: publish it again"), in->name);
    left = sw_spool_last(s.spool) - done(&s);
    if (left > 0)
        cli_fail(_("%lld events stay in the spool and go with its next publish"), (long long)left);
    sw_pub_close(s.pub);
    if (s.zmq != NULL)
        sw_doors_context_free(s.zmq);
    sw_buf_free(&s.sender.text);
    sw_buf_free(&s.speaker.text);
    sw_buf_free(&s.namer.text);
    f->refuse = NULL;
    f->refuse_ctx = NULL;
    return rc != SW_OK ? CLI_FAILED : left > 0 ? FEEDING_LATER : CLI_GOOD;
}
