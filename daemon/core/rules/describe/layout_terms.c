/* layout_terms.c - the Chinese names of a layout's keys. */
#include "core/rules/describe/layout_terms.h"

static const char *const terms[][2] = {
    {"registry.household", "农户名册"},
    {"registry.cadre", "干部名单"},
    {"registry.shift", "值班表"},
    {"feed", "部门"},
    {"event", "每一行记的是"},
    {"subject.idno", "身份证号"},
    {"subject.person", "人员编号"},
    {"subject.household", "户编号"},
    {"subject.area", "村名或地区编码"},
    {"place.county", "县"},
    {"place.township", "乡镇"},
    {"place.village", "村"},
    {"staff.name", "干部姓名"},
    {"staff.phone", "干部手机号"},
    {"staff.role", "角色"},
    {"staff.from", "开始日期"},
    {"staff.until", "结束日期"},
    {"staff.household", "结对户编号"},
    {"staff.head", "户主姓名"},
    {"staff.head_idno", "户主身份证号"},
    {"staff.head_number", "户主人员编号"},
    {"member", "人员编号"},
    {"head", "户主那一行"},
    {"time", "发生日期"},
    {"undated", "没有日期的算导入那天"},
    {"stated", "报送日期"},
    {"key", "单号（哪几列相同就是同一条）"},
    {"reverses", "被冲销的原单号"},
    {"refunds", "负数算退费"},
    {"skip", "不收的行"},
    {"cancelled", "算作废的行"},
    {"status", "状态（是否还在享受）"},
    {"batch", "一份表就是一整批"},
    {"needs", "还要有的列"},
    {"recognised_by", "凭哪些表头认"},
    {"idno", "身份证号"},
    {"name", "姓名"},
    {"kind", "种类"},
    {"reason", "原因"},
    {"payer", "报销渠道"},
};

struct sw_str sw_layout_term(struct sw_str key)
{
    for (size_t i = 0; i < SW_COUNTOF(terms); i++) {
        if (sw_str_is(key, terms[i][0]))
            return sw_str(terms[i][1]);
    }
    return key;
}

struct sw_str sw_layout_field_label(const struct sw_field *f)
{
    const bool has_label = f->label.n > 0 && !sw_str_eq(f->label, f->name);

    return has_label && !sw_str_is(f->name, "idno") ? f->label : sw_layout_term(f->name);
}

struct sw_str sw_layout_kind_label(const struct sw_schema *schema, struct sw_str event)
{
    const struct sw_stream *st = sw_schema_stream(schema, event);

    return st == NULL || st->facts ? sw_layout_term(event) : SW_LABEL_OR_NAME(st);
}
