/* changes.h - what people have changed or reported about a family, for a case's timeline and file.
 * It comes from the audit trail. case_timeline.c implements this. */
#ifndef OFFICE_CASES_CHANGES_H
#define OFFICE_CASES_CHANGES_H

#include "api/call.h"

struct sw_change_entry {
    struct sw_str what; /* empty if the record has no values, as that of a step */
    struct sw_str who, text;
    struct sw_str signer; /* how papers name the author, or empty for `who` */
};

/* Returns the newest audit records of the changes to a household, newest first. The last has the
 * seq 0. The call must have an engine. */
const struct sw_audit_row *sw_household_changes(struct sw_call *call, struct sw_str household);
/* Words one of them. Without an engine `e`, a cadre is named by id. */
struct sw_change_entry sw_change_entry_of(struct sw_call *call, const struct sw_engine *e,
                                          const struct sw_audit_row *record);

#endif
