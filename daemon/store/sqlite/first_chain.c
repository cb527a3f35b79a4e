/* first_chain.c - chains the steps of a database from before version 4, which had no hashes. */
#include "sqlite.h"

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
