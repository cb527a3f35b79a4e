/* notify_internal.h - the state of the notify module, and the functions that its files share.
 *
 * Only files in notify/ include this header. The conventions are described in notify.h. */
#ifndef ENGINE_NOTIFY_INTERNAL_H
#define ENGINE_NOTIFY_INTERNAL_H

#include "engine/notify/notify.h"

/* The value of sw_notice.next_to for a notice that is not in its receiver's list. */
#define NOT_LINKED (SW_NONE - 1)

/* The message counters and the list of notices of one cadre or chat group. */
struct sw_receiver {
    sw_day day;                /* the day to which the daily counters and flags refer */
    int32_t month;             /* the month of `in_month`, as year * 12 + month */
    uint16_t in_day, in_month; /* messages sent on that day and in that month */
    uint16_t digests;          /* digests sent on that day */
    bool had_questions;        /* that day's questions have been sent */
    bool had_overdue;          /* that day's digest of overdue cases has been sent */
    uint8_t dialogue_stage;    /* see sw_dialogue_stage() */
    uint32_t first;            /* the head of the list of sw_notices_to(), or SW_NONE */
};

/* Pseudo rule indexes under which storms are counted. OF_CORRECTIONS stands for the corrections
 * that new rules cause, and OF_TASKS + r for the tasks of rule r. */
enum { OF_CORRECTIONS = RULES_MAX, OF_TASKS };

/* The number of alerts of one rule on one day. Today's alerts are also counted by place. */
struct sw_alerts {
    sw_day day;
    uint32_t rule, place; /* the text ids of the rule's name and the area's code; "*" means all */
    uint32_t n, held;     /* all alerts, and those of them that a storm held */
    bool released;        /* a supervisor released the storm, so the alerts count as genuine */
};

/* The visits that a township was given in the budget period that contains `day`. */
struct sw_visit_count {
    sw_day day;
    uint32_t n;
};

/* The progress of an unconfirmed message. */
enum sw_course {
    COURSE_FINISHED,  /* it has arrived, or was replaced or given up */
    COURSE_UNDER_WAY, /* a channel is still trying */
    COURSE_DEAD       /* every channel has failed, and the county must retry or drop it */
};

/* The progress of a case. A message written at one stage is stale at a later one. */
enum sw_case_stage { CASE_UNANSWERED, CASE_ANSWERED, CASE_ENDED };

enum { REF_SIZE = 32, SEGMENTS_MAX = 16 };

/* A gateway's own id for a message. A delivery report may mention the id before the gateway's
 * response has linked it to a message. Until then `message` is 0, and `segments`, `status` and
 * `detail` hold the contents of those early reports. */
struct sw_ref {
    char name[REF_SIZE];
    int64_t message;
    sw_day day;
    uint16_t segments;
    uint8_t status;
    char detail[FAILURE_DETAIL_MAX];
};

/* A gateway that an operator has paused. */
struct sw_pause {
    sw_time since;
    uint32_t gateway, by, reason; /* text ids */
};

struct sw_notify {
    /* The first ten members are persisted in the `county` row. A timer that is not running is
     * SW_TIME_NEVER. */
    struct sw_restored restored; /* the last restore from a backup */
    sw_time review_at;           /* the next review of held storms */
    sw_time count_at;            /* the next count of unowned households */
    sw_time phones_at;           /* the next report of bad numbers and dead letters */
    sw_time drill_at;            /* today's drill */
    sw_day reviewed;             /* the day of the last storm review */
    sw_day alerts_day;           /* the day for which alerts are being counted; 0 at first */
    uint32_t ownerless;          /* the unowned households at the last count */
    bool owners_changed;         /* owners may have changed since that count */
    bool recheck;                /* the rules changed, so held notices may have lost their cause */

    SW_ROWS(struct sw_notice) notices;     /* in ascending order of id */
    SW_ROWS(struct sw_receiver) receivers; /* cadres at even positions, teams at odd ones */
    SW_ROWS(uint32_t) fresh;               /* the notices that were put in the state WAIT_NOTHING */
    struct sw_heap queue;                  /* the send queue: (priority, notice) */

