/* detail.c - describes a rule for technicians: its source and bytecode, the data it reads and
 * shares with other rules, its parameter values and overrides, and the days on which it can change
 * without a new event. */
#include "describe_internal.h"
#include <shouwang/base/date.h>
#include <shouwang/base/i18n.h>

struct detail {
    const struct sw_ruleset *rs;
    const struct sw_rule *rule;
    sw_day today;
    struct sw_buf *out;
    /* true once the current section's title has been printed; an empty section gets no title */
    bool has_title;
};

static void title(struct detail *d, const char *text)
{
    if (!d->has_title)
        sw_buf_printf(d->out, "\n%s\n", text);
    d->has_title = true;
}

static void put_date(struct detail *d, sw_day day)
{
    char date[SW_DATE_SIZE];

    sw_buf_cstr(d->out, sw_date_format(day, date));
}

/* ---- source and bytecode ------------------------------------------------------------------ */

static void put_text(struct detail *d, const struct sw_yaml *y)
{
    if (y != NULL && y->kind == SW_YSCALAR)
        sw_buf_printf(d->out, "  %.*s:%u  %.*s: %.*s\n", SW_STR_ARG(y->at.file), y->at.line,
                      SW_STR_ARG(y->key), SW_STR_ARG(y->text));
}

static void put_texts(struct detail *d)
{
    static const char *const keys[] = {"when", "clear", "score", "list", "message"};
    const struct sw_yaml *let = sw_yaml_get(d->rule->source, "let");

    d->has_title = false;
    title(d, _("Source:"));
    for (const struct sw_yaml *y = let == NULL ? NULL : let->first; y != NULL; y = y->next)
        put_text(d, y);
    for (size_t i = 0; i < SW_COUNTOF(keys); i++)
        put_text(d, sw_yaml_get(d->rule->source, keys[i]));
}

static void put_code(struct detail *d)
{
    for (size_t p = 0; p < RULE_PROGS; p++) {
        if (sw_rule_prog(d->rule, p) == NULL)
            continue;
        sw_buf_printf(d->out, _("\nBytecode of %s:\n"), sw_rule_progs[p]);
        sw_prog_put(sw_rule_prog(d->rule, p), d->out);
    }
}

/* ---- event reads -------------------------------------------------------------------------- */

/* The type of sw_prog_reads() and sw_prog_rules(). They return the numbers of a compiled
 * expression's queries over events and of the rules that it refers to, respectively. */
typedef size_t numbers_of(const struct sw_prog *p, const uint32_t **numbers);

static bool is_among(const struct sw_prog *prog, numbers_of *of, uint32_t number)
{
    const uint32_t *named = NULL;
    size_t n = prog == NULL ? 0 : of(prog, &named);
    size_t i = 0;

    while (i < n && named[i] != number)
        i++;
    return i < n;
}

/* Returns true if one of the rule's first `n` expressions uses the item `number`. The function `of`
 * lists an expression's items, which are either its queries over events or the rules that it refers
 * to. If `lang` is not NULL, only expressions compiled with those declarations (for households or
 * for areas) are searched. */
static bool names(const struct detail *d, const struct sw_rule *rule, size_t n, numbers_of *of,
                  const struct sw_lang *lang, uint32_t number)
{
    for (size_t p = 0; p < n; p++) {
        if ((lang == NULL || sw_rule_prog_lang(d->rs, rule, p) == lang) &&
            is_among(sw_rule_prog(rule, p), of, number))
            return true;
    }
    return false;
}

/* Prints one query over events, such as a sum of recent bills, that the rule's expression `prog`
 * contains. Also names the other rules that use the same query. */
static void put_read(struct detail *d, size_t prog, uint32_t number)
{
    const struct sw_lang *lang = sw_rule_prog_lang(d->rs, d->rule, prog);
    const char *between = _("; shared with ");

    title(d, _("Reads of events:"));
    sw_buf_printf(d->out, "  #%u ", number);
    sw_prog_read_put(sw_rule_prog(d->rule, prog), number, d->out);
    for (size_t i = 0; i < d->rs->n_rules; i++) {
        const struct sw_rule *other = &d->rs->rule[i];

        if (other == d->rule || !names(d, other, RULE_PROGS, sw_prog_reads, lang, number))
            continue;
        sw_buf_printf(d->out, "%s%.*s", between, SW_STR_ARG(other->name));
        between = ", ";
    }
    sw_buf_char(d->out, '\n');
}

static void put_reads(struct detail *d)
{
    d->has_title = false;
    for (size_t p = 0; p < RULE_PROGS; p++) {
        const struct sw_lang *lang = sw_rule_prog_lang(d->rs, d->rule, p);
        const uint32_t *reads = NULL;
        size_t n =
            sw_rule_prog(d->rule, p) == NULL ? 0 : sw_prog_reads(sw_rule_prog(d->rule, p), &reads);

        for (size_t i = 0; i < n; i++) {
            /* Skip a query over events that was already printed for an earlier expression of this
             * rule. */
            if (!names(d, d->rule, p, sw_prog_reads, lang, reads[i]))
                put_read(d, p, reads[i]);
        }
    }
}

