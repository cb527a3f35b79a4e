/* pins.c - keeps in force the serious hits that one person's change of facts would take away.
 *
 * The rules have been evaluated on the facts as they are. The result is compared with the hits that
 * the subject would have without an edit, and what is missing is put back and pinned. For an added
 * record, those hits come from a trial without it. For any other edit they are the hits from
 * before, which stay as they were. */
#include "core/engine/evaluate/evaluate_internal.h"
#include <shouwang/model/replace.h>

enum { TRIALS_MAX = 8 }; /* the newest acts get a trial each, and all older ones share one */

struct pinning {
    struct sw_engine *e;
    uint32_t subject;
    const struct sw_occasion *why;
    struct sw_hit_list before;
    sw_day due;
    /* If not NULL, the trials keep the repaid bills of this edit's account, with their refunds. */
    const struct sw_edit *kept;
};

struct sw_hit_list sw_hits_copy(struct sw_engine *e, uint32_t subject)
{
    struct sw_hit_list copy;
    const struct sw_hit *hits = sw_hits(e, subject, &copy.n);

    copy.at = SW_ARENA_ARRAY(&e->arena, struct sw_hit, copy.n + 1);
    for (size_t i = 0; i < copy.n; i++)
        copy.at[i] = hits[i];
    return copy;
}

bool sw_has_pins(const struct sw_engine *e, uint32_t subject)
{
    size_t n;
    const struct sw_hit *hits = sw_hits(e, subject, &n);

    for (size_t i = 0; i < n; i++) {
        if (hits[i].pin != 0)
            return true;
    }
    return false;
}

/* ---- comparing hits ----------------------------------------------------------------------- */

/* Checks whether a hit, which may be NULL, counts for more than the rest of its `keep` days. */
static bool is_on(const struct sw_hit *hit)
{
    return hit != NULL && (hit->state == HIT_ON || hit->state == HIT_CARRIED);
}

/* Checks whether the rule holds only during monitoring, and the household's exit was approved
 * today. Several people have agreed to that. */
static bool ended_with_exit(const struct pinning *p, const struct sw_rule *r)
{
    return !r->blocks_exit && !sw_is_area(p->subject) && !sw_is_monitored(p->e, p->subject) &&
           sw_subject_of(p->e, p->subject)->coping_since == p->e->today;
}

/* Checks whether `wanted` is a cause that the subject lacks now, or has with fewer points. */
static bool is_weakened(const struct pinning *p, const struct sw_hit *wanted)
{
    const struct sw_rule *r = &p->e->rules->rule[wanted->rule];
    const struct sw_hit *now = sw_hit_find(p->e, p->subject, wanted->rule);

    return is_on(wanted) && !r->task && sw_rule_in_force(r, p->e->today) &&
           (!is_on(now) || now->score < wanted->score) && !ended_with_exit(p, r);
}

/* Checks whether the points that the subject lacks of `wanted` cost it a serious level. `least` is
 * a level that it is taken to have with them in any case. */
static bool loses_by_points(const struct pinning *p, struct sw_hit_list wanted, uint8_t least)
{
    const uint8_t held = sw_subject_of(p->e, p->subject)->level;
    struct sw_hit_list now = sw_hits_copy(p->e, p->subject);
    uint8_t level = sw_level_of_hits(p->e->rules, wanted.at, wanted.n, held);

    for (size_t i = 0; i < now.n; i++) {
        for (size_t k = 0; k < wanted.n && now.at[i].state == HIT_KEPT; k++) {
            if (wanted.at[k].rule == now.at[i].rule && is_on(&wanted.at[k]))
                now.at[i].state = HIT_OFF;
        }
    }
    level = least > level ? least : level;
    return sw_level_is_serious(p->e, level) &&
           sw_level_of_hits(p->e->rules, now.at, now.n, held) < level;
}

/* Checks whether the subject lacks a serious cause or level that the hits `wanted` would give it. A
 * cause matters even if another one keeps the level, since that one may end sooner. */
static bool is_serious_loss(const struct pinning *p, struct sw_hit_list wanted, uint8_t least)
{
    bool has_loss = false;

    for (const struct sw_hit *h = wanted.at; h < SW_ARRAY_END(wanted.at, wanted.n); h++) {
        if (!is_weakened(p, h))
            continue;
        if (sw_level_is_serious(p->e, p->e->rules->rule[h->rule].hard) &&
            !is_on(sw_hit_find(p->e, p->subject, h->rule)))
            return true;
        has_loss = true;
    }
    return has_loss && sw_has_thresholds(p->e->rules) && loses_by_points(p, wanted, least);
}

