/* notify.h - the notify module, as the later stages and the engine root see it.
 *
 * The module decides which people are notified about a case, when, and in which words. It also
 * follows each message until it has arrived. Its state is private (notify_internal.h); the row
 * types below can be read through const accessors. See README.md in this folder.
 *
 * Conventions of this module and of replies/:
 *     index     the position of a case in the engine's case array, not the case number
 *     to        a receiver: the index of a cadre, or TEAM_BIT and the index of a team
 *     text id   the id of a string in the register's `texts` table; a `phone` is a text id
 * Returned strings are in the engine's arena and last until the end of the input. */
#ifndef ENGINE_NOTIFY_H
#define ENGINE_NOTIFY_H

#include "engine/cases/cases.h"
#include "engine/state/persist.h"
#include "engine/state/walk.h"
#include <shouwang/engine/delivery_status.h>

struct sw_notify;

/* ---- notices ------------------------------------------------------------------------------ */

/* Marks a receiver as the chat group of a team. The other bits are the index of the team. */
#define TEAM_BIT UINT32_C(0x80000000)

/* The condition that a notice is waiting for. */
enum sw_wait {
    /* The notice is new. It is scheduled when the input ends or, if the passage of time caused
     * it, once every subject that is due today has been evaluated. */
    WAIT_NOTHING,
    WAIT_QUIET,    /* the end of quiet hours */
    WAIT_GROUP,    /* the time at which it is sent together with similar notices */
    WAIT_BUDGET,   /* the morning digest, because the receiver's message budget is used up */
    WAIT_MORNING,  /* the morning message with the day's questions */
    WAIT_OVERDUE,  /* a supervisor's daily digest of overdue cases */
    WAIT_STORM,    /* the release of the storm that holds it */
    WAIT_SILENCE,  /* the end of the silence that holds it */
    WAIT_TURN,     /* its turn in the send queue; one input sends a limited number */
    WAIT_FINISHED, /* no condition: the notice was sent, or dropped as obsolete */
    WAITS
};

/* Records the news that one receiver is due to get, or last got, about one case. There is one
 * notice per receiver and case, and it is reused for later news. A notice can also carry a text
 * about no case; that kind is deleted once it has been sent. */
struct sw_notice {
    sw_time since;    /* when it was decided to notify the receiver */
    sw_time until;    /* when the wait ends; SW_TIME_NEVER if only a command or review ends it */
    sw_time sent;     /* when the last alert, rise or correction was sent; 0 if none was */
    char *text;       /* the text of a notice about no case, owned by the notice; otherwise NULL */
    uint32_t id;      /* the key of the stored row; increases with each new notice */
    uint32_t to;      /* the receiver; SW_NONE once a notice about no case is finished */
    uint32_t index;   /* the case, or SW_NONE */
    uint32_t next;    /* the next notice of the same case, or SW_NONE */
    uint32_t next_to; /* the next notice in the receiver's list (sw_notices_to()), or SW_NONE */
    uint32_t rule;    /* the rule to name as the cause; SW_NONE if there is none any more */
    uint32_t alerted; /* the rule that the last alert or correction named */
    uint32_t place;   /* the area; alerts with the same rule and area share one message */
    uint32_t holder;  /* the index of the storm or silence that holds the notice */
    uint8_t kind;     /* enum sw_notice_kind */
    uint8_t waits;    /* enum sw_wait */
    uint8_t level;    /* the level of the case at the time `sent` */
    bool answers;     /* the receiver may answer for the case; a mere copy does not allow that */
    bool by_time;     /* caused by a new day or by new rules, not by an event */
    bool by_standard; /* caused by a change of a rule or of its parameters */
    bool of_disaster; /* caused by a recent event that covers the whole area */
    bool as_team;     /* the receiver is notified for an area, not as the household's own cadre */
    bool waited;      /* the notice was delayed, so it must be checked for being obsolete */
    bool missed;      /* delayed by an outage; a person gets all such notices in one message */
    bool replied;     /* the receiver has answered and is still owed a confirmation */
    bool rest_copes;  /* the bundled question said that families left out count as coping */
    bool discarded;   /* dropped with the storm `holder`; undoing the discard brings it back */
    bool knows;       /* the receiver was sent a message about the case, and no withdrawal since */
    bool only_asked;  /* the receiver has been sent only questions about the case */
};

