/* Tests case ownership while people are registered, absent, rotated or missing. Each open case must
 * have the one owner that its route and the register determine, and the person acting for it must
 * be notified once. The expected owner is computed independently from plain lists, following the
 * description in people.yaml. */
#include "../lib/listing.h"
#include "../lib/tap.h"
#include "core/engine/notify/notify.h"
#include "office/register/register_internal.h"
#include <shouwang/base/mem.h>

static const char schema_text[] = "schema: 1\n"
                                  "timezone: Asia/Shanghai\n"
                                  "household: {poor: {type: bool, label: 重点户}}\n"
                                  "events:\n"
                                  "  bill: {label: 医疗费, fields: {paid: {type: money}}}\n";

static const char rules_text[] =
    "categories: {health: {label: 因病}}\n"
    "levels: {yellow: {label: 黄色}, red: {label: 红色}}\n"
    "rules:\n"
    "  - {rule: one, level: yellow, label: 医疗费, category: health, score: 10, message: m,\n"
    "     when: 'bill.within(days(60)).count() >= 1'}\n"
    "  - {rule: two, level: red, label: 多笔医疗费, category: health, score: 20, message: m,\n"
    "     when: 'bill.within(days(60)).count() >= 2'}\n";

static const char people_text[] =
    "roles:\n"
    "  cadre: {label: 帮扶责任人, of: household}\n"
    "  team: {label: 驻村工作队, of: village}\n"
    "  village: {label: 村级信息员, of: village}\n"
    "  township: {label: 乡镇专干, of: township}\n"
    "  county: {label: 县专干, of: county}\n"
    "  edu: {label: 教育局, of: county}\n"
    "routes:\n"
    "  - {route: 红色, levels: [red], owner: [township], notify: [cadre, team], copy: [edu]}\n"
    "needs_owner: hh.poor\n";

enum { AREAS = 4, CADRES = 9, TEAMS = 6, HOUSEHOLDS = 6, ENTRIES = 20000, STEPS = 6000 };
enum { VILLAGE_0, VILLAGE_1, TOWN, COUNTY };
enum { CADRE, TEAM, VILLAGE, TOWNSHIP, OF_THE_COUNTY, EDU };

static const char *const codes[AREAS] = {"610999101201", "610999101202", "610999101000",
                                         "610999000000"};
static const char *const roles[] = {"cadre", "team", "village", "township", "county", "edu"};
static const int kind_of_role[] = {OF_HOUSEHOLD, OF_VILLAGE, OF_VILLAGE,
                                   OF_TOWNSHIP,  OF_COUNTY,  OF_COUNTY};

/* One registration. Lists of these are ordered oldest first. */
struct entry {
    int id, subject, who; /* for an absence: `subject` is the cadre, `who` the stand-in or -1 */
    sw_day from, until;
    bool ended;
};

struct list {
    struct entry at[ENTRIES];
    int n;
};

struct seen {
    size_t texts, handovers, alerts, owners;
    char last_to[16];
    int alerted[1000]; /* indexed by the last three digits of the phone number */
    int handed[1000];
    int families_handed; /* named in hand-overs, each with its cause */
};
#include "county_fixture.h"

static struct list of_households, of_areas, absences;
static int leader[TEAMS], role_of[TEAMS]; /* -1: no leader, or the default role */
static int village_of[HOUSEHOLDS];

/* ---- a county ----------------------------------------------------------------------------- */

static int tail(struct sw_str phone)
{
    int64_t n = 0;

    sw_str_int(sw_str_sub(phone, phone.n - 3, 3), &n);
    return (int)n;
}

