/* lists.c - finds the entries that a department's whole list omits, and writes the
 * statements that end them (SW_ENDS_ENTRY in model/replace.h).
 *
 * Only entries in the named areas end, and only those of a `kind` that occurs in the files; a table
 * without kinds covers all. An entry that is newer than every part of the list stays. */
#include "core/model/events/cloudevent.h"
#include "plan_internal.h"

/* One entry of a list, as a row or a stored record gives it. */
struct entry {
    const struct sw_stream *stream;
    uint32_t household;
    sw_day day;
    uint32_t stated;
    const struct sw_value *value;
};

/* Writes the fields that distinguish an entry from the household's others, as an object. */
static void put_key(struct sw_jw *w, const struct sw_registry *r, const struct entry *x)
{
    sw_jw_object(w);
    for (uint32_t i = 0; i < x->stream->n_fields; i++) {
        if ((x->stream->key >> i & 1) != 0 && x->value[i].kind != SW_KUNKNOWN)
            sw_cloudevent_field(w, r, &x->stream->fields[i], &x->value[i]);
    }
    sw_jw_end(w);
}

/* Returns a keyed hash, as text, that all statements about the same entry share. */
static struct sw_str identity_of(struct sw_engine *view, const struct entry *x)
{
    struct sw_buf text = {0};
    uint64_t hash;

    sw_buf_printf(&text, "%.*s %u %d ", SW_STR_ARG(x->stream->name), x->household,
                  sw_period_start(x->stream, x->day));
    put_key(&(struct sw_jw){.out = &text}, &view->registry, x);
    hash = sw_siphash(view->registry.key, text.p, text.n);
    sw_buf_free(&text);
    return sw_arena_printf(&view->arena, "%016llx", (unsigned long long)hash);
}

/* Returns the bit of an entry's field `kind`, or all bits if the kind is not known. An entry of
 * unknown kind thus ends only with a list of all kinds. */
static uint64_t kinds_of(const struct entry *x)
{
    uint32_t i;
    const struct sw_field *f = sw_stream_field(x->stream, SW_STR("kind"), &i);

    if (f == NULL || f->type != SW_FENUM || f->of->n >= 64)
        return 1;
    return x->value[i].kind == SW_KENUM ? UINT64_C(1) << x->value[i].i
                                        : (UINT64_C(1) << f->of->n) - 1;
}

/* ---- ending an entry, and taking that back ------------------------------------------------ */

static struct sw_str source_of(struct sw_engine *view, const struct entry *x)
{
    return sw_arena_printf(&view->arena, SW_TABLE_SOURCE "%.*s", SW_STR_ARG(x->stream->feed));
}

static bool is_stored(struct sw_engine *view, const struct entry *x, struct sw_str id)
{
    return sw_history_has(&view->registry.household[x->household].history,
                          sw_event_key(&view->registry, source_of(view, x), id));
}

static struct sw_str reversal_id(struct sw_engine *view, struct sw_str ending)
{
    return sw_arena_printf(&view->arena, "%s-back", ending.p);
}

/* Returns the id of the statement that ends an entry as of x->stated, whether or not it is stored.
 * Ids that were reversed are passed over. */
static struct sw_str ending_id(struct sw_engine *view, const struct entry *x)
{
    for (uint32_t n = 0;; n++) {
        struct sw_str id =
            sw_arena_printf(&view->arena, "gone-%s-%x-%u", identity_of(view, x).p, x->stated, n);

        if (!is_stored(view, x, reversal_id(view, id)))
            return id;
    }
}

/* Adds the closing event that ends an entry, or the one that reverses its end. */
static void add_closing(struct sw_table_plan *plan, struct sw_engine *view, const struct entry *x,
                        bool is_reversal)
{
    const struct sw_str household = sw_household_id(view, x->household);
    const struct sw_str id = ending_id(view, x);
    struct sw_buf text = {0};
    struct sw_jw w = {.out = &text};

    sw_cloudevent_begin(&w, is_reversal ? reversal_id(view, id) : id, source_of(view, x),
                        x->stream->name,
                        sw_arena_printf(&view->arena, "household/%.*s", SW_STR_ARG(household)));
    sw_cloudevent_time(&w, "time", sw_local_midnight(view, x->day), 0);
    sw_cloudevent_time(&w, "recordedtime", x->stated * SW_SECOND, 0);
    if (is_reversal) {
        sw_jw_member(&w, "reverses", id);
    } else {
        sw_jw_member_bool(&w, SW_ENDS_ENTRY, true);
        sw_jw_key(&w, "data");
        put_key(&w, &view->registry, x);
    }
    sw_jw_end(&w);
    *SW_ADD(plan->closings) = sw_buf_move(&text, &plan->arena);
}

/* ---- rows --------------------------------------------------------------------------------- */

static struct sw_plan_list *list_of(struct sw_table_plan *plan, const struct entry *x)
{
    const sw_day period = sw_period_start(x->stream, x->day);

    for (uint32_t i = 0; i < plan->lists.n; i++) {
        if (plan->lists.at[i].period == period &&
            sw_str_eq(plan->lists.at[i].type, x->stream->name))
            return &plan->lists.at[i];
    }
    *SW_ADD(plan->lists) = (struct sw_plan_list){
        .type = sw_arena_str(&plan->arena, x->stream->name), .period = period, .first = x->stated};
    return &plan->lists.at[plan->lists.n - 1];
}

