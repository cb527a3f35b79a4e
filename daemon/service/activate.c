/* activate.c - how the daemon's rule files become active.
 *
 *   asked ──► loaded, tested ──► tried by a child on a copy of the county ──► active, or held
 *
 * Rules that would close orange or red cases are held until somebody passes the code of that list,
 * which is only ever shown with the list. Every way of changing rules comes through here.
 *
 * The loop goes on meanwhile. What is asked for while one is tried waits for its end, so that two
 * saves in a row become active in their order. */
#include "activate.h"
#include "rulecheck.h"
#include <errno.h>
#include <ev.h>
#include <fcntl.h>
#include <shouwang/base/file.h>
#include <shouwang/base/i18n.h>
#include <shouwang/base/json.h>
#include <shouwang/base/log.h>
#include <shouwang/base/mem.h>
#include <shouwang/base/notify.h>
#include <shouwang/base/url.h>
#include <shouwang/explain/preview.h>
#include <shouwang/rules/describe.h>
#include <shouwang/rules/tuned.h>
#include <stdlib.h>
#include <time.h>
#include <unistd.h>

enum {
    CALENDAR_SECONDS = 3600,
    PREVIEW_SECONDS = 600, /* a child that takes longer stands still */
    PREVIEW_TRIES = 3,     /* while orange and red cases keep changing */
    PIECE = 65536
};

/* Somebody who wants the files to be active. */
struct asker {
    struct sw_exchange *x; /* NULL: nobody waits for the answer */
    char *query;
};

struct sw_activator {
    struct sw_api *api;
    const char *folder;
    struct sw_source source;
    SW_ROWS(struct asker) askers;
    uint32_t n_now;        /* the first of them: who asked for what is being decided */
    struct sw_ruleset *rs; /* that is being tried; NULL: none */
    struct sw_activation why;
    struct sw_str tuned; /* to be laid over the files */
    int64_t after;     /* not 0: only that changes, and only while this activation is the newest */
    int64_t concerned; /* households, when two agreed on it; < 0: any number */
    bool releases;     /* whatever the preview says */
    struct sw_str ending;  /* code of the list of cases that the asker agreed to close */
    uint64_t serious;      /* sw_engine_serious_cases() when the preview began */
    int tries;             /* previews made for this request */
    struct sw_arena arena; /* texts of the two */
    struct sw_buf text;    /* what askers will be told */
    struct sw_buf held;    /* why the newest files wait; api has a view of it */
    struct sw_buf preview; /* as the child writes it */
    ev_io reads;
    ev_timer turn, calendar;
    int32_t year_missed; /* by calendar.yaml, as last logged; 0: none */
};

/* ---- what is to be said of rules ---------------------------------------------------------- */

static void log_lines(const char *msg, struct sw_str text)
{
    struct sw_str line;

    while (text.n > 0 && sw_str_split(&text, '\n', &line))
        sw_log(SW_LOG_ERROR, "rules", msg, "at=\"%.*s\"", SW_STR_ARG(line));
}

static const struct sw_ruleset *active_rules(const struct sw_activator *a)
{
    return sw_engine_rules(sw_service_engine(a->api->service));
}

/* What only the registry can tell about rules. */
static void warn_of_areas(struct sw_activator *a, const struct sw_ruleset *rules)
{
    struct sw_diag diag = {0};

    sw_engine_check_areas(sw_service_engine(a->api->service), rules, &diag);
    sw_diag_format(&diag, &a->text);
    for (const struct sw_finding *f = diag.first; f != NULL; f = f->next)
        sw_log(SW_LOG_WARN, "rules", "areas.yaml", "line=%u warning=\"%.*s\"", f->at.line,
               SW_STR_ARG(f->message));
    sw_diag_free(&diag);
}

/* Logged once for each year that is wanted and not there. */
static void warn_of_calendar(struct sw_activator *a, const struct sw_ruleset *rules,
                             struct sw_buf *text)
{
    sw_time now = (sw_time)time(NULL) * SW_SECOND;
    int32_t year = sw_ruleset_missing_year(rules, sw_zone_day(sw_ruleset_schema(rules)->zone, now));

    if (year != 0) {
        sw_provisional_put(year, text);
        sw_buf_char(text, '\n');
    }
    if (year != 0 && year != a->year_missed)
        sw_log(SW_LOG_WARN, "rules", "calendar.yaml lacks a year's holidays", "year=%d", (int)year);
    a->year_missed = year;
}

