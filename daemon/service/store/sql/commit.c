/* commit.c - writes one batch in one transaction. It first checks that this process still owns the
 * database, then appends the inputs to the log, and then writes all other rows.
 *
 * Any failure rolls the transaction back. The store remains usable after a full disk, another
 * process's lock or a failed erasure check. After any other error it is unknown which data would
 * survive a power cut, so the handle refuses to write until the database is reopened. */
#include "base/text/i18n.h"
#include "base/text/message_form.h"
#include "service/store/keyring.h"
#include "service/store/sql/sql_internal.h"

enum {
    REJECTED_BYTES = 64 << 20,
    /* When the stored rejected inputs exceed REJECTED_BYTES, a commit deletes old ones: at most as
     * many as it adds, plus this number. This bounds the commit's work. */
    DROPS_MORE = 1000,
};

/* ---- message ids -------------------------------------------------------------------------- */

static enum sw_code find_rowid(struct sw_str id, int64_t *rowid, struct sw_err *err)
{
    *rowid = sw_message_rowid(id);
    return *rowid != 0 ? SW_OK
                       : sw_fail(err, SW_EBAD, _("\"%.*s\" is no message id (input-number)"),
                                 SW_STR_ARG(id));
}

/* ---- writing rows ------------------------------------------------------------------------- */

static enum sw_code add_inputs(struct sw_db *db, const struct sw_commit *c, struct sw_err *err)
{
    enum sw_code rc = SW_OK;

    for (size_t i = 0; rc == SW_OK && i < c->inputs.n;) {
        const bool has_many = c->inputs.n - i >= EVENTS_AT_ONCE;
        struct sw_store_cursor u = sw_db_cursor(db, has_many ? TEXT_EVENTS : TEXT_EVENT);

        for (const size_t end = i + (has_many ? EVENTS_AT_ONCE : 1); i < end; i++) {
            sw_put_int(&u, c->inputs.at[i].seq);
            sw_put_int(&u, c->inputs.at[i].now);
            sw_put_int(&u, c->inputs.at[i].kind);
            sw_put_str(&u, c->inputs.at[i].body);
        }
        rc = sw_cursor_run(&u, err);
    }
    return rc;
}

static enum sw_code add_case(struct sw_db *db, const struct sw_case_row *c, struct sw_err *err)
{
    const struct sw_str *const text[] = {&c->household, &c->area,  &c->place,   &c->name,
                                         &c->state,     &c->level, &c->outcome, &c->owner,
                                         &c->causes,    &c->rules};
    struct sw_store_cursor u = sw_db_cursor(db, TEXT_CASE);
    enum sw_code rc;

    sw_put_int(&u, c->number);
    for (size_t i = 0; i < SW_COUNTOF(text); i++)
        sw_put_str(&u, *text[i]);
    sw_put_real(&u, c->score);
    sw_put_int(&u, c->opened);
    sw_put_int(&u, c->updated);
    sw_put_int(&u, c->due);
    rc = sw_cursor_run(&u, err);
    if (rc != SW_OK)
        return rc;
    u = sw_db_cursor(db, TEXT_CASE_STATE);
    sw_put_int(&u, c->number);
    sw_put_str(&u, c->state);
    return sw_cursor_run(&u, err);
}

static enum sw_code add_message(struct sw_db *db, const struct sw_message_row *m,
                                struct sw_err *err)
{
    struct sw_store_cursor u;
    struct sw_buf packed = {0};
    int64_t rowid;
    enum sw_code rc = find_rowid(m->id, &rowid, err);

    if (rc != SW_OK)
        return rc;
    u = sw_db_cursor(db, TEXT_MESSAGE);
    sw_put_int(&u, rowid);
    sw_put_int_or_null(&u, m->number);
    sw_put_str(&u, m->kind);
    sw_put_str(&u, m->gateway);
    sw_put_str(&u, m->to);
    sw_text_pack(m->body, m->form, &packed);
    sw_put_str(&u, sw_buf_view(&packed));
    sw_put_int(&u, m->created);
    sw_put_int(&u, m->expires);
    sw_put_int(&u, m->rank);
    sw_put_str(&u, m->area);
    sw_put_str(&u, m->rule);
    rc = sw_cursor_run(&u, err);
    sw_buf_free(&packed);
    return rc;
}

static enum sw_code end_task(struct sw_db *db, const struct sw_task_row *t, struct sw_err *err)
{
    struct sw_store_cursor u = sw_db_cursor(db, TEXT_TASK_END);

