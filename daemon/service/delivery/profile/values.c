/* values.c - helpers for responses and callbacks: JSON paths, conditions, phone numbers, and
 * masking of text that is shown or logged. */
#include "base/text/i18n.h"
#include "base/text/number.h"
#include "base/text/scan.h"
#include "base/text/url.h"
#include "base/text/utf8.h"
#include "service/delivery/eval_internal.h"
#include "service/delivery/load_internal.h"
#include <shouwang/base/mem.h>
#include <stdlib.h>

/* ---- paths -------------------------------------------------------------------------------- */

static bool is_name_end(char c)
{
    return c == '.' || c == '[' || c == ']';
}

/* Parses one path segment, ".name" or "[3]", from the front of *rest. Returns false if it is
 * malformed. */
static bool take_part(struct profile_loader *l, struct sw_str *rest, struct path *out)
{
    struct sw_str name;
    size_t n = 1;
    int64_t index;

    while (n < rest->n && !is_name_end(rest->p[n]))
        n++;
    name = sw_str_sub(*rest, 1, n - 1);
    if (name.n == 0)
        return false;
    if (rest->p[0] == '.') {
        out->at[out->n++].name = sw_arena_str(l->keep, name);
    } else {
        if (rest->p[0] != '[' || n == rest->n || rest->p[n] != ']' || !sw_str_int(name, &index) ||
            index < 0 || index > 9999)
            return false;
        out->at[out->n++].index = (uint32_t)index;
        n++;
    }
    *rest = sw_str_sub(*rest, n, rest->n);
    return true;
}

void sw_load_path(struct profile_loader *l, const struct sw_yaml *y, struct path *out)
{
    struct sw_str rest;

    *out = (struct path){.is_given = y != NULL};
    if (y == NULL)
        return;
    rest = sw_str_sub(y->text, 1, y->text.n);
    while (rest.n > 0 && out->n < PATH_MAX_PARTS && take_part(l, &rest, out)) {}
    if (rest.n > 0 || !sw_str_starts(y->text, SW_STR("$")))
        LOAD_ERROR(l, y->at,
                   _("expected a path such as $.result.code or $.items[0], at most %d parts"),
                   PATH_MAX_PARTS);
}

static const struct sw_yaml *entries_of(struct profile_loader *l, const struct sw_yaml *y,
                                        size_t *n)
{
    if (y != NULL && y->kind == SW_YLIST && y->count == 0)
        LOAD_ERROR(l, y->at, _("%.*s: an empty list"), SW_STR_ARG(y->key));
    return sw_tree_entries(y, n);
}

void sw_load_paths(struct profile_loader *l, const struct sw_yaml *y, struct paths *out)
{
    y = entries_of(l, y, &out->n);
    out->at = SW_ARENA_ARRAY(l->keep, struct path, out->n);
    for (size_t i = 0; i < out->n; i++, y = y->next)
        sw_load_path(l, y, &out->at[i]);
}

static const struct sw_json *child_at(const struct sw_json *v, uint32_t index)
{
    if (v->kind != SW_JARRAY)
        return NULL;
    v = v->first;
    while (v != NULL && index-- > 0)
        v = v->next;
    return v;
}

const struct sw_json *sw_path_json(const struct path *path, const struct sw_json *root)
{
    for (size_t i = 0; i < path->n && root != NULL; i++)
        root = path->at[i].name.p == NULL ? child_at(root, path->at[i].index)
                                          : sw_json_get(root, path->at[i].name.p);
    return path->is_given ? root : NULL;
}

struct sw_str sw_scalar_text(const struct sw_json *v)
{
    if (v == NULL)
        return ABSENT;
    switch (v->kind) {
    case SW_JSTRING:
    case SW_JNUMBER: return v->text;
    case SW_JTRUE: return SW_STR("true");
    case SW_JFALSE: return SW_STR("false");
    case SW_JNULL:
    case SW_JARRAY:
    case SW_JOBJECT: break;
    }
    return ABSENT;
}

