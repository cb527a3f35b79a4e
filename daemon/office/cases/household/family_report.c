/* family_report.c - a logged-in person's report that a family is in difficulty. */
#include "base/text/utf8.h"
#include "office/cases/cases.h"
#include "office/register/register.h"

enum { NAME_CHARACTERS = 20, REPORT_CHARACTERS = 40, PHONE_CHARACTERS = 20 };

/* Returns the name of the village with this code, or an empty text if it is not the caller's. */
static struct sw_str own_village(struct sw_call *call, struct sw_str code)
{
    struct sw_buf text = {0};
    struct sw_jw w = {.out = &text};
    struct sw_result out = *sw_call_result(call);
    const struct sw_json *village;

    out.w = &w;
    sw_jw_array(&w);
    sw_viewer_villages(&out);
    sw_jw_end(&w);
    village = sw_json_find(sw_call_parse(call, sw_buf_view(&text))->first, "code", code);
    sw_buf_free(&text);
    return village == NULL ? SW_STR("") : sw_json_text(village, "full_name");
}

enum sw_status sw_household_report(struct sw_call *call, struct sw_family_report r)
{
    struct sw_str village = own_village(call, r.village);
    struct sw_str id = SW_STR("");

    /* The county office places the late report of a person who no longer has the village. */
    if (village.n == 0 && call->offline.made_at != 0 &&
        sw_registry_area(sw_call_registry(call), r.village) != SW_NONE) {
        village = SW_STR("原来负责的村的");
        r.is_unlisted = true;
    }
    if (village.n == 0)
        return sw_call_fail(call, SW_STATUS_NOT_FOUND, _("choose one of your own villages"));
    if (r.name.n == 0 || r.text.n == 0 || sw_utf8_length(r.name) > NAME_CHARACTERS ||
        sw_utf8_length(r.text) > REPORT_CHARACTERS || sw_utf8_length(r.phone) > PHONE_CHARACTERS)
        return sw_call_fail(call, SW_STATUS_INVALID,
                            _("give the head's name, and the difficulty in at most %d characters"),
                            REPORT_CHARACTERS);
    if (!r.is_unlisted)
        id = sw_household_of_head(sw_call_engine(call), r.village, r.name);
    if (r.phone.n > 0)
        r.text = sw_arena_printf(&call->arena, "%s，电话%s", r.text.p, r.phone.p);
    if (id.n == 0)
        r.text =
            sw_arena_printf(&call->arena, "%.*s%s：%s", SW_STR_ARG(village), r.name.p, r.text.p);
    sw_call_submit(call, SW_LEAD_REPORT,
                   id.n > 0 ? sw_call_subject(call, "household", id)
                            : sw_call_subject(call, "area", r.village),
                   SW_OBJECT(call, {"by", call->viewer->id}, {"reason", r.text}));
    return SW_STATUS_OK;
}
