/* people.c - the simulated staff and their reactions to texts: reading, ignoring, voting and
 * visiting. A person who is wrong about a family stays wrong when asked again. */
#include "live.h"
#include <math.h>
#include <shouwang/base/buf.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum {
    POOR_A_CADRE = 6, /* poor households per cadre */
    LISTED_MAX = 4,   /* maximum cases in one text */
    LEAD_DAYS = 14,   /* a visit that is ordered this soon after a find of the list is the list's */
};

/* Last arguments of lot() that give each kind of chance a stream of its own. */
enum { LOT_FOLLOWS = 1, LOT_HIDES, LOT_ADMITS, LOT_WEEKDAY };

/* ---- the staff ---------------------------------------------------------------------------- */

static uint64_t phone_of(enum post post, uint32_t n)
{
    return UINT64_C(13000000000) + (uint64_t)post * 10000000 + n;
}

static struct reader *reader_of(struct simulation *l, uint64_t phone)
{
    uint64_t n = phone - UINT64_C(13000000000);

    SW_ASSERT(n / 10000000 < POSTS && n % 10000000 < l->readers[n / 10000000].n);
    return &l->readers[n / 10000000].at[n % 10000000];
}

/* Registers a person with a phone and returns their index within the post. */
static uint32_t hire(struct simulation *l, enum post post, uint32_t village)
{
    uint32_t n = (uint32_t)l->readers[post].n;
    char subject[40];

    *SW_ADD(l->readers[post]) = (struct reader){.village = village};
    snprintf(subject, sizeof(subject), "cadre/%d%u", post, n);
    simulation_event(l, "registry.cadre", subject, "\"name\":\"王%d%u\",\"phone\":\"%llu\"", post,
                     n, (unsigned long long)phone_of(post, n));
    return n;
}

static void post_team(struct simulation *l, enum post post, uint32_t village, struct sw_str area)
{
    uint32_t n = hire(l, post, village);
    char subject[40];

    snprintf(subject, sizeof(subject), "team/T%d%u", post, n);
    simulation_event(l, "registry.team", subject, "\"name\":\"工作队\",\"leader\":\"%d%u\"%s", post,
                     n, post == INFORMANT ? ",\"role\":\"village\"" : "");
    snprintf(subject, sizeof(subject), "assignment/T%d%u", post, n);
    simulation_event(l, "registry.assignment", subject, "\"area\":\"%.*s\",\"team\":\"T%d%u\"",
                     SW_STR_ARG(area), post, n);
}

/* Assigns one cadre to every few poor households of a village. The other households belong to the
 * village team. */
static void post_cadres(struct simulation *l)
{
    uint32_t village = UINT32_MAX;
    uint32_t cadre = 0;
    uint32_t left = 0;

    for (uint32_t i = 0; i < l->county->homes.n; i++) {
        const struct home *h = &l->county->homes.at[i];
        char subject[40];

        if (!h->is_poor)
            continue;
        if (left == 0 || h->village != village) {
            cadre = hire(l, CADRE, h->village);
            left = POOR_A_CADRE;
            village = h->village;
        }
        left--;
        snprintf(subject, sizeof(subject), "assignment/H%u", i);
        simulation_event(l, "registry.assignment", subject,
                         "\"household\":\"%.*s\",\"cadre\":\"%d%u\"", SW_STR_ARG(h->id), CADRE,
                         cadre);
    }
}

void people_register(struct simulation *l)
{
    struct sw_str town = {NULL, 0};
    char code[16];

    for (uint32_t v = 0; v < l->county->villages.n; v++) {
        struct sw_str area = l->county->villages.at[v];

        post_team(l, TEAM, v, area);
        for (uint32_t i = 0; i < l->manners.informants; i++)
            post_team(l, INFORMANT, v, area);
        if (town.n > 0 && memcmp(town.p, area.p, 9) == 0)
            continue;
        town = area;
        snprintf(code, sizeof(code), "%.9s000", area.p);
        post_team(l, TOWNSHIP, v, sw_str(code));
    }
    snprintf(code, sizeof(code), "%.6s000000", l->county->villages.at[0].p);
    post_team(l, COUNTY_OFFICE, 0, sw_str(code));
    post_cadres(l);
}

