/* sweep.c - shares one evaluation between several values of a parameter; see sweep.h. */
#include "engine/evaluate/sweep.h"

void sw_sweep_init(struct sw_sweep *s, const struct sw_engine *e, const struct sw_value *value,
                   sw_day day)
{
    s->value = value;
    s->is_threshold = true;
    s->param = (uint32_t)(e->ctx.varied - e->rules->param);
    s->replaced = sw_param_on(e->ctx.varied, day);
    for (uint32_t i = 0; i < e->rules->n_rules; i++) {
        const struct sw_rule *r = &e->rules->rule[i];
        const struct sw_prog *const progs[] = {r->when, r->clear, r->score, r->again};

        for (size_t k = 0; k < SW_COUNTOF(progs) && sw_rules_has(e->ctx.only, i); k++) {
            if (!sw_prog_reads_var(progs[k], BANK_PARAMS, s->param))
                continue;
            sw_rules_add(&s->readers, i);
            s->is_threshold &= sw_prog_has_threshold(progs[k], BANK_PARAMS, s->param);
            s->is_cached |= sw_prog_caches_var(progs[k], BANK_PARAMS, s->param);
        }
    }
}

/* Gives the parameter the value with this index, and drops any results that were cached
 * for another value. */
static void use_value(struct sw_sweep *s, int value)
{
    sw_day horizon = s->frame.horizon;

    s->params[s->param] = s->value[value];
    s->frame.budget = s->budget;
    if (s->is_cached) {
        sw_frame_begin(&s->frame);
        s->frame.horizon = horizon;
    }
}

static void build_frame(struct sw_sweep *s, struct sw_engine *e, uint32_t subject)
{
    sw_frame_for(e, subject, &s->frame);
    s->has_frame = true;
    s->budget = s->frame.budget;
    s->applies =
        s->replaced != NULL && sw_param_on(e->ctx.varied, e->today) == s->replaced &&
        sw_override_at(e->rules, &e->registry, sw_place_of(e, subject), e->today, s->param) == NULL;
    if (s->applies) {
        memcpy(s->params, s->frame.bank[BANK_PARAMS], e->rules->n_params * sizeof(s->params[0]));
        s->frame.bank[BANK_PARAMS] = s->params;
    }
}

struct sw_frame *sw_sweep_frame(struct sw_sweep *s, struct sw_engine *e, uint32_t subject)
{
    if (s->has_frame)
        sw_frame_take_hits(e, subject);
    else
        build_frame(s, e, subject);
    s->frame.budget = s->budget;
    if (s->applies)
        use_value(s, __builtin_ctz(s->values));
    return &s->frame;
}

static bool is_same_result(struct sw_value a, struct sw_value b)
{
    if (a.kind != b.kind)
        return false;
    return a.kind == SW_KBOOL
               ? a.b == b.b
               : a.kind == SW_KUNKNOWN || a.kind == SW_KERROR || sw_value_equal(a, b);
}

/* Checks whether `p` gives the result `expected` for the value with this index. */
static bool gives(struct sw_sweep *s, const struct sw_prog *p, int value, struct sw_value expected)
{
    use_value(s, value);
    return is_same_result(expected, sw_eval(p, &s->frame));
}

/* Keeps the values up to the last one that gives the result `first`, which is found by bisection.
 * The highest value is tried first, because usually all agree. */
static void split_at_threshold(struct sw_sweep *s, const struct sw_prog *p, struct sw_value first)
{
    int same = __builtin_ctz(s->values);
    int other = 32 - __builtin_clz(s->values);

    for (int value = other - 1; value > same; value = (same + other) / 2) {
        if (gives(s, p, value, first))
            same = value;
        else
            other = value;
    }
    s->values &= (UINT32_C(2) << same) - 1;
}

void sw_sweep_split(struct sw_sweep *s, const struct sw_prog *p)
{
    uint32_t others = s->values & (s->values - 1);
    struct sw_value first;

    if (others == 0 || !s->applies || !sw_prog_reads_var(p, BANK_PARAMS, s->param))
        return;
    first = sw_eval(p, &s->frame);
    if (s->is_threshold)
        split_at_threshold(s, p, first);
    for (; !s->is_threshold && others != 0; others &= others - 1) {
        if (!gives(s, p, __builtin_ctz(others), first))
            s->values &= ~(UINT32_C(1) << __builtin_ctz(others));
    }
    use_value(s, __builtin_ctz(s->values));
}
