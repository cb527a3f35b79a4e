/* Tests the Chinese read-back of whole rules. The shipped rules must be rendered entirely in words,
 * so that the approving official never sees an expression. */
#include "../lib/tap.h"
#include "core/rules/describe/describe.h"
#include "core/rules/rules.h"
#include "ruleset_help.h"

static struct sw_ruleset *built(struct sw_bundle *b)
{
    struct sw_diag diag = {0};
    struct sw_ruleset *rs = b == NULL ? NULL : sw_ruleset_build(b, "", &diag);

    ok_named(rs != NULL, "the rules load");
    if (rs == NULL)
        sw_diag_print(&diag, stdout);
    sw_diag_free(&diag);
    return rs;
}

/* Checks that every rule is rendered in words, with no raw expression left. */
static void all_in_words(const struct sw_ruleset *rs)
{
    for (size_t i = 0; rs != NULL && i < sw_ruleset_rules(rs); i++) {
        struct sw_buf text = {0};
        bool complete = sw_rule_describe(rs, i, &text);

        ok_named(complete && strchr(text.p, '`') == NULL, rs->rule[i].name.p);
        if (!complete)
            printf("# no words or no label: %s\n", text.p);
        sw_buf_free(&text);
    }
}

static void shipped_in_words(void)
{
    struct sw_err err;
    struct sw_ruleset *rs = built(sw_bundle_load("rules", &err));

    all_in_words(rs);
    sw_ruleset_free(rs);
}

/* ---- details other than the condition ----------------------------------------------------- */

static const char schema[] =
    "schema: 1\ntimezone: Asia/Shanghai\n"
    "feeds: {人社局: {period: 40d}}\n"
    "enums: {roof: {straw: 草, tile: 瓦, slab: 水泥}}\n"
    "household:\n"
    "  roof: {type: enum(roof), label: 屋顶}\n"
    "  income: {type: money, optional: true, label: 收入}\n"
    "  poor: {type: bool, label: 困难户}\n"
    "events:\n"
    "  lost: {label: 失业, feed: 人社局, fields: {person: {type: person}}}\n"
    "  hired: {label: 就业, feed: 人社局, fields: {person: {type: person}}}\n"
    "  paid: {label: 记账, feed: 乡镇, coverage: partial, fields: {amount: {type: money}}}\n";

static const char params[] = "params:\n"
                             "  line: {label: 预警线, unit: 元, min: 1, max: 9000, values: [{from: "
                             "2023-01-01, value: 100.5}, "
                             "{from: 2024-03-14, value: 200}]}\n"
                             "  days: {label: 等几天, unit: 天, value: 30, min: 1, max: 90}\n";

static const char rules[] =
    "categories: {work: {label: 务工}}\n"
    "levels: {yellow: {label: 黄色}, red: {label: 红色}}\n"
    "macros: {needy: hh.poor && hh.income < 5000}\n"
    "rules:\n"
    "  - {rule: jobless, label: 失业, category: work, level: red, for: 7d, keep: 30, cooldown: "
    "15d,\n"
    "     when: 'lost.unless(hired, person).older_than(days(p.days)).count() >= 1', score: 10,\n"
    "     from: 2024-01-01, until: 2024-12-31, sms: 失业, message: m}\n"
    "  - {rule: thrift, label: 结余少, category: work, enabled: false, score: "
    "5,\n"
    "     when: 'paid.within(days(30)).sum(amount).orValue(0) < p.line', clear: 'hh.income > 1',\n"
    "     message: m}\n"
    "  - {rule: call, kind: task, label: 去看看, when: needy, message: m}\n"
    "  - {rule: village, subject: village, label: 一村多户, category: work, score: 10,\n"
    "     when: 'lost.distinct(household) >= 3', message: m}\n";

