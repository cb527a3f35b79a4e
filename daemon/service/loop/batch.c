/* batch.c - collects applied inputs into batches, and acknowledges them after the commit.
 *
 * One batch is open at any time, and at most PIPELINE more are with the writer, so that the writer
 * never waits for work and memory never runs far ahead of the disk. When the store cannot write
 * (disk full), the writer keeps its batches and retries. The open batch then fills up and further
 * offers are turned away, so no input is lost and none is acknowledged. It is harmless that memory
 * is ahead of the disk meanwhile, because acknowledgements and messages leave only after the
 * commit. */
#include "base/os/log.h"
#include "service/store/cursor.h"
#include "service_internal.h"
#include <malloc.h>
#include <shouwang/base/mem.h>
#include <stdlib.h>

/* A batch of this size is committed as soon as the writer thread is idle, even if more inputs are
 * announced. Until then it may grow to SW_BULK_INPUTS. It fills in about 0.15 s. Every commit
 * writes the last page of each table and the pages of changed cases again, about a megabyte in all.
 */
enum { FILL_SIZE = SW_BULK_INPUTS / 4 };
/* A batch with more effects than this, as from a change of rules, returns its memory to the system.
 */
enum { LARGE_BATCH_BYTES = 4 << 20 };

/* ---- batches ------------------------------------------------------------------------------ */

struct batch *sw_service_new_batch(struct sw_service *p)
{
    struct batch *b = p->spare;

    sw_service_reset_shares(p);
    if (b == NULL) {
        b = sw_calloc(1, sizeof(*b));
        b->service = p;
        return b;
    }
    p->spare = b->next;
    b->next = NULL;
    return b;
}

void sw_batch_free(struct batch *b)
{
    if (b == NULL)
        return;
    sw_arena_free(&b->arena);
    sw_effects_free(&b->fx);
    free(b->inputs.at);
    free(b->outbox.at);
    free(b->rejected.at);
    free(b->identities.at);
    free(b->waiters.at);
    free(b->tokens.at);
    free(b->evaluated.at);
    free(b->claimed.at);
    free(b->bundles.at);
    free(b->activations.at);
    free(b->gaps.at);
    free(b);
}

/* Checks whether the batch has anything to write. Decisions come without an input only when a
 * database from before they were stored has been replayed. */
static bool has_rows(const struct batch *b)
{
    return b->inputs.n + b->outbox.n + b->rejected.n + b->identities.n > 0 ||
           b->fx.persisted.n > 0 || b->purges || b->has_gaps || b->rotates || b->merges_journals;
}

/* Checks whether the sender of every input in the batch has said that more follow (sw_offer.more).
 */
static bool is_bulk(const struct batch *b)
{
    return b->fills_until > 0;
}

/* Counts the batch's inputs and acknowledgements. Rejected inputs are counted separately, because
 * one whose sender expects no acknowledgement would otherwise not count. */
static size_t size_of(const struct batch *b)
{
    return b->inputs.n + b->waiters.n + b->rejected.n;
}

bool sw_batch_is_full(const struct batch *b)
{
    return size_of(b) >= (is_bulk(b) ? SW_BULK_INPUTS : SW_BATCH_INPUTS);
}

bool sw_service_has_open(const struct sw_service *p)
{
    return has_rows(p->open) || p->open->waiters.n > 0;
}

void sw_service_flush_if_sync(struct sw_service *p)
{
    if (p->conf.loop == NULL)
        sw_service_flush(p);
}

static void recycle_batch(struct sw_service *p, struct batch *b)
{
    sw_arena_reset(&b->arena);
    if (b->fx.arena.used > LARGE_BATCH_BYTES) {
        sw_effects_free(&b->fx);
        malloc_trim(0);
    }
    sw_effects_reset(&b->fx);
    b->inputs.n = b->outbox.n = b->rejected.n = b->waiters.n = b->tokens.n = b->claimed.n = 0;
    b->bundles.n = b->activations.n = b->gaps.n = b->evaluated.n = b->identities.n = 0;
    b->reserves = false;
    b->fills_until = 0;
    b->purges = b->has_gaps = b->rotates = b->merges_journals = false;
    b->next = p->spare;
    p->spare = b;
}

static void acknowledge(struct batch *b)
{
    for (size_t i = 0; i < b->waiters.n; i++) {
        const struct waiter *w = &b->waiters.at[i];

        w->source->ack(w->source->ctx, w->token, &w->ack);
    }
}

