/* preview.c - predicts the effect of new rules by simulating them in a copy of the engine.
 *
 * A preview makes up to two copies of the engine: the first keeps the active rules, and the second
 * activates the new ones. Both are made by saving and loading a snapshot, as in a restart. They
 * then receive the same clock ticks as the service would send, in the same order. The second copy
 * therefore reaches exactly the state that the real engine has after the activation.
 * tests/scenario/player/play.c checks this at every change of rules. */
#include "base/text/i18n.h"
#include "core/rules/describe_parts.h"
#include "preview_internal.h"
#include <shouwang/base/mem.h>
#include <stdlib.h>

/* ---- copying the engine ------------------------------------------------------------------- */

/* A snapshot in memory. It is kept in blocks, each of which is freed as soon as it has been read,
 * so that the snapshot and the copy together take little more memory than the copy. */
struct snapshot {
    SW_ROWS(char *) blocks;
    size_t written, read; /* in bytes */
};

enum { BLOCK_BYTES = 4 << 20 };

/* Returns how many of `n` bytes from the snapshot's offset `at` lie in the same block. */
static size_t part_in_block(size_t at, size_t n)
{
    size_t left = BLOCK_BYTES - at % BLOCK_BYTES;

    return n < left ? n : left;
}

static bool put(void *ctx, const void *bytes, size_t n)
{
    struct snapshot *s = ctx;

    for (size_t done = 0, part; done < n; done += part) {
        part = part_in_block(s->written, n - done);
        if (s->written % BLOCK_BYTES == 0)
            *SW_ADD(s->blocks) = sw_malloc(BLOCK_BYTES);
        memcpy(s->blocks.at[s->blocks.n - 1] + s->written % BLOCK_BYTES, (const char *)bytes + done,
               part);
        s->written += part;
    }
    return true;
}

static bool get(void *ctx, void *bytes, size_t n)
{
    struct snapshot *s = ctx;

    if (s->written - s->read < n)
        return false;
    for (size_t done = 0, part; done < n; done += part) {
        char *block = s->blocks.at[s->read / BLOCK_BYTES];

        part = part_in_block(s->read, n - done);
        memcpy((char *)bytes + done, block + s->read % BLOCK_BYTES, part);
        s->read += part;
        if (s->read % BLOCK_BYTES == 0)
            free(block);
    }
    return true;
}

static struct sw_engine *copy(const struct sw_engine *e, struct sw_err *err)
{
    struct snapshot s = {.written = 0};
    struct sw_engine *c;
    int64_t seq;

    sw_engine_save(e, e->ctx.seq, put, &s);
    c = sw_engine_load(e->registry.key, sw_ruleset_ref(e->rules), &seq, get, &s, err);
    if (c == NULL)
        /* The copy of the engine could not be loaded, so release the reference to the ruleset that
         * was taken for it. */
        sw_ruleset_free(e->rules);
    for (size_t i = s.read / BLOCK_BYTES; i < s.blocks.n; i++)
        free(s.blocks.at[i]);
    free(s.blocks.at);
    return c;
}

/* ---- simulation --------------------------------------------------------------------------- */

static void count(struct sw_count_diff *c, int64_t n, struct sw_str text)
{
    uint32_t i = sw_intern_add(&c->text, text);

    if (i >= c->cap) {
        size_t had = c->cap;

        c->n = sw_grow(c->n, &c->cap, i + 1, sizeof(*c->n));
        memset(c->n + had, 0, (c->cap - had) * sizeof(*c->n));
    }
    c->n[i] += n;
}

static bool is_list(const struct sw_ruleset *rs, struct sw_str name)
{
    uint32_t rule = sw_rule_find(rs, name);

    return rule != SW_NONE && !rs->rule[rule].storm;
}

