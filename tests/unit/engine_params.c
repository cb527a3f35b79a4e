/* Tests parameters: the message and position of each mistake, and that exported parameters load to
 * the same values. */
#include "../lib/tap.h"
#include "core/engine/cases/cases.h"
#include "ruleset_help.h"
#include <shouwang/base/mem.h>
#include <sys/stat.h>
#include <unistd.h>

#define PARAMS "params:\n"
#define GOOD                                                                                       \
    "  days: {label: 多少天, unit: 天, value: 90, min: 30, max: 365}\n"                        \
    "  share: {value: 0.5, min: 0.1, max: 1}\n"
#define LINE "  line: {unit: 元, value: 5000, min: 1000, max: 50000}\n"

/* Builds a ruleset with this text as a further rule file. */
static struct sw_ruleset *with(struct sw_str text, struct sw_diag *diag)
{
    const struct rule_file files[] = {{"schema.yaml", sw_str(small_schema)},
                                      {"numbers.yaml", text},
                                      {"rules.yaml", sw_str(small_rules)}};

    return build_rules(files, SW_COUNTOF(files), diag);
}

/* ---- mistakes ----------------------------------------------------------------------------- */

static const struct {
    const char *text, *finding; /* finding: first line of the diagnostics, or "" if it loads */
} yamls[] = {
    {PARAMS GOOD LINE, ""},
    {PARAMS GOOD "  line: {unit: 元, value: ２００００, min: １０００, max: ５００００．５０}\n",
     ""},
    {PARAMS GOOD "  line: {unit: yuan, value: 5000, min: 1000, max: 50000}\n", ""},
    {"params: {}\n", "rules.yaml:7:37: error: there is no parameter days"},
    {PARAMS "  days: {value: 90天, min: 30, max: 365}\n",
     "numbers.yaml:2:17: error: value: expected a number or unset, got \"90天\"; write digits "
     "only, "
     "without "
     "the unit"},
    {PARAMS "  share: {value: 40%, min: 0.1, max: 1}\n",
     "numbers.yaml:2:18: error: value: expected a number or unset, got \"40%\"; write a share as a "
     "fraction, "
     "0.4 for 40%"},
    {PARAMS "  line: {unit: 元, value: 5.125, min: 1, max: 9}\n",
     "numbers.yaml:2:26: error: line: \"5.125\" is no amount in yuan; fen are the smallest: two "
     "places behind the point at most"},
    {PARAMS "  days: {value: 15, min: 90, max: 7}\n",
     "numbers.yaml:2:26: error: days: min is greater than max; exchange them"},
    {PARAMS "  days: {value: 90, min: 30}\n",
     "numbers.yaml:2:3: error: days: max is missing (the highest allowed value)"},
    {PARAMS "  line: {min: 1, max: 9, values: [{from: 2024-02-30, value: 2}]}\n",
     "numbers.yaml:2:42: error: from: expected a date such as 2024-03-14, got \"2024-02-30\""},
    {PARAMS "  line: {unit: 元, value: \"20,000\", min: 1, max: 50000}\n",
     "numbers.yaml:2:26: error: value: expected a number or unset, got \"20,000\"; write it "
     "without "
     "separators, 20000 for 20,000"},
    {PARAMS "  line: {unit: 元, value: ２００, min: 1, max: 100}\n",
     "numbers.yaml:2:26: error: line: ２００ is outside the range 1 to 100元"},
    {PARAMS "  line: {unit: 元, min: 1, max: 9, values: []}\n",
     "numbers.yaml:2:43: error: line: there is no value in this list"},
    {PARAMS "  line: {unit: 元, min: 1, max: 9, values: [{value: 1}, {from: 2024-01-01, value: 2}, "
            "{from: 2024-01-01, value: 3}]}\n",
     "numbers.yaml:2:93: error: line: two values begin on the same day"},
    {PARAMS "  line: {unit: 元, min: 1, max: 9, values: [{from: 2024-01-01}]}\n",
     "numbers.yaml:2:44: error: value is missing (the value from that day on)"},
    {PARAMS "  line: {unit: 元, value: 5, min: 1, max: 9, label: \"a\\0\"}\n",
     "numbers.yaml:2:52: error: label: there is a control character in this text"},
    {PARAMS "  Line: {unit: 元, value: 5, min: 1, max: 9}\n",
     "numbers.yaml:2:3: error: Line: a name is made of lower-case letters, digits and _"},
};

