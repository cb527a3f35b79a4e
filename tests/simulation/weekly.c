/* weekly.c - checks that no phone gets two weekly texts in one week. */
#include "core/engine/notify/notify.h"
#include "core/engine/notify/storms/storms.h"
#include "simulation.h"

/* Returns the Monday of a weekly text's week, and 0 for any other message. */
static sw_day week_of(const struct sw_engine *e, const struct sent *s)
{
    return strcmp(s->kind, "weekly") != 0 ? 0
                                          : sw_monday(sw_zone_day(e->rules->schema->zone, s->at));
}

void check_weekly(struct checker *c, const struct play *p, const struct sw_engine *e, bool resends)
{
    for (; c->weekly_checked < p->n_sent; c->weekly_checked++) {
        struct sent *s = &p->sent[c->weekly_checked];

        if (week_of(e, s) == 0)
            continue;
        s->is_forgotten |= resends;
        c->applied[INV_WEEKLY]++;
        for (const struct sent *old = p->sent; old < s; old++) {
            if (strcmp(old->to, s->to) == 0 && week_of(e, old) == week_of(e, s) &&
                (old->at != s->at || strcmp(old->body, s->body) == 0) &&
                !exempt(c, EX_WEEKLY_RESENT, old->is_forgotten || s->is_forgotten))
                violated(c, INV_WEEKLY, "%s got %s and %s", s->to, old->id, s->id);
        }
    }
}
