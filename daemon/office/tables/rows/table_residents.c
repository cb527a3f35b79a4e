/* table_residents.c - converts a table with one row per person into places, households and persons.
 *
 * The rows of a household need not be adjacent, so a survey first counts its members and reads its
 * facts from the row of its head. The household is registered with the first of its rows. Members
 * who have gone are ended before that, so that the order of the rows changes nothing. */
#include "base/personal/name.h"
#include "base/text/i18n.h"
#include "base/text/number.h"
#include "core/model/events/details.h"
#include "core/model/events/imported.h"
#include "core/model/register/references.h"
#include "office/tables/rows/register_cells.h"
#include <shouwang/base/idno.h>
#include <shouwang/model/event.h>

enum { IDNOS_MAX = 40 }; /* the identity numbers that are sent with a household */

struct member {
    const struct member *next;
    char idno[SW_IDNO_SIZE];
};

/* The converted row of a member who has died or left. */
struct ending {
    const struct ending *next;
    struct table_result result;
};

/* How a household's facts were read. Each set has their fact_bit(). */
struct reading {
    uint64_t per_head;    /* amounts per head */
    uint64_t gap_filling; /* masked values, and those that the layout gives to a blank cell */
    uint64_t substituted; /* choices from another column, because their own cell is blank */
};

/* The element of the part's `groups` for one household number. */
struct household {
    /* The facts as a JSON object, with amounts still per head. If `is_refused`, the reasons
     * instead. */
    struct sw_str facts;

    uint32_t line;        /* the row that gave the facts */
    uint32_t place;       /* index of that row's place in the part's `places` */
    uint32_t second_head; /* line of another family's head with the same number, or 0 */
    uint32_t members;
    const struct member *identified; /* those with a valid identity number */
    const struct ending *endings;
    uint32_t rank; /* the rank_of() the row that gave the facts */
    struct reading how;
    uint64_t affirmed; /* the fact_bit() of each `any_member` fact that some row makes true */
    bool has_head, is_refused, is_registered, has_emitted_endings;
};

static bool has_members(const struct sw_layout *l)
{
    bool found = false;

    for (size_t i = 0; i < l->n_columns; i++)
        found |= l->column[i].is_of_member;
    return found;
}

static bool is_head(struct table_sheet *t)
{
    const struct sw_layout *l = t->layout;

    return !has_members(l) || table_meets(t, l->head, l->n_head) != NULL;
}

/* Checks whether the row's person is no longer a member, as after a death. */
static bool has_ended(struct table_sheet *t)
{
    return table_meets(t, t->layout->cancelled, t->layout->n_cancelled) != NULL;
}

/* Checks whether the row says if its person has ended, one way or the other. */
static bool states_end(struct table_sheet *t)
{
    for (size_t i = 0; i < t->layout->n_cancelled; i++) {
        if (table_filled(t, t->layout->cancelled[i].column).n > 0)
            return true;
    }
    return false;
}

/* Returns the layout column that fills a field of the household or person, or SIZE_MAX. */
static size_t column_of(const struct sw_layout *l, const char *field, bool is_of_member)
{
    for (size_t i = 0; i < l->n_columns; i++) {
        const struct sw_layout_column *c = &l->column[i];

        if (c->field != NULL && c->is_of_member == is_of_member && sw_str_is(c->field->name, field))
            return i;
    }
    return SIZE_MAX;
}

/* Checks whether a household's rows give its size. They do not if a name alone makes a head, so
 * that the table lists no other members, nor in the county's own export, which states every known
 * size. */
static bool rows_give_size(const struct table_sheet *t)
{
    const struct sw_layout *l = t->layout;
    const size_t name = column_of(l, "name", true);
    const bool lists_only_heads =
        name != SIZE_MAX && l->n_head > 0 && t->cell[l->head->column] == t->cell[name];

    return has_members(l) && !lists_only_heads && t->exported_cell == SIZE_MAX;
}

bool table_lacks_sizes(const struct table_sheet *t)
{
    return has_members(t->layout) && !rows_give_size(t) && t->exported_cell == SIZE_MAX &&
           !table_has(t, column_of(t->layout, "members_n", false));
}

/* Returns the number of the row's household or, if the table has only identity numbers, a reference
 * to its head (model/register/references.h). Returns an empty string after refusing the row. */
static struct sw_str household_number(struct table_sheet *t)
{
    const size_t column = t->layout->subject_column;
    const size_t idno_column = column_of(t->layout, "idno", true);
    struct sw_str idno;

