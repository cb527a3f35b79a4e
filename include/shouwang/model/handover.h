/* handover.h - the records with which a family moves from one county to another.
 *
 * A record that another county has handed over is a *copy*. It keeps the key that it had there, so
 * it is a repeat in every later file. That key is a secret hash, and does not show that a
 * department has sent the same event here too. A copy is therefore ignored for each original of the
 * same type, day and data, in whichever order the two arrive.
 * Layer: model. Pure. */
#ifndef SHOUWANG_MODEL_HANDOVER_H
#define SHOUWANG_MODEL_HANDOVER_H

#include <shouwang/model/registry.h>

/* The type of the command that starts a hand-over. Its `reason` names the other county. */
#define SW_HANDOVER "household.handover"
/* The source of a copy, whose `id` and `reverses` are keys from sw_match_id_format(). */
#define SW_HANDOVER_SOURCE "handover"
/* The first member of a hand-over file. daemon/import/README.md describes the others. */
#define SW_HANDOVER_FILE "shouwang_handover"
/* The attributes by which sw_registry_resolve() places the events of that file. The first has the
 * family's key, and then its identity numbers, the head's first, with commas. The second is the
 * number of the event's person. */
#define SW_FAMILY_KEY "personfamily"
#define SW_MEMBER_KEY "personidno"

/* Returns the key by which a hand-over file names a household. */
uint64_t sw_family_key(const struct sw_registry *r, uint32_t household);

/* One record of a history. Its strings point into the history. */
struct sw_record {
    const struct sw_stream *stream;
    uint64_t key;
    sw_time at, stated; /* `stated` is 0 unless the stream replaces older rows */
    bool is_reversed;
    uint32_t person; /* SW_NONE if it is about the whole household */
    struct sw_value value[SW_FIELDS_MAX];
};

/* Reads the next record that is in force or reversed, and returns false after the last. Skips the
 * engine's own types. *at starts at 0. */
bool sw_record_next(const struct sw_history *h, const struct sw_schema *schema, uint32_t *at,
                    struct sw_record *out);

#endif
