/* rebuild.c - replaces the engine after an erasure or a retention purge, beside the event loop.
 *
 * prepare.c has built the facts of the new engine. The writer thread adds the newest inputs and the
 * decisions, and frees the old engine first, because two engines would double the daemon's memory.
 * The loop keeps running with a stand-in that has no households. It takes no input meanwhile, and
 * all work that needs the county waits; see sw_service_is_rebuilding().
 *
 * A large county's change of rules takes the same path (rules.c). The writer thread then only
 * applies that one input, and returns the same engine. */
#include "base/os/clock.h"
#include "base/os/log.h"
#include "core/engine/erase/erase.h"
#include "core/engine/erase/evaluations.h"
#include "service/loop/service_internal.h"
#include <malloc.h>
#include <shouwang/base/mem.h>
#include <stdlib.h>

/* ---- on the writer thread ----------------------------------------------------------------- */

static bool note_progress(void *rebuild, bool accepted, const struct sw_effects *fx)
{
    struct sw_rebuild *r = rebuild;

    (void)accepted;
    (void)fx;
    if (++r->rows % PROGRESS_EVERY == 0)
        atomic_store(&r->progressed_at, sw_monotonic());
    return true;
}

static void free_engine(struct sw_rebuild *r)
{
    sw_engine_free(r->engine);
    r->engine = NULL;
    r->has_freed = true;
    /* Each thread allocates from its own heap, so the new engine would not reuse these pages. */
    malloc_trim(0);
}

/* Replaces r->engine by one from `handover` or, if that is NULL, from the snapshot and the log. */
static enum sw_code load(struct sw_rebuild *r, struct sw_handover *handover, void *reader,
                         struct sw_err *err)
{
    const struct sw_service_conf *conf = &r->service->conf;
    struct sw_replay replay = {.err = err, .each = note_progress, .ctx = r};
    enum sw_code rc;

    free_engine(r);
    replay.unused = handover != NULL ? &r->unused : NULL;
    if (reader != NULL) {
        rc = sw_handover_load_uncommitted(handover, &replay, conf->backend, reader, conf->where);
    } else if ((rc = sw_service_open_reader(conf, &replay.q, err)) == SW_OK) {
        rc = handover != NULL ? sw_handover_load(handover, &replay)
                              : sw_replay_county(&replay, conf->snapshot);
        sw_query_close(replay.q);
    }
    if (rc == SW_OK)
        r->engine = replay.engine;
    else
        sw_engine_free(replay.engine);
    return rc;
}

enum sw_code sw_rebuild_take_over(struct sw_rebuild *r, void *reader, struct sw_err *err)
{
    r->evaluations = sw_evaluations_copy(r->engine);
    return load(r, &r->handover, reader, err);
}

/* Takes over the engine without the purged data, and deletes the values that nothing needs. */
static enum sw_code drop_purged(struct sw_rebuild *r)
{
    const struct sw_service *p = r->service;
    const struct sw_commit c = {
        .epoch = p->lease.epoch, .old_pos = p->pos, .new_pos = p->pos, .unused = &r->unused};
    enum sw_code rc = sw_service_snapshot_delete(p, &r->err);

    if (rc == SW_OK)
        rc = sw_rebuild_take_over(r, NULL, &r->err);
    return rc == SW_OK ? p->conf.backend->commit(p->handle, &c, &r->err) : rc;
}

static void run(void *rebuild)
{
    struct sw_rebuild *r = rebuild;
    struct sw_err err;

    r->rc = sw_handover_open(&r->handover, r->service->preparation.fd, &r->err);
    if (r->rc == SW_OK)
        r->rc = r->erasure != NULL ? sw_rebuild_erase(r) : drop_purged(r);
    sw_handover_close(&r->handover);
    /* After a rollback, the old engine has to come back. */
    if (r->rc != SW_OK && r->has_freed && load(r, NULL, NULL, &err) != SW_OK) {
        r->rc = SW_EIO;
        r->err = err;
    }
    if (r->rc == SW_OK)
        sw_service_save_marks(r->service, r->engine, r->service->pos + (r->erasure != NULL));
}

/* ---- on the loop's thread ----------------------------------------------------------------- */

bool sw_service_is_rebuilding(const struct sw_service *p)
{
    return p->rebuild != NULL;
}

bool sw_service_is_reading_log(const struct sw_service *p)
{
    return p->rebuild != NULL && !p->must_activate;
}

bool sw_service_awaits_rebuild(const struct sw_service *p)
{
    return p->rebuild != NULL || p->must_activate || sw_service_wants_preparation(p) ||
           p->preparation.stage == PREPARATION_READY;
}

bool sw_service_postpones(struct sw_service *p, const struct sw_source *source)
{
    if (p->rebuild != NULL)
        sw_service_turn_away(p, source);
    return p->rebuild != NULL;
}

void sw_rebuild_postpone_change(struct sw_rebuild *r, const struct sw_outbox_change *c,
                                uint64_t token, struct sw_str status)
{
    struct sw_postponed_change *copy = SW_ADD(r->changes);

    *copy = (struct sw_postponed_change){*c, token, sw_arena_str(&r->texts, status)};
    copy->change.message = sw_arena_str(&r->texts, c->message);
    copy->change.detail = sw_arena_str(&r->texts, c->detail);
}

