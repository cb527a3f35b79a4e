/* rule_form.c - offers the choices of the rule form, and turns a filled form into a rule. */
#include "office/view/rule_form.h"
#include "base/i18n.h"
#include "core/engine/state/state.h"
#include "core/rules/settings.h"
#include "core/rules/tests.h"
#include <shouwang/base/mem.h>
#include <stdlib.h>

#define FORM_COMMENT "# 表单："

/* ---- the choices ----------------------------------------------------------------------------- */

struct choice {
    const char *field, *name, *label;
    const char *code; /* the part of the rule's expressions that the choice stands for */
    const char *unit;
    const char *record; /* if set, the choice is only for this choice of the field "record" */
};

struct choices {
    SW_ROWS(struct choice) all;
    struct sw_arena *arena;
};

static const struct choice fixed_choices[] = {
    {"who", "poor", "脱贫户（含监测对象）", .code = "hh.kind in poor_kinds"},
    {"who", "monitored", "监测对象", .code = "hh.monitored"},
    {"who", "dibao", "低保户", .code = "hh.dibao"},
    {"who", "other", "一般农户", .code = "!(hh.kind in poor_kinds)"},
    {"period", "year", "今年", .code = "this_year()"},
    {"period", "365", "近12个月", .code = "within(days(365))"},
    {"period", "180", "近180天", .code = "within(days(180))"},
    {"period", "90", "近90天", .code = "within(days(90))"},
    {"period", "30", "近30天", .code = "within(days(30))"},
    {"comparison", "at_least", "达到", .code = ">="},
    {"comparison", "above", "超过", .code = ">"},
    {"comparison", "below", "低于", .code = "<"},
    {"record", "income_per_head", "人均纯收入", .code = "income_known / heads", .unit = "元"},
    {"record", "net_income", "人均收入减刚性支出", .code = "net_income", .unit = "元"},
};

#define TEXT_OF(c, ...) (sw_arena_printf((c)->arena, __VA_ARGS__).p)

/* Returns a text as a string of JSON, which YAML and the rule language can also read. */
static const char *quoted(struct sw_str text, struct sw_arena *arena)
{
    return sw_setting_json(&(struct sw_yaml){.text = text}, arena).p;
}

static bool is_number(const struct sw_field *f)
{
    return f->type == SW_FMONEY || f->type == SW_FINT || f->type == SW_FNUMBER;
}

/* Adds the sum or the largest of a field. Records that lack the field are left out. */
static void add_measure(struct choices *c, const struct sw_stream *st, const struct sw_field *f,
                        const char *function, const char *words)
{
    const char *filter = f->optional ? TEXT_OF(c, "where(known(%s)).", f->name.p) : "";

    *SW_ADD(c->all) = (struct choice){"measure",
                                      TEXT_OF(c, "%s.%s", function, f->name.p),
                                      TEXT_OF(c, "%s%s", SW_LABEL_OR_NAME(f).p, words),
                                      TEXT_OF(c, "%s%s(%s)", filter, function, f->name.p),
                                      f->type == SW_FMONEY ? "元" : NULL,
                                      st->name.p};
}

/* Adds an event type with its measures. The values of its first enumeration are its kinds. */
static void add_record(struct choices *c, const struct sw_stream *st)
{
    const struct sw_field *kind = NULL;

    *SW_ADD(c->all) =
        (struct choice){"record", st->name.p, SW_LABEL_OR_NAME(st).p, .code = st->name.p};
    *SW_ADD(c->all) = (struct choice){"measure", "count", "次数", "count()", "次", st->name.p};
    for (const struct sw_field *f = st->fields; f < SW_ARRAY_END(st->fields, st->n_fields); f++) {
        if (kind == NULL && f->type == SW_FENUM)
            kind = f;
        if (is_number(f)) {
            add_measure(c, st, f, "sum", "合计");
            add_measure(c, st, f, "max", "最大的一笔");
        }
    }
    for (size_t i = 0; kind != NULL && i < kind->of->n; i++) {
        const struct sw_enum_item *item = &kind->of->items[i];

        *SW_ADD(c->all) = (struct choice){"kind", item->name.p, SW_LABEL_OR_NAME(item).p,
                                          TEXT_OF(c, "where(known(%s) && %s == %s).", kind->name.p,
                                                  kind->name.p, quoted(item->name, c->arena)),
                                          .record = st->name.p};
    }
}

