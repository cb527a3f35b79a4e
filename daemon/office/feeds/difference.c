/* difference.c - lists where a department's newest full list contradicts the register. The result
 * is work for the county office; no rule reads it and it sends no messages.
 *
 * A difference is identified by its household or person and by both values, but not by their dates.
 * A resolved difference therefore does not return with next month's list, unless a value
 * changes. */
#include "core/engine/feeds/feeds.h"
#include "core/engine/state/records.h"
#include "core/model/register/facts.h"
#include "office/feeds/feeds_internal.h"
#include "office/register/register.h"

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
    const struct sw_stream *facts; /* from facts_without_list() */
    const struct sw_full_list *list;
    /* For a list that comes in parts: whether each township has had any rows. Otherwise NULL. */
    bool *has_rows;
    /* The household and person being compared. `person` is SW_NONE if the value belongs to the
     * whole household. */
    uint32_t household, person;
    struct side theirs, ours;
    char id[SW_MATCH_SIZE];
    struct comparison *next; /* the next difference that was found */
};

/* ---- reading and comparing the values ----------------------------------------------------- */

/* Returns the value in the newest row of the list's period about the household or person being
 * compared. If the list has no field for it, the value is true if any such row exists. */
static struct side in_list(const struct comparison *c)
{
    const uint32_t field = c->st->compare.field;
    const uint32_t person = sw_stream_person(c->st);
    struct sw_records at = sw_records_of(c->view, c->household, c->st->id, 0);
    const struct sw_value *values = at.value;
    struct side found = {sw_value_unknown(0), 0};

    while (sw_records_next(&at)) {
        if (sw_period_start(c->st, at.day) == c->list->period &&
            (c->person == SW_NONE ||
             (values[person].kind != SW_KUNKNOWN && values[person].i == c->person)))
            found = (struct side){field == SW_NONE ? sw_value_bool(true) : values[field], at.day};
    }
    return found;
}

/* Returns the compared facts as they are without the list's own `sets:`, with which it would always
 * agree. */
static const struct sw_stream *facts_without_list(const struct comparison *c)
{
    struct sw_stream *facts = SW_ARENA_NEW(&c->view->arena, struct sw_stream);
    const struct sw_setter **link = &facts->setters;

    *facts = *c->st->compare.facts;
    for (const struct sw_setter *s = facts->setters; s != NULL; s = s->next) {
        if (s->events != c->st) {
            struct sw_setter *copy = SW_ARENA_NEW(&c->view->arena, struct sw_setter);

            *copy = *s;
            *link = copy;
            link = &copy->next;
        }
    }
    *link = NULL;
    return facts;
}

/* Returns the current value of a fact of the household or person being compared. */
static struct side in_register(const struct comparison *c, uint32_t fact)
{
    const struct sw_fact_filter filter = {.person = c->person,
                                          .last = sw_stamp(c->view->today, UINT16_MAX)};
    struct sw_value value[SW_FIELDS_MAX];
    struct sw_fact_source source[SW_FIELDS_MAX];

    sw_facts_trace(sw_history_of(c->view, c->household), c->facts, filter, value, source);
    return (struct side){value[fact],
                         value[fact].kind == SW_KUNKNOWN ? 0 : sw_stamp_day(source[fact].at)};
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

/* Checks whether a side has a value whose bit is set in `values`. */
static bool is_among(struct side s, uint64_t values)
{
    uint64_t value = (uint64_t)number_of(s.value);

    return s.day != 0 && value < 64 && (values >> value & 1) != 0;
}

/* Checks whether the register, which lacks the compared fact, rules out the listed value. */
static bool is_denied(const struct comparison *c)
{
    const struct sw_compare *how = &c->st->compare;

    return how->denials != 0 && (how->all == 0 || is_among(c->theirs, how->all)) &&
           is_among(in_register(c, how->denier), how->denials);
}

static bool contradict(const struct comparison *c, struct side theirs, struct side ours)
{
    if (theirs.day == 0)
        return is_among(ours, c->st->compare.all) && !has_left(c);
    if (theirs.value.kind == SW_KUNKNOWN)
        return false;
    return ours.day == 0 ? is_denied(c) : number_of(theirs.value) != number_of(ours.value);
}

/* ---- finding them ------------------------------------------------------------------------- */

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
    struct sw_str person = c->person == SW_NONE ? sw_household_id(e, c->household)
                                                : sw_intern_text(&e->registry.person_id, c->person);

