/* rules.h - the county's rules and settings: finding a version, previewing and changing it. */
#ifndef OFFICE_RULES_H
#define OFFICE_RULES_H

#include "api/call.h"
#include "core/engine/review/tuning.h"
#include "core/rules/settings.h"
#include <shouwang/rules/ruleset.h>

struct sw_preview;

/* ---- versions of the rules, previews and tuning ---------------------------------------------- */

/* Special values for the number of a ruleset activation: the newest one, and the one before the
 * newest that changed more than settings which are not in the files. */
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
    const char *undone;   /* the same of the change after SW_ACTIVATION_PREVIOUS; otherwise NULL */
    bool undoes_rollback; /* that change was a rollback */
};

/* Returns `given` or, if that is NULL, the configured rule folder. Returns NULL after recording
 * that the configuration is invalid. */
const char *sw_call_rule_folder(struct sw_call *call, const char *given);
/* Checks whether `given` is NULL or names the configured rule folder. Not in the daemon. */
bool sw_call_is_own_folder(struct sw_call *call, const char *given);
/* Returns the files of the active rules, which the caller frees. Returns NULL, without recording an
 * error, if the database has none or cannot be read. */
struct sw_bundle *sw_call_active_bundle(struct sw_call *call);
/* Prints a line if the configured folder has edits that are not active, and one if the workbench
 * overrides it. Prints nothing if the database cannot be read. */
void sw_call_print_drift(struct sw_call *call, const char *indent);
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

/* Runs a preview and writes it as the call's result. `source` says where the rules come from. */
enum sw_status sw_call_put_preview(struct sw_call *call, const struct sw_preview *settings,
                                   const char *source);
/* Returns how many affected households the call wants listed, up to `most`. */
uint32_t sw_preview_limit(const struct sw_call *call, uint32_t most);

/* Handles `review approve` and `review decline` for a change of parameters. */
enum sw_status sw_tuning_decide(struct sw_call *call);

/* ---- settings (core/rules/settings.h) -------------------------------------------------------- */

/* Changes a setting by an activation of the rules, and leaves an audit record. If `is_reported`, it
 * needs the permission `manage`, and another officer is notified, unless the operator makes it.
 * `what` describes the change in Chinese. The handler must return the result, which is
 * SW_STATUS_INVALID for a bad value, and SW_STATUS_CONFLICT for an outdated version or an empty
 * log. A value that is in force already succeeds without an activation. Only in the daemon. */
enum sw_status sw_call_change_setting(struct sw_call *call, const struct sw_setting *change,
                                      struct sw_str what, bool is_reported);
/* Returns `text` as a JSON string, for the value of a setting. */
struct sw_str sw_call_json_string(struct sw_call *call, struct sw_str text);

#endif
