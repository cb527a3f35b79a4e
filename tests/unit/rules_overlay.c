/* Tests that local.yaml can change every other file, and that the workbench's changes can be
 * written into it, however it is laid out. */
#include "../lib/tap.h"
#include "core/rules/describe/describe.h"
#include "core/rules/pull.h"
#include "core/rules/rules_internal.h"
#include "core/rules/settings.h"
#include <shouwang/base/mem.h>
#include <stdlib.h>

static struct sw_bundle *shipped;
static struct sw_arena arena;
static struct sw_str report; /* the diagnostics of the last compilation */

static struct sw_ruleset *noted(struct sw_ruleset *rs, struct sw_diag *diag)
{
    struct sw_buf text = {0};

    sw_diag_format(diag, &text);
    report = sw_buf_move(&text, &arena);
    sw_diag_free(diag);
    return rs;
}

static struct sw_ruleset *with_local(const char *text)
{
    struct sw_diag diag = {0};

    return noted(sw_ruleset_build(sw_bundle_with_local(shipped, sw_str(text)), "", &diag), &diag);
}

static struct sw_ruleset *must(struct sw_ruleset *rs)
{
    if (rs == NULL)
        exit(printf("Bail out! %s\n", report.p));
    return rs;
}

static void has(struct sw_str text, const char *part)
{
    if (!ok_named(sw_str_has(text, part), part))
        note("in: %s", text.p);
}

static struct sw_str in_force(const struct sw_ruleset *rs, const char *file, const char *key)
{
    return sw_setting_state(rs, file, sw_str(key), &arena).value;
}

/* ---- the overlay -------------------------------------------------------------------------- */

static void test_keys_are_distinct(void)
{
    size_t shared = 0;

    for (size_t file = 0; file <= SYSTEM_FILES; file++) {
        const struct sw_keys *keys =
            file < SYSTEM_FILES ? sw_system_keys[file] : &sw_rule_file_keys;

        for (size_t i = 0; i < keys->n; i++)
            shared += sw_system_file_of(sw_str(keys->key[i].name)) != file;
    }
    is_int_named(shared, 0, "each top-level key belongs to one kind of file");
}

static void test_overlay(void)
{
    struct sw_ruleset *plain = must(with_local(""));
    struct sw_ruleset *rs = must(with_local(
        "feeds: {供电所: {source: power}, 医保局: {period: 7d}}\n"
        "events: {power.cutoff: {feed: 供电所, fields: {owed: {type: money}}}}\n"
        "rules: [{rule: cut, label: 停电, when: power.cutoff.within(days(9)).exists(), level: "
        "red}]\n"
        "webhooks: [platform]\n"
        "deadline: {orange: {hours: 48}}\n"
        "quiet: {from: '22:30'}\n"
        "week: null\n"
        "states: {green: {deadline: {days: 15}}}\n"
        "moves: [{state: open, event: acknowledged, next: same}]\n"
        "routes: [{route: 一般, copy: [county]}, {route: 停电, rules: [cut], owner: [county]}]\n"
        "levels: {yellow: {cooldown: 9d}}\n"
        "categories: {health: {label: 看病}}\n"
        "voting: {again: 3}\n"
        "2031: {holidays: [{name: 元旦, from: 2031-01-01}]}\n"));
    struct sw_ruleset *as_shipped = sw_ruleset_as_shipped(rs);
    struct sw_schema *alone = sw_bundle_schema(rs->bundle, &(struct sw_diag){0});
    struct sw_buf page = {0};

    is_str(report, "");
    has(in_force(rs, "schema.yaml", "feeds"),
        "\"医保局\":{\"period\":\"7d\",\"source\":\"yibao\"}");
    has(in_force(rs, SW_MESSAGES_FILE, "deadline"), "\"orange\":{\"hours\":\"48\"},\"red\"");
    has(in_force(rs, SW_MESSAGES_FILE, "quiet"), "\"from\":\"22:30\",\"until\":\"07:00\"");
    is_str(in_force(rs, SW_MESSAGES_FILE, "week"), "");
    has(in_force(rs, SW_PEOPLE_FILE, "routes"), "[{\"route\":\"停电\"");
    has(in_force(rs, SW_PEOPLE_FILE, "routes"), "\"cadre\"],\"copy\":[\"county\"]}]");
    is_int_named(rs->level[1].cooldown, 9, "a level is changed in place");
    ok(alone->digest == rs->schema->digest && alone->digest != plain->schema->digest);
    ok(sw_schema_stream(alone, SW_STR("power.cutoff")) != NULL);
    ok_named(as_shipped != rs && sw_str_eq(in_force(as_shipped, SW_MESSAGES_FILE, "deadline"),
                                           in_force(plain, SW_MESSAGES_FILE, "deadline")),
             "the shipped tests see the shipped values");
    sw_ruleset_compare(plain, rs, &page);
    has(sw_buf_view(&page), "feeds.医保局.period：35d → 7d");
    has(sw_buf_view(&page), "moves：（没有） → [{state: open, event: acknowledged, next: same}]\n");
    has(sw_buf_view(&page), "voting.again：2 → 3");
    sw_buf_free(&page);
    sw_schema_free(alone);
    sw_ruleset_free(as_shipped);
    sw_ruleset_free(rs);
    sw_ruleset_free(plain);
}

