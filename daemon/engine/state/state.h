/* state.h - the first stage of the engine: subjects, their hits, the schedule, and the frames
 * through which rules read data.
 *
 * A *subject* is a household or an area that rules are evaluated for. It is identified by the
 * household's index in the register, or by AREA_BIT plus the area's index. */
#ifndef ENGINE_STATE_H
#define ENGINE_STATE_H

#include "engine/state/walk.h"
#include "rules/rules.h"
#include <shouwang/base/heap.h>
#include <shouwang/base/json.h>
#include <shouwang/base/mem.h>
#include <shouwang/engine/engine.h>

#define AREA_BIT UINT32_C(0x80000000)

/* Checks whether a subject is an area rather than a household. */
static inline bool sw_is_area(uint32_t subject)
{
    return (subject & AREA_BIT) != 0;
}

/* Returns the register index of a subject that is an area. */
static inline uint32_t sw_area_of(uint32_t subject)
{
    return subject & ~AREA_BIT;
}

/* The state of one rule for one subject:
 *
 *     HIT_OFF      the condition is false
 *     HIT_WAITING  the condition is true, but has not yet lasted the rule's `for` days
 *     HIT_ON       the condition is true and the rule counts
 *     HIT_KEPT     the condition has become false, but the rule counts for its `keep` days
 *     HIT_HELD     the condition is true, but a feed that could disprove it is silent
 *     HIT_CARRIED  the rule counted before it was changed, and has not been evaluated since
 */
enum sw_hit_state { HIT_OFF, HIT_WAITING, HIT_ON, HIT_KEPT, HIT_HELD, HIT_CARRIED };

/* The state of the task that a rule has created. TASK_NEW is a task that a new day or new rules
 * have brought, and that is hidden until all due subjects are evaluated. TASK_HELD is a task that
 * the storm guard holds back because there were too many. */
enum sw_hit_task { TASK_NONE, TASK_OPEN, TASK_NEW, TASK_HELD };

/* The state of one rule for one subject. A subject has no hit for a rule that has always been false
 * for it. */
struct sw_hit {
    /* The rule's points. In HIT_OFF: the last points if the hit ended naturally, else 0. */
    double score;
    /* In HIT_WAITING, the day on which the condition became true; later, the day on which the hit
     * began to count. */
    sw_day since;
    /* In HIT_KEPT, the day on which the condition became false. In HIT_OFF, the day on which the
     * hit ended naturally, or 0 if it was retracted or never counted. */
    sw_day gone;
    sw_day asked; /* the day of the rule's last task; 0 if there was none */
    sw_day
        /* The day on which the case last took this hit into account. It is 0 if that never
         * happened, and SW_DAY_NEVER if a supervisor discarded the alert. */
        told;
    uint16_t rule;
    uint8_t state;
    uint8_t task;  /* enum sw_hit_task */
    bool is_named; /* a message has named this rule as a cause */
    uint32_t n;    /* sort key: a subject's hits are in order of creation */
};

/* The evaluation state of a household or area. Its events are in the register. */
struct sw_subject {
    struct sw_hit *hits; /* owned; NULL if there are none */
    /* The next day on which time alone can change the evaluation, or SW_DAY_NEVER. */
    sw_day due;
    /* The day of the subject's entry in the schedule, never later than `due`; SW_DAY_NEVER if it
     * has no entry. */
    sw_day queued;
    /* The day since which the score has been below the level's `leave` threshold, or
     * SW_DAY_NEVER. */
    sw_day low_since;
    /* The index of the open case, or else of the case that closed last; SW_NONE if there is no
     * case. */
    uint32_t newest_case;
    /* The day on which people answered that the household can cope. It is SW_DAY_NEVER if they
     * never did, or if there has been a new alert since. */
    sw_day borne_on;
    int32_t spent; /* hundredths of points gained since that answer */
    uint16_t n_hits;
    uint8_t level;
    /* An enum sw_gone: why data was removed since the last evaluation, if it was. */
    uint8_t gone;
    /* After a rollback of rules, 1 plus the level that the restored rules had computed. It is 0
     * otherwise, and after the next evaluation. */
    uint8_t back;
    bool monitored : 1;     /* the last known value of the fact `monitored` */
    bool has_open_case : 1; /* `newest_case` is open */
    bool is_touched : 1;    /* the current input has marked the subject dirty */
};

