/* households.c - the phone pages about households: the user's own, one of them with its visit form,
 * an informant's estimates of savings, and the form that reports a family. The
 * rules for all of these are in office/cases/household/visit.c. */
#include "office/benefits/benefits.h"
#include "office/cases/cases.h"
#include "office/register/register.h"
#include "request_internal.h"

enum { PER_PAGE = 30 };

/* Prepares the page that is sent once a form's events are committed. */
static void confirm(struct sw_request *r, struct sw_str back)
{
    sw_jw_member(&r->call->w, "says", SW_STR("县里已收到"));
    sw_jw_member(&r->call->w, "back", back);
    r->page = "phone/says.html";
}

/* ---- lists -------------------------------------------------------------------------------- */

static uint32_t count_households(struct sw_request *r, enum sw_household_set set)
{
    return sw_viewer_household_count(sw_call_engine(r->call), &r->viewer, set);
}

/* Writes the page of "households" that the fields `name` and `skip` select. */
static void put_households(struct sw_request *r, enum sw_household_set set)
{
    const struct sw_household_filter filter = {.set = set,
                                               .name = sw_field(r, "name"),
                                               .skip = (uint32_t)sw_number(sw_field(r, "skip")),
                                               .most = PER_PAGE};
    struct sw_call *call = r->call;
    struct sw_household_page page;

    sw_jw_list(&call->w, "households");
    page = sw_viewer_households(sw_call_result(call), &filter);
    sw_jw_end(&call->w);
    sw_jw_member_int(&call->w, "of", page.total);
    sw_jw_member_int(&call->w, "next", page.next);
    /* Do not echo a search text that may hold a pseudonym, because the response would show its
     * clear value. */
    sw_jw_member(&call->w, "wanted", sw_str_has(filter.name, "~") ? SW_STR("") : filter.name);
    sw_jw_list(&call->w, "savings_choices");
    sw_savings_choices_put(sw_call_result(call));
    sw_jw_end(&call->w);
    r->is_cacheable = true;
    sw_audit_view(call, SW_STR("list/households"));
    call->is_responsible = true;
}

enum sw_status sw_get_households(struct sw_request *r)
{
    bool is_informant = count_households(r, SW_HOUSEHOLDS_INFORMED) > 0;

    if (is_informant && count_households(r, SW_HOUSEHOLDS_OWN) == 0) {
        sw_show_tab(r, "households");
        return sw_get_savings(r);
    }
    put_households(r, SW_HOUSEHOLDS_OWN);
    sw_visit_sheet_put(r->call);
    sw_jw_flag(&r->call->w, "is_informant", is_informant);
    return sw_show_tab(r, "households");
}

enum sw_status sw_get_savings(struct sw_request *r)
{
    put_households(r, SW_HOUSEHOLDS_INFORMED);
    r->page = "phone/savings.html";
    return SW_STATUS_OK;
}

/* Handles POST /savings, whose fields are pairs of `household` and `savings`. */
enum sw_status sw_post_savings(struct sw_request *r)
{
    enum sw_status status = SW_STATUS_OK;
    struct sw_str rest = r->form;
    size_t n_chosen = 0;

    confirm(r, r->path);
    for (size_t i = 0; i < PER_PAGE && status == SW_STATUS_OK; i++) {
        struct sw_str id = sw_field_next(r, &rest, "household");
        struct sw_str savings = sw_field_next(r, &rest, "savings");

        if (savings.n == 0)
            continue;
        status = sw_household_estimate(r->call, id, savings);
        n_chosen++;
    }
    return n_chosen > 0 ? status : sw_call_fail(r->call, SW_STATUS_INVALID, "还没有选，至少估一户");
}

/* ---- one household ------------------------------------------------------------------------ */

enum sw_status sw_get_household(struct sw_request *r)
{
    r->page = "phone/household.html";
    r->is_cacheable = true;
    return sw_household_page_put(r->call, r->rest);
}

enum sw_status sw_get_household_events(struct sw_request *r)
{
    r->page = "phone/events.html";
    return sw_household_page_put(r->call, r->rest);
}

