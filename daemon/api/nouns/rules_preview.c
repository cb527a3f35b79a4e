/* rules_preview.c - `rules preview`: shows the effect of a change of rules before it is made.
 *
 * The county is loaded from the database and its snapshot, so the daemon need not be running and is
 * not contacted. The rules become active only in the memory of this process. */
#include "rules.h"
#include "service/activate.h"
#include "service/rulecheck.h"
#include <shouwang/base/clock.h>
#include <shouwang/base/date.h>
#include <shouwang/explain/preview.h>
#include <shouwang/report/text_table.h>
#include <stdlib.h>
#include <unistd.h>

enum {
    LISTED = 20,     /* how many affected households the preview lists if --limit is not given */
    AHEAD_DAYS = 366 /* how many days in the future the value of --date may be */
};

/* ---- printing the preview ----------------------------------------------------------------- */

static void print_total(FILE *out, const struct sw_json *t, bool of_areas)
{
    if (sw_json_int(t, "changed") == 0)
        return;
    fprintf(out,
            of_areas ? _("%.*s of %.*s villages, townships and the county are affected: ")
                     : _("%.*s of %.*s households are affected: "),
            SW_STR_ARG(sw_json_word(t, "changed")), SW_STR_ARG(sw_json_word(t, "of")));
    fprintf(out, _("%.*s newly on a level, %.*s higher, %.*s lower, %.*s on none any more\n"),
            SW_STR_ARG(sw_json_word(t, "new")), SW_STR_ARG(sw_json_word(t, "up")),
            SW_STR_ARG(sw_json_word(t, "down")), SW_STR_ARG(sw_json_word(t, "out")));
    if (sw_json_int(t, "falls") > 0)
        fprintf(out,
                _("  %.*s are below their level's line and fall when its days of hold are over, "
                  "unless something new comes\n"),
                SW_STR_ARG(sw_json_word(t, "falls")));
}

static void print_towns(FILE *out, const struct sw_json *root)
{
    const struct sw_json *most = NULL;
    size_t n = 0;

    for (const struct sw_json *t = sw_json_first(root, "towns"); t != NULL; t = t->next) {
        n += sw_json_int(t, "up") > 0;
        if (most == NULL || sw_json_int(t, "up") > sw_json_int(most, "up"))
            most = t;
    }
    if (n > 0)
        fprintf(out,
                _("  those newly on a level or higher are in %zu townships, most of them in %.*s "
                  "(%.*s)\n"),
                n, SW_STR_ARG(sw_json_text(most, "place")), SW_STR_ARG(sw_json_word(most, "up")));
}

static void print_levels(FILE *out, const struct sw_json *total, const char *title)
{
    const struct sw_column columns[] = {
        {.key = "level", _(title), _(title), SW_FORMAT_WORD},
        {.key = "before", "现在", "NOW", SW_FORMAT_NUMBER},
        {.key = "after", "改后", "THEN", SW_FORMAT_NUMBER},
        {.key = "came", "新到", "CAME", SW_FORMAT_COUNT},
        {.key = "left", "离开", "LEFT", SW_FORMAT_COUNT},
    };
    int64_t moved = 0;

    for (const struct sw_json *l = sw_json_first(total, "levels"); l != NULL; l = l->next)
        moved += sw_json_int(l, "came");
    if (moved == 0)
        return;
    fprintf(out, "\n");
    sw_rows_print(columns, SW_COUNTOF(columns), sw_json_get(total, "levels"), out);
}

static void print_rules(FILE *out, const struct sw_json *root)
{
    static const struct sw_column columns[] = {
        {.key = "rule", "规则", "RULE"},
        {.key = "label", "名称", "LABEL"},
        {.key = "subject", "对象", "ABOUT", SW_FORMAT_WORD},
        {.key = "before", "现在", "NOW", SW_FORMAT_NUMBER},
        {.key = "after", "改后", "THEN", SW_FORMAT_NUMBER},
        {.key = "begins", "新成立", "BEGINS", SW_FORMAT_COUNT},
        {.key = "ends", "不再成立", "ENDS", SW_FORMAT_COUNT},
        {.key = "waits", "待满天数", "NOT YET", SW_FORMAT_COUNT},
    };

    if (sw_json_first(root, "by_rule") == NULL)
        return;
    fprintf(out, "\n");
    sw_rows_print(columns, SW_COUNTOF(columns), sw_json_get(root, "by_rule"), out);
}

