/* judge.h - which rules hold, how many points that gives, and on which level. Private to engine. */
#ifndef ENGINE_JUDGE_H
#define ENGINE_JUDGE_H

#include "engine/state/kept.h"

/* Why something that counted may count no more, beside time and other events: for the case's words.
 */
enum sw_gone {
    NOT_GONE,
    GONE_TAKEN_BACK, /* an event was taken back */
    GONE_REPLACED,   /* a newer statement stands in its place */
    GONE_UNLISTED,   /* a newer whole list has it not any more */
    GONE_RULES       /* the rule is another, or none any more */
};

/* What judging found, for the case. */
struct sw_judged {
    uint8_t level_before;
    bool new_cause;   /* a rule is on that nobody was told of */
    bool by_standard; /* … and only because numbers or rules changed */
    bool lost_cause;  /* a rule that was on is off */
    bool lost_alike;  /* … that never was, and that the rules before have as well */
    bool is_back;     /* rules came back, and with them the level that they had found */
    enum sw_gone gone;
};

/* Something that was true never was. */
static inline bool sw_never_was(const struct sw_judged *f)
{
    return f->gone != NOT_GONE && f->lost_cause;
}

/* Why a household is judged: shapes what the case says. */
struct sw_occasion {
    const struct sw_rule_set *rules; /* NULL: all; of a place: of an event of one household there */
    enum sw_gone gone;
    bool by_time;                       /* nothing came: a day passed, or rules changed */
    bool lost;                          /* a cause went that way, by a rule that is not asked */
    const struct sw_rule_set *read_new; /* those that read an event just received; may be NULL */
};

/* One page in the making. */
struct sw_page {
    struct sw_engine *view;    /* a copy with working storage of its own; state is only read */
    uint32_t subject, rule;    /* rule: SW_NONE: all */
    enum sw_subject_kind kind; /* of the subject; SUBJECT_KINDS: no rules are about such an area */
    uint32_t budget;           /* of each rule */
    sw_day day;
    bool is_today; /* the engine's own day: hits are known */
    struct sw_frame frame;
    struct sw_ahead *ahead; /* by rule; explain's */
    sw_day looked_until;
    struct sw_jw w;
};

/* What the engine decided about a household and put into its history, where rules read it. Those of
 * one input are numbered in order. */
struct kept_event {
    int64_t seq;
    sw_time at;
    double score;       /* it had then; of a measure 0; of a roll 1: it is on it */
    struct sw_str id;   /* tells it from others of its type */
    struct sw_str type; /* alert.raised, alert.eased, case.cleared, measure.logged, household */
    struct sw_str word; /* the level, outcome, measure or kind of household; may be empty */
    uint32_t n, household;
    bool is_back; /* the one of that type and id never was */
};

/* Returns an instant of the case with this index. */
typedef sw_time sw_case_time_fn(const struct sw_engine *e, uint32_t index);

/* ---- evaluator.c ---------------------------------------------------------------------------- */

/* Creates the state of this stage, without a shadow ruleset. */
struct sw_evaluator *sw_evaluator_new(void);
/* Frees the state of this stage, including the shadow ruleset. Writes no rows. */
void sw_evaluator_free(struct sw_evaluator *ev);
/* Copies this stage's members from the county row if `is_load`, and else into the row. */
void sw_evaluator_county(struct sw_evaluator *ev, struct sw_county_row *row, bool is_load);
/* Saves or loads this stage's part of a snapshot. The register and subjects must come first. */
void sw_evaluator_walk(struct sw_walk *w, struct sw_engine *e);
/* Fills in the number of evaluations and of rule errors since the engine was created. */
void sw_evaluator_count(const struct sw_engine *e, struct sw_engine_counts *out);
/* Returns the day of the last change of rules or upgrade, or SW_DAY_NEVER if there was none. */
sw_day sw_rules_since(const struct sw_engine *e);
/* Records that a new ruleset, or a new version of the program, evaluates from today on. */
void sw_rules_begin_today(struct sw_engine *e);
/* Asks the storm guard to count the new and held tasks again. */
void sw_task_recount_request(struct sw_engine *e);
/* Returns true, once, if a recount of tasks was requested and no subject is due today any more. */
bool sw_task_recount_take(struct sw_engine *e);
/* Returns the copy of the engine that evaluates the shadow ruleset, or NULL if there is none. */
struct sw_engine *sw_shadow_engine(const struct sw_engine *e);
/* Drops the cached parameter values of the active and the shadow ruleset. Call it when an area is
 * added, renamed or moved, since overrides are looked up by area. */