static void observe(struct county *c)
{
    if (c->verdict == SW_VERDICT_REJECTED)
        note("refused: %s", c->err.text);
    for (size_t i = 0; i < c->fx.messages.n; i++) {
        const struct sw_message_row *m = &c->fx.messages.at[i];
        bool handover = sw_str_is(m->kind, "handover");

        if (!sw_str_is(m->gateway, "sms"))
            continue;
        c->seen.texts++;
        c->seen.handovers += handover;
        c->seen.owners += sw_str_is(m->kind, "owners");
        c->seen.alerts += sw_str_is(m->kind, "alert");
        c->seen.handed[tail(m->to)] += handover;
        for (size_t at = 0; handover && at < m->body.n; at++)
            c->seen.families_handed +=
                sw_str_starts(sw_str_sub(m->body, at, m->body.n), SW_STR("因病"));
        c->seen.alerted[tail(m->to)] += sw_str_is(m->kind, "alert") || sw_str_is(m->kind, "rise");
        snprintf(c->seen.last_to, sizeof(c->seen.last_to), "%.*s", SW_STR_ARG(m->to));
    }
}

static sw_time at(const struct county *c, const char *date, int hour, int minute)
{
    sw_day day = 0;

    sw_date_parse(sw_str(date), &day);
    return sw_zone_midnight(c->rules->schema->zone, day) +
           (sw_time)(hour * 60 + minute) * 60 * SW_SECOND;
}

/* Feeds an event. `n` is appended to the subject unless it is -1. */
static enum sw_verdict send_event(struct county *c, const char *data, const char *type,
                                  const char *subject_of, int n)
{
    char subject[64];

    snprintf(subject, sizeof(subject), "%s%d", subject_of, n);
    return feed_event(c, NULL, type, n < 0 ? subject_of : subject, data, "");
}

static const char *say(char out[300], const char *fmt, ...) SW_PRINTF(2, 3);

static const char *say(char out[300], const char *fmt, ...)
{
    va_list ap;

    va_start(ap, fmt);
    vsnprintf(out, 300, fmt, ap);
    va_end(ap);
    return out;
}

static void add_cadres(struct county *c, int first, int n)
{
    char data[300];

    for (int i = first; i < first + n; i++)
        send_event(c, say(data, "\"name\":\"干部%d\",\"phone\":\"13800138%03d\"", i, i),
                   "registry.cadre", "cadre/C", i);
}

static void open_county(struct county *c)
{
    static const char *const names[AREAS] = {"石桥村", "东沟村", "大溪镇", "平川县"};
    char data[300];
    char subject[300];

    county_open(c, must_build_rules((struct rule_file[]){{"people.yaml", sw_str(people_text)},
                                                         {"rules.yaml", sw_str(rules_text)},
                                                         {"schema.yaml", sw_str(schema_text)}},
                                    3));
    pass_to(c, at(c, "2026-03-02", 9, 0));
    for (int a = AREAS; a-- > 0;)
        send_event(c, say(data, "\"name\":\"%s\"", names[a]), "registry.area",
                   say(subject, "area/%s", codes[a]), -1);
}

static void restart(struct county *c)
{
    county_restart(c);
    if (c->restarts_differed > 0)
        exit(printf("Bail out! the snapshot is another state\n"));
}

/* ---- the expected owner ------------------------------------------------------------------- */

static bool holds(const struct entry *x, sw_day day)
{
    return !x->ended && x->from <= day && day <= x->until;
}

/* Lists the people who hold a role for a household on `day`, newest first. Returns their number. */
static int people_of(sw_day day, int household, int role, int out[64])
{
    const struct list *l = role == CADRE ? &of_households : &of_areas;
    int place = kind_of_role[role] == OF_VILLAGE    ? village_of[household]
                : kind_of_role[role] == OF_TOWNSHIP ? TOWN
                                                    : COUNTY;
    int n = 0;

    for (int i = l->n; i-- > 0 && n < 64;) {
        const struct entry *x = &l->at[i];

        if (!holds(x, day) || x->subject != (role == CADRE ? household : place))
            continue;
        if (role == CADRE)
            out[n++] = x->who;
        else if (role_of[x->who] == role ||
                 (role_of[x->who] == -1 && role != VILLAGE && role != EDU))
            out[n++] = leader[x->who];
    }
    return n;
}

