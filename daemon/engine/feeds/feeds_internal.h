/* feeds_internal.h - the state of the feeds module, and the functions that its files share.
 *
 * Only files in feeds/ include this header. The conventions are described in feeds.h. */
#ifndef ENGINE_FEEDS_INTERNAL_H
#define ENGINE_FEEDS_INTERNAL_H

#include "engine/feeds/feeds.h"
#include "engine/notify/notify.h"

enum { AMOUNTS_PER_DECADE = 8, AMOUNT_STEPS = 13 * AMOUNTS_PER_DECADE };

/* The amounts of one event type, on a logarithmic scale of AMOUNT_STEPS steps. */
struct sw_amounts {
    uint32_t seen[AMOUNT_STEPS];     /* the histogram of the open batch */
    uint8_t median[BATCH_RING_SIZE]; /* a ring with the median step of each recent batch */
    uint32_t n;                      /* the number of medians ever put into the ring */
};

/* The changes that a file can make, in the order in which a retraction undoes them. */
enum sw_import_effect { IMPORT_ADDED, IMPORT_REVERSED, IMPORT_CLOSED_BATCH };

/* One change that a file made to the record with one key. */
struct sw_import_row {
    uint64_t key;
    uint32_t subject;
    uint16_t file;   /* an index into sw_imports.file */
    uint16_t effect; /* enum sw_import_effect */
};

/* A full list that a file closed, and the list that was in force before it. */
struct sw_import_list {
    uint32_t file; /* an index into sw_imports.file */
    uint32_t type; /* the text id of the event type's name */
    sw_day period;
    uint32_t stated;
    struct sw_full_list before;
};

/* The recently imported files, with the details that are needed to retract them. */
struct sw_imports {
    SW_ROWS(struct sw_import) file; /* the oldest first */
    SW_ROWS(struct sw_import_row) row;
    SW_ROWS(struct sw_import_list) list;
};

struct sw_feeds {
    struct sw_feed_watch *watch; /* indexed by feed */
    struct sw_amounts *amounts;  /* indexed by stream (event type) */

    SW_ROWS(struct sw_pending_event) pending; /* in order of arrival */
    uint64_t pending_bytes;                   /* the total length of the bodies in `pending` */
    uint32_t pending_red;                     /* the pending events that have an open task */
    /* The keys of dropped pending events, of the commands that dropped them, and of resolved
     * differences. They stop a dropped entry from coming back. */
    struct sw_history dropped;

    struct sw_imports imports;

    SW_ROWS(struct sw_warning) warnings; /* the oldest first */
    uint32_t last_warning;               /* the highest number given to a listed warning */
};

/* ---- batches.c ---------------------------------------------------------------------------- */

/* Updates the trouble SW_FEED_SHORT: rows of the feed's last batch or full list are missing. */
void sw_feed_check_short(struct sw_engine *e, uint32_t feed);

/* ---- full_lists.c ------------------------------------------------------------------------- */

/* Closes a full list, which takes effect at once if all its rows have arrived. Returns false if the
 * declaration adds nothing new. */
bool sw_full_list_declare(struct sw_engine *e, const struct sw_batch_report *declared);
/* Returns how many of a batch's `declared` rows must arrive, given the share that the feed's
 * `missing` key tolerates. */
uint32_t sw_rows_needed(const struct sw_feed *f, uint32_t declared);

/* ---- pending.c ---------------------------------------------------------------------------- */

/* Removes the pending events that came in the file with this import id. */
void sw_pending_retract(struct sw_engine *e, struct sw_str import);

/* ---- rows.c ------------------------------------------------------------------------------- */

/* Writes the row that records the open task of a pending event, or deletes it if `deleted`. */
void sw_persist_pending(struct sw_engine *e, const struct sw_pending_event *p, bool deleted);

#endif
