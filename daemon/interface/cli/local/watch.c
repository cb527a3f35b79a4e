/* watch.c - follows the county: repeats the operation `watch`, and sums up floods.
 *
 * The tool reads the database itself, so a slow terminal or a full pipe holds up only the tool. No
 * transaction is open while it prints. */
#include "api/api.h"
#include "base/os/clock.h"
#include "interface/cli/local/local.h"
#include "interface/cli/local/watch_internal.h"
#include "office/activity/activity.h"
#include <shouwang/base/mem.h>
#include <signal.h>
#include <stdlib.h>
#include <unistd.h>

enum {
    PAUSE_US = 250000,
    /* An account that cannot read the key costs the daemon a worker each time, so it asks less. */
    WORKER_PAUSE_US = 2000000,
    /* Opening the database again forgets erased names, and learns new keys and labels. */
    REOPEN_SECONDS = 60,
    FAILURES_MAX = 20,
    /* Of the like things within so many seconds, so many get a line of their own. */
    FLOOD_SECONDS = 10,
    FLOOD_LINES = 8
};

/* Like activities, such as orange alerts or delivered texts, within the present period. */
struct group {
    struct sw_str name;
    uint64_t count;
    struct sw_buf last; /* the JSON of the last one that was left out */
};

struct follower {
    struct sw_call *call; /* the user's; between two pages it holds the rules and the names */
    struct sw_buf cursor, error;
    enum sw_status status;
    bool has_more, has_printed, keeps_database;

    struct sw_arena arena; /* for the present period of a flood */
    SW_ROWS(struct group) groups;
    sw_time period_at, period_seen; /* its start in the county's time, and by the monotonic clock */
};

static volatile sig_atomic_t is_interrupted;

static void interrupt(int signal)
{
    (void)signal;
    is_interrupted = 1;
}

/* ---- floods ------------------------------------------------------------------------------- */

static void end_period(struct follower *f)
{
    for (size_t i = 0; i < f->groups.n; i++) {
        struct group *g = &f->groups.at[i];
        struct sw_json *last;

        if (g->count > FLOOD_LINES &&
            sw_json_parse(&f->arena, sw_buf_view(&g->last), &last, NULL) == SW_OK) {
            if (g->count == FLOOD_LINES + 1)
                cli_watch_print(last);
            else
                cli_watch_print_sum(last, g->count - FLOOD_LINES);
        }
        sw_buf_free(&g->last);
    }
    f->groups.n = 0;
    sw_arena_reset(&f->arena);
}

static struct group *group_of(struct follower *f, const struct sw_json *activity)
{
    struct sw_buf name = {0};

    cli_watch_put_group(activity, &name);
    for (size_t i = 0; i < f->groups.n; i++) {
        if (sw_str_eq(f->groups.at[i].name, sw_buf_view(&name))) {
            sw_buf_free(&name);
            return &f->groups.at[i];
        }
    }
    *SW_ADD(f->groups) = (struct group){.name = sw_buf_move(&name, &f->arena)};
    return &f->groups.at[f->groups.n - 1];
}

/* Prints an activity, or counts it. Periods follow the activities' own times, so the past is shown
 * as it would have been live. */
static void print_or_count(struct follower *f, const struct sw_json *activity)
{
    struct group *g;
    sw_time at = 0;

    sw_rfc3339_parse(sw_json_text(activity, "at"), &at);
    if (f->groups.n == 0 || at >= f->period_at + FLOOD_SECONDS * SW_SECOND) {
        end_period(f);
        f->period_at = at;
        f->period_seen = sw_monotonic();
    }
    g = group_of(f, activity);
    if (++g->count <= FLOOD_LINES) {
        cli_watch_print(activity);
        return;
    }
    sw_buf_clear(&g->last);
    sw_jw_value(&(struct sw_jw){.out = &g->last}, activity);
}

/* ---- pages -------------------------------------------------------------------------------- */

/* Checks whether an activity only says that a provider has taken a text. For a webhook or a chat,
 * that is the delivery. */
static bool is_under_way(const struct sw_json *activity)
{
    return sw_json_get(activity, "phone") != NULL &&
           sw_str_is(sw_json_text(sw_json_get(activity, "status"), "name"), "accepted");
}

static void print_activity(struct follower *f, const struct sw_json *activity)
{
    const struct sw_str kind = sw_json_text(sw_json_get(activity, "kind"), "name");

    f->has_printed = true;
    if (f->call->output == SW_OUTPUT_JSON)
        sw_operation_print(f->call->op, activity, SW_OUTPUT_JSON, stdout);
    else if (sw_arg_flag(f->call, "all") || sw_str_is(kind, "fault"))
        cli_watch_print(activity);
    else if (!is_under_way(activity))
        print_or_count(f, activity);
}

