/* table_staff.c - converts a staff list into cadres, their posts and their assigned households.
 *
 * A post, such as the second informant of a village, is a team of one person. The list has no ids,
 * so the daemon finds each row's person and position (model/register/staff_list.c). For that, the
 * survey collects each person's duties, each duty's holders and the people of each name. */
#include "base/personal/name.h"
#include "base/text/i18n.h"
#include "base/text/typed.h"
#include "base/text/utf8.h"
#include "core/model/register/references.h"
#include "office/tables/table_internal.h"
#include <shouwang/base/pseudonym.h>
#include <shouwang/model/registry.h>

enum { SET_MAX = 100 }; /* the most duties, holders or namesakes that an event names */

/* Moves the first item of a list such as "张三、李四" from *rest to *item. Returns false at the
 * end. */
static bool next_item(struct sw_str *rest, bool splits_at_blank, struct sw_str *item)
{
    for (*item = SW_STR(""); rest->n > 0 && item->n == 0;) {
        size_t end = 0;
        size_t at = 0;

        for (; at < rest->n; end = at) {
            int32_t c = sw_utf8_next(*rest, &at);

            if (c == 0x3001 || c == 0xff0c || c == 0xff1b || c == ',' || c == ';' || c == '/' ||
                c == '\n' || (splits_at_blank && sw_utf8_is_blank(c)))
                break;
        }
        *item = sw_cell_clean(sw_str_sub(*rest, 0, end));
        *rest = sw_str_sub(*rest, at, rest->n);
    }
    return item->n > 0;
}

/* ---- periods ------------------------------------------------------------------------------ */

/* The cadre of the current row, and the period of all duties that the row gives. */
struct duty {
    struct sw_str name, phone;
    struct sw_str from, until; /* dates; empty if they are unknown */
    bool has_ended, is_future;
    bool is_open_ended; /* the row says so, as by 长期, and does not just leave the cell blank */
    bool is_surveyed;   /* the row is only being surveyed */
};

/* Returns the first or last day of the row's duty, or SW_DAY_NEVER if it is unknown. A duty that
 * ends in a month lasts through that month. */
static sw_day read_day(struct table_sheet *t, enum sw_layout_staff which)
{
    const struct sw_str cell = table_filled(t, t->layout->staff_column[which]);
    sw_time of_day;
    sw_day day;

    if (sw_cell_date(cell, t->layout->schema->zone, &day, &of_day))
        return day;
    if (!table_date(t->layout, cell, &day, &of_day))
        return SW_DAY_NEVER;
    while (which == SW_STAFF_UNTIL && sw_civil_of(day + 1).day != 1)
        day++;
    return day;
}

static struct sw_str date_text(struct table_sheet *t, sw_day day)
{
    char date[SW_DATE_SIZE];

    return day == SW_DAY_NEVER ? SW_STR("")
                               : sw_arena_str(&t->row_arena, sw_str(sw_date_format(day, date)));
}

static bool says_no_end(struct table_sheet *t)
{
    const struct sw_layout *l = t->layout;
    const struct sw_str word =
        sw_layout_normalise(&t->row_arena, table_cell(t, l->staff_column[SW_STAFF_UNTIL]));

    for (size_t i = 0; i < l->n_blank; i++) {
        if (sw_str_eq(word, l->blank[i]))
            return true;
    }
    return false;
}

static struct duty read_period(struct table_sheet *t)
{
    const sw_day today = sw_zone_day(t->layout->schema->zone, table_time(t));
    const sw_day from = read_day(t, SW_STAFF_FROM);
    const sw_day until = read_day(t, SW_STAFF_UNTIL);

    /* Without a first day, the register would let an ended duty begin today. */
    return (struct duty){.from = date_text(t, from == SW_DAY_NEVER && until < today ? until : from),
                         .until = date_text(t, until),
                         .has_ended = until < today,
                         .is_future = from != SW_DAY_NEVER && from > today,
                         .is_open_ended = says_no_end(t)};
}

/* ---- what the rest of the list says ------------------------------------------------------- */

struct member {
    const char *key;
    struct sw_str text;
};

/* Returns a JSON object with those members that are not empty. The array ends with a NULL key. */
static struct sw_str object_of(struct table_sheet *t, const struct member *m)
{
    struct sw_jw w = {.out = &t->file->data};

