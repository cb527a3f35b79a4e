/* checkpoints.c - remembers each subject as it was before an imported file reached it, and what has
 * happened to its case since. Checkpoints are decisions, so a replay takes none. */
#include "engine/cases/cases_internal.h"
#include <math.h>
#include <stdlib.h>

/* Twice the time for which a file can be retracted, so that its exceptions stay listed. */
#define KEPT_FOR     (180 * 86400 * SW_SECOND)
#define POINTS_SCALE 1e6

/* ---- the table ---------------------------------------------------------------------------- */

struct sw_checkpoint_list sw_checkpoints_of(const struct sw_engine *e, uint32_t subject)
{
    return sw_area_of(subject) < e->cases->checkpoints[sw_is_area(subject)].n
               ? e->cases->checkpoints[sw_is_area(subject)].at[sw_area_of(subject)]
               : (struct sw_checkpoint_list){0};
}

static struct sw_checkpoint_list *edit_list(struct sw_cases *all, uint32_t subject)
{
    while (all->checkpoints[sw_is_area(subject)].n <= sw_area_of(subject))
        *SW_ADD(all->checkpoints[sw_is_area(subject)]) = (struct sw_checkpoint_list){0};
    return &all->checkpoints[sw_is_area(subject)].at[sw_area_of(subject)];
}

static struct sw_checkpoint *find(const struct sw_engine *e, uint32_t subject, uint64_t import)
{
    const struct sw_checkpoint_list list = sw_checkpoints_of(e, subject);

    for (uint32_t i = list.n; i-- > 0;) {
        if (list.at[i].import == import)
            return &list.at[i];
    }
    return NULL;
}

static bool is_later(const struct sw_checkpoint *a, const struct sw_checkpoint *b)
{
    return a->at != b->at ? a->at > b->at : a->number > b->number;
}

static struct sw_checkpoint *insert(struct sw_cases *all, const struct sw_checkpoint *p)
{
    struct sw_checkpoint_list *list = edit_list(all, p->subject);
    uint32_t i;

    list->at = sw_realloc(list->at, (list->n + 1) * sizeof(*list->at));
    for (i = list->n++; i > 0 && is_later(&list->at[i - 1], p); i--)
        list->at[i] = list->at[i - 1];
    list->at[i] = *p;
    return &list->at[i];
}

static void forget(struct sw_engine *e, struct sw_checkpoint *p)
{
    struct sw_checkpoint_list *list = edit_list(e->cases, p->subject);

    sw_put_row(e, &sw_checkpoint_table, p, 0, true);
    free(p->causes);
    list->n--;
    memmove(p, p + 1, (size_t)(list->at + list->n - p) * sizeof(*p));
}

void sw_checkpoint_save(struct sw_engine *e, const struct sw_checkpoint *p)
{
    sw_put_row(e, &sw_checkpoint_table, p, 0, false);
}

static void set_stage(struct sw_engine *e, struct sw_checkpoint *p, enum sw_checkpoint_stage stage)
{
    p->stage = (uint8_t)stage;
    sw_checkpoint_save(e, p);
}

/* ---- taking a checkpoint ------------------------------------------------------------------ */

static char *causes_of(struct sw_engine *e, uint32_t subject)
{
    struct sw_buf text = {0};
    size_t n;
    const struct sw_hit *hits = sw_hits(e, subject, &n);

    for (size_t i = 0; i < n; i++) {
        const struct sw_hit *h = &hits[i];

        if (sw_is_cause(e, h))
            sw_buf_printf(&text, "%.*s %d %d %d %d %lld\n",
                          SW_STR_ARG(e->rules->rule[h->rule].name), h->state, h->since, h->ended,
                          h->noted, llround(h->score * POINTS_SCALE));
    }
    return text.n == 0 ? NULL : sw_str_dup(sw_buf_move(&text, &e->arena));
}

static int64_t next_number(struct sw_str *line)
{
    struct sw_str word;
    int64_t number;

    return sw_str_split(line, ' ', &word) && sw_str_int(word, &number) ? number : 0;
}

