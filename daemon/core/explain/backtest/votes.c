/* votes.c - supplies the informants' votes for a case that is not in the record.
 *
 * The engine chooses the informants and counts their votes. An informant who really voted on the
 * family at about that time gives the same vote. Any other vote is drawn, with the chance that the
 * county's record shows after the same earlier opinions. A draw depends only on the family, the
 * informant and the number of earlier votes, so that runs are repeatable and comparable. */
#include "backtest_internal.h"
#include <stdlib.h>

enum draw { DRAW_SILENT, DRAW_VOTE };

/* Returns a number in [0, 1) that is fixed by its arguments. */
static double draw(const struct sw_course *c, uint32_t cadre, uint32_t round, enum draw kind)
{
    const uint32_t words[] = {c->subject, cadre, round << 2 | kind};

    return (double)(sw_siphash((struct sw_hash_key){0}, words, sizeof(words)) >> 11) * 0x1p-53;
}

/* Adds to `opinions` the informants' votes in the cases that the backtest has simulated for this
 * subject. Returns how often `cadre` was asked. */
static uint32_t add_branch_votes(const struct sw_course *c, uint32_t cadre,
                                 const struct sw_need *need, struct sw_opinions *opinions)
{
    uint32_t asked = 0;

    for (uint32_t i = c->state->newest_case; i != SW_NONE; i = sw_case_at(c->e, i)->earlier) {
        const struct sw_case *was = sw_case_at(c->e, i);
        bool counts =
            was->closed == SW_DAY_NEVER || sw_need_on(c->track->record, was->closed) == need;

        for (const struct sw_asked *v = was->vote; v < was->vote + ASKED_MAX && v->cadre != SW_NONE;
             v++) {
            asked += v->cadre == cadre;
            if (counts && (v->cadre != cadre || opinions->own == VOTE_NONE))
                sw_opinions_add(opinions, v->cadre == cadre, v->answer);
        }
    }
    return asked;
}

/* Adds the recorded votes to the opinions. Returns the days between `day` and the nearest vote of
 * `cadre`, or INT32_MAX if there is none. */
static int32_t add_recorded_votes(const struct sw_course *c, uint32_t cadre, sw_day day,
                                  struct sw_opinions *opinions)
{
    const struct sw_subject_record *r = c->track->record;
    const struct sw_need *need = sw_need_on(r, day);
    int32_t nearest = INT32_MAX;

    for (uint32_t i = 0; i < r->entries.n; i++) {
        const struct sw_entry *x = &r->entries.at[i];

        if (x->kind != ENTRY_VOTE || sw_need_on(r, x->day) != need)
            continue;
        if (!sw_str_eq(sw_intern_text(&c->b->outcomes->voters, x->voter),
                       sw_cadre_id(c->e, cadre))) {
            sw_opinions_add(opinions, false, x->value);
        } else if (abs(x->day - day) < nearest) {
            nearest = abs(x->day - day);
            sw_opinions_add(opinions, true, x->value);
        }
    }
    return nearest;
}

/* Returns an informant's vote, or VOTE_UNSURE if none comes. */
static enum sw_vote vote_of(const struct sw_course *c, const struct sw_asked *asked, sw_day day)
{
    const struct sw_outcomes *o = c->b->outcomes;
    const struct sw_need *need = sw_need_on(c->track->record, day);
    struct sw_opinions opinions = {.is_in_need = need != NULL};
    uint32_t round = add_branch_votes(c, asked->cadre, need, &opinions);
    double chance;

    if (sw_is_area(c->subject))
        return VOTE_COPES;
    if (add_recorded_votes(c, asked->cadre, day, &opinions) <= VOTE_DAYS)
        return (enum sw_vote)opinions.own;
    chance = sw_needy_chance(o, &opinions);
    c->branch->is_drawn = true;
    if (draw(c, asked->cadre, round, DRAW_SILENT) >
        sw_mean_or((struct sw_mean){o->needy.n, o->questions}, 0.9))
        return VOTE_UNSURE;
    sw_course_count(c, SW_TALLY_DRAWN_MEAN, day, chance);
    sw_course_count(c, SW_TALLY_DRAWN_VARIANCE, day, chance * (1 - chance));
    return draw(c, asked->cadre, round, DRAW_VOTE) < chance ? VOTE_NEEDY : VOTE_COPES;
}

struct poll {
    const struct sw_course *course;
    sw_day day;
};

/* Lets all informants answer whose vote is awaited. */
static void answer(const void *ctx, int32_t n_asked)
{
    const struct poll *p = ctx;
    const struct sw_course *c = p->course;

    sw_course_count(c, SW_TALLY_QUESTIONS, p->day, n_asked);
    sw_course_count(c, SW_TALLY_NEW_QUESTIONS, p->day, n_asked);
    for (size_t i = 0; i < ASKED_MAX; i++) {
        struct sw_asked vote = sw_case_at(c->e, c->state->newest_case)->vote[i];

        if (vote.cadre != SW_NONE && vote.answer == VOTE_NONE) {
            vote.answer = (uint8_t)vote_of(c, &vote, p->day);
            sw_case_assume_vote(c->e, c->state->newest_case, i, vote);
        }
    }
}

bool sw_course_poll(const struct sw_course *c, sw_day day)
{
    return sw_case_poll(c->e, c->state->newest_case, answer, &(struct poll){c, day});
}
