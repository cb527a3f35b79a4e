/* handover.c - writes and reads a prepared county; see handover.h. */
#include "service/store/handover.h"
#include "base/os/file.h"
#include "base/text/i18n.h"
#include "query_internal.h"
#include "service/store/sql/store.h"
#include <shouwang/base/pseudonym.h>
#include <shouwang/model/registry.h>
#include <stdlib.h>
#include <unistd.h>

enum {
    /* A round of this many inputs is the last one, since few more can have arrived meanwhile. */
    FEW_INPUTS = 2000,
    ROUNDS_MAX = 20,
    BLOCK = 256 << 10 /* the bytes of one write */
};

/* ---- the database as it will be after the erasure ----------------------------------------- */

/* A backend whose reader edits the rows of a replay as the erasure will edit the stored ones. */
struct redacted {
    struct sw_backend backend;
    const struct sw_backend *stored;
    const struct sw_store_erasure *erasure;
    SW_ROWS(struct sw_input) inputs; /* those that the survey has edited, in order */
    uint32_t next;                   /* the first of them that the replay has not reached */
    struct sw_arena texts;
};

static void scrub_cell(struct redacted *view, struct sw_str household, struct sw_cell *cell)
{
    if (cell->kind == SW_CELL_TEXT)
        cell->s = view->erasure->scrub(view->erasure->ctx, household, cell->s, &view->texts);
}

static void redact_own_event(struct redacted *view, struct sw_store_cursor *u)
{
    struct sw_persisted_shape shape;
    struct sw_str household = SW_STR("");

    for (size_t i = 0, n = sw_persisted_shape(SW_PERSISTED_EVENTS, &shape); i < n; i++) {
        if (shape.column[i].household_prefix != NULL)
            household = u->cell[i].s;
        if (shape.column[i].is_sealed)
            scrub_cell(view, household, &u->cell[i]);
    }
}

static bool next_redacted_row(struct sw_store_cursor *u)
{
    enum { SEQ, BODY = 3, TOKEN = 1, VALUE = 2 };
    struct redacted *view = (struct redacted *)(uintptr_t)u->backend;

    if (!view->stored->row(u))
        return false;
    if (u->query == QUERY_LOG && view->next < view->inputs.n &&
        view->inputs.at[view->next].seq == u->cell[SEQ].i)
        u->cell[BODY].s = view->inputs.at[view->next++].body;
    else if (u->query == QUERY_IDENTITIES && u->cell[TOKEN].s.n > 0 &&
             u->cell[TOKEN].s.p[0] == SW_PERSONAL_TEXT)
        scrub_cell(view, SW_STR(""), &u->cell[VALUE]);
    else if (u->query == QUERY_PERSISTED + SW_PERSISTED_EVENTS)
        redact_own_event(view, u);
    return true;
}

static void keep_input(void *redacted, const struct sw_input *edited)
{
    struct redacted *view = redacted;
    struct sw_input *kept = SW_ADD(view->inputs);

    *kept = *edited;
    kept->body = sw_arena_str(&view->texts, edited->body);
}

/* ---- writing ------------------------------------------------------------------------------ */

/* Surveys and replays what has been committed since the last round, in one read transaction. */
static enum sw_code run_round(struct sw_replay *r, struct redacted *view, struct sw_survey *survey)
{
    enum sw_code rc = sw_query_begin(r->q, r->err);

    if (rc != SW_OK)
        return rc;
    r->q->deadline = 0; /* a survey has no time limit */
    if (view->erasure != NULL)
        rc = sw_store_survey(r->q->reader, view->erasure, survey, keep_input, view, r->err);
    if (rc == SW_OK)
        rc = sw_replay_facts(r);
    sw_query_end(r->q);
    return rc;
}

struct sink {
    int fd;
    struct sw_buf block;
    struct sw_err *err;
};

static bool flush(struct sink *s)
{
    const enum sw_code rc = sw_file_write_all(s->fd, s->block.p, s->block.n, s->err);

    sw_buf_clear(&s->block);
    return rc == SW_OK;
}

static bool put(void *sink, const void *bytes, size_t n)
{
    struct sink *s = sink;

    if (n >= BLOCK)
        return flush(s) && sw_file_write_all(s->fd, bytes, n, s->err) == SW_OK;
    sw_buf_put(&s->block, bytes, n);
    return s->block.n < BLOCK || flush(s);
}

static enum sw_code write_all(const struct sw_replay *r, const struct sw_survey *survey, int fd)
{
    struct sw_handover_head head = {.pos = r->pos,
                                    .last_identity = r->last_identity,
                                    .key = sw_engine_registry(r->engine)->key,
                                    .survey = *survey};
    struct sink s = {.fd = fd, .err = r->err};
    struct sw_buf directory = {0};
    bool good;