bool sw_checkpoint_hit(const struct sw_engine *e, const struct sw_checkpoint *p, struct sw_hit *hit)
{
    struct sw_str rest = sw_str(p->causes == NULL ? "" : p->causes);
    struct sw_str line, rule;

    while (rest.n > 0 && sw_str_split(&rest, '\n', &line)) {
        if (!sw_str_split(&line, ' ', &rule) || !sw_str_eq(rule, e->rules->rule[hit->rule].name))
            continue;
        hit->state = next_number(&line) == HIT_KEPT ? HIT_KEPT : HIT_ON;
        hit->since = (sw_day)next_number(&line);
        hit->ended = (sw_day)next_number(&line);
        hit->noted = (sw_day)next_number(&line);
        hit->score = (double)next_number(&line) / POINTS_SCALE;
        return true;
    }
    return false;
}

/* Adds the checkpoint of a subject that had neither a level nor a case. */
static struct sw_checkpoint *add_blank(struct sw_engine *e, uint32_t subject,
                                       struct sw_checkpoint_file file)
{
    const struct sw_checkpoint_list list = sw_checkpoints_of(e, subject);
    uint32_t number = 0;

    for (uint32_t i = 0; i < list.n; i++)
        number = list.at[i].number > number ? list.at[i].number : number;
    return insert(e->cases, &(struct sw_checkpoint){.import = file.import,
                                                    .number = number + 1,
                                                    .at = file.at,
                                                    .subject = subject,
                                                    .index = SW_NONE,
                                                    .was.clock.escalated_to = SW_NONE,
                                                    .coping_since = SW_DAY_NEVER});
}

/* Checks whether the subject needs no checkpoint, as most households do not. */
static bool is_blank(const struct sw_engine *e, const struct sw_subject *st)
{
    return st->level == 0 && !st->has_open_case && st->coping_since == SW_DAY_NEVER &&
           (st->newest_case == SW_NONE || !sw_case_is_withdrawn(sw_case_at(e, st->newest_case)));
}

/* Checks whether the subject's newest case was opened after the file had begun to arrive. */
static bool has_later_case(const struct sw_engine *e, uint32_t subject,
                           struct sw_checkpoint_file file)
{
    const uint32_t index = sw_subject_of(e, subject)->newest_case;

    return index != SW_NONE && sw_case_at(e, index)->opened >= file.at;
}

/* Checks whether checkpoints are in use. During backfill there are no answers or deadlines. */
static bool is_live(const struct sw_engine *e)
{
    return !e->ctx.replaying && !e->ctx.backfill;
}

void sw_checkpoint_take(struct sw_engine *e, uint32_t subject, struct sw_checkpoint_file file)
{
    const struct sw_subject *st = sw_subject_of(e, subject);
    struct sw_checkpoint *p;

    if (!is_live(e))
        return;
    while (sw_checkpoints_of(e, subject).n > 0 &&
           sw_checkpoints_of(e, subject).at[0].at < e->now - KEPT_FOR)
        forget(e, sw_checkpoints_of(e, subject).at);
    p = find(e, subject, file.import);
    if (p != NULL && p->stage != CHECKPOINT_DONE) {
        if (p->stage != CHECKPOINT_STANDS) /* imported again before the case has returned */
            set_stage(e, p, CHECKPOINT_STANDS);
        return;
    }
    if (p != NULL)
        forget(e, p);
    if (is_blank(e, st) || has_later_case(e, subject, file))
        return;
    p = add_blank(e, subject, (struct sw_checkpoint_file){file.import, e->now});
    p->index = st->newest_case;
    if (p->index != SW_NONE)
        p->was = *sw_case_at(e, p->index);
    p->was.level = st->level;
    p->causes = causes_of(e, subject);
    p->coping_since = st->coping_since;
    p->spent = st->spent;
    sw_checkpoint_save(e, p);
}

/* ---- what has happened since -------------------------------------------------------------- */

static bool alerts_each_time(const struct sw_ruleset *rs, uint32_t stream)
{
    for (uint32_t i = 0; i < rs->n_rules; i++) {
        if (rs->rule[i].each_time && sw_rules_has(&rs->by_stream[stream], i))
            return true;
    }
    return false;
}

