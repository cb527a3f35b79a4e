/* table_event.c - converts one row of a table into a CloudEvent.
 *
 * All reasons for refusing a row are reported, not only the first. The event's id is a hash of the
 * key cells, so the same row in a later list counts as a repeat. If a person's number is missing or
 * damaged, the event carries the name with the date of birth or village, and the engine asks the
 * county to identify the person. */
#include "base/personal/name.h"
#include "base/text/cell.h"
#include "base/text/charset.h"
#include "base/text/i18n.h"
#include "base/text/utf8.h"
#include "core/model/events/cloudevent.h"
#include "core/model/events/event_order.h"
#include "core/model/events/imported.h"
#include "core/model/events/row_change.h"
#include "office/tables/table_internal.h"
#include <shouwang/base/hash.h>
#include <shouwang/base/pseudonym.h>
#include <shouwang/model/replace.h>

struct row {
    struct table_sheet *t;
    const struct sw_layout *l;
    struct sw_str subject;
    /* the name, date of birth and village of the row's person; each is empty if not given */
    struct sw_str who[SW_WHO_COLUMNS];
    /* the person's identity number is missing or damaged, so `subject` holds the person's name */
    bool by_name;
    bool lacks_key;
    enum table_benefit benefit;
    bool is_partial;              /* the event has the readable parts of a refused row */
    bool is_ending;               /* see SW_ENDS_ENTRY */
    bool is_void, is_key_rounded; /* see SW_ROW_VOID and SW_ROW_KEYLESS */
    char time[SW_RFC3339_SIZE], recorded[SW_RFC3339_SIZE];
    /* when the row's event happened, and when the table was drawn up; needed for event types with
     * `replaces:` in the schema */
    sw_time at, stated;
    char key[TABLE_ID_SIZE], id[TABLE_ID_SIZE], reverses[TABLE_ID_SIZE];
    char resettles[TABLE_ID_SIZE]; /* the bill that a row with positive amounts names */
    uint64_t person;               /* a hash of whom the row is about */
    struct sw_str amounts;         /* see SW_ROW_AMOUNTS */
    bool is_refund;                /* it pays back the bill in `reverses`, or an unnamed one */
    bool lacks_bill;               /* see SW_NEEDS_ORIGINAL */
    char refund_id[TABLE_ID_SIZE]; /* differs for refunds that differ in key or time */
    struct sw_buf *why;            /* collects the reasons for refusal, separated by semicolons */
};

/* ---- subject and time --------------------------------------------------------------------- */

/* Returns a person's name, date of birth or village as an event gives it, or an empty string if the
 * cell is unreadable. An area code is normalised, and a village's name is not. */
static struct sw_str who_from(struct row *r, enum sw_layout_who what, struct sw_str cell)
{
    struct sw_arena *arena = &r->t->row_arena;
    char text[SW_DATE_SIZE];
    struct sw_str code;
    struct sw_err why;
    sw_day day;
    sw_time of_day;

    if (what == SW_WHO_BIRTH)
        return sw_cell_date(cell, r->l->schema->zone, &day, &of_day)
                   ? sw_arena_str(arena, sw_str(sw_date_format(day, text)))
                   : SW_STR("");
    if (sw_str_has(cell, SW_REPLACEMENT_CHAR) || !table_code(arena, SW_FAREA, cell, &code, &why))
        return SW_STR("");
    return what == SW_WHO_AREA && code.p[0] >= '0' && code.p[0] <= '9' ? code : cell;
}

static void read_who(struct row *r)
{
    for (enum sw_layout_who i = 0; i < SW_WHO_COLUMNS; i++) {
        const struct sw_str cell = table_filled(r->t, r->l->who_column[i]);

        if (cell.n == 0)
            continue;
        r->who[i] = who_from(r, i, cell);
        if (r->who[i].n == 0)
            table_note_unread(r->t, r->t->cell[r->l->who_column[i]]);
    }
}

/* Checks whether the row has a name together with a date of birth or a village. A name alone is too
 * ambiguous. */
static bool is_identified_by_name(const struct row *r)
{
    return r->who[SW_WHO_NAME].n > 0 && (r->who[SW_WHO_BIRTH].n > 0 || r->who[SW_WHO_AREA].n > 0);
}

