/* claim.c - claims with their referrals: those of one household, the questions that they leave
 * open, and the county's list with its totals. Nothing here is stored. */
#include "core/engine/benefits/claims.h"
#include "core/engine/benefits/referrals.h"
#include "core/engine/cases/cases.h"
#include "core/engine/cases/monitoring/conditions.h"
#include "core/engine/cases/monitoring/routine.h"
#include "core/engine/state/frame/examples.h"
#include "core/engine/state/frame/memo.h"
#include "core/engine/state/frame/payers.h"
#include "core/engine/state/records.h"
#include "core/model/register/members.h"
#include "office/benefits/benefits_internal.h"
#include "office/register/register.h"
#include <stdlib.h>

/* ---- one claim ------------------------------------------------------------------------------ */

static bool benefit_at(const struct sw_ruleset *rules, size_t i, struct sw_str *name,
                       struct sw_str *label)
{
    for (uint32_t rule = 0; rule < rules->n_rules; rule++) {
        if (sw_rules_has(&rules->claims, rule) && i-- == 0) {
            *name = rules->rule[rule].name;
            *label = rules->rule[rule].label;
            return true;
        }
    }
    return false;
}

static const struct sw_result_type benefit_type = {
    .name = "Benefit",
    .kind = SW_RESULT_ENUM,
    .description = "A rule of the kind \"benefit\" or \"standing\".",
    .choice_at = benefit_at,
};

/* These follow their C enumerations from RULE_BENEFIT, CLAIM_RECEIVES and REFERRAL_OPEN on. */
static const struct sw_result_type kind_type = {
    "ClaimKind", SW_CHOICES(SW_CHOICE("benefit", "政策"), SW_CHOICE("standing", "基本保障"))};
static const struct sw_result_type status_type = {
    "ClaimStatus", SW_CHOICES(SW_CHOICE("receives", "已享受"), SW_CHOICE("gap", "待落实"),
                              SW_CHOICE("unknown", "还要问清"))};
static const struct sw_result_type state_type = {
    "ReferralState",
    SW_CHOICES(SW_CHOICE("open", "等部门答复"), SW_CHOICE("overdue", "还没有落实，请催问"),
               SW_CHOICE("confirmed", "已落实"),
               SW_CHOICE("refusal_reported", "据报未获批准，等另一个人核实"),
               SW_CHOICE("refused", "未获批准"))};

struct entry {
    struct sw_claim claim;
    struct sw_referral referral;
};

static struct entry entry_of(struct sw_engine *e, const struct sw_claim *c)
{
    return (struct entry){*c, sw_referral_of(e, c)};
}

static bool is_settled(const struct entry *x)
{
    return x->claim.status == CLAIM_RECEIVES || x->referral.state == REFERRAL_REFUSED;
}

static bool awaits_answer(const struct entry *x)
{
    return !is_settled(x) && x->referral.state != REFERRAL_NONE;
}

static bool can_refer(const struct sw_rule *r, const struct entry *x)
{
    return r->kind == RULE_BENEFIT && !is_settled(x) && !awaits_answer(x);
}

static bool is_vague(const struct entry *x)
{
    return x->claim.status == CLAIM_UNKNOWN && !x->claim.qualifies &&
           x->referral.state == REFERRAL_NONE;
}

/* Returns the status in the words that every page and table uses. */
static const char *verdict_of(const struct sw_rule *r, const struct sw_claim *c)
{
    if (c->status == CLAIM_RECEIVES)
        return "已享受";
    if (c->status == CLAIM_GAP)
        return r->kind == RULE_STANDING ? "未解决" : "可能符合，尚未享受";
    return c->qualifies ? "可能符合，是否已享受不详" : "还要问清";
}

