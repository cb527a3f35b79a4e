/* phones.c - cadres whom messages do not reach: for whoever asks, and for the county on Mondays. */
#include "engine/lists/cells.h"

enum { NAMES_TOLD = 3 };

#define ROW(COLUMN)                                                                                \
    COLUMN("cadre", sw_cell_name(&r->cadre_id, cadre), "责任人", "CADRE")                          \
    COLUMN("name", sw_cell_name(&r->texts, r->cadre[cadre].name), "姓名", "NAME")                  \
    COLUMN("phone", sw_cell_text(masked), "手机号", "PHONE")                                       \
    COLUMN("since", sw_cell_time(e, p->since), "始于", "SINCE", SW_FORMAT_DAY, .behind = 1)        \
    COLUMN("failures", sw_cell_int(p->failures), "失败次数", "FAILURES", SW_FORMAT_NUMBER)         \
    COLUMN("word", sw_cell_text(sw_str(p->word)), "最后的回执", "LAST WORD", .behind = 1)          \
    COLUMN("cases", open_cases(e, cadre), "个案", "CASES", .behind = 1)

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
    for (uint32_t i = 0; i < e->phones.n; i++) {
        if (sw_number_is_bad(e, &e->phones.at[i]))
            put_phone(e, w, &e->phones.at[i]);
    }
}

SW_COUNTY_LIST(phones, .path = "/api/v1/phones", .verb = "phones bad",
               .chinese = "手机号送不到消息的责任人，和他们在办的个案",
               .english = "cadres whose phone no message reaches, and their open cases");

/* ---- the county's list -------------------------------------------------------------------- */

/* "王干部、李干部、赵干部等" */
static struct sw_str names(struct sw_engine *e)
{
    struct sw_buf out = {0};
    uint32_t n = 0;

    for (uint32_t i = 0; i < e->phones.n; i++) {
        uint32_t cadre = sw_number_cadre(e, e->phones.at[i].phone);

        if (!sw_number_is_bad(e, &e->phones.at[i]) || n++ >= NAMES_TOLD)
            continue;
        sw_buf_printf(&out, "%s%.*s", n == 1 ? "" : "、",
                      SW_STR_ARG(sw_registry_text(&e->registry, e->registry.cadre[cadre].name)));
    }
    if (n > NAMES_TOLD)
        sw_buf_cstr(&out, "等");
    return sw_buf_move(&out, &e->arena);
}

static struct sw_str text_of(struct sw_engine *e, uint32_t count, struct sw_str whose)
{
    const struct sw_pair pairs[] = {{"count", sw_arena_printf(&e->arena, "%u", count)},
                                    {"names", whose}};

    return sw_fill(e, e->rules->wording.text[TEXT_PHONES_BAD], pairs, SW_COUNTOF(pairs));
}

static struct sw_str event_text(struct sw_engine *e, uint32_t count)
{
    struct sw_webhook hook;
    struct sw_jw *w = sw_webhook_begin(e, &hook, "phones.bad");

    sw_jw_member_int(w, "count", count);
    sw_jw_member(w, "text", text_of(e, count, SW_STR("名单请登录查看")));
    return sw_webhook_end(e, &hook);
}

sw_time sw_phones_wanted(const struct sw_engine *e, uint32_t index)
{
    (void)index;
    return e->phones_at;
}

/* As long as some number fails it is looked at every week: a few more, and it is bad. */
void sw_phones_fire(struct sw_engine *e, uint32_t index)
{
    uint32_t bad = 0;
    bool any = sw_dead_tell(e);

    (void)index;
    for (uint32_t i = 0; i < e->phones.n; i++) {
        bad += sw_number_is_bad(e, &e->phones.at[i]);
        any = any || e->phones.at[i].failures > 0;
    }
    e->phones_at = SW_TIME_NEVER;
    if (any)
        sw_phones_plan(e);
    if (bad == 0)
        return;
    sw_notify_county(e, NOTICE_PHONES, text_of(e, bad, names(e)), event_text(e, bad));
}