/* Adds the townships and villages. A village goes with its township, since names recur. */
static void add_places(struct choices *c, const struct sw_registry *r)
{
    for (uint32_t t = 0; t < r->area_code.count; t++) {
        const uint32_t county = r->area[t].parent;
        const struct sw_str township = sw_area_name(r, t);
        const char *name, *code;

        if (r->area[t].is != t || county == SW_NONE || r->area[county].parent != SW_NONE)
            continue;
        name = sw_arena_str(c->arena, township).p;
        code = TEXT_OF(c, "hh.township == %s", quoted(township, c->arena));
        *SW_ADD(c->all) = (struct choice){"place", name, name, .code = code};
        for (uint32_t v = r->area[t].first_child; v != SW_NONE; v = r->area[v].next_sibling) {
            const struct sw_str village = sw_area_name(r, v);
            const char *both = TEXT_OF(c, "%s%.*s", name, SW_STR_ARG(village));

            *SW_ADD(c->all) = (struct choice){
                "place", both, both,
                .code = TEXT_OF(c, "%s && hh.village == %s", code, quoted(village, c->arena))};
        }
    }
}

/* Returns all choices. The caller frees `all.at`. */
static struct choices choices_of(const struct sw_result *out)
{
    const struct sw_ruleset *rs = out->rules;
    const struct sw_stream *facts = &rs->schema->streams[SW_FACTS];
    struct choices c = {.arena = &out->engine->arena};

    for (const struct sw_stream *st = facts + 1; st < facts + rs->schema->n_streams; st++) {
        if ((st->is_bad_news || st->leaves) && st->scope != SW_AREA)
            add_record(&c, st);
    }
    for (size_t i = 0; i < SW_COUNTOF(fixed_choices); i++)
        *SW_ADD(c.all) = fixed_choices[i];
    for (const struct sw_field *f = facts->fields; f < facts->fields + facts->n_fields; f++) {
        const char *name = TEXT_OF(&c, "hh.%s", f->name.p);

        if (is_number(f))
            *SW_ADD(c.all) = (struct choice){"record", name, SW_LABEL_OR_NAME(f).p, name,
                                             .unit = f->type == SW_FMONEY ? "元" : NULL};
    }
    for (size_t i = 1; i <= rs->n_levels; i++)
        *SW_ADD(c.all) =
            (struct choice){"level", rs->level[i].name.p, .label = rs->level[i].label.p};
    for (size_t i = 0; i < rs->n_categories; i++)
        *SW_ADD(c.all) =
            (struct choice){"category", rs->category[i].name.p, .label = rs->category[i].label.p};
    add_places(&c, &out->engine->registry);
    return c;
}

#define CHOICE(FIELD, FIELD_IF)                                                                    \
    FIELD("form_field", TEXT, sw_str(one->field), NULL)                                            \
    FIELD("name", TEXT, sw_str(one->name), NULL)                                                   \
    FIELD("label", TEXT, sw_str(one->label), NULL)                                                 \
    FIELD_IF(one->unit != NULL, "unit", TEXT, sw_str(one->unit), NULL)                             \
    FIELD_IF(one->record != NULL, "record_name", TEXT, sw_str(one->record),                        \
             .description = "The choice is only for this record. A record without a measure is a " \
                            "fact, and has no period.")

const struct sw_result_type sw_form_choice_type = {"RuleFormChoice", SW_FIELDS(CHOICE)};

