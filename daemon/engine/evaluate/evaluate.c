/* judge.c - rules to hits, hits to score, score to level, for one subject (household or area) on
 * one day.
 *
 * A rule's condition is true, false or unknown. Unknown changes nothing: no alert, no clear, no
 * points; it asks for the missing facts. The level rises at once and falls only after the score has
 * stayed below the leave line for the level's hold. The next day on which any of this can change by
 * time alone becomes the subject's due day. */
#include "engine/evaluate/evaluate_internal.h"
#include "engine/rooms.h"
#include <math.h>

enum { ASK_AGAIN_DAYS = 30, NEVER_ASKED = 0 };

struct judging {
    struct sw_engine *e;
    uint32_t subject;
    struct sw_frame frame;
    struct sw_judged found;
    const struct sw_rule_set *read_new; /* as in struct sw_occasion */
    struct sw_rule_set begun;           /* what counts since now */
    enum sw_gone gone;                  /* how, of rules that are as they were */
    bool by_time;                       /* and nothing befell the place */
    sw_day due;
};

static void due_by(struct judging *j, sw_day day)
{
    if (day < j->due)
        j->due = day;
}

/* ---- tasks -------------------------------------------------------------------------------- */

/* A task about a household; an area's own tasks are those of the households it lists. */
void sw_task_put(struct sw_engine *e, uint32_t subject, struct sw_str rule, struct sw_str text,
                 sw_time closed)
{
    struct sw_arena *a = &e->ctx.fx->arena;
    uint32_t area = sw_place_of(e, subject);

    if (!sw_is_area(subject))
        sw_fx_task(
            e, &(struct sw_task_row){
                   .household = sw_arena_str(a, sw_intern_text(&e->registry.household_id, subject)),
                   .area = area == SW_NONE ? SW_STR("")
                                           : sw_arena_str(a, sw_area_code(&e->registry, area)),
                   .rule = sw_arena_str(a, rule),
                   .text = sw_arena_str(a, text),
                   .opened = e->now,
                   .closed = closed,
               });
}

void sw_task_end(struct sw_engine *e, uint32_t subject, struct sw_str rule)
{
    sw_task_put(e, subject, rule, SW_STR(""), e->now);
}

static void add_task(struct judging *j, uint32_t subject, uint32_t rule, struct sw_str text)
{
    struct sw_hit *hit = sw_hit_of(j->e, subject, rule);

    hit->asked = j->e->today;
    if (hit->task != TASK_OPEN)
        hit->task = j->by_time ? TASK_NEW : TASK_OPEN;
    j->e->evaluator->tasks_changed |= j->by_time;
    sw_task_put(j->e, subject, j->e->rules->rule[rule].name, text, 0);
    if (!sw_is_area(subject))
        j->e->ctx.fx->tasks.at[j->e->ctx.fx->tasks.n - 1].unseen = hit->task != TASK_OPEN;
}

/* What was asked is known now, or need not be done any more. */
static void end_task(struct judging *j, uint32_t subject, struct sw_hit *hit)
{
    sw_touch_subject(j->e, subject);
    j->e->evaluator->tasks_changed |= hit->task == TASK_HELD;
    hit->task = TASK_NONE;
    sw_task_end(j->e, subject, j->e->rules->rule[hit->rule].name);
}

static bool may_ask(const struct judging *j, const struct sw_hit *hit, int32_t again)
{
    return hit->asked == NEVER_ASKED || j->e->today - hit->asked >= again;
}

/* "核实：近12个月家庭总收入": what is not known and decides. */
static struct sw_str question(const struct judging *j, const struct sw_rule *r)
{
    const struct sw_lang *lang = sw_rule_lang(j->e->rules, r);
    struct sw_buf out = {0};

    sw_buf_cstr(&out, "请核实：");
    for (uint32_t i = 0; i < j->frame.n_missing && i < SW_MISSING_MAX; i++)
        sw_buf_printf(&out, "%s%.*s", i == 0 ? "" : "、",
                      SW_STR_ARG(sw_lang_source_name(lang, j->frame.missing[i])));
    return sw_buf_move(&out, &j->e->arena);
}

/* Now, and again as long as nobody knows. */
static void ask_for_missing(struct judging *j, uint32_t rule)
{
    if (j->e->ctx.is_shadow)
        return;
    if (may_ask(j, sw_hit_of(j->e, j->subject, rule), ASK_AGAIN_DAYS))
        add_task(j, j->subject, rule, question(j, &j->e->rules->rule[rule]));
    due_by(j, sw_hit_of(j->e, j->subject, rule)->asked + ASK_AGAIN_DAYS);
}

