/* viewer_household.c - the document of one household, which the phone and the workbench share. */
#include "engine/replies/fact_corrections.h"
#include "view/income.h"
#include "view/viewer.h"
#include <math.h>
#include <shouwang/model/members.h>
#include <shouwang/view/case.h>
#include <stdlib.h>

enum { EVENTS_SHOWN = 50, CASES_SHOWN = 10 };

/* The meanings of the fact `cushion`, by value. */
static const char *const savings[] = {"几千元", "约一万", "约两万", "约五万", "十万以上"};

/* ---- values in words ---------------------------------------------------------------------- */

static struct sw_str day_text(struct sw_engine *e, sw_day day)
{
    char text[SW_DATE_SIZE];

    return sw_arena_str(&e->arena, sw_str(sw_date_format(day, text)));
}

static struct sw_str yuan_text(struct sw_engine *e, double fen)
{
    return sw_arena_printf(&e->arena, "%.0f元", round(fen / 100));
}

/* Returns a field's value as people read it, or an empty text if it is unknown. */
static struct sw_str value_text(struct sw_engine *e, const struct sw_field *f, struct sw_value v)
{
    const struct sw_registry *r = &e->registry;

    if (v.kind == SW_KUNKNOWN)
        return SW_STR("");
    if (v.kind == SW_KSTRING)
        return sw_value_text(v);
    if (v.kind == SW_KMONEY)
        return yuan_text(e, (double)v.i);
    if (f->type == SW_FPERSON)
        return sw_registry_text(r, r->person[v.i].shown);
    if (f->type == SW_FAREA)
        return sw_area_name(r, (uint32_t)v.i);
    if (v.kind == SW_KINT && sw_str_is(f->name, "cushion") && v.i >= 0 &&
        v.i < (int64_t)SW_COUNTOF(savings))
        return sw_str(savings[v.i]);
    return sw_fact_text(e, f, v);
}

/* The values of a household's or person's facts. `stream` may be NULL. */
struct facts {
    const struct sw_stream *stream;
    struct sw_value value[SW_FIELDS_MAX];
};

static void read_facts(const struct sw_engine *e, uint32_t household, struct facts *out)
{
    sw_day until[SW_FIELDS_MAX];

    out->stream = &e->rules->schema->streams[SW_FACTS];
    sw_household_facts(&e->registry, e->rules->schema, household, e->today, out->value, until);
}

static struct sw_value fact(const struct facts *all, const char *name)
{
    uint32_t i;

    return all->stream != NULL && sw_stream_field(all->stream, sw_str(name), &i) != NULL
               ? all->value[i]
               : sw_value_unknown(0);
}

/* Writes a fact under its own name. It is empty if it is unknown or not in schema.yaml. */
static void put_fact(struct sw_engine *e, const struct facts *all, const char *name,
                     struct sw_jw *w)
{
    struct sw_value v = fact(all, name);

    sw_jw_member(w, name,
                 v.kind == SW_KUNKNOWN
                     ? SW_STR("")
                     : value_text(e, sw_stream_field(all->stream, sw_str(name), NULL), v));
}

/* ---- the household ------------------------------------------------------------------------ */

void sw_household_row(struct sw_engine *view, uint32_t household, struct sw_jw *w)
{
    const struct sw_registry *r = &view->registry;
    struct sw_str id = sw_intern_text(&r->household_id, household);
    struct sw_case c = {.subject = household, .level = sw_subject_of(view, household)->level};
    uint32_t open = sw_open_case(view, household);
    struct facts all;

    sw_jw_member(w, "household", id);
    sw_jw_member(w, "tail", sw_viewer_tail(id));
    sw_jw_member(w, "place", sw_place_name(view, household, true));
    sw_jw_member(w, "family", sw_family_name(view, household));
    read_facts(view, household, &all);
    put_fact(view, &all, "kind", w);
    sw_jw_member_int(w, "size", sw_household_size(view, household));
    sw_jw_flag(w, "monitored", sw_subject_of(view, household)->monitored);
    if (c.level > 0) {
        sw_jw_member(w, "level", view->rules->level[c.level].label);
        sw_jw_member_int(w, "tone", (int64_t)view->rules->n_levels - c.level);
    }
    if (open != SW_NONE)
        sw_jw_member_int(w, "case", sw_case_number(view, open));
    c.route = sw_route_for(view, &c);
    c = open != SW_NONE ? *sw_case_at(view, open) : sw_charge_of(view, &c);
    sw_jw_member(w, "owner",
                 c.owner == SW_NONE ? SW_STR("") : sw_registry_text(r, r->cadre[c.owner].name));
}

