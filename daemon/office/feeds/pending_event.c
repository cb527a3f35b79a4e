/* pending_event.c - lists the pending events singly or by person. An event is pending while its
 * household or person is not registered, or while the county has not decided which person it is
 * about. */
#include "core/engine/feeds/feeds.h"
#include "office/feeds/feeds_internal.h"
#include <shouwang/base/pseudonym.h>

static const struct sw_result_type pending_state = {
    "PendingEventState",
    SW_CHOICES(SW_CHOICE("waiting", "等候登记"),
               SW_CHOICE("doubtful", "身份待核对", "see match list"),
               SW_CHOICE("serious", "情况严重"), SW_CHOICE("declined", "不是名册里的人"),
               SW_CHOICE("withdrawn", "已撤销"), SW_CHOICE("refused", "未受理"))};

static bool is_declined(const struct sw_engine *e, const struct sw_pending_event *p)
{
    const struct sw_match *m = p->identity == 0 ? NULL : sw_match_find(&e->registry, p->identity);

    return m != NULL && m->person == SW_NONE;
}

static const char *state_of(struct sw_engine *e, const struct sw_pending_person *row)
{
    const struct sw_pending_event *p = row->fullest;

    if (p->refused != 0)
        return "refused";
    if (p->withdrawn && row->amount == 0)
        return "withdrawn";
    if (is_declined(e, p))
        return "declined";
    if (row->is_serious)
        return "serious";
    return p->doubt > SW_DOUBT_UNKNOWN ? "doubtful" : "waiting";
}

#define PENDING_EVENT(FIELD, FIELD_IF)                                                             \
    FIELD("id", TEXT, sw_str(id), "编号", "ID")                                                    \
    FIELD("at", INSTANT, arrived, NULL)                                                            \
    FIELD_IF(name.n > 0, "name", TEXT, name, "姓名", "NAME", .is_rare = true)                      \
    FIELD_IF(place.n > 0, "reported_area", TEXT, place, "地点", "PLACE", .is_rare = true)          \
    FIELD_IF(row->amount > 0, "amount", AMOUNT, row->amount, "自付金额", "AMOUNT",                 \
             .is_rare = true)                                                                      \
    FIELD("event_count", INTEGER, row->events, NULL)                                               \
    FIELD_IF(idno.n > 0, "idno", IDNO, idno, NULL)                                                 \
    FIELD("is_large", BOOLEAN, row->large_since != 0,                                              \
          .description = "Dropping this person's bills is reported to another officer.")           \
    FIELD("waiting_days", INTEGER, e->today - sw_zone_day(s->zone, arrived), "天数", "DAYS")       \
    FIELD("event_type", ENUM(sw_event_type_type), env.type, "事件", "EVENT")                       \
    FIELD("event_source", TEXT, env.source, "来源", "FROM")                                        \
    FIELD("event_id", TEXT, env.id, "部门的编号", "ITS ID", .is_wide = true)                       \
    FIELD("subject", TEXT, env.subject, "对象", "SUBJECT")                                         \
    FIELD_IF(missing.n > 0, "waits_for", TEXT, missing, "等待", "WAITS FOR")                       \
    FIELD("state", ENUM(pending_state), sw_str(state_of(e, row)), "状态", "STATE")                 \
    FIELD("is_serious", BOOLEAN, row->is_serious, NULL)                                            \
    FIELD("is_withdrawn", BOOLEAN, p->withdrawn && row->amount == 0, NULL)                         \
    FIELD("is_doubtful", BOOLEAN, p->doubt > SW_DOUBT_UNKNOWN || is_declined(e, p),                \
          .description = "Its person is in `match list`.")                                         \
    FIELD_IF(p->refused != 0, "refusal", TEXT, sw_str(err.text), "原因", "REFUSAL", .is_rare = true)

/* Returns the pseudonym of the valid identity number in a subject, or an empty string. */
static struct sw_str idno_of(struct sw_str subject)
{
    enum sw_idno_fault fault;

    return sw_str_drop_front(&subject, SW_IDNO_SUBJECT "/") &&
                   sw_pseudonym_is_idno(subject, &fault) && fault == SW_IDNO_GOOD
               ? subject
               : SW_STR("");
}

