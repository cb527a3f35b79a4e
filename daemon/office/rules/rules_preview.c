/* rules_preview.c - `rules preview`: shows the effect of a change of rules before it is made.
 *
 * Changes of parameters are previewed by a child of the daemon, which signs the result for
 * tuning.c. For a folder or an activation, see cli/local/rules_preview.c. */
#include "api/api.h"
#include "api/output/result_table.h"
#include "core/explain/preview.h"
#include "core/rules/param_order.h"
#include "core/rules/settings.h"
#include "office/rules/rules_internal.h"
#include "service/config/config.h"
#include "service/loop/reload/activate.h"
#include "service/loop/reload/rulecheck.h"
#include <shouwang/base/date.h>

enum {
    LISTED = 20, /* how many affected households the preview lists if --limit is not given */
    LISTED_BY_DAEMON = 200 /* the most that the daemon lists */
};

/* ---- printing the preview ----------------------------------------------------------------- */

static void print_total(FILE *out, const struct sw_json *t, bool of_areas)
{
    if (sw_json_int(t, "changed_count") == 0)
        return;
    fprintf(out,
            of_areas ? _("%.*s of %.*s villages, townships and the county are affected: ")
                     : _("%.*s of %.*s households are affected: "),
            SW_STR_ARG(sw_json_word(t, "changed_count")), SW_STR_ARG(sw_json_word(t, "total")));
    fprintf(out, _("%.*s newly on a level, %.*s higher, %.*s lower, %.*s no longer on one\n"),
            SW_STR_ARG(sw_json_word(t, "new_count")), SW_STR_ARG(sw_json_word(t, "up_count")),
            SW_STR_ARG(sw_json_word(t, "down_count")), SW_STR_ARG(sw_json_word(t, "out_count")));
}

static void print_towns(FILE *out, const struct sw_json *root)
{
    const struct sw_json *most = NULL;
    size_t n = 0;

    for (const struct sw_json *t = sw_json_first(root, "township_effects"); t != NULL;
         t = t->next) {
        n += sw_json_int(t, "up_count") > 0;
        if (most == NULL || sw_json_int(t, "up_count") > sw_json_int(most, "up_count"))
            most = t;
    }
    if (n > 0)
        fprintf(out,
                _("  those newly on a level or higher are in %zu townships, most of them in %.*s "
                  "(%.*s)\n"),
                n, SW_STR_ARG(sw_json_text(sw_json_get(most, "area"), "name")),
                SW_STR_ARG(sw_json_word(most, "up_count")));
}

static void print_levels(FILE *out, const struct sw_json *total, const char *title)
{
    int64_t moved = 0;

    for (const struct sw_json *l = sw_json_first(total, "level_effects"); l != NULL; l = l->next)
        moved += sw_json_int(l, "came_count");
    if (moved == 0)
        return;
    fprintf(out, "\n%s\n", _(title));
    sw_text_table_print(
        sw_result_table(&sw_level_effect_type, sw_json_get(total, "level_effects"), false), out);
}

static void print_work(FILE *out, const struct sw_json *root)
{
    const struct sw_json *cases = sw_json_get(root, "case_effect");
    const struct sw_json *tasks = sw_json_get(root, "task_effect");

    if (sw_json_int(cases, "opened_count") != 0 || sw_json_int(cases, "closed_count") != 0)
        fprintf(out, _("cases: %.*s opened, %.*s closed\n"),
                SW_STR_ARG(sw_json_word(cases, "opened_count")),
                SW_STR_ARG(sw_json_word(cases, "closed_count")));
    if (sw_json_int(cases, "withdrawable_count") != 0)
        fprintf(out, "%s: %.*s\n", _("cases to withdraw"),
                SW_STR_ARG(sw_json_word(cases, "withdrawable_count")));
    if (sw_json_int(cases, "moved_count") != 0)
        fprintf(out, "%s: %.*s\n", _("cases moved by the workflow"),
                SW_STR_ARG(sw_json_word(cases, "moved_count")));
    if (sw_json_int(tasks, "opened_count") != 0 || sw_json_int(tasks, "closed_count") != 0)
        fprintf(out, _("tasks: %.*s opened, %.*s closed\n"),
                SW_STR_ARG(sw_json_word(tasks, "opened_count")),
                SW_STR_ARG(sw_json_word(tasks, "closed_count")));
}

