/* directory.c - maps pseudonyms to their values; see <shouwang/base/directory.h>. */
#include "base/text/utf8.h"
#include <shouwang/base/directory.h>
#include <shouwang/base/intern.h>
#include <shouwang/base/mem.h>
#include <stdlib.h>

enum {
    VALUE_CHARACTERS = 200, /* a longer value is cut */
    FULL_WIDTH = 0xff01 - '!'
};

struct entry {
    uint32_t at;    /* offset of the value in sw_directory.values */
    uint16_t n;     /* length of the value in bytes; 0 if it was removed */
    bool is_marked; /* sw_directory_mark() has seen the token */
};

struct sw_directory {
    /* The keys, whose ids index `entries`. They are keyed hashes, so nobody can choose keys that
     * collide, and the table needs no secret of its own. */
    struct sw_intern keys;
    SW_ROWS(struct entry) entries;
    struct sw_buf values;
};

struct sw_directory *sw_directory_new(void)
{
    return sw_calloc(1, sizeof(struct sw_directory));
}

void sw_directory_free(struct sw_directory *d)
{
    if (d == NULL)
        return;
    sw_intern_free(&d->keys);
    free(d->entries.at);
    sw_buf_free(&d->values);
    free(d);
}

/* ---- entries ------------------------------------------------------------------------------ */

static struct sw_str value_of(const struct sw_directory *d, uint32_t id)
{
    return id == SW_NONE || d->entries.at[id].n == 0
               ? SW_STR("")
               : (struct sw_str){d->values.p + d->entries.at[id].at, d->entries.at[id].n};
}

static uint32_t id_of(const struct sw_directory *d, const struct sw_pseudonym *p)
{
    return sw_intern_find(&d->keys, (struct sw_str){p->key, sizeof(p->key)});
}

/* Checks for a control character, or one that changes the direction of the text around it. */
static bool is_control(int32_t c)
{
    return c < ' ' || (c >= 0x7f && c < 0xa0) || c == 0x061c || c == 0x200e || c == 0x200f ||
           (c >= 0x2028 && c <= 0x202e) || (c >= 0x2066 && c <= 0x206f) || c == 0xfeff;
}

/* Appends a value in the form that is safe inside JSON, CSV and HTML. */
static void put_safely(struct sw_str value, struct sw_buf *out)
{
    size_t first = out->n;
    char bytes[4];

    for (size_t at = 0, n = 0; at < value.n && n < VALUE_CHARACTERS; n++) {
        int32_t c = sw_utf8_next(value, &at);

        if (is_control(c))
            continue;
        if (c < 0x7f && strchr(out->n == first ? "\"\\,<>&'~=+-@" : "\"\\,<>&'~", c) != NULL)
            c += FULL_WIDTH;
        sw_buf_put(out, bytes, sw_utf8_put(bytes, (uint32_t)c));
    }
}

struct sw_str sw_directory_add(struct sw_directory *d, struct sw_identity entry)
{
    uint32_t id = sw_intern_add(&d->keys, entry.key);
    size_t at = d->values.n;

    if (id == d->entries.n)
        *SW_ADD(d->entries) = (struct entry){.n = 0};
    if (d->entries.at[id].n > 0)
        return SW_STR("");
    put_safely(sw_str_trim(entry.value), &d->values);
    SW_ASSERT(d->values.n <= UINT32_MAX);
    d->entries.at[id] = (struct entry){.at = (uint32_t)at, .n = (uint16_t)(d->values.n - at)};
    return value_of(d, id);
}

static void remove_entry(struct sw_directory *d, struct entry *e)
{
    if (e->n > 0)
        memset(d->values.p + e->at, 0, e->n);
    if (e->n > 0 && e->at + e->n == d->values.n)
        d->values.n = e->at;
    e->n = 0;
}

void sw_directory_remove(struct sw_directory *d, struct sw_str key)
{
    uint32_t id = sw_intern_find(&d->keys, key);

    if (id != SW_NONE)
        remove_entry(d, &d->entries.at[id]);
}

bool sw_directory_next(const struct sw_directory *d, uint32_t *next, struct sw_identity *out)
{
    while (*next < d->entries.n && d->entries.at[*next].n == 0)
        ++*next;
    if (*next == d->entries.n)
        return false;
    *out = (struct sw_identity){sw_intern_text(&d->keys, *next), value_of(d, *next)};
    ++*next;
    return true;
}

