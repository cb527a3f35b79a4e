/* findings.h - what the rows of a table have done to the register: which entries they have added,
 * changed and ended, and what else a person should see before they are really stored. The findings
 * watch a service take the rows, so a row that it refuses counts for nothing. */
#ifndef PREVIEW_FINDINGS_H
#define PREVIEW_FINDINGS_H

#include "core/result/result.h"
#include "office/feeds/uploads/plan/plan.h"
#include "service/loop/service.h"

struct sw_findings;

extern const struct sw_result_type sw_register_diff_type;

/* Creates empty findings. `plan` must outlive the result. A table
 * `is_by_names` if a layout reads it; the ids of any other are taken to be right. */
struct sw_findings *sw_findings_new(struct sw_service *service,
                                    const struct sw_table_plan_totals *plan, bool is_by_names);
/* Returns the watcher with which the table's events have to be offered. */
struct sw_watcher *sw_findings_watcher(struct sw_findings *f);
/* Checks whether the watcher's current event is a row of the register that changes nothing. */
bool sw_findings_expect_repeat(const struct sw_findings *f);
/* Adds what only the final state shows. Call it before the functions below. */
void sw_findings_conclude(struct sw_findings *f);
/* Frees the findings. */
void sw_findings_free(struct sw_findings *f);

/* Writes the findings as one object of sw_register_diff_type, with pseudonyms. */
void sw_findings_put(const struct sw_findings *f, struct sw_jw *w);
/* Returns a hash of the reasons why a person has to confirm the table, or 0 if there are none. */
uint64_t sw_findings_doubts(const struct sw_findings *f);
/* Appends the counts and doubts, which name no person, as lines in the current language. */
void sw_findings_summarise(const struct sw_findings *f, struct sw_buf *out);
/* Appends some examples of each finding likewise. They have pseudonyms. */
void sw_findings_illustrate(const struct sw_findings *f, struct sw_buf *out);

/* Returns why an event of a refused row, as the parser has written it, needs a preview, or NULL if
 * it does not. The row's table says what was true at `stated`. */
const char *sw_correction_objection(struct sw_service *service, struct sw_str event,
                                    struct sw_str author, sw_time stated, struct sw_arena *arena);

#endif
