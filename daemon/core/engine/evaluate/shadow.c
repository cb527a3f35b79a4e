/* shadow.c - keeps evaluating the previous ruleset in the background, so that a change of rules can
 * be rolled back exactly.
 *
 * A rule's result depends on its past: a threshold that was crossed once, days that have passed, a
 * level that is being held. Restoring the old rule files is therefore not enough. The hits and
 * levels of the old rules are updated with every evaluation, without creating any case, task or
 * message, and they become active again if the old rules return (reload.c).
 *
 * Only the rules that differ from the active ones are evaluated twice; the hits of the others are
 * copied. Shadow rules that read the engine's own events, such as alert.raised, see the decisions
 * that were really made. */
#include "core/engine/evaluate/evaluate_internal.h"
#include "core/rules/describe.h"
#include <shouwang/base/mem.h>
#include <stdlib.h>

/* ---- creating and freeing ----------------------------------------------------------------- */

static struct sw_engine *begin(const struct sw_engine *e, struct sw_ruleset *rules)
{
    struct sw_engine *v = sw_view_open(e, rules, e->today);

    v->ctx.is_shadow = true;
    v->ctx.author = SW_NO_AUTHOR;
    v->ctx.no_pruning = false;
    v->ctx.fx = NULL;
    /* The copy of the engine that evaluates the shadow ruleset needs no list of changed data to
     * save, since sw_shadow_evaluate() writes its database rows directly. */
    v->ctx.dirty = NULL;
    v->subjects = sw_subjects_new();
    v->evaluator = sw_evaluator_new();
    v->evaluator->heard = e->evaluator->heard;
    v->evaluator->rules_since = e->evaluator->rules_since;
    return v;
}

struct sw_engine *sw_shadow_new(const struct sw_engine *e)
{
    return begin(e, sw_ruleset_ref(e->rules));
}

void sw_shadow_free(struct sw_engine *v)
{
    if (v == NULL)
        return;
    sw_subjects_free(v->subjects);
    /* The array of the days on which feeds last sent data is borrowed from the main engine, so it
     * must not be freed with the engine that evaluates the shadow ruleset. */
    v->evaluator->heard.at = NULL;
    sw_evaluator_free(v->evaluator);
    sw_ruleset_free(v->rules);
    sw_view_close(v);
}

/* ---- comparing rulesets ------------------------------------------------------------------- */

/* The result of comparing two rulesets rule by rule. Two rules are equivalent if they have the same
 * name and the same fingerprint, a hash of the rule's definition. */
struct comparison {
    /* For each rule of the first of two compared rulesets, the index of the equivalent rule in the
     * second, or SW_NONE. */
    uint32_t there[RULES_MAX];
    /* The rules of the second of two compared rulesets that have no equivalent in the first. */
    struct sw_rule_set others;
    /* True if the two compared rulesets have equivalent rules and the same levels. */
    bool is_same;
};

static bool are_levels_alike(const struct sw_ruleset *a, const struct sw_ruleset *b)
{
    bool alike = a->n_levels == b->n_levels;

    for (size_t l = 1; alike && l <= a->n_levels; l++)
        alike = sw_str_eq(a->level[l].name, b->level[l].name);
    return alike;
}

static void compare(const struct sw_ruleset *a, const struct sw_ruleset *b, struct comparison *out)
{
    uint64_t fingerprint_a[RULES_MAX];
    uint64_t fingerprint_b[RULES_MAX];

    sw_rules_fingerprint(a, fingerprint_a);
    sw_rules_fingerprint(b, fingerprint_b);
    out->is_same = are_levels_alike(a, b);
    out->others = (struct sw_rule_set){{0}};
    for (uint32_t i = 0; i < b->n_rules; i++)
        sw_rules_add(&out->others, i);
    for (uint32_t i = 0; i < a->n_rules; i++) {
        uint32_t k = sw_rule_find(b, a->rule[i].name);
        bool alike = k != SW_NONE && fingerprint_a[i] == fingerprint_b[k];

        out->there[i] = alike ? k : SW_NONE;
        out->is_same = out->is_same && alike;
        if (alike)
            out->others.word[k / 64] &= ~(UINT64_C(1) << k % 64);
    }
    out->is_same = out->is_same && sw_rules_is_empty(&out->others);
}