/* Returns the number of notices, including the finished ones. */
uint32_t sw_n_notices(const struct sw_engine *e);
/* Returns notice `i`, which must exist. The pointer is valid until a notice is added. */
const struct sw_notice *sw_notice_get(const struct sw_engine *e, uint32_t i);
/* Returns the receiver's notice about the case, or NULL if the receiver never had one. */
const struct sw_notice *sw_notice_find(const struct sw_engine *e, uint32_t to, uint32_t index);
/* Returns the first notice in a receiver's list, or SW_NONE; the rest follow by `next_to`. The list
 * has the notices that are still waiting, and those of cases that are open or were closed within
 * 183 days. Older notices are unlinked by this call. */
uint32_t sw_notices_to(struct sw_engine *e, uint32_t to);
/* Returns the number of notices that have been neither sent nor dropped. */
uint32_t sw_notices_waiting(const struct sw_engine *e);
/* Checks whether a storm holds the first alert or question about the case. */
bool sw_is_held(const struct sw_engine *e, uint32_t index);
/* Checks whether a storm or a silence holds the first alert or question about the case. */
bool sw_is_withheld(const struct sw_engine *e, uint32_t index);
/* Checks whether `level` is the highest one, which ignores silences, quiet hours and budgets. */
bool sw_level_is_urgent(const struct sw_engine *e, uint8_t level);
/* Checks whether a question is sent even if the month's budget for questions is used up. */
bool sw_question_is_pressing(const struct sw_engine *e, const struct sw_notice *n);

/* Turns the notification requests that cases/ has queued into notices, and empties that queue. */
void sw_notify_take_requests(struct sw_engine *e);
/* Sends or delays the notices that are new or have finished waiting, the most urgent first. Returns
 * false if more are ready than one input may handle; the next tick continues with the rest. Does
 * nothing during an outage. */
bool sw_notices_flush(struct sw_engine *e);
/* Checks whether the last sw_notices_flush() left notices in the send queue. */
bool sw_notices_are_queued(const struct sw_engine *e);
/* Notifies the county-level teams of a matter that concerns no single case. Their leaders get
 * `text` by SMS, and their chat groups get the webhook body `event`. Both are copied. */
void sw_notify_county(struct sw_engine *e, enum sw_notice_kind kind, struct sw_str text,
                      struct sw_str event);
/* Returns the leader of the county-level team above the case, or SW_NONE if there is no leader. If
 * `index` is SW_NONE, the county of the first registered area is used. */
uint32_t sw_county_cadre(const struct sw_engine *e, uint32_t index);
/* Publishes a changed case as a CloudEvent. `step` is the step that changed it and `row` its new
 * row. The result of a visit is also sent to each department whose data is behind the case. */
void sw_publish_case(struct sw_engine *e, uint32_t index, const struct sw_step_row *step,
                     const struct sw_case_row *row);

/* ---- the people behind a phone, and their answers ----------------------------------------- */

/* Returns the cadre with this phone that may answer for the case, or SW_NONE. The cadre must have
 * been asked to act on the case and must still be responsible for it. */
uint32_t sw_respondent_of_phone(const struct sw_engine *e, const struct sw_case *c, uint32_t phone);
/* Returns the vote, cast or outstanding, of the informant with this phone. Returns NULL if the
 * phone was not asked about the case, or has since been sent to visit the household. */
const struct sw_asked *sw_vote_of_phone(const struct sw_engine *e, uint32_t index, uint32_t phone);
/* Notes that the cadre's answer on the case was accepted and must be confirmed. Does nothing if
 * confirmations are switched off. */
