/* erase.c - erases a person or a household on request.
 *
 * Orders are carried out one at a time, while inputs go on. A child process finds the affected rows
 * and replays the log as it will be (recovery/prepare.c). The county then stops briefly
 * (recovery/rebuild.c), and the order is checked again. One transaction logs it and redacts those
 * rows and all newer ones (store/sql/erase.c). Before the commit, the new engine is completed from
 * that transaction. Memory then holds only the redacted data, so it does not have to be searched.
 * If loading fails, the transaction is rolled back and the order is rejected.
 *
 * If the process is killed before the commit, nothing has changed and the order is sent again. If
 * it is killed afterwards, the next start loads the redacted data.
 *
 * The snapshot is deleted before the commit, because it also holds the person's data. So are the
 * copies of the database that were made before upgrades. The answer waits until no reader keeps
 * the old bytes in the database's files. */
#include "core/engine/erase/erase.h"
#include "base/os/clock.h"
#include "base/os/log.h"
#include "base/text/i18n.h"
#include "service/loop/service_internal.h"
#include <stdlib.h>
#include <unistd.h>

/* The longest time that the answer to an order waits for a reader, such as a backup. */
#define WIPING_TIME (600 * SW_SECOND)

/* ---- callbacks for struct sw_store_erasure ------------------------------------------------ */

static void learn(void *x, const struct sw_input *in)
{
    sw_erasure_learn(x, in);
}

static bool redact_input(void *x, const struct sw_input *in, bool has_step, struct sw_buf *out)
{
    return sw_erasure_input(x, in, has_step, out);
}

static bool mentions_subject(void *x, struct sw_str text)
{
    return sw_erasure_names(x, text);
}

static bool is_about_subject(void *x, struct sw_str body)
{
    return sw_erasure_owns(x, body);
}

static struct sw_str scrub_text(void *x, struct sw_str household, struct sw_str text,
                                struct sw_arena *arena)
{
    return sw_erasure_scrub(x, household, text, arena);
}

static void redact_json(void *x, struct sw_str json, struct sw_buf *out)
{
    sw_erased_remainder(sw_erasure_number(x), json, out);
}

static uint64_t reach(void *x)
{
    return sw_erasure_reach(x);
}

struct sw_store_erasure sw_store_erasure_of(struct sw_erasure *x)
{
    sw_erasure_find_names(x);
    return (struct sw_store_erasure){.ctx = x,
                                     .households = sw_erasure_households(x),
                                     .applications = sw_erasure_applications(x),
                                     .reports = sw_erasure_reports(x),
                                     .renamed = sw_erasure_renamed(x),
                                     .mark = sw_erasure_mark(x),
                                     .learn = learn,
                                     .input = redact_input,
                                     .mentions = mentions_subject,
                                     .is_theirs = is_about_subject,
                                     .scrub = scrub_text,
                                     .redact = redact_json,
                                     .reach = reach};
}

enum sw_code sw_fail_unloadable(struct sw_err *err)
{
    return sw_fail(err, SW_EINVALID,
                   _("nothing was erased, because the county could not be loaded afterwards; the "
                     "service goes on as before; please report this with the service's log"));
}

static enum sw_code load_result(void *rebuild, void *reader, struct sw_err *err)
{
    struct sw_rebuild *r = rebuild;
    struct sw_err why;

    if (sw_rebuild_take_over(r, reader, &why) == SW_OK)
        return sw_service_snapshot_delete(r->service, err);
    sw_log(SW_LOG_ERROR, "store", "an erasure was rolled back", "error=\"%s\"", why.text);
    return sw_fail_unloadable(err);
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

enum sw_code sw_rebuild_erase(struct sw_rebuild *r)
{
    const struct sw_service *p = r->service;
    const struct sw_input in = {p->pos + 1, r->now, SW_IN_EVENT, sw_erasure_body(r->erasure)};
    struct sw_store_erasure f = sw_store_erasure_of(r->erasure);
    const struct sw_commit c = {.epoch = p->lease.epoch,
                                .old_pos = p->pos,
                                .new_pos = in.seq,
                                .inputs = {&in, 1},
                                .erasure = f.households.n > 0 ? &f : NULL,
                                .unused = &r->unused};
    enum sw_code rc;