/* ---- evaluating the shadow ---------------------------------------------------------------- */

/* Brings the copy of the engine that evaluates the shadow ruleset up to date, and returns it. The
 * copy gets the main engine's register, time and feed activity, and evaluation state for any new
 * household or area. */
static struct sw_engine *catch_up(const struct sw_engine *e)
{
    struct sw_engine *v = e->evaluator->shadow.engine;

    v->registry = e->registry;
    v->evaluator->heard = e->evaluator->heard;
    sw_seen_borrow(v, e);
    v->today = e->today;
    v->now = e->now;
    v->ctx.backfill = e->ctx.backfill;
    sw_subjects_grow(v, sw_household_count(e), sw_area_count(e));
    return v;
}

/* Copies a subject's hits from the engine `e` to the engine `v`. `there` maps each rule of `e` to
 * the equivalent rule of `v`; the hits of rules that it maps to SW_NONE are skipped. */
static void copy_hits(const struct sw_engine *e, struct sw_engine *v, const uint32_t *there,
                      uint32_t subject)
{
    size_t n;
    const struct sw_hit *hits = sw_hits(e, subject, &n);

    for (size_t i = 0; i < n; i++) {
        struct sw_hit *h;
        uint32_t order;

        if (there[hits[i].rule] == SW_NONE)
            continue;
        h = sw_hit_of(v, subject, there[hits[i].rule]);
        order = h->n;
        *h = hits[i];
        h->rule = (uint16_t)there[hits[i].rule];
        h->n = order;
    }
}

/* Removes from a subject of the shadow engine the hits that were only copied from the active
 * ruleset. The hits of the rules that differ between the two rulesets stay. */
static void drop_copied_hits(const struct sw_shadow *b, uint32_t subject)
{
    struct sw_subject *st = sw_subject_of(b->engine, subject);
    uint16_t n_left = 0;

    for (uint16_t i = 0; i < st->n_hits; i++) {
        if (sw_rules_has(&b->own, st->hits[i].rule))
            st->hits[n_left++] = st->hits[i];
    }
    st->n_hits = n_left;
    /* A subject's `removal`, the reason why some of its data was removed, is not saved in the
     * database if the subject has no hits. Clear it in memory too, so that the state is the same as
     * after a restart. */
    if (n_left == 0) {
        st->removal = REMOVAL_NONE;
        free(st->hits);
        st->hits = NULL;
    } else {
        st->hits = sw_realloc(st->hits, n_left * sizeof(*st->hits));
    }
}

/* Records in the shadow's subject `st` that the shadow ruleset would have withdrawn the case after
 * a retraction, while the active ruleset saw no reason to. The case is then corrected if the rules
 * are rolled back. */
static void note_correction(struct sw_subject *st, const struct sw_evaluation *in_shadow,
                            const struct sw_evaluation *now)
{
    if (st->level > 0 || sw_cause_was_retracted(now))
        st->removal = REMOVAL_NONE;
    else if (sw_cause_was_retracted(in_shadow))
        st->removal = REMOVAL_RULES;
}

static void persist(struct sw_engine *e, const struct sw_subject_copy *was)
{
    struct sw_engine *v = e->evaluator->shadow.engine;

    if (!sw_is_persisting(e))
        return;
    v->ctx.fx = e->ctx.fx;
    sw_persist_subject(v, was);
    v->ctx.fx = NULL;
}

/* Returns the shadow rules that need their own evaluation, because they differ from the active
 * rules. If `asked` is not NULL, returns only those that have the name of an active rule in
 * `asked`. */
