/* Tests places. A village without any events is evaluated once a day. A village that gets a new
 * code and a new town keeps its indices and events under either code. A storm over a
 * township of 20 000 households causes few messages and is evaluated in bounded slices. */
#include "../lib/tap.h"
#include "core/engine/cases/cases.h"
#include "core/engine/evaluate/evaluate_internal.h"
#include <shouwang/base/mem.h>

static const char schema_text[] =
    "schema: 1\n"
    "household: {poor: {type: bool, label: 重点户}, village: {type: string, optional: true}}\n"
    "events:\n"
    "  hail: {label: 冰雹, feed: 气象局, scope: area, fields: {grade: {type: int}}}\n"
    "  loss: {label: 灾损, feed: 应急局, fields: {amount: {type: money}}}\n";

static const char params_text[] = "params:\n"
                                  "  line: {label: 线, unit: 元, value: 1000, min: 0, max: 9999}\n";

static const char rules_text[] =
    "categories: {disaster: {label: 因灾}}\n"
    "levels: {yellow: {label: 黄色}}\n"
    "rules:\n"
    "  - {rule: lost, level: yellow, label: 灾损过线, category: disaster, score: 10, message: m,\n"
    "     when: 'loss.within(days(400)).sum(amount) >= p.line\n"
    "       || hh.village == \"新石桥村\" && loss.within(days(400)).exists()'}\n"
    "  - {rule: village, level: yellow, subject: village, label: 村里受灾, category: disaster, "
    "score: 10,\n"
    "     sms: 冰雹, message: '{{area.name}}受灾',\n"
    "     when: 'hail.within(days(10)).count() >= 1'}\n"
    "  - {rule: quiet, level: yellow, subject: village, label: 久无灾损, category: "
    "disaster, score: "
    "10,\n"
    "     sms: 久无, message: '{{area.name}}久无',\n"
    "     when: 'loss.within(days(60)).count() == 0 && loss.between(days(60), days(425)).count() "
    ">= "
    "2'}\n"
    "  - {rule: work, kind: task, label: 查看受灾, category: disaster, message: 请查看受灾,\n"
    "     when: 'hail.within(days(10)).count() >= 1 && hh.poor'}\n";

struct seen {
    size_t texts, tasks, inputs;
    uint64_t most;      /* most evaluations caused by one input */
    uint64_t evaluated; /* evaluation count before the newest input */
};
#include "county_fixture.h"

static void observe(struct county *c)
{
    if (c->e->evaluator->evaluations - c->seen.evaluated > c->seen.most)
        c->seen.most = c->e->evaluator->evaluations - c->seen.evaluated;
    c->seen.evaluated = c->e->evaluator->evaluations;
    c->seen.inputs++;
    c->seen.texts += c->fx.messages.n;
    c->seen.tasks += c->fx.tasks.n;
}

/* Feeds an event without running the ticks that it makes due. */
static enum sw_verdict send_event(struct county *c, const char *type, const char *subject,
                                  const char *data)
{
    return feed_event(c, NULL, type, subject, data, "");
}

static void open_county(struct county *c)
{
    county_open(c, must_build_rules((struct rule_file[]){{"numbers.yaml", sw_str(params_text)},
                                                         {"rules.yaml", sw_str(rules_text)},
                                                         {"schema.yaml", sw_str(schema_text)}},
                                    3));
    pass_to_date(c, "2024-07-01");
    send_event(c, "registry.area", "area/610999000000", "\"name\":\"平川县\"");
    send_event(c, "registry.area", "area/610999101000", "\"name\":\"大溪镇\"");
    send_event(c, "registry.area", "area/610999102000", "\"name\":\"青山镇\"");
    send_event(c, "registry.area", "area/610999101201", "\"name\":\"石桥村\"");
    send_event(c, "registry.household", "household/H1", "\"area\":\"610999101201\",\"poor\":true");
}

/* ---- a new code --------------------------------------------------------------------------- */

static uint32_t area(struct county *c, const char *code)
{
    return sw_registry_area(&c->e->registry, sw_str(code));
}

static void test_recode(void)
{
    struct county c;
    struct sw_engine_counts n;
    uint32_t place;

    open_county(&c);
    place = area(&c, "610999101201");
    is_int(
        send_event(&c, "registry.area", "area/610999102501",
                   "\"name\":\"新石桥村\",\"replaces\":\"610999101201\",\"from\":\"2024-08-01\""),
        SW_VERDICT_ACCEPTED);
    is_int_named(area(&c, "610999102501"), place, "both codes are one place before the day");
    ok(sw_str_is(sw_area_name(&c.e->registry, place), "石桥村"));
    is_int_named(c.e->registry.area[place].parent, area(&c, "610999101000"), "in its town");
    send_event(&c, "loss", "household/H1", "\"amount\":499");
    is_int(sw_subject_kind(c.e, AREA_BIT | (c.e->registry.area_code.count - 1)), SUBJECT_KINDS);
    pass_to_date(&c, "2024-08-01");
    ok(sw_str_is(sw_area_name(&c.e->registry, place), "新石桥村"));
    ok(sw_str_is(sw_area_code(&c.e->registry, place), "610999102501"));
    is_int_named(c.e->registry.area[place].parent, area(&c, "610999102000"), "in the new town");
    is_int_named(sw_subject_of(c.e, 0)->level, 1,
                 "the household was evaluated under the new name that day");
    is_int_named((int64_t)c.e->registry.recodes, 0, "nothing is still to come");
    sw_engine_count(c.e, &n);
    is_int_named((int64_t)n.areas, 4, "a code is not a place");
    send_event(&c, "registry.household", "household/H2", "\"area\":\"610999101201\"");
    is_int_named(c.e->registry.household[1].area, place, "who comes by the old code lives here");
    county_close(&c);
}

