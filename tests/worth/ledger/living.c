/* living.c - work, school, housing, and support that stops. Per 100 000 households and year, 6 000
 * lose work, 300 houses are inspected, 40 pupils drop out for good, and 1 500 benefits change. */
#include "county.h"
#include <math.h>

static void lose_work(struct county *c, struct member *m)
{
    static const char *const why[] = {"cut", "cut", "back", "back", "closed", "other"};
    struct tell_dice *d = &c->dice;
    sw_day from = some_day(c), back = from + 5 + days(c, 55, .9), told;
    bool old = age_of(m, from) > 52;

    if (from > m->gone)
        return;
    if (old && tell_chance(d, .35)) /* too old to be hired again */
        back = TELL_END;
    told = say(c, WORK_LOST, m->id, from, "\"reason\":\"%s\"", why[tell_below(d, 6)]);
    if (!m->stranger) {
        lose_earner(c, m, WORK, from, back, told);
        if (tell_chance(d, .06)) /* the last months' wages are unpaid */
            spend(c, WORK, from, m->wage * tell_between(d, .1, .4), SW_DAY_NEVER);
    }
    if (back < TELL_END)
        say(c, HIRED, m->id, back, "\"kind\":\"%s\",\"wage\":%.2f",
            m->job == AWAY ? "away" : "local", m->wage / 10 * tell_between(d, .75, 1.15));
}

static void public_post(struct county *c, struct member *m)
{
    sw_day told, until = next_day(TELL_FIRST, 12, 31);
    char text[SW_DATE_SIZE];

    say(c, POST, m->id, TELL_FIRST, "\"kind\":\"welfare\",\"until\":\"%s\"",
        sw_date_format(until, text));
    if (happens(c, .06)) { /* public posts are reassigned */
        sw_day day = some_day(c);

        told = say(c, STOPPED, c->now->id, day, "\"kind\":\"other\"");
        lose_earner(c, m, WORK, day, TELL_END, told);
    } else if (tell_chance(&c->dice, .6)) {
        say(c, RENEWED, m->id, until, "%s", "");
    }
}

static void business(struct county *c)
{
    struct family *f = c->now;
    struct tell_dice *d = &c->dice;
    sw_day day = some_day(c);

    if (f->business > 0 && !f->salary && happens(c, .05)) {
        drain(c, WORK, day, TELL_END, f->business * tell_between(d, .3, 1), SW_DAY_NEVER);
        spend(c, WORK, day, f->business * tell_lognormal(d, .3, .8), SW_DAY_NEVER);
    }
    /* Fraud, gambling, lawsuits, divorce or standing surety: no office records these. */
    if (happens(c, .006))
        spend_partly(c, OTHER, day, tell_lognormal(d, 14000, 1), 0, SW_DAY_NEVER);
    if (f->special > 0 && happens(c, .014)) {
        double loss = f->special * tell_lognormal(d, .4, .7), share = tell_between(d, .1, .9);
        bool insured = tell_chance(d, .4);

        spend(c, DISASTER, day, loss,
              say(c, FARM_LOSS, f->id, day,
                  "\"amount\":%.2f,\"kind\":\"%s\",\"share\":%.2f,\"insured\":%s", loss,
                  f->product >= PIG ? "animal" : "crop", share, insured ? "true" : "false"));
        if (insured && day + 40 < TELL_END && day + 40 <= f->gone)
            spend(c, DISASTER, day + 40, -.5 * loss,
                  say(c, PAYOUT, f->id, day + 40, "\"amount\":%.2f", .5 * loss));
    }
}

void live_work(struct county *c)
{
    struct family *f = c->now;

    for (uint32_t i = 0; i < f->n; i++) {
        struct member *m = &f->m[i];

        if ((m->job == AWAY || m->job == LOCAL) && happens(c, .062))
            lose_work(c, m);
        else if (m->job == WELFARE)
            public_post(c, m);
        else if (m->job == FARM && able(m, TELL_YEAR) && happens(c, .03))
            say(c, HIRED, m->id, some_day(c), "\"kind\":\"local\",\"wage\":%.2f",
                tell_lognormal(&c->dice, 2800, .3));
    }
    business(c);
}

/* ---- school ---------------------------------------------------------------------------------- */

/* A pupil stays away from school. Distant parents and poverty make it likelier; most return
 * soon. */
static void truant(struct county *c, struct member *m)
{
    struct tell_dice *d = &c->dice;
    sw_day day = some_day(c), gone;
    double pull = tell_lognormal(d, .34, .6) * (broke(c, day) ? 1.6 : 1), far = 0;

    for (uint32_t i = 0; i < 2; i++)
        far += c->now->m[i].job == AWAY ? .12 : 0;
    pull *= 1 + far;
    gone = days(c, 60 * pull, .4);
    say(c, ABSENCE, m->id, day, "\"days_absent\":%d", 1 + (int)fmin(30, gone / 3.0));
    if (pull > .8)
        lack(c, &(struct lack){SCHOOL, day, day + gone, say(c, DROPOUT, m->id, day + 8, "%s", ""),
                               pull, pull, 0});
    if (pull > .8 && day + gone < TELL_END)
        say(c, BACK, m->id, day + gone, "%s", "");
}

/* The first year at a new school brings fees, boarding, a telephone and travel. Nine in ten poor
 * students get a grant, and loans cover much of a college's fees. */
