/* purge.c - deletes expired events from the log, and redacts cases that were closed long ago. It
 * works in small slices, so that each commit stays short. Freed pages are reused, so the file stops
 * growing.
 *
 * Log rows are in order of arrival, so the scan starts with the oldest and ends at the first row
 * that is too recent to expire. The table `purge` has one row per month, with the number of
 * deleted rows and the position reached. An integrity check can thus account for the missing rows
 * and require that later ones have no gaps. A snapshot from before the row's `pos` still holds
 * purged data and must be discarded. */
#include "core/engine/submissions/application_queries.h"
#include "service/store/sql/sql_internal.h"
#include <shouwang/model/registry.h>
#include <stdlib.h>

enum statements {
    OLD,
    DROP,
    DROP_APPLICATION,
    DROP_OWN,
    DROP_REFUSED,
    DROP_VIEWS,
    LASTING_CASES,
    OLD_CHANGES,
    DROP_CHANGE,
    COUNT,
    CASES,
    CASE_SET,
    STEPS,
    STEP_SET,
    MESSAGES_SET,
    STATEMENTS
};
enum { SLICE = 1000, SLICE_CASES = 50 };

static const char count_purged[] =
    "INSERT INTO purge (month, until, n, pos) VALUES (?1, ?2, ?3, (SELECT pos FROM service))"
    " ON CONFLICT (month) DO UPDATE SET n = purge.n + ?3, pos = excluded.pos,"
    " until = CASE WHEN purge.until > ?2 THEN purge.until ELSE ?2 END";
/* Selects the closed cases whose retention period has ended and that have steps which are not yet
 * redacted. A case is left out while the table `sent` lists a message about it, which is for 60
 * days, because the outbox and the engine may still hold that text in order to send it. An expired
 * case can have such a message after a long outage. */
static const char closed_cases[] =
    "SELECT number, " CASE_CAUSES " FROM cases WHERE state = 'closed' AND updated < ?1"
    " AND redacted < (SELECT max(id) FROM step WHERE step.number = cases.number)"
    " AND number NOT IN (SELECT number FROM sent WHERE number IS NOT NULL)"
    " ORDER BY number LIMIT ?2";
/* Deletes expired audit records of access. Other kinds, such as tokens, stay in force. */
static const char drop_access_records[] =
    "DELETE FROM audit_record WHERE kind IN ('viewed', 'command', 'refused', 'login',"
    " 'login_failed', 'login_limit', 'device', 'active', 'session_ended', 'totp_used',"
    " 'totp_failed', 'listed', 'printed') AND at < ?1 RETURNING 1";
/* Deletes the application that an event brought, if it has expired. Applications are numbered in
 * the order of the log, so the search passes only those that this purge has kept. */
static const char drop_expired_application[] =
    "DELETE FROM application WHERE state = 'expired' AND number ="
    " (SELECT number FROM application WHERE event_key = ?1 ORDER BY number LIMIT 1) RETURNING 1";
