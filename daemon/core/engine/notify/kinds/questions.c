/* questions.c - the morning's texts about yellow cases. A question asks an informant whether a
 * household can cope. An advisory gives its name and cause to a cadre or team that is not asked.
 * The cases of one village share texts, and everything that is due is sent. */
#include "core/engine/notify/kinds_internal.h"
#include "core/engine/notify/notify_internal.h"

/* Selects the notices of the kind *ctx that are due today, and drops obsolete ones. Households are
 * sorted by village, and areas come last. */
static bool select_due(struct sw_engine *e, struct sw_notice *n, const void *ctx, int64_t *key)
{
    const enum sw_notice_kind *kind = ctx;

    if (n->kind != *kind || n->waits != WAIT_MORNING ||
        sw_local_day(e, n->until) > sw_local_day(e, e->now) || sw_notice_drop_if_obsolete(e, n))
        return false;
    *key = sw_is_area(sw_case_at(e, n->index)->subject)
               ? INT64_MAX
               : sw_place_of(e, sw_case_at(e, n->index)->subject);
    return true;
}

static void send_all(struct sw_engine *e, uint32_t to, enum sw_notice_kind kind)
{
    const struct sw_notice_bundle due = sw_notices_collect(e, to, select_due, &kind);

    if ((to & TEAM_BIT) == 0) {
        sw_send_bundle(e, &due);
        return;
    }
    for (size_t i = 0; i < due.n; i++) {
        sw_send_notice(e, sw_bundled_notice(e, &due, i));
        sw_notice_finish(e, sw_bundled_notice(e, &due, i), STEP_SENT, SW_STR(""));
    }
}

void sw_morning_send(struct sw_engine *e, uint32_t to)
{
    send_all(e, to, NOTICE_ADVISORY);
    send_all(e, to, NOTICE_QUESTION);
}

void sw_morning_wait(struct sw_engine *e, struct sw_notice *n)
{
    const struct sw_case *c = sw_case_at(e, n->index);

    /* The question about an orange or red area waits only for the end of the quiet hours. */
    n->missed |= sw_level_is_serious(e, c->level);
    sw_notice_wait(e, n, WAIT_MORNING, sw_daily_text_at(e, n), SW_STR(""));
    if (n->kind == NOTICE_QUESTION && sw_case_is_asking(e, c))
        sw_duties_hold(e, n->index, n->since);
}
