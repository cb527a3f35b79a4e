/* steps.c - appends steps to the database and chains them.
 *
 * Hashes are computed as steps are written, so the chain covers exactly the stored steps, in their
 * stored order. A replay writes nothing, so a later version that words a step differently cannot
 * break the chain. Salts are random, so two databases with the same steps have different chains. */
#include "sqlite.h"
#include <shouwang/base/crypt.h>
#include <shouwang/store/record.h>

void sw_get_seal(struct sw_store_cursor *u, struct sw_seal *out)
{
    struct sw_str bytes = sw_get_str(u);

    *out = (struct sw_seal){{0}};
    if (bytes.n == SW_SEAL_SIZE)
        memcpy(out->byte, bytes.p, SW_SEAL_SIZE);
}

void sw_put_seal(struct sw_store_cursor *u, const struct sw_seal *seal)
{
    sw_put_blob(u, (struct sw_str){(const char *)seal->byte, SW_SEAL_SIZE});
}

static enum sw_code read_head(struct sw_db *db, struct sw_record_head *head, struct sw_err *err)
{
    struct sw_store_cursor u = sw_db_cursor(db, TEXT_HEAD);

    *head = (struct sw_record_head){0};
    if (sw_cursor_next(&u)) {
        head->steps = sw_get_int(&u);
        sw_get_seal(&u, &head->link);
    }
    return sw_cursor_end(&u, err);
}

/* The data that a new step's hash needs from its case: the previous step's hash, and the salt. */
struct chained {
    struct sw_seal before;
    unsigned char salt[SW_SALT_SIZE];
    bool has_salt;
};

static enum sw_code read_chained(struct sw_db *db, int64_t number, struct chained *c,
                                 struct sw_err *err)
{
    struct sw_store_cursor u = sw_db_cursor(db, TEXT_STEP_BEFORE);
    struct sw_str salt;

    *c = (struct chained){.has_salt = false};
    sw_put_int(&u, number);
    if (sw_cursor_next(&u)) {
        salt = sw_get_str(&u);
        c->has_salt = salt.n == SW_SALT_SIZE;
        if (c->has_salt)
            memcpy(c->salt, salt.p, SW_SALT_SIZE);
        sw_get_seal(&u, &c->before);
    }
    return sw_cursor_end(&u, err);
}

/* Generates and stores the random salt for the hash chain that makes a case's steps tamper-evident.
 * It is called for a case that has no salt yet, normally with its first step. */
static enum sw_code make_salt(struct sw_db *db, int64_t number, unsigned char salt[SW_SALT_SIZE],
                              struct sw_err *err)
{
    struct sw_store_cursor u = sw_db_cursor(db, TEXT_SALT);

    sw_random(salt, SW_SALT_SIZE);
    sw_put_int(&u, number);
    sw_put_blob(&u, (struct sw_str){(const char *)salt, SW_SALT_SIZE});
    return sw_cursor_run(&u, err);
}

static enum sw_code add_step(struct sw_db *db, const struct sw_step_row *s,
                             struct sw_record_head *head, struct sw_err *err)
{
    struct sw_seal content;
    struct sw_seal hash;
    struct chained c;
    struct sw_store_cursor u;
    enum sw_code rc = read_chained(db, s->number, &c, err);

    if (rc == SW_OK && !c.has_salt)
        rc = make_salt(db, s->number, c.salt, err);
    if (rc != SW_OK)
        return rc;
    content = sw_step_content((struct sw_str){(const char *)c.salt, SW_SALT_SIZE}, s);
    hash = sw_step_hash(&c.before, s, &content);
    head->link = sw_step_link(&head->link, ++head->steps, &hash);
    u = sw_db_cursor(db, TEXT_STEP);
    sw_put_int(&u, s->number);
    sw_put_int(&u, s->at);
    sw_put_str(&u, s->kind);
    sw_put_str(&u, s->actor);
    sw_put_str(&u, s->text);
    sw_put_int(&u, s->seq);
    sw_put_str(&u, s->data);
    sw_put_seal(&u, &content);
    sw_put_seal(&u, &hash);
    sw_put_seal(&u, &head->link);
    return sw_cursor_run(&u, err);
}

