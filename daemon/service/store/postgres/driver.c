/* driver.c - runs the statements of store/sql/ on PostgreSQL: transactions, parameters and rows.
 *
 * Values are encrypted and decrypted here, in the client. A scan uses a cursor of the server, so
 * that the log never has to fit in memory and other statements can run between its rows. */
#include "base/text/i18n.h"
#include "connection_internal.h"
#include "service/store/sql/sealed.h"
#include <endian.h>
#include <stdlib.h>

/* The object ids of PostgreSQL's types, from pg_type. */
enum { BOOL = 16, BYTEA = 17, INT8 = 20, INT4 = 23, TEXT = 25, FLOAT8 = 701 };
enum { PORTION = 1000 }; /* rows that a scan fetches at a time */

struct statement {
    struct sw_pg_statement is;
    const char *name;
    bool is_prepared;
};

struct session {
    struct sw_pg_connection c;
    struct sw_intern texts; /* gives a statement's index in `statements` */
    SW_ROWS(struct statement *) statements;
    struct sw_arena arena;
    struct sw_arena scratch; /* holds the parameters of one statement */
    /* The users of the open transaction: SQL_BEGIN, each SQL_HOLD and each scan. 0 if none is open.
     */
    int depth;
    bool is_writing;
    unsigned scans;         /* numbers the server's cursors */
    struct answer *awaited; /* the scan whose next portion is on its way, or NULL */
};

/* The rows of a running query. */
struct answer {
    PGresult *rows;
    PGresult *ahead; /* a scan's next portion, once it has been received */
    int next;
    bool is_scan;
    unsigned scan;
    struct sw_arena texts; /* the decrypted values of the current row */
};

static enum sw_code outcome(const struct session *s, struct sw_err *err)
{
    return s->c.has_failed ? sw_fail(err, s->c.error.code, "%s", s->c.error.text) : SW_OK;
}

static struct statement *statement_of(struct session *s, const char *sql)
{
    uint32_t i = sw_intern_add(&s->texts, sw_str(sql));

    if (i == s->statements.n) {
        struct statement *added = SW_ARENA_NEW(&s->arena, struct statement);

        added->is = sw_pg_translate(sql, &s->arena);
        added->name = sw_arena_printf(&s->arena, "s%u", i).p;
        *SW_ADD(s->statements) = added;
    }
    return s->statements.at[i];
}

/* ---- transactions ------------------------------------------------------------------------- */

/* Ends any transaction and makes the session usable again, if that is possible. After a failure it
 * is unknown which statements the server has prepared, so all are prepared again. */
static void recover(struct session *s)
{
    s->depth = 0;
    s->is_writing = false;
    for (size_t i = 0; i < s->statements.n; i++)
        s->statements.at[i]->is_prepared = false;
    if (s->c.role == PG_READER)
        sw_pg_connect(&s->c);
    else
        sw_pg_reset(&s->c);
}

static void hold(struct session *s)
{
    if (s->depth++ == 0)
        sw_pg_send(&s->c, "BEGIN ISOLATION LEVEL REPEATABLE READ", NULL);
}

static void release(struct session *s)
{
    if (--s->depth > 0)
        return;
    sw_pg_send(&s->c, "COMMIT", NULL);
    PQclear(sw_pg_wait(&s->c));
    if (s->c.has_failed && s->c.role == PG_READER)
        sw_pg_disconnect(&s->c); /* so that its transaction does not stay open */
}

static void commit(struct session *s)
{
    /* The server skips the COMMIT after an error, but does not know what expect_one_row() asks. */
    if (memchr(s->c.must_change, 1, (size_t)s->c.pending) != NULL)
        PQclear(sw_pg_wait(&s->c));
    release(s);
    s->is_writing = s->c.has_failed;
}

/* ---- encrypted values --------------------------------------------------------------------- */

/* Returns an integer's digits, or the bytes of a text. */
static struct sw_str text_of(const struct sw_cell *v, struct sw_arena *arena)
{
    return v->kind == SW_CELL_INT ? sw_arena_printf(arena, "%lld", (long long)v->i) : v->s;
}

/* Encrypts or decrypts *v into `arena`, as the SQL functions of sql/sealed.c do. `row` may be NULL.
 */