static const char *const statements[STATEMENTS] = {
    [OLD] =
        "SELECT seq, now, kind, " EVENT_BODY ", CASE"
        " WHEN kind = 2 THEN 'reply' WHEN kind = 3 THEN 'delivery_report' WHEN kind = 4 AND seq <>"
        " (SELECT seq FROM event WHERE kind = 4 ORDER BY seq LIMIT 1) THEN 'tick'"
        " WHEN kind = 7 THEN 'outage' WHEN kind = 11 THEN 'batch'"
        " END FROM event WHERE seq > ?1 ORDER BY seq LIMIT ?2",
    [DROP] = "DELETE FROM event WHERE seq = ?1",
    [DROP_APPLICATION] = drop_expired_application,
    [DROP_OWN] = "DELETE FROM own_event WHERE type = ?1 AND at < ?2 RETURNING 1",
    /* Deletes rejected inputs that are too old to be retried. */
    [DROP_REFUSED] = "DELETE FROM rejected WHERE at < ?1 RETURNING length(body)",
    [DROP_VIEWS] = drop_access_records,
    [LASTING_CASES] = "SELECT household, min(opened) FROM cases WHERE opened < ?1"
                      " AND (state <> 'closed' OR updated >= ?1) GROUP BY household",
    [OLD_CHANGES] = "SELECT seq, at, unseal('audit_record.data', data) FROM audit_record"
                    " WHERE kind = 'changed' AND at < ?1",
    [DROP_CHANGE] = "DELETE FROM audit_record WHERE seq = ?1",
    [COUNT] = count_purged,
    [CASES] = closed_cases,
    [CASE_SET] = "UPDATE cases SET name = '', causes = seal('cases.causes', ?2),"
                 " redacted = (SELECT max(id) FROM step WHERE number = ?1) WHERE number = ?1",
    [STEPS] = "SELECT id, " STEP_DATA " FROM step WHERE number = ?1 ORDER BY id",
    [STEP_SET] = "UPDATE step SET text = '', data = seal('step.data', ?2) WHERE id = ?1",
    [MESSAGES_SET] = "UPDATE message SET body = seal('message.body', ?2), detail = ''"
                     " WHERE number = ?1",
};
const struct sw_statements sw_purge_statements = {statements, STATEMENTS};

static sw_time cutoff_of(const struct sw_purge *w, struct sw_str type)
{
    for (size_t i = 0; i < w->types.n; i++) {
        if (sw_str_eq(w->types.at[i].type, type))
            return w->types.at[i].before;
    }
    return 0;
}

static enum sw_code drop(struct sw_db *db, enum statements text, int64_t seq, struct sw_err *err)
{
    struct sw_store_cursor u = sw_db_cursor(db, (int)text);

    sw_put_int(&u, seq);
    return sw_cursor_run(&u, err);
}

/* Runs a statement, and adds the number of rows that it returns to *n. */
static enum sw_code run_and_count(struct sw_store_cursor *u, int64_t *n, struct sw_err *err)
{
    while (sw_cursor_next(u))
        ++*n;
    return sw_cursor_end(u, err);
}

/* Deletes the application with this event key if it has expired, and counts it in *n. */
static enum sw_code drop_application(struct sw_db *db, int64_t key, int64_t *n, struct sw_err *err)
{
    struct sw_store_cursor u = sw_db_cursor(db, DROP_APPLICATION);

    sw_put_int(&u, key);
    return run_and_count(&u, n, err);
}

/* Returns the latest of the purge's expiry times, over all types of input. */
static sw_time newest_of(const struct sw_purge *w)
{
    sw_time newest = 0;

    for (size_t i = 0; i < w->types.n; i++)
        newest = w->types.at[i].before > newest ? w->types.at[i].before : newest;
    return newest;
}

/* Deletes an expired input. A tick waits in *tick and goes only when the next one follows, because
 * a replay needs it to apply an input that stays on its own day. */
static enum sw_code drop_expired(struct sw_db *db, struct sw_purge *w, const struct sw_input *in,
                                 int64_t *tick, struct sw_err *err)
{
    const int64_t seq = in->kind == SW_IN_TICK ? *tick : in->seq;

    if (in->kind == SW_IN_TICK)
        *tick = in->seq;
    w->deleted += seq != 0;
    return seq == 0 ? SW_OK : drop(db, DROP, seq, err);
}

static enum sw_code purge_log(struct sw_db *db, struct sw_purge *w, struct sw_err *err)
{
    const struct sw_registry registry = {.key = w->key};
    struct sw_store_cursor u = sw_db_cursor(db, OLD);
    sw_time newest = newest_of(w);
    int64_t tick = 0;
    struct sw_arena arena = {0};
    enum sw_code rc = SW_OK;
    int n = 0;