    snprintf(head.rules, sizeof(head.rules), "%s", sw_ruleset_digest(sw_engine_rules(r->engine)));
    sw_directory_pack(sw_engine_directory(r->engine), &directory);
    head.directory_size = directory.n;
    good = put(&s, &head, sizeof(head));
    for (size_t t = 0; good && t < SW_SURVEYED_TABLES; t++)
        good = put(&s, survey->table[t].keys.p, survey->table[t].keys.n);
    good = good && put(&s, directory.p, directory.n) &&
           sw_engine_save(r->engine, r->pos, put, &s) && flush(&s);
    sw_buf_free(&directory);
    sw_buf_free(&s.block);
    return good ? SW_OK : r->err->code;
}

static void free_survey(struct sw_survey *survey)
{
    for (size_t t = 0; t < SW_SURVEYED_TABLES; t++)
        sw_buf_free(&survey->table[t].keys);
}

enum sw_code sw_handover_write(struct sw_query *q, const struct sw_store_erasure *erasure, int fd,
                               struct sw_err *err)
{
    struct redacted view = {*q->backend, q->backend, .erasure = erasure};
    struct sw_buf unused = {0}; /* stays empty, but makes the replay mark the values in use */
    struct sw_replay r = {.q = q, .err = err, .unused = &unused};
    struct sw_survey survey = {0};
    enum sw_code rc;
    int64_t from;
    int rounds = 0;

    if (erasure != NULL)
        view.backend.row = next_redacted_row;
    q->backend = &view.backend;
    do {
        from = r.pos;
        rc = run_round(&r, &view, &survey);
    } while (rc == SW_OK && r.pos - from > FEW_INPUTS && ++rounds < ROUNDS_MAX);
    q->backend = view.stored;
    if (rc == SW_OK)
        rc = write_all(&r, &survey, fd);
    sw_engine_free(r.engine);
    free_survey(&survey);
    free(view.inputs.at);
    sw_arena_free(&view.texts);
    return rc;
}

/* ---- reading ------------------------------------------------------------------------------ */

static bool get(void *file, void *bytes, size_t n)
{
    return n == 0 || (fread_unlocked)(bytes, n, 1, file) == 1; /* the macro fails -Wconversion */
}

static bool get_text(FILE *file, size_t n, struct sw_buf *out)
{
    sw_buf_reserve(out, n);
    out->n = n;
    return get(file, out->p, n);
}

static enum sw_code fail_incomplete(struct sw_err *err)
{
    return sw_fail(err, SW_EBAD, _("the snapshot is damaged"));
}

enum sw_code sw_handover_open(struct sw_handover *h, int fd, struct sw_err *err)
{
    struct sw_handover_head stored;
    bool good;

    *h = (struct sw_handover){.file = fdopen(fd, "r")};
    SW_ASSERT(h->file != NULL);
    good = fseek(h->file, 0, SEEK_SET) == 0 && get(h->file, &stored, sizeof(stored));
    if (!good)
        return fail_incomplete(err);
    h->head = stored;
    for (size_t t = 0; t < SW_SURVEYED_TABLES; t++) {
        struct sw_buf *keys = &h->head.survey.table[t].keys;

        *keys = (struct sw_buf){0};
        good = good && get_text(h->file, stored.survey.table[t].keys.n, keys);
    }
    return good ? SW_OK : fail_incomplete(err);
}

enum sw_code sw_handover_load(struct sw_handover *h, struct sw_replay *r)
{
    struct sw_ruleset *rules = NULL;
    struct sw_buf directory = {0};
    enum sw_code rc = get_text(h->file, h->head.directory_size, &directory)
                          ? sw_replay_rules(r, sw_str(h->head.rules), h->head.pos, &rules)
                          : fail_incomplete(r->err);

    if (rc == SW_OK)
        r->engine = sw_engine_load(h->head.key, rules, &r->pos, get, h->file, r->err);
    if (r->engine != NULL)
        sw_directory_unpack(sw_engine_directory(r->engine), sw_buf_view(&directory));
    else
        sw_ruleset_free(rules);
    sw_buf_free(&directory);
    r->last_identity = h->head.last_identity;
    return r->engine != NULL ? sw_replay_rest(r) : r->err->code;
}

enum sw_code sw_handover_load_uncommitted(struct sw_handover *h, struct sw_replay *r,
                                          const struct sw_backend *backend, void *reader,
                                          const char *path)
{
    struct sw_query q = {.backend = backend, .reader = reader, .path = sw_strdup(path)};
    enum sw_code rc;

    r->q = &q;
    rc = sw_handover_load(h, r);
    r->q = NULL;
    free(q.path);
    return rc;
}

void sw_handover_close(struct sw_handover *h)
{
    if (h->file != NULL)
        fclose(h->file);
    free_survey(&h->head.survey);
    *h = (struct sw_handover){0};
}