void sw_rebuild_free(struct sw_rebuild *r)
{
    sw_erasure_free(r->erasure);
    sw_evaluations_free(r->evaluations);
    sw_handover_close(&r->handover);
    sw_intern_free(&r->cancelled);
    sw_buf_free(&r->unused);
    sw_arena_free(&r->texts);
    free(r->changes.at);
}

/* Hands the engine to the writer thread, which runs `work` with a copy of `job`. */
static void stop_county(struct sw_service *p, void (*work)(void *rebuild), struct sw_rebuild job)
{
    struct sw_rebuild *r = sw_calloc(1, sizeof(*r));

    sw_service_snapshot_cancel(p);
    *r = job;
    r->service = p;
    r->engine = p->engine;
    r->progressed_at = r->began = sw_monotonic();
    p->rebuild = r;
    p->engine = sw_engine_new_stand_in(r->engine);
    p->with_writer = PIPELINE;
    if (p->conf.rebuilding != NULL)
        p->conf.rebuilding(p->conf.hooks.ctx, true);
    sw_writer_run(p->writer, work, r);
}

/* Takes the step for which the inputs have been waiting. */
static void take_step(struct sw_service *p)
{
    struct sw_rebuild job = {.now = sw_service_erasure_time(p)};

    if (p->must_activate) {
        if (sw_service_prepare_activation(p, &job.activation))
            stop_county(p, sw_rebuild_activate, job);
    } else if (p->preparation.stage == PREPARATION_IDLE) {
        sw_service_start_preparation(p);
    } else if (!p->preparation.erases || (job.erasure = sw_service_check_order(p)) != NULL) {
        p->preparation.stage = PREPARATION_TAKEN;
        stop_county(p, run, job);
    }
}

void sw_service_rebuild_if_due(struct sw_service *p)
{
    while (sw_service_awaits_rebuild(p) && p->with_writer == 0 && !sw_service_has_open(p) &&
           !p->closing && !p->dead) {
        take_step(p);
        if (!sw_service_awaits_rebuild(p))
            sw_service_resume_sources(p);
    }
}

/* Puts the rebuilt engine in place of the stand-in. */
static void use_engine(struct sw_service *p, const struct sw_rebuild *r)
{
    sw_engine_free(p->engine);
    p->engine = r->engine;
    if (p->must_activate) {
        sw_service_note_activation(p, r);
        return;
    }
    if (!r->has_freed)
        return;
    if (r->rc == SW_OK && r->erasure != NULL)
        sw_service_note_erasure(p, r);
    else if (r->rc == SW_OK && p->purged_rows > 0)
        sw_log(SW_LOG_INFO, "store", "expired data was purged", "rows=%lld",
               (long long)p->purged_rows);
    sw_log(SW_LOG_INFO, "store", "the engine was replaced", "stopped_ms=%lld",
           (long long)((sw_monotonic() - r->began) / (SW_SECOND / 1000)));
    /* Log a restart, which makes all households due. Most need not be evaluated again. */
    sw_service_apply_own(p, SW_IN_OUTAGE, p->now, SW_STR("restart"));
    if (r->rc == SW_OK) {
        sw_evaluations_restore(r->evaluations, p->engine, r->erasure != NULL);
        p->purged_rows = 0;
        p->must_rebuild = false;
        sw_service_note_sweep(p);
    }
    /* Pretend that the last snapshot is very old, so that the next commit starts a new one. */
    p->snapshot_at = 1;
    p->snapshot_began = 0;
}

/* Ends the preparation that the rebuild `r` has used. */
static void end_preparation(struct sw_service *p, const struct sw_rebuild *r)
{
    if (r->rc == SW_OK && r->erasure != NULL) {
        p->preparation.stage = PREPARATION_WIPING;
        p->preparation.erased_at = sw_monotonic();
        sw_service_answer_if_wiped(p);
    } else if (r->rc == SW_OK) {
        p->preparation = (struct sw_preparation){.stage = PREPARATION_IDLE};
    } else if (r->erasure == NULL || (r->rc == SW_EINVALID && !r->has_freed)) {
        sw_service_prepare_again(p, &r->err);
    } else if (r->rc == SW_EINVALID) {
        sw_service_answer_erasure(p, SW_ACK_REFUSED, "unloadable", r->err.text);
    } else {
        sw_service_answer_erasure(p, SW_ACK_LATER, "", r->err.text);
    }
}

void sw_service_finish_rebuild(struct sw_service *p)
{
    struct sw_rebuild *r = p->rebuild;

    p->with_writer = 0;
    if (r->rc != SW_OK && r->rc != SW_EINVALID && r->rc != SW_EFULL && r->rc != SW_EBUSY) {
        /* Leave p->rebuild set until the daemon exits, so that no query uses the empty engine. */
        p->dead = true;
        p->conf.hooks.fatal(p->conf.hooks.ctx, r->err.text);
        return;
    }
    p->rebuild = NULL;
    use_engine(p, r);
    for (uint32_t i = 0; i < r->changes.n; i++)
        sw_service_outbox(p, &r->changes.at[i].change, r->changes.at[i].token,
                          r->changes.at[i].status);
    if (p->preparation.stage == PREPARATION_TAKEN)
        end_preparation(p, r);
    sw_rebuild_free(r);
    free(r);
    if (p->conf.rebuilding != NULL)
        p->conf.rebuilding(p->conf.hooks.ctx, false);
    sw_service_flush(p);
    sw_service_resume_sources(p);
}