static void read_subject(struct row *r)
{
    static const enum sw_field_type types[] = {[SW_BY_IDNO] = SW_FPERSON,
                                               [SW_BY_PERSON] = SW_FPERSON,
                                               [SW_BY_HOUSEHOLD] = SW_FSTRING,
                                               [SW_BY_AREA] = SW_FAREA};
    size_t column = r->l->subject_column;
    struct sw_str cell = table_cell(r->t, r->l->subject_column);
    bool is_blank = table_is_blank(r->l, &r->t->row_arena, cell);
    struct sw_err why;

    if (!is_blank && table_code(&r->t->row_arena, types[r->l->subject], cell, &r->subject, &why)) {
        /* An area may be named instead of given by its code. */
        if (r->l->subject == SW_BY_AREA && (unsigned char)r->subject.p[0] >= 0x80)
            r->subject = table_place(r->t, SW_AT_VILLAGE, cell);
        return;
    }
    if (is_identified_by_name(r)) {
        r->subject = r->who[SW_WHO_NAME];
        r->by_name = true;
        return;
    }
    table_refuse(r->t, column, "%s", is_blank ? _("the cell is empty") : why.text);
    if (r->l->who_column[SW_WHO_NAME] != SIZE_MAX)
        table_refuse(r->t, SIZE_MAX, _("nor is there a name with a day of birth or a village"));
}

/* Reads the day of a recent misfortune from words such as 7月17日晚. Bills and facts need a stated
 * year, because their tables span years. */
static bool read_recent_day(const struct row *r, struct sw_str cell, sw_day *day, sw_time *of_day)
{
    enum { RECENT_DAYS = 180 };
    const struct sw_stream *st = r->l->stream;
    const struct sw_zone *zone = r->l->schema->zone;
    const sw_day today = sw_zone_day(zone, r->t->file->request.now);
    const char *end = cell.n == 0 ? NULL : memmem(cell.p, cell.n, "日", strlen("日"));

    if (end == NULL || !st->is_bad_news || st->large != 0 || st->sets != NULL)
        return false;
    cell.n = (size_t)(end - cell.p) + strlen("日");
    for (int back = 0; back <= 1; back++) {
        const struct sw_str full = sw_arena_printf(
            &r->t->row_arena, "%d年%.*s", sw_civil_of(today).year - back, SW_STR_ARG(cell));

        if (sw_cell_date(full, zone, day, of_day) && *day <= today && today - *day <= RECENT_DAYS)
            return true;
    }
    return sw_cell_date(cell, zone, day, of_day);
}

/* Reads a date such as 12月8日 as one of `year`. */
static bool read_day_of_year(const struct row *r, struct sw_str cell, int year, sw_day *day,
                             sw_time *of_day)
{
    return sw_str_has(cell, "月") &&
           sw_cell_date(sw_arena_printf(&r->t->row_arena, "%d年%.*s", year, SW_STR_ARG(cell)),
                        r->l->schema->zone, day, of_day);
}

/* Reads a date without a year as one of the table's year, unless it would be in the future. */
static bool read_in_table_year(const struct row *r, struct sw_str cell, sw_day *day,
                               sw_time *of_day)
{
    return r->t->year != 0 && read_day_of_year(r, cell, r->t->year, day, of_day) &&
           *day <= sw_zone_day(r->l->schema->zone, table_time(r->t));
}

/* Reads a column's date into `text` and returns it. A row without a readable one gets `otherwise`,
 * or is refused if that is 0. */
static sw_time read_instant(struct row *r, size_t column, sw_time otherwise,
                            char text[SW_RFC3339_SIZE])
{
    enum { LEAP_YEAR = 2024 };
    struct sw_str cell = table_cell(r->t, column);
    sw_time at = otherwise;
    sw_day day;
    sw_time of_day;

    if (table_date(r->l, cell, &day, &of_day) || read_recent_day(r, cell, &day, &of_day) ||
        (otherwise == 0 && read_in_table_year(r, cell, &day, &of_day))) {
        at = sw_zone_midnight(r->l->schema->zone, day) + of_day;
    } else if (otherwise == 0 && read_day_of_year(r, cell, LEAP_YEAR, &day, &of_day)) {
        table_refuse(r->t, column, _("\"%.*s\" lacks the year; write a date such as 2024-03-01"),
                     SW_STR_ARG(sw_utf8_cut(cell, 60)));
        return 0;
    } else if (otherwise == 0) {
        table_refuse(r->t, column, _("a date such as 2024-03-01 is expected, not \"%.*s\""),
                     SW_STR_ARG(sw_utf8_cut(cell, 60)));
        return 0;
    } else if (table_has(r->t, column)) {
        table_note_unread(r->t, r->t->cell[column]);
    }
    sw_rfc3339_format(at, sw_zone_offset(r->l->schema->zone, at), text);
    return at;
}

static sw_time day_of_import(const struct row *r)
{
    const struct sw_zone *zone = r->l->schema->zone;

    return sw_zone_midnight(zone, sw_zone_day(zone, table_time(r->t)));
}

/* Reads the row's date. If the layout can do without one, an unreadable date is that of the list's
 * first row, or else the day of the import. */
static void read_time(struct row *r)
{
    const sw_time first = r->t->part->facts.time;
    sw_time otherwise = 0;

    if (r->l->is_undated)
        otherwise = first != 0 && table_has(r->t, r->l->time_column) ? first : day_of_import(r);
    r->at = read_instant(r, r->l->time_column, otherwise, r->time);
}

