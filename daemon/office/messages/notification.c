/* notification.c - the people who have been notified, and those who will be. Future messages are
 * read from the notices that still wait. Past ones are read from the records of messages, so a
 * person counts as notified only if a message to them really exists. */
#include "base/text/word_list.h"
#include "core/engine/cases/asking.h"
#include "core/engine/feeds/import_subjects.h"
#include "core/engine/notify/notify.h"
#include "core/engine/notify/storms/storms.h"
#include "core/engine/notify/tracking/tracking.h"
#include "office/messages/messages.h"
#include <stdlib.h>

enum { NAMES_SHOWN = 8 };

enum state {
    DELIVERED,
    ACCEPTED,
    SENDING,
    FAILED,
    QUIET,
    BUNDLING,
    MORNING,
    DAILY,
    FLOOD,
    APPROVAL,
    NO_RECIPIENT,
    STATES
};

const struct sw_result_type sw_notification_state_type = {
    "NotificationState",
    SW_CHOICES([DELIVERED] = SW_CHOICE("delivered", "已送达"),
               [ACCEPTED] =
                   SW_CHOICE("accepted", "已发出，没有送达回执", "sent, no delivery report"),
               [SENDING] = SW_CHOICE("sending", "待发：等网关受理", "waits for the gateway"),
               [FAILED] = SW_CHOICE("failed", "没有送到", "not delivered"),
               [QUIET] = SW_CHOICE("quiet_hours", "待发：免打扰时段", "waits: quiet hours"),
               [BUNDLING] = SW_CHOICE("bundling", "待发：几件合成一条", "waits to be bundled"),
               [MORNING] = SW_CHOICE("morning", "待发：早上统一发", "waits for the morning's text"),
               [DAILY] = SW_CHOICE("daily", "待发：督办每天汇总", "waits for the daily digest"),
               [FLOOD] = SW_CHOICE("flood", "待发：预警太多，在排队", "waits in the flood queue"),
               [APPROVAL] = SW_CHOICE("approval", "待发：等县里决定是否撤销",
                                      "waits for the decision on a withdrawal"),
               [NO_RECIPIENT] =
                   SW_CHOICE("no_recipient", "没有通知任何人", "nobody was notified"))};

/* One message to one recipient, which may not exist yet. */
struct notification {
    struct sw_str message, kind, name;
    sw_time at, delivered, due; /* each is 0 if it does not apply or is unknown */
    enum state state;
    bool is_group;
    bool is_superseded; /* a later message repeats this one */
};

static enum state state_of_wait(enum sw_wait waits)
{
    static const enum state states[WAITS] = {
        [WAIT_NOTHING] = SENDING, [WAIT_TURN] = SENDING,    [WAIT_QUIET] = QUIET,
        [WAIT_GROUP] = BUNDLING,  [WAIT_BUDGET] = BUNDLING, [WAIT_MORNING] = MORNING,
        [WAIT_OVERDUE] = DAILY,   [WAIT_STORM] = FLOOD,     [WAIT_APPROVAL] = APPROVAL,
        [WAIT_TABLE] = SENDING};
    static_assert(WAITS == 11, "each reason to wait has a state");

    return states[waits];
}

/* Returns the state of a message whose delivery status has this rank. A chat group sends no
 * delivery reports: it has a message once it has accepted it. */
static enum state state_of_rank(uint8_t rank, bool is_group)
{
    const uint8_t failed = sw_delivery_statuses[SW_DELIVERY_FAILED].rank;

    if (rank == 0)
        return SENDING;
    if (rank == failed)
        return FAILED;
    if (is_group && rank == sw_delivery_statuses[SW_DELIVERY_ACCEPTED].rank)
        return DELIVERED;
    return rank > failed ? DELIVERED : ACCEPTED;
}

static bool is_group(const struct sw_notice *n)
{
    return (n->to & TEAM_BIT) != 0;
}

static struct sw_str gateway_of(const struct sw_engine *e, const struct sw_notice *n)
{
    return sw_registry_text(&e->registry, e->registry.team[n->to & ~TEAM_BIT].gateway);
}

