/* difference.c - lists where a department's newest full list contradicts the register. The result
 * is work for the county office; no rule reads it and it sends no messages.
 *
 * A difference is identified by its household or person and by both values, but not by their dates.
 * A resolved difference therefore does not return with next month's list, unless a value
 * changes. */
#include "view/cells.h"

/* The value that the department's list, or the register, has for a household or person. */
struct side {
    /* The value according to one of the two sources being compared, a department's list or the
     * register. Its kind is SW_KUNKNOWN if that source has none. */
    struct sw_value value;
    sw_day day; /* the date of the event that gives the value; 0 if there is none */
};

struct comparison {
    struct sw_engine *view;
    const struct sw_stream *st;
    const struct sw_full_list *list;
    /* The household and person being compared. `person` is SW_NONE if the value belongs to the
     * whole household. */
    uint32_t household, person;
    struct sw_jw *w;
};

#define ROW(COLUMN)                                                                                \
    COLUMN("id", sw_cell_text(sw_str(letters)), "编号", "ID")                                      \
    COLUMN("town", area_name(r, area == SW_NONE ? SW_NONE : r->area[area].parent), "乡镇", "TOWN") \
    COLUMN("village", area_name(r, area), "村", "VILLAGE")                                         \
    COLUMN("household", sw_cell_name(&r->household_id, c->household), "户号", "HOUSEHOLD")         \
    COLUMN("person", sw_cell_name(&r->person_id, c->person), "人员编号", "PERSON")                 \
    COLUMN("name", name_of(c), "姓名", "NAME")                                                     \
    COLUMN("type", sw_cell_text(c->st->name), NULL)                                                \
    COLUMN("fact", sw_cell_text(f->name), NULL)                                                    \
    COLUMN("label", sw_cell_text(f->label.n > 0 ? f->label : f->name), "项目", "FACT")             \
    COLUMN(                                                                                        \
        "listed",                                                                                  \
        sw_cell_text(theirs.day == 0 ? SW_STR("不在名单上") : sw_fact_text(e, f, theirs.value)),   \
        "部门名单", "LIST")                                                                        \
    COLUMN("listed_on", sw_cell_day(e, theirs.day == 0 ? drawn_up : theirs.day), "名单日期", "OF") \
    COLUMN("registered",                                                                           \
           sw_cell_text(ours.day == 0 ? SW_STR("未登记") : sw_fact_text(e, f, ours.value)),        \
           "台账", "REGISTER")                                                                     \
    COLUMN("registered_on", SW_CELL_IF(ours.day != 0, sw_cell_day(e, ours.day)), "登记日期",       \
           "SINCE")

const struct sw_column sw_difference_columns[] = {ROW(SW_COLUMN)};

/* ---- reading and comparing the values ----------------------------------------------------- */

/* Returns whether an event of type `st` dated `day` takes part in comparing a department's list
 * with the register. An event of the list's own type must lie in the list's period, and any other
 * must not lie in the future. */
static bool is_relevant(const struct comparison *c, const struct sw_stream *st, sw_day day)
{
    return st == c->st ? sw_period_start(c->view->rules->schema, st, day) == c->list->period
                       : day <= c->view->today;
}

/* Returns a field's value in the newest event of type `st` about the household or person being
 * compared, among those that is_relevant() accepts. If `field` is SW_NONE, the value is true if any
 * such event exists. */
static struct side newest(const struct comparison *c, const struct sw_stream *st, uint32_t field)
{
    struct sw_value values[SW_FIELDS_MAX];
    struct sw_cursor at = {.stream = st->id, .buffer = values, .need = UINT64_MAX};
    struct side found = {sw_value_unknown(0), 0};
    uint32_t person = sw_stream_person(st);
    struct sw_record_marks marks;

    sw_history_open(&c->view->registry.household[c->household].history, &at);
    while (sw_history_next_marked(st, &at, &marks)) {
        if (!is_relevant(c, st, at.day))
            continue;
        if (c->person != SW_NONE &&
            (values[person].kind == SW_KUNKNOWN || values[person].i != c->person))
            continue;
        if (field == SW_NONE || values[field].kind != SW_KUNKNOWN || !st->facts)
            found = (struct side){field == SW_NONE ? sw_value_bool(true) : values[field], at.day};
        else if ((marks.cleared >> field & 1) != 0)
            found = (struct side){sw_value_unknown(0), 0};
    }
    return found;
}

static int64_t number_of(struct sw_value v)
{
    return v.kind == SW_KBOOL ? v.b : v.i;
}

/* Returns whether the person being compared has died or moved away, and so is rightly missing from
 * a department's full list. */
static bool has_left(const struct comparison *c)
{
    return c->person != SW_NONE && !sw_person_is_member(&c->view->registry.person[c->person]);
}

