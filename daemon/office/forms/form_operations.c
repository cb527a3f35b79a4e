/* form_operations.c - fills paper forms, for one case or as a print job for several. */
#include "api/access/audit.h"
#include "base/crypto/crypt.h"
#include "core/result/fact.h"
#include "office/cases/cases.h"
#include "office/forms/forms.h"
#include "office/forms/job.h"
#include "office/register/register.h"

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

#define EARLIER_FORM(FIELD, FIELD_IF) FIELD("day", DATE, day, .description = "Pass it as `as_of`.")
static const struct sw_result_type earlier_type = {"EarlierForm", SW_FIELDS(EARLIER_FORM)};

/* Writes the days on which the form had a step that a later one has replaced. */
static void put_earlier(struct sw_call *call, const struct sw_form *form,
                        const struct sw_json *page)
{
    const struct sw_str newest = sw_form_day(form, page);
    struct sw_str seen = SW_STR("");

    for (const struct sw_json *s = sw_json_first(page, "timeline"); s != NULL; s = s->next) {
        const struct sw_str text = sw_str_sub(sw_json_text(s, "at"), 0, strlen("2026-03-09"));
        sw_day day;

        if (sw_json_get(s, "family") == NULL || sw_str_eq(text, seen) || sw_str_eq(text, newest))
            continue;
        seen = text;
        if (sw_str_eq(sw_form_day(form, sw_form_page_on(&call->arena, page, text)), text) &&
            sw_date_parse(text, &day))
            SW_PUT_OBJECT(sw_call_result(call), EARLIER_FORM);
    }
}

#define FORM(FIELD, FIELD_IF)                                                                      \
    FIELD("name", TEXT, sw_str(form->name), NULL)                                                  \
    FIELD("label", TEXT, sw_str(form->label), NULL)                                                \
    FIELD("page_count", INTEGER, form->pages,                                                      \
          .description = "The most A4 pages that it may take.")                                    \
    FIELD("is_public", BOOLEAN, form->is_public, NULL)                                             \
    FIELD("form_lines", LIST(OBJECT(sw_form_line_type)),                                           \
          sw_form_fill(sw_call_result(call), &call->arena, form, values), NULL)

#define FILLED_FORM(FIELD, FIELD_IF)                                                               \
    FIELD("case", INTEGER, number, NULL)                                                           \
    FIELD("forms", LIST(OBJECT(sw_labelled_type)), put_forms(sw_call_result(call), page), NULL)    \
    FIELD_IF(as_of.n > 0, "as_of", TEXT, as_of, NULL)                                              \
    FIELD("earlier_forms", LIST(OBJECT(earlier_type)), put_earlier(call, form, page), NULL)        \
    FORM(FIELD, FIELD_IF)

/* Sets *page to the document of sw_case_page_put(), and returns that function's status. A form thus
 * has the same permissions and audit record as the case's page. */
static enum sw_status read_page(struct sw_call *call, int64_t number, const struct sw_json **page)
{
    const struct sw_jw result = call->w;
    struct sw_json *parsed = NULL;
    struct sw_buf text = {0};
    enum sw_status status;
    struct sw_str household;

    call->w = (struct sw_jw){.out = &text};
    sw_jw_object(&call->w);
    status = sw_case_page_put(call, number, true);
    sw_jw_end(&call->w);
    call->w = result;
    if (sw_json_parse(&call->arena, sw_buf_move(&text, &call->arena), &parsed, NULL) == SW_OK &&
        status == SW_STATUS_OK)
        sw_form_add_records(call, parsed);
    *page = parsed;
    household = sw_json_text(sw_json_get(*page, "household"), "id");
    call->is_responsible |=
        household.n > 0 && (sw_viewer_is_cadre_of(sw_call_engine(call), call->viewer, household) ||
                            sw_call_may(call, SW_PERMISSION_DETAILS, "household", household));
    return status;
}

enum sw_status sw_case_form_put(struct sw_call *call, int64_t number, struct sw_str name,
                                struct sw_str as_of)
{
    const struct sw_form *form = find_form(call, name);
    const struct sw_json *page;
    enum sw_status status = form == NULL ? SW_STATUS_NOT_FOUND : read_page(call, number, &page);
    const struct sw_json *then, *values;
    sw_day day;

    if (status != SW_STATUS_OK)
        return status;
    if (as_of.n > 0 && !sw_date_parse(as_of, &day))
        return sw_call_fail(call, SW_STATUS_NOT_FOUND, _("there is no such form"));
    then = as_of.n > 0 ? sw_form_page_on(&call->arena, page, as_of) : page;
    if (as_of.n > 0 && sw_form_day(form, then).n == 0)
        return sw_call_fail(call, SW_STATUS_CONFLICT, _("no step up to that day has this form"));
    if (!sw_form_is_ready(form, then))
        return sw_call_fail(call, SW_STATUS_CONFLICT,
                            _("the case has not reached the step of this form"));
    sw_audit_print(call, number, sw_str(form->label));
    values = sw_form_values(sw_call_result(call), &call->arena, form, then);
    SW_PUT_FIELDS(sw_call_result(call), FILLED_FORM);
    return SW_STATUS_OK;
}

