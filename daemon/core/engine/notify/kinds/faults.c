/* faults.c - notifies the county when a fault begins and ends, by whatever still works, and once a
 * week that the service runs.
 *
 * A dead machine can report nothing, so the officers must miss its weekly message. That message
 * also tries each spare channel, which would otherwise be found broken on the day of a flood. */
#include "core/engine/notify/kinds/faults.h"
#include "base/text/message_form.h"
#include "base/text/scan.h"
#include "base/text/utf8.h"
#include "core/engine/notify/kinds_internal.h"
#include "core/engine/notify/notify_internal.h"
#include "core/engine/notify/tracking_internal.h"
#include "core/engine/state/review_items.h"
#include "core/model/events/cloudevent.h"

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

static struct sw_message_row post_of(struct sw_message_row m, struct sw_str gateway,
                                     struct sw_str event)
{
    m.gateway = gateway;
    m.to = SW_STR("");
    m.body = event;
    return m;
}

static const struct sw_yaml *first_webhook(const struct sw_engine *e)
{
    return e->rules->routing.webhooks == NULL ? NULL : e->rules->routing.webhooks->first;
}

static void add_once(struct sw_message_row *all, size_t *n, struct sw_message_row m)
{
    for (size_t i = 0; i < *n; i++) {
        if (sw_str_eq(all[i].gateway, m.gateway) && sw_str_eq(all[i].to, m.to))
            return;
    }
    all[(*n)++] = m;
}

/* Returns the message `m` for each channel of each county officer, and `event` for each of their
 * chat groups. The array can take one more message to each team and each webhook. */
static struct sw_message_row *for_officers(struct sw_engine *e, struct sw_message_row m,
                                           struct sw_str event, size_t *n)
{
    const struct sw_registry *r = &e->registry;
    const struct sw_routing *routing = &e->rules->routing;
    size_t most = (routing->n_channels + 1) * r->team_id.count + 1;
    struct sw_message_row *all;
    size_t n_teams;
    const uint32_t *teams = sw_county_teams(e, &n_teams);

    for (const struct sw_yaml *y = first_webhook(e); y != NULL; y = y->next)
        most++;
    all = SW_ARENA_ARRAY(&e->arena, struct sw_message_row, most);
    *n = 0;
    for (size_t k = 0; k < n_teams; k++) {
        const struct sw_team *t = &r->team[teams[k]];

        for (size_t i = 0; t->leader != SW_NONE && i < routing->n_channels; i++) {
            m.gateway = routing->channel[i].gateway;
            m.to = sw_registry_text(r, r->cadre[t->leader].phone);
            add_once(all, n, m);
        }
        if (t->gateway != SW_NONE)
            add_once(all, n, post_of(m, sw_registry_text(r, t->gateway), event));
    }
    return all;
}

/* Adds `post` for the chat group of every team that has a place today. */
static void add_team_chats(struct sw_engine *e, struct sw_message_row post,
                           struct sw_message_row *all, size_t *n)
{
    const struct sw_registry *r = &e->registry;

    for (uint32_t area = 0; area < r->area_code.count; area++) {
        uint32_t at = r->area[area].assignment;
        uint32_t team;

        while ((team = sw_assigned_next(r, e->today, &at)) != SW_NONE) {
            if (r->team[team].gateway != SW_NONE)
                add_once(all, n,
                         post_of(post, sw_registry_text(r, r->team[team].gateway), post.body));
        }
    }
}

/* ---- faults ------------------------------------------------------------------------------- */

/* What a gateway that is out of order is given in place of its own fault. It is true whenever it
 * arrives, and its acceptance shows the repair even if there is nothing else to send. */
#define PROBE "曾发不出消息，收到本条即已恢复"

struct sw_str sw_fault_text(struct sw_engine *e, struct sw_fault fault)
{
    /* Keep whole clauses of a long description. The to-do page has the rest. */
    sw_split_field(e, &fault.trouble, SW_STR(""));
    return SW_FILL(e, TEXT_FAULT, {"part", fault.part}, {"trouble", fault.trouble});
}

