/* table_roster.c - converts a duty roster into shifts, and cadres for the people who are new.
 *
 * Rows may overlap, as when each person has a row, or a leader has one for the whole week. A survey
 * therefore collects everybody's periods. A row is then cut wherever another begins or ends, and
 * each piece names all who are on duty in it. The daemon finds the people
 * (model/register/roster_list.c). */
#include "base/text/i18n.h"
#include "base/text/scan.h"
#include "base/text/utf8.h"
#include "base/text/written_time.h"
#include "core/model/register/references.h"
#include "office/tables/table_internal.h"

enum { DAYS_MAX = 366, CELL_SIZE = 600, LANDLINE_DIGITS = 8 };

#define DAY (SW_SECOND * 60 * 60 * 24)

struct person {
    struct sw_str name, phone; /* the phone is 11 digits, or empty */
    bool is_leader;
};

/* What the current row says. */
struct row {
    struct table_sheet *t;
    struct sw_str place;   /* a path of names */
    struct sw_str caption; /* empty if the column for the township gives the place */
    sw_time from, until;
    int32_t days; /* on how many days in a row the period recurs, at least 1 */
    struct person person[SW_CREW_MAX];
    size_t n;
};

static size_t column_of(const struct row *r, enum sw_layout_duty which)
{
    return r->t->layout->roster.column[which];
}

static bool is_among(struct table_sheet *t, const struct sw_str *patterns, size_t n,
                     struct sw_str text)
{
    for (size_t i = 0; i < n; i++) {
        if (sw_layout_matches(patterns[i], sw_layout_normalise(&t->row_arena, text)))
            return true;
    }
    return false;
}

/* ---- the caption -------------------------------------------------------------------------- */

/* Returns the titles above the header, and the names of the sheet and the file. */
static struct sw_str caption_of(struct table_sheet *t)
{
    const char *file = t->file->request.name;
    struct sw_buf text = {0};

    for (size_t i = 0; i < t->head_from; i++)
        sw_buf_printf(&text, "%.*s ", SW_STR_ARG(table_first_cell(&t->plain[i])));
    sw_buf_printf(&text, "%.*s %s", SW_STR_ARG(t->name), file == NULL ? "" : file);
    return sw_buf_move(&text, &t->row_arena);
}

/* Finds the first day of the month that the caption names, as in 2026年3月值班表. */
static bool find_month(struct table_sheet *t, sw_day today, sw_day *first)
{
    const struct sw_str caption = caption_of(t);

    for (size_t at = 0; at < caption.n; at++) {
        const char *end = memmem(caption.p + at, caption.n - at, "月", strlen("月"));
        struct sw_written_time w = {.day = 1};

        if (end != NULL && sw_digits_at(caption, at) > 0 &&
            sw_written_time_read(
                sw_str_sub(caption, at, (size_t)(end - caption.p) - at + strlen("月")), &w, NULL) &&
            w.month != 0)
            return sw_written_day(&w, today, first);
    }
    return false;
}

/* ---- the period --------------------------------------------------------------------------- */

/* The start and end of a duty, as they are written. */
struct range {
    struct sw_written_time from, until;
};

static void read_cell(struct row *r, enum sw_layout_duty which, struct sw_written_time *from,
                      struct sw_written_time *until)
{
    const struct sw_layout_roster *roster = &r->t->layout->roster;
    const struct sw_str cell = table_filled(r->t, column_of(r, which));

    if (sw_written_time_read(cell, from, until))
        return;
    for (size_t i = 0; i < roster->n_shifts; i++) {
        if (is_among(r->t, &roster->shift[i].word, 1, cell) &&
            sw_written_time_read(roster->shift[i].item, from, until))
            return;
    }
    table_refuse(r->t, column_of(r, which),
                 _("a day or time such as 2026-03-07 or 18:00-08:00 is expected, not \"%.*s\""),
                 SW_STR_ARG(sw_utf8_cut(cell, 60)));
}

/* Reads the row's days with any times of their own, and the hours of each day. Titles that differ
 * only in 日期 and 时间 are taken for each other, so one cell may be read for two columns. */
