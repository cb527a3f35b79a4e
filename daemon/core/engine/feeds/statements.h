/* statements.h - how the rows of departments' tables and messages become statements, for the
 * service and the office. statements/README.md explains the design. Layer: engine. */
#ifndef ENGINE_FEEDS_STATEMENTS_H
#define ENGINE_FEEDS_STATEMENTS_H

#include <shouwang/base/intern.h>
#include <shouwang/engine/engine.h>
#include <shouwang/model/event.h>

/* The reason in the acknowledgement of a subscribed row that is only counted. */
#define SW_UNREGISTERED "unregistered"

/* What the sender of a table has to know about one of its rows. */
enum sw_row_remark {
    SW_REMARK_NONE,
    SW_REMARK_POSTPONED,      /* it has to be offered again in the next round */
    SW_REMARK_OUTDATED,       /* a newer version stays */
    SW_REMARK_OUTDATED_WORSE, /* the same, but the row would have added or raised a record */
    SW_REMARK_MAY_REPEAT,     /* it counts, but may be a stored row under another number */
    SW_REMARK_MAY_CORRECT,    /* it counts, but may be a stored row with another amount */
    SW_REMARK_MISNAMED        /* it waits, because its name and its number are two people's */
};

/* The round in which no row is postponed. */
constexpr uint32_t SW_LAST_ROUND = 3;

/* One table, while its rows are offered. Round 0 has all rows, and each further round those that
 * were postponed. A row that resembles a stored one waits until it is known what else the table
 * has, and the closer of two such rows comes first. */
struct sw_table_match {
    struct sw_intern listed; /* the ids of a read's rows */
    /* The senders of earlier tables that share a row with this one: under the same key
     * (`repeated`), or under another (`renumbered`). */
    struct sw_intern repeated, renumbered;
    struct sw_intern names; /* those of all registered persons, once a row has needed them */
    uint32_t round;
    bool is_reviewed;          /* a person has seen what the table does, or is being shown it */
    bool is_retry;             /* it is one refused row, corrected without a preview */
    bool corrects;             /* a person has said that doubtful rows are the stored ones */
    enum sw_row_remark remark; /* about the last row; the caller resets it */
};

/* Frees the members of *table. */
void sw_table_match_free(struct sw_table_match *table);

/* What the service has to do about one row. */
struct sw_admission {
    struct sw_str event[3]; /* to be logged in one commit; a repeat may need none */
    size_t n;
    const char *conflict; /* why the row is refused, or NULL */
    bool is_known;        /* its events only add evidence, so it is answered as a repeat */
    bool is_unregistered; /* it is about a stranger, and too slight to be stored */
    bool lacks_bill;      /* it is a refund that waits */
    bool needs_holds;     /* nothing is decided: log the waiting holds, and ask again */
    uint64_t held;        /* the key of the version that its file repeats without an event, or 0 */
};

/* The type of sw_is_about_erased(), which belongs to a later stage. */
typedef bool sw_erasure_test(const struct sw_engine *e, const struct sw_envelope *env);

/* Decides whether a pseudonymised event from the parser is logged, and in which form. `env` is its
 * envelope, or NULL if that is invalid. Such an event, and any that is no row, is returned as it
 * is. New texts are in `arena`. `table` is NULL for a message's row. */
[[nodiscard]] struct sw_admission sw_row_admit(const struct sw_engine *e,
                                               struct sw_table_match *table, struct sw_str event,
                                               const struct sw_envelope *env, sw_time now,
                                               sw_erasure_test *is_erased, struct sw_arena *arena);
/* Notes that the file of the event `env` repeats the version with this key, as sw_hold_event()
 * does.
 */
void sw_hold_row(struct sw_engine *e, const struct sw_envelope *env, uint64_t key, sw_time now);

/* What a read's row would do to the stored one. */
enum sw_row_impact {
    SW_IMPACT_NONE, /* it says the same, or none is stored */
    SW_IMPACT_CHANGE,
    SW_IMPACT_REVERSAL /* the department has voided it */
};

/* Compares a pseudonymised event of a read with the stored row, and notes that the read has it. */
enum sw_row_impact sw_row_impact_of(const struct sw_engine *e, struct sw_table_match *table,
                                    struct sw_str event, sw_time now, struct sw_arena *arena);

/* ---- batches ------------------------------------------------------------------------------ */

enum sw_batch_kind { SW_TABLE_BATCH, SW_MESSAGE_BATCH, SW_ANY_BATCH };

/* Checks whether rows with SW_ROW_LINKED wait for the end of a table or message. */
bool sw_rows_are_deferred(const struct sw_engine *e, enum sw_batch_kind which);
/* Returns the event that lets some hundreds of them take effect. `import` is the batch's import id,
 * or empty. */
struct sw_str sw_batch_end(enum sw_batch_kind which, struct sw_str import, struct sw_arena *arena);

/* ---- subscriptions ------------------------------------------------------------------------ */

/* A row that stands, as a subscription has last seen it. */
struct sw_subscribed_row {
    uint64_t id, version; /* the keys of its event in a read, and of its contents */
    sw_day day;
};

/* Returns the number that stands for a subscription, given its events' `source` and
 * SW_SUBSCRIPTION. */
uint32_t sw_subscription_number(const struct sw_engine *e, struct sw_str source, struct sw_str id);
/* Returns how many versions all rows together have. */
uint32_t sw_version_count(const struct sw_engine *e);
/* Fills *out from the i-th of those. Returns false if it does not stand, was last seen in another
 * table, or is pending and thus left to a person. */
bool sw_subscribed_row_at(const struct sw_engine *e, uint32_t subscription, uint32_t i,
                          struct sw_subscribed_row *out);
/* Returns the pseudonymised statement that the subscription `id` lacks the row of a version, or an
 * empty text if that no longer stands. */
struct sw_str sw_row_absence(const struct sw_engine *e, struct sw_str source, struct sw_str id,
                             uint64_t version, struct sw_arena *arena);

/* ---- others ------------------------------------------------------------------------------- */

/* Checks whether an event comes from a layout, or claims to. */
bool sw_is_of_table(const struct sw_envelope *env);
/* Checks whether an event comes from a subscription's read. */
bool sw_is_read(const struct sw_envelope *env);
/* Checks whether an event is a statement, for sw_derive(). */
bool sw_is_statement(const struct sw_envelope *env);
/* Returns the day on which the table that brought the record with this key was drawn up or, if it
 * has no date, imported. Returns 0 for a record that is no row. */
sw_day sw_row_table_day(const struct sw_engine *e, uint64_t key);
/* Returns the pseudonymised event that logs the answer in an applied review command. It is empty
 * unless the item was a question about rows, and the answer bears on them. */
struct sw_str sw_question_outcome(const struct sw_engine *e, const struct sw_envelope *command,
                                  struct sw_arena *arena);
/* Has captured deletes evaluated at once, so that a preview shows what they would come to. */
void sw_deletions_skip_waits(struct sw_engine *e);
/* Derives all rows again, and returns how many records the histories have otherwise. */
uint32_t sw_rows_verify(const struct sw_engine *e);
/* Checks whether an event that was just applied has left the event that it reverses in force,
 * under another subject. Takes the households that it searches from *budget. Once that is used up,
 * every reversal without its original is reported. */
bool sw_reversal_has_missed(const struct sw_engine *e, struct sw_str event, int64_t *budget,
                            struct sw_arena *arena);

#endif
