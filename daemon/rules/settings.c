/* settings.c - overrides the rule files with the settings from the workbench, validates changes,
 * and writes the settings into tuned.json. */
#include "settings.h"
#include <shouwang/base/crypt.h>
#include <shouwang/base/i18n.h>
#include <shouwang/base/mem.h>
#include <shouwang/model/calendar.h>
#include <shouwang/rules/tuned.h>
#include <stdlib.h>

enum { VERSION_DIGITS = 16, VALUE_BYTES_MAX = 64 << 10 };

/* ---- values ------------------------------------------------------------------------------- */

static struct sw_yaml *member(const struct sw_yaml *map, struct sw_str key)
{
    struct sw_yaml *y = map == NULL || map->kind != SW_YMAP ? NULL : map->first;

    while (y != NULL && !sw_str_eq(y->key, key))
        y = y->next;
    return y;
}

static void put_json(const struct sw_yaml *y, struct sw_jw *w)
{
    if (y->kind == SW_YSCALAR) {
        sw_jw_str(w, y->text);
        return;
    }
    (y->kind == SW_YMAP ? sw_jw_object : sw_jw_array)(w);
    for (const struct sw_yaml *v = y->first; v != NULL; v = v->next) {
        if (y->kind == SW_YMAP)
            sw_jw_key_str(w, v->key);
        put_json(v, w);
    }
    sw_jw_end(w);
}

/* Returns a value as JSON, or an empty string for NULL. Comments and layout make no difference. */
static struct sw_str json_of(const struct sw_yaml *y, struct sw_arena *arena)
{
    struct sw_buf out = {0};

    if (y != NULL)
        put_json(y, &(struct sw_jw){.out = &out});
    return sw_buf_move(&out, arena);
}

static struct sw_str version_of(struct sw_str json, struct sw_arena *arena)
{
    char digest[65];

    sw_sha256_hex(json, digest);
    return sw_arena_str(arena, (struct sw_str){digest, VERSION_DIGITS});
}

/* Parses the new value of a change. Returns NULL if it is empty or malformed. Its nodes have no
 * file name. */
static struct sw_yaml *value_of(const struct sw_setting *change, struct sw_arena *arena,
                                struct sw_diag *diag)
{
    return change->value.n == 0 ? NULL : sw_yaml_parse(arena, SW_STR(""), change->value, diag);
}

/* ---- the files ---------------------------------------------------------------------------- */

static struct sw_bundle_file *file_of(const struct sw_ruleset *rs, struct sw_str name)
{
    for (size_t i = 0; i < rs->bundle->n; i++) {
        if (sw_str_eq(rs->bundle->file[i].name, name))
            return &rs->bundle->file[i];
    }
    return NULL;
}

/* Returns the member "settings" or "replaced" of tuned.json, or NULL. */
static struct sw_yaml *stored(const struct sw_ruleset *rs, const char *name)
{
    const struct sw_bundle_file *tuned = file_of(rs, SW_STR(SW_TUNED));

    return tuned == NULL ? NULL : sw_yaml_get(tuned->root, name);
}

/* Returns the rule folder's value of a key as JSON. The file is parsed again, because its tree in
 * the bundle already has the settings. */
static struct sw_str filed_value(const struct sw_ruleset *rs, const char *file, struct sw_str key,
                                 struct sw_arena *arena)
{
    const struct sw_bundle_file *f = file_of(rs, sw_str(file));
    struct sw_diag ignored = {0};
    const struct sw_yaml *root =
        f == NULL ? NULL : sw_yaml_parse(arena, f->name, f->text, &ignored);

    sw_diag_free(&ignored);
    return json_of(member(root, key), arena);
}

/* Returns a copy of `map`, which may be NULL, in which `key` has `value`. */
static struct sw_yaml *with_key(const struct sw_yaml *map, struct sw_str key,
                                const struct sw_yaml *value, struct sw_arena *arena)
{
    struct sw_yaml *copy = SW_ARENA_ARRAY(arena, struct sw_yaml, map == NULL ? 2 : map->count + 2);
    struct sw_yaml *child = copy + 1;
    struct sw_yaml *last = NULL;

    *copy = (struct sw_yaml){.kind = SW_YMAP, .at = map == NULL ? value->at : map->at};
    for (const struct sw_yaml *y = map == NULL ? NULL : map->first; y != NULL; y = y->next) {
        if (sw_str_eq(y->key, key))
            continue;
        *child = *y;
        child->next = NULL;
        sw_yaml_append(copy, &last, child++);
    }
    *child = *value;
    child->key = key;
    child->next = NULL;
    sw_yaml_append(copy, &last, child);
    return copy;
}

