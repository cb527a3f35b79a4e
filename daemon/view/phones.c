/* phones.c - the list of cadres whose phone is unreachable, with their open cases. */
#include "view/cells.h"

#define ROW(COLUMN)                                                                                \
    COLUMN("cadre", sw_cell_name(&r->cadre_id, cadre), "责任人", "CADRE")                          \
    COLUMN("name", sw_cell_name(&r->texts, r->cadre[cadre].name), "姓名", "NAME")                  \
    COLUMN("phone", sw_cell_text(masked), "手机号", "PHONE")                                       \
    COLUMN("since", sw_cell_time(e, p->since), "始于", "SINCE", SW_FORMAT_DAY, .order = 1)         \
    COLUMN("failures", sw_cell_int(p->failures), "失败次数", "FAILURES", SW_FORMAT_NUMBER)         \
    COLUMN("detail", sw_cell_text(sw_str(p->detail)), "最后的回执", "LAST REPORT", .order = 1)     \
    COLUMN("cases", open_cases(e, cadre), "个案", "CASES", .order = 1)

static const struct sw_column columns[] = {ROW(SW_COLUMN)};

static struct sw_cell open_cases(struct sw_engine *e, uint32_t cadre)
{
    struct sw_buf out = {0};
    struct sw_jw w = {.out = &out};

    sw_jw_array(&w);
    for (uint32_t i = 0; i < sw_open_count(e); i++) {
        const struct sw_case *c = sw_case_at(e, sw_open_index(e, i));

        if (c->owner == cadre || c->acting == cadre)
            sw_jw_int(&w, c->number);
    }
    sw_jw_end(&w);
    return sw_cell_made(e, &out);
}

static void put_phone(struct sw_engine *e, struct sw_jw *w, const struct sw_phone *p)
{
    const struct sw_registry *r = &e->registry;
    struct sw_str masked = sw_masked_phone(e, sw_registry_text(r, p->phone));

    for (uint32_t cadre = sw_number_cadre(e, p->phone); cadre != SW_NONE;
         cadre = r->cadre[cadre].next_same_phone)
        SW_PUT_ROW(w, columns, ROW);
}

static void put(struct sw_engine *e, struct sw_jw *w)
{
    for (uint32_t i = 0; i < sw_n_phones(e); i++) {
        if (sw_number_is_bad(e, sw_phone_get(e, i)))
            put_phone(e, w, sw_phone_get(e, i));
    }
}

const struct sw_county_list sw_list_phones = {columns, SW_COUNTOF(columns), .put = put};