static struct sw_str recipient_of(struct sw_engine *e, const struct sw_notice *n)
{
    const struct sw_registry *r = &e->registry;

    if (!is_group(n))
        return sw_registry_text(r, r->cadre[n->to].name);
    return sw_arena_printf(&e->arena, "%.*s的工作群",
                           SW_STR_ARG(sw_registry_text(r, r->team[n->to & ~TEAM_BIT].name)));
}

/* Returns when storms are expected to release their cases, by the index of a case. */
static const sw_time *release_times(struct sw_engine *e)
{
    const struct sw_ranking r = sw_waiting_ranked(e);
    sw_time *times = SW_ARENA_ARRAY(&e->arena, sw_time, sw_case_count(e) + 1);

    for (const struct sw_waiting *w = r.at; w < SW_ARRAY_END(r.at, r.n); w++)
        times[w->index] = w->expected;
    return times;
}

/* Returns when a waiting notice is expected to be sent, or 0 if that is not known. `release` is its
 * case's entry in release_times(). */
static sw_time due_of(const struct sw_notice *n, sw_time release)
{
    if (n->waits == WAIT_STORM)
        return release;
    return state_of_wait(n->waits) == SENDING || n->until == SW_TIME_NEVER ? 0 : n->until;
}

/* Checks whether a notice waits to be sent. A question that no longer needs an answer stays in the
 * queue until its time comes, and is then dropped (see notify/obsolete.c). */
static bool is_waiting(const struct sw_engine *e, const struct sw_notice *n)
{
    const struct sw_case *c = sw_case_at(e, n->index);

    if (n->waits == WAIT_FINISHED)
        return false;
    return n->kind != NOTICE_QUESTION || sw_case_is_asking(e, c) ||
           sw_open_question(e, c->subject) != SW_NONE;
}

static bool is_waiting_alert(const struct sw_engine *e, const struct sw_notice *n)
{
    return is_waiting(e, n) && sw_is_alert(n->kind);
}

/* Returns notice `i`, or NULL for SW_NONE. */
static const struct sw_notice *notice_at(const struct sw_engine *e, uint32_t i)
{
    return i == SW_NONE ? NULL : sw_notice_get(e, i);
}

struct sw_str sw_alert_delay(const struct sw_engine *e, uint32_t index)
{
    const struct sw_case *c = sw_case_at(e, index);

    for (const struct sw_notice *n = notice_at(e, c->notices); n != NULL;
         n = notice_at(e, n->next)) {
        if (is_waiting_alert(e, n))
            return sw_str(sw_notification_state_type.choices[state_of_wait(n->waits)].name);
    }
    return SW_STR("");
}

/* ---- one case ----------------------------------------------------------------------------- */

struct history {
    struct sw_engine *e;
    const struct sw_case *c;
    SW_ROWS(struct notification) rows;
};

/* Returns the name of the chat group to which a message about the case went by this gateway. */
static struct sw_str group_behind(const struct history *h, struct sw_str gateway)
{
    struct sw_engine *e = h->e;

    for (const struct sw_notice *n = notice_at(e, h->c->notices); n != NULL;
         n = notice_at(e, n->next)) {
        if (is_group(n) && sw_str_eq(gateway_of(e, n), gateway))
            return recipient_of(e, n);
    }
    return SW_STR("原来的工作群");
}

static bool has_reached(const struct history *h, struct sw_str name)
{
    for (uint32_t i = 0; i < h->rows.n; i++) {
        if (h->rows.at[i].state <= ACCEPTED && sw_str_eq(h->rows.at[i].name, name))
            return true;
    }
    return false;
}

