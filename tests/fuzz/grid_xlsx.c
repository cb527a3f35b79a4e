/* grid_xlsx.c - fuzzes the XML inside a workbook. The input is a sheet, the shared texts and the
 * styles, separated by form feeds. They are packed here, since a mutated archive would fail its
 * checksums. */
#include "../unit/zip_fixture.h"
#include "read_grid.h"
#include "replay.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct sw_str rest = {(const char *)data, size};
    struct sw_str sheet;
    struct sw_str texts;
    struct archive a;

    sw_str_split(&rest, '\f', &sheet);
    sw_str_split(&rest, '\f', &texts);
    make_workbook(&a, sheet, texts, rest);
    read_grid(sw_buf_view(&a.files));
    sw_buf_free(&a.files);
    return 0;
}