    SW_ROWS(struct sw_alerts) alerts; /* in ascending order of day, rule and place */
    SW_ROWS(struct sw_storm) storms;
    SW_ROWS(struct sw_silence) silences;
    SW_ROWS(struct sw_visit_count) visits; /* indexed by area; only townships have a count */
    bool storm_shrank; /* a storm let a case go during this input, so it may be over */

    SW_ROWS(struct sw_sent) sent; /* in ascending order of id */
    /* In ascending order of id. Finished entries are removed at the start of the next day. */
    SW_ROWS(struct sw_unconfirmed) unconfirmed;
    struct sw_heap channel_due; /* (due, id) of `unconfirmed`; the top entry is never outdated */
    struct sw_intern names;     /* the kinds and gateways of `unconfirmed` */
    SW_ROWS(struct sw_ref) refs;
    struct sw_intern ref_names; /* the index of `refs` by name */
    uint32_t early_refs;        /* the refs that are not linked to a message yet */
    SW_ROWS(struct sw_pause) pauses;
    SW_ROWS(struct sw_phone) phones; /* in ascending order of text id */
};

/* The names of enum sw_notice_kind in rows and messages, ending with NULL. */
extern const char *const sw_notice_kinds[];

/* Checks whether a kind of notice reports a risk. Only these kinds count as alerts in a storm. */
static inline bool sw_is_alert(uint8_t notice)
{
    return notice == NOTICE_ALERT || notice == NOTICE_RISE || notice == NOTICE_CAUSE ||
           notice == NOTICE_QUESTION;
}

/* Checks whether a kind of notice can be the first message about a case. */
static inline bool sw_is_first(uint8_t notice)
{
    return notice == NOTICE_ALERT || notice == NOTICE_QUESTION;
}

/* Checks whether a kind of notice withdraws or corrects an earlier message. */
static inline bool sw_is_correction(uint8_t notice)
{
    return notice == NOTICE_WITHDRAWN || notice == NOTICE_CORRECTED;
}

/* Checks whether a kind of notice urges its receiver to act: a reminder or an escalation. */
static inline bool sw_is_prompt(uint8_t notice)
{
    return notice == NOTICE_REMIND || notice == NOTICE_ESCALATE;
}

/* ---- notices.c ---------------------------------------------------------------------------- */

/* Works like sw_notice_find(), but the notice may be changed after sw_notice_mark_dirty(). */
struct sw_notice *sw_notice_of(const struct sw_engine *e, uint32_t to, uint32_t index);
/* Queues the news in request `t` for one receiver. If the receiver's previous notice about the case
 * has not been sent yet, the two are merged or cancel each other. Adding a notice may move the
 * others. Nothing is queued during backfill. */
void sw_notice_queue(struct sw_engine *e, uint32_t to, const struct sw_notice_request *t);
/* Allows the cadre to answer for the case, even if the message is addressed to another cadre with
 * the same phone. */
void sw_notice_allow_answer(struct sw_engine *e, uint32_t cadre, uint32_t index);
/* Queues a text about no case, which is copied. Only quiet hours can delay it. For a chat group the
 * text is a webhook body. Does nothing during backfill. */
void sw_notice_queue_text(struct sw_engine *e, uint32_t to, enum sw_notice_kind kind,
                          struct sw_str text);
/* Marks a notice as dirty, so that its row is written when the input ends. */
void sw_notice_mark_dirty(struct sw_engine *e, const struct sw_notice *n);
/* Links notice `i`, which was just loaded from the store, and restarts its timer. */
void sw_notice_loaded(struct sw_engine *e, uint32_t i);
/* Ends any wait of the notice and has the next sw_notices_flush() treat it as new. */
void sw_notice_renew(struct sw_engine *e, struct sw_notice *n);
/* Finishes a notice. `step` is STEP_SENT if it was sent and STEP_NOT_SENT if it is dropped. Unless
 * `why` is empty, the case gets a step of that kind with that text. */
