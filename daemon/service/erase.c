/* erase.c - erases a person or a household on request.
 *
 * The order waits until all earlier inputs are on disk, and no input is taken meanwhile. One
 * transaction then logs the order and redacts every affected row (store/sqlite/erase.c). Before the
 * commit, a new engine is loaded from that transaction, which takes as long as a start without a
 * snapshot. Memory then holds only the redacted data, so it does not have to be searched. If
 * loading fails, the transaction is rolled back and the order is rejected.
 *
 * If the process is killed before the commit, nothing has changed and the order is sent again. If
 * it is killed afterwards, the next start loads the redacted data.
 *
 * The snapshot is deleted first, because it also holds the person's data. So are the copies of the
 * database that were made before upgrades. */
#include "service_internal.h"
#include <shouwang/base/i18n.h>
#include <shouwang/base/log.h>
#include <shouwang/engine/erase.h>
#include <shouwang/store/cursor.h>
#include <shouwang/store/record.h>
#include <stdlib.h>
#include <unistd.h>

/* ---- callbacks for struct sw_store_erasure ------------------------------------------------ */

struct erasing {
    struct sw_service *service;
    struct sw_erasure *erasure;
    struct sw_engine *loaded; /* the engine loaded from the redacted database */
};

static bool redact_input(void *ctx, const struct sw_input *in, bool has_step, struct sw_buf *out)
{
    const struct erasing *g = ctx;

    return sw_erasure_input(g->erasure, in, has_step, out);
}

static bool mentions_subject(void *ctx, struct sw_str text)
{
    const struct erasing *g = ctx;

    return sw_erasure_names(g->erasure, text);
}

static void redact_json(void *ctx, struct sw_str json, struct sw_buf *out)
{
    const struct erasing *g = ctx;

    sw_erased_remainder(sw_erasure_seq(g->erasure), json, out);
}

static enum sw_code load_result(void *ctx, void *reader, struct sw_err *err)
{
    struct erasing *g = ctx;
    struct sw_err why;

    if (sw_service_load(g->service, reader, &g->loaded, &why) == SW_OK)
        return SW_OK;
    sw_log(SW_LOG_ERROR, "store", "an erasure was rolled back", "error=\"%s\"", why.text);
    return sw_fail(err, SW_EINVALID,
                   _("nothing was erased, because the county could not be loaded afterwards; the "
                     "service goes on as before; please report this with the service's log"));
}

/* ---- withdrawing unsent messages ---------------------------------------------------------- */

void sw_service_withdraw(struct sw_service *p, struct sw_str message)
{
    const struct sw_outbox_row row = {.message.id = message, .state = SW_OUT_FINAL};

    p->conf.hooks.message(p->conf.hooks.ctx, &row, false);
}

static bool note_waiting(void *ctx, const struct sw_outbox_row *m)
{
    sw_intern_add(ctx, m->message.id);
    return true;
}

/* Commits `c`, and then makes the outbox drop every unsent message that this commit has cancelled.
 * The outbox holds its own copies of unsent messages, and would otherwise still send them. */
static enum sw_code commit_and_withdraw(struct sw_service *p, const struct sw_commit *c,
                                        struct sw_err *err)
{
    const struct sw_backend *b = p->conf.backend;
    struct sw_intern before = {.count = 0};
    struct sw_intern after = {.count = 0};
    enum sw_code rc = b->read_outbox(p->handle, note_waiting, &before, err);

    if (rc == SW_OK)
        rc = b->commit(p->handle, c, err);
    if (rc == SW_OK && b->read_outbox(p->handle, note_waiting, &after, err) != SW_OK)
        /* The commit succeeded but the outbox cannot be read. The commit must not be retried, so
         * return a fatal error; the next start recovers. */
        rc = SW_EIO;
    for (uint32_t i = 0; rc == SW_OK && i < before.count; i++) {
        if (sw_intern_find(&after, sw_intern_text(&before, i)) == SW_NONE)
            sw_service_withdraw(p, sw_intern_text(&before, i));
    }
    sw_intern_free(&before);
    sw_intern_free(&after);
    return rc;
}

/* ---- carrying out an order ---------------------------------------------------------------- */

/* Commits the erasure `x` and replaces the engine with one loaded from the redacted database. The
 * writer thread must be stopped. `in` is the input that ordered the erasure, or NULL if the log
 * already contains it. */
static enum sw_code commit(struct sw_service *p, struct sw_erasure *x, const struct sw_input *in,
                           struct sw_err *err)
{
    struct erasing g = {p, x, NULL};
    const struct sw_store_erasure f = {.ctx = &g,
                                       .households = sw_erasure_households(x),
                                       .renamed = sw_erasure_renamed(x),
                                       .mark = sw_erasure_mark(x),
                                       .input = redact_input,
                                       .mentions = mentions_subject,
                                       .redact = redact_json,
                                       .check = load_result};
    const struct sw_commit c = {.epoch = p->lease.epoch,
                                .old_pos = p->pos,
                                .new_pos = p->pos + (in != NULL),
                                .inputs = {in, in != NULL},
                                .erasure = f.households.n > 0 ? &f : NULL,
                                .unused = &p->unused};
    enum sw_code rc;

