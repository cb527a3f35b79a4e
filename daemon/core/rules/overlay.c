/* overlay.c - lays the county's local.yaml over the other files, before anything is compiled.
 *
 * A key that another file has is merged into that file's tree (base/yaml/yaml_patch.h), and leaves
 * the tree of local.yaml. The loaders therefore see one definition of everything, and an error
 * still points at the line that its author wrote. replacements.c does the same for rules, and
 * params.c for parameters. */
#include "base/text/i18n.h"
#include "base/text/word_list.h"
#include "base/yaml/yaml_patch.h"
#include "core/rules/folder.h"
#include "core/rules/rules_internal.h"

const struct sw_keys *const sw_system_keys[SYSTEM_FILES + 1] = {
    &sw_schema_keys, &sw_messages_keys, &sw_people_keys, &sw_calendar_keys, &sw_cases_keys, NULL};

size_t sw_system_file_named(struct sw_str name)
{
    size_t i = sw_str_drop_end(&name, ".yaml") ? 0 : SYSTEM_FILES;

    while (i < SYSTEM_FILES && !sw_str_is(name, sw_system_keys[i]->name))
        i++;
    return i;
}

size_t sw_system_file_of(struct sw_str key)
{
    size_t i = 0;

    while (i < SYSTEM_FILES && sw_keys_find(sw_system_keys[i], key) == NULL)
        i++;
    return i;
}

struct sw_yaml *sw_keys_for(size_t file, const struct sw_yaml *root, struct sw_arena *arena)
{
    struct sw_yaml *part = SW_ARENA_NEW(arena, struct sw_yaml), *last = NULL;

    part->kind = SW_YMAP;
    if (root == NULL || root->kind != SW_YMAP)
        return part;
    part->at = root->at;
    for (const struct sw_yaml *y = root->first; y != NULL; y = y->next) {
        if (sw_system_file_of(y->key) == file)
            sw_yaml_append_copy(part, &last, y, arena);
    }
    return part;
}

/* ---- the files in system/ ----------------------------------------------------------------- */

const struct sw_yaml *sw_overlay_system_file(const struct sw_yaml_merge *m, size_t file,
                                             const struct sw_yaml *shipped,
                                             const struct sw_yaml *local)
{
    const struct sw_yaml *patch = sw_keys_for(file, local, m->arena);

    if (patch->count == 0 || (shipped != NULL && shipped->kind != SW_YMAP))
        return shipped;
    if (sw_yaml_get(patch, "release") != NULL)
        sw_diag_add(m->diag, SW_ERROR, sw_yaml_get(patch, "release")->key_at, "release: %s",
                    _("the release of the shipped files; do not change it"));
    return sw_yaml_merge(m, sw_system_keys[file], shipped, patch);
}

void sw_overlay_system(struct sw_ruleset *rs, struct sw_diag *diag)
{
    const struct sw_yaml_merge m = {&rs->arena, diag, rs->is_as_shipped};
    const struct sw_bundle_file *local = sw_rule_file(rs, SW_STR(SW_LOCAL_RULES));

    for (size_t i = 0; i < SYSTEM_FILES; i++) {
        const struct sw_bundle_file *f =
            sw_rule_file(rs, sw_arena_printf(&rs->arena, "%s.yaml", sw_system_keys[i]->name));
        struct sw_system_file *s = &rs->system[i];

        s->shipped = f == NULL ? NULL : f->root;
        if (f != NULL && f->root == NULL)
            continue; /* its syntax error has been reported */
        s->filed = s->in_force =
            sw_overlay_system_file(&m, i, s->shipped, local == NULL ? NULL : local->root);
        rs->has_replacements |= s->filed != s->shipped;
    }
}

/* ---- the rule files ----------------------------------------------------------------------- */

/* Returns a rule file's tree without the keys of the files in system/, and reports such a key
 * outside local.yaml. */
