/* procedure.c - the invariants of entry into monitoring and exit from it. The order of the steps is
 * written out here, so that a mistake in cases.yaml is found too. */
#include "core/engine/cases/monitoring/procedure.h"
#include "core/engine/cases/monitoring/objections.h"
#include "core/model/register/members.h"
#include "simulation.h"

enum { NOTICE_DAYS = 5 };

/* The states from which each step may be reached by one line. */
static const struct {
    const char *state, *before[4];
} order[] = {
    {"consent", {"visited", "helping", "green"}},
    {"checking", {"consent"}},
    {"review", {"checking"}},
    {"notice", {"review", "objection"}},
    {"audit", {"notice", "objection"}},
    {"decision", {"audit"}},
    {"exit_notice", {"exit_review", "exit_objection"}},
    {"exit_audit", {"exit_notice", "exit_objection"}},
    {"exit_decision", {"exit_audit"}},
    {"cleared", {"exit_decision", "clearance", "recheck"}},
};

static bool may_follow(struct checker *c, struct sw_str state, const char *before)
{
    size_t i = 0;

    while (i < SW_COUNTOF(order) && !sw_str_is(state, order[i].state))
        i++;
    c->applied[INV_STEP_ORDER] += i < SW_COUNTOF(order);
    for (size_t k = 0; i < SW_COUNTOF(order) && k < SW_COUNTOF(order[i].before); k++) {
        if (order[i].before[k] != NULL && strcmp(order[i].before[k], before) == 0)
            return true;
    }
    return i == SW_COUNTOF(order);
}

static void check_new_alert(struct checker *c, const struct sw_engine *e, const struct sw_case *now,
                            struct progress *was, const char *line)
{
    char approval[32];

    snprintf(approval, sizeof(approval), "act %u agreed", now->number);
    c->applied[INV_EXIT_ALERT] += was->has_new_alert && strcmp(was->state, "exit_decision") == 0 &&
                                  sw_str_starts(sw_str(line), sw_str(approval));
    if (was->has_new_alert && e->rules->workflow->state[now->state].cleared)
        violated(c, INV_EXIT_ALERT, "case %u did", now->number);
    /* No timer runs before go-live. A notice that is over by then ends at once. */
    if (e->rules->workflow->state[now->state].lasts > 0 && now->wake > e->now) {
        const bool is_held = e->ctx.backfill || sw_public_notice_is_held(e, now);

        c->applied[INV_NOTICE_END] += sw_case_has_new_alert(e, now) && !is_held;
        if (now->wake > sw_day_end(e->rules->schema->zone, now->notice_ends) &&
            !exempt(c, EX_NOTICE_HELD, is_held))
            violated(c, INV_NOTICE_END, "one did in case %u", now->number);
    }
    was->has_new_alert = sw_case_has_new_alert(e, now);
}

/* Checks a case that has just changed its state, in case a merge has closed it. */
static void check_merge(struct checker *c, const struct sw_engine *e, const struct sw_case *now,
                        bool was_entering)
{
    const struct sw_workflow *l = e->rules->workflow;
    uint32_t into, heir;
    bool goes_on;

    if (sw_is_area(now->subject) || !sw_str_is(l->outcome[now->outcome].name, "merged"))
        return;
    into = e->registry.household[now->subject].merged_into;
    into = into == SW_NONE ? now->subject : into;
    heir = sw_open_case(e, into);
    goes_on = heir != SW_NONE && l->state[sw_case_at(e, heir)->state].procedure == PROCEDURE_ENTRY;
    c->applied[INV_ENTRY_MERGE] += (was_entering || goes_on) && !sw_is_monitored(e, into);
    if (was_entering && !goes_on && !exempt(c, EX_MERGED_INTO_MONITORED, sw_is_monitored(e, into)))
        violated(c, INV_ENTRY_MERGE, "not that of case %u", now->number);
}

/* Returns a value that changes when the case's household merges, moves, ends or comes back. */
static uint64_t family_of(const struct sw_engine *e, const struct sw_case *now)
{
    const struct sw_registry *r = &e->registry;
    uint64_t merged = 0;

    if (sw_is_area(now->subject))
        return 0;
    for (uint32_t h = 0; h < r->household_id.count; h++)
        merged += r->household[h].merged_into == now->subject;
    /* Joining a household to its national number is stored as a merge, but adds no family. */
    merged -= r->household[now->subject].standing.is_joined;
    return (uint64_t)sw_place_of(e, now->subject) << 32 | (uint64_t)now->subject << 12 |
           merged << 1 | sw_household_has_ended(&r->household[now->subject]);
}