#define REFERRAL(FIELD, FIELD_IF)                                                                  \
    FIELD("state", CHOICE(state_type), r->state - REFERRAL_OPEN, "转介", "REFERRAL",               \
          .is_rare = true)                                                                         \
    FIELD("referred_on", DATE, r->referred, "转介日期", "REFERRED", .is_wide = true)               \
    FIELD_IF(r->state == REFERRAL_OPEN, "follow_up_on", DATE, r->referred + REFERRAL_ANSWER_DAYS,  \
             .description = "Without an answer by this day, asking the office becomes a task.")    \
    FIELD_IF(r->answered != SW_DAY_NEVER, "answered_on", DATE, r->answered, "答复日期",            \
             "ANSWERED", .is_wide = true)                                                          \
    FIELD_IF(r->note.n > 0, "note", TEXT, r->note, "未获批准的原因", "NOTE", .is_wide = true)

static const struct sw_result_type referral_type = {"Referral", SW_FIELDS(REFERRAL)};

static void put_referral(const struct sw_result *out, const struct sw_referral *r)
{
    SW_PUT_FIELDS(out, REFERRAL);
}

#define CLAIM(FIELD, FIELD_IF)                                                                     \
    FIELD_IF(area != SW_NONE, "area", AREA, area, "地点", "PLACE")                                 \
    FIELD("household", HOUSEHOLD, c->household, "户编号", "HOUSEHOLD")                             \
    FIELD_IF(c->person != SW_NONE, "member", OBJECT(sw_member_reference_type),                     \
             sw_member_reference_put(out, c->person), "成员", "MEMBER", .is_rare = true)           \
    FIELD("benefit", ENUM(benefit_type), r->name, "事项", "BENEFIT")                               \
    FIELD("kind", CHOICE(kind_type), r->kind - RULE_BENEFIT, NULL)                                 \
    FIELD("status", CHOICE(status_type), c->status - CLAIM_RECEIVES, NULL)                         \
    FIELD("is_likely", BOOLEAN, c->qualifies, .description = "The rule's condition is true.")      \
    FIELD("is_vague", BOOLEAN, is_vague(x),                                                        \
          .description = "It is neither decided, likely nor referred.")                            \
    FIELD("text", TEXT, sw_str(verdict_of(r, c)), "情况（以主管部门认定为准）", "STATUS")          \
    FIELD("reason", TEXT, reason, "理由", "REASON")                                                \
    FIELD("is_by_example", BOOLEAN, sw_reads_example(out->engine, r->message), "按示例标准",       \
          "BY EXAMPLE", "The reason quotes a standard that is not yet the county's own.",          \
          .is_rare = true)                                                                         \
    FIELD("missing", LIST(OBJECT(sw_missing_type)), sw_missing_put(out, &missing), "还缺",         \
          "MISSING", .is_rare = true)                                                              \
    FIELD_IF(r->office.n > 0, "office", TEXT, r->office, "办理部门", "OFFICE", .is_wide = true)    \
    FIELD_IF(r->bring.n > 0, "bring", TEXT, r->bring, "要带的材料", "BRING", .is_wide = true)      \
    FIELD("source", TEXT, sw_yaml_get(r->source, "source")->text, "政策依据", "SOURCE",            \
          .is_wide = true)                                                                         \
    FIELD("can_refer", BOOLEAN, can_refer(r, x), NULL)                                             \
    FIELD("can_refuse", BOOLEAN, awaits_answer(x),                                                 \
          .description = "The office's refusal can be recorded.")                                  \
    FIELD_IF(x->referral.state != REFERRAL_NONE, "referral", OBJECT(referral_type),                \
             put_referral(out, &x->referral), "转介", "REFERRAL", .is_rare = true)

const struct sw_result_type sw_claim_type = {"Claim", SW_FIELDS(CLAIM)};

static void put_entry(const struct sw_result *out, struct entry entry)
{
    const struct entry *x = &entry;
    const struct sw_claim *c = &x->claim;
    const struct sw_rule *r = &out->rules->rule[c->rule];
    const uint32_t area = sw_place_of(out->engine, c->household);
    struct sw_missing_list missing = {.n = 0};
    const struct sw_str reason = sw_claim_reason(out->engine, c, &missing);

    SW_PUT_FIELDS(out, CLAIM);
}

/* ---- one household -------------------------------------------------------------------------- */

