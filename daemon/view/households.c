/* households.c - describes households in words, for spreadsheet exports and for the search. */
#include "view/cells.h"
#include "view/viewer.h"
#include <shouwang/base/date.h>
#include <shouwang/base/number.h>
#include <shouwang/engine/household.h>
#include <shouwang/engine/lists.h>
#include <shouwang/model/members.h>

enum { TEXTS_MAX = 20 + 2 * SW_FIELDS_MAX, FOUND_SHOWN = 50, FOUND_MAX = 500 };

struct description {
    struct sw_engine *view;
    struct sw_named_text text[TEXTS_MAX];
    size_t n;
};

const struct sw_named_text *sw_text_named(const struct sw_named_text *text, size_t n,
                                          struct sw_str name)
{
    size_t i = 0;

    while (i < n && !sw_str_eq(text[i].name, name))
        i++;
    return i < n ? &text[i] : NULL;
}

/* Adds a named value to a household's description, unless the name is present already. A computed
 * value therefore wins over a registered fact of the same name. */
static void add_text(struct description *s, struct sw_str name, struct sw_str value)
{
    if (sw_text_named(s->text, s->n, name) == NULL)
        s->text[s->n++] = (struct sw_named_text){name, value};
}

/* Returns the name of the area `steps` levels above a household's village, or an empty text. */
static struct sw_str area_above(const struct sw_engine *e, uint32_t household, int steps)
{
    uint32_t area = sw_place_of(e, household);

    while (steps-- > 0 && area != SW_NONE)
        area = e->registry.area[area].parent;
    return area == SW_NONE ? SW_STR("") : sw_area_name(&e->registry, area);
}

static struct sw_str count_persons(struct sw_engine *e, uint32_t household)
{
    return sw_arena_printf(&e->arena, "%u", sw_members_count(&e->registry, household));
}

uint32_t sw_household_size(const struct sw_engine *e, uint32_t household)
{
    struct sw_value value[SW_FIELDS_MAX];
    sw_day until[SW_FIELDS_MAX];
    uint32_t field;

    sw_household_facts(&e->registry, e->rules->schema, household, e->today, value, until);
    if (sw_stream_field(&e->rules->schema->streams[SW_FACTS], SW_STR("members_n"), &field) !=
            NULL &&
        value[field].kind == SW_KINT)
        return (uint32_t)value[field].i;
    return sw_members_count(&e->registry, household);
}

/* Returns, in Chinese, why the household has ended, or an empty text if it has not. */
static struct sw_str why_ended(const struct sw_household *h)
{
    static const char *const words[] = {[SW_END_NONE] = "",
                                        [SW_END_UNLISTED] = "不在新名册里",
                                        [SW_END_BY_HAND] = "手工销户",
                                        [SW_END_RETRACTED] = "导入已撤回"};

    return h->is_empty ? SW_STR("成员都已去世或迁出") : sw_str(words[h->standing.ended]);
}

struct sw_str sw_fact_text(struct sw_engine *e, const struct sw_field *f, struct sw_value v)
{
    struct sw_buf out = {0};
    char day[SW_DATE_SIZE];

    if (v.kind == SW_KUNKNOWN)
        return SW_STR("");
    if (v.kind == SW_KBOOL)
        return v.b ? SW_STR(SW_YES) : SW_STR("否");
    if (v.kind == SW_KDATE)
        return sw_arena_str(&e->arena, sw_str(sw_date_format((sw_day)v.i, day)));
    if (v.kind == SW_KENUM && f->type == SW_FENUM) {
        const struct sw_enum_item *item = &f->of->items[v.i];

        return item->label.n > 0 ? item->label : item->name;
    }
    sw_value_put(e->rules->lang, v, &out);
    return sw_buf_move(&out, &e->arena);
}

/* Returns a fact like sw_fact_text(), but does not round a number. */
static struct sw_str exact_text(struct sw_engine *e, const struct sw_field *f, struct sw_value v)
{
    char number[SW_DOUBLE_SIZE];

    return v.kind == SW_KDOUBLE ? sw_arena_str(&e->arena, sw_str(sw_double_format(v.d, number)))
                                : sw_fact_text(e, f, v);
}

