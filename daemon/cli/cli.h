/* cli.h - what the verbs of `shouwang` share. Private to ctl.
 *
 * Exit codes are promtool's: 0 good, 1 something is invalid or failed, 2 wrong usage, 3 warnings
 * with --lint-fatal. Lists go to stdout, everything else to stderr; --json for programs. */
#ifndef CLI_CLI_H
#define CLI_CLI_H

#include "service/config.h"
#include <shouwang/base/arena.h>
#include <shouwang/base/buf.h>
#include <shouwang/base/err.h>
#include <shouwang/engine/lists.h>
#include <stdio.h>

enum { CTL_GOOD = 0, CTL_FAILED = 1, CTL_USAGE = 2, CTL_LINT = 3 };

struct sw_ruleset;

/* Options every verb understands; the rest of argv is the verb's own. */
struct ctl {
    const char *config_path;
    struct sw_config *config; /* NULL until ctl_config() */
    bool json;
    struct sw_ruleset *rules; /* NULL until ctl_rules(), and when they cannot be used */
    bool has_looked_for_rules;
    struct sw_arena arena; /* what ctl_id() and its kin return; until the end */
};

struct ctl_verb {
    const char *name; /* "cases list" */
    const char *usage, *help;
    int (*run)(struct ctl *c, int argc, char **argv); /* NULL: of a list, shows it */
};

int ctl_status(struct ctl *c, int argc, char **argv);
int ctl_cases_list(struct ctl *c, int argc, char **argv);
int ctl_cases_sample(struct ctl *c, int argc, char **argv);
int ctl_case_act(struct ctl *c, int argc, char **argv);
int ctl_case_states(struct ctl *c, int argc, char **argv);
int ctl_login(struct ctl *c, int argc, char **argv);
int ctl_logout(struct ctl *c, int argc, char **argv);
int ctl_texts(struct ctl *c, int argc, char **argv);
int ctl_measures(struct ctl *c, int argc, char **argv);
int ctl_cases_show(struct ctl *c, int argc, char **argv);
int ctl_queue_show(struct ctl *c, int argc, char **argv);
int ctl_figures(struct ctl *c, int argc, char **argv);
int ctl_households_list(struct ctl *c, int argc, char **argv);
int ctl_feeds_areas(struct ctl *c, int argc, char **argv);
int ctl_report(struct ctl *c, int argc, char **argv);
int ctl_tasks_list(struct ctl *c, int argc, char **argv);
int ctl_tasks_areas(struct ctl *c, int argc, char **argv);
int ctl_rejected_list(struct ctl *c, int argc, char **argv);
int ctl_rejected_show(struct ctl *c, int argc, char **argv);
int ctl_rejected_retry(struct ctl *c, int argc, char **argv);
int ctl_rejected_drop(struct ctl *c, int argc, char **argv);
int ctl_feeds_show(struct ctl *c, int argc, char **argv);
int ctl_feeds_tap(struct ctl *c, int argc, char **argv);
int ctl_feeds_compare(struct ctl *c, int argc, char **argv);
int ctl_feeds_settle(struct ctl *c, int argc, char **argv);
int ctl_person_erase(struct ctl *c, int argc, char **argv);
int ctl_parked_drop(struct ctl *c, int argc, char **argv);
int ctl_mismatch_accept(struct ctl *c, int argc, char **argv);
int ctl_mismatch_decline(struct ctl *c, int argc, char **argv);
int ctl_gateways_list(struct ctl *c, int argc, char **argv);
int ctl_gateways_test(struct ctl *c, int argc, char **argv);
int ctl_render(struct ctl *c, int argc, char **argv);
int ctl_storm_release(struct ctl *c, int argc, char **argv);
int ctl_warnings_done(struct ctl *c, int argc, char **argv);
int ctl_replies_done(struct ctl *c, int argc, char **argv);
int ctl_replies_place(struct ctl *c, int argc, char **argv);
int ctl_storm_discard(struct ctl *c, int argc, char **argv);
int ctl_storm_undo(struct ctl *c, int argc, char **argv);
int ctl_retract(struct ctl *c, int argc, char **argv);
int ctl_silence_add(struct ctl *c, int argc, char **argv);
int ctl_silence_end(struct ctl *c, int argc, char **argv);
int ctl_explain(struct ctl *c, int argc, char **argv);
int ctl_case_proof(struct ctl *c, int argc, char **argv);
int ctl_verify(struct ctl *c, int argc, char **argv);
int ctl_backup(struct ctl *c, int argc, char **argv);
int ctl_restore(struct ctl *c, int argc, char **argv);
int ctl_why(struct ctl *c, int argc, char **argv);
int ctl_publish(struct ctl *c, int argc, char **argv);
int ctl_gaps_list(struct ctl *c, int argc, char **argv);
int ctl_gaps_drop(struct ctl *c, int argc, char **argv);
int ctl_keygen(struct ctl *c, int argc, char **argv);
int ctl_import(struct ctl *c, int argc, char **argv);
int ctl_history_end(struct ctl *c, int argc, char **argv);
int ctl_check_rules(struct ctl *c, int argc, char **argv);
int ctl_check_config(struct ctl *c, int argc, char **argv);
int ctl_test_rules(struct ctl *c, int argc, char **argv);
int ctl_params_csv(struct ctl *c, int argc, char **argv);
int ctl_params_yaml(struct ctl *c, int argc, char **argv);
int ctl_rules_list(struct ctl *c, int argc, char **argv);
int ctl_rules_read(struct ctl *c, int argc, char **argv);
int ctl_rules_explain(struct ctl *c, int argc, char **argv);
int ctl_rules_preview(struct ctl *c, int argc, char **argv);
int ctl_rules_history(struct ctl *c, int argc, char **argv);
int ctl_rules_diff(struct ctl *c, int argc, char **argv);
int ctl_rules_rollback(struct ctl *c, int argc, char **argv);
int ctl_gateways_setup(struct ctl *c, int argc, char **argv);
int ctl_reload(struct ctl *c, int argc, char **argv);
int ctl_queue_release(struct ctl *c, int argc, char **argv);
int ctl_queue_shape(struct ctl *c, int argc, char **argv);
int ctl_queue_pause(struct ctl *c, int argc, char **argv);
int ctl_queue_resume(struct ctl *c, int argc, char **argv);
int ctl_queue_retry(struct ctl *c, int argc, char **argv);
int ctl_queue_drop(struct ctl *c, int argc, char **argv);
int ctl_clock_confirm(struct ctl *c, int argc, char **argv);
int ctl_eval(struct ctl *c, int argc, char **argv);
int ctl_schema(struct ctl *c, int argc, char **argv);
int ctl_version(struct ctl *c, int argc, char **argv);

