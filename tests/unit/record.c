/* Tests the tamper-evident record of cases. Any changed byte of a stored step is detected, as is
 * any removed, added, moved or truncated step. The same log gives the same steps however it is
 * batched. The text of steps can be erased without breaking either hash chain. */
#include "service/store/record.h"
#include "../lib/plain_db.h"
#include "service/store/query_internal.h"
#include "service/store/sqlite/sqlite.h"
#include "service_help.h"
#include "store_fixture.h"
#include <ev.h>
#include <shouwang/base/json.h>
#include <shouwang/base/mem.h>
#include <sys/resource.h>

static char copy_path[600];

/* ---- a county with a case of every kind of step ------------------------------------------- */

/* Returns rules under which a bill or a water outage opens a household's case at once. */
static struct sw_ruleset *county_rules(void)
{
    return shipped_rules_with(
        "rules:\n"
        "- {rule: bill, label: 住院, level: orange, when: medical.bill.this_year().exists()}\n"
        "- {rule: dry, label: 停水, level: orange, when: water.outage.this_year().exists()}\n"
        "- {rule: water, enabled: false}\n");
}

static struct sw_service *open_service_in(struct ev_loop *loop)
{
    struct sw_service_conf conf = {
        .loop = loop,
        .backend = &sw_backend_sqlite,
        .where = db_path,
        .hooks = {NULL, read_test_clock, claim_none, keep_message, keep_change, NULL, bail_out},
        .rules = county_rules(),
    };

    return open_service_with(&conf);
}

static struct sw_service *open_service(void)
{
    return open_service_in(NULL);
}

static char *first_message(void)
{
    static char id[32];
    struct sw_db db;
    struct sw_err err;
    int64_t rowid = 0;

    if (sw_db_open(&db, db_path, SQLITE_OPEN_READONLY, NULL, 0, &err) == SW_OK) {
        (void)sw_db_query_int(&db, "SELECT min(id) FROM message", &rowid, &err);
        sw_db_close(&db);
    }
    snprintf(id, sizeof(id), "%lld-%lld", (long long)(rowid >> 20),
             (long long)(rowid & ((1 << 20) - 1)));
    return id;
}

static void report_status(struct sw_service *p, const char *state)
{
    char body[120];

    snprintf(body, sizeof(body), "{\"message\":\"%s\",\"state\":\"%s\",\"detail\":\"x\"}",
             first_message(), state);
    push(p, SW_IN_DELIVERY_REPORT, body);
}

static void make_database(void)
{
    struct sw_service *p = open_service();

    push_event(p, "registry.area", "area/6109", "{\"name\":\"县\"}");
    push_event(p, "registry.area", "area/610901", "{\"name\":\"镇\",\"parent\":\"6109\"}");
    for (int h = 1; h <= 2; h++) {
        char subject[40];
        char data[200];

        snprintf(subject, sizeof(subject), "household/H%d", h);
        push_event(p, "registry.household", subject,
                   "{\"area\":\"610901\",\"name\":\"张三\",\"kind\":\"unstable\",\"members_n\":4,"
                   "\"income_12m\":60000,\"house_lived\":true}");
        snprintf(data, sizeof(data), "{\"household\":\"H%d\",\"name\":\"张三\"}", h);
        snprintf(subject, sizeof(subject), "person/P%d", h);
        push_event(p, "registry.person", subject, data);
    }
    push_event(p, "registry.cadre", "cadre/C1", "{\"name\":\"王五\",\"phone\":\"13800138001\"}");
    push_event(p, "registry.assignment", "assignment/A1",
               "{\"household\":\"H1\",\"cadre\":\"C1\"}");
    push_event(p, "medical.bill", "household/H1",
               "{\"person\":\"P1\",\"kind\":\"inpatient\",\"self_paid\":6000}");
    push_event(p, "medical.bill", "household/H2",
               "{\"person\":\"P2\",\"kind\":\"inpatient\",\"self_paid\":7000}");
    report_status(p, "accepted");
    report_status(p, "delivered");
    report_status(p, "delivered"); /* a repeat adds no step */
    report_status(p, "accepted");  /* a late report adds no step */
    push_event(p, "medical.bill", "household/H1",
               "{\"person\":\"P1\",\"kind\":\"inpatient\",\"self_paid\":500}");
    push(p, SW_IN_REPLY,
         "{\"gateway\":\"sms\",\"id\":\"r1\",\"from\":\"13800138001\",\"text\":\"2\"}");
    sw_service_close(p);
}

