/* entrance_internal.h - an input on its way through the stages, and what each stage does. stages.c
 * has their order. Private to entrance/. */
#ifndef ENTRANCE_INTERNAL_H
#define ENTRANCE_INTERNAL_H

#include "core/engine/evaluate/emergency.h"
#include "core/model/events/details.h"
#include "core/model/events/feed_message.h"
#include "service/loop/service_internal.h"

enum stage_result {
    STAGE_GO_ON,
    /* The input has its answer, or will get it after the commit. That may be SW_ACK_LATER. */
    STAGE_ANSWERED,
    /* The service cannot take the input yet, and sends no acknowledgement. It calls the source's
     * resume() when the input should be pushed again. */
    STAGE_LATER
};

/* One input on its way through a list of stages. */
struct incoming {
    struct sw_service *service;
    struct sw_arena *arena;
    struct sw_offer offer;  /* a copy, which the stages change */
    struct sw_str original; /* the body with its personal data; it must never be stored */
    unsigned int crashes;   /* how often this input has crashed the daemon */
    uint64_t unresolved;    /* sw_service_count_unresolved() before the first stage */

    /* What the stages have found, in their order. */
    struct sw_feed_rows *messages; /* the rows of each of the feed's own messages in the body */
    size_t n_messages;
    bool has_news;  /* one of those rows has been stored */
    bool is_repeat; /* all of them were known */
    struct sw_tidied tidied;
    bool is_text;                /* it has passed sw_entrance_check_text() */
    struct sw_envelope by_names; /* a row's event, before its names are replaced by ids */
    sw_time now;                 /* the time at which it is applied */
    enum sw_verdict verdict;
    struct sw_refused refused; /* why it is rejected, or why a stored event is pending */
    bool is_unregistered;      /* see struct sw_admission */
};

/* The answer to a row of a feed's own message. Its sender gets one for all rows together. */
struct sw_row_answer {
    struct sw_arena *arena; /* receives the text */
    struct sw_ack ack;
    enum sw_refusal why;
};

typedef enum stage_result entrance_stage(struct incoming *in);

/* ---- stages.c ----------------------------------------------------------------------------- */

/* Runs the stages for the kind of input that in->offer is. */
enum stage_result sw_entrance_run_offer(struct incoming *in);
/* Runs the stages for the outbox's own result of sending a message. in->now must be set. */
void sw_entrance_run_send_result(struct incoming *in);
/* Gives an event that the daemon has written the form in which it would be logged. */
void sw_entrance_run_dry(struct incoming *in);
/* Checks whether an offer comes from a form or command, whose user sees a refusal at once. */
bool sw_offer_is_form(const struct sw_offer *o);

/* ---- arrival.c ---------------------------------------------------------------------------- */

/* Converts the body to UTF-8. A byte that cannot be decoded leaves the text invalid. */
entrance_stage sw_entrance_decode;
/* Parses an event. One that is not JSON goes on without a tree, and is rejected when it has its
 * pseudonyms. */
entrance_stage sw_entrance_parse;
/* Leaves out an event's unknown or unreadable details, so that the rest counts. */
entrance_stage sw_entrance_tidy;
/* Replaces identity numbers, phone numbers, names and addresses by pseudonyms. An event is then
 * parsed, unless its tree is still valid. */
entrance_stage sw_entrance_pseudonymise;
/* Replaces ids that are plain hashes by keyed ones, and reads an event's attributes. */
entrance_stage sw_entrance_key_ids;
/* Rejects an input that has been changed although its original is not valid UTF-8. A name with
 * invalid bytes becomes a valid pseudonym, which would hide the error from the parser. */
entrance_stage sw_entrance_check_text;
/* Replaces the names in a row's event by ids. Rejects the row if that fails, and ignores one that
 * has nothing to change. */
