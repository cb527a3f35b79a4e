/* Tests the service while the disk is full. The backlog must stay bounded, and once the disk
 * recovers, all of it must be in a log that can be replayed. Also tests implausible clocks and
 * input from strangers. */
#include "../lib/replayed_steps.h"
#include "ruleset_help.h"
#include "service/store/query.h"
#include "service_help.h"
#include "store_fixture.h"
#include <ev.h>
#include <shouwang/base/mem.h>
#include <stdatomic.h>

/* ---- a disk that is full on demand -------------------------------------------------------- */

static atomic_bool is_full;

static enum sw_code commit(void *handle, const struct sw_commit *c, struct sw_err *err)
{
    if (is_full)
        return sw_fail(err, SW_EFULL, "full");
    return sw_backend_sqlite.commit(handle, c, err);
}

static atomic_bool is_damaged;

static enum sw_code idle(void *handle, struct sw_err *err)
{
    if (is_damaged)
        return sw_fail(err, SW_EUNKNOWN, "damaged");
    return sw_backend_sqlite.idle(handle, err);
}

static const char *snapshot_path; /* NULL for a service without snapshots */

static void open_service(struct sw_service **p, struct sw_ruleset *rules, struct ev_loop *loop)
{
    static struct sw_backend backend;
    struct sw_service_conf conf = {
        .loop = loop,
        .backend = &backend,
        .where = db_path,
        .snapshot = snapshot_path,
        .hooks = {NULL, read_test_clock, claim_none, keep_message, keep_change, NULL, bail_out},
        .rules = rules,
    };
    struct sw_err err = {.text = ""};

    backend = sw_backend_sqlite;
    backend.commit = commit;
    backend.idle = idle;
    *p = NULL;
    ok_named(sw_service_open(p, &conf, &err) == SW_OK, "opened");
    if (*p == NULL)
        bail_out(NULL, err.text);
}

/* Fills the disk and submits inputs until both batch slots are stuck in the writer. */
static void fill_pipeline(struct sw_service *p)
{
    struct sw_service_counts counts;

    is_full = true;
    for (size_t i = 0; i < 2; i++) {
        push_event(p, "registry.area", "area/6109", "{\"name\":\"县\"}");
        sw_service_flush(p);
    }
    sw_service_count(p, &counts);
    is_int_named(counts.waiting, 2, "two batches wait for the disk");
}

static void empty_pipeline(struct sw_service *p, struct ev_loop *loop)
{
    struct sw_service_counts counts;
    double end = ev_time() + TAP_PATIENCE;

    is_full = false;
    do {
        ev_run(loop, EVRUN_ONCE);
        sw_service_flush(p);
        sw_service_count(p, &counts);
    } while (counts.waiting > 0 && ev_time() < end);
    is_int_named(counts.waiting, 0, "the disk has taken all");
}

/* ---- rules -------------------------------------------------------------------------------- */

/* Builds a ruleset whose only rule counts bills of at least `line` yuan. */
static struct sw_ruleset *rules_with(int line)
{
    struct sw_diag diag = {0};
    struct sw_ruleset *rules;
    char params[200];

    snprintf(params, sizeof(params),
             "params:\n"
             "  line: {label: 线, unit: 元, value: %d, min: 1, max: 100000}\n"
             "  days: {label: 天, unit: 天, value: 30, min: 1, max: 365}\n"
             "  share: {label: 比, unit: 比例, value: 0.5, min: 0, max: 1}\n",
             line);
    rules = build_rules((struct rule_file[]){{"numbers.yaml", sw_str(params)},
                                             {"rules.yaml", sw_str(small_rules)},
                                             {"schema.yaml", sw_str(small_schema)}},
                        3, &diag);
    sw_diag_print(&diag, stdout);
    sw_diag_free(&diag);
    if (rules == NULL)
        bail_out(NULL, "rules");
    return rules;
}

static void see_activation(void *ctx, const struct sw_activation *a)
{
    sw_buf_printf(ctx, "%lld %.*s %.*s %.*s %.*s\n", (long long)a->number, SW_STR_ARG(a->version),
                  SW_STR_ARG(a->origin), SW_STR_ARG(a->by), SW_STR_ARG(a->reason));
}

/* Checks the recorded author and reason of each activation, newest first. Phone numbers must not be
 * stored. */