/* ---- verifying ---------------------------------------------------------------------------- */

struct found {
    size_t n;
    size_t blank;             /* how many of these are steps with erased text */
    int64_t position, number; /* location of the first problem */
    char what[200];
};

static void on_wrong(void *ctx, const struct sw_discrepancy *w)
{
    struct found *f = ctx;

    f->blank += sw_str_starts(w->what, SW_STR("what it said was deleted"));
    if (f->n++ > 0)
        return;
    f->position = w->position;
    f->number = w->number;
    snprintf(f->what, sizeof(f->what), "%.*s", SW_STR_ARG(w->what));
}

static struct found verify_query(struct sw_query *q, const struct sw_record_head *noted, bool log)
{
    struct found f = {0};
    struct sw_err err = {.code = SW_OK};
    enum sw_code rc = log ? sw_query_recompute(q, on_wrong, &f, &err)
                          : sw_query_verify(q, noted, on_wrong, &f, &err);

    if (rc != SW_OK) {
        note("%s", err.text);
        f.n = SIZE_MAX;
    }
    return f;
}

static void leave_as_it_is(sqlite3_context *call, int n, sqlite3_value **arg)
{
    (void)n;
    sqlite3_result_value(call, arg[1]);
}

/* Opens the copy, which is stored decrypted: the chains must hold against somebody with the key. */
static struct sw_query *open_copy(void)
{
    struct sw_query *q = NULL;
    struct sw_err err;

    if (sw_query_open(&q, copy_path, &err) != SW_OK) {
        note("%s", err.text);
        exit(2);
    }
    for (int n = 2; n <= 3; n++)
        sqlite3_create_function(((struct sw_db *)q->reader)->handle, "unseal", n, SQLITE_UTF8, NULL,
                                leave_as_it_is, NULL, NULL);
    return q;
}

/* Verifies the copy. With `log`, checks it against the log instead. */
static struct found look(const struct sw_record_head *noted, bool log)
{
    struct sw_query *q = open_copy();
    struct found f = verify_query(q, noted, log);

    sw_query_close(q);
    return f;
}

static struct sw_record_head head_of(const char *path)
{
    struct sw_query *q = NULL;
    struct sw_record_head head = {0};
    struct sw_err err;

    if (sw_query_open(&q, path, &err) == SW_OK)
        (void)sw_query_record_head(q, &head, &err);
    sw_query_close(q);
    return head;
}

static struct sw_db connection;
static sqlite3 *copy; /* a writable copy of the database to tamper with */

static void decrypt_copy(void)
{
    if (plain_open(&connection, copy_path, NULL, SQLITE_OPEN_READWRITE, NULL) != SW_OK ||
        sw_db_exec(&connection, "PRAGMA synchronous = OFF; PRAGMA foreign_keys = OFF", NULL) !=
            SW_OK ||
        plain_convert(&connection, "unseal", NULL) != SW_OK)
        exit(2);
    copy = connection.handle;
}

static void fresh_copy(void)
{
    char command[2000];

    sw_db_close(&connection);
    snprintf(command, sizeof(command), "rm -f '%s'* && cp '%s' '%s'", copy_path, db_path,
             copy_path);
    if (system(command) != 0)
        exit(2);
    decrypt_copy();
}

