/* service_subprocess.c - tests the watcher of child processes. Every case ends by checking the
 * number of callbacks, and that no child, descriptor or libev watcher is left. */
#include "../lib/tap.h"
#include "base/os/file.h"
#include "service/subprocess/subprocess.h"
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <shouwang/base/mem.h>
#include <signal.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

enum { PIECE = 100000, PIECES = 80, EXIT_CODE = 7 };

static struct ev_loop *loop;

/* The state of the current case. */
static struct {
    struct sw_subprocess *s; /* on the heap, so that a use after free() is found */
    int descriptors;         /* how many were open before */
    int done, refills;       /* the numbers of calls */
    size_t taken;            /* bytes that were removed from the output */
    bool is_garbled;
} t;

static int count_descriptors(void)
{
    DIR *folder = opendir("/proc/self/fd");
    int n = 0;

    SW_ASSERT(folder != NULL);
    while (readdir(folder) != NULL)
        n++;
    closedir(folder);
    return n;
}

static bool has_child(void)
{
    return waitid(P_ALL, 0, &(siginfo_t){0}, WEXITED | WNOHANG | WNOWAIT) == 0;
}

/* Blocks until the child has ended, but leaves it to be reaped. */
static void wait_for_exit(void)
{
    while (waitid(P_ALL, 0, &(siginfo_t){0}, WEXITED | WNOWAIT) != 0)
        SW_ASSERT(errno == EINTR);
}

static void count_done(void *ctx)
{
    (void)ctx;
    t.done++;
}

static void discard(void *ctx)
{
    (void)ctx;
    sw_subprocess_stop(t.s);
    free(t.s);
    t.s = NULL;
}

static void begin(const char *name, struct sw_subprocess settings)
{
    note("%s", name);
    memset(&t, 0, sizeof(t));
    t.descriptors = count_descriptors();
    t.s = sw_malloc(sizeof(*t.s));
    *t.s = settings;
    t.s->loop = loop;
    if (t.s->done == NULL)
        t.s->done = count_done;
}

static void start(struct sw_process process)
{
    SW_ASSERT(sw_subprocess_start(t.s, process));
}

static struct sw_process shell(const char *script)
{
    static const char *argv[] = {"sh", "-c", NULL, NULL};

    argv[2] = script;
    return (struct sw_process){.argv = argv};
}

/* Runs the loop until it has no watcher left, and has reaped every child. */
static void run(void)
{
    ev_run(loop, 0);
    while (has_child()) {
        wait_for_exit();
        ev_run(loop, EVRUN_NOWAIT);
    }
}

static void end(int callbacks)
{
    run();
    is_int_named(t.done, callbacks, "the calls of done()");
    is_int_named(count_descriptors(), t.descriptors, "no descriptor is left");
    if (t.s != NULL)
        discard(NULL);
}

/* ---- children ----------------------------------------------------------------------------- */

static int greet(void *ctx)
{
    (void)ctx;
    return sw_file_write_all(STDOUT_FILENO, "hello", 5, NULL) == SW_OK ? EXIT_CODE : 1;
}

static int greet_and_hang(void *ctx)
{
    greet(ctx);
    pause();
    return 1;
}

/* Closes its output, and then waits for a signal. */
static int greet_and_close(void *ctx)
{
    greet(ctx);
    close(STDOUT_FILENO);
    pause();
    return 1;
}

/* Starts a child that exits at once, and returns a descriptor that keeps its output open. */
static int start_and_hold_output(void)
{
    char path[64];
    int held;

    start((struct sw_process){.run = greet});
    snprintf(path, sizeof(path), "/proc/self/fd/%d", t.s->reader.fd);
    held = open(path, O_WRONLY | O_CLOEXEC);
    SW_ASSERT(held >= 0);
    wait_for_exit();
    return held;
}

/* ---- output and exit ---------------------------------------------------------------------- */

static void expect_no_child(void *ctx)
{
    ok_named(!has_child() && !sw_subprocess_is_running(t.s), "done() finds the child reaped");
    count_done(ctx);
}

static void test_output_ends_first(void)
{
    begin("the output ends before the child", (struct sw_subprocess){.done = expect_no_child});
    start((struct sw_process){.run = greet_and_close});
    while (ev_is_active(&t.s->reader))
        ev_run(loop, EVRUN_ONCE);
    ok(t.done == 0 && sw_subprocess_is_running(t.s));
    kill(t.s->reaper.pid, SIGTERM);
    run();
    is_str(sw_buf_view(&t.s->output), "hello");
    is_int(sw_subprocess_exit_code(t.s), -SIGTERM);
    end(1);
}

