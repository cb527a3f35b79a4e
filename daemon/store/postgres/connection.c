/* connection.c - connects to the server, sends statements in a pipeline, and words their errors.
 *
 * A batch of a thousand rows thus costs a few round trips. libpq before version 14 has no pipeline,
 * and takes one for each statement. */
#include "connection.h"
#include <poll.h>
#include <shouwang/base/clock.h>
#include <shouwang/base/file.h>
#include <shouwang/base/i18n.h>

#ifdef LIBPQ_HAS_PIPELINING
enum { AHEAD = PG_PENDING_MAX };
#else
enum { AHEAD = 1 };
#define PQenterPipelineMode(conn) 1
#define PQpipelineSync(conn)      1
#define PQsendFlushRequest(conn)  1
#endif

enum { OLDEST_SERVER = 120000, BINARY = 1 };

/* ---- errors ------------------------------------------------------------------------------- */

/* Maps the beginning of an SQLSTATE to an error code and a message. */
static const struct {
    const char *state;
    enum sw_code code;
    const char *text;
} outcomes[] = {
    {"53", SW_EFULL, N_("the server lacks disk space or memory; free some space on it")},
    {"57014", SW_EBUSY, N_("this took too long and was stopped; ask for less")},
    {"55P03", SW_EBUSY, N_("another program is writing to it")},
    {"40", SW_EBUSY, N_("another program is writing to it")},
    {"42501", SW_EBAD, N_("a privilege is missing; the role must own its schema and tables")},
    {"25006", SW_EIO, N_("it may only be read; look at owner and permissions")},
    {"08", SW_EIO, N_("the connection was lost")},
    {"57", SW_EIO, N_("the connection was lost")},
    {"58", SW_EIO, N_("the disk failed; look at the system's log")},
    {"XX", SW_EBAD, N_("it is damaged; restore a backup")},
    {"", SW_EBAD, N_("this should not happen; report it")},
};

void sw_pg_fail(struct sw_pg_connection *c, enum sw_code code, const char *format, ...)
{
    va_list ap;

    if (c->has_failed)
        return;
    c->has_failed = true;
    va_start(ap, format);
    sw_vfail(&c->error, code, format, ap);
    va_end(ap);
    sw_fail_prefix(&c->error, _("database %s"), c->url);
}

void sw_pg_disconnect(struct sw_pg_connection *c)
{
    PQfinish(c->conn);
    c->conn = NULL;
    c->pending = 0;
}

static void fail_lost(struct sw_pg_connection *c)
{
    sw_pg_fail(c, SW_EIO, "%s", _("the connection was lost"));
    sw_pg_disconnect(c);
}

/* Records the server's error. Its DETAIL is left out, because that quotes the row. */
static void fail_result(struct sw_pg_connection *c, const PGresult *r)
{
    const char *state = PQresultErrorField(r, PG_DIAG_SQLSTATE);
    size_t i = 0;

    if (state == NULL) { /* the error is libpq's own */
        fail_lost(c);
        return;
    }
    while (!sw_str_starts(sw_str(state), sw_str(outcomes[i].state)))
        i++;
    sw_pg_fail(c, outcomes[i].code, "%s (PostgreSQL %s: %s)", _(outcomes[i].text), state,
               PQresultErrorField(r, PG_DIAG_MESSAGE_PRIMARY));
}

/* ---- the pipeline ------------------------------------------------------------------------- */

static int poll_input(const struct sw_pg_connection *c, int milliseconds)
{
    return poll(&(struct pollfd){.fd = PQsocket(c->conn), .events = POLLIN}, 1, milliseconds);
}

bool sw_pg_is_lost(const struct sw_pg_connection *c)
{
    return c->conn == NULL || poll_input(c, 0) > 0;
}

/* Works like PQgetResult(), but closes the connection at the deadline. */
static PGresult *next_result(struct sw_pg_connection *c)
{
    while (c->conn != NULL && PQisBusy(c->conn)) {
        sw_time deadline = c->deadline == NULL ? 0 : *c->deadline;
        sw_time left = deadline - sw_monotonic();

        if (poll_input(c, deadline == 0 ? -1 : left < 0 ? 0 : (int)(left / 1000)) == 0) {
            sw_pg_fail(c, SW_EBUSY, "%s", _("the server did not answer in time"));
            sw_pg_disconnect(c);
        } else if (!PQconsumeInput(c->conn)) {
            fail_lost(c);
        }
    }
    return PQgetResult(c->conn);
}

