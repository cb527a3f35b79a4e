/* notify.h - the interface of the notify module to the rest of the engine.
 *
 * The module decides which people are notified about a case, when, and in which words. It also
 * follows each message until it has arrived. Its state is private (notify_internal.h); the row
 * types below can be read through const accessors. See README.md in this folder. storms/ and
 * tracking/ have headers of their own.
 *
 * Conventions of this module and of replies/:
 *
 *     index     the position of a case in the engine's case array, not the case number
 *     to        a receiver: the index of a cadre, or TEAM_BIT and the index of a team
 *     text id   the id of a string in the register's `texts` table; a `phone` is a text id
 *
 * Returned strings are in the engine's arena and last until the end of the input. */
#ifndef ENGINE_NOTIFY_H
#define ENGINE_NOTIFY_H

#include "core/engine/cases/actions.h"
#include "core/engine/cases/cases.h"
#include "core/engine/cases/record.h"
#include "core/engine/cases/requests.h"
#include "core/engine/notify/topics.h"
#include "core/engine/notify/tracking/delivery_status.h"
#include "core/engine/notify/wording.h"
#include "core/engine/state/saving/persist.h"
#include "core/engine/state/saving/walk.h"

struct sw_notify;

/* ---- notices ------------------------------------------------------------------------------ */

/* Marks a receiver as the chat group of a team. The other bits are the index of the team. */
#define TEAM_BIT UINT32_C(0x80000000)

/* The condition that a notice is waiting for. */
enum sw_wait {
    /* The notice is new. It is scheduled when the input ends or, if the passage of time caused
     * it, once every subject that is due today has been evaluated. */
    WAIT_NOTHING,
    /* The notice waits for the end of quiet hours, during which people are not disturbed. */
    WAIT_QUIET,
    WAIT_GROUP, /* The notice waits so that it can share one message with similar notices. */
    /* The receiver has had many texts today, so the notice waits briefly for a digest, which is one
     * text about several cases of any kind. */
    WAIT_BUDGET,
    /* The notice is a question or an advisory, and waits for the morning's texts. */
    WAIT_MORNING,
    WAIT_OVERDUE,  /* The notice waits for a supervisor's daily digest of overdue cases. */
    WAIT_STORM,    /* A storm holds the notice until its turn or the storm's release. */
    WAIT_APPROVAL, /* The notice waits for the decision on its case's withdrawal. */
    /* The notice may be part of a storm, which is decided at the end of the table that is being
     * stored. */
    WAIT_TABLE,
    /* The notice waits for its turn in the send queue, because the engine sends only a limited
     * number of notices per input. */
    WAIT_TURN,
    WAIT_FINISHED, /* The notice waits for nothing any more: it was sent or dropped. */
    WAITS
};

/* What a receiver knows of a case. The values are stored. */
enum sw_knowledge {
    KNOWS_NOTHING,  /* no message was sent, or the last one withdrew the alert */
    KNOWS_QUESTION, /* a person has got only questions or advisories */
    KNOWS_ALERT
};

/* What has been sent to one receiver about one case. */
struct sw_notice_history {
    /* the time (0 if never), cause and level of the last alert, rise in level or correction */
    sw_time at;
    uint32_t rule;
    uint32_t alert; /* the id of the newest alert that a message has shown, or 0 */
    uint8_t level;
    uint8_t knows;   /* enum sw_knowledge */
    uint8_t losses;  /* how many messages with news were lost in a row */
    int64_t message; /* the id of the last message that carried the notice, or 0 */
    /* the id of the last message with news, which a reminder is not; 0 if there was none, or if the
     * receiver has missed later news or has a new number */
    int64_t news;
    sw_time reminded_at; /* when the last message was sent if it was a reminder, and otherwise 0 */
};

/* Records the news that one receiver is due to get about one case, and in `sent` what the receiver
 * has got. There is one notice per receiver and case, and it is reused for later news. A notice can
 * also carry a text about no case; that kind is deleted once it has been sent. */
