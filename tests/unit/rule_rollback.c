/* A property test of undoing a rule change. Two counties receive the same events. In one, the rules
 * are changed on some day and restored on a later one. From then on, every household must be in the
 * same state in both, and the changed county must have no extra open case. Each person who was
 * alerted only because of the change must get exactly one correction.
 *
 *     rule_rollback [COUNTIES [SEED]]        a few counties in CI, many in make soak */
#include "../lib/tap.h"
#include "core/engine/notify/notify.h"
#include <stdlib.h>

enum { HOUSEHOLDS = 10, DAYS = 130, KEPT = 64 };

static const char schema_text[] =
    "schema: 1\n"
    "timezone: Asia/Shanghai\n"
    "household: {income: {type: money, optional: true, label: 收入}}\n"
    "events:\n"
    "  bill: {label: 医疗费, fields: {paid: {type: money}}}\n"
    "  refund: {label: 报销, fields: {paid: {type: money}}}\n"
    "  loss: {label: 受损, fields: {worth: {type: money}}}\n";

/* Rules with every kind of memory: a threshold crossed once, a waiting period and a keep
 * period. */
static const char rules_text[] =
    "categories: {health: {label: 因病}, harm: {label: 因灾}}\n"
    "levels:\n"
    "  yellow: {label: 黄色}\n"
    "  orange: {label: 橙色}\n"
    "  red: {label: 红色}\n"
    "rules:\n"
    "  - {rule: bill, label: 医疗费, category: health, message: m,\n"
    "     let: {net: 'bill.within(days(p.days)).sum(paid) - "
    "refund.within(days(p.days)).sum(paid)'},\n"
    "     score: 'net >= p.line * 2 ? 32 : 12', when: 'net >= p.line', clear: 'net < p.line * "
    "0.6'}\n"
    "  - {rule: loss, label: 受损, category: harm, score: 30, message: m, keep: 7d,\n"
    "     when: 'loss.within(days(10)).sum(worth) >= p.worth'}\n"
    "  - {rule: often, label: 多次就医, category: health, score: 9, message: m, for: 5d,\n"
    "     when: 'bill.within(days(20)).count() >= p.times'}\n"
    "  - {rule: both, label: 叠加, category: harm, score: 30, message: m, level: red,\n"
    "     when: \"fired('bill') && fired('loss')\"}\n"
    "  - {rule: low, label: 黄线, category: harm, message: m, level: yellow, keep: 12d,\n"
    "     when: 'score() >= 10', clear: 'score() < 6'}\n"
    "  - {rule: middle, label: 橙线, category: harm, message: m, level: orange, keep: 9d,\n"
    "     when: 'score() >= 30', clear: 'score() < 8'}\n"
    "  - {rule: village, level: orange, label: 全村, subject: village, category: harm, score: 30, "
    "message: m,\n"
    "     when: 'loss.within(days(10)).count() >= 3'}\n";

static const char params_text[] =
    "days: {label: 天数, unit: 天, value: 20, min: 1, max: 100, source: 试}\n"
    "line: {label: 线, unit: 元, value: 100, min: 1, max: 10000, source: 试}\n"
    "worth: {label: 损失, unit: 元, value: 50, min: 1, max: 10000, source: 试}\n"
    "times: {label: 次数, unit: 次, value: 4, min: 1, max: 100, source: 试}\n";

static const char messages_text[] = "quiet: {from: \"21:00\", until: \"07:00\"}\n"
                                    "storm: {factor: 2, least: 3, days: 28}\n";

/* The edits that are made and then undone. */
static const struct {
    int file; /* 0: params, 1: rules */
    const char *old, *now;
} changes[] = {
    {0, "value: 100,", "value: 40,"},
    {0, "value: 100,", "value: 260,"},
    {0, "value: 50,", "value: 10,"},
    {0, "value: 20,", "value: 5,"},
    {0, "value: 4,", "value: 2,"},
    {1, "score: 9,", "score: 28,"},
    {1, "score() >= 10", "score() >= 8"},
    {1, "for: 5d", "for: 1d"},
    {1, "keep: 7d", "keep: 40d"},
    {1, "'net < p.line * 0.6'", "'net < p.line * 0.1'"},
    {1, "rule: often, label: 多次就医", "rule: oft, label: 看病多"},
    {1, ">= 3'}", ">= 1'}"},
};

