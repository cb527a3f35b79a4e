/* settings.c - overrides the rule files with the settings from the workbench, validates changes,
 * and writes the settings into tuned.json. */
#include "base/crypto/crypt.h"
#include "base/text/i18n.h"
#include "base/text/number.h"
#include "base/text/utf8.h"
#include "core/rules/rules_internal.h"
#include "core/rules/tests/tests.h"
#include "settings_internal.h"
#include <shouwang/base/hash.h>
#include <shouwang/base/mem.h>
#include <shouwang/base/pseudonym.h>
#include <shouwang/model/calendar.h>
#include <stdlib.h>

enum {
    VERSION_DIGITS = 16,
    VALUE_BYTES_MAX = 64 << 10,
    LOCAL_BYTES_MAX = 32 << 10 /* with its escapes, a proposed local.yaml must fit into one event */
};

/* The sections of tuned.json whose changes need two people. */
#define PARAMS "params"
#define RULES  "rules"
#define FILES  SW_EDITED_FILES

/* A key of schema.yaml. tuned.json has a copy, which shows when the folder has been upgraded. */
#define RELEASE "release"

static bool is_tuning(struct sw_str section)
{
    return sw_str_is(section, PARAMS) || sw_str_is(section, RULES) || sw_str_is(section, FILES);
}

bool sw_section_is_pulled(struct sw_str section)
{
    return is_tuning(section) || sw_system_file_named(section) < SYSTEM_FILES;
}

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

struct sw_str sw_setting_json(const struct sw_yaml *y, struct sw_arena *arena)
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

static struct sw_str json_of_text(struct sw_str text, struct sw_arena *arena)
{
    return sw_setting_json(&(struct sw_yaml){.text = text}, arena);
}

static struct sw_str json_of_number(struct sw_value value, struct sw_arena *arena)
{
    char text[SW_DOUBLE_SIZE];

    return json_of_text(sw_param_format(value, text), arena);
}

static struct sw_str json_of_switch(bool is_on)
{
    return sw_str(is_on ? "\"on\"" : "\"off\"");
}

/* Reads a value from the workbench. Only a parameter that the folder leaves unset can be unset. */
static bool read_number(const struct sw_param *p, const struct sw_dated *filed,
                        const struct sw_yaml *y, struct sw_value *out, struct sw_diag *diag)
{
    if (filed->value.kind == SW_KUNKNOWN)
        return sw_param_read_value(p, y, out, diag);
    return sw_param_read(p, y, out, diag) && sw_param_in_range(p, *out, y, diag);
}

/* ---- the rule folder ------------------------------------------------------------------------- */

/* Returns the parsed tuned.json, or NULL. */
static const struct sw_yaml *tuned_of(const struct sw_ruleset *rs)
{
    const struct sw_bundle_file *tuned = sw_rule_file(rs, SW_STR(SW_TUNED));

    return tuned == NULL ? NULL : tuned->root;
}

static struct sw_yaml *section_of(const struct sw_yaml *tuned, const char *name)
{
    return sw_yaml_get(sw_yaml_get(tuned, "settings"), name);
}

static struct sw_str text_of(const struct sw_yaml *y)
{
    return y == NULL ? SW_STR("") : y->text;
}

/* Returns the version of the folder's value that the setting `y` replaces, or NULL. */
static struct sw_yaml *replaced_by(const struct sw_yaml *tuned, const struct sw_yaml *section,
                                   const struct sw_yaml *y)
{
    return member(member(sw_yaml_get(tuned, "replaced"), section->key), y->key);
}

/* Returns the release of the shipped files in the folder, as JSON. */
static struct sw_str release_of(const struct sw_ruleset *rs, struct sw_arena *arena)
{
    return sw_setting_filed(rs, "schema.yaml", SW_STR(RELEASE), arena);
}

/* Returns the key of one of a parameter's values: "NAME", or "NAME@DATE" if it has a first day. */
static struct sw_str key_of(const struct sw_param *p, sw_day from, struct sw_arena *arena)
{
    char day[SW_DATE_SIZE];

    return from == INT32_MIN
               ? p->name
               : sw_arena_printf(arena, "%.*s@%s", SW_STR_ARG(p->name), sw_date_format(from, day));
}

/* Returns the parameter of such a key and stores the first day. Returns NULL if there is no such
 * parameter or day. */
static struct sw_param *param_of(const struct sw_ruleset *rs, struct sw_str key, sw_day *from)
{
    struct sw_str name, date = key;
    int64_t i = sw_str_split(&date, '@', &name) ? sw_param_find(rs, name) : -1;

