/* layout_terms.c - the Chinese names of a layout's keys, and a layout as the lines of a table. */
#include "core/rules/layout_terms.h"
#include <shouwang/base/buf.h>

static const char *const terms[][2] = {
    {"registry.household", "农户名册"},
    {"registry.cadre", "干部名单"},
    {"feed", "部门"},
    {"event", "每一行记的是"},
    {"subject.idno", "身份证号"},
    {"subject.person", "人员编号"},
    {"subject.household", "户编号"},
    {"subject.area", "村名或地区编码"},
    {"place.county", "县"},
    {"place.township", "乡镇"},
    {"place.village", "村"},
    {"staff.name", "干部姓名"},
    {"staff.phone", "干部手机号"},
    {"staff.role", "角色"},
    {"staff.from", "开始日期"},
    {"staff.until", "结束日期"},
    {"staff.household", "结对户编号"},
    {"staff.head", "户主姓名"},
    {"staff.head_idno", "户主身份证号"},
    {"staff.head_number", "户主人员编号"},
    {"member", "人员编号"},
    {"head", "户主那一行"},
    {"time", "发生日期"},
    {"undated", "没有日期的算导入那天"},
    {"stated", "报送日期"},
    {"key", "单号（哪几列相同就是同一条）"},
    {"reverses", "被冲销的原单号"},
    {"refunds", "负数算退费"},
    {"skip", "不收的行"},
    {"cancelled", "算作废的行"},
    {"batch", "一份表就是一整批"},
    {"needs", "还要有的列"},
    {"header", "表里的"},
    {"value", "每一行都是"},
    {"unit", "表里没写单位时按"},
    {"add", "加上"},
    {"subtract", "减去"},
    {"empty", "空着算"},
    {"words", "其中"},
    {"is", "写着"},
    {"is_not", "不是"},
    {"idno", "身份证号"},
    {"name", "姓名"},
    {"kind", "种类"},
    {"reason", "原因"},
    {"payer", "报销渠道"},
};

struct sw_str sw_layout_term(struct sw_str key)
{
    for (size_t i = 0; i < SW_COUNTOF(terms); i++) {
        if (sw_str_is(key, terms[i][0]))
            return sw_str(terms[i][1]);
    }
    return key;
}

struct sw_str sw_layout_field_label(const struct sw_field *f)
{
    const bool has_label = f->label.n > 0 && !sw_str_eq(f->label, f->name);

    return has_label && !sw_str_is(f->name, "idno") ? f->label : sw_layout_term(f->name);
}

struct sw_str sw_layout_kind_label(const struct sw_schema *schema, struct sw_str event)
{
    const struct sw_stream *st = sw_schema_stream(schema, event);

    return st == NULL || st->facts ? sw_layout_term(event) : SW_LABEL_OR_NAME(st);
}

/* Appends a part's value in words. `f` is the field that it fills, or NULL. */
static void put_source(const struct sw_yaml *y, const struct sw_field *f, struct sw_buf *out)
{
    const bool is_words = sw_str_is(y->key, "words");

    if (y->kind == SW_YSCALAR) {
        const int item = f != NULL && f->type == SW_FENUM ? sw_enum_find(f->of, y->text) : -1;
        const struct sw_str text = item >= 0                     ? f->of->items[item].label
                                   : sw_str_is(y->text, "true")  ? SW_STR("是")
                                   : sw_str_is(y->text, "false") ? SW_STR("否")
                                                                 : y->text;

        sw_buf_printf(out, "“%.*s”", SW_STR_ARG(text));
    }
    for (const struct sw_yaml *m = y->first; m != NULL; m = m->next) {
        sw_buf_cstr(out, m == y->first ? "" : "，");
        if (is_words)
            sw_buf_printf(out, "“%.*s”算", SW_STR_ARG(m->key));
        else if (y->kind == SW_YMAP)
            sw_buf_str(out, sw_layout_term(m->key));
        put_source(m, f, out);
    }
}

/* Returns the field that a key under `fields:` or `members:` fills, or NULL. */
static const struct sw_field *field_of(const struct sw_schema *s, struct sw_str event,
                                       struct sw_str section, struct sw_str key)
{
    const struct sw_stream *st = sw_schema_stream(s, event);

    for (uint32_t i = 0; sw_str_is(section, "members") && i < s->n_person_fields; i++) {
        if (sw_str_eq(s->person_fields[i].name, key))
            return &s->person_fields[i];
    }
    if (!sw_str_is(section, "fields"))
        return NULL;
    return sw_stream_field(st != NULL ? st : &s->streams[SW_FACTS], key, NULL);
}

static struct sw_layout_line line_of(struct sw_str key, const struct sw_yaml *y,
                                     const struct sw_field *f, struct sw_arena *arena)
{
    struct sw_buf text = {0};

    put_source(y, f, &text);
    return (struct sw_layout_line){f != NULL ? sw_layout_field_label(f) : sw_layout_term(key),
                                   sw_buf_move(&text, arena)};
}

struct sw_layout_line sw_layout_line_at(const struct sw_schema *schema, const struct sw_yaml *root,
                                        uint32_t n, struct sw_arena *arena)
{
    const struct sw_yaml *event = sw_yaml_get(root, "event");

    for (const struct sw_yaml *y = event == NULL ? NULL : root->first; y != NULL; y = y->next) {
        if (y == event && n == 0)
            return (struct sw_layout_line){sw_layout_term(y->key),
                                           sw_layout_kind_label(schema, y->text)};
        if (y->kind != SW_YMAP && n-- == 0)
            return line_of(y->key, y, NULL, arena);
        for (const struct sw_yaml *m = y->first; y->kind == SW_YMAP && m != NULL; m = m->next) {
            if (n-- == 0)
                return line_of(
                    sw_arena_printf(arena, "%.*s.%.*s", SW_STR_ARG(y->key), SW_STR_ARG(m->key)), m,
                    field_of(schema, event->text, y->key, m->key), arena);
        }
    }
    return (struct sw_layout_line){SW_STR(""), SW_STR("")};
}
