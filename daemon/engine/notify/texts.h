/* texts.h - who is told, in which words, and what became of it. Private to engine. */
#ifndef ENGINE_TEXTS_H
#define ENGINE_TEXTS_H

#include "engine/notify/notices.h"
#include <shouwang/engine/delivery_status.h>

/* A message about a case or to a phone, and how far its fate has come. */
struct sw_sent {
    int64_t id;     /* seq << 20 | n of "seq-n" */
    uint32_t index; /* of the case, SW_NONE: about none */
    uint32_t phone; /* text number of where it went, SW_NONE: to no phone of ours */
    sw_day day;
    uint8_t rank;      /* of its fate; 0: it has not left */
    uint16_t segments; /* a bit for each that has arrived; in its first entry */
};

enum { NUMBER_WORD_MAX = 47 };

/* A number of some cadre of which a fate was heard, or that wrote. */
struct sw_phone {
    sw_time since;               /* the first of the failures in a row; 0: there are none */
    sw_time delivered, answered; /* last; 0: never */
    uint32_t phone;              /* text number */
    uint32_t failures;           /* in a row */
    bool reached;                /* something arrived, or was answered, some time */
    char word[NUMBER_WORD_MAX];  /* the operator's about the last of them */
};

/* ---- recipients.c --------------------------------------------------------------------------- */

/* They are. */
void sw_tell_all(struct sw_engine *e);
/* To the teams of the county, about no case: a text for their leaders, `event` for their groups. */
void sw_notify_county(struct sw_engine *e, enum sw_notice_kind kind, struct sw_str text,
                      struct sw_str event);
/* What this cadre, whom texts do not reach, is told of a case goes on to the next. */
void sw_pass_on(struct sw_engine *e, uint32_t index, enum sw_notice_kind kind, uint32_t cadre);
/* So does what they were told before: as an alert, or as a reminder where others know of it. */
void sw_pass_alert_on(struct sw_engine *e, uint32_t index, uint32_t cadre);
/* Who leads the team of the case's county, or (SW_NONE) of the first; SW_NONE: nobody. */
uint32_t sw_county_cadre(const struct sw_engine *e, uint32_t index);

/* ---- handover.c ----------------------------------------------------------------------------- */

sw_time sw_people_wanted(const struct sw_engine *e, uint32_t what);
void sw_people_fire(struct sw_engine *e, uint32_t what);

/* ---- owners.c ------------------------------------------------------------------------------- */

/* Count the households without owner; the county is told when there are others. */
void sw_owners_count(struct sw_engine *e);
/* Its open case is nobody's; or it needs a cadre of its own and has none. The second uses the
 * storage for facts, and the arena. */
bool sw_is_ownerless(const struct sw_engine *e, uint32_t subject);
bool sw_owner_is_missing(struct sw_engine *e, uint32_t household);

/* ---- texts.c -------------------------------------------------------------------------------- */

#define ALERT_LIFE (3 * 86400 * SW_SECOND)

/* Every message is made here: it gets its id and times, its texts are copied. */
void sw_send(struct sw_engine *e, struct sw_message_row m, sw_time life);
/* About no case: to the team's leader and group. */
void sw_tell_team(struct sw_engine *e, uint32_t team, enum sw_notice_kind kind, struct sw_str text,
                  struct sw_str event);
/* What a group reads of a notice, which is the first of so many `cases`. */
struct sw_str sw_team_text(struct sw_engine *e, const struct sw_notice *n, size_t cases,
                           uint8_t level);
void sw_send_notice(struct sw_engine *e, const struct sw_notice *n);
/* Returns the text message for a notice about one case. */
struct sw_str sw_notice_sms(struct sw_engine *e, const struct sw_notice *n);
void sw_send_text(struct sw_engine *e, uint32_t to, uint32_t index, const char *kind,
                  struct sw_str text);
/* The rule that set the level, or else has the most points; when nothing counts any more, what did;
 * SW_NONE. */
uint32_t sw_leading_cause(const struct sw_engine *e, uint32_t index);
struct sw_str sw_rule_cause(struct sw_engine *e, uint32_t rule); /* in a few characters */
/* "3月9日前", by the last day that is in time; 0: "尽快". */
struct sw_str sw_until_words(struct sw_engine *e, sw_time due);
/* One text to one phone: about a case, or (SW_NONE) none in particular. */
void sw_text_phone(struct sw_engine *e, struct sw_str phone, uint32_t index, const char *kind,
                   struct sw_str body);
/* A wording filled with what there is to say of a case, and up to two values more. */
struct sw_str sw_case_text(struct sw_engine *e, uint32_t index, struct sw_str wording,
                           const struct sw_pair *more, size_t n);
struct sw_str sw_fill(struct sw_engine *e, struct sw_str wording, const struct sw_pair *pairs,
                      size_t n);