void sw_checkpoints_note_event(struct sw_engine *e, uint32_t subject, uint32_t stream,
                               uint64_t import)
{
    const struct sw_checkpoint_list list = sw_checkpoints_of(e, subject);

    if (list.n == 0 || !alerts_each_time(e->rules, stream))
        return;
    for (struct sw_checkpoint *p = list.at; p < SW_ARRAY_END(list.at, list.n); p++) {
        if (p->import != import && !p->has_repeat) {
            p->has_repeat = true;
            sw_checkpoint_save(e, p);
        }
    }
}

/* What a kind of step means for a return to an earlier state. Answers are known by `says`. */
static const struct {
    bool is_change;
    enum sw_exception obstacle;
} meanings[SW_STEP_KINDS] = {
    [STEP_RAISED].is_change = true,
    [STEP_RISEN].is_change = true,
    [STEP_CAUSE].is_change = true,
    [STEP_LOWERED].is_change = true,
    [STEP_EASED].is_change = true,
    [STEP_CAUSE_GONE].is_change = true,
    [STEP_HOUSEHOLD_ENDED].is_change = true,
    [STEP_DUE].obstacle = EXCEPTION_MOVED_ON,
    [STEP_DUE_MOVED].obstacle = EXCEPTION_MOVED_ON,
    [STEP_RESUMED].obstacle = EXCEPTION_MOVED_ON,
    [STEP_WORKFLOW].obstacle = EXCEPTION_MOVED_ON,
    [STEP_REPEATED] = {.is_change = true, .obstacle = EXCEPTION_MOVED_ON},
    [STEP_VOTED_NEEDY].obstacle = EXCEPTION_ACTED,
    [STEP_VOTED_COPES].obstacle = EXCEPTION_ACTED,
    [STEP_VOTED_UNSURE].obstacle = EXCEPTION_ACTED,
    [STEP_MOVED_AWAY].obstacle = EXCEPTION_ACTED,
    [STEP_PAUSED].obstacle = EXCEPTION_ACTED,
    [STEP_DISCARDED].obstacle = EXCEPTION_ACTED,
    [STEP_REPORTED].obstacle = EXCEPTION_ACTED,
    [STEP_APPLICATION].obstacle = EXCEPTION_ACTED,
};

/* Checks whether a return to the checkpoint may still be tried. */
static bool is_in_use(const struct sw_checkpoint *p)
{
    return p->stage != CHECKPOINT_DONE || p->exception == EXCEPTION_OTHER_CAUSE;
}

static void add_obstacle(struct sw_engine *e, struct sw_checkpoint *p, enum sw_exception obstacle)
{
    if (!is_in_use(p) || obstacle <= p->exception)
        return;
    p->exception = (uint8_t)obstacle;
    sw_checkpoint_save(e, p);
}

void sw_checkpoints_note_step(struct sw_engine *e, uint32_t index, enum sw_step kind)
{
    const struct sw_checkpoint_list list = sw_checkpoints_of(e, sw_case_at(e, index)->subject);
    /* Another village has other informants. */
    const bool is_change = meanings[kind].is_change ||
                           (kind == STEP_MOVED && sw_case_is_asking(e, sw_case_at(e, index)));

    for (uint32_t i = 0; i < list.n; i++) {
        struct sw_checkpoint *p = &list.at[i];

        if (is_change && !p->has_changed) {
            p->has_changed = true;
            sw_checkpoint_save(e, p);
        }
        /* Whether a case that came later can be withdrawn is for its workflow state to say. */
        if (index == p->index && !sw_case_is_withdrawn(&p->was))
            add_obstacle(e, p,
                         sw_step_kinds[kind].says != RESPONSE_NONE ? EXCEPTION_ACTED
                                                                   : meanings[kind].obstacle);
    }
}

void sw_checkpoints_note_merge(struct sw_engine *e, uint32_t from, uint32_t into)
{
    struct sw_checkpoint_list list = sw_checkpoints_of(e, from);

    for (uint32_t i = 0; i < list.n; i++) {
        struct sw_checkpoint *p = &list.at[i];

        if (is_in_use(p) && find(e, into, p->import) == NULL) {
            struct sw_checkpoint *heir =
                add_blank(e, into, (struct sw_checkpoint_file){p->import, p->at});

            heir->index = p->index;
            heir->was = p->was;
            heir->has_changed = p->has_changed;
        }
        add_obstacle(e, p, EXCEPTION_MERGED);
    }
    list = sw_checkpoints_of(e, into);
    for (uint32_t i = 0; i < list.n; i++)
        add_obstacle(e, &list.at[i], EXCEPTION_MERGED);
}