void sw_notice_finish(struct sw_engine *e, struct sw_notice *n, enum sw_step step,
                      struct sw_str why);
/* Delays a notice until `until`. Unless `why` is empty, the case gets a step with that text; a
 * storm or silence adds it only once per case. */
void sw_notice_wait(struct sw_engine *e, struct sw_notice *n, enum sw_wait waits, sw_time until,
                    struct sw_str why);
/* Checks whether another notice of the same case waits for the same storm or silence. */
bool sw_notice_has_held_sibling(const struct sw_engine *e, const struct sw_notice *n,
                                enum sw_wait waits);
/* Puts the notices of a case back into their receivers' lists, as when an old case is reopened. */
void sw_notices_relink(struct sw_engine *e, uint32_t index);
/* Returns a receiver's record, creating it if needed. Creating one may move the others. */
struct sw_receiver *sw_receiver_of(struct sw_engine *e, uint32_t to);
/* Returns the name of the cadre or team, borrowed from the register. */
struct sw_str sw_receiver_name(const struct sw_engine *e, uint32_t to);
/* Returns the current level of the notice's case, or 0 if the notice is about no case. */
uint8_t sw_notice_level(const struct sw_engine *e, const struct sw_notice *n);

/* Notices of one receiver that go into one message. */
struct sw_notice_bundle {
    struct sw_due *at; /* `when` is the sort key and `who` the index of the notice */
    size_t n;
};

/* Decides whether a notice belongs to a bundle. If it does, stores its sort key in *key. */
typedef bool sw_notice_filter(struct sw_engine *e, struct sw_notice *n, const void *ctx,
                              int64_t *key);

/* Returns the notices in a receiver's list that `filter` accepts, sorted by key and then by index.
 * The filter is called once per notice and may finish that notice. The array is in the arena. */
struct sw_notice_bundle sw_notices_collect(struct sw_engine *e, uint32_t to,
                                           sw_notice_filter *filter, const void *ctx);
/* Returns notice `i` of a bundle. */
struct sw_notice *sw_bundled_notice(const struct sw_engine *e, const struct sw_notice_bundle *b,
                                    size_t i);

/* ---- recipients.c ------------------------------------------------------------------------- */

/* Sends a notice of this kind to the next person or chat group on the case's route, in place of a
 * cadre that messages do not reach. The case gets a step that says so. */
void sw_pass_on(struct sw_engine *e, uint32_t index, enum sw_notice_kind kind, uint32_t cadre);
/* Passes on an alert that did not reach the cadre. It goes as a reminder if other people were also
 * asked to act on the case. */
void sw_pass_alert_on(struct sw_engine *e, uint32_t index, uint32_t cadre);

/* ---- schedule.c --------------------------------------------------------------------------- */

/* Puts a notice into the send queue without changing its state. The queue is ordered by level and
 * then by deadline; notices that a storm holds come before all others. */
void sw_send_queue_push(struct sw_engine *e, const struct sw_notice *n);
/* Ends any wait of the notice and puts it into the send queue, bypassing the storm guard. */
void sw_notice_make_due(struct sw_engine *e, struct sw_notice *n);
/* Checks whether a notice is in the send queue, or is new and may be put there now. */
bool sw_notice_is_ready(const struct sw_engine *e, const struct sw_notice *n);

/* ---- obsolete.c --------------------------------------------------------------------------- */

/* Checks whether the notice's case is past its deadline, or past the last day of a wait. */
bool sw_notice_is_overdue(const struct sw_engine *e, const struct sw_notice *n);
/* Drops a delayed notice if it has lost its purpose, and records the reason on its case. Returns
 * true if the notice was dropped. */
bool sw_notice_drop_if_obsolete(struct sw_engine *e, struct sw_notice *n);

