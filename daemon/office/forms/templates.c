/* templates.c - the list of paper forms, and the checking and filling of their templates. */
#include "base/text/utf8.h"
#include "core/rules/messages/texts.h"
#include "core/rules/settings.h"
#include "core/rules/term.h"
#include "forms.h"

enum { TEMPLATE_BYTES_MAX = 6000, LABEL_SHOWN = 30 };

const struct sw_form sw_forms[] = {
    {"application", "申请表", SW_FORM_CONSENT, .pages = 1},
    {"check", "核查表", SW_FORM_CHECK, .pages = 1},
    {"review", "评议记录", SW_FORM_REVIEW, .pages = 1},
    {"notice", "公示", SW_FORM_REVIEW, .pages = 1, .is_public = true},
    {"approval", "审批表", SW_FORM_APPROVAL, .pages = 1},
    {"exit_review", "消除评议记录", SW_FORM_REVIEW, .pages = 1, .is_exit = true},
    {"exit_notice", "消除公示", SW_FORM_REVIEW, .pages = 1, .is_exit = true, .is_public = true},
    {"exit_approval", "消除审批表", SW_FORM_APPROVAL, .pages = 1, .is_exit = true},
    {"card", "明白卡", SW_FORM_NO_STEP, .pages = 1},
    {"file", "个案档案", SW_FORM_CLOSING, .pages = 2},
    {0},
};

static const unsigned char shipped[] = {
#embed "templates.txt"
};

struct sw_str sw_form_default(struct sw_arena *arena, const struct sw_form *form)
{
    const struct sw_str heading = sw_arena_printf(arena, "[%s]", form->name);
    struct sw_str rest = {(const char *)shipped, sizeof(shipped)};
    struct sw_buf out = {0};
    bool is_inside = false;

    for (struct sw_str line; sw_str_split(&rest, '\n', &line);) {
        if (line.n > 0 && line.p[0] == '[')
            is_inside = sw_str_eq(heading, line);
        else if (is_inside)
            sw_buf_printf(&out, "%.*s\n", (int)line.n, line.p);
    }
    return sw_str_trim(sw_buf_move(&out, arena));
}

/* Returns the template in force: the county's own, or else the built-in one. */
static struct sw_str template_in_use(const struct sw_ruleset *rules, struct sw_arena *arena,
                                     const struct sw_form *form)
{
    const struct sw_yaml *all = sw_settings_of(rules, SW_FORM_SETTINGS);
    const struct sw_yaml *own = all == NULL ? NULL : sw_yaml_get(all, form->name);

    return own == NULL ? sw_form_default(arena, form) : own->text;
}

/* ---- placeholders ------------------------------------------------------------------------- */

/* Returns the placeholder with this label, or NULL if there is none that the form may show. */
static const struct sw_placeholder *find_placeholder(const struct sw_form *form,
                                                     struct sw_str label)
{
    for (const struct sw_placeholder *p = sw_placeholders; p->label != NULL; p++) {
        if (sw_str_is(label, p->label) && (p->is_public || !form->is_public))
            return p;
    }
    return NULL;
}

enum sw_code sw_form_check(const struct sw_form *form, struct sw_str text, struct sw_err *err)
{
    struct sw_str line, before, label;

    if (text.n > TEMPLATE_BYTES_MAX)
        return sw_fail(err, SW_EINVALID,
                       _("the template is too long for its page; shorten it to %d bytes"),
                       TEMPLATE_BYTES_MAX);
    for (int n = 1; sw_str_split(&text, '\n', &line); n++) {
        while (sw_wording_next(&line, &before, &label)) {
            if (find_placeholder(form, label) == NULL)
                return sw_fail(err, SW_EINVALID,
                               _("line %d: this form cannot show {{%.*s}}; use one of its listed "
                                 "placeholders"),
                               n, SW_STR_ARG(sw_utf8_prefix(label, LABEL_SHOWN)));
        }
        if (sw_str_has(line, "{{"))
            return sw_fail(err, SW_EINVALID, _("line %d: add the }} that closes {{"), n);
    }
    return SW_OK;
}

/* ---- filling ------------------------------------------------------------------------------ */

struct filling {
    const struct sw_form *form;
    const struct sw_json *values;
    const struct sw_json
        *family; /* the values of the family that a line is about; NULL for the note */
    const struct sw_json *item; /* the member or step of a repeated line, or NULL */
    const struct sw_result *out;
};

