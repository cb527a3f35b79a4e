/* A property test of the limits on notifications. It simulates months of a county in which alerts
 * are randomly raised, escalated, retracted, answered and held. At all times:
 *   - an alert waits only briefly to be bundled, and a person's lists of reminders are hours apart;
 *   - only top-level alerts are sent during quiet hours;
 *   - nothing is lost: a household's cadre receives the case number in some message, or the case
 *     records why not;
 *   - the state survives a snapshot. */
#include "../lib/tap.h"
#include "base/text/utf8.h"
#include "core/engine/cases/monitoring/routine.h"
#include "core/engine/lifecycle/setup.h"
#include "core/engine/notify/notify_internal.h"
#include "core/engine/notify/storms_internal.h"
#include "core/engine/notify/tracking_internal.h"
#include <shouwang/base/mem.h>
#include <stdlib.h>

enum {
    VILLAGES = 4,
    HOUSEHOLDS = 48,
    CADRES = 6,
    DAYS = 100,
    BUNDLE_MINUTES = 30,
    REMINDER_HOURS = 6,
    CASES_MAX = 4096,
    EVENTS_KEPT = 64
};

static const char schema_text[] =
    "schema: 1\n"
    "timezone: Asia/Shanghai\n"
    "household: {income: {type: money, optional: true, label: 收入},\n"
    "            name: {type: string, optional: true, label: 户主}}\n"
    "events:\n"
    "  bill: {label: 医疗费, feed: 医保局, fields: {paid: {type: money}}}\n"
    "  loss: {label: 受损, feed: 应急局}\n"
    "  hurt: {label: 意外, feed: 应急局}\n";

#define LEVELS                                                                                     \
    "categories: {all: {label: 各类}}\n"                                                         \
    "levels:\n"                                                                                    \
    "  yellow: {label: 黄色}\n"                                                                  \
    "  orange: {label: 橙色}\n"                                                                  \
    "  red: {label: 红色}\n"                                                                     \
    "rules:\n"

static const char rules_text[] = LEVELS
    "  - {rule: bill, level: yellow, label: 医疗费, category: all, sms: 医疗, score: 10, message: "
    "m,\n"
    "     when: 'bill.within(days(20)).sum(paid) >= p.line'}\n"
    "  - {rule: loss, level: orange, label: 受损, category: all, sms: 受损, score: 20, message: "
    "m,\n"
    "     when: 'loss.within(days(10)).count() >= 1'}\n"
    "  - {rule: hurt, label: 意外, category: all, sms: 意外, score: 60, level: red, message: m,\n"
    "     when: 'hurt.within(days(5)).count() >= 1'}\n";

/* The correct threshold, and the same with a digit missing. */
static const char *const params_text[] = {
    "params:\n"
    "  line: {label: 线, unit: 元, value: 100, min: 1, max: 10000, source: 试}\n",
    "params:\n"
    "  line: {label: 线, unit: 元, value: 100, min: 1, max: 10000, source: 试}\n"};

static const char messages_text[] = "quiet: {from: \"21:00\", until: \"07:00\"}\n"
                                    "budget: {day: 2, digest: \"08:00\"}\n"
                                    "group: {minutes: 30, first: now}\n"
                                    "storm: {factor: 2, least: 4, days: 28}\n";

/* The state of a case as observed from its messages and steps. */
struct outside {
    bool is_notified, is_explained;
};

struct seen {
    struct sw_ruleset *both[2]; /* the active rules are one of these */
    struct tap_random random;
    struct outside by_case[CASES_MAX][CADRES];
    uint16_t overdue[CADRES][DAYS + 400];
    sw_day first;
    char reversible[EVENTS_KEPT][2][32]; /* household, id */
    size_t n_reversible;
    sw_time reminded_at[CADRES];
    size_t delayed, early_reminders, over_digests, in_quiet, too_long;
    /* counters that prove each path was exercised */
    size_t messages, deferred, held, grouped, over_budget, neutral;
};
#include "county_fixture.h"

/* ---- observing effects -------------------------------------------------------------------- */

static uint32_t cadre_of(struct sw_str phone)
{
    return phone.n == 11 ? (uint32_t)(phone.p[10] - '0') : CADRES;
}

/* Checks whether a message is about a red case. A withdrawal and a request for a step do not name
 * the level, so there the case's own level counts. */
