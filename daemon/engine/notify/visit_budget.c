/* visit_budget.c - counts the visits that each township was given from work that had been held back
 * (`visit_budget:` in messages.yaml).
 *
 * A caller ranks its waiting cases and offers them here, most urgent first. All callers share one
 * budget per township and day or week. */
#include "engine/notify/notify_internal.h"

enum { WORKDAYS = 5 };

uint32_t sw_township_of(const struct sw_engine *e, uint32_t subject)
{
    const struct sw_area *area = e->registry.area;
    uint32_t a = sw_place_of(e, subject);

    if (a == SW_NONE)
        return sw_area_count(e) > 0 ? 0 : SW_NONE;
    while (area[a].parent != SW_NONE && area[area[a].parent].parent != SW_NONE)
        a = area[a].parent;
    return a;
}

sw_day sw_monday(sw_day day)
{
    return day - (sw_weekday(day) + 6) % 7;
}

/* Returns the first day of the budget period that contains `day`. */
static sw_day period_of(const struct sw_engine *e, sw_day day)
{
    return e->rules->sending.visit_period == VISITS_PER_WEEK ? sw_monday(day) : day;
}

/* Returns how many visits of the current period may have been used by today. For cases that are not
 * red, a fifth of a weekly budget becomes available on each working day, so that some is left for a
 * red case later in the week. */
static uint32_t allowed(const struct sw_engine *e, bool is_red)
{
    int64_t budget = e->rules->sending.visits_per_township;
    int32_t days = e->today - sw_monday(e->today) + 1;

    if (is_red || e->rules->sending.visit_period != VISITS_PER_WEEK || days >= WORKDAYS)
        return (uint32_t)budget;
    return (uint32_t)((budget * days + WORKDAYS - 1) / WORKDAYS);
}

static struct sw_visit_count *count_of(struct sw_engine *e, uint32_t township)
{
    struct sw_notify *m = e->notify;

    while (m->visits.n <= township)
        *SW_ADD(m->visits) = (struct sw_visit_count){.n = 0};
    return &m->visits.at[township];
}

bool sw_visit_budget_take(struct sw_engine *e, uint32_t subject, bool is_red)
{
    uint32_t township = sw_township_of(e, subject);
    struct sw_visit_count *count;
    uint32_t used;

    if (township == SW_NONE)
        return true;
    count = count_of(e, township);
    used = count->day >= period_of(e, e->today) ? count->n : 0;
    if (used >= allowed(e, is_red))
        return false;
    *count = (struct sw_visit_count){.day = e->today, .n = used + 1};
    sw_mark_dirty(e, TABLE_VISITS, township);
    return true;
}

/* ---- persisted rows ----------------------------------------------------------------------- */

static const struct sw_member columns[] = {
    WHICH("township", IS_AREA),
    COLUMN("day", struct sw_visit_count, day, IS_DAY),
    COLUMN("n", struct sw_visit_count, n, IS_INT),
};

static void persist_row(struct sw_engine *e, uint64_t township)
{
    if (e->notify->visits.at[township].n > 0)
        sw_put_row(e, &sw_visit_count_table, &e->notify->visits.at[township], township, false);
}

/* Loads one township's count of visits from its database row. A township that was given a new code
 * has a row under each code; the later one counts. */
static bool load_row(struct sw_engine *e, void *object, uint64_t township)
{
    const struct sw_visit_count *row = object;
    struct sw_visit_count *count;

    if ((uint32_t)township == SW_NONE)
        return false;
    count = count_of(e, (uint32_t)township);
    if (row->day > count->day || (row->day == count->day && row->n > count->n))
        *count = *row;
    return true;
}

const struct sw_persisted_table sw_visit_count_table = {
    TABLE("visit_count", TABLE_VISITS, columns, 1, sizeof(struct sw_visit_count)), persist_row,
    load_row};
