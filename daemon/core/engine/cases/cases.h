/* cases.h - the third stage of the engine: a case is opened when a subject's level rises, and is
 * followed until it is closed. */
#ifndef ENGINE_CASES_H
#define ENGINE_CASES_H

#include "core/engine/cases/deadlines/duties.h"
#include "core/engine/cases/deadlines/first_alert.h"
#include "core/engine/cases/owners/owner.h"
#include "core/engine/evaluate/evaluate.h"
#include "core/engine/notify/tracking/delivery_status.h"
#include "core/rules/workflow/steps.h"
#include "core/rules/workflow/workflow.h"

enum { FIRST_CASE = 100, DUE_PER_TICK = 500 };
/* A tick also stops evaluating, firing timers or sending once that has added this many steps,
 * because writing cases and messages costs far more than the rest. */
enum { STEPS_PER_TICK = 150 };

/* What all duties of a case have in common. See clocks.c. */
struct sw_clock {
    sw_time paused, until; /* the start and end of a person's pause; both 0 without one */
    /* The area to whose team the overdue case was last escalated, or SW_NONE. */
    uint32_t escalated_to;
    bool late; /* a step has recorded that the case is overdue */
};

/* The time until a deadline or, if that is over, since it, in the unit in which it was set. */
struct sw_time_left {
    int64_t count;
    enum { LEFT_HOURS, LEFT_DAYS, LEFT_WORKING_HOURS, LEFT_WORKING_DAYS } unit;
    bool is_over;
};

/* The finding of a visit: whether the alert was true. */
enum sw_visit_finding { VERDICT_NONE, VERDICT_TRUE, VERDICT_FALSE };

/* An informant's answer to the question whether a household can cope. VOTE_NONE means that the
 * answer is still awaited. VOTE_LATE means that the case no longer waits for it, but the
 * informant may still answer. */
enum sw_vote { VOTE_NONE, VOTE_LATE, VOTE_NEEDY, VOTE_COPES, VOTE_UNSURE };

/* The number of days after a case has closed during which an informant's vote still counts. */
enum { VOTE_DAYS = 14 };

struct sw_asked {
    /* the informant who was asked whether the household can cope, or SW_NONE if this slot is
     * empty */
    uint32_t cadre;
    uint8_t answer; /* the informant's answer, an enum sw_vote */
    uint8_t pad[3];
};

/* What one person has proposed in a case, and others have yet to agree to. */
enum sw_case_proposal { PROPOSAL_NONE, PROPOSAL_DENIAL, PROPOSAL_ENTRY, PROPOSAL_RELEASE };

/* What has taken a cause from a case that stays open: a retracted or replaced record, a change of
 * rules, or a new record such as a refund. */
enum sw_correction { CORRECTION_NONE, CORRECTION_RECORD, CORRECTION_RULES, CORRECTION_RESOLVED };

/* Why a case exists. */
enum sw_case_kind {
    CASE_ALERT,
    CASE_ROUTINE, /* the household is monitored */
    CASE_EXIT     /* it was routine until its exit was proposed */
};

