/* settings.h - message texts, holidays and other settings that an office changes in the workbench.
 * Layer: rules.
 *
 * A setting replaces or adds one top-level key of messages.yaml or calendar.yaml. A setting of any
 * other `file`, such as "feeds", is only stored, for code outside the ruleset to read. Settings are
 * part of tuned.json (tuned.h):
 *
 *     {"settings": {"messages.yaml": {"signature": "清岭县防返贫"}},
 *      "replaced": {"messages.yaml": {"signature": "1f0c52a7be93d4e8"}}}
 *
 * "replaced" has the version of the folder's value. If the folder's value changes later, the folder
 * takes precedence and the setting is dropped with a warning. */
#ifndef SHOUWANG_RULES_SETTINGS_H
#define SHOUWANG_RULES_SETTINGS_H

#include <shouwang/base/json.h>
#include <shouwang/base/yaml.h>
#include <shouwang/rules/ruleset.h>

#define SW_MESSAGES_FILE "messages.yaml"
#define SW_CALENDAR_FILE "calendar.yaml"

/* A change of one setting. */
struct sw_setting {
    const char *file;
    struct sw_str key;
    struct sw_str value; /* the new value as JSON; empty to return to the rule folder's value */
    /* the version of the value that the author was shown; empty to replace any value */
    struct sw_str version;
};

/* The present state of one setting. Values are JSON in which every scalar is a string, and are
 * empty if the key is absent. */
struct sw_setting_state {
    struct sw_str value;   /* the value in force */
    struct sw_str filed;   /* the value in the rule folder */
    struct sw_str version; /* a short digest of `value` */
};

/* Returns the keys of `file` that are in force, as a map that belongs to the ruleset. Returns NULL
 * if there is neither such a file nor a setting of it. */
const struct sw_yaml *sw_settings_of(const struct sw_ruleset *rs, const char *file);
/* Returns the state of a setting, with strings allocated in `arena`. */
struct sw_setting_state sw_setting_state(const struct sw_ruleset *rs, const char *file,
                                         struct sw_str key, struct sw_arena *arena);
/* Adds an error to `diag` for each reason not to accept the change. It does not compare versions.
 */
void sw_setting_check(const struct sw_ruleset *rs, const struct sw_setting *change,
                      struct sw_diag *diag);
/* Appends a new tuned.json to `out`. It has the parameters and rules of the tuned.json `tuned`, and
 * the settings of `rs` with `n` changes, which must have passed sw_setting_check(). Appends nothing
 * if the result equals the rule folder. */
void sw_settings_put(const struct sw_ruleset *rs, struct sw_str tuned,
                     const struct sw_setting *changes, size_t n, struct sw_buf *out);

/* ---- message texts ------------------------------------------------------------------------ */

/* One text of messages.yaml: a message template, the signature or the menu of reply digits. */
struct sw_message_text {
    const char *name;    /* its key in messages.yaml */
    struct sw_str title; /* when it is sent, in the current language */
    struct sw_str text;  /* the text in force, with its {{placeholders}} */
    struct sw_str usual; /* the text that applies if messages.yaml has none */
};

/* Stores the i-th text in *out. Returns false after the last. The strings live as long as `rs`. */
bool sw_message_text_at(const struct sw_ruleset *rs, size_t i, struct sw_message_text *out);
/* Appends an SMS as it would read if the text `name` were `draft`. Placeholders get ordinary sample
 * values, or with `is_longest` the longest ones that occur. The signature and the reply menu are
 * shown in an alert. The county's `link` follows where the engine would add it. */
void sw_message_text_sample(const struct sw_ruleset *rs, const char *name, struct sw_str draft,
                            bool is_longest, struct sw_buf *out);
/* Returns the number of SMS that are needed for a text of this length. */
size_t sw_sms_segments(size_t characters);
/* Writes the placeholders that the text `name` may use, as the member "placeholders" of the open
 * JSON object: [{"name": "case", "label": "编号"}, …]. */
void sw_placeholders_put(const char *name, struct sw_jw *w);
/* Adds an error to `diag` for each text with a placeholder that would stay empty, an amount or an
 * identity number, and for each text to informants that speaks of illness or disability. This is
 * not part of compiling, because rulesets that were active in the past must still compile. */
void sw_message_texts_check(const struct sw_ruleset *rs, struct sw_diag *diag);

#endif
