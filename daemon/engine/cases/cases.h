/* cases.h - the third stage of the engine: a case is opened when a subject's level rises, and is
 * followed until it is closed. */
#ifndef ENGINE_CASES_H
#define ENGINE_CASES_H

#include "engine/cases/owner.h"
#include "engine/evaluate/evaluate.h"
#include "rules/workflow.h"
#include <shouwang/rules/steps.h>

enum { FIRST_CASE = 100, DUE_PER_TICK = 500 };

/* The progress of a case towards its deadline. See clocks.c. */
struct sw_clock {
    sw_time began;  /* when the deadline was set, or the clock resumed after a pause */
    sw_time spent;  /* the time that had already elapsed before `began` */
    sw_time paused; /* when the clock was paused; 0 if it is not paused */
    sw_time until;  /* when the pause ends; SW_TIME_NEVER if it lasts until a message leaves */
    uint32_t escalated_to; /* the area of the last escalation, or SW_NONE */
    int32_t done;          /* the stages up to this percentage have been carried out */
    bool runs;             /* a person has to act by the case's `due` */
    bool late;
    uint8_t pace; /* enum sw_pace: which kind of time counts */
};

/* The finding of a visit: whether the alert was true. */
enum sw_visit_finding { VERDICT_NONE, VERDICT_TRUE, VERDICT_FALSE };

/* An informant's answer to the question whether a household can cope. VOTE_NONE means that the
 * answer is still awaited. VOTE_LATE means that others were asked in the meantime, but the
 * informant may still answer. */
enum sw_vote { VOTE_NONE, VOTE_LATE, VOTE_NEEDY, VOTE_COPES, VOTE_UNSURE };

enum { VOTE_DAYS = 14 }; /* days after closing during which a vote still counts */

struct sw_asked {
    uint32_t cadre; /* SW_NONE if the slot is empty */
    uint8_t answer; /* enum sw_vote */
    uint8_t pad[3];
};

struct sw_case {
    sw_time opened;
    sw_time due;  /* the deadline for the next action; 0 if there is none */
    sw_time wake; /* when the case's timer fires next, or SW_TIME_NEVER */
    struct sw_clock clock;
    double score;    /* the subject's score when the row was last written */
    uint32_t number; /* the number by which people refer to the case; ascending */
    uint32_t subject;
    uint32_t owner;     /* the responsible cadre, or SW_NONE */
    uint32_t acting;    /* the owner, or a stand-in during an absence; SW_NONE if unowned */
    sw_time alerted_at; /* the last alert or rise; 0 if there was none or it was withdrawn */
    uint32_t notified;  /* the last acting person who was notified of having the case */
    uint32_t notices;   /* the index of the case's first notice, or SW_NONE */
    uint32_t steps;     /* the number of steps in the case's record */
    uint32_t earlier;   /* the subject's previous case if it closed within a year, or SW_NONE */
    uint32_t proposer;  /* the cadre whose proposal awaits approval, or SW_NONE */
    uint32_t verdict_by;
    uint32_t asked_of; /* the cadre who was asked to add a reason or a measure, or SW_NONE */
    /* when the case was cleared or ended, unless withdrawn; else SW_DAY_NEVER */
    sw_day cleared;
    sw_day closed;
    /* `state`, `outcome` and `reason` are indexes into the workflow. Of the two levels, the first
     * is the subject's, and the second is the one that people were last alerted about. */
    uint8_t state, outcome, level, alerted_level;
    uint8_t reason, verdict, checks; /* `checks` counts the re-checks passed after clearance */
    uint8_t asked;                   /* the enum sw_case_event that `asked_of` has to complete */
    bool has_task;                   /* a task is open that asks to propose clearance */
    uint8_t route, role;             /* indexes in people.yaml: the route, and the owner's role */
    /* An enum sw_subject_kind: the lowest administrative level whose roles may own the case. It is
     * raised when the case is passed up, or its state needs a higher role. */
    uint8_t nearest;
    bool is_assigned;                /* an owner has been looked for at least once */
    struct sw_asked vote[ASKED_MAX]; /* the informants, in the order asked; see asking.c */
    uint32_t change; /* 1 plus its position among the current input's changes, or 0 */
};

