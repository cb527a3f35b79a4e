/* duties.c - adds and ends the duties of a case, and computes their deadlines. */
#include "core/engine/cases/cases_internal.h"
#include "core/engine/cases/deadlines/clocks.h"

#define HOUR (3600 * SW_SECOND)

static const struct sw_duty no_duty;

/* ---- computing deadlines ------------------------------------------------------------------ */

sw_time sw_pace_add(const struct sw_engine *e, enum sw_pace pace, sw_time from, int64_t time)
{
    const struct sw_calendar *calendar = e->rules->calendar;
    const sw_day day = sw_local_day(e, from);

    if (pace == PACE_WALL)
        return from + time;
    if (pace == PACE_WORK)
        return sw_work_add(calendar, e->rules->schema->zone, from, time);
    return sw_local_midnight(e, sw_calendar_add(calendar, day, (int32_t)time)) +
           (from - sw_local_midnight(e, day));
}

int64_t sw_pace_between(const struct sw_engine *e, enum sw_pace pace, sw_time from, sw_time to)
{
    const struct sw_calendar *calendar = e->rules->calendar;

    if (pace == PACE_WALL)
        return to > from ? to - from : 0;
    if (pace == PACE_WORK)
        return sw_work_between(calendar, e->rules->schema->zone, from, to);
    /* Count the first day and not the last, so that a pause from Friday to Saturday gives the rest
     * of Friday back. */
    return sw_calendar_between(calendar, sw_local_day(e, from) - 1, sw_local_day(e, to) - 1);
}

sw_time sw_duty_due(const struct sw_engine *e, const struct sw_duty *d)
{
    sw_time end;

    if (d->since == 0 || d->allowed == 0)
        return SW_TIME_NEVER;
    end = sw_pace_add(e, d->pace, d->since, d->allowed + d->paused);
    return d->pace == PACE_DAYS ? sw_day_end(e->rules->schema->zone, sw_local_day(e, end)) : end;
}

static bool is_held(const struct sw_duty *d)
{
    return d->raised != 0 && d->since == 0;
}

/* Returns the duty `d` of the case as it would be if it were neither held nor paused from now. */
static struct sw_duty running(const struct sw_engine *e, const struct sw_case *c, struct sw_duty d)
{
    const sw_time paused = c->clock.paused;

    if (is_held(&d))
        d.since = e->now;
    else if (d.raised != 0 && paused != 0)
        d.paused += sw_pace_between(e, d.pace, paused > d.since ? paused : d.since, e->now);
    return d;
}

bool sw_duty_passes_by_itself(const struct sw_engine *e, const struct sw_case *c,
                              const struct sw_duty *d)
{
    return e->rules->workflow->move[c->state][ON_DUE].next != WORKFLOW_REFUSED &&
           (d == &c->duty[DUTY_STEP] || sw_case_waits(e, c));
}

const struct sw_duty *sw_first_duty(const struct sw_engine *e, const struct sw_case *c)
{
    const struct sw_duty *first = &c->duty[DUTY_STEP];
    /* The end of a public notice asks nothing of anybody, so any visit comes before it. */
    sw_time first_due = sw_case_is_on_notice(e, c) ? SW_TIME_NEVER : sw_duty_due(e, first);

    for (const struct sw_duty *d = &c->duty[DUTY_YELLOW]; d < c->duty + DUTY_KINDS; d++) {
        const sw_time due = sw_duty_due(e, d);

        if ((d->allowed != 0 || first->raised == 0) && due <= first_due) {
            first = d;
            first_due = due;
        }
    }
    return first;
}

sw_time sw_case_due(const struct sw_engine *e, const struct sw_case *c)
{
    const sw_time due = sw_duty_due(e, sw_first_duty(e, c));

    return due == SW_TIME_NEVER || c->closed != SW_DAY_NEVER ? 0 : due;
}

sw_time sw_case_due_if_running(const struct sw_engine *e, const struct sw_case *c)
{
    struct sw_case copy = *c;

    for (enum sw_duty_kind kind = 0; kind < DUTY_KINDS; kind++)
        copy.duty[kind] = running(e, c, c->duty[kind]);
    return sw_case_due(e, &copy);
}