/* Reads when the row was reported. An unreadable date is the earliest possible one, the row's own.
 */
static void read_stated(struct row *r)
{
    size_t column = r->l->stated_column == SIZE_MAX ? r->l->time_column : r->l->stated_column;

    if (r->l->stream->replaces == SW_REPLACES_NONE)
        return;
    if (r->t->file->request.as_of != 0) {
        r->stated = r->t->file->request.as_of;
        sw_rfc3339_format(r->stated, sw_zone_offset(r->l->schema->zone, r->stated), r->recorded);
    } else if (!table_has(r->t, column) && !r->l->is_undated) {
        table_refuse(r->t, column,
                     _("it is not in this table: say when the list was drawn up with --as-of"));
    } else {
        r->stated = read_instant(r, column, table_has(r->t, column) ? r->at : day_of_import(r),
                                 r->recorded);
    }
}

/* ---- data --------------------------------------------------------------------------------- */

static bool is_field(const struct sw_layout_column *c)
{
    return c->field != NULL && !c->is_auxiliary;
}

static void read_fields(struct row *r)
{
    struct sw_jw w = {.out = &r->t->file->data};

    sw_jw_object(&w);
    for (size_t i = 0; i < r->l->n_columns; i++) {
        size_t source = is_field(&r->l->column[i]) ? table_source(r->t, i) : SIZE_MAX;
        struct sw_json v;

        if (source != SIZE_MAX && table_field(r->t, source, &v) && v.kind != SW_JNULL) {
            sw_jw_key_str(&w, r->l->column[i].field->name);
            sw_jw_value(&w, &v);
        }
    }
    sw_jw_end(&w);
}

/* ---- key ---------------------------------------------------------------------------------- */

static void put_id(const struct row *r, struct sw_str key, char id[TABLE_ID_SIZE])
{
    struct sw_buf text = {0};

    sw_buf_str(&text, r->l->stream->name);
    sw_buf_char(&text, '\0');
    sw_buf_str(&text, key);
    table_id(sw_buf_view(&text), id);
    sw_buf_free(&text);
}

/* Appends to `out` the text that identifies whom a table row is about, so that it can be hashed.
 * That is the subject's id or, if the row identifies a person by name, the normalised name with
 * date of birth and village. */
static void put_person(const struct row *r, struct sw_buf *out)
{
    if (!r->by_name) {
        sw_buf_str(out, r->subject);
        return;
    }
    sw_name_normalise(r->subject, out);
    for (size_t i = SW_WHO_BIRTH; i < SW_WHO_COLUMNS; i++) {
        sw_buf_char(out, '\n');
        sw_buf_str(out, r->who[i]);
    }
}

/* Appends the row's whole content, for hashing. Two rows with the same key must have the same
 * content. */
static void put_content(const struct row *r, struct sw_buf *out)
{
    put_person(r, out);
    sw_buf_char(out, '\0');
    sw_buf_cstr(out, r->time);
    sw_buf_char(out, '\0');
    sw_buf_str(out, sw_buf_view(&r->t->file->data));
    sw_buf_cstr(out, r->reverses);
}

/* Checks whether a number has only zeros after the 15 digits that a spreadsheet keeps. */
static bool looks_rounded(struct sw_str number)
{
    enum { KEPT_DIGITS = 15 };

    for (size_t i = 0; i < number.n; i++) {
        if (number.p[i] < '0' || number.p[i] > (i < KEPT_DIGITS ? '9' : '0'))
            return false;
    }
    return number.n > KEPT_DIGITS;
}

/* Checks whether a report's key needs the township, because villages can share a name. Rows that
 * add up keep their key without it: under a new id, those of earlier imports would count twice. */
static bool is_named_with_township(const struct row *r)
{
    return r->l->subject == SW_BY_AREA && r->l->stream->replaces != SW_REPLACES_NONE &&
           table_has(r->t, r->l->place_column[SW_AT_TOWNSHIP]);
}

/* Refuses a row for a cell of its key, unless that is only one inessential field among several. */
static void refuse_key(struct row *r, size_t column, const char *why)
{
    const struct sw_field *f = r->l->column[column].field;

    if (f != NULL && !sw_field_is_essential(f) && r->l->n_keys > 1)
        return;
    table_refuse(r->t, column, "%s", why);
    r->lacks_key = true;
}