PGresult *sw_pg_wait(struct sw_pg_connection *c)
{
    PGresult *r = NULL;

    if (c->pending > 0 && !PQpipelineSync(c->conn))
        fail_lost(c);
    for (int i = 0; i < c->pending; i++) {
        PQclear(r);
        r = next_result(c);
        if (PQresultStatus(r) == PGRES_FATAL_ERROR)
            fail_result(c, r);
        else if (c->must_change[i] && strcmp(PQcmdTuples(r), "1") != 0)
            sw_pg_fail(c, SW_EBAD, "%s (%s)", _("it is damaged; restore a backup"), PQcmdStatus(r));
        PQclear(next_result(c)); /* NULL ends each statement's results */
    }
    if (AHEAD > 1 && c->pending > 0) {
        /* A statement outside a transaction is committed only now, and that can fail. */
        PGresult *end = next_result(c);

        if (PQresultStatus(end) == PGRES_FATAL_ERROR)
            fail_lost(c);
        PQclear(end);
    }
    c->pending = 0;
    if (!c->has_failed)
        return r;
    PQclear(r);
    return NULL;
}

static bool can_send(struct sw_pg_connection *c)
{
    if (c->pending == AHEAD)
        PQclear(sw_pg_wait(c));
    return !c->has_failed;
}

static void note_sent(struct sw_pg_connection *c, bool is_sent)
{
    if (is_sent)
        c->must_change[c->pending++] = false;
    else
        fail_lost(c);
}

void sw_pg_send(struct sw_pg_connection *c, const char *sql, const struct sw_pg_values *v)
{
    static const struct sw_pg_values none = {0};

    v = v == NULL ? &none : v;
    if (can_send(c))
        note_sent(c, PQsendQueryParams(c->conn, sql, v->n, v->type, v->value, v->length,
                                       v->is_binary, BINARY));
}

void sw_pg_prepare(struct sw_pg_connection *c, const char *name, const char *sql,
                   const struct sw_pg_values *v)
{
    if (can_send(c))
        note_sent(c, PQsendPrepare(c->conn, name, sql, v->n, v->type));
}

void sw_pg_send_prepared(struct sw_pg_connection *c, const char *name, const struct sw_pg_values *v)
{
    if (can_send(c))
        note_sent(
            c, PQsendQueryPrepared(c->conn, name, v->n, v->value, v->length, v->is_binary, BINARY));
}

void sw_pg_flush(struct sw_pg_connection *c)
{
    if (c->pending > 0 && (!PQsendFlushRequest(c->conn) || PQflush(c->conn) != 0))
        fail_lost(c);
}

void sw_pg_reset(struct sw_pg_connection *c)
{
    PQclear(sw_pg_wait(c));
    c->has_failed = false;
    sw_pg_send(c, "ROLLBACK", NULL);
    sw_pg_send(c, "DEALLOCATE ALL", NULL);
    PQclear(sw_pg_wait(c));
}

/* ---- connecting --------------------------------------------------------------------------- */

/* The statements are written for indexes and nested loops, as SQLite runs them. Other plans are
 * turned off, because a plan that was made for an empty table stays in use while the table grows.
 */
static const char session[] =
    "SELECT current_setting('server_encoding'), CAST(current_user AS text),"
    " CAST(current_schema() <> 'public'"
    " AND has_schema_privilege(current_schema(), 'CREATE') AS text),"
    " count(set_config(name, value, false)) FROM (VALUES"
    " ('search_path', quote_ident(current_schema())), ('jit', 'off'),"
    " ('enable_seqscan', 'off'), ('enable_bitmapscan', 'off'), ('enable_hashjoin', 'off'),"
    " ('enable_mergejoin', 'off'), ('plan_cache_mode', 'force_generic_plan'),"
    " ('synchronous_commit', 'on'), ('lock_timeout', '20s'), ('statement_timeout', '0'),"
    " ('idle_in_transaction_session_timeout', '0')) AS setting (name, value)";

static void ignore_notice(void *ctx, const char *text)
{
    (void)ctx;
    (void)text;
}

