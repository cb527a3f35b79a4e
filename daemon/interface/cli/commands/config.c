/* config.c - operations on the daemon's configuration file. */
#include "service/config/config.h"
#include "base/file.h"
#include "core/model/rights.h"
#include "core/rules/folder.h"
#include "core/rules/rules.h"
#include "office/view/gateway_use.h"
#include "rules_internal.h"
#include "service/delivery/gateway.h"
#include "service/intake/endpoints.h"
#include "service/loop/rulecheck.h"
#include <sys/stat.h>

static void check_key(const char *file, struct sw_place at, struct sw_diag *diag)
{
    struct sw_curve pair;
    struct sw_err err;

    if (file != NULL && sw_curve_load(&pair, file, &err) != SW_OK)
        sw_diag_add(diag, SW_ERROR, at, "%s", err.text);
}

static void check_declared(const struct sw_schema *s, struct sw_str name, struct sw_place at,
                           struct sw_diag *diag)
{
    const struct sw_feed *feed = s == NULL ? NULL : sw_schema_feed(s, name);

    if (s != NULL && name.n > 0 && (feed == NULL || feed->source.n == 0))
        sw_diag_add(diag, SW_WARNING, at,
                    _("the county has to give %.*s a source: under feeds: in schema.yaml"),
                    SW_STR_ARG(name));
}

/* Checks the things outside the configuration that its endpoints refer to: the system group,
 * the key files, and the feeds in schema.yaml. */
static void check_endpoints(struct sw_config *c, struct sw_place at, struct sw_diag *diag)
{
    /* errors in schema.yaml are discarded here, because `rules check` reports them */
    struct sw_diag of_schema = {0};
    struct sw_schema *schema = sw_folder_schema(c->rules, &of_schema);
    struct sw_err err;
    gid_t gid;

    if (sw_endpoint_group(c->group, &gid, &err) != SW_OK)
        sw_diag_add(diag, SW_ERROR, at, "%s", err.text);
    for (size_t i = 0; i < c->n_secure; i++)
        check_key(c->secure[i].key_file, at, diag);
    for (size_t i = 0; i < c->n_subs; i++) {
        check_key(c->sub[i].key_file, at, diag);
        check_declared(schema, sw_str(c->sub[i].feed), at, diag);
    }
    for (size_t i = 0; i < c->credentials.n; i++)
        check_declared(schema, c->credentials.at[i].feed, at, diag);
    sw_schema_free(schema);
    sw_diag_free(&of_schema);
}

/* Reports the `webhooks` of people.yaml that cannot be sent an event. */
static void check_webhooks(const struct sw_yaml *list, const struct sw_gateways *g,
                           struct sw_diag *diag)
{
    for (const struct sw_yaml *y = list == NULL ? NULL : list->first; y != NULL; y = y->next) {
        const struct sw_gateway *gw = sw_gateway_find(g, y->text);

        if (gw == NULL || !sw_gateway_takes_events(gw))
            sw_diag_add(diag, SW_WARNING, (struct sw_place){.file = SW_STR("people.yaml")},
                        _("webhooks: the configuration has no gateway %.*s with a profile that "
                          "posts events, such as standard-webhooks"),
                        SW_STR_ARG(y->text));
    }
}

/* Warns about SMS gateways that the rules do not use. Only the register shows whether a webhook is
 * used, so that gets a hint in `out`. */
static void check_unused(const struct sw_ruleset *rs, const struct sw_gateways *g,
                         struct sw_diag *diag, FILE *out)
{
    for (size_t i = 0; i < sw_gateways_count(g); i++) {
        const struct sw_str name = sw_gateway_name(sw_gateway_at(g, i));

        if (sw_rules_use_gateway(rs, name))
            continue;
        if (sw_gateway_is_sms(sw_gateway_at(g, i)))
            sw_diag_add(
                diag, SW_WARNING, (struct sw_place){.file = SW_STR("people.yaml")},
                _("channels: the gateway %.*s is configured but not listed, so it sends nothing"),
                SW_STR_ARG(name));
        else if (sw_gateway_takes_events(sw_gateway_at(g, i)))
            fprintf(
                out,
                _("  %.*s gets no events about cases until people.yaml says `webhooks: [%.*s]`; "
                  "a chat group needs none\n"),
                SW_STR_ARG(name), SW_STR_ARG(name));
        else
            fprintf(out,
                    _("  %.*s gets messages only as the chat group of a post; `shouwang status` "
                      "shows whether it is one\n"),
                    SW_STR_ARG(name));
    }
}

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
        if (t.needs_approval && sw_gateway_template_id(gw, sw_str(t.name)).n == 0)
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

