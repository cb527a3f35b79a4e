/* main.c - runs seeds, each in a process of its own, and shortens the sequence of one that fails.
 *
 *     simulate [FIRST LAST]    the seeds from FIRST to LAST; by default 1 to 10; $JOBS at a time
 *     simulate --print SEED    the lines of one seed
 *     simulate FILE            replays a sequence, such as a shortened one, with all checks */
#include "base/os/file.h"
#include "base/text/i18n.h"
#include "base/text/utf8.h"
#include "core/engine/state/frame/memo.h"
#include "interface/operations.h"
#include "service/store/query.h"
#include "simulation.h"
#include <stdatomic.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

enum { STEPS = 70, SCRIPT_MAX = 1 << 17, HANG_SECONDS = 300, TRIALS_MAX = 400 };
/* In a run of this many seeds, every invariant must have applied. */
enum { ENOUGH_SEEDS = 300 };

/* Separates the register, which is built without checks and never shortened, from the steps. */
#define FIRST_STEP "# steps"

/* The result of a run. It is in shared memory, because the run's process may crash. */
struct result {
    char folder[64];
    char invariant[100]; /* name of the failed invariant, or empty */
    char detail[400];
    uint64_t digest; /* of the final state */
    uint64_t applied[COUNTERS], exempted[EXEMPTIONS];
    char script[SCRIPT_MAX]; /* the lines played so far */
};

/* A range of seeds and the sums of their results, in memory that the workers share. */
struct range {
    uint64_t first, last;
    _Atomic uint64_t next, applied[COUNTERS], exempted[EXEMPTIONS];
    atomic_int checks, failures;
    atomic_bool skips_shortening;
};

struct run {
    struct play play;
    struct checker checker;
    struct result *result;
    bool is_checked;
};

/* Lines between restarts; 0 for none, as while shortening a failure that is not about a restart. */
static unsigned restart_every;

void __wrap_sw_random(void *out, size_t n);

/* Replaces the system's random bytes, so that keys are the same in every run. */
void __wrap_sw_random(void *out, size_t n)
{
    static struct tap_random random = {1};

    for (size_t i = 0; i < n; i++)
        ((unsigned char *)out)[i] = (unsigned char)tap_below(&random, 256);
}

static void on_rebuilding(void *play, bool begins)
{
    struct run *r = play; /* the play is the run's first member */

    check_purge(&r->checker, r->play.service, begins);
}

static void on_woken(void *play)
{
    struct run *r = play;

    if (!r->is_checked)
        return;
    check_alerts(&r->checker, &r->play, "pass");
    check_received(&r->checker, &r->play, "pass");
    check_ladders(&r->checker, &r->play, "pass");
    check_reminders(&r->checker, &r->play, "pass");
}

/* Plays and checks one line. Returns false if it has broken an invariant. */
static bool play_line(struct run *r, char *line)
{
    struct checker *c = &r->checker;
    int64_t last_input = r->is_checked ? sw_service_engine(r->play.service)->ctx.seq : 0;

    if (line[0] == '#')
        return true;
    if (sw_str_starts(sw_str(line), SW_STR("rows ")))
        return check_changing_rows(c, &r->play, strtoull(line + strlen("rows "), NULL, 10));
    if (sw_str_starts(sw_str(line), SW_STR("parts ")))
        return check_parts(c, &r->play, strtoull(line + strlen("parts "), NULL, 10));
    if (sw_str_starts(sw_str(line), SW_STR("alone "))) {
        twin_begin(c, &r->play, line + strlen("alone "));
        return true;
    }
    /* These lines change the stored past, so compare it first. */
    if (r->is_checked && (strstr(line, "person.erase") != NULL || strcmp(line, "restore") == 0)) {
        if (c->lived.rises.n > 0 && !check_backtest(c, &r->play))
            return false;
        c->lived.is_over = true;
    }
    line = twin_follow(c, &r->play, line);
    line = mistake_follow(c, &r->play, line);
    if (r->is_checked && (play_late_visit(c, &r->play, line) || play_previewed(c, &r->play, line)))
        return check_step(c, &r->play, line);
    if (!play_call_line(&r->play, line))
        run_line(&r->play, line);
    else if (r->play.ack.kind == SW_ACK_REFUSED &&
             sw_service_engine(r->play.service)->ctx.seq == last_input)
        return true; /* the call has changed nothing */
    return !r->is_checked || check_step(c, &r->play, line);
}

