/* batches.c - checks that the data a department sends is complete and looks as it usually does.
 *
 * When a batch is closed, its declared row count and sum are compared with the events that have
 * arrived from the feed since the previous batch. Its size and the median of its amounts are
 * compared with the feed's recent batches. Together with silence and lateness, these are the
 * troubles of a feed. The county's teams are notified of a trouble once, and it ends by itself when
 * the feed recovers.
 *
 * Refused events are not recorded in the state, so they count as rows that did not arrive. */
#include "core/engine/feeds/feeds_internal.h"
#include "core/engine/notify/kinds/faults.h"
#include "core/model/schema/rights.h"
#include "core/rules/settings.h"
#include <stdlib.h>

enum {
    /* how many earlier batches are needed to know a feed's usual size and amounts */
    BATCHES_NEEDED = 3,
    FAR = 3, /* A batch is unusual if it has this many times more, or fewer, rows than usual. */
    ROWS_THAT_MATTER = 20,
    AMOUNTS_NEEDED = 10
};

static const char *const names[SW_FEED_TROUBLES] = {"silent", "late", "short",   "long",   "sum",
                                                    "many",   "few",  "amounts", "refused"};

const char *sw_feed_trouble_name(enum sw_feed_trouble t)
{
    return names[t];
}

/* Returns the matter (topics.h) of a text about a feed's trouble. */
static struct sw_str matter_of(struct sw_engine *e, uint32_t feed, enum sw_feed_trouble trouble)
{
    const struct sw_str name = e->rules->schema->feeds[feed].name;

    return sw_arena_printf(
        &e->arena, "%s/%llx", names[trouble],
        (unsigned long long)sw_siphash((struct sw_hash_key){0, 0}, name.p, name.n));
}

static void set(struct sw_engine *e, struct sw_feed_watch *w, enum sw_feed_trouble trouble, bool is)
{
    if (!is && w->trouble[trouble] != 0 && !e->ctx.replaying)
        sw_matter_end(e, matter_of(e, (uint32_t)(w - e->feeds->watch), trouble));
    if (is != (w->trouble[trouble] != 0))
        sw_mark_dirty(e, TABLE_FEED, (uint64_t)(w - e->feeds->watch));
    if (is && w->trouble[trouble] == 0) {
        w->trouble[trouble] = e->today;
        w->unreported |= (uint16_t)(1 << trouble);
    } else if (!is) {
        w->trouble[trouble] = 0;
        w->unreported &= (uint16_t) ~(1 << trouble);
    }
}

sw_day sw_engine_trouble(const struct sw_engine *e, const struct sw_feed *f, enum sw_feed_trouble t)
{
    return e->feeds->watch[f - e->rules->schema->feeds].trouble[t];
}

enum sw_verdict sw_feed_state_apply(struct sw_engine *e, const struct sw_input *in)
{
    struct sw_str name = in->body;
    const struct sw_feed *f;
    struct sw_str word;

    sw_str_split(&name, ' ', &word);
    f = sw_schema_feed(e->rules->schema, name);
    if (f != NULL && (sw_str_is(word, "many") || sw_str_is(word, "few")))
        set(e, &e->feeds->watch[f - e->rules->schema->feeds], SW_FEED_REFUSED,
            sw_str_is(word, "many"));
    sw_feeds_notify(e);
    return SW_VERDICT_ACCEPTED;
}

/* ---- counting ----------------------------------------------------------------------------- */

/* Returns the logarithmic bucket of an amount in fen (0.01 yuan); there are AMOUNTS_PER_DECADE
 * buckets per factor of ten. `bound` holds the lower bounds of the first decade's buckets, in
 * thousandths of a fen. */
