/* Tests the explanation of a household. In a small county, checks its values, gaps and missing
 * facts. For random rules and households, compares the explanation of a later day with that day's
 * own. Explaining must not change the state's digest. */
#include "../lib/tap.h"
#include "core/engine/cases/cases.h"
#include "core/explain/explain.h"
#include <shouwang/base/json.h>
#include <shouwang/base/mem.h>

enum { HOUSEHOLDS = 6, ROUNDS = 10, AHEAD = 260, PERSONS_PER = 2 };

/* ---- a county ----------------------------------------------------------------------------- */

struct seen {
    struct sw_ruleset *explained;
    struct sw_arena arena;
    size_t refused;
};
#include "county_fixture.h"

static const char schema_text[] =
    "schema: 1\ntimezone: Asia/Shanghai\n"
    "enums:\n  kinds: {none: 一般农户, out: 已脱贫户}\n  bills: {inpatient: 住院, drug: 门诊}\n"
    "household:\n"
    "  name: {type: string, optional: true, label: 户主姓名}\n"
    "  kind: {type: enum(kinds), label: 户类型}\n"
    "  members_n: {type: int, label: 家庭人口}\n"
    "  income: {type: money, optional: true, label: 家庭总收入}\n"
    "  since: {type: date, optional: true, label: 纳入日期}\n"
    "events:\n"
    "  bill: {label: 医疗费, fields: {kind: {type: enum(bills)}, paid: {type: money, label: "
    "自付}}}\n"
    "  lost: {label: 失业, fields: {person: {type: person}}}\n"
    "  hired: {label: 就业, fields: {person: {type: person}}}\n"
    "  visit: {label: 走访, fields: {}}\n"
    "  hail: {label: 冰雹, scope: area, fields: {grade: {type: int, label: 强度}}}\n";

static const char heads_text[] = "categories:\n  health: {label: 因病}\n  work: {label: 务工}\n"
                                 "levels:\n"
                                 "  yellow: {label: 黄色, cooldown: 30}\n"
                                 "  red: {label: 红色, cooldown: 30}\n";

static struct sw_ruleset *build(const char *schema, const char *params, const char *rules)
{
    const struct rule_file files[] = {{"numbers.yaml", sw_str(params)},
                                      {"rules.yaml", sw_str(rules)},
                                      {"schema.yaml", sw_str(schema)}};

    return must_build_rules(files, SW_COUNTOF(files));
}

static void observe(struct county *c)
{
    if (c->verdict == SW_VERDICT_REJECTED) {
        note("refused: %s", c->err.text);
        c->seen.refused++;
    }
}

/* Feeds an event that happened on `day` and is received now. */
static void send_event(struct county *c, sw_day day, const char *type, const char *subject,
                       const char *data)
{
    struct sw_buf text = {0};
    char date[SW_DATE_SIZE];

    sw_buf_printf(&text,
                  "{\"specversion\":\"1.0\",\"source\":\"t\",\"id\":\"e%lld\",\"type\":\"%s\","
                  "\"subject\":\"%s\",\"time\":\"%sT00:30:00+08:00\",\"data\":%s}",
                  (long long)c->seq, type, subject, sw_date_format(day, date), data);
    feed(c, SW_IN_EVENT, sw_buf_view(&text));
    sw_buf_free(&text);
}

static void open_county(struct county *c, struct sw_ruleset *rs, sw_day day)
{
    county_open(c, rs);
    c->seen.explained = sw_ruleset_explained(rs);
    SW_ASSERT(c->seen.explained != NULL);
    pass_to_day(c, day);
    send_event(c, day, "registry.area", "area/610999000000", "{\"name\":\"平川县\"}");
    send_event(c, day, "registry.area", "area/610999101000",
               "{\"name\":\"大溪镇\",\"parent\":\"610999000000\"}");
    send_event(c, day, "registry.area", "area/610999101201",
               "{\"name\":\"石桥村\",\"parent\":\"610999101000\"}");
    send_event(c, day, "registry.area", "area/610999101202",
               "{\"name\":\"东沟村\",\"parent\":\"610999101000\"}");
}

static void close_county(struct county *c)
{
    county_close(c);
    sw_ruleset_free(c->seen.explained);
    sw_arena_free(&c->seen.arena);
}

