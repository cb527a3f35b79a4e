/* ruleset.c - compiles a bundle into a ruleset.
 *
 * build() applies local.yaml (overlay.c), and loads the schema and the parameters. It then loads
 * the categories, levels and lists of all rule files, then all macros, and then the rules, so a
 * rule can use declarations from any file. Finally the rules are sorted and indexed
 * (ruleset_order.c). */
#include "base/text/i18n.h"
#include "base/text/word_list.h"
#include "claim_rules_internal.h"
#include "core/lang/subexpr.h"
#include "core/model/events/event_order.h"
#include "core/rules/folder.h"
#include "core/rules/rules_internal.h"
#include "core/rules/settings.h"
#include "settings_internal.h"
#include <math.h>
#include <shouwang/base/mem.h>
#include <stdlib.h>

static const char *const special[] = {
    "schema.yaml", "messages.yaml", "calendar.yaml", "cases.yaml", "people.yaml", SW_TUNED, NULL};

static struct sw_str path_of(struct sw_ruleset *rs, struct sw_str name)
{
    return rs->dir[0] == '\0' ? name
                              : sw_arena_printf(&rs->arena, "%s/%.*s", rs->dir, SW_STR_ARG(name));
}

bool sw_bundle_special(struct sw_str name)
{
    return sw_word_is_among(sw_base_name(name), special) || sw_is_layout_file(name);
}

struct sw_bundle_file *sw_rule_file(const struct sw_ruleset *rs, struct sw_str name)
{
    for (size_t i = 0; i < rs->bundle->n; i++) {
        if (sw_str_eq(sw_base_name(rs->bundle->file[i].name), sw_base_name(name)) &&
            sw_is_layout_file(rs->bundle->file[i].name) == sw_is_layout_file(name))
            return &rs->bundle->file[i];
    }
    return NULL;
}

/* Returns the parsed YAML of a file, or NULL if the file is absent or failed to parse. */
static const struct sw_yaml *tree_of(const struct sw_ruleset *rs, const char *name)
{
    const struct sw_bundle_file *f = sw_rule_file(rs, sw_str(name));

    return f == NULL ? NULL : f->root;
}

static bool load_schema(struct sw_ruleset *rs, const struct sw_yaml *local, struct sw_diag *diag)
{
    const struct sw_system_file *f = &rs->system[SYSTEM_SCHEMA];

    if (f->shipped != NULL)
        rs->schema = sw_compile_schema(rs->bundle, f->filed, local, diag);
    if (rs->schema == NULL && diag->errors == 0)
        sw_diag_add(diag, SW_ERROR,
                    (struct sw_place){.file = path_of(rs, SW_STR("system/schema.yaml"))},
                    _("the schema is missing"));
    return rs->schema != NULL;
}

static void parse_files(struct sw_ruleset *rs, struct sw_diag *diag)
{
    for (size_t i = 0; i < rs->bundle->n; i++) {
        struct sw_bundle_file *f = &rs->bundle->file[i];

        f->root = sw_yaml_parse(&rs->arena, path_of(rs, f->name), f->text, diag);
    }
}

/* Calls `load` for each rule file. */
static void each_rule_file(struct sw_ruleset *rs,
                           void (*load)(struct sw_ruleset *, const struct sw_yaml *,
                                        struct sw_diag *),
                           struct sw_diag *diag)
{
    for (size_t i = 0; i < rs->bundle->n; i++) {
        if (rs->bundle->file[i].root != NULL && !sw_bundle_special(rs->bundle->file[i].name))
            load(rs, rs->bundle->file[i].root, diag);
    }
}

