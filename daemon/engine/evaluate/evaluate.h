/* evaluate.h - the second stage of the engine: finds the rules that hold for a subject, and from
 * them its score and level. */
#ifndef ENGINE_EVALUATE_H
#define ENGINE_EVALUATE_H

#include "engine/state/persist.h"

/* The reason why data or a rule was removed. A hit that ends for such a reason is treated as if it
 * had never been true, unlike a hit that ends naturally, through time or a new event. */
enum sw_removal {
    REMOVAL_NONE,
    REMOVAL_RETRACTED, /* an event was retracted */
    REMOVAL_REPLACED,  /* a newer statement has replaced the event */
    REMOVAL_UNLISTED,  /* a newer full list no longer contains the row */
    REMOVAL_RULES      /* the rule was changed or deleted */
};

/* The result of evaluating a subject, from which its case is updated. */
struct sw_evaluation {
    uint8_t level_before;
    bool new_cause;   /* a rule counts that people have not been notified of */
    bool by_standard; /* all new causes stem from changed parameters or rules */
    bool lost_cause;  /* a rule that counted has stopped counting */
    bool lost_alike;  /* a retraction ended a rule that the shadow ruleset shares */
    bool is_rollback; /* a rollback has restored the level of the earlier rules */
    enum sw_removal removal;
};

/* Checks whether a cause was lost through a retraction or a change of rules, rather than
 * naturally. */
static inline bool sw_cause_was_retracted(const struct sw_evaluation *f)
{
    return f->removal != REMOVAL_NONE && f->lost_cause;
}

/* The reason for an evaluation, and the rules to evaluate. */
struct sw_occasion {
    /* The rules to evaluate, or NULL for all. For an area, it is set only if the cause is an event
     * of one of its households. */
    const struct sw_rule_set *rules;
    enum sw_removal removal;
    bool by_time; /* the cause is a new day or new rules, not an event */
    bool lost;    /* a rule that is not evaluated now has lost its hit by retraction */
    /* the rules that read a newly received event; may be NULL */
    const struct sw_rule_set *read_new;
};

/* The context for writing the evidence about one subject as JSON, for an explanation or a case
 * step. */
struct sw_page {
    struct sw_engine *view;    /* the engine or a view of it; its state is only read */
    uint32_t subject, rule;    /* `rule` is SW_NONE to cover all rules */
    enum sw_subject_kind kind; /* SUBJECT_KINDS if no rules apply to the subject */
    uint32_t budget;           /* the evaluation budget of each rule */
    sw_day day;
    bool is_today; /* `day` is the engine's day, so the stored hits apply */
    struct sw_frame frame;
    struct sw_ahead *ahead; /* by rule: the forecast, which only explain/ fills in */
    sw_day looked_until;
    struct sw_jw w;
};

/* Checks whether the rule applies to the page's kind of subject. */
static inline bool sw_on_page(const struct sw_page *p, uint32_t rule)
{
    return p->view->rules->rule[rule].subject == p->kind;
}

/* Returns the language environment of the rules for the page's kind of subject. */
static inline struct sw_lang *sw_page_lang(const struct sw_page *p)
{
    return p->kind == OF_HOUSEHOLD ? p->view->rules->lang : p->view->rules->area_lang;
}

/* An event that the engine itself has added to a household's history, so that rules can read it. It
 * is persisted under the key (`seq`, `n`): the input that caused it, and its position within that
 * input. */
struct sw_own_event {
    int64_t seq;
    sw_time at;
    /* For a decision, the household's score at the time. For a change of monitoring, 1 if the
     * household is now monitored. Otherwise 0. */
    double score;
    struct sw_str id;   /* unique among the household's events of this type */
    struct sw_str type; /* the stream's name, such as alert.raised or measure.logged */
    struct sw_str word; /* the level, outcome, measure or kind of household; may be empty */
    uint32_t n, household;
    bool is_retraction; /* retracts the earlier event with this type and id */
};

/* Returns an instant of the case with this index. */
typedef sw_time sw_case_time_fn(const struct sw_engine *e, uint32_t index);

/* ---- evaluator.c -------------------------------------------------------------------------- */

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

/* ---- evaluate.c --------------------------------------------------------------------------- */

/* Evaluates the rules for a subject and updates its hits, tasks, level and due day, and those of
 * the shadow ruleset. Stores the result in *now and does not touch the case. Returns false, without
 * evaluating, during replay, for a merged household, and for an area that no rules apply to. */
bool sw_evaluate_subject(struct sw_engine *e, uint32_t subject, const struct sw_occasion *why,
                         struct sw_evaluation *now);
/* Checks whether people have answered that the household can cope, and a counting rule has
 * `again.after` to say how long such an answer lasts. While that is so, a higher level alone does
 * not raise a new alert. */