/* The configuration, read once; findings are printed. NULL: it cannot be used. */
const struct sw_config *ctl_config(struct ctl *c);
/* Its gateways, for the caller to free; NULL: findings were printed. */
struct sw_gateways *ctl_gateways(struct ctl *c);
/* The rule folder named on a verb's command line, else the configuration's; NULL: there is none. */
const char *ctl_rules_folder(struct ctl *c, int argc, char **argv);
/* versions.c: the rules of a folder or, by its number, of an activation; `called` gets how people
 * know them. `typed` NULL: the configuration's folder, or the newest activation. NULL: told why. */
struct sw_ruleset *ctl_rules_of(struct ctl *c, const char *typed, bool newest,
                                struct sw_buf *called);
/* What was set on the pages and holds now; empty also while no configuration has been read. */
struct sw_str ctl_tuned(struct ctl *c);
/* A line of `status`: since when the rules are active, and by whom. */
void ctl_show_activation(struct ctl *c);
/* Whether that is such a number, and no folder. */
bool ctl_is_activation(const char *typed, int64_t *number);
/* The rules of the configuration's folder, compiled once; NULL: they cannot be used, and nobody is
 * told why. */
const struct sw_ruleset *ctl_rules(struct ctl *c);
/* filters.c: what an option chooses rows by can be there, or is empty; else it was told. A label as
 * lists show it becomes its word. Words that rules name are not held against rules that cannot be
 * read. */
