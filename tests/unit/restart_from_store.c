/* Applies random inputs (people, places, rules, storms, replies, dead phones, outages)
 * and checks that an engine restarted from the store alone behaves like an uninterrupted one.
 * SEED=n repeats a run, and INPUTS=n makes it longer. */
#include "../lib/tap.h"
#include "core/engine/notify/notify.h"
#include "core/engine/notify/storms/storms.h"
#include "year_restart.h"
#include <shouwang/base/mem.h>
#include <stdarg.h>

enum {
    LEVEL = 3 /* index of a ruleset that is never replaced once active */,
    HOUSEHOLDS = 60,
    CADRES = 8,
    RULES = 7,
    INPUTS = 1500,
    START_ONCE_IN = 25,
    LATELY = 64
};

struct simulation {
    struct tap_random dice;
    struct sw_engine *e;
    struct sw_effects fx;
    struct books books;
    struct again again;
    struct sw_ruleset *rules[RULES];
    char sent[LATELY][32]; /* ids of recent messages */
    sw_time now;
    int64_t seq;
    uint32_t serial, accepted, n_sent;
};

/* ---- inputs ------------------------------------------------------------------------------- */

static bool apply(struct simulation *l, enum sw_input_kind kind, sw_time now, struct sw_str body)
{
    struct sw_input in = {l->seq + 1, now, kind, body};
    enum sw_refusal why;
    struct sw_err err = {.code = SW_OK};
    bool good = sw_engine_apply(l->e, &in, &l->fx, &why, &err) == SW_VERDICT_ACCEPTED;

    if (good) {
        l->seq++;
        l->accepted++;
        books_write(&l->books, l->e, &in, &l->fx);
        again_take(&l->again, l->e, &in, &l->fx);
    }
    for (size_t i = 0; i < l->fx.messages.n; i++)
        snprintf(l->sent[l->n_sent++ % LATELY], sizeof(l->sent[0]), "%.*s",
                 SW_STR_ARG(l->fx.messages.at[i].id));
    sw_effects_reset(&l->fx);
    return good;
}

static void pass(struct simulation *l, sw_time length)
{
    char text[SW_RFC3339_SIZE];
    sw_time next;

    l->now += length;
    while ((next = sw_engine_next(l->e)) <= l->now) {
        /* The ticks of an outage arrive only afterwards, when the daemon catches up. */
        const sw_time at = l->e->ctx.outage ? l->now : next;

        apply(l, SW_IN_TICK, at > l->e->ctx.received ? at : l->e->ctx.received,
              sw_engine_tick(l->e, next, text));
    }
}

static void give(struct simulation *l, enum sw_input_kind kind, const char *body)
{
    pass(l, SW_SECOND);
    apply(l, kind, l->now, sw_str(body));
}

__attribute__((format(printf, 4, 5))) static void say(struct simulation *l, const char *type,
                                                      const char *subject, const char *data, ...)
{
    char text[400];
    char body[800];
    va_list args;

    va_start(args, data);
    vsnprintf(text, sizeof(text), data, args);
    va_end(args);
    snprintf(body, sizeof(body),
             "{\"specversion\":\"1.0\",\"id\":\"%u\",\"source\":\"t\",\"type\":\"%s\","
             "\"subject\":\"%s\",%s}",
             ++l->serial, type, subject, text);
    give(l, SW_IN_EVENT, body);
}

static uint32_t below(struct simulation *l, uint32_t n)
{
    return (uint32_t)tap_below(&l->dice, n);
}

static const char *named(char out[40], const char *kind, uint32_t n)
{
    snprintf(out, 40, "%s%u", kind, n);
    return out;
}

static const char *village(uint32_t i)
{
    static const char *const codes[] = {"610999101201", "610999101202", "610999102201"};

    return codes[i % SW_COUNTOF(codes)];
}

/* ---- events ------------------------------------------------------------------------------- */

static void bill(struct simulation *l)
{
    char h[40];
    uint32_t i = below(l, HOUSEHOLDS + 5); /* some are not registered yet */

    say(l, "medical.bill", named(h, "household/H", i),
        "\"data\":{\"person\":\"P%u\",\"kind\":\"inpatient\",\"self_paid\":%u}", i,
        below(l, 4) * 9000 + below(l, 3000));
}

