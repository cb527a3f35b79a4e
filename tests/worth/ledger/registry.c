/* registry.c - a family's entry in the register on the first day, partly empty and partly wrong. */
#include "county.h"
#include <math.h>

static const char *const studies[] = {"none", "primary", "senior", "college"};
static const char *const jobs[] = {"none", "local", "away", "welfare", "farm"};
static const char *const products[] = {"grain", "vegetable", "fruit",  "tea",
                                       "herb",  "pig",       "cattle", "poultry"};

/* Draws the quality of the register, which differs between counties. */
void draw_registry(struct county *c)
{
    struct tell_dice *d = &c->dice;

    c->blank = tell_between(d, .1, .55);
    c->off = tell_between(d, .08, .35);
    c->badly_off = tell_between(d, .05, .25);
    c->missing_list = tell_between(d, .1, .5);
    c->strangers = tell_between(d, .05, .3);
}

static int8_t listed(struct county *c, bool has)
{
    return has && !tell_chance(&c->dice, c->missing_list);
}

/* Returns a neighbour's estimate of the savings and of the credit available from relatives. */
static int8_t cushion(struct county *c, const struct family *f)
{
    static const double above[] = {7000, 15000, 35000, 75000};
    double yuan = f->savings + f->relatives;
    int step = 0;

    while (step < 4 && yuan > above[step])
        step++;
    if (tell_chance(&c->dice, c->blank))
        return TELL_UNKNOWN;
    if (tell_chance(&c->dice, c->off + .15))
        step += tell_chance(&c->dice, .5) ? 1 : -1;
    return (int8_t)(step < 0 ? 0 : step > 4 ? 4 : step);
}

static double income(struct county *c, const struct family *f)
{
    struct tell_dice *d = &c->dice;

    if (tell_chance(d, c->blank))
        return TELL_UNKNOWN;
    return f->income * tell_lognormal(d, .95, tell_chance(d, c->badly_off) ? .7 : c->off);
}

/* 2 to 3 % are already monitored, and about 15 % were poor before 2021. */
static const char *kind(struct county *c, const struct family *f)
{
    struct tell_dice *d = &c->dice;
    bool weak = f->spare < 4000, was_poor = tell_chance(d, weak ? .35 : .12);

    if (tell_chance(d, f->poor || f->below ? .1 : weak ? .05 : .01))
        return tell_chance(d, .2) ? "sudden" : was_poor ? "unstable" : "edge";
    return was_poor ? "out" : "none";
}

static void register_member(struct county *c, struct member *m)
{
    struct tell_dice *d = &c->dice;
    enum job job = tell_chance(d, .1) ? FARM : m->job;
    int age = age_of(m, TELL_FIRST);

    m->id = tell_person(
        c->tell, c->now->id,
        &(struct tell_person){
            .relation = m->relation,
            .woman = m->woman,
            .birth = m->birth,
            .labor = (int8_t)(tell_chance(d, .04) ? TELL_UNKNOWN
                                                  : able(m, TELL_FIRST) != tell_chance(d, .03)),
            .pension = (int8_t)(m->pension > 0),
            .disabled = (int8_t)m->disabled,
            .student = studies[m->study],
            .job = age < 16 || m->study != NO_SCHOOL ? "none" : jobs[job],
        });
}

void register_family(struct county *c)
{
    struct family *f = c->now;
    const char *group = kind(c, f);
    double share = (f->special + .3 * f->farm) / fmax(1, f->income);
    int labor = 0;

    for (uint32_t i = 0; i < f->n; i++)
        labor += able(&f->m[i], TELL_FIRST);
    f->listed = group[0] == 'u' || group[0] == 'e' || group[0] == 's';
    f->id = tell_household(
        c->tell, &(struct tell_household){
                     .village = f->village,
                     .kind = group,
                     .dibao = f->dibao > 0,
                     .labor_n = (int8_t)(tell_chance(&c->dice, .15) ? TELL_UNKNOWN : labor),
                     .income_12m = income(c, f),
                     .land_mu = f->mu,
                     .house_lived = !f->town_house || tell_chance(&c->dice, .7),
                     .product = f->special > 0 || f->farm > 3000 ? products[f->product] : NULL,
                     .product_share = fmin(1, share),
                     .car = listed(c, f->car),
                     .town_house = listed(c, f->town_house),
                     .business = listed(c, f->business > 0 && !f->salary),
                     .public_salary = listed(c, f->salary),
                     .cushion = cushion(c, f),
                 });
    for (uint32_t i = 0; i < f->n; i++)
        register_member(c, &f->m[i]);
}