    sw_put_int(&u, w->after);
    sw_put_int(&u, SLICE);
    w->done = true;
    while (rc == SW_OK && sw_cursor_next(&u)) {
        struct sw_input in = sw_get_input(&u);
        struct sw_str type = sw_get_str(&u);
        int64_t applications = 0;
        int64_t key = 0; /* of the application that the input brought */

        if (in.now >= newest && in.now >= w->applications) {
            n = 0;
            break;
        }
        w->after = in.seq;
        n++;
        sw_arena_reset(&arena);
        if (in.kind == SW_IN_EVENT) {
            const struct sw_json *event = sw_stored_json(in.body, &arena);

            type = sw_json_text(event, "type");
            if (in.now < w->applications && sw_str_is(type, SW_APPLICATION_ADD))
                key = (int64_t)sw_event_key(&registry, sw_json_text(event, "source"),
                                            sw_json_text(event, "id"));
        }
        if (key != 0)
            rc = drop_application(db, key, &applications, err);
        if (rc == SW_OK && (applications > 0 || in.now < cutoff_of(w, type)))
            rc = drop_expired(db, w, &in, &tick, err);
        else
            tick = 0;
    }
    sw_arena_free(&arena);
    w->done = n < SLICE;
    return sw_cursor_finish(&u, rc, err);
}

/* ---- cases -------------------------------------------------------------------------------- */

static enum sw_code set_redacted(struct sw_db *db, const struct sw_purge *w, enum statements text,
                                 int64_t id, struct sw_str json, struct sw_err *err)
{
    struct sw_store_cursor u = sw_db_cursor(db, (int)text);
    struct sw_buf rest = {0};
    enum sw_code rc;

    w->redact(json, &rest);
    sw_put_int(&u, id);
    sw_put_str(&u, sw_buf_view(&rest));
    rc = sw_cursor_run(&u, err);
    sw_buf_free(&rest);
    return rc;
}

/* Deletes the texts of a case's messages and steps. The data that statistics need stays. */
static enum sw_code blank_case(struct sw_db *db, const struct sw_purge *w, int64_t number,
                               struct sw_err *err)
{
    struct sw_store_cursor u = sw_db_cursor(db, MESSAGES_SET);
    enum sw_code rc;

    sw_put_int(&u, number);
    sw_put_str(&u, SW_STR("~0"));
    rc = sw_cursor_run(&u, err);
    u = sw_db_cursor(db, STEPS);
    sw_put_int(&u, number);
    while (rc == SW_OK && sw_cursor_next(&u)) {
        int64_t id = sw_get_int(&u);

        rc = set_redacted(db, w, STEP_SET, id, sw_get_str(&u), err);
    }
    return sw_cursor_finish(&u, rc, err);
}

static enum sw_code redact_cases(struct sw_db *db, struct sw_purge *w, int64_t *others,
                                 struct sw_err *err)
{
    struct sw_store_cursor u = sw_db_cursor(db, CASES);
    enum sw_code rc = SW_OK;
    int n = 0;

    sw_put_int(&u, w->cases);
    sw_put_int(&u, SLICE_CASES);
    while (rc == SW_OK && sw_cursor_next(&u)) {
        int64_t number = sw_get_int(&u);

        n++;
        rc = blank_case(db, w, number, err);
        if (rc == SW_OK)
            rc = set_redacted(db, w, CASE_SET, number, sw_get_str(&u), err);
    }
    *others += n;
    w->done = n < SLICE_CASES;
    return sw_cursor_finish(&u, rc, err);
}

/* ---- records of changes ------------------------------------------------------------------- */

/* The households with a case that began before the retention period and has not expired. */
struct lasting_cases {
    struct sw_intern households;
    SW_ROWS(sw_time) opened;
};

static enum sw_code find_lasting(struct sw_db *db, sw_time cutoff, struct lasting_cases *all,
                                 struct sw_err *err)
{
    struct sw_store_cursor u = sw_db_cursor(db, LASTING_CASES);

    sw_put_int(&u, cutoff);
    while (sw_cursor_next(&u)) {
        const uint32_t i = sw_intern_add(&all->households, sw_get_str(&u));

        if (i == all->opened.n)
            *SW_ADD(all->opened) = sw_get_int(&u);
    }
    return sw_cursor_end(&u, err);
}

