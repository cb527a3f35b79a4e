/* log.c - one logfmt line per event on stderr.
 *
 * Repeats of one (component, msg) beyond BURST a minute are counted and told once the minute is
 * over, so that a failing disk cannot fill the journal. */
#include <pthread.h>
#include <shouwang/base/buf.h>
#include <shouwang/base/clock.h>
#include <shouwang/base/date.h>
#include <shouwang/base/log.h>
#include <shouwang/base/utf8.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>

enum { BURST = 10, REMEMBERED = 64 };

enum sw_log_level sw_log_level = SW_LOG_INFO;

static const char *const level_names[] = {"debug", "info", "warn", "error"};

/* Guarded by `lock`: the writer thread logs too. */
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static struct repeat {
    const char *component, *msg;
    int64_t minute;
    unsigned int count;
} repeats[REMEMBERED];

/* stderr is the journal when JOURNAL_STREAM names its device and inode: the variable is inherited
 * by those whose stderr is a file or a terminal, too. */
static bool is_journal(void)
{
    const char *stream = getenv("JOURNAL_STREAM");
    char name[64];
    struct stat st;

    if (stream == NULL || fstat(fileno(stderr), &st) != 0)
        return false;
    snprintf(name, sizeof(name), "%ju:%ju", (uintmax_t)st.st_dev, (uintmax_t)st.st_ino);
    return strcmp(stream, name) == 0;
}

const char *sw_log_priority(enum sw_log_level level)
{
    static const char *const priorities[] = {"<7>", "<6>", "<4>", "<3>"}; /* sd-daemon(3) */

    return is_journal() ? priorities[level] : "";
}

void sw_log_text(enum sw_log_level level, struct sw_str text)
{
    const char *priority = sw_log_priority(level);
    struct sw_buf out = {0};
    struct sw_str line;

    while (text.n > 0 && sw_str_split(&text, '\n', &line))
        sw_buf_printf(&out, "%s%.*s\n", priority, SW_STR_ARG(line));
    if (out.n > 0)
        fwrite(out.p, 1, out.n, stderr);
    sw_buf_free(&out);
}

static void put_pairs(struct sw_buf *line, const char *pairs, va_list ap) SW_PRINTF(2, 0);

/* A value must not begin a line of its own, nor end before its quote. */
static void put_pairs(struct sw_buf *line, const char *pairs, va_list ap)
{
    struct sw_buf text = {0};
    const char *quoted;

    if (pairs == NULL)
        return;
    sw_buf_vprintf(&text, pairs, ap);
    sw_utf8_repair(text.p, text.n);
    quoted = strchr(pairs, '"') == NULL ? NULL : strstr(text.p, "=\"");
    sw_buf_char(line, ' ');
    for (const char *p = text.p; p < text.p + text.n; p++) {
        bool is_inside = quoted != NULL && p > quoted + 1 && p < text.p + text.n - 1;

        if (is_inside && (*p == '"' || *p == '\\'))
            sw_buf_char(line, '\\');
        sw_buf_char(line, (unsigned char)*p < 0x20 ? ' ' : *p);
    }
    sw_buf_free(&text);
}

static void begin_line(struct sw_buf *line, sw_time at, enum sw_log_level level,
                       const char *component, const char *msg)
{
    const char *priority = sw_log_priority(level);
    char ts[SW_RFC3339_SIZE];

    sw_rfc3339_format(at - at % 1000, 0, ts);
    if (priority[0] != '\0')
        sw_buf_cstr(line, priority);
    else
        sw_buf_printf(line, "ts=%s ", ts);
    sw_buf_printf(line, "level=%s component=%s msg=\"%s\"", level_names[level], component, msg);
}

/* True when this line is to be written; tells of the lines left out in the minute before. */
static bool admit(const char *component, const char *msg, sw_time at, struct sw_buf *line)
{
    struct repeat *r = &repeats[((uintptr_t)component * 31 + (uintptr_t)msg) / 8 % REMEMBERED];
    int64_t minute = at / (60 * SW_SECOND);

    if (r->component != component || r->msg != msg || r->minute != minute) {
        if (r->msg != NULL && r->count > BURST) {
            begin_line(line, at, SW_LOG_WARN, r->component, r->msg);
            sw_buf_printf(line, " left_out=%u\n", r->count - BURST);
        }
        *r = (struct repeat){component, msg, minute, 0};
    }
    return ++r->count <= BURST;
}

void sw_log(enum sw_log_level level, const char *component, const char *msg, const char *pairs, ...)
{
    struct sw_buf line = {0};
    sw_time at = sw_realtime();
    va_list ap;

    if (level < sw_log_level)
        return;
    pthread_mutex_lock(&lock);
    if (admit(component, msg, at, &line)) {
        begin_line(&line, at, level, component, msg);
        va_start(ap, pairs);
        put_pairs(&line, pairs, ap);
        va_end(ap);
        sw_buf_char(&line, '\n');
    }
    if (line.n > 0)
        fwrite(line.p, 1, line.n, stderr);
    pthread_mutex_unlock(&lock);
    sw_buf_free(&line);
}
