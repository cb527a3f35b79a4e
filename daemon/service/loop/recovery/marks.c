/* marks.c - the high-water marks file, which reveals a restore and keeps numbers from being reused.
 *
 * A backup lacks the cases, applications, review items and messages that came after it, whose
 * numbers are already on people's phones. A small file beside the database, which a restore never
 * turns back, therefore records how often the database has been opened, the length of its log at
 * the last clean shutdown, the numbers that may have been used (they are reserved in blocks), and
 * the hashes of erased subjects.
 *
 * A damaged disk can also lose the newest commits, which SQLite takes for an unfinished write. A
 * second file therefore gets the log's length after each commit, before anything is acknowledged or
 * sent. It is not synced, so it costs no time, and after a power cut it may be half a minute old.
 *
 * A third file, which is empty, is replaced whenever the numbers or the erasures change. That
 * starts a backup (systemd/shouwang-backup.path).
 *
 * If either file is ahead of the database, or if the table `meta` says that the database was
 * restored, the engine is notified. Numbers then continue above the reserved ones, and no message
 * is sent until a person releases the queue.
 *
 * A shared database holds a copy of the file, for the daemons on other machines. A fail-over that
 * may have lost commits counts as a restore too. Nobody may be watching then, so messages go on. */
#include "base/os/file.h"
#include "base/os/log.h"
#include "core/engine/erase/erase.h"
#include "service/loop/service_internal.h"
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <unistd.h>

enum { BYTES_MAX = 16 << 20 };

/* How many numbers are reserved at a time. Every input uses up a message number. */
static const int64_t block[SW_SERIES] = {[SW_SERIES_CASE] = 1000,
                                         [SW_SERIES_APPLICATION] = 1000,
                                         [SW_SERIES_REVIEW] = 1000,
                                         [SW_SERIES_MESSAGE] = 1000000};

struct marks {
    /* id of the database whose progress (openings, log length and numbers) this record
     * describes */
    char id[33];
    /* The epoch is 0 if `db restore` took the numbers from a backup, so that later ones may be in
     * use. */
    long long epoch, pos, reserved[SW_SERIES];
};

static int64_t larger(int64_t a, int64_t b)
{
    return a > b ? a : b;
}

static void put_numbers(const struct sw_numbers *numbers, struct sw_buf *text)
{
    for (size_t i = 0; i < SW_SERIES; i++)
        sw_buf_printf(text, " %lld", (long long)numbers->of[i]);
}

static void adopt_reserved(struct sw_service *p, const struct marks *m)
{
    for (size_t i = 0; i < SW_SERIES; i++)
        p->reserved.of[i] = larger(p->reserved.of[i], m->reserved[i]);
}

static bool parse_marks(const struct sw_service *p, const struct sw_buf *text, struct marks *m)
{
    return text->n > 0 &&
           sscanf(text->p, "%32s %lld %lld %lld %lld %lld %lld", m->id, &m->epoch, &m->pos,
                  &m->reserved[0], &m->reserved[1], &m->reserved[2],
                  &m->reserved[3]) == 3 + SW_SERIES &&
           strcmp(m->id, p->lease.id) == 0;
}

/* Reads the marks file (the record of used numbers and erasures, stored beside the database)
 * into `text`, and parses its first line into *m. Returns false if the file is missing or belongs
 * to another database. */
static bool read_marks(const struct sw_service *p, struct marks *m, struct sw_buf *text)
{
    struct sw_err err;

    return p->conf.marks != NULL && sw_file_read(p->conf.marks, BYTES_MAX, text, &err) == SW_OK &&
           parse_marks(p, text, m);
}

static const char *position_path(const struct sw_service *p, char path[PATH_MAX])
{
    snprintf(path, PATH_MAX, "%s-position", p->conf.marks);
    return path;
}

void sw_service_note_committed(const struct sw_service *p)
{
    char path[PATH_MAX];
    char line[128];
    int fd, n;

    if (p->conf.marks == NULL)
        return;
    /* The line has a constant length, so that it can be overwritten in place. */
    n = snprintf(line, sizeof(line), "%s %20lld %20lld\n", p->lease.id, (long long)p->lease.epoch,
                 (long long)p->pos);
    fd = open(position_path(p, path), O_WRONLY | O_CREAT | O_CLOEXEC, 0640);
    if (fd < 0 || write(fd, line, (size_t)n) != n)
        sw_log(SW_LOG_WARN, "store", "the log's length is not noted", "file=%s", path);
    if (fd >= 0)
        close(fd);
}

