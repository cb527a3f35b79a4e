/* serious.c - checks that no input but a person's act closes a serious case, or makes its visit due
 * later than its level allows.
 *
 * The check does not ask the engine which cases are serious. A case counts from the first line
 * after which it is orange or red, until it ends or a person acts. */
#include "simulation.h"

/* Checks whether the line is a person's act on cases, or takes the county back to a backup. */
static bool is_act(const char *line)
{
    static const char *const words[] = {
        "reply ",           "act ",         "case.act",       "visit.done",
        "household visit ", "verdict=",     "review approve", "review.approve",
        "person.erase",     "person erase", "restore"};

    for (size_t i = 0; i < SW_COUNTOF(words); i++) {
        const char *at = strstr(line, words[i]);

        if (at != NULL && (at == line || at[-1] == ' '))
            return true;
    }
    return false;
}

/* Returns the open case of the subject with this id, or of the household that has absorbed it. */
static const struct sw_case *case_of(const struct sw_engine *e, const struct serious_case *was)
{
    const uint32_t subject = sw_is_area(was->subject)
                                 ? was->subject
                                 : sw_registry_household(&e->registry, sw_str(was->household));
    const uint32_t index = subject == SW_NONE ? SW_NONE : sw_open_case(e, subject);

    return index == SW_NONE ? NULL : sw_case_at(e, index);
}

/* Returns when the first of the case's visits of this kind or a graver one is due, or 0. The date
 * follows today's calendar, so that a change of holidays moves both sides of a comparison. */
static sw_time first_due(const struct sw_engine *e, const struct sw_duty *duty,
                         enum sw_duty_kind least)
{
    struct sw_case visits = {.closed = SW_DAY_NEVER};

    for (enum sw_duty_kind kind = least; kind < DUTY_KINDS; kind++)
        visits.duty[kind] = duty[kind];
    return sw_case_due(e, &visits);
}

/* Checks whether a visit of this kind or a graver one has taken the time of a lower level, which is
 * no lower than the case's, or has made way for a new alert after that. */
static bool has_followed_level(const struct sw_case *c, const struct serious_case *was,
                               enum sw_duty_kind least)
{
    for (enum sw_duty_kind kind = least; kind < DUTY_KINDS; kind++) {
        const struct sw_duty *d = &c->duty[kind];
        const uint8_t own = kind == DUTY_RED ? LEVEL_RED : LEVEL_ORANGE;

        if (d->raised == 0 || was->duty[kind].raised == 0)
            continue;
        if (d->raised == was->duty[kind].raised
                ? d->level < was->duty[kind].level && d->level >= c->level
                : was->duty[kind].level < own)
            return true;
    }
    return false;
}

/* Checks whether the family had been moved, and its case has ended without a level. */
static bool has_ended_evacuated(const struct sw_engine *e, const struct serious_case *was)
{
    const uint32_t index = sw_case_find(e, was->number);

    return index != SW_NONE && sw_case_at(e, index)->level == 0 && was->is_evacuated;
}

/* Checks whether an evacuation's warning has gone since its red visit was raised. */
static bool has_lost_warning(const struct sw_engine *e, const struct sw_case *c,
                             const struct serious_case *was)
{
    const sw_time raised = was->duty[DUTY_RED].raised;
    size_t n;
    const struct sw_hit *hits = sw_hits(e, c->subject, &n);

    for (size_t i = 0; i < n && raised != 0; i++) {
        if (e->rules->rule[hits[i].rule].evacuates && hits[i].since >= sw_local_day(e, raised))
            return !sw_hit_counts(&hits[i]) && (was->is_evacuated || c->duty[DUTY_RED].raised != 0);
    }
    return false;
}

static void check_case(struct checker *checker, const struct sw_engine *e,
                       const struct serious_case *was)
{
    const struct sw_case *c = case_of(e, was);

    checker->applied[INV_SERIOUS_STAYS] += c == NULL || c->level < was->level;
    if (c == NULL) {
        if (!exempt(checker, EX_WARNING_OVER, has_ended_evacuated(e, was)))
            violated(checker, INV_SERIOUS_STAYS, "case %u has ended", was->number);
        return;
    }
    for (enum sw_duty_kind kind = DUTY_ORANGE; kind < DUTY_KINDS && !was->is_paused; kind++) {
        const sw_time before = first_due(e, was->duty, kind);
        const sw_time now = first_due(e, c->duty, kind);

        /* A visit whose alert has yet to leave may still be held. */
        if (before != 0 && !has_followed_level(c, was, kind) &&
            (now == 0 ? sw_owed_visit_level(c) < was->duty[kind].level : now > before) &&
            !exempt(checker, EX_WARNING_OVER, has_lost_warning(e, c, was)))
            violated(checker, INV_SERIOUS_STAYS,
                     "the visit of case %u is due at %lld instead of %lld", was->number,
                     (long long)(now / SW_SECOND), (long long)(before / SW_SECOND));
    }
}

static bool was_serious(const struct checker *checker, const struct sw_engine *e,
                        const struct sw_case *c)
{
    for (size_t i = 0; i < checker->serious.n; i++) {
        if (case_of(e, &checker->serious.at[i]) == c)
            return true;
    }
    return false;
}

void check_serious_cases(struct checker *checker, const struct sw_engine *e, const char *line)
{
    const bool acts = is_act(line);
    struct serious_cases now = {0};

    for (size_t i = 0; i < checker->serious.n && !acts; i++)
        check_case(checker, e, &checker->serious.at[i]);
    for (uint32_t i = 0; i < sw_open_count(e) && !e->ctx.setup; i++) {
        const struct sw_case *c = sw_case_at(e, sw_open_index(e, i));
        const bool owes_visit = c->duty[DUTY_ORANGE].raised != 0 || c->duty[DUTY_RED].raised != 0;
        struct serious_case *s;

        if (e->rules->workflow->state[c->state].cleared ||
            !(c->level >= LEVEL_ORANGE || owes_visit || (!acts && was_serious(checker, e, c))))
            continue;
        s = SW_ADD(now);
        *s = (struct serious_case){.subject = c->subject,
                                   .number = c->number,
                                   .level = c->level,
                                   .is_paused = c->clock.paused != 0,
                                   .is_evacuated = c->is_evacuated};
        memcpy(s->duty, c->duty, sizeof(s->duty));
        snprintf(s->household, sizeof(s->household), "%.*s", SW_STR_ARG(subject_id(e, c->subject)));
    }
    free(checker->serious.at);
    checker->serious = now;
}
