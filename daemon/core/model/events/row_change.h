/* row_change.h - the attributes that make an event a statement about a row, and that order it among
 * the others. Layer: model. Pure. */
#ifndef MODEL_ROW_CHANGE_H
#define MODEL_ROW_CHANGE_H

#include <shouwang/base/date.h>

/* An attribute that says what an event states about a row: SW_STATES_RECORD, SW_STATES_REFUND, a
 * person's answer, or the end of a batch. With SW_ROW_VOID, the record or refund is void. An event
 * without it is from 4.0 or 4.1, or about a list. A retraction has it as a boolean. */
#define SW_ROW_STATES "states"
constexpr char SW_STATES_RECORD[] = "record";
constexpr char SW_STATES_REFUND[] = "refund";
constexpr char SW_STATES_BATCH_END[] = "end";
/* A boolean attribute: other rows of its table or message may offset it, so it takes effect
 * together with those, at the end of the batch. */
#define SW_ROW_LINKED "rowlinked"
/* An attribute that the entrance sets, with words about the row's batch: that it is a message
 * although it has an import id, that a person has confirmed its preview, or that a similar row of
 * an earlier table is the same record. */
#define SW_ROW_BATCH "rowbatch"
constexpr char SW_BATCH_MESSAGE[] = "message";
constexpr char SW_BATCH_REVIEWED[] = "reviewed";
constexpr char SW_BATCH_CORRECTS[] = "corrects";
/* An attribute: where a captured change stands among those of its row, as sw_position_format()
 * writes it. */
#define SW_ROW_POSITION "rowposition"
/* An attribute: the id that the row's key gives, if the event has another. */
#define SW_ROW_KEY "rowkey"
/* The type of an event about a feed. As an input, it says that the row with SW_ROW_KEY is deleted
 * or cancelled, and it is logged as such if that row is unknown. It also ends a batch, and records
 * a change that has left a list as it was. */
#define SW_ROW_CHANGED "feed.row.changed"
/* The type of an event about a feed: its captured table, which `table` in the data names, has been
 * emptied. That changes no record. */
#define SW_TABLE_TRUNCATED "feed.table.truncated"

/* Attributes of a message's row: the low 32 bits of the sender's sequence number, a hash of the
 * name of its counter, and, if the message is retried, when it first arrived. */
#define SW_ROW_SEQUENCE "rowsequence"
#define SW_ROW_COUNTER  "rowcounter"
#define SW_ROW_ARRIVED  "rowarrived"
/* Of a numbered one: how far its counter has got since it last began, if that is known. */
#define SW_ROW_COUNTED "rowcounted"

enum { SW_RESTART_MAX = 10 /* the highest number by which a restart of a counter is recognised */ };

/* Checks whether two sequence numbers are too far apart for one of them to be merely late. */
static inline bool sw_sequence_is_far_below(int64_t low, int64_t high)
{
    return low <= high / 2 && high - low > 100;
}

/* The values of `before` and `after` that are no hashes. */
enum { SW_IMAGE_UNKNOWN, SW_IMAGE_ABSENT };
/* The `label` of a snapshot's row. All others are odd, or 0. */
constexpr uint32_t SW_LABEL_SNAPSHOT = 2;

/* What a message says about the order of a change. A member is 0 if the message does not give it.
 */
struct sw_position {
    sw_time time;   /* by the database's clock */
    uint64_t log;   /* the place in the database's log */
    uint32_t step;  /* orders the changes that share that place */
    uint32_t label; /* a hash of what else distinguishes messages with the same content */
    /* Hashes of the row's cells. They are too short to confirm a guess at those. */
    uint32_t before, after;
};

#define SW_POSITION_SIZE (2 * sizeof(struct sw_position) + 1)
/* Writes a position and a NUL. It uses only letters, since long numbers would be pseudonymised. */
void sw_position_format(const struct sw_position *p, char out[SW_POSITION_SIZE]);
/* Parses the output of sw_position_format(). Returns false for any other text. */
bool sw_position_parse(struct sw_str text, struct sw_position *out);
/* Checks whether two positions are those of one change, if they come with the same contents. */
bool sw_position_repeats(const struct sw_position *a, const struct sw_position *b);
/* Checks whether a change that has come before can have been made again after its row's `last` one,
 * as when a value goes back and forth within a second. */
bool sw_position_may_recur(const struct sw_position *next, const struct sw_position *last);
/* Checks whether a change that has not come before is newer than its row's `last` one.
 * `has_existed` says whether any change so far has stated the row. */
bool sw_position_follows(const struct sw_position *next, const struct sw_position *last,
                         bool has_existed);

#endif
