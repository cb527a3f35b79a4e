/* pending_event.c - lists the pending events in order of arrival. An event is pending while its
 * household or person is not registered, or while the county has not decided which person it is
 * about. */
#include "engine/feeds/feeds.h"
#include <shouwang/view/event.h>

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

static const char *state_of(const struct sw_engine *e, const struct sw_pending_event *p)
{
    if (p->refused != 0)
        return "refused";
    if (p->withdrawn)
        return "withdrawn";
    if (is_declined(e, p))
        return "declined";
    if (p->task != 0)
        return "serious";
    return p->doubt > SW_DOUBT_UNKNOWN ? "doubtful" : "waiting";
}

#define PENDING_EVENT(FIELD, FIELD_IF)                                                             \
    FIELD("id", TEXT, sw_str(id), "编号", "ID")                                                    \
    FIELD("at", INSTANT, p->arrived, NULL)                                                         \
    FIELD("waiting_days", INTEGER, e->today - sw_zone_day(s->zone, p->arrived), "天数", "DAYS")    \
    FIELD("event_type", ENUM(sw_event_type_type), env.type, "事件", "EVENT")                       \
    FIELD("event_source", TEXT, env.source, "来源", "FROM")                                        \
    FIELD("event_id", TEXT, env.id, "部门的编号", "ITS ID", .is_wide = true)                       \
    FIELD("subject", TEXT, env.subject, "对象", "SUBJECT")                                         \
    FIELD_IF(missing.n > 0, "waits_for", TEXT, missing, "等待", "WAITS FOR")                       \
    FIELD("state", ENUM(pending_state), sw_str(state_of(e, p)), "状态", "STATE")                   \
    FIELD("is_serious", BOOLEAN, p->task != 0, NULL)                                               \
    FIELD("is_withdrawn", BOOLEAN, p->withdrawn, NULL)                                             \
    FIELD("is_doubtful", BOOLEAN, p->doubt > SW_DOUBT_UNKNOWN || is_declined(e, p),                \
          .description = "Its person is in `match list`.")                                         \
    FIELD_IF(p->refused != 0, "refusal", TEXT, sw_str(err.text), "原因", "REFUSAL", .is_rare = true)

static void put_event(struct sw_listing *l, const void *item)
{
    struct sw_engine *e = l->out.engine;
    const struct sw_pending_event *p = sw_pending_get(e, sw_item_index(item));
    const struct sw_schema *s = e->rules->schema;
    struct sw_str missing = {NULL, 0};
    struct sw_envelope env = {0};
    struct sw_err err = {.text = ""};
    char id[SW_MATCH_SIZE];
    struct sw_event ev;

    if (sw_pending_read(e, p, &env) &&
        sw_event_read(&e->arena, s, &e->registry, &env, p->arrived, &ev, &err) ==
            SW_REFUSED_UNKNOWN_SUBJECT &&
        ev.missing.n > 0)
        missing = sw_arena_printf(&e->arena, "%s/%.*s", ev.missing_kind, SW_STR_ARG(ev.missing));
    sw_match_id_format(sw_pending_number(e, p), id);
    SW_PUT_FIELDS(&l->out, PENDING_EVENT);
}

static void each_event(struct sw_listing *l)
{
    sw_listing_offer_indexes(l, sw_n_pending(l->out.engine));
}

static struct sw_sort_key by_arrival(const struct sw_listing *l, const void *item)
{
    const struct sw_pending_event *p = sw_pending_get(l->out.engine, sw_item_index(item));

    return SW_SORT_KEY(p->arrived, (int64_t)sw_pending_number(l->out.engine, p));
}

const struct sw_resource sw_pending_event_resource = {
    .type = &(const struct sw_result_type){"PendingEvent", SW_FIELDS(PENDING_EVENT)},
    .put = put_event,
    .each = each_event,
    .item_size = sizeof(uint32_t),
    SW_ORDERS({"old", .key = by_arrival}),
};

bool sw_is_pending(const struct sw_engine *e, struct sw_str id)
{
    uint64_t number;

    if (!sw_match_id_parse(id, &number))
        return false;
    for (uint32_t i = 0; i < sw_n_pending(e); i++) {
        const struct sw_pending_event *p = sw_pending_get(e, i);

        if (sw_pending_number(e, p) == number || (number != 0 && p->identity == number))
            return true;
    }
    return false;
}
