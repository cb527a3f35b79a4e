/* unzip.h - one file out of a ZIP archive in memory. Private to intake. */
#ifndef INTAKE_UNZIP_H
#define INTAKE_UNZIP_H

#include <shouwang/base/buf.h>
#include <shouwang/base/err.h>

/* Appends the file's bytes. SW_ENOTFOUND: there is none of this name; SW_EBAD: the archive is
 * damaged; SW_EFULL: it holds more than a table can. */
enum sw_code unzip_file(struct sw_str zip, struct sw_str name, struct sw_buf *out,
                        struct sw_err *err) SW_MUST_USE;

#endif