    sw_put_str(&u, t->household);
    sw_put_str(&u, t->rule);
    sw_put_int(&u, t->closed);
    return sw_cursor_run(&u, err);
}

static enum sw_code reveal_unseen_tasks(struct sw_db *db, const struct sw_task_row *t,
                                        struct sw_err *err)
{
    struct sw_store_cursor u = sw_db_cursor(db, TEXT_TASKS_SEEN);

    sw_put_str(&u, t->rule);
    sw_put_int(&u, t->opened);
    return sw_cursor_run(&u, err);
}

static enum sw_code add_task(struct sw_db *db, const struct sw_task_row *t, struct sw_err *err)
{
    struct sw_store_cursor u;

    if (t->household.n == 0)
        return reveal_unseen_tasks(db, t, err);
    if (t->closed != 0)
        return end_task(db, t, err);
    u = sw_db_cursor(db, TEXT_TASK);
    sw_put_str(&u, t->household);
    sw_put_str(&u, t->area);
    sw_put_str(&u, t->rule);
    sw_put_str(&u, t->text);
    sw_put_int(&u, t->opened);
    sw_put_int(&u, t->unseen);
    return sw_cursor_run(&u, err);
}

/* Stores a message's delivery status. A status for an unknown message changes nothing and is not an
 * error, because it comes from outside and must not stop the service. */
static enum sw_code add_status(struct sw_db *db, const struct sw_delivery_status_row *f,
                               struct sw_err *err)
{
    struct sw_store_cursor u = sw_db_cursor(db, TEXT_STATUS);

    sw_put_int(&u, sw_message_rowid(f->message));
    sw_put_str_or_null(&u, f->state);
    sw_put_str(&u, f->detail);
    sw_put_int(&u, f->at);
    return sw_cursor_run(&u, err);
}

static enum sw_code change_outbox(struct sw_db *db, const struct sw_outbox_change *c,
                                  struct sw_err *err)
{
    struct sw_store_cursor u;
    int64_t rowid;
    enum sw_code rc = find_rowid(c->message, &rowid, err);

    if (rc != SW_OK)
        return rc;
    u = sw_db_cursor(db, TEXT_OUTBOX);
    sw_put_int(&u, rowid);
    sw_put_int(&u, c->state);
    sw_put_int(&u, c->attempts);
    sw_put_int(&u, c->next_at);
    sw_put_str_or_null(&u, c->detail);
    if (c->state == SW_OUT_SENDING)
        sw_put_int(&u, c->segments);
    else
        sw_put_int_or_null(&u, 0);
    sw_put_int_or_null(&u, c->accepted_at);
    sw_put_int_or_null(&u, c->unanswered_at);
    rc = sw_cursor_run(&u, err);
    if (rc == SW_OK && !db->driver->expect_one_row(db, false))
        rc = sw_fail(err, SW_EBAD, _("there is no message %.*s in the outbox"),
                     SW_STR_ARG(c->message));
    return rc;
}

static enum sw_code add_rejected(struct sw_db *db, const struct sw_rejected_row *r,
                                 struct sw_err *err)
{
    struct sw_store_cursor u = sw_db_cursor(db, TEXT_REJECTED);
    enum sw_code rc;

    sw_put_int(&u, r->at);
    sw_put_str(&u, r->endpoint);
    sw_put_str(&u, r->reason);
    sw_put_str(&u, r->text);
    sw_put_blob(&u, r->body);
    sw_put_str(&u, r->sender);
    sw_put_str(&u, r->feed);
    sw_put_int(&u, r->is_whole);
    sw_put_int(&u, r->row_key);
    sw_put_int(&u, r->import);
    sw_put_int(&u, r->kind);
    rc = sw_cursor_run(&u, err);
    if (rc != SW_OK)
        return rc;
    u = sw_db_cursor(db, TEXT_REFUSAL);
    sw_put_str(&u, r->reason);
    return sw_cursor_run(&u, err);
}

/* Runs a statement that ends or deletes rejected inputs and returns their sizes. Adds those to
 * s->unlisted. */
static enum sw_code unlist(struct sw_store *s, struct sw_store_cursor *u, struct sw_err *err)
{
    while (sw_cursor_next(u))
        s->unlisted += sw_get_int(u);
    return sw_cursor_end(u, err);
}

