/* replies.h - the interface of the replies module to the rest of the engine.
 *
 * The module reads the text messages that people send back, and turns them into answers on cases. A
 * reply that it cannot handle goes on a list for a person to read. Its state is private
 * (replies_internal.h). See README.md in this folder. */
#ifndef ENGINE_REPLIES_H
#define ENGINE_REPLIES_H

#include "engine/notify/notify.h"

struct sw_replies;

/* The event types of the two commands on an SMS reply that a person has to read: marking it as
 * dealt with, and saying which household it is about. */
#define SW_REPLY_DONE  "reply.done"
#define SW_REPLY_PLACE "reply.place"

/* The reason why a person has to read a reply. */
enum sw_unhandled_reason {
    UNHANDLED_UNCLEAR, /* a cadre's reply was not understood */
    UNHANDLED_REFUSED, /* a cadre's answer was understood, but the case could not accept it */
    UNHANDLED_OTHER,   /* the reply may be about a family that is not among the sender's cases */
    /* the reply names one household outside the sender's cases; the sender was asked to confirm it
     * as a lead */
    UNHANDLED_LEAD,
    UNHANDLED_STRANGER, /* the reply came from a phone number that belongs to no cadre */
    /* the reply came from a phone number that belongs to no cadre, and reads like a call for
     * help */
    UNHANDLED_HELP
};

/* The names of enum sw_unhandled_reason in rows and lists, ending with NULL. */
extern const char *const sw_unhandled_reason_names[];

enum { UNHANDLED_CHARACTERS = 100 };

/* An unhandled reply: a text message that a person has to read. */
struct sw_unhandled_reply {
    sw_time at;
    /* the number by which commands refer to the reply (reply/N); increases with each listed
     * reply */
    uint32_t number;
    uint8_t why; /* why a person has to read the reply (enum sw_unhandled_reason) */
    /* the pseudonym of the sender's phone number */
    char phone[40];
    char text[UNHANDLED_CHARACTERS * 4 +
              1]; /* the reply's first UNHANDLED_CHARACTERS characters, in UTF-8 */
};

/* Applies a text message from a phone (SW_IN_REPLY). Returns SW_VERDICT_DUPLICATE if the gateway
 * has delivered the same message id recently, and refuses a body that is not JSON. */
enum sw_verdict sw_reply_apply(struct sw_engine *e, const struct sw_input *in);
/* Applies the command "reply.done", which takes a reply off the list of those that a person has to
 * read. Refuses a reply that is not on that list. */
enum sw_verdict sw_reply_done(struct sw_engine *e, const struct sw_envelope *env);
/* Applies the command "reply.place", by which a clerk says which household an unhandled reply is
 * about. The reply becomes a report on that household and leaves the list. The command is refused,
 * and changes nothing, if the reply, household or kind of hardship is unknown, or if the report
 * would leave the household without an active case. */
enum sw_verdict sw_reply_place(struct sw_engine *e, const struct sw_envelope *env);
/* Deletes unhandled replies after 30 days, except those about other families and calls for help.
 * Call it daily. */
void sw_unhandled_pass_day(struct sw_engine *e);
/* Applies SW_LEAD_REPORT. A report that neither opens nor joins an active case is
 * added to the unhandled replies, and is refused only if it is too long or that list is full. */
enum sw_verdict sw_lead_report(struct sw_engine *e, const struct sw_envelope *env);
/* Counts the listed calls for help from a phone, or from all if `phone` is empty. */
uint32_t sw_calls_for_help(const struct sw_engine *e, struct sw_str phone);
/* Returns the number of unhandled replies. */
uint32_t sw_n_unhandled(const struct sw_engine *e);
/* Returns unhandled reply `i`, counting from the oldest. The pointer is valid until the list
 * changes. */
const struct sw_unhandled_reply *sw_unhandled_get(const struct sw_engine *e, uint32_t i);

/* ---- the module's state, for the engine root (module.c) ----------------------------------- */

/* The persisted table of unhandled replies. */
extern const struct sw_persisted_table sw_unhandled_reply_table;

/* Creates the engine's state for handling replies, with an empty list of unhandled replies. Free it
 * with sw_replies_free(). */
struct sw_replies *sw_replies_new(void);
/* Frees the state from sw_replies_new(), including the list of unhandled replies. */
void sw_replies_free(struct sw_replies *m);
/* Copies the module's counter from `row`, the one row of the database
 * table `county`, if `is_load` is set, and to it otherwise. */
void sw_replies_copy_county_row(struct sw_replies *m, struct sw_county_row *row, bool is_load);
/* Adds the database row of every unhandled reply to the current input's effects, so that it is
 * stored. */
void sw_replies_persist_all(struct sw_engine *e);
/* Empties the list of unhandled replies, before it is loaded from the store. */
void sw_replies_clear(struct sw_engine *e);
/* Writes the state of reply handling (the unhandled replies and the ids of recent ones) to a
 * snapshot, or reads it from one into an empty `m`, depending on the direction of `w`. */
void sw_replies_walk(struct sw_walk *w, struct sw_replies *m);
/* Adds the ids of recent replies, which a replay of the log rebuilds, to the running hash
 * *digest. */
void sw_replies_fold(uint64_t *digest, const struct sw_engine *e);

#endif
