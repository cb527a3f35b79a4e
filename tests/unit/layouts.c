/* Tests the shipped layouts on their samples, and what a layout can do beyond mapping one column to
 * one field: sums, skipped rows, refunds, households, staff, and the cells of workbooks. */
#include "../lib/tap.h"
#include "base/os/file.h"
#include "base/personal/name.h"
#include "office/tables/layout/matching.h"
#include "office/tables/refused.h"
#include "office/tables/rows/table.h"
#include "table_help.h"

#define A "610999195001010014"
#define B "610999194803120026"

static struct sw_schema *schema;
static struct sw_layouts layouts;
static struct sw_arena arena;

static struct sw_str file(const char *folder, struct sw_str name, const char *extension)
{
    struct sw_buf bytes = {0};
    struct sw_err err;

    if (sw_file_read(
            sw_arena_printf(&arena, "tests/data/%s/%.*s%s", folder, SW_STR_ARG(name), extension).p,
            1 << 20, &bytes, &err) != SW_OK)
        sw_buf_cstr(&bytes, err.text);
    return sw_buf_move(&bytes, &arena);
}

/* Appends an event's data, without what a staff list adds about its other rows. */
static void put_data(struct sw_json *data, struct sw_buf *out)
{
    for (struct sw_json *m = data->first; m != NULL; m = m->next) {
        if (m->next != NULL && sw_str_is(m->next->key, "listed"))
            m->next = NULL;
    }
    sw_jw_value(&(struct sw_jw){.out = out}, data);
}

/* Appends an event as "TYPE SUBJECT DAY DATA". A reversal shows the line of the bill that it
 * names instead of data. Otherwise it shows whether the table has a bill that it could reverse. */
static void put_event(struct sw_str text, uint32_t line, struct sw_str ids[100], struct sw_buf *out)
{
    struct sw_json *e = NULL;
    uint32_t bill = 0;

    if (sw_json_parse(&arena, sw_arena_str(&arena, text), &e, NULL) != SW_OK)
        return;
    ids[line % 100] = sw_json_text(e, "id");
    sw_buf_printf(out, "%.*s %.*s %.10s ", SW_STR_ARG(sw_json_text(e, "type")),
                  SW_STR_ARG(sw_json_text(e, "subject")),
                  sw_json_get(e, "time") == NULL ? "" : sw_json_text(e, "time").p);
    if (sw_json_get(e, "personarea") != NULL)
        sw_buf_printf(out, "(%.*s%.*s) ", SW_STR_ARG(sw_json_text(e, "personarea")),
                      SW_STR_ARG(sw_json_text(e, "personname")));
    while (bill < 100 && !(ids[bill].n > 0 && sw_str_eq(ids[bill], sw_json_text(e, "reverses"))))
        bill++;
    if (sw_json_is_true(e, "unlisted"))
        sw_buf_cstr(out, "ends");
    else if (sw_json_get(e, "data") != NULL)
        put_data(sw_json_get(e, "data"), out);
    else if (bill < 100 && !sw_str_eq(ids[bill], ids[line % 100]))
        sw_buf_printf(out, "reverses %u", bill);
    else
        sw_buf_cstr(out,
                    sw_json_is_true(e, "needsoriginal") ? "reverses earlier" : "reverses here");
}

/* Imports a file called `name`; `feed` may be NULL. Returns its description and one line per
 * result, or the error. If `rest` is not NULL, stores the table of refused rows there. */
static struct sw_str import_as(const char *name, const char *feed, struct sw_str bytes,
                               struct sw_str *rest)
{
    const struct sw_table_request request = {.schema = schema,
                                             .layouts = &layouts,
                                             .name = name,
                                             .feed = feed,
                                             .now = INT64_C(1797818400) * SW_SECOND};
    struct sw_refused_row refused[20];
    struct sw_str ids[100] = {{0}};
    struct sw_buf text = {0};
    struct sw_buf out = {0};
    struct sw_table *t;
    struct sw_err err;
    enum sw_row row;
    uint32_t line;
    size_t n = 0;

    if (sw_table_choose(&t, &request, bytes, &err) != SW_OK)
        return sw_arena_str(&arena, sw_str(err.text));
    while ((row = sw_table_next(t, &line, &text)) != SW_ROW_END) {
        sw_buf_printf(&out, "%u ", SW_LINE_SHEET(line) * 1000 + SW_LINE_ROW(line));
        if (row == SW_ROW_EVENT) {
            put_event(sw_buf_view(&text), SW_LINE_ROW(line), ids, &out);
        } else {
            sw_buf_printf(&out, "refused: %s", text.p);
            refused[n++] = (struct sw_refused_row){.line = line, .why = SW_STR("x")};
        }
        sw_buf_char(&out, '\n');
    }
    sw_table_describe(t, &out);
    if (rest != NULL) {
        struct sw_buf table = {0};

        put_refused(t, refused, n, &table);
        *rest = sw_buf_move(&table, &arena);
    }
    sw_table_close(t);
    sw_buf_free(&text);
    return sw_buf_move(&out, &arena);
}

/* Imports a file under a name that says nothing. */
static struct sw_str import(struct sw_str bytes, struct sw_str *rest)
{
    return import_as("新建表格", NULL, bytes, rest);
}

static void has(struct sw_str got, const char *part)
{
    ok_named(sw_str_has(got, part), part);
    if (!sw_str_has(got, part))
        note("%s", got.p);
}

