/* Tests retention. A county runs for three years and retains events for one. The database must stop
 * growing, a start must read no more in the third year than in the second, and each start must give
 * the same state. */
#include "../lib/plain_db.h"
#include "service/store/replay.h"
#include "service_help.h"
#include "store_fixture.h"
#include <shouwang/base/date.h>

enum { HOUSEHOLDS = 40, A_DAY = 12, YEARS = 3 };

/* Returns the schema text with the retention of one event type set to a year. */
static struct sw_str shortened(struct sw_str text, const char *type, struct sw_arena *arena)
{
    struct sw_buf out = {0};
    bool is_here = false;
    struct sw_str line;

    while (sw_str_split(&text, '\n', &line)) {
        is_here = sw_str_is(sw_str_trim(line), type) || (is_here && line.n > 3 && line.p[3] == ' ');
        if (sw_str_is(line, "retention: 10y") || (is_here && sw_str_is(line, "    retention: 3y")))
            line = sw_str(line.p[0] == ' ' ? "    retention: 1y" : "retention: 1y");
        sw_buf_str(&out, line);
        sw_buf_char(&out, '\n');
    }
    return sw_buf_move(&out, arena);
}

/* Frees `rs`, and builds it again with shortened retention for that event type and for case texts.
 * Returns NULL if they do not load. */
static struct sw_ruleset *rules_that_forget(struct sw_ruleset *rs, const char *type,
                                            struct sw_diag *diag)
{
    const struct sw_bundle *b = sw_ruleset_bundle(rs);
    struct sw_arena arena = {0};
    struct sw_buf packed = {0};
    struct sw_jw w = {.out = &packed};
    struct sw_ruleset *out;

    sw_jw_object(&w);
    for (size_t i = 0; i < b->n; i++) {
        sw_jw_key_str(&w, b->file[i].name);
        sw_jw_str(&w, shortened(b->file[i].text, type, &arena));
    }
    sw_jw_end(&w);
    out = sw_ruleset_build(sw_bundle_unpack(sw_buf_view(&packed), NULL), "", diag);
    sw_buf_free(&packed);
    sw_arena_free(&arena);
    sw_ruleset_free(rs);
    return out;
}

/* The retention is rejected if a rule reads the last 425 days. */
static void test_refused(void)
{
    static const char local[] = "rules: [{rule: long_ago, label: 住过院, level: yellow,\n"
                                "         when: medical.bill.within(days(425)).exists()}]\n";
    struct sw_diag diag = {0};
    struct sw_ruleset *rules = rules_that_forget(shipped_rules_with(local), "medical.bill:", &diag);
    char *text = NULL;
    size_t n = 0;
    FILE *to = open_memstream(&text, &n);

    sw_diag_print(&diag, to);
    fclose(to);
    ok_named(rules == NULL && strstr(text, "local.yaml:") != NULL &&
                 strstr(text, "425 days back at medical.bill") != NULL,
             "rules that look further back than events are kept are refused, and say where");
    free(text);
    sw_diag_free(&diag);
}

static struct sw_service *begin(struct sw_ruleset *rules)
{
    const struct sw_service_conf conf = {
        .backend = &sw_backend_sqlite,
        .where = db_path,
        .hooks = {NULL, read_test_clock, claim_none, keep_message, keep_change, NULL, bail_out},
        .rules = rules,
    };

    return open_service_with(&conf);
}

static void register_all(struct sw_service *p)
{
    char text[500];

    push(p, SW_IN_EVENT,
         "{\"specversion\":\"1.0\",\"id\":\"a\",\"source\":\"t\",\"type\":\"registry.area\","
         "\"subject\":\"area/610999\",\"data\":{\"name\":\"平川县\"}}");
    for (int h = 0; h < HOUSEHOLDS; h++) {
        snprintf(text, sizeof(text),
                 "{\"specversion\":\"1.0\",\"id\":\"h%d\",\"source\":\"t\",\"type\":\"registry."
                 "household\",\"subject\":\"household/H%d\",\"data\":{\"area\":\"610999\",\"kind\":"
                 "\"none\",\"members_n\":3}}",
                 h, h);
        push(p, SW_IN_EVENT, text);
        snprintf(text, sizeof(text),
                 "{\"specversion\":\"1.0\",\"id\":\"p%d\",\"source\":\"t\",\"type\":\"registry."
                 "person\",\"subject\":\"person/P%d\",\"data\":{\"household\":\"H%d\"}}",
                 h, h, h);
        push(p, SW_IN_EVENT, text);
    }
}

