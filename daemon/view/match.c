/* match.c - lists the persons that offices have reported and that the county must match with
 * the register by hand.
 *
 * The list is computed on each request from the pending events, the register and the county's
 * decisions, and is never stored. All events that describe a person in the same way form one entry.
 * Names are compared by their hashes. */
#include "view/cells.h"
#include <shouwang/base/i18n.h>
#include <shouwang/base/mem.h>
#include <shouwang/base/pseudonym.h>
#include <stdlib.h>

enum { CANDIDATES_SHOWN = 5 };

/* One person whom an office has reported but who could not be matched with the register, and the
 * pending events about that person. */
struct entry {
    uint64_t identity;
    /* the pending events about this person, in order of arrival */
    const struct sw_pending_event *const *event;
    uint32_t events, red;
    struct sw_str subject; /* the event's `subject` attribute, as the office wrote it */
    struct sw_person_details who;
    /* the identity number's pseudonym; empty if the number is missing or invalid */
    struct sw_str number;
    uint32_t candidates;
    uint32_t candidate[CANDIDATES_SHOWN];
    enum sw_doubt doubt;
};

struct named {
    uint64_t name;
    uint32_t entry;
};

struct list {
    struct sw_engine *e;
    struct entry *at;
    size_t n;
    /* the reported persons that have a name, sorted by the name's hash */
    struct named *by_name;
    size_t named;
};

/* ---- collecting the entries --------------------------------------------------------------- */

static int by_identity(const void *a, const void *b)
{
    const struct sw_pending_event *const *x = a;
    const struct sw_pending_event *const *y = b;

    if ((*x)->identity != (*y)->identity)
        return (*x)->identity < (*y)->identity ? -1 : 1;
    /* The pending events are stored in order of arrival, so their addresses give that order. */
    return *x < *y ? -1 : *x > *y;
}

static int by_arrival(const void *a, const void *b)
{
    const struct entry *x = a;
    const struct entry *y = b;

    return x->event[0] < y->event[0] ? -1 : x->event[0] > y->event[0];
}

/* Fills in a reported person's subject, name and identity number from the first pending event about
 * that person. */
static void read_entry(struct list *l, struct entry *t)
{
    enum sw_idno_fault fault;
    struct sw_envelope env;
    struct sw_str id;

    if (!sw_pending_read(l->e, t->event[0], &env))
        return;
    t->subject = env.subject;
    t->who = env.who;
    id = env.subject;
    sw_str_split(&id, '/', &env.type);
    if (sw_str_is(env.type, SW_NAME_SUBJECT))
        t->who.name = id;
    else if (sw_str_is(env.type, SW_IDNO_SUBJECT) && sw_pseudonym_is_idno(id, &fault) &&
             fault == SW_IDNO_GOOD)
        t->number = id;
}

/* Returns whether several persons are registered with an identity number, and the county has not
 * decided which of them owns it. */
static bool is_shared(const struct sw_registry *r, uint32_t idno)
{
    uint32_t first = r->person_of_idno[idno];

    return first != SW_NONE && r->person[first].next_same_idno != SW_NONE &&
           sw_match_of_number(r, sw_intern_text(&r->idno, idno)) == NULL;
}

/* Fills `l`, the list of persons that the county must match with the register, with one entry for
 * each person that pending events are about. */
static void gather(struct list *l)
{
    const struct sw_registry *r = &l->e->registry;
    const struct sw_engine *e = l->e;
    const struct sw_pending_event **p =
        SW_ARENA_ARRAY(&l->e->arena, const struct sw_pending_event *, sw_n_pending(e) + 1);
    size_t n = 0;
    size_t shared = 0;

    for (uint32_t i = 0; i < sw_n_pending(e); i++) {
        if (sw_pending_get(e, i)->identity != 0)
            p[n++] = sw_pending_get(e, i);
    }
    qsort(p, n, sizeof(const struct sw_pending_event *), by_identity);
    for (uint32_t i = 0; i < r->idno.count; i++)
        shared += is_shared(r, i);
    l->at = SW_ARENA_ARRAY(&l->e->arena, struct entry, n + shared + 1);
    for (size_t i = 0; i < n; i++) {
        if (i == 0 || p[i]->identity != p[i - 1]->identity)
            l->at[l->n++] = (struct entry){
                .identity = p[i]->identity, .event = &p[i], .doubt = (enum sw_doubt)p[i]->doubt};
        l->at[l->n - 1].events++;
        l->at[l->n - 1].red += p[i]->task != 0;
    }
    qsort(l->at, l->n, sizeof(*l->at), by_arrival);
    for (size_t i = 0; i < l->n; i++)
        read_entry(l, &l->at[i]);
}