static uint8_t step_of(int64_t fen)
{
    static const int64_t bound[AMOUNTS_PER_DECADE] = {1000, 1334, 1778, 2371,
                                                      3162, 4217, 5623, 7499};
    int64_t thousandths = fen * 1000;
    uint8_t decade = 0;
    uint8_t step = 0;

    for (; thousandths >= 10000 && decade < AMOUNT_STEPS / AMOUNTS_PER_DECADE - 1; decade++)
        thousandths /= 10;
    while (step + 1 < AMOUNTS_PER_DECADE && thousandths >= bound[step + 1])
        step++;
    return (uint8_t)(decade * AMOUNTS_PER_DECADE + step);
}

bool sw_event_amount(const struct sw_event *ev, int64_t *fen)
{
    const struct sw_stream *st = ev->stream;
    uint32_t found = SW_NONE;

    for (uint32_t i = st->n_fields; i-- > 0;) {
        if (st->fields[i].type == SW_FMONEY &&
            (found == SW_NONE || !st->fields[i].optional || st->fields[found].optional))
            found = i;
    }
    if (found == SW_NONE || !ev->has_data || ev->value[found].kind == SW_KUNKNOWN)
        return false;
    *fen = ev->value[found].i;
    return true;
}

/* Checks whether events of this type are counted as rows of a full list (full_lists.c) instead of
 * as rows of the feed's next batch of data. That is so if each delivery of the type replaces the
 * previous one, while the rest of the feed sends only new events. */
static bool is_apart(const struct sw_engine *e, const struct sw_stream *st)
{
    return st->replaces != SW_REPLACES_NONE && !e->rules->schema->feeds[st->feed_number].cumulative;
}

/* Checks whether an event is among the rows that a feed's batch declares. */
static bool is_batch_row(const struct sw_envelope *env)
{
    return !sw_is_of_table(env) ||
           (sw_json_get(env->whole, SW_SUBSCRIPTION) == NULL &&
            sw_json_get(env->whole, SW_ROW_POSITION) == NULL &&
            (env->data != NULL || !sw_json_is_true(env->whole, SW_ROW_VOID)));
}

static void count_row(struct sw_engine *e, const struct sw_event *ev)
{
    struct sw_feed_watch *w = &e->feeds->watch[ev->stream->feed_number];
    int64_t fen;

    if (e->ctx.backfill || is_apart(e, ev->stream) || ev->moment == SW_UNLISTED_MOMENT)
        return;
    w->rows++;
    if (!sw_event_amount(ev, &fen))
        return;
    w->sum += fen;
    if (fen > 0)
        e->feeds->amounts[ev->stream->id].seen[step_of(fen)]++;
}

/* An event is a row of a batch only if its feed is the usual one for its type: a clinic's bills say
 * nothing about the insurer's feed. An entry made on a page belongs to no batch. */
void sw_feed_credit(struct sw_engine *e, const struct sw_envelope *env, const struct sw_event *ev)
{
    const uint32_t feed = sw_feed_of_event(e->rules->schema, ev->stream, env->source);

    sw_feed_heard(e, feed);
    if (sw_str_is(env->source, "pages"))
        return;
    sw_feed_note_resent(e, feed, env);
    sw_delay_count(e, feed, env, ev);
    sw_habit_count(e, feed, ev->stream);
    if (feed == ev->stream->feed_number && is_batch_row(env))
        count_row(e, ev);
}

/* ---- comparing a batch with earlier ones -------------------------------------------------- */

static int by_number(const void *a, const void *b)
{
    uint32_t x = *(const uint32_t *)a;
    uint32_t y = *(const uint32_t *)b;

    return (x > y) - (x < y);
}

static uint32_t median(uint32_t *of, uint32_t n)
{
    qsort(of, n, sizeof(*of), by_number);
    return of[n / 2];
}

/* Returns a feed's usual number of rows per batch: the median of the sizes declared for its recent
 * batches, other than the newest. Returns 0 if there are too few such batches. */
static uint32_t usual_rows(const struct sw_feed_watch *w)
{
    uint32_t declared[BATCH_RING_SIZE];
    uint32_t n = 0;

    for (uint32_t i = 2; i <= w->n && i <= BATCH_RING_SIZE; i++)
        declared[n++] = w->batch[(w->n - i) % BATCH_RING_SIZE].declared;
    return n < BATCHES_NEEDED ? 0 : median(declared, n);
}

