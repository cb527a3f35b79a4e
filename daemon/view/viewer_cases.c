/* viewer_cases.c - the list of cases and the totals per area that the web pages show to a user.
 * Both are computed from the engine's memory, so no filter needs a database index. */
#include "view/viewer.h"
#include <shouwang/base/utf8.h>
#include <shouwang/engine/worklist.h>
#include <stdlib.h>

/* ---- stages ------------------------------------------------------------------------------- */

/* Returns the stage of a state by its properties, because a county may rename states. */
static enum sw_case_stage stage_of(const struct sw_workflow_state *st)
{
    if (st->end)
        return SW_STAGE_CLOSED;
    if (st->votes)
        return SW_STAGE_ALERT;
    if (st->waits)
        return SW_STAGE_VISIT;
    if (st->cleared || st->role == ROLE_OTHER || st->procedure == PROCEDURE_EXIT)
        return SW_STAGE_CLEARANCE;
    return st->asks || st->procedure == PROCEDURE_ENTRY ? SW_STAGE_REVIEW : SW_STAGE_HELP;
}

enum sw_case_stage sw_case_stage_of(const struct sw_engine *e, struct sw_str state)
{
    uint8_t i = sw_workflow_state(e->rules->workflow, state);

    return i == WORKFLOW_REFUSED ? SW_STAGES : stage_of(&e->rules->workflow->state[i]);
}

/* ---- one row ------------------------------------------------------------------------------ */

struct sw_str sw_viewer_tail(struct sw_str id)
{
    return sw_utf8_suffix(id, 4);
}

/* Returns whether a notice of the case is held by the storm or silence with this number. Number 0
 * matches any. */
static bool waits_for(const struct sw_engine *e, const struct sw_case *c, enum sw_wait what,
                      uint32_t number)
{
    uint32_t i = c->notices;

    while (i != SW_NONE && (sw_notice_get(e, i)->waits != what ||
                            (number != 0 && sw_notice_get(e, i)->holder + 1 != number)))
        i = sw_notice_get(e, i)->next;
    return i != SW_NONE;
}

/* ---- totals per area ---------------------------------------------------------------------- */

enum { HOUSEHOLDS, MONITORED, OWNERLESS, OPEN, HELPED, HIGHEST, HIGHEST_HELD, LATE, SUMS };
static const char *const sum_keys[SUMS] = {"households", "monitored", "ownerless",    "open",
                                           "helped",     "highest",   "highest_held", "late"};

static void add(const struct sw_engine *e, int64_t (*sum)[SUMS], uint32_t subject, int which,
                bool counts)
{
    for (uint32_t a = sw_place_of(e, subject); counts && a != SW_NONE;
         a = e->registry.area[a].parent)
        sum[a][which]++;
}

static void count(struct sw_engine *e, int64_t (*sum)[SUMS])
{
    for (uint32_t h = 0; h < sw_household_count(e); h++) {
        add(e, sum, h, HOUSEHOLDS, sw_household_is_current(&e->registry.household[h]));
        add(e, sum, h, MONITORED,
            sw_household_is_current(&e->registry.household[h]) && sw_subject_of(e, h)->monitored);
        add(e, sum, h, OWNERLESS, sw_owner_is_missing(e, h));
        sw_arena_reset(&e->arena);
    }
    for (uint32_t i = 0; i < sw_open_count(e); i++) {
        const struct sw_case *c = sw_case_at(e, sw_open_index(e, i));

        add(e, sum, c->subject, OPEN, true);
        add(e, sum, c->subject, HELPED,
            stage_of(&e->rules->workflow->state[c->state]) == SW_STAGE_HELP);
        add(e, sum, c->subject, HIGHEST, sw_case_level(c) == e->rules->n_levels);
        add(e, sum, c->subject, HIGHEST_HELD,
            sw_level_is_urgent(e, c->level) && waits_for(e, c, WAIT_STORM, 0));
        add(e, sum, c->subject, LATE, sw_clock_is_late(c));
    }
}

void sw_viewer_map(const struct sw_engine *e, const struct sw_viewer *v, struct sw_jw *w)
{
    const struct sw_registry *r = &e->registry;
    struct sw_engine *view = sw_viewer_view(e, v);
    int64_t(*sum)[SUMS] = sw_calloc((size_t)sw_area_count(e) + 1, sizeof(*sum));

    count(view, sum);
    sw_jw_member(w, "highest", e->rules->level[e->rules->n_levels].label);
    sw_jw_list(w, "areas");
    for (uint32_t a = 0; a < sw_area_count(e); a++) {
        if (r->area[a].is != a || r->area[a].is_part ||
            (sw_viewer_permissions_in(e, v, a) & SW_PERMISSION_WORKBENCH) == 0)
            continue;
        sw_jw_object(w);
        sw_jw_member(w, "code", sw_area_code(r, a));
        sw_jw_member(w, "name", sw_area_name(r, a));
        if (r->area[a].parent != SW_NONE)
            sw_jw_member(w, "parent", sw_area_code(r, r->area[a].parent));
        for (int i = 0; i < SUMS; i++)
            sw_jw_member_int(w, sum_keys[i], sum[a][i]);
        sw_jw_end(w);
    }
    sw_jw_end(w);
    free(sum);
    sw_view_close(view);
}
