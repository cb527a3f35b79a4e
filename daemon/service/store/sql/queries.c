/* queries.c - the SQL of each query in store/cursor.h.
 *
 * Filters are parameters of fixed statements. A selective filter has a separate statement, written
 * so that the database can use an index. ../query.c applies the filters on encrypted columns. */
#include "service/store/sql/sql_internal.h"
#include <stdlib.h>

#define CASE_MEMBERS(score)                                                                        \
    "SELECT number, household, area, unseal('cases.place', place), unseal('cases.name', name),"    \
    " state, level, outcome, owner, " CASE_CAUSES ", rules, " score ", opened, updated, due"
/* A case with today's score, and a case as its last step left it. */
#define CASE_NOW      CASE_MEMBERS("coalesce(recent.score_now, case_score.score_now, score)")
#define CASE_RECORDED CASE_MEMBERS("score")
#define FROM_CASES_NOW(which)                                                                      \
    " FROM cases LEFT JOIN case_score USING (number) LEFT JOIN (SELECT DISTINCT number, score_now" \
    " FROM case_score_journal WHERE entry IN (SELECT max(entry) FROM case_score_journal"           \
    " WHERE " which " GROUP BY number)) AS recent USING (number) WHERE " which
#define CASES_BEFORE CASE_NOW FROM_CASES_NOW("number < ?1")
#define CASES(which)                                                                               \
    CASES_BEFORE " AND " which " AND (?2 = '' OR owner = ?2)"                                      \
                 " AND (?3 = '' OR household = ?3 OR (household = '' AND area = ?3))"              \
                 " ORDER BY number DESC LIMIT ?4"
#define RECEIVER "unseal('message.receiver', receiver)"
#define MESSAGE_COLUMNS                                                                            \
    "SELECT id, number, kind, gateway, " RECEIVER ", unseal('message.body', body),"                \
    " created, expires, state, attempts,"                                                          \
    " next_at, status, unseal('message.detail', detail), status_at FROM message WHERE "
#define QUEUE(which)                                                                               \
    MESSAGE_COLUMNS which                                                                          \
        " AND id < ?1 AND (?2 = '' OR gateway = ?2) AND (?3 = '' OR status = ?3)"                  \
        " AND (?4 = 0 OR number = ?4) AND (?5 = 0 OR state <> 2)"                                  \
        " ORDER BY id DESC LIMIT ?6"
#define TASK_COLUMNS                                                                               \
    "SELECT household, area, rule, unseal('task.text', text), opened, closed FROM task"
#define AUDIT(which)                                                                               \
    "SELECT seq, at, kind, subject, unseal('audit_record.person', person),"                        \
    " unseal('audit_record.data', data)"                                                           \
    " FROM audit_record WHERE " which " AND seq < ?3 ORDER BY seq DESC LIMIT ?4"
#define STEP_COLUMNS "number, at, kind, unseal('step.actor', actor), " STEP_TEXT ", seq, " STEP_DATA
#define INPUTS       "SELECT seq, now, kind, " EVENT_BODY " FROM event WHERE "

/* Gives a column of a message that has no stored segments. The others are not decrypted. */
#define IF_UNCOUNTED(column)                                                                       \
    "(SELECT " column " FROM message whole"                                                        \
    " WHERE message.segments IS NULL AND whole.id = message.id)"
/* Gives a column of a message or, for one that release 4.0 has stored, that of its case. */
#define OR_OF_CASE(own, of_case)                                                                   \
    "coalesce(message." own ", (SELECT " of_case " FROM cases"                                     \
    " WHERE cases.number = message.number))"

#define BILLED_RULE     OR_OF_CASE("rule", "cause")
#define BILLED_AREA     OR_OF_CASE("area", "cases.area")
#define BILLED_RECEIVER IF_UNCOUNTED(RECEIVER)
#define BILLED_BODY     IF_UNCOUNTED("unseal('message.body', body)")

/* Selects the step "not_sent" that directly follows the rise or the new cause in `step`. */
#define UNSENT_STEP                                                                                \
    " FROM step later WHERE step.kind IN ('risen', 'cause') AND later.id = step.id + 1"            \
    " AND later.number = step.number AND later.kind = 'not_sent'"

/* Selects the earlier step that holds the case's state and causes for the alert in `step`. Only the
 * first step of an input stores those, so the result is empty if the alert is that first step. */
#define EVIDENCE_STEP                                                                              \
    " FROM step earlier WHERE step.kind IN ('raised', 'risen', 'cause')"                           \
    " AND earlier.number = step.number AND earlier.id < step.id AND earlier.seq = step.seq"        \
    " AND earlier.at = step.at AND earlier.kind NOT IN ('message', 'receipt')"                     \
    " ORDER BY earlier.id LIMIT 1"

