/* backtest.c - replays the log's facts into an engine with the tested rules, and evaluates each
 * subject at the moments at which the live engine would have.
 *
 * The engine keeps the register, the histories and the schedule. The hits and levels are kept here,
 * in branches, and are copied into the engine for one evaluation at a time. */
#include "core/engine/apply/dispatch.h"
#include "core/engine/cases/cases.h"
#include "core/engine/cases/changes/changes.h"
#include "core/engine/cases/visits.h"
#include "core/engine/evaluate/sweep.h"
#include "core/engine/feeds/retraction.h"
#include "findings_internal.h"
#include "outcomes_internal.h"
#include <stdlib.h>

/* A household that becomes monitored within this many days of its registration was monitored
 * already: the county's roll was merely loaded after its register. */
enum { LOADING_DAYS = 7 };
/* The initial capacity of a branch's array of hits. */
enum { FIRST_HITS = 3 };
enum { CACHE_LINE = 64 };

/* An entry in the history of a branch's level. Branches share the entries from before they split.
 */
struct level_change {
    const struct level_change *earlier;
    sw_day day;
    uint8_t level;
    bool follows_visit; /* somebody had already been to the house on that day */
    bool is_monitored;  /* the county knew the family's need, so the level finds nobody */
};

/* The state of one subject under those values of the parameter that have treated it alike so far.
 * Without a curve, each subject has one branch. */
struct branch {
    struct branch *next;
    uint32_t values;   /* bit i stands for the curve's value[i] */
    uint32_t max_hits; /* the capacity of state.hits, which is in the backtest's arena */
    /* The hits and level. They are copied into the engine while the branch is evaluated. */
    struct sw_subject state;
    const struct level_change *newest; /* NULL if it has never had a level */
    /* A person has found or named the family, and this branch would not have asked about it. */
    bool ignores_finding;
};

/* The state of one household or area. */
struct track {
    struct branch *branches;                /* NULL before its first evaluation */
    const struct sw_subject_record *record; /* NULL until it is first needed */
    sw_day registered;
    sw_day monitored_since; /* when the county began to monitor it within the period, or 0 */
    sw_day last_finding;    /* when staff last recorded something that the rules may not use */
    bool is_monitored;
    bool is_deferred; /* its first evaluation waits for the end of the day */
};

/* A household's evaluation, with the context in which it was requested. */
struct queued_review {
    uint32_t household;
    sw_day event_day;
    sw_time now;
    struct sw_occasion why; /* its sets of rules are NULL or the copies below */
    struct sw_rule_set rules, read_new;
};

struct sw_backtest {
    struct sw_replay_hooks hooks;
    struct sw_backtest_plan plan;
    const struct sw_outcomes *outcomes;
    struct sw_engine *e;
    /* The rules that bear on levels, and those whose condition reads namings or visits. */
    struct sw_rule_set alerting, on_findings;
    SW_ROWS(struct track) tracks[2]; /* of the households and of the areas */
    SW_ROWS(uint32_t) deferred;      /* the subjects for which `is_deferred` was set today */
    uint32_t n_added;                /* the inputs of plan.file that have arrived */
    uint64_t unreadable;             /* the logged events that the schema has refused */
    sw_day first;                    /* the first day of the log */
    struct sw_arena arena;           /* holds the branches and their histories */
    struct sw_hit hits[RULES_MAX];   /* those of the branch that is in the engine */
    struct sw_sweep sweep;

    /* Evaluations wait here until the data that they read is about to change. Running them in a
     * batch, instead of between the parsing of events, keeps their code in the processor's cache.
     */
    struct queued_review queue[128];
    size_t n_queued;
    uint64_t queued_bits[1024]; /* a bit for each queued household, by its index modulo 65 536 */
    struct sw_arena scratch; /* stands in for the engine's arena, which holds the current event */
};

static struct sw_backtest *backtest_of(const struct sw_engine *e)
{
    return SW_CONTAINER(e->ctx.backtest, struct sw_backtest, hooks);
}

/* ---- tracks and branches ------------------------------------------------------------------ */