static void put_key_cell(struct row *r, size_t column, struct sw_buf *key)
{
    struct sw_str cell = table_cell(r->t, column);
    struct sw_str plain = {NULL, 0};
    struct sw_err why;

    if (r->by_name && r->t->cell[column] == r->t->cell[r->l->subject_column]) {
        put_person(r, key);
    } else if (column == r->l->time_column && r->time[0] != '\0') {
        sw_buf_cstr(key, r->time);
    } else if (column == r->l->subject_column && is_named_with_township(r)) {
        sw_buf_str(key, r->subject);
    } else if (r->l->column[column].if_blank.n > 0 && table_filled(r->t, column).n == 0) {
        sw_buf_str(key, r->l->column[column].if_blank);
    } else if (table_is_blank(r->l, &r->t->row_arena, cell)) {
        refuse_key(r, column, _("the cell is empty, and it is part of the key"));
    } else if (table_code(&r->t->row_arena, SW_FSTRING, cell, &plain, &why)) {
        sw_buf_str(key, sw_layout_normalise(&r->t->row_arena, plain));
        r->is_key_rounded |= !r->t->file->request.is_subscribed &&
                             !r->t->file->request.is_message && looks_rounded(plain);
    } else {
        refuse_key(r, column, why.text);
    }
    sw_buf_char(key, '\0');
}

static void read_key(struct row *r)
{
    struct sw_buf key = {0};

    for (size_t i = 0; i < r->l->n_keys; i++)
        put_key_cell(r, r->l->key_column[i], &key);
    if (r->l->n_keys == 0)
        put_content(r, &key);
    if (r->reverses[0] != '\0')
        /* A row that retracts an earlier row may have the same values in its key columns. Include
         * the retracted event's id in the hash, so that the two events get different ids. */
        sw_buf_cstr(&key, r->reverses);
    put_id(r, sw_buf_view(&key), r->key);
    memcpy(r->id, r->key, sizeof(r->id));
    /* If newer rows supersede older ones, a row with a new date or content must get a new event
     * id. */
    if (r->l->stream->replaces != SW_REPLACES_NONE) {
        sw_buf_cstr(&key, r->recorded);
        sw_buf_cstr(&key, r->is_ending ? SW_ENDS_ENTRY : "");
        put_content(r, &key);
        put_id(r, sw_buf_view(&key), r->id);
    }
    sw_buf_free(&key);
}

/* ---- retractions -------------------------------------------------------------------------- */

/* Reads the cell in which a row may name the key of an earlier row that it retracts (the layout's
 * `reverses:` column), and stores that earlier row's event id in r->reverses. */
static void read_reverses(struct row *r)
{
    size_t column = r->l->reverses_column;
    struct sw_buf key = {0};

    if (table_filled(r->t, column).n == 0 || sw_str_is(table_filled(r->t, column), "0"))
        return;
    sw_buf_str(&key, sw_layout_normalise(&r->t->row_arena, table_number(r->t, column, SW_FSTRING)));
    sw_buf_char(&key, '\0');
    put_id(r, sw_buf_view(&key), r->reverses);
    sw_buf_free(&key);
}

/* Stores in *b the hash of the row's subject, its amount, and whether the row is a refund: some
 * amount is negative and none is positive. Adds no reason for refusal. */
static void read_amounts(struct row *r, struct table_bill *b)
{
    size_t reasons = r->why->n;
    struct sw_buf all = {0}, amounts = {0};
    const struct sw_field *first = NULL;
    bool is_positive = false;

    put_person(r, &all);
    r->person = b->person = sw_siphash((struct sw_hash_key){5, 6}, all.p, all.n);
    for (size_t i = 0; (r->l->has_refunds || r->l->stream->large != 0) && i < r->l->n_columns;
         i++) {
        const struct sw_layout_column *c = &r->l->column[i];
        size_t source =
            is_field(c) && c->field->type == SW_FMONEY ? table_source(r->t, i) : SIZE_MAX;
        int64_t fen = 0;

        if (source == SIZE_MAX)
            continue;
        is_positive |= table_sum(r->t, source, &fen) ? fen > 0 : sw_field_is_essential(c->field);
        if (!c->field->optional && (first == NULL || c->field < first)) {
            first = c->field;
            b->fen = fen;
        }
        b->is_charge |= r->l->has_refunds && fen > 0;
        b->is_refund |= r->l->has_refunds && fen < 0;
        fen = fen < 0 ? -fen : fen;
        if (fen > 0)
            sw_buf_printf(&amounts, "%s%.*s=%lld", amounts.n > 0 ? " " : "",
                          SW_STR_ARG(c->field->name), (long long)fen);
    }
    r->amounts = sw_buf_move(&amounts, &r->t->row_arena);
    b->is_refund &= !is_positive;
    r->why->n = reasons;
    sw_buf_free(&all);
}

/* Sets the ids of a row that pays back amounts, or the whole of the bill that it names. r->key
 * becomes that of its own key. Several refunds may have the key of their bill, so r->id depends on
 * the time too, unless it has a number of its own. */
