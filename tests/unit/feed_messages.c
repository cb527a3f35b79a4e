/* feed_messages.c - departments' own JSON messages as rows: paths, values as real senders write
 * them, and the choice between layouts. */
#include "../lib/tap.h"
#include "office/tables/tables.h"
#include <shouwang/base/mem.h>

#define IDNO "\"110101199003078515\""
#define BILL "{feed: his, event: medical.bill, subject: {idno: id}, time: at, key: [no], "
#define PAID "fields: {self_paid: {header: paid}}}"
#define HEAD "{\"id\":" IDNO ",\"at\":\"2026-03-05\",\"no\":1,"
#define NOW  (INT64_C(1795233600) * SW_SECOND)

static struct sw_schema *schema;
static struct sw_arena arena;

static struct sw_layouts parse_layouts(struct sw_str texts)
{
    struct sw_layouts all = {.layout = sw_calloc(4, sizeof(struct sw_layout *))};
    struct sw_diag diag = {0};
    struct sw_str text;

    while (sw_str_split(&texts, '\n', &text)) {
        all.layout[all.n] = sw_layout_parse(sw_arena_printf(&arena, "%c.yaml", 'a' + (int)all.n),
                                            text, schema, &diag);
        sw_diag_print(&diag, stdout);
        SW_ASSERT(all.layout[all.n++] != NULL);
    }
    sw_diag_free(&diag);
    return all;
}

/* Reads messages by the layouts on the lines of `layouts`, which are called a, b and so on. Returns
 * what the last message gives. */
static struct sw_feed_rows read_rows(const char *layouts, const char *text)
{
    struct sw_layouts all = parse_layouts(sw_str(layouts));
    struct sw_feed_reader *reader = sw_feed_reader_new(&all);
    struct sw_feed_message m = {.feed = SW_STR("his"), .now = NOW};
    struct sw_feed_rows rows = {.unfit = SW_STR("no JSON")};

    for (m.json = sw_feed_messages_parse(&arena, sw_str(text), &m.topic); m.json != NULL;
         m.json = m.json->next)
        sw_feed_reader_read(reader, &m, &arena, &rows);
    for (struct sw_feed_row *row = rows.first; row != NULL; row = row->next)
        row->layout = sw_arena_str(&arena, row->layout);
    sw_feed_reader_free(reader);
    sw_layouts_free(&all);
    return rows;
}

/* Checks what a message gives: for each row its layout and this attribute, or its refusal. */
static void gives(const char *layouts, const char *text, const char *attribute, const char *want)
{
    const struct sw_feed_rows rows = read_rows(layouts, text);
    struct sw_buf got = {0};
    struct sw_json *event;

    sw_buf_str(&got, rows.unfit);
    for (const struct sw_feed_row *row = rows.first; row != NULL && rows.unfit.n == 0;
         row = row->next) {
        sw_buf_printf(&got, "%s%s %.*s", got.n > 0 ? " | " : "", row->layout.p,
                      SW_STR_ARG(row->why));
        if (row->why.n == 0 && sw_json_parse(&arena, row->event, &event, NULL) == SW_OK &&
            sw_json_get(event, attribute) != NULL)
            sw_jw_value(&(struct sw_jw){.out = &got}, sw_json_get(event, attribute));
    }
    is_str(sw_buf_view(&got), want);
    sw_buf_free(&got);
}

static void test_same_as_table(void)
{
    static const char layout[] =
        BILL "messages: {}, fields: {kind: {header: kind, words: {'21': inpatient}},"
             " self_paid: {header: cash, add: [account], unit: jiao}, away: {header: away}}}";
    struct sw_layouts all = parse_layouts(sw_str(layout));
    const struct sw_table_request request = {
        .schema = schema, .layouts = &all, .feed = "a", .now = NOW};
    struct sw_buf event = {0};
    struct sw_table *table;
    struct sw_err err;
    uint32_t line;

    SW_ASSERT(sw_table_choose(&table, &request,
                              SW_STR("id,at,no,kind,cash,account,away\n110101199003078515,"
                                     "2026-03-05 10:00,9007199254740993,21,105.5,,true\n"),
                              &err) == SW_OK);
    ok(sw_table_next(table, &line, &event) == SW_ROW_EVENT);
    const struct sw_feed_rows rows =
        read_rows(layout, "{\"id\":110101199003078515,\"at\":1772676000,\"no\":9007199254740993,"
                          "\"kind\":21,\"cash\":\"105.5\",\"away\":true}");

    SW_ASSERT(rows.first != NULL);
    is_str(rows.first->event, event.p);
    sw_table_close(table);
    sw_layouts_free(&all);
    sw_buf_free(&event);
}

