/* owner.c - the statements of the writing connection, and how a process becomes the owner. */
#include "base/text/i18n.h"
#include "service/store/sql/sql_internal.h"

/* SQL for the id of a new row, which is the highest so far plus one. SQLite gives that id to a
 * NULL, and ../postgres/translate.c reads the comment. A sequence would leave holes, but a step's
 * id is its position in the record. */
#define NEXT_ID(table) "NULL /* next id of " table " */"
#define NEXT_IDENTITY  NEXT_ID("identity")
#define NEXT_STEP      NEXT_ID("step")
#define NEXT_TASK      NEXT_ID("task")
#define NEXT_REJECTED  NEXT_ID("rejected")
/* SQL for the highest id that is not among the newest 100 000 rejected inputs. */
#define TOO_OLD "(SELECT max(id) - 100000 FROM rejected)"

/* SQL that appends an input to the log, and SQL that continues it with another. */
#define ADD_EVENT                                                                                  \
    "INSERT INTO event (seq, now, kind, body) VALUES (?1, ?2, ?3, seal('event.body', ?4, ?1))"
#define AND(seq, now, kind, body)                                                                  \
    ", (?" #seq ", ?" #now ", ?" #kind ", seal('event.body', ?" #body ", ?" #seq "))"

/* An SQL prefix that protects the newest 500 rejected inputs of each feed from deletion, however
 * many the other feeds cause. It defines the table `spared`, with the id above which each feed's
 * rows must stay. It skips from feed to feed through the index, because it runs in every commit
 * with a rejected input. */
#define SPARED                                                                                     \
    "WITH RECURSIVE feeds(name) AS (SELECT min(feed) FROM rejected UNION ALL SELECT"               \
    " (SELECT min(feed) FROM rejected WHERE feed > name) FROM feeds WHERE name IS NOT NULL),"      \
    " spared AS MATERIALIZED (SELECT name, (SELECT id FROM rejected WHERE feed = name"             \
    " ORDER BY id DESC LIMIT 1 OFFSET 500) AS above FROM feeds) "