static void expect(const char *text, const char *finding)
{
    struct sw_diag diag = {0};
    struct sw_ruleset *rs = with(sw_str(text), &diag);
    struct sw_buf out = {0};
    struct sw_str all;
    struct sw_str line = {NULL, 0};

    sw_diag_format(&diag, &out);
    all = sw_buf_view(&out);
    if (diag.errors > 0)
        sw_str_split(&all, '\n', &line);
    is_str_named(line, finding, finding[0] == '\0' ? "loads" : finding);
    ok_named((rs != NULL) == (finding[0] == '\0'), "loads only without a finding");
    sw_ruleset_free(rs);
    sw_diag_free(&diag);
    sw_buf_free(&out);
}

/* Checks the complete text of a diagnostic, including the caret under the faulty value. */
static void test_caret(void)
{
    struct sw_diag diag = {0};
    struct sw_buf out = {0};

    sw_ruleset_free(
        with(SW_STR(PARAMS "  line: {unit: 元, value: 9, min: 10, max: 90}\r\n" GOOD), &diag));
    sw_diag_format(&diag, &out);
    is_str(sw_buf_view(&out), "numbers.yaml:2:26: error: line: 9 is outside the range 10 to 90元\n"
                              "      line: {unit: 元, value: 9, min: 10, max: 90}\n"
                              "                              ^\n");
    sw_diag_free(&diag);
    sw_buf_free(&out);
}

/* An unreadable parameter file gives one diagnostic, without follow-up errors from other files. */
static void test_broken(void)
{
    static const char *const broken[] = {PARAMS "  line: {unit: 元, value: 5, min: 1, max: 9\n",
                                         PARAMS "  line: {unit: 元, value: 5, min: 9, max: 1}\n"};

    for (size_t i = 0; i < SW_COUNTOF(broken); i++) {
        const struct rule_file files[] = {{"schema.yaml", sw_str(small_schema)},
                                          {"numbers.yaml", sw_str(broken[i])},
                                          {"rules.yaml", sw_str(small_rules)}};
        struct sw_diag diag = {0};

        ok(build_rules(files, SW_COUNTOF(files), &diag) == NULL);
        is_int_named(diag.errors, 1, "a mistake in the parameters is reported alone");
        is_str(diag.first->at.file, "numbers.yaml");
        sw_diag_free(&diag);
    }
}

/* ---- the export --------------------------------------------------------------------------- */

static bool same_value(struct sw_value a, struct sw_value b)
{
    return a.kind == b.kind && (a.kind == SW_KDOUBLE ? a.d == b.d : a.i == b.i);
}

static bool same_param(const struct sw_param *a, const struct sw_param *b)
{
    bool same = sw_str_eq(a->name, b->name) && sw_str_eq(a->label, b->label) &&
                sw_str_eq(a->unit, b->unit) && a->kind == b->kind && same_value(a->min, b->min) &&
                same_value(a->max, b->max) && a->n == b->n;

    for (size_t i = 0; same && i < a->n; i++)
        same = a->value[i].from == b->value[i].from &&
               same_value(a->value[i].value, b->value[i].value) &&
               sw_str_eq(a->value[i].source, b->value[i].source);
    return same;
}

static bool same_params(const struct sw_ruleset *a, const struct sw_ruleset *b)
{
    bool same = a->n_params == b->n_params;

    for (size_t i = 0; same && i < a->n_params; i++)
        same = same_param(&a->param[i], &b->param[i]);
    return same;
}

/* Prints parameters and reloads them. The values must be equal, and printing
 * again must give the same bytes. */
static void round_trip(struct sw_str text, const char *what)
{
    struct sw_diag diag = {0};
    struct sw_ruleset *rs = with(text, &diag);
    struct sw_buf yaml = {0};
    struct sw_buf again = {0};
    struct sw_ruleset *from_yaml;

    SW_ASSERT(rs != NULL);
    sw_ruleset_params_put(rs, &yaml);
    from_yaml = with(sw_buf_view(&yaml), &diag);
    sw_diag_print(&diag, stdout);
    if (ok_named(from_yaml != NULL, what)) {
        ok_named(same_params(rs, from_yaml), "the export has the same values");
        sw_ruleset_params_put(from_yaml, &again);
        ok_named(sw_str_eq(sw_buf_view(&again), sw_buf_view(&yaml)), "byte for byte");
    }
    sw_ruleset_free(rs);
    sw_ruleset_free(from_yaml);
    sw_buf_free(&yaml);
    sw_buf_free(&again);
    sw_diag_free(&diag);
}

static const char odd_yaml[] = PARAMS
    "  days: {unit: 天, value: 90, min: 0, max: 2147483648000}\n"
    "  share: {label: \"a, b: \\\"c\\\"\\\\ #d\", value: 2, min: 1.0, max: 3}\n"
    "  line:\n"
    "    label: '  - 一行\n\n      两行'\n"
    "    unit: 元\n"
    "    min: -0.01\n"
    "    max: 1e6\n"
    "    source: 专班\n"
    "    values:\n"
    "      - {from: 2025-01-01, value: 0.1, source: \"=1+1\\t\\r\\n\\u0085\\u2028\\uFEFFx\"}\n"
    "      - {value: 3}\n"
    "      - {from: 0001-01-01, value: 999999.99}\n";

