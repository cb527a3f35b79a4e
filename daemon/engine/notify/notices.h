/* notices.h - what lies between "this person is to be told this" and a message, and who was told
 * what: quiet hours, budgets, grouping, the storm guard, silences. Private to engine.
 *
 *     recipients ──► notice ──► storm? silence? quiet hours? just sent the like? budget? ──►
 * message └──────────────── waits ──────────────┘
 *
 * A notice is never dropped: it is sent, goes into a digest, or its case says why not. */
#ifndef ENGINE_NOTICES_H
#define ENGINE_NOTICES_H

#include "engine/notify/storms.h"

/* Whom a notice is for: a cadre's number, or TEAM_BIT and a team's, whose group is told. */
#define TEAM_BIT UINT32_C(0x80000000)

/* An alert is counted and may be held; corrections, reminders and escalations are not. */
static inline bool sw_is_alert(uint8_t notice)
{
    return notice == NOTICE_ALERT || notice == NOTICE_RISE || notice == NOTICE_CAUSE ||
           notice == NOTICE_QUESTION;
}

/* The first that anybody hears of a case. */
static inline bool sw_is_first(uint8_t notice)
{
    return notice == NOTICE_ALERT || notice == NOTICE_QUESTION;
}

/* What they were told was a mistake. */
static inline bool sw_is_correction(uint8_t notice)
{
    return notice == NOTICE_WITHDRAWN || notice == NOTICE_CORRECTED;
}

/* Somebody has to act. */
static inline bool sw_is_prompt(uint8_t notice)
{
    return notice == NOTICE_REMIND || notice == NOTICE_ESCALATE;
}

/* What a notice waits for. */
enum sw_wait {
    WAIT_NOTHING, /* is new: looked at when its input ends, or when nothing is due any more today */
    WAIT_QUIET,   /* quiet hours end */
    WAIT_GROUP,   /* the like was sent a moment ago: with whatever else comes of it */
    WAIT_BUDGET,  /* a morning's digest */
    WAIT_MORNING, /* questions are asked */
    WAIT_OVERDUE, /* a supervisor's daily digest of overdue cases */
    WAIT_STORM,   /* a supervisor's release */
    WAIT_SILENCE, /* a silence ends */
    WAIT_TURN,    /* more is to be sent than one input can */
    SETTLED,      /* it was sent, or there was nothing to say any more */
    WAITS
};

/* What a receiver is to be told, or was told, of a case: one as long as the case is remembered. Or
 * a text about no case, until it is sent. */
#define UNLISTED (SW_NONE - 1)

struct sw_notice {
    sw_time since;    /* when it was decided that they are told */
    sw_time until;    /* of what it waits for; SW_TIME_NEVER: somebody ends it */
    sw_time sent;     /* when the alert or a rise went, 0: never */
    char *text;       /* about no case: what to say; owner: this */
    uint32_t id;      /* rises from notice to notice */
    uint32_t to;      /* SW_NONE: a text that was sent */
    uint32_t index;   /* of the case, SW_NONE: about none */
    uint32_t next;    /* about the same case, SW_NONE: none */
    uint32_t next_to; /* to the same receiver, SW_NONE: none; UNLISTED: is not among them */
    uint32_t rule;    /* the cause that is named, SW_NONE: its rule is gone */
    uint32_t alerted; /* … that was named when the alert went */
    uint32_t place;   /* notices about one cause in one place become one text */
    uint32_t holder;  /* number of the storm or silence it waits for */
    uint8_t kind, waits;
    uint8_t level;    /* on which they were told */
    bool answers;     /* was asked for a word, not only told by a copy */
    bool by_time;     /* nothing came: a day passed, or rules changed */
    bool by_standard; /* … or numbers did */
    bool of_disaster; /* an event over a place is behind it */
    bool as_team;     /* told because the team's area it is, not because the household is theirs */
    bool waited;      /* the world may have moved on since */
    bool missed;      /* in an outage: all of a person's go in one text */
    bool replied;     /* and a receipt is owed for it */
    bool rest_copes;  /* the bundled question said that families left out count as coping */
    bool discarded;   /* it was dropped with the storm `holder`; an undo brings it back */
    bool knows;       /* they were told of the case, and it was not taken back */
    bool only_asked;  /* all they were sent of it were questions */
};