static void take_back(struct simulation *l)
{
    char h[40];
    uint32_t i = below(l, HOUSEHOLDS);

    say(l, "edu.fee", named(h, "household/H", i), "\"data\":{\"person\":\"P%u\",\"self_paid\":%u}",
        i, 9000 + below(l, 9000));
    pass(l, (sw_time)below(l, 90000) * SW_SECOND);
    say(l, "edu.fee", h, "\"reverses\":\"%u\"", l->serial);
}

static void lose(struct simulation *l)
{
    static const char *const types[] = {"work.lost", "work.hired", "health.severe"};
    static const char *const data[] = {",\"reason\":\"cut\"", "", ",\"illness\":\"cancer\""};
    char h[40];
    uint32_t i = below(l, HOUSEHOLDS);
    uint32_t k = below(l, SW_COUNTOF(types));

    say(l, types[k], named(h, "household/H", i), "\"data\":{\"person\":\"P%u\"%s}", i, data[k]);
}

static void hail(struct simulation *l)
{
    char a[40];

    snprintf(a, sizeof(a), "area/%s", village(below(l, 3)));
    say(l, "disaster.hail", a, "\"data\":{\"severity\":%u}", 1 + below(l, 5));
}

static void loss(struct simulation *l)
{
    char h[40];

    say(l, "disaster.loss", named(h, "household/H", below(l, HOUSEHOLDS)),
        "\"data\":{\"kind\":\"hail\",\"loss\":%u}", 1000 + below(l, 50000));
}

/* ---- the register ------------------------------------------------------------------------- */

static void register_household(struct simulation *l, uint32_t i)
{
    static const char *const kinds[] = {"none", "unstable", "out"};
    char id[40];

    say(l, "registry.household", named(id, "household/H", i),
        "\"data\":{\"area\":\"%s\",\"name\":\"张三\",\"kind\":\"%s\",\"members_n\":4,"
        "\"income_12m\":80000}",
        village(below(l, 3)), kinds[i % SW_COUNTOF(kinds)]);
    say(l, "registry.person", named(id, "person/P", i), "\"data\":{\"household\":\"H%u\"}", i);
}

static void come(struct simulation *l)
{
    register_household(l, below(l, HOUSEHOLDS + 5));
}

static void join(struct simulation *l)
{
    char id[40];

    say(l, "registry.household", named(id, "household/H", below(l, HOUSEHOLDS)),
        "\"data\":{\"into\":\"H%u\"}", below(l, HOUSEHOLDS));
}

static void move(struct simulation *l)
{
    char id[40];

    say(l, "registry.person", named(id, "person/P", below(l, HOUSEHOLDS)),
        "\"data\":{\"household\":\"H%u\"}", below(l, HOUSEHOLDS));
}

static void assign(struct simulation *l)
{
    char id[40];
    uint32_t i = below(l, HOUSEHOLDS);

    say(l, "registry.assignment", named(id, "assignment/A", i),
        "\"data\":{\"household\":\"H%u\",\"cadre\":\"C%u\"}", i, below(l, CADRES));
}

static void change_phone(struct simulation *l)
{
    char id[40];

    say(l, "registry.cadre", named(id, "cadre/C", below(l, CADRES)),
        "\"data\":{\"name\":\"王干部\",\"phone\":\"1380013800%u\"}", below(l, CADRES));
}

static void leave(struct simulation *l)
{
    char id[40];
    char from[SW_DATE_SIZE];
    char until[SW_DATE_SIZE];
    sw_day day = l->e->today + (sw_day)below(l, 3);

    sw_date_format(day, from);
    sw_date_format(day + (sw_day)below(l, 9), until);
    say(l, "registry.absence", named(id, "absence/L", below(l, 5)),
        "\"data\":{\"cadre\":\"C%u\",\"from\":\"%s\",\"until\":\"%s\",\"stand_in\":\"C%u\"}",
        below(l, CADRES), from, until, below(l, CADRES));
}