/* The state of a subject that has never been evaluated. */
extern const struct sw_subject sw_subject_new;

/* The two timers of SW_WAKE_PEOPLE: notify new owners of their cases, and count the households that
 * have no owner. */
enum { PEOPLE_HANDOVER, PEOPLE_COUNT };

/* A Standard Webhooks body, {"type","timestamp","data":{…}}, that is being written. */
struct sw_webhook {
    struct sw_buf body;
    struct sw_jw w;
};

/* Checks whether the hit contributes to the subject's score and level. */
static inline bool sw_hit_counts(const struct sw_hit *h)
{
    return h->state == HIT_ON || h->state == HIT_KEPT || h->state == HIT_CARRIED;
}

/* The kinds of timer. Each has a row in the table `timers` of ticks.c. */
enum sw_wake {
    SW_WAKE_CASE,
    SW_WAKE_PEOPLE,
    SW_WAKE_NOTICE,
    SW_WAKE_PHONES,
    SW_WAKE_STORMS,
    SW_WAKE_CHANNEL,
    SW_WAKE_DRILL,
    SW_WAKE_EXPIRY,
    SW_WAKES
};

/* ---- subjects.c ----------------------------------------------------------------------------- */

/* Creates an empty table of subjects. */
struct sw_subjects *sw_subjects_new(void);
/* Frees the table and the hits of its subjects. */
void sw_subjects_free(struct sw_subjects *all);
/* Saves the subjects and their hits to a snapshot, or replaces them with those of a snapshot. */
void sw_subjects_walk(struct sw_walk *w, struct sw_subjects *all);
/* Adds blank subjects until there are this many households and areas. Invalidates pointers. */
void sw_subjects_grow(struct sw_engine *e, uint32_t households, uint32_t areas);
/* Makes every subject blank before decisions are loaded. Keeps `monitored`, which is a fact. */
void sw_subjects_reset(struct sw_engine *e);
/* Returns the number of households, including those that were merged into others. */
uint32_t sw_household_count(const struct sw_engine *e);
/* Returns the number of area codes, including additional codes of a recoded area. */
uint32_t sw_area_count(const struct sw_engine *e);
/* Returns the state of a subject. Call sw_touch_subject() before changing a persisted member. */
struct sw_subject *sw_subject_of(const struct sw_engine *e, uint32_t subject);
/* Iterates over all households and then all areas. Returns the subject after `subject`, the first
 * one if `subject` is SW_NONE, and SW_NONE at the end. */
uint32_t sw_subject_next(const struct sw_engine *e, uint32_t subject);
/* Returns the index of the subject's open case, or SW_NONE if it has none. */
uint32_t sw_open_case(const struct sw_engine *e, uint32_t subject);
/* Sets the subject's level, ends its hold period and marks it dirty. */
void sw_level_set(struct sw_engine *e, uint32_t subject, uint8_t level);
/* Returns the number of households on a level. Level 0 counts those without a level. */
uint32_t sw_level_count(const struct sw_engine *e, size_t level);
/* Recounts the households on each level, after levels were set without sw_level_set(). */
void sw_levels_recount(struct sw_engine *e);

/* ---- hits.c --------------------------------------------------------------------------------- */

/* Returns the rule to name in a message: the new cause with the most points, or else the counting
 * cause with the most points. A rule with `again`, which adds up other rules, comes last. Returns
 * SW_NONE if no rule counts. */
uint32_t sw_main_cause(const struct sw_engine *e, uint32_t subject);
/* Like sw_main_cause(), but if no rule counts, chooses among the hits that ended naturally on `day`
 * or later. */
uint32_t sw_main_cause_since(const struct sw_engine *e, uint32_t subject, sw_day day);
/* Checks whether the rule is a summand: another rule, which has `again`, refers to it. A summand
 * does not raise a new alert by itself; the rule that adds it up does. */
