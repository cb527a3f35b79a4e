/* Tests tables as offices really send them. Each is either read as intended or rejected with a
 * reason. */
#include "model_help.h"
#include "office/tables/table_internal.h"
#include "table_help.h"

static const char schema_text[] =
    "schema: 1\n"
    "timezone: Asia/Shanghai\n"
    "enums: {kind: {inpatient: 住院}}\n"
    "household: {name: {type: string}}\n"
    "events:\n"
    "  bill: {feed: 医保局, scope: person, fields: {paid: {type: money}, "
    "total: {type: money, optional: true}}}\n";

static const char layout_text[] = "feed: 医保局\n"
                                  "event: bill\n"
                                  "subject: {person: [证件号码]}\n"
                                  "time: 日期\n"
                                  "key: [单号]\n"
                                  "fields:\n"
                                  "  paid: {header: 自付, unit: 元}\n"
                                  "  total: {header: 总额, unit: 千元}\n";

static struct sw_schema *schema;
static struct sw_layout *layout;

/* Writes the data of a table's first row to `out`, or the reason why it was rejected. */
static void first_row(struct sw_str text, struct sw_buf *out)
{
    struct sw_table *t;
    struct sw_err err;
    uint32_t line;

    sw_buf_clear(out);
    if (open_with(&t, layout, 0, text, &err) != SW_OK)
        sw_buf_cstr(out, err.text);
    else if (sw_table_next(t, &line, out) == SW_ROW_END)
        sw_buf_cstr(out, "no row");
    sw_buf_char(out, '\0');
    sw_table_close(t);
}

static void has_part(struct sw_str text, const char *part)
{
    struct sw_buf out = {0};

    first_row(text, &out);
    ok_named(strstr(out.p, part) != NULL, part);
    if (strstr(out.p, part) == NULL)
        printf("# %.*s\n# %s\n", SW_STR_ARG(text), out.p);
    sw_buf_free(&out);
}

/* ---- units -------------------------------------------------------------------------------- */

#define TITLES "证件号码,日期,自付,总额,单号\n"
#define ROW    "P1,2024-03-01,1.25,2,A1\n"

static void test_units(void)
{
    static const struct {
        const char *text, *part;
    } cases[] = {
        {TITLES ROW, "\"paid\":1.25,\"total\":2000}"},
        {"清单,,,,\n,,,单位：万元,\n" TITLES ROW, "\"paid\":12500,\"total\":20000}"},
        {"（金额单位:人民币万元）\n" TITLES ROW, "\"paid\":12500,"},
        {"清单（单位：千元）\n" TITLES ROW, "\"paid\":1250,\"total\":2000}"},
        {",,单位：,百元,\n" TITLES ROW, "\"paid\":125,\"total\":200}"},
        {"单位：亩、万元\n" TITLES ROW, "\"paid\":12500,"},
        {"单位：万元/户\n" TITLES ROW, "\"paid\":12500,"},
        {"单位：万\n" TITLES ROW, "\"paid\":12500,"},
        {"单位 ： 亿 元\n" TITLES ROW, "\"paid\":125000000,"},
        {"本表金额均以万元为单位\n" TITLES ROW, "\"paid\":12500,"},
        {"金额以千元计\n" TITLES ROW, "\"paid\":1250,"},
        {"填报单位：广元市医保局,,,单位：元\n" TITLES ROW, "\"paid\":1.25,\"total\":2}"},
        {"单位：三元区万元镇\n" TITLES ROW, "\"paid\":1.25,\"total\":2000}"},
        {"超过5万元的\n" TITLES ROW, "\"paid\":1.25,"},
        {"单位：元、万元\n" TITLES ROW, "two units"},
        {TITLES ROW "合计,,1.25,2,\n注：本表金额单位为万元。\n", "\"paid\":12500,"},
        {TITLES ROW "合计,,1.25元,2元,\n填表单位：医保局,,,元,\n", "\"paid\":1.25,\"total\":2}"},
        {"单位：元\n" TITLES ROW "单位：万元\n", "two units"},
        {"单位：万美元\n" TITLES ROW, "万美元"},
        {"证件号码,日期,自付（万元）,总额,单号\n" ROW, "\"paid\":12500,\"total\":2000}"},
        {"证件号码,日期,自付(单位：万元),总额/元,单号\n" ROW, "\"paid\":12500,\"total\":2}"},
        {"单位：万元\n证件号码,日期,自付(元),总额,单号\n" ROW, "\"paid\":1.25,\"total\":20000}"},
        {TITLES ",,(万元),元,\n" ROW, "\"paid\":12500,\"total\":2}"},
        {"单位：万元\n" TITLES "P1,2024-03-01,300元,2,A1\n", "\"paid\":300,\"total\":20000}"},
    };

    for (size_t i = 0; i < SW_COUNTOF(cases); i++)
        has_part(sw_str(cases[i].text), cases[i].part);
}