/* ---- chance ------------------------------------------------------------------------------- */

/* Returns a number in [0, 1) that is fixed for the seed and these three values. */
static double lot(const struct simulation *l, uint64_t a, uint64_t b, uint64_t c)
{
    struct gen_dice d = gen_dice(
        l->seed ^ a * UINT64_C(0x9e3779b97f4a7c15) ^ b * UINT64_C(0xc2b2ae3d27d4eb4f), (uint32_t)c);

    return gen_random(&d);
}

static sw_day today(const struct simulation *l)
{
    return (sw_day)((l->now + EAST) / DAY);
}

/* Returns the time after `wait`, moved into waking hours. */
static sw_time later(const struct simulation *l, sw_time wait)
{
    sw_time at = l->now + wait;
    sw_time of_day = (at + EAST) % DAY;

    if (of_day < 8 * HOUR)
        at += 8 * HOUR - of_day;
    else if (of_day > 20 * HOUR)
        at += DAY - of_day + 8 * HOUR;
    return at;
}

static void plan(struct simulation *l, sw_time at, struct plan p)
{
    *SW_ADD(l->plans) = p;
    sw_heap_push(&l->due, at, l->plans.n - 1);
}

SW_PRINTF(4, 5)
static void say(struct simulation *l, sw_time wait, uint64_t phone, const char *format, ...)
{
    struct sw_buf b = {0};
    va_list ap;

    va_start(ap, format);
    sw_buf_vprintf(&b, format, ap);
    va_end(ap);
    sw_buf_char(&b, '\0');
    plan(l, later(l, wait), (struct plan){.phone = phone, .action = SAY, .text = sw_strdup(b.p)});
    sw_buf_free(&b);
}

/* ---- people's knowledge ------------------------------------------------------------------- */

/* Returns whether this person votes that the family cannot cope. Errors are likelier near the
 * edge. People who follow the village's opinion of a family all make the same error. */
static bool says_needy(const struct simulation *l, uint64_t phone, const struct home *h,
                       const char *cause)
{
    const struct need *n = home_need(h, today(l), cause);
    double strain = n == NULL ? 0 : n->strain;
    uint64_t family = (uint64_t)(h - l->county->homes.at);
    bool follows = lot(l, phone, family, LOT_FOLLOWS) < l->manners.shared;
    double u = lot(l, follows ? 0 : phone, family, n == NULL ? 0 : (uint64_t)n->since);
    double wrong = strain >= 1 ? 1 - l->manners.sees : 1 - l->manners.calm;

    if (lot(l, phone, 0, LOT_HIDES) < l->manners.hides)
        return false;
    if (strain > 0.8 && strain < 1.25)
        wrong *= l->manners.edge;
    if (strain >= 1 && today(l) < n->without)
        wrong = 1 - (1 - wrong) * l->manners.early;
    return (u < wrong) != (strain >= 1);
}

static bool is_needy(const struct simulation *l, const struct home *h)
{
    const struct need *n = home_need(h, today(l), NULL);

    return n != NULL && n->strain >= 1;
}

/* ---- texts -------------------------------------------------------------------------------- */

static bool has(struct sw_str text, const char *words)
{
    return memmem(text.p, text.n, words, strlen(words)) != NULL;
}

static bool is(const char *word, const char *other)
{
    return strcmp(word, other) == 0;
}

/* Returns a case's household, or NULL if the case is about a place. */
static const struct home *home_of(const struct simulation *l, int64_t number)
{
    struct matter m;

    return service_case(number, &m) ? county_home(l->county, sw_str(m.household)) : NULL;
}

/* Collects the case numbers in a text, and returns their count. A text about one family may have
 * its number only in the example reply. A visit number begins with 0, and belongs to no case. */
static uint32_t listed(const struct sw_message_row *m, int64_t number[LISTED_MAX])
{
    const char *before = has(m->body, "编号") ? "编号" : "回“";
    uint32_t n = 0;

    for (const char *p = m->body.p; n < LISTED_MAX && (p = strstr(p, before)) != NULL;) {
        p += strlen(before);
        if (*p >= '1' && *p <= '9')
            number[n++] = strtoll(p, NULL, 10);
    }
    return n;
}

