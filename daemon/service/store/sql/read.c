/* read.c - the queries that a starting daemon runs on its writing connection: the end of the log,
 * cases, unsent messages, missing sequence numbers and stored rule files. */
#include "base/text/i18n.h"
#include "store.h"

static enum sw_code fail_gap(const struct sw_db *db, int64_t found, int64_t wanted,
                             struct sw_err *err)
{
    return sw_fail(err, SW_EBAD,
                   _("database %s is damaged: its log has %lld where %lld should be; restore a "
                     "backup"),
                   db->path, (long long)found, (long long)wanted);
}

static enum sw_code read_log(struct sw_store *s, enum sw_store_text text, int64_t after,
                             bool (*row)(void *ctx, const struct sw_input *in), void *ctx,
                             struct sw_err *err)
{
    struct sw_store_cursor u = sw_db_cursor(&s->db, (int)text);
    int64_t next = after + 1;
    /* log rows up to this position may be missing because retention purged them */
    int64_t until = 0;
    struct sw_input in;
    bool dense = true;
    enum sw_code rc = sw_db_query_int(&s->db, "SELECT max(until) FROM purge", &until, err);

    if (rc != SW_OK)
        return rc;
    sw_put_int(&u, after);
    while (dense && sw_cursor_next(&u)) {
        in = sw_get_input(&u);
        dense = in.seq == next || in.seq <= until + 1;
        next = in.seq + 1;
        if (dense && !row(ctx, &in))
            break;
    }
    rc = sw_cursor_end(&u, err);
    return rc == SW_OK && !dense ? fail_gap(&s->db, in.seq, next - 1, err) : rc;
}

enum sw_code sw_store_read_log(void *handle, int64_t after,
                               bool (*row)(void *ctx, const struct sw_input *in), void *ctx,
                               struct sw_err *err)
{
    return read_log(handle, TEXT_READ_LOG, after, row, ctx, err);
}

enum sw_code sw_store_read_positions(struct sw_store *s, int64_t after,
                                     bool (*row)(void *ctx, const struct sw_input *in), void *ctx,
                                     struct sw_err *err)
{
    return read_log(s, TEXT_READ_POSITIONS, after, row, ctx, err);
}

enum sw_code sw_store_read_outbox(void *handle,
                                  bool (*row)(void *ctx, const struct sw_outbox_row *m), void *ctx,
                                  struct sw_err *err)
{
    struct sw_store *s = handle;
    struct sw_store_cursor u = sw_db_cursor(&s->db, TEXT_READ_OUTBOX);
    char id[MESSAGE_ID_SIZE];
    struct sw_outbox_row m;

    while (sw_cursor_next(&u)) {
        int64_t rank;

        m = sw_get_outbox(&u, id);
        rank = sw_get_int(&u);
        m.message.rank = (uint8_t)(rank >= 0 && rank < SW_RANKS ? rank : SW_RANK_ALERT);
        if (!row(ctx, &m))
            break;
    }
    return sw_cursor_end(&u, err);
}

enum sw_code sw_store_read_gaps(void *handle, void (*row)(void *ctx, const struct sw_gaps_row *g),
                                void *ctx, struct sw_err *err)
{
    struct sw_store *s = handle;
    struct sw_store_cursor u = sw_db_cursor(&s->db, TEXT_READ_GAPS);

    while (sw_cursor_next(&u)) {
        struct sw_gaps_row g = {.feed = sw_get_str(&u)};

        g.publisher = sw_get_str(&u);
        g.missing = sw_get_str(&u);
        g.open = sw_get_int(&u);
        g.lost = sw_get_int(&u);
        row(ctx, &g);
    }
    return sw_cursor_end(&u, err);
}

enum sw_code sw_store_read_bundle(void *handle, struct sw_str digest, struct sw_buf *out,
                                  struct sw_err *err)
{
    struct sw_store *s = handle;
    struct sw_store_cursor u = sw_db_cursor(&s->db, TEXT_READ_BUNDLE);

    return sw_cursor_read_bundle(&u, digest, out, err);
}