/* Deletes the expired records of changes. One that is part of a case's timeline lasts as long as
 * that case. */
static enum sw_code drop_changes(struct sw_db *db, sw_time cutoff, int64_t *n, struct sw_err *err)
{
    struct lasting_cases lasting = {.households = {.count = 0}};
    enum sw_code rc = find_lasting(db, cutoff, &lasting, err);
    struct sw_store_cursor u = sw_db_cursor(db, OLD_CHANGES);
    struct sw_arena arena = {0};

    sw_put_int(&u, cutoff);
    while (rc == SW_OK && sw_cursor_next(&u)) {
        const int64_t seq = sw_get_int(&u);
        const sw_time at = sw_get_int(&u);
        const struct sw_json *values =
            sw_json_get(sw_stored_json(sw_get_str(&u), &arena), "values");
        const struct sw_str id = sw_json_text(values, "household");
        const uint32_t i = id.n == 0 ? SW_NONE : sw_intern_find(&lasting.households, id);

        if (i >= lasting.opened.n || at < lasting.opened.at[i]) {
            rc = drop(db, DROP_CHANGE, seq, err);
            ++*n;
        }
        sw_arena_reset(&arena);
    }
    sw_arena_free(&arena);
    sw_intern_free(&lasting.households);
    free(lasting.opened.at);
    return sw_cursor_finish(&u, rc, err);
}

/* ---- one slice ---------------------------------------------------------------------------- */

/* Deletes expired rows outside the log: rejected inputs, the engine's own events, and audit records
 * of access and of changes. */
static enum sw_code drop_others(struct sw_store *s, struct sw_db *db, struct sw_purge *w,
                                int64_t *others, struct sw_err *err)
{
    struct sw_store_cursor u = sw_db_cursor(db, DROP_REFUSED);
    enum sw_code rc;

    sw_put_int(&u, newest_of(w));
    for (; sw_cursor_next(&u); ++*others)
        s->unlisted += sw_get_int(&u);
    rc = sw_cursor_end(&u, err);
    for (size_t i = 0; rc == SW_OK && i < w->types.n; i++) {
        u = sw_db_cursor(db, DROP_OWN);
        sw_put_str(&u, w->types.at[i].type);
        sw_put_int(&u, w->types.at[i].before);
        /* Add these events, which the engine itself had generated, to the count of
         * deleted rows. They are also in memory and in the snapshot, and a nonzero count causes
         * both to be rebuilt. */
        rc = run_and_count(&u, &w->deleted, err);
    }
    if (rc == SW_OK)
        rc = drop_changes(db, w->cases, others, err);
    if (rc != SW_OK)
        return rc;
    u = sw_db_cursor(db, DROP_VIEWS);
    sw_put_int(&u, w->cases);
    return run_and_count(&u, others, err);
}

enum sw_code sw_store_purge(struct sw_store *s, struct sw_purge *w, struct sw_err *err)
{
    struct sw_db own = sw_db_view(&s->db, statements, STATEMENTS);
    int64_t others = 0; /* rows deleted or redacted that the engine does not hold in memory */
    int64_t from_log;
    enum sw_code rc;

    w->deleted = 0;
    rc = purge_log(&own, w, err);
    from_log = w->deleted;
    if (rc == SW_OK && w->done)
        rc = drop_others(s, &own, w, &others, err);
    if (rc == SW_OK && w->deleted > 0) {
        struct sw_store_cursor u = sw_db_cursor(&own, COUNT);

        sw_put_str(&u, w->month);
        sw_put_int(&u, w->after);
        sw_put_int(&u, from_log);
        rc = sw_cursor_run(&u, err);
    }
    if (rc == SW_OK && w->done && w->cases != 0)
        rc = redact_cases(&own, w, &others, err);
    s->has_erased |= w->deleted + others > 0;
    sw_db_end_view(&own);
    return rc;
}