    if (!table_has(t, idno_column) || t->cell[idno_column] != t->cell[column])
        return table_number(t, column, SW_FSTRING);
    idno = table_valid_idno(t, column);
    if (idno.n > 0)
        return sw_arena_printf(&t->row_arena, "@%s@", idno.p);
    table_refuse(t, column, _("a valid identity number is needed here"));
    return idno;
}

/* ---- fields ------------------------------------------------------------------------------- */

/* Returns the bit that stands for a household's fact in a set, or 0 if there is no such fact. */
static uint64_t fact_bit(const struct sw_layout *l, struct sw_str name)
{
    uint32_t i;

    return sw_stream_field(&l->schema->streams[SW_FACTS], name, &i) == NULL ? 0 : UINT64_C(1) << i;
}

/* Checks whether the table has a column, and the current row says nothing in it. */
static bool is_silent(struct table_sheet *t, size_t column)
{
    const struct sw_str cell = table_cell(t, column);

    return table_has(t, column) &&
           (sw_is_unknown_word(cell) ||
            (table_filled(t, column).n == 0 &&
             !table_states_none(t->layout->column[column].field, cell, &(struct sw_json){0})));
}

/* Reads a field from the column `source`. Returns false if the row does not state it. */
static bool read_field(struct table_sheet *t, size_t source, struct sw_json *v)
{
    const struct sw_layout_column *c = &t->layout->column[source];
    const struct sw_str cell = table_cell(t, source);

    /* The county's own export leaves a cell blank if its fact is unknown. */
    if (sw_is_unknown_word(cell) ||
        (t->exported_cell != SIZE_MAX && c->if_blank.n > 0 && cell.n == 0) ||
        !table_field(t, source, v))
        return false;
    /* A null may also refer to an alternative column, which this table lacks. */
    return v->kind != SW_JNULL ||
           (table_states_none(c->field, cell, v) && (v->kind != SW_JNULL || c->alternative == 0));
}

/* Writes the fields of the current row's person or household as members of the open object, except
 * the one called `but`. Returns how those that are facts of a household were read. */
static struct reading put_fields(struct table_sheet *t, struct sw_jw *w, bool is_of_member,
                                 const char *but)
{
    struct reading how = {0};

    for (size_t i = 0; i < t->layout->n_columns; i++) {
        const struct sw_layout_column *c = &t->layout->column[i];
        const struct sw_layout_column *from;
        struct sw_json v;
        size_t source;

        if (c->field == NULL || c->is_auxiliary || c->is_of_member != is_of_member ||
            sw_str_is(c->field->name, but))
            continue;
        source = table_source(t, i);
        if (source == SIZE_MAX)
            continue;
        from = &t->layout->column[source];
        /* The head's row may be in another file, and may be the only one with the family's facts.
         */
        if ((!is_of_member && !is_head(t) && table_has(t, source) &&
             table_filled(t, source).n == 0) ||
            !read_field(t, source, &v))
            continue;
        if (from->is_per_head)
            how.per_head |= fact_bit(t->layout, c->field->name);
        if (!is_of_member && from->if_blank.n > 0 && is_silent(t, source))
            how.gap_filling |= fact_bit(t->layout, c->field->name);
        if (!is_of_member && table_has_words(c->field) && source != i && is_silent(t, i))
            how.substituted |= fact_bit(t->layout, c->field->name);
        if (c->field->personal != SW_PERSONAL_NONE && sw_is_masked(v.text) && is_of_member)
            table_note_inferred(t, c->field->name, true);
        else if (c->field->personal != SW_PERSONAL_NONE && sw_is_masked(v.text))
            how.gap_filling |= fact_bit(t->layout, c->field->name);
        sw_jw_key_str(w, c->field->name);
        sw_jw_value(w, &v);
    }
    return how;
}

/* Checks whether the row's identity number is masked or unknown, and its person has another number.
 */
static bool omits_idno(struct table_sheet *t)
{
    const struct sw_str cell = table_cell(t, column_of(t->layout, "idno", true));

    return (sw_is_masked(cell) || sw_is_unknown_word(cell)) &&
           table_filled(t, t->layout->member_column).n > 0;
}

/* Returns the person's identity number, or an empty string if the cell is blank or refused. The
 * number of a disability card is the identity number followed by two digits and perhaps B1. */
