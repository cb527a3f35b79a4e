/* explanation.c - prints the page of `shouwang explain`. Its summary has the rules that hold and
 * their records. The whole page adds the rules that nearly hold and the missing facts. Chinese uses
 * the labels of the rule files, and English their names and expressions. */
#include "office/cases/explanation.h"
#include "api/output/result_table.h"
#include "base/text/i18n.h"
#include "base/text/number.h"
#include "core/result/income.h"
#include <shouwang/base/date.h>
#include <shouwang/base/json.h>

enum { RULES_MAX = 512, SUMMARY_EVENTS = 6 };

/* The explanation shows a rule that is false in full detail if it is nearly true, meaning that its
 * closeness (from 0 to 1) is at least NEARLY. */
#define NEARLY 0.7

enum section { HOLDS, UNKNOWN, NEAR, REST, SECTIONS };

struct explanation_page {
    const struct sw_json *root;
    const struct sw_json *rule[RULES_MAX];
    double near[RULES_MAX];
    size_t n;
    bool in_full; /* print every rule in full, without section titles */
};

/* ---- reading the JSON --------------------------------------------------------------------- */

/* Returns a member of an object's member, such as the "label" of its "level". */
static struct sw_str inner(const struct sw_json *object, const char *key, const char *member)
{
    return sw_json_word(sw_json_get(object, key), member);
}

/* Returns the label of a rule, level, parameter or the like in Chinese, and otherwise its name. */
static struct sw_str called(const struct sw_json *thing)
{
    const struct sw_str label = sw_json_word(thing, "label");

    return sw_speaks_chinese() && label.n > 0 ? label : sw_json_word(thing, "name");
}

/* Checks whether an enumeration has the value with this name. */
static bool is(const struct sw_json *object, const char *key, const char *word)
{
    return sw_str_is(inner(object, key, "name"), word);
}

static double number_of(const struct sw_json *object, const char *key)
{
    double d;

    return sw_double_parse(sw_json_word(object, key), &d) ? d : 0;
}

/* ---- conditions --------------------------------------------------------------------------- */

static const char *mark_of(struct sw_str holds)
{
    return sw_str_is(holds, "true")      ? "✓"
           : sw_str_is(holds, "false")   ? "✗"
           : sw_str_is(holds, "unknown") ? "?"
                                         : "!";
}

/* Returns the unit to print after a number. Units are Chinese, and 比例 ("ratio") is none. */
static struct sw_str unit_of(const struct sw_json *v)
{
    const struct sw_str unit = sw_json_word(v, "unit");

    return sw_speaks_chinese() && !sw_str_is(unit, "比例") ? unit : SW_STR("");
}

/* Appends a value with its unit, or the word for "unknown" or "error". */
static void put_value(const struct sw_json *v, struct sw_str unit, struct sw_buf *out)
{
    const bool has_name = !sw_speaks_chinese() && sw_json_get(v, "value") != NULL;
    const struct sw_str text = sw_json_word(v, has_name ? "value" : "text");

    if (text.n > 0)
        sw_buf_printf(out, "%.*s%.*s", SW_STR_ARG(text), SW_STR_ARG(unit));
    else
        sw_buf_cstr(out, sw_json_word(v, "error").n > 0 ? _("error") : _("unknown"));
}

static void value_cell(struct sw_text_table *t, const struct sw_json *v, struct sw_str unit)
{
    struct sw_buf text = {0};

    put_value(v, unit, &text);
    sw_text_table_add(t, sw_buf_view(&text));
    sw_buf_free(&text);
}

/* Adds a table cell that shows by how much a comparison in a rule is over or short of its
 * threshold. The cell is empty if there is no difference. */