    f.survey = &r->handover.head.survey;
    f.check = load_result;
    f.check_ctx = r;
    rc = commit_and_list_cancelled(r, &c);
    if (rc == SW_OK && c.erasure == NULL)
        SW_ASSERT(sw_engine_replay(r->engine, &in));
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

/* ---- the queue of orders ------------------------------------------------------------------ */

static void announce(const struct sw_service *p)
{
    if (p->conf.erasing != NULL)
        p->conf.erasing(p->conf.hooks.ctx, p->orders.n > 0);
}

void sw_service_erase_soon(struct sw_service *p, const struct sw_offer *o)
{
    *SW_ADD(p->orders) = (struct sw_erasure_order){sw_str_dup(o->body), o->source, o->token};
    announce(p);
}

void sw_service_answer_erasure(struct sw_service *p, enum sw_ack_kind kind, const char *reason,
                               const char *text)
{
    const struct sw_erasure_order o = p->orders.at[0];

    memmove(p->orders.at, p->orders.at + 1, --p->orders.n * sizeof(o));
    free(o.body);
    sw_service_drop_preparation(p);
    p->preparation.failures = 0;
    if (o.source != NULL && o.source->ack != NULL)
        o.source->ack(o.source->ctx, o.token,
                      &(struct sw_ack){.kind = kind, .reason = reason, .text = sw_str(text)});
    announce(p);
}

sw_time sw_service_erasure_time(const struct sw_service *p)
{
    const sw_time now = sw_service_now(p);

    /* The order must not overtake a timer that has come due since the last input. */
    return sw_engine_next_moment(p->engine) <= now ? sw_engine_now(p->engine) : now;
}

struct sw_erasure *sw_service_check_order(struct sw_service *p)
{
    const struct sw_input in = {p->preparation.number, sw_service_erasure_time(p), SW_IN_EVENT,
                                sw_str(p->orders.at[0].body)};
    struct sw_erasure *x = NULL;
    enum sw_refusal why;
    struct sw_err err;

    if (sw_erasure_is_done(p->engine, in.body))
        sw_service_answer_erasure(p, SW_ACK_REPEATED, "", "");
    else if ((x = sw_erasure_new(p->engine, &in, &why, &err)) == NULL)
        sw_service_answer_erasure(p, SW_ACK_REFUSED, sw_refusal_name(why), err.text);
    return x;
}

void sw_service_answer_if_wiped(struct sw_service *p)
{
    const struct sw_backend *b = p->conf.backend;

    if (p->preparation.stage != PREPARATION_WIPING)
        return;
    if (b->holds_erased == NULL || !b->holds_erased(p->handle) || p->conf.loop == NULL)
        sw_service_answer_erasure(p, SW_ACK_STORED, "", "");
    else if (p->closing || sw_monotonic() - p->preparation.erased_at > WIPING_TIME)
        sw_service_answer_erasure(
            p, SW_ACK_LATER, "",
            _("the data is erased, but its old bytes stay in the database's files until another "
              "program has stopped reading them"));
}

void sw_service_end_orders(struct sw_service *p)
{
    sw_service_answer_if_wiped(p);
    while (p->orders.n > 0 && p->rebuild == NULL)
        sw_service_answer_erasure(p, SW_ACK_LATER, "", _("the daemon is stopping"));
    sw_service_drop_preparation(p);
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

/* Prepares and commits one erasure at once, since the county is not served yet. */
static enum sw_code repeat(struct sw_service *p, uint64_t key, sw_time at, struct sw_err *err)
{
    /* Use the log's time, so that the days since the backup still count as an outage. */
    struct sw_rebuild r = {.service = p,
                           .engine = p->engine,
                           .erasure = sw_erasure_again(p->engine, p->pos + 1, key, at),
                           .now = p->now};

    if (sw_erasure_households(r.erasure).n > 0) {
        struct sw_erasure *surveyed = sw_erasure_again(p->engine, p->pos + 1, key, at);
        const int fd = sw_handover_file(&r.err);

        if (p->conf.progress != NULL)
            p->conf.progress(p->conf.hooks.ctx, 0, p->pos);
        r.rc = fd < 0 ? r.err.code : sw_prepare(&p->conf, surveyed, fd, &r.err);
        sw_erasure_free(surveyed);
        if (r.rc == SW_OK)
            r.rc = sw_handover_open(&r.handover, fd, &r.err);
        else if (fd >= 0)
            close(fd);
    }
    if (r.rc == SW_OK)
        r.rc = sw_rebuild_erase(&r);
    p->engine = r.engine;
    if (r.rc == SW_OK)
        sw_service_note_erasure(p, &r);
    else
        *err = r.err;
    sw_rebuild_free(&r);
    return r.rc;
}

enum sw_code sw_service_erase_again(struct sw_service *p, struct sw_str marked, struct sw_err *err)
{
    enum sw_code rc = SW_OK;
    struct sw_str line;
    struct sw_str letters;
    uint64_t key;
    int64_t at;

    while (rc == SW_OK && sw_str_split(&marked, '\n', &line)) {
        if (sw_str_split(&line, ' ', &letters) && sw_match_id_parse(letters, &key) &&
            sw_str_int(line, &at) && !is_known(p, key, at * SW_SECOND))
            rc = repeat(p, key, at * SW_SECOND, err);
    }
    return rc;
}
