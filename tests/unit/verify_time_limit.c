/* Lists stop at a time limit, but verifying, backing up and loading a county must not. An already
 * expired limit simulates a county that is too large for it. */
#include "service/store/query_internal.h"
#include "service_help.h"
#include "store_fixture.h"

enum { HOUSEHOLDS = 200 };

/* Makes a red case for each household. No cadre is registered, so no step is about a message. */
static void make_county(void)
{
    struct sw_diag diag = {0};
    const struct sw_service_conf conf = {
        .backend = &sw_backend_sqlite,
        .where = db_path,
        .hooks = {NULL, read_test_clock, claim_none, keep_message, keep_change, NULL, bail_out},
        .rules = sw_rules_compile("rules", &diag),
    };
    struct sw_service *p = open_service_with(&conf);

    push_event(p, "registry.area", "area/610999", "{\"name\":\"平川县\"}");
    for (int h = 0; h < HOUSEHOLDS; h++) {
        char subject[40];

        snprintf(subject, sizeof(subject), "household/H%d", h);
        push_event(p, "registry.household", subject, "{\"area\":\"610999\",\"kind\":\"none\"}");
        push_event(p, "house.lost", subject, "{\"cause\":\"fire\",\"damage\":\"collapsed\"}");
    }
    sw_service_close(p);
    sw_diag_free(&diag);
}

static void count_case(void *ctx, const struct sw_case_row *c)
{
    (void)c;
    ++*(int *)ctx;
}

int main(void)
{
    const struct sw_case_filter all = {.limit = HOUSEHOLDS};
    struct sw_engine *engine = NULL;
    struct sw_query *q;
    struct sw_err err;
    char copy[700];
    int64_t pos;
    int cases = 0;

    make_folder();
    make_county();
    if (sw_query_open(&q, db_path, &err) != SW_OK)
        bail_out(NULL, err.text);
    is_int(sw_query_cases(q, &all, count_case, &cases, &err), SW_OK);
    is_int(cases, HOUSEHOLDS);
    sw_query_limit(q, -1);
    is_int_named(sw_query_check_sealed(q, &err), SW_OK,
                 "verify and the check of a backup decrypt every value");
    is_int_named(sw_query_engine(q, NULL, &engine, &pos, &err), SW_OK, "a start loads every table");
    is_int_named(sw_query_cases(q, &all, count_case, &cases, &err), SW_EBUSY,
                 "a list is still stopped afterwards");
    snprintf(copy, sizeof(copy), "%s/copy.db", folder);
    is_int_named(q->backend->copy(q->reader, copy, 0, &err), SW_OK, "the copy of a restore is not");
    unlink(copy);
    sw_engine_free(engine);
    sw_query_close(q);
    return done_testing();
}
