/* cases.c - the course of a case in a backtest, from its alert to its end.
 *
 * If the county had the same case, on the same day and to be decided by the same votes, the case
 * *follows* the record. Otherwise it is *estimated*: votes.c supplies the votes, each phase takes
 * the county's mean time, and a visit finds need if the record shows need at that time.
 *
 * There are no timers. A case is brought up to date just before its subject is next evaluated. */
#include "backtest_internal.h"
#include <math.h>
#include <stdlib.h>

/* The assumed days of help for a family whose need has no recorded end, and of the follow-up. */
enum { HELP_DAYS = 365, FOLLOW_UP_DAYS = 180 };

static const struct sw_case *newest_case(const struct sw_course *c)
{
    return sw_case_at(c->e, c->state->newest_case);
}

static bool has_ended(enum sw_phase phase)
{
    return phase == PHASE_CLOSED || phase == PHASE_CLEARED;
}

/* ---- families in need --------------------------------------------------------------------- */

/* Returns the family's first period of need that was confirmed within the counted days. All its
 * days are SW_DAY_NEVER if there is none. */
static struct sw_need counted_need(const struct sw_backtest *b, const struct sw_track *t)
{
    struct sw_need first = {SW_DAY_NEVER, SW_DAY_NEVER, SW_DAY_NEVER};

    if (t->monitored_since != 0)
        first =
            (struct sw_need){t->monitored_since - EVIDENCE_DAYS, t->monitored_since, SW_DAY_NEVER};
    for (uint32_t i = 0; i < t->record->needs.n; i++) {
        const struct sw_need *need = &t->record->needs.at[i];

        if (need->confirmed >= b->plan.from && need->confirmed <= first.confirmed)
            return *need;
    }
    return first;
}

sw_day sw_track_confirmed(const struct sw_backtest *b, const struct sw_track *t)
{
    return counted_need(b, t).confirmed;
}

/* Notes that the open case was alerted, or visited if `is_found`, on a day of the family's need. */
static void note_detection(const struct sw_course *c, sw_day day, bool is_found)
{
    struct sw_need need = counted_need(c->b, c->track);
    struct sw_branch *br = c->branch;

    if (!br->detection.is_found && day >= need.from &&
        (day <= need.until || sw_need_on(c->track->record, day) != NULL))
        br->detection = (struct sw_detection){br->alerted, is_found, br->is_drawn};
}

void sw_course_monitored(const struct sw_course *c)
{
    struct sw_branch *br = c->branch;
    sw_day since = c->e->today - EVIDENCE_DAYS;

    if (br->detection.is_found || sw_track_confirmed(c->b, c->track) != c->e->today)
        return;
    if (!has_ended(br->phase) && br->phase != PHASE_ASKING)
        note_detection(c, c->e->today, true);
    else if (br->visited >= since)
        br->detection = (struct sw_detection){br->visit_alerted, true, br->is_drawn};
    else if (br->alerted != SW_DAY_NEVER)
        note_detection(c, br->alerted, false);
}

/* Checks whether the record has a visit or, if `or_vote`, a vote within EVIDENCE_DAYS of `day`. */
static bool has_evidence(const struct sw_subject_record *r, sw_day day, bool or_vote)
{
    for (uint32_t i = 0; i < r->entries.n; i++) {
        const struct sw_entry *x = &r->entries.at[i];

        if (abs(x->day - day) <= EVIDENCE_DAYS &&
            (x->kind == ENTRY_VISIT ? x->value != VERDICT_NONE : or_vote && x->kind == ENTRY_VOTE))
            return true;
    }
    return sw_need_on(r, day) != NULL;
}

/* ---- phases ------------------------------------------------------------------------------- */

/* Marks the case and its causes as alerted on `day`, which may lie before today. */
static void mark_alerted(const struct sw_course *c, sw_day day)
{
    for (uint32_t i = 0; i < c->state->n_hits; i++) {
        if (sw_hit_counts(&c->state->hits[i]))
            c->state->hits[i].noted = day;
    }
    sw_case_note_alert(c->e, c->state->newest_case, newest_case(c)->level,
                       sw_local_midnight(c->e, day));
}

