/* help.c - generates the help texts of `shouwang` from the operation table. */
#include "base/text/utf8.h"
#include "help_internal.h"

enum { WIDTH = 80, NOUN_WIDTH = 14, OPTION_WIDTH = 26 };

const struct cli_step cli_first_steps[] = {
    {"shouwang status", N_("Check that all is well.")},
    {"shouwang case list", N_("List the open cases.")},
    {"shouwang case show CASE", N_("Show a case, and who was notified of it.")},
    {"shouwang explain HOUSEHOLD", N_("Show why a household has its level.")},
    {"shouwang event import FILE", N_("Import households, staff or a department's table.")},
    {"shouwang event rejected", N_("List the refused events, with the reasons.")},
    {"shouwang config check", N_("Check the configuration and its gateways.")},
    {"shouwang rules preview", N_("Show what edited rule files would change.")},
    {"shouwang rules reload", N_("Activate edited rules, gateways and tokens.")},
    {"shouwang-backup run", N_("Make a backup now.")},
    {0},
};

void cli_put_option(const struct sw_arg *arg, struct sw_buf *out)
{
    sw_buf_cstr(out, "--");
    for (const char *p = arg->name; *p != '\0'; p++)
        sw_buf_char(out, (char)(*p == '_' ? '-' : *p));
}

void cli_put_arg(const struct sw_arg *arg, struct sw_buf *out)
{
    if (!arg->is_positional)
        cli_put_option(arg, out);
    if (arg->placeholder != NULL)
        sw_buf_printf(out, "%s%s", arg->is_positional ? "" : " ", arg->placeholder);
    if (arg->is_repeated)
        sw_buf_cstr(out, "…");
}

void cli_put_arg_help(const struct sw_operation *op, const struct sw_arg *arg, struct sw_buf *out)
{
    struct sw_buf choices = {0};

    sw_buf_cstr(out, _(arg->help));
    if (sw_operation_choices(op, arg, &choices))
        sw_buf_printf(out, " (%s)", choices.p);
    sw_buf_free(&choices);
}

void cli_put_synopsis(const struct sw_operation *op, struct sw_buf *out)
{
    const struct sw_arg *arg;

    sw_buf_printf(out, "shouwang %s", op->name);
    for (size_t i = 0; (arg = sw_operation_arg(op, i)) != NULL; i++) {
        if (!arg->is_required && !arg->is_positional)
            continue;
        sw_buf_cstr(out, arg->is_required ? " " : " [");
        cli_put_arg(arg, out);
        sw_buf_cstr(out, arg->is_required ? "" : "]");
    }
    sw_buf_printf(out, " [%s…]", _("OPTION"));
}

/* Returns the length of the next piece of `text` that must stay on one line: a word with its
 * trailing space or '|', or one Chinese character with any punctuation after it. */
static size_t next_piece(struct sw_str text)
{
    bool is_chinese = sw_utf8_width(sw_utf8_prefix(text, 1)) == 2;
    size_t n = sw_utf8_prefix(text, 1).n;

    while (n < text.n && text.p[n - 1] != ' ' && text.p[n - 1] != '|') {
        struct sw_str c = sw_utf8_prefix(sw_str_sub(text, n, text.n), 1);
        bool is_stop = c.p[0] == ' ' || memmem("，。；：、）", 18, c.p, c.n) != NULL;

        if (!is_stop && (is_chinese || sw_utf8_width(c) == 2))
            break;
        n += c.n;
    }
    return n;
}

/* Prints `label`, and beside it `text`, wrapped and indented by `indent` columns. */
static void print_entry(struct sw_str label, size_t indent, struct sw_str text, FILE *to)
{
    size_t column = sw_utf8_width(label);
    struct sw_buf line = {0};

    sw_buf_printf(&line, "%.*s", SW_STR_ARG(label));
    for (bool is_first = true; text.n > 0; is_first = false) {
        struct sw_str piece = sw_str_sub(text, 0, next_piece(text));

        if (is_first ? column > 0 && column + 2 > indent
                     : column + sw_utf8_width(sw_str_trim(piece)) > WIDTH) {
            fprintf(to, "%.*s\n", (int)(line.n - (line.p[line.n - 1] == ' ')), line.p);
            sw_buf_clear(&line);
            column = 0;
        }
        for (; column < indent; column++)
            sw_buf_char(&line, ' ');
        sw_buf_str(&line, piece);
        column += sw_utf8_width(piece);
        text = sw_str_sub(text, piece.n, text.n);
    }
    fprintf(to, "%.*s\n", SW_STR_ARG(sw_buf_view(&line)));
    sw_buf_free(&line);
}

