/* grid_xls.c - fuzzes the readers of compound files and of the records of an .xls workbook.
 *
 * FreeXL is replaced here, because it crashes on hostile files and would hide faults in our own
 * code. The restricted parser process contains such crashes. */
#include "read_grid.h"
#include "replay.h"
#include <freexl.h>

int freexl_open(const char *path, const void **handle)
{
    *handle = path;
    return FREEXL_OK;
}

int freexl_close(const void *handle)
{
    (void)handle;
    return FREEXL_OK;
}

int freexl_select_active_worksheet(const void *handle, unsigned short sheet)
{
    (void)handle;
    return sheet < 2 ? FREEXL_OK : FREEXL_BIFF_ILLEGAL_SHEET_INDEX;
}

int freexl_get_cell_value(const void *handle, unsigned int row, unsigned short column,
                          FreeXL_CellValue *value)
{
    (void)handle;
    *value = (FreeXL_CellValue){FREEXL_CELL_SST_TEXT, {.text_value = row == column ? "" : "文"}};
    return FREEXL_OK;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    if (size > 0 && data[0] == 0xd0)
        read_grid((struct sw_str){(const char *)data, size});
    return 0;
}
