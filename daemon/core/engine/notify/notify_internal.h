/* notify_internal.h - the state of the notify module, and the functions that its files share.
 *
 * Only files in notify/ include this header. The conventions are described in notify.h. */
#ifndef ENGINE_NOTIFY_INTERNAL_H
#define ENGINE_NOTIFY_INTERNAL_H

#include "core/engine/cases/asking.h"
#include "core/engine/notify/notify.h"
#include "core/engine/notify/storms/storms.h"
#include "core/engine/notify/tracking/tracking.h"

/* The value of sw_notice.next_to for a notice that is not in its receiver's list. */
#define NOT_LINKED (SW_NONE - 1)

/* A text that leaves within this time still counts as sent when the engine decided on it. */
#define PROMPT (10 * 60 * SW_SECOND)

/* The message counters and the list of notices of one cadre or chat group. */
struct sw_receiver {
    sw_time reminded_at; /* when the last reminder outside the ration was sent, or 0 */
    sw_time called_at;   /* the same for a step of a ladder */
    sw_day day;          /* the day of `in_day`, `rationed` and `had_overdue` */
    uint16_t in_day;     /* how many texts about cases the receiver was sent on `day` */
    uint16_t rationed;   /* how many were reminders below red or weekly texts */
    /* the receiver has been sent the daily digest of overdue cases on `day` */
    bool had_overdue;
    bool is_redialled;    /* the last call was missed, and the next one repeats it */
    sw_day weekly_on;     /* the day of the last weekly text; 0 if there was none */
    uint32_t weekly_hash; /* of the families that it named; 0 if it was left out as a repeat */
    struct sw_sms_exchange exchange;
    /* the index of the first notice in the receiver's list, or SW_NONE */
    uint32_t first;
};

/* Values that are used in place of a rule's index when counting for the detection of storms.
 * OF_CORRECTIONS counts the withdrawals and corrections that a new day or new rules cause, and
 * OF_TASKS + r counts the tasks of rule r. */
enum { OF_CORRECTIONS = RULES_MAX, OF_TASKS };
/* A rule's tasks are counted under its name with this prefix, apart from its alerts. */
#define TASK_PREFIX "task/"

/* The number of alerts of one rule on one day. Today's alerts are also counted by place. */
struct sw_alerts {
    sw_day day;
    /* the name of the rule and the code of the area whose alerts are counted, as ids in the string
     * table registry.texts; "*" stands for all rules or areas */
    uint32_t rule, place;
    uint32_t n, held; /* the number of alerts on the day, and how many of them a storm held */
    /* a storm held the alerts counted here and a supervisor released it, so they count as
     * genuine */
    bool released;
};

/* The state of a message that is not known to have arrived. */
enum sw_course {
    /* the message has arrived, was sent again as a new message, or was given up */
    COURSE_FINISHED,
    COURSE_UNDER_WAY, /* the message is still being delivered */
    COURSE_DEAD /* the message failed on every gateway, and the county must retry or drop it */
};

/* How far a case has got. A message that was written at one stage is out of date at a later one. */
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

/* A gateway that an operator has paused. The log has the command's author and reason. */
struct sw_pause {
    sw_time since;
    sw_time until;    /* when the pause ends by itself, or SW_TIME_NEVER */
    uint32_t gateway; /* its name, as an id in registry.texts */
};

/* How many texts a gateway has accepted since its last delivery report, up to a limit. */
struct sw_silence {
    sw_time since;    /* when the last of those that are counted was accepted */
    uint32_t gateway; /* its name, as an id in registry.texts */
    uint32_t unreported;
};

struct sw_notify {
    /* The members from `restored` to `recheck` are persisted in the database table `county`. A
     * timer that is not running is SW_TIME_NEVER. */
    /* when the database was last restored from a backup, and whether messages are still held back
     * because of that */
    struct sw_restored restored;
    sw_time count_at;        /* when the households without a responsible cadre are counted next */
    sw_time ownerless_since; /* since when `ownerless` has been above 0 */
    sw_time alive_at;        /* when the weekly sign of life is due */
    /* when the next part of this week's texts is due, and the area at which it begins */
    sw_time weekly_at;
    uint32_t weekly_area;
    /* the day for which `alerts` is currently counting; 0 before the first day */
    sw_day alerts_day;
    /* how many households had no responsible cadre when they were last counted */
    uint32_t ownerless;
    /* cadres may have been reassigned since the households without one were last counted */
    bool owners_changed;
    /* the rules have changed, so the notices that storms hold may no longer be needed */
    bool recheck;

