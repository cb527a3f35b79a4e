/* preview.c - `rules preview`: whom a change of rules would concern, before it is saved.
 *
 * The county is read from the database and the snapshot beside it, as every list is: the service
 * need not run, and is not asked. The rules become active in this process's memory only. */
#include "api/nouns/rules.h"
#include "cli.h"
#include "service/activate.h"
#include "service/rulecheck.h"
#include <shouwang/base/date.h>
#include <shouwang/base/i18n.h>
#include <shouwang/base/json.h>
#include <shouwang/explain/preview.h>
#include <shouwang/store/query.h>
#include <time.h>

enum { LISTED = 20, AHEAD_DAYS = 366 };

/* ---- for people --------------------------------------------------------------------------- */

static void put_total(const struct sw_json *t, bool of_areas)
{
    if (sw_json_int(t, "changed") == 0)
        return;
    printf(of_areas ? _("%.*s of %.*s villages, townships and the county stand otherwise: ")
                    : _("%.*s of %.*s households stand otherwise: "),
           SW_STR_ARG(sw_json_word(t, "changed")), SW_STR_ARG(sw_json_word(t, "of")));
    printf(_("%.*s newly on a level, %.*s higher, %.*s lower, %.*s on none any more\n"),
           SW_STR_ARG(sw_json_word(t, "new")), SW_STR_ARG(sw_json_word(t, "up")),
           SW_STR_ARG(sw_json_word(t, "down")), SW_STR_ARG(sw_json_word(t, "out")));
    if (sw_json_int(t, "falls") > 0)
        printf(_("  %.*s are below their level's line and fall when its days of hold are over, "
                 "unless something new comes\n"),
               SW_STR_ARG(sw_json_word(t, "falls")));
}

static void put_towns(const struct sw_json *root)
{
    const struct sw_json *most = NULL;
    size_t n = 0;

    for (const struct sw_json *t = sw_json_first(root, "towns"); t != NULL; t = t->next) {
        n += sw_json_int(t, "up") > 0;
        if (most == NULL || sw_json_int(t, "up") > sw_json_int(most, "up"))
            most = t;
    }
    if (n > 0)
        printf(_("  those newly on a level or higher are in %zu townships, most of them in %.*s "
                 "(%.*s)\n"),
               n, SW_STR_ARG(sw_json_text(most, "place")), SW_STR_ARG(sw_json_word(most, "up")));
}

static void put_levels(const struct sw_json *total, const char *title)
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
    printf("\n");
    sw_rows_print(columns, SW_COUNTOF(columns), sw_json_get(total, "levels"), stdout);
}

static void put_rules(const struct sw_json *root)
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
    printf("\n");
    sw_rows_print(columns, SW_COUNTOF(columns), sw_json_get(root, "by_rule"), stdout);
}

static void put_work(const struct sw_json *root)
{
    const struct sw_json *cases = sw_json_get(root, "cases");
    const struct sw_json *tasks = sw_json_get(root, "tasks");

    if (sw_json_int(cases, "opened") != 0 || sw_json_int(cases, "closed") != 0)
        printf(_("cases: %.*s opened, %.*s closed\n"), SW_STR_ARG(sw_json_word(cases, "opened")),
               SW_STR_ARG(sw_json_word(cases, "closed")));
    if (sw_json_int(cases, "reopened") != 0)
        printf("%s: %.*s\n", _("cases open again"), SW_STR_ARG(sw_json_word(cases, "reopened")));
    if (sw_json_int(tasks, "opened") != 0 || sw_json_int(tasks, "closed") != 0)
        printf(_("tasks: %.*s opened, %.*s closed\n"), SW_STR_ARG(sw_json_word(tasks, "opened")),
               SW_STR_ARG(sw_json_word(tasks, "closed")));
}

