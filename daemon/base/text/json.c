/* json.c - a strict JSON parser that builds a tree, and a JSON writer.
 *
 * yajl checks the grammar and passes numbers on as text. This file adds the checks that yajl lacks:
 * before parsing (UTF-8, unpaired surrogates, U+0000), while building the tree (duplicate keys,
 * depth) and at the end (an unterminated string after the value). */
#include "base/text/number.h"
#include "base/text/utf8.h"
#include <shouwang/base/json.h>
#include <shouwang/base/mem.h>
#include <stdlib.h>
#include <yajl/yajl_parse.h>

enum {
    MEMBERS_MAX = 1024, /* in one object */
    /* Up to this many keys are compared in pairs to find a duplicate. More are sorted. */
    FEW_MEMBERS = 32
};

struct builder {
    struct sw_arena *arena;
    struct sw_str text; /* the whole JSON text that is being parsed */
    struct sw_json *root;
    struct sw_json *open[SW_JSON_DEPTH]; /* stack of the arrays and objects being parsed */
    /* For each array or object that is still being parsed (the stack `open`), the child that was
     * added last. */
    struct sw_json *last[SW_JSON_DEPTH];
    uint32_t depth;
    struct sw_str key;
    const char *fault;
    struct sw_str fault_key;
    bool allows_nul; /* accept U+0000 in strings */
};

/* Compares two keys. Most of equal length differ in their first byte, which saves a call. */
static bool is_same_key(struct sw_str a, struct sw_str b)
{
    return a.n == b.n && (a.n == 0 || (a.p[0] == b.p[0] && memcmp(a.p, b.p, a.n) == 0));
}

/* Returns a version of a string from yajl that outlives the callback. A string without escapes
 * already points into the input; any other is copied into the arena. */
static struct sw_str retain_string(struct builder *b, const unsigned char *p, size_t n)
{
    struct sw_str s = {(const char *)p, n};

    if (s.p >= b->text.p && s.p + n <= b->text.p + b->text.n)
        return s;
    return sw_arena_str(b->arena, s);
}

static struct sw_json *add(struct builder *b, enum sw_json_kind kind)
{
    struct sw_json *v = sw_arena_alloc(b->arena, sizeof(*v));
    struct sw_json *parent;

    *v = (struct sw_json){.kind = kind};
    if (b->depth == 0) {
        b->root = v;
        return v;
    }
    parent = b->open[b->depth - 1];
    if (parent->kind == SW_JOBJECT)
        v->key = b->key;
    if (parent->first == NULL)
        parent->first = v;
    else
        b->last[b->depth - 1]->next = v;
    b->last[b->depth - 1] = v;
    parent->count++;
    return v;
}

static int on_null(void *ctx)
{
    add(ctx, SW_JNULL);
    return 1;
}

static int on_boolean(void *ctx, int value)
{
    add(ctx, value ? SW_JTRUE : SW_JFALSE);
    return 1;
}

static int on_number(void *ctx, const char *p, size_t n)
{
    add(ctx, SW_JNUMBER)->text = retain_string(ctx, (const unsigned char *)p, n);
    return 1;
}

static int on_string(void *ctx, const unsigned char *p, size_t n)
{
    struct sw_str s = retain_string(ctx, p, n);

    add(ctx, SW_JSTRING)->text = s;
    return 1;
}

static int open_container(struct builder *b, enum sw_json_kind kind)
{
    struct sw_json *v;

    if (b->depth == SW_JSON_DEPTH) {
        b->fault = "nested too deep";
        return 0;
    }
    v = add(b, kind);
    b->open[b->depth++] = v;
    return 1;
}

static int on_object(void *ctx)
{
    return open_container(ctx, SW_JOBJECT);
}

static int on_array(void *ctx)
{
    return open_container(ctx, SW_JARRAY);
}

static void check_distinct(struct builder *b, struct sw_str key, struct sw_str other)
{
    if (is_same_key(key, other)) {
        b->fault = "a key twice in one object";
        b->fault_key = key;
    }
}