/* ---- the retraction ----------------------------------------------------------------------- */

void sw_checkpoint_retract(struct sw_engine *e, uint32_t subject, struct sw_checkpoint_file file)
{
    struct sw_checkpoint *p = find(e, subject, file.import);
    struct sw_checkpoint_list list;

    if (!is_live(e))
        return;
    if (p == NULL && has_later_case(e, subject, file)) {
        p = add_blank(e, subject, file);
        p->has_changed = true;
    }
    if (p == NULL || p->stage != CHECKPOINT_STANDS)
        return;
    /* This file may be the other cause that has kept an earlier one from being undone. */
    list = sw_checkpoints_of(e, subject);
    for (uint32_t i = 0; i < list.n && &list.at[i] <= p; i++) {
        struct sw_checkpoint *q = &list.at[i];

        if (q == p || (q->stage == CHECKPOINT_DONE && is_in_use(q) &&
                       q->retracted >= sw_local_day(e, p->at))) {
            q->retracted = e->today;
            set_stage(e, q, CHECKPOINT_RETRACTED);
        }
    }
    sw_due_today(e, subject, REMOVAL_RETRACTED);
}

void sw_checkpoints_confirm(struct sw_engine *e, uint32_t subject, uint64_t act)
{
    const struct sw_checkpoint_list list = sw_checkpoints_of(e, subject);

    for (uint32_t i = 0; i < list.n; i++) {
        if (list.at[i].stage == CHECKPOINT_WAITS && list.at[i].act == act) {
            set_stage(e, &list.at[i], CHECKPOINT_APPROVED);
            sw_due_today(e, subject, REMOVAL_RETRACTED);
        }
    }
}

/* ---- listing the exceptions --------------------------------------------------------------- */

/* Checks whether the file may have changed the order of a township's visits or questions. Waiting
 * cases are ranked by score, and a new score alone does not set `has_changed`. Every case that was
 * waiting when the file reached it therefore counts. */
static bool may_have_reordered(const struct sw_checkpoint *p)
{
    return p != NULL && (p->has_changed || sw_clock_is_held(&p->was));
}

struct sw_retracted_file sw_retracted_file_of(const struct sw_engine *e, uint64_t import,
                                              struct sw_arena *arena)
{
    const struct sw_retracted_file file = {
        import, SW_ARENA_ARRAY(arena, const struct sw_checkpoint *, sw_area_count(e) + 1)};

    for (uint32_t h = 0; h < e->cases->checkpoints[false].n; h++) {
        const struct sw_checkpoint *p = find(e, h, import);
        const uint32_t township = may_have_reordered(p) ? sw_township_of(e, h) : SW_NONE;

        if (township != SW_NONE && p->stage != CHECKPOINT_STANDS &&
            (file.changed[township] == NULL || p->at < file.changed[township]->at))
            file.changed[township] = p;
    }
    return file;
}

/* Checks whether an open visit or question was sent only after the file had changed a case of its
 * township, or is not sent yet. The file's cases may then have gone ahead of it in a storm. */
static bool has_queued(const struct sw_engine *e, const struct sw_case *c,
                       struct sw_retracted_file file)
{
    const uint32_t township = sw_is_area(c->subject) ? SW_NONE : sw_township_of(e, c->subject);
    const struct sw_checkpoint *p = township == SW_NONE ? NULL : file.changed[township];

    return p != NULL && sw_case_waits(e, c) && sw_local_day(e, c->opened) <= p->retracted &&
           (sw_clock_is_held(c) || (c->clock.began > p->at && c->clock.began > c->opened));
}

static enum sw_exception own_exception(const struct sw_engine *e, uint32_t index, uint64_t import)
{
    const uint32_t subject = sw_case_at(e, index)->subject;
    const struct sw_checkpoint *p = find(e, subject, import);

    if (p == NULL || sw_subject_of(e, subject)->newest_case != index)
        return EXCEPTION_NONE;
    if (p->stage == CHECKPOINT_WAITS)
        return sw_open_case(e, subject) == index ? EXCEPTION_UNCONFIRMED : EXCEPTION_ACTED;
    if (p->stage == CHECKPOINT_DONE || p->exception == EXCEPTION_MERGED)
        return (enum sw_exception)p->exception;
    return p->stage == CHECKPOINT_STANDS ? EXCEPTION_NONE : EXCEPTION_PENDING;
}

