/* setting.h - changes the settings of rules/settings.h on behalf of a call. Private to api/. */
#ifndef API_NOUNS_SETTING_H
#define API_NOUNS_SETTING_H

#include <shouwang/api/call.h>
#include <shouwang/rules/settings.h>

/* The argument with which a form says which version of a setting it has shown. */
#define SW_ARG_SETTING_VERSION                                                                     \
    {                                                                                              \
        "version", "VERSION", N_("refuse the change unless this is still the current version"),    \
            .type = SW_ARG_TEXT                                                                    \
    }
/* The argument that resets a setting to the rule folder's value. */
#define SW_ARG_SETTING_RESET                                                                       \
    {                                                                                              \
        "reset", NULL, N_("return to the value in the rule folder"), .type = SW_ARG_FLAG           \
    }

/* Changes `n` settings in one activation of the rules, and leaves an audit record of each. `what`
 * describes the change in Chinese, for `rules history`. The handler must return the result, which
 * is SW_STATUS_INVALID for a bad value, and SW_STATUS_CONFLICT for an outdated version or an empty
 * log. Values that are in force already succeed without an activation. Events that the handler has
 * queued are submitted after the activation, and only if it succeeds. Only in the daemon. */
enum sw_status sw_call_change_settings(struct sw_call *call, const struct sw_setting *changes,
                                       size_t n, struct sw_str what);
/* Returns `text` as a JSON string, for the value of a setting. */
struct sw_str sw_call_json_string(struct sw_call *call, struct sw_str text);
/* Writes the members "version", "is_edited" and "history" of a setting to the result. The history
 * has the audit records of its latest changes, newest first. The "value" in a record's "data" is
 * JSON, and is absent if the change returned to the rule folder's value. */
void sw_call_put_setting(struct sw_call *call, const char *file, struct sw_str key);

#endif
