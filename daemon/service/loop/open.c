/* open.c - opens the service (takes over the database and loads the engine) and shuts it down. */
#include "base/os/log.h"
#include "base/text/i18n.h"
#include "base/text/number.h"
#include "base/version.h"
#include "service/loop/recovery/crashes.h"
#include "service/loop/rehearsal.h"
#include "service/loop/reload/rulecheck.h"
#include "service/store/replay.h"
#include "service_internal.h"
#include <shouwang/base/mem.h>
#include <stdlib.h>
#include <unistd.h>

struct opening {
    struct sw_service *p;
    int64_t done;
};

/* ---- loading the engine ------------------------------------------------------------------- */

static bool on_input(void *ctx, bool accepted, const struct sw_effects *fx)
{
    struct opening *o = ctx;

    (void)accepted;
    (void)fx;
    o->done++;
    if (o->p->conf.progress != NULL && o->done % PROGRESS_EVERY == 0)
        o->p->conf.progress(o->p->conf.hooks.ctx, o->done, o->p->lease.pos);
    return true;
}

/* Loads p->engine from the snapshot and the database. After a failure, p->engine may
 * be partly loaded. */
static enum sw_code read_county(struct sw_service *p, struct sw_err *err)
{
    struct opening o = {.p = p};
    struct sw_replay r = {0};
    struct sw_query *q;
    enum sw_code rc = sw_service_open_reader(&p->conf, &q, err);

    if (rc != SW_OK)
        return rc;
    if (p->conf.followed != NULL) {
        r = *p->conf.followed;
        *p->conf.followed = (struct sw_replay){0};
    }
    r.q = q;
    r.err = err;
    r.each = on_input;
    r.ctx = &o;
    rc = sw_replay_county(&r, p->conf.snapshot);
    sw_query_close(r.q);
    p->engine = r.engine;
    p->applied_pos = r.pos;
    p->snapshot_pos = r.from;
    p->has_seen_more =
        sw_log_mark_precedes((struct sw_log_mark){r.message_offset, r.pos}, r.furthest);
    if (rc == SW_OK && p->conf.followed != NULL)
        sw_log(SW_LOG_INFO, "store", "the rest of the log is read", "inputs=%lld",
               (long long)o.done);
    /* A restart of the server ends this daemon, so let the next commit start a missing snapshot. */
    if (p->conf.backend->is_shared && r.from == 0)
        p->snapshot_at = 1;
    if (p->engine != NULL)
        /* Continue from the log's latest time, even if the system clock has been set back. */
        p->now = p->loaded_until = sw_engine_now(p->engine);
    if (r.refused > 0)
        sw_log(SW_LOG_ERROR, "store", "inputs of the log are no longer accepted", "count=%llu",
               (unsigned long long)r.refused);
    return rc;
}

static void log_upgrade(struct sw_service *p)
{
    struct sw_buf body = {0};
    const char *last;

    if (sw_engine_is_same_version(p->engine, &last) || p->pos == 0)
        return;
    p->was_upgraded = true;
    sw_buf_printf(&body, "%s %s", sw_code_fingerprint, sw_version);
    sw_log(SW_LOG_INFO, "store", "the program was upgraded", "before=%s now=%s", last, sw_version);
    sw_service_apply_own(p, SW_IN_UPGRADE, sw_service_now(p), sw_buf_view(&body));
    sw_buf_free(&body);
}

bool sw_service_was_upgraded(const struct sw_service *p)
{
    return p->was_upgraded;
}

/* Compiles and tests a rule folder. If that fails, logs the reasons and returns NULL. */
static struct sw_ruleset *load_rule_folder(const char *folder)
{
    struct sw_buf diagnostics = {0};
    struct sw_ruleset *rules = sw_rules_load(folder, &diagnostics);

    if (rules == NULL)
        sw_log_text(SW_LOG_ERROR, sw_buf_view(&diagnostics));
    sw_buf_free(&diagnostics);
    return rules;
}

/* Creates the engine if the log is empty, and queues the configured ruleset for activation with the
 * first input. Otherwise frees that ruleset. */
static enum sw_code use_initial_rules(struct sw_service *p, struct sw_err *err)
{
    struct sw_ruleset *files = p->conf.rules;

    p->conf.rules = NULL;
    if (p->engine != NULL) {
        sw_ruleset_free(files);
        return SW_OK;
    }
    if (files == NULL && p->conf.rule_folder != NULL)
        files = load_rule_folder(p->conf.rule_folder);
    if (files == NULL)
        return sw_fail(err, SW_EINVALID, _("a new database needs rules"));
    p->engine = sw_engine_new(p->lease.key, sw_ruleset_ref(files));
    p->next_rules = files;
    p->next.origin = SW_STR("start");
    return SW_OK;
}

