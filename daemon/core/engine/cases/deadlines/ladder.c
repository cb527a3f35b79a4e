/* ladder.c - calls one level after another while nobody has acknowledged a red alert.
 *
 *      alert ───10───20───────40──────70──────100───►    minutes, for an emergency
 *            village township county  all     all        (`clocks` of messages.yaml)
 *
 * Each step is timed from the one before, so a step that is taken early brings the later ones
 * forward too. A repeat tries the next officer of each level. */
#include "core/engine/cases/cases_internal.h"
#include "core/engine/evaluate/reports.h"

#define MINUTE (60 * SW_SECOND)
#define HOUR   (60 * MINUTE)

enum { EMERGENCY_DAYS = 2 };

/* ---- emergencies -------------------------------------------------------------------------- */

static bool is_emergency_cause(const struct sw_engine *e, const struct sw_hit *h)
{
    return sw_is_cause(e, h) && e->rules->rule[h->rule].emergency;
}

bool sw_is_emergency(const struct sw_engine *e, uint32_t index)
{
    size_t n;
    const struct sw_hit *hits = sw_hits(e, sw_case_at(e, index)->subject, &n);

    for (size_t i = 0; i < n; i++) {
        if (is_emergency_cause(e, &hits[i]))
            return true;
    }
    return false;
}

sw_time sw_emergency_until(const struct sw_engine *e, uint32_t index)
{
    const sw_time until = sw_case_at(e, index)->ladder.emergency_until;

    return until > e->now && sw_is_emergency(e, index) ? until : 0;
}

/* Returns until when the news of an alert that is raised now counts as an emergency, or 0. Events
 * have only a date, so its two days end at midnight at the latest. It always has time to reach the
 * county. */
static sw_time end_of_new_emergency(struct sw_engine *e, const struct sw_case *c)
{
    const sw_time earliest = e->now + HOUR, latest = e->now + HOUR * 24 * EMERGENCY_DAYS;
    sw_day newest = 0;
    sw_time end;
    size_t n;
    const struct sw_hit *hits = sw_hits(e, c->subject, &n);

    for (const struct sw_hit *h = hits; h < SW_ARRAY_END(hits, n); h++) {
        if (is_emergency_cause(e, h) && (h->noted < h->since || c->ladder.raised == 0)) {
            const sw_day day = sw_last_report_day(e, c->subject, h->rule);

            newest = day > newest ? day : newest;
        }
    }
    if (newest < e->today - EMERGENCY_DAYS)
        return 0;
    end = sw_local_midnight(e, newest + EMERGENCY_DAYS + 1);
    return end < earliest ? earliest : end > latest ? latest : end;
}

/* ---- the time of the next step ------------------------------------------------------------ */

sw_time sw_ladder_minute(const struct sw_engine *e)
{
    return e->rules->wording.ladder_minute * SW_SECOND;
}

sw_time sw_ladder_leeway(const struct sw_engine *e)
{
    return sw_ladder_minute(e) / 2;
}

const struct sw_quiet_hours *sw_quiet_hours_of(const struct sw_engine *e, uint32_t area)
{
    const struct sw_quiet_hours *h = e->rules->sending.quiet;
    const uint32_t county = sw_area_county(&e->registry, area);

    while (h->area.p != NULL && !sw_area_is_called(&e->registry, county, h->area))
        h++;
    return h;
}

/* Returns the first instant outside the quiet hours `h` at which `wait` has passed since `from`,
 * not counting those hours. */
static sw_time add_daytime(const struct sw_engine *e, const struct sw_quiet_hours *h, sw_time from,
                           sw_time wait)
{
    if (h->from == h->until)
        return from + wait;
    for (sw_day day = sw_local_day(e, from) - 1;; day++) {
        const sw_time morning = sw_local_midnight(e, day) + h->until * MINUTE;
        const sw_time night = sw_local_midnight(e, day + (h->from < h->until)) + h->from * MINUTE;
        const sw_time start = from > morning ? from : morning;

        if (start + wait < night)
            return start + wait;
        if (start < night)
            wait -= night - start;
    }
}

/* A step of a ladder, or a repeat of all its steps. */
struct turn {
    const struct sw_ladder_step *first, *end; /* its rows; none if the ladder has ended */
    int32_t minutes;
    int32_t repeat; /* 0 for a step itself, and from 1 for the repeats */
    sw_time due;
};

/* Returns the first turn of `ladder` that lies more than `minutes` after the alert. */
static struct turn turn_after(const struct sw_ladder_step *ladder, int32_t minutes)
{
    struct turn t = {.first = ladder};