/* Adds to the county's list of persons to match an entry for each identity number that several
 * registered persons share, unless a pending event has already put that number on the list. */
static void gather_shared(struct list *l)
{
    const struct sw_registry *r = &l->e->registry;
    size_t waiting = l->n;

    for (uint32_t i = 0; i < r->idno.count; i++) {
        struct entry t = {.doubt = SW_DOUBT_SHARED, .number = sw_intern_text(&r->idno, i)};
        bool waits = false;

        if (!is_shared(r, i))
            continue;
        for (size_t k = 0; k < waiting && !waits; k++)
            waits = sw_str_eq(l->at[k].number, t.number);
        if (waits)
            continue;
        t.subject = sw_arena_printf(&l->e->arena, SW_IDNO_SUBJECT "/%.*s", SW_STR_ARG(t.number));
        t.identity = sw_identity_hash(r, t.subject, &t.who);
        l->at[l->n++] = t;
    }
}

/* ---- finding candidates ------------------------------------------------------------------- */

/* Returns whether a registered person with the same name could be the reported person `t`. The
 * birth date or the area must agree, and neither may contradict the report. */
static bool is_candidate(const struct sw_registry *r, const struct entry *t, uint32_t person)
{
    enum sw_fit birth = sw_birth_fits(r, person, &t->who);
    enum sw_fit area = sw_area_fits(r, person, &t->who);

    return birth != SW_FIT_NOT && area != SW_FIT_NOT && (birth == SW_FITS || area == SW_FITS);
}

static int by_name(const void *a, const void *b)
{
    const struct named *x = a;
    const struct named *y = b;

    if (x->name != y->name)
        return x->name < y->name ? -1 : 1;
    return x->entry < y->entry ? -1 : x->entry > y->entry;
}

static void index_names(struct list *l)
{
    l->by_name = SW_ARENA_ARRAY(&l->e->arena, struct named, l->n + 1);
    for (size_t i = 0; i < l->n; i++) {
        uint64_t name = sw_name_hash(&l->e->registry, l->at[i].who.name);

        if (name != 0)
            l->by_name[l->named++] = (struct named){name, (uint32_t)i};
    }
    qsort(l->by_name, l->named, sizeof(*l->by_name), by_name);
}

/* Returns the position in the sorted array l->by_name of the first reported person whose name has
 * the hash `name` or a higher one. */
static size_t first_of(const struct list *l, uint64_t name)
{
    return SW_FIRST(struct named, name, l->by_name, l->named, name);
}

static void add_candidate(struct entry *t, uint32_t person)
{
    if (t->candidates < CANDIDATES_SHOWN)
        t->candidate[t->candidates] = person;
    t->candidates++;
}

/* Finds registered persons who may be the person `t` that an office has reported, and adds them to
 * its possible matches. These are the persons with the reported identity number. If there are none,
 * it is the person whose id is in the event's subject, or to whom the county has assigned that
 * number. */
static void add_registered(struct list *l, struct entry *t)
{
    const struct sw_registry *r = &l->e->registry;
    const struct sw_match *m = t->number.n == 0 ? NULL : sw_match_of_number(r, t->number);
    uint32_t idno = sw_intern_find(&r->idno, t->number);
    uint32_t person = idno == SW_NONE ? SW_NONE : r->person_of_idno[idno];
    struct sw_str id = t->subject;
    struct sw_str kind;

    for (; person != SW_NONE; person = r->person[person].next_same_idno)
        add_candidate(t, person);
    if (t->candidates > 0)
        return;
    sw_str_split(&id, '/', &kind);
    person = sw_str_is(kind, "person") ? sw_registry_person(r, id)
             : m != NULL               ? sw_registry_person(r, sw_registry_text(r, m->person))
                                       : SW_NONE;
    if (person != SW_NONE)
        add_candidate(t, person);
}

