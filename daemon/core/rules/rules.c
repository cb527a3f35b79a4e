/* rules.c - loads the categories, levels, lists and rules of a rule file. ruleset.c defines the
 * loading order. */
#include "base/text/i18n.h"
#include "claim_rules_internal.h"
#include "core/rules/rules_internal.h"
#include <math.h>

/* ---- declarations that rules refer to ----------------------------------------------------- */

static void load_category(struct sw_ruleset *rs, const struct sw_yaml *y, struct sw_diag *diag)
{
    struct sw_category *c = &rs->category[rs->n_categories];
    const struct sw_field *facts = rs->schema->streams[SW_FACTS].fields;
    const uint32_t risk = rs->fact[FACT_RISK];

    *c = (struct sw_category){.name = y->key};
    if (!sw_keys_read(&sw_category_keys, y, c, diag))
        return;
    rs->n_categories++;
    if (c->risk.n > 0 && risk != SW_NONE && sw_enum_find(facts[risk].of, c->risk) < 0)
        sw_diag_add(diag, SW_ERROR, y->at, _("%.*s has no value \"%.*s\" in schema.yaml"),
                    SW_STR_ARG(facts[risk].name), SW_STR_ARG(c->risk));
}

static void load_level(struct sw_ruleset *rs, const struct sw_yaml *y, struct sw_diag *diag)
{
    struct sw_level *l = &rs->level[rs->n_levels + 1];

    *l = (struct sw_level){.name = y->key};
    if (sw_keys_read(&sw_level_keys, y, l, diag))
        rs->n_levels++;
}

static void load_levels(struct sw_ruleset *rs, const struct sw_yaml *map, struct sw_diag *diag)
{
    if (rs->n_levels > 0) {
        sw_diag_add(diag, SW_ERROR, map->key_at, _("levels: are in another file already"));
        return;
    }
    if (map->count > LEVELS_MAX) {
        sw_diag_add(diag, SW_ERROR, map->at, _("more than %d levels"), LEVELS_MAX);
        return;
    }
    for (const struct sw_yaml *y = map->first; y != NULL; y = y->next)
        load_level(rs, y, diag);
}

static void load_categories(struct sw_ruleset *rs, const struct sw_yaml *map, struct sw_diag *diag)
{
    if (rs->n_categories + map->count > CATEGORIES_MAX) {
        sw_diag_add(diag, SW_ERROR, map->key_at, _("more than %d categories"), CATEGORIES_MAX);
        return;
    }
    for (const struct sw_yaml *y = map->first; y != NULL; y = y->next) {
        for (size_t i = 0; i < rs->n_categories; i++) {
            if (sw_str_eq(rs->category[i].name, y->key))
                sw_diag_add(diag, SW_ERROR, y->key_at, _("%.*s is in another file already"),
                            SW_STR_ARG(y->key));
        }
        load_category(rs, y, diag);
    }
}

static void load_lists(struct sw_ruleset *rs, const struct sw_yaml *map)
{
    for (const struct sw_yaml *y = map->first; y != NULL; y = y->next) {
        struct sw_text *entry = SW_ARENA_ARRAY(&rs->arena, struct sw_text, y->count + 1);
        size_t n = 0;

        for (const struct sw_yaml *v = y->first; v != NULL; v = v->next)
            entry[n++] = sw_text_of(v);
        sw_lang_list(rs->lang, y->key, entry, n);
        sw_lang_list(rs->area_lang, y->key, entry, n);
    }
}

/* Returns the YAML map under `key`, or NULL if the key is absent or its value is not a map. The
 * latter is not reported here, because the earlier validation of the file's keys has done so. */
static const struct sw_yaml *map_of(const struct sw_yaml *root, const char *key)
{
    const struct sw_yaml *y = sw_yaml_get(root, key);

    return y != NULL && y->kind == SW_YMAP ? y : NULL;
}

void sw_load_declarations(struct sw_ruleset *rs, const struct sw_yaml *root, struct sw_diag *diag)
{
    const struct sw_yaml *y;

    sw_load_rule_file(rs, root, diag);
    if ((y = map_of(root, "categories")) != NULL)
        load_categories(rs, y, diag);
    if ((y = map_of(root, "levels")) != NULL)
        load_levels(rs, y, diag);
    if ((y = map_of(root, "lists")) != NULL)
        load_lists(rs, y);
}