enum sw_status sw_post_benefits(struct sw_request *r)
{
    struct sw_call *call = r->call;
    const struct sw_str refused = sw_field(r, "refused");
    struct sw_typed_visit form = {.refer = sw_field(r, "benefit")};
    enum sw_status status = SW_STATUS_NOT_FOUND;

    /* An id that is a pseudonym would be masked in the path, which would then lead nowhere. */
    confirm(r, sw_str_has(r->path, "~") ? SW_STR("/households")
                                        : sw_arena_printf(&r->call->arena, "/h/%s", r->rest.p));
    if (!sw_offline_has_expired(call))
        status = sw_benefit_refer(call, r->rest, form.refer, sw_field(r, "member"), refused);
    if (status != SW_STATUS_NOT_FOUND || !call->offline.is_stored)
        return sw_receipt_add(call, status);
    if (refused.n > 0)
        form.note = sw_arena_printf(&call->arena, "未获批准：%s", refused.p);
    if (call->idempotency_key.n == 0)
        call->idempotency_key = sw_field(r, "opened"); /* a 4.0 page gave this form no id */
    return sw_offline_forward(
        call, sw_service_pseudonymise_household(call->api->service, r->rest, &call->arena), &form);
}

struct sw_str sw_answered_facts(struct sw_request *r)
{
    struct sw_buf facts = {0};
    struct sw_str rest = r->form;
    struct sw_str pair, name;

    sw_buf_printf(&facts, "facts=");
    for (const char *comma = ""; sw_str_split(&rest, '&', &pair);) {
        if (!sw_str_drop_front(&pair, "fact.") || !sw_str_split(&pair, '=', &name) || pair.n == 0)
            continue;
        sw_buf_printf(&facts, "%s%.*s=%.*s", comma, SW_STR_ARG(name), SW_STR_ARG(pair));
        comma = ",";
    }
    /* The text is still URL-encoded, so it is read like any other field. */
    rest = sw_buf_move(&facts, &r->call->arena);
    return sw_field_next(r, &rest, "facts");
}

/* Returns a field of the visit form as the argument of `household visit` would have it. */
static struct sw_str visit_field(void *request, const char *name)
{
    struct sw_request *r = request;
    struct sw_str rest = r->form;
    struct sw_buf all = {0};

    if (strcmp(name, "facts") == 0)
        return sw_answered_facts(r);
    if (strcmp(name, "refer") != 0)
        return sw_field(r, name);
    for (struct sw_str one; (one = sw_field_next(r, &rest, name)).n > 0;)
        sw_buf_printf(&all, "%s%s", all.n > 0 ? "," : "", one.p);
    return sw_buf_move(&all, &r->call->arena);
}

enum sw_status sw_post_household(struct sw_request *r)
{
    struct sw_typed_visit visit = sw_typed_visit_read(visit_field, r);

    visit.is_amendment = r->call->offline.is_stored && sw_field(r, "amends").n > 0;
    confirm(r, SW_STR("/my"));
    sw_visit_sheet_read(r->call, sw_field(r, "household"), sw_field(r, "shown"), &visit);
    return sw_receipt_add(
        r->call,
        sw_household_visit(r->call, r->rest.n > 0 ? r->rest : sw_field(r, "household"), visit));
}

/* ---- reports ------------------------------------------------------------------------------ */

enum sw_status sw_get_report(struct sw_request *r)
{
    sw_jw_list(&r->call->w, "villages");
    sw_viewer_villages(sw_call_result(r->call));
    sw_jw_end(&r->call->w);
    r->is_cacheable = true;
    return sw_show_tab(r, "report");
}

enum sw_status sw_post_report(struct sw_request *r)
{
    confirm(r, SW_STR("/my"));
    return sw_household_report(
        r->call,
        (struct sw_family_report){sw_field(r, "village"), sw_field(r, "name"), sw_field(r, "text"),
                                  sw_field(r, "phone"), sw_field(r, "household"),
                                  sw_field(r, "unlisted").n > 0});
}