static void live(struct sw_service *p, int days, uint32_t *serial)
{
    char text[500];

    for (int d = 0; d < days; d++) {
        for (int i = 0; i < A_DAY; i++, ++*serial) {
            uint32_t h = *serial % HOUSEHOLDS;

            snprintf(
                text, sizeof(text),
                "{\"specversion\":\"1.0\",\"id\":\"b%u\",\"source\":\"t\",\"type\":\"edu.aid\","
                "\"subject\":\"household/H%u\",\"data\":{\"person\":\"P%u\","
                "\"amount\":%u.5}}",
                *serial, h, h, *serial % 97);
            push(p, SW_IN_EVENT, text);
        }
        clock_now += 86400 * SW_SECOND - A_DAY * SW_SECOND;
        while (sw_service_pass_time(p)) {}
    }
}

static void audit(struct sw_service *p, const char *kind)
{
    char text[200];

    snprintf(text, sizeof(text),
             "{\"specversion\":\"1.0\",\"id\":\"t\",\"source\":\"pages\",\"type\":\"page.%s\","
             "\"subject\":\"case/100\",\"data\":{\"by\":\"C1\"}}",
             kind);
    push(p, SW_IN_EVENT, text);
}

/* Changes two families' incomes. The first is monitored, so its case stays open. */
static void change_incomes(struct sw_service *p)
{
    char text[200];

    push(p, SW_IN_EVENT,
         "{\"specversion\":\"1.0\",\"id\":\"m\",\"source\":\"t\",\"type\":\"registry.household\","
         "\"subject\":\"household/H1\",\"data\":{\"monitored\":true}}");
    for (int h = 1; h <= 2; h++) {
        snprintf(text, sizeof(text),
                 "{\"specversion\":\"1.0\",\"id\":\"income%d\",\"source\":\"t\",\"data\":{\"income_"
                 "12m\":"
                 "9100%d},\"type\":\"registry.household\",\"subject\":\"household/H%d\"}",
                 h, h, h);
        push(p, SW_IN_EVENT, text);
    }
}

static int64_t ask(const char *sql)
{
    struct sw_db db;
    int64_t out = -1;

    if (plain_open_views(&db, db_path, NULL, NULL) == SW_OK)
        (void)sw_db_query_int(&db, sql, &out, NULL);
    sw_db_close(&db);
    return out;
}

static void test_standby(struct sw_service *p, uint32_t *serial)
{
    struct sw_err err;
    struct sw_replay r = {.err = &err};

    is_int(sw_query_open(&r.q, db_path, &err), SW_OK);
    is_int(sw_replay_follow(&r, NULL), SW_OK);
    live(p, 31, serial);
    is_int(sw_replay_follow(&r, NULL), SW_OK);
    is_int(sw_replay_county(&r, NULL), SW_OK);
    ok_named(sw_engine_digest(r.engine) == sw_engine_digest(sw_service_engine(p)),
             "purged events leave a standby's memory too");
    sw_engine_free(r.engine);
    sw_query_close(r.q);
}

int main(void)
{
    struct sw_diag diag = {0};
    struct sw_ruleset *rules = rules_that_forget(shipped_rules(), "edu.aid:", &diag);
    int64_t bytes[YEARS];
    int64_t rows[YEARS];
    uint32_t serial = 0;
    struct sw_service *p;
    bool same = true;

    sw_diag_print(&diag, stdout);
    sw_diag_free(&diag);
    if (rules == NULL)
        bail_out(NULL, "the rules do not load");
    test_refused();
    make_folder();
    p = begin(sw_ruleset_ref(rules));
    register_all(p);
    audit(p, "viewed");
    audit(p, "logout");
    change_incomes(p);
    live(p, 100, &serial);
    for (int y = 0; y < YEARS; y++) {
        uint64_t digest;

        live(p, 366, &serial);
        digest = sw_engine_digest(sw_service_engine(p));
        sw_service_close(p);
        bytes[y] = ask("SELECT page_count * page_size FROM pragma_page_count, pragma_page_size");
        rows[y] = ask("SELECT count(*) FROM event");
        note("year %d: %lld rows, %lld KiB", y + 1, (long long)rows[y], (long long)bytes[y] / 1024);
        p = begin(sw_ruleset_ref(rules));
        same &= digest == sw_engine_digest(sw_service_engine(p));
    }
    test_standby(p, &serial);
    sw_service_close(p);
    sw_ruleset_free(rules);
    ok_named(rows[1] > A_DAY * 366 && rows[2] <= rows[1] + rows[1] / 50,
             "a start reads no more than a year before");
    ok_named(bytes[2] <= bytes[1] + bytes[1] / 50, "the file stops growing");
    ok_named(same, "what is read back is the county that lived on");
    is_int_named(
        ask("SELECT group_concat(kind) = 'logout' FROM audit_record WHERE data NOT LIKE '%H1%'"), 1,
        "looks and changes go with the cases, a logout stays");
    is_int_named(ask("SELECT count(*) FROM audit_record WHERE data LIKE '%91001%'"), 1,
                 "a change stays as long as the case that shows it");
    is_int(ask("SELECT count(*) FROM event WHERE body LIKE '%page.viewed%'"), 0);
    return done_testing();
}
