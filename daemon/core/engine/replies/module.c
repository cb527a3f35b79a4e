/* module.c - creates, frees, saves and loads the state of the replies module. */
#include "core/engine/replies/replies_internal.h"
#include "core/engine/state/saving/walk.h"
#include <stdlib.h>

struct sw_replies *sw_replies_new(void)
{
    return sw_calloc(1, sizeof(struct sw_replies));
}

void sw_replies_free(struct sw_replies *m)
{
    free(m->visit_numbers.at);
    free(m);
}

void sw_replies_walk(struct sw_walk *w, struct sw_replies *m)
{
    WALK_FIELD(w, m->recent);
    WALK_FIELD(w, m->n_recent);
}

void sw_replies_fold(uint64_t *digest, const struct sw_engine *e)
{
    sw_fold(digest, &e->replies->n_recent, sizeof(e->replies->n_recent));
    sw_fold(digest, e->replies->recent, sizeof(e->replies->recent));
}