/* Loads the parameters and applies the values that were changed in the workbench. */
static void load_params(struct sw_ruleset *rs, struct sw_diag *diag)
{
    rs->param = SW_ARENA_ARRAY(&rs->arena, struct sw_param, PARAMS_MAX);
    each_rule_file(rs, sw_load_params, diag);
    sw_load_local_params(rs, tree_of(rs, SW_LOCAL_RULES), diag);
    rs->filed_param = memcpy(SW_ARENA_ARRAY(&rs->arena, struct sw_param, rs->n_params + 1),
                             rs->param, rs->n_params * sizeof(*rs->param));
    sw_tune_params(rs, tree_of(rs, SW_TUNED), diag);
}

static void load_names(struct sw_ruleset *rs, const struct sw_yaml *root, struct sw_diag *diag)
{
    const struct sw_yaml *map = sw_yaml_get(root, "names");

    (void)diag;
    for (const struct sw_yaml *y = map == NULL ? NULL : map->first; y != NULL; y = y->next) {
        sw_lang_macro_label(rs->lang, y->key, y->text);
        sw_lang_macro_label(rs->area_lang, y->key, y->text);
    }
}

static void declare_rule(struct sw_ruleset *rs, const struct sw_yaml *y, uint32_t index)
{
    const struct sw_yaml *name = sw_yaml_get(y, "rule");
    const struct sw_yaml *subject = sw_yaml_get(y, "subject");
    const struct sw_yaml *kind = sw_yaml_get(y, "kind");
    bool of_area =
        subject != NULL && subject->kind == SW_YSCALAR && !sw_str_is(subject->text, "household");
    struct sw_lang *lang = of_area ? rs->area_lang : rs->lang;

    if (name == NULL || name->kind != SW_YSCALAR)
        return;
    sw_lang_rule(lang, name->text, index);
    if (sw_rule_points(y) != NULL && (kind == NULL || sw_str_is(kind->text, "risk")))
        sw_lang_points(lang, index, &rs->rule[index].score);
}

static void report_duplicate(const struct sw_yaml *here, const struct sw_yaml *there,
                             struct sw_diag *diag)
{
    sw_diag_add(diag, SW_ERROR, here->at,
                _("two rules are called %.*s, here and in line %u of %.*s; rename the newer one, "
                  "or if its file is a copy, move that out of the folder"),
                SW_STR_ARG(here->text), there->at.line, SW_STR_ARG(there->at.file));
}

/* Reports duplicate rule names at both definitions, since the files do not show which one is
 * newer. Entries of `names` may be NULL. */
static void check_duplicates(const struct sw_yaml *const *names, size_t n, struct sw_diag *diag)
{
    for (size_t i = 0; i < n; i++) {
        for (size_t k = 0; k < i && names[i] != NULL && names[i]->text.n > 0; k++) {
            if (names[k] != NULL && sw_str_eq(names[i]->text, names[k]->text)) {
                report_duplicate(names[i], names[k], diag);
                report_duplicate(names[k], names[i], diag);
            }
        }
    }
}

/* Declares the names of all rules to the expression compiler before any rule is compiled,
 * so that an expression can refer to any rule with fired("name"). */
static void declare_rules(struct sw_ruleset *rs, struct sw_diag *diag)
{
    const struct sw_yaml *names[RULES_MAX];
    size_t n = 0;

    rs->rule = SW_ARENA_ARRAY(&rs->arena, struct sw_rule, RULES_MAX + 1);
    for (size_t i = 0; i < rs->bundle->n; i++) {
        const struct sw_yaml *rules = sw_yaml_get(rs->bundle->file[i].root, "rules");

        if (rules == NULL || sw_bundle_special(rs->bundle->file[i].name))
            continue;
        for (const struct sw_yaml *y = rules->first; y != NULL; y = y->next, n++) {
            if (n < RULES_MAX) {
                names[n] = sw_yaml_get(y, "rule");
                declare_rule(rs, y, (uint32_t)n);
            }
        }
    }
    if (n > RULES_MAX)
        sw_diag_add(diag, SW_ERROR, (struct sw_place){0}, _("more than %d rules"), RULES_MAX);
    else
        check_duplicates(names, n, diag);
}