static struct sw_str message_of(struct judging *j, const struct sw_rule *r)
{
    struct sw_value v = sw_eval(r->message, &j->frame);

    return v.kind == SW_KSTRING ? sw_value_text(v) : r->label;
}

/* ---- one rule ----------------------------------------------------------------------------- */

static bool in_force(struct judging *j, const struct sw_rule *r)
{
    sw_day today = j->e->today;

    if (!r->enabled && !j->e->ctx.all_enabled)
        return false;
    if (today < r->from)
        due_by(j, r->from);
    else if (today <= r->until && r->until != SW_DAY_NEVER)
        due_by(j, r->until + 1);
    return today >= r->from && today <= r->until;
}

static enum sw_truth condition(struct judging *j, uint32_t rule)
{
    const struct sw_rule *r = &j->e->rules->rule[rule];
    const char *error = NULL;
    enum sw_truth t;

    if (!in_force(j, r))
        return SW_FALSE;
    j->frame.n_missing = 0;
    t = sw_eval_truth(r->when, &j->frame, &error);
    if (error != NULL) { /* division by zero, overflow: nothing changes, the rule is unwell */
        j->e->evaluator->rule_errors++;
        return SW_TRUTH_UNKNOWN;
    }
    if (t != SW_TRUTH_UNKNOWN)
        return t;
    if (r->unknown == SW_UNKNOWN_TASK)
        ask_for_missing(j, rule);
    return r->unknown == SW_UNKNOWN_TRUE    ? SW_TRUE
           : r->unknown == SW_UNKNOWN_FALSE ? SW_FALSE
                                            : SW_TRUTH_UNKNOWN;
}

static void set_score(struct judging *j, uint32_t rule)
{
    const struct sw_rule *r = &j->e->rules->rule[rule];
    struct sw_value v;

    if (r->score == NULL)
        return;
    v = sw_eval(r->score, &j->frame);
    if (v.kind == SW_KDOUBLE)
        sw_hit_of(j->e, j->subject, rule)->score = v.d;
    else if (v.kind == SW_KINT)
        sw_hit_of(j->e, j->subject, rule)->score = (double)v.i;
}

/* Checks whether a new event makes a rule that already holds begin again. Otherwise a second house
 * collapse would go unnoticed once the case about the first report had been closed. */
static bool begins_again(const struct judging *j, uint32_t rule)
{
    return j->e->rules->rule[rule].each_time && !j->e->ctx.is_shadow && j->read_new != NULL &&
           sw_rules_has(j->read_new, rule) && sw_open_case(j->e, j->subject) == SW_NONE;
}

static void turn_on(struct judging *j, uint32_t rule)
{
    struct sw_hit *hit = sw_hit_of(j->e, j->subject, rule);
    const struct sw_rule *r = &j->e->rules->rule[rule];
    bool was_counting = sw_hit_counts(hit);
    /* A house that fell in today: nobody waits to hear whether it was mended. */
    bool is_blow = hit->state == HIT_OFF && r->hard > 0 && !j->by_time;

    if (hit->state == HIT_OFF) {
        hit->state = HIT_WAITING;
        hit->since = j->e->today;
    }
    if (!was_counting && j->e->today - hit->since < r->wait) {
        due_by(j, hit->since + r->wait);
        return;
    }
    if (!was_counting && !is_blow && sw_rule_held_by(j->e, j->subject, r) != SW_NONE) {
        hit->state = HIT_HELD; /* looked at again when the feed is heard of */
        return;
    }
    hit->state = HIT_ON;
    if (!was_counting || begins_again(j, rule)) {
        hit->since = j->e->today;
        sw_rules_add(&j->begun, rule);
    }
    sw_frame_set_fired(j->e, rule, true);
    set_score(j, rule);
}

/* It ended by itself, or what made it true was taken back: then it never was. */
static void turn_off(struct judging *j, uint32_t rule, struct sw_hit *hit)
{
    const struct sw_rule *r = &j->e->rules->rule[rule];
    bool counted = sw_hit_counts(hit);
    enum sw_gone gone = hit->state == HIT_CARRIED ? GONE_RULES : j->gone;

    if (hit->state == HIT_ON && r->clear != NULL && in_force(j, r) &&
        sw_eval_truth(r->clear, &j->frame, NULL) != SW_TRUE) {
        set_score(j, rule);
        return;
    }
    if (hit->state == HIT_ON && r->keep > 0 && gone != GONE_TAKEN_BACK) {
        hit->state = HIT_KEPT;
        hit->gone = j->e->today;
    }
    if (hit->state == HIT_KEPT && j->e->today - hit->gone < r->keep) {
        due_by(j, hit->gone + r->keep);
        return;
    }
    if (counted && gone != NOT_GONE) {
        j->found.gone = gone;
        j->found.lost_alike |=
            j->e->evaluator->before.judge != NULL && j->e->evaluator->before.there[rule] != SW_NONE;
    }
    j->found.lost_cause |= counted;
    hit->state = HIT_OFF;
    hit->gone = counted && gone == NOT_GONE ? j->e->today : 0;
    if (hit->gone == 0)
        hit->score = 0;
    if (gone != NOT_GONE || hit->told == SW_DAY_NEVER)
        hit->told = 0; /* it never was, or nobody was told: news when it comes */
    sw_frame_set_fired(j->e, rule, false);
}

