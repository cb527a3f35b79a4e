/* files.h - writes the county to disk. Private to tests/data/county. */
#ifndef COUNTY_FILES_H
#define COUNTY_FILES_H

#include "live.h"
#include "year.h"
#include <shouwang/base/err.h>

/* Counts of the lines written for a list of events. */
struct tally {
    uint32_t lines;
    uint32_t role[FAULTY + 1];
    uint32_t good[TYPES];
    uint32_t fault[64];
    uint32_t late[512]; /* good lines by days from `at` to `recorded`; the last is open-ended */
};

/* A buffered output file. The first failure is remembered and reported on closing. */
struct out {
    int fd;
    struct sw_buf buf;
    struct sw_err err; /* SW_OK until a failure */
};

/* Creates the file `name` in `dir`. A failure is reported by out_close(). */
void out_open(struct out *o, const char *dir, const char *name);
/* Writes the buffer if it holds more than `keep` bytes. */
void out_flush(struct out *o, size_t keep);
/* Flushes and closes the file. Returns the first failure, with `err` set, or SW_OK. */
enum sw_code out_close(struct out *o, struct sw_err *err) SW_MUST_USE;

/* Writes the six register files. Returns SW_OK, or an error with `err` set. */
enum sw_code files_registry(const struct county *c, struct sw_err *err) SW_MUST_USE;
/* Writes history.jsonl or live.jsonl, one line per event, and counts the lines in `tally`. */
enum sw_code files_events(const struct county *c, const struct event_list *l, const char *name,
                          struct tally *tally, struct sw_err *err) SW_MUST_USE;
/* Writes expected.json. */
enum sw_code files_expected(const struct year *y, const struct tally *history, const struct live *l,
                            const struct tally *live, struct sw_err *err) SW_MUST_USE;

#endif
