/* erasure.h - what the store needs in order to erase a person or a household. Layer: store.
 *
 * An erasure passes over the database twice, with the same code (sql/erase.c). The survey only
 * reads, beside the owner, and lists the rows that would change. The commit then visits just those
 * rows and the newer ones, so its duration does not depend on the length of the log. */
#ifndef STORE_ERASURE_H
#define STORE_ERASURE_H

#include "service/store/backend.h"

/* The tables that grow with the years and whose rows do not change. A commit scans all others. */
enum sw_surveyed_table {
    SW_SURVEYED_EVENT,
    SW_SURVEYED_STEP,
    SW_SURVEYED_MESSAGE,
    SW_SURVEYED_TASK,
    SW_SURVEYED_IDENTITY,
    SW_SURVEYED_AUDIT,
    SW_SURVEYED_OWN_EVENT,
    SW_SURVEYED_TABLES
};

/* What a survey has found. It starts zeroed, and each further round adds the newer rows. */
struct sw_survey {
    int64_t began;   /* the end of the log in the first round */
    uint64_t reach;  /* the value of sw_store_erasure.reach() after that round */
    uint64_t edited; /* a checksum of the edited inputs */
    struct {
        int64_t last;       /* the highest key that has been surveyed */
        struct sw_buf keys; /* those of the rows to visit again, separated by commas */
    } table[SW_SURVEYED_TABLES];
};

/* Describes the erasure of a person or a household (see engine/erase/erase.h). In the transaction
 * of the batch, the backend redacts every text that mentions them, and leaves no byte of the old
 * text in the file. A server's files are rewritten the next night. */
struct sw_store_erasure {
    void *ctx;
    /* JSON array of the ids of the households from whose cases this erasure removes personal
     * data */
    struct sw_str households;
    /* JSON array of the numbers, as strings, of the applications to delete */
    struct sw_str applications;
    /* the same for the review items whose text is by or about the erased subject */
    struct sw_str reports;
    /* placeholder id that replaces an erased household's id; empty if only one person is erased */
    struct sw_str renamed;
    /* the placeholder text that is stored in place of each text that the erasure deletes */
    struct sw_str mark;
    /* Sees every logged input before the first call of `input`, which edits those that matter. */
    void (*learn)(void *ctx, const struct sw_input *in);
    /* Removes an erased person's or household's data from one logged input. Writes the remaining
     * body to `out` and returns true, or returns false if the input stays unchanged. `has_step`
     * says that the input caused a step in a case of an affected household. */
    bool (*input)(void *ctx, const struct sw_input *in, bool has_step, struct sw_buf *out);
    /* Returns true if `text` mentions the erased person or household. */
    bool (*mentions)(void *ctx, struct sw_str text);
    /* Returns true if a rejected input is about the erased person or household. */
    bool (*is_theirs)(void *ctx, struct sw_str body);
    /* Returns a text or JSON document without the erased names, ids and phones, which is `text`
     * itself if it has none. `household` is the id of the household that it is about, or empty. */
    struct sw_str (*scrub)(void *ctx, struct sw_str household, struct sw_str text,
                           struct sw_arena *arena);
    /* Writes to `out` what may remain of `json`, a step's data or a case's causes, after the
     * erasure. */
    void (*redact)(void *ctx, struct sw_str json, struct sw_buf *out);
    /* Returns a checksum of all that the callbacks above search for. */
    uint64_t (*reach)(void *ctx);

    /* ---- only for the commit ---- */

    /* If the erasure now reaches further than this survey, or edits an input differently, nothing
     * is committed and the commit returns SW_EINVALID without calling `check`. */
    const struct sw_survey *survey;
    /* Checks that the database is still usable after the erasure. It is called just before the
     * commit, with a read-only connection that sees the changes. If it fails, nothing is committed
     * and the commit returns SW_EINVALID. */
    enum sw_code (*check)(void *check_ctx, void *reader, struct sw_err *err);
    void *check_ctx;
};

#endif
