/* pause.c - the effect that pauses the deadline of an orange or red case. */
#include "engine/review/review.h"

/* Returns the case to pause, or SW_NONE if it has ended or its level has risen since the request.
 */
static uint32_t case_of(struct sw_engine *e, const struct sw_held_effect *held)
{
    const struct sw_json *details = sw_review_details(e, held->details);
    const uint32_t index = sw_open_case(e, held->subject);
    int64_t number, level;

    if (index == SW_NONE || !sw_str_int(sw_json_word(details, "case"), &number) ||
        !sw_str_int(sw_json_word(details, "level"), &level) || number != sw_case_number(e, index) ||
        sw_case_at(e, index)->level > level)
        return SW_NONE;
    return index;
}

static struct sw_str describe(struct sw_engine *e, const struct sw_held_effect *held)
{
    const struct sw_json *details = sw_review_details(e, held->details);

    return sw_arena_printf(&e->arena, "个案%.*s暂停计时到%.*s%s",
                           SW_STR_ARG(sw_json_word(details, "case")),
                           SW_STR_ARG(sw_json_text(details, "until")),
                           case_of(e, held) == SW_NONE ? "（个案已升级或办结，不再适用）" : "");
}

static void approve(struct sw_engine *e, const struct sw_held_effect *held)
{
    const uint32_t index = case_of(e, held);
    sw_day until;

    if (index != SW_NONE &&
        sw_date_parse(sw_json_text(sw_review_details(e, held->details), "until"), &until))
        sw_case_pause(e, index, until, sw_intern_text(&e->registry.cadre_id, e->ctx.author.cadre),
                      SW_STR("复核同意"));
}

const struct sw_effect_kind sw_pause_effect = {"pause", describe, .approve = approve};