static void convert(struct sw_db *db, bool seals, struct sw_str column, const struct sw_cell *row,
                    struct sw_cell *v, struct sw_arena *arena)
{
    struct session *s = db->handle;
    struct sw_err err;
    enum sw_code rc;

    if (v->kind == SW_CELL_NULL)
        return;
    v->kind = seals ? SW_CELL_BYTES : SW_CELL_TEXT;
    if (v->s.n == 0 && row == NULL)
        return;
    rc = (seals ? sw_sealer_seal : sw_sealer_unseal)(
        db->sealer, column, row == NULL ? SW_STR("") : text_of(row, arena), &v->s, &err);
    if (rc == SW_OK)
        v->s = sw_arena_str(arena, v->s);
    else if (rc == SW_EUNKNOWN)
        sw_pg_fail(&s->c, SW_EBAD, "%s (%s)", _("it is damaged; restore a backup"), err.text);
    else
        sw_pg_fail(&s->c, SW_EBAD, "%s", err.text);
}

/* ---- parameters --------------------------------------------------------------------------- */

static void add_value(struct sw_pg_values *out, struct sw_cell v, struct sw_arena *arena)
{
    /* The server infers the type of a NULL. */
    static const Oid types[] = {[SW_CELL_INT] = INT8,
                                [SW_CELL_REAL] = FLOAT8,
                                [SW_CELL_TEXT] = TEXT,
                                [SW_CELL_BYTES] = BYTEA};
    struct sw_str bytes = v.kind == SW_CELL_NULL ? SW_STR("") : v.s;
    int i = out->n++;

    if (v.kind == SW_CELL_INT || v.kind == SW_CELL_REAL) {
        uint64_t bits = htobe64((uint64_t)v.i);

        bytes = sw_arena_str(arena, (struct sw_str){(const char *)&bits, sizeof(bits)});
    } else if (v.kind == SW_CELL_TEXT) {
        /* The server refuses invalid text, so one bad byte from outside would stop the county.
         * Free text is encrypted, and so is stored unchanged. */
        bytes = sw_stored_text(v.s, arena);
    }
    out->type[i] = types[v.kind];
    out->value[i] = v.kind == SW_CELL_NULL ? NULL : bytes.n == 0 ? "" : bytes.p;
    out->length[i] = (int)bytes.n;
    out->is_binary[i] = true;
}

static void bind_values(struct sw_store_cursor *u, const struct sw_pg_statement *is,
                        struct sw_pg_values *out)
{
    struct sw_db *db = u->reader;
    struct session *s = db->handle;
    struct sw_err err;

    /* Load the keys first, because those queries use the scratch space too. */
    if (is->seals && db->sealer->keys.data.n == 0 && sw_sealer_load(db->sealer, &err) != SW_OK)
        sw_pg_fail(&s->c, SW_EBAD, "%s", err.text);
    sw_arena_reset(&s->scratch);
    for (out->n = 0; out->n < is->n && !s->c.has_failed;) {
        const struct sw_pg_parameter *p = &is->parameter[out->n];
        struct sw_cell v = u->cell[p->cell];

        if (p->sealed.n > 0)
            convert(db, true, p->sealed, p->row < 0 ? NULL : &u->cell[p->row], &v, &s->scratch);
        add_value(out, v, &s->scratch);
    }
}

/* ---- rows --------------------------------------------------------------------------------- */

static struct sw_cell cell_at(const PGresult *r, int row, int column)
{
    struct sw_str bytes = {PQgetvalue(r, row, column), (size_t)PQgetlength(r, row, column)};
    Oid type = PQftype(r, column);
    uint64_t bits;

    if (PQgetisnull(r, row, column))
        return (struct sw_cell){.kind = SW_CELL_NULL};
    if (type != INT8 && type != INT4 && type != BOOL && type != FLOAT8)
        return (struct sw_cell){.kind = type == BYTEA ? SW_CELL_BYTES : SW_CELL_TEXT, .s = bytes};
    bits = (bytes.p[0] & 0x80) != 0 ? UINT64_MAX : 0;
    for (size_t i = 0; i < bytes.n; i++)
        bits = bits << 8 | (unsigned char)bytes.p[i];
    return (struct sw_cell){.kind = type == FLOAT8 ? SW_CELL_REAL : SW_CELL_INT,
                            .i = (int64_t)bits};
}

