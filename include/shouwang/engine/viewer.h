/* viewer.h - the county as one person may see it: what the pages show. Layer: engine.
 *
 * There is no list of users. Who somebody is, and what they may, follows from today's registry and
 * people.yaml, and is found anew for every request. Functions that put something add members to the
 * JSON object that is open; words and dates in them are ready for people, by the county's calendar.
 */
#ifndef SHOUWANG_ENGINE_VIEWER_H
#define SHOUWANG_ENGINE_VIEWER_H

#include <shouwang/base/json.h>
#include <shouwang/engine/engine.h>
#include <shouwang/rules/permission.h>

enum { SW_VIEWER_PLACES = 1024 }; /* more than a county has */

/* Whoever has a phone, as with text messages: one person may be registered twice. */
struct sw_viewer {
    struct sw_str id, name, phone, role; /* of one who has work today; the highest role's label */
    uint32_t number;                     /* of the phone among the registry's texts */
    unsigned int can;                    /* enum sw_can: anywhere */
    struct {
        uint32_t area;
        unsigned int can;
    } place[SW_VIEWER_PLACES];
    size_t n_places;
    sw_time now;
};

/* By a cadre's id or phone; texts are in `arena`. False: nobody, or somebody who looks after
 * nothing today; `id` is empty only for the former. O(places + assignments): a millisecond at most.
 */
bool sw_viewer_find(const struct sw_engine *e, struct sw_str who, sw_time now,
                    struct sw_arena *arena, struct sw_viewer *out);
/* A wall screen: nobody, at the desk of this place. False: no place has that code. */
bool sw_viewer_screen(const struct sw_engine *e, struct sw_str area, sw_time now,
                      struct sw_viewer *out);
/* Makes a viewer with every permission in the whole county, for callers on the control socket. */
void sw_viewer_administrator(const struct sw_engine *e, sw_time now, struct sw_viewer *out);
/* What they may (enum sw_can) about "area/CODE", "household/ID", "case/N" or "silence/N". About
 * anything else, and what is not there: what they may in the whole county. */
unsigned int sw_viewer_can(const struct sw_engine *e, const struct sw_viewer *v,
                           struct sw_str subject);
/* can[], places[], and what levels[], states[], roles[] and rules[] are called. */
void sw_viewer_put(const struct sw_engine *e, const struct sw_viewer *v, struct sw_jw *w);
/* Empty: no cadre has this id. Borrowed. */
struct sw_str sw_cadre_name(const struct sw_engine *e, struct sw_str id);
/* The text message that carries a code, appended to `out`. */
void sw_login_text(const struct sw_engine *e, struct sw_str code, struct sw_buf *out);

/* ---- one case ---------------------------------------------------------------------------------
 */

enum sw_sight {
    SW_SEES_NOTHING, /* not even whether there is one */
    SW_SEES_OWNER,   /* was told of it, and has left: whose it is now */
    SW_SEES_BRIEF,   /* was asked or told: what a text message says, no amounts and no story */
    SW_SEES_ALL
};
/* *as: the id of the cadre as whom they act on it, or the name of its owner (SW_SEES_OWNER). */
enum sw_sight sw_viewer_sight(const struct sw_engine *e, const struct sw_viewer *v, int64_t number,
                              struct sw_str *as);
/* Of a case that they see in brief at least: its row as in lists, what is asked of them, the acts[]
 * that they may do now, households[] to tick, helps[] and contacts[]. Gives the name of the rule
 * that set its level; may be empty. */
struct sw_str sw_viewer_case(const struct sw_engine *e, const struct sw_viewer *v, int64_t number,
                             struct sw_jw *w);

/* ---- many -------------------------------------------------------------------------------------
 */

struct sw_cases_asked {
    struct sw_str area, level, rule, role; /* code and names; empty: any */
    struct sw_str state;                   /* empty: all that are open */
    struct sw_str only;                    /* "late", "ownerless", "held", "silenced"; empty: any */
    bool mine;                             /* that they are to answer for, else all of their desk */
    bool by_urgency;                       /* else the newest first */
    uint32_t storm;                        /* that this one holds; 0: any */
    uint32_t skip, most;
};
/* `of`, cases[], how many of these are `new`, and what to skip for the `next` (0: no more). A name
 * that is nobody's finds nothing. O(open cases); of closed ones O(all). */
void sw_viewer_cases(const struct sw_engine *e, const struct sw_viewer *v,
                     const struct sw_cases_asked *asked, struct sw_jw *w);
/* areas[] of their desk, each with the sums of all inside it; nothing of persons. Judges every
 * household that has no cadre: not for the loop. */
void sw_viewer_map(const struct sw_engine *e, const struct sw_viewer *v, struct sw_jw *w);

#endif
