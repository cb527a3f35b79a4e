/* replay.c - builds an engine from a database, for a start, a standby and read-only tools. It
 * never writes to the database.
 *
 * Facts are replayed from the log, for which the snapshot is a cache. Decisions are loaded from
 * their tables, even if this version would decide differently today. */
#include "base/text/i18n.h"
#include "core/engine/apply/dispatch.h"
#include "query_internal.h"
#include "service/store/log_reader.h"
#include "service/store/snapshot.h"
#include <shouwang/base/mem.h>
#include <shouwang/base/pseudonym.h>
#include <shouwang/model/registry.h>
#include <stdlib.h>

enum { SNAPSHOT_ATTEMPTS = 3 }; /* how often to try loading a snapshot that is being replaced */
enum { INPUTS_PER_BATCH = 200 };

/* ---- metadata, key and rules -------------------------------------------------------------- */

static enum sw_code read_meta(struct sw_query *q, const char *name, void *out, size_t size,
                              bool *found, struct sw_err *err)
{
    struct sw_store_cursor u = sw_query_scan(q, QUERY_META);

    return sw_cursor_read_meta(&u, name, out, size, found, err);
}

static enum sw_code fail_meta(const struct sw_query *q, const char *name, struct sw_err *err)
{
    return sw_fail(err, SW_EBAD, _("database %s is damaged: meta has no proper %s"), q->path, name);
}

/* Reads the key for pseudonyms from the database if it is still stored there, and otherwise from
 * the key file. */
static enum sw_code read_key_file(struct sw_query *q, struct sw_key_file *keys, struct sw_err *err)
{
    char fingerprint[SW_FINGERPRINT_SIZE];
    bool found;
    enum sw_code rc = read_meta(q, "key", &keys->county, sizeof(keys->county), &found, err);

    if (rc != SW_OK || found)
        return rc;
    rc = read_meta(q, SW_FINGERPRINT_NAME, fingerprint, sizeof(fingerprint), &found, err);
    if (rc != SW_OK)
        return rc;
    if (!found)
        return fail_meta(q, "key", err);
    return sw_key_read(q->key_file, fingerprint, q->path, keys, err);
}

/* Fills in the keys of *lease. */
static enum sw_code read_keys(struct sw_query *q, struct sw_lease *lease, struct sw_err *err)
{
    struct sw_key_file keys = {0};
    enum sw_code rc = read_key_file(q, &keys, err);

    lease->key = keys.county;
    lease->newest_key = sw_key_file_at(&keys, keys.added.n);
    sw_key_file_free(&keys);
    return rc;
}

static enum sw_code put_pseudonym(struct sw_query *q, enum sw_personal kind, struct sw_str value,
                                  struct sw_buf *out, struct sw_err *err)
{
    struct sw_key_file keys = {0};
    enum sw_code rc = read_key_file(q, &keys, err);

    if (rc == SW_OK)
        sw_pseudonym_of(keys.county, kind, value, out);
    sw_key_file_free(&keys);
    return rc;
}

enum sw_code sw_query_pseudonym(struct sw_query *q, struct sw_str number, struct sw_buf *out,
                                struct sw_err *err)
{
    return put_pseudonym(q, number.n == SW_PHONE_SIZE - 1 ? SW_PERSONAL_PHONE : SW_PERSONAL_NUMBER,
                         number, out, err);
}

enum sw_code sw_query_staff_pseudonym(struct sw_query *q, struct sw_str name, struct sw_buf *out,
                                      struct sw_err *err)
{
    return put_pseudonym(q, SW_PERSONAL_STAFF, name, out, err);
}

/* Compiles the packed rule files of a ruleset that the database stores. Returns NULL with *err set
 * if they are damaged or no longer compile. */
static struct sw_ruleset *compile_bundle(struct sw_str packed, struct sw_err *err)
{
    struct sw_diag diag = {0};
    struct sw_bundle *bundle = sw_bundle_unpack(packed, err);
    struct sw_ruleset *rules = NULL;

    if (bundle == NULL)
        return NULL;
    rules = sw_ruleset_build(bundle, "", &diag);
    if (rules == NULL)
        sw_fail(err, SW_EBAD, _("rules stored earlier no longer compile: %.*s"),
                SW_STR_ARG(diag.first->message));
    sw_diag_free(&diag);
    return rules;
}