entrance_stage sw_entrance_resolve_names;
/* Makes offer.author the author of an event, whatever its sender wrote. */
entrance_stage sw_entrance_stamp_author;
/* Adds SW_WITH_PLACES and SW_ROW_STATES to the retraction of a file. */
entrance_stage sw_entrance_mark_retraction;
/* Marks bad news that names an unregistered member of its household (unregistered.h). */
entrance_stage sw_entrance_mark_new_member;

/* ---- messages.c --------------------------------------------------------------------------- */

/* Takes and answers JSON that is no CloudEvent, if layouts read the messages of its feed. */
entrance_stage sw_entrance_take_message;

/* The outcome of the rows of an input's messages so far. Begin with `in` and zeros. */
struct tally {
    struct incoming *in;
    size_t message;                /* the index of the message being offered, row by row */
    bool has_begun;                /* that message has been counted */
    const struct sw_feed_row *row; /* its next row */
    uint32_t accepted, refused;    /* rows; repeats are accepted too */
    bool has_unread;               /* a refused part has unknown contents */
    const char *pending;           /* why a stored row waits, or NULL */
    struct sw_str later;           /* why the sender has to send the message again, or empty */
    enum sw_refusal why;
    struct sw_str reasons;
};

/* Checks whether layouts read the messages of this feed. */
bool sw_feed_has_layouts(const struct sw_service *p, struct sw_str name);
/* Returns the first of the messages in a decoded input, or NULL if it is not JSON or is meant as a
 * CloudEvent. */
const struct sw_json *sw_messages_parse(struct incoming *in);
/* Has the layouts read each message, and sets in->messages. */
void sw_messages_read(struct incoming *in, const struct sw_json *first);
/* Returns the messages in the form in which they are listed, but without pseudonyms. */
struct sw_str sw_messages_listed(const struct incoming *in, const struct sw_json *first);
/* Offers the next row, with `scratch` for its work. Returns false if the service cannot take it
 * yet. All rows have been offered when t->message is in->n_messages. */
bool sw_messages_offer_row(struct tally *t, struct sw_arena *scratch);
/* Checks whether the answer will list the input among the rejected ones. */
bool sw_messages_get_listed(const struct tally *t);
/* Answers the sender. An input that gets listed must have the body of sw_messages_listed(). */
enum stage_result sw_messages_answer(struct tally *t);

/* ---- long_messages.c ---------------------------------------------------------------------- */

/* Takes over a message that is larger than an event may be, and answers it in a later turn of the
 * loop. Refuses, without reading it, an input that is too large for a message or far too large for
 * an event. */
entrance_stage sw_entrance_take_long;
/* Checks whether an offer has to wait for a long message: it would overtake that, or is another
 * long one of the same feed. */
bool sw_waits_for_long_message(const struct sw_service *p, const struct sw_offer *o);

/* ---- long_reading.c ----------------------------------------------------------------------- */

/* Decodes, parses and converts a long input, and appends the results to `out`. */
void sw_long_reading_put(struct incoming *in, struct sw_buf *out);
/* Does that as a child process, which writes to stdout. `in` is a struct incoming. Returns the exit
 * code, which is not 0 if the results would need too much memory. */
int sw_long_reading_main(void *in);
/* Sets in->messages from such results, into which they point. Returns the text of
 * sw_messages_listed(). If the input holds no messages, it sets in->refused instead. */
struct sw_str sw_long_reading_take(struct incoming *in, struct sw_str results);

/* ---- callbacks.c -------------------------------------------------------------------------- */

/* Parses a reply or a delivery report into offer.callback. */
entrance_stage sw_entrance_parse_callback;
/* Remembers and answers the reply to a message of `gateway test`, which must not reach the engine.
 * Like the next stage, it does not read an input that has crashed the daemon. */
entrance_stage sw_entrance_take_test_reply;
/* Remembers a delivery report that is about a message of `gateway test`. */
entrance_stage sw_entrance_note_test_report;
/* Replaces residents' names in a reply by references to their households (privacy/names.c). */
entrance_stage sw_entrance_replace_names;
/* Answers an input without logging it, if it cannot change any state. The log is permanent and a
 * stranger may know the URL for callbacks, so only effective ones may make it grow. */
