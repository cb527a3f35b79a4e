/* dead.c - the list of dead letters, newest first: messages that no channel delivered and that
 * still matter. Their owner is the head of the county's team, who is reminded on Mondays. */
#include "view/cells.h"

#define ROW(COLUMN)                                                                                \
    COLUMN("id", sw_cell_text(sw_sent_name(&e->arena, u->id)), "消息", "MESSAGE")                  \
    COLUMN("made", sw_cell_time(e, u->made), "生成时间", "MADE", SW_FORMAT_MINUTE)                 \
    COLUMN("kind", sw_cell_name(sw_message_names(e), u->kind), "类型", "KIND", SW_FORMAT_WORD)     \
    COLUMN("gateway", sw_cell_name(sw_message_names(e), u->gateway), "网关", "GATEWAY")            \
    COLUMN("status", sw_cell_text(sw_str(sw_delivery_status_names[u->status])), "结果", "STATUS",  \
           SW_FORMAT_WORD)                                                                         \
    COLUMN("name", name_of(r, sw_number_cadre(e, s->phone)), "收件人", "TO")                       \
    COLUMN("phone", sw_cell_text(sw_masked_phone(e, sw_registry_text(r, s->phone))), "手机号",     \
           "PHONE")                                                                                \
    COLUMN("owner", sw_cell_name(&r->cadre_id, owner), NULL)                                       \
    COLUMN("owner_name", name_of(r, owner), "由谁处理", "OWNER")                                   \
    COLUMN("cases", cases_of(e, u->id), "个案", "CASES")

static const struct sw_column columns[] = {ROW(SW_COLUMN)};

static struct sw_cell name_of(const struct sw_registry *r, uint32_t cadre)
{
    return sw_cell_name(&r->texts, cadre == SW_NONE ? SW_NONE : r->cadre[cadre].name);
}

static struct sw_cell cases_of(struct sw_engine *e, int64_t id)
{
    struct sw_buf out = {0};
    struct sw_jw w = {.out = &out};
    const struct sw_sent *s;

    sw_jw_array(&w);
    for (uint32_t i = 0; (s = sw_sent_at(e, id, i)) != NULL && s->index != SW_NONE; i++)
        sw_jw_int(&w, sw_case_number(e, s->index));
    sw_jw_end(&w);
    return sw_cell_made(e, &out);
}

static void put(struct sw_engine *e, struct sw_jw *w)
{
    const struct sw_registry *r = &e->registry;

    for (uint32_t i = sw_n_unconfirmed(e); i-- > 0;) {
        const struct sw_unconfirmed *u = sw_unconfirmed_get(e, i);
        const struct sw_sent *s = sw_is_dead_letter(e, u) ? sw_sent_at(e, u->id, 0) : NULL;
        uint32_t owner = s == NULL ? SW_NONE : sw_county_cadre(e, s->index);

        if (s != NULL)
            SW_PUT_ROW(w, columns, ROW);
    }
}

const struct sw_county_list sw_list_dead = {columns, SW_COUNTOF(columns), .put = put};
