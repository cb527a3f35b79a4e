/* proposal_lines.c - the scenario lines about changes of staff that wait for a second person. */
#include "play.h"
#include <shouwang/engine/staff.h>
#include <stdio.h>

void do_propose(struct play *p, struct sw_str *word, size_t n)
{
    p->proposer = word[1];
    run_command(p, word + 2, n - 2);
    p->proposer = SW_STR("");
}

/* Returns the newest waiting proposal, or else the newest of all, or NULL. */
static const struct sw_proposal *newest(const struct play *p)
{
    const struct sw_engine *e = sw_service_engine(p->service);
    const struct sw_proposal *found;

    for (uint32_t i = 0; (found = sw_proposal_at(e, i)) != NULL; i++) {
        if (found->state == SW_PROPOSAL_WAITING)
            return found;
    }
    return sw_proposal_at(e, 0);
}

void do_proposal(struct play *p, struct sw_str *word, size_t n)
{
    const struct sw_proposal *proposal = newest(p);
    struct sw_arena arena = {0};
    char id[SW_MATCH_SIZE];
    struct sw_str line[5] = {SW_STR("event")};

    sw_match_id_format(proposal == NULL ? 1 : proposal->id, id);
    line[1] = sw_arena_printf(&arena, "proposal.%.*s", SW_STR_ARG(word[1]));
    line[2] = sw_arena_printf(&arena, "proposal/%s", id);
    line[3] = sw_arena_printf(&arena, "by=account/%.*s", SW_STR_ARG(word[2]));
    line[4] = n > 3 ? word[3]
                    : sw_arena_printf(&arena, "rows=%u", proposal == NULL ? 0 : proposal->rows.n);
    run_command(p, line, SW_COUNTOF(line));
    sw_arena_free(&arena);
}

bool expect_proposal(struct play *p, struct sw_str *word, size_t n)
{
    static const char *const states[] = {"waiting", "approved", "applied", "declined"};
    const struct sw_proposal *found = newest(p);
    struct sw_arena arena = {0};
    struct sw_buf all = {0};
    struct sw_str text;
    bool is_good = true;

    if (found == NULL)
        return false;
    sw_buf_printf(&all, "%s rows=%u skipped=%u;", states[found->state], found->rows.n,
                  found->skipped);
    for (uint32_t i = 0; i < found->rows.n; i++)
        sw_buf_printf(&all, " %.*s",
                      SW_STR_ARG(sw_intern_text(&found->texts, found->rows.at[i].text)));
    text = sw_directory_reveal(sw_engine_directory(sw_service_engine(p->service)), SW_SHOWN_ALL,
                               sw_buf_view(&all), &arena);
    for (size_t i = 2; i < n; i++)
        is_good &= sw_str_has(text, sw_arena_str(&arena, word[i]).p);
    if (!is_good)
        printf("# %.*s\n", SW_STR_ARG(text));
    sw_buf_free(&all);
    sw_arena_free(&arena);
    return is_good;
}