static bool is_red(const struct county *c, const struct sw_message_row *m)
{
    if (sw_str_is(m->kind, "withdrawn") || sw_str_is(m->kind, "ask"))
        return sw_case_level(sw_case_at(c->e, (uint32_t)(m->number - FIRST_CASE))) == 3;
    return sw_str_has(m->body, "红色");
}

/* Records the case numbers in a message, each of which follows the word for "number" or else stands
 * in the example reply. Returns how many there are. */
static size_t read_numbers(struct county *c, struct sw_str body, uint32_t cadre)
{
    const struct sw_str word = sw_str(sw_str_has(body, "编号") ? "编号" : "回“");
    size_t count = 0;

    for (size_t i = 0; i < body.n; i++) {
        int64_t number = 0;

        if (!sw_str_starts(sw_str_sub(body, i, body.n), word))
            continue;
        for (size_t k = i + word.n; k < body.n && body.p[k] >= '0' && body.p[k] <= '9'; k++)
            number = number * 10 + body.p[k] - '0';
        if (number >= FIRST_CASE && number - FIRST_CASE < CASES_MAX) {
            c->seen.by_case[number - FIRST_CASE][cadre].is_notified = true;
            count++;
        }
    }
    return count;
}

static void inspect_message(struct county *c, const struct sw_message_row *m)
{
    const struct sw_zone *zone = c->rules->schema->zone;
    sw_day day = sw_zone_day(zone, m->created);
    int64_t minute = (m->created - sw_zone_midnight(zone, day)) / (60 * SW_SECOND);
    uint32_t cadre = cadre_of(m->to);
    size_t families;

    c->seen.messages++;
    c->seen.too_long += sw_sms_segments(sw_utf8_length(m->body)) > 2;
    if (cadre >= CADRES || sw_str_is(m->kind, "storm") || sw_str_is(m->kind, "clarify"))
        return;
    families = read_numbers(c, m->body, cadre);
    c->seen.grouped += sw_str_is(m->kind, "many");
    if (sw_str_is(m->kind, "overdue")) { /* outside the budget, even with red cases */
        c->seen.in_quiet += minute >= 21 * 60 || minute < 7 * 60;
        c->seen.over_digests += ++c->seen.overdue[cadre][day - c->seen.first] > 1;
        return;
    }
    if (sw_str_is(m->kind, "remind") && families > 1) {
        const sw_time since = m->created - c->seen.reminded_at[cadre];

        /* One round of reminders may take several texts. */
        c->seen.early_reminders += since > 0 && since < REMINDER_HOURS * 3600 * SW_SECOND;
        c->seen.reminded_at[cadre] = m->created;
    }
    if (!is_red(c, m) && !sw_str_is(m->kind, "confirmation")) /* its reader has just written */
        c->seen.in_quiet += minute >= 21 * 60 || minute < 7 * 60;
}

/* Counts the notices, other than reminders and end notices, that wait too long to be bundled. */
static void inspect_waits(struct county *c)
{
    const sw_time latest = c->e->now + BUNDLE_MINUTES * 60 * SW_SECOND;

    for (uint32_t i = 0; i < c->e->notify->notices.n; i++) {
        const struct sw_notice *n = sw_notice_get(c->e, i);

        c->seen.over_budget += n->waits == WAIT_BUDGET;
        if (n->waits == WAIT_BUDGET || (n->waits == WAIT_GROUP && sw_is_alert(n->kind)))
            c->seen.delayed += n->until > latest;
    }
}

static void inspect_step(struct county *c, const struct sw_step_row *s)
{
    bool ends = sw_str_is(s->kind, "not_sent");

    c->seen.deferred += sw_str_is(s->kind, "deferred");
    c->seen.held += sw_str_is(s->kind, "held");
    c->seen.neutral += memmem(s->text.p, s->text.n, "两相抵消", 12) != NULL;
    for (uint32_t k = 0; k < CADRES && ends; k++)
        c->seen.by_case[s->number - FIRST_CASE][k].is_explained = true;
}

static void observe(struct county *c)
{
    for (size_t i = 0; i < c->fx.messages.n; i++)
        inspect_message(c, &c->fx.messages.at[i]);
    for (size_t i = 0; i < c->fx.steps.n; i++)
        inspect_step(c, &c->fx.steps.at[i]);
    inspect_waits(c);
    if (c->seq % 16 == 0)
        county_restart(c);
}

/* ---- feeding the engine ------------------------------------------------------------------- */

