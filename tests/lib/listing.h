/* listing.h - reads a list of the engine as the administrator, for tests in C. */
#ifndef TESTS_LISTING_H
#define TESTS_LISTING_H

#include "api/resource.h"
#include "core/engine/state/state.h"
#include "core/engine/viewer/viewer.h"

/* Returns the items that match `args`, a JSON object of strings, as an array in `arena`. */
static inline const struct sw_json *read_listing(const struct sw_resource *r,
                                                 const struct sw_engine *e, const char *args,
                                                 struct sw_arena *arena)
{
    struct sw_buf text = {0};
    struct sw_jw w = {.out = &text};
    struct sw_paging paging = {.limit = UINT32_MAX};
    struct sw_listing l = {.resource = r, .permission = SW_PERMISSION_ALL, .paging = &paging};
    struct sw_viewer all;
    struct sw_json *json;

    SW_ASSERT(sw_json_parse(arena, sw_str(args), &json, NULL) == SW_OK);
    l.args = json;
    sw_viewer_administrator(e, e->now, &all);
    l.out = sw_result_open(e, &all, &w);
    sw_jw_array(&w);
    SW_ASSERT(sw_listing_run(&l) == SW_OK);
    sw_jw_end(&w);
    sw_result_close(&l.out);
    SW_ASSERT(sw_json_parse(arena, sw_buf_move(&text, arena), &json, NULL) == SW_OK);
    return json;
}

/* Returns the id of a row's household. */
static inline struct sw_str household_in(const struct sw_json *row)
{
    return sw_json_text(sw_json_get(row, "household"), "id");
}

#endif