static enum sw_code put_rejected(struct sw_store *s, const struct sw_rejected_row *r,
                                 struct sw_err *err)
{
    const int64_t unlisted = s->unlisted;
    struct sw_db *db = &s->db;
    enum sw_code rc;
    struct sw_store_cursor u;

    if (r->id == 0 && r->ended == 0)
        return add_rejected(db, r, err);
    if (r->id == 0 && r->row_key == 0) {
        u = sw_db_cursor(db, TEXT_RETRACT_REJECTED);
        sw_put_int(&u, r->ended);
        sw_put_str(&u, r->note);
        sw_put_int(&u, r->import);
        return unlist(s, &u, err);
    }
    u = sw_db_cursor(db, TEXT_CHANGE_REJECTED);
    sw_put_int(&u, r->id);
    sw_put_str_or_null(&u, r->reason);
    sw_put_str_or_null(&u, r->text);
    sw_put_int(&u, r->ended);
    sw_put_str(&u, r->note);
    sw_put_int(&u, r->row_key);
    rc = unlist(s, &u, err);
    if (r->ended == 0) /* only its reason has changed */
        s->unlisted = unlisted;
    return rc;
}

static enum sw_code add_bundle(struct sw_db *db, const struct sw_bundle_row *b, struct sw_err *err)
{
    struct sw_store_cursor u = sw_db_cursor(db, TEXT_BUNDLE);

    sw_put_str(&u, b->digest);
    sw_put_str(&u, b->packed);
    return sw_cursor_run(&u, err);
}

static enum sw_code add_step(struct sw_db *db, const struct sw_step_row *s, struct sw_err *err)
{
    struct sw_store_cursor u = sw_db_cursor(db, TEXT_STEP);

    sw_put_int(&u, s->number);
    sw_put_int(&u, s->at);
    sw_put_str(&u, s->kind);
    sw_put_str(&u, s->actor);
    sw_put_str(&u, s->text);
    sw_put_int(&u, s->seq);
    sw_put_str(&u, s->data);
    return sw_cursor_run(&u, err);
}

static enum sw_code add_legend(struct sw_db *db, const struct sw_legend_row *l, struct sw_err *err)
{
    return add_bundle(db, &(struct sw_bundle_row){l->digest, l->text}, err);
}

static enum sw_code put_gaps(struct sw_db *db, const struct sw_gaps_row *g, struct sw_err *err)
{
    struct sw_store_cursor u = sw_db_cursor(db, TEXT_GAPS);

    sw_put_str(&u, g->feed);
    sw_put_str(&u, g->publisher);
    sw_put_str(&u, g->missing);
    sw_put_int(&u, g->open);
    sw_put_int(&u, g->lost);
    return sw_cursor_run(&u, err);
}

static enum sw_code add_activation(struct sw_db *db, const struct sw_activation *a,
                                   struct sw_err *err)
{
    const struct sw_str *const text[] = {&a->digest, &a->version, &a->origin,
                                         &a->by,     &a->reason,  &a->preview};
    struct sw_store_cursor u = sw_db_cursor(db, TEXT_ACTIVATION);

    sw_put_int(&u, a->number);
    sw_put_int(&u, a->seq);
    sw_put_int(&u, a->at);
    for (size_t i = 0; i < SW_COUNTOF(text); i++)
        sw_put_str(&u, *text[i]);
    return sw_cursor_run(&u, err);
}

static enum sw_code add_audit_record(struct sw_db *db, const struct sw_audit_row *t,
                                     struct sw_err *err)
{
    const struct sw_str *const text[] = {&t->kind, &t->subject, &t->by, &t->data};
    struct sw_store_cursor u = sw_db_cursor(db, TEXT_AUDIT);

    sw_put_int(&u, t->at);
    for (size_t i = 0; i < SW_COUNTOF(text); i++)
        sw_put_str(&u, *text[i]);
    return sw_cursor_run(&u, err);
}

/* ---- the transaction ---------------------------------------------------------------------- */

static enum sw_code check_commit(const struct sw_commit *c, struct sw_err *err)
{
    bool dense = c->new_pos >= c->old_pos && (uint64_t)(c->new_pos - c->old_pos) == c->inputs.n;

