/* versions.h - what `reload`, `rules history`, `rules diff` and `rules rollback` share. Private to
 * ctl. */
#ifndef CLI_VERSIONS_H
#define CLI_VERSIONS_H

#include "cli.h"
#include <shouwang/rules/ruleset.h>
#include <shouwang/store/query.h>

/* Whose word it is that rules become active: options taken out of argv. */
struct cli_word {
    const char *by, *reason;
    bool releases;
    const char *ending; /* code of the list of orange and red cases that may be closed */
    const char *tuned;  /* of a rollback: what was, then */
};
struct cli_word cli_word(int *argc, char **argv);
/* Both are said or none; both where they are `wanted`, and for what is held. Else it was told. */
bool cli_word_is_whole(const struct cli_word *w, bool wanted);
/* The daemon takes the files anew. CLI_GOOD: they are active, or will be when the daemon has tried
 * them, which was told. */
int cli_activate(struct sw_call *c, const char *origin, const struct cli_word *w);

/* The files of an activation by its number, 0: the newest, -1: the one before; `called` gets how
 * people know it. */
struct sw_bundle *cli_stored_bundle(struct sw_query *q, int64_t number, struct sw_buf *called,
                                    struct sw_err *err);

#endif
