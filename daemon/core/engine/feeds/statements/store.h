/* store.h - the statements about rows, as the engine keeps them. All of it follows from the log.
 *
 * A *version* is one contents of a row. A bill's fields are in its family's history, under the
 * version's key, and are marked as reversed unless they count. Each version lists the statements
 * that have given it. The versions of a key form a ring, and those of an owner a list. */
#ifndef ENGINE_FEEDS_STATEMENTS_STORE_H
#define ENGINE_FEEDS_STATEMENTS_STORE_H

#include "core/engine/feeds/derive/derive.h"
#include "core/engine/feeds/feeds.h"
#include "core/engine/feeds/statements.h"
#include "core/model/events/history_lookup.h"
#include "core/model/events/imported.h"

#define BYTES_OF(x) ((struct sw_str){(const char *)&(x), sizeof(x)})

/* The two highest bits of an owner. The others are an index. */
enum sw_owner_kind : uint32_t { OWNER_HOUSEHOLD, OWNER_PERSON, OWNER_AREA, OWNER_STRANGER, OWNERS };
constexpr int OWNER_SHIFT = 30;
constexpr uint32_t SW_OWNER_INDEX = (UINT32_C(1) << OWNER_SHIFT) - 1;

/* A county has millions of these. Its bytes are hashed, so every bit has a name. */
struct __attribute__((packed, aligned(4))) sw_row_version {
    int64_t fen : 40;
    uint8_t kinds;
    uint8_t type; /* an id in sw_row_store.types */
    bool is_refund : 1;
    bool is_void : 1;
    bool is_keyless : 1;
    /* It has no statements. It stands for a key whose row has not come, or leads to `other`. */
    bool is_link : 1;
    bool is_first : 1; /* its key is that of its ring */
    bool has_extra : 1;
    bool is_of_database : 1;
    bool is_deferred : 1; /* it is in sw_row_store.deferred */
    uint32_t total : 24;
    /* The last result of sw_derive() for it. */
    bool counts : 1;
    bool is_chosen : 1;
    bool is_joined : 1;
    enum sw_row_question question : 3;
    bool is_unadopted : 1; /* 4.0 or 4.1 has logged it, and nothing has touched it since */
    bool is_overruled : 1; /* see sw_old_row_release() */
    uint32_t contents;     /* a hash */
    uint32_t owner, subject;
    uint32_t next;    /* in its ring */
    uint32_t earlier; /* its owner's next version, in descending order of days; or SW_NONE */
    uint32_t newest;  /* its newest statement, or SW_NONE */
    uint16_t day, moment;
};
static_assert(sizeof(struct sw_row_version) == 40);

/* What only some versions have. Texts are ids in sw_row_store.amounts, or SW_NONE. */
struct sw_version_extra {
    uint64_t id;       /* the key of a refund's event, or of an old version's row */
    uint32_t other;    /* a version in the ring that a refund names; or where a link leads */
    uint32_t amounts;  /* a refund's, or a bill's before its refunds */
    uint32_t net;      /* those that a bill has in the history, if they differ */
    uint32_t is_whole; /* 4.1 has reversed a whole bill for this refund */
};

struct sw_stored_statement {
    uint64_t at : 42;
    uint64_t batch : 22; /* an id in sw_row_store.batches */
    uint32_t number;     /* for a captured change, an index into sw_row_store.positions */
    uint32_t older;      /* its version's previous statement, or SW_NONE */
};

/* What statements share. An answer has the sender of the last statement that it is about. */
struct sw_row_batch {
    struct sw_row_sender by;
    uint32_t answer; /* an enum sw_row_answer */
    uint32_t other;  /* the version that the answer refers to, or SW_NONE */
};

/* A sender's counter, as far as its logged messages show it. */
struct sw_row_counter {
    uint32_t run;
    uint32_t lowest, highest; /* in this run */
    uint32_t previous;        /* the highest of the run before */
    sw_time began;
};

/* The newest captured change of a list's row. */
struct sw_last_change {
    struct sw_position at;
    uint64_t record; /* the key of the last entry that a change has stated, or 0 */
    uint32_t holder; /* whose history got that; SW_NONE while it is pending */
    uint32_t entries;
};