/* Adds the message of a step. A reminder is listed only if it is the recipient's first news. */
static void add_message(struct history *h, sw_time at, const struct sw_json *data)
{
    static const char *const responses[] = {"confirmation", "clarify", "applicant",
                                            "visit.result", "event",   NULL};
    static const char *const reminders[] = {"remind", "escalate", "overdue", "weekly", "ask", NULL};
    const struct sw_registry *r = &h->e->registry;
    const uint32_t cadre = sw_intern_find(&r->cadre_id, sw_json_text(data, "cadre"));
    struct notification row = {.message = sw_json_text(data, "message"),
                               .kind = sw_json_text(data, "kind"),
                               .name = sw_json_text(data, "to"),
                               .at = at,
                               .state = SENDING};

    row.is_group = row.name.n == 0 && cadre == SW_NONE;
    if (row.is_group)
        row.name = group_behind(h, sw_json_text(data, "gateway"));
    else if (cadre != SW_NONE)
        row.name = sw_registry_text(r, r->cadre[cadre].name);
    if (row.kind.n > 0 && !sw_word_is_among(row.kind, responses) &&
        !(sw_word_is_among(row.kind, reminders) && has_reached(h, row.name)))
        *SW_ADD(h->rows) = row;
}

static void add_status(struct history *h, sw_time at, const struct sw_json *data)
{
    const enum sw_delivery_status status = sw_delivery_status_parse(sw_json_text(data, "state"));

    for (uint32_t i = 0; i < h->rows.n; i++) {
        struct notification *row = &h->rows.at[i];

        if (row->state == DELIVERED || !sw_str_eq(row->message, sw_json_text(data, "message")))
            continue;
        row->state = state_of_rank(sw_delivery_statuses[status].rank, row->is_group);
        row->delivered = row->state == DELIVERED ? at : 0;
        row->is_superseded = status == SW_DELIVERY_SUPERSEDED;
    }
}

#define NOTIFICATION(FIELD, FIELD_IF)                                                              \
    FIELD("name", TEXT, row->name, "通知谁", "RECIPIENT",                                          \
          "A person, or the chat group of a team.")                                                \
    FIELD("kind", ENUM(sw_message_kind_type), row->kind, "类型", "KIND")                           \
    FIELD("state", CHOICE(sw_notification_state_type), row->state, "情况", "STATE")                \
    FIELD_IF(row->at != 0, "at", INSTANT, row->at, "生成时间", "MADE", .is_rare = true)            \
    FIELD_IF(row->delivered != 0, "delivered_at", INSTANT, row->delivered, "送达时间",             \
             "DELIVERED", .is_rare = true)                                                         \
    FIELD_IF(row->due != 0, "expected_at", INSTANT, row->due, "预计发送", "EXPECTED",              \
             "When the present delay ends.", .is_rare = true)

const struct sw_result_type sw_notification_type = {"Notification", SW_FIELDS(NOTIFICATION)};

bool sw_notifications_put(const struct sw_result *out, int64_t number,
                          const struct sw_step_row *steps)
{
    struct sw_engine *e = out->engine;
    const uint32_t index = sw_case_find(e, number);
    const sw_time release = sw_storm_holding(e, index) == SW_NONE ? 0 : release_times(e)[index];
    struct history h = {.e = e, .c = sw_case_at(e, index)};
    bool has_notified = false;

    for (const struct sw_step_row *s = steps; s->number != 0; s++) {
        const enum sw_step kind = sw_step_by_name(s->kind);
        struct sw_json *data;

        if (kind == STEP_MESSAGE && sw_json_parse(&e->arena, s->data, &data, NULL) == SW_OK)
            add_message(&h, s->at, data);
        else if (kind == STEP_RECEIPT && sw_json_parse(&e->arena, s->data, &data, NULL) == SW_OK)
            add_status(&h, s->at, data);
    }
    for (const struct sw_notice *n = notice_at(e, h.c->notices); n != NULL;
         n = notice_at(e, n->next)) {
        if (is_waiting(e, n))
            *SW_ADD(h.rows) = (struct notification){.kind = sw_str(sw_notice_kinds[n->kind]),
                                                    .name = recipient_of(e, n),
                                                    .due = due_of(n, release),
                                                    .state = state_of_wait(n->waits)};
    }
    for (uint32_t i = 0; i < h.rows.n; i++) {
        const struct notification *row = &h.rows.at[i];

        if (!row->is_superseded)
            SW_PUT_OBJECT(out, NOTIFICATION);
        has_notified |= row->state <= ACCEPTED;
    }
    free(h.rows.at);
    return has_notified;
}

