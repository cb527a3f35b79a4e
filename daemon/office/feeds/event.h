/* event.h - events that are pending or were rejected, and the imports that brought others. Layer:
 * view. */
#ifndef VIEW_EVENT_H
#define VIEW_EVENT_H

#include "api/resource.h"

struct sw_import;
struct sw_rejected_row;

/* Enumerations: the types of event, and the reasons for rejecting one. */
extern const struct sw_result_type sw_event_type_type, sw_rejection_kind_type;

extern const struct sw_resource sw_pending_event_resource;
/* Checks whether `id` identifies a pending event, or the personal details reported in one. */
bool sw_is_pending(const struct sw_engine *e, struct sw_str id);

/* The context of a listing of rejected inputs. */
struct sw_rejected_context {
    bool has_cells;  /* the reader may see cells, and the explanations that quote them */
    bool is_counted; /* set if only rows or only events were listed, which `total` then counts */
    uint32_t total;
};
extern const struct sw_resource sw_rejected_input_resource;
extern const struct sw_result_type sw_rejected_input_type;
/* Writes the fields of a rejected input. */
void sw_rejected_input_put(const struct sw_result *out, const struct sw_rejected_row *r,
                           bool has_cells);

/* The kinds of entry in the register, in the order of enum sw_entity. */
extern const struct sw_result_type sw_entity_type;
extern const struct sw_result_type sw_import_type;
/* Writes what the engine knows about an imported file. */
void sw_import_put(const struct sw_result *out, const struct sw_import *f);
/* Checks whether a file that is not retracted changed staff, teams, assignments or leave. */
bool sw_import_has_changed_staff(const struct sw_engine *e, uint64_t id);

#endif
