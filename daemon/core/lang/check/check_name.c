/* check_name.c - name resolution and field selection.
 *
 * Names are looked up in this order: loop variables and the fields of the current event; the
 * longest declared prefix of a dotted name, searched in the CEL container and then in the
 * namespaces around it; and finally type names. A name with a leading dot is looked up only in the
 * root namespace. */
#include "base/text/i18n.h"
#include "core/lang/check_internal.h"
#include "core/lang/code_internal.h"

bool sw_qualified_name(struct checker *ck, const struct node *n, struct sw_buf *out)
{
    if (n->kind == N_IDENT) {
        sw_buf_str(out, n->name);
        return true;
    }
    if (n->kind != N_SELECT || !sw_qualified_name(ck, n->arg[0], out))
        return false;
    sw_buf_char(out, '.');
    sw_buf_str(out, n->name);
    return true;
}

static const struct node *first_name(const struct node *n)
{
    while (n->kind == N_SELECT)
        n = n->arg[0];
    return n;
}

/* ---- local names -------------------------------------------------------------------------- */

const struct sw_type *sw_record_of(struct checker *ck, const struct sw_stream_decl *stream)
{
    struct sw_type *t = SW_ARENA_NEW(&ck->l->arena, struct sw_type);

    *t = (struct sw_type){.form = TYPE_RECORD,
                          .kind = SW_KRECORD,
                          .name = stream->name,
                          .fields = stream->fields,
                          .n = stream->n_fields,
                          .stream = stream};
    return t;
}

/* Looks up the identifier `n` in one scope. Records in the node what the name refers to and returns
 * its type, or returns NULL if the scope does not declare the name. */
static const struct sw_type *find_in_scope(struct checker *ck, struct node *n,
                                           const struct scope *s)
{
    int32_t index;

    if (s->kind == SCOPE_LOOP) {
        if (!sw_str_eq(s->local->name, n->name))
            return NULL;
        n->bind = BIND_LOOP;
        n->local = s->local;
        return s->local->type;
    }
    if (s->kind == SCOPE_EVENT && s->event.n > 0) {
        if (!sw_str_eq(s->event, n->name))
            return NULL;
        n->bind = BIND_EVENT;
        return sw_record_of(ck, s->stream);
    }
    index = sw_stream_field_index(s->stream, n->name);
    if (index < 0 || s->kind == SCOPE_GROUP)
        return NULL;
    n->bind = BIND_FIELD;
    n->index = (uint32_t)index;
    return s->stream->fields[index].type;
}

/* Rejects an event field that has the same name as a named list or a named expression (macro or
 * let). Otherwise a later change to either declaration could silently change the meaning of the
 * expression. */
static void refuse_double_meaning(struct checker *ck, const struct node *n)
{
    const struct symbol *s = sw_session_find(ck->l, n->name);

    if (n->bind == BIND_FIELD && s != NULL && (s->kind == SYM_MACRO || s->kind == SYM_LIST))
        sw_check_error(ck, n,
                       _("%.*s is a field of the event and also a macro, list or let; "
                         "rename one of them"),
                       SW_STR_ARG(n->name));
}

/* Returns the scope of the loop over records, such as members, that directly encloses the condition
 * on events being checked, or NULL. The condition sees the variable of no other enclosing loop. */
static const struct scope *loop_around_events(const struct checker *ck)
{
    const struct scope *events = sw_event_scope(ck);

    if (events == NULL || events->kind != SCOPE_EVENT || events->up == NULL)
        return NULL;
    for (const struct scope *s = events->up; s != NULL; s = s->up) {
        if (s->kind != SCOPE_LOOP)
            return NULL;
    }
    return events->up->local->type->form == TYPE_RECORD ? events->up : NULL;
}

static const struct sw_type *find_local(struct checker *ck, struct node *n)
{
    const struct sw_type *t = NULL;
    const struct scope *outer = loop_around_events(ck);

    if (n->is_root)
        return NULL;
    for (const struct scope *s = ck->scope; s != NULL && t == NULL; s = s->up) {
        t = find_in_scope(ck, n, s);
        if (s->kind != SCOPE_LOOP)
            break;
    }
    return t == NULL && outer != NULL ? find_in_scope(ck, n, outer) : t;
}

const struct scope *sw_event_scope(const struct checker *ck)
{
    const struct scope *s = ck->scope;

    while (s != NULL && s->kind == SCOPE_LOOP)
        s = s->up;
    return s;
}