/* Two successive code changes give the same result in either order of arrival. */
static void test_chain(void)
{
    static const char *const steps[][2] = {
        {"area/610999102501", "\"name\":\"乙\",\"replaces\":\"610999101201\",\"from\":"
                              "\"2024-08-01\""},
        {"area/610999102502", "\"name\":\"丙\",\"replaces\":\"610999102501\",\"from\":"
                              "\"2024-09-01\""},
    };
    static const char *const dates[] = {"2024-07-20", "2024-08-20", "2024-09-20"};
    static const char *const names[][3] = {{"石桥村", "乙", "丙"}};

    for (size_t order_no = 0; order_no < 3; order_no++) {
        struct county c;

        open_county(&c);
        for (size_t d = 0; d < 3; d++) {
            pass_to_date(&c, dates[d]);
            for (size_t s = 0; s < 2 && d == order_no; s++)
                is_int(send_event(&c, "registry.area", steps[s][0], steps[s][1]),
                       SW_VERDICT_ACCEPTED);
            if (d >= order_no)
                ok_named(
                    sw_str_is(sw_area_name(&c.e->registry, area(&c, "610999101201")), names[0][d]),
                    names[0][d]);
        }
        is_int(send_event(&c, "registry.area", "area/610999102503",
                          "\"name\":\"丁\",\"replaces\":\"610999101201\""),
               SW_VERDICT_REJECTED);
        is_int(c.why, SW_REFUSED_CONFLICT);
        county_close(&c);
    }
}

/* ---- a village without events ------------------------------------------------------------- */

static bool is_quiet(const struct county *c, uint32_t place)
{
    uint32_t rule = sw_rule_find(c->rules, SW_STR("quiet"));
    size_t n;
    const struct sw_hit *hits = sw_hits(c->e, AREA_BIT | place, &n);

    for (size_t i = 0; i < n; i++) {
        if (hits[i].rule == rule && hits[i].state == HIT_ON)
            return true;
    }
    return false;
}

static void test_quiet_village(void)
{
    struct county c;
    uint32_t place;

    open_county(&c);
    place = area(&c, "610999101201");
    send_event(&c, "loss", "household/H1", "\"amount\":1");
    send_event(&c, "loss", "household/H1", "\"amount\":1");
    pass_to_date(&c, "2024-08-29");
    ok_named(!is_quiet(&c, place), "the last one was 59 days ago");
    pass_to_date(&c, "2024-08-30");
    ok_named(is_quiet(&c, place), "60 days, where others were before");
    send_event(&c, "loss", "household/H1", "\"amount\":1");
    ok_named(!is_quiet(&c, place), "a household's event evaluates its village");
    county_close(&c);
}

/* ---- a storm ------------------------------------------------------------------------------ */

enum { VILLAGES = 40, HOUSEHOLDS = 500, POOR_EVERY = 25 };

static void settle_township(struct county *c)
{
    char subject[64];
    char data[128];

    send_event(c, "registry.cadre", "cadre/K", "\"name\":\"甲\",\"phone\":\"13800138000\"");
    send_event(c, "registry.team", "team/T", "\"name\":\"乙\",\"leader\":\"K\"");
    for (unsigned int v = 0; v < VILLAGES; v++) {
        snprintf(subject, sizeof(subject), "area/6109991023%02u", v);
        snprintf(data, sizeof(data), "\"name\":\"村%u\"", v);
        send_event(c, "registry.area", subject, data);
        snprintf(data, sizeof(data), "\"area\":\"6109991023%02u\",\"team\":\"T\"", v);
        snprintf(subject, sizeof(subject), "assignment/A%u", v);
        send_event(c, "registry.assignment", subject, data);
        for (unsigned int h = 0; h < HOUSEHOLDS; h++) {
            snprintf(subject, sizeof(subject), "household/S%02u%03u", v, h);
            snprintf(data, sizeof(data), "\"area\":\"6109991023%02u\",\"poor\":%s", v,
                     h % POOR_EVERY == 0 ? "true" : "false");
            send_event(c, "registry.household", subject, data);
        }
    }
    pass_to_date(c, "2024-07-01");
}

static void test_storm(void)
{
    struct county c;

    open_county(&c);
    settle_township(&c);
    c.seen.texts = c.seen.tasks = c.seen.inputs = 0;
    c.seen.most = 0;
    is_int(send_event(&c, "hail", "area/610999102000", "\"grade\":5"), SW_VERDICT_ACCEPTED);
    is_int_named((int64_t)c.seen.most, 0, "the event itself evaluates no household");
    pass_to_date(&c, "2024-07-01");
    is_int_named((int64_t)c.seen.texts, VILLAGES, "one message a village, to its team");
    is_int_named((int64_t)c.seen.tasks, VILLAGES * HOUSEHOLDS / POOR_EVERY,
                 "one task a poor household");
    is_int_named((int64_t)sw_open_count(c.e), VILLAGES, "one case a village, none for a household");
    ok_named(c.seen.most <= DUE_PER_TICK, "no input evaluates more than its share");
    note("%zu inputs, at most %llu judgements each", c.seen.inputs,
         (unsigned long long)c.seen.most);
    ok_named(c.seen.inputs > VILLAGES * HOUSEHOLDS / DUE_PER_TICK, "so it takes many");
    county_close(&c);
}

int main(void)
{
    test_recode();
    test_chain();
    test_quiet_village();
    test_storm();
    return done_testing();
}