struct sw_notice {
    sw_time since; /* when it was decided to notify the receiver */
    /* When the notice's delay (see `waits`) ends. It is SW_TIME_NEVER if the notice is held until a
     * supervisor's command or its turn in a storm releases it. */
    sw_time until;
    struct sw_notice_history sent;
    /* the text to send if the notice concerns no case, owned by the notice; otherwise NULL */
    char *text;
    char *topic; /* that text's topic (topics.h), owned by the notice; may be NULL */
    uint32_t id; /* the notice's key in the database; increases with each new notice */
    /* The cadre to notify, or TEAM_BIT and a team for its chat group. SW_NONE once a notice that
     * concerns no case has been sent or dropped. */
    uint32_t to;
    uint32_t index;   /* the index of the case that the notice is about, or SW_NONE */
    uint32_t next;    /* the next notice of the same case, or SW_NONE */
    uint32_t next_to; /* the next notice in the receiver's list (sw_notices_to()), or SW_NONE */
    /* the index of the rule that the message names as the case's cause, or SW_NONE */
    uint32_t rule;
    uint32_t alert; /* the id of the alert that the message is about, or 0 */
    /* the index of the area of the subject that the notice is about; alerts with the same rule and
     * area share one message */
    uint32_t place;
    /* the index of the storm that holds the notice, or of the storm that it reports */
    uint32_t holder;
    /* If `text` has a person's own words: their phone, as an id in registry.texts, and the number
     * of their case or else of their review item. Both numbers may be 0. */
    uint32_t sender, about, about_item;
    uint8_t kind;  /* the kind of news, such as an alert or a reminder (enum sw_notice_kind) */
    uint8_t waits; /* why the notice has not been sent yet, or WAIT_FINISHED (enum sw_wait) */
    /* The receiver may reply with a result for the case. False if the receiver was only sent a copy
     * for information. */
    bool answers;
    bool by_time;     /* the notice was caused by a new day or by new rules, not by an event */
    bool by_standard; /* the notice was caused by a change of a rule or of its parameters */
    bool by_hand;     /* the notice is a reminder that a person has asked for */
    /* the notice was caused by a recent event about the household's whole area, such as a flood */
    bool of_disaster;
    bool waited;       /* the notice was delayed, so it may have lost its purpose */
    bool passed_guard; /* the storm guard has seen this news, and does not look at it again */
    /* The time of the shared text in which the notice belongs has passed, for example while the
     * daemon was down. It leaves with the person's other such notices when quiet hours allow. */
    bool missed;
    uint8_t replied; /* what a confirmation that is still owed has to say (enum sw_replied) */
    /* a request for the case's next step, or a question, waits behind this notice and follows it */
    bool has_request;
    bool has_ladder_step; /* the same for a step of the case's ladder */
    bool has_escalation;  /* and for an escalation, which waits behind such a step */
};

/* The names of enum sw_notice_kind in rows and messages, ending with NULL. */
extern const char *const sw_notice_kinds[];

/* Returns the number of notices, including the finished ones. */
uint32_t sw_n_notices(const struct sw_engine *e);
/* Returns notice `i`, which must exist. The pointer is valid until a notice is added. */
const struct sw_notice *sw_notice_get(const struct sw_engine *e, uint32_t i);
/* Returns the index of the first notice addressed to the cadre or chat group `to`, or SW_NONE; the
 * rest follow by `next_to`. The list has the notices that are still waiting, and those of cases
 * that are open or were closed within 183 days. Older notices are unlinked by this call. */
uint32_t sw_notices_to(struct sw_engine *e, uint32_t to);
/* Returns the number of notices that have been neither sent nor dropped. */
uint32_t sw_notices_waiting(const struct sw_engine *e);
/* Checks whether a storm holds the first alert or question about the case. */
bool sw_is_held(const struct sw_engine *e, uint32_t index);

/* Creates notices from the requests to notify people that the case workflow (the folder cases/) has
 * queued, and empties that queue. */