static void print_work(FILE *out, const struct sw_json *root)
{
    const struct sw_json *cases = sw_json_get(root, "cases");
    const struct sw_json *tasks = sw_json_get(root, "tasks");

    if (sw_json_int(cases, "opened") != 0 || sw_json_int(cases, "closed") != 0)
        fprintf(out, _("cases: %.*s opened, %.*s closed\n"),
                SW_STR_ARG(sw_json_word(cases, "opened")),
                SW_STR_ARG(sw_json_word(cases, "closed")));
    if (sw_json_int(cases, "reopened") != 0)
        fprintf(out, "%s: %.*s\n", _("cases open again"),
                SW_STR_ARG(sw_json_word(cases, "reopened")));
    if (sw_json_int(tasks, "opened") != 0 || sw_json_int(tasks, "closed") != 0)
        fprintf(out, _("tasks: %.*s opened, %.*s closed\n"),
                SW_STR_ARG(sw_json_word(tasks, "opened")),
                SW_STR_ARG(sw_json_word(tasks, "closed")));
}

static void print_messages(FILE *out, const struct sw_json *root)
{
    const struct sw_json *m = sw_json_get(root, "messages");

    fprintf(out, _("messages: %.*s sent to %.*s receivers\n"), SW_STR_ARG(sw_json_word(m, "more")),
            SW_STR_ARG(sw_json_word(m, "receivers")));
    if (sw_json_int(m, "fewer") > 0)
        fprintf(out, _("  %.*s that would have been sent are not\n"),
                SW_STR_ARG(sw_json_word(m, "fewer")));
    if (sw_json_int(m, "put_off") > 0)
        fprintf(out, _("  %.*s more wait: quiet hours, grouping, or the recipient's daily limit\n"),
                SW_STR_ARG(sw_json_word(m, "put_off")));
    if (sw_json_int(m, "questions") > 0)
        fprintf(out, _("  %.*s questions more, in the mornings, several households in one text\n"),
                SW_STR_ARG(sw_json_word(m, "questions")));
    if (sw_json_int(m, "silenced") > 0)
        fprintf(out, _("  %.*s more are silenced\n"), SW_STR_ARG(sw_json_word(m, "silenced")));
    for (const struct sw_json *s = sw_json_first(root, "storms"); s != NULL; s = s->next)
        fprintf(out,
                _("  held: the alerts of %.*s households by \"%.*s\" (on a usual day: %.*s); "
                  "nothing of it leaves until somebody releases it\n"),
                SW_STR_ARG(sw_json_word(s, "held")), SW_STR_ARG(sw_json_text(s, "label")),
                SW_STR_ARG(sw_json_word(s, "usual")));
}

static long long way(const struct sw_json *root, bool then, const char *name)
{
    return sw_json_int(sw_json_get(root, then ? "ways_then" : "ways_now"), name);
}

/* Returns whether the previewed rules change either of two counts: the households whose visit needs
 * one informant's vote, and those whose visit needs several votes. `root` is the preview's result.
 * If neither count changes, the preview omits its line about them. */
static bool ways_differ(const struct sw_json *root)
{
    return way(root, false, "one") != way(root, true, "one") ||
           way(root, false, "more") != way(root, true, "more");
}

static void print_ways(FILE *out, const struct sw_json *root)
{
    if (ways_differ(root))
        fprintf(out,
                _("in the long run, for households like today's: visited at once %lld → %lld, "
                  "after one vote %lld → %lld, after two %lld → %lld\n  households reported as "
                  "coping are asked about or visited again only if their risk grows\n"),
                way(root, false, "go"), way(root, true, "go"), way(root, false, "one"),
                way(root, true, "one"), way(root, false, "more"), way(root, true, "more"));
}

/* Appends a change as "黄色 → 橙色", or a single value if the two are equal. */
static void put_pair(struct sw_buf *out, struct sw_str before, struct sw_str after)
{
    if (sw_str_eq(before, after))
        sw_buf_printf(out, "%.*s", SW_STR_ARG(after));
    else
        sw_buf_printf(out, "%.*s → %.*s", SW_STR_ARG(before), SW_STR_ARG(after));
}

static void put_labels(struct sw_buf *out, const struct sw_json *rule, const char *sign)
{
    for (; rule != NULL; rule = rule->next)
        sw_buf_printf(out, "%s%s%.*s", out->n == 0 ? "" : " ", sign,
                      SW_STR_ARG(sw_json_text(rule, "label")));
}