struct sw_str sw_query_text(struct sw_str query, const char *name, struct sw_arena *arena)
{
    struct sw_buf out = {0};
    bool is_there = sw_query_get(query, name, &out);
    struct sw_str value = sw_buf_move(&out, arena);

    return is_there ? value : ABSENT;
}

/* ---- scalars in a profile ----------------------------------------------------------------- */

static enum sw_json_kind kind_of(const struct sw_yaml *y)
{
    double d;

    if (!y->plain)
        return SW_JSTRING;
    if (sw_str_is(y->text, "true"))
        return SW_JTRUE;
    if (sw_str_is(y->text, "false"))
        return SW_JFALSE;
    if (sw_str_is(y->text, "null"))
        return SW_JNULL;
    return sw_double_parse(y->text, &d) ? SW_JNUMBER : SW_JSTRING;
}

void sw_load_scalars(struct profile_loader *l, const struct sw_yaml *y, struct scalars *out)
{
    y = entries_of(l, y, &out->n);
    out->at = SW_ARENA_ARRAY(l->keep, struct scalar, out->n);
    for (size_t i = 0; i < out->n; i++, y = y->next)
        out->at[i] = (struct scalar){kind_of(y), y->text};
}

static bool is_scalar(const struct scalar *s, const struct sw_json *v)
{
    if (v == NULL || v->kind != s->kind)
        return false;
    return (v->kind != SW_JNUMBER && v->kind != SW_JSTRING) || sw_str_eq(v->text, s->text);
}

bool sw_scalars_have_text(const struct scalars *list, struct sw_str text)
{
    for (size_t i = 0; i < list->n; i++) {
        if (sw_str_eq(list->at[i].text, text))
            return true;
    }
    return false;
}

/* ---- conditions --------------------------------------------------------------------------- */

/* Compiles the regular expression in `y`. Returns NULL if `y` is NULL or after reporting an error.
 * Counted repetition is rejected, because "(a{1,999}){1,999}" compiles to more memory than a
 * machine has. */
regex_t *sw_load_pattern(struct profile_loader *l, const struct sw_yaml *y, int flags)
{
    struct pattern *p;
    struct sw_str text;

    if (y == NULL || !sw_yaml_text(y, &text, l->diag))
        return NULL;
    if (text.n == 0 || text.n > 200 || memchr(text.p, '{', text.n) != NULL) {
        LOAD_ERROR(l, y->at, _("a pattern has 1 to 200 characters and no { } repetition"));
        return NULL;
    }
    p = sw_calloc(1, sizeof(*p));
    if (regcomp(&p->compiled, text.p, REG_EXTENDED | flags) != 0) {
        LOAD_ERROR(l, y->at, _("not a regular expression"));
        free(p);
        return NULL;
    }
    p->next = *l->patterns;
    *l->patterns = p;
    return &p->compiled;
}

void sw_load_condition(struct profile_loader *l, const struct sw_yaml *map, struct condition *c)
{
    const struct sw_yaml *eq = sw_yaml_get(map, "eq");
    const struct sw_yaml *in = sw_yaml_get(map, "in");
    const struct sw_yaml *exists = sw_yaml_get(map, "exists");

    sw_load_path(l, sw_yaml_get(map, "path"), &c->path);
    sw_load_scalars(l, eq != NULL ? eq : in, &c->values);
    c->match = sw_load_pattern(l, sw_yaml_get(map, "match"), REG_NOSUB);
    if (exists != NULL)
        c->test = sw_str_is(exists->text, "true") ? TEST_EXISTS : TEST_MISSING;
    if ((eq != NULL) + (in != NULL) + (exists != NULL) != c->path.is_given)
        LOAD_ERROR(l, map->at, _("path needs one of eq, in, exists"));
    if (map->count == (sw_yaml_get(map, "wait_s") != NULL))
        LOAD_ERROR(l, map->at, _("an empty condition holds always"));
}

