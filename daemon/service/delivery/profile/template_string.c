/* template_string.c - parses, checks and substitutes strings that contain ${names}.
 *
 * A string is split into pieces when the profile is loaded. Substituted values are never scanned
 * again, so a message that contains "${secret}" cannot reveal a secret. */
#include "base/text/i18n.h"
#include "service/delivery/eval_internal.h"
#include "service/delivery/load_internal.h"

/* ---- loading ------------------------------------------------------------------------------ */

static void report_unknown(struct profile_loader *l, struct sw_place at, struct sw_str name)
{
    struct sw_str names[SYMBOLS_MAX];
    struct sw_str near;

    for (size_t i = 0; i < l->p->n_symbols; i++)
        names[i] = l->p->symbols[i].name;
    near = sw_str_nearest(name, names, l->p->n_symbols);
    if (near.n > 0)
        LOAD_ERROR(l, at, _("nothing is called %.*s; did you mean %.*s?"), SW_STR_ARG(name),
                   SW_STR_ARG(near));
    else
        LOAD_ERROR(l, at,
                   _("nothing is called %.*s; declare it under secrets, params, input or sign"),
                   SW_STR_ARG(name));
}

const struct symbol *sw_load_symbol(struct profile_loader *l, const struct sw_yaml *y,
                                    struct sw_str name, size_t offset)
{
    const struct symbol *s = sw_profile_symbol(l->p, name);

    if (s == NULL)
        report_unknown(l, sw_yaml_place(y, offset), name);
    return s;
}

/* Checks that the variable `s`, which a gateway profile uses as ${name} inside a string, holds
 * text. If it holds bytes, a list or JSON, reports an error that says how to use it instead, and
 * returns false. */
static bool is_text(struct profile_loader *l, const struct symbol *s, struct sw_place at)
{
    struct sw_str name = s->name;

    switch (s->shape) {
    case SHAPE_TEXT: return true;
    case SHAPE_RAW:
        LOAD_ERROR(l, at, _("%.*s is bytes, not text; use {ref: %.*s}, or out: hex_lower"),
                   SW_STR_ARG(name), SW_STR_ARG(name));
        break;
    case SHAPE_LIST:
        LOAD_ERROR(l, at, _("%.*s is a list; use {list: %.*s} in a JSON body, or a join step"),
                   SW_STR_ARG(name), SW_STR_ARG(name));
        break;
    case SHAPE_JSON:
        LOAD_ERROR(l, at, _("%.*s is JSON; use a step {json: %.*s}, or body: {json_value: %.*s}"),
                   SW_STR_ARG(name), SW_STR_ARG(name), SW_STR_ARG(name));
        break;
    }
    return false;
}

static void add_piece(struct template_string *t, struct sw_str literal, const struct symbol *symbol)
{
    if (symbol == NULL && literal.n == 0)
        return;
    t->at[t->n++] = (struct piece){literal, symbol};
}

/* Returns the name of the "${name}" that starts at byte `at`. Reports an error and returns ABSENT
 * if the closing brace is missing. */
static struct sw_str name_at(struct profile_loader *l, const struct sw_yaml *y, size_t at)
{
    const char *end = memchr(y->text.p + at, '}', y->text.n - at);

    if (end != NULL)
        return (struct sw_str){y->text.p + at + 2, (size_t)(end - y->text.p) - at - 2};
    LOAD_ERROR(l, sw_yaml_place(y, at), _("${ without }; for a dollar sign write $$"));
    return ABSENT;
}

static void add_name(struct profile_loader *l, const struct sw_yaml *y, size_t at,
                     struct sw_str name, struct template_string *out)
{
    const struct symbol *s = sw_load_symbol(l, y, name, at);

    if (s != NULL && is_text(l, s, sw_yaml_place(y, at)))
        add_piece(out, ABSENT, s);
}

static size_t count_dollars(struct sw_str s)
{
    size_t n = 0;

    for (size_t i = 0; i < s.n; i++)
        n += s.p[i] == '$';
    return n;
}

void sw_load_string(struct profile_loader *l, const struct sw_yaml *y, struct template_string *out)
{
    struct sw_str text;
    size_t from = 0;

    *out = (struct template_string){NULL, 0};
    if (y == NULL)
        return;
    text = y->text;
    out->at = SW_ARENA_ARRAY(l->keep, struct piece, 2 * count_dollars(text) + 1);
    for (size_t i = 0; i + 1 < text.n; i++) {
        struct sw_str name;

        if (text.p[i] != '$' || (text.p[i + 1] != '{' && text.p[i + 1] != '$'))
            continue;
        if (text.p[i + 1] == '$') {
            add_piece(out, sw_str_sub(text, from, i + 1 - from), NULL);
            from = ++i + 1;
            continue;
        }
        add_piece(out, sw_str_sub(text, from, i - from), NULL);
        name = name_at(l, y, i);
        if (name.p == NULL)
            return;
        add_name(l, y, i, name, out);
        i += name.n + 2;
        from = i + 1;
    }
    add_piece(out, sw_str_sub(text, from, text.n - from), NULL);
}

void sw_load_constant(struct profile_loader *l, const struct sw_yaml *y,
                      struct template_string *out)
{
    sw_load_string(l, y, out);
    for (size_t i = 0; i < out->n; i++) {
        if (out->at[i].symbol != NULL && out->at[i].symbol->from >= FROM_INPUT)
            LOAD_ERROR(l, y->at, _("%s: only ${gateway}, parameters and secrets"), y->key.p);
    }
}