/* Checks whether this thread evaluates the subject. Households are divided among the threads, but
 * every thread evaluates all areas. */
static bool is_in_shard(const struct sw_backtest *b, uint32_t subject)
{
    return b->plan.shards == 1 || sw_is_area(subject) || subject % b->plan.shards == b->plan.shard;
}

static struct track *track_of(struct sw_backtest *b, uint32_t subject)
{
    bool is_area = sw_is_area(subject);

    while (b->tracks[is_area].n <= sw_area_of(subject))
        *SW_ADD(b->tracks[is_area]) = (struct track){.registered = b->e->today};
    return &b->tracks[is_area].at[sw_area_of(subject)];
}

static const struct sw_subject_record *record_of(struct sw_backtest *b, uint32_t subject)
{
    struct track *t = track_of(b, subject);

    if (t->record == NULL)
        t->record = sw_outcomes_of(b->outcomes, b->e, subject);
    return t->record;
}

/* Copies `state` and its hits into the branch. */
static void store_state(struct sw_backtest *b, struct branch *br, const struct sw_subject *state)
{
    struct sw_hit *hits = br->state.hits;

    if (hits == NULL || state->n_hits > br->max_hits) {
        br->max_hits = state->n_hits <= FIRST_HITS ? FIRST_HITS : state->n_hits + 2U;
        hits = sw_arena_alloc(&b->arena, br->max_hits * sizeof(*hits));
    }
    for (size_t i = 0; i < state->n_hits; i++)
        hits[i] = state->hits[i];
    br->state = *state;
    br->state.hits = hits;
}

/* Returns the subject's first branch, which is created if it has none. */
static struct branch *branches_of(struct sw_backtest *b, uint32_t subject)
{
    struct track *t = track_of(b, subject);

    if (t->branches == NULL) {
        t->branches = SW_ARENA_NEW(&b->arena, struct branch);
        t->branches->values = (UINT32_C(1) << (b->plan.curve == NULL ? 1 : b->plan.curve->n)) - 1;
        store_state(b, t->branches, &sw_subject_blank);
    }
    return t->branches;
}

static void prefetch(const void *p, size_t size)
{
    for (size_t at = 0; p != NULL && at < size + CACHE_LINE / 2; at += CACHE_LINE)
        __builtin_prefetch((const char *)p + at);
}

/* Prefetches the memory that a branch points to. `br` may be NULL. */
static void prefetch_behind(const struct branch *br)
{
    if (br == NULL)
        return;
    prefetch(br->state.hits, br->state.n_hits * sizeof(struct sw_hit));
    prefetch(br->next, sizeof(*br));
}

/* Copies the branch's state over the engine's `state`, which the caller has to restore. `queued` is
 * set to the earliest possible day, so that sw_set_due() stores a due day without adding to the
 * schedule. */
static void load_state(struct sw_backtest *b, const struct branch *br, struct sw_subject *state)
{
    for (size_t i = 0; i < br->state.n_hits; i++)
        b->hits[i] = br->state.hits[i];
    *state = br->state;
    state->hits = b->hits;
    state->borrows_hits = true;
    state->queued = INT32_MIN;
}

/* Moves `values` out of a branch into a new one behind it, which gets a copy of its stored state.
 */
static void split(struct sw_backtest *b, struct branch *branch, uint32_t values)
{
    struct branch *copy = sw_arena_alloc(&b->arena, sizeof(*copy));

    *copy = *branch;
    copy->values = values;
    copy->state.hits = NULL;
    store_state(b, copy, &branch->state);
    branch->values &= ~values;
    branch->next = copy;
}

/* Returns the highest level that the branch has had on the day `from` or later. */
static uint8_t highest_level(const struct branch *br, sw_day from)
{
    uint8_t highest = 0;

    for (const struct level_change *c = br->newest; c != NULL; c = c->earlier) {
        highest = c->level > highest ? c->level : highest;
        if (c->day < from)
            break;
    }
    return highest;
}

/* ---- evaluating --------------------------------------------------------------------------- */