    sw_buf_clear(w.out);
    sw_jw_object(&w);
    for (; m->key != NULL; m++) {
        if (m->text.n > 0)
            sw_jw_member(&w, m->key, m->text);
    }
    sw_jw_end(&w);
    return sw_arena_str(&t->row_arena, sw_buf_view(w.out));
}

#define OBJECT(t, ...) object_of(t, (const struct member[]){__VA_ARGS__, {.key = NULL}})

/* The element of the part's `groups` for a set of JSON objects, or for one of its members. A
 * member's key is that of its set, followed by the object. */
struct link {
    uint32_t next; /* 1 + the index of the first or next member, or 0 */
    uint32_t size; /* of a set; 1 for a member */
};

static struct link *link_of(struct table_sheet *t, struct sw_str key)
{
    return table_group(t, key, sizeof(struct link));
}

/* Returns the key of the set of namesakes, duties or holders that belongs to `owner`. */
static struct sw_str set_of(struct table_sheet *t, const char *kind, struct sw_str owner)
{
    return sw_arena_printf(&t->row_arena, "%s %.*s\n", kind, SW_STR_ARG(owner));
}

static void add_to_set(struct table_sheet *t, struct sw_str set, struct sw_str object)
{
    const struct sw_str key =
        sw_arena_printf(&t->row_arena, "%.*s%.*s", SW_STR_ARG(set), SW_STR_ARG(object));
    const struct link head = *link_of(t, set);

    if (link_of(t, key)->size > 0)
        return;
    *link_of(t, key) = (struct link){head.next, 1};
    *link_of(t, set) = (struct link){sw_intern_find(&t->part->names, key) + 1, head.size + 1};
}

/* Writes at most SET_MAX members of a set, as the array `kind`. */
static void put_set(struct table_sheet *t, const char *kind, struct sw_str owner, struct sw_jw *w)
{
    const struct sw_str set = set_of(t, kind, owner);
    uint32_t next = link_of(t, set)->next;

    sw_jw_list(w, kind);
    for (uint32_t n = 0; next != 0 && n < SET_MAX; n++) {
        const struct sw_str key = sw_intern_text(&t->part->names, next - 1);

        sw_jw_raw(w, sw_str_sub(key, set.n, key.n));
        next = ((const struct link *)t->part->groups)[next - 1].next;
    }
    sw_jw_end(w);
}

static struct sw_str person_of(struct table_sheet *t, const struct duty *d)
{
    return OBJECT(t, {SW_STAFF_NAME_KEY, d->name}, {"phone", d->phone});
}

/* Returns the object `data` with the field SW_STAFF_ROW. That is about the row's person if
 * `subject` is empty, and otherwise about the duty whose holders are collected under that text. */
static struct sw_str described(struct table_sheet *t, const struct duty *d, struct sw_str subject,
                               struct sw_str role, struct sw_str data)
{
    struct sw_buf text = {0};
    struct sw_jw w = {.out = &text};

    sw_jw_object(&w);
    sw_jw_member(&w, SW_STAFF_NAME_KEY, d->name);
    sw_jw_member(&w, "phone", d->phone);
    if (link_of(t, set_of(t, "namesakes", d->name))->size > 1)
        put_set(t, "namesakes", d->name, &w);
    if (subject.n == 0) {
        put_set(t, "duties", d->phone, &w);
    } else {
        sw_jw_member(&w, "role", role);
        sw_jw_member(&w, "from", d->from);
        sw_jw_member(&w, "until", d->until);
        sw_jw_flag(&w, "is_open_ended", d->is_open_ended);
        /* A corrected row comes without the rest of its list. */
        sw_jw_flag(&w, "is_partial",
                   t->is_rest || link_of(t, set_of(t, "holders", subject))->size > SET_MAX);
        put_set(t, "holders", subject, &w);
        put_set(t, "successors", subject, &w);
    }
    sw_jw_end(&w);
    return sw_arena_printf(&t->row_arena, "%.*s,\"" SW_STAFF_ROW "\":%s}", (int)data.n - 1, data.p,
                           sw_buf_move(&text, &t->row_arena).p);
}

/* Notes in the survey that the row's person has a duty, which `object` describes. */
static void survey_duty(struct table_sheet *t, const struct duty *d, struct sw_str subject,
                        struct sw_str object)
{
    add_to_set(t, set_of(t, "duties", d->phone), object);
    add_to_set(t, set_of(t, d->is_future ? "successors" : "holders", subject), person_of(t, d));
}