/* Moves the case to a phase. `ending` matters only if this closes or clears the case. */
static void enter(const struct sw_course *c, enum sw_phase phase, sw_day day,
                  enum sw_branch_ending ending)
{
    sw_day cleared = newest_case(c)->cleared;
    uint8_t before = c->branch->phase;
    bool ends = has_ended(phase) && !has_ended(before);

    /* "The record is wrong" may follow the answer that has closed the case. */
    if (phase == before && ending == ENDING_DENIED && !c->state->is_denied)
        sw_finding_deny(c->e, c->subject, sw_local_day(c->e, newest_case(c)->opened));
    if (phase == before)
        return;
    if (ends && ending == ENDING_WITHDRAWN)
        sw_case_forget_notified(c->e, c->state->newest_case);
    else if (ends)
        cleared = day;
    if (ends && ending < ENDING_BY_ENGINE)
        sw_finding_begin(c->e, c->subject, day);
    if (ends && ending == ENDING_DENIED)
        sw_finding_deny(c->e, c->subject, sw_local_day(c->e, newest_case(c)->opened));
    if (before == PHASE_CLOSED) {
        sw_finding_undo(c->e, c->subject, newest_case(c)->closed);
        cleared = SW_DAY_NEVER;
    }
    if (phase == PHASE_VISITING && (before == PHASE_ASKING || before == PHASE_BACKFILL))
        mark_alerted(c, day);
    sw_case_assume_ending(c->e, c->state->newest_case, cleared,
                          phase == PHASE_CLOSED ? day : SW_DAY_NEVER);
    c->state->has_open_case = phase != PHASE_CLOSED;
    c->branch->phase = (uint8_t)phase;
}

/* ---- estimated cases ---------------------------------------------------------------------- */

static void enter_for(const struct sw_course *c, enum sw_phase phase, sw_day day, double days)
{
    enter(c, phase, day, ENDING_ANSWERED);
    c->branch->phase_until = day + (sw_day)lround(days);
}

static void call_for_visit(const struct sw_course *c, sw_day day)
{
    enter_for(c, PHASE_VISITING, day, fmax(1, sw_mean_or(c->b->outcomes->visit_days, 3)));
}

static void count_new_visits(const struct sw_course *c, sw_day day, double n)
{
    sw_course_count(c, SW_TALLY_VISITS, day, n);
    sw_course_count(c, SW_TALLY_NEW_VISITS, day, n);
    if (c->branch->is_drawn)
        sw_course_count(c, SW_TALLY_POLLED_VISITS, day, n);
}

/* Starts to estimate the open case, with its informants' votes if `asks` is set. */
static void estimate(const struct sw_course *c, sw_day day, bool asks)
{
    bool is_unknown = !has_evidence(c->track->record, day, true);

    c->branch->followed = 0;
    c->branch->has_diverged = true;
    sw_course_count(c, SW_TALLY_UNKNOWN, day, is_unknown);
    if (asks)
        enter_for(c, PHASE_ASKING, day, fmax(1, sw_mean_or(c->b->outcomes->asking_days, 2)));
    else
        call_for_visit(c, day);
    if (!asks && sw_open_question(c->e, c->subject) == SW_NONE)
        return;
    c->branch->will_visit = sw_course_poll(c, day);
    sw_course_count(c, SW_TALLY_POLLS, day, c->branch->is_drawn);
    if (sw_is_area(c->subject) && is_unknown)
        count_new_visits(c, day, sw_mean_or(c->b->outcomes->named, 1));
}

static void estimate_visit(const struct sw_course *c, sw_day day)
{
    const struct sw_need *need = sw_need_on(c->track->record, day);
    bool is_monitored = c->track->monitored_since != 0 && c->track->is_monitored;
    bool is_highest = newest_case(c)->level == c->e->rules->n_levels;

    count_new_visits(c, day, sw_mean_or(c->b->outcomes->visits[is_highest], 1));
    if (need != NULL || is_monitored) {
        sw_case_set_finding(c->e, c->state->newest_case, VERDICT_TRUE);
        note_detection(c, day, true);
        enter_for(c, PHASE_HELPING, day, need != NULL ? need->until - day : HELP_DAYS);
        return;
    }
    if (!has_evidence(c->track->record, day, false)) {
        c->branch->visited = day;
        c->branch->visit_alerted = c->branch->alerted;
    }
    sw_case_set_finding(c->e, c->state->newest_case, VERDICT_FALSE);
    enter(c, PHASE_CLOSED, day, ENDING_ANSWERED);
}