/* An event to a gateway that is not a person's. */
void sw_send_event(struct sw_engine *e, uint32_t index, const char *kind, struct sw_str gateway,
                   struct sw_str body);

/* ---- groups.c ------------------------------------------------------------------------------- */

/* "张*因病142、李*因学145": of one place, all. */
struct sw_str sw_list_households(struct sw_engine *e, const uint32_t *index, size_t n);
struct sw_str sw_list_cases(struct sw_engine *e, const uint32_t *index, size_t *n, size_t room);

/* ---- families.c ----------------------------------------------------------------------------- */

/* Cases that a writer was told of, those that wait first, the newest first. */
struct sw_families {
    const uint32_t *index;
    size_t waiting, n;
};
/* The text with their numbers for families that it calls by name or code, or by how many they are;
 * as it is when it has such a number. *unsure: there are several of a name. */
struct sw_str sw_families_called(struct sw_engine *e, struct sw_str text,
                                 const struct sw_families *told, bool *unsure);

/* ---- letters.c ------------------------------------------------------------------------------- */

enum sw_letter_why {
    LETTER_UNCLEAR,
    LETTER_REFUSED,
    LETTER_OTHER, /* may be about another family than the sender's cases */
    LETTER_LEAD,  /* names one other household; the sender was asked to confirm a lead */
    LETTER_STRANGER,
    LETTER_HELP
};

enum { LETTER_CHARACTERS = 100 };

/* A text that a person has to read. */
struct sw_letter {
    sw_time at;
    uint32_t number; /* by which people call it; rises from one to the next */
    uint8_t why;     /* enum sw_letter_why; from LETTER_STRANGER on the phone is nobody's */
    char phone[40];  /* or its token: of who is no cadre no number is kept */
    char text[LETTER_CHARACTERS * 4 + 1];
};

extern const char *const sw_letter_words[]; /* by enum sw_letter_why */

static inline bool sw_letter_is_report(const struct sw_letter *u)
{
    return u->why == LETTER_OTHER || u->why == LETTER_LEAD;
}

/* Returns whether a text from an unknown number is a call for help or anything else. */
enum sw_letter_why sw_stranger_why(struct sw_arena *arena, const struct sw_ruleset *rs,
                                   struct sw_str text);
/* Checks whether sw_letter_add() would list another text of this phone and kind. */
bool sw_letters_have_room(const struct sw_engine *e, struct sw_str phone, enum sw_letter_why why);
/* Lists a text, dropping an older one of its kind if need be. Returns false if it is not listed. */
bool sw_letter_add(struct sw_engine *e, struct sw_str phone, struct sw_str text,
                   enum sw_letter_why why);
bool sw_letter_is_listed(const struct sw_engine *e, struct sw_str phone, struct sw_str text);
void sw_letter_drop(struct sw_engine *e, uint32_t position);
/* Returns the position of the reply/NUMBER that a command is about; SW_NONE, with the refusal set,
 * if it is not listed. */
uint32_t sw_letter_of(struct sw_engine *e, const struct sw_envelope *env);
/* Drops the phone's unclear and refused texts after a clear answer. Reports stay. */
void sw_letters_settle(struct sw_engine *e, struct sw_str phone);
void sw_letters_pass_day(struct sw_engine *e);
/* "reply.done". */
enum sw_verdict sw_letter_apply(struct sw_engine *e, const struct sw_envelope *env);

/* ---- receipts.c ----------------------------------------------------------------------------- */

/* Cases named in one receipt at most; more are told by the next. */
enum { RECEIPTS_MAX = 64 };

/* An answer of theirs was taken; when all of a text are, the receipt is asked for. */
void sw_receipt_owe(struct sw_engine *e, uint32_t cadre, uint32_t index);
void sw_receipts_ask(struct sw_engine *e, uint32_t cadre);
void sw_receipts_send(struct sw_engine *e, uint32_t cadre);

/* ---- phones.c ------------------------------------------------------------------------------- */

/* A word on a message to this number (text number) moved its fate forward. */
void sw_phone_heard(struct sw_engine *e, uint32_t phone, enum sw_fate fate, struct sw_str word);
/* By text number; NULL: nothing was heard of it. The second makes one. */
struct sw_phone *sw_phone_find(const struct sw_engine *e, uint32_t phone);
struct sw_phone *sw_phone_of(struct sw_engine *e, uint32_t phone);
/* Somebody wrote from it. */
void sw_phone_answered(struct sw_engine *e, uint32_t phone);
/* The registry may have given a cadre another number: those that are nobody's are forgotten. */
void sw_phones_follow(struct sw_engine *e);
/* So many failures in a row that the cadre is not reached by it. */
bool sw_phone_is_bad(const struct sw_engine *e, uint32_t cadre);
bool sw_number_is_bad(const struct sw_engine *e, const struct sw_phone *p); /* or NULL */
uint32_t sw_phone_failures(const struct sw_engine *e, uint32_t cadre);
/* The first cadre who has the number, SW_NONE: nobody has. */
uint32_t sw_number_cadre(const struct sw_engine *e, uint32_t phone);
/* The county gets the list next Monday. */
void sw_phones_plan(struct sw_engine *e);

