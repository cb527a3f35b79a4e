/* preview_put.c - writes the result of previewing a change of rules as JSON. A preview runs the
 * engine once with the active rules and once with the new ones. This file writes the differences:
 * the hits of each rule, the level of each household and area, and the resulting cases, tasks and
 * messages. */
#include "core/engine/cases/deadlines/clocks.h"
#include "core/engine/cases/monitoring/routine.h"
#include "core/engine/notify/storms/storms.h"
#include "core/engine/review.h"
#include "core/engine/review/tuning.h"
#include "core/engine/state/frame/frame.h"
#include "core/rules/describe/describe.h"
#include "preview_internal.h"
#include <shouwang/base/mem.h>
#include <stdlib.h>

/* Flags for one rule and one subject: the hit contributes to the score under the old rules
 * (COUNTED_BEFORE) or the new ones (COUNTS), or its condition is true but it does not contribute
 * yet (WAITED_BEFORE, WAITS_NOW). MARKS is the number of flag combinations. */
enum { COUNTED_BEFORE = 1, COUNTS = 2, WAITED_BEFORE = 4, WAITS_NOW = 8, MARKS = 16 };

enum {
    ROWS_MAX = 2 * RULES_MAX, /* enough for every rule of the old ruleset and of the new one */
    COUNT_CHANGES = COUNTED_BEFORE | COUNTS,
    WAITS_NEWLY = COUNTED_BEFORE | WAITED_BEFORE | WAITS_NOW
};

/* One rule of the old or the new ruleset in a preview. n[flags] counts the subjects by the state of
 * their hit under the old and the new rules, where `flags` combines COUNTED_BEFORE, COUNTS,
 * WAITED_BEFORE and WAITS_NOW. */
struct row {
    const struct sw_rule *rule;
    int64_t n[MARKS];
};

/* Counts how a change of rules affects the levels of all households, or of all areas. Levels are
 * numbered as in the new rules. */
struct total {
    /* went[a][b] is the number of subjects that have alert level a under the old rules and level b
     * under the new ones */
    int64_t went[LEVELS_MAX + 1][LEVELS_MAX + 1];
    int64_t changed;
};

struct comparison {
    struct sw_engine *from, *to;
    struct row row[ROWS_MAX];
    uint32_t n_rows;
    /* the position in `row` of each rule, indexed by run (active or new rules) and the rule's index
     * there */
    uint32_t row_of[RUNS][RULES_MAX];
    /* maps the number of each alert level in the old rules to its number in the new rules */
    uint8_t level[LEVELS_MAX + 1];
    /* for each rule in `row`, the state of the current subject's hit under the old and the new
     * rules, as a combination of COUNTED_BEFORE, COUNTS, WAITED_BEFORE and WAITS_NOW */
    uint8_t mark[ROWS_MAX];
    /* how the change of rules affects the alert levels of all households [0] and of all areas
     * [1] */
    struct total total[2];
    /* the subjects whose level, score or hits differ between the old and the new rules */
    SW_ROWS(uint32_t) moved;
    /* for each township, how many households rise [0] and fall [1] in level */
    int64_t *town[2];
    /* writers with the labels of the new and of the active rules */
    const struct sw_result *out, *old;
};

/* ---- matching rules and levels by name ---------------------------------------------------- */

static void pair_rules(struct comparison *c)
{
    const struct sw_ruleset *old = c->from->rules;
    const struct sw_ruleset *now = c->to->rules;

    for (uint32_t i = 0; i < now->n_rules; i++) {
        c->row_of[RUN_NEW][i] = c->n_rows;
        c->row[c->n_rows++].rule = &now->rule[i];
    }
    for (uint32_t i = 0; i < old->n_rules; i++) {
        uint32_t same = sw_rule_find(now, old->rule[i].name);

        c->row_of[RUN_ACTIVE][i] = same == SW_NONE ? c->n_rows : same;
        if (same == SW_NONE)
            c->row[c->n_rows++].rule = &old->rule[i];
    }
}

