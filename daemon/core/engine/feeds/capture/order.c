/* order.c - remembers the captured changes of each row, and recognises those that are repeated or
 * overtaken. Start at sw_capture_is_news().
 *
 * Neither measure of order is enough alone: a database's log begins again after a fail-over, and
 * MySQL dates a change by the start of its statement. So a change that has not come before counts
 * unless one measure calls it older and none calls it newer. */
#include "core/engine/feeds/feeds_internal.h"
#include "core/engine/state/accounts.h"

#define COMPARE(a, b) (((a) > (b)) - ((a) < (b)))

bool sw_is_row_change(const struct sw_envelope *env)
{
    return sw_str_starts(env->source, SW_STR(SW_TABLE_SOURCE)) &&
           sw_json_get(env->whole, SW_ROW_POSITION) != NULL &&
           sw_is_department(sw_json_text(env->whole, SW_AUTHOR));
}

bool sw_capture_read(const struct sw_engine *e, const struct sw_envelope *env,
                     struct sw_capture *out)
{
    if (!sw_is_row_change(env))
        return false;
    out->row = sw_row_key_in(e, env, SW_ROW_KEY);
    return out->row != 0 && sw_position_parse(sw_json_text(env->whole, SW_ROW_POSITION), &out->at);
}

const struct sw_last_change *sw_last_change_of(const struct sw_engine *e, uint64_t row)
{
    const uint32_t i = sw_intern_find(&e->feeds->rows.changed, BYTES_OF(row));

    return i == SW_NONE ? NULL : &e->feeds->rows.last_changes.at[i];
}

/* ---- comparing ---------------------------------------------------------------------------- */

static uint64_t fingerprint(const struct sw_engine *e, struct sw_capture c, uint32_t label)
{
    c.at.label = label;
    return sw_siphash(e->registry.key, &c, sizeof(c));
}

static bool has_come(const struct sw_engine *e, const struct sw_capture *c, uint32_t label)
{
    const uint64_t hash = fingerprint(e, *c, label);

    return sw_intern_find(&e->feeds->rows.fingerprints, BYTES_OF(hash)) != SW_NONE;
}

/* Returns a negative number if `a` precedes `b` in the log, and 0 if that is not known. */
static int compare_places(const struct sw_position *a, const struct sw_position *b)
{
    if (a->log == 0 || b->log == 0)
        return 0;
    return a->log != b->log ? COMPARE(a->log, b->log) : COMPARE(a->step, b->step);
}

static int compare_times(const struct sw_position *a, const struct sw_position *b)
{
    return a->time == 0 || b->time == 0 ? 0 : COMPARE(a->time, b->time);
}

/* Checks whether a change that looks like an earlier one can have been made a second time, as when
 * a value goes back and forth within one second. */
static bool may_recur(const struct sw_engine *e, const struct sw_capture *c,
                      const struct sw_position *last)
{
    if (c->at.log != 0 || compare_times(&c->at, last) != 0 || c->at.after == last->after ||
        (c->at.label != 0 && has_come(e, c, c->at.label)))
        return false;
    return c->at.before == last->after ||
           (c->at.before == SW_IMAGE_UNKNOWN && last->after != SW_IMAGE_ABSENT);
}

bool sw_capture_is_news(const struct sw_engine *e, const struct sw_capture *c)
{
    const struct sw_last_change *last = sw_last_change_of(e, c->row);
    int by_place, by_time;

    if (last == NULL)
        return true;
    if (has_come(e, c, 0))
        return may_recur(e, c, &last->at);
    by_place = compare_places(&c->at, &last->at);
    by_time = compare_times(&c->at, &last->at);
    if (by_place != 0)
        return by_place > 0 || by_time > 0;
    /* An earlier time is overruled if the change began with the last one's result. */
    return by_time >= 0 || (c->at.before > SW_IMAGE_ABSENT && c->at.before == last->at.after);
}

/* ---- recording ---------------------------------------------------------------------------- */

static void remember(struct sw_engine *e, const struct sw_capture *c, uint32_t label)
{
    const uint64_t hash = fingerprint(e, *c, label);

    sw_intern_add(&e->feeds->rows.fingerprints, BYTES_OF(hash));
}

bool sw_capture_note(struct sw_engine *e, const struct sw_envelope *env)
{
    struct sw_row_index *rows = &e->feeds->rows;
    struct sw_last_change *last;
    struct sw_capture c;
    uint32_t i;

    if (!sw_capture_read(e, env, &c))
        return false;
    i = sw_intern_add(&rows->changed, BYTES_OF(c.row));
    if (i == rows->last_changes.n)
        *SW_ADD(rows->last_changes) = (struct sw_last_change){.version = SW_NONE};
    last = &rows->last_changes.at[i];
    if (env->data != NULL && !sw_json_is_true(env->whole, SW_ENDS_ENTRY))
        last->version = sw_version_index(e, sw_event_key(&e->registry, env->source, env->id));
    if (memcmp(&last->at, &c.at, sizeof(c.at)) == 0)
        return false;
    last->at = c.at;
    if (!sw_str_is(env->type, SW_ROW_CHANGED))
        last->is_refund = sw_refund_kind_of(env) != SW_REFUND_NONE;
    remember(e, &c, 0);
    if (c.at.log == 0 && c.at.label != 0)
        remember(e, &c, c.at.label);
    return true;
}

/* Records an SW_ROW_CHANGED event. Returns false if it is no news. */
static bool note(struct sw_engine *e, const struct sw_envelope *env)
{
    if (sw_is_row_change(env))
        return sw_capture_note(e, env);
    if (sw_json_get(env->whole, SW_ROW_CURRENT) == NULL)
        return sw_version_cancel_ahead(e, env);
    return sw_message_note(e, env) || e->ctx.replaying; /* its record may have been erased */
}

enum sw_verdict sw_capture_apply(struct sw_engine *e, const struct sw_envelope *env)
{
    uint32_t feed;

    if (!note(e, env))
        return SW_VERDICT_DUPLICATE;
    feed = sw_feed_find(e->rules->schema, env, e->ctx.err);
    if (feed != SW_NONE)
        sw_feed_heard(e, feed);
    return SW_VERDICT_ACCEPTED;
}