/* Returns the role of people.yaml with this index. */
static inline const struct sw_role *sw_role_at(const struct sw_engine *e, uint8_t role)
{
    return &e->rules->routing.role[role];
}

/* Returns the case's route in people.yaml. */
static inline const struct sw_route *sw_route_of(const struct sw_engine *e, const struct sw_case *c)
{
    return &e->rules->routing.route[c->route];
}

/* Checks whether the case's state still awaits an answer on whether the alert is true. */
static inline bool sw_case_waits(const struct sw_engine *e, const struct sw_case *c)
{
    return e->rules->workflow->state[c->state].waits;
}

/* The changes that the current input has made to one case. See record.c. */
struct sw_change {
    uint32_t index;
    uint32_t step;     /* the first new step since the row was last written, or SW_NONE */
    uint32_t evidence; /* the step whose data records the row, or SW_NONE */
    uint32_t row;      /* the row's position in the effects, or SW_NONE */
    bool is_due;       /* the row has to be written */
};

/* The recipients of a notice request:
 *
 *     NOTIFY_ALL      all the roles that the case's route notifies
 *     NOTIFY_CADRE    the person `to`
 *     NOTIFY_ROLE     the person `to`, and the others who hold the owner's role
 *     NOTIFY_AREA     the teams of the area `to`
 *     NOTIFY_PREVIOUS the people who were notified of the case before
 *     NOTIFY_NONE     no message: the case has reopened, and earlier recipients may answer again
 *     NOTIFY_ALERTED  the people who were alerted, except the person `to`
 */
enum sw_audience {
    NOTIFY_ALL,
    NOTIFY_CADRE,
    NOTIFY_ROLE,
    NOTIFY_AREA,
    NOTIFY_PREVIOUS,
    NOTIFY_NONE,
    NOTIFY_ALERTED
};

/* A request to notify people of a case. This stage queues it, and notify/ handles it. See
 * requests.c. */
struct sw_notice_request {
    uint32_t index;
    uint32_t rule; /* the cause to name in the message, or SW_NONE */
    uint32_t to;
    uint8_t kind;     /* enum sw_notice_kind */
    uint8_t whom;     /* enum sw_audience */
    bool by_time;     /* the cause was a new day or new rules, not an event */
    bool by_standard; /* the cause was a change of rules or parameter values */
    bool is_wrong;    /* a cause that an earlier message named has been retracted */
};

struct sw_act {
    enum sw_case_event event; /* one of the events that people may trigger */
    uint32_t by;              /* the cadre who acts */
    struct sw_str text;       /* the person's own words, which the step records */
    struct sw_str reason;     /* a reason in free text */
    uint8_t reason_digit;     /* a reason from the workflow's list; 0 for none */
    struct sw_str measure;    /* the name or label of a measure */
    bool is_vote;             /* an informant's opinion, as opposed to a finding or an action */
    bool is_bulk;             /* the answer was given for a range of cases, or for "all" */
    /* Compare-and-set: the action is refused unless the case matches these two. */
    struct sw_str if_state; /* comma-separated state names; empty for any state */
    int64_t if_step;        /* the case's number of steps; 0 for any */
};

/* The kinds of notice. */
enum sw_notice_kind {
    NOTICE_ALERT,
    NOTICE_RISE,
    NOTICE_CAUSE,
    NOTICE_WITHDRAWN,
    NOTICE_CORRECTED, /* an earlier message was wrong, but the case stays open */
    NOTICE_REMIND,
    NOTICE_ESCALATE,
    NOTICE_COPY,
    NOTICE_HANDOVER,
    NOTICE_ASK,      /* asks a person to take the next action */
    NOTICE_QUESTION, /* asks an informant whether the household can cope */
    NOTICE_ENDED,    /* the case was closed, or its household released: notify/endings.c */
    /* The remaining kinds are not about one case. */
    NOTICE_STORM,
    NOTICE_OWNERS,
    NOTICE_PHONES,
    NOTICE_FEED,
    NOTICE_WARNING,     /* is sent in quiet hours, too */
    NOTICE_CONFIRMATION /* confirms a reply to its sender: notify/confirmations.c */
};

/* ---- dry_run.c ---------------------------------------------------------------------------- */

