/* bundle.c - reads the files of a rule folder into a bundle and computes its digest. */
#include "base/crypto/crypt.h"
#include "base/os/file.h"
#include "base/text/i18n.h"
#include "core/model/schema/rights.h"
#include "core/rules/rules_internal.h"
#include "core/rules/settings.h"
#include "core/rules/tests/tests.h"
#include <shouwang/base/json.h>
#include <shouwang/base/mem.h>
#include <shouwang/rules/ruleset.h>
#include <stdlib.h>
#include <unistd.h>

enum { FILES_MAX = 200, FILE_BYTES_MAX = 4 << 20 };

static const char *const folders[] = {"", "followup/", "system/"};

static void add_file(struct sw_bundle *b, struct sw_str name, struct sw_str text)
{
    b->file[b->n].name = sw_arena_str(&b->arena, name);
    b->file[b->n++].text = sw_arena_str(&b->arena, text);
}

/* Computes the bundle's digest. File lengths are hashed too, so that moving text from one file to
 * the next changes the digest. */
static void update_digest(struct sw_bundle *b)
{
    struct sw_buf all = {0};

    for (size_t i = 0; i < b->n; i++) {
        sw_buf_printf(&all, "%.*s\n%zu\n", SW_STR_ARG(b->file[i].name), b->file[i].text.n);
        sw_buf_str(&all, b->file[i].text);
    }
    sw_sha256_hex(sw_buf_view(&all), b->digest);
    sw_buf_free(&all);
}

/* Rejects a file that contains a NUL byte, because it could be stored in the log but not read
 * back. */
static enum sw_code check_text(struct sw_str text, struct sw_err *err)
{
    const char *nul = text.n == 0 ? NULL : memchr(text.p, '\0', text.n);
    size_t line = 1;

    if (nul == NULL)
        return SW_OK;
    for (const char *p = text.p; p < nul; p++)
        line += *p == '\n';
    return sw_fail(err, SW_EINVALID,
                   _("line %zu holds a NUL byte: this is no text file; save it as UTF-8"), line);
}

static const struct sw_bundle_file *file_named(const struct sw_bundle *b, struct sw_str name)
{
    for (size_t i = 0; i < b->n; i++) {
        if (sw_str_eq(sw_base_name(b->file[i].name), sw_base_name(name)) &&
            !sw_is_layout_file(b->file[i].name) && !sw_is_layout_file(name))
            return &b->file[i];
    }
    return NULL;
}

/* Adds the file at `path`, which has the path `name` within the rule folder. */
static enum sw_code load_file(struct sw_bundle *b, const char *path, struct sw_str name,
                              struct sw_err *err)
{
    const struct sw_bundle_file *namesake = file_named(b, name);
    struct sw_buf text = {0};
    enum sw_code rc;

    if (b->n == FILES_MAX)
        return sw_fail(err, SW_EFULL, _("%s: more than %d rule files"), path, FILES_MAX);
    if (namesake != NULL)
        return sw_fail(err, SW_EINVALID, _("%s: there is also %s; keep one of them, or rename one"),
                       path, namesake->name.p);
    if (!sw_file_is_regular(path) && access(path, F_OK) == 0)
        return sw_fail(err, SW_EINVALID, _("%s: no ordinary file, but a pipe, socket or device"),
                       path);
    rc = sw_is_layout_file(name) ? sw_layout_file_read(path, &text, err)
                                 : sw_file_read(path, FILE_BYTES_MAX, &text, err);
    if (rc != SW_OK)
        return rc;
    rc = check_text(sw_buf_view(&text), err);
    if (rc == SW_OK)
        add_file(b, name, sw_buf_view(&text));
    else
        sw_fail_prefix(err, "%s", path);
    sw_buf_free(&text);
    return rc;
}

static struct sw_str text_at(const struct sw_yaml *map, const char *key)
{
    const struct sw_yaml *y = sw_yaml_get(map, key);

    return y == NULL ? SW_STR("") : y->text;
}

/* Returns the tree of a layout if it takes messages, or else NULL. Its faults are found by
 * office/tables/, which knows layouts. */
static const struct sw_yaml *parse_if_for_messages(struct sw_str text, struct sw_arena *arena)
{
    struct sw_diag ignored = {0};
    const struct sw_yaml *root =
        sw_str_has(text, "messages") ? sw_yaml_parse(arena, SW_STR(""), text, &ignored) : NULL;

    sw_diag_free(&ignored);
    return sw_yaml_get(root, "messages") != NULL ? root : NULL;
}

