/* papers.c - figures, the month's report, proofs and explanations: the very ones that the tool
 * prints, for it is the tool that makes them (child.c). What a page says is checked here, and
 * reaches it as the value of an option or behind its kind, never as an option. */
#include "request.h"
#include <shouwang/report/figures.h>

#define TOOL(r, ...) sw_ask_tool(r, (const char *const[]){__VA_ARGS__, NULL})

/* NULL, which ends the tool's words, when there is no value. */
static const char *option(struct sw_request *r, const char *name, struct sw_str value)
{
    return value.n == 0 ? NULL : sw_arena_printf(&r->arena, "--%s=%.*s", name, SW_STR_ARG(value)).p;
}

/* The tool knows a place by how the codes in it begin: of 12 digits a county's has six zeros at its
 * end, a township's three (GB/T 10114). */
static const char *area_option(struct sw_request *r)
{
    struct sw_str code = sw_field(r, "area");

    while ((code.n == 12 || code.n == 9) && sw_str_is(sw_str_sub(code, code.n - 3, 3), "000"))
        code.n -= 3;
    return option(r, "area", code);
}

static bool is_month(struct sw_request *r, struct sw_str text)
{
    sw_day day;

    return sw_date_parse(sw_arena_printf(&r->arena, "%s-01", text.p), &day);
}

int sw_get_figures(struct sw_request *r)
{
    enum sw_figures_by by = 0;

    while (by < SW_FIGURES_BYS && !sw_str_is(sw_field(r, "by"), sw_figures_by_name(by)))
        by++;
    if (by == SW_FIGURES_BYS || !sw_may(r, SW_CAN_DESK, "area", sw_field(r, "area")))
        return sw_say_nothing_there(r);
    if (!is_month(r, sw_field(r, "from")))
        return sw_say(r, 422, "月份要写成 2026-11 这样。");
    return TOOL(r, "figures", "--json", option(r, "by", sw_field(r, "by")),
                option(r, "from", sw_field(r, "from")), area_option(r));
}

int sw_get_report(struct sw_request *r)
{
    if (!sw_may(r, SW_CAN_DESK, "area", sw_field(r, "area")))
        return sw_say_nothing_there(r);
    if (!is_month(r, sw_field(r, "month")))
        return sw_say(r, 422, "月份要写成 2026-11 这样。");
    return TOOL(r, "report", "--csv", sw_field(r, "month").p, area_option(r));
}

/* Its subject, and that they looked; NULL: it is none of their desk. */
static const char *look_at_case(struct sw_request *r, struct sw_str number)
{
    struct sw_str subject = sw_arena_printf(&r->arena, "case/%lld", (long long)sw_number(number));
    struct sw_case_row row;

    if (!sw_engine_case(sw_engine_of(r), sw_number(number), &row) ||
        !sw_may(r, SW_CAN_DESK, "case", number))
        return NULL;
    sw_trace_look(r, subject);
    return subject.p;
}

int sw_get_proof(struct sw_request *r)
{
    const char *subject = look_at_case(r, r->rest);

    return subject == NULL ? sw_say_nothing_there(r) : TOOL(r, "case", "proof", subject);
}

int sw_get_why(struct sw_request *r)
{
    const char *subject = look_at_case(r, sw_field(r, "case"));
    struct sw_str at = sw_field(r, "at");
    sw_day day;

    if (subject == NULL)
        return sw_say_nothing_there(r);
    if (at.n > 0 && !sw_date_parse(at, &day))
        return sw_say(r, 422, "日期要写成 2026-11-21 这样。");
    return TOOL(r, "explain", subject, option(r, "at", at));
}

int sw_get_rejected(struct sw_request *r)
{
    sw_trace(r, "viewed", SW_STR("export/rejected"), NULL);
    return TOOL(r, "rejected", "list", "--csv", "--limit=5000",
                option(r, "feed", sw_field(r, "feed")));
}