/* Returns a copy of the engine on which events can be recorded for one household without changing
 * `e`. It copies the state of every subject, so it is meant for commands, not for each event. */
struct sw_engine *sw_dry_run_open(const struct sw_engine *e, uint32_t household);
/* Evaluates the household on the copy. Returns true if that would open a case or, where the open
 * case is released, start it again. */
bool sw_dry_run_opens_case(struct sw_engine *copy, uint32_t household);
/* Frees the copy. `household` is the one that was given to sw_dry_run_open(). */
void sw_dry_run_close(struct sw_engine *copy, uint32_t household);

/* ---- table.c ------------------------------------------------------------------------------ */

/* In memory a case is identified by its index, which never changes while the engine lives. People
 * and persisted rows identify it by its number. */

extern const struct sw_case_lookup sw_case_lookup;
extern const struct sw_persisted_table sw_case_table;

/* Creates an empty table of cases. */
struct sw_cases *sw_cases_new(void);
/* Frees the table of cases. */
void sw_cases_free(struct sw_cases *all);
/* Empties the table before cases are loaded from the database. Deletes no persisted row. */
void sw_cases_clear(struct sw_cases *all);
/* Saves the cases to a snapshot, or loads them into a new table. */
void sw_cases_walk(struct sw_walk *w, struct sw_cases *all);
/* Copies this stage's members from the county row if `is_load`, and else into the row. */
void sw_cases_county(struct sw_cases *all, struct sw_county_row *row, bool is_load);
/* Makes `number` the lowest number for new cases, so that a restore reuses no case number. */
void sw_cases_continue_at(struct sw_engine *e, uint32_t number);
/* Returns the number of cases, open or closed. Indexes run from 0 to that number minus one. */
uint32_t sw_case_count(const struct sw_engine *e);
/* Returns a case for reading. The pointer is valid until the next case is opened. */
const struct sw_case *sw_case_at(const struct sw_engine *e, uint32_t index);
/* Returns a case for changing and marks it dirty, so that its row is written when the input ends.
 * The pointer is valid until the next case is opened. */
struct sw_case *sw_case_edit(struct sw_engine *e, uint32_t index);
/* Returns the head of the case's list of notices, for notify/ to link to. The list is not
 * persisted, so the case is not marked dirty. */
uint32_t *sw_case_notice_list(struct sw_engine *e, uint32_t index);
/* Returns the number of the case with this index. */
uint32_t sw_case_number(const struct sw_engine *e, uint32_t index);
/* Returns the instant at which the case with this index was opened. */
sw_time sw_case_opened_at(const struct sw_engine *e, uint32_t index);
/* Returns the index of the case with this number, or SW_NONE if there is none. */
uint32_t sw_case_find(const struct sw_engine *e, int64_t number);
/* Returns the number of open cases. */
uint32_t sw_open_count(const struct sw_engine *e);
/* Returns the index of the i-th open case, oldest first. `i` must be below sw_open_count(). */
uint32_t sw_open_index(const struct sw_engine *e, uint32_t i);

/* ---- review.c ----------------------------------------------------------------------------- */

/* Evaluates a subject, and opens or updates its case according to the result. */
void sw_review(struct sw_engine *e, uint32_t subject, const struct sw_occasion *why);
/* Calls sw_review() with all rules for a subject whose due day has come. */
void sw_review_due(struct sw_engine *e, uint32_t subject);
/* Evaluates the areas that contain the household, for the rules that read `stream`. Rules with
 * `daily: true` are not evaluated now; their area becomes due tomorrow. */
void sw_review_around(struct sw_engine *e, uint32_t household, uint32_t stream,
                      enum sw_removal gone);

/* ---- cases.c ------------------------------------------------------------------------------ */

/* Opens, updates or ends the subject's case after an evaluation with the result `f`, and requests
 * the notices. */
void sw_case_follow(struct sw_engine *e, uint32_t subject, const struct sw_evaluation *f);
/* Records that the case has taken all counting hits into account, so that they are no longer new
 * causes. If `alert` is set, also records that people were alerted now, on the case's level. */
