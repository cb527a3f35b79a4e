/* proposal.h - changes of staff that wait for a second person. Layer: view. */
#ifndef SHOUWANG_VIEW_PROPOSAL_H
#define SHOUWANG_VIEW_PROPOSAL_H

#include <shouwang/engine/staff.h>
#include <shouwang/view/resource.h>

/* The reader of proposals, as a possible approver. */
struct sw_approver {
    bool acts_alone;     /* see sw_party_acts_alone() */
    struct sw_str cadre; /* the id of a person who is logged in; otherwise empty */
};

/* The listing's context is a struct sw_approver. */
extern const struct sw_resource sw_proposal_resource;
/* The changes in one proposal. The listing's context points to a pointer to the proposal. */
extern const struct sw_resource sw_staff_change_resource;
extern const struct sw_result_type sw_proposal_type;
/* The result of a command that makes or decides a proposal. */
extern const struct sw_result_type sw_proposed_type;

/* Checks whether this approver's approval of the proposal would count. */
bool sw_may_approve(const struct sw_engine *e, const struct sw_proposal *p, struct sw_approver by);
/* Writes the fields of sw_proposal_type. */
void sw_proposal_put(const struct sw_result *out, const struct sw_proposal *p,
                     struct sw_approver reader);
/* Writes the fields of sw_proposed_type. `p` is NULL if the command proposed nothing. */
void sw_proposed_put(const struct sw_result *out, const struct sw_proposal *p);

#endif