    *from = INT32_MIN;
    return i < 0 || (name.n < key.n && !sw_date_parse(date, from)) ? NULL : &rs->param[i];
}

/* Returns the day from which a change of a parameter applies: the first day of the value in force,
 * but for a dated income line no day before this year. */
static sw_day change_begins(const struct sw_param *p, sw_day today)
{
    const sw_day from = sw_param_on(p, today)->from;
    sw_day new_year;

    if (!sw_str_is(p->name, SW_INCOME_LINE) || from == INT32_MIN || today == SW_DAY_NEVER)
        return from;
    new_year = sw_day_of(sw_civil_of(today).year, 1, 1);
    return from > new_year ? from : new_year;
}

bool sw_line_is_outdated(const struct sw_ruleset *rs, sw_day today)
{
    const int64_t i = sw_param_find(rs, SW_STR(SW_INCOME_LINE));
    const struct sw_dated *d = i < 0 ? NULL : sw_param_on(&rs->param[i], today);

    return d != NULL && (sw_param_is_example(d) || d->from != change_begins(&rs->param[i], today));
}

/* Returns the value that the rule folder gives the parameter on `day`. */
static const struct sw_dated *filed_on(const struct sw_ruleset *rs, const struct sw_param *p,
                                       sw_day day)
{
    return sw_param_on(&rs->filed_param[p - rs->param], day);
}

struct sw_str sw_setting_filed(const struct sw_ruleset *rs, const char *file, struct sw_str key,
                               struct sw_arena *arena)
{
    const size_t i = sw_system_file_named(sw_str(file));

    return sw_setting_json(i == SYSTEM_FILES ? NULL : member(rs->system[i].filed, key), arena);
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

/* ---- local.yaml ------------------------------------------------------------------------------ */

#define BASED_ON "# 依据工作台上的版本："

/* Returns the text of local.yaml with the parsed tuned.json `tuned`. */
static struct sw_str local_text(const struct sw_ruleset *rs, const struct sw_yaml *tuned)
{
    const struct sw_yaml *edited = sw_yaml_get(section_of(tuned, FILES), SW_LOCAL_RULES);

    return edited == NULL ? sw_bundle_local(rs->bundle) : edited->text;
}

/* Returns the version of a text of local.yaml, in letters only. A proposal stores it in the log,
 * which would replace a long run of digits by a pseudonym. */
static struct sw_str local_version(struct sw_str text, struct sw_arena *arena)
{
    char digest[65];

    sw_sha256_hex(text, digest);
    for (char *c = digest; *c != '\0'; c++)
        *c = (char)(*c <= '9' ? *c - '0' + 'g' : *c);
    return sw_arena_str(arena, (struct sw_str){digest, VERSION_DIGITS});
}

struct sw_setting_state sw_local_file(const struct sw_ruleset *rs, struct sw_arena *arena)
{
    const struct sw_str text = local_text(rs, tuned_of(rs));

    return (struct sw_setting_state){text, local_version(text, arena),
                                     !sw_str_eq(text, sw_bundle_local(rs->bundle))};
}

void sw_local_file_put(const struct sw_ruleset *rs, struct sw_str text, struct sw_buf *out)
{
    struct sw_arena arena = {0};
    const struct sw_setting_state now = sw_local_file(rs, &arena);
    struct sw_str old_comment;

    sw_str_drop_front(&text, "\xef\xbb\xbf"); /* a byte order mark cannot follow the comment */
    if (sw_str_starts(text, SW_STR(BASED_ON)))
        sw_str_split(&text, '\n', &old_comment);
    sw_buf_printf(out, BASED_ON "%s\n%.*s", now.version.p, SW_STR_ARG(text));
    sw_arena_free(&arena);
}

/* Reports what would not survive storing in one line of a new local.yaml: a character that YAML
 * reads as a line break, which could also hide a rule in a comment, or a number that the log
 * replaces by a pseudonym. */
static void check_local_line(struct sw_str line, struct sw_place at, struct sw_diag *diag)
{
    struct sw_buf changed = {0};

    for (size_t i = 0; i < line.n;) {
        const int32_t c = sw_utf8_next(line, &i);

        at.column++;
        if ((c < ' ' && c != '\t') || (c >= 0x7f && c < 0xa0) || (c >= 0x2028 && c <= 0x202e) ||
            c == 0xfffe || c == 0xffff)
            sw_diag_add(diag, SW_ERROR, at,
                        _("this line has an invisible character (U+%04X); retype it"), (unsigned)c);
    }
    at.column = 1;
    if (sw_pseudonymise(&(struct sw_pseudonymiser){.today = 0}, line, &changed))
        sw_diag_add(diag, SW_ERROR, at,
                    _("rules are stored unencrypted, so remove the phone number, identity number "
                      "or other long number from this line"));
    sw_buf_free(&changed);
}

/* Reports the first key in which `edited`, a new local.yaml, changes the files in system/. They
 * hold permissions, feeds' rights and retention, which are not the officers' to decide. */
static void check_system_keys(const struct sw_ruleset *rs, struct sw_str edited,
                              struct sw_arena *arena, struct sw_diag *diag)
{
    struct sw_diag ignored = {0}; /* compiling the text reports its syntax errors */
    const struct sw_yaml *root[] = {
        sw_yaml_parse(arena, SW_STR(SW_LOCAL_RULES), edited, &ignored),
        sw_yaml_parse(arena, SW_STR(SW_LOCAL_RULES), sw_bundle_local(rs->bundle), &ignored)};