/* Gives the subject what it lacks of the hits `wanted`. A hit that has a pin keeps that one. */
static void pin(const struct pinning *p, struct sw_hit_list wanted, const struct sw_edit *edit)
{
    for (const struct sw_hit *h = wanted.at; h < SW_ARRAY_END(wanted.at, wanted.n); h++) {
        struct sw_hit *hit;

        if (!is_weakened(p, h))
            continue;
        hit = sw_hit_of(p->e, p->subject, h->rule);
        hit->state = HIT_ON;
        hit->score = h->score;
        hit->since = h->since;
        hit->ended = h->ended;
        hit->noted = h->noted;
        hit->troubles = h->troubles;
        hit->pin = hit->pin != 0 ? hit->pin : edit->number;
    }
}

/* Gives the subject back the denials of the hits `wanted`, if only an edit has ended those hits.
 * The next trial would otherwise take a denied trouble for a new one. */
static void keep_denials(const struct pinning *p, struct sw_hit_list wanted)
{
    for (const struct sw_hit *h = wanted.at; h < SW_ARRAY_END(wanted.at, wanted.n); h++) {
        struct sw_hit *hit = sw_hit_find(p->e, p->subject, h->rule);

        if (h->state == HIT_DENIED && hit != NULL && hit->state == HIT_OFF)
            *hit = *h;
    }
}

/* ---- added records ------------------------------------------------------------------------ */

/* The edits whose records a series of trials leaves out. */
enum scope { CURRENT_ACT, ALL_RECORDS, ALL_BUT_EVENTS };

static bool is_in_scope(const struct sw_engine *e, const struct sw_edit *edit, enum scope scope)
{
    return edit->kind != EDIT_OTHER && (scope != CURRENT_ACT || edit->act == e->ctx.author.act) &&
           (scope != ALL_BUT_EVENTS || edit->kind != EDIT_EVENT);
}

static bool is_kept(const struct pinning *p, const struct sw_edit *edit)
{
    size_t n;
    const struct sw_edit *edits = sw_edits_of(p->e, p->subject, &n);

    for (size_t i = 0; p->kept != NULL && i < n; i++) {
        if (edits[i].kind == EDIT_REPAID && edits[i].account == p->kept->account &&
            (edit == &edits[i] || sw_edit_repays(p->e, edit, &edits[i])))
            return true;
    }
    return false;
}

static bool has_event_edit(const struct pinning *p)
{
    size_t n;
    const struct sw_edit *edits = sw_edits_of(p->e, p->subject, &n);

    while (n > 0 && edits[n - 1].kind != EDIT_EVENT)
        n--;
    return n > 0;
}

/* Undoes an edit in a history, which puts a statement that it has replaced in force again. */
static void leave_out(const struct sw_engine *e, struct sw_history *history,
                      const struct sw_edit *edit)
{
    const struct sw_schema *schema = e->rules->schema;
    const uint32_t stream = sw_history_stream_of(history, edit->record);

    sw_history_forget(history, edit->record);
    if (stream != SW_NONE)
        sw_replace_resolve_stream(&e->registry, schema, &schema->streams[stream], history);
}

/* Evaluates the subject without the records of its edits, leaving out one act after the other from
 * the newest, and pins what each act has cost. */
static void pin_by_trials(struct pinning *p, enum scope scope)
{
    struct sw_history *history = sw_history_of(p->e, p->subject);
    const struct sw_history whole = *history;
    const struct sw_edit *untried = NULL;
    size_t n, trials = 0;
    const struct sw_edit *edits = sw_edits_of(p->e, p->subject, &n);

    *history = sw_history_copy(&whole);
    while (n > 0) {
        const struct sw_edit *edit = &edits[--n];
        struct sw_hit_list wanted;

        if (is_in_scope(p->e, edit, scope) && !is_kept(p, edit)) {
            leave_out(p->e, history, edit);
            untried = edit;
        }
        if (untried == NULL || (n > 0 && (edits[n - 1].act == edit->act || trials == TRIALS_MAX)))
            continue;
        wanted = sw_evaluate_trial(p->e, p->subject, p->why, p->before, &p->due);
        if (is_serious_loss(p, wanted, 0))
            pin(p, wanted, untried);
        keep_denials(p, wanted);
        untried = NULL;
        trials++;
    }
    sw_history_free(history);
    *history = whole;
}

