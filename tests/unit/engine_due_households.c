/* Tests many households that are due on the same day. They are spread over several ticks, those
 * whose level is unchanged cause no output, and a restart between two ticks changes nothing.
 * The retraction of a large import is spread in the same way. Points that such an evaluation
 * computes again are not saved. */
#include "../lib/tap.h"
#include "core/engine/cases/cases.h"
#include "core/engine/state/saving/persist.h"
#include "core/engine/state/schedule.h"
#include <shouwang/base/date.h>
#include <shouwang/base/mem.h>
#include <shouwang/engine/engine.h>

enum { HOUSEHOLDS = 1203, PER_TICK = 500 };

static const char schema_text[] = "schema: 1\n"
                                  "timezone: Asia/Shanghai\n"
                                  "household: {income: {type: money, label: 收入}}\n"
                                  "events:\n"
                                  "  bill: {label: 医疗费, fields: {paid: {type: money}}}\n";

/* From 2025-03-01 the threshold exceeds every household's bills. Bills reset on 1 January. */
static const char rules_text[] =
    "categories: {health: {label: 因病}}\n"
    "levels: {yellow: {label: 黄色}, red: {label: 红色}}\n"
    "rules:\n"
    "  - {rule: bills, level: yellow, label: 医疗费, category: health, score: 10, message: m,\n"
    "     when: 'bill.this_year().count() >= 1'}\n"
    "  - {rule: poor, label: 低收入, category: health, score: 1, message: m,\n"
    "     when: 'hh.income < p.line'}\n";
static const char params_text[] =
    "params:\n"
    "  line: {label: 线, unit: 元, min: 1, max: 9000, values: [{value: "
    "100}, {from: 2025-03-01, value: 5000}]}\n";

struct seen {
    size_t messages, eased, causes;
};
#include "county_fixture.h"

static void restart(struct county *c)
{
    county_restart(c);
    SW_ASSERT(sw_engine_now(c->e) == c->now);
}

static void observe(struct county *c)
{
    if (c->verdict != SW_VERDICT_ACCEPTED)
        exit(printf("Bail out! %s\n", c->err.text));
    c->seen.messages += c->fx.messages.n;
    for (size_t i = 0; i < c->fx.steps.n; i++) {
        c->seen.eased += sw_str_is(c->fx.steps.at[i].kind, "eased");
        c->seen.causes += sw_str_is(c->fx.steps.at[i].kind, "cause");
    }
}

static void tick(struct county *c, sw_day day)
{
    char text[SW_DATE_SIZE];

    c->now = sw_zone_midnight(sw_ruleset_schema(c->rules)->zone, day) + 60 * SW_SECOND;
    feed(c, SW_IN_TICK, sw_str(sw_date_format(day, text)));
}

static void send_event(struct county *c, const char *type, const char *subject, const char *data)
{
    feed_event_now(c, type, subject, data, "");
}

/* Sets up households at the yellow level, each with a cadre to notify. */
static void settle(struct county *c, sw_day day, int households)
{
    const struct rule_file files[] = {{"schema.yaml", sw_str(schema_text)},
                                      {"numbers.yaml", sw_str(params_text)},
                                      {"rules.yaml", sw_str(rules_text)}};

    county_open(c, must_build_rules(files, SW_COUNTOF(files)));
    tick(c, day);
    send_event(c, "registry.area", "area/610999000000", "\"name\":\"平川县\"");
    send_event(c, "registry.cadre", "cadre/C1", "\"name\":\"王\",\"phone\":\"13800138001\"");
    for (int i = 0; i < households; i++) {
        char household[32];
        char assignment[32];
        char data[80];

        snprintf(household, sizeof(household), "household/H%d", i);
        snprintf(assignment, sizeof(assignment), "assignment/A%d", i);
        snprintf(data, sizeof(data), "\"household\":\"H%d\",\"cadre\":\"C1\"", i);
        send_event(c, "registry.household", household, "\"area\":\"610999000000\",\"income\":3000");
        send_event(c, "registry.assignment", assignment, data);
        send_event(c, "bill", household, "\"paid\":100");
    }
}

