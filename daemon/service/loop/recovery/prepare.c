/* prepare.c - prepares the engine that follows an erasure or a retention purge, while the county is
 * served.
 *
 * All work that grows with the log is done here, by `shouwangd --prepare`. That process only reads
 * the database, and leaves its result in a file in memory (store/handover.h), so killing it or the
 * daemon changes nothing. rebuild.c then stops the county briefly to take the result over.
 *
 *     IDLE ─order or purge─► RUNNING ─exit─► READY ─rebuild.c─► WIPING ─answer─► IDLE
 *       ▲                       │ failed       │ outdated
 *       └───────────────────────┴──────────────┘ up to ATTEMPTS times
 *
 * One preparation runs at a time, and no purge deletes rows meanwhile. Without an event loop, the
 * same work is done in this process. */
#include "base/os/clock.h"
#include "base/os/file.h"
#include "base/os/log.h"
#include "base/text/i18n.h"
#include "core/engine/erase/erase.h"
#include "service/loop/service_internal.h"
#include <errno.h>
#include <sys/mman.h>
#include <unistd.h>

enum {
    ATTEMPTS = 3,
    RUN_SECONDS = 3600, /* the child is killed after this time */
};
/* The time until the engine is prepared again after a purge, once all attempts have failed. */
#define PAUSE (3600 * SW_SECOND)

/* ---- the work ----------------------------------------------------------------------------- */

enum sw_code sw_service_open_reader(const struct sw_service_conf *conf, struct sw_query **q,
                                    struct sw_err *err)
{
    const enum sw_code rc = sw_query_open(q, conf->where, err);

    if (rc == SW_OK)
        sw_query_key_file(*q, conf->key_file);
    return rc;
}

enum sw_code sw_prepare(const struct sw_service_conf *conf, struct sw_erasure *x, int fd,
                        struct sw_err *err)
{
    struct sw_store_erasure f;
    struct sw_query *q;
    enum sw_code rc = sw_service_open_reader(conf, &q, err);

    if (x != NULL)
        f = sw_store_erasure_of(x);
    if (rc == SW_OK)
        rc = sw_handover_write(q, x != NULL ? &f : NULL, fd, err);
    sw_query_close(q);
    return rc;
}

/* Loads the county as it is now, and prepares the erasure that `order` asks for. */
static enum sw_code prepare_erasure(const struct sw_service_conf *conf,
                                    const struct sw_input *order, struct sw_err *err)
{
    struct sw_engine *engine = NULL;
    struct sw_erasure *x = NULL;
    struct sw_query *q;
    enum sw_refusal why;
    int64_t pos;
    enum sw_code rc = sw_service_open_reader(conf, &q, err);

    if (rc == SW_OK)
        rc = sw_query_engine(q, conf->snapshot, &engine, &pos, err);
    sw_query_close(q);
    if (rc == SW_OK && (x = sw_erasure_new(engine, order, &why, err)) == NULL)
        rc = sw_fail(err, SW_EINVALID, "%s", sw_refusal_name(why)); /* the text may quote an id */
    if (rc == SW_OK)
        rc = sw_prepare(conf, x, STDOUT_FILENO, err);
    sw_erasure_free(x);
    sw_engine_free(engine);
    return rc;
}

static const char *path_in(const struct sw_json *request, const char *key, struct sw_arena *arena)
{
    const struct sw_str path = sw_json_text(request, key);

    return path.n == 0 ? NULL : sw_arena_str(arena, path).p;
}

int sw_prepare_main(void)
{
    struct sw_buf text = {0};
    struct sw_arena arena = {0};
    struct sw_json *request;
    struct sw_err err;
    enum sw_code rc = sw_file_read("/dev/stdin", SIZE_MAX / 2, &text, &err);

    if (rc == SW_OK)
        rc = sw_json_parse(&arena, sw_buf_view(&text), &request, &err);
    if (rc == SW_OK) {
        const struct sw_service_conf conf = {.where = path_in(request, "where", &arena),
                                             .key_file = path_in(request, "key_file", &arena),
                                             .snapshot = path_in(request, "snapshot", &arena)};
        const struct sw_input order = {.seq = sw_json_int(request, "number"),
                                       .kind = SW_IN_EVENT,
                                       .body = sw_json_text(request, "order")};

        rc = order.body.n > 0 ? prepare_erasure(&conf, &order, &err)
                              : sw_prepare(&conf, NULL, STDOUT_FILENO, &err);
    }
    if (rc != SW_OK)
        sw_log(SW_LOG_WARN, "store", "the county was not prepared", "error=\"%s\"", err.text);
    sw_buf_free(&text);
    sw_arena_free(&arena);
    return rc != SW_OK;
}