void sw_forget_params(struct sw_engine *e);

/* ---- judge.c -------------------------------------------------------------------------------- */

/* False: there is nobody to judge. */
bool sw_judge(struct sw_engine *e, uint32_t subject, const struct sw_occasion *why,
              struct sw_judged *now);
/* People said that it copes, and some rule that counts says for how long that is an answer: a
 * higher level or more causes are no news until then. */
bool sw_answer_holds(const struct sw_engine *e, uint32_t subject);
/* Something befell a household: is it on the list now of a rule that counts with its village …? */
void sw_judge_lists(struct sw_engine *e, uint32_t household);
/* The open task of a rule is settled. */
void sw_task_put(struct sw_engine *e, uint32_t subject, struct sw_str rule, struct sw_str text,
                 sw_time closed);
void sw_task_end(struct sw_engine *e, uint32_t subject, struct sw_str rule);

/* ---- level.c -------------------------------------------------------------------------------- */

/* The level as hits and points are now. Returns the day on which it falls by time alone. */
sw_day sw_level_step(struct sw_engine *e, uint32_t subject);
/* The same, when something that it rose by never was. */
sw_day sw_level_fall(struct sw_engine *e, uint32_t subject);
/* The rules are those before the last ones: it goes on from the level that they had left it on. */
void sw_level_back(struct sw_engine *e, uint32_t subject);
/* Converts *level from the ruleset `old` to the level of the same name in the active ruleset.
 * Returns true, and sets *level to 0, if that name no longer exists. */
bool sw_level_carry(const struct sw_engine *e, const struct sw_ruleset *old, uint8_t *level);
/* None, at once, whatever its hold. */
void sw_level_clear(struct sw_engine *e, uint32_t subject);
/* The level of all that counts or ended by itself since that day, taken together. */
uint8_t sw_level_since(const struct sw_engine *e, uint32_t subject, sw_day day);

/* ---- before.c ------------------------------------------------------------------------------- */

/* The rules in force, with hits and levels as they are now, apart from the engine. */
struct sw_engine *sw_before_of(const struct sw_engine *e);
void sw_before_free(struct sw_engine *v);
/* Other rules are in force than in `was`, which is taken over: who finds what they found before is
 * where they had left it. */
void sw_before_follow(struct sw_engine *e, struct sw_engine *was, sw_case_time_fn *opened_at);
/* Nobody judges by rules before. */
void sw_before_end(struct sw_engine *e);
/* All rows of what they find, as they stand. */
void sw_keep_before(struct sw_engine *e);
/* The subject is judged by the rules before, too; `now`: what today's have found. */
void sw_judge_before(struct sw_engine *e, uint32_t subject, const struct sw_occasion *why,
                     const struct sw_judged *now);

/* ---- concerned.c ---------------------------------------------------------------------------- */

/* Whether some of these rules (NULL: of all) are about such an area. */
bool sw_has_rules(const struct sw_engine *e, uint32_t area, const struct sw_rule_set *rules);
/* Mark a subject due today, and say of what is gone how it went. */
void sw_due_today(struct sw_engine *e, uint32_t subject, enum sw_gone gone);
/* The same of the area and those around it that some of the rules (NULL: of all) are about. */
void sw_around_due(struct sw_engine *e, uint32_t area, const struct sw_rule_set *rules,
                   enum sw_gone gone);
/* The same of whom an event over an area concerns: its households, the areas around and inside. */
void sw_area_due(struct sw_engine *e, uint32_t area, uint32_t stream, enum sw_gone gone);
/* Marks as due the areas of the events that end now (state/expiry.c). */
void sw_expiry_fire(struct sw_engine *e, uint32_t minute);

