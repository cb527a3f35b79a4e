/* registry_internal.h - declarations shared by the handlers of registry events. Private to
 * model. */
#ifndef MODEL_REGISTRY_INTERNAL_H
#define MODEL_REGISTRY_INTERNAL_H

#include "core/model/events/imported.h"
#include "core/model/register/register_rows.h"

/* The context in which one registry event is applied. */
struct sw_registry_change {
    struct sw_registry *r;
    struct sw_arena *arena;
    const struct sw_schema *schema;
    const struct sw_envelope *in;
    /* the id of the area, household or other entity that the event changes, such as H1 for the
     * subject household/H1 */
    struct sw_str id;
    enum sw_entity entity; /* its kind; SW_ENTITIES until the event's type and subject are read */
    sw_time now;
    /* The event is an imported row that was found to be new by its values, so its id is not kept.
     */
    bool is_row;
    /* Set only with `is_row`. `has_no_facts`: the row has no new facts. `keeps_household`: the row
     * leaves the person in the current household. */
    bool has_no_facts, keeps_household;
    bool is_trial;         /* the handler stops before its first change */
    struct sw_str unknown; /* the id that sw_change_unknown_id() has reported */
    /* the registry event with its data parsed into typed values; event.stream describes the
     * fields */
    struct sw_event event;
    const struct sw_before_apply *before; /* may be NULL */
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
 * already known, or the event is only being validated; the handler must then change nothing. */
bool sw_change_seen(struct sw_registry_change *c, struct sw_history *h);

/* Reads the type, subject, time and data of c->in into *c. Returns SW_ACCEPTED or the reason for
 * refusal. */
enum sw_refusal sw_change_read(struct sw_registry_change *c);
/* Adds the facts that follow from the event's other facts, and drops wrongly inferred ones. */
void sw_change_derive(struct sw_registry_change *c);
/* Checks whether the event merges households or gives an area a new code, which is never undone. */
bool sw_change_is_permanent(const struct sw_registry_change *c);
/* Sets a cadre's phone number, an id in sw_registry.texts, and whether the cadre is retracted. */
void sw_cadre_set_phone(struct sw_registry *r, uint32_t cadre, uint32_t phone, bool is_retracted);
/* Puts the retracted cadre or team of an assignment, and the team's leader, back in service. */
void sw_staff_reinstate(struct sw_registry *r, const struct sw_assignment *a);

/* Returns the event's day and moment, from sw_stamp(). */
static inline uint32_t sw_change_stamp(const struct sw_registry_change *c)
{
    return sw_stamp(c->event.day, c->event.moment);
}

/* Returns how many of the first fields of registry.person are `household` and declared facts. */
static inline uint32_t sw_person_fact_count(const struct sw_schema *schema)
{
    return schema->persons == NULL ? 1 : schema->persons->n_fields;
}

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
/* Checks whether `token` is the pseudonym of the number that an import last gave the person. */
bool sw_is_listed_idno(const struct sw_registry *r, const struct sw_person *p, struct sw_str token);
/* Sets the pseudonym of a person's identity number to `token`, unless a more recent event has
 * already set one, or an import repeats a number that has been corrected since. */
void sw_person_update_idno(struct sw_registry_change *c, uint32_t person, struct sw_str token);
/* Checks whether a row that has a person's present name or number may come from an old table, and
 * so does not show that the national system has adopted the correction of the day `corrected`.
 * `is_former_value` says that the correction went back to a value that had been replaced. */
bool sw_row_predates_correction(const struct sw_registry_change *c, sw_day corrected,
                                bool is_former_value);
/* Gives a person the identity number with this id in sw_registry.idno, or none for SW_NONE. */
void sw_person_set_idno(struct sw_registry *r, uint32_t person, uint32_t idno);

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
/* Checks whether the area `place` has been merged into `whole` or is scheduled to be. */
bool sw_area_is_joining(const struct sw_registry *r, uint32_t place, uint32_t whole);

/* ---- households.c ------------------------------------------------------------------------- */

/* Adds a household without an area or members and returns its index. The id must be new, or a
 * released alias. */
uint32_t sw_add_household(struct sw_registry *r, struct sw_str id);
/* Applies a registry.household event, which adds a household, changes its facts or merges it.
 * Returns SW_ACCEPTED or the reason for refusal. */
enum sw_refusal sw_apply_household(struct sw_registry_change *c);
/* Gives a new id, or that of an unregistered member, a blank entry and returns its index. The
 * person is not yet in the household's list. */
uint32_t sw_person_add(struct sw_registry *r, struct sw_str id, uint32_t household);
/* Applies a registry.person event, which adds, updates or moves a person. Returns SW_ACCEPTED or
 * the reason for refusal. */
enum sw_refusal sw_apply_person(struct sw_registry_change *c);
/* Moves a person and the person's records to household `to`. Returns false and changes nothing if
 * that household's history is full. */
bool sw_person_move(struct sw_registry *r, const struct sw_schema *schema, uint32_t person,
                    uint32_t to);
/* Updates, from the event in *c, whether a household or person is listed and whether it has ended.
 * An import ends or restores the entry only if the import differs in this respect from the previous
 * one. */
void sw_change_standing(const struct sw_registry_change *c, struct sw_standing *s);

/* ---- local.c ------------------------------------------------------------------------------ */

/* Returns the locally numbered household that a table lists under the new `number` with these
 * members (SW_MEMBER_IDNOS), or SW_NONE. */
uint32_t sw_local_household_of(const struct sw_registry *r, struct sw_str number,
                               struct sw_str idnos);
/* Returns the only person of a household with this sw_name_hash(), or SW_NONE. Unless `is_any`, the
 * person must lack an identity number, and have been added by hand or under the household's number.
 */
uint32_t sw_local_member_called(const struct sw_registry *r, uint32_t household, uint64_t name,
                                bool is_any);
/* Checks the event's field SW_NATIONAL_ID, if it has one. `household` may be SW_NONE. */
enum sw_refusal sw_local_check_join(struct sw_registry_change *c, uint32_t household);
/* Makes that number an alias of the household. The array of households may move. */
void sw_local_join(struct sw_registry_change *c, uint32_t household);
/* Undoes sw_local_join(). */
void sw_local_release(struct sw_registry *r, uint32_t household);
/* Prepares the merge of a locally numbered household: removes the members whom `into` has too, and
 * passes on its cadres unless `into` has one. */
void sw_local_before_merge(struct sw_registry_change *c, uint32_t from, uint32_t into);

/* ---- roster.c ----------------------------------------------------------------------------- */

enum { SW_SHIFT_FIELDS = 5 };
extern const struct sw_field sw_shift_fields[SW_SHIFT_FIELDS];
/* Applies a registry.shift event. Returns SW_ACCEPTED or the reason for refusal. */
enum sw_refusal sw_apply_shift(struct sw_registry_change *c);
/* Compares a row of a duty roster with the registered shift that has its id. */
void sw_compare_shift(const struct sw_registry_change *c, struct sw_row_change *d);
/* Puts the retracted cadres whom a shift still names back in service. */
void sw_roster_reinstate(struct sw_registry *r);

/* ---- row_compare.c and row_apply.c -------------------------------------------------------- */

/* Takes a person out of the register as if never added. `at` is from sw_stamp(). */
void sw_person_retract(struct sw_registry *r, uint32_t person, uint32_t at);
/* Applies the imported row in *c through the handler `apply`, unless its comparison `d` shows that
 * it changes nothing, which counts as a repeat. Returns SW_ACCEPTED or the reason for refusal. */
enum sw_refusal sw_row_apply(struct sw_registry_change *c, const struct sw_row_change *d,
                             enum sw_refusal (*apply)(struct sw_registry_change *c));

#endif