static const char *const texts[STORE_TEXTS] = {
    [TEXT_BEGIN] = SQL_BEGIN,
    [TEXT_FENCE] =
        "UPDATE service SET pos = ?3, n_event = n_event + ?4, n_reply = n_reply + ?5,"
        " n_delivery_report = n_delivery_report + ?6, n_tick = n_tick + ?7, n_rules = n_rules + ?8,"
        " n_backfill = n_backfill + ?9, n_outage = n_outage + ?10,"
        " n_restored = n_restored + ?11, n_upgrade = n_upgrade + ?12,"
        " n_refusals = n_refusals + ?13 WHERE id = 0 AND epoch = ?1 AND pos = ?2",
    [TEXT_OWNER] = "SELECT epoch, pos FROM service WHERE id = 0",
    [TEXT_EVENT] = ADD_EVENT,
    /* clang-format off */
    [TEXT_EVENTS] = ADD_EVENT AND(5, 6, 7, 8) AND(9, 10, 11, 12) AND(13, 14, 15, 16)
        AND(17, 18, 19, 20) AND(21, 22, 23, 24) AND(25, 26, 27, 28) AND(29, 30, 31, 32)
        AND(33, 34, 35, 36) AND(37, 38, 39, 40) AND(41, 42, 43, 44) AND(45, 46, 47, 48)
        AND(49, 50, 51, 52) AND(53, 54, 55, 56) AND(57, 58, 59, 60) AND(61, 62, 63, 64),
    /* clang-format on */
    [TEXT_BUNDLE] = "INSERT INTO bundle (digest, body) SELECT ?1, seal('bundle.body', ?2)"
                    " WHERE NOT EXISTS (SELECT 1 FROM bundle WHERE digest = ?1)",
    [TEXT_IDENTITY] = "INSERT INTO identity (id, token, value)"
                      " VALUES (" NEXT_IDENTITY ", ?1, seal('identity.value', ?2, ?1))",
    [TEXT_ACTIVATION] = "INSERT INTO activation (number, seq, at, digest, version, origin, person,"
                        " reason, preview) VALUES (?1, ?2, ?3, ?4, ?5, ?6,"
                        " seal('activation.person', ?7), seal('activation.reason', ?8), ?9)",
    [TEXT_AUDIT] =
        "INSERT INTO audit_record VALUES ((SELECT coalesce(max(seq), 0) + 1 FROM audit_record),"
        " ?1, ?2, ?3, seal('audit_record.person', ?4), seal('audit_record.data', ?5))",
    [TEXT_CASE] =
        "INSERT INTO cases (number, household, area, place, name, state, level, outcome, owner,"
        " causes, rules, score, opened, updated, due)"
        " VALUES (?1, ?2, ?3, seal('cases.place', ?4), seal('cases.name', ?5), ?6, ?7, ?8, ?9,"
        " seal('cases.causes', ?10), ?11, ?12, ?13, ?14, ?15)"
        " ON CONFLICT (number) DO UPDATE SET household = ?2, area = ?3, place = excluded.place,"
        " name = excluded.name, level = ?7, outcome = ?8, owner = ?9,"
        " causes = excluded.causes, rules = ?11,"
        " score = ?12, opened = ?13, updated = ?14, due = ?15, redacted = 0",
    /* This is separate because assigning even an unchanged state rewrites the index of open cases.
     */
    [TEXT_CASE_STATE] = "UPDATE cases SET state = ?2 WHERE number = ?1 AND state <> ?2",
    [TEXT_STEP] =
        "INSERT INTO step (id, number, at, kind, actor, text, seq, data)"
        " VALUES (" NEXT_STEP ", ?1, ?2, ?3, seal('step.actor', ?4), seal('step.text', ?5), ?6,"
        " seal('step.data', ?7))",
    [TEXT_MESSAGE] = "INSERT INTO message (id, number, kind, gateway, receiver, body, created,"
                     " expires, next_at, rank, area, rule) VALUES (?1, ?2, ?3, ?4,"
                     " seal('message.receiver', ?5), seal('message.body', ?6), ?7, ?8, ?7, ?9,"
                     " ?10, ?11)",
    [TEXT_TASK] = "INSERT INTO task (id, household, area, rule, text, opened, unseen)"
                  " VALUES (" NEXT_TASK ", ?1, ?2, ?3, seal('task.text', ?4), ?5, ?6)"
                  " ON CONFLICT (household, rule) WHERE closed IS NULL"
                  " DO UPDATE SET text = excluded.text",
    [TEXT_TASK_END] = "UPDATE task SET closed = ?3 WHERE household = ?1 AND rule = ?2"
                      " AND closed IS NULL",
    [TEXT_TASKS_SEEN] = "UPDATE task SET unseen = 0 WHERE rule = ?1"
                        " AND opened >= ?2 AND unseen <> 0 AND closed IS NULL",
    [TEXT_STATUS] =
        "UPDATE message SET state = 2, status = ?2, detail = seal('message.detail', ?3),"
        " status_at = ?4 WHERE id = ?1",
    [TEXT_OUTBOX] = "UPDATE message SET state = CASE state WHEN 2 THEN 2 ELSE ?2 END,"
                    " attempts = ?3, next_at = ?4, detail = CASE state WHEN 2 THEN detail"
                    " ELSE coalesce(seal('message.detail', ?5), detail) END,"
                    " segments = coalesce(?6, segments), accepted_at = coalesce(?7, accepted_at),"
                    " unanswered_at = coalesce(?8, unanswered_at) WHERE id = ?1",
    [TEXT_REJECTED] =
        "INSERT INTO rejected (id, at, endpoint, reason, text, body, sender, feed, is_whole,"
        " row_key, import, kind) VALUES (" NEXT_REJECTED ", ?1, ?2, ?3,"
        " seal('rejected.text', ?4), seal('rejected.body', ?5), ?6, ?7, ?8, ?9, ?10, ?11)"
        " ON CONFLICT (row_key) WHERE row_key <> 0 AND ended = 0 DO UPDATE"
        " SET reason = excluded.reason, text = excluded.text, body = excluded.body,"
        " is_whole = excluded.is_whole,"
        " import = CASE rejected.import WHEN excluded.import THEN excluded.import ELSE 0 END",
    [TEXT_CHANGE_REJECTED] =
        "UPDATE rejected SET reason = coalesce(?2, reason),"
        " text = coalesce(seal('rejected.text', ?3), text), ended = ?4,"
        " note = seal('rejected.note', ?5) WHERE ended = 0 AND id = coalesce(nullif(?1, 0),"
        " (SELECT id FROM rejected WHERE row_key = ?6 AND row_key <> 0 AND ended = 0))"
        " RETURNING length(body)",
    [TEXT_RETRACT_REJECTED] = "UPDATE rejected SET ended = ?1, note = seal('rejected.note', ?2)"
                              " WHERE row_key <> 0 AND ended = 0 AND import = ?3"
                              " RETURNING length(body)",
    [TEXT_UNLISTED] = "UPDATE service SET unlisted = unlisted + ?1",
    [TEXT_REFUSAL] = "INSERT INTO refusal (reason, n) VALUES (?1, 1)"
                     " ON CONFLICT (reason) DO UPDATE SET n = refusal.n + 1",
    [TEXT_TRIM_REJECTED] =
        SPARED "DELETE FROM rejected WHERE id IN (SELECT id FROM spared CROSS JOIN rejected"
               " WHERE feed = name AND id <= CASE WHEN above > " TOO_OLD " THEN " TOO_OLD
               " ELSE above END) RETURNING length(body)",
    [TEXT_DROP_REJECTED] =
        SPARED "DELETE FROM rejected WHERE id = (SELECT min((SELECT min(id) FROM rejected"
               " WHERE feed = name)) FROM spared WHERE above IS NOT NULL) RETURNING length(body)",
    /* A feed's 500 spared inputs may take 32 MiB, and so may its newest long messages. */
    [TEXT_DROP_LONG_REJECTED] =
        "DELETE FROM rejected WHERE id IN (SELECT id FROM (SELECT id, sum(length(body))"
        " OVER (PARTITION BY feed ORDER BY id DESC) - length(body) AS newer FROM rejected"
        " WHERE length(body) > 65536) AS sizes WHERE newer > 33554432) RETURNING length(body)",
    [TEXT_TAKE_OVER] = "UPDATE service SET epoch = CASE WHEN epoch < ?1 THEN ?1 ELSE epoch + 1 END"
                       " WHERE id = 0 RETURNING epoch, pos, unlisted",
    [TEXT_META] = "SELECT value FROM meta WHERE name = ?1",
    [TEXT_READ_LOG] = "SELECT seq, now, kind, unseal('event.body', body, seq) FROM event"
                      " WHERE seq > ?1 ORDER BY seq",
    [TEXT_READ_POSITIONS] = "SELECT seq FROM event WHERE seq > ?1 ORDER BY seq",
    [TEXT_READ_OUTBOX] = "SELECT id, number, kind, gateway, unseal('message.receiver', receiver),"
                         " unseal('message.body', body), created, expires, state, attempts,"
                         " next_at, rank FROM message WHERE state <> 2 ORDER BY id",
    [TEXT_READ_BUNDLE] = "SELECT unseal('bundle.body', body) FROM bundle WHERE digest = ?1",
    [TEXT_GAPS] =
        "INSERT INTO gaps (feed, publisher, missing, open, lost) VALUES (?1, ?2, ?3, ?4, ?5)"
        " ON CONFLICT (feed, publisher) DO UPDATE SET missing = ?3, open = ?4, lost = ?5",
    [TEXT_READ_GAPS] = "SELECT feed, publisher, missing, open, lost FROM gaps ORDER BY 1, 2",
};

