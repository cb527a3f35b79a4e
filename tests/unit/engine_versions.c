/* Tests versions of rules and parameters: the metadata of rule files, the dates of rules, the
 * checks on a whole folder at load time, and the version that a case records. */
#include "../lib/tap.h"
#include "core/explain/ruletest.h"
#include "ruleset_help.h"
#include <shouwang/base/date.h>
#include <shouwang/base/mem.h>
#include <shouwang/engine/engine.h>

#define PARAMS                                                                                     \
    "params:\n"                                                                                    \
    "  days: {label: 多少天, unit: 天, value: 90, min: 30, max: 365}\n"                        \
    "  line: {label: 预警线, unit: 元, value: 5000, min: 1000, max: 50000}\n"                  \
    "  share: {unit: 比例, value: 0.5, min: 0.1, max: 1}\n"
#define HEADS                                                                                      \
    "categories: {health: {label: 因病}}\n"                                                      \
    "levels: {yellow: {label: 黄色}}\n"
#define RULE(name, more)                                                                           \
    "  - {rule: " name ", label: 甲, category: health, score: 10, message: 乙, " more              \
    ", level: yellow}\n"
#define USES "when: medical.bill.within(days(p.days)).sum(paid) >= p.line * p.share"

/* Checks whether a line starts a diagnostic, ignoring the warnings about missing tests and unread
 * events. */
static bool is_diagnostic(struct sw_str line)
{
    return line.n > 0 && line.p[0] != ' ' && memmem(line.p, line.n, "has no tests", 12) == NULL &&
           memmem(line.p, line.n, "reads the events", 16) == NULL;
}

/* Returns the first diagnostic for a folder of these files (NULL: omitted), or "" if there is
 * none. */
static struct sw_str first_finding(const char *params, const char *rules)
{
    static char text[600];
    const struct rule_file files[] = {{"numbers.yaml", sw_str(params)},
                                      {"rules.yaml", sw_str(rules)},
                                      {"schema.yaml", sw_str(small_schema)}};
    struct sw_diag diag = {0};
    struct sw_buf out = {0};
    struct sw_str rest;
    struct sw_str line = {NULL, 0};

    sw_ruleset_free(build_rules(files, SW_COUNTOF(files), &diag));
    sw_diag_format(&diag, &out);
    rest = sw_buf_view(&out);
    while (rest.n > 0 && sw_str_split(&rest, '\n', &line) && !is_diagnostic(line)) {}
    line = is_diagnostic(line) ? line : (struct sw_str){NULL, 0};
    snprintf(text, sizeof(text), "%.*s", SW_STR_ARG(line));
    sw_buf_free(&out);
    sw_diag_free(&diag);
    return sw_str(text);
}

/* ---- diagnostics about a folder ----------------------------------------------------------- */

