/* replace.h - streams in which a new row replaces an older one instead of adding to it.
 * Layer: model. A stream declared with `replaces:` in schema.yaml holds statements, such as "this
 * person has paid 21 000 so far this year" or "this household receives the allowance". Statements
 * compete if they have the same subject, key fields and period. Only the newest one that has not
 * been reversed is in effect. They are ordered by the time they were stated (`recordedtime`, or
 * else `time`), then by day and moment, then by event key. The others remain in the history, marked
 * as replaced, and readers skip them, except to fill the fields that the newest leaves unknown.
 *
 * A full list (struct sw_full_list) also implies that subjects missing from it no longer qualify.
 * It takes effect only when its rows have arrived, so a half-delivered list removes nothing. From
 * then on no statement older than the list is in effect, unless the list had a competing row that
 * was later reversed.
 *
 * The outcome depends only on the set of events, never on their order of arrival. */
#ifndef SHOUWANG_MODEL_REPLACE_H
#define SHOUWANG_MODEL_REPLACE_H

#include <shouwang/model/registry.h>

/* A boolean attribute of a statement: the entry is no longer listed. Such a statement needs only
 * its key fields. While it is the newest, neither it nor any that compete with it are in effect. */
#define SW_ENDS_ENTRY "unlisted"
/* The `moment` that marks such a statement. It is later than any time of day. */
enum { SW_UNLISTED_MOMENT = UINT16_MAX };

/* Returns the key of the statement that `e` corrects, or 0: one that competes with it, has the same
 * dates, and has no value about which `e` is merely silent. `e` must have data. */
uint64_t sw_tied_statement(const struct sw_history *h, const struct sw_event *e);
/* Checks whether a stream's statements can be silent about a field. */
bool sw_statements_have_gaps(const struct sw_stream *st);
/* Fills the unknown fields in `value`, of the statement in effect with these marks, from the newest
 * that it has replaced since the entry last ended. Returns the stamp of the one that has thus
 * supplied a trouble, because silence does not renew that. Otherwise returns the statement's own
 * stamp. */
uint32_t sw_statement_complete(const struct sw_stream *st, const struct sw_history *h,
                               const struct sw_record_marks *marks, struct sw_value *value);
/* Checks whether a history has any statement of a stream, even one that is not in effect. */
bool sw_has_statements(const struct sw_history *h, const struct sw_stream *st);
/* Returns the first day from `since` on of a statement about the person (SW_NONE: anybody), even
 * one that has been replaced, or SW_DAY_NEVER. Reversed statements and endings do not count. */
sw_day sw_first_statement(const struct sw_stream *st, const struct sw_history *h, uint32_t person,
                          sw_day since);
/* An entry that a list has ended, and has not listed again. */
struct sw_ending {
    unsigned char *record; /* the position of the search; NULL at first */
    sw_day day;
    sw_day last_listed; /* the day of the entry's last row, or 0 if it never had one */
    struct sw_value key[SW_FIELDS_MAX]; /* unknown except for the key fields that are no strings */
};

/* Finds the next ended entry. Of several endings in a row, the first counts. Returns false after
 * the last. */
bool sw_next_ending(const struct sw_schema *s, const struct sw_stream *st,
                    const struct sw_history *h, struct sw_ending *out);
/* Returns when the statement with this key, which `h` must hold, was stated, in seconds. */
uint32_t sw_statement_time(const struct sw_history *h, uint64_t key);
/* Returns the latest such time among a stream's statements, also those not in effect, or 0. */
uint32_t sw_latest_statement_time(const struct sw_history *h, const struct sw_stream *st);
/* Checks whether two statements of one subject compete. */
bool sw_statements_compete(const struct sw_event *a, const struct sw_event *b);

/* Returns the first day of the period, such as the year or month, that contains `day` and within
 * which newer rows of the stream replace older ones. Returns 0 if the stream's `replaces:` setting
 * in schema.yaml does not divide time into periods. */
sw_day sw_period_start(const struct sw_stream *st, sw_day day);

