/* table_internal.h - the nouns and commands that the command line offers. Private to cli/. */
#ifndef CLI_TABLE_INTERNAL_H
#define CLI_TABLE_INTERNAL_H

#include "api/operation.h"

/* The first word of a command, such as "case". The texts are marked with N_(). */
struct cli_noun {
    const char *name;
    const char *description;
    const char *section; /* the heading of the help's section that begins here, or NULL */
};

/* All nouns in the order of the help. The array ends with an entry whose name is NULL. */
extern const struct cli_noun cli_nouns[];

/* Returns the i-th of all operations that the tool knows, or NULL after the last. */
const struct sw_operation *cli_operation_at(size_t i);
/* The commands to go through: those marked `is_common`, or all. */
enum cli_selection { CLI_COMMON, CLI_ALL };
/* Returns the next command of `noun`, or of any noun if that is NULL, and NULL after the last.
 * *position starts at 0. Operations that need a logged-in person are skipped, because only the
 * workbench can call them. */
const struct sw_operation *cli_next_command(const char *noun, enum cli_selection selection,
                                            size_t *position);
/* Checks whether the noun has any command in the selection. */
bool cli_has_commands(const char *noun, enum cli_selection selection);

#endif