/* Somebody who is told: a cadre, or a team's group. */
struct sw_receiver {
    sw_day day;
    int32_t month;
    uint16_t in_day, in_month; /* texts */
    uint16_t digests;          /* of the day */
    bool had_questions;        /* today */
    bool had_overdue;          /* today: the digest of overdue cases */
    uint8_t asked_back;        /* how often in a row they were not understood: reply.c */
    uint32_t first;            /* of their notices that matter, SW_NONE: none */
};

struct sw_notices {
    struct sw_notice *at; /* ascending by id */
    size_t cap;
    uint32_t n;
    SW_ROWS(struct sw_receiver) receiver; /* see sw_receiver_of() */
    SW_ROWS(uint32_t) news;               /* notices that may wait for nothing */
    struct sw_heap turns;                 /* those that wait for their turn */
    SW_ROWS(struct sw_alerts) alerts;     /* ascending by day, rule and place */
    SW_ROWS(struct sw_storm) storm;
    SW_ROWS(struct sw_silence) silence;
    SW_ROWS(struct sw_visit_count) visits; /* by area; only townships have any */
    sw_time review_at;                     /* the next review of held storms; SW_TIME_NEVER: none */
    sw_day reviewed;                       /* the day of the last one */
    sw_day day;                            /* on which alerts are counted; 0: before the first */
    bool recheck;                          /* rules changed: what is held may have lost its cause */
    bool is_left;                          /* by the input in hand: a storm has let go of a case */
};

/* By enum sw_notice_kind, by enum sw_storm_state: in rows, messages and lists. */
extern const char *const sw_notice_kinds[], *const sw_storm_states[];

/* ---- notices.c ------------------------------------------------------------------------------ */

void sw_notices_free(struct sw_notices *m);
/* NULL: they were never to be told of this case. */
struct sw_notice *sw_notice_of(const struct sw_engine *e, uint32_t to, uint32_t index);
/* The receiver is to be told so of the case. */
void sw_notice_ask(struct sw_engine *e, uint32_t to, const struct sw_telling *t);
/* The cadre may answer for the case, whoever of their phone is written to. */
void sw_notice_answers(struct sw_engine *e, uint32_t cadre, uint32_t index);
/* A text to a cadre, or an event to a group, about no case: waits out quiet hours, nothing else. */
void sw_notice_text(struct sw_engine *e, uint32_t to, enum sw_notice_kind kind, struct sw_str text);
/* Before one changes. */
void sw_touch_notice(struct sw_engine *e, const struct sw_notice *n);
/* It was read back: puts it where it is looked for. */
void sw_notice_back(struct sw_engine *e, uint32_t i);
/* It waits for nothing any more. */
void sw_notice_news(struct sw_engine *e, struct sw_notice *n);
/* STEP_SENT, or it is settled without: its case says why, unless `why` is empty. */
void sw_notice_end(struct sw_engine *e, struct sw_notice *n, enum sw_step step, struct sw_str why);
/* Let it wait; its case says for what. */
void sw_notice_wait(struct sw_engine *e, struct sw_notice *n, enum sw_wait waits, sw_time until,
                    struct sw_str why);
/* Another notice of its case waits for the same storm or silence. */
bool sw_notice_is_one_of(const struct sw_engine *e, const struct sw_notice *n, enum sw_wait waits);
/* The first of a receiver's notices that matter: not settled, or of a case of these months. The
 * others follow by next_to. */
uint32_t sw_notices_to(struct sw_engine *e, uint32_t to);
/* Those of a case that was forgotten matter again. */
void sw_notices_recall(struct sw_engine *e, uint32_t index);
struct sw_receiver *sw_receiver_of(struct sw_engine *e, uint32_t to);
/* The alert of a case waits for a supervisor's release: nobody knows of the case. */
bool sw_is_held(const struct sw_engine *e, uint32_t index);
/* Checks whether a storm or a silence holds the first message about a case. */
bool sw_is_withheld(const struct sw_engine *e, uint32_t index);
/* Notices and counts follow their rules by name: now[number before], SW_NONE: gone. */
void sw_notices_carry(struct sw_engine *e, const uint32_t *now);
/* How many have not gone. */
uint32_t sw_notices_waiting(const struct sw_engine *e);
struct sw_str sw_receiver_name(const struct sw_engine *e, uint32_t to);
/* On which level its case stands. */
uint8_t sw_notice_level(const struct sw_engine *e, const struct sw_notice *n);

/* ---- deciding.c ----------------------------------------------------------------------------- */

/* What came of the input: decide about what is new and what waits no more, the most urgent first.
 * False: that is too much for one input; the next tick goes on. */
