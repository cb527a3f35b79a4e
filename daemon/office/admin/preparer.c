/* preparer.c - fills the engine's memo (core/engine/state/frame/memo.h) while the county is quiet.
 *
 * A list of the whole county runs in a forked copy of the daemon, which inherits the memo but
 * cannot add to it. Such a list is right however old the memo is, and only takes longer. */
#include "base/os/clock.h"
#include "office/admin/admin_internal.h"
#include "office/benefits/benefits.h"
#include "office/register/register.h"
#include "service/loop/recovery/crashes.h"

#define QUIET (SW_SECOND / 2) /* no step is taken sooner than this after an input */
#define STEP  (SW_SECOND / 200)
#define PAUSE (60 * SW_SECOND) /* between the starts of two passes with one day and ruleset */

static void take_step(const struct sw_engine *e, void *preparer)
{
    struct sw_preparer *p = preparer;
    const sw_time end = sw_monotonic() + STEP;
    struct sw_result query = sw_result_open(e, NULL, NULL);

    for (; p->left > 0 && sw_monotonic() < end; p->left--) {
        const uint32_t household = p->left - 1;

        if (household >= sw_household_count(e)) /* the engine has been replaced */
            continue;
        sw_arena_reset(&query.engine->arena);
        sw_claims_prepare(query.engine, household);
        sw_family_differences(query.engine, household);
        sw_income_prepare(query.engine, household);
    }
    sw_result_close(&query);
}

bool sw_prepare_lists(struct sw_preparer *p, struct sw_service *service)
{
    const struct sw_engine *e = sw_service_engine(service);
    const sw_time now = sw_monotonic();
    struct sw_service_counts counts;

    sw_service_count(service, &counts);
    if (counts.pos != p->seen_pos) {
        p->seen_pos = counts.pos;
        p->seen_at = now;
    }
    if (now - p->seen_at < QUIET || sw_service_is_rebuilding(service))
        return false;
    if (p->day != e->today || p->activation != sw_ruleset_activation(e->rules) ||
        (p->left == 0 && p->begun_pos != counts.pos && now - p->begun_at >= PAUSE)) {
        p->left = sw_household_count(e);
        p->day = e->today;
        p->activation = sw_ruleset_activation(e->rules);
        p->begun_pos = counts.pos;
        p->begun_at = now;
    }
    return p->left > 0 && sw_service_prepare(service, take_step, p);
}
