/* old_values.h - finds the old and new values of an input's changes to the register.
 *
 * The values in force are copied before the change, and compared after it. The result is therefore
 * what has really changed, whichever route the input took and whatever it claimed. */
#ifndef ENGINE_STATE_OLD_VALUES_H
#define ENGINE_STATE_OLD_VALUES_H

#include "core/engine/state/subjects.h"
#include "core/model/schema/field_changes.h"

/* The copied values. They last as long as the engine's arena. */
struct sw_old_values {
    /* SW_EHOUSEHOLD for a household's facts, SW_EPERSON for a member's, SW_EASSIGNMENT for a
     * household's cadres, or SW_ENTITIES if the change is not audited. Other entries of the
     * register are compared in advance. */
    enum sw_entity entity;
    struct sw_str id; /* of the entry; the household's for SW_EASSIGNMENT */
    bool is_new;      /* the entry was not registered, or the household had no cadre */
    sw_day day; /* the day for which values are read: today, or that of a change dated ahead */
    const struct sw_value *value;
    const struct sw_row_change *compared;
};
#define SW_NO_OLD_VALUES ((struct sw_old_values){.entity = SW_ENTITIES})

/* Checks whether changes are audited now. They are not in a replay or before go-live. */
static inline bool sw_is_auditing(const struct sw_engine *e)
{
    return e->ctx.fx != NULL && !e->ctx.replaying && !e->ctx.backfill;
}

/* Copies today's values of the household or person with this index. */
struct sw_old_values sw_old_values_of(struct sw_engine *e, enum sw_entity entity, uint32_t index);
/* Applies a registry.* event, with the outcome in e->ctx.why and *changed. Returns the values from
 * before it, which are not copied for a row that is no news. */
struct sw_old_values sw_apply_to_registry(struct sw_engine *e, const struct sw_envelope *env,
                                          struct sw_changed *changed);
/* Adds the values that have changed since the copy to `out`. */
void sw_old_values_compare(struct sw_engine *e, const struct sw_old_values *old,
                           struct sw_field_changes *out);
/* Returns the values of the record with this key in a household's history, or NULL. */
const struct sw_value *sw_old_record(struct sw_engine *e, uint32_t household,
                                     const struct sw_stream *st, uint64_t key);
/* Adds the fields in which two records of one type differ. Either may be NULL. */
void sw_records_compare(struct sw_engine *e, const struct sw_stream *st,
                        const struct sw_value *before, const struct sw_value *after,
                        struct sw_field_changes *out);

#endif