static void put_event(struct sw_listing *l, const void *item)
{
    struct sw_engine *e = l->out.engine;
    const struct sw_pending_person *row = item;
    const struct sw_pending_event *p = row->fullest;
    const sw_time arrived = row->first->arrived;
    const struct sw_schema *s = e->rules->schema;
    struct sw_str missing = {NULL, 0};
    struct sw_envelope env = {0};
    struct sw_err err = {.text = ""};
    char id[SW_MATCH_SIZE];
    struct sw_str name, place, idno;
    struct sw_event ev;

    if (sw_pending_read(e, p, &env) &&
        sw_event_read(&e->arena, s, &e->registry, &env, p->arrived, &ev, &err) ==
            SW_REFUSED_UNKNOWN_SUBJECT &&
        ev.missing.n > 0)
        missing = sw_arena_printf(&e->arena, "%s/%.*s", ev.missing_kind, SW_STR_ARG(ev.missing));
    name = sw_reported_name(&env);
    place = sw_reported_place(e, &env);
    idno = idno_of(env.subject);
    sw_match_id_format(row->number, id);
    SW_PUT_FIELDS(&l->out, PENDING_EVENT);
}

/* Offers each person, or each event in the form of a person who has no other. */
static void each_event(struct sw_listing *l)
{
    struct sw_engine *e = l->out.engine;
    const struct sw_pending_person *const *person = sw_pending_persons(e);
    const bool is_by_person = sw_listing_filter(l, "people").text.n > 0;

    for (uint32_t i = 0; i < sw_n_pending(e); i++) {
        const struct sw_pending_event *p = sw_pending_get(e, i);
        const struct sw_pending_person single = {.number = sw_pending_number(e, p),
                                                 .first = p,
                                                 .fullest = p,
                                                 .events = 1,
                                                 .amount = sw_pending_amount(e, p),
                                                 .large_since = person[i]->large_since,
                                                 .is_serious = p->task != 0,
                                                 .is_emergency = person[i]->is_emergency};

        if (!is_by_person || person[i]->first == p)
            sw_listing_offer(l, is_by_person ? person[i] : &single);
    }
}

static bool is_unknown(const struct sw_listing *l, const void *item, struct sw_filter_value wanted)
{
    const struct sw_pending_event *p = ((const struct sw_pending_person *)item)->first;

    (void)wanted;
    return !sw_pending_needs_match(l->out.engine, p);
}

static bool is_large(const struct sw_listing *l, const void *item, struct sw_filter_value wanted)
{
    (void)l;
    (void)wanted;
    return ((const struct sw_pending_person *)item)->large_since != 0;
}

static struct sw_sort_key by_arrival(const struct sw_listing *l, const void *item)
{
    const struct sw_pending_person *row = item;

    (void)l;
    return SW_SORT_KEY(row->first->arrived, (int64_t)row->number);
}

/* Sorts the largest first, after possible emergencies such as a collapsed house. */
static struct sw_sort_key by_amount(const struct sw_listing *l, const void *item)
{
    const struct sw_pending_person *row = item;

    (void)l;
    return SW_SORT_KEY(row->is_emergency ? -INT64_MAX : -row->amount, (int64_t)row->number);
}

const struct sw_resource sw_pending_event_resource = {
    .type = &(const struct sw_result_type){"PendingEvent", SW_FIELDS(PENDING_EVENT)},
    .put = put_event,
    .each = each_event,
    .item_size = sizeof(struct sw_pending_person),
    SW_FILTERS({.arg = {"people", NULL, N_("one row for each person, with the sum of their bills"),
                        .type = SW_ARG_FLAG}},
               {{"unknown", NULL, N_("leave out the persons in `match list --doubtful`"),
                 .type = SW_ARG_FLAG},
                .matches = is_unknown},
               {{"large", NULL, N_("only persons whose bills are large"), .type = SW_ARG_FLAG},
                .matches = is_large}),
    SW_ORDERS({"old", .key = by_arrival}, {"amount", .key = by_amount}),
};

bool sw_is_pending(const struct sw_engine *e, struct sw_str id)
{
    uint64_t number;

    if (!sw_match_id_parse(id, &number))
        return false;
    for (uint32_t i = 0; i < sw_n_pending(e); i++) {
        if (sw_pending_has_number(e, sw_pending_get(e, i), number))
            return true;
    }
    return false;
}
