/* gateway_use.c - finds the gateways that get no message, or cannot carry those that they get. */
#include "base/text/i18n.h"
#include "core/engine/notify/tracking/delivery_status.h"
#include "core/engine/state/state.h"
#include "core/engine/viewer/viewer.h"
#include "office/messages/messages.h"
#include "service/delivery/gateway.h"

static bool is_among_webhooks(const struct sw_ruleset *rules, struct sw_str gateway)
{
    const struct sw_yaml *webhooks = rules->routing.webhooks;

    for (const struct sw_yaml *y = webhooks == NULL ? NULL : webhooks->first; y != NULL;
         y = y->next) {
        if (sw_str_eq(y->text, gateway))
            return true;
    }
    return false;
}

bool sw_rules_use_gateway(const struct sw_ruleset *rules, struct sw_str gateway)
{
    if (is_among_webhooks(rules, gateway))
        return true;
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

/* Checks whether a gateway is the chat group of a team that holds a post today. With `gets_alerts`,
 * only posts that get alerts count. */
static bool is_chat_group(const struct sw_engine *e, struct sw_str gateway, bool gets_alerts)
{
    const struct sw_registry *r = &e->registry;
    const uint32_t name = sw_intern_find(&r->texts, gateway);

    for (uint32_t area = 0; name != SW_NONE && area < r->area_code.count; area++) {
        uint32_t at = r->area[area].assignment;
        uint32_t team;

        while ((team = sw_assigned_next(r, e->today, &at)) != SW_NONE) {
            const struct sw_team *t = &r->team[team];

            if (t->gateway == name &&
                (!gets_alerts ||
                 sw_role_gets_alerts(e->rules,
                                     sw_post_label(e, area, sw_registry_text(r, t->role)))))
                return true;
        }
    }
    return false;
}

bool sw_gateway_is_used(const struct sw_engine *e, const struct sw_gateways *g,
                        struct sw_str gateway)
{
    return sw_str_eq(gateway, sw_gateways_voice(g)) || is_chat_group(e, gateway, true) ||
           sw_rules_use_gateway(e->rules, gateway);
}

bool sw_has_second_way(const struct sw_ruleset *rs, const struct sw_gateways *g,
                       const struct sw_engine *e)
{
    const struct sw_gateway *first = sw_gateway_find(g, rs->routing.channel[0].gateway);

    for (size_t i = 0; i < sw_gateways_count(g); i++) {
        const struct sw_gateway *gw = sw_gateway_at(g, i);
        const struct sw_str name = sw_gateway_name(gw);

        if (sw_gateway_is_sms(gw) && gw != first && sw_rules_use_gateway(rs, name) &&
            (first == NULL || !sw_str_eq(sw_gateway_account(gw), sw_gateway_account(first))))
            return true;
        if (sw_gateway_kind(gw) == SW_GATEWAY_WEBHOOK &&
            (is_among_webhooks(rs, name) ||
             (e != NULL ? is_chat_group(e, name, false) : !sw_rules_use_gateway(rs, name))))
            return true;
    }
    return false;
}

/* ---- gateways that cannot carry what they are sent ---------------------------------------- */

/* Reports the earlier template that has the same id as the template `name`, whose index is `n`. */
static void check_unique_id(const struct sw_ruleset *rs, const struct sw_gateway *gw, size_t n,
                            const char *name, struct sw_diag *diag)
{
    const struct sw_str id = sw_gateway_template_id(gw, sw_str(name));
    struct sw_message_text t;

    for (size_t i = 0; id.n > 0 && i < n && sw_message_text_at(rs, i, &t); i++) {
        if (sw_str_eq(sw_gateway_template_id(gw, sw_str(t.name)), id)) {
            sw_diag_add(diag, SW_ERROR, (struct sw_place){0},
                        _("the gateway %.*s has the same template id for %s and %s; copy each "
                          "one's own id from the provider's console"),
                        SW_STR_ARG(sw_gateway_name(gw)), t.name, name);
            return;
        }
    }
}

/* Reports the templates for which a gateway that needs them has no id of their own. */
static void check_templates(const struct sw_ruleset *rs, const struct sw_gateway *gw,
                            struct sw_diag *diag)
{
    struct sw_buf missing = {0};
    struct sw_message_text t;

    for (size_t i = 0; sw_gateway_needs_templates(gw) && sw_message_text_at(rs, i, &t); i++) {
        if (t.needs_approval && t.carrier == NULL &&
            sw_gateway_template_id(gw, sw_str(t.name)).n == 0)
            sw_buf_printf(&missing, "%s%s", missing.n > 0 ? ", " : "", t.name);
        check_unique_id(rs, gw, i, t.name, diag);
    }
    if (missing.n > 0)
        sw_diag_add(diag, SW_ERROR, (struct sw_place){0},
                    _("the gateway %.*s has no template id for %s; `shouwang gateway templates "
                      "PROFILE` prints the templates to have approved"),
                    SW_STR_ARG(sw_gateway_name(gw)), missing.p);
    sw_buf_free(&missing);
}

/* Reports a channel whose gateway is not configured, cannot send text messages, or lacks templates
 * or the expected delivery receipts. A missing gateway named "sms" is not reported here, because
 * loading the gateways reports it. */
static void check_channel(const struct sw_ruleset *rs, const struct sw_channel *c,
                          const struct sw_gateway *gw, struct sw_diag *diag)
{
    const struct sw_place at = {.file = SW_STR("people.yaml")};

    if (gw != NULL && sw_gateway_kind(gw) == SW_GATEWAY_VOICE)
        sw_diag_add(diag, SW_ERROR, at,
                    _("channels: %.*s is a voice gateway, which sends no texts; it places calls "
                      "without being listed"),
                    SW_STR_ARG(c->gateway));
    else if (gw == NULL ? !sw_str_is(c->gateway, "sms") : !sw_gateway_is_sms(gw))
        sw_diag_add(diag, SW_ERROR, at,
                    _("channels: the configuration has no gateway %.*s that writes to people"),
                    SW_STR_ARG(c->gateway));
    else if (gw != NULL && c->minutes > 0 && c->has_receipts && !sw_gateway_has_receipts(gw))
        sw_diag_add(diag, SW_WARNING, at,
                    _("channels: %.*s gives no receipts, so every text would count as lost; "
                      "write receipts: false"),
                    SW_STR_ARG(c->gateway));
    if (gw != NULL && sw_gateway_kind(gw) != SW_GATEWAY_VOICE)
        check_templates(rs, gw, diag);
}

/* Reports the gateway `name`, which `key` of the rule file `file` names, unless it may be sent the
 * events about cases. */
static void check_receiver(const struct sw_gateways *g, const struct sw_engine *e, const char *file,
                           const char *key, struct sw_str name, struct sw_diag *diag)
{
    const struct sw_gateway *gw = sw_gateway_find(g, name);
    const struct sw_place at = {.file = sw_str(file)};

    if (gw == NULL || !sw_gateway_takes_events(gw))
        sw_diag_add(diag, SW_ERROR, at,
                    _("%s: the configuration has no gateway %.*s with a profile that posts events, "
                      "such as standard-webhooks"),
                    key, SW_STR_ARG(name));
    else if (e != NULL && is_chat_group(e, name, true))
        sw_diag_add(diag, SW_ERROR, at,
                    _("%s: %.*s is a team's chat group, which must not get household ids; "
                      "configure another gateway for the events"),
                    key, SW_STR_ARG(name));
}

/* Reports a voice gateway that lacks the template of calls, or that a first one leaves unused. */
static void check_voice(const struct sw_gateways *g, const struct sw_gateway *gw,
                        struct sw_diag *diag)
{
    const struct sw_str name = sw_gateway_name(gw);

    if (sw_gateway_needs_templates(gw) && sw_gateway_template_id(gw, SW_STR(SW_CALL)).n == 0)
        sw_diag_add(diag, SW_ERROR, (struct sw_place){0},
                    _("the gateway %.*s has no template id for %s; `shouwang gateway templates "
                      "PROFILE` prints the templates to have approved"),
                    SW_STR_ARG(name), SW_CALL);
    if (!sw_str_eq(name, sw_gateways_voice(g)))
        sw_diag_add(diag, SW_WARNING, (struct sw_place){0},
                    _("only the first voice gateway places calls, so %.*s is not used"),
                    SW_STR_ARG(name));
}

/* Reports a gateway that has no use and could place the calls that no other one places. */
static void check_forgotten_voice(const struct sw_ruleset *rs, const struct sw_gateways *g,
                                  const struct sw_engine *e, const struct sw_gateway *gw,
                                  struct sw_diag *diag)
{
    const struct sw_str name = sw_gateway_name(gw);

    if (sw_gateways_voice(g).n == 0 && sw_gateway_has_voice_variant(gw) &&
        !sw_rules_use_gateway(rs, name) && (e == NULL || !is_chat_group(e, name, false)))
        sw_diag_add(diag, SW_WARNING, (struct sw_place){0},
                    _("no gateway places calls, and the rules send nothing to %.*s; if it is meant "
                      "for calls, give it variants: [voice]"),
                    SW_STR_ARG(name));
}

void sw_check_gateway_use(const struct sw_ruleset *rs, const struct sw_gateways *g,
                          const struct sw_engine *e, struct sw_diag *diag)
{
    const struct sw_routing *r = &rs->routing;

    for (size_t i = 0; i < sw_gateways_count(g); i++) {
        if (sw_gateway_kind(sw_gateway_at(g, i)) == SW_GATEWAY_VOICE)
            check_voice(g, sw_gateway_at(g, i), diag);
        check_forgotten_voice(rs, g, e, sw_gateway_at(g, i), diag);
    }
    for (const struct sw_channel *c = r->channel; c < r->channel + r->n_channels; c++)
        check_channel(rs, c, sw_gateway_find(g, c->gateway), diag);
    for (const struct sw_yaml *y = r->webhooks == NULL ? NULL : r->webhooks->first; y != NULL;
         y = y->next)
        check_receiver(g, e, "people.yaml", "webhooks", y->text, diag);
    for (size_t i = 0; i < rs->schema->n_feeds; i++) {
        if (rs->schema->feeds[i].answers.n > 0)
            check_receiver(g, e, "schema.yaml", "answers", rs->schema->feeds[i].answers, diag);
    }
}
