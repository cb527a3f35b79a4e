/* check.c - scores a simulated year: which households the alerts reached in time, and at what cost.
 * The income list is left out of both; compare.c counts it.
 *
 * A household is reached in time if a visit was ordered within two weeks of the day on which the
 * offices had reported enough, or before the family had to go without. A question alone does not
 * count. A family that no office reported is reached in time if the visit was ordered within two
 * weeks of the day on which it had to go without. Families that were in need before the year began
 * are counted separately. */
#include "live.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { TALLIES = 256, TOWN_DIGITS = 9 };

struct tally {
    char name[CAUSE_SIZE];
    uint32_t needy, in_time, late, never;
};

/* ---- in time ------------------------------------------------------------------------------ */

/* Returns the last day on which a visit may be ordered to count as in time. */
static sw_day last_day(const struct need *n)
{
    if (n->known == SW_DAY_NEVER)
        return n->without + ENOUGH_TIME;
    return n->known + ENOUGH_TIME < n->without ? n->without - 1 : n->known + ENOUGH_TIME;
}

/* Returns the order date of the first alert's visit that takes place after the trouble began, or
 * SW_DAY_NEVER. */
static sw_day reached(const struct simulation *l, const struct home *h, const struct need *n)
{
    for (size_t i = 0; i < l->visits.n; i++) {
        const struct visit *v = &l->visits.at[i];

        if (v->home == h && v->route == ROUTE_ALERT && !v->called_off && v->made >= n->since)
            return v->ordered;
    }
    return SW_DAY_NEVER;
}

static struct tally *tally_of(struct tally t[TALLIES], struct sw_str name)
{
    size_t i = 0;

    while (t[i].name[0] != '\0' && !sw_str_is(name, t[i].name))
        i++;
    SW_ASSERT(i < TALLIES - 1);
    snprintf(t[i].name, CAUSE_SIZE, "%.*s", SW_STR_ARG(name));
    return &t[i];
}

static void count(struct tally *t, const struct need *n, sw_day day)
{
    bool in_time = day <= last_day(n);

    t->needy++;
    t->in_time += in_time;
    t->late += !in_time && day != SW_DAY_NEVER;
    t->never += day == SW_DAY_NEVER;
}

/* Describes the questions that informants were asked about the household while there was still
 * time. */
static const char *was_asked(const struct simulation *l, const struct home *h, const struct need *n)
{
    const char *what = "nobody asked";

    for (size_t i = 0; i < l->questions.n; i++) {
        const struct question *q = &l->questions.at[i];

        if (q->home != h || q->day > n->known + 2 * ENOUGH_TIME)
            continue;
        what = q->day < n->since          ? "asked before"
               : q->answered && !q->needy ? "said to cope"
                                          : "asked";
    }
    return what;
}

/* With MISSED set, prints a missed household for investigation. Its steps are in the folder's
 * shouwang.db. */
static void print_missed(const struct simulation *l, const struct home *h, const struct need *n,
                         sw_day day)
{
    char text[4][SW_DATE_SIZE];

    if (getenv("MISSED") == NULL || day <= last_day(n))
        return;
    printf("  missed (%s) %.*s %s %.2f since %s known %s without %s reached %s\n",
           was_asked(l, h, n), SW_STR_ARG(h->id), n->cause, n->strain,
           sw_date_format(n->since, text[0]), sw_date_format(n->known, text[1]),
           sw_date_format(n->without, text[2]),
           day == SW_DAY_NEVER ? "never" : sw_date_format(day, text[3]));
}

static void print_tally(const struct tally *t)
{
    printf("  %-10s needy %4u  in time %5.1f %%  late %3u  never %3u\n", t->name, t->needy,
           t->needy == 0 ? 0 : 100.0 * t->in_time / t->needy, t->late, t->never);
}

/* ---- cost --------------------------------------------------------------------------------- */

struct cost {
    uint32_t visits, vain, again; /* again: a needless visit within half a year of another */
    uint32_t questions, answered, needy, needy_right, calm, calm_right;
};

static bool is_in_year(sw_day day)
{
    return day >= GEN_YEAR && day < GEN_END;
}

static bool was_vain_before(const struct simulation *l, size_t i)
{
    const struct visit *v = &l->visits.at[i];

    while (i-- > 0) {
        const struct visit *w = &l->visits.at[i];

        if (w->home == v->home && w->route == ROUTE_ALERT && w->made != SW_DAY_NEVER && !w->found &&
            v->made - w->made <= 180)
            return true;
    }
    return false;
}

static struct cost cost_of(const struct simulation *l)
{
    struct cost c = {0};

    for (size_t i = 0; i < l->visits.n; i++) {
        const struct visit *v = &l->visits.at[i];

        if (v->route != ROUTE_ALERT || !is_in_year(v->made))
            continue;
        c.visits++;
        c.vain += !v->found;
        c.again += !v->found && was_vain_before(l, i);
    }
    for (size_t i = 0; i < l->questions.n; i++) {
        const struct question *q = &l->questions.at[i];

        if (!is_in_year(q->day))
            continue;
        c.questions++;
        c.answered += q->answered;
        c.needy += q->answered && q->needy;
        c.needy_right += q->answered && q->needy && q->right;
        c.calm += q->answered && !q->needy;
        c.calm_right += q->answered && !q->needy && q->right;
    }
    return c;
}

