/* survey.c - the rounds of a survey, the households to visit, the progress and the miss rates. */
#include "core/engine/cases/monitoring/survey.h"
#include "base/share.h"
#include "base/strata.h"
#include "office/view/household.h"
#include "office/view/survey.h"
#include <math.h>
#include <stdlib.h>

enum { SEEN_PERCENT_LEAST = 80, SHOWN_PER_PAGE = 30, READ_PER_PAGE = 3000 };

/* ---- rounds ------------------------------------------------------------------------------- */

#define ROUND(FIELD, FIELD_IF)                                                                     \
    FIELD("round", TEXT, sw_round_id(out->engine, round), "批次", "ROUND")                         \
    FIELD("area", AREA, round->area, "地点", "PLACE")                                              \
    FIELD("started_on", DATE, round->day, "开始", "STARTED")                                       \
    FIELD("until", DATE, round->until, "截止", "UNTIL")                                            \
    FIELD("percent", INTEGER, round->percent, "抽样比例(%)", "SAMPLE %")                           \
    FIELD("is_cancelled", BOOLEAN, round->is_cancelled, "已取消", "CANCELLED")

static const struct sw_result_type round_type = {"SurveyRound", SW_FIELDS(ROUND)};

bool sw_round_is_visible(const struct sw_result *out, const struct sw_round *round)
{
    for (uint32_t area = 0; area < sw_area_count(out->engine); area++) {
        if (sw_area_within(&out->engine->registry, area, round->area) &&
            sw_reader_may(out, SW_PERMISSION_WORKBENCH, area))
            return true;
    }
    return false;
}

static void put_round(struct sw_listing *l, const void *item)
{
    const struct sw_result *out = &l->out;
    const struct sw_round *round = item;

    SW_PUT_FIELDS(out, ROUND);
}

static void each_round(struct sw_listing *l)
{
    struct sw_rounds rounds = sw_rounds_read(l->out.engine);

    for (uint32_t i = 0; i < rounds.all.n; i++) {
        if (sw_round_is_visible(&l->out, &rounds.all.at[i]))
            sw_listing_offer(l, &rounds.all.at[i]);
    }
    free(rounds.all.at);
}

static struct sw_sort_key newest_first(const struct sw_listing *l, const void *item)
{
    const struct sw_round *round = item;

    (void)l;
    return SW_SORT_KEY(-round->day, round->area, SW_STR(""));
}

const struct sw_resource sw_round_resource = {
    .type = &round_type,
    .put = put_round,
    .each = each_round,
    .item_size = sizeof(struct sw_round),
    SW_ORDERS({"newest", newest_first, .is_natural = false}),
};

/* ---- households --------------------------------------------------------------------------- */

/* A row does not show the stratum, which would bias the visitor. */
#define SURVEYED(FIELD, FIELD_IF)                                                                  \
    FIELD("area", AREA, sw_place_of(out->engine, one->household), "地点", "PLACE")                 \
    FIELD("household", HOUSEHOLD, one->household, "户编号", "HOUSEHOLD")                           \
    FIELD_IF(one->seen_on != 0, "visited_on", DATE, one->seen_on, "入户日期", "VISITED")           \
    FIELD_IF(one->seen_on != 0, "is_needy", BOOLEAN, one->is_needy, "确有困难", "NEEDY")           \
    FIELD_IF(one->unreached_on != 0, "unreached_on", DATE, one->unreached_on, "家里没人",          \
             "NOT AT HOME")

static const struct sw_result_type surveyed_type = {"SurveyedHousehold", SW_FIELDS(SURVEYED)};

static void put_surveyed(struct sw_listing *l, const void *item)
{
    const struct sw_result *out = &l->out;
    const struct sw_surveyed *one = item;

    SW_PUT_FIELDS(out, SURVEYED);
}

static void each_surveyed(struct sw_listing *l)
{
    struct sw_surveyed one;

    for (uint32_t h = 0; h < sw_household_count(l->out.engine); h++) {
        if (sw_surveyed_read(l->out.engine, l->context, h, &one) && one.was[FROZEN_DRAWN])
            sw_listing_offer(l, &one);
    }
}

static uint32_t area_of(const struct sw_listing *l, const void *item)
{
    return sw_place_of(l->out.engine, ((const struct sw_surveyed *)item)->household);
}

static bool is_finished(const struct sw_listing *l, const void *item)
{
    const struct sw_surveyed *one = item;

    return one->seen_on != 0 ||
           sw_household_has_ended(&l->out.engine->registry.household[one->household]);
}

