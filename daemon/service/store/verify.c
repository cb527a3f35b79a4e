/* verify.c - checks that the stored steps of cases have not been tampered with, as far as the
 * database alone can show. It verifies both hash chains (store/record.h) and their stored end, the
 * messages, rulesets and legends that steps refer to, and the rows of cases. It uses one read
 * transaction, so commits of a running daemon do not interfere. */
#include "base/crypt.h"
#include "base/form.h"
#include "base/i18n.h"
#include "base/utf8.h"
#include "core/rules/steps.h"
#include "query_internal.h"
#include "service/store/record.h"
#include <shouwang/base/intern.h>
#include <shouwang/base/json.h>
#include <shouwang/base/mem.h>
#include <shouwang/rules/ruleset.h>
#include <stdlib.h>

/* The most by which a step's case number may exceed the step's position among all steps. Every case
 * gets a step before the next case is opened, so a larger number has been tampered with. The limit
 * stops such a number from causing a huge allocation. */
enum { AHEAD_MAX = 10000 };

/* What the check for tampering remembers about one case from those of its steps that it has
 * verified so far. */
struct case_state {
    struct sw_seal hash; /* hash of the case's latest step */
    /* digest of the case's database row, as its latest step recorded it; empty if unknown */
    char row[65];
};

struct verify {
    struct sw_query *q;
    const struct sw_record_head *noted;
    void (*row)(void *ctx, const struct sw_discrepancy *w);
    void *ctx;
    struct case_state *case_state; /* verification state of each case, indexed by case number */
    size_t cases, cap;
    struct sw_record_head head; /* position and chain hash of the last step verified so far */
    /* log positions of the erasure orders, plus an entry 0 if retention has purged any rows */
    SW_ROWS(int64_t) erased;
    struct sw_intern rules; /* digests of the rulesets and legends checked so far */
    struct sw_arena arena;  /* Scratch memory for verifying one step of a case. */
    enum sw_code rc;
    struct sw_err *err;
};

static void wrong(struct verify *v, int64_t position, int64_t number, const char *fmt, ...)
    SW_PRINTF(4, 5);

static void wrong(struct verify *v, int64_t position, int64_t number, const char *fmt, ...)
{
    struct sw_buf text = {0};
    va_list ap;

    va_start(ap, fmt);
    sw_buf_vprintf(&text, fmt, ap);
    va_end(ap);
    v->row(v->ctx, &(struct sw_discrepancy){position, number, sw_buf_view(&text)});
    sw_buf_free(&text);
}

/* ---- reading the record ------------------------------------------------------------------- */

enum sw_code sw_query_record(struct sw_query *q, int64_t number,
                             void (*row)(void *ctx, const struct sw_sealed_step *s), void *ctx,
                             struct sw_err *err)
{
    struct sw_store_cursor u =
        number == 0 ? sw_query_scan(q, QUERY_RECORD) : sw_query_cursor(q, QUERY_RECORD_CASE);
    struct sw_sealed_step s;

    if (number != 0)
        sw_put_int(&u, number);
    while (sw_cursor_next(&u)) {
        s.position = sw_get_int(&u);
        s.step = sw_get_step(&u);
        s.hash = sw_get_str(&u);
        s.link = sw_get_str(&u);
        s.content = sw_get_str(&u);
        s.salt = sw_get_str(&u);
        row(ctx, &s);
    }
    return sw_cursor_end(&u, err);
}

enum sw_code sw_query_legend(struct sw_query *q, struct sw_str digest, struct sw_buf *out,
                             struct sw_err *err)
{
    size_t from = out->n;
    char found[65];
    enum sw_code rc = sw_query_bundle(q, digest, out, err);

    if (rc == SW_ENOTFOUND ||
        (rc == SW_OK &&
         !sw_str_eq(digest, sw_sha256_hex(sw_str_sub(sw_buf_view(out), from, out->n), found))))
        return sw_fail(err, SW_ENOTFOUND, _("the labels %.*s are gone, or other than they were"),
                       SW_STR_ARG(sw_str_sub(digest, 0, 12)));
    return rc;
}

static struct sw_seal seal_of(struct sw_str bytes)
{
    struct sw_seal seal = {{0}};

    if (bytes.n == SW_SEAL_SIZE)
        memcpy(seal.byte, bytes.p, SW_SEAL_SIZE);
    return seal;
}

static bool is_seal(struct sw_str bytes, const struct sw_seal *seal)
{
    return bytes.n == SW_SEAL_SIZE && memcmp(bytes.p, seal->byte, SW_SEAL_SIZE) == 0;
}

enum sw_code sw_query_record_head(struct sw_query *q, struct sw_record_head *out,
                                  struct sw_err *err)
{
    struct sw_store_cursor u = sw_query_scan(q, QUERY_RECORD_HEAD);

