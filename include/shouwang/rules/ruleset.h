/* ruleset.h - loads, checks and compiles a county's rule folder.
 * Layer: rules.
 *
 * A bundle is the text of the files in rules/: schema.yaml, messages.yaml, people.yaml,
 * cases.yaml, calendar.yaml and the rule files. A ruleset
 * is a compiled bundle. It is immutable; a new bundle compiles to a new ruleset while the old one
 * stays valid. The log stores every bundle that was ever active, so that each case can be explained
 * with the rules that opened it. */
#ifndef SHOUWANG_RULES_RULESET_H
#define SHOUWANG_RULES_RULESET_H

#include <shouwang/base/diag.h>
#include <shouwang/base/err.h>
#include <shouwang/base/yaml_keys.h>
#include <shouwang/model/calendar.h>
#include <shouwang/model/schema.h>

/* The tables of allowed YAML keys, which define the format of each kind of file in the rule folder.
 * Those of schema.yaml and calendar.yaml are in model/schema.h and model/calendar.h. */
extern const struct sw_keys sw_rule_file_keys, sw_messages_keys, sw_cases_keys, sw_people_keys,
    sw_test_file_keys;

struct sw_bundle_file {
    struct sw_str name; /* file name without folder, such as "health.yaml" */
    struct sw_str text;
    /* The file's parsed YAML, set when a ruleset is built and owned by that ruleset. */
    const struct sw_yaml *root;
};

struct sw_bundle {
    struct sw_arena arena;
    /* the files of the rule folder, sorted by name, except that tuned.json, which holds the changes
     * made in the workbench, comes last */
    struct sw_bundle_file *file;
    size_t n;
    char digest[65]; /* SHA-256 of the file names and contents, in hex */
};

/* Reads every *.yaml file directly in `dir`. Returns NULL and sets `err` if a file is unreadable,
 * too large or not text, or if there are no files or too many. The caller frees the bundle or
 * passes it to sw_ruleset_build(). */
struct sw_bundle *sw_bundle_load(const char *dir, struct sw_err *err);
/* Returns true if sw_bundle_load() would read a file of this name. */
bool sw_bundle_reads(const char *path);
/* Returns true if the file name has a fixed meaning (schema.yaml, cases.yaml and so on), and false
 * for a rule file. */
bool sw_bundle_special(struct sw_str name);
/* Removes from the bundle the rule files that are not listed in `names`, and recomputes the digest.
 * Files with a fixed meaning, such as schema.yaml, always stay. If a name is not in the bundle,
 * stores it in *missing and returns false without changing the bundle. */
bool sw_bundle_select(struct sw_bundle *b, const struct sw_str *names, size_t n,
                      struct sw_str *missing);
/* Rebuilds a bundle from the output of sw_bundle_pack(). Returns NULL with SW_EBAD if the text is
 * damaged. The caller owns the result. */
struct sw_bundle *sw_bundle_unpack(struct sw_str packed, struct sw_err *err);
/* Appends the bundle to `out` in the form stored in the log: a JSON object that maps file names to
 * contents. */
void sw_bundle_pack(const struct sw_bundle *b, struct sw_buf *out);
/* Frees a bundle. Accepts NULL. */
void sw_bundle_free(struct sw_bundle *b);

struct sw_ruleset;

/* Compiles a bundle and returns a ruleset with one reference, or NULL if there is any error. Errors
 * and warnings go to `diag`, with `dir` (which may be "") in front of the file names. Takes
 * ownership of the bundle, even on failure. */
struct sw_ruleset *sw_ruleset_build(struct sw_bundle *b, const char *dir, struct sw_diag *diag);
/* Returns a second compilation of the ruleset's bundle, which keeps the subexpressions of each rule
 * so that sw_engine_explain() can show their values. The caller frees the result. Returns NULL only
 * if the bundle no longer compiles, which would be a bug. */
struct sw_ruleset *sw_ruleset_explained(const struct sw_ruleset *rs);
/* Adds a reference and returns `rs`. Each reference is released with sw_ruleset_free(). Not
 * thread-safe. */
struct sw_ruleset *sw_ruleset_ref(struct sw_ruleset *rs);
/* Releases one reference, and frees the ruleset and its bundle with the last one. Accepts NULL. */
void sw_ruleset_free(struct sw_ruleset *rs);

/* Returns the number of days for which the free text of a closed case is retained, or 0 for no
 * limit. */
int32_t sw_ruleset_case_retention(const struct sw_ruleset *rs);
/* Returns the compiled schema.yaml, which belongs to the ruleset. */
const struct sw_schema *sw_ruleset_schema(const struct sw_ruleset *rs);
/* Returns the bundle's SHA-256 digest in hex. The string belongs to the ruleset. */
const char *sw_ruleset_digest(const struct sw_ruleset *rs);
/* Returns the bundle that the ruleset was compiled from. It belongs to the ruleset. */
const struct sw_bundle *sw_ruleset_bundle(const struct sw_ruleset *rs);
/* Returns the working-day calendar, or NULL if the folder has no calendar.yaml. */
const struct sw_calendar *sw_ruleset_calendar(const struct sw_ruleset *rs);
/* Returns the year that calendar.yaml should cover on `today` but does not (see
 * sw_calendar_missing()). Returns 0 if no year is missing, or if no level or rule has a deadline in
 * working time. */
