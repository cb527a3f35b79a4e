/* cli.h - what the verbs of `shouwang` share. Private to ctl.
 *
 * Exit codes are promtool's: 0 good, 1 something is invalid or failed, 2 wrong usage, 3 warnings
 * with --lint-fatal. Lists go to stdout, everything else to stderr; --json for programs. */
#ifndef CLI_CLI_H
#define CLI_CLI_H

#include "config/config.h"
#include <shouwang/base/arena.h>
#include <shouwang/base/buf.h>
#include <shouwang/base/err.h>
#include <shouwang/engine/lists.h>
#include <stdio.h>

enum { CLI_GOOD = 0, CLI_FAILED = 1, CLI_USAGE = 2, CLI_LINT = 3 };

struct sw_ruleset;

/* Options every verb understands; the rest of argv is the verb's own. */
struct cli {
    const char *config_path;
    struct sw_config *config; /* NULL until cli_config() */
    bool json;
    struct sw_ruleset *rules; /* NULL until cli_rules(), and when they cannot be used */
    bool has_looked_for_rules;
    struct sw_arena arena; /* what cli_id() and its kin return; until the end */
};

struct cli_verb {
    const char *name; /* "cases list" */
    const char *usage, *help;
    int (*run)(struct cli *c, int argc, char **argv); /* NULL: of a list, shows it */
};

int cli_status(struct cli *c, int argc, char **argv);
int cli_cases_list(struct cli *c, int argc, char **argv);
int cli_cases_sample(struct cli *c, int argc, char **argv);
int cli_case_act(struct cli *c, int argc, char **argv);
int cli_case_states(struct cli *c, int argc, char **argv);
int cli_login(struct cli *c, int argc, char **argv);
int cli_logout(struct cli *c, int argc, char **argv);
int cli_texts(struct cli *c, int argc, char **argv);
int cli_measures(struct cli *c, int argc, char **argv);
int cli_cases_show(struct cli *c, int argc, char **argv);
int cli_queue_show(struct cli *c, int argc, char **argv);
int cli_figures(struct cli *c, int argc, char **argv);
int cli_households_list(struct cli *c, int argc, char **argv);
int cli_feeds_areas(struct cli *c, int argc, char **argv);
int cli_report(struct cli *c, int argc, char **argv);
int cli_tasks_list(struct cli *c, int argc, char **argv);
int cli_tasks_areas(struct cli *c, int argc, char **argv);
int cli_rejected_list(struct cli *c, int argc, char **argv);
int cli_rejected_show(struct cli *c, int argc, char **argv);
int cli_rejected_retry(struct cli *c, int argc, char **argv);
int cli_rejected_drop(struct cli *c, int argc, char **argv);
int cli_feeds_show(struct cli *c, int argc, char **argv);
int cli_feeds_tap(struct cli *c, int argc, char **argv);
int cli_feeds_compare(struct cli *c, int argc, char **argv);
int cli_feeds_settle(struct cli *c, int argc, char **argv);
int cli_person_erase(struct cli *c, int argc, char **argv);
int cli_parked_drop(struct cli *c, int argc, char **argv);
int cli_mismatch_accept(struct cli *c, int argc, char **argv);
int cli_mismatch_decline(struct cli *c, int argc, char **argv);
int cli_gateways_list(struct cli *c, int argc, char **argv);
int cli_gateways_test(struct cli *c, int argc, char **argv);
int cli_render(struct cli *c, int argc, char **argv);
int cli_storm_release(struct cli *c, int argc, char **argv);
int cli_warnings_done(struct cli *c, int argc, char **argv);
int cli_replies_done(struct cli *c, int argc, char **argv);
int cli_replies_place(struct cli *c, int argc, char **argv);
int cli_storm_discard(struct cli *c, int argc, char **argv);
int cli_storm_undo(struct cli *c, int argc, char **argv);
int cli_retract(struct cli *c, int argc, char **argv);
int cli_silence_add(struct cli *c, int argc, char **argv);
int cli_silence_end(struct cli *c, int argc, char **argv);
int cli_explain(struct cli *c, int argc, char **argv);
int cli_case_proof(struct cli *c, int argc, char **argv);
int cli_verify(struct cli *c, int argc, char **argv);
int cli_backup(struct cli *c, int argc, char **argv);
int cli_restore(struct cli *c, int argc, char **argv);
int cli_why(struct cli *c, int argc, char **argv);
int cli_publish(struct cli *c, int argc, char **argv);
int cli_gaps_list(struct cli *c, int argc, char **argv);
int cli_gaps_drop(struct cli *c, int argc, char **argv);
int cli_keygen(struct cli *c, int argc, char **argv);
int cli_import(struct cli *c, int argc, char **argv);
int cli_history_end(struct cli *c, int argc, char **argv);
int cli_check_rules(struct cli *c, int argc, char **argv);
int cli_check_config(struct cli *c, int argc, char **argv);
int cli_test_rules(struct cli *c, int argc, char **argv);
int cli_params_csv(struct cli *c, int argc, char **argv);
int cli_params_yaml(struct cli *c, int argc, char **argv);
int cli_rules_list(struct cli *c, int argc, char **argv);
int cli_rules_read(struct cli *c, int argc, char **argv);
int cli_rules_explain(struct cli *c, int argc, char **argv);
int cli_rules_preview(struct cli *c, int argc, char **argv);
int cli_rules_history(struct cli *c, int argc, char **argv);
int cli_rules_diff(struct cli *c, int argc, char **argv);
int cli_rules_rollback(struct cli *c, int argc, char **argv);
int cli_gateways_setup(struct cli *c, int argc, char **argv);
int cli_reload(struct cli *c, int argc, char **argv);
int cli_queue_release(struct cli *c, int argc, char **argv);
int cli_queue_shape(struct cli *c, int argc, char **argv);
int cli_queue_pause(struct cli *c, int argc, char **argv);
int cli_queue_resume(struct cli *c, int argc, char **argv);
int cli_queue_retry(struct cli *c, int argc, char **argv);
int cli_queue_drop(struct cli *c, int argc, char **argv);
int cli_clock_confirm(struct cli *c, int argc, char **argv);
int cli_eval(struct cli *c, int argc, char **argv);
int cli_schema(struct cli *c, int argc, char **argv);
int cli_version(struct cli *c, int argc, char **argv);