    sw_diag_free(&ignored);
    for (int i = 0; i < 2 && root[0] != NULL && root[1] != NULL; i++) {
        for (const struct sw_yaml *y = root[i]->first; y != NULL; y = y->next) {
            if (sw_system_file_of(y->key) == SYSTEM_FILES ||
                sw_yaml_equal(y, member(root[!i], y->key)))
                continue;
            sw_diag_add(diag, SW_ERROR,
                        i == 0 ? y->key_at : (struct sw_place){.file = y->key_at.file},
                        _("%.*s cannot be changed in this text; use the settings page, or ask the "
                          "technician to change the file on the server"),
                        SW_STR_ARG(y->key));
            return;
        }
    }
}

/* Reports why `edit`, the member "local" of a change, cannot replace the text in force. */
static void check_local_edit(const struct sw_ruleset *rs, const struct sw_json *edit,
                             struct sw_arena *arena, struct sw_diag *diag)
{
    struct sw_str rest = sw_json_text(edit, "text"), line;
    struct sw_place at = {.file = SW_STR(SW_LOCAL_RULES)};

    if (!sw_str_eq(sw_json_text(edit, "version"), sw_local_file(rs, arena).version))
        sw_diag_add(diag, SW_ERROR, at,
                    _("another person has changed this meanwhile, so nothing was saved; "
                      "look at the current version first"));
    if (rest.n > LOCAL_BYTES_MAX) {
        sw_diag_add(diag, SW_ERROR, at,
                    _("the county's rules have %zu bytes, and the workbench takes at most %d; ask "
                      "the technician to move some into another file"),
                    rest.n, LOCAL_BYTES_MAX);
        return;
    }
    check_system_keys(rs, rest, arena, diag);
    for (at.line = 1; sw_str_split(&rest, '\n', &line); at.line++)
        check_local_line(line, at, diag);
}

/* ---- applying tuned.json --------------------------------------------------------------------- */

/* One setting that is being applied to a ruleset. */
struct override {
    struct sw_ruleset *rs;
    const struct sw_yaml *section, *value;
    struct sw_diag *diag;
};

/* Checks whether the folder is of another release than the one for which the settings were made. */
static bool is_upgraded(struct sw_ruleset *rs)
{
    return !sw_str_eq(sw_setting_json(sw_yaml_get(tuned_of(rs), RELEASE), &rs->arena),
                      release_of(rs, &rs->arena));
}

/* Checks that the folder's value, `filed`, is still the one that the setting replaced. A value that
 * came with an upgrade is not the county's decision, so the setting now replaces that one. No
 * upgrade changes local.yaml. */
static bool replaces(const struct override *o, struct sw_str filed)
{
    const struct sw_str version = version_of(filed, &o->rs->arena);
    struct sw_yaml *was = replaced_by(tuned_of(o->rs), o->section, o->value);

    if (was != NULL && !sw_str_eq(was->text, version) && !sw_str_is(o->section->key, FILES) &&
        is_upgraded(o->rs))
        was->text = version;
    return sw_str_eq(text_of(was), version);
}

/* Warns that the folder has changed at `at` or, if that is NULL, has lost the key. Returns false.
 */
static bool drop(const struct override *o, const struct sw_place *at)
{
    if (o->diag->errors > 0) /* an error may only have hidden the value */
        return false;
    sw_diag_add(
        o->diag, SW_WARNING, at == NULL ? (struct sw_place){0} : *at,
        at == NULL
            ? _("%.*s is no longer in the files, so its setting from the workbench is dropped")
            : _("%.*s was changed here, so the value set in the workbench is dropped"),
        SW_STR_ARG(o->value->key));
    return false;
}

static bool override_key(const struct override *o)
{
    const size_t file = sw_system_file_named(o->section->key);
    struct sw_system_file *f = &o->rs->system[file];
    const struct sw_yaml *filed = member(f->filed, o->value->key);

    if (f->filed != NULL && f->filed->kind != SW_YMAP)
        return true;
    if (sw_keys_find(sw_system_keys[file], o->value->key) == NULL)
        return drop(o, NULL);
    if (!replaces(o, sw_setting_json(filed, &o->rs->arena)))
        return !sw_yaml_equal(filed, o->value) && drop(o, filed == NULL ? NULL : &filed->key_at);
    f->in_force = with_key(f->in_force, o->value->key, o->value, &o->rs->arena);
    return true;
}

/* Replaces the text of local.yaml. If the folder's file has changed too, it takes precedence only
 * if its author has seen the workbench's text. */
static bool override_file(const struct override *o)
{
    struct sw_bundle_file *f = sw_rule_file(o->rs, o->value->key);
    struct sw_arena *arena = &o->rs->arena;

    if (f == NULL || f->root == NULL)
        return true;
    if (replaces(o, json_of_text(f->text, arena))) {
        f->root = sw_yaml_parse(arena, f->root->at.file, o->value->text, o->diag);
        return true;
    }
    if (!sw_str_eq(f->text, o->value->text) &&
        !sw_str_has(f->text, local_version(o->value->text, arena).p))
        sw_diag_add(o->diag, SW_ERROR, (struct sw_place){.file = f->root->at.file},
                    _("this file was changed both here and in the workbench; `shouwang rules pull` "
                      "merges the two"));
    return false;
}

/* Adds a value to a parameter, in place of one with the same first day. */
static void put_value(struct sw_param *p, struct sw_dated value, struct sw_arena *arena)
{
    struct sw_dated *all = SW_ARENA_ARRAY(arena, struct sw_dated, p->n + 1);
    size_t n = 0;

    for (; n < p->n && p->value[n].from < value.from; n++)
        all[n] = p->value[n];
    all[n++] = value;
    for (size_t i = 0; i < p->n; i++) {
        if (p->value[i].from > value.from)
            all[n++] = p->value[i];
    }
    p->value = all;
    p->n = n;
}

static bool override_param(const struct override *o)
{
    struct sw_dated d = {.source = SW_STR(SW_WORKBENCH_SOURCE), .is_tuned = true};
    struct sw_param *p = param_of(o->rs, o->value->key, &d.from);
    const struct sw_dated *filed = p == NULL ? NULL : filed_on(o->rs, p, d.from);
    struct sw_diag ignored = {0};
    bool is_allowed = filed != NULL && filed->from <= d.from &&
                      read_number(p, filed, o->value, &d.value, &ignored);

    sw_diag_free(&ignored);
    if (!is_allowed || !replaces(o, json_of_number(filed->value, &o->rs->arena)))
        return !(is_allowed && sw_param_equal(filed->value, d.value)) &&
               drop(o, p == NULL ? NULL : &p->at);
    put_value(p, d, &o->rs->arena);
    return true;
}

/* Switches a rule off. If the folder has done that too, the setting is dropped without a warning.
 */
static bool override_rule(const struct override *o)
{
    uint32_t i = sw_rule_find(o->rs, o->value->key);

    if (i == SW_NONE)
        return drop(o, NULL);
    if (!replaces(o, json_of_switch(o->rs->rule[i].enabled)))
        return false;
    o->rs->rule[i].enabled = false;
    o->rs->rule[i].is_tuned = true;
    return true;
}

/* Applies the settings of `section`, which may be NULL, and removes those that `apply` drops. */
static void apply_section(struct sw_ruleset *rs, struct sw_yaml *section,
                          bool (*apply)(const struct override *o), struct sw_diag *diag)
{
    if (section == NULL)
        return;
    for (struct sw_yaml **link = &section->first; *link != NULL;) {
        if (apply(&(struct override){rs, section, *link, diag})) {
            link = &(*link)->next;
        } else {
            *link = (*link)->next;
            section->count--;
        }
    }
}

/* Refuses a tuned.json of another format, whose approved changes would otherwise be lost. */
static void check_format(const struct sw_yaml *tuned, struct sw_diag *diag)
{
    for (const struct sw_yaml *y = tuned == NULL ? NULL : tuned->first; y != NULL; y = y->next) {
        if (!sw_str_is(y->key, "settings") && !sw_str_is(y->key, "replaced") &&
            !sw_str_is(y->key, RELEASE))
            sw_diag_add(diag, SW_ERROR, y->key_at,
                        _("the settings from the workbench have a section \"%.*s\" that this "
                          "version cannot read"),
                        SW_STR_ARG(y->key));
    }
}

void sw_settings_apply(struct sw_ruleset *rs, struct sw_diag *diag)
{
    check_format(tuned_of(rs), diag);
    apply_section(rs, section_of(tuned_of(rs), SW_MESSAGES_FILE), override_key, diag);
    apply_section(rs, section_of(tuned_of(rs), SW_CALENDAR_FILE), override_key, diag);
    apply_section(rs, section_of(tuned_of(rs), SW_PEOPLE_FILE), override_key, diag);
    apply_section(rs, section_of(tuned_of(rs), FILES), override_file, diag);
}

void sw_tune_params(struct sw_ruleset *rs, const struct sw_yaml *root, struct sw_diag *diag)
{
    apply_section(rs, section_of(root, PARAMS), override_param, diag);
}

void sw_tune_rules(struct sw_ruleset *rs, const struct sw_yaml *root, struct sw_diag *diag)
{
    apply_section(rs, section_of(root, RULES), override_rule, diag);
}

struct sw_ruleset *sw_ruleset_tune(const struct sw_bundle *b, struct sw_str tuned, const char *dir,
                                   struct sw_diag *diag)
{
    struct sw_ruleset *rs = sw_ruleset_build(sw_bundle_tune(b, tuned), dir, diag);
    struct sw_diag again = {0};
    struct sw_buf left = {0};

