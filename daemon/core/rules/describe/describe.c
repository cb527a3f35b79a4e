/* describe.c - describes a complete rule in Chinese, for approval. For example:
 *
 *     【近12个月自付医疗费过高】计入“因病”
 *       当：近365天〔医疗费结算〕自付费用合计不低于…
 *       加分：从8分起，…
 *
 * That is: "[High medical costs in the last 12 months] counts under 'illness' (at most 35 points).
 * When: the costs paid in the last 365 days total at least … Points: from 8, …".
 *
 * The description has the rule's own steps, parameter values with their dates, durations, and the
 * feeds that the rule depends on. It stops at a macro's label. There is no English version. */
#include "base/text/number.h"
#include "base/text/scan.h"
#include "core/rules/rules_internal.h"
#include <math.h>
#include <shouwang/base/date.h>

/* The working state of sw_rule_describe() while it writes the Chinese description of one rule. */
struct description {
    const struct sw_ruleset *rs;
    const struct sw_rule *rule;
    struct sw_buf *out;
    struct sw_buf
        named; /* a line "NAME＝definition" for each let or macro that has to be defined */
    bool defines_labels; /* as in struct sw_readback_hooks */
    bool complete;
};

/* ---- names and values --------------------------------------------------------------------- */

void sw_param_put(const struct sw_param *p, struct sw_value v, struct sw_buf *out)
{
    char text[SW_DOUBLE_SIZE];

    if (v.kind == SW_KUNKNOWN) {
        sw_buf_cstr(out, "未设定");
        return;
    }
    sw_buf_str(out, sw_param_format(v, text));
    sw_buf_str(out, sw_param_suffix(p));
}

struct sw_str sw_param_suffix(const struct sw_param *p)
{
    return sw_str_is(p->unit, "比例") ? SW_STR("") : p->unit;
}

static void put_date(sw_day day, struct sw_buf *out)
{
    char date[SW_DATE_SIZE];

    sw_buf_cstr(out, sw_date_format(day, date));
}

/* Appends, in Chinese, all values of a parameter with their start dates and its unit, such as
 * "5000元" (5000 yuan) or "2023-01-01起7800、2024-03-14起8800元" (7800 from the first date, 8800
 * yuan from the second). */
static void put_values(const struct sw_param *p, struct sw_buf *out)
{
    char text[SW_DOUBLE_SIZE];

    for (size_t i = 0; i < p->n; i++) {
        if (i > 0)
            sw_buf_cstr(out, "、");
        if (p->value[i].from != INT32_MIN) {
            put_date(p->value[i].from, out);
            sw_buf_cstr(out, "起");
        }
        if (sw_param_is_example(&p->value[i]))
            sw_buf_cstr(out, "示例");
        if (i + 1 == p->n || p->value[i].value.kind == SW_KUNKNOWN)
            sw_param_put(p, p->value[i].value, out);
        else
            sw_buf_str(out, sw_param_format(p->value[i].value, text));
    }
}

static bool on_value(void *ctx, unsigned bank, uint32_t slot, struct sw_buf *out)
{
    const struct description *r = ctx;

    if (bank != BANK_PARAMS)
        return false;
    put_values(&r->rs->param[slot], out);
    return true;
}

static void on_rule(void *ctx, uint32_t index, struct sw_buf *out)
{
    const struct description *r = ctx;

    sw_buf_str(out, r->rs->rule[index].label);
}

/* Adds a definition unless it is there, since several expressions can use one name. */
static void on_named(void *ctx, struct sw_str text)
{
    struct sw_buf *list = &((struct description *)ctx)->named;

    if (!sw_str_lists(sw_buf_view(list), '\n', text))
        sw_buf_printf(list, "%.*s\n", SW_STR_ARG(text));
}

/* ---- expressions -------------------------------------------------------------------------- */

static void put_condition(struct description *r, const char *title, const struct sw_prog *p)
{
    const struct sw_readback_hooks names = {on_value, on_rule, on_named, r->defines_labels, r};

    if (p == NULL)
        return;
    sw_buf_printf(r->out, "  %s：", title);
    r->complete &= sw_prog_describe(p, &names, r->out);
    sw_buf_char(r->out, '\n');
}