void sw_case_mark_notified(struct sw_engine *e, uint32_t index, bool alert);
/* Closes the case's task, if it has one. */
void sw_case_task_end(struct sw_engine *e, uint32_t index);
/* Checks whether any rule counts for the subject, other than rules that only create tasks. */
bool sw_has_causes(const struct sw_engine *e, uint32_t subject);
/* Closes an open case as of today and stops its clock. The caller sets its state and outcome. */
void sw_case_close(struct sw_engine *e, uint32_t index);
/* Makes a closed case open again. The caller sets its state. */
void sw_case_reopen(struct sw_engine *e, uint32_t index);
/* Adds a case to the list of open cases, and makes it its subject's open case. */
void sw_case_list(struct sw_engine *e, uint32_t index);
/* Converts the levels, state and outcome of every case from the ruleset `old`, by name. An open
 * case whose state no longer exists starts again like a new alert. */
void sw_case_carry(struct sw_engine *e, const struct sw_ruleset *old);
/* Appends a step by the engine to the case's record. The text is formatted as by printf(). */
void sw_step(struct sw_engine *e, uint32_t index, enum sw_step kind, const char *format, ...)
    SW_PRINTF(4, 5);
/* Appends a step to the case's record. `actor` and `text` are copied. */
void sw_step_by(struct sw_engine *e, uint32_t index, enum sw_step kind, struct sw_str actor,
                struct sw_str text);

/* ---- actions.c ---------------------------------------------------------------------------- */

/* Applies a person's action or vote to a case. Returns an empty string on success. Otherwise
 * returns the reason for the refusal, in Chinese, and records it as a step. */
struct sw_str sw_case_act(struct sw_engine *e, uint32_t index, const struct sw_act *a);
/* Checks whether the case was closed as "not true" today or yesterday, so that the person who
 * closed it may still correct that answer. */
bool sw_case_is_fresh(const struct sw_engine *e, const struct sw_case *c);
/* Checks whether the action lacks a reason or a measure that the workflow requires. */
bool sw_case_needs_detail(const struct sw_engine *e, uint32_t index, const struct sw_act *a);
/* Checks whether the cadre may trigger this event now, and whether that would have any effect. The
 * pages use it to choose their buttons. */
bool sw_case_offers(struct sw_engine *e, uint32_t index, uint32_t cadre, enum sw_case_event event);
/* Checks whether the measure addresses the category of one of the subject's causes. Returns true if
 * the subject has no cause. */
bool sw_measure_fits(struct sw_engine *e, uint32_t subject, const struct sw_workflow_measure *m);
/* Triggers a workflow event on the engine's behalf. The caller must know that the case's state
 * allows the event. */
void sw_case_by_engine(struct sw_engine *e, uint32_t index, enum sw_case_event event);
/* Like sw_case_by_engine(), but takes the transition's `last` state instead of `next`, because
 * there is no informant left to ask. */
void sw_case_to_last(struct sw_engine *e, uint32_t index, enum sw_case_event event);
/* Moves the case on when its state's time has run out. Returns false, and does nothing, if the
 * workflow has no such transition. */
bool sw_case_due(struct sw_engine *e, uint32_t index);
/* Applies a "case.act" event about case/NUMBER. An action that the workflow refuses is still
 * accepted as an input, and leaves a step. An unknown case, cadre or action, or a missing field, is
 * rejected. */
enum sw_verdict sw_case_act_apply(struct sw_engine *e, const struct sw_envelope *env);

/* ---- safeguards.c ------------------------------------------------------------------------- */

/* Returns true for orange and red: the highest level, and the next unless it is the lowest. */
bool sw_level_is_serious(const struct sw_engine *e, uint8_t level);
/* Returns true if the act is a "not true" for a range or "all" and the case is red. */
bool sw_is_bulk_denial(const struct sw_engine *e, uint32_t index, const struct sw_act *a);
/* Returns true if a "not true" from the cadre `by`, who has these roles, would end the case but
 * must be confirmed by a second person first. */
bool sw_needs_confirmation(const struct sw_engine *e, const struct sw_case *c, uint32_t by,
                           uint8_t roles);
/* Returns true if the event would release a household that is still orange or red. */
bool sw_needs_township(const struct sw_engine *e, const struct sw_case *c,
                       enum sw_case_event event);
/* Returns true if the case waits for a decision that only the township or county may take. */
bool sw_waits_for_township(const struct sw_engine *e, const struct sw_case *c);

