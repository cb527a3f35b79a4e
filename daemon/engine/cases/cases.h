/* cases.h - a case: opened by a rise of level, followed until a person closes it. Private to
 * engine.
 */
#ifndef ENGINE_CASES_H
#define ENGINE_CASES_H

#include "engine/cases/owner.h"
#include "engine/evaluate/evaluate.h"
#include "rules/workflow.h"
#include <shouwang/rules/steps.h>

enum { FIRST_CASE = 100, DUE_PER_TICK = 500 };

/* How far the time of a case's deadline has gone; see clocks.c. */
struct sw_clock {
    sw_time began;         /* when the deadline was set, or the clock went on after a pause */
    sw_time spent;         /* what had passed of it before that */
    sw_time paused;        /* since when it stands, 0: it goes */
    sw_time until;         /* when a pause ends by itself */
    uint32_t escalated_to; /* the area it was escalated to last, SW_NONE: none */
    int32_t done;          /* stages up to this percentage are over */
    bool runs;             /* somebody has to act until `due` */
    bool late;
    uint8_t pace; /* enum sw_pace */
};

/* What whoever was there found. */
enum sw_verdict_said { VERDICT_NONE, VERDICT_TRUE, VERDICT_FALSE };

/* What somebody who was asked about a household said. */
/* VOICE_LATE: silent for so long that others were asked; may still answer. */
enum sw_voice { VOICE_NONE, VOICE_LATE, VOICE_NEEDY, VOICE_COPES, VOICE_UNSURE };

enum { VOICE_DAYS = 14 }; /* a late answer still counts */

struct sw_asked {
    uint32_t cadre; /* SW_NONE: nobody */
    uint8_t said;   /* enum sw_voice */
    uint8_t pad[3];
};

struct sw_case {
    sw_time opened;
    sw_time due;  /* until when somebody has to have looked, 0: not said */
    sw_time wake; /* when its clock strikes next, SW_TIME_NEVER: not at all */
    struct sw_clock clock;
    double score;    /* as last written */
    uint32_t number; /* by which people call it; rises from case to case */
    uint32_t subject;
    uint32_t owner;    /* cadre, SW_NONE */
    uint32_t acting;   /* who does the owner's work: the owner, or who stands in; SW_NONE */
    sw_time told_at;   /* the last alert or rise; 0: never, or it was taken back */
    uint32_t notified; /* who was told last to be acting */
    uint32_t notices;  /* the first about it, SW_NONE */
    uint32_t steps;    /* how many it has */
    uint32_t earlier;  /* index of the case it is a relapse of, SW_NONE: of none */
    uint32_t proposer; /* cadre who proposed clearance, SW_NONE */
    uint32_t verdict_by;
    uint32_t asked_of; /* cadre who was asked for the words behind a digit, SW_NONE */
    sw_day cleared;    /* SW_DAY_NEVER */
    sw_day closed;
    uint8_t state, outcome, level, told_level; /* state, outcome, reason: of workflow.h */
    uint8_t reason, verdict, checks;           /* checks: passed after clearance */
    uint8_t asked;                             /* behind which digit's event */
    bool has_task;                             /* it was proposed to propose clearance */
    uint8_t route, role;                       /* in people.yaml: its way, and what its owner is */
    uint8_t nearest; /* kind of subject: roles of a nearer one do not own it: passed up, or asked */
    bool is_settled; /* has had its owner looked for */
    struct sw_asked voice[ASKED_MAX]; /* in the order in which they were asked: asking.c */
    uint32_t change; /* what the input in hand did to it: its place among them, from 1 */
};

/* A case that the input in hand changes; record.c. */
struct sw_change {
    uint32_t index;
    uint32_t step; /* the first since its row was last written, SW_NONE */
    uint32_t kept; /* … that keeps where the case stands, SW_NONE */
    uint32_t row;  /* among the effects, SW_NONE */
    bool is_due;   /* its row is to be written */
};

/* Whom a case tells: everybody whom its route names, a person (`to`), a person and the others of
 * the owner's role, the teams of an area, whoever was told of it and what they were told; or
 * nobody: it is open again, and who was told may answer as before. TELL_ALERTED is everybody who
 * was alerted except the person `to`. */