/* Plays lines until one breaks an invariant, and returns false if one did. */
static bool play_lines(struct run *r, struct sw_str lines)
{
    char *script = r->result->script;
    struct sw_str text;
    bool holds = true;

    while (holds && lines.n > 0 && sw_str_split(&lines, '\n', &text)) {
        char *line = sw_str_dup(text);
        size_t used = strlen(script);

        snprintf(script + used, SCRIPT_MAX - used, "%s\n", line);
        r->play.line++;
        r->is_checked |= strcmp(line, FIRST_STEP) == 0;
        holds = play_line(r, line);
        free(line);
    }
    return holds;
}

static bool play_plots(struct run *r, struct generator *g)
{
    struct plotter plotter;
    bool holds = true;

    plotter_begin(&plotter, g);
    while (holds && plotter_next(&plotter))
        holds = play_lines(r, sw_buf_view(&g->lines));
    sw_arena_free(&plotter.arena);
    return holds;
}

static bool play_seed(struct run *r, uint64_t seed)
{
    struct generator g = {.play = &r->play};
    unsigned plots_at;
    bool holds;

    generate_county(&g, seed);
    sw_buf_cstr(&g.lines, FIRST_STEP "\n");
    holds = play_lines(r, sw_buf_view(&g.lines));
    /* Leave some steps after the plots, in which honest people decide what the actor has left. */
    plots_at = STEPS / 6 + tap_below(&g.random, STEPS / 2);
    for (unsigned left = STEPS; holds && left > 0; left--) {
        generate_step(&g, left);
        if (tap_below(&g.random, left < plots_at ? 4 : 8) == 0)
            generate_decision(&g);
        if (tap_below(&g.random, STEPS) == 0)
            generate_rare_item(&g);
        if (left % 25 == 0)
            generate_emergency(&g);
        if (left % 25 == 12)
            generate_silent_hour(&g);
        holds = play_lines(r, sw_buf_view(&g.lines)) && (left != plots_at || play_plots(r, &g));
        if (holds && left == plots_at + 1) {
            generate_mistake(&g);
            holds = play_lines(r, sw_buf_view(&g.lines));
        }
    }
    sw_buf_clear(&g.lines);
    sw_buf_printf(&g.lines, "rows %llu\n", (unsigned long long)seed);
    sw_buf_printf(&g.lines, "parts %llu\n", (unsigned long long)seed);
    holds = holds && play_lines(r, sw_buf_view(&g.lines));
    sw_buf_free(&g.lines);
    return holds;
}

static void print_step(void *play, const struct sw_step_row *step)
{
    const struct play *p = play;
    const sw_day day = sw_zone_day(p->zone, step->at);
    const int minutes = (int)((step->at - sw_zone_midnight(p->zone, day)) / (60 * SW_SECOND));
    char date[SW_DATE_SIZE];

    note("%s %02d:%02d %.*s by %.*s: %.*s", sw_date_format(day, date), minutes / 60, minutes % 60,
         SW_STR_ARG(step->kind), SW_STR_ARG(step->actor), SW_STR_ARG(step->text));
}