    while (t.first->minutes > 0 && t.first->minutes <= minutes)
        t.first++;
    t.minutes = t.first->minutes;
    for (t.end = t.first; t.end->minutes > 0 && t.end->minutes == t.minutes;)
        t.end++;
    if (t.minutes == 0 && t.end > ladder && t.end[-1].every > 0) {
        t.first = ladder;
        t.repeat = (minutes - t.end[-1].minutes) / t.end[-1].every + 1;
        t.minutes = t.end[-1].minutes + t.repeat * t.end[-1].every;
    }
    return t;
}

static const struct sw_ladder_step *ladder_of(const struct sw_engine *e, uint32_t index)
{
    return e->rules->wording
        .ladder[sw_emergency_until(e, index) != 0 ? LADDER_EMERGENCY : LADDER_RED];
}

static struct turn next_turn_of(const struct sw_engine *e, const struct sw_case *c,
                                enum sw_ladder_kind kind)
{
    const struct sw_ladder *l = &c->ladder;
    struct turn t = turn_after(e->rules->wording.ladder[kind], l->minutes);
    const bool is_hurried = l->failed != 0 && t.repeat == 0;
    const sw_time from = is_hurried ? l->failed : l->stepped;
    const sw_time wait = is_hurried ? 0 : (t.minutes - l->minutes) * sw_ladder_minute(e);

    if (t.first == t.end)
        return t;
    t.due = from + wait;
    if (kind == LADDER_RED) {
        const struct sw_quiet_hours *h = sw_quiet_hours_of(e, sw_place_of(e, c->subject));

        t.due = add_daytime(e, h, from, wait);
        t.due = t.due < e->now ? add_daytime(e, h, e->now, 0) : t.due;
    }
    t.due = t.due < e->now ? e->now : t.due;
    return t;
}

/* Returns the case's next turn, whose `due` is 0 if there is none. */
static struct turn next_turn(const struct sw_engine *e, uint32_t index)
{
    const struct sw_case *c = sw_case_at(e, index);

    if (!sw_is_unacknowledged(e, index))
        return (struct turn){.due = 0};
    if (sw_emergency_until(e, index) != 0) {
        const struct turn t = next_turn_of(e, c, LADDER_EMERGENCY);

        if (t.due < c->ladder.emergency_until)
            return t;
    }
    return next_turn_of(e, c, LADDER_RED);
}

/* Returns when the acknowledgement of an evacuation lapses, or 0. Knowing moves nobody, so it lasts
 * only until the deadline. After that it holds if an officer gave it, and all levels were called.
 */
static sw_time lapse_of(const struct sw_engine *e, uint32_t index)
{
    const struct sw_case *c = sw_case_at(e, index);
    struct sw_people village;
    struct turn t;
    sw_time due;

    if (c->ladder.acknowledged == 0 || !sw_must_evacuate(e, index))
        return 0;
    due = sw_evacuation_due(e, c);
    t = next_turn_of(e, c, LADDER_EMERGENCY);
    if (due == SW_TIME_NEVER || e->rules->wording.ladder[LADDER_EMERGENCY]->minutes == 0)
        return 0;
    if (c->ladder.acknowledged < due)
        return due > e->now ? due : e->now;
    village = sw_people_in_charge(e, c);
    if (t.repeat > 0 && !sw_people_have(e, &village, c->ladder.acknowledged_by))
        return 0;
    return t.due < c->ladder.emergency_until ? t.due : 0;
}

void sw_ladder_update(struct sw_engine *e, uint32_t index)
{
    const sw_time lapse = lapse_of(e, index);
    const sw_time due = lapse != 0 ? lapse : next_turn(e, index).due;

    if (due == sw_case_at(e, index)->ladder.due)
        return;
    sw_case_edit(e, index)->ladder.due = due;
    sw_timer_set(e, sw_ladder_wanted(e, index), SW_TIMER_LADDER, index);
}

sw_time sw_ladder_wanted(const struct sw_engine *e, uint32_t index)
{
    const sw_time due = sw_case_at(e, index)->ladder.due;

    return due == 0 ? SW_TIME_NEVER : due;
}

/* ---- the people --------------------------------------------------------------------------- */

/* Returns all whom a step may call. The county takes the place of a township without officers. */
static struct sw_people candidates(const struct sw_engine *e, const struct sw_case *c,
                                   enum sw_called call, sw_time at)
{
    struct sw_people p = {.n = 0};

    if (call == CALL_VILLAGE)
        return sw_people_in_charge(e, c);
    if (call == CALL_TOWNSHIP)
        p = sw_officers_to_try(e, c->subject, OF_TOWNSHIP, at);
    return p.n > 0 ? p : sw_officers_to_try(e, c->subject, OF_COUNTY, at);
}

