/* template.c - fills the {{…}} tags of a web page's template with JSON values, in one pass. A
 * section ({{#name}}…{{/name}}) that is not shown is still parsed, but writes nothing. */
#include "base/text/number.h"
#include "base/text/scan.h"
#include "template_internal.h"
#include <shouwang/base/date.h>

enum { DEPTH_MAX = 16 };

struct filling {
    struct sw_str (*file)(struct sw_str name);
    struct sw_buf *out;
    struct sw_arena *arena; /* for formatted values */
    int depth;
};

/* ---- values ------------------------------------------------------------------------------- */

/* Finds a dotted name. Only its first word is looked for in the enclosing sections. */
static const struct sw_json *look_up(const struct sw_section *s, struct sw_str path)
{
    const struct sw_json *v = NULL;
    struct sw_str name = path;

    if (s != NULL && sw_str_is(path, "."))
        return s->value;
    sw_str_split(&path, '.', &name);
    for (; s != NULL && v == NULL; s = s->outer)
        v = sw_json_get_str(s->value, name);
    while (sw_str_split(&path, '.', &name))
        v = sw_json_get_str(v, name);
    return v;
}

/* Returns a date or instant in one of the formats for them, or else an empty string. */
static struct sw_str format_time(struct sw_arena *arena, struct sw_str time, struct sw_str format)
{
    struct sw_str date = sw_str_sub(time, 0, strlen("2026-11-21"));
    sw_day day;

    if (!sw_date_parse(date, &day))
        return SW_STR("");
    if (sw_str_is(format, "day"))
        return sw_arena_printf(arena, "%d月%d日", sw_civil_of(day).month, sw_civil_of(day).day);
    if (sw_str_is(format, "weekday"))
        return sw_str_sub(SW_STR("日一二三四五六"), 3 * (size_t)sw_weekday(day), 3);
    if (sw_str_is(format, "minute"))
        return sw_arena_printf(arena, "%.*s %.*s", SW_STR_ARG(date),
                               SW_STR_ARG(sw_str_sub(time, date.n + 1, strlen("10:00"))));
    return sw_str_is(format, "date") ? date : SW_STR("");
}

static struct sw_str format_estimate(struct sw_arena *arena, struct sw_str yuan)
{
    char text[SW_ABOUT_SIZE];
    int64_t fen;

    if (!sw_fen_parse(yuan, &fen))
        return SW_STR("");
    return sw_arena_str(arena, sw_str(sw_fen_about(fen, 0, text)));
}

static struct sw_str formatted(struct filling f, const struct sw_section *s,
                               const struct sw_json *v, struct sw_str format)
{
    const struct sw_json *entry;
    struct sw_str rest = v->text;
    struct sw_str first;

    if (sw_str_is(format, "count"))
        return v->count == 0 ? SW_STR("") : sw_arena_printf(f.arena, "%zu", (size_t)v->count);
    if (sw_str_is(format, "more"))
        return v->next == NULL ? SW_STR("") : format;
    if (sw_str_is(format, "yes"))
        return v->kind == SW_JTRUE ? SW_STR("是") : SW_STR("否");
    if (sw_str_is(format, "yuan"))
        return sw_arena_printf(f.arena, "%.*s元", SW_STR_ARG(v->text));
    if (sw_str_is(format, "sentence"))
        return sw_str_cut(&rest, "。", &first) ? first : v->text;
    if (sw_str_is(format, "about"))
        return format_estimate(f.arena, v->text);
    if (!sw_str_is(format, "tone"))
        return format_time(f.arena, v->text, format);
    entry = sw_json_get_str(look_up(s, SW_STR("tones")), sw_json_text(v, "name"));
    return entry == NULL ? SW_STR("") : entry->text;
}

/* Returns the value of NAME, NAME|FORMAT or NAME=TEXT, or NULL if there is none. */
static const struct sw_json *evaluate(struct filling f, const struct sw_section *s,
                                      struct sw_str tag)
{
    bool compares = sw_str_has(tag, "=");
    struct sw_str name = tag;
    const struct sw_json *v;
    struct sw_json *result;

    sw_str_split(&tag, compares ? '=' : '|', &name);
    v = look_up(s, name);
    if (v == NULL || tag.n == 0)
        return v;
    result = SW_ARENA_NEW(f.arena, struct sw_json);
    if (compares)
        result->kind = sw_str_eq(v->text, tag) ? SW_JTRUE : SW_JFALSE;
    else
        *result = (struct sw_json){.kind = SW_JSTRING, .text = formatted(f, s, v, tag)};
    return result;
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

static void put_attributes(const struct sw_json *object, struct sw_buf *out)
{
    const bool is_object = object != NULL && object->kind == SW_JOBJECT;

    for (const struct sw_json *m = is_object ? object->first : NULL; m != NULL; m = m->next) {
        sw_buf_char(out, ' ');
        put_escaped(&(struct sw_json){.text = m->key}, out);
        sw_buf_cstr(out, "=\"");
        put_escaped(m, out);
        sw_buf_char(out, '"');
    }
}

/* ---- tags --------------------------------------------------------------------------------- */

static bool fill(struct filling f, struct sw_str *rest, const struct sw_section *s,
                 struct sw_str until);

static bool fill_section(struct filling f, struct sw_str *rest, const struct sw_section *s,
                         struct sw_str name)
{
    const struct sw_json *v = evaluate(f, s, name);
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
        bool has_tag = sw_str_cut(rest, "{{", &text);

        if (s != NULL)
            sw_buf_str(f.out, text);
        if (!has_tag)
            return until.n == 0;
        if (!sw_str_cut(rest, "}}", &text) || text.n == 0)
            return false;
        name = sw_str_sub(text, 1, text.n);
        switch (text.p[0]) {
        case '/': return until.n > 0 && sw_str_eq(name, until);
        case '#': good = fill_section(f, rest, s, name); break;
        case '^': good = fill(f, rest, is_truthy(evaluate(f, s, name)) ? NULL : s, name); break;
        case '@': put_attributes(evaluate(f, s, name), f.out); break;
        case '>':
            text = f.file(name);
            good = text.p != NULL && fill(f, &text, s, SW_STR(""));
            break;
        default: put_escaped(evaluate(f, s, text), f.out);
        }
    }
    return false;
}

bool sw_template_put(struct sw_str text, const struct sw_section *scope,
                     struct sw_str (*file)(struct sw_str name), struct sw_buf *out)
{
    struct sw_arena arena = {0};
    bool good = fill((struct filling){file, out, &arena, 0}, &text, scope, SW_STR(""));

    sw_arena_free(&arena);
    return good;
}