static void do_task(struct judging *j, uint32_t rule)
{
    const struct sw_rule *r = &j->e->rules->rule[rule];
    struct sw_hit *hit = sw_hit_of(j->e, j->subject, rule);
    int32_t again = r->cooldown > 0 ? r->cooldown : ASK_AGAIN_DAYS;

    if (!sw_hit_counts(hit) || j->e->ctx.is_shadow)
        return; /* waiting for its days, or for a feed that is silent */
    if (may_ask(j, hit, again))
        add_task(j, j->subject, rule, message_of(j, r));
    due_by(j, sw_hit_of(j->e, j->subject, rule)->asked + again);
}

/* Work is open while the rule counts, a question while nobody knows. */
static void settle_task(struct judging *j, uint32_t rule, enum sw_truth t)
{
    struct sw_hit *hit = sw_hit_of(j->e, j->subject, rule);
    bool is_open = t == SW_TRUTH_UNKNOWN || (j->e->rules->rule[rule].task && sw_hit_counts(hit));

    if (hit->task != TASK_NONE && !is_open && !sw_is_area(j->subject)) /* lists: ask_lists() */
        end_task(j, j->subject, hit);
}

static void step_rule(struct judging *j, uint32_t rule)
{
    const struct sw_rule *r = &j->e->rules->rule[rule];
    enum sw_truth t = condition(j, rule);
    struct sw_hit *hit = sw_hit_find(j->e, j->subject, rule);

    if (t == SW_TRUE) {
        turn_on(j, rule);
        if (r->task)
            do_task(j, rule);
    } else if (t == SW_FALSE && hit != NULL && hit->state != HIT_OFF) {
        turn_off(j, rule, hit);
    } else if (t == SW_TRUTH_UNKNOWN && hit != NULL && hit->state == HIT_WAITING) {
        due_by(j, hit->since + r->wait > j->e->today ? hit->since + r->wait : j->e->today + 1);
    }
    if (hit != NULL)
        settle_task(j, rule, t);
}

/* ---- news ---------------------------------------------------------------------------------- */

bool sw_answer_holds(const struct sw_engine *e, uint32_t subject)
{
    size_t n;
    const struct sw_hit *hits = sw_hits(e, subject, &n);

    if (sw_subject_of(e, subject)->borne_on == SW_DAY_NEVER)
        return false;
    for (size_t i = 0; i < n; i++) {
        if (sw_is_cause(e, &hits[i]) && e->rules->rule[hits[i].rule].again_after > 0)
            return true;
    }
    return false;
}

static int32_t hundredths(const struct sw_engine *e, uint32_t subject)
{
    return (int32_t)lround(fmin(sw_score(e, subject), 1e6) * 100);
}

/* People said that the household copes with what there was: news is what came since, however much
 * was paid back meanwhile; or their word is old. */
static bool is_more(struct judging *j, const struct sw_subject *st, const struct sw_rule *r)
{
    sw_day old = st->borne_on + r->again_after;
    struct sw_value more;

    if (j->e->today >= old)
        return true;
    due_by(j, old);
    if (r->again == NULL)
        return false;
    more = sw_eval(r->again, &j->frame);
    return more.kind == SW_KDOUBLE && st->spent >= round(more.d * 100);
}

/* Whatever comes adds to what was spent since their word. What is paid back or long ago takes
 * nothing from it, what never was does; other rules measure anew, and nobody spent anything. */
static void note_spent(struct judging *j, const struct sw_occasion *why, int32_t before)
{
    struct sw_subject *st = sw_subject_of(j->e, j->subject); /* it was touched */
    double more;

    if (st->borne_on == SW_DAY_NEVER || (j->by_time && j->e->evaluator->rules_since == j->e->today))
        return;
    more = hundredths(j->e, j->subject) - before;
    if (more > 0 || why->gone != NOT_GONE)
        st->spent = (int32_t)fmin(fmax(0, st->spent + more), 1e8);
}

