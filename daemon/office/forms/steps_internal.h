/* steps_internal.h - the steps of a case that a paper form may cite. Private to forms/.
 *
 * A step is an entry of the case's timeline. It is NULL if there is no valid one. */
#ifndef FORMS_STEPS_INTERNAL_H
#define FORMS_STEPS_INTERNAL_H

#include "forms.h"

enum { FORM_CHECKING, FORM_REVIEW, FORM_AUDIT, FORM_DECISION, FORM_DECISIONS };
/* The names of those states, which are also the keys of their placeholders. */
extern const char *const sw_form_states[FORM_DECISIONS];

enum sw_posting_status { POSTING_RUNS, POSTING_RAN_OUT, POSTING_CUT_SHORT, POSTING_UNKNOWN };

/* A public notice, and what has become of it. */
struct sw_posting {
    const struct sw_json *step; /* with which it began */
    enum sw_posting_status status;
    bool follows_visit;
    bool is_decided; /* its procedure has ended */
    bool is_void;    /* the proposal has failed, or the family has moved or ended */
};

struct sw_form_steps {
    const struct sw_json *merge;   /* the steps before this one are about another family */
    const struct sw_json *own;     /* the first step about this family */
    const struct sw_json *finding; /* the newest or, after the asset check, the one before that */
    const struct sw_json *last;    /* the family's newest finding or decision */
    bool has_procedure;
    const struct sw_json *end;    /* the first step of the next procedure */
    const struct sw_json *newest; /* of the proposal and the decisions on it */
    const struct sw_json *proposal, *consent, *decision[FORM_DECISIONS], *registered;
    const struct sw_json *objection; /* the newest arrival or closing of written objections */
    struct sw_posting posting;
};

/* Returns the valid steps of the form's procedure. `page` is as for sw_form_is_ready(). */
struct sw_form_steps sw_form_steps_of(const struct sw_form *form, const struct sw_json *page);
/* Returns the step whose facts the form shows, or NULL for today's. `is_running` says that the case
 * is in the form's procedure now. */
const struct sw_json *sw_form_step_shown(const struct sw_form *form, const struct sw_json *page,
                                         const struct sw_form_steps *v, bool is_running);
/* Checks whether a step is of this kind. */
bool sw_form_step_is(const struct sw_json *step, const char *kind);
/* Checks whether a step agrees or disagrees in `state`, or in its counterpart of the exit. */
bool sw_form_step_decides(const struct sw_json *step, const char *state);

#endif