/* Returns a name that says nothing, unless the layout is of a list of benefits, which needs one. */
static const char *name_for(const struct sw_layout *l)
{
    return sw_layout_lists_benefit(l) ? sw_arena_str(&arena, l->name).p : "新建表格";
}

/* Every shipped layout has a sample NAME.csv, which gives the results in NAME.txt. */
static void test_samples(void)
{
    for (size_t i = 0; i < layouts.n; i++) {
        const struct sw_str name = layouts.layout[i]->name;
        const struct sw_str sample = file("layouts", name, ".csv");

        is_str_named(import_as(name_for(layouts.layout[i]), NULL, sample, NULL),
                     file("layouts", name, ".txt").p, layouts.layout[i]->path.p);
        if (sw_layout_lists_benefit(layouts.layout[i]))
            has(import(sample, NULL), "which list is this?");
    }
}

static void test_workbooks(void)
{
    static const char *const cases[][2] = {
        {"last-cell-empty", "2 medical.bill person-idno/" A
                            " 2026-12-01 {\"kind\":\"inpatient\",\"self_paid\":20000,"},
        {"empty-text-cell", "\"self_paid\":50000,"},
        {"difference-of-amounts", "\"self_paid\":12.31,"},
        {"escaped-line-break", "\"self_paid\":20000,"},
        {"zip64", "\"self_paid\":20000,"},
        {"merged-down",
         "4 medical.bill person-idno/" A " 2026-12-01 {\"kind\":\"inpatient\",\"self_paid\":9000,"},
        {"password", "password"},
        {"amount-read-wrong", "\"self_paid\":300,"},
        {"amount-read-wrong", "\"self_paid\":25000,"},
        {"small-file-much-text", "too "},
        {"national-register", "\"income_12m\":19600,"},
        {"national-register", "\"idno\":\"610999196001010019\""},
    };

    for (size_t i = 0; i < SW_COUNTOF(cases); i++)
        has(import(file("workbooks", sw_str(cases[i][0]), ".xlsx"), NULL), cases[i][1]);
}

/* Workbooks in the XML format of Excel 2003, which is easy to write by hand. */
#define BOOK(sheets)                                                                               \
    SW_STR(                                                                                        \
        "<?xml version=\"1.0\"?><Workbook xmlns=\"urn:schemas-microsoft-com:office:spreadsheet\" " \
        "xmlns:ss=\"urn:schemas-microsoft-com:office:spreadsheet\">" sheets "</Workbook>")
#define SHEET(name, rows)     "<Worksheet ss:Name=\"" name "\"><Table>" rows "</Table></Worksheet>"
#define CELL(how, type, text) "<Cell " how "><Data ss:Type=\"" type "\">" text "</Data></Cell>"
#define T(text)               CELL("", "String", text)
#define N(number)             CELL("", "Number", number)
#define ROW(cells)            "<Row>" cells "</Row>"
#define TITLES(amount)        ROW(T("结算单号") T("证件号码") T("医疗类别") T("结算日期") T(amount))
#define BILL(number)          T(number) T(A) T("住院") T("2026-03-01")

static void test_cells(void)
{
    struct sw_str got = import(
        BOOK(SHEET("一月", TITLES("个人负担(万元)") ROW(BILL("J1") N(
                               "1.2345675")) "<Row ss:Hidden=\"1\">" BILL("J2") N("0.5") "</Row>")),
        NULL);

    has(got, "\"self_paid\":12345.68,");
    has(got, "3 medical.bill");
    has(got, "1 rows are hidden, the first in line 3");
    got = import(
        BOOK("<Style ss:ID=\"s\"><Font ss:StrikeThrough=\"1\"/></Style>" SHEET(
            "一月", TITLES("个人负担") ROW(BILL("J1") CELL("ss:StyleID=\"s\"", "Number", "700")))),
        NULL);
    has(got, "2 medical.bill");
    has(got, "1 rows are struck through, the first in line 2");
    got = import(BOOK(SHEET("一月", TITLES("个人负担") ROW(BILL("J1") CELL(
                                        "ss:MergeDown=\"1\"", "Number", "700")) ROW(BILL("J2")))),
                 NULL);
    has(got, "\"self_paid\":700,\"insured\":true}\n3 medical.bill person-idno/" A
             " 2026-03-01 {\"kind\":\"inpatient\",\"self_paid\":0,");
    got = import(
        BOOK(SHEET("说明", ROW(T("按月分表")))
                 SHEET("一月", TITLES("个人负担") ROW(BILL("J1") N("1")))
                     SHEET("二月", TITLES("个人自付") ROW(BILL("J2") N("2")) ROW(BILL("J1") N("3")))
                         SHEET("救助", ROW(T("身份证号") T("救助金额") T("发放日期"))
                                           ROW(T(B) N("4") T("2026-03-02")))),
        NULL);
    has(got, "1002 medical.bill");
    has(got, "1003 refused: line 2 (一月) has the same key");
    has(got, "2002 aid.paid");
    has(got, "sheet 说明 is not read");
    got = import(BOOK(SHEET("救助", ROW(T("身份证号") T("救助金额") T("发放日期")) ROW(
                                        T(B) N("4") N("2026.10")) ROW(T(B) N("4") N("2026.11")))),
                 NULL);
    has(got, "2 refused: column 发放日期"); /* October is stored as 2026.1 */
    has(got, " 2026-11-01 ");
}