static int works_today(sw_day day, int cadre)
{
    for (int hops = 0; hops < 4 && cadre >= 0; hops++) {
        const struct entry *away = NULL;

        for (int i = absences.n; i-- > 0 && away == NULL;) {
            if (absences.at[i].subject == cadre && holds(&absences.at[i], day))
                away = &absences.at[i];
        }
        if (away == NULL)
            return cadre;
        cadre = away->who;
    }
    return -1;
}

static void expected(const struct county *c, const struct sw_case *x, int *owner, int *acting)
{
    static const int ways[2][5] = {{TOWNSHIP, OF_THE_COUNTY, -1},
                                   {CADRE, TEAM, TOWNSHIP, OF_THE_COUNTY, -1}};
    int who[64];

    *owner = *acting = -1;
    for (const int *role = ways[x->route]; *role >= 0; role++) {
        int n = kind_of_role[*role] < x->nearest
                    ? 0
                    : people_of(c->e->today, (int)x->subject, *role, who);

        for (int i = 0; i < n; i++) {
            if (*owner < 0)
                *owner = who[i];
            if (*acting < 0)
                *acting = works_today(c->e->today, who[i]);
        }
    }
    if (*acting < 0)
        *acting = *owner;
}

/* Converts a cadre index to the test's number. They are equal, since cadres are registered in
 * order. */
static int number_of(uint32_t cadre)
{
    return cadre == SW_NONE ? -1 : (int)cadre;
}

static bool is_one_of(const struct county *c, int household, int cadre)
{
    int who[64];

    for (int role = CADRE; role <= EDU; role++) {
        int n = people_of(c->e->today, household, role, who);

        for (int i = 0; i < n; i++) {
            if (who[i] == cadre || works_today(c->e->today, who[i]) == cadre)
                return true;
        }
    }
    return false;
}

/* Checks that every open case has the expected owner and that its messages went to the right
 * people. */
static bool is_right(const struct county *c)
{
    bool good = true;

    for (uint32_t i = 0; i < sw_open_count(c->e); i++) {
        const struct sw_case *x = sw_case_at(c->e, sw_open_index(c->e, i));
        int owner;
        int acting;

        expected(c, x, &owner, &acting);
        if (number_of(x->owner) != owner || number_of(x->acting) != acting) {
            note("case %u of H%u, route %u, least %u: owner %d, not %d; acting %d, not %d",
                 FIRST_CASE + sw_open_index(c->e, i), x->subject, x->route, x->nearest,
                 number_of(x->owner), owner, number_of(x->acting), acting);
            good = false;
        }
        if (sw_handover_due(c->e) == SW_TIME_NEVER && x->acting != SW_NONE &&
            x->notified != x->acting) {
            note("case %u: no notice to C%d", FIRST_CASE + sw_open_index(c->e, i), acting);
            good = false;
        }
    }
    for (size_t i = 0; i < c->fx.messages.n; i++) {
        const struct sw_message_row *m = &c->fx.messages.at[i];

        /* Everybody who was alerted hears of a case's end, and that includes its former owners. */
        if (m->number == 0 || !sw_str_is(m->gateway, "sms") || sw_str_is(m->kind, "ended"))
            continue;
        if (!is_one_of(c, (int)sw_case_at(c->e, (uint32_t)(m->number - FIRST_CASE))->subject,
                       tail(m->to))) {
            note("%.*s of case %lld to C%d", SW_STR_ARG(m->kind), (long long)m->number,
                 tail(m->to));
            good = false;
        }
    }
    return good;
}

/* ---- random changes ----------------------------------------------------------------------- */

static struct tap_random dice;

static int rnd(int n)
{
    return (int)tap_below(&dice, (uint32_t)n);
}