/* A hit that counts and that nobody was told of, or so long ago that it is news again. One that
 * came back sooner is news when the cooldown is over. */
static bool is_news(struct judging *j, const struct sw_subject *st, const struct sw_hit *h,
                    bool is_borne)
{
    const struct sw_rule *r = &j->e->rules->rule[h->rule];
    int32_t cooldown = j->e->rules->level[st->level].cooldown;

    if (!sw_is_cause(j->e, h))
        return false;
    if (r->hard == 0 && sw_is_part(j->e->rules, h->rule))
        return false; /* what it adds up to is */
    if (r->each_time && sw_rules_has(&j->begun, h->rule))
        return true;
    if (is_borne && r->again_after > 0)
        return is_more(j, st, r);
    if (h->told == SW_DAY_NEVER) /* discarded, which up to 0.2.0 also closed orange and red cases */
        return st->level > 1 && sw_open_case(j->e, j->subject) == SW_NONE;
    if (h->told == 0 || h->since <= h->told)
        return h->told == 0;
    if (j->e->today - h->told < cooldown)
        due_by(j, h->told + cooldown);
    return j->e->today - h->told >= cooldown;
}

static void find_news(struct judging *j, bool by_time)
{
    const struct sw_engine *e = j->e;
    const struct sw_subject *st = sw_subject_of(e, j->subject);
    size_t n;
    const struct sw_hit *hits = sw_hits(e, j->subject, &n);
    bool is_borne = sw_answer_holds(e, j->subject);
    bool real = !by_time;

    if (st->level == 0)
        return;
    for (size_t i = 0; i < n; i++) {
        if ((e->ctx.is_legacy && hits[i].told == SW_DAY_NEVER) ||
            !is_news(j, st, &hits[i], is_borne))
            continue;
        j->found.new_cause = true;
        real = real || !sw_by_standard(e, j->subject, hits[i].rule);
    }
    j->found.by_standard = !real;
}

/* ---- households an area's rules choose ----------------------------------------------------- */

/* The household remembers that it was asked about, in a hit of the area's rule that never counts.
 */
static void ask_listed(struct judging *j, uint32_t rule, uint32_t household, bool chosen,
                       struct sw_str text)
{
    const struct sw_rule *r = &j->e->rules->rule[rule];
    struct sw_hit *hit = sw_hit_find(j->e, household, rule);
    int32_t again = r->cooldown > 0 ? r->cooldown : ASK_AGAIN_DAYS;

    if (!chosen) {
        if (hit != NULL && hit->task != TASK_NONE)
            end_task(j, household, hit);
        return;
    }
    if (hit != NULL && hit->task != TASK_NONE)
        return; /* is open; who looks once more, as a start does, asks nothing new */
    hit = sw_hit_of(j->e, household, rule);
    if (may_ask(j, hit, again))
        add_task(j, household, rule, text);
    else
        due_by(j, hit->asked + again);
}

/* All households of the place, whether the rule chooses them or not. */
static void ask_all(struct judging *j, uint32_t rule, bool counts, struct sw_str text)
{
    const struct sw_registry *r = &j->e->registry;
    uint32_t area = sw_area_of(j->subject);
    uint32_t n = 0;
    const uint32_t *list = counts ? sw_area_list(j->e, area, rule, &n, &j->due) : NULL;

    for (uint32_t h = sw_area_next(r, area, SW_NONE); h != SW_NONE; h = sw_area_next(r, area, h)) {
        bool chosen = n > 0 && *list == h;

        list = chosen ? list + 1 : list;
        n -= chosen;
        ask_listed(j, rule, h, chosen, text);
    }
}

/* While the rule counts, who is chosen has a task; when it does not any more, nobody has. An event
 * of one household changes only whether that one is on the list of a rule that counted already:
 * sw_judge_lists() looks at it. */
static void ask_lists(struct judging *j, bool of_household)
{
    size_t n;
    const struct sw_hit *hits = sw_hits(j->e, j->subject, &n);

    for (size_t i = 0; i < n; i++) {
        const struct sw_rule *r = &j->e->rules->rule[hits[i].rule];
        uint32_t rule = hits[i].rule;
        struct sw_str text = {0};
        bool counts = sw_hit_counts(&hits[i]);

        if (r->list == NULL || (!counts && !hits[i].task) ||
            (counts && of_household && !sw_rules_has(&j->begun, rule)))
            continue;
        if (counts) {
            sw_frame_for(j->e, j->subject, &j->frame); /* listing households used its storage */
            text = message_of(j, r);
        }
        ask_all(j, rule, counts, text);
        sw_hit_of(j->e, j->subject, rule)->task = counts ? TASK_OPEN : TASK_NONE;
    }
}

