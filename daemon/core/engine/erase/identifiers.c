/* identifiers.c - finds and removes what identifies an erased family in free text; see
 * identifiers_internal.h. */
#include "base/text/utf8.h"
#include "core/engine/erase/identifiers_internal.h"
#include "core/engine/state/saving/walk.h"
#include "core/engine/state/state.h"
#include <ctype.h>
#include <shouwang/base/directory.h>
#include <stdlib.h>

/* "So-and-so". It is no longer than a Chinese name, so a text still fits where it did. */
#define NO_NAME "某某"

enum trace_type { TRACE_NAME, TRACE_ID, TRACE_PHONE };

struct trace {
    enum trace_type type;
    struct sw_str text;
    struct sw_str pseudonym; /* of a name */
    struct sw_str kind;      /* of an id, such as "household" */
    bool is_shared;          /* somebody or something else has the same name or id */
};

struct sw_identifiers {
    const struct sw_engine *e;
    struct sw_arena arena;
    struct sw_str mark;
    SW_ROWS(struct trace) all;
    /* The longer names of people, places and rules that contain an erased name, such as 张三丰
     * (Zhang Sanfeng) for 张三 (Zhang San). */
    SW_ROWS(struct sw_str) longer;
};

struct sw_identifiers *sw_identifiers_new(const struct sw_engine *e, struct sw_str mark)
{
    struct sw_identifiers *t = sw_calloc(1, sizeof(*t));

    t->e = e;
    t->mark = mark;
    return t;
}

void sw_identifiers_free(struct sw_identifiers *t)
{
    sw_arena_free(&t->arena);
    free(t->all.at);
    free(t->longer.at);
    free(t);
}

/* ---- collecting --------------------------------------------------------------------------- */

/* Checks whether a name can be searched for. One character, or one word of ASCII, could be any word
 * or code. */
static bool is_distinct(struct sw_str name)
{
    const size_t length = sw_utf8_length(name);

    return length > 1 && (length < name.n || sw_str_has(name, " "));
}

/* Compares an erased name with the name of something else. */
static void compare(struct sw_identifiers *t, struct trace *name, struct sw_str other)
{
    if (sw_str_eq(other, name->text))
        name->is_shared = true;
    else if (sw_text_has(other, name->text))
        *SW_ADD(t->longer) = other;
}

/* Compares an erased name with all others. The directory is not used as their list, because it also
 * has whatever was typed into a field for a name, such as "Zhang San's mother". */
static void compare_with_others(struct sw_identifiers *t, struct trace *name)
{
    const struct sw_engine *e = t->e;
    const struct sw_registry *r = &e->registry;

    for (uint32_t i = 0; i < r->person_id.count + r->household_id.count; i++) {
        struct sw_str other = i < r->person_id.count
                                  ? sw_revealed(e, sw_registry_text(r, r->person[i].shown))
                                  : sw_head_name(e, i - r->person_id.count);

        if (other.n > name->text.n)
            compare(t, name, other);
    }
    for (uint32_t i = 0; i < r->cadre_id.count; i++)
        compare(t, name, sw_revealed(e, sw_registry_text(r, r->cadre[i].name)));
    for (uint32_t i = 0; i < r->area_code.count; i++)
        compare(t, name, sw_area_name(r, i));
    for (uint32_t i = 0; i < e->rules->n_rules; i++)
        compare(t, name, e->rules->rule[i].label);
}

void sw_identifiers_add_name(struct sw_identifiers *t, struct sw_str pseudonym, bool has_namesake)
{
    struct trace name = {TRACE_NAME, sw_revealed(t->e, pseudonym), pseudonym,
                         .is_shared = has_namesake};

    for (uint32_t i = 0; i < t->all.n; i++) {
        if (sw_str_eq(t->all.at[i].pseudonym, pseudonym))
            return;
    }
    if (!is_distinct(name.text) || sw_str_ends(name.text, SW_STR("*")))
        return;
    compare_with_others(t, &name);
    *SW_ADD(t->all) = name;
}

