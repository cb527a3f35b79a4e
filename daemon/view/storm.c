/* storms.c - the list of storms, newest first: rules that raised far more alerts than usual. */
#include "view/cells.h"

/* Returns a JSON cell that shows what discarding a storm would do: for each level, highest first,
 * how many cases the storm holds, how many would be discarded and how many would stay held. Levels
 * without cases are left out. */
static struct sw_cell levels(struct sw_engine *e, const struct sw_storm_counts *counts)
{
    struct sw_buf json = {0};
    struct sw_jw w = {.out = &json};

    sw_jw_array(&w);
    for (size_t l = e->rules->n_levels + 1; l-- > 0;) {
        if (counts->held[l] == 0)
            continue;
        sw_jw_object(&w);
        sw_jw_member(&w, "level", e->rules->level[l].name);
        sw_jw_member_int(&w, "held", counts->held[l]);
        sw_jw_member_int(&w, "discard", counts->held[l] - counts->spared[l]);
        sw_jw_member_int(&w, "stay", counts->spared[l]);
        sw_jw_end(&w);
    }
    sw_jw_end(&w);
    return sw_cell_made(e, &json);
}

#define ROW(COLUMN)                                                                                \
    COLUMN("storm", sw_cell_int(i + 1), "激增号", "STORM", SW_FORMAT_NUMBER)                       \
    COLUMN("state", sw_cell_text(sw_str(sw_storm_states[s->state])), "状态", "STATE",              \
           SW_FORMAT_WORD)                                                                         \
    COLUMN("rule", sw_cell_name(texts, s->rule), NULL)                                             \
    COLUMN("label", sw_cell_text(sw_storm_label(e, s)), "规则", "RULE")                            \
    COLUMN("held", sw_cell_int(is_held ? s->left : s->held), "扣住", "HELD", SW_FORMAT_NUMBER)     \
    COLUMN("red", sw_cell_int(is_held ? counts.held[e->rules->n_levels] : s->red), "红色", "RED",  \
           SW_FORMAT_NUMBER)                                                                       \
    COLUMN("discarded", sw_cell_int(s->discarded), "已作废", "DISCARDED", SW_FORMAT_COUNT)         \
    COLUMN("levels", SW_CELL_IF(is_held, levels(e, &counts)), NULL)                                \
    COLUMN("usual", sw_cell_int(s->usual), "平常", "USUAL", SW_FORMAT_NUMBER)                      \
    COLUMN("bound", sw_cell_int(s->bound), NULL)                                                   \
    COLUMN("at", sw_cell_time(e, s->at), "始于", "SINCE", SW_FORMAT_MINUTE)                        \
    COLUMN("review", SW_CELL_IF(is_held, sw_cell_time(e, sw_storm_next_review(e, s))),             \
           "下次提醒、放出红色", "NEXT REVIEW", SW_FORMAT_MINUTE, .is_rare = true)                 \
    COLUMN("ended", SW_CELL_IF(s->ended != 0, sw_cell_time(e, s->ended)), NULL)                    \
    COLUMN("by", sw_cell_name(texts, s->by), "操作人", "BY")                                       \
    COLUMN("reason", sw_cell_name(texts, s->reason), "原因", "REASON")

static const struct sw_column columns[] = {ROW(SW_COLUMN)};

static void put(struct sw_engine *e, struct sw_jw *w)
{
    const struct sw_intern *texts = &e->registry.texts;

    for (uint32_t i = sw_n_storms(e); i-- > 0;) {
        const struct sw_storm *s = sw_storm_get(e, i);
        bool is_held = s->state == STORM_HELD;
        struct sw_storm_counts counts = {.held = {0}};

        if (sw_is_backlog(e, s))
            continue;
        if (is_held)
            counts = sw_storm_count(e, i);
        SW_PUT_ROW(w, columns, ROW);
    }
}

const struct sw_county_list sw_list_storms = {columns, SW_COUNTOF(columns), .put = put};