static void pair_levels(struct comparison *c)
{
    for (size_t l = 1; l <= c->from->rules->n_levels; l++) {
        for (size_t k = 1; k <= c->to->rules->n_levels; k++) {
            if (sw_str_eq(c->from->rules->level[l].name, c->to->rules->level[k].name))
                c->level[l] = (uint8_t)k;
        }
    }
}

/* ---- one household or area ---------------------------------------------------------------- */

static void mark(struct comparison *c, const struct sw_engine *e, int which, uint32_t subject)
{
    uint8_t counts = which == RUN_ACTIVE ? COUNTED_BEFORE : COUNTS;
    uint8_t waits = which == RUN_ACTIVE ? WAITED_BEFORE : WAITS_NOW;
    size_t n;
    const struct sw_hit *hits = sw_hits(e, subject, &n);

    for (size_t i = 0; i < n; i++) {
        uint8_t *m = &c->mark[c->row_of[which][hits[i].rule]];

        if (sw_hit_counts(&hits[i]))
            *m |= counts;
        else if (hits[i].state != HIT_OFF && hits[i].state != HIT_DENIED)
            *m |= waits;
    }
}

static void mark_both(struct comparison *c, uint32_t subject)
{
    memset(c->mark, 0, c->n_rows);
    mark(c, c->from, RUN_ACTIVE, subject);
    mark(c, c->to, RUN_NEW, subject);
}

static bool begins(uint8_t mark)
{
    return (mark & COUNT_CHANGES) == COUNTS;
}

static bool ends(uint8_t mark)
{
    return (mark & COUNT_CHANGES) == COUNTED_BEFORE;
}

/* Adds one subject, whose hits under the old and the new rules are described by c->mark, to each
 * rule's totals. Returns true if the new rules make any of its hits start or stop contributing to
 * the score, or start waiting to do so. */
static bool count_rules(struct comparison *c)
{
    bool any = false;

    for (uint32_t i = 0; i < c->n_rows; i++) {
        uint8_t m = c->mark[i];

        c->row[i].n[m]++;
        any = any || begins(m) || ends(m) || (m & WAITS_NEWLY) == WAITS_NOW;
    }
    return any;
}

static uint8_t level_before(const struct comparison *c, uint32_t subject)
{
    return c->level[sw_subject_of(c->from, subject)->level];
}

static uint8_t level_after(const struct comparison *c, uint32_t subject)
{
    return sw_subject_of(c->to, subject)->level;
}

/* What new rules do to a subject's case, in the order in which subjects are listed. */
enum case_change { CASE_WITHDRAWABLE, CASE_CLOSES, CASE_OPENS, CASE_UNCHANGED };

static bool is_proposed(const struct sw_engine *e, uint32_t subject)
{
    const uint32_t index = sw_open_case(e, subject);

    return index != SW_NONE && sw_withdrawal_is_proposed(e, index);
}

static enum case_change case_change_of(const struct comparison *c, uint32_t subject)
{
    const bool is_open = sw_subject_of(c->to, subject)->has_open_case;

    if (is_proposed(c->to, subject) && !is_proposed(c->from, subject))
        return CASE_WITHDRAWABLE;
    if (is_open == sw_subject_of(c->from, subject)->has_open_case)
        return CASE_UNCHANGED;
    return is_open ? CASE_OPENS : CASE_CLOSES;
}

static void count_town(struct comparison *c, uint32_t household, bool down)
{
    uint32_t a = sw_place_of(c->to, household);

    while (a != SW_NONE && sw_subject_kind(c->to, AREA_BIT | a) != OF_TOWNSHIP)
        a = c->to->registry.area[a].parent;
    if (a != SW_NONE)
        c->town[down][a]++;
}

static void compare_subject(struct comparison *c, uint32_t subject)
{
    struct total *t = &c->total[sw_is_area(subject)];
    uint8_t before = level_before(c, subject);
    uint8_t after = level_after(c, subject);
    double score = sw_score(c->to, subject) - sw_score(c->from, subject);
    bool any;

    mark_both(c, subject);
    any = count_rules(c) || case_change_of(c, subject) != CASE_UNCHANGED;
    t->went[before][after]++;
    if (before != after && !sw_is_area(subject))
        count_town(c, subject, after < before);
    if (!any && before == after && !(score < 0) && !(score > 0))
        return;
    t->changed++;
    *SW_ADD(c->moved) = subject;
}

