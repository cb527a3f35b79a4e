/* owner.h - whose a case is, who else has to do with it, and what follows when people change.
 * Private to engine; a part of cases.h. */
#ifndef ENGINE_OWNER_H
#define ENGINE_OWNER_H

#include "engine/evaluate/evaluate.h"

struct sw_case;

/* The people of one role around a subject, one after the other. */
struct sw_search {
    const struct sw_role *role;
    uint32_t area;  /* being searched; SW_NONE: the household itself, or the end */
    uint32_t at;    /* its next assignment */
    uint32_t team;  /* found last; SW_NONE: a cadre of the household */
    uint32_t cadre; /* the team's leader; SW_NONE: it has none */
};

/* ---- owner.c -------------------------------------------------------------------------------- */

/* What a person is to a case, a set of SW_IS(role) and SW_IS_INFORMANT; 0: a stranger. */
uint8_t sw_case_roles(const struct sw_engine *e, uint32_t index, uint32_t cadre);
/* Returns true if a set of roles includes the township's or the county's. */
bool sw_is_above_village(uint8_t roles);
/* Returns true if two registered cadres have one phone, and so count as one person. Returns false
 * if either is SW_NONE. */
bool sw_is_same_person(const struct sw_engine *e, uint32_t a, uint32_t b);
/* The case with its owner, their role and who acts by its route and today's registry. */
struct sw_case sw_charge_of(const struct sw_engine *e, const struct sw_case *c);
struct sw_search sw_search_for(const struct sw_engine *e, uint32_t subject, uint8_t role);
/* False: there are no more. Only teams of one place are found: the nearest that has any. */
bool sw_search_next(const struct sw_engine *e, struct sw_search *s);
/* Who does a cadre's work today: the cadre, or who stands in; SW_NONE: nobody does. */
uint32_t sw_stands_in(const struct sw_engine *e, uint32_t cadre);
/* The cadre has this role, or stands in for who has. */
bool sw_works_as(const struct sw_engine *e, uint32_t subject, uint8_t role, uint32_t cadre);
/* Of the teams of a place those that are answerable for it; the others are departments and such. */
bool sw_is_usual(const struct sw_engine *e, uint32_t area, uint32_t team);
/* True while somebody has to do with a case: may answer, may be told about it. */
bool sw_has_charge(const struct sw_engine *e, const struct sw_case *c, uint32_t cadre);
/* The next team of an area that has somebody to tell beside who has the case; SW_NONE: there is no
 * more. *at: the area's next assignment. */
uint32_t sw_other_team(const struct sw_engine *e, const struct sw_case *c, uint32_t area,
                       uint32_t *at);
/* Whether a cadre leads a team of this area today. */
bool sw_is_leader(const struct sw_engine *e, uint32_t cadre, uint32_t area);
/* The case goes to who is above its place and its owner: people nearer than that do not own it any
 * more. False: there is nobody. */
bool sw_case_rise(struct sw_engine *e, uint32_t index);

/* ---- route.c -------------------------------------------------------------------------------- */

/* The first route of people.yaml that fits a case as it stands. */
uint8_t sw_route_for(const struct sw_engine *e, const struct sw_case *c);

/* ---- follow.c ------------------------------------------------------------------------------- */

/* Finds the owner of an open case anew and tells it in steps; true: its row changed. */
bool sw_settle_owner(struct sw_engine *e, uint32_t index);
/* Newcomers are told of their cases then, or before. */
void sw_handover_at(struct sw_engine *e, sw_time at);
/* Returns when new owners are next notified of their cases, or SW_TIME_NEVER. */
sw_time sw_handover_due(const struct sw_engine *e);
/* Stops that timer; notify/ calls this when it sends the handover messages. */
void sw_handover_clear(struct sw_engine *e);
/* Updates the owners of the cases that a change of the register concerns. Returns true if the
 * change may alter which households have an owner. */
bool sw_people_follow(struct sw_engine *e, const struct sw_changed *c);
/* Updates the owners of all open cases, and returns true, if an assignment or absence begins today
 * or ended yesterday. */
bool sw_people_pass_day(struct sw_engine *e);
void sw_people_carry(struct sw_engine *e, const struct sw_ruleset *old);

#endif