    sw_erasure_set_tokens(x, sw_service_name_pseudonym, p);
    rc = commit_and_withdraw(p, &c, err);
    sw_buf_free(&p->unused);
    if (rc != SW_OK || g.loaded == NULL) {
        sw_engine_free(g.loaded);
        return rc;
    }
    sw_engine_free(p->engine);
    p->engine = g.loaded;
    p->now = sw_engine_now(p->engine);
    return SW_OK;
}

/* Deletes the snapshot, which still holds purged data, and reloads the engine from the database. */
static enum sw_code reload_engine(struct sw_service *p, struct sw_err *err)
{
    struct sw_engine *before = p->engine;
    bool redecided;
    enum sw_code rc = sw_service_snapshot_drop(p, err);

    if (rc != SW_OK)
        return rc;
    rc = sw_service_read_county(p, &redecided, err);
    sw_engine_free(before);
    return rc;
}

/* Carries out the order `x` to erase a person or household: deletes the snapshot, commits the order
 * together with the redaction of the database, and brings the engine into line with the redacted
 * log. */
static enum sw_code carry_out_erasure(struct sw_service *p, struct sw_erasure *x,
                                      struct sw_err *err)
{
    const struct sw_input in = {p->pos + 1, sw_service_now(p), SW_IN_EVENT, sw_erasure_body(x)};
    bool is_registered = sw_erasure_households(x).n > 0;
    enum sw_code rc = is_registered ? sw_service_snapshot_drop(p, err) : SW_OK;

    if (rc == SW_OK)
        rc = commit(p, x, &in, err);
    if (rc != SW_OK)
        return rc;
    if (!is_registered)
        SW_ASSERT(sw_engine_replay(p->engine, &in));
    p->pos = p->handed_pos = p->applied_pos = in.seq;
    sw_log(SW_LOG_INFO, "store", "an erasure was carried out", "input=%lld", (long long)in.seq);
    return rc;
}

static void answer(struct sw_service *p, enum sw_ack_kind kind, const char *reason,
                   const char *text)
{
    const struct sw_offer *o = &p->erase_offer;

    if (o->source != NULL && o->source->ack != NULL)
        o->source->ack(o->source->ctx, o->token, &(struct sw_ack){kind, reason, sw_str(text)});
}

/* Stops the idle thread that writes the database, carries out the erasure `x` of a person or
 * household, and restarts the thread. If `x` is NULL, it instead replaces the engine with one that
 * lacks the data just purged as expired. */
static enum sw_code with_writer_stopped(struct sw_service *p, struct sw_erasure *x,
                                        struct sw_err *err)
{
    enum sw_code rc;

    sw_writer_stop(p->writer);
    if (x != NULL)
        /* Cancel a background rebuild of the engine, whose result would still hold the erased
         * data. */
        sw_service_cancel_rebuild(p);
    rc = x != NULL            ? carry_out_erasure(p, x, err)
         : p->rebuild != NULL ? sw_service_finish_rebuild(p, err)
                              : reload_engine(p, err);
    if (rc == SW_OK)
        rc = sw_service_delete_unused(p, err);
    p->writer =
        sw_writer_start(p->conf.loop, p->conf.backend, p->handle, sw_service_writer_events(p));
    if (rc == SW_OK && x == NULL)
        sw_log(SW_LOG_INFO, "store", "expired data was purged", "rows=%lld",
               (long long)p->purged_rows);
    if (rc == SW_OK) {
        p->purged_rows = 0;
        sw_service_save_marks(p);
        /* Log a restart, which makes the new engine evaluate all households again. */
        sw_service_apply_own(p, SW_IN_OUTAGE, p->now, SW_STR("restart"));
        /* Pretend that the last snapshot is very old, so that the next commit starts a new one. */
        p->snapshot_at = 1;
        sw_service_flush_if_sync(p);
    }
    return rc;
}

static enum sw_code carry_out_order(struct sw_service *p, struct sw_err *err)
{
    char *erase_order = p->erase_order;
    struct sw_input in = {p->pos + 1, sw_service_now(p), SW_IN_EVENT, sw_str(erase_order)};
    enum sw_refusal why;
    struct sw_erasure *x = sw_erasure_new(p->engine, &in, &why, err);
    enum sw_code rc = x == NULL ? SW_OK : with_writer_stopped(p, x, err);

