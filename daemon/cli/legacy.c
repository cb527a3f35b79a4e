/* legacy.c - commands that are not in the operation table yet. */
#include "cli.h"
#include <shouwang/base/i18n.h>
#include <shouwang/base/log.h>
#include <shouwang/base/mem.h>
#include <shouwang/base/version.h>
#include <shouwang/rules/ruleset.h>
#include <stdarg.h>
#include <stdlib.h>

static const struct cli_verb verbs[] = {
    {"import",
     "[--feed NAME] [--history] [--quiet] [--as-of DATE] [--endpoint ADDRESS] FOLDER|FILE… | "
     "--watch [FOLDER]",
     N_("load registry and event tables, and departments' lists; or watch an inbox for them"),
     cli_import},
    {"publish",
     "[--history] [--quiet] [--wait SECONDS] [--endpoint ADDRESS [--key FILE --server-key KEY]] "
     "[--spool FOLDER [--pub ADDRESS]] FILE|-",
     N_("send events, one JSON text a line"), cli_publish},
    {"history end", "[--endpoint ADDRESS]", N_("the county's past is told: go live"),
     cli_history_end},
};

/* ---- shared ------------------------------------------------------------------------------- */

int cli_fail(const char *fmt, ...)
{
    struct sw_buf text = {0};
    va_list ap;

    sw_buf_cstr(&text, "shouwang: ");
    va_start(ap, fmt);
    sw_buf_vprintf(&text, fmt, ap);
    va_end(ap);
    sw_log_text(SW_LOG_ERROR, sw_buf_view(&text));
    sw_buf_free(&text);
    return CLI_FAILED;
}

static void take_out(int *argc, char **argv, int at, int n)
{
    for (int i = at; i + n <= *argc; i++)
        argv[i] = argv[i + n];
    *argc -= n;
}

const char *cli_option(int *argc, char **argv, const char *name)
{
    size_t n = strlen(name);

    for (int i = 1; i < *argc; i++) {
        const char *value = NULL;

        if (strcmp(argv[i], name) == 0 && i + 1 < *argc) {
            value = argv[i + 1];
            take_out(argc, argv, i, 2);
        } else if (strncmp(argv[i], name, n) == 0 && argv[i][n] == '=') {
            value = argv[i] + n + 1;
            take_out(argc, argv, i, 1);
        }
        if (value != NULL)
            return value;
    }
    return NULL;
}

bool cli_flag(int *argc, char **argv, const char *name)
{
    for (int i = 1; i < *argc; i++) {
        if (strcmp(argv[i], name) == 0) {
            take_out(argc, argv, i, 1);
            return true;
        }
    }
    return false;
}

bool cli_unknown_options(int argc, char **argv)
{
    for (int i = 1; i < argc; i++) {
        if (argv[i][0] == '-' && argv[i][1] != '\0') {
            cli_fail(i + 1 == argc ? _("unknown option %s, or a value is missing behind it")
                                   : _("unknown option %s"),
                     argv[i]);
            return true;
        }
    }
    return false;
}

/* ---- dispatch ----------------------------------------------------------------------------- */

/* Nobody should have to know whether it is "case" or "cases". */
static bool is_same_word(struct sw_str a, struct sw_str b)
{
    a.n -= a.n > 0 && a.p[a.n - 1] == 's';
    b.n -= b.n > 0 && b.p[b.n - 1] == 's';
    return sw_str_eq(a, b);
}

/* How many words the verb's name and argv have in common; *whole: the name has no more. */
static int match(const struct cli_verb *v, int argc, char **argv, bool *whole)
{
    struct sw_str rest = sw_str(v->name);
    struct sw_str word;
    int n = 0;

    *whole = false;
    while (sw_str_split(&rest, ' ', &word)) {
        if (n >= argc || !is_same_word(word, sw_str(argv[n])))
            return n;
        n++;
    }
    *whole = true;
    return n;
}

static const struct cli_verb *find_verb(int argc, char **argv, int *words)
{
    for (size_t i = 0; i < SW_COUNTOF(verbs); i++) {
        bool whole;

        *words = match(&verbs[i], argc, argv, &whole);
        if (whole)
            return &verbs[i];
    }
    return NULL;
}

bool cli_run_legacy(int matched, int argc, char **argv, const char *config, bool wants_help,
                    int *status)
{
    const struct cli_verb *v;
    struct sw_call *c;
    int words = 0;

    v = find_verb(argc, argv, &words);
    if (v == NULL || words <= matched)
        return false;
    c = sw_call_new(NULL, NULL, config);
    c->has_console = true;
    argc -= words - 1;
    argv += words - 1;
    c->output = cli_flag(&argc, argv, "--json") ? SW_OUTPUT_JSON_LINES : SW_OUTPUT_TABLE;
    *status = wants_help ? CLI_GOOD : v->run(c, argc, argv);
    if (wants_help || *status == CLI_USAGE)
        fprintf(wants_help ? stdout : stderr, "usage: shouwang %s %s\n", v->name, v->usage);
    fprintf(stderr, "%.*s", SW_STR_ARG(sw_buf_view(&c->notes)));
    sw_call_free(c);
    return true;
}
