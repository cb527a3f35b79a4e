/* check.c - check rules, check config: promtool's verbs and exit codes. */
#include "api/nouns/rules.h"
#include "cli.h"
#include "service/rulecheck.h"
#include <shouwang/base/i18n.h>
#include <shouwang/delivery/gateway.h>
#include <shouwang/import/layout.h>
#include <shouwang/intake/endpoints.h>
#include <shouwang/model/rights.h>
#include <time.h>

const char *cli_rules_folder(struct sw_call *c, int argc, char **argv)
{
    if (argc > 1)
        return argv[1];
    return sw_call_config(c) == NULL ? NULL : c->config->rules;
}

int cli_print_rules(struct sw_call *c, int argc, char **argv,
                    void (*put)(const struct sw_ruleset *rs, struct sw_buf *out))
{
    struct sw_diag diag = {0};
    struct sw_buf out = {0};
    struct sw_ruleset *rs;
    const char *dir;
    int status;

    if (cli_unknown_options(argc, argv) || argc > 2)
        return CLI_USAGE;
    dir = cli_rules_folder(c, argc, argv);
    if (dir == NULL)
        return CLI_FAILED;
    rs = sw_rules_tuned(dir, c->config == NULL ? SW_STR("") : sw_call_tuned(c), &diag);
    status = rs == NULL ? CLI_FAILED : CLI_GOOD;
    if (rs == NULL)
        sw_diag_print(&diag, stderr);
    else
        put(rs, &out);
    fwrite(out.p == NULL ? "" : out.p, 1, out.n, stdout);
    sw_buf_free(&out);
    sw_diag_free(&diag);
    sw_ruleset_free(rs);
    return status;
}

/* Prints the years that have a notice, and the first year from this one on that is provisional. */
static void put_years(const struct sw_ruleset *rs)
{
    const struct sw_calendar *c = sw_ruleset_calendar(rs);
    sw_day today = sw_zone_day(sw_ruleset_schema(rs)->zone, (sw_time)time(NULL) * SW_SECOND);
    int32_t provisional = sw_civil_of(today).year;
    struct sw_buf text = {0};
    const int32_t *years;
    size_t n = sw_calendar_years(c, &years);

    for (size_t i = 0; i < n; i++)
        printf("%s %d%s", i == 0 ? _("  calendar:") : "", (int)years[i], i + 1 == n ? "\n" : "");
    while (sw_calendar_has(c, provisional))
        provisional++;
    sw_provisional_put(provisional, &text);
    printf("  %s\n", text.p);
    sw_buf_free(&text);
}

/* The tables of departments that stand in the rule folder; the number of them. */
static size_t check_feeds(const char *dir, struct sw_diag *diag)
{
    struct sw_diag of_schema = {0}; /* told with the rules */
    struct sw_buf path = {0};
    struct sw_layouts all = {0};
    struct sw_schema *schema;
    size_t n = 0;

    sw_buf_printf(&path, "%s/schema.yaml", dir);
    schema = sw_schema_load(path.p, &of_schema);
    if (schema != NULL) {
        sw_layouts_load(dir, schema, &all, diag);
        n = all.n;
    }
    sw_layouts_free(&all);
    sw_schema_free(schema);
    sw_buf_free(&path);
    sw_diag_free(&of_schema);
    return n;
}

int cli_check_rules(struct sw_call *c, int argc, char **argv)
{
    bool fatal = cli_flag(&argc, argv, "--lint-fatal");
    struct sw_diag diag = {0};
    const char *dir;
    struct sw_ruleset *rs;
    size_t feeds;
    int status = CLI_GOOD;

    if (cli_unknown_options(argc, argv) || argc > 2)
        return CLI_USAGE;
    dir = cli_rules_folder(c, argc, argv);
    if (dir == NULL)
        return CLI_FAILED;
    printf(_("Checking %s\n"), dir);
    rs = sw_rules_compile(dir, &diag);
    feeds = check_feeds(dir, &diag);
    sw_diag_print(&diag, stdout);
    if (rs == NULL || diag.errors > 0) {
        printf(_("  FAILED: %zu errors\n"), diag.errors);
        status = CLI_FAILED;
    } else {
        put_years(rs);
        if (feeds > 0)
            printf(_("  tables of departments: %zu\n"), feeds);
        printf(_("  SUCCESS: %zu rules found\n"), sw_ruleset_rules(rs));
        if (fatal && diag.warnings > 0)
            status = CLI_LINT;
    }
    sw_diag_free(&diag);
    sw_ruleset_free(rs);
    return status;
}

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

/* What the doors need from outside the file: a group, keys, feeds. */
static void check_doors(struct sw_config *c, struct sw_place at, struct sw_diag *diag)
{
    struct sw_diag of_schema = {0}; /* told with the rules */
    struct sw_schema *schema =
        sw_schema_load(sw_arena_printf(&c->arena, "%s/schema.yaml", c->rules).p, &of_schema);
    struct sw_err err;
    gid_t gid;

    if (sw_door_group(c->group, &gid, &err) != SW_OK)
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

/* Neither file knows of the other. That there is no gateway "sms" is told with the gateways. */
static void check_channels(const char *rules, const struct sw_gateways *g, struct sw_diag *diag)
{
    const struct sw_place at = {.file = SW_STR("people.yaml")};
    struct sw_diag of_rules = {0}; /* `check rules` tells */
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
    }
    sw_diag_free(&of_rules);
    sw_ruleset_free(rs);
}

int cli_check_config(struct sw_call *c, int argc, char **argv)
{
    const char *path = argc > 1 ? argv[1] : c->config_path;
    struct sw_diag diag = {0};
    struct sw_config *config;
    struct sw_gateways *gateways = NULL;
    int status;

    if (cli_unknown_options(argc, argv) || argc > 2)
        return CLI_USAGE;
    printf(_("Checking %s\n"), path);
    config = sw_config_load(path, &diag);
    if (config != NULL)
        gateways = sw_gateways_load(config->gateways, config->profiles, &diag);
    if (config != NULL)
        check_doors(config, (struct sw_place){.file = sw_str(path)}, &diag);
    if (gateways != NULL)
        check_channels(config->rules, gateways, &diag);
    sw_diag_print(&diag, stdout);
    status = diag.errors > 0 ? CLI_FAILED : CLI_GOOD;
    if (status == CLI_FAILED)
        printf(_("  FAILED: %zu errors\n"), diag.errors);
    else
        printf(_("  SUCCESS: %zu gateways\n"), sw_gateways_count(gateways));
    sw_diag_free(&diag);
    sw_gateways_free(gateways);
    sw_config_free(config);
    return status;
}