/* Appends the lines of a layout's text that belong to the top-level keys which `own` lacks. */
static void put_other_keys(struct sw_str text, const struct sw_yaml *root,
                           const struct sw_yaml *own, struct sw_buf *out)
{
    const struct sw_yaml *next = root->first;
    bool is_wanted = false;
    struct sw_str line;

    for (uint32_t number = 1; sw_str_split(&text, '\n', &line); number++) {
        if (next != NULL && next->key_at.line == number) {
            is_wanted = sw_yaml_get(own, next->key.p) == NULL;
            next = next->next;
        }
        if (is_wanted)
            sw_buf_printf(out, "\n%.*s", SW_STR_ARG(line));
    }
}

enum sw_code sw_layout_file_read(const char *path, struct sw_buf *text, struct sw_err *err)
{
    struct sw_arena arena = {0};
    struct sw_diag ignored = {0};
    struct sw_buf other = {0};
    const struct sw_yaml *own = NULL, *root = NULL;
    enum sw_code rc = sw_file_read(path, FILE_BYTES_MAX, text, err);
    struct sw_str name;

    if (rc == SW_OK && sw_str_has(sw_buf_view(text), "layout"))
        own = sw_yaml_parse(&arena, SW_STR(""), sw_buf_view(text), &ignored);
    name = text_at(own, "layout");
    if (name.n > 0 && !sw_str_has(name, "/") &&
        sw_file_read(
            sw_arena_printf(&arena, "%.*s%s.yaml", (int)(sw_file_name(path) - path), path, name.p)
                .p,
            FILE_BYTES_MAX, &other, NULL) == SW_OK)
        root = sw_yaml_parse(&arena, SW_STR(""), sw_buf_view(&other), &ignored);
    if (root != NULL && root->kind == SW_YMAP && sw_yaml_get(root, "layout") == NULL)
        put_other_keys(sw_buf_view(&other), root, own, text);
    else if (name.n > 0)
        rc = sw_fail(
            err, SW_EINVALID,
            _("layout: must name a whole layout of the same folder, without .yaml; %s is none"),
            name.p);
    sw_buf_free(&other);
    sw_diag_free(&ignored);
    sw_arena_free(&arena);
    return rc;
}

/* Adds the layouts that take messages. */
static enum sw_code load_layouts(struct sw_bundle *b, const char *dir, struct sw_err *err)
{
    struct sw_arena arena = {0};
    char **paths;
    size_t n;
    enum sw_code rc =
        sw_file_list(sw_arena_printf(&arena, "%s/feeds", dir).p, ".yaml", &paths, &n, err);

    for (size_t i = 0; i < n && rc == SW_OK; i++) {
        struct sw_buf text = {0};

        if (sw_file_is_regular(paths[i]) &&
            sw_layout_file_read(paths[i], &text, &(struct sw_err){0}) == SW_OK &&
            parse_if_for_messages(sw_buf_view(&text), &arena) != NULL)
            rc = load_file(b, paths[i], sw_arena_printf(&arena, "feeds/%s", sw_file_name(paths[i])),
                           err);
        sw_buf_free(&text);
    }
    sw_file_list_free(paths, n);
    sw_arena_free(&arena);
    return rc;
}

static enum sw_code load_folder(struct sw_bundle *b, const char *dir, const char *within,
                                struct sw_err *err)
{
    const char *folder =
        within[0] == '\0'
            ? dir
            : sw_arena_printf(&b->arena, "%s/%.*s", dir, (int)strlen(within) - 1, within).p;
    char **paths;
    size_t n;
    enum sw_code rc = sw_file_list(folder, ".yaml", &paths, &n, err);

    for (size_t i = 0; i < n && rc == SW_OK; i++)
        rc = load_file(b, paths[i],
                       sw_arena_printf(&b->arena, "%s%s", within, sw_file_name(paths[i])), err);
    sw_file_list_free(paths, n);
    return rc;
}

bool sw_bundle_reads(const char *path)
{
    const struct sw_str folder = {path, (size_t)(sw_file_name(path) - path)};
    bool is_read = false;

    for (size_t i = 0; i < SW_COUNTOF(folders); i++)
        is_read |= sw_str_is(folder, folders[i]);
    return is_read && sw_str_ends(sw_str(path), SW_STR(".yaml"));
}

