/* config.c - operations on the daemon's configuration file. */
#include "service/config/config.h"
#include "base/os/file.h"
#include "core/model/schema/rights.h"
#include "core/rules/folder.h"
#include "core/rules/rules.h"
#include "office/messages/messages.h"
#include "rules_internal.h"
#include "service/delivery/gateway.h"
#include "service/intake/endpoints.h"
#include "service/loop/reload/rulecheck.h"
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
                    _("the county has to give %.*s a source: under feeds: in local.yaml"),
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

/* Warns about SMS gateways that the rules do not use. Only the register shows whether a webhook is
 * used, so that is left to `status`. */
static void check_unused(const struct sw_ruleset *rs, const struct sw_gateways *g,
                         struct sw_diag *diag)
{
    for (size_t i = 0; i < sw_gateways_count(g); i++) {
        const struct sw_str name = sw_gateway_name(sw_gateway_at(g, i));

        if (sw_gateway_is_sms(sw_gateway_at(g, i)) && !sw_rules_use_gateway(rs, name))
            sw_diag_add(
                diag, SW_WARNING, (struct sw_place){.file = SW_STR("people.yaml")},
                _("channels: the gateway %.*s is configured but not listed, so it sends nothing"),
                SW_STR_ARG(name));
    }
}

/* Checks that the gateways can carry what the rules send them, and that each is used. */
static void check_channels(const char *rules, const struct sw_gateways *g, struct sw_diag *diag)
{
    /* errors in the rule files are discarded here, because `rules check` reports them */
    struct sw_diag of_rules = {0};
    struct sw_ruleset *rs = sw_rules_compile(rules, &of_rules);

    if (rs != NULL) {
        sw_check_gateway_use(rs, g, NULL, diag);
        check_unused(rs, g, diag);
        if (sw_gateways_count(g) > 0 && !sw_has_second_way(rs, g, NULL))
            sw_diag_add(diag, SW_WARNING, (struct sw_place){.file = SW_STR("people.yaml")},
                        _("there is no second way: if %.*s fails, nobody is told; add a second "
                          "channel, a team's chat group or a webhook"),
                        SW_STR_ARG(rs->routing.channel[0].gateway));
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
        check_channels(config->rules, gateways, &diag);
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
        .is_common = true,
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