/* ---- asking.c ----------------------------------------------------------------------------- */

/* Checks whether the case is in the state in which informants are asked before any visit. */
bool sw_case_is_asking(const struct sw_engine *e, const struct sw_case *c);
/* Checks whether the case is a household's newest, and was closed by the informants' votes or their
 * silence, without a visit. */
bool sw_case_ended_asking(const struct sw_engine *e, const struct sw_case *c);
/* Puts a case into `state`, reopening it if it was closed, and discards the answer that the
 * household can cope. */
void sw_case_resume(struct sw_engine *e, uint32_t index, uint8_t state);
/* Checks whether the subject's previous case already covered this hit, and its rule has no `again`
 * to raise it once more. */
bool sw_is_dealt_with(const struct sw_engine *e, const struct sw_case *c, const struct sw_hit *h);
/* Returns the number of "needs help" votes that the case's rules require before a visit, or 0 to
 * visit without asking. */
int32_t sw_ask_of(const struct sw_engine *e, const struct sw_case *c);
/* Like sw_ask_of(), but one required vote becomes two if an informant, or the previous case, has
 * found that the household can cope. */
int32_t sw_votes_needed(const struct sw_engine *e, uint32_t index);
/* Asks as many further informants as could decide the case. Decides it if the votes suffice or no
 * answer is awaited. */
void sw_case_ask(struct sw_engine *e, uint32_t index);
/* Marks all informants who have not answered as late, and calls sw_case_ask(). */
void sw_case_ask_others(struct sw_engine *e, uint32_t index);
/* Marks one informant as late because the question cannot be delivered, and calls sw_case_ask().
 * Does nothing unless that informant's answer is awaited. */
void sw_case_pass_over(struct sw_engine *e, uint32_t index, uint32_t cadre);
/* Records a vote, which may decide or reopen the case. Returns false if the action is not a valid
 * vote. */
bool sw_case_vote(struct sw_engine *e, uint32_t index, const struct sw_act *a);
/* Records that an informant who was asked about an area has named `n` households that need help.
 * The caller records an event for each of them. */
void sw_case_named(struct sw_engine *e, uint32_t index, uint32_t by, uint32_t n);
/* Returns the cadre's vote on the case, or NULL if the cadre was not asked. */
const struct sw_asked *sw_vote_of(const struct sw_case *c, uint32_t cadre);
/* Returns the subject's newest counting rule that has a `question` for residents, or SW_NONE. */
uint32_t sw_open_question(const struct sw_engine *e, uint32_t subject);
/* Clears the list of informants. With `keeps_answers`, removes only those whose answer is still
 * awaited. */
void sw_votes_clear(struct sw_engine *e, uint32_t index, bool keeps_answers);
/* Returns the number of informants with this vote. */
int32_t sw_vote_count(const struct sw_case *c, enum sw_vote said);

/* ---- clocks.c ----------------------------------------------------------------------------- */

/* Restarts the case's clock with a new deadline. If `due.at` is 0, the case has no deadline. */
void sw_clock_start(struct sw_engine *e, uint32_t index, struct sw_until due);
/* Returns the case's level. If the risk is gone, returns the level that people were last alerted
 * about, and at least 1. */
uint8_t sw_case_level(const struct sw_case *c);
/* Starts, keeps or stops the clock, as the workflow requires for the state that the case has just
 * entered. */
void sw_clock_follow(struct sw_engine *e, uint32_t index, uint8_t state_before);
/* Handles an answer that leaves the state unchanged. Restarts the state's full time if a rise of
 * level had shortened it, or if a further measure was logged. */
void sw_clock_met(struct sw_engine *e, uint32_t index, enum sw_case_event event);
/* Stops the clock and cancels the case's timer. */
void sw_clock_stop(struct sw_engine *e, uint32_t index);
/* Restarts the clock with the deadline that a new alert on the case's level would get now. */
void sw_clock_restart(struct sw_engine *e, uint32_t index);
/* Reschedules all running clocks after a change of rules. Deadlines move if the calendar differs
 * from `was`. */
void sw_clocks_rules(struct sw_engine *e, const struct sw_calendar *was);
/* Called when backfill ends. Starts the deadline of every open case, or its questions to
 * informants, since no messages were sent during backfill. */