static bool spoil(const char *sql)
{
    char *error = NULL;
    bool done = sqlite3_exec(copy, sql, NULL, NULL, &error) == SQLITE_OK;

    if (!done)
        note("%s: %s", sql, error);
    sqlite3_free(error);
    return done && sqlite3_changes(copy) > 0;
}

static int64_t ask(const char *sql)
{
    sqlite3_stmt *stmt = NULL;
    int64_t n = -1;

    if (sqlite3_prepare_v2(copy, sql, -1, &stmt, NULL) == SQLITE_OK &&
        sqlite3_step(stmt) == SQLITE_ROW)
        n = sqlite3_column_int64(stmt, 0);
    sqlite3_finalize(stmt);
    return n;
}

/* ---- every byte --------------------------------------------------------------------------- */

/* Writes a value to one column of a step, either the original or one with a changed byte. */
static void put_column(int64_t id, const char *column, const unsigned char *bytes, size_t n,
                       int type)
{
    sqlite3_stmt *stmt = NULL;
    char sql[120];

    snprintf(sql, sizeof(sql), "UPDATE step SET %s = ?1 WHERE id = %lld", column, (long long)id);
    sqlite3_prepare_v2(copy, sql, -1, &stmt, NULL);
    if (type == SQLITE_TEXT)
        sqlite3_bind_text(stmt, 1, (const char *)bytes, (int)n, SQLITE_STATIC);
    else if (type == SQLITE_BLOB)
        sqlite3_bind_blob(stmt, 1, bytes, (int)n, SQLITE_STATIC);
    else {
        int64_t i;

        memcpy(&i, bytes, sizeof(i));
        sqlite3_bind_int64(stmt, 1, i);
    }
    if (sqlite3_step(stmt) != SQLITE_DONE)
        note("%s: %s", sql, sqlite3_errmsg(copy));
    sqlite3_finalize(stmt);
}

/* Flips a bit in each byte of one column of one step. Returns the number of undetected changes. */
static size_t flip_column(struct sw_query *q, int64_t id, const char *column, struct tap_random *r,
                          size_t *tried)
{
    sqlite3_stmt *stmt = NULL;
    unsigned char *bytes = NULL;
    size_t n = 0;
    size_t missed = 0;
    int64_t number = 0;
    char sql[120];
    int type = SQLITE_NULL;

    snprintf(sql, sizeof(sql), "SELECT %s, number FROM step WHERE id = %lld", column,
             (long long)id);
    sqlite3_prepare_v2(copy, sql, -1, &stmt, NULL);
    if (sqlite3_step(stmt) == SQLITE_ROW) {
        int64_t i = sqlite3_column_int64(stmt, 0);

        type = sqlite3_column_type(stmt, 0);
        number = sqlite3_column_int64(stmt, 1);
        n = type == SQLITE_INTEGER ? sizeof(i) : (size_t)sqlite3_column_bytes(stmt, 0);
        bytes = malloc(n + 1);
        if (n > 0)
            memcpy(bytes, type == SQLITE_INTEGER ? (const void *)&i : sqlite3_column_blob(stmt, 0),
                   n);
    }
    sqlite3_finalize(stmt);
    for (size_t i = 0; i < n; i++) {
        unsigned char before = bytes[i];
        struct found f;

        bytes[i] ^= (unsigned char)(1U << tap_below(r, 8));
        put_column(id, column, bytes, n, type);
        f = verify_query(q, NULL, false);
        if (f.n == 0 || f.n == SIZE_MAX || f.position != id ||
            (f.number != number && strcmp(column, "number") != 0)) {
            if (missed++ < 3)
                note("step %lld, %s, byte %zu: %zu found, first at %lld: %s", (long long)id, column,
                     i, f.n, (long long)f.position, f.what);
        }
        ++*tried;
        bytes[i] = before;
    }
    if (n > 0)
        put_column(id, column, bytes, n, type);
    free(bytes);
    return missed;
}