    *out = (struct sw_record_head){0};
    if (sw_cursor_next(&u)) {
        out->steps = sw_get_int(&u);
        out->link = seal_of(sw_get_str(&u));
    }
    return sw_cursor_end(&u, err);
}

/* ---- messages ----------------------------------------------------------------------------- */

static bool is_masked(struct sw_str to, struct sw_str masked)
{
    return to.n < 8 ? sw_str_eq(to, masked)
                    : (sw_is_pseudonym(to) ||
                       sw_str_eq(sw_utf8_prefix(to, 3), sw_utf8_prefix(masked, 3))) &&
                          sw_str_eq(sw_utf8_suffix(to, 4), sw_utf8_suffix(masked, 4));
}

/* Returns true if the input at `seq` was an erasure order or, for a `seq` of 0, if a retention
 * purge has taken place. */
static bool was_erased(const struct verify *v, int64_t seq)
{
    for (uint32_t i = 0; i < v->erased.n; i++) {
        if (v->erased.at[i] == seq)
            return true;
    }
    return false;
}

static enum sw_code note_purges(struct verify *v)
{
    struct sw_store_cursor u = sw_query_scan(v->q, QUERY_LAST_PURGE);

    while (sw_cursor_next(&u)) {
        if (sw_get_int(&u) > 0)
            *SW_ADD(v->erased) = 0;
    }
    return sw_cursor_end(&u, v->err);
}

static void on_erased(void *ctx, const struct sw_erased_row *r)
{
    struct verify *v = ctx;

    *SW_ADD(v->erased) = r->seq;
}

/* Compares a stored message with the data of the step that recorded it. Returns a description of
 * the difference, or NULL if they agree. */
static const char *message_fault(const struct sw_queue_row *r, const struct sw_json *data)
{
    /* A step that records a message names a case in its JSON member "case", and the stored message
     * must refer to the same one. For a message about several cases, this is the first of them. */
    const struct sw_json *number = sw_json_get(data, "case");
    int64_t first = 0;
    const struct sw_message_row *m = &r->out.message;
    unsigned char hash[SW_DIGEST_MAX];
    struct sw_buf packed = {0};
    struct sw_seal digest;

    sw_text_pack(m->body, m->form, &packed);
    sw_digest("sha256", sw_buf_view(&packed), hash);
    sw_buf_free(&packed);
    if (!sw_seal_read(sw_json_text(data, "sha256"), &digest) ||
        memcmp(hash, digest.byte, SW_SEAL_SIZE) != 0)
        return N_("has another text than the one that was sent");
    if (!is_masked(m->to, sw_json_text(data, "to")))
        return N_("has another receiver than the one it was sent to");
    if (!sw_str_eq(m->gateway, sw_json_text(data, "gateway")) ||
        !sw_str_eq(m->kind, sw_json_text(data, "kind")) || number == NULL ||
        !sw_str_int(number->text, &first) || m->number != first)
        return N_("is not the one that was sent");
    return NULL;
}

static void check_message(struct verify *v, const struct sw_sealed_step *s,
                          const struct sw_json *data)
{
    struct sw_str id = sw_json_text(data, "message");
    struct sw_store_cursor u = sw_query_scan(v->q, QUERY_MESSAGE);
    char id_buffer[MESSAGE_ID_SIZE];
    struct sw_queue_row r;
    const char *fault = N_("is gone");

    sw_put_int(&u, sw_message_rowid(id));
    if (sw_cursor_next(&u)) {
        struct sw_str left;
        int64_t seq = 0;

        sw_query_get_message(&u, id_buffer, &r);
        left = r.out.message.body;
        fault = sw_str_starts(left, SW_STR("~")) && sw_str_int(sw_str_sub(left, 1, left.n), &seq) &&
                        was_erased(v, seq)
                    ? NULL
                    : message_fault(&r, data);
    }
    if (sw_cursor_end(&u, v->err) != SW_OK)
        v->rc = v->err->code;
    else if (fault != NULL)
        wrong(v, s->position, s->step.number, _("message %.*s %s"), SW_STR_ARG(id), _(fault));
}

/* ---- rules -------------------------------------------------------------------------------- */

/* Returns true if the ruleset with this digest is stored and its files still match the digest. */
static bool is_ruleset_intact(struct verify *v, struct sw_str digest)
{
    struct sw_buf packed = {0};
    struct sw_bundle *b = NULL;
    enum sw_code rc = sw_query_bundle(v->q, digest, &packed, v->err);
    bool good;

    if (rc == SW_OK)
        b = sw_bundle_unpack(sw_buf_view(&packed), NULL);
    else if (rc != SW_ENOTFOUND)
        v->rc = rc;
    good = b != NULL && sw_str_is(digest, b->digest);
    sw_bundle_free(b);
    sw_buf_free(&packed);
    return good;
}