static void compare(struct comparison *c)
{
    const struct sw_registry *r = &c->to->registry;

    for (uint32_t h = 0; h < sw_household_count(c->to); h++) {
        if (r->household[h].merged_into == SW_NONE)
            compare_subject(c, h);
    }
    for (uint32_t a = 0; a < sw_area_count(c->to); a++) {
        if (r->area[a].is == a)
            compare_subject(c, AREA_BIT | a);
    }
}

/* ---- levels, rules and townships ------------------------------------------------------------- */

#define LEVEL_EFFECT(FIELD, FIELD_IF)                                                              \
    FIELD("level", LEVEL, rs->level[l].name, "等级", "LEVEL")                                      \
    FIELD("before_count", INTEGER, before, "现在", "NOW")                                          \
    FIELD("after_count", INTEGER, after, "改后", "THEN")                                           \
    FIELD("came_count", INTEGER, after - t->went[l][l], "新到", "CAME")                            \
    FIELD("left_count", INTEGER, before - t->went[l][l], "离开", "LEFT")

const struct sw_result_type sw_level_effect_type = {"LevelEffect", SW_FIELDS(LEVEL_EFFECT)};

static void put_levels(const struct sw_result *out, const struct total *t)
{
    const struct sw_ruleset *rs = out->rules;

    for (size_t l = rs->n_levels + 1; l-- > 0;) {
        int64_t before = 0;
        int64_t after = 0;

        for (size_t k = 0; k <= rs->n_levels; k++) {
            before += t->went[l][k];
            after += t->went[k][l];
        }
        SW_PUT_OBJECT(out, LEVEL_EFFECT);
    }
}

#define SUBJECT_EFFECT(FIELD, FIELD_IF)                                                            \
    FIELD("total", INTEGER, n[STAYS] + n[NEW] + n[UP] + n[DOWN] + n[OUT], NULL)                    \
    FIELD("changed_count", INTEGER, t->changed,                                                    \
          .description = "Level, score, causes or case change.")                                   \
    FIELD("new_count", INTEGER, n[NEW], NULL)                                                      \
    FIELD("up_count", INTEGER, n[UP], NULL)                                                        \
    FIELD("down_count", INTEGER, n[DOWN], NULL)                                                    \
    FIELD("out_count", INTEGER, n[OUT], NULL)                                                      \
    FIELD("level_effects", LIST(OBJECT(sw_level_effect_type)), put_levels(out, t), NULL)

static const struct sw_result_type total_type = {"SubjectEffect", SW_FIELDS(SUBJECT_EFFECT)};

static void put_total(const struct sw_result *out, const struct total *t)
{
    enum { STAYS, NEW, UP, DOWN, OUT, WAYS };
    int64_t n[WAYS] = {0};

    for (size_t b = 0; b <= LEVELS_MAX; b++) {
        for (size_t a = 0; a <= LEVELS_MAX; a++)
            n[a == b ? STAYS : b == 0 ? NEW : a == 0 ? OUT : a > b ? UP : DOWN] += t->went[b][a];
    }
    SW_PUT_FIELDS(out, SUBJECT_EFFECT);
}

/* Returns the number of subjects whose hit of this rule is in a given state under the old and the
 * new rules: of the flags in the mask `of` (COUNTED_BEFORE, COUNTS and so on), exactly those in
 * `are` must be set. */
static int64_t marked(const struct row *r, unsigned int of, unsigned int are)
{
    int64_t n = 0;

    for (unsigned int m = 0; m < MARKS; m++)
        n += (m & of) == are ? r->n[m] : 0;
    return n;
}

/* Returns the writer that knows the label of a row's rule, which the new rules may lack. */
static const struct sw_result *writer_for(const struct comparison *c, uint32_t row)
{
    return row < c->to->rules->n_rules ? c->out : c->old;
}

