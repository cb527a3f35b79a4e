/* erasure.h - the functions in household.c that all operations of erasure share. Private to
 * api/nouns/. */
#ifndef API_NOUNS_ERASURE_H
#define API_NOUNS_ERASURE_H

#include <shouwang/api/call.h>

/* Warns, after a person's data was erased, about copies of the database that still hold the data,
 * such as those that a restore left beside it. Only the operator may delete them. */
void sw_erasure_warn_of_copies(struct sw_call *call);
/* Asks the daemon to erase, and then copies the erasure marks to the backup folders, which the
 * daemon's account cannot reach. If this account cannot write the backup state, the systemd unit
 * shouwang-marks.path copies the marks instead. */
enum sw_status sw_erase_from_cli(struct sw_call *call);

#endif
