/* Generates a table for every shipped layout, and omits, empties and spoils each of its columns in
 * turn. An inessential one changes no level under the shipped rules. An essential one refuses its
 * own row only, with the column's title in the reason. */
#include "core/engine/cases/cases.h"
#include "core/model/events/details.h"
#include "office/tables/rows/table.h"

struct seen {
    bool is_refused;
};
#include "county_fixture.h"

#define TODAY   "2026-07-15"
#define VILLAGE "610999101201"

enum { ROWS = 2, VARIANTS = 3 };

/* The cell that replaces the first row's in one column. If it is NULL, the column is left out. */
struct change {
    struct sw_str title;
    const char *cell;
};

struct result {
    bool is_counted[ROWS];
    struct sw_str reason;
    uint64_t ignored;
    int level; /* of the first row's family, or -1 if the engine refused an event */
};

static struct sw_ruleset *rules;
static struct sw_layouts layouts;
static struct sw_arena arena;
static unsigned alerts;

static void observe(struct county *c)
{
    if (c->verdict == SW_VERDICT_REJECTED)
        note("%s", c->err.text);
    c->seen.is_refused |= c->verdict == SW_VERDICT_REJECTED;
}

/* ---- writing a table ---------------------------------------------------------------------- */

/* Returns a valid cell of a staff list, or NULL for a column that the generated list lacks. */
static const char *staff_cell(const struct sw_layout *l, size_t column, unsigned row)
{
    static const char *const cells[SW_STAFF_COLUMNS][ROWS] = {
        [SW_STAFF_NAME] = {"王干部", "李干部"},
        [SW_STAFF_PHONE] = {"13900000001", "13900000002"},
        [SW_STAFF_HEAD_IDNO] = {"610999195001010014", "610999194803120026"},
        [SW_STAFF_FROM] = {"2026-01-01", "2026-01-01"},
        [SW_STAFF_UNTIL] = {"2028-12-31", "2028-12-31"}};

    for (size_t i = 0; i < SW_STAFF_COLUMNS; i++) {
        if (l->staff_column[i] == column)
            return cells[i][row];
    }
    return NULL;
}

/* Returns a valid cell. The variants differ in their amounts and choices. */
static const char *valid_cell(const struct sw_layout *l, size_t column, unsigned row,
                              unsigned variant)
{
    static const char *const amounts[VARIANTS] = {"50000元", "15000元", "3000元"};
    const struct sw_field *f = l->column[column].field;

    if (l->kind == SW_LAYOUT_STAFF)
        return staff_cell(l, column, row);
    if (column == l->time_column || column == l->stated_column)
        return TODAY;
    if (l->n_head > 0 && column == l->head->column)
        return "户主";
    if (f == NULL || sw_str_is(f->name, "idno"))
        return row == 0 ? "610999195001010014" : "610999194803120026";
    if (sw_str_is(f->name, "phone"))
        return "13900000009";
    if (l->kind == SW_LAYOUT_RESIDENTS && sw_str_is(f->name, "labor"))
        return "普通劳动力"; /* the same column gives the skill */
    if (sw_str_ends(f->name, SW_STR("_12m")) && !sw_str_is(f->name, "income_12m") &&
        !sw_str_is(f->name, "wages_12m"))
        return "0"; /* so that the parts of the income add up to it */
    switch (f->type) {
    case SW_FMONEY: return amounts[variant];
    case SW_FDATE: return TODAY;
    case SW_FBOOL: return variant == 0 ? "否" : "是";
    case SW_FENUM: return f->of->items[variant % f->of->n].label.p;
    case SW_FNUMBER: return "90";
    case SW_FINT:
    case SW_FSTRING:
    case SW_FPERSON:
    case SW_FAREA: break;
    }
    return variant == 0 ? "1" : "3";
}

/* Checks whether the table has a column: each field's first one, and all that identify a row. */
static bool is_written(const struct sw_layout *l, size_t column)
{
    const struct sw_layout_column *c = &l->column[column];

    if (l->kind == SW_LAYOUT_STAFF)
        return staff_cell(l, column, 0) != NULL;
    for (size_t i = 0; i < column; i++) {
        if (sw_str_eq(l->column[i].label, c->label) && is_written(l, i))
            return false;
    }
    if (c->field != NULL)
        return c->n_headers > 0 && !c->is_auxiliary;
    return c->required || column == l->time_column || column == l->stated_column ||
           (l->n_head > 0 && column == l->head->column);
}