enum urgency { URGENCY_GAP, URGENCY_LIKELY, URGENCY_UNKNOWN, URGENCY_NONE };

static enum urgency urgency_of(const struct sw_claim *c)
{
    if (c->status == CLAIM_UNKNOWN)
        return c->qualifies ? URGENCY_LIKELY : URGENCY_UNKNOWN;
    return c->status == CLAIM_GAP ? URGENCY_GAP : URGENCY_NONE;
}

/* Calls `put` for each claim of the household, the most urgent first. */
static void put_by_urgency(const struct sw_result *out, const struct sw_claims *all,
                           void (*put)(const struct sw_result *out, struct entry x))
{

    for (unsigned urgency = URGENCY_GAP; urgency <= URGENCY_NONE; urgency++) {
        for (size_t i = 0; i < all->n; i++) {
            if (urgency_of(&all->at[i]) == urgency)
                put(out, entry_of(out->engine, &all->at[i]));
        }
    }
}

static void put_claim(const struct sw_result *out, struct entry x)
{
    SW_PUT(out, OBJECT(sw_claim_type), put_entry(out, x));
}

void sw_claims_put(const struct sw_result *out, const struct sw_claims *all)
{
    put_by_urgency(out, all, put_claim);
}

static void put_if_pursued(const struct sw_result *out, struct entry x)
{
    if (x.referral.state != REFERRAL_NONE || (!is_vague(&x) && !is_settled(&x)))
        put_claim(out, x);
}

void sw_pursued_claims_put(const struct sw_result *out, const struct sw_claims *all)
{
    put_by_urgency(out, all, put_if_pursued);
}

bool sw_claims_await_office(struct sw_engine *e, const struct sw_claims *all)
{
    for (size_t i = 0; i < all->n; i++) {
        if (sw_referral_of(e, &all->at[i]).state == REFERRAL_OPEN)
            return true;
    }
    return false;
}

#define REFERRAL_CHOICE(FIELD, FIELD_IF)                                                           \
    FIELD("value", TEXT, value, .description = "For the argument `refer` of `household visit`.")   \
    FIELD("label", TEXT, label, NULL)                                                              \
    FIELD("text", TEXT, sw_buf_move(&text, arena), .description = "The status, and how to apply.")

const struct sw_result_type sw_referral_choice_type = {"ReferralChoice",
                                                       SW_FIELDS(REFERRAL_CHOICE)};

static void put_referral_choice(const struct sw_result *out, struct entry x)
{
    const struct sw_registry *reg = &out->engine->registry;
    const struct sw_rule *r = &out->rules->rule[x.claim.rule];
    struct sw_arena *arena = &out->engine->arena;
    struct sw_str value = r->name, label = r->label;
    struct sw_buf text = {0};
    char key[SW_MATCH_SIZE];

    if (!can_refer(r, &x))
        return;
    if (x.claim.person != SW_NONE) {
        value = sw_arena_printf(arena, "%.*s@%.*s", SW_STR_ARG(value),
                                SW_STR_ARG(sw_member_key(reg, x.claim.person, key)));
        label =
            sw_arena_printf(arena, "%.*s（%.*s）", SW_STR_ARG(label),
                            SW_STR_ARG(sw_registry_text(reg, reg->person[x.claim.person].shown)));
    }
    sw_buf_cstr(&text,
                urgency_of(&x.claim) == URGENCY_LIKELY ? "可能符合" : verdict_of(r, &x.claim));
    if (r->office.n > 0)
        sw_buf_printf(&text, "。找%.*s", SW_STR_ARG(r->office));
    if (r->bring.n > 0)
        sw_buf_printf(&text, "，带%.*s", SW_STR_ARG(r->bring));
    SW_PUT_OBJECT(out, REFERRAL_CHOICE);
}

void sw_referral_choices_put(const struct sw_result *out, const struct sw_claims *all)
{
    put_by_urgency(out, all, put_referral_choice);
}

/* ---- questions ------------------------------------------------------------------------------ */

/* Checks whether the visit form needs an input for the fact. It always has income, transfers, size
 * and savings. */