#define CELL(FIELD, FIELD_IF)                                                                      \
    FIELD("is_heading", BOOLEAN, is_heading, NULL)                                                 \
    FIELD("text", TEXT, sw_buf_view(&out), NULL)

static const struct sw_result_type cell_type = {"FormCell", SW_FIELDS(CELL)};

static void put_cell(const struct filling *f, struct sw_str cell)
{
    bool is_heading = f->family != NULL && cell.n > 0 && !sw_str_has(cell, "{{");
    struct sw_buf out = {0};
    struct sw_str before, label;

    while (sw_wording_next(&cell, &before, &label)) {
        const struct sw_placeholder *p = find_placeholder(f->form, label);
        const struct sw_json *value = p == NULL ? NULL
                                                : sw_json_get(p->list != NULL    ? f->item
                                                              : p->is_per_family ? f->family
                                                                                 : f->values,
                                                              p->key);

        sw_buf_str(&out, before);
        if (value != NULL)
            sw_buf_str(&out, value->text);
    }
    sw_buf_str(&out, cell);
    sw_reword(f->out->rules, &out, 0);
    SW_PUT_OBJECT(f->out, CELL);
    sw_buf_free(&out);
}

static void put_cells(const struct filling *f, struct sw_str line)
{
    struct sw_str cell;

    while (sw_str_split(&line, '|', &cell))
        put_cell(f, sw_str_trim(cell));
}

static const struct sw_result_type style_type = {
    "FormLineStyle",
    SW_CHOICES(SW_CHOICE("title", "标题"), SW_CHOICE("right", "靠右"),
               SW_CHOICE("tall", "加高的表格行"), SW_CHOICE("row", "表格行"),
               SW_CHOICE("item", "条目"), SW_CHOICE("text", "正文"), SW_CHOICE("note", "附注"))};

#define LINE(FIELD, FIELD_IF)                                                                      \
    FIELD("style", ENUM(style_type), sw_str(style), NULL)                                          \
    FIELD("form_cells", LIST(OBJECT(cell_type)), put_cells(f, line), NULL)

const struct sw_result_type sw_form_line_type = {"FormLine", SW_FIELDS(LINE)};

static void put_note(const struct filling *f, struct sw_str line)
{
    const char *style = "note";

    SW_PUT_OBJECT(f->out, LINE);
}

static void put_line(const struct filling *f, struct sw_str line)
{
    const char *style = sw_str_drop_front(&line, "#")   ? "title"
                        : sw_str_drop_front(&line, ">") ? "right"
                        : sw_str_drop_front(&line, "+") ? "tall"
                        : sw_str_has(line, "|")         ? "row"
                        : f->item != NULL               ? "item"
                                                        : "text";

    SW_PUT_OBJECT(f->out, LINE);
}

/* Returns the first item of the list over which a line repeats, or NULL. */
static const struct sw_json *first_item(const struct filling *f, struct sw_str line)
{
    struct sw_str before, label;

    while (sw_wording_next(&line, &before, &label)) {
        const struct sw_placeholder *p = find_placeholder(f->form, label);

        if (p != NULL && p->list != NULL)
            return sw_json_first(f->values, p->list);
    }
    return NULL;
}

static bool is_per_family(const struct sw_form *form, struct sw_str line)
{
    struct sw_str before, label;

    while (sw_wording_next(&line, &before, &label)) {
        const struct sw_placeholder *p = find_placeholder(form, label);

        if (p != NULL && p->is_per_family)
            return true;
    }
    return false;
}

void sw_form_fill(const struct sw_result *out, struct sw_arena *arena, const struct sw_form *form,
                  const struct sw_json *values)
{
    struct filling f = {.form = form, .values = values, .out = out};
    struct sw_str rest = template_in_use(out->rules, arena, form);
    struct sw_str line;

    while (sw_str_split(&rest, '\n', &line)) {
        line = sw_str_trim(line);
        if (line.n == 0)
            continue;
        f.family = values;
        f.item = first_item(&f, line);
        do
            put_line(&f, line);
        while (f.item != NULL && (f.item = f.item->next) != NULL);
        while ((f.family = f.family->next) != NULL && is_per_family(form, line))
            put_line(&f, line);
    }
    f.family = NULL;
    if (sw_json_text(values, "note").n > 0)
        put_note(&f, sw_json_text(values, "note"));
}