static void read_ranges(struct row *r, struct range *days, struct range *hours)
{
    const struct sw_layout_roster *roster = &r->t->layout->roster;
    struct range cell = {.from.day = 0};

    if (roster->n_shifts > 0)
        sw_written_time_read(roster->shift[0].item, &hours->from, &hours->until);
    read_cell(r, SW_DUTY_HOURS, &cell.from, &cell.until);
    if (cell.from.day != 0)
        *days = cell;
    else if (cell.until.has_time)
        *hours = cell;
    else if (cell.from.has_time)
        table_refuse(r->t, column_of(r, SW_DUTY_HOURS),
                     _("hours such as 18:00-08:00 are expected"));
    for (enum sw_layout_duty i = SW_DUTY_DATE; i <= SW_DUTY_UNTIL && r->t->file->why.n == 0; i++) {
        if (i == SW_DUTY_DATE || i == SW_DUTY_FROM)
            read_cell(r, i, &days->from, &days->until);
        else
            read_cell(r, i, &days->until, NULL);
    }
}

static void read_period(struct row *r)
{
    struct table_sheet *t = r->t;
    const struct sw_zone *zone = t->layout->schema->zone;
    struct range days = {.from.day = 0}, hours = days;
    sw_day near = sw_zone_day(zone, table_time(t)), first, last;
    bool has_month;

    read_ranges(r, &days, &hours);
    if (t->file->why.n > 0)
        return;
    has_month = days.from.year != 0 || find_month(t, near, &near) || days.from.month != 0;
    if (days.from.day == 0 || !has_month || !sw_written_day(&days.from, near, &first) ||
        !sw_written_day(&days.until, first, &last)) {
        table_refuse(t, SIZE_MAX, _("the row needs a valid date, with its month"));
        return;
    }
    if (!days.until.has_time && !days.from.has_time && hours.from.minutes != hours.until.minutes &&
        last >= first) {
        r->days = last - first + 1;
        last = first;
    }
    r->from = sw_local_instant(zone, first, (days.from.has_time ? days : hours).from.minutes);
    r->until = sw_local_instant(zone, last, (days.until.has_time ? days : hours).until.minutes);
    if (days.until.has_time ? days.until.day == 0 && r->until <= r->from
                            : hours.until.is_next_day || hours.until.minutes <= hours.from.minutes)
        r->until += DAY;
    if (r->until <= r->from)
        table_refuse(t, SIZE_MAX, _("a shift must end after it begins"));
    else if (r->days > DAYS_MAX || r->until - r->from > DAYS_MAX * DAY)
        table_refuse(t, SIZE_MAX, _("a shift cannot last longer than a year"));
}

/* ---- people ------------------------------------------------------------------------------- */

/* Takes the digits at *at, which blanks or hyphens may group, and returns them if they are a mobile
 * number. Refuses the row if they are a mistyped one. */
static struct sw_str take_phone(struct row *r, struct sw_str text, size_t *at)
{
    char written[SW_PHONE_SIZE * 2], digits[SW_PHONE_SIZE];
    size_t n = 0;

    for (; *at < text.n; ++*at) {
        if (text.p[*at] >= '0' && text.p[*at] <= '9' && n < sizeof(written))
            written[n++] = text.p[*at];
        else if ((text.p[*at] != ' ' && text.p[*at] != '-') || n >= SW_PHONE_SIZE - 1)
            break;
    }
    if (sw_phone_read((struct sw_str){written, n}, digits))
        return sw_arena_str(&r->t->row_arena, sw_str(digits));
    if (n > LANDLINE_DIGITS && written[0] == '1')
        table_refuse(r->t, SIZE_MAX, _("%.*s is no mobile number of 11 digits; correct it"), (int)n,
                     written);
    return SW_STR("");
}

/* Takes the name at *at. A blank ends it, unless it is in a Latin name or pads one of two Chinese
 * characters, as in "王 伟". */
static struct sw_str take_name(struct row *r, struct sw_str text, size_t *at)
{
    struct sw_buf name = {0};

