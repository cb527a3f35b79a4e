/* typed_numbers.c - follows typed identity numbers until they are confirmed. See typed_numbers.h.
 */
#include "core/engine/feeds/typed_numbers.h"
#include <shouwang/base/pseudonym.h>

/* A note about a number is stored in the household's history like the key of an event, with the
 * number as its id and one of these as its source. The newline keeps them apart from real
 * sources. */
#define TYPED     SW_STR("\ntyped")
#define USED      SW_STR("\nused")
#define CONFIRMED SW_STR("\nconfirmed")

static bool has_note(const struct sw_engine *e, uint32_t household, struct sw_str what,
                     struct sw_str number)
{
    return sw_history_has(&e->registry.household[household].history,
                          sw_event_key(&e->registry, what, number));
}

static void add_note(struct sw_engine *e, uint32_t household, struct sw_str what,
                     struct sw_str number)
{
    (void)sw_history_note(&e->registry.household[household].history,
                          sw_event_key(&e->registry, what, number), 0);
}

bool sw_number_is_typed(const struct sw_engine *e, uint32_t household, struct sw_str number)
{
    return household != SW_NONE && sw_is_pseudonym(number) &&
           has_note(e, household, TYPED, number) && !has_note(e, household, CONFIRMED, number);
}

void sw_typed_number_note(struct sw_engine *e, const struct sw_envelope *env, bool is_confirmed)
{
    const struct sw_str number = sw_json_text(env->data, "idno");
    struct sw_str id = env->subject;
    const uint32_t person =
        sw_str_drop_front(&id, "person/") ? sw_registry_person(&e->registry, id) : SW_NONE;
    const uint32_t household = person == SW_NONE ? SW_NONE : e->registry.person[person].household;

    if (is_confirmed ? sw_number_is_typed(e, household, number)
                     : household != SW_NONE && sw_is_pseudonym(number))
        add_note(e, household, is_confirmed ? CONFIRMED : TYPED, number);
}

void sw_typed_number_follow_change(struct sw_engine *e, uint32_t before)
{
    struct sw_registry *r = &e->registry;
    const uint32_t person = before == SW_NONE ? SW_NONE : r->former_holder[before];

    if (person != SW_NONE &&
        sw_number_is_typed(e, r->person[person].household, sw_intern_text(&r->idno, before)))
        sw_idno_disown(r, before, person);
}

void sw_typed_number_follow_event(struct sw_engine *e, const struct sw_envelope *env,
                                  const struct sw_event *ev)
{
    struct sw_str number = env->subject;

    if (!ev->is_area && sw_str_drop_front(&number, SW_IDNO_SUBJECT "/") &&
        sw_number_is_typed(e, ev->subject, number))
        add_note(e, ev->subject, USED, number);
}

bool sw_has_unconfirmed_records(const struct sw_engine *e, uint32_t subject)
{
    const struct sw_registry *r = &e->registry;

    if (subject == SW_NONE || sw_is_area(subject))
        return false;
    for (uint32_t p = r->household[subject].first_person; p != SW_NONE;
         p = r->person[p].next_in_household) {
        const uint32_t i = r->person[p].idno;

        if (i != SW_NONE && has_note(e, subject, USED, sw_intern_text(&r->idno, i)) &&
            !has_note(e, subject, CONFIRMED, sw_intern_text(&r->idno, i)))
            return true;
    }
    return false;
}
