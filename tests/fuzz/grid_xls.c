/* grid_xls.c - fuzzes the readers of compound files and of the records of an .xls workbook. An
 * input that is no compound file is taken as the records, and packed into one here. */
#include "../unit/compound_fixture.h"
#include "read_grid.h"
#include "replay.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct sw_str bytes = {(const char *)data, size};
    struct sw_buf file = {0};

    if (size == 0 || data[0] != 0xd0) {
        make_compound_file(&file, bytes);
        bytes = sw_buf_view(&file);
    }
    read_grid(bytes);
    sw_buf_free(&file);
    return 0;
}