static void read_row(struct sw_store_cursor *u, struct answer *a)
{
    int n = PQnfields(a->rows);

    SW_ASSERT(n <= SW_CELLS);
    sw_arena_reset(&a->texts);
    for (int i = 0; i < n; i++)
        u->cell[i] = cell_at(a->rows, a->next, i);
    for (int i = 0; i < n; i++) {
        const char *name = PQfname(a->rows, i);
        const struct sw_cell *row = NULL;
        size_t length;

        if (u->cell[i].kind != SW_CELL_BYTES || strchr(name, '.') == NULL)
            continue;
        length = strcspn(name, " ");
        if (name[length] != '\0') {
            int at = PQfnumber(a->rows, name + length + 1);

            SW_ASSERT(at >= 0);
            row = &u->cell[at];
        }
        convert(u->reader, false, (struct sw_str){name, length}, row, &u->cell[i], &a->texts);
    }
    u->n = (size_t)n;
    a->next++;
}

/* Asks for a scan's next portion, which the server prepares while the caller works. */
static void request_portion(struct session *s, struct answer *a)
{
    sw_pg_send(&s->c, sw_arena_printf(&a->texts, "FETCH %d FROM c%u", PORTION, a->scan).p, NULL);
    sw_pg_flush(&s->c);
    s->awaited = a;
}

/* Receives the portion that is on its way, if any. Call it before sending anything else. */
static void receive_portion(struct session *s)
{
    if (s->awaited != NULL)
        s->awaited->ahead = sw_pg_wait(&s->c);
    s->awaited = NULL;
}

static void fetch(struct session *s, struct answer *a)
{
    if (a->is_scan && a->rows == NULL)
        request_portion(s, a);
    receive_portion(s);
    PQclear(a->rows);
    a->rows = a->is_scan ? a->ahead : sw_pg_wait(&s->c);
    a->ahead = NULL;
    a->next = 0;
    if (a->is_scan && PQntuples(a->rows) == PORTION)
        request_portion(s, a);
}

/* ---- running a statement ------------------------------------------------------------------ */

static void send_statement(struct session *s, struct statement *st, struct sw_store_cursor *u)
{
    struct answer *a = st->is.kind == PG_CHANGE ? NULL : sw_calloc(1, sizeof(*a));
    struct sw_pg_values values;

    bind_values(u, &st->is, &values);
    if (a != NULL && st->is.kind == PG_SCAN) {
        *a = (struct answer){.is_scan = true, .scan = s->scans++};
        hold(s);
        sw_pg_send(
            &s->c,
            sw_arena_printf(&s->scratch, "DECLARE c%u NO SCROLL CURSOR FOR %s", a->scan, st->is.sql)
                .p,
            &values);
    } else {
        if (!st->is_prepared)
            sw_pg_prepare(&s->c, st->name, st->is.sql, &values);
        st->is_prepared = true;
        sw_pg_send_prepared(&s->c, st->name, &values);
    }
    u->answer = a;
    if (a != NULL)
        fetch(s, a);
    else if (!s->is_writing)
        PQclear(sw_pg_wait(&s->c));
}

static void start(struct sw_store_cursor *u)
{
    struct sw_db *db = u->reader;
    struct session *s = db->handle;
    struct statement *st = db->stmt[u->query];

    receive_portion(s);
    if (st == NULL)
        db->stmt[u->query] = st = statement_of(s, db->text[u->query]);
    if (s->depth == 0 && (s->c.has_failed || (s->c.role == PG_READER && sw_pg_is_lost(&s->c))))
        recover(s);
    switch (st->is.kind) {
    case PG_BEGIN:
        sw_pg_send(&s->c, "BEGIN ISOLATION LEVEL READ COMMITTED", NULL);
        s->is_writing = true;
        s->depth = 1;
        break;
    case PG_COMMIT: commit(s); break;
    case PG_ROLLBACK: recover(s); break;
    case PG_HOLD:
        hold(s);
        if (s->c.has_failed) /* the caller will not release it */
            release(s);
        break;
    case PG_RELEASE: release(s); break;
    case PG_CHANGE:
    case PG_LOOKUP:
    case PG_SCAN: send_statement(s, st, u); break;
    }
}

/* The values of sw_store_cursor.result. */
enum { UNSTARTED, RUNNING, FAILED };