void sw_clocks_end_backfill(struct sw_engine *e);
/* Pauses the clock until an instant, or with SW_TIME_NEVER until sw_clock_resume(). Returns false
 * if the clock is not running, is paused already, or `until` is not in the future. */
bool sw_clock_pause(struct sw_engine *e, uint32_t index, sw_time until);
/* Resumes a paused clock with as much time left as it had. Returns false if it was not paused. */
bool sw_clock_resume(struct sw_engine *e, uint32_t index);
/* Reports that a notice which states the deadline (an enum sw_notice_kind) was sent, or never will
 * be. Restarts the clock if it was waiting for that notice, and returns true if so. */
bool sw_clock_notice_sent(struct sw_engine *e, uint32_t index, uint8_t notice, bool sent);
/* Applies a "case.act" event that pauses or resumes the clock, or reminds the owner. `roles` is the
 * result of sw_case_roles() for the sender. Returns SW_ACCEPTED, or a refusal with its text in the
 * context. */
enum sw_refusal sw_clock_act(struct sw_engine *e, uint32_t index,
                             const struct sw_case_act_event *request, uint8_t roles);
/* Returns the case's deadline, or 0 if its clock is stopped or paused. */
sw_time sw_clock_due(const struct sw_case *c);
/* Checks whether the clock is running and has passed its deadline. */
bool sw_clock_is_late(const struct sw_case *c);
/* Checks whether the clock is paused until a message leaves, rather than until a date. */
bool sw_clock_is_held(const struct sw_case *c);
/* Ensures that an open case has a timer: if it has none, sets one for its next last day (see
 * clocks.c). */
void sw_clock_bound(struct sw_engine *e, uint32_t index);
/* Calls sw_clock_bound() for every open case, since backfill and version 0.2.0 set no last days. */
void sw_clocks_bound(struct sw_engine *e);
/* Returns the case's deadline; for a paused clock, the deadline it would have if it resumed now.
 * Returns 0 if there is none. */
sw_time sw_clock_end(const struct sw_engine *e, const struct sw_case *c);
/* Returns the time left or overdue as text for a message, such as "还剩3个工作日" or
 * "已超时限2小时". The text is static or in the engine's arena. */
struct sw_str sw_clock_left(struct sw_engine *e, uint32_t index);
/* Returns the instant of the case's timer, or SW_TIME_NEVER. */
sw_time sw_clock_wanted(const struct sw_engine *e, uint32_t index);
/* Handles the case's timer: reminds, escalates, ends a pause or moves the case on. `is_withheld`
 * means that a storm or silence holds the case's first message; the end of a pause and a last day
 * then send no message. */
void sw_clock_fire(struct sw_engine *e, uint32_t index, bool is_withheld);
/* Returns when the case's clock next notifies a person, or SW_TIME_NEVER if there is no person to
 * notify. */
sw_time sw_clock_next_notice(const struct sw_engine *e, uint32_t index);

/* ---- deadline.c --------------------------------------------------------------------------- */

/* Returns the deadline of a case about the subject that enters `state` on `level` at the instant
 * `from`. In a state that has the alert's deadline, a cause with a shorter deadline of its own
 * takes precedence. If `rule` is not NULL, *rule is set to that cause, or to SW_NONE. */
struct sw_until sw_case_deadline(const struct sw_engine *e, uint32_t subject, uint8_t state,
                                 uint8_t level, sw_time from, uint32_t *rule);
/* Returns the nearest deadline, counted from now, among the subject's new causes that have their
 * own, and sets *rule to that cause. Its `at` is 0 if there is none. */
struct sw_until sw_news_deadline(const struct sw_engine *e, uint32_t subject, uint32_t *rule);
/* Returns the wording of the deadline for an alert on `level`: the level's, or that of a cause with
 * a shorter deadline. */
struct sw_str sw_deadline_text(const struct sw_engine *e, uint32_t subject, uint8_t level);

/* ---- corrections.c ------------------------------------------------------------------------ */

/* Updates a case after one of its causes was retracted. Withdraws the case if no other cause
 * supports it and its state allows that. Otherwise corrects its level and deadline. Requests the
 * notices in either case. */