static enum sw_status form_fill(struct sw_call *call)
{
    return sw_case_form_put(call, sw_arg_number(call, "case", 0), sw_arg(call, "name"),
                            sw_arg(call, "as_of"));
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

/* ---- form print --------------------------------------------------------------------------- */

enum { USUAL_SAMPLE = 10, SEEDS = 1000000 };

struct sheet {
    const struct sw_form *form;
    int64_t number;
    struct sw_json *values; /* NULL if the form is not ready */
    struct sheet *next;
};

/* Returns the forms that the call names, as bits by their index, or 0 after recording an error. */
static unsigned int chosen_forms(struct sw_call *call)
{
    struct sw_str rest = sw_arg(call, "forms");
    unsigned int chosen = 0;
    struct sw_str name;

    if (sw_str_is(rest, "all"))
        return ~0U;
    while (sw_str_split(&rest, ',', &name)) {
        const struct sw_form *form = find_form(call, name);

        if (form == NULL)
            return 0;
        chosen |= 1U << (form - sw_forms);
    }
    return chosen;
}

/* Appends a case's form to the list *link, unless its family can join a notice that is there. */
static void add_sheet(struct sw_call *call, struct sheet **link, const struct sw_form *form,
                      const struct sw_json *page)
{
    struct sw_json *values = sw_form_is_ready(form, page)
                                 ? sw_form_values(sw_call_result(call), &call->arena, form, page)
                                 : NULL;

    for (; *link != NULL; link = &(*link)->next) {
        if (form->is_public && (*link)->form == form && (*link)->values != NULL && values != NULL &&
            sw_form_join((*link)->values, values))
            return;
    }
    *link = SW_ARENA_NEW(&call->arena, struct sheet);
    **link = (struct sheet){form, sw_json_int(page, "case"), values, NULL};
}

/* Appends the chosen forms of a case, and records the print of those that are ready. */
static void add_sheets(struct sw_call *call, struct sheet **sheets, unsigned int chosen,
                       const struct sw_json *page)
{
    struct sw_buf labels = {0};

    for (size_t k = 0; sw_forms[k].label != NULL; k++) {
        if ((chosen >> k & 1) == 0)
            continue;
        add_sheet(call, sheets, &sw_forms[k], page);
        if (sw_form_is_ready(&sw_forms[k], page))
            sw_buf_printf(&labels, "%s%s", labels.n > 0 ? "、" : "", sw_forms[k].label);
    }
    if (labels.n > 0)
        sw_audit_print(call, sw_json_int(page, "case"), sw_buf_move(&labels, &call->arena));
}

static void put_numbers(const struct sw_result *out, const struct sw_json *values)
{
    for (; values != NULL; values = values->next)
        SW_PUT(out, INTEGER, sw_json_int(values, "number"));
}

#define SHEET(FIELD, FIELD_IF)                                                                     \
    FIELD("case_numbers", LIST(INTEGER), put_numbers(sw_call_result(call), values), NULL)          \
    FORM(FIELD, FIELD_IF)

static const struct sw_result_type sheet_type = {"FormSheet", SW_FIELDS(SHEET)};

static void put_sheets(struct sw_call *call, const struct sheet *s)
{
    for (; s != NULL; s = s->next) {
        const struct sw_form *form = s->form;
        const struct sw_json *values = s->values;

        if (values != NULL)
            SW_PUT_OBJECT(sw_call_result(call), SHEET);
    }
}

#define SKIPPED(FIELD, FIELD_IF)                                                                   \
    FIELD("case", INTEGER, s->number, NULL)                                                        \
    FIELD("name", TEXT, sw_str(s->form->name), NULL)

static const struct sw_result_type skipped_type = {"SkippedForm", SW_FIELDS(SKIPPED)};

static void put_skipped(const struct sw_result *out, const struct sheet *s)
{
    for (; s != NULL; s = s->next) {
        if (s->values == NULL)
            SW_PUT_OBJECT(out, SKIPPED);
    }
}

static void put_remaining(struct sw_call *call, const struct sw_print_job *job)
{
    struct sw_buf list = {0};

    for (size_t i = job->n_filled; i < job->n; i++) {
        SW_PUT(sw_call_result(call), INTEGER, job->cases[i].number);
        sw_buf_printf(&list, "%s%u", list.n > 0 ? "," : "", job->cases[i].number);
    }
    if (list.n > 0)
        sw_call_note(call, _("more cases remain; continue with --cases %s"), list.p);
    sw_buf_free(&list);
}

#define JOB(FIELD, FIELD_IF)                                                                       \
    FIELD_IF(job.seed >= 0, "seed", INTEGER, job.seed, NULL)                                       \
    FIELD("form_sheets", LIST(OBJECT(sheet_type)), put_sheets(call, sheets), NULL)                 \
    FIELD("skipped_forms", LIST(OBJECT(skipped_type)), put_skipped(sw_call_result(call), sheets),  \
          .description = "Their step was not reached, or no longer holds.")                        \
    FIELD("remaining_cases", LIST(INTEGER), put_remaining(call, &job),                             \
          .description = "Pass these as `cases` to get the rest of the job.")

/* Sets *job from the call's arguments, or records an error and returns its status. */
static enum sw_status plan_job(struct sw_call *call, struct sw_print_job *job)
{
    struct sw_print_request request = {.engine = sw_call_engine(call),
                                       .viewer = sw_call_viewer(call),
                                       .cases = sw_arg(call, "cases"),
                                       .area = sw_arg(call, "area"),
                                       .sample_size = sw_arg_number(call, "sample", USUAL_SAMPLE)};
    struct sw_err err;
    uint32_t dice;

