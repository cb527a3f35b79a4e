/* Tests inbound delivery reports and replies: secrets, formats and phone numbers. Repeated or
 * unknown ones are passed on unchanged for the engine to check. */
#include "delivery_help.h"

static const char *const cloud =
    "profile: cloud\n"
    "version: 1\n"
    "kind: sms\n"
    "secrets: [key]\n"
    "params: {base: \"http://127.0.0.1:9\"}\n"
    "input: {text: required, mobile: required}\n"
    "request: {method: POST, url: \"${base}\", body: {form: {k: \"${key}\"}}}\n"
    "response: {parse: none, success: {status: 200}, classes: {default: retry}}\n"
    "receipts:\n"
    "  path: \"/in/${gateway}/report\"\n"
    "  parse: json\n"
    "  match: {msg_id: \"$.r[0].out_id\"}\n"
    "  state: {from: \"$.r[0].success\", delivered: [true, \"DELIVRD\"], buffered: [7], else: "
    "failed}\n"
    "  code: \"$.r[0].err\"\n"
    "  reply: {status: 200, body: '{\"code\":0}'}\n"
    "inbound:\n"
    "  path: \"/in/${gateway}/mo\"\n"
    "  parse: form\n"
    "  from: $.from\n"
    "  text: $.body\n"
    "  dedup: [$.from, $.time, $.body]\n"
    "  reply: {status: 204}\n";

enum { REFUSED = SW_INBOUND_REFUSED, UNREAD = -1 /* one input that is listed with a reason */ };
enum { REPLY = SW_INBOUND_REPLY, STATUS = SW_INBOUND_DELIVERY };

struct row {
    const char *method, *path, *query, *body;
    int want, status;
    const char *input, *answer; /* NULL: not checked */
};

static void knock(const struct sw_gateways *g, const struct row *row)
{
    struct sw_arena arena = {0};
    struct sw_inbound_request r = {.method = sw_str(row->method),
                                   .path = sw_str(row->path),
                                   .query = sw_str(row->query),
                                   .body = sw_str(row->body)};
    struct sw_inbound out;

    sw_gateways_inbound(g, &r, &arena, &out);
    is_int_named(out.n == 1 && strstr(out.input[0].p, ",\"unread\":") != NULL &&
                         strstr(out.input[0].p, "\"why\":\"\"") == NULL
                     ? UNREAD
                     : (int)out.kind,
                 row->want, row->query == NULL ? row->body : row->query);
    is_int_named(out.status, row->status, "status");
    if (row->want != UNREAD && row->input != NULL)
        is_str_named(out.n == 0 ? SW_STR("") : out.input[0], row->input, "input");
    if (row->answer != NULL)
        is_str_named(out.body, row->answer, "answer");
    if (out.kind == SW_INBOUND_REPLY || out.kind == SW_INBOUND_DELIVERY) {
        struct sw_json *tree;

        ok(sw_json_parse(&arena, out.input[0], &tree, NULL) == SW_OK);
    }
    sw_arena_free(&arena);
}