/* ---- endings.c ---------------------------------------------------------------------------- */

/* Queues an end notice for every receiver that was alerted about the case, except `t->to`. */
void sw_endings_queue(struct sw_engine *e, const struct sw_notice_request *t);
/* Turns a notice into an end notice, if its receiver was alerted. */
void sw_ending_queue(struct sw_engine *e, struct sw_notice *n);
/* Sends an end notice together with the receiver's other end notices, or delays it. */
void sw_ending_schedule(struct sw_engine *e, struct sw_notice *n);

/* ---- budget.c ----------------------------------------------------------------------------- */

/* Returns the end of the quiet hours that apply to the notice now, or 0 if none apply. */
sw_time sw_quiet_until(const struct sw_engine *e, const struct sw_notice *n);
/* Returns the time of the next morning digest. */
sw_time sw_digest_at(const struct sw_engine *e);
/* Returns when a notice for one of the daily messages is next due: at the digest hour or, if an
 * outage delayed it, as soon as quiet hours allow. Clears the notice's `missed` mark. */
sw_time sw_daily_text_at(struct sw_engine *e, struct sw_notice *n);
/* Checks whether a notice waits for the given daily message, and for today's at the latest. */
bool sw_waits_for_today(const struct sw_engine *e, const struct sw_notice *n, enum sw_wait waits);
/* Returns a cadre's counters, reset if a new day or month has begun. */
struct sw_receiver *sw_receiver_today(struct sw_engine *e, uint32_t cadre);
/* Checks whether the cadre's daily and monthly budgets allow another message. */
bool sw_budget_allows(struct sw_engine *e, uint32_t cadre);
/* Returns the step text that explains which of the cadre's budgets is used up. */
const char *sw_budget_text(struct sw_engine *e, uint32_t cadre);
/* Checks whether the monthly budget allows a question that is not pressing. A question that has
 * waited long (`is_old`) may use the whole budget, and any other only a share of it. */
bool sw_budget_has_questions(struct sw_engine *e, uint32_t cadre, bool is_old);
/* Counts one message against the cadre's budgets. A digest counts only against the daily one. */
void sw_budget_spend(struct sw_engine *e, uint32_t cadre, bool digest);

/* ---- questions.c, overdue.c, confirmations.c ---------------------------------------------- */

/* Delays a question until the next morning. The case's clock is paused until it is sent. */
void sw_question_wait(struct sw_engine *e, struct sw_notice *n);
/* Sends the cadre today's message with questions, if the budget allows. The questions that are not
 * in it wait for the next morning. */
void sw_questions_send(struct sw_engine *e, uint32_t cadre);
/* Checks whether a notice prompts a township or county supervisor about an overdue case. */
bool sw_is_for_overdue_digest(const struct sw_engine *e, const struct sw_notice *n);
/* Sends a supervisor the digest of overdue cases, unless today's has been sent already. */
void sw_overdue_send(struct sw_engine *e, uint32_t cadre);
/* Sends the cadre one confirmation of the answers that have not been confirmed yet. */
void sw_confirmation_send(struct sw_engine *e, uint32_t cadre);

/* ---- groups.c ----------------------------------------------------------------------------- */

/* Sends a notice in one message with the similar notices of the same receiver. */
void sw_send_group(struct sw_engine *e, struct sw_notice *first);
/* Sends the cadre a digest of the notices that the budget delayed. Those that do not fit wait for
 * the next digest. */
void sw_send_digest(struct sw_engine *e, uint32_t cadre);
/* Returns a full list of `n` cases in one village, such as "张*因病142、李*因学145". */
struct sw_str sw_list_households(struct sw_engine *e, const uint32_t *index, size_t n);

/* ---- texts.c ------------------------------------------------------------------------------ */

/* How long a message may stay in the outbox, unless it answers a reply or belongs to a drill. */
#define ALERT_LIFETIME (3 * 86400 * SW_SECOND)