static void send_event(struct county *c, const char *type, const char *subject, const char *data,
                       const char *more)
{
    enum sw_verdict v = feed_event_now(c, type, subject, data, more);

    SW_ASSERT(v == SW_VERDICT_ACCEPTED || !sw_str_starts(sw_str(type), SW_STR("registry.")));
    pass_to(c, c->now);
}

static struct sw_ruleset *rules_with(const char *rules, const char *params, const char *messages)
{
    const struct rule_file files[] = {{"schema.yaml", sw_str(schema_text)},
                                      {"rules.yaml", sw_str(rules)},
                                      {"numbers.yaml", sw_str(params)},
                                      {"messages.yaml", sw_str(messages)}};

    return must_build_rules(files, SW_COUNTOF(files));
}

static void open_county(struct county *c)
{
    char a[64];
    char d[200];

    county_open(c, rules_with(rules_text, params_text[0], messages_text));
    c->seen.both[0] = sw_ruleset_ref(c->rules);
    c->seen.both[1] = rules_with(rules_text, params_text[1], messages_text);
    c->seen.first = sw_day_of(2026, 3, 2);
    pass_to(c, sw_zone_midnight(c->rules->schema->zone, c->seen.first));
    pass_to(c, sw_zone_midnight(c->rules->schema->zone, c->seen.first) + 32400 * SW_SECOND);
    send_event(c, "registry.area", "area/610999000000", "\"name\":\"县\"", "");
    send_event(c, "registry.area", "area/610999101000",
               "\"name\":\"镇\",\"parent\":\"610999000000\"", "");
    send_event(c, "registry.area", "area/610999102000",
               "\"name\":\"乡\",\"parent\":\"610999000000\"", "");
    for (int i = 0; i < VILLAGES; i++) {
        snprintf(a, sizeof(a), "area/61099910120%d", i);
        snprintf(d, sizeof(d), "\"name\":\"村\",\"parent\":\"61099910%d000\"", 1 + i % 2);
        send_event(c, "registry.area", a, d, "");
    }
    for (int i = 0; i < CADRES; i++) {
        snprintf(a, sizeof(a), "cadre/C%d", i);
        snprintf(d, sizeof(d), "\"name\":\"干部\",\"phone\":\"1380013800%d\"", i);
        send_event(c, "registry.cadre", a, d, "");
    }
    for (int i = 0; i < HOUSEHOLDS; i++) {
        snprintf(a, sizeof(a), "household/H%c%c", 'a' + i / 26, 'a' + i % 26);
        snprintf(d, sizeof(d), "\"area\":\"61099910120%d\",\"name\":\"%c%c\"",
                 i * VILLAGES / HOUSEHOLDS, 'a' + i / 26, 'a' + i % 26);
        send_event(c, "registry.household", a, d, "");
        snprintf(d, sizeof(d), "\"household\":\"H%c%c\",\"cadre\":\"C%d\"", 'a' + i / 26,
                 'a' + i % 26, i / 8);
        snprintf(a, sizeof(a), "assignment/A%d", i);
        send_event(c, "registry.assignment", a, d, "");
    }
}

static void close_county(struct county *c)
{
    county_close(c);
    for (size_t i = 0; i < SW_COUNTOF(c->seen.both); i++)
        sw_ruleset_free(c->seen.both[i]);
}

/* ---- generating inputs -------------------------------------------------------------------- */

static void some_event(struct county *c)
{
    static const char *const types[] = {"bill", "bill", "bill", "bill", "loss", "loss", "hurt"};
    uint32_t h = tap_below(&c->seen.random, HOUSEHOLDS);
    const char *type = types[tap_below(&c->seen.random, SW_COUNTOF(types))];
    char *kept = c->seen.reversible[c->seen.n_reversible % EVENTS_KEPT][0];
    char data[64];

    snprintf(kept, 32, "household/H%c%c", (char)('a' + h / 26), (char)('a' + h % 26));
    snprintf(c->seen.reversible[c->seen.n_reversible % EVENTS_KEPT][1], 32, "e%lld",
             (long long)c->seq);
    snprintf(data, sizeof(data), "\"paid\":%u", 40 + tap_below(&c->seen.random, 100));
    send_event(c, type, kept, strcmp(type, "bill") == 0 ? data : "", "");
    c->seen.n_reversible++;
}