/* Evaluates a branch. The values with another result move to a new branch behind it. */
static void evaluate_branch(struct sw_backtest *b, uint32_t subject, struct branch *br,
                            const struct sw_occasion *why)
{
    struct sw_subject *state = sw_subject_of(b->e, subject);
    struct sw_evaluation found;

    load_state(b, br, state);
    b->sweep.values = br->values;
    b->sweep.excluded = br->ignores_finding ? &b->on_findings : NULL;
    if (!sw_evaluate_subject(b->e, subject, why, &found))
        state->due = SW_DAY_NEVER;
    if (b->sweep.values != br->values)
        split(b, br, br->values & ~b->sweep.values);
    if (state->level != br->state.level) {
        struct level_change *change = SW_ARENA_NEW(&b->arena, struct level_change);

        *change = (struct level_change){br->newest, b->e->today, state->level,
                                        !sw_is_area(subject) &&
                                            sw_last_visit(b->e, subject) == b->e->today,
                                        track_of(b, subject)->is_monitored};
        br->newest = change;
    }
    store_state(b, br, state);
}

/* Notes if the county has begun to monitor the household, which confirms that it is in need. */
static void check_monitored(struct sw_backtest *b, uint32_t household)
{
    struct track *t = track_of(b, household);
    bool was = t->is_monitored;

    t->is_monitored = sw_subject_of(b->e, household)->monitored;
    if (!was && t->is_monitored && t->monitored_since == 0 && !b->e->ctx.setup &&
        b->e->today >= b->plan.from && b->e->today - t->registered > LOADING_DAYS)
        t->monitored_since = b->e->today;
}

static bool bears_on_levels(const struct sw_backtest *b, const struct sw_rule_set *rules)
{
    return sw_rules_overlap(rules, &b->alerting);
}

/* Evaluates all branches of a subject, and schedules its next evaluation. */
static void evaluate(struct sw_backtest *b, uint32_t subject, const struct sw_occasion *why)
{
    struct sw_engine *e = b->e;
    const struct sw_subject engine_state = *sw_subject_of(e, subject);
    struct sw_occasion in_sweep = *why;
    sw_day due = SW_DAY_NEVER;

    if (why->rules == NULL && !sw_is_area(subject) && track_of(b, subject)->branches == NULL &&
        !sw_has_candidates(e, subject))
        return;
    b->sweep.has_frame = false;
    in_sweep.sweep = &b->sweep;
    for (struct branch *br = branches_of(b, subject); br != NULL; br = br->next) {
        prefetch_behind(br->next);
        evaluate_branch(b, subject, br, &in_sweep);
        due = br->state.due < due ? br->state.due : due;
    }
    *sw_subject_of(e, subject) = engine_state;
    if (why->rules == NULL || due < sw_subject_of(e, subject)->due)
        sw_set_due(e, subject, due > e->today ? due : e->today + 1);
}

/* Puts off the evaluation of a subject that was registered today until the day ends, instead of
 * evaluating it again as each member is registered. Returns false for any other subject, and for
 * one with a recorded alert today, which has to be reproduced exactly. On the day of a merge,
 * nothing is put off: the alert may be in the record of another household. */
static bool defer(struct sw_backtest *b, uint32_t subject)
{
    struct track *t = track_of(b, subject);

    if (t->is_deferred || t->registered != b->e->today || t->branches != NULL || t->record != NULL)
        return t->is_deferred;
    t->is_deferred = record_of(b, subject)->first_step > b->e->today &&
                     !sw_outcomes_is_merge_day(b->outcomes, b->e->today);
    if (t->is_deferred)
        *SW_ADD(b->deferred) = subject;
    return t->is_deferred;
}

static void evaluate_deferred(struct sw_backtest *b)
{
    for (uint32_t i = 0; i < b->deferred.n; i++) {
        track_of(b, b->deferred.at[i])->is_deferred = false;
        evaluate(b, b->deferred.at[i], &(struct sw_occasion){0});
        sw_arena_reset(&b->e->arena);
    }
    b->deferred.n = 0;
}

