/* offices.c - which events the offices learn of, when they report them, and their mistakes. */
#include "seasons.h"
#include <stdarg.h>
#include <stdio.h>

void open_offices(struct county *c)
{
    static const struct {
        double least, most, delay;
        uint32_t period;
    } usual[OFFICES] = {
        [INSURER] = {0.92, 0.99, 4, 7}, [HEALTH] = {0.55, 0.9, 10, 15},
        [CIVIL] = {0.65, 0.95, 8, 30},  [LABOUR] = {0.35, 0.75, 12, 30},
        [SCHOOLS] = {0.8, 0.98, 6, 15}, [RESCUE] = {0.7, 0.95, 3, 1},
        [FARMS] = {0.35, 0.75, 9, 15},  [TOWNSHIP] = {0.9, 1, 2, 1},
    };

    for (int i = 0; i < OFFICES; i++) {
        struct habit *h = &c->habits[i];

        h->share = tell_between(c->dice, usual[i].least, usual[i].most);
        h->delay = tell_lognormal(c->dice, usual[i].delay, 0.4);
        h->period = (sw_day)usual[i].period;
        h->phase = (sw_day)tell_below(c->dice, usual[i].period);
        h->silent = day_in(c->dice, SLACK);
        h->resumes = h->silent + days(c->dice, 18);
    }
}

sw_day sent(struct county *c, enum office by, sw_day day)
{
    const struct habit *h = &c->habits[by];

    day += days(c->dice, h->delay);
    day += h->period - 1 - (day + h->phase) % h->period;
    return day >= h->silent && day < h->resumes ? h->resumes : day;
}

sw_day on_file(sw_day told)
{
    return told >= TELL_FIRST && told < TELL_END ? told : SW_DAY_NEVER;
}

sw_day news(struct family *f, const struct member *m, enum office by, const char *type, sw_day day,
            const char *data, ...)
{
    struct county *c = f->county;
    enum tell_of of = m != NULL ? TELL_PERSON : TELL_HOUSEHOLD;
    uint32_t who = m != NULL ? m->id : f->id;
    /* papers from another province take a month longer */
    sw_day told = on_file(sent(c, by, m != NULL && m->away ? day + MONTH : day));
    char text[DATA_SIZE];
    va_list ap;

    if (told == SW_DAY_NEVER || (m != NULL && day > m->gone) ||
        !tell_chance(c->dice, c->habits[by].share))
        return SW_DAY_NEVER;
    va_start(ap, data);
    vsnprintf(text, sizeof(text), data, ap);
    va_end(ap);
    for (char *quote = text; (quote = strchr(quote, '\'')) != NULL;)
        *quote = '"';
    tell_event(c->tell, type, of, who, day, told, "%s", text);
    /* An event may be sent twice, which is not always retracted, or for the wrong person, which
     * is. */
    if (tell_chance(c->dice, c->slips)) {
        sw_day again = sent(c, by, told);
        uint32_t whose = by == INSURER && who % 2 == 0 ? tell_below(c->dice, who) : who;
        uint32_t twin = tell_event(c->tell, type, of, whose, day, again, "%s", text);

        if (whose != who || tell_chance(c->dice, 0.5))
            tell_taken_back(c->tell, twin, sent(c, by, again));
    }
    return told;
}
