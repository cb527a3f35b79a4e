/* twin.c - the invariants of one account that acts alone.
 *
 * The line `alone CADRE` copies the county. The actor's lines then go only to the original, and
 * `meanwhile LINE` goes to both. So whatever differs between the two, at once or weeks later, is
 * the actor's doing, and the check needs no knowledge of the engine's safeguards. Any other line
 * ends the comparison. */
#include "core/engine/cases/asking.h"
#include "core/engine/feeds/feeds.h"
#include "core/engine/state/change_reports.h"
#include "simulation.h"

typedef SW_ROWS(uint32_t) subject_list;

/* What the checks have seen of a subject in the county since the actor began. */
struct past {
    uint8_t highest_level;
    bool had_serious_case; /* at the last check */
};

struct twin {
    struct play play;
    uint32_t actor;
    uint32_t last_review;         /* the newest review item before the actor began */
    SW_ROWS(struct past) past[2]; /* of each household, and of each area */
    /* the twin's subjects whose case may differ, and those whose status may differ too */
    subject_list excused, excused_roll;
};

static bool contains(const subject_list *list, uint32_t subject)
{
    for (size_t i = 0; i < list->n; i++) {
        if (list->at[i] == subject)
            return true;
    }
    return false;
}

static struct past *past_of(struct twin *t, uint32_t subject)
{
    while (t->past[sw_is_area(subject)].n <= sw_area_of(subject))
        *SW_ADD(t->past[sw_is_area(subject)]) = (struct past){0};
    return &t->past[sw_is_area(subject)].at[sw_area_of(subject)];
}

static void remember(struct twin *t, const struct sw_engine *e)
{
    for (uint32_t s = sw_subject_next(e, SW_NONE); s != SW_NONE; s = sw_subject_next(e, s)) {
        struct past *past = past_of(t, s);

        past->had_serious_case = sw_has_serious_case(e, s);
        if (sw_subject_of(e, s)->level > past->highest_level)
            past->highest_level = sw_subject_of(e, s)->level;
    }
}

void open_copy(struct play *p, const char *name, struct play *copy)
{
    char path[PATH_SIZE];

    *copy = (struct play){.file = name,
                          .rules = p->rules,
                          .ruleset = sw_ruleset_ref(p->ruleset),
                          .gateway = p->gateway,
                          .zone = p->zone,
                          .machine = p->machine,
                          .now = p->now};
    snprintf(copy->folder, sizeof(copy->folder), "%.50s/%.8s", p->folder, name);
    copy_county(p, copy->folder);
    play_path(copy, "s.db", copy->database);
    copy->snapshot = sw_strdup(play_path(copy, "s.snap", path));
    open_service(copy);
}

void twin_begin(struct checker *c, struct play *p, const char *actor)
{
    struct twin *t;

    twin_end(c);
    if (exempt(c, EX_ALONE_BEFORE_GO_LIVE, sw_service_engine(p->service)->ctx.setup))
        return;
    t = sw_calloc(1, sizeof(*t));
    t->actor = sw_intern_find(&sw_service_engine(p->service)->registry.cadre_id, sw_str(actor));
    t->last_review = sw_service_engine(p->service)->reviews->last_number;
    remember(t, sw_service_engine(p->service));
    open_copy(p, "twin", &t->play);
    c->twin = t;
}

void twin_end(struct checker *c)
{
    if (c->twin == NULL)
        return;
    play_end(&c->twin->play);
    free(c->twin->excused.at);
    free(c->twin->excused_roll.at);
    free(c->twin->past[0].at);
    free(c->twin->past[1].at);
    free(c->twin);
    c->twin = NULL;
}

char *twin_follow(struct checker *c, const struct play *p, char *line)
{
    bool is_for_both = sw_str_starts(sw_str(line), SW_STR("meanwhile "));

    line += is_for_both ? strlen("meanwhile ") : 0;
    if (c->twin != NULL && is_for_both) {
        c->twin->play.serial = p->serial;
        run_line(&c->twin->play, line);
    } else if (c->twin != NULL) {
        const struct sw_engine *e = sw_service_engine(p->service);
        const uint32_t actor = actor_of(e, line);
        char word[16] = "";

        sscanf(line, "%15s", word);
        if (!sw_str_has(SW_STR("call phone upload reply"), word) || actor == SW_NONE ||
            (actor != c->twin->actor && actor != accomplice_of(e)))
            twin_end(c);
    }
    return line;
}