struct sw_row_store {
    struct sw_intern keys; /* their ids index `versions` */
    SW_ROWS(struct sw_row_version) versions;
    SW_ROWS(struct sw_stored_statement) statements; /* in order of arrival */
    SW_ROWS(struct sw_position) positions;
    SW_ROWS(uint32_t) latest[OWNERS]; /* for each owner, 1 + the first version of its list, or 0 */
    struct sw_intern extended;        /* indexes of versions; their ids index `extras` */
    SW_ROWS(struct sw_version_extra) extras;
    struct sw_intern types, batches, strangers, amounts;
    struct sw_intern counted; /* sources and parts; their ids index `counters` */
    SW_ROWS(struct sw_row_counter) counters;
    SW_ROWS(uint32_t) deferred; /* the versions whose statements have yet to take effect */

    struct sw_intern changed; /* the keys of lists' rows; their ids index `last_changes` */
    SW_ROWS(struct sw_last_change) last_changes;
    struct sw_intern fingerprints; /* hashes of the logged changes of lists */
};

/* One statement before it is stored. */
struct sw_row_draft {
    const struct sw_stream *stream;
    struct sw_row_version version; /* without its links */
    uint64_t key, names;           /* `names` is 0 unless it is a refund that names a bill */
    uint64_t id;                   /* the key of its event */
    uint32_t ring;                 /* the version with `key`, or SW_NONE */
    uint32_t equal;                /* the version that says the same, or SW_NONE */
    uint64_t stranger;             /* the hash of an owner who is not registered */
    struct sw_str amounts;         /* of a refund */
    struct sw_row_batch batch;
    int64_t at;
    uint32_t number;
    struct sw_position position;
    struct sw_row_counter counter; /* as it is after this message */
};

/* Versions that bear on each other, their statements, and what follows from those. */
struct sw_row_group {
    const struct sw_stream *stream; /* NULL if the schema no longer has their type */
    uint32_t *version;
    uint32_t n_versions;
    struct sw_row_statement *said; /* their `contents` and `key` are versions */
    uint32_t n;
    const struct sw_row_outcome *out;
};

/* ---- store.c ------------------------------------------------------------------------------ */