static void put_entry(struct list *l, struct entry x)
{
    for (int i = 0; i < l->n; i++)
        l->at[i].ended |= l->at[i].id == x.id;
    SW_ASSERT(l->n < ENTRIES);
    l->at[l->n++] = x;
}

static struct entry some_days(const struct county *c)
{
    struct entry x = {.from = c->e->today + rnd(5) - 2};

    x.until = rnd(2) == 0 ? SW_DAY_NEVER : x.from + rnd(4);
    return x;
}

static const char *dates(char out[300], const struct entry *x)
{
    char from[SW_DATE_SIZE];
    char until[SW_DATE_SIZE];

    return x->until == SW_DAY_NEVER
               ? say(out, "\"from\":\"%s\"", sw_date_format(x->from, from))
               : say(out, "\"from\":\"%s\",\"until\":\"%s\"", sw_date_format(x->from, from),
                     sw_date_format(x->until, until));
}

static void assign_cadre(struct county *c)
{
    struct entry x = some_days(c);
    char days[300];
    char data[300];

    x.id = rnd(10);
    x.subject = rnd(HOUSEHOLDS);
    x.who = rnd(CADRES);
    send_event(c,
               say(data, "\"household\":\"H%d\",\"cadre\":\"C%d\",%.100s", x.subject, x.who,
                   dates(days, &x)),
               "registry.assignment", "assignment/A", x.id);
    put_entry(&of_households, x);
}

static void assign_team(struct county *c)
{
    struct entry x = some_days(c);
    char days[300];
    char data[300];

    x.id = 100 + rnd(8);
    x.subject = rnd(AREAS);
    x.who = rnd(TEAMS);
    send_event(c,
               say(data, "\"area\":\"%s\",\"team\":\"T%d\",%.100s", codes[x.subject], x.who,
                   dates(days, &x)),
               "registry.assignment", "assignment/A", x.id);
    put_entry(&of_areas, x);
}

static void change_team(struct county *c, int team, int who, int role)
{
    char data[300];
    char more[2][300] = {"", ""};

    if (who >= 0)
        say(more[0], ",\"leader\":\"C%d\"", who);
    if (role >= 0)
        say(more[1], ",\"role\":\"%s\"", roles[role]);
    send_event(c, say(data, "\"name\":\"队%d\"%.60s%.60s", team, more[0], more[1]), "registry.team",
               "team/T", team);
    leader[team] = who;
    role_of[team] = role;
}

static void be_away(struct county *c)
{
    struct entry x = some_days(c);
    bool cancelled = rnd(5) == 0;
    char days[300];
    char data[300];
    char who[300] = "";

    x.id = rnd(8);
    x.subject = rnd(CADRES);
    x.who = rnd(3) == 0 ? -1 : rnd(CADRES);
    if (x.who == x.subject)
        x.who = -1;
    if (x.who >= 0)
        say(who, "\"stand_in\":\"C%d\",", x.who);
    send_event(c,
               say(data, "\"cadre\":\"C%d\",%.40s%.100s%s", x.subject, who, dates(days, &x),
                   cancelled ? ",\"cancelled\":true" : ""),
               "registry.absence", "absence/L", x.id);
    put_entry(&absences, x);
    absences.at[absences.n - 1].ended = cancelled;
}

static void answer(struct county *c)
{
    /* 3 is left out, because expected() does not know who takes over for a second opinion. */
    static const int digits[] = {0, 1, 2, 5, 4, 9, 9};
    char text[300];

    if (sw_case_count(c->e) == 0)
        return;
    feed(c, SW_IN_REPLY,
         sw_str(say(
             text,
             "{\"gateway\":\"sms\",\"id\":\"r%lld\",\"from\":\"13800138%03d\",\"text\":\"%u %d\"}",
             (long long)c->seq, rnd(CADRES), FIRST_CASE + (unsigned)rnd((int)sw_case_count(c->e)),
             digits[rnd(SW_COUNTOF(digits))])));
}

