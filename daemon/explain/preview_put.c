/* preview_put.c - writes the result of previewing a change of rules as JSON. A preview runs the
 * engine once with the active rules and once with the new ones. This file writes the differences:
 * the hits of each rule, the level of each household and area, and the resulting cases, tasks and
 * messages. */
#include "preview.h"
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
    int64_t falls, changed;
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
    struct sw_jw *w;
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
        else if (hits[i].state != HIT_OFF)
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

/* Returns true if the new rules bring the subject's score below its level's `leave` threshold, so
 * that it will lose the level after a waiting period. */
static bool falls(const struct comparison *c, uint32_t subject)
{
    return sw_subject_of(c->from, subject)->low_since == SW_DAY_NEVER &&
           sw_subject_of(c->to, subject)->low_since != SW_DAY_NEVER;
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
    any = count_rules(c);
    t->went[before][after]++;
    t->falls += falls(c, subject);
    if (before != after && !sw_is_area(subject))
        count_town(c, subject, after < before);
    if (!any && before == after && !falls(c, subject) && !(score < 0) && !(score > 0))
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

/* ---- JSON output -------------------------------------------------------------------------- */

static void put_levels(struct comparison *c, const struct total *t)
{
    const struct sw_ruleset *rs = c->to->rules;

    sw_jw_list(c->w, "levels");
    for (size_t l = rs->n_levels + 1; l-- > 0;) {
        int64_t before = 0;
        int64_t after = 0;

        for (size_t k = 0; k <= rs->n_levels; k++) {
            before += t->went[l][k];
            after += t->went[k][l];
        }
        sw_jw_object(c->w);
        sw_jw_member(c->w, "level", rs->level[l].name);
        sw_jw_member(c->w, "label", rs->level[l].label);
        sw_jw_member_int(c->w, "before", before);
        sw_jw_member_int(c->w, "after", after);
        sw_jw_member_int(c->w, "came", after - t->went[l][l]);
        sw_jw_member_int(c->w, "left", before - t->went[l][l]);
        sw_jw_end(c->w);
    }
    sw_jw_end(c->w);
}

static void put_total(struct comparison *c, const char *key, const struct total *t)
{
    enum { STAYS, NEW, UP, DOWN, OUT, WAYS };
    int64_t n[WAYS] = {0};

    for (size_t b = 0; b <= LEVELS_MAX; b++) {
        for (size_t a = 0; a <= LEVELS_MAX; a++)
            n[a == b ? STAYS : b == 0 ? NEW : a == 0 ? OUT : a > b ? UP : DOWN] += t->went[b][a];
    }
    sw_jw_map(c->w, key);
    sw_jw_member_int(c->w, "of", n[STAYS] + n[NEW] + n[UP] + n[DOWN] + n[OUT]);
    sw_jw_member_int(c->w, "changed", t->changed);
    sw_jw_member_int(c->w, "new", n[NEW]);
    sw_jw_member_int(c->w, "up", n[UP]);
    sw_jw_member_int(c->w, "down", n[DOWN]);
    sw_jw_member_int(c->w, "out", n[OUT]);
    sw_jw_member_int(c->w, "falls", t->falls);
    put_levels(c, t);
    sw_jw_end(c->w);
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

static void put_rules(struct comparison *c)
{
    sw_jw_list(c->w, "by_rule");
    for (uint32_t i = 0; i < c->n_rows; i++) {
        const struct row *r = &c->row[i];
        int64_t begin = marked(r, COUNT_CHANGES, COUNTS);
        int64_t end = marked(r, COUNT_CHANGES, COUNTED_BEFORE);
        int64_t wait = marked(r, WAITS_NEWLY, WAITS_NOW);

        if (begin + end + wait == 0)
            continue;
        sw_jw_object(c->w);
        sw_jw_member(c->w, "rule", r->rule->name);
        sw_jw_member(c->w, "label", r->rule->label);
        sw_jw_member(c->w, "subject", sw_str(sw_subject_names[r->rule->subject]));
        sw_jw_member_int(c->w, "before", marked(r, COUNTED_BEFORE, COUNTED_BEFORE));
        sw_jw_member_int(c->w, "after", marked(r, COUNTS, COUNTS));
        sw_jw_member_int(c->w, "begins", begin);
        sw_jw_member_int(c->w, "ends", end);
        sw_jw_member_int(c->w, "waits", wait);
        sw_jw_end(c->w);
    }
    sw_jw_end(c->w);
}

static void put_towns(struct comparison *c)
{
    const struct sw_registry *r = &c->to->registry;

    sw_jw_list(c->w, "towns");
    for (uint32_t a = 0; a < sw_area_count(c->to); a++) {
        if (c->town[0][a] + c->town[1][a] == 0)
            continue;
        sw_jw_object(c->w);
        sw_jw_member(c->w, "area", sw_area_code(r, a));
        sw_jw_member(c->w, "place", sw_area_name(r, a));
        sw_jw_member_int(c->w, "up", c->town[0][a]);
        sw_jw_member_int(c->w, "down", c->town[1][a]);
        sw_jw_end(c->w);
    }
    sw_jw_end(c->w);
}

static void put_marked(struct comparison *c, const char *key, bool (*is)(uint8_t mark))
{
    sw_jw_list(c->w, key);
    for (uint32_t i = 0; i < c->n_rows; i++) {
        if (!is(c->mark[i]))
            continue;
        sw_jw_object(c->w);
        sw_jw_member(c->w, "rule", c->row[i].rule->name);
        sw_jw_member(c->w, "label", c->row[i].rule->label);
        sw_jw_end(c->w);
    }
    sw_jw_end(c->w);
}

static void put_moved(struct comparison *c, uint32_t subject)
{
    struct sw_engine *e = c->to;
    const struct sw_level *after = &e->rules->level[level_after(c, subject)];
    struct sw_jw *w = c->w;
    uint32_t area = sw_place_of(e, subject);

    mark_both(c, subject);
    sw_jw_object(w);
    sw_jw_member(w, "household",
                 sw_is_area(subject) ? SW_STR("")
                                     : sw_intern_text(&e->registry.household_id, subject));
    sw_jw_member(w, "area", area == SW_NONE ? SW_STR("") : sw_area_code(&e->registry, area));
    sw_jw_member(w, "place", area == SW_NONE ? SW_STR("") : sw_place_name(e, subject, true));
    sw_jw_member(w, "name", sw_head_pseudonym(e, subject));
    sw_jw_member(w, "before", e->rules->level[level_before(c, subject)].name);
    sw_jw_member(w, "after", after->name);
    sw_put_number(w, "score_before", sw_score(c->from, subject));
    sw_put_number(w, "score", sw_score(e, subject));
    if (falls(c, subject))
        sw_put_day(w, "falls", sw_subject_of(e, subject)->low_since + after->hold);
    put_marked(c, "begins", begins);
    put_marked(c, "ends", ends);
    sw_jw_end(w);
    sw_arena_reset(&e->arena);
}

/* Returns 0 if the subject's level rises, 1 if it falls, and 2 if it is unchanged. */
static int direction_of(const struct comparison *c, uint32_t subject)
{
    int rise = level_after(c, subject) - level_before(c, subject);

    return rise > 0 ? 0 : rise < 0 ? 1 : 2;
}

/* Compares two subjects to sort the list of those affected by new rules: rising levels first, then
 * falling, then unchanged. Within a group, higher levels come first, then higher scores. */
static int compare_moved(const void *a, const void *b, void *comparison)
{
    const struct comparison *c = comparison;
    uint32_t x = *(const uint32_t *)a;
    uint32_t y = *(const uint32_t *)b;
    double more = sw_score(c->to, x) - sw_score(c->to, y);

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
    sw_jw_list(c->w, "list");
    for (size_t i = 0; i < c->moved.n && i < most; i++)
        put_moved(c, c->moved.at[i]);
    sw_jw_end(c->w);
}

/* ---- messages, storms, cases and tasks ---------------------------------------------------- */

static void count_notices(const struct sw_engine *e, int64_t sign, int64_t waiting[WAITS])
{
    for (uint32_t i = 0; i < sw_n_notices(e); i++)
        waiting[sw_notice_get(e, i)->waits] += sign;
}

static void put_kinds(struct sw_jw *w, const struct sw_count_diff *c)
{
    sw_jw_list(w, "kinds");
    for (uint32_t i = 0; i < c->text.count; i++) {
        if (c->n[i] == 0)
            continue;
        sw_jw_object(w);
        sw_jw_member(w, "kind", sw_intern_text(&c->text, i));
        sw_jw_member_int(w, "n", c->n[i]);
        sw_jw_end(w);
    }
    sw_jw_end(w);
}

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
    sw_jw_map(c->w, "messages");
    sw_jw_member_int(c->w, "more", more);
    sw_jw_member_int(c->w, "fewer", fewer);
    sw_jw_member_int(c->w, "receivers", receivers);
    put_kinds(c->w, &runs->kinds);
    sw_jw_member_int(c->w, "put_off",
                     waiting[WAIT_QUIET] + waiting[WAIT_GROUP] + waiting[WAIT_BUDGET]);
    sw_jw_member_int(c->w, "questions", waiting[WAIT_MORNING]);
    sw_jw_member_int(c->w, "held", waiting[WAIT_STORM]);
    sw_jw_member_int(c->w, "silenced", waiting[WAIT_SILENCE]);
    sw_jw_end(c->w);
}

/* Writes the JSON object `key`, which counts the households that have a level by how many
 * informants' votes a new case would need before a visit: none, one, or more. Existing votes remain
 * valid after a change of rules, so the immediate effects alone would hide the long-term cost of
 * different vote thresholds. */
static void put_votes_needed(struct sw_jw *w, const char *key, const struct sw_engine *e)
{
    static const char *const names[] = {"go", "one", "more"};
    int64_t n[SW_COUNTOF(names)] = {0};

    for (uint32_t h = 0; h < sw_household_count(e); h++) {
        const struct sw_case c = {
            .subject = h, .level = sw_subject_of(e, h)->level, .earlier = SW_NONE};
        int32_t ask = c.level == 0 ? 0 : sw_votes_needed(e, &c);

        n[ask < 2 ? ask : 2] += c.level > 0;
    }
    sw_jw_map(w, key);
    for (size_t i = 0; i < SW_COUNTOF(names); i++)
        sw_jw_member_int(w, names[i], n[i]);
    sw_jw_end(w);
}

/* Writes `storms`, the alert storms that the new rules would start. */
static void put_storms(struct comparison *c)
{
    const struct sw_engine *e = c->to;

    sw_jw_list(c->w, "storms");
    for (uint32_t i = sw_n_storms(c->from); i < sw_n_storms(e); i++) {
        const struct sw_storm *s = sw_storm_get(e, i);
        uint32_t rule = sw_rule_by_text(e, s->rule);

        if (sw_is_backlog(e, s))
            continue;
        sw_jw_object(c->w);
        sw_jw_member(c->w, "rule", rule == SW_NONE ? SW_STR("") : e->rules->rule[rule].name);
        sw_jw_member(c->w, "label", rule == SW_NONE ? SW_STR("全县") : e->rules->rule[rule].label);
        sw_jw_member_int(c->w, "held", s->held);
        sw_jw_member_int(c->w, "red", s->red);
        sw_jw_member_int(c->w, "usual", s->usual);
        sw_jw_member_int(c->w, "bound", s->bound);
        sw_jw_end(c->w);
    }
    sw_jw_end(c->w);
}

static void put_work(struct comparison *c, const struct sw_preview_runs *runs)
{
    int64_t opened = (int64_t)sw_case_count(c->to) - sw_case_count(c->from);
    int64_t open = (int64_t)sw_open_count(c->to) - sw_open_count(c->from);

    sw_jw_map(c->w, "cases");
    sw_jw_member_int(c->w, "opened", opened);
    sw_jw_member_int(c->w, "closed", opened > open ? opened - open : 0);
    sw_jw_member_int(c->w, "reopened", open > opened ? open - opened : 0);
    sw_jw_end(c->w);
    sw_jw_map(c->w, "tasks");
    sw_jw_member_int(c->w, "opened", runs->tasks);
    sw_jw_member_int(c->w, "closed", runs->tasks_ended);
    sw_jw_member_int(c->w, "listed", runs->tasks_listed);
    sw_jw_end(c->w);
}

/* ---- entry point -------------------------------------------------------------------------- */

void sw_preview_put(const struct sw_preview_runs *runs, struct sw_jw *w)
{
    struct comparison *c = sw_calloc(1, sizeof(*c));

    c->from = runs->e[RUN_ACTIVE];
    c->to = runs->e[RUN_NEW];
    c->w = w;
    for (int i = 0; i < 2; i++)
        c->town[i] = sw_calloc(sw_area_count(c->to) + 1, sizeof(*c->town[i]));
    pair_rules(c);
    pair_levels(c);
    compare(c);
    sw_put_day(w, "day", c->to->today);
    sw_jw_member(w, "active", sw_str(sw_ruleset_digest(c->from->rules)));
    sw_jw_member(w, "rules", sw_str(sw_ruleset_digest(c->to->rules)));
    put_total(c, "households", &c->total[0]);
    put_total(c, "areas", &c->total[1]);
    put_rules(c);
    put_towns(c);
    put_work(c, runs);
    put_messages(c, runs);
    put_votes_needed(c->w, "ways_now", c->from);
    put_votes_needed(c->w, "ways_then", c->to);
    put_storms(c);
    put_list(c, runs->asked->listed);
    for (int i = 0; i < 2; i++)
        free(c->town[i]);
    free(c->moved.at);
    free(c);
}
