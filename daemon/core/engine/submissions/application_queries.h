/* application_queries.h - families' own applications for help (农户自主申报): their events, and how
 * pages read them. Layer: engine. */
#ifndef ENGINE_SUBMISSIONS_APPLICATION_QUERIES_H
#define ENGINE_SUBMISSIONS_APPLICATION_QUERIES_H

#include "core/engine/viewer/viewer.h"

/* ---- events ------------------------------------------------------------------------------- */

/* The public form was sent for the village area/CODE. The data has `name` and `kind`, and may have
 * `text`, `phone` and `proxy` (any text, if somebody applies on the family's behalf). */
#define SW_APPLICATION_ADD "application.add"
/* The applicant of application/NUMBER has entered the code that was sent to the phone. */
#define SW_APPLICATION_VERIFY "application.verify"

/* The other events are commands, so their data has `by` and `reason`. */

/* Accepts application/NUMBER for `household`, by default the one that its name matched. */
#define SW_APPLICATION_ACCEPT "application.accept"
/* Records whose phone application/NUMBER gives: `owner` is "family" or "other". For
 * household/ID, `phone` is the family's own from now on; without it, none is. */
#define SW_APPLICATION_CONFIRM "application.confirm"
/* Ends application/NUMBER with the office's own answer, and notifies the household's cadre. With
 * `repeats`, also ends the unconfirmed applications with the same village and name. */
#define SW_APPLICATION_CLOSE "application.close"
/* Sets aside the unconfirmed applications of area/CODE up to the number `through`, except those
 * whose name matches a household. */
#define SW_APPLICATION_DISMISS "application.dismiss"

/* ---- the public form ---------------------------------------------------------------------- */

/* Returns how many applications one network may send in a day, or 0 if the county takes none: its
 * rules do not provide for them, or it has not gone live. */
int32_t sw_applications_per_network(const struct sw_engine *e);
/* Returns the number of applications in the state "unconfirmed". */
uint32_t sw_unconfirmed_applications(const struct sw_engine *e);
/* Returns the kinds of hardship that self.report allows, or NULL if the schema declares none. They
 * are borrowed from the active rules. */
const struct sw_enum *sw_hardship_kinds(const struct sw_engine *e);

/* All that an applicant may learn. It changes by what people do, and never by the register alone.
 */
struct sw_application_receipt {
    uint32_t number; /* 0 if there is no such application */
    sw_time at;
    struct sw_str name;  /* a pseudonym, valid until the engine's next input */
    struct sw_str phone; /* the same; may be empty */
    bool has_code;       /* the day's budget allows one code to be sent to the phone */
    bool is_verified;    /* that code has been entered */
    bool is_accepted;    /* the office has ordered a visit, whose result is still to come */
    bool is_dealt_with;  /* there is a result, of any kind */
};
/* Returns the receipt for the SW_APPLICATION_ADD event that the pages sent with this id. */
struct sw_application_receipt sw_application_receipt(const struct sw_engine *e,
                                                     struct sw_str event_id);

/* ---- the office --------------------------------------------------------------------------- */

/* Returns the number of the newest application, or 0. */
uint32_t sw_last_application(const struct sw_engine *e);
/* Returns an instant before which all applications in the state "expired" arrived, or 0 if there
 * are none. The retention purge has to delete them. */
sw_time sw_expired_applications_before(const struct sw_engine *e);

#endif
