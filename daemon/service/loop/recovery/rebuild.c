/* rebuild.c - replaces the engine after an erasure or a retention purge, beside the event loop.
 *
 * The new engine is loaded from the whole log, which takes as long as a start without a snapshot.
 * The writer thread does that, and frees the old engine first, because two engines would double the
 * daemon's memory. The loop keeps running with a stand-in that has no households. It takes no input
 * meanwhile, and all work that needs the county waits; see sw_service_is_rebuilding().
 *
 * A large county's change of rules takes the same path (rules.c). The writer thread then only
 * applies that one input, and returns the same engine. */
#include "base/os/clock.h"
#include "base/os/log.h"
#include "core/engine/erase/erase.h"
#include "service/loop/service_internal.h"
#include "service/store/replay.h"
#include <malloc.h>
#include <shouwang/base/mem.h>
#include <stdlib.h>

/* ---- on the writer thread ----------------------------------------------------------------- */

void sw_rebuild_note_progress(struct sw_rebuild *r)
{
    const struct sw_service *p = r->service;

    if (++r->rows % PROGRESS_EVERY != 0)
        return;
    atomic_store(&r->progressed_at, sw_monotonic());
    if (p->writer == NULL && p->conf.progress != NULL) /* the service is still starting */
        p->conf.progress(p->conf.hooks.ctx, r->rows % (p->pos + 1), p->pos);
}

static bool on_input(void *rebuild, bool accepted, const struct sw_effects *fx)
{
    (void)accepted;
    (void)fx;
    sw_rebuild_note_progress(rebuild);
    return true;
}

void sw_rebuild_free_engine(struct sw_rebuild *r)
{
    sw_engine_free(r->engine);
    r->engine = NULL;
    /* Each thread allocates from its own heap, so the new engine would not reuse these pages. */
    malloc_trim(0);
}

enum sw_code sw_rebuild_load(struct sw_rebuild *r, void *reader, struct sw_engine **out,
                             struct sw_err *err)
{
    const struct sw_service_conf *conf = &r->service->conf;
    struct sw_replay replay = {.err = err, .each = on_input, .ctx = r, .unused = &r->unused};
    enum sw_code rc;

    if (reader != NULL) {
        rc = sw_replay_reader(&replay, conf->backend, reader, conf->where, conf->key_file);
    } else if ((rc = sw_query_open(&replay.q, conf->where, err)) == SW_OK) {
        sw_query_key_file(replay.q, conf->key_file);
        rc = sw_replay_county(&replay, conf->snapshot);
        sw_query_close(replay.q);
    }
    if (rc != SW_OK)
        sw_engine_free(replay.engine);
    *out = rc == SW_OK ? replay.engine : NULL;
    return rc;
}

/* Loads the engine again without the purged data, and deletes the values that only they needed. */
static enum sw_code drop_purged(struct sw_rebuild *r)
{
    const struct sw_service *p = r->service;
    const struct sw_commit c = {
        .epoch = p->lease.epoch, .old_pos = p->pos, .new_pos = p->pos, .unused = &r->unused};
    enum sw_code rc = sw_service_snapshot_delete(p, &r->err);

    if (rc != SW_OK)
        return rc;
    sw_rebuild_free_engine(r);
    rc = sw_rebuild_load(r, NULL, &r->engine, &r->err);
    return rc == SW_OK && r->unused.n > 0 ? p->conf.backend->commit(p->handle, &c, &r->err) : rc;
}

static void run(void *rebuild)
{
    struct sw_rebuild *r = rebuild;

    r->rc = r->erasure != NULL ? sw_rebuild_erase(r) : drop_purged(r);
    malloc_trim(0); /* replaying the log leaves holes */
    if (r->engine == NULL)
        r->rc = SW_EIO;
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
    return p->erase_order != NULL || p->must_rebuild || p->must_activate;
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
    sw_intern_free(&r->cancelled);
    sw_buf_free(&r->unused);
    sw_arena_free(&r->texts);
    free(r->changes.at);
}

void sw_service_rebuild_if_due(struct sw_service *p)
{
    struct sw_erasure *erasure = NULL;
    struct sw_input activation = {0};
    struct sw_rebuild *r;

    if (!sw_service_awaits_rebuild(p) || p->with_writer > 0 || sw_service_has_open(p) ||
        p->closing || p->dead)
        return;
    if (p->must_activate
            ? !sw_service_prepare_activation(p, &activation)
            : p->erase_order != NULL && (erasure = sw_service_prepare_erasure(p)) == NULL) {
        sw_service_resume_sources(p);
        return;
    }
    sw_service_snapshot_cancel(p);
    r = sw_calloc(1, sizeof(*r));
    *r = (struct sw_rebuild){.service = p,
                             .engine = p->engine,
                             .erasure = erasure,
                             .activation = activation,
                             .now = sw_service_now(p),
                             .progressed_at = sw_monotonic()};
    p->rebuild = r;
    p->engine = sw_engine_new_stand_in(r->engine);
    p->with_writer = PIPELINE;
    if (p->conf.rebuilding != NULL)
        p->conf.rebuilding(p->conf.hooks.ctx, true);
    sw_writer_run(p->writer, p->must_activate ? sw_rebuild_activate : run, r);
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
    if (r->rc == SW_OK && r->erasure != NULL)
        sw_service_note_erasure(p, r);
    else if (r->rc == SW_OK)
        sw_log(SW_LOG_INFO, "store", "expired data was purged", "rows=%lld",
               (long long)p->purged_rows);
    if (r->rc == SW_OK || r->erasure == NULL) {
        p->purged_rows = 0;
        p->must_rebuild = false;
    }
    /* Log a restart, which makes the new engine evaluate all households again. */
    sw_service_apply_own(p, SW_IN_OUTAGE, p->now, SW_STR("restart"));
    /* Pretend that the last snapshot is very old, so that the next commit starts a new one. */
    p->snapshot_at = 1;
    p->snapshot_began = 0;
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
    if (r->erasure != NULL)
        sw_service_answer_erasure(p, r->rc, &r->err);
    sw_rebuild_free(r);
    free(r);
    if (p->conf.rebuilding != NULL)
        p->conf.rebuilding(p->conf.hooks.ctx, false);
    sw_service_flush(p);
    sw_service_resume_sources(p);
}
