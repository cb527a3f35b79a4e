/* activation.c - the past activations of rules. An item is a struct sw_activation. */
#include "office/register/register.h"
#include "office/rules/rules_internal.h"
#include "service/loop/reload/activate.h"
#include "service/store/cursor.h"
#include "service/store/query.h"

static const struct sw_result_type origin_type = {
    "ActivationOrigin",
    SW_CHOICES(SW_CHOICE("start", "启动", "at a start"), SW_CHOICE("reload", "重新读取"),
               SW_CHOICE("rollback", "退回"), SW_CHOICE("pages", "工作台", "workbench"),
               SW_CHOICE(SW_ORIGIN_SETTINGS, "修改设置"), SW_CHOICE(SW_ORIGIN_PULL, "写进文件"))};

#define ACTIVATION(FIELD, FIELD_IF)                                                                \
    FIELD("activation", INTEGER, a->number, "次", "NO.")                                           \
    FIELD("at", INSTANT, a->at, "时间", "WHEN")                                                    \
    FIELD_IF(a->by.n > 0, "by", ACCOUNT, a->by, "谁", "WHO")                                       \
    FIELD_IF(a->origin.n > 0, "origin", ENUM(origin_type), a->origin, "方式", "HOW")               \
    FIELD_IF(a->reason.n > 0, "reason", TEXT, a->reason, "原因", "WHY")                            \
    FIELD_IF(a->version.n > 0, "version", TEXT, a->version, "版本", "VERSION")                     \
    FIELD_IF(has_totals, "preview_totals", OBJECT(sw_activation_totals_type),                      \
             sw_jw_members(out->w, totals), "测算", "PREVIEW")                                     \
    FIELD_IF(remark.n > 0, "remark", ACCOUNT, remark, "备注", "REMARK",                            \
             "Whom the operator has named with --by.", .is_rare = true)                            \
    FIELD("fact_changes", LIST(OBJECT(sw_fact_change_type)),                                       \
          sw_stored_changes_put(out, changes, true), "改动", NULL, .is_rare = true)                \
    FIELD("digest", TEXT, a->digest, NULL)                                                         \
    FIELD("input", INTEGER, a->seq, .description = "The activation's position in the log.")

const struct sw_result_type sw_activation_type = {"Activation", SW_FIELDS(ACTIVATION)};

void sw_activation_put(const struct sw_result *out, const struct sw_activation *a)
{
    struct sw_arena arena = {0};
    struct sw_json *totals;
    bool has_totals = sw_json_parse(&arena, a->preview, &totals, NULL) == SW_OK;
    const struct sw_json *record = sw_stored_json(a->record, &arena);
    const struct sw_json *changes = sw_json_first(sw_json_get(record, "values"), "changes");
    const struct sw_str remark = sw_json_text(record, "remark");

    SW_PUT_FIELDS(out, ACTIVATION);
    sw_arena_free(&arena);
}

static void put_activation(struct sw_listing *l, const void *item)
{
    sw_activation_put(&l->out, item);
}

static void offer(void *listing, const struct sw_activation *a)
{
    sw_listing_offer(listing, a);
}

static void each_activation(struct sw_listing *l)
{
    const struct sw_paging *p = l->paging;
    int64_t before = p->has_cursor && p->after.first > INT64_MIN ? -p->after.first : 0;

    l->err.code = sw_query_activations(
        l->query, before, p->limit < INT32_MAX ? p->limit + 1 : INT32_MAX, offer, l, &l->err);
}

static struct sw_sort_key newest_first(const struct sw_listing *l, const void *item)
{
    (void)l;
    return SW_SORT_KEY(-((const struct sw_activation *)item)->number);
}

const struct sw_resource sw_activation_resource = {
    .type = &sw_activation_type,
    .put = put_activation,
    .each = each_activation,
    SW_ORDERS({"new", newest_first, .is_natural = true}),
    .is_uncounted = true,
};
