/* state.h - what the engine knows of households and places, and what is to be done when. Private to
 * engine.
 *
 * A *subject* is a household's number, or AREA_BIT and an area's. */
#ifndef ENGINE_STATE_H
#define ENGINE_STATE_H

#include "engine/state/walk.h"
#include "rules/rules.h"
#include <shouwang/base/heap.h>
#include <shouwang/base/json.h>
#include <shouwang/base/mem.h>
#include <shouwang/engine/engine.h>

#define AREA_BIT UINT32_C(0x80000000)

static inline bool sw_is_area(uint32_t subject)
{
    return (subject & AREA_BIT) != 0;
}

static inline uint32_t sw_area_of(uint32_t subject)
{
    return subject & ~AREA_BIT;
}

/* HELD: the condition is true, but only because a feed that would know better is silent.
 * CARRIED: it counted by the rule as it was before; today's has not been asked yet. */
enum sw_hit_state { HIT_OFF, HIT_WAITING, HIT_ON, HIT_KEPT, HIT_HELD, HIT_CARRIED };

/* NEW: brought by time, and everybody is still being judged; HELD: as one of too many. */
enum sw_hit_task { TASK_NONE, TASK_OPEN, TASK_NEW, TASK_HELD };

/* One rule's standing with one subject; there is none while the rule never mattered. */
struct sw_hit {
    double score; /* off: the last one, when it ended by itself */
    sw_day since; /* waiting: when the condition became true; on: when it became a hit */
    sw_day gone;  /* kept: when the condition became false; off: when it ended by itself, 0 */
    sw_day asked; /* last verify task, or last task of a task rule; 0: never */
    sw_day
        told; /* when its case took note of it; 0: never; SW_DAY_NEVER: its alert was discarded */
    uint16_t rule;
    uint8_t state;
    uint8_t task;  /* enum sw_hit_task: to find out or to do something */
    bool is_named; /* people were told of it by name */
    uint32_t n;    /* rises from hit to hit of a subject */
};

/* What the engine knows of a subject beside its history. */
struct sw_subject {
    struct sw_hit *hits; /* NULL: none */
    sw_day due;          /* next day to judge by time alone, SW_DAY_NEVER */
    sw_day queued;       /* its entry in the queue: never later than due; SW_DAY_NEVER: none */
    sw_day low_since; /* since when the score is below the level's leave line; SW_DAY_NEVER: not */
    uint32_t newest_case; /* index, SW_NONE; one that is open before any other */
    sw_day borne_on;      /* when people said that the household copes; SW_DAY_NEVER: it was asked
                             about since, or never */
    int32_t spent;        /* … and how many hundredths of points have come since */
    uint16_t n_hits;
    uint8_t level;
    uint8_t gone; /* enum sw_gone: how something went since it was judged, though not by time */
    uint8_t back; /* rules came back: from this level on (1: none) it goes on; 0: from its own */
    bool monitored : 1;     /* a monitored household, as far as was looked: missed.c */
    bool has_open_case : 1; /* `newest_case` is open */
    bool is_touched : 1;    /* by the input in hand: touch.c */
};

/* Nothing is known. */
extern const struct sw_subject sw_subject_new;

/* What is to be done about people, and when: follow.c. */
enum { PEOPLE_HANDOVER, PEOPLE_COUNT };

/* A Standard Webhooks' body under way: {"type","timestamp","data":{…}}; `data` is open in between.
 */
struct sw_webhook {
    struct sw_buf body;
    struct sw_jw w;
};

static inline bool sw_hit_counts(const struct sw_hit *h)
{
    return h->state == HIT_ON || h->state == HIT_KEPT || h->state == HIT_CARRIED;
}

/* Who can ask to be woken at an instant; ticks.c has a line for each. */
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

/* The rule with the most points among the news, or, without news, among all that count; SW_NONE. */
uint32_t sw_main_cause(const struct sw_engine *e, uint32_t subject);
/* When none counts: the same of what ended by itself on that day or later. */
uint32_t sw_main_cause_since(const struct sw_engine *e, uint32_t subject, sw_day day);
/* It is part of a sum that people are asked about: no news by itself, and the cause only when it
 * is the largest. */
bool sw_is_part(const struct sw_ruleset *rs, uint32_t rule);
struct sw_hit *sw_hits(const struct sw_engine *e, uint32_t subject, size_t *n);
struct sw_hit *sw_hit_find(const struct sw_engine *e, uint32_t subject,
                           uint32_t rule); /* or NULL */
/* The hit of a rule, made when there is none. Moves other hits. */
struct sw_hit *sw_hit_of(struct sw_engine *e, uint32_t subject, uint32_t rule);
double sw_score(const struct sw_engine *e, uint32_t subject);
/* The same with what ended by itself on that day or later. */
double sw_score_since(const struct sw_engine *e, uint32_t subject, sw_day day);
static inline bool sw_hit_counted(const struct sw_hit *h, sw_day day)
{
    return sw_hit_counts(h) || (h->state == HIT_OFF && h->gone != 0 && h->gone >= day);
}

/* ---- queue.c -------------------------------------------------------------------------------- */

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
/* Wake the owner then, if it still wants to: it keeps the instant itself, and an entry that is not
 * what the owner wants when its time comes is passed over. SW_TIME_NEVER: nothing to do. */
void sw_wake_at(struct sw_engine *e, sw_time when, enum sw_wake what, uint32_t index);
/* Everybody is looked at today. */
void sw_households_due(struct sw_engine *e);
void sw_all_due(struct sw_engine *e); /* places, too */
void sw_set_due(struct sw_engine *e, uint32_t subject, sw_day day);

/* ---- expiry.c ------------------------------------------------------------------------------- */