void sw_confirmation_owe(struct sw_engine *e, uint32_t cadre, uint32_t index);
/* Queues one confirmation for all of the cadre's unconfirmed answers, if there are any. */
void sw_confirmation_queue(struct sw_engine *e, uint32_t cadre);
/* Returns the stage that replies/ has stored for its dialogue with the cadre; initially 0. */
uint8_t sw_dialogue_stage(struct sw_engine *e, uint32_t cadre);
/* Stores the stage of the dialogue with the cadre. It is persisted in the cadre's receiver row. */
void sw_dialogue_set_stage(struct sw_engine *e, uint32_t cadre, uint8_t stage);

/* ---- wording ------------------------------------------------------------------------------ */

/* Returns the template `wording` with its placeholders replaced by the `n` pairs. */
struct sw_str sw_fill(struct sw_engine *e, struct sw_str wording, const struct sw_pair *pairs,
                      size_t n);
/* Returns the template `wording` filled with the details of a case and with `n` further pairs (at
 * most two). The township's name is left out if that makes the text fit. */
struct sw_str sw_case_text(struct sw_engine *e, uint32_t index, struct sw_str wording,
                           const struct sw_pair *more, size_t n);
/* Returns the question about one case, or about `n` cases in one village. */
struct sw_str sw_question_text(struct sw_engine *e, const uint32_t *index, size_t n);
/* Returns a list of cases such as "石桥村张*因病142、143", of at most `capacity` characters. `*n`
 * is the number of cases on entry and the number listed on return. A shortened list ends with "等".
 */
struct sw_str sw_list_cases(struct sw_engine *e, const uint32_t *index, size_t *n, size_t capacity);
/* Returns the rule to name as the cause of a case: the one that set the level, or else the one with
 * the most points. If no rule holds any more, returns one that did, or SW_NONE. */
uint32_t sw_leading_cause(const struct sw_engine *e, uint32_t index);
/* Returns the short wording of a rule for an SMS: its `sms` key, or else its category. */
struct sw_str sw_rule_cause(struct sw_engine *e, uint32_t rule);
/* Returns a phone number with its middle masked, as in "138****8001". */
struct sw_str sw_masked_phone(struct sw_engine *e, struct sw_str phone);

/* ---- messages ----------------------------------------------------------------------------- */

/* Links a message to one of its cases. A message about several cases has one entry for each, in
 * adjacent positions. Entries are deleted after 60 days. */
struct sw_sent {
    int64_t id;        /* the message id "seq-n" as the number seq << 20 | n */
    uint32_t index;    /* the case, or SW_NONE */
    uint32_t phone;    /* the destination; SW_NONE for a webhook or an unknown number */
    sw_day day;        /* the day on which the message was created */
    uint8_t rank;      /* the rank of its delivery status; 0 until a gateway has reported on it */
    uint16_t segments; /* one bit per delivered SMS segment; set in the first entry only */
};

/* A message that is not known to have arrived, and so may have to be sent again. Its cases and its
 * phone are in the sw_sent entries with the same id. */
struct sw_unconfirmed {
    int64_t id;
    sw_time made;
    sw_time due; /* when the current channel is given up; SW_TIME_NEVER: only if it fails */
    char *body;  /* owned by this entry; NULL once the message needs no more attention */
    uint32_t kind, gateway; /* names; see sw_message_names() */
    uint8_t rank;           /* enum sw_rank: its priority in the outbox */
    uint8_t course;         /* enum sw_course */
    uint8_t stage;          /* enum sw_case_stage of its case when the message was created */
    uint8_t status;         /* the delivery status that lost it; SW_DELIVERY_ACCEPTED if not lost */
};

/* Sends `body` to a phone number at once, by the first channel, regardless of quiet hours and
 * budgets. It is meant for answers to a reply, and expires after a day. `index` may be SW_NONE. */
void sw_send_to_phone(struct sw_engine *e, struct sw_str phone, uint32_t index, const char *kind,
                      struct sw_str body);