static void test_mistakes(void)
{
    static const char *const cases[][2] = {
        {"\nevents: {a.b: {fields: {x: {type: mony}}}}", "local.yaml:2:35: error: type: expected"},
        {"deadline:\n  red: {hours: soon}", "local.yaml:2:16: error: hours: expected"},
        {"quiet:\n  frm: '22:00'", "local.yaml:2:3: error: unknown key frm; did you mean from?"},
        {"webhook: [a]", "local.yaml:1:1: error: unknown key webhook; did you mean webhooks?"},
        {"routes: [{route: a, owner: [mayor]}]", "local.yaml:1:29: error"},
        {"feeds:\n  # 医保局: {period: 7d}", "local.yaml:1:7: error: feeds: expected a map"},
        {"quiet: {grups: null}", "local.yaml:1:9: warning: there is no grups to remove"},
        {"levels: {red: {cooldown: x}}", "local.yaml:1:26: error: cooldown"},
        {"release: 9", "local.yaml:1:1: error: release"},
    };

    for (size_t i = 0; i < SW_COUNTOF(cases); i++) {
        sw_ruleset_free(with_local(cases[i][0]));
        has(report, cases[i][1]);
    }
}

/* ---- pulling ------------------------------------------------------------------------------ */

/* Replaces `rs` by a ruleset with the tuned.json in `tuned`, which it frees. */
static struct sw_ruleset *retuned(struct sw_ruleset *rs, struct sw_buf *tuned, struct sw_diag *diag)
{
    struct sw_ruleset *next =
        diag->errors > 0 ? NULL : sw_ruleset_tune(rs->bundle, sw_buf_view(tuned), "", diag);

    sw_buf_free(tuned);
    sw_ruleset_free(rs);
    return noted(next, diag);
}

static struct sw_ruleset *tuned(struct sw_ruleset *rs, struct sw_str changes)
{
    struct sw_diag diag = {0};
    struct sw_buf text = {0};
    struct sw_json *json;

    SW_ASSERT(sw_json_parse(&arena, sw_arena_str(&arena, changes), &json, NULL) == SW_OK);
    sw_tuning_put(rs, json, sw_day_of(2027, 3, 1), &text, &diag);
    return retuned(rs, &text, &diag);
}

static struct sw_ruleset *set(struct sw_ruleset *rs, const char *file, const char *key,
                              const char *json)
{
    struct sw_buf text = {0};

    sw_settings_put(rs, &(struct sw_setting){file, sw_str(key), .value = sw_str(json)}, &text);
    return must(retuned(rs, &text, &(struct sw_diag){0}));
}

static struct sw_ruleset *edited(struct sw_ruleset *rs, const char *text)
{
    return tuned(rs,
                 sw_arena_printf(&arena, "{\"local\":{\"text\":%s,\"version\":\"%s\"}}",
                                 sw_setting_json(&(struct sw_yaml){.text = sw_str(text)}, &arena).p,
                                 sw_local_file(rs, &arena).version.p));
}

/* Pulls the changes of `active` into a folder whose local.yaml is `file`. Returns its new text, or
 * an empty one if that fails. A successful pull has been checked to change no value. */
static struct sw_str pulled(const struct sw_ruleset *active, const char *file)
{
    struct sw_diag diag = {0};
    struct sw_bundle *folder = sw_bundle_with_local(shipped, sw_str(file));
    struct sw_ruleset *rs = noted(sw_folder_pulled(folder, "r", active, &diag), &diag);
    const struct sw_str text =
        sw_arena_str(&arena, rs == NULL ? SW_STR("") : sw_bundle_local(rs->bundle));