/* Raises m->pos to the position that the same run of the daemon noted last. */
static void read_position(const struct sw_service *p, struct marks *m)
{
    struct sw_buf text = {0};
    struct marks noted;
    char path[PATH_MAX];

    if (sw_file_read(position_path(p, path), BYTES_MAX, &text, NULL) == SW_OK && text.n > 0 &&
        sscanf(text.p, "%32s %lld %lld", noted.id, &noted.epoch, &noted.pos) == 3 &&
        strcmp(noted.id, m->id) == 0 && noted.epoch == m->epoch)
        m->pos = larger(m->pos, noted.pos);
    sw_buf_free(&text);
}

/* Appends one line per erased subject: its hash and the time. This allows the erasure to be
 * repeated on an older backup without storing the subject's identity. */
static void put_erased(const struct sw_engine *e, struct sw_buf *text)
{
    char letters[SW_MATCH_SIZE];
    uint32_t at = 0;
    uint64_t key;
    sw_time when;

    while (sw_engine_erased(e, &at, &key, &when)) {
        sw_match_id_format(key, letters);
        sw_buf_printf(text, "%s %lld\n", letters, (long long)(when / SW_SECOND));
    }
}

enum sw_code sw_service_check_erased(struct sw_service *p, struct sw_err *err)
{
    struct sw_buf text = {0};
    struct marks m;
    enum sw_code rc = SW_OK;

    if (p->pos > 0 && read_marks(p, &m, &text))
        rc = sw_service_erase_again(p, sw_buf_view(&text), err);
    sw_buf_clear(&text);
    if (rc == SW_OK && p->pos > 0 && p->conf.backend->is_shared)
        rc = p->conf.backend->read_marks(p->handle, &text, err);
    if (rc == SW_OK && parse_marks(p, &text, &m)) {
        adopt_reserved(p, &m); /* for sw_service_check_marks() */
        rc = sw_service_erase_again(p, sw_buf_view(&text), err);
    }
    sw_buf_free(&text);
    return rc;
}

/* Returns the text of a marks file without the epoch and the position, which every start changes.
 */
static struct sw_str numbers_and_erasures(struct sw_str text)
{
    struct sw_str word;

    for (int i = 0; i < 3; i++)
        sw_str_split(&text, ' ', &word);
    return text;
}

/* Replaces the marks file by `text`, and asks for a backup if that holds anything new. */
static enum sw_code replace_marks(const struct sw_service *p, struct sw_str text,
                                  struct sw_err *err)
{
    struct sw_buf old = {0};
    struct marks m;
    char path[PATH_MAX];
    const bool is_new =
        !read_marks(p, &m, &old) ||
        !sw_str_eq(numbers_and_erasures(sw_buf_view(&old)), numbers_and_erasures(text));
    const enum sw_code rc = sw_file_replace(p->conf.marks, text, err);

    sw_buf_free(&old);
    snprintf(path, sizeof(path), "%s-changed", p->conf.marks);
    return rc == SW_OK && is_new ? sw_file_replace(path, SW_STR(""), err) : rc;
}

/* Rewrites the marks file, recording that numbers below `reserved` may be in use and must not be
 * reused after a restore. This may run on the writer thread, so it must read only state that does
 * not change while the writer is working. */
static void put_marks(const struct sw_service *p, const struct sw_engine *e,
                      const struct sw_numbers *reserved)
{
    struct sw_buf text = {0};
    struct sw_err err;

    if (p->conf.marks == NULL)
        return;
    sw_buf_printf(&text, "%s %lld %lld", p->lease.id, (long long)p->lease.epoch,
                  (long long)p->marked_pos);
    put_numbers(reserved, &text);
    sw_buf_char(&text, '\n');
    put_erased(e, &text);
    if (p->conf.backend->is_shared)
        p->conf.backend->set_marks(p->handle, sw_buf_view(&text));
    if (replace_marks(p, sw_buf_view(&text), &err) != SW_OK)
        sw_log(SW_LOG_ERROR, "store", "numbers are not reserved", "error=\"%s\"", err.text);
    sw_buf_free(&text);
}

/* Reserves another block of each series that has used up its last. Returns true if any has. */
static bool reserve(struct sw_service *p)
{
    const struct sw_numbers next = sw_engine_next_numbers(p->engine);
    bool has_changed = false;

    for (size_t i = 0; i < SW_SERIES; i++) {
        if (next.of[i] > p->reserved.of[i]) {
            p->reserved.of[i] = next.of[i] + block[i];
            has_changed = true;
        }
    }
    return has_changed;
}

void sw_service_reserve(struct sw_service *p, struct batch *b)
{
    b->reserves = reserve(p);
    b->reserved = p->reserved;
}

void sw_service_before_commit(void *ctx, void *job)
{
    const struct sw_service *p = ctx;
    const struct batch *b = job;

    if (b->reserves)
        put_marks(p, p->engine, &b->reserved);
}