enum sw_whom { TELL_ALL, TELL_CADRE, TELL_ROLE, TELL_AREA, TELL_TOLD, TELL_NOBODY, TELL_ALERTED };

/* Somebody is to be told of a case. Cases lay them down, notify takes them up: tell.c. */
struct sw_telling {
    uint32_t index;
    uint32_t rule; /* the cause to name, SW_NONE */
    uint32_t to;
    uint8_t kind;     /* enum sw_notice_kind */
    uint8_t whom;     /* enum sw_whom */
    bool by_time;     /* nothing came: a day passed, or rules changed */
    bool by_standard; /* … or numbers did */
    bool is_wrong;    /* a cause that people were told of never was */
};

struct sw_act {
    enum sw_case_event event; /* of those that people do */
    uint32_t by;              /* cadre */
    struct sw_str text;       /* what they wrote, for the step */
    struct sw_str reason;     /* in own words */
    uint8_t reason_digit;     /* or one of the list; 0: none */
    struct sw_str measure;    /* its name or label */
    bool is_voice;            /* the opinion of who was asked; else what they found or did */
    bool is_bulk;             /* said of a range of cases, or of "all" */
    /* compare and set: only if the case still stands so */
    struct sw_str if_state; /* empty: whatever it is */
    int64_t if_step;        /* number of its steps, 0: whatever it is */
};

/* What a notice says. */
enum sw_notice_kind {
    NOTICE_ALERT,
    NOTICE_RISE,
    NOTICE_CAUSE,
    NOTICE_WITHDRAWN,
    NOTICE_CORRECTED, /* what they were told is not so; the case is */
    NOTICE_REMIND,
    NOTICE_ESCALATE,
    NOTICE_COPY,
    NOTICE_HANDOVER,
    NOTICE_ASK,      /* whoever acts next */
    NOTICE_QUESTION, /* whether the household copes */
    NOTICE_ENDED,    /* the case was closed, or its household released: notify/endings.c */
    /* about no case */
    NOTICE_STORM,
    NOTICE_OWNERS,
    NOTICE_PHONES,
    NOTICE_FEED,
    NOTICE_WARNING, /* is sent in quiet hours, too */
    NOTICE_RECEIPT  /* of what they answered: receipts.c */
};

/* ---- dry_run.c ------------------------------------------------------------------------------ */

/* Returns a copy of the engine on which events can be recorded for one household without changing
 * `e`. It copies the state of every subject, so it is meant for commands, not for each event. */
struct sw_engine *sw_dry_run_open(const struct sw_engine *e, uint32_t household);
/* Evaluates the household on the copy. Returns true if that would open a case or, where the open
 * case is released, start it again. */
bool sw_dry_run_opens_case(struct sw_engine *copy, uint32_t household);
/* Frees the copy. `household` is the one that was given to sw_dry_run_open(). */
void sw_dry_run_close(struct sw_engine *copy, uint32_t household);

/* ---- table.c -------------------------------------------------------------------------------- */

/* In memory a case is identified by its index, which never changes while the engine lives. People
 * and persisted rows identify it by its number. */

extern const struct sw_case_lookup sw_case_lookup;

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
struct sw_case *sw_touch_case(struct sw_engine *e, uint32_t index);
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

/* ---- review.c ------------------------------------------------------------------------------- */

/* A subject is judged, and its case follows; one whose day has come; the areas that a household's
 * new event concerns. */
void sw_review(struct sw_engine *e, uint32_t subject, const struct sw_occasion *why);
void sw_review_due(struct sw_engine *e, uint32_t subject);
void sw_review_around(struct sw_engine *e, uint32_t household, uint32_t stream, enum sw_gone gone);

/* ---- cases.c -------------------------------------------------------------------------------- */

void sw_case_follow(struct sw_engine *e, uint32_t subject, const struct sw_judged *f);
/* Whoever hears of it now hears of all that counts; `alert`: on its level. */
void sw_case_mark_told(struct sw_engine *e, uint32_t index, bool alert);
/* Its task, "个案163的" and what: there is one at most, of households. It is done, or
 * needless. */
