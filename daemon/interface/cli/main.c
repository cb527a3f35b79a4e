/* main.c - the command-line tool `shouwang`. It finds the command in the operation table, parses
 * the arguments that the table declares, runs the call and prints its result. */
#include "api/call.h"
#include "api/output/local_time.h"
#include "api/output/spool.h"
#include "base/os/core_dumps.h"
#include "base/version.h"
#include "help_internal.h"
#include "interface/cli/local/local.h"
#include "interface/operations.h"
#include "office/tables/tables.h"
#include "service/config/config.h"
#include <getopt.h>
#include <pwd.h>
#include <stdlib.h>
#include <unistd.h>
#include <wchar.h>

/* The exit code for wrong usage. As with Prometheus's promtool, 0 means success, 1 means failure,
 * and 3 means warnings under --lint-fatal. */
enum { EXIT_USAGE = 2 };

enum {
    OPTIONS_MAX = 64,
    COMMANDS_MAX = 256,
    /* Values that getopt_long() returns. An operation's i-th argument is OPTION_OWN + i. */
    OPTION_POSITIONAL = 1,
    OPTION_FORMAT = 256,
    OPTION_YES,
    OPTION_OWN
};

const struct sw_arg cli_common_options[] = {
    {"format", "FORMAT", N_("how to print the result"), .choices = "table|json|csv|xlsx"},
    {"config", "FILE",
     N_("the configuration; by default $SHOUWANG_CONFIG or /etc/shouwang/shouwang.yaml"),
     .type = SW_ARG_TEXT},
    {0},
};

const struct sw_arg cli_yes_option = {
    "yes", NULL, N_("do not ask, although this cannot be undone; required without a terminal"),
    .type = SW_ARG_FLAG};

/* The command line without the program's name. argv[argc] is NULL. */
struct words {
    int argc;
    char **argv;
};

static void drop_words(struct words *w, int at, int n)
{
    memmove(w->argv + at, w->argv + at + n, (size_t)(w->argc - at - n + 1) * sizeof(*w->argv));
    w->argc -= n;
}

static int find_word(const struct words *w, struct sw_str word)
{
    for (int i = 0; i < w->argc && strcmp(w->argv[i], "--") != 0; i++) {
        if (sw_str_is(word, w->argv[i]))
            return i;
    }
    return -1;
}

static bool take_flag(struct words *w, const char *name)
{
    int at = find_word(w, sw_str(name));

    if (at >= 0)
        drop_words(w, at, 1);
    return at >= 0;
}

/* Removes --config and its value from the command line. Returns the path of the configuration file:
 * that value, else $SHOUWANG_CONFIG, else the default path. */
static const char *take_config(struct words *w)
{
    const char *path = getenv("SHOUWANG_CONFIG");

    for (int i = 0; i < w->argc; i++) {
        bool is_joined = strncmp(w->argv[i], "--config=", strlen("--config=")) == 0;

        if (is_joined || (strcmp(w->argv[i], "--config") == 0 && i + 1 < w->argc)) {
            path = is_joined ? strchr(w->argv[i], '=') + 1 : w->argv[i + 1];
            drop_words(w, i, is_joined ? 1 : 2);
            break;
        }
    }
    return path == NULL ? SW_CONFIG_PATH : path;
}

/* ---- finding the command ------------------------------------------------------------------ */

/* Returns the number of words in the command's name if the command line starts with them, or 0. */
static int match(const struct sw_operation *op, const struct words *w)
{
    struct sw_str rest = sw_str(op->name);
    struct sw_str word;
    int n = 0;

    for (; sw_str_split(&rest, ' ', &word); n++) {
        if (n >= w->argc || !sw_str_is(word, w->argv[n]))
            return 0;
    }
    return n;
}

/* Returns the operation with the longest name that starts the command line, or NULL. */
static const struct sw_operation *find_command(const struct words *w)
{
    const struct sw_operation *best = NULL;
    const struct sw_operation *op;

    for (size_t i = 0; (op = cli_operation_at(i)) != NULL; i++) {
        if (match(op, w) > (best == NULL ? 0 : match(best, w)))
            best = op;
    }
    return best;
}

/* The known command names from which a suggestion is chosen when the user types an unknown
 * command. */
struct candidates {
    struct sw_str name[COMMANDS_MAX];
    size_t n;
};

/* Adds to `c` the commands whose first word is `noun`, or all commands if `noun` is NULL. */
static void collect_candidates(struct candidates *c, const char *noun)
{
    const struct sw_operation *op;

    for (size_t at = 0; (op = cli_next_command(noun, CLI_ALL, &at)) != NULL;) {
        SW_ASSERT(c->n < COMMANDS_MAX);
        c->name[c->n++] = sw_str(op->name);
    }
}

