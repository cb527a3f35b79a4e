/* field_changes.c - builds, reads and words a list of changed fields. */
#include "core/model/schema/field_changes.h"
#include "base/text/utf8.h"

enum { VALUE_BYTES = 1500, CONTEXT_CHARACTERS = 20, LIST_BYTES = 16 * 1024 };

/* Returns how many bytes at the start of two values are the same, apart from some context. */
static size_t common_start(struct sw_str a, struct sw_str b)
{
    size_t n = 0;
    struct sw_str same;

    while (n < a.n && n < b.n && a.p[n] == b.p[n])
        n++;
    same = sw_utf8_cut(a, n);
    return same.n - sw_utf8_suffix(same, CONTEXT_CHARACTERS).n;
}

/* Writes a value without its first `skipped` bytes, and marks the omission. */
static void put_value(struct sw_jw *w, const char *key, struct sw_str value, size_t skipped)
{
    const struct sw_str shown = sw_utf8_cut(sw_str_sub(value, skipped, value.n), VALUE_BYTES);
    struct sw_buf text = {0};

    if (value.n == 0)
        return;
    sw_buf_printf(&text, "%s%.*s%s", skipped > 0 ? "……" : "", SW_STR_ARG(shown),
                  skipped + shown.n < value.n ? "……" : "");
    sw_jw_member(w, key, sw_buf_view(&text));
    sw_buf_free(&text);
}

static void append(struct sw_field_changes *list, struct sw_field_change c)
{
    const bool is_long = c.before.n > VALUE_BYTES || c.after.n > VALUE_BYTES;
    const size_t skipped = is_long ? common_start(c.before, c.after) : 0;
    struct sw_jw w = {.out = &list->json};

    sw_buf_char(&list->json, list->json.n == 0 ? '[' : ',');
    sw_jw_object(&w);
    sw_jw_member(&w, "name", c.name);
    sw_jw_member(&w, "label", c.label);
    put_value(&w, "before", c.before, skipped);
    put_value(&w, "after", c.after, skipped);
    sw_jw_flag(&w, "is_sensitive", c.is_sensitive);
    sw_jw_end(&w);
}

void sw_field_changes_add(struct sw_field_changes *list, struct sw_field_change change)
{
    if (sw_str_eq(change.before, change.after))
        return;
    if (list->json.n > LIST_BYTES)
        list->n_omitted++;
    else
        append(list, change);
}

struct sw_str sw_field_changes_finish(struct sw_field_changes *list, struct sw_arena *arena)
{
    if (list->json.n == 0)
        return SW_STR("");
    if (list->n_omitted > 0)
        append(list,
               (struct sw_field_change){SW_STR("omitted"), SW_STR("没有列出的改动"),
                                        .after = sw_arena_printf(arena, "%u项", list->n_omitted)});
    sw_buf_char(&list->json, ']');
    return sw_buf_move(&list->json, arena);
}

struct sw_field_change sw_field_change_read(const struct sw_json *element)
{
    return (struct sw_field_change){sw_json_text(element, "name"), sw_json_text(element, "label"),
                                    sw_json_text(element, "before"), sw_json_text(element, "after"),
                                    sw_json_is_true(element, "is_sensitive")};
}

void sw_field_change_describe(struct sw_field_change change, struct sw_buf *out)
{
    sw_buf_printf(out, "%s%.*s：", out->n > 0 ? "；" : "", SW_STR_ARG(change.label));
    if (change.before.n > 0)
        sw_buf_printf(out, "%.*s → ", SW_STR_ARG(change.before));
    sw_buf_str(out, change.after.n > 0 ? change.after : SW_STR("（空）"));
}
