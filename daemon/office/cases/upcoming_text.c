/* upcoming_text.c - prints `upcoming` for a terminal. A column for each field would be twice as
 * wide as the screen, so the last one has a row's cases and people, and below them its words. */
#include "api/output/result_table.h"
#include "base/text/i18n.h"
#include "base/text/scan.h"
#include "base/text/utf8.h"
#include "office/cases/outlook.h"

enum { LINE_WIDTH = 58 }; /* of the last column */

static const struct sw_result_field *field_of(const char *key)
{
    const struct sw_result_field *f;

    for (size_t i = 0; (f = sw_result_field_at(&sw_upcoming_type, i)) != NULL; i++) {
        if (strcmp(f->key, key) == 0)
            break;
    }
    SW_ASSERT(f != NULL);
    return f;
}

/* Appends a field's value between two signs, if the row has one. */
static void put(struct sw_buf *out, const char *before, const struct sw_json *row, const char *key,
                const char *after)
{
    const struct sw_json *value = sw_json_get(row, key);

    if (value == NULL || (value->kind == SW_JARRAY && value->count == 0))
        return;
    sw_buf_cstr(out, before);
    sw_result_cell(field_of(key)->type, value, out);
    sw_buf_cstr(out, after);
}

/* Appends `text` on new lines. They break only after punctuation, so no name is divided. */
static void put_wrapped(struct sw_buf *out, struct sw_str text)
{
    size_t width = LINE_WIDTH;

    for (size_t start = 0, at = 0; at < text.n;) {
        const int32_t c = sw_utf8_next(text, &at);
        const struct sw_str piece = sw_str_sub(text, start, at - start);

        if (at < text.n && c != ' ' && c != L'，' && c != L'。' && c != L'：' && c != L'；' &&
            c != L'、' && c != L'】')
            continue;
        if (width + sw_utf8_width(piece) > LINE_WIDTH) {
            sw_buf_cstr(out, out->n > 0 ? "\n" : "");
            width = 0;
        }
        sw_buf_str(out, piece);
        width += sw_utf8_width(piece);
        start = at;
    }
}

static void put_details(struct sw_buf *out, const struct sw_json *row)
{
    struct sw_buf whom = {0};

    put(&whom, "#", row, "case_numbers", " ");
    put(&whom, "", row, "area", " ");
    put(&whom, "", row, "household", " ");
    put(&whom, "", row, "old_level", "→");
    put(&whom, "", row, "level", " ");
    put(&whom, "(", row, "message_kind", ") ");
    put(&whom, sw_json_get(row, "message_kind") != NULL ? "→ " : "· ", row, "cadre", "");
    put_wrapped(out, sw_str_trim(sw_buf_view(&whom)));
    put_wrapped(out, sw_json_text(row, "text"));
    sw_buf_free(&whom);
}

void sw_upcoming_print(const struct sw_json *result, FILE *out)
{
    static const char *const keys[] = {"at", "count", "kind", "text"};
    struct sw_heading headings[SW_COUNTOF(keys)];
    struct sw_text_table *table;
    struct sw_buf cell = {0};

    for (size_t i = 0; i < SW_COUNTOF(keys); i++) {
        const struct sw_result_field *f = field_of(keys[i]);

        headings[i] = (struct sw_heading){sw_speaks_chinese() ? f->chinese : f->english,
                                          f->type->kind == SW_RESULT_INTEGER ? SW_ALIGN_RIGHT
                                                                             : SW_ALIGN_LEFT};
    }
    table = sw_text_table_new(headings, SW_COUNTOF(keys));
    for (const struct sw_json *row = sw_json_first(result, "items"); row != NULL; row = row->next) {
        for (size_t i = 0; i < SW_COUNTOF(keys); i++) {
            sw_buf_clear(&cell);
            if (i + 1 < SW_COUNTOF(keys))
                put(&cell, "", row, keys[i], "");
            else
                put_details(&cell, row);
            sw_text_table_add(table, sw_buf_view(&cell));
        }
    }
    sw_buf_free(&cell);
    sw_text_table_print(table, out);
    sw_result_print(&sw_upcoming_totals_type, result, out);
}
