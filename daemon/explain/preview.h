/* preview.h - two courses of one county, to be compared. Private to preview*.c. */
#ifndef EXPLAIN_PREVIEW_H
#define EXPLAIN_PREVIEW_H

#include "engine/rooms.h"
#include <shouwang/base/json.h>
#include <shouwang/explain/preview.h>

enum { AS_IT_IS, AS_IT_WOULD_BE, COURSES };

/* How much more often each text comes up as it would be. */
struct sw_counted {
    struct sw_intern text;
    int64_t *n; /* by number of the text */
    size_t cap;
};

struct sw_courses {
    const struct sw_preview *asked;
    struct sw_engine *e[COURSES];       /* owner: this */
    int which;                          /* of them lives on */
    sw_day begun;                       /* what comes of it counts since; SW_DAY_NEVER: not yet */
    struct sw_counted kinds, receivers; /* of messages */
    int64_t tasks, tasks_ended;         /* more as it would be */
    int64_t tasks_listed;               /* of those: by rules that say `storm: false` */
};

/* preview_put.c: the difference, as members of a JSON object. */
void sw_preview_put(const struct sw_courses *courses, struct sw_jw *w);
/* preview_ending.c: the member `ending`, the orange and red cases that the change would close. */
void sw_preview_put_ending(const struct sw_courses *courses, struct sw_jw *w);

#endif