static sw_day day_of(const char *text)
{
    sw_day day = 0;

    SW_ASSERT(sw_date_parse(sw_str(text), &day));
    return day;
}

/* ---- explanations ------------------------------------------------------------------------- */

/* Returns a household's explanation, allocated in c->seen.arena, or NULL if there is none or it is
 * not JSON. */
static const struct sw_json *ask(struct county *c, const char *household, sw_day day,
                                 const char *rule)
{
    struct sw_explain_request question = {sw_str(household), day, sw_str(rule), false};
    struct sw_buf out = {0};
    struct sw_err err = {.code = SW_OK};
    struct sw_json *page = NULL;
    struct sw_str text;

    if (sw_engine_explain(c->e, c->seen.explained, &question, &out, &err) != SW_OK)
        note("%s", err.text);
    text = sw_arena_str(&c->seen.arena, sw_buf_view(&out));
    sw_buf_free(&out);
    if (sw_json_parse(&c->seen.arena, text, &page, &err) != SW_OK)
        note("no JSON: %s", err.text);
    return page;
}

static const struct sw_json *nth(const struct sw_json *list, size_t n)
{
    const struct sw_json *v = list == NULL ? NULL : list->first;

    while (v != NULL && n-- > 0)
        v = v->next;
    return v;
}

/* Looks up a path of keys and indices, such as "terms.0.gap", in a JSON value. An enumeration gives
 * its name. */
static struct sw_str at(const struct sw_json *v, const char *path)
{
    struct sw_str rest = sw_str(path);
    struct sw_str name;

    while (v != NULL && rest.n > 0 && sw_str_split(&rest, '.', &name)) {
        int64_t n;
        char key[64];

        snprintf(key, sizeof(key), "%.*s", SW_STR_ARG(name));
        v = sw_str_int(name, &n) ? nth(v, (size_t)n) : sw_json_get(v, key);
    }
    if (v == NULL)
        return SW_STR("(absent)");
    if (v->kind == SW_JOBJECT)
        return sw_json_text(v, "name");
    return v->kind == SW_JNULL    ? SW_STR("null")
           : v->kind == SW_JTRUE  ? SW_STR("true")
           : v->kind == SW_JFALSE ? SW_STR("false")
                                  : v->text;
}

static const struct sw_json *rule_of(const struct sw_json *page, const char *name)
{
    const struct sw_json *rules = sw_json_get(page, "explained_rules");

    for (const struct sw_json *r = rules == NULL ? NULL : rules->first; r != NULL; r = r->next) {
        if (sw_str_is(at(r, "rule"), name))
            return r;
    }
    return NULL;
}

/* ---- one county in detail ----------------------------------------------------------------- */

static const char plain_params[] =
    "params:\n"
    "  line: {label: 预警线, unit: 元, values: [{from: 2020-01-01, value: 5000}, "
    "{from: 2025-04-01, value: 7000}], min: 0, max: 90000}\n"
    "  low: {label: 收入线, unit: 元, value: 8000, min: 0, max: 90000, source: 省文件}\n"
    "  quiet: {label: 走访间隔, unit: 天, value: 60, min: 1, max: 900}\n";

static const char plain_rules[] =
    "rules:\n"
    "  - rule: paid\n    label: 医疗费过高\n    category: health\n"
    "    let: {sum: \"bill.within(days(100)).sum(paid)\"}\n"
    "    when: sum >= p.line\n    score: 10 + 20 * ((sum - p.line) / (20000 - p.line))\n    keep: "
    "20d\n"
    "    message: \"自付{{sum}}元\"\n"
    "  - rule: poor\n    label: 收入过低\n    category: work\n"
    "    when: hh.kind == \"out\" && hh.income / hh.members_n < p.low\n    score: 15\n"
    "    message: \"人均{{hh.income / hh.members_n}}元\"\n"
    "  - rule: alone\n    label: 久未走访\n    category: work\n    for: 10d\n"
    "    when: visit.days_since() > p.quiet\n    score: 6\n    message: \"{{hh.name}}\"\n"
    "  - rule: rich\n    label: 收入高\n    category: work\n    when: hh.income > 99999\n"
    "    score: 1\n    message: 高\n"
    "  - rule: both\n    label: 叠加\n    category: work\n"
    "    when: fired(\"paid\") && fired(\"alone\")\n    score: 5\n    level: red\n    message: "
    "叠加\n"
    "  - rule: old\n    label: 旧规则\n    category: work\n    until: 2024-12-31\n"
    "    when: hh.members_n > 0\n    score: 5\n    message: 旧\n"
    "  - rule: broken\n    label: 会出错\n    category: work\n"
    "    when: 10 / (hh.members_n - 3) > 20\n    score: 5\n    message: 错\n";