static void take_back(struct county *c)
{
    size_t n = c->seen.n_reversible < EVENTS_KEPT ? c->seen.n_reversible : EVENTS_KEPT;
    size_t i = n == 0 ? 0
                      : (c->seen.n_reversible - 1 - tap_below(&c->seen.random, n < 3 ? 1 : 3)) %
                            EVENTS_KEPT;
    char text[400];
    char at[SW_RFC3339_SIZE];

    if (n == 0)
        return;
    for (size_t k = 0; k < 3; k++) { /* the id does not reveal the type, so try each */
        static const char *const types[] = {"bill", "loss", "hurt"};

        snprintf(text, sizeof(text),
                 "{\"specversion\":\"1.0\",\"source\":\"t\",\"id\":\"r%lld\",\"type\":\"%s\","
                 "\"subject\":\"%s\",\"time\":\"%s\",\"reverses\":\"%s\"}",
                 (long long)c->seq, types[k], c->seen.reversible[i][0],
                 sw_rfc3339_format(c->now, 0, at), c->seen.reversible[i][1]);
        feed(c, SW_IN_EVENT, sw_str(text));
        pass_to(c, c->now);
    }
}

static void answer(struct county *c)
{
    char text[200];
    uint32_t n = sw_case_count(c->e);
    uint32_t number = n == 0 ? 0 : tap_below(&c->seen.random, n);

    if (n == 0 || sw_case_at(c->e, number)->owner == SW_NONE)
        return;
    snprintf(text, sizeof(text),
             "{\"gateway\":\"sms\",\"id\":\"m%lld\",\"from\":\"1380013800%u\",\"text\":\"%u 3\"}",
             (long long)c->seq, sw_case_at(c->e, number)->owner, FIRST_CASE + number);
    feed(c, SW_IN_REPLY, sw_str(text));
    pass_to(c, c->now);
}

static void release(struct county *c, uint32_t number)
{
    char subject[40];

    snprintf(subject, sizeof(subject), "storm/%u", number + 1);
    send_event(c, "storm.release", subject, "\"by\":\"主任\",\"reason\":\"试\"", "");
}

static void release_storms(struct county *c, bool all)
{
    for (uint32_t i = 0; i < sw_n_storms(c->e); i++) {
        if (sw_storm_get(c->e, i)->state == STORM_HELD &&
            (all || tap_below(&c->seen.random, 3) == 0))
            release(c, i);
    }
}

/* Simulates hail over a village, reported household by household. */
static void wave(struct county *c)
{
    uint32_t village = tap_below(&c->seen.random, VILLAGES);
    char subject[40];

    for (uint32_t k = 0; k < HOUSEHOLDS / VILLAGES; k++) {
        uint32_t h = village * HOUSEHOLDS / VILLAGES + k;

        snprintf(subject, sizeof(subject), "household/H%c%c", (char)('a' + h / 26),
                 (char)('a' + h % 26));
        send_event(c, "loss", subject, "", "");
    }
}

/* Switches between the correct and the mistyped threshold. */
static void other_line(struct county *c)
{
    c->rules = c->rules == c->seen.both[0] ? c->seen.both[1] : c->seen.both[0];
    sw_engine_set_rules(c->e, sw_ruleset_ref(c->rules));
    feed(c, SW_IN_RULES, sw_str(sw_ruleset_digest(c->rules)));
    pass_to(c, c->now);
}

static void everybody(struct county *c)
{
    char subject[40];

    for (uint32_t h = 0; h < HOUSEHOLDS; h++) {
        snprintf(subject, sizeof(subject), "household/H%c%c", (char)('a' + h / 26),
                 (char)('a' + h % 26));
        send_event(c, "bill", subject, "\"paid\":15", "");
    }
}

static void live(struct county *c)
{
    sw_time end = c->now + (sw_time)DAYS * 86400 * SW_SECOND;

    while (c->now < end) {
        uint32_t what = tap_below(&c->seen.random, 100);

        if (what < 50 || (what < 60 && c->now % 2 == 0))
            some_event(c);
        if (what >= 45 && what < 65)
            take_back(c);
        else if (what >= 65 && what < 89)
            answer(c);
        else if (what == 89)
            wave(c);
        else if (what < 94)
            release_storms(c, false);
        if (tap_below(&c->seen.random, 300) == 0) {
            everybody(c);
            other_line(c);
        }
        pass_to(c, c->now + (sw_time)tap_below(&c->seen.random, 90) * 60 * SW_SECOND);
    }
}

/* ---- two notices that meet ---------------------------------------------------------------- */

enum precedence { REMINDER, REQUEST, NEWS };

