/* state_internal.h - the functions that only the files of this folder call. */
#ifndef ENGINE_STATE_STATE_INTERNAL_H
#define ENGINE_STATE_STATE_INTERNAL_H

#include "core/engine/state/frame/examples.h"
#include "core/engine/state/review_items.h"

/* ---- areas.c --------------------------------------------------------------------------------- */

/* Returns the callbacks through which rules read an area's streams: the events of all its
 * households, and those of the areas that contain it or lie inside it. */
const struct sw_host *sw_area_host(void);

/* ---- expiry.c -------------------------------------------------------------------------------- */

/* Makes an event that ended at an earlier hour of today look finished to rules, which count in
 * whole days: changes its last day, among its values `field`, to yesterday. */
void sw_expiry_apply(const struct sw_engine *e, const struct sw_stream *st, struct sw_value *field);

/* ---- family.c -------------------------------------------------------------------------------- */

/* Creates a view's empty cache of the households that could be mistaken for each other. */
struct sw_lookalikes *sw_lookalikes_new(void);
/* Frees that cache. */
void sw_lookalikes_free(struct sw_lookalikes *cache);

/* ---- work.c ---------------------------------------------------------------------------------- */

/* Brings that list up to date with a review item of any kind that was added, loaded or ended. */
void sw_work_follow(struct sw_reviews *all, const struct sw_review_item *item);

#endif