    for (size_t i = 0; dense && i < c->inputs.n; i++)
        dense = c->inputs.at[i].seq == c->old_pos + 1 + (int64_t)i &&
                c->inputs.at[i].kind >= SW_IN_EVENT && c->inputs.at[i].kind < SW_INPUTS;
    return dense
               ? SW_OK
               : sw_fail(err, SW_EBAD, _("a batch from %lld to %lld does not number its inputs so"),
                         (long long)c->old_pos, (long long)c->new_pos);
}

static enum sw_code fail_fenced(struct sw_db *db, const struct sw_commit *c, struct sw_err *err)
{
    struct sw_store_cursor u = sw_db_cursor(db, TEXT_OWNER);
    int64_t epoch = 0;
    int64_t pos = 0;

    if (sw_cursor_next(&u)) {
        epoch = sw_get_int(&u);
        pos = sw_get_int(&u);
    }
    (void)sw_cursor_end(&u, NULL);
    return sw_fail(err, SW_EFENCED,
                   _("database %s has another owner: epoch %lld at %lld, here epoch %lld at %lld"),
                   db->path, (long long)epoch, (long long)pos, (long long)c->epoch,
                   (long long)c->old_pos);
}

static enum sw_code pass_fence(struct sw_db *db, const struct sw_commit *c, struct sw_err *err)
{
    struct sw_store_cursor u = sw_db_cursor(db, TEXT_FENCE);
    int64_t count[SW_INPUTS] = {0};
    enum sw_code rc;

    for (size_t i = 0; i < c->inputs.n; i++)
        count[c->inputs.at[i].kind]++;
    sw_put_int(&u, c->epoch);
    sw_put_int(&u, c->old_pos);
    sw_put_int(&u, c->new_pos);
    /* The database has no counters for SW_IN_BATCH and the kinds after it. */
    for (size_t kind = SW_IN_EVENT; kind < SW_IN_BATCH; kind++)
        sw_put_int(&u, count[kind]);
    rc = sw_cursor_run(&u, err);
    if (rc == SW_OK && !db->driver->expect_one_row(db, true))
        rc = fail_fenced(db, c, err);
    return rc;
}

/* Calls `add` for each element of `rows`, and stops at the first error. */
#define EACH(rc, db, rows, add, err)                                                               \
    for (size_t i_ = 0; (rc) == SW_OK && i_ < (rows).n; i_++)                                      \
    (rc) = add((db), &(rows).at[i_], (err))

static enum sw_code put_effects(struct sw_db *db, const struct sw_effects *fx, struct sw_err *err)
{
    enum sw_code rc = SW_OK;

    /* Write the rows of cases first, because steps and messages refer to them. */
    EACH(rc, db, fx->cases, add_case, err);
    EACH(rc, db, fx->steps, add_step, err);
    EACH(rc, db, fx->legends, add_legend, err);
    EACH(rc, db, fx->messages, add_message, err);
    EACH(rc, db, fx->tasks, add_task, err);
    EACH(rc, db, fx->statuses, add_status, err);
    if (rc == SW_OK)
        rc = sw_store_put_persisted(db, fx->persisted.at, fx->persisted.n, err);
    EACH(rc, db, fx->audit, add_audit_record, err);
    return rc;
}

/* Runs a statement that deletes old rejected inputs, and subtracts their size from s->rejected, the
 * total bytes of those stored. */
static enum sw_code drop_rejected(struct sw_store *s, int text, struct sw_err *err)
{
    struct sw_store_cursor u = sw_db_cursor(&s->db, text);
    const int64_t before = s->unlisted;
    const enum sw_code rc = unlist(s, &u, err);

    s->rejected -= s->unlisted - before;
    return rc;
}

static enum sw_code count_unlisted(struct sw_store *s, struct sw_err *err)
{
    struct sw_store_cursor u = sw_db_cursor(&s->db, TEXT_UNLISTED);

    sw_put_int(&u, s->unlisted);
    return sw_cursor_run(&u, err);
}

/* Limits the number and total size of rejected inputs, so that a sender of garbage cannot fill the
 * disk. */
static enum sw_code trim_rejected(struct sw_store *s, const struct sw_commit *c, struct sw_err *err)
{
    const size_t added = c->rejected.n;
    bool adds_long = false;
    enum sw_code rc = SW_OK;

