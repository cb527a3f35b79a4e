/* unacknowledged.c - the messages of a red alert's ladder (cases/deadlines/ladder.c).
 *
 * A person gets one message for all the steps that are due, and none for some minutes after it. An
 * earthquake thus rings a township's phone no more often than a single house does. */
#include "core/engine/cases/deadlines/clocks.h"
#include "core/engine/cases/deadlines/evacuation.h"
#include "core/engine/notify/kinds_internal.h"
#include "core/engine/notify/tracking_internal.h"

#define PHRASE(...) sw_arena_printf(&e->arena, __VA_ARGS__)

/* The least time between two messages of ladders to one phone. */
enum { SPACING_MINUTES = 10 };

/* The characters that the first field has left after "红色预警尚未确认，另有". */
enum { OTHER_TOWNSHIPS_MAX = 9 };

/* ---- the text ----------------------------------------------------------------------------- */

/* Says in a few Chinese words why an evacuation has stalled, for the text of a ladder's step. */
static const char *hindrance(const struct sw_engine *e, const struct sw_case *c)
{
    if (c->asked == ON_NEEDS_HELP || c->asked == ON_GREEN)
        return "需要支援，";
    if (sw_evacuation_due(e, c) <= e->now)
        return "超时未转移，";
    return c->ladder.unreached_by != SW_NONE && c->verdict_by != c->ladder.unreached_by
               ? "没找到人，"
               : "灾害";
}

static struct sw_text_entry entry_of(struct sw_engine *e, uint32_t cadre, uint32_t index)
{
    const struct sw_case *c = sw_case_at(e, index);
    const bool is_above =
        sw_is_above_village(sw_case_roles(e, index, cadre)) || sw_is_called_on_duty(e, c, cadre);
    const bool visits = !is_above || c->acting == SW_NONE || sw_is_same_person(e, cadre, c->acting);
    struct sw_text_entry entry =
        sw_case_entry(e, index, PHRASE("%.*s预警", SW_STR_ARG(e->rules->level[c->level].label)),
                      visits ? SW_STR("请尽快去看") : sw_owner_field(e, c, "请联系", ""));

    if (sw_must_evacuate(e, index)) {
        entry.cause = PHRASE("%s预警到%s", hindrance(e, c), sw_warning_end_words(e, index).p);
        entry.brief = SW_STR("还没有转移");
        entry.what = visits ? SW_STR("请马上去转移") : sw_owner_field(e, c, "请催", "马上转移");
    }
    entry.has_township = is_above;
    return entry;
}

/* Returns a text that counts `n` cases, and names as many as a list can. A list has one village, so
 * the text also says which other townships have such cases. */
static struct sw_str many_text(struct sw_engine *e, uint32_t cadre, const uint32_t *index, size_t n)
{
    struct sw_text_entry *entries = SW_ARENA_ARRAY(&e->arena, struct sw_text_entry, n);
    const struct sw_str what = PHRASE("共%zu户，详见网页，知道了请回“收到”", n);
    const struct sw_str others = sw_township_words(e, index, n, 1, OTHER_TOWNSHIPS_MAX);
    size_t listed;

    for (size_t i = 0; i < n; i++) {
        entries[i] = entry_of(e, cadre, index[i]);
        entries[i].news = PHRASE("%s尚未确认", entries[i].news.p);
        entries[i].what = what;
    }
    if (others.n > 0)
        entries[0].more = PHRASE("另有%.*s", SW_STR_ARG(others));
    return sw_list_text(e, entries, n, &listed);
}

void sw_ladder_send_text(struct sw_engine *e, uint32_t cadre, const uint32_t *index, size_t n)
{
    struct sw_text_entry entry = entry_of(e, cadre, index[0]);

    entry.form = TEXT_UNACKNOWLEDGED;
    sw_send_text(e, cadre, index[0], sw_notice_kinds[NOTICE_UNACKNOWLEDGED],
                 n == 1 ? sw_entry_text(e, &entry) : many_text(e, cadre, index, n));
    for (size_t i = 1; i < n; i++)
        sw_message_add_case(e, index[i]);
}

/* ---- sending ------------------------------------------------------------------------------ */