/* Prints the steps of the case with the number `wanted`, or of all cases of that subject. */
static void print_steps(struct play *p, const char *wanted)
{
    const struct sw_engine *e = sw_service_engine(p->service);
    struct sw_err err;

    for (uint32_t i = 0; i < sw_case_count(e); i++) {
        const struct sw_case *c = sw_case_at(e, i);

        if (c->number != strtoull(wanted, NULL, 10) &&
            !sw_str_is(subject_id(e, c->subject), wanted))
            continue;
        note("case %u of %.*s", c->number, SW_STR_ARG(subject_id(e, c->subject)));
        if (sw_query_steps(play_reader(p), c->number, print_step, p, &err) != SW_OK)
            bail(p, err.text);
    }
}

/* Plays `script` or, if it is NULL, the seed. Runs in the child process. */
static void play(uint64_t seed, const char *script, struct result *result)
{
    struct run r = {.play = {.file = "simulation", .rules = "rules"}, .result = result};

    r.checker.restart_every = restart_every;
    tap_failures = 0;
    alarm(HANG_SECONDS);
    r.play.rebuilding = on_rebuilding;
    r.play.woken = on_woken;
    play_begin(&r.play, true);
    memcpy(result->folder, r.play.folder, sizeof(result->folder));
    if ((script == NULL ? play_seed(&r, seed) : play_lines(&r, sw_str(script))) &&
        check_end(&r.checker, &r.play)) {
        result->digest = sw_engine_digest(sw_service_engine(r.play.service));
    } else {
        snprintf(result->invariant, sizeof(result->invariant), "%s", r.checker.invariant);
        memcpy(result->detail, r.checker.detail, sizeof(result->detail));
    }
    memcpy(result->applied, r.checker.applied, sizeof(result->applied));
    memcpy(result->exempted, r.checker.exempted, sizeof(result->exempted));
    for (size_t i = 0; i < r.play.n_sent && getenv("MESSAGES") != NULL; i++)
        note("%s to %s: %s", r.play.sent[i].kind, r.play.sent[i].to, r.play.sent[i].body);
    if (getenv("CASE") != NULL)
        print_steps(&r.play, getenv("CASE"));
    twin_end(&r.checker);
    mistake_end(&r.checker);
    play_end(&r.play);
    sw_engine_free(r.checker.standby.engine);
    alerts_free(r.checker.alerts);
    received_free(r.checker.received);
    free(r.checker.overdue.at);
    free(r.checker.duties.at);
    free(r.checker.backed_up.at);
    free(r.checker.unannounced.at);
    free(r.checker.serious.at);
    free(r.checker.chains.at);
    free(r.checker.waits.at);
    free(r.checker.cases.at);
    free(r.checker.storms.at);
    free(r.checker.progress.at);
    free(r.checker.restore.unconfirmed.at);
    free(r.checker.lived.rises.at);
    sw_ruleset_free(r.checker.lived.rules);
    sw_memo_free(r.checker.memo);
}

/* Records why a child process ended early: its "Bail out!" line without the position, if any. */
static void explain_death(struct result *result, const char *output, int status)
{
    const char *why = strstr(output, "Bail out! ");

    snprintf(result->invariant, sizeof(result->invariant), "the service stays up (status %d)",
             status);
    if (why != NULL && strstr(why, ": ") != NULL)
        snprintf(result->invariant, sizeof(result->invariant), "%.*s",
                 (int)sw_utf8_prefix(sw_str(strstr(why, ": ") + 2), 40).n, strstr(why, ": ") + 2);
    result->invariant[strcspn(result->invariant, "\n")] = '\0';
    snprintf(result->detail, sizeof(result->detail), "the run ended here");
}

/* Runs a script or a seed in a child process. Appends what it printed to `output`, and returns true
 * if every invariant held. */
