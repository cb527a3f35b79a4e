/* help_internal.h - help texts that are generated from the operation table. Private to cli/. */
#ifndef CLI_HELP_INTERNAL_H
#define CLI_HELP_INTERNAL_H

#include "table_internal.h"

/* The options that every command accepts. The array ends with an entry whose name is NULL. */
extern const struct sw_arg cli_common_options[];
/* The option of the commands that cannot be undone. */
extern const struct sw_arg cli_yes_option;

/* A command that operators often need, and its purpose. */
struct cli_step {
    const char *command, *purpose;
};
/* The commands with which the help and the manual page begin. A NULL command ends the array. */
extern const struct cli_step cli_first_steps[];

/* Appends an option's name, such as "--if-state". */
void cli_put_option(const struct sw_arg *arg, struct sw_buf *out);
/* Appends an argument as help texts show it, such as "--until DATE" or "FILE…". */
void cli_put_arg(const struct sw_arg *arg, struct sw_buf *out);
/* Appends the description of an argument of `op`, followed by its fixed values. */
void cli_put_arg_help(const struct sw_operation *op, const struct sw_arg *arg, struct sw_buf *out);
/* Appends a command with its positional and required arguments. */
void cli_put_synopsis(const struct sw_operation *op, struct sw_buf *out);

/* Prints the first steps, and then each noun with its common verbs. */
void cli_print_overview(FILE *to);
/* Prints the name and summary of every command of a noun, such as "gateway". */
void cli_print_noun(const char *noun, FILE *to);
/* Prints every noun with its description and all its commands. */
void cli_print_all_commands(FILE *to);
/* Prints a command's synopsis as a line of usage. */
void cli_print_usage(const struct sw_operation *op, FILE *to);
/* Prints a command's usage, description, arguments and example. */
void cli_print_help(const struct sw_operation *op, FILE *to);

/* Prints the manual page shouwang(1) in roff, in the current language. */
void cli_print_manual(enum cli_selection selection, FILE *to);
/* Prints the words that may follow the `argc` words typed so far, one per line and possibly with
 * repeats. `command` is the operation that those words name, or NULL. */
void cli_print_completions(const struct sw_operation *command, int argc, char **argv, FILE *to);

#endif