static struct sw_str read_idno(struct table_sheet *t)
{
    enum { IDNO = 18, CARD = 20, REISSUED_CARD = 22 };
    size_t column = column_of(t->layout, "idno", true);
    struct sw_str idno = table_filled(t, column).n == 0 || omits_idno(t)
                             ? SW_STR("")
                             : table_number(t, column, SW_FPERSON);

    if (idno.n != CARD && idno.n != REISSUED_CARD)
        return idno;
    return sw_arena_printf(&t->row_arena, "%.*s%c", IDNO - 1, idno.p,
                           idno.p[IDNO - 1] == 'x' ? 'X' : idno.p[IDNO - 1]);
}

/* Checks whether the layout has this field of a person, but the table has no column for it, or the
 * current row has an unreadable cell there. */
static bool lacks_field(struct table_sheet *t, const char *field)
{
    size_t column = column_of(t->layout, field, true);

    if (column == SIZE_MAX)
        return false;
    column = table_source(t, column);
    return column == SIZE_MAX || !table_field(t, column, &(struct sw_json){0});
}

/* Writes the date of birth and the sex that a valid identity number holds (GB 11643), if the table
 * does not give them. Some exports leave them out, but rules depend on the members' ages. */
static void put_implied(struct table_sheet *t, struct sw_jw *w, struct sw_str idno)
{
    enum { YEAR = 6, MONTH = 10, DAY = 12, SEX = 16 };
    bool lacks_birth = lacks_field(t, "birth");
    bool lacks_sex = lacks_field(t, "sex");
    char n[SW_IDNO_SIZE];

    if (!(lacks_birth || lacks_sex) || sw_idno_read(idno, SW_DAY_NEVER, n) != SW_IDNO_GOOD)
        return;
    if (lacks_birth)
        sw_jw_member(
            w, "birth",
            sw_arena_printf(&t->row_arena, "%.4s-%.2s-%.2s", n + YEAR, n + MONTH, n + DAY));
    if (lacks_sex)
        sw_jw_member(w, "sex", sw_str((n[SEX] - '0') % 2 == 1 ? "男" : "女"));
}

/* Writes the grade of disability if the table has no column for it, but identifies the person by a
 * disability card, whose twentieth digit is the grade. */
static void put_card_grade(struct table_sheet *t, struct sw_jw *w)
{
    enum { GRADE = 19 };
    struct sw_str card = table_number(t, column_of(t->layout, "idno", true), SW_FPERSON);

    if (card.n > GRADE && card.p[GRADE] >= '1' && card.p[GRADE] <= '4' &&
        lacks_field(t, "disabled"))
        sw_jw_member_int(w, "disabled", card.p[GRADE] - '0');
}

/* Returns the index of the current row's place in the part's `places`. */
static uint32_t place_of(struct table_sheet *t)
{
    return sw_intern_add(&t->part->places, table_place(t, SW_AT_VILLAGE, SW_STR("")));
}

static bool is_elsewhere(struct table_sheet *t, const struct household *h)
{
    const uint32_t place = place_of(t);

    return place != h->place && !sw_place_is_same(sw_intern_text(&t->part->places, place),
                                                  sw_intern_text(&t->part->places, h->place));
}

/* Returns the text that distinguishes the current row's person from the other members. */
static struct sw_str member_key(struct table_sheet *t, struct sw_str number)
{
    const struct sw_layout *l = t->layout;

    return sw_arena_printf(&t->row_arena, "%.*s\n%.*s\n%.*s\n%.*s", SW_STR_ARG(number),
                           SW_STR_ARG(table_cell(t, l->member_column)),
                           SW_STR_ARG(table_cell(t, column_of(l, "idno", true))),
                           SW_STR_ARG(table_cell(t, column_of(l, "name", has_members(l)))));
}

/* Checks whether the row gives no name by which its person could be recognised. */
static bool hides_name(struct table_sheet *t)
{
    const struct sw_str name = table_filled(t, column_of(t->layout, "name", true));

    return name.n == 0 || sw_is_masked(name) || sw_is_unknown_word(name);
}

/* Emits the row's person. A person without a number of their own is identified by identity number.
 */