/* Returns the peak memory use in MiB. */
static long memory_used(void)
{
    struct rusage use;

    getrusage(RUSAGE_SELF, &use);
    return use.ru_maxrss >> 10;
}

static void test_every_byte(void)
{
    static const char *const columns[] = {"number", "at",   "seq",     "kind", "actor",
                                          "text",   "data", "content", "hash", "link"};
    struct tap_random r = tap_seed();
    size_t tried = 0;
    size_t missed = 0;
    struct sw_query *q;
    int64_t steps;

    fresh_copy();
    sqlite3_exec(copy, "PRAGMA journal_mode = MEMORY", NULL, NULL, NULL);
    q = open_copy();
    steps = ask("SELECT count(*) FROM step");
    is_int(verify_query(q, NULL, false).n, 0);
    for (int64_t id = 1; id <= steps; id++) {
        for (size_t c = 0; c < SW_COUNTOF(columns); c++)
            missed += flip_column(q, id, columns[c], &r, &tried);
    }
    note("%lld steps, %zu bytes", (long long)steps, tried);
    sw_query_close(q);
    ok(steps >= 7 && tried > 5000);
    is_int_named(missed, 0, "each changed byte is found, in the step and case it was changed in");
    ok_named(memory_used() < 2048, "a number far from all cases costs no memory for them");
    is_int_named(look(NULL, false).n, 0, "what was put back is good");
}

/* ---- whole steps -------------------------------------------------------------------------- */

static const struct {
    const char *name, *sql;
    int64_t at; /* the step that must be reported; 0: not checked */
} whole_steps[] = {
    {"the first taken out", "DELETE FROM step WHERE id = 1", 2},
    {"one in the middle taken out", "DELETE FROM step WHERE id = 4", 5},
    {"the last taken off", "DELETE FROM step WHERE id = (SELECT max(id) FROM step)", 0},
    {"the last three taken off", "DELETE FROM step WHERE id > (SELECT max(id) FROM step) - 3", 0},
    {"all taken out", "DELETE FROM step", 0},
    {"one added at the end",
     "INSERT INTO step (number, at, kind, actor, text, seq, data, hash, link) SELECT number, "
     "at, kind, actor, text, seq, data, hash, link FROM step WHERE id = 1",
     0},
    {"one added in front",
     "INSERT INTO step (id, number, at, kind, actor, text, seq, data, hash, link) SELECT 0, "
     "number, at, kind, actor, text, seq, data, hash, link FROM step WHERE id = 1",
     0},
    {"two exchanged",
     "UPDATE step SET id = CASE id WHEN 2 THEN -3 ELSE -2 END WHERE id IN (2, 3);"
     "UPDATE step SET id = -id WHERE id < 0",
     2},
    {"the end kept beside it", "UPDATE service SET head = zeroblob(32)", 0},
    {"the number kept beside it", "UPDATE service SET n_step = n_step + 1", 0},
};

static void test_whole_steps(void)
{
    for (size_t i = 0; i < SW_COUNTOF(whole_steps); i++) {
        struct found f;

        fresh_copy();
        ok_named(spoil(whole_steps[i].sql), "done");
        f = look(NULL, false);
        ok_named(f.n > 0 && f.n != SIZE_MAX &&
                     (whole_steps[i].at == 0 || f.position == whole_steps[i].at),
                 whole_steps[i].name);
    }
}