bool ctl_is_state(struct ctl *c, struct sw_str *word);
bool ctl_is_outcome(struct ctl *c, struct sw_str *word);
bool ctl_is_level(struct ctl *c, struct sw_str *word);
bool ctl_is_fate(struct sw_str *word);
bool ctl_is_refusal(struct sw_str *word);
/* The feed of this name in these rules; SW_NONE: told which there are. */
uint32_t ctl_feed(const struct sw_ruleset *rs, const char *name);
/* What somebody does on a case, by its word or as pages call it: 不属实. NULL: it may be several,
 * which was told; what is none of them stays. */
const char *ctl_case_event(const char *typed);
bool ctl_is_area(struct sw_str code);
/* ids.c: what was typed or pasted as an id, without what a list, a page or a message had around it:
 * "household/H1", "（H1）", "个案107"; and places, cadres and teams by
 * their names while the daemon is there to tell whose they are. `kind` is the word of subjects:
 * "household", "case" … An id that says it is of another kind keeps that word, so that nobody finds
 * it. NULL stays NULL. */
const char *ctl_id(struct ctl *c, const char *kind, const char *typed);
/* The same where several kinds can stand; kind "": it does not say. */
struct ctl_named {
    const char *kind, *id;
};
struct ctl_named ctl_named(struct ctl *c, const char *typed);
/* A number that counts from 1, as of a case; false: it is none. */
bool ctl_number(struct ctl *c, const char *kind, const char *typed, int64_t *out);
/* A phone as it is stored; a name or a cadre's id as they are. */
const char *ctl_phone(struct ctl *c, const char *typed);
/* "2026-11" to the first instant of that month or, `after`, of the one behind it; false: told. */
bool ctl_month(const char *text, bool after, sw_time *out);
/* The rules that this may be called: 因病, a rule's label or its name, as a JSON array; false: none
 * is, which was told. */
bool ctl_causes(struct ctl *c, const char *typed, struct sw_buf *out);
/* A rule by its name or, as most lists call it, by its label; `rs` NULL: by its name only. */
const char *ctl_rule(struct ctl *c, const struct sw_ruleset *rs, const char *typed);
/* Whom the case is about that was named instead of a household or area; false: it is none. */
bool ctl_subject_of_case(struct ctl *c, const char *typed, struct sw_buf *subject);
/* A verb that prints something of the rules in that folder. */
int ctl_print_rules(struct ctl *c, int argc, char **argv,
                    void (*put)(const struct sw_ruleset *rs, struct sw_buf *out));
/* Print "shouwang: …" to stderr; returns CTL_FAILED. */
int ctl_fail(const char *fmt, ...) SW_PRINTF(1, 2);
/* Value of `--name value` or `--name=value` taken out of argv; NULL: not given. */
const char *ctl_option(int *argc, char **argv, const char *name);
bool ctl_flag(int *argc, char **argv, const char *name);
/* True when options are left that no one knows (told to stderr). */
bool ctl_unknown_options(int argc, char **argv);

/* One request to the running daemon; its status, 0 with *err: not reachable. */
int ctl_request(struct ctl *c, const char *method, const char *path, struct sw_buf *body,
                struct sw_err *err);

/* The same of a POST; the answer is printed. */
int ctl_tell(struct ctl *c, const char *path);

/* What --area names: a code or its beginning. The codes that the same places had before or have now
 * as a JSON array; empty with a word to stderr when the daemon does not answer. */
void ctl_area_codes(struct ctl *c, struct sw_str area, struct sw_buf *out);

/* The answer to `GET path`, in `arena`; NULL: there is none, which was told, unless there is no
 * such thing (404) and `is_there` can say so. */
struct sw_json *ctl_ask(struct ctl *c, struct sw_arena *arena, const char *path, bool *is_there);
/* How a gateway of the status stands, in words. */
void ctl_tell_gateway(const struct sw_json *g, struct sw_buf *out);
/* A verb that shows a list of the running daemon; --json: an entry a line. */
int ctl_show_list(struct ctl *c, int argc, char **argv, const struct sw_county_list *l);
/* The same of lists that stand in an answer: its `member`, NULL: itself; `show` is for people. */
int ctl_show_member(struct ctl *c, int argc, char **argv, const char *path, const char *member,
                    void (*show)(const struct sw_json *list));

