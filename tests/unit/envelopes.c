/* envelopes.c - tests the unwrapping of the messages of change data capture. The samples are
 * written with single quotes. */
#include "office/tables/messages/envelopes/envelopes.h"
#include "../lib/tap.h"
#include <shouwang/base/mem.h>

static struct sw_arena arena;

static bool unwrap(enum cdc_format format, const char *sample, struct cdc_message *out)
{
    char *text = memcpy(sw_arena_alloc(&arena, strlen(sample) + 1), sample, strlen(sample) + 1);
    struct sw_json *json;

    for (char *quote = text; (quote = strchr(quote, '\'')) != NULL;)
        *quote = '"';
    SW_ASSERT(sw_json_parse(&arena, sw_str(text), &json, NULL) == SW_OK);
    return cdc_unwrap(format, json, &arena, out);
}

static void put_row(struct sw_buf *out, const struct sw_json *row)
{
    if (row == NULL)
        sw_buf_cstr(out, " -");
    for (const struct sw_json *m = row == NULL ? NULL : row->first; m != NULL; m = m->next)
        sw_buf_printf(out, " %.*s=%.*s", SW_STR_ARG(m->key),
                      SW_STR_ARG(m->kind == SW_JNULL ? SW_STR("null") : m->text));
}

/* Returns what a message says, as "TABLE BEFORE > AFTER;" for each change. */
static struct sw_str said(enum cdc_format format, const char *sample)
{
    struct sw_buf out = {0};
    struct cdc_message m;

    if (!unwrap(format, sample, &m))
        return SW_STR("foreign");
    for (const struct cdc_change *c = m.first; c != NULL; c = c->next) {
        sw_buf_str(&out, c->table);
        put_row(&out, c->before);
        sw_buf_cstr(&out, " >");
        put_row(&out, c->after);
        sw_buf_char(&out, ';');
    }
    for (const struct cdc_change *c = m.truncated; c != NULL; c = c->next)
        sw_buf_printf(&out, "%.*s emptied;", SW_STR_ARG(c->table));
    sw_buf_printf(&out, "%s%s", m.is_heartbeat ? "heartbeat" : "",
                  m.passed_over > 0 ? "passed" : "");
    return sw_buf_move(&out, &arena);
}

static const struct cdc_change *change_of(enum cdc_format format, const char *sample)
{
    struct cdc_message m;

    SW_ASSERT(unwrap(format, sample, &m) && m.first != NULL);
    return m.first;
}

/* Returns the cell that Debezium means by a value with this schema. */
static struct sw_str typed(const char *schema, const char *value)
{
    return change_of(
               CDC_DEBEZIUM,
               sw_arena_printf(&arena,
                               "{'schema':{'fields':[{'field':'after','fields':[{'field':'y'},"
                               "{'field':'x',%s}]}]},'payload':{'op':'c','after':{'x':%s}}}",
                               schema, value)
                   .p)
        ->after->first->text;
}

#define TIME(name)     "'name':'io.debezium.time." name "'"
#define CLOCK          "'year':2026,'month':12,'day':1,'hour':22,'minute':10,'second':5"
#define CONNECT(name)  "'name':'org.apache.kafka.connect.data." name "'"
#define DECIMAL(scale) CONNECT("Decimal") ",'parameters':{'scale':'" scale "'}"

