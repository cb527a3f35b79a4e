/* restores.c - the invariants of a restore: it reuses no number, and lets no public notice run out
 * unconfirmed. */
#include "simulation.h"

static struct sw_str state_of(const struct sw_engine *e, uint32_t number)
{
    const uint32_t index = sw_case_find(e, number);

    return index == SW_NONE ? SW_STR("")
                            : e->rules->workflow->state[sw_case_at(e, index)->state].name;
}

static void check_numbers(struct checker *c, const struct sw_engine *e)
{
    const struct sw_numbers next = sw_engine_next_numbers(e);

    c->applied[INV_NUMBERS]++;
    for (size_t i = 0; i < SW_SERIES; i++) {
        if (next.of[i] < c->restore.next.of[i])
            violated(c, INV_NUMBERS, "series %zu is back at %lld", i, (long long)next.of[i]);
    }
}

static bool is_posted(struct sw_str state)
{
    return sw_str_has(state, "notice") || sw_str_has(state, "objection");
}

static void check_notices(struct checker *c, const struct sw_engine *e)
{
    uint32_t kept = 0;

    for (uint32_t i = 0; i < c->restore.unconfirmed.n; i++) {
        const uint32_t number = c->restore.unconfirmed.at[i];
        const struct sw_review_item *item = sw_review_find_key(e, "public_notice", number);

        if (item != NULL && item->state == SW_REVIEW_CLOSED)
            continue;
        if (sw_str_has(state_of(e, number), "audit"))
            violated(c, INV_NOTICE_CONFIRMED, "not that of case %u", number);
        if (!is_posted(state_of(e, number)))
            continue;
        c->applied[INV_NOTICE_CONFIRMED] +=
            sw_case_at(e, sw_case_find(e, number))->notice_ends < e->today;
        c->restore.unconfirmed.at[kept++] = number;
    }
    c->restore.unconfirmed.n = kept;
}

void check_restores(struct checker *c, const struct sw_engine *e, const char *line)
{
    if (strcmp(line, "restore") == 0) {
        check_numbers(c, e);
        c->restore.unconfirmed.n = 0;
        for (uint32_t i = 0; i < sw_case_count(e); i++) {
            if (is_posted(state_of(e, sw_case_number(e, i))))
                *SW_ADD(c->restore.unconfirmed) = sw_case_number(e, i);
        }
    }
    check_notices(c, e);
    c->restore.next = sw_engine_next_numbers(e);
}
