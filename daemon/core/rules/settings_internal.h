/* settings_internal.h - the functions that apply, store and check the settings of
 * daemon/core/rules/settings.h. Private to rules/. */
#ifndef RULES_SETTINGS_INTERNAL_H
#define RULES_SETTINGS_INTERNAL_H

#include "core/rules/settings.h"
#include "rules.h"

#define SW_EDITED_FILES "files" /* the section of tuned.json that has the text of local.yaml */

/* Checks whether local.yaml can hold the settings of a section of tuned.json. */
bool sw_section_is_pulled(struct sw_str section);
/* Appends a tuned.json with those sections of `rs` that `keeps` accepts, unless there is none. */
void sw_settings_filter(const struct sw_ruleset *rs, bool (*keeps)(struct sw_str section),
                        struct sw_buf *out);
/* Overrides keys in the bundle's parsed files with the settings of tuned.json. Drops, with a
 * warning, those whose key has since changed in the rule folder. */
void sw_settings_apply(struct sw_ruleset *rs, struct sw_diag *diag);
/* Adds an error to `diag` for each reason not to replace the text `name` of `rs` by `draft` in the
 * workbench. Does nothing if messages.yaml has no text of that name. */
void sw_text_check_edit(const struct sw_ruleset *rs, struct sw_str name, struct sw_str draft,
                        struct sw_diag *diag);

#endif
