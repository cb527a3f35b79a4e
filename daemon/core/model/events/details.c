/* details.c - lets an event count in spite of its details, and explains why another cannot.
 *
 * An event is tidied before it is logged. The readers of the log can therefore stay strict, and the
 * value of an unknown field, which may be personal data, never gets there. */
#include "core/model/events/details.h"
#include "base/text/cell.h"
#include "base/text/i18n.h"
#include "base/text/number.h"
#include "base/text/scan.h"
#include "base/text/word_list.h"
#include "core/model/event_internal.h"
#include "core/model/events/event_order.h"
#include "core/model/events/imported.h"
#include <shouwang/base/pseudonym.h>
#include <strings.h>

enum { NAMES_SHOWN = 8, NAME_BYTES = 32, FAULTS_SHOWN = 20 };

/* An event, with the fields that its type declares. */
struct record {
    struct sw_stream type;
    struct sw_json *data; /* may be NULL */
    struct sw_str subject;
    const struct sw_zone *zone;
    struct sw_arena *arena;
    struct sw_tidied done;
};

/* Fills in *r. Returns false unless the event is a report, or about a household or person in the
 * register. */
static bool open_record(struct record *r, const struct sw_schema *s, const struct sw_json *event)
{
    const struct sw_str name = sw_json_text(event, "type");
    const struct sw_stream *st = name.n == 0 ? NULL : sw_schema_stream(s, name);

    if (sw_str_is(name, "registry.household"))
        r->type = (struct sw_stream){.name = name,
                                     .facts = true,
                                     .fields = s->household_fields,
                                     .n_fields = s->n_household_fields};
    else if (sw_str_is(name, SW_PERSON_FACTS))
        r->type = (struct sw_stream){.name = name,
                                     .facts = true,
                                     .fields = s->person_fields,
                                     .n_fields = s->n_person_fields};
    else if (st != NULL && !st->of_engine)
        r->type = *st;
    r->data = sw_json_get(event, "data");
    r->subject = sw_json_text(event, "subject");
    return r->type.name.n > 0;
}

static bool is_absent(const struct record *r, const struct sw_field *f)
{
    return sw_json_get_str(r->data, f->name) == NULL &&
           !(sw_str_is(f->name, "person") && sw_str_starts(r->subject, SW_STR("person")));
}

/* Checks whether a required field is absent. Facts are sent only when they change. */
static bool is_missing(const struct record *r, const struct sw_field *f)
{
    return !f->optional && !r->type.facts && is_absent(r, f);
}

/* Checks a value as far as that is possible without the register. `err` may be NULL. */
static bool is_readable(const struct record *r, const struct sw_field *f, const struct sw_json *v,
                        struct sw_err *err)
{
    struct sw_value value;

    if (v->kind == SW_JNULL && f->optional)
        return true;
    /* A personal text may have any length, because a pseudonym takes its place. */
    if (v->kind == SW_JSTRING &&
        (f->type == SW_FPERSON || f->type == SW_FAREA || f->personal != SW_PERSONAL_NONE))
        return true;
    return sw_field_read(r->arena, f, NULL, v, &value, err) == SW_ACCEPTED;
}

/* ---- tidying ------------------------------------------------------------------------------ */

/* Checks whether a name has only ASCII letters and underscores, and up to three digits at its end.
 */
static bool is_identifier(struct sw_str name)
{
    for (size_t i = 0; i < name.n; i++) {
        const char c = name.p[i];

        if (!(c >= 'a' && c <= 'z') && !(c >= 'A' && c <= 'Z') &&
            !(c >= '0' && c <= '9' && i + 4 > name.n) && c != '_')
            return false;
    }
    return name.n > 0 && name.n <= NAME_BYTES;
}