static int by_text(const void *a, const void *b)
{
    return sw_str_cmp(*(const struct sw_str *)a, *(const struct sw_str *)b);
}

static void check_many_keys(struct builder *b, const struct sw_json *object)
{
    struct sw_str *keys = SW_ARENA_ARRAY(b->arena, struct sw_str, object->count);
    size_t n = 0;

    for (const struct sw_json *m = object->first; m != NULL; m = m->next)
        keys[n++] = m->key;
    qsort(keys, n, sizeof(*keys), by_text);
    for (size_t i = 1; i < n; i++)
        check_distinct(b, keys[i - 1], keys[i]);
}

static int on_close(void *ctx)
{
    struct builder *b = ctx;
    const struct sw_json *closed = b->open[--b->depth];

    if (closed->kind == SW_JOBJECT && closed->count > FEW_MEMBERS)
        check_many_keys(b, closed);
    return b->fault == NULL;
}

static int on_key(void *ctx, const unsigned char *p, size_t n)
{
    struct builder *b = ctx;
    const struct sw_json *object = b->open[b->depth - 1];

    b->key = retain_string(b, p, n);
    if (object->count == MEMBERS_MAX)
        b->fault = "an object with too many members";
    if (object->count < FEW_MEMBERS) {
        for (const struct sw_json *m = object->first; m != NULL; m = m->next)
            check_distinct(b, b->key, m->key);
    }
    return b->fault == NULL;
}

static const yajl_callbacks callbacks = {
    .yajl_null = on_null,
    .yajl_boolean = on_boolean,
    .yajl_number = on_number,
    .yajl_string = on_string,
    .yajl_start_map = on_object,
    .yajl_map_key = on_key,
    .yajl_end_map = on_close,
    .yajl_start_array = on_array,
    .yajl_end_array = on_close,
};

static int32_t hex4(struct sw_str s, size_t at)
{
    int32_t value = 0;

    for (size_t i = at; i < at + 4; i++) {
        char c = i < s.n ? s.p[i] : '\0';
        int digit = c >= '0' && c <= '9'   ? c - '0'
                    : c >= 'a' && c <= 'f' ? c - 'a' + 10
                    : c >= 'A' && c <= 'F' ? c - 'A' + 10
                                           : -1;

        if (digit < 0)
            return -1;
        value = value * 16 + digit;
    }
    return value;
}

/* Finds escapes that the JSON grammar allows but that are not valid text: U+0000 and unpaired
 * surrogates. Returns a message and sets *where to the offset, or returns NULL. Malformed escapes
 * are left for yajl to reject. */
static const char *check_escapes(struct sw_str s, bool allows_nul, size_t *where)
{
    for (size_t at = 0; at + 1 < s.n;) {
        const char *slash = memchr(s.p + at, '\\', s.n - at - 1);
        int32_t unit;

        if (slash == NULL)
            break;
        at = (size_t)(slash - s.p);
        *where = at;
        if (s.p[at + 1] != 'u') {
            at += 2;
            continue;
        }
        unit = hex4(s, at + 2);
        at += 6;
        if (unit == 0 && !allows_nul)
            return "U+0000 in a string";
        if (unit >= 0xdc00 && unit <= 0xdfff)
            return "half a surrogate pair";
        if (unit >= 0xd800 && unit <= 0xdbff) {
            int32_t low =
                at + 1 < s.n && s.p[at] == '\\' && s.p[at + 1] == 'u' ? hex4(s, at + 2) : -1;

            if (low < 0xdc00 || low > 0xdfff)
                return "half a surrogate pair";
            at += 6;
        }
    }
    return NULL;
}

/* Sets *err to the first line of yajl's error message, and returns SW_EINVALID. */
static enum sw_code fail_grammar(yajl_handle h, size_t at, struct sw_err *err)
{
    unsigned char *why = yajl_get_error(h, 0, NULL, 0);
    struct sw_str line = sw_str((const char *)why);
    struct sw_str first = {NULL, 0};

