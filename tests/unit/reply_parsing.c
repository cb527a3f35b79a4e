/* Tests the reply parser alone, with the phrases of cases.yaml: case numbers, answer and reason.
 * answers.c runs hundreds of realistic replies through the engine. */
#include "../lib/tap.h"
#include "core/engine/replies/parse_internal.h"
#include <shouwang/base/mem.h>

static size_t parse(struct sw_arena *arena, const struct sw_ruleset *rules, struct sw_str text,
                    struct sw_reply_answer *answer)
{
    struct sw_reply_text r = sw_reply_text_of(arena, rules, SW_STR("平川县农业农村局"), text);

    return sw_reply_parse(arena, &r, answer);
}

/* Expected results look like "101-102 needs_help; 103 not_true(1)". */
static const struct {
    const char *text, *want;
} texts[] = {
    {"1", "needs_help"},
    {"\u200b１。", "needs_help"},
    {"收到 1", "needs_help"},
    {"1需帮", "needs_help"},
    {"103 去了，家里没人", "103 unreached"},
    {"101-102 1", "101-102 needs_help"},
    {"101、103至105都需要帮扶", "101 needs_help; 103-105 needs_help"},
    {"1 101,4 102", "101 unclear; 102 unclear"},
    {"101 1,101 3", "101 unclear"},
    {"101 1,102 再看看", "101 needs_help; 102 unclear"},
    {"31", "not_true(1)"},
    {"叁", "not_true"},
    {"3 1", "unclear"},
    {"101 3 家里有存款", "101 unclear"},
    {"101 3 家里很困难", "101 unclear"},
    {"3 家里有存款", "unclear"},
    {"3没人在家", "unclear"},
    {"属实，无风险", "not_true"},
    {"情况属实，暂无返贫风险，继续关注", "not_true"},
    {"情况属实，不纳入监测", "unclear"},
    {"属实，需要帮扶", "needs_help"},
    {"不需要帮扶", "unclear"},
    {"无风险吗", "unclear"},
    {"已帮他申请临时救助", "unclear"},
    {"5医疗救助", "measure"},
    {"7 不同意", "unclear"},
    {"101", "101 who"},
    {"是哪家", "who"},
    {"102 1 欠债 900 2", "102 unclear"},
    {"102 3,但是孩子交不起学费", "102 unclear"},
    {"102 2 临时救助,还没批", "102 helped"},
    {"102 1 可能要办低保", "102 needs_help"},
    {"102 1家里欠了债", "102 needs_help"},
    {"102 1 儿子不在家", "102 needs_help"},
    {"102 1 孩子上高三", "102 needs_help"},
    {"102 1 能不能办低保？", "102 needs_help"},
    {"102 1？", "102 unclear"},
    {"102 1 无风险，家里有存款", "102 needs_help"},
    {"102 1 不对，是3", "102 needs_help"},
    {"100 1 天天吃药", "100 needs_help"},
    {"100 1 家里 3 人都有病", "100 needs_help"},
    {"102，1 个人带 2 娃", "102 needs_help"},
    {"102 1 月月要透析", "102 needs_help"},
    {"102 2天天送饭", "102 helped"},
    {"102 3 天天在家", "102 unclear"},
    {"102 1 住院了，103 3", "102 unclear"},
    {"1 个人住", "unclear"},
    {"5155的 4", "5155 unreached"},
    {"102号的1", "102 needs_help"},
    {"102的儿子 1", "102 unclear"},
    {"102 门锁着，4", "102 unreached"},
    {"102 还没去，老刘 1", "102 unclear"},
    {"不是102，103 1", "unclear"},
    {"102 他爹家 1", "102 unclear"},
    {"102 无风险3", "102 not_true"},
    {"102 3 不清楚", "102 unclear"},
    {"102 3 个病人", "102 unclear"},
    {"102 4 号去", "102 unclear"},
    {"102 1万多", "102 unclear"},
    {"102 2级残疾", "102 unclear"},
    {"102 1 欠了1万5,还要化疗", "102 needs_help"},
    {"102 1 娃上高3", "102 needs_help"},
    {"102 4 去的那天是1月3", "102 unreached"},
    {"102 4 打错了应该1", "102 unclear"},
    {"102 2,000元", "102 unclear"},
    {"102 2000 元", "102 unclear"},
    {"1 101,4 102,3 103 谢谢", "101 unclear; 102 unclear; 103 unclear"},
    {"275有风险", "275 needs_help"},
    {"275没有风险", "275 not_true"},
    {"621家里没人", "621 unreached"},
    {"621家里没人管", "621 unclear"},
    {"他家2人住院", "unclear"},
    {"8:30开会", "unclear"},
    {"？？", "unclear"},
    {"", "unclear"},
    {"1\n发自我的手机", "unclear"},
};