/* Removes the member *at from an object, and counts it. */
static void ignore(struct record *r, struct sw_json *object, struct sw_json **at)
{
    const struct sw_str name = is_identifier((*at)->key) ? (*at)->key : SW_STR("?");

    if (r->done.ignored == 0)
        r->done.names = name;
    else if (r->done.ignored < NAMES_SHOWN)
        r->done.names =
            sw_arena_printf(r->arena, "%.*s, %.*s", SW_STR_ARG(r->done.names), SW_STR_ARG(name));
    r->done.ignored++;
    r->done.lacks_size |= r->type.facts && sw_str_is(name, "members_n");
    r->done.has_changed = true;
    *at = (*at)->next;
    object->count--;
}

int32_t sw_enum_by_label(const struct sw_enum *e, struct sw_str word)
{
    int32_t begun = -1;
    size_t holders = 0;

    for (size_t i = 0; i < e->n && word.n > 0; i++) {
        const struct sw_str label = e->items[i].label;
        const bool begins = label.n >= word.n && strncasecmp(label.p, word.p, word.n) == 0;

        if (begins && label.n == word.n)
            return (int32_t)i;
        begun = begins ? (int32_t)i : begun;
        holders += begins || (label.n > 0 && memmem(label.p, label.n, word.p, word.n) != NULL);
    }
    return holders == 1 ? begun : -1;
}

/* Returns a date, written as in a table, in the form that events take. Returns any other text
 * unchanged. */
static struct sw_str plain_date(const struct record *r, struct sw_str text)
{
    char date[SW_DATE_SIZE];
    sw_time of_day;
    sw_day day;

    return sw_cell_date(text, r->zone, &day, &of_day)
               ? sw_arena_str(r->arena, sw_str(sw_date_format(day, date)))
               : text;
}

/* Returns a number, written as in a table, in the form that JSON takes. Returns any other text
 * unchanged. That includes a percentage, since a field may count in percent or in fractions. */
static struct sw_str plain_number(const struct record *r, struct sw_str text)
{
    char digits[SW_CELL_NUMBER_SIZE];
    const struct sw_str number = sw_cell_number(text, 0, digits);

    return number.n == 0 || sw_cell_is_share(text) ? text : sw_arena_str(r->arena, number);
}

/* Returns a number or string in the form that its field takes, if its meaning is certain. */
static struct sw_json converted(const struct record *r, const struct sw_field *f, struct sw_json v)
{
    const struct sw_str text = sw_cell_clean(v.text);
    char digits[SW_FEN_SIZE];
    int64_t fen;

    if (f->type == SW_FENUM) {
        const int32_t item = sw_enum_by_label(f->of, text);

        v.text = item < 0 ? v.text : f->of->items[item].name;
    } else if (f->type == SW_FBOOL) {
        if (sw_str_is(text, "true") || sw_str_is(text, "1") || sw_str_is(text, "是"))
            v.kind = SW_JTRUE;
        if (sw_str_is(text, "false") || sw_str_is(text, "0") || sw_str_is(text, "否"))
            v.kind = SW_JFALSE;
        v.text = SW_STR("");
    } else if (f->type == SW_FDATE) {
        v.kind = SW_JSTRING;
        v.text = plain_date(r, text);
    } else if (f->type == SW_FNUMBER) {
        v.kind = SW_JNUMBER;
        v.text = plain_number(r, text);
    } else if (f->type == SW_FMONEY ? sw_fen_round(plain_number(r, text), &fen)
                                    : sw_fen_parse(plain_number(r, text), &fen)) {
        v.kind = f->type == SW_FMONEY || f->type == SW_FINT ? SW_JNUMBER : SW_JSTRING;
        v.text = sw_arena_str(r->arena, sw_str(sw_fen_format(fen, digits)));
    }
    return v;
}

/* Converts a value if it is unreadable. Returns false, without a change, if that does not help. */
static bool make_readable(struct record *r, const struct sw_field *f, struct sw_json *v)
{
    struct sw_json other;

    if (is_readable(r, f, v, NULL))
        return true;
    if (v->text.n == 0)
        return false;
    other = converted(r, f, *v);
    if (!is_readable(r, f, &other, NULL))
        return false;
    *v = other;
    r->done.has_changed = true;
    return true;
}