    if (rs == NULL)
        return NULL;
    sw_settings_put(rs, NULL, &left);
    if (!sw_str_eq(sw_buf_view(&left), tuned)) {
        sw_ruleset_free(rs);
        rs = sw_ruleset_build(sw_bundle_tune(b, sw_buf_view(&left)), dir, &again);
    }
    sw_diag_free(&again);
    sw_buf_free(&left);
    return rs;
}

const struct sw_yaml *sw_settings_of(const struct sw_ruleset *rs, const char *file)
{
    const size_t i = sw_system_file_named(sw_str(file));

    return i < SYSTEM_FILES ? rs->system[i].in_force : section_of(tuned_of(rs), file);
}

struct sw_setting_state sw_setting_state(const struct sw_ruleset *rs, const char *file,
                                         struct sw_str key, struct sw_arena *arena)
{
    struct sw_str value = sw_setting_json(member(sw_settings_of(rs, file), key), arena);

    return (struct sw_setting_state){value, version_of(value, arena),
                                     member(section_of(tuned_of(rs), file), key) != NULL};
}

struct sw_str sw_absent_feed_read(struct sw_str entry, sw_day *heard)
{
    struct sw_str date = entry, name;

    if (sw_str_split(&date, '@', &name) && sw_date_parse(date, heard))
        return name;
    *heard = 0;
    return entry;
}

bool sw_feed_is_absent(const struct sw_ruleset *rs, struct sw_str feed, sw_day heard)
{
    const struct sw_yaml *list = sw_yaml_get(sw_settings_of(rs, SW_SOURCES), SW_ABSENT_FEEDS);

    for (const struct sw_yaml *y = list == NULL ? NULL : list->first; y != NULL; y = y->next) {
        sw_day listed;

        if (sw_str_eq(sw_absent_feed_read(y->text, &listed), feed) && heard <= listed)
            return true;
    }
    return false;
}

/* ---- checking a change -------------------------------------------------------------------- */

/* Reports the levels that new deadlines leave out, whose alerts would then never be due. */
static void check_every_level(const struct sw_ruleset *rs, const struct sw_yaml *deadlines,
                              struct sw_diag *diag)
{
    for (size_t level = 1; deadlines->kind == SW_YMAP && level <= rs->n_levels; level++) {
        if (member(deadlines, rs->level[level].name) == NULL)
            sw_diag_add(diag, SW_ERROR, (struct sw_place){0},
                        _("this replaces all deadlines, so give one for %.*s too"),
                        SW_STR_ARG(rs->level[level].name));
    }
}

/* Loads the changed file into `trial`, a shallow copy of the ruleset, since compiling all the rules
 * would take too long for a preview. */
static void try_value(struct sw_ruleset *trial, const struct sw_setting *change,
                      const struct sw_yaml *value, struct sw_diag *diag)
{
    const struct sw_yaml *root =
        with_key(sw_settings_of(trial, change->file), change->key, value, &trial->arena);

    if (strcmp(change->file, SW_CALENDAR_FILE) == 0) {
        sw_load_calendar(trial, root, diag);
    } else if (strcmp(change->file, SW_PEOPLE_FILE) == 0) {
        sw_load_copies(trial, value, diag); /* no other key of that file is a setting */
    } else if (strcmp(change->file, SW_MESSAGES_FILE) == 0) {
        sw_text_check_edit(trial, change->key, value->text, diag);
        sw_load_wording(trial, root, diag);
        if (sw_str_is(change->key, "deadline"))
            check_every_level(trial, value, diag);
    }
}

void sw_setting_check(const struct sw_ruleset *rs, const struct sw_setting *change,
                      struct sw_diag *diag)
{
    struct sw_ruleset trial = *rs;
    struct sw_diag found = {0};
    const struct sw_yaml *value = NULL;

