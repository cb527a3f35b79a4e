/* grid.c - fuzzes the readers of delimited text, HTML, Excel 2003 XML and ZIP archives. */
#include "read_grid.h"
#include "replay.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    if (size > 0 && data[0] == 0xd0) /* grid_xls.c has the compound files. */
        return 0;
    read_grid((struct sw_str){(const char *)data, size});
    return 0;
}
