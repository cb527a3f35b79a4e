/* erase_internal.h - the state of an erasure, which erase.c and erase_texts.c share. */
#ifndef ENGINE_ERASE_ERASE_INTERNAL_H
#define ENGINE_ERASE_ERASE_INTERNAL_H

#include "core/engine/erase/erase.h"
#include "core/engine/erase/identifiers_internal.h"
#include "core/engine/pipeline_internal.h"

enum { MARK_SIZE = 24 }; /* the bytes that hold a placeholder */

/* One identifier of the erased subject, such as ("person", "P1"). */
struct identifier {
    struct sw_str kind, id;
};

struct sw_erasure {
    const struct sw_engine *e;
    struct sw_arena arena; /* memory that is freed together with this struct */
    struct sw_arena text;  /* scratch memory, reset for each logged input that is rewritten */
    /* The register indexes of the household and person to erase. `person` is SW_NONE if the whole
     * household is erased. */
    uint32_t household, person;
    SW_ROWS(struct identifier) ids;
    uint32_t ids_in_body; /* the later ones have been learnt from the log */
    /* Departments' own ids for an erased member. They count only in events about the household. */
    SW_ROWS(struct sw_str) foreign_ids;
    SW_ROWS(struct sw_str) names; /* the pseudonyms of all names of the erased persons */
    /* Hashes of the personal details under which offices reported an erased person, and which the
     * county has matched to that person. */
    SW_ROWS(uint64_t) matched;
    /* A former number is not among `ids`, because somebody else is reported under it too. */
    bool has_contested_alias;
    char name[MARK_SIZE]; /* the placeholder that replaces the erased id, such as "~412" */
    int64_t seq;          /* the erasure's number */
    struct sw_str body;
    /* A JSON array with the ids of the household and of all households that were merged into it. */
    struct sw_str households;
    SW_ROWS(struct sw_str) household_ids; /* the elements of that array */
    /* The national number that the household had at the input being rewritten, and the subject of
     * a retraction that releases it. Afterwards the number may be another family's. */
    struct sw_str number, numbered_by;
    SW_ROWS(uint32_t) persons;
    /* The village and the masked name of the head of the household being erased, as messages show
     * them, such as "石桥村刘*" (Shiqiao village, Liu *). Like `code`, it is empty unless a whole
     * household is erased. */
    struct sw_str masked;
    /* The end of the id of the household being erased, as messages show it, such as "户号0102"
     * (household no. 0102). */
    struct sw_str code;
    /* The household's village, and the words by which messages name the household, with
     * pseudonyms. `family` is empty if a person is erased whom these words do not mention. */
    struct sw_str village, family;
    /* The pseudonyms of that household's phones, except any that is also a cadre's. */
    SW_ROWS(struct sw_str) phones;
    /* The application by whose number an applicant is erased, or NULL. If it is set, `household`
     * and `person` are SW_NONE. */
    const struct sw_application *applicant;
    /* Somebody outside the register is erased by identity number. `household` and `person` are then
     * SW_NONE, and `pending` has that person's events that still wait. */
    bool is_unregistered;
    struct sw_pending_person pending;
    struct sw_str reported_name; /* the pseudonym of the name in those events */
    SW_ROWS(const struct sw_application *) applications; /* all that are erased, oldest first */
    struct sw_str application_numbers; /* their numbers, as a JSON array of strings */
    struct sw_str reports;             /* see sw_erasure_reports() */
    struct sw_identifiers *identifiers;
};

/* Adds an id, such as ("person", "P1"), to those that are erased. */
void sw_erasure_add_id(struct sw_erasure *x, struct sw_str kind, struct sw_str id);
/* Checks whether the pseudonym `number` is a valid identity number that leads to nobody. */
bool sw_is_unclaimed_number(const struct sw_registry *r, struct sw_str number);
/* Checks whether an application is to be erased. One that has no household is compared with the
 * register again, because the family may have been registered since it applied. If it went to
 * another village, a unique name is enough, unless it still waits and so may be a newcomer's. */
bool sw_erasure_covers(const struct sw_erasure *x, const struct sw_application *a);
/* Lists the applications to erase. Unless only one member is erased, also lists their phones that
 * are known to be the family's. */
void sw_erasure_list_applications(struct sw_erasure *x);

#endif