/* Tampering with the rows that steps describe, such as cases, is detected too. */
static void test_rows(void)
{
    static const char *const trials[] = {
        "UPDATE cases SET household = 'H2' WHERE number = 100",
        "UPDATE cases SET area = '1' WHERE number = 100",
        "UPDATE cases SET place = '村' WHERE number = 100",
        "UPDATE cases SET name = '李*' WHERE number = 100",
        "UPDATE cases SET state = 'closed' WHERE number = 100",
        "UPDATE cases SET level = 'none' WHERE number = 100",
        "UPDATE cases SET outcome = 'not_true' WHERE number = 100",
        "UPDATE cases SET owner = 'C2' WHERE number = 100",
        "UPDATE cases SET causes = '[]' WHERE number = 100",
        "UPDATE cases SET rules = 'x' WHERE number = 100",
        "UPDATE cases SET score = score + 0.000001 WHERE number = 100",
        "UPDATE cases SET opened = opened + 1 WHERE number = 100",
        "UPDATE cases SET updated = updated + 1 WHERE number = 100",
        "UPDATE cases SET due = due + 1 WHERE number = 100",
        "INSERT INTO cases (number, household, area, place, name, state, level, outcome, owner, "
        "causes, rules, score, opened, updated, due, salt) SELECT 200, household, area, place, "
        "name, state, level, outcome, owner, "
        "causes, rules, score, opened, updated, due, salt FROM cases WHERE number = 100",
        "DELETE FROM message WHERE kind = 'alert'",
        "UPDATE message SET body = body || '!' WHERE kind = 'alert'",
        "UPDATE message SET receiver = '13900138001' WHERE kind = 'alert'",
        "UPDATE message SET gateway = 'other' WHERE kind = 'alert'",
        "UPDATE message SET kind = 'clarify' WHERE kind = 'alert'",
        "UPDATE message SET number = 101 WHERE kind = 'alert'",
    };

    for (size_t i = 0; i < SW_COUNTOF(trials); i++) {
        struct found f;

        fresh_copy();
        ok_named(spoil(trials[i]), "done");
        f = look(NULL, false);
        ok_named(f.n == 1, trials[i]);
    }
    fresh_copy();
    ok(spoil("DELETE FROM cases WHERE number = 101"));
    is_int_named(look(NULL, false).n, ask("SELECT count(*) + 1 FROM step WHERE number = 101"),
                 "a case that is gone, and with it the salt of its steps");
}

/* ---- a forged chain ----------------------------------------------------------------------- */

struct forgery {
    struct sw_seal hash[200]; /* of the latest step, by case number */
    struct sw_seal link;
};

/* Gives a step of the copy the hashes that match its present content. */
static void forge_step(void *ctx, const struct sw_sealed_step *s)
{
    struct forgery *f = ctx;
    struct sw_seal content = sw_step_content(s->salt, &s->step);
    struct sw_seal *hash = &f->hash[s->step.number];
    char hex[3][2 * SW_SEAL_SIZE + 1];
    char sql[500];

    *hash = sw_step_hash(hash, &s->step, &content);
    f->link = sw_step_link(&f->link, s->position, hash);
    sw_seal_hex(&content, hex[0]);
    sw_seal_hex(hash, hex[1]);
    sw_seal_hex(&f->link, hex[2]);
    snprintf(sql, sizeof(sql),
             "UPDATE step SET content = x'%s', hash = x'%s', link = x'%s' WHERE id = %lld;"
             "UPDATE service SET head = x'%s'",
             hex[0], hex[1], hex[2], (long long)s->position, hex[2]);
    SW_ASSERT(spoil(sql));
}

/* Simulates an attacker with write access who knows the format and recomputes the chain. */
static void test_forged_chain(void)
{
    struct sw_record_head noted = head_of(db_path);
    struct sw_record_head early = noted;
    struct forgery forgery = {0};
    struct sw_query *q;
    struct sw_err err;
    struct found f;

    fresh_copy();
    ok(spoil("UPDATE step SET text = replace(text, '分', '点') WHERE id = 1"));
    q = open_copy();
    is_int(sw_query_record(q, 0, forge_step, &forgery, &err), SW_OK);
    sw_query_close(q);
    is_int_named(look(NULL, false).n, 0, "a whole new chain agrees with itself");
    f = look(&noted, false);
    ok_named(f.n == 1 && f.position == noted.steps, "but not with the end noted before");
    f = look(NULL, true);
    ok_named(f.n == 1 && f.position == 1, "nor with the log");
    fresh_copy();
    is_int_named(look(&noted, false).n, 0, "the end noted of the true one is met");
    is_int_named(look(NULL, true).n, 0, "and the log brings about the same");
    early.steps++;
    is_int_named(look(&early, false).n, 1, "a noted end that lies ahead: something was cut off");
    ok(spoil("UPDATE event SET body = replace(body, '6000', '9000')"));
    is_int_named(look(NULL, true).n, 1, "another log, other steps");
}