static bool is_far_more(uint32_t a, uint32_t b)
{
    return (uint64_t)a > (uint64_t)b * FAR && a - b >= ROWS_THAT_MATTER;
}

static uint8_t median_step(const struct sw_amounts *a, uint64_t n)
{
    uint64_t below = 0;

    for (size_t s = 0; s < AMOUNT_STEPS; s++) {
        below += a->seen[s];
        if (below * 2 >= n)
            return (uint8_t)s;
    }
    return 0;
}

/* Records the median of the amounts of money in the batch that has just ended, and clears the
 * histogram. Returns by how many logarithmic buckets it differs from the usual median, or 0 if
 * there is too little data. */
static int32_t close_amounts(struct sw_amounts *a)
{
    uint32_t before[BATCH_RING_SIZE];
    uint32_t n_medians = a->n < BATCH_RING_SIZE ? a->n : BATCH_RING_SIZE;
    uint64_t n = 0;
    int32_t by = 0;
    uint8_t now;

    for (size_t s = 0; s < AMOUNT_STEPS; s++)
        n += a->seen[s];
    if (n < AMOUNTS_NEEDED)
        /* The batch had too few amounts of money for a meaningful median, so they stay in the
         * histogram and are counted with the feed's next batch. */
        return 0;
    now = median_step(a, n);
    for (uint32_t i = 0; i < n_medians; i++)
        before[i] = a->median[i];
    if (n_medians >= BATCHES_NEEDED)
        by = (int32_t)now - (int32_t)median(before, n_medians);
    a->median[a->n++ % BATCH_RING_SIZE] = now;
    memset(a->seen, 0, sizeof(a->seen));
    return by;
}

/* Sets the feed's problem SW_FEED_AMOUNTS if, in any of its event types, the last batch's amounts
 * are about ten times larger or smaller than usual, or more. Clears it otherwise. */
static void check_amounts(struct sw_engine *e, uint32_t feed)
{
    const struct sw_schema *s = e->rules->schema;
    struct sw_feed_watch *w = &e->feeds->watch[feed];
    int32_t most = 0;

    for (size_t st = 1; st < s->n_streams; st++) {
        int32_t by = s->streams[st].feed_number == feed ? close_amounts(&e->feeds->amounts[st]) : 0;

        if (abs(by) > abs(most))
            most = by;
    }
    sw_mark_dirty(e, TABLE_FEED, feed);
    w->is_less = most < 0;
    w->times = 1;
    for (int32_t i = AMOUNTS_PER_DECADE; i <= abs(most) + 1; i += AMOUNTS_PER_DECADE)
        /* Compute the power of ten by which the amounts differ from the usual ones. A median is
         * only accurate to one bucket of the histogram, so a difference that is one bucket short of
         * a power of ten is rounded up. */
        w->times *= 10;
    set(e, w, SW_FEED_AMOUNTS, w->times > 1);
}

void sw_feed_check_short(struct sw_engine *e, uint32_t feed)
{
    const struct sw_feed *f = &e->rules->schema->feeds[feed];
    struct sw_feed_watch *w = &e->feeds->watch[feed];
    const struct sw_batch *b = &w->batch[(w->n + BATCH_RING_SIZE - 1) % BATCH_RING_SIZE];
    bool few = !f->cumulative && (uint64_t)b->rows + b->known < sw_rows_needed(f, b->declared);

    set(e, w, SW_FEED_SHORT,
        few || sw_full_list_pending(&e->registry, e->rules->schema, feed) != NULL);
}

