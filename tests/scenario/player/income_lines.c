/* income_lines.c - the scenario lines that check the income list and the week's work from it. */
#include "../../lib/listing.h"
#include "../../lib/tap.h"
#include "office/register/register_internal.h"
#include "play.h"

/* Compares a result with the words of a line from the fourth on, and frees it. */
static bool is_listed(struct sw_buf *got, const struct sw_str *word, size_t n)
{
    struct sw_buf want = {0};
    bool is_same;

    for (size_t i = 3; i < n && !sw_str_is(word[i], "none"); i++)
        sw_buf_printf(&want, " %.*s", SW_STR_ARG(word[i]));
    is_same = sw_str_eq(sw_buf_view(got), sw_buf_view(&want));
    if (!is_same)
        note("got%.*s", SW_STR_ARG(sw_buf_view(got)));
    sw_buf_free(&want);
    sw_buf_free(got);
    return is_same;
}

static void add_row(struct sw_buf *got, const struct sw_json *row)
{
    sw_buf_printf(got, " %.*s", SW_STR_ARG(household_in(row)));
    if (sw_json_get(row, "net_income") != NULL)
        sw_buf_printf(got, "=%lld", (long long)sw_json_int(row, "net_income"));
    if (sw_json_get(row, "net_own_income") != NULL)
        sw_buf_printf(got, "/%lld%s", (long long)sw_json_int(row, "net_own_income"),
                      sw_json_get(row, "remark") != NULL ? "?" : "");
    sw_buf_cstr(got, sw_json_is_true(row, "is_below_line") ? "!" : "");
}

bool expect_incomes(struct play *p, struct sw_str *word, size_t n)
{
    const struct sw_engine *e = sw_service_engine(p->service);
    struct sw_buf got = {0};
    struct sw_arena arena = {0};
    const char *args;

    if (n < 4 || sw_registry_area(&e->registry, word[2]) == SW_NONE)
        bail(p, "expect incomes AREA HOUSEHOLD=NET…");
    args = sw_arena_printf(&arena, "{\"area\":\"%.*s\"}", SW_STR_ARG(word[2])).p;
    for (const struct sw_json *row = read_listing(&sw_income_resource, e, args, &arena)->first;
         row != NULL; row = row->next)
        add_row(&got, row);
    sw_arena_free(&arena);
    return is_listed(&got, word, n);
}

bool expect_week(struct play *p, struct sw_str *word, size_t n)
{
    const struct sw_engine *e = sw_service_engine(p->service);
    struct sw_arena arena = {0};
    struct sw_buf text = {0};
    struct sw_buf got = {0};
    struct sw_jw w = {.out = &text};
    struct sw_viewer cadre;
    struct sw_result out;
    struct sw_json *week;
    struct sw_err err;

    if (n < 4 || !sw_viewer_find(e, word[2], e->now, &arena, &cadre))
        bail(p, "expect week CADRE HOUSEHOLD=PURPOSE…");
    sw_jw_object(&w);
    out = sw_result_open(e, &cadre, &w);
    sw_income_week_put(&out);
    sw_result_close(&out);
    sw_jw_end(&w);
    if (sw_json_parse(&arena, sw_buf_view(&text), &week, &err) != SW_OK)
        bail(p, err.text);
    for (const struct sw_json *h = sw_json_first(week, "low_incomes"); h != NULL; h = h->next)
        sw_buf_printf(&got, " %.*s=%.*s", SW_STR_ARG(household_in(h)),
                      SW_STR_ARG(sw_json_text(sw_json_get(h, "purpose"), "name")));
    sw_buf_free(&text);
    sw_arena_free(&arena);
    return is_listed(&got, word, n);
}
