/* replies.h - the interface of the replies module to the rest of the engine.
 *
 * The module reads the text messages that people send back, and turns them into answers on cases. A
 * reply that it cannot handle becomes a review item. Its state is private
 * (replies_internal.h). See README.md in this folder. */
#ifndef ENGINE_REPLIES_H
#define ENGINE_REPLIES_H

#include "core/engine/notify/notify.h"
#include "core/engine/state/review_items.h"

struct sw_replies;

/* The event type of the command that says which household the reply review/NUMBER is about. */
#define SW_REPLY_PLACE "reply.place"

/* The reason why a person has to read a reply. unhandled.c maps it to a kind of review item. */
enum sw_unhandled_reason {
    UNHANDLED_HELP,      /* a text from an unknown number reads like a call for help */
    UNHANDLED_OBJECTION, /* an objection, other than an answer that a case has taken */
    UNHANDLED_OTHER,     /* the reply may be about a family that is not among the sender's cases */
    /* the reply names one household outside the sender's cases; the sender was asked to confirm it
     * as a lead */
    UNHANDLED_LEAD,
    UNHANDLED_UNCLEAR,  /* a cadre's reply was asked back or refused; the next answer settles it */
    UNHANDLED_SENTENCE, /* a cadre's free text about anybody, which only a person closes */
    UNHANDLED_STRANGER, /* any other text from a number that belongs to no cadre */
    UNHANDLED_NONE
};

enum { UNHANDLED_CHARACTERS = 100 };

/* The stored keys that distinguish the reasons within one kind of review item. */
enum {
    UNHANDLED_KEY_LEAD = 2,
    UNHANDLED_KEY_UNCLEAR = 3,
    UNHANDLED_KEY_STRANGER = 4,
    UNHANDLED_KEY_PAGE = 5 /* it was reported on a page */
};

/* Returns why a reply waits, or UNHANDLED_NONE if the item has ended or is not a reply. */
enum sw_unhandled_reason sw_unhandled_reason_of(const struct sw_review_item *item);
/* Applies a text message from a phone (SW_IN_REPLY). Returns SW_VERDICT_DUPLICATE if the gateway
 * has delivered the same message id recently, and refuses a body that is not JSON. */
enum sw_verdict sw_reply_apply(struct sw_engine *e, const struct sw_input *in);
/* Applies the command "reply.place", by which a clerk says which household an unhandled reply is
 * about. The reply becomes a report on that household and leaves the list; one that has left it is
 * moved from its household. The command is refused, and changes nothing, if the reply, household or
 * kind of hardship is unknown, or if the report would leave the household without a case. */
enum sw_verdict sw_reply_place(struct sw_engine *e, const struct sw_envelope *env);
/* Checks whether an item is a reply that was recorded for a household, and can go to another. */
bool sw_unhandled_can_move(const struct sw_review_item *item);
/* Deletes strangers' texts after 30 days, except objections and calls for help.
 * Call it daily. */
void sw_unhandled_pass_day(struct sw_engine *e);
/* Applies SW_APPLICATION_ADD, and also lists a form that objects to a public notice. */
enum sw_verdict sw_public_form_apply(struct sw_engine *e, const struct sw_envelope *env);
/* Applies SW_LEAD_REPORT. A report that neither opens nor joins an active case is
 * added to the unhandled replies, and is refused only if it is too long or that list is full. */
enum sw_verdict sw_lead_report(struct sw_engine *e, const struct sw_envelope *env);
/* Follows a household's new "self.report" from a department or the hotline. */
void sw_self_report_follow(struct sw_engine *e, const struct sw_event *ev);
/* Applies SW_VISIT_FORWARD. Refuses it if too many of the visitor's reports are waiting. */
enum sw_verdict sw_visit_forward(struct sw_engine *e, const struct sw_envelope *env);

/* Applies the finding of a new event, if that is a `visit.done` with the field `needy`. */
void sw_finding_follow_event(struct sw_engine *e, const struct sw_envelope *env,
                             const struct sw_event *ev);

/* Returns the household whose facts an event is about to correct, if its author has found need
 * there today and no alert awaits a visit. Otherwise returns SW_NONE, as for a late form, whose
 * facts may meet a bill that the visitor has not seen. */
uint32_t sw_finding_before_facts(struct sw_engine *e, const struct sw_envelope *env);
/* Confirms any alert that those facts have raised, because the visitor has seen its cause. */
void sw_finding_after_facts(struct sw_engine *e, uint32_t household);

/* ---- the module's state, for the engine root (module.c) ----------------------------------- */

/* Creates the engine's state for handling replies. Free it with sw_replies_free(). */
struct sw_replies *sw_replies_new(void);
/* Frees the state from sw_replies_new(). */
void sw_replies_free(struct sw_replies *m);
/* Writes the ids of recent replies to a snapshot, or reads them from one into an empty `m`,
 * depending on the direction of `w`. */
void sw_replies_walk(struct sw_walk *w, struct sw_replies *m);
/* Adds the ids of recent replies, which a replay of the log rebuilds, to the running hash
 * *digest. */
void sw_replies_fold(uint64_t *digest, const struct sw_engine *e);

#endif
