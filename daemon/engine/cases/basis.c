/* basis.c - describes the rule files, parameters and local overrides that a case is based on, so
 * that it can be explained years later. */
#include "engine/cases/cases.h"

static void put_between(struct sw_buf *out)
{
    if (out->n > 0)
        sw_buf_cstr(out, "，");
}

static bool is_read_by_causes(const struct sw_engine *e, uint32_t subject, uint32_t param)
{
    size_t n;
    const struct sw_hit *hits = sw_hits(e, subject, &n);

    for (size_t i = 0; i < n; i++) {
        if (sw_hit_counts(&hits[i]) && sw_rule_reads(&e->rules->rule[hits[i].rule], param))
            return true;
    }
    return false;
}

/* Appends to `out` a Chinese description of a parameter value that applies in one area only. It has
 * the form "AREA PARAMETER=VALUE (from DATE, until DATE, reason, who decided it)". The dates and
 * the decider are left out if they are not given. */
static void put_override(const struct sw_ruleset *rs, const struct sw_override *o,
                         struct sw_buf *out)
{
    const struct sw_param *p = &rs->param[o->param];
    struct sw_str by = sw_override_text(o, "by");
    char day[SW_DATE_SIZE];

    put_between(out);
    sw_buf_printf(out, "%.*s %.*s=", SW_STR_ARG(o->area), SW_STR_ARG(SW_LABEL_OR_NAME(p)));
    sw_value_put(rs->lang, o->value, out);
    sw_buf_printf(out, "%.*s（", SW_STR_ARG(p->unit));
    if (o->from != INT32_MIN)
        sw_buf_printf(out, "%s起，", sw_date_format(o->from, day));
    if (o->until != SW_DAY_NEVER)
        sw_buf_printf(out, "%s止，", sw_date_format(o->until, day));
    sw_buf_str(out, sw_override_text(o, "reason"));
    if (by.n > 0)
        sw_buf_printf(out, "，%.*s", SW_STR_ARG(by));
    sw_buf_cstr(out, "）");
}

struct sw_str sw_versions_of(struct sw_engine *e, uint32_t subject)
{
    uint32_t area = sw_place_of(e, subject);
    struct sw_buf out = {0};

    sw_ruleset_version_put(e->rules, &out);
    for (size_t i = 0; i < e->rules->n_overrides; i++) {
        const struct sw_override *o = &e->rules->override[i];

        if (o->from <= e->today && e->today <= o->until &&
            is_read_by_causes(e, subject, o->param) &&
            sw_override_at(e->rules, &e->registry, area, e->today, o->param) == o)
            put_override(e->rules, o, &out);
    }
    return sw_buf_move(&out, &e->arena);
}