static void gap_cell(struct sw_text_table *t, const struct sw_json *expr)
{
    struct sw_str gap = sw_json_word(expr, "gap");
    struct sw_buf with_unit = {0};
    struct sw_buf text = {0};
    bool over = gap.n > 0 && gap.p[0] == '-';

    if (gap.n > 0 && number_of(expr, "gap") != 0) {
        sw_buf_printf(&with_unit, "%.*s%.*s", SW_STR_ARG(sw_str_sub(gap, over, gap.n - over)),
                      SW_STR_ARG(unit_of(expr)));
        sw_buf_printf(&text, over ? _("%s over") : _("%s short"), with_unit.p);
    }
    sw_text_table_add(t, sw_buf_view(&text));
    sw_buf_free(&with_unit);
    sw_buf_free(&text);
}

static const char *group_words(struct sw_str kind)
{
    static const struct {
        const char *kind, *words;
    } of[] = {{"all", N_("all of these:")},
              {"any", N_("one of these at least:")},
              {"not", N_("not this:")},
              {"choice", N_("if the first, then the second, else the third:")}};

    for (size_t i = 0; i < SW_COUNTOF(of); i++) {
        if (sw_str_is(kind, of[i].kind))
            return _(of[i].words);
    }
    return NULL;
}

static void add_subexpression(struct sw_text_table *t, const struct sw_json *expr, int64_t depth)
{
    const char *group = group_words(inner(expr, "kind", "name"));
    struct sw_str words = group != NULL
                              ? sw_str(group)
                              : sw_json_word(expr, sw_speaks_chinese() ? "label" : "source");
    struct sw_buf cell = {0};

    sw_buf_printf(&cell, "    %s", mark_of(inner(expr, "truth", "name")));
    sw_text_table_add(t, sw_buf_view(&cell));
    if (is(expr, "kind", "relation")) {
        struct sw_str unit = unit_of(expr);

        /* For a test of membership in a list, the operator and the right side stay empty, because
         * the last column names the list. */
        bool is_list = sw_str_is(sw_json_word(expr, "sign"), "in");

        value_cell(t, sw_json_get(expr, "left_side"), unit);
        sw_text_table_add(t, is_list ? SW_STR("") : sw_json_word(expr, "sign"));
        if (is_list)
            sw_text_table_add(t, SW_STR(""));
        else
            value_cell(t, sw_json_get(expr, "right_side"), unit);
        gap_cell(t, expr);
    } else {
        for (int i = 0; i < 4; i++)
            sw_text_table_add(t, SW_STR(""));
    }
    sw_buf_clear(&cell);
    sw_buf_printf(&cell, "%*s%.*s", (int)depth * 2, "", SW_STR_ARG(words));
    sw_text_table_add(t, sw_buf_view(&cell));
    sw_buf_free(&cell);
}

/* Prints the condition that is stored under `key` in a rule's JSON explanation, as a table with one
 * row per subexpression. If the whole condition is an AND, only its operands get rows. */
static void print_condition(const struct sw_json *rule, const char *key, const char *title,
                            FILE *out)
{
    static const struct sw_heading columns[] = {
        {" ", SW_ALIGN_LEFT},        {N_("VALUE"), SW_ALIGN_RIGHT},
        {" ", SW_ALIGN_LEFT},        {N_("LINE"), SW_ALIGN_RIGHT},
        {N_("GAP"), SW_ALIGN_RIGHT}, {N_("CONDITION"), SW_ALIGN_LEFT},
    };
    const struct sw_json *expr = sw_json_first(rule, key);
    struct sw_text_table *t;
    int64_t less = 0;

    if (expr == NULL)
        return;
    if (title != NULL)
        fprintf(out, "  %s\n", title);
    if (is(expr, "kind", "all")) {
        expr = expr->next;
        less = 1;
    }
    t = sw_text_table_new(columns, SW_COUNTOF(columns));
    for (; expr != NULL; expr = expr->next) {
        int64_t depth = 0;

        sw_str_int(sw_json_word(expr, "depth"), &depth);
        add_subexpression(t, expr, depth - less);
    }
    sw_text_table_print(t, out);
}

/* ---- one rule ----------------------------------------------------------------------------- */