#define BILLS                     "结算单号,证件号码,医疗类别,结算日期,个人负担\n"
#define PAID(number, who, amount) number "," who ",住院,2026-03-01," amount "\n"
#define REVERSES(line, who, bill)                                                                  \
#line " medical.bill person-idno/" who " 2026-03-01 reverses " #bill "\n"

static void test_refunds(void)
{
    struct sw_str got =
        import(SW_STR(BILLS PAID("J1", A, "100") PAID("J2", B, "100") PAID("J3", A, "100")
                          PAID("T1", A, "-100") PAID("T1", A, "-100") PAID("T2", A, "(100)")
                              PAID("T3", A, "-100") PAID("J2", B, "-40") PAID("J4", B, "-7")
                                  PAID("J4", B, "7")),
               NULL);

    has(got, REVERSES(5, A, here) REVERSES(6, A, here) REVERSES(7, A, here));
    has(got, REVERSES(9, B, here) REVERSES(10, B, here));
    has(import(SW_STR(BILLS PAID("J1", A, "100") PAID("T1", B, "-100")), NULL),
        REVERSES(3, B, earlier));
    got = import(SW_STR("结算ID,证件号码,结算日期,总费用,基金支付总额,医疗类别,是否有效\n"
                        "S1," A ",2026-03-01,90,#N/A,住院,是\nS2," A ",2026-03-01,90,30,住院,否\n"
                        "S2," A ",2026-03-01,90,20,住院,是\n"),
                 NULL);
    has(got, "2 refused: column 基金支付总额: an amount is expected");
    has(got, "\n4 medical.bill person-idno/" A
             " 2026-03-01 {\"kind\":\"inpatient\",\"total\":90,\"self_paid\":70,");
    ok_named(!sw_str_has(got, "reverses"),
             "a cancelled row does not retract a valid one with its key");
}

#define RESIDENTS "县,乡,村,户编号,姓名,证件号码,与户主关系,人均纯收入\n"

static void test_residents(void)
{
    struct sw_str rest;
    struct sw_str got = import(
        SW_STR(RESIDENTS "甲县,乙镇,丙村,H1,张三," A ",户主,100\n"
                         "甲县,乙镇,丁村,H1,李四," B ",户主,100\n甲县,乙镇,丙村,H2,王五," A
                         ",户主,100\n"
                         "甲县,乙镇,丙村,H3,赵六,,户主,100\n甲县,乙镇,丙村,H3,赵七," B ",之子,\n"
                         "甲县,乙镇,丙村,H4,孙八,610999197006070031,之子,\n甲县,乙镇,丙村,H4,孙九,"
                         "610999197506070054,户主,七八百\n"),
        &rest);

    has(got, "2 registry.person person/" A);
    has(got, "3 refused: column 户编号: line 2 has the same number, but another village");
    has(got, "4 refused: column 证件号码: line 2 has the same number");
    has(got, "household/H3 2026-12-21 "
             "{\"members_n\":2,\"name\":\"赵六\",\"income_per_head\":100,\"income_12m\":200,");
    has(import(SW_STR("村,户编号,证件号码,与户主关系\n丙村,H3,,之子\n"), NULL),
        "2 refused: the person has neither");
    has(got, "household/H4 2026-12-21 {\"members_n\":2,\"name\":\"孙九\",\"area\"");
    /* The head's row comes back alone, and must not make a household of one. */
    import(SW_STR("县,乡,村,户编号,姓名,证件号码,与户主关系,人均纯收入\n"
                  "甲县,乙镇,丙村,H3,赵六,6.1E+17,户主,100\n甲县,乙镇,丙村,H3,赵七," B ",之子,\n"),
           &rest);
    has(import(rest, NULL),
        "household/H3 2026-12-21 "
        "{\"name\":\"赵六\",\"members_n\":2,\"income_per_head\":100,\"income_12m\":200,");
}

/* A size of one would make a large family look rich, and raise its line for an orange alert. */
static void test_heads_without_size(void)
{
    struct sw_str rest;

    has(import(SW_STR("id,name,township,village,income\nH1,马有田,乙镇,丙村,38000\n"), NULL),
        "{\"name\":\"马有田\",\"income_12m\":38000,");
    has(import(SW_STR("id,name,township,village,income\nH1,马有田,乙镇,丙村,38000\n"), NULL),
        "no column gives a family's size");
    has(import(SW_STR("id,township,village,income\nH1,乙镇,丙村,38000\n"), NULL),
        "{\"income_12m\":38000,");
    has(import(SW_STR("户编号,户主,乡镇,村,人口,年收入\nH1,马有田,乙镇,丙村,,38000\n"), NULL),
        "{\"name\":\"马有田\",\"income_12m\":38000,");
    import(SW_STR("户编号,户主,乡镇,村,年收入\nH1,马有田,乙镇,丙村,1\nH1,林建国,乙镇,丁村,2\n"),
           &rest);
    has(import(rest, NULL), "{\"name\":\"林建国\",\"income_12m\":2,");
    has(import(SW_STR("户编号,户主,乡镇,村,人均收入\nH1,马有田,乙镇,丙村,7000\n"), NULL),
        "{\"name\":\"马有田\",\"income_per_head\":7000,\"area\"");
}

