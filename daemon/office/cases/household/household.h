/* household.h - the parts of the household operations that the phone pages share with the API.
 *
 * These functions work only in the daemon. They check the caller's access themselves, record an
 * error in the call on failure, and otherwise write to call->w or queue events. A household that is
 * hidden from the caller gives SW_STATUS_NOT_FOUND, like one that does not exist. Repeats with the
 * same call->idempotency_key count once. Layer: api. */
#ifndef API_NOUNS_HOUSEHOLD_H
#define API_NOUNS_HOUSEHOLD_H

#include "api/call.h"
#include "office/register/household.h"

/* Writes the page of the household `id` (sw_household_page_type), and queues the audit record of
 * that view. */
enum sw_status sw_household_page_put(struct sw_call *call, struct sw_str id);

/* What a visitor typed, as NUL-terminated texts. Each may be empty. */
struct sw_typed_visit {
    struct sw_str income;  /* of the whole household in the last 12 months, in yuan */
    struct sw_str spent;   /* necessary spending that was not on record, in yuan */
    struct sw_str members; /* the number of members */
    struct sw_str savings; /* the value of the fact `cushion` */
    struct sw_str note;
    struct sw_str revision; /* the "revision" of the page on which the form was filled in */
    struct sw_str facts;    /* other facts, such as "safe_water=true,disabled@MEMBER=2" */
    struct sw_str needy; /* whether the family is in need: "true", "false", "unreached" or empty */
    struct sw_str phone; /* the family's own mobile number, or "0" if it no longer has one */
    struct sw_str refer; /* referrals, such as "dibao,care@MEMBER" */
    /* The rest are as for `case act`. `verdict` is its action, and `number` its case. */
    struct sw_str number, if_state, verdict, reason;
    struct sw_str measure, amount, provider, delivered;
    const struct sw_typed_visit *as_typed; /* a copy from before the checks normalised it */
};
/* Checks whether the visitor found nobody at home. */
static inline bool sw_visit_is_unreached(const struct sw_typed_visit *v)
{
    return sw_str_is(v->needy, "unreached") || sw_str_is(v->verdict, "unreached");
}
/* Reads a visit through `get`, which returns an argument of `household visit` by its name. */
struct sw_typed_visit sw_typed_visit_read(struct sw_str (*get)(void *from, const char *name),
                                          void *from);
/* Queues all parts of a logged-in person's visit to the household `id`. They are not atomic: the
 * result's "notes" say what the case has accepted or refused, and what waits for approval. The
 * call's operation must declare the argument "household". Returns SW_STATUS_INVALID for a bad value
 * and SW_STATUS_CONFLICT for a household that has ended. A form that a phone has stored is
 * forwarded instead; see offline.h. */
enum sw_status sw_household_visit(struct sw_call *call, struct sw_str id,
                                  struct sw_typed_visit visit);
/* Queues an informant's estimate of the savings of the household `id`, which does not count as a
 * visit. Returns SW_STATUS_INVALID unless `savings` is one of the choices. */
enum sw_status sw_household_estimate(struct sw_call *call, struct sw_str id, struct sw_str savings);

/* A report that a family is in difficulty, as NUL-terminated texts. */
struct sw_family_report {
    struct sw_str village; /* the code of one of sw_viewer_villages() */
    struct sw_str name;    /* of the head */
    struct sw_str text;
    struct sw_str phone; /* may be empty */
    bool is_unlisted;    /* the reporter says that the family is not in the register */
};
/* Queues a logged-in person's report. It reaches a household only if exactly one head in the
 * village has that name. Any other report goes to the county office, so that no report is attached
 * to the wrong family. Returns SW_STATUS_INVALID if the name or text is missing or too long. */
enum sw_status sw_household_report(struct sw_call *call, struct sw_family_report report);

#endif
