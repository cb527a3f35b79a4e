/* Tests work that grows with the county. The end of a backfill proceeds in slices and survives a
 * crash between them. Inputs go on while an erasure is prepared, and it loses nothing if it fails.
 * A large county's change of rules leaves the loop running too. */
#include "base/os/clock.h"
#include "service/store/erasure.h"
#include "service/store/query.h"
#include "service_help.h"
#include "store_fixture.h"
#include <ev.h>
#include <semaphore.h>
#include <sys/wait.h>

enum { HOUSEHOLDS = 23, LARGE_COUNTY = 4100, TOKEN = 7 };

static sem_t may_erase;
static bool fails_erasure; /* after the old engine and its snapshot are gone */
static int commits_before_crash = -1;
static const struct sw_store_erasure *erasure;
static int acks, resumes;
static enum sw_ack_kind last_ack;
static uint64_t changed;
static char message[32]; /* the id of an unsent message */

static enum sw_code check_and_fail(void *ctx, void *reader, struct sw_err *err)
{
    (void)erasure->check(ctx, reader, err);
    return sw_fail(err, SW_EINVALID, "failed on purpose");
}

static enum sw_code commit(void *handle, const struct sw_commit *c, struct sw_err *err)
{
    struct sw_commit copy = *c;
    struct sw_store_erasure failing;

    if (commits_before_crash-- == 0)
        _exit(0);
    if (c->erasure != NULL)
        sem_wait(&may_erase);
    if (c->erasure != NULL && fails_erasure) {
        erasure = c->erasure;
        failing = *erasure;
        failing.check = check_and_fail;
        copy.erasure = &failing;
    }
    return sw_backend_sqlite.commit(handle, &copy, err);
}

static void on_ack(void *ctx, uint64_t token, const struct sw_ack *ack)
{
    (void)ctx;
    (void)token;
    acks++;
    last_ack = ack->kind;
}

static void on_resume(void *ctx)
{
    (void)ctx;
    resumes++;
}

static void on_changed(void *ctx, uint64_t token)
{
    (void)ctx;
    changed = token;
}

static void on_message(void *ctx, const struct sw_outbox_row *m, bool claimed)
{
    (void)ctx;
    (void)claimed;
    snprintf(message, sizeof(message), "%.*s", SW_STR_ARG(m->message.id));
}

static const struct sw_source source = {"test", NULL, on_ack, on_resume};
static char snapshot[sizeof(db_path) + 16];

static struct sw_service *open_service(struct ev_loop *loop, struct sw_ruleset *rules)
{
    static struct sw_backend backend;
    const struct sw_service_conf conf = {
        .loop = loop,
        .backend = &backend,
        .where = db_path,
        .snapshot = snapshot,
        .hooks = {NULL, read_test_clock, claim_none, on_message, on_changed, NULL, bail_out},
        .rules = rules,
    };

    backend = sw_backend_sqlite;
    backend.commit = commit;
    return open_service_with(&conf);
}

/* ---- the end of a backfill ---------------------------------------------------------------- */

static void make_county_in_setup(void)
{
    struct sw_service *p = open_service(NULL, shipped_rules());
    char subject[32];

    push_event(p, "setup.begin", "setup/county", "{\"by\":\"setup\",\"reason\":\"启用\"}");
    push_event(p, "registry.area", "area/610999000000", "{\"name\":\"县\"}");
    push_event(p, "registry.cadre", "cadre/C", "{\"name\":\"王\",\"phone\":\"13800138000\"}");
    push_event(p, "registry.team", "team/T", "{\"name\":\"专班\",\"leader\":\"C\"}");
    push_event(p, "registry.assignment", "assignment/A",
               "{\"area\":\"610999000000\",\"team\":\"T\"}");
    for (int i = 0; i <= HOUSEHOLDS; i++) {
        snprintf(subject, sizeof(subject), "household/H%d", i);
        push_event(p, "registry.household", subject,
                   "{\"area\":\"610999000000\",\"kind\":\"unstable\",\"house_lived\":true}");
        if (i > 0)
            push_event(p, "house.inspect", subject, "{\"grade\":\"C\"}");
    }
    sw_service_close(p);
}

