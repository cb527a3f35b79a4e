/* lookup.c - finds areas and staff by name. */
#include "api/lookup.h"
#include "base/text/scan.h"
#include "core/engine/state/state.h"

static const struct sw_result_type kind_type = {
    "RegisterEntryKind", SW_CHOICES(SW_CHOICE("area", "地区"), SW_CHOICE("cadre", "干部"),
                                    SW_CHOICE("team", "队伍"), SW_CHOICE("household", "农户"))};

#define ENTRY(FIELD, FIELD_IF)                                                                     \
    FIELD("kind", ENUM(kind_type), sw_str(kind), "类别", "KIND")                                   \
    FIELD("id", TEXT, id, "编号", "ID")

const struct sw_result_type sw_register_entry_type = {"RegisterEntry", SW_FIELDS(ENTRY)};

static void put_entry(struct sw_jw *w, const char *kind, struct sw_str id)
{
    const struct sw_result out = {.w = w};

    SW_PUT_OBJECT(&out, ENTRY);
}

void sw_register_find(const struct sw_engine *e, struct sw_str name, struct sw_jw *w)
{
    const struct sw_registry *r = &e->registry;
    struct sw_str id = name, code = name;
    const bool is_code = sw_str_drop_front(&code, "area/");

    if (sw_str_drop_front(&id, "household/") && sw_registry_household(r, id) != SW_NONE)
        put_entry(w, "household", id);
    for (uint32_t i = 0; i < r->area_code.count; i++) {
        if (is_code ? sw_str_starts(sw_intern_text(&r->area_code, i), code)
                    : r->area[i].is == i && !r->area[i].is_part && sw_area_has_name(r, i, name))
            put_entry(w, "area", sw_area_code(r, i));
    }
    for (uint32_t i = 0; i < r->cadre_id.count; i++) {
        if (r->cadre[i].is_retracted)
            continue;
        if (sw_str_eq(sw_revealed(e, sw_registry_text(r, r->cadre[i].name)), name) ||
            sw_str_eq(sw_revealed(e, sw_registry_text(r, r->cadre[i].phone)), name))
            put_entry(w, "cadre", sw_intern_text(&r->cadre_id, i));
    }
    for (uint32_t i = 0; i < r->team_id.count; i++) {
        if (!r->team[i].is_retracted && sw_str_eq(sw_registry_text(r, r->team[i].name), name))
            put_entry(w, "team", sw_intern_text(&r->team_id, i));
    }
}