static struct county c;

static void make_plain_county(void)
{
    struct sw_buf rules = {0};

    sw_buf_printf(&rules, "%s%s", heads_text, plain_rules);
    open_county(&c, build(schema_text, plain_params, rules.p), day_of("2025-01-01"));
    sw_buf_free(&rules);
    send_event(&c, sw_engine_day(c.e), "registry.household", "household/H1",
               "{\"area\":\"610999101201\",\"name\":\"张三\",\"kind\":\"none\",\"members_n\":3,"
               "\"income\":60000}");
    send_event(&c, sw_engine_day(c.e), "registry.household", "household/H2",
               "{\"area\":\"610999101202\",\"name\":\"李四\",\"kind\":\"out\",\"members_n\":4}");
    send_event(&c, sw_engine_day(c.e), "visit", "household/H1", "{}");
    pass_to_day(&c, day_of("2025-01-11"));
    send_event(&c, sw_engine_day(c.e), "bill", "household/H1",
               "{\"kind\":\"inpatient\",\"paid\":4000}");
    send_event(&c, sw_engine_day(c.e), "bill", "household/H2",
               "{\"kind\":\"drug\",\"paid\":\"5500.50\"}");
    pass_to_day(&c, day_of("2025-02-10"));
    is_int_named((int64_t)c.seen.refused, 0, "the county takes it all in");
}

static void test_head(void)
{
    const struct sw_json *page = ask(&c, "H1", SW_DAY_NEVER, "");

    is_str(at(page, "day"), "2025-02-10");
    is_str(at(page, "today"), "2025-02-10");
    is_str(at(page, "household.name"), "张三");
    is_str(at(page, "area.full_name"), "大溪镇石桥村");
    is_str(at(page, "score"), "0");
    is_str(at(page, "level"), "none");
    is_str(at(page, "case"), "(absent)");
    is_int(sw_json_get(page, "explained_rules")->count, 7);
    page = ask(&c, "H2", SW_DAY_NEVER, "");
    is_str(at(page, "category_scores.0.category.label"), "因病");
    is_str(at(page, "category_scores.0.score"), "10.67");
    is_str(at(page, "score"), "10.67");
}

static void test_values(void)
{
    const struct sw_json *page;
    const struct sw_json *r = rule_of(ask(&c, "H1", SW_DAY_NEVER, ""), "paid");

    is_str(at(r, "truth"), "false");
    is_str(at(r, "terms.0.kind"), "relation");
    is_str(at(r, "terms.0.sign"), ">=");
    is_str(at(r, "terms.0.left_side.source"), "sum");
    is_str(at(r, "terms.0.left_side.label"), "近100天〔医疗费〕自付合计");
    is_str(at(r, "terms.0.label"), "近100天〔医疗费〕自付合计不低于预警线");
    is_str(at(r, "terms.0.left_side.quantity"), "4000");
    is_str(at(r, "terms.0.right_side.text"), "5000");
    is_str(at(r, "terms.0.unit"), "元");
    is_str(at(r, "terms.0.gap"), "1000");
    is_str(at(r, "nearness"), "0.8");
    is_str(at(r, "text"), "自付4000元");
    is_str(at(r, "used_params.0.name"), "line");
    is_str(at(r, "used_params.0.changes_on"), "2025-04-01");
    is_str(at(r, "hit.state"), "off");

    page = ask(&c, "H2", SW_DAY_NEVER, "");
    is_int_named(sw_json_get(page, "used_streams")->count, 1, "streams with events");
    is_str(at(page, "used_streams.0.label"), "医疗费");
    is_str(at(page, "used_streams.0.count"), "1");
    is_str(at(page, "used_streams.0.newest_events.0.day"), "2025-01-11");
    is_str(at(page, "used_streams.0.newest_events.0.text"), "门诊，自付5500.5元");
    r = rule_of(page, "paid");
    is_str(at(r, "truth"), "true");
    is_str(at(r, "terms.0.left_side.quantity"), "5500.5");
    is_str(at(r, "used_params.0.quantity"), "5000");
    is_str(at(r, "used_params.0.changes_on"), "2025-04-01");
    is_str(at(r, "hit.state"), "on");
    is_str(at(r, "hit.since"), "2025-01-11");
}

