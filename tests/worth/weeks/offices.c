/* offices.c - the offices' records and reports. No error rates are published, so they are drawn
 * from wide ranges. */
#include "county.h"
#include <stdarg.h>
#include <stdio.h>

void offices_open(struct county *c)
{
    c->blank = tell_between(&c->paper, 0.1, 0.55);
    c->wrong = tell_between(&c->paper, 0.03, 0.2);
    c->slips = tell_between(&c->paper, 0.003, 0.03);
    for (int o = 0; o < OFFICES; o++) {
        bool prompt = o == INSURER || o == TOWN || o == WORKS;

        c->office[o].share = tell_between(&c->paper, prompt ? 0.85 : 0.65, 0.99);
        c->office[o].delay = tell_between(&c->paper, 1, prompt ? 8 : 20);
        c->office[o].batch = from_to(&c->paper, 1, prompt ? 14 : 30);
        /* usually after the simulated period */
        c->office[o].silent = TELL_FIRST + from_to(&c->paper, 0, 1200);
    }
}

static sw_day arrival(struct county *c, enum office o, sw_day day)
{
    day += (sw_day)tell_lognormal(&c->paper, c->office[o].delay, 0.8);
    if (day >= c->office[o].silent)
        day = later(day, c->office[o].silent + 42);
    return day + c->office[o].batch - 1 - day % c->office[o].batch;
}

static sw_day send_row(struct county *c, enum office o, const char *type, enum tell_of of,
                       uint32_t who, sw_day day, const char *data)
{
    sw_day told = arrival(c, o, day);

    if (told >= TELL_END || !tell_chance(&c->paper, c->office[o].share))
        return SW_DAY_NEVER;
    tell_event(c->tell, type, of, who, day, told, "%s", data);
    if (tell_chance(&c->paper, c->slips)) { /* entered twice, or for the wrong row */
        uint32_t other = who > 0 ? who - tell_below(&c->paper, 2) : who;
        uint32_t slip = tell_event(c->tell, type, of, other, day, told, "%s", data);

        tell_taken_back(c->tell, slip, arrival(c, o, told + 3));
    }
    return told;
}

sw_day say(struct family *f, const struct member *m, enum office o, double seen, const char *type,
           const char *data, ...)
{
    char text[256];
    va_list ap;

    if (!tell_chance(&f->county->paper, seen))
        return SW_DAY_NEVER;
    va_start(ap, data);
    vsnprintf(text, sizeof(text), data, ap);
    va_end(ap);
    return send_row(f->county, o, type, m ? TELL_PERSON : TELL_HOUSEHOLD, m ? m->id : f->id,
                    f->today, text);
}

sw_day say_village(struct county *c, const struct village *v, enum office o, sw_day day,
                   const char *type, const char *data, ...)
{
    char text[256];
    va_list ap;

    va_start(ap, data);
    vsnprintf(text, sizeof(text), data, ap);
    va_end(ap);
    return send_row(c, o, type, TELL_VILLAGE, v->id, day, text);
}

/* Reports the end of a condition `weeks` from now, but only if its start was reported. */
void say_over(struct family *f, const struct member *m, enum office o, sw_day told, int weeks,
              const char *type)
{
    if (told != SW_DAY_NEVER)
        send_row(f->county, o, type, m ? TELL_PERSON : TELL_HOUSEHOLD, m ? m->id : f->id,
                 f->today + 7 * weeks, "");
}

static double guessed(struct county *c, double amount, double doubt)
{
    return tell_chance(&c->paper, c->blank)
               ? TELL_UNKNOWN
               : tell_lognormal(&c->paper, amount, doubt + 2 * c->wrong);
}

/* Richer families own more, but the lists also hold cars sold long ago and names lent to firms. */
static int8_t listed(struct family *f, double share)
{
    struct county *c = f->county;

    if (tell_chance(&c->paper, c->blank / 2))
        return TELL_UNKNOWN;
    return tell_chance(&c->paper, share * (c->wrong + 2 * f->reserve / (f->reserve + 60000)));
}

void enrol(struct family *f)
{
    static const char *const watched[] = {"unstable", "edge", "sudden"};
    struct county *c = f->county;
    struct tell_dice *d = &c->paper;
    struct tell_household h = {.village = f->village->id, .dibao = f->dibao};
    bool poor = tell_lognormal(d, f->income / f->n, 0.2) < 2 * LINE;
    double means = guessed(c, f->reserve, 0.4);

    h.kind = tell_chance(d, poor ? 0.35 : 0.1) ? "out" : "none";
    if (tell_chance(d, poor ? 0.08 : 0.005))
        h.kind = watched[tell_below(d, SW_COUNTOF(watched))];
    h.income_12m = guessed(c, 0.9 * f->income, 0.1); /* people understate it */
    h.land_mu = guessed(c, f->farm / 1500, 0.3);
    h.house_lived = !tell_chance(d, c->wrong / 2);
    h.product = h.land_mu < 0 ? NULL : f->village->product;
    h.product_share = f->farm / f->income * tell_between(d, 0.6, 1.4);
    h.car = listed(f, 0.33);
    h.town_house = listed(f, 0.13);
    h.business = listed(f, 0.07);
    h.public_salary = listed(f, 0.04);
    h.cushion =
        (int8_t)(means < 0 ? TELL_UNKNOWN
                           : (means > 7e3) + (means > 15e3) + (means > 33e3) + (means > 1e5));
    for (int i = 0; i < f->n; i++)
        h.labor_n = (int8_t)(h.labor_n + f->member[i].is.labor);
    f->id = tell_household(c->tell, &h);
    for (int i = 0; i < f->n; i++) {
        struct tell_person p = f->member[i].is;

        if (f->member[i].age >= 22 && tell_chance(d, c->wrong / 2))
            p.labor = !p.labor;
        if (tell_chance(d, c->blank / 2)) {
            p.labor = p.pension = TELL_UNKNOWN;
            p.job = p.student = NULL;
        }
        f->member[i].id = tell_person(c->tell, f->id, &p);
    }
}