struct sw_case {
    sw_time opened;
    sw_time due;  /* the result of sw_case_due(); only sw_clock_update() sets it */
    sw_time wake; /* when the case's timer fires next, or SW_TIME_NEVER */
    /* When the public notice of the newest entry or exit began and ends; 0 without one. */
    sw_time posted_at, posted_until;
    struct sw_duty duty[DUTY_KINDS]; /* a closed case keeps them, in case it is reopened */
    sw_time need_at;                 /* when a visit last found need, or 0 */
    sw_time help_due; /* the deadline that a measure has met, in case it is retracted; or 0 */
    struct sw_clock clock;
    struct sw_first_alert first_alert;
    /* The subject's score when the case's row or points were last written to the database. */
    double score;
    sw_time news_at; /* when the case last had news */
    /* If that was only one large cost, the key of its event, else 0. */
    uint64_t cost_event;
    uint32_t number; /* the number by which people refer to the case; ascending */
    uint32_t subject;
    uint32_t cause; /* the rule of its gravest news, or SW_NONE; read it with sw_case_cause() */
    uint32_t owner; /* the responsible cadre, or SW_NONE */
    /* The cadre who handles the case today: its owner, or a stand-in while the owner is absent. It
     * is SW_NONE if the case has no owner. */
    uint32_t acting;
    /* When people were last alerted about the case or a rise of its level; 0 if they never were, or
     * if the alert was withdrawn. */
    sw_time alerted_at;
    /* The cadre who was last notified of being in charge of the case, or SW_NONE. If `acting`
     * differs, a handover message is due. */
    uint32_t notified;
    uint32_t notices; /* the index of the case's first notice, or SW_NONE */
    uint32_t steps;   /* the number of steps in the case's record */
    uint32_t earlier; /* the subject's previous case if it closed within a year, or SW_NONE */
    /* The cadre who made the case's last proposal, and those who have given the approvals of the
     * present one, by sw_workflow_state.approval. Each may be SW_NONE. */
    uint32_t proposer, approver[WORKFLOW_APPROVALS];
    uint32_t checked_by; /* the cadre who checked the assets for the last entry, or SW_NONE */
    uint32_t moved_by;   /* the cadre who last moved or merged the household, or SW_NONE */
    uint32_t verdict_by;
    int32_t seen_points; /* the weighted score, in hundredths, when a visit last gave its finding */
    /* The cadre who was asked to complete an answer with a reason or a measure of help, or
     * SW_NONE. */
    uint32_t asked_of;
    /* The day on which the household was declared out of risk or the case ended. It is SW_DAY_NEVER
     * before that, and for a case that was withdrawn. */
    sw_day cleared;
    sw_day closed;
    /* The last day allowed for the entry procedure, and the last day of a public notice. Each is
     * SW_DAY_NEVER unless the case is in that procedure or notice. */
    sw_day entry_due, notice_ends;
    /* `state` and `outcome` are indexes into the workflow's states and outcomes. `level` is the
     * subject's alert level, and `alerted_level` is the level that people were last alerted
     * about. */
    uint8_t state, outcome, level, alerted_level;
    /* `reason` is the number of the reason given for the last answer, in the workflow's list.
     * `verdict` is an enum sw_visit_finding. `checks` counts the follow-up checks passed since the
     * household was declared out of risk. */
    uint8_t reason, verdict, checks;
    /* The last answer on this case (an enum sw_case_event). The cadre `asked_of`, if any, was asked
     * to confirm it, or to complete it with a reason or a measure of help. */
    uint8_t asked;
    uint8_t proposal; /* an enum sw_case_proposal */
    uint8_t kind;     /* an enum sw_case_kind */
    /* True while a task is open to find out where the case's ended household has gone. */
    bool has_task;
    /* The highest level at which a visit has been owed, or 0 once the household has been declared
     * out of risk. No data lowers it. See sw_case_gravity(). */
    uint8_t peak_level;
    uint8_t correction; /* the last enum sw_correction since the case's last alert */
    /* `route` is the index of the entry in people.yaml that says which roles own the case and are
     * notified of it. `role` is the index of the owner's role in that file. */
    uint8_t route, role;
    /* An enum sw_subject_kind: the lowest administrative level whose roles may own the case. It is
     * raised when the case is passed up, or its state needs a higher role. */
    uint8_t nearest;
    /* True once the engine has tried to find an owner for the case, even if it found none. */
    bool is_assigned;
    bool has_objection; /* a STEP_OBJECTION about the notice awaits its STEP_OBJECTION_CLOSED */
    bool heard_late;    /* an objection that came after the notice has been dealt with */
    /* The informants who were asked whether the household can cope, in order, with their
     * answers. */
    struct sw_asked vote[ASKED_MAX];
    /* 1 plus the case's position in the list of cases that the current input has changed, or 0 if
     * it is not in that list. */
    uint32_t change;
};

/* Returns the role of people.yaml with this index. */
static inline const struct sw_role *sw_role_at(const struct sw_engine *e, uint8_t role)
{
    return &e->rules->routing.role[role];
}

/* Returns the case's route: the entry of people.yaml that says which roles own the case and which
 * are notified of it. */
static inline const struct sw_route *sw_route_of(const struct sw_engine *e, const struct sw_case *c)
{
    return &e->rules->routing.route[c->route];
}

/* Returns the level that decides who may end the case: its present level, or a higher one at which
 * it has asked for a visit. */
static inline uint8_t sw_case_gravity(const struct sw_case *c)
{
    return c->peak_level > c->level ? c->peak_level : c->level;
}

/* Checks whether the case's state still awaits an answer on whether the alert is true. */
static inline bool sw_case_waits(const struct sw_engine *e, const struct sw_case *c)
{
    return e->rules->workflow->state[c->state].waits;
}

/* Checks whether the case has had a finding, and owes a visit for a later alert. */
static inline bool sw_case_has_new_alert(const struct sw_engine *e, const struct sw_case *c)
{
    return !sw_case_waits(e, c) && sw_visit_owed_since(c) != 0;
}

