/* module.c - creates, frees, saves and loads the state of the replies module, and gives the rest of
 * the engine read access to the unhandled replies. */
#include "engine/replies/replies_internal.h"
#include "engine/state/walk.h"
#include <stdlib.h>

struct sw_replies *sw_replies_new(void)
{
    return sw_calloc(1, sizeof(struct sw_replies));
}

void sw_replies_free(struct sw_replies *m)
{
    free(m->unhandled.at);
    free(m);
}

void sw_replies_walk(struct sw_walk *w, struct sw_replies *m)
{
    WALK_ROWS(w, m->unhandled);
    WALK_FIELD(w, m->recent);
    WALK_FIELD(w, m->n_recent);
}

void sw_replies_fold(uint64_t *digest, const struct sw_engine *e)
{
    sw_fold(digest, &e->replies->n_recent, sizeof(e->replies->n_recent));
    sw_fold(digest, e->replies->recent, sizeof(e->replies->recent));
}

void sw_replies_persist_all(struct sw_engine *e)
{
    for (uint32_t i = 0; i < e->replies->unhandled.n; i++)
        sw_put_row(e, &sw_unhandled_reply_table, &e->replies->unhandled.at[i], 0, false);
}

void sw_replies_clear(struct sw_engine *e)
{
    e->replies->unhandled.n = 0;
}

void sw_replies_copy_county_row(struct sw_replies *m, struct sw_county_row *row, bool is_load)
{
    COUNTY_COPY(is_load, row->last_unhandled_reply, m->last_number);
}

uint32_t sw_n_unhandled(const struct sw_engine *e)
{
    return e->replies->unhandled.n;
}

const struct sw_unhandled_reply *sw_unhandled_get(const struct sw_engine *e, uint32_t i)
{
    return &e->replies->unhandled.at[i];
}

uint32_t sw_calls_for_help(const struct sw_engine *e, struct sw_str phone)
{
    uint32_t n = 0;

    for (uint32_t i = 0; i < e->replies->unhandled.n; i++) {
        const struct sw_unhandled_reply *u = &e->replies->unhandled.at[i];

        n += u->why == UNHANDLED_HELP && (phone.n == 0 || sw_str_is(phone, u->phone));
    }
    return n;
}