/* ---- posts -------------------------------------------------------------------------------- */

static void emit_post(struct table_sheet *t, const struct sw_layout_role *role, struct sw_str name,
                      const struct duty *d)
{
    struct sw_arena *arena = &t->row_arena;
    struct sw_str place = table_place(t, role->level, name);
    struct sw_str post = sw_arena_printf(arena, "%.*s-%.*s", SW_STR_ARG(sw_place_stem(place)),
                                         SW_STR_ARG(role->role));
    struct sw_str title =
        sw_arena_printf(arena, "%.*s%.*s", SW_STR_ARG(name), SW_STR_ARG(role->role));

    if (d->is_surveyed) {
        survey_duty(t, d, post, OBJECT(t, {"personarea", place}, {"role", role->role}));
        return;
    }
    if (!d->has_ended)
        table_emit_entry(
            t, "team", SW_STR("@"),
            described(t, d, post, role->role,
                      OBJECT(t, {"name", title}, {"leader", d->phone}, {"role", role->role})),
            SW_STR(""), place);
    table_emit_entry(t, "assignment", SW_STR("@"),
                     described(t, d, post, role->role,
                               OBJECT(t, {"area", place}, {"team", SW_STR("@")}, {"from", d->from},
                                      {"until", d->until})),
                     SW_STR(""), place);
}

/* Returns a title that gives the role, in the language of the messages. */
static struct sw_str role_title(const struct sw_layout_role *role)
{
    return sw_speaks_chinese() ? role->role : role->english;
}

/* Emits the posts of a role: one for each place that the row names at the role's level. */
static void emit_posts(struct table_sheet *t, const struct sw_layout_role *role,
                       const struct duty *d)
{
    size_t column = t->layout->place_column[role->level];
    struct sw_str rest = table_filled(t, column);
    struct sw_str name;

    if (role->level == SW_AT_COUNTY) {
        emit_post(t, role, rest, d);
        return;
    }
    if (rest.n == 0)
        table_refuse(t, column, _("the cell is empty, and the role %.*s needs a place"),
                     SW_STR_ARG(role_title(role)));
    while (next_item(&rest, false, &name))
        emit_post(t, role, name, d);
}

/* Returns the first role of the layout that matches a job title, or NULL. */
static const struct sw_layout_role *role_of(struct table_sheet *t, struct sw_str title)
{
    const struct sw_layout *l = t->layout;
    struct sw_str plain = sw_layout_normalise(&t->row_arena, title);

    for (size_t i = 0; i < l->n_roles; i++) {
        for (size_t k = 0; l->role[i].titles.column == SIZE_MAX && k < l->role[i].titles.n_words;
             k++) {
            if (sw_layout_matches(l->role[i].titles.word[k], plain))
                return &l->role[i];
        }
    }
    return NULL;
}

/* Returns the first role that the row affirms in that role's own column, or NULL. */
static const struct sw_layout_role *affirmed_role(struct table_sheet *t)
{
    for (size_t i = 0; i < t->layout->n_roles; i++) {
        if (table_meets(t, &t->layout->role[i].titles, 1) != NULL)
            return &t->layout->role[i];
    }
    return NULL;
}

static bool names_households(struct table_sheet *t)
{
    for (size_t i = SW_STAFF_HOUSEHOLD; i < SW_STAFF_COLUMNS; i++) {
        if (table_filled(t, t->layout->staff_column[i]).n > 0)
            return true;
    }
    return false;
}

/* Returns the column with the titles of the row's roles. The job counts only if nothing else says
 * why the cadre is on the list. */
static size_t role_column(struct table_sheet *t)
{
    const struct sw_layout *l = t->layout;
    bool is_office_job = table_has(t, l->staff_column[SW_STAFF_ROLE]) || names_households(t);

    for (size_t i = 0; i < l->n_roles; i++)
        is_office_job |= table_has(t, l->role[i].titles.column);
    return l->staff_column[is_office_job ? SW_STAFF_ROLE : SW_STAFF_JOB];
}

/* Checks whether the row has a role or title other than those of a household's cadre. */
static bool names_post(struct table_sheet *t)
{
    struct sw_str rest = table_filled(t, role_column(t));
    struct sw_str title;

    while (next_item(&rest, false, &title)) {
        const struct sw_layout_role *role = role_of(t, title);

        if (role == NULL || role->level != SW_AT_HOUSEHOLD)
            return true;
    }
    return affirmed_role(t) != NULL;
}