static void ask_if_listed(struct judging *j, uint32_t rule, uint32_t household)
{
    const struct sw_rule *r = &j->e->rules->rule[rule];

    if (r->list == NULL)
        return;
    if (sw_area_chooses(j->e, rule, household, &j->due)) {
        sw_frame_for(j->e, j->subject, &j->frame);
        ask_listed(j, rule, household, true, message_of(j, r));
    } else {
        ask_listed(j, rule, household, false, SW_STR(""));
    }
}

void sw_judge_lists(struct sw_engine *e, uint32_t household)
{
    const struct sw_area *areas = e->registry.area;

    for (uint32_t a = sw_place_of(e, household); a != SW_NONE; a = areas[a].parent) {
        struct judging j = {.e = e, .subject = AREA_BIT | a, .due = SW_DAY_NEVER};
        size_t n;
        const struct sw_hit *hits = sw_hits(e, j.subject, &n);

        for (size_t i = 0; i < n; i++) {
            if (sw_hit_counts(&hits[i]))
                ask_if_listed(&j, hits[i].rule, household);
        }
        if (j.due < sw_subject_of(e, j.subject)->due)
            sw_set_due(e, j.subject, j.due);
    }
}

/* Those of `rules` (NULL: all) that are about such a subject and awake. */
static struct sw_rule_set rules_to_ask(const struct sw_engine *e, enum sw_subject_kind kind,
                                       const struct sw_rule_set *rules)
{
    struct sw_rule_set ask;

    for (size_t w = 0; w < RULE_WORDS; w++)
        ask.word[w] = e->rules->of[kind].word[w] & sw_frame_candidates(e)->word[w] &
                      (rules == NULL ? UINT64_MAX : rules->word[w]);
    return ask;
}

bool sw_judge(struct sw_engine *e, uint32_t subject, const struct sw_occasion *why,
              struct sw_judged *now)
{
    struct judging j = {.e = e, .subject = subject, .read_new = why->read_new, .due = SW_DAY_NEVER};
    enum sw_subject_kind kind = sw_subject_kind(e, subject);
    struct sw_subject *st = sw_subject_of(e, subject);
    int32_t before = st->borne_on == SW_DAY_NEVER ? 0 : hundredths(e, subject);
    struct sw_rule_set ask;

    if (e->ctx.replaying)
        return false;
    if (kind == SUBJECT_KINDS)
        return false; /* a place deeper than a village */
    if (!sw_is_area(subject) && e->registry.household[subject].merged_into != SW_NONE)
        return false; /* another household stands for it */
    e->evaluator->evaluations++;
    sw_touch_subject(e, subject);
    j.found.level_before = st->level;
    j.found.gone = why->gone;
    j.by_time = why->by_time && e->ctx.event_day == SW_DAY_NEVER;
    j.gone = why->gone == GONE_RULES ? NOT_GONE : why->gone;
    j.found.is_back = st->back > 0;
    if (j.found.is_back)
        sw_level_back(e, subject);
    if (st->level < j.found.level_before) { /* only the rules in between had held it there */
        j.found.gone = GONE_RULES;
        j.found.lost_cause = true;
    }
    sw_frame_for(e, subject, &j.frame);
    ask = rules_to_ask(e, kind, why->rules);
    for (size_t k = 0; k < e->rules->n_rules; k++) {
        if (sw_rules_has(&ask, e->rules->order[k]))
            step_rule(&j, e->rules->order[k]);
    }
    due_by(&j, sw_level_step(e, subject));
    j.found.lost_cause |= why->gone == GONE_RULES || why->lost;
    if (sw_never_was(&j.found) && !j.found.is_back)
        due_by(&j, sw_level_fall(e, subject));
    due_by(&j, j.frame.horizon);
    if (e->ctx.is_shadow) {
        st->due = j.due < st->due ? j.due : st->due;
        *now = j.found;
        return true;
    }
    note_spent(&j, why, before);
    find_news(&j, why->by_time);
    if (sw_is_area(subject))
        ask_lists(&j, why->rules != NULL);
    /* Judging some rules says nothing of when the others change: the nearer day stays. */
    if (why->rules == NULL || j.due < st->due)
        sw_set_due(e, subject, j.due);
    sw_judge_before(e, subject, why, &j.found);
    e->ctx.by_time = why->by_time;
    *now = j.found;
    return true;
}