static struct sw_rule_set own_rules(const struct sw_engine *e, const struct sw_rule_set *asked)
{
    const struct sw_shadow *b = &e->evaluator->shadow;
    struct sw_rule_set own = b->own;

    for (uint32_t i = 0; asked != NULL && i < b->engine->rules->n_rules; i++) {
        uint32_t now = b->now[i];

        if (sw_rules_has(&own, i) && (now == SW_NONE || !sw_rules_has(asked, now)))
            own.word[i / 64] &= ~(UINT64_C(1) << i % 64);
    }
    return own;
}

void sw_shadow_evaluate(struct sw_engine *e, uint32_t subject, const struct sw_occasion *why,
                        const struct sw_evaluation *now)
{
    struct sw_shadow *b = &e->evaluator->shadow;
    struct sw_engine *v = b->engine;
    struct sw_rule_set rules;
    struct sw_evaluation in_shadow = {.removal = REMOVAL_NONE};
    struct sw_subject_copy was = {.subject = subject};

    if (v == NULL)
        return;
    catch_up(e);
    rules = own_rules(e, sw_is_area(subject) ? why->rules : NULL);
    was.is = *sw_subject_of(v, subject);
    was.is.hits = SW_ARENA_ARRAY(&e->arena, struct sw_hit, was.is.n_hits + 1U);
    if (was.is.n_hits > 0)
        memcpy(was.is.hits, sw_subject_of(v, subject)->hits, was.is.n_hits * sizeof(*was.is.hits));
    copy_hits(e, v, b->there, subject);
    if (!sw_is_area(subject) || why->rules == NULL)
        sw_subject_of(v, subject)->due = SW_DAY_NEVER;
    sw_evaluate_subject(v, subject,
                        &(struct sw_occasion){.rules = &rules,
                                              .removal = why->removal,
                                              .by_time = why->by_time,
                                              .lost = now->lost_alike},
                        &in_shadow);
    note_correction(sw_subject_of(v, subject), &in_shadow, now);
    drop_copied_hits(b, subject);
    persist(e, &was);
    sw_arena_reset(&v->arena);
    if (sw_subject_of(v, subject)->due < sw_subject_of(e, subject)->due)
        sw_set_due(e, subject, sw_subject_of(v, subject)->due);
}

/* ---- a change of rules -------------------------------------------------------------------- */

/* Checks whether the subject has an open case although the shadow engine `then`, which may be NULL,
 * gives it no level. */
static bool is_case_in_doubt(const struct sw_engine *e, const struct sw_engine *then,
                             uint32_t subject)
{
    return then != NULL && sw_open_case(e, subject) != SW_NONE &&
           sw_subject_of(then, subject)->level == 0;
}

struct sw_engine *sw_shadow_before_change(const struct sw_engine *e, const struct sw_ruleset *next)
{
    const struct sw_engine *then = e->evaluator->shadow.engine == NULL ? NULL : catch_up(e);
    struct sw_engine *v = sw_shadow_new(e);
    struct comparison to_next;

    compare(e->rules, next, &to_next);
    sw_subjects_grow(v, sw_household_count(e), sw_area_count(e));
    for (uint32_t s = sw_subject_next(e, SW_NONE); s != SW_NONE; s = sw_subject_next(e, s)) {
        const struct sw_subject *from = sw_subject_of(e, s);
        struct sw_subject *to = sw_subject_of(v, s);

        *to = *from;
        to->is_touched = false;
        to->removal = REMOVAL_NONE;
        to->hits = NULL;
        to->n_hits = 0;
        /* Only has_stray_case() needs the hits of the rules that stay the same. */
        for (uint16_t i = 0; i < from->n_hits; i++) {
            if (to_next.there[from->hits[i].rule] == SW_NONE || is_case_in_doubt(e, then, s))
                *sw_hit_of(v, s, from->hits[i].rule) = from->hits[i];
        }
    }
    return v;
}

/* The working data for one change of rules. The engine `e` has the new ruleset, `was` has the
 * ruleset being replaced, and `then` has the shadow ruleset from the change before, or is NULL. */