static void test_staff(void)
{
    struct sw_str got = import(
        SW_STR("姓名,手机号,角色,村,户主姓名\n甲,13900000001,会计,丙村,\n乙,0917-1234567,信息员,"
               "丙村,\n"
               "丙,13900000003,信息员,,\n丁,13900000003,信息员,丙村,\n戊,13900000005,,,张三\n"
               "己,13900000006,信息员,丙村,\n庚,13900000007,信息员,丙村,\n"
               "辛,13900000008,帮扶责任人,丙村,\n辛,13900000008,工作队员,丙村,张三\n"),
        NULL);

    has(got,
        "2 refused: column 角色: \"会计\" is none of the roles: team member, cadre, team leader, "
        "informant, keeper, township officer, county officer");
    has(got, "3 refused: column 手机号: a mobile number");
    has(got, "4 refused: column 村: the cell is empty, and the role informant needs a place");
    has(got, "5 refused: column 手机号: line 4 has the same number");
    has(got, "6 refused: column 户主姓名: a household is found by its head only");
    has(got, "8 registry.team team/@ 2026-12-21 (*/丙村)");
    has(got, "9 refused: this person would have neither a post nor a household");
    has(got, "10 registry.cadre");
    has(got, "10 registry.team team/@");
    has(got, "10 registry.assignment assignment/@");
}

#define FAMILYS "13900000101"
#define CADRES  "13900000201"

static void test_whose_phone(void)
{
    static const char *const lists[] = {
        "户主姓名,户编号,联系电话,帮扶责任人,联系电话\n张三,H1," FAMILYS ",王干部," CADRES "\n",
        "帮扶责任人,联系方式,户编号,联系电话\n王干部," CADRES ",H1," FAMILYS "\n",
        "户编号,姓名,手机,帮扶责任人,电话\nH1,张三," FAMILYS ",王干部," CADRES "\n",
        "姓名,角色,结对户编号,手机号\n王干部,帮扶责任人,H1," CADRES "\n",
        "联系电话,帮扶户编号,帮扶责任人\n" CADRES ",H1,王干部\n",
        "结对户主,村,电话,角色,姓名\n张三,丙村," CADRES ",帮扶责任人,王干部\n",
        "帮扶责任人,户编号,手机,帮扶责任人联系电话\n王干部,H1," FAMILYS "," CADRES "\n"};

    for (size_t i = 0; i < SW_COUNTOF(lists); i++)
        has(import(sw_str(lists[i]), NULL), "{\"name\":\"王干部\",\"phone\":\"" CADRES "\"}");
    has(import(SW_STR("户编号,联系电话,帮扶责任人\nH1," FAMILYS ",王干部\n"), NULL),
        "lacks 帮扶责任人电话");
    has(import(SW_STR("帮扶责任人,村,结对户主,联系电话\n王干部,丙村,张三," FAMILYS "\n"), NULL),
        "lacks 帮扶责任人电话");
    has(import(SW_STR("帮扶责任人,户编号,手机号码\n王干部,H1," FAMILYS "\n"), NULL),
        "lacks 帮扶责任人电话 (phone): column 手机号码 is passed over, because in that position it "
        "may be "
        "the family's phone");
}

static void test_family_phone(void)
{
    static const char *const lists[] = {
        "县,乡,村,户编号,姓名,证件号码,与户主关系,联系电话\n甲县,乙镇,丙村,H1,张三," A
        ",户主," FAMILYS "\n",
        "县,乡,村,户编号,户主,年收入,联系电话,帮扶责任人,联系电话\n甲县,乙镇,丙村,H1,张三,"
        "900," FAMILYS ",王干部," CADRES "\n"};
    struct sw_str got;

    has(import_as("名册", "国家系统", sw_str(lists[0]), NULL), "\"phone\":\"" FAMILYS "\"");
    has(import_as("名册", "一户一行", sw_str(lists[1]), NULL), "\"phone\":\"" FAMILYS "\"");
    got = import_as("名册", "一户一行",
                    SW_STR("县,乡,村,户编号,户主,年收入,包村干部,联系电话\n"
                           "甲县,乙镇,丙村,H1,张三,900,王干部," CADRES "\n"),
                    NULL);
    has(got, "household/H1");
    ok(!sw_str_has(got, CADRES));
}

static void test_recognition(void)
{
    has(import(SW_STR("证件号码,合同号,借款日期,到期日期,贷款余额(元)\n" A
                      ",D7,20250301,20270301,8\n"),
               NULL),
        "2 loan.issued");
    has(import(SW_STR("村,户号,人口编号,与户主关系,是否特困供养人员\n丙村,7,R1,户主,是\n"), NULL),
        "\"tekun\":true");
    has(import(SW_STR("证件号码,医疗类别,结算日期,结算单号,医疗总费用\n"), NULL),
        "the nearest layout is 医保局, but the line of titles (1) lacks 个人负担");
    has(import(SW_STR("序号,户主,所属乡镇,所属村,人口,年收入\n"), NULL),
        "the nearest layout is 一户一行, but the line of titles (1) lacks 户编号 (id)");
    has(import(SW_STR("姓名,联系电话,户编号\n张三,13900000001,H1\n"), NULL), "no line of titles");
    has(import(SW_STR("id,name,phone\nC1,王干部,13900000001\n"), NULL),
        "2 registry.cadre cadre/C1");
    has(import(SW_STR("id,area,car,land_mu,labor_n\nH1,610999101201,无,无,-\n"), NULL),
        "\"car\":false,\"land_mu\":null}");
    has(import(SW_STR("乡镇,村编码,受灾日期,报送日期,灾种\n乙镇,丙村,2026-07-10,2026-07-10,洪灾\n"),
               NULL),
        "area/*/丙村");
}

