/* store_fixture.h - builds batches with known contents, and checks that a database holds exactly
 * the first n of them: the log and all derived rows. */
#ifndef TESTS_STORE_FIXTURE_H
#define TESTS_STORE_FIXTURE_H

#include "../lib/tap.h"
#include "../lib/task_rows.h"
#include "service/store/query.h"
#include "service/store/query_internal.h"
#include <shouwang/base/err.h>
#include <sys/stat.h>
#include <unistd.h>

enum { PER_BATCH = 3, T0 = 1700000000 };

/* ---- the test's temporary folder ---------------------------------------------------------- */

static char folder[512];
static char db_path[600];
static char postgres_key[600]; /* the key file if `db_path` is a URL, and otherwise empty */

/* Removes the temporary folder with its contents. */
static inline void remove_folder(void)
{
    char command[600];

    snprintf(command, sizeof(command), "rm -rf '%s'", folder);
    if (system(command) != 0)
        note("%s stays", folder);
}

/* Creates the folder, on a RAM disk if there is one, because these tests sync thousands of
 * times. */
static inline void make_folder(void)
{
    const char *base = getenv("TMPDIR");

    if (base == NULL)
        base = access("/dev/shm", W_OK) == 0 ? "/dev/shm" : "/tmp";
    snprintf(folder, sizeof(folder), "%s/shouwang-store.XXXXXX", base);
    if (mkdtemp(folder) == NULL)
        exit(2);
    snprintf(db_path, sizeof(db_path), "%s/test.db", folder);
    atexit(remove_folder);
}

/* Opens the database for reading. */
static inline enum sw_code open_reader(struct sw_query **q, struct sw_err *err)
{
    enum sw_code rc = sw_query_open(q, db_path, err);

    if (rc == SW_OK && postgres_key[0] != '\0')
        sw_query_key_file(*q, postgres_key);
    return rc;
}

/* Removes an SQLite database and its side files. */
static inline void remove_database(void)
{
    static const char *const suffix[] = {"", "-wal", "-shm", "-journal", ".lock"};

    for (size_t i = 0; i < SW_COUNTOF(suffix); i++) {
        char path[700];

        snprintf(path, sizeof(path), "%s%s", db_path, suffix[i]);
        unlink(path);
    }
}

/* A stub for the engine's persisted tables. In the first table, each batch adds a row and deletes
 * the previous batch's row. The second stays empty; it exists because the case query reads it.
 * The third is treated like the first, through a short journal. */
__attribute__((weak)) size_t sw_persisted_shape(size_t table, struct sw_persisted_shape *out)
{
    static const struct sw_persisted_shape shapes[] = {
        {.name = "storm",
         3,
         1,
         {{"number", SW_CELL_INT, false, false, NULL},
          {"reason", SW_CELL_TEXT, false, true, NULL},
          {"held", SW_CELL_INT, false, false, NULL}}},
        {.name = "notice",
         3,
         1,
         {{"id", SW_CELL_INT, false, false, NULL},
          {"number", SW_CELL_INT, false, false, NULL},
          {"waits", SW_CELL_TEXT, false, false, NULL}}},
        {"case_score",
         2,
         1,
         {{"number", SW_CELL_INT, false, false, NULL},
          {"score_now", SW_CELL_REAL, false, false, NULL}},
         .journal_rows = 7}};

    if (table >= SW_COUNTOF(shapes))
        return 0;
    *out = shapes[table];
    return out->n;
}

/* ---- batches ------------------------------------------------------------------------------ */

/* Batch k holds inputs 3k + 1 … 3k + 3, case 100 + k / 2 (so each case is written twice), a step, a
 * message, and the final delivery status of the previous batch's message. Every fourth batch adds a
 * rejected input, every fifth a task, and the first a rule bundle. */
struct batch {
    struct sw_commit commit;
    struct sw_effects fx;
    struct sw_input in[PER_BATCH];
    char body[PER_BATCH][80];
    char id[32], id_before[32];
    struct sw_case_row c;
    struct sw_step_row s;
    struct sw_message_row m;
    struct sw_task_row t;
    struct sw_delivery_status_row f;
    struct sw_outbox_change o;
    struct sw_rejected_row r;
    struct sw_bundle_row bundle;
    struct sw_persisted_row kept[7];
    char *filler; /* pads the first body; the caller frees it */
};