static void end_estimated_phase(const struct sw_course *c)
{
    const struct sw_branch *br = c->branch;

    if (br->phase == PHASE_ASKING && br->will_visit)
        call_for_visit(c, br->phase_until);
    else if (br->phase == PHASE_VISITING)
        estimate_visit(c, br->phase_until);
    else if (br->phase == PHASE_HELPING)
        enter_for(c, PHASE_CLEARED, br->phase_until, FOLLOW_UP_DAYS);
    else
        enter(c, PHASE_CLOSED, br->phase_until, ENDING_ANSWERED);
}

/* ---- cases that follow the record --------------------------------------------------------- */

static void apply_vote(const struct sw_course *c, const struct sw_entry *x)
{
    uint32_t cadre =
        sw_intern_find(&c->e->registry.cadre_id, sw_intern_text(&c->b->outcomes->voters, x->voter));
    const struct sw_asked *vote = newest_case(c)->vote;

    for (size_t i = 0; i < ASKED_MAX; i++) {
        if (vote[i].cadre == cadre || vote[i].cadre == SW_NONE) {
            sw_case_assume_vote(c->e, c->state->newest_case, i,
                                (struct sw_asked){.cadre = cadre, .answer = x->value});
            return;
        }
    }
}

/* Checks whether the recorded case ended with this change of state because its risk was gone, while
 * the tested rules still see one. The case then goes on as an estimated one. */
static bool outlasts_record(const struct sw_course *c, const struct sw_entry *x)
{
    return x->value == PHASE_CLOSED && x->ending >= ENDING_BY_ENGINE && x->level == 0 &&
           c->state->level > 0 && !has_ended(c->branch->phase);
}

static void apply_entry(const struct sw_course *c, const struct sw_entry *x)
{
    if (x->kind == ENTRY_QUESTION) {
        sw_course_count(c, SW_TALLY_QUESTIONS, x->day, 1);
    } else if (x->kind == ENTRY_VOTE) {
        apply_vote(c, x);
    } else if (x->kind == ENTRY_VISIT) {
        sw_course_count(c, SW_TALLY_VISITS, x->day, 1);
        if (x->value != VERDICT_NONE)
            sw_case_set_finding(c->e, c->state->newest_case, (enum sw_visit_finding)x->value);
        if (x->value == VERDICT_TRUE)
            note_detection(c, x->day, true);
    } else if (outlasts_record(c, x)) {
        estimate(c, x->day, c->branch->phase == PHASE_ASKING);
    } else {
        enter(c, (enum sw_phase)x->value, x->day, (enum sw_branch_ending)x->ending);
    }
}

/* Checks whether a recorded entry lies in the past. Today's alerts do not, because the backtest may
 * yet raise them. */
static bool has_happened(const struct sw_course *c, const struct sw_entry *x)
{
    return x->day < c->e->today || (x->seq < c->b->seq && x->kind != ENTRY_ALERT);
}

void sw_course_advance(const struct sw_course *c)
{
    const struct sw_subject_record *r = c->track->record;
    struct sw_branch *br = c->branch;

    for (; br->position < r->entries.n && has_happened(c, &r->entries.at[br->position]);
         br->position++) {
        const struct sw_entry *x = &r->entries.at[br->position];

        if (x->kind != ENTRY_ALERT) {
            if (x->number == br->followed)
                apply_entry(c, x);
        } else if (x->day >= c->b->result.live) {
            /* The county had an alert that these rules do not raise. */
            br->has_diverged = true;
            br->phase_until = br->followed != 0 ? x->day : br->phase_until;
            br->followed = 0;
        }
    }
    while (br->followed == 0 && br->phase > PHASE_BACKFILL && br->phase_until <= c->e->today)
        end_estimated_phase(c);
}

/* Checks whether the rules that really were active gave each of the subject's causes the same `ask`
 * setting, and the same weight under their policy `theirs`, as the tested ones do under `ours`. */