enum { BEFORE, CHANGED, RULESETS };

struct seen {
    bool believes[HOUSEHOLDS]; /* the cadre was alerted and has had no correction */
    size_t unexpected, twice;  /* corrections without an earlier alert; repeated alerts */
};
#include "county_fixture.h"

struct run {
    struct sw_ruleset *rules[RULESETS], *active;
    struct county lived, tried;
    struct tap_random random;
    sw_time now;
    sw_day first, changed, back;
    int64_t seq;
    char id[KEPT][48]; /* type, household and id of events that can be retracted */
    uint32_t n_ids, restarts_differ;
    const char *what;
};

/* ---- one county --------------------------------------------------------------------------- */

static void hear(struct county *c, const struct sw_message_row *m)
{
    uint32_t h = (uint32_t)(m->to.p[9] - '0') * 10 + (uint32_t)(m->to.p[10] - '0');

    if (h >= HOUSEHOLDS || sw_str_is(m->kind, "remind") || sw_str_is(m->kind, "escalate") ||
        sw_str_is(m->kind, "overdue"))
        return;
    if (sw_str_is(m->kind, "withdrawn")) {
        c->seen.unexpected += !c->seen.believes[h];
        c->seen.believes[h] = false;
        return;
    }
    c->seen.twice += c->seen.believes[h] && sw_str_is(m->kind, "alert");
    c->seen.believes[h] = true;
}

static void observe(struct county *c)
{
    for (size_t i = 0; i < c->fx.messages.n; i++)
        hear(c, &c->fx.messages.at[i]);
}

/* Feeds one of the two counties, which share the clock and the numbering of inputs. */
static enum sw_verdict feed_one(struct run *r, struct county *c, enum sw_input_kind kind,
                                struct sw_str body)
{
    c->now = r->now;
    c->seq = r->seq++;
    return feed(c, kind, body);
}

/* Runs all ticks that are due up to `until`. */
static void pass(struct run *r, struct county *c, sw_time until)
{
    char text[SW_RFC3339_SIZE];
    sw_time next;

    while ((next = sw_engine_day(c->e) == SW_DAY_NEVER
                       ? sw_zone_midnight(r->rules[BEFORE]->schema->zone, r->first)
                       : sw_engine_next(c->e)) <= until) {
        r->now = next > r->now ? next : r->now;
        feed_one(r, c, SW_IN_TICK, sw_engine_tick(c->e, next, text));
    }
}

static void pass_both(struct run *r, sw_time until)
{
    sw_time now = r->now;

    pass(r, &r->lived, until);
    r->now = now;
    pass(r, &r->tried, until);
    r->now = until;
}

static void send_text(struct run *r, const char *text)
{
    feed_one(r, &r->lived, SW_IN_EVENT, sw_str(text));
    feed_one(r, &r->tried, SW_IN_EVENT, sw_str(text));
    pass_both(r, r->now);
}

/* ---- both counties ------------------------------------------------------------------------ */

static struct sw_ruleset *build(size_t change)
{
    char text[2][3000];
    const char *const files[2] = {params_text, rules_text};
    struct sw_diag diag = {0};
    struct sw_ruleset *rules;

