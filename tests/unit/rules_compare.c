/* Tests the comparison of two rulesets that is shown for approval. It must list every change that
 * affects behaviour, and nothing else. */
#include "../lib/tap.h"
#include "core/rules/describe/describe.h"
#include "ruleset_help.h"
#include <shouwang/base/mem.h>
#include <stdlib.h>

enum { FILES_MAX = 64 };

/* Builds the ruleset of bundle `b` with one file's text replaced. */
static struct sw_ruleset *build_with(const struct sw_bundle *b, struct sw_str file,
                                     struct sw_str text)
{
    struct rule_file files[FILES_MAX];
    struct sw_diag diag = {0};
    struct sw_ruleset *rs;

    SW_ASSERT(b->n <= FILES_MAX);
    for (size_t i = 0; i < b->n; i++)
        files[i] = (struct rule_file){b->file[i].name.p,
                                      sw_str_eq(b->file[i].name, file) ? text : b->file[i].text};
    rs = build_rules(files, b->n, &diag);
    sw_diag_free(&diag);
    return rs;
}

/* ---- each word of each file --------------------------------------------------------------- */

struct walk {
    const struct sw_ruleset *rs;
    const struct sw_bundle_file *file;
    long n, every, changed, missed;
};

static size_t offset_of(struct sw_str text, struct sw_place at)
{
    size_t i = 0;

    for (uint32_t line = 1; line < at.line; i++)
        line += text.p[i] == '\n';
    for (uint32_t column = 1; column < at.column; column++) {
        do
            i++;
        while ((text.p[i] & 0xc0) == 0x80);
    }
    return i;
}

/* Changes one scalar by altering a digit or adding a character, and checks the comparison. */
static void change_word(struct walk *w, const struct sw_yaml *y)
{
    struct sw_str text = w->file->text;
    size_t at = offset_of(text, y->at) + !y->plain;
    bool is_digit = text.p[at] >= '0' && text.p[at] <= '9';
    struct sw_buf other = {0};
    struct sw_ruleset *now;
    struct sw_buf page = {0};

    sw_buf_put(&other, text.p, at);
    if (is_digit)
        sw_buf_char(&other, text.p[at] == '9' ? '8' : (char)(text.p[at] + 1));
    else
        sw_buf_cstr(&other, "新");
    sw_buf_str(&other, sw_str_sub(text, at + is_digit, text.n));
    now = build_with(sw_ruleset_bundle(w->rs), w->file->name, sw_buf_view(&other));
    if (now != NULL) {
        w->changed++;
        if (!sw_ruleset_compare(w->rs, now, &page) || page.n == 0) {
            w->missed++;
            note("not reported: %.*s:%u: %.*s", SW_STR_ARG(w->file->name), y->at.line,
                 SW_STR_ARG(y->text));
        }
    }
    sw_ruleset_free(now);
    sw_buf_free(&other);
    sw_buf_free(&page);
}

static void walk(struct walk *w, const struct sw_yaml *y)
{
    /* keys that do not affect behaviour */
    static const char *const idle[] = {"tests", "test_params", "params"};

    for (size_t i = 0; i < SW_COUNTOF(idle); i++) {
        if (sw_str_is(y->key, idle[i]))
            return;
    }
    for (const struct sw_yaml *k = y->first; k != NULL; k = k->next)
        walk(w, k);
    if (y->kind == SW_YSCALAR && w->n++ % w->every == 0)
        change_word(w, y);
}

/* Changes a sample of the scalars. EVERY=1 changes all of them, which takes a minute. */
static void test_words(const struct sw_ruleset *rs)
{
    const struct sw_bundle *b = sw_ruleset_bundle(rs);
    const char *every = getenv("EVERY");
    struct walk w = {.rs = rs, .every = every == NULL ? 17 : atol(every)};

    for (size_t i = 0; i < b->n; i++) {
        w.file = &b->file[i];
        if (b->file[i].root != NULL)
            walk(&w, b->file[i].root);
    }
    note("%ld of %ld words changed, %ld of them compile", w.n / w.every, w.n, w.changed);
    ok(w.changed > 20);
    is_int_named(w.missed, 0, "each is reported");
}

/* ---- changes that must not be reported ---------------------------------------------------- */

static void test_remarks(const struct sw_ruleset *rs)
{
    const struct sw_bundle *b = sw_ruleset_bundle(rs);
    size_t reported = 0;

    for (size_t i = 0; i < b->n; i++) {
        struct sw_buf text = {0};
        struct sw_buf page = {0};
        struct sw_ruleset *now;

        sw_buf_printf(&text, "# 只多一行说明\n\n%.*s\n\n", SW_STR_ARG(b->file[i].text));
        now = build_with(b, b->file[i].name, sw_buf_view(&text));
        SW_ASSERT(now != NULL);
        reported += sw_ruleset_compare(rs, now, &page) || page.n > 0;
        sw_ruleset_free(now);
        sw_buf_free(&text);
        sw_buf_free(&page);
    }
    is_int_named(reported, 0, "remarks and empty lines are no change");
}

/* ---- wording ------------------------------------------------------------------------------ */

static struct sw_ruleset *small(const char *params, const char *rules)
{
    struct sw_diag diag = {0};
    struct sw_ruleset *rs = build_rules((struct rule_file[]){{"numbers.yaml", sw_str(params)},
                                                             {"rules.yaml", sw_str(rules)},
                                                             {"schema.yaml", sw_str(small_schema)}},
                                        3, &diag);

    sw_diag_print(&diag, stdout);
    sw_diag_free(&diag);
    SW_ASSERT(rs != NULL);
    return rs;
}

#define REST                                                                                       \
    "  days: {label: 天, unit: 天, value: 30, min: 1, max: 365}\n"                               \
    "  share: {label: 比, unit: 比例, value: 0.5, min: 0, max: 1}\n"

static void test_page(void)
{
    struct sw_ruleset *old =
        small("params:\n  line: {label: 线, unit: 元, value: 5000, min: 1, max: 100000, source: "
              "甲}\n" REST,
              small_rules);
    struct sw_ruleset *now =
        small("params:\n  line: {label: 线, unit: 元, min: 1, max: 90000, source: 甲, "
              "values: [{value: 3000}, {from: 2027-01-01, value: 4000, source: "
              "乙}]}\n" REST,
              small_rules);
    struct sw_buf page = {0};

    ok(sw_ruleset_compare(old, now, &page));
    is_str(sw_buf_view(&page), "数字\n"
                               "  线（line）：5000元 → 3000元；依据没有改：甲\n"
                               "  线（line）：2027-01-01起 （没有） → 4000元；依据：乙\n"
                               "  线（line）；允许的范围：1元至100000元 → 1元至90000元\n");
    sw_buf_free(&page);
    sw_ruleset_free(old);
    sw_ruleset_free(now);
}

int main(void)
{
    struct sw_diag diag = {0};
    struct sw_err err;
    struct sw_bundle *b = sw_bundle_load("rules", &err);
    struct sw_ruleset *rs = b == NULL ? NULL : sw_ruleset_build(b, "rules", &diag);

    sw_diag_free(&diag);
    SW_ASSERT(rs != NULL);
    test_page();
    test_remarks(rs);
    test_words(rs);
    sw_ruleset_free(rs);
    return done_testing();
}
