/* register_diff_internal.h - the state of a comparison between a table and the register. Shared by
 * the files register_diff*.c. */
#ifndef UPLOADS_REGISTER_DIFF_INTERNAL_H
#define UPLOADS_REGISTER_DIFF_INTERNAL_H

#include "core/engine/feeds/feeds.h"
#include "core/model/register/register_rows.h"
#include "office/feeds/uploads/register_diff.h"

/* The kinds of finding. The first are those of enum sw_row_effect. */
enum sw_finding {
    FINDING_SAME = SW_ROW_SAME,
    FINDING_ADDED = SW_ROW_ADDS,
    FINDING_CHANGED = SW_ROW_CHANGES,
    FINDING_BACK = SW_ROW_RETURNS,
    FINDING_GONE = SW_ROW_ENDS,
    FINDING_KEPT, /* the row does not override another source's value, or revive an ended entry */
    FINDING_DUPLICATE,   /* an earlier line has different values for the same id */
    FINDING_SHARED_IDNO, /* another person has the same identity number */
    FINDING_OPEN_CASE,   /* an omitted household has a case that stays open */
    FINDING_OMITTED,     /* the table lacks a cadre who stays responsible in its area */
    FINDING_UNLISTED,    /* a department's whole list no longer has the household, or a member */
    FINDING_ADDED_HERE,  /* a member of this local household is listed under another number */
    FINDINGS
};

/* One example of a finding. The strings lie in the comparison's arena. */
struct sw_diff_example {
    enum sw_finding finding;
    enum sw_entity entity;
    uint32_t line; /* 0 for an entry that the table does not have */
    struct sw_str id;
    struct sw_str detail; /* in Chinese, such as "有小汽车：是 → 否"; may be empty */
};

/* What the table says about one household or person of the register. */
enum sw_diff_mark {
    MARK_SEEN = 1,        /* the table has it */
    MARK_HAS_PERSONS = 2, /* the table has persons of this household */
    MARK_COVERED = 4,     /* the table puts this household into an area whose whole list it is */
    MARK_GONE = 8         /* the whole list omits this person */
};

/* The households of one area, not counting those in its subareas. */
struct sw_diff_area {
    uint32_t staying, gone; /* registered households that the table lists, and omits */
    bool is_in_table;       /* a row puts a household there */
    bool is_in_list;        /* a row of a department's list is about a household there */
};

/* A department's list of one event type and period, as far as the files have it. */
struct sw_diff_list {
    struct sw_str type;
    sw_day period;
    uint32_t first, last; /* the earliest and the latest time at which a row was stated */
    uint64_t kinds;       /* a bit for each value of the field `kind` that its rows may have */
};

/* What the files say about the size of a registered household. */
struct sw_diff_size {
    struct sw_str row; /* JSON: the counted fields of its row; empty if the size was not counted */
    sw_time time;      /* the time of its latest row */
    uint32_t fields;   /* the number of those fields */
    uint32_t counted;  /* the most rows that it has in one file */
    uint32_t persons;  /* the different persons whom the files put into it */
};

/* The first row that had a subject or an identity number. */
struct sw_diff_first {
    uint32_t line;
    uint32_t content; /* sw_event_content() of a subject's row; for a number, its subject's index */
};

/* The number of values that the fact `kind` can have, with "unknown". */
enum { DIFF_KINDS = 256 };

struct sw_register_diff {
    struct sw_arena arena;
    struct sw_arena scratch; /* reset after each call */
    uint32_t count[SW_ENTITIES][FINDINGS];
    uint32_t rows[SW_ENTITIES];
    uint32_t overwritten[SW_ENTITIES]; /* changed rows that replace a known value */
    uint32_t unread;                   /* rows that gave no event */
    SW_ROWS(struct sw_diff_example) examples;

    bool is_whole;
    bool is_edited;            /* a row has the attribute SW_EDITED */
    bool is_other_part;        /* see sw_register_diff_other_parts() */
    SW_ROWS(uint32_t) covered; /* the areas of a whole list; if none, those in the table */
    /* which types of household the table has, by whether they are monitored and by `kind` */
    bool has_type[2][DIFF_KINDS];
    bool has_unmonitored;
    bool has_kinds;   /* a row gives a household's `kind` */
    uint32_t outside; /* households in the covered areas that stay, being of another type */

