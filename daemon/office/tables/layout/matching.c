/* matching.c - samples an unknown table, and writes the layout for a clerk's choice of columns. */
#include "office/tables/layout/matching.h"
#include "base/text/i18n.h"
#include "base/text/utf8.h"
#include "core/rules/describe/layout_terms.h"
#include "layout_internal.h"
#include "office/tables/table_internal.h"

enum { SAMPLE_SHEETS = 4, SAMPLE_ROWS = 5, SAMPLE_COLUMNS = 200, SAMPLE_CELL_BYTES = 90 };
enum { SAMPLE_WORDS = 30 }; /* a column with more different cells is no choice among words */

/* ---- the sample --------------------------------------------------------------------------- */

static size_t count_filled(const struct table_row *row)
{
    size_t n = 0;

    for (size_t i = 0; i < row->n; i++)
        n += row->field[i].n > 0;
    return n;
}

/* Returns the index of the likely header: the first row that is nearly as full as the fullest. */
static size_t guess_header(const struct table_sheet *t)
{
    size_t most = 0;
    size_t i = 0;

    for (size_t k = 0; k < t->n_top; k++)
        most = count_filled(&t->top[k]) > most ? count_filled(&t->top[k]) : most;
    while (4 * count_filled(&t->top[i]) < 3 * most)
        i++;
    return i;
}

static void put_cells(struct sw_jw *w, const struct table_row *row, size_t width, size_t bytes)
{
    for (size_t i = 0; i < width && i < SAMPLE_COLUMNS; i++)
        sw_jw_str(w, sw_utf8_cut(table_at(row, i), bytes));
}

static const struct sw_result_type row_type = {.kind = SW_RESULT_LIST, .element = SW_TYPE_TEXT};

static void put_rows(struct sw_jw *w, const struct table_sheet *t, size_t head)
{
    for (size_t i = head + 1; i < t->n_top && i <= head + SAMPLE_ROWS; i++) {
        sw_jw_array(w);
        put_cells(w, &t->top[i], t->top[head].n, SAMPLE_CELL_BYTES);
        sw_jw_end(w);
    }
}

/* Writes the different cells of each column, from all rows below the header. */
static void put_words(struct sw_jw *w, struct table_sheet *t, size_t head)
{
    const size_t width = t->top[head].n < SAMPLE_COLUMNS ? t->top[head].n : SAMPLE_COLUMNS;
    struct sw_intern *words = SW_ARENA_ARRAY(&t->head_arena, struct sw_intern, width + 1);
    struct sw_err err;

    for (size_t i = 0; i < width; i++)
        sw_intern_init(&words[i], (struct sw_hash_key){5, 6});
    t->head_to = head + 1;
    for (bool good = table_rewind(t, &err) == SW_OK; good && table_next_row(t);) {
        for (size_t i = 0; i < width; i++) {
            const struct sw_str cell = sw_cell_clean(table_at(&t->row, i));

            if (cell.n > 0 && cell.n <= SAMPLE_CELL_BYTES && words[i].count <= SAMPLE_WORDS)
                sw_intern_add(&words[i], cell);
        }
    }
    for (size_t i = 0; i < width; i++) {
        sw_jw_array(w);
        for (uint32_t k = 0; words[i].count <= SAMPLE_WORDS && k < words[i].count; k++)
            sw_jw_str(w, sw_intern_text(&words[i], k));
        sw_jw_end(w);
        sw_intern_free(&words[i]);
    }
}

#define OFFER(FIELD, FIELD_IF)                                                                     \
    FIELD("name", TEXT, name, NULL)                                                                \
    FIELD_IF(unit != NULL, "unit", TEXT, sw_str(unit),                                             \
             .description = "The sheet lacks a unit of money, and this choice gives it one.")      \
    FIELD_IF(missing.n > 0, "missing_titles", TEXT, sw_buf_view(&missing),                         \
             .description = "Without these columns, the layout cannot read the sheet.")

static const struct sw_result_type offer_type = {"OfferedLayout", SW_FIELDS(OFFER)};

static void put_offer(struct sw_jw *w, struct table_sheet *t, const struct table_match *m,
                      const char *unit)
{
    const struct sw_str name = unit == NULL ? m->layout->name
                                            : sw_arena_printf(&t->head_arena, "%.*s/%s",
                                                              SW_STR_ARG(m->layout->name), unit);
    struct sw_buf missing = {0};

    table_put_missing(m, &missing);
    SW_PUT_OBJECT(&(struct sw_result){.w = w}, OFFER);
    sw_buf_free(&missing);
}