/* ---- declaring names to the compiler ------------------------------------------------------ */

static const struct sw_type *type_of(struct sw_lang *l, const struct sw_field *f)
{
    static const enum sw_kind kinds[] = {
        [SW_FMONEY] = SW_KMONEY,   [SW_FINT] = SW_KINT,   [SW_FNUMBER] = SW_KDOUBLE,
        [SW_FBOOL] = SW_KBOOL,     [SW_FDATE] = SW_KDATE, [SW_FSTRING] = SW_KSTRING,
        [SW_FPERSON] = SW_KPERSON,
    };

    if (f->type == SW_FENUM)
        return sw_type_enum(l, f->of->name, f->of->items, f->of->n);
    return sw_type_of(l, f->type == SW_FAREA ? SW_KPERSON : kinds[f->type]);
}

/* Declares an event stream and its fields to the expression compiler, once for household rules and
 * once for area rules. In area rules, each event has the additional field `household`. */
static void declare_stream(struct sw_ruleset *rs, const struct sw_stream *st)
{
    static const struct sw_str household = {"household", 9};
    struct sw_field_decl *field =
        SW_ARENA_ARRAY(&rs->arena, struct sw_field_decl, st->n_fields + 1);
    struct sw_stream_decl *decl = SW_ARENA_ARRAY(&rs->arena, struct sw_stream_decl, 2);

    for (uint32_t i = 0; i < st->n_fields; i++) {
        field[i] =
            (struct sw_field_decl){st->fields[i].name, st->fields[i].label,
                                   type_of(rs->lang, &st->fields[i]), st->fields[i].optional};
    }
    decl[0] = (struct sw_stream_decl){st->name,
                                      st->label,
                                      field,
                                      st->n_fields,
                                      st->id,
                                      st->partial,
                                      st->end,
                                      st->retention,
                                      sw_stream_reports_trouble(rs->schema, st),
                                      sw_stream_reports_relief(st)};
    sw_lang_stream(rs->lang, &decl[0]);
    field = SW_ARENA_ARRAY(&rs->arena, struct sw_field_decl, st->n_fields + 1);
    for (uint32_t i = 0; i < st->n_fields; i++) {
        field[i] = decl[0].fields[i];
        field[i].type = type_of(rs->area_lang, &st->fields[i]);
    }
    decl[1] = decl[0];
    decl[1].fields = field;
    if (sw_stream_field(st, household, NULL) == NULL)
        field[decl[1].n_fields++] = (struct sw_field_decl){
            household, SW_STR("户"), sw_type_of(rs->area_lang, SW_KPERSON), false};
    sw_lang_stream(rs->area_lang, &decl[1]);
}

static uint32_t fact_named(const struct sw_stream *facts, const char *name, enum sw_field_type type)
{
    uint32_t i;
    const struct sw_field *f = sw_stream_field(facts, sw_str(name), &i);

    return f == NULL || f->type != type ? SW_NONE : i;
}

/* Declares the variable `members`, the list of a household's persons, so that rules can contain
 * expressions such as members.exists(m, …). */
static void declare_members(struct sw_ruleset *rs)
{
    const struct sw_stream *st = rs->schema->persons;
    struct sw_field_decl *member;

    if (st == NULL)
        return;
    member = SW_ARENA_ARRAY(&rs->arena, struct sw_field_decl, st->n_fields);
    for (uint32_t i = 0; i < st->n_fields; i++)
        member[i] = (struct sw_field_decl){st->fields[i].name, st->fields[i].label,
                                           type_of(rs->lang, &st->fields[i]), i != SW_FACT_PERSON};
    sw_lang_var(rs->lang, SW_STR("members"),
                sw_type_list(rs->lang,
                             sw_type_record(rs->lang, sw_str(_("a member")), member, st->n_fields)),
                BANK_HOUSEHOLD, SLOT_MEMBERS, true, SW_STR("家庭成员"), SW_STR(""));
}

