/* yaml_schema.c - generates JSON Schema (draft 2020-12) from a key table, the struct sw_keys that
 * lists the keys which a YAML map may have.
 *
 * Every key table becomes its own definition under $defs, so that they can refer to each other and
 * the output stays flat. The schema is applied to the values that an editor's YAML 1.2 parser
 * produces, so it accepts several JSON types where the loader does; a text may look like a number,
 * for example. */
#include "base/text/i18n.h"
#include <shouwang/base/json.h>
#include <shouwang/base/mem.h>
#include <shouwang/base/yaml_keys.h>

enum { TABLES_MAX = 192 };

/* One entry of $defs. A table has a second one where it describes a patch. */
struct definition {
    const struct sw_keys *keys;
    const char *file;     /* the other file that the table belongs to, or NULL */
    bool is_patch;        /* any key may be missing or null */
    const char *name_key; /* in a patch, the one key that is required, or NULL */
};

struct printer {
    struct sw_jw w;
    struct definition seen[TABLES_MAX];
    size_t n_seen;
    struct definition in; /* the definition that is being written */
};

static void put_string(struct printer *p, const char *key, const char *text)
{
    sw_jw_member(&p->w, key, sw_str(text));
}

static void put_types(struct printer *p, const char *const *types, size_t n)
{
    sw_jw_list(&p->w, "type");
    for (size_t i = 0; i < n; i++)
        sw_jw_cstr(&p->w, types[i]);
    sw_jw_end(&p->w);
}

static void put_bounds(struct printer *p, const struct sw_key *k)
{
    if (k->lo >= 0 && k->lo <= 0 && k->hi >= 0 && k->hi <= 0)
        return;
    sw_jw_key(&p->w, "minimum");
    sw_jw_double(&p->w, k->lo);
    sw_jw_key(&p->w, "maximum");
    sw_jw_double(&p->w, k->hi);
}

/* Writes an enum of the allowed words. "true" and "false" are also listed as booleans, because
 * editors parse them that way. */
static void put_words(struct printer *p, const char *const *words)
{
    sw_jw_list(&p->w, "enum");
    for (size_t i = 0; words[i] != NULL; i++) {
        sw_jw_cstr(&p->w, words[i]);
        if (strcmp(words[i], "true") == 0 || strcmp(words[i], "false") == 0)
            sw_jw_bool(&p->w, words[i][0] == 't');
    }
    sw_jw_end(&p->w);
}

static void put_text(struct printer *p, const struct sw_key *k)
{
    static const char *const types[] = {"string", "number", "boolean", "null"};

    if (k->pattern != NULL) {
        put_string(p, "type", "string");
        put_string(p, "pattern", k->pattern);
        return;
    }
    /* An editor parses an empty YAML value as null, so the type null is allowed only if the text
     * may be empty. */
    put_types(p, types, SW_COUNTOF(types) - (k->lo > 0));
    if (k->lo > 0)
        sw_jw_member_int(&p->w, "minLength", (int64_t)k->lo);
    if (k->hi > 0)
        sw_jw_member_int(&p->w, "maxLength", (int64_t)k->hi);
}

static void put_days(struct printer *p)
{
    static const char *const types[] = {"integer", "string"};

    put_types(p, types, SW_COUNTOF(types));
    sw_jw_member_int(&p->w, "minimum", 0);
    sw_jw_member_int(&p->w, "maximum", SW_KEY_DAYS_MAX);
    put_string(p, "pattern", "^[0-9]+[dy]?$");
}

static void put_name(const struct definition *d, struct sw_buf *out)
{
    if (d->file != NULL)
        sw_buf_printf(out, "%s.", d->file);
    sw_buf_printf(out, "%s%s", d->keys->name, d->is_patch ? ".patch" : "");
}

static void put_table(struct printer *p, const struct sw_keys *keys)
{
    const struct definition d = {keys, p->in.file, p->in.is_patch, p->in.name_key};
    struct sw_buf ref = {0};

    sw_buf_cstr(&ref, "#/$defs/");
    put_name(&d, &ref);
    sw_jw_member(&p->w, "$ref", sw_buf_view(&ref));
    sw_buf_free(&ref);
    for (size_t i = 0; i < p->n_seen; i++) {
        if (p->seen[i].keys == keys && p->seen[i].file == d.file &&
            p->seen[i].is_patch == d.is_patch)
            return;
    }
    SW_ASSERT(p->n_seen < TABLES_MAX);
    p->seen[p->n_seen++] = d;
}

static void put_shape(struct printer *p, const struct sw_key *k, bool may_be_null);

/* Writes the type of a list's entries. Only an entry with a name can be a patch. */
static void put_items(struct printer *p, const struct sw_key *k)
{
    const struct definition outer = p->in;

    p->in.is_patch &= k->name_key != NULL;
    p->in.name_key = k->name_key;
    sw_jw_key(&p->w, "items");
    put_shape(p, k->item, false);
    p->in = outer;
}

