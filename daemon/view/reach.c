/* reach.c - the list of all cadres, with the times of their last delivery and last reply. */
#include "view/cells.h"

#define WHEN(at) SW_CELL_IF(p != NULL && (at) > 0, sw_cell_time(e, at))
#define ROW(COLUMN)                                                                                \
    COLUMN("cadre", sw_cell_name(&r->cadre_id, i), "责任人", "CADRE")                              \
    COLUMN("name", sw_cell_name(&r->texts, r->cadre[i].name), "姓名", "NAME")                      \
    COLUMN("phone", sw_cell_text(sw_masked_phone(e, phone)), "手机号", "PHONE")                    \
    COLUMN("delivered", WHEN(p->delivered), "最近送达", "LAST DELIVERED", SW_FORMAT_MINUTE,        \
           .none = "-")                                                                            \
    COLUMN("answered", WHEN(p->answered), "最近回复", "LAST REPLY", SW_FORMAT_MINUTE, .none = "-") \
    COLUMN("failures", sw_cell_int(sw_phone_failures(e, i)), "失败次数", "FAILURES",               \
           SW_FORMAT_COUNT)

static const struct sw_column columns[] = {ROW(SW_COLUMN)};

static void put(struct sw_engine *e, struct sw_jw *w)
{
    const struct sw_registry *r = &e->registry;

    for (uint32_t i = 0; i < r->cadre_id.count; i++) {
        const struct sw_phone *p = sw_phone_find(e, r->cadre[i].phone);
        struct sw_str phone = sw_registry_text(r, r->cadre[i].phone);

        if (!r->cadre[i].is_retracted)
            SW_PUT_ROW(w, columns, ROW);
    }
}

const struct sw_county_list sw_list_reach = {columns, SW_COUNTOF(columns), .put = put};