static bool run(uint64_t seed, const char *script, struct result *result, struct sw_buf *output)
{
    char bytes[4096];
    int ends[2];
    int status = 0;
    ssize_t n;

    memset(result, 0, sizeof(*result));
    sw_buf_clear(output);
    sw_buf_cstr(output, "");
    fflush(stdout);
    SW_ASSERT(pipe(ends) == 0);
    if (fork() == 0) {
        dup2(ends[1], STDOUT_FILENO);
        dup2(ends[1], STDERR_FILENO);
        play(seed, script, result);
        exit(tap_failures > 0); /* from `expect` lines in a replayed file */
    }
    close(ends[1]);
    while ((n = read(ends[0], bytes, sizeof(bytes))) > 0)
        sw_buf_str(output, (struct sw_str){bytes, (size_t)n});
    close(ends[0]);
    SW_ASSERT(wait(&status) > 0);
    if (status != 0 && result->invariant[0] == '\0')
        explain_death(result, output->n > 0 ? output->p : "", status);
    if (result->folder[0] != '\0')
        remove_folder(result->folder);
    return result->invariant[0] == '\0';
}

/* Returns the start of the line that is `n` lines after `at`, or the end of the text. */
static const char *skip_lines(const char *at, size_t n)
{
    for (; n > 0 && *at != '\0'; n--)
        at += strcspn(at, "\n") + 1;
    return at;
}

/* Checks that time passes before each wrong import. A retraction cannot know what came first within
 * one instant, so the script would otherwise fail for a new reason. */
static bool separates_mistakes(const char *script)
{
    for (const char *line = script, *next; *line != '\0'; line = next) {
        next = skip_lines(line, 1);
        if (strncmp(next, "wrongly ", 8) == 0 && strncmp(line, "wrongly ", 8) != 0 &&
            strncmp(line, "pass ", 5) != 0)
            return false;
    }
    return true;
}

/* Removes ever smaller runs of lines from the failed script for as long as the same invariant still
 * fails. `trial` is shared memory for the attempts. */
static void shorten(struct result *failed, struct result *trial)
{
    size_t first = (size_t)(skip_lines(strstr(failed->script, FIRST_STEP), 1) - failed->script);
    struct sw_buf script = {0};
    struct sw_buf output = {0};
    unsigned trials = 0;
    const unsigned usual = restart_every;

    restart_every = strstr(failed->invariant, "restart") != NULL ||
                    strstr(failed->invariant, "stays up") != NULL;
    for (size_t length = 32; length > 0; length /= 2) {
        for (size_t at = first; failed->script[at] != '\0' && trials++ < TRIALS_MAX;) {
            const char *rest = skip_lines(failed->script + at, length);

            sw_buf_clear(&script);
            sw_buf_printf(&script, "%.*s%s", (int)at, failed->script, rest);
            if (separates_mistakes(script.p) && !run(0, script.p, trial, &output) &&
                strcmp(trial->invariant, failed->invariant) == 0 && strlen(trial->script) >= at)
                *failed = *trial;
            else
                at = (size_t)(rest - failed->script);
        }
    }
    restart_every = usual;
    sw_buf_free(&script);
    sw_buf_free(&output);
}

static void print_as_notes(const char *text)
{
    for (; *text != '\0'; text = skip_lines(text, 1))
        note("  %.*s", (int)strcspn(text, "\n"), text);
}

/* Writes the script of a failed seed to a file beside the program. */
static void save(uint64_t seed, const struct result *failed, const char *program)
{
    struct sw_buf path = {0};
    struct sw_err err;

    sw_buf_printf(&path, "%s-%" PRIu64 ".sim", program, seed);
    if (sw_file_replace(path.p, sw_str(failed->script), &err) == SW_OK)
        note("replay it with: %s %s", program, path.p);
    sw_buf_free(&path);
}

/* Prints the shortened steps, and writes the whole shortened script to a file. */
static void report(uint64_t seed, struct result *shared, const char *program)
{
    struct result *failed = sw_calloc(1, sizeof(*failed));
    struct sw_buf output = {0};

    *failed = *shared;
    if (strstr(failed->script, FIRST_STEP) != NULL)
        shorten(failed, shared);
    run(0, failed->script, shared, &output);
    print_as_notes(output.n > 0 ? output.p : "");
    note("seed %" PRIu64 " breaks \"%s\": %s", seed, failed->invariant, failed->detail);
    if (strstr(failed->script, FIRST_STEP) != NULL)
        print_as_notes(strstr(failed->script, FIRST_STEP));
    save(seed, failed, program);
    sw_buf_free(&output);
    free(failed);
}

