/* pending_persons.c - groups the pending events by person, and adds up each person's bills. The
 * sums are computed on request, so they follow every registration, refund and erasure. */
#include "base/text/number.h"
#include "core/engine/feeds/feeds_internal.h"
#include <shouwang/base/pseudonym.h>

uint64_t sw_pending_person_number(const struct sw_pending_event *p)
{
    /* A valid number is one person, however the name is spelt. A name alone may be several. */
    return p->doubt > SW_DOUBT_UNKNOWN && p->identity != 0 ? p->identity
                                                           : (p->waits & SW_KEY_MASK) | 1;
}

bool sw_pending_has_number(const struct sw_engine *e, const struct sw_pending_event *p,
                           uint64_t number)
{
    return number != 0 && (p->identity == number || sw_pending_person_number(p) == number ||
                           sw_pending_number(e, p) == number);
}

/* Returns the fen from which bills of this event's type are large, or 0 if it is no bill. */
static int64_t threshold_of(const struct sw_engine *e, const struct sw_pending_event *p)
{
    const struct sw_schema *s = e->rules->schema;

    return p->stream < s->n_streams ? (int64_t)s->streams[p->stream].large * 100 : 0;
}

int64_t sw_pending_amount(const struct sw_engine *e, const struct sw_pending_event *p)
{
    return p->withdrawn || p->amount < 0 || threshold_of(e, p) == 0 ? 0 : p->amount;
}

static int fullness(const struct sw_pending_event *p)
{
    return p == NULL ? -1 : 2 * p->has_name + p->has_place;
}

static void add(const struct sw_engine *e, struct sw_pending_person *to,
                const struct sw_pending_event *p)
{
    const int64_t amount = sw_pending_amount(e, p);

    if (to->events++ == 0)
        to->first = p;
    if (fullness(p) > fullness(to->fullest))
        to->fullest = p;
    to->is_serious |= p->task != 0;
    to->is_emergency |= sw_pending_is_emergency(e, p);
    to->amount += amount;
    if (amount > 0 && to->large_since == 0 && to->amount >= threshold_of(e, p))
        to->large_since = p->arrived;
}

struct sw_pending_person sw_pending_person(const struct sw_engine *e, uint64_t number)
{
    struct sw_pending_person person = {.number = number};

    for (uint32_t i = 0; i < e->feeds->pending.n; i++) {
        if (sw_pending_person_number(&e->feeds->pending.at[i]) == number)
            add(e, &person, &e->feeds->pending.at[i]);
    }
    return person;
}

const struct sw_pending_person *const *sw_pending_persons(struct sw_engine *e)
{
    const size_t n = e->feeds->pending.n;
    const size_t slots = 2 * n + 1;
    struct sw_pending_person *table = SW_ARENA_ARRAY(&e->arena, struct sw_pending_person, slots);
    const struct sw_pending_person **of =
        SW_ARENA_ARRAY(&e->arena, const struct sw_pending_person *, n + 1);

    for (size_t i = 0; i < n; i++) {
        const uint64_t number = sw_pending_person_number(&e->feeds->pending.at[i]);
        size_t at = number % slots;

        while (table[at].number != 0 && table[at].number != number)
            at = (at + 1) % slots;
        table[at].number = number;
        add(e, &table[at], &e->feeds->pending.at[i]);
        of[i] = &table[at];
    }
    return of;
}

struct sw_str sw_reported_name(const struct sw_envelope *env)
{
    struct sw_str id = env->subject;

    return sw_str_drop_front(&id, SW_NAME_SUBJECT "/") ? id : env->who.name;
}

struct sw_str sw_reported_place(struct sw_engine *e, const struct sw_envelope *env)
{
    const uint32_t area =
        env->who.area.n == 0 ? SW_NONE : sw_registry_area(&e->registry, env->who.area);

    return area == SW_NONE ? env->who.area : sw_place_name(e, AREA_BIT | area, true);
}

struct sw_str sw_pending_person_text(struct sw_engine *e, const struct sw_pending_person *person)
{
    char yuan[SW_FEN_SIZE];
    struct sw_envelope env;
    struct sw_str name, place;

    if (!sw_pending_read(e, person->fullest, &env))
        return SW_STR("");
    name = sw_reported_name(&env);
    place = sw_reported_place(e, &env);
    return sw_arena_printf(
        &e->arena, "%.*s（%.*s）自付合计%s元", SW_STR_ARG(name.n > 0 ? name : SW_STR("姓名不详")),
        SW_STR_ARG(place.n > 0 ? place : SW_STR("地点不详")), sw_fen_format(person->amount, yuan));
}

static uint32_t count_matched(const struct sw_engine *e, const struct sw_stream *st)
{
    struct sw_value value[SW_FIELDS_MAX];
    uint32_t n = 0;

    for (uint32_t h = 0; h < sw_household_count(e); h++) {
        struct sw_cursor c = {.stream = st->id, .buffer = value};

        sw_history_open(&e->registry.household[h].history, &c);
        while (sw_history_next(st, &c))
            n++;
    }
    return n;
}

struct sw_bill_counts sw_count_bills(const struct sw_engine *e)
{
    const struct sw_schema *s = e->rules->schema;
    struct sw_bill_counts n = {.is_full = e->feeds->pending.n >= PENDING_EVENTS_MAX};

    for (size_t i = 1; i < s->n_streams; i++)
        n.matched += s->streams[i].large == 0 ? 0 : count_matched(e, &s->streams[i]);
    for (uint32_t i = 0; i < e->feeds->pending.n; i++)
        n.pending += threshold_of(e, &e->feeds->pending.at[i]) != 0;
    return n;
}