static void put(const struct sw_reply_answer *s, struct sw_buf *out)
{
    const char *other = s->means == WORDS_WHO ? "who" : "unclear";

    if (out->n > 0)
        sw_buf_cstr(out, "; ");
    if (s->from > 0)
        sw_buf_printf(out, "%lld", (long long)s->from);
    if (s->to > s->from)
        sw_buf_printf(out, "-%lld", (long long)s->to);
    sw_buf_printf(out, "%s%s", s->from > 0 ? " " : "",
                  s->means < CASE_EVENTS ? sw_workflow_events[s->means] : other);
    if (s->reason > 0)
        sw_buf_printf(out, "(%u)", s->reason);
    else if (s->means == ON_NOT_TRUE && s->words.n > 0)
        sw_buf_printf(out, " %.*s", SW_STR_ARG(s->words));
}

/* Any random text must parse to a consistent result. */
static void test_anything(const struct sw_ruleset *rules, struct sw_arena *arena)
{
    static const char *const pieces[] = {
        "1", "31",   "101", "102-105", "9999999999", " ",      "\n",   ",",    "?",
        "-", "编号", "不",  "人",      "😊",          "\u200b", "\xe4", "\xff", "【平川县防返贫】"};
    struct tap_random random = tap_seed();
    struct sw_buf text = {0};
    size_t bad = 0;

    for (int i = 0; i < 20000; i++) {
        struct sw_reply_answer said[ANSWERS_MAX];
        size_t n;

        sw_buf_clear(&text);
        for (uint32_t k = tap_below(&random, 12); k > 0; k--) {
            uint32_t which = tap_below(&random, (uint32_t)(SW_COUNTOF(pieces) * 2));

            if (which < SW_COUNTOF(pieces))
                sw_buf_cstr(&text, pieces[which]);
            else
                sw_buf_str(&text, rules->workflow
                                      ->word[tap_below(&random, (uint32_t)rules->workflow->n_words)]
                                      .text);
        }
        n = parse(arena, rules, sw_buf_view(&text), said);
        bad += n == 0 || n > ANSWERS_MAX;
        for (size_t k = 0; k < n; k++)
            bad += said[k].from > said[k].to || said[k].means > WORKFLOW_MEANINGS ||
                   said[k].digit > NO_DIGIT || said[k].reason >= WORKFLOW_REASONS;
        sw_arena_reset(arena);
    }
    is_int_named(bad, 0, "whatever is written, what is read makes sense");
    sw_buf_free(&text);
}

int main(void)
{
    struct sw_err err = {.code = SW_OK};
    struct sw_diag diag = {0};
    struct sw_bundle *files = sw_bundle_load("rules", &err);
    struct sw_ruleset *rules = files == NULL ? NULL : sw_ruleset_build(files, "", &diag);
    struct sw_arena arena = {0};
    struct sw_buf out = {0};

    SW_ASSERT(rules != NULL);
    for (size_t i = 0; i < SW_COUNTOF(texts); i++) {
        struct sw_reply_answer said[ANSWERS_MAX];
        size_t n = parse(&arena, rules, sw_str(texts[i].text), said);

        sw_buf_clear(&out);
        for (size_t k = 0; k < n; k++)
            put(&said[k], &out);
        is_str_named(sw_buf_view(&out), texts[i].want, texts[i].text);
    }
    test_anything(rules, &arena);
    is_str(sw_measure_named(rules->workflow, SW_STR("办了低保")).label, "低保兜底");
    is_str(sw_measure_named(rules->workflow, SW_STR("申请了临时救助")).label, "");
    is_str(sw_measure_named(rules->workflow, SW_STR("低保没批")).label, "");
    is_int(sw_measure_named(rules->workflow, SW_STR("临时救助4000元")).fen, 400000);
    is_int(sw_measure_named(rules->workflow, SW_STR("教育资助,已发放750元")).fen, 75000);
    is_int(sw_measure_named(rules->workflow, SW_STR("医疗救助已到账,住院花了9000元")).fen, 0);
    is_int(sw_measure_named(rules->workflow, SW_STR("医疗救助,已发1.5万元")).fen, 0);
    ok(sw_measure_named(rules->workflow, SW_STR("已办临时救助4000元,已到账,谢谢")).is_alone);
    is_str(sw_measure_named(rules->workflow, SW_STR("临时救助,还没批")).label, "");
    is_str(sw_measure_named(rules->workflow, SW_STR("医疗费靠临时救助解决了")).label, "临时救助");
    is_str(sw_measure_named(rules->workflow, SW_STR("临时救助 因为急用")).reason, "因为急用");
    sw_buf_free(&out);
    sw_arena_free(&arena);
    sw_ruleset_free(rules);
    sw_diag_free(&diag);
    return done_testing();
}