static enum sw_code read_rules(struct sw_query *q, struct sw_str digest, struct sw_ruleset **out,
                               struct sw_err *err)
{
    struct sw_buf packed = {0};
    enum sw_code rc = sw_query_bundle(q, digest, &packed, err);

    *out = rc == SW_OK ? compile_bundle(sw_buf_view(&packed), err) : NULL;
    sw_buf_free(&packed);
    return rc == SW_OK && *out == NULL ? err->code : rc;
}

/* Sets the activation number of `rules` (the running count of ruleset changes) to the one that was
 * in force at log position `seq`. */
static enum sw_code number_rules(struct sw_query *q, struct sw_ruleset *rules, int64_t seq,
                                 struct sw_err *err)
{
    struct sw_store_cursor u = sw_query_scan(q, QUERY_ACTIVATION);

    sw_put_int(&u, seq);
    while (sw_cursor_next(&u))
        sw_ruleset_set_activation(rules, sw_get_int(&u));
    return sw_cursor_end(&u, err);
}

enum sw_code sw_replay_rules(struct sw_replay *r, struct sw_str digest, int64_t seq,
                             struct sw_ruleset **out)
{
    enum sw_code rc = read_rules(r->q, digest, out, r->err);

    if (rc == SW_OK && (rc = number_rules(r->q, *out, seq, r->err)) != SW_OK) {
        sw_ruleset_free(*out);
        *out = NULL;
    }
    return rc;
}

/* ---- identities --------------------------------------------------------------------------- */

static enum sw_code read_identities(struct sw_query *q, struct sw_directory *d, int64_t *last,
                                    char last_key[SW_IDENTITY_KEY], struct sw_err *err)
{
    struct sw_store_cursor u = sw_query_scan(q, QUERY_IDENTITIES);

    sw_put_int(&u, *last);
    while (sw_cursor_next(&u)) {
        const int64_t id = sw_get_int(&u);
        struct sw_identity row = {.key = sw_get_str(&u)};

        row.value = sw_get_str(&u);
        if (row.key.n != SW_IDENTITY_KEY)
            continue;
        sw_directory_add(d, row);
        *last = id;
        memcpy(last_key, row.key.p, row.key.n);
    }
    return sw_cursor_end(&u, err);
}

enum sw_code sw_query_identities(struct sw_query *q, struct sw_directory *d, int64_t *last,
                                 struct sw_err *err)
{
    char last_key[SW_IDENTITY_KEY];

    return read_identities(q, d, last, last_key, err);
}

/* Adds the values that were stored since the last call to the engine's directory. */
static enum sw_code load_identities(struct sw_replay *r)
{
    return r->engine == NULL ? SW_OK
                             : read_identities(r->q, sw_engine_directory(r->engine),
                                               &r->last_identity, r->last_key, r->err);
}

/* Sets *is_ours to false if the last value that was loaded is no longer stored under its id. The
 * log cannot show that, because a rejected input stores values too. */
static enum sw_code check_identities(struct sw_replay *r, bool *is_ours)
{
    struct sw_store_cursor u = sw_query_scan(r->q, QUERY_IDENTITIES);

    sw_put_int(&u, r->last_identity - 1);
    *is_ours = sw_cursor_next(&u) && sw_get_int(&u) == r->last_identity &&
               sw_str_eq(sw_get_str(&u), (struct sw_str){r->last_key, SW_IDENTITY_KEY});
    return sw_cursor_end(&u, r->err);
}

static void mark_identities(const struct sw_replay *r, struct sw_str text)
{
    if (r->unused != NULL)
        sw_directory_mark(sw_engine_directory(r->engine), text);
}

static void mark_rejected(void *replay, const struct sw_rejected_row *row)
{
    mark_identities(replay, row->body);
}

/* Finds the values that are no longer needed, once the whole log has been replayed. A pseudonym in
 * a step, an old message or a rejected input that has ended does not keep its value, and is shown
 * masked from then on. */
static enum sw_code find_unused_identities(struct sw_replay *r)
{
    const struct sw_rejected_filter listed = {.open_only = true, .limit = UINT32_MAX};
    sw_time limit = r->q->limit;
    enum sw_code rc;

    if (r->unused == NULL || r->from > 0)
        return SW_OK;
    sw_query_limit(r->q, 3600 * SW_SECOND);
    rc = sw_query_rejected(r->q, &listed, mark_rejected, r, r->err);
    sw_query_limit(r->q, limit);
    if (rc == SW_OK)
        sw_directory_sweep(sw_engine_directory(r->engine), r->unused);
    return rc;
}

