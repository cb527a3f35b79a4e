/* effect.c - the review item that lists the serious effects of one person's act. */
#include "core/engine/review/review.h"
#include "core/engine/state/audit_trail.h"
#include "core/engine/state/held_events.h"
#include <stdlib.h>

static bool next_row(struct sw_engine *e, const struct sw_review_item *item, uint32_t *at,
                     struct sw_review_row *row)
{
    while (*at < e->reviews->effects.n) {
        const struct sw_held_effect *held = &e->reviews->effects.at[(*at)++];

        if (held->item != item->number || sw_effect_kind_of(held) == NULL)
            continue;
        *row =
            (struct sw_review_row){.household = sw_is_area(held->subject) ? SW_NONE : held->subject,
                                   .area = sw_place_of(e, held->subject),
                                   .text = sw_effect_kind_of(held)->describe(e, held)};
        return true;
    }
    return false;
}

/* Names the act if it concerned a table. Any other act is evident from its effects. */
static const char *act_of(struct sw_engine *e, const struct sw_review_item *item)
{
    const struct sw_str type = sw_json_text(sw_review_details(e, item->details), "type");

    return sw_str_is(type, "import")            ? "导入表格："
           : sw_str_is(type, SW_IMPORT_RETRACT) ? "撤回导入的表格："
           : sw_str_is(type, ACT_OF_READ) ? "部门的表里少了行或成批改了，请先问部门："
                                          : "";
}

static struct sw_str describe(struct sw_engine *e, const struct sw_review_item *item)
{
    struct sw_review_row first, second;
    uint32_t at = 0;

    if (!next_row(e, item, &at, &first))
        return sw_arena_printf(&e->arena, "%s已经没有要复核的户", act_of(e, item));
    if (!next_row(e, item, &at, &second))
        return sw_arena_printf(&e->arena, "%s%.*s", act_of(e, item), SW_STR_ARG(first.text));
    return sw_arena_printf(&e->arena, "%s涉及%u户，如“%.*s”", act_of(e, item), item->count,
                           SW_STR_ARG(first.text));
}

/* Passes the decision on to each effect. It works on copies, because one effect may drop others. */
static void conclude(struct sw_engine *e, const struct sw_review_item *item)
{
    const bool is_approved = item->state == SW_REVIEW_APPROVED;
    SW_ROWS(struct sw_held_effect) own = {0};

    for (uint32_t i = 0; i < e->reviews->effects.n; i++) {
        if (e->reviews->effects.at[i].item == item->number)
            *SW_ADD(own) = e->reviews->effects.at[i];
    }
    for (uint32_t i = 0; i < own.n; i++) {
        const struct sw_effect_kind *kind = sw_effect_kind_of(&own.at[i]);

        sw_audit_change(
            e, (struct sw_audited_change){own.at[i].subject, sw_author_or(e, SW_STR("")),
                                          .what = is_approved ? "复核同意" : "复核不同意"});
        if (kind != NULL && is_approved && kind->approve != NULL)
            kind->approve(e, &own.at[i]);
        else if (kind != NULL && !is_approved && kind->decline != NULL)
            kind->decline(e, &own.at[i]);
    }
    free(own.at);
}

const struct sw_review_kind sw_effect_review = {
    .name = EFFECT_REVIEW,
    .label = "重要变动复核",
    .permission = SW_PERMISSION_MANAGE,
    .is_urgent = true,
    .approve = conclude,
    .decline = conclude,
    .expire_after_days = 30,
    .describe = describe,
    .next_row = next_row,
};
