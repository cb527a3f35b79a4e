/* review.h - review items: everything that waits for a person. daemon/core/engine/review/README.md
 * describes their life cycle.
 * Layer: engine. Pointers and strings are valid until an item is added or the next input. */
#ifndef ENGINE_REVIEW_H
#define ENGINE_REVIEW_H

#include "core/engine/state/ladder.h"
#include "core/rules/permission.h"
#include <shouwang/engine/engine.h>

/* Event type: propose to withdraw the cases of the last `days` days that have neither a level nor a
 * finding. The other fields are `by` and `reason`. It adds an item of the kind below.
 * With `review` in place of `days`, it makes `by` the author of new rules' proposal. */
#define SW_CASES_WITHDRAW    "withdrawal.propose"
#define SW_WITHDRAWAL_REVIEW "withdrawal"

/* Event types, with the subject review/NUMBER and the fields `by` and `reason`. An approval needs
 * no reason, and is refused if its optional `revision` is not the item's. */
#define SW_REVIEW_APPROVE "review.approve"
#define SW_REVIEW_DECLINE "review.decline"
#define SW_REVIEW_CLOSE   "review.close"

enum sw_review_state {
    SW_REVIEW_WAITING,
    SW_REVIEW_APPROVED,
    SW_REVIEW_DECLINED,
    SW_REVIEW_CLOSED,  /* a person has dealt with a report */
    SW_REVIEW_EXPIRED, /* nobody decided a proposal in time */
    SW_REVIEW_OBSOLETE /* later events have left nothing to decide */
};
/* The names of the states, terminated by NULL. */
extern const char *const sw_review_state_names[];

/* The attribute whose text the events of one form share, so that they count as one act. */
#define SW_FORM_KEY "formkey"

/* The account of a caller on the machine itself. */
#define SW_OPERATOR "operator"

/* The author, an approver or the decider of an item. All members are SW_NONE if there is none. */
struct sw_account {
    /* An id in the register's texts: "account/ID" for a cadre or an API token, "inbox/FOLDER",
     * "feed/NAME" or "operator". */
    uint32_t name;
    /* For a person, the cadre's index and the phone at that time; otherwise SW_NONE. */
    uint32_t cadre, phone;
};
#define SW_NO_ACCOUNT ((struct sw_account){SW_NONE, SW_NONE, SW_NONE})

struct sw_review_item {
    char kind[24];   /* the name of its struct sw_review_kind */
    uint32_t number; /* 0 for an entry of a queue that has its own storage */
    uint32_t count;  /* how many rows, families or messages it is about */
    /* Rises whenever the content changes, so that nobody approves what they have not seen. */
    uint32_t revision;
    uint32_t area;      /* SW_NONE for the whole county */
    uint32_t household; /* SW_NONE unless it is about one household, whose area then counts */
    uint8_t state;      /* an enum sw_review_state */
    struct sw_account author;
    struct sw_account approver; /* the first of two, if the author is not a person */
    struct sw_account decider;
    uint32_t against; /* the cadre to whose decision it objects, who cannot close it; or SW_NONE */
    uint64_t key;     /* chosen by the kind, to find the item again */
    sw_time at, decided;
    struct sw_ladder ladder; /* only that of an emergency ever begins */
    /* These are malloc'ed, and NULL if empty. `details` is the kind's own JSON object, without free
     * text. `text` is what the author wrote, and `answer` what the decider wrote. */
    char *details, *text, *answer;
};

/* One line in the list of what an item is about. */
struct sw_review_row {
    uint32_t household, area; /* either may be SW_NONE */
    struct sw_str text;       /* in Chinese; may hold pseudonyms */
    const char *values;       /* as in struct sw_reported_change; may be NULL */
};

/* Receives one waiting item, which may be valid only during the call. */
typedef void sw_review_visitor(void *ctx, const struct sw_review_item *item);

struct sw_review_kind {
    const char *name;
    const char *label;       /* in Chinese, for pages and messages */
    unsigned int permission; /* the enum sw_permission that a decider needs in the item's area */
    /* The working days until the first reminder; 0 means the next morning of a working day. */
    int32_t remind_after_days;
    /* A new item is reminded of even if the recipient has ignored the last reminders. */
    bool is_urgent;
    /* The item is a report about its author, who can neither close it nor is reminded of it. */
    bool excludes_author;

    /* Carries out a proposal. A kind that has this function needs a second person, and one that
     * lacks it is a report, which is closed instead. */
    void (*approve)(struct sw_engine *e, const struct sw_review_item *item);
    /* If set, is called when a proposal has been declined or has expired, or a report closed. */
    void (*decline)(struct sw_engine *e, const struct sw_review_item *item);
    int32_t expire_after_days; /* calendar days; only a proposal has them */
    /* If set, checks whether this cadre needs a second person to close the report. */
    bool (*lacks_second)(const struct sw_engine *e, const struct sw_review_item *item,
                         uint32_t cadre);
    /* The proposal is carried out outside the engine, which can fail. It therefore keeps waiting
     * when `approve` is called, until its kind ends it. */
    bool ends_itself;
    /* The proposal is the program's own question, which one person answers. */
    bool is_question;
    /* The proposal would undo a lasting change. Even if it was declined or has expired, it is
     * therefore kept, and can be approved, until it is obsolete. */
    bool stays_open_to_approval;
    /* If set, checks whether later data has left nothing to decide. */
    bool (*is_obsolete)(struct sw_engine *e, const struct sw_review_item *item);
    /* If set, checks whether an item that ended long ago has to be kept all the same. */
    bool (*is_needed)(struct sw_engine *e, const struct sw_review_item *item);