static void on_page(void *follower, struct sw_call *page)
{
    struct follower *f = follower;
    const struct sw_json *result = sw_call_parse(page, sw_buf_view(&page->out));
    const struct sw_json *has_more = sw_json_get(result, "has_more");

    f->status = page->status;
    f->has_more = has_more != NULL && has_more->kind == SW_JTRUE;
    sw_call_hand_over(page, f->call, f->keeps_database && f->status == SW_STATUS_OK);
    sw_buf_clear(&f->error);
    sw_buf_str(&f->error, sw_json_text(result, "detail"));
    if (f->status != SW_STATUS_OK)
        return;
    sw_buf_clear(&f->cursor);
    sw_buf_str(&f->cursor, sw_json_text(result, "next_cursor"));
    for (const struct sw_json *a = sw_json_first(result, "activities"); a != NULL; a = a->next)
        print_activity(f, a);
}

static void read_page(struct follower *f)
{
    struct sw_call *page = sw_call_new(f->call->op, NULL, f->call->config_path);
    struct sw_buf args = {0};

    sw_jw_value(&(struct sw_jw){.out = &args}, &f->call->args);
    sw_call_add_json(page, sw_buf_move(&args, &page->arena));
    if (f->cursor.n > 0)
        sw_arg_set(page, "cursor", sw_buf_view(&f->cursor));
    sw_call_hand_over(f->call, page, true);
    page->client = f;
    page->respond = on_page;
    sw_call_run(page);
}

/* Says when the daemon stops or starts, since silence would otherwise look like a quiet county. */
static bool check_daemon(struct sw_call *call, bool was_up)
{
    const bool is_up = sw_daemon_is_up(call->config, NULL);

    if (is_up != was_up)
        fprintf(stderr, "%s\n",
                is_up ? _("The daemon is running.")
                      : _("The daemon is not running. Waiting for it."));
    return is_up;
}

static void follow(struct follower *f)
{
    const unsigned int pause = sw_call_needs_daemon_for_key(f->call) ? WORKER_PAUSE_US : PAUSE_US;
    const struct sigaction action = {.sa_handler = interrupt, .sa_flags = (int)SA_RESETHAND};
    sw_time opened = sw_monotonic();
    bool is_up = true;

    sigaction(SIGINT, &action, NULL);
    sigaction(SIGTERM, &action, NULL);
    for (int failures = 0; !is_interrupted && failures < FAILURES_MAX && fflush(stdout) == 0;) {
        if (!f->has_more) {
            usleep(pause);
            is_up = check_daemon(f->call, is_up);
        }
        /* A restore replaces the database while the daemon is stopped. */
        f->keeps_database = is_up && sw_monotonic() - opened < REOPEN_SECONDS * SW_SECOND;
        opened = f->keeps_database ? opened : sw_monotonic();
        read_page(f);
        failures = f->status != SW_STATUS_OK && is_up ? failures + 1 : 0;
        if (!f->has_more && sw_monotonic() - f->period_seen >= FLOOD_SECONDS * SW_SECOND)
            end_period(f);
    }
    f->status = is_interrupted ? SW_STATUS_OK : f->status;
}

enum sw_status cli_watch(struct sw_call *call)
{
    struct follower f = {.call = call, .keeps_database = true};
    const bool is_once = sw_arg_flag(call, "once");

    if (call->output == SW_OUTPUT_CSV || (is_once && call->output == SW_OUTPUT_JSON))
        return sw_call_needs_daemon_for_key(call) ? sw_call_forward(call) : call->op->handler(call);
    if (sw_call_config(call) == NULL)
        return SW_STATUS_FAILED;
    do
        read_page(&f);
    while (is_once && f.has_more);
    if (f.status == SW_STATUS_OK && !is_once) {
        fflush(stdout);
        fputs(_("Watching the county. Ctrl-C ends it.\n"), stderr);
        follow(&f);
    }
    end_period(&f);
    if (f.status != SW_STATUS_OK)
        sw_call_fail(call, f.status, "%.*s", SW_STR_ARG(sw_buf_view(&f.error)));
    else if (is_once && !f.has_printed)
        sw_call_note(call, "%s",
                     sw_arg(call, "since").n > 0
                         ? _("nothing has happened in that time")
                         : _("nothing has happened; --since 1d looks further back"));
    sw_activities_put_none(call, sw_buf_view(&f.cursor));
    call->output =
        SW_OUTPUT_TABLE; /* which prints nothing of that, so no document follows the lines */
    free(f.groups.at);
    sw_arena_free(&f.arena);
    sw_buf_free(&f.cursor);
    sw_buf_free(&f.error);
    return f.status;
}
