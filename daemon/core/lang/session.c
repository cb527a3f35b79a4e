/* session.c - creates and frees a struct sw_lang (a "compile session"), and declares in it the
 * variables, streams, lists and named expressions that expressions may use.
 *
 * Names, units and the labels of variables are copied. The declarations of streams, enums and
 * records are borrowed, because callers already hold them in a schema. Declaring a name twice is a
 * bug in the caller, except for named expressions (macros and lets): rule authors write those, so a
 * duplicate is reported as an error. */
#include "base/text/i18n.h"
#include "core/lang/check_internal.h"
#include "core/lang/session_internal.h"
#include <shouwang/base/mem.h>
#include <stdlib.h>

struct sw_lang *sw_lang_new(enum sw_lang_mode mode)
{
    struct sw_lang *l = sw_calloc(1, sizeof(*l));

    l->mode = mode;
    /* The hash key need not be secret, because names come from trusted files and not from the
     * network. */
    sw_intern_init(&l->names, (struct sw_hash_key){0x73686f7577616e67, 0x6c616e67});
    return l;
}

void sw_lang_free(struct sw_lang *l)
{
    if (l == NULL)
        return;
    sw_intern_free(&l->names);
    free(l->symbol);
    free(l->rule);
    free(l->scorer);
    free(l->source);
    free(l->enums);
    for (unsigned b = 0; b < SW_BANKS; b++)
        free(l->slot_source[b]);
    free(l->read);
    free(l->macro);
    sw_arena_free(&l->arena);
    free(l);
}

void sw_lang_zones(struct sw_lang *l, const struct sw_zone *(*find)(void *ctx, struct sw_str name),
                   void *ctx)
{
    l->find_zone = find;
    l->zone_ctx = ctx;
}

const struct sw_zone *sw_session_zone(const struct sw_lang *l, struct sw_str name)
{
    return l == NULL || l->find_zone == NULL ? NULL : l->find_zone(l->zone_ctx, name);
}

void sw_lang_seal(struct sw_lang *l)
{
    l->is_sealed = true;
}

/* ---- types -------------------------------------------------------------------------------- */

const struct sw_type *sw_type_of(struct sw_lang *l, enum sw_kind kind)
{
    (void)l;
    return sw_type_simple(kind);
}

const struct sw_type *sw_type_list(struct sw_lang *l, const struct sw_type *element)
{
    return sw_type_make(&l->arena, TYPE_LIST, element, NULL);
}

const struct sw_type *sw_type_map(struct sw_lang *l, const struct sw_type *key,
                                  const struct sw_type *value)
{
    return sw_type_make(&l->arena, TYPE_MAP, key, value);
}

const struct sw_type *sw_type_dyn(struct sw_lang *l)
{
    (void)l;
    return &sw_dyn;
}

const struct sw_type *sw_type_enum(struct sw_lang *l, struct sw_str name,
                                   const struct sw_enum_item *items, size_t n)
{
    struct sw_type *t;

    /* Reuse the type that was already created for this array of items, so that fields which share
     * an enum have the same type. */
    for (size_t i = 0; i < l->n_enums; i++) {
        if (l->enums[i]->items == items && l->enums[i]->n == n)
            return l->enums[i];
    }
    t = SW_ARENA_NEW(&l->arena, struct sw_type);
    l->enums = sw_grow(l->enums, &l->cap_enums, l->n_enums + 1, sizeof(const struct sw_type *));
    l->enums[l->n_enums++] = t;
    *t = (struct sw_type){.form = TYPE_ENUM,
                          .kind = SW_KENUM,
                          .number = (uint32_t)l->n_enums,
                          .name = sw_arena_str(&l->arena, name),
                          .items = items,
                          .n = n};
    return t;
}

const struct sw_type *sw_type_record(struct sw_lang *l, struct sw_str name,
                                     const struct sw_field_decl *fields, size_t n)
{
    struct sw_type *t = SW_ARENA_NEW(&l->arena, struct sw_type);

    *t = (struct sw_type){.form = TYPE_RECORD,
                          .kind = SW_KRECORD,
                          .name = sw_arena_str(&l->arena, name),
                          .fields = fields,
                          .n = n};
    return t;
}

/* ---- names -------------------------------------------------------------------------------- */

struct symbol *sw_session_find(const struct sw_lang *l, struct sw_str name)
{
    uint32_t id;