static void on_calendar(struct ev_loop *loop, ev_timer *w, int revents)
{
    struct sw_activator *a = w->data;
    struct sw_buf text = {0}; /* nobody waits for it */

    (void)loop;
    (void)revents;
    warn_of_calendar(a, active_rules(a), &text);
    sw_buf_free(&text);
}

/* ---- the end ------------------------------------------------------------------------------ */

static void answer(struct sw_activator *a, int status)
{
    for (size_t i = 0; i < a->n_now; i++) {
        if (a->askers.at[i].x != NULL)
            sw_exchange_answer(a->askers.at[i].x, status, "text/plain; charset=utf-8",
                               sw_buf_view(&a->text));
        free(a->askers.at[i].query);
    }
    a->askers.n -= a->n_now;
    if (a->askers.n > 0)
        memmove(a->askers.at, a->askers.at + a->n_now, a->askers.n * sizeof(*a->askers.at));
    a->n_now = 0;
    sw_buf_clear(&a->text);
    if (a->askers.n > 0)
        ev_timer_start(a->api->loop, &a->turn);
}

/* `families` is appended to the answer but kept out of the log and the status. */
static void end_with(struct sw_activator *a, bool good, struct sw_str families)
{
    sw_ruleset_free(a->rs);
    a->rs = NULL;
    if (a->after != 0) { /* says nothing of the folder, which may be held or refused still */
        answer(a, good ? 200 : 422);
        return;
    }
    a->api->last_reload = (sw_time)time(NULL) * SW_SECOND;
    a->api->last_reload_good = good;
    a->api->held = sw_buf_view(&a->held);
    if (!good)
        log_lines(a->held.n > 0 ? "held, the old ones stay" : "refused, the old ones stay",
                  sw_buf_view(&a->text));
    /* At a start the doors are not open yet: main says when it is ready. */
    sw_notify_manager("%sSTATUS=%s", sw_str_is(a->why.origin, "start") ? "" : "READY=1\n",
                      good ? "running" : "new rules refused, the old ones stay");
    sw_buf_str(&a->text, families);
    answer(a, good ? 200 : 422);
}

static void end(struct sw_activator *a, bool good)
{
    end_with(a, good, SW_STR(""));
}

/* A case names them years later. */
static void warn_of_versions(struct sw_activator *a, const struct sw_ruleset *rules)
{
    struct sw_buf changes = {0};
    struct sw_buf stale = {0};
    unsigned int found = sw_ruleset_compare(active_rules(a), rules, &changes);

    sw_ruleset_stale(active_rules(a), rules, found, &stale);
    if (stale.n > 0)
        sw_buf_printf(
            &a->text,
            _("%s: the number of the version is as before, what it names is not; cases say "
              "by which activation they were judged\n"),
            stale.p);
    sw_buf_free(&changes);
    sw_buf_free(&stale);
}

static void on_stored(void *ctx, uint64_t token, const struct sw_ack *ack)
{
    (void)token;
    (void)ack;
    end(ctx, true);
}

/* Who asked is told when it is on disk; in a county without inputs that may take long. */
static void activate(struct sw_activator *a, bool soon)
{
    struct sw_ruleset *rs = a->rs;

    a->rs = NULL;
    if (a->after == 0)
        warn_of_versions(a, rs);
    sw_buf_printf(&a->text, _("%zu rules are active (%.12s)\n"), sw_ruleset_rules(rs),
                  sw_ruleset_digest(rs));
    sw_log(SW_LOG_INFO, "rules", "active", "count=%zu digest=%.12s by=\"%.*s\"",
           sw_ruleset_rules(rs), sw_ruleset_digest(rs), SW_STR_ARG(a->why.by));
    if (!sw_service_activate(a->api->service, rs, &a->why, soon ? &a->source : NULL) || !soon)
        end(a, true);
}

/* ---- what the preview says ---------------------------------------------------------------- */