static struct sw_people people_of(const struct sw_engine *e, const struct sw_case *c,
                                  const struct turn *t)
{
    struct sw_people called = {.n = 0};

    for (const struct sw_ladder_step *s = t->first; s != t->end; s++) {
        const struct sw_people p = candidates(e, c, s->call, t->due);

        for (size_t i = 0; i < p.n; i++) {
            if (s->call == CALL_VILLAGE || i == (size_t)t->repeat % p.n)
                sw_people_add(e, &called, p.at[i]);
        }
    }
    return called;
}

struct sw_people sw_ladder_next(const struct sw_engine *e, uint32_t index)
{
    const struct turn t = next_turn(e, index);

    return people_of(e, sw_case_at(e, index), &t);
}

bool sw_is_on_ladder(const struct sw_engine *e, uint32_t index, uint32_t cadre)
{
    const struct sw_case *c = sw_case_at(e, index);
    struct sw_people p = sw_people_in_charge(e, c);

    for (const struct sw_ladder_step *s = ladder_of(e, index);
         s->minutes > 0 && !sw_people_have(e, &p, cadre); s++)
        p = candidates(e, c, s->call, e->now);
    return sw_people_have(e, &p, cadre);
}

/* ---- climbing ----------------------------------------------------------------------------- */

bool sw_is_unacknowledged(const struct sw_engine *e, uint32_t index)
{
    const struct sw_case *c = sw_case_at(e, index);

    return c->ladder.raised != 0 && c->ladder.acknowledged == 0 && c->closed == SW_DAY_NEVER &&
           sw_case_is_unanswered_red(e, c);
}

static bool is_climbing(const struct sw_ladder *l)
{
    return l->due != 0 && l->acknowledged == 0;
}

void sw_ladder_begin(struct sw_engine *e, uint32_t index)
{
    const struct sw_case *c = sw_case_at(e, index);
    sw_time until;

    if (e->ctx.backfill || !sw_level_is_urgent(e, c->level))
        return;
    until = end_of_new_emergency(e, c);
    /* Further news does not put off the steps that are ahead. */
    if (!is_climbing(&c->ladder) || (until != 0 && c->ladder.emergency_until <= e->now))
        sw_case_edit(e, index)->ladder = (struct sw_ladder){.raised = e->now,
                                                            .stepped = e->now,
                                                            .acknowledged_by = SW_NONE,
                                                            .unreached_by = SW_NONE};
    if (until > c->ladder.emergency_until)
        sw_case_edit(e, index)->ladder.emergency_until = until;
    sw_ladder_update(e, index);
}

void sw_ladder_join(struct sw_engine *e, uint32_t index, const struct sw_case *from)
{
    const struct sw_ladder *own = &sw_case_at(e, index)->ladder;

    if (is_climbing(&from->ladder) ? !is_climbing(own) || from->ladder.due < own->due
                                   : from->ladder.due != 0 && own->due == 0) {
        const sw_time due = own->due;

        sw_case_edit(e, index)->ladder = from->ladder;
        sw_case_edit(e, index)->ladder.due = due;
        sw_ladder_update(e, index);
    }
}

static void take_turn(struct sw_engine *e, uint32_t index, const struct turn *t)
{
    const struct sw_people p = people_of(e, sw_case_at(e, index), t);
    struct sw_ladder *l = &sw_case_edit(e, index)->ladder;
    struct sw_buf names = {0};

    for (size_t i = 0; i < p.n; i++) {
        sw_case_request_notice(e, index, NOTICE_UNACKNOWLEDGED, NOTIFY_CADRE, p.at[i]);
        sw_buf_printf(&names, "%s%.*s", i > 0 ? "、" : "联系",
                      SW_STR_ARG(sw_registry_text(&e->registry, e->registry.cadre[p.at[i]].name)));
    }
    sw_step(e, index, STEP_UNACKNOWLEDGED, "%s，%s",
            l->failed != 0 && t->repeat == 0 ? "消息没有送到"
            : sw_must_evacuate(e, index)     ? "还没有转移"
                                             : "还没有人确认",
            p.n > 0 ? names.p : "这一级没有人可联系");
    sw_buf_free(&names);
    l->minutes = t->minutes;
    /* Nobody could be called while the daemon was down, so the repeats count from its return. */
    l->stepped = e->ctx.outage && t->end->minutes == 0 ? e->ctx.received : e->now;
    l->failed = p.n == 0 ? e->now : 0;
    sw_case_changed(e, index);
}

static void forget_acknowledgement(struct sw_ladder *l)
{
    l->acknowledged = 0;
    l->acknowledged_by = SW_NONE;
}