static const struct {
    const char *rules, *finding;
} folders[] = {
    {HEADS "rules:\n" RULE("a", USES), ""},
    {HEADS "rules:\n" RULE("a", "from: 2024-01-02, until: 2024-01-01, " USES),
     "rules.yaml:4:91: error: until lies before from"},
    /* four keys are a whole rule, but one without a level or points alerts nobody */
    {HEADS "rules:\n  - {rule: a, label: 甲, level: yellow, " USES "}\n", ""},
    {HEADS "rules:\n  - {rule: a, label: 甲, " USES "}\n",
     "rules.yaml:4:12: warning: a can alert nobody; give it a level, such as level: yellow"},
    {HEADS "rules:\n  - {rule: a, label: 甲, " USES "}\n" RULE("b", "when: \"fired('a')\""), ""},
    {HEADS "rules:\n" RULE("a", "when: medical.bill.paid > 5"),
     "rules.yaml:4:84: error: these are many events; write sum(paid), max(paid) or exists(paid > "
     "…)"},
    /* lines in the wrong order, and a bare number outside local.yaml */
    {"rising_params: [share, days]\n" HEADS "rules:\n" RULE("a", USES), ""},
    {"rising_params: [days, share]\n" HEADS "rules:\n" RULE("a", USES),
     "numbers.yaml:4:3: warning: share (0.5) lies below days (90); these lines are in the wrong "
     "order"},
    {"params: {days: 40}\n" HEADS "rules:\n" RULE("a", USES),
     "rules.yaml:1:10: error: days: a new value for a parameter belongs in local.yaml"},
    /* nobody is asked about a serious case */
    {"levels: {yellow: {label: 黄色}, red: {label: 红色}}\n"
     "rules:\n  - {rule: a, label: 甲, level: red, ask: 2, " USES "}\n",
     "rules.yaml:3:37: warning: ask is ignored and can be deleted: an orange or red household is "
     "visited without asking"},
    /* a task cannot have points or a level */
    {HEADS "rules:\n  - {rule: a, label: 甲, kind: task, message: 乙, score: 5, " USES "}\n",
     "rules.yaml:4:49: warning: score: a task gives no points and no level; take this out"},
    {HEADS "rules:\n  - {rule: a, label: 甲, kind: task, message: 乙, level: yellow, " USES "}\n",
     "rules.yaml:4:49: warning: level: a task gives no points and no level; take this out"},
    {HEADS "rules:\n  - {rule: a, label: 甲, kind: task, message: 乙, subject: village, " USES
           "}\n",
     "rules.yaml:4:49: error: a task is about a household; for a village, ask a question: or set a "
     "level:"},
    {HEADS "rules:\n" RULE("a", "storm: false, " USES),
     "rules.yaml:4:66: error: storm: false is for tasks (kind: task)"},
    /* a duplicate name is reported with both positions */
    {HEADS "rules:\n" RULE("a", USES) RULE("a", USES),
     "rules.yaml:4:12: error: two rules are called a, here and in line 5 of rules.yaml; rename the "
     "newer one, or if its file is a copy, move that out of the folder"},
    /* unused parameters; a use in an event condition, a let or a message counts */
    {HEADS "rules:\n" RULE("a", "when: medical.bill.within(days(p.days)).exists()"),
     "numbers.yaml:3:3: warning: no rule uses the parameter line"},
    {HEADS "rules:\n" RULE(
         "a", "when: medical.bill.within(days(p.days)).where(paid > p.line * p.share).exists()"),
     ""},
    {HEADS "rules:\n"
           "  - {rule: a, label: 甲, category: health, level: yellow, message: \"{{p.line}}\", "
           "let: {x: p.share > 0.2}, when: medical.bill.count() > p.days && x}\n",
     ""},
    {HEADS "rules:\n" RULE("a", "subject: village, when: medical.bill.within(days(p.days))"
                                ".sum(paid) > p.line * p.share"),
     ""},
    /* cycles through fired(), and unused lets */
    {HEADS "rules:\n" RULE("a", "when: \"fired('b')\"")
         RULE("b", "when: \"fired('a') && "
                   "medical.bill.sum(paid) > p.line * p.share"
                   " && p.days > 3\""),
     "rules.yaml:4:12: error: a asks about itself with fired(), perhaps through other rules"},
    {HEADS "rules:\n" RULE("a", "let: {spare: 1 + 1}, " USES),
     "rules.yaml:4:72: warning: spare is never used"},
    /* restrictions on event conditions, and values that may be unknown */
    {HEADS "rules:\n" RULE("a", "when: \"medical.bill.where(today > date('2024-01-01')).count() > "
                                "p.days && p.line * p.share > 0\""),
     "rules.yaml:4:92: error: conditions on events cannot look at today; use within(…), "
     "older_than(…) or between(…)"},
    {HEADS "rules:\n" RULE("a", "when: medical.bill.within(days(p.days)).max(paid) >= p.line * "
                                "p.share"),
     "rules.yaml:4:105: warning: max() is unknown when there are no events; write .orValue(...) "
     "after it"},
    {HEADS "rules:\n" RULE("a", "when: medical.bill.within(days(p.days)).latest().paid >= p.line * "
                                "p.share"),
     "rules.yaml:4:105: warning: latest() is unknown when there are no events; write .orValue(...) "
     "after it"},
    {HEADS "rules:\n" RULE("a", "when: medical.bill.within(days(p.days)).avg(paid).orValue(0) >= "
                                "p.line * p.share"),
     ""},
};

#define GOOD_RULES HEADS "rules:\n" RULE("a", USES)

/* ---- events that no rule reads ------------------------------------------------------------ */

