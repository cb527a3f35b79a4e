/* table_origin.c - decides whether a sheet is known to be a certain list of benefits.
 *
 * A village's table of everybody may have any title that such a list has, and a wrong recipient
 * loses alerts. So the list must be known by something else: its name, its sending department, the
 * county's own layout, or a person's choice now or for an earlier file. */
#include "base/text/utf8.h"
#include "office/tables/table_internal.h"
#include <shouwang/base/hash.h>

/* ---- names -------------------------------------------------------------------------------- */

static struct sw_str file_name(const struct table_sheet *t)
{
    return sw_str(t->file->request.name == NULL ? "" : t->file->request.name);
}

static bool contains(struct sw_str text, struct sw_str part)
{
    return part.n > 0 && text.n >= part.n && memmem(text.p, text.n, part.p, part.n) != NULL;
}

/* Returns what a layout's name says after the department, such as 低保 of 民政局-低保. */
static struct sw_str topic_of(const struct sw_layout *l)
{
    const char *dash = memrchr(l->name.p, '-', l->name.n);
    struct sw_str topic =
        dash == NULL ? l->name : sw_str_sub(l->name, (size_t)(dash + 1 - l->name.p), l->name.n);

    if (topic.n > strlen("名单"))
        sw_str_drop_end(&topic, "名单");
    return topic;
}

static bool mentions(struct sw_str name, const struct sw_layout *l)
{
    struct sw_str label = l->stream->label;

    return contains(name, topic_of(l)) ||
           (sw_str_drop_end(&label, "名单") && contains(name, label));
}

bool table_is_hinted(const struct table_sheet *t, const struct sw_layout *l)
{
    return mentions(file_name(t), l) || mentions(t->name, l);
}

/* Checks whether a name speaks of other people than recipients, as 取消低保名单 does. */
static bool names_others(struct sw_str name)
{
    static const char *const words[] = {"取消", "停发", "停保", "退出", "退保", "清退", "注销",
                                        "申请", "拟",   "未享", "未纳", "非",   "全村", "全体",
                                        "村民", "户籍", "摸底", "排查", "死亡"};

    for (size_t i = 0; i < SW_COUNTOF(words); i++) {
        if (sw_str_has(name, words[i]))
            return true;
    }
    return false;
}

/* Checks whether a name mentions the layout's list, and not as a part of a longer topic. */
static bool stands_for(const struct table_sheet *t, struct sw_str name, const struct sw_layout *l)
{
    const struct sw_layouts *all = t->file->request.layouts;

    for (size_t i = 0; i < all->n; i++) {
        const struct sw_layout *other = all->layout[i];

        if (other->stream != l->stream && contains(name, topic_of(other)) &&
            contains(topic_of(other), topic_of(l)))
            return false;
    }
    return mentions(name, l);
}

/* ---- earlier choices ---------------------------------------------------------------------- */

/* Appends the letters and Chinese characters of a file's name that stay from month to month. */
static void put_stem(struct sw_str name, struct sw_buf *out)
{
    const char *point = name.n == 0 ? NULL : memrchr(name.p, '.', name.n);

    name.n = point == NULL ? name.n : (size_t)(point - name.p);
    for (size_t at = 0; at < name.n;) {
        const size_t from = at;
        const int32_t c = sw_utf8_next(name, &at);
        const struct sw_str letter = sw_str_sub(name, from, at - from);

        if ((c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') ||
            (c >= 0x4e00 && c <= 0x9fff &&
             !contains(SW_STR("年月日份一二三四五六七八九十"), letter)))
            sw_buf_str(out, letter);
    }
}

static struct sw_str hash_of(struct table_sheet *t, struct sw_buf *text)
{
    const uint64_t hash = sw_siphash((struct sw_hash_key){1, 2}, text->p, text->n);

    sw_buf_free(text);
    return sw_arena_printf(&t->head_arena, "%016llx", (unsigned long long)hash);
}

/* Returns a hash of the names of file and sheet, or an empty text if any file might have them. */
static struct sw_str name_hash(struct table_sheet *t)
{
    static const char *const defaults[] = {"新建", "工作簿", "未命名", "Book"};
    struct sw_buf stem = {0};

    for (size_t i = 0; i < SW_COUNTOF(defaults); i++) {
        if (sw_str_has(file_name(t), defaults[i]))
            return SW_STR("");
    }
    put_stem(file_name(t), &stem);
    if (stem.n == 0)
        return SW_STR("");
    put_stem(t->name, &stem);
    return hash_of(t, &stem);
}

static struct sw_str titles_hash(struct table_sheet *t, size_t header_row)
{
    struct sw_buf titles = {0};

    sw_buf_char(&titles, '\n');
    for (size_t i = 0; i < t->bare[header_row].n; i++) {
        if (t->bare[header_row].field[i].n > 0)
            sw_buf_printf(&titles, "%.*s\n", SW_STR_ARG(t->bare[header_row].field[i]));
    }
    return hash_of(t, &titles);
}

bool table_was_chosen(struct table_sheet *t, const struct table_match *m)
{
    const struct sw_json *choice = t->file->request.choices;
    struct sw_str titles, name;
    bool is_chosen = false;

    if (choice == NULL || m->lacks > 0 || !sw_layout_lists_benefit(m->layout))
        return false;
    titles = titles_hash(t, m->to - 1);
    name = name_hash(t);
    for (; choice != NULL; choice = choice->next) {
        if (sw_str_eq(sw_json_text(choice, "titles"), titles) &&
            ((name.n > 0 && sw_str_eq(sw_json_text(choice, "name"), name)) ||
             (m->is_set_apart && !names_others(file_name(t)))))
            is_chosen = sw_str_eq(sw_json_text(choice, "layout"), m->layout->name);
    }
    return is_chosen;
}

void sw_table_put_choices(const struct sw_table *t, struct sw_jw *w)
{
    for (size_t i = 0; i < t->sheets.n; i++) {
        struct table_sheet *sheet = t->sheets.at[i];

        if (!sheet->is_chosen || sheet->is_rest || !sw_layout_lists_benefit(sheet->layout))
            continue;
        sw_jw_object(w);
        sw_jw_member(w, "layout", sheet->layout->name);
        sw_jw_member(w, "titles", titles_hash(sheet, sheet->head_to - 1));
        sw_jw_member(w, "name", name_hash(sheet));
        sw_jw_end(w);
    }
}

/* ---- the decision ------------------------------------------------------------------------- */

bool table_is_known_list(const struct table_sheet *t, const struct sw_layout *l)
{
    const struct sw_table_request *rq = &t->file->request;

    if (!l->is_shipped)
        return true;
    if (names_others(file_name(t)) || names_others(t->name))
        return false;
    return (rq->feed != NULL && sw_str_is(l->feed, rq->feed)) || stands_for(t, file_name(t), l) ||
           stands_for(t, t->name, l);
}

bool table_is_other_sheet(const struct table_sheet *t, const struct sw_layout *l)
{
    const struct sw_layouts *all = t->file->request.layouts;
    bool is_other = names_others(t->name);

    for (size_t i = 0; i < all->n; i++)
        is_other |= sw_layout_lists_benefit(all->layout[i]) &&
                    all->layout[i]->stream != l->stream && stands_for(t, t->name, all->layout[i]);
    return t->file->has_several && is_other &&
           (names_others(t->name) || !stands_for(t, t->name, l));
}
