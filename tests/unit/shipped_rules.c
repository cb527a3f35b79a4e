/* Tests what must hold for every shipped rule: a late record still counts, and switching a rule off
 * removes exactly its points and alerts. */
#include "core/engine/cases/cases.h"
#include "core/engine/state/subjects.h"
#include "service/loop/reload/rulecheck.h"
#include <math.h>

struct seen {
    size_t refused;
};
#include "county_fixture.h"

enum { MONTHLY = 35 }; /* the period that is assumed for a department that states none */

/* The records that make an alerting rule hold. Each sample has a household and a village of its
 * own. The household has means of 20 000 yuan, unless `facts` say otherwise. */
static const struct sample {
    const char *rule, *type, *data, *facts;
    bool is_repeated; /* the record comes twice */
    bool is_prompt;   /* the record cannot be late, or another rule takes it if it is */
} samples[] = {
    {"hospital_bills", "medical.bill", .data = "\"self_paid\":100"},
    {"late_bills_over_line", "medical.bill", "\"self_paid\":6000", .facts = ",\"kind\":\"out\""},
    {"bills_over_line", "medical.bill", "\"self_paid\":6000", ",\"kind\":\"out\"",
     .is_prompt = true},
    {"yellow", "medical.bill", .data = "\"self_paid\":3000"},
    {"orange", "medical.bill", .data = "\"self_paid\":13000"},
    {"red", "medical.bill", .data = "\"self_paid\":41000"},
    {"orange_if_monitored", "edu.fee", "\"self_paid\":4500", .facts = ",\"monitored\":true"},
    {"orange_if_poor", "farm.loss", .data = "\"amount\":10000"},
    {"disaster_loss", "disaster.loss", .data = "\"loss\":700"},
    {"loss_over_line", "disaster.loss", "\"loss\":5000", .facts = ",\"kind\":\"none\""},
    {"hazard_site", "hazard.warning",
     "\"kind\":\"rain\",\"level\":\"red\",\"until\":\"2027-02-02\"",
     .facts = ",\"hazard_site\":true"},
    {"village_struck", "disaster.hail", .data = "\"severity\":4"},
    {"village_struck", "disaster.area", .data = "\"kind\":\"flood\""},
    {"village_struck_again", "disaster.area", "\"kind\":\"flood\"", .is_repeated = true},
    {"job_loss", "work.lost", .data = "\"monthly_wage\":4000"},
    {"jobless_over_line", "work.lost", .data = "\"monthly_wage\":100"},
    {"school_fees", "edu.fee", .data = "\"self_paid\":2000"},
    {"dropout", "edu.dropout", .data = ""},
    {"absence", "edu.absence", "\"days_absent\":4", .is_repeated = true},
    {"house_lost", "house.lost", .data = "\"damage\":\"collapsed\""},
    {"house_fire", "accident.fire", .data = ""},
    {"house_broken", "house.lost", .data = "\"damage\":\"severe\""},
    {"house_unsafe", "house.inspect", .data = "\"grade\":\"D\""},
    {"house_listed", "house.listed", .data = "\"grade\":\"D\""},
    {"water_outage", "water.outage", .data = ""},
    {"facility", "water.quality", .data = "\"safe\":false"},
    {"facility", "infra.fault", .data = "\"kind\":\"road\""},
    {"accident", "accident.report", .data = "\"outcome\":\"injury\""},
    {"death", "person.death", .data = ""},
    {"care_lost", "care.lost", .data = ""},
    {"newly_disabled", "disability.granted", .data = "\"grade\":1"},
    {"left_alone", "person.death", .data = ""},
    {"unsupported", "complaint", .data = "\"kind\":\"support\""},
    {"benefit_loss", "asset.stopped", .data = "\"amount\":900"},
    {"benefit_stopped", "aid.stopped", .data = "\"kind\":\"dibao\""},
    {"below_income_line", "income.year", "\"amount\":9000", .facts = ",\"kind\":\"out\""},
    {"price_fall", "market.price", .data = "\"product\":\"tea\",\"change\":-40"},
    {"price_fall", "market.unsold", .data = "\"product\":\"tea\""},
    {"self_report", "self.report", .data = "\"kind\":\"ill\""},
    {"named", "lead.report", "\"by\":\"C1\",\"reason\":\"揭不开锅\"", .is_prompt = true},
};