void sw_form_choices_put(const struct sw_result *out)
{
    const struct choices c = choices_of(out);

    for (const struct choice *one = c.all.at; one < c.all.at + c.all.n; one++)
        SW_PUT_OBJECT(out, CHOICE);
    free(c.all.at);
}

/* ---- writing a rule -------------------------------------------------------------------------- */

struct writer {
    struct choices c;
    const struct sw_json *form;
    struct sw_diag *diag;
    struct sw_buf text;
    int indent; /* of the dash with which the rule begins */
};

static void refuse_field(struct writer *w, const char *field)
{
    sw_diag_add(w->diag, SW_ERROR, (struct sw_place){0},
                _("the form's field %s is missing or has a value that it does not offer"), field);
}

static bool is_filled(const struct writer *w, const char *field)
{
    return sw_json_word(w->form, field).n > 0;
}

/* Returns the choice made in a field. If there is none, returns a choice with empty texts. */
static const struct choice *chosen(struct writer *w, const char *field, bool is_required)
{
    static const struct choice none = {"", "", "", .code = ""};

    for (const struct choice *one = w->c.all.at; one < w->c.all.at + w->c.all.n; one++) {
        if (strcmp(one->field, field) == 0 && sw_str_is(sw_json_word(w->form, field), one->name) &&
            (one->record == NULL || sw_str_is(sw_json_word(w->form, "record"), one->record)))
            return one;
    }
    if (is_required || is_filled(w, field))
        refuse_field(w, field);
    return &none;
}

static const char *number_in(struct writer *w, const char *field)
{
    const char *text = sw_arena_str(w->c.arena, sw_json_word(w->form, field)).p;

    if (text[0] == '\0' || text[strspn(text, "0123456789.")] != '\0')
        refuse_field(w, field);
    return text;
}

static void put_line(struct writer *w, const char *key, const char *value)
{
    sw_buf_printf(&w->text, "%*s  %s%s\n", w->indent, "", key, value);
}

/* Writes the keys `let`, `when` and `message`. */
static void put_condition(struct writer *w, const struct sw_schema *schema)
{
    struct choices *c = &w->c;
    const struct choice *record = chosen(w, "record", true), *who = chosen(w, "who", false);
    const struct choice *place = chosen(w, "place", false), *measure = record;
    const char *value = record->code, *words = record->label;

    if (sw_schema_stream(schema, sw_str(record->name)) != NULL) {
        const struct choice *period = chosen(w, "period", true), *kind = chosen(w, "kind", false);

        measure = chosen(w, "measure", true);
        value = TEXT_OF(c, "%s.%s.%s%s", record->code, period->code, kind->code, measure->code);
        words = TEXT_OF(c, is_filled(w, "kind") ? "%s%s（%s）%s" : "%s%s%s的%s", period->label,
                        record->label, kind->label, measure->label);
    }
    put_line(w, "let:", "");
    put_line(w, "  value: ", value);
    put_line(w, "when: >-", "");
    put_line(w, "  ",
             TEXT_OF(c, "%s%s%s%svalue %s %s", who->code, is_filled(w, "who") ? " && " : "",
                     place->code, is_filled(w, "place") ? " && " : "",
                     chosen(w, "comparison", true)->code, number_in(w, "line")));
    put_line(w, "message: ",
             quoted(sw_arena_printf(c->arena, "%s：{{value}}%s", words,
                                    measure->unit == NULL ? "" : measure->unit),
                    c->arena));
}

/* Returns the lines of the rule that a filled form stands for. */
static struct sw_str write_rule(const struct sw_result *out, const struct sw_json *form,
                                struct sw_str name, int indent, struct sw_diag *diag)
{
    struct writer w = {choices_of(out), form, diag, .indent = indent};

