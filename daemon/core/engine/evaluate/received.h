/* received.h - the event types and fields of which the county has received data about households.
 * A rule about any other could not hold. Data that was retracted or purged may still count. */
#ifndef ENGINE_EVALUATE_RECEIVED_H
#define ENGINE_EVALUATE_RECEIVED_H

#include <shouwang/engine/engine.h>
#include <shouwang/model/event.h>

struct sw_received {
    uint64_t fields; /* one bit for each field that has had a value */
    bool has_records;
};

/* Returns what has been received of one stream. */
struct sw_received sw_received_of(const struct sw_engine *e, uint32_t stream);
/* Notes an event that has been added to a household's history. */
void sw_received_note_event(struct sw_engine *e, uint32_t household, const struct sw_event *ev);
/* Notes the facts of a household and its members, after a change of the register. */
void sw_received_note_register(struct sw_engine *e, uint32_t household);
/* Reads all households' histories again, after a new schema has renumbered streams or fields. */
void sw_received_recount(struct sw_engine *e);

#endif