static struct sw_str text_of(struct sw_engine *e, const struct sw_fault_news *news)
{
    return news->has_ended ? SW_FILL(e, TEXT_FAULT_OVER, {"part", news->fault.part},
                                     {"detail", news->fault.trouble})
                           : sw_fault_text(e, news->fault);
}

static const char *type_of(const struct sw_fault_news *news)
{
    return news->has_ended ? "recovered" : SW_FAULT;
}

static struct sw_message_row urgent_message(struct sw_str body)
{
    return (struct sw_message_row){.kind = SW_STR(SW_FAULT), .body = body, .rank = SW_RANK_URGENT};
}

static struct sw_str cloudevent_of(struct sw_engine *e, const struct sw_fault_news *news,
                                   const char *cause, struct sw_str name)
{
    const struct sw_str type = sw_arena_printf(&e->arena, "service.%s", type_of(news));
    const struct sw_str subject =
        sw_arena_printf(&e->arena, "fault/%s/%.*s", cause, SW_STR_ARG(name));
    const struct sw_registry *r = &e->registry;
    struct sw_buf out = {0};
    struct sw_jw w = {.out = &out};

    sw_cloudevent_begin(
        &w,
        sw_arena_printf(&e->arena, "%lld-%u-%s", (long long)(e->now / SW_SECOND), e->ctx.n_messages,
                        type.p),
        sw_event_source(e, r->area_code.count == 0 ? SW_STR("") : sw_area_code(r, 0)), type,
        subject);
    sw_put_time(e, &w, "time", e->now);
    sw_cloudevent_data(&w);
    sw_jw_member(&w, "text", sw_text_unpack(text_of(e, news), NULL));
    sw_cloudevent_end(&w);
    return sw_buf_move(&out, &e->arena);
}

struct sw_message_row *sw_fault_messages(struct sw_engine *e, struct sw_fault fault, size_t *n)
{
    const struct sw_message_row m = urgent_message(sw_fault_text(e, fault));
    const struct sw_str event =
        cloudevent_of(e, &(struct sw_fault_news){.fault = fault}, "disk", SW_STR("-"));
    struct sw_message_row *all = for_officers(e, m, event_of(e, SW_FAULT, m.body), n);

    for (const struct sw_yaml *y = first_webhook(e); y != NULL; y = y->next)
        add_once(all, n, post_of(m, y->text, event));
    for (size_t i = 0; i < *n; i++)
        all[i].body = sw_text_unpack(all[i].body, &all[i].form);
    return all;
}

void sw_fault_notify(struct sw_engine *e, struct sw_fault fault)
{
    sw_fault_announce(e, &(struct sw_fault_news){.fault = fault});
}

static bool is_among(struct sw_str gateways, struct sw_str gateway)
{
    return gateways.n > 0 && sw_str_lists(gateways, ',', gateway);
}

/* Checks whether the teams' chat groups have to be notified, because texts are or were affected and
 * none of the county's `n` messages goes to a chat group that works. */
static bool needs_teams(const struct sw_engine *e, const struct sw_fault_news *news,
                        const struct sw_message_row *all, size_t n)
{
    const struct sw_routing *routing = &e->rules->routing;

    for (size_t i = 0; i < n; i++) {
        if (all[i].to.n == 0 && !is_among(news->are_down, all[i].gateway) &&
            !is_among(news->were_down, all[i].gateway))
            return false;
    }
    for (size_t i = 0; i < routing->n_channels; i++) {
        if (is_among(news->are_down, routing->channel[i].gateway) ||
            is_among(news->were_down, routing->channel[i].gateway))
            return true;
    }
    return false;
}

static void send_probe(struct sw_engine *e, struct sw_message_row m)
{
    const struct sw_str part = sw_arena_printf(&e->arena, "%.*s通道", SW_STR_ARG(m.gateway));
    const struct sw_str text = sw_fault_text(e, (struct sw_fault){part, SW_STR(PROBE)});

    m.body = m.to.n > 0 ? text : event_of(e, "recovered", text);
    sw_send(e, m, LIFETIME);
}

