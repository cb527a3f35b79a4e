/* workflow_put.c - prints the case workflow and its measures in Chinese, so that an edited
 * cases.yaml can be reviewed. */
#include "core/rules/rules_internal.h"

static void put_time(struct sw_buf *out, const struct sw_ruleset *rs,
                     const struct sw_workflow_state *s)
{
    static const char *const words[] = {[CLOCK_KEEP] = "时限照旧",
                                        [CLOCK_ALERT] = "照预警的时限",
                                        [CLOCK_CHECKS] = "按回头看的日子"};

    if (s->lasts > 0) {
        sw_buf_printf(out, "，满%d天", s->lasts);
        return;
    }
    if (s->clock < CLOCK_COUNTED) {
        sw_buf_printf(out, "，%s", words[s->clock]);
        return;
    }
    for (size_t l = 1; l <= rs->n_levels; l++) {
        sw_buf_printf(out, "%s%.*s", l == 1 ? "，" : "、", SW_STR_ARG(rs->level[l].label));
        sw_term_put(&s->time[l], out);
    }
}

static void put_required(struct sw_buf *out, const struct sw_workflow *l, uint32_t conditions)
{
    for (size_t i = 0; i < l->n_conditions; i++) {
        if ((conditions >> i & 1) != 0)
            sw_buf_printf(out, "，须%.*s", SW_STR_ARG(l->condition[i].label));
    }
}

static void put_move(struct sw_buf *out, const struct sw_workflow *l, enum sw_case_event event,
                     const struct sw_workflow_move *m)
{
    sw_buf_printf(out, "    %-12s → %.*s %.*s", sw_case_event_name(event),
                  SW_STR_ARG(l->state[m->next].name), SW_STR_ARG(l->state[m->next].label));
    if (m->has_branch)
        sw_buf_printf(out, "，%.*s的 → %.*s", SW_STR_ARG(l->condition[m->condition].label),
                      SW_STR_ARG(l->state[m->then].name));
    if (m->last != WORKFLOW_REFUSED)
        sw_buf_printf(out, "，最后一次 → %.*s", SW_STR_ARG(l->state[m->last].name));
    if (m->outcome != WORKFLOW_OUTCOMES && m->outcome > 0)
        sw_buf_printf(out, "，结果：%.*s", SW_STR_ARG(l->outcome[m->outcome].label));
    for (size_t r = ROLE_CADRE; r <= ROLE_COUNTY; r++) {
        if ((m->by & SW_IS(r)) != 0)
            sw_buf_printf(out, "，%s", sw_workflow_role_label((enum sw_workflow_role)r));
    }
    sw_buf_cstr(out, (m->by & SW_IS_OWNER) != 0 ? "，正在办的人" : "");
    sw_buf_cstr(out, m->fits ? "，不对应的要有理由" : "");
    put_required(out, l, m->required);
    sw_buf_printf(out, "%s%s%s%s\n", m->reason ? "，要有原因" : "",
                  m->other ? "，不能是提出的人" : "", m->calm ? "，没有等级才行" : "",
                  m->action == DO_MONITOR ? "，登记为监测对象" : "");
}

static void put_causes(struct sw_buf *out, const struct sw_ruleset *rs, uint64_t categories)
{
    const char *before = "（";

    for (size_t i = 0; i < rs->n_categories && categories != UINT64_MAX; i++) {
        if ((categories >> i & 1) == 0)
            continue;
        sw_buf_printf(out, "%s%.*s", before, SW_STR_ARG(rs->category[i].label));
        before = "、";
    }
    sw_buf_cstr(out, categories == UINT64_MAX ? "（什么原因都可以）\n"
                     : categories == 0        ? "\n"
                                              : "）\n");
}

void sw_ruleset_measures_put(const struct sw_ruleset *rs, struct sw_buf *out)
{
    const struct sw_workflow *l = rs->workflow;

    sw_buf_printf(out, "帮扶措施手册。落实以后回%u加措施，如：%u %.*s\n\n",
                  sw_workflow_digit(l, ON_MEASURE), sw_workflow_digit(l, ON_MEASURE),
                  SW_STR_ARG(l->n_measures == 0 ? SW_STR("") : l->measure[0].label));
    for (size_t i = 0; i < l->n_measures; i++) {
        const struct sw_workflow_measure *m = &l->measure[i];

        sw_buf_str(out, m->label);
        put_causes(out, rs, m->categories);
        if (m->how.n > 0)
            sw_buf_printf(out, "    %.*s\n", SW_STR_ARG(m->how));
    }
}

void sw_ruleset_cases_put(const struct sw_ruleset *rs, struct sw_buf *out)
{
    const struct sw_workflow *l = rs->workflow;

    for (size_t s = 0; s < l->n_states; s++) {
        const struct sw_workflow_state *st = &l->state[s];

        sw_buf_printf(out, "%.*s %.*s（%s", SW_STR_ARG(st->name), SW_STR_ARG(st->label),
                      st->end ? "办结" : sw_workflow_role_label((enum sw_workflow_role)st->role));
        if (!st->end)
            put_time(out, rs, st);
        put_required(out, l, st->required);
        sw_buf_cstr(out, "）\n");
        for (size_t v = 0; v < CASE_EVENTS; v++) {
            if (l->move[s][v].next != WORKFLOW_REFUSED)
                put_move(out, l, (enum sw_case_event)v, &l->move[s][v]);
        }
    }
    sw_buf_cstr(out, l->n_conditions > 0 ? "条件\n" : "");
    sw_conditions_describe(rs, out);
}