void sw_case_task(struct sw_engine *e, uint32_t index, const char *what);
void sw_case_task_end(struct sw_engine *e, uint32_t index);
/* Some rule counts that is more than a task. */
bool sw_has_causes(const struct sw_engine *e, uint32_t subject);
/* It is over; it is not over after all. */
void sw_case_close(struct sw_engine *e, uint32_t index);
void sw_case_reopen(struct sw_engine *e, uint32_t index);
void sw_case_list(struct sw_engine *e, uint32_t index);
/* Another ruleset may name other states and outcomes: cases keep theirs by name. */
void sw_case_carry(struct sw_engine *e, const struct sw_ruleset *old);
/* A step of its record, by the engine; its words. */
void sw_step(struct sw_engine *e, uint32_t index, enum sw_step kind, const char *format, ...)
    SW_PRINTF(4, 5);
/* The same by somebody else. */
void sw_step_by(struct sw_engine *e, uint32_t index, enum sw_step kind, struct sw_str actor,
                struct sw_str text);

/* ---- case_acts.c ---------------------------------------------------------------------------- */

/* Empty: done. Else why not, in words for people: the case has a step that says so, nothing more
 * happened. */
struct sw_str sw_case_act(struct sw_engine *e, uint32_t index, const struct sw_act *a);
/* It ended as not true so short a time ago that whoever said so may still correct it. */
bool sw_case_is_fresh(const struct sw_engine *e, const struct sw_case *c);
/* Whether the act is to say more than a digit does: a reason, or which measure. */
bool sw_case_wants_words(const struct sw_engine *e, uint32_t index, const struct sw_act *a);
/* Whether they could do it now, and it would change something. */
bool sw_case_offers(struct sw_engine *e, uint32_t index, uint32_t cadre, enum sw_case_event event);
bool sw_measure_fits(struct sw_engine *e, uint32_t subject, const struct sw_life_measure *m);
/* What the engine itself brings about; the table allows it. */
void sw_case_by_engine(struct sw_engine *e, uint32_t index, enum sw_case_event event);
/* The same where the table's row has no next. */
void sw_case_to_last(struct sw_engine *e, uint32_t index, enum sw_case_event event);
/* The state's time is over: true when the table says where to go now. */
bool sw_case_due(struct sw_engine *e, uint32_t index);
/* "case.act" about case/NUMBER. */
enum sw_verdict sw_case_act_apply(struct sw_engine *e, const struct sw_envelope *env);

/* ---- safeguards.c --------------------------------------------------------------------------- */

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

/* ---- asking.c ------------------------------------------------------------------------------- */

/* People who know the household are asked before anybody visits. */
bool sw_case_is_asking(const struct sw_engine *e, const struct sw_case *c);
/* It ended by what they said, or did not, and is the household's last; it goes on after all. */
bool sw_case_ended_asking(const struct sw_engine *e, const struct sw_case *c);
void sw_case_resume(struct sw_engine *e, uint32_t index, uint8_t state);
/* By the case before, and its rule does not ask again. */
bool sw_is_dealt_with(const struct sw_engine *e, const struct sw_case *c, const struct sw_hit *h);
/* So many must say that it needs help; 0: somebody is to go there at once. By its rules
 * alone; and after what others said. */
int32_t sw_ask_of(const struct sw_engine *e, const struct sw_case *c);
int32_t sw_voices_needed(const struct sw_engine *e, uint32_t index);
/* The voices decide, or the next are asked. */
void sw_case_ask(struct sw_engine *e, uint32_t index);
/* Whoever was silent until now is passed over; or one whom the question does not reach. */
void sw_case_ask_others(struct sw_engine *e, uint32_t index);
void sw_case_pass_over(struct sw_engine *e, uint32_t index, uint32_t cadre);
/* Somebody who was asked says something. False: it is no answer to a question. */
bool sw_case_hear(struct sw_engine *e, uint32_t index, const struct sw_act *a);
/* Whoever was asked about a place named so many of its households: they are matters of their own.
 */
