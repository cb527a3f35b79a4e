/* happened.c - a fold over the record: what happened to each family, month by month. */
#include <shouwang/base/json.h>
#include <shouwang/base/mem.h>
#include <shouwang/report/milestones.h>
#include <shouwang/rules/steps.h>
#include <shouwang/store/query.h>
#include <shouwang/store/record.h>
#include <stdlib.h>

struct life {
    struct sw_str household, area, rule; /* NULL: of a place, or nothing is known */
    int32_t month;                       /* in hand */
    uint8_t seen;                        /* set of enum sw_milestone_kind, of that month */
    bool is_cleared;
};

struct reading {
    const struct sw_zone *zone;
    void (*row)(void *ctx, const struct sw_milestone *h);
    void *ctx;
    struct life *life; /* by number of the case */
    size_t cases, cap;
    struct sw_arena texts, arena; /* as long as all; one step */
};

#define BIT(happening) ((uint8_t)(1U << (happening)))

static int32_t month_of(const struct reading *r, sw_time at)
{
    struct sw_civil day = sw_civil_of(sw_zone_day(r->zone, at));

    return day.year * 12 + day.month - 1;
}

/* The month is over. */
static void tell(struct reading *r, struct life *l)
{
    for (int i = 0; i < SW_MILESTONE_KINDS && l->household.n > 0; i++) {
        if ((l->seen & BIT(i)) != 0)
            r->row(r->ctx, &(struct sw_milestone){.what = (enum sw_milestone_kind)i,
                                                  .month = l->month,
                                                  .household = l->household,
                                                  .area = l->area,
                                                  .rule = l->rule});
    }
    l->seen = 0;
}

/* ---- steps --------------------------------------------------------------------------------- */

static struct sw_str main_cause(const struct sw_json *data)
{
    const struct sw_json *causes = sw_json_get(data, "causes");
    struct sw_str rule = {NULL, 0};
    double most = -1;

    for (const struct sw_json *v = causes == NULL ? NULL : causes->first; v != NULL; v = v->next) {
        double points = strtod(sw_json_word(v, "points").p, NULL);

        if (points <= most)
            continue;
        most = points;
        rule = sw_json_text(v, "rule");
    }
    return rule;
}

/* The outcome that a step leaves says whether the matter is cleared. */
static void take_outcome(struct life *l, struct sw_str outcome)
{
    bool is_cleared = sw_str_is(outcome, "cleared");

    if (is_cleared != l->is_cleared)
        l->seen |= is_cleared ? BIT(SW_MILESTONE_CLEARED) : BIT(SW_MILESTONE_RELAPSED);
    l->is_cleared = is_cleared;
}

static void take_visit(struct life *l, enum sw_step_says says)
{
    l->seen &= (uint8_t) ~(BIT(SW_MILESTONE_TRUE) | BIT(SW_MILESTONE_NOT_TRUE));
    l->seen |= says == SAYS_TRUE ? BIT(SW_MILESTONE_TRUE) : BIT(SW_MILESTONE_NOT_TRUE);
}

static void take_step(void *ctx, const struct sw_sealed_step *sealed)
{
    struct reading *r = ctx;
    const struct sw_step_row *s = &sealed->step;
    struct life *l = s->number >= 0 && (size_t)s->number < r->cases ? &r->life[s->number] : NULL;
    enum sw_step step = sw_step_called(s->kind);
    struct sw_json *data = NULL;

    if (l == NULL || l->household.n == 0)
        return;
    if (month_of(r, s->at) != l->month)
        tell(r, l);
    l->month = month_of(r, s->at);
    sw_arena_reset(&r->arena);
    if (s->data.n > 0 && step != STEP_MESSAGE && step != STEP_RECEIPT &&
        sw_json_parse(&r->arena, s->data, &data, NULL) != SW_OK)
        data = NULL; /* shouwang db verify finds it */
    if (step == STEP_RAISED)
        l->seen |= BIT(SW_MILESTONE_ALERT);
    else if (step == STEP_WITHDRAWN || step == STEP_DISCARDED || step == STEP_MERGED)
        l->seen &= (uint8_t)~BIT(SW_MILESTONE_ALERT);
    if (step == STEP_MEASURE || step == STEP_HELPED)
        l->seen |= BIT(SW_MILESTONE_HELPED);
    if (step < SW_STEP_KINDS && sw_step_kinds[step].says >= SAYS_TRUE)
        take_visit(l, sw_step_kinds[step].says);
    if (data != NULL && sw_json_get(data, "outcome") != NULL)
        take_outcome(l, sw_json_text(data, "outcome"));
    if (data != NULL && step == STEP_RAISED)
        l->rule = sw_arena_str(&r->texts, main_cause(data));
}

/* ---- the whole ----------------------------------------------------------------------------- */

static void take_case(void *ctx, const struct sw_case_row *c)
{
    struct reading *r = ctx;
    size_t before = r->cases;

    r->life = sw_grow(r->life, &r->cap, (size_t)c->number + 1, sizeof(*r->life));
    r->cases = (size_t)c->number + 1;
    memset(r->life + before, 0, (r->cases - before) * sizeof(*r->life));
    r->life[c->number].household = sw_arena_str(&r->texts, c->household);
    r->life[c->number].area = sw_arena_str(&r->texts, c->area);
}

/* The engine tells of each in a task that is over at once. */
static void take_missed(void *ctx, const struct sw_task_row *m)
{
    struct reading *r = ctx;

    r->row(r->ctx, &(struct sw_milestone){.what = SW_MILESTONE_MISSED,
                                          .month = month_of(r, m->opened),
                                          .household = m->household,
                                          .area = m->area,
                                          .rule = {NULL, 0}});
}

enum sw_code sw_query_milestones(struct sw_query *q, const struct sw_zone *zone,
                                 void (*row)(void *ctx, const struct sw_milestone *h), void *ctx,
                                 struct sw_err *err)
{
    struct reading r = {.zone = zone, .row = row, .ctx = ctx};
    enum sw_code rc = sw_query_begin(q, err); /* cases and steps of one moment */

    if (rc == SW_OK)
        rc = sw_query_all_cases(q, take_case, &r, err);
    if (rc == SW_OK)
        rc = sw_query_record(q, 0, take_step, &r, err);
    for (size_t i = 0; i < r.cases; i++)
        tell(&r, &r.life[i]);
    if (rc == SW_OK)
        rc = sw_query_all_missed(q, take_missed, &r, err);
    sw_query_end(q);
    sw_arena_free(&r.arena);
    sw_arena_free(&r.texts);
    free(r.life);
    return rc;
}
