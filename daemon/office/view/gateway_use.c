/* gateway_use.c - finds the gateways to which no message can be addressed. */
#include "office/view/gateway_use.h"
#include "core/engine/state/state.h"
#include "core/engine/viewer/viewer.h"

bool sw_rules_use_gateway(const struct sw_ruleset *rules, struct sw_str gateway)
{
    const struct sw_yaml *webhooks = rules->routing.webhooks;

    for (const struct sw_yaml *y = webhooks == NULL ? NULL : webhooks->first; y != NULL;
         y = y->next) {
        if (sw_str_eq(y->text, gateway))
            return true;
    }
    for (size_t i = 0; i < rules->routing.n_channels; i++) {
        if (sw_str_eq(rules->routing.channel[i].gateway, gateway))
            return true;
    }
    for (size_t i = 0; i < rules->schema->n_feeds; i++) {
        if (sw_str_eq(rules->schema->feeds[i].answers, gateway))
            return true;
    }
    return false;
}

static bool has_role(const struct sw_routing *r, const struct sw_role_list *list,
                     struct sw_str label)
{
    for (uint8_t i = 0; i < list->n; i++) {
        if (sw_str_eq(r->role[list->role[i]].label, label))
            return true;
    }
    return false;
}

bool sw_role_gets_alerts(const struct sw_ruleset *rules, struct sw_str label)
{
    const struct sw_routing *r = &rules->routing;

    for (size_t i = 0; i < r->n_routes; i++) {
        if (has_role(r, &r->route[i].owner, label) || has_role(r, &r->route[i].notify, label) ||
            has_role(r, &r->route[i].copy, label))
            return true;
    }
    for (size_t level = 1; level <= rules->n_levels; level++) {
        if (has_role(r, &r->copy[level], label))
            return true;
    }
    return false;
}

bool sw_gateway_is_used(const struct sw_engine *e, struct sw_str gateway)
{
    const struct sw_registry *r = &e->registry;
    const uint32_t name = sw_intern_find(&r->texts, gateway);

    for (uint32_t area = 0; name != SW_NONE && area < r->area_code.count; area++) {
        uint32_t at = r->area[area].assignment;
        uint32_t team;

        while ((team = sw_assigned_next(r, e->today, &at)) != SW_NONE) {
            const struct sw_team *t = &r->team[team];

            if (t->gateway == name &&
                sw_role_gets_alerts(e->rules, sw_post_label(e, area, sw_registry_text(r, t->role))))
                return true;
        }
    }
    return sw_rules_use_gateway(e->rules, gateway);
}