/* ---- standards.c ---------------------------------------------------------------------------- */

/* The rule may be on, today for the first time, because a number or the rules changed.
 */
bool sw_by_standard(const struct sw_engine *e, uint32_t subject, uint32_t rule);
/* Checks whether, on the day `since` or later, a cause ended on the very day on which its rule
 * expired or one of its parameters took a new dated value. */
bool sw_lost_cause_by_date(const struct sw_engine *e, uint32_t subject, sw_day since);

/* ---- decide.c ------------------------------------------------------------------------------- */

/* Keep a decision about a household as an event of its history, when a stream is declared for it.
 */
void sw_decide(struct sw_engine *e, uint32_t subject, enum sw_decision what, uint8_t level,
               struct sw_str outcome);
/* The household is on no higher level, by mistake and not by time: the alerts above it that were
 * raised since it last eased never were. */
void sw_decide_back(struct sw_engine *e, uint32_t subject, uint8_t level);
/* Records a measure or a visit on the case `number` as an event of `stream` in the household's
 * history. `kind` fills the field of that name. A second call with the same `number` and `serial`
 * has no effect, and neither has a call for an area or for stream 0 (not declared). */
void sw_record_case_event(struct sw_engine *e, uint32_t subject, uint16_t stream,
                          struct sw_str kind, uint32_t number, int32_t serial);
/* Records a self-report of this kind, which a clerk made of a listed reply, as an event. */
void sw_keep_report(struct sw_engine *e, uint32_t household, const struct sw_stream *st,
                    struct sw_str kind);
/* By the county's word the household is monitored from today on, or not any more: facts that the
 * registry did not send, and that hold until it says otherwise. False: so it was. */
bool sw_monitor(struct sw_engine *e, uint32_t household, bool on);
bool sw_is_monitored(const struct sw_engine *e, uint32_t household);
void sw_decision_back(struct sw_engine *e, const struct kept_event *row);

/* ---- feeds.c -------------------------------------------------------------------------------- */

/* Returns the last day on which the feed sent data, or 0 if it never has. */
sw_day sw_feed_last_heard(const struct sw_engine *e, uint32_t feed);
/* Sets that day without evaluating anything. Rule tests use it to simulate a silent feed. */
void sw_feed_set_last_heard(struct sw_engine *e, uint32_t feed, sw_day day);
/* Records that the feed has sent data today. If it was stale, the subjects with held hits become
 * due. Returns false if the feed had sent data today already. */
bool sw_feed_mark_heard(struct sw_engine *e, uint32_t feed);
/* Checks whether the feed has a period and has been silent for longer than that. */
bool sw_feed_is_stale(const struct sw_engine *e, uint32_t feed);
/* The first stale feed a rule about the subject waits for, SW_NONE: none. */
uint32_t sw_rule_held_by(const struct sw_engine *e, uint32_t subject, const struct sw_rule *r);
/* Moves the days on which feeds last sent data to the feeds of the same name in a new schema. */
void sw_feeds_heard_carry(struct sw_engine *e, const struct sw_schema *old,
                          const struct sw_schema *now);

/* ---- grounds.c ------------------------------------------------------------------------------ */

/* "params" and "facts": what a rule read of them. */
void sw_explain_reads(struct sw_page *p, const struct sw_rule *r);
/* "events": the newest ones of the streams that the page's rules look at. */
void sw_explain_events(struct sw_page *p);
/* "value": as JSON has it, and "text": as people read it. */
void sw_put_value(struct sw_page *p, struct sw_value v);
void sw_put_day(struct sw_jw *w, const char *key, sw_day day); /* nothing for SW_DAY_NEVER */
/* To hundredths, null when it is no number. */
void sw_put_number(struct sw_jw *w, const char *key, double d);

/* ---- rows.c --------------------------------------------------------------------------------- */

/* What the input changed of a subject. */
void sw_keep_subject(struct sw_engine *e, const struct sw_was *was);
/* At once, of what is gone and cannot be looked up any more. */
void sw_keep_level(struct sw_engine *e, uint32_t subject);
void sw_keep_rule_gone(struct sw_engine *e, uint32_t subject, struct sw_str rule);

#endif