struct sw_bundle *sw_bundle_load(const char *dir, struct sw_err *err)
{
    struct sw_bundle *b = sw_calloc(1, sizeof(*b));
    enum sw_code rc = SW_OK;

    b->file = SW_ARENA_ARRAY(&b->arena, struct sw_bundle_file, FILES_MAX);
    for (size_t i = 0; i < SW_COUNTOF(folders) && rc == SW_OK; i++)
        rc = load_folder(b, dir, folders[i], err);
    if (rc == SW_OK && b->n == 0)
        rc = sw_fail(err, SW_ENOTFOUND, _("%s: no rule files (*.yaml) here"), dir);
    if (rc == SW_OK)
        rc = load_layouts(b, dir, err);
    if (rc != SW_OK) {
        sw_bundle_free(b);
        return NULL;
    }
    update_digest(b);
    return b;
}

static void add_feeds(struct sw_schema *schema, const struct sw_bundle *b)
{
    struct sw_arena arena = {0};

    for (size_t i = 0; schema != NULL && i < b->n; i++) {
        const struct sw_yaml *root = sw_is_layout_file(b->file[i].name)
                                         ? parse_if_for_messages(b->file[i].text, &arena)
                                         : NULL;

        if (root != NULL)
            sw_schema_add_layout(schema, text_at(root, "feed"), text_at(root, "event"),
                                 text_at(root, "charset"));
    }
    sw_arena_free(&arena);
}

struct sw_schema *sw_compile_schema(const struct sw_bundle *b, const struct sw_yaml *root,
                                    const struct sw_yaml *local, struct sw_diag *diag)
{
    const struct sw_str text = file_named(b, SW_STR("schema.yaml"))->text;
    struct sw_arena arena = {0};
    const struct sw_yaml *own = sw_keys_for(SYSTEM_SCHEMA, local, &arena);
    const struct sw_str json = sw_setting_json(own, &arena);
    uint64_t digest = sw_siphash((struct sw_hash_key){0, 0}, text.p, text.n);
    struct sw_schema *schema;

    if (own->count > 0)
        digest = sw_siphash((struct sw_hash_key){digest, 0}, json.p, json.n);
    schema = sw_schema_read(root, digest, diag);
    add_feeds(schema, b);
    sw_arena_free(&arena);
    return schema;
}

struct sw_schema *sw_bundle_schema(const struct sw_bundle *b, struct sw_diag *diag)
{
    const struct sw_bundle_file *f = file_named(b, SW_STR("schema.yaml"));
    const struct sw_bundle_file *own = file_named(b, SW_STR(SW_LOCAL_RULES));
    struct sw_arena trees = {0};
    struct sw_diag ignored = {0}; /* an unfinished edit of local.yaml must not stop an import */
    const struct sw_yaml_merge m = {&trees, &ignored, false};
    const struct sw_yaml *root = f == NULL ? NULL : sw_yaml_parse(&trees, f->name, f->text, diag);
    const struct sw_yaml *local =
        own == NULL ? NULL : sw_yaml_parse(&trees, own->name, own->text, &ignored);
    struct sw_schema *schema = NULL;

    if (root != NULL)
        schema = sw_compile_schema(b, sw_overlay_system_file(&m, SYSTEM_SCHEMA, root, local), local,
                                   diag);
    if (schema == NULL)
        sw_arena_free(&trees);
    else
        schema->trees = trees;
    sw_diag_free(&ignored);
    return schema;
}

struct sw_schema *sw_folder_schema(const char *dir, struct sw_diag *diag)
{
    struct sw_bundle_file files[FILES_MAX];
    struct sw_bundle b = {.file = files};
    const struct sw_str local = sw_arena_printf(&b.arena, "%s/" SW_LOCAL_RULES, dir);
    struct sw_str path = sw_arena_printf(&b.arena, "%s/schema.yaml", dir);
    struct sw_schema *schema = NULL;
    struct sw_err err;

    if (access(path.p, F_OK) != 0)
        path = sw_arena_printf(&b.arena, "%s/system/schema.yaml", dir);
    if (load_file(&b, path.p, path, &err) == SW_OK) {
        load_file(&b, local.p, local, &err);
        load_layouts(&b, dir, &err);
        schema = sw_bundle_schema(&b, diag);
    } else {
        sw_diag_add(diag, SW_ERROR, (struct sw_place){.file = path}, "%s", err.text);
    }
    sw_arena_free(&b.arena);
    return schema;
}