/* The totals that are kept: where they stand in the preview, and how they are told. */
static const struct {
    const char *key, *from[2], *text;
} totals[] = {
    {"new", {"households", "new"}, N_("households newly on a level")},
    {"up", {"households", "up"}, N_("higher")},
    {"down", {"households", "down"}, N_("lower")},
    {"out", {"households", "out"}, N_("on none any more")},
    {"cases", {"cases", "opened"}, N_("cases opened")},
    {"cases_closed", {"cases", "closed"}, N_("cases closed")},
    {"ending", {"ending", "n"}, N_("of these orange or red")},
    {"cases_reopened", {"cases", "reopened"}, N_("cases open again")},
    {"tasks", {"tasks", "opened"}, N_("tasks")},
    {"tasks_closed", {"tasks", "closed"}, N_("tasks closed")},
    {"messages", {"messages", "more"}, N_("messages")},
    {"held", {"messages", "held"}, N_("held back")},
};

static struct sw_str keep_totals(struct sw_activator *a, const struct sw_json *preview)
{
    struct sw_buf out = {0};
    struct sw_jw w = {.out = &out};

    sw_jw_object(&w);
    for (size_t i = 0; i < SW_COUNTOF(totals); i++)
        sw_jw_member_int(&w, totals[i].key,
                         sw_json_int(sw_json_get(preview, totals[i].from[0]), totals[i].from[1]));
    sw_jw_end(&w);
    return sw_buf_move(&out, &a->arena);
}

void sw_activation_tell(struct sw_str preview, struct sw_buf *out)
{
    struct sw_arena arena = {0};
    struct sw_json *root = NULL;
    struct sw_err err;
    size_t before = out->n;

    if (preview.n > 0 &&
        sw_json_parse(&arena, sw_arena_str(&arena, preview), &root, &err) == SW_OK) {
        for (size_t i = 0; i < SW_COUNTOF(totals); i++) {
            int64_t n = sw_json_int(root, totals[i].key);

            if (n == 0)
                continue;
            sw_buf_cstr(out, out->n > before ? _(", ") : "");
            sw_buf_printf(out, "%s %lld", _(totals[i].text), (long long)n);
        }
        if (out->n == before)
            sw_buf_cstr(out, _("changes nobody's level"));
    }
    sw_arena_free(&arena);
}

/* Each that is more than the rules in force allow, a line in `held`. */
static void compare(struct sw_activator *a, const struct sw_json *preview)
{
    const struct sw_limits *most = sw_ruleset_limits(active_rules(a));
    const struct sw_json *households = sw_json_get(preview, "households");
    const struct sw_json *tasks = sw_json_get(preview, "tasks");
    const struct {
        int64_t n, most;
        const char *text;
    } rows[] = {
        {sw_json_int(households, "new") + sw_json_int(households, "up"), most->households,
         N_("households that come to a level or rise")},
        {sw_json_int(sw_json_get(preview, "cases"), "opened"), most->cases,
         N_("cases that are opened")},
        {sw_json_int(tasks, "opened") - sw_json_int(tasks, "listed"), most->tasks,
         N_("tasks that come")},
    };

    for (size_t i = 0; i < SW_COUNTOF(rows); i++) {
        if (rows[i].most > 0 && rows[i].n > rows[i].most)
            sw_buf_printf(&a->held, _("%s: %lld; more than %lld wait for somebody's word\n"),
                          _(rows[i].text), (long long)rows[i].n, (long long)rows[i].most);
    }
}

void sw_ending_put(const struct sw_json *preview, struct sw_buf *out)
{
    const struct sw_json *ending = sw_json_get(preview, "ending");

    if (sw_json_int(ending, "n") == 0)
        return;
    sw_buf_printf(out, _("\nThese %lld orange or red cases would be closed without a visit:\n"),
                  (long long)sw_json_int(ending, "n"));
    for (const struct sw_json *c = sw_json_first(ending, "list"); c != NULL; c = c->next)
        sw_buf_printf(out, "  %lld  %.*s  %.*s%.*s  %.*s  %.*s\n",
                      (long long)sw_json_int(c, "case"), SW_STR_ARG(sw_json_text(c, "level")),
                      SW_STR_ARG(sw_json_text(c, "place")), SW_STR_ARG(sw_json_text(c, "name")),
                      SW_STR_ARG(sw_json_text(c, "household")),
                      SW_STR_ARG(sw_json_text(c, "cause")));
    sw_buf_printf(out,
                  _("If that is right for every one of them, give reload or rules rollback: "
                    "--end-cases %.*s --by WHO --reason WHY\n"),
                  SW_STR_ARG(sw_json_text(ending, "code")));
}