static bool contradict(const struct comparison *c, struct side theirs, struct side ours)
{
    uint64_t value = (uint64_t)number_of(ours.value);

    if (theirs.day == 0)
        return ours.day != 0 && value < 64 && (c->st->compare.all >> value & 1) != 0 &&
               !has_left(c);
    if (theirs.value.kind == SW_KUNKNOWN)
        return false;
    return ours.day == 0 ? c->st->compare.unregistered
                         : number_of(theirs.value) != number_of(ours.value);
}

/* ---- rows --------------------------------------------------------------------------------- */

/* Returns a field's value as text, with an enum value as the name that events use for it. That name
 * stays the same when the enum's labels or order change. */
static struct sw_str word_of(struct sw_engine *e, const struct sw_field *f, struct sw_value v)
{
    return v.kind == SW_KENUM ? f->of->items[v.i].name : sw_fact_text(e, f, v);
}

static uint64_t key_of(const struct comparison *c, const struct sw_field *f, struct side theirs,
                       struct side ours)
{
    struct sw_engine *e = c->view;
    struct sw_str listed = word_of(e, f, theirs.value);
    struct sw_str registered = word_of(e, f, ours.value);
    struct sw_str person = c->person == SW_NONE
                               ? sw_intern_text(&e->registry.household_id, c->household)
                               : sw_intern_text(&e->registry.person_id, c->person);

    return sw_event_key(&e->registry,
                        sw_arena_printf(&e->arena, "%.*s %.64s %.64s", SW_STR_ARG(c->st->name),
                                        sw_arena_str(&e->arena, listed).p,
                                        sw_arena_str(&e->arena, registered).p),
                        person);
}

static struct sw_cell area_name(const struct sw_registry *r, uint32_t area)
{
    return sw_cell_text(area == SW_NONE ? SW_STR("") : sw_area_name(r, area));
}

static struct sw_cell name_of(const struct comparison *c)
{
    const struct sw_registry *r = &c->view->registry;

    return sw_cell_text(c->person == SW_NONE ? sw_head_pseudonym(c->view, c->household)
                                             : sw_registry_text(r, r->person[c->person].shown));
}

static void put_unresolved(const struct comparison *c, struct side theirs, struct side ours)
{
    struct sw_engine *e = c->view;
    const struct sw_registry *r = &e->registry;
    const struct sw_field *f = &c->st->compare.facts->fields[c->st->compare.fact];
    sw_day drawn_up = sw_zone_day(e->rules->schema->zone, c->list->stated * SW_SECOND);
    uint32_t area = sw_place_of(e, c->household);
    uint64_t key = key_of(c, f, theirs, ours);
    char letters[SW_MATCH_SIZE];

    sw_match_id_format(key, letters);
    if (!sw_difference_is_resolved(e, key))
        SW_PUT_ROW(c->w, sw_difference_columns, ROW);
    sw_arena_reset(&e->arena);
}

static void compare(struct comparison *c, uint32_t household, uint32_t person)
{
    struct side theirs;
    struct side ours;

    c->household = household;
    c->person = person;
    theirs = newest(c, c->st, c->st->compare.field);
    ours = newest(c, c->st->compare.facts, c->st->compare.fact);
    if (contradict(c, theirs, ours))
        put_unresolved(c, theirs, ours);
}

static void compare_all(struct comparison *c)
{
    const struct sw_registry *r = &c->view->registry;

    for (uint32_t h = 0; h < r->household_id.count; h++) {
        if (!sw_household_is_current(&r->household[h]))
            continue;
        if (c->st->compare.facts->id == SW_FACTS) {
            compare(c, h, SW_NONE);
            continue;
        }
        for (uint32_t p = r->household[h].first_person; p != SW_NONE;
             p = r->person[p].next_in_household)
            compare(c, h, p);
    }
}

static const struct sw_full_list *newest_list(const struct sw_registry *r, uint16_t stream)
{
    for (uint32_t i = r->full_lists; i-- > 0;) {
        if (r->full_list[i].stream == stream && r->full_list[i].whole)
            return &r->full_list[i];
    }
    return NULL;
}

size_t sw_engine_differences(const struct sw_engine *e, uint32_t feed, struct sw_jw *w)
{
    const struct sw_schema *s = e->rules->schema;
    struct comparison c = {.view = sw_view_open(e, e->rules, e->today), .w = w};
    size_t lists = 0;

    for (size_t i = 1; i < s->n_streams; i++) {
        c.st = &s->streams[i];
        c.list = newest_list(&e->registry, c.st->id);
        if (c.st->feed_number != feed || c.st->compare.facts == NULL || c.list == NULL)
            continue;
        compare_all(&c);
        lists++;
    }
    sw_view_close(c.view);
    return lists;
}
