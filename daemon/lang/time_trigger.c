/* time_trigger.c - describes a program for technicians: the source text of its stream reads, and
 * the subexpressions that can change through the passage of time alone. */
#include "lang/code.h"
#include "lang/readback.h"

void sw_prog_read_put(const struct sw_prog *p, uint32_t number, struct sw_buf *out)
{
    sw_source_put(p->l->read[number]->fold, out);
}

static bool trigger_of_step(enum step step, enum sw_time_trigger *trigger)
{
    static const struct {
        enum step step;
        enum sw_time_trigger trigger;
    } triggers[] = {
        {STEP_WITHIN, SW_TRIGGER_OUT},       {STEP_OLDER, SW_TRIGGER_IN},
        {STEP_OPEN, SW_TRIGGER_END},         {STEP_ENDS, SW_TRIGGER_END},
        {STEP_BETWEEN, SW_TRIGGER_IN_OUT},   {STEP_YEAR, SW_TRIGGER_YEAR},
        {STEP_PERIOD, SW_TRIGGER_PERIOD},    {STEP_BY_MONTH, SW_TRIGGER_MONTH},
        {FOLD_DAYS_SINCE, SW_TRIGGER_SINCE},
    };

    for (size_t i = 0; i < SW_COUNTOF(triggers); i++) {
        if (triggers[i].step == step) {
            *trigger = triggers[i].trigger;
            return true;
        }
    }
    return false;
}

static bool trigger_of(const struct node *n, enum sw_time_trigger *trigger)
{
    if (n->kind == N_IDENT && n->bind == BIND_TODAY) {
        *trigger = SW_TRIGGER_TODAY;
        return true;
    }
    if (sw_is_call(n, "years_since")) {
        *trigger = SW_TRIGGER_BIRTHDAY;
        return true;
    }
    return sw_is_on_stream(n) && n->kind == N_CALL && trigger_of_step((enum step)n->index, trigger);
}

struct walk {
    void (*trigger)(void *ctx, enum sw_time_trigger trigger, struct sw_str source);
    void *ctx;
};

static void walk(const struct walk *w, const struct node *n)
{
    struct sw_buf source = {0};
    enum sw_time_trigger trigger;

    if (trigger_of(n, &trigger)) {
        sw_source_put(n, &source);
        w->trigger(w->ctx, trigger, sw_buf_view(&source));
        sw_buf_free(&source);
    }
    for (uint32_t i = 0; i < n->n_args; i++)
        walk(w, n->arg[i]);
}

void sw_prog_time_triggers(const struct sw_prog *p,
                           void (*trigger)(void *ctx, enum sw_time_trigger trigger,
                                           struct sw_str source),
                           void *ctx)
{
    const struct walk w = {trigger, ctx};

    if (p->root != NULL)
        walk(&w, p->root);
}