/* Appends one line. A negative `row` is a line of the header. Further terms of a sum are 0. */
static void put_line(const struct sw_layout *l, int row, unsigned variant, struct change change,
                     struct sw_buf *out)
{
    for (size_t i = 0; i < l->n_columns; i++) {
        const struct sw_layout_column *c = &l->column[i];
        const bool is_changed = sw_str_eq(c->label, change.title);

        if (!is_written(l, i) || (is_changed && change.cell == NULL))
            continue;
        sw_buf_printf(out, "%s,",
                      row < 0                  ? c->label.p
                      : is_changed && row == 0 ? change.cell
                                               : valid_cell(l, i, (unsigned)row, variant));
        for (size_t k = 1; k <= c->n_terms; k++)
            sw_buf_printf(out, "%s,", row < 0 ? c[k].label.p : "0");
    }
    sw_buf_cstr(out, "另加的一列\n");
}

/* ---- importing it ------------------------------------------------------------------------- */

static void open_county(struct county *c)
{
    county_open(c, sw_ruleset_ref(rules));
    pass_to_date(c, TODAY);
    feed_event_now(c, "registry.area", "area/" VILLAGE, "\"name\":\"石桥村\"", "");
    feed_event_now(c, "registry.household", "household/H1",
                   "\"area\":\"" VILLAGE "\",\"members_n\":4,\"income_12m\":40000,\"cushion\":1",
                   "");
    feed_event_now(c, "registry.person", "person/P1", "\"household\":\"H1\"", "");
}

/* Applies the data of a row's event to the county's only family. */
static void apply(struct county *c, const struct sw_layout *l, struct sw_str text)
{
    const char *subject = l->subject == SW_BY_AREA ? "area/" VILLAGE : "person/P1";
    struct sw_buf data = {0};
    struct sw_json *event;
    struct sw_str type;

    SW_ASSERT(sw_json_parse(&arena, text, &event, NULL) == SW_OK);
    type = sw_arena_str(&arena, sw_json_text(event, "type"));
    if (sw_str_is(type, "registry.area"))
        return;
    if (sw_str_is(type, "registry.person"))
        sw_buf_cstr(&data, "\"household\":\"H1\"");
    for (const struct sw_json *m = sw_json_first(event, "data"); m != NULL; m = m->next) {
        if (sw_str_is(m->key, "area") || sw_str_is(m->key, "household") ||
            sw_str_is(m->key, "idno"))
            continue;
        sw_buf_printf(&data, "%s\"%.*s\":", data.n > 0 ? "," : "", SW_STR_ARG(m->key));
        sw_jw_value(&(struct sw_jw){.out = &data}, m);
    }
    feed_event_now(c, type.p, sw_str_is(type, "registry.household") ? "household/H1" : subject,
                   sw_buf_move(&data, &arena).p, "");
}

static struct result import_into(struct county *c, const struct sw_layout *l, unsigned variant,
                                 struct change change)
{
    const struct sw_table_request request = {.schema = l->schema,
                                             .layouts = &layouts,
                                             .feed = sw_arena_str(&arena, l->name).p,
                                             .now = c->now};
    struct result r = {.reason = SW_STR("")};
    struct sw_buf text = {0};
    struct sw_table *t;
    struct sw_err err;
    enum sw_row kind;
    uint32_t line;

    for (int row = -(int)l->header_rows; row < ROWS; row++)
        put_line(l, row, variant, change, &text);
    if (sw_table_choose(&t, &request, sw_buf_move(&text, &arena), &err) != SW_OK)
        return (struct result){.reason = sw_arena_str(&arena, sw_str(err.text))};
    while ((kind = sw_table_next(t, &line, &text)) != SW_ROW_END) {
        const bool is_first = line == l->header_rows + 1;

        /* A row of a staff list counts if it gives its family a cadre. */
        r.is_counted[is_first ? 0 : 1] =
            kind == SW_ROW_EVENT &&
            (l->kind != SW_LAYOUT_STAFF || sw_str_has(sw_buf_view(&text), "\"household\":"));
        if (kind == SW_ROW_REFUSED)
            r.reason = sw_arena_str(&arena, sw_buf_view(&text));
        else if (is_first && l->kind != SW_LAYOUT_STAFF)
            apply(c, l, sw_buf_view(&text));
    }
    r.ignored = sw_table_facts(t)->ignored;
    sw_table_close(t);
    sw_buf_free(&text);
    return r;
}

/* Imports a table into a new county. A register raises no alert by itself, so it follows an intact
 * one, and is followed by a bill. */
static struct result import(const struct sw_layout *l, unsigned variant, struct change change)
{
    struct county c;
    struct result r;

