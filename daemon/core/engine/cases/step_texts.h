/* step_texts.h - distinguishes the stored steps of one kind that differ only in their text.
 * Stored steps cannot change. A new distinction needs a new kind of step, or sw_step_attach(). */
#ifndef ENGINE_CASES_STEP_TEXTS_H
#define ENGINE_CASES_STEP_TEXTS_H

#include "core/engine/cases/cases.h"
#include "core/engine/cases/record.h"

/* The start of the text of a step that asks one informant; the Chinese for "ask". */
#define SW_ASKED_PREFIX "问"
/* The start of the text of a step that moves a case to the household that its own was merged into.
 */
#define SW_MERGED_PREFIX "并户"
/* The start of the text of a step that denies only a new alert of a case. */
#define SW_DENIED_PREFIX "新的预警无风险："
/* The same, while that denial waits for a second person. */
#define SW_UNCONFIRMED_PREFIX "新的预警无风险，待另一个人复核："

/* Appends a denial like sw_step_by(). The audit names it by the digit of its reason. */
void sw_step_denial(struct sw_engine *e, uint32_t index, enum sw_step kind, uint8_t reason,
                    struct sw_str actor, struct sw_str text);

/* Checks whether a stored step asks one informant. Others of its kind state the votes' result. */
static inline bool sw_step_asks_informant(enum sw_step kind, struct sw_str text)
{
    return kind == STEP_QUESTION && sw_str_starts(text, SW_STR(SW_ASKED_PREFIX));
}

/* Checks whether a stored step moves a case because of a merge. */
static inline bool sw_step_is_merge(enum sw_step kind, struct sw_str text)
{
    return kind == STEP_MOVED && sw_str_starts(text, SW_STR(SW_MERGED_PREFIX));
}

/* Returns the outcome with which a stored step denies a new alert, or an empty string if its text
 * does not say so. Only the steps of release 4.0 lack the member "finding", which says the same. */
static inline struct sw_str sw_step_alert_denial(enum sw_step kind, struct sw_str text)
{
    if (kind != STEP_ACKNOWLEDGED || !sw_str_starts(text, SW_STR(SW_DENIED_PREFIX)))
        return SW_STR("");
    return sw_str(sw_str_ends(text, SW_STR("（信息有误）")) ? "wrong_record" : "not_true");
}

/* Returns the kind of step to show for a stored one. The denial of a new alert is stored as
 * STEP_ACKNOWLEDGED, but shown as STEP_NOT_TRUE. */
static inline enum sw_step sw_step_heading(enum sw_step kind, struct sw_str text)
{
    const bool denies = sw_str_starts(text, SW_STR(SW_DENIED_PREFIX)) ||
                        sw_str_starts(text, SW_STR(SW_UNCONFIRMED_PREFIX));

    return kind == STEP_ACKNOWLEDGED && denies ? STEP_NOT_TRUE : kind;
}

/* Checks whether the STEP_NOT_SENT that directly follows a rise or a new cause says that people
 * know of it already. The others, which are rare there, are about a message that could not leave,
 * so an erased text is taken to say so. */
static inline bool sw_step_says_known(struct sw_str text)
{
    return text.n == 0 || sw_str_has(text, "不另") || sw_str_starts(text, SW_STR("已经通知过"));
}

#endif