static void test_unknown_and_waiting(void)
{
    const struct sw_json *page = ask(&c, "H2", SW_DAY_NEVER, "");
    const struct sw_json *r = rule_of(page, "poor");

    is_str(at(r, "truth"), "unknown");
    is_str(at(r, "missing_facts.0"), "hh.income");
    is_str(at(r, "terms.0.kind"), "all");
    is_str(at(r, "terms.1.truth"), "true");
    is_str(at(r, "terms.1.left_side.text"), "已脱贫户");
    is_str(at(r, "terms.2.truth"), "unknown");
    is_str(at(r, "terms.2.left_side.quantity"), "(absent)");
    is_str(at(r, "terms.2.left_side.missing_fact"), "家庭总收入");
    is_str(at(r, "terms.2.right_side.quantity"), "8000");
    is_str(at(r, "used_params.0.source"), "省文件");
    is_str(at(r, "used_facts.0.text"), "已脱贫户");
    is_str(at(r, "used_facts.0.value"), "out");
    is_str(at(r, "used_facts.2.label"), "家庭总收入");
    is_str(at(r, "used_facts.2.quantity"), "(absent)");
    is_str_named(at(r, "used_facts.2.missing_fact"), "(absent)", "which is what is missing itself");

    is_str(at(rule_of(page, "rich"), "terms.0.left_side.missing_fact"), "家庭总收入");
    r = rule_of(page, "alone");
    is_str_named(at(r, "truth"), "unknown", "never visited");
    is_str(at(r, "missing_facts.0"), "visit");
    is_str_named(at(r, "used_facts.0"), "(absent)", "a name is no fact to show");
    r = rule_of(page, "old");
    is_str(at(r, "is_in_force"), "false");
    is_str(at(r, "until"), "2024-12-31");
    r = rule_of(ask(&c, "H1", SW_DAY_NEVER, ""), "broken");
    is_str(at(r, "truth"), "error");
    ok(at(r, "error").n > 0 && at(r, "terms.0.left_side.error").n > 0);

    is_str(at(rule_of(ask(&c, "H1", day_of("2025-03-02"), ""), "alone"), "truth"), "false");
    is_str(at(rule_of(ask(&c, "H1", day_of("2025-03-03"), ""), "alone"), "truth"), "true");
    pass_to_day(&c, day_of("2025-03-05"));
    r = rule_of(ask(&c, "H1", SW_DAY_NEVER, ""), "alone");
    is_str(at(r, "hit.state"), "waiting");
    is_str(at(r, "hit.since"), "2025-03-03");
    is_str(at(r, "hit.until"), "2025-03-13");
}

static void test_other_days(void)
{
    const struct sw_json *page = ask(&c, "H2", day_of("2025-01-10"), "");
    const struct sw_json *r = rule_of(page, "paid");

    is_str(at(page, "day"), "2025-01-10");
    is_str(at(page, "today"), "2025-03-05");
    is_str_named(at(r, "truth"), "false", "the day before the bill");
    is_str(at(r, "terms.0.left_side.quantity"), "0");
    is_str_named(at(r, "hit"), "(absent)", "hits are known of today only");
    is_int_named(sw_json_get(page, "used_streams")->count, 0, "nor are later events shown");
    is_str(at(page, "score"), "0");
    is_str_named(at(rule_of(ask(&c, "H2", day_of("2024-12-31"), ""), "old"), "is_in_force"), "true",
                 "while the old rule was in force");
    page = ask(&c, "H2", day_of("2025-04-10"), "");
    r = rule_of(page, "paid");
    is_str_named(at(r, "truth"), "false", "after the line has risen");
    is_str(at(r, "terms.0.gap"), "1499.5");
    page = ask(&c, "H2", day_of("2025-01-20"), "");
    is_str_named(at(page, "level"), "none", "by conditions alone");
    is_str(at(page, "score"), "10.67");
    r = rule_of(ask(&c, "H1", day_of("2025-07-01"), "both"), "both");
    is_str_named(at(r, "terms.1.truth"), "false", "what other rules would say that day");
    is_str(at(r, "terms.2.truth"), "true");
}

