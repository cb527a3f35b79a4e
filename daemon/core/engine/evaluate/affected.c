/* affected.c - finds the subjects that an event affects, and makes them due for evaluation
 * today. */
#include "core/engine/benefits/referrals.h"
#include "core/engine/evaluate/evaluate.h"
#include "core/engine/state/change_reports.h"
#include "core/model/register/members.h"

bool sw_has_rules(const struct sw_engine *e, uint32_t area, const struct sw_rule_set *rules)
{
    enum sw_subject_kind kind = sw_subject_kind(e, AREA_BIT | area);

    if (kind >= SUBJECT_KINDS)
        return false;
    return rules == NULL ? !sw_rules_is_empty(&e->rules->of[kind])
                         : sw_rules_overlap(&e->rules->of[kind], rules);
}

void sw_due_today(struct sw_engine *e, uint32_t subject, enum sw_removal gone)
{
    if (gone != REMOVAL_NONE && !sw_skips_evaluation(e)) {
        sw_subject_mark_dirty(e, subject);
        sw_subject_of(e, subject)->removal = (uint8_t)gone;
        /* The tick that evaluates the subject will not know whose act this was. */
        if (sw_level_is_serious(e, sw_subject_of(e, subject)->level))
            sw_change_report(e, subject, SW_STR("撤回了橙色或红色预警可能依据的记录"));
    }
    sw_set_due(e, subject, e->today);
}

void sw_around_due(struct sw_engine *e, uint32_t area, const struct sw_rule_set *rules,
                   enum sw_removal gone)
{
    for (; area != SW_NONE; area = e->registry.area[area].parent) {
        if (sw_has_rules(e, area, rules))
            sw_due_today(e, AREA_BIT | area, gone);
    }
}

static void due_inside(struct sw_engine *e, uint32_t area, uint32_t stream, enum sw_removal gone)
{
    if (sw_has_rules(e, area, &e->rules->area_by_stream[stream]))
        sw_due_today(e, AREA_BIT | area, gone);
    for (uint32_t a = e->registry.area[area].first_child; a != SW_NONE;
         a = e->registry.area[a].next_sibling)
        due_inside(e, a, stream, gone);
}

void sw_area_due(struct sw_engine *e, uint32_t area, uint32_t stream, enum sw_removal gone)
{
    bool is_read = !sw_rules_is_empty(&e->rules->by_stream[stream]);
    bool matters = is_read || stream == e->rules->whole_list;

    /* A family that a list has dropped may still live at a hazard site, so it is evaluated too. */
    for (uint32_t h = matters ? sw_area_next_any(&e->registry, area, SW_NONE) : SW_NONE;
         h != SW_NONE; h = sw_area_next_any(&e->registry, area, h)) {
        if (is_read || sw_referrals_are_followed(e, h))
            sw_due_today(e, h, gone);
    }
    due_inside(e, area, stream, gone);
    sw_around_due(e, e->registry.area[area].parent, &e->rules->area_by_stream[stream], gone);
}

static void due_if_expired(struct sw_engine *e, uint32_t area, const struct sw_stream *st,
                           const struct sw_value *field)
{
    if (sw_expiry_of(e, st, field) == e->now)
        sw_area_due(e, area, st->id, REMOVAL_NONE);
}

void sw_expiry_fire(struct sw_engine *e, uint32_t minute)
{
    const struct sw_due *top;

    /* Drop duplicates of this timer. A hazard warning for several areas sets it once for each
     * area. */
    while ((top = sw_timer_at(e, 0)) != NULL &&
           top->who == ((uint64_t)SW_TIMER_EXPIRY << 32 | minute))
        sw_timer_pop(e);
    sw_expiries_each(e, due_if_expired);
}
