/* sources.c - merges the new rows of the log, the steps, the messages, the rejected inputs and the
 * faults. Each query starts at a key, so its cost does not grow with the county's past. */
#include "office/activity/sources_internal.h"
#include "service/store/cursor.h"
#include <shouwang/base/mem.h>
#include <stdlib.h>

/* A page is small enough that its read transaction never holds up a checkpoint or an erasure. */
enum { PAGE_ROWS = 1000 };

struct source {
    SW_ROWS(struct sw_activity_row) rows;
    size_t taken;
};

enum sw_code sw_activity_place_at(struct sw_query *q, sw_time from, struct sw_activity_place *place,
                                  struct sw_err *err)
{
    struct sw_store_cursor u = sw_query_cursor(q, QUERY_LAST_KEYS);

    *place = (struct sw_activity_place){0};
    sw_put_int(&u, from);
    while (sw_cursor_next(&u)) {
        for (size_t s = 0; s < SW_SOURCES; s++)
            place->key[s] = sw_get_int(&u);
    }
    return sw_cursor_end(&u, err);
}

/* Reads one row more than a page can take, which shows whether the source has more. */
static enum sw_code read_source(struct sw_query *q, enum sw_activity_source source, int64_t after,
                                struct source *out, struct sw_err *err)
{
    struct sw_store_cursor u = sw_query_cursor(q, (enum sw_query_id)(QUERY_NEW_CALLBACKS + source));

    sw_put_int(&u, after);
    sw_put_int(&u, PAGE_ROWS + 1);
    while (sw_cursor_next(&u)) {
        struct sw_activity_row *r = SW_ADD(out->rows);

        *r = (struct sw_activity_row){.source = source, .key = sw_get_int(&u)};
        r->at = sw_get_int(&u);
        r->seq = sw_get_int(&u);
    }
    return sw_cursor_end(&u, err);
}

static bool precedes(const struct sw_activity_row *a, const struct sw_activity_row *b)
{
    /* A batch of inputs shares one instant. Within it, the log's order counts. */
    const bool have_inputs = a->source < SW_SOURCE_FAULTS && a->seq != 0 && b->seq != 0;

    return a->at != b->at ? a->at < b->at : have_inputs && a->seq < b->seq;
}

/* Returns the earliest row that has not been taken, or NULL. */
static struct sw_activity_row *earliest(struct source all[SW_SOURCES])
{
    struct sw_activity_row *first = NULL;

    for (struct source *s = all; s < all + SW_SOURCES; s++) {
        if (s->taken < s->rows.n && (first == NULL || precedes(&s->rows.at[s->taken], first)))
            first = &s->rows.at[s->taken];
    }
    return first;
}

enum sw_code sw_activity_read(struct sw_query *q, struct sw_activity_place *place, bool *has_more,
                              void (*row)(void *ctx, const struct sw_activity_row *r), void *ctx,
                              struct sw_err *err)
{
    struct source all[SW_SOURCES] = {0};
    const struct source *steps = &all[SW_SOURCE_STEPS];
    struct sw_activity_place end;
    struct sw_activity_row *r;
    enum sw_code rc = sw_activity_place_at(q, SW_TIME_NEVER, &end, err);

    for (enum sw_activity_source s = 0; s < SW_SOURCES && rc == SW_OK; s++)
        rc = read_source(q, s, place->key[s], &all[s], err);
    for (size_t n = 0; rc == SW_OK && n < PAGE_ROWS && (r = earliest(all)) != NULL; n++) {
        r->n_steps = steps->rows.n - steps->taken;
        r->steps = r->n_steps > 0 ? &steps->rows.at[steps->taken] : NULL;
        row(ctx, r);
        place->key[r->source] = r->key;
        all[r->source].taken++;
    }
    *has_more = earliest(all) != NULL;
    for (size_t s = 0; s < SW_SOURCES; s++) {
        /* This skips the rows that the query leaves out, and goes back after a restore. */
        if (rc == SW_OK && all[s].taken == all[s].rows.n)
            place->key[s] = end.key[s];
        free(all[s].rows.at);
    }
    return rc;
}

struct sw_str sw_activity_cursor(const struct sw_activity_place *place, struct sw_arena *arena)
{
    struct sw_buf text = {0};

    for (size_t s = 0; s < SW_SOURCES; s++)
        sw_buf_printf(&text, "%s%lld", s == 0 ? "" : ".", (long long)place->key[s]);
    return sw_buf_move(&text, arena);
}

bool sw_activity_resume(struct sw_str cursor, struct sw_activity_place *place)
{
    struct sw_str key;
    size_t s = 0;

    for (; sw_str_split(&cursor, '.', &key); s++) {
        if (s == SW_SOURCES || !sw_str_int(key, &place->key[s]) || place->key[s] < 0)
            return false;
    }
    return s == SW_SOURCES;
}