static void test_refusals(void)
{
    struct sw_explain_request question = {SW_STR("H9"), SW_DAY_NEVER, SW_STR(""), false};
    struct sw_buf out = {0};
    struct sw_err err = {.code = SW_OK};
    const struct sw_json *page = ask(&c, "H1", SW_DAY_NEVER, "poor");

    is_int_named(sw_json_get(page, "explained_rules")->count, 1, "one rule when one is asked for");
    is_str(at(page, "explained_rules.0.rule"), "poor");
    is_int(sw_engine_explain(c.e, c.seen.explained, &question, &out, &err), SW_ENOTFOUND);
    is_str(sw_str(err.text), "there is no household or area H9");
    question.household = SW_STR("H1");
    question.rule = SW_STR("pour");
    is_int(sw_engine_explain(c.e, c.seen.explained, &question, &out, &err), SW_ENOTFOUND);
    is_str(sw_str(err.text), "there is no rule pour; did you mean poor?");
    is_int_named((int64_t)out.n, 0, "nothing is written then");
    for (size_t i = 0; i < 4; i++) {
        static const char *const days[] = {"0001-01-01", "1969-12-31", "2149-12-31", "9999-12-31"};

        ok_named(ask(&c, "H2", day_of(days[i]), "") != NULL, days[i]);
    }
}

static void test_plain(void)
{
    uint64_t before;

    make_plain_county();
    test_head();
    test_values();
    test_unknown_and_waiting();
    before = sw_engine_digest(c.e);
    test_other_days();
    test_refusals();
    ok_named(sw_engine_digest(c.e) == before, "asking changed nothing");
    close_county(&c);
}

/* ---- areas, and feeds that are silent ----------------------------------------------------- */

static const char feeding_schema[] =
    "schema: 1\ntimezone: Asia/Shanghai\n"
    "enums:\n  kinds: {none: 一般农户, out: 已脱贫户}\n"
    "feeds: {人社局: {period: 5d}}\n"
    "household:\n  kind: {type: enum(kinds), label: 户类型}\n"
    "events:\n"
    "  bill: {label: 医疗费, fields: {paid: {type: money, label: 自付}}}\n"
    "  lost: {label: 失业, feed: 人社局, fields: {person: {type: person}}}\n"
    "  hired: {label: 就业, feed: 人社局, fields: {person: {type: person}}}\n";

static const char area_rules[] =
    "rules:\n"
    "  - {rule: ill, subject: village, label: 一村多户大病, category: health, score: 10,\n"
    "     when: 'bill.within(days(50)).distinct(household) >= 2',\n"
    "     message: '{{area.name}}{{area.households}}户'}\n"
    "  - {rule: jobless, label: 失业, category: work, score: 25, message: m,\n"
    "     when: 'lost.unless(hired, person).older_than(days(10)).count() >= 1'}\n";

static void make_area_county(void)
{
    struct sw_buf rules = {0};

    sw_buf_printf(&rules, "%s%s", heads_text, area_rules);
    open_county(&c, build(feeding_schema, "params: {}\n", rules.p), day_of("2025-01-01"));
    sw_buf_free(&rules);
    send_event(&c, sw_engine_day(c.e), "registry.household", "household/H1",
               "{\"area\":\"610999101201\",\"kind\":\"none\"}");
    send_event(&c, sw_engine_day(c.e), "registry.household", "household/H2",
               "{\"area\":\"610999101201\",\"kind\":\"out\"}");
    send_event(&c, sw_engine_day(c.e), "registry.person", "person/P1", "{\"household\":\"H1\"}");
    send_event(&c, sw_engine_day(c.e), "bill", "household/H1", "{\"paid\":100}");
    send_event(&c, sw_engine_day(c.e), "lost", "household/H1", "{\"person\":\"P1\"}");
    pass_to_day(&c, day_of("2025-01-21"));
    send_event(&c, sw_engine_day(c.e), "bill", "household/H2", "{\"paid\":100}");
    pass_to_day(&c, day_of("2025-01-22"));
    is_int_named((int64_t)c.seen.refused, 0, "the county takes it all in");
}

