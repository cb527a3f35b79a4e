/* application_operations.c - operations on families' own applications for help, and the checks of
 * the public form. */
#include "api/access/limit.h"
#include "api/faults.h"
#include "api/output/qr.h"
#include "office/cases/applications/applications_internal.h"
#include "office/cases/cases_internal.h"
#include "service/config/config.h"
#include <shouwang/model/registry.h>

/* A flood never closes the form. As unconfirmed applications pile up, the daily allowances shrink
 * instead: first each network's, which still leaves enough for a family, and at last each
 * village's, because every application takes about 1 KiB of memory. */
enum { FLOOD = 5000, FLOOD_PER_NETWORK = 3, SEVERE_FLOOD = 50000, SEVERE_FLOOD_PER_VILLAGE = 24 };

/* ---- the public form ---------------------------------------------------------------------- */

const struct sw_arg sw_application_fields[] = {
    {"name", .is_required = true, .label = "户主姓名", .least = 2, .most = 20},
    {"text", .label = "情况", .most = 100},
    {"phone", .type = SW_ARG_MOBILE, .label = "手机号"},
    {0}};

/* Normalises a form, and returns its fault, or an empty text. */
static struct sw_str fault_of(struct sw_call *call, struct sw_application_form *form)
{
    const struct sw_engine *e = sw_call_engine(call);

    if (!sw_is_village(e, form->village))
        return sw_str(_("Please choose your village."));
    if (sw_enum_find(sw_hardship_kinds(e), form->kind) < 0)
        return sw_str(_("Please choose the kind of hardship."));
    return sw_fields_check(call, sw_application_fields,
                           (struct sw_str *[]){&form->name, &form->text, &form->phone});
}

/* Counts an application against the allowances of the caller's network. Without the client's
 * address there are none, because all families behind the proxy would share them. */
static bool take_network_allowance(struct sw_call *call)
{
    const struct sw_engine *e = sw_call_engine(call);
    const char *network;

    if (call->address.n == 0)
        return true;
    network = sw_limit_network(call);
    if (sw_unconfirmed_applications(e) >= FLOOD &&
        !sw_limit_take(call, sw_limit(call, FLOOD_PER_NETWORK, SW_DAY, "flood from %s", network)))
        return false;
    return sw_limit_take(
        call, sw_limit(call, sw_applications_per_network(e), SW_DAY, "applications %s", network));
}

static bool take_village_allowance(struct sw_call *call, struct sw_str village)
{
    const struct sw_engine *e = sw_call_engine(call);

    return sw_unconfirmed_applications(e) < SEVERE_FLOOD ||
           sw_limit_take(call, sw_limit(call, SEVERE_FLOOD_PER_VILLAGE, SW_DAY, "flood in %u",
                                        sw_registry_area(sw_engine_registry(e), village)));
}

enum sw_status sw_application_submit(struct sw_call *call, struct sw_application_form form,
                                     struct sw_str *answer)
{
    *answer = fault_of(call, &form);
    if (answer->n > 0)
        return SW_STATUS_INVALID;
    if (!take_network_allowance(call) || !take_village_allowance(call, form.village)) {
        *answer = sw_str(_("There are too many applications, so this one was not recorded. Try "
                           "another network, or ask a village cadre."));
        return SW_STATUS_TOO_MANY_REQUESTS;
    }
    *answer = sw_call_submit(call, SW_APPLICATION_ADD, sw_call_subject(call, "area", form.village),
                             SW_OBJECT(call, {"name", form.name}, {"kind", form.kind},
                                       {"text", form.text}, {"phone", form.phone},
                                       {"proxy", sw_str(form.is_proxy ? "yes" : "")}));
    return SW_STATUS_OK;
}

/* ---- the office --------------------------------------------------------------------------- */

#define NEWEST(FIELD, FIELD_IF)                                                                    \
    FIELD("newest_application", INTEGER, sw_last_application(sw_call_engine(call)),                \
          .description = "The highest number so far, for `application dismiss`.")

