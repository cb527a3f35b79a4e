/* silences.c - the list of silences, newest first, and the preview of a new silence. */
#include "view/cells.h"
#include <shouwang/base/i18n.h>

#define ROW(COLUMN)                                                                                \
    COLUMN("silence", sw_cell_int(i + 1), "静默号", "SILENCE", SW_FORMAT_NUMBER)                   \
    COLUMN("state", sw_cell_text(state), "状态", "STATE", SW_FORMAT_WORD)                          \
    COLUMN("rule", sw_cell_name(&r->texts, s->rule), "规则", "RULE")                               \
    COLUMN("area", sw_cell_text(s->area == SW_NONE ? SW_STR("") : sw_area_code(r, s->area)), NULL) \
    COLUMN("place", sw_cell_text(s->area == SW_NONE ? SW_STR("") : sw_area_name(r, s->area)),      \
           "地点", "PLACE")                                                                        \
    COLUMN("household", sw_cell_name(&r->household_id, s->household), "户", "HOUSEHOLD")           \
    COLUMN("level", sw_cell_text(e->rules->level[s->level].name), "到哪级", "UP TO",               \
           SW_FORMAT_WORD)                                                                         \
    COLUMN("until", sw_cell_day(e, s->until), "至", "UNTIL")                                       \
    COLUMN("by", sw_cell_name(&r->texts, s->by), "操作人", "BY", .order = 1)                       \
    COLUMN("reason", sw_cell_name(&r->texts, s->reason), "原因", "REASON", .order = 1)             \
    COLUMN("ended_by", sw_cell_name(&r->texts, s->ended_by), NULL)                                 \
    COLUMN("silenced", sw_cell_int(s->silenced), "静默了", "SILENCED", SW_FORMAT_NUMBER)

static const struct sw_column columns[] = {ROW(SW_COLUMN)};

static void put(struct sw_engine *e, struct sw_jw *w)
{
    const struct sw_registry *r = &e->registry;

    for (uint32_t i = sw_n_silences(e); i-- > 0;) {
        const struct sw_silence *s = sw_silence_get(e, i);
        struct sw_str state = s->ended != 0         ? SW_STR("ended")
                              : e->today > s->until ? SW_STR("expired")
                                                    : SW_STR("active");

        SW_PUT_ROW(w, columns, ROW);
    }
}

const struct sw_county_list sw_list_silences = {columns, SW_COUNTOF(columns), .put = put};

/* ---- the preview -------------------------------------------------------------------------- */

#define COVERED(COLUMN)                                                                            \
    COLUMN("household", sw_cell_name(&r->household_id, h), "户", "HOUSEHOLD")                      \
    COLUMN("place", sw_cell_text(place == SW_NONE ? SW_STR("") : sw_area_name(r, place)), "地点",  \
           "PLACE")                                                                                \
    COLUMN("score", sw_cell_real(sw_score(e, h)), "分数", "SCORE", SW_FORMAT_NUMBER)               \
    COLUMN("level", sw_cell_text(e->rules->level[level].name), "等级", "LEVEL", SW_FORMAT_WORD)    \
    COLUMN("silenced", sw_cell_bool(level <= sw_silence_level(e, s, rule)), "静默了", "SILENCED",  \
           .formatter = format_silenced)

static void format_silenced(const struct sw_json *row, struct sw_buf *out)
{
    sw_buf_cstr(out, sw_json_is_true(row, "silenced") ? _("yes") : _("no: above"));
}

const struct sw_column sw_silence_preview_columns[SW_SILENCE_PREVIEW_COLUMNS] = {
    COVERED(SW_COLUMN)};

static void put_preview(const struct sw_engine *e, const struct sw_silence *s, uint32_t rule,
                        struct sw_jw *w)
{
    enum { SHOWN = 200 };
    const struct sw_registry *r = &e->registry;
    uint32_t n = 0;

    sw_jw_list(w, "list");
    for (uint32_t h = 0; h < sw_household_count(e); h++) {
        uint32_t place = sw_place_of(e, h);
        uint8_t level = sw_subject_of(e, h)->level;

        if (sw_silence_matches(e, s, rule, h) && n++ < SHOWN)
            SW_PUT_ROW(w, sw_silence_preview_columns, COVERED);
    }
    sw_jw_end(w);
    sw_jw_member_int(w, "households", n);
    sw_jw_member_int(w, "of", sw_silence_population(e, rule));
}

bool sw_silence_preview(const struct sw_engine *e, const struct sw_json *data, struct sw_jw *w)
{
    struct sw_silence s;
    uint32_t rule;
    struct sw_err err = {.text = ""};
    enum sw_refusal why = sw_silence_read(e, data, &s, &rule, &err);

    if (why == SW_ACCEPTED) {
        why = sw_silence_check(e, &s, rule, &err);
        sw_jw_member(w, "level", e->rules->level[sw_silence_level(e, &s, rule)].name);
        put_preview(e, &s, rule, w);
    }
    sw_jw_member(w, "refused", sw_str(why == SW_ACCEPTED ? "" : err.text));
    return why == SW_ACCEPTED;
}