/* ---- making and storing duties ------------------------------------------------------------ */

/* Returns a duty that begins now and is allowed the time `term`. */
static struct sw_duty duty_within(const struct sw_engine *e, uint8_t level,
                                  const struct sw_term *term)
{
    struct sw_duty d = {.raised = e->now, .since = e->now, .level = level};

    d.pace = term->work_hours > 0 ? PACE_WORK : term->hours > 0 ? PACE_WALL : PACE_DAYS;
    d.allowed = d.pace == PACE_DAYS ? term->days : (term->hours + term->work_hours) * HOUR;
    return d;
}

/* Returns a duty that begins now and is due at `end`, or at once if that has passed. */
static struct sw_duty duty_until(const struct sw_engine *e, uint8_t level, sw_time end)
{
    const sw_time allowed = end > e->now ? end - e->now : 1;

    return (struct sw_duty){.raised = e->now,
                            .since = end > e->now ? e->now : e->now - allowed,
                            .allowed = allowed,
                            .pace = PACE_WALL,
                            .level = level};
}

static void raise_peak_level(struct sw_engine *e, uint32_t index, uint8_t level)
{
    /* Nobody is asked to visit during a backfill. */
    if (level > sw_case_at(e, index)->peak_level && !e->ctx.backfill)
        sw_case_edit(e, index)->peak_level = level;
}

static bool is_same(const struct sw_duty *a, const struct sw_duty *b)
{
    return a->raised == b->raised && a->since == b->since && a->allowed == b->allowed &&
           a->paused == b->paused && a->stages_done == b->stages_done && a->pace == b->pace &&
           a->level == b->level && a->is_announced == b->is_announced;
}

static void put(struct sw_engine *e, uint32_t index, enum sw_duty_kind kind, struct sw_duty d)
{
    if (kind != DUTY_STEP)
        raise_peak_level(e, index, d.level);
    if (!is_same(&sw_case_at(e, index)->duty[kind], &d))
        *sw_duty_edit(e, index, kind) = d;
}

/* Checks whether `d` is due before the case's duty of this kind, or the case has none. */
static bool is_earlier(const struct sw_engine *e, const struct sw_case *c, enum sw_duty_kind kind,
                       const struct sw_duty *d)
{
    const struct sw_duty old = running(e, c, c->duty[kind]);

    return d->raised != 0 && (old.raised == 0 || sw_duty_due(e, d) < sw_duty_due(e, &old));
}

/* Stores `d` and ends any pause, if is_earlier(). Returns true if it did. */
static bool put_if_earlier(struct sw_engine *e, uint32_t index, enum sw_duty_kind kind,
                           struct sw_duty d)
{
    if (!is_earlier(e, sw_case_at(e, index), kind, &d))
        return false;
    sw_duties_resume(e, index);
    put(e, index, kind, d);
    sw_clock_update(e, index);
    return true;
}

/* ---- visits ------------------------------------------------------------------------------- */

static enum sw_duty_kind visit_kind(const struct sw_engine *e, uint8_t level)
{
    return sw_level_is_urgent(e, level)    ? DUTY_RED
           : sw_level_is_serious(e, level) ? DUTY_ORANGE
                                           : DUTY_YELLOW;
}

static sw_time term_end(const struct sw_engine *e, const struct sw_term *term, sw_time from)
{
    struct sw_duty d = duty_within(e, 0, term);

    d.since = from;
    return sw_duty_due(e, &d);
}

const struct sw_term *sw_visit_term(const struct sw_engine *e, uint32_t subject, uint8_t level,
                                    uint32_t *rule)
{
    const struct sw_term *term = &e->rules->wording.deadline[level];
    const uint32_t open = sw_open_case(e, subject);
    const bool is_evacuated = open != SW_NONE && sw_case_at(e, open)->is_evacuated;
    uint32_t shortest = SW_NONE;
    size_t n;
    const struct sw_hit *hits = sw_hits(e, subject, &n);

    for (size_t i = 0; i < n; i++) {
        const struct sw_term *own = &e->rules->rule[hits[i].rule].deadline;

        if (sw_is_cause(e, &hits[i]) && sw_term_is_set(own) &&
            !(is_evacuated && e->rules->rule[hits[i].rule].evacuates) &&
            term_end(e, own, e->now) < term_end(e, term, e->now)) {
            term = own;
            shortest = hits[i].rule;
        }
    }
    if (rule != NULL)
        *rule = shortest;
    return term;
}

