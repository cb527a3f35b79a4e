/* survey.c - starts survey rounds, freezes the earlier situation, and reads their findings.
 *
 * All of it is in the histories. A round is an event of its area. On its first day the engine adds
 * a `survey.frozen` event to each household there, so that no later or backdated record can turn a
 * miss into a warning. An ordinary visit then says whether the family is in need. */
#include "core/engine/cases/monitoring/survey.h"
#include "base/i18n.h"
#include "core/engine/cases/cases_internal.h"
#include "core/engine/cases/visits.h"
#include "core/engine/evaluate/own_events.h"
#include "core/engine/state/income.h"
#include "core/engine/state/records.h"
#include "core/rules/workflow.h"
#include <stdlib.h>

enum {
    ROUND_DAYS_MAX = 90,
    WARNING_DAYS = 90, /* a closed case still counts as a warning for so long */
    OVERSAMPLING = 3   /* households that are warned or at risk are drawn so much more often */
};

static const char *const stratum_names[STRATA] = {"warned", "at_risk", "other"};
static const char *const flag_names[FROZEN_FLAGS] = {
    "drawn", "visited", "listed", "registered", "income_known", "elderly", "disabled"};

static bool is_true(const struct sw_records *r, const char *name)
{
    return sw_value_is_true(sw_record_value(r->stream, r->value, name, SW_KBOOL));
}

/* ---- rounds ------------------------------------------------------------------------------- */

/* Checks whether a `survey.round` event ends or cancels a round, instead of starting one. */
static bool is_ending(const struct sw_stream *st, const struct sw_value *value)
{
    return sw_value_is_true(sw_record_value(st, value, "ends", SW_KBOOL)) ||
           sw_value_is_true(sw_record_value(st, value, "cancels", SW_KBOOL));
}

static struct sw_round round_of(const struct sw_engine *e, uint32_t area, uint32_t stamp,
                                const struct sw_value *value)
{
    const struct sw_stream *st = &e->rules->schema->streams[e->rules->survey_round];
    const sw_day day = sw_stamp_day(stamp);
    const sw_time moment = stamp - sw_stamp(day, 0);
    struct sw_records r = sw_records_of(e, AREA_BIT | area, st->id, day);
    struct sw_round round = {
        .area = area,
        .day = day,
        .until = (sw_day)sw_record_value(st, value, "until", SW_KDATE).i,
        .began = sw_local_midnight(e, day) + (moment + 1) * 2 * SW_SECOND,
        .percent = sw_record_value(st, value, "percent", SW_KINT).i,
    };

    while (sw_records_next(&r) && r.day <= round.until) {
        if (is_ending(st, r.value))
            round.until = r.day;
        round.is_cancelled |= is_true(&r, "cancels");
    }
    return round;
}

static bool find_started_on(const struct sw_engine *e, uint32_t area, sw_day day,
                            struct sw_round *found)
{
    struct sw_records r;

    if (sw_first_record_day(e, AREA_BIT | area, e->rules->survey_round, day) != day)
        return false;
    r = sw_records_of(e, AREA_BIT | area, e->rules->survey_round, day);
    while (sw_records_next(&r) && r.day == day) {
        if (!is_ending(r.stream, r.value)) {
            *found = round_of(e, area, r.marks.at, r.value);
            return true;
        }
    }
    return false;
}

bool sw_round_find_running(const struct sw_engine *e, uint32_t area, struct sw_round *found)
{
    for (sw_day day = e->today; day >= e->today - ROUND_DAYS_MAX; day--) {
        if (find_started_on(e, area, day, found))
            return sw_round_runs(e, found);
    }
    return false;
}

struct sw_rounds sw_rounds_read(const struct sw_engine *e)
{
    struct sw_rounds rounds = {0};

    for (uint32_t area = 0; area < sw_area_count(e); area++) {
        struct sw_records r = sw_records_of(e, AREA_BIT | area, e->rules->survey_round, 0);

        while (sw_records_next(&r)) {
            if (!is_ending(r.stream, r.value))
                *SW_ADD(rounds.all) = round_of(e, area, r.marks.at, r.value);
        }
    }
    return rounds;
}