bool sw_is_part(const struct sw_ruleset *rs, uint32_t rule);
/* Returns the subject's hits in order of creation and sets *n to their number. The array is valid
 * until a hit is added to the subject. */
struct sw_hit *sw_hits(const struct sw_engine *e, uint32_t subject, size_t *n);
/* Returns the subject's hit for a rule, or NULL if it has none. */
struct sw_hit *sw_hit_find(const struct sw_engine *e, uint32_t subject, uint32_t rule);
/* Returns the subject's hit for a rule, and marks the subject dirty. Creates the hit if necessary,
 * which invalidates pointers to the subject's other hits. */
struct sw_hit *sw_hit_of(struct sw_engine *e, uint32_t subject, uint32_t rule);
/* Returns the subject's score: the points of its counting hits, capped per category and rounded to
 * hundredths. Rules that only create tasks add no points. */
double sw_score(const struct sw_engine *e, uint32_t subject);
/* Like sw_score(), but also includes the hits that ended naturally on `day` or later. */
double sw_score_since(const struct sw_engine *e, uint32_t subject, sw_day day);
/* Checks whether the hit counts now, or ended naturally on `day` or later. */
static inline bool sw_hit_counted(const struct sw_hit *h, sw_day day)
{
    return sw_hit_counts(h) || (h->state == HIT_OFF && h->gone != 0 && h->gone >= day);
}

/* ---- schedule.c ----------------------------------------------------------------------------- */

/* Creates an empty schedule: no subject is due and no timer is set. */
struct sw_schedule *sw_schedule_new(void);
/* Frees the schedule. */
void sw_schedule_free(struct sw_schedule *s);
/* Empties both queues before decisions are loaded. Does not reset the subjects' due days. */
void sw_schedule_clear(struct sw_schedule *s);
/* Saves both queues to a snapshot, or loads them into a new schedule. */
void sw_schedule_walk(struct sw_walk *w, struct sw_schedule *s);
/* Removes and returns the next subject that is due today or earlier, or SW_NONE if there is none.
 */
uint32_t sw_take_due(struct sw_engine *e);
/* Cancels the due day of every subject. */
void sw_nothing_due(struct sw_engine *e);
/* Returns the i-th entry of the timer queue, or NULL past the end. Entry 0 is the earliest; the
 * others are unordered. `who` is the enum sw_wake shifted left by 32 bits, plus the index. An entry
 * may be stale: see sw_wake_at(). */
const struct sw_due *sw_timer_at(const struct sw_engine *e, size_t i);
/* Removes the earliest entry of the timer queue, which must not be empty. */
void sw_timer_pop(struct sw_engine *e);
/* Sets a timer of the given kind for the instant `when`; does nothing for SW_TIME_NEVER. The module
 * that owns the timer must store the instant too. An entry fires only if it still equals the stored
 * instant, so a timer is moved or cancelled by changing that value. */
void sw_wake_at(struct sw_engine *e, sw_time when, enum sw_wake what, uint32_t index);
/* Makes every household due for evaluation today. */
void sw_households_due(struct sw_engine *e);
/* Makes every household and every area due for evaluation today. */
void sw_all_due(struct sw_engine *e);
/* Sets the day on which the subject is next evaluated, replacing the previous day. SW_DAY_NEVER
 * cancels it. Does nothing during replay. */
void sw_set_due(struct sw_engine *e, uint32_t subject, sw_day day);

/* ---- expiry.c ------------------------------------------------------------------------------- */

/* Returns the instant at which an event with these field values ends, or SW_TIME_NEVER if it has no
 * end hour within its last day. */
sw_time sw_expiry_of(const struct sw_engine *e, const struct sw_stream *st,
                     const struct sw_value *field);
/* Changes the last day in `field` to yesterday if the event ended earlier today, so that rules see
 * it as over. */