    SW_ROWS(struct sw_notice) notices; /* all notices, in ascending order of id */
    /* the record of cadre i is at position 2i, and that of team i's chat group at 2i + 1 */
    SW_ROWS(struct sw_receiver) receivers;
    /* the indexes of the new notices (WAIT_NOTHING), which have not entered the send queue yet */
    SW_ROWS(uint32_t) fresh;
    /* the notices that are ready to be sent, as pairs of priority and notice index */
    struct sw_heap queue;

    /* the daily counts of alerts, in ascending order of day, rule and place */
    SW_ROWS(struct sw_alerts) alerts;
    SW_ROWS(struct sw_storm) storms;

    /* the records of recent messages, in ascending order of message id */
    SW_ROWS(struct sw_sent) sent;
    /* The messages that are not known to have arrived, in ascending order of id. Finished entries
     * are removed at the start of the next day. */
    SW_ROWS(struct sw_unconfirmed) unconfirmed;
    /* The time limits of the messages in `unconfirmed`, as pairs of time and message id. Outdated
     * pairs stay in the heap, but never at its top. */
    struct sw_heap channel_due;
    /* the names to which `kind` and `gateway` of struct sw_unconfirmed refer */
    struct sw_intern names;
    SW_ROWS(struct sw_ref) refs;
    /* maps a gateway's own id for a message to its position in `refs` */
    struct sw_intern ref_names;
    /* how many entries of `refs` match none of our messages yet */
    uint32_t early_refs;
    SW_ROWS(struct sw_pause) pauses;
    SW_ROWS(struct sw_silence) silences;
    /* the delivery records of cadres' phones, in ascending order of `phone` */
    SW_ROWS(struct sw_phone) phones;
    /* The name of the gateway that places calls, or empty. It is a fact, and so is replayed. */
    char voice[64];
    /* When the storm guard stops waiting for the end of a table, or 0. A replay restores it. */
    sw_time table_until;
};

/* Checks whether a kind of notice comes before any order to visit: a question or an advisory. */
static inline bool sw_is_preliminary(uint8_t notice)
{
    return notice == NOTICE_QUESTION || notice == NOTICE_ADVISORY;
}

/* Checks whether a kind of notice can be the first message about a case. */
static inline bool sw_is_first(uint8_t notice)
{
    return notice == NOTICE_ALERT || sw_is_preliminary(notice);
}

/* Checks whether a kind of notice reports the causes of a case, and so is useless once they have
 * gone. Notices about ownership and deadlines stay valid as long as the case is open. */
static inline bool sw_reports_causes(uint8_t kind)
{
    return sw_is_alert(kind) || kind == NOTICE_COPY;
}

/* Checks whether a kind of notice withdraws or corrects an earlier message. */
static inline bool sw_is_correction(uint8_t notice)
{
    return notice == NOTICE_WITHDRAWN || notice == NOTICE_CORRECTED;
}

/* Checks whether a kind of notice urges its receiver to act: a reminder, an escalation or a step
 * of a ladder. */
static inline bool sw_is_prompt(uint8_t notice)
{
    return notice == NOTICE_REMIND || notice == NOTICE_ESCALATE || notice == NOTICE_UNACKNOWLEDGED;
}

/* Checks whether a kind of notice gives a responsible person the level and cause of a case. */
static inline bool sw_is_news(uint8_t notice)
{
    return notice == NOTICE_ALERT || notice == NOTICE_RISE || notice == NOTICE_CAUSE ||
           notice == NOTICE_CORRECTED || notice == NOTICE_COPY || notice == NOTICE_HANDOVER;
}

/* Checks whether notices of this kind wait for similar ones, below red. A hand-over does not. */
static inline bool sw_is_bundled_news(uint8_t notice)
{
    return (sw_is_news(notice) && notice != NOTICE_HANDOVER) || notice == NOTICE_WITHDRAWN;
}

/* ---- notices.c ---------------------------------------------------------------------------- */