static bool is_outdated(const struct sw_activator *a)
{
    return sw_engine_serious_cases(sw_service_engine(a->api->service)) != a->serious;
}

/* Returns true if the change takes a level or a cause away from anybody today. */
static bool lowers_anybody(const struct sw_json *preview)
{
    for (const struct sw_json *r = sw_json_first(preview, "by_rule"); r != NULL; r = r->next) {
        if (sw_json_int(r, "ends") > 0)
            return true;
    }
    return sw_json_int(sw_json_get(preview, "households"), "out") > 0;
}

/* Returns true if the change closes no orange or red case, or exactly those that the asker has
 * seen. Otherwise appends the reason to `why`. `preview` is NULL if it could not be made. */
static bool check_ending(struct sw_activator *a, const struct sw_json *preview, struct sw_buf *why)
{
    const struct sw_json *ending = sw_json_get(preview, "ending");
    long long n = sw_json_int(ending, "n");
    size_t before = why->n;

    if (preview == NULL ? a->serious != 0 : is_outdated(a) && lowers_anybody(preview))
        sw_buf_cstr(why, _("it could not be established which orange or red cases would be closed: "
                           "try again when the service is less busy\n"));
    else if (n > 0 && a->ending.n == 0)
        sw_buf_printf(why,
                      _("%lld orange or red cases would be closed; that takes effect only after "
                        "their list has been seen\n"),
                      n);
    else if (n > 0 && !sw_str_eq(a->ending, sw_json_text(ending, "code")))
        sw_buf_printf(why,
                      _("%lld orange or red cases would be closed, and they are not the list that "
                        "was seen: preview the change and approve it again\n"),
                      n);
    return why->n == before;
}

/* Two have seen whom it concerns: it holds unless that has become otherwise by a tenth. */
static void decide_tuned(struct sw_activator *a, const struct sw_json *preview)
{
    int64_t n = sw_json_int(sw_json_get(preview, "households"), "changed");

    if (a->concerned >= 0 && (preview == NULL || llabs(n - a->concerned) > a->concerned / 10)) {
        sw_buf_printf(&a->text,
                      _("it concerned %lld households then, and %lld now: propose it anew\n"),
                      (long long)a->concerned, (long long)n);
        end(a, false);
    } else if (check_ending(a, preview, &a->text)) {
        activate(a, true);
    } else {
        end(a, false);
    }
}

static void decide_files(struct sw_activator *a, const struct sw_json *preview)
{
    struct sw_buf families = {0};
    bool needs_release;

    if (preview != NULL)
        compare(a, preview);
    else
        sw_buf_cstr(&a->held, _("what they would bring about cannot be found out: the preview "
                                "ended early, perhaps for want of memory\n"));
    if (a->releases)
        sw_buf_clear(&a->held);
    needs_release = a->held.n > 0;
    if (check_ending(a, preview, &a->held) && !needs_release) {
        sw_activation_tell(a->why.preview, &a->text);
        sw_buf_cstr(&a->text, a->why.preview.n > 0 ? "\n" : "");
        activate(a, true);
        return;
    }
    sw_buf_str(&a->text, sw_buf_view(&a->held));
    sw_buf_cstr(&a->text,
                needs_release
                    ? _("The old rules go on. `shouwang rules preview` shows whom it concerns; if "
                        "it is right: shouwang reload --release --by WHO --reason WHY\n")
                    : _("The old rules go on. `shouwang rules preview` lists the families.\n"));
    sw_ending_put(preview, &families);
    end_with(a, false, sw_buf_view(&families));
    sw_buf_free(&families);
}

static void decide(struct sw_activator *a)
{
    struct sw_arena arena = {0};
    struct sw_json *preview;
    struct sw_err err;

    if (sw_json_parse(&arena, sw_buf_view(&a->preview), &preview, &err) == SW_OK)
        a->why.preview = keep_totals(a, preview);
    else
        preview = NULL;
    if (a->after != 0)
        decide_tuned(a, preview);
    else
        decide_files(a, preview);
    sw_arena_free(&arena);
}

/* ---- the child ---------------------------------------------------------------------------- */

static void try_rules(struct sw_activator *a);

