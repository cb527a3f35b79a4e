/* qr.c - draws a QR code as an SVG image, using libqrencode. */
#include "api/output/qr.h"
#include <qrencode.h>

enum { MARGIN = 4 }; /* the quiet zone that the standard requires, in modules */

/* Appends one horizontal stroke for each run of dark modules in row `y`. */
static void put_row(const QRcode *code, int y, struct sw_buf *out)
{
    for (int x = 0; x < code->width; x++) {
        const int start = x;

        while (x < code->width && (code->data[y * code->width + x] & 1) != 0)
            x++;
        if (x > start)
            sw_buf_printf(out, "M%d %d.5h%d", MARGIN + start, MARGIN + y, x - start);
    }
}

bool sw_qr_svg_put(const char *text, struct sw_buf *out)
{
    QRcode *code = QRcode_encodeString(text, 0, QR_ECLEVEL_Q, QR_MODE_8, 1);

    if (code == NULL)
        return false;
    sw_buf_printf(out,
                  "<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 %d %d'"
                  " shape-rendering='crispEdges'><rect width='100%%' height='100%%' fill='white'/>"
                  "<path stroke='black' d='",
                  code->width + 2 * MARGIN, code->width + 2 * MARGIN);
    for (int y = 0; y < code->width; y++)
        put_row(code, y, out);
    sw_buf_cstr(out, "'/></svg>");
    QRcode_free(code);
    return true;
}