/* Makes an emergency's first step above the village due now, with time to reach the county. */
static void skip_to_officers(struct sw_engine *e, struct sw_ladder *l)
{
    const struct sw_ladder_step *s = e->rules->wording.ladder[LADDER_EMERGENCY];

    while (s->minutes > 0 && s->call == CALL_VILLAGE)
        s++;
    if (s->minutes == 0)
        return;
    l->minutes = s->minutes - 1;
    l->stepped = e->now - sw_ladder_minute(e);
    l->failed = 0;
    if (l->emergency_until < e->now + HOUR)
        l->emergency_until = e->now + HOUR;
}

void sw_ladder_fire(struct sw_engine *e, uint32_t index)
{
    const sw_time lapse = lapse_of(e, index);
    struct turn t;

    if (lapse != 0 && lapse <= e->now) {
        struct sw_case *c = sw_case_edit(e, index);

        if (c->ladder.acknowledged < sw_evacuation_due(e, c))
            skip_to_officers(e, &c->ladder);
        forget_acknowledgement(&c->ladder);
        sw_case_changed(e, index);
    }
    t = next_turn(e, index);
    if (t.due != 0 && t.due <= e->now + sw_ladder_leeway(e))
        take_turn(e, index, &t);
    sw_case_edit(e, index)->ladder.due = 0;
    sw_ladder_update(e, index);
}

void sw_ladder_follow_failure(struct sw_engine *e, uint32_t index, uint32_t cadre, sw_time since)
{
    const struct sw_case *c = sw_case_at(e, index);
    const struct sw_ladder *l = &c->ladder;
    struct turn last = turn_after(ladder_of(e, index), l->minutes - 1);
    struct sw_people p;

    if (!is_climbing(l) || l->failed != 0 || since < l->stepped)
        return;
    last.due = l->stepped;
    p = l->minutes == 0 ? sw_people_in_charge(e, c) : people_of(e, c, &last);
    if (!sw_people_have(e, &p, cadre))
        return;
    sw_case_edit(e, index)->ladder.failed = e->now;
    sw_ladder_fire(e, index);
}

/* ---- acknowledging ------------------------------------------------------------------------ */

static bool has_part(struct sw_engine *e, uint32_t index, uint32_t cadre)
{
    return cadre != SW_NONE && ((sw_case_roles(e, index, cadre) & ~SW_IS_INFORMANT) != 0 ||
                                sw_is_on_ladder(e, index, cadre));
}

static bool acknowledge(struct sw_engine *e, uint32_t index, uint32_t cadre, const char *how)
{
    struct sw_ladder *l;

    if (!sw_is_unacknowledged(e, index) || !has_part(e, index, cadre))
        return false;
    l = &sw_case_edit(e, index)->ladder;
    l->acknowledged = e->now;
    l->acknowledged_by = cadre;
    sw_ladder_update(e, index);
    if (how != NULL)
        sw_step_by(e, index, STEP_HEARD, sw_cadre_id(e, cadre), sw_str(how));
    return true;
}

bool sw_ladder_acknowledge(struct sw_engine *e, uint32_t index, uint32_t cadre, const char *how)
{
    const uint32_t seeker = sw_case_at(e, index)->ladder.unreached_by;

    if (seeker != SW_NONE && cadre != SW_NONE && sw_is_same_person(e, seeker, cadre) &&
        sw_must_evacuate(e, index))
        return false;
    return acknowledge(e, index, cadre, how);
}

/* Lets the ladder go on from its last step, because the cadre has not found the family. */
static void follow_unreached(struct sw_engine *e, uint32_t index, uint32_t cadre)
{
    struct sw_ladder *l = &sw_case_edit(e, index)->ladder;

    if (l->acknowledged != 0)
        l->stepped = e->now;
    forget_acknowledgement(l);
    l->unreached_by = cadre;
    sw_ladder_update(e, index);
}

void sw_ladder_call_for_help(struct sw_engine *e, uint32_t index, uint32_t cadre)
{
    follow_unreached(e, index, cadre);
    skip_to_officers(e, &sw_case_edit(e, index)->ladder);
    sw_ladder_update(e, index);
}

void sw_ladder_follow_answer(struct sw_engine *e, uint32_t index, uint32_t cadre, uint8_t event,
                             const char *how)
{
    if (event == ON_UNREACHED && sw_must_evacuate(e, index) && has_part(e, index, cadre))
        follow_unreached(e, index, cadre);
    else if (event == ON_HELPED || event == ON_NOT_TRUE)
        acknowledge(e, index, cadre, how);
    else
        sw_ladder_acknowledge(e, index, cadre, how);
}