static void put_messages(const struct sw_json *root)
{
    const struct sw_json *m = sw_json_get(root, "messages");

    printf(_("messages: %.*s sent to %.*s receivers\n"), SW_STR_ARG(sw_json_word(m, "more")),
           SW_STR_ARG(sw_json_word(m, "receivers")));
    if (sw_json_int(m, "fewer") > 0)
        printf(_("  %.*s that would have been sent are not\n"),
               SW_STR_ARG(sw_json_word(m, "fewer")));
    if (sw_json_int(m, "put_off") > 0)
        printf(_("  %.*s more wait: quiet hours, the like that is gathered, who has enough for "
                 "the day\n"),
               SW_STR_ARG(sw_json_word(m, "put_off")));
    if (sw_json_int(m, "questions") > 0)
        printf(_("  %.*s questions more, in the mornings, several households in one text\n"),
               SW_STR_ARG(sw_json_word(m, "questions")));
    if (sw_json_int(m, "hushed") > 0)
        printf(_("  %.*s more are silenced\n"), SW_STR_ARG(sw_json_word(m, "hushed")));
    for (const struct sw_json *s = sw_json_first(root, "storms"); s != NULL; s = s->next)
        printf(_("  held: the alerts of %.*s households by \"%.*s\" (on a usual day: %.*s); "
                 "nothing of it leaves until somebody releases it\n"),
               SW_STR_ARG(sw_json_word(s, "held")), SW_STR_ARG(sw_json_text(s, "label")),
               SW_STR_ARG(sw_json_word(s, "usual")));
}

static long long way(const struct sw_json *root, bool then, const char *name)
{
    return sw_json_int(sw_json_get(root, then ? "ways_then" : "ways_now"), name);
}

/* Where nobody is asked the levels say it all. */
static bool ways_differ(const struct sw_json *root)
{
    return way(root, false, "one") != way(root, true, "one") ||
           way(root, false, "more") != way(root, true, "more");
}

static void put_ways(const struct sw_json *root)
{
    if (ways_differ(root))
        printf(_("in the long run, of households like today's: visited at once %lld → %lld, on one "
                 "person's word %lld → %lld, on that of two %lld → %lld\n"
                 "  who was said to cope is asked about or visited only when there is more\n"),
               way(root, false, "go"), way(root, true, "go"), way(root, false, "one"),
               way(root, true, "one"), way(root, false, "more"), way(root, true, "more"));
}

/* "黄色 → 橙色", or the one of both. */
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

static void tell_id(const struct sw_json *row, struct sw_buf *out)
{
    struct sw_str id = sw_json_text(row, "household");

    sw_buf_str(out, id.n > 0 ? id : sw_json_text(row, "area"));
}

static void tell_level(const struct sw_json *row, struct sw_buf *out)
{
    struct sw_str falls = sw_json_text(row, "falls");

    put_pair(out, sw_str(sw_label(sw_json_text(row, "before"))),
             sw_str(sw_label(sw_json_text(row, "after"))));
    if (falls.n > 0)
        sw_buf_printf(out, _(", falls on %.*s"), SW_STR_ARG(falls));
}

static void tell_score(const struct sw_json *row, struct sw_buf *out)
{
    put_pair(out, sw_json_word(row, "score_before"), sw_json_word(row, "score"));
}

static void tell_rules(const struct sw_json *row, struct sw_buf *out)
{
    put_labels(out, sw_json_first(row, "begins"), "+");
    put_labels(out, sw_json_first(row, "ends"), "-");
}

