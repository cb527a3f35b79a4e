/* entry_names.c - the names by which a preview refers to entries of the register, whose ids mean
 * nothing to a clerk. */
#include "core/engine/state/accounts.h"
#include "core/engine/viewer/viewer.h"
#include "core/model/register/roster.h"
#include "findings_internal.h"
#include "office/feeds/uploads/preview/consequence.h"
#include "office/register/register.h"

static struct sw_str household_name(struct sw_engine *view, uint32_t household)
{
    return sw_arena_printf(&view->arena, "%.*s%.*s",
                           SW_STR_ARG(sw_place_name(view, household, true)),
                           SW_STR_ARG(sw_head_pseudonym(view, household)));
}

static struct sw_str assignment_name(struct sw_engine *view, const struct sw_assignment *a)
{
    const struct sw_registry *r = &view->registry;

    if (!a->of_area)
        return household_name(view, a->subject);
    return sw_arena_printf(
        &view->arena, "%.*s的%.*s", SW_STR_ARG(sw_place_name(view, AREA_BIT | a->subject, true)),
        SW_STR_ARG(sw_post_label(view, a->subject, sw_registry_text(r, r->team[a->who].role))));
}

/* Returns the names for a list of cadres' ids. */
static struct sw_str names_of(struct sw_engine *view, struct sw_str ids)
{
    struct sw_buf names = {0};
    struct sw_str id;

    while (ids.n > 0 && sw_str_split(&ids, ',', &id))
        sw_buf_printf(&names, "%s%.*s", names.n > 0 ? "、" : "",
                      SW_STR_ARG(sw_cadre_name(view, id)));
    return names.n > 0 ? sw_buf_move(&names, &view->arena) : SW_STR("没有");
}

static struct sw_str shift_name(struct sw_engine *view, const struct sw_shift *s)
{
    const struct sw_str leaders = sw_crew_ids(&view->registry, &s->crew, true, &view->arena);

    return sw_arena_printf(
        &view->arena, "%.*s%s：%s%s%s", SW_STR_ARG(sw_area_name(&view->registry, s->area)),
        sw_shift_period_text(view->rules->schema->zone, s->from, s->until, &view->arena).p,
        names_of(view, sw_crew_ids(&view->registry, &s->crew, false, &view->arena)).p,
        leaders.n > 0 ? "，带班领导" : "", leaders.n > 0 ? names_of(view, leaders).p : "");
}

struct sw_str sw_entry_name(struct sw_engine *view, enum sw_entity entity, struct sw_str id)
{
    const struct sw_registry *r = &view->registry;
    const uint32_t i = sw_entry_find(r, entity, id);

    if (i == SW_NONE)
        return id;
    if (entity == SW_EAREA)
        return sw_place_name(view, AREA_BIT | r->area[i].is, true);
    if (entity == SW_EHOUSEHOLD)
        return household_name(view, i);
    if (entity == SW_EPERSON)
        return sw_arena_printf(
            &view->arena, "%.*s家的%.*s", SW_STR_ARG(household_name(view, r->person[i].household)),
            SW_STR_ARG(r->person[i].shown == SW_NONE ? id
                                                     : sw_registry_text(r, r->person[i].shown)));
    if (entity == SW_ETEAM)
        return sw_registry_text(r, r->team[i].name);
    if (entity == SW_EASSIGNMENT)
        return assignment_name(view, &r->assignment[r->current_assignment[i]]);
    if (entity == SW_ESHIFT)
        return shift_name(view, &r->shift[r->current_shift[i]]);
    return sw_cadre_with_phone(
        r, &r->cadre[entity == SW_ECADRE ? i : r->absence[r->current_absence[i]].cadre],
        &view->arena);
}

struct sw_str sw_row_value_text(struct sw_engine *view, const struct sw_field *f, struct sw_value v)
{
    static const struct {
        const char *field;
        enum sw_entity entity;
    } references[] = {{"household", SW_EHOUSEHOLD}, {"into", SW_EHOUSEHOLD}, {"cadre", SW_ECADRE},
                      {"leader", SW_ECADRE},        {"stand_in", SW_ECADRE}, {"team", SW_ETEAM}};

    if (sw_str_is(f->name, "cadres") || sw_str_is(f->name, "leaders"))
        return names_of(view, v.kind == SW_KSTRING ? sw_value_text(v) : SW_STR(""));
    if (v.kind == SW_KUNKNOWN)
        return SW_STR("不详");
    if (f->type == SW_FAREA)
        return sw_area_name(&view->registry, (uint32_t)v.i);
    if (v.kind != SW_KSTRING)
        return sw_fact_text(view, f, v);
    for (size_t i = 0; i < SW_COUNTOF(references); i++) {
        if (sw_str_is(f->name, references[i].field))
            return sw_entry_name(view, references[i].entity, sw_value_text(v));
    }
    return sw_value_text(v);
}