/* ---- starting and ending it --------------------------------------------------------------- */

int sw_handover_file(struct sw_err *err)
{
    const int fd = memfd_create("handover", MFD_CLOEXEC);

    if (fd < 0)
        sw_fail(err, SW_EBUSY, "memfd_create: %s", _(strerror(errno)));
    return fd;
}

void sw_service_drop_preparation(struct sw_service *p)
{
    struct sw_preparation *w = &p->preparation;

    sw_subprocess_stop(&w->child);
    if (w->stage == PREPARATION_RUNNING || w->stage == PREPARATION_READY)
        close(w->fd);
    w->stage = PREPARATION_IDLE;
}

void sw_service_prepare_again(struct sw_service *p, const struct sw_err *why)
{
    struct sw_preparation *w = &p->preparation;

    sw_service_drop_preparation(p);
    if (++w->failures < ATTEMPTS)
        return;
    w->failures = 0;
    if (w->erases)
        sw_service_answer_erasure(p, SW_ACK_REFUSED, "unloadable", why->text);
    else
        w->paused_until = sw_monotonic() + PAUSE;
}

static void end(struct sw_service *p, bool has_succeeded)
{
    struct sw_err why;

    if (has_succeeded) {
        p->preparation.stage = PREPARATION_READY;
        return;
    }
    sw_fail_unloadable(&why);
    sw_service_prepare_again(p, &why);
}

static void on_exit_of_child(void *service)
{
    struct sw_service *p = service;
    const int code = sw_subprocess_exit_code(&p->preparation.child);

    sw_subprocess_stop(&p->preparation.child);
    if (code != 0)
        sw_log(SW_LOG_WARN, "store", "a child process gave no result", "exit=%d", code);
    end(p, code == 0);
}

/* A forked copy must not use SQLite, so the program starts afresh. It keeps the low priority. */
static int run_child(void *ctx)
{
    (void)ctx;
    execl("/proc/self/exe", "shouwangd", "--prepare", (char *)NULL);
    return 127;
}

static void end_input(void *ctx)
{
    (void)ctx;
}

static bool start_child(struct sw_service *p)
{
    struct sw_preparation *w = &p->preparation;
    struct sw_jw request = {.out = &w->child.input};

    sw_subprocess_stop(&w->child);
    w->child = (struct sw_subprocess){.loop = p->conf.loop,
                                      .seconds = RUN_SECONDS,
                                      .refill = end_input,
                                      .done = on_exit_of_child,
                                      .ctx = p};
    sw_jw_object(&request);
    sw_jw_member(&request, "where", sw_str(p->conf.where));
    sw_jw_member(&request, "key_file", sw_str(p->conf.key_file));
    sw_jw_member(&request, "snapshot", sw_str(p->conf.snapshot));
    sw_jw_member(&request, "order", sw_str(w->erases ? p->orders.at[0].body : NULL));
    sw_jw_member_int(&request, "number", w->number);
    sw_jw_end(&request);
    return sw_subprocess_start(&w->child, (struct sw_process){run_child, .out = w->fd});
}

/* An erasure needs empty journals. Merging them now keeps that work, and the writing of its pages,
 * out of the stop. */
static void merge_journals(struct sw_service *p)
{
    p->open->merges_journals = true;
    sw_service_flush(p);
}

bool sw_service_wants_preparation(const struct sw_service *p)
{
    return p->preparation.stage == PREPARATION_IDLE &&
           (p->orders.n > 0 || (p->must_rebuild && sw_monotonic() >= p->preparation.paused_until));
}

void sw_service_start_preparation(struct sw_service *p)
{
    struct sw_preparation *w = &p->preparation;
    struct sw_erasure *x = NULL;
    struct sw_err err;

    w->erases = p->orders.n > 0;
    w->number = p->pos + 1;
    w->began = sw_monotonic();
    if (w->erases && (x = sw_service_check_order(p)) == NULL)
        return;
    w->fd = sw_handover_file(&err);
    if (w->fd < 0) {
        sw_service_prepare_again(p, &err);
    } else {
        w->stage = PREPARATION_RUNNING;
        if (p->conf.loop == NULL)
            end(p, sw_prepare(&p->conf, x, w->fd, &err) == SW_OK);
        else if (!start_child(p))
            end(p, false);
        else if (w->erases)
            merge_journals(p);
    }
    sw_erasure_free(x);
}