/* Declares `member.id` and the member's facts. This comes after everything but the claims has been
 * compiled, so that nothing else can read them. */
static void declare_member(struct sw_ruleset *rs)
{
    const struct sw_stream *st = rs->schema->persons;

    for (uint32_t i = 0; st != NULL && i < st->n_fields; i++) {
        const struct sw_field *f = &st->fields[i];
        const bool is_id = i == SW_FACT_PERSON;

        sw_lang_var(rs->lang,
                    is_id ? SW_STR("member.id")
                          : sw_arena_printf(&rs->arena, "member.%.*s", SW_STR_ARG(f->name)),
                    type_of(rs->lang, f), BANK_MEMBER, i, true, is_id ? SW_STR("本人") : f->label,
                    SW_STR(""));
    }
}

static double number_of(struct sw_value v)
{
    return v.kind == SW_KDOUBLE ? v.d : (double)v.i;
}

/* Returns the largest value of a parameter over all dates, and at least 0. */
static double max_value_of(const struct sw_ruleset *rs, uint32_t param)
{
    const struct sw_param *p = &rs->param[param];
    double most = 0;

    for (size_t i = 0; i < p->n; i++)
        most = fmax(most, number_of(p->value[i].value));
    return most;
}

static void declare_params(struct sw_ruleset *rs, struct sw_lang *l)
{
    for (uint32_t i = 0; i < rs->n_params; i++) {
        const struct sw_param *p = &rs->param[i];
        struct sw_str name = sw_arena_printf(&rs->arena, "p.%.*s", SW_STR_ARG(p->name));

        sw_lang_var(l, name, sw_type_of(l, p->kind), BANK_PARAMS, i, true, p->label, p->unit);
        sw_lang_var_max(l, name, max_value_of(rs, i));
    }
}

/* Declares to the expression compiler the names that household rules and area rules can use: event
 * streams, facts and parameters. Also fills rs->fact with the indexes of the household
 * facts that the engine itself reads. */
static void declare_names(struct sw_ruleset *rs)
{
    const struct sw_schema *s = rs->schema;
    const struct sw_stream *facts = &s->streams[SW_FACTS];
    struct sw_lang *both[] = {rs->lang, rs->area_lang};

    for (size_t i = 1; i < s->n_streams; i++) {
        if (&s->streams[i] != s->persons)
            declare_stream(rs, &s->streams[i]);
    }
    for (uint32_t i = 1; i < facts->n_fields; i++)
        sw_lang_var(rs->lang,
                    sw_arena_printf(&rs->arena, "hh.%.*s", SW_STR_ARG(facts->fields[i].name)),
                    type_of(rs->lang, &facts->fields[i]), BANK_HOUSEHOLD, i, true,
                    facts->fields[i].label, (struct sw_str){NULL, 0});
    declare_members(rs);
    sw_lang_var(rs->lang, SW_STR("overdue_referrals"), sw_type_of(rs->lang, SW_KINT),
                BANK_HOUSEHOLD, SLOT_REFERRALS, false, SW_STR("没有结果的转介"), SW_STR("项"));
    sw_lang_var(rs->lang, SW_STR("left_since_income"), sw_type_of(rs->lang, SW_KINT),
                BANK_HOUSEHOLD, SLOT_LEFT_SINCE_INCOME, false,
                SW_STR("登记收入以后去世、迁出的人数"), SW_STR("人"));
    sw_lang_var(rs->area_lang, SW_STR("area.name"), sw_type_of(rs->area_lang, SW_KSTRING),
                BANK_HOUSEHOLD, AREA_NAME, false, SW_STR("地区"), SW_STR(""));
    sw_lang_var(rs->area_lang, SW_STR("area.households"), sw_type_of(rs->area_lang, SW_KINT),
                BANK_HOUSEHOLD, AREA_HOUSEHOLDS, false, SW_STR("户数"), SW_STR("户"));
    for (size_t l = 0; l < SW_COUNTOF(both); l++)
        declare_params(rs, both[l]);
    rs->fact[FACT_NAME] = fact_named(facts, "name", SW_FSTRING);
    rs->fact[FACT_TOWNSHIP] = fact_named(facts, "township", SW_FSTRING);
    rs->fact[FACT_VILLAGE] = fact_named(facts, "village", SW_FSTRING);
    rs->fact[FACT_KIND] = fact_named(facts, "kind", SW_FENUM);
    rs->fact[FACT_MONITORED] = fact_named(facts, "monitored", SW_FBOOL);
    rs->fact[FACT_SINCE] = fact_named(facts, "monitored_since", SW_FDATE);
    rs->fact[FACT_RISK] = fact_named(facts, "risk", SW_FENUM);
    rs->fact[FACT_CLEARED] = fact_named(facts, "risk_cleared", SW_FDATE);
}

