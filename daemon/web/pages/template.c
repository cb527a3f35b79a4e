/* template.c - fills the {{…}} tags of a web page's template with JSON values, in one pass. A
 * section ({{#name}}…{{/name}}) that is not shown is still parsed, but writes nothing. */
#include "template.h"

enum { DEPTH_MAX = 12 };

struct filling {
    struct sw_str (*file)(struct sw_str name);
    struct sw_buf *out;
    int depth;
};

static const struct sw_json *look_up(const struct sw_section *s, struct sw_str name)
{
    for (; s != NULL; s = s->outer) {
        if (sw_str_is(name, "."))
            return s->value;
        for (const struct sw_json *m = s->value->first; m != NULL; m = m->next) {
            if (sw_str_eq(m->key, name))
                return m;
        }
    }
    return NULL;
}

static bool is_truthy(const struct sw_json *v)
{
    return v != NULL &&
           (v->kind == SW_JTRUE || v->first != NULL || (v->kind == SW_JSTRING && v->text.n > 0) ||
            (v->kind == SW_JNUMBER && !sw_str_is(v->text, "0")));
}

static void put_escaped(const struct sw_json *v, struct sw_buf *out)
{
    for (size_t i = 0; v != NULL && i < v->text.n; i++) {
        if (strchr("<>&\"'", v->text.p[i]) != NULL)
            sw_buf_printf(out, "&#%d;", v->text.p[i]);
        else
            sw_buf_char(out, v->text.p[i]);
    }
}

/* Moves the text before the two-character `mark` from *rest to *before, and skips the mark. Returns
 * false if there is no mark, and *before is then all of the text. */
static bool cut_at(struct sw_str *rest, const char *mark, struct sw_str *before)
{
    const char *at = rest->n == 0 ? NULL : memmem(rest->p, rest->n, mark, 2);

    *before = sw_str_sub(*rest, 0, at == NULL ? rest->n : (size_t)(at - rest->p));
    *rest = sw_str_sub(*rest, before->n + 2, rest->n);
    return at != NULL;
}

static bool fill(struct filling f, struct sw_str *rest, const struct sw_section *s,
                 struct sw_str until);

static bool fill_section(struct filling f, struct sw_str *rest, const struct sw_section *s,
                         struct sw_str name)
{
    const struct sw_json *v = look_up(s, name);
    const struct sw_str begin = *rest;
    bool good = true;

    if (!is_truthy(v))
        return fill(f, rest, NULL, name);
    if (v->kind != SW_JARRAY)
        return fill(f, rest, &(struct sw_section){v, s}, name);
    for (v = v->first; v != NULL && good; v = v->next) {
        *rest = begin;
        good = fill(f, rest, &(struct sw_section){v, s}, name);
    }
    return good;
}

/* Writes the page template in *rest with its tags filled from the values in `s`. Stops at the
 * closing tag {{/NAME}} whose name is `until`, or at the end of the text if `until` is empty. If
 * `s` is NULL, the text is parsed but not written. Returns false if the template is malformed. */
static bool fill(struct filling f, struct sw_str *rest, const struct sw_section *s,
                 struct sw_str until)
{
    bool good = ++f.depth <= DEPTH_MAX;

    while (good) {
        struct sw_str text;
        struct sw_str name;
        bool has_tag = cut_at(rest, "{{", &text);

        if (s != NULL)
            sw_buf_str(f.out, text);
        if (!has_tag)
            return until.n == 0;
        if (!cut_at(rest, "}}", &text) || text.n == 0)
            return false;
        name = sw_str_sub(text, 1, text.n);
        switch (text.p[0]) {
        case '/': return until.n > 0 && sw_str_eq(name, until);
        case '#': good = fill_section(f, rest, s, name); break;
        case '^': good = fill(f, rest, is_truthy(look_up(s, name)) ? NULL : s, name); break;
        case '>':
            text = f.file(name);
            good = text.p != NULL && fill(f, &text, s, SW_STR(""));
            break;
        default: put_escaped(look_up(s, text), f.out);
        }
    }
    return false;
}

bool sw_template_put(struct sw_str text, const struct sw_section *scope,
                     struct sw_str (*file)(struct sw_str name), struct sw_buf *out)
{
    return fill((struct filling){file, out, 0}, &text, scope, SW_STR(""));
}