    p->erase_order = NULL;
    if (x == NULL)
        answer(p, SW_ACK_REFUSED, sw_refusal_name(why), err->text);
    else if (rc == SW_OK)
        answer(p, SW_ACK_STORED, "", "");
    else if (rc == SW_EINVALID)
        answer(p, SW_ACK_REFUSED, "unloadable", err->text);
    else if (rc == SW_EFULL || rc == SW_EBUSY)
        answer(p, SW_ACK_LATER, "", err->text);
    sw_erasure_free(x);
    free(erase_order);
    return rc == SW_EINVALID ? SW_OK : rc;
}

void sw_service_run_exclusive(struct sw_service *p)
{
    struct sw_err err = {.code = SW_OK};
    enum sw_code rc;

    if ((p->erase_order == NULL && !p->must_reload) || p->with_writer > 0 ||
        sw_service_has_open(p) || p->closing || p->dead)
        return;
    rc = p->erase_order != NULL ? carry_out_order(p, &err) : with_writer_stopped(p, NULL, &err);
    p->must_reload = false;
    if (rc != SW_OK && rc != SW_EFULL && rc != SW_EBUSY) {
        p->dead = true;
        p->conf.hooks.fatal(p->conf.hooks.ctx, err.text);
        return;
    }
    sw_service_resume_sources(p);
}

void sw_service_erase_soon(struct sw_service *p, const struct sw_offer *o)
{
    p->erase_offer = *o;
    p->erase_order = sw_str_dup(o->body);
}

/* ---- repairing an older database ---------------------------------------------------------- */

/* Adds to `ids` every household id that occurs in the tables of the engine's stored decisions
 * (sw_persisted_shape()). */
static enum sw_code collect_households(struct sw_query *q, struct sw_intern *ids,
                                       struct sw_err *err)
{
    struct sw_persisted_shape s;
    enum sw_code rc = SW_OK;

    for (size_t t = 0; rc == SW_OK && sw_persisted_shape(t, &s) > 0; t++) {
        struct sw_store_cursor u = sw_query_scan(q, (enum sw_query_id)(QUERY_PERSISTED + t));

        while (sw_cursor_next(&u)) {
            for (size_t i = 0; i < s.n; i++) {
                const char *prefix = s.column[i].household_prefix;
                struct sw_str text = sw_get_str(&u);

                if (prefix != NULL && text.n > 0 && sw_str_starts(text, sw_str(prefix)))
                    sw_intern_add(ids, sw_str_sub(text, strlen(prefix), text.n));
            }
        }
        rc = sw_cursor_end(&u, err);
    }
    return rc;
}

static void note_newest(void *ctx, const struct sw_erased_row *r)
{
    if (r->household)
        *(int64_t *)ctx = r->seq;
}

enum sw_code sw_service_finish_erasure(struct sw_service *p, struct sw_err *err)
{
    struct sw_intern ids = {.count = 0};
    struct sw_erasure *x = NULL;
    struct sw_query *q = NULL;
    enum sw_code rc = SW_EBAD;
    struct sw_err why;
    int64_t seq = 0;

    if (sw_query_open(&q, p->conf.where, &why) == SW_OK)
        sw_query_key_file(q, p->conf.key_file);
    if (q != NULL && sw_query_erased(q, 0, note_newest, &seq, &why) == SW_OK && seq > 0 &&
        collect_households(q, &ids, &why) == SW_OK)
        x = sw_erasure_of_leftovers(p->engine, seq, &ids);
    sw_query_close(q);
    p->pos = p->applied_pos;
    if (x != NULL)
        rc = commit(p, x, NULL, &why);
    if (rc == SW_OK)
        sw_log(SW_LOG_WARN, "store", "an unfinished erasure was completed", "input=%lld",
               (long long)seq);
    else if (x != NULL && rc != SW_EINVALID)
        *err = why;
    sw_erasure_free(x);
    sw_intern_free(&ids);
    return rc == SW_EINVALID ? SW_EBAD : rc;
}

static bool is_known(const struct sw_service *p, uint64_t key, sw_time at)
{
    uint32_t next = 0;
    uint64_t found;
    sw_time when;

    while (sw_engine_erased(p->engine, &next, &found, &when)) {
        if (found == key && when >= at)
            return true;
    }
    return false;
}

enum sw_code sw_service_erase_again(struct sw_service *p, struct sw_str marked, struct sw_err *err)
{
    enum sw_code rc = SW_OK;
    struct sw_str line;
    struct sw_str letters;
    uint64_t key;
    int64_t at;

    while (rc == SW_OK && sw_str_split(&marked, '\n', &line)) {
        struct sw_erasure *x;

        if (!sw_str_split(&line, ' ', &letters) || !sw_match_id_parse(letters, &key) ||
            !sw_str_int(line, &at) || is_known(p, key, at * SW_SECOND))
            continue;
        x = sw_erasure_again(p->engine, p->pos + 1, key, at * SW_SECOND);
        rc = carry_out_erasure(p, x, err);
        sw_erasure_free(x);
    }
    return rc;
}