static void check_batch(struct sw_engine *e, uint32_t feed)
{
    const struct sw_feed *f = &e->rules->schema->feeds[feed];
    struct sw_feed_watch *w = &e->feeds->watch[feed];
    const struct sw_batch *b = &w->batch[(w->n - 1) % BATCH_RING_SIZE];
    uint32_t usual = usual_rows(w);

    set(e, w, SW_FEED_LATE, false);
    sw_feed_check_short(e, feed);
    /* Too many rows are no problem in a feed's first batch, because the time at which that batch
     * began is unknown. */
    set(e, w, SW_FEED_LONG, w->n > 1 && b->rows > b->declared);
    set(e, w, SW_FEED_SUM, b->has_sum && b->rows == b->declared && b->sum != b->declared_sum);
    set(e, w, SW_FEED_MANY,
        f->rows_max > 0 ? b->declared > (uint32_t)f->rows_max
                        : usual > 0 && is_far_more(b->declared, usual));
    set(e, w, SW_FEED_FEW,
        f->rows_min > 0 ? b->declared < (uint32_t)f->rows_min
                        : usual > 0 && is_far_more(usual, b->declared));
    check_amounts(e, feed);
}

/* Sets b->rows to the number of rows that have arrived of the full list whose end an office has
 * announced in `declared`. Rows count whenever they arrived, because each names its list. A list
 * that a newer one has superseded counts as complete. Also turns off the check of the declared sum
 * of money (b->has_sum), unless the feed has sent exactly that many rows since its previous
 * batch. */
static void count_by_list(const struct sw_engine *e, const struct sw_batch_report *declared,
                          struct sw_batch *b)
{
    uint32_t arrived = sw_full_list_rows(&e->registry, declared);

    b->has_sum = b->has_sum && b->rows == arrived;
    b->rows = arrived == SW_NONE ? b->declared : arrived;
}

bool sw_batch_close(struct sw_engine *e, const struct sw_batch_report *declared)
{
    struct sw_feed_watch *w = &e->feeds->watch[declared->feed];
    struct sw_batch b = {.period = declared->period,
                         .declared = declared->rows,
                         .known = declared->known,
                         .declared_sum = declared->sum,
                         .has_sum = declared->has_sum,
                         .rows = w->rows,
                         .sum = w->sum,
                         .day = e->today};
    const struct sw_batch *last = &w->batch[(w->n + BATCH_RING_SIZE - 1) % BATCH_RING_SIZE];

    if (declared->full_list != NULL && !e->rules->schema->feeds[declared->feed].cumulative)
        return sw_full_list_declare(e, declared);
    /* A report that closes a batch is a repeat if its event key was seen before, however long ago,
     * and even if another report has closed the same period since. */
    if (sw_history_note(&e->registry.keys, declared->key, 0) == SW_RECORDED_REPEAT)
        return false;
    if (declared->full_list != NULL)
        sw_full_list_declare(e, declared);
    if (e->ctx.backfill)
        return true;
    if (declared->full_list != NULL)
        count_by_list(e, declared, &b);
    if (w->n > 0 && b.period != 0 && b.period == last->period) {
        b.rows += declared->full_list == NULL ? last->rows : 0;
        b.sum += last->sum;
        w->n--;
    }
    w->batch[w->n++ % BATCH_RING_SIZE] = b;
    w->rows = 0;
    w->sum = 0;
    check_batch(e, declared->feed);
    return true;
}

/* ---- silent and late feeds ---------------------------------------------------------------- */

static sw_day last_batch(const struct sw_feed_watch *w)
{
    return w->n == 0 ? w->known : w->batch[(w->n - 1) % BATCH_RING_SIZE].day;
}

static sw_day last_heard(const struct sw_engine *e, uint32_t feed)
{
    sw_day heard = sw_feed_last_heard(e, feed);

    return heard > e->feeds->watch[feed].known ? heard : e->feeds->watch[feed].known;
}

void sw_feed_heard(struct sw_engine *e, uint32_t feed)
{
    if (sw_feed_mark_heard(e, feed))
        set(e, &e->feeds->watch[feed], SW_FEED_SILENT, false);
}

void sw_feeds_watch_from(struct sw_engine *e, sw_day day)
{
    for (uint32_t i = 0; i < e->rules->schema->n_feeds; i++)
        e->feeds->watch[i].known = day;
}