bool sw_bundle_select(struct sw_bundle *b, const struct sw_str *names, size_t n,
                      struct sw_str *missing)
{
    size_t kept = 0;

    for (size_t i = 0; i < n; i++) {
        *missing = names[i];
        if (file_named(b, names[i]) == NULL)
            return false;
    }
    for (size_t i = 0; i < b->n; i++) {
        bool wanted = sw_bundle_special(b->file[i].name);

        for (size_t k = 0; k < n; k++)
            wanted |= sw_str_eq(sw_base_name(b->file[i].name), names[k]);
        if (wanted)
            b->file[kept++] = b->file[i];
    }
    b->n = kept;
    update_digest(b);
    return true;
}

struct sw_str sw_bundle_tuned(const struct sw_bundle *b)
{
    return b->n > 0 && sw_str_is(b->file[b->n - 1].name, SW_TUNED) ? b->file[b->n - 1].text
                                                                   : SW_STR("");
}

struct sw_str sw_bundle_local(const struct sw_bundle *b)
{
    const struct sw_bundle_file *f = file_named(b, SW_STR(SW_LOCAL_RULES));

    return f == NULL ? SW_STR("") : f->text;
}

static struct sw_bundle *copy_with(const struct sw_bundle *b, struct sw_str local,
                                   struct sw_str tuned)
{
    const struct sw_bundle_file *old = file_named(b, SW_STR(SW_LOCAL_RULES));
    const struct sw_str name = old == NULL ? SW_STR(SW_LOCAL_RULES) : old->name;
    struct sw_bundle *copy = sw_calloc(1, sizeof(*copy));
    bool needs_local = local.n > 0 || sw_str_has(tuned, "{\"" SW_LOCAL_RULES "\":");

    copy->file = SW_ARENA_ARRAY(&copy->arena, struct sw_bundle_file, b->n + 2);
    for (const struct sw_bundle_file *f = b->file; f < SW_ARRAY_END(b->file, b->n); f++) {
        /* The folder's own files come first, sorted by name, and the schema comes later. */
        if (needs_local && (old != NULL ? f == old : sw_str_cmp(f->name, name) >= 0)) {
            needs_local = false;
            add_file(copy, name, local);
        }
        if (f != old && !sw_str_is(f->name, SW_TUNED))
            add_file(copy, f->name, f->text);
    }
    if (tuned.n > 0)
        /* Add tuned.json after all other files, because sw_bundle_tuned() expects it in the last
         * position. */
        add_file(copy, SW_STR(SW_TUNED), tuned);
    update_digest(copy);
    return copy;
}

struct sw_bundle *sw_bundle_tune(const struct sw_bundle *b, struct sw_str tuned)
{
    return copy_with(b, sw_bundle_local(b), tuned);
}

struct sw_bundle *sw_bundle_with_local(const struct sw_bundle *b, struct sw_str text)
{
    return copy_with(b, text, sw_bundle_tuned(b));
}

void sw_bundle_pack(const struct sw_bundle *b, struct sw_buf *out)
{
    struct sw_jw w = {.out = out};

    sw_jw_object(&w);
    for (size_t i = 0; i < b->n; i++) {
        sw_jw_key_str(&w, b->file[i].name);
        sw_jw_str(&w, b->file[i].text);
    }
    sw_jw_end(&w);
}

struct sw_bundle *sw_bundle_unpack(struct sw_str packed, struct sw_err *err)
{
    struct sw_bundle *b = sw_calloc(1, sizeof(*b));
    struct sw_arena arena = {0};
    struct sw_json *root;

    if (sw_json_parse(&arena, packed, &root, err) != SW_OK || root->kind != SW_JOBJECT) {
        sw_fail(err, SW_EBAD, _("the stored rule files are damaged"));
        sw_arena_free(&arena);
        sw_bundle_free(b);
        return NULL;
    }
    b->file = SW_ARENA_ARRAY(&b->arena, struct sw_bundle_file, root->count);
    for (const struct sw_json *f = root->first; f != NULL; f = f->next)
        add_file(b, f->key, f->text);
    sw_arena_free(&arena);
    update_digest(b);
    return b;
}

void sw_bundle_free(struct sw_bundle *b)
{
    if (b == NULL)
        return;
    sw_arena_free(&b->arena);
    free(b);
}