void sw_load_pairs(struct profile_loader *l, const struct sw_yaml *map, struct pairs *out)
{
    if (map == NULL)
        return;
    *out = (struct pairs){SW_ARENA_ARRAY(l->keep, struct pair, map->count), 0};
    for (const struct sw_yaml *y = map->first; y != NULL; y = y->next) {
        out->at[out->n].name = y->key;
        sw_load_string(l, y, &out->at[out->n++].value);
    }
}

void sw_load_operand(struct profile_loader *l, const struct sw_yaml *y, struct operand *out)
{
    *out = (struct operand){.kind = OPERAND_TEXT};
    if (y == NULL || y->kind == SW_YSCALAR) {
        sw_load_string(l, y, &out->text);
    } else if (y->kind == SW_YLIST) {
        out->kind = OPERAND_CONCAT;
        out->parts = SW_ARENA_ARRAY(l->keep, struct operand, y->count);
        for (const struct sw_yaml *part = y->first; part != NULL; part = part->next)
            sw_load_operand(l, part, &out->parts[out->n++]);
    } else if (sw_yaml_get(y, "concat") != NULL) {
        sw_load_operand(l, y->first, out);
    } else if (sw_yaml_get(y, "body") != NULL) {
        out->kind = OPERAND_BODY;
    } else {
        out->kind = OPERAND_STEP;
        out->step = sw_load_symbol(l, y->first, y->first->text, 0);
        if (out->step != NULL && out->step->from != FROM_STEP)
            LOAD_ERROR(l, y->first->at, _("ref names a step of sign; write \"${%.*s}\""),
                       SW_STR_ARG(y->first->text));
    }
}

/* ---- evaluation --------------------------------------------------------------------------- */

struct sw_str sw_eval_fail(struct eval *e, const char *fmt, ...)
{
    va_list ap;

    va_start(ap, fmt);
    if (e->err.code == SW_OK)
        sw_vfail(&e->err, SW_EINVALID, fmt, ap);
    va_end(ap);
    return ABSENT;
}

void sw_list_add(struct sw_buf *list, struct sw_str item)
{
    sw_buf_str(list, item);
    sw_buf_char(list, '\0');
}

bool sw_list_next(struct sw_str *rest, struct sw_str *item)
{
    return rest->n > 0 && sw_str_split(rest, '\0', item);
}

struct sw_str sw_eval_symbol(struct eval *e, const struct symbol *s)
{
    switch (s->from) {
    case FROM_GATEWAY: return e->gw->name;
    case FROM_SECRET: return e->gw->secrets[s->index];
    case FROM_PARAM: return e->gw->params[s->index];
    case FROM_INPUT: return e->input[s->index];
    case FROM_STEP: return sw_eval_step(e, s->index);
    }
    return ABSENT;
}

/* Concatenates `n` strings in e->arena. Returns ABSENT, a string with a NULL pointer, if any of
 * them is ABSENT. */
static struct sw_str put_together(struct eval *e, const struct sw_str *parts, size_t n)
{
    struct sw_str whole = ABSENT;
    char *at;

    for (size_t i = 0; i < n; i++) {
        if (parts[i].p == NULL)
            return ABSENT;
        whole.n += parts[i].n;
    }
    whole.p = at = sw_arena_alloc(e->arena, whole.n + 1);
    for (size_t i = 0; i < n; i++) {
        if (parts[i].n > 0)
            memcpy(at, parts[i].p, parts[i].n);
        at += parts[i].n;
    }
    *at = '\0';
    return whole;
}

struct sw_str sw_eval_string(struct eval *e, const struct template_string *t)
{
    struct sw_str *parts = SW_ARENA_ARRAY(e->arena, struct sw_str, t->n);

    /* The gateway's profile omits this setting, so there is no template to fill in. */
    if (t->at == NULL)
        return ABSENT;
    for (size_t i = 0; i < t->n; i++)
        parts[i] = t->at[i].symbol == NULL ? t->at[i].literal : sw_eval_symbol(e, t->at[i].symbol);
    return t->n == 1 ? parts[0] : put_together(e, parts, t->n);
}

struct sw_str sw_eval_constant(const struct sw_gateway *gw, const struct template_string *t,
                               struct sw_arena *arena)
{
    struct eval e = {.gw = gw, .arena = arena};

    return sw_eval_string(&e, t);
}

static struct sw_str eval_concat(struct eval *e, const struct operand *o)
{
    struct sw_str *parts = SW_ARENA_ARRAY(e->arena, struct sw_str, o->n);

    for (size_t i = 0; i < o->n; i++)
        parts[i] = sw_eval_operand(e, &o->parts[i]);
    return put_together(e, parts, o->n);
}

struct sw_str sw_eval_operand(struct eval *e, const struct operand *o)
{
    switch (o->kind) {
    case OPERAND_TEXT: return sw_eval_string(e, &o->text);
    case OPERAND_BODY: return sw_eval_body(e);
    case OPERAND_STEP: return sw_eval_step(e, o->step->index);
    case OPERAND_CONCAT: return eval_concat(e, o);
    }
    return ABSENT;
}