/* Checks whether a feed's silence is a problem. That of the townships' visits is not, since the
 * county records most of them itself, without the feed. */
static bool is_expected(const struct sw_engine *e, uint32_t feed)
{
    const struct sw_schema *s = e->rules->schema;

    return (e->rules->visit == 0 || s->streams[e->rules->visit].feed_number != feed) &&
           !sw_feed_is_absent(e->rules, s->feeds[feed].name, sw_feed_last_heard(e, feed));
}

bool sw_feed_is_overdue(const struct sw_engine *e, uint32_t feed)
{
    const int32_t period = e->rules->schema->feeds[feed].period;

    return period > 0 && e->feeds->watch[feed].known != 0 && is_expected(e, feed) &&
           e->today > last_heard(e, feed) + period;
}

static bool is_silent(const struct sw_engine *e, uint32_t feed)
{
    const int64_t period = e->rules->schema->feeds[feed].period;

    return is_expected(e, feed) &&
           (period > 0 ? 2 * ((int64_t)e->today - last_heard(e, feed)) > 3 * period
                       : sw_habit_is_broken(e, feed, last_heard(e, feed)));
}

void sw_feeds_pass_day(struct sw_engine *e)
{
    const struct sw_schema *s = e->rules->schema;

    /* When the first ruleset is loaded, the engine has no current day yet. Feeds are not checked
     * then, nor during backfill. */
    if (e->ctx.backfill || e->today == SW_DAY_NEVER)
        return;
    for (uint32_t i = 0; i < s->n_feeds; i++) {
        struct sw_feed_watch *w = &e->feeds->watch[i];
        const int32_t period = is_expected(e, i) ? s->feeds[i].period : 0;

        if (w->known == 0)
            w->known = e->today;
        set(e, w, SW_FEED_SILENT, is_silent(e, i));
        set(e, w, SW_FEED_LATE,
            period > 0 && s->feeds[i].batch && e->today - last_batch(w) > period);
    }
}

/* ---- notifying the county ----------------------------------------------------------------- */

static struct sw_str since_text(const struct sw_engine *e, sw_day last, int32_t period,
                                const char *trouble, struct sw_arena *arena)
{
    return sw_arena_printf(arena, "已%d天%s，应每%d天一次", e->today - last, trouble, period);
}

struct sw_str sw_feed_trouble_text(const struct sw_engine *e, uint32_t feed,
                                   enum sw_feed_trouble trouble, struct sw_arena *arena)
{
    const struct sw_feed_watch *w = &e->feeds->watch[feed];
    const struct sw_feed *f = &e->rules->schema->feeds[feed];
    const struct sw_batch *b = &w->batch[(w->n + BATCH_RING_SIZE - 1) % BATCH_RING_SIZE];
    const struct sw_full_list *full_list =
        sw_full_list_pending(&e->registry, e->rules->schema, feed);

    switch (trouble) {
    case SW_FEED_SILENT:
        if (f->period == 0)
            return sw_arena_printf(arena, "已%d天没有消息，以往最多隔%d天",
                                   e->today - last_heard(e, feed), sw_habit_longest_gap(e, feed));
        return since_text(e, last_heard(e, feed), f->period, "没有消息", arena);
    case SW_FEED_LATE: return since_text(e, last_batch(w), f->period, "没有报完一批", arena);
    case SW_FEED_SHORT:
        if (full_list != NULL)
            return sw_arena_printf(arena, "一份名单应有%u条，只到%u条，到齐前不按名单撤",
                                   full_list->rows, full_list->arrived);
        return sw_arena_printf(arena, "一批应有%u条，只到%u条", b->declared, b->rows);
    case SW_FEED_LONG:
        return sw_arena_printf(arena, "一批应有%u条，却到%u条", b->declared, b->rows);
    case SW_FEED_SUM: return SW_STR("一批的合计金额与明细不符");
    case SW_FEED_MANY:
        return f->rows_max > 0
                   ? sw_arena_printf(arena, "一批%u条，多于约定的%d条", b->declared, f->rows_max)
                   : sw_arena_printf(arena, "一批%u条，大大多于以往", b->declared);
    case SW_FEED_FEW:
        return f->rows_min > 0 ? sw_arena_printf(arena, "一批只有%u条，少于约定的%d条", b->declared,
                                                 f->rows_min)
                               : sw_arena_printf(arena, "一批只有%u条，大大少于以往", b->declared);
    case SW_FEED_AMOUNTS:
        return sw_arena_printf(arena, "金额约为以往的%s%u，单位可能有误", w->is_less ? "1/" : "",
                               w->times);
    case SW_FEED_REFUSED: return SW_STR("最近报来的有四分之一以上被拒收");
    case SW_FEED_TROUBLES: break;
    }
    return SW_STR("");
}