    SW_ASSERT(!is_tuning(sw_str(change->file)));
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
    const struct sw_ruleset *over; /* has the folder whose release is written with them, or NULL */
    struct sw_arena arena;
};

/* Adds the parameters and rules of a parsed tuned.json if `tuning` is true, or else the rest. */
static void add_stored(struct entries *e, const struct sw_yaml *tuned, bool tuning)
{
    const struct sw_yaml *all = sw_yaml_get(tuned, "settings");

    for (const struct sw_yaml *f = all == NULL ? NULL : all->first; f != NULL; f = f->next) {
        for (const struct sw_yaml *y = f->first; y != NULL && is_tuning(f->key) == tuning;
             y = y->next)
            *SW_ADD(e->all) = (struct entry){f->key, y->key, sw_setting_json(y, &e->arena),
                                             text_of(replaced_by(tuned, f, y))};
    }
}

static struct entries entries_of(const struct sw_ruleset *rs)
{
    struct entries e = {.over = rs};

    add_stored(&e, tuned_of(rs), false);
    add_stored(&e, tuned_of(rs), true);
    return e;
}

/* Replaces the entry of a key, or removes it if the value is empty or is the folder's, `filed`. If
 * `confirms`, an equal value is kept. */
static void set_entry(struct entries *e, struct sw_setting change, struct sw_str filed,
                      bool confirms)
{
    for (size_t i = e->all.n; i-- > 0;) {
        if (sw_str_is(e->all.at[i].file, change.file) && sw_str_eq(e->all.at[i].key, change.key))
            e->all.at[i] = e->all.at[--e->all.n];
    }
    if (change.value.n > 0 && (confirms || !sw_str_eq(change.value, filed)))
        *SW_ADD(e->all) = (struct entry){sw_str(change.file), change.key, change.value,
                                         version_of(filed, &e->arena)};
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

/* Appends the entries as a tuned.json, and frees them. Without entries there is no such file, so
 * that the ruleset has the digest of the rule folder. */
static void finish(struct entries *e, struct sw_buf *out)
{
    struct sw_jw w = {.out = out};

    if (e->all.n > 0) {
        const struct sw_str release = e->over == NULL ? SW_STR("") : release_of(e->over, &e->arena);

        qsort(e->all.at, e->all.n, sizeof(*e->all.at), by_name);
        sw_jw_object(&w);
        put_entries(e, true, &w);
        put_entries(e, false, &w);
        if (release.n > 0) {
            sw_jw_key(&w, RELEASE);
            sw_jw_raw(&w, release);
        }
        sw_jw_end(&w);
    }
    free(e->all.at);
    sw_arena_free(&e->arena);
}

void sw_settings_put(const struct sw_ruleset *rs, const struct sw_setting *change,
                     struct sw_buf *out)
{
    struct entries e = entries_of(rs);
    struct sw_diag ignored = {0};

    if (change != NULL) {
        struct sw_setting stored = *change;

        stored.value = sw_setting_json(value_of(change, &e.arena, &ignored), &e.arena);
        set_entry(&e, stored, sw_setting_filed(rs, change->file, change->key, &e.arena), false);
    }
    sw_diag_free(&ignored);
    finish(&e, out);
}

void sw_settings_filter(const struct sw_ruleset *rs, bool (*keeps)(struct sw_str section),
                        struct sw_buf *out)
{
    struct entries e = entries_of(rs);

    for (size_t i = e.all.n; i-- > 0;) {
        if (!keeps(e.all.at[i].file))
            e.all.at[i] = e.all.at[--e.all.n];
    }
    finish(&e, out);
}

void sw_unpulled_put(const struct sw_bundle *b, struct sw_buf *out)
{
    struct entries e = {.arena = {0}};
    struct sw_diag ignored = {0};
    const struct sw_yaml *tuned =
        sw_yaml_parse(&e.arena, SW_STR(SW_TUNED), sw_bundle_tuned(b), &ignored);
    struct sw_buf names = {0};

    add_stored(&e, tuned, true);
    add_stored(&e, tuned, false);
    for (size_t i = 0; i < e.all.n; i++) {
        if (sw_section_is_pulled(e.all.at[i].file))
            sw_buf_printf(&names, "%s%.*s", names.n > 0 ? _(", ") : "",
                          SW_STR_ARG(e.all.at[i].key));
    }
    if (names.n > 0)
        sw_buf_printf(
            out,
            _("the workbench overrides the files in %s; `shouwang rules pull` writes that "
              "into local.yaml\n"),
            names.p);
    sw_buf_free(&names);
    free(e.all.at);
    sw_diag_free(&ignored);
    sw_arena_free(&e.arena);
}

void sw_tuning_restore(const struct sw_ruleset *rs, struct sw_str earlier, struct sw_buf *out)
{
    struct entries e = {.over = rs};
    struct sw_diag ignored = {0};

    add_stored(&e, tuned_of(rs), false);
    add_stored(&e, sw_yaml_parse(&e.arena, SW_STR(SW_TUNED), earlier, &ignored), true);
    sw_diag_free(&ignored);
    finish(&e, out);
}

void sw_settings_regain(const struct sw_ruleset *rs, struct sw_str tuned, struct sw_str pulled,
                        struct sw_buf *out)
{
    struct entries e = {.over = rs};
    struct sw_diag ignored = {0};
    const struct sw_yaml *kept = sw_yaml_parse(&e.arena, SW_STR(SW_TUNED), tuned, &ignored);
    const struct sw_yaml *old = sw_yaml_parse(&e.arena, SW_STR(SW_TUNED), pulled, &ignored);

    add_stored(&e, kept, false);
    add_stored(&e, kept, true);
    for (size_t i = 0; i < SYSTEM_FILES; i++) {
        const char *file = sw_arena_printf(&e.arena, "%s.yaml", sw_system_keys[i]->name).p;
        const struct sw_yaml *f = section_of(old, file);

        for (const struct sw_yaml *y = f == NULL ? NULL : f->first; y != NULL; y = y->next) {
            if (member(section_of(kept, file), y->key) == NULL)
                *SW_ADD(e.all) = (struct entry){f->key, y->key, sw_setting_json(y, &e.arena),
                                                text_of(replaced_by(old, f, y))};
        }
    }
    sw_diag_free(&ignored);
    finish(&e, out);
}

bool sw_filed_settings_differ(struct sw_str a, struct sw_str b)
{
    struct sw_arena arena = {0};
    struct sw_diag ignored = {0};
    const struct sw_yaml *x = sw_yaml_parse(&arena, SW_STR(SW_TUNED), a, &ignored);
    const struct sw_yaml *y = sw_yaml_parse(&arena, SW_STR(SW_TUNED), b, &ignored);
    bool differ = false;

    for (size_t i = 0; i < SYSTEM_FILES; i++) {
        const char *file = sw_arena_printf(&arena, "%s.yaml", sw_system_keys[i]->name).p;

        differ |= !sw_yaml_equal(section_of(x, file), section_of(y, file));
    }
    sw_diag_free(&ignored);
    sw_arena_free(&arena);
    return differ;
}

uint64_t sw_tuning_fingerprint(const struct sw_ruleset *rs, struct sw_str tuned)
{
    struct sw_bundle *files = sw_bundle_tune(rs->bundle, SW_STR(""));
    struct entries e = {.arena = {0}};
    struct sw_diag ignored = {0};
    struct sw_buf text = {0};
    uint64_t hash;

    add_stored(&e, sw_yaml_parse(&e.arena, SW_STR(SW_TUNED), tuned, &ignored), true);
    finish(&e, &text);
    sw_buf_cstr(&text, files->digest);
    hash = sw_siphash((struct sw_hash_key){0, 0}, text.p, text.n);
    sw_buf_free(&text);
    sw_diag_free(&ignored);
    sw_bundle_free(files);
    return hash >> 16 | 1;
}

/* ---- changes of parameters and rules --------------------------------------------------------- */

struct sw_str sw_changes_unknown(const struct sw_ruleset *rs, const struct sw_json *changes)
{
    sw_day from;

    for (const struct sw_json *c = sw_json_first(changes, PARAMS); c != NULL; c = c->next) {
        if (param_of(rs, c->key, &from) == NULL)
            return c->key;
    }
    for (const struct sw_json *c = sw_json_first(changes, RULES); c != NULL; c = c->next) {
        if (sw_rule_find(rs, c->key) == SW_NONE)
            return c->key;
    }
    return SW_STR("");
}

static void describe_change(const struct sw_ruleset *rs, const struct sw_json *c,
                            struct sw_buf *out)
{
    sw_day from;
    const struct sw_param *p = param_of(rs, c->key, &from);
    char day[SW_DATE_SIZE];

    if (p == NULL)
        return;
    sw_buf_printf(out, "；%.*s", SW_STR_ARG(p->label));
    if (from != INT32_MIN)
        sw_buf_printf(out, "从%s起", sw_date_format(from, day));
    if (sw_str_is(c->text, "unset"))
        sw_buf_cstr(out, "不再设定");
    else
        sw_buf_printf(out, "改为%.*s%.*s", SW_STR_ARG(c->text), SW_STR_ARG(sw_param_suffix(p)));
}

void sw_changes_put(const struct sw_ruleset *rs, const struct sw_json *changes, struct sw_buf *out)
{
    for (const struct sw_json *c = sw_json_first(changes, PARAMS); c != NULL; c = c->next)
        describe_change(rs, c, out);
    for (const struct sw_rule *r = rs->rule; r < rs->rule + rs->n_rules; r++) {
        const struct sw_json *c = sw_json_get_str(sw_json_get(changes, RULES), r->name);

        if (c != NULL)
            sw_buf_printf(out, "；%s“%.*s”", c->kind == SW_JFALSE ? "停用" : "恢复",
                          SW_STR_ARG(r->label));
    }
    if (sw_json_get(changes, "local") != NULL)
        sw_buf_cstr(out, "；修改本县规则");
}

/* Enters a value of a parameter. Changing a value to what would apply without it removes its entry,
 * unless the county thereby adopts an example or this year's income line. */
static void set_value(struct entries *e, const struct sw_ruleset *rs, const struct sw_param *p,
                      struct sw_dated to, sw_day today)
{
    const struct sw_dated *filed = filed_on(rs, p, to.from);
    const struct sw_dated *otherwise = filed->from >= to.from ? filed : sw_param_on(p, to.from - 1);
    const bool is_kept = sw_param_on(p, to.from)->from != to.from ||
                         !sw_param_equal(otherwise->value, to.value) ||
                         (to.from <= today &&
                          (sw_param_is_example(otherwise) || sw_str_is(p->name, SW_INCOME_LINE)));

    set_entry(
        e,
        (struct sw_setting){PARAMS, key_of(p, to.from, &e->arena),
                            .value = is_kept ? json_of_number(to.value, &e->arena) : SW_STR("")},
        json_of_number(filed->value, &e->arena), true);
}

static void change_param(struct entries *e, const struct sw_ruleset *rs, const struct sw_json *c,
                         sw_day today, struct sw_diag *diag)
{
    struct sw_dated to = {0};
    const struct sw_param *p = param_of(rs, c->key, &to.from);
    char day[SW_DATE_SIZE];

    if (p == NULL)
        return;
    if (to.from == INT32_MIN)
        to.from = change_begins(p, today);
    if (to.from < sw_param_on(p, today)->from)
        sw_diag_add(diag, SW_ERROR, (struct sw_place){0},
                    _("%.*s: the present value began on %s, so a new one cannot begin earlier"),
                    SW_STR_ARG(SW_LABEL_OR_NAME(p)),
                    sw_date_format(sw_param_on(p, today)->from, day));
    else if (read_number(p, filed_on(rs, p, to.from),
                         &(struct sw_yaml){.text = sw_arena_str(&e->arena, c->text)}, &to.value,
                         diag))
        set_value(e, rs, p, to, today);
}

void sw_tuning_put(const struct sw_ruleset *rs, const struct sw_json *changes, sw_day today,
                   struct sw_buf *out, struct sw_diag *diag)
{
    const struct sw_json *local = sw_json_get(changes, "local");
    struct entries e = entries_of(rs);

    if (local != NULL) {
        check_local_edit(rs, local, &e.arena, diag);
        set_entry(&e,
                  (struct sw_setting){FILES, SW_STR(SW_LOCAL_RULES),
                                      .value = json_of_text(sw_json_text(local, "text"), &e.arena)},
                  json_of_text(sw_bundle_local(rs->bundle), &e.arena), false);
    }
    for (const struct sw_json *c = sw_json_first(changes, PARAMS); c != NULL; c = c->next)
        change_param(&e, rs, c, today, diag);
    for (const struct sw_rule *r = rs->rule; r < rs->rule + rs->n_rules; r++) {
        const struct sw_json *c = sw_json_get_str(sw_json_get(changes, RULES), r->name);

        /* A rule that the folder disables cannot be switched on. */
        if (c != NULL && (r->enabled || r->is_tuned))
            set_entry(
                &e,
                (struct sw_setting){RULES, r->name, .value = json_of_switch(c->kind != SW_JFALSE)},
                json_of_switch(true), false);
    }
    finish(&e, out);
}