/* ---- the same log, the same steps --------------------------------------------------------- */

struct refold {
    struct sw_engine *engine;
    struct sw_effects fx;
    struct sw_arena arena;
    struct sw_input *at;
    size_t n, cap;
    struct sw_lease *lease;
};

static bool refold_input(void *ctx, const struct sw_input *in)
{
    struct refold *r = ctx;
    enum sw_refusal why;
    struct sw_err err;

    if (r->engine == NULL) {
        struct sw_query *q;
        int64_t last = 0;

        r->engine = sw_engine_new(r->lease->key, county_rules());
        is_int(sw_query_open(&q, db_path, &err), SW_OK);
        is_int(sw_query_identities(q, sw_engine_directory(r->engine), &last, &err), SW_OK);
        sw_query_close(q);
    }
    if (in->kind == SW_IN_RULES)
        sw_engine_set_rules(r->engine, county_rules());
    is_int(sw_engine_apply(r->engine, in, &r->fx, &why, &err), SW_VERDICT_ACCEPTED);
    r->at = sw_grow(r->at, &r->cap, r->n + 1, sizeof(*r->at));
    r->at[r->n] = *in;
    r->at[r->n++].body = sw_arena_str(&r->arena, in->body);
    return true;
}

#define STEP "id, number, at, kind, actor, text, seq, data"

/* Replays all inputs as one batch into another database. */
static void test_one_batch(void)
{
    char sql[700];
    struct sw_lease lease = {0};
    struct refold r = {.lease = &lease};
    struct sw_ruleset *rules = county_rules();
    struct sw_buf packed = {0};
    struct sw_bundle_row bundle;
    struct sw_commit c = {0};
    struct sw_err err = {.code = SW_OK};
    void *h = NULL;

    fresh_copy();
    snprintf(sql, sizeof(sql), "VACUUM INTO '%s.many'", db_path);
    ok(sqlite3_exec(copy, sql, NULL, NULL, NULL) == SQLITE_OK);
    sw_db_close(&connection);
    is_int(sw_backend_sqlite.open(&h, db_path, &lease, &err), SW_OK);
    is_int(sw_backend_sqlite.read_log(h, 0, refold_input, &r, &err), SW_OK);
    sw_backend_sqlite.close(h);
    unlink(copy_path);
    is_int(sw_backend_sqlite.open(&h, copy_path, &lease, &err), SW_OK);
    c.epoch = lease.epoch;
    c.new_pos = (int64_t)r.n;
    c.inputs.at = r.at;
    c.inputs.n = r.n;
    c.fx = &r.fx;
    sw_bundle_pack(sw_ruleset_bundle(rules), &packed);
    bundle = (struct sw_bundle_row){sw_str(sw_ruleset_digest(rules)), sw_buf_view(&packed)};
    c.bundles.at = &bundle;
    c.bundles.n = 1;
    is_int(sw_backend_sqlite.commit(h, &c, &err), SW_OK);
    sw_backend_sqlite.close(h);
    sw_ruleset_free(rules);
    sw_buf_free(&packed);
    is_int(head_of(copy_path).steps, head_of(db_path).steps);
    decrypt_copy();
    snprintf(sql, sizeof(sql), "ATTACH '%s.many' AS many", db_path);
    ok(sqlite3_exec(copy, sql, NULL, NULL, NULL) == SQLITE_OK);
    is_int_named(ask("SELECT count(*) FROM (SELECT " STEP " FROM many.step EXCEPT SELECT " STEP
                     " FROM main.step)"),
                 0, "one batch gives the steps that many gave");
    is_int_named(ask("SELECT count(*) FROM main.cases JOIN many.cases USING (salt)"), 0,
                 "each database has salts of its own");
    is_int(ask("SELECT count(DISTINCT salt) FROM main.cases WHERE length(CAST(salt AS BLOB)) = 16"),
           2);
    is_int(look(NULL, false).n, 0);
    sw_engine_free(r.engine);
    sw_effects_free(&r.fx);
    sw_arena_free(&r.arena);
    free(r.at);
}