void sw_notify_take_requests(struct sw_engine *e);
/* Sends or delays the notices that are new or have finished waiting, the most urgent first. Returns
 * false if more are ready than one input may handle; the next tick continues with the rest. Does
 * nothing while the engine catches up on time during which the daemon was down. */
bool sw_notices_flush(struct sw_engine *e);
/* Builds the send queue from the notices' stored states. The logged "restart" input does so too,
 * so that a replay continues with the same queue as the engine that was loaded. */
void sw_send_queue_rebuild(struct sw_engine *e);
/* Checks whether the last sw_notices_flush() left notices in the send queue. */
bool sw_notices_are_queued(const struct sw_engine *e);
/* Notifies the county-level teams of a matter that concerns no single case, such as a storm. Their
 * leaders get `text` by SMS, and their chat groups get the webhook body `event`. Both are
 * copied, and are dropped if `topic` ends before they have left. */
void sw_notify_county(struct sw_engine *e, enum sw_notice_kind kind, struct sw_str text,
                      struct sw_str event, struct sw_str topic);
/* Queues a copy of a text that concerns no case for the cadre or chat group `to`. Only quiet hours
 * can delay it. For a chat group the text is a webhook body. Does nothing during backfill. */
void sw_notice_queue_text(struct sw_engine *e, uint32_t to, enum sw_notice_kind kind,
                          struct sw_str text);
/* Queues such a text for a cadre alone. It is dropped if `topic` ends first. */
void sw_notice_queue_about(struct sw_engine *e, uint32_t to, enum sw_notice_kind kind,
                           struct sw_str text, struct sw_str topic);
/* Queues such a text for a cadre, and also posts `event` to the chat group of a team that the
 * person leads, where it arrives even if no SMS does. Both are dropped if `topic` ends first. */
void sw_notify_leader(struct sw_engine *e, uint32_t cadre, enum sw_notice_kind kind,
                      struct sw_str text, struct sw_str event, struct sw_str topic);
/* Returns the leader of the county-level team above the case, or SW_NONE if there is no leader. If
 * `index` is SW_NONE, the county of the first registered area is used. */
uint32_t sw_county_cadre(const struct sw_engine *e, uint32_t index);
/* Publishes a changed case as a CloudEvent, and sends that to the county's webhooks. The result of
 * a visit is also sent to each department whose events the case's rules read. */
void sw_publish_case(struct sw_engine *e, const struct sw_change *change);

/* ---- the people behind a phone, and their answers ----------------------------------------- */

/* Returns the cadre with this phone that may answer for the case, or SW_NONE. The cadre must have
 * been asked to act on the case and must still be responsible for it, or be an officer who may
 * decide on its entry or exit. */
uint32_t sw_respondent_of_phone(const struct sw_engine *e, const struct sw_case *c, uint32_t phone);
/* Returns the vote, cast or outstanding, of the informant with this phone. Returns NULL if the
 * phone was not asked about the case, or has since been sent to visit the household. */
const struct sw_asked *sw_vote_of_phone(const struct sw_engine *e, uint32_t index, uint32_t phone);
/* Returns the `last_alert` for an answer that this cadre has sent by text: the newest alert that
 * their texts have shown or, if none of those is open, 0. */
uint32_t sw_last_alert_texted(const struct sw_engine *e, uint32_t index, uint32_t cadre);
/* Records that the cadre is owed a receipt for an answer, unless receipts are switched off. It
 * names the answer `a`, which may be NULL, where the case's state would not show it. */
void sw_confirmation_owe(struct sw_engine *e, uint32_t cadre, uint32_t index,
                         const struct sw_act *a);
/* Queues one SMS that confirms to the cadre the receipt of all answers that have not been confirmed
 * yet, if there are any. */
void sw_confirmation_queue(struct sw_engine *e, uint32_t cadre);

