/* lost_hours.c - what a person has to check after a restore. ../restore.c adds the items. */
#include "core/engine/cases/monitoring/procedure.h"
#include "core/engine/cases/second_person/safeguards.h"
#include "core/engine/review/review.h"

static struct sw_str describe_answer(struct sw_engine *e, const struct sw_review_item *item)
{
    (void)e;
    (void)item;
    return SW_STR("恢复备份后，个案里没有这条答复了，请让本人重办一次");
}

/* Treats a lost "no" to an entry or exit as an objection. Only such an item has a `key`, which is
 * the number of its case. */
static bool lacks_second(const struct sw_engine *e, const struct sw_review_item *item,
                         uint32_t cadre)
{
    return item->key != 0 && sw_objection_lacks_second(e, item, cadre);
}

const struct sw_review_kind sw_lost_answer_review = {
    .name = LOST_ANSWER,
    .label = "要重办的答复",
    .permission = SW_PERMISSION_MANAGE,
    .is_urgent = true,
    .lacks_second = lacks_second,
    .describe = describe_answer,
};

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
