/* alert_counts.c - counts the alerts of each rule by day and place. The storm guard (storm.c)
 * compares today's count with the usual one. */
#include "core/engine/notify/notify_internal.h"
#include "core/engine/notify/storms_internal.h"
#include <shouwang/base/mem.h>
#include <stdlib.h>

/* Besides its count in each area, a rule has one of all its alerts and one of the serious ones. */
#define EVERYWHERE SW_STR("*")
#define SERIOUS    SW_STR("*serious")

/* Counts are keyed by name, so a rule that is removed and added again keeps them. */
uint32_t sw_alerts_name(struct sw_engine *e, uint32_t rule)
{
    return sw_intern_add(&e->registry.texts,
                         rule == SW_NONE          ? SW_STR("*")
                         : rule == OF_CORRECTIONS ? SW_STR("预警撤销")
                         : rule >= OF_TASKS
                             ? sw_arena_printf(&e->arena, TASK_PREFIX "%.*s",
                                               SW_STR_ARG(e->rules->rule[rule - OF_TASKS].name))
                             : e->rules->rule[rule].name);
}

/* Returns the key of today's count of a rule's alerts in a place. */
static struct sw_alerts key_of(struct sw_engine *e, uint32_t rule, struct sw_str place)
{
    const uint32_t name = sw_alerts_name(e, rule);

    return (struct sw_alerts){.day = e->notify->alerts_day,
                              .rule = name,
                              .place = sw_intern_add(&e->registry.texts, place)};
}

static struct sw_str code_of(const struct sw_engine *e, uint32_t area)
{
    return area == SW_NONE ? SW_STR("") : sw_intern_text(&e->registry.area_code, area);
}

static int compare(const struct sw_alerts *a, const struct sw_alerts *b)
{
    if (a->day != b->day)
        return a->day < b->day ? -1 : 1;
    if (a->rule != b->rule)
        return a->rule < b->rule ? -1 : 1;
    return a->place < b->place ? -1 : a->place > b->place;
}

/* Returns the position in `m->alerts` at which the record with the day, rule and place of `like`
 * is, or would be inserted. */
static uint32_t position_of(const struct sw_notify *m, const struct sw_alerts *like)
{
    uint32_t from = 0;
    uint32_t until = m->alerts.n;

    while (from < until) {
        uint32_t middle = from + (until - from) / 2;

        if (compare(&m->alerts.at[middle], like) < 0)
            from = middle + 1;
        else
            until = middle;
    }
    return from;
}

/* Returns the record of alert counts with the day, rule and place of `like`, or NULL if there is
 * none. */
static struct sw_alerts *find(const struct sw_notify *m, const struct sw_alerts *like)
{
    uint32_t i = position_of(m, like);

    return i < m->alerts.n && compare(&m->alerts.at[i], like) == 0 ? &m->alerts.at[i] : NULL;
}

static struct sw_alerts *make(struct sw_notify *m, const struct sw_alerts *like)
{
    uint32_t i = position_of(m, like);
    struct sw_alerts *at;

    if (i == m->alerts.n || compare(&m->alerts.at[i], like) != 0) {
        SW_ADD(m->alerts);
        at = m->alerts.at + i;
        memmove(at + 1, at, (m->alerts.n - 1 - i) * sizeof(*at));
        *at = *like;
    }
    return &m->alerts.at[i];
}

/* Returns today's count of a rule's alerts in a place, for changing. */
static struct sw_alerts *edit(struct sw_engine *e, uint32_t rule, struct sw_str place)
{
    const struct sw_alerts key = key_of(e, rule, place);

    sw_mark_dirty(e, TABLE_ALERTS, (uint64_t)key.rule << 32 | key.place);
    return make(e->notify, &key);
}

static uint32_t count_of(struct sw_engine *e, uint32_t rule, struct sw_str place)
{
    const struct sw_alerts key = key_of(e, rule, place);
    const struct sw_alerts *a = find(e->notify, &key);

    return a == NULL ? 0 : a->n;
}