static void print_list(const struct sw_json *rule, const char *key, const char *title, FILE *out)
{
    const struct sw_json *v = sw_json_first(rule, key);

    if (v == NULL)
        return;
    fprintf(out, "  %s", title);
    for (const char *between = " "; v != NULL; v = v->next, between = _(", "))
        fprintf(out, "%s%.*s", between, SW_STR_ARG(v->text));
    fputc('\n', out);
}

/* Prints each parameter that the rule read. */
static void print_params(const struct sw_json *rule, FILE *out)
{
    for (const struct sw_json *v = sw_json_first(rule, "used_params"); v != NULL; v = v->next) {
        struct sw_str changes = sw_json_word(v, "changes_on");
        struct sw_buf value = {0};

        put_value(v, unit_of(v), &value);
        fprintf(out, _("  number  %.*s %s"), SW_STR_ARG(called(v)), value.p);
        if (changes.n > 0)
            fprintf(out, _(", another one from %.*s"), SW_STR_ARG(changes));
        fputc('\n', out);
        sw_buf_free(&value);
    }
}

static void print_facts(const struct sw_json *rule, FILE *out)
{
    const struct sw_json *v = sw_json_first(rule, "used_facts");

    if (v == NULL)
        return;
    fprintf(out, _("  facts   "));
    for (const char *between = ""; v != NULL; v = v->next, between = _(", ")) {
        struct sw_buf value = {0};

        put_value(v, unit_of(v), &value);
        fprintf(out, "%s%.*s %s", between, SW_STR_ARG(called(v)), value.p);
        sw_buf_free(&value);
    }
    fputc('\n', out);
}

static void print_hit(const struct sw_json *rule, FILE *out)
{
    const struct sw_json *hit = sw_json_get(rule, "hit");
    struct sw_str since = sw_json_word(hit, "since");
    struct sw_str until = sw_json_word(hit, "until");

    if (is(hit, "state", "on") && is(rule, "truth", "false") && !sw_json_is_true(rule, "is_task"))
        fprintf(out, _("  warning since %.*s, which lasts until the rule's `clear` holds"),
                SW_STR_ARG(since));
    else if (is(hit, "state", "on"))
        fprintf(out,
                sw_json_is_true(rule, "is_task") ? _("  the task is open since %.*s")
                                                 : _("  warning since %.*s"),
                SW_STR_ARG(since));
    else if (is(hit, "state", "waiting"))
        fprintf(out, _("  holds since %.*s, a warning if it still does on %.*s"), SW_STR_ARG(since),
                SW_STR_ARG(until));
    else if (is(hit, "state", "held"))
        fprintf(out, _("  holds since %.*s, but no warning while nothing is heard of %.*s"),
                SW_STR_ARG(since), SW_STR_ARG(sw_json_word(hit, "feed")));
    else if (is(hit, "state", "denied"))
        fprintf(out, _("  holds since %.*s, but an answer has settled it"), SW_STR_ARG(since));
    else if (is(hit, "state", "kept"))
        fprintf(out, _("  warning since %.*s, which is kept until %.*s"), SW_STR_ARG(since),
                SW_STR_ARG(until));
    else
        return;
    if (sw_json_word(hit, "score").n > 0)
        fprintf(out, _(", %.*s points"), SW_STR_ARG(sw_json_word(hit, "score")));
    fputc('\n', out);
}

/* Checks whether a rule counts although its condition is not true now, as `clear` and `keep` allow.
 */
static bool still_counts(const struct sw_json *rule)
{
    const struct sw_json *hit = sw_json_get(rule, "hit");

    return !is(rule, "truth", "true") && (is(hit, "state", "on") || is(hit, "state", "kept"));
}

