/* Tests that the log produces the stored steps, also if the service was stopped in mid-work. */
#include "../lib/replayed_steps.h"
#include "service/store/sqlite/sqlite.h"
#include "service_help.h"
#include "store_fixture.h"
#include <ev.h>

/* Returns rules under which a water outage opens a household's case at once. */
static struct sw_ruleset *county_rules(void)
{
    return shipped_rules_with(
        "rules:\n"
        "- {rule: dry, label: 停水, level: orange, when: water.outage.this_year().exists()}\n"
        "- {rule: water_outage, enabled: false}\n");
}

static struct sw_service *open_service_in(struct ev_loop *loop)
{
    struct sw_service_conf conf = {
        .loop = loop,
        .backend = &sw_backend_sqlite,
        .where = db_path,
        .hooks = {NULL, read_test_clock, claim_none, keep_message, keep_change, NULL, bail_out},
        .rules = county_rules(),
    };

    return open_service_with(&conf);
}

static struct sw_service *open_service(void)
{
    return open_service_in(NULL);
}

static void count_case(void *count, const struct sw_case_row *c)
{
    (void)c;
    ++*(int *)count;
}

static int count_cases(void)
{
    struct sw_query *q;
    struct sw_err err;
    int n = 0;

    if (sw_query_open(&q, db_path, &err) != SW_OK ||
        sw_query_cases(q, &(struct sw_case_filter){.limit = 0}, count_case, &n, &err) != SW_OK)
        bail_out(NULL, err.text);
    sw_query_close(q);
    return n;
}

static bool is_replayed(void)
{
    struct sw_query *q = NULL;
    struct sw_err err;
    const bool is_same =
        sw_query_open(&q, db_path, &err) == SW_OK && check_replayed_steps(q, &err) == SW_OK;

    if (!is_same)
        note("%s", err.text);
    sw_query_close(q);
    return is_same;
}

/* The service stops between a village-wide event and the ticks that evaluate its households. The
 * next start does not know which ones remain and evaluates all. Replaying the log must give the
 * same steps. */
static void test_cut_off(void)
{
    struct ev_loop *loop = ev_default_loop(EVFLAG_AUTO);
    struct sw_service *p;
    char subject[40];
    char body[400];

    p = open_service();
    push_event(p, "registry.area", "area/6109", "{\"name\":\"县\"}");
    push_event(p, "registry.area", "area/610901", "{\"name\":\"东村\",\"parent\":\"6109\"}");
    push_event(p, "registry.area", "area/610902", "{\"name\":\"西村\",\"parent\":\"6109\"}");
    for (int h = 0; h < 1203; h++) { /* the last three are in the west village */
        snprintf(body, sizeof(body),
                 "{\"area\":\"%s\",\"name\":\"张三\",\"kind\":\"unstable\",\"members_n\":4}",
                 h < 1200 ? "610901" : "610902");
        snprintf(subject, sizeof(subject), "household/%04d", h);
        push_event(p, "registry.household", subject, body);
    }
    sw_service_close(p);
    p = open_service_in(loop);
    snprintf(body, sizeof(body),
             "{\"specversion\":\"1.0\",\"id\":\"w\",\"source\":\"test\",\"type\":\"water.outage\","
             "\"subject\":\"area/610902\",\"time\":\"2023-11-01T08:00:00+08:00\"}");
    push(p, SW_IN_EVENT, body);
    sw_service_close(p);
    is_int_named(count_cases(), 0, "no household was evaluated yet");
    sw_service_close(open_service());
    is_int(count_cases(), 3);
    ok_named(is_replayed(), "the log brings about the steps that are stored");
}

int main(void)
{
    make_folder();
    test_cut_off();
    return done_testing();
}