static void count_if_held(void *count, const struct sw_step_row *s)
{
    *(int *)count += sw_str_is(s->kind, "held");
}

static int count_held(void)
{
    struct sw_query *q = NULL;
    struct sw_err err;
    int n = 0;

    if (sw_query_open(&q, db_path, &err) != SW_OK ||
        sw_query_all_steps(q, count_if_held, &n, &err) != SW_OK)
        bail_out(NULL, err.text);
    sw_query_close(q);
    return n;
}

static void test_end_of_backfill(void)
{
    pid_t child;

    make_county_in_setup();
    fflush(stdout);
    child = fork();
    if (child == 0) {
        struct sw_service *p = open_service(NULL, NULL);

        commits_before_crash = 2;
        push_event(p, "setup.finish", "setup/county", "{\"by\":\"setup\",\"reason\":\"启用\"}");
        while (sw_service_pass_time(p)) {}
        _exit(1);
    }
    waitpid(child, NULL, 0);
    ok_named(count_held() > 0 && count_held() < HOUSEHOLDS, "two commits start only some cases");
    clock_now += 7200 * SW_SECOND;
    sw_service_close(open_service(NULL, NULL));
    is_int_named(count_held(), HOUSEHOLDS, "after a crash, each case joins the storm once");
}

/* ---- slow days in a backfill -------------------------------------------------------------- */

/* Replaces libev's function, so that each reading can seem to end the loop's turn. */
static double seconds_per_reading;

ev_tstamp ev_time(void)
{
    static double skipped;

    skipped += seconds_per_reading;
    return (double)sw_realtime() / SW_SECOND + skipped;
}

static bool push_past(struct sw_service *p, const char *day, bool more)
{
    char text[300];

    snprintf(
        text, sizeof(text),
        "{\"specversion\":\"1.0\",\"id\":\"%s\",\"source\":\"test\",\"type\":\"registry.area\","
        "\"subject\":\"area/610999000000\",\"time\":\"%sT09:00:00Z\",\"data\":{\"name\":\"县\"}}",
        day, day);
    return sw_service_push(p, &(struct sw_offer){.source = &source,
                                                 .kind = SW_IN_EVENT,
                                                 .body = sw_str(text),
                                                 .backfill = true,
                                                 .more = more});
}

static void test_slow_days(struct ev_loop *loop)
{
    struct sw_service *p = open_service(loop, shipped_rules());

    for (acks = 0; !push_past(p, "2020-01-01", false);)
        ev_run(loop, EVRUN_NOWAIT);
    while (acks == 0)
        ev_run(loop, EVRUN_ONCE);
    ok(push_past(p, "2020-01-01", true));
    resumes = 0;
    seconds_per_reading = 1;
    ok_named(!push_past(p, "2020-01-09", true), "slow days turn the sender of a backfill away");
    seconds_per_reading = 0;
    sw_service_pass_time(p);
    is_int_named(resumes, 1, "it goes on in the next turn, without a commit");
    sw_service_close(p);
    unlink(snapshot);
    remove_database();
}

/* ---- an erasure --------------------------------------------------------------------------- */