/* ---- declared names ----------------------------------------------------------------------- */

/* Turns `n` into a literal that denotes a type, such as the `int` in type(x) == int. */
static const struct sw_type *as_type(struct checker *ck, struct node *n, enum sw_kind kind)
{
    const struct sw_type *t = sw_type_simple(kind);

    n->kind = N_LITERAL;
    n->value = sw_value_type(t);
    if (kind == SW_KLIST)
        t = sw_type_make(&ck->l->arena, TYPE_LIST, &sw_dyn, NULL);
    if (kind == SW_KMAP)
        t = sw_type_make(&ck->l->arena, TYPE_MAP, &sw_dyn, &sw_dyn);
    return sw_check_set(n, sw_type_make(&ck->l->arena, TYPE_TYPE, t, NULL));
}

/* Counts nodes and list entries that the name `n` stands for towards the size of all rules. Returns
 * false after reporting that they are too large. */
static bool grow(struct checker *ck, const struct node *n, size_t nodes, size_t n_entries)
{
    bool fits = sw_session_grow(ck->l, nodes + n_entries, &ck->tree->text, n->start, ck->diag);

    ck->tree->n_entries += n_entries;
    ck->failed |= !fits;
    return fits;
}

/* Counts the use `n` of the macro or let `s` towards the limits. One that is compiled once adds
 * only depth. With those that are written out, an expression may have twice the usual size.
 * Returns false if the macro must not be looked into, because the rules are too large. */
static bool count_use(struct checker *ck, const struct node *n, const struct symbol *s)
{
    const struct parse_options limits = sw_session_syntax(ck->l, NULL);
    struct tree *tree = ck->tree;

    if (s->tree->macro_depth >= limits.depth_max)
        sw_check_error(ck, n, _("macros are nested more than %u deep"), limits.depth_max);
    if (s->tree->macro_depth >= tree->macro_depth)
        tree->macro_depth = s->tree->macro_depth + 1;
    if (s->is_shared)
        return true;
    tree->nodes += s->tree->nodes - 1;
    if (tree->nodes > 2 * limits.nodes_max) {
        sw_check_error(ck, n,
                       _("%.*s gives a text, a list or events, or uses fired(), so it counts in "
                         "full at each use; the expression then has more than %u parts"),
                       SW_STR_ARG(s->name), 2 * limits.nodes_max);
        tree->nodes = 0;
    }
    return grow(ck, n, s->tree->nodes, s->tree->n_entries);
}

/* Replaces the name of a named expression (macro or let) with an N_ALIAS node that refers to its
 * checked tree. */
static const struct sw_type *as_alias(struct checker *ck, struct node **slot, struct symbol *s)
{
    struct node *n = *slot;
    struct node *alias = SW_ARENA_NEW(&ck->l->arena, struct node);

    *alias = *n;
    alias->kind = N_ALIAS;
    alias->symbol = s;
    alias->arg = SW_ARENA_NEW(&ck->l->arena, struct node *);
    alias->arg[0] = s->tree->root;
    alias->n_args = 1;
    alias->unit = s->unit;
    alias->is_linear = s->tree->root->is_linear;
    alias->is_optional = n->is_optional;
    *slot = alias;
    /* Fail without a new message if the named expression has an error, which was reported at its
     * definition. */
    ck->failed |= s->is_faulty;
    return sw_check_set(alias, s->is_faulty || !count_use(ck, n, s) ? &sw_error_type : s->type);
}

static const struct sw_type *as_symbol(struct checker *ck, struct node **slot, struct symbol *s)
{
    struct node *n = *slot;

    s->is_used = true;
    n->symbol = s;
    n->unit = s->unit;
    switch (s->kind) {
    case SYM_VAR:
        n->kind = N_IDENT;
        n->bind = BIND_VAR;
        break;
    case SYM_STREAM:
        n->kind = N_IDENT;
        n->bind = BIND_STREAM;
        if (sw_event_scope(ck) != NULL)
            sw_check_error(ck, n, _("conditions on events cannot look at other events"));
        break;
    case SYM_MACRO: return as_alias(ck, slot, s);
    case SYM_LIST:
        if (!grow(ck, n, 0, s->n_entries))
            return sw_check_set(n, &sw_error_type);
        *slot = sw_rules_list(ck, n, s, NULL);
        return (*slot)->type;
    }
    n->name = s->name;
    return sw_check_set(n, s->type);
}