static inline void batch_inputs(struct batch *b, int64_t k, size_t filler)
{
    for (int i = 0; i < PER_BATCH; i++) {
        int64_t seq = PER_BATCH * k + 1 + i;

        snprintf(b->body[i], sizeof(b->body[i]), "{\"id\":\"e%" PRId64 "\",\"note\":\"住院\"}",
                 seq);
        b->in[i] = (struct sw_input){.seq = seq,
                                     .now = (T0 + seq) * SW_SECOND,
                                     .kind = i == 2 ? SW_IN_REPLY : SW_IN_EVENT,
                                     .body = sw_str(b->body[i])};
    }
    if (filler > 0) {
        b->filler = malloc(filler);
        memset(b->filler, 'a' + (int)(k % 26), filler);
        b->in[0].body = (struct sw_str){b->filler, filler};
    }
    b->commit.inputs.at = b->in;
    b->commit.inputs.n = PER_BATCH;
}

static inline void batch_rows(struct batch *b, int64_t k)
{
    sw_time now = (T0 + PER_BATCH * k) * SW_SECOND;

    snprintf(b->id, sizeof(b->id), "%" PRId64 "-0", PER_BATCH * k + 1);
    snprintf(b->id_before, sizeof(b->id_before), "%" PRId64 "-0", PER_BATCH * (k - 1) + 1);
    b->c = (struct sw_case_row){.number = 100 + k / 2,
                                .household = SW_STR("H1"),
                                .area = k % 4 < 2 ? SW_STR("3301") : SW_STR("3302"),
                                .place = SW_STR("大溪镇石桥村"),
                                .name = SW_STR("张*"),
                                .state = k % 8 < 4 ? SW_STR("open") : SW_STR("closed"),
                                .level = k % 2 == 0 ? SW_STR("yellow") : SW_STR("orange"),
                                .owner = SW_STR("C1"),
                                .causes = SW_STR("[]"),
                                .rules = SW_STR("digest"),
                                .score = (double)k + 0.5,
                                .opened = now,
                                .updated = now,
                                .due = now + 86400 * SW_SECOND};
    b->s = (struct sw_step_row){.number = b->c.number,
                                .at = now,
                                .kind = SW_STR("raised"),
                                .actor = SW_STR("engine"),
                                .text = SW_STR("x"),
                                .seq = PER_BATCH * k + 1,
                                .data = SW_STR("{}")};
    b->m = (struct sw_message_row){.id = sw_str(b->id),
                                   .number = b->c.number,
                                   .kind = SW_STR("alert"),
                                   .gateway = k % 2 == 0 ? SW_STR("sms") : SW_STR("hook"),
                                   .to = SW_STR("13800000001"),
                                   .body = SW_STR("【守望】…"),
                                   .created = now,
                                   .expires = now + 3600 * SW_SECOND};
    b->t = (struct sw_task_row){.household = sw_str(b->id),
                                .rule = SW_STR("R1"),
                                .text = SW_STR("查明收入"),
                                .opened = now};
    b->f = (struct sw_delivery_status_row){sw_str(b->id_before), SW_STR("delivered"), SW_STR("ok"),
                                           now};
    b->o = (struct sw_outbox_change){sw_str(b->id_before), SW_OUT_FINAL, 1, .next_at = now};
    b->r = (struct sw_rejected_row){now, SW_STR("http"), SW_STR("bad_field"), SW_STR("why"),
                                    .body = SW_STR("\xff\x00{")};
}

static inline bool uses_stub(void)
{
    struct sw_persisted_shape s;

    return sw_persisted_shape(0, &s) > 0 && strcmp(s.name, "storm") == 0;
}

/* Returns a row of `table` with `n` cells: the key, `value` and NULL. One cell deletes the row. */
static inline struct sw_persisted_row persisted_row(uint16_t table, uint16_t n, int64_t key,
                                                    struct sw_cell value)
{
    static struct sw_arena arena; /* lasts as long as the test */
    const struct sw_cell cells[] = {{.kind = SW_CELL_INT, .i = key}, value, {.kind = SW_CELL_NULL}};

    return (struct sw_persisted_row){table, n, n == 1, sw_row_pack(&arena, cells, n)};
}