static void test_areas(void)
{
    struct sw_explain_request question = {SW_STR("H1"), SW_DAY_NEVER, SW_STR("ill"), false};
    struct sw_buf out = {0};
    struct sw_err err = {.code = SW_OK};
    const struct sw_json *page;
    const struct sw_json *r;
    uint64_t before;

    make_area_county();
    before = sw_engine_digest(c.e);
    page = ask(&c, "610999101201", SW_DAY_NEVER, "");
    r = rule_of(page, "ill");
    is_str(at(page, "kind"), "village");
    is_str(at(page, "area.full_name"), "大溪镇石桥村");
    is_int_named(sw_json_get(page, "explained_rules")->count, 1, "rules about villages only");
    is_str(at(r, "terms.0.left_side.quantity"), "2");
    is_str(at(r, "text"), "石桥村2户");
    is_str(at(r, "hit.state"), "on");
    is_str_named(at(rule_of(ask(&c, "610999101201", day_of("2025-02-20"), ""), "ill"), "truth"),
                 "false", "when the first bill has dropped out");
    is_str(at(page, "score"), "10");
    page = ask(&c, "610999101202", SW_DAY_NEVER, "");
    is_str(at(rule_of(page, "ill"), "truth"), "false");
    is_int_named(sw_json_get(ask(&c, "610999000000", SW_DAY_NEVER, ""), "explained_rules")->count,
                 0, "no rule is about the county");

    page = ask(&c, "H1", SW_DAY_NEVER, "");
    is_int_named(sw_json_get(page, "explained_rules")->count, 1, "rules about households only");
    r = rule_of(page, "jobless");
    is_str(at(r, "truth"), "true");
    is_str(at(r, "hit.state"), "held");
    is_str(at(r, "hit.feed"), "人社局");
    is_int(sw_engine_explain(c.e, c.seen.explained, &question, &out, &err), SW_ENOTFOUND);
    is_str(sw_str(err.text), "the rule ill is not about H1");
    ok_named(sw_engine_digest(c.e) == before, "asking changed nothing");
    close_county(&c);
}

/* ---- random counties: a later day against reality ----------------------------------------- */

static int64_t between(struct tap_random *r, int64_t lo, int64_t hi)
{
    return lo + tap_below(r, (uint32_t)(hi - lo + 1));
}

/* Condition templates. % is replaced by a random number of days and # by a small random count. */
static const char *const conditions[] = {
    "bill.within(days(%)).sum(paid) >= p.line",
    "bill.within(days(%)).where(kind == \"drug\").count() >= #",
    "lost.unless(hired, person).older_than(days(p.quiet)).count() >= 1",
    "visit.days_since() > %",
    "visit.days_since().orValue(%) > p.quiet || bill.within(days(%)).count() > #",
    "today - hh.since > days(%)",
    "hh.income / hh.members_n < p.low",
    "hh.kind == \"out\" ? bill.between(days(%), days(400)).max(paid).orValue(0) > 500 : "
    "!(visit.within(days(%)).exists())",
    "100 / bill.within(days(%)).count() > 20",
    "hail.within(days(%)).max(grade).orValue(0) >= 3 && hh.income < p.line * 5",
    "fired(\"r0\") && !fired(\"r3\")",
    "fired(\"r4\") || bill.within(days(%)).sum(paid) > p.low",
    "bill.this_year().sum(paid) > p.low",
    "bill.within(days(%)).max(paid) > 700",
};

static void put_condition(struct tap_random *r, const char *text, struct sw_buf *out)
{
    for (; *text != '\0'; text++) {
        if (*text == '%')
            sw_buf_printf(out, "%d", (int)between(r, 5, 200));
        else if (*text == '#')
            sw_buf_printf(out, "%d", (int)between(r, 1, 3));
        else
            sw_buf_char(out, *text);
    }
}