static void recode(struct simulation *l)
{
    char id[40];
    char from[SW_DATE_SIZE];
    uint32_t n = below(l, 3);

    if (below(l, 6) != 0)
        return;
    snprintf(id, sizeof(id), "area/6109991035%02u", n);
    say(l, "registry.area", id, "\"data\":{\"name\":\"新村\",\"replaces\":\"%s\",\"from\":\"%s\"}",
        village(n), sw_date_format(l->e->today + (sw_day)below(l, 9), from));
}

/* ---- actions and replies ------------------------------------------------------------------ */

static uint32_t some_case(struct simulation *l)
{
    const struct sw_engine *e = l->e;

    if (sw_open_count(e) == 0 || below(l, 8) == 0)
        return 100 + below(l, sw_case_count(e) + 1);
    return sw_case_number(e, sw_open_index(e, below(l, sw_open_count(e))));
}

static void answer(struct simulation *l)
{
    static const char *const texts[] = {"1", "2", "31",       "4",    "5 临时救助", "6 已稳定",
                                        "7", "9", "3 已走访", "8 不", "好的",       "0"};
    char body[300];
    char number[16] = "";

    if (below(l, 6) != 0)
        snprintf(number, sizeof(number), "%u ", some_case(l));
    snprintf(body, sizeof(body),
             "{\"gateway\":\"sms\",\"id\":\"r%u\",\"from\":\"1380013800%u\",\"text\":\"%s%s\"}",
             ++l->serial, below(l, CADRES), number, texts[below(l, SW_COUNTOF(texts))]);
    give(l, SW_IN_REPLY, body);
}

static void act(struct simulation *l)
{
    static const char *const acts[] = {
        "acknowledged", "needs_help", "applied",   "agreed",  "green",  "papers",      "proposed",
        "disagreed",    "not_true",   "passed_up", "measure", "helped", "contradicted"};
    char id[40];

    say(l, "case.act", named(id, "case/", some_case(l)),
        "\"data\":{\"act\":\"%s\",\"by\":\"C%u\",\"reason\":\"看过了\",\"measure\":\"relief\"}",
        acts[below(l, SW_COUNTOF(acts))], below(l, CADRES));
}

static void report_status(struct simulation *l)
{
    static const char *const states[] = {"failed",  "failed",   "failed",
                                         "expired", "rejected", "delivered"};
    uint32_t n = l->n_sent < LATELY ? l->n_sent : LATELY;
    char body[200];

    if (n == 0)
        return;
    snprintf(body, sizeof(body), "{\"message\":\"%s\",\"state\":\"%s\",\"detail\":\"空号\"}",
             l->sent[below(l, n)], states[below(l, SW_COUNTOF(states))]);
    give(l, SW_IN_DELIVERY_REPORT, body);
}

static void free_storm(struct simulation *l)
{
    char id[40];

    if (sw_n_storms(l->e) > 0)
        say(l, "storm.release", named(id, "storm/", sw_n_storms(l->e)),
            "\"data\":{\"by\":\"李\",\"reason\":\"是\"}");
}

/* ---- the county --------------------------------------------------------------------------- */

static void change_rules(struct simulation *l)
{
    struct sw_ruleset *rs = l->rules[below(l, RULES)];

    if (below(l, 3) != 0 || rs == l->e->rules || l->e->rules == l->rules[LEVEL])
        return;
    sw_engine_set_rules(l->e, sw_ruleset_ref(rs));
    give(l, SW_IN_RULES, sw_ruleset_digest(rs));
}

static void stand_still(struct simulation *l)
{
    enum sw_input_kind kind = below(l, 3) == 0 ? SW_IN_BACKFILL : SW_IN_OUTAGE;
    bool is = kind == SW_IN_BACKFILL ? l->e->ctx.backfill : l->e->ctx.outage;

    give(l, kind, !is ? "begin" : "end");
}

static void hear_of(struct simulation *l)
{
    static const char *const feeds[] = {"医保局", "人社局", "民政局"};
    char id[40];

    snprintf(id, sizeof(id), "feed/%s", feeds[below(l, 3)]);
    if (below(l, 2) == 0)
        say(l, "feed.heartbeat", id, "\"data\":{}");
    else
        say(l, "feed.batch.closed", id, "\"data\":{\"rows\":%u}", below(l, 50));
}

