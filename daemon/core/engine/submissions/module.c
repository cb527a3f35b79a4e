/* module.c - creates, frees, saves and loads the state of the submissions module. */
#include "core/engine/state/saving/walk.h"
#include "core/engine/submissions/submissions_internal.h"
#include <stdlib.h>

struct sw_submissions *sw_submissions_new(void)
{
    struct sw_submissions *m = sw_calloc(1, sizeof(*m));

    m->morning_at = SW_TIME_NEVER;
    return m;
}

void sw_submissions_free(struct sw_submissions *m)
{
    free(m->applications.at);
    free(m);
}

void sw_submissions_walk(struct sw_walk *w, struct sw_submissions *m)
{
    WALK_ROWS(w, m->applications);
    WALK_FIELD(w, m->n_unconfirmed);
}

void sw_submissions_persist_all(struct sw_engine *e)
{
    for (uint32_t i = 0; i < e->submissions->applications.n; i++)
        sw_put_row(e, &sw_application_table, &e->submissions->applications.at[i], 0, false);
}

void sw_submissions_clear(struct sw_engine *e)
{
    e->submissions->applications.n = e->submissions->n_unconfirmed = 0;
}

void sw_submissions_copy_county_row(struct sw_submissions *m, struct sw_county_row *row,
                                    bool is_load)
{
    COUNTY_COPY(is_load, row->applications_at, m->morning_at);
    COUNTY_COPY(is_load, row->last_application, m->last_application);
    COUNTY_COPY(is_load, row->codes_today, m->codes_today);
    COUNTY_COPY(is_load, row->answers_today, m->answers_today);
}