static void put_rule(struct tap_random *r, size_t i, struct sw_buf *out)
{
    sw_buf_printf(out, "  - rule: r%zu\n    label: 规则\n    category: %s\n    when: '", i,
                  i % 2 == 0 ? "health" : "work");
    put_condition(r, conditions[i], out);
    sw_buf_cstr(out, "'\n    score: 7\n    message: 有\n");
    if (tap_below(r, 3) == 0)
        sw_buf_printf(out, "    for: %dd\n", (int)between(r, 1, 40));
    if (tap_below(r, 3) == 0)
        sw_buf_printf(out, "    keep: %dd\n", (int)between(r, 1, 40));
    if (tap_below(r, 3) == 0) {
        sw_buf_cstr(out, "    clear: '");
        put_condition(r, "bill.within(days(%)).sum(paid) < p.low || visit.within(days(%)).exists()",
                      out);
        sw_buf_cstr(out, "'\n");
    }
    if (tap_below(r, 4) == 0)
        sw_buf_printf(out, "    from: 2025-%02d-10\n", (int)between(r, 1, 12));
    if (tap_below(r, 4) == 0)
        sw_buf_printf(out, "    until: 2026-%02d-10\n", (int)between(r, 1, 6));
}

static struct sw_ruleset *random_rules(struct tap_random *r)
{
    struct sw_buf params = {0};
    struct sw_buf rules = {0};
    struct sw_ruleset *rs;

    sw_buf_printf(&params,
                  "params:\n"
                  "  line: {label: 线, unit: 元, values: [{from: 2020-01-01, value: %d}, "
                  "{from: 2025-%02d-01, value: %d}], min: 0, max: 90000}\n"
                  "  low: {label: 低, unit: 元, value: %d, min: 0, max: 90000}\n"
                  "  quiet: {label: 间隔, unit: 天, value: %d, min: 1, max: 900}\n",
                  (int)between(r, 1000, 4000), (int)between(r, 8, 12), (int)between(r, 2000, 9000),
                  (int)between(r, 2000, 9000), (int)between(r, 20, 120));
    sw_buf_printf(&rules, "%srules:\n", heads_text);
    for (size_t i = 0; i < SW_COUNTOF(conditions); i++)
        put_rule(r, i, &rules);
    rs = build(schema_text, params.p, rules.p);
    sw_buf_free(&params);
    sw_buf_free(&rules);
    return rs;
}

static void random_household(struct tap_random *r, struct county *k, int h)
{
    char subject[32];
    char data[256];
    char person[32];
    int n;

    snprintf(subject, sizeof(subject), "household/H%d", h);
    n = snprintf(data, sizeof(data), "{\"area\":\"61099910120%d\",\"kind\":\"%s\",\"members_n\":%d",
                 h % 2 + 1, tap_below(r, 2) == 0 ? "none" : "out", (int)between(r, 1, 6));
    if (tap_below(r, 3) > 0)
        n += snprintf(data + n, sizeof(data) - (size_t)n, ",\"income\":%d",
                      (int)between(r, 1000, 60000));
    if (tap_below(r, 3) > 0)
        n += snprintf(data + n, sizeof(data) - (size_t)n, ",\"since\":\"2025-%02d-05\"",
                      (int)between(r, 1, 12));
    snprintf(data + n, sizeof(data) - (size_t)n, "}");
    send_event(k, sw_engine_day(k->e), "registry.household", subject, data);
    for (int i = 0; i < PERSONS_PER; i++) {
        snprintf(person, sizeof(person), "person/P%d", h * PERSONS_PER + i);
        snprintf(data, sizeof(data), "{\"household\":\"H%d\"}", h);
        send_event(k, sw_engine_day(k->e), "registry.person", person, data);
    }
}

