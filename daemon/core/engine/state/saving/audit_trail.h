/* audit_trail.h - records each change of the register, with its author, in the same commit.
 *
 * The log has the author of every event, but no index by household. These audit records are that
 * index. The engine never reads them, and writes none before go-live or for an area's events. */
#ifndef ENGINE_STATE_AUDIT_TRAIL_H
#define ENGINE_STATE_AUDIT_TRAIL_H

#include "core/engine/state/accounts.h"
#include "core/engine/state/review_items.h"
#include "core/engine/state/saving/old_values.h"

/* What the audit record says about a household into which another is merged. */
#define AUDIT_ABSORBED "另一户并入"

struct sw_audited_change {
    uint32_t subject; /* may be SW_NONE */
    struct sw_str by; /* an account; nothing is recorded if it is empty */
    const char *what;
    /* Each of these is 0 if the change has none. */
    int64_t case_number;
    uint64_t import;
    uint64_t record;      /* the key of the record that was added to the household's history */
    uint32_t review;      /* the number of the review item that reports it */
    struct sw_str values; /* the member "values" of SW_AUDIT_CHANGED, or empty */
};

/* Returns the account of the current input's author, or `otherwise` if there is none. The operator
 * is named by the Unix account, if that is known. */
struct sw_str sw_author_or(const struct sw_engine *e, struct sw_str otherwise);
/* Adds the audit record of one change. */
void sw_audit_change(struct sw_engine *e, struct sw_audited_change change);
/* Does the same, with the values that have changed since `old` was copied. */
void sw_audit_values(struct sw_engine *e, struct sw_audited_change change,
                     const struct sw_old_values *old);

/* The values that a report about a household is going to change. */
struct sw_old_report {
    struct sw_old_values facts;
    const struct sw_value *reversed; /* the values of the record that it reverses, or NULL */
};
/* Copies that, before the report is added to the history. */
struct sw_old_report sw_old_report_of(struct sw_engine *e, const struct sw_event *ev);
/* Adds the record of an accepted report about a household, if it is a person's act or has changed
 * the household's facts. The other reports are too many, and their author is in the log. */
void sw_audit_report(struct sw_engine *e, const struct sw_envelope *env, const struct sw_event *ev,
                     const struct sw_old_report *old);
/* Adds a record for each household that a registry.* event has affected, or else one for its
 * subject. */
void sw_audit_register(struct sw_engine *e, const struct sw_envelope *env,
                       const struct sw_changed *changed, const struct sw_old_values *old);
/* Adds the record of a row of a report, with the report's number. A household's goes into the trail
 * of that household. Any other has the subject review/NUMBER and keeps the row's words, which thus
 * outlast the report. */
void sw_audit_reported(struct sw_engine *e, const struct sw_reported_change *row);

#endif