/* Checks whether a person has yet to say if the case's first alert, or a later one, is true. */
static inline bool sw_case_is_unanswered(const struct sw_engine *e, const struct sw_case *c)
{
    return sw_case_waits(e, c) || sw_case_has_new_alert(e, c);
}

/* Checks whether people have closed the case because its records are wrong. */
static inline bool sw_case_is_denied(const struct sw_case *c)
{
    return c->closed != SW_DAY_NEVER && c->outcome == OUTCOME_WRONG_RECORD;
}

/* Checks whether a hit no longer counts because this case was closed as "wrong record". */
static inline bool sw_case_denied_hit(const struct sw_case *c, const struct sw_hit *h)
{
    return h->state == HIT_DENIED && h->ended == c->closed && sw_case_is_denied(c);
}

/* Returns the rule that texts, lists and papers name as the cause of a case, or SW_NONE. That is
 * the one stored with its news or, if that has ended in an open case, the gravest that is left. */
uint32_t sw_case_cause(const struct sw_engine *e, uint32_t index);

/* The bookkeeping for a case that the current input has changed: where its new steps and its
 * database row are among the results to be stored. See record.c. */
struct sw_change {
    uint32_t index;
    /* The index, among the steps that the current input has produced, of the first one added to
     * this case since its database row was last written; SW_NONE if there is none. */
    uint32_t step;
    /* The index, among the steps that the current input has produced, of the one that stores this
     * case's state and the data behind its alert; SW_NONE if there is none yet. */
    uint32_t evidence;
    /* The index of this case's database row among the case rows that the current input has
     * produced, or SW_NONE if it is not written yet. */
    uint32_t row;
    bool is_due;          /* true if the case has changed since its database row was last written */
    bool has_new_grounds; /* true if an evaluation has changed the case's level or causes */
    bool has_merged;      /* true if its household has absorbed another, or has been absorbed */
    /* The news for other systems: the case has had an alert, has been corrected, or has ended. */
    bool is_alert, is_correction, is_ending;
    /* The last transition that a person caused, or NULL, and the reason that the person gave. */
    const struct sw_workflow_move *move;
    struct sw_str reason;
    uint32_t by;      /* that person */
    bool is_help;     /* that transition recorded help */
    bool is_declined; /* it turned down the household's entry into monitoring */
    bool is_exit;     /* it completed the exit from monitoring */
};

/* The recipients of a notice request:
 *
 *     NOTIFY_ALL       all the roles that the case's route notifies
 *     NOTIFY_CADRE     the person `to`
 *     NOTIFY_UNAWARE   the person `to`, unless an unsent alert will give the same news
 *     NOTIFY_ROLE      the person `to`, and the others who hold the owner's role
 *     NOTIFY_AREA      the teams of the area `to`
 *     NOTIFY_PREVIOUS  the people who were notified of the case before
 *     NOTIFY_NONE      no message: the case has reopened, and earlier recipients may answer again
 *     NOTIFY_ALERTED   the people who were alerted, except the person `to`
 *     NOTIFY_WITNESS   the person `to`, of what the person `by` has done
 */
enum sw_audience {
    NOTIFY_ALL,
    NOTIFY_CADRE,
    NOTIFY_UNAWARE,
    NOTIFY_ROLE,
    NOTIFY_AREA,
    NOTIFY_PREVIOUS,
    NOTIFY_NONE,
    NOTIFY_ALERTED,
    NOTIFY_WITNESS
};

/* A request to notify people of a case. This stage queues it, and notify/ handles it. See
 * requests.c. */
struct sw_notice_request {
    uint32_t index;
    /* The rule to name in the message as the reason for the alert, or SW_NONE. */
    uint32_t rule;
    uint32_t to;
    /* For NOTIFY_WITNESS, who has acted, and with which enum sw_case_event. CASE_EVENTS means that
     * the case was given to another owner. */
    uint32_t by;
    uint8_t event;
    uint8_t kind; /* what the message is about, an enum sw_notice_kind */
    uint8_t whom; /* the group of people to notify, an enum sw_audience */
    /* True if the case changed because of a new day or new rules, and not because of an event. */
    bool by_time;
    /* True if the rule to be named in the message began to hold because the rules or parameter
     * values changed, and not the subject's situation. */
    bool by_standard;
    /* True if an earlier message named a reason for the alert that has since been retracted. */
    bool is_wrong;
};