/* Prefetches the memory of the queued evaluations after the i-th. Each stage follows the pointers
 * that the previous one has fetched. */
static void prefetch_after(struct sw_backtest *b, size_t i)
{
    if (i + 2 < b->n_queued) {
        const struct track *t = track_of(b, b->queue[i + 2].household);

        sw_history_prefetch(&b->e->registry.household[b->queue[i + 2].household].history);
        prefetch(t->branches, sizeof(*t->branches));
    }
    if (i + 1 < b->n_queued)
        prefetch_behind(track_of(b, b->queue[i + 1].household)->branches);
}

static uint64_t *queued_word(struct sw_backtest *b, uint32_t household)
{
    return &b->queued_bits[household / 64 % SW_COUNTOF(b->queued_bits)];
}

/* Runs the queued evaluations, each in the context in which it was requested. */
static void run_queue(struct sw_backtest *b)
{
    struct sw_engine *e = b->e;
    const struct sw_arena arena = e->arena;
    const sw_day event_day = e->ctx.event_day;
    const sw_time now = e->now;

    e->arena = b->scratch;
    for (size_t i = 0; i < b->n_queued; i++) {
        const struct queued_review *q = &b->queue[i];

        prefetch_after(b, i);
        *queued_word(b, q->household) = 0;
        e->ctx.event_day = q->event_day;
        e->now = q->now;
        evaluate(b, q->household, &q->why);
        sw_arena_reset(&e->arena);
    }
    b->n_queued = 0;
    b->scratch = e->arena;
    e->arena = arena;
    e->ctx.event_day = event_day;
    e->now = now;
}

static void before_change(struct sw_engine *e, uint32_t household)
{
    struct sw_backtest *b = backtest_of(e);

    if (b->n_queued > 0 &&
        (household == SW_NONE || (*queued_word(b, household) >> household % 64 & 1) != 0))
        run_queue(b);
}

static void enqueue(struct sw_backtest *b, uint32_t household, const struct sw_occasion *why)
{
    struct queued_review *q = &b->queue[b->n_queued++];

    q->household = household;
    q->event_day = b->e->ctx.event_day;
    q->now = b->e->now;
    q->why = *why;
    if (why->rules != NULL)
        q->why.rules = memcpy(&q->rules, why->rules, sizeof(q->rules));
    if (why->read_new != NULL)
        q->why.read_new = memcpy(&q->read_new, why->read_new, sizeof(q->read_new));
    __builtin_prefetch(&b->e->registry.household[household]);
    __builtin_prefetch(sw_subject_of(b->e, household));
    __builtin_prefetch(track_of(b, household));
    *queued_word(b, household) |= UINT64_C(1) << household % 64;
    if (b->n_queued == SW_COUNTOF(b->queue))
        run_queue(b);
}

static void review(struct sw_engine *e, uint32_t subject, const struct sw_occasion *why)
{
    struct sw_backtest *b = backtest_of(e);

    if (!is_in_shard(b, subject) || (why->rules != NULL && !bears_on_levels(b, why->rules)))
        return;
    if (why->rules != NULL && why->read_new != NULL) {
        enqueue(b, subject, why);
        return;
    }
    before_change(e, subject);
    if (why->rules == NULL && !sw_is_area(subject))
        check_monitored(b, subject);
    if (why->rules == NULL && defer(b, subject))
        return;
    if (why->by_time && !sw_is_area(subject))
        enqueue(b, subject, why);
    else
        evaluate(b, subject, why);
}

/* ---- the staff's own findings ------------------------------------------------------------- */

/* Returns the set of the curve's values under which the current `family.named` event would exist.
 * If it answers a question such as "which families did the hail hit?", it exists only under the
 * values that have given the area a level since its case was opened. A report that a cadre made
 * unasked is that person's find, and exists under none. */
