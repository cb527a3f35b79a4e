/* filters.c - checks the words by which commands and computed reports select things. The filters of
 * a resource are checked by api/listing.c. */
#include "api/output/local_time.h"
#include "base/text/i18n.h"
#include "core/model/schema/rights.h"
#include "core/rules/workflow/steps.h"
#include "ids.h"
#include <shouwang/model/registry.h>

enum { AREA_DIGITS = 12 };

bool sw_filter_choice(struct sw_call *c, const char *option, const struct sw_result_type *type,
                      struct sw_str *word)
{
    struct sw_filter_value value = {.text = *word};
    struct sw_err err;

    if (word->n == 0)
        return true;
    if (sw_choice_read(type, sw_call_rules(c), option, &value, &err) != SW_OK) {
        sw_call_error(c, &err);
        return false;
    }
    *word = value.text;
    return true;
}

/* Checks that `code` is a 12-digit area code or the beginning of one. */
static bool is_area_code(struct sw_call *c, struct sw_str code)
{
    bool good = code.n <= AREA_DIGITS && code.n != 1;

    for (size_t i = 0; i < code.n; i++)
        good = good && code.p[i] >= '0' && code.p[i] <= '9';
    if (!good)
        sw_call_fail(c, SW_STATUS_INVALID,
                     _("--area: \"%.*s\" is no area's name or code. Names work "
                       "only while the daemon runs"),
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
    sw_area_other_codes(sw_call_registry(c), code, put_if_permitted, &list);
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

bool sw_filter_area_matches(struct sw_str area, struct sw_str prefix, struct sw_str codes)
{
    char quoted[40];

    /* Codes contain no quotes, so a text search in the array is exact. */
    return sw_str_starts(area, prefix) ||
           (snprintf(quoted, sizeof(quoted), "\"%.*s\"", SW_STR_ARG(area)) < (int)sizeof(quoted) &&
            sw_str_has(codes, quoted));
}
