/* viewer.h - the county as one user may see it on the pages. Layer: engine.
 *
 * There is no table of users. A user's identity and permissions follow from today's register and
 * people.yaml, and are computed again for every request. */
#ifndef ENGINE_VIEWER_H
#define ENGINE_VIEWER_H

#include "core/rules/permission.h"
#include <shouwang/base/json.h>
#include <shouwang/engine/engine.h>

/* the most areas in which one user can hold roles; more than a county has */
enum { SW_VIEWER_PLACES = 1024 };

/* A user, identified by phone number as in SMS replies. All cadres that are registered with the
 * same phone count as one user. */
struct sw_viewer {
    /* The cadre's id, the pseudonym of the name, the real phone number, which must never be stored
     * or logged, and the label of the highest role. */
    struct sw_str id, name, phone, role;
    /* The index of the user's phone number among the register's interned strings. */
    uint32_t number;
    /* The permissions (enum sw_permission) that the user has in at least one of the areas in
     * `place`. */
    unsigned int permissions;
    struct {
        uint32_t area;
        unsigned int permissions;
    } place[SW_VIEWER_PLACES];
    size_t n_places;
    sw_time now;
};

/* Finds a user by cadre id or phone number; the strings in *out are allocated in `arena`. Returns
 * false if no such cadre exists, and out->id is then empty. Also returns false if the cadre has no
 * household or area today. Takes O(areas + assignments), at most about a millisecond. */
bool sw_viewer_find(const struct sw_engine *e, struct sw_str who, sw_time now,
                    struct sw_arena *arena, struct sw_viewer *out);
/* Makes the viewer of a wall screen, which has no identity and may see the totals of one area.
 * Returns false if no area has this code. */
bool sw_viewer_screen(const struct sw_engine *e, struct sw_str area, sw_time now,
                      struct sw_viewer *out);
/* Makes a viewer with every permission in the whole county, for callers on the control socket. */
void sw_viewer_administrator(const struct sw_engine *e, sw_time now, struct sw_viewer *out);
/* Returns the viewer's permissions (enum sw_permission) for "area/CODE", "household/ID", "case/N"
 * or "application/N". For any other or unknown subject, returns the permissions in the whole
 * county. */
unsigned int sw_viewer_permissions(const struct sw_engine *e, const struct sw_viewer *v,
                                   struct sw_str subject);
/* Returns the borrowed name of the cadre with this id, or an empty string if there is none. */
struct sw_str sw_cadre_name(const struct sw_engine *e, struct sw_str id);
/* Appends the packed text (daemon/base/text/message_form.h) of the SMS that carries a login code to
 * `out`. */
void sw_login_text(const struct sw_engine *e, struct sw_str code, struct sw_buf *out);

/* ---- one case ----------------------------------------------------------------------------- */

enum sw_visibility {
    SW_SEES_NOTHING, /* the user must not learn that the case exists */
    /* The user was notified of the case but has since lost that role, and sees only the current
     * owner's name. */
    SW_SEES_OWNER,
    /* The web user was asked about the case or notified of it, and sees only what the SMS said,
     * without amounts of money or the case's history. */
    SW_SEES_BRIEF,
    SW_SEES_ALL
};
/* Returns how much of a case the viewer may see. Stores in *as the borrowed cadre id under which
 * the viewer acts on it or, for SW_SEES_OWNER, the name of its owner. */
enum sw_visibility sw_viewer_visibility(const struct sw_engine *e, const struct sw_viewer *v,
                                        int64_t number, struct sw_str *as);
/* Returns the label of the i-th role of people.yaml that the area's teams can have, the default
 * role first, or an empty text after the last. */
struct sw_str sw_area_role(const struct sw_engine *e, uint32_t area, size_t i);
/* Returns the label of the role that a team of this area has if the register gives its role as
 * `named`, which may be empty. A word that is none of the area's roles is returned unchanged. */
struct sw_str sw_post_label(const struct sw_engine *e, uint32_t area, struct sw_str named);

#endif