static void identify_refund(struct row *r, const struct table_bill *b)
{
    struct sw_buf text = {0};
    struct row unnamed = *r;
    bool is_valid;

    unnamed.reverses[0] = '\0';
    read_key(r);
    if (r->why->n > 0 || r->l->stream->replaces != SW_REPLACES_NONE)
        return;
    read_key(&unnamed);
    r->is_refund = true;
    r->lacks_bill = !table_has_bill(r->t, b->original != NULL ? b->original : unnamed.key,
                                    r->person, &is_valid) &&
                    (b->original != NULL || table_person_of(r->t, r->person).largest < -b->fen);
    if (b->is_refund) {
        sw_buf_printf(&text, "refund %s %s %llx ", r->key, r->time, (unsigned long long)r->person);
        if (r->l->n_keys == 0)
            sw_buf_str(&text, r->amounts);
        put_id(r, sw_buf_view(&text), r->refund_id);
        sw_buf_clear(&text);
        sw_buf_printf(&text, "refund number %s %llx", r->key, (unsigned long long)r->person);
        memcpy(r->id, r->refund_id, sizeof(r->id));
        if (b->original != NULL && strcmp(unnamed.key, b->original) != 0)
            put_id(r, sw_buf_view(&text), r->id);
    } else {
        r->amounts = SW_STR("");
    }
    memcpy(r->key, r->l->n_keys == 0 ? r->id : unnamed.key, sizeof(r->key));
    if (b->original == NULL)
        memcpy(r->reverses, r->id, sizeof(r->id));
    sw_buf_free(&text);
}

/* Refuses a row that names a bill, unless it is clear what becomes of that bill. */
static void check_original(struct row *r, const struct table_bill *b)
{
    if (b->original != NULL && b->is_cancelled)
        table_refuse(r->t, SIZE_MAX, _("this refund is marked as void, so it retracts nothing"));
    else if (r->resettles[0] != '\0' && strcmp(r->resettles, r->key) != 0 &&
             !table_ends_bill(r->t, r->resettles, r->person))
        table_refuse(r->t, SIZE_MAX,
                     _("this row names an earlier bill, but its amounts are not negative; that "
                       "bill still counts"));
}

/* ---- rows with the same key --------------------------------------------------------------- */

/* Returns the text by which duplicate rows of a table are detected. It usually includes the person,
 * because rows about different people may have the same key. */
static struct sw_str identity_of(const struct row *r)
{
    if (r->is_refund)
        return sw_str(r->refund_id[0] != '\0' ? r->refund_id : r->id);
    if (r->t->file->request.is_subscribed || r->is_key_rounded ||
        (r->l->stream->replaces != SW_REPLACES_NONE && !r->t->file->request.is_message))
        return sw_str(r->key);
    return sw_arena_printf(&r->t->row_arena, "%s%llx", r->key, (unsigned long long)r->person);
}

/* Refuses a row that is the same record as an earlier row, but has different content. */
static void check_seen(struct row *r)
{
    struct sw_buf content = {0};
    uint32_t before;
    bool is_same;

    put_content(r, &content);
    if (r->is_refund)
        sw_buf_str(&content, r->amounts);
    before = table_seen(r->t, identity_of(r), sw_buf_view(&content), &is_same);
    sw_buf_free(&content);
    if (!is_same)
        table_refuse(r->t, SIZE_MAX, _("line %s has the same key and says something else"),
                     table_line_text(r->t, before));
    else if (before != 0 && r->l->stream->replaces != SW_REPLACES_NONE)
        r->t->part->facts.repeats++;
}

/* Tracks in facts.one_list whether the table can be a single full list. That requires every row to
 * have the same date of drawing up as the first row, and to be about the same reporting period. */
static void check_list(struct row *r)
{
    struct sw_table_facts *f = &r->t->part->facts;
    const struct sw_schema *s = r->l->schema;
    const struct sw_stream *st = r->l->stream;

    if (f->time == 0) {
        f->time = r->at;
        f->stated = r->stated;
        f->one_list = true;
    }
    f->one_list &= f->stated == r->stated && sw_period_start(st, sw_zone_day(s->zone, f->time)) ==
                                                 sw_period_start(st, sw_zone_day(s->zone, r->at));
}

/* ---- the event ---------------------------------------------------------------------------- */

static void put_who(const struct row *r, struct sw_jw *w)
{
    /* The event attributes for a person's details, indexed by enum sw_layout_who. */
    static const char *const names[] = {SW_NAME_KEY, "personbirth", "personarea"};

    for (size_t i = r->by_name ? SW_WHO_BIRTH : SW_WHO_NAME; i < SW_WHO_COLUMNS; i++) {
        if (r->who[i].n > 0)
            sw_jw_member(w, names[i], r->who[i]);
    }
}

/* Returns a cell that describes the person, short enough never to get its row refused. */
static struct sw_str person_cell(struct table_sheet *t, size_t position)
{
    const struct sw_str cell = sw_cell_clean(table_at(&t->row, position));