entrance_stage sw_entrance_skip_ineffective;
/* Pseudonymises the outbox's own result as plain text, and keys its reference. */
entrance_stage sw_entrance_pseudonymise_result;

/* Logs what has just become of `o` if it is a reply or a delivery report. `reason` names a refusal.
 */
void sw_service_log_callback(struct sw_service *p, const struct sw_offer *o, enum sw_ack_kind kind,
                             const char *reason);

/* ---- feeds.c ------------------------------------------------------------------------------ */

/* Rejects an event that its feed may not send. If the rules do not declare that feed, the sender is
 * asked to try again later instead. An event without a feed goes on. The body may change; see
 * sw_feed_set_actor(). */
entrance_stage sw_entrance_authorise;

/* Returns the counters of the feed `name`, adding them if needed. The pointer is valid until
 * another feed is added. */
struct sw_feed_counts *sw_service_feed(struct sw_service *p, struct sw_str name);
/* Returns true if the feed has added fewer inputs to the current batch (the next database
 * transaction) than every feed is guaranteed, so that it may add another even if the batch is
 * full. */
bool sw_service_has_share(const struct sw_feed_counts *f);

/* ---- apply.c ------------------------------------------------------------------------------ */

/* Sets in->now to the county's time. An event with a matching time first confirms a clock that is
 * far ahead. The sender is asked to try again later if the input is live during backfill, or if the
 * log is still empty and the system date is implausible. */
entrance_stage sw_entrance_set_time;
/* Sets in->now to the own time of a backfill event, unless that has passed. Rejects one that is
 * dated in the future. In a county that is live, its sender is asked to try again later. */
entrance_stage sw_entrance_backdate;
/* Advances the engine to in->now. Returns STAGE_LATER if that takes more than one turn of the loop.
 */
entrance_stage sw_entrance_catch_up;
/* Applies the input, and sets in->verdict. */
entrance_stage sw_entrance_apply;
/* Applies the events that bring the county up to date with a table's row, all in one commit, and
 * sets in->verdict. Rejects a row that conflicts with a stored one. */
entrance_stage sw_entrance_apply_row;
/* Applies an event as a row if sw_offer_is_table_row(), and otherwise as it is. */
entrance_stage sw_entrance_apply_event;

/* Checks whether a parsed event stands for a row of a table. */
bool sw_offer_is_table_row(const struct sw_offer *o);

/* ---- answers.c ---------------------------------------------------------------------------- */

/* Rejects an input without its text, if it has crashed the daemon even while being rejected. */
entrance_stage sw_entrance_reject_unreadable;
/* Rejects an input that has crashed the daemon SW_FATAL_CRASHES times, and keeps it for a retry. */
entrance_stage sw_entrance_reject_fatal;
/* Counts and answers an input according to in->verdict. A stored event with a doubtful part is also
 * listed among the rejected inputs. */
entrance_stage sw_entrance_answer;

/* Rejects the input `o` permanently: stores it in the table of rejected inputs, and informs its
 * sender after the commit. */
void sw_service_reject(struct sw_service *p, const struct sw_offer *o,
                       const struct sw_refused *refused);
/* Asks the sender of the input `o` to send it again later (SW_ACK_LATER), with the explanation
 * `why`. If the sender cannot be answered, it would never resend the event, so the event is stored
 * as a rejected input instead. */
void sw_service_later(struct sw_service *p, const struct sw_offer *o, const char *why);
/* Returns true if `o` is an event whose sender gets no acknowledgement, such as one received
 * through a ZeroMQ subscription. */
bool sw_offer_has_no_ack(const struct sw_offer *o);
/* Returns the counter that rises when an input like `o` is left unresolved: its sender is asked to
 * send it again, or it is rejected and its sender cannot be notified. */
uint64_t sw_service_count_unresolved(const struct sw_service *p, const struct sw_offer *o);
/* Rejects an input like sw_service_reject(), with the explanation `text`. Returns STAGE_ANSWERED.
 */