/* Creates a message that expires after `lifetime`. Every message is created here: the function
 * assigns the id and the times, and copies the strings. Does nothing during backfill. */
void sw_send(struct sw_engine *e, struct sw_message_row m, sw_time lifetime);
/* Sends the message for a single notice. The caller finishes the notice. */
void sw_send_notice(struct sw_engine *e, const struct sw_notice *n);
/* Sends a receiver a ready-made text about a case. An SMS is cut to two segments. */
void sw_send_text(struct sw_engine *e, uint32_t to, uint32_t index, const char *kind,
                  struct sw_str text);
/* Sends an event about a case to the gateway of another system. */
void sw_send_event(struct sw_engine *e, uint32_t index, const char *kind, struct sw_str gateway,
                   struct sw_str body);
/* Queues a notice about no case: `text` for the team's leader and `event` for its chat group. */
void sw_notify_team(struct sw_engine *e, uint32_t team, enum sw_notice_kind kind,
                    struct sw_str text, struct sw_str event);
/* Returns the SMS text for a notice about one case. */
struct sw_str sw_notice_sms(struct sw_engine *e, const struct sw_notice *n);
/* Returns the text that a chat group reads about `cases` cases, of which `n` is the first notice.
 * All members of the group can read it, so it has no names and no household numbers. */
struct sw_str sw_team_text(struct sw_engine *e, const struct sw_notice *n, size_t cases,
                           uint8_t level);
/* Returns a deadline in words, such as "3月9日前" ("by 9 March"), or "尽快" ("soon") for 0. */
struct sw_str sw_until_words(struct sw_engine *e, sw_time due);

/* ---- alert_counts.c ----------------------------------------------------------------------- */

/* In this section and the next, `rule` is the index of a rule, OF_CORRECTIONS, OF_TASKS plus the
 * index of a rule, or SW_NONE for all alerts of the county. */

/* Returns the text id of the name under which the rule's alerts are counted. */
uint32_t sw_alerts_name(struct sw_engine *e, uint32_t rule);
/* Returns today's count for the rule, creating it if needed. Creating one may move the others. */
struct sw_alerts *sw_alerts_of(struct sw_engine *e, uint32_t rule);
/* Works like sw_alerts_of(), and marks the count as dirty so that it can be changed. */
struct sw_alerts *sw_alerts_edit(struct sw_engine *e, uint32_t rule);
/* Returns the rule's usual daily count: the 90th percentile of the recent days that had alerts, or
 * 0 if there were none. Alerts that were held and never released are left out. */
uint32_t sw_alerts_usual(struct sw_engine *e, uint32_t rule);
/* Checks whether nearly all of today's alerts of the rule lie in one village or township. */
bool sw_alerts_are_local(struct sw_engine *e, uint32_t rule);
/* Counts the alert in a request, unless an event that covers the whole area caused it. */
void sw_alerts_count(struct sw_engine *e, const struct sw_notice_request *t);
/* Removes a case from today's counts, if its alert is withdrawn before it has been sent. */
void sw_alerts_uncount(struct sw_engine *e, uint32_t index);

/* ---- storm.c ------------------------------------------------------------------------------ */

/* Holds the new notices that exceed the daily bounds, and notifies the county of new storms. */
void sw_storm_guard(struct sw_engine *e);
/* Checks whether today's alerts of the rule exceed its bound and have not been released. For the
 * whole county, alerts that are held already do not count. */
bool sw_storm_is_too_much(struct sw_engine *e, uint32_t rule);
/* Returns the index of the storm that holds today's alerts of the rule, starting one if needed. */
uint32_t sw_storm_of(struct sw_engine *e, uint32_t rule);
/* Notifies the county of every storm from index `from` on, and plans the review. */
void sw_storms_notify(struct sw_engine *e, uint32_t from);
/* Queues every held notice, so that those that have lost their cause are dropped. */
void sw_storm_recheck(struct sw_engine *e);
/* Updates the storm's count of held cases. Call it before a notice changes state; it does nothing
 * unless the notice is the last one of its case that the storm holds. */
