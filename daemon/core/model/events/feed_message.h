/* feed_message.h - a department's message in its own JSON format, and the events that its layouts
 * make of it. The entrance asks, and office/tables/messages/ answers. Layer: model. */
#ifndef MODEL_FEED_MESSAGE_H
#define MODEL_FEED_MESSAGE_H

#include <shouwang/base/date.h>
#include <shouwang/base/json.h>

/* The most bytes of a message on any route. SW_EVENT_BYTES_MAX applies to each of its rows. */
enum { SW_MESSAGE_BYTES_MAX = 8 << 20 };

/* The reason in the acknowledgement of a message that is only counted, as its layouts want. */
#define SW_PASSED_OVER "passed_over"
/* The first words of a refusal if the message's other rows count. Senders rely on them, so they are
 * the same in every language. */
#define SW_STORED_IN_PART "stored in part"

struct sw_feed_message {
    struct sw_str feed;  /* if it is empty, the layouts of all feeds are tried */
    struct sw_str topic; /* empty if it came without one */
    const struct sw_json *json;
    sw_time now;
};

/* An event of a message, or a row of it that is refused. */
struct sw_feed_row {
    struct sw_feed_row *next;
    struct sw_str layout; /* its name */
    /* A CloudEvent. For a refused row, it has the readable parts and may be empty. */
    struct sw_str event;
    struct sw_str why; /* the reasons for refusing the row, or empty */
    bool is_too_large; /* that is its reason */
};

/* The member in which a listed message has its sw_feed_rows.key, for the sender to find it by. */
#define SW_MESSAGE_KEY "shouwangkey"

/* The outcome of one message. */
struct sw_feed_rows {
    struct sw_feed_row *first, *last;
    uint32_t
        skipped; /* rows that their layout passes over, or 1 for a message that has none for any */
    struct sw_str why_skipped;
    /* Why no layout takes the message, with the nearest one and what it lacks; otherwise empty. */
    struct sw_str unfit;
    /* The values of the layout's `key:` that lie outside the message's arrays of rows, or empty. */
    struct sw_str key;
    struct sw_str import; /* the message's SW_IMPORT_ID, or empty; the entrance sets it */
    /* The name of the sender's counter, and its sequence number, which is 0 if there is none. */
    struct sw_str counter;
    int64_t sequence;
    /* The paths of the unreadable values without which rows count, and their number. */
    struct sw_str ignored;
    uint32_t n_ignored;
};

/* Appends a list of rows, which ends with `last`. */
static inline void sw_feed_rows_add(struct sw_feed_rows *rows, struct sw_feed_row *first,
                                    struct sw_feed_row *last)
{
    if (first == NULL)
        return;
    *(rows->first == NULL ? &rows->first : &rows->last->next) = first;
    rows->last = last;
}

/* Appends the rows of `more`, and adds its counts. */
static inline void sw_feed_rows_append(struct sw_feed_rows *rows, const struct sw_feed_rows *more)
{
    sw_feed_rows_add(rows, more->first, more->last);
    rows->skipped += more->skipped;
    rows->n_ignored += more->n_ignored;
    if (rows->ignored.n == 0)
        rows->ignored = more->ignored;
}

/* Splits a text into the JSON values of its messages, and returns the first; `next` links the
 * others. The text is one value, an array of them or several on new lines, and may follow a topic
 * and a space. That topic is stored in *topic. Returns NULL if the text is none of these.
 * A broken character spoils only its own value; see sw_json_repair(). */
const struct sw_json *sw_feed_messages_parse(struct sw_arena *arena, struct sw_str text,
                                             struct sw_str *topic);
/* Returns about how many bytes a message has as plain JSON. For a row, set `is_row`: the objects in
 * its arrays are then left out, because they are rows of their own. */
size_t sw_feed_message_size(const struct sw_json *json, bool is_row);
/* Returns messages as a text that sw_feed_messages_parse() reads, without needless escapes. */
struct sw_str sw_feed_messages_text(struct sw_arena *arena, const struct sw_json *first,
                                    struct sw_str topic);

#endif