enum stage_result sw_incoming_reject(struct incoming *in, enum sw_refusal why, const char *text);
/* Acknowledges a message whose rows are stored, with a warning about in->tidied. `reason` says why
 * one of them is pending, or is "". Returns STAGE_ANSWERED. */
enum stage_result sw_incoming_confirm(struct incoming *in, const char *reason);
/* Acknowledges an input that changes nothing (SW_ACK_REPEATED). Returns STAGE_ANSWERED. */
enum stage_result sw_incoming_ignore(struct incoming *in, const char *reason);

/* ---- gaps.c ------------------------------------------------------------------------------- */

/* Marks an event's sequence number, if it has one, as received. The number stays missing if the
 * event was garbled or is left unresolved. */
entrance_stage sw_entrance_note_sequence;
/* Returns the value of SW_ROW_COUNTED for one of in->messages, or 0. */
int64_t sw_entrance_counted(const struct incoming *in, const struct sw_feed_rows *m);

/* ---- rejected.c --------------------------------------------------------------------------- */

/* Counts the input `o` as rejected, and adds a row for it to the batch that will be committed next.
 * Returns the pseudonymised text that explains the rejection, which belongs to that batch. */
struct sw_str sw_service_store_rejected(struct sw_service *p, const struct sw_offer *o,
                                        const struct sw_refused *refused);
/* Adds the change that sw_service_note_row() describes to the open batch. */
void sw_service_store_row(struct sw_service *p, const struct sw_offer *o);
/* Records whether the input `o` was finally accepted or rejected. If it was a successful retry, the
 * stored rejected input is closed, and so are the refused rows of a file that it retracts. An event
 * that has just arrived from a feed updates that feed's rejection rate. */
void sw_service_note_verdict(struct sw_service *p, const struct sw_offer *o, enum sw_ack_kind kind);
/* Logs an SW_IN_EMERGENCY input if a rejected event may be an emergency. The fields of a fatal
 * one are not read. If even looking up its subject crashes, the next attempt reports its kind
 * alone. */
void sw_service_report_emergency(struct sw_service *p, const struct sw_offer *o,
                                 enum sw_refusal why);
/* Does the same for an event of which `readable` says how much can be trusted. One without a type
 * is reported as unread. */
void sw_service_examine_refused(struct sw_service *p, const struct sw_offer *o,
                                enum sw_readable readable);
/* Logs an SW_IN_EMERGENCY input if an unread input may hold an emergency. */
void sw_service_report_unread(struct sw_service *p, const struct sw_unread *unread);
/* Does the same for an offer, unless it is backfill or a retry. See struct sw_unread for `is_lost`.
 */
void sw_service_report_unread_offer(struct sw_service *p, const struct sw_offer *o, bool is_lost);
/* Checks whether a pseudonymised text has the identity number of an erased person. */
bool sw_names_erased_person(struct sw_service *p, struct sw_str text, struct sw_arena *arena);

/* ---- awaited.c ---------------------------------------------------------------------------- */

/* Returns the number under which the row of a record or notice is listed (rejected.c). */
int64_t sw_refused_row_key(const struct sw_service *p, const struct sw_json *notice);
/* Writes the member of a refused row's record by which its correction is recognised. `row` has the
 * readable parts of that row, pseudonymised, and `was_offered` says that it has passed the parser.
 */
void sw_awaited_put(const struct sw_service *p, const struct sw_envelope *row, bool was_offered,
                    struct sw_jw *w);
/* Begins to wait for the row of a record that is being stored. */
void sw_awaited_add(struct sw_service *p, const struct sw_json *record);
/* Closes the refused rows for which a stored or, unless `is_new`, repeated row stands. */
void sw_awaited_close(struct sw_service *p, const struct sw_offer *o, bool is_new);
/* Closes the refused rows of registers and staff lists that are known by the names in a row. */
entrance_stage sw_entrance_close_by_names;

#endif