/* ---- tables: columns by display width, a Chinese character is two wide --------------------- */

enum ctl_align { CTL_LEFT, CTL_RIGHT };

struct ctl_column {
    const char *title; /* N_() */
    enum ctl_align align;
};

struct ctl_table;
struct ctl_table *ctl_table_new(const struct ctl_column *columns, size_t n);
/* Cells of one row after another; copied. */
void ctl_table_cell(struct ctl_table *t, struct sw_str text);
void ctl_table_print(struct ctl_table *t, FILE *to); /* and free; NULL: only that */
void ctl_table_csv(struct ctl_table *t);             /* to stdout for spreadsheets, and free */
/* A list of objects as their columns say. */
struct ctl_table *ctl_table_of(const struct sw_column *column, size_t n,
                               const struct sw_json *rows);
void ctl_show_rows(const struct sw_column *column, size_t n, const struct sw_json *rows);

/* Rows of cells: lines of JSON, an array in some document, or a list for people. */
struct ctl_rows {
    struct sw_jw *into; /* NULL: none */
    bool lines;
    struct sw_arena arena;
    struct sw_json rows, *last; /* for people */
    size_t n;
};
void ctl_put_row(struct ctl_rows *l, const struct sw_column *column, const struct sw_cell *cell,
                 size_t n);
#define CTL_PUT_ROW(l, columns, ROW)                                                               \
    ctl_put_row(l, columns, (const struct sw_cell[]){ROW(SW_VALUE)}, SW_COUNTOF(columns))
/* To stdout, and free. */
void ctl_put_line(struct sw_buf *line);

/* ---- progress ----------------------------------------------------------------------------- */

struct ctl_progress {
    const char *what;
    uint64_t total, done, refused;
    sw_time begun, shown;
    bool on_terminal;
};
void ctl_progress_begin(struct ctl_progress *p, const char *what, uint64_t total);
void ctl_progress_step(struct ctl_progress *p, uint64_t done, uint64_t refused);
void ctl_progress_end(struct ctl_progress *p);
/* A line to stderr, in the place of the bar where one is drawn. */
void ctl_progress_say(const struct ctl_progress *p, const char *fmt, ...) SW_PRINTF(2, 3);

/* The configured database, for reading; CTL_FAILED was told why. */
struct sw_query;
int ctl_open_store(struct ctl *c, struct sw_query **q);
/* A list that is asked of it. What each does once its own options are taken: --limit, the store,
 * a table, CSV or lines of JSON. */
struct ctl_asked {
    const struct sw_column *columns;
    size_t n;
    enum sw_code (*ask)(struct sw_query *q, void *filter, uint32_t limit, struct ctl_rows *l,
                        struct sw_err *err);
};
int ctl_show_asked(struct ctl *c, int argc, char **argv, const struct ctl_asked *what,
                   void *filter);
/* The county as the log has it, beside the service; the caller's own. */
int ctl_open_engine(struct ctl *c, struct sw_engine **e);
/* Members for a case's row, all but its number and causes: lists and proofs show each in their way.
 */
struct sw_case_row;
struct sw_jw;
void ctl_put_case(struct sw_jw *w, const struct sw_case_row *r);
/* "138****8001"; empty when it is no phone. */
void ctl_mask_phone(struct sw_str to, char out[16]);

/* when.c: instants in the county's time zone; how far it is ahead of UTC then, in seconds. */
void ctl_when_begin(struct ctl *c);
void ctl_when_end(void);
const char *ctl_when(sw_time at, char out[32]);
int32_t ctl_utc_offset(sw_time at);
/* Before something is dated by this machine's clock; false: the daemon does not believe it, which
 * was told. Without a daemon nothing speaks against it. */
bool ctl_clock_is_right(struct ctl *c);
/* The names of states, for tables. */
const char *ctl_step(struct sw_str word);  /* of a case: "raised" -> "预警" */
const char *ctl_label(struct sw_str word); /* "open" -> "待核实" by LANG */

#endif