/* ---- streams, facts and other rules ------------------------------------------------------- */

static void put_streams(struct detail *d, sw_ids_of *of, const char *what)
{
    bool has[SW_STREAMS_MAX] = {false};

    d->has_title = false;
    sw_rule_streams(d->rule, of, has);
    for (size_t i = 0; i < d->rs->schema->n_streams; i++) {
        const struct sw_stream *st = &d->rs->schema->streams[i];

        if (!has[i])
            continue;
        title(d, what);
        sw_buf_printf(d->out, "  %.*s 〔%.*s〕", SW_STR_ARG(st->name), SW_STR_ARG(st->label));
        if (st->feed.n > 0)
            sw_buf_printf(d->out, _(" from %.*s"), SW_STR_ARG(st->feed));
        sw_buf_cstr(d->out, st->partial ? _(", not complete\n") : "\n");
    }
}

/* Returns true if the rule reads the variable with index `slot`. If `household` is set, this is a
 * household's variable, such as one of its facts; otherwise it is an area's, such as
 * `area.name`. */
static bool reads_variable(const struct detail *d, bool household, uint32_t slot)
{
    for (size_t p = 0; p < RULE_PROGS; p++) {
        if ((sw_rule_prog_lang(d->rs, d->rule, p) == d->rs->lang) == household &&
            sw_prog_reads_var(sw_rule_prog(d->rule, p), BANK_HOUSEHOLD, slot))
            return true;
    }
    return false;
}

static void put_facts(struct detail *d)
{
    const struct sw_stream *facts = &d->rs->schema->streams[SW_FACTS];

    d->has_title = false;
    for (uint32_t i = 0; i < facts->n_fields; i++) {
        if (!reads_variable(d, true, i))
            continue;
        title(d, _("Facts:"));
        sw_buf_printf(d->out, "  hh.%.*s %.*s\n", SW_STR_ARG(facts->fields[i].name),
                      SW_STR_ARG(facts->fields[i].label));
    }
    if (reads_variable(d, true, SLOT_MEMBERS)) {
        title(d, _("Facts:"));
        sw_buf_cstr(d->out, "  members 家庭成员\n");
    }
    if (reads_variable(d, true, SLOT_REFERRALS)) {
        title(d, _("Facts:"));
        sw_buf_cstr(d->out, "  overdue_referrals 没有结果的转介\n");
    }
    if (reads_variable(d, false, AREA_NAME) || reads_variable(d, false, AREA_HOUSEHOLDS)) {
        title(d, _("Facts:"));
        sw_buf_cstr(d->out, "  area.name, area.households 地区、户数\n");
    }
}

/* Returns true if `rule` refers to `other` with fired(). */
static bool refers_to(const struct detail *d, const struct sw_rule *rule,
                      const struct sw_rule *other)
{
    return names(d, rule, RULE_PROGS, sw_prog_rules, NULL, (uint32_t)(other - d->rs->rule));
}

/* Prints, under the title `what`, the rules whose results the described rule reads with fired() if
 * `asked` is true, and otherwise the rules that read its result. */
static void put_rules(struct detail *d, bool asked, const char *what)
{
    d->has_title = false;
    for (size_t i = 0; i < d->rs->n_rules; i++) {
        const struct sw_rule *other = &d->rs->rule[i];

        if (asked ? !refers_to(d, d->rule, other) : !refers_to(d, other, d->rule))
            continue;
        title(d, what);
        sw_buf_printf(d->out, "  %.*s %.*s\n", SW_STR_ARG(other->name), SW_STR_ARG(other->label));
    }
}

/* ---- parameters --------------------------------------------------------------------------- */

static void put_override(struct detail *d, const struct sw_override *o)
{
    struct sw_str by = sw_override_text(o, "by");

    sw_buf_printf(d->out, "      %.*s ", SW_STR_ARG(o->area));
    sw_param_put(&d->rs->param[o->param], o->value, d->out);
    if (o->from != INT32_MIN) {
        sw_buf_cstr(d->out, _(" from "));
        put_date(d, o->from);
    }
    if (o->until != SW_DAY_NEVER) {
        sw_buf_cstr(d->out, _(" until "));
        put_date(d, o->until);
    }
    if (by.n > 0)
        sw_buf_printf(d->out, _(" by %.*s"), SW_STR_ARG(by));
    sw_buf_printf(d->out, "  %.*s:%u\n", SW_STR_ARG(o->source->at.file),
                  sw_yaml_at(o->source, "area").line);
}

static void put_param(struct detail *d, uint32_t param)
{
    const struct sw_param *p = &d->rs->param[param];
    struct sw_value now = sw_value_unknown(0);

    for (size_t i = 0; i < p->n && p->value[i].from <= d->today; i++)
        now = p->value[i].value;
    title(d, _("Parameters:"));
    sw_buf_printf(d->out, "  p.%.*s “%.*s” ", SW_STR_ARG(p->name), SW_STR_ARG(p->label));
    if (now.kind == SW_KUNKNOWN)
        sw_buf_cstr(d->out, _("has no value yet"));
    else
        sw_param_put(p, now, d->out);
    sw_buf_cstr(d->out, _("; may be "));
    sw_param_put(p, p->min, d->out);
    sw_buf_cstr(d->out, _(" to "));
    sw_param_put(p, p->max, d->out);
    sw_buf_char(d->out, '\n');
    for (size_t i = 0; i < d->rs->n_overrides; i++) {
        if (d->rs->override[i].param == param)
            put_override(d, &d->rs->override[i]);
    }
}