static void test_values(void)
{
    static const char *const times[] = {"1772676000",
                                        "\"1772676000000\"",
                                        "1772676000.25",
                                        "1.772676E12",
                                        "\"2026-03-04T21:00:00-05:00\"",
                                        "\"2026-03-05T02:00:00.123456Z\"",
                                        "\"2026-03-05T10:00:00.000+0800\""};
    const char *plain = BILL "messages: {}, " PAID;

    for (size_t i = 0; i < SW_COUNTOF(times); i++)
        gives(
            plain,
            sw_arena_printf(&arena, "{\"id\":" IDNO ",\"no\":1,\"paid\":1,\"at\":%s}", times[i]).p,
            "time", "a \"2026-03-05T10:00:00+08:00\"");
    gives(plain, HEAD "\"paid\":1.25E4}", "data", "a {\"self_paid\":12500}");
    gives(plain, HEAD "\"paid\":0.30000000000000004}", "data", "a {\"self_paid\":0.3}");
    gives(plain, HEAD "\"paid\":null}", "data", "a column paid: the cell is empty");
    gives(plain, HEAD "\"paid\":[1,2]}", "data",
          "a column paid: an amount is expected, not \"[1,2]\"");
    gives(plain, "{\"id\":" IDNO ",\"at\":20260305,\"no\":202603050000001000,\"paid\":1}",
          "rowrounded", "a ");
    gives(BILL "messages: {}, fields: {self_paid: {header: paid, empty: 0}}}", HEAD "\"x\":1}",
          "data", "a {\"self_paid\":0}");
    gives(BILL "messages: {}, fields: {self_paid: {header: total, subtract: [fund]}}}",
          HEAD "\"fund\":1}", "data",
          "no layout takes this message; the nearest is a, for which it lacks total");
    gives(BILL "messages: {}, cancelled: [{header: op, is: D}], " PAID, HEAD "\"op\":\"d\"}",
          "rowvoid", "a true");
}

static void test_broken_characters(void)
{
    const char *plain = BILL "messages: {}, " PAID;

    gives(plain,
          HEAD "\"paid\":5,\"x\\u0000\":\"A\\u0000B\\u0000\",\"y\":[\"\\ud83d\",\"\\ude00\"]}",
          "data", "a {\"self_paid\":5}");
    gives(plain, HEAD "\"paid\":1}\n" HEAD "\"paid\":\"5\\u0000\\u0000\"}", "data",
          "a {\"self_paid\":5}");
    gives(plain, HEAD "\"paid\":\"5\\u00000\"}", "data",
          "a column paid: bytes that do not fit the file's encoding");
    gives(plain, HEAD "\"x\":\"\\u0000\",\"paid\":\"\\\\u0000\\ud83d\\ude00\"}", "data",
          "a column paid: an amount is expected, not \"\\u0000\U0001f600\"");
}

static void test_paths(void)
{
    static const char *const cases[][2] = {
        {"fee.self", "\"Fee\":{\"SELF\":7}"},
        {"fee.self.yuan", "\"fee\":{\"self\":{}},\"fee.self\":{\"yuan\":7}"},
        {"费用.自付（元）", "\"费用\":{\"自付 (元)\":7}"},
        {"$.fees[1].a", "\"fees\":[{\"a\":1},{\"a\":7}]"},
        {"fees.0.1", "\"fees\":[[1,7],[2]]"},
        {"fees.a", "\"fee\":1,\"fees\":[{\"a\":7}]"}};

    for (size_t i = 0; i < SW_COUNTOF(cases); i++)
        gives(sw_arena_printf(&arena, BILL "messages: {}, fields: {self_paid: {header: '%s'}}}",
                              cases[i][0])
                  .p,
              sw_arena_printf(&arena, HEAD "%s}", cases[i][1]).p, "data", "a {\"self_paid\":7}");
}