static void put_points(struct description *r)
{
    const struct sw_readback_hooks names = {on_value, on_rule, on_named, r->defines_labels, r};

    if (r->rule->score == NULL)
        return;
    sw_buf_cstr(r->out, "  加分：");
    r->complete &= sw_prog_describe_points(r->rule->score, &names, r->out);
    sw_buf_char(r->out, '\n');
}

/* Adds to a household rule's description how many informants must say that the household needs help
 * before it is visited. */
static void put_votes(struct description *r, const struct sw_voting *policy)
{
    int32_t visit[EARLIER_VISIT + 1];

    for (enum sw_earlier_finding f = 0; f <= EARLIER_VISIT; f++) {
        const struct sw_voting_case c = {.rule_ask = r->rule->ask,
                                         .earlier = f,
                                         .has_only_sums = r->rule->again_after > 0,
                                         .points = INFINITY,
                                         .is_serious = sw_ruleset_is_serious(r->rs, r->rule->hard)};

        visit[f] = sw_votes_for_visit(policy, &c);
    }
    if (visit[EARLIER_NOTHING] == 0)
        sw_buf_cstr(r->out, "  不问，直接入户");
    else
        sw_buf_printf(r->out, "  先问认识这户的人：%d人说扛不住，才入户", visit[EARLIER_NOTHING]);
    if (visit[EARLIER_COPES] != visit[EARLIER_NOTHING])
        sw_buf_printf(r->out, "；有人说过扛得住的，要%d人", visit[EARLIER_COPES]);
    if (visit[EARLIER_VISIT] != visit[EARLIER_COPES] && r->rule->again_after > 0)
        sw_buf_printf(r->out, "；入户看过没事的，要%d人说扛不住", visit[EARLIER_VISIT]);
    if (visit[EARLIER_VISIT] != visit[EARLIER_NOTHING] && r->rule->again_after > 0 &&
        policy->outgrown_times > 0)
        sw_buf_printf(r->out, "；分数到了入户时的%g倍、又多了%g分的，以前的结论不算",
                      policy->outgrown_times, policy->outgrown_points);
    sw_buf_char(r->out, '\n');
}

/* Adds to a rule's description how many informants must say that a household needs help before it
 * is visited, and when an answer that it can cope expires. */
static void put_asking(struct description *r)
{
    const struct sw_readback_hooks names = {on_value, on_rule, on_named, r->defines_labels, r};
    const struct sw_voting *policy = r->rs->voting;

    if (r->rule->question.n > 0)
        sw_buf_printf(r->out, "  问当地的人：%.*s指出的户各自入户\n",
                      SW_STR_ARG(r->rule->question));
    else if (r->rule->ask > 0)
        put_votes(r, policy);
    if (r->rule->again_after == 0)
        return;
    sw_buf_cstr(r->out, "  说过扛得住的：");
    if (r->rule->again != NULL) {
        sw_buf_cstr(r->out, "分数又多了");
        r->complete &= sw_prog_describe(r->rule->again, &names, r->out);
        if (policy->again != 1 && r->rule->hard <= 1 && r->rule->subject == OF_HOUSEHOLD)
            sw_buf_printf(r->out, "的%g倍", policy->again);
        sw_buf_cstr(r->out, "，或者");
    }
    sw_buf_printf(r->out, "满%d天，%s\n", r->rule->again_after,
                  sw_ruleset_is_serious(r->rs, r->rule->hard) ? "再预警" : "再问");
}

/* Appends to a rule's Chinese description the definitions of the macros (named expressions) that it
 * has mentioned. */
static void put_named(struct description *r)
{
    struct sw_str rest = sw_buf_view(&r->named);
    struct sw_str one;

    while (rest.n > 0 && sw_str_split(&rest, '\n', &one))
        sw_buf_printf(r->out, "  其中：%.*s\n", SW_STR_ARG(one));
}

void sw_conditions_describe(const struct sw_ruleset *rs, struct sw_buf *out)
{
    struct description r = {.rs = rs, .out = out, .defines_labels = true};

    for (size_t i = 0; i < rs->workflow->n_conditions; i++)
        put_condition(&r, rs->workflow->condition[i].label.p, rs->workflow->condition[i].when);
    put_named(&r);
    sw_buf_free(&r.named);
}