static void put_offers(struct sw_jw *w, struct table_sheet *t)
{
    struct table_match *m;
    const size_t n = table_rank_layouts(t, false, &m);
    struct sw_err err;

    if (n > 0 && m->lacks == 0 && table_take_header(t, m, &err) == SW_OK &&
        table_find_units(t, &err) == SW_ENOTFOUND) {
        put_offer(w, t, m, "元");
        put_offer(w, t, m, "万元");
        return;
    }
    for (size_t i = 0; i < n && i < TABLE_OFFERS; i++)
        put_offer(w, t, &m[i], NULL);
}

#define SHEET(FIELD, FIELD_IF)                                                                     \
    FIELD("sheet", TEXT, t->name, NULL)                                                            \
    FIELD("line", INTEGER, t->top[head].line, .description = "The line of the likely header.")     \
    FIELD("titles", LIST(TEXT),                                                                    \
          put_cells(w, &t->top[head], t->top[head].n, 3 * SAMPLE_CELL_BYTES), NULL)                \
    FIELD("first_rows", LIST(OBJECT(row_type)), put_rows(w, t, head), NULL)                        \
    FIELD("column_words", LIST(OBJECT(row_type)), put_words(w, t, head),                           \
          .description = "The different cells of each whole column; none if there are over 30.")   \
    FIELD("nearest_layouts", LIST(OBJECT(offer_type)), put_offers(w, t),                           \
          .description = "At most three, the nearest first. `upload retry` takes a name.")

const struct sw_result_type sw_sheet_sample_type = {"SheetSample", SW_FIELDS(SHEET)};

static void put_sheet(struct sw_jw *w, struct table_sheet *t)
{
    size_t head = guess_header(t);

    SW_PUT_OBJECT(&(struct sw_result){.w = w}, SHEET);
}

/* Writes the sample of one table. Returns false if it is hidden or empty. */
static bool put_table(struct sw_jw *w, struct sw_table *file, size_t index, struct table_span span)
{
    const struct sw_grid_sheet *sheet = &sw_grid_facts(file->grid)->sheets[index];
    struct table_sheet t = {.file = file, .index = index, .name = sheet->name, .span = span};
    struct sw_err err;
    const bool has_rows = !sheet->is_hidden && table_read_top(&t, &err) == SW_OK && t.n_top > 0;

    if (has_rows)
        put_sheet(w, &t);
    sw_arena_free(&t.head_arena);
    sw_arena_free(&t.row_arena);
    return has_rows;
}

size_t sw_table_sample_unread(struct sw_table *t, struct sw_jw *w)
{
    size_t shown = 0;

    sw_jw_array(w);
    for (size_t i = 0; i < t->gaps.n && shown < SAMPLE_SHEETS; i++)
        shown += put_table(w, t, t->gaps.at[i].sheet, t->gaps.at[i].span);
    for (size_t i = 0; i < t->sheets.n && shown < SAMPLE_SHEETS; i++) {
        if (t->sheets.at[i]->needs_matching)
            shown += put_table(w, t, t->sheets.at[i]->index, t->sheets.at[i]->span);
    }
    sw_jw_end(w);
    return shown;
}

void sw_table_sample(struct sw_str bytes, const struct sw_table_request *request, struct sw_jw *w)
{
    struct sw_table file = {.request = *request};
    struct sw_err err;
    size_t n = sw_grid_open(&file.grid, bytes, request->charset, &err) == SW_OK
                   ? sw_grid_facts(file.grid)->n_sheets
                   : 0;

    sw_jw_array(w);
    for (size_t i = 0, shown = 0; i < n && shown < SAMPLE_SHEETS; i++)
        shown += put_table(w, &file, i, (struct table_span){0});
    sw_jw_end(w);
    sw_grid_close(file.grid);
}

/* ---- targets ------------------------------------------------------------------------------ */

static const struct sw_result_type target_kind = {
    "LayoutTargetKind",
    SW_CHOICES(SW_CHOICE("money", "金额"), SW_CHOICE("int", "整数"), SW_CHOICE("number", "数"),
               SW_CHOICE("bool", "是否"), SW_CHOICE("date", "日期"), SW_CHOICE("string", "文字"),
               SW_CHOICE("person", "人员"), SW_CHOICE("area", "地区"), SW_CHOICE("enum", "选项"))};

struct target {
    struct sw_str name, label;
    const char *kind;
    bool is_required;
    const struct sw_enum *values; /* NULL unless it is an enum */
};

