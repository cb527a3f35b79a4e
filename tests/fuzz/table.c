/* table.c - fuzzes the import of tables and workbooks with each shipped layout. Every row must
 * become a JSON event or be rejected with a reason, and the rejected rows must be exportable for
 * correction. */
#include "county.h"
#include "replay.h"
#include <shouwang/import/table.h>

static void read_rows(struct sw_table *t)
{
    struct sw_refused_row refused[16];
    struct sw_buf text = {0};
    enum sw_row row;
    uint32_t line;
    size_t n = 0;

    while ((row = sw_table_next(t, &line, &text)) != SW_ROW_END) {
        SW_ASSERT(text.n > 0);
        if (row == SW_ROW_EVENT)
            SW_ASSERT(read_event(sw_buf_view(&text)) != SW_REFUSED_NOT_JSON);
        else if (n < SW_COUNTOF(refused))
            refused[n++] = (struct sw_refused_row){line, SW_STR("why")};
    }
    sw_table_rejected(t, refused, n, &text);
    sw_buf_free(&text);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static struct sw_layouts layouts;
    struct sw_diag diag = {0};

    open_county();
    SW_ASSERT(layouts.n > 0 || sw_layouts_load("rules", schema, &layouts, &diag));
    sw_diag_free(&diag);
    for (size_t i = 0; i < layouts.n; i++) {
        struct sw_err err = {.code = SW_OK};
        struct sw_table *t;

        if (sw_table_open(&t, layouts.layout[i], (struct sw_str){(const char *)data, size}, &err) !=
            SW_OK) {
            SW_ASSERT(err.text[0] != '\0');
            continue;
        }
        read_rows(t);
        sw_table_close(t);
    }
    return 0;
}