/* Returns the layout's roles as a list for a message. */
static const char *role_names(struct table_sheet *t)
{
    struct sw_buf names = {0};

    for (size_t i = 0; i < t->layout->n_roles; i++) {
        if (t->layout->role[i].titles.column == SIZE_MAX)
            sw_buf_printf(&names, "%s%.*s", names.n > 0 ? ", " : "",
                          SW_STR_ARG(role_title(&t->layout->role[i])));
    }
    return sw_buf_move(&names, &t->row_arena).p;
}

/* Emits the posts for all roles of the row. An unknown title is an error only if the row gives no
 * other duty. */
static void emit_roles(struct table_sheet *t, const struct duty *d)
{
    const struct sw_layout_role *affirmed = affirmed_role(t);
    const size_t column = role_column(t);
    struct sw_str rest = table_filled(t, column);
    struct sw_str title;

    while (next_item(&rest, false, &title)) {
        const struct sw_layout_role *role = role_of(t, title);

        if (role == NULL && affirmed == NULL && !names_households(t))
            table_refuse(t, column, _("\"%.*s\" is none of the roles: %s"),
                         SW_STR_ARG(sw_utf8_prefix(title, 30)), role_names(t));
        if (role != NULL && role->level != SW_AT_HOUSEHOLD)
            emit_posts(t, role, d);
    }
    if (affirmed != NULL && affirmed->level != SW_AT_HOUSEHOLD)
        emit_posts(t, affirmed, d);
}

/* ---- households --------------------------------------------------------------------------- */

/* Assigns the household with this number or, if that is empty, with this head in this village. */
static void emit_assignment(struct table_sheet *t, const struct duty *d, struct sw_str number,
                            struct sw_str head, struct sw_str village)
{
    struct sw_str household = sw_arena_printf(&t->row_arena, "%.*s %.*s %.*s", SW_STR_ARG(number),
                                              SW_STR_ARG(head), SW_STR_ARG(sw_place_stem(village)));

    if (d->is_surveyed) {
        survey_duty(t, d, household,
                    OBJECT(t, {"household", number}, {"personarea", village}, {SW_NAME_KEY, head}));
        return;
    }
    table_emit_entry(t, "assignment", SW_STR("@"),
                     described(t, d, household, SW_STR(""),
                               OBJECT(t, {"household", number}, {"cadre", d->phone},
                                      {"from", d->from}, {"until", d->until})),
                     head, village);
}

/* Assigns the household that the numbers of its head identify, or else those of the named heads. */
static void emit_by_head(struct table_sheet *t, const struct duty *d)
{
    const size_t *column = t->layout->staff_column;
    const struct sw_str idno = table_valid_idno(t, column[SW_STAFF_HEAD_IDNO]);
    const struct sw_str person = table_filled(t, column[SW_STAFF_HEAD_NUMBER]);
    struct sw_str heads = table_filled(t, column[SW_STAFF_HEAD]);
    struct sw_str head;

    if (idno.n > 0 || person.n > 0) {
        emit_assignment(t, d,
                        sw_arena_printf(&t->row_arena, "@%s@%.*s", idno.p, SW_STR_ARG(person)),
                        SW_STR(""), SW_STR(""));
    } else if (heads.n > 0 && table_filled(t, t->layout->place_column[SW_AT_VILLAGE]).n > 0) {
        while (next_item(&heads, false, &head))
            emit_assignment(t, d, SW_STR(""), head, table_place(t, SW_AT_VILLAGE, SW_STR("")));
    } else if (table_filled(t, column[SW_STAFF_HEAD_IDNO]).n > 0) {
        table_refuse(t, column[SW_STAFF_HEAD_IDNO], _("a valid identity number is needed here"));
    } else if (heads.n > 0) {
        table_refuse(t, column[SW_STAFF_HEAD],
                     _("a household is found by its head only together with its village"));
    }
}