static struct sw_sort_key by_village(const struct sw_listing *l, const void *item)
{
    return SW_SORT_KEY(area_of(l, item), ((const struct sw_surveyed *)item)->household, SW_STR(""));
}

const struct sw_resource sw_sample_resource = {
    .type = &surveyed_type,
    .put = put_surveyed,
    .each = each_surveyed,
    .item_size = sizeof(struct sw_surveyed),
    .area_of = area_of,
    .is_finished = is_finished,
    SW_ORDERS({"village", by_village, .is_natural = false}),
};

/* Returns an array that says for each area whether a round runs there. The caller frees it. */
static bool *surveyed_areas(const struct sw_engine *e)
{
    bool *is_surveyed = sw_calloc((size_t)sw_area_count(e) + 1, sizeof(*is_surveyed));
    struct sw_rounds rounds = sw_rounds_read(e);

    for (uint32_t i = 0; i < rounds.all.n; i++) {
        for (uint32_t a = 0; a < sw_area_count(e) && sw_round_runs(e, &rounds.all.at[i]); a++)
            is_surveyed[a] |= sw_area_within(&e->registry, a, rounds.all.at[i].area);
    }
    free(rounds.all.at);
    return is_surveyed;
}

void sw_own_sample_put(const struct sw_result *out, uint32_t from)
{
    const struct sw_engine *e = out->engine;
    uint8_t *own = sw_own_households(e, out->viewer);
    bool *is_surveyed = surveyed_areas(e);
    struct sw_surveyed sample[SHOWN_PER_PAGE];
    uint32_t n = 0, n_read = 0, next = 0;

    for (uint32_t h = from; h < sw_household_count(e) && next == 0; h++) {
        if (own[h] == 0 || sw_place_of(e, h) == SW_NONE || !is_surveyed[sw_place_of(e, h)])
            continue;
        if (n == SHOWN_PER_PAGE || ++n_read > READ_PER_PAGE)
            next = h;
        else if (sw_survey_awaits(e, h))
            sample[n++] = (struct sw_surveyed){.household = h};
    }
    free(is_surveyed);
    free(own);
    if (n_read == 0)
        return;
    sw_jw_key(out->w, "survey");
    sw_jw_object(out->w);
    sw_jw_list(out->w, "sample");
    for (const struct sw_surveyed *one = sample; one < SW_ARRAY_END(sample, n); one++)
        SW_PUT_OBJECT(out, SURVEYED);
    sw_jw_end(out->w);
    sw_jw_member_int(out->w, "next", next);
    sw_jw_end(out->w);
}

/* ---- the result --------------------------------------------------------------------------- */

enum { GROUPS = 7 };

static const struct sw_result_type group_type = {
    "SurveyGroup",
    SW_CHOICES(SW_CHOICE("all", "全部"), SW_CHOICE("registered", "脱贫户和监测对象"),
               SW_CHOICE("ordinary", "一般农户"), SW_CHOICE("income_known", "收入已知"),
               SW_CHOICE("income_unknown", "收入不详"), SW_CHOICE("elderly", "有老人"),
               SW_CHOICE("disabled", "有残疾人"))};

static const struct sw_result_type stratum_type = {
    "Stratum", SW_CHOICES(SW_CHOICE("warned", "有预警"), SW_CHOICE("at_risk", "重点户"),
                          SW_CHOICE("other", "其他农户"))};

struct progress {
    uint64_t households, drawn, seen;
};

/* The needy households that were found in a group. */
struct finds {
    uint64_t needy[STRATA];
    uint64_t missed, missed_listed, warned_unvisited;
};

/* The drawn households of an area. Each is visited, was not at home, or has not been tried. */
struct campaign {
    uint32_t due, seen, unreached, needy;
};

struct tally {
    struct campaign *areas; /* by index in the register */
    struct progress whole, stratum[STRATA];
    struct finds group[GROUPS];
    bool is_partial; /* some households are outside the viewer's areas */
};

static void count_progress(struct progress *p, const struct sw_surveyed *one)
{
    p->households++;
    p->drawn += one->was[FROZEN_DRAWN];
    p->seen += one->seen_on != 0;
}

/* Counts a drawn household in its village of today and in the areas above. If it has moved out of
 * the round's area, its new village is listed too. One that ended without a visit is not due. */
