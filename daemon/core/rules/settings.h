/* settings.h - the parameters, texts, holidays and other values that override the rule folder.
 * Layer: rules.
 *
 * The service cannot write to the rule folder. Its changes are therefore stored as one more file of
 * the bundle, tuned.json, which is carried over to each new bundle. This also puts them in the log,
 * in backups.
 *
 *     {"settings": {"messages.yaml": {"signature": "清岭县防返贫"}, "params": {"yellow_line":
 * "15"}}, "replaced": {"messages.yaml": {"signature": "1f0c52a7be93d4e8"}, "params": {…}}}
 *
 * "messages.yaml", "calendar.yaml" and "people.yaml" replace or add top-level keys of those files.
 * "params" has values of parameters, "rules" the rules that are "off", and "files" the whole text
 * of local.yaml; these three are the "tuning". Any other section, such as "feeds", is only stored,
 * for code outside the ruleset.
 *
 * "replaced" has the version of the folder's value. If the county changes that later, the folder
 * takes precedence and the setting is dropped with a warning. The text of local.yaml is too much
 * work to drop: a folder whose file has changed is refused, unless that file has the same text or
 * quotes its version, as the output of sw_local_file_put() does. pull.h moves settings into
 * local.yaml. */
#ifndef RULES_SETTINGS_H
#define RULES_SETTINGS_H

#include "core/rules/messages/texts.h"
#include <shouwang/base/json.h>
#include <shouwang/base/yaml.h>
#include <shouwang/model/registry.h>

#define SW_INCOME_LINE   "income_line" /* the parameter that changes every year */
#define SW_MESSAGES_FILE "messages.yaml"
#define SW_CALENDAR_FILE "calendar.yaml"
#define SW_PEOPLE_FILE   "people.yaml"

/* The sources of a parameter's value that the county has set without naming one. */
#define SW_LOCAL_SOURCE     "本县设定"
#define SW_WORKBENCH_SOURCE "本县在工作台上设定"

/* Name of the file that holds the changes made in the workbench. It exists only inside a bundle of
 * rule files and is never read from disk. */
#define SW_TUNED "tuned.json"

/* Returns the text of the bundle's tuned.json, which records the changes made in the workbench, or
 * an empty string if there are none. */
struct sw_str sw_bundle_tuned(const struct sw_bundle *b);
/* Returns a copy of the bundle in which `tuned` is the new text of tuned.json, the record of
 * changes made in the workbench. An empty text removes that file. The copy has an empty local.yaml
 * only if `tuned` replaces its text. The caller owns the copy. */
struct sw_bundle *sw_bundle_tune(const struct sw_bundle *b, struct sw_str tuned);
/* Returns the text of the bundle's local.yaml, without the workbench's edits. It may be empty. */
struct sw_str sw_bundle_local(const struct sw_bundle *b);
/* Returns a copy of the bundle with another text of local.yaml. The caller owns the copy. */
struct sw_bundle *sw_bundle_with_local(const struct sw_bundle *b, struct sw_str text);
/* Appends a line that names the settings of the bundle which local.yaml could hold, if it has any.
 */
void sw_unpulled_put(const struct sw_bundle *b, struct sw_buf *out);
/* Compiles a copy of the bundle `b` with `tuned`, the JSON text of the changes made in the
 * workbench, and returns the ruleset like sw_ruleset_build(). The caller keeps `b`. A changed value
 * whose original has since changed in the rule folder causes a warning and is removed from the new
 * ruleset's bundle. */
struct sw_ruleset *sw_ruleset_tune(const struct sw_bundle *b, struct sw_str tuned, const char *dir,
                                   struct sw_diag *diag);

/* ---- parameters and rules -------------------------------------------------------------------- */

/* Appends to `out` a new tuned.json, which combines the workbench changes already in `rs` with
 * `changes`. Appends nothing if the result equals the rule folder. `changes` is NULL or has the
 * form {"params": {"yellow_line": "15"}, "rules": {"water": false}}, and affects the values in
 * force on `today`. A key such as "yellow_line@2027-03-01" gives a value from that day on. Values
 * that are not numbers or are out of range are reported in `diag`. The member "local", {"text":
 * "rules: …", "version": "1f0c52a7be93d4e8"}, replaces the text of local.yaml that has this
 * version. */
void sw_tuning_put(const struct sw_ruleset *rs, const struct sw_json *changes, sw_day today,
                   struct sw_buf *out, struct sw_diag *diag);
/* Checks whether the county has yet to enter this year's income line, because the one in force is
 * an example or dates from an earlier year. A change of an earlier year's line begins on 1 January.
 */