/* Checks that no word of `typed` is another word than its counterpart in `name`, as "add" is beside
 * "end". A misspelt word keeps its first letter and most of the others. */
static bool is_misspelling(struct sw_str typed, struct sw_str name)
{
    struct sw_str word, meant;

    while (sw_str_split(&typed, ' ', &word) && sw_str_split(&name, ' ', &meant)) {
        if (sw_str_nearest(word, &meant, 1).n == 0 || word.p[0] != meant.p[0])
            return false;
    }
    return true;
}

/* Writes "; did you mean …?" to `hint`, naming the candidate that is spelled most like `typed`.
 * Does nothing if no candidate is similar enough or `hint` is not empty. */
static void put_nearest(const struct candidates *c, struct sw_str typed, struct sw_buf *hint)
{
    struct sw_str nearest = sw_str_nearest(typed, c->name, c->n);

    if (nearest.n > 0 && hint->n == 0 && is_misspelling(typed, nearest))
        sw_buf_printf(hint, _("; did you mean %.*s?"), SW_STR_ARG(nearest));
}

/* Suggests the candidate whose second word is `verb`, if there is exactly one. */
static void put_only_with_verb(const struct candidates *c, const char *verb, struct sw_buf *hint)
{
    struct sw_str found = SW_STR("");
    size_t n = 0;

    for (size_t i = 0; i < c->n; i++) {
        struct sw_str rest = c->name[i];

        if (sw_str_drop_end(&rest, verb) && sw_str_drop_end(&rest, " ")) {
            found = c->name[i];
            n++;
        }
    }
    if (n == 1 && hint->n == 0)
        sw_buf_printf(hint, _("; did you mean %.*s?"), SW_STR_ARG(found));
}

/* Reports an unknown command. It suggests the two words in reverse order if that is a command, else
 * a similar verb of the same noun or all its verbs, else a similar command. */
static int report_unknown(const struct words *w)
{
    bool has_verb = w->argc > 1 && w->argv[1][0] != '-';
    struct words reversed = {2, (char *[]){w->argv[1], w->argv[0], NULL}};
    const struct sw_operation *op = has_verb ? find_command(&reversed) : NULL;
    struct candidates c = {0};
    struct sw_buf typed = {0};
    struct sw_buf hint = {0};
    bool is_noun;

    collect_candidates(&c, w->argv[0]);
    is_noun = c.n > 0;
    sw_buf_cstr(&typed, w->argv[0]);
    if (op != NULL)
        sw_buf_printf(&hint, _("; did you mean %.*s?"), SW_STR_ARG(sw_str(op->name)));
    /* The first word begins no command, so it may be a misspelled one-word command. */
    if (!is_noun) {
        collect_candidates(&c, NULL);
        put_nearest(&c, sw_buf_view(&typed), &hint);
    }
    if (has_verb && (hint.n == 0 || op != NULL))
        sw_buf_printf(&typed, " %s", w->argv[1]);
    put_nearest(&c, sw_buf_view(&typed), &hint);
    if (!is_noun)
        put_only_with_verb(&c, w->argv[0], &hint);
    if (hint.n == 0)
        sw_put_choices(&hint, SW_STR(""), c.name, NULL, is_noun ? c.n : 0);
    fprintf(stderr, _("shouwang: there is no command %s%s (see shouwang help)\n"), typed.p, hint.p);
    sw_buf_free(&typed);
    sw_buf_free(&hint);
    return EXIT_USAGE;
}

/* ---- parsing the arguments ---------------------------------------------------------------- */

/* Fills in getopt_long()'s tables. An operation's own options come first, and take precedence. */
static void declare_options(struct sw_call *call, struct option *options, struct sw_buf *letters)
{
    const struct sw_arg *arg;

    sw_buf_cstr(letters, "-:");
    for (int i = 0; (arg = sw_operation_arg(call->op, (size_t)i)) != NULL; i++) {
        int takes = arg->type == SW_ARG_FLAG ? no_argument : required_argument;
        struct sw_buf name = {0};

        if (arg->is_positional)
            continue;
        SW_ASSERT(i + 3 < OPTIONS_MAX);
        cli_put_option(arg, &name);
        *options++ =
            (struct option){sw_buf_move(&name, &call->arena).p + 2, takes, NULL, OPTION_OWN + i};
        if (arg->short_name != 0)
            sw_buf_printf(letters, "%c%s", arg->short_name, takes == no_argument ? "" : ":");
    }
    if (call->op->dry_run != NULL)
        *options++ = (struct option){cli_yes_option.name, no_argument, NULL, OPTION_YES};
    *options++ = (struct option){"format", required_argument, NULL, OPTION_FORMAT};
    *options = (struct option){NULL, 0, NULL, 0};
}