    for (size_t i = 0; i < l->n_lets; i++) {
        if (sw_str_eq(l->let[i]->name, name))
            return l->let[i];
    }
    id = sw_intern_find(&l->names, name);
    return id == SW_NONE ? NULL : l->symbol[id];
}

static struct symbol *new_symbol(struct sw_lang *l, enum symbol_kind kind, struct sw_str name)
{
    struct symbol *s = SW_ARENA_NEW(&l->arena, struct symbol);

    SW_ASSERT(!l->is_sealed);
    s->kind = kind;
    s->name = sw_arena_str(&l->arena, name);
    s->type = &sw_error_type;
    return s;
}

static struct symbol *add_symbol(struct sw_lang *l, enum symbol_kind kind, struct sw_str name)
{
    struct symbol *s = new_symbol(l, kind, name);
    uint32_t id = sw_intern_add(&l->names, name);

    l->symbol = sw_grow(l->symbol, &l->cap_symbols, (size_t)id + 1, sizeof(struct symbol *));
    l->symbol[id] = s;
    return s;
}

static uint32_t add_source(struct sw_lang *l, struct sw_str name, struct sw_str label)
{
    l->source = sw_grow(l->source, &l->cap_sources, l->n_sources + 1, sizeof(*l->source));
    l->source[l->n_sources] = (struct source){name, label, 0};
    return (uint32_t)l->n_sources++;
}

/* Adds a source for each field of the records in the list `s`, which has just got its own. */
static void add_field_sources(struct sw_lang *l, const struct symbol *s)
{
    const struct sw_type *record = s->type->param[0];

    l->source[s->source].n_fields = (uint32_t)record->n;
    for (const struct sw_field_decl *f = record->fields;
         f < SW_ARRAY_END(record->fields, record->n); f++)
        add_source(
            l, sw_arena_printf(&l->arena, "%.*s.%.*s", SW_STR_ARG(s->name), SW_STR_ARG(f->name)),
            f->label.n == 0 ? f->label
                            : sw_arena_printf(&l->arena, "%.*s的%.*s", SW_STR_ARG(s->label),
                                              SW_STR_ARG(f->label)));
}

struct sw_str sw_lang_source_name(const struct sw_lang *l, uint32_t source)
{
    if (source >= l->n_sources)
        return (struct sw_str){NULL, 0};
    return l->source[source].label.n > 0 ? l->source[source].label : l->source[source].name;
}

struct sw_str sw_lang_source_id(const struct sw_lang *l, uint32_t source)
{
    return source < l->n_sources ? l->source[source].name : SW_STR("");
}

static void set_slot_source(struct sw_lang *l, const struct symbol *s)
{
    uint32_t **of = &l->slot_source[s->bank];

    *of = sw_grow(*of, &l->cap_slots[s->bank], (size_t)s->slot + 1, sizeof(**of));
    while (l->n_slots[s->bank] <= s->slot)
        (*of)[l->n_slots[s->bank]++] = UINT32_MAX;
    (*of)[s->slot] = s->source;
}

void sw_lang_var(struct sw_lang *l, struct sw_str name, const struct sw_type *type, unsigned bank,
                 uint32_t slot, bool optional, struct sw_str label, struct sw_str unit)
{
    struct symbol *s = add_symbol(l, SYM_VAR, name);

    SW_ASSERT(bank < SW_BANKS && slot < SW_SLOTS_MAX);
    s->type = type;
    s->bank = bank;
    s->slot = slot;
    s->optional = optional;
    s->label = sw_arena_str(&l->arena, label);
    s->unit = sw_arena_str(&l->arena, unit);
    s->is_yuan = l->mode == SW_LANG_RULES && sw_str_is(unit, "元") &&
                 (sw_type_is(type, SW_KINT) || sw_type_is(type, SW_KDOUBLE));
    if (s->is_yuan)
        s->type = sw_type_simple(SW_KMONEY);
    s->source = add_source(l, s->name, s->label);
    set_slot_source(l, s);
    if (l->mode == SW_LANG_RULES && type->form == TYPE_LIST && type->param[0]->form == TYPE_RECORD)
        add_field_sources(l, s);
}

void sw_lang_var_max(struct sw_lang *l, struct sw_str name, double max_value)
{
    struct symbol *s = sw_session_find(l, name);

    SW_ASSERT(s != NULL && s->kind == SYM_VAR);
    s->max_value = max_value;
}