static const char *verdict_word(const struct sw_json *rule)
{
    static const struct {
        const char *truth, *word;
    } of[] = {{"true", N_("holds")},
              {"false", N_("does not hold")},
              {"unknown", N_("cannot be determined")},
              {"error", N_("went wrong")}};

    if (!sw_json_is_true(rule, "is_in_force"))
        return _("not in force");
    if (still_counts(rule))
        return _("still counts");
    for (size_t i = 0; i < SW_COUNTOF(of); i++) {
        if (is(rule, "truth", of[i].truth))
            return _(of[i].word);
    }
    return "";
}

/* Prints a rule's name, verdict and points on one line. */
static void print_verdict(const struct sw_json *rule, FILE *out)
{
    const bool is_lasting = still_counts(rule); /* print_hit() then has the points that count */

    fprintf(out, "%s %.*s  %s", mark_of(is_lasting ? SW_STR("true") : inner(rule, "truth", "name")),
            SW_STR_ARG(called(sw_json_get(rule, "rule"))), verdict_word(rule));
    if (sw_json_get(rule, "category") != NULL)
        fprintf(out, _(", %.*s"), SW_STR_ARG(called(sw_json_get(rule, "category"))));
    if (sw_json_get(rule, "level") != NULL)
        fprintf(out, _(", %.*s"), SW_STR_ARG(called(sw_json_get(rule, "level"))));
    if (number_of(rule, "score") != 0 && !is_lasting)
        fprintf(out, is(rule, "truth", "true") ? _(", %.*s points") : _(", would be %.*s points"),
                SW_STR_ARG(sw_json_word(rule, "score")));
    if (sw_json_is_true(rule, "is_task"))
        fputs(_(", a task"), out);
    if (sw_speaks_chinese())
        fprintf(out, "  (%.*s)", SW_STR_ARG(inner(rule, "rule", "name")));
    fputc('\n', out);
}

static void print_rule(const struct sw_json *rule, FILE *out)
{
    fputc('\n', out);
    print_verdict(rule, out);
    if (is(rule, "truth", "true"))
        fprintf(out, "  %.*s\n", SW_STR_ARG(sw_json_word(rule, "text")));
    if (sw_json_word(rule, "error").n > 0)
        fprintf(out, "  %.*s\n", SW_STR_ARG(sw_json_word(rule, "error")));
    print_list(rule, "missing_facts", _("missing"), out);
    print_condition(rule, "terms", NULL, out);
    print_condition(rule, "clear_terms", _("and is over when"), out);
    print_params(rule, out);
    print_facts(rule, out);
    print_hit(rule, out);
}

/* ---- the household ------------------------------------------------------------------------ */

static void print_level(const struct explanation_page *p, FILE *out)
{
    const struct sw_json *h = p->root;

    fprintf(out, _("level %.*s, %.*s points"), SW_STR_ARG(called(sw_json_get(h, "level"))),
            SW_STR_ARG(sw_json_word(h, "score")));
    fputc('\n', out);
    for (const struct sw_json *c = sw_json_first(h, "category_scores"); c != NULL; c = c->next)
        fprintf(out, "  %.*s %.*s\n", SW_STR_ARG(called(sw_json_get(c, "category"))),
                SW_STR_ARG(sw_json_word(c, "score")));
}

static void print_related_cases(const struct sw_json *root, FILE *out)
{
    for (const struct sw_json *c = sw_json_first(root, "related_cases"); c != NULL; c = c->next) {
        fprintf(out, _("%.*s has case %.*s: %.*s, %.*s"), SW_STR_ARG(inner(c, "area", "full_name")),
                SW_STR_ARG(sw_json_word(c, "case")), SW_STR_ARG(called(sw_json_get(c, "level"))),
                SW_STR_ARG(called(sw_json_get(c, "state"))));
        for (const struct sw_json *r = sw_json_first(c, "cause_rules"); r != NULL; r = r->next)
            fprintf(out, _(", %.*s"), SW_STR_ARG(called(r)));
        fputc('\n', out);
    }
}