static void count_effects(struct sw_preview_runs *c, const struct sw_effects *fx)
{
    int64_t one = c->which == RUN_NEW ? 1 : -1;

    for (size_t i = 0; i < fx->messages.n; i++) {
        const struct sw_message_row *m = &fx->messages.at[i];

        count(&c->kinds, one, m->kind);
        count(&c->receivers, one, m->to.n > 0 ? m->to : m->gateway);
    }
    for (size_t i = 0; i < fx->tasks.n; i++) {
        const struct sw_task_row *t = &fx->tasks.at[i];
        int64_t n = t->unseen ? 0 : t->household.n == 0 ? one * t->n : one;

        *(t->closed == 0 ? &c->tasks : &c->tasks_ended) += n;
        if (t->closed == 0 && is_list(c->e[c->which]->rules, t->rule))
            c->tasks_listed += n;
    }
}

static void apply(struct sw_preview_runs *c, enum sw_input_kind kind, sw_time now,
                  struct sw_str body)
{
    struct sw_engine *e = c->e[c->which];
    struct sw_input in = {e->ctx.seq + 1, now, kind, body};
    struct sw_effects fx = {.tasks = {.n = 0}};
    enum sw_refusal why;
    struct sw_err err;

    SW_ASSERT(sw_engine_apply(e, &in, &fx, &why, &err) == SW_VERDICT_ACCEPTED);
    if (c->begun != SW_DAY_NEVER)
        count_effects(c, &fx);
    sw_effects_free(&fx);
}

/* Passes the number of days simulated so far, and the total, to the preview's progress callback.
 * Each day counts twice, because it is simulated once with the active rules and once with the new
 * rules. */
static void report_progress(const struct sw_preview_runs *c)
{
    const struct sw_preview *asked = c->asked;
    int64_t each = c->begun == SW_DAY_NEVER ? 0 : asked->until - c->begun;

    if (asked->passed != NULL && each > 0)
        asked->passed(asked->ctx, (uint64_t)(each * c->which + c->e[c->which]->today - c->begun),
                      (uint64_t)(each * RUNS));
}

/* Runs all scheduled work of the simulated engine that is due up to `until`, by sending it clock
 * ticks. Each tick is applied at its due time, but never before `now` or the previous tick. */
static void advance(struct sw_preview_runs *c, sw_time now, sw_time until)
{
    const struct sw_engine *e = c->e[c->which];
    char text[SW_RFC3339_SIZE];
    sw_time next;

    while ((next = sw_engine_next(e)) <= until) {
        sw_day today = e->today;

        /* If a tick leaves work unfinished, sw_engine_next() returns 00:00 of the current day,
         * which is in the past. The engine refuses inputs whose time goes backwards. */
        now = next > now ? next : now;
        apply(c, SW_IN_TICK, now, sw_engine_tick(e, next, text));
        if (e->today != today)
            report_progress(c);
    }
}

static sw_time start_of(const struct sw_preview *asked, const struct sw_engine *e)
{
    return asked->now > e->ctx.received ? asked->now : e->ctx.received;
}

static enum sw_code simulate(struct sw_preview_runs *c, const struct sw_engine *from,
                             struct sw_err *err)
{
    const struct sw_preview *asked = c->asked;
    sw_time now = start_of(asked, from);
    struct sw_engine *e = copy(from, err);

    if (e == NULL)
        return err->code;
    c->e[c->which] = e;
    c->begun = SW_DAY_NEVER;
    /* Let the simulated engine first run any overdue work, which exists if the daemon is stopped,
     * so that the preview does not count it as an effect of the new rules. */
    advance(c, now, now);
    c->begun = e->today;
    if (c->which == RUN_NEW) {
        sw_engine_set_rules(e, sw_ruleset_ref(asked->rules));
        apply(c, SW_IN_RULES, now, sw_str(sw_ruleset_digest(asked->rules)));
        advance(c, now, now);
    }
    if (asked->until > e->today)
        advance(c, now, sw_zone_midnight(asked->rules->schema->zone, asked->until + 1) - 1);
    return SW_OK;
}

/* ---- differences that take effect later --------------------------------------------------- */

