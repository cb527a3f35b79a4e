/* memo.c - checks that the memo's fingerprint changes whenever a household's results do. */
#include "core/engine/state/frame/memo.h"
#include "core/engine/benefits/referrals.h"
#include "core/engine/state/frame/income.h"
#include "office/register/register.h"
#include "simulation.h"

/* Checks that no person is listed in another household, without which the memo is not asked. */
static bool is_listed_at_home(const struct sw_engine *e, uint32_t household)
{
    const struct sw_person *all = e->registry.person;
    uint32_t p = e->registry.household[household].first_person;

    while (p != SW_NONE && (all[p].listed_in == household || all[p].listed_in == SW_NONE))
        p = all[p].next_in_household;
    return p == SW_NONE;
}

/* Returns a text of all that the county's lists ask of a household, without using the memo. */
static struct sw_str describe(struct sw_engine *view, uint32_t household)
{
    struct sw_memo *memo = view->memo;
    const struct sw_income income = sw_income_of(view, household);
    struct sw_buf text = {0};
    size_t n;
    const struct sw_claim *claims = sw_claims_of(view, household, NULL, &n);

    view->memo = NULL;
    sw_buf_printf(
        &text, "income %lld %d, to enter %zu, claims", (long long)income.rank_key, income.is_near,
        is_listed_at_home(view, household) ? sw_family_differences(view, household).n : 0);
    view->memo = memo;
    for (const struct sw_claim *c = claims; c < SW_ARRAY_END(claims, n); c++)
        sw_buf_printf(&text, " %u/%u:%d%d%d", c->rule, c->person, c->status, c->qualifies,
                      sw_referral_of(view, c).state);
    return sw_buf_move(&text, &view->arena);
}

void check_memo(struct checker *c, const struct sw_engine *e)
{
    struct sw_engine *view = sw_view_open(e, e->rules, e->today);

    if (c->memo == NULL)
        c->memo = sw_memo_new(e->registry.key);
    view->memo = c->memo;
    for (uint32_t h = 0; h < sw_household_count(e); h++) {
        const struct sw_str kept = sw_memo_get(view, h, MEMO_CLAIMS, describe);
        const struct sw_str now = describe(view, h);

        c->applied[INV_MEMO]++;
        if (!sw_str_eq(kept, now))
            violated(c, INV_MEMO, "%.*s has %.*s, but the memo says %.*s",
                     SW_STR_ARG(sw_household_id(e, h)), SW_STR_ARG(now), SW_STR_ARG(kept));
    }
    sw_view_close(view);
}