/* What a confirmation reports. REPLIED_STATE is an answer that the case's state describes. */
enum sw_replied {
    REPLIED_NOTHING,
    REPLIED_STATE,
    REPLIED_VOTE,
    REPLIED_UNREACHED,
    REPLIED_NO_MEASURE
};

/* The most responses that a phone gets in a day to replies that were not applied. This only stops
 * an automatic reply whose text varies; it holds back no alert and no receipt. */
enum { RESPONSES_PER_DAY = 20 };

/* What a cadre's phone has lately sent (replies/repeats.c). Texts are kept as keyed hashes. */
struct sw_sms_exchange {
    sw_time replied_at;
    sw_time relayed_at;  /* when its words last went on to other people, or 0 */
    uint32_t last_reply; /* 0 if the same words would be a new answer, as after a new request */
    /* for each response on the day of `replied_at`, the hash of its reply; the rest are 0 */
    uint32_t responses[RESPONSES_PER_DAY];
};

/* Returns the exchange with a cadre, for changing. */
struct sw_sms_exchange *sw_exchange_edit(struct sw_engine *e, uint32_t cadre);
/* Lets the words of the cadre's last reply count as a new answer. `cadre` may be SW_NONE. */
void sw_exchange_forget_reply(struct sw_engine *e, uint32_t cadre);

/* ---- texts that may have reached a phone (tracking/received.c) ---------------------------- */

/* Acknowledges every red alert and emergency that a text has brought to this phone, after its owner
 * has answered "received" without naming a case. Each case gets a step, except `answered`: the
 * caller records the reply there as an answer. That may be SW_NONE. */
void sw_acknowledge_sent(struct sw_engine *e, uint32_t phone, uint32_t answered);
/* Checks whether the last text to the phone responded to a reply, or passed one on. */
bool sw_last_text_was_of_reply(const struct sw_engine *e, uint32_t phone);
/* Checks whether a person's words about the case's red alert have been passed on to the phone. */
bool sw_phone_had_words(const struct sw_engine *e, uint32_t phone, uint32_t index);
/* Returns the newest review item with a recent emergency that a text to the phone has reported, or
 * NULL. One that is unacknowledged comes first. */
const struct sw_review_item *sw_item_of_phone(const struct sw_engine *e, uint32_t phone);

/* ---- ladders of review items (kinds/unacknowledged.c) ------------------------------------- */

/* Queues a call to the cadre about the review items that await them. `text` goes with it, and takes
 * the place of such a text that still waits. It is empty if the call is only dialled again. */
void sw_ladder_queue_items(struct sw_engine *e, uint32_t cadre, struct sw_str text);
/* Returns the place of an item's emergency in words. */
struct sw_str sw_item_place(struct sw_engine *e, const struct sw_review_item *item);

/* ---- a cadre's own words (kinds/words.c) -------------------------------------------------- */

constexpr int32_t SW_SOS_SIGN = 0x1f198; /* the only emoji that counts as a word */

enum sw_words_urgency {
    WORDS_BY_DAY,  /* they keep the quiet hours */
    WORDS_AT_ONCE, /* they are about an emergency */
    WORDS_DANGER   /* they have a sign of danger, and wait least for further ones */
};

/* Words that are to be passed on. */
struct sw_relay {
    uint32_t phone; /* the sender's, as an id in registry.texts; it may be no cadre's */
    uint32_t index; /* their case, or SW_NONE */
    uint32_t item;  /* without a case, the number of their review item, or 0 */
    uint32_t area;  /* their place, or SW_NONE if that is unknown */
    enum sw_words_urgency urgency;
    /* sw_relay_plan() sets these two. The officer is the last of the readers. */
    struct sw_people readers;
    sw_time at;
};

/* Sets the relay's `readers` and `at`, and passes its `area` through sw_staffed_area(). Changes
 * nothing in the engine. */
void sw_relay_plan(struct sw_engine *e, struct sw_relay *relay);
/* Queues the words for their readers. */
void sw_relay_queue(struct sw_engine *e, const struct sw_relay *relay, struct sw_str words);
/* Returns the response to the sender, which names the readers. `next` is advice for the sender. */
struct sw_str sw_relay_response(struct sw_engine *e, const struct sw_relay *relay,
                                struct sw_str next);