struct sw_act {
    /* The action to take, as one of the workflow events that people may trigger. */
    enum sw_case_event event;
    uint32_t by; /* the cadre who takes this action on the case */
    /* the words with which the person gave this action on the case; they are recorded in a step */
    struct sw_str text;
    struct sw_str reason; /* the reason that the person gave for the action, as free text */
    /* The number of the reason that the person chose from the workflow's list, or 0 for none. */
    uint8_t reason_digit;
    /* The name or label of the measure of help that the person reports, or empty. */
    struct sw_str measure;
    struct sw_str provider; /* who provided the measure; empty for its usual provider */
    int64_t amount;         /* the measure's value in fen, or 0 */
    sw_day delivered;       /* when the measure reached the household; 0 for today */
    /* The chosen category of monitored households: its name, or the beginning of its label. */
    struct sw_str category;
    /* True if this action on a case is an informant's vote, and not the result of a visit or a
     * decision on the case. */
    bool is_vote;
    /* True if one reply gave this answer for a range of case numbers. */
    bool is_bulk;
    /* True if the action is the finding of a visit that the household's history already has. */
    bool is_visit_recorded;
    /* A precondition: the action is refused unless the case is in one of these comma-separated
     * workflow states. An empty string allows any state. */
    struct sw_str if_state;
    /* A precondition: the action is refused unless the case has exactly this many steps. 0 allows
     * any number. */
    int64_t if_step;
};

/* The kinds of notice. */
enum sw_notice_kind {
    NOTICE_ALERT,
    NOTICE_RISE,
    NOTICE_CAUSE,
    NOTICE_WITHDRAWN,
    /* a notice that an earlier message about the case was wrong, although the case stays open */
    NOTICE_CORRECTED,
    NOTICE_REMIND,
    NOTICE_ESCALATE,
    NOTICE_COPY,
    NOTICE_HANDOVER,
    NOTICE_ASK,      /* a notice that asks a person to take the next action on a case */
    NOTICE_QUESTION, /* a notice that asks an informant whether the household can cope */
    /* A notice that gives cadre and team the name and cause of a yellow case, while informants are
     * asked whether it needs a visit. */
    NOTICE_ADVISORY,
    /* A notice that the case was closed, or that its household was declared out of risk. */
    NOTICE_ENDED,
    /* A notice that reports a storm. This kind of notice and all later ones in the enum are not
     * about a single case. */
    NOTICE_STORM,
    NOTICE_WITNESS, /* see notify/kinds/witnesses.c */
    NOTICE_OWNERS,
    NOTICE_APPLICATIONS, /* asks a cadre to speak to a family whose application was closed */
    NOTICE_FEED,
    NOTICE_REVIEWS,      /* the daily reminder of review items */
    NOTICE_REVIEW_ENDED, /* to the author of a proposal that was declined or has expired */
    NOTICE_RESTORED,     /* to all staff, about the hours that a restore has lost */
    /* A notice that alerts the county to a hazard warning. It is sent even during the quiet
     * hours. */
    NOTICE_WARNING,
    NOTICE_EMERGENCY, /* to officers, at any hour: an emergency has raised no alert */
    /* A notice that confirms to a cadre that an answer has arrived; see
       notify/kinds/confirmations.c. */
    NOTICE_CONFIRMATION
};

/* ---- dry_run.c ---------------------------------------------------------------------------- */

/* Returns a copy of the engine on which events can be recorded for one household. It borrows the
 * state of `e`, which must not be used until sw_dry_run_close() has put that state back. */
struct sw_engine *sw_dry_run_open(const struct sw_engine *e, uint32_t household);
/* Evaluates the household on a copy of the engine from sw_dry_run_open(). Returns true if the
 * result would open a case, or restart an open case whose household had been declared out of
 * risk. `read_new` is as in struct sw_occasion. */
bool sw_dry_run_opens_case(struct sw_engine *copy, uint32_t household,
                           const struct sw_rule_set *read_new);
/* Frees the copy. `household` is the one that was given to sw_dry_run_open(). */
void sw_dry_run_close(struct sw_engine *copy, uint32_t household);

/* ---- table.c ------------------------------------------------------------------------------ */

/* The functions that convert between a case's index and its number. In memory a case is identified
 * by its index, which never changes while the engine lives. People and the database identify it by
 * its number. */

extern const struct sw_case_lookup sw_case_lookup;
extern const struct sw_persisted_table sw_case_table, sw_case_score_table, sw_duty_table;

/* Creates an empty table of cases. */
struct sw_cases *sw_cases_new(void);
/* Frees the table of cases. */
void sw_cases_free(struct sw_cases *all);
/* Empties the in-memory table of cases before they are loaded from the database. Deletes no
 * database row. */
void sw_cases_clear(struct sw_cases *all);
/* Saves the cases to a snapshot, or loads them into a new table. */
void sw_cases_walk(struct sw_walk *w, struct sw_cases *all);
/* Copies the lowest next case number and the time of the next handover messages between `all` and
 * the database row of county-wide state: from the row if `is_load` is set, and else into it. */
