/* refused.h - works with the records of refused rows, which let a clerk correct a row without the
 * original file.
 *
 * A record is one line of JSON, written by sw_table_records():
 *
 *     {"refusedrow":"KEY","code":"bad_field","why":"…","file":"3月.xlsx","sheet":"住院","line":7,
 *      "layout":"医保局","feed":"医保局","type":"medical.bill","titles":["姓名","个人负担"],
 *      "cells":[{"personname":"张三"},"12x"]}
 *
 * KEY is a hash of the titles and cells. A register table has "register":"households" instead of
 * "layout". "asof" gives the time of the import's as-of date in seconds since 1970. A cell with a
 * name or an address is wrapped in an object, so that the daemon pseudonymises it.
 *
 * The second member is a text with the readable parts of the row as a CloudEvent. It is called
 * "event" if the parser refused a department's row, which the service then checks for an emergency,
 * and otherwise "parts". The service stores only hashes of it, to recognise the row's correction.
 *
 * Pure. */
#ifndef TABLES_REFUSED_H
#define TABLES_REFUSED_H

#include <shouwang/base/json.h>

/* Titles of the columns that a table of refused rows adds: original line, reason and KEY. */
#define SW_LINE_TITLE   "原行号"
#define SW_REASON_TITLE "拒收原因"
#define SW_KEY_TITLE    "拒收编号"

/* Parses a record into `arena`. Returns NULL if `text` is not a complete record. */
struct sw_json *sw_refused_parse(struct sw_arena *arena, struct sw_str text);
/* Returns the string node of an element of a record's "cells". Its text may be replaced. */
struct sw_json *sw_refused_cell(struct sw_json *cell);
/* Checks whether two records come from tables with the same layout and titles. */
bool sw_refused_are_alike(const struct sw_json *a, const struct sw_json *b);

/* Appends the daemon's reason for a refusal in a clerk's words. In a Chinese reason, each word in
 * Latin letters is a field or type name. `title_of` gives its column's title, or the name itself.
 * An English reason is left unchanged, since many field names are common words. */
void sw_refused_reword(struct sw_str why, struct sw_str (*title_of)(const void *, struct sw_str),
                       const void *ctx, struct sw_buf *out);

/* Appends the header of a CSV table of refused rows that are like `record`. */
void sw_refused_put_header(const struct sw_json *record, struct sw_buf *out);
/* Appends a record as a row of that table, with `why` as its reason. */
void sw_refused_put_row(const struct sw_json *record, struct sw_str why, struct sw_buf *out);

#endif
