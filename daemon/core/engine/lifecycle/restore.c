/* restore.c - continues a county after a backup was restored.
 *
 * Nothing from the lost hours is brought back. Departments are asked to send their events again,
 * and staff to repeat their answers. A public notice is held, since an objection may be lost. */
#include "core/engine/lifecycle/restore.h"
#include "base/text/i18n.h"
#include "base/text/scan.h"
#include "core/engine/cases/monitoring/procedure.h"
#include "core/engine/notify/kinds/faults.h"
#include "core/engine/notify/tracking/tracking.h"
#include "core/engine/pipeline_internal.h"

struct sw_numbers sw_engine_next_numbers(const struct sw_engine *e)
{
    return (struct sw_numbers){{
        [SW_SERIES_CASE] = sw_engine_next_case(e),
        [SW_SERIES_APPLICATION] = (int64_t)sw_last_application(e) + 1,
        [SW_SERIES_REVIEW] = (int64_t)e->reviews->last_number + 1,
        [SW_SERIES_MESSAGE] = e->ctx.seq + sw_engine_restored(e).message_offset + 1,
    }};
}

static struct sw_str time_words(struct sw_engine *e, sw_time at)
{
    const struct sw_zone *zone = e->rules->schema->zone;
    const sw_day day = sw_zone_day(zone, at);
    const int minutes = (int)((at - sw_zone_midnight(zone, day)) / (60 * SW_SECOND));

    return sw_arena_printf(&e->arena, "%d月%d日%d:%02d", sw_civil_of(day).month,
                           sw_civil_of(day).day, minutes / 60, minutes % 60);
}

/* Notifies everybody who has a post of the hours that were lost, once for each phone. */
static void notify_staff(struct sw_engine *e, const struct sw_restored *restored)
{
    const struct sw_registry *r = &e->registry;
    const struct sw_fault fault = {
        sw_arena_printf(&e->arena, "数据退回到%s", time_words(e, restored->from).p),
        SW_STR("此后的答复、异议和登记请带编号重办")};
    const struct sw_str text = sw_fault_text(e, fault);
    bool *is_notified = SW_ARENA_ARRAY(&e->arena, bool, r->cadre_id.count + 1);

    for (uint32_t i = 0; i < r->assignments; i++) {
        const struct sw_assignment *a = &r->assignment[i];
        uint32_t cadre;

        if (!sw_assignment_in_force(a, e->today))
            continue;
        cadre = sw_assignment_holder(r, a);
        cadre = cadre == SW_NONE ? SW_NONE : sw_number_cadre(e, r->cadre[cadre].phone);
        if (cadre == SW_NONE || is_notified[cadre])
            continue;
        is_notified[cadre] = true;
        sw_notice_queue_text(e, cadre, NOTICE_RESTORED, text);
    }
}

/* Lets messages go out again. Staff are notified only now, because a held message can expire or be
 * dropped. */
static enum sw_verdict release(struct sw_engine *e)
{
    struct sw_restored restored = sw_engine_restored(e);

    restored.holds = false;
    sw_notify_set_restored(e, restored);
    if (!e->ctx.replaying)
        notify_staff(e, &restored);
    return SW_VERDICT_ACCEPTED;
}

/* Ends the waiting proposals to withdraw cases, since the lost hours may have brought findings. */
static void drop_withdrawals(struct sw_engine *e)
{
    const struct sw_review_item *item;

    for (uint32_t i = 0; (item = sw_review_at(e, i)) != NULL; i++) {
        if (item->state == SW_REVIEW_WAITING && strcmp(item->kind, SW_WITHDRAWAL_REVIEW) == 0)
            sw_review_end(e, item, SW_REVIEW_OBSOLETE, SW_STR(""));
    }
}

enum sw_verdict sw_restored_apply(struct sw_engine *e, const struct sw_input *in)
{
    struct sw_restored now = {.holds = true};
    struct sw_numbers next = {{0}};
    struct sw_str rest = in->body;
    bool is_valid = sw_str_take_int(&rest, ' ', &now.at) && sw_str_take_int(&rest, ' ', &now.from);

    if (sw_str_is(in->body, "release"))
        return release(e);
    for (size_t i = 0; is_valid && i < SW_SERIES; i++)
        is_valid = sw_str_take_int(&rest, ' ', &next.of[i]) && next.of[i] > 0 &&
                   (i == SW_SERIES_MESSAGE || next.of[i] <= UINT32_MAX);
    if (!is_valid)
        return sw_refuse(
            e, SW_REFUSED_ENVELOPE,
            _("a restore input must give its time, the backup's time and the next numbers"));
    now.message_offset = next.of[SW_SERIES_MESSAGE];
    sw_feeds_restored(e, &now);
    sw_notify_set_restored(e, now);
    sw_cases_continue_at(e, (uint32_t)next.of[SW_SERIES_CASE]);
    sw_applications_continue_at(e, (uint32_t)next.of[SW_SERIES_APPLICATION]);
    e->reviews->last_number = (uint32_t)next.of[SW_SERIES_REVIEW] - 1;
    if (!e->ctx.replaying)
        drop_withdrawals(e);
    for (uint32_t i = 0; !e->ctx.replaying && i < sw_open_count(e); i++) {
        const struct sw_case *c = sw_case_at(e, sw_open_index(e, i));

        if (c->notice_ends != SW_DAY_NEVER)
            sw_public_notice_hold(e, c);
    }
    return SW_VERDICT_ACCEPTED;
}