static void test_erasure(struct ev_loop *loop, bool fails)
{
    const struct sw_offer order = {
        .source = &source,
        .kind = SW_IN_EVENT,
        .body = SW_STR("{\"specversion\":\"1.0\",\"id\":\"x\",\"source\":\"test\","
                       "\"type\":\"person.erase\",\"subject\":\"household/H0\","
                       "\"data\":{\"by\":\"孙\",\"reason\":\"申请\"}}")};
    struct sw_service *p = open_service(loop, NULL);
    const struct sw_outbox_change change = {.message = sw_str(message), .state = SW_OUT_PENDING};
    struct sw_engine_counts counts;

    fails_erasure = fails;
    acks = resumes = 0;
    changed = 0;
    ok(sw_service_push(p, &order));
    while (!sw_service_is_rebuilding(p))
        ev_run(loop, EVRUN_NOWAIT);
    ok_named(!sw_service_push(p, &order), "inputs wait while an erasure is committed");
    sw_service_outbox(p, &change, TOKEN, SW_STR(""));
    ev_run(loop, EVRUN_NOWAIT);
    ok_named(acks + resumes == 0 && changed == 0, "the loop runs while the writer is erasing");
    sem_post(&may_erase);
    while (changed != TOKEN)
        ev_run(loop, EVRUN_ONCE);
    ok_named(acks == 1 && resumes == 1, "afterwards the order is answered, and senders resume");
    is_int(last_ack, fails ? SW_ACK_REFUSED : SW_ACK_STORED);
    is_int(sw_registry_household(sw_engine_registry(sw_service_engine(p)), SW_STR("H0")) != SW_NONE,
           fails);
    sw_engine_count(sw_service_engine(p), &counts);
    is_int_named(counts.open_cases, HOUSEHOLDS, "the rest of the county is back");
    sw_service_close(p);
}

/* ---- a change of rules -------------------------------------------------------------------- */

static void settle(struct ev_loop *loop, struct sw_service *p)
{
    struct sw_service_counts counts;

    do {
        sw_service_pass_time(p);
        ev_run(loop, EVRUN_NOWAIT);
        sw_service_count(p, &counts);
    } while (counts.waiting > 0 || sw_engine_next(sw_service_engine(p)) <= clock_now);
}

static void test_change_of_rules(struct ev_loop *loop)
{
    struct sw_service *p = open_service(loop, NULL);
    struct sw_ruleset *other = shipped_rules_with("rules: [{rule: absence, enabled: false}]\n");
    char subject[32];
    uint64_t digest;

    for (int i = 0; i < LARGE_COUNTY; i++) {
        if (i % 200 == 0)
            settle(loop, p);
        snprintf(subject, sizeof(subject), "household/L%d", i);
        push_event(p, "registry.household", subject, "{\"area\":\"610999000000\"}");
        clock_now -= SW_SECOND; /* no timer may come due and delay the next event */
    }
    acks = resumes = 0;
    changed = 0;
    ok(sw_service_activate(p, other, NULL, &source));
    sw_service_pass_time(p);
    ok_named(sw_engine_rules(sw_service_engine(p)) != other, "the loop does not apply the rules");
    ok_named(!sw_service_push(p, &(struct sw_offer){.source = &source, .kind = SW_IN_EVENT}),
             "no input overtakes them");
    clock_now += 86400 * SW_SECOND; /* midnight comes before the writer is free */
    while (acks == 0 && !sw_service_is_rebuilding(p))
        ev_run(loop, EVRUN_NOWAIT);
    ok(!sw_service_is_reading_log(p));
    sw_service_outbox(
        p, &(struct sw_outbox_change){.message = sw_str(message), .state = SW_OUT_PENDING}, TOKEN,
        SW_STR(""));
    settle(loop, p);
    ok_named(acks == 1 && resumes == 1 && changed == TOKEN, "everything that waited is answered");
    ok(sw_engine_rules(sw_service_engine(p)) == other);
    digest = sw_engine_digest(sw_service_engine(p));
    sw_service_close(p);
    unlink(snapshot);
    p = open_service(NULL, NULL);
    ok_named(sw_engine_digest(sw_service_engine(p)) == digest, "the database has the same county");
    sw_service_close(p);
}

int main(int argc, char **argv)
{
    if (argc == 2 && strcmp(argv[1], "--prepare") == 0)
        return sw_prepare_main();
    make_folder();
    snprintf(snapshot, sizeof(snapshot), "%s.snapshot", db_path);
    sem_init(&may_erase, 0, 0);
    test_end_of_backfill();
    test_erasure(ev_default_loop(EVFLAG_AUTO), true);
    test_erasure(ev_default_loop(EVFLAG_AUTO), false);
    test_change_of_rules(ev_default_loop(EVFLAG_AUTO));
    unlink(snapshot);
    remove_database();
    test_slow_days(ev_default_loop(EVFLAG_AUTO));
    return done_testing();
}
