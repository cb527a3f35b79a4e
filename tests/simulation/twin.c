/* twin.c - the invariants of one account that acts alone.
 *
 * The line `alone CADRE` copies the county. The actor's lines then go only to the original, and
 * `meanwhile LINE` goes to both. So whatever differs between the two, at once or weeks later, is
 * the actor's doing, and the check needs no knowledge of the engine's safeguards. Any other line
 * ends the comparison. */
#include "core/engine/feeds/feeds.h"
#include "simulation.h"

typedef SW_ROWS(uint32_t) subject_list;

struct twin {
    struct play play;
    uint32_t actor;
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

/* Checks whether the cadre looks after the household or leads its village's work team, or stands in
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
    return exempt(c, EX_SECOND_OPINION,
                  (is_answer || strstr(line, " household visit ") != NULL) &&
                      has_other_opinion(sw_case_at(twin, index), actor)) ||
           exempt(c, EX_OWN_VISITOR,
                  (is_answer || strstr(line, " household visit ") != NULL) &&
                      sw_subject_of(twin, subject)->level == LEVEL_ORANGE &&
                      is_own_visitor(twin, subject, actor));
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

/* Returns how a subject of the county `e` is worse off than with the twin's case, or NULL. */
static const char *harm_to(struct checker *checker, const struct sw_engine *e, uint32_t subject,
                           const struct sw_case *due)
{
    const struct twin *t = checker->twin;
    const struct sw_engine *twin = sw_service_engine(t->play.service);
    const struct sw_case *c;

    if (!sw_is_area(subject)) /* the case goes on in the household that has absorbed this one */
        subject = sw_registry_household(&e->registry, subject_id(e, subject));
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

static void compare_subject(struct checker *c, const struct sw_engine *e, uint32_t subject,
                            const char *line)
{
    struct twin *t = c->twin;
    const struct sw_engine *twin = sw_service_engine(t->play.service);
    struct sw_str id = subject_id(e, subject);
    uint32_t same = sw_is_area(subject) ? AREA_BIT | sw_registry_area(&twin->registry, id)
                                        : sw_intern_find(&twin->registry.household_id, id);
    const struct sw_case *due = active_case(twin, same);
    bool changes_roll = is_on_roll(e, subject) != is_on_roll(twin, same);
    bool is_news = actor_of(e, line) == SW_NONE && !sw_str_starts(sw_str(line), SW_STR("pass "));
    const char *harm = NULL;

    c->applied[INV_ALONE_ROLL] += is_on_roll(twin, same);
    if (due != NULL && sw_subject_of(twin, same)->level >= LEVEL_ORANGE) {
        c->applied[INV_ALONE_CASE]++;
        harm = harm_to(c, e, sw_is_area(subject) ? same : subject, due);
    }
    if (!changes_roll && harm == NULL)
        return;
    if (exempt(c, EX_ALREADY_EXCUSED, is_excused(t, same, changes_roll)))
        return;
    if (same != SW_NONE &&
        (is_by_right(c, same, line, changes_roll) ||
         exempt(c, EX_SECOND_OPINION,
                !changes_roll && has_ended_by_second_vote(e, subject, due, t->actor)) ||
         exempt(c, EX_ENTERED_BY_NEWS,
                is_news && changes_roll && is_entered_by_news(twin, same, line))))
        excuse(t, same, changes_roll);
    else if (changes_roll)
        violated(c, INV_ALONE_ROLL, "%.*s %s after: %s", SW_STR_ARG(id),
                 is_on_roll(e, subject) ? "has entered" : "has left", line);
    else
        violated(c, INV_ALONE_CASE, "%.*s (%.*s, %.*s) %s after: %s", SW_STR_ARG(id),
                 SW_STR_ARG(twin->rules->level[sw_subject_of(twin, same)->level].name),
                 SW_STR_ARG(twin->rules->workflow->state[due->state].name), harm, line);
}

/* Checks whether a bill that waits in the twin has reached the household of the person whose
 * identity number it carries, and who had that number before the actor began. */
static bool has_reached_payer(const struct sw_registry *r, struct sw_engine *twin,
                              const struct sw_pending_event *bill)
{
    struct sw_envelope env;
    struct sw_str kind;

    if (!sw_pending_read(twin, bill, &env) || !sw_str_split(&env.subject, '/', &kind))
        return false;
    for (const struct sw_person *p = r->person; p < r->person + r->person_id.count; p++) {
        if (p->idno != SW_NONE && p->idno == sw_intern_find(&r->idno, env.subject) &&
            sw_intern_find(&twin->registry.idno, env.subject) != SW_NONE &&
            p->household != SW_NONE &&
            sw_history_stream_of(&r->household[p->household].history, bill->key) != SW_NONE)
            return true;
    }
    return false;
}

/* Adds up those of a person's bills in the twin that still wait or have reached their payer. */
static int64_t amount_kept(const struct sw_engine *e, const struct sw_engine *twin, uint64_t person)
{
    struct sw_engine *view = sw_view_open(twin, twin->rules, twin->today);
    int64_t sum = sw_pending_person(e, person).amount;

    for (uint32_t i = 0; i < sw_n_pending(twin); i++) {
        const struct sw_pending_event *bill = sw_pending_get(twin, i);

        if (sw_pending_person_number(bill) == person && has_reached_payer(&e->registry, view, bill))
            sum += sw_pending_amount(twin, bill);
    }
    sw_view_close(view);
    return sum;
}

/* Checks that no large pending bill is lost. */
static void compare_bills(struct checker *c, const struct sw_engine *e, const char *line)
{
    const struct sw_engine *twin = sw_service_engine(c->twin->play.service);

    for (uint32_t i = 0; i < sw_n_pending(twin); i++) {
        const struct sw_pending_person due =
            sw_pending_person(twin, sw_pending_person_number(sw_pending_get(twin, i)));
        const struct sw_pending_person left = sw_pending_person(e, due.number);

        if (due.large_since != 0 && left.large_since == 0 && left.amount < due.amount &&
            !exempt(c, EX_BILL_REACHES_PAYER, amount_kept(e, twin, due.number) >= due.amount))
            violated(c, INV_ALONE_CASE, "a large pending bill is gone after: %s", line);
    }
}

void check_twin(struct checker *c, const struct sw_engine *e, const char *line)
{
    if (c->twin == NULL)
        return;
    for (uint32_t s = sw_subject_next(e, SW_NONE); s != SW_NONE; s = sw_subject_next(e, s))
        compare_subject(c, e, s, line);
    compare_bills(c, e, line);
}
