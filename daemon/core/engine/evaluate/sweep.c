/* sweep.c - shares one evaluation between several values of a parameter; see sweep.h. */
#include "core/engine/evaluate/evaluate_internal.h"

bool sw_rule_reads_findings(const struct sw_ruleset *rs, uint32_t rule)
{
    return sw_prog_reads_stream(rs->rule[rule].when, rs->decision[FAMILY_NAMED]) ||
           (rs->visit != 0 && sw_prog_reads_stream(rs->rule[rule].when, rs->visit));
}

/* Checks whether the hit of a rule that `p` refers to can differ between values. It can if it
 * depends on the parameter, or on findings (see `excluded`). */
static bool refers_to_varied_rule(const struct sw_ruleset *rs, const struct sw_prog *p,
                                  uint32_t param)
{
    const uint32_t *rules;

    for (size_t i = sw_prog_rules(p, &rules); i-- > 0;) {
        for (uint32_t k = 0; k < rs->n_rules; k++) {
            if (sw_rules_has(&rs->needs[rules[i]], k) &&
                (sw_rule_reads(&rs->rule[k], param) || sw_rule_reads_findings(rs, k)))
                return true;
        }
    }
    return false;
}

void sw_sweep_init(struct sw_sweep *s, const struct sw_engine *e, const struct sw_value *value)
{
    s->value = value;
    s->is_threshold = true;
    s->param = (uint32_t)(e->ctx.varied - e->rules->param);
    for (uint32_t i = 0; i < e->rules->n_rules; i++) {
        const struct sw_rule *r = &e->rules->rule[i];
        const struct sw_prog *const progs[EXPRESSIONS] = {r->when, r->clear, r->score, r->again};

        for (size_t k = 0; k < EXPRESSIONS && sw_rules_has(e->ctx.only, i); k++) {
            s->latest[i][k].is_shared =
                progs[k] != NULL && !refers_to_varied_rule(e->rules, progs[k], s->param);
            if (!sw_prog_reads_var(progs[k], BANK_PARAMS, s->param))
                continue;
            s->latest[i][k].reads_param = true;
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

static void build_frame(struct sw_sweep *s, struct sw_engine *e, uint32_t subject,
                        const struct sw_rule_set *rules)
{
    sw_frame_for_rules(e, subject, rules, &s->frame);
    s->has_frame = true;
    s->n_frames++;
    s->budget = s->frame.budget;
    s->applies = s->value != NULL;
    if (s->applies) {
        memcpy(s->params, s->frame.bank[BANK_PARAMS], e->rules->n_params * sizeof(s->params[0]));
        s->frame.bank[BANK_PARAMS] = s->params;
    }
}

struct sw_frame *sw_sweep_frame(struct sw_sweep *s, struct sw_engine *e, uint32_t subject,
                                const struct sw_rule_set *rules)
{
    if (s->has_frame)
        sw_frame_take_hits(e, subject);
    else
        build_frame(s, e, subject, rules);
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

/* Returns the set of values from the first of s->values up to the last one that gives the result
 * `first`, which is found by bisection. The highest is tried first, because usually all agree. */
static uint32_t agreeing_range(struct sw_sweep *s, const struct sw_prog *p, struct sw_value first)
{
    int lowest = __builtin_ctz(s->values);
    int same = lowest;
    int other = 32 - __builtin_clz(s->values);

    for (int value = other - 1; value > same; value = (same + other) / 2) {
        if (gives(s, p, value, first))
            same = value;
        else
            other = value;
    }
    return (UINT32_C(2) << same) - (UINT32_C(1) << lowest);
}

/* Returns a set that has those of s->values which give `first`, the result of the first of them. */
static uint32_t agreeing_values(struct sw_sweep *s, const struct sw_prog *p, struct sw_value first)
{
    uint32_t others = s->values & (s->values - 1);
    uint32_t agreeing = s->values;

    if (others == 0)
        return agreeing;
    if (s->is_threshold)
        agreeing = agreeing_range(s, p, first);
    for (; !s->is_threshold && others != 0; others &= others - 1) {
        if (!gives(s, p, __builtin_ctz(others), first))
            agreeing &= ~(UINT32_C(1) << __builtin_ctz(others));
    }
    use_value(s, __builtin_ctz(s->values));
    return agreeing;
}

struct sw_value sw_sweep_eval(struct sw_sweep *s, uint32_t rule, enum sw_expression which,
                              const struct sw_prog *p)
{
    struct sw_sweep_result *r = &s->latest[rule][which];

    if (r->reads_param || !r->is_shared || r->frame != s->n_frames) {
        r->result = sw_eval(p, &s->frame);
        r->frame = s->n_frames;
    }
    if (r->reads_param)
        s->values &= agreeing_values(s, p, r->result);
    return r->result;
}