static uint64_t on_level(const struct county *c, size_t level)
{
    struct sw_engine_counts counts;

    sw_engine_count(c->e, &counts);
    return counts.by_level[level];
}

/* ---- tests -------------------------------------------------------------------------------- */

static void test_new_year(void)
{
    struct county a;
    struct county b;
    sw_day day = sw_day_of(2025, 1, 1);

    settle(&a, sw_day_of(2024, 12, 30), HOUSEHOLDS);
    settle(&b, sw_day_of(2024, 12, 30), HOUSEHOLDS);
    is_int_named(on_level(&a, 1), HOUSEHOLDS, "all are yellow");
    is_int_named(a.seen.messages, HOUSEHOLDS, "and each was notified once");
    a.seen.messages = b.seen.messages = 0;
    is_int_named(sw_engine_due(a.e), day, "the next day on which anything changes is 1 January");
    for (int done = 0; done < HOUSEHOLDS;) {
        done = done + STEPS_PER_TICK < HOUSEHOLDS ? done + STEPS_PER_TICK : HOUSEHOLDS;
        tick(&a, day);
        tick(&b, day);
        restart(&b);
        is_int_named(on_level(&a, 0), done, "a tick adds a limited number of steps");
        is_int_named(sw_engine_due(a.e) == day, done < HOUSEHOLDS,
                     "the same day is due until all are through");
        ok_named(sw_engine_digest(a.e) == sw_engine_digest(b.e),
                 "a restart between changes nothing");
    }
    is_int_named(a.seen.eased, HOUSEHOLDS, "each case says so once");
    is_int_named(b.seen.eased, HOUSEHOLDS, "with restarts too");
    is_int_named(a.seen.messages + b.seen.messages, 0, "and nobody is sent a message about it");
    county_close(&a);
    county_close(&b);
}

/* A dated threshold rises above all households, which changes everyone's points and leaves no one
 * with a level. */
static void test_standard(void)
{
    struct county c;
    sw_day day = sw_day_of(2025, 3, 1);
    size_t notified;

    settle(&c, sw_day_of(2025, 2, 28), HOUSEHOLDS);
    notified = c.seen.messages;
    is_int_named(sw_engine_due(c.e), day, "the day of the new line is due");
    for (int n = 0; n < 2 * HOUSEHOLDS / STEPS_PER_TICK; n++)
        tick(&c, day);
    restart(&c);
    tick(&c, day);
    ok_named(sw_engine_due(c.e) > day, "the day ends after two steps per case");
    is_int_named(on_level(&c, 1), HOUSEHOLDS, "all stay yellow");
    is_int_named(c.seen.eased, 0, "nothing eased");
    is_int_named(c.seen.messages - notified, 0, "and nobody is sent that there is one cause more");
    is_int_named(c.seen.causes, HOUSEHOLDS, "but each case has it");
    send_event(&c, "registry.household", "household/H7",
               "\"area\":\"610999000000\",\"income\":9000");
    send_event(&c, "registry.household", "household/H7",
               "\"area\":\"610999000000\",\"income\":2000");
    is_int_named(c.seen.messages - notified, 0, "what was in the case is no news the same day");
    county_close(&c);
}

static uint64_t registered(const struct county *c)
{
    struct sw_engine_counts counts;

    sw_engine_count(c->e, &counts);
    return counts.households;
}

/* Imports a table that adds the households N0, N1 and so on. */
static void import_households(struct county *c, const char *import)
{
    for (int i = 0; i < HOUSEHOLDS; i++) {
        struct sw_buf text = {0};

        sw_buf_printf(&text,
                      "{\"specversion\":\"1.0\",\"id\":\"%d\",\"source\":\"import/register\","
                      "\"type\":\"registry.household\",\"subject\":\"household/N%d\",\"importid\":"
                      "\"%s\",\"data\":{\"area\":\"610999000000\",\"income\":3000}}",
                      i, i, import);
        feed(c, SW_IN_EVENT, sw_buf_view(&text));
        sw_buf_free(&text);
    }
}

static void retract(struct county *c, const char *subject)
{
    send_event(c, "import.retract", subject, "\"by\":\"王\",\"reason\":\"导错了\"");
}