void sw_viewer_household_row(const struct sw_engine *e, const struct sw_viewer *v, struct sw_str id,
                             struct sw_jw *w)
{
    struct sw_engine *view = sw_viewer_view(e, v);

    sw_household_row(view, sw_registry_household(&e->registry, id), w);
    sw_view_close(view);
}

void sw_savings_choices_put(struct sw_jw *w)
{
    sw_jw_list(w, "savings");
    for (size_t i = 0; i < SW_COUNTOF(savings); i++) {
        const char digit = (char)('0' + i);

        sw_jw_object(w);
        sw_jw_member(w, "name", (struct sw_str){&digit, 1});
        sw_jw_member(w, "label", sw_str(savings[i]));
        sw_jw_end(w);
    }
    sw_jw_end(w);
}

/* Returns the facts that a visitor may correct, as one bit for each field of the stream `facts`. */
static uint64_t correctable_fields(const struct sw_stream *facts)
{
    uint64_t fields = 0;

    for (uint32_t i = 0, field; i < CORRECTABLE_FACTS; i++) {
        if (sw_stream_field(facts, sw_str(sw_correctable_facts[i]), &field) != NULL)
            fields |= UINT64_C(1) << field;
    }
    return fields;
}

uint32_t sw_household_revision(const struct sw_engine *e, struct sw_str id)
{
    const struct sw_stream *st = &e->rules->schema->streams[SW_FACTS];
    struct sw_value value[SW_FIELDS_MAX];
    struct sw_cursor c = {.stream = SW_FACTS, .buffer = value, .need = correctable_fields(st)};
    uint32_t n = 0;

    sw_history_open(&e->registry.household[sw_registry_household(&e->registry, id)].history, &c);
    while (sw_history_next(st, &c)) {
        for (uint32_t i = 0; i < st->n_fields; i++)
            n += (c.need >> i & 1) != 0 && value[i].kind != SW_KUNKNOWN;
    }
    return n;
}

static void put_money(struct sw_engine *e, uint32_t household, const struct facts *all,
                      struct sw_jw *w)
{
    double heads = sw_household_size(e, household);
    double income, costs;
    struct sw_frame frame;

    sw_frame_for(e, household, &frame);
    costs = sw_figure(e, FIGURE_COSTS, &frame) * 100;
    income = sw_figure(e, FIGURE_INCOME, &frame) * 100;
    sw_jw_member(w, "income_12m", isnan(income) ? SW_STR("") : yuan_text(e, income));
    put_fact(e, all, "cushion", w);
    if (!isnan(income) && heads > 0)
        sw_jw_member(w, "income_per_head", yuan_text(e, income / heads));
    if (!isnan(costs))
        sw_jw_member(w, "costs", yuan_text(e, costs));
    if (!isnan(costs) && heads > 0)
        sw_jw_member(w, "costs_per_head", yuan_text(e, costs / heads));
    sw_income_put(e, household, w);
}

