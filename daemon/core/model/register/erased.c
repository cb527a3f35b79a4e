/* erased.c - records which households and persons were erased on request, and when.
 *
 * Only a hash of the id is stored, keyed with the database's key. The record can therefore be found
 * only by supplying the exact id. Decisions about an erased household are retained and need a
 * subject, so they refer to a placeholder household. The placeholder is named after the input that
 * caused the erasure, has no area, and is merged into itself so that no rule evaluates it. */
#include "core/model/history_internal.h"
#include "registry_internal.h"

sw_time sw_registry_erased(const struct sw_registry *r, uint64_t key)
{
    const unsigned char *record = sw_history_find(&r->erased, key);

    return record == NULL ? 0 : sw_note_of(record) * SW_SECOND;
}

void sw_registry_erase(struct sw_registry *r, uint64_t key, sw_time at)
{
    unsigned char *before = sw_history_find(&r->erased, key);

    if (before != NULL)
        /* The same id was erased before and then registered again. Replace the old erasure
         * record. */
        sw_history_remove(&r->erased, before);
    (void)sw_history_note(&r->erased, key, (uint32_t)(at / SW_SECOND));
}

bool sw_registry_erased_next(const struct sw_registry *r, uint32_t *at, uint64_t *key,
                             sw_time *when)
{
    const unsigned char *record;

    if (*at >= sw_history_length(&r->erased))
        return false;
    record = sw_records_of(&r->erased) + *at;
    *key = sw_key_of(record);
    *when = sw_note_of(record) * SW_SECOND;
    *at += sw_length_of(record);
    return true;
}

bool sw_is_erased_name(struct sw_str id)
{
    return id.n > 1 && id.p[0] == '~';
}

uint32_t sw_registry_placeholder(struct sw_registry *r, struct sw_str id)
{
    uint32_t h = sw_registry_household(r, id);

    if (h == SW_NONE) {
        h = sw_add_household(r, id);
        r->household[h].merged_into = h;
    }
    return h;
}