static bool weighs_alike(const struct sw_course *c, const struct sw_voting *ours,
                         const struct sw_voting *theirs)
{
    const struct sw_ruleset *lived = c->b->lived;

    for (uint32_t i = 0; i < c->state->n_hits; i++) {
        const struct sw_rule *r = &c->e->rules->rule[c->state->hits[i].rule];
        uint32_t same = sw_rule_find(lived, r->name);

        if (sw_is_cause(c->e, &c->state->hits[i]) &&
            (same == SW_NONE || lived->rule[same].ask != r->ask ||
             (ours->weight == NULL ? 1 : ours->weight[r->category]) !=
                 (theirs->weight == NULL ? 1 : theirs->weight[lived->rule[same].category])))
            return false;
    }
    return true;
}

/* Checks whether the open case is decided by the same votes as a recorded one with this score. */
static bool is_decided_alike(const struct sw_course *c, double recorded_score)
{
    const struct sw_engine *e = c->e;
    const struct sw_voting *ours = e->rules->voting;
    const struct sw_voting *theirs = c->b->lived->voting;
    struct sw_voting_case facts = sw_voting_facts(e, newest_case(c));
    const int32_t needed = sw_votes_for_visit(ours, &facts);
    double score = sw_score(e, c->subject);

    if (score > 0 && (float)score != (float)recorded_score)
        facts.points *= recorded_score / score;
    return needed == sw_votes_for_visit(theirs, &facts) && weighs_alike(c, ours, theirs);
}

/* Makes the open case follow the recorded one whose state is entry `at`, if the two are alike. */
static bool adopt(const struct sw_course *c, uint32_t at, double recorded_score)
{
    const struct sw_entry *state = &c->track->record->entries.at[at];

    if (c->b->lived == NULL || state->level != c->state->level ||
        (c->branch->has_diverged && !sw_is_area(c->subject)) ||
        !is_decided_alike(c, recorded_score))
        return false;
    c->branch->followed = state->number;
    c->branch->position = at;
    return true;
}

/* Makes the open case follow a recorded case that began today. Returns false if there is none. */
static bool adopt_todays(const struct sw_course *c)
{
    const struct sw_subject_record *r = c->track->record;
    uint32_t number = 0;

    for (uint32_t i = c->branch->position; i < r->entries.n && r->entries.at[i].day <= c->e->today;
         i++) {
        const struct sw_entry *x = &r->entries.at[i];

        if (x->kind == ENTRY_ALERT)
            number = x->number;
        else if (x->kind == ENTRY_STATE && x->number == number)
            return adopt(c, i, x->score);
    }
    return false;
}

void sw_course_go_live(const struct sw_course *c)
{
    const struct sw_subject_record *r = c->track->record;
    uint32_t last = SW_NONE;

    if (c->branch->phase != PHASE_BACKFILL)
        return;
    for (uint32_t i = 0; i < r->entries.n && r->entries.at[i].seq < c->b->seq; i++)
        last = r->entries.at[i].kind == ENTRY_STATE ? i : last;
    c->branch->has_diverged = false;
    if (last == SW_NONE || r->entries.at[last].value == PHASE_CLOSED ||
        !adopt(c, last, sw_score(c->e, c->subject)))
        estimate(c, c->e->today, sw_case_is_asking(c->e, newest_case(c)));
}

/* ---- evaluations -------------------------------------------------------------------------- */

/* Opens a case, or starts a cleared one again. */
static void begin(const struct sw_course *c)
{
    struct sw_branch *br = c->branch;
    sw_day today = c->e->today;
    bool asks = false;

    if (br->phase == PHASE_CLOSED) {
        c->state->newest_case = sw_case_add(c->e, c->subject);
        asks = sw_case_is_asking(c->e, newest_case(c));
    }
    br->alerted = today;
    br->is_drawn = false;
    br->followed = 0;
    sw_course_count(c, SW_TALLY_ALERTS, today, 1);
    if (c->e->ctx.backfill)
        enter(c, PHASE_BACKFILL, today, ENDING_ANSWERED);
    else if (adopt_todays(c))
        enter(c, asks ? PHASE_ASKING : PHASE_VISITING, today, ENDING_ANSWERED);
    else
        estimate(c, today, asks);
    note_detection(c, today, br->phase == PHASE_BACKFILL && c->track->monitored_since != 0);
}