static void put_members(struct sw_engine *e, uint32_t household, bool with_idno, struct sw_jw *w)
{
    static const char *const shown[] = {"relation", "sex", "health", "student", "job", "phone"};
    const struct sw_registry *r = &e->registry;
    struct sw_civil today = sw_civil_of(e->today);

    sw_jw_list(w, "members");
    for (uint32_t i = r->household[household].first_person; i != SW_NONE;
         i = r->person[i].next_in_household) {
        const struct sw_person *p = &r->person[i];
        struct facts all = {.stream = e->rules->schema->persons};

        if (!sw_person_is_member(p))
            continue;
        if (all.stream != NULL)
            sw_history_stated(&r->household[household].history, all.stream,
                              (struct sw_fact_filter){.person = i, .last = UINT32_MAX}, all.value);
        sw_jw_object(w);
        sw_jw_member(w, "name", sw_registry_text(r, p->shown));
        if (with_idno && p->idno != SW_NONE)
            sw_jw_member(w, "idno", sw_intern_text(&r->idno, p->idno));
        if (p->birth != SW_DAY_NEVER) {
            struct sw_civil born = sw_civil_of(p->birth);
            bool is_before = today.month * 32 + today.day < born.month * 32 + born.day;

            sw_jw_member(w, "age",
                         sw_arena_printf(&e->arena, "%d岁", today.year - born.year - is_before));
        }
        for (size_t k = 0; k < SW_COUNTOF(shown); k++)
            put_fact(e, &all, shown[k], w);
        sw_jw_end(w);
    }
    sw_jw_end(w);
}

void sw_household_means(struct sw_engine *view, uint32_t household, bool with_idno, struct sw_jw *w)
{
    static const char *const assets[] = {"car", "town_house", "business", "public_salary"};
    struct facts all;

    read_facts(view, household, &all);
    put_fact(view, &all, "kind", w);
    sw_jw_member_int(w, "size", sw_household_size(view, household));
    put_money(view, household, &all, w);
    put_members(view, household, with_idno, w);
    sw_jw_list(w, "assets");
    for (uint32_t i = 0, field; i < SW_COUNTOF(assets); i++) {
        const struct sw_field *f = sw_stream_field(all.stream, sw_str(assets[i]), &field);

        if (f == NULL)
            continue;
        sw_jw_object(w);
        sw_jw_member(w, "label", f->label);
        sw_jw_member(w, "text",
                     all.value[field].kind == SW_KUNKNOWN ? SW_STR("不详")
                                                          : value_text(view, f, all.value[field]));
        sw_jw_end(w);
    }
    sw_jw_end(w);
}

static void put_cases(struct sw_engine *e, const struct sw_viewer *v, uint32_t household,
                      struct sw_jw *w)
{
    const bool has_cases = sw_subject_of(e, household)->newest_case != SW_NONE;
    uint32_t n = 0;

    /* The link to a household's previous case reaches back only a year, so it cannot be used. */
    sw_jw_list(w, "cases");
    for (uint32_t i = has_cases ? sw_case_count(e) : 0; i-- > 0 && n < CASES_SHOWN;) {
        if (sw_case_at(e, i)->subject != household)
            continue;
        sw_jw_object(w);
        sw_case_put(&(struct sw_result){w, e->rules, e, v}, i);
        sw_jw_end(w);
        n++;
    }
    sw_jw_end(w);
}

/* ---- events ------------------------------------------------------------------------------- */

struct event {
    sw_day day;
    uint32_t order; /* its position in the history, which decides within one day */
    struct sw_str label, text;
};

struct events {
    SW_ROWS(struct event) all;
};

static void add_event(struct events *list, sw_day day, struct sw_str label, struct sw_str text)
{
    struct event next = {day, list->all.n, label, text};

    *SW_ADD(list->all) = next;
}

static int newest_first(const void *a, const void *b)
{
    const struct event *x = a;
    const struct event *y = b;

    if (x->day != y->day)
        return x->day > y->day ? -1 : 1;
    return x->order > y->order ? -1 : 1;
}

/* Returns an event's fields in words, such as "张德福，住院，自付费用9000元". A field without a
 * label in schema.yaml appears only if its value is a person or an enum item. */