/* Records that the message created last is also about this case. */
void sw_message_add_case(struct sw_engine *e, uint32_t index);
/* Returns all entries in ascending order of id and stores their number in *n. The array is valid
 * until the next message is created. */
const struct sw_sent *sw_sent_list(const struct sw_engine *e, uint32_t *n);
/* Returns entry `i` of the message with this id, or NULL if the message has no such entry. The
 * pointer is valid until the next message is created. */
const struct sw_sent *sw_sent_at(const struct sw_engine *e, int64_t id, uint32_t i);
/* Returns the text form "seq-n" of a message id, allocated in `arena`. */
struct sw_str sw_sent_name(struct sw_arena *arena, int64_t id);
/* Returns the number of entries in the table of unconfirmed messages. */
uint32_t sw_n_unconfirmed(const struct sw_engine *e);
/* Returns entry `i` of the table of unconfirmed messages, which is in ascending order of id. */
const struct sw_unconfirmed *sw_unconfirmed_get(const struct sw_engine *e, uint32_t i);
/* Returns the string table for the `kind` and `gateway` of unconfirmed messages. */
const struct sw_intern *sw_message_names(const struct sw_engine *e);
/* Checks whether every channel has failed for a message that is still worth sending. */
bool sw_is_dead_letter(const struct sw_engine *e, const struct sw_unconfirmed *u);
/* Applies a delivery report (SW_IN_DELIVERY_REPORT). Refuses a report that is malformed. */
enum sw_verdict sw_delivery_report_apply(struct sw_engine *e, const struct sw_input *in);
/* Checks whether a delivery report is well formed but would change nothing. */
bool sw_delivery_report_is_repeat(const struct sw_engine *e, const struct sw_json *report);

/* ---- phones ------------------------------------------------------------------------------- */

enum { FAILURE_DETAIL_MAX = 47 };

/* The delivery record of a cadre's phone number. It is created by the first final delivery report
 * or the first reply. */
struct sw_phone {
    sw_time since;     /* the first of the consecutive failures; 0 if there are none */
    sw_time delivered; /* the last delivery; 0 if there was none */
    sw_time answered;  /* the last reply; 0 if there was none */
    uint32_t phone;    /* the number, as a text id */
    uint32_t failures; /* consecutive failed deliveries */
    bool reached;      /* a message has been delivered or answered at some time */
    char detail[FAILURE_DETAIL_MAX]; /* the carrier's explanation of the last failure */
};

/* Returns the number of phones that have a delivery record. */
uint32_t sw_n_phones(const struct sw_engine *e);
/* Returns delivery record `i`. The records are in ascending order of text id. */
const struct sw_phone *sw_phone_get(const struct sw_engine *e, uint32_t i);
/* Returns the delivery record of a phone, or NULL if it has none. */
const struct sw_phone *sw_phone_find(const struct sw_engine *e, uint32_t phone);
/* Checks whether the number has failed `bad_number_after` times in a row. `p` may be NULL. */
bool sw_number_is_bad(const struct sw_engine *e, const struct sw_phone *p);
/* Returns the number of consecutive failed deliveries to the cadre's phone. */
uint32_t sw_phone_failures(const struct sw_engine *e, uint32_t cadre);
/* Returns the first cadre that has this phone, or SW_NONE. */
uint32_t sw_number_cadre(const struct sw_engine *e, uint32_t phone);
/* Records a reply from the phone, which clears its failures. */
void sw_phone_answered(struct sw_engine *e, uint32_t phone);
/* Deletes the records of numbers that no cadre has any more. Call it after a cadre has changed. */
void sw_phones_prune(struct sw_engine *e);

/* ---- households without an owner ---------------------------------------------------------- */

/* Checks whether the subject has an open case without an owner. */
bool sw_is_ownerless(const struct sw_engine *e, uint32_t subject);
/* Checks whether the household has an open case without an owner, or needs a cadre of its own
 * (`needs_owner` in people.yaml) and has none. Overwrites the engine's evaluation frame. */