    for (size_t next = *at; next < text.n; *at = next) {
        const int32_t c = sw_utf8_next(text, &next);
        const bool is_latin = name.n > 0 && (unsigned char)name.p[0] < 0x80;

        if (c == 0x3001 || (c > 0 && c < 0x80 && strchr("0123456789,;/:()+\r\n", c) != NULL) ||
            (sw_utf8_is_blank(c) && !is_latin && sw_utf8_length(sw_buf_view(&name)) > 1))
            break;
        if (is_latin || !sw_utf8_is_blank(c))
            sw_buf_str(&name, sw_str_sub(text, *at, next - *at));
    }
    return sw_cell_trim(sw_buf_move(&name, &r->t->row_arena));
}

static struct sw_str narrow(struct row *r, struct sw_str cell)
{
    return sw_cell_narrow(cell, sw_arena_alloc(&r->t->row_arena, cell.n + 4), cell.n + 4);
}

/* Adds the people of a cell such as "张三（副镇长）、李四 13800138004". */
static void read_names(struct row *r, enum sw_layout_duty which)
{
    const struct sw_str text = narrow(r, table_filled(r->t, column_of(r, which)));
    const size_t first = r->n;
    bool is_remark = false;

    for (size_t at = 0; at < text.n;) {
        const size_t start = at;
        const bool is_number = sw_digits_at(text, at) > 0;
        const struct sw_str item = (is_number ? take_phone : take_name)(r, text, &at);

        if (at == start) {
            is_remark = text.p[at] == '(' || (is_remark && text.p[at] != ')');
            sw_utf8_next(text, &at);
        } else if (item.n > 0 && is_number && r->n > first) {
            r->person[r->n - 1].phone = item;
        } else if (item.n > 0 && !is_number && !is_remark) {
            if (r->n == SW_CREW_MAX) {
                table_refuse(r->t, SIZE_MAX, _("too many people are on duty at the same time"));
                return;
            }
            r->person[r->n++] = (struct person){item, SW_STR(""), which == SW_DUTY_LEADERS};
        }
    }
}

/* Gives the leaders, or the others, the numbers in a cell, if it has one for each of them. */
static void read_phones(struct row *r, struct sw_str cell, bool of_leaders)
{
    const struct sw_str text = narrow(r, cell);
    struct sw_str phone[SW_CREW_MAX];
    size_t n = 0, people = 0;

    for (size_t at = 0; at < text.n && n < SW_CREW_MAX;) {
        if (sw_digits_at(text, at) == 0) {
            at++;
            continue;
        }
        phone[n] = take_phone(r, text, &at);
        n += phone[n].n > 0;
    }
    for (size_t i = 0; i < r->n; i++)
        people += r->person[i].is_leader == of_leaders;
    for (size_t i = 0, k = 0; i < r->n && n == people; i++) {
        if (r->person[i].is_leader == of_leaders && r->person[i].phone.n == 0)
            r->person[i].phone = phone[k];
        k += r->person[i].is_leader == of_leaders;
    }
}

static bool is_phone_column(struct table_sheet *t, size_t cell)
{
    const struct sw_layout_roster *roster = &t->layout->roster;

    return !table_reads(t, cell) && is_among(t, roster->phone, roster->n_phones, t->title[cell]);
}

/* Checks whether a column of phones is the leaders': its title says so, or it follows their names
 * and is not the only one that follows the names of the others too. */
static bool is_leaders_phone(const struct row *r, size_t cell, bool is_only)
{
    const struct table_sheet *t = r->t;
    const size_t others = t->cell[column_of(r, SW_DUTY_CADRES)];
    size_t leaders;

    if (sw_str_has(t->title[cell], "领导") || sw_str_has(t->title[cell], "带班"))
        return true;
    if (sw_str_has(t->title[cell], "值班") || !table_has(t, column_of(r, SW_DUTY_LEADERS)))
        return false;
    leaders = t->cell[column_of(r, SW_DUTY_LEADERS)];
    return leaders < cell && (cell < others || (others < leaders && !is_only));
}