static bool is_question(const struct sw_engine *e, const struct sw_missing *m)
{
    return sw_missing_field(e, m) != NULL && !sw_str_is(m->name, "income_12m") &&
           !sw_str_is(m->name, "transfers_12m") && !sw_str_is(m->name, "members_n") &&
           !sw_str_is(m->name, "cushion");
}

/* Adds the questions among `missing` that are not yet in `all`. */
static void ask(const struct sw_engine *e, struct sw_missing_list missing, struct sw_claims *all)
{
    for (const struct sw_missing *m = missing.at; m < SW_ARRAY_END(missing.at, missing.n); m++) {
        bool is_new = is_question(e, m);

        for (uint32_t i = 0; is_new && i < all->questions.n; i++)
            is_new = all->questions.at[i].person != m->person ||
                     !sw_str_eq(all->questions.at[i].name, m->name);
        if (is_new)
            *SW_ADD(all->questions) = *m;
    }
}

/* Asks again for the choices that `receives` or a test of one member reads, so that a visitor can
 * record that they have changed. They are the household's if `person` is SW_NONE. */
static void ask_again(const struct sw_engine *e, const struct sw_prog *test, uint32_t person,
                      struct sw_claims *all)
{
    const struct sw_schema *schema = e->rules->schema;
    const bool of_member = person != SW_NONE;
    const struct sw_stream *facts = of_member ? schema->persons : &schema->streams[SW_FACTS];

    for (uint32_t i = 0; i < facts->n_fields; i++) {
        const struct sw_field *f = &facts->fields[i];
        const struct sw_missing m = {of_member ? MISSING_MEMBER_FACT : MISSING_HOUSEHOLD_FACT,
                                     f->name, f->label, person};

        if ((f->type == SW_FBOOL || f->type == SW_FENUM) &&
            sw_prog_reads_var(test, of_member ? BANK_MEMBER : BANK_HOUSEHOLD, (uint16_t)i))
            ask(e, (struct sw_missing_list){{m}, 1}, all);
    }
}

static void ask_for_exit(struct sw_engine *e, uint32_t household, struct sw_claims *all)
{
    const uint32_t required = sw_exit_conditions(e->rules->workflow);
    const uint32_t open = sw_monitoring_case(e, household);

    for (uint32_t i = 0; open != SW_NONE && i < CONDITIONS_MAX; i++) {
        if ((required >> i & 1) != 0)
            ask(e, sw_condition_questions(e, sw_case_at(e, open), i), all);
    }
}

/* Returns what an unknown claim lacks, and nothing for any other. */
static struct sw_missing_list missing_of(struct sw_engine *e, const struct sw_claim *c)
{
    struct sw_missing_list missing = {.n = 0};

    if (c->status == CLAIM_UNKNOWN)
        sw_claim_reason(e, c, &missing);
    return missing;
}

/* Asks for the first fact that any claim lacks, as the purpose of the visit names it. */
static void ask_for_purpose(struct sw_engine *e, struct sw_claims *all)
{
    for (size_t i = 0; all->questions.n == 0 && i < all->n; i++)
        ask(e, missing_of(e, &all->at[i]), all);
    all->questions.n = all->questions.n > 0;
}

/* Asks what the unknown claims of one kind lack: first for the likely ones, and then for those that
 * the fewest answers decide. */
static void ask_for_claims(struct sw_engine *e, enum sw_rule_kind kind, struct sw_claims *all)
{
    struct sw_missing_list *missing = sw_calloc(all->n + 1, sizeof(*missing));

    for (size_t i = 0; i < all->n; i++) {
        if (e->rules->rule[all->at[i].rule].kind == kind)
            missing[i] = missing_of(e, &all->at[i]);
    }
    for (uint32_t rank = 0; rank <= SW_COUNTOF(missing->at); rank++) {
        for (size_t i = 0; i < all->n; i++) {
            if ((all->at[i].qualifies ? 0 : missing[i].n) == rank)
                ask(e, missing[i], all);
        }
    }
    free(missing);
}

