/* staff.c - recognises the events that change staff, and computes entries' versions. */
#include "core/model/register/staff.h"

bool sw_is_staff_type(struct sw_str type)
{
    if (!sw_str_drop_front(&type, "registry."))
        return false;
    for (enum sw_entity e = 0; e < SW_ENTITIES; e++) {
        if (sw_str_is(type, sw_entity_name(e)))
            return (SW_STAFF_ENTITIES >> e & 1) != 0;
    }
    return false;
}

bool sw_is_direct_assignment(const struct sw_envelope *in)
{
    return sw_str_is(in->type, "registry.assignment") &&
           (sw_str_is(in->source, "pages") || sw_str_is(in->source, "api"));
}

/* Returns a hash of a text of the register. The text's id cannot be used instead, since ids change
 * at a restart. */
static uint64_t text_hash(const struct sw_registry *r, uint32_t text)
{
    struct sw_str s = text == SW_NONE ? SW_STR("") : sw_registry_text(r, text);

    return sw_siphash(r->key, s.p, s.n);
}

uint64_t sw_staff_version(const struct sw_registry *r, enum sw_entity entity, uint32_t entry)
{
    uint64_t state[5] = {0};

    if (entry == SW_NONE)
        return 0;
    if (entity == SW_EAREA) {
        state[0] = r->area[entry].is;
    } else if (entity == SW_ECADRE) {
        state[0] = r->cadre[entry].is_retracted;
        state[1] = text_hash(r, r->cadre[entry].name);
        state[2] = text_hash(r, r->cadre[entry].phone);
    } else if (entity == SW_ETEAM) {
        state[0] = r->team[entry].is_retracted;
        state[1] = text_hash(r, r->team[entry].name);
        state[2] = text_hash(r, r->team[entry].role);
        state[3] = text_hash(r, r->team[entry].gateway);
        state[4] = r->team[entry].leader;
    } else if (entity == SW_EASSIGNMENT) {
        state[0] = r->current_assignment[entry];
        state[1] = r->assignment[state[0]].ended;
    } else if (entity == SW_ESHIFT) {
        state[0] = r->current_shift[entry];
        state[1] = r->shift[state[0]].ended;
    } else {
        state[0] = r->current_absence[entry];
        state[1] = r->absence[state[0]].ended;
    }
    return sw_siphash(r->key, state, sizeof(state));
}