/* ---- from tokens to values ---------------------------------------------------------------- */

struct sw_str sw_directory_find(const struct sw_directory *d, const struct sw_pseudonym *p)
{
    return value_of(d, id_of(d, p));
}

struct sw_str sw_directory_value(const struct sw_directory *d, struct sw_str token)
{
    struct sw_str rest = token;
    struct sw_pseudonym p;
    struct sw_str value;

    if (!sw_pseudonym_next(&rest, &p) || p.token.n < token.n)
        return token;
    value = sw_directory_find(d, &p);
    return value.n > 0 ? value : p.hint;
}

bool sw_is_shown(enum sw_shown shown, enum sw_personal kind)
{
    return shown >= (kind == SW_PERSONAL_STAFF    ? SW_SHOWN_STAFF
                     : kind == SW_PERSONAL_NUMBER ? SW_SHOWN_ALL
                                                  : SW_SHOWN_CONTACT);
}

bool sw_directory_put(const struct sw_directory *d, const struct sw_pseudonym *p, bool is_shown,
                      struct sw_buf *out)
{
    struct sw_str value = sw_directory_find(d, p);

    if (is_shown && value.n > 0) {
        sw_buf_str(out, value);
        return true;
    }
    if (p->kind == SW_PERSONAL_PHONE)
        sw_buf_str(out, sw_str_sub(value, 0, 3));
    if (!sw_str_ends(p->hint, SW_STR("*")))
        sw_buf_cstr(out, "****");
    sw_buf_str(out, p->hint);
    return false;
}

struct sw_str sw_directory_reveal(const struct sw_directory *d, enum sw_shown shown,
                                  struct sw_str text, struct sw_arena *arena)
{
    struct sw_buf out = {0};
    struct sw_pseudonym p;

    while (sw_pseudonym_next(&text, &p)) {
        sw_buf_str(&out, p.before);
        sw_directory_put(d, &p, sw_is_shown(shown, p.kind), &out);
    }
    if (out.p == NULL)
        return text;
    sw_buf_str(&out, text);
    return sw_buf_move(&out, arena);
}

/* ---- copying to another process ----------------------------------------------------------- */

void sw_directory_pack(const struct sw_directory *d, struct sw_buf *out)
{
    sw_buf_put(out, &d->entries.n, sizeof(d->entries.n));
    for (uint32_t id = 0; id < d->entries.n; id++) {
        SW_ASSERT(sw_intern_text(&d->keys, id).n == SW_IDENTITY_KEY);
        sw_buf_str(out, sw_intern_text(&d->keys, id));
        sw_buf_put(out, &d->entries.at[id], sizeof(struct entry));
    }
    sw_buf_str(out, sw_buf_view(&d->values));
}

void sw_directory_unpack(struct sw_directory *d, struct sw_str packed)
{
    enum { SIZE = SW_IDENTITY_KEY + sizeof(struct entry) };
    uint32_t n;
    size_t at = sizeof(n);

    memcpy(&n, packed.p, sizeof(n));
    SW_ASSERT(d->entries.n == 0 && packed.n >= at + (size_t)n * SIZE);
    for (; n > 0; n--, at += SIZE) {
        sw_intern_add(&d->keys, sw_str_sub(packed, at, SW_IDENTITY_KEY));
        memcpy(SW_ADD(d->entries), packed.p + at + SW_IDENTITY_KEY, sizeof(struct entry));
    }
    sw_buf_str(&d->values, sw_str_sub(packed, at, packed.n));
}

/* ---- values that are no longer needed ----------------------------------------------------- */

void sw_directory_mark(struct sw_directory *d, struct sw_str text)
{
    struct sw_pseudonym p;

    while (sw_pseudonym_next(&text, &p)) {
        uint32_t id = id_of(d, &p);

        if (id != SW_NONE)
            d->entries.at[id].is_marked = true;
    }
}

void sw_directory_sweep(struct sw_directory *d, struct sw_buf *keys)
{
    for (uint32_t id = 0; id < d->entries.n; id++) {
        if (d->entries.at[id].n == 0 || d->entries.at[id].is_marked)
            continue;
        sw_buf_str(keys, sw_intern_text(&d->keys, id));
        remove_entry(d, &d->entries.at[id]);
    }
}