/* Returns when an event with these fields ends within its last day; SW_TIME_NEVER if it does not.
 */
sw_time sw_expiry_of(const struct sw_engine *e, const struct sw_stream *st,
                     const struct sw_value *field);
/* Moves the last day of an event that has ended today to yesterday, before rules read it. */
void sw_expiry_apply(const struct sw_engine *e, const struct sw_stream *st, struct sw_value *field);
/* Sets the timer for the end of one event. */
void sw_expiry_plan(struct sw_engine *e, const struct sw_stream *st, const struct sw_value *field);
/* Sets the timers of all events, after a start or a change of rules. */
void sw_expiries_plan(struct sw_engine *e);
sw_time sw_expiry_wanted(const struct sw_engine *e, uint32_t minute);
/* Calls `visit` for every event of a type with `end_hour:`. */
typedef void sw_expiry_visit(struct sw_engine *e, uint32_t area, const struct sw_stream *st,
                             const struct sw_value *field);
void sw_expiries_each(struct sw_engine *e, sw_expiry_visit *visit);

/* ---- frame.c -------------------------------------------------------------------------------- */

/* Ready a frame for evaluating programs about a subject as it stands today. One at a time: the
 * engine's storage for facts is behind it. */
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
enum sw_subject_kind sw_subject_kind(const struct sw_engine *e,
                                     uint32_t subject); /* or SUBJECT_KINDS */
/* The place a subject is, or is in; SW_NONE: not known. */
uint32_t sw_place_of(const struct sw_engine *e, uint32_t subject);

/* ---- areas.c -------------------------------------------------------------------------------- */

/* Which households have events of the streams that rules about areas read. */
void sw_seen_begin(struct sw_engine *e);
/* Lets a view use the engine's index, until the engine calls sw_seen_begin() or changes rules. */
void sw_seen_borrow(struct sw_engine *view, const struct sw_engine *e);
void sw_seen_add(struct sw_engine *e, uint32_t stream, uint32_t household);
/* Whether a rule about an area has the household on its list; uses the storage for facts. *until is
 * lowered to the first day on which time alone may change that. */
bool sw_area_chooses(struct sw_engine *e, uint32_t rule, uint32_t household, sw_day *until);
/* The households that a rule about the area chooses, in the engine's arena. *until: as above. */
const uint32_t *sw_area_list(struct sw_engine *e, uint32_t area, uint32_t rule, uint32_t *n,
                             sw_day *until);
/* How many households the rules that count with an area choose: the largest list. When none of them
 * has a list, all that live there. */
uint32_t sw_area_listed(struct sw_engine *e, uint32_t area);
uint32_t sw_area_households(const struct sw_registry *r, uint32_t area);
/* A host for the streams of an area: those of all its households, and of areas around and inside.
 */
const struct sw_host *sw_area_host(void);
/* The household's whole history may have come from elsewhere. */
void sw_seen_all(struct sw_engine *e, uint32_t household);

/* ---- events.c ------------------------------------------------------------------------------- */

/* True: the event's id is among these keys; then it is a repeat or, saying something else, refused.
 */
bool sw_came_before(struct sw_engine *e, const struct sw_history *keys,
                    const struct sw_envelope *env, enum sw_verdict *verdict);
/* What `reverses` took back, when it is not of the stream `own`; NULL: nothing, or it is.
 */
const struct sw_stream *sw_stream_taken(const struct sw_engine *e, const struct sw_history *h,
                                        uint64_t reverses, uint32_t own);
/* The stream of what an event recorded in `h` took back, when it is of another type than
 * the event itself; NULL: nothing is. Rules that read it are concerned as well. */
const struct sw_stream *sw_also_taken(const struct sw_engine *e, const struct sw_event *ev,
                                      const struct sw_history *h);

/* ---- names.c -------------------------------------------------------------------------------- */

struct sw_str sw_place_name(struct sw_engine *e, uint32_t subject, bool with_town);
/* The whole: for the page of who has to find the house, and nowhere else. */
struct sw_str sw_head_name(const struct sw_engine *e, uint32_t subject);
struct sw_str sw_masked_name(struct sw_engine *e, uint32_t subject); /* empty for an area */

/* ---- view.c --------------------------------------------------------------------------------- */

/* A copy of the engine for reading, with working storage of its own, on another day or with the
 * same rules compiled otherwise. What it points to is the engine's. */
struct sw_engine *sw_view_open(const struct sw_engine *e, struct sw_ruleset *rules, sw_day day);
void sw_view_close(struct sw_engine *v);

/* ---- effects.c ------------------------------------------------------------------------------ */

void sw_fx_step(struct sw_engine *e, const struct sw_step_row *row);
void sw_fx_message(struct sw_engine *e, const struct sw_message_row *row);
void sw_fx_published(struct sw_engine *e, const struct sw_published_row *row);
void sw_fx_task(struct sw_engine *e, const struct sw_task_row *row);
void sw_fx_fate(struct sw_engine *e, const struct sw_fate_row *row);
void sw_fx_kept(struct sw_engine *e, const struct sw_kept_row *row);

/* ---- webhook.c ------------------------------------------------------------------------------ */

struct sw_jw *sw_webhook_begin(const struct sw_engine *e, struct sw_webhook *hook,
                               const char *type);
struct sw_str sw_webhook_end(struct sw_engine *e, struct sw_webhook *hook);
/* That body with data.text, which is all that a group robot shows; one that it has, stays. */
struct sw_str sw_webhook_worded(struct sw_engine *e, struct sw_str body, struct sw_str text);
void sw_put_time(const struct sw_engine *e, struct sw_jw *w, const char *key, sw_time at);

#endif