void sw_load_conditions(struct profile_loader *l, const struct sw_yaml *list,
                        struct conditions *out)
{
    const struct sw_yaml *y = sw_tree_entries(list, &out->n);

    out->at = SW_ARENA_ARRAY(l->keep, struct condition, out->n);
    for (size_t i = 0; i < out->n; i++, y = y->next)
        sw_load_condition(l, y, &out->at[i]);
}

static bool has_value(const struct condition *c, const struct sw_json *v)
{
    switch (c->test) {
    case TEST_EXISTS: return v != NULL;
    case TEST_MISSING: return v == NULL;
    case TEST_IN: break;
    }
    for (size_t i = 0; i < c->values.n; i++) {
        if (is_scalar(&c->values.at[i], v))
            return true;
    }
    return false;
}

bool sw_condition_holds(const struct condition *c, const struct sw_json *v, const char *body)
{
    return (!c->path.is_given || has_value(c, v)) &&
           (c->match == NULL || regexec(c->match, body, 0, NULL, 0) == 0);
}

/* ---- phone numbers and masking ------------------------------------------------------------ */

bool sw_has_control(struct sw_str s)
{
    for (size_t i = 0; i < s.n; i++) {
        if ((unsigned char)s.p[i] < 0x20 || s.p[i] == 0x7f)
            return true;
    }
    return false;
}

bool sw_is_made_of(struct sw_str s, const char *others)
{
    for (size_t i = 0; i < s.n; i++) {
        char c = s.p[i];

        if (!((c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') ||
              (c != '\0' && strchr(others, c) != NULL)))
            return false;
    }
    return s.n > 0;
}

bool sw_is_mobile(struct sw_str s)
{
    return s.n == 11 && s.p[0] == '1' && sw_digits_at(s, 0) == 11;
}

struct sw_str sw_phone_plain(struct sw_str number)
{
    struct sw_str s = sw_str_trim(number);

    if (!sw_str_drop_front(&s, "+"))
        sw_str_drop_front(&s, "00");
    sw_str_drop_front(&s, "86");
    return sw_is_mobile(s) ? s : sw_str_trim(number);
}

/* Returns the length of the secret that `s` starts with, or 0. Secrets shorter than three bytes are
 * ignored, because they would mask much of any text. */
static size_t secret_at(const struct sw_gateway *gw, struct sw_str s)
{
    for (uint32_t i = 0; i < gw->profile->count[FROM_SECRET]; i++) {
        if (gw->secrets[i].n >= 3 && sw_str_starts(s, gw->secrets[i]))
            return gw->secrets[i].n;
    }
    return 0;
}

/* Appends the next character of `rest`, or a placeholder for a secret or a long number. Returns the
 * number of bytes consumed. */
static size_t put_safe(const struct sw_gateway *gw, struct sw_str rest, struct sw_buf *out)
{
    size_t secret = secret_at(gw, rest);
    size_t digits = sw_digits_at(rest, 0);
    size_t at = 0;
    int32_t cp;

    if (secret > 0) {
        sw_buf_cstr(out, "<secret>");
        return secret;
    }
    if (digits >= 11) {
        sw_buf_cstr(out, "<number>");
        return digits;
    }
    cp = sw_utf8_next(rest, &at);
    if (cp < 0)
        sw_buf_char(out, '?');
    else if (cp < 0x20 || cp == 0x7f)
        sw_buf_char(out, ' ');
    else
        sw_buf_put(out, rest.p, at);
    return at;
}

struct sw_str sw_safe_text(const struct sw_gateway *gw, struct sw_arena *arena, struct sw_str text,
                           size_t max)
{
    struct sw_buf out = {0};
    struct sw_str result;

    for (size_t at = 0; at < text.n && out.n < 4 * max;)
        at += put_safe(gw, sw_str_sub(text, at, text.n), &out);
    result = sw_arena_str(arena, sw_utf8_prefix(sw_buf_view(&out), max));
    sw_buf_free(&out);
    return result;
}