enum sw_exception sw_case_exception(const struct sw_engine *e, uint32_t index,
                                    struct sw_retracted_file file)
{
    const enum sw_exception own = own_exception(e, index, file.import);

    return own == EXCEPTION_NONE && has_queued(e, sw_case_at(e, index), file) ? EXCEPTION_QUEUED
                                                                              : own;
}

/* ---- new rules, saving and loading -------------------------------------------------------- */

static void carry(struct sw_engine *e, const struct sw_ruleset *old, struct sw_checkpoint *p)
{
    const struct sw_workflow *now = e->rules->workflow;
    const struct sw_workflow_state *was = &old->workflow->state[p->was.state];
    const uint8_t state = sw_workflow_successor(now, was);
    const uint8_t outcome = sw_workflow_outcome(now, old->workflow->outcome[p->was.outcome].name);
    bool has_changed = outcome == WORKFLOW_OUTCOMES || sw_workflow_moves_cases(now, was);

    has_changed |= sw_level_carry(e, old, &p->was.level);
    has_changed |= sw_level_carry(e, old, &p->was.alerted_level);
    p->was.state = state == WORKFLOW_REFUSED ? now->start : state;
    p->was.outcome = outcome == WORKFLOW_OUTCOMES ? 0 : outcome;
    if (has_changed && p->index != SW_NONE)
        add_obstacle(e, p, EXCEPTION_MOVED_ON);
    if (has_changed)
        sw_checkpoint_save(e, p);
}

void sw_checkpoints_carry(struct sw_engine *e, const struct sw_ruleset *old)
{
    for (uint32_t s = sw_subject_next(e, SW_NONE); s != SW_NONE; s = sw_subject_next(e, s)) {
        for (uint32_t i = 0; i < sw_checkpoints_of(e, s).n; i++)
            carry(e, old, &sw_checkpoints_of(e, s).at[i]);
    }
}

bool sw_checkpoint_load(struct sw_engine *e, void *object, uint64_t which)
{
    struct sw_checkpoint *p = object;

    (void)which;
    if (p->subject == SW_NONE || p->was.state >= e->rules->workflow->n_states) {
        free(p->causes);
        return false;
    }
    insert(e->cases, p);
    return true;
}

void sw_checkpoints_persist_all(struct sw_engine *e)
{
    for (uint32_t s = sw_subject_next(e, SW_NONE); s != SW_NONE; s = sw_subject_next(e, s)) {
        for (uint32_t i = 0; i < sw_checkpoints_of(e, s).n; i++)
            sw_checkpoint_save(e, &sw_checkpoints_of(e, s).at[i]);
    }
}

void sw_checkpoints_clear(struct sw_cases *all)
{
    for (size_t k = 0; k < SW_COUNTOF(all->checkpoints); k++) {
        for (uint32_t s = 0; s < all->checkpoints[k].n && all->checkpoints[k].at != NULL; s++) {
            const struct sw_checkpoint_list list = all->checkpoints[k].at[s];

            for (uint32_t i = 0; i < list.n && list.at != NULL; i++)
                free(list.at[i].causes);
            free(list.at);
        }
        free(all->checkpoints[k].at);
    }
    memset(all->checkpoints, 0, sizeof(all->checkpoints));
}

void sw_checkpoints_walk(struct sw_walk *w, struct sw_cases *all)
{
    for (size_t k = 0; k < SW_COUNTOF(all->checkpoints); k++) {
        WALK_ROWS(w, all->checkpoints[k]);
        for (uint32_t s = 0; s < all->checkpoints[k].n && all->checkpoints[k].at != NULL; s++) {
            struct sw_checkpoint_list *list = &all->checkpoints[k].at[s];

            list->at = sw_walk_array(w, w->put == NULL ? NULL : list->at, list->n,
                                     sizeof(*list->at), NULL);
            for (uint32_t i = 0; i < list->n && list->at != NULL; i++)
                sw_walk_text(w, &list->at[i].causes);
        }
    }
}