#define ASKS "which list is this?"

/* The exports of 民政 (civil affairs) differ only in their names. */
static void test_lists_with_same_titles(void)
{
    static const char *const lists[][3] = {{"城镇低保", "民政局-低保", "2 dibao.listed"},
                                           {"特困人员", "民政局-特困", "2 tekun.listed"},
                                           {"低保边缘", "民政局-低保边缘", "2 margin.listed"},
                                           {"刚性支出", "民政局-刚性支出", "2 expense.listed"}};
    const struct sw_str family = SW_STR("纳入月份,保障人口,户主身份证号\n202411,2," A "\n");
    const struct sw_str person = SW_STR("户主身份证号,残疾等级,身份证号\n" A ",," B "\n");

    for (size_t i = 0; i < SW_COUNTOF(lists); i++) {
        const char *families = sw_arena_printf(&arena, "%s家庭查询_0301.xlsx", lists[i][0]).p;
        const char *persons = sw_arena_printf(&arena, "%s人员查询_0301.xlsx", lists[i][0]).p;

        has(import_as(families, NULL, family, NULL), lists[i][2]);
        has(import_as(families, "民政局", family, NULL), lists[i][2]);
        has(import_as(persons, NULL, person, NULL),
            sw_arena_printf(&arena, "%s person-idno/" B, lists[i][2]).p);
        has(import_as("名单", lists[i][1], SW_STR("身份证号\n" A "\n"), NULL), lists[i][2]);
    }
    has(import(family, NULL), ASKS);
    has(import(person, NULL), ASKS);
    has(import(SW_STR("姓名,性别,出生日期,与户主关系,健康状况,户主身份证号,身份证号,残疾等级\n"),
               NULL),
        "the nearest layout is 国家系统");
    has(import_as("取消低保名单.csv", "民政局", family, NULL), ASKS);
    has(import_as("特困和低保家庭查询.csv", NULL, family, NULL), ASKS);
    has(import_as("低保边缘人员查询.csv", NULL, SW_STR("身份证号,低保类别\n" A ",B\n"), NULL),
        ASKS);
    has(import_as("名单", "民政局-护理补贴", person, NULL), "2 nursing.listed");
    has(import_as("名单", "干部名单", SW_STR("姓名,手机号\n张三," FAMILYS "\n"), NULL),
        "lacks 角色");
}

#define VILLAGERS "户编码,姓名,证件号码,与户主关系,残疾类别,残疾等级,登记日期,是否党员"

static void test_common_titles(void)
{
    const struct sw_layouts shipped = layouts;
    struct sw_str got =
        import(SW_STR(VILLAGERS "\n7,罗长贵," A ",户主,肢体,一级,2026-03-01,是\n"), NULL);

    has(got, ASKS);
    has(import(SW_STR("村," VILLAGERS ",劳动技能,损失金额\n"), NULL), "--feed: 国家系统");
    has(import(SW_STR("姓名,证件号码,残疾等级,评定时间\n罗长贵," A ",一级,2026-12-01\n"), NULL),
        "2 disability.listed");
    has(import(SW_STR("序号,乡镇,村,姓名,身份证号,火化日期\n"), NULL), "no line of titles");
    has(import(SW_STR("村编码,受灾日期,灾种,户主身份证号,损失\n"), NULL), ASKS);
    got = import(SW_STR("证件号码,就业时间,就业类型,月工资,失业时间\n" A
                        ",2025-01-01,县内,3000,2026-11-02\n"),
                 NULL);
    has(got, "2 work.lost");
    layouts = (struct sw_layouts){0};
    sw_layouts_add_saved(&layouts, schema, SW_STR("失业"),
                         SW_STR("{feed: 人社局, event: work.lost, subject: {idno: 证件号码}, "
                                "time: 登记日期}"));
    got = SW_STR(VILLAGERS "\n7,罗长贵," A ",户主,,,2026-03-01,是\n");
    has(import(got, NULL), "no line of titles");
    has(import_as("3月失业.csv", NULL, got, NULL), "2 work.lost");
    has(import_as("3月失业.csv", NULL, SW_STR("证件号码,登记日期\n" A ",2026年3月\n"), NULL),
        "2 work.lost person-idno/" A " 2026-03-01");
    sw_layouts_free(&layouts);
    layouts = shipped;
}

static void test_tables_of_trouble(void)
{
    has(import(SW_STR("学籍号,身份证号,辍学原因\nG1," A ",厌学\n"), NULL), "2 edu.dropout");
    has(import(SW_STR("身份证号,辍学原因,是否复学\n" A ",厌学,是\n" B ",厌学,否\n"), NULL),
        "1 rows are skipped, the first in line 2");
    has(import(SW_STR("户主姓名,身份证号,受灾日期,损毁程度,直接经济损失(元)\n"
                      "罗长贵," A ",2026-07-10,倒塌,900\n"),
               NULL),
        "2 house.lost");
    has(import(SW_STR("身份证号,鉴定日期,危房等级\n" A ",2026-07-10,B级偏C级\n"), NULL),
        "{\"grade\":\"C\"}");
}

static struct sw_str register_with(const char *title)
{
    return import(
        sw_arena_printf(&arena, "户号,户主,乡镇,村,年收入,%s\nH7,苗青,乙镇,丙村,900,1\n", title),
        NULL);
}