static void find_candidates(struct list *l)
{
    const struct sw_registry *r = &l->e->registry;

    for (size_t i = 0; i < l->n; i++) {
        if (l->at[i].doubt == SW_DOUBT_SHARED || l->at[i].doubt == SW_DOUBT_DIFFERS)
            add_registered(l, &l->at[i]);
    }
    for (uint32_t p = 0; p < r->person_id.count && l->named > 0; p++) {
        if (r->person[p].name == 0)
            continue;
        for (size_t i = first_of(l, r->person[p].name);
             i < l->named && l->by_name[i].name == r->person[p].name; i++) {
            struct entry *t = &l->at[l->by_name[i].entry];

            if (t->doubt != SW_DOUBT_SHARED && is_candidate(r, t, p))
                add_candidate(t, p);
        }
    }
}

/* ---- cell values -------------------------------------------------------------------------- */

static void put_year(struct sw_jw *w, sw_day day)
{
    if (day != SW_DAY_NEVER)
        sw_jw_member_int(w, "birth_year", sw_civil_of(day).year);
}

static void put_person(struct sw_engine *e, struct sw_jw *w, uint32_t person)
{
    const struct sw_registry *r = &e->registry;
    const struct sw_person *p = &r->person[person];

    sw_jw_member(w, "person", sw_intern_text(&r->person_id, person));
    sw_jw_member(w, "household", sw_intern_text(&r->household_id, p->household));
    sw_jw_member(w, "name", sw_registry_text(r, p->shown));
    put_year(w, p->birth);
    sw_jw_member(w, "area", sw_place_name(e, p->household, true));
    if (p->idno != SW_NONE)
        sw_jw_member(w, "last_four", sw_pseudonym_last_digits(sw_intern_text(&r->idno, p->idno)));
}

static void put_fits(struct list *l, struct sw_jw *w, const struct entry *t, uint32_t person)
{
    static const char *const keys[] = {[SW_FITS] = "agrees", [SW_FIT_NOT] = "differs"};
    static const char *const aspects[] = {"name", "birth", "area"};
    const struct sw_registry *r = &l->e->registry;
    const enum sw_fit fits[] = {sw_name_fits(r, person, &t->who), sw_birth_fits(r, person, &t->who),
                                sw_area_fits(r, person, &t->who)};

    for (size_t k = SW_FITS; k <= SW_FIT_NOT; k++) {
        sw_jw_list(w, keys[k]);
        for (size_t i = 0; i < SW_COUNTOF(fits); i++) {
            if (fits[i] == (enum sw_fit)k)
                sw_jw_cstr(w, aspects[i]);
        }
        sw_jw_end(w);
    }
}

static const char *kind_of(const struct entry *t)
{
    if (t->doubt == SW_DOUBT_DIFFERS)
        return "differs";
    return t->candidates == 0 ? "nobody" : t->candidates == 1 ? "candidate" : "several";
}

/* Returns up to eight distinct pairs of source and event type among the pending events about the
 * reported person `t`, as a JSON array. */
static struct sw_cell sources(struct sw_engine *e, const struct entry *t)
{
    struct sw_buf out = {0};
    struct sw_jw w = {.out = &out};
    struct sw_str seen[8];
    size_t n = 0;

    sw_jw_array(&w);
    for (uint32_t i = 0; i < t->events && n < SW_COUNTOF(seen); i++) {
        const struct sw_stream *st;
        struct sw_envelope env;
        struct sw_str text;
        bool is_new = true;

        if (!sw_pending_read(e, t->event[i], &env))
            continue;
        st = sw_schema_stream(e->rules->schema, env.type);
        text = sw_arena_printf(&e->arena, "%.*s %.*s", SW_STR_ARG(env.source),
                               SW_STR_ARG(st != NULL && st->label.n > 0 ? st->label : env.type));
        for (size_t k = 0; k < n; k++)
            is_new &= !sw_str_eq(seen[k], text);
        if (is_new)
            sw_jw_str(&w, seen[n++] = text);
    }
    sw_jw_end(&w);
    return sw_cell_made(e, &out);
}

static struct sw_cell candidates(struct list *l, const struct entry *t)
{
    struct sw_buf out = {0};
    struct sw_jw w = {.out = &out};