static void move_house(struct county *c)
{
    char data[300];
    int household = rnd(HOUSEHOLDS);

    village_of[household] = rnd(2);
    send_event(c,
               say(data, "\"area\":\"%s\",\"poor\":%s", codes[village_of[household]],
                   rnd(2) == 0 ? "true" : "false"),
               "registry.household", "household/H", household);
}

static void step(struct county *c)
{
    switch (rnd(14)) {
    case 0:
    case 1:
    case 2: assign_cadre(c); break;
    case 3:
    case 4: assign_team(c); break;
    case 5:
        change_team(c, rnd(TEAMS), rnd(5) == 0 ? -1 : rnd(CADRES), rnd(2) == 0 ? -1 : 1 + rnd(5));
        break;
    case 6:
    case 7: be_away(c); break;
    case 8:
    case 9: send_event(c, "\"paid\":1", "bill", "household/H", rnd(HOUSEHOLDS)); break;
    case 10: answer(c); break;
    case 11: move_house(c); break;
    default: pass_to(c, c->now + (sw_time)rnd(rnd(4) > 0 ? 30 : 2000) * 60 * SW_SECOND); break;
    }
}

static void test_any_changes(void)
{
    struct county c;
    bool good = true;
    size_t owned = 0;
    size_t ownerless = 0;

    dice = tap_seed();
    open_county(&c);
    add_cadres(&c, 0, CADRES);
    for (int t = 0; t < TEAMS; t++)
        change_team(&c, t, t, -1);
    for (int h = 0; h < HOUSEHOLDS; h++) {
        char data[300];

        send_event(&c, say(data, "\"area\":\"%s\",\"poor\":true", codes[0]), "registry.household",
                   "household/H", h);
    }
    for (int n = 0; n < STEPS && good; n++) {
        step(&c);
        good = is_right(&c);
        if (n % 40 == 0)
            restart(&c);
        for (uint32_t i = 0; i < sw_open_count(c.e); i++) {
            owned += sw_case_at(c.e, sw_open_index(c.e, i))->owner != SW_NONE;
            ownerless += sw_case_at(c.e, sw_open_index(c.e, i))->owner == SW_NONE;
        }
        if (!good)
            note("at step %d", n);
    }
    note("%zu steps owned, %zu without owner, %u cases, %zu handovers", owned, ownerless,
         sw_case_count(c.e), c.seen.handovers);
    ok_named(good, "whatever changes, every open case has the owner it should have");
    ok_named(owned > STEPS / 2 && ownerless > 0, "there were cases with and without owner");
    ok_named(c.seen.handovers > 20, "cases were handed over");
    county_close(&c);
}

/* ---- a rotation --------------------------------------------------------------------------- */

enum { ROTATED = 317, WITH_CASES = 200, NEWCOMERS = 400 };

static void open_rotation(struct county *c)
{
    char data[300];

    open_county(c);
    add_cadres(c, 0, ROTATED);
    add_cadres(c, NEWCOMERS, ROTATED);
    for (int i = 0; i < ROTATED; i++) {
        send_event(c, say(data, "\"area\":\"%s\",\"poor\":true", codes[i % 2]),
                   "registry.household", "household/H", i);
        send_event(c, say(data, "\"household\":\"H%d\",\"cadre\":\"C%d\"", i, i),
                   "registry.assignment", "assignment/A", i);
        if (i < WITH_CASES)
            send_event(c, "\"paid\":1", "bill", "household/H", i);
    }
    is_int_named(sw_open_count(c->e), WITH_CASES, "cases are open");
    is_int_named((int64_t)c->seen.texts, WITH_CASES, "each sent to its cadre");
}

