/* erase.c - erases a person or a household on request.
 *
 * The order waits until all earlier inputs are on disk, and no input is taken meanwhile. One
 * transaction then logs the order and redacts every affected row (store/sql/erase.c). Before the
 * commit, a new engine is loaded from that transaction. Memory then holds only the redacted data,
 * so it does not have to be searched. If loading fails, the transaction is rolled back and the
 * order is rejected. The writer thread does all this; see rebuild.c.
 *
 * If the process is killed before the commit, nothing has changed and the order is sent again. If
 * it is killed afterwards, the next start loads the redacted data.
 *
 * The snapshot is deleted before the commit, because it also holds the person's data. So are the
 * copies of the database that were made before upgrades. */
#include "core/engine/erase/erase.h"
#include "base/os/log.h"
#include "base/text/i18n.h"
#include "service/loop/service_internal.h"
#include <stdlib.h>
#include <unistd.h>

/* ---- callbacks for struct sw_store_erasure ------------------------------------------------ */

static bool redact_input(void *ctx, const struct sw_input *in, bool has_step, struct sw_buf *out)
{
    struct sw_rebuild *r = ctx;

    sw_rebuild_note_progress(r);
    return sw_erasure_input(r->erasure, in, has_step, out);
}

static bool mentions_subject(void *ctx, struct sw_str text)
{
    struct sw_rebuild *r = ctx;

    sw_rebuild_note_progress(r);
    return sw_erasure_names(r->erasure, text);
}

static bool is_about_subject(void *ctx, struct sw_str body)
{
    const struct sw_rebuild *r = ctx;

    return sw_erasure_owns(r->erasure, body);
}

static struct sw_str scrub_text(void *ctx, struct sw_str household, struct sw_str text,
                                struct sw_arena *arena)
{
    struct sw_rebuild *r = ctx;

    sw_rebuild_note_progress(r);
    return sw_erasure_scrub(r->erasure, household, text, arena);
}

static void redact_json(void *ctx, struct sw_str json, struct sw_buf *out)
{
    const struct sw_rebuild *r = ctx;

    sw_erased_remainder(sw_erasure_seq(r->erasure), json, out);
}

/* Moves the old engine from memory into the snapshot, from which it can be loaded if the erasure
 * fails. The engine stays in memory if no valid snapshot can be written. */
static void set_engine_aside(struct sw_rebuild *r)
{
    const struct sw_service *p = r->service;
    struct sw_err err;

    if (p->conf.snapshot != NULL && p->writer != NULL && p->purged_rows == 0 &&
        sw_snapshot_write(p->conf.snapshot, r->engine, p->pos, &p->lease, &err) == SW_OK &&
        sw_snapshot_publish(p->conf.snapshot, &err) == SW_OK)
        sw_rebuild_free_engine(r);
}

static enum sw_code load_result(void *ctx, void *reader, struct sw_err *err)
{
    struct sw_rebuild *r = ctx;
    struct sw_err why;

    set_engine_aside(r);
    if (sw_rebuild_load(r, reader, &r->redacted, &why) == SW_OK)
        return sw_service_snapshot_delete(r->service, err);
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

/* Commits `c`, and lists in r->cancelled the unsent messages that this commit has cancelled. */
static enum sw_code commit_and_list_cancelled(struct sw_rebuild *r, const struct sw_commit *c)
{
    const struct sw_service *p = r->service;
    struct sw_err *err = &r->err;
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
            sw_intern_add(&r->cancelled, sw_intern_text(&before, i));
    }
    sw_intern_free(&before);
    sw_intern_free(&after);
    return rc;
}

/* ---- carrying out an order ---------------------------------------------------------------- */

/* Commits r->erasure and replaces r->engine with one loaded from the redacted database. `in` is the
 * input that ordered the erasure. */
static enum sw_code commit(struct sw_rebuild *r, const struct sw_input *in)
{
    const struct sw_service *p = r->service;
    const struct sw_store_erasure f = {.ctx = r,
                                       .seq = in->seq,
                                       .households = sw_erasure_households(r->erasure),
                                       .applications = sw_erasure_applications(r->erasure),
                                       .reports = sw_erasure_reports(r->erasure),
                                       .renamed = sw_erasure_renamed(r->erasure),
                                       .mark = sw_erasure_mark(r->erasure),
                                       .input = redact_input,
                                       .mentions = mentions_subject,
                                       .is_theirs = is_about_subject,
                                       .scrub = scrub_text,
                                       .redact = redact_json,
                                       .check = load_result};
    const struct sw_commit c = {.epoch = p->lease.epoch,
                                .old_pos = p->pos,
                                .new_pos = p->pos + 1,
                                .inputs = {in, 1},
                                .erasure = f.households.n > 0 ? &f : NULL,
                                .unused = &r->unused};
    enum sw_code rc = commit_and_list_cancelled(r, &c);