/* Checks that the ruleset whose digest the step records is still stored unchanged. Each ruleset is
 * checked only once. */
static void check_rules(struct verify *v, const struct sw_sealed_step *s,
                        const struct sw_json *data)
{
    struct sw_str digest = sw_json_text(data, "rules");

    if (digest.n == 0 || sw_intern_find(&v->rules, digest) != SW_NONE)
        return;
    sw_intern_add(&v->rules, digest);
    if (!is_ruleset_intact(v, digest) && v->rc == SW_OK)
        wrong(v, s->position, s->step.number, _("the rules %.*s are gone, or other than they were"),
              SW_STR_ARG(sw_str_sub(digest, 0, 12)));
}

/* Checks that the legends which the step cites are still stored unchanged, each only once. */
static void check_legends(struct verify *v, const struct sw_sealed_step *s,
                          const struct sw_json *data)
{
    for (const struct sw_json *d = sw_json_first(data, "legends"); d != NULL && v->rc == SW_OK;
         d = d->next) {
        struct sw_buf text = {0};
        enum sw_code rc;

        if (sw_intern_find(&v->rules, d->text) != SW_NONE)
            continue;
        sw_intern_add(&v->rules, d->text);
        rc = sw_query_legend(v->q, d->text, &text, v->err);
        if (rc == SW_ENOTFOUND)
            wrong(v, s->position, s->step.number, "%s", v->err->text);
        else
            v->rc = rc;
        sw_buf_free(&text);
    }
}

/* ---- steps -------------------------------------------------------------------------------- */

static struct case_state *case_state_of(struct verify *v, int64_t number, int64_t position)
{
    if (number < 1 || number - position > AHEAD_MAX)
        return NULL;
    if ((size_t)number >= v->cases) {
        v->case_state = sw_grow(v->case_state, &v->cap, (size_t)number + 1, sizeof(*v->case_state));
        memset(v->case_state + v->cases, 0,
               ((size_t)number + 1 - v->cases) * sizeof(*v->case_state));
        v->cases = (size_t)number + 1;
    }
    return &v->case_state[number];
}

/* Reports a discrepancy unless the step's stored hash follows from the previous step of its case,
 * and its actor, text and data match its content hash. A step whose content was deleted is reported
 * unless an erasure or a retention purge explains that. */
static void check_hash(struct verify *v, const struct sw_sealed_step *s, const struct case_state *k)
{
    struct sw_seal content = seal_of(s->content);
    struct sw_seal want = sw_step_hash(&k->hash, &s->step, &content);
    bool blank = sw_step_is_blank(&s->step);
    bool good = is_seal(s->hash, &want);
    struct sw_json *data = NULL;

    sw_arena_reset(&v->arena);
    if (blank && s->step.data.n > 0 &&
        sw_json_parse(&v->arena, s->step.data, &data, NULL) == SW_OK && good &&
        was_erased(v, sw_json_int(data, "erased")))
        return;
    want = sw_step_content(s->salt, &s->step);
    if (!good || (!blank && !is_seal(s->content, &want)))
        wrong(v, s->position, s->step.number,
              _("it is not as it was written, or the case's step before it is another"));
    else if (blank)
        wrong(v, s->position, s->step.number,
              _("what it said was deleted; its place, time and kind are as they were written"));
}

/* Verifies the message and the ruleset that a step's JSON data refers to. Stores in `k` the digest
 * that the step recorded of its case's database row, for comparison with that row later. */
static void check_data(struct verify *v, const struct sw_sealed_step *s, struct case_state *k)
{
    struct sw_json *data = NULL;
    struct sw_err err;
    struct sw_str row;

    if (sw_step_is_blank(&s->step)) {
        /* The step was redacted, so the digest that the case's database row should have is no
         * longer known. */
        k->row[0] = '\0';
        return;
    }
    if (s->step.data.n == 0)
        return;
    sw_arena_reset(&v->arena);
    if (sw_json_parse(&v->arena, s->step.data, &data, &err) != SW_OK) {
        wrong(v, s->position, s->step.number, _("its data cannot be read: %s"), err.text);
        return;
    }
    row = sw_json_text(data, "row");
    if (row.n == sizeof(k->row) - 1)
        memcpy(k->row, row.p, row.n);
    if (sw_step_by_name(s->step.kind) == STEP_MESSAGE)
        check_message(v, s, data);
    check_rules(v, s, data);
    check_legends(v, s, data);
}

/* ---- checking each step ------------------------------------------------------------------- */