    sw_jw_array(&w);
    for (uint32_t i = 0; i < t->candidates && i < CANDIDATES_SHOWN; i++) {
        sw_jw_object(&w);
        put_person(l->e, &w, t->candidate[i]);
        put_fits(l, &w, t, t->candidate[i]);
        sw_jw_end(&w);
    }
    sw_jw_end(&w);
    return sw_cell_made(l->e, &out);
}

/* Returns how the reported identity number relates to the register: "none", "wrong" (invalid),
 * "unknown", "known" or "shared" (by several persons). Returns "" if the event names its person by
 * a register id instead. */
static const char *number_of(const struct list *l, const struct entry *t)
{
    uint32_t n;

    if (t->number.n == 0)
        return sw_str_starts(t->subject, SW_STR(SW_NAME_SUBJECT "/"))   ? "none"
               : sw_str_starts(t->subject, SW_STR(SW_IDNO_SUBJECT "/")) ? "wrong"
                                                                        : "";
    sw_registry_idno(&l->e->registry, t->number, &n);
    return n == 0 ? "unknown" : n == 1 ? "known" : "shared";
}

/* ---- formatting for people ---------------------------------------------------------------- */

static void format_state(const struct sw_json *row, struct sw_buf *out)
{
    struct sw_str state = sw_json_text(row, "state");

    if (sw_str_is(state, "declined"))
        sw_buf_cstr(out, _("declined"));
    else if (sw_str_is(state, "accepted"))
        sw_buf_cstr(out, _("decided"));
    else if (sw_json_int(row, "red") > 0)
        sw_buf_cstr(out, _("serious"));
}

static void format_problem(const struct sw_json *row, struct sw_buf *out)
{
    static const char *const problems[][3] = {
        {"kind", "differs", N_("name or birth differs")},
        {"number", "shared", N_("several have this number")},
        {"number", "wrong", N_("wrong number")},
        {"number", "none", N_("no number")},
        {"number", "unknown", N_("unknown number")},
    };

    for (size_t i = 0; i < SW_COUNTOF(problems) && out->n == 0; i++) {
        if (sw_str_is(sw_json_text(row, problems[i][0]), problems[i][1]))
            sw_buf_cstr(out, _(problems[i][2]));
    }
}

void sw_person_format(const struct sw_json *person, struct sw_buf *out)
{
    static const char *const keys[] = {"name", "birth_year", "area", "last_four"};
    const char *between = "";

    for (size_t i = 0; i < SW_COUNTOF(keys); i++) {
        struct sw_str word = sw_json_word(person, keys[i]);

        if (word.n == 0)
            continue;
        sw_buf_printf(out, "%s%s%.*s", between, i == 3 ? "…" : "", SW_STR_ARG(word));
        between = " ";
    }
}

/* Formats one row of the list of reported persons that the county must match with the register. It
 * appends the person's details, the sources of the reports and the county's decision, followed by
 * one line for each registered person who may be meant. */
static void format_person(const struct sw_json *row, struct sw_buf *out)
{
    const struct sw_json *first = sw_json_first(row, "sources");

    sw_person_format(row, out);
    for (const struct sw_json *v = first; v != NULL; v = v->next)
        sw_buf_printf(out, "%s%.*s", v == first ? " ← " : "；", SW_STR_ARG(v->text));
    if (sw_json_word(row, "reason").n > 0)
        sw_buf_printf(out, " (%.*s: %.*s)", SW_STR_ARG(sw_json_word(row, "by")),
                      SW_STR_ARG(sw_json_word(row, "reason")));
    for (const struct sw_json *p = sw_json_first(row, "candidates"); p != NULL; p = p->next) {
        sw_buf_printf(out, "\n→ %.*s  ", SW_STR_ARG(sw_json_word(p, "person")));
        sw_person_format(p, out);
    }
}

/* ---- the list ----------------------------------------------------------------------------- */

