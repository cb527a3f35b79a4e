/* referrals.c - derives the state of referrals from a household's history. A household has only a
 * few, so they are simply read again for each question. */
#include "core/engine/benefits/referrals.h"
#include "core/engine/state/frame/payers.h"
#include "core/engine/state/records.h"
#include <shouwang/model/replace.h>

enum { FOLLOWED_DAYS = 365 }; /* after that, the family can be referred again */

/* One `benefit.referral` event. */
struct entry {
    struct sw_claim claim; /* without a status; `rule` is SW_NONE if the benefit is gone */
    struct sw_record_marks marks;
    sw_day day;
    bool is_refusal;
    uint32_t recorder; /* a cadre, or SW_NONE */
    int64_t basis;     /* -1 if there is none */
    struct sw_str note;
};

/* Iterates over a household's entries up to today, oldest first. */
struct reader {
    const struct sw_engine *e;
    struct sw_records records;
    struct entry entry;
};

uint32_t sw_benefit_find(const struct sw_ruleset *rs, struct sw_str name)
{
    const uint32_t rule = sw_rule_find(rs, name);

    return rule != SW_NONE && rs->rule[rule].kind == RULE_BENEFIT ? rule : SW_NONE;
}

/* ---- reading the events ------------------------------------------------------------------- */

static struct reader read_entries(const struct sw_engine *e, uint32_t household)
{
    return (struct reader){e, sw_records_of(e, household, e->rules->referral, 0),
                           .entry.claim.household = household};
}

static bool next_entry(struct reader *r)
{
    const struct sw_stream *st = r->records.stream;
    const struct sw_value *value = r->records.value;
    struct entry *x = &r->entry;
    uint32_t i;

    if (!sw_records_next(&r->records) || r->records.day > r->e->today)
        return false;
    i = sw_stream_person(st);
    x->claim.person = i != SW_NONE && value[i].kind == SW_KPERSON ? (uint32_t)value[i].i : SW_NONE;
    x->claim.rule = sw_benefit_find(r->e->rules, sw_record_text(st, value, "benefit"));
    x->marks = r->records.marks;
    x->day = r->records.day;
    x->is_refusal = sw_str_is(sw_record_text(st, value, "outcome"), "refused");
    x->recorder = sw_intern_find(&r->e->registry.cadre_id, sw_record_text(st, value, "recorder"));
    x->basis = sw_stream_field(st, SW_STR("basis"), &i) != NULL && value[i].kind == SW_KINT
                   ? value[i].i
                   : -1;
    x->note = sw_record_text(st, value, "note");
    return true;
}

static bool is_about(const struct entry *x, const struct sw_claim *c)
{
    return x->claim.rule == c->rule && x->claim.person == c->person;
}

/* Finds the claim's newest referral of the last FOLLOWED_DAYS. */
static bool find_referral(const struct sw_engine *e, const struct sw_claim *c, struct entry *found)
{
    bool exists = false;

    for (struct reader r = read_entries(e, c->household); next_entry(&r);) {
        if (is_about(&r.entry, c) && !r.entry.is_refusal &&
            e->today - r.entry.day < FOLLOWED_DAYS) {
            *found = r.entry;
            exists = true;
        }
    }
    return exists;
}

/* Checks whether an entry refers a family for a benefit that exists. */
static bool is_referral(const struct entry *x)
{
    return !x->is_refusal && x->claim.rule != SW_NONE;
}

/* Checks whether the referral that was just read still counts on a day. Reads on only until the one
 * that replaces it, so that many entries cannot hold up the loop. */
static bool counts_on(struct reader r, sw_day day)
{
    const struct entry referral = r.entry;

    while (next_entry(&r) && r.entry.day <= day) {
        if (!r.entry.is_refusal && is_about(&r.entry, &referral.claim))
            return false;
    }
    return day - referral.day < FOLLOWED_DAYS;
}

/* ---- the answer --------------------------------------------------------------------------- */

/* Returns how many different people have reported a refusal since a referral, up to two, and sets
 * *last to the report that was counted last. */
static int count_refusals(const struct sw_engine *e, const struct entry *referral,
                          struct entry *last)
{
    const struct sw_cadre *cadres = e->registry.cadre; /* accounts with one phone are one person */
    int people = 0;

    for (struct reader r = read_entries(e, referral->claim.household);
         people < 2 && next_entry(&r);) {
        const struct entry *x = &r.entry;

        if (!x->is_refusal || !is_about(x, &referral->claim) || x->marks.at < referral->marks.at ||
            x->recorder == SW_NONE ||
            (people == 1 && cadres[x->recorder].phone == cadres[last->recorder].phone))
            continue;
        *last = *x;
        people++;
    }
    return people;
}

static bool is_late(const struct sw_engine *e, const struct entry *referral)
{
    const struct sw_rule *r = &e->rules->rule[referral->claim.rule];
    const sw_day whole = r->paid_in == 0
                             ? SW_DAY_NEVER
                             : sw_payer_whole_on(e, r->paid_in, referral->claim.household);

    return e->today - referral->day > REFERRAL_ANSWER_DAYS ||
           (whole != SW_DAY_NEVER && whole > referral->day);
}

/* Returns the day of the first list since a referral that had the family, or SW_DAY_NEVER. A
 * sender's clock may put it after today. */
static sw_day listed_on(const struct sw_engine *e, const struct entry *referral)
{
    const struct sw_schema *s = e->rules->schema;
    const struct sw_claim *c = &referral->claim;
    const uint16_t list = c->rule == SW_NONE ? 0 : e->rules->rule[c->rule].paid_in;

    if (list == 0)
        return SW_DAY_NEVER;
    return sw_first_statement(&s->streams[list], &e->registry.household[c->household].history,
                              c->person, referral->day);
}