static enum sw_code put_head(struct sw_db *db, const struct sw_record_head *head,
                             struct sw_err *err)
{
    struct sw_store_cursor u = sw_db_cursor(db, TEXT_HEAD_SET);

    sw_put_int(&u, head->steps);
    sw_put_seal(&u, &head->link);
    return sw_cursor_run(&u, err);
}

enum sw_code sw_store_add_steps(struct sw_db *db, const struct sw_step_row *at, size_t n,
                                struct sw_err *err)
{
    struct sw_record_head head;
    enum sw_code rc = n == 0 ? SW_OK : read_head(db, &head, err);

    for (size_t i = 0; rc == SW_OK && i < n; i++)
        rc = add_step(db, &at[i], &head, err);
    return rc == SW_OK && n > 0 ? put_head(db, &head, err) : rc;
}

/* ---- migrating databases that have no chain ----------------------------------------------- */

enum sealing { SEAL_NEXT, SEAL_BEFORE, SEAL_SET, SEAL_HEAD, SEALING_TEXTS };

static const char *const sealing[SEALING_TEXTS] = {
    [SEAL_NEXT] = ("SELECT id, number, at, kind, actor, text, seq, data FROM step WHERE id > ?1"
                   " ORDER BY id LIMIT 1"),
    [SEAL_BEFORE] = "SELECT hash FROM step WHERE number = ?1 AND id < ?2 ORDER BY id DESC LIMIT 1",
    [SEAL_SET] = "UPDATE step SET hash = ?2, link = ?3 WHERE id = ?1",
    [SEAL_HEAD] = "UPDATE part SET n_step = ?1, head = ?2 WHERE part = 0",
};

static enum sw_code hash_before(struct sw_db *db, int64_t number, int64_t id,
                                struct sw_seal *before, struct sw_err *err)
{
    struct sw_store_cursor u = sw_db_cursor(db, SEAL_BEFORE);

    *before = (struct sw_seal){{0}};
    sw_put_int(&u, number);
    sw_put_int(&u, id);
    if (sw_cursor_next(&u))
        sw_get_seal(&u, before);
    return sw_cursor_end(&u, err);
}

/* Computes and stores the unsalted hashes of the first step after row `*id`, for the migration that
 * introduced hash chains. Sets *id to that step's row id, or to 0 if no step was left. */
static enum sw_code seal_next(struct sw_db *db, int64_t *id, struct sw_record_head *head,
                              struct sw_err *err)
{
    struct sw_store_cursor u = sw_db_cursor(db, SEAL_NEXT);
    struct sw_seal hash = {{0}};
    struct sw_step_row s;
    enum sw_code rc;

    sw_put_int(&u, *id);
    *id = 0;
    if (sw_cursor_next(&u)) {
        *id = sw_get_int(&u);
        s = sw_get_step(&u);
        rc = hash_before(db, s.number, *id, &hash, err);
        if (rc != SW_OK) {
            (void)sw_cursor_end(&u, NULL);
            return rc;
        }
        hash = sw_step_hash_1(&hash, &s);
    }
    rc = sw_cursor_end(&u, err);
    if (rc != SW_OK || *id == 0)
        return rc;
    head->link = sw_step_link(&head->link, ++head->steps, &hash);
    u = sw_db_cursor(db, SEAL_SET);
    sw_put_int(&u, *id);
    sw_put_seal(&u, &hash);
    sw_put_seal(&u, &head->link);
    return sw_cursor_run(&u, err);
}

enum sw_code sw_store_seal_steps(struct sw_db *db, struct sw_err *err)
{
    struct sw_db own = sw_db_view(db, sealing, SEALING_TEXTS);
    struct sw_record_head head = {0};
    struct sw_store_cursor u;
    int64_t id = 0;
    enum sw_code rc;

    do {
        rc = seal_next(&own, &id, &head, err);
    } while (rc == SW_OK && id != 0);
    if (rc == SW_OK) {
        u = sw_db_cursor(&own, SEAL_HEAD);
        sw_put_int(&u, head.steps);
        sw_put_seal(&u, &head.link);
        rc = sw_cursor_run(&u, err);
    }
    sw_db_end_view(&own);
    return rc;
}