uint32_t sw_level_named(const struct sw_ruleset *rs, struct sw_str name, struct sw_place at,
                        struct sw_diag *diag)
{
    for (uint32_t l = 1; l <= rs->n_levels; l++) {
        if (sw_str_eq(rs->level[l].name, name))
            return l;
    }
    sw_diag_add(diag, SW_ERROR, at, _("no level %.*s"), SW_STR_ARG(name));
    return 0;
}

int64_t sw_find_name(const struct sw_yaml *y, const char *what, const struct sw_str *names,
                     const struct sw_str *labels, size_t n, struct sw_diag *diag)
{
    struct sw_buf there = {0};

    for (size_t i = 0; i < n; i++) {
        if (sw_str_eq(names[i], y->text))
            return (int64_t)i;
    }
    sw_put_choices(&there, y->text, names, labels, n);
    sw_diag_add(diag, SW_ERROR, y->at, "%s %.*s%s", what, SW_STR_ARG(y->text), there.p);
    sw_buf_free(&there);
    return -1;
}

int64_t sw_find_category(const struct sw_ruleset *rs, const struct sw_yaml *y, struct sw_diag *diag)
{
    struct sw_str names[CATEGORIES_MAX];
    struct sw_str labels[CATEGORIES_MAX];

    for (size_t i = 0; i < rs->n_categories; i++) {
        names[i] = rs->category[i].name;
        labels[i] = rs->category[i].label;
    }
    return sw_find_name(y, _("no category"), names, labels, rs->n_categories, diag);
}

uint8_t sw_find_level(const struct sw_ruleset *rs, const struct sw_yaml *y, const char *what,
                      struct sw_diag *diag)
{
    struct sw_str names[LEVELS_MAX];
    struct sw_str labels[LEVELS_MAX];

    for (size_t i = 0; i < rs->n_levels; i++) {
        names[i] = rs->level[i + 1].name;
        labels[i] = rs->level[i + 1].label;
    }
    return (uint8_t)(sw_find_name(y, what, names, labels, rs->n_levels, diag) + 1);
}

/* ---- rules -------------------------------------------------------------------------------- */

/* Returns the category of the rules that name none, and adds it if no file declares it. */
static uint32_t default_category(struct sw_ruleset *rs, struct sw_place at, struct sw_diag *diag)
{
    static const struct sw_category other = {{"other", 5}, {"其他", 6}, {NULL, 0}};

    for (uint32_t i = 0; i < rs->n_categories; i++) {
        if (sw_str_eq(rs->category[i].name, other.name))
            return i;
    }
    if (rs->n_categories == CATEGORIES_MAX) {
        sw_diag_add(diag, SW_ERROR, at, _("more than %d categories"), CATEGORIES_MAX);
        return 0;
    }
    rs->category[rs->n_categories] = other;
    return (uint32_t)rs->n_categories++;
}

/* Stores the indexes of the rule's `category` and `level`. Reports an error for an unknown name. */
static void read_settings(struct sw_ruleset *rs, const struct sw_yaml *y, struct sw_rule *r,
                          struct sw_diag *diag)
{
    const struct sw_yaml *category = sw_yaml_get(y, "category");
    const struct sw_yaml *level = sw_yaml_get(y, "level");
    int64_t found = -1;

    if (category != NULL && category->kind == SW_YSCALAR)
        found = sw_find_category(rs, category, diag);
    else if (!r->task)
        found = default_category(rs, y->at, diag);
    if (found >= 0)
        r->category = (uint32_t)found;
    if (level != NULL && level->kind == SW_YSCALAR)
        r->hard = sw_find_level(rs, level, _("no level"), diag);
}

/* Compiles one expression or, if `want` is SW_KSTRING, a message template. Returns NULL if `y` is
 * absent or invalid.
 *
 * The compiler fails silently if an area rule uses a macro that is valid only for households, so
 * the function reports that, unless an earlier error may be the cause. */
static struct sw_prog *compile(struct sw_lang *lang, const struct sw_yaml *y, enum sw_kind want,
                               struct sw_diag *diag)
{
    struct sw_prog *p;

    if (y == NULL || y->kind != SW_YSCALAR)
        return NULL;
    p = want == SW_KSTRING ? sw_lang_template(lang, sw_text_of(y), diag)
                           : sw_lang_compile(lang, sw_text_of(y), sw_type_of(lang, want), diag);
    if (p == NULL && diag->errors == 0)
        sw_diag_add(diag, SW_ERROR, y->at,
                    _("%.*s: it uses a name that is wrong or about a household, not an area"),
                    SW_STR_ARG(y->key));
    return p;
}

/* Narrows a rule by its `only_if`: the rule holds only while that is known to be true. The parts
 * have been compiled by themselves, so that their errors have a place in the file. */
