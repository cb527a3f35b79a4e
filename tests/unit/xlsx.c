/* A table that does not fit a workbook is refused, and never cut. */
#include "api/output/xlsx.h"
#include "../lib/tap.h"

/* Converts a heading, n times `piece`, and a last letter. */
static enum sw_code convert(const char *piece, int n)
{
    struct sw_buf csv = {0};
    struct sw_buf book = {0};
    struct sw_err err;
    enum sw_code rc;

    sw_buf_cstr(&csv, "title\n");
    while (n-- > 0)
        sw_buf_cstr(&csv, piece);
    sw_buf_char(&csv, 'x');
    rc = sw_xlsx_from_csv(sw_buf_view(&csv), NULL, &book, &err);
    sw_buf_free(&csv);
    sw_buf_free(&book);
    return rc;
}

int main(void)
{
    is_int_named(convert("病", 32766), SW_OK, "the longest text fits");
    is_int_named(convert("病", 32767), SW_EINVALID, "a longer one is refused");
    is_int_named(convert("𠮷", 16384), SW_EINVALID, "a rare character counts twice");
    is_int_named(convert(",\n", 1048574), SW_OK, "the last row of a sheet can be filled");
    is_int_named(convert(",\n", 1048575), SW_EINVALID, "one more is refused");
    return done_testing();
}
