/* marks.c - the high-water marks file, which prevents case numbers from being reused after a
 * restore.
 *
 * A backup lacks the cases opened after it, whose numbers are already on cadres' phones, and the
 * messages sent after it. A small file beside the database, which is not part of any backup,
 * therefore records how often the database has been opened, the length of its log at the last clean
 * shutdown, the highest case number that may have been used (numbers are reserved a thousand at a
 * time), and the hashes of erased subjects.
 *
 * If the file is ahead of the database, or if the table `meta` says that the database was restored,
 * the engine is notified. Case numbers then continue above the reserved ones, and no message is
 * sent until a person releases the queue.
 *
 * A shared database holds a copy of the file, for the daemons on other machines. */
#include "service_internal.h"
#include <shouwang/base/file.h>
#include <shouwang/base/log.h>
#include <shouwang/engine/erase.h>
#include <stdio.h>

enum { RESERVED = 1000, ELSEWHERE = 10000, BYTES_MAX = 1 << 20 };

struct marks {
    /* id of the database whose progress (openings, log length and case numbers) this record
     * describes */
    char id[33];
    /* all 0 if `db restore` has rebuilt the file from the erasure marks of a backup folder */
    long long epoch, pos, cases;
};

static bool parse_marks(const struct sw_service *p, const struct sw_buf *text, struct marks *m)
{
    return text->n > 0 &&
           sscanf(text->p, "%32s %lld %lld %lld", m->id, &m->epoch, &m->pos, &m->cases) == 4 &&
           strcmp(m->id, p->lease.id) == 0;
}

/* Reads the marks file (the record of used case numbers and erasures, stored beside the database)
 * into `text`, and parses its first line into *m. Returns false if the file is missing or belongs
 * to another database. */
static bool read_marks(const struct sw_service *p, struct marks *m, struct sw_buf *text)
{
    struct sw_err err;

    return p->conf.marks != NULL && sw_file_read(p->conf.marks, BYTES_MAX, text, &err) == SW_OK &&
           parse_marks(p, text, m);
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
        p->reserved = m.cases; /* for sw_service_check_marks() */
        rc = sw_service_erase_again(p, sw_buf_view(&text), err);
    }
    sw_buf_free(&text);
    return rc;
}

/* Rewrites the marks file, recording that case numbers below `cases` may be in use and must not be
 * reused after a restore. This may run on the writer thread, so it must read only state that does
 * not change while the writer is working. */
static void put_marks(const struct sw_service *p, const struct sw_engine *e, int64_t cases)
{
    struct sw_buf text = {0};
    struct sw_err err;

    if (p->conf.marks == NULL)
        return;
    sw_buf_printf(&text, "%s %lld %lld %lld\n", p->lease.id, (long long)p->lease.epoch,
                  (long long)p->marked_pos, (long long)cases);
    put_erased(e, &text);
    if (p->conf.backend->is_shared)
        p->conf.backend->set_marks(p->handle, sw_buf_view(&text));
    if (sw_file_replace(p->conf.marks, sw_buf_view(&text), &err) != SW_OK)
        sw_log(SW_LOG_ERROR, "store", "case numbers are not reserved", "error=\"%s\"", err.text);
    sw_buf_free(&text);
}

void sw_service_reserve(struct sw_service *p, struct batch *b)
{
    int64_t next = sw_engine_next_case(p->engine);

    if (next > p->reserved)
        b->reserves = p->reserved = next + RESERVED;
}

void sw_service_before_commit(void *ctx, void *job)
{
    const struct sw_service *p = ctx;
    const struct batch *b = job;

    if (b->reserves != 0)
        put_marks(p, p->engine, b->reserves);
}

static void log_restore(struct sw_service *p, sw_time at, int64_t first)
{
    char body[80];

    snprintf(body, sizeof(body), "%lld %lld %lld", (long long)at, (long long)p->now,
             (long long)first);
    sw_service_apply_own(p, SW_IN_RESTORED, sw_service_now(p), sw_str(body));
    sw_log(SW_LOG_WARN, "store",
           "a backup was restored; nothing is sent until `shouwang message release`",
           "next_case=%lld", (long long)first);
}

static bool is_ahead(const struct sw_service *p, const struct marks *m)
{
    if (p->conf.backend->is_shared && m->epoch < p->lease.previous_epoch)
        return false; /* another machine has had the county since, and may have restored it */
    return m->epoch > p->lease.previous_epoch || m->pos > p->lease.pos;
}

void sw_service_check_marks(struct sw_service *p)
{
    int64_t next = sw_engine_next_case(p->engine);
    struct marks m = {.epoch = 0};
    struct sw_buf text = {0};
    bool has_marks = read_marks(p, &m, &text);
    sw_time restored = p->lease.restored;

    sw_buf_free(&text);
    if (has_marks && is_ahead(p, &m) && restored <= sw_engine_restored(p->engine).at)
        /* The file beside the database that records its progress shows a later state than the
         * database has, so an older database was copied in by hand. Treat that as a restore from a
         * backup, made now. */
        restored = p->conf.hooks.now(p->conf.hooks.ctx);
    if (p->reserved > (has_marks ? m.cases : 0)) { /* another machine has reserved more */
        m.cases = p->reserved;
        has_marks = true;
    }
    if (p->pos > 0 && restored > sw_engine_restored(p->engine).at) {
        if (!has_marks || m.cases == 0)
            m.cases = (next / ELSEWHERE + 1) * ELSEWHERE;
        next = m.cases > next ? m.cases : next;
        log_restore(p, restored, next);
    }
    p->reserved = (has_marks && m.cases > next ? m.cases : next) + (has_marks ? 0 : RESERVED);
    sw_service_save_marks(p, p->engine, p->pos);
}

void sw_service_save_marks(struct sw_service *p, const struct sw_engine *e, int64_t pos)
{
    p->marked_pos = pos;
    put_marks(p, e, p->reserved);
}

void sw_service_release(struct sw_service *p)
{
    if (!sw_engine_restored(p->engine).holds)
        return;
    sw_service_apply_own(p, SW_IN_RESTORED, sw_service_now(p), SW_STR("release"));
    sw_service_flush_if_sync(p);
}