    if (!is_filled(&w, "label"))
        refuse_field(&w, "label");
    sw_buf_printf(&w.text, "%*s- rule: %.*s\n%*s  " FORM_COMMENT, indent, "", SW_STR_ARG(name),
                  indent, "");
    if (form != NULL)
        sw_jw_value(&(struct sw_jw){.out = &w.text}, form);
    sw_buf_char(&w.text, '\n');
    put_line(&w, "label: ", quoted(sw_json_word(form, "label"), w.c.arena));
    put_condition(&w, out->rules->schema);
    put_line(&w, "level: ", chosen(&w, "level", true)->name);
    put_line(&w, "unknown: ", "\"false\"");
    if (is_filled(&w, "days"))
        put_line(&w, "deadline: ", TEXT_OF(&w.c, "{days: %s}", number_in(&w, "days")));
    if (is_filled(&w, "category"))
        put_line(&w, "category: ", chosen(&w, "category", true)->name);
    if (is_filled(&w, "sms"))
        put_line(&w, "sms: ", quoted(sw_json_word(form, "sms"), w.c.arena));
    free(w.c.all.at);
    return sw_buf_move(&w.text, w.c.arena);
}

/* ---- the rule in its file -------------------------------------------------------------------- */

/* Returns the text from the beginning of a line, which is counted from 1. */
static struct sw_str from_line(struct sw_str text, uint32_t number)
{
    struct sw_str line;

    for (uint32_t n = 1; n < number && sw_str_has(text, "\n"); n++)
        sw_str_split(&text, '\n', &line);
    return text;
}

static int indent_of(struct sw_str line)
{
    size_t n = 0;

    while (n < line.n && line.p[n] == ' ')
        n++;
    return (int)n;
}

/* Returns the first line of `text` with the lines that are indented under it. */
static struct sw_str block_of(struct sw_str text)
{
    struct sw_str rest = text, line;
    size_t n = 0;

    while (rest.n > 0 && sw_str_split(&rest, '\n', &line)) {
        const struct sw_str words = sw_str_trim(line);

        if (n == 0 || (words.n > 0 && indent_of(line) > indent_of(text)))
            n = text.n - rest.n;
        else if (words.n > 0 && words.p[0] != '#')
            break;
    }
    return sw_str_sub(text, 0, n);
}

struct sw_str sw_rule_source(const struct sw_result *out, const struct sw_rule *r)
{
    const struct sw_bundle *b = out->rules->bundle;
    const struct sw_place at = r->source->at;
    struct sw_str text = sw_local_file(out->rules, &out->engine->arena).value;

    for (size_t i = 0; i < b->n && !sw_is_local_file(at.file); i++) {
        if (b->file[i].root != NULL && sw_str_eq(b->file[i].root->at.file, at.file))
            text = b->file[i].text;
    }
    return block_of(from_line(text, at.line));
}

struct sw_str sw_rule_form(const struct sw_result *out, const struct sw_rule *r)
{
    const struct sw_str source = sw_rule_source(out, r);
    struct sw_str json = sw_str_trim(block_of(from_line(source, 2)));
    struct sw_diag ignored = {0};
    struct sw_json *form = NULL;
    const bool is_same =
        sw_is_local_file(r->source->at.file) && sw_str_drop_front(&json, FORM_COMMENT) &&
        sw_json_parse(&out->engine->arena, json, &form, NULL) == SW_OK &&
        sw_str_eq(write_rule(out, form, r->name, indent_of(source), &ignored), source);

    sw_diag_free(&ignored);
    return is_same ? json : SW_STR("");
}

/* ---- changing local.yaml --------------------------------------------------------------------- */

/* Returns `file` with `text` in place of `old`, which is a part of it. */
static struct sw_str splice(struct sw_str file, struct sw_str old, struct sw_str text,
                            struct sw_arena *arena)
{
    const size_t before = (size_t)(old.p - file.p);

    return sw_arena_printf(arena, "%.*s%.*s%.*s", (int)before, file.p, SW_STR_ARG(text),
                           (int)(file.n - before - old.n), old.p + old.n);
}

