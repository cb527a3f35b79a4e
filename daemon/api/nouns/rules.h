/* rules.h - the handlers of the noun "rules" that have files of their own, and the functions that
 * find a version of the rules for a call. Private to api/. */
#ifndef API_NOUNS_RULES_H
#define API_NOUNS_RULES_H

#include <shouwang/api/call.h>
#include <shouwang/rules/ruleset.h>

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
 * format of rules/tuned.h. Returns an empty string, without recording an error, if the database
 * cannot be read. */
struct sw_str sw_call_tuned(struct sw_call *call);
/* Compiles the folder `dir` as a reload would: with the changes from the workbench, and with the
 * voting policy that an upgrade keeps. The caller frees the result, which is NULL after errors. */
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
/* Appends to `out` the version text of the ruleset that the database stores under `digest` and that
 * was activated as number `number`. It compiles the rules to get the version, because older
 * databases did not record it. Appends nothing if the rules cannot be read. */
void sw_stored_version_put(struct sw_query *q, struct sw_str digest, int64_t number,
                           struct sw_buf *out);

/* Handles `rules preview`: reports the effect that a version of the rules would have now. */
enum sw_status sw_rules_preview(struct sw_call *call);
/* Handles `rules backtest`: runs a version of the rules over the stored past. */
enum sw_status sw_rules_backtest(struct sw_call *call);
/* Handles `tuning backtest`: the same for the active rules with changes from the workbench. */
enum sw_status sw_tuning_backtest(struct sw_call *call);
/* Prints the result of either backtest as tables. */
void sw_backtest_render(const struct sw_json *result, FILE *out);
/* The arguments that the two backtests share. */
#define SW_ARGS_BACKTEST                                                                           \
    {"curve", "PARAMETER", N_("try this parameter over its allowed range"), .type = SW_ARG_TEXT},  \
        {"values", "LIST", N_("the values for --curve instead, separated by commas"),              \
         .type = SW_ARG_TEXT},                                                                     \
        {"from", "DATE", N_("count from this day; by default the last 365 days"),                  \
         .type = SW_ARG_DATE},                                                                     \
    {                                                                                              \
        "rises", NULL,                                                                             \
            N_("list every rise of a household's level (in CSV, instead of the families)"),        \
            .type = SW_ARG_FLAG                                                                    \
    }
/* Handles `rules rollback`: restores the rule files of an earlier activation and activates them. */
enum sw_status sw_rules_rollback(struct sw_call *call);

#endif
