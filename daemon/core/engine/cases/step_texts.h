/* step_texts.h - distinguishes the stored steps of one kind that differ only in their text. */
#ifndef ENGINE_CASES_STEP_TEXTS_H
#define ENGINE_CASES_STEP_TEXTS_H

#include "core/engine/cases/cases.h"
#include "core/engine/cases/record.h"

/* The start of the text of a step that asks one informant; the Chinese for "ask". */
#define SW_ASKED_PREFIX "问"
/* The start of the text of a step that moves a case to the household that its own was merged into.
 */
#define SW_MERGED_PREFIX "并户"

/* Checks whether a stored step asks one informant. Others of its kind state the votes' result. */
static inline bool sw_step_asks_informant(enum sw_step kind, struct sw_str text)
{
    return kind == STEP_QUESTION && sw_str_starts(text, SW_STR(SW_ASKED_PREFIX));
}

/* Checks whether a stored step moves a case because of a merge. Stored steps cannot change, so this
 * test and the one above read the text. A new distinction needs a new kind of step. */
static inline bool sw_step_is_merge(enum sw_step kind, struct sw_str text)
{
    return kind == STEP_MOVED && sw_str_starts(text, SW_STR(SW_MERGED_PREFIX));
}

#endif
