/* manual.c - generates the manual page and shell completions from the operation table. */
#include "base/version.h"
#include "help_internal.h"

/* Prints text with the characters escaped that roff would interpret. */
static void print_roff(const char *prefix, const char *text, FILE *to)
{
    fputs(prefix, to);
    for (; *text != '\0'; text++) {
        if (*text == '\\' || *text == '-')
            fputc('\\', to);
        fputc(*text, to);
    }
    fputc('\n', to);
}

static void print_manual_arg(const struct sw_operation *op, const struct sw_arg *arg, FILE *to)
{
    struct sw_buf text = {0};

    cli_put_arg(arg, &text);
    print_roff(".TP\n.B ", text.p, to);
    sw_buf_clear(&text);
    cli_put_arg_help(op, arg, &text);
    print_roff("\\&", text.p, to);
    sw_buf_free(&text);
}

static void print_manual_command(const struct sw_operation *op, FILE *to)
{
    struct sw_buf line = {0};
    const struct sw_arg *arg;

    cli_put_synopsis(op, &line);
    print_roff(".SS ", op->name, to);
    print_roff(".I ", line.p, to);
    print_roff(".PP\n\\&", _(op->summary), to);
    if (op->details != NULL)
        print_roff(".PP\n\\&", _(op->details), to);
    for (size_t i = 0; (arg = sw_operation_arg(op, i)) != NULL; i++)
        print_manual_arg(op, arg, to);
    if (op->dry_run != NULL)
        print_manual_arg(op, &cli_yes_option, to);
    sw_buf_clear(&line);
    sw_buf_printf(&line, "%s shouwang %s %s", _("Example:"), op->name, op->example);
    print_roff(".PP\n", line.p, to);
    sw_buf_free(&line);
}

static void print_introduction(enum cli_selection selection, FILE *to)
{
    static const char *const paragraphs[] = {
        N_("Shouwang warns a county when a rural household is at risk of falling back into "
           "poverty. Departments report events, such as a hospital bill or a collapsed house. The "
           "daemon, shouwangd, evaluates the county's rules on them and gives each household a "
           "level. At an alert level it opens a case, sends a text message to the responsible "
           "cadre, and follows the case until the family has been visited and helped."),
        N_("This tool is for the operator of the county's machine; cadres use their phones and the "
           "workbench in the browser. It reaches the daemon through a control socket, so run it as "
           "root or as a member of the group shouwang. Many queries also work while the daemon is "
           "stopped."),
        N_("A command is a noun and a verb. Results go to standard output, as a table unless "
           "--format asks for something else. A change is recorded with its author and reason, "
           "which --by and --reason give."),
        N_("A command that cannot be undone says what it will do and asks first. Without a "
           "terminal it needs --yes. With --dry-run it only checks the request and describes the "
           "effect."),
    };

    fprintf(to, ".SH %s\n", _("SYNOPSIS"));
    print_roff(".B shouwang\n", _("NOUN VERB [ARGUMENT…] [OPTION…]"), to);
    fprintf(to, ".SH %s\n", _("INTRODUCTION"));
    for (size_t i = 0; i < SW_COUNTOF(paragraphs); i++)
        print_roff(i == 0 ? "" : ".PP\n", _(paragraphs[i]), to);
    fprintf(to, ".SH %s\n", _("FIRST STEPS"));
    for (const struct cli_step *step = cli_first_steps; step->command != NULL; step++) {
        print_roff(".TP\n.B ", step->command, to);
        print_roff("", _(step->purpose), to);
    }
    fprintf(to, ".SH %s\n", _("NOUNS"));
    for (const struct cli_noun *noun = cli_nouns; noun->name != NULL; noun++) {
        if (!cli_has_commands(noun->name, selection))
            continue;
        print_roff(".TP 14\n.B ", noun->name, to);
        print_roff("", _(noun->description), to);
    }
}

void cli_print_manual(enum cli_selection selection, FILE *to)
{
    const struct sw_operation *op;

    fprintf(to, ".TH SHOUWANG 1 \"\" \"shouwang %s\"\n.SH %s\n", sw_version, _("NAME"));
    print_roff("shouwang \\- ", _("query and control a county's early-warning daemon"), to);
    print_introduction(selection, to);
    fprintf(to, ".SH %s\n", _("COMMON OPTIONS"));
    for (const struct sw_arg *arg = cli_common_options; arg->name != NULL; arg++)
        print_manual_arg(&(struct sw_operation){0}, arg, to);
    fprintf(to, ".SH %s\n", _("COMMANDS"));
    if (selection == CLI_COMMON)
        print_roff("",
                   _("These are the common commands. `shouwang help --all` lists the others too."),
                   to);
    for (const struct cli_noun *noun = cli_nouns; noun->name != NULL; noun++) {
        for (size_t at = 0; (op = cli_next_command(noun->name, selection, &at)) != NULL;)
            print_manual_command(op, to);
    }
    fprintf(to, ".SH %s\n", _("EXIT STATUS"));
    print_roff("",
               _("0 on success, 1 if the input is invalid or the command failed, 2 on wrong usage, "
                 "and 3 on warnings with --lint-fatal."),
               to);
    fprintf(to, ".SH %s\nshouwangd(8), %s\n", _("SEE ALSO"),
            _("/usr/share/doc/shouwang/daemon/doc/guide/README.md"));
}

/* Appends the shell completions for `arg` to `out`, each followed by '|': an option's name, or a
 * positional argument's allowed values. If `last`, the word just typed, is this option and it needs
 * a value, replaces the contents of `out` with the allowed values and returns true. */
static bool complete_option(const struct sw_operation *op, const struct sw_arg *arg,
                            const char *last, struct sw_buf *out)
{
    struct sw_buf option = {0};
    bool wants_value;

    cli_put_option(arg, &option);
    wants_value = !arg->is_positional && arg->type != SW_ARG_FLAG && strcmp(option.p, last) == 0;
    if (wants_value)
        sw_buf_clear(out);
    if ((wants_value || arg->is_positional) && sw_operation_choices(op, arg, out))
        sw_buf_char(out, '|');
    else if (!wants_value && !arg->is_positional)
        sw_buf_printf(out, "%s|", option.p);
    sw_buf_free(&option);
    return wants_value;
}

void cli_print_completions(const struct sw_operation *command, int argc, char **argv, FILE *to)
{
    const struct sw_operation *op;
    const struct sw_arg *arg;
    struct sw_buf words = {0};
    bool is_done = command == NULL;

    for (size_t at = 0; argc <= 1 && (op = cli_next_command(argv[0], CLI_COMMON, &at)) != NULL;) {
        size_t noun_length = strcspn(op->name, " ");

        if (argc == 0)
            sw_buf_printf(&words, "%.*s|", (int)noun_length, op->name);
        else if (op->name[noun_length] != '\0')
            sw_buf_printf(&words, "%s|", op->name + noun_length + 1);
    }
    for (size_t i = 0; !is_done && (arg = sw_operation_arg(command, i)) != NULL; i++)
        is_done = complete_option(command, arg, argv[argc - 1], &words);
    if (!is_done && command->dry_run != NULL)
        complete_option(command, &cli_yes_option, "", &words);
    for (arg = cli_common_options; !is_done && arg->name != NULL; arg++)
        is_done = complete_option(command, arg, argv[argc - 1], &words);
    for (size_t i = 0; i < words.n; i++)
        fputc(words.p[i] == '|' ? '\n' : words.p[i], to);
    sw_buf_free(&words);
}
