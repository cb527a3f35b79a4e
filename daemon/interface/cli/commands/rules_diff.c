/* rules_diff.c - `rules diff` and `rules pull`, which show and remove the differences between the
 * rule files and the rules in force. */
#include "base/os/file.h"
#include "core/rules/describe/describe.h"
#include "core/rules/pull.h"
#include "core/rules/tests/tests.h"
#include "office/register/register.h"
#include "office/rules/rules.h"
#include "rules_internal.h"
#include "service/config/config.h"
#include "service/loop/reload/rulecheck.h"
#include <stdlib.h>

/* ---- rules diff --------------------------------------------------------------------------- */

static void put_changes(struct sw_call *call, const struct sw_result *out,
                        const struct sw_ruleset *old, const struct sw_ruleset *now)
{
    const struct sw_json *list = sw_call_parse(call, sw_ruleset_changes(old, now, &call->arena));

    sw_stored_changes_put(out, list == NULL ? NULL : list->first, true);
}

#define DIFFERENCES(FIELD, FIELD_IF)                                                               \
    FIELD("is_different", BOOLEAN, differs, NULL)                                                  \
    FIELD("fact_changes", LIST(OBJECT(sw_fact_change_type)), put_changes(call, out, old, now),     \
          .description = "From the old rules to the new ones. A long list is cut short.")          \
    FIELD_IF(filed != NULL, "workbench_changes", LIST(OBJECT(sw_fact_change_type)),                \
             put_changes(call, out, filed, old),                                                   \
             .description = "From the files of the active rules to what is in force.")

const struct sw_result_type sw_rule_differences_type = {SW_FIELDS(DIFFERENCES)};

/* Prints the differences under a heading, and returns whether there are any. */
static bool print_changes(const char *heading, const struct sw_ruleset *old,
                          const struct sw_ruleset *now, FILE *out)
{
    struct sw_buf text = {0};
    const bool differs = sw_ruleset_compare(old, now, &text);

    if (differs)
        fprintf(out, "%s\n\n%s\n", heading, text.p);
    sw_buf_free(&text);
    return differs;
}

static bool has_same_files(const struct sw_ruleset *a, const struct sw_ruleset *b)
{
    return strcmp(sw_ruleset_digest(a), sw_ruleset_digest(b)) == 0;
}

/* Writes the differences between `old` and `now`. If `filed` is set, `old` is in force, and `filed`
 * is what its files say by themselves. */
static void put_differences(struct sw_call *call, const char *heading,
                            const struct sw_ruleset *filed, const struct sw_ruleset *old,
                            const struct sw_ruleset *now)
{
    const struct sw_result *out = &(struct sw_result){.w = &call->w, .rules = now};
    bool differs = filed != NULL &&
                   print_changes(_("In force, but set only in the workbench (`shouwang rules pull` "
                                   "writes it into local.yaml):"),
                                 filed, old, call->text);

    differs |= print_changes(heading, old, now, call->text);
    if (!differs)
        fputs(has_same_files(old, now) ? _("No differences.\n")
                                       : _("The values are the same. Only comments, tests or the "
                                           "places of values differ.\n"),
              call->text);
    if (differs && sw_arg_flag(call, "exit_code"))
        call->exit_code = EXIT_FAILURE;
    SW_PUT_FIELDS(out, DIFFERENCES);
}

enum sw_status sw_rules_diff(struct sw_call *call)
{
    const char *typed[] = {sw_arg(call, "old").p, sw_arg(call, "new").p}, *title[2];
    const bool is_plain = typed[0] == NULL;
    struct sw_ruleset *old = sw_call_named_rules(call, typed[0], true, &title[0]);
    struct sw_ruleset *now =
        old == NULL ? NULL : sw_call_named_rules(call, typed[1], !is_plain, &title[1]);
    struct sw_ruleset *filed = now != NULL && is_plain ? sw_ruleset_filed(old) : NULL;
    const bool is_good = now != NULL;

    if (is_good)
        put_differences(
            call,
            is_plain ? _("In the files, but not in force (`shouwang rules reload` activates it):")
                     : sw_arena_printf(&call->arena, "%s → %s", title[0], title[1]).p,
            filed, old, now);
    sw_ruleset_free(filed);
    sw_ruleset_free(old);
    sw_ruleset_free(now);
    return is_good ? SW_STATUS_OK : SW_STATUS_INVALID;
}

/* ---- rules pull --------------------------------------------------------------------------- */