static void count_campaign(const struct sw_engine *e, struct tally *t, const struct sw_round *round,
                           const struct sw_surveyed *one)
{
    const struct sw_registry *r = &e->registry;
    const uint32_t place = sw_place_of(e, one->household);

    if (!one->was[FROZEN_DRAWN] ||
        (one->seen_on == 0 && sw_household_has_ended(&r->household[one->household])))
        return;
    for (uint32_t a = place;; a = r->area[a].parent) {
        const bool is_total = a == round->area || a == SW_NONE || sw_area_within(r, round->area, a);
        struct campaign *c = &t->areas[is_total ? round->area : a];

        c->due++;
        c->seen += one->seen_on != 0;
        c->unreached += one->unreached_on != 0;
        c->needy += one->is_needy;
        if (is_total)
            return;
    }
}

static void count_surveyed(struct tally *t, const struct sw_surveyed *one)
{
    const bool *was = one->was;
    const bool is_missed = one->stratum != STRATUM_WARNED;
    /* in the order of group_type */
    const bool is_member[GROUPS] = {true,
                                    was[FROZEN_REGISTERED],
                                    !was[FROZEN_REGISTERED],
                                    was[FROZEN_INCOME_KNOWN],
                                    !was[FROZEN_INCOME_KNOWN],
                                    was[FROZEN_ELDERLY],
                                    was[FROZEN_DISABLED]};

    count_progress(&t->whole, one);
    count_progress(&t->stratum[one->stratum], one);
    for (size_t g = 0; g < GROUPS; g++) {
        if (!one->is_needy || !is_member[g])
            continue;
        t->group[g].needy[one->stratum]++;
        t->group[g].missed += is_missed;
        t->group[g].missed_listed += is_missed && was[FROZEN_LISTED];
        t->group[g].warned_unvisited += !is_missed && !was[FROZEN_VISITED];
    }
}

static struct sw_miss_rate rate_of(const struct tally *t, const struct finds *f)
{
    struct sw_stratum strata[STRATA];

    for (size_t s = 0; s < STRATA; s++)
        strata[s] = (struct sw_stratum){t->stratum[s].households, t->stratum[s].seen, f->needy[s],
                                        s == STRATUM_WARNED ? 0 : f->needy[s]};
    return sw_miss_rate_of(strata, STRATA);
}

#define PROGRESS(FIELD, p)                                                                         \
    FIELD("household_count", INTEGER, (p).households, "户数", "HOUSEHOLDS")                        \
    FIELD("drawn_count", INTEGER, (p).drawn, "抽中", "DRAWN")                                      \
    FIELD("seen_count", INTEGER, (p).seen, "已入户", "SEEN")

#define STRATUM(FIELD, FIELD_IF)                                                                   \
    FIELD("stratum", CHOICE(stratum_type), s, "分层", "STRATUM")                                   \
    PROGRESS(FIELD, t->stratum[s])                                                                 \
    FIELD("needy_count", INTEGER, t->group[0].needy[s], "查到困难户", "NEEDY")

static const struct sw_result_type stratum_count_type = {"StratumCount", SW_FIELDS(STRATUM)};

static void put_strata(const struct sw_result *out, const struct tally *t)
{
    for (size_t s = 0; s < STRATA; s++)
        SW_PUT_OBJECT(out, STRATUM);
}

#define CAMPAIGN(FIELD, FIELD_IF)                                                                  \
    FIELD("area", AREA, area, "地点", "PLACE")                                                     \
    FIELD("depth", INTEGER, depth, .description = "0 for the round's whole area.")                 \
    FIELD("due_count", INTEGER, c->due, "应排查", "DUE")                                           \
    FIELD("seen_count", INTEGER, c->seen, "已入户", "SEEN")                                        \
    FIELD("unreached_count", INTEGER, c->unreached, "家里没人", "NOT AT HOME")                     \
    FIELD("untried_count", INTEGER, c->due - c->seen - c->unreached, "还没去", "NOT TRIED")        \
    FIELD("needy_count", INTEGER, c->needy, "查到困难户", "NEEDY")

static const struct sw_result_type campaign_type = {"SurveyProgress", SW_FIELDS(CAMPAIGN)};

/* Writes an area, and then each area below it that has households to visit. */
static void put_campaign(const struct sw_result *out, const struct tally *t, uint32_t area,
                         int depth)
{
    const struct sw_registry *r = &out->engine->registry;
    const struct campaign *c = &t->areas[area];

    SW_PUT_OBJECT(out, CAMPAIGN);
    for (uint32_t a = 0; a < r->area_code.count; a++) {
        const uint32_t parent = r->area[a].parent;

        if (t->areas[a].due > 0 && a != area &&
            (parent == area || (depth == 0 && (parent == SW_NONE || t->areas[parent].due == 0))))
            put_campaign(out, t, a, depth + 1);
    }
}

