/* correction.c - a visitor's correction that would lower an orange or red level. It is not in force
 * until it is approved. The item's details are the new values of the facts. */
#include "core/engine/submissions/fact_corrections.h"
#include "core/model/members.h"

/* Checks whether the same visit found "no risk", and that also waits for a second person. */
static bool has_finding(struct sw_engine *e, const struct sw_review_item *item)
{
    const uint32_t index = sw_open_case(e, item->household);

    return index != SW_NONE &&
           sw_correction_is_of(e, item, sw_unconfirmed_visit_of(e, sw_case_at(e, index)));
}

static struct sw_str describe(struct sw_engine *e, const struct sw_review_item *item)
{
    const struct sw_stream *facts = &e->rules->schema->streams[SW_FACTS];
    struct sw_value before[SW_FIELDS_MAX], after[SW_FIELDS_MAX];
    sw_day until[SW_FIELDS_MAX];
    struct sw_str changes;

    sw_household_facts(&e->registry, e->rules->schema, item->household, e->today, before, until);
    memcpy(after, before, facts->n_fields * sizeof(*after));
    sw_facts_read(e, sw_str(item->details), after);
    changes = sw_fact_changes_text(e, before, after);
    return sw_arena_printf(&e->arena, "%.*s，预警将降级或结束%s", SW_STR_ARG(changes),
                           has_finding(e, item) ? "；这次走访答的“无风险”一并复核" : "");
}

static void approve(struct sw_engine *e, const struct sw_review_item *item)
{
    const struct sw_act a = {
        .event = ON_NOT_TRUE, .by = e->ctx.author.cadre, .text = SW_STR("与走访更正一并复核")};
    const uint32_t index = sw_open_case(e, item->household);

    /* The finding comes first, because the present level decides who may confirm it. */
    if (has_finding(e, item) && sw_case_offers(e, index, a.by, a.event))
        sw_case_act(e, index, &a);
    sw_correction_approve(e, item);
}

const struct sw_review_kind sw_correction_review = {
    .name = CORRECTION_REVIEW,
    .label = "走访更正复核",
    .permission = SW_PERMISSION_WORKBENCH,
    .remind_after_days = 2,
    .approve = approve,
    .expire_after_days = 30,
    .describe = describe,
};
