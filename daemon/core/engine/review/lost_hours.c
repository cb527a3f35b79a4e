/* lost_hours.c - the public notices that a person has to confirm again after a restore. */
#include "core/engine/cases/deadlines/clocks.h"
#include "core/engine/cases/monitoring/procedure.h"
#include "core/engine/review/review.h"

static struct sw_str describe_notice(struct sw_engine *e, const struct sw_review_item *item)
{
    return sw_arena_printf(&e->arena,
                           "恢复备份可能丢了对个案%u的异议。请问清楚，有异议的先补记；"
                           "办结这一项，公示才能期满",
                           (uint32_t)item->key);
}

static void confirm_notice(struct sw_engine *e, const struct sw_review_item *item)
{
    sw_clock_resume_notice(e, sw_case_find(e, (int64_t)item->key));
}

const struct sw_review_kind sw_public_notice_review = {
    .name = PUBLIC_NOTICE_REVIEW,
    .label = "要重新确认的公示",
    .permission = SW_PERMISSION_MANAGE,
    .is_urgent = true,
    .decline = confirm_notice,
    .describe = describe_notice,
};