static struct sw_str describe(struct sw_engine *e, const struct sw_stream *st,
                              const struct sw_value *value)
{
    struct sw_buf out = {0};

    for (uint32_t i = 0; i < st->n_fields; i++) {
        const struct sw_field *f = &st->fields[i];
        bool is_word = f->type == SW_FPERSON || f->type == SW_FENUM;
        struct sw_str text = value_text(e, f, value[i]);

        if (text.n == 0 || (!is_word && f->label.n == 0))
            continue;
        sw_buf_cstr(&out, out.n > 0 ? "，" : "");
        if (!is_word)
            sw_buf_printf(&out, "%.*s%s", SW_STR_ARG(f->label), f->type == SW_FMONEY ? "" : "：");
        sw_buf_str(&out, text);
    }
    return sw_buf_move(&out, &e->arena);
}

/* Appends the change of one fact to `out`, such as "家庭人口：4改为3". */
static void describe_change(struct sw_engine *e, const struct sw_field *f, struct sw_value before,
                            struct sw_value after, struct sw_buf *out)
{
    struct sw_str from = before.kind == SW_KUNKNOWN ? SW_STR("不详") : value_text(e, f, before);
    struct sw_str to = value_text(e, f, after);

    sw_buf_printf(out, "%s%.*s：%.*s改为%.*s", out->n > 0 ? "；" : "", SW_STR_ARG(f->label),
                  SW_STR_ARG(from), SW_STR_ARG(to));
}

/* Lists the changes to the household's income, size and savings since its first registration. */
static void list_changes(struct sw_engine *e, uint32_t household, struct events *list)
{
    const struct sw_stream *st = &e->rules->schema->streams[SW_FACTS];
    struct sw_value before[SW_FIELDS_MAX];
    struct sw_value value[SW_FIELDS_MAX];
    struct sw_cursor c = {.stream = SW_FACTS, .buffer = value, .need = correctable_fields(st)};
    struct sw_record_marks marks;

    for (uint32_t i = 0; i < st->n_fields; i++)
        before[i] = sw_value_unknown(0);
    sw_history_open(&e->registry.household[household].history, &c);
    for (bool is_first = true; sw_history_next_marked(st, &c, &marks); is_first = false) {
        struct sw_buf text = {0};

        for (uint32_t i = 0; i < st->n_fields; i++) {
            if ((c.need >> i & 1) == 0 || value[i].kind == SW_KUNKNOWN)
                continue;
            if (!is_first && (before[i].kind == SW_KUNKNOWN || before[i].i != value[i].i))
                describe_change(e, &st->fields[i], before[i], value[i], &text);
            before[i] = value[i];
        }
        if (text.n > 0)
            add_event(list, c.day, marks.is_imported ? SW_STR("名册更新") : SW_STR("户情更正"),
                      sw_buf_move(&text, &e->arena));
    }
}

/* Writes the newest events that offices and visitors reported: with `of_help` those that are help
 * as the list "help", and otherwise all others as the list "events". */
static void put_events(struct sw_engine *e, uint32_t household, bool of_help, struct sw_jw *w)
{
    const struct sw_schema *s = e->rules->schema;
    struct sw_value value[SW_FIELDS_MAX];
    struct events list = {{0}};

    for (const struct sw_stream *st = s->streams; st < s->streams + s->n_streams; st++) {
        struct sw_cursor c = {.stream = st->id, .buffer = value, .need = UINT64_MAX};

        if (st->facts || st->of_engine || st->is_help != of_help)
            continue;
        sw_history_open(&e->registry.household[household].history, &c);
        while (sw_history_next(st, &c))
            add_event(&list, c.day, st->label, describe(e, st, value));
    }
    if (!of_help)
        list_changes(e, household, &list);
    if (list.all.n > 0)
        qsort(list.all.at, list.all.n, sizeof(*list.all.at), newest_first);
    sw_jw_list(w, of_help ? "help" : "events");
    for (uint32_t i = 0; i < list.all.n && i < EVENTS_SHOWN; i++) {
        sw_jw_object(w);
        sw_jw_member(w, "day", day_text(e, list.all.at[i].day));
        sw_jw_member(w, "label", list.all.at[i].label);
        sw_jw_member(w, "text", list.all.at[i].text);
        sw_jw_end(w);
    }
    sw_jw_end(w);
    sw_jw_member_int(w, of_help ? "older_help" : "older_events",
                     list.all.n > EVENTS_SHOWN ? list.all.n - EVENTS_SHOWN : 0);
    free(list.all.at);
}

