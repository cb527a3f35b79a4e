/* session.c - what the workbench needs to know before it draws any page. */
#include "core/engine/lifecycle/setup.h"
#include "core/engine/submissions/application_queries.h"
#include "core/engine/viewer/viewer_cases.h"
#include "core/result/fact.h"
#include "core/rules/settings.h"
#include "core/rules/term.h"
#include "office/admin/admin_internal.h"
#include "office/cases/cases.h"
#include "office/messages/messages.h"

static void put_permissions(const struct sw_result *out)
{
    for (size_t i = 0; sw_permission_names[i] != NULL; i++) {
        if ((out->viewer->permissions >> i & 1) != 0)
            SW_PUT(out, TEXT, sw_str(sw_permission_names[i]));
    }
}

#define PLACE(FIELD, FIELD_IF)                                                                     \
    FIELD("name", TEXT, sw_area_code(r, v->place[i].area), "代码", "CODE")                         \
    FIELD("label", TEXT, sw_area_name(r, v->place[i].area), "地区", "AREA")
static const struct sw_result_type place_type = {SW_FIELDS(PLACE)};

static void put_places(const struct sw_result *out)
{
    const struct sw_registry *r = &out->engine->registry;
    const struct sw_viewer *v = out->viewer;

    for (size_t i = 0; i < v->n_places; i++)
        SW_PUT_OBJECT(out, PLACE);
}

static void put_levels(const struct sw_result *out)
{
    for (size_t i = out->rules->n_levels; i > 0; i--)
        SW_PUT(out, LEVEL, out->rules->level[i].name);
}

static void put_choices(const struct sw_result *out, const struct sw_result_type *type)
{
    struct sw_str name;
    struct sw_str label;

    for (size_t i = 0; sw_result_choice_at(type, out->rules, i, &name, &label); i++)
        sw_result_enum(out, type, name);
}

static void put_rules(const struct sw_result *out)
{
    for (size_t i = 0; i < out->rules->n_rules; i++) {
        if (!out->rules->rule[i].task)
            SW_PUT(out, RULE, out->rules->rule[i].name);
    }
}

static void put_hardships(const struct sw_result *out)
{
    const struct sw_enum *kinds = sw_hardship_kinds(out->engine);

    for (size_t i = 0; kinds != NULL && i < kinds->n; i++)
        SW_PUT(out, OBJECT(sw_labelled_type), sw_enum_item_put(out, kinds, (int64_t)i));
}

static void put_unused(const struct sw_result *out, const struct sw_gateways *gateways)
{
    for (size_t i = 0; i < sw_gateways_count(gateways); i++) {
        const struct sw_str name = sw_gateway_name(sw_gateway_at(gateways, i));

        if (!sw_gateway_is_used(out->engine, gateways, name))
            SW_PUT(out, TEXT, name);
    }
}

#define SESSION(FIELD, FIELD_IF)                                                                   \
    FIELD("name", TEXT, v->name, "姓名", "NAME")                                                   \
    FIELD("title", TEXT, v->role, "岗位", "POST")                                                  \
    FIELD("csrf_token", TEXT, csrf_token, NULL)                                                    \
    FIELD("today", DATE, sw_zone_day(out->rules->schema->zone, v->now), "今天", "TODAY")           \
    FIELD("term", TEXT, sw_county_term(out->rules),                                                \
          .description = "The name for monitored households.")                                     \
    FIELD("is_in_setup", BOOLEAN, sw_engine_in_setup(out->engine), NULL)                           \
    FIELD_IF(live != SW_DAY_NEVER, "live_on", DATE, live, .description = "The day of go-live.")    \
    FIELD_IF(year != 0, "provisional_year", INTEGER, year,                                         \
             .description = "A year whose holidays have yet to be entered.")                       \
    FIELD("is_line_outdated", BOOLEAN, sw_line_is_outdated(out->rules, out->engine->today), NULL)  \
    FIELD_IF(gateways != NULL && (out->viewer->permissions & SW_PERMISSION_RESOLVE) != 0,          \
             "unused_gateways", LIST(TEXT), put_unused(out, gateways),                             \
             .description = "The configured gateways that get no messages.")                       \
    FIELD("permissions", LIST(TEXT), put_permissions(out), "权限", "PERMISSIONS")                  \
    FIELD("places", LIST(OBJECT(place_type)), put_places(out), "辖区", "AREAS")                    \
    FIELD("levels", LIST(LEVEL), put_levels(out), .description = "The highest comes first.")       \
    FIELD("stages", LIST(ENUM(sw_case_stage_type)), put_choices(out, &sw_case_stage_type), NULL)   \
    FIELD("roles", LIST(ROLE), put_choices(out, &sw_role_type), NULL)                              \
    FIELD("hardships", LIST(OBJECT(sw_labelled_type)), put_hardships(out), "困难类型",             \
          "HARDSHIPS")                                                                             \
    FIELD("rules", LIST(RULE), put_rules(out), .description = "Those that can cause a case.")
const struct sw_result_type sw_session_type = {SW_FIELDS(SESSION)};

void sw_session_put(const struct sw_result *out, struct sw_str csrf_token,
                    const struct sw_gateways *gateways)
{
    const struct sw_viewer *v = out->viewer;
    const sw_day live = sw_engine_live_since(out->engine);
    int year = sw_ruleset_missing_year(out->rules, out->engine->today);

    SW_PUT_FIELDS(out, SESSION);
}