/* The kinds of step that chase an answer. They are most of all steps, and no figure needs more of
 * them than their data, which about half of them lack. */
#define IS_CHASING                                                                                 \
    "step.kind IN ('reminded', 'escalated', 'deferred', 'message', 'receipt', 'sent', 'question')"
/* Gives a column of any other step. Those of a chasing step are not decrypted. */
#define UNLESS_CHASING(column)                                                                     \
    "(SELECT " column " FROM step whole WHERE NOT " IS_CHASING " AND whole.id = step.id)"
#define OUTLINE_COLUMNS                                                                            \
    "number, at, kind, " UNLESS_CHASING("unseal('step.actor', actor)") ", " UNLESS_CHASING(        \
        STEP_TEXT) ", seq, " STEP_DATA

#define FAULTS     " FROM review_item WHERE kind = 'fault'"
#define RECOVERIES FAULTS " AND state = 'obsolete'"
/* Gives the highest key of some rows. A search from the table's end stops at the first of them. */
#define LAST_KEY(key, rows) "(SELECT coalesce(max(" key "), 0)" rows ")"
/* clang-format off */
#define LAST_KEYS                                                                                  \
    "SELECT " LAST_KEY("seq", " FROM event WHERE now < ?1")                                        \
    ", " LAST_KEY("id", " FROM rejected WHERE at < ?1")                                            \
    ", " LAST_KEY("id", " FROM step WHERE at < ?1")                                                \
    ", " LAST_KEY("id", " FROM message WHERE created < ?1")                                        \
    ", " LAST_KEY("number", " FROM review_item WHERE at < ?1")                                     \
    ", " LAST_KEY("decided", RECOVERIES " AND decided < ?1")
/* clang-format on */