struct sw_row_version *sw_version_at(const struct sw_engine *e, uint32_t version);
/* Returns the version with this key, or SW_NONE. */
uint32_t sw_version_index(const struct sw_engine *e, uint64_t key);
uint64_t sw_version_key(const struct sw_engine *e, uint32_t version);
/* Returns the version whose key is that of this one's ring. */
uint32_t sw_version_first(const struct sw_engine *e, uint32_t version);
/* Returns the version after `at` in a ring that is walked from `start`, or SW_NONE at its end. */
uint32_t sw_ring_next(const struct sw_engine *e, uint32_t start, uint32_t at);
#define EACH_IN_RING(i, e, start)                                                                  \
    for (uint32_t i##_start = (start), i = i##_start; i != SW_NONE;                                \
         i = sw_ring_next(e, i##_start, i))
/* Returns an owner's version with the latest day, or SW_NONE. */
uint32_t sw_owner_latest(const struct sw_engine *e, uint32_t owner);
#define EACH_OF_OWNER(i, e, owner)                                                                 \
    for (uint32_t i = sw_owner_latest(e, owner); i != SW_NONE; i = sw_version_at(e, i)->earlier)
#define EACH_STATEMENT(s, e, version)                                                              \
    for (uint32_t s = sw_version_at(e, version)->newest; s != SW_NONE;                             \
         s = (e)->feeds->rows.statements.at[s].older)

/* Sets a version's amount, which may be SW_NO_AMOUNT. */
void sw_version_set_amount(struct sw_row_version *v, int64_t fen);
struct sw_version_extra sw_version_extra(const struct sw_engine *e, uint32_t version);
/* Returns a version's extra members for changing. The pointer lasts until the next call. */
struct sw_version_extra *sw_version_extend(struct sw_engine *e, uint32_t version);
/* Returns the text with this id in sw_row_store.amounts, which is empty for SW_NONE. */
struct sw_str sw_amounts_text(const struct sw_engine *e, uint32_t id);
const struct sw_stream *sw_version_stream(const struct sw_engine *e, uint32_t version);
struct sw_row_batch sw_statement_batch(const struct sw_engine *e, uint32_t statement);
/* Returns the sender of a version's newest statement. Its source is 0 if there is none. */
struct sw_row_sender sw_version_sender(const struct sw_engine *e, uint32_t version);
bool sw_is_stranger(uint32_t owner);
/* Returns the owner that another has become by merges. */
uint32_t sw_owner_now(const struct sw_engine *e, uint32_t owner);
/* Checks whether two versions are about one person or household. */
bool sw_versions_share_owner(const struct sw_engine *e, const struct sw_row_version *a,
                             const struct sw_row_version *b);
/* Returns the subject whose history has an event now, after merges and moves of persons. */
uint32_t sw_present_holder(const struct sw_engine *e, uint32_t holder, uint64_t key);
/* Returns the subject whose history has a version, or SW_NONE for a stranger's. */
uint32_t sw_version_holder(const struct sw_engine *e, uint32_t version);

/* Returns the ring of a key, which begins with a link if it is new. */
uint32_t sw_ring_open(struct sw_engine *e, uint64_t key);
/* Adds a link to the version `to`, in the ring of `ring`. */
void sw_ring_link(struct sw_engine *e, uint32_t ring, uint32_t to);
/* Makes one ring of two. It keeps the key of `into`. */
void sw_ring_merge(struct sw_engine *e, uint32_t into, uint32_t from);
/* Stores a draft's contents under this key, which must be free, and returns the version. */
uint32_t sw_version_put(struct sw_engine *e, const struct sw_row_draft *d, uint64_t key);
/* Gives a stranger's version the owner of a draft. */
void sw_version_rehome(struct sw_engine *e, uint32_t version, const struct sw_row_draft *d);
/* Takes a version without statements out of its ring and list. */
void sw_version_unlink(struct sw_engine *e, uint32_t version);
/* Adds a draft's statement to a version. */
void sw_statement_add(struct sw_engine *e, uint32_t version, const struct sw_row_draft *d);
/* Adds a person's answer about a version, which must have a statement. */
void sw_answer_add(struct sw_engine *e, uint32_t version, enum sw_row_answer answer,
                   uint32_t other);
/* Gives a version a copy of another's statement. */
void sw_statement_copy(struct sw_engine *e, uint32_t version, uint32_t statement);
/* Changes what a statement shares with others. */
void sw_statement_rebatch(struct sw_engine *e, uint32_t statement, struct sw_row_batch batch);

typedef bool sw_statement_test(const struct sw_engine *e, uint32_t statement, const void *ctx);
sw_statement_test sw_statement_is_retracted;
/* Drops the statements of a version that pass a test, or all if that is NULL. Answers go with the
 * last of the others. Returns true if it drops any. */
bool sw_statements_drop(struct sw_engine *e, uint32_t version, sw_statement_test *test,
                        const void *ctx);
/* Frees the statements that only repeat others, if their files can no longer be retracted. */
void sw_statements_compact(struct sw_engine *e);
void sw_row_store_walk(struct sw_walk *w, struct sw_row_store *s);
void sw_row_store_fold(uint64_t *digest, const struct sw_row_store *s);
void sw_row_store_free(struct sw_row_store *s);

/* ---- draft.c ------------------------------------------------------------------------------ */

/* Hashes the id in an attribute as an event's own id is hashed. Returns 0 if it is absent. */
uint64_t sw_row_key_in(const struct sw_engine *e, const struct sw_envelope *env,
                       const char *attribute);
/* Checks whether an event is a captured change from the department itself, and if so reads it. */
bool sw_position_read(const struct sw_envelope *env, struct sw_position *out);
/* Returns a draft that has only the sender of an event that arrives at `now`, and no owner. */
struct sw_row_draft sw_draft_begin(const struct sw_engine *e, const struct sw_envelope *env,
                                   sw_time now);
/* Sets a draft's owner, day and contents. */
void sw_draft_describe(const struct sw_engine *e, struct sw_row_draft *d,
                       const struct sw_envelope *env, const struct sw_event *ev);
/* Sets a draft's `ring` and `equal`. If too many people share a key, it gets one of its own. */
void sw_draft_locate(const struct sw_engine *e, struct sw_row_draft *d);
/* Reads a statement. `ev` is NULL for a void that has only its key. */
struct sw_row_draft sw_draft_read(const struct sw_engine *e, const struct sw_envelope *env,
                                  const struct sw_event *ev, sw_time now);
/* Returns the key under which a draft's contents are stored, or will be: `wanted` if that is free.
 */
uint64_t sw_draft_record(const struct sw_engine *e, const struct sw_row_draft *d, uint64_t wanted);
/* Checks whether a draft is a message with neither a time nor a number. */
bool sw_draft_lacks_order(const struct sw_row_draft *d);
/* Checks whether a draft is a new record or a repeat that bears on nothing else. */
bool sw_draft_is_plain(const struct sw_engine *e, const struct sw_row_draft *d);

/* ---- amounts.c ---------------------------------------------------------------------------- */

/* Returns the one of the amounts in a text of SW_ROW_AMOUNTS that sw_event_amount() would return.
 */
int64_t sw_amounts_main(const struct sw_stream *st, struct sw_str amounts);
/* Returns an event's amounts as such a text. */
struct sw_str sw_amounts_of(const struct sw_event *ev, struct sw_arena *arena);
/* Gives an event's known amounts the values of such a text. */
void sw_amounts_set(struct sw_event *ev, struct sw_str amounts);
/* Adds the amounts of such a text to an event's, `times` times. None falls below 0. */
void sw_amounts_add(struct sw_event *ev, struct sw_str amounts, int64_t times);
/* Reads a registered owner's record as it was stated, in `arena`. Returns false if there is none.
 */
bool sw_version_read(const struct sw_engine *e, uint32_t version, struct sw_arena *arena,
                     struct sw_event *out);

/* ---- groups.c ----------------------------------------------------------------------------- */

/* Returns a stored statement as sw_derive() takes it, but without `key` and `names`. */
struct sw_row_statement sw_statement_get(const struct sw_engine *e, uint32_t version,
                                         uint32_t statement);
/* Returns a draft in the same way. Its `contents` are a version's, or else an unused number. */
struct sw_row_statement sw_statement_of_draft(const struct sw_engine *e,
                                              const struct sw_row_draft *d);
/* Gathers what bears on `n` versions, in `arena`, and derives the outcome. */
struct sw_row_group sw_group_of(const struct sw_engine *e, const uint32_t *versions, uint32_t n,
                                struct sw_arena *arena);
/* Does so for a draft, whose statement comes last. Refunds that name no bill are left out,
 * unless they decide whether it is a repeat. */
struct sw_row_group sw_group_of_draft(const struct sw_engine *e, const struct sw_row_draft *d,
                                      struct sw_arena *arena);
/* Returns a group with only the statements that 4.0 and 4.1 have logged. */
struct sw_row_group sw_group_as_adopted(const struct sw_row_group *g, struct sw_arena *arena);
/* Returns the index of a version's newest statement in a group, or SW_NONE. */
uint32_t sw_group_find(const struct sw_row_group *g, uint32_t version);

/* ---- settle.c ----------------------------------------------------------------------------- */

/* A change of one subject's history. Its members are versions, or SW_NONE. A record that only gets
 * other amounts is both `added` and `removed`. */
struct sw_record_change {
    uint32_t holder;
    const struct sw_stream *stream;
    uint32_t added, removed;
    uint32_t net; /* as in struct sw_version_extra, for `added` */
};

struct sw_record_changes {
    struct sw_record_change *at; /* ordered by holder */
    size_t n, cap;
};

/* Notes that a version's statements have changed. */
void sw_version_defer(struct sw_engine *e, uint32_t version);
/* Derives what a version bears on. Pending events and questions follow at once. The caller passes
 * each of the returned changes, which are in the engine's arena, to sw_record_change_apply(). */
[[nodiscard]] struct sw_record_changes sw_settle(struct sw_engine *e, uint32_t version);
/* Drops the statements of the pending row with this key, if it is one. */
void sw_version_drop(struct sw_engine *e, uint64_t key);
/* Checks whether the version with this key has a statement that no retraction has reached. */
bool sw_version_is_stated_elsewhere(const struct sw_engine *e, uint64_t key);
/* Notes that the statements of the file that is being retracted have to go. */
void sw_versions_defer_retracted(struct sw_engine *e);
/* Returns the next version whose statements have yet to take effect, or SW_NONE. `*from` is the
 * caller's cursor, and starts at 0. */
uint32_t sw_deferred_next(struct sw_engine *e, enum sw_batch_kind which, uint32_t *from);
void sw_record_change_apply(struct sw_engine *e, const struct sw_record_change *c);

/* ---- questions.c -------------------------------------------------------------------------- */

/* Lists the question that a group's i-th statement has raised. */
void sw_question_ask(struct sw_engine *e, const struct sw_row_group *g, uint32_t i);
/* Asks whether a new bill that counts is the same stay as a record from elsewhere. */
void sw_question_ask_if_same_stay(struct sw_engine *e, uint32_t version, const struct sw_event *ev);
/* Stores the answer that an event gives, and returns its version. Returns SW_NONE if that is gone.
 */
uint32_t sw_answer_apply(struct sw_engine *e, const struct sw_envelope *env);
/* Returns the answer that an event's SW_ROW_STATES names. */
enum sw_row_answer sw_answer_in(const struct sw_envelope *env);

/* ---- adopt.c ------------------------------------------------------------------------------ */

/* Notes an event without SW_ROW_STATES that has entered a history or the pending list, if it is an
 * old row or a list's entry. `has_waited` says that it has been pending. */
void sw_row_note(struct sw_engine *e, const struct sw_envelope *env, const struct sw_event *ev,
                 bool has_waited);
/* Notes an old event that only repeats a record for a subscription, and then returns true. */
bool sw_old_row_note_repeat(struct sw_engine *e, const struct sw_envelope *env,
                            const struct sw_event *ev);
/* Notes an SW_ROW_CHANGED event without SW_ROW_STATES. */
void sw_old_note_apply(struct sw_engine *e, const struct sw_envelope *env);
/* Adopts a group's old versions. Returns true if that has added statements. */
bool sw_old_rows_adopt(struct sw_engine *e, const struct sw_row_group *g);
/* Passes the old statements of the file that is being retracted, in the ring of the event with this
 * key, to the file with the serial number `heir`. */
void sw_old_row_hand_over(struct sw_engine *e, uint64_t key, uint32_t heir);
/* For a retraction of 4.0 or 4.1: notes that its file had added or reversed the event with this
 * key. Returns false if that must stay, because a subscription has seen the event, or because its
 * row has a later version, which then *overrules* it. */
bool sw_old_row_release(struct sw_engine *e, uint64_t key, bool was_added);
/* Returns the overruled version that counts again after that, or SW_NONE. */
uint32_t sw_old_row_take_overruled(struct sw_engine *e, uint64_t key);
/* Ends such a retraction. */
void sw_old_rows_retracted(struct sw_engine *e);

/* ---- admit/lists.c ------------------------------------------------------------------------------
 */

/* Notes a list's entry that has entered a history or the pending list, if it was captured. */
void sw_list_entry_note(struct sw_engine *e, const struct sw_envelope *env,
                        const struct sw_event *ev, bool has_waited);
/* Checks whether a captured entry, which is not noted yet, says what its row has last stated. */
bool sw_list_entry_returns(const struct sw_engine *e, const struct sw_envelope *env,
                           const struct sw_event *ev);
/* Records the position of an event that is a list's captured change. Returns true if it is new. */
bool sw_list_change_note(struct sw_engine *e, const struct sw_envelope *env);

#endif