static void test_each(void)
{
    const char *each = BILL "messages: {each: days.bills}, " PAID;

    gives(each,
          "{\"id\":" IDNO ",\"days\":[{\"at\":20260305,\"bills\":[{\"no\":1,\"paid\":1}]},"
          "{\"at\":20260306,\"bills\":{\"no\":2,\"paid\":2}},{\"bills\":null}]}",
          "time", "a \"2026-03-05T00:00:00+08:00\" | a \"2026-03-06T00:00:00+08:00\"");
    /* The total of the message is not the amount of a bill that has none. */
    gives(each, HEAD "\"paid\":9,\"days\":{\"bills\":[{\"no\":2},{\"no\":3,\"paid\":4}]}}", "data",
          "a row 1: column paid: the cell is empty | a {\"self_paid\":4}");
    gives(each, HEAD "\"days\":{\"bills\":[{\"paid\":3},{\"paid\":4}]}}", "data",
          "a row 2: line 1 has the same key and says something else | a {\"self_paid\":3}");
    gives("{feed: his, event: disaster.area, messages: {each: r}, subject: {area: v}, time: at,"
          " key: [no], fields: {affected: {header: n}}}",
          HEAD "\"r\":[{\"v\":610999101201,\"n\":5},{\"v\":610999101202,\"n\":5}]}", "subject",
          "a \"area/610999101201\" | a \"area/610999101202\"");
    gives(each, HEAD "\"days\":[]}", "data", "");
    gives(each, HEAD "\"paid\":1}", "data",
          "no layout takes this message; the nearest is a, for which it lacks days.bills");
    gives(
        BILL
        "messages: {each: b}, fields: {self_paid: {header: 'b[].paid'}, total: {header: $.paid}}}",
        HEAD "\"paid\":9,\"b\":[{\"no\":2,\"paid\":4},{\"no\":3,\"paid\":5}]}", "data",
        "a {\"self_paid\":4,\"total\":9} | a {\"self_paid\":5,\"total\":9}");
}

static void test_choice(void)
{
    const char *by_topic =
        BILL "messages: {topic: HIS}, fields: {self_paid: {header: paid}}}\n" BILL
             "messages: {topic: HIS.INP}, fields: {self_paid: {header: paid}, kind: {value: "
             "inpatient}}}";
    const char *two_kinds =
        BILL "messages: {topic: HIS}, fields: {self_paid: {header: paid}, total: {header: all}}}\n"
             "{feed: his, event: health.severe, messages: {where: {header: grave, is: 'true'}},"
             " subject: {idno: id}, time: at}";

    gives(by_topic, "HIS.INP " HEAD "\"paid\":1}", "type", "b \"medical.bill\"");
    gives(by_topic, "HIS.OUT " HEAD "\"paid\":1}", "type", "a \"medical.bill\"");
    gives(by_topic, HEAD "\"paid\":1}", "type",
          "a the layout b fits equally well; give each a where:");
    gives(two_kinds, HEAD "\"paid\":1,\"grave\":true}", "type",
          "b \"health.severe\" | a \"medical.bill\"");
    gives(two_kinds, "HIS " HEAD "\"grave\":true}", "type", "b \"health.severe\"");
    /* A bill with a renamed amount is not lost because another layout takes its message. */
    gives(two_kinds, "HIS " HEAD "\"all\":5,\"own\":1,\"grave\":true}", "type",
          "b \"health.severe\" | a column paid: the cell is empty");
    gives(BILL "messages: {where: [{header: t, is: [A, B]}, {header: u, is_not: 0}]}, " PAID,
          HEAD "\"paid\":1,\"t\":\"b\",\"u\":0}", "type",
          "no layout takes this message; the nearest is a, but u does not meet its where:");
    gives(BILL "messages: {}, needs: [signed], " PAID, HEAD "\"paid\":1}", "type",
          "no layout takes this message; the nearest is a, for which it lacks signed");
    is_int(read_rows(BILL "messages: {}, skip: [{header: t, is: PING}], " PAID, "{\"t\":\"ping\"}")
               .skipped,
           1);
    is_int(
        read_rows(BILL "messages: {topic: A, sequence: h.n}, " PAID, "B {\"h\":{\"n\":\"0042\"}}")
            .sequence,
        42);
}

static void test_counters(void)
{
    const char *by_topic = BILL "messages: {sequence: n, numbered_by: topic}, " PAID;

    is_str(read_rows(by_topic, "HIS.A {\"n\":1}").counter, "HIS.A");
    is_str(read_rows(BILL "messages: {sequence: n, numbered_by: from.ward}, " PAID,
                     "HIS.A {\"n\":1,\"from\":{\"ward\":7}}")
               .counter,
           "7");
}