/* Looks up a fully qualified name, and records in the node at *slot what it refers to. Returns its
 * type, or NULL if the name is not declared. */
static const struct sw_type *find_exact(struct checker *ck, struct node **slot, struct sw_str name)
{
    struct symbol *s = sw_session_find(ck->l, name);
    enum sw_kind kind;

    if (s != NULL)
        return as_symbol(ck, slot, s);
    if (sw_str_is(name, "today") && ck->is_rules) {
        (*slot)->bind = BIND_TODAY;
        (*slot)->is_linear = true;
        if (sw_event_scope(ck) != NULL)
            sw_check_error(ck, *slot,
                           _("conditions on events cannot look at today; "
                             "use within(…), older_than(…) or between(…)"));
        return sw_check_set(*slot, sw_type_simple(SW_KDATE));
    }
    if (!ck->is_rules && sw_type_denoted(name, &kind))
        return as_type(ck, *slot, kind);
    return NULL;
}

/* Looks up a dotted name in the expression's namespace (CEL's "container") and then in the
 * enclosing ones: for "a.b" in namespace "x.y" it tries x.y.a.b, x.a.b and a.b. Returns the name's
 * type, or NULL if none is declared. */
static const struct sw_type *find_declared(struct checker *ck, struct node **slot)
{
    struct sw_str in = ck->container;
    struct sw_buf name = {0};
    const struct sw_type *t = NULL;
    bool is_root = first_name(*slot)->is_root;

    for (;;) {
        sw_buf_clear(&name);
        if (in.n > 0 && !is_root)
            sw_buf_printf(&name, "%.*s.", SW_STR_ARG(in));
        if (!sw_qualified_name(ck, *slot, &name))
            break;
        t = find_exact(ck, slot, sw_buf_view(&name));
        if (t != NULL || in.n == 0 || is_root)
            break;
        while (in.n > 0 && in.p[in.n - 1] != '.')
            in.n--;
        in.n -= in.n > 0;
    }
    sw_buf_free(&name);
    return t;
}

static const struct sw_type *missing(struct checker *ck, struct node *n)
{
    if (ck->is_unchecked) {
        n->bind = BIND_MISSING;
        return sw_check_set(n, &sw_dyn);
    }
    if (ck->is_rules)
        sw_unknown_name(ck, n, n->name);
    else
        sw_check_error(ck, n, _("undeclared reference to '%.*s' (in container '%.*s')"),
                       SW_STR_ARG(n->name), SW_STR_ARG(ck->container));
    return sw_check_set(n, &sw_error_type);
}

const struct sw_type *sw_check_ident(struct checker *ck, struct node **slot)
{
    const struct sw_type *t = find_local(ck, *slot);

    if (t != NULL) {
        refuse_double_meaning(ck, *slot);
        return sw_check_set(*slot, t);
    }
    t = find_declared(ck, slot);
    return t != NULL ? t : missing(ck, *slot);
}

/* ---- selection ---------------------------------------------------------------------------- */

/* Returns true if the first component of a dotted name is a loop variable, an event variable or an
 * event field. */
static bool starts_local(struct checker *ck, const struct node *n)
{
    struct node copy = *first_name(n);

    return copy.kind == N_IDENT && find_local(ck, &copy) != NULL;
}

static const struct sw_type *record_field(struct checker *ck, struct node *n,
                                          const struct sw_type *record)
{
    const struct scope *outer = loop_around_events(ck);
    int32_t index = sw_type_field(record, n->name);

    if (index < 0) {
        sw_unknown_field(ck, n, record, n->name);
        return &sw_error_type;
    }
    if (outer != NULL && n->arg[0]->bind == BIND_LOOP && n->arg[0]->local == outer->local &&
        (record->fields[index].optional || record->n > FIELDS_BOUND_MAX)) {
        sw_check_error(ck, n, _("a condition on events can name a member only by its person"));
        return &sw_error_type;
    }
    n->index = (uint32_t)index;
    if (n->arg[0]->bind == BIND_EVENT && n->kind == N_SELECT) {
        /* Rewrite a field access on the variable that stands for the event being tested, such as
         * e.kind, as the bare field name `kind`, which means the same. */
        n->kind = N_IDENT;
        n->bind = BIND_FIELD;
    }
    return record->fields[index].type;
}

