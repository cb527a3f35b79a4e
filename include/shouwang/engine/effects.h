/* effects.h - the results of applying an input: rows for the store and messages for delivery.
 *
 * All strings are static or in the arena of struct sw_effects, and are valid until
 * sw_effects_reset(). */
#ifndef SHOUWANG_ENGINE_EFFECTS_H
#define SHOUWANG_ENGINE_EFFECTS_H

#include <shouwang/base/arena.h>
#include <shouwang/base/mem.h>
#include <shouwang/base/row.h>

/* The present state of a case. The store inserts or replaces it by its number. */
struct sw_case_row {
    int64_t number;
    /* the id of the household that the case is about, and the code of its area */
    struct sw_str household, area;
    /* For display: the village of the case, such as 大溪镇石桥村 (Shiqiao village in Daxi
     * township), and the pseudonym of the name of the household's head. */
    struct sw_str place, name;
    struct sw_str state, level, outcome;
    struct sw_str owner; /* the owner's cadre id; empty if there is no owner */
    /* The reasons for the alert, as a JSON array of {rule, label, points, text}. */
    struct sw_str causes;
    /* the SHA-256 digest that identifies the ruleset which was active when this state of the case
     * was written */
    struct sw_str rules;
    double score;
    sw_time opened, updated;
    sw_time due; /* the deadline for the next action on the case; 0 if there is none */
};

/* One entry in a case's record. It is never changed afterwards. */
struct sw_step_row {
    int64_t number; /* the case's number */
    sw_time at;
    /* The kind of step, as named in rules/workflow/steps.h, such as "raised" (an alert was raised)
     * or "eased" (there is no alert level any more). */
    struct sw_str kind;
    struct sw_str actor; /* Who took the step: a cadre's id, "engine" or another source. */
    struct sw_str text;
    int64_t seq; /* the log number of the input that caused the step */
    /* The step's evidence as a JSON object, or empty. See cases/record.c and
     * notify/tracking/sent.c. */
    struct sw_str data;
};

/* A legend: the labels, units and sources of all that one rule reads, as JSON. A step stores only
 * values, and cites legends by digest. The store keeps each legend once and for ever. */
struct sw_legend_row {
    struct sw_str digest; /* the SHA-256 of `text`, in hex */
    struct sw_str text;
};

/* The priority of a message in the outbox. Urgent messages are those on the highest level and those
 * that a person is waiting for. Alerts come next, then reminders and all others. */
enum sw_rank { SW_RANK_URGENT, SW_RANK_ALERT, SW_RANK_REMINDER, SW_RANKS };

/* One text to one recipient. `to`, `body` and `form` hold pseudonyms until sw_message_reveal() is
 * called. Its id is derived from the input's `seq`, so it is the same whenever the input is applied
 * again. */
struct sw_message_row {
    struct sw_str id;
    int64_t number; /* the case's number; 0 if it is about no case */
    /* What the message is about, such as "alert", "rise", "cause" or "withdrawn". */
    struct sw_str kind;
    struct sw_str gateway; /* the gateway's name in the configuration */
    struct sw_str to;      /* the recipient's phone; empty for a webhook */
    /* the message's content: the text of an SMS, or the JSON for a webhook */
    struct sw_str body;
    sw_time created, expires;
    uint8_t rank; /* the message's priority in the outbox, an enum sw_rank */
    /* the template and fields of an SMS (daemon/base/text/message_form.h); empty for a webhook */
    struct sw_str form;
    /* What its cost is counted under: the code of its case's area, or else of its recipient's, and
     * the rule that is its case's cause. Either may be empty. */
    struct sw_str area, rule;
};

/* A change to a task, for the store to write. A task is work that needs no alert, such as finding
 * out missing data or making an overdue visit.
 *
 * A household has at most one open task per rule. A row with `closed` set closes that task, and its
 * text is ignored. A row without a household applies to all `n` tasks of the rule since `opened`
 * that are still hidden from lists (`unseen`): it makes them visible. */
struct sw_task_row {
    /* The household's id, the code of its area (may be empty), the name of the rule that created
     * the task, and the task's text. */
    struct sw_str household, area, rule, text;
    /* When the task was opened and closed. `closed` is 0 while the task is open. */
    sw_time opened, closed;
    uint32_t n;
    /* True if the task is hidden from lists until the engine has checked that its rule did not
     * create too many tasks at once. */
    bool unseen;
};
/* The rule name of a task that records a household which was found in need without an alert. Such a
 * task needs no work, and is closed at once. */
#define SW_TASK_MISSED "missed"

/* A change of a message's delivery status. The status only ever moves forward. */
struct sw_delivery_status_row {
    struct sw_str message;
    /* The new delivery status, such as "accepted", "buffered", "delivered" or "failed". */
    struct sw_str state;
    struct sw_str detail;
    sw_time at;
};

/* A CloudEvent that publishes the state of a case to other systems, as of the end of an input. It
 * is not stored; a consumer that needs every change reads the case's record. */
struct sw_published_row {
    /* the type of the CloudEvent that is published about a case, such as "case.step" or
     * "visit.result" */
    struct sw_str type;
    struct sw_str body;
};

/* An audit record. It comes from an event "page.KIND" that has `by` in its data, such as the view
 * of a case, or from a change to a household (SW_AUDIT_CHANGED). */
struct sw_audit_row {
    int64_t seq; /* the record's number, which the store assigns */
    sw_time at;
    struct sw_str kind, subject, by;
    /* the details of the audited action, such as viewing a case, as a JSON object */
    struct sw_str data;
};

/* A database row with part of the engine's state, such as a hit or a notice. The store inserts or
 * replaces it by its key, or deletes it. sw_persisted_shape() describes the tables and their
 * columns. */
struct sw_persisted_row {
    /* `table` says which database table the row belongs to, as an index for sw_persisted_shape(),
     * and `n` is the number of its column values in `cells`. */
    uint16_t table, n;
    bool deleted; /* If true, the row is to be deleted, and the cells hold only its key. */
    /* The cells are packed, because a change of rules makes several rows for every household. */
    const struct sw_packed_row *cells;
};

struct sw_effects {
    struct sw_arena arena;
    SW_ROWS(struct sw_case_row) cases;
    SW_ROWS(struct sw_step_row) steps;
    SW_ROWS(struct sw_legend_row) legends;
    SW_ROWS(struct sw_message_row) messages;
    SW_ROWS(struct sw_task_row) tasks;
    SW_ROWS(struct sw_delivery_status_row) statuses;
    SW_ROWS(struct sw_published_row) published;
    SW_ROWS(struct sw_persisted_row) persisted;
    SW_ROWS(struct sw_audit_row) audit;
};

struct sw_directory;
/* Returns the message with its pseudonyms replaced, ready for a gateway, with new strings in
 * `arena`. A text to one phone has real names, phones and addresses, but no identity number. A
 * webhook or group gets only masks. */
struct sw_message_row sw_message_reveal(const struct sw_directory *d,
                                        const struct sw_message_row *m, struct sw_arena *arena);

/* Empties the effects, and keeps their memory for the next input. */
void sw_effects_reset(struct sw_effects *fx);
/* Frees the memory of the effects, and leaves them empty and usable. */
void sw_effects_free(struct sw_effects *fx);

#endif