static void format_id(const struct sw_json *row, struct sw_buf *out)
{
    struct sw_str id = sw_json_text(row, "household");

    sw_buf_str(out, id.n > 0 ? id : sw_json_text(row, "area"));
}

static void format_level(const struct sw_json *row, struct sw_buf *out)
{
    struct sw_str falls = sw_json_text(row, "falls");

    put_pair(out, sw_str(sw_label(sw_json_text(row, "before"))),
             sw_str(sw_label(sw_json_text(row, "after"))));
    if (falls.n > 0)
        sw_buf_printf(out, _(", falls on %.*s"), SW_STR_ARG(falls));
}

static void format_score(const struct sw_json *row, struct sw_buf *out)
{
    put_pair(out, sw_json_word(row, "score_before"), sw_json_word(row, "score"));
}

static void format_rules(const struct sw_json *row, struct sw_buf *out)
{
    put_labels(out, sw_json_first(row, "begins"), "+");
    put_labels(out, sw_json_first(row, "ends"), "-");
}

static void print_list(FILE *out, const struct sw_json *root)
{
    static const struct sw_column columns[] = {
        {.key = "household", "户", "HOUSEHOLD", .formatter = format_id},
        {.key = "place", "地点", "PLACE"},
        {.key = "name", "户主", "NAME"},
        {.key = "after", "等级", "LEVEL", .formatter = format_level},
        {.key = "score", "分数", "SCORE", .formatter = format_score},
        {.key = "begins", "规则", "RULES", .formatter = format_rules},
    };
    const struct sw_json *list = sw_json_get(root, "list");
    int64_t all = sw_json_int(sw_json_get(root, "households"), "changed") +
                  sw_json_int(sw_json_get(root, "areas"), "changed");

    if (list == NULL || list->first == NULL)
        return;
    fprintf(out, "\n");
    sw_rows_print(columns, SW_COUNTOF(columns), list, out);
    if (all > list->count)
        fprintf(out, _("… and %lld more; --limit %lld names all\n"), (long long)(all - list->count),
                (long long)all);
}

static void print_ending(FILE *out, const struct sw_json *root)
{
    struct sw_buf text = {0};

    sw_ending_put(root, &text);
    fprintf(out, "%.*s", SW_STR_ARG(sw_buf_view(&text)));
    sw_buf_free(&text);
}

static bool has_effect(const struct sw_json *root)
{
    static const char *const counts[][2] = {
        {"households", "changed"}, {"areas", "changed"},    {"messages", "more"},
        {"messages", "fewer"},     {"messages", "put_off"}, {"messages", "held"},
        {"messages", "silenced"},  {"cases", "opened"},     {"cases", "closed"},
        {"cases", "reopened"},     {"tasks", "opened"},     {"tasks", "closed"},
        {"ending", "n"},
    };
    bool any = false;

    for (size_t i = 0; i < SW_COUNTOF(counts); i++)
        any = any || sw_json_int(sw_json_get(root, counts[i][0]), counts[i][1]) != 0;
    return any;
}

/* Returns whether the date `ahead` is at most AHEAD_DAYS after `day`, so that `rules preview
 * --date` would accept it. */
static bool can_show(struct sw_str day, struct sw_str ahead)
{
    sw_day now;
    sw_day then;

    return sw_date_parse(day, &now) && sw_date_parse(ahead, &then) && then - now <= AHEAD_DAYS;
}

