/* pull.c - writes the changes from the workbench into the text of local.yaml. */
#include "core/rules/pull.h"
#include "base/text/i18n.h"
#include "base/text/number.h"

#include "base/yaml/yaml_edit.h"
#include "core/rules/describe/describe.h"
#include "core/rules/rules_internal.h"
#include "settings_internal.h"

#define AT(parent, key) (&(const struct sw_yaml_path){parent, sw_str(key), NULL})

static void set_text(struct sw_yaml_doc *doc, const struct sw_yaml_path *path, struct sw_str text)
{
    sw_yaml_doc_set(doc, path, &(struct sw_yaml){.text = text});
}

/* ---- parameters and rules ----------------------------------------------------------------- */

/* Returns a value as local.yaml needs it. A whole definition is of whole numbers unless one of them
 * has a point. */
static struct sw_str number_of(struct sw_value value, bool is_whole, struct sw_arena *arena)
{
    char digits[SW_DOUBLE_SIZE];
    const struct sw_str text = sw_param_format(value, digits);

    return sw_arena_printf(
        arena, "%s%s", text.p,
        is_whole && value.kind == SW_KDOUBLE && strpbrk(text.p, ".e") == NULL ? ".0" : "");
}

/* Writes one value of a parameter, with its source, into the map at `path`. */
static void set_value(struct sw_yaml_doc *doc, const struct sw_yaml_path *path,
                      const struct sw_dated *d, bool is_whole)
{
    set_text(doc, AT(path, "value"), number_of(d->value, is_whole, doc->arena));
    if (d->source.n > 0)
        set_text(doc, AT(path, "source"), d->source);
}

/* Writes one value into the list at `values`. An entry is known by its first day, and only one can
 * lack that. */
static void set_dated(struct sw_yaml_doc *doc, const struct sw_yaml_path *values,
                      const struct sw_dated *d, bool is_whole)
{
    char day[SW_DATE_SIZE];
    const struct sw_yaml_path path = {
        values, sw_str(d->from == INT32_MIN ? "" : sw_date_format(d->from, day)), "from"};
    struct sw_yaml first = {.key = SW_STR("from"), .text = path.key};
    const bool is_new = sw_yaml_follow(doc->root, &path) == NULL;

    if (d->from == INT32_MIN)
        first = (struct sw_yaml){.key = SW_STR("value"), .text = SW_STR("unset")};
    if (is_new)
        sw_yaml_doc_set(doc, &path, &(struct sw_yaml){SW_YMAP, .count = 1, .first = &first});
    if (is_new || d->is_tuned)
        set_value(doc, &path, d, is_whole);
}

static void pull_param(struct sw_yaml_doc *doc, const struct sw_param *p)
{
    const struct sw_yaml_path *path = &(struct sw_yaml_path){AT(NULL, "params"), p->name, NULL};
    const struct sw_yaml *own = sw_yaml_follow(doc->root, path);
    const bool has_list = sw_yaml_get(own, "values") != NULL;
    const bool is_whole = sw_yaml_get(own, "min") != NULL;
    const struct sw_dated *d = p->value, *end = p->value + p->n;

    while (d < end && !d->is_tuned)
        d++;
    if (d == end)
        return;
    if (!has_list && p->n == 1 && d->from == INT32_MIN) {
        if (own != NULL && own->kind == SW_YMAP)
            set_value(doc, path, d, is_whole);
        else
            set_text(doc, path, number_of(d->value, false, doc->arena));
        return;
    }
    /* The list must go on to the last value, since it replaces all from its first day on. */
    for (d = own != NULL && !has_list ? p->value : d; d < end; d++)
        set_dated(doc, AT(path, "values"), d, is_whole);
    sw_yaml_doc_set(doc, AT(path, "value"), NULL);
}

static void switch_off(struct sw_yaml_doc *doc, struct sw_str rule)
{
    const struct sw_yaml_path *path = &(struct sw_yaml_path){AT(NULL, "rules"), rule, "rule"};
    struct sw_yaml name = {.key = SW_STR("rule"), .text = rule};

    if (sw_yaml_follow(doc->root, path) == NULL)
        sw_yaml_doc_set(doc, path, &(struct sw_yaml){SW_YMAP, .count = 1, .first = &name});
    set_text(doc, AT(path, "enabled"), SW_STR("false"));
}

/* ---- keys of the files in system/ --------------------------------------------------------- */

static bool are_maps(const struct sw_yaml *a, const struct sw_yaml *b)
{
    return a != NULL && b != NULL && a->kind == SW_YMAP && b->kind == SW_YMAP;
}