static void put_one(struct printer *p, const struct sw_key *k)
{
    switch (k->kind) {
    case SW_KEY_TEXT:
    case SW_KEY_EXPRESSION:
    case SW_KEY_SCALAR: put_text(p, k); break;
    case SW_KEY_NUMBER:
        put_string(p, "type", "number");
        put_bounds(p, k);
        break;
    case SW_KEY_INT:
        put_string(p, "type", "integer");
        put_bounds(p, k);
        break;
    case SW_KEY_DAYS: put_days(p); break;
    case SW_KEY_DATE:
        put_string(p, "type", "string");
        put_string(p, "format", "date");
        put_string(p, "pattern", SW_KEY_DATE_PATTERN);
        break;
    case SW_KEY_CLOCK:
        put_string(p, "type", "string");
        put_string(p, "pattern", SW_KEY_CLOCK_PATTERN);
        break;
    case SW_KEY_BOOL: put_string(p, "type", "boolean"); break;
    case SW_KEY_WORD: put_words(p, k->words); break;
    case SW_KEY_MAP:
        if (k->of != NULL)
            put_table(p, k->of);
        else
            put_string(p, "type", "object");
        break;
    case SW_KEY_LIST:
        put_string(p, "type", "array");
        if (k->hi > 0)
            sw_jw_member_int(&p->w, "maxItems", (int64_t)k->hi);
        if (k->item != NULL)
            put_items(p, k);
        break;
    }
}

static void put_shape(struct printer *p, const struct sw_key *k, bool may_be_null)
{
    sw_jw_object(&p->w);
    if (k->help != NULL)
        put_string(p, "description", _(k->help));
    if (k->or_else == NULL && !may_be_null) {
        put_one(p, k);
        sw_jw_end(&p->w);
        return;
    }
    sw_jw_list(&p->w, "anyOf");
    for (const struct sw_key *shape = k; shape != NULL; shape = shape->or_else) {
        sw_jw_object(&p->w);
        put_one(p, shape);
        sw_jw_end(&p->w);
    }
    if (may_be_null)
        sw_jw_raw(&p->w, SW_STR("{\"type\":\"null\"}"));
    sw_jw_end(&p->w);
    sw_jw_end(&p->w);
}

static void put_required(struct printer *p, const struct sw_keys *keys)
{
    sw_jw_list(&p->w, "required");
    for (size_t i = 0; i < keys->n; i++) {
        if (keys->key[i].required && keys->key[i].unless_key == NULL)
            sw_jw_cstr(&p->w, keys->key[i].name);
    }
    sw_jw_end(&p->w);
}

static void put_only(struct printer *p, const char *word, const char *name)
{
    sw_jw_list(&p->w, word);
    sw_jw_cstr(&p->w, name);
    sw_jw_end(&p->w);
}

/* Writes a JSON Schema oneOf constraint, which requires a YAML map to have exactly one of those
 * `keys` that are marked SW_ONE_OF. Writes nothing if none is marked. */
static void put_choice(struct printer *p, const struct sw_keys *keys)
{
    bool begun = false;

    for (size_t i = 0; i < keys->n; i++) {
        if (!keys->key[i].choice)
            continue;
        if (!begun)
            sw_jw_list(&p->w, "oneOf");
        begun = true;
        sw_jw_object(&p->w);
        put_only(p, "required", keys->key[i].name);
        sw_jw_end(&p->w);
    }
    if (begun)
        sw_jw_end(&p->w);
}

/* Writes a JSON Schema if/else constraint that makes the key `k` required, except in maps in which
 * the key named k->unless_key has one of the values k->unless_words. */
static void put_conditional(struct printer *p, const struct sw_key *k)
{
    sw_jw_object(&p->w);
    sw_jw_map(&p->w, "if");
    sw_jw_map(&p->w, "properties");
    sw_jw_map(&p->w, k->unless_key);
    sw_jw_list(&p->w, "enum");
    for (size_t i = 0; k->unless_words[i] != NULL; i++)
        sw_jw_cstr(&p->w, k->unless_words[i]);
    sw_jw_end(&p->w);
    sw_jw_end(&p->w);
    sw_jw_end(&p->w);
    put_only(p, "required", k->unless_key);
    sw_jw_end(&p->w);
    sw_jw_map(&p->w, "else");
    put_only(p, "required", k->name);
    sw_jw_end(&p->w);
    sw_jw_end(&p->w);
}

static void put_conditionals(struct printer *p, const struct sw_keys *keys)
{
    bool begun = false;

    for (size_t i = 0; i < keys->n; i++) {
        if (!keys->key[i].required || keys->key[i].unless_key == NULL)
            continue;
        if (!begun)
            sw_jw_list(&p->w, "allOf");
        begun = true;
        put_conditional(p, &keys->key[i]);
    }
    if (begun)
        sw_jw_end(&p->w);
}