/* Returns a name for a new rule. It comes from the number of the activation, so that the rule does
 * not inherit the figures of a deleted one. */
static struct sw_str new_name(const struct sw_ruleset *rs, struct sw_arena *arena)
{
    for (long long n = rs->activation;; n++) {
        const struct sw_str name = sw_arena_printf(arena, "local_%lld", n);

        if (sw_rule_find(rs, name) == SW_NONE)
            return name;
    }
}

/* Returns `file` with a new first rule. `list` is its key `rules`, or NULL. */
static struct sw_str add_rule(const struct sw_result *out, const struct sw_json *form,
                              struct sw_str file, const struct sw_yaml *list, struct sw_diag *diag)
{
    struct sw_arena *arena = &out->engine->arena;
    const bool has_rules = list != NULL && list->count > 0;
    const struct sw_str next = has_rules ? from_line(file, list->first->at.line) : SW_STR("  -");
    const struct sw_str rule =
        write_rule(out, form, new_name(out->rules, arena), indent_of(next), diag);

    if (!sw_str_starts(sw_str_trim(next), SW_STR("-")))
        sw_diag_add(diag, SW_ERROR, (struct sw_place){0},
                    _("the form needs each rule of local.yaml to begin a line with \"- \""));
    if (has_rules)
        return splice(file, sw_str_sub(from_line(file, list->key_at.line + 1), 0, 0), rule, arena);
    if (list != NULL)
        file = splice(file, block_of(from_line(file, list->key_at.line)), SW_STR(""), arena);
    return sw_arena_printf(arena, "%.*s%srules:\n%s", SW_STR_ARG(file), file.n > 0 ? "\n" : "",
                           rule.p);
}

/* Returns `file` with the form's rule rewritten or deleted. */
static struct sw_str replace_rule(const struct sw_result *out, const struct sw_json *form,
                                  struct sw_str file, const struct sw_yaml *list,
                                  struct sw_diag *diag)
{
    const struct sw_str name = sw_json_text(form, "rule");
    const uint32_t i = sw_rule_find(out->rules, name);
    struct sw_str old, text = SW_STR("");

    if (list == NULL || i == SW_NONE || sw_rule_form(out, &out->rules->rule[i]).n == 0) {
        sw_diag_add(diag, SW_ERROR, (struct sw_place){0},
                    _("the form did not write the rule %.*s as it is now; edit its text instead"),
                    SW_STR_ARG(name));
        return file;
    }
    old = sw_rule_source(out, &out->rules->rule[i]);
    if (form->count > 1) {
        text = write_rule(out, form, name, indent_of(old), diag);
    } else if (list->count == 1) { /* the key `rules` cannot stay without a value */
        const char *key = from_line(file, list->key_at.line).p;

        old = (struct sw_str){key, (size_t)(old.p + old.n - key)};
    }
    return splice(file, old, text, &out->engine->arena);
}

struct sw_str sw_rule_form_changes(const struct sw_result *out, const struct sw_json *form,
                                   struct sw_diag *diag)
{
    struct sw_arena *arena = &out->engine->arena;
    const struct sw_setting_state local = sw_local_file(out->rules, arena);
    const struct sw_yaml *list =
        sw_yaml_get(sw_yaml_parse(arena, SW_STR(SW_LOCAL_RULES), local.value, diag), "rules");
    const struct sw_str text = sw_json_text(form, "rule").n > 0
                                   ? replace_rule(out, form, local.value, list, diag)
                                   : add_rule(out, form, local.value, list, diag);
    struct sw_buf plain = {0};

    /* A file from Windows has carriage returns, which the workbench does not store. */
    for (size_t i = 0; i < text.n; i++) {
        if (text.p[i] != '\r')
            sw_buf_char(&plain, text.p[i]);
    }
    return sw_arena_printf(arena, "{\"local\":{\"text\":%s,\"version\":\"%s\"}}",
                           quoted(sw_buf_move(&plain, arena), arena), local.version.p);
}