static void print_visits(const struct sw_json *visits, FILE *out)
{
    if (sw_json_get(visits, "purpose_text") != NULL)
        fprintf(out, _("to be visited this week, as number %.*s: %.*s\n"),
                SW_STR_ARG(sw_json_word(visits, "visit_number")),
                SW_STR_ARG(sw_json_word(visits, "purpose_text")));
    if (sw_json_get(visits, "last_visit_on") != NULL)
        fprintf(out, _("last visited on %.*s\n"),
                SW_STR_ARG(sw_json_word(visits, "last_visit_on")));
}

static void print_head(const struct explanation_page *p, FILE *out)
{
    const struct sw_json *h = p->root;
    struct sw_str id =
        is(h, "kind", "household") ? inner(h, "household", "id") : inner(h, "area", "code");
    struct sw_str day = sw_json_word(p->root, "day");
    struct sw_buf income = {0};
    struct sw_str owner = inner(h, "owner", "name");
    struct sw_str cadre = inner(h, "cadre", "name");

    fprintf(out, _("%.*s %.*s (%.*s), as of %.*s\n"), SW_STR_ARG(inner(h, "area", "full_name")),
            SW_STR_ARG(inner(h, "household", "name")), SW_STR_ARG(id), SW_STR_ARG(day));
    if (!sw_str_eq(day, sw_json_word(p->root, "today")))
        fprintf(out,
                _("from today's knowledge, by conditions alone: what waits, is kept or held is "
                  "known of today (%.*s) only\n"),
                SW_STR_ARG(sw_json_word(p->root, "today")));
    print_level(p, out);
    sw_result_cell(&sw_income_type, sw_json_get(h, "income"), &income);
    if (income.n > 0)
        fprintf(out, "%s\n", income.p);
    sw_buf_free(&income);
    if (sw_json_get(h, "case") != NULL)
        fprintf(out, _("case %.*s %.*s, owner %.*s\n"), SW_STR_ARG(sw_json_word(h, "case")),
                SW_STR_ARG(called(sw_json_get(h, "state"))),
                SW_STR_ARG(owner.n > 0 ? owner : sw_str(_("nobody"))));
    else if (cadre.n > 0)
        fprintf(out, _("no open case; %.*s looks after it\n"), SW_STR_ARG(cadre));
    else
        fprintf(out, _("no open case of its own\n"));
    print_related_cases(h, out);
    print_visits(sw_json_get(h, "visits"), out);
}

/* ---- sections ----------------------------------------------------------------------------- */

static bool has_hit(const struct sw_json *rule)
{
    struct sw_str state = inner(sw_json_get(rule, "hit"), "state", "name");

    return state.n > 0 && !sw_str_is(state, "off");
}

static enum section section_of(const struct explanation_page *p, size_t i)
{
    const struct sw_json *r = p->rule[i];

    if (has_hit(r) || (sw_json_is_true(r, "is_in_force") && is(r, "truth", "true")))
        return HOLDS;
    if (!sw_json_is_true(r, "is_in_force"))
        return REST;
    if (is(r, "truth", "unknown") || is(r, "truth", "error"))
        return UNKNOWN;
    return p->near[i] >= NEARLY ? NEAR : REST;
}

/* Sorts the rules by closeness, the closest first. Equally close rules stay in file order. */
static void sort_rules(struct explanation_page *p)
{
    for (const struct sw_json *r = sw_json_first(p->root, "explained_rules");
         r != NULL && p->n < RULES_MAX; r = r->next) {
        double near = number_of(r, "nearness");
        size_t i = p->n++;

        for (; i > 0 && p->near[i - 1] < near; i--) {
            p->rule[i] = p->rule[i - 1];
            p->near[i] = p->near[i - 1];
        }
        p->rule[i] = r;
        p->near[i] = near;
    }
}

static size_t count_section(const struct explanation_page *p, enum section s)
{
    size_t n = 0;

    for (size_t i = 0; i < p->n; i++)
        n += section_of(p, i) == s;
    return n;
}

/* Adds a table cell that shows by how much the rule's first false comparison misses its
 * threshold. */