static void check_activations(void)
{
    struct sw_buf seen = {0};
    struct sw_query *q = NULL;
    struct sw_err err;

    SW_ASSERT(sw_query_open(&q, db_path, &err) == SW_OK);
    ok(sw_query_activations(q, 0, 0, see_activation, &seen, &err) == SW_OK);
    ok_named(memmem(seen.p, seen.n, "13800138000", 11) == NULL, "a reason without the phone");
    sw_buf_clear(&seen);
    ok(sw_query_activations(q, 4, 2, see_activation, &seen, &err) == SW_OK);
    is_str(sw_buf_view(&seen), "3  reload 李主任 3000元\n2 "
                               " reload 李主任 2000元\n");
    sw_buf_free(&seen);
    sw_query_close(q);
}

/* Rules are activated several times while nothing can be written. */
static void test_rules(struct ev_loop *loop)
{
    struct sw_service *p;
    uint64_t digest;

    open_service(&p, rules_with(1000), loop);
    fill_pipeline(p);
    for (int line = 2000; line <= 4000; line += 1000) {
        char reason[40];

        snprintf(reason, sizeof(reason), "%d元%s", line, line == 4000 ? "，电话13800138000" : "");
        sw_service_activate(p, rules_with(9000), NULL, NULL); /* replaced immediately */
        ok(sw_service_activate(p, rules_with(line),
                               &(struct sw_activation){.origin = SW_STR("reload"),
                                                       .by = SW_STR("李主任"),
                                                       .reason = sw_str(reason)},
                               NULL));
        push_event(p, "registry.area", "area/6109", "{\"name\":\"县\"}");
        ok_named(!sw_service_activate(p, rules_with(line), NULL, NULL), "active already");
    }
    empty_pipeline(p, loop);
    check_activations();
    digest = sw_engine_digest(sw_service_engine(p));
    sw_service_close(p);
    open_service(&p, NULL, NULL);
    ok_named(sw_engine_digest(sw_service_engine(p)) == digest, "each of the rules is in the log");
    is_int(sw_ruleset_activation(sw_engine_rules(sw_service_engine(p))), 4);
    sw_service_close(p);
    remove_database();
}

/* If old data becomes unreadable, the service reports it and keeps working. */
static void test_damaged(struct ev_loop *loop)
{
    struct sw_service *p;
    struct sw_service_counts counts;
    double end = ev_time() + TAP_PATIENCE;

    open_service(&p, rules_with(1000), loop);
    push_event(p, "registry.area", "area/6109", "{\"name\":\"县\"}");
    is_damaged = true;
    do {
        ev_run(loop, EVRUN_ONCE);
        sw_service_count(p, &counts);
    } while (!counts.store_damaged && ev_time() < end);
    ok_named(counts.store_damaged, "damage is counted");
    is_damaged = false;
    push_event(p, "registry.area", "area/6109", "{\"name\":\"平川县\"}");
    empty_pipeline(p, loop);
    sw_service_count(p, &counts);
    ok_named(counts.store_damaged, "also after the next commit, which is none the worse for it");
    sw_service_close(p);
    remove_database();
}

/* ---- refused input ------------------------------------------------------------------------ */

static void on_resume(void *ctx)
{
    ++*(size_t *)ctx;
}

/* ---- the clock ---------------------------------------------------------------------------- */

static sw_time machine;

static sw_time read_machine_clock(void *ctx)
{
    (void)ctx;
    return machine;
}

static enum sw_ack_kind answer;

static void on_answer(void *ctx, uint64_t token, const struct sw_ack *a)
{
    (void)ctx;
    (void)token;
    answer = a->kind;
}