    sw_str_split(&line, '\n', &first);
    sw_fail(err, SW_EINVALID, "not JSON at byte %zu: %.*s", at, SW_STR_ARG(first));
    yajl_free_error(h, why);
    return SW_EINVALID;
}

/* yajl's working memory, for which malloc() would take a fifth of the parsing time. It begins on
 * the stack, so that the trees of many texts lie close together in their arena. */
struct workspace {
    struct sw_arena *overflow;
    size_t used;
    alignas(max_align_t) char bytes[4096];
};

/* Each block is preceded by its size, which work_realloc() needs. */
enum { SIZE_PREFIX = alignof(max_align_t) };

static void *work_malloc(void *ctx, size_t size)
{
    struct workspace *w = ctx;
    const size_t whole = (size + 2 * SIZE_PREFIX - 1) / SIZE_PREFIX * SIZE_PREFIX;
    char *p = w->bytes + w->used;

    if (whole <= sizeof(w->bytes) - w->used)
        w->used += whole;
    else
        p = sw_arena_alloc(w->overflow, whole);
    memcpy(p, &size, sizeof(size));
    return p + SIZE_PREFIX;
}

static void work_free(void *ctx, void *p)
{
    (void)ctx;
    (void)p;
}

static void *work_realloc(void *ctx, void *p, size_t size)
{
    size_t old = 0;
    void *more;

    if (p != NULL)
        memcpy(&old, (char *)p - SIZE_PREFIX, sizeof(old));
    if (size <= old)
        return p;
    more = work_malloc(ctx, size);
    if (old > 0)
        memcpy(more, p, old);
    return more;
}

static enum sw_code run_yajl(struct builder *b, struct sw_err *err)
{
    struct workspace work; /* not initialised as a whole, which would clear its bytes */
    yajl_alloc_funcs memory = {work_malloc, work_realloc, work_free, &work};
    yajl_handle h;
    enum sw_code rc = SW_OK;
    yajl_status status;
    size_t at;

    work.overflow = b->arena;
    work.used = 0;
    h = yajl_alloc(&callbacks, &memory, b);
    SW_ASSERT(h != NULL);
    yajl_config(h, yajl_dont_validate_strings, 1); /* parse() has checked the UTF-8 */
    status = yajl_parse(h, (const unsigned char *)b->text.p, b->text.n);
    at = status == yajl_status_ok ? b->text.n : yajl_get_bytes_consumed(h);
    if (status == yajl_status_ok)
        status = yajl_complete_parse(h);
    /* Detect an unterminated string after the top-level value, as in `{} "abc`, which yajl would
     * accept. Feeding yajl one more newline makes it fail there, because a newline is illegal
     * inside a string. */
    if (status == yajl_status_ok)
        status = yajl_parse(h, (const unsigned char *)"\n", 1);
    if (b->fault != NULL && b->fault_key.p != NULL)
        rc = sw_fail(err, SW_EINVALID, "%s: \"%.*s\"", b->fault, SW_STR_ARG(b->fault_key));
    else if (b->fault != NULL)
        rc = sw_fail(err, SW_EINVALID, "%s", b->fault);
    else if (status != yajl_status_ok)
        rc = fail_grammar(h, at, err);
    yajl_free(h);
    return rc;
}

static enum sw_code parse(struct builder *b, struct sw_json **out, struct sw_err *err)
{
    struct sw_str text = b->text;
    size_t bad = sw_utf8_check(text);
    const char *fault;
    enum sw_code rc;

    *out = NULL;
    if (bad < text.n)
        return sw_fail(err, SW_EINVALID, "not UTF-8 at byte %zu", bad);
    fault = check_escapes(text, b->allows_nul, &bad);
    if (fault != NULL)
        return sw_fail(err, SW_EINVALID, "%s at byte %zu", fault, bad);
    rc = run_yajl(b, err);
    if (rc == SW_OK)
        *out = b->root;
    return rc;
}