static enum sw_status application_list(struct sw_call *call)
{
    SW_PUT_FIELDS(sw_call_result(call), NEWEST);
    return sw_call_list(call);
}

static enum sw_status application_accept(struct sw_call *call)
{
    const struct sw_str household = sw_arg(call, "household");

    if (household.n > 0 && !sw_call_may(call, SW_PERMISSION_MANAGE, "household", household))
        return sw_call_fail(call, SW_STATUS_NOT_FOUND,
                            _("this household does not exist or is not yours"));
    if (sw_arg(call, "reason").n == 0)
        sw_arg_set(call, "reason", SW_STR("受理"));
    return sw_call_event_command(call);
}

enum sw_status sw_application_confirm_phone(struct sw_call *call, int64_t number, bool is_family,
                                            struct sw_str by)
{
    const struct sw_engine *e = sw_call_engine(call);
    struct sw_str as;

    if (sw_viewer_visibility(e, sw_call_viewer(call), sw_application_case(e, number), &as) !=
        SW_SEES_ALL)
        return sw_call_fail(call, SW_STATUS_NOT_FOUND,
                            _("this application has not been accepted, or is not yours"));
    sw_call_submit(call, SW_APPLICATION_CONFIRM,
                   sw_arena_printf(&call->arena, "application/%lld", (long long)number),
                   SW_OBJECT(call, {"by", by}, {"reason", SW_STR("入户核实")},
                             {"owner", sw_str(is_family ? "family" : "other")}));
    return SW_STATUS_OK;
}

static enum sw_status application_confirm(struct sw_call *call)
{
    return sw_application_confirm_phone(call, sw_arg_number(call, "application", 0),
                                        sw_str_is(sw_arg(call, "owner"), "family"),
                                        sw_arg(call, "by"));
}

static enum sw_status application_close(struct sw_call *call)
{
    if (!sw_arg_flag(call, "repeats"))
        sw_arg_set(call, "repeats", SW_STR(""));
    return sw_call_event_command(call);
}

/* ---- posters ------------------------------------------------------------------------------ */

#define POSTER(FIELD, FIELD_IF)                                                                    \
    FIELD("area", AREA, a, "地点", "PLACE")                                                        \
    FIELD("link", TEXT, link, "网址", "LINK")                                                      \
    FIELD_IF(sw_qr_svg_put(link.p, &svg), "svg", TEXT, sw_buf_view(&svg), NULL)

#define POSTERS(FIELD, FIELD_IF)                                                                   \
    FIELD_IF(pages->reply_to.n > 0, "reply_to", TEXT, pages->reply_to,                             \
             .description = "The number that takes calls for help by SMS.")

static enum sw_status put_posters(struct sw_call *call)
{
    const struct sw_pages_conf *pages = &sw_call_config(call)->pages;
    const struct sw_engine *e = sw_call_engine(call);

    SW_PUT_FIELDS(sw_call_result(call), POSTERS);
    for (uint32_t a = SW_NONE; (a = sw_next_village(e, sw_arg(call, "area"), a)) != SW_NONE;) {
        const struct sw_str link =
            sw_arena_printf(&call->arena, "%.*s/apply?village=%.*s", SW_STR_ARG(pages->address),
                            SW_STR_ARG(sw_area_code(sw_engine_registry(e), a)));
        struct sw_buf svg = {0};

        SW_CALL_ITEM(call, SW_SORT_KEY(a), POSTER);
        sw_buf_free(&svg);
    }
    return SW_STATUS_OK;
}

static enum sw_status application_posters(struct sw_call *call)
{
    const struct sw_engine *e = sw_call_engine(call);
    const struct sw_str area = sw_arg(call, "area");

    if (area.n > 0 && sw_registry_area(sw_engine_registry(e), area) == SW_NONE)
        return sw_call_fail(call, SW_STATUS_NOT_FOUND, _("there is no %.*s"), SW_STR_ARG(area));
    if (sw_applications_per_network(e) == 0 || sw_call_config(call)->pages.address.n == 0)
        return sw_call_fail(call, SW_STATUS_CONFLICT,
                            _("the form is not open; it needs applications: in messages.yaml, "
                              "pages: in the configuration, and a county that has gone live"));
    return sw_call_in_child(call, put_posters);
}

