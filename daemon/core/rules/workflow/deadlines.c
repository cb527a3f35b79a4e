/* deadlines.c - loads and computes deadlines. messages.yaml gives each level a number of working
 * days or hours, a rule may have its own deadline, and calendar.yaml defines the working days. The
 * earlier deadline applies, so a rule can shorten the level's deadline but never extend it.
 *
 * Time runs from the arrival of the event that raised the alert, not from the event's date, so a
 * bill reported months late does not make a cadre overdue. The day of arrival is not counted. */
#include "base/text/i18n.h"
#include "core/rules/rules_internal.h"

static const struct sw_key deadline[] = {
    {"days", N_("working days after the day of the alert, by calendar.yaml"),
     SW_INT(1, SW_WORKING_DAYS_MAX), SW_INTO(sw_term, days), SW_ONE_OF},
    {"hours", N_("clock hours after the alert, including days off"), SW_INT(1, HOURS_MAX),
     SW_INTO(sw_term, hours), SW_ONE_OF},
    {"work_hours", N_("hours of working time after the alert, by calendar.yaml"),
     SW_INT(1, HOURS_MAX), SW_INTO(sw_term, work_hours), SW_ONE_OF},
};
static const struct sw_keys deadline_keys = {SW_TABLE("deadline", deadline)};

const struct sw_keys sw_deadlines_keys = {
    SW_EACH("deadlines", SW_TEXT, SW_OR(SW_MAP(deadline_keys), SW_LATER))};

void sw_load_calendar(struct sw_ruleset *rs, const struct sw_yaml *root, struct sw_diag *diag)
{
    if (root != NULL)
        rs->calendar = sw_calendar_read(&rs->arena, root, diag);
}

const struct sw_calendar *sw_ruleset_calendar(const struct sw_ruleset *rs)
{
    return rs->calendar;
}

static bool goes_by_calendar(const struct sw_term *t)
{
    return t->days > 0 || t->work_hours > 0;
}

int32_t sw_ruleset_missing_year(const struct sw_ruleset *rs, sw_day today)
{
    bool counts = false;

    for (size_t level = 1; level <= rs->n_levels; level++)
        counts |= goes_by_calendar(&rs->wording.deadline[level]);
    for (size_t i = 0; i < rs->n_rules; i++)
        counts |= goes_by_calendar(&rs->rule[i].deadline);
    return counts && today != SW_DAY_NEVER ? sw_calendar_missing(rs->calendar, today) : 0;
}

static void load_deadline(struct sw_ruleset *rs, const struct sw_yaml *y, struct sw_diag *diag)
{
    struct sw_term d = {.text = {0}};
    uint32_t level = sw_level_named(rs, y->key, y->key_at, diag);

    if (level == 0)
        return;
    if (y->kind == SW_YSCALAR)
        rs->wording.deadline[level].text = y->text;
    else if (y->kind == SW_YMAP && sw_keys_read(&deadline_keys, y, &d, diag))
        rs->wording.deadline[level] = d;
    sw_term_default_text(rs, &rs->wording.deadline[level]);
}

void sw_load_deadlines(struct sw_ruleset *rs, const struct sw_yaml *map, struct sw_diag *diag)
{
    for (size_t i = 0; i <= LEVELS_MAX; i++)
        rs->wording.deadline[i].text = SW_STR("尽快");
    if (map == NULL || map->kind != SW_YMAP)
        return;
    for (const struct sw_yaml *y = map->first; y != NULL; y = y->next)
        load_deadline(rs, y, diag);
}

/* ---- deadline texts ----------------------------------------------------------------------- */

void sw_term_put(const struct sw_term *t, struct sw_buf *out)
{
    if (t->days > 0)
        sw_buf_printf(out, "%d个工作日", t->days);
    else if (t->hours > 0)
        sw_buf_printf(out, "%d小时", t->hours);
    else
        sw_buf_printf(out, "%d个工作小时", t->work_hours);
}

void sw_term_default_text(struct sw_ruleset *rs, struct sw_term *t)
{
    struct sw_buf text = {0};

    if (!sw_term_is_set(t))
        return;
    sw_term_put(t, &text);
    t->text = sw_arena_printf(&rs->arena, "%s内", text.p);
    sw_buf_free(&text);
}

/* ---- deadlines of workflow states --------------------------------------------------------- */

sw_time sw_workflow_recheck(const struct sw_ruleset *rs, sw_day cleared, uint8_t passed)
{
    const struct sw_workflow *l = rs->workflow;

    return cleared == SW_DAY_NEVER || passed >= l->n_checks
               ? 0
               : sw_zone_midnight(rs->schema->zone, cleared + l->check[passed]) +
                     9 * 3600 * SW_SECOND;
}
