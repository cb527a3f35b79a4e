/* view.c - views: shallow copies of the engine for queries. A view has its own arena and frames. It
 * shares the register, histories, subjects and cases with the engine, and must only read them. */
#include "core/engine/state/state_internal.h"
#include <shouwang/base/mem.h>
#include <stdlib.h>

struct sw_engine *sw_view_open(const struct sw_engine *e, struct sw_ruleset *rules, sw_day day)
{
    struct sw_engine *v = sw_malloc(sizeof(*v));

    *v = *e;
    v->rules = rules;
    v->today = day;
    v->arena = (struct sw_arena){0};
    v->frames = sw_frames_new(rules);
    v->memo = NULL;
    v->lookalikes = sw_lookalikes_new();
    sw_seen_borrow(v, e);
    v->ctx.no_pruning = true;
    return v;
}

void sw_view_close(struct sw_engine *v)
{
    sw_frames_free(v->frames);
    sw_lookalikes_free(v->lookalikes);
    sw_arena_free(&v->arena);
    free(v);
}