static void rotate(struct county *c, const char *last, const char *first)
{
    char data[300];

    for (int i = 0; i < ROTATED; i++) {
        send_event(
            c,
            say(data,
                "\"household\":\"H%d\",\"cadre\":\"C%d\",\"from\":\"2026-03-01\",\"until\":\"%s\"",
                i, i, last),
            "registry.assignment", "assignment/A", i);
        send_event(c,
                   say(data, "\"household\":\"H%d\",\"cadre\":\"C%d\",\"from\":\"%s\"", i,
                       NEWCOMERS + i, first),
                   "registry.assignment", "assignment/N", i);
    }
}

static void check_rotated(const struct county *c)
{
    int once = 0;
    int leavers = 0;
    int others = 0;
    size_t theirs = 0;

    for (int i = 0; i < ROTATED; i++) {
        once += i < WITH_CASES && c->seen.handed[NEWCOMERS + i] == 1;
        others += i >= WITH_CASES && c->seen.handed[NEWCOMERS + i] > 0;
        leavers += c->seen.handed[i];
    }
    for (uint32_t i = 0; i < sw_open_count(c->e); i++) {
        const struct sw_case *x = sw_case_at(c->e, sw_open_index(c->e, i));

        theirs +=
            x->owner == x->acting &&
            sw_registry_text(&c->e->registry, c->e->registry.cadre[x->owner].phone).p[8] >= '4';
    }
    is_int_named(once, WITH_CASES, "each newcomer with a case had exactly one message");
    is_int_named(others, 0, "newcomers without a case had none");
    is_int_named(leavers, 0, "who left had none");
    is_int_named((int64_t)theirs, sw_open_count(c->e), "every case is a newcomer's");
}

static void test_rotation_at_midnight(void)
{
    struct county c;

    open_rotation(&c);
    rotate(&c, "2026-03-10", "2026-03-11");
    is_int_named((int64_t)c.seen.handovers, 0, "a rotation to come changes nothing yet");
    pass_to(&c, at(&c, "2026-03-10", 23, 59));
    send_event(&c, "\"paid\":1", "bill", "household/H", 300);
    is_str_named(sw_str(c.seen.last_to), "13800138300",
                 "one minute before midnight the old cadre is notified");
    is_int(c.seen.alerted[300], 1);
    pass_to(&c, at(&c, "2026-03-11", 0, 1));
    is_int_named((int64_t)c.seen.handovers, 0, "nobody is woken at once");
    send_event(&c, "\"paid\":1", "bill", "household/H", 301);
    is_int_named(c.seen.alerted[NEWCOMERS + 301], 1, "one minute after it the newcomer");
    is_int(c.seen.alerted[301], 0);
    restart(&c);
    pass_to(&c, at(&c, "2026-03-11", 0, 30));
    is_int_named(c.seen.handed[NEWCOMERS + 300], 1, "the case of 23:59 went over, too");
    c.seen.handed[NEWCOMERS + 300] = 0;
    is_int_named(c.seen.handed[NEWCOMERS + 301], 0, "who had the alert is not notified again");
    check_rotated(&c);
    pass_to(&c, at(&c, "2026-03-20", 0, 0));
    is_int_named((int64_t)c.seen.handovers, WITH_CASES + 1, "and nobody ever after");
    county_close(&c);
}

/* A rotation table that takes effect today leaves each case briefly without its cadre, until the
 * new assignment arrives minutes later. */
static void test_rotation_by_table(void)
{
    struct county c;

    open_rotation(&c);
    pass_to(&c, at(&c, "2026-03-11", 14, 0));
    rotate(&c, "2026-03-10", "2026-03-11");
    pass_to(&c, at(&c, "2026-03-11", 15, 0));
    check_rotated(&c);
    county_close(&c);
}

