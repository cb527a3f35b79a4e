/* main.c - months SEED HOUSEHOLDS DIR: simulates a county for 27 months and writes its files. */
#include "county.h"
#include <stdio.h>
#include <stdlib.h>

/* Draws the parameters that differ between counties, from wide ranges. */
static void draw(struct county *c, uint64_t seed)
{
    static const char *const offices[] = {"medical", "work", "edu",  "farm",
                                          "aid",     "loan", "care", "disaster.loss"};
    struct tell_dice *d = &c->d;

    *d = tell_dice(seed, 1);
    c->wealth = tell_between(d, 0.99, 1.12);
    c->saving = tell_between(d, 0.9, 1.2);
    c->blows = tell_between(d, 0.9, 1.15);
    c->illness = tell_between(d, 0.95, 1.08);
    c->silence = tell_between(d, 0.03, 0.18);
    c->no_income = tell_between(d, 0.15, 0.6);
    c->wrong_income = tell_between(d, 0.1, 0.5);
    c->ghosts = tell_between(d, 0.05, 0.35);
    c->lists = tell_between(d, 0.05, 0.5);
    c->guess = tell_between(d, 0.1, 0.7);
    for (int i = 0; i < OFFICES_LATE; i++) {
        c->late[i].office = offices[tell_below(d, SW_COUNTOF(offices))];
        c->late[i].from = some_day(d, MONTH_TOLD + (int)tell_below(d, 13));
        c->late[i].to = c->late[i].from + 20 + (sw_day)tell_below(d, 50);
    }
}

static void live(struct county *c, struct home *h, const struct village *v)
{
    home_found(c, h, v);
    for (int m = 0; m < MONTHS; m++) {
        if (h->gone <= month_day(m))
            break;
        if (m == MONTH_TOLD)
            register_home(c, h);
        fall_ill(c, h, m);
        have_accidents(c, h, m);
        look_after(c, h, m);
        be_struck(c, h, m);
        go_to_school(c, h, m);
        do_chores(c, h, m);
        live_month(c, h, m);
        judge(h, m);
    }
    if (h->gone > TELL_FIRST) { /* otherwise no member is left to register */
        tell_all(c, h);
        write_truth(c, h);
        count_home(h);
    }
    free(h->loads.at);
    free(h->said.at);
}

int main(int argc, char **argv)
{
    struct county c = {0};
    uint64_t seed;
    uint32_t households;

    if (argc != 4 || (households = (uint32_t)strtoul(argv[2], NULL, 10)) == 0) {
        fprintf(stderr, "usage: %s SEED HOUSEHOLDS DIR\n", argv[0]);
        return 2;
    }
    SW_ASSERT(month_day(MONTH_YEAR) == TELL_YEAR && month_day(MONTHS) == TELL_END);
    seed = strtoull(argv[1], NULL, 10);
    c.t = tell_open(argv[3]);
    draw(&c, seed);
    county_found(&c, households);
    for (uint32_t i = 0; i < households; i++) {
        struct home h = {.d = tell_dice(seed, 1000 + i)};

        live(&c, &h, &c.villages.at[(uint64_t)i * c.villages.n / households]);
    }
    tell_close(c.t);
    print_summary(&c);
    free(c.villages.at);
    return 0;
}
