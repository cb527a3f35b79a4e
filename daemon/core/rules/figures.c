/* figures.c - compiles the macros and parameters that the engine reads by name. The formulas are in
 * the rule files. A folder need not have them, and then the pages show no such figure. */
#include "core/rules/rules_internal.h"

static const char *const sources[FIGURES] = {
    [FIGURE_COSTS] = "costs",
    [FIGURE_HEADS] = "heads",
    [FIGURE_INCOME] = "income_known",
    [FIGURE_LEFT] = "left",
    [FIGURE_NET] = "net_income",
    [FIGURE_NET_OWN] = "(math.greatest(0, income_known - transfers) - rigid) / heads",
    [FIGURE_TRANSFERS_IS] = "transfers_is",
    [FIGURE_SUPPORTED] = "supported ? 1 : 0",
    [FIGURE_LINE] = "p.income_line",
    [FIGURE_NEAR] = "p.income_line * p.income_near",
    [FIGURE_PLAN_DAYS] = "p.visit_monitored_days",
    [FIGURE_VISIT_DAYS] = "p.income_visit_days",
    [FIGURE_WEEK] = "p.income_week",
    [FIGURE_RIGID] = "rigid",
    [FIGURE_TRANSFERS] = "transfers",
    [FIGURE_FORMER] = "is_former ? 1 : 0",
    [FIGURE_NEEDS_HELP] = "still_needs_help ? 1 : 0",
    [FIGURE_FALL] = "p.income_fall",
    [FIGURE_WORTH_VISIT] = "worth_visit ? 1 : 0",
    [FIGURE_MORE_SHARE] = "p.more_share",
};

void sw_compile_figures(struct sw_ruleset *rs)
{
    struct sw_diag ignored = {0};

    for (size_t i = 0; i < FIGURES; i++) {
        enum sw_kind kind = i == FIGURE_TRANSFERS_IS ? SW_KSTRING : SW_KDOUBLE;

        rs->figure[i] = sw_lang_compile(rs->lang, (struct sw_text){.text = sw_str(sources[i])},
                                        sw_type_of(rs->lang, kind), &ignored);
        rs->uses_members |= sw_prog_reads_var(rs->figure[i], BANK_HOUSEHOLD, SLOT_MEMBERS);
    }
    sw_diag_free(&ignored);
}
