/* Tests that a macro is compiled once: its size does not count at each use, macros that nest
 * exponentially stay cheap, and what cannot be cheap is refused with a reason. A failure of the
 * second kind shows as a test that never ends. */
#include "../lib/tap.h"
#include "core/lang/readback_internal.h"
#include "core/lang/subexpr.h"
#include "lang_ask.h"

enum { LEVELS = 60 };

static struct county c;
static struct sw_diag diag;

static void begin(void)
{
    ask_begin(&c);
    sw_lang_explain(c.l);
}

static void end(void)
{
    sw_diag_free(&diag);
    county_end(&c);
}

static void define(const char *name, const char *text)
{
    sw_lang_macro(c.l, sw_str(name), county_text(text), &diag);
}

/* Defines m0 as `first`, and m1 to m`levels` as `step` with each @ replaced by the one before. */
static void define_chain(const char *first, const char *step, int levels)
{
    define("m0", first);
    for (int i = 1; i <= levels; i++) {
        struct sw_buf text = {0};

        for (const char *s = step; *s != '\0'; s++) {
            if (*s == '@')
                sw_buf_printf(&text, "m%d", i - 1);
            else
                sw_buf_char(&text, *s);
        }
        define(sw_arena_printf(&c.arena, "m%d", i).p, sw_buf_move(&text, &c.arena).p);
    }
}

static struct sw_str first_error(void)
{
    return diag.errors == 0 ? SW_STR("") : ask_finding(&diag, SW_ERROR)->message;
}

static void test_exponential(void)
{
    static const struct {
        const char *first, *step, *use, *result;
        size_t n_absences;
    } cases[] = {
        {"1 + 1", "@ * 2 - @", "m60 == 2", "true", 0},
        {"medical.bill.count() + 0", "@ + @ - @", "m60 > 0", "true", 0},
        {"hh.members_n >= 4", "@ && @", "m60", "true", 0},
        {"visit.done.count() == 0", "@ || !(!@ && !@)", "m60", "false", 1},
        {"hh.income_12m > 5", "@ ? @ : @", "m60", "unknown", 0},
        {"hh.members_n - 3", "medical.bill.where(@ > 0 && @ < 9).count()", "m60 == 6", "true", 0},
        {"hh.members_n + 0", "hh.members.all(m, @ > 0) ? @ : 0", "m60 == 4", "true", 0},
        {"hh.members_n + 0", "@.orValue(@)", "m60 == 4", "true", 0},
    };

    for (size_t i = 0; i < SW_COUNTOF(cases); i++) {
        const struct sw_readback_hooks hooks = {.value = NULL};
        const struct sw_subexpr *part;
        const uint16_t *streams;
        struct sw_buf words = {0};
        struct sw_prog *p;

        begin();
        define_chain(cases[i].first, cases[i].step, LEVELS);
        p = sw_lang_compile(c.l, county_text(cases[i].use), NULL, &diag);
        if (is_str_named(first_error(), "", cases[i].step)) {
            ok(sw_str_starts(ask_program(&c, p, county_day("2024-03-10")),
                             sw_str(cases[i].result)));
            is_int(sw_prog_absences(p, &streams), cases[i].n_absences);
            is_int(sw_prog_needs_events(p), i == 1);
            ok(!sw_prog_has_threshold(p, 0, 0));
            ok(sw_prog_subexprs(p, &part) < 1000);
            ok_named(!sw_prog_describe(p, &hooks, &words), "the description is marked as cut");
            sw_prog_describe_points(p, &hooks, &words);
            ok(words.n < (size_t)2 * SW_DESCRIBED_MAX * 64);
        }
        sw_buf_free(&words);
        end();
    }
}

/* Checks a condition on events that uses a macro, which reads events itself or depends on today. */
static void test_inside_reads(void)
{
    const sw_day day = county_day("2024-03-10");

    begin();
    define("mean", "medical.bill.sum(self_paid) / medical.bill.count()");
    is_str(ask(&c, "medical.bill.where(self_paid > mean).sum(total)", day), "9000");
    define("is_late", "today >= date(\"2024-03-20\")");
    is_str(ask(&c, "visit.done.where(is_late).count()", day), "0");
    is_int(c.frame.horizon, county_day("2024-03-20"));
    end();
}

static void test_named_constant(void)
{
    const struct sw_readback_hooks hooks = {.value = NULL};
    struct sw_buf words = {0};

    begin();
    define("paid", "medical.bill.sum(self_paid)");
    define("share", "0.25");
    sw_lang_macro_label(c.l, SW_STR("paid"), SW_STR("自付"));
    sw_lang_macro_label(c.l, SW_STR("share"), SW_STR("比例"));
    sw_prog_describe(sw_lang_compile(c.l, county_text("share * paid"), NULL, &diag), &hooks,
                     &words);
    is_str(sw_buf_view(&words), "自付乘以“比例”(0.25)");
    sw_buf_free(&words);
    end();
}

static void test_refused(void)
{
    static const struct {
        const char *first, *step;
        int levels;
        const char *reason;
    } cases[] = {
        {"hh.members_n + 1", "@ + 1", 65, "macros are nested more than 64 deep"},
        {"\"text\"", "@ + @", LEVELS, "gives a text, a list or events"},
        {"[1]", "[@, @]", LEVELS, "gives a text, a list or events"},
        {"fired(\"lit\")", "@ && @", LEVELS, "or uses fired()"},
        {"wide", "@.filter(a, @.exists(b, a == b))", 1, "this loop would run more than 10000"},
        {"1 in wide", "1 in wide", 1000, "the rules are too large"},
        {"1", "1", 5000, "there may be at most 5000 macros"},
    };
    struct sw_text wide[300];

    for (size_t i = 0; i < SW_COUNTOF(wide); i++)
        wide[i] = county_text("1");
    for (size_t i = 0; i < SW_COUNTOF(cases); i++) {
        begin();
        sw_lang_list(c.l, SW_STR("wide"), wide, SW_COUNTOF(wide));
        define_chain(cases[i].first, cases[i].step, cases[i].levels);
        if (!ok_named(sw_str_has(first_error(), cases[i].reason), cases[i].reason))
            note("got %.*s", SW_STR_ARG(first_error()));
        end();
    }
}

int main(void)
{
    test_exponential();
    test_inside_reads();
    test_named_constant();
    test_refused();
    return done_testing();
}