static enum sw_status add_positional(struct sw_call *call, const char *value)
{
    const struct sw_arg *arg;

    for (size_t i = 0; (arg = sw_operation_arg(call->op, i)) != NULL; i++) {
        if (arg->is_positional && (arg->is_repeated || sw_arg(call, arg->name).p == NULL)) {
            sw_call_add_arg(call, sw_str(arg->name), sw_str(value));
            return SW_STATUS_OK;
        }
    }
    return sw_call_fail(call, SW_STATUS_BAD_ARGUMENTS, _("unexpected argument %s"), value);
}

static enum sw_status set_format(struct sw_call *call, const char *word)
{
    enum sw_output before = call->output;

    if (sw_call_set_format(call, sw_str(word)) != SW_STATUS_OK)
        return SW_STATUS_BAD_ARGUMENTS;
    if (call->is_workbook && isatty(STDOUT_FILENO))
        return sw_call_fail(call, SW_STATUS_BAD_ARGUMENTS,
                            _("a workbook cannot be shown in a terminal; add > FILE.xlsx"));
    if (before != SW_OUTPUT_TABLE && before != call->output)
        return sw_call_fail(call, SW_STATUS_BAD_ARGUMENTS, _("only one format can be chosen"));
    return SW_STATUS_OK;
}

static enum sw_status take_option(struct sw_call *call, int option, const char *typed)
{
    const struct sw_arg *arg;

    switch (option) {
    case OPTION_POSITIONAL: return add_positional(call, optarg);
    case OPTION_FORMAT: return set_format(call, optarg);
    case ':': return sw_call_fail(call, SW_STATUS_BAD_ARGUMENTS, _("%s needs a value"), typed);
    default: break;
    }
    for (int i = 0; (arg = sw_operation_arg(call->op, (size_t)i)) != NULL; i++) {
        if (option == OPTION_OWN + i || option == arg->short_name) {
            sw_call_add_arg(call, sw_str(arg->name),
                            arg->type == SW_ARG_FLAG ? SW_STR("true") : sw_str(optarg));
            return SW_STATUS_OK;
        }
    }
    return sw_call_fail(call, SW_STATUS_BAD_ARGUMENTS, _("unknown option %s"), typed);
}

/* Adds the words to the call as arguments, and sets *has_yes if --yes is among them. */
static enum sw_status parse_arguments(struct sw_call *call, const struct words *w, bool *has_yes)
{
    struct option options[OPTIONS_MAX];
    struct sw_buf letters = {0};
    char **argv = w->argv - 1; /* getopt_long() skips the first word */
    enum sw_status status = SW_STATUS_OK;

    declare_options(call, options, &letters);
    opterr = 0;
    while (status == SW_STATUS_OK) {
        const char *typed = argv[optind];
        int option = getopt_long(w->argc + 1, argv, letters.p, options, NULL);

        if (option == -1)
            break;
        if (option == OPTION_YES)
            *has_yes = true;
        else
            status = take_option(call, option, typed);
    }
    /* Take the words after "--", which getopt_long() leaves unparsed, as positional arguments. */
    while (status == SW_STATUS_OK && optind <= w->argc)
        status = add_positional(call, argv[optind++]);
    sw_buf_free(&letters);
    return status;
}

/* Fills in the default arguments that apply only on the command line, not in the HTTP API: the
 * login name for --by, and the operation's default --limit. */
static void add_defaults(struct sw_call *call)
{
    const struct sw_operation *op = call->op;
    const struct passwd *user;

    for (const struct sw_arg *arg = op->args; arg != NULL && arg->name != NULL; arg++) {
        if (strcmp(arg->name, "by") == 0 && !arg->is_required && sw_arg(call, "by").n == 0 &&
            !op->may_be_anonymous && (user = getpwuid(getuid())) != NULL)
            sw_arg_set(call, "by", sw_str(user->pw_name));
    }
    if (op->default_limit > 0 && call->output != SW_OUTPUT_CSV && sw_arg(call, "limit").p == NULL)
        sw_arg_set(call, "limit", sw_arena_printf(&call->arena, "%u", op->default_limit));
}