static void check_step(struct verify *v, const struct sw_sealed_step *s)
{
    struct case_state *k = case_state_of(v, s->step.number, s->position);
    struct sw_seal hash = seal_of(s->hash);
    bool gap = s->position != v->head.steps + 1;
    struct sw_seal want;

    if (gap)
        wrong(v, s->position, s->step.number, _("step %lld should be here: steps are missing"),
              (long long)v->head.steps + 1);
    if (k == NULL) {
        wrong(v, s->position, s->step.number, _("there is no such case"));
    } else {
        check_hash(v, s, k);
        k->hash = hash;
        check_data(v, s, k);
    }
    want = sw_step_link(&v->head.link, s->position, &hash);
    if (!gap && !is_seal(s->link, &want))
        wrong(v, s->position, s->step.number, _("it does not follow the record's step before it"));
    v->head = (struct sw_record_head){s->position, seal_of(s->link)};
    if (v->noted != NULL && v->noted->steps == s->position && !is_seal(s->link, &v->noted->link))
        wrong(v, s->position, s->step.number,
              _("up to here the record is another than when its end was noted"));
}

static void on_step(void *ctx, const struct sw_sealed_step *s)
{
    struct verify *v = ctx;

    if (v->rc == SW_OK)
        check_step(v, s);
}

static void check_head(struct verify *v)
{
    struct sw_record_head head;

    if (v->rc == SW_OK)
        v->rc = sw_query_record_head(v->q, &head, v->err);
    if (v->rc != SW_OK)
        return;
    if (head.steps != v->head.steps)
        wrong(v, v->head.steps, 0, _("the record ends here, but %lld steps were written"),
              (long long)head.steps);
    else if (memcmp(&head.link, &v->head.link, sizeof(head.link)) != 0)
        wrong(v, v->head.steps, 0, _("the record's end is another than the one that was kept"));
    if (v->noted != NULL && v->noted->steps > v->head.steps)
        wrong(v, v->head.steps, 0, _("the record ends here, but it had %lld steps when noted"),
              (long long)v->noted->steps);
}

/* ---- rows of cases ------------------------------------------------------------------------ */

static void check_case(struct verify *v, const struct sw_case_row *c)
{
    struct case_state *k =
        c->number > 0 && c->number < (int64_t)v->cases ? &v->case_state[c->number] : NULL;
    static const struct sw_seal none = {{0}};
    char digest[65];

    if (k == NULL || memcmp(&k->hash, &none, sizeof(none)) == 0) {
        wrong(v, 0, c->number, _("this case has no steps"));
        return;
    }
    sw_case_row_digest(c, digest);
    if (k->row[0] != '\0' && memcmp(k->row, digest, 64) != 0)
        wrong(v, 0, c->number, _("the case is not as its last step left it"));
    /* Mark that this case has a row in the database, using the spare byte after the row's 64-digit
     * digest. check_cases() reports the cases that lack this mark. */
    k->row[64] = 'x';
}

static void check_cases(struct verify *v)
{
    struct sw_store_cursor u = sw_query_scan(v->q, QUERY_ALL_CASES);

    while (v->rc == SW_OK && sw_cursor_next(&u)) {
        struct sw_case_row c = sw_query_get_case(&u);

        check_case(v, &c);
    }
    v->rc = sw_cursor_finish(&u, v->rc, v->err);
    for (size_t i = 0; v->rc == SW_OK && i < v->cases; i++) {
        if (v->case_state[i].row[0] != '\0' && v->case_state[i].row[64] == '\0')
            wrong(v, 0, (int64_t)i, _("the case is gone"));
    }
}

/* ---- entry point -------------------------------------------------------------------------- */

enum sw_code sw_query_verify(struct sw_query *q, const struct sw_record_head *noted,
                             void (*row)(void *ctx, const struct sw_discrepancy *w), void *ctx,
                             struct sw_err *err)
{
    struct verify v = {.q = q, .noted = noted, .row = row, .ctx = ctx, .err = err};
    enum sw_code rc = sw_query_begin(q, err);

    if (rc != SW_OK)
        return rc;
    sw_intern_init(&v.rules, (struct sw_hash_key){0, 0});
    v.rc = sw_query_check_sealed(q, err);
    if (v.rc == SW_OK)
        v.rc = sw_query_erased(q, 0, on_erased, &v, err);
    if (v.rc == SW_OK)
        v.rc = note_purges(&v);
    if (v.rc == SW_OK)
        rc = sw_query_record(q, 0, on_step, &v, err);
    v.rc = v.rc == SW_OK ? rc : v.rc;
    check_head(&v);
    if (v.rc == SW_OK)
        check_cases(&v);
    sw_query_end(q);
    sw_intern_free(&v.rules);
    sw_arena_free(&v.arena);
    free(v.case_state);
    free(v.erased.at);
    return v.rc;
}
