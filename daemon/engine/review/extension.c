/* extension.c - extends the deadline of an orange or red case once a second person has confirmed a
 * report of help. cases/extensions.c asks for that confirmation. */
#include "engine/cases/safeguards.h"
#include "engine/review/review.h"

static struct sw_str describe(struct sw_engine *e, const struct sw_held_effect *held)
{
    const struct sw_str number = sw_json_word(sw_review_details(e, held->details), "case");

    return sw_arena_printf(&e->arena, "个案%.*s已在帮扶，延长办理时限", SW_STR_ARG(number));
}

/* Extends the deadline, unless the case has ended or its level has risen since the answer. */
static void approve(struct sw_engine *e, const struct sw_held_effect *held)
{
    const struct sw_json *details = sw_review_details(e, held->details);
    const uint32_t index = sw_open_case(e, held->subject);

    if (index == SW_NONE || sw_case_number(e, index) != sw_json_int(details, "case") ||
        sw_case_at(e, index)->level > sw_json_int(details, "level"))
        return;
    sw_step_by(e, index, STEP_DUE_MOVED, sw_intern_text(&e->registry.cadre_id, e->ctx.author.cadre),
               SW_STR("复核同意，延长办理时限"));
    sw_extension_grant(e, index);
}

const struct sw_effect_kind sw_extension_effect = {HELD_EXTENSION, describe, .approve = approve};