/* Returns the day of listed_on() once it has come, and otherwise SW_DAY_NEVER. */
static sw_day granted_on(const struct sw_engine *e, const struct entry *referral)
{
    const sw_day day = listed_on(e, referral);

    return day <= e->today ? day : SW_DAY_NEVER;
}

int64_t sw_referral_basis(struct sw_engine *e, const struct sw_claim *c)
{
    const struct sw_str reason = sw_claim_reason(e, c, NULL);

    return (int64_t)(sw_siphash(e->registry.key, reason.p, reason.n) & INT32_MAX);
}

struct sw_referral sw_referral_of(struct sw_engine *e, const struct sw_claim *c)
{
    const struct sw_referral none = {REFERRAL_NONE, SW_DAY_NEVER, SW_DAY_NEVER, SW_STR("")};
    struct entry referral, refusal;
    int refusals;

    if (!find_referral(e, c, &referral))
        return none;
    if (c->status == CLAIM_RECEIVES)
        return (struct sw_referral){REFERRAL_CONFIRMED, referral.day, granted_on(e, &referral),
                                    SW_STR("")};
    refusals = count_refusals(e, &referral, &refusal);
    if (refusals == 0)
        return (struct sw_referral){is_late(e, &referral) ? REFERRAL_OVERDUE : REFERRAL_OPEN,
                                    referral.day, SW_DAY_NEVER, SW_STR("")};
    if (refusals == 2 && refusal.basis != sw_referral_basis(e, c))
        return none;
    return (struct sw_referral){refusals == 2 ? REFERRAL_REFUSED : REFERRAL_REFUSAL_REPORTED,
                                referral.day, refusal.day, refusal.note};
}

/* Sets c->status. Returns false if the household has no such claim. */
static bool evaluate_claim(const struct sw_engine *e, struct sw_frame f, struct sw_claim *c)
{
    uint32_t n;
    const uint32_t *claimants = sw_claimants(&e->rules->rule[c->rule], &f, &n);

    while (n > 0 && claimants[n - 1] != c->person)
        n--;
    if (n == 0) /* no page shows this claim, so nobody could answer it */
        return false;
    sw_frame_begin(&f);
    sw_claim_evaluate(e, &f, c, NULL);
    return true;
}

/* Checks whether a benefit is still suggested and not known to be received. */
static bool is_outstanding(const struct sw_engine *e, struct sw_frame f, struct sw_claim c)
{
    return evaluate_claim(e, f, &c) && (c.status == CLAIM_GAP || c.status == CLAIM_UNKNOWN);
}

uint32_t sw_referrals_overdue(const struct sw_engine *e, const struct sw_frame *f,
                              uint32_t household, sw_day *until)
{
    uint32_t n = 0;

    for (struct reader r = read_entries(e, household); next_entry(&r);) {
        const struct entry *x = &r.entry;
        struct entry refusal;

        if (!is_referral(x) || !counts_on(r, e->today) || count_refusals(e, x, &refusal) == 2)
            continue;
        *until = e->today + 1;
        n += is_late(e, x) && is_outstanding(e, *f, x->claim);
    }
    return n;
}

bool sw_referrals_are_followed(const struct sw_engine *e, uint32_t household)
{
    /* Such a household is evaluated daily, so most histories need not be opened. */
    return sw_subject_of(e, household)->due <= e->today + 1 &&
           sw_first_record_day(e, household, e->rules->referral, 0) <= e->today;
}

bool sw_granted_next(const struct sw_engine *e, uint32_t household, struct sw_granted *g)
{
    uint32_t position = 0;

    for (struct reader r = read_entries(e, household); next_entry(&r);) {
        const sw_day day = ++position > g->position && is_referral(&r.entry)
                               ? granted_on(e, &r.entry)
                               : SW_DAY_NEVER;

        if (day != SW_DAY_NEVER && counts_on(r, day)) {
            *g = (struct sw_granted){position, r.entry.claim.rule, day};
            return true;
        }
    }
    return false;
}

const struct sw_confirmed *sw_referrals_confirmed(struct sw_engine *e, uint32_t household)
{
    const struct sw_confirmed *list = NULL;
    struct sw_frame f;

    sw_frame_for(e, household, &f);
    for (struct reader r = read_entries(e, household); next_entry(&r);) {
        struct sw_claim claim = r.entry.claim;
        struct sw_confirmed *one;
        sw_day day;

        if (!is_referral(&r.entry) || !counts_on(r, e->today))
            continue;
        day = listed_on(e, &r.entry);
        if (day == SW_DAY_NEVER &&
            !(evaluate_claim(e, f, &claim) && claim.status == CLAIM_RECEIVES))
            continue;
        one = SW_ARENA_NEW(&e->arena, struct sw_confirmed);
        *one = (struct sw_confirmed){r.entry.marks.key, claim.rule, r.entry.recorder,
                                     day < e->today ? day : e->today, list};
        list = one;
    }
    return list;
}

bool sw_referral_is_forged(const struct sw_engine *e, const struct sw_envelope *env,
                           const struct sw_stream *type)
{
    struct sw_str recorder;

    if (type == NULL || type->id != e->rules->referral || e->ctx.replaying)
        return false;
    recorder = sw_json_text(env->data, "recorder");
    return recorder.n > 0 &&
           (e->ctx.author.cadre == SW_NONE ||
            sw_intern_find(&e->registry.cadre_id, recorder) != e->ctx.author.cadre);
}