static void read_people(struct row *r)
{
    struct table_sheet *t = r->t;
    size_t columns = 0;

    read_names(r, SW_DUTY_CADRES);
    read_names(r, SW_DUTY_LEADERS);
    for (size_t cell = 0; cell < t->width; cell++)
        columns += is_phone_column(t, cell);
    for (size_t cell = 0; cell < t->width; cell++) {
        if (is_phone_column(t, cell))
            read_phones(r, table_at(&t->row, cell), is_leaders_phone(r, cell, columns == 1));
    }
}

/* ---- the survey --------------------------------------------------------------------------- */

/* One person's duty in one period. */
struct turn {
    struct turn *next, *next_person;
    struct person person;
    sw_time from, until;
    uint32_t line;
};

/* The element of the part's `groups` for a place, a phone, a name in a roster, or a table. */
struct group {
    struct turn *first,
        *last;           /* of a place: all its turns; of a phone or name: the first with it */
    struct turn *people; /* of a place: one turn of each person */
    bool is_shared;      /* the phone is given for several people, so it is the duty room's */
    uint32_t county_line, township_line; /* of a table: the first rows that name one, or 0 */
};

static struct group *group_of(struct table_sheet *t, struct sw_str key)
{
    return table_group(t, key, sizeof(struct group));
}

static struct group *roster_of(const struct row *r)
{
    return group_of(r->t, sw_arena_printf(&r->t->row_arena, "%.*s\n%.*s", SW_STR_ARG(r->place),
                                          SW_STR_ARG(r->caption)));
}

/* Sets the row's place, or else its caption. A blank cell continues the county's rows, but below a
 * township's it could mean either. */
static void read_place(struct row *r)
{
    struct table_sheet *t = r->t;
    const struct sw_layout_roster *roster = &t->layout->roster;
    const size_t column = t->layout->place_column[SW_AT_TOWNSHIP];
    const struct sw_str cell = table_filled(t, column);
    const bool is_county = is_among(t, roster->county, roster->n_county, cell);
    struct group *g = group_of(t, sw_arena_printf(&t->row_arena, "table %u", t->base));
    uint32_t *first = is_county ? &g->county_line : &g->township_line;

    r->place = table_place(t, is_county ? SW_AT_COUNTY : SW_AT_TOWNSHIP, SW_STR(""));
    r->caption = SW_STR("");
    if (cell.n > 0)
        *first = *first == 0 ? t->row.line : *first;
    else if (g->township_line != 0 && g->township_line < t->row.line)
        table_refuse(t, column, _("write the township's name, or 县级"));
    else if (g->county_line == 0 || g->county_line > t->row.line)
        r->caption = caption_of(t);
}

/* Reads the current row. Returns false if it names nobody or is refused. */
static bool read_row(struct table_sheet *t, struct row *r)
{
    *r = (struct row){.t = t, .days = 1};
    read_place(r);
    read_people(r);
    if (r->n > 0 && t->file->why.n == 0)
        read_period(r);
    return r->n > 0 && t->file->why.n == 0;
}

static void add_turn(const struct row *r, const struct person *p, sw_time later)
{
    struct sw_arena *arena = &r->t->file->arena;
    struct turn *turn = SW_ARENA_NEW(arena, struct turn);
    struct group *g = roster_of(r);

    *turn = (struct turn){
        .person = {sw_arena_str(arena, p->name), sw_arena_str(arena, p->phone), p->is_leader},
        .from = r->from + later,
        .until = r->until + later,
        .line = r->t->base + r->t->row.line};
    *(g->first == NULL ? &g->first : &g->last->next) = turn;
    g->last = turn;
    g = group_of(r->t, sw_arena_printf(&r->t->row_arena, "%.*s\n%.*s\n%.*s", SW_STR_ARG(r->place),
                                       SW_STR_ARG(r->caption), SW_STR_ARG(p->name)));
    if (g->first == NULL) {
        g->first = turn;
        turn->next_person = roster_of(r)->people;
        roster_of(r)->people = turn;
    }
    g = group_of(r->t, p->phone);
    g->first = g->first == NULL ? turn : g->first;
    g->is_shared |= !sw_str_eq(g->first->person.name, p->name);
}

