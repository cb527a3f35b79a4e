/* replies.c - the list of unhandled replies, which a person has to read, newest first. */
#include "view/cells.h"

#define ROW(COLUMN)                                                                                \
    COLUMN("reply", sw_cell_int(u->number), "短信号", "REPLY", SW_FORMAT_NUMBER)                   \
    COLUMN("at", sw_cell_time(e, u->at), "时间", "AT", SW_FORMAT_MINUTE)                           \
    COLUMN("why", sw_cell_text(sw_str(sw_unhandled_reason_names[u->why])), "为什么", "WHY",        \
           SW_FORMAT_WORD)                                                                         \
    COLUMN("name", sw_cell_text(name), "姓名", "NAME")                                             \
    COLUMN("phone", sw_cell_text(sw_str(u->phone)), "手机号", "PHONE")                             \
    COLUMN("text", sw_cell_text(sw_str(u->text)), "写了什么", "TEXT")

static const struct sw_column columns[] = {ROW(SW_COLUMN)};

static void put(struct sw_engine *e, struct sw_jw *w)
{
    const struct sw_registry *r = &e->registry;

    for (uint32_t i = sw_n_unhandled(e); i-- > 0;) {
        const struct sw_unhandled_reply *u = sw_unhandled_get(e, i);
        uint32_t cadre = sw_registry_phone(r, sw_str(u->phone));
        struct sw_str name =
            cadre == SW_NONE ? SW_STR("") : sw_registry_text(r, r->cadre[cadre].name);

        SW_PUT_ROW(w, columns, ROW);
    }
}

const struct sw_county_list sw_list_replies = {columns, SW_COUNTOF(columns), .put = put};