/* A new county does not start on an implausible date, and no input is refused because of it. */
static void test_first_day(void)
{
    static const struct {
        const char *clock, *what;
        bool begins;
    } rows[] = {
        {"1970-01-01T00:05:00Z", "no battery", false},
        {"2025-12-31T23:59:59Z", "before the program", false},
        {"2106-02-07T06:28:15Z", "the end of 32 bits", false},
        {"2027-06-01T00:00:00Z", "a day like any other", true},
    };
    static const struct sw_source source = {"test", NULL, on_answer, NULL};
    const struct sw_offer offer = {
        .source = &source,
        .kind = SW_IN_EVENT,
        .body = SW_STR(
            "{\"specversion\":\"1.0\",\"id\":\"1\",\"source\":\"t\",\"type\":\"registry.area\","
            "\"subject\":\"area/6109\",\"data\":{\"name\":\"县\"}}"),
    };

    for (size_t i = 0; i < SW_COUNTOF(rows); i++) {
        struct sw_service_conf conf = {
            .backend = &sw_backend_sqlite,
            .where = db_path,
            .hooks = {NULL, read_machine_clock, claim_none, keep_message, keep_change, NULL,
                      bail_out},
            .earliest = INT64_C(1767225600) * SW_SECOND, /* 2026-01-01 */
            .rules = shipped_rules(),
        };
        struct sw_service_counts counts;
        struct sw_service *p;

        SW_ASSERT(sw_rfc3339_parse(sw_str(rows[i].clock), &machine));
        p = open_service_with(&conf);
        ok(sw_service_push(p, &offer));
        is_int_named(answer, rows[i].begins ? SW_ACK_STORED : SW_ACK_LATER, rows[i].what);
        SW_ASSERT(sw_rfc3339_parse(SW_STR("2027-06-01T08:00:00Z"), &machine));
        ok(sw_service_push(p, &offer));
        is_int_named(answer, rows[i].begins ? SW_ACK_REPEATED : SW_ACK_STORED, "when it is set");
        sw_service_count(p, &counts);
        is_int(counts.rejected, 0);
        sw_service_close(p);
        remove_database();
    }
}

static void test_refused(struct ev_loop *loop)
{
    size_t resumed = 0;
    size_t taken = 0;
    struct sw_source source = {"zmq-sub", &resumed, NULL, on_resume};
    struct sw_offer rubbish = {.source = &source, .kind = SW_IN_EVENT, .body = SW_STR("{")};
    struct sw_service_counts counts;
    struct sw_service *p;

    open_service(&p, rules_with(1000), loop);
    fill_pipeline(p);
    while (taken < 4 * SW_BATCH_INPUTS && push_patiently(p, &rubbish))
        taken++;
    note("%zu taken", taken);
    ok_named(taken <= SW_BATCH_INPUTS, "so much is kept, and no more");
    is_int_named(resumed, 0, "the endpoint waits");
    empty_pipeline(p, loop);
    ok_named(resumed > 0, "and is notified when there is space again");
    sw_service_count(p, &counts);
    is_int_named(counts.rejected, taken, "what was kept is counted");
    sw_service_close(p);
    remove_database();
}

static void test_bulk(struct ev_loop *loop)
{
    size_t resumed = 0;
    size_t taken = 0;
    struct sw_source source = {"zmq-sub", &resumed, NULL, on_resume};
    struct sw_offer rubbish = {
        .source = &source, .kind = SW_IN_EVENT, .body = SW_STR("{"), .more = true};
    struct sw_service *p;

    open_service(&p, rules_with(1000), loop);
    is_full = true;
    while (taken < 4 * SW_BULK_INPUTS && push_patiently(p, &rubbish))
        taken++;
    ok_named(taken >= SW_BULK_INPUTS, "inputs that announce more fill larger batches");
    ok_named(taken <= 3 * SW_BULK_INPUTS, "but at most the open one and the writer's two");
    empty_pipeline(p, loop);
    sw_service_close(p);
    remove_database();
}

/* ---- avoiding writes ---------------------------------------------------------------------- */

static struct sw_service_counts counts_of(const struct sw_service *p)
{
    struct sw_service_counts counts;

    sw_service_count(p, &counts);
    return counts;
}

/* The loop's time does not advance outside ev_run(), so a batch's wait cannot end early here. */
static void test_announced_inputs(struct ev_loop *loop)
{
    const struct sw_offer last = {.kind = SW_IN_EVENT, .body = SW_STR("{")};
    const struct sw_offer one_of_many = {.kind = SW_IN_EVENT, .body = SW_STR("{"), .more = true};
    double end = ev_time() + TAP_PATIENCE;
    struct sw_service *p;
    uint64_t commits;

    open_service(&p, rules_with(1000), loop);
    push_event(p, "registry.area", "area/6109", "{\"name\":\"县\"}");
    while (sw_service_pass_time(p) || counts_of(p).waiting > 0) /* ticks and the monthly purge */
        ev_run(loop, EVRUN_ONCE);
    ok(sw_service_push(p, &one_of_many));
    sw_service_pass_time(p);
    is_int_named(counts_of(p).waiting, 0, "a batch waits for announced inputs");
    ok(sw_service_push(p, &last) && sw_service_push(p, &one_of_many));
    sw_service_pass_time(p);
    is_int_named(counts_of(p).waiting, 1, "but not once it holds a sender's last input");
    empty_pipeline(p, loop);
    for (int i = 0; i < SW_BULK_INPUTS / 4; i++)
        sw_service_push(p, &one_of_many);
    sw_service_pass_time(p);
    is_int_named(counts_of(p).waiting, 1, "nor once it is worth a commit and the writer is idle");
    empty_pipeline(p, loop);
    commits = counts_of(p).commits;
    ok(sw_service_push(p, &one_of_many));
    while (counts_of(p).commits == commits && ev_time() < end)
        ev_run(loop, EVRUN_ONCE);
    ok_named(counts_of(p).commits > commits, "it is committed even if they never come");
    sw_service_close(p);
    remove_database();
}

