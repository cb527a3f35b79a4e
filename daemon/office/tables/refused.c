/* refused.c - turns the records of refused rows back into a table. */
#include "office/tables/refused.h"
#include "base/text/csv.h"
#include "base/text/i18n.h"
#include "core/model/events/imported.h"
#include <ctype.h>
#include <shouwang/base/pseudonym.h>

struct sw_json *sw_refused_cell(struct sw_json *cell)
{
    return cell->kind == SW_JOBJECT && cell->first != NULL ? cell->first : cell;
}

struct sw_json *sw_refused_parse(struct sw_arena *arena, struct sw_str text)
{
    const struct sw_json *titles;
    const struct sw_json *cells;
    struct sw_json *record;

    if (!sw_is_row_notice(text, SW_ROW_REFUSED_KEY) ||
        sw_json_parse(arena, text, &record, NULL) != SW_OK)
        return NULL;
    titles = sw_json_get(record, "titles");
    cells = sw_json_get(record, "cells");
    return titles != NULL && cells != NULL && titles->count == cells->count ? record : NULL;
}

bool sw_refused_are_alike(const struct sw_json *a, const struct sw_json *b)
{
    const struct sw_json *x = sw_json_first(a, "titles");
    const struct sw_json *y = sw_json_first(b, "titles");

    while (x != NULL && y != NULL && sw_str_eq(x->text, y->text)) {
        x = x->next;
        y = y->next;
    }
    return x == NULL && y == NULL &&
           sw_str_eq(sw_json_text(a, "layout"), sw_json_text(b, "layout"));
}

static void put_cells(const struct sw_json *record, const char *key, struct sw_buf *out)
{
    const struct sw_json *list = sw_json_get(record, key);

    for (struct sw_json *cell = list->first; cell != NULL; cell = cell->next) {
        struct sw_str text = sw_refused_cell(cell)->text;
        enum sw_idno_fault fault;

        /* A long number's pseudonym is replaced later, so guard it like the number itself. */
        if (sw_pseudonym_is_idno(text, &fault))
            sw_buf_printf(out, "%s=\"%.*s\"", cell == list->first ? "" : ",", SW_STR_ARG(text));
        else
            sw_csv_put_text(out, text, cell == list->first);
    }
}

void sw_refused_put_header(const struct sw_json *record, struct sw_buf *out)
{
    sw_buf_cstr(out, "\xef\xbb\xbf"); /* Excel needs a byte order mark to read UTF-8 */
    put_cells(record, "titles", out);
    sw_buf_cstr(out, "," SW_LINE_TITLE "," SW_REASON_TITLE "," SW_KEY_TITLE "\r\n");
}

void sw_refused_put_row(const struct sw_json *record, struct sw_str why, struct sw_buf *out)
{
    struct sw_str sheet = sw_json_text(record, "sheet");
    struct sw_buf line = {0};

    sw_buf_printf(&line, "%.*s%s%lld", SW_STR_ARG(sheet), sheet.n > 0 ? " " : "",
                  (long long)sw_json_int(record, "line"));
    put_cells(record, "cells", out);
    sw_csv_put_text(out, sw_buf_view(&line), false);
    sw_csv_put_text(out, why, false);
    sw_csv_put_text(out, sw_json_text(record, SW_ROW_REFUSED_KEY), false);
    sw_buf_cstr(out, "\r\n");
    sw_buf_free(&line);
}

static struct sw_str office_word(struct sw_str name)
{
    static const char *const words[][2] = {{"household", "户"},
                                           {"person", "人员"},
                                           {"area", "地区"},
                                           {"cadre", "干部"},
                                           {"leader", "负责人"},
                                           {"team", "岗位"},
                                           {"idno", "身份证号"},
                                           {"time", "日期"},
                                           {"recordedtime", "报送日期"},
                                           {"subject", "对象"},
                                           {"person-idno", "身份证号"},
                                           {"phone", "电话"}};

    for (size_t i = 0; i < SW_COUNTOF(words); i++) {
        if (sw_str_is(name, words[i][0]))
            return sw_str(words[i][1]);
    }
    return name;
}

void sw_refused_reword(struct sw_str why, struct sw_str (*title_of)(const void *, struct sw_str),
                       const void *ctx, struct sw_buf *out)
{
    if (!sw_speaks_chinese()) {
        sw_buf_str(out, why);
        return;
    }
    for (size_t at = 0, n; at < why.n; at += n) {
        for (n = 0; at + n < why.n; n++) {
            unsigned char c = (unsigned char)why.p[at + n];

            if (c >= 0x80 || !(isalnum(c) || c == '_' || c == '.' || c == '-' || c == '~'))
                break;
        }
        if (n == 0) {
            sw_buf_char(out, why.p[at]);
            n = 1;
        } else {
            sw_buf_str(out, office_word(title_of(ctx, sw_str_sub(why, at, n))));
        }
    }
}
