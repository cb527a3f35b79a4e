/* cells.h - helpers that format values as table cells, for the lists that the engine gives to
 * users, such as those of dead letters and imports. Private to engine/. */
#ifndef ENGINE_CELLS_H
#define ENGINE_CELLS_H

#include "engine/feeds/feeds.h"
#include "engine/replies/replies.h"
#include <shouwang/engine/lists.h>

/* Returns a table cell that shows the instant `at` as RFC 3339 text in the county's time zone. The
 * text is allocated in view->arena. */
struct sw_cell sw_cell_time(struct sw_engine *view, sw_time at);
/* Returns a table cell that shows the instant `at` as RFC 3339 text in UTC. The text is allocated
 * in view->arena. */
struct sw_cell sw_cell_utc(struct sw_engine *view, sw_time at);
/* Returns a table cell that shows a day as text such as "2026-11-21". The text is allocated in
 * view->arena. */
struct sw_cell sw_cell_day(struct sw_engine *view, sw_day day);
/* Returns the i-th interned string, such as a household's id, or an empty text for SW_NONE. */
struct sw_cell sw_cell_name(const struct sw_intern *names, uint32_t i);
/* Returns a table cell with the JSON text in the buffer `json`. The text is moved into the view's
 * arena and the buffer is freed. */
struct sw_cell sw_cell_made(struct sw_engine *view, struct sw_buf *json);

#endif