static int by_size(const void *a, const void *b)
{
    return *(const uint16_t *)a - *(const uint16_t *)b;
}

/* Returns the 95th percentile of texts per person and month for one post. */
static uint32_t texts_of(const struct simulation *l, enum post post, double *mean, uint32_t *most)
{
    SW_ROWS(uint16_t) all = {0};
    uint64_t sum = 0;
    uint32_t p95;

    for (size_t i = 0; i < l->readers[post].n; i++) {
        for (int m = 3; m < 15; m++) {
            *SW_ADD(all) = l->readers[post].at[i].texts[m];
            sum += l->readers[post].at[i].texts[m];
        }
    }
    if (all.n == 0)
        return 0;
    qsort(all.at, all.n, sizeof(*all.at), by_size);
    p95 = all.at[(size_t)all.n * 95 / 100];
    *most = all.at[all.n - 1];
    *mean = (double)sum / (double)all.n;
    free(all.at);
    return p95;
}

static uint32_t print_texts(const struct simulation *l)
{
    static const char *const names[POSTS] = {"informant", "team", "cadre", "township", "county"};
    uint32_t worst = 0;

    for (enum post p = 0; p < POSTS; p++) {
        double mean = 0;
        uint32_t most = 0;
        uint32_t p95 = texts_of(l, p, &mean, &most);

        if (l->readers[p].n > 0)
            printf("  texts a month, %-9s mean %5.1f  p95 %3u  most %3u\n", names[p], mean, p95,
                   most);
        if (p <= CADRE && p95 > worst)
            worst = p95;
    }
    return worst;
}

/* The needy families of the year, by how the county could have heard of them. */
struct recall {
    struct tally reported, unreported, earlier;
};

static struct recall print_recall(const struct simulation *l)
{
    struct tally cause[TALLIES] = {0}, town[TALLIES] = {0};
    struct recall r = {{.name = "reported"}, {.name = "unreported"}, {.name = "earlier"}};

    for (size_t i = 0; i < l->county->homes.n; i++) {
        const struct home *h = &l->county->homes.at[i];
        const struct need *n = home_scored_need(h);
        sw_day day = n == NULL ? 0 : reached(l, h, n);

        if (n == NULL)
            continue;
        if (n->since < GEN_YEAR) {
            count(&r.earlier, n, day);
        } else if (n->known == SW_DAY_NEVER) {
            count(&r.unreported, n, day);
        } else {
            count(tally_of(cause, sw_str(n->cause)), n, day);
            count(tally_of(town, sw_str_sub(h->area, 0, TOWN_DIGITS)), n, day);
            count(&r.reported, n, day);
            print_missed(l, h, n, day);
        }
    }
    for (size_t i = 0; cause[i].name[0] != '\0'; i++)
        print_tally(&cause[i]);
    for (size_t i = 0; town[i].name[0] != '\0'; i++)
        print_tally(&town[i]);
    print_tally(&r.reported);
    print_tally(&r.unreported);
    print_tally(&r.earlier);
    return r;
}

static void print_visits(const struct simulation *l)
{
    for (const struct visit *v = l->visits.at; v < l->visits.at + l->visits.n; v++) {
        char day[SW_DATE_SIZE];

        if (v->made != SW_DAY_NEVER)
            printf("visit %.*s %s %s\n", SW_STR_ARG(v->home->id), sw_date_format(v->made, day),
                   v->route == ROUTE_ALERT ? "alert" : "list");
    }
}

void check_print(const struct simulation *l)
{
    struct recall r = print_recall(l);
    struct cost c = cost_of(l);
    uint32_t busiest = print_texts(l);
    struct traffic sent = service_traffic();

    printf("  visits %u, in vain %u, again within 180 days %u; true %.1f %%\n", c.visits, c.vain,
           c.again, c.visits == 0 ? 0 : 100.0 * (c.visits - c.vain) / c.visits);
    if (c.questions > 0)
        printf("  questions %u, answered %.0f %%; right: needy %.0f %%, copes %.1f %%\n",
               c.questions, 100.0 * c.answered / c.questions,
               c.needy == 0 ? 0 : 100.0 * c.needy_right / c.needy,
               c.calm == 0 ? 0 : 100.0 * c.calm_right / c.calm);
    printf("  confirmations %llu, asked back %llu; events %llu, refused %lld\n",
           (unsigned long long)l->confirmations, (unsigned long long)l->asked_back,
           (unsigned long long)l->events, (long long)service_count("rejected"));
    /* The script `years` adds up these counts over many years. */
    printf("counts reported=%u in_time=%u unreported=%u unreported_in_time=%u visits=%u "
           "questions=%u texts=%lld segments=%lld busiest=%u sunk=%u in_tenth=%u in_fifth=%u "
           "without_outcome=%lld\n",
           r.reported.needy, r.reported.in_time, r.unreported.needy, r.unreported.in_time, c.visits,
           c.questions, (long long)(sent.texts - l->before_year.texts),
           (long long)(sent.segments - l->before_year.segments), busiest, l->sunk, l->in_tenth,
           l->in_fifth, (long long)service_count("cases where state = 'closed' and outcome = ''"));
    print_visits(l);
}
