/* filters.c - checks the values by which lists are filtered, such as a state or level. A value that
 * can never match is an error that names the valid ones, because the user would mistake an empty
 * list for a true answer. */
#include "ids.h"
#include <shouwang/base/i18n.h>
#include <shouwang/model/registry.h>
#include <shouwang/model/rights.h>
#include <shouwang/report/local_time.h>
#include <shouwang/report/text_table.h>
#include <shouwang/rules/describe.h>
#include <shouwang/rules/steps.h>

enum { AREA_DIGITS = 12, WORDS_MAX = 80 };

/* Checks that *word is empty or one of the n names or labels, and replaces a label by its name.
 * Otherwise it records an error for `option` and returns false. */
static bool is_one_of(struct sw_call *c, const char *option, struct sw_str *word,
                      const struct sw_str *names, const struct sw_str *labels, size_t n)
{
    struct sw_buf choices = {0};

    /* Accept any word if the valid ones are unknown (n is 0), as when the rules do not compile. */
    if (word->n == 0 || n == 0)
        return true;
    for (size_t i = 0; i < n; i++) {
        if (!sw_str_eq(names[i], *word) && !sw_str_eq(labels[i], *word))
            continue;
        *word = names[i];
        return true;
    }
    sw_put_choices(&choices, *word, names, labels, n);
    sw_call_fail(c, SW_STATUS_INVALID, _("%s: there is no %.*s%s"), option, SW_STR_ARG(*word),
                 choices.p);
    sw_buf_free(&choices);
    return false;
}

static bool is_of_rules(struct sw_call *c, const char *option, struct sw_str *word,
                        size_t (*count)(const struct sw_ruleset *rs),
                        struct sw_str (*at)(const struct sw_ruleset *, size_t, struct sw_str *))
{
    const struct sw_ruleset *rs = word->n == 0 ? NULL : sw_call_rules(c);
    struct sw_str names[WORDS_MAX];
    struct sw_str labels[WORDS_MAX];
    size_t n = 0;

    while (rs != NULL && n < WORDS_MAX && n < count(rs)) {
        names[n] = at(rs, n, &labels[n]);
        n++;
    }
    return is_one_of(c, option, word, names, labels, n);
}

bool sw_filter_state(struct sw_call *c, struct sw_str *word)
{
    return is_of_rules(c, "--state", word, sw_ruleset_states, sw_ruleset_state);
}

/* Checks that `code` is a 12-digit area code or the beginning of one. */
static bool is_area_code(struct sw_call *c, struct sw_str code)
{
    bool good = code.n <= AREA_DIGITS && code.n != 1;

    for (size_t i = 0; i < code.n; i++)
        good = good && code.p[i] >= '0' && code.p[i] <= '9';
    if (!good)
        sw_call_fail(c, SW_STATUS_INVALID,
                     _("--area: \"%.*s\" is no area's code: 12 digits, or how it begins"),
                     SW_STR_ARG(code));
    return good;
}

const char *sw_filter_case_action(struct sw_call *c, const char *typed)
{
    struct sw_buf like = {0};
    const char *found = typed;
    size_t n = 0;

    /* Search the kinds of step up to STEP_PROPOSED, which are the actions that people can take. */
    for (enum sw_step s = 0; s <= STEP_PROPOSED; s++) {
        const struct sw_step_kind *k = &sw_step_kinds[s];

        if (strcmp(typed, k->word) == 0 || strcmp(typed, k->chinese) == 0 ||
            strcmp(typed, k->english) == 0) {
            sw_buf_free(&like);
            return k->word;
        }
        if (strstr(k->chinese, typed) == NULL)
            continue;
        sw_buf_printf(&like, "%s%s", n++ == 0 ? "" : "、", k->chinese);
        found = k->word;
    }
    if (n > 1)
        sw_call_fail(c, SW_STATUS_INVALID, _("%s may be any of %s"), typed, like.p);
    sw_buf_free(&like);
    return n > 1 ? NULL : found;
}

bool sw_filter_refusal(struct sw_call *c, struct sw_str *word)
{
    struct sw_str names[SW_REFUSALS - 1];
    struct sw_str labels[SW_COUNTOF(names)] = {{NULL, 0}};

    for (size_t i = 0; i < SW_COUNTOF(names); i++)
        names[i] = sw_str(sw_refusal_name((enum sw_refusal)(i + 1)));
    return is_one_of(c, "--for", word, names, labels, SW_COUNTOF(names));
}

