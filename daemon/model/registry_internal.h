/* registry_internal.h - declarations shared by the handlers of registry events. Private to
 * model. */
#ifndef MODEL_REGISTRY_INTERNAL_H
#define MODEL_REGISTRY_INTERNAL_H

#include <shouwang/model/registry.h>

/* The context in which one registry event is applied. */
struct sw_registry_change {
    struct sw_registry *r;
    struct sw_arena *arena;
    const struct sw_schema *schema;
    const struct sw_envelope *in;
    /* the id of the area, household or other entity that the event changes, such as H1 for the
     * subject household/H1 */
    struct sw_str id;
    sw_time now;
    /* the registry event with its data parsed into typed values; event.stream describes the
     * fields */
    struct sw_event event;
    struct sw_changed changed;
    struct sw_err *err;
};

extern const struct sw_changed sw_no_change;

/* Sets the error message to `why` and returns SW_REFUSED_CONFLICT. */
enum sw_refusal sw_change_conflict(struct sw_registry_change *c, const char *why);
/* Reports that a required field is absent and returns SW_REFUSED_MISSING_FIELD. */
enum sw_refusal sw_change_missing(struct sw_registry_change *c, const char *what);
/* Sets the error message to say that the event's `field` names an `id` that is not in the register,
 * and returns SW_REFUSED_UNKNOWN_SUBJECT. */
enum sw_refusal sw_change_unknown_id(struct sw_registry_change *c, const char *field,
                                     struct sw_str id);
/* Notes in c->changed whether the event is a repeat, and whether it reuses an earlier event's id
 * with different content. `was` is the result of adding the event to a history. Returns true if the
 * event's id was already known. */
bool sw_change_repeats(struct sw_registry_change *c, enum sw_recorded was);
/* Records the event's key in the history `h`, for detecting repeats. Returns true if the key was
 * already known, in which case the handler must change nothing. */
bool sw_change_seen(struct sw_registry_change *c, struct sw_history *h);

/* Checks whether the event has a value for the field with this index. */
static inline bool sw_change_given(const struct sw_registry_change *c, uint32_t field)
{
    return c->event.value[field].kind != SW_KUNKNOWN;
}

/* Returns the value of a string field, or an empty string if the field is absent. */
static inline struct sw_str sw_change_text(const struct sw_registry_change *c, uint32_t field)
{
    return sw_change_given(c, field) ? sw_value_text(c->event.value[field])
                                     : (struct sw_str){NULL, 0};
}

/* ---- identity.c --------------------------------------------------------------------------- */

/* Stores the pseudonym of the identity number in the event's `idno` field in *token, or an empty
 * string if the field is absent. Returns SW_REFUSED_BAD_FIELD if the identity number is invalid. */
enum sw_refusal sw_change_idno(struct sw_registry_change *c, struct sw_str *token);
/* Sets the pseudonym of a person's identity number to `token`, unless a more recent event has
 * already set one. */
void sw_person_update_idno(struct sw_registry_change *c, uint32_t person, struct sw_str token);

/* ---- match.c ------------------------------------------------------------------------------ */

enum { SW_MATCH_FIELDS = 4 };
extern const struct sw_field sw_match_fields[SW_MATCH_FIELDS];
/* Applies a registry.match event. It records the county's decision on which registered person an
 * office meant by details, such as a name, that could not be matched automatically. Returns
 * SW_ACCEPTED or the reason for refusal. */
enum sw_refusal sw_apply_match(struct sw_registry_change *c);
/* Sets a person's name and date of birth from the event, unless a more recent event has already set
 * them. */
void sw_person_update_details(struct sw_registry_change *c, uint32_t person);

/* Adds the value of one of the event's string fields to sw_registry.texts and returns its id there.
 * Returns SW_NONE if the field is absent. */
uint32_t sw_change_text_number(struct sw_registry_change *c, uint32_t field);

/* ---- codes.c ------------------------------------------------------------------------------ */

enum { SW_AREA_FIELDS = 4 };
extern const struct sw_field sw_area_fields[SW_AREA_FIELDS];
/* Applies a registry.area event, which adds, renames, recodes or merges an area. Returns
 * SW_ACCEPTED or the reason for refusal. */
enum sw_refusal sw_apply_area(struct sw_registry_change *c);

/* ---- households.c ------------------------------------------------------------------------- */

/* Adds a household without an area or members and returns its index. The id must be new. */
uint32_t sw_add_household(struct sw_registry *r, struct sw_str id);
/* Applies a registry.household event, which adds a household, changes its facts or merges it.
 * Returns SW_ACCEPTED or the reason for refusal. */
enum sw_refusal sw_apply_household(struct sw_registry_change *c);
/* Applies a registry.person event, which adds, updates or moves a person. Returns SW_ACCEPTED or
 * the reason for refusal. */
enum sw_refusal sw_apply_person(struct sw_registry_change *c);

#endif