static void add_facts(struct description *s, uint32_t household)
{
    struct sw_engine *e = s->view;
    const struct sw_stream *facts = &e->rules->schema->streams[SW_FACTS];
    struct sw_value value[SW_FIELDS_MAX];
    sw_day until[SW_FIELDS_MAX];

    sw_household_facts(&e->registry, e->rules->schema, household, e->today, value, until);
    for (uint32_t i = 1; i < facts->n_fields; i++) {
        if (i != e->rules->fact[FACT_NAME])
            add_text(s, facts->fields[i].name, exact_text(e, &facts->fields[i], value[i]));
    }
}

/* Returns the name of the cadre who owns the household's open case, or would own a new one. */
static struct sw_str owner_name(const struct sw_engine *e, uint32_t household)
{
    uint32_t open = sw_open_case(e, household);
    struct sw_case c = {.subject = household, .level = sw_subject_of(e, household)->level};
    uint32_t owner;

    c.route = sw_route_for(e, &c);
    owner = open != SW_NONE ? sw_case_at(e, open)->owner : sw_charge_of(e, &c).owner;
    return owner == SW_NONE ? SW_STR("")
                            : sw_registry_text(&e->registry, e->registry.cadre[owner].name);
}

static void add_case(struct description *s, uint32_t household)
{
    struct sw_engine *e = s->view;
    uint32_t open = sw_open_case(e, household);
    uint32_t cause = open == SW_NONE ? SW_NONE : sw_leading_cause(e, open);
    uint8_t level = sw_subject_of(e, household)->level;

    add_text(s, SW_STR("owner"), owner_name(e, household));
    add_text(s, SW_STR("level"), level == 0 ? SW_STR("") : e->rules->level[level].label);
    add_text(s, SW_STR("case"),
             open == SW_NONE ? SW_STR("")
                             : sw_arena_printf(&e->arena, "%u", sw_case_number(e, open)));
    add_text(s, SW_STR("cause"),
             cause == SW_NONE ? SW_STR("")
                              : e->rules->category[e->rules->rule[cause].category].label);
}

static void add_person(struct description *s, uint32_t person)
{
    struct sw_engine *e = s->view;
    const struct sw_registry *r = &e->registry;
    const struct sw_person *p = &r->person[person];
    const struct sw_stream *facts = e->rules->schema->persons;
    struct sw_str id = sw_intern_text(&r->person_id, person);
    struct sw_str idno = p->idno == SW_NONE ? SW_STR("") : sw_intern_text(&r->idno, p->idno);
    struct sw_fact_filter filter = {.person = person, .last = sw_stamp(e->today, UINT16_MAX)};
    struct sw_value value[SW_FIELDS_MAX];

    add_text(s, SW_STR("person"), sw_str_eq(id, idno) ? SW_STR("") : id);
    add_text(s, SW_STR("person_name"), sw_registry_text(r, p->shown));
    add_text(s, SW_STR("person_idno"), idno);
    if (facts == NULL)
        return;
    sw_history_stated(&r->household[p->household].history, facts, filter, value);
    for (uint32_t i = 1; i < facts->n_fields; i++)
        add_text(s, sw_arena_printf(&e->arena, "person_%.*s", SW_STR_ARG(facts->fields[i].name)),
                 exact_text(e, &facts->fields[i], value[i]));
}

static void each_member(struct description *s, uint32_t household,
                        void (*each)(void *ctx, const struct sw_named_text *text, size_t n),
                        void *ctx)
{
    const struct sw_registry *r = &s->view->registry;
    size_t shared = s->n;

    for (uint32_t p = r->household[household].first_person; p != SW_NONE;
         p = r->person[p].next_in_household) {
        if (!sw_person_is_member(&r->person[p]))
            continue;
        s->n = shared;
        add_person(s, p);
        each(ctx, s->text, s->n);
    }
    if (s->n > shared)
        return;
    add_text(s, SW_STR("person_name"), sw_head_pseudonym(s->view, household));
    add_text(s, SW_STR("person_relation"), SW_STR("户主"));
    each(ctx, s->text, s->n);
}

enum listing { CURRENT, ENDED, MEMBERS };