/* ---- what the actor may do ---------------------------------------------------------------- */

/* Checks whether the cadre looks after the household or has a post in its village, or stands in
 * for such a person. The twin knows of no assignment or leave that the actor has entered. */
static bool is_own_visitor(const struct sw_engine *twin, uint32_t subject, uint32_t cadre)
{
    const struct sw_registry *r = &twin->registry;

    for (const struct sw_assignment *a = r->assignment; a < r->assignment + r->assignments; a++) {
        uint32_t holder = a->of_area ? r->team[a->who].leader : a->who;

        if (sw_assignment_in_force(a, twin->today) && holder != SW_NONE &&
            a->subject == (a->of_area ? sw_place_of(twin, subject) : subject) &&
            (holder == cadre || sw_stands_in(twin, holder) == cadre))
            return true;
    }
    return false;
}

/* Checks whether somebody else had already spoken for ending the case. */
static bool has_other_opinion(const struct sw_case *c, uint32_t actor)
{
    for (size_t i = 0; i < ASKED_MAX; i++) {
        if (c->vote[i].answer == VOTE_COPES && c->vote[i].cadre != actor)
            return true;
    }
    return (c->proposer != SW_NONE && c->proposer != actor) ||
           (c->verdict == VERDICT_FALSE && c->verdict_by != actor);
}

/* Checks whether the subject's case has ended by votes, of which the actor's was only the second.
 * That can be days after the vote, when the time of the remaining informants is over. */
static bool has_ended_by_second_vote(const struct sw_engine *e, uint32_t subject,
                                     const struct sw_case *due, uint32_t actor)
{
    const uint32_t index = sw_subject_of(e, subject)->newest_case;
    const struct sw_case *c = index == SW_NONE ? NULL : sw_case_at(e, index);

    return c != NULL && c->closed != SW_DAY_NEVER &&
           sw_str_is(e->rules->workflow->outcome[c->outcome].name, "copes") &&
           sw_vote_count(c, VOTE_COPES) >= 2 && has_other_opinion(due, actor);
}

/* Checks whether the line is an answer with which the actor may end the case, or its entry or exit:
 * as the second person, or as the family's own visitor at orange. */
static bool is_by_right(struct checker *c, uint32_t subject, const char *line, bool changes_roll)
{
    const struct sw_engine *twin = sw_service_engine(c->twin->play.service);
    uint32_t index = sw_open_case(twin, subject);
    uint32_t actor = c->twin->actor;
    bool is_answer = sw_str_starts(sw_str(line), SW_STR("reply ")) ||
                     strstr(line, " verdict=") != NULL ||
                     (strstr(line, " case act ") != NULL && strstr(line, "=pause") == NULL);

    if (index == SW_NONE)
        return false;
    if (is_answer &&
        sw_str_has(twin->rules->workflow->state[sw_case_at(twin, index)->state].name, "decision") &&
        exempt(c, EX_LAST_APPROVER, has_other_approver(c, sw_case_number(twin, index), actor)))
        return true;
    if (changes_roll)
        return false;
    if (!is_answer && strstr(line, " household visit ") == NULL)
        return false;
    if (exempt(c, EX_SECOND_OPINION, has_other_opinion(sw_case_at(twin, index), actor)))
        return true;
    return is_own_visitor(twin, subject, actor) &&
           (exempt(c, EX_OWN_VISITOR, sw_subject_of(twin, subject)->level == LEVEL_ORANGE) ||
            exempt(c, EX_RED_FORESTALLED,
                   past_of(c->twin, subject)->highest_level == LEVEL_ORANGE));
}

/* Checks whether the actor's changes have been reported with a row about the household or area
 * `subject`, or with one about the whole county if that is SW_NONE. The row about a retracted file
 * stands for all its families. The actor must be unable to close the report, and reviews.c checks
 * that somebody else is reminded of it. */