static void put_values(struct sw_jw *w, const struct sw_enum *values)
{
    for (size_t i = 0; values != NULL && i < values->n; i++) {
        sw_jw_key_str(w, values->items[i].name);
        sw_jw_str(w, values->items[i].label);
    }
}

#define TARGET(FIELD, FIELD_IF)                                                                    \
    FIELD("name", TEXT, t.name, NULL)                                                              \
    FIELD("label", TEXT, t.label, NULL)                                                            \
    FIELD("kind", ENUM(target_kind), sw_str(t.kind), NULL)                                         \
    FIELD("is_required", BOOLEAN, t.is_required, NULL)                                             \
    FIELD("is_subject", BOOLEAN, sw_str_starts(t.name, SW_STR("subject.")), NULL)                  \
    FIELD("value_labels", MAP(TEXT), put_values(w, t.values), NULL)

const struct sw_result_type sw_layout_target_type = {"LayoutTarget", SW_FIELDS(TARGET)};

static void write_target(struct sw_jw *w, struct target t)
{
    SW_PUT_OBJECT(&(struct sw_result){.w = w}, TARGET);
}

static void put_target(struct sw_jw *w, const char *name, bool is_required)
{
    const char *kind = strcmp(name, "time") == 0     ? "date"
                       : strcmp(name, "status") == 0 ? "bool"
                                                     : "string";

    write_target(
        w, (struct target){sw_str(name), sw_layout_term(sw_str(name)), kind, is_required, NULL});
}

static void put_fields(struct sw_jw *w, const char *section, const struct sw_field *f, uint32_t n,
                       bool may_be_required)
{
    static const char *const types[] = {
        [SW_FMONEY] = "money",   [SW_FINT] = "int",   [SW_FNUMBER] = "number",
        [SW_FBOOL] = "bool",     [SW_FDATE] = "date", [SW_FSTRING] = "string",
        [SW_FPERSON] = "person", [SW_FAREA] = "area", [SW_FENUM] = "enum"};
    /* The fields that the subject or the place fills, and those that merge, split or move
     * households. */
    static const char implied[] =
        " person household area into from moved_to national_id was_mistaken ";
    struct sw_arena arena = {0};

    for (; n > 0; n--, f++) {
        if (strstr(implied, sw_arena_printf(&arena, " %.*s ", SW_STR_ARG(f->name)).p) != NULL)
            continue;
        write_target(w,
                     (struct target){
                         .name = sw_arena_printf(&arena, "%s.%.*s", section, SW_STR_ARG(f->name)),
                         .label = sw_layout_field_label(f),
                         .kind = types[f->type],
                         .is_required = may_be_required && !f->optional,
                         .values = f->type == SW_FENUM ? f->of : NULL,
                     });
    }
    sw_arena_free(&arena);
}

static void put_resident_targets(struct sw_jw *w, const struct sw_schema *s)
{
    put_target(w, "subject.household", true);
    put_target(w, "place.county", false);
    put_target(w, "place.township", false);
    put_target(w, "place.village", true);
    put_target(w, "member", false);
    put_fields(w, "fields", s->household_fields, s->n_household_fields, false);
    put_fields(w, "members", s->person_fields, s->n_person_fields, false);
}

static void put_staff_targets(struct sw_jw *w)
{
    for (size_t i = 0; i < SW_STAFF_COLUMNS; i++) {
        char name[32];

        snprintf(name, sizeof(name), "staff.%s", layout_staff_keys[i]);
        if (i != SW_STAFF_JOB)
            put_target(w, name, i <= SW_STAFF_PHONE);
    }
    put_target(w, "place.township", false);
    put_target(w, "place.village", false);
}

static void put_event_targets(struct sw_jw *w, const struct sw_stream *st)
{
    bool is_list = st->replaces != SW_REPLACES_NONE;

    if (st->scope == SW_AREA) {
        put_target(w, "subject.area", true);
    } else {
        put_target(w, "subject.idno", false);
        put_target(w, "subject.person", false);
    }
    if (st->scope == SW_HOUSEHOLD && sw_stream_field(st, SW_STR("person"), NULL) == NULL)
        put_target(w, "subject.household", false);
    put_target(w, "time", true);
    put_target(w, "key", is_list);
    put_target(w, is_list ? "stated" : "reverses", false);
    if (sw_stream_lists_benefit(st))
        put_target(w, "status", false);
    put_fields(w, "fields", st->fields, st->n_fields, true);
}