void sw_identifiers_add_id(struct sw_identifiers *t, struct sw_str kind, struct sw_str id)
{
    const struct sw_registry *r = &t->e->registry;
    const struct sw_intern *const tables[] = {&r->household_id, &r->person_id, &r->cadre_id,
                                              &r->area_code};
    int uses = 0;

    for (size_t i = 0; i < SW_COUNTOF(tables); i++)
        uses += sw_intern_find(tables[i], id) != SW_NONE;
    *SW_ADD(t->all) =
        (struct trace){TRACE_ID, sw_arena_str(&t->arena, id), .kind = kind, .is_shared = uses > 1};
}

void sw_identifiers_add_phone(struct sw_identifiers *t, struct sw_str pseudonym)
{
    *SW_ADD(t->all) = (struct trace){TRACE_PHONE, .text = sw_arena_str(&t->arena, pseudonym)};
}

void sw_identifiers_fold(const struct sw_identifiers *t, uint64_t *sum)
{
    for (uint32_t i = 0; i < t->all.n; i++) {
        sw_fold(sum, t->all.at[i].text.p, t->all.at[i].text.n);
        sw_fold(sum, &t->all.at[i].is_shared, sizeof(bool));
    }
    for (uint32_t i = 0; i < t->longer.n; i++)
        sw_fold(sum, t->longer.at[i].p, t->longer.at[i].n);
}

/* ---- finding ------------------------------------------------------------------------------ */

bool sw_is_id_at(struct sw_str text, size_t at, size_t n)
{
    unsigned char before = at == 0 ? '/' : (unsigned char)text.p[at - 1];
    unsigned char behind = at + n == text.n ? '"' : (unsigned char)text.p[at + n];

    if (isalnum(before) || isalnum(behind))
        return false;
    return n >= SW_LONG_ID || ((before == '"' || before == '/') && behind == '"');
}

static bool stands_at(struct sw_str text, size_t at, struct sw_str part)
{
    return sw_str_starts(sw_str_sub(text, at, text.n), part);
}

static bool is_in_longer_name(const struct sw_identifiers *t, struct sw_str text, size_t at,
                              size_t n)
{
    for (uint32_t i = 0; i < t->longer.n; i++) {
        const struct sw_str longer = t->longer.at[i];

        for (size_t back = 0; longer.n > n && back <= at && back + n <= longer.n; back++) {
            if (stands_at(text, at - back, longer))
                return true;
        }
    }
    return false;
}

static bool is_trace_at(const struct sw_identifiers *t, const struct trace *c, struct sw_str text,
                        size_t at)
{
    if (!stands_at(text, at, c->text))
        return false;
    if (c->type == TRACE_NAME)
        return !is_in_longer_name(t, text, at, c->text.n);
    if (c->type == TRACE_PHONE)
        return c->text.n < text.n; /* a field for a phone may be that of a relative who shares it */
    if (at == c->kind.n + 1 && sw_str_starts(text, c->kind) && at + c->text.n == text.n)
        return true;
    return !c->is_shared && c->text.n >= SW_LONG_ID && sw_is_id_at(text, at, c->text.n);
}

bool sw_identifiers_may_be_in(const struct sw_identifiers *t, struct sw_str text)
{
    for (uint32_t i = 0; i < t->all.n; i++) {
        if (sw_text_has(text, t->all.at[i].text) || sw_text_has(text, t->all.at[i].pseudonym))
            return true;
    }
    return sw_str_has(text, "\\"); /* an identifier may be escaped */
}

bool sw_identifiers_name_is_in(const struct sw_identifiers *t, struct sw_str text)
{
    for (uint32_t i = 0; i < t->all.n; i++) {
        const struct trace *c = &t->all.at[i];

        if (c->type != TRACE_NAME || c->is_shared || !sw_text_has(text, c->text))
            continue;
        for (size_t at = 0; at < text.n; at++) {
            if (is_trace_at(t, c, text, at))
                return true;
        }
    }
    return false;
}

