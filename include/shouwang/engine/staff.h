/* staff.h - proposals: changes of staff, and moves of areas, that wait for a second person.
 *
 * An event with the attribute SW_PROPOSER (model/staff.h) is validated and logged, but not applied.
 * It becomes a row of a proposal, which holds the events of one form, one file, or one feed and
 * day. The rows are applied once two people have agreed, of whom a proposing person is the first.
 * One person is enough if no row grants access.
 *
 * Proposers and approvers are named "account/ID" (a cadre or an API token), "inbox/FOLDER",
 * "feed/NAME" or "operator". Only a cadre's account counts as a person.
 * Layer: engine. Pointers and strings are valid until the engine's next input. */
#ifndef SHOUWANG_ENGINE_STAFF_H
#define SHOUWANG_ENGINE_STAFF_H

#include <shouwang/base/mem.h>
#include <shouwang/engine/viewer.h>
#include <shouwang/model/staff.h>

/* Event types, with the subject proposal/ID. An approval has `by` and `rows`, the number of rows
 * that the approver has seen; if `alone` is set, no second approval is needed. A refusal has `by`
 * and `reason`. */
#define SW_PROPOSAL_APPROVE "proposal.approve"
#define SW_PROPOSAL_DECLINE "proposal.decline"
/* event type: apply the next rows of an approved proposal; see sw_proposal_next_step() */
#define SW_PROPOSAL_STEP "proposal.step"
/* the attribute whose text the events of one form share, so that they join one proposal */
#define SW_PROPOSAL_KEY "proposal"

/* What a row changes. All kinds but the last grant access. */
enum sw_staff_change {
    SW_CHANGE_PHONE,     /* replaces a cadre's phone number */
    SW_CHANGE_POST,      /* gives, changes or ends a post in an area */
    SW_CHANGE_AREA,      /* merges or moves an area, whose households come under other posts */
    SW_CHANGE_STAND_IN,  /* names a stand-in, who inherits the absent cadre's permissions */
    SW_CHANGE_HOUSEHOLD, /* makes a cadre responsible for a household */
    SW_CHANGE_OTHER,     /* a name, a person or team without duties, or leave without a stand-in */
    SW_STAFF_CHANGES
};

enum sw_proposal_state {
    SW_PROPOSAL_WAITING,
    SW_PROPOSAL_APPROVED, /* its rows are being applied */
    SW_PROPOSAL_APPLIED,
    SW_PROPOSAL_DECLINED
};

/* One proposed event. Its index is also its id in sw_proposal.subjects and sw_proposal.bodies. */
struct sw_proposal_row {
    uint64_t before;  /* sw_staff_version() of the entry when the change was proposed */
    uint32_t content; /* sw_event_content() of the event */
    /* Ids in sw_proposal.texts: the change in Chinese, with pseudonyms; the name and phone of the
     * cadre, or of the team's leader; and the team's role. */
    uint32_t text, person, role;
    uint8_t kind; /* an enum sw_staff_change */
    /* The row was not applied, because its entry, or one that it names, had changed meanwhile. */
    bool is_skipped;
    uint8_t pad[6];
};

/* A proposer, approver or decliner of a proposal. */
struct sw_party {
    uint32_t name; /* such as "account/C1", as an id in sw_proposal.texts */
    /* for a person, the cadre's index and the phone at that time; otherwise SW_NONE */
    uint32_t cadre, phone;
};

struct sw_proposal {
    uint64_t id; /* see sw_match_id_format() */
    sw_time at, decided;
    enum sw_proposal_state state;
    struct sw_party proposer;
    struct sw_party approver[2]; /* for a declined proposal, the last entry is the decliner */
    uint32_t n_approvers;
    uint32_t reason; /* why it was declined, as an id in `texts`; otherwise SW_NONE */
    uint32_t count[SW_STAFF_CHANGES]; /* the number of rows of each kind */
    uint32_t done, skipped;           /* the numbers of rows processed and skipped so far */
    SW_ROWS(struct sw_proposal_row) rows;
    /* `subjects` and `bodies` are emptied once the proposal is applied or declined */
    struct sw_intern subjects, bodies, texts;
};

/* Returns the i-th proposal, newest first, or NULL after the last. The waiting proposals and the
 * last 200 others are kept. */
const struct sw_proposal *sw_proposal_at(const struct sw_engine *e, uint32_t i);
/* Returns the newest proposal with this id, or NULL. */
const struct sw_proposal *sw_proposal_find(const struct sw_engine *e, uint64_t id);
/* Returns the id of the proposal that holds this proposer's events with the same SW_PROPOSAL_KEY.
 */
uint64_t sw_proposal_id(const struct sw_engine *e, struct sw_str proposer, struct sw_str key);
/* Returns how many more people have to approve a waiting proposal: 1 or 2. */
uint32_t sw_proposal_lacks(const struct sw_proposal *p);
/* Checks whether the approval of the cadre with this id would count. It does not if the proposal
 * has ended, or needs somebody other than this person. Cadres with one phone are one person. */
bool sw_proposal_waits_for(const struct sw_engine *e, const struct sw_proposal *p,
                           struct sw_str cadre);
/* Returns the number of proposals that wait for this user's approval. */
uint32_t sw_proposals_waiting(const struct sw_engine *e, const struct sw_viewer *v);
/* Returns the event that applies the next rows of an approved proposal, in `arena`, or an empty
 * text if there are none. The service submits it before any other input. */
struct sw_str sw_proposal_next_step(const struct sw_engine *e, struct sw_arena *arena);

/* Returns the label of the i-th role of people.yaml that the area's teams can have, the default
 * role first, or an empty text after the last. */
struct sw_str sw_area_role(const struct sw_engine *e, uint32_t area, size_t i);
/* Returns the label of the role that a team of this area has if the register gives its role as
 * `named`, which may be empty. A word that is none of the area's roles is returned unchanged. */
struct sw_str sw_post_label(const struct sw_engine *e, uint32_t area, struct sw_str named);

#endif