    ok_named(rs == NULL || sw_bundle_tuned(rs->bundle).n == 0, "no setting is left");
    sw_ruleset_free(rs);
    sw_bundle_free(folder);
    return text;
}

static void check_comments(const char *old, struct sw_str now)
{
    size_t lost = 0;

    for (const char *at = old; (at = strstr(at, "# ")) != NULL; at++)
        lost += !sw_text_has(now, (struct sw_str){at, strcspn(at, "\r\n")});
    is_int_named(lost, 0, "every comment stays");
}

static void test_layouts(void)
{
    static const char *const files[] = {
        "",
        "# only a comment",
        "params: {}\nrules: []\ndeadline: {}\n",
        "\xef\xbb\xbf# Notepad\r\nparams:\r\n    \"yellow_line\":   12   # 会议\r\n",
        "---\n  params: {orange_line: 50, # a\n    yellow_line: 12, # b\n  }\n...\n",
        "{\"params\": {\"yellow_line\": {\"value\": 12, \"source\": \"文件#3\"}}}",
        "rules:\n- rule: absence # c\n  message: |\n    缺课 #1\n\n# d\n- {rule: dropout, level: "
        "red}\n"
        "params:\n  yellow_line:\n    # e\n    12\n  income_line:\n    value: 9000 # f",
        "params:\n  income_line: {value: 9000, # g\n    source: x}\n  yellow_line:\n    values:\n"
        "    - value: 11 # h\n    -\n      from: 2028-01-01\n      value: 13\n",
        "signature: >- # i\n  旧的\n\ndeadline:\n  red: # j\n    # k\n    days: 1 # l\n"
        "copy:\n  red:\n  - county # m\n  orange: [county] # n\nparams:\n  income_line: 9000 # o\n",
    };

    for (size_t i = 0; i < SW_COUNTOF(files); i++) {
        struct sw_ruleset *rs =
            must(tuned(must(with_local(files[i])),
                       SW_STR("{\"params\":{\"yellow_line\":\"20\",\"income_line\":\"9200\","
                              "\"red_line@2027-09-01\":\"180\"},\"rules\":{\"absence\":false}}")));
        struct sw_str text;

        rs = set(rs, SW_MESSAGES_FILE, "signature", "\"清岭县: #1\"");
        rs = set(rs, SW_MESSAGES_FILE, "deadline",
                 "{yellow: {days: 10}, orange: {days: 3}, red: {work_hours: 8}}");
        rs = set(rs, SW_MESSAGES_FILE, "visit_budget", "{per_township: 12}");
        rs = set(rs, SW_PEOPLE_FILE, "copy", "{red: [township]}");
        text = pulled(rs, files[i]);
        if (!ok_named(text.n > 0, "the changes are written"))
            note("%s%s", report.p, sw_pulled_text(rs, &arena).p);
        check_comments(files[i], text);
        ok_named(sw_str_has(text, "\r\n") == sw_str_has(sw_str(files[i]), "\r\n"),
                 "line ends stay");
        sw_ruleset_free(rs);
    }
}

#define WATER "{rule: w, label: 水, when: hh.members_n > 9, level: yellow}"

static void test_two_edits(void)
{
    const char *base = "params:\n  yellow_line: 11\nrules:\n  - " WATER "\n";
    struct sw_ruleset *rs =
        must(edited(must(with_local(base)), "# 专班\nparams:\n  yellow_line: 13\nrules:\n"
                                            "  - rule: absence\n    # 表单\n    level: red\n"));

    is_str(pulled(rs, "params: {yellow_line: 11, red_line: 150} # 自己的\nrules:\n- " WATER "\n"
                      "webhooks: [a]\n"),
           "params: {yellow_line: 13, red_line: 150} # 自己的\nrules:\n- rule: absence\n  # 表单\n"
           "  level: red\nwebhooks: [a]\n# 专班\n");
    is_str(pulled(rs, "params:\n  yellow_line: 14\n"), "");
    has(report, "r/local.yaml: error: yellow_line was changed both here and in the workbench");
    ok(edited(rs, "roles: {county: {permissions: [audit]}}\n") == NULL);
    has(report, "local.yaml:1:1: error: roles cannot be changed in this text");
}

int main(void)
{
    shipped = sw_bundle_load("rules", &(struct sw_err){0});
    SW_ASSERT(shipped != NULL);
    test_keys_are_distinct();
    test_overlay();
    test_mistakes();
    test_layouts();
    test_two_edits();
    sw_bundle_free(shipped);
    sw_arena_free(&arena);
    return done_testing();
}