/* ---- the documented format ---------------------------------------------------------------- */

/* Returns the output of sha256sum for `bytes`, which is a printf(1) format. */
static const char *sha256sum(const char *bytes)
{
    static char hex[65];
    char script[800];
    FILE *p;

    snprintf(script, sizeof(script), "printf '%s' | sha256sum", bytes);
    p = popen(script, "r");
    ok(p != NULL && fread(hex, 1, 64, p) == 64);
    pclose(p);
    return hex;
}

static const char *hex_of(struct sw_seal seal)
{
    static char hex[2 * SW_SEAL_SIZE + 1];

    sw_seal_hex(&seal, hex);
    return hex;
}

#define ZEROS "0000000000000000000000000000000000000000000000000000000000000000"

/* The hashes can be reproduced from the documentation alone. */
static void test_form(void)
{
    static const struct sw_step_row s = {.number = 100,
                                         .at = 1700000000000000,
                                         .kind = {"raised", 6},
                                         .actor = {"engine", 6},
                                         .text = {"橙色", 6},
                                         .seq = 7,
                                         .data = {"{}", 2}};
    struct sw_seal none = {{0}};
    struct sw_seal content = sw_step_content(SW_STR("0123456789abcdef"), &s);
    struct sw_seal hash = sw_step_hash(&none, &s, &content);
    struct sw_seal link = sw_step_link(&none, 1, &hash);
    struct sw_seal back;
    char bytes[600];
    char hex[65];

    is_str(sw_str(hex_of(content)),
           sha256sum("shouwang content 1\\n30313233343536373839616263646566\\n"
                     "6:engine\\n6:橙色\\n2:{}\\n"));
    snprintf(bytes, sizeof(bytes),
             "shouwang step 2\\n" ZEROS "\\n100\\n1700000000000000\\n7\\n6:raised\\n%s\\n",
             hex_of(content));
    is_str(sw_str(hex_of(hash)), sha256sum(bytes));
    snprintf(bytes, sizeof(bytes), "shouwang link 1\\n" ZEROS "\\n1\\n%s\\n", hex_of(hash));
    is_str(sw_str(hex_of(link)), sha256sum(bytes));
    memcpy(hex, hex_of(link), sizeof(hex));
    ok(sw_seal_read(sw_str(hex), &back) && memcmp(&back, &link, sizeof(back)) == 0);
    hex[3] = 'G';
    ok(!sw_seal_read(sw_str(hex), &back));
    ok(!sw_seal_read(SW_STR("00"), &back));
}

/* ---- erasure ------------------------------------------------------------------------------ */

#define FORGET                                                                                     \
    "UPDATE step SET actor = '', text = '', data = '' WHERE number = 100;"                         \
    "UPDATE cases SET salt = x'' WHERE number = 100"

