/* salt.c - the migration to version 8, which gives each case a random salt and recomputes the hash
 * chains over all case steps with it (store/record.h).
 *
 * The old chains are verified on the way, and only hashes that pass are replaced. A hash that was
 * tampered with keeps its old value, which matches nothing in the new chain, so verification still
 * reports it. */
#include "sqlite.h"
#include <shouwang/base/crypt.h>
#include <shouwang/base/log.h>
#include <shouwang/base/mem.h>
#include <stdlib.h>

enum salting { SALT_CASES, SALT_SET, SALT_NEXT, SALT_SEAL, SALT_END, SALT_END_SET, SALTING_TEXTS };

static const char *const salting[SALTING_TEXTS] = {
    [SALT_CASES] = "SELECT number FROM cases ORDER BY number",
    [SALT_SET] = "UPDATE cases SET salt = ?2 WHERE number = ?1",
    [SALT_NEXT] = ("SELECT id, number, at, kind, actor, text, seq, data, hash, link FROM step"
                   " WHERE id > ?1 ORDER BY id LIMIT 1"),
    [SALT_SEAL] = "UPDATE step SET content = ?2, hash = ?3, link = ?4 WHERE id = ?1",
    [SALT_END] = "SELECT n_step, head FROM part WHERE part = 0",
    [SALT_END_SET] = "UPDATE part SET head = ?1 WHERE part = 0",
};

/* The latest hash in a chain of case steps, in the old unsalted format and in the new salted
 * one. */
struct hash_pair {
    struct sw_seal old, now;
};

struct salted {
    int64_t number;
    unsigned char salt[SW_SALT_SIZE];
    struct hash_pair hash;
};

struct salter {
    struct sw_db db; /* the store's connection, with the SQL statements of this migration */
    /* for each case, sorted by number: its new random salt, and the latest hash in the chain of its
     * steps */
    struct salted *cases;
    size_t n, cap;
    struct hash_pair link;
    int64_t id; /* the row id of the last case step whose hashes the migration has recomputed */
    /* how many of the stored hashes of case steps did not match when the migration verified them */
    int64_t mismatches;
    struct sw_err *err;
};

static struct sw_str salt_view(const struct salted *c)
{
    return (struct sw_str){(const char *)c->salt, SW_SALT_SIZE};
}

static enum sw_code salt_cases(struct salter *s)
{
    struct sw_store_cursor u = sw_db_cursor(&s->db, SALT_CASES);
    enum sw_code rc;

    while (sw_cursor_next(&u)) {
        s->cases = sw_grow(s->cases, &s->cap, s->n + 1, sizeof(*s->cases));
        s->cases[s->n] = (struct salted){.number = sw_get_int(&u)};
        sw_random(s->cases[s->n++].salt, SW_SALT_SIZE);
    }
    rc = sw_cursor_end(&u, s->err);
    for (size_t i = 0; rc == SW_OK && i < s->n; i++) {
        u = sw_db_cursor(&s->db, SALT_SET);
        sw_put_int(&u, s->cases[i].number);
        sw_put_blob(&u, salt_view(&s->cases[i]));
        rc = sw_cursor_run(&u, s->err);
    }
    return rc;
}

static int by_number(const void *key, const void *item)
{
    int64_t number = *(const int64_t *)key;
    const struct salted *c = item;

    return (number > c->number) - (number < c->number);
}

/* Advances a hash chain by one step during the migration to salted hashes. If the `stored` hash
 * equals `old`, the recomputed unsalted hash, the new chain continues with the salted hash `now`.
 * Otherwise the step was tampered with: the chain continues with the stored hash, and the mismatch
 * is counted. */
static void advance_chain(struct salter *s, struct hash_pair *chain, const struct sw_seal *stored,
                          const struct sw_seal *old, const struct sw_seal *now)
{
    bool holds = memcmp(stored, old, sizeof(*old)) == 0;

    *chain = (struct hash_pair){*stored, holds ? *now : *stored};
    s->mismatches += !holds;
}

/* Computes a step's salted hashes in the chain of its case and in the chain over all steps.
 * `stored` holds the two unsalted hashes that the database has for it, in the same order. */
