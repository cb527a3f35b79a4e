/* cells.h - what the county's lists have in common. Private to engine. */
#ifndef ENGINE_CELLS_H
#define ENGINE_CELLS_H

#include "engine/feeds/feeds.h"
#include "engine/replies/replies.h"
#include <shouwang/engine/lists.h>

/* Values that take some making; texts are in the view's arena. */
struct sw_cell sw_cell_time(struct sw_engine *view, sw_time at); /* by the county's clock */
struct sw_cell sw_cell_utc(struct sw_engine *view, sw_time at);
struct sw_cell sw_cell_day(struct sw_engine *view, sw_day day);
/* A household's or cadre's id, or a text of the registry; SW_NONE: empty. */
struct sw_cell sw_cell_name(const struct sw_intern *names, uint32_t i);
/* A value in words; of what is not known, nothing. */
struct sw_str sw_fact_text(struct sw_engine *e, const struct sw_field *f, struct sw_value v);
/* JSON that was made, and is freed. */
struct sw_cell sw_cell_made(struct sw_engine *view, struct sw_buf *json);

/* The list of a file that has its `columns` and put(). */
#define SW_COUNTY_LIST(name, ...)                                                                  \
    const struct sw_county_list sw_list_##name = {                                                 \
        .column = columns, .n = SW_COUNTOF(columns), .put = put, __VA_ARGS__}

#endif