    return sw_event_key(&e->registry,
                        sw_arena_printf(&e->arena, "%.*s %.64s %.64s", SW_STR_ARG(c->st->name),
                                        sw_arena_str(&e->arena, listed).p,
                                        sw_arena_str(&e->arena, registered).p),
                        person);
}

static const struct sw_field *fact_of(const struct comparison *c)
{
    return &c->st->compare.facts->fields[c->st->compare.fact];
}

/* Returns the element of c->has_rows for the area around a household's village. */
static bool *township_mark(const struct comparison *c, uint32_t household)
{
    const uint32_t village = sw_place_of(c->view, household);
    const uint32_t township = village == SW_NONE ? SW_NONE : c->view->registry.area[village].parent;

    return &c->has_rows[township == SW_NONE ? sw_area_count(c->view) : township];
}

/* Fills c->has_rows. Nobody is missing from the list of a township whose file has never come. */
static void find_townships(struct comparison *c)
{
    c->has_rows = SW_ARENA_ARRAY(&c->view->arena, bool, sw_area_count(c->view) + 1);
    for (uint32_t h = 0; h < sw_household_count(c->view); h++)
        *township_mark(c, h) |= sw_has_statements(&c->view->registry.household[h].history, c->st);
}

/* Compares one household or person, and links a copy of `c` behind it if they differ. */
static void compare(struct comparison *c, uint32_t household, uint32_t person)
{
    struct comparison *found;
    uint64_t key;

    c->household = household;
    c->person = person;
    c->theirs = in_list(c);
    c->ours = in_register(c, c->st->compare.fact);
    if (!contradict(c, c->theirs, c->ours) ||
        (c->has_rows != NULL && !*township_mark(c, household)))
        return;
    key = key_of(c, fact_of(c), c->theirs, c->ours);
    if (sw_difference_is_resolved(c->view, key))
        return;
    sw_match_id_format(key, c->id);
    found = SW_ARENA_NEW(&c->view->arena, struct comparison);
    *found = *c;
    c->next = found;
}