static bool has_value(const struct sw_ruleset *rs, const struct sw_param *p,
                      const struct sw_dated *d)
{
    int64_t same = sw_param_find(rs, p->name);

    for (size_t i = 0; same >= 0 && i < rs->param[same].n; i++) {
        if (rs->param[same].value[i].from == d->from &&
            sw_param_equal(rs->param[same].value[i].value, d->value))
            return true;
    }
    return false;
}

static void sooner(sw_day *first, sw_day after, sw_day day)
{
    if (day > after && day < *first)
        *first = day;
}

static sw_day day_after(sw_day last)
{
    return last == SW_DAY_NEVER ? SW_DAY_NEVER : last + 1;
}

/* Finds the earliest day after `day` on which a parameter value or rule of `rs` starts or ends
 * without an equal change in the ruleset `other`. Stores it in *first if it is earlier. */
static void find_ahead(const struct sw_ruleset *rs, const struct sw_ruleset *other, sw_day day,
                       sw_day *first)
{
    for (size_t i = 0; i < rs->n_params; i++) {
        for (size_t k = 0; k < rs->param[i].n; k++) {
            if (!has_value(other, &rs->param[i], &rs->param[i].value[k]))
                sooner(first, day, rs->param[i].value[k].from);
        }
    }
    for (size_t i = 0; i < rs->n_rules; i++) {
        uint32_t same = sw_rule_find(other, rs->rule[i].name);

        if (same == SW_NONE || other->rule[same].from != rs->rule[i].from)
            sooner(first, day, rs->rule[i].from);
        if (same == SW_NONE || other->rule[same].until != rs->rule[i].until)
            sooner(first, day, day_after(rs->rule[i].until));
    }
}

static sw_day next_difference(const struct sw_ruleset *old, const struct sw_ruleset *now,
                              sw_day day)
{
    sw_day first = SW_DAY_NEVER;

    find_ahead(old, now, day, &first);
    find_ahead(now, old, day, &first);
    return first;
}

/* ---- entry point -------------------------------------------------------------------------- */

static void free_counted(struct sw_count_diff *c)
{
    sw_intern_free(&c->text);
    free(c->n);
}

enum sw_code sw_engine_preview(const struct sw_engine *e, const struct sw_preview *asked,
                               struct sw_buf *out, uint64_t *digest, struct sw_err *err)
{
    struct sw_preview_runs c = {.asked = asked};
    struct sw_jw w = {.out = out};
    /* If no work is due, the engine already is the outcome under the active rules. */
    bool is_idle = asked->until <= e->today && sw_engine_next(e) > start_of(asked, e);
    enum sw_code rc = SW_OK;

    if (e->today == SW_DAY_NEVER)
        return sw_fail(err, SW_EINVALID, _("nothing is known of the county yet"));
    if (sw_engine_in_backfill(e))
        return sw_fail(err, SW_EINVALID,
                       _("a backfill is in progress; rules can be previewed after it has ended"));
    sw_intern_init(&c.kinds.text, (struct sw_hash_key){0, 0});
    sw_intern_init(&c.receivers.text, (struct sw_hash_key){0, 0});
    if (is_idle)
        c.e[RUN_ACTIVE] = sw_view_open(e, e->rules, e->today);
    for (c.which = is_idle ? RUN_NEW : RUN_ACTIVE; c.which < RUNS && rc == SW_OK; c.which++)
        rc = simulate(&c, e, err);
    if (rc == SW_OK)
        sw_preview_put(&c, next_difference(e->rules, asked->rules, c.e[RUN_NEW]->today), &w);
    if (rc == SW_OK && digest != NULL)
        *digest = sw_engine_digest(c.e[RUN_NEW]);
    if (is_idle)
        sw_view_close(c.e[RUN_ACTIVE]);
    else
        sw_engine_free(c.e[RUN_ACTIVE]);
    sw_engine_free(c.e[RUN_NEW]);
    free_counted(&c.kinds);
    free_counted(&c.receivers);
    return rc;
}