void sw_lang_stream(struct sw_lang *l, const struct sw_stream_decl *decl)
{
    struct symbol *s = add_symbol(l, SYM_STREAM, decl->name);
    struct sw_type *t = SW_ARENA_NEW(&l->arena, struct sw_type);

    SW_ASSERT(decl->n_fields <= SW_STREAM_FIELDS_MAX);
    *t = (struct sw_type){.form = TYPE_STREAM, .kind = SW_KERROR, .stream = decl};
    s->type = t;
    s->stream = decl;
    s->label = sw_arena_str(&l->arena, decl->label);
    s->source = add_source(l, s->name, s->label);
}

void sw_lang_list(struct sw_lang *l, struct sw_str name, const struct sw_text *entries, size_t n)
{
    struct symbol *s = add_symbol(l, SYM_LIST, name);
    struct sw_text *copy = SW_ARENA_ARRAY(&l->arena, struct sw_text, n);

    for (size_t i = 0; i < n; i++) {
        copy[i] = entries[i];
        copy[i].text = sw_arena_str(&l->arena, entries[i].text);
    }
    s->entry = copy;
    s->n_entries = n;
}

void sw_lang_rule(struct sw_lang *l, struct sw_str name, uint32_t index)
{
    SW_ASSERT(!l->is_sealed);
    l->rule = sw_grow(l->rule, &l->cap_rules, l->n_rules + 1, sizeof(*l->rule));
    l->rule[l->n_rules++] = (struct named){.name = sw_arena_str(&l->arena, name), .index = index};
}

void sw_lang_points(struct sw_lang *l, uint32_t rule, struct sw_prog *const *points)
{
    SW_ASSERT(!l->is_sealed);
    l->scorer = sw_grow(l->scorer, &l->cap_scorers, l->n_scorers + 1, sizeof(*l->scorer));
    l->scorer[l->n_scorers++] = (struct scorer){rule, points};
}

const struct named *sw_session_rule(const struct sw_lang *l, struct sw_str name)
{
    for (size_t i = 0; i < l->n_rules; i++) {
        if (sw_str_eq(l->rule[i].name, name))
            return &l->rule[i];
    }
    return NULL;
}

/* ---- limits ------------------------------------------------------------------------------- */

enum { PARTS_MAX = 200000, NAMES_MAX = 5000 };

struct parse_options sw_session_syntax(const struct sw_lang *l,
                                       const struct sw_compile_options *how)
{
    return (struct parse_options){
        .rules_mode = l->mode == SW_LANG_RULES,
        .with_macros = how == NULL || !how->no_macros,
        .with_optionals = l->mode == SW_LANG_CEL && (how == NULL || !how->no_optionals),
        .text_max = 4096,
        .nodes_max = 500,
        .depth_max = 64,
        .list_max = 200,
        .loops_max = 2,
    };
}

bool sw_session_grow(struct sw_lang *l, size_t parts, const struct sw_text *text, uint32_t at,
                     struct sw_diag *diag)
{
    l->n_parts += parts;
    if (l->n_parts > PARTS_MAX && diag->errors == 0)
        sw_diag_add(diag, SW_ERROR, sw_text_place(diag, text, at),
                    _("the rules are too large: with their macros and lists they have more than %d "
                      "parts; remove some"),
                    PARTS_MAX);
    return l->n_parts <= PARTS_MAX;
}

struct tree *sw_session_parse(struct sw_lang *l, struct sw_text text, size_t from, size_t to,
                              const struct sw_compile_options *how, struct sw_diag *diag)
{
    struct parse_options rules = sw_session_syntax(l, how);
    struct parse_job job = {text, (uint32_t)from, (uint32_t)to, &rules, &l->arena, diag};
    struct tree *tree;

    if (sw_session_grow(l, 0, &text, job.from, diag)) {
        tree = sw_parse(&job);
        l->n_parts += tree->nodes;
        return tree;
    }
    tree = SW_ARENA_NEW(&l->arena, struct tree);
    *tree = (struct tree){.root = SW_ARENA_NEW(&l->arena, struct node), .failed = true};
    return tree;
}

/* ---- macros and lets ---------------------------------------------------------------------- */

/* Returns the position of the name of a named expression (macro or let), which is its YAML key.
 * Falls back to the start of its text. */
static struct sw_place name_place(const struct sw_diag *diag, const struct sw_text *text)
{
    if (text->scalar != NULL && text->scalar->key_at.line > 0)
        return text->scalar->key_at;
    return sw_text_place(diag, text, 0);
}