static void put_params(struct detail *d)
{
    d->has_title = false;
    for (uint32_t i = 0; i < d->rs->n_params; i++) {
        if (sw_rule_uses_param(d->rule, i))
            put_param(d, i);
    }
}

/* ---- changes without a new event ---------------------------------------------------------- */

static void on_turn(void *ctx, enum sw_time_trigger turn, struct sw_str source)
{
    static const char *const words[] = {
        [SW_TRIGGER_OUT] = N_("the day an event drops out of it"),
        [SW_TRIGGER_IN] = N_("the day an event is old enough for it"),
        [SW_TRIGGER_IN_OUT] = N_("the days an event comes in and drops out"),
        [SW_TRIGGER_END] = N_("the days on which events end, or their end comes near"),
        [SW_TRIGGER_YEAR] = N_("1 January"),
        [SW_TRIGGER_PERIOD] = N_("the first day of each period"),
        [SW_TRIGGER_MONTH] = N_("the first of a month"),
        [SW_TRIGGER_TODAY] = N_("the day the comparison changes; for any other use, every day"),
        [SW_TRIGGER_BIRTHDAY] = N_("the day on which one more year is complete"),
        [SW_TRIGGER_SINCE] = N_("the day the comparison changes; for any other use, every day"),
    };
    struct detail *d = ctx;
    struct sw_buf line = {0};

    title(d, _("Days on which it can change without a new event:"));
    sw_buf_printf(&line, "\n  %.*s: %s\n", SW_STR_ARG(source), _(words[turn]));
    /* A rule's `when` and `score` expressions often share a subexpression. Print the line about it
     * only if the output does not contain that line yet. */
    if (strstr(d->out->p, line.p) == NULL)
        sw_buf_cstr(d->out, line.p + 1);
    sw_buf_free(&line);
}

/* Returns the first day after today on which the parameter changes in any area, or SW_DAY_NEVER. */
static sw_day param_turns(const struct detail *d, uint32_t param)
{
    const struct sw_param *p = &d->rs->param[param];
    sw_day next = SW_DAY_NEVER;

    for (size_t i = 0; i < p->n; i++) {
        if (p->value[i].from > d->today && p->value[i].from < next)
            next = p->value[i].from;
    }
    for (size_t i = 0; i < d->rs->n_overrides; i++) {
        const struct sw_override *o = &d->rs->override[i];

        if (o->param != param)
            continue;
        if (o->from > d->today && o->from < next)
            next = o->from;
        if (o->until != SW_DAY_NEVER && o->until >= d->today && o->until + 1 < next)
            next = o->until + 1;
    }
    return next;
}

static void put_turns(struct detail *d)
{
    bool is_daily = false;

    d->has_title = false;
    for (size_t p = 0; p < RULE_PROGS; p++) {
        const struct sw_prog *prog = sw_rule_prog(d->rule, p);

        if (prog == NULL)
            continue;
        sw_prog_time_triggers(prog, on_turn, d);
        is_daily |= sw_prog_daily(prog);
    }
    for (uint32_t i = 0; i < d->rs->n_params; i++) {
        sw_day day = sw_rule_uses_param(d->rule, i) ? param_turns(d, i) : SW_DAY_NEVER;

        if (day == SW_DAY_NEVER)
            continue;
        title(d, _("Days on which it can change without a new event:"));
        sw_buf_printf(d->out, "  p.%.*s: ", SW_STR_ARG(d->rs->param[i].name));
        put_date(d, day);
        sw_buf_char(d->out, '\n');
    }
    if (is_daily)
        sw_buf_cstr(d->out, _("It is evaluated again every day.\n"));
}

void sw_rule_explain(const struct sw_ruleset *rs, size_t rule, sw_day today, struct sw_buf *out)
{
    struct sw_place at = sw_rule_at(&rs->rule[rule]);
    struct detail d = {.rs = rs, .rule = &rs->rule[rule], .today = today, .out = out};

    sw_buf_printf(out, "%.*s  %.*s:%u\n", SW_STR_ARG(d.rule->name), SW_STR_ARG(at.file), at.line);
    if (!sw_rule_describe(rs, rule, out))
        sw_buf_cstr(out, _("Text in backquotes has no Chinese description or label.\n"));
    put_texts(&d);
    put_reads(&d);
    put_streams(&d, sw_prog_streams, _("Event streams:"));
    put_streams(&d, sw_prog_absences, _("Missing events of these streams make it true:"));
    put_facts(&d);
    put_params(&d);
    put_rules(&d, true, _("Refers to with fired():"));
    put_rules(&d, false, _("Referred to by:"));
    put_turns(&d);
    put_code(&d);
}