static void commit_after(struct sw_service *p, struct ev_loop *loop, int hours)
{
    clock_now += SW_SECOND * 3600 * hours;
    while (sw_service_pass_time(p)) {}
    push_event(p, "registry.area", "area/6109", "{\"name\":\"县\"}");
    empty_pipeline(p, loop);
}

static void test_quiet_snapshots(struct ev_loop *loop)
{
    double end = ev_time() + TAP_PATIENCE;
    struct sw_service_counts after_an_hour;
    struct sw_service *p;
    static char path[700];
    int64_t first;

    snprintf(path, sizeof(path), "%s/snapshot", folder);
    snapshot_path = path;
    open_service(&p, rules_with(1000), loop);
    commit_after(p, loop, 0);
    sw_service_close(p);
    open_service(&p, rules_with(1000), loop);
    first = counts_of(p).snapshot_pos;
    commit_after(p, loop, 0);
    commit_after(p, loop, 1);
    after_an_hour = counts_of(p);
    commit_after(p, loop, 23);
    while (counts_of(p).snapshot_pos == first && ev_time() < end)
        ev_run(loop, EVRUN_ONCE);
    ok_named(counts_of(p).snapshot_pos > after_an_hour.pos,
             "a few inputs get a new snapshot after a day, not after an hour");
    sw_service_close(p);
    snapshot_path = NULL;
    unlink(path);
    remove_database();
}

/* ---- input from strangers ----------------------------------------------------------------- */

static char message[64]; /* id of the newest message */

static void note_message(void *ctx, const struct sw_outbox_row *m, bool claimed)
{
    (void)ctx;
    (void)claimed;
    snprintf(message, sizeof(message), "%.*s", SW_STR_ARG(m->message.id));
}

/* Returns by how much the log grows after an input of this kind. */
static int64_t grows_by(struct sw_service *p, enum sw_input_kind kind, const char *body)
{
    struct sw_service_counts before;
    struct sw_service_counts after;

    clock_now += SW_SECOND;
    while (sw_service_pass_time(p)) {}
    clock_now -= SW_SECOND;
    sw_service_count(p, &before);
    push(p, kind, body);
    sw_service_count(p, &after);
    return after.pos - before.pos;
}

static int64_t receipt(struct sw_service *p, const char *id, const char *state)
{
    char body[200];

    snprintf(body, sizeof(body), "{\"message\":\"%s\",\"state\":\"%s\",\"detail\":\"\"}", id,
             state);
    return grows_by(p, SW_IN_DELIVERY_REPORT, body);
}

static void inspect_refused(void *ctx, const struct sw_rejected_row *r)
{
    size_t *longest = ctx;

    *longest = r->body.n > *longest ? r->body.n : *longest;
}

static void see_stranger(void *ctx, struct sw_str name, int64_t count)
{
    if (sw_str_is(name, "rejected.unknown_subject"))
        *(int64_t *)ctx = count;
}

/* Opens a service with one household, whose cadre has been sent an alert. */
static struct sw_service *open_with_alert(void)
{
    const struct sw_service_conf conf = {
        .backend = &sw_backend_sqlite,
        .where = db_path,
        .hooks = {NULL, read_test_clock, claim_none, note_message, keep_change, NULL, bail_out},
        .rules = shipped_rules(),
    };
    struct sw_service *p = open_service_with(&conf);

