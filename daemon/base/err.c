/* err.c - fills in struct sw_err. */
#include "base/text/utf8.h"
#include <shouwang/base/err.h>
#include <stdio.h>
#include <string.h>

enum { TEXT_SIZE = sizeof(((struct sw_err *)0)->text) };

enum sw_code sw_vfail(struct sw_err *err, enum sw_code code, const char *fmt, va_list ap)
{
    /* This buffer is one byte larger than err->text, so that truncating the message can detect a
     * UTF-8 character that would be cut in two. */
    char wide[TEXT_SIZE + 1];

    if (err == NULL)
        return code;
    vsnprintf(wide, sizeof(wide), fmt, ap);
    err->code = code;
    sw_utf8_copy(err->text, TEXT_SIZE, sw_str(wide));
    sw_utf8_repair(err->text, strlen(err->text));
    return code;
}

enum sw_code sw_fail(struct sw_err *err, enum sw_code code, const char *fmt, ...)
{
    va_list ap;

    va_start(ap, fmt);
    sw_vfail(err, code, fmt, ap);
    va_end(ap);
    return code;
}

enum sw_code sw_fail_prefix(struct sw_err *err, const char *fmt, ...)
{
    struct sw_err prefix;
    va_list ap;

    if (err == NULL)
        return SW_EINVALID;
    va_start(ap, fmt);
    sw_vfail(&prefix, err->code, fmt, ap);
    va_end(ap);
    return sw_fail(err, err->code, "%s: %s", prefix.text, err->text);
}