static inline void batch_kept(struct batch *b, int64_t k)
{
    const struct sw_cell id = {.kind = SW_CELL_TEXT, .s = sw_str(b->id)};

    /* Only the last row with each key counts, so the first two leave no trace. */
    b->kept[0] = persisted_row(0, 1, k, (struct sw_cell){0});
    b->kept[1] = persisted_row(0, 3, k - 1, id);
    b->kept[2] = persisted_row(0, 3, k, id);
    b->kept[3] = persisted_row(0, 1, k - 1, (struct sw_cell){0});
    /* The scores have negative numbers, so that no case shows them. Each is written twice. */
    b->kept[4] = persisted_row(2, 2, -k, (struct sw_cell){.kind = SW_CELL_REAL, .d = 2});
    b->kept[5] = persisted_row(2, 2, -k, (struct sw_cell){.kind = SW_CELL_REAL, .d = 1});
    b->kept[6] = persisted_row(2, 1, 1 - k, (struct sw_cell){0});
}

#define SET_ROWS(rows, row, count) ((rows).at = (row), (rows).n = (count))

/* Builds batch `k` in `b`. The batch points into itself, so it must not be moved afterwards. */
static inline void batch_make(struct batch *b, int64_t epoch, int64_t k, size_t filler)
{
    *b = (struct batch){0};
    batch_inputs(b, k, filler);
    batch_rows(b, k);
    batch_kept(b, k);
    SET_ROWS(b->fx.persisted, b->kept, uses_stub() ? SW_COUNTOF(b->kept) : 0);
    SET_ROWS(b->fx.cases, &b->c, 1);
    SET_ROWS(b->fx.steps, &b->s, 1);
    SET_ROWS(b->fx.messages, &b->m, 1);
    SET_ROWS(b->fx.tasks, &b->t, k % 5 == 0);
    SET_ROWS(b->fx.statuses, &b->f, k > 0);
    b->commit.epoch = epoch;
    b->commit.old_pos = PER_BATCH * k;
    b->commit.new_pos = PER_BATCH * (k + 1);
    b->commit.fx = &b->fx;
    SET_ROWS(b->commit.outbox, &b->o, k > 0);
    SET_ROWS(b->commit.rejected, &b->r, k % 4 == 0);
    b->bundle = (struct sw_bundle_row){SW_STR("digest"), SW_STR("packed")};
    SET_ROWS(b->commit.bundles, &b->bundle, k == 0);
}

/* Builds batch `k` and commits it. Returns the backend's result. */
static inline enum sw_code batch_commit(void *handle, int64_t epoch, int64_t k, size_t filler,
                                        struct sw_err *err)
{
    struct batch b;
    enum sw_code rc;

    batch_make(&b, epoch, k, filler);
    rc = sw_backend_for(db_path)->commit(handle, &b.commit, err);
    free(b.filler);
    return rc;
}

/* ---- checking the contents ---------------------------------------------------------------- */

struct census {
    int64_t cases, orange, steps, messages, waiting, rejected, tasks, findings, count;
    int64_t inputs, order;
    bool wrong;
};

static inline bool census_input(void *ctx, const struct sw_input *in)
{
    struct census *n = ctx;
    char body[80];
    int64_t seq = ++n->inputs;

    snprintf(body, sizeof(body), "{\"id\":\"e%" PRId64 "\",\"note\":\"住院\"}", seq);
    n->wrong |= in->seq != seq || in->now != (T0 + seq) * SW_SECOND ||
                in->kind != (seq % PER_BATCH == 0 ? SW_IN_REPLY : SW_IN_EVENT) ||
                (in->body.n < 200 && !sw_str_is(in->body, body));
    return true;
}

static inline void census_case(void *ctx, const struct sw_case_row *c)
{
    struct census *n = ctx;

    n->cases++;
    n->orange += sw_str_is(c->level, "orange");
}

static inline void census_step(void *ctx, const struct sw_step_row *s)
{
    struct census *n = ctx;

    n->steps++;
    n->wrong |= !sw_str_is(s->actor, "engine");
}

static inline void census_message(void *ctx, const struct sw_queue_row *m)
{
    struct census *n = ctx;
    bool is_last = n->messages++ == 0; /* listed newest first */

    n->wrong |= is_last != (m->out.state == SW_OUT_PENDING) || is_last != (m->status.n == 0) ||
                (!is_last && (!sw_str_is(m->status, "delivered") || m->out.attempts != 1));
}

static inline bool census_waiting(void *ctx, const struct sw_outbox_row *m)
{
    ((struct census *)ctx)->waiting += m->state == SW_OUT_PENDING;
    return true;
}

