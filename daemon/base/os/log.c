/* log.c - writes logfmt lines to stderr, with rate limiting.
 *
 * Each (component, msg) pair is logged at most BURST times a minute, so that a failing disk cannot
 * fill the journal. The number of lines that were left out is logged when the minute is over. */
#include "base/os/log.h"
#include "base/os/clock.h"
#include "base/text/utf8.h"
#include <pthread.h>
#include <shouwang/base/buf.h>
#include <shouwang/base/date.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>

enum { BURST = 10, REMEMBERED = 64 };

enum sw_log_level sw_log_level = SW_LOG_INFO;

static const char *const level_names[] = {"debug", "info", "warn", "error"};

/* `lock` protects the rate-limit table, because the writer thread logs too. */
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static struct repeat {
    const char *component, *msg;
    unsigned int count;
} repeats[REMEMBERED]; /* the pairs of `minute`; any beyond the table share its last entry */
static int64_t minute;

/* Checks whether stderr is the systemd journal, by comparing its device and inode with
 * $JOURNAL_STREAM. The variable alone is not enough, since redirected children inherit it. */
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
    /* the journal's priority prefixes for debug, info, warning and error; see sd-daemon(3) */
    static const char *const priorities[] = {"<7>", "<6>", "<4>", "<3>"};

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

/* Overwrites the middle of every number that may be a phone or identity number. A gateway's error
 * text or a file's name can have one. */
static void mask_numbers(struct sw_buf *text)
{
    for (size_t at = 0, n; at < text->n; at += n + 1) {
        n = strspn(text->p + at, "0123456789");
        if ((n >= 15 && n <= 20) || (n == 11 && text->p[at] == '1') ||
            (n == 13 && strncmp(text->p + at, "861", 3) == 0))
            memset(text->p + at + 3, '*', n - (n < 15 ? 7 : 3));
    }
}

static void put_pairs(struct sw_buf *line, const char *pairs, va_list ap) SW_PRINTF(2, 0);

/* Appends the formatted key=value pairs. Replaces control characters with spaces and escapes the
 * quoted value, so that a value cannot forge a log line or end its quotes early. */
static void put_pairs(struct sw_buf *line, const char *pairs, va_list ap)
{
    struct sw_buf text = {0};
    const char *quoted;

    if (pairs == NULL)
        return;
    sw_buf_vprintf(&text, pairs, ap);
    sw_utf8_repair(text.p, text.n);
    mask_numbers(&text);
    quoted = strchr(pairs, '"') == NULL ? NULL : strstr(text.p, "=\"");
    sw_buf_char(line, ' ');
    for (const char *p = text.p; p < SW_ARRAY_END(text.p, text.n); p++) {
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

/* Checks whether the limit allows another line with this `component` and `msg`, and counts it. */
static bool admit(const char *component, const char *msg)
{
    struct repeat *r = repeats;

    while (r < &repeats[REMEMBERED - 1] && r->count > 0 &&
           (r->component != component || r->msg != msg))
        r++;
    *r = (struct repeat){component, msg, r->count + 1};
    return r->count <= BURST;
}

void sw_log_left_out(bool is_last)
{
    const sw_time at = sw_realtime();
    struct sw_buf lines = {0};

    pthread_mutex_lock(&lock);
    if (is_last || minute != at / (60 * SW_SECOND)) {
        for (const struct repeat *r = repeats; r < &repeats[REMEMBERED]; r++) {
            if (r->count <= BURST)
                continue;
            begin_line(&lines, at, SW_LOG_WARN, r->component, r->msg);
            sw_buf_printf(&lines, " left_out=%u\n", r->count - BURST);
        }
        memset(repeats, 0, sizeof(repeats));
        minute = at / (60 * SW_SECOND);
    }
    if (lines.n > 0)
        fwrite(lines.p, 1, lines.n, stderr);
    pthread_mutex_unlock(&lock);
    sw_buf_free(&lines);
}

static void write_line(enum sw_log_level level, const char *component, const char *msg,
                       const char *pairs, va_list ap) SW_PRINTF(4, 0);

static void write_line(enum sw_log_level level, const char *component, const char *msg,
                       const char *pairs, va_list ap)
{
    struct sw_buf line = {0};

    begin_line(&line, sw_realtime(), level, component, msg);
    put_pairs(&line, pairs, ap);
    sw_buf_char(&line, '\n');
    fwrite(line.p, 1, line.n, stderr);
    sw_buf_free(&line);
}

void sw_log(enum sw_log_level level, const char *component, const char *msg, const char *pairs, ...)
{
    va_list ap;

    if (level < sw_log_level)
        return;
    sw_log_left_out(false);
    va_start(ap, pairs);
    pthread_mutex_lock(&lock);
    if (admit(component, msg))
        write_line(level, component, msg, pairs, ap);
    pthread_mutex_unlock(&lock);
    va_end(ap);
}

void sw_log_unlimited(enum sw_log_level level, const char *component, const char *msg,
                      const char *pairs, ...)
{
    va_list ap;

    if (level < sw_log_level)
        return;
    va_start(ap, pairs);
    write_line(level, component, msg, pairs, ap);
    va_end(ap);
}