int32_t sw_ruleset_missing_year(const struct sw_ruleset *rs, sw_day today);
/* Returns the number of rules, including disabled ones. */
size_t sw_ruleset_rules(const struct sw_ruleset *rs);
/* Returns the index of the named rule, or SW_NONE if it does not exist. */
uint32_t sw_rule_find(const struct sw_ruleset *rs, struct sw_str name);
/* Returns the label of the named rule's category of hardship, such as 因病 ("due to illness"), or
 * an empty string if the rule does not exist. */
struct sw_str sw_ruleset_category(const struct sw_ruleset *rs, struct sw_str rule);
/* Returns the number of alert levels, not counting level 0 ("none"). */
size_t sw_ruleset_levels(const struct sw_ruleset *rs);
/* Returns the NUL-terminated name of a level. Level 0 is "none", 1 is the lowest alert level and
 * sw_ruleset_levels() is the highest. */
struct sw_str sw_ruleset_level(const struct sw_ruleset *rs, size_t level);

/* Limits on how many households may rise in level, and how many cases and tasks may open, when new
 * rules are put into use. Beyond a limit, a person must confirm the change. 0 means no limit. */
struct sw_limits {
    /* new rules need confirmation if more households than this gain a level or rise to a higher
     * one */
    int32_t households;
    int32_t cases, tasks;
};
/* Returns the limits on the effects of new rules beyond which a person must confirm them
 * (`activation:` in messages.yaml). They belong to the ruleset. */
const struct sw_limits *sw_ruleset_limits(const struct sw_ruleset *rs);

/* The metadata of one rule file. `ruleset` and `version` may be empty. */
struct sw_rule_file {
    struct sw_str file; /* file name, such as base.yaml */
    /* the title and version that the rule file declares, such as 防止返贫监测预警规则 ("Rules for
     * warning of a return to poverty") and 2026.1 */
    struct sw_str ruleset, version;
    const struct sw_yaml *root;
};
/* Sets *files to the ruleset's array of rule files, sorted by name, and returns its length. */
size_t sw_ruleset_files(const struct sw_ruleset *rs, const struct sw_rule_file **files);
/* Appends to `out` a Chinese text that identifies the ruleset: the title and version of each rule
 * file. Authors can forget to raise a version, so unless this is
 * the county's first ruleset, the text is made unique by adding that it is the n-th to be put into
 * use (sw_ruleset_activation()). */
void sw_ruleset_version_put(const struct sw_ruleset *rs, struct sw_buf *out);
/* Records that this ruleset is the n-th to be put into use in the county, where n is `activation`,
 * or 0 if it is not put into use. Must be called before the engine uses the ruleset. */
void sw_ruleset_set_activation(struct sw_ruleset *rs, int64_t activation);
/* Returns n if this ruleset is the n-th that was put into use in the county, or 0 if
 * sw_ruleset_set_activation() was not called. */
int64_t sw_ruleset_activation(const struct sw_ruleset *rs);

/* Appends a Chinese description of the case workflow to `out`: each state with its transitions. */
void sw_ruleset_cases_put(const struct sw_ruleset *rs, struct sw_buf *out);
/* Appends every SMS template to `out`, filled in with the longest likely values, together with its
 * length in characters. */
void sw_ruleset_texts_put(const struct sw_ruleset *rs, struct sw_buf *out);
/* Appends the catalogue of assistance measures to `out` in Chinese, with the causes that each one
 * addresses and how to apply for it. */
void sw_ruleset_measures_put(const struct sw_ruleset *rs, struct sw_buf *out);

/* Appends the parameters to `out` as a rule file's `params:`. The text loads back to the same
 * values. */
void sw_ruleset_params_put(const struct sw_ruleset *rs, struct sw_buf *out);

/* Identifies one rule test. The strings belong to the ruleset or to the test file. */
struct sw_test_case {
    /* the test's file, the tested rule and the test's name; `rule` is empty for a test of the whole
     * ruleset */
    struct sw_str file, rule, name;
    struct sw_str label; /* the tested rule's label */
    uint32_t line;
};

/* One gateway for reaching phones: an entry of `channels` in people.yaml. */
struct sw_channel {
    struct sw_str gateway;
    /* Minutes to wait for delivery before trying the next channel. If 0, the next channel is tried
     * only after a failure. */
    int32_t minutes;
    /* The gateway sends delivery reports. If false, a message counts as delivered once the gateway
     * accepts it. */
    bool has_receipts;
};
/* Returns channel `i` in fallback order, or NULL after the last channel. */
const struct sw_channel *sw_ruleset_channel(const struct sw_ruleset *rs, size_t i);

#endif