bool sw_pg_row(struct sw_store_cursor *u)
{
    struct session *s = ((struct sw_db *)u->reader)->handle;
    struct answer *a;

    if (u->result == FAILED)
        return false;
    if (u->result == UNSTARTED)
        start(u);
    a = u->answer;
    u->n = 0;
    if (a != NULL && a->is_scan && a->next == PORTION)
        fetch(s, a);
    if (a != NULL && a->next < PQntuples(a->rows))
        read_row(u, a);
    u->result = s->c.has_failed ? FAILED : RUNNING;
    return u->result == RUNNING && u->n > 0;
}

enum sw_code sw_pg_end(struct sw_store_cursor *u, struct sw_err *err)
{
    struct session *s = ((struct sw_db *)u->reader)->handle;
    struct answer *a = u->answer;

    if (a != NULL) {
        if (a->is_scan) {
            receive_portion(s);
            sw_pg_send(&s->c, sw_arena_printf(&a->texts, "CLOSE c%u", a->scan).p, NULL);
            release(s);
        }
        PQclear(a->rows);
        PQclear(a->ahead);
        sw_arena_free(&a->texts);
        free(a);
    }
    return u->result == FAILED ? sw_fail(err, s->c.error.code, "%s", s->c.error.text) : SW_OK;
}

/* ---- the driver --------------------------------------------------------------------------- */

static enum sw_code exec(struct sw_db *db, const char *sql, struct sw_err *err)
{
    return sw_db_run(db, sql, NULL, 0, NULL, err);
}

static enum sw_code check(struct sw_db *db, const char *sql, struct sw_err *err)
{
    struct session *s = db->handle;
    const struct statement *st = statement_of(s, sql);

    receive_portion(s);
    if (st->is.kind < PG_BEGIN)
        sw_pg_prepare(&s->c, "", st->is.sql, &(struct sw_pg_values){0});
    PQclear(sw_pg_wait(&s->c));
    return outcome(s, err);
}

static bool expect_one_row(struct sw_db *db, bool waits)
{
    struct session *s = db->handle;
    PGresult *r;
    bool is_one;

    SW_ASSERT(s->c.pending > 0);
    if (!waits) {
        s->c.must_change[s->c.pending - 1] = true;
        return true;
    }
    r = sw_pg_wait(&s->c); /* after an error, the next statement reports it */
    is_one = r == NULL || strcmp(PQcmdTuples(r), "1") == 0;
    PQclear(r);
    return is_one;
}

static bool is_writing(const struct sw_db *db)
{
    const struct session *s = db->handle;

    return s->is_writing;
}

static void close_session(struct sw_db *db)
{
    struct session *s = db->handle;

    sw_pg_disconnect(&s->c);
    sw_intern_free(&s->texts);
    sw_arena_free(&s->arena);
    sw_arena_free(&s->scratch);
    free(s->statements.at);
    free(s);
}

static const struct sw_driver driver = {
    .backend = &sw_backend_postgres,
    .exec = exec,
    .check = check,
    .expect_one_row = expect_one_row,
    .is_writing = is_writing,
    .close = close_session,
};

void sw_pg_yield_to(struct sw_db *db, const _Atomic bool *flag)
{
    struct session *s = db->handle;

    s->c.yields_to = flag;
}

enum sw_code sw_pg_open(struct sw_db *db, const char *where, enum sw_pg_role role,
                        const sw_time *deadline, struct sw_err *err)
{
    struct session *s = sw_calloc(1, sizeof(*s));
    size_t length = strcspn(where, "#");
    size_t n = 0;
    char **text = role == PG_WRITER   ? sw_owner_statements(false, &n)
                  : role == PG_READER ? sw_reader_statements(false, &n)
                                      : NULL;
    enum sw_code rc;

    s->c.url = sw_arena_str(&s->arena, (struct sw_str){where, length}).p;
    if (where[length] != '\0')
        s->c.password_file = sw_arena_str(&s->arena, sw_str(where + length + 1)).p;
    s->c.role = role;
    s->c.deadline = deadline;
    sw_db_init(db, &driver, s, s->c.url, text, n);
    sw_pg_connect(&s->c);
    rc = outcome(s, err);
    if (rc != SW_OK)
        sw_db_close(db);
    return rc;
}
