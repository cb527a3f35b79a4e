/* explain.c - the operation `explain`, which evaluates the rules for one household or area. It
 * finds that subject by any number that a text or page prints for it. */
#include "core/explain/explain.h"
#include "api/api.h"
#include "api/ids.h"
#include "core/engine/cases/visits.h"
#include "core/engine/submissions/applications.h"
#include "office/cases/cases_internal.h"
#include "office/cases/explanation.h"

/* ---- finding the subject ------------------------------------------------------------------ */

enum { CANDIDATES_NAMED = 10 };

/* Each of these functions returns the id of the household or the code of the area that a number
 * refers to, or an empty string if there is none. */

static struct sw_str subject_of_case(const struct sw_engine *e, int64_t number)
{
    struct sw_case_row row;

    if (!sw_engine_case(e, number, &row))
        return SW_STR("");
    return row.household.n > 0 ? row.household : row.area;
}

static struct sw_str subject_of_application(const struct sw_engine *e, int64_t number)
{
    const struct sw_application *a = sw_application_find(e, number);
    const uint32_t household = a == NULL ? SW_NONE : sw_application_household(e, a);

    return household == SW_NONE ? SW_STR("") : sw_household_id(e, household);
}

static void note_case(void *number, const struct sw_queue_row *r)
{
    *(int64_t *)number = r->out.message.number;
}

static struct sw_str subject_of_message(struct sw_call *call, struct sw_str id)
{
    struct sw_query *q = sw_call_database(call);
    int64_t number = 0;
    struct sw_err err;

    return q != NULL && sw_query_message(q, id, note_case, &number, &err) == SW_OK
               ? subject_of_case(sw_call_engine(call), number)
               : SW_STR("");
}

/* Finds the household with this visit number, or else with this end of its id. Neither is unique in
 * the county, so this returns SW_EINVALID with the candidates if several fit. */
static enum sw_code find_by_short_number(struct sw_call *call, struct sw_str number, bool is_tail,
                                         struct sw_str *subject, struct sw_err *err)
{
    struct sw_engine *e = sw_call_result(call)->engine;
    struct sw_buf names = {0};
    struct sw_intern found = {.count = 0};
    enum sw_code rc = SW_OK;
    int64_t digits = 0;

    sw_str_int(number, &digits);
    for (uint32_t i = 0; i < sw_household_count(e); i++) {
        const struct sw_str id = sw_intern_text(&e->registry.household_id, i);
        const uint32_t n_before = found.count;
        uint32_t h;

        if (is_tail ? !sw_str_ends(id, number) : sw_visit_number_of(id) != digits)
            continue;
        h = sw_registry_household(&e->registry, id); /* the successor of a merged one */
        if (h == SW_NONE)
            continue;
        *subject = sw_household_id(e, h);
        sw_intern_add(&found, *subject);
        if (found.count > n_before && found.count <= CANDIDATES_NAMED)
            sw_buf_printf(&names, "%s%.*s (%.*s)", n_before == 0 ? "" : ", ", SW_STR_ARG(*subject),
                          SW_STR_ARG(sw_place_name(e, h, true)));
    }
    if (found.count > 1)
        rc = sw_fail(err, SW_EINVALID, _("%s may be any of %s; name one by its id"), number.p,
                     names.p);
    sw_buf_free(&names);
    sw_intern_free(&found);
    return rc;
}

static bool is_kind(struct sw_named_id named, const char *kind)
{
    return strcmp(named.kind, kind) == 0;
}

/* Finds the subject of a number that is no id of the register. Leaves *subject empty if there is
 * none. A number without a kind is a case, unless it begins with a zero, which no case does. */
static enum sw_code find_by_number(struct sw_call *call, struct sw_named_id named,
                                   struct sw_str *subject, struct sw_err *err)
{
    const struct sw_str id = sw_str(named.id);
    const bool may_be_case = is_kind(named, "") || is_kind(named, "case");
    int64_t number;

    *subject = SW_STR("");
    if (is_kind(named, "tail"))
        return find_by_short_number(call, id, true, subject, err);
    if (!sw_str_int(id, &number)) {
        if (is_kind(named, "") || is_kind(named, "message"))
            *subject = subject_of_message(call, id);
    } else if (is_kind(named, "application")) {
        *subject = subject_of_application(sw_call_engine(call), number);
    } else if (may_be_case && id.p[0] != '0') {
        *subject = subject_of_case(sw_call_engine(call), number);
    } else if (may_be_case && call->caller == SW_CALLER_LOCAL) {
        return find_by_short_number(call, id, id.n != VISIT_NUMBER_LENGTH, subject, err);
    }
    return SW_OK;
}

/* ---- the operation ------------------------------------------------------------------------ */