bool sw_notices_flush(struct sw_engine *e);
/* Nobody could be told anything till now. */
void sw_notices_after_outage(struct sw_engine *e);
/* It has its turn: the highest level first, then who has the least time. */
void sw_notice_line_up(struct sw_engine *e, const struct sw_notice *n);
/* Then it is decided about. */
void sw_notice_turn(struct sw_engine *e, struct sw_notice *n);
/* True when it can be decided about now. */
bool sw_notice_is_ready(const struct sw_engine *e, const struct sw_notice *n);
/* For ticks.c. */
sw_time sw_notice_wanted(const struct sw_engine *e, uint32_t i);
void sw_notice_fire(struct sw_engine *e, uint32_t i);
/* True for the level that nothing holds up but a storm. */
bool sw_level_is_urgent(const struct sw_engine *e, uint8_t level);

/* ---- obsolete.c ----------------------------------------------------------------------------- */

/* Checks whether the notice's case is past its deadline, or past the last day of a wait. */
bool sw_notice_is_overdue(const struct sw_engine *e, const struct sw_notice *n);
/* True when there is nothing to say any more: it is settled. */
bool sw_notice_is_obsolete(struct sw_engine *e, struct sw_notice *n);

/* ---- endings.c ------------------------------------------------------------------------------ */

/* Queues an end notice for everybody who was alerted about the case, except the person `t->to`. */
void sw_endings_queue(struct sw_engine *e, const struct sw_telling *t);
/* Turns a notice into an end notice, if its receiver was alerted. */
void sw_ending_queue(struct sw_engine *e, struct sw_notice *n);
/* Sends an end notice together with the receiver's others, or lets it wait. */
void sw_ending_decide(struct sw_engine *e, struct sw_notice *n);

/* ---- budget.c ------------------------------------------------------------------------------- */

/* The end of the quiet hours that hold a notice now, 0: none do. */
sw_time sw_quiet_until(const struct sw_engine *e, const struct sw_notice *n);
/* The next morning's digest. */
sw_time sw_digest_at(const struct sw_engine *e);
/* Returns when a notice for one of the daily texts is next due: at the digest hour or, if an outage
 * delayed it, as soon as quiet hours allow. Clears the notice's `missed` mark. */
sw_time sw_daily_text_at(struct sw_engine *e, struct sw_notice *n);
/* Checks whether a notice waits for the given daily text, and for today's at the latest. */
bool sw_waits_for_today(const struct sw_engine *e, const struct sw_notice *n, enum sw_wait waits);
/* Returns a cadre's counters, reset if a new day or month has begun. */
struct sw_receiver *sw_receiver_today(struct sw_engine *e, uint32_t cadre);
/* False: the person has had enough for today or this month. */
bool sw_budget_allows(struct sw_engine *e, uint32_t cadre);
/* "今日已发4条（每日上限4条）" */
const char *sw_budget_text(struct sw_engine *e, uint32_t cadre);
/* False: they had so many texts this month that only heavy matters are asked of them. */
bool sw_budget_has_questions(struct sw_engine *e, uint32_t cadre, bool is_old);
void sw_budget_spend(struct sw_engine *e, uint32_t cadre, bool digest);

/* ---- questions.c ---------------------------------------------------------------------------- */

/* It goes with the others in the morning; then they do. */
void sw_question_wait(struct sw_engine *e, struct sw_notice *n);
void sw_questions_send(struct sw_engine *e, uint32_t cadre);
/* Checks whether a question is sent whatever is left of the month's budget. */
bool sw_question_is_pressing(const struct sw_engine *e, const struct sw_notice *n);
/* About one case, or several of one place. */
struct sw_str sw_question_text(struct sw_engine *e, const uint32_t *index, size_t n);

/* ---- overdue.c ------------------------------------------------------------------------------ */

/* Checks whether a notice prompts a township or county supervisor about an overdue case. */
bool sw_is_for_overdue_digest(const struct sw_engine *e, const struct sw_notice *n);
/* Sends a supervisor the digest of overdue cases, unless today's has been sent already. */
void sw_overdue_send(struct sw_engine *e, uint32_t cadre);

/* ---- groups.c ------------------------------------------------------------------------------- */

/* One text for a notice and those like it to the same receiver. */
void sw_send_group(struct sw_engine *e, struct sw_notice *first);
/* A person's digest of what waits for it; what has no place in it waits for the next. */
void sw_send_digest(struct sw_engine *e, uint32_t cadre);

#endif