static void emit_person(struct table_sheet *t, struct sw_str number)
{
    size_t own = t->layout->member_column;
    struct sw_str idno = read_idno(t);
    struct sw_str id = table_filled(t, own).n > 0 ? table_number(t, own, SW_FSTRING) : idno;
    struct sw_jw w = {.out = &t->file->data};
    bool is_same = true;
    uint32_t before = 0;

    if (is_head(t) && !has_ended(t) &&
        (id.n == 0 || (idno.n == 0 && sw_str_eq(id, number) && hides_name(t))))
        return; /* the row stands for the household alone, as in the county's own export */
    if (id.n == 0 && t->file->why.n == 0)
        table_refuse(t, SIZE_MAX, _("the person has neither a number nor an identity number"));
    sw_buf_clear(w.out);
    sw_jw_object(&w);
    sw_jw_member(&w, "household", number);
    if (idno.n > 0)
        sw_jw_member(&w, "idno", idno);
    sw_jw_flag(&w, "ended", has_ended(t));
    put_fields(t, &w, true, "idno");
    put_implied(t, &w, idno);
    if (idno.n > 0)
        put_card_grade(t, &w);
    sw_jw_end(&w);
    if (idno.n > 0 && t->file->why.n == 0)
        before = table_seen(t, idno, member_key(t, number), &is_same);
    if (!is_same)
        table_refuse(t, column_of(t->layout, "idno", true), _("line %s has the same number"),
                     table_line_text(t, before));
    if (t->file->why.n > 0) {
        t->inferred = SW_STR("");
        return;
    }
    if (lacks_field(t, "birth"))
        table_note_inferred(t, SW_STR("birth"), false);
    if (lacks_field(t, "sex"))
        table_note_inferred(t, SW_STR("sex"), false);
    t->states_end = states_end(t);
    table_emit_entry(t, "person", id, sw_buf_view(w.out), SW_STR(""), SW_STR(""));
}

/* ---- the survey --------------------------------------------------------------------------- */

static void read_household(struct table_sheet *t, struct household *h)
{
    struct sw_table *file = t->file;
    size_t village = t->layout->place_column[SW_AT_VILLAGE];
    struct sw_jw w = {.out = &file->data};

    h->line = t->base + t->row.line;
    h->place = place_of(t);
    if (village != SIZE_MAX)
        table_number(t, village, SW_FAREA);
    sw_buf_clear(&file->data);
    sw_jw_object(&w);
    h->how = put_fields(t, &w, false, is_head(t) ? "" : "name");
    sw_jw_end(&w);
    h->is_refused = file->why.n > 0;
    h->facts = sw_arena_str(&file->arena, sw_buf_view(h->is_refused ? &file->why : &file->data));
}

/* Notes the current row's identity number. A bad one is reported when the row is converted. */
static void note_idno(struct table_sheet *t, struct household *h)
{
    const struct sw_str idno = table_valid_idno(t, column_of(t->layout, "idno", true));
    struct member m = {.next = h->identified};

    if (idno.n == 0 || h->members > IDNOS_MAX)
        return;
    memcpy(m.idno, idno.p, idno.n);
    h->identified = memcpy(SW_ARENA_NEW(&t->file->arena, struct member), &m, sizeof(m));
}

static void note_affirmed(struct table_sheet *t, struct household *h)
{
    for (size_t i = 0; i < t->layout->n_columns; i++) {
        const struct sw_layout_column *c = &t->layout->column[i];
        struct sw_json v;
        struct sw_err why;

        if (c->is_of_anyone &&
            table_value(&t->row_arena, t->layout, c, table_cell(t, i), &v, &why) &&
            v.kind == SW_JTRUE)
            h->affirmed |= fact_bit(t->layout, c->field->name);
    }
}

/* Checks whether the current row will be refused for its identity number. */
static bool has_bad_idno(struct table_sheet *t)
{
    const size_t column = column_of(t->layout, "idno", true);

    return table_filled(t, column).n > 0 && !omits_idno(t) && table_valid_idno(t, column).n == 0;
}

/* Returns how well the current row is suited to give its household's facts, whatever its position:
 * one that will be stored, of those the head's, and else the one with the most filled cells. */
static uint32_t rank_of(struct table_sheet *t)
{
    enum { HEAD = 1 << 20, SOUND = 1 << 21 };
    uint32_t rank = (uint32_t)(1 + (is_head(t) ? HEAD : 0) + (has_bad_idno(t) ? 0 : SOUND));

    for (size_t i = 0; i < t->layout->n_columns; i++)
        rank += !t->layout->column[i].is_of_member && table_cell(t, i).n > 0;
    return rank;
}

/* Converts the row of a member who has gone, and keeps it for the first row of the household. */
static void note_ending(struct table_sheet *t, struct sw_str number)
{
    struct household *h = table_group(t, number, sizeof(*h));
    struct sw_table *file = t->file;
    const uint32_t before = file->results.n;
    struct ending *e;

    emit_person(t, number);
    if (file->results.n == before)
        return;
    e = SW_ARENA_NEW(&file->arena, struct ending);
    *e = (struct ending){h->endings, file->results.at[--file->results.n]};
    e->result.text = sw_arena_str(&file->arena, e->result.text);
    h->endings = e;
}