/* Repeats the trials with each account's repaid bills, since the unpaid rest may be bad news. */
static void pin_with_repaid_bills(struct pinning *p)
{
    size_t n;
    const struct sw_edit *edits = sw_edits_of(p->e, p->subject, &n);

    for (size_t i = 0; i < n; i++) {
        if (edits[i].kind != EDIT_REPAID || is_kept(p, &edits[i]))
            continue;
        p->kept = &edits[i];
        pin_by_trials(p, ALL_BUT_EVENTS);
    }
    p->kept = NULL;
}

/* ---- other edits -------------------------------------------------------------------------- */

/* Returns the hits that had this pin before the evaluation, or had none if it is 0. */
static struct sw_hit_list hits_before(const struct pinning *p, uint32_t number)
{
    struct sw_hit_list some = {SW_ARENA_ARRAY(&p->e->arena, struct sw_hit, p->before.n + 1), 0};

    for (size_t i = 0; i < p->before.n; i++) {
        if (p->before.at[i].pin == number)
            some.at[some.n++] = p->before.at[i];
    }
    return some;
}

/* Pins again the hits that edits of the kind EDIT_OTHER had pinned, unless they hold by themselves
 * again. */
static void keep_pins(const struct pinning *p)
{
    size_t n;
    const struct sw_edit *edits = sw_edits_of(p->e, p->subject, &n);

    while (n > 0) {
        const struct sw_edit *edit = &edits[--n];
        const struct sw_hit_list wanted = hits_before(p, edit->number);

        if (edit->kind == EDIT_OTHER &&
            is_serious_loss(p, wanted, sw_subject_of(p->e, p->subject)->level))
            pin(p, wanted, edit);
    }
}

/* Pins what the subject has just lost of the hits `had`. That is put down to `edit` or, if it is
 * NULL, to the current act. */
static void pin_losses(const struct pinning *p, struct sw_hit_list had, const struct sw_edit *edit)
{
    if (!is_serious_loss(p, had, sw_subject_of(p->e, p->subject)->level))
        return;
    pin(p, had,
        edit != NULL ? edit : sw_edit_note_other(p->e, p->subject, p->why->removal, p->e->today));
}

/* Puts what time alone has taken down to the newest edit from which a delayed loss is expected. */
static void pin_delayed_losses(const struct pinning *p)
{
    struct sw_hit_list had = hits_before(p, 0);
    size_t n;
    const struct sw_edit *edits = sw_edits_of(p->e, p->subject, &n);

    for (size_t i = 0; i < had.n; i++) {
        if (had.at[i].state == HIT_CARRIED)
            return; /* the rules have changed */
    }
    while (n > 0 && (edits[n - 1].kind != EDIT_OTHER || p->e->today >= edits[n - 1].until))
        n--;
    if (n > 0)
        pin_losses(p, had, &edits[n - 1]);
}

sw_day sw_pins_update(struct sw_engine *e, uint32_t subject, const struct sw_occasion *why,
                      struct sw_hit_list before, bool is_protected)
{
    struct pinning p = {e, subject, why, before, SW_DAY_NEVER, NULL};
    size_t n;
    struct sw_hit *hits = sw_hits(e, subject, &n);

    for (size_t i = 0; i < n; i++)
        hits[i].pin = 0;
    keep_pins(&p);
    /* The current act comes before older records. Otherwise its loss could be put down to a
     * colleague's edit, which its own author may confirm. */
    if (is_protected) {
        pin_by_trials(&p, CURRENT_ACT);
        pin_losses(&p, hits_before(&p, 0), NULL);
    }
    /* An event may be bad news, which has to count in the trials without the other records. */
    if (has_event_edit(&p))
        pin_by_trials(&p, ALL_BUT_EVENTS);
    pin_by_trials(&p, ALL_RECORDS);
    pin_with_repaid_bills(&p);
    if (is_protected) {
        pin_losses(&p, before, NULL);
        /* A row that is dated ahead may take a hit away only on its day. */
        if (e->ctx.event_day != SW_DAY_NEVER && e->ctx.event_day > e->today)
            sw_edit_note_other(e, subject, why->removal, e->ctx.event_day + 1);
    } else if (why->by_time && e->ctx.event_day == SW_DAY_NEVER) {
        pin_delayed_losses(&p);
    }
    return p.due;
}