/* How a newly recorded event affected the rows that it can replace or be replaced by. */
struct sw_replace_result {
    /* the event changes nothing that rules can read, because a newer row remains in effect */
    bool silent;
    bool replaced; /* the event replaced an older row that was in effect */
};

/* Checks whether event `e` can change which rows of a history are replaced by newer ones. If so,
 * the caller must call sw_replace_resolve() after recording the event. */
static inline bool sw_may_replace(const struct sw_schema *s, const struct sw_event *e)
{
    return e->stream->replaces != SW_REPLACES_NONE || (e->reverses != 0 && s->any_replaces);
}

/* Updates which rows of `h` are marked as replaced by newer ones, after event `e` was recorded
 * there. Considers only the rows that can replace, or be replaced by, the event or the event that
 * it reverses. */
struct sw_replace_result sw_replace_resolve(const struct sw_registry *r, const struct sw_schema *s,
                                            struct sw_history *h, const struct sw_event *e);

/* Recomputes which of a stream's rows are replaced by newer ones, after records or full lists were
 * removed. Returns true if any changed. Does nothing for a stream without `replaces:`. */
bool sw_replace_resolve_stream(const struct sw_registry *r, const struct sw_stream *st,
                               struct sw_history *h);

/* ---- full lists --------------------------------------------------------------------------- */

/* Records that a department has closed a full list, a batch that supersedes all older rows of its
 * stream and period. `needed` is the number of rows that make it complete, and `pending` is the
 * number of its rows that wait for their subject to be registered. Sets *news if the list is new or
 * now needs fewer rows. Returns the list's index in r->full_list if it has just become complete,
 * and SW_NONE otherwise. The index is valid until the lists next change. */
uint32_t sw_full_list_close(struct sw_registry *r, const struct sw_batch_report *batch,
                            uint32_t needed, uint32_t pending, bool *news);
/* Counts a newly arrived row towards the full list, or the part, that it belongs to, if the sender
 * has already announced the end of that list. Returns the list's index in r->full_list if enough of
 * its rows have now arrived to make it complete, and SW_NONE otherwise. */
uint32_t sw_full_list_arrived(struct sw_registry *r, const struct sw_event *e, bool is_part);
/* Returns how many rows have arrived of a full list whose end the sender has announced, or SW_NONE
 * if a newer list has superseded it. */
uint32_t sw_full_list_rows(const struct sw_registry *r, const struct sw_batch_report *batch);
/* Returns a copy of the complete full list (a batch that supersedes older rows) that is in force
 * for the period of a batch. The result is not `whole` if there is none, or if the batch is not a
 * full list. */
struct sw_full_list sw_full_list_in_force(const struct sw_registry *r,
                                          const struct sw_batch_report *batch);
/* Removes a retracted full list from the registry. If it was a complete part, the one in force
 * earlier, `before` (from sw_full_list_in_force()), takes its place. Returns false if the list is
 * unknown. The caller must then call sw_replace_resolve_stream() on every history. */
bool sw_full_list_retract(struct sw_registry *r, const struct sw_stream *st, sw_day period,
                          uint32_t stated, const struct sw_full_list *before);
/* Marks as replaced the rows in `h` that are older than the complete list `full_list` and that it
 * omits. Returns true if it marked any. */
bool sw_full_list_apply(const struct sw_schema *s, const struct sw_full_list *full_list,
                        struct sw_history *h);
/* Returns the feed's newest full list (a batch that supersedes older rows) that still lacks too
 * many rows to take effect, or NULL. */
const struct sw_full_list *sw_full_list_pending(const struct sw_registry *r,
                                                const struct sw_schema *s, uint32_t feed);
/* Adapts the registry's full lists (struct sw_full_list) to a new schema, matching streams by name.
 * Call it after sw_history_convert(). The lists of a removed or changed stream are shelved. */
void sw_full_lists_convert(struct sw_registry *r, const struct sw_schema *from,
                           const struct sw_schema *to);

#endif