/* Writes those parts of `wanted` that the files lack, where `filed` is what they have now. */
static void set_changed(struct sw_yaml_doc *doc, const struct sw_yaml_path *path,
                        const struct sw_yaml *filed, const struct sw_yaml *wanted)
{
    bool loses_key = false;

    if (sw_yaml_equal(filed, wanted))
        return;
    for (const struct sw_yaml *y = filed == NULL ? NULL : filed->first; y != NULL; y = y->next)
        loses_key |= sw_yaml_get(wanted, y->key.p == NULL ? "" : y->key.p) == NULL;
    if (!are_maps(filed, wanted) || loses_key) {
        sw_yaml_doc_set(doc, path, wanted);
        return;
    }
    for (const struct sw_yaml *y = wanted->first; y != NULL; y = y->next)
        set_changed(doc, AT(path, y->key.p), sw_yaml_get(filed, y->key.p), y);
}

/* Writes `null` for each key of `filed` that `wanted` lacks. */
static void set_removed(struct sw_yaml_doc *doc, const struct sw_yaml_path *path,
                        const struct sw_yaml *filed, const struct sw_yaml *wanted)
{
    if (wanted == NULL)
        sw_yaml_doc_set(doc, path, &(struct sw_yaml){.plain = true, .text = SW_STR("null")});
    for (const struct sw_yaml *y = are_maps(filed, wanted) ? filed->first : NULL; y != NULL;
         y = y->next)
        set_removed(doc, AT(path, y->key.p), y, sw_yaml_get(wanted, y->key.p));
}

/* A setting replaces a whole key, whereas local.yaml is merged with the shipped value. */
static void pull_system_file(struct sw_yaml_doc *doc, const struct sw_ruleset *rs, size_t file)
{
    const struct sw_system_file *f = &rs->system[file];
    struct sw_diag ignored = {0};
    const struct sw_yaml_merge m = {doc->arena, &ignored, false};

    if (f->in_force == f->filed)
        return;
    set_changed(doc, NULL, f->filed != NULL ? f->filed : &(struct sw_yaml){.kind = SW_YMAP},
                f->in_force);
    set_removed(doc, NULL, sw_overlay_system_file(&m, file, f->shipped, doc->root), f->in_force);
    sw_diag_free(&ignored);
}

struct sw_str sw_pulled_text(const struct sw_ruleset *rs, struct sw_arena *arena)
{
    const struct sw_str text = sw_local_file(rs, arena).value;
    struct sw_yaml_doc doc = sw_yaml_doc_open(text, arena);
    const struct sw_yaml *unchanged = doc.root;

    for (size_t i = 0; i < rs->n_params; i++)
        pull_param(&doc, &rs->param[i]);
    for (size_t i = 0; i < rs->n_rules; i++) {
        if (rs->rule[i].is_tuned)
            switch_off(&doc, rs->rule[i].name);
    }
    for (size_t i = 0; i < SYSTEM_FILES; i++)
        pull_system_file(&doc, rs, i);
    return doc.root == unchanged ? text : sw_yaml_doc_text(&doc);
}

/* Compiles `files` with `text` as local.yaml, and with the settings of `rs` that `keeps` accepts.
 */
static struct sw_ruleset *compile(const struct sw_bundle *files, const char *dir,
                                  struct sw_str text, const struct sw_ruleset *rs,
                                  bool (*keeps)(struct sw_str section), struct sw_diag *diag)
{
    struct sw_bundle *b = sw_bundle_with_local(files, text);
    struct sw_buf tuned = {0};
    struct sw_ruleset *compiled;

    sw_settings_filter(rs, keeps, &tuned);
    compiled = sw_ruleset_tune(b, sw_buf_view(&tuned), dir, diag);
    sw_buf_free(&tuned);
    sw_bundle_free(b);
    return compiled;
}

static bool has_no_file(struct sw_str section)
{
    return !sw_section_is_pulled(section);
}

struct sw_ruleset *sw_ruleset_filed(const struct sw_ruleset *rs)
{
    struct sw_diag ignored = {0};
    struct sw_ruleset *filed =
        compile(rs->bundle, rs->dir, sw_bundle_local(rs->bundle), rs, has_no_file, &ignored);

    sw_diag_free(&ignored);
    return filed;
}

struct sw_ruleset *sw_ruleset_pulled(const struct sw_ruleset *rs, struct sw_diag *diag)
{
    struct sw_arena arena = {0};
    struct sw_diag ignored = {0}; /* their lines are those of a text that nobody has seen */
    struct sw_buf lost = {0};
    struct sw_ruleset *pulled =
        compile(rs->bundle, rs->dir, sw_pulled_text(rs, &arena), rs, has_no_file, &ignored);

    if (pulled == NULL || sw_ruleset_compare(rs, pulled, &lost)) {
        sw_diag_add(diag, SW_ERROR, (struct sw_place){.file = SW_STR(SW_LOCAL_RULES)},
                    _("the changes cannot be written into this file as it is laid out; `shouwang "
                      "rules diff` lists them"));
        sw_ruleset_free(pulled);
        pulled = NULL;
    }
    sw_buf_free(&lost);
    sw_diag_free(&ignored);
    sw_arena_free(&arena);
    return pulled;
}

/* ---- two edits of the text ---------------------------------------------------------------- */