void sw_plan_note_entry(struct sw_table_plan *plan, struct sw_engine *view,
                        const struct sw_envelope *env)
{
    const struct sw_schema *s = view->rules->schema;
    const struct sw_stream *st = sw_schema_stream(s, env->type);
    struct sw_plan_list *list;
    struct sw_event ev;
    struct sw_err err;
    struct entry x;

    if (st == NULL || st->replaces == SW_REPLACES_NONE || st->scope == SW_AREA || env->data == NULL)
        return;
    if (sw_event_read(&view->arena, s, &view->registry, env,
                      env->known > view->now ? env->known : view->now, &ev, &err) != SW_ACCEPTED) {
        plan->unread_entries += ev.missing.n == 0;
        return;
    }
    if (ev.moment == SW_UNLISTED_MOMENT)
        return;
    x = (struct entry){st, ev.subject, ev.day, ev.stated, ev.value};
    /* A row prevails by itself only over an ending of an earlier date. */
    if (is_stored(view, &x, ending_id(view, &x)))
        add_closing(plan, view, &x, true);
    if (!plan->is_whole)
        return;
    sw_intern_add(&plan->entries, identity_of(view, &x));
    list = list_of(plan, &x);
    list->kinds |= kinds_of(&x);
    list->first = x.stated < list->first ? x.stated : list->first;
    list->last = x.stated > list->last ? x.stated : list->last;
    if (sw_place_of(view, x.household) != SW_NONE)
        SW_ELEMENT(plan->area, sw_place_of(view, x.household))->is_in_list = true;
}

/* ---- what the list omits ------------------------------------------------------------------ */

void sw_plan_search_list(struct sw_table_plan *plan, struct sw_engine *view,
                         const struct sw_plan_list *list, uint32_t household)
{
    const struct sw_history *h = &view->registry.household[household].history;
    const struct sw_stream *st = sw_schema_stream(view->rules->schema, list->type);
    struct sw_value value[SW_FIELDS_MAX];
    struct sw_cursor c = {.buffer = value, .need = UINT64_MAX};
    struct sw_record_marks marks;

    if (st == NULL || st->replaces == SW_REPLACES_NONE) /* the rules have changed meanwhile */
        return;
    c.stream = st->id;
    sw_history_open(h, &c);
    while (sw_history_next_marked(st, &c, &marks)) {
        struct entry x = {st, household, c.day, sw_statement_time(h, marks.key), value};

        if (sw_period_start(st, c.day) != list->period || x.stated > list->last ||
            sw_intern_find(&plan->entries, identity_of(view, &x)) != SW_NONE)
            continue;
        if ((kinds_of(&x) & ~list->kinds) != 0) {
            plan->totals.outside++;
            continue;
        }
        /* End it just before the list, so that a part which was forgotten can still be added. */
        x.stated = x.stated < list->first ? list->first - 1 : x.stated;
        add_closing(plan, view, &x, false);
        plan->totals.omitted_entries++;
    }
}

/* ---- recording that a payer's list is whole ----------------------------------------------- */

static bool is_payers_list(const struct sw_ruleset *rs, const struct sw_stream *st)
{
    for (size_t i = 0; i < rs->n_rules; i++) {
        if (rs->rule[i].paid_in == st->id)
            return true;
    }
    return false;
}

/* Adds the event for one area. The list is only as recent as its oldest part. */
static void add_declaration(struct sw_table_plan *plan, struct sw_engine *view,
                            const struct sw_plan_list *list, const struct sw_stream *st,
                            uint32_t area)
{
    const struct sw_str code = sw_intern_text(&view->registry.area_code, area);
    struct sw_buf text = {0};
    struct sw_jw w = {.out = &text};

    sw_cloudevent_begin(&w,
                        sw_arena_printf(&view->arena, "whole-%.*s-%u-%x-%x", SW_STR_ARG(st->name),
                                        area, list->first, list->last),
                        source_of(view, &(struct entry){.stream = st}),
                        view->rules->schema->streams[view->rules->whole_list].name,
                        sw_arena_printf(&view->arena, "area/%.*s", SW_STR_ARG(code)));
    sw_cloudevent_time(&w, "time", list->first * SW_SECOND, 0);
    sw_cloudevent_time(&w, "recordedtime", list->last * SW_SECOND, 0);
    sw_cloudevent_data(&w);
    sw_jw_member(&w, "list", st->name);
    sw_cloudevent_end(&w);
    *SW_ADD(plan->closings) = sw_buf_move(&text, &plan->arena);
}

void sw_plan_declare_whole(struct sw_table_plan *plan, struct sw_engine *view)
{
    for (uint32_t i = 0; i < plan->lists.n && view->rules->whole_list != 0; i++) {
        const struct sw_plan_list *list = &plan->lists.at[i];
        const struct sw_stream *st = sw_schema_stream(view->rules->schema, list->type);

        /* The first kind is the one that registered families get: rural 低保, and not urban. */
        if (st == NULL || !is_payers_list(view->rules, st) || (list->kinds & 1) == 0)
            continue;
        for (uint32_t k = 0; k < plan->covered.n; k++)
            add_declaration(plan, view, list, st, plan->covered.at[k]);
        for (uint32_t area = 0; plan->covered.n == 0 && area < plan->area.n; area++) {
            if (plan->area.at[area].is_in_list)
                add_declaration(plan, view, list, st, area);
        }
    }
}