static bool is_reported(const struct twin *t, const struct sw_engine *e, uint32_t subject)
{
    const struct sw_review_item *item;

    for (uint32_t i = 0; (item = sw_review_at(e, i)) != NULL; i++) {
        size_t n;
        const struct sw_reported_change *rows = sw_changes_of(e, item, &n);

        if (item->number <= t->last_review || item->state != SW_REVIEW_WAITING ||
            sw_review_waits_for(e, item, t->actor))
            continue;
        for (size_t k = 0; k < n; k++) {
            if (rows[k].subject == subject || strstr(rows[k].what, "导入的表格") != NULL)
                return true;
        }
    }
    return false;
}

/* ---- the comparison ----------------------------------------------------------------------- */

struct sw_str subject_id(const struct sw_engine *e, uint32_t subject)
{
    return sw_is_area(subject) ? sw_area_code(&e->registry, sw_area_of(subject))
                               : sw_intern_text(&e->registry.household_id, subject);
}

static bool is_on_roll(const struct sw_engine *e, uint32_t subject)
{
    return subject != SW_NONE && !sw_is_area(subject) &&
           sw_household_is_current(&e->registry.household[subject]) && sw_is_monitored(e, subject);
}

/* Returns the subject's case if it is open and the risk is not declared over, or else NULL. */
static const struct sw_case *active_case(const struct sw_engine *e, uint32_t subject)
{
    uint32_t index = subject == SW_NONE ? SW_NONE : sw_open_case(e, subject);

    return index == SW_NONE || e->rules->workflow->state[sw_case_at(e, index)->state].cleared
               ? NULL
               : sw_case_at(e, index);
}

/* Returns the end of a pause that a person has ordered, or 0. */
static sw_time paused_until(const struct sw_case *c)
{
    return c->clock.until;
}

/* Returns the household that has absorbed this one, or else the subject itself. */
static uint32_t heir_of(const struct sw_engine *e, uint32_t subject)
{
    return sw_is_area(subject) ? subject
                               : sw_registry_household(&e->registry, subject_id(e, subject));
}

/* Returns how a subject of the county `e` is worse off than with the twin's case, or NULL. */
static const char *harm_to(struct checker *checker, const struct sw_engine *e, uint32_t subject,
                           const struct sw_case *due)
{
    const struct twin *t = checker->twin;
    const struct sw_engine *twin = sw_service_engine(t->play.service);
    const struct sw_case *c;

    subject = heir_of(e, subject);
    c = active_case(e, subject);
    if (c == NULL)
        return "has no open case";
    if (sw_subject_of(e, subject)->level < sw_subject_of(twin, due->subject)->level)
        return "has a lower level";
    return paused_until(c) > paused_until(due) ? "is paused" : NULL;
}

/* Checks whether an honest source has entered a family that the actor had only put back into the
 * register. The twin has the same fact, but the household is still ended there. */
static bool is_entered_by_news(const struct sw_engine *twin, uint32_t h, const char *line)
{
    return strstr(line, "monitored=true") != NULL && sw_subject_has_ended(twin, h) &&
           sw_is_monitored(twin, h);
}

/* Checks whether an earlier exemption applies. An exemption for a household's case does not excuse
 * a change in whether that household is monitored. */
static bool is_excused(const struct twin *t, uint32_t subject, bool changes_roll)
{
    return contains(&t->excused_roll, subject) || (!changes_roll && contains(&t->excused, subject));
}

static void excuse(struct twin *t, uint32_t subject, bool changes_roll)
{
    if (changes_roll)
        *SW_ADD(t->excused_roll) = subject;
    else
        *SW_ADD(t->excused) = subject;
}

/* Checks whether the subject lacks only a level that it has never had since the actor began. */
static bool is_forestalled(struct twin *t, const struct sw_engine *e, uint32_t subject)
{
    const uint8_t highest = past_of(t, subject)->highest_level;
    const struct sw_case *c = active_case(e, subject);

    if (c != NULL && paused_until(c) > e->now && sw_has_serious_case(e, subject))
        return false;
    return highest < LEVEL_ORANGE || sw_subject_of(e, subject)->level >= highest;
}

/* Checks that a difference from the twin is in a report about the subject, or about the
 * household that has absorbed it. */