sw_time sw_visit_owed_since(const struct sw_case *c)
{
    sw_time newest = 0;

    for (enum sw_duty_kind kind = DUTY_YELLOW; kind < DUTY_KINDS; kind++) {
        if (c->duty[kind].raised > newest)
            newest = c->duty[kind].raised;
    }
    return c->closed == SW_DAY_NEVER ? newest : 0;
}

uint8_t sw_owed_visit_level(const struct sw_case *c)
{
    uint8_t level = 0;

    for (enum sw_duty_kind kind = DUTY_YELLOW; kind < DUTY_KINDS; kind++) {
        if (c->duty[kind].level > level)
            level = c->duty[kind].level;
    }
    return c->closed == SW_DAY_NEVER ? level : 0;
}

sw_time sw_visit_raised(const struct sw_engine *e, const struct sw_case *c, uint8_t level)
{
    return c->duty[visit_kind(e, level)].raised;
}

bool sw_visit_is_lowered(const struct sw_engine *e, const struct sw_case *c, enum sw_duty_kind kind)
{
    return c->duty[kind].raised != 0 && visit_kind(e, c->duty[kind].level) < kind;
}

uint8_t sw_asked_visit_level(const struct sw_engine *e, const struct sw_case *c)
{
    uint8_t level = sw_owed_visit_level(c);

    for (enum sw_duty_kind kind = DUTY_ORANGE; kind < DUTY_KINDS && level > 0; kind++) {
        while (c->duty[kind].raised != 0 && visit_kind(e, level) < kind &&
               level < e->rules->n_levels)
            level++;
    }
    return level;
}

sw_time sw_earlier_visit_due(const struct sw_engine *e, const struct sw_case *c)
{
    const struct sw_term *term = sw_visit_term(e, c->subject, sw_case_level(c), NULL);
    struct sw_case visits = *c;
    sw_time due;

    if (!sw_case_waits(e, c))
        visits.duty[DUTY_STEP] = no_duty;
    due = sw_case_due(e, &visits);
    return due < term_end(e, term, e->now) - HOUR ? due : 0;
}

static struct sw_duty new_visit(const struct sw_engine *e, const struct sw_case *c, uint8_t level)
{
    return duty_within(e, level, sw_visit_term(e, c->subject, level, NULL));
}

/* Checks whether the step has to wait for a visit that has a time limit of its own. */
static bool is_step_blocked(struct sw_engine *e, const struct sw_case *c)
{
    for (enum sw_duty_kind kind = DUTY_YELLOW; kind < DUTY_KINDS; kind++) {
        if (c->duty[kind].allowed != 0)
            return sw_new_alert_blocks(e, c, ON_AGREED);
    }
    return false;
}

/* Takes the time limit from a step that cannot be taken before a visit. sw_visits_end() gives it
 * back. */
static void suspend_blocked_step(struct sw_engine *e, uint32_t index)
{
    if (is_step_blocked(e, sw_case_at(e, index)))
        sw_step_begin(e, index);
}

/* Replaces a visit by `d`, which is the same with another time. If it has time left again, its
 * reminders start afresh. Otherwise they go on from the stage that the new time has reached. */
static void retime_visit(struct sw_engine *e, uint32_t index, enum sw_duty_kind kind,
                         struct sw_duty d)
{
    d.stages_done = sw_duty_due(e, &d) > e->now ? 0 : sw_case_at(e, index)->duty[kind].stages_done;
    put(e, index, kind, d);
    sw_stages_take_back(e, index, kind, e->now);
    sw_clock_update(e, index);
}