static uint32_t values_that_name(struct sw_backtest *b, uint32_t household)
{
    const struct sw_engine *e = b->e;

    for (uint32_t a = sw_place_of(e, household); a != SW_NONE; a = e->registry.area[a].parent) {
        const struct sw_subject_record *r = record_of(b, AREA_BIT | a);
        size_t i =
            SW_FIRST(struct sw_area_step, seq, r->steps.at, r->steps.n, (uint64_t)e->ctx.seq);
        uint32_t values = 0;

        if (i == r->steps.n || r->steps.at[i].seq != e->ctx.seq)
            continue;
        for (const struct branch *br = branches_of(b, AREA_BIT | a); br != NULL; br = br->next) {
            if (highest_level(br, r->steps.at[i].opened) > 0)
                values |= br->values;
        }
        return values;
    }
    return 0;
}

/* Lets the rules read a person's finding about the household only under the values `asking`. */
static void note_finding(struct sw_backtest *b, uint32_t household, uint32_t asking)
{
    if (asking == 0)
        track_of(b, household)->last_finding = b->e->today;
    before_change(b->e, household);
    for (struct branch *br = branches_of(b, household); br != NULL; br = br->next) {
        if ((br->values & asking) != 0 && (br->values & ~asking) != 0)
            split(b, br, br->values & ~asking);
        br->ignores_finding = (br->values & asking) == 0;
    }
}

/* Checks whether what staff state about a household now is part of the work on its case. The
 * statement then either opened that case, or came from the visit that the case had ordered. */
static bool withholds_statement(struct sw_backtest *b, uint32_t household)
{
    if (sw_case_opened_by(record_of(b, household), b->e->today) == SW_DAY_NEVER)
        return false;
    track_of(b, household)->last_finding = b->e->today;
    return true;
}

static bool withholds(struct sw_engine *e, const struct sw_envelope *env)
{
    const uint32_t needy = sw_household_found_needy(e, env);
    const uint32_t stated = sw_household_of_form(e, env);

    if (needy != SW_NONE)
        note_finding(backtest_of(e), needy, 0);
    return stated != SW_NONE && withholds_statement(backtest_of(e), stated);
}

static bool withholds_own(struct sw_engine *e, const struct sw_stream *st,
                          const struct sw_own_event *row)
{
    struct sw_backtest *b = backtest_of(e);

    if (sw_is_correction(st, row))
        return withholds_statement(b, row->household);
    return sw_may_follow_finding(e, st) &&
           sw_case_opened_by(record_of(b, row->household), e->today) <=
               track_of(b, row->household)->last_finding;
}

/* ---- other changes ------------------------------------------------------------------------ */

static void on_own_event(struct sw_engine *e, const struct sw_stream *st,
                         const struct sw_own_event *row)
{
    struct sw_backtest *b = backtest_of(e);
    const uint32_t household = row->household;

    sw_around_due(e, sw_place_of(e, household), &e->rules->area_by_stream[st->id], REMOVAL_NONE);
    if (!st->facts && st->id == e->rules->decision[FAMILY_NAMED] && !row->is_retraction)
        note_finding(b, household, values_that_name(b, household));
    if (!is_in_shard(b, household) ||
        !(st->facts || bears_on_levels(b, &e->rules->by_stream[st->id])))
        return;
    sw_set_due(e, household, e->today);
    track_of(b, household)->is_deferred = false; /* the county has acted on it already */
}

static void on_feed_resumed(struct sw_engine *e)
{
    before_change(e, SW_NONE);
    for (uint32_t s = sw_subject_next(e, SW_NONE); s != SW_NONE; s = sw_subject_next(e, s)) {
        for (const struct branch *br = track_of(backtest_of(e), s)->branches; br != NULL;
             br = br->next) {
            if (sw_awaits_feed(&br->state))
                sw_set_due(e, s, e->today);
        }
    }
}

/* A backtest has no cases, and so knows only the day on which a level was reached. */
static void release_causes(struct sw_engine *e, uint32_t subject, sw_time imported)
{
    for (struct branch *br = track_of(backtest_of(e), subject)->branches; br != NULL;
         br = br->next) {
        for (size_t i = 0; i < br->state.n_hits; i++)
            sw_release_hit(e, &br->state.hits[i], imported);
    }
}

