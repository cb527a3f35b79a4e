/* setting_internal.h - changes the settings of rules/settings.h on behalf of a call. Private to
 * api/. */
#ifndef API_NOUNS_SETTING_INTERNAL_H
#define API_NOUNS_SETTING_INTERNAL_H

#include "api/call.h"
#include "core/rules/settings.h"

/* Changes a setting by an activation of the rules, and leaves an audit record. If `is_reported`, it
 * needs the permission `manage`, and another officer is notified, unless the operator makes it.
 * `what` describes the change in Chinese. The handler must return the result, which is
 * SW_STATUS_INVALID for a bad value, and SW_STATUS_CONFLICT for an outdated version or an empty
 * log. A value that is in force already succeeds without an activation. Only in the daemon. */
enum sw_status sw_call_change_setting(struct sw_call *call, const struct sw_setting *change,
                                      struct sw_str what, bool is_reported);
/* Returns `text` as a JSON string, for the value of a setting. */
struct sw_str sw_call_json_string(struct sw_call *call, struct sw_str text);

/* ---- the kinds that `setting set` changes ---------------------------------------------------- */

struct sw_named_setting;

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
