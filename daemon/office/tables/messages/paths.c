/* paths.c - finds values in a JSON message by paths such as patient.idCard or fees[0].amount.
 *
 * A path is not split at its dots beforehand. Each member's name is compared with what is left of
 * the path, so a name may itself have dots. Names are compared like the titles of a table. */
#include "messages_internal.h"
#include <ctype.h>

/* Sets *path to what follows one of its steps. Returns false if `rest` lies within a step. */
static bool end_step(struct sw_str *path, struct sw_str rest)
{
    if (rest.n > 0 && rest.p[0] != '.' && rest.p[0] != '[')
        return false;
    *path = rest.n > 0 && rest.p[0] == '.' ? (struct sw_str){rest.p + 1, rest.n - 1} : rest;
    return true;
}

/* Removes a member's name from the front of *path. Returns false if the path goes elsewhere. */
static bool take_name(struct sw_str *path, struct sw_str name)
{
    const size_t n = sw_layout_begins_with(*path, name);

    return n > 0 && end_step(path, (struct sw_str){path->p + n, path->n - n});
}

/* Removes an index, written as [2] or 2, from the front of *path. Returns false if there is none.
 */
static bool take_index(struct sw_str *path, size_t *index)
{
    enum { DIGITS_MAX = 6 };
    struct sw_str rest = *path;
    const bool has_brackets = sw_str_drop_front(&rest, "[");
    size_t n = 0;

    for (*index = 0; n < rest.n && n < DIGITS_MAX && isdigit((unsigned char)rest.p[n]); n++)
        *index = *index * 10 + (size_t)(rest.p[n] - '0');
    rest = sw_str_sub(rest, n, rest.n);
    return n > 0 && (!has_brackets || sw_str_drop_front(&rest, "]")) && end_step(path, rest);
}

/* Returns a path without the [] or [*] by which it may mark an array. */
static struct sw_str without_brackets(struct sw_str path)
{
    if (sw_str_drop_front(&path, "[]") || sw_str_drop_front(&path, "[*]"))
        sw_str_drop_front(&path, ".");
    return path;
}

/* Removes the $ with which a path begins at the whole message. Returns false if there is none. */
static bool take_root(struct sw_str *path)
{
    return path->n > 0 && path->p[0] == '$' &&
           (path->n == 1 ? sw_str_drop_front(path, "$") : sw_str_drop_front(path, "$."));
}

/* Returns the element of an array that *path means: the numbered one, the one that holds `row`, or
 * the only one. Returns NULL if there is none. */
static const struct sw_json *take_element(struct sw_str *path, const struct sw_json *array,
                                          const struct message_row *row)
{
    const struct sw_json *element = array->first;
    size_t index;

    if (take_index(path, &index)) {
        for (; element != NULL && index > 0; index--)
            element = element->next;
        return element;
    }
    *path = without_brackets(*path);
    for (; row != NULL; row = row->outer) {
        if (row->array == array)
            return row->json;
    }
    return array->count == 1 ? element : NULL;
}

static const struct sw_json *walk(const struct sw_json *json, struct sw_str path,
                                  const struct message_row *row)
{
    if (json->kind == SW_JARRAY) {
        const bool is_end = path.n == 0;
        const struct sw_json *element = take_element(&path, json, row);

        if (element != NULL)
            return walk(element, path, row);
        return is_end ? json : NULL;
    }
    if (path.n == 0)
        return json;
    for (const struct sw_json *member = json->first; member != NULL; member = member->next) {
        struct sw_str rest = path;
        const struct sw_json *found =
            take_name(&rest, member->key) ? walk(member, rest, row) : NULL;

        if (found != NULL)
            return found;
    }
    return NULL;
}

const struct sw_json *message_find(const struct message_row *row, const struct message_row *from,
                                   struct sw_str path)
{
    if (take_root(&path)) {
        while (from->outer != NULL)
            from = from->outer;
    }
    return walk(from->json, path, row);
}

/* Appends the rows below `json`, which is the value of the row `around` or lies in it. */
static bool collect(const struct sw_json *json, struct sw_str path,
                    const struct message_row *around, struct sw_arena *arena,
                    struct message_rows *out)
{
    bool is_found = json->kind == SW_JARRAY && json->count == 0;

    if (json->kind != SW_JARRAY && path.n == 0) {
        if (json->kind == SW_JNULL)
            return true;
        out->at = sw_arena_extend(arena, out->at, out->n, &out->cap, sizeof(*out->at));
        out->at[out->n++] =
            json == around->json ? *around : (struct message_row){.json = json, .outer = around};
        return true;
    }
    for (const struct sw_json *child = json->first; child != NULL; child = child->next) {
        struct sw_str rest = path;

        if (json->kind == SW_JARRAY) {
            struct message_row *element = SW_ARENA_NEW(arena, struct message_row);

            *element = (struct message_row){.json = child, .array = json, .outer = around};
            is_found |= collect(child, without_brackets(path), element, arena, out);
        } else if (take_name(&rest, child->key)) {
            is_found |= collect(child, rest, around, arena, out);
        }
    }
    return is_found;
}

bool message_each(const struct message_row *whole, struct sw_str path, struct sw_arena *arena,
                  struct message_rows *out)
{
    (void)take_root(&path);
    return collect(whole->json, path, whole, arena, out);
}
