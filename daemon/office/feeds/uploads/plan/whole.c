/* whole.c - finds the households and persons that a whole list of the register omits. Only those in
 * the places that it covers end, and only those of a type that occurs in it. */
#include "core/model/register/members.h"
#include "plan_internal.h"

/* ---- what the list covers ----------------------------------------------------------------- */

/* Returns the element of plan->has_type for a household with the facts `value`, and sets
 * *is_monitored. */
static bool *type_of(struct sw_table_plan *plan, const struct sw_engine *e,
                     const struct sw_value *value, bool *is_monitored)
{
    uint32_t kind = e->rules->fact[FACT_KIND];
    uint32_t monitored = e->rules->fact[FACT_MONITORED];

    *is_monitored = monitored != SW_NONE && sw_value_is_true(value[monitored]);
    return &plan->has_type[*is_monitored][kind != SW_NONE && value[kind].kind == SW_KENUM
                                              ? value[kind].i
                                              : PLAN_KINDS - 1];
}

static bool is_in_covered_area(struct sw_table_plan *plan, const struct sw_registry *r,
                               uint32_t area)
{
    for (uint32_t i = 0; i < plan->covered.n; i++) {
        if (sw_area_within(r, area, plan->covered.at[i]))
            return true;
    }
    return plan->covered.n == 0 && SW_ELEMENT(plan->area, area)->is_in_table;
}

/* Reads a household's row as the engine would. A village that is not registered yet is left out. */
static bool read_row(struct sw_engine *e, struct sw_envelope env, struct sw_row_change *change)
{
    struct sw_json data = {.kind = SW_JOBJECT};
    struct sw_json **link = &data.first;
    struct sw_err err;

    for (const struct sw_json *m = env.data == NULL ? NULL : env.data->first; m != NULL;
         m = m->next) {
        if (sw_str_is(m->key, "area") && sw_registry_area(&e->registry, m->text) == SW_NONE)
            continue;
        *link = SW_ARENA_NEW(&e->arena, struct sw_json);
        **link = *m;
        link = &(*link)->next;
        data.count++;
    }
    *link = NULL;
    env.data = &data;
    return sw_row_compare(&e->registry, &e->arena, e->rules->schema, &env, e->now, change, &err) ==
           SW_ACCEPTED;
}

void sw_plan_note_coverage(struct sw_table_plan *plan, struct sw_engine *view,
                           struct sw_envelope env)
{
    const struct sw_str code = sw_json_text(env.data, "area");
    const bool is_in_new_area = code.n > 0 && sw_registry_area(&view->registry, code) == SW_NONE;
    struct sw_value value[SW_FIELDS_MAX] = {0};
    struct sw_row_change c;
    bool is_covered = is_in_new_area;
    bool is_monitored;

    if (!read_row(view, env, &c))
        return;
    for (uint32_t i = 0; i < view->rules->schema->streams[SW_FACTS].n_fields; i++)
        value[i] = c.after[i].kind != SW_KUNKNOWN || c.field[i] == SW_FIELD_CHANGED ? c.after[i]
                                                                                    : c.before[i];
    *type_of(plan, view, value, &is_monitored) = true;
    plan->has_kinds |= sw_json_text(env.data, "kind").n > 0;
    plan->has_unmonitored |= !is_monitored;
    if (!is_in_new_area && value[SW_FACT_AREA].kind != SW_KUNKNOWN) {
        const uint32_t area = (uint32_t)value[SW_FACT_AREA].i;

        SW_ELEMENT(plan->area, area)->is_in_table = true;
        is_covered = is_in_covered_area(plan, &view->registry, area);
    }
    if (is_covered && c.entry != SW_NONE)
        *SW_ELEMENT(plan->household_mark, c.entry) |= MARK_COVERED;
}

/* ---- what a whole list omits -------------------------------------------------------------- */

/* Checks whether the table is expected to list households of this household's type. If the covered
 * areas were named and the table gives no types, it is expected to list every type, unless all
 * households in the table are monitored. */