static const struct sw_result_type subject_type = {
    "RuleSubject", SW_CHOICES(SW_CHOICE("household", "户"), SW_CHOICE("village", "村"))};

#define RULE_EFFECT(FIELD, FIELD_IF)                                                               \
    FIELD("rule", RULE, r->rule->name, "规则", "RULE")                                             \
    FIELD("subject_kind", ENUM(subject_type), sw_str(sw_subject_names[r->rule->subject]), "对象",  \
          "ABOUT")                                                                                 \
    FIELD("before_count", INTEGER, marked(r, COUNTED_BEFORE, COUNTED_BEFORE), "现在", "NOW")       \
    FIELD("after_count", INTEGER, marked(r, COUNTS, COUNTS), "改后", "THEN")                       \
    FIELD("begun_count", INTEGER, begin, "新成立", "BEGINS")                                       \
    FIELD("ended_count", INTEGER, end, "不再成立", "ENDS")                                         \
    FIELD("waiting_count", INTEGER, wait, "待满天数", "NOT YET")

static const struct sw_result_type rule_type = {"RuleEffect", SW_FIELDS(RULE_EFFECT)};

static void put_rules(const struct comparison *c)
{
    for (uint32_t i = 0; i < c->n_rows; i++) {
        const struct row *r = &c->row[i];
        int64_t begin = marked(r, COUNT_CHANGES, COUNTS);
        int64_t end = marked(r, COUNT_CHANGES, COUNTED_BEFORE);
        int64_t wait = marked(r, WAITS_NEWLY, WAITS_NOW);

        if (begin + end + wait > 0)
            SW_PUT_OBJECT(writer_for(c, i), RULE_EFFECT);
    }
}

/* Returns the number of households for which a rule's condition is unknown. */
static int64_t count_undecided(struct sw_engine *e, const struct sw_rule *r)
{
    int64_t n = 0;

    for (uint32_t h = 0; h < sw_household_count(e); h++) {
        struct sw_frame frame;

        if (e->registry.household[h].merged_into != SW_NONE || sw_subject_has_ended(e, h))
            continue;
        sw_frame_for(e, h, &frame);
        n += sw_eval(r->when, &frame).kind == SW_KUNKNOWN;
        sw_arena_reset(&e->arena);
    }
    return n;
}

#define UNDECIDED(FIELD, FIELD_IF)                                                                 \
    FIELD("rule", RULE, r->name, "规则", "RULE")                                                   \
    FIELD("household_count", INTEGER, n, "户数", "HOUSEHOLDS")

static const struct sw_result_type undecided_type = {"UndecidedRule", SW_FIELDS(UNDECIDED)};

/* Writes the new or changed alert rules that lack a fact for some households. */
static void put_undecided(const struct comparison *c)
{
    const struct sw_ruleset *old = c->from->rules, *now = c->to->rules;
    uint64_t before[RULES_MAX], after[RULES_MAX];

    sw_rules_fingerprint(old, before);
    sw_rules_fingerprint(now, after);
    for (const struct sw_rule *r = now->rule; r < now->rule + now->n_rules; r++) {
        const uint32_t same = sw_rule_find(old, r->name);
        const bool is_changed = same == SW_NONE || before[same] != after[r - now->rule];
        const bool alerts = r->enabled && !r->task && r->subject == OF_HOUSEHOLD;
        const int64_t n = is_changed && alerts ? count_undecided(c->to, r) : 0;

        if (n > 0)
            SW_PUT_OBJECT(c->out, UNDECIDED);
    }
}

#define TOWNSHIP_EFFECT(FIELD, FIELD_IF)                                                           \
    FIELD("area", AREA, a, NULL)                                                                   \
    FIELD("up_count", INTEGER, c->town[0][a], NULL)                                                \
    FIELD("down_count", INTEGER, c->town[1][a], NULL)

static const struct sw_result_type town_type = {"TownshipEffect", SW_FIELDS(TOWNSHIP_EFFECT)};

static void put_towns(const struct comparison *c)
{
    for (uint32_t a = 0; a < sw_area_count(c->to); a++) {
        if (c->town[0][a] + c->town[1][a] > 0)
            SW_PUT_OBJECT(c->out, TOWNSHIP_EFFECT);
    }
}