static void test_further_columns(void)
{
    static const char *const harmless[] = {"民族",   "联系人",   "文化程度",
                                           "门牌号", "填表日期", "notes"};
    static const char *const distinctive[] = {"倒房间数", "月保障金额", "辍学人数", "与户主关系"};

    for (size_t i = 0; i < SW_COUNTOF(harmless); i++) {
        has(register_with(harmless[i]), "household/H7");
        has(register_with(harmless[i]),
            sw_arena_printf(&arena, "columns not read: %s", harmless[i]).p);
    }
    for (size_t i = 0; i < SW_COUNTOF(distinctive); i++)
        ok(!sw_str_has(register_with(distinctive[i]), "一户一行 (residents)"));
}

static void test_offers(void)
{
    struct sw_str got =
        import_as("刚性支出导出.csv", NULL, SW_STR("户主身份证号,纳入月份\n"), NULL);

    is_str(got, ASKS " Choose it in the workbench, or with --feed: 民政局-刚性支出 民政局-低保 "
                     "民政局-低保边缘");
    has(import(SW_STR("身份证号,姓名,失业主要原因,离职那天\n"), NULL),
        "the nearest layout is 人社局-失业, but");
    has(import_as("名册", "一户一行", SW_STR("户号,户主,乡镇,村,人口,全年进项\n"), NULL),
        "lacks 年收入 (income)");
}

static void test_real_titles(void)
{
    struct sw_str got =
        import(SW_STR("身份证号,失业登记时间,最后一次失业登记时间,失业主要原因,"
                      "人员状态,有效状态\n" A ",2021-05-06,2026-11-20,企业破产,失业,有效\n" B
                      ",2026-11-20,2026-11-20,辞退,失业,失效\n"),
               NULL);

    has(got, "2 work.lost person-idno/" A " 2026-11-20 {\"reason\":\"closed\"}");
    has(got, "1 rows are skipped, the first in line 3: 有效状态");
    has(import(SW_STR("身份证号,损毁程度,倒损日期\n" A ",严重,2026-11-20\n"), NULL),
        "2 house.lost");
    has(import(SW_STR("结算ID,证件号码,结算时间,个人负担总金额,居民大病保险资金支出\nS1," A
                      ",2026-03-01,7100,900\n"),
               NULL),
        "{\"self_paid\":7100,\"serious\":900,");
    got = import(SW_STR("村,户号,身份证号,姓名,与户主关系,是否死亡,脱贫户或监测户,低保,备注\n"
                        "丙村,7," A ",罗长贵,户主,否,边缘易致贫户,是,\n"
                        "丙村,7," B ",何秀英,配偶,是,边缘易致贫户,是,\n"),
                 NULL);
    has(got, "{\"members_n\":1,\"name\":\"罗长贵\",\"kind\":\"edge\",\"monitored\":true,\"dibao\":"
             "true,");
    has(got, "\"idno\":\"" B "\",\"ended\":true");
}

static void test_beginnings_of_labels(void)
{
    struct sw_str got = import(SW_STR("id,area,house_grade,kind,risk\nH1,610999101201,d级,突发,因\n"
                                      "H2,610999101201,,脱贫,\n"),
                               NULL);

    has(got, "\"house_grade\":\"D\",\"kind\":\"sudden\"}");
    has(got, "\"kind\":\"脱贫\""); /* 已脱贫户 has that word too, so the daemon refuses it */
}

static void test_saved_list(void)
{
    const struct sw_str table = SW_STR("号码,日期\n" A ",2026-03-01\n");
    const struct sw_layouts shipped = layouts;

    layouts = (struct sw_layouts){0};
    sw_layouts_add_saved(
        &layouts, schema, SW_STR("低保"),
        SW_STR(
            "{feed: 民政局, event: dibao.listed, subject: {idno: 号码}, time: 日期, key: [号码]}"));
    has(import_as("2026年4月低保(1).csv", NULL, table, NULL), "2 dibao.listed");
    has(import_as("低保边缘.csv", NULL, table, NULL), ASKS);
    has(import_as("导出.csv", "低保", table, NULL), "2 dibao.listed");
    sw_layouts_free(&layouts);
    layouts = shipped;
}

static void test_disaster_kinds(void)
{
    static const char *const kinds[][2] = {
        {"洪涝灾害", "flood"},  {"干旱灾害", "drought"},      {"台风灾害", "typhoon"},
        {"风雹灾害", "hail"},   {"低温冷冻灾害", "frost"},    {"雪灾", "snow"},
        {"沙尘暴灾害", "dust"}, {"地震灾害", "quake"},        {"地质灾害", "slide"},
        {"海洋灾害", "sea"},    {"森林草原火灾", "wildfire"}, {"生物灾害", "pest"},
        {"其他", "other"}};
    const char *start = "区域,灾害发生时间,受灾人口（人）,灾种\n丙村,2026-07-10 05:30,7,";

    for (size_t i = 0; i < SW_COUNTOF(kinds); i++)
        has(import(sw_arena_printf(&arena, "%s%s\n", start, kinds[i][0]), NULL),
            sw_arena_printf(&arena, "{\"kind\":\"%s\",\"affected\":7}", kinds[i][1]).p);
    has(import(sw_arena_printf(&arena, "%s地陷\n", start), NULL), "2 disaster.area");
}