/* ---- printing the outcome ----------------------------------------------------------------- */

/* Prints a spreadsheet or a long list, unless part of it is lost. */
static void print_body(struct sw_call *call, const struct sw_json *result)
{
    struct sw_err err;

    if (call->body == NULL && sw_call_format(call, result, &err) != SW_OK)
        sw_call_error(call, &err);
    else if (sw_spool_copy(call->body, stdout))
        return;
    else if (ferror(stdout) == 0)
        sw_call_fail(call, SW_STATUS_FAILED, _("some rows of the list cannot be read"));
    call->exit_code = EXIT_FAILURE;
}

/* Checks whether nothing has been written to a stream, which gets its orientation by that. */
static bool is_unused(FILE *stream)
{
    return fwide(stream, 0) == 0;
}

/* Says that a call without notes has succeeded, unless its result has said something. */
static void break_silence(const struct sw_call *call)
{
    const struct sw_operation *op = call->op;
    const struct sw_arg *first = op->args;
    const bool has_object =
        first != NULL && (first->is_positional || op->event != NULL) && !first->is_confidential;

    if (op->kind != SW_OP_COMMAND) {
        if (is_unused(stdout) && is_unused(stderr))
            fputs(_("there is nothing to show\n"), stderr);
    } else if (op->event != NULL ||
               (is_unused(stdout) && (op->place != SW_RUNS_LOCALLY || is_unused(stderr)))) {
        fprintf(stderr, _("done: %s %.*s\n"), op->name,
                SW_STR_ARG(has_object ? sw_json_word(&call->args, first->name) : SW_STR("")));
    }
}

static void print_result(struct sw_call *call, const struct sw_json *result)
{
    const struct sw_json *note = sw_json_first(result, "notes");

    if (call->is_workbook || call->batches != NULL ||
        (call->output == SW_OUTPUT_CSV && call->op->kind == SW_OP_LIST))
        print_body(call, result);
    else
        sw_operation_print(call->op, result, call->output, stdout);
    fflush(stdout);
    if (call->output == SW_OUTPUT_JSON)
        return;
    if (note == NULL && call->exit_code == 0)
        break_silence(call);
    for (; note != NULL; note = note->next)
        fprintf(stderr, "%.*s\n", SW_STR_ARG(note->text));
    if (call->op->kind == SW_OP_LIST && sw_json_get(result, "next_cursor") != NULL)
        fprintf(stderr, _("these are the first %lld; --limit N shows more\n"),
                (long long)call->paging.limit);
}

/* Prints the result of a finished call, or the error that the daemon returned in the JSON member
 * "detail", and stores the exit code in *exit_code. Errors that arose in this process have already
 * been printed. */
static void on_finished(void *exit_code, struct sw_call *call)
{
    struct sw_json *result = NULL;
    struct sw_err err;
    int *code = exit_code;

    *code = call->exit_code != 0 ? call->exit_code : EXIT_FAILURE;
    if (sw_json_parse(&call->arena, sw_buf_view(&call->out), &result, &err) != SW_OK) {
        sw_call_error(call, &err);
    } else if (call->status == SW_STATUS_OK) {
        print_result(call, result);
        *code = ferror(stdout) != 0 ? EXIT_FAILURE : call->exit_code;
    } else if (sw_json_text(result, "detail").n > 0) {
        sw_call_fail(call, call->status, "%.*s", SW_STR_ARG(sw_json_text(result, "detail")));
    }
    if (call->status == SW_STATUS_BAD_ARGUMENTS) {
        cli_print_usage(call->op, stderr);
        *code = EXIT_USAGE;
    }
}

/* ---- asking before a command that cannot be undone ---------------------------------------- */

/* Prints the effect that a dry run has found to stderr, since stdout may be a file for the real
 * result. Stores the dry run's status in *status. */
static void on_described(void *status, struct sw_call *call)
{
    const struct sw_json *result = sw_call_parse(call, sw_buf_view(&call->out));

    *(enum sw_status *)status = result == NULL ? SW_STATUS_FAILED : call->status;
    if (result != NULL && call->status == SW_STATUS_OK)
        sw_operation_print(call->op, result, SW_OUTPUT_TABLE, stderr);
    else if (sw_json_text(result, "detail").n > 0)
        sw_call_fail(call, call->status, "%.*s", SW_STR_ARG(sw_json_text(result, "detail")));
}

static enum sw_status describe_effect(const struct sw_call *real)
{
    struct sw_call *call = cli_call_new(real->op, real->config_path);
    enum sw_status status = SW_STATUS_FAILED;