/* ---- captured changes --------------------------------------------------------------------- */

#define CAPTURE(envelope, more) BILL "messages: {envelope: " envelope ", table: t" more "}, "
#define OURS                    ", where: {header: county, is: '1'}"
#define MAXWELL(type, row)      "{\"table\":\"t\",\"type\":\"" type "\",\"data\":" row "}\n"
#define DEBEZIUM(op, before, after)                                                                \
    "{\"op\":\"" op "\",\"source\":{\"table\":\"t\",\"ts_ms\":1772719200000},\"before\":" before   \
    ",\"after\":" after "}\n"
#define LEFT_OUT "\"__debezium_unavailable_value\""
#define DELETED  "a \"feed.row.changed\""
#define COUNTED  "a \"medical.bill\""
#define LACKS(columns)                                                                             \
    "a this change leaves out " columns ", so the row's earlier version still counts; have whole " \
    "rows logged (MySQL: binlog_row_image=FULL, PostgreSQL: REPLICA IDENTITY FULL, Oracle: "       \
    "supplemental logging of all columns)"

static void test_partial_selection(void)
{
    const char *ours = CAPTURE("maxwell", OURS) "cancelled: [{header: valid, is: '0'}], " PAID;
    const char *skips = CAPTURE("debezium", OURS) "skip: [{header: note, is: (空白)}], " PAID;

    gives(ours, MAXWELL("update", "{\"no\":1,\"paid\":9}"), "type", LACKS("id, at, county"));
    gives(ours, MAXWELL("update", HEAD "\"paid\":9}"), "type", LACKS("county"));
    gives(ours, MAXWELL("update", "{\"no\":1,\"county\":2}"), "type", DELETED);
    gives(ours, MAXWELL("update", "{\"no\":1,\"valid\":0}"), "type", DELETED);
    gives(ours, MAXWELL("update", HEAD "\"paid\":9,\"county\":null}"), "type", DELETED);
    gives(ours, MAXWELL("update", HEAD "\"paid\":9,\"county\":1}"), "type", COUNTED);
    gives(ours,
          MAXWELL("insert", HEAD "\"paid\":1,\"county\":1,\"valid\":0}")
              MAXWELL("update", HEAD "\"paid\":9,\"county\":1}"),
          "type", LACKS("valid"));

    gives(skips,
          DEBEZIUM("u", HEAD "\"paid\":1,\"county\":null}", HEAD "\"paid\":9,\"county\":null}"),
          "type", LACKS("county"));
    gives(skips,
          DEBEZIUM("u", "{\"no\":1,\"id\":\"\",\"at\":0,\"paid\":1,\"county\":0,\"note\":null}",
                   "{\"no\":1,\"id\":\"\",\"at\":0,\"paid\":9,\"county\":0,\"note\":null}"),
          "type", LACKS("id, at, county, note"));
    gives(skips, DEBEZIUM("u", HEAD "\"paid\":1,\"county\":0}", HEAD "\"paid\":9,\"county\":0}"),
          "type", DELETED);
    gives(skips, DEBEZIUM("u", HEAD "\"paid\":1,\"county\":1}", HEAD "\"paid\":1,\"county\":null}"),
          "type", DELETED);
    gives(skips, DEBEZIUM("u", "null", HEAD "\"paid\":9,\"county\":1,\"note\":" LEFT_OUT "}"),
          "type", LACKS("note"));
    gives(skips,
          DEBEZIUM("u", "{\"no\":1,\"note\":null}",
                   HEAD "\"paid\":9,\"county\":1,\"note\":" LEFT_OUT "}"),
          "type", LACKS("note"));
    gives(skips,
          DEBEZIUM("u", "{\"no\":1,\"note\":\"long\"}",
                   HEAD "\"paid\":9,\"county\":1,\"note\":" LEFT_OUT "}"),
          "type", COUNTED);
    gives(skips, DEBEZIUM("c", "null", HEAD "\"paid\":9,\"county\":" LEFT_OUT "}"), "type",
          LACKS("county"));
    gives(skips, DEBEZIUM("u", "null", HEAD "\"paid\":9,\"county\":1,\"x\":" LEFT_OUT "}"), "type",
          COUNTED);
}