/* ---- building a ruleset ------------------------------------------------------------------- */

/* Loads the categories, levels and lists of all rule files. */
static void load_declarations(struct sw_ruleset *rs, struct sw_diag *diag)
{
    rs->category = SW_ARENA_ARRAY(&rs->arena, struct sw_category, CATEGORIES_MAX);
    rs->level = SW_ARENA_ARRAY(&rs->arena, struct sw_level, LEVELS_MAX + 1);
    rs->level[0] = (struct sw_level){.name = SW_STR("none"), .label = SW_STR("无")};
    rs->file = SW_ARENA_ARRAY(&rs->arena, struct sw_rule_file, rs->bundle->n + 1);
    each_rule_file(rs, sw_load_declarations, diag);
    if (rs->n_levels == 0 && diag->errors == 0)
        sw_diag_add(diag, SW_ERROR, (struct sw_place){0}, _("no rule file has levels:"));
}

static void build(struct sw_ruleset *rs, bool explains, struct sw_diag *diag)
{
    const struct sw_system_file *cases = &rs->system[SYSTEM_CASES];

    parse_files(rs, diag);
    sw_overlay_system(rs, diag);
    if (!load_schema(rs, tree_of(rs, SW_LOCAL_RULES), diag))
        return;
    sw_settings_apply(rs, diag);
    sw_overlay_rule_files(rs, diag);
    load_params(rs, diag);
    rs->lang = sw_lang_new(SW_LANG_RULES);
    rs->area_lang = sw_lang_new(SW_LANG_RULES);
    if (explains) {
        sw_lang_explain(rs->lang);
        sw_lang_explain(rs->area_lang);
    }
    declare_names(rs);
    load_declarations(rs, diag);
    sw_check_decisions(rs, diag);
    sw_load_wording(rs, sw_settings_of(rs, SW_MESSAGES_FILE), diag);
    sw_load_calendar(rs, sw_settings_of(rs, SW_CALENDAR_FILE), diag);
    sw_load_workflow(rs, cases->in_force, diag);
    declare_rules(rs, diag);
    if (diag->errors > 0)
        return;
    rs->voting = &sw_default_voting;
    each_rule_file(rs, sw_load_voting, diag);
    sw_load_macros(rs, diag);
    each_rule_file(rs, load_names, diag);
    each_rule_file(rs, sw_load_rules, diag);
    sw_tune_rules(rs, tree_of(rs, SW_TUNED), diag);
    sw_load_people(rs, sw_settings_of(rs, SW_PEOPLE_FILE), diag);
    sw_compile_conditions(rs, cases->in_force == NULL, diag);
    declare_member(rs);
    sw_load_claims(rs, diag);
    each_rule_file(rs, sw_load_tests, diag);
    if (diag->errors > 0)
        return;
    sw_sort_rules(rs, diag);
    if (diag->errors > 0)
        return;
    sw_index_rules(rs);
    sw_infer_categories(rs);
    sw_compile_figures(rs);
    sw_check_unused(rs, diag);
    each_rule_file(rs, sw_check_rising_params, diag);
    sw_check_texts(rs, diag);
    sw_lang_seal(rs->lang);
    sw_lang_seal(rs->area_lang);
}