static const char *const expected[] = {
    "【失业】计入“务工”，直接不低于红色\n"
    "  适用：2024-01-01起至2024-12-31止\n"
    "  当：〔失业〕中之后没有〔就业〕的（同一人）中已满“等几天”(30天)的次数不低于1\n"
    "  持续7天才算\n"
    "  条件消失后保留30天\n"
    "  加分：10分\n"
    "  提醒后15天内不重复提醒\n"
    "  缺数据时：按条件不成立处理\n"
    "  依赖：人社局报送〔就业〕，漏报会造成误报；人社局超过40天没有报送时暂不新增\n"
    "  短信原因：失业\n",
    "【结余少】计入“务工”\n"
    "  已停用\n"
    "  "
    "当：近30天〔记账〕金额合计（不详时取0元）低于“预警线”(2023-01-01起100.5、2024-03-14起200元)\n"
    "  解除：收入超过1元\n"
    "  加分：5分\n"
    "  缺数据时：按条件不成立处理\n"
    "  数据不全：〔记账〕没有记录时按不详处理\n"
    "  依赖：乡镇报送〔记账〕，漏报会造成误报\n",
    "【去看看】工作任务，不计分\n"
    "  当：needy\n"
    "  其中：needy＝困难户，并且收入低于5000元\n"
    "  缺数据时：按条件不成立处理\n",
    "【一村多户】计入“务工”\n"
    "  以村为单位，按该村内各户的情况合并判断\n"
    "  当：〔失业〕户数不低于3\n"
    "  加分：10分\n"
    "  缺数据时：按条件不成立处理\n",
};

static void settings(void)
{
    const struct rule_file files[] = {{"schema.yaml", sw_str(schema)},
                                      {"numbers.yaml", sw_str(params)},
                                      {"rules.yaml", sw_str(rules)}};
    struct sw_diag diag = {0};
    struct sw_ruleset *rs = build_rules(files, SW_COUNTOF(files), &diag);

    is_int(rs == NULL ? 0 : sw_ruleset_rules(rs), SW_COUNTOF(expected));
    for (size_t i = 0; rs != NULL && i < SW_COUNTOF(expected); i++) {
        struct sw_buf text = {0};

        sw_rule_describe(rs, i, &text);
        is_str(sw_buf_view(&text), expected[i]);
        sw_buf_free(&text);
    }
    if (rs == NULL)
        sw_diag_print(&diag, stdout);
    sw_ruleset_free(rs);
    sw_diag_free(&diag);
}

/* ---- conditions and points ---------------------------------------------------------------- */

static const struct {
    const char *when, *score, *line;
} examples[] = {
    {"hh.income < (hh.poor ? 9000 : 6000)", "5",
     "  当：收入低于（困难户时为9000元，否则为6000元）\n"},
    {"hh.income / 4 < 2000", "5", "  当：收入除以4低于2000元\n"},
    {"paid.within(days(90)).sum(amount) > hh.income * 0.3", "5",
     "  当：近90天〔记账〕金额合计超过收入的0.3倍\n"},
    {"paid.within(days(7)).max(amount).orValue(0) >= 800 && hh.poor", "5",
     "  当：近7天〔记账〕最高金额（不详时取0元）不低于800元，并且困难户\n"},
    {"hh.poor || hh.income < 3000", "5", "  当：困难户，或者收入低于3000元\n"},
    {"hh.roof in [\"straw\", \"tile\"]", "5", "  当：屋顶是草/瓦\n"},
};

static void formulas(void)
{
    for (size_t i = 0; i < SW_COUNTOF(examples); i++) {
        struct rule_file files[] = {{"schema.yaml", sw_str(schema)}, {"rules.yaml", {NULL, 0}}};
        struct sw_buf source = {0};
        struct sw_buf text = {0};
        struct sw_diag diag = {0};
        struct sw_ruleset *rs;

        sw_buf_printf(&source,
                      "categories: {work: {label: 务工}}\n"
                      "levels: {yellow: {label: 黄色}}\n"
                      "rules: [{rule: r, label: 例, category: work, message: m,\n"
                      "         when: '%s', score: '%s'}]\n",
                      examples[i].when, examples[i].score);
        files[1].text = sw_buf_view(&source);
        rs = build_rules(files, SW_COUNTOF(files), &diag);
        if (rs == NULL)
            sw_diag_format(&diag, &text);
        else
            sw_rule_describe(rs, 0, &text);
        if (!ok_named(sw_str_has(sw_buf_view(&text), examples[i].line), examples[i].when))
            note("got %s", text.p);
        sw_ruleset_free(rs);
        sw_diag_free(&diag);
        sw_buf_free(&text);
        sw_buf_free(&source);
    }
}

int main(void)
{
    shipped_in_words();
    settings();
    formulas();
    return done_testing();
}