/* ---- the cases of an imported file -------------------------------------------------------- */

/* The notifications that are in one state. */
struct total {
    struct sw_intern receivers; /* the bytes of each distinct sw_notice.to */
    struct sw_str name[NAMES_SHOWN];
    sw_time due; /* the latest */
    uint32_t cases;
};

struct summary {
    struct sw_engine *e;
    sw_time since;                 /* when the file was imported */
    const sw_time *release;        /* the result of release_times() */
    bool *is_counted;              /* by the index of a case */
    const struct sw_sent **newest; /* the newest message, by the index of a notice */
    struct total total[STATES];
    uint32_t cases;
};

/* Checks whether the file has opened the case or raised a further alert in it. */
static bool has_alert_from(const struct sw_engine *e, const struct sw_case *c,
                           const struct sw_import_subjects *file)
{
    for (const struct sw_notice *n = notice_at(e, c->notices); n != NULL;
         n = notice_at(e, n->next)) {
        if (sw_is_alert(n->kind) && sw_import_raised(e, file, c->subject, n->since))
            return true;
    }
    SW_EACH_ALERT(a, e, c) {
        if (sw_import_raised(e, file, c->subject, a->raised))
            return true;
    }
    return false;
}

/* Checks whether a message went to the receiver of a notice. `u` tracks the message. It is NULL
 * once the message is finished, and the chat groups of one case then cannot be distinguished. */
static bool went_to(const struct sw_engine *e, const struct sw_sent *sent,
                    const struct sw_unconfirmed *u, const struct sw_notice *n)
{
    if (!is_group(n))
        return sent->phone == e->registry.cadre[n->to].phone;
    return sent->phone == SW_NONE &&
           (u == NULL ||
            sw_str_eq(sw_intern_text(sw_message_names(e), u->gateway), gateway_of(e, n)));
}

/* Fills s->newest from the messages since the day of the import. */
static void find_messages(struct summary *s)
{
    const struct sw_engine *e = s->e;
    const sw_day first_day = sw_local_day(e, s->since);
    uint32_t count, tracked = 0;
    const struct sw_sent *all = sw_sent_list(e, &count);

    for (const struct sw_sent *sent = all; sent < SW_ARRAY_END(all, count); sent++) {
        const struct sw_unconfirmed *u = NULL;

        if (sent->day < first_day || sent->index == SW_NONE || !s->is_counted[sent->index])
            continue;
        while (tracked < sw_n_unconfirmed(e) && sw_unconfirmed_get(e, tracked)->id < sent->id)
            tracked++;
        if (tracked < sw_n_unconfirmed(e) && sw_unconfirmed_get(e, tracked)->id == sent->id)
            u = sw_unconfirmed_get(e, tracked);
        for (uint32_t i = sw_case_at(e, sent->index)->notices; i != SW_NONE;
             i = sw_notice_get(e, i)->next) {
            if (went_to(e, sent, u, sw_notice_get(e, i)))
                s->newest[i] = sent;
        }
    }
}

static void count_notice(const struct summary *s, struct total *t, const struct sw_notice *n)
{
    const sw_time due = due_of(n, s->release[n->index]);
    const uint32_t i =
        sw_intern_add(&t->receivers, (struct sw_str){(const char *)&n->to, sizeof(n->to)});

    if (i < NAMES_SHOWN && t->name[i].n == 0)
        t->name[i] = recipient_of(s->e, n);
    if (is_waiting_alert(s->e, n) && due > t->due)
        t->due = due;
}