void sw_storm_leave(struct sw_engine *e, const struct sw_notice *n);
/* Ends the storms that hold nothing any more. A discarded storm goes back to holding the cases that
 * the discard spared. */
void sw_storms_end(struct sw_engine *e);
/* Handles a held notice from the send queue. Depending on the storm's state, the notice's case is
 * released, discarded, or checked against new rules. */
void sw_storm_handle_notice(struct sw_engine *e, const struct sw_notice *n);
/* Releases the notices of one case from the storm with index `number`. If the first message about
 * the case is among them, the case's deadline starts now. */
void sw_storm_release_case(struct sw_engine *e, uint32_t index, uint32_t number);
/* Returns the "storm.held" webhook body for the county's chat groups. */
struct sw_str sw_storm_event(struct sw_engine *e, uint32_t number);
/* Recounts the held cases after loading, and resumes a release or discard that was interrupted. */
void sw_storms_loaded(struct sw_engine *e);
/* Checks whether one of two rules is about areas, the other is about households, and both read the
 * same event type. Returns false if either is SW_NONE. */
bool sw_rules_share(const struct sw_ruleset *rs, uint32_t a, uint32_t b);
/* Checks whether the place, or an area above it, had an event in the last seven days of a type that
 * the rule reads. */
bool sw_is_disaster(const struct sw_engine *e, uint32_t place, uint32_t rule);

/* ---- visit_budget.c ----------------------------------------------------------------------- */

/* Takes one visit from the budget of the subject's township. Returns false, and changes nothing, if
 * the budget of this day or week is used up. */
bool sw_visit_budget_take(struct sw_engine *e, uint32_t subject);

/* ---- tasks.c ------------------------------------------------------------------------------ */

/* Shows the tasks that a new day or new rules have raised, or holds them as a storm if a rule has
 * raised too many. Does nothing until every subject that is due today has been evaluated. */
void sw_tasks_guard(struct sw_engine *e);
/* Recounts the tasks that storms hold, after loading. */
void sw_tasks_loaded(struct sw_engine *e);
/* Shows (`release`) or drops the tasks that a storm holds. Does nothing for a storm of notices. */
void sw_tasks_end(struct sw_engine *e, struct sw_storm *s, bool release);
/* Has the tasks that a storm discarded raised again; if they are still too many, a new storm holds
 * them. Does nothing for a storm of notices. */
void sw_tasks_undo(struct sw_engine *e, const struct sw_storm *s);
/* Returns the rule of the tasks that a storm holds. Returns SW_NONE for a storm of notices, or if
 * the rule no longer exists. */
uint32_t sw_tasks_rule(const struct sw_engine *e, const struct sw_storm *s);
/* Returns "task/RULE", the name under which a rule's tasks are counted. */
struct sw_str sw_tasks_name(struct sw_engine *e, uint32_t rule);

/* ---- silences.c --------------------------------------------------------------------------- */

/* Returns the index of the first silence that applies to a notice about a case, or SW_NONE. */
uint32_t sw_silence_of(const struct sw_engine *e, const struct sw_notice *n);

/* ---- sent.c ------------------------------------------------------------------------------- */

/* Adds an entry for a new message and, unless `index` is SW_NONE, a step to that case. */
void sw_record_message(struct sw_engine *e, uint32_t index, const struct sw_message_row *m);
/* Sets the delivery status of a message to `state`, even if that lowers its rank, and adds a step
 * by `by` to each of its cases. */
void sw_record_delivery_status(struct sw_engine *e, int64_t id, struct sw_str state,
                               struct sw_str detail, struct sw_str by);
/* Works like sw_sent_at(), but the entry may be changed after it has been marked as dirty. */
struct sw_sent *sw_sent_of(const struct sw_engine *e, int64_t id, uint32_t i);
/* Returns the position of the first entry with this id or a higher one; if there is none, the
 * number of entries. */