/* ---- the affected households and areas ------------------------------------------------------- */

static void put_marked(const struct comparison *c, bool (*is)(uint8_t mark))
{
    for (uint32_t i = 0; i < c->n_rows; i++) {
        if (is(c->mark[i]))
            SW_PUT(writer_for(c, i), RULE, c->row[i].rule->name);
    }
}

/* In the order of enum case_change. */
static const struct sw_result_type case_change_type = {
    "CaseChange", SW_CHOICES(SW_CHOICE("withdrawable", "提请撤销", "to withdraw"),
                             SW_CHOICE("closes", "办结"), SW_CHOICE("opens", "新立"))};

#define AFFECTED(FIELD, FIELD_IF)                                                                  \
    FIELD_IF(!sw_is_area(subject), "household", HOUSEHOLD, subject, "户编号", "HOUSEHOLD")         \
    FIELD_IF(area != SW_NONE, "area", AREA, area, "地点", "PLACE")                                 \
    FIELD_IF(case_change_of(c, subject) != CASE_UNCHANGED, "case_change",                          \
             CHOICE(case_change_type), case_change_of(c, subject), "个案", "CASE",                 \
             .is_rare = true)                                                                      \
    FIELD("level_before", LEVEL, e->rules->level[level_before(c, subject)].name, "现在", "NOW")    \
    FIELD("score_before", NUMBER, sw_score(c->from, subject), "分数", "SCORE")                     \
    FIELD("level", LEVEL, after->name, "改后", "THEN")                                             \
    FIELD("score", NUMBER, sw_score(e, subject), "分数", "SCORE")                                  \
    FIELD("begun_rules", LIST(RULE), put_marked(c, begins), "新成立", "BEGINS", .is_rare = true)   \
    FIELD("ended_rules", LIST(RULE), put_marked(c, ends), "不再成立", "ENDS", .is_rare = true)

static const struct sw_result_type affected_type = {"AffectedSubject", SW_FIELDS(AFFECTED)};

static void put_moved(struct comparison *c, uint32_t subject)
{
    struct sw_engine *e = c->to;
    const struct sw_level *after = &e->rules->level[level_after(c, subject)];
    uint32_t area = sw_place_of(e, subject);

    mark_both(c, subject);
    SW_PUT_OBJECT(c->out, AFFECTED);
    sw_arena_reset(&e->arena);
}

/* Returns 0 if the subject's level rises, 1 if it falls, and 2 if it is unchanged. */
static int direction_of(const struct comparison *c, uint32_t subject)
{
    int rise = level_after(c, subject) - level_before(c, subject);

    return rise > 0 ? 0 : rise < 0 ? 1 : 2;
}

/* Compares two subjects to sort the list of those affected by new rules. Those whose case closes or
 * opens come first. Then rising levels come before falling and unchanged ones, and higher levels
 * and scores before lower ones. */
static int compare_moved(const void *a, const void *b, void *comparison)
{
    const struct comparison *c = comparison;
    uint32_t x = *(const uint32_t *)a;
    uint32_t y = *(const uint32_t *)b;
    double more = sw_score(c->to, x) - sw_score(c->to, y);

    if (case_change_of(c, x) != case_change_of(c, y))
        return (int)case_change_of(c, x) - (int)case_change_of(c, y);
    if (direction_of(c, x) != direction_of(c, y))
        return direction_of(c, x) - direction_of(c, y);
    if (level_after(c, x) != level_after(c, y))
        return level_after(c, y) - level_after(c, x);
    if (more < 0 || more > 0)
        return more > 0 ? -1 : 1;
    return x < y ? -1 : x > y;
}

static void put_list(struct comparison *c, uint32_t most)
{
    if (c->moved.n > 1)
        qsort_r(c->moved.at, c->moved.n, sizeof(*c->moved.at), compare_moved, c);
    for (size_t i = 0; i < c->moved.n && i < most; i++)
        put_moved(c, c->moved.at[i]);
}

/* ---- messages, storms, cases and tasks ------------------------------------------------------- */