static void print_preview(FILE *out, const struct sw_json *root, const char *folder, bool on_a_day)
{
    const struct sw_json *households = sw_json_get(root, "households");
    const struct sw_json *areas = sw_json_get(root, "areas");
    struct sw_str ahead = sw_json_text(root, "ahead");
    struct sw_str day = sw_json_text(root, "day");

    fprintf(out,
            on_a_day ? _("If the rules in %s became active now, at the end of %.*s:\n")
                     : _("If the rules in %s became active now, %.*s:\n"),
            folder, SW_STR_ARG(day));
    if (sw_str_eq(sw_json_text(root, "active"), sw_json_text(root, "rules"))) {
        fprintf(out, _("nothing changes: these rules are in force\n"));
        return;
    }
    if (!has_effect(root) && !ways_differ(root)) {
        fprintf(out, _("nothing changes: no household, no place, no message (%.*s households)\n"),
                SW_STR_ARG(sw_json_word(households, "of")));
    } else {
        print_total(out, households, false);
        print_towns(out, root);
        print_total(out, areas, true);
        print_work(out, root);
        print_messages(out, root);
        print_ways(out, root);
        print_levels(out, households, N_("HOUSEHOLDS"));
        print_levels(out, areas, N_("PLACES"));
        print_rules(out, root);
        print_list(out, root);
        /* List the orange and red cases that the new rules would close, with the confirmation code
         * that approves closing them. This is left out for a preview of a later day (--date),
         * because the code covers only cases that close at once. */
        if (!on_a_day)
            print_ending(out, root);
    }
    if (can_show(day, ahead))
        fprintf(out, _("\nNumbers or rules change on %.*s, too: --date %.*s shows that day\n"),
                SW_STR_ARG(ahead), SW_STR_ARG(ahead));
}

/* ---- the command -------------------------------------------------------------------------- */

static void on_day(void *ctx, uint64_t days, uint64_t all)
{
    (void)ctx;
    fprintf(stderr, "\r%s %llu/%llu%s", _("days"), (unsigned long long)days,
            (unsigned long long)all, days < all ? "" : "\n");
}

static enum sw_status preview(struct sw_call *call, const struct sw_preview *settings,
                              const char *title)
{
    const struct sw_engine *e = sw_call_engine(call);
    struct sw_diag diag = {0};
    struct sw_buf text = {0};
    struct sw_json *root = NULL;
    struct sw_err err;

    if (e == NULL)
        return SW_STATUS_FAILED;
    sw_engine_check_areas(e, settings->rules, &diag);
    sw_diag_print(&diag, stderr);
    sw_diag_free(&diag);
    if (sw_engine_preview(e, settings, &text, NULL, &err) != SW_OK ||
        sw_json_parse(&call->arena, sw_buf_move(&text, &call->arena), &root, &err) != SW_OK) {
        sw_buf_free(&text);
        return sw_call_error(call, &err);
    }
    if (call->output == SW_OUTPUT_TABLE)
        print_preview(call->text, root, title, settings->until > 0);
    else
        sw_jw_members(&call->w, root);
    return SW_STATUS_OK;
}

/* Runs the tests of the previewed rules and fails the call if any test fails, because the daemon
 * would refuse those rules. */
static void run_tests(struct sw_call *call, struct sw_ruleset *rules, const char *folder)
{
    struct sw_buf text = {0};
    size_t failed = sw_rules_run_tests(folder, rules, &text);

    if (failed > 0) {
        fprintf(stderr, "%.*s", SW_STR_ARG(sw_buf_view(&text)));
        sw_call_fail(call, SW_STATUS_INVALID,
                     _("%zu tests of %s fail: the service does not take these rules "
                       "before they pass"),
                     failed, folder);
        call->exit_code = EXIT_FAILURE;
    }
    sw_buf_free(&text);
}

enum sw_status sw_rules_preview(struct sw_call *call)
{
    const char *typed = sw_arg(call, "rules").p;
    int64_t limit = sw_arg_number(call, "limit", LISTED);
    struct sw_preview settings = {.now = sw_realtime(),
                                  .listed = limit < UINT32_MAX ? (uint32_t)limit : UINT32_MAX,
                                  .passed = isatty(STDERR_FILENO) != 0 ? on_day : NULL};
    bool has_date = sw_date_parse(sw_arg(call, "date"), &settings.until);
    const char *title;
    enum sw_status status;
    int64_t number;
    sw_day today;

    settings.rules = sw_call_named_rules(call, typed, false, &title);
    if (settings.rules == NULL)
        return SW_STATUS_INVALID;
    today = sw_zone_day(sw_ruleset_schema(settings.rules)->zone, settings.now);
    if (has_date && (settings.until < today || settings.until - today > AHEAD_DAYS))
        status =
            sw_call_fail(call, SW_STATUS_INVALID,
                         _("--date: expected a day like 2026-08-01, within a year from today"));
    else
        status = preview(call, &settings, title);
    /* Run the tests only for a rule folder. The rules of an earlier activation passed theirs at
     * that time. */
    if (status == SW_STATUS_OK && !sw_is_activation_number(typed, &number))
        run_tests(call, settings.rules, title);
    sw_ruleset_free(settings.rules);
    return status;
}