/* Returns the type of the field n->name of n->arg[0]. */
static const struct sw_type *field_type(struct checker *ck, struct node *n)
{
    const struct sw_type *t = sw_check_type(ck, n->arg[0]);
    struct sw_buf word = {0};

    switch ((int)t->form) {
    case TYPE_MAP: return t->param[1];
    case TYPE_RECORD: return record_field(ck, n, t);
    case TYPE_VAR:
    case TYPE_DYN: sw_unify(&ck->u, t, &sw_dyn); return &sw_dyn;
    case TYPE_ERROR: return ck->is_rules ? &sw_error_type : &sw_dyn;
    default: break;
    }
    if (t->form == TYPE_STREAM) {
        sw_check_error(ck, n,
                       _("these are many events; write sum(%.*s), max(%.*s) or exists(%.*s > …)"),
                       SW_STR_ARG(n->name), SW_STR_ARG(n->name), SW_STR_ARG(n->name));
        return &sw_error_type;
    }
    if (ck->is_rules) {
        sw_check_error(ck, n, _("%.*s has no fields"),
                       SW_STR_ARG(sw_rules_type_name(ck, n->arg[0])));
        return &sw_error_type;
    }
    if (!ck->is_unchecked) {
        sw_type_put(t, &word);
        sw_check_error(ck, n, _("type '%s' does not support field selection"), word.p);
        sw_buf_free(&word);
    }
    return &sw_dyn;
}

/* Returns the type of a.b. If a is an optional, the result is an optional too. */
static const struct sw_type *selected(struct checker *ck, struct node *n)
{
    const struct sw_type *t = sw_check_type(ck, n->arg[0]);
    const struct sw_type *held = t->form == TYPE_OPTIONAL ? t->param[0] : t;
    const struct sw_type *field;

    if (t->form != TYPE_OPTIONAL)
        return field_type(ck, n);
    held = sw_unify_apply(&ck->u, held, false);
    field = held->form == TYPE_MAP ? held->param[1] : &sw_dyn;
    return sw_type_make(&ck->l->arena, TYPE_OPTIONAL, field, NULL);
}

/* In rule mode (CEL as extended for rule files), reports one error and returns true if no prefix of
 * a dotted name is declared. */
static bool is_unknown_chain(struct checker *ck, const struct node *n)
{
    struct sw_buf name = {0};
    bool unknown = ck->is_rules && sw_qualified_name(ck, n, &name);

    for (size_t i = 0; unknown && i <= name.n; i++) {
        if ((i == name.n || name.p[i] == '.') &&
            sw_session_find(ck->l, sw_str_sub(sw_buf_view(&name), 0, i)) != NULL)
            unknown = false;
    }
    if (unknown && sw_str_is(first_name(n)->name, "today"))
        unknown = false;
    if (unknown)
        sw_unknown_name(ck, n, sw_buf_view(&name));
    sw_buf_free(&name);
    return unknown;
}

const struct sw_type *sw_check_select(struct checker *ck, struct node **slot)
{
    struct node *n = *slot;

    if (!starts_local(ck, n)) {
        const struct sw_type *t = find_declared(ck, slot);

        if (t != NULL)
            return t;
        if (is_unknown_chain(ck, n))
            return sw_check_set(n, &sw_error_type);
    }
    sw_check_node(ck, &n->arg[0]);
    return sw_check_set(n, selected(ck, n));
}

const struct sw_type *sw_check_has(struct checker *ck, struct node **slot)
{
    struct node *n = *slot;

    if (ck->is_rules) {
        /* In rule mode (CEL as extended for rule files) has(hh.income) means known(hh.income), so
         * rewrite it to that call. */
        n->kind = N_SELECT;
        n->at = n->mark;
        sw_check_select(ck, slot);
        n = SW_ARENA_NEW(&ck->l->arena, struct node);
        *n = **slot;
        n->kind = N_CALL;
        n->op = OP_NONE;
        n->bind = BIND_NONE;
        n->name = SW_STR("known");
        n->arg = SW_ARENA_NEW(&ck->l->arena, struct node *);
        n->arg[0] = *slot;
        n->n_args = 1;
        n->is_member = false;
        n->is_linear = false;
        n->unit = (struct sw_str){NULL, 0};
        *slot = n;
        return sw_check_set(n, sw_type_simple(SW_KBOOL));
    }
    sw_check_node(ck, &n->arg[0]);
    selected(ck, n);
    return sw_check_set(n, sw_type_simple(SW_KBOOL));
}