void sw_visits_follow_level(struct sw_engine *e, uint32_t index)
{
    const struct sw_case *c = sw_case_at(e, index);

    if (c->level == 0)
        return;
    for (enum sw_duty_kind kind = visit_kind(e, c->level); kind < DUTY_KINDS; kind++) {
        const struct sw_duty old = c->duty[kind];
        struct sw_duty d;

        if (old.raised == 0 || old.level == c->level ||
            (old.level < c->level && !sw_visit_is_lowered(e, c, kind)))
            continue;
        d = new_visit(e, c, c->level);
        d.raised = old.raised;
        d.since = old.since;
        d.paused = d.pace == old.pace ? old.paused : 0;
        d.is_announced = old.is_announced;
        retime_visit(e, index, kind, d);
    }
}

void sw_red_visit_ease(struct sw_engine *e, uint32_t index, sw_time from)
{
    const struct sw_case *c = sw_case_at(e, index);
    const struct sw_duty old = c->duty[DUTY_RED];
    struct sw_duty d = new_visit(e, c, old.level);

    d.raised = old.raised;
    d.since = old.since;
    d.is_announced = old.is_announced;
    d.paused = old.since != 0 && from > old.since ? sw_pace_between(e, d.pace, old.since, from) : 0;
    if (sw_duty_due(e, &d) > sw_duty_due(e, &old))
        retime_visit(e, index, DUTY_RED, d);
}

/* Frees the place of a lowered visit for a new alert. The visit goes on at the level that it has.
 */
static void vacate_duty(struct sw_engine *e, uint32_t index, enum sw_duty_kind kind)
{
    const struct sw_case *c = sw_case_at(e, index);
    const struct sw_duty old = c->duty[kind];

    if (!sw_visit_is_lowered(e, c, kind))
        return;
    put(e, index, kind, no_duty);
    if (is_earlier(e, c, visit_kind(e, old.level), &old))
        put(e, index, visit_kind(e, old.level), old);
}

bool sw_visit_add(struct sw_engine *e, uint32_t index)
{
    const struct sw_case *c = sw_case_at(e, index);
    const uint8_t level = sw_case_level(c);

    vacate_duty(e, index, visit_kind(e, level));
    if (!put_if_earlier(e, index, visit_kind(e, level), new_visit(e, c, level)))
        return false;
    suspend_blocked_step(e, index);
    return true;
}

static void drop_visits(struct sw_engine *e, uint32_t index)
{
    sw_case_edit(e, index)->denied_by = SW_NONE;
    for (enum sw_duty_kind kind = DUTY_YELLOW; kind < DUTY_KINDS; kind++)
        put(e, index, kind, no_duty);
}

void sw_visits_end(struct sw_engine *e, uint32_t index)
{
    drop_visits(e, index);
    if (sw_case_at(e, index)->duty[DUTY_STEP].allowed == 0)
        sw_step_begin(e, index);
    sw_clock_update(e, index);
}

/* Starts the time of the held visit `kind`, at the case's level if that is higher, unless another
 * visit at that level is due first. */
static void release_visit(struct sw_engine *e, uint32_t index, enum sw_duty_kind kind)
{
    const struct sw_case *c = sw_case_at(e, index);
    const struct sw_duty old = c->duty[kind];
    const uint8_t level = old.level > c->level ? old.level : sw_case_level(c);
    const enum sw_duty_kind to = visit_kind(e, level) > kind ? visit_kind(e, level) : kind;
    struct sw_duty d = new_visit(e, c, level);

    d.raised = old.raised;
    d.is_announced = old.is_announced;
    put(e, index, kind, no_duty);
    if (is_earlier(e, c, to, &d))
        put(e, index, to, d);
}

/* ---- steps -------------------------------------------------------------------------------- */

/* Returns the step of the case's state, beginning now. No step of an entry into monitoring is due
 * after the last day of the whole procedure, except its public notice. */