static void first_gap(struct sw_text_table *t, const struct sw_json *rule)
{
    static const struct sw_json none = {.kind = SW_JOBJECT};
    const struct sw_json *expr = sw_json_first(rule, "terms");

    while (expr != NULL && (!is(expr, "truth", "false") || sw_json_word(expr, "gap").n == 0))
        expr = expr->next;
    gap_cell(t, expr == NULL ? &none : expr);
}

static void print_rest(const struct explanation_page *p, FILE *out)
{
    static const struct sw_heading columns[] = {
        {N_("RULE"), SW_ALIGN_LEFT}, {N_("VERDICT"), SW_ALIGN_LEFT}, {N_("GAP"), SW_ALIGN_RIGHT}};
    struct sw_text_table *t = sw_text_table_new(columns, SW_COUNTOF(columns));

    for (size_t i = 0; i < p->n; i++) {
        const struct sw_json *r = p->rule[i];

        if (section_of(p, i) != REST)
            continue;
        sw_text_table_add(t, called(sw_json_get(r, "rule")));
        sw_text_table_add(t, sw_str(verdict_word(r)));
        first_gap(t, r);
    }
    sw_text_table_print(t, out);
}

static void print_sections(const struct explanation_page *p, FILE *out)
{
    static const char *const titles[SECTIONS] = {N_("holds"), N_("cannot be determined"),
                                                 N_("nearly holds"), N_("the rest")};

    for (enum section s = HOLDS; s < SECTIONS; s++) {
        size_t n = count_section(p, s);

        if (n == 0)
            continue;
        if (!p->in_full)
            fprintf(out, "\n== %s (%zu)\n", _(titles[s]), n);
        if (s == REST && !p->in_full) {
            print_rest(p, out);
            continue;
        }
        for (size_t i = 0; i < p->n; i++) {
            if (section_of(p, i) == s)
                print_rule(p->rule[i], out);
        }
    }
}

/* Prints a household's claims, and their conditions too if only one rule was asked for. */
static void print_claims(const struct explanation_page *p, FILE *out)
{
    const struct sw_json *c = sw_json_first(p->root, "explained_claims");

    if (c != NULL)
        fprintf(out, "\n== %s\n", _("benefits and guarantees; the responsible office decides"));
    for (; c != NULL; c = c->next) {
        const struct sw_str person = sw_json_word(c, "person_name");

        fprintf(out, "\n%.*s%s%.*s  %.*s  (%.*s)\n", SW_STR_ARG(inner(c, "rule", "label")),
                person.n > 0 ? " " : "", SW_STR_ARG(person),
                SW_STR_ARG(sw_json_is_true(c, "is_in_force") ? called(sw_json_get(c, "status"))
                                                             : sw_str(verdict_word(c))),
                SW_STR_ARG(inner(c, "rule", "name")));
        if (!is(c, "status", "none"))
            fprintf(out, "  %.*s\n",
                    SW_STR_ARG(sw_json_word(c, is(c, "truth", "error") ? "error" : "text")));
        print_list(c, "missing_labels", _("missing"), out);
        if (p->n > 0)
            continue;
        print_condition(c, "terms", NULL, out);
        print_condition(c, "receives_terms", _("without a whole list, it counts as received when"),
                        out);
        print_condition(c, "without_list_terms",
                        _("without a whole list, it is suggested only when"), out);
        print_params(c, out);
        print_facts(c, out);
    }
}

/* Prints the newest events of the types that the rules read. A summary has only a few, of the types
 * that its rules read. */