/* Returns the numbers with which a county continues that was restored at the time `at`.
 *
 * If the marks were lost with the machine, or `are_old` because they come from a backup, five to
 * fifteen blocks are skipped, up to a round number. Messages also skip one number for each
 * millisecond since 2026, since no log grows that fast. */
static struct sw_numbers first_numbers(const struct sw_service *p, sw_time at, bool are_old)
{
    const sw_time new_year_2026 = INT64_C(1767225600) * SW_SECOND;
    struct sw_numbers next = sw_engine_next_numbers(p->engine);

    for (size_t i = 0; i < SW_SERIES; i++) {
        const int64_t round = 10 * block[i];

        next.of[i] = larger(next.of[i], p->reserved.of[i]);
        if (are_old || p->reserved.of[i] == 0)
            next.of[i] = ((next.of[i] + round / 2) / round + 1) * round;
    }
    next.of[SW_SERIES_MESSAGE] = larger(next.of[SW_SERIES_MESSAGE], (at - new_year_2026) / 1000);
    return next;
}

/* Logs the restore at the backup's time, so that it precedes the timers that have fallen due since
 * then. */
static void log_restore(struct sw_service *p, sw_time at, bool are_marks_old)
{
    const struct sw_numbers first = first_numbers(p, at, are_marks_old);
    struct sw_buf body = {0};
    sw_time leap;

    sw_buf_printf(&body, "%lld %lld", (long long)at, (long long)p->loaded_until);
    put_numbers(&first, &body);
    sw_service_apply_own(p, SW_IN_RESTORED, p->now, sw_buf_view(&body));
    if (p->boot.is_known) /* the uptime vouches for the date, however old the backup is */
        p->now = larger(p->now, sw_service_checked_time(p, &leap));
    sw_buf_free(&body);
}

static void resume_after_restore(struct sw_service *p, sw_time at, bool are_marks_old)
{
    log_restore(p, at, are_marks_old);
    sw_log(SW_LOG_WARN, "store",
           "a backup was restored; nothing is sent until `shouwang message release`",
           "next_case=%lld", (long long)sw_engine_next_case(p->engine));
}

/* The lost commits may have reserved more numbers than this machine knows of. */
static void resume_after_fail_over(struct sw_service *p, sw_time at)
{
    const bool was_held = sw_engine_restored(p->engine).holds;

    log_restore(p, at, true);
    if (!was_held)
        sw_service_release(p);
    sw_log(SW_LOG_ERROR, "store",
           "a fail-over may have lost commits, so it counts as a restore; see `shouwang status`",
           "next_case=%lld", (long long)sw_engine_next_case(p->engine));
}

static bool is_ahead(const struct sw_service *p, const struct marks *m)
{
    if (p->conf.backend->is_shared && m->epoch < p->lease.previous_epoch)
        return false; /* another machine has had the county since, and may have restored it */
    return m->epoch > p->lease.previous_epoch || m->pos > p->lease.pos;
}

void sw_service_check_marks(struct sw_service *p)
{
    const sw_time known = sw_engine_restored(p->engine).at;
    const sw_time now = larger(p->conf.hooks.now(p->conf.hooks.ctx), known + 1);
    struct marks m = {.epoch = 0};
    struct sw_buf text = {0};
    const bool has_marks = read_marks(p, &m, &text);
    bool is_older;

    sw_buf_free(&text);
    if (has_marks) {
        adopt_reserved(p, &m);
        read_position(p, &m);
    }
    is_older = p->has_seen_more || (has_marks && is_ahead(p, &m));
    if (p->pos == 0) {
        /* A new county has nothing to continue. */
    } else if (p->lease.restored > known) {
        resume_after_restore(p, p->lease.restored, has_marks && m.epoch == 0);
    } else if (p->lease.may_lack_commits || (p->lease.is_promoted && is_older)) {
        resume_after_fail_over(p, now);
    } else if (is_older) {
        sw_log(SW_LOG_ERROR, "store",
               "the database is older than what was acknowledged; unless a copy was put back, "
               "check the disk",
               "inputs=%lld acknowledged=%lld", (long long)p->lease.pos, m.pos);
        resume_after_restore(p, now, p->has_seen_more || m.epoch == 0);
    }
    reserve(p);
    sw_service_save_marks(p, p->engine, p->pos);
}

void sw_service_save_marks(struct sw_service *p, const struct sw_engine *e, int64_t pos)
{
    p->marked_pos = pos;
    put_marks(p, e, &p->reserved);
}

void sw_service_release(struct sw_service *p)
{
    if (!sw_engine_restored(p->engine).holds)
        return;
    sw_service_apply_own(p, SW_IN_RESTORED, sw_service_now(p), SW_STR("release"));
    sw_service_flush_if_sync(p);
}