bool sw_line_is_outdated(const struct sw_ruleset *rs, sw_day today);
/* Returns the first name in `changes` that is no parameter or rule of `rs`, or an empty string. */
struct sw_str sw_changes_unknown(const struct sw_ruleset *rs, const struct sw_json *changes);
/* Appends a Chinese description of `changes` (see sw_tuning_put()) to `out`. Each change is
 * preceded by a semicolon. */
void sw_changes_put(const struct sw_ruleset *rs, const struct sw_json *changes, struct sw_buf *out);
/* Appends a new tuned.json with the tuning of the tuned.json `earlier`, and the other settings of
 * `rs`. Appends nothing if the result equals the rule folder. */
void sw_tuning_restore(const struct sw_ruleset *rs, struct sw_str earlier, struct sw_buf *out);
/* Appends the tuned.json `tuned` with those texts, holidays and other settings of `pulled` that it
 * lacks. `pulled` is a tuned.json that has since been written into local.yaml. */
void sw_settings_regain(const struct sw_ruleset *rs, struct sw_str tuned, struct sw_str pulled,
                        struct sw_buf *out);
/* Compares two versions of tuned.json, the record of the workbench's changes. Returns true if they
 * differ in a setting that `rules pull` can write into local.yaml, such as a deadline. */
bool sw_filed_settings_differ(struct sw_str a, struct sw_str b);
/* Returns a hash of the rule files of `rs` and of the tuning in the tuned.json `tuned`. Other
 * settings make no difference. It has 48 bits and is never 0. */
uint64_t sw_tuning_fingerprint(const struct sw_ruleset *rs, struct sw_str tuned);

/* ---- other settings -------------------------------------------------------------------------- */

/* A change of one setting. Its `file` is the section, and is never one of the tuning. */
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
    struct sw_str version; /* a short digest of `value` */
    bool is_edited;        /* `value` overrides the rule folder */
};

/* Returns the keys of `file` that are in force, as a map that belongs to the ruleset. Returns NULL
 * if there is neither such a file nor a setting of it. */
const struct sw_yaml *sw_settings_of(const struct sw_ruleset *rs, const char *file);
/* Returns the state of a setting, with strings allocated in `arena`. */
struct sw_setting_state sw_setting_state(const struct sw_ruleset *rs, const char *file,
                                         struct sw_str key, struct sw_arena *arena);
/* Returns the state of local.yaml. Its value is the plain text, which belongs to the ruleset. */
struct sw_setting_state sw_local_file(const struct sw_ruleset *rs, struct sw_arena *arena);
/* Appends `text`, a local.yaml, after a comment that quotes the version of the one in force. */
void sw_local_file_put(const struct sw_ruleset *rs, struct sw_str text, struct sw_buf *out);
/* Returns the value that the rule folder has for a key, which may come from local.yaml. */
struct sw_str sw_setting_filed(const struct sw_ruleset *rs, const char *file, struct sw_str key,
                               struct sw_arena *arena);
/* Returns a value as JSON, or an empty string for NULL. Comments and layout make no difference. */
struct sw_str sw_setting_json(const struct sw_yaml *y, struct sw_arena *arena);
/* Adds an error to `diag` for each reason not to accept the change. It does not compare versions.
 */
void sw_setting_check(const struct sw_ruleset *rs, const struct sw_setting *change,
                      struct sw_diag *diag);
/* Appends a new tuned.json with the settings of `rs` and a change, which is NULL or has passed
 * sw_setting_check(). Appends nothing if the result equals the rule folder. */
void sw_settings_put(const struct sw_ruleset *rs, const struct sw_setting *change,
                     struct sw_buf *out);

/* The section of the settings (rules/settings.h) that has the layouts which clerks have saved. */
#define SW_SAVED_LAYOUTS "feeds"
/* The section and key of the list of feeds that the county does not have. */
#define SW_SOURCES      "sources"
#define SW_ABSENT_FEEDS "absent_feeds"
/* Returns the name in an entry of that list, "NAME" or "NAME@DATE". Stores the date, on which the
 * feed last sent data before it was listed, or 0. */
struct sw_str sw_absent_feed_read(struct sw_str entry, sw_day *heard);
/* Checks whether a feed is in that list and has sent nothing since. `heard` is the day of its last
 * data, or 0. Its silence then raises no alarm, but still holds back the rules that it could
 * mislead. */
bool sw_feed_is_absent(const struct sw_ruleset *rs, struct sw_str feed, sw_day heard);

#endif