bool sw_owner_is_missing(struct sw_engine *e, uint32_t household);
/* Notes that owners may have changed, so that unowned households are counted the next morning. */
void sw_owners_mark_changed(struct sw_engine *e);
/* Starts the timer for today's count if owners have changed. Call it at the start of each day. */
void sw_owners_pass_day(struct sw_engine *e);
/* Returns the number of unowned households at the last count. */
uint32_t sw_n_ownerless(const struct sw_engine *e);

/* ---- storms and silences ------------------------------------------------------------------ */

enum sw_storm_state { STORM_HELD, STORM_RELEASED, STORM_DISCARDED, STORM_OVER, STORM_STATES };

/* The names of enum sw_storm_state in rows and lists, ending with NULL. */
extern const char *const sw_storm_states[];

/* An unusual number of alerts or tasks on one day, held until a supervisor decides. People refer to
 * a storm by its index plus one. */
struct sw_storm {
    sw_time at, ended;
    uint32_t rule;       /* the text id of the rule's name; SW_NONE for the whole county */
    uint32_t by, reason; /* the text ids of the last command's author and reason, or SW_NONE */
    uint32_t usual;      /* the number of alerts on a usual day */
    uint32_t bound;      /* the number of alerts up to which there would have been no storm */
    uint32_t held;       /* the cases or tasks that the storm has held in total */
    uint32_t red;        /* the held cases that were on the highest level */
    uint32_t left;       /* the cases or tasks that are still held */
    uint32_t discarded;  /* the cases or tasks dropped by a discard that was not undone */
    uint8_t state;       /* a discard that spares some cases leaves the storm STORM_HELD */
};

/* The cases that a storm holds now, by level, and those of them that a discard would spare. */
struct sw_storm_counts {
    uint32_t held[LEVELS_MAX + 1], spared[LEVELS_MAX + 1];
};

/* A supervisor's order to hold back matching notices until a date. People refer to a silence by its
 * index plus one. */
struct sw_silence {
    sw_time at, ended;             /* `ended` is 0 unless a command ended the silence early */
    uint32_t rule;                 /* the text id of the rule's name; SW_NONE matches every rule */
    uint32_t area, household;      /* SW_NONE matches every area or household */
    uint32_t by, reason, ended_by; /* text ids */
    uint32_t silenced;             /* how many times it has held back the notices of a case */
    sw_day until;                  /* the last day on which it applies */
    uint8_t level; /* the highest level that it holds back; 0 in a request that names none */
};

/* Returns the number of storms, including those that have ended. */
uint32_t sw_n_storms(const struct sw_engine *e);
/* Returns storm `i`, which must exist. Storms are in the order in which they began. */
const struct sw_storm *sw_storm_get(const struct sw_engine *e, uint32_t i);
/* Counts the cases that the storm with this index holds. Visits every notice. A storm of tasks
 * holds no cases. */
struct sw_storm_counts sw_storm_count(const struct sw_engine *e, uint32_t number);
/* Returns the label of the storm's rule, or "全县" for a storm of the whole county. */
struct sw_str sw_storm_label(struct sw_engine *e, const struct sw_storm *s);
/* Returns when a storm that is held is reviewed next. */
sw_time sw_storm_next_review(const struct sw_engine *e, const struct sw_storm *s);

/* Returns the number of silences, including those that have ended. */
uint32_t sw_n_silences(const struct sw_engine *e);
/* Returns silence `i`, which must exist. Silences are in the order in which they were added. */
const struct sw_silence *sw_silence_get(const struct sw_engine *e, uint32_t i);
/* Parses the data of a "silence.add" command into *s, and the index of its rule (or SW_NONE) into
 * *rule. Returns SW_ACCEPTED, or the reason for refusing it with *err set. */
enum sw_refusal sw_silence_read(const struct sw_engine *e, const struct sw_json *data,
                                struct sw_silence *s, uint32_t *rule, struct sw_err *err);
