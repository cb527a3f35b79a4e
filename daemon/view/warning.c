/* warnings.c - hazard warnings that a person has to review, the newest first. */
#include "view/cells.h"
#include <shouwang/base/i18n.h>

static const struct {
    const char *name, *advice;
} reasons[] = {
    [WARNING_REVIEW] = {"review",
                        N_("unknown kind: decide whether hazard sites must be evacuated")},
    [WARNING_UNKNOWN] = {"unmatched", N_("refers to no known warning: ask the sender which ended")},
    [WARNING_AMBIGUOUS] = {"ambiguous",
                           N_("refers to several warnings: ask the sender which ended")},
};

#define ROW(COLUMN)                                                                                \
    COLUMN("warning", sw_cell_int(u->number), "序号", "WARNING", SW_FORMAT_NUMBER)                 \
    COLUMN("at", sw_cell_time(e, u->at), "时间", "AT", SW_FORMAT_MINUTE)                           \
    COLUMN("feed", sw_cell_text(sw_str(u->feed)), "部门", "FEED")                                  \
    COLUMN("place", sw_cell_text(places_of(e, u)), "地点", "PLACE", .none = "-")                   \
    COLUMN("text", sw_cell_text(sw_str(u->text)), "内容", "TEXT")                                  \
    COLUMN("why", sw_cell_text(sw_str(reasons[u->why].name)), "为什么", "WHY",                     \
           .formatter = format_advice)

static void format_advice(const struct sw_json *row, struct sw_buf *out)
{
    for (size_t i = 0; i < SW_COUNTOF(reasons); i++) {
        if (sw_str_is(sw_json_text(row, "why"), reasons[i].name))
            sw_buf_cstr(out, _(reasons[i].advice));
    }
}

static const struct sw_column columns[] = {ROW(SW_COLUMN)};

static struct sw_str places_of(struct sw_engine *e, const struct sw_warning *u)
{
    struct sw_str first = u->areas == 0 ? SW_STR("") : sw_area_name(&e->registry, u->area);

    return u->areas < 2 ? first
                        : sw_arena_printf(&e->arena, "%.*s等%u处", SW_STR_ARG(first), u->areas);
}

static void put(struct sw_engine *e, struct sw_jw *w)
{
    for (uint32_t i = sw_n_warnings(e); i-- > 0;) {
        const struct sw_warning *u = sw_warning_get(e, i);

        if (sw_warning_is_listed(e, u))
            SW_PUT_ROW(w, columns, ROW);
    }
}

const struct sw_county_list sw_list_warnings = {columns, SW_COUNTOF(columns), .put = put};
