/* json.h - a strict JSON (RFC 8259) parser that builds a tree, and a JSON writer.
 * Layer: base. json.c is the only file that uses yajl. Besides syntax errors, the parser rejects
 * invalid UTF-8, unpaired surrogate escapes, U+0000 in strings, duplicate keys, objects with more
 * than 1024 members, nesting deeper than SW_JSON_DEPTH and trailing text. Numbers are stored as
 * text, because an amount such as 0.10 yuan must not be rounded through a double. */
#ifndef SHOUWANG_BASE_JSON_H
#define SHOUWANG_BASE_JSON_H

#include <shouwang/base/arena.h>
#include <shouwang/base/buf.h>
#include <shouwang/base/err.h>
#include <shouwang/base/hash.h>

#define SW_JSON_DEPTH 32

enum sw_json_kind { SW_JNULL, SW_JFALSE, SW_JTRUE, SW_JNUMBER, SW_JSTRING, SW_JARRAY, SW_JOBJECT };

struct sw_json {
    enum sw_json_kind kind;
    uint32_t count;       /* number of children of an array or object */
    struct sw_str key;    /* the member's name, if the parent is an object */
    struct sw_str text;   /* a number as it was written, or a decoded string */
    struct sw_json *next; /* next sibling, or NULL */
    struct sw_json *first;
};

/* Parses `text` into a tree allocated in `arena`. Strings without escapes point into `text`, which
 * must outlive the tree. Returns SW_EINVALID with the reason in *err if the text is rejected. Takes
 * about 1.5 µs for a 470-byte event. */
enum sw_code sw_json_parse(struct sw_arena *arena, struct sw_str text, struct sw_json **out,
                           struct sw_err *err) SW_MUST_USE;
/* Parses like sw_json_parse() but allows U+0000 in strings. Intended for test data. */
enum sw_code sw_json_parse_data(struct sw_arena *arena, struct sw_str text, struct sw_json **out,
                                struct sw_err *err) SW_MUST_USE;
/* Returns a JSON text without the escapes that are no text, for which sw_json_parse() refuses it.
 * U+0000 at the end of a string is padding, and is removed. Elsewhere it becomes U+FFFD, as does
 * half a surrogate pair. The result is `text` itself or is in `arena`. */
struct sw_str sw_json_repair(struct sw_arena *arena, struct sw_str text);
/* Returns the member `key` of an object, by linear search. Returns NULL if the member is absent, or
 * if `object` is NULL or not an object. The accessors below accept the same arguments. */
struct sw_json *sw_json_get_str(const struct sw_json *object, struct sw_str key);

/* Returns a member as sw_json_get_str() does, for a key that is a C string. */
static inline struct sw_json *sw_json_get(const struct sw_json *object, const char *key)
{
    return sw_json_get_str(object, sw_str(key));
}

/* Removes the object's direct members that are null, so that they read as absent. */
void sw_json_drop_nulls(struct sw_json *object);
/* Returns the text of a string member, or an empty string if it is absent or not a string. */
struct sw_str sw_json_text(const struct sw_json *object, const char *key);
/* Returns the text of a string or number member, or an empty string for any other member. */
struct sw_str sw_json_word(const struct sw_json *object, const char *key);
/* Returns the value of an integer member, or 0 if it is absent or not an integer. */
int64_t sw_json_int(const struct sw_json *object, const char *key);
/* Returns a keyed hash of a value that ignores member order, white space, escapes and null members.
 * Returns 0 only if `v` is NULL or a JSON null. */
uint64_t sw_json_digest(struct sw_hash_key key, const struct sw_json *v);
/* Returns the first child of the array or object member `key`, or NULL if there is none. */
const struct sw_json *sw_json_first(const struct sw_json *object, const char *key);
/* Returns the first of `row` and its later siblings whose string or number member `key` has this
 * text, or NULL if there is none. `row` may be NULL. */
const struct sw_json *sw_json_find(const struct sw_json *row, const char *key, struct sw_str text);
/* Checks whether the member `key` is present and is the literal true. */
bool sw_json_is_true(const struct sw_json *object, const char *key);

/* A writer that appends compact JSON to `out` and inserts commas and colons automatically. Nesting
 * deeper than SW_JSON_DEPTH aborts the process.
 *
 *     struct sw_jw w = {.out = &buf};
 *     sw_jw_object(&w); sw_jw_key(&w, "id"); sw_jw_str(&w, id); sw_jw_end(&w);
 */
struct sw_jw {
    struct sw_buf *out;
    uint32_t depth;
    /* for each nesting level, whether a value has been written, so that the next one needs a
     * comma */
    uint8_t more[SW_JSON_DEPTH];
    bool after_key;
    bool is_array[SW_JSON_DEPTH];
};

/* Opens an object. Close it with sw_jw_end(). */
void sw_jw_object(struct sw_jw *w);
/* Opens an array. Close it with sw_jw_end(). */
void sw_jw_array(struct sw_jw *w);
/* Closes the innermost open object or array. */
void sw_jw_end(struct sw_jw *w);
/* Writes a member's name. The next call must write its value. */
void sw_jw_key(struct sw_jw *w, const char *key);
/* Writes a member's name, given as a struct sw_str. */
void sw_jw_key_str(struct sw_jw *w, struct sw_str key);
/* Writes a string value, quoted and escaped. The string must be valid UTF-8. */
void sw_jw_str(struct sw_jw *w, struct sw_str s);
/* Writes a NUL-terminated string as a value. NULL is written as "". */
void sw_jw_cstr(struct sw_jw *w, const char *s);
/* Writes an integer value. */
void sw_jw_int(struct sw_jw *w, int64_t i);
/* Writes a number in the shortest form that preserves its value. `d` must be finite. */
void sw_jw_double(struct sw_jw *w, double d);
/* Writes true or false. */
void sw_jw_bool(struct sw_jw *w, bool b);
/* Writes one value that is already encoded as JSON, without checking it. */
void sw_jw_raw(struct sw_jw *w, struct sw_str json);
/* Writes a parsed value, including its children. */
void sw_jw_value(struct sw_jw *w, const struct sw_json *v);

/* Writes a member with a string value. */
void sw_jw_member(struct sw_jw *w, const char *key, struct sw_str s);
/* Writes a member with an integer value. */
void sw_jw_member_int(struct sw_jw *w, const char *key, int64_t i);
/* Writes a member with the value true or false. */
void sw_jw_member_bool(struct sw_jw *w, const char *key, bool b);
/* Copies all members of a parsed object into the open object. */
void sw_jw_members(struct sw_jw *w, const struct sw_json *object);
/* Writes the member "key":true if `is_set`, and nothing otherwise. */
void sw_jw_flag(struct sw_jw *w, const char *key, bool is_set);
/* Writes a member's name and opens an array as its value. Close it with sw_jw_end(). */
void sw_jw_list(struct sw_jw *w, const char *key);
/* Writes a member's name and opens an object as its value. Close it with sw_jw_end(). */
void sw_jw_map(struct sw_jw *w, const char *key);

/* Decodes the text between the quotes of a JSON string and appends it to `out`. Never fails, so it
 * can be used on malformed JSON: invalid Unicode escapes are skipped. Escaped newlines and tabs
 * become spaces. */
void sw_json_unescape(struct sw_str inside, struct sw_buf *out);

#endif