enum variant { ORDINARY, EXPLAINED, AS_SHIPPED };

static struct sw_ruleset *build_bundle(struct sw_bundle *bundle, const char *dir,
                                       enum variant variant, struct sw_diag *diag)
{
    struct sw_ruleset *rs = sw_calloc(1, sizeof(*rs));
    size_t errors = diag->errors;

    rs->refs = 1;
    rs->bundle = bundle;
    rs->dir = sw_arena_str(&rs->arena, sw_str(dir)).p;
    rs->is_as_shipped = variant == AS_SHIPPED;
    build(rs, variant == EXPLAINED, diag);
    if (diag->errors == errors)
        return rs;
    sw_ruleset_free(rs);
    return NULL;
}

struct sw_ruleset *sw_ruleset_build(struct sw_bundle *bundle, const char *dir, struct sw_diag *diag)
{
    return build_bundle(bundle, dir, ORDINARY, diag);
}

static struct sw_ruleset *rebuild(const struct sw_ruleset *rs, enum variant variant)
{
    struct sw_diag diag = {0};
    struct sw_bundle *copy = sw_bundle_tune(rs->bundle, sw_bundle_tuned(rs->bundle));
    struct sw_ruleset *made = build_bundle(copy, rs->dir, variant, &diag);

    sw_diag_free(&diag);
    return made;
}

struct sw_ruleset *sw_ruleset_explained(const struct sw_ruleset *rs)
{
    return rebuild(rs, EXPLAINED);
}

struct sw_ruleset *sw_ruleset_as_shipped(struct sw_ruleset *rs)
{
    struct sw_ruleset *shipped = rs->has_replacements ? rebuild(rs, AS_SHIPPED) : NULL;

    return shipped != NULL ? shipped : sw_ruleset_ref(rs);
}

struct sw_ruleset *sw_ruleset_ref(struct sw_ruleset *rs)
{
    rs->refs++;
    return rs;
}

void sw_ruleset_free(struct sw_ruleset *rs)
{
    if (rs == NULL || --rs->refs > 0)
        return;
    sw_lang_free(rs->lang);
    sw_lang_free(rs->area_lang);
    sw_schema_free(rs->schema);
    sw_bundle_free(rs->bundle);
    sw_arena_free(&rs->arena);
    free(rs);
}

const struct sw_schema *sw_ruleset_schema(const struct sw_ruleset *rs)
{
    return rs->schema;
}

int32_t sw_ruleset_case_retention(const struct sw_ruleset *rs)
{
    return rs->workflow->retention;
}

const char *sw_ruleset_digest(const struct sw_ruleset *rs)
{
    return rs->bundle->digest;
}

const struct sw_bundle *sw_ruleset_bundle(const struct sw_ruleset *rs)
{
    return rs->bundle;
}

size_t sw_ruleset_rules(const struct sw_ruleset *rs)
{
    return rs->n_rules;
}

uint32_t sw_rule_find(const struct sw_ruleset *rs, struct sw_str name)
{
    for (uint32_t i = 0; i < rs->n_rules; i++) {
        if (sw_str_eq(rs->rule[i].name, name))
            return i;
    }
    return SW_NONE;
}

struct sw_str sw_ruleset_category(const struct sw_ruleset *rs, struct sw_str rule)
{
    uint32_t i = sw_rule_find(rs, rule);

    return i == SW_NONE ? SW_STR("") : rs->category[rs->rule[i].category].label;
}

size_t sw_ruleset_levels(const struct sw_ruleset *rs)
{
    return rs->n_levels;
}

struct sw_str sw_ruleset_level(const struct sw_ruleset *rs, size_t level)
{
    return rs->level[level].name;
}