static void test_patterns(void)
{
    static const char *const yes[][2] = {
        {"*", ""}, {"14*", "140104"}, {"*住院*", "住院"}, {"a*b*b", "abb"}, {"*级", "一级"}};
    static const char *const no[][2] = {
        {"14*", "214"}, {"a*a", "a"}, {"*住院", "住院费"}, {"11", "110"}, {"*a*", ""}};
    struct sw_str got;

    for (size_t i = 0; i < SW_COUNTOF(yes); i++) {
        ok_named(sw_layout_matches(sw_str(yes[i][0]), sw_str(yes[i][1])), yes[i][0]);
        ok_named(!sw_layout_matches(sw_str(no[i][0]), sw_str(no[i][1])), no[i][0]);
    }
    got = import(SW_STR("村,户编号,姓名,证件号码,与户主关系,户类型,劳动技能\n丙村,H1,张三," A
                        ",户主,别的,\n丙村,H2,李四," B ",户主,脱贫户,会开车\n"),
                 NULL);
    has(got, "2 refused: column 户类型: one of these is expected");
    ok_named(!sw_str_has(got, "labor"), "an unreadable cell does not clear a fact");
    has(got, "column 劳动技能: 1 cells are not understood and are read as unknown; lines: 3\n");
    ok_named(!sw_str_has(sw_str_sub(got, 0, (size_t)(strchr(got.p, '\n') - got.p)), "*"),
             "a reason shows no pattern");
}

static void test_unknown_words(void)
{
    struct sw_str got =
        import(SW_STR("村,户编号,证件号码,与户主关系,危房户,人均纯收入,风险是否消除\n"
                      "丙村,H1," A ",户主,鉴定中,在算,否\n"
                      "丙村,H2," B ",户主,否,9000,部分\n"
                      "丙村,H3," B ",户主,否,9o00,否\n"),
               NULL);

    has(got, "2 registry.person");
    has(got, "column 危房户: 1 cells");
    has(got, "column 人均纯收入: 2 cells");
    has(got, "3 refused: column 风险是否消除");
    has(got, "4 registry.person");
    got = import(SW_STR("id,household,health,ended\nP1,H1,欠佳,也许\n"), NULL);
    has(got, "\"household\":\"H1\",\"ended\":\"也许\"");
    has(got, "column health: 1 cells");
}

static void test_unreadable_details(void)
{
    struct sw_str got = import(
        SW_STR("SETL_ID,CERTNO,SETL_TIME,PSN_PAY,VALI_FLAG,INIT_SETL_ID,DOCTOR,MAF_PAY,MAF_PAY\n"
               "S1," A ",2026-03-01,700.0999999999,Y,\\N,李\xef\xbf\xbd,1,2\n"
               "S2," A ",2026-03-01,800,N,(null),,,\n"
               "S3," A ",2026-03-01,900,X,(NULL),,,\n"),
        NULL);

    has(got, "{\"self_paid\":700.1,\"insured\"");
    has(got, "1 rows are skipped, the first in line 3");
    has(got, "{\"self_paid\":900,");
    has(got, "column VALI_FLAG: 1 cells are not understood and are read as unknown; lines: 4");
    got = import(SW_STR("村,户编号,证件号码,与户主关系,出生日期,风险是否消除\n"
                        "丙村,H1," A ",户主,50年,\n丙村,H2,6.1E+17,户主,,部分\n丙村,H2," B
                        ",配偶,,\n"),
                 NULL);
    has(got, "\"birth\":\"1950-01-01\"");
    has(got, "3 refused: column 证件号码: Excel");
    has(got, "4 registry.person");
    has(import(SW_STR("村,户编号,证件号码,与户主关系,风险是否消除\n丙村,H2," A
                      ",户主,部分\n丙村,H2," B ",配偶,\n"),
               NULL),
        "3 refused: the household's facts in line 2 are refused");
    got = import(
        SW_STR("id,area,phone,land_mu\nH1,610999101201,1.39E+10,3亩半\n5.7E+09,6.1E+11,,\n"), NULL);
    has(got, "household/H1 2026-12-21 {\"area\":\"610999101201\"}");
    has(got, "3 refused: id: Excel");
    has(got, "; area: Excel");
    has(import(SW_STR("身份证号,登记日期\n" A ",2026-03-01\n"), NULL), ASKS);
}

/* Returns a sample with `decoration` after each title, and one more column. */
static struct sw_str decorated(struct sw_str sample, long header_line, const char *decoration)
{
    struct sw_buf out = {0};
    struct sw_str line, cell;

    for (long number = 1; sample.n > 0 && sw_str_split(&sample, '\n', &line); number++) {
        for (line = sw_str_trim(line); sw_str_split(&line, ',', &cell);)
            sw_buf_printf(&out, "%.*s%s,", SW_STR_ARG(cell),
                          number == header_line && cell.n > 0 ? decoration : "");
        sw_buf_cstr(&out, "另加的一列\n");
    }
    return sw_buf_move(&out, &arena);
}

/* Returns the events among the results of an import. */
static struct sw_str events_of(struct sw_str results)
{
    struct sw_buf out = {0};
    struct sw_str line;

    while (sw_str_split(&results, '\n', &line)) {
        if (sw_str_has(line, " {") || sw_str_has(line, " reverses ") || sw_str_has(line, " ends"))
            sw_buf_str(&out, line);
    }
    return sw_buf_move(&out, &arena);
}