void sw_case_named(struct sw_engine *e, uint32_t index, uint32_t by, uint32_t n);
/* NULL: was not asked about it. */
const struct sw_asked *sw_voice_of(const struct sw_case *c, uint32_t cadre);
/* The newest rule that counts and has a question to who lives there; SW_NONE. */
uint32_t sw_open_question(const struct sw_engine *e, uint32_t subject);
/* Nobody was asked, or it was about something else; or only those who still owe an answer. */
void sw_voices_forget(struct sw_engine *e, uint32_t index, bool keeps_answers);
/* How many said so. */
int32_t sw_voices(const struct sw_case *c, enum sw_voice said);

/* ---- clocks.c ------------------------------------------------------------------------------- */

/* The case has this deadline from now on. */
void sw_clock_start(struct sw_engine *e, uint32_t index, struct sw_until due);
/* On which level the case stands, or what it was told on: never none. */
uint8_t sw_case_level(const struct sw_case *c);
/* The case moved from another state: whether its clock goes, and from when. */
void sw_clock_follow(struct sw_engine *e, uint32_t index, uint8_t state_before);
/* Somebody did what was waited for, and the state stays. */
void sw_clock_met(struct sw_engine *e, uint32_t index, enum sw_case_event event);
void sw_clock_stop(struct sw_engine *e, uint32_t index);
/* As much time as an alert leaves, from now on. */
void sw_clock_anew(struct sw_engine *e, uint32_t index);
/* Other rules: other stages, another calendar than `was`. */
void sw_clocks_rules(struct sw_engine *e, const struct sw_calendar *was);
/* A told history is over: nobody could answer till now, so the clocks begin. */
void sw_clocks_live(struct sw_engine *e);
/* The clock stands until then, or until it is told to go on. False: there is none, or it does
 * (not) stand already, or `until` is no later time. */
bool sw_clock_pause(struct sw_engine *e, uint32_t index, sw_time until);
bool sw_clock_resume(struct sw_engine *e, uint32_t index);
/* What says the deadline (enum sw_notice) went to somebody, or never will: a clock that stood
 * meanwhile goes. True: it did. */
bool sw_clock_told(struct sw_engine *e, uint32_t index, uint8_t notice, bool sent);
/* "case.act" with pause, resume or remind, by who is so much to the case (SW_IS(role)). */
enum sw_refusal sw_clock_act(struct sw_engine *e, uint32_t index, const struct sw_act_told *told,
                             uint8_t roles);
/* Until when somebody has to act; 0: nobody has to, or the clock stands. */
sw_time sw_clock_due(const struct sw_case *c);
bool sw_clock_is_late(const struct sw_case *c);
/* Checks whether the clock is paused until a message leaves, rather than until a date. */
bool sw_clock_is_held(const struct sw_case *c);
/* Gives an open case that has no timer its next last day. */
void sw_clock_bound(struct sw_engine *e, uint32_t index);
/* Calls sw_clock_bound() for every open case, since backfill and version 0.2.0 set no last days. */
void sw_clocks_bound(struct sw_engine *e);
/* The deadline of a clock that stands, were it to go on now; 0: there is no deadline. */
sw_time sw_clock_end(const struct sw_engine *e, const struct sw_case *c);
/* "还剩3个工作日", "已超时限2小时" */
struct sw_str sw_clock_left(struct sw_engine *e, uint32_t index);
/* What ticks.c asks. */
sw_time sw_clock_wanted(const struct sw_engine *e, uint32_t index);
/* `is_withheld`: a storm or silence holds the case's first message, so no reminder may reveal it.
 */
void sw_clock_fire(struct sw_engine *e, uint32_t index, bool is_withheld);
/* Returns when the case's clock next notifies somebody; SW_TIME_NEVER if there is nobody. */
sw_time sw_clock_next_notice(const struct sw_engine *e, uint32_t index);

/* ---- deadline.c ----------------------------------------------------------------------------- */

/* Until when to act on a case about the subject that entered a state then: as level and state say,
 * or sooner if a rule that counts says so and the state asks what the alert asked. `rule` (or
 * NULL): whose time it is, SW_NONE: that of level or state. */
struct sw_until sw_case_deadline(const struct sw_engine *e, uint32_t subject, uint8_t state,
                                 uint8_t level, sw_time from, uint32_t *rule);