    for (const struct sw_json *arg = real->args.first; arg != NULL; arg = arg->next) {
        if (arg->kind != SW_JARRAY)
            sw_call_add_arg(call, arg->key, arg->text);
        for (const struct sw_json *v = arg->first; v != NULL; v = v->next)
            sw_call_add_arg(call, arg->key, v->text);
    }
    sw_arg_set(call, "dry_run", SW_STR("true"));
    call->client = &status;
    call->respond = on_described;
    sw_call_run(call);
    return status;
}

/* Shows the command's effect and asks the user. Returns SW_STATUS_OK if the answer is yes. */
static enum sw_status confirm(struct sw_call *call)
{
    enum sw_status status;

    if (!cli_can_ask())
        return sw_call_fail(
            call, SW_STATUS_BAD_ARGUMENTS,
            _("this cannot be undone: add --yes to do it, or --dry-run to see its effect"));
    status = describe_effect(call);
    if (status != SW_STATUS_OK)
        return status;
    return cli_ask(call, _("This cannot be undone. Continue? [y/N] "));
}

/* ---- running ------------------------------------------------------------------------------ */

static int run_command(const struct sw_operation *op, const struct words *w, const char *config)
{
    struct sw_call *call = cli_call_new(op, config);
    enum sw_status status;
    int code = EXIT_FAILURE;
    bool has_yes = false;

    call->output = SW_OUTPUT_TABLE;
    call->client = &code;
    call->respond = on_finished;
    status = parse_arguments(call, w, &has_yes);
    add_defaults(call);
    if (status == SW_STATUS_OK && op->dry_run != NULL && !has_yes && !sw_call_is_dry_run(call))
        status = confirm(call);
    if (status == SW_STATUS_OK)
        sw_call_run(call);
    else
        sw_call_finish(call, status);
    return code;
}

/* Prints the help for a command, for all commands of a noun, or for the whole program, and returns
 * the exit code. With --man it prints the manual page instead, and with --complete the words for
 * shell completion. --all adds the commands that are not common. */
static int run_help(struct words *w)
{
    bool wants_manual = take_flag(w, "--man");
    bool wants_completions = take_flag(w, "--complete");
    bool wants_all = !wants_completions && take_flag(w, "--all");
    const struct sw_operation *op = find_command(w);

    if (wants_manual)
        cli_print_manual(wants_all ? CLI_ALL : CLI_COMMON, stdout);
    else if (wants_completions)
        cli_print_completions(op, w->argc, w->argv, stdout);
    else if (w->argc == 0 && wants_all)
        cli_print_all_commands(stdout);
    else if (w->argc == 0)
        cli_print_overview(stdout);
    else if (w->argc == 1 && (op == NULL || strchr(op->name, ' ') != NULL) &&
             cli_has_commands(w->argv[0], CLI_ALL))
        cli_print_noun(w->argv[0], stdout);
    else if (op != NULL)
        cli_print_help(op, stdout);
    else
        return report_unknown(w);
    return EXIT_SUCCESS;
}

int main(int argc, char **argv)
{
    struct words w = {argc - 1, argv + 1};
    const char *config = take_config(&w);
    bool wants_help = take_flag(&w, "--help") || take_flag(&w, "-h");
    const struct sw_operation *op;

    sw_forbid_core_dumps();
    sw_i18n_init();
    if (w.argc == 1 && strcmp(w.argv[0], "--parser") == 0)
        return sw_parser_main();
    sw_operations_use(sw_all_operations);
    sw_local_time_configure(config);
    if (w.argc > 0 && strcmp(w.argv[0], "help") == 0) {
        drop_words(&w, 0, 1);
        wants_help = true;
    }
    if (wants_help)
        return run_help(&w);
    if (w.argc == 0) {
        cli_print_overview(stderr);
        return EXIT_USAGE;
    }
    /* Only the first word counts, because some commands have their own option --version. */
    if (strcmp(w.argv[0], "version") == 0 || strcmp(w.argv[0], "--version") == 0 ||
        strcmp(w.argv[0], "-V") == 0)
        return printf("shouwang %s\n", sw_version) > 0 ? EXIT_SUCCESS : EXIT_FAILURE;
    op = find_command(&w);
    if (op == NULL && w.argc == 1 && cli_has_commands(w.argv[0], CLI_ALL)) {
        cli_print_noun(w.argv[0], stderr);
        return EXIT_USAGE;
    }
    if (op == NULL)
        return report_unknown(&w);
    drop_words(&w, 0, match(op, &w));
    return run_command(op, &w, config);
}
