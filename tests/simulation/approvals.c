/* approvals.c - the invariant that the approvals of one entry or exit come from different people.
 * It takes each approver from the line that moved the case, and not from the engine's record. */
#include "simulation.h"

/* The moves that are approvals. Those of an exit have the prefix "exit_". */
static const struct {
    const char *from, *to;
} approvals[APPROVALS] = {
    {"review", "notice"}, {"audit", "decision"}, {"decision", "admitted monitoring cleared"}};

static struct chain *chain_of(const struct checker *c, uint32_t number)
{
    for (size_t i = 0; i < c->chains.n; i++) {
        if (c->chains.at[i].number == number)
            return &c->chains.at[i];
    }
    return NULL;
}

static void restart_chain(struct chain *chain, uint32_t proposer)
{
    chain->proposer = proposer;
    for (size_t i = 0; i < APPROVALS; i++)
        chain->approver[i] = SW_NONE;
}

bool has_other_approver(const struct checker *c, uint32_t number, uint32_t cadre)
{
    const struct chain *chain = chain_of(c, number);

    /* An approver is unknown, and so not the cadre, if the approval came with a backup. */
    return chain != NULL && (chain->approver[0] != cadre || chain->approver[1] != cadre);
}

static const char *without_exit(const char *state)
{
    return strncmp(state, "exit_", 5) == 0 ? state + 5 : state;
}

/* Returns the position of the approval that a move is, or APPROVALS. */
static size_t approval_of(const char *from, const char *to)
{
    size_t i = 0;

    if (strcmp(from, "exit_decision") == 0 && strcmp(to, "cleared") != 0)
        return APPROVALS;
    while (i < APPROVALS && (strcmp(without_exit(from), approvals[i].from) != 0 ||
                             strstr(approvals[i].to, without_exit(to)) == NULL))
        i++;
    return i;
}

/* Checks whether a move goes back to the start of its procedure, which keeps the proposer. */
static bool is_repeat(const char *from, const char *to)
{
    return (strcmp(to, "consent") == 0 || strcmp(to, "exit_review") == 0) &&
           strstr("checking review notice objection audit decision", without_exit(from)) != NULL;
}

static void check_move(struct checker *c, struct chain *chain, const char *to, uint32_t actor)
{
    size_t step = approval_of(chain->state, to);

    if (is_repeat(chain->state, to))
        restart_chain(chain, chain->proposer);
    else if (strcmp(to, "consent") == 0 || strcmp(to, "exit_review") == 0)
        restart_chain(chain, strcmp(chain->state, "clearance") == 0 ? SW_NONE : actor);
    if (step == APPROVALS || exempt(c, EX_APPROVER_UNKNOWN, actor == SW_NONE))
        return;
    c->applied[INV_ONE_APPROVAL] += step > 0;
    for (size_t i = 0; i < step; i++) {
        if (chain->approver[i] == actor || chain->proposer == actor)
            violated(c, INV_ONE_APPROVAL, "in case %u, one person gave the %s and the %s",
                     chain->number, chain->proposer == actor ? "proposal" : approvals[i].from,
                     chain->state);
    }
    chain->approver[step] = actor;
}

void check_approvals(struct checker *c, const struct sw_engine *e, const char *line)
{
    if (exempt(c, EX_APPROVERS_FORGOTTEN, sw_str_starts(sw_str(line), SW_STR("restore"))))
        c->chains.n = 0;
    for (uint32_t i = 0; i < sw_case_count(e); i++) {
        struct chain *chain = chain_of(c, sw_case_number(e, i));
        char state[sizeof(chain->state)];

        snprintf(state, sizeof(state), "%.*s",
                 SW_STR_ARG(e->rules->workflow->state[sw_case_at(e, i)->state].name));
        if (chain == NULL) {
            chain = SW_ADD(c->chains);
            chain->number = sw_case_number(e, i);
            restart_chain(chain, SW_NONE);
        } else if (strcmp(state, chain->state) != 0) {
            check_move(c, chain, state, actor_of(e, line));
        }
        memcpy(chain->state, state, sizeof(state));
    }
}
