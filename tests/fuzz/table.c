/* table.c - fuzzes the way from a file's cells to events, with the shipped layouts. */
#include "read_table.h"
#include "replay.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static struct sw_layouts layouts;
    struct sw_diag diag = {0};

    open_county();
    SW_ASSERT(layouts.n > 0 || sw_layouts_load("rules", schema, &layouts, &diag));
    sw_diag_free(&diag);
    read_table(&layouts, (struct sw_str){(const char *)data, size});
    return 0;
}