uint32_t sw_sent_find(const struct sw_engine *e, int64_t id);
/* Converts a message id "seq-n" to its number. Returns 0 if the text does not have that form. */
int64_t sw_sent_id(struct sw_str id);
/* Returns the "seq" in the ids of the messages that the current input creates. */
int64_t sw_message_number(const struct sw_engine *e);

/* ---- gateway_refs.c ----------------------------------------------------------------------- */

/* Returns the entry for a gateway's message id, or NULL if the id is unknown. */
struct sw_ref *sw_ref_find(const struct sw_engine *e, struct sw_str name);
/* Returns the entry for a gateway's message id, creating it if needed, and marks it as dirty.
 * `name` must be shorter than REF_SIZE. */
struct sw_ref *sw_ref_of(struct sw_engine *e, struct sw_str name);
/* Deletes the gateway ids that have expired. */
void sw_refs_pass_day(struct sw_engine *e);

/* ---- unconfirmed.c ------------------------------------------------------------------------ */

/* Adds an entry for a new message. The pointer is valid until the next message is created. */
struct sw_unconfirmed *sw_unconfirmed_add(struct sw_engine *e, const struct sw_message_row *m);
/* Returns the entry of a message, or NULL if the message is unknown or needs no more attention. The
 * pointer is valid until the next message is created. */
struct sw_unconfirmed *sw_unconfirmed_find(const struct sw_engine *e, int64_t id);
/* Sets the progress of a message and the time at which its channel is given up, and updates the
 * timer. COURSE_FINISHED frees the body. */
void sw_unconfirmed_set(struct sw_engine *e, struct sw_unconfirmed *u, enum sw_course course,
                        sw_time due);
/* Checks whether another copy of the message would only confuse its reader. That is so if all its
 * cases have moved on or passed to other people, or if only the delivery report is missing for a
 * message that needs no answer and the phone has replied since. */
bool sw_unconfirmed_is_stale(const struct sw_engine *e, const struct sw_unconfirmed *u);
/* Removes finished entries, and gives up stale dead letters, messages from before the day `oldest`
 * and messages for which no delivery report can be expected any more. */
void sw_unconfirmed_pass_day(struct sw_engine *e, sw_day oldest);

/* ---- channels.c --------------------------------------------------------------------------- */

/* The kind of the test messages of the monthly drill. */
#define SW_DRILL "drill"

/* Starts following a message that has just been created and recorded. */
void sw_channel_begin(struct sw_engine *e, const struct sw_message_row *m);
/* Reacts to a new delivery status of a message. Returns false if the message was lost but another
 * channel will be tried, so that its receiver may still be reached. */
bool sw_channel_on_status(struct sw_engine *e, int64_t id, enum sw_delivery_status status);

/* ---- phones.c, owners.c ------------------------------------------------------------------- */

/* Counts a new delivery status for a cadre's phone; `detail` is the carrier's explanation. If the
 * number turns bad, the unanswered alerts of its owner are passed on. */
void sw_phone_on_status(struct sw_engine *e, uint32_t phone, enum sw_delivery_status status,
                        struct sw_str detail);
/* Returns the delivery record of a phone, creating it if needed, which may move the others. */
struct sw_phone *sw_phone_of(struct sw_engine *e, uint32_t phone);
/* Checks whether the cadre's phone has failed `bad_number_after` times in a row. */
bool sw_phone_is_bad(const struct sw_engine *e, uint32_t cadre);
/* Plans the county's report of bad numbers and dead letters for next Monday morning. */
void sw_phones_plan(struct sw_engine *e);
/* Counts the unowned households, and notifies the county if the number has changed and is not 0. */
void sw_owners_count(struct sw_engine *e);

/* ---- rows.c ------------------------------------------------------------------------------- */

/* Writes the row of the sw_sent entry at position `i`, or deletes the row if `deleted` is set. */
void sw_persist_sent(struct sw_engine *e, uint32_t i, bool deleted);

#endif
