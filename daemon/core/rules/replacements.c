/* replacements.c - lets the county's own rule file, local.yaml, replace the rules of the other
 * files, or single keys of a rule. The parsed files are edited before anything is compiled. */
#include "base/text/i18n.h"
#include "core/rules/rules_internal.h"

/* Returns the name that an entry defines: its key in a map, or the `rule:` of a list item. */
static struct sw_str name_of(const struct sw_yaml *section, const struct sw_yaml *entry)
{
    const struct sw_yaml *rule = sw_yaml_get(entry, "rule");

    return section->kind == SW_YMAP ? entry->key : rule == NULL ? SW_STR("") : rule->text;
}

/* Returns the link to the entry of `section`, which may be NULL, that defines `name`, or NULL. */
static struct sw_yaml **find_entry(struct sw_yaml *section, struct sw_str name)
{
    if (section == NULL || name.n == 0)
        return NULL;
    for (struct sw_yaml **link = &section->first; *link != NULL; link = &(*link)->next) {
        if (sw_str_eq(name_of(section, *link), name))
            return link;
    }
    return NULL;
}

/* Returns the list of rules, other than `own`, that also defines `name`, or NULL. */
static struct sw_yaml *find_shipped(const struct sw_ruleset *rs, const struct sw_yaml *own,
                                    struct sw_str name)
{
    for (size_t i = 0; i < rs->bundle->n; i++) {
        struct sw_yaml *section = sw_yaml_get(rs->bundle->file[i].root, "rules");

        if (section != own && !sw_bundle_special(rs->bundle->file[i].name) &&
            find_entry(section, name) != NULL && section->kind == SW_YLIST)
            return section;
    }
    return NULL;
}

static struct sw_yaml *take_entry(struct sw_yaml *section, struct sw_yaml **link)
{
    struct sw_yaml *entry = *link;

    *link = entry->next;
    section->count--;
    return entry;
}

/* Checks whether an entry of local.yaml only amends a rule, which it does if it has no condition.
 * One that has a label but no namesake is a new rule that is still incomplete. */
static bool is_amendment(const struct sw_yaml *rule, bool has_namesake)
{
    return sw_yaml_get(rule, "rule") != NULL && sw_yaml_get(rule, "when") == NULL &&
           (has_namesake || sw_yaml_get(rule, "label") == NULL);
}

/* Moves the keys of the amendment `own` to the rule `shipped`, in place of those that it has. */
static void amend_rule(struct sw_yaml *shipped, struct sw_yaml *own)
{
    while (own->first != NULL) {
        struct sw_yaml *key = take_entry(own, &own->first);
        struct sw_yaml **old = find_entry(shipped, key->key);

        if (sw_str_is(key->key, "rule"))
            continue;
        if (old != NULL)
            take_entry(shipped, old);
        key->next = shipped->first;
        shipped->first = key;
        shipped->count++;
    }
}

/* Returns true if both rules have `key`, with the same text. */
static bool is_unchanged(const struct sw_yaml *own, const struct sw_yaml *shipped, const char *key)
{
    const struct sw_yaml *a = sw_yaml_get(own, key);
    const struct sw_yaml *b = sw_yaml_get(shipped, key);

    return a != NULL && b != NULL && sw_str_eq(sw_str_trim(a->text), sw_str_trim(b->text));
}

static void warn_of_old_clear(const struct sw_yaml *own, const struct sw_yaml *shipped,
                              struct sw_diag *diag)
{
    if (is_unchanged(own, shipped, "clear") && !is_unchanged(own, shipped, "when"))
        sw_diag_add(diag, SW_WARNING, sw_yaml_at(own, "clear"),
                    _("when was changed but clear was not: an alert lasts until clear is true, so "
                      "add the opposite of any new condition to clear, with ||"));
}

void sw_replace_rules(struct sw_ruleset *rs, struct sw_yaml *own, struct sw_diag *diag)
{
    if (own == NULL || own->kind != SW_YLIST)
        return;
    for (struct sw_yaml **link = &own->first; *link != NULL;) {
        const struct sw_str name = name_of(own, *link);
        struct sw_yaml *section = find_shipped(rs, own, name);
        struct sw_yaml **shipped = find_entry(section, name);

        rs->has_replacements |= shipped != NULL;
        if (shipped != NULL && rs->is_as_shipped) {
            take_entry(own, link);
        } else if (is_amendment(*link, shipped != NULL)) {
            struct sw_yaml *entry = take_entry(own, link);

            if (shipped != NULL && find_entry(own, name) == NULL)
                amend_rule(*shipped, entry);
            else
                sw_diag_add(diag, SW_ERROR, sw_yaml_at(entry, "rule"),
                            _("%.*s: without when, this amends a rule of another file; check the "
                              "name, or change the rule itself if it is in this file"),
                            SW_STR_ARG(name));
        } else if (shipped == NULL) {
            link = &(*link)->next;
        } else {
            warn_of_old_clear(*link, take_entry(section, shipped), diag);
            link = &(*link)->next;
        }
    }
}