/* ---- lists/phones.c ------------------------------------------------------------------------- */

/* lists/phones.c, for ticks.c. */
sw_time sw_phones_wanted(const struct sw_engine *e, uint32_t index);
void sw_phones_fire(struct sw_engine *e, uint32_t index);

/* ---- published.c ---------------------------------------------------------------------------- */

/* The case's row was written and `step` says why: tell whoever subscribed, and the departments
 * whose data raised it what a visit found. */
void sw_publish_case(struct sw_engine *e, uint32_t index, const struct sw_step_row *step,
                     const struct sw_case_row *row);

/* ---- meant.c -------------------------------------------------------------------------------- */

enum { MEANT_MAX = 64 };

/* The open cases that a phone may answer for: those that wait for a word first, of each the newest
 * first, for they were just read about. */
struct sw_answerable {
    struct sw_due *at; /* `who`: UINT32_MAX less the case; free() it */
    uint32_t waiting, others;
};
struct sw_answerable sw_find_answerable(struct sw_engine *e, uint32_t phone);
uint32_t sw_answerable_at(const struct sw_answerable *a, uint32_t i);
/* The told cadre of the case who has this phone; SW_NONE: it was never told to it, or not any
 * more: who has left has no say and learns nothing. */
uint32_t sw_told_by_phone(const struct sw_engine *e, const struct sw_case *c, uint32_t phone);
/* The case of that number, SW_NONE: it is none of this phone's. */
uint32_t sw_case_of_phone(const struct sw_engine *e, int64_t number, uint32_t phone);
/* What the last text was about that this phone was sent and may answer: up to MEANT_MAX cases; how
 * many. */
uint32_t sw_sent_last(const struct sw_engine *e, uint32_t phone, uint8_t event, uint32_t *index);
struct sw_said;
/* What an answer is about: without a number, by its numbers; how many, 0: cannot be told. */
uint32_t sw_meant(const struct sw_engine *e, const struct sw_said *said, uint32_t phone,
                  const struct sw_answerable *found, uint32_t *index);
uint32_t sw_named(const struct sw_engine *e, const struct sw_said *said, uint32_t phone,
                  uint32_t *index);
/* The one case that a number which is none was to be, or that alone waits; SW_NONE. */
uint32_t sw_likeliest(const struct sw_engine *e, const struct sw_said *said,
                      const struct sw_answerable *found);

/* ---- voices.c ------------------------------------------------------------------------------- */

/* Of who has this phone, was asked about the case and not sent there since; NULL. */
const struct sw_asked *sw_voice_by_phone(const struct sw_engine *e, uint32_t index, uint32_t phone);
bool sw_owes_voice(const struct sw_engine *e, uint32_t index, uint32_t phone);
/* The text is an opinion: of such a one, or in a question's words and crossed by the alert. */
bool sw_is_voice(const struct sw_engine *e, uint32_t index, uint32_t phone, struct sw_str text);
bool sw_has_word(struct sw_str text, const char *words); /* one of them; blanks between */
/* The cases of the last question that it left open, up to MEANT_MAX; how many. */
uint32_t sw_question_owed(const struct sw_engine *e, uint32_t phone, uint32_t *index);
/* Returns a plain text with a digit for "没有" or "说不准", if the phone was last sent a question.
 * A closing "其他没事" is removed and sets *rest_copes. */
struct sw_str sw_voice_in_digits(struct sw_engine *e, uint32_t phone, struct sw_str text,
                                 bool *rest_copes);
/* Checks whether the answers only name cases, or say that they need help. */
bool sw_picks_families(const struct sw_said *said, size_t n);
/* Completes n answers (room for SAID_MAX) that pick families out of a bundled question. The other
 * families count as coping only if the question said so, or the reply does (`rest_copes`). Returns
 * the new number of answers. */
size_t sw_complete_voices(struct sw_engine *e, uint32_t phone, struct sw_str text, bool rest_copes,
                          struct sw_said *said, size_t n);

/* ---- named.c -------------------------------------------------------------------------------- */

/* The text answers an open question with households of the place, which are looked into. Names
 * that are nobody's, or of several, are asked back. */
bool sw_reply_names(struct sw_engine *e, uint32_t phone, struct sw_str text);

/* ---- reply.c -------------------------------------------------------------------------------- */

enum sw_verdict sw_reply_apply(struct sw_engine *e, const struct sw_input *in);

/* ---- rows.c --------------------------------------------------------------------------------- */

void sw_keep_sent(struct sw_engine *e, uint32_t i, bool gone);

#endif