#define ROW(COLUMN)                                                                                \
    COLUMN("id", sw_cell_text(sw_str(id)), "编号", "ID")                                           \
    COLUMN("kind", sw_cell_text(sw_str(kind_of(t))), "问题", "MATTER", .order = 3,                 \
           .formatter = format_problem)                                                            \
    COLUMN("number", sw_cell_text(sw_str(number_of(l, t))), NULL)                                  \
    COLUMN("state", sw_cell_text(state), "状态", "STATE", .order = 2, .formatter = format_state)   \
    COLUMN("as",                                                                                   \
           SW_CELL_IF(m != NULL && m->person != SW_NONE, sw_cell_name(&r->texts, m->person)),      \
           NULL)                                                                                   \
    COLUMN("by", SW_CELL_IF(m != NULL, sw_cell_name(&r->texts, m->by)), NULL)                      \
    COLUMN("reason", SW_CELL_IF(m != NULL, sw_cell_name(&r->texts, m->reason)), NULL)              \
    COLUMN("name", sw_cell_text(t->who.name), "报来的人，可能是谁", "WHO, AND WHO IT COULD BE",    \
           .order = 4, .formatter = format_person)                                                 \
    COLUMN("last_four",                                                                            \
           SW_CELL_IF(t->number.n > 0, sw_cell_text(sw_pseudonym_last_digits(t->number))), NULL)   \
    COLUMN("idno", SW_CELL_IF(t->number.n > 0, sw_cell_text(t->number)), NULL)                     \
    COLUMN("birth_year", SW_CELL_IF(birth != SW_DAY_NEVER, sw_cell_int(sw_civil_of(birth).year)),  \
           NULL)                                                                                   \
    COLUMN("area", sw_cell_text(t->who.area), NULL)                                                \
    COLUMN("events", sw_cell_int(t->events), "事件", "EVENTS", SW_FORMAT_NUMBER, .order = 1)       \
    COLUMN("red", sw_cell_int(t->red), NULL)                                                       \
    COLUMN("since", SW_CELL_IF(t->events > 0, sw_cell_utc(e, since)), NULL)                        \
    COLUMN("days", SW_CELL_IF(t->events > 0, sw_cell_int(e->today - sw_zone_day(zone, since))),    \
           "天数", "DAYS", SW_FORMAT_NUMBER)                                                       \
    COLUMN("sources", sources(e, t), NULL)                                                         \
    COLUMN("candidates_n", sw_cell_int(t->candidates), NULL)                                       \
    COLUMN("candidates", candidates(l, t), NULL)

static const struct sw_column columns[] = {ROW(SW_COLUMN)};

static void put_entry(struct list *l, struct sw_jw *w, const struct entry *t)
{
    struct sw_engine *e = l->e;
    const struct sw_registry *r = &e->registry;
    const struct sw_zone *zone = e->rules->schema->zone;
    const struct sw_match *m = sw_match_find(r, t->identity);
    sw_day birth = t->who.has_birth ? t->who.birth : SW_DAY_NEVER;
    sw_time since = t->events > 0 ? t->event[0]->arrived : 0;
    struct sw_str state = m == NULL              ? SW_STR("open")
                          : m->person == SW_NONE ? SW_STR("declined")
                                                 : SW_STR("accepted");
    char id[SW_MATCH_SIZE];

    sw_match_id_format(t->identity, id);
    SW_PUT_ROW(w, columns, ROW);
}

/* Returns whether a reported person belongs on the list for the county to decide on. One with an
 * unknown identity number and no possible match can only wait for registration, and appears in
 * `event pending` instead. One that was decided but still has pending events stays listed, so that
 * the decision can be changed. */
static bool needs_decision(const struct list *l, const struct entry *t)
{
    return t->doubt > SW_DOUBT_UNKNOWN || t->candidates > 0 ||
           sw_match_find(&l->e->registry, t->identity) != NULL;
}

static void put(struct sw_engine *e, struct sw_jw *w)
{
    struct list l = {.e = e};

    gather(&l);
    gather_shared(&l);
    index_names(&l);
    find_candidates(&l);
    for (size_t i = 0; i < l.n; i++) {
        if (needs_decision(&l, &l.at[i]))
            put_entry(&l, w, &l.at[i]);
    }
}

const struct sw_county_list sw_list_mismatches = {columns, SW_COUNTOF(columns), .put = put,
                                                  .finished_state = "declined"};

bool sw_engine_person(const struct sw_engine *e, struct sw_str id, struct sw_buf *out)
{
    struct sw_engine view = *e;
    uint32_t person = sw_registry_person(&e->registry, id);
    struct sw_jw w = {.out = out};

    if (person == SW_NONE)
        return false;
    view.arena = (struct sw_arena){0};
    sw_jw_object(&w);
    put_person(&view, &w, person);
    sw_jw_end(&w);
    sw_arena_free(&view.arena);
    return true;
}