void table_survey_resident(struct table_sheet *t)
{
    struct sw_str number = household_number(t);
    struct household *h;
    bool is_same;

    if (number.n > 0 && has_ended(t) && !has_bad_idno(t))
        note_ending(t, number);
    if (number.n == 0 || has_ended(t) ||
        table_seen(t, member_key(t, number), SW_STR(""), &is_same) != 0)
        return;
    h = table_group(t, number, sizeof(*h));
    /* The head says where the family lives, even after members who name another place. */
    if (h->line != 0 && !h->has_head && is_head(t) && is_elsewhere(t, h))
        *h = (struct household){.endings = h->endings};
    if (h->line != 0 && (h->second_head != 0 || is_elsewhere(t, h)))
        return;
    if (h->has_head && is_head(t)) {
        h->second_head = t->base + t->row.line;
        return;
    }
    h->has_head |= is_head(t);
    h->members++;
    note_idno(t, h);
    note_affirmed(t, h);
    if (rank_of(t) > h->rank) {
        h->rank = rank_of(t);
        read_household(t, h);
    }
}

size_t table_counted_members(struct table_sheet *t, int64_t *n)
{
    size_t column = column_of(t->layout, "members_n", false);
    struct sw_str number = household_number(t);
    uint32_t i = sw_intern_find(&t->part->names, number);

    *n = i == SW_NONE ? 0 : ((const struct household *)t->part->groups)[i].members;
    return table_has(t, column) || !rows_give_size(t) ? SIZE_MAX : column;
}

/* ---- events ------------------------------------------------------------------------------- */

/* Registers the county, township and village of a path, except those that an earlier row had.
 * A path without a township registers nothing, since its village would become a township. */
static void emit_places(struct table_sheet *t, struct sw_str path)
{
    struct sw_str rest = path;
    struct sw_str name;

    if (!sw_path_has_township(path))
        return;
    while (sw_str_split(&rest, '/', &name)) {
        struct sw_str place = {path.p, (size_t)(name.p + name.n - path.p)};
        struct sw_jw w = {.out = &t->file->data};
        bool is_same;

        if (sw_str_is(name, "*") || table_seen(t, place, SW_STR(""), &is_same) != 0)
            continue;
        sw_buf_clear(w.out);
        sw_jw_object(&w);
        sw_jw_member(&w, "name", name);
        sw_jw_end(&w);
        table_emit_entry(t, "area", place, sw_buf_view(w.out), SW_STR(""), SW_STR(""));
    }
}

/* Checks whether the table lacks the first of the columns from which a choice or flag is read. */
static bool is_fallback(struct table_sheet *t, struct sw_str field)
{
    size_t column = column_of(t->layout, sw_arena_str(&t->row_arena, field).p, false);

    return column != SIZE_MAX && table_has_words(t->layout->column[column].field) &&
           !table_is_complete(t->layout, t->cell, column);
}

/* Returns the household's size, or -1 if it is unknown. Writes it if the rows are counted for it.
 */
static int64_t put_size(struct table_sheet *t, const struct household *h,
                        const struct sw_json *facts, struct sw_jw *w)
{
    const size_t column = column_of(t->layout, "members_n", false);

    if (sw_json_get(facts, "members_n") != NULL)
        return sw_json_int(facts, "members_n");
    if (!rows_give_size(t) || t->is_rest)
        return -1;
    if (h->members == 1 && table_has(t, column))
        table_note_inferred(t, SW_STR(SW_LONE_ROW), false);
    if (column != SIZE_MAX) {
        sw_jw_member_int(w, "members_n", h->members);
        table_note_inferred(t, SW_STR("members_n"), false);
    }
    return h->members;
}