static bool hand_over(void *ctx, const struct sw_outbox_row *m)
{
    sw_service_hand_over(ctx, m, false);
    return true;
}

/* ---- watchers ----------------------------------------------------------------------------- */

static void on_prepare(struct ev_loop *loop, ev_prepare *w, int revents)
{
    (void)loop;
    (void)revents;
    sw_service_continue_long_messages(w->data);
    sw_service_flush_in_turn(w->data);
    sw_service_rebuild_if_due(w->data);
}

static void pass(struct sw_service *p)
{
    if (sw_service_pass_time(p))
        ev_idle_start(p->conf.loop, &p->busy);
    else
        ev_idle_stop(p->conf.loop, &p->busy);
}

static void on_second(struct ev_loop *loop, ev_timer *w, int revents)
{
    (void)loop;
    (void)revents;
    sw_log_left_out(false);
    sw_service_answer_if_wiped(w->data);
    pass(w->data);
}

static void on_idle(struct ev_loop *loop, ev_idle *w, int revents)
{
    (void)loop;
    (void)revents;
    pass(w->data);
}

void sw_service_more_to_do(struct sw_service *p)
{
    if (p->conf.loop != NULL)
        ev_idle_start(p->conf.loop, &p->busy);
    else
        sw_service_pass_time(p);
}

static void start_watchers(struct sw_service *p)
{
    ev_prepare_init(&p->prepare, on_prepare);
    ev_set_priority(&p->prepare, EV_MAXPRI);
    ev_timer_init(&p->second, on_second, 0., 1.);
    ev_idle_init(&p->busy, on_idle);
    p->prepare.data = p->second.data = p->busy.data = p;
    ev_prepare_start(p->conf.loop, &p->prepare);
    ev_timer_start(p->conf.loop, &p->second);
}

static void stop_watchers(struct sw_service *p)
{
    ev_prepare_stop(p->conf.loop, &p->prepare);
    ev_timer_stop(p->conf.loop, &p->second);
    ev_idle_stop(p->conf.loop, &p->busy);
}

/* ---- open and close ----------------------------------------------------------------------- */

static void free_service(struct sw_service *p)
{
    sw_engine_free(p->engine);
    sw_ruleset_free(p->next_rules);
    sw_arena_free(&p->next_texts);
    sw_ruleset_free(p->conf.rules);
    if (p->handle != NULL)
        p->conf.backend->close(p->handle);
    sw_batch_free(p->open);
    while (p->spare != NULL) {
        struct batch *b = p->spare;

        p->spare = b->next;
        sw_batch_free(b);
    }
    sw_service_gaps_free(p);
    free(p->feeds.at);
    sw_arena_free(&p->names);
    sw_arena_free(&p->offer);
    free(p->turned_away.at);
    free(p->reject_rates.at);
    sw_service_awaited_free(p);
    for (uint32_t i = 0; i < p->orders.n; i++)
        free(p->orders.at[i].body);
    free(p->orders.at);
    if (p->rebuild != NULL) {
        sw_engine_free(p->rebuild->engine);
        sw_rebuild_free(p->rebuild);
        free(p->rebuild);
    }
    free(p);
}

static enum sw_code take_key(struct sw_service *p, struct sw_err *err)
{
    if (p->conf.key_file == NULL && p->lease.has_key)
        return SW_OK;
    return p->conf.backend->move_key(p->handle, p->conf.key_file, &p->lease, err);
}

/* Returns SW_ENOTFOUND if the key file exists but the database is missing or empty. The two are
 * created together, so the database must have been removed. Continuing would start an empty county,
 * and SQLite would discard the old database's write-ahead log. */
static enum sw_code check_not_missing(const struct sw_service_conf *conf, struct sw_err *err)
{
    if (conf->key_file == NULL || access(conf->key_file, F_OK) != 0 ||
        !conf->backend->is_missing(conf->where))
        return SW_OK;
    return sw_fail(err, SW_ENOTFOUND,
                   _("database %s is missing, and its key %s is there: put back the database or a "
                     "backup of it; to begin an empty county, remove the key as well"),
                   conf->where, conf->key_file);
}

enum sw_code sw_service_check_program(const struct sw_service_conf *conf, struct sw_err *err)
{
    struct sw_buf last = {0};
    struct sw_query *q = NULL;
    const char *version = NULL;
    enum sw_code rc = SW_OK;

    if (sw_query_open(&q, conf->where, err) == SW_OK && sw_query_program(q, &last, err) == SW_OK)
        version = last.n == 0 ? NULL : strchr(last.p, ' ');
    /* A failure to read which program version last used the database is ignored here. It is
     * reported later, when the service opens the database. */
    sw_query_close(q);
    if (version != NULL && sw_version_is_later(version + 1, sw_version))
        rc = sw_fail(err, SW_EBAD,
                     _("version %s of the program had this county last, and this is %s: go on with "
                       "that or a later one, or restore a backup from before it"),
                     version + 1, sw_version);
    sw_buf_free(&last);
    return rc;
}