/* One person takes over everything. */
static void test_many_to_one(void)
{
    struct county c;
    char data[300];
    const struct sw_message_row *m;

    open_rotation(&c);
    for (int i = 0; i < WITH_CASES; i++)
        send_event(&c, say(data, "\"household\":\"H%d\",\"cadre\":\"C%d\"", i, NEWCOMERS),
                   "registry.assignment", "assignment/A", i);
    c.now = sw_engine_next(c.e);
    feed(&c, SW_IN_TICK, sw_engine_tick(c.e, c.now, data));
    m = c.fx.messages.at;
    ok_named(c.fx.messages.n > 0 && sw_str_has(m->body, "有4户") && sw_str_has(m->body, "编号100 "),
             "a hand-over lists the families, four to a text");
    pass_to(&c, c.now + 60 * SW_SECOND);
    is_int_named(c.seen.families_handed, WITH_CASES, "the texts name every case, with its cause");
    county_close(&c);
}

/* ---- copies, routes, lists ---------------------------------------------------------------- */

static void test_routes(void)
{
    struct county c;

    open_county(&c);
    add_cadres(&c, 0, CADRES);
    change_team(&c, 0, 0, -1);
    change_team(&c, 1, 1, -1);
    change_team(&c, 2, 2, EDU);
    send_event(&c, "\"area\":\"610999101201\",\"team\":\"T0\"", "registry.assignment",
               "assignment/A", 0);
    send_event(&c, "\"area\":\"610999101000\",\"team\":\"T1\"", "registry.assignment",
               "assignment/A", 1);
    send_event(&c, "\"area\":\"610999000000\",\"team\":\"T2\"", "registry.assignment",
               "assignment/A", 2);
    send_event(&c, "\"area\":\"610999101201\",\"poor\":true", "registry.household", "household/H",
               0);
    send_event(&c, "\"household\":\"H0\",\"cadre\":\"C5\"", "registry.assignment", "assignment/A",
               5);
    send_event(&c, "\"paid\":1", "bill", "household/H", 0);
    is_int_named((int64_t)c.seen.texts, 2, "yellow: the cadre and the team");
    is_int(number_of(sw_case_at(c.e, 0)->owner), 5);
    send_event(&c, "\"paid\":2", "bill", "household/H", 0);
    is_int_named(number_of(sw_case_at(c.e, 0)->owner), 1, "red: the township owns it");
    is_int_named((int64_t)c.seen.texts, 2 + 4,
                 "the cadre and the team are notified, the department has a copy");
    is_int_named(c.seen.alerted[2], 0, "a copy is no alert");
    is_str_named(sw_str(c.seen.last_to), "13800138002", "a department's team has it");
    ok_named(!sw_has_charge(c.e, sw_case_at(c.e, 0), 7), "who has no part in it may not answer");
    county_close(&c);
}

