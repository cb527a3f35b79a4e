/* row_versions.h - follows the rows of departments' tables as they change. README.md in this folder
 * explains the design. Layer: engine. */
#ifndef ENGINE_FEEDS_ROW_VERSIONS_H
#define ENGINE_FEEDS_ROW_VERSIONS_H

#include <shouwang/base/intern.h>
#include <shouwang/engine/engine.h>
#include <shouwang/model/event.h>

/* The reason in the acknowledgement of a subscribed row that is only counted. */
#define SW_UNREGISTERED "unregistered"

enum { SW_ROW_EVENTS_MAX = 9 };

/* How much a row has in common with a stored one that has another key, but the same person and day.
 * The closest comes first. */
enum sw_likeness { SW_SAME_AMOUNT = 1, SW_SAME_TOTAL, SW_SAME_DAY, SW_UNLIKE };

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

/* One table, while its rows are offered. Round 0 has all rows, and each further round those that
 * were postponed. A row is matched in the round of its enum sw_likeness, so close matches win. */
struct sw_table_match {
    struct sw_intern listed; /* the keys of the rows that the table has, or has been matched with */
    /* the earlier tables of which it repeats a row under the same key, and under another key */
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

/* The events that make the county's records equal to one row. An unchanged row may need none. */
struct sw_row_plan {
    struct sw_str event[SW_ROW_EVENTS_MAX];
    size_t n;
    bool is_unregistered; /* the row is about a stranger, and too slight to be stored */
    /* An event that only records what a message has shown about order. The row is still a repeat.
     */
    struct sw_str note;
    const char *conflict; /* why the row is refused, or NULL */
    /* The key of a stored version that the row stands for without an event, and of one that it
     * would have reversed, or 0. The row's file holds these (holds.h). */
    uint64_t held, held_reversal;
};

/* The type of sw_is_about_erased(), which belongs to a later stage. */
typedef bool sw_erasure_test(const struct sw_engine *e, const struct sw_envelope *env);

/* Compares a pseudonymised event from the parser with its row's current version. `env` is its
 * envelope, or NULL if that is invalid. Such an event, and any that is no row, is returned as it
 * is. New texts are in `arena`. If `table` is NULL, the row is recognised only by its key. */
struct sw_row_plan sw_row_plan(const struct sw_engine *e, struct sw_table_match *table,
                               struct sw_str event, const struct sw_envelope *env, sw_time now,
                               sw_erasure_test *is_erased, struct sw_arena *arena);

/* What a row would do to its current version. */
enum sw_row_impact {
    SW_IMPACT_NONE, /* it says the same, or no version counts */
    SW_IMPACT_CHANGE,
    SW_IMPACT_REVERSAL /* the department has voided or refunded it */
};

/* Compares an event like sw_row_plan(), but only classifies the difference. */
enum sw_row_impact sw_row_impact_of(const struct sw_engine *e, struct sw_table_match *table,
                                    struct sw_str event, sw_time now, struct sw_arena *arena);

/* Returns the day on which the table that brought the event with this key was drawn up or, if it
 * has no date, imported. Returns 0 for an event that is no row. */
sw_day sw_row_table_day(const struct sw_engine *e, uint64_t key);

/* A row that counts, and that a subscription has seen in its current version. */
struct sw_subscribed_row {
    uint64_t row, version; /* the keys of its first and its current event */
    sw_day day;
};

/* Returns the number that stands for a subscription, given its events' `source` and
 * SW_SUBSCRIPTION. */
uint32_t sw_subscription_number(const struct sw_engine *e, struct sw_str source, struct sw_str id);
/* Returns how many versions all subscriptions together have seen. */
uint32_t sw_sighting_count(const struct sw_engine *e);
/* Fills *out from the i-th of those. Returns false if it is another subscription's, has turned up
 * in another one's table since, no longer counts, or is pending and thus left to a person. */
bool sw_subscribed_row_at(const struct sw_engine *e, uint32_t subscription, uint32_t i,
                          struct sw_subscribed_row *out);
/* Returns the pseudonymised event that retracts a version, or an empty text if it does not count.
 */
struct sw_str sw_row_retraction(const struct sw_engine *e, struct sw_str source, uint64_t version,
                                struct sw_arena *arena);

/* Returns the pseudonymised events that an applied SW_REVIEW_APPROVE entails. There are none unless
 * its item has asked whether two records are one, or whether a record has changed back. */
struct sw_row_plan sw_question_outcome(const struct sw_engine *e,
                                       const struct sw_envelope *approval, struct sw_arena *arena);

/* Checks whether an event that was just applied has left the event that it reverses in force,
 * under another subject. Takes the households that it searches from *budget. Once that is used up,
 * every reversal without its original is reported. */
bool sw_reversal_has_missed(const struct sw_engine *e, struct sw_str event, int64_t *budget,
                            struct sw_arena *arena);

/* ---- for the engine's pipeline ------------------------------------------------------------- */

/* Indexes an event that has entered a history or the pending list, if it is a table's row. */
void sw_row_note(struct sw_engine *e, const struct sw_envelope *env, const struct sw_event *ev);
/* Records that a subscription has seen a version which is stored already. Returns true if the
 * event says just that, and has to be logged. */
bool sw_row_note_sighting(struct sw_engine *e, const struct sw_envelope *env,
                          const struct sw_event *ev);
/* Records the position of an accepted event that is a captured change. Returns true if it is new.
 */
bool sw_capture_note(struct sw_engine *e, const struct sw_envelope *env);
/* Applies an SW_ROW_CHANGED event, which only records a position or an order. */
enum sw_verdict sw_capture_apply(struct sw_engine *e, const struct sw_envelope *env);
/* Checks whether an event counts among the rows that a feed's batch declares. */
bool sw_is_batch_row(const struct sw_envelope *env);

#endif