bool sw_answer_holds(const struct sw_engine *e, uint32_t subject);
/* Opens or closes the household's tasks from the `list` of each counting rule of the areas that
 * contain it. Call it after the household's data has changed. */
void sw_evaluate_lists(struct sw_engine *e, uint32_t household);
/* Adds a task row for a household and a rule name to the input's effects. `closed` is 0 to open the
 * task, or the instant at which its open task is closed. Does nothing for an area. */
void sw_task_put(struct sw_engine *e, uint32_t subject, struct sw_str rule, struct sw_str text,
                 sw_time closed);
/* Closes the household's open task for this rule name. Does nothing for an area. */
void sw_task_end(struct sw_engine *e, uint32_t subject, struct sw_str rule);

/* ---- level.c ------------------------------------------------------------------------------ */

/* Updates the subject's level from its current hits. Returns the day on which the level will fall
 * if the score stays as it is, or SW_DAY_NEVER. */
sw_day sw_level_step(struct sw_engine *e, uint32_t subject);
/* Lowers the level at once after a cause was retracted, to the level that the other hits support
 * now or supported within the hold period. Returns a day as sw_level_step() does, or SW_DAY_NEVER
 * if the level stays. */
sw_day sw_level_fall(struct sw_engine *e, uint32_t subject);
/* After a rollback of rules, sets the subject's level to the one that the restored rules had
 * computed in the shadow. */
void sw_level_roll_back(struct sw_engine *e, uint32_t subject);
/* Converts *level from the ruleset `old` to the level of the same name in the active ruleset.
 * Returns true, and sets *level to 0, if that name no longer exists. */
bool sw_level_carry(const struct sw_engine *e, const struct sw_ruleset *old, uint8_t *level);
/* Returns the level that results from the counting hits together with those that ended naturally on
 * `day` or later. */
uint8_t sw_level_since(const struct sw_engine *e, uint32_t subject, sw_day day);

/* ---- shadow.c ----------------------------------------------------------------------------- */

/* Returns a shadow engine for the active ruleset, with its own copy of all hits and levels. Free it
 * with sw_shadow_free(), or pass it to sw_shadow_change_rules(). */
struct sw_engine *sw_shadow_new(const struct sw_engine *e);
/* Frees a shadow engine and releases its ruleset. `v` may be NULL. */
void sw_shadow_free(struct sw_engine *v);
/* Completes a change of rules. `was` is the result of sw_shadow_new() from before the change, and
 * is taken over. Rules that have been changed back to their shadow version get the shadow's hits.
 * `was` normally becomes the new shadow. `opened_at` returns when a case was opened. */
void sw_shadow_change_rules(struct sw_engine *e, struct sw_engine *was, sw_case_time_fn *opened_at);
/* Drops the shadow ruleset, and deletes its rows if an input is being applied. */
void sw_shadow_drop(struct sw_engine *e);
/* Writes all rows of the shadow ruleset's subjects and hits. */
void sw_shadow_persist_all(struct sw_engine *e);
/* Evaluates the subject under the shadow ruleset, if there is one. `now` is the result under the
 * active ruleset. */
void sw_shadow_evaluate(struct sw_engine *e, uint32_t subject, const struct sw_occasion *why,
                        const struct sw_evaluation *now);

/* ---- affected.c --------------------------------------------------------------------------- */

/* Checks whether any of these rules applies to areas of this area's kind. `rules` may be NULL for
 * all rules. */
bool sw_has_rules(const struct sw_engine *e, uint32_t area, const struct sw_rule_set *rules);
/* Makes a subject due today. Unless `gone` is REMOVAL_NONE, records it as the reason for any hit
 * that the evaluation will end. */
void sw_due_today(struct sw_engine *e, uint32_t subject, enum sw_removal gone);
/* Calls sw_due_today() for the area and for each area that contains it, if any of `rules` (NULL for
 * all) applies to that area. */
void sw_around_due(struct sw_engine *e, uint32_t area, const struct sw_rule_set *rules,
                   enum sw_removal gone);
/* Calls sw_due_today() for the subjects whose rules read an event of `stream` in this area: its
 * households, the area itself, and the areas inside and around it. */
void sw_area_due(struct sw_engine *e, uint32_t area, uint32_t stream, enum sw_removal gone);
/* Handles an expiry timer: makes the subjects due that are affected by the area events which end
 * now. See state/expiry.c. */
void sw_expiry_fire(struct sw_engine *e, uint32_t minute);

/* ---- standards.c -------------------------------------------------------------------------- */

/* Checks whether a change of standards can explain why the rule begins to count today: new rules, a
 * rule's start date, or a parameter's new dated value. */
bool sw_by_standard(const struct sw_engine *e, uint32_t subject, uint32_t rule);
/* Checks whether, on the day `since` or later, a cause ended on the very day on which its rule
 * expired or one of its parameters took a new dated value. */