static void put_list(const struct sw_json *root)
{
    static const struct sw_column columns[] = {
        {.key = "household", "户", "HOUSEHOLD", .formatter = tell_id},
        {.key = "place", "地点", "PLACE"},
        {.key = "name", "户主", "NAME"},
        {.key = "after", "等级", "LEVEL", .formatter = tell_level},
        {.key = "score", "分数", "SCORE", .formatter = tell_score},
        {.key = "begins", "规则", "RULES", .formatter = tell_rules},
    };
    const struct sw_json *list = sw_json_get(root, "list");
    int64_t all = sw_json_int(sw_json_get(root, "households"), "changed") +
                  sw_json_int(sw_json_get(root, "areas"), "changed");

    if (list == NULL || list->first == NULL)
        return;
    printf("\n");
    sw_rows_print(columns, SW_COUNTOF(columns), list, stdout);
    if (all > list->count)
        printf(_("… and %lld more; --limit %lld names all\n"), (long long)(all - list->count),
               (long long)all);
}

static void put_ending(const struct sw_json *root)
{
    struct sw_buf text = {0};

    sw_ending_put(root, &text);
    printf("%.*s", SW_STR_ARG(sw_buf_view(&text)));
    sw_buf_free(&text);
}

static bool has_effect(const struct sw_json *root)
{
    static const char *const counts[][2] = {
        {"households", "changed"}, {"areas", "changed"},    {"messages", "more"},
        {"messages", "fewer"},     {"messages", "put_off"}, {"messages", "held"},
        {"messages", "hushed"},    {"cases", "opened"},     {"cases", "closed"},
        {"cases", "reopened"},     {"tasks", "opened"},     {"tasks", "closed"},
        {"ending", "n"},
    };
    bool any = false;

    for (size_t i = 0; i < SW_COUNTOF(counts); i++)
        any = any || sw_json_int(sw_json_get(root, counts[i][0]), counts[i][1]) != 0;
    return any;
}

/* A later day that --on takes. */
static bool can_show(struct sw_str day, struct sw_str ahead)
{
    sw_day now;
    sw_day then;

    return sw_date_parse(day, &now) && sw_date_parse(ahead, &then) && then - now <= AHEAD_DAYS;
}

static void show(const struct sw_json *root, const char *folder, bool on_a_day)
{
    const struct sw_json *households = sw_json_get(root, "households");
    const struct sw_json *areas = sw_json_get(root, "areas");
    struct sw_str ahead = sw_json_text(root, "ahead");
    struct sw_str day = sw_json_text(root, "day");

    printf(on_a_day ? _("If the rules in %s became active now, at the end of %.*s:\n")
                    : _("If the rules in %s became active now, %.*s:\n"),
           folder, SW_STR_ARG(day));
    if (sw_str_eq(sw_json_text(root, "active"), sw_json_text(root, "rules"))) {
        printf(_("nothing changes: these rules are in force\n"));
        return;
    }
    if (!has_effect(root) && !ways_differ(root)) {
        printf(_("nothing changes: no household, no place, no message (%.*s households)\n"),
               SW_STR_ARG(sw_json_word(households, "of")));
    } else {
        put_total(households, false);
        put_towns(root);
        put_total(areas, true);
        put_work(root);
        put_messages(root);
        put_ways(root);
        put_levels(households, N_("HOUSEHOLDS"));
        put_levels(areas, N_("PLACES"));
        put_rules(root);
        put_list(root);
        if (!on_a_day) /* the code is for what the change closes now */
            put_ending(root);
    }
    if (can_show(day, ahead))
        printf(_("\nNumbers or rules change on %.*s, too: --on %.*s shows that day\n"),
               SW_STR_ARG(ahead), SW_STR_ARG(ahead));
}

static int show_text(const struct sw_buf *text, const char *folder, bool on_a_day)
{
    struct sw_arena arena = {0};
    struct sw_json *root;
    struct sw_err err;
    int status = CLI_GOOD;

    if (sw_json_parse(&arena, sw_buf_view(text), &root, &err) == SW_OK)
        show(root, folder, on_a_day);
    else
        status = cli_fail("%s", err.text);
    sw_arena_free(&arena);
    return status;
}

/* ---- the verb ----------------------------------------------------------------------------- */

