/* decisions.h - the decisions about a case that write no step, set no timer and notify no person.
 * The engine and the backtest (explain/backtest/) share them, so that both decide alike. */
#ifndef ENGINE_CASES_DECISIONS_H
#define ENGINE_CASES_DECISIONS_H

#include "core/engine/cases/cases.h"
#include "core/rules/voting.h"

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

/* Checks whether an evaluation opens a case, or adds a rise or a new cause to the open one. */
bool sw_calls_for_alert(const struct sw_engine *e, uint32_t subject, const struct sw_evaluation *f);
/* Checks whether a rise of the subject's level needs no message, because people were already
 * alerted about this level or a higher one. That alert must lie within the level's `cooldown` days,
 * unless `is_back` says that a rollback of rules has restored the level. */
bool sw_is_cooling(const struct sw_engine *e, const struct sw_subject *st, bool is_back);
/* Checks whether all of the subject's new causes are questions for residents, such as which
 * households a hailstorm has hit. They are asked in an open case without restarting it. */
bool sw_has_only_new_questions(const struct sw_engine *e, uint32_t subject);
/* Adds a case in its first state to the table and returns its index. The case is not yet listed as
 * open, nor as the subject's newest. Invalidates pointers to cases. */
uint32_t sw_case_add(struct sw_engine *e, uint32_t subject);
/* Adds a copy of a case to the table and returns its index. This is only for backtests, because
 * cases can no longer be found by number afterwards. Invalidates pointers to cases. */
uint32_t sw_case_copy(struct sw_engine *e, uint32_t index);
/* Returns the facts about a case by which a row of the voting policy is chosen. */
struct sw_voting_case sw_voting_facts(const struct sw_engine *e, const struct sw_case *c);
/* Gives the case the finding of a visit, and notes the burden that the visitor saw. */
void sw_case_set_finding(struct sw_engine *e, uint32_t index, enum sw_visit_finding finding);
/* A callback that stores answers in a case's votes, after `n_asked` informants were added to them.
 */
typedef void sw_answer_fn(const void *ctx, int32_t n_asked);
/* Chooses informants and lets `answer` vote for them. Returns true if they call for a visit. */
bool sw_case_poll(struct sw_engine *e, uint32_t index, sw_answer_fn *answer, const void *ctx);

/* ---- for backtests only: assumptions that bypass the workflow ----------------------------- */

/* Gives the case a level. */
void sw_case_assume_level(struct sw_engine *e, uint32_t index, uint8_t level);
/* Stores an informant and a vote in one of the ASKED_MAX slots. */
void sw_case_assume_vote(struct sw_engine *e, uint32_t index, size_t slot, struct sw_asked vote);
/* Sets the days on which the case was cleared and closed. Either may be SW_DAY_NEVER. */
void sw_case_assume_ending(struct sw_engine *e, uint32_t index, sw_day cleared, sw_day closed);

#endif