static struct sw_duty new_step(struct sw_engine *e, const struct sw_case *c)
{
    static const struct sw_term unlimited;
    const struct sw_workflow_state *st = &e->rules->workflow->state[c->state];
    /* While the case waits for a second person to confirm or decide a visit's result, it keeps the
     * time limit of its highest level, even if the level has fallen since. */
    const bool replaces_visit = st->waits && c->peak_level > c->level;
    const uint8_t level = replaces_visit ? c->peak_level : sw_case_level(c);
    const struct sw_term *term = &st->time[replaces_visit ? level : c->level];
    const sw_time recheck = sw_workflow_recheck(e->rules, c->cleared, c->checks);
    const sw_time entry_end =
        c->entry_due == SW_DAY_NEVER ? 0 : sw_day_end(e->rules->schema->zone, c->entry_due);

    if (sw_case_is_on_notice(e, c))
        return duty_until(e, level, sw_public_notice_end(e, c));
    if (st->clock == CLOCK_CHECKS && recheck != 0)
        return duty_until(e, level, recheck);
    if (st->clock != CLOCK_COUNTED || is_step_blocked(e, c))
        return st->waits ? no_duty : duty_within(e, level, &unlimited);
    if (e->now < entry_end && entry_end < term_end(e, term, e->now))
        return duty_until(e, level, entry_end);
    return duty_within(e, level, term);
}

void sw_step_begin(struct sw_engine *e, uint32_t index)
{
    sw_duties_resume(e, index);
    put(e, index, DUTY_STEP, new_step(e, sw_case_at(e, index)));
    sw_clock_update(e, index);
}

void sw_step_limit(struct sw_engine *e, uint32_t index, sw_time end)
{
    const struct sw_case *c = sw_case_at(e, index);
    struct sw_duty step = duty_until(e, sw_case_level(c), end);

    /* Reminders come at shares of the allowed time, so give that a real beginning. */
    step.since = c->need_at != 0 && c->need_at < end ? c->need_at : c->opened;
    step.allowed = end > step.since ? end - step.since : 1;
    put_if_earlier(e, index, DUTY_STEP, step);
}

void sw_duties_follow_move(struct sw_engine *e, uint32_t index, bool was_waiting)
{
    const struct sw_case *c = sw_case_at(e, index);
    const struct sw_workflow_state *st = &e->rules->workflow->state[c->state];
    const bool asks_for_visit = st->waits && st->clock != CLOCK_COUNTED;

    if (was_waiting && st->waits && st->clock == CLOCK_KEEP)
        return;
    /* Only a finding takes a case out of the states that wait for its visit. */
    if ((was_waiting && !asks_for_visit) || st->cleared)
        drop_visits(e, index);
    sw_step_begin(e, index);
    if (asks_for_visit)
        sw_visit_add(e, index);
}

void sw_duties_reset(struct sw_engine *e, uint32_t index)
{
    drop_visits(e, index);
    sw_duties_follow_move(e, index, false);
}

void sw_step_continue(struct sw_engine *e, uint32_t index, const struct sw_case *before)
{
    struct sw_case *c = sw_case_edit(e, index);
    const struct sw_duty *old = &before->duty[DUTY_STEP];
    const struct sw_duty step = running(e, before, *old);

    if (c->closed != SW_DAY_NEVER || c->clock.paused != 0 || sw_duty_due(e, old) == SW_TIME_NEVER ||
        sw_duty_due(e, &c->duty[DUTY_STEP]) < sw_duty_due(e, &step))
        return;
    put(e, index, DUTY_STEP, step);
    c->clock.late = before->clock.late && sw_case_due(e, c) <= e->now;
    c->clock.escalated_to = before->clock.escalated_to;
    sw_clock_update(e, index);
}

bool sw_step_is_for_help(const struct sw_engine *e, const struct sw_case *c)
{
    const struct sw_workflow *l = e->rules->workflow;
    const uint8_t helped = l->move[c->state][ON_MEASURE].next;

    if (sw_case_waits(e, c))
        return c->verdict == VERDICT_TRUE &&
               (l->state[c->state].clock != CLOCK_COUNTED || c->state == l->confirming);
    return helped != WORKFLOW_REFUSED && helped != c->state && !sw_case_is_helping(e, c);
}