/* Both chains still verify after a case's step texts and salt are deleted. */
static void test_forget(void)
{
    struct sw_record_head noted = head_of(db_path);
    struct found f;
    size_t steps;

    fresh_copy();
    steps = (size_t)ask("SELECT count(*) FROM step WHERE number = 100");
    ok(steps > 3 && spoil(FORGET));
    f = look(&noted, false);
    ok_named(f.n == steps && f.blank == steps,
             "its steps are reported as deleted, and nothing else");
    ok(spoil("UPDATE step SET kind = 'closed' WHERE id = 1"));
    f = look(&noted, false);
    ok_named(f.n == steps && f.blank == steps - 1 && f.position == 1,
             "what is left of them is still proved");
    fresh_copy();
    ok(spoil("UPDATE cases SET salt = x'' WHERE number = 100"));
    f = look(NULL, false);
    ok_named(f.n == steps && f.blank == 0, "words without their salt prove nothing");
    fresh_copy();
    ok(spoil("UPDATE step SET actor = '', text = '' WHERE id = 1"));
    f = look(NULL, false);
    ok_named(f.n == 1 && f.blank == 0, "half of the words taken away is no deletion");
}

/* A case can continue after its earlier steps were erased. */
static void test_go_on(void)
{
    struct sw_service *p;
    struct found f;
    size_t steps;

    fresh_copy();
    steps = (size_t)ask("SELECT count(*) FROM step WHERE number = 100");
    is_int(plain_edit(db_path, NULL, FORGET, NULL), SW_OK);
    p = open_service();
    push_event(p, "medical.bill", "household/H1",
               "{\"person\":\"P1\",\"kind\":\"inpatient\",\"self_paid\":30000}");
    sw_service_close(p);
    fresh_copy();
    ok((size_t)ask("SELECT count(*) FROM step WHERE number = 100") > steps);
    is_int(ask("SELECT length(CAST(salt AS BLOB)) FROM cases WHERE number = 100"), SW_SALT_SIZE);
    f = look(NULL, false);
    ok_named(f.n == steps && f.blank == steps, "new steps of it are chained with a new salt");
}

/* The service stops between a village-wide event and the ticks that evaluate its households. The
 * next start does not know which ones remain and evaluates all. Replaying the log must give the
 * same steps. */
static void test_cut_off(void)
{
    struct ev_loop *loop = ev_default_loop(EVFLAG_AUTO);
    struct sw_service *p;
    char subject[40];
    char body[400];

    remove_database();
    p = open_service();
    push_event(p, "registry.area", "area/6109", "{\"name\":\"县\"}");
    push_event(p, "registry.area", "area/610901", "{\"name\":\"东村\",\"parent\":\"6109\"}");
    push_event(p, "registry.area", "area/610902", "{\"name\":\"西村\",\"parent\":\"6109\"}");
    for (int h = 0; h < 1203; h++) { /* the last three are in the west village */
        snprintf(body, sizeof(body),
                 "{\"area\":\"%s\",\"name\":\"张三\",\"kind\":\"unstable\",\"members_n\":4}",
                 h < 1200 ? "610901" : "610902");
        snprintf(subject, sizeof(subject), "household/%04d", h);
        push_event(p, "registry.household", subject, body);
    }
    sw_service_close(p);
    p = open_service_in(loop);
    snprintf(body, sizeof(body),
             "{\"specversion\":\"1.0\",\"id\":\"w\",\"source\":\"test\",\"type\":\"water.outage\","
             "\"subject\":\"area/610902\",\"time\":\"2023-11-01T08:00:00+08:00\"}");
    push(p, SW_IN_EVENT, body);
    sw_service_close(p);
    fresh_copy();
    is_int_named(ask("SELECT count(*) FROM cases"), 0, "no household was evaluated yet");
    sw_service_close(open_service());
    fresh_copy();
    is_int(ask("SELECT count(*) FROM cases"), 3);
    is_int_named(look(NULL, true).n, 0, "the log brings about the steps that are stored");
}

int main(void)
{
    make_folder();
    snprintf(copy_path, sizeof(copy_path), "%s/copy.db", folder);
    make_database();
    test_form();
    test_every_byte();
    test_whole_steps();
    test_rows();
    test_forged_chain();
    test_one_batch();
    test_forget();
    test_go_on();
    test_cut_off();
    sw_db_close(&connection);
    return done_testing();
}
