/* effects.h - what an input brings about, as rows for the store and messages for delivery.
 * Layer: engine. Everything is in the arena and valid until sw_effects_reset(). */
#ifndef SHOUWANG_ENGINE_EFFECTS_H
#define SHOUWANG_ENGINE_EFFECTS_H

#include <shouwang/base/arena.h>
#include <shouwang/base/mem.h>

/* A case as it stands now: insert or replace by number. */
struct sw_case_row {
    int64_t number;
    struct sw_str household, area; /* id, code */
    struct sw_str place, name;     /* for lists: 大溪镇石桥村, 张* */
    struct sw_str state, level, outcome;
    struct sw_str owner;      /* cadre id, empty: nobody */
    struct sw_str owner_name; /* in lists of the store alone */
    struct sw_str causes;     /* JSON array of {rule, label, points, text} */
    struct sw_str rules;      /* digest of the ruleset that judged it last */
    double score;
    sw_time opened, updated;
    sw_time due;  /* until when somebody has to have looked, 0: not said */
    bool is_held; /* a storm holds a message about it; in lists of the store alone */
};

/* One change of a case, never altered afterwards. */
struct sw_step_row {
    int64_t number; /* of the case */
    sw_time at;
    struct sw_str kind;  /* raised, risen, cause, eased, replied, receipt … */
    struct sw_str actor; /* cadre id, "engine", feed */
    struct sw_str text;
    int64_t seq; /* of the input that brought it about */
    struct sw_str
        data; /* what it proves, a JSON object, may be empty: cases/record.c, notify/sent.c */
};

/* Kinds of steps about a message: it was made, its fate moved forward. */

/* What goes first when many wait: the highest level and who is waiting for an answer, then alerts,
 * then reminders and all else. */
enum sw_rank { SW_RANK_URGENT, SW_RANK_ALERT, SW_RANK_REMINDER, SW_RANKS };

/* One text to one receiver. The id is made from the input's seq: the same after every replay. */
struct sw_message_row {
    struct sw_str id;
    int64_t number;        /* of the case, 0: none */
    struct sw_str kind;    /* alert, rise, cause, clarify, withdrawn */
    struct sw_str gateway; /* its name in the configuration */
    struct sw_str to;      /* a phone of 11 digits; empty for a webhook */
    struct sw_str body;    /* the text, or the webhook's JSON */
    sw_time created, expires;
    uint8_t rank; /* enum sw_rank */
};

/* Work that is no alert: missing data to be found out, a visit that is overdue. */
/* One is open for a household and rule at a time. With `closed` the text does not matter: the open
 * one is settled. Without household: so it is with all `n` unseen ones of the rule since `opened`,
 * or they are seen from now on. */
struct sw_task_row {
    struct sw_str household, area, rule, text; /* area: its code, may be empty */
    sw_time opened, closed;                    /* closed: 0 while it is open */
    uint32_t n;
    bool unseen; /* in no list yet: there may be too many */
};
/* As a rule's name: the household was found by another way, without an alert. No work: over at
 * once. */
#define SW_TASK_MISSED "missed"

/* A word on a message's fate; states only move forward. */
struct sw_fate_row {
    struct sw_str message;
    struct sw_str state; /* accepted, buffered, delivered, failed … */
    struct sw_str detail;
    sw_time at;
};

/* What other systems are told: where a case stands, as a CloudEvent. One a case and input, the last
 * word of it. Not stored: whoever needs each of them reads the record. */
struct sw_published_row {
    struct sw_str id;   /* "SEQ-CASE" */
    struct sw_str type; /* "case.step", "visit.result" */
    struct sw_str body;
};

/* What somebody did on the pages that changes nothing in the county: looked at a case, proposed a
 * number, gave a screen its pass. An event "page.KIND" with `by` among its data. */
struct sw_trace_row {
    int64_t seq;
    sw_time at;
    struct sw_str kind, subject, by;
    struct sw_str data; /* a JSON object */
};

/* A value in a row. */
enum sw_cell_kind { SW_CELL_NULL, SW_CELL_INT, SW_CELL_REAL, SW_CELL_TEXT, SW_CELL_BYTES };
struct sw_cell {
    enum sw_cell_kind kind;
    union {
        int64_t i;
        double d;
        struct sw_str s;
    };
};

/* What was decided, as it stands now: insert or replace by its keys, or delete. The tables and
 * their columns: sw_kept_shape(). */
struct sw_kept_row {
    size_t table, n; /* cells */
    bool gone;       /* they are the keys alone */
    const struct sw_cell *cell;
};

struct sw_effects {
    struct sw_arena arena;
    SW_ROWS(struct sw_case_row) cases;
    SW_ROWS(struct sw_step_row) steps;
    SW_ROWS(struct sw_message_row) messages;
    SW_ROWS(struct sw_task_row) tasks;
    SW_ROWS(struct sw_fate_row) fates;
    SW_ROWS(struct sw_published_row) published;
    SW_ROWS(struct sw_kept_row) kept;
    SW_ROWS(struct sw_trace_row) traces;
};

/* SHA-256 in hex over everything in a case's row: each step keeps that of the row it left. */
void sw_case_row_digest(const struct sw_case_row *row, char out[65]);

void sw_effects_reset(struct sw_effects *fx);
void sw_effects_free(struct sw_effects *fx);

#endif
