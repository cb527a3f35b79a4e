/* row_change.h - the attributes of an event that stands for a captured change of a table's row, or
 * for a row of a department's own message.
 * Layer: model. Pure. */
#ifndef MODEL_ROW_CHANGE_H
#define MODEL_ROW_CHANGE_H

#include <shouwang/base/date.h>

/* An attribute: where the change stands among those of its row, as sw_position_format() writes it.
 */
#define SW_ROW_POSITION "rowposition"
/* An attribute: the id that the row's key gives. */
#define SW_ROW_KEY "rowkey"
/* An attribute: the id that the row's key gave before this change, if that was another. */
#define SW_ROW_FORMER_KEY "rowformerkey"
/* The type of an event about a feed that has only the attributes of this file. As an input, it says
 * that the row with SW_ROW_KEY is deleted or cancelled. In the log, it stands for a change or a
 * message that has left the county's records as they were. */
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
/* Of an SW_ROW_CHANGED event for a message that changes nothing: the id of its record's current
 * version. */
#define SW_ROW_CURRENT "rowcurrent"
/* Of such an event, if the message says what an earlier version said: that version's id. The event
 * that brings those contents back has it too. */
#define SW_ROW_RETURNS_TO "rowreturnsto"
/* A boolean beside it: that version has the message's amounts before its refunds are deducted. */
#define SW_ROW_GROSS "rowgross"

enum { SW_RESTART_MAX = 10 /* the highest number by which a restart of a counter is recognised */ };

/* Checks whether two sequence numbers are too far apart for one of them to be merely late. */
static inline bool sw_sequence_is_far_below(int64_t low, int64_t high)
{
    return low <= high / 2 && high - low > 100;
}

/* The values of `before` and `after` that are no hashes. */
enum { SW_IMAGE_UNKNOWN, SW_IMAGE_ABSENT };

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

#endif