/* ---- texts to one phone ---------------------------------------------------------------------- */

/* Sends `body` to a phone number at once, by the first gateway in `channels` of people.yaml,
 * regardless of quiet hours and message limits. It is meant for responses to a reply, and expires
 * after a day. `index` is the case concerned, or SW_NONE. */
void sw_send_to_phone(struct sw_engine *e, struct sw_str phone, uint32_t index, const char *kind,
                      struct sw_str body);
/* Sends a text at once to a member of the public, whose `phone` is a pseudonym. The message is
 * recorded on the case `index`, unless that is SW_NONE. */
void sw_send_to_applicant(struct sw_engine *e, struct sw_str phone, uint32_t index,
                          struct sw_str body);

/* Notifies a cadre again of the open cases, unless the phone number is still `old_phone`. */
void sw_notify_new_phone(struct sw_engine *e, uint32_t cadre, uint32_t old_phone);

/* ---- households without an owner ---------------------------------------------------------- */

/* Checks whether the household has an open case for which no cadre is responsible, or must have a
 * cadre assigned (`needs_owner` in people.yaml) and has none. Overwrites the engine's frame for
 * evaluating rules. */
bool sw_owner_is_missing(struct sw_engine *e, uint32_t household);
/* Notes that the assignment of cadres may have changed, so that the households without a
 * responsible cadre are counted again the next morning. */
void sw_owners_mark_changed(struct sw_engine *e);
/* Starts the timer for today's count of the households without a responsible cadre, if
 * sw_owners_mark_changed() has been called since the last count. Call it at the start of each
 * day. */
void sw_owners_pass_day(struct sw_engine *e);
/* Returns how many households had no responsible cadre when they were last counted. */
uint32_t sw_n_ownerless(const struct sw_engine *e);
/* Returns since when that number has been above 0. */
sw_time sw_ownerless_since(const struct sw_engine *e);

/* ---- commands ----------------------------------------------------------------------------- */

/* The event type of the command that releases a storm. */
#define SW_STORM_RELEASE "storm.release"

/* Reads the `by` and `reason` of a command, trimmed and borrowed from `env`. Returns SW_ACCEPTED,
 * or a refusal with *err set if either is missing or too long (64 and 400 bytes). */
enum sw_refusal sw_command_read_author(const struct sw_envelope *env, struct sw_str *by,
                                       struct sw_str *reason, struct sw_err *err);
/* Reads a command whose subject is "KIND/N", with N from 1 to `n`, and stores N - 1 in *number.
 * Refuses any other subject; otherwise works like sw_command_read_author(). */
enum sw_refusal sw_command_read_numbered(const struct sw_envelope *env, const char *kind,
                                         uint32_t n, uint32_t *number, struct sw_str *by,
                                         struct sw_str *reason, struct sw_err *err);

/* ---- days and timers ---------------------------------------------------------------------- */

/* Starts counting the alerts of a new day for the detection of storms, and deletes the daily counts
 * that are no longer needed. */
void sw_alerts_pass_day(struct sw_engine *e);
/* Starts the timer if the weekly texts are due today, and gives up those of a past week. */
void sw_weekly_pass_day(struct sw_engine *e);
/* Returns the end of the quiet hours for texts about no case, or 0 outside them. */
sw_time sw_county_quiet_until(const struct sw_engine *e);
/* Resumes after the daemon was down: restarts the timers of undecided storms, and marks
 * the reminders and questions that fell due meanwhile, so that each person gets them in one
 * message. */
void sw_notices_after_outage(struct sw_engine *e);

/* The functions below come in pairs, one pair for each timer of the notify module. sw_…_wanted()
 * returns the time at which the timer is due, or SW_TIME_NEVER, and sw_…_fire() does the work at
 * that time. `index` is unused unless a comment mentions it. */

