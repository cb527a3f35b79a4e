/* help.c - generates the help texts of `shouwang` from the operation table. */
#include "help.h"
#include <shouwang/base/utf8.h>

enum { WIDTH = 80, SECTION_WIDTH = 11, OPTION_WIDTH = 26 };

const struct sw_operation *cli_command_at(size_t i)
{
    const struct sw_operation *op;

    for (size_t k = 0; (op = sw_operation_at(k)) != NULL && (op->needs_person || i-- > 0); k++) {}
    return op;
}

struct sw_str cli_noun(const struct sw_operation *op)
{
    return (struct sw_str){op->name, strcspn(op->name, " ")};
}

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

/* Appends the name of the command `op`, followed by the verbs of the next commands in its table
 * that have the same noun (first word), as in "storm list|release". Returns the table row after the
 * last of these commands. */
static const struct sw_operation *put_verbs(const struct sw_operation *op, struct sw_buf *out)
{
    /* the command's first word and the space after it, such as "storm " */
    struct sw_str prefix = {op->name, cli_noun(op).n + 1};

    sw_buf_cstr(out, op->name);
    for (op++; op->name != NULL && sw_str_starts(sw_str(op->name), prefix); op++) {
        if (!op->needs_person)
            sw_buf_printf(out, "|%s", op->name + prefix.n);
    }
    return op;
}

/* Returns the column at which the commands `text` end when print_entry() has wrapped them. */
static size_t end_column(struct sw_str text)
{
    size_t column = SECTION_WIDTH;

    for (size_t n; text.n > 0; text = sw_str_sub(text, n, text.n)) {
        n = next_piece(text);
        column = (column + n > WIDTH ? SECTION_WIDTH : column) + n;
    }
    return column;
}

/* Prints one section of the command overview: the commands of the i-th noun (sw_noun_at()) and of
 * the following nouns that have the same section heading. A noun starts a new line unless its first
 * verb fits on the current one. Returns the index of the next section's first noun. */
static size_t print_section(size_t i, FILE *to)
{
    const char *section = sw_noun_at(i)->section;
    struct sw_str label = sw_str(_(section));
    struct sw_buf line = {0};
    struct sw_buf verbs = {0};

    for (; sw_noun_at(i) != NULL && strcmp(sw_noun_at(i)->section, section) == 0; i++) {
        for (const struct sw_operation *op = sw_noun_at(i)->operations; op->name != NULL;) {
            sw_buf_clear(&verbs);
            op = put_verbs(op, &verbs);
            if (line.n > 0 &&
                end_column(sw_buf_view(&line)) + strlen(", |") + strcspn(verbs.p, "|") > WIDTH) {
                print_entry(label, SECTION_WIDTH, sw_buf_view(&line), to);
                sw_buf_clear(&line);
                label = SW_STR("");
            }
            sw_buf_printf(&line, "%s%s", line.n > 0 ? ", " : "", verbs.p);
        }
    }
    print_entry(label, SECTION_WIDTH, sw_buf_view(&line), to);
    sw_buf_free(&line);
    sw_buf_free(&verbs);
    return i;
}

void cli_print_overview(FILE *to)
{
    fprintf(to, "%s\n",
            _("usage: shouwang [--config FILE] COMMAND [--format table|json|csv|xlsx] [--help]"));
    for (size_t i = 0; sw_noun_at(i) != NULL;)
        i = print_section(i, to);
}

void cli_print_summary(const struct sw_operation *op, FILE *to)
{
    struct sw_buf label = {0};

    sw_buf_printf(&label, "  %s", op->name);
    print_entry(sw_buf_view(&label), OPTION_WIDTH, sw_str(_(op->summary)), to);
    sw_buf_free(&label);
}

void cli_print_usage(const struct sw_operation *op, FILE *to)
{
    struct sw_buf synopsis = {0};

    cli_put_synopsis(op, &synopsis);
    fprintf(to, _("usage: %s\n"), synopsis.p);
    sw_buf_free(&synopsis);
}

static void print_arg(const struct sw_arg *arg, FILE *to)
{
    struct sw_buf label = {0};
    struct sw_buf text = {0};

    sw_buf_cstr(&label, "  ");
    if (arg->short_name != 0)
        sw_buf_printf(&label, "-%c, ", arg->short_name);
    cli_put_arg(arg, &label);
    sw_buf_cstr(&text, _(arg->help));
    if (arg->choices != NULL)
        sw_buf_printf(&text, " (%s)", arg->choices);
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
        print_arg(arg, to);
    for (arg = cli_common_options; arg->name != NULL; arg++)
        print_arg(arg, to);
    if (op->needs_person)
        fprintf(to, "\n%s\n", _("This is done in the workbench, not on the command line."));
    else
        fprintf(to, "\n%s\n  shouwang %s%s%s\n", _("Example:"), op->name,
                op->example[0] == '\0' ? "" : " ", op->example);
}