static void wait(struct simulation *l)
{
    static const uint32_t minutes[] = {1, 10, 40, 300, 800, 1440, 3000, 20000};

    pass(l, (sw_time)minutes[below(l, SW_COUNTOF(minutes))] * 60 * SW_SECOND);
}

static const struct {
    void (*run)(struct simulation *l);
    uint32_t often;
} befalls[] = {
    {bill, 20},      {take_back, 3},    {lose, 4},        {hail, 1},    {loss, 5},
    {come, 2},       {join, 1},         {move, 1},        {assign, 2},  {change_phone, 1},
    {leave, 2},      {recode, 1},       {answer, 15},     {act, 15},    {report_status, 10},
    {free_storm, 2}, {change_rules, 2}, {stand_still, 1}, {hear_of, 2}, {wait, 12},
};

static void befall(struct simulation *l)
{
    uint32_t all = 0;
    uint32_t at;
    size_t i = 0;

    for (size_t k = 0; k < SW_COUNTOF(befalls); k++)
        all += befalls[k].often;
    for (at = below(l, all); at >= befalls[i].often; i++)
        at -= befalls[i].often;
    befalls[i].run(l);
}

/* ---- rules -------------------------------------------------------------------------------- */

/* The county's own rules add a fixed line for bills, and cases of households for hail. The second
 * waits before it holds and outlasts its condition, so that both states must survive a restart. */
static const char local_rules[] =
    "params: {bill_line: {label: 自付线, unit: 元, value: 20000, min: 1000, max: 50000}}\n"
    "rules:\n"
    "- {rule: year_of_bills, label: 自付过线, category: health, level: orange,\n"
    "   when: medical.bill.this_year().sum(self_paid) >= p.bill_line}\n"
    "- {rule: hail_on_land, label: 冰雹, category: disaster, score: 20, for: 2d, keep: 30d,\n"
    "   when: disaster.hail.within(days(30)).exists(severity >= 3)}\n";

/* Each variant is those and the shipped rules, with one word replaced everywhere. */
static const char *const words[RULES][2] = {
    {"平川县防返贫", "平川县防返贫"},
    {"year_of_bills", "bills_of_year"},
    {"自付线, unit: 元, value: 20000", "自付线, unit: 元, value: 2000"},
    {"orange", "amber"},
    {"visited", "seen"},
    {"民政局", "民政"},
    {"一般\n    owner", "普通\n    owner"},
};

static void put_replaced(struct sw_buf *out, struct sw_str text, const char *const word[2])
{
    size_t n = strlen(word[0]);
    const char *at;

    while ((at = memmem(text.p, text.n, word[0], n)) != NULL) {
        sw_buf_put(out, text.p, (size_t)(at - text.p));
        sw_buf_put(out, word[1], strlen(word[1]));
        text = sw_str_sub(text, (size_t)(at - text.p) + n, SIZE_MAX);
    }
    sw_buf_put(out, text.p, text.n);
}

static struct sw_ruleset *make_rules(const struct sw_ruleset *shipped, const char *const word[2])
{
    const struct sw_bundle *b = sw_ruleset_bundle(shipped);
    struct sw_buf packed = {0};
    struct sw_jw w = {.out = &packed};
    struct sw_diag diag = {0};
    struct sw_ruleset *rs;

    sw_jw_object(&w);
    for (size_t i = 0; i < b->n; i++) {
        struct sw_buf text = {0};

        put_replaced(&text, b->file[i].text, word);
        sw_jw_key_str(&w, b->file[i].name);
        sw_jw_str(&w, sw_buf_view(&text));
        sw_buf_free(&text);
    }
    sw_jw_end(&w);
    rs = sw_ruleset_build(sw_bundle_unpack(sw_buf_view(&packed), NULL), "", &diag);
    if (rs == NULL) {
        sw_diag_print(&diag, stdout);
        bail_out(NULL, word[1]);
    }
    sw_diag_free(&diag);
    sw_buf_free(&packed);
    return rs;
}

/* ---- the test ----------------------------------------------------------------------------- */