static const struct {
    enum sw_notice_kind kind;
    enum precedence precedence;
} meeting[] = {{NOTICE_ALERT, NEWS},     {NOTICE_RISE, NEWS},       {NOTICE_CAUSE, NEWS},
               {NOTICE_CORRECTED, NEWS}, {NOTICE_HANDOVER, NEWS},   {NOTICE_COPY, NEWS},
               {NOTICE_ASK, REQUEST},    {NOTICE_REMIND, REMINDER}, {NOTICE_ESCALATE, REMINDER}};

/* Queues kind `a` and then kind `b` for the cadre of an alerted case. Checks that the one with the
 * higher precedence waits, and that a request follows any news. */
static bool keeps_order(struct county *c, size_t a, size_t b, enum sw_wait waits)
{
    struct sw_notice *n = sw_notice_of(c->e, 0, 0);
    const struct sw_notice before = *n;
    const enum precedence x = meeting[a].precedence, y = meeting[b].precedence;
    struct sw_notice_request t = sw_notice_request_for(c->e, 0, meeting[a].kind);
    size_t k = 0;
    bool is_right;

    t.is_wrong = true;
    sw_notice_queue(c->e, 0, &t);
    sw_notice_wait(c->e, n, waits, c->now + SW_SECOND, SW_STR(""));
    t.kind = (uint8_t)meeting[b].kind;
    sw_notice_queue(c->e, 0, &t);
    while (meeting[k].kind != n->kind)
        k++;
    is_right = n->waits != WAIT_FINISHED && meeting[k].precedence == (x > y ? x : y) &&
               n->has_request == (x + y == REQUEST + NEWS);
    if (!is_right)
        printf("# %s behind %s\n", sw_notice_kinds[t.kind], sw_notice_kinds[meeting[a].kind]);
    *n = before;
    return is_right;
}

static void test_pairs(void)
{
    static struct county c;
    size_t wrong = 0;

    open_county(&c);
    send_event(&c, "loss", "household/Haa", "", "");
    c.e->ctx.fx = &c.fx;
    for (size_t a = 0; a < SW_COUNTOF(meeting); a++) {
        for (size_t b = 0; b < SW_COUNTOF(meeting); b++)
            wrong += !keeps_order(&c, a, b, WAIT_QUIET) || !keeps_order(&c, a, b, WAIT_GROUP);
    }
    is_int(wrong, 0);
    close_county(&c);
}

/* An orange alert of 20:30 is still in the outbox at night, and then a newer text goes. */
static void test_departure(void)
{
    static struct county c;
    const sw_time hour = 3600 * SW_SECOND;
    char id[32], report[80];
    struct sw_message_row m = {.to = SW_STR("13800138000"), .rank = SW_RANK_ALERT};

    open_county(&c);
    pass_to(&c, c.now + 23 * hour / 2);
    send_event(&c, "loss", "household/Haa", "", "");
    snprintf(id, sizeof(id), "%s", sw_sent_name(&c.e->arena, sw_newest_message(c.e)).p);
    m.id = sw_str(id);
    m.created = c.now;
    is_int(sw_engine_departure(c.e, &m, false, c.now + hour / 4), SW_DEPART_NOW);
    is_int(sw_engine_departure(c.e, &m, false, c.now + 6 * hour), SW_DEPART_LATER);
    is_int(sw_engine_departure(c.e, &m, false, c.now + 11 * hour), SW_DEPART_NOW);
    send_event(&c, "hurt", "household/Haa", "", "");
    is_int(sw_engine_departure(c.e, &m, false, c.now), SW_DEPART_NOW);
    snprintf(report, sizeof(report), "{\"message\":\"%s\",\"state\":\"accepted\"}",
             sw_sent_name(&c.e->arena, sw_newest_message(c.e)).p);
    feed(&c, SW_IN_DELIVERY_REPORT, sw_str(report));
    is_int(sw_engine_departure(c.e, &m, false, c.now), SW_DEPART_NEVER);
    close_county(&c);
}

/* Sends a delivery report about the message `id`. */
static void report_on(struct county *c, int64_t id, const char *state)
{
    char report[80];

    snprintf(report, sizeof(report), "{\"message\":\"%s\",\"state\":\"%s\"}",
             sw_sent_name(&c->e->arena, id).p, state);
    feed(c, SW_IN_DELIVERY_REPORT, sw_str(report));
}

