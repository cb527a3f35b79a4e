/* register_rows.h - the rows of imported register and staff tables: what one would change, and how
 * to undo what it did.
 * Layer: model. A row is a registry event with the source SW_REGISTER_SOURCE. For households and
 * persons it is compared with what was last imported, not with what is in force, so that a value
 * from another source, such as a visit, stays until the imported value itself changes. */
#ifndef MODEL_REGISTER_ROWS_H
#define MODEL_REGISTER_ROWS_H

#include <shouwang/model/registry.h>

/* What a row does to its household, person or other entry of the register. */
enum sw_row_effect {
    SW_ROW_SAME, /* nothing that is in force changes */
    SW_ROW_ADDS,
    SW_ROW_CHANGES,
    SW_ROW_RETURNS, /* an ended household or person is back */
    SW_ROW_ENDS,
    SW_ROW_EFFECTS
};

/* What a row does to one field. */
enum sw_field_effect {
    SW_FIELD_SAME,
    SW_FIELD_NOTED,    /* the imported value is new, but another source has stated it already */
    SW_FIELD_CHANGED,  /* the row's value, or its lack of one, replaces the value in force */
    SW_FIELD_OUTDATED, /* the row's value is recorded under its date, but a newer one stays */
    SW_FIELD_KEPT /* the imported value is unchanged or may be older, so another source's stays */
};

/* Checks whether a field with this enum sw_field_effect is recorded in the history. */
static inline bool sw_field_is_recorded(uint8_t effect)
{
    return effect != SW_FIELD_SAME && effect != SW_FIELD_KEPT;
}

struct sw_row_change {
    enum sw_entity entity; /* SW_ENTITIES if the event is about no kind of entry */
    struct sw_str id;
    uint32_t entry; /* the entry's index in the registry, or SW_NONE if it is not registered */
    enum sw_row_effect effect;
    /* applying the row changes the registry, even if only its record of the last imported values */
    bool is_news;
    bool stays_ended;   /* the row lists an entry that was ended by hand or has no member left */
    uint32_t household; /* the household that a person's row names; SW_NONE if not registered */
    /* The event's fields. For each, `before` has the value in force, `after` the row's (unknown if
     * absent or cleared), and `field` an enum sw_field_effect. */
    const struct sw_stream *fields;
    struct sw_value *before, *after;
    uint8_t *field;
    uint64_t confirmed; /* as in struct sw_event; this alone is not news */
    /* Only from sw_row_compare(): which event was compared and when, and what was read of it. */
    const struct sw_json *of;
    sw_time now;
    struct sw_event event;
};

/* Checks whether two values of a fact are equal, or both unknown. */
bool sw_is_same_fact(struct sw_value a, struct sw_value b);
/* Returns the index of the entry of this kind and id, following merges, or SW_NONE. */
uint32_t sw_entry_find(const struct sw_registry *r, enum sw_entity entity, struct sw_str id);
/* Checks whether the event is a row of an imported register or staff table. */
bool sw_is_register_row(const struct sw_envelope *in);
/* Finds out what a row would change, without changing anything. The result lies in `arena` and in
 * the registry. Returns SW_ACCEPTED, or the reason why the row cannot be read; `entity`, `id` and
 * `entry` are set even then. */
enum sw_refusal sw_row_compare(const struct sw_registry *r, struct sw_arena *arena,
                               const struct sw_schema *schema, const struct sw_envelope *in,
                               sw_time now, struct sw_row_change *out, struct sw_err *err);

/* Checks whether a row would be refused, without changing anything. If it names an entry that is
 * not registered, *unknown is that id; this is checked last for whatever the same row may add. */
enum sw_refusal sw_row_try(const struct sw_registry *r, struct sw_arena *arena,
                           const struct sw_schema *schema, const struct sw_envelope *in,
                           sw_time now, struct sw_str *unknown, struct sw_err *err);

/* Is called just before an event changes the registry, and so not for a row that is no news. */
struct sw_before_apply {
    void (*run)(void *ctx, const struct sw_envelope *in);
    void *ctx;
};
/* Applies an event like sw_registry_apply(). `before` may be NULL. So may `compared`, a result of
 * sw_row_compare() for the registry as it is. If that is about this row, it is used up instead of
 * comparing again. */
enum sw_refusal sw_registry_apply_with(struct sw_registry *r, struct sw_arena *arena,
                                       const struct sw_schema *schema, const struct sw_envelope *in,
                                       sw_time now, const struct sw_before_apply *before,
                                       const struct sw_row_change *compared,
                                       struct sw_changed *changed, struct sw_err *err);

/* The state of one entry, apart from the facts in its history. */
union sw_entry_state {
    struct sw_standing household;
    struct sw_person person;
    struct sw_cadre cadre;
    struct sw_team team;
    uint32_t area_name;
    struct {
        uint32_t index; /* in sw_registry.assignment, .absence or .shift */
        uint32_t ended;
    } version;
};

/* What an applied row did, as needed to undo it. */
struct sw_row_undo {
    enum sw_entity entity;
    uint32_t entry;
    uint64_t key;   /* key of the record of facts that the row added to a history, or 0 */
    bool is_added;  /* the row added the entry */
    bool has_state; /* the row changed the state of an existing entry from `before` to `after` */
    union sw_entry_state before, after;
    /* The facts that the row states as they were imported before, each name after a space. Of a row
     * that changes nothing, only this, `entity` and `entry` are set. */
    struct sw_str repeated;
};

/* Undoes a row. Undo a table's rows from last to first, then call sw_rows_undone(). A value that
 * another source has changed since stays. An added household or person ends as SW_END_RETRACTED,
 * and an added area is left to sw_area_remove(). Describes the effects in *changed. */
void sw_row_undo(struct sw_registry *r, const struct sw_schema *schema,
                 const struct sw_row_undo *undo, sw_time now, struct sw_changed *changed);
/* Finishes the undoing of a table that added cadres or teams: takes them out of service, unless
 * they have been given a post since. */
void sw_rows_undone(struct sw_registry *r);

#endif