    if (s->rejected < 0)
        rc = sw_db_query_int(&s->db, "SELECT coalesce(sum(length(body)), 0) FROM rejected",
                             &s->rejected, err);
    if (rc == SW_OK)
        rc = drop_rejected(s, TEXT_TRIM_REJECTED, err);
    for (size_t i = 0; i < added; i++)
        adds_long |= c->rejected.at[i].body.n > SW_EVENT_BYTES_MAX;
    if (rc == SW_OK && adds_long && s->rejected > REJECTED_BYTES)
        rc = drop_rejected(s, TEXT_DROP_LONG_REJECTED, err);
    for (size_t i = 0; rc == SW_OK && s->rejected > REJECTED_BYTES && i < added + DROPS_MORE; i++)
        rc = drop_rejected(s, TEXT_DROP_REJECTED, err);
    return rc;
}

static enum sw_code put_all(struct sw_store *s, const struct sw_commit *c, struct sw_err *err)
{
    struct sw_db *db = &s->db;
    enum sw_code rc = pass_fence(db, c, err);

    if (rc == SW_OK && c->new_key != NULL)
        rc = sw_store_rotate(s, c->new_key, err);
    if (rc == SW_OK)
        rc = add_inputs(db, c, err);
    EACH(rc, db, c->identities, sw_store_add_identity, err);
    if (rc == SW_OK && c->fx != NULL)
        rc = put_effects(db, c->fx, err);
    EACH(rc, db, c->outbox, change_outbox, err);
    s->unlisted = 0;
    EACH(rc, s, c->rejected, put_rejected, err);
    for (size_t i = 0; i < c->rejected.n && s->rejected >= 0; i++) {
        const size_t n = c->rejected.at[i].body.n;

        s->rejected += n == 0 ? 0 : (int64_t)n + SW_STORED_OVERHEAD;
    }
    /* A refused row that was already listed replaces its entry, so the running total may be too
     * high. Force a recount before any entry is deleted. */
    if (s->rejected > REJECTED_BYTES && c->rejected.n > 0 && c->rejected.at[0].row_key != 0)
        s->rejected = -1;
    if (rc == SW_OK && c->rejected.n > 0)
        rc = trim_rejected(s, c, err);
    if (rc == SW_OK && (c->erasure != NULL || c->merges_journals))
        rc = sw_store_merge_journals(db, err);
    EACH(rc, db, c->bundles, add_bundle, err);
    if (rc == SW_OK && c->erasure != NULL) {
        rc = sw_store_erase(db, c->erasure, err);
        /* The erasure may have deleted rejected inputs, so their total size must be recounted. */
        s->rejected = -1;
    }
    if (rc == SW_OK && c->purge != NULL) {
        rc = sw_store_purge(s, c->purge, err);
        s->rejected = -1;
    }
    if (rc == SW_OK && s->unlisted > 0)
        rc = count_unlisted(s, err);
    if (c->unlisted != NULL)
        *c->unlisted = s->unlisted;
    if (rc == SW_OK && c->unused != NULL)
        rc = sw_store_drop_identities(db, sw_buf_view(c->unused), err);
    EACH(rc, db, c->activations, add_activation, err);
    EACH(rc, db, c->gaps, put_gaps, err);
    return rc;
}

bool sw_store_is_fatal(enum sw_code rc)
{
    return rc != SW_OK && rc != SW_EFULL && rc != SW_EBUSY && rc != SW_EINVALID;
}

enum sw_code sw_store_finish(struct sw_store *s, const struct sw_commit *c, enum sw_code rc,
                             struct sw_err *err)
{
    if (rc == SW_OK)
        rc = s->before_commit(s, c, err);
    s->has_erased = false;
    return sw_db_finish(&s->db, rc, err);
}

enum sw_code sw_store_commit(struct sw_store *s, const struct sw_commit *c, struct sw_err *err)
{
    struct sw_store_cursor u = sw_db_cursor(&s->db, TEXT_BEGIN);
    enum sw_code rc = check_commit(c, err);

    if (rc != SW_OK)
        return rc;
    if (s->stopped)
        return sw_fail(err, SW_EIO, _("database %s has failed before; open it again"), s->db.path);
    s->has_erased = c->erasure != NULL || c->unused != NULL;
    rc = sw_cursor_run(&u, err);
    if (rc == SW_OK)
        rc = put_all(s, c, err);
    rc = sw_store_finish(s, c, rc, err);
    if (rc != SW_OK)
        /* The batch is rolled back, so the total size of rejected inputs must be recounted. */
        s->rejected = -1;
    if (rc != SW_OK && c->new_key != NULL)
        sw_store_restart_rotation(s);
    return rc;
}
