/* match.c - lists the persons that offices have reported and that the county must match with
 * the register by hand, and records its decisions.
 *
 * The list is computed on each request from the pending events, the register and the county's
 * decisions, and is never stored. All events that describe a person in the same way form one entry.
 * Names are compared by their hashes. */
#include "api/call.h"
#include "api/daemon.h"
#include "core/engine/feeds/feeds.h"
#include "office/register/register_internal.h"
#include <shouwang/base/mem.h>
#include <shouwang/base/pseudonym.h>
#include <shouwang/engine/engine.h>
#include <shouwang/model/registry.h>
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

/* ---- registered persons ------------------------------------------------------------------- */

#define PERSON(FIELD, FIELD_IF)                                                                    \
    FIELD("person", TEXT, sw_intern_text(&r->person_id, person), "人员编号", "PERSON")             \
    FIELD("name", TEXT, sw_registry_text(r, p->shown), "姓名", "NAME")                             \
    FIELD_IF(p->birth != SW_DAY_NEVER, "birth_year", INTEGER, sw_civil_of(p->birth).year,          \
             "出生年", "BORN")                                                                     \
    FIELD_IF(area != SW_NONE, "area", AREA, area, "地点", "PLACE")                                 \
    FIELD_IF(p->idno != SW_NONE, "last_four", TEXT,                                                \
             sw_pseudonym_last_digits(sw_intern_text(&r->idno, p->idno)), "证件尾号", "ENDS IN")   \
    FIELD("household", HOUSEHOLD, p->household, "户编号", "HOUSEHOLD", .is_wide = true)

static const struct sw_result_type registered_person_type = {"RegisteredPerson", SW_FIELDS(PERSON)};

/* Writes the fields of the person with this index in the register. */
static void registered_person_put(const struct sw_result *out, uint32_t person)
{
    const struct sw_registry *r = &out->engine->registry;
    const struct sw_person *p = &r->person[person];
    uint32_t area = sw_place_of(out->engine, p->household);

    SW_PUT_FIELDS(out, PERSON);
}

static bool is_compared(enum sw_fit fit)
{
    return fit == SW_FITS || fit == SW_FIT_NOT;
}

#define CANDIDATE(FIELD, FIELD_IF)                                                                 \
    FIELD_IF(is_compared(name), "has_same_name", BOOLEAN, name == SW_FITS, NULL)                   \
    FIELD_IF(is_compared(birth), "has_same_birth", BOOLEAN, birth == SW_FITS, NULL)                \
    FIELD_IF(is_compared(area), "has_same_area", BOOLEAN, area == SW_FITS, NULL)

static const struct sw_result_type candidate_type = {
    "MatchCandidate", .base = &registered_person_type, SW_FIELDS(CANDIDATE)};

static void put_candidates(const struct sw_result *out, const struct entry *t)
{
    const struct sw_registry *r = &out->engine->registry;

    for (uint32_t i = 0; i < t->candidates && i < CANDIDATES_SHOWN; i++) {
        enum sw_fit name = sw_name_fits(r, t->candidate[i], &t->who);
        enum sw_fit birth = sw_birth_fits(r, t->candidate[i], &t->who);
        enum sw_fit area = sw_area_fits(r, t->candidate[i], &t->who);

        sw_jw_object(out->w);
        registered_person_put(out, t->candidate[i]);
        SW_PUT_FIELDS(out, CANDIDATE);
        sw_jw_end(out->w);
    }
}

/* ---- the resource ------------------------------------------------------------------------- */

static const struct sw_result_type match_state = {
    "MatchState", SW_CHOICES(SW_CHOICE("open", "待核对"), SW_CHOICE("accepted", "已认定"),
                             SW_CHOICE("declined", "都不是"))};

static const struct sw_result_type match_kind = {
    "MatchKind",
    SW_CHOICES(SW_CHOICE("differs", "姓名或出生日期不一致", "name or birth differs"),
               SW_CHOICE("nobody", "没有相像的人"), SW_CHOICE("candidate", "有一人相像"),
               SW_CHOICE("several", "有几人相像"))};