static bool reads_fired(const struct node *n)
{
    bool found = n->kind == N_CALL && (sw_str_is(n->name, "fired") || sw_str_is(n->name, "score"));

    if (n->kind == N_ALIAS)
        return n->symbol->reads_fired;
    for (uint32_t i = 0; !found && i < n->n_args; i++)
        found = reads_fired(n->arg[i]);
    return found;
}

/* Checks whether a named expression can be compiled once and its value kept for the rest of a
 * frame. A stream has no value of its own. A string or list is not kept, because the caller may
 * reset its arena between programs, and nested macros could double its length again and again. */
static bool can_share(const struct symbol *s)
{
    static const enum sw_kind scalars[] = {SW_KBOOL, SW_KINT, SW_KDOUBLE, SW_KMONEY, SW_KDATE};
    const struct node *n = s->tree->root;
    bool is_scalar = s->type->form == TYPE_ENUM;

    for (size_t i = 0; i < SW_COUNTOF(scalars); i++)
        is_scalar |= sw_type_is(s->type, scalars[i]);
    return is_scalar && !s->reads_fired && n->kind != N_IDENT && n->kind != N_LITERAL;
}

static void define(struct sw_lang *l, struct symbol *s, struct sw_text text, struct sw_diag *diag)
{
    s->text = text;
    text.text = sw_arena_str(&l->arena, text.text);
    s->tree = sw_session_parse(l, text, 0, text.text.n, NULL, diag);
    s->type = sw_check_definition(l, s->tree, diag);
    s->unit = s->tree->root->unit;
    s->is_faulty = s->type->form == TYPE_ERROR;
    if (s->is_faulty)
        return;
    s->reads_fired = reads_fired(s->tree->root);
    s->needs_events = sw_is_zero_without_events(s->tree->root);
    s->is_shared = can_share(s);
}

static bool is_taken(struct sw_lang *l, struct sw_str name, struct sw_text text,
                     struct sw_diag *diag)
{
    if (sw_session_find(l, name) == NULL)
        return false;
    sw_diag_add(diag, SW_ERROR, name_place(diag, &text), _("the name %.*s is taken already"),
                SW_STR_ARG(name));
    return true;
}

void sw_lang_macro(struct sw_lang *l, struct sw_str name, struct sw_text text, struct sw_diag *diag)
{
    if (l->names.count >= NAMES_MAX) {
        sw_diag_add(diag, SW_ERROR, name_place(diag, &text),
                    _("there may be at most %d macros, lists, parameters and fields"), NAMES_MAX);
    } else if (!is_taken(l, name, text, diag)) {
        /* Add the name only after checking the definition, so that a macro cannot refer to
         * itself. */
        struct symbol *s = new_symbol(l, SYM_MACRO, name);

        define(l, s, text, diag);
        *add_symbol(l, SYM_MACRO, name) = *s;
    }
}

void sw_lang_macro_label(struct sw_lang *l, struct sw_str name, struct sw_str words)
{
    struct symbol *s = sw_session_find(l, name);

    if (s != NULL && sw_intern_find(&l->names, name) == SW_NONE)
        s->let_label = words;
    else if (s != NULL && s->kind == SYM_MACRO)
        s->label = words;
}

void sw_lang_begin_rule(struct sw_lang *l)
{
    SW_ASSERT(!l->is_sealed && !l->has_lets);
    l->has_lets = true;
    l->n_lets = 0;
}

void sw_lang_let(struct sw_lang *l, struct sw_str name, struct sw_text text, struct sw_diag *diag)
{
    struct symbol *s;

    SW_ASSERT(l->has_lets);
    if (is_taken(l, name, text, diag))
        return;
    if (l->n_lets == SW_LETS_MAX) {
        sw_diag_add(diag, SW_ERROR, name_place(diag, &text), _("a rule may have at most %d lets"),
                    SW_LETS_MAX);
        return;
    }
    s = new_symbol(l, SYM_MACRO, name);
    define(l, s, text, diag);
    l->let[l->n_lets++] = s;
}

void sw_lang_end_rule(struct sw_lang *l, struct sw_diag *diag)
{
    SW_ASSERT(l->has_lets);
    for (size_t i = 0; i < l->n_lets; i++) {
        const struct symbol *s = l->let[i];

        if (!s->is_used && !s->is_faulty)
            sw_diag_add(diag, SW_WARNING, name_place(diag, &s->text), _("%.*s is never used"),
                        SW_STR_ARG(s->name));
    }
    l->n_lets = 0;
    l->has_lets = false;
}