struct sw_str sw_round_id(struct sw_engine *e, const struct sw_round *round)
{
    char day[SW_DATE_SIZE];

    return sw_arena_printf(&e->arena, "%.*s-%s",
                           SW_STR_ARG(sw_area_code(&e->registry, round->area)),
                           sw_date_format(round->day, day));
}

/* Returns the area that a round's id names, or SW_NONE, and sets *day to its date. */
static uint32_t parse_id(const struct sw_engine *e, struct sw_str id, sw_day *day)
{
    const size_t date = strlen("2026-05-06");

    if (id.n <= date + 1 || !sw_date_parse(sw_str_sub(id, id.n - date, id.n), day))
        return SW_NONE;
    return sw_registry_area(&e->registry, sw_str_sub(id, 0, id.n - date - 1));
}

bool sw_round_find(const struct sw_engine *e, struct sw_str id, struct sw_round *found)
{
    sw_day day = 0;
    const uint32_t area = parse_id(e, id, &day);

    return area != SW_NONE && find_started_on(e, area, day, found);
}

static bool is_round_event(const struct sw_engine *e, const struct sw_event *ev)
{
    return ev->is_area && ev->has_data && ev->stream->id == e->rules->survey_round &&
           !e->ctx.replaying;
}

static void refuse_overlap(struct sw_engine *e, uint32_t area)
{
    struct sw_rounds rounds = sw_rounds_read(e);
    char until[SW_DATE_SIZE];

    for (uint32_t i = 0; i < rounds.all.n; i++) {
        const struct sw_round *other = &rounds.all.at[i];

        /* An area cannot start a round on the day of a cancellation, because its records are
         * assigned to rounds by their day alone. */
        if (other->is_cancelled && other->until >= e->today && other->area == area)
            (void)sw_refuse(
                e, SW_REFUSED_CONFLICT,
                _("this area's round was cancelled today; start the next one tomorrow"));
        else if (sw_round_runs(e, other) && (sw_area_within(&e->registry, area, other->area) ||
                                             sw_area_within(&e->registry, other->area, area)))
            (void)sw_refuse(e, SW_REFUSED_CONFLICT,
                            _("a round runs in %.*s until %s; start the next one after that"),
                            SW_STR_ARG(sw_area_name(&e->registry, other->area)),
                            sw_date_format(other->until, until));
    }
    free(rounds.all.at);
}

/* Checks whether the event would take back a round, or what a round has frozen. */
static bool reverses_survey(const struct sw_engine *e, const struct sw_event *ev)
{
    const uint32_t stream = ev->is_area ? e->rules->survey_round : e->rules->survey_frozen;
    const uint32_t subject = sw_event_subject(ev);

    return ev->reverses != 0 && stream != 0 && !e->ctx.replaying &&
           sw_history_stream_of(sw_history_of(e, subject), ev->reverses) == stream;
}

void sw_survey_check(struct sw_engine *e, const struct sw_event *ev)
{
    struct sw_round round;

    if (e->ctx.why == SW_ACCEPTED && reverses_survey(e, ev))
        (void)sw_refuse(e, SW_REFUSED_CONFLICT,
                        _("a round cannot be taken back; start another when it has ended"));
    if (e->ctx.why != SW_ACCEPTED || !is_round_event(e, ev) ||
        sw_history_has(&e->registry.area[ev->subject].history, ev->key))
        return;
    round = round_of(e, ev->subject, sw_stamp(ev->day, ev->moment), ev->value);
    if (e->ctx.setup || e->ctx.backfill)
        (void)sw_refuse(e, SW_REFUSED_CONFLICT, _("a round can start only after go-live"));
    else if (round.day != e->today || round.until < e->today ||
             round.until > e->today + ROUND_DAYS_MAX)
        (void)sw_refuse(e, SW_REFUSED_BAD_DATE,
                        _("a round must start today, and end within the next %d days"),
                        ROUND_DAYS_MAX);
    else if (!is_ending(ev->stream, ev->value))
        refuse_overlap(e, round.area);
    else if (!sw_round_find_running(e, ev->subject, &round))
        (void)sw_refuse(e, SW_REFUSED_CONFLICT,
                        _("no round is running that was started for this area"));
}