struct change {
    struct sw_engine *e, *was, *then;
    sw_case_time_fn *opened_at;
    /* The new ruleset compared with the ruleset being replaced, and with the old shadow ruleset. */
    struct comparison to_was, to_then;
    /* For each rule of the shadow ruleset from before this change of rules, the index of the rule
     * in the new ruleset that restores it, or SW_NONE. */
    uint32_t back[RULES_MAX];
    /* True if this change is a full rollback: it undoes everything that the previous change of
     * rules did. */
    bool is_back;
};

static bool has(const struct sw_ruleset *rs, struct sw_str name)
{
    return sw_rule_find(rs, name) != SW_NONE;
}

static void compare_with_then(struct change *c)
{
    const struct sw_ruleset *now = c->e->rules;
    const struct sw_ruleset *then = c->then->rules;
    const struct sw_ruleset *was = c->was->rules;
    /* The differences between the ruleset being replaced and the old shadow ruleset. */
    struct comparison changed;

    compare(now, then, &c->to_then);
    compare(was, then, &changed);
    c->is_back = are_levels_alike(now, then);
    for (uint32_t i = 0; i < then->n_rules; i++) {
        c->back[i] = SW_NONE;
        c->is_back = c->is_back &&
                     !(sw_rules_has(&changed.others, i) && sw_rules_has(&c->to_then.others, i));
    }
    for (uint32_t i = 0; i < now->n_rules; i++) {
        if (c->to_then.there[i] != SW_NONE && c->to_was.there[i] == SW_NONE)
            c->back[c->to_then.there[i]] = i;
    }
    for (uint32_t i = 0; i < was->n_rules; i++)
        c->is_back = c->is_back && (has(then, was->rule[i].name) || !has(now, was->rule[i].name));
}

/* Overwrites the hit `h` with `found`, the hit that the shadow ruleset computed for the same rule.
 * `found` is NULL if the shadow ruleset has no such hit, and `h` is then switched off. */
static void restore_hit(struct sw_hit *h, const struct sw_hit *found)
{
    static const struct sw_hit none;

    found = found == NULL ? &none : found;
    h->state = found->state;
    h->since = found->since;
    h->ended = found->ended;
    h->score = found->score;
    h->is_recomputed = false;
    h->noted = h->noted > found->noted ? h->noted : found->noted;
}

/* Checks whether the hit is in effect, or was in effect and ended without being retracted. */
static bool was_true(const struct sw_hit *h)
{
    return sw_hit_counted(h, 1);
}

/* Updates a subject's hits after a change of rules. A rule that was changed back gets the hit that
 * the shadow ruleset computed for it. The hit of any other changed rule stays in effect, as
 * HIT_CARRIED, until it is evaluated. Returns true if a hit turns out never to have been true. */
static bool restore_hits(const struct change *c, uint32_t subject)
{
    size_t n;
    struct sw_hit *hits = sw_hits(c->e, subject, &n);
    bool lost = false;

    for (size_t i = 0; i < n; i++) {
        bool was = was_true(&hits[i]);
        uint32_t there = c->then == NULL ? SW_NONE : c->to_then.there[hits[i].rule];

        /* The shadow has no pins or denials, so its hit would undo them. */
        if (c->to_was.there[hits[i].rule] != SW_NONE || hits[i].state == HIT_DENIED)
            continue;
        sw_subject_mark_dirty(c->e, subject);
        if (there != SW_NONE)
            restore_hit(&hits[i], sw_hit_find(c->then, subject, there));
        else if (sw_hit_counts(&hits[i]))
            hits[i].state = HIT_CARRIED;
        lost |= was && !was_true(&hits[i]);
    }
    if (c->then == NULL)
        return lost;
    hits = sw_hits(c->then, subject, &n);
    for (size_t i = 0; i < n; i++) {
        uint32_t rule = c->back[hits[i].rule];

        if (rule != SW_NONE && sw_hit_find(c->e, subject, rule) == NULL)
            restore_hit(sw_hit_of(c->e, subject, rule), &hits[i]);
    }
    return lost;
}

