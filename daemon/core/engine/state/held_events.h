/* held_events.h - stores events that are logged, but take effect only if a review item is approved.
 *
 * Items are decisions and are not replayed, whereas the register is rebuilt from the log. Held
 * events are therefore derived from the log as well: they are held again during a replay, and
 * logged steps apply or discard them (engine/held/held_steps.c). */
#ifndef ENGINE_STATE_HELD_EVENTS_H
#define ENGINE_STATE_HELD_EVENTS_H

#include "core/engine/held/held_events.h"
#include "core/engine/state/review_items.h"

/* The `type` in struct sw_author of an event with SW_ROW_DOUBTED. Such an event is never held,
 * since the table's next read may undo it. Only the serious hits that it takes away wait for
 * approval. */
#define ACT_OF_READ "table read"

/* One held event. Its index is also its id in its batch's `subjects` and `bodies`. */
struct sw_held_event {
    uint64_t before;  /* the version of the entry that it changes, when it was held */
    uint32_t content; /* sw_event_content() of the event */
    /* Ids in the batch's `texts`: the change in Chinese, with pseudonyms; the name and phone of the
     * cadre, or of the team's leader; and the team's role. */
    uint32_t text, person, role;
    uint8_t group; /* chosen by the item's kind, to sort and count the events */
    /* It was not applied, because its entry, or one that it names, had changed meanwhile. */
    bool is_skipped;
    uint8_t pad[6];
};

/* The events that one review item holds. */
struct sw_held_batch {
    char kind[24]; /* `kind` and `key` are those of the item */
    uint64_t key;
    sw_time at;
    uint32_t item;          /* the item's number, from the first step on; until then 0 */
    uint32_t done, skipped; /* the numbers of events processed and skipped so far */
    SW_ROWS(struct sw_held_event) events;
    /* `subjects` and `bodies` are emptied when the batch ends. The first text is the author; an
     * act also notes there which events it reverses. */
    struct sw_intern subjects, bodies, texts;
};

struct sw_held_events {
    SW_ROWS(struct sw_held_batch) open, ended; /* the oldest first */
    int64_t last_input;                        /* the number of the last input that was held */
    /* No batch needs a step. This saves a search before every input, until an item ends. */
    bool is_idle;
};

/* Returns the open batch of this kind and key, or NULL. */
struct sw_held_batch *sw_held_find(const struct sw_engine *e, const char *kind, uint64_t key);
/* Returns an item's batch, or NULL if it has none, or all its events were erased, or it is not
 * among the last 200 that ended. */
const struct sw_held_batch *sw_held_of(const struct sw_engine *e,
                                       const struct sw_review_item *item);
/* Adds an event to the open batch of this kind and key, which is created if necessary, and returns
 * that batch. `subject` names the changed entry, and must be new in the batch. The caller adds or
 * revises the item, unless the log is being replayed. */
struct sw_held_batch *sw_event_hold(struct sw_engine *e, const struct sw_envelope *env,
                                    const char *kind, uint64_t key, struct sw_str subject);
/* Ends an open batch, and keeps only its description. Pointers to batches become invalid. */
void sw_held_end(struct sw_engine *e, struct sw_held_batch *batch);

/* Saves the store to a snapshot, or loads it from one. */
void sw_held_walk(struct sw_walk *w, struct sw_engine *e);
/* Mixes the store into the digest of facts. */
void sw_held_fold(uint64_t *digest, const struct sw_engine *e);

#endif