/* A word of the folder that only the registry can judge. */
static void warn_of_areas(const struct sw_engine *e, const struct sw_ruleset *rules)
{
    struct sw_diag diag = {0};

    sw_engine_check_areas(e, rules, &diag);
    sw_diag_print(&diag, stderr);
    sw_diag_free(&diag);
}

/* The service takes no rules of which a test fails: what is shown would not come about. */
static int run_tests(struct sw_ruleset *rules, const char *folder)
{
    struct sw_buf text = {0};
    size_t failed = sw_rules_fail(folder, rules, &text);

    if (failed > 0)
        fprintf(stderr, "%.*s", SW_STR_ARG(sw_buf_view(&text)));
    sw_buf_free(&text);
    return failed == 0 ? CLI_GOOD
                       : cli_fail(_("%zu tests of %s fail: the service does not take these rules "
                                    "before they pass"),
                                  failed, folder);
}

static void on_day(void *ctx, uint64_t days, uint64_t all)
{
    struct cli_progress *p = ctx;

    if (p->total == 0)
        cli_progress_begin(p, _("days"), all);
    cli_progress_step(p, days, 0);
}

static int preview(struct sw_call *c, struct sw_preview *asked, const char *folder)
{
    struct cli_progress *progress = asked->ctx;
    struct sw_engine *e = NULL;
    struct sw_buf text = {0};
    struct sw_err err;
    enum sw_code rc;
    int status = CLI_GOOD;

    if (cli_open_engine(c, &e) != CLI_GOOD)
        return CLI_FAILED;
    warn_of_areas(e, asked->rules);
    rc = sw_engine_preview(e, asked, &text, NULL, &err);
    if (progress->total > 0)
        cli_progress_end(progress);
    if (rc != SW_OK)
        status = cli_fail("%s", err.text);
    else if ((c->output == SW_OUTPUT_JSON_LINES))
        printf("%.*s\n", SW_STR_ARG(sw_buf_view(&text)));
    else
        status = show_text(&text, folder, asked->until > 0);
    sw_engine_free(e);
    sw_buf_free(&text);
    return status;
}

static bool read_options(int *argc, char **argv, struct sw_preview *asked, const char **on)
{
    const char *limit = cli_option(argc, argv, "--limit");
    int64_t n = LISTED;

    *on = cli_option(argc, argv, "--on");
    if (cli_unknown_options(*argc, argv) || *argc > 2 ||
        (limit != NULL && (!sw_str_int(sw_str(limit), &n) || n < 0 || n > UINT32_MAX)))
        return false;
    asked->listed = (uint32_t)n;
    return true;
}

int cli_rules_preview(struct sw_call *c, int argc, char **argv)
{
    struct cli_progress progress = {.total = 0};
    struct sw_preview asked = {
        .now = (sw_time)time(NULL) * SW_SECOND, .passed = on_day, .ctx = &progress};
    const char *called = NULL;
    const char *typed;
    const char *on;
    int64_t number;
    int status;

    if (!read_options(&argc, argv, &asked, &on))
        return CLI_USAGE;
    typed = argc == 2 ? argv[1] : NULL;
    if (sw_call_config(c) != NULL)
        asked.rules = sw_call_named_rules(c, typed, false, &called);
    if (asked.rules == NULL) {
        return CLI_FAILED;
    }
    if (on != NULL) {
        sw_day today = sw_zone_day(sw_ruleset_schema(asked.rules)->zone, asked.now);

        if (!sw_date_parse(sw_str(on), &asked.until) || asked.until < today ||
            asked.until - today > AHEAD_DAYS) {
            sw_ruleset_free(asked.rules);
            return cli_fail(_("--on: expected a day like 2026-08-01, within a year from today"));
        }
    }
    status = preview(c, &asked, called);
    if (status == CLI_GOOD && (typed == NULL || !sw_is_activation_number(typed, &number)))
        status = run_tests(asked.rules, called); /* those of then have passed theirs */
    sw_ruleset_free(asked.rules);
    return status;
}