struct sw_alerts *sw_alerts_of(struct sw_engine *e, uint32_t rule)
{
    const struct sw_alerts key = key_of(e, rule, EVERYWHERE);

    return make(e->notify, &key);
}

struct sw_alerts *sw_alerts_edit(struct sw_engine *e, uint32_t rule)
{
    return edit(e, rule, EVERYWHERE);
}

uint32_t sw_alerts_serious(struct sw_engine *e, uint32_t rule)
{
    return count_of(e, rule, SERIOUS);
}

void sw_alerts_count(struct sw_engine *e, const struct sw_notice_request *t)
{
    const uint32_t place = sw_place_of(e, sw_case_at(e, t->index)->subject);

    if (t->rule == SW_NONE || sw_is_emergency(e, t->index) ||
        (!t->by_standard && sw_is_disaster(e, place, t->rule)))
        return;
    edit(e, t->rule, code_of(e, place))->n++;
    edit(e, t->rule, EVERYWHERE)->n++;
    edit(e, SW_NONE, EVERYWHERE)->n++;
    if (sw_level_is_serious(e, sw_case_at(e, t->index)->level))
        edit(e, t->rule, SERIOUS)->n++;
}

void sw_alerts_uncount(struct sw_engine *e, uint32_t index)
{
    const struct sw_str place = code_of(e, sw_place_of(e, sw_case_at(e, index)->subject));
    const struct sw_notice *n = sw_first_notice(e, index);

    while (n != NULL && (n->waits == WAIT_FINISHED || !sw_is_alert(n->kind)))
        n = sw_next_notice(e, n);
    /* If the count is 0, the withdrawn alert was counted under another rule. */
    if (n == NULL || n->rule == SW_NONE || n->of_disaster ||
        sw_local_day(e, n->since) != e->notify->alerts_day || count_of(e, n->rule, place) == 0)
        return;
    edit(e, n->rule, place)->n--;
    for (int all = 0; all < 2; all++) {
        struct sw_alerts *a = sw_alerts_edit(e, all ? SW_NONE : n->rule);

        a->n -= a->n > 0;
        a->held -= a->held > 0 && n->waits == WAIT_STORM &&
                   !sw_storm_is_go_live(e, sw_storm_get(e, n->holder));
    }
}

/* ---- the usual number of alerts ----------------------------------------------------------- */

static int by_size(const void *a, const void *b)
{
    uint32_t x = *(const uint32_t *)a;
    uint32_t y = *(const uint32_t *)b;

    return x < y ? -1 : x > y;
}

/* Returns the number of alerts on the day of `like` that were not held, or were released. */
static uint32_t genuine(const struct sw_notify *m, const struct sw_alerts *like)
{
    const struct sw_alerts *a = find(m, like);

    if (a == NULL)
        return 0;
    return a->released ? a->n : a->n > a->held ? a->n - a->held : 0;
}

uint32_t sw_alerts_peak(struct sw_engine *e, uint32_t rule, int32_t days)
{
    struct sw_alerts like = key_of(e, rule, EVERYWHERE);
    const sw_day today = e->notify->alerts_day;
    uint32_t peak = 0;

    for (like.day = today - days; like.day < today; like.day++) {
        const uint32_t n = genuine(e->notify, &like);

        peak = n > peak ? n : peak;
    }
    return peak;
}

uint32_t sw_alerts_usual(struct sw_engine *e, uint32_t rule)
{
    struct sw_alerts like = key_of(e, rule, EVERYWHERE);
    uint32_t busy[STORM_DAYS_MAX];
    size_t n = 0;

    for (int32_t back = 1; back <= e->rules->sending.storm_days && back < STORM_DAYS_MAX; back++) {
        like.day = e->notify->alerts_day - back;
        busy[n] = genuine(e->notify, &like);
        n += busy[n] > 0;
    }
    if (n == 0)
        return 0;
    qsort(busy, n, sizeof(*busy), by_size);
    return busy[(n * 9 + 9) / 10 - 1];
}