    struct sw_intern keys; /* the subjects and identity numbers of the rows so far */
    SW_ROWS(struct sw_diff_first) first;
    /* If the last household's row was refused as a duplicate: its id, and the line of the first.
     * The rows of its persons, which follow it, must not add them to the other family. */
    struct sw_str refused_household;
    uint32_t refused_line;
    /* These three are indexed like the registry's arrays, and may be shorter. */
    SW_ROWS(uint8_t) household_mark;
    SW_ROWS(uint8_t) person_mark;
    SW_ROWS(struct sw_diff_area) area;

    uint32_t searched; /* the next household that sw_register_diff_finish() looks at */
    SW_ROWS(uint32_t) gone_households;
    SW_ROWS(uint32_t) gone_persons;
    SW_ROWS(struct sw_str) closings; /* the events that follow the ends of those */

    SW_ROWS(struct sw_diff_size) size; /* indexed like the registry's households */

    SW_ROWS(struct sw_diff_list) lists;
    struct sw_intern entries; /* the identities of their rows */
    uint32_t unread_entries;  /* their rows that the engine refuses */

    /* The smallest area that contains all assignments of the table, or SW_NONE. */
    uint32_t staff_area;
    struct sw_intern roles;  /* the roles of the table's teams */
    bool assigns_households; /* the table assigns a cadre to a household */
    uint32_t renamed; /* registered phones that the table gives to somebody of another name */
    /* Set for each cadre, and each id of an assignment, that is in the table or was reported. */
    SW_ROWS(bool) cadre_mark;
    SW_ROWS(bool) assignment_mark;
    uint32_t searched_staff; /* the next id of an assignment that sw_diff_search_staff() looks at */
};

/* Returns a pointer to element `i` of a list, first extending the list with zeros if necessary. */
#define DIFF_ELEMENT(list, i)                                                                      \
    ((list).at = sw_diff_extend((list).at, &(list).cap, &(list).n, i, sizeof(*(list).at)),         \
     &(list).at[i])
/* Extends an array of *n elements of `size` bytes with zeros until it has an element `i`. Returns
 * its new address. */
void *sw_diff_extend(void *at, size_t *cap, uint32_t *n, uint32_t i, size_t size);
/* Counts a finding. Returns a new example for the caller to complete, or NULL if the finding is
 * FINDING_SAME or already has EXAMPLES_MAX examples. */
struct sw_diff_example *sw_diff_add_finding(struct sw_register_diff *d, enum sw_entity entity,
                                            enum sw_finding finding, struct sw_str id,
                                            uint32_t line);
/* Counts a finding about a registered household, with its village and head as the detail. */
void sw_diff_add_household(struct sw_register_diff *d, struct sw_engine *view,
                           enum sw_finding finding, uint32_t household, uint32_t line);
/* Notes a row of a department's list. Ignores other events. */
void sw_diff_note_entry(struct sw_register_diff *d, struct sw_engine *view,
                        const struct sw_envelope *env);
/* Finds the household's stored entries on a department's list that the new whole list omits.
 * Reports each in the dry run, and adds the event that will end it to d->closings. */
void sw_diff_search_list(struct sw_register_diff *d, struct sw_engine *view,
                         const struct sw_diff_list *list, uint32_t household);
/* Adds to d->closings a `list.whole` event for each payer's list and each area that it covers. */
void sw_diff_declare_whole(struct sw_register_diff *d, struct sw_engine *view);
/* Notes a household's row whose size was counted. Ignores other rows. */
void sw_diff_note_size(struct sw_register_diff *d, struct sw_engine *view,
                       const struct sw_envelope *env);
/* Adds a closing event if the household, which d->size must have, may have got a wrong size. */
void sw_diff_correct_size(struct sw_register_diff *d, struct sw_engine *view, uint32_t household);
/* Notes the cadre, role or assignment of a row, whose event has this `data`. Ignores other rows. */
void sw_diff_note_staff(struct sw_register_diff *d, const struct sw_registry *r,
                        const struct sw_row_change *change, const struct sw_json *data);
/* Examines the next batch of assignments, and adds a finding for each responsible cadre whom the
 * table omits. Returns true if it must be called again. */
bool sw_diff_search_staff(struct sw_register_diff *d, const struct sw_engine *e);

#endif