/* ---- questions ---------------------------------------------------------------------------- */

/* Records a question and returns the digit that this person answers. */
static int vote(struct simulation *l, uint64_t phone, int64_t number)
{
    const struct home *h = home_of(l, number);
    struct question *q = SW_ADD(l->questions);

    SW_ASSERT(h != NULL);
    *q = (struct question){.home = h,
                           .day = today(l),
                           .answered = lot(l, phone, (uint64_t)number, 9) >= l->manners.unsure,
                           .needy = says_needy(l, phone, h, NULL)};
    q->right = q->needy == is_needy(l, h);
    return !q->answered ? 0 : q->needy ? 1 : 3;
}

/* Answers "家里扛得住吗？" with a digit for each case. */
static void answer_votes(struct simulation *l, uint64_t phone, sw_time wait,
                         const struct sw_message_row *m)
{
    int64_t number[LISTED_MAX];
    uint32_t n = listed(m, number);
    struct sw_buf each = {0};

    for (uint32_t i = 0; i < n; i++) {
        int digit = vote(l, phone, number[i]);

        sw_buf_printf(&each, "%s%lld %d", i == 0 ? "" : ",", (long long)number[i], digit);
    }
    say(l, wait, phone, "%s", each.p);
    sw_buf_free(&each);
}

/* Answers "哪些户…？请回户主姓名" with the names of the village's needy households, and
 * occasionally a wrong one. If a name was ambiguous, answers with household codes. */
static void answer_open(struct simulation *l, uint64_t phone, sw_time wait,
                        const struct sw_message_row *m)
{
    struct reader *r = reader_of(l, phone);
    bool by_code = has(m->body, "重名");
    struct sw_buf b = {0};

    if (!by_code)
        r->cause = has(m->body, "排查")   ? NULL
                   : has(m->body, "停水") ? "water"
                   : has(m->body, "灾")   ? "disaster"
                                          : "other";
    for (uint32_t i = 0; i < l->county->homes.n; i++) {
        const struct home *h = &l->county->homes.at[i];

        if (h->village == r->village && home_need(h, today(l), r->cause) != NULL &&
            says_needy(l, phone, h, r->cause))
            sw_buf_printf(&b, "%s%s%.*s", b.n == 0 ? "" : "、", by_code ? "户号" : "",
                          SW_STR_ARG(by_code ? sw_str_sub(h->id, h->id.n - 4, 4) : h->name));
    }
    if (b.n == 0)
        sw_buf_cstr(&b, "3");
    say(l, wait, phone, "%lld %.*s", (long long)m->number, SW_STR_ARG(sw_buf_view(&b)));
    sw_buf_free(&b);
}

static void read_question(struct simulation *l, const struct sw_message_row *m, uint64_t phone)
{
    double u = lot(l, phone, (uint64_t)m->number, 7);
    sw_time wait = (sw_time)(exp(2.5 * (u - 0.3)) * 3 * (double)HOUR);

    if (lot(l, phone, (uint64_t)m->number, 8) < l->manners.silent)
        wait += (sw_time)((1 + 9 * lot(l, phone, (uint64_t)m->number, 10)) * (double)DAY);
    if (has(m->body, "哪些户"))
        answer_open(l, phone, wait, m);
    else
        answer_votes(l, phone, wait, m);
}

/* ---- visits ------------------------------------------------------------------------------- */

/* Returns the case's outstanding visit, or NULL. */
static struct visit *visit_of(const struct simulation *l, int64_t number)
{
    for (size_t i = l->visits.n; i-- > 0;) {
        struct visit *v = &l->visits.at[i];

        if (v->number == number)
            return v->made == SW_DAY_NEVER && !v->called_off ? v : NULL;
    }
    return NULL;
}

/* Returns the route of a visit that a case orders today. */
static enum route route_of(const struct simulation *l, const struct home *h)
{
    for (size_t i = l->visits.n; i-- > 0;) {
        const struct visit *v = &l->visits.at[i];

        if (v->home == h)
            return v->number == 0 && v->found && today(l) - v->made <= LEAD_DAYS ? ROUTE_LIST
                                                                                 : ROUTE_ALERT;
    }
    return ROUTE_ALERT;
}

