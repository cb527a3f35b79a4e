/* derive.c - the steps of sw_derive(), in their order. */
#include "core/engine/feeds/derive/derive_internal.h"

/* Checks whether a table has vouched for a row since an answer. */
static bool is_stated_again(const struct row *r, statement answer)
{
    EACH_IN(s, r->said) {
        if (s > answer && s->answer == SW_NO_ANSWER && s->by.is_reviewed)
            return true;
        if (s > answer && s->answer == SW_NO_ANSWER && sw_derive_precedes(answer, s))
            return true;
    }
    return false;
}

/* Checks whether a person has found a row to be another record once more. That lapses when the
 * other record's file is retracted, and when a later table gives a moved bill back. */
static bool is_duplicate(const struct derivation *d, const struct row *r)
{
    EACH_IN(answer, r->said) {
        if (answer->answer != SW_ANSWER_DUPLICATE)
            continue;
        if (answer->other == SW_NONE)
            return true;
        for (statement kept = d->all; kept < d->all + d->n; kept++) {
            if (kept->contents == answer->other && row_of(d, kept) != r &&
                (have_same_owner(kept, answer) || !is_stated_again(r, answer)))
                return true;
        }
    }
    return false;
}

static void conclude(const struct derivation *d, const struct row *r)
{
    struct sw_row_outcome *chosen = outcome_of(d, r->chosen);

    EACH_IN(s, r->said)
        outcome_of(d, s)->chosen = (uint32_t)(r->chosen - d->all);
    if (r->doubt != nullptr)
        ask(d, r->doubt, SW_ASK_RETURNED, r->rival);
    if (r->overruled != nullptr)
        outcome_of(d, r->overruled)->is_overruled = true;
    chosen->left = r->left;
    chosen->counts = chosen->counts && !r->is_duplicate;
}

const struct sw_row_outcome *sw_derive(const struct sw_row_statement *all, uint32_t n,
                                       enum sw_doubt_policy policy, struct sw_arena *arena)
{
    struct derivation d = {.all = all,
                           .n = n,
                           .policy = policy,
                           .arena = arena,
                           .out = SW_ARENA_ARRAY(arena, struct sw_row_outcome, n + 1),
                           .row = SW_ARENA_ARRAY(arena, struct row, n + 1)};

    for (uint32_t i = 0; i < n; i++)
        d.out[i] = (struct sw_row_outcome){
            .bill = SW_NONE, .other = SW_NONE, .similar = SW_NONE, .likeness = SW_UNLIKE};
    sw_derive_rows(&d);
    for (uint32_t i = 0; i < d.n_rows; i++)
        sw_derive_choose(&d, &d.row[i]);
    sw_derive_twins(&d);
    for (struct row *r = d.row; r < d.row + d.n_rows; r++) {
        r->is_duplicate = is_duplicate(&d, r);
        if (is_valid(r) && !r->chosen->is_refund)
            outcome_of(&d, r->chosen)->counts = true;
    }
    sw_derive_refunds(&d);
    for (uint32_t i = 0; i < d.n_rows; i++) {
        if (d.row[i].said.n > 0)
            conclude(&d, &d.row[i]);
    }
    sw_derive_namesakes(&d);
    return d.out;
}