/* The outbox calls off an alert because its rise has gone. The alert is not owed again. */
static void test_superseded(void)
{
    static struct county c;
    int64_t alert, rise;

    open_county(&c);
    send_event(&c, "loss", "household/Hac", "", "");
    alert = sw_newest_message(c.e);
    send_event(&c, "hurt", "household/Hac", "", "");
    rise = sw_newest_message(c.e);
    report_on(&c, rise, "accepted");
    report_on(&c, alert, "superseded");
    pass_to(&c, c.now + 2 * 3600 * SW_SECOND);
    is_int(sw_newest_message(c.e), rise);
    report_on(&c, rise, "failed");
    pass_to(&c, c.now + 3600 * SW_SECOND);
    ok(sw_newest_message(c.e) > rise);
    close_county(&c);
}

/* ---- the properties ----------------------------------------------------------------------- */

static size_t lost(const struct county *c)
{
    size_t n = 0;

    for (uint32_t i = 0; i < sw_case_count(c->e) && i < CASES_MAX; i++) {
        uint32_t owner = sw_case_at(c->e, i)->owner;
        bool fine = owner != SW_NONE && (c->seen.by_case[i][owner].is_notified ||
                                         c->seen.by_case[i][owner].is_explained);

        if (!fine && n++ < 5)
            note("case %u of cadre %d: neither notified nor explained", FIRST_CASE + i, (int)owner);
    }
    return n;
}

/* The rarest kind of message, several cases in one, occurs in four rounds out of ten. Extra rounds
 * are played until it has occurred. */
enum { ROUNDS = 5, ROUNDS_MAX = 50, HAPPENINGS = 5 };

/* Simulates months of one county and adds the count of each kind of effect to `happened`. */
static void play(struct tap_random *random, size_t happened[HAPPENINGS])
{
    static struct county c;

    open_county(&c);
    c.seen.random = *random;
    live(&c);
    release_storms(&c, true);
    /* Every waiting notice must eventually go out, as digests are sent. */
    for (int day = 0; day < 60 && sw_notices_waiting(c.e) > 0; day++)
        pass_to(&c, c.now + 86400 * SW_SECOND);
    note("%u cases, %zu messages; %zu put off, %zu held, %zu grouped, "
         "%zu waits over the budget, %zu settled with their correction",
         sw_case_count(c.e), c.seen.messages, c.seen.deferred, c.seen.held, c.seen.grouped,
         c.seen.over_budget, c.seen.neutral);
    is_int_named((int64_t)c.seen.delayed, 0, "no alert waits long to be bundled");
    is_int_named((int64_t)c.seen.early_reminders, 0, "a person's reminders are hours apart");
    is_int_named((int64_t)c.seen.over_digests, 0, "overdue cases are summed up once a day");
    is_int_named((int64_t)c.seen.in_quiet, 0, "nobody is woken but by red");
    is_int_named((int64_t)c.seen.too_long, 0, "every text fits two segments");
    is_int_named(sw_notices_waiting(c.e), 0, "nothing waits for ever");
    is_int_named((int64_t)lost(&c), 0, "and nothing is lost");
    is_int_named((int64_t)c.restarts_differed, 0, "snapshots came back as they were");
    happened[0] += c.seen.deferred;
    happened[1] += c.seen.held;
    happened[2] += c.seen.grouped;
    happened[3] += c.seen.over_budget;
    happened[4] += c.seen.neutral;
    *random = c.seen.random;
    close_county(&c);
}

/* ---- hand-written situations -------------------------------------------------------------- */

/* Activates `rules` and stores them in seen.both[which]. */
static void use_rules(struct county *c, size_t which, struct sw_ruleset *rules)
{
    sw_ruleset_free(c->seen.both[which]);
    c->rules = c->seen.both[which] = rules;
    sw_engine_set_rules(c->e, sw_ruleset_ref(rules));
    feed(c, SW_IN_RULES, sw_str(sw_ruleset_digest(rules)));
}

/* ---- more cases than fit into one text ---------------------------------------------------- */

/* Parameters for bills with two levels. The second set lowers the higher line. */
static const char *const graded_params[] = {
    "params:\n"
    "  line: {label: 线, unit: 元, value: 100, min: 1, max: 10000}\n"
    "  high: {label: 高线, unit: 元, value: 1000, min: 1, max: 10000}\n",
    "params:\n"
    "  line: {label: 线, unit: 元, value: 100, min: 1, max: 10000}\n"
    "  high: {label: 高线, unit: 元, value: 40, min: 1, max: 10000}\n"};