static void test_unread(void)
{
    static const char schema[] =
        "schema: 3\ntimezone: Asia/Shanghai\n"
        "household: {name: {type: string, optional: true}}\n"
        "events:\n"
        "  by.when: {label: 甲}\n"
        "  by.unless: {label: 甲}\n"
        "  by.message: {label: 甲}\n"
        "  by.macro: {label: 甲}\n"
        "  by.area: {label: 甲}\n"
        "  by.people: {label: 甲}\n"
        "  by.spare.macro: {label: 甲}\n"
        "  alert.raised: {label: 甲, feed: engine, fields: {level: {type: enum(level)}}}\n"
        "  person.left: {label: 甲, leaves: true, fields: {person: {type: person}}}\n"
        "  by.nobody: {label: 甲}\n"
        "enums: {level: {yellow: 黄色}}\n";
    static const char rules[] = HEADS
        "macros: {used: by.macro.count(), spare: by.spare.macro.count()}\n"
        "rules:\n" RULE("a", "when: by.when.unless(by.unless).exists() && used > 0") RULE(
            "b", "subject: village, when: by.area.exists()") "  - {rule: c, label: 甲, kind: task, "
                                                             "when: by.when.exists(), message: "
                                                             "\"{{by.message.count()}}\"}\n";
    const struct rule_file files[] = {{"people.yaml", SW_STR("needs_owner: by.people.exists()\n")},
                                      {"rules.yaml", sw_str(rules)},
                                      {"schema.yaml", sw_str(schema)}};
    struct sw_diag diag = {0};
    struct sw_buf out = {0};

    sw_ruleset_free(build_rules(files, SW_COUNTOF(files), &diag));
    for (const struct sw_diagnostic *f = diag.first; f != NULL; f = f->next) {
        if (!sw_str_is(f->at.file, "rules.yaml"))
            sw_buf_printf(&out, "%.*s:%u %.*s\n", SW_STR_ARG(f->at.file), f->at.line,
                          SW_STR_ARG(f->message));
    }
    is_str_named(sw_buf_view(&out),
                 "schema.yaml:11 no rule reads the events by.spare.macro\n"
                 "schema.yaml:14 no rule reads the events by.nobody\n",
                 "what no rule reads, with its place");
    sw_buf_free(&out);
    sw_diag_free(&diag);
}

/* ---- dates -------------------------------------------------------------------------------- */

static void count_failures(void *ctx, const struct sw_test_case *test, struct sw_str failures)
{
    (void)ctx;
    (void)test;
    if (failures.n > 0)
        note("%.*s", SW_STR_ARG(failures));
}

/* A rule applies only between its first and last day. */
static void test_dates(void)
{
    static const char rules[] =
        "ruleset: 医疗\nversion: 1\n" HEADS "rules:\n"
        "  - rule: early\n    from: 2024-02-12\n    until: 2024-02-20\n    label: 甲\n    "
        "category: health\n    score: 10\n    level: yellow\n "
        "   message: "
        "乙\n"
        "    " USES "\n"
        "    tests:\n"
        "      - household: {}\n"
        "        name: 生效期内\n"
        "        events: [{on: 2024-02-10, medical.bill: {person: 张三, paid: 50000}}]\n"
        "        expect: {2024-02-11: off, 2024-02-12: 10, 2024-02-20: 10, 2024-02-21: off}\n"
        "  - rule: from_later\n    label: 甲\n    category: health\n    score: 10\n    level: "
        "yellow\n    "
        "message: "
        "乙\n"
        "    from: 2024-02-15\n    until: 2024-02-20\n"
        "    " USES "\n"
        "    tests:\n"
        "      - household: {}\n"
        "        name: 规则自己的日期更晚\n"
        "        events: [{on: 2024-02-10, medical.bill: {person: 张三, paid: 50000}}]\n"
        "        expect: {2024-02-14: off, 2024-02-15: 10, 2024-02-20: 10, 2024-02-21: off}\n";
    const struct rule_file files[] = {{"numbers.yaml", sw_str(PARAMS)},
                                      {"rules.yaml", sw_str(rules)},
                                      {"schema.yaml", sw_str(small_schema)}};
    struct sw_test_report report = {.done = count_failures};
    struct sw_diag diag = {0};
    struct sw_ruleset *rs = build_rules(files, SW_COUNTOF(files), &diag);
    const struct sw_rule_file *file;

    sw_diag_print(&diag, stdout);
    SW_ASSERT(rs != NULL);
    sw_ruleset_test(rs, &report);
    is_int_named(report.passed, 2, "from and until bound each rule");
    is_int(report.failed, 0);
    is_int(sw_ruleset_files(rs, &file), 2);
    is_str(file[1].file, "rules.yaml");
    is_str(file[1].ruleset, "医疗");
    is_str(file[1].version, "1");
    sw_ruleset_free(rs);
    sw_diag_free(&diag);
}

/* ---- the version that a case records ------------------------------------------------------ */

struct world {
    struct sw_engine *e;
    struct sw_effects fx;
    struct sw_err err;
    int64_t seq;
    sw_time now;
};