/* Checks whether a notice is about a red alert or an emergency, and so waits for no morning. */
bool sw_notice_is_urgent(const struct sw_engine *e, const struct sw_notice *n);
/* Returns the first notice about a case, or NULL. Adding a notice invalidates the pointer. */
struct sw_notice *sw_first_notice(const struct sw_engine *e, uint32_t index);
/* Returns the next notice about the same case, or NULL. */
struct sw_notice *sw_next_notice(const struct sw_engine *e, const struct sw_notice *n);
/* Returns the notice for the cadre or chat group `to` about the case, or NULL if there is none.
 * Call sw_notice_mark_dirty() before changing it. */
struct sw_notice *sw_notice_of(const struct sw_engine *e, uint32_t to, uint32_t index);
/* Returns the notice that the message of `s` carried for its case, or a later message to the same
 * phone. Returns NULL if there is none, as for the response to a reply. */
struct sw_notice *sw_notice_of_sent(const struct sw_engine *e, const struct sw_sent *s);
/* Queues the news in request `t` for one receiver. If the receiver's previous notice about the case
 * has not been sent yet, the two are merged or cancel each other. Adding a notice invalidates
 * pointers to other notices. Nothing is queued during backfill. */
void sw_notice_queue(struct sw_engine *e, uint32_t to, const struct sw_notice_request *t);
/* Allows replies from the cadre to count as answers on the case. It is also called for a cadre who
 * gets no message because another cadre with the same phone does. */
void sw_notice_allow_answer(struct sw_engine *e, uint32_t cadre, uint32_t index);
/* Marks a notice as changed, so that its database row is written when the engine has finished
 * applying the current input. */
void sw_notice_mark_dirty(struct sw_engine *e, const struct sw_notice *n);
/* Adds notice `i`, which was just loaded from the store, to the lists of its case and its receiver,
 * and restarts its timer. */
void sw_notice_loaded(struct sw_engine *e, uint32_t i);
/* Checks whether the notice is an alert about a case that owes an orange or red visit. Such an
 * alert is sent even if its cause has gone meanwhile. */
bool sw_announces_serious_visit(const struct sw_engine *e, const struct sw_notice *n);
/* Ends any delay of the notice and marks it as new, so that the next sw_notices_flush() decides
 * afresh when to send it. */
void sw_notice_renew(struct sw_engine *e, struct sw_notice *n);
/* Checks whether the notice has to wait for the decision on the withdrawal of its case or alert. */
bool sw_notice_awaits_withdrawal(const struct sw_engine *e, const struct sw_notice *n);
/* Finishes a notice. `step` is STEP_SENT if it was sent and STEP_NOT_SENT if it is dropped. Unless
 * `why` is empty, the case gets a step of that kind with that text. */
void sw_notice_finish(struct sw_engine *e, struct sw_notice *n, enum sw_step step,
                      struct sw_str why);
/* Delays a notice until `until`. Unless `why` is empty, the case gets a step with that text; a
 * storm adds it only once per case. */
void sw_notice_wait(struct sw_engine *e, struct sw_notice *n, enum sw_wait waits, sw_time until,
                    struct sw_str why);
/* Checks whether the storm that holds the notice `n` also holds another notice about the same
 * case. */
bool sw_notice_has_held_sibling(const struct sw_engine *e, const struct sw_notice *n);
/* Puts each notice of the case `index` back into the list of notices of its cadre or chat group.
 * Those lists drop the notices of long-closed cases, so this is needed when such a case is
 * reopened. */
void sw_notices_relink(struct sw_engine *e, uint32_t index);
/* Returns the message counters and notice list of the cadre or chat group `to`, creating them if
 * needed. That may invalidate pointers to the records of other receivers. */
struct sw_receiver *sw_receiver_of(struct sw_engine *e, uint32_t to);
/* Returns the name of the recipient `to`, which is a cadre's index, or a work team's index with
 * TEAM_BIT set. The string is borrowed from the register. */
struct sw_str sw_receiver_name(const struct sw_engine *e, uint32_t to);
/* Returns the current level of the notice's case, or 0 if the notice is about no case. */
uint8_t sw_notice_level(const struct sw_engine *e, const struct sw_notice *n);

/* Notices of one receiver that go into one message. */
struct sw_notice_bundle {
    /* the notices: in each element, `when` is the sort key and `who` the index of the notice */
    struct sw_due *at;
    size_t n;
};

/* A callback for sw_notices_collect() that returns whether a notice belongs in the message being
 * put together. If it does, stores its sort key in *key. */
typedef bool sw_notice_filter(struct sw_engine *e, struct sw_notice *n, const void *ctx,
                              int64_t *key);