static const char graded_text[] = LEVELS
    "  - {rule: bill, level: yellow, label: 医疗费, category: all, sms: 住院费用和其他支出线, "
    "message: m,\n"
    "     when: 'bill.within(days(20)).sum(paid) >= p.line',\n"
    "     score: 10}\n"
    "  - {rule: high, label: 医疗费高, category: all, sms: 住院费用和其他支出线, level: orange,\n"
    "     when: 'bill.within(days(20)).sum(paid) >= p.high'}\n";

/* Limits that these tests never reach. */
static const char calm_text[] = "quiet: {from: \"21:00\", until: \"07:00\"}\n"
                                "group: {minutes: 30, first: now}\n"
                                "storm: {factor: 2, least: 100, days: 28}\n";

/* Many households of a village get bills at night, and the last bill is the largest. The morning's
 * texts must name that household, and all the others. */
static void test_long_group(void)
{
    static struct county c;
    sw_time midnight;
    uint32_t last;

    open_county(&c);
    use_rules(&c, 1, rules_with(graded_text, graded_params[0], calm_text));
    midnight = sw_zone_midnight(c.rules->schema->zone, c.seen.first + 1);
    pass_to(&c, midnight - 7200 * SW_SECOND);
    for (int i = 0; i < 8; i++) {
        char subject[32];

        snprintf(subject, sizeof(subject), "household/Ha%c", 'a' + i);
        send_event(&c, "bill", subject, i == 7 ? "\"paid\":2000" : "\"paid\":200", "");
        snprintf(subject, sizeof(subject), "household/Ha%c", 'q' + i);
        send_event(&c, "bill", subject, "\"paid\":200", "");
    }
    last = sw_open_case(c.e, 7);
    is_int_named(sw_case_at(c.e, last)->level, 2, "the last one is orange");
    pass_to(&c, midnight + 7 * 3600 * SW_SECOND);
    ok_named(c.seen.by_case[last][0].is_notified, "named in the morning");
    is_int_named((int64_t)c.seen.grouped, 4, "two cadres get two lists each");
    pass_to(&c, midnight + 9 * 3600 * SW_SECOND);
    is_int_named(sw_notices_waiting(c.e), 0, "none is left waiting");
    is_int((int64_t)lost(&c), 0);
    close_county(&c);
}

/* A held case counts once, however many of its notices are waiting. Otherwise more cases would be
 * subtracted from the usual rate than were opened. */
static void test_held_once(void)
{
    static struct county c;
    sw_time morning;

    open_county(&c);
    use_rules(&c, 0, rules_with(graded_text, graded_params[0], messages_text));
    send_event(&c, "registry.assignment", "assignment/new",
               "\"household\":\"Haa\",\"cadre\":\"C1\"", "");
    send_event(&c, "bill", "household/Haa", "\"paid\":200", "");
    send_event(&c, "bill", "household/Hab", "\"paid\":200", "");
    for (int i = 2; i < 10; i++) {
        char subject[32];

        snprintf(subject, sizeof(subject), "household/Ha%c", 'a' + i);
        send_event(&c, "bill", subject, "\"paid\":50", "");
    }
    morning = sw_zone_midnight(c.rules->schema->zone, c.seen.first + 1) + 32400 * SW_SECOND;
    pass_to(&c, morning);
    use_rules(&c, 1, rules_with(graded_text, graded_params[1], messages_text));
    pass_to(&c, morning + 3600 * SW_SECOND);
    is_int_named(sw_alerts_of(c.e, SW_NONE)->n, 10, "ten alerts in an hour");
    is_int_named(sw_alerts_of(c.e, SW_NONE)->held, 10, "which are held");
    is_int_named(sw_notices_waiting(c.e), 11, "one of them with two notices");
    pass_to(&c, morning + 86400 * SW_SECOND);
    is_int_named(sw_alerts_usual(c.e, SW_NONE), 2, "so usual stays what the day before had");
    close_county(&c);
}

/* ---- tables ------------------------------------------------------------------------------- */

static void lose(struct county *c, int from, int until)
{
    for (int i = from; i < until; i++) {
        char subject[32];

        snprintf(subject, sizeof(subject), "household/H%c%c", 'a' + i / 26, 'a' + i % 26);
        send_event(c, "loss", subject, "", "");
    }
}

/* Begins a table this many seconds before midnight, with twelve losses in each of `villages`. */
static void begin_table(struct county *c, int seconds, int villages)
{
    *c = (struct county){};
    open_county(c);
    pass_to(c, sw_zone_midnight(c->rules->schema->zone, c->seen.first + 1) - seconds * SW_SECOND);
    feed(c, SW_IN_BATCH, SW_STR(SW_TABLE_BEGINS));
    lose(c, 0, villages * HOUSEHOLDS / VILLAGES);
}

