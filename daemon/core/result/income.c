/* income.c - the type of a household's income. */
#include "core/result/income.h"
#include "base/text/i18n.h"

static void income_cell(const struct sw_json *income, struct sw_buf *out)
{
    const struct sw_json *net = sw_json_get(income, "net_income");
    const struct sw_json *own = sw_json_get(income, "net_own_income");
    const struct sw_json *line = sw_json_get(income, "income_line");
    const struct sw_json *remark = sw_json_get(income, "remark");

    if (net != NULL)
        sw_buf_printf(out, _("%.*s yuan a head after unavoidable costs and before losses"),
                      SW_STR_ARG(net->text));
    else
        sw_buf_cstr(out, _("income per head unknown"));
    if (line != NULL)
        sw_buf_printf(out, _(", %sincome line %.*s%s"),
                      sw_json_is_true(income, "is_below_line") ? _("below the ") : "",
                      SW_STR_ARG(line->text),
                      sw_json_is_true(income, "is_line_example") ? _(" (an example)") : "");
    if (own != NULL)
        sw_buf_printf(out, _("; %.*s without transfers"), SW_STR_ARG(own->text));
    else if (net != NULL)
        sw_buf_cstr(out, _("; transfers unknown"));
    if (remark != NULL)
        sw_buf_printf(out, _(" (%.*s)"), SW_STR_ARG(remark->text));
}

const struct sw_result_type sw_income_type = {"Income", SW_FIELDS(SW_INCOME_FIELDS),
                                              .cell = income_cell};

void sw_result_income(const struct sw_result *out, uint32_t household)
{
    const struct sw_income income = sw_income_of(out->engine, household);

    SW_PUT_FIELDS(out, SW_INCOME_FIELDS);
}