/* Returns the notices in a receiver's list that `filter` accepts, sorted by key and then by index.
 * The filter is called once per notice and may finish that notice. The array is in the arena. */
struct sw_notice_bundle sw_notices_collect(struct sw_engine *e, uint32_t to,
                                           sw_notice_filter *filter, const void *ctx);
/* Returns the i-th of the notices that sw_notices_collect() has gathered for one message. */
struct sw_notice *sw_bundled_notice(const struct sw_engine *e, const struct sw_notice_bundle *b,
                                    size_t i);

/* ---- recipients.c ------------------------------------------------------------------------- */

/* Works like sw_notify_take_requests(). The alerts count towards storms only if `counts`. */
void sw_notify_take(struct sw_engine *e, bool counts);
/* Returns the teams of the county's office, in the arena, and stores their number in *n. */
uint32_t *sw_county_teams(struct sw_engine *e, size_t *n);
/* Queues a notice for `cadre` or, if that is SW_NONE, for all who are in charge of the case. Leaves
 * out those who have a text of its latest alert. */
void sw_notify_owed(struct sw_engine *e, uint32_t index, enum sw_notice_kind kind, uint32_t cadre);

/* ---- owed.c ------------------------------------------------------------------------------- */

/* Checks whether the person who handles the case has yet to be handed it. */
static inline bool sw_awaits_handover(const struct sw_engine *e, const struct sw_case *c)
{
    return c->acting != c->notified && !sw_case_is_asking(e, c);
}

/* Checks whether the receiver is now owed a notice of this kind about a case in their charge. If a
 * lost text is to be repeated later, sets the timer for that. */
bool sw_is_owed(struct sw_engine *e, uint32_t to, uint32_t index, uint8_t kind);
/* Checks whether the last message with news for the receiver of `n` was lost. */
bool sw_notice_is_lost(const struct sw_engine *e, const struct sw_notice *n);
/* Records that the receiver of `n` lacks the latest news, whatever they were sent before. */
void sw_notice_outdate(struct sw_engine *e, struct sw_notice *n);
/* Records that the cadre has replied about the case, which stops further copies of its texts. */
void sw_owed_follow_reply(struct sw_engine *e, uint32_t cadre, uint32_t index);
/* Gives the texts that a phone has lost new attempts, because it works again. */
void sw_owed_follow_recovery(struct sw_engine *e, uint32_t phone);
/* Records that a message was lost on its last channel or, without `is_lost`, that it has arrived or
 * a person has dealt with it. Lost news is owed again. */
void sw_owed_follow_message(struct sw_engine *e, int64_t id, bool is_lost);
/* Checks whether the receiver's phone, or this notice, has failed `bad_number_after` times in a
 * row. The next responsible person is then notified too. */
bool sw_notice_is_unreachable(const struct sw_engine *e, const struct sw_notice *n);

/* ---- schedule.c --------------------------------------------------------------------------- */

/* Sorts the new notices by case. The same cases are then held in the same order, regardless of
 * restarts and of how many subjects each tick evaluated. */
void sw_notices_sort_new(struct sw_engine *e);
/* Puts a notice into the send queue without changing its state. The queue is ordered by level and
 * then by deadline; notices that a storm holds come before all others. */
void sw_send_queue_push(struct sw_engine *e, const struct sw_notice *n);
/* Ends any delay of the notice and puts it straight into the send queue, skipping the check that
 * holds back new alerts during a storm. */
void sw_notice_make_due(struct sw_engine *e, struct sw_notice *n);
/* Checks whether a notice is in the send queue, or is new and may be put there now. A new notice
 * that a new day or new rules caused must wait until all of today's evaluations are done. */
bool sw_notice_is_ready(const struct sw_engine *e, const struct sw_notice *n);

/* ---- obsolete.c --------------------------------------------------------------------------- */

/* Checks whether the notice's case is past its deadline. An escalation that was raised after the
 * case's deadline had been paused also counts as overdue. */
bool sw_notice_is_overdue(const struct sw_engine *e, const struct sw_notice *n);
/* Checks whether the notice's receiver is no longer in charge of its case, or is on leave. */
bool sw_receiver_has_left(const struct sw_engine *e, const struct sw_notice *n);
/* Checks whether a notice about a case has lost its purpose. */
bool sw_notice_is_obsolete(const struct sw_engine *e, const struct sw_notice *n);
/* Checks whether a topic has an emergency with an alert still waiting in the outbox of this
 * gateway. */