static void test_kannel(void)
{
    static const struct row rows[] = {
        {"GET", "/in/sms/dlr/t0ken", "id=12-0&type=8&ans=ACK%2F", "", STATUS, 200,
         "{\"gateway\":\"sms\",\"message\":\"12-0\",\"state\":\"accepted\",\"detail\":\"ACK/\"}",
         ""},
        {"GET", "/in/sms/dlr/t0ken", "id=12-0&type=1&ans=", "", STATUS, 200,
         "{\"gateway\":\"sms\",\"message\":\"12-0\",\"state\":\"delivered\",\"detail\":\"\"}",
         NULL},
        {"GET", "/in/sms/dlr/t0ken", "id=12-0&type=1&ans=", "", STATUS, 200,
         "{\"gateway\":\"sms\",\"message\":\"12-0\",\"state\":\"delivered\",\"detail\":\"\"}",
         NULL},
        {"GET", "/in/sms/dlr/t0ken", "id=99999-7&type=2", "", STATUS, 200,
         "{\"gateway\":\"sms\",\"message\":\"99999-7\",\"state\":\"failed\",\"detail\":\"\"}",
         NULL},
        {"GET", "/in/sms/dlr/t0ken", "type=16&id=1-0&ans=NACK%2F0x0b%2FInvalid+of+8613800138000",
         "", STATUS, 200,
         "{\"gateway\":\"sms\",\"message\":\"1-0\",\"state\":\"failed\",\"detail\":\"NACK/0x0b/"
         "Invalid of <number>\"}",
         NULL},
        {"GET", "/in/sms/dlr/t0ken", "id=1-0&type=1&ans=hunter2", "", STATUS, 200,
         "{\"gateway\":\"sms\",\"message\":\"1-0\",\"state\":\"delivered\",\"detail\":\"<secret>"
         "\"}",
         NULL},
        {"GET", "/in/sms/dlr/t0ken", "id=12-0&type=64", "", UNREAD, 200, "", NULL},
        {"GET", "/in/sms/dlr/t0ken", "id=12-0", "", UNREAD, 200, "", NULL},
        {"GET", "/in/sms/dlr/t0ken", "type=1", "", UNREAD, 200, "", NULL},
        {"GET", "/in/sms/dlr/t0ken", "id=&type=1", "", UNREAD, 200, "", NULL},
        {"GET", "/in/sms/dlr/t0ken", "id=a%00b&type=1", "", UNREAD, 200, "", NULL},
        {"GET", "/in/sms/dlr/t0ken", "id=%22%3E&type=1", "", UNREAD, 200, "", NULL},
        {"GET", "/in/sms/dlr", "id=12-0&type=1", "", REFUSED, 403, "", NULL},
        {"GET", "/in/sms/dlr/", "id=12-0&type=1", "", REFUSED, 403, "", NULL},
        {"GET", "/in/sms/dlr/t0ken/", "id=12-0&type=1", "", REFUSED, 403, "", NULL},
        {"PUT", "/in/sms/dlr/t0ken", "id=12-0&type=1", "", UNREAD, 200, "", NULL},
        {"GET", "/in/sms/dlrx", "id=12-0&type=1", "", REFUSED, 404, "", NULL},
        {"GET", "/in/other/dlr", "id=12-0&type=1", "", REFUSED, 404, "", NULL},
        {"GET", "/in/sms/mo/t0ken",
         "from=13800138000&to=10690000&text=1+%E5%B7%B2%E8%BD%AC%E7%A7%BB%EF%BC%8C%E5%AE%89%E5%85%"
         "A8&id=ac2b972d",
         "", REPLY, 200,
         "{\"gateway\":\"sms\",\"id\":\"ac2b972d\",\"from\":\"13800138000\",\"text\":\"1 "
         "已转移，安全\"}",
         ""},
        {"GET", "/in/sms/mo/t0ken", "from=8613800138000&text=1&id=a", "", REPLY, 200,
         "{\"gateway\":\"sms\",\"id\":\"a\",\"from\":\"13800138000\",\"text\":\"1\"}", NULL},
        {"GET", "/in/sms/mo/t0ken", "from=%2B8613800138000&text=1&id=a", "", REPLY, 200,
         "{\"gateway\":\"sms\",\"id\":\"a\",\"from\":\"13800138000\",\"text\":\"1\"}", NULL},
        {"GET", "/in/sms/mo/t0ken", "from=008613800138000&text=1&id=a", "", REPLY, 200,
         "{\"gateway\":\"sms\",\"id\":\"a\",\"from\":\"13800138000\",\"text\":\"1\"}", NULL},
        {"GET", "/in/sms/mo/t0ken", "from=10086&text=1&id=a", "", REPLY, 200,
         "{\"gateway\":\"sms\",\"id\":\"a\",\"from\":\"10086\",\"text\":\"1\"}", NULL},
        {"GET", "/in/sms/mo/t0ken", "from=13800138000&text=&id=a", "", REPLY, 200,
         "{\"gateway\":\"sms\",\"id\":\"a\",\"from\":\"13800138000\",\"text\":\"\"}", NULL},
        {"GET", "/in/sms/mo/t0ken", "from=13800138000&text=a%00b%0A%22c&id=a", "", REPLY, 200,
         "{\"gateway\":\"sms\",\"id\":\"a\",\"from\":\"13800138000\",\"text\":\"a b\\n\\\"c\"}",
         NULL},
        {"GET", "/in/sms/mo/t0ken", "from=13800138000&text=%FF%B1&id=a", "", UNREAD, 200, "", NULL},
        {"GET", "/in/sms/mo/t0ken", "from=13800138000&text=1", "", UNREAD, 200, "", NULL},
        {"GET", "/in/sms/mo/t0ken", "from=&text=1&id=a", "", UNREAD, 200, "", NULL},
        {"GET", "/in/sms/mo/t0ken", "from=1&id=a", "", UNREAD, 200, "", NULL},
        {"GET", "/in/sms/mo", "from=1&text=1&id=a", "", REFUSED, 403, "", NULL},
        {"GET", "/in/sms/mo/t0ke", "from=1&text=1&id=a", "", REFUSED, 403, "", NULL},
    };
    struct sw_gateways *g =
        help_gateways("sms: {profile: kannel, secrets: {password: hunter2, path_token: t0ken}}\n",
                      "rules/gateways", NULL);

    for (size_t i = 0; i < SW_COUNTOF(rows); i++)
        knock(g, &rows[i]);
    sw_gateways_free(g);
}

