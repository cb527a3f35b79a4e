/* table.c - fuzzes the import of tables and workbooks with the shipped layouts. Every row must
 * become a JSON event or be rejected with a reason, and the rejected rows must be exportable for
 * correction. */
#include "county.h"
#include "replay.h"
#include <shouwang/import/matching.h>
#include <shouwang/import/refused.h>
#include <shouwang/import/table.h>

static void read_rows(struct sw_table *t)
{
    struct sw_refused_row refused[16];
    struct sw_buf table = {0};
    struct sw_buf text = {0};
    enum sw_row row;
    uint32_t line;
    size_t n = 0;

    while ((row = sw_table_next(t, &line, &text)) != SW_ROW_END) {
        SW_ASSERT(text.n > 0);
        if (row == SW_ROW_EVENT && line != 0)
            SW_ASSERT(read_event(sw_buf_view(&text)) != SW_REFUSED_NOT_JSON);
        else if (row == SW_ROW_REFUSED && n < SW_COUNTOF(refused))
            refused[n++] = (struct sw_refused_row){line, SW_STR("why"), SW_STR("bad_field")};
    }
    sw_buf_clear(&text);
    sw_table_records(t, refused, n, &text);
    sw_refused_table(sw_buf_view(&text), &table);
    sw_buf_free(&table);
    sw_buf_free(&text);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static struct sw_layouts layouts;
    const struct sw_str bytes = {(const char *)data, size};
    struct sw_table_request request = {.layouts = &layouts, .now = INT64_C(1777600000) * SW_SECOND};
    struct sw_err err = {.code = SW_OK};
    struct sw_diag diag = {0};
    struct sw_buf sample = {0};
    struct sw_table *t;

    open_county();
    SW_ASSERT(layouts.n > 0 || sw_layouts_load("rules", schema, &layouts, &diag));
    sw_diag_free(&diag);
    request.schema = schema;
    if (sw_table_choose(&t, &request, bytes, &err) == SW_OK) {
        read_rows(t);
    } else {
        SW_ASSERT(err.text[0] != '\0');
        sw_table_sample(bytes, &(struct sw_jw){.out = &sample});
    }
    sw_buf_free(&sample);
    sw_table_close(t);
    return 0;
}