static void begin(struct simulation *l)
{
    struct sw_ruleset *rules = shipped_rules_with(local_rules);
    char id[40];

    for (size_t i = 0; i < RULES; i++)
        l->rules[i] = make_rules(rules, words[i]);
    sw_ruleset_free(rules);
    books_open(&l->books);
    l->now = INT64_C(1772413200) * SW_SECOND; /* 2026-03-02, nine in the morning */
    l->e = sw_engine_new(l->books.lease.key, sw_ruleset_ref(l->rules[0]));
    sw_engine_set_rules(l->e, sw_ruleset_ref(l->rules[0]));
    apply(l, SW_IN_RULES, l->now, sw_str(sw_ruleset_digest(l->rules[0])));
    apply(l, SW_IN_TICK, l->now, SW_STR("2026-03-02"));
    say(l, "registry.area", "area/610999000000", "\"data\":{\"name\":\"平川县\"}");
    say(l, "registry.area", "area/610999101000", "\"data\":{\"name\":\"大溪镇\"}");
    say(l, "registry.area", "area/610999102000", "\"data\":{\"name\":\"青山镇\"}");
    for (uint32_t i = 0; i < 3; i++) {
        snprintf(id, sizeof(id), "area/%s", village(i));
        say(l, "registry.area", id, "\"data\":{\"name\":\"村%u\"}", i);
    }
    for (uint32_t i = 0; i < CADRES; i++)
        say(l, "registry.cadre", named(id, "cadre/C", i),
            "\"data\":{\"name\":\"干部%u\",\"phone\":\"1380013800%u\"}", i, i);
    for (uint32_t i = 0; i < 4; i++) {
        say(l, "registry.team", named(id, "team/T", i),
            "\"data\":{\"name\":\"队\",\"leader\":\"C%u\"%s}", i,
            i == 1 ? ",\"gateway\":\"wecom\"" : "");
        say(l, "registry.assignment", named(id, "assignment/T", i),
            "\"data\":{\"area\":\"%s\",\"team\":\"T%u\"}", i == 3 ? "610999000000" : village(i), i);
    }
    for (uint32_t i = 0; i < HOUSEHOLDS; i++)
        register_household(l, i);
    for (uint32_t i = 0; i < HOUSEHOLDS; i++)
        assign(l);
}

/* Releases a large storm, and keeps restarting while its messages are queued. */
static void restart_with_send_queue(struct simulation *l)
{
    char id[40];

    for (uint32_t i = 1000; i < 2200; i++) {
        register_household(l, i);
        say(l, "medical.bill", named(id, "household/H", i),
            "\"data\":{\"person\":\"P%u\",\"kind\":\"inpatient\",\"self_paid\":90000}", i);
    }
    say(l, "storm.release", "storm/1", "\"data\":{\"by\":\"李\",\"reason\":\"是\"}");
    ok_named(sw_notices_are_queued(l->e), "the storm's messages wait in the send queue");
    while (sw_notices_are_queued(l->e)) {
        again_load(&l->again);
        l->again.differs += sw_engine_digest(l->again.e) != sw_engine_digest(l->e);
        apply(l, SW_IN_OUTAGE, l->now, SW_STR("restart"));
    }
}

static void finish(struct simulation *l)
{
    again_end(&l->again);
    sw_backend_sqlite.close(l->books.handle);
    free(l->books.at);
    sw_engine_free(l->e);
    sw_effects_free(&l->fx);
    for (size_t i = 0; i < RULES; i++)
        sw_ruleset_free(l->rules[i]);
}

int main(void)
{
    struct simulation l = {.dice = tap_seed()};
    const char *inputs = getenv("INPUTS");
    int n = inputs == NULL ? INPUTS : atoi(inputs);

    begin(&l);
    for (int i = 0; i < n; i++) {
        befall(&l);
        if (below(&l, START_ONCE_IN) == 0)
            again_start(&l.again, l.e);
    }
    note("%u inputs, %u cases, %u storms, %u messages", l.accepted, sw_case_count(l.e),
         sw_n_storms(l.e), l.n_sent);
    finish(&l);
    remove_folder();
    l = (struct simulation){.dice = l.dice};
    begin(&l);
    restart_with_send_queue(&l);
    finish(&l);
    return done_testing();
}