static void test_debezium_values(void)
{
    is_str(typed(TIME("Date"), "20788"), "2026-12-01");
    is_str(typed(TIME("Date"), "-1"), "1969-12-31");
    is_str(typed(CONNECT("Date"), "20788"), "2026-12-01");
    is_str(typed(TIME("Timestamp"), "1796163011250"), "2026-12-01T22:10:11");
    is_str(typed(TIME("Timestamp"), "-1"), "1969-12-31T23:59:59");
    is_str(typed(CONNECT("Timestamp"), "1796163011000"), "2026-12-01T22:10:11");
    is_str(typed(TIME("MicroTimestamp"), "1796163011000000"), "2026-12-01T22:10:11");
    is_str(typed(TIME("NanoTimestamp"), "1796163011000000000"), "2026-12-01T22:10:11");
    is_str(typed(TIME("IsoTimestamp"), "'2026-12-01T22:10:11Z'"), "2026-12-01T22:10:11");
    is_str(typed(TIME("ZonedTimestamp"), "'2026-12-01T14:10:11Z'"), "2026-12-01T14:10:11Z");
    is_str(typed(TIME("Date"), "9223372036854775807"), "9223372036854775807");
    is_str(typed("'type':'int64'", "20788"), "20788");
    is_str(typed(TIME("StructuredDate"), "{'year':2026,'month':3,'day':1,'specialValue':null}"),
           "2026-03-01");
    is_str(typed(TIME("StructuredTimestamp"), "{" CLOCK ",'nanos':5}"), "2026-12-01T22:10:05");
    is_str(typed(TIME("StructuredZonedTimestamp"), "{" CLOCK ",'offsetSeconds':0,'zoneId':null}"),
           "2026-12-01T22:10:05+00:00");
    is_str(typed("'type':'struct'", "{" CLOCK ",'offsetSeconds':-12600}"),
           "2026-12-01T22:10:05-03:30");
    is_str(typed(TIME("StructuredDate"), "{'year':null,'specialValue':'POSITIVE_INFINITY'}"), "");

    is_str(typed(DECIMAL("2"), "'EtaH'"), "12345.67");
    is_str(typed(DECIMAL("2"), "'7Sl5'"), "-12345.67");
    is_str(typed(DECIMAL("2"), "'AA=='"), "0.00");
    is_str(typed(DECIMAL("4"), "'gA=='"), "-0.0128");
    is_str(typed(DECIMAL("0"), "'AIA='"), "128");
    is_str(typed(DECIMAL("-2"), "'DA=='"), "1200");
    is_str(typed(DECIMAL("0"), "'AQAAAAAAAAAA'"), "18446744073709551616");
    is_str(typed(DECIMAL("2"), "12.5"), "12.5");
    is_str(typed(CONNECT("Decimal"), "'EtaH'"), "EtaH");
    is_str(typed("'type':'struct'", "{'scale':1,'value':'EtaH'}"), "123456.7");

    is_str(cdc_untyped_date(SW_STR("20788"), &arena), "2026-12-01");
    is_str(cdc_untyped_date(SW_STR("1796163011000"), &arena), "2026-12-01T22:10:11");
    is_str(cdc_untyped_date(SW_STR("1796163011000000"), &arena), "2026-12-01T22:10:11");
    is_str(cdc_untyped_date(SW_STR("1796163011000000000"), &arena), "2026-12-01T22:10:11");
    is_str(cdc_untyped_date(SW_STR("20261201"), &arena), "20261201");
    is_str(cdc_untyped_date(SW_STR("20261201221011"), &arena), "20261201221011");
    ok(cdc_is_encoded_decimal(SW_STR("EtaH")) && cdc_is_encoded_decimal(SW_STR("1e10")));
    ok(!cdc_is_encoded_decimal(SW_STR("5000")) && !cdc_is_encoded_decimal(SW_STR("12.5")));
}

#define SOURCE "'source':{'db':'yb','schema':'public','table':'T'}"

static void test_debezium(void)
{
    const enum cdc_format f = CDC_DEBEZIUM;
    const struct cdc_change *c = change_of(f, "{'op':'r','after':{'k':1}," SOURCE "}");

    ok(cdc_is_of_table(c, SW_STR("t"), &arena) && cdc_is_of_table(c, SW_STR("yb.t"), &arena) &&
       cdc_is_of_table(c, SW_STR("public.*"), &arena));
    ok(!cdc_is_of_table(c, SW_STR("t2"), &arena) && !cdc_is_of_table(c, SW_STR("old.t"), &arena));
    is_str(said(f, "{'op':'u','before':null,'after':{'k':1}," SOURCE "}"), "T - > k=1;");
    is_str(said(f, "{'payload':{'op':'d','before':{'k':1},'after':null," SOURCE "}}"),
           "T k=1 > -;");
    is_str(said(f, "{'op':'u','after':{'k':1,'n':'__debezium_unavailable_value'}," SOURCE "}"),
           "T - > k=1;");
    is_str(said(f, "{'op':'u','before':{'k':1,'n':'long'},"
                   "'after':{'k':2,'n':'__debezium_unavailable_value'}," SOURCE "}"),
           "T k=1 n=long > k=2 n=long;");
    is_str(said(f, "null"), "passed");
    is_str(said(f, "{'schema':null,'payload':null}"), "passed");
    is_str(said(f, "{'op':'t'," SOURCE "}"), "T emptied;");
    is_str(said(f, "{'ddl':'truncate table T'," SOURCE "}"), "T emptied;");
    is_str(said(f, "{'ddl':'DROP TABLE t'," SOURCE "}"), "passed");
    is_str(said(f, "{'status':'BEGIN','id':'7','data_collections':null}"), "passed");
    is_str(said(f, "{'ts_ms':1796163011000}"), "heartbeat");
    is_str(said(f, "{'op':'m','message':{'prefix':'p'}}"), "heartbeat");
    is_str(said(f, "{'op':'c','after':null," SOURCE "}"), "foreign");
    is_str(said(f, "{'k':1,'ts_ms':5}"), "foreign");
}

static void test_canal(void)
{
    const enum cdc_format f = CDC_CANAL;

    is_str(said(f, "{'table':'t','type':'UPDATE','isDdl':false,'data':[{'k':'1','v':'5'},"
                   "{'k':'3','v':'6'}],'old':[{'v':null},{'k':'2'}]}"),
           "t v=null k=1 > k=1 v=5;t k=2 v=6 > k=3 v=6;");
    is_str(said(f, "{'table':'t','type':'DELETE','data':[{'k':'1'}],'old':null}"), "t k=1 > -;");
    is_str(said(f, "{'table':'t','type':'TRUNCATE','isDdl':true,'data':null}"), "t emptied;");
    is_str(said(f, "{'table':'t','type':'QUERY','isDdl':false,'data':null}"), "passed");
    is_str(said(f, "{'type':'MHEARTBEAT'}"), "heartbeat");
    is_str(said(f, "{'table':'t','type':'INSERT','data':{'k':1}}"), "foreign");
}

