/* Amounts, counts and phones as people type them, and the spellings that must stay unread. */
#include "base/text/typed.h"
#include "../lib/tap.h"
#include "base/text/cell.h"
#include "base/text/number.h"

enum { UNREAD = -1 };

static void test_amounts(void)
{
    static const struct {
        const char *cell, *meaning;
        int64_t shift, yuan;
    } cases[] = {
        {"6500.00元/月", "月工资", 0, 6500},
        {"每月6,500元左右", "月工资", 0, 6500},
        {"6500／月", "月工资", 0, 6500},
        {"约6500", "月工资", 0, 6500},
        {"6500多块", "月工资", 0, 6500},
        {"6.5千", "月工资", 0, 6500},
        {"6千5", "月工资", 0, 6500},
        {"六千五百元", "月工资", 0, 6500},
        {"6.5k", "月工资", 0, 6500},
        {"1万2", "损失", 0, 12000},
        {"1万2千", "损失", 0, 12000},
        {"一万零五百", "损失", 0, 10500},
        {"十二万", "损失", 0, 120000},
        {"二十万三千", "损失", 0, 203000},
        {"两万多", "损失", 0, 20000},
        {"3左右", "损失", 4, 30000},
        {"8千", "损失", 4, 8000},
        {"300元左右", "损失", 4, 300},
        {"3万/年", "年收入", 0, 30000},
        {"3000元/月", "近12个月收入", 0, UNREAD},
        {"3万/年", "月工资", 0, UNREAD},
        {"200元/天", "月工资", 0, UNREAD},
        {"七八千", "月工资", 0, UNREAD},
        {"3000-4000", "月工资", 0, UNREAD},
        {"5000以上", "月工资", 0, UNREAD},
        {"6人", "月工资", 0, UNREAD},
        {"万", "损失", 0, UNREAD},
        {"左右", "损失", 0, UNREAD},
    };

    for (size_t i = 0; i < SW_COUNTOF(cases); i++) {
        char text[SW_CELL_NUMBER_SIZE];
        int64_t fen;
        const bool is_read = sw_fen_parse(
            sw_typed_number(sw_str(cases[i].cell), sw_str(cases[i].meaning), cases[i].shift, text),
            &fen);

        ok_named((is_read ? fen / 100 : UNREAD) == cases[i].yuan, cases[i].cell);
    }
}

static void test_counts(void)
{
    static const char *const cases[][3] = {
        {"7人", "家庭人口", "7"},     {"7.0", "家庭人口", "7"},
        {"７ 口人", "家庭人口", "7"}, {"一家七口", "家庭人口", "7"},
        {"十一人", "家庭人口", "11"}, {"2大3小", "家庭人口", "5"},
        {"两大一小", "人口", "3"},    {"2个大人，1个小孩", "人口", "3"},
        {"2大", "家庭人口", ""},      {"三四人", "家庭人口", ""},
        {"3个月", "家庭人口", ""},    {"10个月", "务工时间(月)", "10"},
        {"一个月", "时间(月)", "1"},  {"二级", "残疾等级", "2"},
    };

    for (size_t i = 0; i < SW_COUNTOF(cases); i++) {
        char text[SW_CELL_NUMBER_SIZE];

        ok_named(
            sw_str_is(sw_typed_count(sw_str(cases[i][0]), sw_str(cases[i][1]), text), cases[i][2]),
            cases[i][0]);
    }
}

static void test_phones(void)
{
    static const char *const read[] = {"13900000001（微信同号）",   "13900000001/13900000002",
                                       "139 0000 0001 13900000002", "0912-3456789，13900000001",
                                       "儿子：+86 139-0000-0001",   "１３９０００００００１"};
    static const char *const unread[] = {"139000000012", "1390000000", "139****0001",
                                         "旧号13900000002 新号13900000001", "13900000001已停机"};
    char phone[SW_TYPED_PHONE_SIZE];

    for (size_t i = 0; i < SW_COUNTOF(read); i++)
        ok_named(sw_typed_phone(sw_str(read[i]), phone) && strcmp(phone, "13900000001") == 0,
                 read[i]);
    for (size_t i = 0; i < SW_COUNTOF(unread); i++)
        ok_named(!sw_typed_phone(sw_str(unread[i]), phone), unread[i]);
}

/* Cells as programs write them are read by shortcuts. A leading blank takes the ordinary way. */
static void test_plain_cells(void)
{
    static const char *const cells[] = {
        "0",          "7",          "a",          "'1",         "=\"1\"",    "张三",
        "张\u3000",   "张\u00a0",   "a\u200b",    "\ufeff张",   "张 ",       "\xe5\xbc",
        "1982-02-15", "2024-02-29", "2023-02-29", "1899-12-31", "2099-12-31"};

    for (size_t i = 0; i < SW_COUNTOF(cells); i++) {
        char text[40], count[SW_CELL_NUMBER_SIZE], slow_count[SW_CELL_NUMBER_SIZE];
        const struct sw_str cell = sw_str(cells[i]);
        const struct sw_str slow = {text, (size_t)snprintf(text, sizeof(text), " %s", cells[i])};
        sw_day day = 0, slow_day = 0;
        sw_time time = 0, slow_time = 0;

        ok_named(sw_str_eq(sw_cell_clean(cell), sw_cell_clean(slow)) &&
                     sw_str_eq(sw_typed_count(cell, SW_STR("人口"), count),
                               sw_typed_count(slow, SW_STR("人口"), slow_count)) &&
                     sw_cell_date(cell, NULL, &day, &time) ==
                         sw_cell_date(slow, NULL, &slow_day, &slow_time) &&
                     day == slow_day && time == slow_time,
                 cells[i]);
    }
}

int main(void)
{
    test_amounts();
    test_counts();
    test_phones();
    test_plain_cells();
    return done_testing();
}