/* A closed case keeps a route and a role, because the village team may still object. */
static void test_routes_gone(void)
{
    struct sw_diag diag = {0};
    struct county c;
    char data[300];

    open_county(&c);
    add_cadres(&c, 0, CADRES);
    for (int t = 0; t < 3; t++) {
        static const char *const places[] = {"610999101201", "610999101000", "610999000000"};

        change_team(&c, t, t, -1);
        send_event(&c, say(data, "\"area\":\"%s\",\"team\":\"T%d\"", places[t], t),
                   "registry.assignment", "assignment/T", t);
    }
    for (int h = 0; h < 2; h++) {
        send_event(&c, "\"area\":\"610999101201\"", "registry.household", "household/H", h);
        send_event(&c, say(data, "\"household\":\"H%d\",\"cadre\":\"C5\"", h),
                   "registry.assignment", "assignment/H", h);
        send_event(&c, "\"paid\":1", "bill", "household/H", h);
    }
    send_event(&c, "\"paid\":2", "bill", "household/H", 1);
    is_int_named(number_of(sw_case_at(c.e, 0)->owner), 5, "the first is the cadre's");
    is_int_named(number_of(sw_case_at(c.e, 1)->owner), 1, "the red one the township's");
    for (int i = 0; i < 2; i++)
        send_event(&c, "\"act\":\"not_true\",\"by\":\"C5\",\"reason\":\"误报\"", "case.act",
                   "case/", FIRST_CASE + i);
    send_event(&c, "\"act\":\"not_true\",\"by\":\"C0\",\"reason\":\"误报\"", "case.act", "case/",
               FIRST_CASE + 1); /* the red one needs a second person */
    is_int_named(sw_open_count(c.e), 0, "both are over");
    change_rules(&c, build_rules((struct rule_file[]){{"rules.yaml", sw_str(rules_text)},
                                                      {"schema.yaml", sw_str(schema_text)}},
                                 2, &diag));
    is_int_named((int64_t)c.rules->routing.n_routes, 1, "the new rules have one route");
    send_event(&c, "\"act\":\"needs_help\",\"by\":\"C0\"", "case.act", "case/", FIRST_CASE);
    send_event(&c, "\"act\":\"needs_help\",\"by\":\"C5\"", "case.act", "case/", FIRST_CASE + 1);
    is_int_named(sw_open_count(c.e), 2, "contradicted: open again");
    is_int_named(number_of(sw_case_at(c.e, 0)->owner), 1, "the cadre's is the township's now");
    is_int_named(number_of(sw_case_at(c.e, 1)->owner), 2, "the township's the county's");
    sw_diag_free(&diag);
    county_close(&c);
}

/* needs_owner selects the listed households. The county is notified once when their number
 * changes. */
static void test_missing(void)
{
    struct county c;
    struct sw_buf list = {0};

    open_county(&c);
    add_cadres(&c, 0, CADRES);
    change_team(&c, 0, 0, -1);
    send_event(&c, "\"area\":\"610999000000\",\"team\":\"T0\"", "registry.assignment",
               "assignment/A", 0);
    send_event(&c, "\"area\":\"610999101201\",\"poor\":true", "registry.household", "household/H",
               0);
    send_event(&c, "\"area\":\"610999101201\",\"poor\":false", "registry.household", "household/H",
               1);
    sw_jw_value(&(struct sw_jw){.out = &list},
                read_listing(&sw_household_resource, c.e, "{\"unowned\":\"true\"}", &c.e->arena));
    ok_named(strstr(list.p, "\"H0\"") != NULL && strstr(list.p, "\"H1\"") == NULL,
             "by needs_owner");
    ok_named(strstr(list.p, "\"label\":\"县专干\"") != NULL, "it says who stands in");
    pass_to(&c, at(&c, "2026-03-03", 9, 0));
    is_int_named((int64_t)c.seen.owners, 1, "the county is notified the next morning");
    is_int(sw_n_ownerless(c.e), 1);
    pass_to(&c, at(&c, "2026-03-20", 9, 0));
    is_int_named((int64_t)c.seen.owners, 1, "once");
    send_event(&c, "\"area\":\"610999101201\",\"poor\":true", "registry.household", "household/H",
               1);
    pass_to(&c, at(&c, "2026-03-21", 9, 0));
    is_int_named((int64_t)c.seen.owners, 2, "and again when there are more");
    send_event(&c, "\"household\":\"H0\",\"cadre\":\"C5\"", "registry.assignment", "assignment/A",
               5);
    send_event(&c, "\"household\":\"H1\",\"cadre\":\"C5\"", "registry.assignment", "assignment/A",
               6);
    pass_to(&c, at(&c, "2026-03-22", 9, 0));
    is_int_named((int64_t)c.seen.owners, 2, "not when there is nobody any more");
    is_int(sw_n_ownerless(c.e), 0);
    sw_buf_free(&list);
    county_close(&c);
}

int main(void)
{
    test_any_changes();
    test_rotation_at_midnight();
    test_rotation_by_table();
    test_many_to_one();
    test_routes();
    test_routes_gone();
    test_missing();
    return done_testing();
}