static bool is_escalation(const struct sw_message_row *m)
{
    return sw_str_is(m->kind, "escalate") || sw_str_is(m->kind, "overdue");
}

/* Plans the owner's visit. Most go soon, some only after a reminder, and all after an escalation. A
 * case that is already being helped gets only a reply, unless the text asks for a visit. */
static void see_to(struct simulation *l, const struct sw_message_row *m, const struct matter *c,
                   struct plan p)
{
    const struct home *h = home_of(l, p.number);
    struct visit *v = visit_of(l, p.number);
    /* confirming needs a second visit */
    bool wants_visit = is(c->state, "open") || is(c->state, "confirming");
    double days = is(c->level, "red") ? 0.7 : 3.5;
    double u = lot(l, p.phone, (uint64_t)p.number, (uint64_t)today(l));

    if (h == NULL || (v == NULL && !wants_visit && !has(m->body, "入户"))) {
        p.action = FOLLOW_UP;
        plan(l, later(l, 5 * HOUR), p);
        return;
    }
    if (v == NULL) {
        const enum route route = route_of(l, h);

        v = SW_ADD(l->visits);
        *v = (struct visit){.home = h,
                            .route = route,
                            .number = p.number,
                            .ordered = today(l),
                            .made = SW_DAY_NEVER};
    }
    if (v->planned || (u < 0.15 && !is_escalation(m)))
        return;
    v->planned = true;
    plan(l, later(l, (sw_time)(u * days * (double)DAY)), p);
}

static void read_alert(struct simulation *l, const struct sw_message_row *m, uint64_t phone)
{
    int64_t number[LISTED_MAX];
    uint32_t n = listed(m, number);
    struct matter c;

    for (uint32_t i = 0; i < n; i++) {
        struct visit *v = visit_of(l, number[i]);
        uint64_t owner;

        if (!service_case(number[i], &c) || c.owner[0] == '\0')
            continue;
        owner = phone_of((enum post)(c.owner[0] - '0'), (uint32_t)strtoul(c.owner + 1, NULL, 10));
        if (is(c.state, "closed") && v != NULL)
            v->called_off = true;
        if (!is(c.state, "closed") && (owner == phone || is_escalation(m)))
            see_to(l, m, &c, (struct plan){.phone = owner, .number = number[i], .action = VISIT});
    }
}

/* Returns whether a telephone call spares the visit to a yellow household. Some needy families are
 * ashamed to say so, and a fifth of the others ask for a visit all the same. */
static bool is_settled_by_call(struct simulation *l, const struct visit *v)
{
    double u = lot(l, 0, (uint64_t)(v->home - l->county->homes.at), LOT_ADMITS);
    struct matter c;

    if (l->manners.calls == 0 || !service_case(v->number, &c) || !is(c.level, "yellow"))
        return false;
    return u >= (is_needy(l, v->home) ? l->manners.calls : 0.2);
}

static void go(struct simulation *l, struct plan p)
{
    struct visit *v = visit_of(l, p.number);

    if (v == NULL)
        return; /* they were notified that the case ended */
    if (is_settled_by_call(l, v)) {
        v->called_off = true;
        say(l, 0, p.phone, "%lld 32", (long long)p.number);
        return;
    }
    v->made = today(l);
    v->found = is_needy(l, v->home);
    say(l, 0, p.phone, "%lld %d", (long long)p.number, v->found ? 1 : 32);
    p.action = FOLLOW_UP;
    if (v->found)
        plan(l, later(l, 6 * DAY), p);
}

void people_plan_list_visit(void *simulation, struct sw_str household)
{
    struct simulation *l = simulation;
    const int64_t family = county_home(l->county, household) - l->county->homes.at;
    const int days = (int)(5 * lot(l, (uint64_t)today(l), (uint64_t)family, LOT_WEEKDAY));

    plan(l, later(l, days * DAY + 3 * HOUR), (struct plan){.number = family, .action = LIST_VISIT});
}