/* Writes a JSON Schema for the key names of a YAML map. It accepts the names that `keys` lists, and
 * any name that matches the regular expression `pattern`. */
static void put_names(struct printer *p, const struct sw_keys *keys, const char *pattern)
{
    sw_jw_object(&p->w);
    if (keys->n > 0) {
        sw_jw_list(&p->w, "anyOf");
        sw_jw_object(&p->w);
        sw_jw_list(&p->w, "enum");
        for (size_t i = 0; i < keys->n; i++)
            sw_jw_str(&p->w, sw_str(keys->key[i].name));
        sw_jw_end(&p->w);
        sw_jw_end(&p->w);
        sw_jw_object(&p->w);
    }
    put_string(p, "pattern", pattern);
    if (keys->n > 0) {
        sw_jw_end(&p->w);
        sw_jw_end(&p->w);
    }
    sw_jw_end(&p->w);
}

static void put_others(struct printer *p, const struct sw_keys *keys)
{
    static const char *const patterns[] = {
        [SW_NAMES_ANY] = NULL,
        [SW_NAMES_WORDS] = "^[a-z][a-z0-9_]*$",
        [SW_NAMES_DOTTED] = "^[a-z][a-z0-9_]*(\\.[a-z][a-z0-9_]*)*$",
        [SW_NAMES_DATES] = (SW_KEY_DATE_PATTERN),
        [SW_NAMES_YEARS] = (SW_KEY_YEAR_PATTERN),
    };

    sw_jw_key(&p->w, "additionalProperties");
    if (keys->other == NULL) {
        sw_jw_bool(&p->w, false);
        return;
    }
    put_shape(p, keys->other, p->in.is_patch);
    if (patterns[keys->names] == NULL)
        return;
    sw_jw_key(&p->w, "propertyNames");
    put_names(p, keys, patterns[keys->names]);
}

static void put_properties(struct printer *p, const struct sw_keys *keys)
{
    for (size_t i = 0; i < keys->n; i++) {
        if (keys->key[i].refused != NULL)
            continue;
        sw_jw_key(&p->w, keys->key[i].name);
        put_shape(p, &keys->key[i], p->in.is_patch);
    }
}

/* Writes the keys of the other files that `keys` may patch: the named ones, or else the years. */
static void put_patches(struct printer *p, const struct sw_keys *keys, bool named)
{
    const struct definition outer = p->in;

    for (const struct sw_keys *const *file = keys->patches; *file != NULL; file++) {
        p->in = (struct definition){*file, (*file)->name, .is_patch = true};
        if (named) {
            put_properties(p, *file);
        } else if ((*file)->names == SW_NAMES_YEARS) {
            sw_jw_key(&p->w, SW_KEY_YEAR_PATTERN);
            put_shape(p, (*file)->other, true);
        }
    }
    p->in = outer;
}

static void put_definition(struct printer *p, struct definition d)
{
    const struct sw_keys *keys = d.keys;
    struct sw_buf name = {0};

    p->in = (struct definition){keys, d.file, .is_patch = d.is_patch};
    put_name(&d, &name);
    sw_jw_map(&p->w, name.p);
    sw_buf_free(&name);
    put_string(p, "type", "object");
    sw_jw_map(&p->w, "properties");
    put_properties(p, keys);
    if (keys->patches != NULL) {
        put_patches(p, keys, true);
        sw_jw_end(&p->w);
        sw_jw_map(&p->w, "patternProperties");
        put_patches(p, keys, false);
    }
    sw_jw_end(&p->w);
    put_others(p, keys);
    if (!d.is_patch) {
        put_required(p, keys);
        put_choice(p, keys);
        put_conditionals(p, keys);
    } else if (d.name_key != NULL) {
        put_only(p, "required", d.name_key);
    }
    sw_jw_end(&p->w);
}

void sw_keys_schema(const struct sw_keys *keys, const char *title, struct sw_buf *out)
{
    struct printer p = {.w = {.out = out}, .in = {.is_patch = keys->is_patch}};

    sw_jw_object(&p.w);
    put_string(&p, "$schema", SW_JSON_SCHEMA);
    put_string(&p, "title", title);
    put_table(&p, keys);
    sw_jw_map(&p.w, "$defs");
    /* Write one JSON Schema definition for each description of a YAML map (struct sw_keys) that the
     * schema has referred to. A definition can refer to further ones and append them to p.seen, so
     * p.n_seen grows during this loop. */
    for (size_t i = 0; i < p.n_seen; i++)
        put_definition(&p, p.seen[i]);
    sw_jw_end(&p.w);
    sw_jw_end(&p.w);
}