/* Checks that a silence is not too broad. Returns SW_ACCEPTED, or a refusal with *err set if it has
 * no matcher, covers the county, or matches more households than messages.yaml allows. */
enum sw_refusal sw_silence_check(const struct sw_engine *e, const struct sw_silence *s,
                                 uint32_t rule, struct sw_err *err);
/* Checks whether a silence matches the household. Unless `rule` is SW_NONE, that rule must also
 * hold for the household now. */
bool sw_silence_matches(const struct sw_engine *e, const struct sw_silence *s, uint32_t rule,
                        uint32_t household);
/* Returns the total against which the breadth of a silence is measured: the households that have a
 * level if the silence names a rule, and all households if `rule` is SW_NONE. */
uint32_t sw_silence_population(const struct sw_engine *e, uint32_t rule);
/* Returns the highest level that a new silence will hold back. The default is the household's
 * level, or else the rule's `hard` level, or else the lowest; the top level is lowered by one. */
uint8_t sw_silence_level(const struct sw_engine *e, const struct sw_silence *s, uint32_t rule);

/* ---- commands ----------------------------------------------------------------------------- */

/* The event types of the commands about storms and silences. */
#define SW_STORM_RELEASE "storm.release"
#define SW_STORM_DISCARD "storm.discard"
#define SW_STORM_UNDO    "storm.undo"
#define SW_SILENCE_ADD   "silence.add"
#define SW_SILENCE_END   "silence.end"

/* Reads the `by` and `reason` of a command, trimmed and borrowed from `env`. Returns SW_ACCEPTED,
 * or a refusal with *err set if either is missing or too long (64 and 400 bytes). */
enum sw_refusal sw_command_read_author(const struct sw_envelope *env, struct sw_str *by,
                                       struct sw_str *reason, struct sw_err *err);
/* Reads a command whose subject is "KIND/N", with N from 1 to `n`, and stores N - 1 in *number.
 * Refuses any other subject; otherwise works like sw_command_read_author(). */
enum sw_refusal sw_command_read_numbered(const struct sw_envelope *env, const char *kind,
                                         uint32_t n, uint32_t *number, struct sw_str *by,
                                         struct sw_str *reason, struct sw_err *err);
/* Applies "storm.release", "storm.discard" or "storm.undo". Refuses to end a storm that is not
 * held, and to undo one that has discarded nothing. */
enum sw_verdict sw_storm_apply(struct sw_engine *e, const struct sw_envelope *env);
/* Applies "silence.add" or "silence.end". Refuses a silence that is invalid or too broad, and the
 * end of one that has ended already. */
enum sw_verdict sw_silence_apply(struct sw_engine *e, const struct sw_envelope *env);
/* Applies "message.retry" or "message.drop" to message/ID, or to all dead letters if the subject is
 * message/dead. Refuses to retry a stale message, and to drop one that a gateway has accepted. */
enum sw_verdict sw_message_apply(struct sw_engine *e, const struct sw_envelope *env);
/* Applies "gateway.pause" or "gateway.resume". Refuses a command that would change nothing. */
enum sw_verdict sw_pause_apply(struct sw_engine *e, const struct sw_envelope *env);

/* ---- days and timers ---------------------------------------------------------------------- */

/* Starts a new day of alert counts, and deletes the counts that are no longer needed. */
void sw_alerts_pass_day(struct sw_engine *e);
/* Deletes the records of old messages. Call it at the start of each day. */
void sw_messages_pass_day(struct sw_engine *e);
/* Starts the timer for the monthly drill if today is `drill_day` of people.yaml. */
void sw_drill_pass_day(struct sw_engine *e);
/* Sets the timer for the next storm review. Call it when a storm begins to hold, and once a day. */
void sw_storm_review_plan(struct sw_engine *e);
/* Resumes after an outage: restarts the storm review, and marks the reminders and questions that
 * piled up, so that each person gets them in one message. */
