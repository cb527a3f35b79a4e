/* err.h - error values: a code for the program and a message for the user.
 * Layer: base. By convention a function returns the code (SW_OK, which is 0, on success) and fills
 * *err on failure if `err` is not NULL. */
#ifndef SHOUWANG_BASE_ERR_H
#define SHOUWANG_BASE_ERR_H

#include <shouwang/base/def.h>
#include <stdarg.h>

enum sw_code {
    SW_OK = 0,
    SW_EINVALID,  /* invalid input: report it to the sender and do not retry */
    SW_ENOTFOUND, /* the requested item does not exist */
    SW_EIO,       /* a file, socket or device failed */
    SW_EFULL,     /* a disk, quota or limit is full: nothing was written, retry later */
    SW_EBUSY,     /* the resource is in use: nothing was done, retry later */
    /* this process has lost its exclusive right to write the database: discard the state and do not
     * write */
    SW_EFENCED,
    SW_EUNKNOWN, /* the outcome is unknown, for example because the connection was lost */
    SW_EBAD      /* a bug, a corrupt file or a schema mismatch: stop */
};

struct sw_err {
    enum sw_code code;
    char text[320]; /* the problem and how to fix it; UTF-8 without a newline */
};

/* Sets *err (which may be NULL) to `code` and a formatted message, and returns `code`:
 *
 *     return sw_fail(err, SW_EIO, "%s: %s", path, strerror(errno));
 *
 * A long message is truncated at a character boundary. Invalid UTF-8 bytes become '?'. */
enum sw_code sw_fail(struct sw_err *err, enum sw_code code, const char *fmt, ...) SW_PRINTF(3, 4);
/* Works like sw_fail() but takes a va_list. */
enum sw_code sw_vfail(struct sw_err *err, enum sw_code code, const char *fmt, va_list ap)
    SW_PRINTF(3, 0);
/* Prepends a formatted prefix and ": " to the message in *err. Returns err->code, or SW_EINVALID if
 * `err` is NULL. */
enum sw_code sw_fail_prefix(struct sw_err *err, const char *fmt, ...) SW_PRINTF(2, 3);

#endif