/* Compares one household, or all if `only` is SW_NONE. */
static void compare_all(struct comparison *c, uint32_t only)
{
    const struct sw_registry *r = &c->view->registry;
    const uint32_t end = only == SW_NONE ? r->household_id.count : only + 1;

    c->facts = facts_without_list(c);
    for (uint32_t h = only == SW_NONE ? 0 : only; h < end; h++) {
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

/* Returns the newest list or part of a type, if that is the feed's and is compared; otherwise NULL.
 */
static const struct sw_full_list *newest_list(const struct sw_registry *r,
                                              const struct sw_stream *st, uint32_t feed)
{
    const struct sw_full_list *found = NULL;

    if ((feed != SW_NONE && st->feed_number != feed) || st->compare.facts == NULL)
        return NULL;
    for (uint32_t i = r->full_lists; i-- > 0;) {
        const struct sw_full_list *l = &r->full_list[i];

        if (l->stream == st->id && l->whole &&
            (found == NULL ||
             (l->period != found->period ? l->period > found->period : l->stated >= found->stated)))
            found = l;
    }
    return found;
}

bool sw_feed_can_be_compared(const struct sw_engine *e, uint32_t feed)
{
    for (size_t i = 1; i < e->rules->schema->n_streams; i++) {
        if (newest_list(&e->registry, &e->rules->schema->streams[i], feed) != NULL)
            return true;
    }
    return false;
}

/* Returns the first of a feed's unresolved differences, which lie in the view, or NULL. */
static const struct comparison *find_all(struct sw_engine *view, uint32_t feed, uint32_t household)
{
    struct comparison c = {.view = view};

    for (size_t i = 1; i < view->rules->schema->n_streams; i++) {
        c.st = &view->rules->schema->streams[i];
        c.list = newest_list(&view->registry, c.st, feed);
        c.has_rows = NULL;
        if (c.list != NULL && c.list->is_part && household == SW_NONE)
            find_townships(&c);
        if (c.list != NULL)
            compare_all(&c, household);
    }
    return c.next;
}

const struct sw_json *sw_first_unknown_difference(struct sw_engine *view, uint32_t feed,
                                                  uint32_t household, const struct sw_json *id)
{
    const struct comparison *all = find_all(view, feed, household);

    for (; id != NULL; id = id->next) {
        const struct comparison *c = all;

        while (c != NULL && !sw_str_is(id->text, c->id))
            c = c->next;
        if (c == NULL)
            break;
    }
    return id;
}

/* ---- the resource ------------------------------------------------------------------------- */

static const struct sw_result_type difference_kind = {
    "DifferenceKind",
    SW_CHOICES(SW_CHOICE("differs", "不一致"), SW_CHOICE("unlisted", "不在名单上"),
               SW_CHOICE("unregistered", "未登记"))};

/* Returns the register's value or, if it has none, the other fact that denies the listed one. */
static struct sw_str registered_text(const struct comparison *c)
{
    const struct sw_compare *how = &c->st->compare;
    const struct sw_field *other = &how->facts->fields[how->denier];
    struct sw_str text;

    if (c->ours.day != 0)
        return sw_fact_text(c->view, fact_of(c), c->ours.value);
    text = sw_fact_text(c->view, other, in_register(c, how->denier).value);
    return sw_arena_printf(&c->view->arena, "%.*s：%.*s", SW_STR_ARG(other->label),
                           SW_STR_ARG(text));
}

#define DIFFERENCE(FIELD, FIELD_IF)                                                                \
    FIELD("id", TEXT, sw_str(c->id), "编号", "ID")                                                 \
    FIELD_IF(area != SW_NONE, "area", AREA, area, "地点", "PLACE")                                 \
    FIELD("household", HOUSEHOLD, c->household, "户编号", "HOUSEHOLD")                             \
    FIELD_IF(c->person != SW_NONE, "person", TEXT, sw_intern_text(&r->person_id, c->person),       \
             "人员编号", "PERSON", .is_wide = true)                                                \
    FIELD_IF(c->person != SW_NONE, "name", TEXT, sw_registry_text(r, r->person[c->person].shown),  \
             "姓名", "MEMBER", .is_rare = true)                                                    \
    FIELD("feed", TEXT, l->out.rules->schema->feeds[c->st->feed_number].name, NULL)                \
    FIELD("event_type", ENUM(sw_event_type_type), c->st->name, NULL)                               \
    FIELD("fact_name", TEXT, f->name, NULL)                                                        \
    FIELD("label", TEXT, SW_LABEL_OR_NAME(f), "项目", "FACT")                                      \
    FIELD("kind", ENUM(difference_kind), sw_str(kind), "情况", "KIND")                             \
    FIELD_IF(c->theirs.day != 0, "listed_value", TEXT, sw_fact_text(c->view, f, c->theirs.value),  \
             "部门名单", "LIST")                                                                   \
    FIELD("listed_on", DATE, c->theirs.day == 0 ? drawn_up : c->theirs.day, "名单日期", "OF")      \
    FIELD("registered_value", TEXT, registered_text(c), "台账", "REGISTER")                        \
    FIELD_IF(c->ours.day != 0, "registered_on", DATE, c->ours.day, "登记日期", "SINCE")

static void put_difference(struct sw_listing *l, const void *item)
{
    const struct comparison *c = item;
    const struct sw_registry *r = &c->view->registry;
    const struct sw_field *f = fact_of(c);
    const char *kind = c->theirs.day == 0 ? "unlisted"
                       : c->ours.day == 0 ? "unregistered"
                                          : "differs";
    sw_day drawn_up = sw_zone_day(l->out.rules->schema->zone, c->list->stated * SW_SECOND);
    uint32_t area = sw_place_of(c->view, c->household);

    SW_PUT_FIELDS(&l->out, DIFFERENCE);
}

static void each_difference(struct sw_listing *l)
{
    const uint32_t *feed = l->context;

    for (const struct comparison *c = find_all(l->out.engine, *feed, SW_NONE); c != NULL;
         c = c->next)
        sw_listing_offer(l, c);
}

static uint32_t household_of(const struct sw_listing *l, const void *item)
{
    (void)l;
    return ((const struct comparison *)item)->household;
}

static uint32_t area_of(const struct sw_listing *l, const void *item)
{
    return sw_place_of(l->out.engine, household_of(l, item));
}

static struct sw_sort_key by_household(const struct sw_listing *l, const void *item)
{
    const struct comparison *c = item;
    struct sw_str id = sw_household_id(c->view, c->household);

    return SW_SORT_KEY(c->st->id, 0,
                       sw_arena_printf(&l->out.engine->arena, "%.*s %s", SW_STR_ARG(id), c->id));
}

const struct sw_resource sw_difference_resource = {
    .type = &(const struct sw_result_type){"Difference", SW_FIELDS(DIFFERENCE)},
    .put = put_difference,
    .each = each_difference,
    .area_of = area_of,
    .item_size = sizeof(struct comparison),
    SW_ORDERS({"household", .key = by_household}),
};