static const struct sw_yaml *rule_keys_of(struct sw_ruleset *rs, const struct sw_bundle_file *f,
                                          struct sw_diag *diag)
{
    if (f->root == NULL || f->root->kind != SW_YMAP)
        return f->root;
    for (const struct sw_yaml *y = f->root->first; y != NULL; y = y->next) {
        const size_t file = sw_system_file_of(y->key);

        if (file < SYSTEM_FILES && !sw_is_local_file(f->name))
            sw_diag_add(diag, SW_ERROR, y->key_at,
                        _("%.*s is a key of %s.yaml; set it in local.yaml"), SW_STR_ARG(y->key),
                        sw_system_keys[file]->name);
    }
    return sw_keys_for(SYSTEM_FILES, f->root, &rs->arena);
}

/* Merges entries of `own`, a section of local.yaml, into `shipped`, the same section of another
 * file, and removes them from `own`. If `is_whole`, that is all entries, and otherwise those that
 * `shipped` has too. */
static void merge_section(struct sw_ruleset *rs, struct sw_yaml *shipped, struct sw_yaml *own,
                          bool is_whole, struct sw_diag *diag)
{
    const struct sw_yaml_merge m = {&rs->arena, diag, rs->is_as_shipped};
    struct sw_yaml_index index = sw_yaml_index_of(shipped);
    struct sw_yaml patch = {.kind = SW_YMAP}, *last = NULL;

    for (struct sw_yaml **link = &own->first; *link != NULL;) {
        if (is_whole || sw_yaml_find(&index, (*link)->key) != NULL) {
            sw_yaml_append_copy(&patch, &last, *link, &rs->arena);
            *link = (*link)->next;
            own->count--;
        } else {
            link = &(*link)->next;
        }
    }
    sw_yaml_index_free(&index);
    if (patch.count > 0) {
        const struct sw_yaml *merged =
            sw_yaml_merge(&m, sw_keys_find(&sw_rule_file_keys, own->key)->of, shipped, &patch);

        shipped->first = merged->first;
        shipped->count = merged->count;
        shipped->at = own->at;
        shipped->key_at = own->key_at;
        rs->has_replacements = true;
    }
}

/* Merges a key of local.yaml into the other rule files that have it. Returns false if nothing of it
 * is left for local.yaml. */
static bool overlay_key(struct sw_ruleset *rs, struct sw_yaml *own, struct sw_diag *diag)
{
    static const char *const by_entry[] = {"categories", "lists", "macros", NULL};
    static const char *const in_one_file[] = {"levels", "voting", NULL};
    const bool is_whole = sw_word_is_among(own->key, in_one_file);

    if (own->kind != SW_YMAP || (!is_whole && !sw_word_is_among(own->key, by_entry)))
        return true;
    for (size_t i = 0; i < rs->bundle->n; i++) {
        struct sw_yaml *shipped = sw_yaml_get(rs->bundle->file[i].root, own->key.p);

        if (shipped == NULL || shipped == own || shipped->kind != SW_YMAP ||
            sw_bundle_special(rs->bundle->file[i].name))
            continue;
        merge_section(rs, shipped, own, is_whole, diag);
        if (own->count == 0)
            return false;
    }
    return true;
}

void sw_overlay_rule_files(struct sw_ruleset *rs, struct sw_diag *diag)
{
    struct sw_bundle_file *local = sw_rule_file(rs, SW_STR(SW_LOCAL_RULES));
    struct sw_yaml *rest, *last = NULL;

    for (size_t i = 0; i < rs->bundle->n; i++) {
        if (!sw_bundle_special(rs->bundle->file[i].name))
            rs->bundle->file[i].root = rule_keys_of(rs, &rs->bundle->file[i], diag);
    }
    if (local == NULL || local->root == NULL || local->root->kind != SW_YMAP)
        return;
    rest = SW_ARENA_NEW(&rs->arena, struct sw_yaml);
    *rest = (struct sw_yaml){.kind = SW_YMAP, .at = local->root->at};
    for (struct sw_yaml *y = local->root->first; y != NULL; y = y->next) {
        if (overlay_key(rs, y, diag))
            sw_yaml_append_copy(rest, &last, y, &rs->arena);
    }
    local->root = rest;
    sw_replace_rules(rs, sw_yaml_get(rest, "rules"), diag);
}