static void ask_for_obstacles(struct sw_engine *e, uint32_t household, enum sw_rule_kind kind,
                              struct sw_claims *all)
{
    for (uint32_t rule = 0; rule < e->rules->n_rules; rule++) {
        if (e->rules->rule[rule].kind == kind)
            ask(e, sw_claim_obstacles(e, household, rule), all);
    }
}

struct sw_claims sw_claims_find(struct sw_engine *e, uint32_t household, bool is_purpose)
{
    struct sw_claims all = {0};

    all.at = sw_claims_of(e, household, NULL, &all.n);
    if (is_purpose)
        ask_for_purpose(e, &all);
    if (sw_is_monitored(e, household))
        ask_for_exit(e, household, &all);
    ask_for_claims(e, RULE_STANDING, &all);
    for (const struct sw_claim *c = all.at; c < SW_ARRAY_END(all.at, all.n); c++) {
        const struct sw_rule *r = &e->rules->rule[c->rule];

        if (c->status == CLAIM_GAP && r->paid_in == 0 &&
            (r->kind == RULE_BENEFIT || r->each_member))
            ask_again(e, r->kind == RULE_STANDING ? r->when : r->receives, c->person, &all);
    }
    ask_for_obstacles(e, household, RULE_STANDING, &all);
    all.n_required = all.questions.n;
    ask_for_claims(e, RULE_BENEFIT, &all);
    ask_for_obstacles(e, household, RULE_BENEFIT, &all);
    return all;
}

void sw_questions_put(const struct sw_result *out, const struct sw_claims *all, uint32_t from,
                      uint32_t most)
{
    for (uint32_t i = from; i < all->questions.n && i - from < most; i++)
        sw_missing_item_put(out, &all->questions.at[i]);
}

/* ---- missing lists -------------------------------------------------------------------------- */

static bool is_in_force(const struct sw_engine *e, const struct sw_rule *r)
{
    return r->enabled && r->from <= e->today && e->today <= r->until;
}

#define AWAITED_LIST(FIELD, FIELD_IF)                                                              \
    FIELD("benefit", ENUM(benefit_type), r->name, "事项", "BENEFIT")                               \
    FIELD("label", TEXT, SW_LABEL_OR_NAME(list), "名单", "LIST")                                   \
    FIELD("feed", TEXT, list->feed, "部门", "FEED")                                                \
    FIELD("area_count", INTEGER, n_areas, "缺几个村", "AREAS")

const struct sw_result_type sw_missing_list_type = {"MissingList", SW_FIELDS(AWAITED_LIST)};

void sw_missing_lists_put(const struct sw_result *out)
{
    const struct sw_engine *e = out->engine;

    for (uint32_t rule = 0; rule < e->rules->n_rules; rule++) {
        const struct sw_rule *r = &e->rules->rule[rule];
        const struct sw_stream *list = &e->rules->schema->streams[r->paid_in];
        const uint32_t n_areas =
            r->paid_in != 0 && is_in_force(e, r) ? sw_payer_areas_missing(e, r->paid_in) : 0;

        if (n_areas > 0)
            SW_PUT_OBJECT(out, AWAITED_LIST);
    }
}

/* ---- totals --------------------------------------------------------------------------------- */

struct tally {
    uint32_t of_status[CLAIM_UNKNOWN + 1], likely, referred, refused;
};

/* One pass over the households. Each array of tallies has one for every rule. */
struct scan {
    struct sw_rule_set rules;
    bool needs_referral;    /* a household that was never referred adds nothing */
    struct tally *county;   /* NULL unless totals are wanted */
    struct tally **of_area; /* NULL for an area without claims */
};

static void add_to(struct tally *t, const struct entry *x)
{
    if (x->referral.state == REFERRAL_REFUSED)
        t->refused++;
    else
        t->of_status[x->claim.status]++;
    t->likely += !is_settled(x) && urgency_of(&x->claim) == URGENCY_LIKELY;
    t->referred += awaits_answer(x);
}