/* Applies the settings of one file, and removes from `section` those that are dropped. */
static void apply_section(struct sw_ruleset *rs, struct sw_yaml *section, struct sw_diag *diag)
{
    const struct sw_yaml *replaced = member(stored(rs, "replaced"), section->key);
    struct sw_bundle_file *f = file_of(rs, section->key);

    if (f == NULL || f->root == NULL || f->root->kind != SW_YMAP)
        return;
    for (struct sw_yaml **link = &section->first; *link != NULL;) {
        struct sw_yaml *y = *link;
        const struct sw_yaml *filed = member(f->root, y->key);
        const struct sw_yaml *was = member(replaced, y->key);

        if (was != NULL &&
            sw_str_eq(was->text, version_of(json_of(filed, &rs->arena), &rs->arena))) {
            f->root = with_key(f->root, y->key, y, &rs->arena);
            link = &y->next;
            continue;
        }
        sw_diag_add(diag, SW_WARNING, filed == NULL ? f->root->at : filed->key_at,
                    _("%.*s was changed here, so the value set in the workbench is dropped"),
                    SW_STR_ARG(y->key));
        *link = y->next;
        section->count--;
    }
}

void sw_settings_apply(struct sw_ruleset *rs, struct sw_diag *diag)
{
    struct sw_yaml *all = stored(rs, "settings");

    for (struct sw_yaml *y = all == NULL ? NULL : all->first; y != NULL; y = y->next)
        apply_section(rs, y, diag);
}

const struct sw_yaml *sw_settings_of(const struct sw_ruleset *rs, const char *file)
{
    const struct sw_bundle_file *f = file_of(rs, sw_str(file));

    return f != NULL ? f->root : sw_yaml_get(stored(rs, "settings"), file);
}

struct sw_setting_state sw_setting_state(const struct sw_ruleset *rs, const char *file,
                                         struct sw_str key, struct sw_arena *arena)
{
    struct sw_str value = json_of(member(sw_settings_of(rs, file), key), arena);

    return (struct sw_setting_state){value, filed_value(rs, file, key, arena),
                                     version_of(value, arena)};
}

/* ---- checking a change -------------------------------------------------------------------- */

/* Loads the changed file into `trial`, a shallow copy of the ruleset, since compiling all the rules
 * would take too long for a preview. */
static void try_value(struct sw_ruleset *trial, const struct sw_setting *change,
                      const struct sw_yaml *value, struct sw_diag *diag)
{
    const struct sw_yaml *root =
        with_key(sw_settings_of(trial, change->file), change->key, value, &trial->arena);

    if (strcmp(change->file, SW_CALENDAR_FILE) == 0) {
        sw_load_calendar(trial, root, diag);
    } else if (strcmp(change->file, SW_MESSAGES_FILE) == 0) {
        sw_text_check_edit(trial, change->key, value->text, diag);
        sw_load_wording(trial, root, diag);
    }
}

void sw_setting_check(const struct sw_ruleset *rs, const struct sw_setting *change,
                      struct sw_diag *diag)
{
    struct sw_ruleset trial = *rs;
    struct sw_diag found = {0};
    const struct sw_yaml *value = NULL;

    trial.arena = (struct sw_arena){0};
    if (change->value.n > VALUE_BYTES_MAX)
        sw_diag_add(diag, SW_ERROR, (struct sw_place){0}, _("a setting may have at most %d bytes"),
                    VALUE_BYTES_MAX);
    else
        value = value_of(change, &trial.arena, &found);
    if (value != NULL)
        try_value(&trial, change, value, &found);
    /* Count a warning about the new value as an error, because a form has no later review. */
    for (const struct sw_diagnostic *d = found.first; d != NULL; d = d->next) {
        if (d->severity == SW_ERROR || d->at.file.n == 0)
            sw_diag_add(diag, SW_ERROR, d->at, "%.*s", SW_STR_ARG(d->message));
    }
    sw_diag_free(&found);
    sw_arena_free(&trial.arena);
}

/* ---- writing tuned.json ------------------------------------------------------------------- */

struct entry {
    struct sw_str file, key;
    struct sw_str value;    /* JSON */
    struct sw_str replaced; /* the version of the folder's value */
};

struct entries {
    SW_ROWS(struct entry) all;
    struct sw_arena arena;
};