static void on_readable(struct ev_loop *loop, ev_io *w, int revents)
{
    struct sw_activator *a = w->data;
    char piece[PIECE];
    ssize_t n = read(w->fd, piece, sizeof(piece));

    (void)revents;
    if (n > 0)
        sw_buf_put(&a->preview, piece, (size_t)n);
    if (n > 0 || (n < 0 && (errno == EAGAIN || errno == EINTR)))
        return;
    ev_io_stop(loop, w); /* whoever ended it, libev reaps the child */
    close(w->fd);
    if (is_outdated(a) && a->tries < PREVIEW_TRIES)
        try_rules(a);
    else
        decide(a);
}

/* In the child: nothing here may wait for a thread that it does not have. */
static void write_preview(struct sw_activator *a, int fd, sw_time now)
{
    struct sw_preview asked = {.rules = a->rs, .now = now};
    struct sw_buf out = {0};
    struct sw_err err;

    alarm(PREVIEW_SECONDS);
    if (sw_engine_preview(sw_service_engine(a->api->service), &asked, &out, NULL, &err) != SW_OK ||
        sw_file_write_all(fd, out.p, out.n, &err) != SW_OK)
        _exit(1);
    _exit(0);
}

static void try_rules(struct sw_activator *a)
{
    sw_time off;
    sw_time now = sw_service_clock(a->api->service, &off);
    pid_t parent = getpid();
    pid_t child;
    int ends[2];

    sw_buf_clear(&a->preview);
    a->serious = sw_engine_serious_cases(sw_service_engine(a->api->service));
    a->tries++;
    if (pipe2(ends, O_CLOEXEC) != 0) {
        decide(a);
        return;
    }
    child = fork();
    if (child == 0) {
        sw_leave_parent(&ends[1], parent);
        write_preview(a, ends[1], now);
    }
    close(ends[1]);
    fcntl(ends[0], F_SETFL, O_NONBLOCK);
    ev_io_set(&a->reads, ends[0], EV_READ); /* no child: its end comes at once */
    ev_io_start(a->api->loop, &a->reads);
}

/* ---- the files ---------------------------------------------------------------------------- */

static bool is_active(const struct sw_activator *a, const struct sw_ruleset *rs)
{
    return strcmp(sw_ruleset_digest(rs), sw_ruleset_digest(active_rules(a))) == 0;
}

/* Rules that were active once have passed their tests; those in files of their own may be of other
 * rules by now, which is told and no reason to refuse. */
static struct sw_ruleset *load(struct sw_activator *a)
{
    struct sw_diag diag = {0};
    struct sw_ruleset *rs = sw_rules_tuned(a->folder, a->tuned, &diag);
    bool was_active = sw_str_is(a->why.origin, "rollback") ||
                      (rs != NULL && sw_str_is(a->why.origin, "start") && is_active(a, rs));

    sw_diag_format(&diag, &a->text);
    sw_diag_free(&diag);
    if (rs != NULL && sw_rules_fail(a->folder, rs, &a->text) > 0 && !was_active) {
        sw_ruleset_free(rs);
        rs = NULL;
    }
    return rs;
}

static void take_files(struct sw_activator *a)
{
    const struct sw_engine *e = sw_service_engine(a->api->service);

    sw_notify_manager("EXTEND_TIMEOUT_USEC=%lld\nSTATUS=looking at new rules",
                      (long long)PREVIEW_SECONDS * SW_SECOND);
    sw_buf_clear(&a->held);
    a->rs = load(a);
    if (a->rs == NULL) {
        end(a, false);
        return;
    }
    warn_of_areas(a, a->rs);
    warn_of_calendar(a, a->rs, &a->text);
    if (is_active(a, a->rs) && sw_str_is(a->why.origin, "reload")) /* was a copy changed? */
        sw_buf_printf(&a->text, _("the rules in %s are as they were\n"), a->folder);
    /* Nobody is told anything of a county that is empty, or whose past is being told. */
    if (is_active(a, a->rs) || sw_engine_day(e) == SW_DAY_NEVER || sw_engine_in_history(e))
        activate(a, false);
    else
        try_rules(a);
}

/* The folder is not read: nobody has agreed to what may have been written there since. The tests
 * were run when it was proposed. */