/* ---- the log ------------------------------------------------------------------------------ */

static enum sw_code take_rules(struct sw_replay *r, const struct sw_input *in)
{
    struct sw_ruleset *rules;
    struct sw_lease lease = {0};
    enum sw_code rc = sw_replay_rules(r, in->body, in->seq, &rules);

    if (rc == SW_OK && r->engine == NULL)
        rc = read_keys(r->q, &lease, r->err);
    if (rc != SW_OK) {
        sw_ruleset_free(rules);
        return rc;
    }
    if (r->engine == NULL) {
        r->engine = sw_engine_new(lease.key, sw_ruleset_ref(rules));
        rc = load_identities(r);
    }
    sw_engine_set_rules(r->engine, rules);
    return rc;
}

static enum sw_code apply(struct sw_replay *r, struct sw_log_walk *w, bool *more)
{
    const struct sw_input *in = w->input;
    enum sw_refusal why;
    struct sw_err refused;
    enum sw_code rc = in->kind == SW_IN_RULES ? take_rules(r, in) : SW_OK;
    bool accepted;

    if (rc != SW_OK)
        return rc;
    if (r->engine == NULL)
        return sw_fail(r->err, SW_EBAD, _("the log does not begin with a ruleset"));
    mark_identities(r, in->body);
    if (r->before != NULL)
        r->before(r->ctx, in);
    if (r->facts_only) {
        accepted = sw_engine_replay_parsed(r->engine, in, w->parsed);
        sw_log_walk_finish_input(w, r->engine);
    } else {
        accepted = sw_engine_apply_parsed(r->engine, in, w->parsed, &r->fx, &why, &refused) ==
                   SW_VERDICT_ACCEPTED;
    }
    r->pos = in->seq;
    r->refused += !accepted;
    *more = r->each == NULL || r->each(r->ctx, accepted, &r->fx);
    sw_effects_reset(&r->fx);
    return SW_OK;
}

enum sw_code sw_query_log_end(struct sw_query *q, struct sw_hash_key *key, struct sw_input *last,
                              struct sw_err *err)
{
    struct sw_store_cursor u = sw_query_scan(q, QUERY_END);
    struct sw_lease lease = {0};
    enum sw_code rc;

    *last = (struct sw_input){0};
    while (sw_cursor_next(&u)) {
        last->seq = sw_get_int(&u);
        last->now = sw_get_int(&u);
    }
    rc = sw_cursor_end(&u, err);
    if (rc == SW_OK)
        rc = read_keys(q, &lease, err);
    *key = lease.key;
    return rc;
}

enum sw_code sw_replay_run(struct sw_replay *r)
{
    struct sw_log_reader log = {.pos = r->pos, .end = INT64_MAX, .with_own_events = r->facts_only};
    struct sw_log_batch batch = {0};
    const int64_t from = r->pos;
    enum sw_code rc = SW_OK, read;
    bool more = true;

    sw_log_reader_begin(&log, r->q);
    while (rc == SW_OK && more && sw_log_reader_next(&log, &batch, INPUTS_PER_BATCH)) {
        struct sw_log_walk w = {.batch = &batch};

        while (rc == SW_OK && more && sw_log_walk_next(&w, r->engine))
            rc = apply(r, &w, &more);
    }
    read = sw_log_reader_end(&log, rc == SW_OK ? r->err : NULL);
    rc = rc == SW_OK ? read : rc;
    r->is_whole &= !log.lacks_own_events || r->pos == from;
    sw_log_batch_free(&batch);
    sw_effects_free(&r->fx);
    return rc;
}

/* ---- stored decisions --------------------------------------------------------------------- */

static enum sw_code load_table(struct sw_replay *r, size_t table, const char *name)
{
    struct sw_store_cursor u = sw_query_scan(r->q, (enum sw_query_id)(QUERY_PERSISTED + table));
    /* A call for help or an application stays listed after its input has been purged. */
    const bool outlives_log = strcmp(name, "application") == 0 ||
                              strcmp(name, "review_item") == 0 ||
                              strcmp(name, "reported_change") == 0;
    int64_t unknown = 0;
    enum sw_code rc;

