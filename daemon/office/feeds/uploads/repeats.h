/* repeats.h - the rows of a register that change nothing. The rehearsal that precedes an import
 * writes them to the file SW_PART_REPEATS, and the import then only counts them. */
#ifndef UPLOADS_REPEATS_H
#define UPLOADS_REPEATS_H

#include "office/feeds/uploads/uploads.h"

/* One pass over the current upload's rows. While it is zero, it neither records nor knows a row. */
struct sw_repeats {
    enum { SW_REPEATS_OFF, SW_REPEATS_RECORDING, SW_REPEATS_READING } mode;
    struct sw_sealed_file file;
    /* A packet for each repeated row, under its number. Its text is a packet for each event, with
     * the hold. */
    struct sw_buf rows;
    size_t taken;        /* the bytes of `rows` that have been read */
    uint32_t row;        /* the number of the current row, from 1 */
    struct sw_str holds; /* when reading: those of that row's events that are still to come */
    struct sw_buf found; /* when recording: those of its events so far */
    uint32_t unproven;   /* when recording: its events that have not been found to repeat */
};

/* Lets the current upload's next rehearsal record its repeats, if the import is to follow at once.
 * Call it before the fork. */
void sw_repeats_expect(struct sw_uploads *all);
/* Deletes an upload's repeats, if it has any. */
void sw_repeats_discard(struct sw_uploads *all, struct sw_upload_job *job);

/* Starts recording, in a rehearsal, or else reading. A failure only leaves *r off. */
void sw_repeats_open(struct sw_repeats *r, struct sw_uploads *all, bool is_rehearsal);
/* Stops reading if the county has changed in a way that may make a repeated row count. Call it
 * whenever other inputs may have been applied. */
void sw_repeats_check(struct sw_repeats *r);
/* Moves to the next row, which has these packets. Returns true if it is known to repeat and
 * `may_skip` is set. */
bool sw_repeats_next(struct sw_repeats *r, struct sw_str packets, bool may_skip);
/* Checks whether the current row's next event is known to repeat. */
bool sw_repeats_know_next(const struct sw_repeats *r);
/* Offers that event like sw_service_push(). */
bool sw_repeats_push(struct sw_repeats *r, struct sw_service *service, const struct sw_offer *o);
/* Ends the pass, and leaves *r off. */
void sw_repeats_close(struct sw_repeats *r);

#endif
