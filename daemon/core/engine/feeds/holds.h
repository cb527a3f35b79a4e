/* holds.h - records that two files share. A record is stored once, with the first file that has it.
 * A later file with the same record adds only a *hold* on it. Retracting a file removes a record
 * only if no other file holds it. Layer: engine. */
#ifndef ENGINE_FEEDS_HOLDS_H
#define ENGINE_FEEDS_HOLDS_H

#include <shouwang/engine/engine.h>
#include <shouwang/model/event.h>

struct sw_batch_report;
struct sw_row_undo;

/* The type of the event that logs which stored records a file has repeated. */
#define SW_IMPORT_HOLD "import.hold"
/* A boolean attribute of "import.retract": the places and the county code of the file go too. The
 * service adds it to every retraction. Those that version 4.0 logged lack it, and later events of
 * such a log may use the places that stayed. */
#define SW_WITH_PLACES "withplaces"

/* Notes that the event `env` stands for the stored or pending event with this key. Like the next
 * two functions, it does nothing unless `env` came in a file, and changes no fact by itself. */
void sw_hold_event(struct sw_engine *e, const struct sw_envelope *env, uint64_t key);
/* Notes that `env` declares a full list, which another file may have declared before. */
void sw_hold_list(struct sw_engine *e, const struct sw_envelope *env,
                  const struct sw_batch_report *declared);
/* Notes that `env` is a row of a register table which changes nothing. `row` may be NULL. */
void sw_hold_entry(struct sw_engine *e, const struct sw_envelope *env,
                   const struct sw_row_undo *row);

/* Checks whether holds have been noted that sw_holds_take() has not returned yet. */
bool sw_holds_are_waiting(const struct sw_engine *e);
/* Returns how many they are. */
uint32_t sw_waiting_hold_count(const struct sw_engine *e);
/* Appends the last of them to `out`, for another copy of this engine. */
void sw_hold_copy_last(const struct sw_engine *e, struct sw_buf *out);
/* Notes the hold in such a copy. Ignores an empty text. */
void sw_hold_note_copy(struct sw_engine *e, struct sw_str copy);
/* Returns an SW_IMPORT_HOLD event for some of those, in `arena`. The caller applies and logs it. */
struct sw_str sw_holds_take(struct sw_engine *e, struct sw_arena *arena);
/* Applies an SW_IMPORT_HOLD event. */
enum sw_verdict sw_holds_apply(struct sw_engine *e, const struct sw_envelope *env);

#endif
