/* faults.c - notifies the county's officers of the service's faults, and once a week that it runs.
 *
 * A dead machine can report nothing, so the officers must miss its weekly message. That message
 * also tries each spare channel, which would otherwise be found broken on the day of a flood. */
#include "core/engine/notify/kinds/faults.h"
#include "base/text/message_form.h"
#include "core/engine/notify/notify_internal.h"
#include "core/engine/state/review_items.h"

#define ALIVE_AT (10 * 3600 * SW_SECOND)
/* A message that is stuck in a gateway for longer would be out of date, or arrive at night. */
#define LIFETIME (8 * 3600 * SW_SECOND)

/* ---- every channel ------------------------------------------------------------------------ */

static struct sw_str event_of(struct sw_engine *e, const char *kind, struct sw_str text)
{
    struct sw_webhook hook;

    sw_jw_member(sw_webhook_begin(e, &hook, sw_arena_printf(&e->arena, "service.%s", kind).p),
                 "text", sw_text_unpack(text, NULL));
    return sw_webhook_end(e, &hook);
}

static void add_once(struct sw_message_row *all, size_t *n, struct sw_message_row m)
{
    for (size_t i = 0; i < *n; i++) {
        if (sw_str_eq(all[i].gateway, m.gateway) && sw_str_eq(all[i].to, m.to))
            return;
    }
    all[(*n)++] = m;
}

static struct sw_message_row *for_officers(struct sw_engine *e, struct sw_message_row m, size_t *n)
{
    const struct sw_registry *r = &e->registry;
    const struct sw_routing *routing = &e->rules->routing;
    struct sw_message_row *all = SW_ARENA_ARRAY(&e->arena, struct sw_message_row,
                                                (routing->n_channels + 1) * r->team_id.count + 1);
    struct sw_message_row post = m;
    size_t n_teams;
    const uint32_t *teams = sw_county_teams(e, &n_teams);

    *n = 0;
    post.to = SW_STR("");
    post.body = event_of(e, m.kind.p, m.body);
    for (size_t k = 0; k < n_teams; k++) {
        const struct sw_team *t = &r->team[teams[k]];

        for (size_t i = 0; t->leader != SW_NONE && i < routing->n_channels; i++) {
            m.gateway = routing->channel[i].gateway;
            m.to = sw_registry_text(r, r->cadre[t->leader].phone);
            add_once(all, n, m);
        }
        if (t->gateway != SW_NONE) {
            post.gateway = sw_registry_text(r, t->gateway);
            add_once(all, n, post);
        }
    }
    return all;
}

static void send_to_officers(struct sw_engine *e, struct sw_message_row m)
{
    size_t n;
    const struct sw_message_row *all = for_officers(e, m, &n);

    for (size_t i = 0; i < n; i++)
        sw_send(e, all[i], LIFETIME);
}

/* ---- faults ------------------------------------------------------------------------------- */

struct sw_str sw_fault_text(struct sw_engine *e, struct sw_fault fault)
{
    /* Keep whole clauses of a long description. The to-do page has the rest. */
    sw_split_field(e, &fault.trouble, SW_STR(""));
    return SW_FILL(e, TEXT_FAULT, {"part", fault.part}, {"trouble", fault.trouble});
}

static struct sw_message_row urgent_message(struct sw_engine *e, struct sw_fault fault)
{
    return (struct sw_message_row){
        .kind = SW_STR(SW_FAULT), .body = sw_fault_text(e, fault), .rank = SW_RANK_URGENT};
}

struct sw_message_row *sw_fault_messages(struct sw_engine *e, struct sw_fault fault, size_t *n)
{
    struct sw_message_row *all = for_officers(e, urgent_message(e, fault), n);

    for (size_t i = 0; i < *n; i++)
        all[i].body = sw_text_unpack(all[i].body, &all[i].form);
    return all;
}

void sw_fault_notify(struct sw_engine *e, struct sw_fault fault, bool is_urgent)
{
    const struct sw_message_row m = urgent_message(e, fault);

    if (is_urgent)
        send_to_officers(e, m);
    else
        sw_notify_county(e, NOTICE_FEED, m.body, event_of(e, SW_FAULT, m.body));
}

/* ---- the sign of life --------------------------------------------------------------------- */

void sw_alive_pass_day(struct sw_engine *e)
{
    if ((sw_weekday(e->today) + 6) % 7 + 1 != e->rules->routing.alive_day)
        return;
    e->notify->alive_at = sw_local_midnight(e, e->today) + ALIVE_AT;
    sw_timer_set(e, e->notify->alive_at, SW_TIMER_ALIVE, 0);
}

sw_time sw_alive_wanted(const struct sw_engine *e, uint32_t unused)
{
    (void)unused;
    return e->notify->alive_at;
}

void sw_alive_fire(struct sw_engine *e, uint32_t unused)
{
    struct sw_pair fields[] = {{"count", sw_arena_printf(&e->arena, "%u", sw_open_count(e))},
                               {"trouble", SW_STR("系统在运行")}};
    struct sw_message_row m = {.kind = SW_STR(SW_ALIVE), .rank = SW_RANK_REMINDER};
    const struct sw_review_item *item;

    (void)unused;
    e->notify->alive_at = SW_TIME_NEVER;
    for (uint32_t i = 0; (item = sw_review_at(e, i)) != NULL; i++) {
        if (item->key != 0 && strcmp(item->kind, SW_FAULT) == 0)
            fields[1].value = SW_STR("还有异常没有排除");
    }
    m.body = sw_fill(e, TEXT_ALIVE, fields, SW_COUNTOF(fields));
    if (!e->ctx.outage)
        send_to_officers(e, m);
}
