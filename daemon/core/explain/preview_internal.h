/* preview_internal.h - the state of a preview, which simulates the engine once with the active
 * rules and once with new rules and compares the results. Private to preview*.c. */
#ifndef EXPLAIN_PREVIEW_INTERNAL_H
#define EXPLAIN_PREVIEW_INTERNAL_H

#include "core/engine/notify/notify.h"
#include "core/explain/preview.h"
#include <shouwang/base/json.h>

enum { RUN_ACTIVE, RUN_NEW, RUNS };

/* Counts messages by a string, such as their kind or recipient. For each distinct string, holds the
 * count under the new rules minus the count under the active rules. */
struct sw_count_diff {
    struct sw_intern text;
    /* for each string, indexed by its number in `text`: its count under the new rules minus its
     * count under the active rules */
    int64_t *n;
    size_t cap;
};

struct sw_preview_runs {
    const struct sw_preview *asked;
    /* the copies of the engine that run the active rules and the new rules; owned by this struct */
    struct sw_engine *e[RUNS];
    /* which simulation is running, as an index into `e`: RUN_ACTIVE (with the active rules) or
     * RUN_NEW (with the new rules) */
    int which;
    /* The day on which the simulation activates the new rules. It is SW_DAY_NEVER while the
     * simulated engine is catching up to the present, as it must if the daemon is stopped. Messages
     * and tasks from that time are not counted as effects of the new rules. */
    sw_day begun;
    /* how many more or fewer messages the new rules send, by kind of message and by recipient */
    struct sw_count_diff kinds, receivers;
    /* how many more tasks are opened, and closed, with the new rules than with the active ones */
    int64_t tasks, tasks_ended;
    /* how many of the additional `tasks` come from rules that are exempt from storms (`storm:
     * false`) */
    int64_t tasks_listed;
};

/* Writes the differences between the simulation with the active rules and the one with the new
 * rules, as an object. `ahead` is the next day on which only one of them changes, or SW_DAY_NEVER.
 */
void sw_preview_put(const struct sw_preview_runs *runs, sw_day ahead, struct sw_jw *w);

extern const struct sw_result_type sw_claim_effect_type;
/* Writes an object for each rule whose claims can differ between the engines of `old` and `now`. */
void sw_preview_put_claims(const struct sw_result *old, const struct sw_result *now);

#endif