static void input(struct world *w, enum sw_input_kind kind, const char *body)
{
    struct sw_input in = {.seq = ++w->seq, .now = w->now, .kind = kind, .body = sw_str(body)};
    enum sw_refusal why;

    if (sw_engine_apply(w->e, &in, &w->fx, &why, &w->err) != SW_VERDICT_ACCEPTED)
        note("%s: %s", body, w->err.text);
}

#define CHANGE(id, type, subject, data)                                                            \
    "{\"specversion\":\"1.0\",\"id\":\"" id "\",\"source\":\"m\",\"type\":\"" type                 \
    "\",\"subject\":\"" subject "\",\"time\":\"2024-06-01T09:00:00+08:00\",\"data\":{" data "}}"

static void begin_world(struct world *w, struct sw_ruleset *rs)
{
    sw_day day;

    SW_ASSERT(sw_date_parse(SW_STR("2024-06-01"), &day));
    *w = (struct world){.now = ((sw_time)day * 86400 + 4 * 3600) * SW_SECOND};
    w->e = sw_engine_new((struct sw_hash_key){1, 2}, rs);
    input(w, SW_IN_TICK, "2024-06-01");
}

static struct sw_ruleset *county_rules(void)
{
    static const char schema[] =
        "schema: 1\n"
        "household: {township: {type: string, optional: true}}\n"
        "events: {medical.bill: {fields: {person: {type: person}, paid: {type: money}}}}\n";
    static const char rules[] =
        "ruleset: 防返贫\nversion: 2024.3\n" GOOD_RULES
        "  - {rule: b, label: 乙, kind: task, when: 'hh.township == \"青山乡\"'}\n"
        "  - {rule: c, label: 丙, kind: task, when: 'hh.township == \"海洋局\"'}\n";
    const struct rule_file files[] = {{"numbers.yaml", SW_STR(PARAMS)},
                                      {"rules.yaml", sw_str(rules)},
                                      {"schema.yaml", sw_str(schema)}};
    struct sw_diag diag = {0};
    struct sw_ruleset *rs = build_rules(files, SW_COUNTOF(files), &diag);

    SW_ASSERT(rs != NULL);
    sw_diag_free(&diag);
    return rs;
}

static void check_areas(const struct world *w, const char *want, const char *name)
{
    struct sw_diag diag = {0};
    struct sw_buf out = {0};

    sw_engine_check_areas(w->e, sw_engine_rules(w->e), &diag);
    for (const struct sw_diagnostic *f = diag.first; f != NULL; f = f->next)
        sw_buf_printf(&out, "%.*s\n", SW_STR_ARG(f->message));
    is_str_named(out.p == NULL ? SW_STR("") : sw_buf_view(&out), want, name);
    is_int(diag.errors, 0);
    sw_buf_free(&out);
    sw_diag_free(&diag);
}

static void test_case(void)
{
    struct world w;

    begin_world(&w, county_rules());
    check_areas(&w, "", "nothing is said of places while none is registered");
    input(&w, SW_IN_EVENT, CHANGE("a", "registry.area", "area/1", "\"name\":\"平川县\""));
    input(&w, SW_IN_EVENT,
          CHANGE("b", "registry.area", "area/2", "\"name\":\"青山镇\",\"parent\":\"1\""));
    input(&w, SW_IN_EVENT,
          CHANGE("c", "registry.area", "area/3", "\"name\":\"石桥村\",\"parent\":\"2\""));
    input(&w, SW_IN_EVENT, CHANGE("d", "registry.household", "household/H1", "\"area\":\"3\""));
    input(&w, SW_IN_EVENT, CHANGE("e", "registry.person", "person/P1", "\"household\":\"H1\""));
    check_areas(&w,
                "no area is called 青山乡, so this changes nothing; did you mean 青山镇?\n"
                "no area is called 海洋局, so this changes nothing\n",
                "places nobody knows");
    input(&w, SW_IN_EVENT,
          CHANGE("f", "medical.bill", "household/H1", "\"person\":\"P1\",\"paid\":9000"));
    is_int(w.fx.steps.n > 0, 1);
    is_str(w.fx.steps.at[0].kind, "raised");
    is_str(w.fx.steps.at[0].text, "黄色 10分：甲。依据：防返贫 2024.3");
    sw_engine_free(w.e);
    sw_effects_free(&w.fx);
}

int main(void)
{
    for (size_t i = 0; i < SW_COUNTOF(folders); i++)
        is_str_named(first_finding(PARAMS, folders[i].rules), folders[i].finding,
                     folders[i].finding[0] == '\0' ? "nothing to say" : folders[i].finding);
    test_unread();
    test_dates();
    test_case();
    return done_testing();
}
