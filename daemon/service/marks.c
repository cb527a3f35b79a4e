/* marks.c - numbers that were given once are not given again, whatever database is put in
 * place.
 *
 * A backup does not know what came after it: the cases that were opened since, whose numbers stand
 * in cadres' phones, and the messages that went out. So a small file beside the database, which no
 * backup has, keeps how often that database was opened, how long its log was when it was last ended
 * in good order, how far case numbers may have gone (they are reserved by the thousand), and who
 * was erased on request. Where the file is ahead, or whoever restored it says so in `meta`, the
 * engine is told: numbers go on behind what may have been given, and nothing is sent until somebody
 * releases it. */
#include "service_internal.h"
#include <shouwang/base/file.h>
#include <shouwang/base/i18n.h>
#include <shouwang/base/log.h>
#include <shouwang/base/mem.h>
#include <shouwang/engine/erase.h>
#include <stdio.h>

enum { RESERVED = 1000, ELSEWHERE = 10000, BYTES_MAX = 1 << 20 };

struct marks {
    char id[33]; /* of the database */
    long long epoch, pos, cases;
};

/* False: there is none, or that of another county. `text`: all of it. */
static bool read_marks(const struct sw_service *p, struct marks *m, struct sw_buf *text)
{
    struct sw_err err;

    return p->conf.marks != NULL && sw_file_read(p->conf.marks, BYTES_MAX, text, &err) == SW_OK &&
           sscanf(text->p, "%32s %lld %lld %lld", m->id, &m->epoch, &m->pos, &m->cases) == 4 &&
           strcmp(m->id, p->lease.id) == 0;
}

/* Who was erased, as nobody can read it: a backup from before that knows them. */
static void put_erased(const struct sw_service *p, struct sw_buf *text)
{
    char letters[SW_MATCH_SIZE];
    uint32_t at = 0;
    uint64_t key;
    sw_time when;

    while (sw_engine_erased(p->engine, &at, &key, &when)) {
        sw_match_letters(key, letters);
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
    sw_buf_free(&text);
    return rc;
}

/* What is read of the part stays as it is while the writer is at work. */
static void put_marks(const struct sw_service *p, int64_t cases)
{
    struct sw_buf text = {0};
    struct sw_err err;

    if (p->conf.marks == NULL)
        return;
    sw_buf_printf(&text, "%s %lld %lld %lld\n", p->lease.id, (long long)p->lease.epoch,
                  (long long)p->marked_pos, (long long)cases);
    put_erased(p, &text);
    if (sw_file_replace(p->conf.marks, sw_buf_view(&text), &err) != SW_OK)
        sw_log(SW_LOG_ERROR, "store", "case numbers are not reserved", "error=\"%s\"", err.text);
    sw_buf_free(&text);
}

static void write_marks(struct sw_service *p, int64_t cases)
{
    p->reserved = cases;
    put_marks(p, cases);
}

void sw_service_reserve(struct sw_service *p, struct batch *b)
{
    int64_t next = sw_engine_next_case(p->engine);

    if (next > p->reserved)
        b->reserves = p->reserved = next + RESERVED;
}

void sw_service_before_commit(void *ctx, void *job)
{
    const struct batch *b = job;

    if (b->reserves != 0)
        put_marks(ctx, b->reserves);
}

static void tell_engine(struct sw_service *p, sw_time at, int64_t first)
{
    char body[80];

    snprintf(body, sizeof(body), "%lld %lld %lld", (long long)at, (long long)p->now,
             (long long)first);
    sw_service_tell(p, SW_IN_RESTORED, sw_service_now(p), sw_str(body));
    sw_log(SW_LOG_WARN, "store",
           "a backup was restored; nothing is sent until `shouwang queue release`",
           "next_case=%lld", (long long)first);
}

void sw_service_check_marks(struct sw_service *p)
{
    int64_t next = sw_engine_next_case(p->engine);
    struct marks m = {.epoch = 0};
    struct sw_buf text = {0};
    bool has_marks = read_marks(p, &m, &text);
    sw_time restored = p->lease.restored;

    sw_buf_free(&text);
    if (has_marks && (m.epoch >= p->lease.epoch || m.pos > p->lease.pos) &&
        restored <= sw_engine_restored(p->engine).at)
        restored = p->conf.hooks.now(p->conf.hooks.ctx); /* put in place by hand */
    if (p->pos > 0 && restored > sw_engine_restored(p->engine).at) {
        if (!has_marks)
            m.cases = (next / ELSEWHERE + 1) * ELSEWHERE;
        next = m.cases > next ? m.cases : next;
        tell_engine(p, restored, next);
    }
    p->marked_pos = p->pos;
    write_marks(p, (has_marks && m.cases > next ? m.cases : next) + (has_marks ? 0 : RESERVED));
}

void sw_service_end_marks(struct sw_service *p)
{
    p->marked_pos = p->pos;
    write_marks(p, p->reserved);
}

void sw_service_release(struct sw_service *p)
{
    if (!sw_engine_restored(p->engine).holds)
        return;
    sw_service_tell(p, SW_IN_RESTORED, sw_service_now(p), SW_STR("release"));
    sw_service_touch(p);
}