/* Checks whether an unknown field may be an essential one under a wrong name. */
static bool may_be_essential(const struct record *r, struct sw_str name)
{
    for (uint32_t i = 0; i < r->type.n_fields; i++) {
        const struct sw_field *f = &r->type.fields[i];

        if (is_missing(r, f) || (sw_field_is_essential(f) && is_absent(r, f) &&
                                 sw_str_nearest(name, &f->name, 1).n > 0))
            return true;
    }
    return false;
}

/* Checks whether the event is good news, by its type or by a value such as a house's grade A. */
static bool is_good_news(const struct record *r)
{
    for (const struct sw_yaml *y = r->type.good_when == NULL ? NULL : r->type.good_when->first;
         y != NULL; y = y->next) {
        const struct sw_field *f = sw_stream_field(&r->type, y->key, NULL);
        const struct sw_json *v = sw_json_get_str(r->data, y->key);

        for (const struct sw_yaml *w = y->first; w != NULL && v != NULL; w = w->next) {
            const struct sw_json given = converted(r, f, *v);
            const struct sw_json good =
                converted(r, f, (struct sw_json){.kind = SW_JSTRING, .text = w->text});

            if (given.kind == good.kind && sw_str_eq(given.text, good.text))
                return true;
        }
    }
    return r->type.is_good_news;
}

/* Checks whether a value is the empty text by which bad news says that it does not know the person.
 */
static bool names_nobody(const struct record *r, const struct sw_field *f, const struct sw_json *v)
{
    return sw_person_is_detail(&r->type, f) && v->kind == SW_JSTRING &&
           sw_cell_trim(v->text).n == 0;
}

static void tidy_data(struct record *r)
{
    const bool is_good = is_good_news(r);

    for (struct sw_json **at = &r->data->first; *at != NULL;) {
        const struct sw_field *f = sw_stream_field(&r->type, (*at)->key, NULL);
        const bool stays =
            f == NULL ? is_good || may_be_essential(r, (*at)->key)
                      : !names_nobody(r, f, *at) &&
                            (make_readable(r, f, *at) || is_good || sw_field_is_essential(f));

        /* Without its last fact, a change of the register would say nothing. */
        if (stays || (r->type.facts && r->data->count == 1))
            at = &(*at)->next;
        else
            ignore(r, r->data, at);
    }
}

/* Checks whether an attribute is malformed, and says neither who is meant, nor what, nor when. */
static bool is_spoilt_detail(const struct record *r, const struct sw_json *m)
{
    static const char *const essential[] = {
        "specversion", "id", "source", "type", "subject", "time", "reverses", "data_base64", NULL};
    sw_time instant;
    sw_day day;

    if (sw_str_is(m->key, "recordedtime")) /* it decides which of two statements is newer */
        return !r->type.facts && r->type.replaces == SW_REPLACES_NONE &&
               !sw_rfc3339_parse(m->text, &instant);
    if (sw_str_is(m->key, "personbirth"))
        return !sw_date_parse(m->text, &day);
    if (sw_str_is(m->key, SW_NAME_KEY) || sw_str_is(m->key, "personarea"))
        return m->kind != SW_JSTRING || m->text.n == 0 || m->text.n > SW_ID_MAX;
    if (m == r->data || (m->kind != SW_JOBJECT && m->kind != SW_JARRAY &&
                         m->text.n <= SW_ATTRIBUTE_BYTES_MAX && m->key.n <= SW_ATTRIBUTE_NAME_MAX))
        return false;
    return !sw_word_is_among(m->key, essential);
}

static void tidy_attributes(struct record *r, struct sw_json *event)
{
    for (struct sw_json **at = &event->first; *at != NULL;) {
        if (is_spoilt_detail(r, *at))
            ignore(r, event, at);
        else
            at = &(*at)->next;
    }
    if (r->data != NULL && r->data->kind == SW_JARRAY && r->data->count == 0) {
        r->data->kind = SW_JOBJECT; /* PHP writes an empty object as [] */
        r->done.has_changed = true;
    }
}

