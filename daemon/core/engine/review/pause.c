/* pause.c - the effect that pauses the deadline of an orange or red case. */
#include "core/engine/cases/second_person/safeguards.h"
#include "core/engine/review/review.h"

static struct sw_str describe(struct sw_engine *e, const struct sw_held_effect *held)
{
    const struct sw_json *details = sw_review_details(e, held->details);

    return sw_arena_printf(&e->arena, "个案%.*s暂停计时到%.*s%s",
                           SW_STR_ARG(sw_json_word(details, "case")),
                           SW_STR_ARG(sw_json_text(details, "until")),
                           sw_effect_case(e, held) == SW_NONE ? CASE_HAS_MOVED_ON : "");
}

static void approve(struct sw_engine *e, const struct sw_held_effect *held)
{
    const uint32_t index = sw_effect_case(e, held);
    sw_day until;

    if (index != SW_NONE &&
        sw_date_parse(sw_json_text(sw_review_details(e, held->details), "until"), &until))
        sw_case_pause(e, index, until, sw_cadre_id(e, e->ctx.author.cadre), SW_STR("复核同意"));
}

const struct sw_effect_kind sw_pause_effect = {HELD_PAUSE, describe, .approve = approve};
