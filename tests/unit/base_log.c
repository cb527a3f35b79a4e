/* base_log.c - tests the log lines on stderr, in logfmt and in the journal's format. */
#include "../lib/tap.h"
#include "base/os/file.h"
#include "base/os/log.h"
#include <shouwang/base/diag.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

static char path[] = "/tmp/shouwang-log-XXXXXX";

/* Redirects stderr to a file. */
static void begin(void)
{
    int fd = mkstemp(path);

    if (fd < 0 || dup2(fd, STDERR_FILENO) < 0)
        abort();
    close(fd);
}

/* Returns the output since the last call, without the timestamp's digits. */
static struct sw_str said(void)
{
    static struct sw_buf text;
    struct sw_err err;

    fflush(stderr);
    sw_buf_clear(&text);
    if (sw_file_read(path, SIZE_MAX, &text, &err) != SW_OK || ftruncate(STDERR_FILENO, 0) != 0 ||
        lseek(STDERR_FILENO, 0, SEEK_SET) != 0)
        abort();
    return sw_buf_view(&text);
}

static struct sw_str behind_time(void)
{
    struct sw_str line = said();

    ok(sw_str_starts(line, SW_STR("ts=20")));
    return sw_str_sub(line, strcspn(line.p, " ") + 1, line.n);
}

static void test_values(void)
{
    sw_log(SW_LOG_WARN, "test", "plain", NULL);
    is_str(behind_time(), "level=warn component=test msg=\"plain\"\n");
    sw_log(SW_LOG_INFO, "test", "pairs", "n=%d name=%s", 7, "x");
    is_str(behind_time(), "level=info component=test msg=\"pairs\" n=7 name=x\n");
    sw_log(SW_LOG_ERROR, "test", "quotes", "gateway=%s detail=\"%s\"", "sms",
           "bad \"id\" level=info\nts=1 C:\\x\"");
    is_str(behind_time(), "level=error component=test msg=\"quotes\" gateway=sms "
                          "detail=\"bad \\\"id\\\" level=info ts=1 C:\\\\x\\\"\"\n");
    sw_log(SW_LOG_ERROR, "test", "empty", "detail=\"%s\"", "");
    is_str(behind_time(), "level=error component=test msg=\"empty\" detail=\"\"\n");
    sw_log(SW_LOG_DEBUG, "test", "not asked for", NULL);
    is_str(said(), "");
}

/* Replaces the C library's function, so that the test decides when a minute is over. */
static time_t seconds = 1800000000;

int clock_gettime(clockid_t clock, struct timespec *ts)
{
    (void)clock;
    *ts = (struct timespec){.tv_sec = seconds};
    return 0;
}

static int count_lines(void)
{
    struct sw_str text = said();
    int n = 0;

    for (size_t i = 0; i < text.n; i++)
        n += text.p[i] == '\n';
    return n;
}

static void test_limit(void)
{
    static const char messages[][2] = {"a", "b", "c"}; /* neighbours in memory */

    for (int i = 0; i < 30; i++)
        sw_log(SW_LOG_INFO, "test", messages[i < 26 ? i % 2 : 2], NULL);
    sw_log_left_out(false);
    is_int_named(count_lines(), 10 + 10 + 4, "each message has its own limit");
    seconds += 60;
    sw_log_left_out(false);
    is_int_named(count_lines(), 2, "what was left out is reported after the minute");
    for (int i = 0; i < 13; i++)
        sw_log(SW_LOG_INFO, "test", messages[0], NULL);
    is_int_named(count_lines(), 10, "the next minute begins afresh");
    sw_log_left_out(true);
    is_str(behind_time(), "level=warn component=test msg=\"a\" left_out=3\n");
}

static void name_journal(uintmax_t more)
{
    struct stat st;
    char name[64];

    if (fstat(STDERR_FILENO, &st) != 0)
        abort();
    snprintf(name, sizeof(name), "%ju:%ju", (uintmax_t)st.st_dev, (uintmax_t)st.st_ino + more);
    setenv("JOURNAL_STREAM", name, 1);
}

static void test_journal(void)
{
    static const char *const priorities[] = {"<7>", "<6>", "<4>", "<3>"};
    struct sw_diag diag = {0};

    name_journal(0);
    sw_log_level = SW_LOG_DEBUG;
    for (int level = SW_LOG_DEBUG; level <= SW_LOG_ERROR; level++) {
        sw_log((enum sw_log_level)level, "test", "to the journal", "n=%d", level);
        ok(sw_str_starts(said(), sw_str(priorities[level])));
    }
    sw_log(SW_LOG_ERROR, "test", "without a second time", NULL);
    is_str(said(), "<3>level=error component=test msg=\"without a second time\"\n");
    sw_log_text(SW_LOG_WARN, SW_STR("two\nlines\n"));
    is_str(said(), "<4>two\n<4>lines\n");
    sw_diag_add(&diag, SW_ERROR, (struct sw_place){.file = SW_STR("x.yaml")}, "wrong");
    sw_diag_print(&diag, stderr);
    is_str(said(), "<3>x.yaml: error: wrong\n");
    sw_diag_free(&diag);
}

/* JOURNAL_STREAM was inherited from another process, but stderr is a file or terminal. */
static void test_inherited(void)
{
    name_journal(1);
    sw_log_text(SW_LOG_ERROR, SW_STR("by hand\n"));
    is_str(said(), "by hand\n");
}

int main(void)
{
    unsetenv("JOURNAL_STREAM");
    begin();
    test_values();
    test_limit();
    test_journal();
    test_inherited();
    unlink(path);
    return done_testing();
}