bool sw_is_unknown_word(struct sw_str text)
{
    static const char *const words[] = {
        "不详", "未知",   "不明", "不清楚", "不知道", "不确定", "待核实", "待核", "待查",    "待定",
        "待补", "待补充", "未填", "未填写", "未提供", "未采集", "?",      "？",   "unknown", NULL};

    return sw_word_is_among(sw_cell_trim(text), words);
}

bool sw_is_masked(struct sw_str text)
{
    if (sw_digits_at(text, 0) == text.n)
        return false;
    return sw_str_has(text, "*") || sw_str_has(text, "＊") || sw_str_has(text, "××") ||
           sw_str_has(text, "xx") || sw_str_has(text, "XX") || sw_str_ends(text, SW_STR("×")) ||
           sw_str_ends(text, SW_STR("某"));
}

/* Marks the personal facts that are unknown or masked, so that they replace no known one. */
static void mark_gap_fillers(struct record *r, struct sw_json *event)
{
    struct sw_json **end = &event->first;
    struct sw_buf names = {0};

    if (!r->type.facts || sw_json_get(event, SW_INFERRED) != NULL)
        return;
    for (const struct sw_json *m = r->data->first; m != NULL; m = m->next) {
        const struct sw_field *f = sw_stream_field(&r->type, m->key, NULL);

        if (f != NULL && f->personal != SW_PERSONAL_NONE && m->kind == SW_JSTRING &&
            !sw_is_pseudonym(m->text) && (sw_is_masked(m->text) || sw_is_unknown_word(m->text)))
            sw_buf_printf(&names, "%s?%.*s", names.n > 0 ? " " : "", SW_STR_ARG(m->key));
    }
    if (names.n == 0)
        return;
    while (*end != NULL)
        end = &(*end)->next;
    *end = SW_ARENA_NEW(r->arena, struct sw_json);
    **end = (struct sw_json){
        .kind = SW_JSTRING, .key = SW_STR(SW_INFERRED), .text = sw_buf_move(&names, r->arena)};
    event->count++;
    r->done.has_changed = true;
}

/* Rewrites the attribute `name` in RFC 3339 if it is a time as a table would have it. */
static void tidy_time(struct record *r, struct sw_json *event, const char *name)
{
    struct sw_json *v = sw_json_get(event, name);
    char text[SW_RFC3339_SIZE];
    sw_time at;

    if (v == NULL || sw_rfc3339_parse(v->text, &at) || !sw_cell_instant(v->text, r->zone, &at))
        return;
    v->kind = SW_JSTRING;
    v->text =
        sw_arena_str(r->arena, sw_str(sw_rfc3339_format(at, sw_zone_offset(r->zone, at), text)));
    r->done.has_changed = true;
}

/* Marks a time at midnight as a mere date, unless the sender has given its precision. */
static void mark_date(struct record *r, struct sw_json *event)
{
    struct sw_json *time = sw_json_get(event, "time");
    struct sw_json *mark;
    sw_time at;

    if (time == NULL || !sw_rfc3339_parse(time->text, &at) ||
        at != sw_zone_midnight(r->zone, sw_zone_day(r->zone, at)) ||
        sw_json_get(event, SW_TIME_PRECISION) != NULL)
        return;
    mark = SW_ARENA_NEW(r->arena, struct sw_json);
    *mark = (struct sw_json){.kind = SW_JSTRING,
                             .key = SW_STR(SW_TIME_PRECISION),
                             .text = SW_STR("day"),
                             .next = time->next};
    time->next = mark;
    event->count++;
    r->done.has_changed = true;
}

struct sw_tidied sw_event_tidy(const struct sw_schema *schema, struct sw_json *event,
                               struct sw_arena *arena)
{
    struct record r = {.zone = schema->zone, .arena = arena};
    struct sw_json *birth = sw_json_get(event, "personbirth");

    tidy_time(&r, event, "time");
    tidy_time(&r, event, "recordedtime");
    if (!open_record(&r, schema, event))
        return r.done;
    if (birth != NULL)
        make_readable(&r, &(struct sw_field){.type = SW_FDATE}, birth);
    tidy_attributes(&r, event);
    if (sw_stream_reports_trouble(schema, &r.type))
        mark_date(&r, event);
    if (r.data != NULL && r.data->kind == SW_JOBJECT) {
        tidy_data(&r);
        mark_gap_fillers(&r, event);
    }
    return r.done;
}