static void check_reported(struct checker *c, const struct sw_engine *e, uint32_t subject,
                           const char *difference, const char *line, bool is_forestalled)
{
    const struct twin *t = c->twin;

    if (is_reported(t, e, subject) || is_reported(t, e, heir_of(e, subject)))
        return;
    if (!exempt(c, EX_FORESTALLED, is_forestalled))
        violated(c, INV_REPORTED, "%.*s %s after: %s", SW_STR_ARG(subject_id(e, subject)),
                 difference, line);
}

/* Checks a household that is monitored in only one of the two counties. `same` is its index in the
 * twin. */
static void check_roll(struct checker *c, const struct sw_engine *e, uint32_t subject,
                       uint32_t same, const char *line)
{
    const struct sw_engine *twin = sw_service_engine(c->twin->play.service);
    bool is_news = actor_of(e, line) == SW_NONE && !sw_str_starts(sw_str(line), SW_STR("pass "));

    if (exempt(c, EX_ALREADY_EXCUSED, is_excused(c->twin, same, true)))
        return;
    if (same != SW_NONE &&
        (is_by_right(c, same, line, true) ||
         exempt(c, EX_ENTERED_BY_NEWS, is_news && is_entered_by_news(twin, same, line))))
        excuse(c->twin, same, true);
    else
        check_reported(c, e, subject, "has entered or left the roll", line, false);
}

/* Checks a subject that has the serious case `due` in the twin. */
static void check_harm(struct checker *c, const struct sw_engine *e, uint32_t subject,
                       const struct sw_case *due, const char *line)
{
    struct twin *t = c->twin;
    const uint32_t same = due->subject;
    const char *harm = harm_to(c, e, sw_is_area(subject) ? same : subject, due);

    c->applied[INV_ALONE_CASE]++;
    if (harm == NULL || exempt(c, EX_ALREADY_EXCUSED, is_excused(t, same, false)))
        return;
    if (is_by_right(c, same, line, false) ||
        exempt(c, EX_SECOND_OPINION, has_ended_by_second_vote(e, subject, due, t->actor)))
        excuse(t, same, false);
    else if (past_of(t, subject)->had_serious_case && active_case(e, heir_of(e, subject)) == NULL)
        violated(c, INV_ALONE_CASE, "that of %.*s after: %s", SW_STR_ARG(subject_id(e, subject)),
                 line);
    else
        check_reported(c, e, subject, harm, line, is_forestalled(t, e, subject));
}

static void compare_subject(struct checker *c, const struct sw_engine *e, uint32_t subject,
                            const char *line)
{
    const struct sw_engine *twin = sw_service_engine(c->twin->play.service);
    struct sw_str id = subject_id(e, subject);
    uint32_t same = sw_is_area(subject) ? AREA_BIT | sw_registry_area(&twin->registry, id)
                                        : sw_intern_find(&twin->registry.household_id, id);
    const struct sw_case *due = active_case(twin, same);

    c->applied[INV_REPORTED] += is_on_roll(twin, same);
    if (is_on_roll(e, subject) != is_on_roll(twin, same))
        check_roll(c, e, subject, same, line);
    if (due != NULL && sw_subject_of(twin, same)->level >= LEVEL_ORANGE)
        check_harm(c, e, subject, due, line);
}

/* Checks that no large pending bill is lost without a report. */
static void compare_bills(struct checker *c, const struct sw_engine *e, const char *line)
{
    const struct sw_engine *twin = sw_service_engine(c->twin->play.service);

    for (uint32_t i = 0; i < sw_n_pending(twin); i++) {
        const struct sw_pending_person due =
            sw_pending_person(twin, sw_pending_person_number(sw_pending_get(twin, i)));
        const struct sw_pending_person left = sw_pending_person(e, due.number);

        if (due.large_since != 0 && left.large_since == 0 && left.amount < due.amount &&
            !is_reported(c->twin, e, SW_NONE))
            violated(c, INV_REPORTED, "a large pending bill is gone after: %s", line);
    }
}

void check_twin(struct checker *c, const struct sw_engine *e, const char *line)
{
    if (c->twin == NULL)
        return;
    for (uint32_t s = sw_subject_next(e, SW_NONE); s != SW_NONE; s = sw_subject_next(e, s))
        compare_subject(c, e, s, line);
    compare_bills(c, e, line);
    remember(c->twin, e);
}
