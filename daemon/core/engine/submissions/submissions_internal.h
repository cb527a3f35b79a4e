/* submissions_internal.h - the state of the submissions module, and the functions that its files
 * share. Only files in submissions/ include this header. */
#ifndef ENGINE_SUBMISSIONS_INTERNAL_H
#define ENGINE_SUBMISSIONS_INTERNAL_H

#include "core/engine/submissions/submissions.h"

struct sw_submissions {
    SW_ROWS(struct sw_application) applications; /* in order of their numbers */
    uint32_t last_application;                   /* the highest number given to one */
    uint32_t n_unconfirmed;                      /* how many of them are unconfirmed */
    int32_t codes_today, answers_today;          /* what is spent of the budgets in messages.yaml */
    sw_time morning_at;                          /* when results are sent, or SW_TIME_NEVER */
};

/* ---- applications.c and application_results.c --------------------------------------------- */

/* Returns an application for changing, and marks it to be saved when the input ends. */
struct sw_application *sw_application_edit(struct sw_engine *e, const struct sw_application *a);
/* Makes `phone`, a pseudonym, that of the household's contact, which is added if necessary.
 * Invalidates all pointers to applications. */
struct sw_application *sw_contact_set(struct sw_engine *e, uint32_t household, struct sw_str phone);
/* Sets the result, to be sent on the next morning. Does nothing if it is the present one. */
void sw_application_set_result(struct sw_engine *e, const struct sw_application *a,
                               enum sw_application_result result, uint32_t by,
                               struct sw_str reason);
/* Asks the cadre of each household that an application may be from to speak to the family, because
 * the office has ended the application without ordering a visit there. */
void sw_application_pass_on(struct sw_engine *e, const struct sw_application *a);
/* Confirms to the application's phone that it has arrived. */
void sw_application_send_receipt(struct sw_engine *e, const struct sw_application *a);

#endif