enum sw_code sw_json_parse(struct sw_arena *arena, struct sw_str text, struct sw_json **out,
                           struct sw_err *err)
{
    struct builder b = {.arena = arena, .text = text};

    return parse(&b, out, err);
}

enum sw_code sw_json_parse_data(struct sw_arena *arena, struct sw_str text, struct sw_json **out,
                                struct sw_err *err)
{
    struct builder b = {.arena = arena, .text = text, .allows_nul = true};

    return parse(&b, out, err);
}

struct sw_str sw_json_repair(struct sw_arena *arena, struct sw_str text)
{
    enum { ESCAPE = 6 };
    struct sw_buf out = {0};
    size_t at;

    if (check_escapes(text, false, &at) == NULL)
        return text;
    do {
        size_t zeros = 0;

        sw_buf_put(&out, text.p, at);
        text = sw_str_sub(text, at, text.n);
        while (sw_str_drop_front(&text, "\\u0000"))
            zeros++;
        if (zeros == 0) {
            text = sw_str_sub(text, ESCAPE, text.n);
            sw_buf_cstr(&out, "\\ufffd");
        }
        for (; zeros > 0 && !sw_str_starts(text, SW_STR("\"")); zeros--)
            sw_buf_cstr(&out, "\\ufffd");
    } while (check_escapes(text, false, &at) != NULL);
    sw_buf_str(&out, text);
    return sw_buf_move(&out, arena);
}

struct sw_json *sw_json_get_str(const struct sw_json *object, struct sw_str key)
{
    struct sw_json *m = object == NULL || object->kind != SW_JOBJECT ? NULL : object->first;

    while (m != NULL && !is_same_key(m->key, key))
        m = m->next;
    return m;
}

void sw_json_drop_nulls(struct sw_json *object)
{
    struct sw_json **at = &object->first;

    while (*at != NULL) {
        if ((*at)->kind != SW_JNULL) {
            at = &(*at)->next;
            continue;
        }
        *at = (*at)->next;
        object->count--;
    }
}

static uint64_t hash_text(struct sw_hash_key key, struct sw_str text)
{
    return sw_siphash(key, text.p, text.n);
}

uint64_t sw_json_digest(struct sw_hash_key key, const struct sw_json *v)
{
    bool is_object = v != NULL && v->kind == SW_JOBJECT;
    uint64_t inside = 0;

    if (v == NULL || v->kind == SW_JNULL)
        return 0;
    for (const struct sw_json *m = v->first; m != NULL; m = m->next) {
        const uint64_t member[] = {is_object ? hash_text(key, m->key) : inside,
                                   sw_json_digest(key, m)};
        uint64_t hash = member[1] == 0 ? 0 : sw_siphash(key, member, sizeof(member));

        inside = is_object ? inside + hash : hash;
    }
    const uint64_t all[] = {v->kind, inside, v->first == NULL ? hash_text(key, v->text) : 0};

    return sw_siphash(key, all, sizeof(all)) | 1;
}

struct sw_str sw_json_text(const struct sw_json *object, const char *key)
{
    const struct sw_json *m = sw_json_get(object, key);

    return m != NULL && m->kind == SW_JSTRING ? m->text : (struct sw_str){NULL, 0};
}

struct sw_str sw_json_word(const struct sw_json *object, const char *key)
{
    const struct sw_json *m = sw_json_get(object, key);

    return m == NULL || m->kind == SW_JNULL || m->kind == SW_JARRAY || m->kind == SW_JOBJECT
               ? (struct sw_str){NULL, 0}
               : m->text;
}

int64_t sw_json_int(const struct sw_json *object, const char *key)
{
    const struct sw_json *m = sw_json_get(object, key);
    int64_t n = 0;

    return m != NULL && m->kind == SW_JNUMBER && sw_str_int(m->text, &n) ? n : 0;
}

