/* history_lookup.h - compares an event with the records of a history, and edits one of them.
 * Layer: model. */
#ifndef MODEL_HISTORY_LOOKUP_H
#define MODEL_HISTORY_LOOKUP_H

#include <shouwang/model/history.h>

enum sw_record_state {
    SW_RECORD_ABSENT,
    SW_RECORD_REVERSED_AHEAD, /* only its reversal is there */
    SW_RECORD_REVERSED,
    SW_RECORD_LIVE
};

/* Returns the state of the event with this key. Stores its day in *day, if it is there and `day` is
 * not NULL. */
enum sw_record_state sw_history_state(const struct sw_history *h, uint64_t key, sw_day *day);
/* Checks whether the record with this key has the type, day and fields of `e`. */
bool sw_history_says(const struct sw_history *h, uint64_t key, const struct sw_event *e);
/* Reads the record with this key and type into *out, even if it is reversed. Its values are in
 * `arena`. Returns false if there is none, or if a later statement has replaced it. */
bool sw_history_read(const struct sw_history *h, uint64_t key, const struct sw_stream *st,
                     struct sw_arena *arena, struct sw_event *out);
/* Marks the record with this key as reversed or not, if the history has it. */
void sw_history_set_reversed(struct sw_history *h, uint64_t key, bool is_reversed);
/* Reduces the record of `facts` with this key to the fields whose bits are set in `kept`. The
 * record keeps its place. Returns false if that changes no value. */
bool sw_history_keep_facts(struct sw_history *h, const struct sw_stream *facts, uint64_t key,
                           uint64_t kept);

#endif