    return table_is_blank(t->layout, &t->row_arena, cell) ? SW_STR("") : sw_utf8_cut(cell, 48);
}

static void put_description(struct table_sheet *t, struct sw_jw *w)
{
    const struct sw_str name = person_cell(t, t->person.name);
    const struct sw_str township = person_cell(t, t->person.township);
    const struct sw_str village = person_cell(t, t->person.village);

    sw_jw_flag(w, SW_BY_NUMBER, name.n > 0);
    if (name.n > 0)
        sw_jw_member(w, SW_NAME_KEY, name);
    if (township.n + village.n > 0)
        sw_jw_member(
            w, "personarea",
            sw_arena_printf(&t->row_arena, "%.*s%.*s", SW_STR_ARG(township), SW_STR_ARG(village)));
}

/* Writes the attributes that say whether the row is a record or a refund, and whether its person's
 * rows in this table are large or may offset each other. */
static void put_statement(const struct row *r, struct sw_jw *w)
{
    const struct sw_stream *st = r->l->stream;
    const struct table_person person = table_person_of(r->t, r->person);

    sw_jw_flag(w, SW_ROW_LARGE, st->large != 0 && person.total / 100 >= st->large);
    if (st->replaces != SW_REPLACES_NONE || r->is_partial)
        return;
    sw_jw_member(w, SW_ROW_STATES, sw_str(r->is_refund ? SW_STATES_REFUND : SW_STATES_RECORD));
    sw_jw_flag(w, SW_ROW_LINKED, person.has_offset && (r->l->has_refunds || st->large != 0));
    sw_jw_flag(w, SW_ROW_KEYLESS, r->l->n_keys == 0 || r->is_key_rounded);
}

static void put_reversal(const struct row *r, struct sw_jw *w)
{
    sw_jw_flag(w, SW_NEEDS_ORIGINAL, r->lacks_bill && !r->is_void);
    if (r->is_refund)
        sw_jw_member(w, SW_ROW_KEY, sw_str(r->key));
    if (r->amounts.n > 0 && (r->is_void || r->is_refund))
        sw_jw_member(w, SW_ROW_AMOUNTS, r->amounts);
    sw_jw_flag(w, SW_ROW_VOID, r->is_void);
    sw_jw_member(w, "reverses", sw_str(r->reverses));
}

/* Checks whether the layout's key is one number, which no other cell's correction changes. */
static bool has_own_number(const struct row *r)
{
    const struct sw_layout *l = r->l;

    return l->n_keys == 1 && l->stream->replaces == SW_REPLACES_NONE &&
           r->t->cell[l->key_column[0]] != r->t->cell[l->subject_column];
}

/* Says so if a report of trouble is dated only by its day or month. */
static void put_precision(const struct row *r, struct sw_jw *w)
{
    const struct sw_zone *zone = r->l->schema->zone;
    const struct sw_str cell = table_cell(r->t, r->l->time_column);
    sw_time of_day;
    sw_day day;

    if (!sw_stream_reports_trouble(r->l->schema, r->l->stream) ||
        r->at != sw_zone_midnight(zone, sw_zone_day(zone, r->at)))
        return;
    sw_jw_member(
        w, SW_TIME_PRECISION,
        sw_str(!sw_cell_date(cell, zone, &day, &of_day) && table_date(r->l, cell, &day, &of_day)
                   ? "month"
                   : "day"));
}

static void put_event(const struct row *r, struct sw_buf *out)
{
    /* The prefixes of an event's subject, indexed by enum sw_layout_subject. */
    static const char *const kinds[] = {SW_IDNO_SUBJECT, "person", "household", "area"};
    struct sw_jw w = {.out = out};
    struct sw_arena *arena = &r->t->row_arena;
    struct sw_str source = sw_arena_printf(arena, SW_TABLE_SOURCE "%.*s", SW_STR_ARG(r->l->feed));
    struct sw_str subject =
        sw_arena_printf(arena, "%s/%.*s", r->by_name ? SW_NAME_SUBJECT : kinds[r->l->subject],
                        SW_STR_ARG(r->subject));

    sw_cloudevent_begin(&w, sw_str(r->id), source, r->l->stream->name, subject);
    if (r->is_partial && !r->lacks_key && has_own_number(r))
        sw_jw_member(&w, SW_ROW_ID, sw_str(r->key));
    sw_jw_flag(&w, SW_ROW_UNDATED, r->is_partial && r->at == 0);
    put_who(r, &w);
    put_description(r->t, &w);
    sw_jw_flag(&w, SW_BY_NAMES, r->l->subject == SW_BY_AREA && sw_str_has(r->subject, "/"));
    sw_jw_member(&w, "time", sw_str(r->time));
    put_precision(r, &w);
    if (r->recorded[0] != '\0')
        sw_jw_member(&w, "recordedtime", sw_str(r->recorded));
    else if (r->t->as_of != 0 && !r->t->file->request.is_subscribed)
        sw_cloudevent_time(&w, SW_TABLE_TIME, r->t->as_of, 0);
    put_statement(r, &w);
    if (r->reverses[0] != '\0') {
        put_reversal(r, &w);
    } else {
        sw_jw_flag(&w, SW_ENDS_ENTRY, r->is_ending);
        sw_jw_flag(&w, SW_ROW_VOID, r->benefit == TABLE_BENEFIT_NONE);
        sw_jw_key(&w, "data");
        sw_jw_raw(&w, sw_buf_view(&r->t->file->data));
    }
    sw_jw_end(&w);
}