static void test_child_ends_first(void)
{
    int held;

    begin("the child ends before its output", (struct sw_subprocess){.done = expect_no_child});
    held = start_and_hold_output();
    while (ev_is_active(&t.s->reaper))
        ev_run(loop, EVRUN_ONCE);
    ok(t.done == 0 && sw_subprocess_is_running(t.s));
    is_int(write(held, " again", 6), 6);
    close(held);
    run();
    is_str(sw_buf_view(&t.s->output), "hello again");
    is_int(sw_subprocess_exit_code(t.s), EXIT_CODE);
    end(1);
}

static void test_output_to_file(void)
{
    char text[8] = "";
    int file;

    begin("the output goes to a file", (struct sw_subprocess){.seconds = 2 * TAP_PATIENCE});
    file = memfd_create("output", MFD_CLOEXEC);
    start((struct sw_process){.run = greet, .out = file});
    run();
    ok(pread(file, text, sizeof(text) - 1, 0) == 5 && t.s->output.n == 0);
    is_str(sw_str(text), "hello");
    close(file);
    end(1);
}

static void test_crash(void)
{
    begin("the child crashes", (struct sw_subprocess){0});
    start(shell("ulimit -c 0; printf half; kill -SEGV $$"));
    run();
    is_str(sw_buf_view(&t.s->output), "half");
    is_int(sw_subprocess_exit_code(t.s), -SIGSEGV);
    end(1);
}

/* ---- input -------------------------------------------------------------------------------- */

static char byte_at(size_t offset)
{
    return (char)(offset % 251);
}

static void put_piece(void *ctx)
{
    const size_t first = (size_t)t.refills++ * PIECE;

    (void)ctx;
    for (size_t i = 0; i < PIECE && t.refills <= PIECES; i++)
        sw_buf_char(&t.s->input, byte_at(first + i));
}

static void take_output(void *ctx)
{
    (void)ctx;
    for (size_t i = 0; i < t.s->output.n; i++)
        t.is_garbled |= t.s->output.p[i] != byte_at(t.taken++);
    sw_buf_clear(&t.s->output);
}

static void test_much_data(bool is_streamed)
{
    begin(
        is_streamed ? "much data is streamed" : "much data is collected",
        (struct sw_subprocess){.refill = put_piece, .received = is_streamed ? take_output : NULL});
    put_piece(NULL);
    start((struct sw_process){.argv = SW_ARGV("cat")});
    run();
    is_int(t.s->output.n, is_streamed ? 0 : PIECES * PIECE);
    take_output(NULL);
    ok(t.taken == PIECES * PIECE && !t.is_garbled && t.s->status == 0);
    end(1);
}

static void test_unread_input(void)
{
    begin("the child does not read its input", (struct sw_subprocess){.refill = put_piece});
    start((struct sw_process){.run = greet_and_hang});
    while (t.s->output.n == 0)
        ev_run(loop, EVRUN_ONCE);
    for (int i = 0; i < 4 * PIECES; i++)
        ev_run(loop, EVRUN_NOWAIT);
    ok_named(t.refills > 0 && t.refills < PIECES / 4, "a full pipe holds the input back");
    sw_subprocess_kill(t.s);
    run();
    is_int(sw_subprocess_exit_code(t.s), -SIGKILL);
    end(1);
}

/* ---- the deadline ------------------------------------------------------------------------- */

static void test_deadline(void)
{
    int held;

    begin("the child hangs", (struct sw_subprocess){.seconds = 0.01, .done = expect_no_child});
    start((struct sw_process){.run = greet_and_hang});
    run();
    is_int(sw_subprocess_exit_code(t.s), -SIGALRM);
    end(1);

    begin("the output never ends", (struct sw_subprocess){.seconds = 0.01});
    held = start_and_hold_output();
    run();
    is_int(sw_subprocess_exit_code(t.s), -SIGALRM);
    close(held);
    end(1);
}

static void test_renewal(void)
{
    begin("the deadline is renewed", (struct sw_subprocess){.seconds = TAP_PATIENCE});
    start((struct sw_process){.run = greet_and_hang});
    while (ev_timer_remaining(loop, &t.s->deadline) > TAP_PATIENCE - 0.01)
        ev_run(loop, EVRUN_NOWAIT);
    sw_subprocess_renew(t.s);
    ok(ev_timer_remaining(loop, &t.s->deadline) > TAP_PATIENCE - 0.001);
    sw_subprocess_kill(t.s);
    run();
    sw_subprocess_renew(t.s); /* too late: this must not start the timer again */
    end(1);
}