static void each_household(const struct sw_engine *e, enum listing listing,
                           void (*each)(void *ctx, const struct sw_named_text *text, size_t n),
                           void *ctx)
{
    struct description s = {.view = sw_view_open(e, e->rules, e->today)};
    const struct sw_registry *r = &e->registry;

    for (uint32_t h = 0; h < sw_household_count(e); h++) {
        uint32_t area = sw_place_of(e, h);

        if (r->household[h].merged_into != SW_NONE ||
            sw_subject_has_ended(e, h) != (listing == ENDED))
            continue;
        s.n = 0;
        add_text(&s, SW_STR("household"), sw_intern_text(&r->household_id, h));
        add_text(&s, SW_STR("area"), area == SW_NONE ? SW_STR("") : sw_area_code(r, area));
        add_text(&s, SW_STR("county"), area_above(e, h, 2));
        add_text(&s, SW_STR("town"), area_above(e, h, 1));
        add_text(&s, SW_STR("village"), area_above(e, h, 0));
        add_text(&s, SW_STR("name"), sw_head_pseudonym(s.view, h));
        add_text(&s, SW_STR("persons"), count_persons(s.view, h));
        add_text(&s, SW_STR("size"),
                 sw_arena_printf(&s.view->arena, "%u", sw_household_size(e, h)));
        add_text(&s, SW_STR("ended"), why_ended(&r->household[h]));
        add_case(&s, h);
        add_facts(&s, h);
        if (listing == MEMBERS)
            each_member(&s, h, each, ctx);
        else
            each(ctx, s.text, s.n);
        sw_arena_reset(&s.view->arena);
    }
    sw_view_close(s.view);
}

void sw_engine_households(const struct sw_engine *e,
                          void (*each)(void *ctx, const struct sw_named_text *text, size_t n),
                          void *ctx)
{
    each_household(e, CURRENT, each, ctx);
}

void sw_engine_ended_households(const struct sw_engine *e,
                                void (*each)(void *ctx, const struct sw_named_text *text, size_t n),
                                void *ctx)
{
    each_household(e, ENDED, each, ctx);
}

void sw_engine_residents(const struct sw_engine *e,
                         void (*each)(void *ctx, const struct sw_named_text *text, size_t n),
                         void *ctx)
{
    each_household(e, MEMBERS, each, ctx);
}

/* ---- search ------------------------------------------------------------------------------- */

static void put_found(struct description *s, struct sw_found found, struct sw_jw *w)
{
    const struct sw_registry *r = &s->view->registry;
    uint32_t h = found.household;

    s->n = 0;
    add_text(s, SW_STR("household"), sw_intern_text(&r->household_id, h));
    add_text(s, SW_STR("place"), sw_place_name(s->view, h, true));
    add_text(s, SW_STR("group"), sw_group_pseudonym(s->view, h));
    add_text(s, SW_STR("name"), sw_head_pseudonym(s->view, h));
    add_text(s, SW_STR("family"), sw_family_name(s->view, h));
    add_text(s, SW_STR("member"),
             found.person == SW_NONE ? SW_STR("")
                                     : sw_registry_text(r, r->person[found.person].shown));
    add_text(s, SW_STR("persons"),
             sw_arena_printf(&s->view->arena, "%u", sw_household_size(s->view, h)));
    if (sw_subject_has_ended(s->view, h))
        add_text(s, SW_STR("ended"), why_ended(&r->household[h]));
    add_case(s, h);
    sw_jw_object(w);
    for (size_t i = 0; i < s->n; i++)
        sw_jw_member(w, s->text[i].name.p, s->text[i].value);
    sw_jw_end(w);
}

void sw_engine_find_households(const struct sw_engine *e, const struct sw_viewer *v,
                               struct sw_str text, struct sw_jw *w)
{
    struct description s = {.view = sw_view_open(e, e->rules, e->today)};
    struct sw_found found[FOUND_MAX];
    uint32_t n = sw_search_households(e, v, text, found, FOUND_MAX);

    sw_jw_list(w, "rows");
    for (uint32_t i = 0; i < n && i < FOUND_SHOWN; i++)
        put_found(&s, found[i], w);
    sw_jw_end(w);
    sw_jw_member_int(w, "of", n);
    sw_view_close(s.view);
}