bool sw_lost_cause_by_date(const struct sw_engine *e, uint32_t subject, sw_day since);

/* ---- own_events.c ------------------------------------------------------------------------- */

/* Records a decision, such as a raised alert, as an event in the household's history. The event
 * carries the name of `level` for an alert and `outcome` otherwise. Does nothing for an area, or if
 * the schema declares no stream for this decision. */
void sw_record_decision(struct sw_engine *e, uint32_t subject, enum sw_decision what, uint8_t level,
                        struct sw_str outcome);
/* Retracts the household's alert.raised events above `level` since its last alert.eased. Call it
 * when the level has fallen because a cause was retracted. */
void sw_retract_alerts(struct sw_engine *e, uint32_t subject, uint8_t level);
/* Records a measure or a visit on the case `number` as an event of `stream` in the household's
 * history. `kind` fills the field of that name. A second call with the same `number` and `serial`
 * has no effect, and neither has a call for an area or for stream 0 (not declared). */
void sw_record_case_event(struct sw_engine *e, uint32_t subject, uint16_t stream,
                          struct sw_str kind, uint32_t number, int32_t serial);
/* Records a self-report of this kind, which a clerk made of a listed reply, as an event. */
void sw_record_self_report(struct sw_engine *e, uint32_t household, const struct sw_stream *st,
                           struct sw_str kind);
/* Records the county's decision to start or stop monitoring the household, as a fact dated today.
 * The fact holds until the register reports another value. Returns false if the fact has that value
 * already or is not in the schema. */
bool sw_monitor(struct sw_engine *e, uint32_t household, bool on);
/* Returns today's value of the household's fact `monitored`, or false if it is unknown. */
bool sw_is_monitored(const struct sw_engine *e, uint32_t household);
/* Puts a persisted event of the engine back into the household's history during replay. Ignores the
 * row if its household or stream no longer exists. */
void sw_own_event_load(struct sw_engine *e, const struct sw_own_event *row);

/* ---- feeds.c ------------------------------------------------------------------------------ */

/* Returns the last day on which the feed sent data, or 0 if it never has. */
sw_day sw_feed_last_heard(const struct sw_engine *e, uint32_t feed);
/* Sets that day without evaluating anything. Rule tests use it to simulate a silent feed. */
void sw_feed_set_last_heard(struct sw_engine *e, uint32_t feed, sw_day day);
/* Records that the feed has sent data today. If it was stale, the subjects with held hits become
 * due. Returns false if the feed had sent data today already. */
bool sw_feed_mark_heard(struct sw_engine *e, uint32_t feed);
/* Checks whether the feed has a period and has been silent for longer than that. */
bool sw_feed_is_stale(const struct sw_engine *e, uint32_t feed);
/* Returns the first stale feed whose events could make this rule false for the subject, or
 * SW_NONE. */
uint32_t sw_rule_held_by(const struct sw_engine *e, uint32_t subject, const struct sw_rule *r);
/* Moves the days on which feeds last sent data to the feeds of the same name in a new schema. */
void sw_feeds_heard_carry(struct sw_engine *e, const struct sw_schema *old,
                          const struct sw_schema *now);

/* ---- evidence.c --------------------------------------------------------------------------- */

/* Writes the JSON members "params" and, for a household, "facts": the values that the rule
 * reads. */
void sw_explain_reads(struct sw_page *p, const struct sw_rule *r);
/* Writes the JSON member "events": the newest events of each stream that the page's rules read.
 * Writes nothing for an area. */
void sw_explain_events(struct sw_page *p);
/* Writes a value as the JSON members "value" and "text" (formatted for people). An unknown or
 * failed value is written as null, with "missing" or "error". */
void sw_put_value(struct sw_page *p, struct sw_value v);
/* Writes a JSON member with a date, unless the date is SW_DAY_NEVER or INT32_MIN. */
void sw_put_day(struct sw_jw *w, const char *key, sw_day day);
/* Writes a JSON member with a number rounded to hundredths, or null if it is not finite. */
void sw_put_number(struct sw_jw *w, const char *key, double d);

/* ---- rows.c ------------------------------------------------------------------------------- */

extern const struct sw_persisted_table sw_event_table, sw_subject_table, sw_hit_table,
    sw_shadow_subject_table, sw_shadow_hit_table;

/* Writes the rows of the subject and its hits that differ from the copy `was`, and clears the
 * subject's dirty mark. */
void sw_persist_subject(struct sw_engine *e, const struct sw_subject_copy *was);
/* Writes the subject's own row at once, or deletes it if the subject is blank. A change of rules
 * needs this when the subject's level no longer exists. */
void sw_persist_level(struct sw_engine *e, uint32_t subject);
/* Deletes the row of the subject's hit for a rule that the active ruleset no longer contains. */
void sw_persist_rule_deleted(struct sw_engine *e, uint32_t subject, struct sw_str rule);

#endif