static inline void census_rejected(void *ctx, const struct sw_rejected_row *r)
{
    struct census *n = ctx;

    n->rejected++;
    n->wrong |= !sw_str_eq(r->body, SW_STR("\xff\x00{"));
}

static inline void census_task(void *ctx, const struct sw_task_row *t)
{
    (void)t;
    ((struct census *)ctx)->tasks++;
}

static inline void census_finding(void *ctx, struct sw_str finding)
{
    note("%.*s", SW_STR_ARG(finding));
    ((struct census *)ctx)->findings++;
}

/* Checks that the stub tables hold only the last batch's row. */
static inline void census_kept(struct census *n, struct sw_query *q, int64_t batches)
{
    struct sw_store_cursor u = sw_query_cursor(q, QUERY_PERSISTED);
    int64_t rows = 0;
    struct sw_err err;
    char id[32];

    snprintf(id, sizeof(id), "%" PRId64 "-0", PER_BATCH * (batches - 1) + 1);
    while (sw_cursor_next(&u)) {
        n->wrong |= sw_get_int(&u) != batches - 1 || !sw_str_is(sw_get_str(&u), id) ||
                    u.cell[2].kind != SW_CELL_NULL;
        rows++;
    }
    n->wrong |= sw_cursor_end(&u, &err) != SW_OK || rows != (batches > 0);
    u = sw_query_cursor(q, (enum sw_query_id)(QUERY_PERSISTED + 2));
    for (rows = 0; sw_cursor_next(&u); rows++)
        n->wrong |= sw_get_int(&u) != 1 - batches || sw_get_real(&u) != 1;
    n->wrong |= sw_cursor_end(&u, &err) != SW_OK || rows != (batches > 0);
}

static inline void census_query(struct census *n, int64_t batches)
{
    static const struct sw_case_filter every_case = {.limit = 100000};
    static const struct sw_queue_filter every_message = {.limit = 100000};
    struct sw_query *q = NULL;
    struct sw_err err;

    if (open_reader(&q, &err) != SW_OK) {
        note("%s", err.text);
        n->wrong = true;
        return;
    }
    n->wrong |= sw_query_cases(q, &every_case, census_case, n, &err) != SW_OK;
    for (int64_t k = 0; k < batches; k += 2)
        n->wrong |= sw_query_steps(q, 100 + k / 2, census_step, n, &err) != SW_OK;
    n->wrong |= sw_query_queue(q, &every_message, census_message, n, &err) != SW_OK;
    n->wrong |= sw_query_rejected(q, &(struct sw_rejected_filter){.limit = 100000}, census_rejected,
                                  n, &err) != SW_OK;
    n->wrong |= each_task(q, census_task, n, &err) != SW_OK;
    n->wrong |= sw_query_check(q, census_finding, n, &err) != SW_OK;
    if (uses_stub())
        census_kept(n, q, batches);
    sw_query_close(q);
}

/* Checks that the open store holds exactly batches 0 … batches - 1. Prints notes only on
 * failure. */
static inline bool holds_exactly(void *handle, int64_t batches)
{
    struct census n = {0};
    struct sw_buf bundle = {0};
    struct sw_err err = {0};
    bool good;

    n.wrong |= sw_backend_for(db_path)->read_log(handle, 0, census_input, &n, &err) != SW_OK;
    n.wrong |= sw_backend_for(db_path)->read_outbox(handle, census_waiting, &n, &err) != SW_OK;
    n.wrong |= (sw_backend_for(db_path)->read_bundle(handle, SW_STR("digest"), &bundle, &err) ==
                SW_OK) != (batches > 0);
    census_query(&n, batches);
    sw_buf_free(&bundle);
    good = !n.wrong && n.inputs == batches * PER_BATCH && n.cases == (batches + 1) / 2 &&
           n.orange == batches / 2 && n.steps == batches && n.messages == batches &&
           n.waiting == (batches > 0) && n.rejected == (batches + 3) / 4 &&
           n.tasks == (batches + 4) / 5 && n.findings == 0;
    if (!good)
        note("%" PRId64 " batches wanted; wrong %d inputs %" PRId64 " cases %" PRId64
             " orange %" PRId64 " steps %" PRId64 " messages %" PRId64 " waiting %" PRId64
             " rejected %" PRId64 " tasks %" PRId64 " findings %" PRId64 " (%s)",
             batches, n.wrong, n.inputs, n.cases, n.orange, n.steps, n.messages, n.waiting,
             n.rejected, n.tasks, n.findings, err.text);
    return good;
}

#endif