    /* Returns one line of Chinese about the item, in the engine's arena. May hold pseudonyms. */
    struct sw_str (*describe)(struct sw_engine *e, const struct sw_review_item *item);
    /* If set, returns the item's rows, in the engine's arena, and stores their number in *n. */
    const struct sw_review_row *(*rows)(struct sw_engine *e, const struct sw_review_item *item,
                                        size_t *n);
    /* Is set for a queue that has its own storage and operations, and visits its entries. Each is
     * made by sw_review_draft(), and has a `key` that is unique in its kind. */
    void (*each)(struct sw_engine *e, sw_review_visitor *visit, void *ctx);
    /* Adds the number of waiting items to `entry`. A queue that is listed as a single summary
     * entry sets this function instead of `each`. */
    void (*count)(const struct sw_engine *e, struct sw_review_item *entry);
    const char *counted; /* for sw_queue_describe(): the words that follow an entry's count */
};

/* Checks whether SW_CASES_WITHDRAW would list the case, if it were proposed for these days. */
bool sw_withdrawal_would_list(const struct sw_engine *e, uint32_t index, int64_t days);
/* Checks whether a proposal waits whose approval would withdraw the case. */
bool sw_withdrawal_is_proposed(const struct sw_engine *e, uint32_t index);

/* Returns the i-th kind, or NULL after the last. */
const struct sw_review_kind *sw_review_kind_at(size_t i);
/* Returns the position of an item's kind among them. */
size_t sw_review_kind_index(const struct sw_review_item *item);
/* Returns an item's kind. */
const struct sw_review_kind *sw_review_kind_of(const struct sw_review_item *item);

/* Returns the item's area. If it has none, or nobody works in or above it, returns the county that
 * has officers. The result is SW_NONE if there is neither. */
uint32_t sw_review_nearest_area(const struct sw_engine *e, const struct sw_review_item *item);

/* Returns the i-th stored item, oldest first, or NULL after the last. Ended items are kept for a
 * month. */
const struct sw_review_item *sw_review_at(const struct sw_engine *e, uint32_t i);
/* Returns the stored item with this number, or NULL. */
const struct sw_review_item *sw_review_find(const struct sw_engine *e, int64_t number);
/* Returns the newest stored item of this kind and key, in any state, or NULL. */
const struct sw_review_item *sw_review_find_key(const struct sw_engine *e, const char *kind,
                                                uint64_t key);
/* Returns the item that the last input has added or given a first approval, or NULL. */
const struct sw_review_item *sw_review_of_last_input(const struct sw_engine *e);
/* Checks whether later data has made a waiting item pointless. It then ends at midnight. */
bool sw_review_is_obsolete(struct sw_engine *e, const struct sw_review_item *item);
/* Visits everything that waits: the stored items, and the entries of the queues. */
void sw_review_each(struct sw_engine *e, sw_review_visitor *visit, void *ctx);
/* Returns the index of the area that an item belongs to today, or SW_NONE for the whole county. */
uint32_t sw_review_area(const struct sw_engine *e, const struct sw_review_item *item);
/* Returns the last day on which a proposal can be approved, or SW_DAY_NEVER for a report. */
sw_day sw_review_last_day(const struct sw_engine *e, const struct sw_review_item *item);

/* Checks whether the cadre with this index is the person behind an account. Cadres who share a
 * phone, or shared it when the account acted, are one person. */
bool sw_account_is(const struct sw_engine *e, struct sw_account account, uint32_t cadre);
/* Checks whether two cadres fail to count as two people. That is so if they share a phone, or if
 * one has got a phone or post from the other, or both from a third, and no other officer has closed
 * the report of that yet. Either may be SW_NONE. */
bool sw_counts_as_one(const struct sw_engine *e, uint32_t a, uint32_t b);
/* Does the same for an account as it was when it acted. */
bool sw_account_counts_as(const struct sw_engine *e, struct sw_account account, uint32_t cadre);
/* Checks whether an SW_AUTHOR is the operator, or the first administrator before go-live. */
bool sw_is_administrator(const struct sw_engine *e, struct sw_str author);
/* Returns how many more people have to approve a waiting proposal: 1 or 2. */
uint32_t sw_review_lacks(const struct sw_engine *e, const struct sw_review_item *item);
/* Checks whether a waiting item can be approved or closed by this cadre, who must have the kind's
 * permission and, for a proposal, must not have agreed to it already. */
bool sw_review_waits_for(const struct sw_engine *e, const struct sw_review_item *item,
                         uint32_t cadre);

#endif