/* ---- inputs ------------------------------------------------------------------------------- */

/* Evaluates the subjects that are due, including those under a hazard warning that has expired. */
static void evaluate_due(struct sw_engine *e)
{
    const struct sw_due *timer;
    sw_time now = e->now;
    uint32_t subject;

    while ((timer = sw_timer_at(e, 0)) != NULL && timer->when <= now) {
        struct sw_due due = *timer;

        sw_timer_pop(e);
        e->now = due.when;
        if (due.who >> 32 == SW_TIMER_EXPIRY)
            sw_expiry_fire(e, (uint32_t)due.who);
    }
    e->now = now;
    if (sw_engine_due(e) > e->today)
        return;
    while ((subject = sw_take_due(e)) != SW_NONE) {
        sw_assess_due(e, subject);
        sw_arena_reset(&e->arena);
    }
    before_change(e, SW_NONE);
}

static void replay(struct sw_backtest *b, const struct sw_input *in,
                   const struct sw_envelope *parsed)
{
    struct sw_engine *e = b->e;

    /* Events and ticks call before_change() themselves, and only if they have to. */
    if (in->kind != SW_IN_EVENT && in->kind != SW_IN_TICK)
        before_change(e, SW_NONE);
    if (e->today != SW_DAY_NEVER && sw_retraction_progress(e) == 0)
        evaluate_due(e);
    if (b->deferred.n > 0 && in->kind == SW_IN_TICK && sw_local_day(e, in->now) != e->today) {
        run_queue(b);
        evaluate_deferred(b);
    }
    /* These inputs bring no facts, and would only have every household evaluated again. */
    if (in->kind == SW_IN_RULES || in->kind == SW_IN_OUTAGE || in->kind == SW_IN_UPGRADE)
        return;
    e->ctx.event_day = SW_DAY_NEVER;
    b->unreadable += !sw_engine_replay_parsed(e, in, parsed) && in->kind == SW_IN_EVENT;
    b->first = e->today < b->first ? e->today : b->first;
    if (in->kind == SW_IN_TICK && sw_retraction_progress(e) == 0)
        evaluate_due(e);
}

/* Begins each day up to that of `at`, where the log has no tick for it. */
static void pass_days(struct sw_backtest *b, sw_time at)
{
    struct sw_engine *e = b->e;
    char text[SW_DATE_SIZE];

    while (e->today < b->plan.until && e->today < sw_local_day(e, at)) {
        const struct sw_input tick = {e->ctx.seq, sw_local_midnight(e, e->today + 1), SW_IN_TICK,
                                      sw_str(sw_date_format(e->today + 1, text))};

        replay(b, &tick, nullptr);
    }
}

/* Replays the added file's events that arrive before the time `until`. Those from before the log
 * arrive on its first day. */
static void add_file_until(struct sw_backtest *b, sw_time until)
{
    const struct sw_added_file *file = b->plan.file;

    while (file != NULL && b->n_added < file->inputs.n && b->e->today != SW_DAY_NEVER &&
           file->inputs.at[b->n_added].now < until) {
        struct sw_input in = file->inputs.at[b->n_added++];

        pass_days(b, in.now);
        in.seq = b->e->ctx.seq;
        if (in.now < sw_engine_now(b->e))
            in.now = sw_engine_now(b->e);
        replay(b, &in, NULL);
    }
}

/* Returns the time that the county has reached with an input. While it catches up after a
 * standstill, that is earlier than the input's arrival. */
static sw_time time_reached(const struct sw_engine *e, const struct sw_input *in)
{
    sw_time at = sw_engine_now(e);
    sw_day day;

    if (in->kind != SW_IN_TICK)
        return in->kind == SW_IN_DELIVERY_REPORT || in->kind >= SW_IN_OUTAGE ? at : in->now;
    if (sw_date_parse(in->body, &day))
        return sw_local_midnight(e, day);
    return sw_rfc3339_parse(in->body, &at) ? at : in->now;
}