bool sw_topic_awaits_alert(const struct sw_engine *e, struct sw_str topic, struct sw_str gateway);
/* Drops a delayed notice if it has lost its purpose, and records the reason on its case. Returns
 * true if the notice was dropped. */
bool sw_notice_drop_if_obsolete(struct sw_engine *e, struct sw_notice *n);
/* Checks whether the subject of the notice's case has a newer open case. A text about the end of
 * the old case would then be taken to call off the new visit. */
bool sw_notice_has_newer_case(const struct sw_engine *e, const struct sw_notice *n);

/* ---- budget.c ----------------------------------------------------------------------------- */

/* Returns the end of the quiet hours that apply to the notice at `now`, or 0 if none apply. */
sw_time sw_quiet_until(const struct sw_engine *e, const struct sw_notice *n, sw_time now);
/* Checks whether quiet hours apply to the notice even if its case is red. They do to a request for
 * a step of entry or exit, and to a bundled reminder unless the case is an emergency. */
bool sw_can_wait_for_morning(const struct sw_engine *e, const struct sw_notice *n);
/* Checks whether the notice corrects a recent emergency for a person who may be on the way there.
 * It is as urgent as the alert was. */
bool sw_calls_off_emergency(const struct sw_engine *e, const struct sw_notice *n);
/* Returns the end of a wait for bundling that began at `since`. The wait is cut short before the
 * quiet hours, so that it never lasts until the next day. */
sw_time sw_bundling_end(const struct sw_engine *e, const struct sw_notice *n, sw_time since);
/* Returns the next time of the morning's texts. */
sw_time sw_digest_at(const struct sw_engine *e);
/* Returns the time of the morning's texts on the first working day after today. */
sw_time sw_next_working_digest(const struct sw_engine *e);
/* Checks whether today's morning texts have gone. */
bool sw_is_past_digest(const struct sw_engine *e);
/* Returns when a notice that goes into a once-a-day message (questions, overdue cases) is due: at
 * the time of the next morning's texts or, if it fell due while the daemon was down, as soon as
 * quiet hours allow. Clears `n->missed`. */
sw_time sw_daily_text_at(struct sw_engine *e, struct sw_notice *n);
/* Returns the counters of the texts sent to a cadre, after resetting them on a new day. */
struct sw_receiver *sw_receiver_today(struct sw_engine *e, uint32_t cadre);
/* Checks whether the cadre has had few enough texts today to get the next one on its own. */
bool sw_budget_allows(struct sw_engine *e, uint32_t cadre);
/* Counts one more text to the cadre today. */
void sw_budget_spend(struct sw_engine *e, uint32_t cadre);
/* Checks whether the cadre's phone may get another reminder below red today. */
bool sw_ration_allows(struct sw_engine *e, uint32_t cadre);
/* Counts one such reminder, or a weekly text. */
void sw_ration_spend(struct sw_engine *e, uint32_t cadre);

/* ---- groups.c ----------------------------------------------------------------------------- */

/* Sends the notice `first` in one message with the similar notices for the same cadre or chat
 * group, or alone if there are none. */
void sw_send_group(struct sw_engine *e, struct sw_notice *first);
/* Sends one text about the first of `*n` entries and as many of the others as can share it, and
 * links it to their cases. Advances *entries and lowers *n past those, and returns their number. */
size_t sw_send_entries(struct sw_engine *e, uint32_t cadre, const char *kind,
                       struct sw_text_entry **entries, size_t *n);
/* Works like sw_send_entries() for the entries of notices, and finishes those that it names. */
void sw_send_first_list(struct sw_engine *e, struct sw_text_entry **entries, size_t *n);
/* Sends a person the notices of `b` in as few texts as their templates allow, and finishes them. */
void sw_send_bundle(struct sw_engine *e, const struct sw_notice_bundle *b);
/* Sends the cadre all the notices that wait for a digest (WAIT_BUDGET), in as few texts as fit. */
void sw_send_digest(struct sw_engine *e, uint32_t cadre);
/* Checks whether the notice gives a person news of a family's unanswered red case, and may share a
 * text with more of the same. */
bool sw_is_bundled_red(const struct sw_engine *e, const struct sw_notice *n);
/* Checks whether the notice is a reminder or escalation that may share a text with others. One that
 * is a person's first news of its case may not, because such a text does not name every case. */