/* ---- settings ----------------------------------------------------------------------------- */

static const char *claim_title(const struct sw_rule *rule)
{
    return rule->kind == RULE_BENEFIT ? "政策找人" : "保障排查";
}

static void put_heading(struct description *r)
{
    const struct sw_rule *rule = r->rule;

    sw_buf_printf(r->out, "【%.*s】", SW_STR_ARG(rule->label));
    if (sw_rule_is_claim(rule)) {
        sw_buf_printf(r->out, "%s，按%s判断，不计分，不发短信", claim_title(rule),
                      rule->each_member ? "人" : "户");
    } else if (rule->task) {
        sw_buf_cstr(r->out, rule->storm ? "工作任务，不计分" : "工作任务，不计分，一天再多也照列");
    } else {
        const struct sw_category *c = &r->rs->category[rule->category];

        sw_buf_printf(r->out, "计入“%.*s”", SW_STR_ARG(c->label));
    }
    if (rule->hard > 0)
        sw_buf_printf(r->out, "，直接不低于%.*s", SW_STR_ARG(r->rs->level[rule->hard].label));
    sw_buf_char(r->out, '\n');
}

/* Says so if the rule is about a village. */
static void put_subject(struct description *r)
{
    if (r->rule->subject == OF_VILLAGE)
        sw_buf_cstr(r->out, "  以村为单位，按该村内各户的情况合并判断\n");
}

/* States whether the rule is disabled, and its period of validity. */
static void put_validity(struct description *r)
{
    const struct sw_rule *rule = r->rule;
    bool has_from = rule->from != INT32_MIN;
    bool has_until = rule->until != SW_DAY_NEVER;

    if (!rule->enabled)
        sw_buf_cstr(r->out, "  已停用\n");
    if (!has_from && !has_until)
        return;
    sw_buf_cstr(r->out, "  适用：");
    if (has_from) {
        put_date(rule->from, r->out);
        sw_buf_cstr(r->out, "起");
    }
    if (has_until) {
        sw_buf_cstr(r->out, "至");
        put_date(rule->until, r->out);
        sw_buf_cstr(r->out, "止");
    }
    sw_buf_char(r->out, '\n');
}

static void put_days(struct description *r, const char *format, int32_t days)
{
    struct sw_str rest = sw_str(format);
    struct sw_str front;

    if (days == 0)
        return;
    sw_str_split(&rest, '$', &front);
    sw_buf_printf(r->out, "  %.*s%d%.*s\n", SW_STR_ARG(front), days, SW_STR_ARG(rest));
}

static void put_unknown(struct description *r)
{
    sw_buf_printf(r->out, "  缺数据时：%s\n",
                  sw_rule_is_claim(r->rule) ? "列为“还要问清”" : "按条件不成立处理");
}

/* ---- data that a rule depends on ---------------------------------------------------------- */

enum { RULE_PROGS = 6 }; /* the expressions that a rule can have, other than its message */

/* Returns one of the rule's compiled expressions, or NULL if the rule lacks it. */
static const struct sw_prog *rule_prog(const struct sw_rule *rule, size_t which)
{
    const struct sw_prog *const all[RULE_PROGS] = {rule->when,  rule->clear,    rule->score,
                                                   rule->again, rule->receives, rule->without_list};

    return all[which];
}

void sw_rule_streams(const struct sw_rule *rule, sw_ids_of *of, bool has[SW_STREAMS_MAX])
{
    for (size_t p = 0; p < RULE_PROGS; p++) {
        const struct sw_prog *prog = rule_prog(rule, p);
        const uint16_t *ids = NULL;
        size_t n = prog == NULL ? 0 : of(prog, &ids);

        for (size_t i = 0; i < n; i++)
            has[ids[i]] = true;
    }
}

bool sw_rule_uses_param(const struct sw_rule *rule, uint32_t param)
{
    for (size_t p = 0; p < RULE_PROGS; p++) {
        if (sw_prog_reads_var(rule_prog(rule, p), BANK_PARAMS, param))
            return true;
    }
    return false;
}