#define MISS_RATE(FIELD, FIELD_IF)                                                                 \
    FIELD("survey_group", CHOICE(group_type), g, "哪些户", "GROUP")                                \
    FIELD("needy_count", INTEGER, f->needy[STRATUM_WARNED] + f->missed, "查到困难户", "NEEDY")     \
    FIELD("missed_count", INTEGER, f->missed, "事先没有预警", "MISSED")                            \
    FIELD("missed_listed_count", INTEGER, f->missed_listed, "其中收入接近或低于监测线",            \
          "OF THEM LISTED", .is_wide = true)                                                       \
    FIELD("warned_unvisited_count", INTEGER, f->warned_unvisited, "有预警但没有入户核实",          \
          "WARNED, NOT VISITED", .is_wide = true)                                                  \
    FIELD_IF(rate.is_known, "percent", INTEGER, lround(100 * rate.share), "未预警比例(%)",         \
             "MISSED %", "Weighted by stratum, unlike the counts.")                                \
    FIELD_IF(rate.is_known, "low_percent", INTEGER, lround(floor(100 * rate.low)), "95%区间下限",  \
             "95% FROM")                                                                           \
    FIELD_IF(rate.is_known, "high_percent", INTEGER, lround(ceil(100 * rate.high)), "上限", "TO")  \
    FIELD("is_too_few", BOOLEAN, rate.effective < SW_SHARE_LEAST, "户数太少，不能下结论",          \
          "TOO FEW TO CONCLUDE")

static const struct sw_result_type miss_rate_type = {"MissRate", SW_FIELDS(MISS_RATE)};

static void put_miss_rates(const struct sw_result *out, const struct tally *t)
{
    for (size_t g = 0; g < GROUPS; g++) {
        const struct finds *f = &t->group[g];
        const struct sw_miss_rate rate = rate_of(t, f);

        SW_PUT_OBJECT(out, MISS_RATE);
    }
}

/* Checks each stratum, because the many visits of one could hide that another was left out. */
static bool is_incomplete(const struct tally *t)
{
    for (const struct progress *p = t->stratum; p < t->stratum + STRATA; p++) {
        if (100 * p->seen < SEEN_PERCENT_LEAST * p->drawn)
            return true;
    }
    return false;
}

#define SURVEY(FIELD, FIELD_IF)                                                                    \
    ROUND(FIELD, FIELD_IF)                                                                         \
    FIELD("is_partial", BOOLEAN, t.is_partial, "只算你负责的地方", "ONLY YOUR AREAS")              \
    PROGRESS(FIELD, t.whole)                                                                       \
    FIELD("is_incomplete", BOOLEAN, is_incomplete(&t), "有的层入户不到八成，结果可能有偏差",       \
          "A STRATUM UNDER 80% SEEN, MAY BE BIASED")                                               \
    FIELD("survey_progress", LIST(OBJECT(campaign_type)), put_campaign(out, &t, round->area, 0),   \
          "各地进度", "PROGRESS", .is_sheet = true)                                                \
    FIELD("strata", LIST(OBJECT(stratum_count_type)), put_strata(out, &t), "各层", "STRATA")       \
    FIELD("miss_rates", LIST(OBJECT(miss_rate_type)), put_miss_rates(out, &t), "未预警比例",       \
          "MISS RATES")

const struct sw_result_type sw_survey_type = {"Survey", SW_FIELDS(SURVEY)};

void sw_survey_put(const struct sw_result *out, const struct sw_round *round)
{
    struct tally t = {.areas = sw_calloc((size_t)sw_area_count(out->engine) + 1, sizeof(*t.areas))};
    struct sw_surveyed one;
    const bool sees_all = sw_reader_may(out, SW_PERMISSION_WORKBENCH, round->area);

    for (uint32_t h = 0; h < sw_household_count(out->engine); h++) {
        if (!sw_surveyed_read(out->engine, round, h, &one))
            continue;
        if (sees_all || sw_reader_may(out, SW_PERMISSION_WORKBENCH, sw_place_of(out->engine, h))) {
            count_surveyed(&t, &one);
            count_campaign(out->engine, &t, round, &one);
        } else {
            t.is_partial = true;
        }
    }
    SW_PUT_FIELDS(out, SURVEY);
    free(t.areas);
}