void sw_expiry_apply(const struct sw_engine *e, const struct sw_stream *st, struct sw_value *field);
/* Sets a timer for the end of one event, if that end lies in the future. */
void sw_expiry_plan(struct sw_engine *e, const struct sw_stream *st, const struct sw_value *field);
/* Sets the timers for the ends of all events. Called after a start or a change of rules. */
void sw_expiries_plan(struct sw_engine *e);
/* Returns the instant of the expiry timer with this index, which is a minute since 1970. */
sw_time sw_expiry_wanted(const struct sw_engine *e, uint32_t minute);
/* Receives the field values of one event of the stream `st` in the history of `area`. */
typedef void sw_expiry_visit(struct sw_engine *e, uint32_t area, const struct sw_stream *st,
                             const struct sw_value *field);
/* Calls `visit` for every area event of a type that declares `end_hour:`. */
void sw_expiries_each(struct sw_engine *e, sw_expiry_visit *visit);

/* ---- frame.c -------------------------------------------------------------------------------- */

/* Prepares *f for evaluating rules about the subject as of today. An engine has storage for one
 * frame only, so this call invalidates the previous frame. The frame also uses the engine's
 * arena. */
void sw_frame_for(struct sw_engine *e, uint32_t subject, struct sw_frame *f);
/* Records in the current frame whether a rule's hit counts, for the rules that refer to it. */
void sw_frame_set_fired(struct sw_engine *e, uint32_t rule, bool counts);
/* Returns the rules that have to be evaluated for the subject of the current frame. */
const struct sw_rule_set *sw_frame_candidates(const struct sw_engine *e);
/* Creates the storage for frames of this ruleset. Call sw_seen_begin() or sw_seen_borrow() next. */
struct sw_frames *sw_frames_new(const struct sw_ruleset *rules);
/* Frees the storage for frames. */
void sw_frames_free(struct sw_frames *f);
/* Drops the cached parameter values of this engine alone. See also sw_forget_params(). */
void sw_frames_drop_params(struct sw_engine *e);
/* Returns whether the subject is a household, village, township or county. Returns SUBJECT_KINDS
 * for an area below village level and for an additional code of a recoded area; no rules apply to
 * those. */
enum sw_subject_kind sw_subject_kind(const struct sw_engine *e, uint32_t subject);
/* Returns the area that the subject is, or that the household lives in. Returns SW_NONE if the
 * household has no area. */
uint32_t sw_place_of(const struct sw_engine *e, uint32_t subject);

/* ---- areas.c -------------------------------------------------------------------------------- */

/* Builds the index of which households have events in the streams that area rules read. Scans every
 * history. Call it after loading a snapshot and after a change of rules. */
void sw_seen_begin(struct sw_engine *e);
/* Lets a view use the engine's index, until the engine calls sw_seen_begin() or changes rules. */
void sw_seen_borrow(struct sw_engine *view, const struct sw_engine *e);
/* Records in the index that the household has an event in this stream. */
void sw_seen_add(struct sw_engine *e, uint32_t stream, uint32_t household);
/* Checks whether the `list` condition of an area rule selects the household. Lowers *until to the
 * first day on which time alone can change the answer. Invalidates the current frame. */
bool sw_area_chooses(struct sw_engine *e, uint32_t rule, uint32_t household, sw_day *until);
/* Returns the households of the area that the rule's `list` selects, in the engine's arena, and
 * sets *n to their number. Lowers *until as sw_area_chooses() does. Invalidates the current
 * frame. */
const uint32_t *sw_area_list(struct sw_engine *e, uint32_t area, uint32_t rule, uint32_t *n,
                             sw_day *until);
/* Returns the size of the largest household list among the area's counting rules, or the number of
 * all its households if none of those rules has a `list`. */
uint32_t sw_area_listed(struct sw_engine *e, uint32_t area);
/* Returns the number of households in the area and in the areas inside it. */
uint32_t sw_area_households(const struct sw_registry *r, uint32_t area);
/* Returns the callbacks through which rules read an area's streams: the events of all its
 * households, and those of the areas that contain it or lie inside it. */
const struct sw_host *sw_area_host(void);
/* Updates the index for all streams of a household that has received records from another
 * household. */
void sw_seen_all(struct sw_engine *e, uint32_t household);

/* ---- events.c ------------------------------------------------------------------------------- */

/* Checks whether the event's source and id are already in `keys`. If so, returns true and sets
 * *verdict: SW_VERDICT_DUPLICATE if the content is the same, or SW_VERDICT_REJECTED, with the
 * reason in the context, if the id was reused for other content. */