static void test_cloud(void)
{
    static const struct row rows[] = {
        {"POST", "/in/c/report/s3cret", "", "{\"r\":[{\"out_id\":\"1-0\",\"success\":true}]}",
         STATUS, 200,
         "{\"gateway\":\"c\",\"message\":\"1-0\",\"state\":\"delivered\",\"detail\":\"\"}",
         "{\"code\":0}"},
        {"POST", "/in/c/report/s3cret", "",
         "{\"r\":[{\"out_id\":\"1-0\",\"success\":false,\"err\":\"E:1\"}]}", STATUS, 200,
         "{\"gateway\":\"c\",\"message\":\"1-0\",\"state\":\"failed\",\"detail\":\"E:1\"}", NULL},
        {"POST", "/in/c/report/s3cret", "", "{\"r\":[{\"out_id\":\"1-0\",\"success\":7}]}", STATUS,
         200, "{\"gateway\":\"c\",\"message\":\"1-0\",\"state\":\"buffered\",\"detail\":\"\"}",
         NULL},
        {"POST", "/in/c/report/s3cret", "", "{\"r\":[{\"out_id\":\"1-0\"}]}", UNREAD, 200, "",
         NULL},
        {"POST", "/in/c/report/s3cret", "", "{\"r\":[]}", UNREAD, 200, "", NULL},
        {"POST", "/in/c/report/s3cret", "", "{\"r\":", UNREAD, 200, "", NULL},
        {"POST", "/in/c/report/s3cret", "", "", UNREAD, 200, "", NULL},
        {"GET", "/in/c/report/s3cret", "", "{\"r\":[{\"out_id\":\"1-0\",\"success\":true}]}",
         UNREAD, 200, "", NULL},
        {"POST", "/in/c/report/s3cre", "", "{}", REFUSED, 403, "", NULL},
        {"POST", "/in/c/report/s3cretX", "", "{}", REFUSED, 403, "", NULL},
        {"POST", "/in/c/report/", "", "{}", REFUSED, 403, "", NULL},
        {"POST", "/in/c/report", "", "{}", REFUSED, 403, "", NULL},
        {"POST", "/in/c/mo/s3cret", "", "from=13800138000&time=1&body=1+%E5%A5%BD", REPLY, 204,
         "{\"gateway\":\"c\",\"id\":\"60d0f55737149272c281726487f259d2\",\"from\":\"13800138000\","
         "\"text\":\"1 好\"}",
         ""},
        {"POST", "/in/c/mo/s3cret", "", "from=13800138000&body=1", UNREAD, 204, "", NULL},
    };
    struct sw_gateways *g;
    struct sw_buf out = {0};

    help_write("cloud.yaml", cloud, 0644);
    g = help_gateways("c: {profile: cloud, secrets: {path_token: s3cret, key: k}}\n", help_folder,
                      NULL);
    ok(g != NULL);
    for (size_t i = 0; i < SW_COUNTOF(rows) && g != NULL; i++)
        knock(g, &rows[i]);
    sw_gateways_free(g);
    help_remove("cloud.yaml");
    help_write("fixed.yaml",
               "profile: fixed\nversion: 1\nkind: sms\ninput: {text: required}\n"
               "request: {method: GET, url: \"http://x\"}\n"
               "response: {parse: none, success: {status: 200}, classes: {default: retry}}\n"
               "receipts: none\n"
               "inbound: {path: /in/fixed, parse: query, from: $.f, text: "
               "$.t, dedup: [$.i]}\n",
               0644);
    g = help_gateways("a: {profile: fixed}\nb: {profile: fixed}\n", help_folder, &out);
    ok(g == NULL && strstr(out.p, "b and a would both listen on /in/fixed") != NULL);
    sw_gateways_free(g);
    sw_buf_free(&out);
    help_remove("fixed.yaml");
}