/* Counts the waiting notices by their reason. Advisories count as bundled, so that WAIT_MORNING has
 * only the questions. */
static void count_notices(const struct sw_engine *e, int64_t sign, int64_t waiting[WAITS])
{
    for (uint32_t i = 0; i < sw_n_notices(e); i++) {
        const struct sw_notice *n = sw_notice_get(e, i);
        const bool is_advisory = n->waits == WAIT_MORNING && n->kind == NOTICE_ADVISORY;

        waiting[is_advisory ? WAIT_GROUP : n->waits] += sign;
    }
}

static void put_kinds(struct sw_jw *w, const struct sw_count_diff *c)
{
    for (uint32_t i = 0; i < c->text.count; i++) {
        if (c->n[i] == 0)
            continue;
        sw_jw_key_str(w, sw_intern_text(&c->text, i));
        sw_jw_int(w, c->n[i]);
    }
}

#define MESSAGE_EFFECT(FIELD, FIELD_IF)                                                            \
    FIELD("more_count", INTEGER, more, NULL)                                                       \
    FIELD("fewer_count", INTEGER, fewer, NULL)                                                     \
    FIELD("recipient_count", INTEGER, receivers, NULL)                                             \
    FIELD("counts_by_kind", MAP(INTEGER), put_kinds(c->out->w, &runs->kinds), NULL)                \
    FIELD("deferred_count", INTEGER,                                                               \
          waiting[WAIT_QUIET] + waiting[WAIT_GROUP] + waiting[WAIT_BUDGET], NULL)                  \
    FIELD("question_count", INTEGER, waiting[WAIT_MORNING], NULL)                                  \
    FIELD("held_count", INTEGER, waiting[WAIT_STORM], NULL)

static const struct sw_result_type messages_type = {"MessageEffect", SW_FIELDS(MESSAGE_EFFECT)};

static void put_messages(struct comparison *c, const struct sw_preview_runs *runs)
{
    int64_t waiting[WAITS] = {0};
    int64_t more = 0;
    int64_t fewer = 0;
    int64_t receivers = 0;

    for (uint32_t i = 0; i < runs->receivers.text.count; i++) {
        int64_t n = runs->receivers.n[i];

        more += n > 0 ? n : 0;
        fewer += n < 0 ? -n : 0;
        receivers += n > 0;
    }
    count_notices(c->from, -1, waiting);
    count_notices(c->to, 1, waiting);
    SW_PUT_FIELDS(c->out, MESSAGE_EFFECT);
}

#define NEW_STORM(FIELD, FIELD_IF)                                                                 \
    FIELD_IF(rule != SW_NONE, "rule", RULE, e->rules->rule[rule].name,                             \
             .description = "Left out for a storm of all rules together.")                         \
    FIELD("label", TEXT, sw_storm_label(e, s), NULL)                                               \
    FIELD("held_count", INTEGER, s->left - held_before, NULL)                                      \
    FIELD("usual_count", INTEGER, s->usual, NULL)                                                  \
    FIELD("bound_count", INTEGER, s->bound, NULL)

static const struct sw_result_type storm_type = {"PredictedStorm", SW_FIELDS(NEW_STORM)};

/* Writes the storms that hold more under the new rules. */
static void put_storms(const struct comparison *c)
{
    struct sw_engine *e = c->to;

    for (uint32_t i = 0; i < sw_n_storms(e); i++) {
        const struct sw_storm *s = sw_storm_get(e, i);
        const uint32_t held_before = i < sw_n_storms(c->from) ? sw_storm_get(c->from, i)->left : 0;
        const uint32_t rule = sw_rule_by_text(e, s->rule);

        if (s->state == STORM_HELD && s->left > held_before)
            SW_PUT_OBJECT(c->out, NEW_STORM);
    }
}

/* Returns the i-th open case as it is under the new rules if their workflow moves it, or NULL. */
static const struct sw_case *moved_case(const struct comparison *c, uint32_t i)
{
    const struct sw_case *was = sw_case_at(c->from, sw_open_index(c->from, i));
    const uint32_t then = sw_open_case(c->to, was->subject);

    return then != SW_NONE && sw_workflow_moves_cases(c->to->rules->workflow,
                                                      &c->from->rules->workflow->state[was->state])
               ? sw_case_at(c->to, then)
               : NULL;
}