/* Reads the parts of the current row that say whom it is about, when it happened, and whether it is
 * a bill, a refund or cancelled. */
static void begin_row(struct row *r, struct table_sheet *t, struct table_bill *b)
{
    *r = (struct row){.t = t, .l = t->layout, .why = &t->file->why};
    *b = (struct table_bill){.id = r->key};
    sw_buf_clear(&t->file->data);
    read_who(r);
    read_subject(r);
    read_time(r);
    read_stated(r);
    read_reverses(r);
    if (!t->stands_alone)
        read_amounts(r, b);
    if (b->is_charge) {
        memcpy(r->resettles, r->reverses, sizeof(r->reverses));
        r->reverses[0] = '\0';
    }
    b->original = r->reverses[0] != '\0' ? r->reverses : NULL;
    /* A table that cannot name the original may mark its refunds themselves as cancelled. */
    b->is_cancelled = (!b->is_refund || r->l->reverses_column != SIZE_MAX) &&
                      table_meets(t, r->l->cancelled, r->l->n_cancelled) != NULL;
    r->benefit = b->is_cancelled ? TABLE_BENEFIT : table_benefit_of(t);
    b->is_cancelled |= r->benefit != TABLE_BENEFIT;
}

/* Reads the key of a row that is no refund. Without key columns, a bill's fields make it up. */
static void read_own_key(struct row *r)
{
    if (r->l->n_keys == 0 && r->l->stream->replaces == SW_REPLACES_NONE)
        read_fields(r);
    read_key(r);
}

void table_survey_event(struct table_sheet *t)
{
    struct table_bill b;
    struct row r;

    begin_row(&r, t, &b);
    (b.is_refund || b.original != NULL ? read_key : read_own_key)(&r);
    if (r.why->n == 0)
        table_note_bill(t, &b);
}

/* Emits the statement that the record with the row's own key is void. */
static void emit_void(struct row *r)
{
    r->is_void = true;
    memcpy(r->reverses, r->key, sizeof(r->key));
    read_key(r);
    put_event(r, &r->t->file->text);
    table_emit(r->t, false);
}

/* Skips a cancelled row. An earlier table may have listed it as valid, so it is also stated as
 * void, unless this table has a valid row with the same key. */
static void cancel(struct row *r)
{
    bool is_valid;

    table_skip(r->t, table_meets(r->t, r->l->cancelled, r->l->n_cancelled), NULL);
    read_own_key(r);
    if (r->why->n == 0 && table_has_bill(r->t, r->key, r->person, &is_valid) && !is_valid)
        emit_void(r);
}

/* Skips a cancelled refund, and reports it, because an earlier table may have listed it as valid.
 */
static void cancel_refund(struct row *r, const struct table_bill *b)
{
    table_skip(r->t, table_meets(r->t, r->l->cancelled, r->l->n_cancelled), NULL);
    identify_refund(r, b);
    if (!r->is_refund)
        return;
    r->is_void = true;
    put_event(r, &r->t->file->text);
    table_emit(r->t, false);
}

static void emit_ending(struct row *r)
{
    r->is_ending = true;
    read_fields(r);
    sw_buf_clear(r->why); /* an ending needs no value from the other cells */
    read_key(r);
    r->t->part->facts.endings += r->benefit != TABLE_BENEFIT_NONE;
    put_event(r, &r->t->file->text);
    table_emit(r->t, r->benefit != TABLE_BENEFIT_NONE);
}

/* Converts a list's cancelled row, such as a benefit that has stopped, into the end of its entry.
 * Returns false if the row names nobody, or if the same table also lists the entry as valid.
 * The ending of a row without a benefit is no row of the list, and applies only to a recipient. */
static bool end_entry(struct row *r)
{
    bool is_valid;

    read_key(r);
    if (r->l->stream->replaces == SW_REPLACES_NONE || r->why->n > 0 ||
        !table_has_bill(r->t, r->key, r->person, &is_valid) || is_valid)
        return false;
    emit_ending(r);
    return true;
}