static const struct sw_result_type idno_status = {
    "IdentityNumberStatus",
    SW_CHOICES(SW_CHOICE("none", "没有号码"), SW_CHOICE("wrong", "号码有错"),
               SW_CHOICE("unknown", "号码没有登记"), SW_CHOICE("known", "已登记"),
               SW_CHOICE("shared", "几个人登记了这个号码"))};

static const char *kind_of(const struct entry *t)
{
    if (t->doubt == SW_DOUBT_DIFFERS)
        return "differs";
    return t->candidates == 0 ? "nobody" : t->candidates == 1 ? "candidate" : "several";
}

/* Writes up to eight distinct pairs of source and event type among an entry's pending events. */
static void put_reports(const struct sw_result *out, const struct entry *t)
{
    struct sw_engine *e = out->engine;
    struct sw_str seen[8];
    size_t n = 0;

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
            SW_PUT(out, TEXT, seen[n++] = text);
    }
}

/* Returns how the reported identity number relates to the register: "none", "wrong" (invalid),
 * "unknown", "known" or "shared" (by several persons). Returns "" if the event names its person by
 * a register id instead. */
static const char *number_of(const struct sw_registry *r, const struct entry *t)
{
    uint32_t n;

    if (t->number.n == 0)
        return sw_str_starts(t->subject, SW_STR(SW_NAME_SUBJECT "/"))   ? "none"
               : sw_str_starts(t->subject, SW_STR(SW_IDNO_SUBJECT "/")) ? "wrong"
                                                                        : "";
    sw_registry_idno(r, t->number, &n);
    return n == 0 ? "unknown" : n == 1 ? "known" : "shared";
}

static bool is_declined(const struct sw_listing *l, const void *item)
{
    const struct entry *t = item;
    const struct sw_match *m = sw_match_find(&l->out.engine->registry, t->identity);

    return m != NULL && m->person == SW_NONE;
}

#define MATCH(FIELD, FIELD_IF)                                                                     \
    FIELD("id", TEXT, sw_str(id), "编号", "ID")                                                    \
    FIELD_IF(t->events > 0, "at", INSTANT, t->event[0]->arrived, NULL)                             \
    FIELD_IF(t->events > 0, "waiting_days", INTEGER,                                               \
             e->today - sw_local_day(e, t->event[0]->arrived), "天数", "DAYS")                     \
    FIELD("event_count", INTEGER, t->events, "事件", "EVENTS")                                     \
    FIELD("is_serious", BOOLEAN, t->red > 0, "严重", "SERIOUS", .is_rare = true)                   \
    FIELD("serious_count", INTEGER, t->red, NULL)                                                  \
    FIELD("state", ENUM(match_state), sw_str(state), "状态", "STATE")                              \
    FIELD("kind", ENUM(match_kind), sw_str(kind_of(t)), "情况", "MATTER")                          \
    FIELD_IF(number.n > 0, "idno_status", ENUM(idno_status), number, "证件号", "NUMBER")           \
    FIELD("name", TEXT, t->who.name, "姓名", "NAME")                                               \
    FIELD_IF(t->who.has_birth, "birth_year", INTEGER, sw_civil_of(t->who.birth).year, "出生年",    \
             "BORN", .is_rare = true)                                                              \
    FIELD_IF(place.n > 0, "reported_area", TEXT, place, "地点", "PLACE", .is_rare = true)          \
    FIELD_IF(t->number.n > 0, "last_four", TEXT, sw_pseudonym_last_digits(t->number), "证件尾号",  \
             "ENDS IN", .is_rare = true)                                                           \
    FIELD_IF(t->number.n > 0, "idno", IDNO, t->number, NULL)                                       \
    FIELD("reported_in", LIST(TEXT), put_reports(&l->out, t), "来源", "FROM", .is_wide = true)     \
    FIELD_IF(m != NULL && m->person != SW_NONE, "person", TEXT, sw_registry_text(r, m->person),    \
             NULL)                                                                                 \
    FIELD_IF(m != NULL, "by", ACCOUNT, sw_registry_text(r, m->by), "操作人", "BY",                 \
             .is_rare = true)                                                                      \
    FIELD_IF(m != NULL, "reason", TEXT, sw_registry_text(r, m->reason), "原因", "REASON",          \
             .is_rare = true)                                                                      \
    FIELD("candidate_count", INTEGER, t->candidates, NULL)                                         \
    FIELD("candidates", LIST(OBJECT(candidate_type)), put_candidates(&l->out, t), "可能是谁",      \
          "COULD BE")