/* ---- corrections -------------------------------------------------------------------------- */

static struct sw_str describe_correction(struct sw_engine *e, const struct sw_correction *c)
{
    struct sw_buf out = {0};
    struct sw_json *changes;
    struct facts all;
    struct sw_err err;

    read_facts(e, c->household, &all);
    if (sw_json_parse(&e->arena, sw_str(c->facts), &changes, &err) != SW_OK)
        return SW_STR("");
    for (const struct sw_json *m = changes->first; m != NULL; m = m->next) {
        uint32_t i;
        const struct sw_field *f = sw_stream_field(all.stream, m->key, &i);
        struct sw_value v;

        if (f != NULL && sw_field_read(&e->arena, f, &e->registry, m, &v, &err) == SW_ACCEPTED)
            describe_change(e, f, all.value[i], v, &out);
    }
    return sw_buf_move(&out, &e->arena);
}

static void put_correction(struct sw_engine *e, const struct sw_viewer *v,
                           const struct sw_correction *c, struct sw_jw *w)
{
    sw_jw_object(w);
    sw_jw_member_int(w, "correction", c->number);
    sw_jw_member(w, "day", day_text(e, sw_zone_day(e->rules->schema->zone, c->at)));
    sw_jw_member(w, "by", sw_registry_text(&e->registry, e->registry.cadre[c->by].name));
    sw_jw_member(w, "text", describe_correction(e, c));
    sw_jw_flag(w, "is_own", sw_viewer_is(e, v, c->by));
    sw_household_row(e, c->household, w);
    sw_jw_end(w);
}

uint32_t sw_viewer_corrections(const struct sw_engine *e, const struct sw_viewer *v, uint32_t most,
                               struct sw_jw *w)
{
    struct sw_engine *view = sw_viewer_view(e, v);
    const struct sw_correction *c;
    uint32_t n = 0;

    for (uint32_t i = 0, listed = 0; (c = sw_correction_at(e, i)) != NULL; i++) {
        if ((sw_viewer_permissions_in(e, v, sw_place_of(e, c->household)) &
             SW_PERMISSION_WORKBENCH) == 0)
            continue;
        if (listed++ < most)
            put_correction(view, v, c, w);
        n += !sw_viewer_is(e, v, c->by);
    }
    sw_view_close(view);
    return n;
}

bool sw_viewer_awaits_approval(const struct sw_engine *e, const struct sw_viewer *v,
                               struct sw_str id)
{
    const struct sw_correction *c;

    for (uint32_t i = 0; (c = sw_correction_at(e, i)) != NULL; i++) {
        if (c->household == sw_registry_household(&e->registry, id) && sw_viewer_is(e, v, c->by))
            return true;
    }
    return false;
}

/* ---- the document ------------------------------------------------------------------------- */

void sw_viewer_household(const struct sw_engine *e, const struct sw_viewer *v, struct sw_str id,
                         struct sw_jw *w)
{
    struct sw_engine *view = sw_viewer_view(e, v);
    uint32_t household = sw_registry_household(&e->registry, id);
    const struct sw_correction *c;
    struct facts all;

    sw_household_row(view, household, w);
    sw_jw_flag(w, "has_ended", sw_subject_has_ended(e, household));
    sw_jw_member_int(w, "revision", sw_household_revision(e, id));
    read_facts(view, household, &all);
    put_fact(view, &all, "address", w);
    put_fact(view, &all, "phone", w);
    put_money(view, household, &all, w);
    put_members(view, household, false, w);
    put_cases(view, v, household, w);
    put_events(view, household, false, w);
    put_events(view, household, true, w);
    sw_jw_list(w, "corrections");
    for (uint32_t i = 0; (c = sw_correction_at(e, i)) != NULL; i++) {
        if (c->household == household)
            put_correction(view, v, c, w);
    }
    sw_jw_end(w);
    sw_view_close(view);
}