/* The configuration, read once; findings are printed. NULL: it cannot be used. */
const struct sw_config *cli_config(struct cli *c);
/* Its gateways, for the caller to free; NULL: findings were printed. */
struct sw_gateways *cli_gateways(struct cli *c);
/* The rule folder named on a verb's command line, else the configuration's; NULL: there is none. */
const char *cli_rules_folder(struct cli *c, int argc, char **argv);
/* versions.c: the rules of a folder or, by its number, of an activation; `called` gets how people
 * know them. `typed` NULL: the configuration's folder, or the newest activation. NULL: told why. */
struct sw_ruleset *cli_rules_of(struct cli *c, const char *typed, bool newest,
                                struct sw_buf *called);
/* What was set on the pages and holds now; empty also while no configuration has been read. */
struct sw_str cli_tuned(struct cli *c);
/* A line of `status`: since when the rules are active, and by whom. */
void cli_show_activation(struct cli *c);
/* Whether that is such a number, and no folder. */
bool cli_is_activation(const char *typed, int64_t *number);
/* The rules of the configuration's folder, compiled once; NULL: they cannot be used, and nobody is
 * told why. */
const struct sw_ruleset *cli_rules(struct cli *c);
/* filters.c: what an option chooses rows by can be there, or is empty; else it was told. A label as
 * lists show it becomes its word. Words that rules name are not held against rules that cannot be
 * read. */
bool cli_is_state(struct cli *c, struct sw_str *word);
bool cli_is_outcome(struct cli *c, struct sw_str *word);
bool cli_is_level(struct cli *c, struct sw_str *word);
bool cli_is_fate(struct sw_str *word);
bool cli_is_refusal(struct sw_str *word);
/* The feed of this name in these rules; SW_NONE: told which there are. */
uint32_t cli_feed(const struct sw_ruleset *rs, const char *name);
/* What somebody does on a case, by its word or as pages call it: 不属实. NULL: it may be several,
 * which was told; what is none of them stays. */
const char *cli_case_event(const char *typed);
bool cli_is_area(struct sw_str code);
/* ids.c: what was typed or pasted as an id, without what a list, a page or a message had around it:
 * "household/H1", "（H1）", "个案107"; and places, cadres and teams by
 * their names while the daemon is there to tell whose they are. `kind` is the word of subjects:
 * "household", "case" … An id that says it is of another kind keeps that word, so that nobody finds
 * it. NULL stays NULL. */
const char *cli_id(struct cli *c, const char *kind, const char *typed);
/* The same where several kinds can stand; kind "": it does not say. */
struct cli_named {
    const char *kind, *id;
};
struct cli_named cli_named(struct cli *c, const char *typed);
/* A number that counts from 1, as of a case; false: it is none. */
bool cli_number(struct cli *c, const char *kind, const char *typed, int64_t *out);
/* A phone as it is stored; a name or a cadre's id as they are. */
const char *cli_phone(struct cli *c, const char *typed);
/* "2026-11" to the first instant of that month or, `after`, of the one behind it; false: told. */
bool cli_month(const char *text, bool after, sw_time *out);
/* The rules that this may be called: 因病, a rule's label or its name, as a JSON array; false: none
 * is, which was told. */
