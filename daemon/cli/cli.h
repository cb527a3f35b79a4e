/* cli.h - what the verbs of `shouwang` share. Private to ctl.
 *
 * Exit codes are promtool's: 0 good, 1 something is invalid or failed, 2 wrong usage, 3 warnings
 * with --lint-fatal. Lists go to stdout, everything else to stderr; --json for programs. */
#ifndef CLI_CLI_H
#define CLI_CLI_H

#include "api/ids.h"
#include "config/config.h"
#include <shouwang/base/arena.h>
#include <shouwang/base/buf.h>
#include <shouwang/base/err.h>
#include <shouwang/engine/lists.h>
#include <shouwang/report/local_time.h>
#include <shouwang/report/text_table.h>
#include <stdio.h>

enum { CLI_GOOD = 0, CLI_FAILED = 1, CLI_USAGE = 2, CLI_LINT = 3 };

struct sw_ruleset;

bool cli_run_legacy(int matched, int argc, char **argv, const char *config, bool wants_help,
                    int *status);

struct cli_verb {
    const char *name; /* "cases list" */
    const char *usage, *help;
    int (*run)(struct sw_call *c, int argc, char **argv); /* NULL: of a list, shows it */
};

int cli_publish(struct sw_call *c, int argc, char **argv);
int cli_import(struct sw_call *c, int argc, char **argv);
int cli_history_end(struct sw_call *c, int argc, char **argv);

/* Print "shouwang: …" to stderr; returns CLI_FAILED. */
int cli_fail(const char *fmt, ...) SW_PRINTF(1, 2);
/* Value of `--name value` or `--name=value` taken out of argv; NULL: not given. */
const char *cli_option(int *argc, char **argv, const char *name);
bool cli_flag(int *argc, char **argv, const char *name);
/* True when options are left that no one knows (told to stderr). */
bool cli_unknown_options(int argc, char **argv);

/* One request to the running daemon; its status, 0 with *err: not reachable. */
int cli_request(struct sw_call *c, const char *method, const char *path, struct sw_buf *body,
                struct sw_err *err);

/* The same of a POST; the answer is printed. */
int cli_tell(struct sw_call *c, const char *path);

/* The answer to `GET path`, in `arena`; NULL: there is none, which was told, unless there is no
 * such thing (404) and `is_there` can say so. */
struct sw_json *cli_ask(struct sw_call *c, struct sw_arena *arena, const char *path,
                        bool *is_there);
/* The same of lists that stand in an answer: its `member`, NULL: itself; `show` is for people. */
int cli_show_member(struct sw_call *c, int argc, char **argv, const char *path, const char *member,
                    void (*show)(const struct sw_json *list));

/* Rows of cells: lines of JSON, an array in some document, or a list for people. */
struct cli_rows {
    struct sw_jw *into; /* NULL: none */
    bool lines;
    struct sw_arena arena;
    struct sw_json rows, *last; /* for people */
    size_t n;
};
void cli_put_row(struct cli_rows *l, const struct sw_column *column, const struct sw_cell *cell,
                 size_t n);
#define CLI_PUT_ROW(l, columns, ROW)                                                               \
    cli_put_row(l, columns, (const struct sw_cell[]){ROW(SW_VALUE)}, SW_COUNTOF(columns))
/* To stdout, and free. */
void cli_put_line(struct sw_buf *line);

/* ---- progress ----------------------------------------------------------------------------- */

struct cli_progress {
    const char *what;
    uint64_t total, done, refused;
    sw_time begun, shown;
    bool on_terminal;
};
void cli_progress_begin(struct cli_progress *p, const char *what, uint64_t total);
void cli_progress_step(struct cli_progress *p, uint64_t done, uint64_t refused);
void cli_progress_end(struct cli_progress *p);
/* A line to stderr, in the place of the bar where one is drawn. */
void cli_progress_say(const struct cli_progress *p, const char *fmt, ...) SW_PRINTF(2, 3);

/* The configured database, for reading; CLI_FAILED was told why. */
struct sw_query;
int cli_open_store(struct sw_call *c, struct sw_query **q);
/* A list that is asked of it. What each does once its own options are taken: --limit, the store,
 * a table, CSV or lines of JSON. */
struct cli_asked {
    const struct sw_column *columns;
    size_t n;
    enum sw_code (*ask)(struct sw_query *q, void *filter, uint32_t limit, struct cli_rows *l,
                        struct sw_err *err);
};
int cli_show_asked(struct sw_call *c, int argc, char **argv, const struct cli_asked *what,
                   void *filter);
/* The county as the log has it, beside the service; the caller's own. */
int cli_open_engine(struct sw_call *c, struct sw_engine **e);

/* Before something is dated by this machine's clock; false: the daemon does not believe it, which
 * was told. Without a daemon nothing speaks against it. */
bool cli_clock_is_right(struct sw_call *c);

#endif