/* Returns zeroed memory that child processes share. */
static void *shared_memory(size_t size)
{
    void *p = mmap(NULL, size, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);

    SW_ASSERT(p != MAP_FAILED);
    return p;
}

/* Prints and counts a worker's result. It has no number, since the workers print in any order. */
static void print_result(struct range *range, bool passed, const char *name)
{
    printf("%sok - %s\n", passed ? "" : "not ", name);
    if (!passed)
        note("%s", name);
    fflush(stdout);
    range->checks++;
    range->failures += !passed;
}

/* Sets the number of lines between restarts, unless $SIM_RESTART_EVERY overrides it. */
static void plan_restarts(unsigned lines)
{
    const char *given = getenv("SIM_RESTART_EVERY");

    restart_every = given == NULL ? lines : (unsigned)atoi(given);
}

/* Runs a seed like run(). Restarts after every line triple the time, so only one seed in ten has
 * them. The others need an odd distance, because only even lines use the snapshot. */
static bool run_seed(uint64_t seed, struct result *result, struct sw_buf *output)
{
    plan_restarts(seed % 10 == 0 ? 1 : 9);
    return run(seed, NULL, result, output);
}

/* Runs seeds of the range until none is left. */
static void work(struct range *range, const char *program)
{
    struct result *shared = shared_memory(sizeof(*shared));
    struct sw_buf output = {0};

    for (uint64_t seed = range->next++; seed <= range->last; seed = range->next++) {
        bool holds = run_seed(seed, shared, &output);
        uint64_t digest = shared->digest;
        char name[600];

        for (size_t i = 0; i < COUNTERS; i++)
            range->applied[i] += shared->applied[i];
        for (size_t i = 0; i < EXEMPTIONS; i++)
            range->exempted[i] += shared->exempted[i];
        snprintf(name, sizeof(name), "seed %" PRIu64 " %s %s", seed, shared->invariant,
                 shared->detail);
        print_result(range, holds, name);
        /* Shortening is slow, and later failures are often the same. */
        if (!holds && !atomic_exchange(&range->skips_shortening, true)) {
            report(seed, shared, program);
        } else if (!holds) {
            save(seed, shared, program);
        } else if (seed == range->first && getenv("TEST_POSTGRES") == NULL) {
            /* On PostgreSQL a `fault` strikes at a moment that depends on the server's speed. */
            char *script = sw_strdup(shared->script);

            holds = run(0, script, shared, &output);
            snprintf(name, sizeof(name), "replaying its lines gives the same state %s %s",
                     shared->invariant, shared->detail);
            print_result(range, holds && shared->digest == digest, name);
            free(script);
        }
    }
    sw_buf_free(&output);
}

/* Prints how often each invariant applied, and how many review items of each kind were checked.
 * Fails a count of zero, if the range is long. */
static void check_counts(const struct range *range)
{
    SW_ASSERT(sw_review_kind_at(REVIEW_KINDS_MAX) == NULL);
    note("%9s  invariant", "applied");
    for (size_t i = 0; i < INVARIANTS || sw_review_kind_at(i - INVARIANTS) != NULL; i++) {
        char name[200];

        snprintf(name, sizeof(name), "%s%s", i < INVARIANTS ? "" : "review items of the kind ",
                 i < INVARIANTS ? invariant_names[i] : sw_review_kind_at(i - INVARIANTS)->name);
        note("%9" PRIu64 "  %s", (uint64_t)range->applied[i], name);
        /* Two kinds arise only in a county that lacks officers, and no table is emptied. */
        if (range->last + 1 >= range->first + ENOUGH_SEEDS &&
            strstr(name, "kind truncation") == NULL && strstr(name, "unowned_case") == NULL &&
            strstr(name, "no_approver") == NULL)
            ok_named(range->applied[i] > 0, name);
    }
}