/* A rejected row that is corrected and imported again keeps its unit. */
static void test_units_of_refused(void)
{
    static const char *const tables[] = {"单位：万元\n" TITLES "P1,三月,1.25,2,A1\n",
                                         TITLES ",,万元,,\nP1,三月,1.25,2,A1\n"};

    for (size_t i = 0; i < SW_COUNTOF(tables); i++) {
        struct sw_refused_row refused = {.why = SW_STR("x")};
        struct sw_buf text = {0};
        struct sw_buf again = {0};
        struct sw_table *t;
        struct sw_err err;
        char *date;

        is_int(open_with(&t, layout, 0, sw_str(tables[i]), &err), SW_OK);
        is_int(sw_table_next(t, &refused.line, &text), SW_ROW_REFUSED);
        put_refused(t, &refused, 1, &again);
        sw_buf_char(&again, '\0');
        date = strstr(again.p, "三月");
        ok_named(date != NULL, "the refused row is there");
        memcpy(date, "450000", 6); /* an Excel serial date */
        memmove(date + 5, date + 6, strlen(date + 5));
        has_part(sw_str(again.p), "\"paid\":12500,");
        sw_table_close(t);
        sw_buf_free(&text);
        sw_buf_free(&again);
    }
}

/* ---- long numbers ------------------------------------------------------------------------- */

#define BILL(number) "P1,2024-03-01,1,," number "\n"

/* A spreadsheet error value is accepted neither as a number nor as text. */
static void test_errors(void)
{
    static const char *const errors[] = {"#REF!", "#VALUE!", "########", "#NAME?", "=?"};

    for (size_t i = 0; i < SW_COUNTOF(errors); i++) {
        struct sw_buf text = {0};

        sw_buf_printf(&text, TITLES "P1,2024-03-01,1,,%s\n", errors[i]);
        has_part(sw_buf_view(&text), "column 单号: the spreadsheet has an error here");
        sw_buf_free(&text);
    }
}

static void test_cut_numbers(void)
{
    static const struct {
        const char *text, *part;
    } cases[] = {
        /* a single number may end in zeros by chance */
        {TITLES BILL("202602030001234000"), "\"paid\":1}"},
        {TITLES BILL("202602030001234000") BILL("202602030001235000"), "column 单号: all long"},
        {TITLES BILL("\t202602030001234000") BILL("2026020300012350"), "\"paid\":1}"},
        {TITLES BILL("202602030001234000") BILL("202602030001235001"), "\"paid\":1}"},
        {TITLES BILL("2026000") BILL("2027000") BILL("2028000"), "\"paid\":1}"},
    };

    for (size_t i = 0; i < SW_COUNTOF(cases); i++)
        has_part(sw_str(cases[i].text), cases[i].part);
    has_part(SW_STR(TITLES "610999101.0,2024-03-01,1,,A1\n"), "\"subject\":\"person/610999101\"");
}

int main(void)
{
    struct sw_diag diag = {0};

    schema = load_small(schema_text);
    layout = sw_layout_parse(SW_STR("feeds/x.yaml"), sw_str(layout_text), schema, &diag);
    sw_diag_print(&diag, stdout);
    sw_diag_free(&diag);
    test_units();
    test_units_of_refused();
    test_errors();
    test_cut_numbers();
    sw_layout_free(layout);
    sw_schema_free(schema);
    return done_testing();
}