static const char *const texts[QUERY_PERSISTED] = {
    [QUERY_CASES] = CASES("TRUE"),
    [QUERY_CASES_OPEN] = CASES("state <> 'closed'"),
    [QUERY_CASES_OF_SUBJECT] = CASES("household IN (?3, '')"),
    [QUERY_CASE] = CASE_NOW FROM_CASES_NOW("number = ?1"),
    [QUERY_CASE_RECORDED] = CASE_RECORDED " FROM cases WHERE number = ?1",
    [QUERY_STEPS] = "SELECT " STEP_COLUMNS " FROM step WHERE number = ?1 ORDER BY id",
    [QUERY_STEPS_NEWEST] = ("SELECT " STEP_COLUMNS " FROM step"
                            " WHERE number = ?1 ORDER BY id DESC LIMIT ?2"),
    [QUERY_MESSAGE_STEPS] = "SELECT " STEP_TEXT ", " STEP_DATA " FROM step WHERE kind = 'message'",
    [QUERY_QUEUE] = QUEUE("TRUE"),
    [QUERY_QUEUE_CASE] = QUEUE("number = ?4"),
    [QUERY_QUEUE_WAITING] = QUEUE("state <> 2"),
    [QUERY_QUEUE_STATUS] = QUEUE("status = ?3"),
    [QUERY_QUEUE_CASELESS] = QUEUE("number IS NULL"),
    [QUERY_QUEUE_ONE] = QUEUE("id = CAST(?1 AS bigint) - 1"),
    [QUERY_RECEIVERS] = "SELECT id, " RECEIVER " FROM message WHERE id < ?1 ORDER BY id DESC",
    [QUERY_OPEN_REFUSALS] =
        ("SELECT (SELECT count(*) FROM rejected WHERE row_key <> 0 AND ended = 0),"
         " (SELECT count(*) FROM rejected WHERE row_key = 0 AND ended = 0 AND feed <> '')"),
    [QUERY_FEED_REFUSALS] = "SELECT count(*) FROM rejected WHERE feed = ?1 AND ended = 0",
    [QUERY_REJECTED] =
        "SELECT at, endpoint, reason, unseal('rejected.text', text), unseal('rejected.body', body),"
        " sender, feed, is_whole, id, ended, unseal('rejected.note', note), kind FROM rejected"
        " WHERE id BETWEEN ?2 AND ?3 AND (?4 = '' OR feed = ?4) AND (?5 = '' OR reason = ?5)"
        " AND (?6 = 0 OR ended = 0) ORDER BY id DESC LIMIT ?1",
    [QUERY_TASKS] = TASK_COLUMNS " WHERE unseen = 0 ORDER BY id DESC",
    [QUERY_INPUTS] = "SELECT 'inputs.event', n_event FROM service"
                     " UNION ALL SELECT 'inputs.reply', n_reply FROM service"
                     " UNION ALL SELECT 'inputs.delivery_report', n_delivery_report FROM service"
                     " UNION ALL SELECT 'inputs.tick', n_tick FROM service"
                     " UNION ALL SELECT 'inputs.rules', n_rules FROM service"
                     " UNION ALL SELECT 'inputs.backfill', n_backfill FROM service"
                     " UNION ALL SELECT 'inputs.outage', n_outage FROM service"
                     " UNION ALL SELECT 'inputs.restored', n_restored FROM service"
                     " UNION ALL SELECT 'inputs.upgrade', n_upgrade FROM service"
                     " UNION ALL SELECT 'inputs.refusals', n_refusals FROM service",
    [QUERY_REFUSALS] = "SELECT 'rejected.' || reason, n FROM refusal ORDER BY reason",
    [QUERY_CASE_STATES] =
        "SELECT 'cases.' || state, count(*) FROM cases GROUP BY state ORDER BY state",
    [QUERY_STATUSES] =
        ("SELECT 'messages.' || status, count(*) FROM message WHERE status IS NOT NULL"
         " GROUP BY status ORDER BY status"),
    [QUERY_WAITING] = "SELECT 'messages.waiting', count(*) FROM message WHERE state <> 2",
    [QUERY_TASK_COUNT] = "SELECT 'tasks', count(*) FROM task WHERE closed IS NULL AND unseen = 0",
    [QUERY_RECORD] = "SELECT id, " STEP_COLUMNS " FROM step ORDER BY id",
    [QUERY_STEP_OUTLINES] = ("SELECT id, " OUTLINE_COLUMNS ", (SELECT id" UNSENT_STEP "),"
                             " (SELECT " STEP_TEXT UNSENT_STEP "),"
                             " (SELECT " STEP_DATA UNSENT_STEP "),"
                             " (SELECT " STEP_DATA EVIDENCE_STEP ") FROM step"
                             " WHERE step.id > ?1 AND (length(data) > 0 OR NOT " IS_CHASING ")"
                             " ORDER BY step.id"),
    [QUERY_CASE_OUTLINES] =
        ("SELECT number, opened, state, owner, CASE WHEN outcome = 'copes' THEN closed END,"
         " household, area, unseal('cases.place', place) FROM cases"
         " WHERE number IN (SELECT number FROM step WHERE ?1 > 0 AND id > ?1"
         " UNION ALL SELECT number FROM cases WHERE ?1 = 0)"),
    [QUERY_TASK_OUTLINES] =
        "SELECT id, opened, rule, household, area FROM task WHERE id > ?1 ORDER BY id",
    [QUERY_MESSAGE_OFFSET] = "SELECT message_offset FROM county",
    [QUERY_FIRST_MESSAGE] = "SELECT created FROM message ORDER BY id LIMIT 1",
    [QUERY_ALL_CASES] = CASE_RECORDED " FROM cases ORDER BY number",
    [QUERY_MESSAGE] = MESSAGE_COLUMNS "id = ?1",
    [QUERY_AUDIT_TIME] = "SELECT seq, at FROM audit_record WHERE seq >= ?1 ORDER BY seq LIMIT 1",
    [QUERY_BILLED] =
        ("SELECT id, created, accepted_at, unanswered_at, coalesce(segments, -1), status, kind,"
         " gateway, " BILLED_RULE ", " BILLED_AREA ", " BILLED_RECEIVER ", " BILLED_BODY
         " FROM message WHERE id > ?1 ORDER BY id"),
    [QUERY_CODES_SENT] = ("SELECT seq, at, unseal('audit_record.data', data) FROM audit_record"
                          " WHERE kind = 'code_sent' AND seq > ?1 ORDER BY seq"),
    [QUERY_LOG] = INPUTS "seq > ?1 ORDER BY seq",
    [QUERY_INPUT] = INPUTS "seq = ?1",
    [QUERY_EVENTS] = INPUTS "seq > ?1 AND kind = 1 ORDER BY seq",
    [QUERY_EVENTS_BEFORE] = INPUTS "seq < ?1 AND kind = 1 ORDER BY seq DESC LIMIT ?2",
    [QUERY_NEW_CALLBACKS] = ("SELECT seq AS input, now, seq FROM event"
                             " WHERE seq > ?1 AND kind IN (2, 3) ORDER BY seq LIMIT ?2"),
    [QUERY_NEW_REJECTED] = "SELECT id, at, 0 FROM rejected WHERE id > ?1 ORDER BY id LIMIT ?2",
    [QUERY_NEW_STEPS] = ("SELECT id, at, seq FROM step WHERE id > ?1 AND kind NOT IN"
                         " ('message', 'receipt', 'sent', 'changed', 'due') ORDER BY id LIMIT ?2"),
    [QUERY_NEW_MESSAGES] =
        ("SELECT id, created, (id >> 20) - (SELECT coalesce(max(message_offset), 0) FROM county)"
         " FROM message WHERE id > ?1 ORDER BY id LIMIT ?2"),
    [QUERY_NEW_FAULTS] = "SELECT number, at, 0" FAULTS " AND number > ?1 ORDER BY number LIMIT ?2",
    [QUERY_NEW_RECOVERIES] = ("SELECT decided AS ended, decided, number" RECOVERIES
                              " AND decided > ?1 ORDER BY decided, number LIMIT ?2"),
    [QUERY_LAST_KEYS] = LAST_KEYS,
    [QUERY_STEP] = "SELECT " STEP_COLUMNS " FROM step WHERE id = ?1",
    [QUERY_REVIEW_DETAILS] =
        "SELECT unseal('review_item.details', details) FROM review_item WHERE number = ?1",
    [QUERY_MESSAGE_OF_REF] = "SELECT message FROM message_ref WHERE name = ?1",
    [QUERY_IDENTITIES] = "SELECT id, token, unseal('identity.value', value, token) FROM identity"
                         " WHERE id > ?1 ORDER BY id",
    [QUERY_LAST_PURGE] = ("SELECT max(pos) FROM (SELECT pos FROM purge UNION ALL SELECT swept FROM "
                          "service) AS positions"),
    [QUERY_BUNDLE] = "SELECT unseal('bundle.body', body) FROM bundle WHERE digest = ?1",
    [QUERY_ACTIVATIONS] =
        "SELECT number, activation.seq, activation.at, digest, version, origin,"
        " unseal('activation.person', activation.person),"
        " unseal('activation.reason', reason), preview,"
        " unseal('audit_record.data', data) FROM activation LEFT JOIN audit_record"
        " ON kind = 'rules' AND subject = 'rules/' || number"
        " WHERE number < ?1 ORDER BY number DESC LIMIT ?2",
    [QUERY_ACTIVATION] = "SELECT coalesce(max(number), 0) FROM activation WHERE seq <= ?1",
    [QUERY_AUDIT] = AUDIT("kind = ?1"),
    [QUERY_AUDIT_OF] = AUDIT("kind = ?1 AND subject = ?2"),
    [QUERY_AUDIT_ABOUT] =
        AUDIT("kind IN ('viewed', 'command', 'changed', 'refused', 'printed') AND subject = ?2"),
    [QUERY_AUDIT_ALL] = AUDIT("kind NOT IN ('active', 'listed', 'request_key', 'code_sent')"),
    [QUERY_META] = "SELECT value FROM meta WHERE name = ?1",
    [QUERY_HOLD] = SQL_HOLD,
    [QUERY_RELEASE] = SQL_RELEASE,
    [QUERY_HAS_NAMES] = "SELECT count(*) FROM (SELECT 1 FROM identity LIMIT 1) AS first_row",
    [QUERY_END] = "SELECT pos, (SELECT now FROM event WHERE seq = pos) FROM service WHERE id = 0",
};