/* Warns about each messaging channel in people.yaml whose gateway is not configured, cannot send
 * text messages, or lacks templates or the expected delivery receipts. A missing gateway named
 * "sms" is not reported here, because loading the gateways reports it. */
static void check_channels(const char *rules, const struct sw_gateways *g, struct sw_diag *diag,
                           FILE *out)
{
    const struct sw_place at = {.file = SW_STR("people.yaml")};
    /* errors in the rule files are discarded here, because `rules check` reports them */
    struct sw_diag of_rules = {0};
    struct sw_ruleset *rs = sw_rules_compile(rules, &of_rules);
    const struct sw_channel *c;

    for (size_t i = 0; rs != NULL && (c = sw_ruleset_channel(rs, i)) != NULL; i++) {
        const struct sw_gateway *gw = sw_gateway_find(g, c->gateway);

        if (gw == NULL ? !sw_str_is(c->gateway, "sms") : !sw_gateway_is_sms(gw))
            sw_diag_add(diag, SW_WARNING, at,
                        _("channels: the configuration has no gateway %.*s that writes to people"),
                        SW_STR_ARG(c->gateway));
        else if (gw != NULL && c->minutes > 0 && c->has_receipts && !sw_gateway_has_receipts(gw))
            sw_diag_add(diag, SW_WARNING, at,
                        _("channels: %.*s gives no receipts, so every text would count as lost; "
                          "write receipts: false"),
                        SW_STR_ARG(c->gateway));
        if (gw != NULL)
            check_templates(rs, gw, diag);
    }
    if (rs != NULL) {
        check_webhooks(rs->routing.webhooks, g, diag);
        check_unused(rs, g, diag, out);
    } else {
        sw_diag_add(diag, SW_WARNING, (struct sw_place){.file = sw_str(rules)},
                    _("the rules do not load, so channels and templates were not checked; run "
                      "`shouwang rules check`"));
    }
    sw_diag_free(&of_rules);
    sw_ruleset_free(rs);
}

/* Warns about the files in secrets/ that only the administrator can read, which this command would
 * not notice by reading them. An installed folder is setgid and has the service's group. */
static void check_secrets(struct sw_config *c, struct sw_diag *diag)
{
    struct sw_buf name = {0};
    struct stat folder;
    struct stat file;
    const char *secrets;
    char **paths;
    size_t n;

    sw_file_resolve(c->path, SW_STR("secrets"), &name);
    secrets = sw_buf_move(&name, &c->arena).p;
    if (stat(secrets, &folder) != 0 || (folder.st_mode & S_ISGID) == 0 ||
        sw_file_list(secrets, "", &paths, &n, NULL) != SW_OK)
        return;
    for (size_t i = 0; i < n; i++) {
        const struct sw_place at = {.file = sw_arena_str(&c->arena, sw_str(paths[i]))};

        if (stat(paths[i], &file) != 0 || !S_ISREG(file.st_mode) || file.st_uid != folder.st_uid)
            continue;
        if (file.st_gid != folder.st_gid || (file.st_mode & S_IRGRP) == 0)
            sw_diag_add(diag, SW_WARNING, at,
                        _("the service cannot read this file; if it needs it, run chgrp %u and "
                          "chmod 640 on it"),
                        (unsigned)folder.st_gid);
    }
    sw_file_list_free(paths, n);
}

static enum sw_status config_check(struct sw_call *call)
{
    const char *path = sw_arg(call, "file").n > 0 ? sw_arg(call, "file").p : call->config_path;
    struct sw_diag diag = {0};
    struct sw_gateways *gateways = NULL;
    struct sw_config *config;

    fprintf(call->text, _("Checking %s\n"), path);
    config = sw_config_load(path, &diag);
    if (config != NULL) {
        gateways = sw_gateways_load(config->gateways, config->profiles, &diag);
        check_endpoints(config, (struct sw_place){.file = sw_str(path)}, &diag);
        check_secrets(config, &diag);
    }
    if (gateways != NULL)
        check_channels(config->rules, gateways, &diag, call->text);
    if (sw_call_put_diagnostics(call, &diag))
        fprintf(call->text, _("  SUCCESS: %zu gateways\n"), sw_gateways_count(gateways));
    sw_diag_free(&diag);
    sw_gateways_free(gateways);
    sw_config_free(config);
    return SW_STATUS_OK;
}

const struct sw_operation cli_config_commands[] = {
    {
        .name = "config check",
        .summary = N_("Check that the daemon can start with a configuration"),
        .args = SW_ARGS({"file", "FILE",
                         N_("the file to check; by default the one that --config selects"),
                         .is_positional = true}),
        .example = "",
        .kind = SW_OP_DOCUMENT,
        .place = SW_RUNS_LOCALLY,
        .handler = config_check,
        .result = &sw_diagnostic_counts_type,
    },
    {0},
};
