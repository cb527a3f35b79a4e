/* replies.c - text messages that a person has to read. replies/unhandled.c adds the items. */
#include "core/engine/cases/household.h"
#include "core/engine/cases/monitoring/objections.h"
#include "core/engine/cases/second_person/safeguards.h"

static struct sw_str describe(struct sw_engine *e, const struct sw_review_item *item)
{
    (void)e;
    return sw_str(item->author.cadre == SW_NONE ? "群众来信" : "干部来信");
}

static struct sw_str describe_call(struct sw_engine *e, const struct sw_review_item *item)
{
    return sw_arena_printf(&e->arena, "%s，请回电话", describe(e, item).p);
}

static struct sw_str describe_report(struct sw_engine *e, const struct sw_review_item *item)
{
    return item->key == SW_FORWARDED_KEY ? SW_STR("走访记录送晚了，没能全部记上，请责任人核实")
                                         : describe(e, item);
}

const struct sw_review_kind sw_help_review = {
    .name = "help",
    .label = "求助",
    .permission = SW_PERMISSION_MANAGE,
    .is_urgent = true,
    .describe = describe_call,
};

const struct sw_review_kind sw_objection_review = {
    .name = OBJECTION_REVIEW,
    .label = "异议",
    .lacks_second = sw_objection_lacks_second,
    .decline = sw_objection_note,
    .permission = SW_PERMISSION_MANAGE,
    .is_urgent = true,
    .describe = describe_call,
};

const struct sw_review_kind sw_report_review = {
    .name = "report",
    .label = "反映别的户",
    .permission = SW_PERMISSION_MANAGE,
    .is_urgent = true,
    .describe = describe_report,
};

const struct sw_review_kind sw_unread_review = {
    .name = "unread",
    .label = "待看的短信",
    .permission = SW_PERMISSION_RESOLVE,
    .remind_after_days = 2,
    .describe = describe,
};