static void narrow(struct sw_ruleset *rs, struct sw_rule *r, struct sw_str only_if,
                   struct sw_diag *diag)
{
    struct sw_lang *lang = sw_rule_lang(rs, r);
    struct sw_text both = {.file = r->source->at.file};

    both.text =
        sw_arena_printf(&rs->arena, "(%.*s\n) && (%.*s\n)",
                        SW_STR_ARG(sw_yaml_get(r->source, "when")->text), SW_STR_ARG(only_if));
    r->when = sw_lang_compile(lang, both, sw_type_of(lang, SW_KBOOL), diag);
    if (r->clear == NULL)
        return;
    both.text =
        sw_arena_printf(&rs->arena, "(%.*s\n) || !(%.*s\n).orValue(false)",
                        SW_STR_ARG(sw_yaml_get(r->source, "clear")->text), SW_STR_ARG(only_if));
    r->clear = sw_lang_compile(lang, both, sw_type_of(lang, SW_KBOOL), diag);
}

const struct sw_yaml *sw_rule_points(const struct sw_yaml *rule)
{
    const struct sw_yaml *score = sw_yaml_get(rule, "score");

    return score == NULL || sw_str_is(score->text, "0") ? NULL : score;
}

/* Defines a let, with its label from `names:` in the same file. Other files may mean something else
 * by that name. */
static void define_let(const struct sw_ruleset *rs, struct sw_lang *lang, const struct sw_yaml *let,
                       struct sw_diag *diag)
{
    sw_lang_let(lang, let->key, sw_text_of(let), diag);
    for (size_t i = 0; i < rs->n_files; i++) {
        const struct sw_yaml *names = map_of(rs->file[i].root, "names");

        for (const struct sw_yaml *y = names == NULL ? NULL : names->first; y != NULL;
             y = y->next) {
            if (sw_str_eq(y->key, let->key) && sw_str_eq(y->at.file, let->at.file))
                sw_lang_macro_label(lang, y->key, y->text);
        }
    }
}

/* Sets r->evacuates, and gives such a rule an hour unless it has a deadline of its own. */
static void find_evacuation(struct sw_ruleset *rs, struct sw_rule *r)
{
    const uint16_t *streams;

    if (!r->emergency || r->task || r->subject != OF_HOUSEHOLD || r->hard != rs->n_levels ||
        r->when == NULL)
        return;
    for (size_t i = sw_prog_streams(r->when, &streams); i-- > 0;) {
        const struct sw_stream *st = &rs->schema->streams[streams[i]];

        r->evacuates |= st->scope == SW_AREA && st->end != 0;
    }
    if (r->evacuates && !sw_term_is_set(&r->deadline)) {
        r->deadline.hours = 1;
        sw_term_default_text(rs, &r->deadline);
    }
}

void sw_compile_rule(struct sw_ruleset *rs, struct sw_rule *r, struct sw_diag *diag)
{
    const struct sw_yaml *y = r->source;
    struct sw_lang *lang = sw_rule_lang(rs, r);
    const struct sw_yaml *let = map_of(y, "let");
    const struct sw_yaml *again = map_of(y, "again");
    const struct sw_yaml *message = sw_yaml_get(y, "message");
    const struct sw_yaml *only_if = sw_yaml_get(y, "only_if");

    sw_lang_begin_rule(lang);
    for (const struct sw_yaml *v = let == NULL ? NULL : let->first; v != NULL; v = v->next)
        define_let(rs, lang, v, diag);
    r->when = compile(lang, sw_yaml_get(y, "when"), SW_KBOOL, diag);
    r->clear = compile(lang, sw_yaml_get(y, "clear"), SW_KBOOL, diag);
    if (compile(lang, only_if, SW_KBOOL, diag) != NULL && r->when != NULL)
        narrow(rs, r, only_if->text, diag);
    r->score = compile(lang, sw_rule_points(y), SW_KDOUBLE, diag);
    r->again = compile(lang, again == NULL ? NULL : sw_yaml_get(again, "more"), SW_KDOUBLE, diag);
    r->receives = compile(lang, sw_yaml_get(y, "receives"), SW_KBOOL, diag);
    r->without_list = compile(lang, sw_yaml_get(y, "without_list"), SW_KBOOL, diag);
    r->message =
        compile(lang, message != NULL ? message : sw_yaml_get(y, "label"), SW_KSTRING, diag);
    sw_lang_end_rule(lang, diag);
    find_evacuation(rs, r);
    if ((r->question.n > 0) != (r->subject != OF_HOUSEHOLD && r->ask > 0))
        sw_diag_add(diag, SW_ERROR, sw_yaml_get(y, r->ask > 0 ? "ask" : "question")->key_at,
                    _("an area rule needs both ask and question, or neither; a household rule "
                      "cannot have a question"));
    if (r->question.n > 0 && rs->workflow->asking != WORKFLOW_REFUSED &&
        rs->workflow->move[rs->workflow->asking][ON_HELPED].next == WORKFLOW_REFUSED)
        sw_diag_add(diag, SW_ERROR, sw_yaml_get(y, "question")->key_at,
                    _("cases.yaml has to say where helped leads when households were named"));
    if (r->visit_after > 0 && r->question.n == 0)
        sw_diag_add(diag, SW_ERROR, sw_yaml_at(again, "visit_after"),
                    _("visit_after: is for a rule with a question"));
    if (r->ask > 0 && r->subject == OF_HOUSEHOLD && r->hard > 0 &&
        sw_ruleset_is_serious(rs, r->hard) &&
        sw_str_eq(sw_yaml_at(y, "ask").file, sw_yaml_at(y, "level").file))
        sw_diag_add(diag, SW_WARNING, sw_yaml_get(y, "ask")->key_at,
                    _("%s is ignored and can be deleted: %s"), "ask",
                    _("an orange or red household is visited without asking"));
}