static void print_events(const struct sw_json *root, FILE *out)
{
    static const struct sw_heading columns[] = {
        {N_("DATE"), SW_ALIGN_LEFT}, {N_("EVENT"), SW_ALIGN_LEFT}, {N_("WHAT"), SW_ALIGN_LEFT}};
    const bool is_summary = sw_json_is_true(root, "is_summary");
    struct sw_text_table *t = sw_text_table_new(columns, SW_COUNTOF(columns));
    size_t n_streams = 0, most;

    for (const struct sw_json *s = sw_json_first(root, "used_streams"); s != NULL; s = s->next)
        n_streams += !is_summary || sw_json_is_true(s, "is_of_hit");
    most = is_summary && n_streams > 0 ? (SUMMARY_EVENTS + n_streams - 1) / n_streams : SIZE_MAX;
    for (const struct sw_json *s = sw_json_first(root, "used_streams"); s != NULL; s = s->next) {
        const struct sw_json *e = sw_json_first(s, "newest_events");

        if (is_summary && !sw_json_is_true(s, "is_of_hit"))
            continue;
        for (size_t i = 0; e != NULL && i < most; e = e->next, i++) {
            sw_text_table_add(t, sw_json_word(e, "day"));
            sw_text_table_add(t, called(s));
            sw_text_table_add(t, sw_json_word(e, sw_speaks_chinese() ? "text" : "source"));
        }
    }
    if (n_streams > 0)
        fprintf(out, "\n== %s\n", _("newest events"));
    sw_text_table_print(t, n_streams > 0 ? out : NULL);
}

/* ---- the summary -------------------------------------------------------------------------- */

/* Prints the parts of a rule's condition that are true, each comparison with its values. */
static void print_true_terms(const struct sw_json *rule, FILE *out)
{
    const struct sw_json *expr = sw_json_first(rule, "terms");
    const char *depth = is(expr, "kind", "all") || is(expr, "kind", "any") ? "1" : "0";

    for (; expr != NULL; expr = expr->next) {
        struct sw_buf values = {0};

        if (!sw_str_is(sw_json_word(expr, "depth"), depth) || !is(expr, "truth", "true"))
            continue;
        if (sw_json_word(expr, "gap").n > 0)
            sw_buf_printf(&values, "  (%.*s %.*s %.*s)",
                          SW_STR_ARG(inner(expr, "left_side", "quantity")),
                          SW_STR_ARG(sw_json_word(expr, "sign")),
                          SW_STR_ARG(inner(expr, "right_side", "quantity")));
        fprintf(out, "    %.*s%.*s\n", SW_STR_ARG(sw_json_word(expr, "source")),
                SW_STR_ARG(sw_buf_view(&values)));
        sw_buf_free(&values);
    }
}

/* Prints each rule that holds, with its message in Chinese or its condition in English. */
static void print_summary(const struct explanation_page *p, FILE *out)
{
    for (size_t i = 0, printed = 0; i < p->n; i++) {
        const struct sw_json *rule = p->rule[i];

        if (section_of(p, i) != HOLDS || sw_json_is_true(rule, "is_task"))
            continue;
        if (printed++ == 0)
            fputc('\n', out);
        print_verdict(rule, out);
        if (!is(rule, "truth", "true") || !is(sw_json_get(rule, "hit"), "state", "on"))
            print_hit(rule, out);
        else if (sw_speaks_chinese())
            fprintf(out, "    %.*s\n", SW_STR_ARG(sw_json_word(rule, "text")));
        else
            print_true_terms(rule, out);
    }
}

void sw_explanation_print_state(const struct sw_json *root, FILE *out)
{
    struct explanation_page p = {.root = root};

    sort_rules(&p);
    print_head(&p, out);
    print_summary(&p, out);
}

void sw_explanation_print(const struct sw_json *root, FILE *out)
{
    struct explanation_page p = {.root = root};

    sort_rules(&p);
    p.in_full = p.n == 1;
    print_head(&p, out);
    if (sw_json_is_true(root, "is_summary")) {
        print_summary(&p, out);
        print_events(root, out);
        fprintf(out, "\n%s\n",
                _("--all shows the other rules, tasks, missing facts and benefits."));
        return;
    }
    print_sections(&p, out);
    print_claims(&p, out);
    print_events(root, out);
}