    open_county(&c);
    if (l->kind == SW_LAYOUT_RESIDENTS)
        import_into(&c, l, variant, (struct change){0});
    pass_to(&c, c.now + SW_SECOND);
    r = import_into(&c, l, variant, change);
    if (l->kind == SW_LAYOUT_RESIDENTS)
        feed_event_now(&c, "medical.bill", "person/P1", "\"self_paid\":15000", "");
    pass_to(&c, c.now + SW_SECOND);
    r.level = c.seen.is_refused ? -1 : sw_subject_of(c.e, 0)->level;
    county_close(&c);
    return r;
}

/* ---- checks ------------------------------------------------------------------------------- */

static bool is_essential(const struct sw_layout *l, size_t column)
{
    if (l->kind == SW_LAYOUT_STAFF)
        return column != l->staff_column[SW_STAFF_FROM] &&
               column != l->staff_column[SW_STAFF_UNTIL];
    if (column == l->time_column)
        return !l->is_undated;
    if (l->column[column].field == NULL)
        return column != l->stated_column;
    return sw_field_is_essential(l->column[column].field);
}

static bool keeps_level(const struct sw_layout *l, unsigned variant, struct change change,
                        int level)
{
    const struct result r = import(l, variant, change);
    const bool is_spoilt = change.cell != NULL && change.cell[0] == '#';

    if (r.is_counted[0] && r.is_counted[1] && r.level == level && (!is_spoilt || r.ignored == 1))
        return true;
    note("%s = %s: level %d, not %d; %d ignored; %s", change.title.p,
         change.cell == NULL ? "omitted" : change.cell, r.level, level, (int)r.ignored, r.reason.p);
    return false;
}

static bool refuses_one_row(const struct sw_layout *l, struct change change)
{
    const struct result r = import(l, 0, change);

    if (!r.is_counted[0] && r.is_counted[1] && sw_str_has(r.reason, change.title.p))
        return true;
    note("%s is not refused clearly: %s", change.title.p, r.reason.p);
    return false;
}

static bool check_column(const struct sw_layout *l, size_t column, unsigned variant, int level)
{
    const struct sw_layout_column *c = &l->column[column];
    bool good;

    if (l->n_head > 0 && column == l->head->column) /* any other word is another member */
        return true;
    if (is_essential(l, column))
        return variant > 0 || refuses_one_row(l, (struct change){c->label, "#REF!"});
    /* A lost wage can raise the level. Without it, the lost job is still yellow. */
    if (c->field != NULL && sw_str_is(c->field->name, "monthly_wage"))
        level = 1;
    good = keeps_level(l, variant, (struct change){c->label, "#REF!"}, level);
    if (l->kind ==
        SW_LAYOUT_EVENTS) /* in a register, an empty cell states that a fact is unknown */
        good &= keeps_level(l, variant, (struct change){c->label, "\\N"}, level);
    /* Without a column of their key, rows would count twice. The national pairings are recognised
     * by their first day. */
    if (!c->required && (l->kind != SW_LAYOUT_STAFF || column != l->staff_column[SW_STAFF_FROM]))
        good &= keeps_level(l, variant, (struct change){c->label, NULL}, level);
    return good;
}

static void test_layout(const struct sw_layout *l)
{
    bool good = true;

    for (unsigned variant = 0; variant < VARIANTS; variant++) {
        const struct result intact = import(l, variant, (struct change){0});

        good &= intact.is_counted[0] && intact.level >= 0 && intact.ignored == 0;
        alerts += intact.level > 0;
        for (size_t i = 0; i < l->n_columns; i++)
            good &= !is_written(l, i) || check_column(l, i, variant, intact.level);
        sw_arena_reset(&arena);
    }
    ok_named(good, l->path.p);
}

int main(void)
{
    struct sw_diag diag = {0};
    struct sw_err err;

    rules = sw_ruleset_build(sw_bundle_load("rules", &err), "rules", &diag);
    SW_ASSERT(rules != NULL);
    ok(sw_layouts_load("rules", sw_ruleset_schema(rules), &layouts, &diag));
    for (size_t i = 0; i < layouts.n; i++) {
        if (layouts.layout[i]->kind != SW_LAYOUT_ROSTER) /* its rows are about no family */
            test_layout(layouts.layout[i]);
    }
    ok_named(alerts >= 20, "many of the intact tables raise an alert");
    sw_layouts_free(&layouts);
    sw_ruleset_free(rules);
    sw_diag_free(&diag);
    sw_arena_free(&arena);
    return done_testing();
}