void sw_case_correct(struct sw_engine *e, uint32_t index, enum sw_removal gone);
/* Forgets that people were alerted, after they have been notified of a withdrawal. If the risk
 * returns, it is then a new alert rather than a repeat. */
void sw_case_forget_notified(struct sw_engine *e, uint32_t index);
/* Checks whether the case was closed as withdrawn, because its causes were retracted. */
bool sw_case_is_withdrawn(const struct sw_case *c);
/* Returns the subject's newest case if it was withdrawn and should be reopened instead of opening a
 * new one, and else SW_NONE. */
uint32_t sw_case_withdrawn(const struct sw_engine *e, uint32_t subject);
/* Reopens a closed case in the workflow's first state, without outcome or deadline. */
void sw_case_revive(struct sw_engine *e, uint32_t index);

/* ---- record.c ----------------------------------------------------------------------------- */

/* Marks the case as changed, so that its row is written once the current piece of work is done. */
void sw_case_changed(struct sw_engine *e, uint32_t index);
/* Returns the current input's record of changes to the case, creating it if necessary, and marks
 * the case dirty. The pointer is valid until another case changes. */
struct sw_change *sw_change_of(struct sw_engine *e, uint32_t index);
/* Updates the case's owner and score, and writes its row to the effects. Attaches the row's digest
 * and the evidence to one of the case's new steps. */
void sw_case_write(struct sw_engine *e, struct sw_change *c);
/* Calls sw_case_write() for every case that has changed since its row was last written. */
void sw_cases_write(struct sw_engine *e);
/* Receives the final row of a changed case, and the step that records that row. */
typedef void sw_case_publish_fn(struct sw_engine *e, uint32_t index, const struct sw_step_row *step,
                                const struct sw_case_row *row);
/* Ends the input: calls `publish` once for each case whose row was written, and forgets the list of
 * changed cases. */
void sw_cases_publish(struct sw_engine *e, sw_case_publish_fn *publish);

/* ---- requests.c --------------------------------------------------------------------------- */

/* Queues a request to notify people of the case as it is now. `to` is a cadre, an area or SW_NONE,
 * depending on `whom`. */
void sw_case_request_notice(struct sw_engine *e, uint32_t index, enum sw_notice_kind kind,
                            enum sw_audience whom, uint32_t to);
/* Returns a notice request for the case, with its main cause and the default recipients, without
 * queueing it. */
struct sw_notice_request sw_notice_request_for(const struct sw_engine *e, uint32_t index,
                                               enum sw_notice_kind kind);
/* Returns the i-th queued notice request, or NULL if there are not that many. The pointer is valid
 * until the next request is queued. */
const struct sw_notice_request *sw_notice_request_at(const struct sw_engine *e, uint32_t i);
/* Empties the queue of notice requests, after notify/ has handled them. */
void sw_notice_requests_clear(struct sw_engine *e);

/* ---- basis.c ------------------------------------------------------------------------------ */

/* Returns the versions of the rules and parameters, and the area's overrides that the subject's
 * causes read, such as "规则集 2026.1，参数第7版，青山镇 灾损线=1（…）". The text is in the
 * engine's arena. */
struct sw_str sw_versions_of(struct sw_engine *e, uint32_t subject);

/* ---- missed.c ----------------------------------------------------------------------------- */

/* Checks the fact `monitored` after a household's facts have changed. Records a missed household if
 * the fact has become true without a case in the last year. `is_new` means that the household was
 * just registered, which is never a miss. */
void sw_check_missed(struct sw_engine *e, uint32_t household, bool is_new);

/* ---- moves.c ------------------------------------------------------------------------------ */

/* Updates subjects, cases and the surrounding areas after a person or household has moved, or two
 * households have merged. */
void sw_follow_moves(struct sw_engine *e, const struct sw_changed *c);
/* Follows a retraction in the stream `also`, which may be NULL. If registered facts were retracted,
 * the household's area and owner may change. Call it before the household is evaluated. */
void sw_follow_retraction(struct sw_engine *e, uint32_t household, const struct sw_stream *also);
/* Updates parameters, due days and open cases after an area's code, name or parent has changed. */
void sw_follow_recode(struct sw_engine *e, uint32_t area);

#endif