static void run_seeds(uint64_t first, uint64_t last, const char *program)
{
    struct range *range = shared_memory(sizeof(*range));
    int jobs = getenv("JOBS") == NULL ? 1 : atoi(getenv("JOBS"));
    uint64_t exempted[EXEMPTIONS];
    bool is_complete = true;
    int status;

    range->next = range->first = first;
    range->last = last;
    range->skips_shortening = getenv("SHORTEN") != NULL && strcmp(getenv("SHORTEN"), "0") == 0;
    for (int i = 0; i < jobs; i++) {
        if (fork() == 0) {
            work(range, program);
            exit(0);
        }
    }
    while (wait(&status) > 0)
        is_complete &= status == 0;
    tap_count = range->checks;
    tap_failures = range->failures;
    ok_named(is_complete && range->next > last, "every seed was run");
    ok_named(has_attempt_at_every_command(), "the dishonest actor tries every command");
    ok_named(has_sequence_for_every_fault(), "every known fault has a saved sequence");
    check_counts(range);
    for (size_t i = 0; i < EXEMPTIONS; i++)
        exempted[i] = range->exempted[i];
    report_exemptions(exempted, true);
}

/* Appends a saved sequence to `script`, with the text of FILE in place of each line `include FILE`.
 * Prints the reason and returns false if a file cannot be read. */
static bool read_sequence(const char *path, struct sw_buf *script)
{
    struct sw_buf text = {0};
    struct sw_err err;
    bool is_read = sw_file_read(path, SCRIPT_MAX, &text, &err) == SW_OK;
    struct sw_str rest = sw_buf_view(&text);
    struct sw_str line;

    if (!is_read)
        note("%s", err.text);
    while (is_read && rest.n > 0 && sw_str_split(&rest, '\n', &line)) {
        if (sw_str_drop_front(&line, "include ")) {
            char *included = sw_str_dup(line);

            is_read = read_sequence(included, script);
            free(included);
        } else {
            sw_buf_printf(script, "%.*s\n", SW_STR_ARG(line));
        }
    }
    sw_buf_free(&text);
    return is_read;
}

static void replay(const char *path, struct result *shared)
{
    struct sw_buf script = {0};
    struct sw_buf output = {0};

    if (!ok_named(read_sequence(path, &script) && script.n > 0 &&
                      strstr(script.p, FIRST_STEP "\n") != NULL,
                  "the file has steps"))
        return;
    if (ok_named(run(0, script.p, shared, &output), path))
        check_faults_occur(shared->exempted, path);
    else
        note("%s: %s", shared->invariant, shared->detail);
    print_as_notes(output.n > 0 ? output.p : "");
    report_exemptions(shared->exempted, false);
    sw_buf_free(&script);
    sw_buf_free(&output);
}

static uint64_t number_from(const char *variable, uint64_t otherwise)
{
    const char *given = getenv(variable);

    return given == nullptr ? otherwise : strtoull(given, nullptr, 10);
}

int main(int argc, char **argv)
{
    const uint64_t first = number_from("FIRST_SEED", 1);
    struct result *shared = shared_memory(sizeof(*shared));

    sw_i18n_init();
    sw_operations_use(sw_all_operations);
    plan_restarts(1);
    if (argc == 3 && strcmp(argv[1], "--print") == 0) {
        struct sw_buf output = {0};

        run_seed(strtoull(argv[2], NULL, 10), shared, &output);
        fputs(shared->script, stdout);
        sw_buf_free(&output);
        return 0;
    }
    if (argc == 2)
        replay(argv[1], shared);
    else if (argc == 3)
        run_seeds(strtoull(argv[1], NULL, 10), strtoull(argv[2], NULL, 10), argv[0]);
    else
        run_seeds(first, first + number_from("SEEDS", 10) - 1, argv[0]);
    return done_testing();
}