void sw_backtest_input(struct sw_backtest *b, const struct sw_input *in,
                       const struct sw_envelope *parsed)
{
    if (b->plan.passes_every_day) {
        const sw_time at = time_reached(b->e, in);

        add_file_until(b, at);
        /* A tick begins its own day. */
        pass_days(b, in->kind == SW_IN_TICK ? at - 1 : at);
    }
    replay(b, in, parsed);
}

struct sw_backtest *sw_backtest_new(const struct sw_backtest_plan *plan, struct sw_hash_key key,
                                    const struct sw_outcomes *outcomes)
{
    struct sw_backtest *b = sw_calloc(1, sizeof(*b));
    const struct sw_ruleset *rs = plan->rules;

    b->hooks = (struct sw_replay_hooks){review,       before_change,   withholds,     withholds_own,
                                        on_own_event, on_feed_resumed, release_causes};
    b->plan = *plan;
    b->outcomes = outcomes;
    b->first = SW_DAY_NEVER;
    for (uint32_t i = 0; i < rs->n_rules; i++) {
        if (!rs->rule[i].task && rs->rule[i].enabled)
            sw_rules_add_all(&b->alerting, &rs->needs[i]);
        if (sw_rule_reads_findings(rs, i))
            sw_rules_add(&b->on_findings, i);
    }
    b->e = sw_engine_new(key, sw_ruleset_ref(plan->rules));
    b->e->ctx.backtest = &b->hooks;
    b->e->registry.skips_bad_fields = true;
    b->e->ctx.only = &b->alerting;
    if (plan->curve != NULL) {
        b->e->ctx.varied = &rs->param[plan->curve->param];
        sw_sweep_init(&b->sweep, b->e, plan->curve->value);
    }
    return b;
}

struct sw_engine *sw_backtest_engine(struct sw_backtest *b)
{
    return b->e;
}

/* ---- the result --------------------------------------------------------------------------- */

/* Returns the day of the first visit within the counted days that found the family by itself, or
 * SW_DAY_NEVER. */
static sw_day first_find(const struct sw_backtest *b, uint32_t household)
{
    struct sw_visit v = {.day = b->plan.from - 1};

    while (sw_visit_next(b->e, household, b->plan.until, &v)) {
        if (sw_visit_is_find(b->e, household, &v))
            return v.day;
    }
    return SW_DAY_NEVER;
}

/* Returns the family's first period of need that was confirmed within the counted days, and before
 * the county monitored it. All its days are SW_DAY_NEVER if there is none. */
static struct sw_need counted_need(struct sw_backtest *b, uint32_t household)
{
    const struct sw_subject_record *r = record_of(b, household);
    const sw_day monitored = track_of(b, household)->monitored_since;
    sw_day first = first_find(b, household);

    if (monitored != 0 && monitored < first)
        first = monitored;
    for (const struct sw_need *n = r->needs.at; n < SW_ARRAY_END(r->needs.at, r->needs.n); n++) {
        if (n->confirmed >= b->plan.from && n->from <= first &&
            !sw_was_monitored(b->e, household, n->confirmed - 1))
            return (struct sw_need){n->from, n->confirmed < first ? n->confirmed : first, n->until};
    }
    return (struct sw_need){first == SW_DAY_NEVER ? first : first - EVIDENCE_DAYS, first,
                            SW_DAY_NEVER};
}

/* Returns the start of the earliest unbroken time with a level that overlaps the need, or NULL. */
static const struct level_change *change_that_finds(const struct branch *br,
                                                    const struct sw_need *need)
{
    const struct level_change *found = NULL;

    for (const struct level_change *c = br->newest; c != NULL; c = c->earlier) {
        if (c->level == 0 && c->day < need->from)
            break;
        if (c->level > 0 && c->day <= need->until &&
            !(c->is_monitored && c->day >= need->confirmed))
            found = c;
    }
    return found;
}

/* Notes in `family` when the branch's values find it. */
static void note_found(const struct branch *br, const struct sw_need *need,
                       struct sw_confirmed_family *family)
{
    const struct level_change *c = change_that_finds(br, need);