char **sw_reader_statements(bool with_journals, size_t *n)
{
    struct sw_sealed_column c;
    char **all;

    *n = QUERY_PERSISTED;
    all = sw_persisted_statements(texts, n, false, with_journals);
    for (size_t i = 0; sw_sealed_column(i, &c); i++) {
        struct sw_buf sql = {0};

        sw_buf_cstr(&sql, "SELECT ");
        sw_sealed_call(&sql, "unseal", &c, c.name);
        sw_buf_printf(&sql, ", %s FROM %s", c.row == NULL ? "0" : c.row, c.table);
        all = sw_realloc(all, (*n + 1) * sizeof(*all));
        all[(*n)++] = sql.p;
    }
    return all;
}

void sw_store_use_key_file(void *reader, const char *file)
{
    const struct sw_db *db = reader;

    sw_sealer_use_file(db->sealer, file);
}

enum sw_code sw_store_check_key(void *reader, struct sw_err *err)
{
    const struct sw_db *db = reader;

    return sw_sealer_load(db->sealer, err);
}

void sw_store_close_reader(void *reader)
{
    sw_db_close(reader);
    free(reader);
}

enum sw_code sw_store_check_erasure(struct sw_db *db, const struct sw_store_erasure *f,
                                    struct sw_err *err)
{
    size_t n;
    char **text = sw_reader_statements(db->driver->last_entry != NULL, &n);
    struct sw_db view = sw_db_own_view(db, text, n);
    enum sw_code rc = f->check(f->check_ctx, &view, err);

    sw_db_end_view(&view);
    return rc == SW_OK ? rc : SW_EINVALID;
}