static void test_maxwell(void)
{
    const enum cdc_format f = CDC_MAXWELL;

    is_str(said(f, "{'table':'t','type':'update','data':{'k':1,'v':5},'old':{'v':4}}"),
           "t v=4 k=1 > k=1 v=5;");
    is_str(said(f, "{'table':'t','type':'bootstrap-insert','data':{'k':1}}"), "t - > k=1;");
    is_str(said(f, "{'table':'t','type':'bootstrap-start','data':{}}"), "passed");
    is_str(said(f, "{'table':'t','type':'table-alter','old':{},'def':{}}"), "passed");
    is_str(said(f, "{'database':'maxwell','table':'heartbeats','type':'update',"
                   "'data':{'client_id':'m','heartbeat':5}}"),
           "heartbeat");
    is_str(said(f, "{'table':'t','type':'INSERT','data':[{'k':1}]}"), "foreign");
}

static void test_wal2json(void)
{
    const enum cdc_format f = CDC_WAL2JSON;

    is_str(said(f, "{'change':[{'kind':'insert','table':'t','columnnames':['k','v'],"
                   "'columnvalues':['a',1.50]},{'kind':'message','prefix':'p'},{'kind':'delete',"
                   "'table':'u','oldkeys':{'keynames':['k'],'keyvalues':['b']}}]}"),
           "t - > k=a v=1.50;u k=b > -;heartbeat");
    is_str(said(f, "{'change':[]}"), "passed");
    is_str(said(f, "{'action':'U','table':'t','columns':[{'name':'k','value':'b'}],"
                   "'identity':[{'name':'k','value':'a'},{'name':'n','value':'long'}]}"),
           "t k=a n=long > k=b n=long;");
    is_str(said(f, "{'action':'D','table':'t','identity':[{'name':'k','value':'a'}]}"),
           "t k=a > -;");
    is_str(said(f, "{'action':'B'}"), "passed");
    is_str(said(f, "{'action':'T','table':'t'}"), "t emptied;");
    is_str(said(f, "{'change':[{'kind':'truncate','table':'t'}]}"), "t emptied;");
    is_str(said(f, "{'action':'M','timestamp':null,'prefix':'p'}"), "heartbeat");
    is_str(said(f, "{'action':'I','table':'t'}"), "foreign");
}

static struct sw_str position(enum cdc_format format, const char *sample)
{
    const struct sw_position at = change_of(format, sample)->at;
    char text[SW_POSITION_SIZE];
    struct sw_position back;

    sw_position_format(&at, text);
    ok(sw_position_parse(sw_str(text), &back) && memcmp(&back, &at, sizeof(at)) == 0);
    return sw_arena_printf(&arena, "%lld %llx %u", (long long)at.time, (unsigned long long)at.log,
                           at.step);
}

static void test_positions(void)
{
    is_str(
        position(
            CDC_DEBEZIUM,
            "{'op':'c','after':{},'source':{'ts_ms':7,'file':'db.bin.000042','pos':255,'row':3}}"),
        "7000 2a000000ff 8");
    is_str(position(CDC_DEBEZIUM, "{'op':'r','after':{},'source':{'lsn':255}}"), "0 ff 0");
    is_str(position(CDC_DEBEZIUM, "{'op':'d','source':{'scn':'255'}}"), "0 ff 1");
    is_str(position(CDC_DEBEZIUM, "{'op':'c','after':{},'source':{'scn':'255','txSeq':1}}"),
           "0 ff 4");
    is_str(position(CDC_DEBEZIUM, "{'op':'d','source':{'scn':'255','txSeq':2}}"), "0 ff 5");
    is_str(position(CDC_DEBEZIUM, "{'op':'d','source':{'change_lsn':'0000002a:00000f58:0003'}}"),
           "0 2a00000f58 7");
    is_str(position(CDC_CANAL, "{'type':'INSERT','es':7000,'data':[{}]}"), "7000000 0 0");
    is_str(position(CDC_MAXWELL,
                    "{'type':'insert','ts':7,'position':'m.000002:16','xoffset':4,'data':{}}"),
           "7000000 200000010 4");
    is_str(position(CDC_WAL2JSON,
                    "{'action':'D','lsn':'1/A2B','timestamp':'1970-01-01 08:00:07.5+08'}"),
           "7500000 100000a2b 0");
}

int main(void)
{
    test_debezium_values();
    test_debezium();
    test_canal();
    test_maxwell();
    test_wal2json();
    test_positions();
    sw_arena_free(&arena);
    return done_testing();
}