#define MOVED_CASE(FIELD, FIELD_IF)                                                                \
    FIELD("case", INTEGER, then->number, "编号", "CASE")                                           \
    FIELD_IF(!sw_is_area(then->subject), "household", HOUSEHOLD, then->subject, "户编号",          \
             "HOUSEHOLD")                                                                          \
    FIELD("old_state_label", TEXT, was->label, "现在", "NOW")                                      \
    FIELD_IF(has_state, "state", CASE_STATE, now->state[then->state].name, "改后", "THEN",         \
             "Without it, the rules are refused.")                                                 \
    FIELD_IF(has_state &&sw_clock_due(then) != 0, "due", INSTANT, then->due, "办理时限", "DUE")

static const struct sw_result_type moved_case_type = {"MovedCase", SW_FIELDS(MOVED_CASE)};

static void put_moved_cases(const struct comparison *c, uint32_t most)
{
    const struct sw_workflow *now = c->to->rules->workflow;

    for (uint32_t i = 0; i < sw_open_count(c->from) && most > 0; i++) {
        const uint8_t state = sw_case_at(c->from, sw_open_index(c->from, i))->state;
        const struct sw_workflow_state *was = &c->from->rules->workflow->state[state];
        const bool has_state = sw_workflow_successor(now, was) != WORKFLOW_REFUSED;
        const struct sw_case *then = moved_case(c, i);

        if (then == NULL)
            continue;
        SW_PUT_OBJECT(c->out, MOVED_CASE);
        most--;
    }
}

#define CASE_EFFECT(FIELD, FIELD_IF)                                                               \
    FIELD("opened_count", INTEGER, opened, NULL)                                                   \
    FIELD("closed_count", INTEGER, opened - open, NULL)                                            \
    FIELD("withdrawable_count", INTEGER, withdrawable,                                             \
          .description = "Serious cases that the change proposes to withdraw.")                    \
    FIELD("moved_count", INTEGER, moved,                                                           \
          .description = "Open cases that get another state or step.")

static const struct sw_result_type cases_type = {"CaseEffect", SW_FIELDS(CASE_EFFECT)};

static void put_cases(const struct comparison *c)
{
    int64_t routine = (int64_t)sw_routine_count(c->to) - sw_routine_count(c->from);
    int64_t opened = (int64_t)sw_case_count(c->to) - sw_case_count(c->from) - routine;
    int64_t open = (int64_t)sw_open_count(c->to) - sw_open_count(c->from);
    int64_t moved = 0, withdrawable = 0;

    for (uint32_t i = 0; i < c->moved.n; i++)
        withdrawable += case_change_of(c, c->moved.at[i]) == CASE_WITHDRAWABLE;
    for (uint32_t i = 0; i < sw_open_count(c->from); i++)
        moved += moved_case(c, i) != NULL;
    SW_PUT_FIELDS(c->out, CASE_EFFECT);
}

#define TASK_EFFECT(FIELD, FIELD_IF)                                                               \
    FIELD("opened_count", INTEGER, runs->tasks, NULL)                                              \
    FIELD("closed_count", INTEGER, runs->tasks_ended, NULL)                                        \
    FIELD("listed_count", INTEGER, runs->tasks_listed,                                             \
          .description = "Those opened by rules with `storm: false`.")

static const struct sw_result_type tasks_type = {"TaskEffect", SW_FIELDS(TASK_EFFECT)};

static void put_tasks(const struct sw_result *out, const struct sw_preview_runs *runs)
{
    SW_PUT_FIELDS(out, TASK_EFFECT);
}

#define VOIDED(FIELD, FIELD_IF)                                                                    \
    FIELD("review", INTEGER, item->number, "序号", "REVIEW")                                       \
    FIELD("summary", TEXT, sw_review_kind_of(item)->describe(c->from, item), "内容", "SUMMARY")