static struct sw_arena arena;
#define TEXT(...) (sw_arena_printf(&arena, __VA_ARGS__).p)

static void observe(struct county *c)
{
    if (c->verdict == SW_VERDICT_REJECTED && c->seen.refused++ == 0)
        note("refused: %s", c->err.text);
}

/* Returns the shipped rules with the fixed lines set, the shortest window that a county may choose,
 * and `more` in local.yaml. */
static struct sw_ruleset *rules_with(const struct sw_ruleset *shipped, const char *more)
{
    const struct sw_bundle *b = shipped->bundle;
    const struct sw_param *recent = &shipped->param[sw_param_find(shipped, SW_STR("recent_days"))];
    struct rule_file *files = SW_ARENA_ARRAY(&arena, struct rule_file, b->n + 1);

    for (size_t i = 0; i < b->n; i++)
        files[i] = (struct rule_file){b->file[i].name.p, b->file[i].text};
    files[b->n] = (struct rule_file){
        "local.yaml", sw_arena_printf(&arena,
                                      "params: {recent_days: %lld, bill_line_poor: 5000, "
                                      "loss_line_other: 5000, jobless_line: 60}\n%s",
                                      (long long)recent->min.i, more)};
    return must_build_rules(files, b->n + 1);
}

static void enrol(struct county *c, const char *type, const char *subject, const char *data)
{
    feed_event(c, "2026-01-01T09:00:00+08:00", type, subject, data, "");
}

/* Registers the village and the household of a sample, and sends its records on the last day of
 * twice their department's period. */
static void play_sample(struct county *c, size_t i)
{
    const struct sample *s = &samples[i];
    const bool is_lead = strcmp(s->type, "lead.report") == 0; /* a command, and no event type */
    const struct sw_stream *st =
        sw_schema_stream(c->rules->schema, sw_str(is_lead ? "family.named" : s->type));
    const int32_t period = c->rules->schema->feeds[st->feed_number].period;
    const int32_t late = s->is_prompt ? 0 : 2 * (period > MONTHLY ? period : MONTHLY) - 1;
    const char *village = TEXT("610999101%zu", 201 + i);
    const char *subject = st->scope == SW_AREA ? TEXT("area/%s", village)
                          : sw_stream_field(st, SW_STR("person"), NULL) != NULL
                              ? TEXT("person/P%zu", i)
                              : TEXT("household/H%zu", i);
    char time[SW_RFC3339_SIZE];

    enrol(c, "registry.area", TEXT("area/%s", village), TEXT("\"name\":\"村%zu\"", i));
    enrol(c, "registry.household", TEXT("household/H%zu", i),
          TEXT("\"area\":\"%s\",\"members_n\":4,\"income_12m\":40000,\"cushion\":1%s", village,
               s->facts == NULL ? "" : s->facts));
    enrol(c, "registry.person", TEXT("person/P%zu", i), TEXT("\"household\":\"H%zu\"", i));
    enrol(c, "registry.person", TEXT("person/Q%zu", i),
          TEXT("\"household\":\"H%zu\",\"birth\":\"1950-01-01\"", i));
    enrol(c, "registry.assignment", TEXT("assignment/A%zu", i),
          TEXT("\"household\":\"H%zu\",\"cadre\":\"C1\"", i));
    for (int k = s->is_repeated; k >= 0; k--)
        feed_event(c, sw_rfc3339_format(c->now - (late - k) * 86400 * SW_SECOND, 28800, time),
                   s->type, subject, s->data, "");
}

static void play(struct county *c, struct sw_ruleset *rules)
{
    county_open(c, rules);
    pass_to_date(c, "2027-02-01");
    enrol(c, "registry.area", "area/610999000000", "\"name\":\"平川县\"");
    enrol(c, "registry.area", "area/610999101000", "\"name\":\"大溪镇\"");
    enrol(c, "registry.cadre", "cadre/C1", "\"name\":\"王干部\",\"phone\":\"13800138001\"");
    for (size_t i = 0; i < SW_COUNTOF(samples); i++)
        play_sample(c, i);
    pass_to_date(c, "2027-02-01");
}