/* Lets the village's team visit a household of the list, and report it if it is in need. */
static void go_by_list(struct simulation *l, const struct home *h)
{
    const bool found = is_needy(l, h);
    char subject[64];

    *SW_ADD(l->visits) = (struct visit){
        .home = h, .route = ROUTE_LIST, .ordered = today(l), .made = today(l), .found = found};
    snprintf(subject, sizeof(subject), "household/%.*s", SW_STR_ARG(h->id));
    simulation_event(l, "visit.done", subject, " ");
    if (found)
        simulation_event(l, "lead.report", subject, "\"by\":\"%d%u\",\"reason\":\"走访发现有困难\"",
                         TEAM, h->village);
    service_texts(people_read, l); /* so that no reply overtakes these events */
}

/* Continues help while there is need, then proposes its end and agrees to it. A monitored household
 * is helped for the rest of the simulated year. */
static void follow_up(struct simulation *l, const struct plan *p)
{
    const struct home *h = home_of(l, p->number);
    bool goes_on = h != NULL && is_needy(l, h);
    const char *word = NULL;
    struct matter c;

    service_case(p->number, &c);
    if (is(c.state, "open") && h == NULL)
        word = "32";
    else if (is(c.state, "visited") || is(c.state, "monitoring") ||
             (is(c.state, "helping") && goes_on))
        word = "5 临时救助";
    else if (is(c.state, "helping"))
        word = "6 已稳定";
    else if (is(c.state, "clearance") || is(c.state, "recheck"))
        word = "7";
    if (word != NULL)
        say(l, 0, p->phone, "%lld %s", (long long)p->number, word);
}

/* Releases a held storm. The departments' data is correct here, so the county always does. */
static void release(struct simulation *l, int64_t storm)
{
    char subject[32];

    snprintf(subject, sizeof(subject), "storm/%lld", (long long)storm);
    simulation_event(l, "storm.release", subject, "\"by\":\"县专干\",\"reason\":\"核对无误\"");
    service_texts(people_read, l);
}

void people_act(struct simulation *l, uint32_t i)
{
    struct plan p = l->plans.at[i];

    if (p.action == SAY && getenv("TEXTS") != NULL)
        printf("# %llu says %s\n", (unsigned long long)p.phone, p.text);
    switch (p.action) {
    case SAY: service_reply(p.phone, p.text); break;
    case VISIT: go(l, p); break;
    case LIST_VISIT: go_by_list(l, &l->county->homes.at[p.number]); break;
    case FOLLOW_UP: follow_up(l, &p); break;
    case RELEASE: release(l, p.number); break;
    }
    free(p.text);
    l->plans.at[i].text = NULL;
}

/* ---- reading ------------------------------------------------------------------------------ */

static int32_t month_of(sw_day day)
{
    struct sw_civil c = sw_civil_of(day), first = sw_civil_of(GEN_FIRST);

    return (c.year - first.year) * 12 + c.month - first.month;
}

void people_read(void *simulation, const struct sw_message_row *m)
{
    struct simulation *l = simulation;
    const char *storm = strstr(m->body.p, "激增号");
    uint64_t phone = strtoull(m->to.p, NULL, 10);

    if (getenv("TEXTS") != NULL)
        printf("# %s %s month %d %.*s\n", m->to.p, m->kind.p, month_of(today(l)),
               SW_STR_ARG(m->body));
    if (sw_str_is(m->kind, "confirmation")) {
        l->confirmations++;
        return;
    }
    reader_of(l, phone)->texts[month_of(today(l))]++;
    if (storm != NULL && has(m->body, "启用前"))
        return; /* the county lets the cases of go-live leave in turn */
    if (storm != NULL)
        plan(l, later(l, 4 * HOUR),
             (struct plan){.number = strtoll(storm + strlen("激增号"), NULL, 10),
                           .action = RELEASE});
    else if (sw_str_is(m->kind, "question") || has(m->body, "哪些户"))
        read_question(l, m, phone);
    else if (has(m->body, "重名"))
        answer_open(l, phone, 2 * HOUR, m);
    else if (sw_str_is(m->kind, "clarify"))
        l->asked_back++;
    else if (!sw_str_is(m->kind, "advisory"))
        read_alert(l, m, phone);
}