    if (c == NULL)
        return;
    for (uint32_t left = br->values; left != 0; left &= left - 1)
        family->found[__builtin_ctz(left)] = c->day;
    if (c->day > need->confirmed || (c->day == need->confirmed && c->follows_visit))
        family->late |= br->values;
}

static void count_levels(struct sw_backtest *b, uint32_t household,
                         struct sw_backtest_result *result)
{
    for (const struct branch *br = track_of(b, household)->branches; br != NULL; br = br->next) {
        const uint8_t level = highest_level(br, b->plan.from);

        for (uint32_t left = br->values; left != 0; left &= left - 1)
            result->reached[__builtin_ctz(left)][level] += level > 0;
    }
}

/* Lists the household's rises within the counted days. It must have at most one branch. */
static void list_rises(struct sw_backtest *b, uint32_t household, struct sw_backtest_result *result)
{
    const struct branch *br = track_of(b, household)->branches;

    for (const struct level_change *c = br == NULL ? NULL : br->newest;
         c != NULL && c->day >= b->plan.from; c = c->earlier) {
        if (c->earlier == NULL || c->level > c->earlier->level)
            *SW_ADD(result->rises) = (struct sw_rise){
                sw_arena_str(&result->arena, sw_household_id(b->e, household)),
                sw_arena_str(&result->arena, b->e->rules->level[c->level].name), c->day};
    }
}

/* Lists the household if it was confirmed in need within the counted days. */
static void list_if_confirmed(struct sw_backtest *b, uint32_t household,
                              struct sw_backtest_result *result)
{
    const struct sw_need need = counted_need(b, household);
    struct sw_confirmed_family family = {.household = sw_household_id(b->e, household),
                                         .confirmed = need.confirmed};
    struct sw_arena *a = &result->arena;

    /* The events of an erased household are gone, so no rule could find it. */
    if (family.confirmed == SW_DAY_NEVER || sw_is_erased_name(family.household))
        return;
    if (family.confirmed <= record_of(b, household)->blurred_until) {
        result->left_out++;
        return;
    }
    for (size_t v = 0; v < SW_BACKTEST_VALUES; v++)
        family.found[v] = SW_DAY_NEVER;
    for (const struct branch *br = track_of(b, household)->branches; br != NULL; br = br->next)
        note_found(br, &need, &family);
    family.household = sw_arena_str(a, family.household);
    if (sw_place_of(b->e, household) != SW_NONE) {
        struct sw_area_reference area = sw_area_reference(b->e, sw_place_of(b->e, household));

        family.area =
            (struct sw_area_reference){sw_arena_str(a, area.code), sw_arena_str(a, area.name),
                                       sw_arena_str(a, area.full_name)};
    }
    family.name = sw_arena_str(a, sw_head_pseudonym(b->e, household));
    *SW_ADD(result->families) = family;
}

void sw_backtest_finish(struct sw_backtest *b, struct sw_backtest_result *result)
{
    add_file_until(b, SW_TIME_NEVER);
    run_queue(b);
    evaluate_due(b->e);
    evaluate_deferred(b);
    for (uint32_t h = 0; h < sw_household_count(b->e); h++) {
        const struct sw_household *household = &b->e->registry.household[h];

        if (!is_in_shard(b, h))
            continue;
        result->households += sw_household_is_current(household);
        /* The records of a merged household count for the one that it has joined. */
        if (household->merged_into == SW_NONE)
            count_levels(b, h, result);
        if (b->plan.lists_rises)
            list_rises(b, h, result);
        list_if_confirmed(b, h, result);
    }
    result->unreadable = b->unreadable;
    result->first = b->first;
    sw_engine_free(b->e);
    free(b->deferred.at);
    free(b->tracks[0].at);
    free(b->tracks[1].at);
    sw_arena_free(&b->scratch);
    sw_arena_free(&b->arena);
    free(b);
}

void sw_backtest_result_free(struct sw_backtest_result *r)
{
    free(r->families.at);
    free(r->rises.at);
    sw_arena_free(&r->arena);
}