char **sw_owner_statements(bool with_journals, size_t *n)
{
    *n = STORE_TEXTS;
    return sw_persisted_statements(texts, n, true, with_journals);
}

static enum sw_code check_view(struct sw_db view, size_t *count, struct sw_err *err)
{
    enum sw_code rc = SW_OK;

    for (size_t i = 0; rc == SW_OK && i < view.n; i++) {
        if (view.text[i] == NULL)
            continue;
        ++*count;
        rc = view.driver->check(&view, view.text[i], err);
        if (rc != SW_OK)
            sw_fail_prefix(err, "%.50s", view.text[i]);
    }
    sw_db_end_view(&view);
    return rc;
}

enum sw_code sw_store_check_statements(struct sw_db *db, struct sw_buf *report, struct sw_err *err)
{
    static char **(*const generated[])(bool, size_t *) = {sw_owner_statements,
                                                          sw_reader_statements};
    static const struct sw_statements *const fixed[] = {
        &sw_erase_statements, &sw_purge_statements, &sw_identity_statements, &sw_key_statements};
    enum sw_code rc = SW_OK;
    size_t count = 0;

    for (size_t i = 0; rc == SW_OK && i < SW_COUNTOF(generated); i++) {
        size_t n;
        char **text = generated[i](db->driver->last_entry != NULL, &n);

        rc = check_view(sw_db_own_view(db, text, n), &count, err);
    }
    for (size_t i = 0; rc == SW_OK && i < SW_COUNTOF(fixed); i++)
        rc = check_view(sw_db_view(db, fixed[i]->text, fixed[i]->n), &count, err);
    if (rc == SW_OK)
        sw_buf_printf(report, _("the database accepts all %zu statements\n"), count);
    return rc;
}

