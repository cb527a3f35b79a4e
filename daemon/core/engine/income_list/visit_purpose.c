/* visit_purpose.c - the reasons for which the income list sends somebody to a household. */
#include "base/text/number.h"
#include "core/engine/benefits/referrals.h"
#include "core/engine/income_list/visit_list.h"
#include "core/engine/state/frame/income.h"
#include <math.h>

enum { FALL_DAYS = 180 };

/* Returns the day with which today's income is compared: the latest of the last visit, FALL_DAYS
 * ago and the household's registration. Otherwise the first import would be news about everybody.
 */
static sw_day compared_day(const struct sw_engine *e, uint32_t household)
{
    struct sw_value value[SW_FIELDS_MAX];
    struct sw_cursor first = {.stream = SW_FACTS, .buffer = value};
    const sw_day visited = sw_last_visit(e, household);
    const sw_day day = visited > e->today - FALL_DAYS ? visited : e->today - FALL_DAYS;

    sw_history_open(sw_history_of(e, household), &first);
    return sw_history_next(&e->rules->schema->streams[SW_FACTS], &first) && first.day > day
               ? first.day
               : day;
}

static struct sw_str describe_fall(struct sw_engine *view, uint32_t household)
{
    const sw_day today = view->today;
    struct sw_frame f;
    const struct sw_income now = sw_income_left(view, household, &f);
    const double share = sw_figure(view, FIGURE_FALL, &f) / 100;
    struct sw_income then;
    char fall[SW_ABOUT_SIZE];

    if (!now.is_near)
        return SW_STR("");
    view->today = compared_day(view, household);
    then = sw_income_left(view, household, &f);
    view->today = today;
    if (!then.is_known)
        return sw_str(now.is_below ? "新登记了收入，减去刚性支出低于监测线" : "");
    /* Measure the fall against at least half the income line. Otherwise a few yuan would count as
     * a large fall for a family whose income was already near zero. */
    if ((double)(then.net - now.net) >= share * fmax((double)then.net, (double)now.line / 2))
        return sw_arena_printf(&view->arena, "收入减刚性支出明显下降，人均少了%s",
                               sw_fen_about((then.net - now.net) * 100, 0, fall));
    return SW_STR("");
}

/* Names the first gap that nobody has referred to an office. */
static struct sw_str describe_claim(struct sw_engine *view, uint32_t household)
{
    size_t n;
    const struct sw_claim *claims = sw_claims_of(view, household, NULL, &n);

    for (const struct sw_claim *c = claims; c < SW_ARRAY_END(claims, n); c++) {
        const struct sw_rule *r = &view->rules->rule[c->rule];

        if (c->status == CLAIM_GAP && sw_referral_of(view, c).state == REFERRAL_NONE)
            return sw_arena_printf(&view->arena, "%.*s：%s", SW_STR_ARG(r->label),
                                   r->kind == RULE_STANDING ? "未解决" : "可能符合，尚未享受");
    }
    return SW_STR("");
}

/* Names the first fact that a claim waits for and that a visitor may enter. */
static struct sw_str describe_missing(struct sw_engine *view, uint32_t household)
{
    size_t n;
    const struct sw_claim *claims = sw_claims_of(view, household, NULL, &n);

    for (const struct sw_claim *c = claims; c < SW_ARRAY_END(claims, n); c++) {
        struct sw_missing_list missing = {.n = 0};

        if (c->status == CLAIM_UNKNOWN)
            sw_claim_reason(view, c, &missing);
        for (const struct sw_missing *m = missing.at; m < SW_ARRAY_END(missing.at, missing.n);
             m++) {
            if (sw_missing_field(view, m) != NULL)
                return sw_arena_printf(&view->arena, "还要问清：%.*s", SW_STR_ARG(m->label));
        }
    }
    return SW_STR("");
}

/* Checks whether the household with the frame `f` may be suggested although nothing has changed. */
static bool is_worth_visit(const struct sw_engine *e, uint32_t household, struct sw_frame *f)
{
    const sw_day visited = sw_last_visit(e, household);

    return sw_figure(e, FIGURE_WORTH_VISIT, f) > 0 &&
           (visited == 0 || e->today - visited >= sw_figure(e, FIGURE_VISIT_DAYS, f));
}

struct sw_str sw_purpose_text(struct sw_engine *view, uint32_t household, enum sw_purpose purpose)
{
    struct sw_income income;
    struct sw_frame f;

    if (purpose == PURPOSE_FELL)
        return describe_fall(view, household);
    income = sw_income_left(view, household, &f);
    if (purpose == PURPOSE_NONE || !is_worth_visit(view, household, &f))
        return SW_STR("");
    if (purpose == PURPOSE_CLAIM)
        return describe_claim(view, household);
    if (purpose == PURPOSE_MISSING)
        return income.is_known ? describe_missing(view, household) : SW_STR("收入不详，请问清楚");
    return sw_str(income.is_below ? "收入减刚性支出低于监测线，系统里没有近期的走访记录" : "");
}
