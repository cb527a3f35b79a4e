/* findings_internal.h - the state of the findings, which the files of this folder share. */
#ifndef PREVIEW_FINDINGS_INTERNAL_H
#define PREVIEW_FINDINGS_INTERNAL_H

#include "core/engine/state/state.h"
#include "core/model/register/register_rows.h"
#include "office/feeds/uploads/preview/findings.h"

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
    /* The side effects, each of which makes the table wait for a person: */
    FINDING_OTHER_COUNTY,
    FINDING_NEW_PLACE, /* a county that had its places gets another, from a household's address */
    FINDING_REPLACED,  /* the entry's number or phone now stands for somebody else */
    FINDING_UNDONE,    /* a value that somebody has entered since the table was drawn up is lost */
    FINDING_NAMESAKE,  /* the new entry may be a second one for the same people */
    FINDINGS,
    FIRST_SIDE_EFFECT = FINDING_OTHER_COUNTY
};

/* One example of a finding. The strings lie in the findings' arena. */
struct sw_example {
    enum sw_finding finding;
    enum sw_entity entity;
    uint32_t line; /* 0 for an entry that the table does not have */
    struct sw_str id;
    struct sw_str detail; /* in Chinese, such as "有小汽车：是 → 否"; may be empty */
    struct sw_str name;   /* what people call the entry; set by sw_findings_conclude() */
};

/* A household whose head has got another name from the row in `line`. */
struct sw_new_head {
    uint32_t household, line;
    bool has_moved;
    struct sw_str detail;
};

struct sw_findings {
    struct sw_watcher watcher;
    struct sw_service *service;
    const struct sw_table_plan_totals *plan;
    bool is_by_names;
    struct sw_arena arena;
    struct sw_engine view; /* a shallow copy of the engine, whose arena is reset for each event */

    /* The findings of the event that is being applied, which count once it is accepted. */
    SW_ROWS(struct sw_example) tentative;
    struct sw_row_change change; /* its `entity` is SW_ENTITIES unless the event is a row */
    struct sw_new_head new_head;
    bool overwrites;

    uint32_t count[SW_ENTITIES][FINDINGS];
    uint32_t rows[SW_ENTITIES];
    uint32_t overwritten[SW_ENTITIES]; /* changed rows that replace a known value */
    SW_ROWS(struct sw_example) examples;
    uint64_t side_effects;   /* a hash of all of them */
    struct sw_intern listed; /* the subjects of the rows so far */
    SW_ROWS(uint32_t) gone;  /* for each area, the households that have ended there */
    uint32_t emptied_villages;

    /* side_effects.c */
    SW_ROWS(bool) had_area, had_household; /* whether each was in use before */
    SW_ROWS(uint32_t) was_in; /* the household of which each person was a member, or SW_NONE */
    bool had_places;
    SW_ROWS(struct sw_new_head) new_heads;

    /* omitted_staff.c */
    uint32_t staff_area;     /* the smallest area with all assignments of the table, or SW_NONE */
    struct sw_intern roles;  /* the roles of the table's teams */
    bool assigns_households; /* the table assigns a cadre to a household */
};

/* ---- findings.c --------------------------------------------------------------------------- */

/* Adds a finding, which counts once the present event is accepted, or at the conclusion. */
void sw_finding_add(struct sw_findings *f, struct sw_example x);
/* Adds a finding about the entry that f->change describes, from this line of the table. */
void sw_row_finding_add(struct sw_findings *f, enum sw_finding finding, uint32_t line,
                        struct sw_str detail);
/* Describes the row's fields whose bits are set, with the values in force and in the row. */
struct sw_str sw_describe_fields(struct sw_findings *f, uint64_t fields);
/* Returns the bits of the row's fields that replace a known value by another. */
uint64_t sw_overwritten_fields(const struct sw_row_change *c);
/* Checks whether a row of the table was about this entry. */
bool sw_table_lists(struct sw_findings *f, enum sw_entity entity, struct sw_str id);
/* Notes that the table deals with an entry. Returns false if that was known. */
bool sw_table_note(struct sw_findings *f, enum sw_entity entity, struct sw_str id);

/* ---- entry_names.c ------------------------------------------------------------------------ */

/* Returns what people call an entry of the register, such as "大溪镇石桥村张三". */
struct sw_str sw_entry_name(struct sw_engine *view, enum sw_entity entity, struct sw_str id);
/* Returns a value of a register row in words, with a name in place of an id. */
struct sw_str sw_row_value_text(struct sw_engine *view, const struct sw_field *f,
                                struct sw_value v);

/* ---- side_effects.c ----------------------------------------------------------------------- */

/* Remembers what the register has before the table. */
void sw_side_effects_begin(struct sw_findings *f);
/* Adds the side effects that f->change, which comes from `row` in this line, is about to have. */
void sw_side_effects_of_row(struct sw_findings *f, const struct sw_envelope *row, uint32_t line);
/* Adds the side effects that depend on several rows. */
void sw_side_effects_conclude(struct sw_findings *f);

/* ---- omitted_staff.c ---------------------------------------------------------------------- */

/* Notes the role or the area of a row of staff, whose event has this `data`. */
void sw_staff_coverage_note(struct sw_findings *f, const struct sw_json *data);
/* Adds a finding for each responsible cadre whom the table omits. */
void sw_omitted_staff_find(struct sw_findings *f);

#endif