bool sw_is_bundled_reminder(const struct sw_engine *e, const struct sw_notice *n);

/* ---- texts.c, wording.c ------------------------------------------------------------------- */

/* How long a message may stay in the outbox. Responses to a reply and messages about the service
 * expire sooner. */
#define ALERT_LIFETIME (3 * 86400 * SW_SECOND)

/* Creates a message that expires after `lifetime`. Every message is created here: the function
 * assigns the id and the times, and copies the strings. Does nothing during backfill. */
void sw_send(struct sw_engine *e, struct sw_message_row m, sw_time lifetime);
/* Works like sw_send() for a text that is dropped if `topic` ends before it has left. */
void sw_send_about(struct sw_engine *e, struct sw_message_row m, sw_time lifetime,
                   struct sw_str topic);
/* Creates the message for a single notice: an SMS for a cadre, or a webhook body for a chat group.
 * The caller must then mark the notice as done with sw_notice_finish(). */
void sw_send_notice(struct sw_engine *e, const struct sw_notice *n);
/* Sends a ready-made text about the case `index`, or SW_NONE, to the cadre or chat group `to`. */
void sw_send_text(struct sw_engine *e, uint32_t to, uint32_t index, const char *kind,
                  struct sw_str text);
/* Returns the event for a chat group, packed with the phones of those who handle the cases of `b`.
 * A chat robot mentions them, and the event itself stays without. */
struct sw_str sw_with_mentions(struct sw_engine *e, struct sw_str event,
                               const struct sw_notice_bundle *b);
/* Creates a message that delivers `body`, an event about the case `index`, to another computer
 * system through the named gateway. */
void sw_send_event(struct sw_engine *e, uint32_t index, const char *kind, struct sw_str gateway,
                   struct sw_str body);
/* Returns the rule that a notice names: its own if it brings further news that still holds, and
 * otherwise that of its case. */
uint32_t sw_notice_cause(const struct sw_engine *e, const struct sw_notice *n);
/* Returns the level that a notice names. A reminder or escalation names the level that people were
 * last alerted about, or the lower one whose deadline the visit has now. */
uint8_t sw_named_level(const struct sw_engine *e, const struct sw_notice *n);
/* Words `n` reminders without their levels and dates, if the first one's list then names more. The
 * reminder of a corrected alert keeps its words. */
void sw_widen_reminders(struct sw_engine *e, struct sw_text_entry *entries, size_t n);
/* Returns what a person's text says about the case of the notice `n`. */
struct sw_text_entry sw_notice_entry(struct sw_engine *e, const struct sw_notice *n);
/* Returns the text that a chat group reads about `cases` cases, of which `n` is the first notice.
 * All members of the group can read it, so it has no names and no household numbers. */
struct sw_str sw_team_text(struct sw_engine *e, const struct sw_notice *n, size_t cases,
                           uint8_t level);
/* Returns a deadline in words, such as "3月9日前" ("by 9 March"), or "尽快" ("soon") for 0. */
struct sw_str sw_until_words(struct sw_engine *e, sw_time due);
/* Returns the case's present deadline in words, or "尽快" (soon) if it has passed. */
struct sw_str sw_due_words(struct sw_engine *e, const struct sw_case *c);
/* Returns the time that an alert of `level` allows, such as "5个工作日内". If the unanswered case
 * has kept an earlier deadline, returns that one's date instead, or "尽快" if it has passed. */
struct sw_str sw_deadline_words(struct sw_engine *e, const struct sw_case *c, uint8_t level);

/* ---- visit_budget.c ----------------------------------------------------------------------- */

/* Returns a township's visits for one day; a fifth of a week's, rounded up. */
uint32_t sw_visits_per_day(const struct sw_engine *e);

/* ---- owners.c -------------------------------------------------------------------------------- */

/* Counts the households that lack a responsible cadre, and notifies the county if the number has
 * risen and is not 0. */
void sw_owners_count(struct sw_engine *e);

/* ---- rows.c ------------------------------------------------------------------------------- */

/* Adds to the current input's effects the database row for entry `i` of the table of sent messages
 * (sw_notify.sent), or the deletion of that row if `deleted` is set. */
void sw_persist_sent(struct sw_engine *e, uint32_t i, bool deleted);

#endif
