/* outside_queues.c - uploads, refused inputs and missing events, which office/admin/queues.c
 * counts. */
#include "core/engine/review/review_internal.h"

const char *const sw_outside_queue_names[] = {"upload", "refused_row", "rejected_event", "gap"};

struct sw_outside_counts sw_outside_counts(const struct sw_engine *e)
{
    return e->ctx.outside_counts != NULL ? *e->ctx.outside_counts : e->reviews->outside;
}

void sw_outside_counts_use(struct sw_engine *view, const struct sw_outside_counts *counts)
{
    view->ctx.outside_counts = counts;
}

enum sw_verdict sw_outside_counts_apply(struct sw_engine *e, const struct sw_envelope *env)
{
    for (enum sw_outside_queue q = 0; q < SW_OUTSIDE_QUEUES; q++) {
        int64_t n;

        if (!sw_str_int(sw_json_word(env->data, sw_outside_queue_names[q]), &n) || n < 0)
            n = 0;
        if (e->reviews->outside.of[q] == 0)
            e->reviews->outside_since[q] = e->now;
        e->reviews->outside.of[q] = n < INT32_MAX ? (uint32_t)n : INT32_MAX;
    }
    return SW_VERDICT_ACCEPTED;
}

static void count(const struct sw_engine *e, struct sw_review_item *entry)
{
    for (enum sw_outside_queue q = 0; q < SW_OUTSIDE_QUEUES; q++) {
        if (strcmp(entry->kind, sw_outside_queue_names[q]) == 0)
            sw_queue_count(entry, sw_outside_counts(e).of[q],
                           e->reviews->outside.of[q] > 0 ? e->reviews->outside_since[q] : e->now);
    }
}

const struct sw_review_kind sw_upload_review = {
    .name = "upload",
    .label = "表格没有导入",
    .permission = SW_PERMISSION_RESOLVE,
    .is_urgent = true,
    .describe = sw_queue_describe,
    .counted = "份表格等待确认，或者没能导入",
    .count = count,
};

const struct sw_review_kind sw_refused_row_review = {
    .name = "refused_row",
    .label = "没收下的行",
    .permission = SW_PERMISSION_RESOLVE,
    .remind_after_days = 2,
    .describe = sw_queue_describe,
    .counted = "行等待更正",
    .count = count,
};

const struct sw_review_kind sw_rejected_event_review = {
    .name = "rejected_event",
    .label = "没收下的部门数据",
    .permission = SW_PERMISSION_RESOLVE,
    .remind_after_days = 2,
    .describe = sw_queue_describe,
    .counted = "条数据没有收下，请导出原因，退回部门",
    .count = count,
};

const struct sw_review_kind sw_gap_review = {
    .name = "gap",
    .label = "部门数据缺号",
    .permission = SW_PERMISSION_RESOLVE,
    .remind_after_days = 2,
    .describe = sw_queue_describe,
    .counted = "条数据没有到，请管机器的人联系部门补发（shouwang feed gaps）",
    .count = count,
};