static void print_messages(FILE *out, const struct sw_json *root)
{
    const struct sw_json *m = sw_json_get(root, "message_effect");

    fprintf(out, _("messages: %.*s sent to %.*s receivers\n"),
            SW_STR_ARG(sw_json_word(m, "more_count")),
            SW_STR_ARG(sw_json_word(m, "recipient_count")));
    if (sw_json_int(m, "fewer_count") > 0)
        fprintf(out, _("  %.*s that would have been sent are not\n"),
                SW_STR_ARG(sw_json_word(m, "fewer_count")));
    if (sw_json_int(m, "deferred_count") > 0)
        fprintf(out, _("  %.*s more wait: quiet hours, bundling, or the morning's text\n"),
                SW_STR_ARG(sw_json_word(m, "deferred_count")));
    if (sw_json_int(m, "question_count") > 0)
        fprintf(out, _("  %.*s questions more, in the mornings, several households in one text\n"),
                SW_STR_ARG(sw_json_word(m, "question_count")));
    for (const struct sw_json *s = sw_json_first(root, "new_storms"); s != NULL; s = s->next)
        fprintf(out,
                _("  storm: \"%.*s\" passes today's limit of %.*s households, so %.*s are held; "
                  "unless released, they leave in turn each morning\n"),
                SW_STR_ARG(sw_json_text(s, "label")), SW_STR_ARG(sw_json_word(s, "bound_count")),
                SW_STR_ARG(sw_json_word(s, "held_count")));
}

static void print_more(FILE *out, const struct sw_json *root)
{
    const struct sw_json *list = sw_json_get(root, "affected");
    int64_t all = sw_json_int(sw_json_get(root, "household_effect"), "changed_count") +
                  sw_json_int(sw_json_get(root, "area_effect"), "changed_count");

    if (all > list->count)
        fprintf(out, _("%lld are listed below; --limit %lld names all\n"), (long long)list->count,
                (long long)all);
}

static bool has_effect(const struct sw_json *root)
{
    static const char *const counts[][2] = {
        {"household_effect", "changed_count"}, {"area_effect", "changed_count"},
        {"message_effect", "more_count"},      {"message_effect", "fewer_count"},
        {"message_effect", "deferred_count"},  {"message_effect", "held_count"},
        {"case_effect", "opened_count"},       {"case_effect", "closed_count"},
        {"case_effect", "moved_count"},        {"task_effect", "opened_count"},
        {"task_effect", "closed_count"},
    };
    bool any = sw_json_first(root, "claim_effects") != NULL ||
               sw_json_first(root, "voided_proposals") != NULL;

    for (size_t i = 0; i < SW_COUNTOF(counts); i++)
        any = any || sw_json_int(sw_json_get(root, counts[i][0]), counts[i][1]) != 0;
    return any;
}

/* Returns whether the date `ahead` is at most SW_PREVIEW_DAYS after `day`, so that `rules preview
 * --date` would accept it. */
static bool can_show(struct sw_str day, struct sw_str ahead)
{
    sw_day now;
    sw_day then;

    return sw_date_parse(day, &now) && sw_date_parse(ahead, &then) && then - now <= SW_PREVIEW_DAYS;
}

void sw_preview_render(const struct sw_json *root, FILE *out)
{
    const bool on_a_day = sw_json_is_true(root, "is_end_of_day");
    const struct sw_json *households = sw_json_get(root, "household_effect");
    const struct sw_json *areas = sw_json_get(root, "area_effect");
    struct sw_str ahead = sw_json_text(root, "next_change_on");
    struct sw_str day = sw_json_text(root, "day");

    fprintf(out,
            on_a_day ? _("If the rules in %.*s became active now, at the end of %.*s:\n")
                     : _("If the rules in %.*s became active now, %.*s:\n"),
            SW_STR_ARG(sw_json_text(root, "source")), SW_STR_ARG(day));
    if (sw_str_eq(sw_json_text(root, "active_digest"), sw_json_text(root, "digest"))) {
        fprintf(out, _("nothing changes: these rules are in force\n"));
        return;
    }
    if (!has_effect(root)) {
        fprintf(out, _("nothing changes: no household, no place, no message (%.*s households)\n"),
                SW_STR_ARG(sw_json_word(households, "total")));
    } else {
        print_total(out, households, false);
        print_towns(out, root);
        print_total(out, areas, true);
        print_work(out, root);
        print_messages(out, root);
        print_more(out, root);
        sw_result_print(&sw_preview_type, root, out);
        print_levels(out, households, N_("HOUSEHOLDS"));
        print_levels(out, areas, N_("PLACES"));
    }
    if (can_show(day, ahead))
        fprintf(out, _("\nNumbers or rules change on %.*s, too: --date %.*s shows that day\n"),
                SW_STR_ARG(ahead), SW_STR_ARG(ahead));
}