/* Writes the household's facts as members of the open object, with amounts per head multiplied. */
static void put_facts(struct table_sheet *t, const struct household *h, struct sw_jw *w)
{
    char text[SW_FEN_SIZE];
    struct sw_json *facts;
    int64_t members, fen;

    if (sw_json_parse(&t->row_arena, h->facts, &facts, NULL) != SW_OK)
        return;
    members = put_size(t, h, facts, w);
    for (const struct sw_json *m = facts->first; m != NULL; m = m->next) {
        const uint64_t bit = fact_bit(t->layout, m->key);
        const bool is_multiplied = (h->how.per_head & bit) != 0 && sw_fen_parse(m->text, &fen);

        if (is_multiplied && sw_str_is(m->key, "income_12m") &&
            sw_json_get(facts, SW_INCOME_PER_HEAD) == NULL &&
            fact_bit(t->layout, SW_STR(SW_INCOME_PER_HEAD)) != 0) {
            sw_jw_key(w, SW_INCOME_PER_HEAD);
            sw_jw_value(w, m);
        }
        if (is_multiplied && members < 0)
            continue;
        if (is_multiplied || (h->how.substituted & bit) != 0 || is_fallback(t, m->key))
            table_note_inferred(t, m->key, false);
        if ((h->how.gap_filling & bit) != 0)
            table_note_inferred(t, m->key, true);
        sw_jw_key_str(w, m->key);
        if (is_multiplied)
            sw_jw_raw(w, sw_str(sw_fen_format(fen * (members < 1000 ? members : 1000), text)));
        else if ((h->affirmed & bit) != 0)
            sw_jw_bool(w, true);
        else
            sw_jw_value(w, m);
    }
    /* A head whose own column is blank does not deny what another member's row affirms. */
    for (size_t i = 0; i < t->layout->n_columns; i++) {
        const struct sw_layout_column *c = &t->layout->column[i];

        if (c->is_of_anyone && !c->is_auxiliary &&
            (h->affirmed & fact_bit(t->layout, c->field->name)) != 0 &&
            sw_json_get_str(facts, c->field->name) == NULL)
            sw_jw_member_bool(w, c->field->name.p, true);
    }
}

static void emit_household(struct table_sheet *t, struct sw_str number, struct household *h)
{
    bool has_place = t->layout->place_column[SW_AT_VILLAGE] != SIZE_MAX;
    struct sw_str place = sw_intern_text(&t->part->places, h->place);
    struct sw_jw w = {.out = &t->file->data};
    struct sw_buf idnos = {0};

    for (const struct member *m = h->identified; m != NULL; m = m->next)
        sw_buf_printf(&idnos, "%s%s", m->idno, m->next != NULL ? "," : "");
    h->is_registered = true;
    if (has_place)
        emit_places(t, place);
    sw_buf_clear(w.out);
    sw_jw_object(&w);
    put_facts(t, h, &w);
    if (has_place)
        sw_jw_member(&w, "area", place);
    sw_jw_end(&w);
    table_emit_entry(t, "household", number, sw_buf_view(w.out), sw_buf_move(&idnos, &t->row_arena),
                     SW_STR(""));
}

/* Emits the rows of a household's members who have gone, before any other of its rows. */
static void emit_endings(struct table_sheet *t, struct household *h)
{
    for (const struct ending *e = h->endings; e != NULL && !h->has_emitted_endings; e = e->next)
        *SW_ADD(t->file->results) = e->result;
    h->has_emitted_endings = true;
}

/* Converts the row of a member who has gone, unless the survey has done so. */
static void convert_ending(struct table_sheet *t, struct household *h, struct sw_str number)
{
    const struct ending *e = h->endings;

    while (e != NULL && e->result.line != t->base + t->row.line)
        e = e->next;
    if (e == NULL)
        emit_person(t, number);
}

void table_convert_resident(struct table_sheet *t)
{
    size_t column = t->layout->subject_column;
    struct sw_str number = household_number(t);
    uint32_t line = t->base + t->row.line;
    struct household *h;

    if (number.n == 0)
        return;
    h = table_group(t, number, sizeof(*h));
    emit_endings(t, h);
    if (has_ended(t)) {
        convert_ending(t, h, number);
        return;
    }
    if (is_elsewhere(t, h) || (h->second_head != 0 && line >= h->second_head)) {
        table_refuse(t, column,
                     _("line %s has the same number, but another village or another head"),
                     table_line_text(t, h->line));
    } else if (h->is_refused && line == h->line) {
        table_refuse(t, SIZE_MAX, "%s", h->facts.p);
    } else if (h->is_refused) {
        table_refuse(t, SIZE_MAX, _("the household's facts in line %s are refused: %s"),
                     table_line_text(t, h->line), h->facts.p);
    } else if (!h->is_registered || !has_members(t->layout)) {
        emit_household(t, number, h);
    }
    if (has_members(t->layout)) /* in a refused row, this only adds the person's own faults */
        emit_person(t, number);
}