bool sw_came_before(struct sw_engine *e, const struct sw_history *keys,
                    const struct sw_envelope *env, enum sw_verdict *verdict);
/* Returns the stream of the record in `h` that has the key `reverses`. Returns NULL if `reverses`
 * is 0, if there is no such record, or if the stream is `own`. */
const struct sw_stream *sw_stream_taken(const struct sw_engine *e, const struct sw_history *h,
                                        uint64_t reverses, uint32_t own);
/* Returns the stream of the record that `ev` retracts, if that differs from the event's own stream,
 * and else NULL. The rules that read that stream have to be evaluated too. */
const struct sw_stream *sw_also_taken(const struct sw_engine *e, const struct sw_event *ev,
                                      const struct sw_history *h);

/* ---- names.c -------------------------------------------------------------------------------- */

/* Returns the name of the subject's area, in the engine's arena. If `with_town` is set, a village's
 * name is preceded by its township's. */
struct sw_str sw_place_name(struct sw_engine *e, uint32_t subject, bool with_town);
/* Returns the full name of the household's head, borrowed from its history. Returns an empty string
 * for an area or if the name is unknown. Use sw_masked_name() in texts, and this name only for a
 * person who has to find the house. */
struct sw_str sw_head_name(const struct sw_engine *e, uint32_t subject);
/* Returns the first character of the head's name followed by "*", in the engine's arena. Returns an
 * empty string for an area or if the name is unknown. */
struct sw_str sw_masked_name(struct sw_engine *e, uint32_t subject);

/* ---- view.c --------------------------------------------------------------------------------- */

/* Returns a view: a shallow copy of the engine with its own arena and frames, for queries that
 * evaluate rules but change no state. `day` may differ from today. `rules` is borrowed, and must be
 * the active ruleset or one compiled from the same files. The view is valid until the engine's next
 * input. */
struct sw_engine *sw_view_open(const struct sw_engine *e, struct sw_ruleset *rules, sw_day day);
/* Frees a view. The state that it shared with the engine is not affected. */
void sw_view_close(struct sw_engine *v);

/* ---- effects.c ------------------------------------------------------------------------------ */

/* Appends a step to the input's effects, repairing invalid UTF-8 in its actor and text. Like the
 * functions below, it does not copy strings, so they must be static or in the arena of the
 * effects. */
void sw_fx_step(struct sw_engine *e, const struct sw_step_row *row);
/* Appends a message to the input's effects, repairing invalid UTF-8 in its body. */
void sw_fx_message(struct sw_engine *e, const struct sw_message_row *row);
/* Appends an event for other systems to the input's effects. */
void sw_fx_published(struct sw_engine *e, const struct sw_published_row *row);
/* Appends a task to the input's effects, repairing invalid UTF-8 in its text. */
void sw_fx_task(struct sw_engine *e, const struct sw_task_row *row);
/* Appends a message's new delivery status to the input's effects. */
void sw_fx_fate(struct sw_engine *e, const struct sw_fate_row *row);
/* Appends a persisted row to the input's effects. */
void sw_fx_kept(struct sw_engine *e, const struct sw_kept_row *row);

/* ---- webhook.c ------------------------------------------------------------------------------ */

/* Starts a webhook body of this type, with the engine's present time. Returns the writer for the
 * members of `data`. The caller must finish with sw_webhook_end(). */
struct sw_jw *sw_webhook_begin(const struct sw_engine *e, struct sw_webhook *hook,
                               const char *type);
/* Closes the body and returns it in the engine's arena. */
struct sw_str sw_webhook_end(struct sw_engine *e, struct sw_webhook *hook);
/* Returns a webhook body with `text` added as data.text, which is the only member that a group chat
 * robot displays. Returns `body` unchanged if it has that member already or is not JSON. */
struct sw_str sw_webhook_worded(struct sw_engine *e, struct sw_str body, struct sw_str text);
/* Writes a JSON member with the instant in RFC 3339 form, in the county's time zone. */
void sw_put_time(const struct sw_engine *e, struct sw_jw *w, const char *key, sw_time at);

#endif
