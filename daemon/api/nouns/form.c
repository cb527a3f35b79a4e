/* form.c - fills a paper form for a case. */
#include "api/forms/forms.h"
#include "workbench.h"
#include <shouwang/result/fact.h>
#include <shouwang/view/household.h>

/* Returns the form with this name or label, or records an error and returns NULL. */
static const struct sw_form *find_form(struct sw_call *call, struct sw_str name)
{
    for (const struct sw_form *form = sw_forms; form->label != NULL; form++) {
        if (sw_str_is(name, form->name) || sw_str_is(name, form->label))
            return form;
    }
    sw_call_fail(call, SW_STATUS_NOT_FOUND, _("there is no such form"));
    return NULL;
}

/* Writes the forms that are ready for the case of `page`. */
static void put_forms(const struct sw_result *out, const struct sw_json *page)
{
    for (const struct sw_form *form = sw_forms; form->label != NULL; form++) {
        if (sw_form_is_ready(form, page))
            SW_PUT(out, OBJECT(sw_labelled_type),
                   sw_labelled_put(out, sw_str(form->name), sw_str(form->label)));
    }
}

#define FILLED_FORM(FIELD, FIELD_IF)                                                               \
    FIELD("case", INTEGER, number, NULL)                                                           \
    FIELD("name", TEXT, sw_str(form->name), NULL)                                                  \
    FIELD("label", TEXT, sw_str(form->label), NULL)                                                \
    FIELD("page_count", INTEGER, form->pages,                                                      \
          .description = "The most A4 pages that it may take.")                                    \
    FIELD("is_public", BOOLEAN, form->is_public, NULL)                                             \
    FIELD("forms", LIST(OBJECT(sw_labelled_type)), put_forms(sw_call_result(call), page), NULL)    \
    FIELD("form_lines", LIST(OBJECT(sw_form_line_type)),                                           \
          sw_form_fill(call, form, sw_form_values(call, form, page)), NULL)

/* Sets *page to the document of sw_case_page_put(), and returns that function's status. A form thus
 * has the same permissions and audit record as the case's page. */
static enum sw_status read_page(struct sw_call *call, int64_t number, const struct sw_json **page)
{
    const struct sw_jw result = call->w;
    struct sw_buf text = {0};
    enum sw_status status;

    call->w = (struct sw_jw){.out = &text};
    sw_jw_object(&call->w);
    status = sw_case_page_put(call, number, true);
    sw_jw_end(&call->w);
    call->w = result;
    *page = sw_call_parse(call, sw_buf_move(&text, &call->arena));
    return status;
}

enum sw_status sw_case_form_put(struct sw_call *call, int64_t number, struct sw_str name)
{
    const struct sw_form *form = find_form(call, name);
    const struct sw_json *page;
    enum sw_status status = form == NULL ? SW_STATUS_NOT_FOUND : read_page(call, number, &page);
    struct sw_str household;

    if (status != SW_STATUS_OK)
        return status;
    if (!sw_form_is_ready(form, page))
        return sw_call_fail(call, SW_STATUS_CONFLICT,
                            _("the case has not reached the step of this form"));
    household = sw_json_text(sw_json_get(page, "household"), "id");
    call->is_responsible |=
        household.n > 0 && (sw_viewer_is_cadre_of(sw_call_engine(call), call->viewer, household) ||
                            sw_call_may(call, SW_PERMISSION_DETAILS, "household", household));
    SW_PUT_FIELDS(sw_call_result(call), FILLED_FORM);
    return SW_STATUS_OK;
}

static enum sw_status form_fill(struct sw_call *call)
{
    return sw_case_form_put(call, sw_arg_number(call, "case", 0), sw_arg(call, "name"));
}

static void print_form(const struct sw_json *result, FILE *out)
{
    for (const struct sw_json *line = sw_json_first(result, "form_lines"); line != NULL;
         line = line->next) {
        for (const struct sw_json *c = sw_json_first(line, "form_cells"); c != NULL; c = c->next)
            fprintf(out, "%.*s%s", SW_STR_ARG(sw_json_text(c, "text")),
                    c->next != NULL ? " | " : "\n");
    }
}

#define NAME                                                                                       \
    {                                                                                              \
        "name", "FORM",                                                                            \
            N_("application, check, review, notice, approval, exit_review, exit_notice, "          \
               "exit_approval or file"),                                                           \
            .is_required = true, .is_positional = true                                             \
    }

const struct sw_operation sw_form_operations[] = {
    {
        .name = "form fill",
        .summary = N_("Fill in a paper form for a case"),
        .details = N_("To print it on A4, open /form/CASE/FORM in a browser."),
        .args = SW_ARGS(SW_ARG_NUMERIC_ID("case", "CASE", N_("the number of the case")), NAME),
        .example = "100 check",
        .kind = SW_OP_DOCUMENT,
        .permission = SW_PERMISSION_WORKBENCH,
        .scope = "case",
        .audit = "case",
        .handler = form_fill,
        .result = SW_RESULT(FILLED_FORM),
        .render = print_form,
    },
    {0},
};