void sw_cases_county(struct sw_cases *all, struct sw_county_row *row, bool is_load);
/* Makes `number` the lowest number for new cases, so that a restore reuses no case number. */
void sw_cases_continue_at(struct sw_engine *e, uint32_t number);
/* Returns the number of cases, open or closed. Indexes run from 0 to that number minus one. */
uint32_t sw_case_count(const struct sw_engine *e);
/* Returns a case for reading. The pointer is valid until the next case is opened. */
const struct sw_case *sw_case_at(const struct sw_engine *e, uint32_t index);
/* Returns a pointer to the head of the case's linked list of notices, so that notify/ can change
 * the list. The head is not stored in the database, so the case is not marked for saving. */
uint32_t *sw_case_notice_list(struct sw_engine *e, uint32_t index);
/* Returns the number of the case with this index. */
uint32_t sw_case_number(const struct sw_engine *e, uint32_t index);
/* Returns the index of the case with this number, or SW_NONE if there is none. */
uint32_t sw_case_find(const struct sw_engine *e, int64_t number);
/* Returns the number of open cases. */
uint32_t sw_open_count(const struct sw_engine *e);
/* Returns the index of the i-th open case, oldest first. `i` must be below sw_open_count(). */
uint32_t sw_open_index(const struct sw_engine *e, uint32_t i);
/* Checks whether the case is orange or red, by sw_case_gravity(). Only people end such a case. */
bool sw_case_is_serious(const struct sw_engine *e, const struct sw_case *c);
/* Checks whether the subject has an open case that is serious. */
bool sw_has_serious_case(const struct sw_engine *e, uint32_t subject);

/* ---- first_alert.c --------------------------------------------------------------------------- */

/* Checks whether a notice of this kind brings new trouble to the attention of its receiver. */
static inline bool sw_is_alert(uint8_t kind)
{
    return kind == NOTICE_ALERT || kind == NOTICE_RISE || kind == NOTICE_CAUSE ||
           kind == NOTICE_QUESTION || kind == NOTICE_ADVISORY;
}

/* Records the delivery status of a message about the case, which was created at `made`. `phone` is
 * an id in the register's texts, or SW_NONE for a webhook. */
void sw_first_alert_note_status(struct sw_engine *e, uint32_t index, uint32_t phone, sw_time made,
                                enum sw_delivery_status status);

/* ---- updates.c ---------------------------------------------------------------------------- */

/* Chooses the route again, by the present level and causes of the case. */
void sw_case_choose_route(struct sw_engine *e, uint32_t index);
/* Records which cadre knows of being in charge. With SW_NONE, a handover message is due again. */
void sw_case_note_informed(struct sw_engine *e, uint32_t index, uint32_t cadre);
/* Records the last alert that people got. Level and time are 0 if they got none. */
void sw_case_note_alert(struct sw_engine *e, uint32_t index, uint8_t level, sw_time at);
/* Records that a cadre was asked to confirm or complete an answer, an enum sw_case_event. */
void sw_case_note_incomplete_answer(struct sw_engine *e, uint32_t index, uint32_t cadre,
                                    uint8_t event);

/* ---- assess.c ----------------------------------------------------------------------------- */

/* Evaluates a subject, and opens or updates its case according to the result. */
void sw_assess(struct sw_engine *e, uint32_t subject, const struct sw_occasion *why);
/* Evaluates all rules for a subject whose scheduled day of evaluation has come, and opens or
 * updates its case. */
void sw_assess_due(struct sw_engine *e, uint32_t subject);
/* Evaluates the areas that contain the household, for the rules that read events of the type
 * `stream`, and updates their cases. */
void sw_assess_around(struct sw_engine *e, uint32_t household, uint32_t stream,
                      enum sw_removal gone);

/* ---- alerts.c -------------------------------------------------------------------------------- */

/* Evaluates a household whose application was accepted, and alerts its cadre without asking
 * informants, even if an earlier case covered the same causes. The evaluation must leave the
 * household with a level. Returns the index of its open case. */
uint32_t sw_case_order_visit(struct sw_engine *e, uint32_t household);

/* ---- cases.c ------------------------------------------------------------------------------ */

/* Marks all hits that are in effect for the case's subject as known, so that they raise no further
 * alert. If `alert` is set, also records that people were alerted now, on the case's level. */
void sw_case_mark_notified(struct sw_engine *e, uint32_t index, bool alert);
/* Checks whether any rule currently holds for the subject, other than rules that only create
 * tasks. */