static void put_stream(struct sw_buf *out, const struct sw_stream *st)
{
    sw_buf_printf(out, "〔%.*s〕", SW_STR_ARG(SW_LABEL_OR_NAME(st)));
}

/* Appends the event types whose absence can make the rule true, with the feeds that report them.
 * Adds a note that the rule starts no new hits while such a feed has sent nothing for longer than
 * its reporting period. */
static void put_feeds(struct description *r)
{
    bool has[SW_STREAMS_MAX] = {false};
    const char *between = "  依赖：";

    sw_rule_streams(r->rule, sw_prog_absences, has);
    for (size_t i = 0; i < r->rs->schema->n_streams; i++) {
        const struct sw_stream *st = &r->rs->schema->streams[i];

        if (!has[i] || st->of_engine)
            continue;
        sw_buf_cstr(r->out, between);
        if (st->feed.n > 0)
            sw_buf_printf(r->out, "%.*s报送", SW_STR_ARG(st->feed));
        put_stream(r->out, st);
        between = "、";
    }
    if (strcmp(between, "、") != 0)
        return;
    sw_buf_cstr(r->out, "，漏报会造成误报");
    for (const struct sw_awaited *i = r->rule->waits_for; i->feed != SW_NONE; i++) {
        const struct sw_feed *f = &r->rs->schema->feeds[i->feed];
        const struct sw_awaited *first = r->rule->waits_for;

        while (first->feed != i->feed)
            first++;
        if (first == i)
            sw_buf_printf(r->out, "；%.*s超过%d天没有报送时暂不新增", SW_STR_ARG(f->name),
                          f->period);
    }
    sw_buf_char(r->out, '\n');
}

static void put_partial(struct description *r)
{
    bool has[SW_STREAMS_MAX] = {false};
    const char *between = "  数据不全：";

    sw_rule_streams(r->rule, sw_prog_streams, has);
    for (size_t i = 0; i < r->rs->schema->n_streams; i++) {
        if (!has[i] || !r->rs->schema->streams[i].partial)
            continue;
        sw_buf_cstr(r->out, between);
        put_stream(r->out, &r->rs->schema->streams[i]);
        between = "、";
    }
    if (strcmp(between, "、") == 0)
        sw_buf_cstr(r->out, "没有记录时按不详处理\n");
}

/* ---- the whole rule ----------------------------------------------------------------------- */

/* Describes how the receipt of a benefit is known, and what a referral for it does. */
static void put_benefit(struct description *r)
{
    const struct sw_rule *rule = r->rule;
    const struct sw_workflow *l = r->rs->workflow;

    if (rule->paid_in != 0) {
        sw_buf_cstr(r->out, "  已享受：在");
        put_stream(r->out, &r->rs->schema->streams[rule->paid_in]);
        sw_buf_cstr(r->out, "上；名单报全了，不在上面的才算尚未享受\n");
        put_condition(r, "名单没有报全时只提示", rule->without_list);
    }
    put_condition(r, rule->paid_in != 0 ? "名单没有报全时也算已享受" : "已享受", rule->receives);
    for (size_t i = 0; i < l->n_measures; i++) {
        if (sw_str_eq(l->measure[i].name, rule->measure))
            sw_buf_printf(r->out, "  办成后记作措施：%.*s\n", SW_STR_ARG(l->measure[i].label));
    }
    if (rule->bring.n > 0)
        sw_buf_printf(r->out, "  要带：%.*s\n", SW_STR_ARG(rule->bring));
}

static void put_conditions(struct description *r)
{
    put_validity(r);
    put_subject(r);
    put_condition(r, "当", r->rule->when);
    put_condition(r, "解除", r->rule->clear);
    put_days(r, "入户看过没事的户，$天内再被指出只记下，不再入户", r->rule->visit_after);
    put_days(r, "持续$天才算", r->rule->wait);
    put_days(r, "条件消失后保留$天", r->rule->keep);
    put_points(r);
    put_asking(r);
    if (r->rule->kind == RULE_BENEFIT)
        put_benefit(r);
    if (r->rule->office.n > 0)
        sw_buf_printf(r->out, "  受理：%.*s\n", SW_STR_ARG(r->rule->office));
    put_named(r);
}

static void put_data(struct description *r)
{
    put_unknown(r);
    put_partial(r);
    put_feeds(r);
}