/* ---- the result ------------------------------------------------------------------------------ */

#define PREVIEW(FIELD, FIELD_IF)                                                                   \
    FIELD("source", TEXT, sw_str(source), .description = "Where the tried rules come from.")       \
    FIELD("is_end_of_day", BOOLEAN, settings->until > 0, NULL)                                     \
    FIELD_IF(call->api != NULL, "seal", TEXT, sw_tuning_seal(call, tried),                         \
             .description = "Lets `tuning propose` accept these changes.")

const struct sw_result_type sw_rules_preview_type = {"RulesPreview", .base = &sw_preview_type,
                                                     SW_FIELDS(PREVIEW)};

enum sw_status sw_call_put_preview(struct sw_call *call, const struct sw_preview *settings,
                                   const char *source)
{
    struct sw_buf text = {0};
    struct sw_json *root;
    struct sw_tuning_proposal tried = {.changes = sw_arg(call, "changes")};
    struct sw_err err;

    if (sw_engine_preview(sw_call_engine(call), settings, &text, NULL, &err) != SW_OK ||
        sw_json_parse(&call->arena, sw_buf_move(&text, &call->arena), &root, &err) != SW_OK)
        return sw_call_error(call, &err);
    if (!sw_str_int(sw_arg(call, "rules"), &tried.rollback))
        tried.rollback = 0;
    tried.concerned = sw_json_int(sw_json_get(root, "household_effect"), "changed_count");
    sw_jw_members(&call->w, root);
    SW_PUT_FIELDS(sw_call_result(call), PREVIEW);
    return SW_STATUS_OK;
}

uint32_t sw_preview_limit(const struct sw_call *call, uint32_t most)
{
    int64_t limit = sw_arg_number(call, "limit", LISTED);

    return limit < most ? (uint32_t)limit : most;
}

/* ---- in the daemon --------------------------------------------------------------------------- */

/* Previews the active rules with the changes, or with the earlier tuning in call->child_input. That
 * is not tested, because it was active before. This runs in a child process, so nothing needs to be
 * freed. */
static enum sw_status preview_tuning(struct sw_call *call)
{
    const struct sw_ruleset *active = sw_call_rules(call);
    const bool reverts = sw_arg(call, "rules").n > 0;
    struct sw_preview settings = {.now = sw_call_viewer(call)->now,
                                  .listed = sw_preview_limit(call, LISTED_BY_DAEMON)};
    struct sw_diag diag = {0};
    struct sw_buf text = {0};

    if (reverts)
        settings.rules = sw_ruleset_tune(sw_ruleset_bundle(active), call->child_input, "", &diag);
    else
        settings.rules = sw_call_changed_rules(call, active, sw_arg(call, "changes"),
                                               sw_engine_day(sw_call_engine(call)));
    if (!reverts && settings.rules != NULL)
        sw_check_changed_order(settings.rules, active, sw_engine_day(sw_call_engine(call)), &diag);
    if (sw_call_take_errors(call, &diag) != SW_STATUS_OK || settings.rules == NULL)
        return SW_STATUS_INVALID;
    if (strcmp(sw_ruleset_digest(settings.rules), sw_ruleset_digest(active)) == 0)
        return sw_call_fail(call, SW_STATUS_INVALID, _("these values are already in force"));
    if (!reverts && sw_rules_run_tests(call->api->config->rules, settings.rules, &text) > 0)
        return sw_call_fail(
            call, SW_STATUS_INVALID,
            _("the rules' own tests fail with this change; ask the technical staff:\n%s"), text.p);
    return sw_call_put_preview(call, &settings, sw_arg(call, reverts ? "rules" : "changes").p);
}

enum sw_status sw_rules_preview(struct sw_call *call)
{
    const struct sw_str typed = sw_arg(call, "rules");
    enum sw_status status = SW_STATUS_OK;
    int64_t number = 0;

    if (sw_arg(call, "date").n > 0 ||
        (typed.n > 0 && (sw_arg(call, "changes").n > 0 || !sw_str_int(typed, &number))))
        return sw_call_fail(call, SW_STATUS_BAD_ARGUMENTS,
                            _("other rules or a date can only be previewed on the command line, "
                              "and without changes"));
    if (typed.n > 0)
        status = sw_tuning_previous(call, number, &call->child_input);
    return status == SW_STATUS_OK ? sw_call_in_child(call, preview_tuning) : status;
}