const struct sw_json *sw_json_first(const struct sw_json *object, const char *key)
{
    const struct sw_json *list = sw_json_get(object, key);

    return list == NULL ? NULL : list->first;
}

const struct sw_json *sw_json_find(const struct sw_json *row, const char *key, struct sw_str text)
{
    while (row != NULL && !sw_str_eq(sw_json_word(row, key), text))
        row = row->next;
    return row;
}

bool sw_json_is_true(const struct sw_json *object, const char *key)
{
    const struct sw_json *m = sw_json_get(object, key);

    return m != NULL && m->kind == SW_JTRUE;
}

/* Writes a comma if one is needed before the next value or key. */
static void separate(struct sw_jw *w)
{
    if (w->after_key) {
        w->after_key = false;
        return;
    }
    if (w->depth > 0 && w->more[w->depth - 1])
        sw_buf_char(w->out, ',');
    if (w->depth > 0)
        w->more[w->depth - 1] = true;
}

static void begin(struct sw_jw *w, bool is_array)
{
    separate(w);
    SW_ASSERT(w->depth < SW_JSON_DEPTH);
    w->more[w->depth] = false;
    w->is_array[w->depth++] = is_array;
    sw_buf_char(w->out, is_array ? '[' : '{');
}

void sw_jw_object(struct sw_jw *w)
{
    begin(w, false);
}

void sw_jw_array(struct sw_jw *w)
{
    begin(w, true);
}

void sw_jw_end(struct sw_jw *w)
{
    SW_ASSERT(w->depth > 0);
    sw_buf_char(w->out, w->is_array[--w->depth] ? ']' : '}');
}

static bool needs_escape(unsigned char c)
{
    return c < 0x20 || c == '"' || c == '\\';
}

/* Appends a quoted string in one pass. Returns false and appends nothing if it needs an escape. */
static bool put_plain_string(struct sw_buf *out, struct sw_str s)
{
    char *to;

    sw_buf_reserve(out, s.n + 2);
    to = out->p + out->n;
    *to++ = '"';
    for (size_t i = 0; i < s.n; i++) {
        if (needs_escape((unsigned char)s.p[i]))
            return false;
        *to++ = s.p[i];
    }
    *to++ = '"';
    *to = '\0';
    out->n += s.n + 2;
    return true;
}

static void put_string(struct sw_buf *out, struct sw_str s)
{
    size_t from = 0;

    if (put_plain_string(out, s))
        return;
    sw_buf_char(out, '"');
    for (size_t i = 0; i < s.n; i++) {
        unsigned char c = (unsigned char)s.p[i];

        if (!needs_escape(c))
            continue;
        sw_buf_put(out, s.p + from, i - from);
        from = i + 1;
        if (c == '"' || c == '\\')
            sw_buf_printf(out, "\\%c", c);
        else if (c == '\n' || c == '\t')
            sw_buf_cstr(out, c == '\n' ? "\\n" : "\\t");
        else
            sw_buf_printf(out, "\\u%04x", c);
    }
    if (from < s.n)
        sw_buf_put(out, s.p + from, s.n - from);
    sw_buf_char(out, '"');
}

void sw_jw_key_str(struct sw_jw *w, struct sw_str key)
{
    separate(w);
    put_string(w->out, key);
    sw_buf_char(w->out, ':');
    w->after_key = true;
}

void sw_jw_key(struct sw_jw *w, const char *key)
{
    sw_jw_key_str(w, sw_str(key));
}

void sw_jw_str(struct sw_jw *w, struct sw_str s)
{
    separate(w);
    put_string(w->out, s);
}

void sw_jw_cstr(struct sw_jw *w, const char *s)
{
    sw_jw_str(w, sw_str(s));
}

void sw_jw_raw(struct sw_jw *w, struct sw_str json)
{
    separate(w);
    sw_buf_str(w->out, json);
}

void sw_jw_int(struct sw_jw *w, int64_t i)
{
    separate(w);
    sw_buf_int(w->out, i);
}