static bool holds(const struct county *c, uint32_t subject, uint32_t rule)
{
    const struct sw_hit *hit = sw_hit_find(c->e, subject, rule);

    return hit != NULL && sw_hit_counts(hit);
}

static double points_of(const struct county *c, uint32_t subject, uint32_t rule)
{
    return holds(c, subject, rule) ? sw_hit_find(c->e, subject, rule)->score : 0;
}

static void test_late_records(const struct county *c)
{
    struct sw_rule_set sampled = {0};

    is_int(c->seen.refused, 0);
    for (uint32_t i = 0; i < SW_COUNTOF(samples); i++) {
        const uint32_t rule = sw_rule_find(c->rules, sw_str(samples[i].rule));
        /* Households and areas are numbered as they were registered, county and township first. */
        const uint32_t subject =
            c->rules->rule[rule].subject == OF_HOUSEHOLD ? i : AREA_BIT | (i + 2);

        sw_rules_add(&sampled, rule);
        ok_named(holds(c, subject, rule),
                 TEXT("%s counts a late %s", samples[i].rule, samples[i].type));
    }
    for (uint32_t rule = 0; rule < c->rules->n_rules; rule++) {
        if (!c->rules->rule[rule].task && !c->rules->rule[rule].is_survey)
            ok_named(sw_rules_has(&sampled, rule),
                     TEXT("%s has a sample", c->rules->rule[rule].name.p));
    }
}

/* Checks whether the subject differs in the county `off` by the rule `gone` and nothing else. A
 * line may fall with the points that it adds up, and must if no points are left. */
static bool lacks_only(const struct county *all, const struct county *off, uint32_t subject,
                       uint32_t gone)
{
    const double lost = points_of(all, subject, gone);
    const double score = sw_score(off->e, subject);
    bool is_right = fabs(sw_score(all->e, subject) - lost - score) < 1e-6;
    uint8_t level = 0;

    for (uint32_t k = 0; k < all->rules->n_rules; k++) {
        const struct sw_rule *r = &all->rules->rule[k];
        const bool is_lowered_line = lost > 0 && sw_rules_has(&all->rules->needs[k], gone);
        const bool is_on = holds(off, subject, k);

        if (k == gone || (is_lowered_line && score == 0))
            is_right &= !is_on;
        else if (!r->task && !is_lowered_line)
            is_right &= is_on == holds(all, subject, k) &&
                        points_of(off, subject, k) == points_of(all, subject, k);
        if (is_on && r->hard > level)
            level = r->hard;
    }
    return is_right && sw_subject_of(off->e, subject)->level == level &&
           (sw_open_case(off->e, subject) != SW_NONE) == (level > 0);
}

static void test_switches(const struct sw_ruleset *shipped, const struct county *all)
{
    for (uint32_t rule = 0; rule < shipped->n_rules; rule++) {
        const char *name = shipped->rule[rule].name.p;
        struct county off;
        size_t wrong = 0;

        play(&off, rules_with(shipped, TEXT("rules: [{rule: %s, enabled: false}]", name)));
        for (uint32_t s = sw_subject_next(all->e, SW_NONE); s != SW_NONE;
             s = sw_subject_next(all->e, s))
            wrong += !lacks_only(all, &off, s, rule);
        ok_named(wrong == 0, TEXT("switching off %s removes exactly its points and alerts", name));
        county_close(&off);
    }
}

int main(void)
{
    struct sw_diag diag = {0};
    struct sw_ruleset *shipped = sw_rules_compile("rules", &diag);
    struct county all;

    if (shipped == NULL)
        exit(printf("Bail out! the shipped rules do not compile\n"));
    sw_rules_warn_untested("rules", shipped, &diag);
    ok_named(diag.warnings == 0, "every rule has tests, and every parameter is read");
    play(&all, rules_with(shipped, ""));
    test_late_records(&all);
    test_switches(shipped, &all);
    county_close(&all);
    sw_ruleset_free(shipped);
    sw_diag_free(&diag);
    sw_arena_free(&arena);
    return done_testing();
}