static void set_up(struct sw_pg_connection *c)
{
    PGresult *r;

    PQsetNoticeProcessor(c->conn, ignore_notice, NULL);
    SW_ASSERT(PQenterPipelineMode(c->conn));
    if (PQserverVersion(c->conn) < OLDEST_SERVER)
        sw_pg_fail(c, SW_EINVALID, "%s", _("PostgreSQL 12 or later is needed"));
    sw_pg_send(c, session, NULL);
    r = sw_pg_wait(c);
    if (r != NULL && strcmp(PQgetvalue(r, 0, 0), "UTF8") != 0)
        sw_pg_fail(c, SW_EINVALID, _("its encoding is %s; create it with ENCODING 'UTF8'"),
                   PQgetvalue(r, 0, 0));
    else if (r != NULL && strcmp(PQgetvalue(r, 0, 2), "true") != 0)
        sw_pg_fail(c, SW_EINVALID,
                   _("the role has no schema in which it may create tables; have the administrator "
                     "run: CREATE SCHEMA AUTHORIZATION %s"),
                   PQgetvalue(r, 0, 1));
    PQclear(r);
}

/* Records why connecting failed. libpq gives no SQLSTATE for that, only a line for each host. A
 * refusal in another language than English therefore counts as a server that is away. */
static void fail_connecting(struct sw_pg_connection *c)
{
    static const char *const refusals[] = {"password",      "does not exist",
                                           "pg_hba.conf",   "permission denied",
                                           "not permitted", "authentication failed",
                                           "certificate",   "support SSL",
                                           "URI",           "invalid "};
    struct sw_str rest = sw_str(PQerrorMessage(c->conn));
    struct sw_str line;

    while (sw_str_split(&rest, '\n', &line)) {
        const char *reason = memmem(line.p, line.n, "FATAL: ", 7);

        if (reason != NULL)
            line = sw_str_trim(sw_str_sub(line, (size_t)(reason + 7 - line.p), line.n));
        for (size_t i = 0; i < SW_COUNTOF(refusals); i++) {
            if (sw_str_has(line, refusals[i]))
                sw_pg_fail(c, SW_EINVALID, _("cannot log in; check url: and password_file: (%.*s)"),
                           SW_STR_ARG(line));
        }
    }
    rest = sw_str(PQerrorMessage(c->conn));
    sw_str_split(&rest, '\n', &line);
    sw_pg_fail(c, SW_EIO, _("no primary server answers; check the address and that it runs (%.*s)"),
               SW_STR_ARG(line));
}

static PGconn *dial(const struct sw_pg_connection *c, const char *password)
{
    static const char *const names[] = {
        [PG_WRITER] = "shouwang writer", [PG_READER] = "shouwang reader", [PG_LOCK] = PG_LOCK_NAME};
    /* The URL may override the settings that come before it. */
    const char *const settings[][2] = {
        {"connect_timeout", "3"},
        {"tcp_user_timeout", "15000"},
        {"keepalives_idle", "5"},
        {"keepalives_interval", "2"},
        {"gssencmode", "disable"},
        /* libpq would look in the home folder, and give up under ProtectHome=. */
        {"sslcert", "/nonexistent"},
        {"dbname", c->url},
        {"target_session_attrs", "read-write"},
        {"client_encoding", "UTF8"},
        {"application_name", names[c->role]},
        {"password", password},
    };
    const char *key[SW_COUNTOF(settings) + 1] = {NULL};
    const char *value[SW_COUNTOF(settings) + 1] = {NULL};

    for (size_t i = 0; i < SW_COUNTOF(settings); i++) {
        key[i] = settings[i][0];
        value[i] = settings[i][1];
    }
    return PQconnectdbParams(key, value, true);
}

void sw_pg_connect(struct sw_pg_connection *c)
{
    struct sw_buf password = {0};
    struct sw_err err;

    sw_pg_disconnect(c);
    c->has_failed = false;
    if (c->password_file != NULL && sw_file_secret(c->password_file, &password, &err) != SW_OK)
        sw_pg_fail(c, SW_EINVALID, "password_file: %s", err.text);
    else if (PQstatus(c->conn = dial(c, password.p)) != CONNECTION_OK)
        fail_connecting(c);
    else
        set_up(c);
    sw_buf_free(&password);
    if (c->has_failed)
        sw_pg_disconnect(c);
}