void sw_service_await_commit(struct sw_service *p, const struct sw_source *source)
{
    *SW_ADD(p->open->waiters) = (struct waiter){source, 0, {SW_ACK_REPEATED, "", SW_STR(""), 0}};
}

/* Acknowledges the open batch and discards it. */
static void answer_without_commit(struct sw_service *p)
{
    struct batch *b = p->open;

    p->open = sw_service_new_batch(p);
    acknowledge(b);
    recycle_batch(p, b);
}

void sw_service_flush(struct sw_service *p)
{
    struct batch *b = p->open;

    if (p->with_writer >= PIPELINE || p->dead)
        return;
    sw_service_log_holds(p);
    if (!has_rows(b)) {
        /* The batch holds only duplicates. Their originals are certain to be on disk only when the
         * writer is idle. */
        if (b->waiters.n > 0 && p->with_writer == 0)
            answer_without_commit(p);
        return;
    }
    sw_service_evaluate_deferred(p);
    if (p->is_rehearsal) {
        if (p->observe != NULL)
            p->observe(p->observer, &b->fx);
        answer_without_commit(p);
        return;
    }
    sw_service_reserve(p, b);
    sw_service_gaps_put(p, b);
    b->commit = (struct sw_commit){
        .epoch = p->lease.epoch,
        .old_pos = p->handed_pos,
        .new_pos = p->handed_pos + (int64_t)b->inputs.n,
        .inputs = {b->inputs.at, b->inputs.n},
        .fx = &b->fx,
        .outbox = {b->outbox.at, b->outbox.n},
        .rejected = {b->rejected.at, b->rejected.n},
        .bundles = {b->bundles.at, b->bundles.n},
        .purge = b->purges ? &b->purge : NULL,
        .activations = {b->activations.at, b->activations.n},
        .gaps = {b->gaps.at, b->gaps.n},
        .identities = {b->identities.at, b->identities.n},
        .unlisted = &b->unlisted,
        .new_key = b->rotates ? &b->new_key : NULL,
        .merges_journals = b->merges_journals,
    };
    p->handed_pos = b->commit.new_pos;
    p->with_writer++;
    p->open = sw_service_new_batch(p);
    sw_writer_submit(p->writer, &b->commit, b);
}

bool sw_service_is_filling(const struct sw_service *p)
{
    const struct batch *b = p->open;

    return is_bulk(b) && ev_now(p->conf.loop) < b->fills_until && !sw_batch_is_full(b) &&
           (p->with_writer > 0 || (size_of(b) < FILL_SIZE && b->tokens.n == 0));
}

/* Hands the open batch to the writer if the writer is idle or the batch is full. Waiting otherwise
 * keeps latency low: a small batch in the writer's queue would be one more commit for the next
 * input to wait for. */
void sw_service_flush_in_turn(struct sw_service *p)
{
    if (sw_batch_is_full(p->open) || (p->with_writer == 0 && !sw_service_is_filling(p)))
        sw_service_flush(p);
    else if (p->with_writer == 0)
        sw_service_more_to_do(p); /* stay awake, in case the announced inputs do not come */
}

/* ---- after the commit --------------------------------------------------------------------- */

/* Logs an alert from its published event. The case's number stands for the household. */
static void log_alert(struct sw_str event, struct sw_arena *arena)
{
    struct sw_buf causes = {0};
    const struct sw_json *data;
    struct sw_json *tree;

    if (sw_json_parse(arena, event, &tree, NULL) != SW_OK)
        return;
    data = sw_json_get(tree, "data");
    for (const struct sw_json *c = sw_json_first(data, "causes"); c != NULL; c = c->next)
        sw_buf_printf(&causes, "%s%.*s", causes.n > 0 ? "," : "",
                      SW_STR_ARG(sw_json_text(c, "rule")));
    sw_log_unlimited(SW_LOG_INFO, "cases", "alert", "case=%lld alert_level=%.*s causes=%.*s",
                     (long long)sw_json_int(data, "case"), SW_STR_ARG(sw_json_text(data, "level")),
                     SW_STR_ARG(sw_buf_view(&causes)));
    sw_buf_free(&causes);
}

