/* outcomes.c - reduces the recorded steps to the entries that a backtest needs, finds the periods
 * in which families were in need, and measures how informants and visitors answer. */
#include "outcomes_internal.h"
#include <stdlib.h>

/* The format of an area's key in sw_outcomes.subjects. No household id contains a line break. */
#define AREA_KEY "\n%.*s"

struct sw_outcomes *sw_outcomes_new(const struct sw_ruleset *rules)
{
    struct sw_outcomes *o = sw_calloc(1, sizeof(*o));

    o->rules = rules;
    sw_intern_init(&o->subjects, (struct sw_hash_key){0});
    sw_intern_init(&o->voters, (struct sw_hash_key){0});
    return o;
}

void sw_outcomes_free(struct sw_outcomes *o)
{
    for (uint32_t i = 0; i < o->records.n; i++) {
        free(o->records.at[i].entries.at);
        free(o->records.at[i].needs.at);
    }
    free(o->records.at);
    free(o->merge_days.at);
    sw_intern_free(&o->subjects);
    sw_intern_free(&o->voters);
    sw_buf_free(&o->key);
    free(o);
}

uint32_t sw_outcomes_subject(struct sw_outcomes *o, const struct sw_case_row *c)
{
    uint32_t id;

    sw_buf_clear(&o->key);
    sw_buf_printf(&o->key, AREA_KEY, SW_STR_ARG(c->area));
    id = sw_intern_add(&o->subjects, c->household.n > 0 ? c->household : sw_buf_view(&o->key));
    if (id == o->records.n)
        *SW_ADD(o->records) = (struct sw_subject_record){0};
    return id;
}

const struct sw_subject_record *sw_outcomes_of(const struct sw_outcomes *o, struct sw_engine *e,
                                               uint32_t subject)
{
    static const struct sw_subject_record empty;
    const struct sw_registry *r = &e->registry;
    uint32_t id = sw_intern_find(
        &o->subjects,
        sw_is_area(subject)
            ? sw_arena_printf(&e->arena, AREA_KEY, SW_STR_ARG(sw_area_code(r, sw_area_of(subject))))
            : sw_intern_text(&r->household_id, subject));

    return id == SW_NONE ? &empty : &o->records.at[id];
}

/* ---- steps -------------------------------------------------------------------------------- */

static enum sw_phase phase_of(const struct sw_workflow *w, uint8_t state)
{
    if (state == w->asking)
        return PHASE_ASKING;
    if (w->state[state].end)
        return PHASE_CLOSED;
    if (w->state[state].cleared)
        return PHASE_CLEARED;
    return w->state[state].waits ? PHASE_VISITING : PHASE_HELPING;
}

static bool results_from(const struct sw_workflow *w, uint8_t outcome, uint8_t state,
                         enum sw_case_event event)
{
    return state != WORKFLOW_REFUSED && w->move[state][event].next != WORKFLOW_REFUSED &&
           w->move[state][event].outcome == outcome;
}

static enum sw_branch_ending ending_of(const struct sw_workflow *w, uint8_t outcome)
{
    static const enum sw_case_event by_engine[] = {ON_MERGED, ON_DISCARDED, ON_PAST, ON_OVER,
                                                   ON_MOVED_AWAY};

    if (results_from(w, outcome, w->start, ON_WITHDRAWN))
        return ENDING_WITHDRAWN;
    for (size_t i = 0; i < SW_COUNTOF(by_engine); i++) {
        if (results_from(w, outcome, w->start, by_engine[i]))
            return ENDING_BY_ENGINE;
    }
    return ENDING_ANSWERED;
}

/* Fills *entry with the state in a step's data. Returns false if it has none that is known. */
static bool read_state(const struct sw_ruleset *rs, const struct sw_json *data,
                       struct sw_entry *entry)
{
    const struct sw_workflow *w = rs->workflow;
    const struct sw_workflow_state recorded = {.name = sw_json_text(data, "state")};
    uint8_t state = sw_workflow_state(w, recorded.name);
    struct sw_str score = sw_json_word(data, "score");

    if (state == WORKFLOW_REFUSED)
        state = sw_workflow_successor(w, &recorded);
    if (state == WORKFLOW_REFUSED)
        return false;
    entry->kind = ENTRY_STATE;
    entry->value = (uint8_t)phase_of(w, state);
    entry->ending = (uint8_t)ending_of(w, sw_workflow_outcome(w, sw_json_text(data, "outcome")));
    if (sw_str_is(sw_json_text(data, "finding"), "wrong_record"))
        entry->ending = ENDING_DENIED;
    entry->score = score.n == 0 ? 0 : strtof(score.p, NULL); /* an erasure removes the score */
    for (size_t l = 1; l <= rs->n_levels; l++) {
        if (sw_str_eq(rs->level[l].name, sw_json_text(data, "level")))
            entry->level = (uint8_t)l;
    }
    return true;
}