static void warn_of_points(const struct sw_yaml *y, const struct sw_rule *r, struct sw_diag *diag)
{
    static const char *const keys[] = {"score", "level"};

    for (size_t i = 0; i < SW_COUNTOF(keys) && r->task; i++) {
        const struct sw_yaml *key = sw_yaml_get(y, keys[i]);

        if (key != NULL)
            sw_diag_add(diag, SW_WARNING, key->key_at,
                        _("%s: a task gives no points and no level; take this out"), keys[i]);
    }
    if (r->task && sw_term_is_set(&r->deadline))
        sw_diag_add(diag, SW_WARNING, sw_yaml_get(y, "deadline")->key_at,
                    _("deadline: a task is no alert and has none; take this out"));
    if (r->task && r->subject != OF_HOUSEHOLD)
        sw_diag_add(
            diag, SW_ERROR, sw_yaml_get(y, "subject")->key_at,
            _("a task is about a household; for a village, ask a question: or set a level:"));
    if (!r->task && !r->storm)
        sw_diag_add(diag, SW_ERROR, sw_yaml_get(y, "storm")->key_at,
                    _("storm: false is for tasks (kind: task)"));
}

/* Returns false if the rule has a `subject` key with an invalid value. */
static bool has_subject(const struct sw_yaml *y, const struct sw_rule *r)
{
    const struct sw_yaml *subject = sw_yaml_get(y, "subject");

    return subject == NULL || r->subject != OF_HOUSEHOLD ||
           (subject->kind == SW_YSCALAR && sw_str_is(subject->text, "household"));
}

static void load_rule(struct sw_ruleset *rs, const struct sw_yaml *y, struct sw_diag *diag)
{
    struct sw_rule *r = &rs->rule[rs->n_rules];

    *r = (struct sw_rule){
        .source = y, .from = INT32_MIN, .until = SW_DAY_NEVER, .enabled = true, .storm = true};
    sw_keys_read(&sw_rule_keys, y, r, diag);
    if (r->name.n == 0)
        return;
    rs->n_rules++;
    r->task = r->kind != RULE_RISK;
    if (!has_subject(y, r))
        /* The rule's `subject` is invalid. Stop here, because further checks would assume the wrong
         * subject and give misleading errors. */
        return;
    if (r->until < r->from)
        sw_diag_add(diag, SW_ERROR, sw_yaml_at(y, "until"), _("until lies before from"));
    if (sw_rule_is_claim(r))
        return; /* sw_load_claims() does the rest */
    sw_check_keys_of_kind(r, diag);
    sw_term_default_text(rs, &r->deadline);
    warn_of_points(y, r, diag);
    read_settings(rs, y, r, diag);
    sw_compile_rule(rs, r, diag);
}

void sw_load_rules(struct sw_ruleset *rs, const struct sw_yaml *root, struct sw_diag *diag)
{
    const struct sw_yaml *rules = sw_yaml_get(root, "rules");

    if (rules == NULL || rules->kind != SW_YLIST)
        return;
    for (const struct sw_yaml *y = rules->first; y != NULL; y = y->next)
        load_rule(rs, y, diag);
}