    if (rc == SW_OK && r->redacted != NULL) {
        sw_rebuild_free_engine(r);
        r->engine = r->redacted;
    } else {
        sw_engine_free(r->redacted);
    }
    return rc;
}

enum sw_code sw_rebuild_erase(struct sw_rebuild *r)
{
    const struct sw_input in = {r->service->pos + 1, r->now, SW_IN_EVENT,
                                sw_erasure_body(r->erasure)};
    bool is_registered = sw_erasure_households(r->erasure).n > 0;
    enum sw_code rc = is_registered ? sw_service_snapshot_delete(r->service, &r->err) : SW_OK;
    struct sw_err err;

    sw_erasure_find_names(r->erasure);
    if (rc == SW_OK)
        rc = commit(r, &in);
    if (rc == SW_OK && !is_registered)
        SW_ASSERT(sw_engine_replay(r->engine, &in));
    if (r->engine == NULL && sw_rebuild_load(r, NULL, &r->engine, &err) != SW_OK)
        r->err = err;
    return rc;
}

void sw_service_note_erasure(struct sw_service *p, const struct sw_rebuild *r)
{
    p->pos++;
    p->counts.erasure_pos = p->handed_pos = p->applied_pos = p->pos;
    p->now = sw_engine_now(p->engine);
    p->snapshot_pos = 0;
    /* The outbox holds its own copies of unsent messages, and would otherwise still send them. */
    for (uint32_t i = 0; i < r->cancelled.count; i++)
        sw_service_withdraw(p, sw_intern_text(&r->cancelled, i));
    sw_log(SW_LOG_INFO, "store", "an erasure was carried out", "input=%lld", (long long)p->pos);
}

static void answer(struct sw_service *p, enum sw_ack_kind kind, const char *reason,
                   const char *text)
{
    const struct sw_offer *o = &p->erase_offer;

    free(p->erase_order);
    p->erase_order = NULL;
    if (o->source != NULL && o->source->ack != NULL)
        o->source->ack(o->source->ctx, o->token,
                       &(struct sw_ack){.kind = kind, .reason = reason, .text = sw_str(text)});
}

struct sw_erasure *sw_service_prepare_erasure(struct sw_service *p)
{
    struct sw_input in = {p->pos + 1, sw_service_now(p), SW_IN_EVENT, sw_str(p->erase_order)};
    enum sw_refusal why;
    struct sw_err err;
    struct sw_erasure *x = sw_erasure_new(p->engine, &in, &why, &err);

    if (x == NULL)
        answer(p, SW_ACK_REFUSED, sw_refusal_name(why), err.text);
    return x;
}

void sw_service_answer_erasure(struct sw_service *p, enum sw_code rc, const struct sw_err *err)
{
    if (rc == SW_OK)
        answer(p, SW_ACK_STORED, "", "");
    else if (rc == SW_EINVALID)
        answer(p, SW_ACK_REFUSED, "unloadable", err->text);
    else
        answer(p, SW_ACK_LATER, "", err->text);
}

void sw_service_erase_soon(struct sw_service *p, const struct sw_offer *o)
{
    p->erase_offer = *o;
    p->erase_order = sw_str_dup(o->body);
}

/* ---- repeating erasures after a restore --------------------------------------------------- */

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
        /* Use the log's time, so that the days since the backup still count as an outage. */
        struct sw_rebuild r = {.service = p, .engine = p->engine, .now = p->now};

        if (!sw_str_split(&line, ' ', &letters) || !sw_match_id_parse(letters, &key) ||
            !sw_str_int(line, &at) || is_known(p, key, at * SW_SECOND))
            continue;
        r.erasure = sw_erasure_again(p->engine, p->pos + 1, key, at * SW_SECOND);
        rc = sw_rebuild_erase(&r);
        p->engine = r.engine;
        if (rc == SW_OK)
            sw_service_note_erasure(p, &r);
        else
            *err = r.err;
        sw_rebuild_free(&r);
    }
    return rc;
}