static void test_decorated_titles(void)
{
    for (size_t i = 0; i < layouts.n; i++) {
        const struct sw_str name = layouts.layout[i]->name;
        const struct sw_str want = file("layouts", name, ".txt");
        /* Nothing sets a plain register apart, so with an unknown column it has to be chosen. */
        const char *chosen = sw_str_is(name, "一户一行") ? "一户一行" : NULL;
        const long line =
            strtol(strstr(want.p, "titles in line") + strlen("titles in line"), NULL, 10);

        is_str_named(
            events_of(import_as(name_for(layouts.layout[i]), chosen,
                                decorated(file("layouts", name, ".csv"), line, "（必填）*"), NULL)),
            events_of(want).p, layouts.layout[i]->path.p);
    }
    has(import(SW_STR("1.结算单号：,★身份证号（18位）,（3）结算日期(YYYY-MM-DD),"
                      "4、个人负担【万元】*\nJ1," A ",2026-03-01,2\n"),
               NULL),
        "\"self_paid\":20000,");
    has(import(SW_STR("结算单号,身份证号（监护人）,结算日期,个人负担（必填，万元/人）\n"), NULL),
        "lacks 身份证号, 个人负担");
}

static void test_place_names(void)
{
    struct sw_str rest = file(".", SW_STR("place-names"), ".txt");
    struct sw_str line, a, sign;

    while (rest.n > 0 && sw_str_split(&rest, '\n', &line)) {
        const char *title = sw_arena_str(&arena, line).p;

        ok_named(sw_str_split(&line, ' ', &a) && sw_str_split(&line, ' ', &sign) &&
                     sw_place_is_same(a, line) == sw_str_is(sign, "="),
                 title);
    }
    has(import(SW_STR("村,户编号,姓名,证件号码,与户主关系\n丙社区,H1,张三," A ",户主\n"
                      "丙居委会,H1,李四," B ",配偶\n"),
               NULL),
        "3 registry.person");
}

static void test_matching(void)
{
    const struct sw_str table =
        SW_STR("卫生院三月\n号码,\"日: #期\",现金,账户,单号\n" A ",2026-03-01,1,2,W1\n");
    const struct sw_layouts shipped = layouts;
    struct sw_diag diag = {0};
    struct sw_buf text = {0};
    struct sw_json *matching = NULL;
    struct sw_layout *l;
    struct sw_err err;
    struct sw_jw w = {.out = &text};

    sw_table_sample(table, &(struct sw_table_request){.layouts = &layouts},
                    &(struct sw_jw){.out = &text});
    has(sw_buf_move(&text, &arena), "\"line\":2,\"titles\":[\"号码\",\"日: "
                                    "#期\",\"现金\",\"账户\",\"单号\"],\"first_rows\":[[\"" A);
    sw_jw_array(&w);
    ok(sw_layout_targets(schema, SW_STR("medical.bill"), &w));
    has(sw_buf_move(&text, &arena),
        "{\"name\":\"fields.self_paid\",\"label\":\"自付费用\","
        "\"kind\":{\"name\":\"money\",\"label\":\"金额\"},\"is_required\":true,");
    is_int(sw_json_parse(&arena,
                         SW_STR("{\"event\":\"medical.bill\",\"columns\":{\"subject.idno\":"
                                "\"号码\",\"time\":\"日: #期\","
                                "\"key\":\"单号\",\"fields.kind\":{\"value\":\"门诊\"},\"fields."
                                "self_paid\":{\"header\":\"现金\",\"add\":[\"账户\"]}}}"),
                         &matching, NULL),
           SW_OK);
    is_int(sw_layout_write(schema, SW_STR("x"), matching, &text, &err), SW_OK);
    l = sw_layout_parse(SW_STR("x.yaml"), sw_buf_move(&text, &arena), schema, &diag);
    layouts = (struct sw_layouts){.layout = &l, .n = 1};
    has(import(table, NULL), "{\"kind\":\"outpatient\",\"self_paid\":3}");
    layouts = shipped;
    sw_json_get(sw_json_get(matching, "columns"), "fields.kind")->next = NULL;
    is_int(sw_layout_write(schema, SW_STR("x"), matching, &text, &err), SW_EINVALID);
    has(sw_str(err.text), "needs the field self_paid");
    sw_layout_free(l);
    sw_diag_free(&diag);
}

int main(int argc, char **argv)
{
    struct sw_diag diag = {0};

    schema = sw_schema_load("rules/system/schema.yaml", &diag);
    ok(sw_layouts_load("rules", schema, &layouts, &diag));
    sw_diag_print(&diag, stdout);
    /* With a sample's name as its argument, the program prints that sample's results. */
    if (argc > 1) {
        fputs(import(file("layouts", sw_str(argv[1]), ".csv"), NULL).p, stderr);
    } else {
        test_samples();
        test_workbooks();
        test_cells();
        test_refunds();
        test_residents();
        test_heads_without_size();
        test_staff();
        test_whose_phone();
        test_family_phone();
        test_recognition();
        test_lists_with_same_titles();
        test_common_titles();
        test_tables_of_trouble();
        test_offers();
        test_further_columns();
        test_real_titles();
        test_beginnings_of_labels();
        test_saved_list();
        test_disaster_kinds();
        test_patterns();
        test_unknown_words();
        test_unreadable_details();
        test_decorated_titles();
        test_place_names();
        test_matching();
    }
    sw_layouts_free(&layouts);
    sw_schema_free(schema);
    sw_diag_free(&diag);
    sw_arena_free(&arena);
    return done_testing();
}