/* Fills *entry if the step is an alert, a question, a vote or a visit, and else returns false. */
static bool read_action(struct sw_outcomes *o, enum sw_step kind, const struct sw_step_row *step,
                        struct sw_entry *entry)
{
    enum sw_step_response response =
        kind < SW_STEP_KINDS ? sw_step_kinds[kind].says : RESPONSE_NONE;

    if (kind == STEP_RAISED || kind == STEP_RELAPSED) {
        entry->kind = ENTRY_ALERT;
    } else if (sw_step_asks_informant(kind, step->text)) {
        entry->kind = ENTRY_QUESTION;
    } else if (kind == STEP_VOTED_NEEDY || kind == STEP_VOTED_COPES) {
        entry->kind = ENTRY_VOTE;
        entry->value = kind == STEP_VOTED_NEEDY ? VOTE_NEEDY : VOTE_COPES;
        entry->voter = sw_intern_add(&o->voters, step->actor);
    } else if (response >= RESPONSE_NOT_HOME) {
        entry->kind = ENTRY_VISIT;
        entry->value = response == RESPONSE_CONFIRMED ? VERDICT_TRUE
                       : response == RESPONSE_DENIED  ? VERDICT_FALSE
                                                      : VERDICT_NONE;
    } else {
        return false;
    }
    return true;
}

bool sw_outcomes_is_merge_day(const struct sw_outcomes *o, sw_day day)
{
    for (uint32_t i = 0; i < o->merge_days.n; i++) {
        if (o->merge_days.at[i] == day)
            return true;
    }
    return false;
}

void sw_outcomes_add(struct sw_outcomes *o, uint32_t subject, const struct sw_step_row *step,
                     const struct sw_json *data)
{
    struct sw_subject_record *r = &o->records.at[subject];
    enum sw_step kind = sw_step_by_name(step->kind);
    struct sw_entry entry = {.seq = step->seq,
                             .day = sw_zone_day(o->rules->schema->zone, step->at),
                             .number = (uint32_t)step->number};
    const bool is_merge = sw_step_is_merge(kind, step->text);

    if (is_merge && !sw_outcomes_is_merge_day(o, entry.day))
        *SW_ADD(o->merge_days) = entry.day;
    if (is_merge || (sw_json_get(data, "state") != NULL && sw_json_get(data, "score") == NULL))
        r->blurred_until = entry.day;
    if (read_action(o, kind, step, &entry))
        *SW_ADD(r->entries) = entry;
    if (data != NULL && read_state(o->rules, data, &entry))
        *SW_ADD(r->entries) = entry;
}

/* ---- periods of need ---------------------------------------------------------------------- */

/* Finds the periods of need. One reaches back EVIDENCE_DAYS from the visit that confirmed it, but
 * not beyond a finding that the family copes. A confirmation that is overruled within VOTE_DAYS
 * was a mistake, and does not count. */
static void find_needs(struct sw_subject_record *r)
{
    sw_day coped = 0;
    bool is_in_need = false;

    for (uint32_t i = 0; i < r->entries.n; i++) {
        const struct sw_entry *x = &r->entries.at[i];
        bool is_denial = x->kind == ENTRY_VISIT && x->value == VERDICT_FALSE;
        bool is_end =
            x->kind == ENTRY_STATE && (x->value == PHASE_CLEARED || x->value == PHASE_CLOSED);

        if (x->kind == ENTRY_VISIT && x->value == VERDICT_TRUE && !is_in_need) {
            sw_day from = x->day - EVIDENCE_DAYS > coped ? x->day - EVIDENCE_DAYS : coped + 1;

            *SW_ADD(r->needs) =
                (struct sw_need){from < x->day ? from : x->day, x->day, SW_DAY_NEVER};
            is_in_need = true;
        } else if (is_in_need && (is_denial || is_end)) {
            struct sw_need *need = &r->needs.at[r->needs.n - 1];

            need->until = coped = x->day;
            r->needs.n -= is_denial && x->day - need->confirmed <= VOTE_DAYS;
            is_in_need = false;
        } else if (is_denial) {
            coped = x->day;
        }
    }
}

const struct sw_need *sw_need_on(const struct sw_subject_record *r, sw_day day)
{
    for (uint32_t i = 0; i < r->needs.n; i++) {
        if (r->needs.at[i].from <= day && day <= r->needs.at[i].until)
            return &r->needs.at[i];
    }
    return NULL;
}