static void count(const struct sw_engine *e, struct scan *s, const struct entry *x)
{
    const uint32_t area = sw_place_of(e, x->claim.household);

    add_to(&s->county[x->claim.rule], x);
    if (area == SW_NONE)
        return;
    if (s->of_area[area] == NULL)
        s->of_area[area] = sw_calloc(e->rules->n_rules, sizeof(struct tally));
    add_to(&s->of_area[area][x->claim.rule], x);
}

#define TOTAL(FIELD, FIELD_IF)                                                                     \
    FIELD_IF(area != SW_NONE, "area", AREA, area, "地点", "PLACE", .is_rare = true)                \
    FIELD("benefit", ENUM(benefit_type), r->name, "事项", "BENEFIT")                               \
    FIELD("kind", CHOICE(kind_type), r->kind - RULE_BENEFIT, NULL)                                 \
    FIELD("is_per_member", BOOLEAN, r->each_member, "按人计", "PER MEMBER")                        \
    FIELD("gap_count", INTEGER, t->of_status[CLAIM_GAP], "待落实", "GAPS")                         \
    FIELD("unknown_count", INTEGER, t->of_status[CLAIM_UNKNOWN], "还要问清", "UNKNOWN")            \
    FIELD("likely_count", INTEGER, t->likely, "其中可能符合", "LIKELY",                            \
          "The unknown claims of which only the receipt is unknown, mostly for lack of a list.")   \
    FIELD("referred_count", INTEGER, t->referred, "其中已转介", "REFERRED",                        \
          "The gaps and unknown claims that wait for an office's answer.")                         \
    FIELD("refused_count", INTEGER, t->refused, "未获批准", "REFUSED",                             \
          "These count neither as gaps nor as unknown.")                                           \
    FIELD("receives_count", INTEGER, t->of_status[CLAIM_RECEIVES], "已享受", "RECEIVES")

static const struct sw_result_type total_type = {"ClaimTotal", SW_FIELDS(TOTAL)};

/* Writes the tallies of a village that are not zero or, if `area` is SW_NONE, all their sums. */
static void put_tallies(const struct sw_result *out, const struct scan *s, uint32_t area)
{
    static const struct tally zero;

    for (uint32_t rule = 0; rule < out->rules->n_rules; rule++) {
        const struct sw_rule *r = &out->rules->rule[rule];
        const struct tally *t = area == SW_NONE ? &s->county[rule] : &s->of_area[area][rule];

        if (area == SW_NONE ? sw_rules_has(&s->rules, rule) : memcmp(t, &zero, sizeof(*t)) != 0)
            SW_PUT_OBJECT(out, TOTAL);
    }
}

static void put_villages(const struct sw_result *out, const struct scan *s)
{
    for (uint32_t area = 0; area < sw_area_count(out->engine); area++) {
        if (s->of_area[area] != NULL)
            put_tallies(out, s, area);
    }
}

#define TOTALS(FIELD, FIELD_IF)                                                                    \
    FIELD_IF(s.county != NULL, "benefits", LIST(OBJECT(total_type)),                               \
             put_tallies(l->context, &s, SW_NONE), "合计", "TOTALS",                               \
             "The filters \"status\" and \"referral\" do not apply to totals.")                    \
    FIELD_IF(s.county != NULL, "villages", LIST(OBJECT(total_type)), put_villages(l->context, &s), \
             "各村", "VILLAGES")

const struct sw_result_type sw_claim_totals_type = {SW_FIELDS(TOTALS)};

/* ---- the list ------------------------------------------------------------------------------- */

/* Returns the rules that the filters select. One that is not in force is left out, because its
 * total of 0 would read as "all solved". */
static struct sw_rule_set selected_rules(const struct sw_listing *l)
{
    const struct sw_engine *e = l->out.engine;
    const struct sw_filter_value kind = sw_listing_filter(l, "kind");
    const struct sw_str name = sw_listing_filter(l, "benefit").text;
    struct sw_rule_set set = {{0}};

