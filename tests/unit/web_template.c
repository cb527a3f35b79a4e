/* Tests the page templates: every kind of tag and every kind of error. */
#include "../lib/tap.h"
#include "interface/web/pages/template_internal.h"

static struct sw_str file(struct sw_str name)
{
    return sw_str(sw_str_is(name, "self")   ? "{{>self}}"
                  : sw_str_is(name, "part") ? "({{n}})"
                                            : NULL);
}

int main(void)
{
    static const char *const rows[][2] = {
        {"", ""},
        {"{{evil}}", "&#60;户&#62;&#34;&#39;&#38;{{n}}"},
        {"{{#list}}{{>part}}{{/list}}", "(1)(7)"},
        {"{{#n}}{{#n}}{{.}}{{/n}}{{/n}}", "7"},
        {"{{#zero}}a{{^none}}b{{/none}}{{/zero}}{{#empty}}c{{/empty}}{{none}}", ""},
        {"{{^zero}}a{{/zero}}{{^empty}}b{{/empty}}{{^none}}c{{/none}}{{^n}}d{{/n}}", "abc"},
        {"{{level.name}} {{level|tone}}{{level.n}}{{none.n}}", "red 0"},
        {"{{#level.name=red}}{{n}}{{/level.name=red}}{{#n=8}}b{{/n=8}}{{^x=1}}c{{/x=1}}", "7c"},
        {"{{at|date}}/{{at|minute}}", "2026-11-21/2026-11-21 10:05"},
        {"{{at|day}}{{at|weekday}}{{n|day}}{{at|other}}", "11月21日六"},
        {"{{#zero|yuan}}{{.}}{{/zero|yuan}}{{none|yuan}}{{list|count}}{{empty|count}}", "0元2"},
        {"{{#sums}}{{.|about}} {{/sums}}{{none|about}}{{at|about}}",
         "支出超过收入 0元 99元 约280元 约6800元 约1万元 约4.4万元 "},
        {"{{cause|sentence}}{{n|sentence}}", "花销大7"},
        {"{{n", "wrong"},
        {"{{}}", "wrong"},
        {"{{#n}}", "wrong"},
        {"{{#zero}}{{/n}}", "wrong"},
        {"{{/n}}", "wrong"},
        {"{{>none}}", "wrong"},
        {"{{>self}}", "wrong"},
    };
    const struct sw_str values = SW_STR(
        "{\"evil\":\"<户>\\\"'&{{n}}\",\"n\":7,\"zero\":0,\"empty\":[],\"list\":[{\"n\":1},{}],"
        "\"cause\":\"花销大。家底＝积蓄。\","
        "\"sums\":[-0.01,0,99.99,275,6849.99,9950,44120.5],"
        "\"level\":{\"name\":\"red\"},\"tones\":{\"red\":0},\"at\":\"2026-11-21T10:05:00+08:00\"}");
    struct sw_arena arena = {0};
    struct sw_json *root;

    is_int(sw_json_parse(&arena, values, &root, NULL), SW_OK);
    for (size_t i = 0; i < SW_COUNTOF(rows); i++) {
        struct sw_buf out = {0};
        bool good =
            sw_template_put(sw_str(rows[i][0]), &(struct sw_section){root, NULL}, file, &out);

        is_str(good ? sw_buf_view(&out) : SW_STR("wrong"), rows[i][1]);
        sw_buf_free(&out);
    }
    sw_arena_free(&arena);
    return done_testing();
}
