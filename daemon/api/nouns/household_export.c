/* household_export.c - `household export`: the roll in the columns of the national system's export,
 * with one row for each person. The layout rules/feeds/国家系统.yaml reads it back. */
#include "household_export.h"
#include "api/ids.h"
#include <shouwang/engine/lists.h>
#include <shouwang/report/statistics.h>

/* ALWAYS declares a column that is always exported, and IF_ANY a column that is omitted if no row
 * has a value. An empty column would clear its field when the roll is imported. Titles are Chinese
 * in every language. */
#define ALWAYS(name, title)                                                                        \
    {                                                                                              \
        .key = name, title, title                                                                  \
    }
#define IF_ANY(name, title)                                                                        \
    {                                                                                              \
        .key = name, title, title, .is_rare = true                                                 \
    }

/* A key is the name of a text of sw_engine_residents(), or is computed by derived_value(). */
const struct sw_column sw_resident_columns[SW_RESIDENT_COLUMNS] = {
    ALWAYS("county", "县(市、区、旗)"),
    ALWAYS("town", "乡(镇)"),
    ALWAYS("village", "行政村"),
    IF_ANY("group", "自然村"),
    ALWAYS("household", "户编号"),
    IF_ANY("person", "人编号"),
    ALWAYS("person_name", "姓名"),
    ALWAYS("person_idno", "证件号码"),
    IF_ANY("members_n", "人数"),
    ALWAYS("person_relation", "与户主关系"),
    IF_ANY("person_sex", "性别"),
    IF_ANY("person_birth", "出生日期"),
    IF_ANY("person_schooling", "文化程度"),
    IF_ANY("person_student", "在校生状况"),
    IF_ANY("person_health", "健康状况"),
    IF_ANY("person_skill", "劳动技能"),
    IF_ANY("person_work_months", "务工时间(月)"),
    IF_ANY("person_insured", "是否参加城乡居民基本医疗保险"),
    IF_ANY("household_type", "户类型"),
    IF_ANY("monitoring_type", "监测对象类别"),
    IF_ANY("risk", "致贫/返贫风险1"),
    IF_ANY("monitored_since", "识别监测时间"),
    IF_ANY("is_cleared", "风险是否已消除"),
    IF_ANY("risk_cleared", "消除监测时间"),
    IF_ANY("unsafe_house", "是否危房户"),
    IF_ANY("safe_water", "是否解决安全饮用水"),
    IF_ANY("land_mu", "耕地面积(亩)"),
    IF_ANY("income_per_head", "人均纯收入"),
    /* The national system's export lacks this column. It is added because a visit may have
     * corrected the total income but not the income per head. */
    IF_ANY("income_12m", "近12个月家庭总收入"),
    IF_ANY("transfers_12m", "转移性收入"),
    IF_ANY("address", "家庭住址"),
    IF_ANY("phone", "户联系电话"),
    IF_ANY("person_phone", "人联系电话"),
};

struct export
{
    struct sw_call *call;
    struct sw_str area, codes;        /* from sw_filter_area_arg() */
    const struct sw_named_text *text; /* the current person */
    size_t n;
};

static struct sw_str text_of(const struct export *x, const char *name)
{
    const struct sw_named_text *found = sw_text_named(x->text, x->n, sw_str(name));

    return found == NULL ? SW_STR("") : found->value;
}

static bool is_monitored(const struct export *x)
{
    return sw_str_is(text_of(x, "monitored"), SW_YES);
}

static bool has_category(const struct export *x)
{
    struct sw_str kind = text_of(x, "kind");

    return sw_str_has(kind, "不稳定") || sw_str_has(kind, "边缘") || sw_str_has(kind, "突发");
}

static bool is_lifted(const struct export *x)
{
    struct sw_str lifted = text_of(x, "lifted");

    return lifted.n > 0 ? sw_str_is(lifted, SW_YES) : sw_str_has(text_of(x, "kind"), "脱贫");
}

/* Returns a column's value. The national system divides the fact `kind` between two columns: lifted
 * out of poverty or not, and the category under which the household is monitored. */
static struct sw_str derived_value(const struct export *x, const char *key)
{
    struct sw_str value = text_of(x, key);

    if (strcmp(key, "household_type") == 0 && text_of(x, "kind").n > 0)
        return sw_str(is_lifted(x) ? "脱贫户" : "一般农户");
    if (strcmp(key, "monitoring_type") == 0 && has_category(x))
        return text_of(x, "kind");
    if (strcmp(key, "is_cleared") == 0 && (is_monitored(x) || has_category(x)))
        return sw_str(is_monitored(x) ? "否" : SW_YES);
    if (strcmp(key, "person_insured") == 0 && sw_str_ends(value, SW_STR("参保")) &&
        !sw_str_has(value, "暂停"))
        return sw_str(sw_str_has(value, "未") ? "否" : SW_YES);
    return value;
}

static void add_resident(void *ctx, const struct sw_named_text *text, size_t n)
{
    struct export *x = ctx;

    x->text = text;
    x->n = n;
    if (!sw_area_matches(text_of(x, "area"), x->area, x->codes) ||
        (sw_arg_flag(x->call, "monitored") && !is_monitored(x)) || !sw_call_next_row(x->call))
        return;
    sw_jw_object(&x->call->rows);
    for (size_t i = 0; i < SW_RESIDENT_COLUMNS; i++) {
        struct sw_str value = derived_value(x, sw_resident_columns[i].key);

        if (value.n > 0)
            sw_jw_member(&x->call->rows, sw_resident_columns[i].key, value);
    }
    sw_jw_end(&x->call->rows);
}

enum sw_status sw_household_export(struct sw_call *call)
{
    struct export x = {.call = call};

    if (sw_call_engine(call) == NULL)
        return SW_STATUS_FAILED;
    if (!sw_filter_area_arg(call, &x.area, &x.codes))
        return SW_STATUS_INVALID;
    sw_engine_residents(sw_call_engine(call), add_resident, &x);
    return SW_STATUS_OK;
}