static struct sw_str content_type(const void *value, const char *name)
{
    return sw_str(strcmp(name, "Content-Type") == 0 ? value : "");
}

/* Returns the text of a reply that is posted to a gateway, or "" if it is not read. */
static struct sw_str posted_text(const struct sw_gateways *g, const char *gateway, const char *type,
                                 const char *text, struct sw_arena *arena)
{
    const struct sw_inbound_request r = {
        .method = SW_STR("POST"),
        .path = sw_arena_printf(arena, "/in/%s/t0ken", gateway),
        .body = sw_arena_printf(arena, "{\"f\":\"13800138000\",\"t\":\"%s\"}", text),
        .header = content_type,
        .ctx = type};
    struct sw_inbound out;
    struct sw_json *input;

    sw_gateways_inbound(g, &r, arena, &out);
    if (out.n != 1 || sw_json_parse(arena, out.input[0], &input, NULL) != SW_OK)
        return SW_STR("");
    return sw_json_text(input, "text");
}

/* In GBK, 谢谢 and 住院 are also valid UTF-8. */
static void test_charset(void)
{
    const struct sw_http_result response = {
        .end = SW_HTTP_ANSWERED, .status = 200, .body = SW_STR("{\"r\":\"\xd0\xbb\xd0\xbb\"}")};
    struct sw_arena arena = {0};
    struct sw_buf errors = {0};
    struct sw_gateways *g;

    help_write("old.yaml",
               "profile: old\nversion: 1\nkind: sms\ncharset: GBK\ninput: {text: required}\n"
               "request: {method: GET, url: \"http://127.0.0.1:9\"}\n"
               "response: {success: {status: 200, all: [{path: $.r, eq: 谢谢}]},\n"
               "           classes: {default: retry}}\n"
               "receipts: none\n"
               "inbound: {path: \"/in/${gateway}\", from: $.f, text: $.t, dedup: [$.f]}\n",
               0644);
    g = help_gateways("a: {profile: old, secrets: {path_token: t0ken}}\n"
                      "b: {profile: old, secrets: {path_token: t0ken}, charset: UTF-8}\n",
                      help_folder, NULL);
    is_str(posted_text(g, "a", "application/json", "\xd7\xa1\xd4\xba", &arena), "住院");
    is_str(posted_text(g, "a", "application/json; charset=utf-8", "住院", &arena), "住院");
    is_str(posted_text(g, "b", "application/json", "住院", &arena), "住院");
    is_str(posted_text(g, "b", "application/json", "\xca\xd8\xcd\xfb", &arena), "");
    is_int(help_classify(sw_gateway_at(g, 0), &response, &arena).answer, SW_ANSWER_ACCEPTED);
    ok(help_classify(sw_gateway_at(g, 1), &response, &arena).answer != SW_ANSWER_ACCEPTED);
    sw_gateways_free(g);
    ok(help_gateways("a: {profile: old, charset: Big5}\n", help_folder, &errors) == NULL &&
       strstr(errors.p, "shouwang.yaml:1:28: ") != NULL);
    help_remove("old.yaml");
    sw_buf_free(&errors);
    sw_arena_free(&arena);
}

int main(void)
{
    help_begin();
    test_kannel();
    test_cloud();
    test_charset();
    help_end();
    return done_testing();
}