/* Checks whether the subject has an open case that only the rules being rolled back would have
 * opened, even if its risk has since ended. */
static bool has_stray_case(const struct change *c, uint32_t subject)
{
    uint32_t index = sw_open_case(c->e, subject);
    sw_day opened;

    if (!is_case_in_doubt(c->e, c->then, subject))
        return false;
    opened = sw_local_day(c->e, c->opened_at(c->e, index));
    return sw_level_since(c->was, subject, opened) > 0 &&
           sw_level_since(c->e, subject, opened) == 0;
}

static void restore_subject(const struct change *c, uint32_t subject)
{
    struct sw_subject *st = sw_subject_of(c->e, subject);
    const struct sw_subject *then =
        c->is_back && c->then != NULL ? sw_subject_of(c->then, subject) : NULL;

    /* The shadow may still have hits of a household that has since been merged into another. That
     * household is never evaluated again, so nothing would end them if they were restored. */
    if (!sw_is_area(subject) && c->e->registry.household[subject].merged_into != SW_NONE)
        return;
    if (restore_hits(c, subject) ||
        (then != NULL && (then->removal != REMOVAL_NONE || has_stray_case(c, subject)))) {
        sw_subject_mark_dirty(c->e, subject);
        st->removal = REMOVAL_RULES;
    }
    if (then != NULL && (then->level > 0 || st->level > 0)) {
        sw_subject_mark_dirty(c->e, subject);
        st->rollback_level = (uint8_t)(then->level + 1);
    }
}

/* Calls `one` for every subject, including those registered since the shadow was last evaluated. */
static void each_subject(struct sw_engine *e, void (*one)(struct sw_engine *e, uint32_t subject))
{
    const struct sw_engine *v = catch_up(e);

    for (uint32_t s = sw_subject_next(v, SW_NONE); s != SW_NONE; s = sw_subject_next(v, s))
        one(e, s);
}

static void drop_rows(struct sw_engine *e, uint32_t subject)
{
    struct sw_subject *st = sw_subject_of(e->evaluator->shadow.engine, subject);
    const struct sw_subject_copy was = {.subject = subject, .is = *st};

    *st = sw_subject_blank;
    persist(e, &was);
    *st = was.is;
}

static void write_rows(struct sw_engine *e, uint32_t subject)
{
    persist(e, &(struct sw_subject_copy){.subject = subject, .is = sw_subject_blank});
}

void sw_shadow_persist_all(struct sw_engine *e)
{
    if (e->evaluator->shadow.engine != NULL)
        each_subject(e, write_rows);
}

static void trim_and_write(struct sw_engine *e, uint32_t subject)
{
    drop_copied_hits(&e->evaluator->shadow, subject);
    write_rows(e, subject);
}

/* Compares the shadow ruleset with the active ruleset `now`, and stores in `b` which rules differ.
 * Returns false if the two rulesets are equivalent. */
static bool find_differing(struct sw_shadow *b, const struct sw_ruleset *now)
{
    const struct sw_ruleset *then = b->engine->rules;
    struct comparison l;

    compare(now, then, &l);
    memcpy(b->there, l.there, sizeof(b->there));
    b->own = l.others;
    b->engine->ctx.only = &b->own;
    sw_buf_clear(&b->texts);
    sw_bundle_pack(sw_ruleset_bundle(then), &b->texts);
    for (uint32_t i = 0; i < then->n_rules; i++)
        b->now[i] = sw_rule_find(now, then->rule[i].name);
    return !l.is_same;
}

static void forget(struct sw_shadow *b)
{
    sw_shadow_free(b->engine);
    b->engine = NULL;
    sw_buf_free(&b->texts);
    memset(b->rules, 0, sizeof(b->rules));
}