    for (int i = 0; i < 2; i++) {
        const char *at = change < SW_COUNTOF(changes) && changes[change].file == i
                             ? strstr(files[i], changes[change].old)
                             : NULL;

        SW_ASSERT(at != NULL || change >= SW_COUNTOF(changes) || changes[change].file != i);
        if (at == NULL)
            snprintf(text[i], sizeof(text[i]), "%s", files[i]);
        else
            snprintf(text[i], sizeof(text[i]), "%.*s%s%s", (int)(at - files[i]), files[i],
                     changes[change].now, at + strlen(changes[change].old));
    }
    rules = build_rules((const struct rule_file[]){{"schema.yaml", sw_str(schema_text)},
                                                   {"rules.yaml", sw_str(text[1])},
                                                   {"params.yaml", sw_str(text[0])},
                                                   {"messages.yaml", sw_str(messages_text)}},
                        4, &diag);
    if (rules == NULL)
        sw_diag_print(&diag, stdout);
    SW_ASSERT(rules != NULL);
    sw_diag_free(&diag);
    return rules;
}

static void send_about(struct run *r, const char *kind, const char *id, const char *data)
{
    char text[400];

    snprintf(text, sizeof(text),
             "{\"specversion\":\"1.0\",\"source\":\"t\",\"id\":\"%s%s\",\"type\":\"registry.%s\","
             "\"subject\":\"%s/%s\",\"data\":{%s}}",
             kind, id, kind, kind, id, data);
    send_text(r, text);
}

static void begin(struct run *r)
{
    county_open(&r->lived, sw_ruleset_ref(r->rules[BEFORE]));
    county_open(&r->tried, sw_ruleset_ref(r->rules[BEFORE]));
    r->first = sw_day_of(2026, 3, 2);
    pass_both(r, sw_zone_midnight(r->rules[BEFORE]->schema->zone, r->first) + 32400 * SW_SECOND);
    send_about(r, "area", "610999000000", "\"name\":\"县\"");
    send_about(r, "area", "610999101000", "\"name\":\"镇\",\"parent\":\"610999000000\"");
    send_about(r, "area", "610999101201", "\"name\":\"村\",\"parent\":\"610999101000\"");
    for (int i = 0; i < HOUSEHOLDS; i++) {
        char id[32];
        char data[100];

        snprintf(id, sizeof(id), "C%d", i);
        snprintf(data, sizeof(data), "\"name\":\"干部\",\"phone\":\"138001380%02d\"", i);
        send_about(r, "cadre", id, data);
        snprintf(id, sizeof(id), "H%d", i);
        send_about(r, "household", id, "\"area\":\"610999101201\"");
        snprintf(data, sizeof(data), "\"household\":\"H%d\",\"cadre\":\"C%d\"", i, i);
        send_about(r, "assignment", id, data);
    }
}

/* Generates an event: a late bill, a loss reported by the village, or a retraction. */
static void some_event(struct run *r)
{
    static const char *const types[] = {"bill", "bill", "bill", "bill", "refund", "loss"};
    const char *type = types[tap_below(&r->random, SW_COUNTOF(types))];
    uint32_t late = tap_below(&r->random, 3) == 0 ? tap_below(&r->random, 25) : 0;
    char *kept = r->id[r->n_ids++ % KEPT];
    char text[400];
    char at[SW_RFC3339_SIZE];

    snprintf(kept, sizeof(r->id[0]), "%s H%u e%lld", type, tap_below(&r->random, HOUSEHOLDS),
             (long long)r->seq);
    snprintf(text, sizeof(text),
             "{\"specversion\":\"1.0\",\"source\":\"t\",\"id\":\"%s\",\"type\":\"%s\",\"subject\":"
             "\"household/%.*s\",\"time\":\"%s\",\"data\":{\"%s\":%u}}",
             strrchr(kept, ' ') + 1, type, (int)strcspn(strchr(kept, ' ') + 1, " "),
             strchr(kept, ' ') + 1,
             sw_rfc3339_format(r->now - (sw_time)late * 86400 * SW_SECOND, 0, at),
             strcmp(type, "loss") == 0 ? "worth" : "paid", 10 + tap_below(&r->random, 110));
    send_text(r, text);
}