bool sw_has_causes(const struct sw_engine *e, uint32_t subject);
/* Closes an open case as of today and stops its clock. The caller sets its state and outcome. */
void sw_case_close(struct sw_engine *e, uint32_t index);

/* ---- new_rules.c -------------------------------------------------------------------------- */

/* Adapts every case to a new ruleset: its levels, workflow state and outcome, which are indexes
 * into the previous ruleset `old`, are looked up again by name. */
void sw_case_carry(struct sw_engine *e, const struct sw_ruleset *old);

/* ---- actions.c ---------------------------------------------------------------------------- */

/* Applies a person's action or vote to a case. Returns an empty string on success. Otherwise
 * returns the reason for the refusal, in Chinese, and records it as a step. */
struct sw_str sw_case_act(struct sw_engine *e, uint32_t index, const struct sw_act *a);
/* Records a measure that the household's history already has, and moves the case if the measure
 * fits its causes. a->by may be SW_NONE. Unless `is_seconded`, it counts as one person's word. */
void sw_case_take_help(struct sw_engine *e, uint32_t index, const struct sw_act *a,
                       bool is_seconded);
/* Checks whether the case was closed as "not true" today or yesterday, so that the person who
 * closed it may still correct that answer. */
bool sw_case_is_fresh(const struct sw_engine *e, const struct sw_case *c);
/* Checks whether a person's action on a case lacks a reason or a measure of help that the workflow
 * requires for it. */
bool sw_case_needs_detail(const struct sw_engine *e, uint32_t index, const struct sw_act *a);
/* Checks whether the cadre may take the action `event` on the case now, and whether it would have
 * any effect. The workbench uses this to choose which buttons to show. */
bool sw_case_offers(struct sw_engine *e, uint32_t index, uint32_t cadre, enum sw_case_event event);
/* Triggers a workflow event on the engine's behalf. The caller must know that the case's state
 * allows the event. */
void sw_case_by_engine(struct sw_engine *e, uint32_t index, enum sw_case_event event);
/* Applies a "case.act" event about case/NUMBER. An action that the workflow refuses is still
 * accepted as an input, and leaves a step. An unknown case, cadre or action, or a missing field, is
 * rejected. */
enum sw_verdict sw_case_act_apply(struct sw_engine *e, const struct sw_envelope *env);

/* ---- safeguards.c ------------------------------------------------------------------------- */

/* Checks whether the action answers "not true" on a red case as part of one reply for many cases.
 * Such an answer must be refused. */
bool sw_is_bulk_denial(const struct sw_engine *e, uint32_t index, const struct sw_act *a);

/* ---- asking.c ----------------------------------------------------------------------------- */

/* Checks whether the case is in the state in which informants are asked before any visit. */
bool sw_case_is_asking(const struct sw_engine *e, const struct sw_case *c);
/* Checks whether the case is a household's newest, and was closed by the informants' votes or their
 * silence, without a visit. */
bool sw_case_ended_asking(const struct sw_engine *e, const struct sw_case *c);
/* Puts a case into `state`, reopening it if it was closed, and discards the answer that the
 * household can cope. */
void sw_case_resume(struct sw_engine *e, uint32_t index, uint8_t state);
/* Checks whether the hit needs no new attention because the subject's previous case covered it.
 * That is so if the hit began before that case closed, and its rule has no `again` setting, which
 * would let it raise repeated alerts. */
bool sw_is_dealt_with(const struct sw_engine *e, const struct sw_case *c, const struct sw_hit *h);
/* Returns how many informants must vote "needs help" before the household is visited, by the case's
 * rules and the voting policy. Returns 0 if it is visited without asking. */
int32_t sw_votes_needed(const struct sw_engine *e, const struct sw_case *c);
/* Stops waiting for one informant, to whom the question cannot be delivered, which may
 * decide the case. Does nothing unless that informant's answer is awaited. */
void sw_case_pass_over(struct sw_engine *e, uint32_t index, uint32_t cadre);
/* Records that an informant who was asked about an area has named `n` households that need help.
 * The caller records an event for each of them. */
void sw_case_named(struct sw_engine *e, uint32_t index, uint32_t by, uint32_t n);
/* Returns the cadre's vote on the case, or NULL if the cadre was not asked. */
const struct sw_asked *sw_vote_of(const struct sw_case *c, uint32_t cadre);
/* Returns the rule with a `question` for residents that most recently began to hold for the
 * subject, or SW_NONE if no such rule holds. */