static void random_event(struct tap_random *r, struct county *k, sw_day day)
{
    int h = (int)tap_below(r, HOUSEHOLDS);
    char subject[32];
    char data[96];

    snprintf(subject, sizeof(subject), "household/H%d", h);
    snprintf(data, sizeof(data), "{\"person\":\"P%d\"}",
             h * PERSONS_PER + (int)tap_below(r, PERSONS_PER));
    switch (tap_below(r, 6)) {
    case 0: send_event(k, day, "visit", subject, "{}"); break;
    case 1: send_event(k, day, "lost", subject, data); break;
    case 2: send_event(k, day, "hired", subject, data); break;
    case 3:
        snprintf(data, sizeof(data), "{\"grade\":%d}", (int)between(r, 1, 5));
        send_event(k, day, "hail", tap_below(r, 2) == 0 ? "area/610999101201" : "area/610999101000",
                   data);
        break;
    default:
        snprintf(data, sizeof(data), "{\"kind\":\"%s\",\"paid\":%d}",
                 tap_below(r, 2) == 0 ? "inpatient" : "drug", (int)between(r, 100, 3000));
        send_event(k, day, "bill", subject, data);
    }
}

/* Compares an earlier explanation of a day with the one given on that day. Conditions that refer to
 * no other rule must agree. Returns the number of those that differ. */
static size_t compare_days(const struct sw_json *before, const struct sw_json *now)
{
    size_t wrong = 0;

    for (size_t i = 0; i < SW_COUNTOF(conditions); i++) {
        const struct sw_json *a = nth(sw_json_get(before, "explained_rules"), i);
        const struct sw_json *b = nth(sw_json_get(now, "explained_rules"), i);

        if (strstr(conditions[i], "fired") != NULL)
            continue;
        wrong += !sw_str_eq(at(a, "truth"), at(b, "truth")) ||
                 !sw_str_eq(at(a, "terms.0.left_side.text"), at(b, "terms.0.left_side.text")) ||
                 !sw_str_eq(at(a, "used_params.0.text"), at(b, "used_params.0.text"));
    }
    return wrong;
}

struct tally {
    size_t wrong, changed;
    bool touched;
};

/* Explains a later day for every household, and lets that day come. */
static void check_later_day(struct county *k, sw_day day, struct tally *t)
{
    const uint64_t digest = sw_engine_digest(k->e);
    const struct sw_json *before[HOUSEHOLDS];
    char id[16];

    for (int h = 0; h < HOUSEHOLDS; h++) {
        snprintf(id, sizeof(id), "H%d", h);
        before[h] = ask(k, id, day, "");
        t->changed += compare_days(before[h], ask(k, id, SW_DAY_NEVER, ""));
    }
    t->touched |= sw_engine_digest(k->e) != digest || k->seen.refused > 0;
    pass_to_day(k, day);
    for (int h = 0; h < HOUSEHOLDS; h++) {
        snprintf(id, sizeof(id), "H%d", h);
        t->wrong += compare_days(before[h], ask(k, id, SW_DAY_NEVER, ""));
    }
    sw_arena_reset(&k->seen.arena);
}

static void run_round(struct tap_random *r, struct tally *t)
{
    sw_day start = day_of("2025-01-02");
    sw_day now = start + 250;
    struct county k;

    open_county(&k, random_rules(r), start);
    for (int h = 0; h < HOUSEHOLDS; h++)
        random_household(r, &k, h);
    for (sw_day day = start; day < now; day += (sw_day)between(r, 0, 6)) {
        pass_to_day(&k, day > sw_engine_day(k.e) ? day : sw_engine_day(k.e));
        random_event(r, &k, day - (sw_day)between(r, 0, 3) * 5 > start ? day - 5 : day);
    }
    pass_to_day(&k, now);
    while (sw_engine_day(k.e) < now + AHEAD)
        check_later_day(&k, sw_engine_day(k.e) + (sw_day)between(r, 1, 60), t);
    close_county(&k);
}

static void test_days_to_come(void)
{
    struct tap_random r = tap_seed();
    struct tally t = {0};

    for (int i = 0; i < ROUNDS; i++)
        run_round(&r, &t);
    is_int_named((int64_t)t.wrong, 0, "later days that came otherwise");
    ok_named(!t.touched, "the state's digest stays");
    ok_named(t.changed > 10 * ROUNDS, "those days differed from the present");
}

int main(void)
{
    test_plain();
    test_areas();
    test_days_to_come();
    return done_testing();
}