static void emit_households(struct table_sheet *t, const struct duty *d)
{
    const size_t column = t->layout->staff_column[SW_STAFF_HOUSEHOLD];
    struct sw_str numbers = table_filled(t, column);
    struct sw_str item;
    struct sw_err why;

    if (numbers.n == 0)
        emit_by_head(t, d);
    while (next_item(&numbers, true, &item)) {
        if (table_code(&t->row_arena, SW_FSTRING, item, &item, &why))
            emit_assignment(t, d, item, SW_STR(""), SW_STR(""));
        else
            table_refuse(t, column, "%s", why.text);
    }
}

/* ---- rows --------------------------------------------------------------------------------- */

/* Registers the row's cadre. Refuses the row if another name of the list has the same phone. */
static void emit_cadre(struct table_sheet *t, const struct duty *d)
{
    bool is_same;
    const uint32_t first =
        table_seen(t, d->phone, sw_layout_normalise(&t->row_arena, d->name), &is_same);

    if (!is_same) {
        table_refuse(t, t->layout->staff_column[SW_STAFF_PHONE], _("line %s has the same number"),
                     table_line_text(t, first));
    } else if (d->is_surveyed) {
        add_to_set(t, set_of(t, "namesakes", d->name), person_of(t, d));
    } else if (link_of(t, d->phone)->size == 0 || !names_households(t)) {
        table_emit_entry(t, "cadre", d->phone,
                         described(t, d, SW_STR(""), SW_STR(""),
                                   OBJECT(t, {"name", d->name}, {"phone", d->phone})),
                         SW_STR(""), SW_STR(""));
    }
}

static void emit_row(struct table_sheet *t, struct duty d)
{
    const size_t *column = t->layout->staff_column;
    struct sw_str written = table_number(t, column[SW_STAFF_PHONE], SW_FSTRING);
    char digits[SW_PHONE_SIZE] = "";

    /* Refuse an empty name, and a failed formula such as #REF!. */
    (void)table_number(t, column[SW_STAFF_NAME], SW_FSTRING);
    if (written.n > 0 && !sw_typed_phone(written, digits))
        table_refuse(t, column[SW_STAFF_PHONE], _("a mobile number of 11 digits is expected"));
    if (!names_households(t) && !names_post(t))
        table_refuse(t, SIZE_MAX,
                     _("this person would have neither a post nor a household, and could not log "
                       "in; add a role or the assigned households"));
    d.name = table_filled(t, column[SW_STAFF_NAME]);
    d.phone = sw_str(digits);
    if (t->file->why.n == 0 && !d.has_ended)
        emit_cadre(t, &d);
    if (t->file->why.n > 0)
        return;
    emit_roles(t, &d);
    emit_households(t, &d);
    /* The group of a phone counts the rows that have registered its person. */
    if (t->file->why.n == 0 && !d.has_ended && !d.is_surveyed)
        link_of(t, d.phone)->size++;
}

struct sw_str table_partial_duty(struct table_sheet *t)
{
    const size_t *column = t->layout->staff_column;
    struct sw_table *file = t->file;
    const uint32_t before = file->results.n;
    struct duty d = {.name = table_filled(t, column[SW_STAFF_NAME])};
    char digits[SW_PHONE_SIZE] = "";
    uint32_t i = before;

    d.phone = sw_str(sw_typed_phone(table_filled(t, column[SW_STAFF_PHONE]), digits) ? digits : "");
    emit_households(t, &d);
    emit_roles(t, &d);
    table_emit_entry(t, "assignment", SW_STR("@"),
                     described(t, &d, SW_STR(""), SW_STR(""), OBJECT(t, {"cadre", SW_STR("@")})),
                     SW_STR(""), SW_STR("")); /* in case no duty is readable */
    while (!sw_str_has(file->results.at[i].text, "\"registry.assignment\""))
        i++;
    file->results.n = before;
    return file->results.at[i].text;
}

void table_survey_staff(struct table_sheet *t)
{
    struct duty d = read_period(t);

    d.is_surveyed = true;
    if (!d.has_ended)
        emit_row(t, d);
    t->file->results.n = 0; /* a refusal is reported when the row is converted */
}

void table_convert_staff(struct table_sheet *t)
{
    for (enum sw_layout_staff i = SW_STAFF_FROM; i <= SW_STAFF_UNTIL; i++) {
        const size_t column = t->layout->staff_column[i];

        if (table_filled(t, column).n > 0 && read_day(t, i) == SW_DAY_NEVER)
            table_note_unread(t, t->cell[column]);
    }
    emit_row(t, read_period(t));
}