    push_event(p, "registry.area", "area/6109", "{\"name\":\"县\"}");
    push_event(p, "registry.household", "household/H", "{\"area\":\"6109\",\"kind\":\"unstable\"}");
    push_event(p, "registry.person", "person/P", "{\"household\":\"H\"}");
    push_event(p, "registry.cadre", "cadre/C", "{\"name\":\"王\",\"phone\":\"13800138000\"}");
    push_event(p, "registry.assignment", "assignment/A", "{\"household\":\"H\",\"cadre\":\"C\"}");
    push_event(p, "accident.report", "household/H", "{\"person\":\"P\",\"outcome\":\"death\"}");
    return p;
}

/* The gateway callbacks are public and the log is permanent, so strangers must not be able to fill
 * it. */
static void test_strangers(void)
{
    static char garbage[60001];
    struct sw_service *p = open_with_alert();
    struct sw_query *q = NULL;
    struct sw_err err;
    size_t longest = 0;
    int64_t rows = 0;
    int64_t strangers = 0;

    ok_named(message[0] != '\0', "a death is notified");
    is_int_named(receipt(p, message, "buffered"), 1, "a receipt of it is kept");
    is_int_named(receipt(p, message, "delivered"), 1, "and one that says more");
    is_int_named(receipt(p, message, "delivered"), 0, "the same again is not");
    for (int i = 0; i < 100; i++) {
        char id[32];

        snprintf(id, sizeof(id), "%d-%d", i * 7, i % 3 + 5);
        rows += receipt(p, id, "delivered");
    }
    is_int_named(rows, 0, "nor are those of messages nobody sent");
    is_int_named(
        grows_by(p, SW_IN_REPLY,
                 "{\"gateway\":\"sms\",\"id\":\"1\",\"from\":\"13800138000\",\"text\":\"0\"}"),
        1, "a cadre's reply is kept");
    is_int_named(
        grows_by(p, SW_IN_REPLY,
                 "{\"gateway\":\"sms\",\"id\":\"2\",\"from\":\"13900139000\",\"text\":\"0\"}"),
        1, "a stranger's is, too: the county has to read it");
    for (int i = 0; i < 20; i++) {
        char body[128];

        snprintf(body, sizeof(body),
                 "{\"gateway\":\"sms\",\"id\":\"s%d\",\"from\":\"13900139000\",\"text\":\"0\"}", i);
        strangers += grows_by(p, SW_IN_REPLY, body);
    }
    is_int_named(strangers, 4, "but only a few of one phone");
    memset(garbage, 'x', sizeof(garbage) - 1);
    is_int(grows_by(p, SW_IN_EVENT, garbage), 0);
    sw_service_close(p);
    if (sw_query_open(&q, db_path, &err) != SW_OK)
        bail_out(NULL, err.text);
    is_int(sw_query_rejected(q, &(struct sw_rejected_filter){.limit = 10}, inspect_refused,
                             &longest, &err),
           SW_OK);
    ok_named(longest > 4000 && longest < 4200, "of garbage the beginning is kept");
    is_int(sw_query_counts(q, see_stranger, &rows, &err), SW_OK);
    is_int_named(rows, 16, "the others are among what was refused");
    sw_query_close(q);
    remove_database();
}

/* A gateway's response that arrives before a due tick is recorded at the engine's time. A rejected
 * input is not in the log, so it must not have moved that time. */
static void test_rejected_input_keeps_time(void)
{
    struct sw_service *p = open_with_alert();
    const struct sw_outbox_change sent = {.message = sw_str(message), .state = SW_OUT_FINAL};
    struct sw_query *q = NULL;
    struct sw_err err;
    char status[200];

    push(p, SW_IN_EVENT, "{");
    clock_now = sw_engine_next(sw_service_engine(p));
    snprintf(status, sizeof(status), "{\"message\":\"%s\",\"state\":\"accepted\"}", message);
    sw_service_outbox(p, &sent, 0, sw_str(status));
    sw_service_close(p);
    is_int(sw_query_open(&q, db_path, &err), SW_OK);
    is_int_named(check_replayed_steps(q, &err), SW_OK,
                 "the log reproduces a delivery status that follows a rejected input");
    sw_query_close(q);
    remove_database();
}

int main(void)
{
    struct ev_loop *loop = ev_default_loop(EVFLAG_AUTO);

    make_folder();
    test_rules(loop);
    test_refused(loop);
    test_bulk(loop);
    test_damaged(loop);
    test_announced_inputs(loop);
    test_quiet_snapshots(loop);
    test_first_day();
    test_strangers();
    test_rejected_input_keeps_time();
    return done_testing();
}
