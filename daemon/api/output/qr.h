/* qr.h - draws QR codes.
 * Layer: report. qr.c is the only file that uses libqrencode. */
#ifndef REPORT_QR_H
#define REPORT_QR_H

#include <shouwang/base/buf.h>

/* Appends an SVG image of the QR code for `text` to `out`, with its white margin. A quarter of the
 * code may be damaged. Returns false, and appends nothing, if the text is empty or too long. */
bool sw_qr_svg_put(const char *text, struct sw_buf *out);

#endif