bool sw_identifiers_is_unique_name(const struct sw_identifiers *t, struct sw_str value)
{
    for (uint32_t i = 0; i < t->all.n; i++) {
        const struct trace *c = &t->all.at[i];

        if (c->type == TRACE_NAME && (sw_str_eq(value, c->text) || sw_str_eq(value, c->pseudonym)))
            return !c->is_shared;
    }
    return false;
}

bool sw_identifiers_other_name_is_in(const struct sw_identifiers *t, struct sw_str text)
{
    struct sw_arena arena = {0};
    struct sw_identity known;
    bool found = false;

    text = sw_identifiers_remove(t, SW_NONE, text, &arena);
    for (uint32_t next = 0; !found && sw_directory_next(t->e->directory, &next, &known);)
        found = known.key.p[0] == SW_PERSONAL_NAME && sw_text_has(text, known.value) &&
                is_distinct(known.value);
    sw_arena_free(&arena);
    return found;
}

/* ---- removing ----------------------------------------------------------------------------- */

static bool means_namesake(const struct sw_identifiers *t, const struct trace *c,
                           uint32_t household, struct sw_str text)
{
    const struct sw_registry *r = &t->e->registry;

    if (c->type != TRACE_NAME || !c->is_shared)
        return false;
    if (sw_str_ends(text, c->text) &&
        (text.n == c->text.n || text.p[text.n - c->text.n - 1] == '/'))
        return true;
    return household != SW_NONE &&
           (sw_is_headed_by(t->e, household, c->pseudonym) ||
            sw_has_member_called(r, household, sw_name_hash(r, c->pseudonym)));
}

static struct sw_str replacement(const struct sw_identifiers *t, const struct trace *c)
{
    return c->type == TRACE_NAME ? SW_STR(NO_NAME) : c->type == TRACE_ID ? t->mark : SW_STR("-");
}

static struct sw_str remove_one(const struct sw_identifiers *t, const struct trace *c,
                                struct sw_str text, struct sw_arena *arena)
{
    struct sw_buf out = {0};
    size_t copied = 0;

    for (size_t at = 0; at < text.n; at++) {
        if (at < copied || !is_trace_at(t, c, text, at))
            continue;
        sw_buf_put(&out, text.p + copied, at - copied);
        sw_buf_str(&out, replacement(t, c));
        copied = at + c->text.n;
    }
    if (copied == 0)
        return text;
    sw_buf_put(&out, text.p + copied, text.n - copied);
    return sw_buf_move(&out, arena);
}

struct sw_str sw_identifiers_remove(const struct sw_identifiers *t, uint32_t household,
                                    struct sw_str text, struct sw_arena *arena)
{
    for (uint32_t i = 0; i < t->all.n; i++) {
        const struct trace *c = &t->all.at[i];

        if (sw_text_has(text, c->text) && !means_namesake(t, c, household, text))
            text = remove_one(t, c, text, arena);
    }
    return text;
}

/* Checks whether a JSON string is a reference to an erased id or phone. */
static bool refers_to(const struct trace *c, const struct sw_json *v)
{
    int64_t number;

    if (c->type == TRACE_NAME || !sw_str_eq(v->text, c->text))
        return false;
    return c->type == TRACE_PHONE || sw_str_eq(v->key, c->kind) ||
           (!c->is_shared && !sw_str_int(c->text, &number));
}

bool sw_identifiers_remove_json(const struct sw_identifiers *t, uint32_t household,
                                struct sw_json *v, struct sw_arena *arena)
{
    const struct sw_json was = *v;
    bool has_changed = false;

    for (struct sw_json *m = v->first; m != NULL; m = m->next)
        has_changed |= sw_identifiers_remove_json(t, household, m, arena);
    if (v->kind == SW_JSTRING) {
        for (uint32_t i = 0; i < t->all.n; i++) {
            if (refers_to(&t->all.at[i], v))
                v->text = replacement(t, &t->all.at[i]);
        }
        v->text = sw_identifiers_remove(t, household, v->text, arena);
    }
    v->key = sw_identifiers_remove(t, household, v->key, arena);
    return has_changed || v->text.p != was.text.p || v->key.p != was.key.p;
}
