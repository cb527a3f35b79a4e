/* plan_internal.h - the state of a plan, which the files of this folder share. */
#ifndef PLAN_PLAN_INTERNAL_H
#define PLAN_PLAN_INTERNAL_H

#include "core/engine/feeds/feeds.h"
#include "core/model/register/register_rows.h"
#include "office/feeds/uploads/plan/plan.h"

/* What the table says about one household or person of the register. */
enum sw_plan_mark {
    MARK_SEEN = 1,        /* the table has it */
    MARK_HAS_PERSONS = 2, /* the table has persons of this household */
    MARK_COVERED = 4,     /* the table puts this household into an area whose whole list it is */
    MARK_GONE = 8         /* the whole list omits this person */
};

/* What the table has of one area, not counting its subareas. */
struct sw_plan_area {
    bool is_in_table; /* a row puts a household there */
    bool is_in_list;  /* a row of a department's list is about a household there */
};

/* A department's list of one event type and period, as far as the files have it. */
struct sw_plan_list {
    struct sw_str type;
    sw_day period;
    uint32_t first, last; /* the earliest and the latest time at which a row was stated */
    uint64_t kinds;       /* a bit for each value of the field `kind` that its rows may have */
};

/* What the files say about the size of a registered household. */
struct sw_plan_size {
    struct sw_str row; /* JSON: the counted fields of its row; empty if the size was not counted */
    sw_time time;      /* the time of its latest row */
    uint32_t fields;   /* the number of those fields */
    uint32_t counted;  /* the most rows that it has in one file */
    uint32_t persons;  /* the different persons whom the files put into it */
    uint32_t leavers;  /* its members whom the files put into another household */
    bool is_stated;    /* a row gives the size, rather than counting it */
};

/* The first row that had a subject. */
struct sw_plan_first {
    uint32_t line;
    uint32_t content; /* its sw_event_content() */
};

/* The number of values that the fact `kind` can have, with "unknown". */
enum { PLAN_KINDS = 256 };

struct sw_table_plan {
    struct sw_arena arena;
    struct sw_arena scratch;    /* reset after each call */
    uint32_t rows[SW_ENTITIES]; /* the different entries that the files list */
    struct sw_table_plan_totals totals;

    bool is_whole;
    bool is_edited;            /* a row has the attribute SW_EDITED */
    bool is_other_part;        /* see sw_table_plan_other_parts() */
    SW_ROWS(uint32_t) covered; /* the areas of a whole list; if none, those in the table */
    /* which types of household the table has, by whether they are monitored and by `kind` */
    bool has_type[2][PLAN_KINDS];
    bool has_unmonitored;
    bool has_kinds; /* a row gives a household's `kind` */

    struct sw_intern keys; /* the subjects of the rows so far */
    struct sw_buf key;     /* scratch space for one of them */
    SW_ROWS(struct sw_plan_first) first;
    /* If the last household's row was refused as a duplicate: its id, and the line of the first.
     * The rows of its persons, which follow it, must not add them to the other family. */
    struct sw_str refused_household;
    uint32_t refused_line;
    /* These three are indexed like the registry's arrays, and may be shorter. */
    SW_ROWS(uint8_t) household_mark;
    SW_ROWS(uint8_t) person_mark;
    SW_ROWS(struct sw_plan_area) area;

    uint32_t searched; /* the next household that sw_table_plan_finish() looks at */
    SW_ROWS(uint32_t) gone_households;
    SW_ROWS(uint32_t) gone_persons;
    SW_ROWS(struct sw_str) closings; /* the events that follow the ends of those */

    SW_ROWS(struct sw_plan_size) size; /* indexed like the registry's households */
    sw_time moved_at; /* the latest row of an earlier part that has moved a person */

    SW_ROWS(struct sw_plan_list) lists;
    struct sw_intern entries; /* the identities of their rows */
    uint32_t unread_entries;  /* their rows that the engine refuses */
};

/* Notes the village and the type that the household in a whole list's row will have. */
void sw_plan_note_coverage(struct sw_table_plan *plan, struct sw_engine *view,
                           struct sw_envelope env);
/* Notes the end of a household, its members and its entries in lists, if the whole list omits them.
 */
void sw_plan_search_household(struct sw_table_plan *plan, struct sw_engine *view,
                              uint32_t household);
/* Notes a row of a department's list. Ignores other events. */
void sw_plan_note_entry(struct sw_table_plan *plan, struct sw_engine *view,
                        const struct sw_envelope *env);
/* Finds the household's stored entries on a department's list that the new whole list omits,
 * and adds the events that will end them to plan->closings. */
void sw_plan_search_list(struct sw_table_plan *plan, struct sw_engine *view,
                         const struct sw_plan_list *list, uint32_t household);
/* Adds to plan->closings a `list.whole` event for each payer's list and each area that it covers.
 */
void sw_plan_declare_whole(struct sw_table_plan *plan, struct sw_engine *view);
/* Notes a household's row that has a size, whether counted or stated. Ignores other rows. */
void sw_plan_note_size(struct sw_table_plan *plan, struct sw_engine *view,
                       const struct sw_envelope *env);
/* Notes the first row of the person with this id, if it moves the person out of a household. */
void sw_plan_note_move(struct sw_table_plan *plan, struct sw_engine *view,
                       const struct sw_envelope *env, struct sw_str id);
/* Adds a closing event if the household, which plan->size must have, may have got a wrong size. */
void sw_plan_correct_size(struct sw_table_plan *plan, struct sw_engine *view, uint32_t household);

#endif
