/* rules_internal.h - what only the files of this subject share. */
#ifndef OFFICE_RULES_INTERNAL_H
#define OFFICE_RULES_INTERNAL_H

#include "office/rules/rules.h"

struct sw_activation;
struct sw_activation_request;
struct sw_named_setting;

/* ---- versions of the rules, previews and tuning ---------------------------------------------- */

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
/* Adds to that result the settings which `rules pull` has written into local.yaml since. A rollback
 * undoes no setting, but the file that it restores lacks them. */
enum sw_status sw_call_regain_settings(struct sw_call *call, int64_t number, struct sw_str *tuned);

/* Requests a change of rules (loop/reload/activate.h) and returns SW_STATUS_PENDING. The
 * activator's report becomes the result's text, or the detail of the problem. If the decision takes
 * longer than an HTTP client may wait, the call succeeds with "is_done": false. Only in the daemon.
 */
enum sw_status sw_call_activate(struct sw_call *call, struct sw_activation_request request);

extern const struct sw_result_type sw_rules_preview_type;
/* Handles `rules preview` in the daemon, for changes or for the rollback of the newest change. */
enum sw_status sw_rules_preview(struct sw_call *call);
/* Prints a preview as sentences and tables. */
void sw_preview_render(const struct sw_json *root, FILE *out);
/* Handles `rules backtest`: runs a version of the rules over the stored past. */
enum sw_status sw_rules_backtest(struct sw_call *call);
/* Prints a backtest's tables with the reasons for caution. */
void sw_backtest_render(const struct sw_json *result, FILE *out);

/* Acts like sw_call_restored_tuning(), but only for the activation before the newest change, and
 * only if that was approved in the workbench within a week, or if its rollback is proposed. */
enum sw_status sw_tuning_previous(struct sw_call *call, int64_t number, struct sw_str *tuned);
/* Returns a signature that proves that a preview had the result that `p` states. */
struct sw_str sw_tuning_seal(struct sw_call *call, struct sw_tuning_proposal p);

/* ---- activations ----------------------------------------------------------------------------- */

/* Lists the activations from the database, newest first. */
extern const struct sw_resource sw_activation_resource;
extern const struct sw_result_type sw_activation_type;

/* Writes the fields of an activation. */
void sw_activation_put(const struct sw_result *out, const struct sw_activation *a);

/* ---- what two people can change in the workbench --------------------------------------------- */

extern const struct sw_result_type sw_parameter_type, sw_tunable_rule_type;

/* Writes each parameter, with its value on `today`, to the open list. */
void sw_parameters_put(const struct sw_result *out, sw_day today);
/* Writes each rule that can be switched off or on to the open list. Only the rule named `opened`
 * has its description, source and form. */
void sw_tunable_rules_put(const struct sw_result *out, struct sw_str opened);

/* ---- settings (core/rules/settings.h) -------------------------------------------------------- */

struct sw_setting_kind {
    const char *name, *label;
    const char *file;     /* the section of tuned.json */
    const char *built_in; /* for a single setting, its value if the rule folder has none, or NULL */
    bool is_text;         /* a value is plain text; otherwise it is YAML, and is shown as JSON */
    /* Sets `key`, `title` and `built_in` for s->index. Returns false after the last setting. If it
     * is NULL, the kind is a single setting whose key is `name`. */
    bool (*describe)(struct sw_named_setting *s);
    /* If set, adds the faults of a value that the rule compiler cannot find. The value may have any
     * shape. */
    void (*check)(const struct sw_named_setting *s, const struct sw_yaml *value,
                  struct sw_diag *diag);
    /* If set, returns the name of the n-th placeholder and stores its label, or returns NULL. */
    const char *(*placeholder_at)(const struct sw_named_setting *s, size_t n, const char **label);
};

struct sw_named_setting {
    struct sw_call *call; /* owns the strings */
    const struct sw_setting_kind *kind;
    size_t kind_index, index;
    struct sw_str name; /* "KIND.KEY", or "KIND" for a single setting */
    struct sw_str key, title;
    struct sw_str built_in; /* the value that applies if the rule folder has none; may be empty */
};

extern const struct sw_setting_kind sw_text_settings, sw_holiday_settings, sw_form_settings,
    sw_absent_feeds_setting;

extern const struct sw_result_type sw_sample_sms_type;
/* Writes the fields of a sample SMS in which the message text `s` is `draft`. Unless `is_brief`,
 * that includes its greatest length and what a gateway makes of it. */
void sw_sample_sms_put(const struct sw_result *out, const struct sw_named_setting *s,
                       struct sw_str draft, bool is_brief);

#endif