/* Returns when the delay of notice `i` ends, or SW_TIME_NEVER if it needs no timer. */
sw_time sw_notice_wanted(const struct sw_engine *e, uint32_t i);
/* Handles the end of the delay of notice `i`. If it was waiting to be combined with others into one
 * message, such as a digest or the morning's questions, sends that message. Otherwise decides again
 * whether the notice can be sent. */
void sw_notice_fire(struct sw_engine *e, uint32_t i);
/* Returns when the job `task` is due, which is PEOPLE_HANDOVER or PEOPLE_COUNT. */
sw_time sw_people_wanted(const struct sw_engine *e, uint32_t task);
/* Queues the texts that are owed (PEOPLE_HANDOVER), or counts the
 * households without a responsible cadre (PEOPLE_COUNT). */
void sw_people_fire(struct sw_engine *e, uint32_t task);
/* Returns when the next part of the weekly texts is due, or SW_TIME_NEVER. */
sw_time sw_weekly_wanted(const struct sw_engine *e, uint32_t index);
/* Sends the weekly texts of the next few villages, or postpones them after downtime. */
void sw_weekly_fire(struct sw_engine *e, uint32_t index);

/* ---- the module's state, for the engine root (module.c) ----------------------------------- */

/* The descriptions of the database tables in which the notify module stores its state. */
extern const struct sw_persisted_table sw_notice_table, sw_sent_table, sw_unconfirmed_table,
    sw_ref_table, sw_pause_table, sw_silence_table, sw_receiver_table, sw_alerts_table,
    sw_storm_table, sw_phone_table;

/* Creates the engine's state for notifying people, with no notices, messages or storms. Free it
 * with sw_notify_free(). */
struct sw_notify *sw_notify_new(void);
/* Frees the state from sw_notify_new(), with all its notices, messages and storms. */
void sw_notify_free(struct sw_notify *m);
/* Copies the module's timers and other single values from `row`, the one row of the database table
 * `county`, if `is_load` is set, and to it otherwise. */
void sw_notify_copy_county_row(struct sw_notify *m, struct sw_county_row *row, bool is_load);
/* Records that the database was restored from a backup, or that sending has resumed after such a
 * restore. */
void sw_notify_set_restored(struct sw_engine *e, struct sw_restored restored);
/* Requests that the notices held by storms be checked, once every subject has been evaluated, and
 * dropped if their cause no longer exists. */
void sw_notify_recheck(struct sw_engine *e);
/* Adapts the notices to a new ruleset. `now` maps the index of each rule of `old` to its new index,
 * or to SW_NONE. */
void sw_notices_carry(struct sw_engine *e, const struct sw_ruleset *old, const uint32_t *now);
/* Adds all database rows of the notify module to the current input's effects, so that they are
 * stored. */
void sw_notify_persist_all(struct sw_engine *e);
/* Removes all notices, message records, storms and other notification state from memory, before
 * they are loaded from the database. */
void sw_notify_clear(struct sw_engine *e);
/* Builds the send queue, and recounts the cases that each storm holds. Call
 * it after all database rows have been loaded. */
void sw_notify_loaded(struct sw_engine *e);
/* Queues the timers of the notices, and the other timers of notify/. */
void sw_notify_restore_timers(struct sw_engine *e);
/* Calls sw_work_begin() for the handling of a notice. */
bool sw_notice_begin_work(struct sw_engine *e, const struct sw_notice *n);
/* Writes the notification state (notices, messages, storms and so on) to a snapshot of the engine,
 * or reads it from one into an empty `m`. `w` sets the direction. */
void sw_notify_walk(struct sw_walk *w, struct sw_notify *m);

/* ---- witnesses.c -------------------------------------------------------------------------- */

/* Notifies a cadre if `env`, a change of staff that has just been applied, is that cadre's leave
 * and was entered by somebody else. */
void sw_notify_leave(struct sw_engine *e, const struct sw_envelope *env);

#endif