static void test_retraction(void)
{
    sw_day day = sw_day_of(2025, 3, 2);
    struct county c;

    settle(&c, day, 0);
    import_households(&c, "bbbbbbbbbbbb");
    retract(&c, "import/bbbbbbbbbbbb");
    is_int_named(registered(&c), HOUSEHOLDS - PER_TICK,
                 "a retraction undoes some hundreds of rows");
    restart(&c);
    ok_named(sw_engine_next(c.e) <= c.now, "and asks for a tick, also after a restart");
    tick(&c, day);
    is_int_named(registered(&c), HOUSEHOLDS - 2 * PER_TICK, "which undoes as many more");
    pass_to(&c, c.now);
    is_int_named(registered(&c), 0, "until none is left");

    import_households(&c, "cccccccccccc");
    retract(&c, "import/cccccccccccc");
    send_event(&c, "registry.household", "household/N0", "\"area\":\"610999000000\"");
    pass_to(&c, c.now);
    is_int_named(registered(&c), 1, "an event that comes before the ticks is not undone by them");
    is_int_named(c.restarts_differed, 0, "the restart changed nothing");
    county_close(&c);
}

/* Sends a bill, and returns the points in the row that this writes for the rule `costs`. Returns -1
 * if it writes none. */
static double saved_points(struct county *c, const char *household, const char *bill)
{
    enum { RULE = 1, POINTS = 4 };
    struct sw_cell cell[SW_PERSISTED_COLUMNS];

    send_event(c, "bill", household, bill);
    for (size_t i = 0; i < c->fx.persisted.n; i++) {
        const struct sw_persisted_row *row = &c->fx.persisted.at[i];

        sw_row_unpack(row->cells, cell, row->n);
        if (row->table == TABLE_HIT && sw_str_is(cell[RULE].s, "costs"))
            return cell[POINTS].d;
    }
    return -1;
}

static void test_unsaved_points(void)
{
    static const char rules[] =
        "categories: {health: {label: 因病}}\n"
        "levels: {yellow: {label: 黄色}}\n"
        "rules:\n"
        "  - {rule: costs, label: 医疗费, category: health, message: m,\n"
        "     when: 'bill.count() > 0', score: 'bill.count()'}\n"
        "  - {rule: large, label: 大额, category: health, message: m, score: 0,\n"
        "     when: 'bill.within(days(2)).sum(paid) > 90',\n"
        "     clear: 'bill.within(days(2)).sum(paid) < 50'}\n"
        "  - {rule: line, label: 到线, category: health, level: yellow, when: 'score() >= 4'}\n";
    const struct rule_file files[] = {{"schema.yaml", sw_str(schema_text)},
                                      {"rules.yaml", sw_str(rules)}};
    const char *const small = "\"paid\":1";
    const char *const first = "household/H0";
    const char *const second = "household/H1";
    struct county c;
    size_t n;

    county_open(&c, must_build_rules(files, SW_COUNTOF(files)));
    tick(&c, sw_day_of(2025, 6, 1));
    send_event(&c, "registry.area", "area/610999000000", "\"name\":\"平川县\"");
    send_event(&c, "registry.household", first, "\"area\":\"610999000000\"");
    send_event(&c, "registry.household", second, "\"area\":\"610999000000\"");
    ok_named(saved_points(&c, first, small) == 0, "a hit below any level is saved without points");
    ok_named(saved_points(&c, first, small) == -1, "and not again when only they move");
    sw_hits(c.e, 0, &n)->score = 0;
    sw_households_due(c.e);
    pass_to(&c, c.now);
    ok_named(sw_score(c.e, 0) == 2, "the evaluation after a start computes them again");
    saved_points(&c, first, small);
    ok_named(saved_points(&c, first, small) == 4, "they are saved once there is a level");
    ok_named(saved_points(&c, first, small) == 5, "and then whenever they move");

    saved_points(&c, second, "\"paid\":100");
    pass_to_date(&c, "2025-06-09");
    ok_named(saved_points(&c, second, small) == 2, "so they are beside a hit that could resume");
    county_close(&c);
}

int main(void)
{
    test_new_year();
    test_standard();
    test_retraction();
    test_unsaved_points();
    return done_testing();
}