void sw_survey_follow(struct sw_engine *e, const struct sw_event *ev)
{
    if (!is_round_event(e, ev) || is_ending(ev->stream, ev->value))
        return;
    for (uint32_t h = sw_area_next(&e->registry, ev->subject, SW_NONE); h != SW_NONE;
         h = sw_area_next(&e->registry, ev->subject, h))
        sw_set_due(e, h, e->today);
}

/* ---- households --------------------------------------------------------------------------- */

/* Reads the first visit of the round, from the moment `frozen` on, that has rated the need. Need
 * that a visit of the survey found stands, even if a backdated or merged visit precedes it. */
static void read_visit(const struct sw_engine *e, const struct sw_round *round, uint32_t frozen,
                       struct sw_surveyed *one)
{
    struct sw_records r = sw_records_of(e, one->household, e->rules->visit, round->day);

    while (sw_records_next(&r) && r.day <= round->until && r.day <= e->today) {
        const struct sw_visit_record v = sw_visit_record_of(e, r.value);

        if (r.marks.at >= frozen && v.is_rated &&
            (one->seen_on == 0 || (v.is_needy && sw_str_is(v.route, "survey")))) {
            one->seen_on = r.day;
            one->is_needy = v.is_needy;
        }
    }
}

static void read_attempts(const struct sw_engine *e, const struct sw_round *round, uint32_t frozen,
                          struct sw_surveyed *one)
{
    const struct sw_stream *st = sw_schema_stream(e->rules->schema, SW_STR(SW_VISIT_UNREACHED));
    struct sw_records r = sw_records_of(e, one->household, st == NULL ? 0 : st->id, round->day);

    while (sw_records_next(&r) && r.day <= round->until && r.day <= e->today) {
        if (r.marks.at >= frozen)
            one->unreached_on = r.day;
    }
}

static enum sw_survey_stratum stratum_named(struct sw_str name)
{
    int i = 0;

    while (i < STRATA && !sw_str_is(name, stratum_names[i]))
        i++;
    return (enum sw_survey_stratum)i;
}

bool sw_surveyed_read(const struct sw_engine *e, const struct sw_round *round, uint32_t household,
                      struct sw_surveyed *one)
{
    const struct sw_household *h = &e->registry.household[household];
    uint32_t frozen = 0;
    int best = -1;
    struct sw_records r;
    sw_day day;

    *one = (struct sw_surveyed){.household = household, .stratum = STRATA};
    if (h->merged_into != SW_NONE)
        return false;
    r = sw_records_of(e, household, e->rules->survey_frozen, round->day);
    /* After a merge there are several events. So that it cannot hide a miss, a drawn part counts
     * before the others, and then the part in the last stratum. */
    while (sw_records_next(&r) && r.day == round->day) {
        const enum sw_survey_stratum stratum =
            stratum_named(sw_record_text(r.stream, r.value, "stratum"));
        const int rank = (is_true(&r, flag_names[FROZEN_DRAWN]) ? STRATA : 0) + (int)stratum;

        if (stratum == STRATA || rank <= best ||
            parse_id(e, sw_record_text(r.stream, r.value, "round"), &day) != round->area)
            continue;
        best = rank;
        frozen = r.marks.at;
        one->stratum = stratum;
        for (size_t i = 0; i < FROZEN_FLAGS; i++)
            one->was[i] = is_true(&r, flag_names[i]);
    }
    if (one->was[FROZEN_DRAWN])
        read_visit(e, round, frozen, one);
    if (one->was[FROZEN_DRAWN] && one->seen_on == 0)
        read_attempts(e, round, frozen, one);
    return frozen != 0;
}

bool sw_survey_awaits(const struct sw_engine *e, uint32_t household)
{
    const struct sw_household *h = &e->registry.household[household];
    struct sw_round round;
    struct sw_surveyed one;
    struct sw_records r =
        sw_records_of(e, household, e->rules->survey_frozen, e->today - ROUND_DAYS_MAX);

    while (sw_household_is_current(h) && sw_records_next(&r)) {
        if (sw_round_find(e, sw_record_text(r.stream, r.value, "round"), &round) &&
            sw_round_runs(e, &round) && sw_surveyed_read(e, &round, household, &one) &&
            one.was[FROZEN_DRAWN] && one.seen_on == 0)
            return true;
    }
    return false;
}