static void count_case(struct summary *s, const struct sw_case *c)
{
    bool has_state[STATES] = {[NO_RECIPIENT] = true};

    for (uint32_t i = c->notices; i != SW_NONE; i = sw_notice_get(s->e, i)->next) {
        const struct sw_notice *n = sw_notice_get(s->e, i);
        enum state state;

        if (is_waiting_alert(s->e, n))
            state = state_of_wait(n->waits);
        else if (s->newest[i] != NULL && (n->since >= s->since || n->sent.at >= s->since))
            state = state_of_rank(s->newest[i]->rank, is_group(n));
        else
            continue;
        count_notice(s, &s->total[state], n);
        has_state[state] = true;
        has_state[NO_RECIPIENT] = false;
    }
    for (enum state state = 0; state < STATES; state++)
        s->total[state].cases += has_state[state];
    s->cases++;
}

static void put_names(const struct sw_result *out, const struct total *t)
{
    for (uint32_t i = 0; i < t->receivers.count && i < NAMES_SHOWN; i++)
        SW_PUT(out, TEXT, t->name[i]);
}

#define TOTAL(FIELD, FIELD_IF)                                                                     \
    FIELD("state", CHOICE(sw_notification_state_type), state, "情况", "STATE")                     \
    FIELD("case_count", INTEGER, t->cases, "个案数", "CASES")                                      \
    FIELD_IF(t->due != 0, "expected_at", INSTANT, t->due, "预计发送", "EXPECTED",                  \
             "The latest of these cases.", .is_rare = true)                                        \
    FIELD("recipient_count", INTEGER, t->receivers.count, "人和群", "RECIPIENTS")                  \
    FIELD("recipient_names", LIST(TEXT), put_names(out, t), "其中有", "AMONG THEM")

const struct sw_result_type sw_notification_total_type = {"NotificationTotal", SW_FIELDS(TOTAL)};

static void put_totals(const struct sw_result *out, const struct summary *s)
{
    for (enum state state = 0; state < STATES; state++) {
        const struct total *t = &s->total[state];

        if (t->cases > 0)
            SW_PUT_OBJECT(out, TOTAL);
    }
}

#define SUMMARY(FIELD, FIELD_IF)                                                                   \
    FIELD("case_count", INTEGER, s.cases, "有新预警的个案", "CASES WITH A NEW ALERT",              \
          "The cases in which the file has raised an alert.")                                      \
    FIELD("is_evaluating", BOOLEAN, sw_engine_due(e) <= e->today,                                  \
          .description = "Further alerts may follow.")                                             \
    FIELD("notification_totals", LIST(OBJECT(sw_notification_total_type)), put_totals(out, &s),    \
          "通知情况", "NOTIFICATIONS",                                                             \
          "A case counts in each state that one of its recipients is in.")

const struct sw_result_type sw_import_notifications_type = {"ImportNotifications",
                                                            SW_FIELDS(SUMMARY)};

void sw_import_notifications_put(const struct sw_result *out, uint64_t import, sw_time began,
                                 sw_time ended)
{
    struct sw_engine *e = out->engine;
    const struct sw_import_subjects file = sw_import_subjects_of(e, import, began, ended);
    struct summary s = {.e = e,
                        .since = file.at,
                        .release = release_times(e),
                        .is_counted = SW_ARENA_ARRAY(&e->arena, bool, sw_case_count(e) + 1),
                        .newest =
                            SW_ARENA_ARRAY(&e->arena, const struct sw_sent *, sw_n_notices(e) + 1)};

    for (enum state state = 0; state < STATES; state++)
        sw_intern_init(&s.total[state].receivers, e->registry.key);
    for (uint32_t i = 0; i < sw_case_count(e); i++)
        s.is_counted[i] = has_alert_from(e, sw_case_at(e, i), &file);
    find_messages(&s);
    for (uint32_t i = 0; i < sw_case_count(e); i++) {
        if (s.is_counted[i])
            count_case(&s, sw_case_at(e, i));
    }
    SW_PUT_FIELDS(out, SUMMARY);
    for (enum state state = 0; state < STATES; state++)
        sw_intern_free(&s.total[state].receivers);
}