static void take_back(struct run *r)
{
    const char *kept = r->id[tap_below(&r->random, r->n_ids < KEPT ? r->n_ids : KEPT)];
    char type[16] = "";
    char household[8] = "";
    char id[24] = "";
    char text[400];
    char at[SW_RFC3339_SIZE];

    if (sscanf(kept, "%15s %7s %23s", type, household, id) != 3)
        return;
    snprintf(
        text, sizeof(text),
        "{\"specversion\":\"1.0\",\"source\":\"t\",\"id\":\"r%lld\",\"type\":\"%s\",\"subject\":"
        "\"household/%s\",\"time\":\"%s\",\"reverses\":\"%s\"}",
        (long long)r->seq, type, household, sw_rfc3339_format(r->now, 0, at), id);
    send_text(r, text);
}

/* Activates other rules in the changed county, even if it has not finished evaluating the previous
 * ones. */
static void change(struct run *r, struct sw_ruleset *rules)
{
    r->active = rules;
    sw_engine_set_rules(r->tried.e, sw_ruleset_ref(rules));
    feed_one(r, &r->tried, SW_IN_RULES, sw_str(sw_ruleset_digest(rules)));
}

/* ---- comparing the counties --------------------------------------------------------------- */

static bool differ(const struct run *r, uint32_t h, const char *what, int64_t lived, int64_t tried)
{
    char date[SW_DATE_SIZE];

    if (lived == tried)
        return false;
    printf("# %s: household %u, %s %lld instead of %lld (%s, changed on day %d, back on %d)\n",
           sw_date_format(r->lived.e->today, date), h, what, (long long)tried, (long long)lived,
           r->what, r->changed - r->first, r->back - r->first);
    return true;
}

static void show(const struct run *r, uint32_t h)
{
    for (int which = 0; which < 2; which++) {
        const struct sw_engine *e = which == 0 ? r->lived.e : r->tried.e;
        const struct sw_subject *st = sw_subject_of(e, h);

        printf("#   %s level %d back %d gone %d\n", which == 0 ? "lived" : "tried", st->level,
               st->rollback_level, st->removal);
        for (size_t i = 0; i < st->n_hits; i++)
            printf("#     %.*s state %d score %g since %d ended %d noted %d\n",
                   SW_STR_ARG(e->rules->rule[st->hits[i].rule].name), st->hits[i].state,
                   st->hits[i].score, st->hits[i].since - r->first, st->hits[i].ended - r->first,
                   st->hits[i].noted - r->first);
    }
}

/* Checks whether a household's correction is held in a storm until the county releases it. */
static bool is_held(const struct sw_engine *e, uint32_t household)
{
    for (uint32_t c = 0; c < sw_case_count(e); c++) {
        uint32_t i = sw_case_at(e, c)->subject == household ? sw_case_at(e, c)->notices : SW_NONE;

        for (; i != SW_NONE; i = sw_notice_get(e, i)->next) {
            if (sw_notice_get(e, i)->waits == WAIT_STORM)
                return true;
        }
    }
    return false;
}

static bool is_other(const struct run *r)
{
    bool other = false;

    for (uint32_t h = 0; h < HOUSEHOLDS && !other; h++) {
        const struct sw_engine *a = r->lived.e;
        const struct sw_engine *b = r->tried.e;

        other = differ(r, h, "level", sw_subject_of(a, h)->level, sw_subject_of(b, h)->level) ||
                differ(r, h, "points", (int64_t)(sw_score(a, h) * 100),
                       (int64_t)(sw_score(b, h) * 100)) ||
                differ(r, h, "open case", sw_open_case(a, h) != SW_NONE,
                       sw_open_case(a, h) != SW_NONE || sw_open_case(b, h) != SW_NONE) ||
                differ(r, h, "belief", r->lived.seen.believes[h],
                       r->lived.seen.believes[h] || (r->tried.seen.believes[h] && !is_held(b, h)));
        if (other && getenv("SHOW") != NULL)
            show(r, h);
    }
    for (uint32_t a = 0; a < sw_area_count(r->lived.e) && !other; a++)
        other = differ(r, AREA_BIT | a, "level", sw_subject_of(r->lived.e, AREA_BIT | a)->level,
                       sw_subject_of(r->tried.e, AREA_BIT | a)->level);
    return other || differ(r, SW_NONE, "corrections without an earlier alert", 0,
                           (int64_t)(r->lived.seen.unexpected + r->tried.seen.unexpected));
}