/* Returns the active rules, compiled again with the subexpressions that an explanation needs. The
 * result is cached until the rules change. Returns NULL if they do not compile. */
static struct sw_ruleset *explained_rules(struct sw_call *call)
{
    const struct sw_ruleset *active = sw_call_rules(call);
    struct sw_ruleset **cached = &call->api->calls->explained;

    if (*cached == NULL || strcmp(sw_ruleset_digest(*cached), sw_ruleset_digest(active)) != 0) {
        sw_ruleset_free(*cached);
        *cached = sw_ruleset_explained(active);
    }
    return *cached;
}

/* Appends to `out` the JSON that explains how the rules evaluate for the named subject. An id
 * without a kind is tried as a household, person or area first. */
static enum sw_code explain(struct sw_call *call, struct sw_named_id named, struct sw_buf *out,
                            struct sw_err *err)
{
    const struct sw_engine *e = sw_call_engine(call);
    struct sw_ruleset *rules = explained_rules(call);
    struct sw_explain_request ask = {
        .household =
            sw_service_pseudonymise_household(call->api->service, sw_str(named.id), &call->arena),
        .rule = sw_str(sw_call_rule(call, rules, sw_arg(call, "rule").p)),
        .is_summary = !sw_arg_flag(call, "all") && sw_arg(call, "rule").n == 0};
    enum sw_code rc;

    if (rules == NULL)
        return sw_fail(err, SW_EBAD, _("the active rules do not build a second time"));
    if (!sw_date_parse(sw_arg(call, "date"), &ask.day))
        ask.day = SW_DAY_NEVER;
    rc = sw_may_be_register_id(named)
             ? sw_engine_explain(e, rules, &ask, out, err)
             : sw_fail(err, SW_ENOTFOUND, _("there is no %.*s"),
                       SW_STR_ARG(sw_arena_printf(&call->arena, "%s/%s", named.kind, named.id)));
    if (rc != SW_ENOTFOUND)
        return rc;
    rc = find_by_number(call, named, &ask.household, err);
    if (rc != SW_OK)
        return rc;
    return ask.household.n == 0 ? SW_ENOTFOUND : sw_engine_explain(e, rules, &ask, out, err);
}

/* Handles `explain`, which runs only in the daemon. */
static enum sw_status call_explain(struct sw_call *call)
{
    struct sw_named_id named = {"case", sw_arg(call, "case").p};
    struct sw_buf text = {0};
    struct sw_json *result;
    struct sw_err err;
    enum sw_code rc;

    /* Only a local caller may name any household. Others must name a case, because staff may see
     * the details only of households that have one. */
    if (named.id == NULL && call->caller == SW_CALLER_LOCAL && sw_arg(call, "household").n > 0)
        named = sw_call_named(call, sw_arg(call, "household").p);
    if (named.id == NULL)
        return sw_call_fail(call, SW_STATUS_BAD_ARGUMENTS, "%s",
                            call->caller == SW_CALLER_LOCAL
                                ? _("name a household, person, case or area")
                                : _("the argument \"case\" is required"));
    rc = explain(call, named, &text, &err);
    if (rc == SW_OK)
        rc = sw_json_parse(&call->arena, sw_buf_move(&text, &call->arena), &result, &err);
    sw_buf_free(&text);
    if (rc != SW_OK)
        return sw_call_error(call, &err);
    sw_jw_members(&call->w, result);
    return SW_STATUS_OK;
}

const struct sw_operation sw_explain_operations[] = {
    {
        .name = "explain",
        .is_common = true,
        .summary = N_("Explain the level of a household or area"),
        .details = N_("Shows the level, the score, the rules that hold and their records. With "
                      "--all it also shows which rules nearly hold, which facts are missing, and "
                      "the benefits. A later --date shows what holds if no new event arrives."),
        .args = SW_ARGS(
            {"household", "ID",
             N_("a household, person, area, case, message or other printed number"),
             .is_positional = true},
            {"case", "CASE", N_("a case, instead of ID; people and tokens must use this"),
             SW_ARG_NUMBER, .kind = "case"},
            {"date", "DATE", N_("the day to explain; by default today"), .type = SW_ARG_DATE},
            {"rule", "RULE", .help = N_("only this rule, by its name or label")},
            {"all", NULL, N_("every rule and benefit, with each condition"), .type = SW_ARG_FLAG}),
        .example = "H100421",
        .kind = SW_OP_DOCUMENT,
        .permission = SW_PERMISSION_WORKBENCH,
        .scope = "case",
        .audit = "case",
        .uses_county_term = true,
        .handler = call_explain,
        .result = &sw_explanation_type,
        .render = sw_explanation_print,
    },
    {0},
};
