/* references.c - the types by which a result refers to an area, a household or a person. */
#include "core/engine/state/accounts.h"
#include "core/engine/state/state.h"
#include "core/result/result.h"

#define AREA_REFERENCE(FIELD, FIELD_IF)                                                            \
    FIELD("full_name", TEXT, area.full_name.n > 0 ? area.full_name : area.name, "地点", "PLACE",   \
          "The name, for a village with that of its township in front.")                           \
    FIELD("name", TEXT, area.name, NULL)                                                           \
    FIELD("code", TEXT, area.code, "区划代码", "AREA CODE", .is_wide = true)

const struct sw_result_type sw_area_type = {"AreaReference", SW_FIELDS(AREA_REFERENCE)};

struct sw_area_reference sw_area_reference(struct sw_engine *view, uint32_t area)
{
    return (struct sw_area_reference){
        .code = sw_area_code(&view->registry, area),
        .name = sw_area_name(&view->registry, area),
        .full_name = sw_place_name(view, AREA_BIT | area, true),
    };
}

void sw_result_area(const struct sw_result *out, struct sw_area_reference area)
{
    SW_PUT_OBJECT(out, AREA_REFERENCE);
}

/* The id must come first, because api/output/reveal.c recognises it by that and does not mask it.
 */
#define HOUSEHOLD_REFERENCE(FIELD, FIELD_IF)                                                       \
    FIELD("id", TEXT, household.id, "户编号", "HOUSEHOLD")                                         \
    FIELD("name", TEXT, household.name, "户主", "NAME",                                            \
          "The words that identify the family within its village; empty if they are unknown.")     \
    FIELD_IF(household.tail.n > 0, "tail", TEXT, household.tail,                                   \
             .description = "The end of the id, as messages quote it.")

const struct sw_result_type sw_household_type = {"HouseholdReference",
                                                 SW_FIELDS(HOUSEHOLD_REFERENCE)};

struct sw_household_reference sw_household_reference(struct sw_engine *view, uint32_t household)
{
    return (struct sw_household_reference){
        .id = sw_household_id(view, household),
        .name = sw_family_name(view, household),
        .tail = sw_household_tail(view, household),
    };
}

void sw_result_household(const struct sw_result *out, struct sw_household_reference household)
{
    SW_PUT_OBJECT(out, HOUSEHOLD_REFERENCE);
}

#define CADRE_REFERENCE(FIELD, FIELD_IF)                                                           \
    FIELD("id", TEXT, cadre.id, NULL)                                                              \
    FIELD("name", TEXT, cadre.name.n > 0 ? cadre.name : cadre.id, "姓名", "NAME")

const struct sw_result_type sw_cadre_type = {"CadreReference", SW_FIELDS(CADRE_REFERENCE)};

struct sw_cadre_reference sw_cadre_reference(const struct sw_engine *view, uint32_t cadre)
{
    const struct sw_registry *r = &view->registry;

    return (struct sw_cadre_reference){
        .id = sw_intern_text(&r->cadre_id, cadre),
        .name = sw_registry_text(r, r->cadre[cadre].name),
    };
}

void sw_result_cadre(const struct sw_result *out, struct sw_cadre_reference cadre)
{
    SW_PUT_OBJECT(out, CADRE_REFERENCE);
}

void sw_result_account(const struct sw_result *out, struct sw_str account)
{
    struct sw_arena arena = {0};

    sw_jw_str(out->w, sw_account_label(out->engine, account, &arena));
    sw_arena_free(&arena);
}