uint32_t sw_open_question(const struct sw_engine *e, uint32_t subject);
/* Checks whether every cause of the subject is a rule with a `question`. */
bool sw_has_only_questions(const struct sw_engine *e, uint32_t subject);
/* Returns the smallest `again.visit_after` of the questions that an area's case asks. */
int32_t sw_days_without_revisit(const struct sw_engine *e, uint32_t index);
/* Checks whether a household that was named in the area's case `index` needs no visit, because a
 * recent one found it coping. If so, records the naming in the case of that visit. */
bool sw_case_spare_visit(struct sw_engine *e, uint32_t index, uint32_t household);
/* Checks whether people have been asked to name households for this open case of an area. */
bool sw_case_wants_names(const struct sw_engine *e, const struct sw_case *c);
/* Checks whether the cadre was asked to name an area's households, or is responsible for an area
 * about which others were asked. */
bool sw_may_name_households(const struct sw_engine *e, uint32_t index, uint32_t cadre);
/* Returns the number of informants with this vote. */
int32_t sw_vote_count(const struct sw_case *c, enum sw_vote said);

/* ---- clocks.c ----------------------------------------------------------------------------- */

/* Returns the case's level. If the risk is gone, returns the highest level of its visits and its
 * last alert, and at least 1. */
uint8_t sw_case_level(const struct sw_case *c);
/* Updates the open cases after a change of rules, which may bring other stages or holidays. */
void sw_clocks_follow_rules(struct sw_engine *e);
/* Starts the deadline of every open case, or its questions to informants, when backfill ends.
 * Neither could start earlier, since no messages are sent during backfill. Unanswered cases get
 * their alerts, and each call starts only the next few cases. */
void sw_clocks_end_backfill(struct sw_engine *e);
/* Pauses all duties of the case until an instant. Returns false if the case has no deadline, is
 * paused already or is on public notice, or if `until` is not in the future. */
bool sw_clock_pause(struct sw_engine *e, uint32_t index, sw_time until);
/* Returns the case's deadline, or 0 if it has none or is paused. */
sw_time sw_clock_due(const struct sw_case *c);
/* Checks whether the case is overdue: the countdown to its deadline is running, and the deadline
 * has passed. */
bool sw_clock_is_late(const struct sw_case *c);
/* Checks whether any present duty of the case has had a reminder or an escalation. */
bool sw_clock_has_reminded(const struct sw_case *c);
/* Measures the time until or since the case's deadline. */
struct sw_time_left sw_clock_time_left(const struct sw_engine *e, const struct sw_case *c);
/* Returns the time until or since the case's deadline as text for a message, such as
 * "还剩3个工作日" (3 working days left) or "已超时限2小时" (2 hours overdue). The text is static or
 * in the engine's arena. */
struct sw_str sw_clock_left(struct sw_engine *e, uint32_t index);
/* Returns when sw_clock_fire() is next due for the case, for example to send a reminder, or
 * SW_TIME_NEVER. */
sw_time sw_clock_wanted(const struct sw_engine *e, uint32_t index);
/* Handles the case's timer: reminds, escalates, ends a pause, reports a long wait or moves the case
 * to its next state. `is_withheld` means that a storm holds back the case's first message; no
 * message is then sent for the end of a pause or for a long wait. */
void sw_clock_fire(struct sw_engine *e, uint32_t index, bool is_withheld);
/* Ends a public notice that is no longer held, if its days are over. */
void sw_clock_resume_notice(struct sw_engine *e, uint32_t index);
/* Returns when a person is next due to get a reminder, escalation or similar message about the
 * case, or SW_TIME_NEVER if there is no person to notify. */
sw_time sw_clock_next_notice(const struct sw_engine *e, uint32_t index);

/* ---- corrections.c ------------------------------------------------------------------------ */

/* Makes the case and its subject's hits count as never alerted. If the risk returns, it is then a
 * new alert rather than a repeat. */
void sw_case_forget_notified(struct sw_engine *e, uint32_t index);
/* Makes a withdrawn case count as never alerted, once people have been notified of the withdrawal.
 * Causes that an earlier case has dealt with, and that still give a level, raise no new alert. */
void sw_case_note_withdrawal_sent(struct sw_engine *e, uint32_t index);
/* Checks whether the case is open and can be withdrawn: it has no level, and nobody has given a
 * finding or said that the family cannot cope. */
bool sw_case_can_withdraw(const struct sw_engine *e, const struct sw_case *c);
/* Checks whether the case was opened, or last had news, at most this many days ago. */
bool sw_case_is_recent(const struct sw_engine *e, const struct sw_case *c, int64_t days);
/* Closes a case for which sw_case_can_withdraw() holds, and notifies the people who were alerted.
 * `why` is written into the case's record. */
