/* view.c - a copy of the engine's own struct whose working storage (arena, reads, caches of
 * parameters) is its own. The state behind it - registry, histories, standings, cases - is shared
 * and only read, so nothing of the engine changes. */
#include "engine/rooms.h"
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
    sw_seen_borrow(v, e);
    v->ctx.no_pruning = true;
    return v;
}

void sw_view_close(struct sw_engine *v)
{
    sw_frames_free(v->frames);
    sw_arena_free(&v->arena);
    free(v);
}