/* ---- stopping ----------------------------------------------------------------------------- */

static void test_stop(void)
{
    const struct sw_subprocess all = {.seconds = 2 * TAP_PATIENCE, .refill = put_piece};

    begin("a running child is stopped", all);
    start((struct sw_process){.run = greet_and_hang});
    sw_subprocess_stop(t.s);
    ok(!sw_subprocess_is_running(t.s));
    end(0);

    begin("a child is stopped and awaited", all);
    start((struct sw_process){.run = greet_and_hang});
    sw_subprocess_stop_and_wait(t.s);
    ok(!has_child());
    end(0);

    begin("an idle watcher is stopped", all);
    sw_subprocess_kill(t.s);
    sw_subprocess_stop_and_wait(t.s);
    end(0);
}

static void discard_first(struct ev_loop *l, ev_child *w, int events)
{
    (void)events;
    ev_child_stop(l, w);
    ok(ev_is_pending(&t.s->reaper));
    discard(NULL);
}

static void test_stop_after_reaping(void)
{
    ev_child any; /* libev calls a watcher of all children before that of one child */

    begin("the watcher is freed between the reaping and its callback", (struct sw_subprocess){0});
    ev_child_init(&any, discard_first, 0, 0);
    ev_child_start(loop, &any);
    start((struct sw_process){.run = greet});
    end(0);
}

static void count_and_discard(void *ctx)
{
    count_done(ctx);
    discard(ctx);
}

static void start_again(void *ctx)
{
    is_str(sw_buf_view(&t.s->output), "hello");
    count_done(ctx);
    if (t.done == 1)
        start((struct sw_process){.run = greet});
}

static void test_calls_from_callbacks(void)
{
    begin("done() frees the watcher", (struct sw_subprocess){.done = count_and_discard});
    start((struct sw_process){.run = greet});
    end(1);

    begin("received() frees the watcher", (struct sw_subprocess){.received = discard});
    start((struct sw_process){.run = greet_and_hang});
    end(0);

    begin("refill() frees the watcher", (struct sw_subprocess){.refill = discard});
    start((struct sw_process){.run = greet_and_hang});
    end(0);

    begin("done() starts the next child", (struct sw_subprocess){.done = start_again});
    start((struct sw_process){.run = greet});
    end(2);
}

/* ---- failing to start --------------------------------------------------------------------- */

/* The limit allows no pipe, or only one of the two. */
static void test_too_few_descriptors(int spare)
{
    const int lowest = dup(STDOUT_FILENO);
    struct rlimit before;

    close(lowest);
    begin("descriptors have run out", (struct sw_subprocess){.refill = put_piece});
    getrlimit(RLIMIT_NOFILE, &before);
    setrlimit(RLIMIT_NOFILE, &(struct rlimit){(rlim_t)(lowest + spare), before.rlim_max});
    ok(!sw_subprocess_start(t.s, (struct sw_process){.run = greet}) && errno == EMFILE);
    setrlimit(RLIMIT_NOFILE, &before);
    end(0);
}

/* Under Valgrind, posix_spawn() cannot report the failure, and the child exits with 127. */
static void test_missing_program(void)
{
    bool is_started;

    begin("the program is missing", (struct sw_subprocess){.refill = put_piece});
    is_started = sw_subprocess_start(t.s, (struct sw_process){.argv = SW_ARGV("/nonexistent")});
    if (is_started)
        run();
    ok(is_started ? sw_subprocess_exit_code(t.s) == 127 : errno == ENOENT);
    end(is_started ? 1 : 0);
}

int main(void)
{
    alarm(TAP_PATIENCE); /* a child or a watcher that is left keeps run() from returning */
    signal(SIGPIPE, SIG_IGN);
    loop = ev_default_loop(EVFLAG_AUTO);
    test_output_ends_first();
    test_child_ends_first();
    test_output_to_file();
    test_crash();
    test_much_data(true);
    test_much_data(false);
    test_unread_input();
    test_deadline();
    test_renewal();
    test_stop();
    test_stop_after_reaping();
    test_calls_from_callbacks();
    test_too_few_descriptors(0);
    test_too_few_descriptors(2);
    test_missing_program();
    ev_loop_destroy(loop);
    return done_testing();
}