/* Checks the notice behind an audit or decision that has just been given. */
static void check_notice(struct checker *c, const struct sw_engine *e, const struct sw_case *now,
                         const struct progress *was)
{
    const struct sw_review_item *item;

    c->applied[INV_OWN_NOTICE] += was->posted != 0;
    if (was->posted != 0 && was->posted_family != family_of(e, now) &&
        !exempt(c, EX_NOTICE_NEEDLESS, was->is_needless))
        violated(c, INV_OWN_NOTICE, "not that of case %u", now->number);
    for (uint32_t i = 0; (item = sw_review_at(e, i)) != NULL; i++) {
        if (strcmp(item->kind, "objection") != 0 || item->key != OBJECTION_TO_NOTICE ||
            item->household != now->subject || item->at > now->posted_until)
            continue;
        c->applied[INV_OBJECTION]++;
        if (item->state == SW_REVIEW_WAITING)
            violated(c, INV_OBJECTION, "one did in case %u", now->number);
    }
}

/* Checks the approval, if any, by which a case has just left the state `was`. */
static void check_approver(struct checker *c, const struct sw_engine *e, const struct sw_case *now,
                           struct progress *was)
{
    const struct sw_workflow_state *st = &e->rules->workflow->state[now->state];
    const uint32_t by = now->verdict_by + 1;
    const bool audits = sw_str_has(st->name, "decision");
    const bool decides = strcmp(was->state, "decision") == 0
                             ? sw_str_is(st->name, "admitted") || sw_str_is(st->name, "monitoring")
                             : strcmp(was->state, "exit_decision") == 0 && st->cleared;

    if (strstr(was->state, "review") != NULL)
        was->reviewer = by;
    if (was->state[0] == '\0' || !(audits || decides))
        return;
    check_notice(c, e, now, was);
    c->applied[INV_APPROVERS]++;
    if (by == now->proposer + 1 || by == was->reviewer || (decides && by == was->auditor))
        violated(c, INV_APPROVERS, "not in case %u", now->number);
    was->auditor = by;
}

/* Notes any change of the case's household, and checks whether that explains a step back. */
static bool follow_family(struct checker *c, const struct sw_engine *e, const struct sw_case *now,
                          struct progress *was, const char *line)
{
    const struct sw_workflow *l = e->rules->workflow;
    const struct sw_workflow_state *st = &l->state[now->state];
    const uint8_t before = sw_workflow_state(l, sw_str(was->state));
    const uint64_t family = st->procedure == PROCEDURE_NONE ? 0 : family_of(e, now);
    const bool has_changed = family != 0 && family != was->family;

    was->family = family;
    if (strstr(line, "person.erase") != NULL) {
        exempt(c, EX_RENUMBERED, family != 0 && was->posted != 0 && was->posted_family != family);
        was->posted_family = family;
    }
    if (!has_changed)
        return false;
    was->is_needless = sw_is_monitored(e, now->subject) == (st->procedure == PROCEDURE_ENTRY);
    return before != WORKFLOW_REFUSED && l->state[before].procedure == st->procedure &&
           before > now->state;
}

void check_procedure(struct checker *c, const struct sw_engine *e, const char *line)
{
    if (exempt(c, EX_STEPS_FORGOTTEN, sw_str_starts(sw_str(line), SW_STR("restore"))))
        c->progress.n = 0;
    for (uint32_t i = 0; i < sw_case_count(e); i++) {
        struct sw_str state = e->rules->workflow->state[sw_case_at(e, i)->state].name;
        struct progress *was;
        bool repeats;

        if (i == c->progress.n)
            *SW_ADD(c->progress) = (struct progress){.posted = 0};
        was = &c->progress.at[i];
        check_new_alert(c, e, sw_case_at(e, i), was, line);
        repeats = follow_family(c, e, sw_case_at(e, i), was, line);
        if (sw_str_is(state, was->state))
            continue;
        if (was->state[0] != '\0' && !may_follow(c, state, was->state) &&
            !exempt(c, EX_STEPS_AFTER_MOVE, repeats))
            violated(c, INV_STEP_ORDER, "case %u went from %s to %.*s", sw_case_number(e, i),
                     was->state, SW_STR_ARG(state));
        if (was->state[0] != '\0')
            check_merge(c, e, sw_case_at(e, i), was->is_entering);
        check_approver(c, e, sw_case_at(e, i), was);
        was->is_entering =
            e->rules->workflow->state[sw_case_at(e, i)->state].procedure == PROCEDURE_ENTRY;
        if (strstr(was->state, "review") != NULL) {
            was->posted = e->today;
            was->posted_family = was->family;
        }
        c->applied[INV_NOTICE_DAYS] += sw_str_has(state, "audit") && was->posted != 0;
        if (sw_str_has(state, "audit") &&
            e->now < sw_day_end(e->rules->schema->zone, was->posted + NOTICE_DAYS))
            violated(c, INV_NOTICE_DAYS, "not that of case %u", sw_case_number(e, i));
        snprintf(was->state, sizeof(was->state), "%.*s", SW_STR_ARG(state));
    }
}
