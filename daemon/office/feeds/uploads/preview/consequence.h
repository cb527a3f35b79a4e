/* consequence.h - what an import does to each family, found by comparing the families before and
 * after its rows. The work grows with the county, so it belongs in a child process. */
#ifndef PREVIEW_CONSEQUENCE_H
#define PREVIEW_CONSEQUENCE_H

#include "api/resource.h"

/* The kinds of consequence, the worst first. A family can have several. */
enum sw_consequence_kind {
    SW_CONSEQUENCE_RISES,
    SW_CONSEQUENCE_FALLS,
    SW_CONSEQUENCE_ENDED,    /* or merged into another family */
    SW_CONSEQUENCE_REMOVED,  /* a record, such as a bill, no longer counts */
    SW_CONSEQUENCE_UNLISTED, /* an entry in a department's list ends */
    SW_CONSEQUENCE_MOVED,
    SW_CONSEQUENCE_MEMBERS,
    SW_CONSEQUENCE_CADRE,     /* its alerts no longer go to a cadre or phone that got them */
    SW_CONSEQUENCE_CORRECTED, /* a record is replaced by another about the same person */
    SW_CONSEQUENCE_ADDED,     /* or back in the register */
    SW_CONSEQUENCE_LISTED,    /* an entry in a department's list begins */
    SW_CONSEQUENCE_CHANGED,   /* only facts, listed values or causes change */
    SW_CONSEQUENCE_REFUSED,   /* this entry is a row of the file, and not a family */
    SW_CONSEQUENCE_REPORTED,  /* it only gains records of trouble, which may alert later */
    SW_CONSEQUENCE_KINDS
};
/* The kinds in the API; its choices are indexed by enum sw_consequence_kind. */
extern const struct sw_result_type sw_consequence_kind_type;

/* The families at one moment. */
struct sw_family_states;

struct sw_consequences {
    struct sw_buf entries; /* the worst first, one per line, with pseudonyms */
    uint32_t count[SW_CONSEQUENCE_KINDS];
    /* A hash of the families that fall, end, move, or lose a record, entry or cadre; 0 if there are
     * none. */
    uint64_t losses;
};

/* Records the present state of all families, for one call of sw_families_compare(). */
struct sw_family_states *sw_families_record(const struct sw_engine *e);
/* Returns what has happened to the families since `before`, which is freed. The caller frees the
 * result's `entries`. */
struct sw_consequences sw_families_compare(struct sw_family_states *before,
                                           const struct sw_engine *e);
/* Appends a refused row, given as a JSON object with `line`, `reason` and perhaps `sheet`. */
void sw_consequences_add_refusal(struct sw_consequences *all, struct sw_str row);

/* The type of the items of sw_consequence_resource. */
extern const struct sw_result_type sw_consequence_type;
/* The listing's context is a struct sw_buf with the `entries`. */
extern const struct sw_resource sw_consequence_resource;

#endif