bool sw_step_keep_deadline(struct sw_engine *e, uint32_t index, const struct sw_case *before)
{
    const struct sw_case *c = sw_case_at(e, index);
    bool is_shorter = false;

    for (enum sw_duty_kind kind = 0; kind < DUTY_KINDS; kind++) {
        if (kind == DUTY_STEP || c->duty[kind].raised == 0)
            is_shorter |=
                put_if_earlier(e, index, DUTY_STEP, running(e, before, before->duty[kind]));
    }
    if (is_shorter && before->clock.late && c->due <= e->now) {
        sw_case_edit(e, index)->clock.late = true;
        sw_clock_update(e, index);
    }
    return is_shorter;
}

bool sw_duties_join(struct sw_engine *e, uint32_t index, const struct sw_case *from)
{
    const struct sw_case *c = sw_case_at(e, index);
    const struct sw_workflow_state *theirs = &e->rules->workflow->state[from->state];
    const struct sw_duty step = running(e, from, from->duty[DUTY_STEP]);
    bool has_changed = false;

    if (theirs->votes || theirs->cleared)
        return false;
    raise_peak_level(e, index, from->peak_level);
    for (enum sw_duty_kind kind = DUTY_YELLOW; kind < DUTY_KINDS; kind++)
        has_changed |= put_if_earlier(e, index, kind, running(e, from, from->duty[kind]));
    /* A second opinion or a ruling is still owed as a visit. The steps of an entry or exit end with
     * their case. */
    if (theirs->waits)
        has_changed |= put_if_earlier(e, index, visit_kind(e, step.level), step);
    else if (theirs->procedure == PROCEDURE_NONE &&
             !sw_duty_passes_by_itself(e, c, &c->duty[DUTY_STEP]))
        has_changed |= put_if_earlier(e, index, DUTY_STEP, step);
    suspend_blocked_step(e, index);
    return has_changed;
}

/* ---- holding and pausing ------------------------------------------------------------------ */

void sw_duties_hold(struct sw_engine *e, uint32_t index, sw_time since)
{
    const struct sw_case *c = sw_case_at(e, index);
    const bool spares_step = sw_case_is_on_notice(e, c) || sw_visit_owed_since(c) != 0;

    for (enum sw_duty_kind kind = spares_step ? DUTY_YELLOW : DUTY_STEP; kind < DUTY_KINDS;
         kind++) {
        const struct sw_duty *d = &c->duty[kind];

        if (d->raised < since || d->is_announced || d->since == 0 || d->allowed == 0)
            continue;
        sw_duty_edit(e, index, kind)->since = 0;
        sw_clock_update(e, index);
    }
}

void sw_visits_note_announced(struct sw_engine *e, uint32_t index)
{
    const struct sw_case *c = sw_case_at(e, index);

    for (enum sw_duty_kind kind = DUTY_YELLOW; kind < DUTY_KINDS; kind++) {
        if (c->duty[kind].raised != 0 && !c->duty[kind].is_announced)
            sw_duty_edit(e, index, kind)->is_announced = true;
    }
}

void sw_duties_release(struct sw_engine *e, uint32_t index)
{
    const struct sw_case *c = sw_case_at(e, index);

    for (enum sw_duty_kind kind = 0; kind < DUTY_KINDS && c->closed == SW_DAY_NEVER; kind++) {
        if (!is_held(&c->duty[kind]))
            continue;
        if (kind == DUTY_STEP)
            put(e, index, kind, new_step(e, c));
        else
            release_visit(e, index, kind);
        sw_clock_update(e, index);
    }
}

bool sw_duties_are_held(const struct sw_case *c)
{
    for (enum sw_duty_kind kind = 0; kind < DUTY_KINDS; kind++) {
        if (is_held(&c->duty[kind]))
            return c->due == 0 && c->closed == SW_DAY_NEVER;
    }
    return false;
}

bool sw_duties_resume(struct sw_engine *e, uint32_t index)
{
    struct sw_case *c = sw_case_edit(e, index);

    if (c->clock.paused == 0)
        return false;
    for (enum sw_duty_kind kind = 0; kind < DUTY_KINDS; kind++) {
        if (!is_held(&c->duty[kind]))
            put(e, index, kind, running(e, c, c->duty[kind]));
    }
    c->clock.paused = c->clock.until = 0;
    sw_clock_update(e, index);
    return true;
}