void sw_case_withdraw(struct sw_engine *e, uint32_t index, struct sw_str why);
/* Checks whether the case was closed as withdrawn, because its causes were retracted. */
bool sw_case_is_withdrawn(const struct sw_case *c);

/* ---- record.c ----------------------------------------------------------------------------- */

/* Appends a step by the engine to the case's record. The text is formatted as by printf(). */
void sw_step(struct sw_engine *e, uint32_t index, enum sw_step kind, const char *format, ...)
    SW_PRINTF(4, 5);
/* Appends a step to the case's record. `actor` and `text` are copied. */
void sw_step_by(struct sw_engine *e, uint32_t index, enum sw_step kind, struct sw_str actor,
                struct sw_str text);
/* Marks the case as changed, so that the next sw_cases_write() writes its row. */
void sw_case_changed(struct sw_engine *e, uint32_t index);
/* Returns the struct sw_change that tracks which steps and database row the current input has
 * produced for the case, creating it if necessary, and marks the case for saving. The pointer is
 * valid until another case changes. */
struct sw_change *sw_change_of(struct sw_engine *e, uint32_t index);
/* Returns the index of the i-th case that the current input has changed, or SW_NONE if there are
 * not that many. */
uint32_t sw_changed_case(const struct sw_engine *e, uint32_t i);
/* Calls sw_case_write() for every case that has changed since its row was last written. Of a case
 * whose points alone have moved, writes only those, without a step. */
void sw_cases_write(struct sw_engine *e);
/* A callback that publishes a changed case to other systems. */
typedef void sw_case_publish_fn(struct sw_engine *e, const struct sw_change *change);
/* Ends the input: calls `publish` once for each case whose row was written, and forgets the list of
 * changed cases. */
void sw_cases_publish(struct sw_engine *e, sw_case_publish_fn *publish);

/* ---- requests.c --------------------------------------------------------------------------- */

/* Queues a request to notify people of the case as it is now. `to` is a cadre, an area or SW_NONE,
 * depending on `whom`. */
void sw_case_request_notice(struct sw_engine *e, uint32_t index, enum sw_notice_kind kind,
                            enum sw_audience whom, uint32_t to);
/* Returns a request to notify all the usual recipients of the case, naming the most important rule
 * that holds. The request is not queued. */
struct sw_notice_request sw_notice_request_for(const struct sw_engine *e, uint32_t index,
                                               enum sw_notice_kind kind);
/* Returns the i-th queued notice request, or NULL if there are not that many. The pointer is valid
 * until the next request is queued. */
const struct sw_notice_request *sw_notice_request_at(const struct sw_engine *e, uint32_t i);
/* Empties the queue of notice requests, after notify/ has handled them. */
void sw_notice_requests_clear(struct sw_engine *e);

/* ---- missed.c ----------------------------------------------------------------------------- */

/* Records that the rules missed a household, if its fact `monitored` has just become true although
 * it had no case in the last year. Call it after the household's facts have changed. `is_new` means
 * that the household was just registered, which is never a miss. */
void sw_check_missed(struct sw_engine *e, uint32_t household, bool is_new);

/* ---- moves.c ------------------------------------------------------------------------------ */

/* Updates subjects, cases and the surrounding areas after a person or household has moved, or two
 * households have merged. */
void sw_follow_moves(struct sw_engine *e, const struct sw_changed *c);
/* Updates the household's members, area and case's owner after registered facts, a death or a
 * departure have been retracted. `also` is the type of the retracted event; nothing is done if it
 * is NULL or any other type. Call it before the household is evaluated. */
void sw_follow_retraction(struct sw_engine *e, uint32_t household, const struct sw_stream *also);
/* Updates the engine after an area's code, name or parent has changed: drops cached parameter
 * values, schedules the affected subjects for evaluation, and adds a step to the area's open
 * cases. */
void sw_follow_recode(struct sw_engine *e, uint32_t area);

/* ---- ended_households.c ------------------------------------------------------------------- */

/* Recomputes the household's members, and updates its case and tasks if the household has ended,
 * come back or lost its head. Call it before the household is evaluated. */
void sw_follow_members(struct sw_engine *e, uint32_t household);
/* Does the same when a file that came at `imported` is retracted. An older alert stays open. */
void sw_follow_undone_members(struct sw_engine *e, uint32_t household, sw_time imported);
/* Closes the open case of a household that has just been ended with a destination, unless the case
 * is serious. */
void sw_case_end_by_departure(struct sw_engine *e, uint32_t household);
/* Checks whether an open case would stay open, and wait for a person, if its household ended. */
bool sw_case_outlasts_household(const struct sw_engine *e, uint32_t index);

#endif