    while (sw_cursor_next(&u)) {
        unknown += !sw_engine_load_row(r->engine, table, u.cell);
        for (size_t i = 0; r->unused != NULL && outlives_log && i < u.n; i++) {
            if (u.cell[i].kind == SW_CELL_TEXT)
                mark_identities(r, u.cell[i].s);
        }
    }
    rc = sw_cursor_end(&u, r->err);
    if (rc == SW_OK && unknown > 0)
        rc = sw_fail(r->err, SW_EBAD,
                     _("database %s is damaged: %lld rows of the table %s name somebody "
                       "or something that is unknown; restore a backup"),
                     r->q->path, (long long)unknown, name);
    return rc;
}

static enum sw_code load_decisions(struct sw_replay *r)
{
    struct sw_persisted_shape shape;
    enum sw_code rc = SW_OK;

    for (size_t t = SW_PERSISTED_EVENTS + 1; rc == SW_OK && sw_persisted_shape(t, &shape) > 0; t++)
        rc = load_table(r, t, shape.name);
    if (rc == SW_OK)
        sw_engine_load_done(r->engine);
    return rc == SW_OK ? find_unused_identities(r) : rc;
}

enum sw_code sw_query_program(struct sw_query *q, struct sw_buf *out, struct sw_err *err)
{
    struct sw_store_cursor u =
        sw_query_scan(q, (enum sw_query_id)(QUERY_PERSISTED + SW_PERSISTED_COUNTY));
    struct sw_persisted_shape s;
    size_t n = sw_persisted_shape(SW_PERSISTED_COUNTY, &s);
    size_t column = 0;

    for (size_t i = 0; i < n; i++)
        column = strcmp(s.column[i].name, "version") == 0 ? i : column;
    while (sw_cursor_next(&u))
        sw_buf_str(out, u.cell[column].s);
    return sw_cursor_end(&u, err);
}

/* ---- loading the county ------------------------------------------------------------------- */

/* Loads the snapshot file into r->engine and sets r->pos to its log position. Whether the snapshot
 * matches the log is checked later, by check_engine(). Returns SW_EBUSY if loading fails after
 * the header was accepted, as happens when the file has just been replaced. */
static enum sw_code load_snapshot(struct sw_replay *r, const char *path)
{
    struct sw_lease lease = {.pos = INT64_MAX};
    struct sw_ruleset *rules = NULL;
    char digest[65];
    int64_t seq;
    bool found;
    enum sw_code rc = read_meta(r->q, "id", lease.id, sizeof(lease.id) - 1, &found, r->err);

    if (rc == SW_OK && !found)
        rc = fail_meta(r->q, "id", r->err);
    if (rc == SW_OK)
        rc = read_keys(r->q, &lease, r->err);
    if (rc == SW_OK)
        rc = sw_snapshot_peek(path, &lease, digest, &seq, r->err);
    if (rc == SW_OK)
        rc = sw_replay_rules(r, sw_str(digest), seq, &rules);
    if (rc == SW_OK)
        r->engine = sw_snapshot_load(path, &lease, rules, &seq, r->err);
    if (rc == SW_OK && r->engine == NULL)
        rc = SW_EBUSY;
    if (rc != SW_OK) {
        sw_ruleset_free(rules);
        return rc;
    }
    r->from = r->pos = seq;
    r->has_decisions = true;
    return SW_OK;
}

/* Reads the first number that a query selects, such as a log position, or 0 if it has no row. */
static enum sw_code read_position(struct sw_replay *r, enum sw_query_id query, int64_t *pos)
{
    struct sw_store_cursor u = sw_query_scan(r->q, query);

    *pos = 0;
    while (sw_cursor_next(&u))
        *pos = sw_get_int(&u);
    return sw_cursor_end(&u, r->err);
}

static void discard_engine(struct sw_replay *r)
{
    sw_engine_free(r->engine);
    *r = (struct sw_replay){.q = r->q,
                            .each = r->each,
                            .before = r->before,
                            .ctx = r->ctx,
                            .err = r->err,
                            .unused = r->unused};
}

static void on_erased(void *ctx, const struct sw_erased_row *r)
{
    (void)r;
    *(bool *)ctx = false;
}

/* Discards the engine of a snapshot or of an earlier call unless it matches this log. It does not
 * if the database was restored or has lost commits, or if the engine still holds data that an
 * erasure, or the purge at position `purged`, has removed. */
static enum sw_code check_engine(struct sw_replay *r, int64_t purged)
{
    struct sw_store_cursor u = sw_query_scan(r->q, QUERY_INPUT);
    bool is_ours = false;
    enum sw_code rc;