enum sw_code sw_service_open(struct sw_service **out, const struct sw_service_conf *conf,
                             struct sw_err *err)
{
    struct sw_service *p = sw_calloc(1, sizeof(*p));
    enum sw_code rc;

    *out = NULL;
    p->conf = *conf;
    rc = check_not_missing(conf, err);
    if (rc == SW_OK)
        rc = sw_service_check_program(conf, err);
    if (rc == SW_OK)
        rc = conf->backend->open(&p->handle, conf->where, &p->lease, err);
    if (rc == SW_OK)
        rc = take_key(p, err);
    if (rc == SW_OK && p->lease.pos > 0)
        rc = read_county(p, err);
    if (rc == SW_OK)
        rc = use_initial_rules(p, err);
    p->pos = p->handed_pos = p->applied_pos;
    p->unlisted.bytes = p->lease.unlisted;
    if (rc == SW_OK) {
        sw_service_recall_boot(p);
        rc = sw_service_check_erased(p, err);
    }
    if (rc == SW_OK)
        rc = conf->backend->read_gaps(p->handle, sw_service_gaps_load, p, err);
    /* Set *out early, because the hook that receives the unsent messages below reads the service's
     * clock through it. */
    *out = p;
    if (rc == SW_OK)
        rc = conf->backend->read_outbox(p->handle, hand_over, p, err);
    if (rc != SW_OK) {
        *out = NULL;
        free_service(p);
        return rc;
    }
    p->open = sw_service_new_batch(p);
    p->writer = sw_writer_start(conf->loop, conf->backend, p->handle, sw_service_writer_events(p));
    /* A restore comes first, or another input could take a number from the lost hours. */
    sw_service_check_marks(p);
    sw_service_watch_crashes(p);
    /* Only a snapshot records which households still await today's evaluation of the rules. If the
     * snapshot is missing or older than the log, log a "restart" input, which makes the engine
     * evaluate all households again. */
    if (p->snapshot_pos < p->applied_pos)
        sw_service_apply_own(p, SW_IN_OUTAGE, p->now, SW_STR("restart"));
    log_upgrade(p);
    if (conf->loop != NULL)
        start_watchers(p);
    return SW_OK;
}

enum sw_code sw_service_rotate_key(struct sw_service *p, struct sw_err *err)
{
    enum sw_code rc = sw_key_file_extend(p->conf.key_file, p->conf.where, &p->lease, err);

    if (rc != SW_OK)
        return rc;
    p->open->rotates = true;
    p->open->new_key = p->lease.newest_key;
    sw_log(SW_LOG_INFO, "store", "the key is rotated", NULL);
    sw_service_flush_if_sync(p);
    sw_service_snapshot_cancel(p);
    return sw_service_snapshot_delete(p, err); /* the snapshot is encrypted with the old key */
}

/* Commits and acknowledges all inputs taken so far. Gives up if the store cannot write, since
 * senders will offer unacknowledged inputs again. */
static void finish(struct sw_service *p)
{
    for (;;) {
        sw_service_flush(p);
        if (p->dead || p->counts.store_full || (p->with_writer == 0 && !sw_service_has_open(p)))
            return;
        if (p->conf.loop != NULL && p->with_writer > 0)
            ev_run(p->conf.loop, EVRUN_ONCE);
    }
}

void sw_service_close(struct sw_service *p)
{
    if (p == NULL)
        return;
    sw_service_end_long_messages(p);
    p->closing = true;
    if (p->conf.loop != NULL)
        stop_watchers(p);
    finish(p);
    sw_writer_stop(p->writer);
    sw_service_end_orders(p);
    if (p->rebuild == NULL)
        sw_service_save_marks(p, p->engine, p->pos);
    sw_service_snapshot_end(p);
    free_service(p);
}

/* ---- a rehearsal without a database ------------------------------------------------------- */

static sw_time end_of_log(void *service)
{
    return ((const struct sw_service *)service)->loaded_until;
}

struct sw_service *sw_rehearsal_open(struct sw_engine *engine, int64_t position,
                                     struct sw_ruleset *rules)
{
    struct sw_service *p = sw_calloc(1, sizeof(*p));

    p->conf.hooks = (struct sw_service_hooks){.now = end_of_log, .ctx = p};
    p->engine = engine;
    p->lease.key = sw_engine_registry(engine)->key;
    p->pos = p->handed_pos = p->applied_pos = position;
    p->now = p->loaded_until = sw_engine_now(engine);
    p->next_rules = rules;
    p->open = sw_service_new_batch(p);
    sw_service_rehearse(p);
    return p;
}

void sw_rehearsal_close(struct sw_service *p)
{
    free_service(p);
}
