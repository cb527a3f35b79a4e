/* preview.h - the two simulated runs that a preview compares. Private to preview*.c. */
#ifndef EXPLAIN_PREVIEW_H
#define EXPLAIN_PREVIEW_H

#include "engine/notify/notify.h"
#include <shouwang/base/json.h>
#include <shouwang/explain/preview.h>

enum { RUN_ACTIVE, RUN_NEW, RUNS };

/* For each distinct string, its count with the new rules minus its count with the active rules. */
struct sw_count_diff {
    struct sw_intern text;
    int64_t *n; /* the differences, indexed by the string's number in `text` */
    size_t cap;
};

struct sw_preview_runs {
    const struct sw_preview *asked;
    /* the copies of the engine that run the active rules and the new rules; owned by this struct */
    struct sw_engine *e[RUNS];
    int which; /* index in `e` of the copy that is being simulated */
    /* Day of the simulated activation. SW_DAY_NEVER while the copy is still catching up with the
     * clock; messages and tasks are not counted until then. */
    sw_day begun;
    /* how many more or fewer messages the new rules send, by kind of message and by recipient */
    struct sw_count_diff kinds, receivers;
    /* how many more tasks are opened, and closed, with the new rules than with the active ones */
    int64_t tasks, tasks_ended;
    /* how many of the additional `tasks` come from rules that are exempt from storms (`storm:
     * false`) */
    int64_t tasks_listed;
};

/* Writes the differences between the two runs as members of the open JSON object. */
void sw_preview_put(const struct sw_preview_runs *runs, struct sw_jw *w);
/* Writes the JSON member `ending`: the orange and red cases that the new rules would close. */
void sw_preview_put_ending(const struct sw_preview_runs *runs, struct sw_jw *w);

#endif