/* Chooses the new shadow ruleset. A ruleset that was active for less than a day does not replace
 * the existing shadow: after two corrections on one day, a rollback should return to the rules from
 * before both. */
static void choose(struct change *c)
{
    struct sw_shadow *b = &c->e->evaluator->shadow;
    bool stays = c->to_was.is_same || (c->then != NULL && b->since == c->e->today);

    sw_shadow_free(stays ? c->was : c->then);
    if (!stays)
        b->since = c->e->today;
    b->engine = stays ? c->then : c->was;
    if (b->engine != NULL && !find_differing(b, c->e->rules))
        forget(b);
    else if (b->engine != NULL)
        snprintf(b->rules, sizeof(b->rules), "%s", sw_ruleset_digest(b->engine->rules));
}

void sw_shadow_change_rules(struct sw_engine *e, struct sw_engine *was, sw_case_time_fn *opened_at)
{
    struct change c = {
        .e = e, .was = was, .then = e->evaluator->shadow.engine, .opened_at = opened_at};

    /* If the schema has changed, keep no shadow ruleset: the stored events were converted to the
     * new schema, and the old rules cannot read them. */
    if (was->rules->schema->digest != e->rules->schema->digest) {
        sw_shadow_drop(e);
        sw_shadow_free(was);
        return;
    }
    compare(e->rules, was->rules, &c.to_was);
    if (c.then != NULL) {
        each_subject(e, drop_rows);
        for (uint32_t s = sw_subject_next(was, SW_NONE); s != SW_NONE; s = sw_subject_next(was, s))
            copy_hits(was, c.then, e->evaluator->shadow.there, s);
        compare_with_then(&c);
    }
    for (uint32_t s = sw_subject_next(e, SW_NONE); s != SW_NONE && !c.to_was.is_same;
         s = sw_subject_next(e, s))
        restore_subject(&c, s);
    choose(&c);
    if (e->evaluator->shadow.engine != NULL)
        each_subject(e, trim_and_write);
}

void sw_shadow_drop(struct sw_engine *e)
{
    if (e->evaluator->shadow.engine != NULL && sw_is_persisting(e))
        each_subject(e, drop_rows);
    forget(&e->evaluator->shadow);
}

/* ---- loading ------------------------------------------------------------------------------ */

const char *sw_engine_shadow_digest(const struct sw_engine *e)
{
    return e->evaluator->shadow.engine == NULL ? e->evaluator->shadow.rules : "";
}

void sw_engine_set_shadow(struct sw_engine *e, struct sw_ruleset *rules)
{
    e->evaluator->shadow.engine = begin(e, rules);
    catch_up(e);
    find_differing(&e->evaluator->shadow, e->rules);
}

/* Compiles the rule files `packed` from a snapshot and makes them the shadow ruleset. Sets w->good
 * to false if they do not compile. The snapshot has to contain them, because its loader is given
 * only the active ruleset. */
static void load_rules(struct sw_walk *w, struct sw_engine *e, struct sw_str packed)
{
    struct sw_diag diag = {0};
    struct sw_bundle *b = sw_bundle_unpack(packed, NULL);
    struct sw_ruleset *rules = b == NULL ? NULL : sw_ruleset_build(b, "", &diag);

    sw_diag_free(&diag);
    w->good = rules != NULL;
    if (w->good)
        sw_engine_set_shadow(e, rules);
}

void sw_shadow_walk(struct sw_walk *w, struct sw_engine *e)
{
    uint32_t length = (uint32_t)e->evaluator->shadow.texts.n;
    char *packed;

    WALK_FIELD(w, length);
    if (!w->good || length == 0)
        return;
    packed = sw_walk_array(w, e->evaluator->shadow.texts.p, length, 1, NULL);
    if (w->put == NULL && w->good)
        load_rules(w, e, (struct sw_str){packed, length});
    if (w->put == NULL)
        free(packed);
    if (w->good)
        sw_subjects_walk(w, e->evaluator->shadow.engine->subjects);
}