/* ---- rates -------------------------------------------------------------------------------- */

static void observe(struct sw_mean *m, double value)
{
    m->sum += value;
    m->n++;
}

void sw_opinions_add(struct sw_opinions *o, bool is_own, uint8_t vote)
{
    if (is_own && (vote == VOTE_NEEDY || vote == VOTE_COPES))
        o->own = vote;
    else if (vote == VOTE_NEEDY)
        o->has_needy = true;
    else if (vote == VOTE_COPES && o->copes < 2)
        o->copes++;
}

/* Returns the class of the opinions. An informant's own earlier vote outweighs those of others. */
static size_t class_of(const struct sw_opinions *o)
{
    if (o->own != VOTE_NONE)
        return o->own == VOTE_NEEDY ? SELF_VOTED_NEEDY : SELF_VOTED_COPES;
    return o->has_needy ? OTHER_VOTED_NEEDY : o->copes;
}

double sw_needy_chance(const struct sw_outcomes *o, const struct sw_opinions *earlier)
{
    /* Until the county has votes of its own, informants are assumed to stay with their opinion,
     * and otherwise to be as accurate as in the field study that tests/measure/worth/README.md
     * cites. */
    double prior = earlier->is_in_need ? 0.68 : 0.11;

    if (earlier->own != VOTE_NONE)
        prior = earlier->own == VOTE_NEEDY;
    return sw_mean_or(o->needy_after[earlier->is_in_need][class_of(earlier)], prior);
}

static void measure_vote(struct sw_outcomes *o, const struct sw_subject_record *r,
                         const struct sw_entry *vote)
{
    const struct sw_need *need = sw_need_on(r, vote->day);
    struct sw_opinions earlier = {.is_in_need = need != NULL};

    for (const struct sw_entry *x = r->entries.at; x < vote; x++) {
        if (x->kind == ENTRY_VOTE && sw_need_on(r, x->day) == need)
            sw_opinions_add(&earlier, x->voter == vote->voter, x->value);
    }
    observe(&o->needy, vote->value == VOTE_NEEDY);
    observe(&o->needy_after[earlier.is_in_need][class_of(&earlier)], vote->value == VOTE_NEEDY);
}

static void measure_household(struct sw_outcomes *o, const struct sw_subject_record *r)
{
    struct sw_entry state = {0};   /* the latest state, with the day on which its phase began */
    struct sw_mean *visits = NULL; /* where the visits since the last alert are counted */
    sw_day asked = SW_DAY_NEVER;

    for (uint32_t i = 0; i < r->entries.n; i++) {
        const struct sw_entry *x = &r->entries.at[i];

        if (x->kind == ENTRY_ALERT) {
            visits = NULL;
        } else if (x->kind == ENTRY_QUESTION) {
            o->questions++;
            asked = asked < x->day ? asked : x->day;
        } else if (x->kind == ENTRY_VOTE) {
            measure_vote(o, r, x);
        } else if (x->kind == ENTRY_VISIT && visits != NULL) {
            visits->sum++;
        } else if (x->kind == ENTRY_VISIT) {
            visits = &o->visits[state.level == o->rules->n_levels];
            observe(visits, 1);
            /* A longer wait is that of a case from before go-live. */
            if (state.value == PHASE_VISITING && x->day - state.day <= ALERT_VISIT_DAYS)
                observe(&o->visit_days, x->day - state.day);
        } else if (x->value == state.value) {
            state.level = x->level;
        } else {
            if (state.value == PHASE_ASKING && asked != SW_DAY_NEVER)
                observe(&o->asking_days, x->day - asked);
            asked = SW_DAY_NEVER;
            state = *x;
        }
    }
}

static void measure_area(struct sw_outcomes *o, const struct sw_subject_record *r)
{
    for (uint32_t i = 0; i < r->entries.n; i++) {
        o->named.n += r->entries.at[i].kind == ENTRY_ALERT;
        o->named.sum += r->entries.at[i].kind == ENTRY_VOTE && r->entries.at[i].value == VOTE_NEEDY;
    }
}

void sw_outcomes_finish(struct sw_outcomes *o)
{
    for (uint32_t i = 0; i < o->records.n; i++) {
        if (sw_intern_text(&o->subjects, i).p[0] == AREA_KEY[0]) {
            measure_area(o, &o->records.at[i]);
        } else {
            find_needs(&o->records.at[i]);
            measure_household(o, &o->records.at[i]);
        }
    }
}