/* Converts a row that gives its person no benefit. Returns false if it counts as skipped. */
static bool convert_without_benefit(struct row *r)
{
    if (r->benefit != TABLE_BENEFIT_UNSTATED && end_entry(r) && r->benefit == TABLE_BENEFIT_STOPPED)
        return true;
    table_skip(r->t, NULL, N_("no benefit by its amount, kind or status"));
    return false;
}

bool table_row_key(struct table_sheet *t, char key[TABLE_ID_SIZE])
{
    struct row r = {.t = t, .l = t->layout, .why = &t->file->why};

    read_who(&r);
    read_subject(&r);
    read_time(&r);
    sw_buf_clear(&t->file->data);
    if (r.l->n_keys == 0)
        read_fields(&r);
    else
        sw_buf_clear(r.why);
    read_key(&r);
    memcpy(key, r.key, sizeof(r.key));
    return r.why->n == 0;
}

bool table_convert_undated_void(struct table_sheet *t)
{
    struct table_bill b;
    struct row r;

    begin_row(&r, t, &b);
    sw_buf_clear(r.why);
    if (r.subject.n == 0 || r.at != 0 || b.is_refund || b.original != NULL)
        return false;
    read_key(&r);
    if (r.why->n > 0) {
        sw_buf_clear(r.why);
        return false;
    }
    r.at = table_time(t);
    sw_rfc3339_format(r.at, 0, r.time);
    emit_void(&r);
    return true;
}

void table_convert_deleted(struct table_sheet *t)
{
    struct table_bill b;
    struct row r;

    begin_row(&r, t, &b);
    if (r.why->n == 0 && b.is_refund) {
        cancel_refund(&r, &b);
    } else if (r.why->n == 0 && r.l->stream->replaces != SW_REPLACES_NONE) {
        r.benefit = TABLE_BENEFIT_NONE; /* only an entry that is in effect ends */
        emit_ending(&r);
    }
}

/* Reports the id of a subscription's refused row, so that it is not taken for deleted. */
static void emit_unread(const struct row *r)
{
    sw_buf_printf(&r->t->file->text, "{\"" SW_ROW_UNREAD "\":true,\"id\":\"%s\"}", r->id);
    table_emit(r->t, false);
}

struct sw_str table_partial_event(struct table_sheet *t, const char *id)
{
    struct table_bill b;
    struct row r;

    begin_row(&r, t, &b);
    read_fields(&r);
    if (r.subject.n + r.who[SW_WHO_NAME].n == 0 && r.at == 0 &&
        sw_str_is(sw_buf_view(&t->file->data), "{}"))
        return SW_STR("");
    /* The cells of a file may have slipped into other columns. */
    if (!t->file->request.is_message && table_shape_fault(t) != NULL) {
        sw_buf_clear(&t->file->data);
        sw_buf_cstr(&t->file->data, "{}");
    }
    if (r.subject.n == 0)
        r.subject = SW_STR("unknown");
    if (r.at == 0)
        sw_rfc3339_format(table_time(t), 0, r.time);
    read_key(&r);
    r.is_partial = true;
    snprintf(r.id, sizeof(r.id), "%s", id);
    put_event(&r, &t->file->text);
    return sw_buf_move(&t->file->text, &t->row_arena);
}

bool table_is_plain_row(struct table_sheet *t)
{
    const struct sw_layout *l = t->layout;

    for (size_t i = 0; l->has_refunds && i < l->n_columns; i++) {
        int64_t fen;

        if (is_field(&l->column[i]) && l->column[i].field->type == SW_FMONEY &&
            table_source(t, i) != SIZE_MAX && (!table_sum(t, table_source(t, i), &fen) || fen < 0))
            return false;
    }
    return !sw_layout_lists_benefit(l) && table_filled(t, l->reverses_column).n == 0 &&
           table_meets(t, l->cancelled, l->n_cancelled) == NULL;
}

bool table_convert_event(struct table_sheet *t)
{
    struct table_bill b;
    struct row r;

    begin_row(&r, t, &b);
    if (r.benefit != TABLE_BENEFIT)
        return convert_without_benefit(&r);
    if (b.is_cancelled && b.is_refund) {
        cancel_refund(&r, &b);
        return false;
    }
    if (b.is_cancelled && b.original == NULL) {
        if (end_entry(&r))
            return true;
        cancel(&r);
        return false;
    }
    if (b.is_refund || b.original != NULL) {
        identify_refund(&r, &b);
    } else {
        read_fields(&r);
        read_key(&r);
    }
    if (r.why->n == 0)
        check_original(&r, &b);
    if (r.why->n == 0 && !t->stands_alone)
        check_seen(&r);
    if (r.why->n > 0 && t->file->request.is_subscribed && !r.lacks_key)
        emit_unread(&r);
    if (r.why->n > 0)
        return true;
    if (r.l->stream->replaces != SW_REPLACES_NONE)
        check_list(&r);
    put_event(&r, &t->file->text);
    table_emit(t, true);
    return true;
}