void table_survey_shift(struct table_sheet *t)
{
    struct row r;

    if (!read_row(t, &r))
        return;
    for (int32_t day = 0; day < r.days; day++) {
        for (size_t i = 0; i < r.n; i++)
            add_turn(&r, &r.person[i], day * DAY);
    }
}

/* ---- events ------------------------------------------------------------------------------- */

static bool has_own_phone(struct table_sheet *t, const struct person *p)
{
    return p->phone.n > 0 && !group_of(t, p->phone)->is_shared;
}

static void put_person(struct table_sheet *t, const struct person *p, struct sw_jw *w)
{
    sw_jw_member(w, SW_STAFF_NAME_KEY, p->name);
    if (has_own_phone(t, p))
        sw_jw_member(w, "phone", p->phone);
}

static void emit_newcomer(struct table_sheet *t, const struct person *p)
{
    struct sw_jw w = {.out = &t->file->data};

    sw_buf_clear(w.out);
    sw_jw_object(&w);
    sw_jw_member(&w, "name", p->name);
    sw_jw_member(&w, "phone", p->phone);
    sw_jw_map(&w, SW_STAFF_ROW);
    put_person(t, p, &w);
    sw_jw_flag(&w, "is_of_roster", true);
    sw_jw_end(&w);
    sw_jw_end(&w);
    table_emit_entry(t, "cadre", SW_STR("@"), sw_buf_view(w.out), SW_STR(""), SW_STR(""));
}

static void put_instant(const struct table_sheet *t, const char *key, sw_time at, struct sw_jw *w)
{
    char text[SW_RFC3339_SIZE];

    sw_rfc3339_format(at, sw_zone_offset(t->layout->schema->zone, at), text);
    sw_jw_member(w, key, sw_str(text));
}

/* Emits the shift that begins at `from` and lasts until somebody comes or goes. Returns its end. */
static sw_time emit_shift(const struct row *r, sw_time from, sw_time until)
{
    struct table_sheet *t = r->t;
    struct sw_jw w = {.out = &t->file->data};

    sw_buf_clear(w.out);
    sw_jw_object(&w);
    sw_jw_map(&w, SW_STAFF_ROW);
    sw_jw_member(&w, "caption", sw_utf8_cut(r->caption, CELL_SIZE));
    if (r->caption.n > 0) {
        sw_jw_list(&w, "everybody");
        for (const struct turn *turn = roster_of(r)->people; turn != NULL;
             turn = turn->next_person) {
            sw_jw_object(&w);
            sw_jw_member(&w, SW_STAFF_NAME_KEY, turn->person.name);
            sw_jw_end(&w);
        }
        sw_jw_end(&w);
    }
    sw_jw_list(&w, "crew");
    for (const struct turn *turn = roster_of(r)->first; turn != NULL; turn = turn->next) {
        const sw_time change = turn->from > from ? turn->from : turn->until;

        until = change > from && change < until ? change : until;
        if (turn->from > from || turn->until <= from)
            continue;
        sw_jw_object(&w);
        put_person(t, &turn->person, &w);
        sw_jw_flag(&w, "is_leader", turn->person.is_leader);
        sw_jw_flag(&w, "is_of_other_row", turn->line != t->base + t->row.line);
        sw_jw_end(&w);
    }
    sw_jw_end(&w);
    sw_jw_end(&w);
    put_instant(t, "from", from, &w);
    put_instant(t, "until", until, &w);
    sw_jw_end(&w);
    table_emit_entry(t, "shift", SW_STR("@"), sw_buf_view(w.out), SW_STR(""), r->place);
    return until;
}

bool table_convert_shift(struct table_sheet *t)
{
    struct row r;

    if (!read_row(t, &r)) {
        if (r.n == 0)
            table_skip(t, NULL, N_("nobody is on duty"));
        return r.n > 0;
    }
    for (size_t i = 0; i < r.n; i++) {
        if (has_own_phone(t, &r.person[i]))
            emit_newcomer(t, &r.person[i]);
    }
    for (int32_t day = 0; day < r.days; day++) {
        for (sw_time at = r.from + day * DAY; at < r.until + day * DAY;)
            at = emit_shift(&r, at, r.until + day * DAY);
    }
    return true;
}