static bool is_of_covered_type(struct sw_table_plan *plan, const struct sw_engine *e,
                               uint32_t household)
{
    struct sw_value value[SW_FIELDS_MAX];
    bool is_monitored;
    bool has_type;

    /* Use the type from the last import. A household that the county has started to monitor since
     * then is not yet expected in an export of monitored households. */
    sw_history_stated(
        &e->registry.household[household].history, &e->rules->schema->streams[SW_FACTS],
        (struct sw_fact_filter){.person = SW_NONE, .last = UINT32_MAX, .only_imported = true},
        value);
    has_type = *type_of(plan, e, value, &is_monitored);
    return plan->covered.n == 0 || plan->has_kinds ? has_type
                                                   : is_monitored || plan->has_unmonitored;
}

static bool is_omitted(const struct sw_standing *s, uint8_t mark)
{
    return s->listed == SW_LISTED && (mark & MARK_SEEN) == 0;
}

static void search_members(struct sw_table_plan *plan, const struct sw_engine *e,
                           uint32_t household)
{
    const struct sw_registry *r = &e->registry;

    for (uint32_t p = r->household[household].first_person; p != SW_NONE;
         p = r->person[p].next_in_household) {
        if (!sw_person_is_member(&r->person[p]) ||
            !is_omitted(&r->person[p].standing, *SW_ELEMENT(plan->person_mark, p)))
            continue;
        *SW_ADD(plan->gone_persons) = p;
        plan->person_mark.at[p] |= MARK_GONE;
    }
}

static void search_register(struct sw_table_plan *plan, struct sw_engine *view, uint32_t household)
{
    const struct sw_household *h = &view->registry.household[household];
    uint8_t mark = *SW_ELEMENT(plan->household_mark, household);
    bool is_covered = h->area != SW_NONE && is_in_covered_area(plan, &view->registry, h->area);
    /* This holds also for a household that the table brings back or moves here. Otherwise its
     * former members would return with it, and only the next import would end them. */
    bool lists_members = (mark & MARK_HAS_PERSONS) != 0 &&
                         (is_covered || (mark & MARK_COVERED) != 0 || plan->covered.n == 0);

    if (lists_members)
        search_members(plan, view, household);
    /* A household that has already ended here gets an ending event too if the list omits it. That
     * records that the national system has removed it, and takes it off `household to-enter`. */
    if (sw_household_has_ended(h) && h->merged_into == SW_NONE && is_covered &&
        plan->rows[SW_EHOUSEHOLD] > 0 && is_omitted(&h->standing, mark) &&
        is_of_covered_type(plan, view, household))
        *SW_ADD(plan->gone_households) = household;
    if (!sw_household_is_current(h) || h->area == SW_NONE)
        return;
    if (is_covered && plan->rows[SW_EHOUSEHOLD] > 0 && is_omitted(&h->standing, mark) &&
        !sw_household_is_local(&view->registry, household)) {
        if (!is_of_covered_type(plan, view, household)) {
            plan->totals.outside++;
            return;
        }
        *SW_ADD(plan->gone_households) = household;
        return;
    }
    /* A table that has only persons covers every household of the areas that were named. */
    if (!lists_members && is_covered && plan->rows[SW_EPERSON] > 0 &&
        plan->rows[SW_EHOUSEHOLD] == 0)
        search_members(plan, view, household);
}

static void search_lists(struct sw_table_plan *plan, struct sw_engine *view, uint32_t household)
{
    const uint32_t area = sw_place_of(view, household);

    if (area == SW_NONE ||
        !(plan->covered.n == 0 ? SW_ELEMENT(plan->area, area)->is_in_list
                               : is_in_covered_area(plan, &view->registry, area)))
        return;
    for (uint32_t i = 0; i < plan->lists.n; i++)
        sw_plan_search_list(plan, view, &plan->lists.at[i], household);
}

void sw_plan_search_household(struct sw_table_plan *plan, struct sw_engine *view,
                              uint32_t household)
{
    search_register(plan, view, household);
    search_lists(plan, view, household);
}