/* ---- from a folder ------------------------------------------------------------------------ */

static void write_file(const char *dir, const char *name, struct sw_str text)
{
    char path[128];
    FILE *f;

    snprintf(path, sizeof(path), "%s/%s", dir, name);
    f = fopen(path, "wb");
    SW_ASSERT(f != NULL);
    fwrite(text.p, 1, text.n, f);
    fclose(f);
}

static void test_folder(void)
{
    char dir[] = "/tmp/params-XXXXXX";
    static const char *const names[] = {"schema.yaml", "rules.yaml", "numbers.yaml", "notes.csv"};
    struct sw_err err = {.code = SW_OK};
    struct sw_diag diag = {0};
    struct sw_ruleset *rs;
    struct sw_bundle *b;
    char digest[65];
    char pipe[64];

    SW_ASSERT(mkdtemp(dir) != NULL);
    write_file(dir, names[0], sw_str(small_schema));
    write_file(dir, names[1], sw_str(small_rules));
    write_file(dir, names[2], SW_STR(PARAMS GOOD LINE));
    write_file(dir, names[3], SW_STR("other,table\n"));
    b = sw_bundle_load(dir, &err);
    SW_ASSERT(b != NULL);
    is_int_named(b->n, 3, "only the YAML files are read");
    is_str_named(b->file[0].name, "numbers.yaml", "by name");
    memcpy(digest, b->digest, sizeof(digest));
    rs = sw_ruleset_build(b, dir, &diag);
    sw_diag_print(&diag, stdout);
    if (ok_named(rs != NULL, "the folder loads"))
        is_str(rs->param[0].label, "多少天");
    sw_ruleset_free(rs);
    write_file(dir, names[2], SW_STR(PARAMS LINE GOOD));
    b = sw_bundle_load(dir, &err);
    ok_named(strcmp(b->digest, digest) != 0, "the digest covers the parameters");
    sw_bundle_free(b);
    write_file(dir, names[2], SW_STR(PARAMS "\0\n"));
    ok_named(sw_bundle_load(dir, &err) == NULL, "what the log could not give back is refused");
    ok(strstr(err.text, "/numbers.yaml: line 2 holds a NUL byte") != NULL);
    snprintf(pipe, sizeof(pipe), "%s/a.yaml", dir);
    SW_ASSERT(mkfifo(pipe, 0600) == 0);
    ok_named(sw_bundle_load(dir, &err) == NULL, "a pipe is refused, not waited for");
    ok(strstr(err.text, "/a.yaml: no ordinary file") != NULL);
    unlink(pipe);
    sw_diag_free(&diag);
    for (size_t i = 0; i < SW_COUNTOF(names); i++) {
        char path[128];

        snprintf(path, sizeof(path), "%s/%s", dir, names[i]);
        unlink(path);
    }
    rmdir(dir);
}

static void test_unknown_section_of_settings(void)
{
    const struct rule_file files[] = {{"schema.yaml", sw_str(small_schema)},
                                      {"numbers.yaml", SW_STR(PARAMS LINE GOOD)},
                                      {"rules.yaml", sw_str(small_rules)},
                                      {"tuned.json", SW_STR("{\"off\":[\"bill\"]}")}};
    struct sw_diag diag = {0};
    struct sw_ruleset *rs = build_rules(files, SW_COUNTOF(files), &diag);

    is_int(diag.errors, 1);
    is_str(rs == NULL ? diag.first->message : SW_STR(""),
           "the settings from the workbench have a section \"off\" that this version cannot read");
    sw_ruleset_free(rs);
    sw_diag_free(&diag);
}

int main(void)
{
    for (size_t i = 0; i < SW_COUNTOF(yamls); i++)
        expect(yamls[i].text, yamls[i].finding);
    test_caret();
    test_broken();
    round_trip(sw_str(odd_yaml), "odd texts and numbers");
    round_trip(SW_STR(PARAMS
                      "  line: {unit: 元, value: 1, min: 0, max: 2}\n  days: {value: 1, min: "
                      "0, max: 2}\n  share: {value: 1e-300, min: 0.0, max: 1e22}\n"),
               "numbers far out");
    round_trip(
        SW_STR(PARAMS
               "  days: {value: unset, min: 1, max: 9}\n  share: {value: unset, min: 0.1, max: 1}\n"
               "  line: {unit: 元, min: 1, max: 9, values: [{value: unset}, {from: 2025-01-01, "
               "value: 2}]}\n"),
        "unset values");
    test_folder();
    test_unknown_section_of_settings();
    return done_testing();
}