bool sw_layout_targets(const struct sw_schema *schema, struct sw_str event, struct sw_jw *w)
{
    const struct sw_stream *st = sw_schema_stream(schema, event);

    if (sw_str_is(event, LAYOUT_RESIDENTS))
        put_resident_targets(w, schema);
    else if (sw_str_is(event, LAYOUT_STAFF))
        put_staff_targets(w);
    else if (st != NULL && !st->of_engine && !st->facts)
        put_event_targets(w, st);
    else
        return false;
    return true;
}

/* ---- writing a layout --------------------------------------------------------------------- */

/* Appends a value. JSON is valid YAML, and its quoting keeps any title from being read as syntax.
 */
static void put_value(struct sw_buf *out, const struct sw_json *v)
{
    sw_jw_value(&(struct sw_jw){.out = out}, v);
}

static void put_text(struct sw_buf *out, struct sw_str text)
{
    sw_jw_str(&(struct sw_jw){.out = out}, text);
}

/* Appends the map `section`, with all columns whose target is section.NAME. */
static void put_section(struct sw_buf *out, const struct sw_json *columns, const char *section,
                        bool has_fields)
{
    bool is_open = false;

    for (const struct sw_json *m = columns->first; m != NULL; m = m->next) {
        bool is_title = has_fields && m->kind == SW_JSTRING;
        struct sw_str name = m->key;

        if (!sw_str_drop_front(&name, section) || !sw_str_drop_front(&name, "."))
            continue;
        sw_buf_printf(out, "%s%s  %.*s: %s", is_open ? "" : section, is_open ? "" : ":\n",
                      SW_STR_ARG(name), is_title ? "{header: " : "");
        put_value(out, m);
        sw_buf_cstr(out, is_title ? "}\n" : "\n");
        is_open = true;
    }
}

/* Appends the condition for the row of a head. If only heads are named, every row is one. */
static void put_head(struct sw_buf *out, const struct sw_json *columns)
{
    const struct sw_str relation = sw_json_text(columns, "members.relation");
    const struct sw_str head = sw_json_text(columns, "fields.name");
    const struct sw_str member = sw_json_text(columns, "members.name");

    if (relation.n == 0 && (head.n == 0 || (member.n > 0 && !sw_str_eq(member, head))))
        return;
    sw_buf_cstr(out, "head: [{header: ");
    put_text(out, relation.n > 0 ? relation : head);
    sw_buf_cstr(out, relation.n > 0 ? ", is: [户主, 本人]}]\n" : ", is_not: [(空白)]}]\n");
}

/* Checks whether a type's rows are bills, in whose tables a negative amount is a refund. */
static bool is_bill(const struct sw_stream *st)
{
    return st != NULL && st->large != 0 && st->replaces == SW_REPLACES_NONE;
}

void sw_layout_put(struct sw_buf *out, const struct sw_schema *schema, struct sw_str feed,
                   const struct sw_json *matching)
{
    const struct sw_json *columns = sw_json_get(matching, "columns");
    struct sw_str event = sw_json_text(matching, "event");
    const struct sw_stream *st = sw_schema_stream(schema, event);

    sw_buf_cstr(out, "feed: ");
    put_text(out, feed);
    sw_buf_cstr(out, "\nevent: ");
    put_text(out, event);
    sw_buf_char(out, '\n');
    put_section(out, columns, "subject", false);
    put_section(out, columns, "staff", false);
    put_section(out, columns, "place", false);
    for (const struct sw_json *m = columns->first; m != NULL; m = m->next) {
        const bool is_one_key = sw_str_is(m->key, "key") && m->kind == SW_JSTRING;
        const bool is_title = sw_str_is(m->key, "status") && m->kind == SW_JSTRING;

        if (sw_str_has(m->key, "."))
            continue;
        sw_buf_printf(out, "%.*s: %s", SW_STR_ARG(m->key),
                      is_one_key ? "["
                      : is_title ? "{header: "
                                 : "");
        put_value(out, m);
        sw_buf_cstr(out, is_one_key ? "]\n" : is_title ? "}\n" : "\n");
    }
    /* Without that column, sw_layouts_add_saved() implies the key. */
    if (is_bill(st) && sw_json_get(columns, "reverses") != NULL &&
        sw_json_get(columns, "refunds") == NULL)
        sw_buf_cstr(out, "refunds: true\n");
    if (sw_str_is(event, LAYOUT_RESIDENTS) && sw_json_get(columns, "head") == NULL)
        put_head(out, columns);
    put_section(out, columns, "fields", true);
    put_section(out, columns, "members", true);
}