/* ---- freezing ----------------------------------------------------------------------------- */

static void note_situation(struct sw_engine *e, struct sw_surveyed *one)
{
    struct sw_frame f;
    const struct sw_income income = sw_income_left(e, one->household, &f);
    bool *was = one->was;

    was[FROZEN_LISTED] = income.is_near;
    was[FROZEN_INCOME_KNOWN] = income.is_known;
    was[FROZEN_REGISTERED] =
        sw_figure(e, FIGURE_FORMER, &f) > 0 || sw_is_monitored(e, one->household);
    was[FROZEN_ELDERLY] = sw_figure(e, FIGURE_ELDERLY, &f) > 0;
    was[FROZEN_DISABLED] = sw_figure(e, FIGURE_DISABLED, &f) > 0;
    one->stratum =
        was[FROZEN_LISTED] || was[FROZEN_REGISTERED] || was[FROZEN_ELDERLY] || was[FROZEN_DISABLED]
            ? STRATUM_AT_RISK
            : STRATUM_OTHER;
}

static void note_warnings(const struct sw_engine *e, const struct sw_round *round,
                          struct sw_surveyed *one)
{
    if (sw_is_monitored(e, one->household)) {
        one->stratum = STRATUM_WARNED;
        one->was[FROZEN_VISITED] = true; /* entry into monitoring includes a visit */
    }
    for (uint32_t i = sw_subject_of(e, one->household)->newest_case; i != SW_NONE;
         i = sw_case_at(e, i)->earlier) {
        const struct sw_case *c = sw_case_at(e, i);

        if (c->opened >= round->began || sw_case_warned_nobody(e, c) ||
            (c->closed != SW_DAY_NEVER && c->closed < round->day - WARNING_DAYS))
            continue;
        one->stratum = STRATUM_WARNED;
        one->was[FROZEN_VISITED] |= c->verdict != VERDICT_NONE || c->kind != CASE_ALERT;
    }
}

static void freeze(struct sw_engine *e, const struct sw_round *round, uint32_t household)
{
    const struct sw_str id = sw_round_id(e, round);
    /* The hash has the county's secret key, so the sample cannot be foreseen or chosen. */
    const uint64_t lot = sw_event_key(&e->registry, id, sw_household_id(e, household));
    struct sw_surveyed one = {.household = household};
    struct sw_buf fields = {0};
    struct sw_jw w = {.out = &fields};

    note_situation(e, &one);
    note_warnings(e, round, &one);
    one.was[FROZEN_DRAWN] =
        (int64_t)(lot % 100) < round->percent * (one.stratum == STRATUM_OTHER ? 1 : OVERSAMPLING);
    sw_jw_object(&w);
    sw_jw_member(&w, "round", id);
    sw_jw_member(&w, "stratum", sw_str(stratum_names[one.stratum]));
    for (size_t i = 0; i < FROZEN_FLAGS; i++)
        sw_jw_flag(&w, flag_names[i], one.was[i]);
    sw_jw_end(&w);
    sw_record_event(e, household, &e->rules->schema->streams[e->rules->survey_frozen], id,
                    sw_buf_move(&fields, &e->arena));
}

void sw_survey_freeze(struct sw_engine *e, uint32_t subject)
{
    struct sw_round round;
    struct sw_surveyed one;

    if (e->ctx.replaying || e->ctx.is_shadow || e->rules->survey_frozen == 0 ||
        sw_is_area(subject) || !sw_household_is_current(&e->registry.household[subject]))
        return;
    for (uint32_t a = sw_place_of(e, subject); a != SW_NONE; a = e->registry.area[a].parent) {
        if (find_started_on(e, a, e->today, &round) && !sw_surveyed_read(e, &round, subject, &one))
            freeze(e, &round, subject);
    }
}