/* ---- taking over and closing -------------------------------------------------------------- */

static enum sw_code read_meta(struct sw_store *s, const char *name, void *out, size_t size,
                              bool *found, struct sw_err *err)
{
    struct sw_store_cursor u = sw_db_cursor(&s->db, TEXT_META);

    return sw_cursor_read_meta(&u, name, out, size, found, err);
}

static enum sw_code read_identity(struct sw_store *s, struct sw_lease *lease, struct sw_err *err)
{
    char fingerprint[SW_FINGERPRINT_SIZE];
    /* time of the last restore from a backup, as decimal digits (microseconds since 1970) */
    char restored[16];
    bool has_restored = false;
    bool has_id;
    bool has_fingerprint = false;
    enum sw_code rc = read_meta(s, "id", lease->id, sizeof(lease->id) - 1, &has_id, err);

    if (rc == SW_OK)
        rc = read_meta(s, "restored", restored, sizeof(restored), &has_restored, err);
    if (has_restored && !sw_str_int((struct sw_str){restored, sizeof(restored)}, &lease->restored))
        lease->restored = 0;
    if (rc == SW_OK)
        rc = read_meta(s, "key", &lease->key, sizeof(lease->key), &lease->has_key, err);
    if (rc == SW_OK && !lease->has_key)
        rc = read_meta(s, SW_FINGERPRINT_NAME, fingerprint, sizeof(fingerprint), &has_fingerprint,
                       err);
    if (rc == SW_OK && (!has_id || (!lease->has_key && !has_fingerprint)))
        rc = sw_fail(err, SW_EBAD, _("database %s is damaged: meta has no proper %s"), s->db.path,
                     has_id ? "key" : "id");
    return rc;
}

enum sw_code sw_store_take_over(struct sw_store *s, int64_t least, struct sw_lease *out,
                                struct sw_err *err)
{
    struct sw_store_cursor u = sw_db_cursor(&s->db, TEXT_TAKE_OVER);
    enum sw_code rc;

    *out = (struct sw_lease){0};
    rc = read_identity(s, out, err);
    if (rc == SW_OK)
        rc = sw_db_query_int(&s->db, texts[TEXT_OWNER], &out->previous_epoch, err);
    if (rc != SW_OK)
        return rc;
    sw_put_int(&u, least);
    while (sw_cursor_next(&u)) {
        out->epoch = sw_get_int(&u);
        out->pos = sw_get_int(&u);
        out->unlisted = sw_get_int(&u);
    }
    rc = sw_cursor_end(&u, err);
    if (rc == SW_OK && out->epoch == 0)
        rc = sw_fail(err, SW_EBAD, _("database %s is damaged: the table service is empty"),
                     s->db.path);
    return rc;
}

void sw_store_close(struct sw_store *s)
{
    sw_buf_free(&s->rotation.text);
    sw_db_close(&s->db);
}