static void test_tables(void)
{
    static struct county c;

    begin_table(&c, 40000, 2);
    ok_named(c.seen.by_case[0][0].is_notified, "alerts below the bound do not wait for a table");
    send_event(&c, "hurt", "household/Hai", "", "");
    ok_named(c.seen.by_case[8][1].is_notified, "nor does a case that turns red");
    send_event(&c, "bill", "household/Hbv", "\"paid\":200", "");
    county_restart(&c);
    feed(&c, SW_IN_BATCH, SW_STR(SW_TABLE_ENDS));
    is_int_named(sw_n_storms(c.e), 1, "another rule's alert makes no storm of the county");
    is_int_named(sw_held_case_count(c.e), 19, "the rest is held, also in the first village");
    close_county(&c);

    begin_table(&c, 40000, 1);
    pass_to(&c, c.now + 600 * SW_SECOND);
    ok_named(c.seen.by_case[8][1].is_notified, "a local disaster outlasts a table without an end");
    close_county(&c);

    begin_table(&c, 60, 2);
    feed(&c, SW_IN_OUTAGE, SW_STR("begin"));
    pass_to(&c, c.now + 3600 * SW_SECOND);
    feed(&c, SW_IN_OUTAGE, SW_STR("end"));
    is_int_named(sw_held_case_count(c.e), 20, "a table is evaluated before its day's counts end");
    close_county(&c);
}

/* ---- many at once ------------------------------------------------------------------------- */

/* No storm is held, and the second of two villages' alerts exceeds the day's budget. */
static const char tight_text[] = "quiet: {from: \"21:00\", until: \"07:00\"}\n"
                                 "budget: {day: 1, digest: \"08:00\"}\n"
                                 "group: {minutes: 30, first: now}\n"
                                 "storm: {factor: 2, least: 100000, days: 28}\n";

/* At night, n cadres each get a case in two villages. Each must get both when the quiet hours
 * end, since they have waited long enough. */
static void notify_many(int n)
{
    static struct county c;
    sw_time midnight;

    open_county(&c);
    use_rules(&c, 1, rules_with(rules_text, params_text[0], tight_text));
    midnight = sw_zone_midnight(c.rules->schema->zone, c.seen.first + 1);
    pass_to(&c, midnight - 7200 * SW_SECOND);
    for (int i = 0; i < 2 * n; i++) {
        char subject[40];
        char data[80];

        snprintf(subject, sizeof(subject), "cadre/N%d", i / 2);
        snprintf(data, sizeof(data), "\"name\":\"干部\",\"phone\":\"139%08d\"", i / 2);
        if (i % 2 == 0)
            send_event(&c, "registry.cadre", subject, data, "");
        snprintf(subject, sizeof(subject), "household/N%d", i);
        snprintf(data, sizeof(data), "\"area\":\"61099910120%d\"", i % VILLAGES);
        send_event(&c, "registry.household", subject, data, "");
        snprintf(subject, sizeof(subject), "assignment/N%d", i);
        snprintf(data, sizeof(data), "\"household\":\"N%d\",\"cadre\":\"N%d\"", i, i / 2);
        send_event(&c, "registry.assignment", subject, data, "");
        snprintf(subject, sizeof(subject), "household/N%d", i);
        send_event(&c, "bill", subject, "\"paid\":200", "");
    }
    is_int_named(sw_notices_waiting(c.e), 2 * n, "two letters a cadre wait");
    pass_to(&c, midnight + 7 * 3600 * SW_SECOND);
    is_int_named(sw_notices_waiting(c.e), 0, "all go in the morning");
    close_county(&c);
}

int main(void)
{
    struct tap_random random = tap_seed();
    size_t happened[HAPPENINGS] = {0};
    size_t kinds = 0;

    for (int i = 0; i < ROUNDS || (kinds < HAPPENINGS && i < ROUNDS_MAX); i++) {
        play(&random, happened);
        kinds = 0;
        for (size_t k = 0; k < HAPPENINGS; k++)
            kinds += happened[k] > 0;
    }
    is_int_named((int64_t)kinds, HAPPENINGS, "all of it happened");
    test_long_group();
    test_held_once();
    test_tables();
    notify_many(100);
    test_pairs();
    test_departure();
    test_superseded();
    return done_testing();
}
