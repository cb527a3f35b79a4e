/* viewer.c - what the pages need to know about their user. */
#include "view/viewer.h"

struct sw_engine *sw_viewer_view(const struct sw_engine *e, const struct sw_viewer *v)
{
    struct sw_engine *view = sw_view_open(e, e->rules, e->today);

    view->now = v->now;
    return view;
}

bool sw_viewer_is_responsible(const struct sw_engine *e, const struct sw_viewer *v, int64_t number)
{
    uint32_t index = sw_case_find(e, number);
    const struct sw_case *c = index == SW_NONE ? NULL : sw_case_at(e, index);

    if (c != NULL && c->has_new_alert &&
        sw_viewer_is_cadre_of(e, v, sw_intern_text(&e->registry.household_id, c->subject)))
        return true;
    return c != NULL && !e->rules->workflow->state[c->state].end &&
           (sw_viewer_is(e, v, c->acting) || sw_viewer_asked(e, v, c) != SW_NONE);
}