/* Checks that a key under `columns` has the form of a target, so that it can be written unquoted.
 */
static bool is_target(struct sw_str key)
{
    struct sw_str section;

    if (!sw_is_name(key, true) || !sw_str_has(key, "."))
        return sw_is_name(key, false) && !sw_str_is(key, "owner");
    sw_str_split(&key, '.', &section);
    return sw_str_is(section, "subject") || sw_str_is(section, "place") ||
           sw_str_is(section, "staff") || sw_str_is(section, "fields") ||
           sw_str_is(section, "members");
}

enum sw_code sw_layout_write(const struct sw_schema *schema, struct sw_str name,
                             const struct sw_json *matching, struct sw_buf *out, struct sw_err *err)
{
    const struct sw_stream *st = sw_schema_stream(schema, sw_json_text(matching, "event"));
    const struct sw_json *columns = sw_json_get(matching, "columns");
    struct sw_diag diag = {0};
    struct sw_buf text = {0};
    enum sw_code rc = SW_OK;

    if (columns == NULL || columns->kind != SW_JOBJECT)
        return sw_fail(err, SW_EINVALID, _("the matching needs an object \"columns\""));
    for (const struct sw_json *m = columns->first; m != NULL; m = m->next) {
        if (!is_target(m->key))
            return sw_fail(err, SW_EINVALID, _("no column can fill %.*s"), SW_STR_ARG(m->key));
    }
    sw_buf_cstr(&text, "# 由对应表头生成，写法见手册“表格的格式”。\n");
    sw_layout_put(&text, schema, st != NULL && !st->facts ? st->feed : SW_STR("农业农村局"),
                  matching);
    sw_layout_free(sw_layout_parse(name, sw_buf_view(&text), schema, &diag));
    if (diag.errors + diag.warnings > 0)
        rc = sw_fail(err, SW_EINVALID, "%s", diag.first->message.p);
    else
        sw_buf_str(out, sw_buf_view(&text));
    sw_diag_free(&diag);
    sw_buf_free(&text);
    return rc;
}

bool sw_layout_only_adds_bad_news(const struct sw_schema *schema, struct sw_str text)
{
    struct sw_diag diag = {0};
    struct sw_layout *l = sw_layout_parse(SW_STR(""), text, schema, &diag);
    const bool only_adds = l != NULL && l->stream->is_bad_news &&
                           l->stream->replaces == SW_REPLACES_NONE && !l->batch &&
                           !l->has_refunds && l->reverses_column == SIZE_MAX &&
                           l->n_cancelled + l->n_skip + l->n_footer + l->n_blank == 0;

    sw_layout_free(l);
    sw_diag_free(&diag);
    return only_adds;
}

/* Gives a staff list without `roles:` the titles that another layout has, if any. */
static void borrow_roles(struct sw_layout *l, const struct sw_layout *other)
{
    if (l->kind != SW_LAYOUT_STAFF || l->n_roles > 0 || other->n_roles == 0)
        return;
    l->role = SW_ARENA_ARRAY(&l->arena, struct sw_layout_role, other->n_roles);
    for (size_t i = 0; i < other->n_roles; i++) {
        if (other->role[i].titles.column == SIZE_MAX)
            l->role[l->n_roles++] = other->role[i];
    }
}

void sw_layouts_add_saved(struct sw_layouts *all, const struct sw_schema *schema,
                          struct sw_str name, struct sw_str text)
{
    struct sw_diag diag = {0};
    struct sw_layout *l;

    for (size_t i = 0; i < all->n; i++) {
        if (sw_str_eq(all->layout[i]->name, name))
            return;
    }
    l = sw_layout_parse(name, text, schema, &diag);
    sw_diag_free(&diag);
    if (l == NULL)
        return;
    l->is_saved = true;
    /* Beside `reverses:`, refunds would change what a row with positive amounts means. */
    l->has_refunds |=
        is_bill(l->stream) && l->reverses_column == SIZE_MAX && !sw_str_has(text, "\nrefunds:");
    l->has_months |= l->kind == SW_LAYOUT_STAFF || l->stream->is_bad_news;
    for (size_t i = 0; i < all->n; i++)
        borrow_roles(l, all->layout[i]);
    all->layout = sw_realloc(all->layout, (all->n + 1) * sizeof(struct sw_layout *));
    all->layout[all->n++] = l;
}