static void new_school(struct county *c, struct member *m, enum study stage)
{
    static const char *const names[] = {"none", "primary", "senior", "college"};
    struct tell_dice *d = &c->dice;
    struct family *f = c->now;
    sw_day day = next_day(TELL_FIRST, 9, 1);
    double fee = stage == COLLEGE ? tell_lognormal(d, 12500, .3) : tell_lognormal(d, 5000, .4);
    sw_day told;

    if (day > m->gone || m->stranger)
        return;
    say(c, ENROLLED, m->id, day, "\"stage\":\"%s\"", names[stage]);
    if (stage < SENIOR)
        return;
    told = say(c, FEE, m->id, day, "\"self_paid\":%.2f", fee);
    fee = fmax(0, fee - f->schooling * .5); /* the previous school's fees end */
    if (stage == COLLEGE && tell_chance(d, f->spare < 15000 ? .6 : .15))
        fee *= .5; /* student loan */
    spend(c, SCHOOL, day, fee, told);
    if (f->spare < 8000 && tell_chance(d, .7))
        spend(c, SCHOOL, day + 75, -2500,
              say(c, EDU_AID, m->id, day + 75, "\"amount\":%.2f", 2500.0));
}

void live_school(struct county *c)
{
    struct family *f = c->now;
    sw_day autumn = next_day(TELL_FIRST, 9, 1);

    for (uint32_t i = 0; i < f->n; i++) {
        struct member *m = &f->m[i];
        int age = age_of(m, autumn), before = age_of(m, autumn - 365);

        if (m->study == PRIMARY && happens(c, .005))
            truant(c, m);
        if (age == before)
            continue;
        if (age == 6 || age == 12)
            new_school(c, m, PRIMARY);
        else if (age == 15 && tell_chance(&c->dice, .9))
            new_school(c, m, SENIOR);
        else if (age == 18 && m->study == SENIOR && tell_chance(&c->dice, .6))
            new_school(c, m, COLLEGE);
    }
}

/* ---- house ----------------------------------------------------------------------------------- */

/* Makes the house unsafe to degree `harm` (1: uninhabitable). The family repairs it, moves in with
 * relatives or rents. The state pays part of the cost for the poor. */
static void unsafe(struct county *c, sw_day day, double harm, sw_day told)
{
    struct tell_dice *d = &c->dice;
    struct family *f = c->now;
    double cost = tell_lognormal(d, 32000 * harm, .5);
    double help = f->spare < 6000 || f->dibao > 0 ? tell_between(d, 8000, 25000) : 0;
    sw_day mended = day + 30 + days(c, 140, .5);

    if (f->other_roof)
        cost = fmin(cost, 3000);
    spend(c, HOUSING, day, cost, told);
    lack(c, &(struct lack){HOUSING, day, mended, told, 0, f->other_roof ? .5 * harm : harm, 0});
    if (mended >= TELL_END || mended > f->gone)
        return;
    say(c, REPAIRED, f->id, mended, "%s", "");
    if (help > 0)
        spend(c, HOUSING, mended, -fmin(cost, help),
              say(c, MEASURE, f->id, mended, "\"kind\":\"housing\",\"amount\":%.2f", help));
}

void live_house(struct county *c)
{
    struct tell_dice *d = &c->dice;
    struct family *f = c->now;
    sw_day day = some_day(c), told;
    double harm;

    if (day > f->gone)
        return;
    if (happens(c, .0008)) {
        harm = tell_lognormal(d, .6, .7);
        told = say(c, FIRE, f->id, day, "\"loss\":%.2f", 20000 * harm);
        unsafe(c, day, harm, told);
    }
    if (!happens(c, .011 * f->old_house * f->old_house))
        return;
    harm = tell_lognormal(d, .5, .6);
    told = say(c, INSPECT, f->id, day, "\"grade\":\"%s\"",
               harm > 1.1   ? "D"
               : harm > .75 ? "C"
               : harm > .35 ? "B"
                            : "A");
    if (harm > .35)
        unsafe(c, day, harm, told);
}

/* ---- support --------------------------------------------------------------------------------- */

void live_support(struct county *c)
{
    struct tell_dice *d = &c->dice;
    struct family *f = c->now;
    sw_day day = some_day(c), told = SW_DAY_NEVER, back;

    if (f->dibao > 0 && happens(c, .06)) {
        told = say(c, STOPPED, f->id, day, "\"kind\":\"dibao\"");
        f->unpaid_from = day;
        f->unpaid_to = TELL_END;
        drain(c, SUPPORT, day, TELL_END, f->dibao, told);
    }
    if (f->dibao > 0 && f->unpaid_to == 0 && happens(c, .01)) {
        back = day + days(c, 70, .5);
        f->unpaid_from = day;
        f->unpaid_to = back;
        told = say(c, UNPAID, f->id, day, "\"kind\":\"dibao\",\"amount\":%.2f", f->dibao / 12);
        drain(c, SUPPORT, day, back, f->dibao, told);
    }
    /* Grown children stop sending money after a quarrel or troubles of their own. */
    if (f->children > 0 && happens(c, .016)) {
        double part = tell_between(d, .4, 1);

        back = tell_chance(d, .4) ? day + 40 + days(c, 90, .5) : TELL_END;
        if (tell_chance(d, .25))
            told = say(c, COMPLAINT, f->id, day + 30, "\"kind\":\"support\"");
        drain(c, SUPPORT, day, back, part * f->children, told);
        spend(c, SUPPORT, day, part * .5 * f->kin, told); /* they also stop lending */
        if (told != SW_DAY_NEVER && back < TELL_END)
            say(c, SETTLED, f->id, back, "%s", "");
    }
    if (f->mu > 3 && happens(c, .01)) {
        double rent = tell_between(d, 300, 3500);

        told = say(c, ASSET_STOPPED, f->id, day, "\"amount\":%.2f,\"kind\":\"%s\"", rent,
                   tell_chance(d, .5) ? "solar" : "land");
        drain(c, OTHER, day, TELL_END, rent, told);
    }
}
