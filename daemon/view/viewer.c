/* viewer.c - what the pages need to know about their user. */
#include "view/viewer.h"

static void put_label(struct sw_jw *w, struct sw_str name, struct sw_str label)
{
    sw_jw_object(w);
    sw_jw_member(w, "name", name);
    sw_jw_member(w, "label", label);
    sw_jw_end(w);
}

void sw_viewer_put(const struct sw_engine *e, const struct sw_viewer *v, struct sw_jw *w)
{
    const struct sw_ruleset *rs = e->rules;

    sw_jw_member_int(w, "provisional_year", sw_ruleset_missing_year(rs, e->today));
    sw_jw_list(w, "permissions");
    for (size_t i = 0; sw_permission_names[i] != NULL; i++) {
        if ((v->permissions >> i & 1) != 0)
            sw_jw_cstr(w, sw_permission_names[i]);
    }
    sw_jw_end(w);
    sw_jw_list(w, "places");
    for (size_t i = 0; i < v->n_places; i++)
        put_label(w, sw_area_code(&e->registry, v->place[i].area),
                  sw_area_name(&e->registry, v->place[i].area));
    sw_jw_end(w);
    sw_jw_list(w, "levels");
    for (size_t i = rs->n_levels; i > 0; i--)
        put_label(w, rs->level[i].name, rs->level[i].label);
    sw_jw_end(w);
    sw_jw_list(w, "states");
    for (size_t i = 0; i < rs->workflow->n_states; i++)
        put_label(w, rs->workflow->state[i].name, rs->workflow->state[i].label);
    sw_jw_end(w);
    sw_jw_list(w, "roles");
    for (size_t i = 0; i < rs->routing.n_roles; i++)
        put_label(w, rs->routing.role[i].name, rs->routing.role[i].label);
    sw_jw_end(w);
    sw_jw_list(w, "rules");
    for (size_t i = 0; i < rs->n_rules; i++) {
        if (!rs->rule[i].task)
            put_label(w, rs->rule[i].name, rs->rule[i].label);
    }
    sw_jw_end(w);
}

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