static const struct sw_result_type voided_type = {"VoidedProposal", SW_FIELDS(VOIDED)};

static void put_voided(const struct comparison *c)
{
    const struct sw_review_item *item;

    for (uint32_t i = 0; (item = sw_review_at(c->from, i)) != NULL; i++) {
        const struct sw_review_item *then = sw_review_find(c->to, item->number);

        if (item->state == SW_REVIEW_WAITING && then != NULL && sw_tuning_is_void(then))
            SW_PUT_OBJECT(c->old, VOIDED);
    }
}

/* ---- entry point ----------------------------------------------------------------------------- */

#define EFFECT(FIELD, FIELD_IF)                                                                    \
    FIELD("day", DATE, c->to->today, .description = "The day on which the rules are compared.")    \
    FIELD_IF(ahead != SW_DAY_NEVER, "next_change_on", DATE, ahead,                                 \
             .description =                                                                        \
                 "The next day on which a dated value or rule changes in only one ruleset.")       \
    FIELD("active_digest", TEXT, sw_str(sw_ruleset_digest(c->from->rules)), NULL)                  \
    FIELD("digest", TEXT, sw_str(sw_ruleset_digest(c->to->rules)), NULL)                           \
    FIELD("household_effect", OBJECT(total_type), put_total(c->out, &c->total[0]), NULL)           \
    FIELD("area_effect", OBJECT(total_type), put_total(c->out, &c->total[1]), NULL)                \
    FIELD("affected", LIST(OBJECT(affected_type)), put_list(c, runs->asked->listed), "有变化的",   \
          "AFFECTED", "Those whose case closes or opens come first.")                              \
    FIELD("voided_proposals", LIST(OBJECT(voided_type)), put_voided(c), "因此作废的提议",          \
          "PROPOSALS THAT BECOME VOID")                                                            \
    FIELD("rule_effects", LIST(OBJECT(rule_type)), put_rules(c), "规则", "RULES")                  \
    FIELD("undecided_rules", LIST(OBJECT(undecided_type)), put_undecided(c), "缺数据，判断不了的", \
          "UNDECIDED FOR LACK OF DATA",                                                            \
          "The new or changed rules that lack a fact or a parameter.")                             \
    FIELD("claim_effects", LIST(OBJECT(sw_claim_effect_type)),                                     \
          sw_preview_put_claims(c->old, c->out), "政策找人和保障排查", "BENEFITS AND GUARANTEES")  \
    FIELD("township_effects", LIST(OBJECT(town_type)), put_towns(c), NULL)                         \
    FIELD("case_effect", OBJECT(cases_type), put_cases(c), NULL)                                   \
    FIELD("task_effect", OBJECT(tasks_type), put_tasks(c->out, runs), NULL)                        \
    FIELD("message_effect", OBJECT(messages_type), put_messages(c, runs), NULL)                    \
    FIELD("new_storms", LIST(OBJECT(storm_type)), put_storms(c), NULL)                             \
    FIELD("moved_cases", LIST(OBJECT(moved_case_type)), put_moved_cases(c, runs->asked->listed),   \
          "流程调整涉及的个案", "CASES THAT THE WORKFLOW MOVES")

const struct sw_result_type sw_preview_type = {"RulesEffect", SW_FIELDS(EFFECT)};

void sw_preview_put(const struct sw_preview_runs *runs, sw_day ahead, struct sw_jw *w)
{
    struct comparison *c = sw_calloc(1, sizeof(*c));

    c->from = runs->e[RUN_ACTIVE];
    c->to = runs->e[RUN_NEW];
    c->old = &(struct sw_result){w, c->from->rules, .engine = c->from};
    c->out = &(struct sw_result){w, c->to->rules, .engine = c->to};
    for (int i = 0; i < 2; i++)
        c->town[i] = sw_calloc(sw_area_count(c->to) + 1, sizeof(*c->town[i]));
    pair_rules(c);
    pair_levels(c);
    compare(c);
    SW_PUT_OBJECT(c->out, EFFECT);
    for (int i = 0; i < 2; i++)
        free(c->town[i]);
    free(c->moved.at);
    free(c);
}