/* A three-way merge by entries. One by lines would fail in the commonest case, where both sides
 * have added something at the end. */
struct merge {
    struct sw_yaml_doc base, workbench, file;
    struct sw_str path; /* of the file */
    struct sw_diag *diag;
};

static void merge_entries(struct merge *m, const struct sw_yaml_path *path);

static void merge_entry(struct merge *m, const struct sw_yaml_path *path)
{
    const struct sw_yaml *base = sw_yaml_follow(m->base.root, path);
    const struct sw_yaml *theirs = sw_yaml_follow(m->workbench.root, path);
    const struct sw_yaml *ours = sw_yaml_follow(m->file.root, path);

    if (sw_yaml_equal(base, theirs) || sw_yaml_equal(ours, theirs))
        return;
    if (path->parent == NULL && ours != NULL &&
        (ours->kind == SW_YMAP || sw_str_is(path->key, "rules")))
        merge_entries(m, path);
    else if (sw_yaml_equal(ours, base))
        sw_yaml_doc_copy(&m->file, path, &m->workbench);
    else
        sw_diag_add(
            m->diag, SW_ERROR, (struct sw_place){.file = m->path},
            _("%.*s was changed both here and in the workbench; undo the edit here and pull "
              "again. `shouwang rules export local.yaml` prints what is in force"),
            SW_STR_ARG(path->key));
}

/* Merges the entries of a map, or of the list of rules, that the workbench has or had. */
static void merge_entries(struct merge *m, const struct sw_yaml_path *path)
{
    const struct sw_yaml *side[] = {sw_yaml_follow(m->workbench.root, path),
                                    sw_yaml_follow(m->base.root, path)};

    for (size_t i = 0; i < SW_COUNTOF(side); i++) {
        for (const struct sw_yaml *y = side[i] == NULL ? NULL : side[i]->first; y != NULL;
             y = y->next) {
            const struct sw_yaml_path entry =
                side[i]->kind == SW_YMAP
                    ? (struct sw_yaml_path){path, y->key, NULL}
                    : (struct sw_yaml_path){path, sw_yaml_get(y, "rule")->text, "rule"};

            if (i == 0 || sw_yaml_follow(m->workbench.root, &entry) == NULL)
                merge_entry(m, &entry);
        }
    }
}

/* Appends to the merged file each comment that `side` has added, and that found no place. */
static void keep_comments(struct merge *m, const struct sw_yaml_doc *side)
{
    struct sw_buf comments = {0}, text = {0};
    struct sw_str rest, line;

    sw_yaml_doc_comments(side, &comments);
    sw_buf_str(&text, m->file.text);
    for (rest = sw_buf_view(&comments); rest.n > 0 && sw_str_split(&rest, '\n', &line);) {
        if (!sw_text_has(m->base.text, line) && !sw_text_has(m->file.text, line))
            sw_buf_printf(&text, "%.*s\n", SW_STR_ARG(line));
    }
    m->file.text = sw_buf_move(&text, m->file.arena);
    sw_buf_free(&comments);
}

/* Returns the text `file` of the folder's local.yaml with the workbench's edits of that text. */
static struct sw_str merge_texts(struct sw_str file, const char *dir,
                                 const struct sw_ruleset *active, struct sw_arena *arena,
                                 struct sw_diag *diag)
{
    const struct sw_setting_state workbench = sw_local_file(active, arena);
    const struct sw_str base = sw_bundle_local(active->bundle);
    struct merge m = {.path = sw_arena_printf(arena, "%s/" SW_LOCAL_RULES, dir), .diag = diag};
    struct sw_yaml_doc before;

    if (!workbench.is_edited || sw_text_has(file, workbench.version))
        return file;
    m.base = sw_yaml_doc_open(base, arena);
    m.workbench = sw_yaml_doc_open(workbench.value, arena);
    m.file = before = sw_yaml_doc_open(file, arena);
    if (sw_str_eq(file, base)) {
        m.file.text = m.workbench.text;
    } else if (m.file.root != NULL) {
        merge_entries(&m, NULL);
        keep_comments(&m, &before);
        keep_comments(&m, &m.workbench);
    }
    return sw_yaml_doc_text(&m.file);
}

static bool is_no_text(struct sw_str section)
{
    return !sw_str_is(section, SW_EDITED_FILES);
}

struct sw_ruleset *sw_folder_pulled(const struct sw_bundle *files, const char *dir,
                                    const struct sw_ruleset *active, struct sw_diag *diag)
{
    const size_t errors = diag->errors;
    struct sw_arena arena = {0};
    const struct sw_str text = merge_texts(sw_bundle_local(files), dir, active, &arena, diag);
    struct sw_ruleset *merged =
        diag->errors > errors ? NULL : compile(files, dir, text, active, is_no_text, diag);
    struct sw_ruleset *pulled = merged == NULL ? NULL : sw_ruleset_pulled(merged, diag);

    sw_ruleset_free(merged);
    sw_arena_free(&arena);
    return pulled;
}