void sw_jw_double(struct sw_jw *w, double d)
{
    char text[SW_DOUBLE_SIZE];

    sw_jw_raw(w, sw_str(sw_double_format(d, text)));
}

void sw_jw_bool(struct sw_jw *w, bool b)
{
    sw_jw_raw(w, b ? SW_STR("true") : SW_STR("false"));
}

void sw_jw_value(struct sw_jw *w, const struct sw_json *v)
{
    switch (v->kind) {
    case SW_JNULL: sw_jw_raw(w, SW_STR("null")); return;
    case SW_JFALSE: sw_jw_bool(w, false); return;
    case SW_JTRUE: sw_jw_bool(w, true); return;
    case SW_JNUMBER: sw_jw_raw(w, v->text); return;
    case SW_JSTRING: sw_jw_str(w, v->text); return;
    case SW_JARRAY: sw_jw_array(w); break;
    case SW_JOBJECT: sw_jw_object(w); break;
    }
    for (const struct sw_json *m = v->first; m != NULL; m = m->next) {
        if (v->kind == SW_JOBJECT)
            sw_jw_key_str(w, m->key);
        sw_jw_value(w, m);
    }
    sw_jw_end(w);
}

void sw_jw_member(struct sw_jw *w, const char *key, struct sw_str s)
{
    sw_jw_key(w, key);
    sw_jw_str(w, s);
}

void sw_jw_member_bool(struct sw_jw *w, const char *key, bool b)
{
    sw_jw_key(w, key);
    sw_jw_bool(w, b);
}

void sw_jw_members(struct sw_jw *w, const struct sw_json *object)
{
    for (const struct sw_json *m = object->first; m != NULL; m = m->next) {
        sw_jw_key_str(w, m->key);
        sw_jw_value(w, m);
    }
}

void sw_jw_flag(struct sw_jw *w, const char *key, bool is_set)
{
    if (is_set)
        sw_jw_member_bool(w, key, true);
}

void sw_jw_list(struct sw_jw *w, const char *key)
{
    sw_jw_key(w, key);
    sw_jw_array(w);
}

void sw_jw_map(struct sw_jw *w, const char *key)
{
    sw_jw_key(w, key);
    sw_jw_object(w);
}

void sw_jw_member_int(struct sw_jw *w, const char *key, int64_t i)
{
    sw_jw_key(w, key);
    sw_jw_int(w, i);
}

/* ---- decoding strings from malformed JSON ------------------------------------------------- */

/* Decodes the \uXXXX escape or surrogate pair at *at, advances *at and returns the code point.
 * Returns -1 if the escape is malformed. */
static int32_t escaped(struct sw_str s, size_t *at)
{
    int32_t high = hex4(s, *at + 2);
    int32_t low;

    if (high < 0)
        return -1;
    *at += 6;
    if (high < 0xd800 || high > 0xdbff || s.n < *at + 6 || s.p[*at] != '\\' || s.p[*at + 1] != 'u')
        return high;
    low = hex4(s, *at + 2);
    if (low < 0xdc00 || low > 0xdfff)
        return high;
    *at += 6;
    return 0x10000 + ((high - 0xd800) << 10) + (low - 0xdc00);
}

void sw_json_unescape(struct sw_str raw, struct sw_buf *out)
{
    for (size_t at = 0; at < raw.n;) {
        char bytes[4];
        int32_t c;

        if (raw.p[at] != '\\' || at + 1 == raw.n) {
            sw_buf_char(out, raw.p[at++]);
        } else if (raw.p[at + 1] != 'u') {
            sw_buf_char(out, raw.p[at + 1] == 'n' || raw.p[at + 1] == 't' ? ' ' : raw.p[at + 1]);
            at += 2;
        } else if ((c = escaped(raw, &at)) >= 0) {
            sw_buf_put(out, bytes, sw_utf8_put(bytes, (uint32_t)c));
        } else {
            at += 2;
        }
    }
}
