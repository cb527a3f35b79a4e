/* first_alert.c - times the first alert of each case, for the metrics. No decision depends
 * on these times. */
#include "core/engine/cases/cases_internal.h"

void sw_first_alert_start(struct sw_engine *e, uint32_t index)
{
    const struct sw_case *c = sw_case_at(e, index);

    if (c->first_alert.raised == 0 && c->level > 0 && !e->ctx.backfill) {
        struct sw_first_alert *alert = &sw_case_edit(e, index)->first_alert;

        alert->raised = e->now;
        alert->level = c->level;
    }
}

static bool has_phone(const struct sw_engine *e, uint32_t cadre, uint32_t phone)
{
    return cadre != SW_NONE && e->registry.cadre[cadre].phone == phone;
}

static bool is_responsible_phone(const struct sw_engine *e, const struct sw_case *c, uint32_t phone)
{
    const struct sw_role_list *roles = &sw_route_of(e, c)->notify;

    for (uint8_t i = 0; i < roles->n; i++) {
        struct sw_search s = sw_search_for(e, c->subject, roles->role[i]);

        while (sw_search_next(e, &s)) {
            if (has_phone(e, sw_stands_in(e, s.cadre), phone))
                return true;
        }
    }
    return has_phone(e, c->acting, phone);
}

void sw_first_alert_note_status(struct sw_engine *e, uint32_t index, uint32_t phone, sw_time made,
                                enum sw_delivery_status status)
{
    const struct sw_case *c = sw_case_at(e, index);
    const struct sw_first_alert *alert = &c->first_alert;
    const bool is_delivered = status == SW_DELIVERY_DELIVERED || status == SW_DELIVERY_READ;

    if (alert->raised == 0 || alert->delivered != 0 || made < alert->raised || phone == SW_NONE ||
        !is_responsible_phone(e, c, phone))
        return;
    if (alert->accepted == 0 && (is_delivered || status <= SW_DELIVERY_BUFFERED))
        sw_case_edit(e, index)->first_alert.accepted = e->now;
    if (is_delivered)
        sw_case_edit(e, index)->first_alert.delivered = e->now;
}

const struct sw_first_alert *sw_first_alert_next(const struct sw_engine *e, uint32_t *position)
{
    while (*position < sw_case_count(e)) {
        const struct sw_case *c = sw_case_at(e, (*position)++);

        if (c->first_alert.raised != 0)
            return &c->first_alert;
    }
    return NULL;
}