    sw_put_int(&u, r->pos);
    while (sw_cursor_next(&u)) {
        struct sw_input in = sw_get_input(&u);

        is_ours = r->pos > purged && sw_engine_ends_with(r->engine, &in);
    }
    rc = sw_cursor_end(&u, r->err);
    if (rc == SW_OK && is_ours && r->last_identity > 0)
        rc = check_identities(r, &is_ours);
    if (rc == SW_OK && is_ours)
        rc = sw_query_erased(r->q, r->pos, on_erased, &is_ours, r->err);
    if (rc == SW_OK && !is_ours)
        discard_engine(r);
    return rc;
}

/* Discards a follower's engine if the database has been restored since the last call. While the
 * county's time stands still, the new log can have the same input at the same position. */
static enum sw_code check_restores(struct sw_replay *r)
{
    int64_t offset;
    const enum sw_code rc = read_position(r, QUERY_MESSAGE_OFFSET, &offset);

    if (rc != SW_OK)
        return rc;
    if (r->is_whole && offset != r->message_offset)
        discard_engine(r);
    r->message_offset = offset;
    return SW_OK;
}

static enum sw_code replay_to_end(struct sw_replay *r, bool is_following)
{
    int64_t end;
    int64_t purged = 0;
    enum sw_code rc = read_position(r, QUERY_END, &end);

    if (rc == SW_OK)
        rc = read_position(r, QUERY_LAST_PURGE, &purged);
    if (rc == SW_OK && r->engine != NULL)
        rc = check_engine(r, purged);
    if (rc == SW_OK && (is_following || r->is_whole))
        rc = check_restores(r);
    if (rc == SW_OK)
        rc = load_identities(r);
    /* A follower waits for the input that ends a purge, or it would only have to start again. */
    if (rc != SW_OK || (r->engine != NULL && r->pos == end) || (is_following && purged == end))
        return rc;
    if (r->has_decisions)
        sw_engine_clear_decisions(r->engine);
    r->has_decisions = false;
    r->facts_only = true;
    return sw_replay_run(r);
}

static enum sw_code load(struct sw_replay *r, const char *snapshot, bool is_following)
{
    enum sw_code rc = r->engine == NULL && snapshot != NULL ? SW_EBUSY : SW_OK;

    for (int i = 0; i < SNAPSHOT_ATTEMPTS && rc == SW_EBUSY; i++)
        rc = load_snapshot(r, snapshot);
    rc = sw_query_begin(r->q, r->err);
    if (rc != SW_OK)
        return rc;
    rc = replay_to_end(r, is_following);
    if (rc == SW_OK && !is_following && r->engine != NULL && !r->has_decisions)
        rc = load_decisions(r);
    sw_query_end(r->q);
    return rc;
}

enum sw_code sw_replay_county(struct sw_replay *r, const char *snapshot)
{
    return load(r, snapshot, false);
}

enum sw_code sw_replay_follow(struct sw_replay *r, const char *snapshot)
{
    int64_t end;
    enum sw_code rc = read_position(r, QUERY_END, &end);

    if (rc == SW_OK && end != r->pos)
        rc = load(r, snapshot, true);
    if (rc == SW_OK)
        r->is_whole = r->engine != NULL;
    else if (!r->is_whole || (rc != SW_EIO && rc != SW_EBUSY && rc != SW_EFULL))
        discard_engine(r);
    return rc;
}

enum sw_code sw_replay_facts(struct sw_replay *r)
{
    const enum sw_code rc = load_identities(r);

    r->facts_only = true;
    return rc == SW_OK ? sw_replay_run(r) : rc;
}

enum sw_code sw_replay_rest(struct sw_replay *r)
{
    enum sw_code rc = sw_query_begin(r->q, r->err);

    if (rc != SW_OK)
        return rc;
    rc = sw_replay_facts(r);
    if (rc == SW_OK)
        rc = load_decisions(r);
    sw_query_end(r->q);
    return rc;
}

enum sw_code sw_query_engine(struct sw_query *q, const char *snapshot, struct sw_engine **out,
                             int64_t *pos, struct sw_err *err)
{
    struct sw_replay r = {.q = q, .err = err};
    enum sw_code rc = sw_replay_county(&r, snapshot);

    if (rc == SW_OK && r.engine == NULL)
        rc = sw_fail(err, SW_ENOTFOUND, _("the log is empty: nothing is known of a county yet"));
    if (rc != SW_OK) {
        sw_engine_free(r.engine);
        r.engine = NULL;
    }
    *out = r.engine;
    *pos = r.pos;
    return rc;
}