static bool is_changed(const struct sw_setting *changes, size_t n, struct sw_str file,
                       struct sw_str key)
{
    while (n > 0 && !(sw_str_is(file, changes[n - 1].file) && sw_str_eq(key, changes[n - 1].key)))
        n--;
    return n > 0;
}

static void add_unchanged(struct entries *e, const struct sw_ruleset *rs,
                          const struct sw_setting *changes, size_t n)
{
    const struct sw_yaml *all = stored(rs, "settings");

    for (const struct sw_yaml *f = all == NULL ? NULL : all->first; f != NULL; f = f->next) {
        for (const struct sw_yaml *y = f->first; y != NULL; y = y->next) {
            const struct sw_yaml *was = member(member(stored(rs, "replaced"), f->key), y->key);

            if (was != NULL && !is_changed(changes, n, f->key, y->key))
                *SW_ADD(e->all) = (struct entry){f->key, y->key, json_of(y, &e->arena), was->text};
        }
    }
}

/* Adds the entry of a change, unless it returns to the rule folder's value. */
static void add_change(struct entries *e, const struct sw_ruleset *rs,
                       const struct sw_setting *change)
{
    struct sw_diag ignored = {0};
    struct sw_str value = json_of(value_of(change, &e->arena, &ignored), &e->arena);
    struct sw_str filed = filed_value(rs, change->file, change->key, &e->arena);

    if (value.n > 0 && !sw_str_eq(value, filed))
        *SW_ADD(e->all) =
            (struct entry){sw_str(change->file), change->key, value, version_of(filed, &e->arena)};
    sw_diag_free(&ignored);
}

static int by_name(const void *a, const void *b)
{
    const struct entry *x = a;
    const struct entry *y = b;

    return sw_str_eq(x->file, y->file) ? sw_str_cmp(x->key, y->key) : sw_str_cmp(x->file, y->file);
}

/* Writes the values of the sorted entries, or else the versions that they replace, by file and key.
 */
static void put_entries(const struct entries *e, bool values, struct sw_jw *w)
{
    sw_jw_map(w, values ? "settings" : "replaced");
    for (size_t i = 0; i < e->all.n; i++) {
        const struct entry *one = &e->all.at[i];

        if (i == 0 || !sw_str_eq(one->file, one[-1].file)) {
            sw_jw_key_str(w, one->file);
            sw_jw_object(w);
        }
        sw_jw_key_str(w, one->key);
        if (values)
            sw_jw_raw(w, one->value);
        else
            sw_jw_str(w, one->replaced);
        if (i + 1 == e->all.n || !sw_str_eq(one->file, one[1].file))
            sw_jw_end(w);
    }
    sw_jw_end(w);
}

bool sw_settings_write(const struct sw_ruleset *rs, const struct sw_setting *changes, size_t n,
                       struct sw_jw *w)
{
    struct entries e = {.arena = {0}};
    bool any;

    add_unchanged(&e, rs, changes, n);
    for (size_t i = 0; i < n; i++)
        add_change(&e, rs, &changes[i]);
    any = e.all.n > 0;
    if (any) {
        qsort(e.all.at, e.all.n, sizeof(*e.all.at), by_name);
        put_entries(&e, true, w);
        put_entries(&e, false, w);
    }
    free(e.all.at);
    sw_arena_free(&e.arena);
    return any;
}

void sw_settings_put(const struct sw_ruleset *rs, struct sw_str tuned,
                     const struct sw_setting *changes, size_t n, struct sw_buf *out)
{
    struct sw_arena arena = {0};
    struct sw_jw w = {.out = out};
    size_t before = out->n;
    struct sw_json *root;
    bool any;

    if (sw_json_parse(&arena, tuned, &root, NULL) != SW_OK)
        root = NULL;
    any = sw_json_first(root, "params") != NULL || sw_json_first(root, "off") != NULL;
    sw_jw_object(&w);
    sw_jw_map(&w, "params");
    if (sw_json_get(root, "params") != NULL)
        sw_jw_members(&w, sw_json_get(root, "params"));
    sw_jw_end(&w);
    sw_jw_list(&w, "off");
    for (const struct sw_json *rule = sw_json_first(root, "off"); rule != NULL; rule = rule->next)
        sw_jw_value(&w, rule);
    sw_jw_end(&w);
    any |= sw_settings_write(rs, changes, n, &w);
    sw_jw_end(&w);
    out->n = any ? out->n : before;
    sw_arena_free(&arena);
}