/* Restarts the changed county from its snapshot. */
static void restart(struct run *r)
{
    uint64_t digest = sw_engine_digest(r->tried.e);

    r->tried.e = through_snapshot(r->tried.e, r->active, r->seq);
    r->restarts_differ += sw_engine_digest(r->tried.e) != digest;
}

/* Runs both counties. Returns false if they differ at any point. */
static bool live(struct run *r)
{
    const struct sw_zone *zone = r->rules[BEFORE]->schema->zone;

    r->changed = r->first + 20 + (sw_day)tap_below(&r->random, 40);
    r->back = r->changed + (tap_below(&r->random, 2) == 0 ? 0 : (sw_day)tap_below(&r->random, 40));
    for (sw_day day = r->first + 1; day < r->first + DAYS; day++) {
        pass_both(r, sw_zone_midnight(zone, day) + 36000 * SW_SECOND);
        if (day > r->back && is_other(r))
            return false;
        for (uint32_t n = tap_below(&r->random, 4); n > 0; n--)
            some_event(r);
        if (tap_below(&r->random, 5) == 0)
            take_back(r);
        if (tap_below(&r->random, 10) == 0)
            restart(r);
        if (day == r->changed)
            change(r, r->rules[CHANGED]);
        if (day == r->changed && tap_below(&r->random, 2) == 0)
            pass(r, &r->tried, r->now);
        if (day == r->back) { /* sometimes make a second wrong edit first */
            change(r, r->rules[tap_below(&r->random, RULESETS)]);
            change(r, r->rules[BEFORE]);
        }
    }
    return true;
}

/* Generates and runs one random county, advancing `random` for the next. */
static bool comes_out_alike(struct tap_random *random)
{
    size_t what = tap_below(random, SW_COUNTOF(changes));
    struct run r = {.what = changes[what].now, .random = *random};
    bool alike;

    r.rules[BEFORE] = build(SW_COUNTOF(changes));
    r.rules[CHANGED] = build(what);
    r.active = r.rules[BEFORE];
    begin(&r);
    alike = live(&r) && r.restarts_differ == 0;
    *random = r.random;
    county_close(&r.lived);
    county_close(&r.tried);
    sw_ruleset_free(r.rules[BEFORE]);
    sw_ruleset_free(r.rules[CHANGED]);
    return alike;
}

/* Regression seeds that once failed. */
static const struct {
    uint64_t seed;
    const char *what;
} rare[] = {
    {UINT64_C(15757467947460503339), "a level that only the change had held goes with its case"},
    {UINT64_C(13428559724644427814), "a bill taken back does not end the case of an earlier loss"},
    {UINT64_C(13399641927586199914),
     "a bill taken back meanwhile, which only the old rules counted"},
    {UINT64_C(16283060643744307641), "an alert that a storm held ends, and a true level stays"},
    {UINT64_C(11588480496358936160), "the correction of an earlier case is held yet"},
    {UINT64_C(16007277767536472823), "only the change made a case of a risk that is over by now"},
};

int main(int argc, char **argv)
{
    uint64_t counties = argc > 1 ? strtoull(argv[1], NULL, 10) : 20;
    struct tap_random random = tap_seed();
    uint64_t other = 0;

    for (size_t i = 0; i < SW_COUNTOF(rare) && argc == 1; i++)
        ok_named(comes_out_alike(&(struct tap_random){rare[i].seed}), rare[i].what);
    if (argc > 2)
        random.state = strtoull(argv[2], NULL, 10);
    for (uint64_t i = 0; i < counties; i++) {
        uint64_t seed = random.state;

        if (!comes_out_alike(&random) && other++ < 5)
            note("county %llu: rule_rollback 1 %llu", (unsigned long long)i,
                 (unsigned long long)seed);
    }
    is_int_named(other, 0, "taken back, a change of rules has never been");
    return done_testing();
}