static void test_partial_amounts(void)
{
    const char *sums = CAPTURE(
        "maxwell", "") "fields: {self_paid: [{header: paid}, {header: cash, add: [card]}]}}";
    const char *sum = CAPTURE("maxwell", "") "fields: {self_paid: {header: cash, add: [card]}}}";
    const char *zero = CAPTURE("maxwell", "") "fields: {self_paid: {header: paid, empty: 0}}}";

    gives(sum, MAXWELL("update", HEAD "\"cash\":9}"), "data", LACKS("card"));
    gives(sums, MAXWELL("update", HEAD "\"cash\":9,\"card\":null}"), "data", "a {\"self_paid\":9}");
    gives(sum, MAXWELL("insert", HEAD "\"cash\":1}") MAXWELL("update", HEAD "\"cash\":9}"), "data",
          "a {\"self_paid\":9}");
    gives(sums,
          MAXWELL("insert", HEAD "\"paid\":20,\"cash\":1,\"card\":1}")
              MAXWELL("update", HEAD "\"cash\":9,\"card\":1}"),
          "data", LACKS("paid"));
    gives(sums,
          MAXWELL("insert", HEAD "\"paid\":20,\"cash\":1,\"card\":1}")
              MAXWELL("update", HEAD "\"paid\":30,\"cash\":9}"),
          "data", "a {\"self_paid\":30}");
    gives(zero, MAXWELL("update", HEAD "\"x\":9}"), "data", LACKS("paid"));
}

static void test_placeholder_keys(void)
{
    static const char refusal[] = "a this delete lacks a column of the layout's key; in "
                                  "PostgreSQL, give the table REPLICA IDENTITY FULL";
    const char *plain = CAPTURE("debezium", "") PAID;
    const char *lines = "{feed: his, event: medical.bill, subject: {idno: id}, time: at, "
                        "key: [no, line], messages: {envelope: debezium, table: t}, " PAID;

    gives(plain, DEBEZIUM("d", "{\"pk\":7,\"no\":0,\"id\":\"\",\"paid\":0}", "null"), "type",
          refusal);
    gives(plain, DEBEZIUM("d", "{\"id\":" IDNO ",\"no\":\"0.00\",\"at\":0}", "null"), "type",
          refusal);
    gives(plain, DEBEZIUM("d", "{\"id\":" IDNO ",\"no\":0,\"paid\":5}", "null"), "type", DELETED);
    gives(lines, DEBEZIUM("d", "{\"pk\":7,\"no\":7,\"line\":0}", "null"), "type", refusal);
    gives(lines, DEBEZIUM("d", "{\"no\":7,\"line\":0,\"id\":null}", "null"), "type", DELETED);
    gives(plain, DEBEZIUM("u", "{\"pk\":7,\"no\":0}", HEAD "\"paid\":5}"), "type", COUNTED);
    gives(CAPTURE("maxwell", "") PAID, MAXWELL("delete", "{\"no\":0}"), "type", DELETED);
}

#define AT(time) DEBEZIUM("c", "null", "{\"id\":" IDNO ",\"no\":1,\"paid\":1,\"at\":\"" time "\"}")

static void test_times_without_schema(void)
{
    const char *plain = CAPTURE("debezium", "") PAID;
    const char *iso = CAPTURE("debezium", ", isostring: true") PAID;

    gives(plain, AT("2026-03-04T14:00:00Z"), "time", "a \"2026-03-04T22:00:00+08:00\"");
    gives(iso, AT("2026-03-04T22:00:00.25Z"), "time", "a \"2026-03-04T22:00:00+08:00\"");
    /* The change was made at 22:00 in the county, so this cannot be UTC. */
    gives(plain, AT("2026-03-05T21:59:58Z"), "time", "a \"2026-03-05T21:59:58+08:00\"");
    gives(plain, AT("2026-03-04Z"), "time", "a \"2026-03-04T00:00:00+08:00\"");
}

int main(void)
{
    struct sw_diag diag = {0};

    schema = sw_schema_load("rules/system/schema.yaml", &diag);
    test_same_as_table();
    test_values();
    test_broken_characters();
    test_paths();
    test_each();
    test_choice();
    test_counters();
    test_partial_selection();
    test_partial_amounts();
    test_placeholder_keys();
    test_times_without_schema();
    sw_schema_free(schema);
    sw_diag_free(&diag);
    sw_arena_free(&arena);
    return done_testing();
}