static void put_entry(struct sw_listing *l, const void *item)
{
    const struct entry *t = item;
    struct sw_engine *e = l->out.engine;
    const struct sw_registry *r = &e->registry;
    const struct sw_str place = sw_reported_place(e, &(struct sw_envelope){.who = t->who});
    const struct sw_match *m = sw_match_find(r, t->identity);
    const char *state = m == NULL ? "open" : m->person == SW_NONE ? "declined" : "accepted";
    struct sw_str number = sw_str(number_of(r, t));
    char id[SW_MATCH_SIZE];

    sw_match_id_format(t->identity, id);
    SW_PUT_FIELDS(&l->out, MATCH);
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

static struct list find_all(struct sw_engine *view)
{
    struct list l = {.e = view};

    gather(&l);
    gather_shared(&l);
    index_names(&l);
    find_candidates(&l);
    return l;
}

static void each_entry(struct sw_listing *l)
{
    struct list all = find_all(l->out.engine);

    for (size_t i = 0; i < all.n; i++) {
        if (needs_decision(&all, &all.at[i]))
            sw_listing_offer(l, &all.at[i]);
    }
}

static bool is_doubtful(const struct sw_listing *l, const void *item, struct sw_filter_value wanted)
{
    const struct entry *t = item;

    (void)wanted;
    return t->events > 0 && sw_pending_needs_match(l->out.engine, t->event[0]);
}

static bool is_other(const struct sw_listing *l, const void *item, struct sw_filter_value wanted)
{
    return !is_doubtful(l, item, wanted);
}

static struct sw_sort_key by_arrival(const struct sw_listing *l, const void *item)
{
    const struct entry *t = item;

    (void)l;
    return SW_SORT_KEY(t->events > 0 ? t->event[0]->arrived : INT64_MAX, (int64_t)t->identity);
}

const struct sw_resource sw_match_resource = {
    .type = &(const struct sw_result_type){"Match", SW_FIELDS(MATCH)},
    .put = put_entry,
    .each = each_entry,
    .item_size = sizeof(struct entry),
    .is_finished = is_declined,
    SW_FILTERS(
        {{"doubtful", NULL, N_("only persons whose events wait for a decision"),
          .type = SW_ARG_FLAG},
         .matches = is_doubtful},
        {{"others", NULL, N_("only the others, such as an unknown number with a registered name"),
          .type = SW_ARG_FLAG},
         .matches = is_other}),
    SW_ORDERS({"old", .key = by_arrival}),
};

/* Checks whether `id` is listed. If so, stores the identity number that accepting it assigns, which
 * lies in the view. That is empty if the number belongs to exactly one person already. */
static bool match_is_listed(struct sw_engine *view, struct sw_str id, struct sw_str *idno)
{
    struct list all = find_all(view);
    uint64_t identity;

    if (!sw_match_id_parse(id, &identity))
        return false;
    for (const struct entry *t = all.at; t < SW_ARRAY_END(all.at, all.n); t++) {
        if (t->identity == identity && needs_decision(&all, t)) {
            *idno = strcmp(number_of(&view->registry, t), "known") == 0 ? SW_STR("") : t->number;
            return true;
        }
    }
    return false;
}

/* ---- operations ----------------------------------------------------------------------------- */

/* Writes what is registered about the person that the call names. */
static enum sw_status put_person(struct sw_call *call)
{
    struct sw_str id = sw_arg(call, "person");
    uint32_t person = sw_registry_person(
        sw_call_registry(call), sw_service_pseudonymise(call->api->service, id, &call->arena));

    if (person == SW_NONE)
        return sw_call_fail(call, SW_STATUS_NOT_FOUND, _("no person %s is registered"), id.p);
    registered_person_put(sw_call_result(call), person);
    return SW_STATUS_OK;
}

/* Finds the entry that the call names, like match_is_listed(). */
static enum sw_status find_match(struct sw_call *call, struct sw_str *idno)
{
    if (match_is_listed(sw_call_result(call)->engine, sw_arg(call, "match"), idno))
        return SW_STATUS_OK;
    return sw_call_fail(call, SW_STATUS_NOT_FOUND, _("no mismatch %s; see `shouwang match list`"),
                        sw_arg(call, "match").p);
}

/* Submits the decision on which registered person an unmatched event is about. An empty `person`
 * declines the match. `idno` is an identity number to assign to that person, or empty. */
static enum sw_status decide(struct sw_call *call, struct sw_str person, struct sw_str idno)
{
    const char *id = sw_arg(call, "match").p;

    sw_call_submit(call, "registry.match", sw_arena_printf(&call->arena, "match/%s", id),
                   SW_OBJECT(call, {"by", sw_arg(call, "by")}, {"reason", sw_arg(call, "reason")},
                             {"person", person}, {"idno", idno}));
    sw_call_note(call, person.n > 0 ? _("%s is accepted") : _("%s is declined"), id);
    return SW_STATUS_OK;
}

static enum sw_status match_accept(struct sw_call *call)
{
    struct sw_str idno;
    enum sw_status status = find_match(call, &idno);

    if (status == SW_STATUS_OK)
        status = put_person(call);
    return status == SW_STATUS_OK ? decide(call, sw_arg(call, "person"), idno) : status;
}

static enum sw_status match_decline(struct sw_call *call)
{
    struct sw_str idno;
    enum sw_status status = find_match(call, &idno);

    return status == SW_STATUS_OK ? decide(call, SW_STR(""), SW_STR("")) : status;
}

#define MATCH_ARG SW_ARG_ID("match", "ID", N_("an id in `match list`"))

static struct sw_str state_of(struct sw_call *call)
{
    uint64_t identity;
    const struct sw_match *m = sw_match_id_parse(sw_arg(call, "match"), &identity)
                                   ? sw_match_find(sw_call_registry(call), identity)
                                   : NULL;

    return sw_call_label(call, &match_state,
                         sw_str(m == NULL              ? "open"
                                : m->person == SW_NONE ? "declined"
                                                       : "accepted"));
}

const struct sw_operation sw_match_operations[] = {
    {
        .name = "match list",
        .summary = N_("List reported persons who do not clearly match the register"),
        .details = N_("Events about such a person stay pending until the match is accepted. Each "
                      "entry names the registered persons that it could be."),
        .example = "",
        .place = SW_RUNS_ON_ENGINE,
        .permission = SW_PERMISSION_RESOLVE,
        .audit = "list/mismatches",
        .handler = sw_call_list,
        .resource = &sw_match_resource,
    },
    {
        .name = "match accept",
        .summary = N_("Identify a reported person, so that the pending events take effect"),
        .args = SW_ARGS(MATCH_ARG,
                        {"person", "PERSON", N_("the registered person's id"), .kind = "person",
                         .is_required = true},
                        SW_ARG_BY(false), SW_ARG_REASON(false)),
        .example = "kfhcbdnemoap --person P1 --by 王芳",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_RESOLVE,
        .handler = match_accept,
        .state_of = state_of,
        .result = &registered_person_type,
    },
    {
        .name = "match decline",
        .summary = N_("Record that a reported person is not in the register"),
        .args = SW_ARGS(MATCH_ARG, SW_ARG_BY(false), SW_ARG_REASON(true)),
        .example = "kfhcbdnemoap --reason 外县人员",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_RESOLVE,
        .handler = match_decline,
        .state_of = state_of,
    },
    {0},
};