/* Has the daemon move the same settings into its copy of the files. As long as it keeps them, they
 * would override an edit that returns to the old value. */
static enum sw_status drop_settings(struct sw_call *call, int64_t activation, const char **why)
{
    const struct sw_str args =
        sw_arena_printf(&call->arena, "{\"pulled\":\"%lld\"}", (long long)activation);
    struct sw_json *result;
    struct sw_err err;
    const enum sw_status status =
        sw_call_daemon(call, "rules reload", sw_call_parse(call, args), &result, &err);

    if (status != SW_STATUS_OK)
        *why =
            sw_arena_str(&call->arena, result == NULL ? sw_str(err.text)
                                                      : sw_str_trim(sw_json_text(result, "detail")))
                .p;
    return status;
}

/* Warns of the county's tests that fail with the pulled values, which they did not see before. */
static void check_tests(struct sw_call *call, const char *dir, struct sw_ruleset *pulled)
{
    struct sw_buf text = {0};

    if (sw_rules_run_tests(dir, pulled, &text) > 0)
        sw_call_note(call,
                     _("%sThe next reload needs these tests to pass; adjust them, or give "
                       "them their own numbers under test_params."),
                     text.p);
    sw_buf_free(&text);
}

static enum sw_status store_pulled(struct sw_call *call, const struct sw_ruleset *active,
                                   int64_t activation, struct sw_str text)
{
    const char *path = sw_arena_printf(&call->arena, "%s/" SW_LOCAL_RULES, call->config->rules).p;
    struct sw_buf marked = {0};
    struct sw_err err;
    const char *why;

    if (sw_file_rewrite(path, text, &err) != SW_OK)
        return sw_call_error(call, &err);
    fprintf(call->text, _("%s has the workbench's changes now\n"), path);
    if (drop_settings(call, activation, &why) == SW_STATUS_OK)
        return SW_STATUS_OK;
    sw_call_note(call,
                 _("The daemon has not taken note (%s). Start it or run `shouwang rules pull` "
                   "again before you edit these values."),
                 why);
    if (!sw_local_file(active, &call->arena).is_edited)
        return SW_STATUS_OK;
    /* Quote the version of the workbench's text, or the daemon would see a conflict. */
    sw_local_file_put(active, text, &marked);
    return sw_file_rewrite(path, sw_buf_move(&marked, &call->arena), &err) == SW_OK
               ? SW_STATUS_OK
               : sw_call_error(call, &err);
}

static enum sw_status pull_into_folder(struct sw_call *call, const struct sw_ruleset *active,
                                       int64_t activation)
{
    const char *dir = call->config->rules;
    struct sw_diag diag = {0};
    struct sw_err err;
    struct sw_bundle *files = sw_bundle_load(dir, &err);
    struct sw_ruleset *pulled;
    enum sw_status status;

    if (files == NULL)
        return sw_call_error(call, &err);
    pulled = sw_folder_pulled(files, dir, active, &diag);
    sw_diag_print(&diag, stderr);
    status = pulled == NULL ? sw_call_fail(call, SW_STATUS_INVALID, _("nothing was written"))
                            : store_pulled(call, active, activation,
                                           sw_bundle_local(sw_ruleset_bundle(pulled)));
    if (status == SW_STATUS_OK) {
        print_changes(_("In the files, but not in force (`shouwang rules reload` activates it):"),
                      active, pulled, call->text);
        check_tests(call, dir, pulled);
    }
    sw_ruleset_free(pulled);
    sw_bundle_free(files);
    sw_diag_free(&diag);
    return status;
}

enum sw_status sw_rules_pull(struct sw_call *call)
{
    const struct sw_stored_rules stored = sw_call_stored_rules(call, SW_ACTIVATION_NEWEST);
    struct sw_buf names = {0};
    struct sw_diag diag = {0};
    struct sw_ruleset *active;
    enum sw_status status = SW_STATUS_OK;

    if (stored.bundle == NULL)
        return SW_STATUS_NOT_FOUND;
    sw_unpulled_put(stored.bundle, &names);
    active = sw_ruleset_build(stored.bundle, "", &diag);
    if (active == NULL)
        status = sw_call_fail(call, SW_STATUS_FAILED, _("the stored rule files are damaged"));
    else if (names.n == 0)
        fputs(_("The workbench overrides nothing in the files.\n"), call->text);
    else
        status = pull_into_folder(call, active, stored.number);
    sw_ruleset_free(active);
    sw_diag_free(&diag);
    sw_buf_free(&names);
    return status;
}
