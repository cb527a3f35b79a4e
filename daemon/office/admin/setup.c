/* setup.c - describes a county that is being set up. */
#include "core/engine/lifecycle/setup.h"
#include "base/text/utf8.h"
#include "core/engine/cases/second_person/safeguards.h"
#include "core/engine/feeds/feeds.h"
#include "core/engine/state/signature.h"
#include "office/admin/admin_internal.h"

enum { AREAS_NAMED = 30 };

static bool has_officer(const struct sw_engine *e, uint32_t area)
{
    uint32_t at = e->registry.area[area].assignment;
    uint32_t team;

    while ((team = sw_assigned_next(&e->registry, e->today, &at)) != SW_NONE) {
        if (sw_is_usual(e, area, team) && e->registry.team[team].leader != SW_NONE)
            return true;
    }
    return false;
}

/* Checks whether a village has somebody in the role that the default route asks first, or needs
 * nobody because that route asks no village role. */
static bool has_informant(const struct sw_engine *e, uint32_t area)
{
    const struct sw_role_list *ask = &e->rules->routing.route[e->rules->routing.n_routes - 1].ask;
    struct sw_search s;

    if (ask->n == 0 || e->rules->routing.role[ask->role[0]].of != OF_VILLAGE)
        return true;
    for (s = sw_search_for(e, AREA_BIT | area, ask->role[0]); sw_search_next(e, &s);) {
        if (s.cadre != SW_NONE)
            return true;
    }
    return false;
}

/* The areas of one kind, and those among them that fail `is_staffed`. */
struct staffing {
    enum sw_subject_kind kind;
    bool (*is_staffed)(const struct sw_engine *e, uint32_t area);
    uint32_t all, lacking;
};

static void put_first_areas(const struct sw_result *out, struct staffing *s)
{
    for (uint32_t a = 0; a < sw_area_count(out->engine); a++) {
        if (sw_subject_kind(out->engine, AREA_BIT | a) != s->kind)
            continue;
        s->all++;
        if (!s->is_staffed(out->engine, a) && s->lacking++ < AREAS_NAMED)
            SW_PUT(out, AREA, a);
    }
}

#define UNSTAFFED(FIELD, FIELD_IF)                                                                 \
    FIELD("first_areas", LIST(AREA), put_first_areas(out, s), NULL)                                \
    FIELD("count", INTEGER, s->lacking, "个数", "COUNT")

static const struct sw_result_type unstaffed_type = {"UnstaffedAreas", SW_FIELDS(UNSTAFFED)};

static void put_unstaffed(const struct sw_result *out, struct staffing *s)
{
    SW_PUT_FIELDS(out, UNSTAFFED);
}

/* Checks whether a signature contains the first two characters of the county's name, as
 * 清岭乡村振兴 does for 清岭县. */
static bool names_county(struct sw_engine *e, struct sw_str signature, uint32_t county)
{
    struct sw_str name = sw_area_name(&e->registry, county);

    return sw_str_has(signature, sw_arena_str(&e->arena, sw_utf8_prefix(name, 2)).p);
}

#define CHECKS(FIELD, FIELD_IF)                                                                    \
    FIELD("is_in_setup", BOOLEAN, sw_engine_in_setup(e), "尚未启用", "GO-LIVE IS UNFINISHED")      \
    FIELD_IF(county < sw_area_count(e), "area", AREA, county, "县", "COUNTY")                      \
    FIELD("signature", TEXT, signature, "短信签名", "SIGNATURE")                                   \
    FIELD("is_county_named", BOOLEAN,                                                              \
          county < sw_area_count(e) && names_county(e, signature, county), "签名里有县名",         \
          "IT NAMES THE COUNTY")                                                                   \
    FIELD("without_officer", OBJECT(unstaffed_type), put_unstaffed(out, &townships),               \
          "没有专干的乡镇", "TOWNSHIPS WITHOUT AN OFFICER")                                        \
    FIELD("without_informant", OBJECT(unstaffed_type), put_unstaffed(out, &villages),              \
          "没有信息员的村", "VILLAGES WITHOUT AN INFORMANT")                                       \
    FIELD("without_approvers", OBJECT(unstaffed_type), put_unstaffed(out, &approvals),             \
          "审批的人不齐或兼任的村", "VILLAGES WITHOUT SEPARATE APPROVERS")                         \
    FIELD("township_count", INTEGER, townships.all, NULL)                                          \
    FIELD("village_count", INTEGER, villages.all, NULL)                                            \
    FIELD("household_count", INTEGER, counts.households, NULL)                                     \
    FIELD("cadre_count", INTEGER, counts.cadres, NULL)                                             \
    FIELD("matched_bill_count", INTEGER, bills.matched, "对上农户的结算", "BILLS WITH A FAMILY")   \
    FIELD("pending_bill_count", INTEGER, bills.pending, "没对上的结算", "BILLS WITHOUT ONE")       \
    FIELD("is_pending_full", BOOLEAN, bills.is_full,                                               \
          .description = "Further bills without a family are refused, and not counted.")           \
    FIELD_IF(year != 0, "provisional_year", INTEGER, year, "节假日未录入", "PROVISIONAL HOLIDAYS")

const struct sw_result_type sw_setup_type = {SW_FIELDS(CHECKS)};

void sw_setup_put(const struct sw_result *out)
{
    struct sw_engine *e = out->engine;
    struct staffing townships = {OF_TOWNSHIP, .is_staffed = has_officer};
    struct staffing villages = {OF_VILLAGE, .is_staffed = has_informant};
    struct staffing approvals = {OF_VILLAGE, .is_staffed = sw_has_separate_approvers};
    struct sw_str signature = sw_sms_signature(e, &e->arena);
    int year = e->today == SW_DAY_NEVER ? 0 : sw_ruleset_missing_year(e->rules, e->today);
    const struct sw_bill_counts bills = sw_count_bills(e);
    struct sw_engine_counts counts;
    uint32_t county = 0;

    while (county < sw_area_count(e) &&
           (e->registry.area[county].parent != SW_NONE || e->registry.area[county].is != county))
        county++;
    sw_engine_count(e, &counts);
    SW_PUT_FIELDS(out, CHECKS);
}