bool sw_rule_describe(const struct sw_ruleset *rs, size_t rule, struct sw_buf *out)
{
    struct description r = {.rs = rs, .rule = &rs->rule[rule], .out = out, .complete = true};
    const struct sw_yaml *source = sw_yaml_get(r.rule->source, "source");

    put_heading(&r);
    put_conditions(&r);
    put_days(&r, "提醒后$天内不重复提醒", r.rule->cooldown);
    if (sw_term_is_set(&r.rule->deadline))
        sw_buf_printf(out, "  时限：%.*s（等级的时限更近就按等级）\n",
                      SW_STR_ARG(r.rule->deadline.text));
    put_data(&r);
    if (r.rule->sms.n > 0)
        sw_buf_printf(out, "  短信原因：%.*s\n", SW_STR_ARG(r.rule->sms));
    if (r.rule->each_time)
        sw_buf_cstr(out, "  每次重新成立都通知，不受冷却期限制；办结后又有新的记录，也再通知\n");
    if (r.rule->emergency)
        sw_buf_cstr(out, "  紧急：再多也不扣住\n");
    if (r.rule->hard > 0 && !r.rule->blocks_exit)
        sw_buf_cstr(out, "  不拦着消除风险\n");
    if (source != NULL)
        sw_buf_printf(out, "  依据：%.*s\n", SW_STR_ARG(source->text));
    sw_buf_free(&r.named);
    return r.complete;
}

/* ---- fingerprints ------------------------------------------------------------------------- */

static uint64_t fingerprint_of(const struct sw_ruleset *rs, size_t rule, struct sw_buf *text)
{
    struct description r = {.rs = rs, .rule = &rs->rule[rule], .out = text, .defines_labels = true};
    const struct sw_category *c = &rs->category[r.rule->category];

    sw_buf_clear(text);
    sw_buf_printf(text, "%d %d %d", (int)r.rule->kind, r.rule->each_member, r.rule->hard);
    if (!r.rule->task)
        sw_buf_printf(text, " %.*s", SW_STR_ARG(c->name));
    put_conditions(&r);
    put_data(&r);
    sw_buf_free(&r.named);
    return sw_siphash((struct sw_hash_key){0, 0}, text->p, text->n);
}

/* Computes a hash of each rule's behaviour. A rule's hash includes those of the rules that it
 * refers to with fired(), so it changes when they do. */
void sw_rules_fingerprint(const struct sw_ruleset *rs, uint64_t *fingerprint)
{
    uint64_t own[RULES_MAX];
    struct sw_buf text = {0};

    for (size_t i = 0; i < rs->n_rules; i++)
        own[i] = fingerprint_of(rs, i, &text);
    sw_buf_free(&text);
    for (size_t i = 0; i < rs->n_rules; i++) {
        fingerprint[i] = own[i];
        for (size_t k = 0; k < rs->n_rules; k++) {
            if (k != i && sw_rules_has(&rs->needs[i], (uint32_t)k))
                fingerprint[i] += own[k] * 3;
        }
    }
}

/* ---- lookups ------------------------------------------------------------------------------ */

bool sw_rule_fields(const struct sw_ruleset *rs, size_t rule, uint16_t stream, uint64_t *fields)
{
    const struct sw_rule *r = &rs->rule[rule];
    const struct sw_prog *const prog[] = {r->when,  r->clear,    r->score,       r->message,
                                          r->again, r->receives, r->without_list};
    bool looks = r->enabled && r->paid_in != 0 && r->paid_in == stream;

    *fields = 0;
    for (size_t i = 0; i < SW_COUNTOF(prog) && r->enabled; i++) {
        if (prog[i] == NULL || !sw_prog_reads_stream(prog[i], stream))
            continue;
        looks = true;
        *fields |= sw_prog_fields(prog[i], stream);
    }
    return looks;
}

struct sw_str sw_rule_nearest(const struct sw_ruleset *rs, struct sw_str name)
{
    struct sw_str names[RULES_MAX];

    for (size_t i = 0; i < rs->n_rules; i++)
        names[i] = rs->rule[i].name;
    return sw_str_nearest(name, names, rs->n_rules);
}
