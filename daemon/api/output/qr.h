/* qr.h - draws QR codes.
 * qr.c is the only file that uses libqrencode. */
#ifndef OUTPUT_QR_H
#define OUTPUT_QR_H

#include <shouwang/base/buf.h>

/* Appends an SVG image of the QR code for `text` to `out`, with its white margin. A quarter of the
 * code may be damaged. Returns false, and appends nothing, if the text is empty or too long. */
bool sw_qr_svg_put(const char *text, struct sw_buf *out);

#endif