/* Describes the new problems of `n` feeds by the first problem of the feed `first`. */
static struct sw_fault new_fault(struct sw_engine *e, uint32_t first, uint32_t n)
{
    const struct sw_str name = e->rules->schema->feeds[first].name;
    const int trouble = __builtin_ctz(e->feeds->watch[first].unreported);

    if (n > 1)
        return (struct sw_fault){sw_arena_printf(&e->arena, "%.*s等%u个部门", SW_STR_ARG(name), n),
                                 SW_STR("数据没有按时报来或有问题")};
    return (struct sw_fault){
        sw_arena_printf(&e->arena, "%.*s数据", SW_STR_ARG(name)),
        sw_feed_trouble_text(e, first, (enum sw_feed_trouble)trouble, &e->arena)};
}

static struct sw_str unreported_topic(struct sw_engine *e)
{
    struct sw_str topic = SW_STR("");

    for (uint32_t i = 0; i < e->rules->schema->n_feeds; i++) {
        for (enum sw_feed_trouble t = 0; t < SW_FEED_TROUBLES; t++) {
            if ((e->feeds->watch[i].unreported >> t & 1) != 0)
                topic = sw_topic_with(e, topic, matter_of(e, i, t));
        }
    }
    return topic;
}

sw_time sw_feeds_report_wanted(const struct sw_engine *e, uint32_t minute)
{
    for (uint32_t i = 0; i < e->rules->schema->n_feeds; i++) {
        if (e->feeds->watch[i].unreported != 0)
            return (sw_time)minute * 60 * SW_SECOND;
    }
    return SW_TIME_NEVER;
}

void sw_feeds_report_plan(struct sw_engine *e)
{
    const sw_time quiet_until = sw_county_quiet_until(e);
    const uint32_t minute = (uint32_t)((quiet_until != 0 ? quiet_until : e->now) / SW_SECOND / 60);

    sw_timer_set(e, sw_feeds_report_wanted(e, minute), SW_TIMER_FEEDS, minute);
}

void sw_feeds_report_fire(struct sw_engine *e, uint32_t minute)
{
    (void)minute;
    sw_feeds_notify(e);
}

void sw_feeds_notify(struct sw_engine *e)
{
    uint32_t first = SW_NONE;
    uint32_t n = 0;

    for (uint32_t i = 0; i < e->rules->schema->n_feeds; i++) {
        if (e->feeds->watch[i].unreported != 0 && n++ == 0)
            first = i;
    }
    if (n == 0)
        return;
    if (!e->ctx.replaying && !e->ctx.backfill && sw_county_quiet_until(e) != 0) {
        sw_feeds_report_plan(e);
        return;
    }
    if (!e->ctx.replaying)
        sw_fault_notify(e, new_fault(e, first, n), unreported_topic(e));
    for (uint32_t i = 0; i < e->rules->schema->n_feeds; i++) {
        if (e->feeds->watch[i].unreported != 0)
            sw_mark_dirty(e, TABLE_FEED, i);
        e->feeds->watch[i].unreported = 0;
    }
}
