/* crashes.h - the crashes of a county's daemons, which they exchange through a shared database.
 *
 * Layer: store. loop/recovery/crashes.c makes and uses these records. */
#ifndef STORE_CRASHES_H
#define STORE_CRASHES_H

#include <shouwang/base/err.h>
#include <shouwang/engine/effects.h>

struct sw_crash {
    sw_time at;
    uint64_t fingerprint; /* a keyed hash of what the daemon was doing */
    uint64_t work;        /* from sw_engine_work(); 0 if an input is to blame */
};

struct sw_crashes {
    SW_ROWS(struct sw_crash) rows;
};

/* Checks whether several machines can use the database `where`. */
bool sw_crashes_are_shared(const char *where);
/* Adds the crashes in *all to those in the shared database `where`, deletes those before
 * `since` there, and replaces *all by the result. It needs neither the county's lock nor its key.
 * On failure, *all is unchanged. */
enum sw_code sw_crashes_exchange(const char *where, sw_time since, struct sw_crashes *all,
                                 struct sw_err *err);

#endif