    for (uint32_t rule = 0; rule < e->rules->n_rules; rule++) {
        const struct sw_rule *r = &e->rules->rule[rule];

        if (sw_rule_is_claim(r) && is_in_force(e, r) && (name.n == 0 || sw_str_eq(name, r->name)) &&
            (kind.text.n == 0 || r->kind == RULE_BENEFIT + kind.number))
            sw_rules_add(&set, rule);
    }
    return set;
}

/* Returns the names behind the indexes of a key, which an erasure or new rules can shift. */
static struct sw_str names_of(struct sw_engine *e, uint64_t household, uint64_t rule)
{
    if (household >= sw_household_count(e) || rule >= e->rules->n_rules)
        return SW_STR("?");
    return sw_arena_printf(&e->arena, "%.*s %.*s",
                           SW_STR_ARG(sw_household_id(e, (uint32_t)household)),
                           SW_STR_ARG(e->rules->rule[rule].name));
}

static struct sw_sort_key by_household(const struct sw_listing *l, const void *item)
{
    const struct sw_claim *c = &((const struct entry *)item)->claim;

    return SW_SORT_KEY(c->household, (int64_t)c->rule << 32 | c->person,
                       names_of(l->out.engine, c->household, c->rule));
}

/* An entry as the memo holds it. */
struct brief {
    uint32_t rule, person;
    uint16_t status;
    uint8_t qualifies, referral;
};

/* Returns the briefs of a household under some rules or, if `only` is NULL, under all. */
static struct sw_str briefs_of(struct sw_engine *e, uint32_t household,
                               const struct sw_rule_set *only)
{
    size_t n;
    const struct sw_claim *c = sw_claims_of(e, household, only, &n);
    struct brief *all = SW_ARENA_ARRAY(&e->arena, struct brief, n + 1);

    for (size_t i = 0; i < n; i++)
        all[i] = (struct brief){c[i].rule, c[i].person, (uint16_t)c[i].status, c[i].qualifies,
                                (uint8_t)sw_referral_of(e, &c[i]).state};
    return (struct sw_str){(const char *)all, n * sizeof(*all)};
}

static struct sw_str compute_briefs(struct sw_engine *e, uint32_t household)
{
    return briefs_of(e, household, NULL);
}

void sw_claims_prepare(struct sw_engine *e, uint32_t household)
{
    sw_memo_get(e, household, MEMO_CLAIMS, compute_briefs);
}

/* Counts a household's entries if totals are wanted, and offers them if it `is_on_page`. Of its
 * referral, such an entry has only the state. */
static void scan_household(struct sw_listing *l, struct scan *s, uint32_t household,
                           bool is_on_page)
{
    struct sw_engine *e = l->out.engine;
    struct sw_str briefs;
    struct brief b;

    if (!sw_listing_covers(l, sw_place_of(e, household)) ||
        (s->needs_referral &&
         sw_first_record_day(e, household, e->rules->referral, 0) == SW_DAY_NEVER))
        return;
    sw_arena_reset(&e->arena);
    briefs = sw_memo_has(e, household, MEMO_CLAIMS)
                 ? sw_memo_get(e, household, MEMO_CLAIMS, compute_briefs)
                 : briefs_of(e, household, &s->rules);
    for (size_t at = 0; at < briefs.n; at += sizeof(b)) {
        struct entry x;

        memcpy(&b, briefs.p + at, sizeof(b));
        if (!sw_rules_has(&s->rules, b.rule))
            continue;
        x = (struct entry){
            {household, b.rule, b.person, (enum sw_claim_status)b.status, b.qualifies},
            {.state = (enum sw_referral_state)b.referral}};
        if (s->county != NULL)
            count(e, s, &x);
        if (is_on_page)
            sw_listing_offer(l, &x);
    }
}

/* Offers the claims of the households from the cursor until the page is full, or of all households
 * if they are to be counted. */