const struct sw_operation sw_application_operations[] = {
    {
        .name = "application list",
        .summary = N_("List families' own applications for help"),
        .details = N_("An application is unconfirmed until its phone's code is entered. The order "
                      "priority puts those first that match a registered household."),
        .example = "--state unconfirmed",
        .place = SW_RUNS_ON_ENGINE,
        .permission = SW_PERMISSION_MANAGE,
        .filters_by_area = true,
        .audit = "list/applications",
        .uses_county_term = true,
        .handler = application_list,
        .resource = &sw_application_resource,
        .result = SW_RESULT(NEWEST),
    },
    {
        .name = "application accept",
        .summary = N_("Accept an application, and order a visit"),
        .args = SW_ARGS(SW_ARG_APPLICATION,
                        {"household", "HOUSEHOLD", N_("by default the one that the name matches"),
                         .kind = "household"},
                        SW_ARG_BY(true), SW_ARG_REASON(false)),
        .example = "1 --household H100421 --by 王芳",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_MANAGE,
        .scope = "application",
        .uses_county_term = true,
        .handler = application_accept,
        .state_of = sw_application_state_of,
        .event = SW_APPLICATION_ACCEPT,
    },
    {
        .name = "application confirm",
        .summary = N_("Record whether the visit found the applicant's phone to be the family's"),
        .details = N_("Only the family's own phone gets the result and its reason."),
        .args = SW_ARGS(SW_ARG_APPLICATION,
                        {"owner", "OWNER", N_("whose phone it is"), .choices = "family|other",
                         .is_required = true},
                        SW_ARG_BY(true)),
        .example = "1 --owner family --by 王芳",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_WORKBENCH,
        .scope = "application",
        .refuses_tokens = true,
        .uses_county_term = true,
        .handler = application_confirm,
        .state_of = sw_application_phone_state_of,
    },
    {
        .name = "application close",
        .summary = N_("End an application with the office's own answer"),
        .details = N_("The household's cadre is notified. Its case, if it has one, goes on."),
        .args = SW_ARGS(SW_ARG_APPLICATION,
                        {"repeats", NULL,
                         N_("also the unconfirmed ones with the same village and name"),
                         .type = SW_ARG_FLAG},
                        SW_ARGS_SIGNED),
        .example = "1 --by 王芳 --reason 重复申报",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_MANAGE,
        .scope = "application",
        .uses_county_term = true,
        .handler = application_close,
        .state_of = sw_application_state_of,
        .event = SW_APPLICATION_CLOSE,
    },
    {
        .name = "application dismiss",
        .summary = N_("Set aside a flood of unconfirmed applications, without any message"),
        .details = N_("Those in the name of a registered household stay. The others can still be "
                      "accepted until they are 90 days old."),
        .args = SW_ARGS(SW_ARG_ID("area", "AREA", N_("only this area, by its full code")),
                        {"through", "NUMBER", N_("the last application to set aside"),
                         .type = SW_ARG_NUMBER, .is_required = true},
                        SW_ARGS_SIGNED),
        .example = "610999000000 --through 500 --by 王芳 --reason 恶意填报",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_MANAGE,
        .scope = "area",
        .uses_county_term = true,
        .handler = sw_call_event_command,
        .state_of = sw_applications_dismissed,
        .event = SW_APPLICATION_DISMISS,
    },
    {
        .name = "application posters",
        .summary = N_("List each village's link to the form, in JSON with its QR code"),
        .args = SW_ARGS({"area", "AREA", N_("only this area, by its full code"), .kind = "area"}),
        .example = "",
        .permission = SW_PERMISSION_WORKBENCH,
        .scope = "area",
        .uses_county_term = true,
        .handler = application_posters,
        .item = SW_RESULT(POSTER),
        .result = SW_RESULT(POSTERS),
    },
    {0},
};
