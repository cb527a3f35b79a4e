/* whole_rows.h - lets all events of a register or staff row through, or none.
 *
 * Such a row gives several events: places, a household and a person, or a cadre and duties. They
 * are tried before the first is offered. A place, household or cadre that several rows share comes
 * with the first of them only. If that row is refused, it goes with the next row that names it. */
#ifndef OFFICE_FEEDS_WHOLE_ROWS_H
#define OFFICE_FEEDS_WHOLE_ROWS_H

#include "core/engine/apply/register.h"
#include "office/tables/tables.h"
#include "service/loop/service.h"
#include <shouwang/base/intern.h>
#include <shouwang/base/mem.h>

/* The rows of one table. It starts as zero. */
struct sw_whole_rows {
    struct sw_str packets; /* what is to be offered for the row that was taken last */
    /* Unless this is SW_ACCEPTED, `packets` is the one event for which that row is refused. */
    enum sw_refusal why;
    struct sw_err err;

    struct sw_buf buffer;
    struct sw_arena arena;
    struct sw_intern subjects;       /* of the events of refused rows */
    SW_ROWS(struct sw_str) withheld; /* by subject: the event, until another row has taken it */
};

/* Tries the next event of a row like sw_register_try(), as the parser has written it. An event that
 * is no entry of the register passes. */
enum sw_refusal sw_try_entry(struct sw_service *service, struct sw_row_trial *trial,
                             struct sw_packet event, struct sw_str author, struct sw_arena *arena,
                             struct sw_err *err);
/* Returns the packets of the first row among `packets`. Returns an empty text if there are none,
 * or if the row may continue beyond them, which `are_last` rules out. */
struct sw_str sw_first_row(struct sw_str packets, bool are_last);
/* Sets w->packets and w->why for the packets of one row, which may be empty and must stay in place
 * until the next call. */
void sw_whole_rows_take(struct sw_whole_rows *w, struct sw_service *service, struct sw_str row,
                        struct sw_str author, struct sw_arena *scratch);
void sw_whole_rows_free(struct sw_whole_rows *w);

#endif
