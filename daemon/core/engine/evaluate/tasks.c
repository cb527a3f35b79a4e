/* tasks.c - opens and closes the tasks that rules of `kind: task` raise. */
#include "core/engine/evaluate/tasks.h"
#include "base/text/i18n.h"
#include "core/engine/evaluate/evaluation_internal.h"

enum { ASK_AGAIN_DAYS = 30, NEVER_ASKED = 0 };

void sw_task_put(struct sw_engine *e, uint32_t subject, struct sw_str rule, struct sw_str text,
                 sw_time closed)
{
    struct sw_arena *a = &e->ctx.fx->arena;
    uint32_t area = sw_place_of(e, subject);

    if (!sw_is_area(subject))
        sw_fx_task(e,
                   &(struct sw_task_row){
                       .household = sw_arena_str(a, sw_household_id(e, subject)),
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

static void add_task(struct evaluation *j, uint32_t subject, uint32_t rule, struct sw_str text)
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

/* Closes the hit's task, because the work is no longer needed. */
static void end_task(struct evaluation *j, uint32_t subject, struct sw_hit *hit)
{
    sw_subject_mark_dirty(j->e, subject);
    j->e->evaluator->tasks_changed |= hit->task == TASK_HELD;
    hit->task = TASK_NONE;
    sw_task_end(j->e, subject, j->e->rules->rule[hit->rule].name);
}

static bool may_ask(const struct evaluation *j, const struct sw_hit *hit, int32_t again)
{
    return hit->asked == NEVER_ASKED || j->e->today - hit->asked >= again;
}

static struct sw_str message_of(struct evaluation *j, const struct sw_rule *r)
{
    struct sw_value v = sw_eval(r->message, j->frame);

    return v.kind == SW_KSTRING ? sw_value_text(v) : r->label;
}

struct sw_str sw_task_text(struct sw_engine *e, uint32_t household, uint32_t rule)
{
    const struct sw_rule *r = &e->rules->rule[rule];
    struct sw_frame frame;
    struct evaluation j = {.e = e, .subject = household, .frame = &frame};

    sw_frame_for(e, household, &frame);
    return message_of(&j, r);
}

enum sw_verdict sw_task_done(struct sw_engine *e, const struct sw_envelope *env)
{
    uint32_t household = sw_named_household(e, env->subject);
    uint32_t rule = sw_rule_find(e->rules, sw_json_text(env->data, "rule"));
    struct sw_hit *hit =
        household == SW_NONE || rule == SW_NONE ? NULL : sw_hit_find(e, household, rule);

    if (hit == NULL || hit->task != TASK_OPEN)
        return sw_refuse(e, SW_REFUSED_CONFLICT,
                         _("the household has no such open task; somebody may have closed it"));
    end_task(&(struct evaluation){.e = e}, household, hit);
    hit->asked = e->today;
    return SW_VERDICT_ACCEPTED;
}

void sw_task_raise(struct evaluation *j, uint32_t rule)
{
    const struct sw_rule *r = &j->e->rules->rule[rule];
    struct sw_hit *hit = sw_hit_of(j->e, j->subject, rule);
    int32_t again = r->cooldown > 0 ? r->cooldown : ASK_AGAIN_DAYS;

    if (!sw_hit_counts(hit) || !opens_tasks(j))
        return;
    if (may_ask(j, hit, again))
        add_task(j, j->subject, rule, message_of(j, r));
    due_by(j, sw_hit_of(j->e, j->subject, rule)->asked + again);
}

void sw_task_close_if_done(struct evaluation *j, uint32_t rule)
{
    struct sw_hit *hit = sw_hit_of(j->e, j->subject, rule);
    bool is_open = j->e->rules->rule[rule].task && sw_hit_counts(hit);

    if (!sw_is_area(j->subject) && (!is_open || sw_subject_has_ended(j->e, j->subject)))
        end_task(j, j->subject, hit);
}
