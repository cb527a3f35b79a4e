/* derive.h - the pure function from what senders have said about rows to the records that count.
 * README.md in this folder has the rules. Layer: engine. Pure. */
#ifndef ENGINE_FEEDS_DERIVE_H
#define ENGINE_FEEDS_DERIVE_H

#include "core/model/events/row_change.h"
#include <shouwang/base/arena.h>
#include <shouwang/base/intern.h>

/* The `fen` of a statement that gives no amount. Such a refund pays back its whole bill. */
constexpr int64_t SW_NO_AMOUNT = -1;
/* How long before a refund that names no bill its bill may lie. */
constexpr sw_day SW_REFUND_DAYS = 183;
constexpr int64_t SW_DAY_MS = INT64_C(86400000);

enum sw_row_route : uint8_t {
    SW_BY_FILE,
    SW_BY_MESSAGE,
    SW_BY_READ,   /* a subscription's read of a database's table */
    SW_BY_CAPTURE /* a change from a database's log */
};

/* What a person has said about some contents of a row. */
enum sw_row_answer : uint8_t {
    SW_NO_ANSWER,
    SW_ANSWER_COUNTS,    /* they are the row's, and the contents `other` came as a resend */
    SW_ANSWER_DUPLICATE, /* their row is the record `other` once more */
    SW_ANSWER_SPENT,     /* this refund is not to be deducted */
    SW_ANSWER_STANDS,    /* this refund is to be deducted */
    SW_ANSWER_TWICE      /* this refund was paid one more time */
};

/* What the statements of one batch share. It is hashed, so it has no padding. */
struct sw_row_sender {
    uint32_t source; /* stands for the file, the subscription, or the feed of a message or change */
    uint32_t part;   /* a hash of a message's counter or of a change's table; or 0 */
    uint32_t file;   /* the import that can retract it, as sw_import_serial() gives it; or 0 */
    uint16_t run;    /* how often the counter had begun again */
    enum sw_row_route route;
    bool is_dated : 1;     /* `at` is the sender's own time */
    bool is_whole_day : 1; /* `at` is the midnight that begins the sender's date */
    bool is_retry : 1;     /* `at` is when a message first arrived, which was refused then */
    bool may_be_late : 1;  /* its number may be from before the counter began again */
    bool is_of_department : 1;
    bool is_reviewed : 1; /* a person has confirmed the preview of its table */
    bool corrects : 1;    /* a similar row of an earlier table is the same record */
    bool is_adopted : 1;  /* 4.0 or 4.1 has logged it, and so found it newer than the ones before */
};

/* One row as one sender gave it, or a person's answer about such contents. */
struct sw_row_statement {
    uint32_t contents; /* equal for statements that say the same */
    uint32_t key;
    uint32_t names;   /* the key of the bill that a refund names, or SW_NONE */
    uint32_t owner;   /* whom it is about; SW_NONE for a void that has only the key */
    uint32_t subject; /* a hash of the owner as the row spelt it */
    int64_t fen;      /* without a sign */
    uint32_t total;   /* a hash of the amount before any reimbursement, or 0 */
    uint8_t kinds;    /* four bits for each of the first two choices; 0 for an unknown one */
    sw_day day;
    uint16_t moment;
    bool is_refund, is_void, is_keyless;
    bool is_bill; /* its type has `large:` */

    struct sw_row_sender by;
    uint32_t arrival; /* for the caller, to find it again */
    int64_t at;       /* in milliseconds: its arrival, unless `by` says otherwise */
    uint32_t number;  /* a message's sequence number, or 0 */
    const struct sw_position *position; /* of a captured change */

    enum sw_row_answer answer;
    uint32_t other; /* the `contents` that the answer refers to, or SW_NONE */
};

/* What the statements leave open. */
enum sw_row_question : uint8_t {
    SW_NO_QUESTION,
    SW_ASK_RETURNED,  /* are these contents newer than `other`, or a resend? */
    SW_ASK_RECHARGED, /* has the bill `other` been charged again after this refund? */
    SW_ASK_TWICE,     /* has this refund of the bill `other` been paid twice? */
    SW_ASK_INCLUDED,  /* does the amount of the bill `other` already allow for this refund? */
    SW_ASK_REUSED,    /* is this the bill `other`, whose key and person it has? */
    SW_ASK_MOVED      /* is this the bill `other`, whose key, day and amount it has? */
};

/* How much two rows of one person and day have in common. The closest comes first. */
enum sw_likeness : uint8_t { SW_SAME_AMOUNT = 1, SW_SAME_TOTAL, SW_SAME_DAY, SW_UNLIKE };

/* The result for one statement. Numbers are indexes of statements, or SW_NONE. */
struct sw_row_outcome {
    uint32_t row;    /* equal for the statements of one row */
    uint32_t chosen; /* the statement that decides its row */
    /* The rest is set only where it applies. */
    bool counts;       /* it is a chosen record, and is not refunded in full */
    bool is_overruled; /* it would be chosen, but a county's file may not lower the record */
    int64_t left;      /* the fen that such a record counts with */
    uint32_t bill;     /* the record from which a chosen refund is deducted, `times` times */
    uint32_t times;
    enum sw_row_question question;
    uint32_t other;
    /* The closest statement under another key, and whether their rows have been made one. */
    uint32_t similar;
    enum sw_likeness likeness;
    bool is_joined;
};

/* Which of two readings counts until a person has answered. */
enum sw_doubt_policy : int8_t { SW_PREFER_LESS = -1, SW_PREFER_STORED, SW_PREFER_MORE };

/* Returns an outcome for each of `n` statements about one type of record, in `arena`. They are in
 * order of arrival, and those of retracted files are left out. */
[[nodiscard]] const struct sw_row_outcome *sw_derive(const struct sw_row_statement *all, uint32_t n,
                                                     enum sw_doubt_policy policy,
                                                     struct sw_arena *arena);

/* Checks whether a statement comes from a database's own table. */
static inline bool sw_is_of_database(const struct sw_row_sender *by)
{
    return by->route >= SW_BY_READ;
}

/* Checks whether two statements come from one table of a database. */
bool sw_have_same_table(const struct sw_row_sender *a, const struct sw_row_sender *b);
/* Compares two statements of one person and day. */
enum sw_likeness sw_likeness_of(const struct sw_row_statement *a, const struct sw_row_statement *b);

#endif
