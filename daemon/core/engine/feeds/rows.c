/* rows.c - the persisted tables of the feeds module: the troubles of each feed, and the open tasks
 * about pending events. The rest of the module's state is rebuilt from the log. */
#include "core/engine/feeds/feeds_internal.h"
#include <stdlib.h>

#define FEED(name, m, is_) COLUMN(name, struct sw_feed_watch, m, is_)
static const struct sw_member feed_columns[] = {
    WHICH("feed", IS_FEED),
    FEED("silent", trouble[SW_FEED_SILENT], IS_DAY),
    FEED("late", trouble[SW_FEED_LATE], IS_DAY),
    FEED("short", trouble[SW_FEED_SHORT], IS_DAY),
    FEED("long", trouble[SW_FEED_LONG], IS_DAY),
    FEED("sum", trouble[SW_FEED_SUM], IS_DAY),
    FEED("many", trouble[SW_FEED_MANY], IS_DAY),
    FEED("few", trouble[SW_FEED_FEW], IS_DAY),
    FEED("amounts", trouble[SW_FEED_AMOUNTS], IS_DAY),
    FEED("times", times, IS_INT),
    FEED("is_less", is_less, IS_INT),
    FEED("unreported", unreported, IS_INT),
    FEED("refused", trouble[SW_FEED_REFUSED], IS_DAY),
};

static void persist_feed(struct sw_engine *e, uint64_t feed)
{
    sw_put_row(e, &sw_feed_table, &e->feeds->watch[feed], feed, false);
}

static bool load_feed(struct sw_engine *e, void *object, uint64_t which)
{
    const struct sw_feed_watch *row = object;
    struct sw_feed_watch *w;

    if ((uint32_t)which == SW_NONE)
        /* Ignore a stored row about a feed that schema.yaml no longer declares; it is not an
         * error. */
        return true;
    w = &e->feeds->watch[which];
    memcpy(w->trouble, row->trouble, sizeof(w->trouble));
    w->times = row->times;
    w->is_less = row->is_less;
    w->unreported = row->unreported;
    return true;
}

const struct sw_persisted_table sw_feed_table = {
    TABLE("feed", TABLE_FEED, feed_columns, 1, sizeof(struct sw_feed_watch)), persist_feed,
    load_feed};

static const struct sw_member pending_columns[] = {
    WHICH("event", IS_INT),
    COLUMN("task", struct sw_pending_event, task, IS_INT),
};

void sw_persist_pending(struct sw_engine *e, const struct sw_pending_event *p, bool deleted)
{
    sw_put_row(e, &sw_pending_table, p, sw_pending_number(e, p), deleted);
}

struct pending_position {
    uint64_t number;
    uint32_t index;
};

static int compare_numbers(const void *a, const void *b)
{
    const struct pending_position *x = a;
    const struct pending_position *y = b;

    return (x->number > y->number) - (x->number < y->number);
}

static struct pending_position *index_pending(struct sw_engine *e)
{
    const struct sw_feeds *m = e->feeds;
    struct pending_position *index = sw_calloc((size_t)m->pending.n + 1, sizeof(*index));

    for (uint32_t i = 0; i < m->pending.n; i++)
        index[i] = (struct pending_position){sw_pending_number(e, &m->pending.at[i]), i};
    qsort(index, m->pending.n, sizeof(*index), compare_numbers);
    return index;
}

static bool load_pending(struct sw_engine *e, void *object, uint64_t which)
{
    const struct pending_position wanted = {.number = which};
    const struct pending_position *found;
    struct sw_feeds *m = e->feeds;

    if (m->by_number == NULL)
        m->by_number = index_pending(e);
    found = bsearch(&wanted, m->by_number, m->pending.n, sizeof(wanted), compare_numbers);
    if (found != NULL) {
        m->pending.at[found->index].task = ((const struct sw_pending_event *)object)->task;
        m->pending_red++;
    }
    return true;
}

const struct sw_persisted_table sw_pending_table = {
    TABLE("asked", TABLE_PENDING, pending_columns, 1, sizeof(struct sw_pending_event)), NULL,
    load_pending};