static void chain_step(struct salter *s, struct salted *c, const struct sw_step_row *step,
                       const struct sw_seal *content, const struct sw_seal stored[2])
{
    struct sw_seal old = sw_step_hash_1(&c->hash.old, step);
    struct sw_seal now = sw_step_hash(&c->hash.now, step, content);

    advance_chain(s, &c->hash, &stored[0], &old, &now);
    old = sw_step_link(&s->link.old, s->id, &c->hash.old);
    now = sw_step_link(&s->link.now, s->id, &c->hash.now);
    advance_chain(s, &s->link, &stored[1], &old, &now);
}

/* Replaces the unsalted hashes of the next stored step with salted ones. Sets *more to false if no
 * step was left. */
static enum sw_code salt_next(struct salter *s, bool *more)
{
    struct sw_store_cursor u = sw_db_cursor(&s->db, SALT_NEXT);
    /* stands in for the salt and hash chain of a step's case if that case is not in the database */
    struct salted no_case = {0};
    struct salted *c = &no_case;
    struct sw_seal content = {{0}};
    struct sw_seal stored[2];
    struct sw_step_row step;
    enum sw_code rc;

    sw_put_int(&u, s->id);
    *more = sw_cursor_next(&u);
    if (*more) {
        s->id = sw_get_int(&u);
        step = sw_get_step(&u);
        sw_get_seal(&u, &stored[0]);
        sw_get_seal(&u, &stored[1]);
        if (s->n > 0)
            c = bsearch(&step.number, s->cases, s->n, sizeof(*s->cases), by_number);
        c = c == NULL ? &no_case : c;
        content = sw_step_content(salt_view(c), &step);
        chain_step(s, c, &step, &content, stored);
    }
    rc = sw_cursor_end(&u, s->err);
    if (rc != SW_OK || !*more)
        return rc;
    u = sw_db_cursor(&s->db, SALT_SEAL);
    sw_put_int(&u, s->id);
    sw_put_seal(&u, &content);
    sw_put_seal(&u, &c->hash.now);
    sw_put_seal(&u, &s->link.now);
    return sw_cursor_run(&u, s->err);
}

/* Replaces the stored final hash (the head) of the chain over all steps with its salted version.
 * The old head is saved in the table `meta`, so that a head that was written down before the
 * migration can still be verified. */
static enum sw_code salt_end(struct salter *s)
{
    struct sw_store_cursor u = sw_db_cursor(&s->db, SALT_END);
    struct sw_record_head head = {0};
    struct hash_pair end = s->link;
    char link[2 * SW_SEAL_SIZE + 1];
    struct sw_buf sql = {0};
    enum sw_code rc;

    if (sw_cursor_next(&u)) {
        head.steps = sw_get_int(&u);
        sw_get_seal(&u, &head.link);
    }
    rc = sw_cursor_end(&u, s->err);
    if (rc != SW_OK || head.steps == 0)
        return rc;
    advance_chain(s, &end, &head.link, &s->link.old, &s->link.now);
    u = sw_db_cursor(&s->db, SALT_END_SET);
    sw_put_seal(&u, &end.now);
    rc = sw_cursor_run(&u, s->err);
    sw_seal_hex(&head.link, link);
    sw_buf_printf(&sql, "INSERT OR REPLACE INTO meta VALUES ('" SW_RECORD_BEFORE "', '%lld:%s')",
                  (long long)head.steps, link);
    if (rc == SW_OK)
        rc = sw_db_exec(&s->db, sql.p, s->err);
    sw_buf_free(&sql);
    return rc;
}

enum sw_code sw_store_salt_steps(struct sw_db *db, struct sw_err *err)
{
    struct salter s = {.db = sw_db_view(db, salting, SALTING_TEXTS), .id = INT64_MIN, .err = err};
    bool more = true;
    enum sw_code rc;

    rc = salt_cases(&s);
    while (rc == SW_OK && more)
        rc = salt_next(&s, &more);
    if (rc == SW_OK)
        rc = salt_end(&s);
    if (rc == SW_OK && s.mismatches > 0)
        sw_log(SW_LOG_WARN, "store",
               "the record of cases was not as it was written: shouwang db verify names the steps",
               "seals=%lld", (long long)s.mismatches);
    sw_db_end_view(&s.db);
    free(s.cases);
    return rc;
}