void sw_notices_after_outage(struct sw_engine *e);

/* The functions below are rows of the engine's timer table. Each "wanted" function returns the time
 * at which its timer is due, or SW_TIME_NEVER. `index` is unused unless a comment mentions it. */

/* Returns when the wait of notice `i` ends. */
sw_time sw_notice_wanted(const struct sw_engine *e, uint32_t i);
/* Ends the wait of notice `i`: sends the digest it waited for, or schedules the notice again. */
void sw_notice_fire(struct sw_engine *e, uint32_t i);
/* Returns when the handover messages (PEOPLE_HANDOVER) or the count of unowned households
 * (PEOPLE_COUNT) are due. */
sw_time sw_people_wanted(const struct sw_engine *e, uint32_t task);
/* Sends the handover messages (PEOPLE_HANDOVER) or counts the unowned households (PEOPLE_COUNT). */
void sw_people_fire(struct sw_engine *e, uint32_t task);
/* Returns when the county's weekly report of bad numbers and dead letters is due. */
sw_time sw_phones_wanted(const struct sw_engine *e, uint32_t index);
/* Sends the weekly report of bad numbers and dead letters, and plans the next one if needed. */
void sw_phones_fire(struct sw_engine *e, uint32_t index);
/* Returns when held storms are reviewed next. */
sw_time sw_storm_review_wanted(const struct sw_engine *e, uint32_t index);
/* Reviews the storms held for over a working day: releases red cases and reminds the county. */
void sw_storm_review_fire(struct sw_engine *e, uint32_t index);
/* Returns the earliest time at which the channel of an unconfirmed message is given up. */
sw_time sw_channel_wanted(const struct sw_engine *e, uint32_t index);
/* Gives up the channel of the unconfirmed message that is due first, and tries the next one. */
void sw_channel_fire(struct sw_engine *e, uint32_t index);
/* Returns when today's drill is due. */
sw_time sw_drill_wanted(const struct sw_engine *e, uint32_t index);
/* Sends the test messages of the monthly drill, or postpones them during an outage. */
void sw_drill_fire(struct sw_engine *e, uint32_t index);

/* ---- the module's state, for the engine root (module.c) ----------------------------------- */

/* The persisted tables of the module. */
extern const struct sw_persisted_table sw_notice_table, sw_sent_table, sw_unconfirmed_table,
    sw_ref_table, sw_pause_table, sw_receiver_table, sw_alerts_table, sw_storm_table,
    sw_silence_table, sw_phone_table, sw_visit_count_table;

/* Returns an empty module. Free it with sw_notify_free(). */
struct sw_notify *sw_notify_new(void);
/* Frees the module and everything it owns. */
void sw_notify_free(struct sw_notify *m);
/* Copies the module's timers and other single values out of the `county` row if `is_load`, and into
 * the row otherwise. */
void sw_notify_copy_county_row(struct sw_notify *m, struct sw_county_row *row, bool is_load);
/* Records a restore from a backup, or the release of the messages that it held. */
void sw_notify_set_restored(struct sw_engine *e, struct sw_restored restored);
/* Has the notices that storms hold checked for lost causes, once every subject is evaluated. */
void sw_notify_recheck(struct sw_engine *e);
/* Adapts the notices and silences to a new ruleset. `now` maps the index of each rule of `old` to
 * its new index, or to SW_NONE. */
void sw_notices_carry(struct sw_engine *e, const struct sw_ruleset *old, const uint32_t *now);
/* Writes every persisted row of the module to the current effects. */
void sw_notify_persist_all(struct sw_engine *e);
/* Empties the module's tables, before they are loaded from the store. */
void sw_notify_clear(struct sw_engine *e);
/* Restarts the module's timers and recounts its storms, after all rows have been loaded. */
void sw_notify_loaded(struct sw_engine *e);
/* Writes the module to a snapshot, or reads an empty module from one. */
void sw_notify_walk(struct sw_walk *w, struct sw_notify *m);

#endif