void sw_fault_announce(struct sw_engine *e, const struct sw_fault_news *news)
{
    const struct sw_message_row m = urgent_message(text_of(e, news));
    const struct sw_str event = event_of(e, type_of(news), m.body);
    struct sw_message_row *all;
    size_t n;

    if (!news->is_urgent) {
        sw_notify_county(e, NOTICE_FEED, m.body, event);
        return;
    }
    all = for_officers(e, m, event, &n);
    if (needs_teams(e, news, all, n))
        add_team_chats(e, post_of(m, SW_STR(""), event), all, &n);
    for (size_t i = 0; i < n; i++) {
        if (!is_among(news->are_down, all[i].gateway))
            sw_send(e, all[i], LIFETIME);
        else if (!news->has_ended && !is_among(news->were_down, all[i].gateway))
            send_probe(e, all[i]);
    }
}

void sw_fault_publish(struct sw_engine *e, const struct sw_fault_news *news, const char *cause,
                      struct sw_str name)
{
    const struct sw_message_row m = urgent_message(cloudevent_of(e, news, cause, name));

    for (const struct sw_yaml *y = first_webhook(e); y != NULL; y = y->next) {
        if (!is_among(news->are_down, y->text))
            sw_send(e, post_of(m, y->text, m.body), LIFETIME);
    }
}

/* ---- news that has become untrue ---------------------------------------------------------- */

/* Checks whether a text or post says that this fault holds or, if `has_ended` is false, that it is
 * over. A template may have cut its fields short, so only their beginnings are compared. */
static bool is_outdated(const char *body, struct sw_fault fault, bool has_ended)
{
    const struct sw_str text = sw_str(body);

    if (!has_ended && sw_text_has(text, SW_STR(SW_NO_OTHER_FAULT)))
        return true; /* any new fault contradicts it */
    if (!sw_text_has(text, sw_utf8_prefix(fault.part, SW_FIELD_CHARACTERS - 1)))
        return false;
    if (has_ended)
        return sw_text_has(text, sw_utf8_prefix(fault.trouble, 6));
    return sw_str_has(text, "fault_over") || sw_str_has(text, "service.recovered");
}

bool sw_fault_recall(struct sw_engine *e, struct sw_fault fault, bool has_ended)
{
    const struct sw_str why = sw_str(has_ended ? "发出前异常已排除" : "发出前又有异常");
    bool was_waiting = false;

    for (uint32_t i = 0; i < e->notify->unconfirmed.n; i++) {
        struct sw_unconfirmed *u = &e->notify->unconfirmed.at[i];
        const struct sw_str kind = sw_intern_text(&e->notify->names, u->kind);

        if (u->course == COURSE_UNDER_WAY &&
            (sw_str_is(kind, SW_FAULT) || sw_str_is(kind, sw_notice_kinds[NOTICE_FEED])) &&
            is_outdated(u->body, fault, has_ended))
            sw_channel_recall(e, u, why);
    }
    for (uint32_t i = 0; i < e->notify->notices.n; i++) {
        struct sw_notice *n = &e->notify->notices.at[i];

        if (n->kind == NOTICE_FEED && n->text != NULL && is_outdated(n->text, fault, has_ended)) {
            sw_notice_finish(e, n, STEP_NOT_SENT, why);
            was_waiting = true;
        }
    }
    return was_waiting;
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
    const struct sw_message_row *all;
    size_t n;

    (void)unused;
    e->notify->alive_at = SW_TIME_NEVER;
    for (uint32_t i = 0; (item = sw_review_at(e, i)) != NULL; i++) {
        if (item->key != 0 && strcmp(item->kind, SW_FAULT) == 0)
            fields[1].value = SW_STR("还有异常没有排除");
    }
    m.body = sw_fill(e, TEXT_ALIVE, fields, SW_COUNTOF(fields));
    all = for_officers(e, m, event_of(e, SW_ALIVE, m.body), &n);
    for (size_t i = 0; i < n && !e->ctx.outage; i++)
        sw_send(e, all[i], LIFETIME);
}