/* Prints a noun with its common verbs, or with its description if it is a command by itself. */
static void print_verbs(const struct cli_noun *noun, FILE *to)
{
    const struct sw_operation *op;
    struct sw_buf label = {0};
    struct sw_buf verbs = {0};

    sw_buf_printf(&label, "  %s", noun->name);
    for (size_t at = 0; (op = cli_next_command(noun->name, CLI_COMMON, &at)) != NULL;) {
        const char *space = strchr(op->name, ' ');

        if (space != NULL)
            sw_buf_printf(&verbs, "%s%s", verbs.n > 0 ? ", " : "", space + 1);
    }
    print_entry(sw_buf_view(&label), NOUN_WIDTH,
                verbs.n > 0 ? sw_buf_view(&verbs) : sw_str(_(noun->description)), to);
    sw_buf_free(&label);
    sw_buf_free(&verbs);
}

void cli_print_overview(FILE *to)
{
    const char *section = NULL; /* the heading that is still to be printed */

    fprintf(to, "%s\n",
            _("usage: shouwang [--config FILE] COMMAND [--format table|json|csv|xlsx] [--help]"));
    fprintf(to, "\n%s\n", _("Everyday commands"));
    for (const struct cli_step *step = cli_first_steps; step->command != NULL; step++)
        fprintf(to, "  %-27s %s\n", step->command, _(step->purpose));
    for (const struct cli_noun *noun = cli_nouns; noun->name != NULL; noun++) {
        if (noun->section != NULL)
            section = noun->section;
        if (!cli_has_commands(noun->name, CLI_COMMON))
            continue;
        if (section != NULL)
            fprintf(to, "\n%s\n", _(section));
        section = NULL;
        print_verbs(noun, to);
    }
    fputc('\n', to);
    print_entry(SW_STR(""), 0,
                sw_str(_("`shouwang NOUN` describes the commands of a noun, and `shouwang NOUN "
                         "VERB --help` explains one. `shouwang help --all` also lists the rarer "
                         "commands, and `man shouwang` begins with an introduction.")),
                to);
}

void cli_print_noun(const char *noun, FILE *to)
{
    const struct sw_operation *op;
    struct sw_buf label = {0};

    for (size_t at = 0; (op = cli_next_command(noun, CLI_ALL, &at)) != NULL;) {
        sw_buf_clear(&label);
        sw_buf_printf(&label, "  %s", op->name);
        print_entry(sw_buf_view(&label), OPTION_WIDTH, sw_str(_(op->summary)), to);
    }
    sw_buf_free(&label);
}

void cli_print_all_commands(FILE *to)
{
    for (const struct cli_noun *noun = cli_nouns; noun->name != NULL; noun++) {
        fprintf(to, "%s%s\n", noun == cli_nouns ? "" : "\n", _(noun->description));
        cli_print_noun(noun->name, to);
    }
}

void cli_print_usage(const struct sw_operation *op, FILE *to)
{
    struct sw_buf synopsis = {0};

    cli_put_synopsis(op, &synopsis);
    fprintf(to, _("usage: %s\n"), synopsis.p);
    sw_buf_free(&synopsis);
}

static void print_arg(const struct sw_operation *op, const struct sw_arg *arg, FILE *to)
{
    struct sw_buf label = {0};
    struct sw_buf text = {0};

    sw_buf_cstr(&label, "  ");
    if (arg->short_name != 0)
        sw_buf_printf(&label, "-%c, ", arg->short_name);
    cli_put_arg(arg, &label);
    cli_put_arg_help(op, arg, &text);
    print_entry(sw_buf_view(&label), OPTION_WIDTH, sw_buf_view(&text), to);
    sw_buf_free(&label);
    sw_buf_free(&text);
}

void cli_print_help(const struct sw_operation *op, FILE *to)
{
    const struct sw_arg *arg;

    cli_print_usage(op, to);
    fputc('\n', to);
    print_entry(SW_STR(""), 0, sw_str(_(op->summary)), to);
    if (op->details != NULL) {
        fputc('\n', to);
        print_entry(SW_STR(""), 0, sw_str(_(op->details)), to);
    }
    fprintf(to, "\n%s\n", _("Arguments and options:"));
    for (size_t i = 0; (arg = sw_operation_arg(op, i)) != NULL; i++)
        print_arg(op, arg, to);
    if (op->dry_run != NULL)
        print_arg(op, &cli_yes_option, to);
    for (arg = cli_common_options; arg->name != NULL; arg++)
        print_arg(op, arg, to);
    if (op->needs_person)
        fprintf(to, "\n%s\n", _("This is done in the workbench, not on the command line."));
    else
        fprintf(to, "\n%s\n  shouwang %s%s%s\n", _("Example:"), op->name,
                op->example[0] == '\0' ? "" : " ", op->example);
}