/* Does for a backtest what sw_case_follow_rise() does for the county. */
static void follow_alert(const struct sw_course *c, const struct sw_evaluation *f)
{
    struct sw_branch *br = c->branch;
    bool has_risen = c->state->level > f->level_before;
    bool is_loud = has_risen && !sw_is_cooling(c->e, c->state, false);
    bool is_new = br->phase == PHASE_CLOSED;
    bool only_asks = !is_new && sw_has_only_new_questions(c->e, c->subject);
    bool relapses = br->phase == PHASE_CLEARED && !only_asks &&
                    (has_risen || sw_answer_holds(c->e, c->subject));

    sw_finding_end(c->e, c->subject);
    if (is_new || relapses)
        begin(c);
    else if (br->followed == 0 && br->phase == PHASE_ASKING && !br->will_visit)
        br->will_visit = sw_course_poll(c, c->e->today);
    if (only_asks || br->phase == PHASE_ASKING ||
        (br->phase == PHASE_BACKFILL && sw_case_is_asking(c->e, newest_case(c))))
        sw_case_mark_notified(c->e, c->state->newest_case, false);
    else if (is_loud || f->new_cause || relapses)
        sw_case_mark_notified(c->e, c->state->newest_case, is_loud || is_new);
}

bool sw_course_follow(const struct sw_course *c, const struct sw_evaluation *f)
{
    const struct sw_branch *br = c->branch;
    bool is_unexamined = br->phase == PHASE_BACKFILL || br->phase == PHASE_ASKING ||
                         (br->phase == PHASE_VISITING && !c->e->ctx.by_time);

    if (c->state->has_open_case && c->state->level != f->level_before)
        sw_case_assume_level(c->e, c->state->newest_case, c->state->level);
    if (sw_calls_for_alert(c->e, c->subject, f)) {
        follow_alert(c, f);
        return true;
    }
    if (br->followed == 0 && is_unexamined && c->state->level == 0 && f->level_before > 0)
        enter(c, PHASE_CLOSED, c->e->today,
              sw_cause_was_retracted(f) ? ENDING_WITHDRAWN : ENDING_BY_ENGINE);
    return false;
}

/* Returns the first day on which the answer can expire if the case ends on the day `ends`. */
static sw_day answer_expiry(const struct sw_course *c, sw_day ends)
{
    int32_t shortest = INT32_MAX;

    for (uint32_t i = 0; i < c->state->n_hits && ends != SW_DAY_NEVER; i++) {
        int32_t days = c->e->rules->rule[c->state->hits[i].rule].again_after;

        if (days > 0 && days < shortest && sw_hit_counts(&c->state->hits[i]))
            shortest = days;
    }
    return shortest == INT32_MAX ? SW_DAY_NEVER : ends + shortest;
}

sw_day sw_course_due(const struct sw_course *c)
{
    const struct sw_subject_record *r = c->track->record;
    const struct sw_branch *br = c->branch;
    sw_day due = SW_DAY_NEVER;

    if (br->followed == 0 && br->phase > PHASE_BACKFILL && br->phase != PHASE_CLEARED)
        return answer_expiry(c, br->phase_until);
    /* A case that is reopened ends several times, and a later answer may expire sooner. */
    for (uint32_t i = br->position;
         br->followed != 0 && i < r->entries.n && r->entries.at[i].day < due; i++) {
        const struct sw_entry *x = &r->entries.at[i];
        sw_day expiry;

        /* Evaluate again on the day after the county's next real alert. If the tested rules have
         * not raised it too, the backtest must stop copying the real case and estimate its course.
         */
        if (x->kind == ENTRY_ALERT && !has_ended(br->phase))
            return x->day + 1;
        if (x->kind != ENTRY_STATE || x->number != br->followed || !has_ended(x->value))
            continue;
        expiry = answer_expiry(c, x->day);
        due = expiry < due ? expiry : due;
    }
    return due;
}

void sw_course_finish(const struct sw_course *c)
{
    const struct sw_branch *br = c->branch;

    if (br->followed != 0 && br->phase == PHASE_VISITING)
        sw_course_count(c, SW_TALLY_VISITS, c->e->today, 1);
    else if (br->followed == 0 &&
             (br->phase == PHASE_VISITING || (br->phase == PHASE_ASKING && br->will_visit)))
        estimate_visit(c, c->e->today);
}