static void hand_over_messages(struct sw_service *p, struct batch *b)
{
    for (size_t i = 0; i < b->fx.messages.n; i++) {
        struct sw_outbox_row row = {.message = b->fx.messages.at[i],
                                    .state = SW_OUT_PENDING,
                                    .next_at = b->fx.messages.at[i].created};

        sw_service_hand_over(p, &row, b->claimed.at[i]);
    }
    for (size_t i = 0; i < b->fx.statuses.n; i++)
        sw_service_withdraw(p, b->fx.statuses.at[i].message);
    for (size_t i = 0; i < b->tokens.n; i++)
        p->conf.hooks.changed(p->conf.hooks.ctx, b->tokens.at[i]);
    for (size_t i = 0; i < b->fx.published.n && p->conf.hooks.published != NULL; i++) {
        struct sw_published_row row = b->fx.published.at[i];

        if (sw_str_is(row.type, "case.alert"))
            log_alert(row.body, &b->arena);
        row.body = sw_directory_reveal(sw_engine_directory(p->engine), SW_SHOWN_NOTHING, row.body,
                                       &b->arena);
        p->conf.hooks.published(p->conf.hooks.ctx, &row);
    }
}

/* Calls resume() on every source whose input the service could not take earlier, so that it sends
 * the input again. A source may be put back on the waiting list during that call, so the list is
 * detached first. */
void sw_service_resume_sources(struct sw_service *p)
{
    size_t n = p->turned_away.n;
    const struct sw_source **list = p->turned_away.at;

    p->turned_away.at = NULL;
    p->turned_away.cap = p->turned_away.n = 0;
    for (size_t i = 0; i < n; i++) {
        if (list[i]->resume != NULL)
            list[i]->resume(list[i]->ctx);
    }
    free(list);
}

static void note_changed_message(struct sw_service *p, struct sw_str message)
{
    const int64_t id = sw_message_rowid(message);

    if (id != 0 && (p->changed_message == 0 || id < p->changed_message))
        p->changed_message = id;
}

int64_t sw_service_take_changed_message(struct sw_service *p)
{
    const int64_t id = p->changed_message;

    p->changed_message = 0;
    return id == 0 ? INT64_MAX : id;
}

static void finish_batch(struct sw_service *p, struct batch *b, sw_time took)
{
    p->pos = b->commit.new_pos;
    p->unlisted.bytes += b->unlisted;
    p->counts.commits++;
    p->counts.inputs += b->inputs.n;
    p->counts.commit_last = took;
    if (took > p->counts.commit_max)
        p->counts.commit_max = took;
    sw_service_gaps_committed(p, b);
    sw_service_note_committed(p);
    for (uint32_t i = 0; i < b->outbox.n; i++)
        note_changed_message(p, b->outbox.at[i].message);
    for (uint32_t i = 0; i < b->fx.statuses.n; i++)
        note_changed_message(p, b->fx.statuses.at[i].message);
    acknowledge(b);
    hand_over_messages(p, b);
    if (b->purges)
        sw_service_purge_committed(p, &b->purge);
    recycle_batch(p, b);
}

/* Handles the end of a writer's job, which is a rebuild, a batch or the publishing of a snapshot.
 * For the last, `job` points to the service. */
static void on_committed(void *ctx, void *job, sw_time took)
{
    struct sw_service *p = ctx;

    if (job == p->rebuild) {
        sw_service_finish_rebuild(p);
        return;
    }
    p->with_writer--;
    if (job == p)
        sw_service_snapshot_published(p);
    else
        finish_batch(p, job, took);
    sw_service_snapshot_step(p);
    sw_service_flush_in_turn(p);
    sw_service_resume_sources(p);
    if (p->conf.loop != NULL && !p->closing)
        /* Clock ticks and purges pause while the writer is busy, so check for due work now. */
        sw_service_more_to_do(p);
}

static void on_trouble(void *ctx, enum sw_code code, const char *text)
{
    struct sw_service *p = ctx;
    bool was_full = p->counts.store_full;

    p->counts.store_full = code == SW_EFULL || code == SW_EBUSY;
    if (was_full && code == SW_OK)
        sw_log(SW_LOG_INFO, "store", "writing again", NULL);
    if (code == SW_EUNKNOWN) {
        p->counts.store_damaged = true;
        sw_log(SW_LOG_ERROR, "store", "old data are damaged, work goes on", "error=\"%s\"", text);
    } else if (p->counts.store_full) {
        sw_log(SW_LOG_ERROR, "store", "cannot write, nothing is acknowledged meanwhile",
               "error=\"%s\"", text);
    } else if (code != SW_OK) {
        p->dead = true;
        p->conf.hooks.fatal(p->conf.hooks.ctx, text);
    }
}

struct sw_writer_events sw_service_writer_events(struct sw_service *p)
{
    return (struct sw_writer_events){p, on_committed, on_trouble, sw_service_before_commit};
}