bool sw_alerts_are_local(struct sw_engine *e, uint32_t rule)
{
    const struct sw_notify *m = e->notify;
    const struct sw_registry *r = &e->registry;
    const struct sw_alerts *all = sw_alerts_of(e, rule);
    double wanted = e->rules->sending.storm_local * all->n;
    uint32_t *within = SW_ARENA_ARRAY(&e->arena, uint32_t, r->area_code.count);
    struct sw_alerts like = {.day = m->alerts_day, .rule = sw_alerts_name(e, rule)};
    const uint32_t first = position_of(m, &like);
    uint32_t end = first;
    uint32_t left = 0; /* the alerts in the places that are still to be added */
    uint32_t most = 0;

    for (; end < m->alerts.n && m->alerts.at[end].rule == like.rule; end++)
        left += &m->alerts.at[end] == all ? 0 : m->alerts.at[end].n;
    /* A storm asks this for every alert, so stop as soon as no area can have enough. */
    for (uint32_t i = first; i < end && most + left >= wanted; i++) {
        struct sw_str code = sw_registry_text(r, m->alerts.at[i].place);

        left -= &m->alerts.at[i] == all ? 0 : m->alerts.at[i].n;
        for (uint32_t a = sw_intern_find(&r->area_code, code);
             a != SW_NONE && r->area[a].parent != SW_NONE; a = r->area[a].parent) {
            within[a] += m->alerts.at[i].n;
            if (within[a] >= wanted)
                return true;
            most = within[a] > most ? within[a] : most;
        }
    }
    return false;
}

/* ---- a new day ---------------------------------------------------------------------------- */

void sw_alerts_pass_day(struct sw_engine *e)
{
    struct sw_notify *m = e->notify;
    uint32_t any = sw_intern_add(&e->registry.texts, EVERYWHERE);
    uint32_t n_left = 0;

    if (e->today <= m->alerts_day)
        return;
    for (uint32_t i = 0; i < m->alerts.n; i++) {
        const struct sw_alerts *a = &m->alerts.at[i];

        if (a->place == any && a->day > e->today - STORM_DAYS_MAX)
            m->alerts.at[n_left++] = *a;
        else
            sw_put_row(e, &sw_alerts_table, a, 0, true);
    }
    m->alerts.n = n_left;
    m->alerts_day = e->today;
}

/* ---- persisted rows ----------------------------------------------------------------------- */

#define ALERTS(name, m, is_) COLUMN(name, struct sw_alerts, m, is_)
static const struct sw_member alerts_columns[] = {
    ALERTS("day", day, IS_DAY),
    ALERTS("rule", rule, IS_TEXT | IN_CLEAR),
    ALERTS("place", place, IS_TEXT | IN_CLEAR),
    ALERTS("n", n, IS_INT),
    ALERTS("held", held, IS_INT),
    ALERTS("released", released, IS_INT),
};

static void persist_row(struct sw_engine *e, uint64_t which)
{
    const struct sw_alerts like = {
        .day = e->notify->alerts_day, .rule = (uint32_t)(which >> 32), .place = (uint32_t)which};
    const struct sw_alerts *a = find(e->notify, &like);

    sw_put_row(e, &sw_alerts_table, a == NULL ? &like : a, 0, false);
}

static bool load_row(struct sw_engine *e, void *object, uint64_t which)
{
    const struct sw_alerts *row = object;

    (void)which;
    *make(e->notify, row) = *row;
    return true;
}

const struct sw_persisted_table sw_alerts_table = {
    TABLE("alert_count", TABLE_ALERTS, alerts_columns, 3, sizeof(struct sw_alerts)), persist_row,
    load_row};
