/* fact_text.c - words the fields of schema.yaml and of the register, and their values. */
#include "core/engine/state/fact_text.h"
#include "base/text/scan.h"
#include "base/text/word_list.h"
#include "core/engine/state/accounts.h"

struct sw_str sw_fact_text(struct sw_engine *e, const struct sw_field *f, struct sw_value v)
{
    struct sw_buf out = {0};
    char day[SW_DATE_SIZE];

    if (v.kind == SW_KUNKNOWN)
        return SW_STR("");
    if (v.kind == SW_KBOOL)
        return v.b ? SW_STR("是") : SW_STR("否");
    if (v.kind == SW_KDATE)
        return sw_arena_str(&e->arena, sw_str(sw_date_format((sw_day)v.i, day)));
    if (v.kind == SW_KENUM && f->type == SW_FENUM) {
        const struct sw_enum_item *item = &f->of->items[v.i];

        return SW_LABEL_OR_NAME(item);
    }
    sw_value_put(e->rules->lang, v, &out);
    return sw_buf_move(&out, &e->arena);
}

struct sw_str sw_field_label(const struct sw_field *f)
{
    static const char *const labels[][2] = {
        {"area", "所在地"},     {"household", "户号"},  {"name", "姓名或名称"},
        {"idno", "证件号码"},   {"phone", "电话"},      {"parent", "上级"},
        {"leader", "队长"},     {"role", "角色"},       {"gateway", "群"},
        {"cadre", "干部"},      {"team", "工作队"},     {"from", "开始"},
        {"until", "结束"},      {"into", "并入"},       {"replaces", "原代码"},
        {"stand_in", "代办人"}, {"birth", "出生日期"},  {"cancelled", "取消"},
        {"removed", "删除"},    {"cadres", "值班人员"}, {"leaders", "带班领导"}};

    for (size_t i = 0; i < SW_COUNTOF(labels) && f->label.n == 0; i++) {
        if (sw_str_is(f->name, labels[i][0]))
            return sw_str(labels[i][1]);
    }
    return SW_LABEL_OR_NAME(f);
}

/* Returns the names of the cadres whose ids are joined by commas. */
static struct sw_str crew_names(struct sw_engine *e, struct sw_str ids)
{
    struct sw_buf names = {0};
    struct sw_str id;

    while (ids.n > 0 && sw_str_split(&ids, ',', &id))
        sw_buf_printf(&names, "%s%.*s", names.n > 0 ? "、" : "",
                      SW_STR_ARG(sw_account_label(e, id, &e->arena)));
    return sw_buf_move(&names, &e->arena);
}

struct sw_str sw_named_label(struct sw_engine *e, const struct sw_field *f, struct sw_str text)
{
    static const char *const staff[] = {"cadre", "leader", "stand_in", "visitor", "recorder", NULL};
    const uint32_t rule = sw_str_is(f->name, "benefit") ? sw_rule_find(e->rules, text) : SW_NONE;

    if (sw_word_is_among(f->name, staff))
        return sw_account_label(e, text, &e->arena);
    if (sw_str_is(f->name, "cadres") || sw_str_is(f->name, "leaders"))
        return crew_names(e, text);
    return rule == SW_NONE ? text : e->rules->rule[rule].label;
}