bool cli_causes(struct cli *c, const char *typed, struct sw_buf *out);
/* A rule by its name or, as most lists call it, by its label; `rs` NULL: by its name only. */
const char *cli_rule(struct cli *c, const struct sw_ruleset *rs, const char *typed);
/* Whom the case is about that was named instead of a household or area; false: it is none. */
bool cli_subject_of_case(struct cli *c, const char *typed, struct sw_buf *subject);
/* A verb that prints something of the rules in that folder. */
int cli_print_rules(struct cli *c, int argc, char **argv,
                    void (*put)(const struct sw_ruleset *rs, struct sw_buf *out));
/* Print "shouwang: …" to stderr; returns CLI_FAILED. */
int cli_fail(const char *fmt, ...) SW_PRINTF(1, 2);
/* Value of `--name value` or `--name=value` taken out of argv; NULL: not given. */
const char *cli_option(int *argc, char **argv, const char *name);
bool cli_flag(int *argc, char **argv, const char *name);
/* True when options are left that no one knows (told to stderr). */
bool cli_unknown_options(int argc, char **argv);

/* One request to the running daemon; its status, 0 with *err: not reachable. */
int cli_request(struct cli *c, const char *method, const char *path, struct sw_buf *body,
                struct sw_err *err);

/* The same of a POST; the answer is printed. */
int cli_tell(struct cli *c, const char *path);

/* What --area names: a code or its beginning. The codes that the same places had before or have now
 * as a JSON array; empty with a word to stderr when the daemon does not answer. */
void cli_area_codes(struct cli *c, struct sw_str area, struct sw_buf *out);

/* The answer to `GET path`, in `arena`; NULL: there is none, which was told, unless there is no
 * such thing (404) and `is_there` can say so. */
struct sw_json *cli_ask(struct cli *c, struct sw_arena *arena, const char *path, bool *is_there);
/* How a gateway of the status stands, in words. */
void cli_tell_gateway(const struct sw_json *g, struct sw_buf *out);
/* A verb that shows a list of the running daemon; --json: an entry a line. */
int cli_show_list(struct cli *c, int argc, char **argv, const struct sw_county_list *l);
/* The same of lists that stand in an answer: its `member`, NULL: itself; `show` is for people. */
int cli_show_member(struct cli *c, int argc, char **argv, const char *path, const char *member,
                    void (*show)(const struct sw_json *list));

/* ---- tables: columns by display width, a Chinese character is two wide --------------------- */

enum cli_align { CLI_LEFT, CLI_RIGHT };

struct cli_column {
    const char *title; /* N_() */
    enum cli_align align;
};

struct cli_table;
struct cli_table *cli_table_new(const struct cli_column *columns, size_t n);
/* Cells of one row after another; copied. */
void cli_table_cell(struct cli_table *t, struct sw_str text);
void cli_table_print(struct cli_table *t, FILE *to); /* and free; NULL: only that */
void cli_table_csv(struct cli_table *t);             /* to stdout for spreadsheets, and free */
/* A list of objects as their columns say. */
struct cli_table *cli_table_of(const struct sw_column *column, size_t n,
                               const struct sw_json *rows);
void cli_show_rows(const struct sw_column *column, size_t n, const struct sw_json *rows);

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
int cli_open_store(struct cli *c, struct sw_query **q);
/* A list that is asked of it. What each does once its own options are taken: --limit, the store,
 * a table, CSV or lines of JSON. */
struct cli_asked {
    const struct sw_column *columns;
    size_t n;
    enum sw_code (*ask)(struct sw_query *q, void *filter, uint32_t limit, struct cli_rows *l,
                        struct sw_err *err);
};
int cli_show_asked(struct cli *c, int argc, char **argv, const struct cli_asked *what,
                   void *filter);
/* The county as the log has it, beside the service; the caller's own. */
int cli_open_engine(struct cli *c, struct sw_engine **e);
/* Members for a case's row, all but its number and causes: lists and proofs show each in their way.
 */
struct sw_case_row;
struct sw_jw;
void cli_put_case(struct sw_jw *w, const struct sw_case_row *r);
/* "138****8001"; empty when it is no phone. */
void cli_mask_phone(struct sw_str to, char out[16]);

/* when.c: instants in the county's time zone; how far it is ahead of UTC then, in seconds. */
void cli_when_begin(struct cli *c);
void cli_when_end(void);
const char *cli_when(sw_time at, char out[32]);
int32_t cli_utc_offset(sw_time at);
/* Before something is dated by this machine's clock; false: the daemon does not believe it, which
 * was told. Without a daemon nothing speaks against it. */
bool cli_clock_is_right(struct cli *c);
/* The names of states, for tables. */
const char *cli_step(struct sw_str word);  /* of a case: "raised" -> "预警" */
const char *cli_label(struct sw_str word); /* "open" -> "待核实" by LANG */

#endif
