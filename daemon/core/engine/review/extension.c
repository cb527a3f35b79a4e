/* extension.c - extends the deadline of an orange or red case once a second person has confirmed a
 * report of help. cases/second_person/extensions.c asks for that confirmation. */
#include "core/engine/cases/second_person/safeguards.h"
#include "core/engine/review/review.h"

static struct sw_str describe(struct sw_engine *e, const struct sw_held_effect *held)
{
    const struct sw_str number = sw_json_word(sw_review_details(e, held->details), "case");

    return sw_arena_printf(&e->arena, "个案%.*s已在帮扶，延长办理时限%s", SW_STR_ARG(number),
                           sw_effect_case(e, held) == SW_NONE ? CASE_HAS_MOVED_ON : "");
}

static void approve(struct sw_engine *e, const struct sw_held_effect *held)
{
    const uint32_t index = sw_effect_case(e, held);

    if (index == SW_NONE)
        return;
    sw_step_by(e, index, STEP_DUE_MOVED, sw_cadre_id(e, e->ctx.author.cadre),
               SW_STR("复核同意，延长办理时限"));
    sw_extension_grant(e, index);
}

const struct sw_effect_kind sw_extension_effect = {HELD_EXTENSION, describe, .approve = approve};
