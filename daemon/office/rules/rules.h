/* rules.h - the handlers of the noun "rules" that have files of their own, and the functions that
 * find a version of the rules for a call. */
#ifndef API_NOUNS_RULES_H
#define API_NOUNS_RULES_H

#include "api/call.h"
#include "core/engine/review/tuning.h"
#include <shouwang/rules/ruleset.h>

struct sw_activation_request;

/* Special values for the number of a ruleset activation: the newest one, and the one before the
 * newest that changed more than settings. */
enum { SW_ACTIVATION_NEWEST = 0, SW_ACTIVATION_PREVIOUS = -1 };

/* The rule files of one activation, as stored in the database. */
struct sw_stored_rules {
    /* the text of the activation's rule files, which the caller frees; NULL if it could not be read
     * from the database */
    struct sw_bundle *bundle;
    int64_t number; /* number of the activation that made these rules active */
    /* a heading in Chinese that says when, by whom and why these rules were activated, and the
     * activation's number; allocated in the call's arena */
    const char *title;
};

/* Returns `given` or, if that is NULL, the configured rule folder. Returns NULL after recording
 * that the configuration is invalid. */
const char *sw_call_rule_folder(struct sw_call *call, const char *given);
/* Reads from the database the rule files of the ruleset activation with this number. If that fails,
 * it records the error and the result's `bundle` is NULL. */
struct sw_stored_rules sw_call_stored_rules(struct sw_call *call, int64_t number);
/* Returns the parameter values that supervisors have changed in the workbench, as JSON in the
 * format of rules/settings.h. Returns an empty string, without recording an error, if the database
 * cannot be read. */
struct sw_str sw_call_tuned(struct sw_call *call);
/* Compiles the folder `dir` as a reload would: with the changes from the workbench.
 * The caller frees the result, which is NULL after errors. */
struct sw_ruleset *sw_call_next_rules(struct sw_call *call, const char *dir, struct sw_diag *diag);
/* Returns whether the argument `typed` means a ruleset activation, that is, it is a positive number
 * and no folder has that name. If so, stores it in *number. */
bool sw_is_activation_number(const char *typed, int64_t *number);
/* Compiles the version of the rules that `typed` names: either the number of a past ruleset
 * activation, or a rule folder. Parameter values changed in the workbench are applied to a folder.
 * If `typed` is NULL, it uses the newest activation if `newest`, and otherwise the configured
 * folder. *title receives a description of the version. The caller frees the rules. Returns NULL
 * after reporting the error. Do not call it in the daemon's own process. */
struct sw_ruleset *sw_call_named_rules(struct sw_call *call, const char *typed, bool newest,
                                       const char **title);
/* Compiles `rules` with changes in the format of sw_tuning_put(), and runs the tests in a new text
 * of local.yaml. The caller frees the result, which is NULL if there are errors in `diag`. */
struct sw_ruleset *sw_changed_rules(const struct sw_ruleset *rules, const struct sw_json *changes,
                                    sw_day today, struct sw_diag *diag);
/* Does the same for a JSON text, and records the errors in the call. */
struct sw_ruleset *sw_call_changed_rules(struct sw_call *call, const struct sw_ruleset *rules,
                                         struct sw_str changes, sw_day today);
/* Records the errors in `diag` and frees it. Returns SW_STATUS_INVALID if there was one. */
enum sw_status sw_call_take_errors(struct sw_call *call, struct sw_diag *diag);
/* Sets *tuned to the present settings with the tuning of the activation `number`. */
enum sw_status sw_call_restored_tuning(struct sw_call *call, int64_t number, struct sw_str *tuned);

/* Requests a change of rules (loop/reload/activate.h) and returns SW_STATUS_PENDING. The
 * activator's report becomes the result's text, or the detail of the problem. If the decision takes
 * longer than an HTTP client may wait, the call succeeds with "is_done": false. Only in the daemon.
 */
enum sw_status sw_call_activate(struct sw_call *call, struct sw_activation_request request);

/* clang-format off */
/* Arguments that several operations on rules share. */
#define SW_ARG_CHANGES                                                                             \
    {"changes", "JSON", .help = N_("new values of parameters, rules to switch on or off, and a new text of local.yaml")}
#define SW_ARG_RELEASE                                                                             \
    {"release", NULL, N_("activate the rules even if they exceed the limits in messages.yaml"),    \
     .type = SW_ARG_FLAG}
/* clang-format on */

/* how many days in the future the date of a preview may be */
enum { SW_PREVIEW_DAYS = 366 };

struct sw_preview;

extern const struct sw_result_type sw_rules_preview_type;
/* Handles `rules preview` in the daemon, for changes or for the rollback of the newest change. */
enum sw_status sw_rules_preview(struct sw_call *call);
/* Runs a preview and writes it as the call's result. `source` says where the rules come from. */
enum sw_status sw_call_put_preview(struct sw_call *call, const struct sw_preview *settings,
                                   const char *source);
/* Returns how many affected households the call wants listed, up to `most`. */
uint32_t sw_preview_limit(const struct sw_call *call, uint32_t most);
/* Prints a preview as sentences and tables. */
void sw_preview_render(const struct sw_json *root, FILE *out);
/* Handles `rules backtest`: runs a version of the rules over the stored past. */
enum sw_status sw_rules_backtest(struct sw_call *call);
/* Prints a backtest's tables with the reasons for caution. */
void sw_backtest_render(const struct sw_json *result, FILE *out);

/* ---- tuning.c -------------------------------------------------------------------------------- */

/* Handles `review approve` and `review decline` for a change of parameters. */
enum sw_status sw_tuning_decide(struct sw_call *call);
/* Acts like sw_call_restored_tuning(), but only for the activation before the newest change, and
 * only if that was approved in the workbench within a week, or if its rollback is proposed. */
enum sw_status sw_tuning_previous(struct sw_call *call, int64_t number, struct sw_str *tuned);
/* Returns a signature that proves that a preview had the result that `p` states. */
struct sw_str sw_tuning_seal(struct sw_call *call, struct sw_tuning_proposal p);

#endif