uint32_t sw_filter_feed(struct sw_call *c, const struct sw_ruleset *rs, const char *name)
{
    const struct sw_schema *s = sw_ruleset_schema(rs);
    const struct sw_feed *f = sw_schema_feed(s, sw_str(name));
    struct sw_buf choices = {0};

    if (f != NULL)
        return (uint32_t)(f - s->feeds);
    for (size_t i = 0; i < s->n_feeds; i++)
        sw_buf_printf(&choices, " %.*s", SW_STR_ARG(s->feeds[i].name));
    sw_call_fail(c, SW_STATUS_INVALID, _("schema.yaml has no feed %s; there is:%.*s"), name,
                 SW_STR_ARG(sw_buf_view(&choices)));
    sw_buf_free(&choices);
    return SW_NONE;
}

/* Returns the first instant of a month such as "2026-11" or, if `after`, of the following month. */
static sw_time month_start(struct sw_call *c, const char *month, bool after)
{
    sw_day first = 0;
    sw_time at;

    if (sw_date_parse(sw_arena_printf(&c->arena, "%s-01", month), &first) && after) {
        struct sw_civil next = sw_civil_of(first + 31);

        first = sw_day_of(next.year, next.month, 1);
    }
    at = (sw_time)first * 86400 * SW_SECOND;
    return at - sw_local_utc_offset(at) * SW_SECOND;
}

void sw_filter_months(struct sw_call *c, const char *first, const char *last, sw_time *from,
                      sw_time *until)
{
    if (first != NULL)
        *from = month_start(c, first, false);
    if (last != NULL)
        *until = month_start(c, last, true);
}

struct code_list {
    struct sw_call *call;
    struct sw_jw w;
};

static void put_if_permitted(void *ctx, struct sw_str code)
{
    struct code_list *list = ctx;

    if (sw_call_may(list->call, list->call->op->permission, "area", code))
        sw_jw_str(&list->w, code);
}

/* Appends the engine's other codes for the prefix `code` as a JSON array. A former code may denote
 * a village that has moved to another township, so codes outside the caller's area are left out. */
static void put_permitted_codes(struct sw_call *c, struct sw_str code, struct sw_buf *out)
{
    struct code_list list = {.call = c, .w = {.out = out}};

    sw_jw_array(&list.w);
    sw_area_other_codes(sw_engine_registry(sw_call_engine(c)), code, put_if_permitted, &list);
    sw_jw_end(&list.w);
}

/* Appends a JSON array of the other area codes that a filter on the prefix `code` must also match,
 * because areas can change their code. If the daemon is down, it appends nothing and records a note
 * for the user. */
static void put_area_codes(struct sw_call *c, struct sw_str code, struct sw_buf *out)
{
    struct sw_json *result;
    struct sw_err err;

    if (code.n == 0)
        return;
    if (c->api != NULL || c->engine != NULL)
        put_permitted_codes(c, code, out);
    else if (sw_call_daemon(c, "register codes", SW_OBJECT(c, {"code", code}), &result, &err) ==
             SW_STATUS_OK)
        sw_jw_value(&(struct sw_jw){.out = out}, sw_json_get(result, "area_codes"));
    else
        sw_call_note(
            c, _("the daemon does not answer: what stands under other codes of %.*s is left out"),
            SW_STR_ARG(code));
}

bool sw_filter_area_arg(struct sw_call *c, struct sw_str *prefix, struct sw_str *codes)
{
    struct sw_buf list = {0};

    *prefix = sw_arg(c, "area");
    if (!is_area_code(c, *prefix))
        return false;
    /* Strip trailing zeros to get the prefix shared by all areas inside this one: a township's code
     * ends in three zeros, and a county's in six (GB/T 10114). */
    while ((prefix->n == 12 || prefix->n == 9) &&
           sw_str_is(sw_str_sub(*prefix, prefix->n - 3, 3), "000"))
        prefix->n -= 3;
    put_area_codes(c, *prefix, &list);
    *codes = sw_buf_move(&list, &c->arena);
    return true;
}