/* ---- explaining a refusal ----------------------------------------------------------------- */

static void put_fault(const struct sw_err *fault, uint32_t *count, struct sw_buf *reason)
{
    if (++*count <= FAULTS_SHOWN && !sw_str_has(sw_buf_view(reason), fault->text))
        sw_buf_printf(reason, "; %s", fault->text);
}

static void put_fields(const struct sw_stream *type, struct sw_buf *reason)
{
    sw_buf_cstr(reason, _("; its fields are "));
    for (uint32_t i = 0; i < type->n_fields; i++)
        sw_buf_printf(reason, "%s%.*s%s", i == 0 ? "" : _(", "), SW_STR_ARG(type->fields[i].name),
                      type->fields[i].optional ? "" : _(" (required)"));
}

void sw_event_put_faults(const struct sw_schema *schema, const struct sw_envelope *event,
                         struct sw_buf *reason)
{
    struct sw_arena arena = {0};
    struct record r = {.arena = &arena};
    uint32_t count = 0;
    struct sw_err fault;

    if (!open_record(&r, schema, event->whole) ||
        (r.data == NULL ? event->reverses.n > 0 : r.data->kind != SW_JOBJECT))
        return;
    for (const struct sw_json *m = sw_json_first(event->whole, "data"); m != NULL; m = m->next) {
        const struct sw_field *f = sw_stream_field(&r.type, m->key, NULL);

        if (f == NULL)
            sw_refuse_unknown_field(&r.type, m->key, &fault);
        if (f == NULL || !is_readable(&r, f, m, &fault))
            put_fault(&fault, &count, reason);
    }
    for (uint32_t i = 0; i < r.type.n_fields; i++) {
        if (!is_missing(&r, &r.type.fields[i]))
            continue;
        sw_fail(&fault, SW_EINVALID, _("%.*s: the field %.*s is missing"), SW_STR_ARG(r.type.name),
                SW_STR_ARG(r.type.fields[i].name));
        put_fault(&fault, &count, reason);
    }
    if (count > 0)
        put_fields(&r.type, reason);
    sw_arena_free(&arena);
}

struct sw_str sw_nearest_type(const struct sw_schema *schema, struct sw_str type)
{
    struct sw_str names[SW_STREAMS_MAX + 1];
    size_t n = 0;

    for (size_t i = SW_FACTS + 1; i < schema->n_streams; i++) {
        if (!schema->streams[i].of_engine)
            names[n++] = schema->streams[i].name;
    }
    return sw_str_nearest(type, names, n);
}

/* Checks whether two types have the same first or last word, or `type` is the other's label. */
static bool is_related(const struct sw_stream *st, struct sw_str type)
{
    struct sw_str last = st->name;
    struct sw_str first;

    sw_str_split(&last, '.', &first);
    return sw_str_starts(type, first) || (last.n > 0 && sw_str_ends(type, last)) ||
           sw_str_eq(type, st->label);
}

enum sw_refusal sw_refuse_type(const struct sw_schema *schema, struct sw_str type,
                               struct sw_err *err)
{
    struct sw_str names[NAMES_SHOWN] = {sw_nearest_type(schema, type)};
    const bool is_misspelt = names[0].n > 0;
    size_t n = is_misspelt ? 1 : 0;
    struct sw_buf choices = {0};

    for (size_t i = SW_FACTS + 1; !is_misspelt && i < schema->n_streams && n < NAMES_SHOWN; i++) {
        if (!schema->streams[i].of_engine && is_related(&schema->streams[i], type))
            names[n++] = schema->streams[i].name;
    }
    sw_put_choices(&choices, type, names, NULL, n);
    sw_fail(err, SW_EINVALID, _("no event type %.*s in schema.yaml%s"), SW_STR_ARG(type),
            choices.p);
    sw_buf_free(&choices);
    return SW_REFUSED_UNKNOWN_TYPE;
}
