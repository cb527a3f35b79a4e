/* findings.c - recognises the inputs in which staff record what they have found out about a family.
 */
#include "findings_internal.h"

static bool is_from_form(const struct sw_envelope *env)
{
    return sw_str_is(env->source, "pages") || sw_str_is(env->source, "shouwang") ||
           sw_str_is(env->source, "api");
}

/* Returns the household that is the event's subject or has it as a member, or SW_NONE. */
static uint32_t household_of(const struct sw_engine *e, const struct sw_envelope *env)
{
    struct sw_str id = env->subject;
    uint32_t person;

    if (!sw_str_drop_front(&id, "person/"))
        return sw_named_household(e, id);
    person = sw_registry_person(&e->registry, id);
    return person == SW_NONE ? SW_NONE : e->registry.person[person].household;
}

/* Checks whether rules get events of this type even while a case is open. A family's own report is
 * no finding of the staff, and visits are needed to date the findings. */
static bool is_always_known(const struct sw_engine *e, const struct sw_stream *st)
{
    return !st->facts && (st->id == e->rules->visit || sw_str_is(st->name, "self.report"));
}

/* Checks whether an entry of the register leaves every person and household in its place. */
static bool states_only_facts(const struct sw_engine *e, const struct sw_envelope *env,
                              uint32_t household)
{
    if (sw_str_is(env->type, "registry.person"))
        return sw_registry_household(&e->registry, sw_json_text(env->data, "household")) ==
               household;
    return sw_str_is(env->type, "registry.household") && sw_json_get(env->data, "ended") == NULL &&
           sw_json_get(env->data, "into") == NULL && sw_json_get(env->data, "area") == NULL;
}

uint32_t sw_household_of_form(const struct sw_engine *e, const struct sw_envelope *env)
{
    const uint32_t household =
        is_from_form(env) && env->data != NULL ? household_of(e, env) : SW_NONE;
    const struct sw_stream *st;

    if (household == SW_NONE || states_only_facts(e, env, household))
        return household;
    st = sw_schema_stream(e->rules->schema, env->type);
    return st == NULL || is_always_known(e, st) ? SW_NONE : household;
}

uint32_t sw_household_found_needy(const struct sw_engine *e, const struct sw_envelope *env)
{
    return sw_str_is(env->type, "visit.done") && sw_json_is_true(env->data, "needy")
               ? household_of(e, env)
               : SW_NONE;
}

bool sw_is_correction(const struct sw_stream *st, const struct sw_own_event *row)
{
    return st->facts && sw_str_starts(row->value, SW_STR("{"));
}

bool sw_may_follow_finding(const struct sw_engine *e, const struct sw_stream *st)
{
    return !st->facts && !is_always_known(e, st) && st->id != e->rules->decision[FAMILY_NAMED];
}
