/* viewer_tasks.c - the open tasks in one user's areas, read from the engine's memory. */
#include "engine/evaluate/tasks.h"
#include "view/viewer.h"
#include <shouwang/engine/worklist.h>
#include <stdlib.h>

/* The tasks that no rule raises. They end when the case moves on or the register is corrected. A
 * task's kind is its index here, or OWN_KINDS plus the index of its rule. */
enum { KIND_CASE, KIND_HEAD, OWN_KINDS };
static const struct {
    const char *name, *label, *text;
} own_kinds[OWN_KINDS] = {
    {"clearance", "预警可以了结", "风险已消除，或这户已不在名册里。请核实后在预警里办理"},
    {"new_head", "登记新户主", "户主已去世或迁出，请核实家里还有谁，并在名册里登记新户主"},
};

struct task {
    sw_day since; /* 0 if the day is not known */
    uint32_t household, kind;
};

struct search {
    struct sw_engine *view;
    struct sw_str wanted; /* the name of the kind to list; empty for all */
    uint32_t *of_kind;    /* the number of tasks of each kind, wanted or not */
    SW_ROWS(struct task) found;
};

static struct sw_str kind_name(const struct sw_engine *e, uint32_t kind)
{
    return kind < OWN_KINDS ? sw_str(own_kinds[kind].name) : e->rules->rule[kind - OWN_KINDS].name;
}

static struct sw_str kind_label(struct sw_engine *e, uint32_t kind)
{
    const struct sw_rule *r;

    if (kind < OWN_KINDS)
        return sw_str(own_kinds[kind].label);
    r = &e->rules->rule[kind - OWN_KINDS];
    /* Any other rule raises a task only to ask for facts that it lacks. */
    return r->task || r->list != NULL
               ? r->label
               : sw_arena_printf(&e->arena, "补充信息：%.*s", SW_STR_ARG(r->label));
}

static void add(struct search *s, uint32_t household, uint32_t kind, sw_day since)
{
    s->of_kind[kind]++;
    if (s->wanted.n == 0 || sw_str_eq(s->wanted, kind_name(s->view, kind)))
        *SW_ADD(s->found) = (struct task){since, household, kind};
}

static void add_tasks_of(struct search *s, uint32_t household)
{
    const struct sw_engine *e = s->view;
    uint32_t open = sw_open_case(e, household);
    size_t n;
    const struct sw_hit *hits = sw_hits(e, household, &n);

    if (open != SW_NONE && sw_case_at(e, open)->has_task)
        add(s, household, KIND_CASE, 0);
    if (e->registry.household[household].needs_head)
        add(s, household, KIND_HEAD, 0);
    for (const struct sw_hit *h = hits; n > 0; n--, h++) {
        if (h->task == TASK_OPEN)
            add(s, household, OWN_KINDS + (uint32_t)h->rule,
                sw_hit_counts(h) ? h->since : h->asked);
    }
}

static void find(struct search *s, const struct sw_viewer *v, struct sw_str area)
{
    const struct sw_engine *e = s->view;
    uint32_t within = sw_registry_area(&e->registry, area);
    bool *is_searched = SW_ARENA_ARRAY(&s->view->arena, bool, (size_t)sw_area_count(e) + 1);

    for (uint32_t a = 0; a < sw_area_count(e); a++)
        is_searched[a] =
            (area.n == 0 || (within != SW_NONE && sw_area_within(&e->registry, a, within))) &&
            (sw_viewer_permissions_in(e, v, a) & SW_PERMISSION_WORKBENCH) != 0;
    for (uint32_t h = 0; h < sw_household_count(e); h++) {
        uint32_t place = sw_place_of(e, h);

        if (place != SW_NONE && is_searched[place] &&
            e->registry.household[h].merged_into == SW_NONE)
            add_tasks_of(s, h);
    }
}

static int older(const void *a, const void *b)
{
    const struct task *x = a;
    const struct task *y = b;

    if (x->since != y->since)
        return x->since < y->since ? -1 : 1;
    if (x->household != y->household)
        return x->household < y->household ? -1 : 1;
    return x->kind < y->kind ? -1 : 1;
}

/* Returns the name of the cadre who would handle a new case of the household today, or an empty
 * string. */
static struct sw_str cadre_of(struct sw_engine *e, uint32_t household)
{
    struct sw_case c = {.subject = household, .level = sw_subject_of(e, household)->level};

    c.route = sw_route_for(e, &c);
    c = sw_charge_of(e, &c);
    return c.acting == SW_NONE ? SW_STR("")
                               : sw_registry_text(&e->registry, e->registry.cadre[c.acting].name);
}

static void put_task(struct sw_engine *e, const struct task *t, struct sw_jw *w)
{
    char day[SW_DATE_SIZE];

    sw_jw_object(w);
    sw_jw_member(w, "household", sw_intern_text(&e->registry.household_id, t->household));
    sw_jw_member(w, "place", sw_place_name(e, t->household, true));
    sw_jw_member(w, "name", sw_family_name(e, t->household));
    sw_jw_member(w, "owner", cadre_of(e, t->household));
    sw_jw_member(w, "rule", kind_name(e, t->kind));
    sw_jw_member(w, "label", kind_label(e, t->kind));
    sw_jw_member(w, "text",
                 t->kind < OWN_KINDS ? sw_str(own_kinds[t->kind].text)
                                     : sw_task_text(e, t->household, t->kind - OWN_KINDS));
    if (t->since != 0)
        sw_jw_member(w, "since", sw_str(sw_date_format(t->since, day)));
    if (t->kind == KIND_CASE)
        sw_jw_member_int(w, "case", sw_case_number(e, sw_open_case(e, t->household)));
    sw_jw_flag(w, "can_close", t->kind >= OWN_KINDS);
    sw_jw_end(w);
}

uint32_t sw_viewer_tasks(const struct sw_engine *e, const struct sw_viewer *v,
                         const struct sw_viewer_filter *filter, struct sw_jw *rows, struct sw_jw *w)
{
    const uint32_t kinds = OWN_KINDS + (uint32_t)e->rules->n_rules;
    struct search s = {.view = sw_viewer_view(e, v), .wanted = filter->rule};

    s.of_kind = SW_ARENA_ARRAY(&s.view->arena, uint32_t, kinds);
    find(&s, v, filter->area);
    if (s.found.n > 0)
        qsort(s.found.at, s.found.n, sizeof(*s.found.at), older);
    for (uint32_t i = filter->skip; i < s.found.n && i - filter->skip < filter->most; i++)
        put_task(s.view, &s.found.at[i], rows);
    sw_jw_list(w, "kinds");
    for (uint32_t kind = 0; kind < kinds; kind++) {
        if (s.of_kind[kind] == 0)
            continue;
        sw_jw_object(w);
        sw_jw_member(w, "name", kind_name(e, kind));
        sw_jw_member(w, "label", kind_label(s.view, kind));
        sw_jw_member_int(w, "n", s.of_kind[kind]);
        sw_jw_end(w);
    }
    sw_jw_end(w);
    free(s.found.at);
    sw_view_close(s.view);
    return s.found.n;
}