static void take_tuned(struct sw_activator *a)
{
    struct sw_diag diag = {0};

    if (a->after == sw_ruleset_activation(active_rules(a)))
        a->rs = sw_ruleset_tune(sw_ruleset_bundle(active_rules(a)), a->tuned, a->folder, &diag);
    sw_diag_free(&diag);
    if (a->rs != NULL) {
        try_rules(a);
        return;
    }
    sw_buf_cstr(&a->text, _("other rules have become active meanwhile\n"));
    end(a, false);
}

/* ---- who asks ----------------------------------------------------------------------------- */

static struct sw_str read_word(struct sw_activator *a, struct sw_str query, const char *name)
{
    struct sw_buf word = {0};

    sw_query_get(query, name, &word);
    return sw_buf_move(&word, &a->arena);
}

/* The oldest, and all behind it that ask for the same: they get one answer. */
static void on_turn(struct ev_loop *loop, ev_timer *w, int revents)
{
    struct sw_activator *a = w->data;
    struct sw_str query = sw_str(a->askers.at[0].query);

    (void)loop;
    (void)revents;
    while (a->n_now < a->askers.n && sw_str_is(query, a->askers.at[a->n_now].query))
        a->n_now++;
    sw_arena_reset(&a->arena);
    a->why = (struct sw_activation){.origin = read_word(a, query, "origin"),
                                    .by = read_word(a, query, "by"),
                                    .reason = read_word(a, query, "reason")};
    if (a->why.origin.n == 0)
        a->why.origin = SW_STR("reload");
    a->releases = read_word(a, query, "release").n > 0;
    a->ending = read_word(a, query, "ending");
    a->tries = 0;
    a->after = 0;
    a->concerned = -1;
    sw_str_int(read_word(a, query, "after"), &a->after);
    sw_str_int(read_word(a, query, "concerned"), &a->concerned);
    a->tuned = a->after != 0 || sw_str_is(a->why.origin, "rollback")
                   ? read_word(a, query, "tuned")
                   : sw_bundle_tuned(sw_ruleset_bundle(active_rules(a)));
    if (a->after != 0)
        take_tuned(a);
    else
        take_files(a);
}

void sw_activator_ask(struct sw_activator *a, struct sw_exchange *x, struct sw_str query)
{
    struct sw_buf copy = {0};

    sw_buf_str(&copy, query);
    sw_buf_char(&copy, '\0');
    *SW_ADD(a->askers) = (struct asker){x, copy.p};
    if (a->n_now == 0)
        ev_timer_start(a->api->loop, &a->turn);
}

void sw_activator_begin(struct sw_activator *a)
{
    sw_activator_ask(a, NULL, SW_STR("origin=start"));
    while (a->askers.n > 0)
        ev_run(a->api->loop, EVRUN_ONCE);
}

/* ---- life --------------------------------------------------------------------------------- */

struct sw_activator *sw_activator_new(struct sw_api *api, const char *folder)
{
    struct sw_activator *a = sw_calloc(1, sizeof(*a));

    a->api = api;
    a->folder = folder;
    a->source = (struct sw_source){"rules", a, on_stored, NULL};
    ev_init(&a->reads, on_readable);
    ev_timer_init(&a->turn, on_turn, 0., 0.); /* the loop turns between two: others are served */
    ev_timer_init(&a->calendar, on_calendar, CALENDAR_SECONDS, CALENDAR_SECONDS);
    a->reads.data = a->turn.data = a->calendar.data = a;
    ev_timer_start(api->loop, &a->calendar);
    return a;
}

void sw_activator_stop(struct sw_activator *a)
{
    if (a == NULL)
        return;
    ev_timer_stop(a->api->loop, &a->turn);
    ev_timer_stop(a->api->loop, &a->calendar);
    if (ev_is_active(&a->reads)) {
        ev_io_stop(a->api->loop, &a->reads);
        close(a->reads.fd);
    }
    sw_buf_clear(&a->text);
    sw_buf_cstr(&a->text, "shutting down\n");
    a->n_now = a->askers.n;
    answer(a, 503);
}

void sw_activator_free(struct sw_activator *a)
{
    if (a == NULL)
        return;
    sw_ruleset_free(a->rs);
    free(a->askers.at);
    sw_arena_free(&a->arena);
    sw_buf_free(&a->text);
    sw_buf_free(&a->held);
    sw_buf_free(&a->preview);
    free(a);
}
