/* register_reports.c - recognises the changes of the register that are reported to an officer.
 *
 * They change who is monitored, whose the departments' records are, or who looks after a serious
 * case. The end of a household is reported where it is noticed, in
 * cases/changes/ended_households.c. */
#include "core/engine/pipeline_internal.h"
#include "core/engine/state/change_reports.h"
#include "core/model/register/members.h"

/* Checks whether an identity number is or was that of a registered person. */
static bool is_taken(const struct sw_registry *r, struct sw_str number)
{
    const uint32_t i = number.n == 0 ? SW_NONE : sw_intern_find(&r->idno, number);

    return i != SW_NONE &&
           (r->person_of_idno[i] != SW_NONE || sw_idno_alias_of(r, number) != SW_NONE);
}

struct sw_entry_before sw_entry_before(const struct sw_engine *e, const struct sw_envelope *env)
{
    const struct sw_registry *r = &e->registry;
    struct sw_entry_before was = {.household = SW_NONE, .person = SW_NONE, .idno = SW_NONE};
    struct sw_str id = env->subject;

    if (!sw_is_act_of_account(e) || e->ctx.replaying)
        return was;
    if (sw_str_drop_front(&id, "person/")) {
        was.person = sw_registry_person(r, id);
        was.idno = was.person == SW_NONE ? SW_NONE : r->person[was.person].idno;
        was.is_number_taken = was.idno == SW_NONE && is_taken(r, sw_json_text(env->data, "idno"));
        was.household = was.person == SW_NONE
                            ? sw_registry_household(r, sw_json_word(env->data, "household"))
                            : r->person[was.person].household;
    } else {
        was.household = sw_named_household(e, env->subject);
    }
    if (was.household == SW_NONE)
        return was;
    was.members = sw_members_count(r, was.household);
    was.is_monitored = sw_is_monitored(e, was.household);
    was.since = sw_known_fact(e, was.household, FACT_SINCE);
    was.kind = sw_known_fact(e, was.household, FACT_KIND);
    return was;
}

/* Checks whether a date or a choice has changed. */
static bool differs(struct sw_value a, struct sw_value b)
{
    return a.kind != b.kind || (a.kind != SW_KUNKNOWN && a.i != b.i);
}

/* Returns how an event has changed who is monitored, or NULL if it has not. */
static const char *change_of_roll(const struct sw_engine *e, const struct sw_entry_before *was,
                                  uint32_t household)
{
    if (sw_is_monitored(e, household) != was->is_monitored)
        return was->is_monitored ? "改为不再监测" : "改为监测对象";
    if (!was->is_monitored)
        return NULL;
    if (sw_members_count(&e->registry, household) != was->members)
        return "增减了监测对象的成员";
    if (differs(sw_known_fact(e, household, FACT_SINCE), was->since) ||
        differs(sw_known_fact(e, household, FACT_KIND), was->kind))
        return "改了监测对象的类别或纳入日期";
    return NULL;
}

/* Checks whether a household has moved away from the people who follow its serious case, or out of
 * the county, whose officers would not hear of a later one. */
static bool has_moved_out_of_sight(const struct sw_engine *e, const struct sw_changed *c)
{
    const struct sw_registry *r = &e->registry;
    const uint32_t area = r->household[c->household].area;

    if (!c->area_changed || c->area == SW_NONE)
        return false;
    return sw_has_serious_case(e, c->household) || area == SW_NONE ||
           sw_area_county(r, area) != sw_area_county(r, c->area);
}

void sw_register_report(struct sw_engine *e, const struct sw_envelope *env,
                        const struct sw_entry_before *before, const struct sw_changed *changed)
{
    const uint32_t household = changed->household;
    const char *what;

    if (!sw_is_act_of_account(e) || e->ctx.replaying || household == SW_NONE)
        return;
    if (changed->left != SW_NONE)
        what = changed->merged ? "并户" : "把成员转到另一户";
    else if (changed->reverses != 0)
        what = "冲销或更正了记录";
    else if (before->idno != SW_NONE && e->registry.person[before->person].idno != before->idno)
        what = "更换了成员的身份证号";
    else if (before->is_number_taken)
        what = "给成员登记了别人用过的身份证号";
    else if (has_moved_out_of_sight(e, changed))
        what = "把一户迁到别处";
    else
        what = change_of_roll(e, before, household);
    /* A change that is dated ahead shows only on its day, when its author is no longer known. */
    if (what == NULL && env->has_time && sw_local_day(e, env->time) > e->today &&
        (before->is_monitored || sw_has_serious_case(e, household)))
        what = "改了名册，日期填在今天以后";
    if (what != NULL)
        sw_change_report(e, household, sw_str(what));
}