/* Selects the unsent steps that may leave now, the emergencies first. */
static bool select_step(struct sw_engine *e, struct sw_notice *n, const void *ctx, int64_t *key)
{
    if (n->kind != NOTICE_UNACKNOWLEDGED || n->waits == WAIT_FINISHED)
        return false;
    *key = (int64_t)(sw_emergency_until(e, n->index) == 0) << 32 | n->index;
    return n == ctx || (sw_is_unacknowledged(e, n->index) && sw_quiet_until(e, n, e->now) == 0);
}

/* Queues again the overdue reminders that were missed in an outage and then replaced by the ladder
 * steps in `b`. The steps' shared text may name only the first case. */
static void remind_of_others(struct sw_engine *e, const struct sw_notice_bundle *b)
{
    for (size_t i = 1; i < b->n; i++) {
        const struct sw_notice *n = sw_bundled_notice(e, b, i);
        const struct sw_case *c = sw_case_at(e, n->index);

        if (n->missed && n->to == c->acting && sw_clock_is_late(c))
            sw_case_request_notice(e, n->index, NOTICE_REMIND, NOTIFY_CADRE, n->to);
    }
}

void sw_ladder_schedule(struct sw_engine *e, struct sw_notice *n)
{
    const uint32_t to = n->to;
    const uint32_t person = sw_number_cadre(e, e->registry.cadre[to].phone);
    const uint32_t record = person == SW_NONE ? to : person;
    const sw_time spaced =
        sw_receiver_of(e, record)->called_at + SPACING_MINUTES * sw_ladder_minute(e);
    struct sw_notice_bundle b;
    uint32_t *index;
    bool is_called;

    if (spaced > e->now) {
        sw_notice_wait(e, n, WAIT_GROUP, spaced, SW_STR(""));
        return;
    }
    sw_mark_dirty(e, TABLE_RECEIVER, record);
    sw_receiver_of(e, record)->called_at = e->now;
    b = sw_notices_collect(e, to, select_step, n);
    index = SW_ARENA_ARRAY(&e->arena, uint32_t, b.n);
    for (size_t i = 0; i < b.n; i++)
        index[i] = sw_bundled_notice(e, &b, i)->index;
    is_called = sw_call_place(e, to, index, b.n);
    if (!is_called)
        sw_ladder_send_text(e, to, index, b.n);
    for (size_t i = 0; i < b.n; i++) {
        const int64_t last_text = sw_bundled_notice(e, &b, i)->sent.message;

        sw_notice_finish(e, sw_bundled_notice(e, &b, i), STEP_SENT, SW_STR(""));
        if (is_called) /* a call takes the place of no text that is under way */
            sw_bundled_notice(e, &b, i)->sent.message = last_text;
    }
    remind_of_others(e, &b);
}

/* ---- what becomes of the messages --------------------------------------------------------- */

void sw_ladder_follow_lost_message(struct sw_engine *e, int64_t id)
{
    const struct sw_sent *s;

    for (uint32_t i = 0; (s = sw_sent_at(e, id, i)) != NULL; i++) {
        const struct sw_notice *n = sw_notice_of_sent(e, s);

        if (n != NULL && n->sent.message == id && n->waits == WAIT_FINISHED &&
            (n->to & TEAM_BIT) == 0)
            sw_ladder_follow_failure(e, n->index, n->to, n->since);
    }
}

/* Checks whether a gateway has taken the message for this phone, and has not lost it. */
static bool has_left(const struct sw_engine *e, int64_t id, uint32_t phone)
{
    const struct sw_sent *s = sw_sent_at(e, id, 0);

    return s != NULL && s->phone == phone && s->rank > 0 && s->lost_at == 0;
}

bool sw_notice_has_left(const struct sw_engine *e, const struct sw_notice *n)
{
    const uint32_t phone = (n->to & TEAM_BIT) != 0 ? SW_NONE : e->registry.cadre[n->to].phone;

    return has_left(e, n->sent.message, phone) || has_left(e, n->sent.news, phone);
}

void sw_acknowledge_sent(struct sw_engine *e, uint32_t phone)
{
    for (uint32_t cadre = sw_number_cadre(e, phone); cadre != SW_NONE;
         cadre = e->registry.cadre[cadre].next_same_phone) {
        for (uint32_t i = sw_notices_to(e, cadre); i != SW_NONE; i = sw_notice_get(e, i)->next_to) {
            const struct sw_notice *n = sw_notice_get(e, i);

            if (n->index != SW_NONE && n->answers && sw_notice_has_left(e, n))
                sw_ladder_acknowledge(e, n->index, cadre, "回短信说收到");
        }
    }
}
