/* pull.h - writes the changes from the workbench (settings.h) into the text of local.yaml.
 * Layer: rules. Saved layouts, paper forms and absent feeds have no key there, and stay settings.
 */
#ifndef RULES_PULL_H
#define RULES_PULL_H

#include <shouwang/rules/ruleset.h>

/* Compiles the files of `rs` without the settings that local.yaml could hold. The caller frees the
 * result, which is NULL if they do not compile by themselves. */
struct sw_ruleset *sw_ruleset_filed(const struct sw_ruleset *rs);
/* Returns the text of a local.yaml with which the rule files alone say what `rs` has in force. */
struct sw_str sw_pulled_text(const struct sw_ruleset *rs, struct sw_arena *arena);
/* Compiles the files of `rs` with that text, and without the settings that it contains. The caller
 * frees the result, which is NULL, with an error, if it would differ from `rs` in any value. */
struct sw_ruleset *sw_ruleset_pulled(const struct sw_ruleset *rs, struct sw_diag *diag);
/* Does the same for the files of the folder `dir`, which may have been edited since `active` was
 * compiled. Such an edit stays. It is an error if the workbench's text of local.yaml has changed
 * the same entry in another way. */
struct sw_ruleset *sw_folder_pulled(const struct sw_bundle *files, const char *dir,
                                    const struct sw_ruleset *active, struct sw_diag *diag);

#endif