    if (request.cases.n > 0 &&
        sw_arg(call, "sample").n + request.area.n + sw_arg(call, "seed").n > 0)
        return sw_call_fail(call, SW_STATUS_BAD_ARGUMENTS, _("either name cases or draw a sample"));
    sw_random(&dice, sizeof(dice));
    request.seed = sw_arg_number(call, "seed", dice % SEEDS);
    return sw_print_job_plan(&request, job, &err) == SW_OK ? SW_STATUS_OK
                                                           : sw_call_error(call, &err);
}

static enum sw_status form_print(struct sw_call *call)
{
    const unsigned int chosen = chosen_forms(call);
    struct sheet *sheets = NULL;
    bool is_responsible = true;
    struct sw_print_job job = {.n = 0};
    enum sw_status status = chosen == 0 ? SW_STATUS_NOT_FOUND : plan_job(call, &job);

    if (status != SW_STATUS_OK)
        return status;
    for (size_t i = 0; i < job.n_filled; i++) {
        const struct sw_json *page;

        status = read_page(call, job.cases[i].number, &page);
        if (status != SW_STATUS_OK)
            return status;
        is_responsible &= call->is_responsible;
        add_sheets(call, &sheets, chosen, page);
    }
    call->is_responsible = is_responsible; /* names are revealed for the whole result at once */
    if (job.seed >= 0)
        sw_call_note(call, _("drawn with --seed %lld"), (long long)job.seed);
    SW_PUT_FIELDS(sw_call_result(call), JOB);
    return SW_STATUS_OK;
}

static void print_sheets(const struct sw_json *result, FILE *out)
{
    for (const struct sw_json *s = sw_json_first(result, "form_sheets"); s != NULL; s = s->next) {
        print_form(s, out);
        fputc('\n', out);
    }
}

#define NAME                                                                                       \
    {                                                                                              \
        "name", "FORM",                                                                            \
            N_("application, check, review, notice, approval, exit_review, exit_notice, "          \
               "exit_approval, card or file"),                                                     \
            .is_required = true, .is_positional = true                                             \
    }

const struct sw_operation sw_form_operations[] = {
    {
        .name = "form fill",
        .summary = N_("Fill in a paper form for a case"),
        .details = N_("To print it on A4, open /form/CASE/FORM in a browser."),
        .args = SW_ARGS(SW_ARG_NUMERIC_ID("case", "CASE", N_("the number of the case")), NAME,
                        {"as_of", "DATE", N_("the form as it was on this day, before later steps"),
                         .type = SW_ARG_DATE}),
        .example = "100 check",
        .kind = SW_OP_DOCUMENT,
        .permission = SW_PERMISSION_WORKBENCH,
        .scope = "case",
        .audit = "case",
        .handler = form_fill,
        .result = SW_RESULT(FILLED_FORM),
        .render = print_form,
    },
    {
        .name = "form print",
        .summary = N_("Fill in the forms of several cases, or of a random sample"),
        .details = N_("One call fills up to ten cases and names the rest. The case list in the "
                      "workbench prints all as one job."),
        .args = SW_ARGS(
            {"forms", "FORMS", N_("names as for `form fill`, joined by commas, or all"),
             .is_required = true, .is_positional = true},
            {"cases", "NUMBERS", .help = N_("up to 50 cases, joined by commas")},
            {"sample", "N", N_("how many visited cases to draw instead; by default 10"),
             .type = SW_ARG_NUMBER},
            {"area", "AREA", N_("draw only from this area"), .kind = "area"},
            {"seed", "NUMBER", N_("repeat the draw that had this seed"), .type = SW_ARG_NUMBER}),
        .example = "check,approval --cases 100",
        .kind = SW_OP_DOCUMENT,
        .permission = SW_PERMISSION_WORKBENCH,
        .scope = "area",
        .filters_by_area = true,
        .handler = form_print,
        .result = SW_RESULT(JOB),
        .render = print_sheets,
    },
    {0},
};