static void offer_households(struct sw_listing *l, struct scan *s)
{
    struct sw_engine *e = l->out.engine;
    struct sw_paging *p = l->paging;
    const struct sw_str id = sw_listing_filter(l, "household").text;
    const uint32_t only = sw_registry_household(&e->registry, id);

    p->is_expired =
        p->has_cursor && !sw_str_eq(p->after.text, names_of(e, (uint64_t)p->after.first,
                                                            (uint64_t)p->after.second >> 32));
    if (id.n > 0 && (only == SW_NONE || !sw_listing_covers(l, sw_place_of(e, only))))
        sw_fail(&l->err, SW_EINVALID, _("this household does not exist or is not yours"));
    else if (id.n > 0)
        scan_household(l, s, only, true);
    for (uint32_t h = 0; id.n == 0 && !p->is_expired && h < sw_household_count(e); h++) {
        const bool is_on_page = h >= p->after.first && !p->has_more;

        if (is_on_page || s->county != NULL)
            scan_household(l, s, h, is_on_page);
    }
}

static void each_claim(struct sw_listing *l)
{
    const struct sw_engine *e = l->out.engine;
    struct scan s = {selected_rules(l),
                     .of_area = sw_calloc((size_t)sw_area_count(e) + 1, sizeof(struct tally *))};

    if (sw_listing_filter(l, "totals").text.n > 0)
        s.county = sw_calloc(e->rules->n_rules + 1, sizeof(*s.county));
    s.needs_referral = s.county == NULL && sw_listing_filter(l, "referral").text.n > 0;
    offer_households(l, &s);
    SW_PUT_FIELDS(l->context, TOTALS);
    for (uint32_t area = 0; area < sw_area_count(e); area++)
        free(s.of_area[area]);
    free((void *)s.of_area);
    free(s.county);
}

static void put_item(struct sw_listing *l, const void *item)
{
    put_entry(&l->out, entry_of(l->out.engine, &((const struct entry *)item)->claim));
}

static uint32_t household_of(const struct sw_listing *l, const void *item)
{
    (void)l;
    return ((const struct entry *)item)->claim.household;
}

static uint32_t area_of(const struct sw_listing *l, const void *item)
{
    return sw_place_of(l->out.engine, household_of(l, item));
}

/* Checks whether a claim is settled, and no filter asks for such claims. */
static bool is_finished(const struct sw_listing *l, const void *item)
{
    return is_settled(item) && sw_listing_filter(l, "referral").text.n == 0 &&
           !sw_str_is(sw_listing_filter(l, "status").text, "receives");
}

static bool has_status(const struct sw_listing *l, const void *item, struct sw_filter_value wanted)
{
    (void)l;
    return ((const struct entry *)item)->claim.status == CLAIM_RECEIVES + wanted.number;
}

static bool is_likely(const struct sw_listing *l, const void *item, struct sw_filter_value wanted)
{
    (void)l;
    (void)wanted;
    return ((const struct entry *)item)->claim.qualifies;
}

static bool has_state(const struct sw_listing *l, const void *item, struct sw_filter_value wanted)
{
    (void)l;
    return ((const struct entry *)item)->referral.state == REFERRAL_OPEN + wanted.number;
}

const struct sw_resource sw_claim_resource = {
    .type = &sw_claim_type,
    .put = put_item,
    .each = each_claim,
    .area_of = area_of,
    .is_finished = is_finished,
    SW_FILTERS(
        {{"benefit", "RULE", .help = N_("only this rule, by its name or label")},
         .values = &benefit_type},
        {{"kind", "KIND", .help = N_("only benefits, or only standing tests")},
         .values = &kind_type},
        {{"status", "STATUS", .help = N_("only claims with this status")},
         .matches = has_status,
         .values = &status_type},
        {{"likely", NULL, N_("only claims whose condition is known to hold"), .type = SW_ARG_FLAG},
         .matches = is_likely},
        {{"referral", "STATE", .help = N_("only claims whose referral is in this state")},
         .matches = has_state,
         .values = &state_type},
        {.arg = {"household", "HOUSEHOLD", N_("only this household"), .kind = "household"}},
        {.arg = {"totals", NULL, N_("also count all claims by benefit and village"),
                 .type = SW_ARG_FLAG}}),
    SW_ORDERS({"household", by_household, .is_natural = true}),
    .is_uncounted = true,
};