/* The nearest of what those rules say that nobody was told of yet. */
struct sw_until sw_news_deadline(const struct sw_engine *e, uint32_t subject, uint32_t *rule);
/* The same in the words of a message. */
struct sw_str sw_deadline_words(const struct sw_engine *e, uint32_t subject, uint8_t level);

/* ---- corrections.c -------------------------------------------------------------------------- */

/* Something that made it true was taken back. */
void sw_case_correct(struct sw_engine *e, uint32_t index, enum sw_gone gone);
/* Somebody heard that it was nothing: when it comes again it is no repetition. */
void sw_case_forget_told(struct sw_engine *e, uint32_t index);
/* It was withdrawn, and never true. */
bool sw_case_is_withdrawn(const struct sw_case *c);
/* The subject's withdrawn case that what counts now belongs to; SW_NONE. */
uint32_t sw_case_withdrawn(const struct sw_engine *e, uint32_t subject);
/* It is open as on the first day. */
void sw_case_revive(struct sw_engine *e, uint32_t index);

/* ---- record.c ------------------------------------------------------------------------------- */

/* The case stands otherwise now: its row is written when what happened is done with. */
void sw_case_changed(struct sw_engine *e, uint32_t index);
struct sw_change *sw_change_of(struct sw_engine *e, uint32_t index);
/* Then: finds the owner anew, and has a step keep where the case stands, and on which facts. */
void sw_case_write(struct sw_engine *e, struct sw_change *c);
/* Calls sw_case_write() for every case that has changed since its row was last written. */
void sw_cases_write(struct sw_engine *e);
/* Receives the final row of a changed case, and the step that records that row. */
typedef void sw_case_publish_fn(struct sw_engine *e, uint32_t index, const struct sw_step_row *step,
                                const struct sw_case_row *row);
/* Ends the input: calls `publish` once for each case whose row was written, and forgets the list of
 * changed cases. */
void sw_cases_publish(struct sw_engine *e, sw_case_publish_fn *publish);

/* ---- tell.c --------------------------------------------------------------------------------- */

/* People are to be told of a case as it stands now. `to`: a cadre or an area. */
void sw_case_tells(struct sw_engine *e, uint32_t index, enum sw_notice_kind kind, enum sw_whom whom,
                   uint32_t to);
struct sw_telling sw_telling_of(const struct sw_engine *e, uint32_t index,
                                enum sw_notice_kind kind);
/* Returns the i-th queued notice request, or NULL if there are not that many. The pointer is valid
 * until the next request is queued. */
const struct sw_telling *sw_notice_request_at(const struct sw_engine *e, uint32_t i);
/* Empties the queue of notice requests, after notify/ has handled them. */
void sw_notice_requests_clear(struct sw_engine *e);

/* ---- basis.c -------------------------------------------------------------------------------- */

/* "规则集 2026.1，参数第7版，青山镇 灾损线=1（…）"; in the engine's arena. */
struct sw_str sw_versions_of(struct sw_engine *e, uint32_t subject);

/* ---- missed.c ------------------------------------------------------------------------------- */

/* The registry said something new of a household, or registered it just now. */
void sw_monitored_look(struct sw_engine *e, uint32_t household, bool is_new);

/* ---- moves.c -------------------------------------------------------------------------------- */

/* After persons or households moved. */
void sw_follow_moves(struct sw_engine *e, const struct sw_changed *c);
/* An event of the household took back something of the stream `also`; before it is judged. */
void sw_follow_taken(struct sw_engine *e, uint32_t household, const struct sw_stream *also);
/* A place has another code, name or parent than before. */
void sw_follow_recode(struct sw_engine *e, uint32_t area);
/* A household became part of another: its open case is the other's, or ends in the one that has. */
void sw_case_merge(struct sw_engine *e, uint32_t from, uint32_t into);
/* Open cases of a place, and of those inside, say which code and name it has now. */
void sw_case_recode(struct sw_engine *e, uint32_t area);
/* The open case of a household that lives elsewhere now says where. */
void sw_case_move(struct sw_engine *e, uint32_t household);

#endif
