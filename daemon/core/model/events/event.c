/* event.c - converts a CloudEvents 1.0 JSON text to a typed event. The envelope is validated first,
 * without any lookup, and then the data against the schema and the registry. Of the data, only the
 * first error is reported; details.c finds the others. */
#include "base/crypto/crypt.h"
#include "base/text/i18n.h"
#include "base/text/number.h"
#include "base/text/utf8.h"
#include "core/model/event_internal.h"
#include "core/model/events/details.h"
#include "core/model/events/event_order.h"
#include "core/model/events/event_tree.h"
#include "core/model/register/unregistered.h"
#include <shouwang/base/pseudonym.h>
#include <shouwang/model/event.h>
#include <shouwang/model/registry.h>
#include <shouwang/model/replace.h>
#include <strings.h>

enum {
    TYPE_MAX = 64,
    /* the most bytes that all string fields of one event may have together, so that the stored
     * event fits in RECORD_MAX bytes */
    STRINGS_MAX = 2000,
};

static const char *const refusal_names[SW_REFUSALS] = {
    "accepted",      "too_large",      "not_json",     "envelope",     "unknown_type",
    "missing_field", "unknown_field",  "bad_field",    "bad_date",     "unknown_subject",
    "conflict",      "too_many",       "not_yet",      "reused_id",    "erased",
    "too_old",       "foreign_source", "foreign_type", "foreign_area", "fatal",
};

static const char *const entity_names[SW_ENTITIES] = {
    "area", "household", "person", "cadre", "team", "assignment", "absence", "shift", "match"};

const char *sw_refusal_name(enum sw_refusal r)
{
    return refusal_names[r];
}

const char *sw_entity_name(enum sw_entity e)
{
    return entity_names[e];
}

/* Appends a fault to those in err->text, and returns false. */
SW_PRINTF(2, 3) static bool add_fault(struct sw_err *err, const char *format, ...)
{
    const struct sw_err earlier = *err;
    struct sw_err fault;
    va_list arguments;

    va_start(arguments, format);
    sw_vfail(&fault, SW_EINVALID, format, arguments);
    va_end(arguments);
    sw_fail(err, SW_EINVALID, "%s%s%s", earlier.text, earlier.text[0] == '\0' ? "" : "; ",
            fault.text);
    return false;
}

/* Reads an attribute that must be a string of 1 to `max` bytes. An absent optional attribute gives
 * an empty string. Returns false and adds to *err if the attribute is invalid. */
static bool read_attribute(const struct sw_json *event, const char *name, size_t max, bool required,
                           struct sw_str *out, struct sw_err *err)
{
    const struct sw_json *v = sw_json_get(event, name);

    *out = SW_STR("");
    if (v == NULL && !required)
        return true;
    if (v == NULL)
        return add_fault(err, _("the attribute %s is missing"), name);
    if (v->kind != SW_JSTRING || v->text.n == 0 || v->text.n > max)
        return add_fault(err, _("the attribute %s must be a string of 1 to %zu bytes"), name, max);
    *out = v->text;
    return true;
}

static bool read_instant(const struct sw_json *event, const char *name, sw_time *out, bool *has,
                         struct sw_err *err)
{
    struct sw_str text;

    if (!read_attribute(event, name, 64, false, &text, err))
        return false;
    *has = text.n > 0;
    if (*has && !sw_rfc3339_parse(text, out))
        return add_fault(
            err,
            _("%s must be an RFC 3339 instant such as 2026-11-21T09:40:00+08:00, not \"%.*s\""),
            name, SW_STR_ARG(text));
    return true;
}

static bool read_birth(const struct sw_json *event, struct sw_person_details *out,
                       struct sw_err *err)
{
    const struct sw_json *birth = sw_json_get(event, "personbirth");

    out->has_birth = birth != NULL && sw_date_parse(birth->text, &out->birth);
    if (birth != NULL && !out->has_birth)
        return add_fault(err, _("personbirth must be a date such as 1962-03-01"));
    return true;
}

bool sw_is_json_type(struct sw_str content_type)
{
    const size_t n = strlen("json");
    struct sw_str type;

    sw_str_split(&content_type, ';', &type);
    type = sw_str_trim(type);
    return type.n > n + 1 && strncasecmp(type.p + type.n - n, "json", n) == 0 &&
           (type.p[type.n - n - 1] == '/' || type.p[type.n - n - 1] == '+');
}

static bool read_data(const struct sw_json *event, struct sw_envelope *out, struct sw_err *err)
{
    struct sw_str content;

    out->data = sw_json_get(event, "data");
    if (!read_attribute(event, "datacontenttype", 128, false, &content, err))
        return false;
    if (content.n > 0 && !sw_str_starts(content, SW_STR("application/json")) &&
        !sw_is_json_type(content))
        return add_fault(err, _("datacontenttype must be application/json, or end in +json"));
    if (sw_json_get(event, "data_base64") != NULL)
        return add_fault(err, _("data_base64 must be a JSON object in UTF-8 and base64, and "
                                "stands instead of data"));
    if (out->data != NULL && out->data->kind != SW_JOBJECT)
        return add_fault(err, _("data must be a JSON object"));
    return true;
}

/* Checks the number and size of all attributes, so that no reader of an extension has to. */
static bool check_sizes(const struct sw_json *event, const struct sw_json *data, struct sw_err *err)
{
    for (const struct sw_json *m = event->first; m != NULL; m = m->next) {
        if (event->count > SW_ATTRIBUTES_MAX || m->key.n > SW_ATTRIBUTE_NAME_MAX)
            return add_fault(err,
                             _("an event may have %d attributes, with names of at most %d bytes"),
                             SW_ATTRIBUTES_MAX, SW_ATTRIBUTE_NAME_MAX);
        if (m != data &&
            (m->kind == SW_JOBJECT || m->kind == SW_JARRAY || m->text.n > SW_ATTRIBUTE_BYTES_MAX))
            return add_fault(err,
                             _("the attribute %.*s must be a single value of at most %d bytes"),
                             SW_STR_ARG(m->key), SW_ATTRIBUTE_BYTES_MAX);
    }
    return true;
}

enum sw_refusal sw_envelope_of(const struct sw_json *event, struct sw_envelope *out,
                               struct sw_err *err)
{
    struct sw_str version;
    struct sw_err faults;

    *out = (struct sw_envelope){.whole = event};
    faults.text[0] = '\0';
    if (read_attribute(event, "specversion", 8, true, &version, &faults) &&
        !sw_str_is(version, "1.0"))
        add_fault(&faults, _("specversion must be 1.0"));
    read_attribute(event, "id", SW_ID_MAX, true, &out->id, &faults);
    read_attribute(event, "source", SW_ID_MAX, true, &out->source, &faults);
    read_attribute(event, "type", TYPE_MAX, true, &out->type, &faults);
    read_attribute(event, "subject", SW_ID_MAX, true, &out->subject, &faults);
    read_attribute(event, "reverses", SW_ID_MAX, false, &out->reverses, &faults);
    read_instant(event, "time", &out->time, &out->has_time, &faults);
    read_instant(event, "recordedtime", &out->known, &out->has_known, &faults);
    read_attribute(event, SW_NAME_KEY, SW_ID_MAX, false, &out->who.name, &faults);
    read_attribute(event, "personarea", SW_ID_MAX, false, &out->who.area, &faults);
    read_birth(event, &out->who, &faults);
    read_data(event, out, &faults);
    check_sizes(event, out->data, &faults);
    if (faults.text[0] == '\0')
        return SW_ACCEPTED;
    sw_fail(err, SW_EINVALID, "%s", faults.text);
    return SW_REFUSED_ENVELOPE;
}

/* Turns `data_base64` into `data`, so that its personal data is found like any other. Leaves it for
 * read_data() to refuse unless it holds a JSON object. */
static void decode_data(struct sw_arena *arena, struct sw_json *event)
{
    struct sw_json *coded = sw_json_get(event, "data_base64");
    struct sw_buf bytes = {0};
    struct sw_json *data;

    if (coded == NULL || sw_json_get(event, "data") != NULL)
        return;
    if (sw_base64_decode(&bytes, coded->text) &&
        sw_json_parse(arena, sw_buf_move(&bytes, arena), &data, NULL) == SW_OK &&
        data->kind == SW_JOBJECT) {
        data->key = SW_STR("data");
        data->next = coded->next;
        *coded = *data;
    }
    sw_buf_free(&bytes);
}

enum sw_refusal sw_event_parse(struct sw_arena *arena, struct sw_str text, struct sw_json **out,
                               struct sw_err *err)
{
    struct sw_json *event;

    *out = NULL;
    if (text.n > SW_EVENT_BYTES_MAX) {
        sw_fail(err, SW_EINVALID, _("%zu bytes are more than the %d an event may have"), text.n,
                SW_EVENT_BYTES_MAX);
        return SW_REFUSED_TOO_LARGE;
    }
    if (sw_json_parse(arena, text, &event, err) != SW_OK)
        return SW_REFUSED_NOT_JSON;
    if (event->kind != SW_JOBJECT) {
        sw_fail(err, SW_EINVALID, _("an event is a JSON object"));
        return SW_REFUSED_ENVELOPE;
    }
    sw_json_drop_nulls(event); /* null means unset (CloudEvents JSON format, section 2.2) */
    decode_data(arena, event);
    *out = event;
    return SW_ACCEPTED;
}

enum sw_refusal sw_envelope_read(struct sw_arena *arena, struct sw_str text,
                                 struct sw_envelope *out, struct sw_err *err)
{
    struct sw_json *event;
    const enum sw_refusal why = sw_event_parse(arena, text, &event, err);

    *out = (struct sw_envelope){0};
    return why == SW_ACCEPTED ? sw_envelope_of(event, out, err) : why;
}

/* ---- fields ------------------------------------------------------------------------------- */

static enum sw_refusal bad(const struct sw_field *f, const char *wanted, struct sw_str got,
                           struct sw_err *err)
{
    if (sw_is_pseudonym(got))
        sw_fail(err, SW_EINVALID,
                _("%.*s must be %s: numbers as long as a phone's or an identity number are not "
                  "kept, and an amount has ten digits at most"),
                SW_STR_ARG(f->name), wanted);
    else
        sw_fail(err, SW_EINVALID, _("%.*s must be %s, not \"%.*s\""), SW_STR_ARG(f->name), wanted,
                SW_STR_ARG(sw_utf8_cut(got, 40)));
    return SW_REFUSED_BAD_FIELD;
}

static enum sw_refusal read_money(const struct sw_field *f, const struct sw_json *v,
                                  struct sw_value *out, struct sw_err *err)
{
    int64_t fen;

    if ((v->kind != SW_JNUMBER && v->kind != SW_JSTRING) || !sw_fen_parse(v->text, &fen) ||
        fen > SW_FEN_MAX || fen < -SW_FEN_MAX)
        return bad(f, _("an amount in yuan with at most two decimals"), v->text, err);
    *out = sw_value_money(fen);
    return SW_ACCEPTED;
}

static enum sw_refusal read_int(const struct sw_field *f, const struct sw_json *v,
                                struct sw_value *out, struct sw_err *err)
{
    int64_t i;

    if (v->kind != SW_JNUMBER || !sw_str_int(v->text, &i) || i > SW_INT_MAX || i < -SW_INT_MAX)
        return bad(f, _("a whole number"), v->text, err);
    *out = sw_value_int(i);
    return SW_ACCEPTED;
}

static enum sw_refusal read_number(const struct sw_field *f, const struct sw_json *v,
                                   struct sw_value *out, struct sw_err *err)
{
    double d;

    if (v->kind != SW_JNUMBER || !sw_double_parse(v->text, &d))
        return bad(f, _("a number"), v->text, err);
    *out = sw_value_double(d);
    return SW_ACCEPTED;
}

static enum sw_refusal read_bool(const struct sw_field *f, const struct sw_json *v,
                                 struct sw_value *out, struct sw_err *err)
{
    if (v->kind != SW_JTRUE && v->kind != SW_JFALSE)
        return bad(f, _("true or false"), v->text, err);
    *out = sw_value_bool(v->kind == SW_JTRUE);
    return SW_ACCEPTED;
}

static enum sw_refusal read_date(const struct sw_field *f, const struct sw_json *v,
                                 struct sw_value *out, struct sw_err *err)
{
    sw_day day;

    if (v->kind != SW_JSTRING || !sw_date_parse(v->text, &day))
        return bad(f, _("a date such as 2024-03-14"), v->text, err);
    *out = sw_value_date(day);
    return SW_ACCEPTED;
}

int32_t sw_enum_fallback(const struct sw_enum *e)
{
    return sw_enum_find(e, SW_STR("unknown"));
}

/* Returns the index of the item that a sender's word stands for, or -1. An enum with a fallback
 * takes any word, and recognises one that starts with a label, such as 洪涝灾害 for 洪涝 (flood).
 */
static int32_t item_of(const struct sw_enum *e, struct sw_str word)
{
    const int32_t named = sw_enum_find(e, word);

    if (named >= 0 || sw_enum_fallback(e) < 0)
        return named;
    for (size_t i = 0; i < e->n; i++) {
        if (sw_str_starts(word, e->items[i].label))
            return (int32_t)i;
    }
    return sw_enum_by_label(e, word) >= 0 ? sw_enum_by_label(e, word) : sw_enum_fallback(e);
}

static enum sw_refusal read_enum(const struct sw_field *f, const struct sw_json *v,
                                 struct sw_value *out, struct sw_err *err)
{
    int32_t i = v->kind == SW_JSTRING ? item_of(f->of, v->text) : -1;
    struct sw_str names[32];
    size_t n = f->of->n < SW_COUNTOF(names) ? f->of->n : SW_COUNTOF(names);
    struct sw_str labels[SW_COUNTOF(names)];
    struct sw_buf there = {0};

    if (i >= 0) {
        *out = (struct sw_value){.kind = SW_KENUM, .i = i};
        return SW_ACCEPTED;
    }
    for (size_t k = 0; k < n; k++) {
        names[k] = f->of->items[k].name;
        labels[k] = f->of->items[k].label;
    }
    sw_put_choices(&there, v->text, names, labels, n);
    sw_fail(err, SW_EINVALID, _("%.*s has no value \"%.*s\"%s"), SW_STR_ARG(f->name),
            SW_STR_ARG(sw_utf8_cut(v->text, 40)), there.p);
    sw_buf_free(&there);
    return SW_REFUSED_BAD_FIELD;
}

static enum sw_refusal read_reference(const struct sw_field *f, const struct sw_registry *r,
                                      const struct sw_json *v, struct sw_value *out,
                                      struct sw_err *err)
{
    bool person = f->type == SW_FPERSON;
    uint32_t number;

    if (v->kind != SW_JSTRING)
        return bad(f, person ? _("a person's id") : _("an area's code"), v->text, err);
    number = person ? sw_registry_person(r, v->text) : sw_registry_area(r, v->text);
    if (number == SW_NONE) {
        sw_fail(err, SW_ENOTFOUND, _("%.*s: \"%.*s\" is not registered"), SW_STR_ARG(f->name),
                SW_STR_ARG(v->text));
        return SW_REFUSED_UNKNOWN_SUBJECT;
    }
    *out = (struct sw_value){.kind = SW_KPERSON, .i = number};
    return SW_ACCEPTED;
}

/* Compares two numeric values of the same kind and returns -1, 0 or 1. */
static int compare(struct sw_value a, struct sw_value b)
{
    if (a.kind == SW_KDOUBLE)
        return (a.d > b.d) - (a.d < b.d);
    return (a.i > b.i) - (a.i < b.i);
}

/* Converts a numeric value to a double for error messages. Money is converted to yuan. */
static double display_value(struct sw_value v)
{
    return v.kind == SW_KDOUBLE ? v.d : (double)v.i / (v.kind == SW_KMONEY ? 100 : 1);
}

static enum sw_refusal check_bounds(const struct sw_field *f, const struct sw_json *v,
                                    struct sw_value value, struct sw_err *err)
{
    char wanted[80] = "";

    if (f->min.kind == value.kind && compare(value, f->min) < 0)
        snprintf(wanted, sizeof(wanted), _("no less than %.10g"), display_value(f->min));
    else if (f->max.kind == value.kind && compare(value, f->max) > 0)
        snprintf(wanted, sizeof(wanted), _("no more than %.10g"), display_value(f->max));
    return wanted[0] == '\0' ? SW_ACCEPTED : bad(f, wanted, v->text, err);
}

static enum sw_refusal read_typed(struct sw_arena *arena, const struct sw_field *f,
                                  const struct sw_registry *registry, const struct sw_json *v,
                                  struct sw_value *out, struct sw_err *err)
{
    switch (f->type) {
    case SW_FMONEY: return read_money(f, v, out, err);
    case SW_FINT: return read_int(f, v, out, err);
    case SW_FNUMBER: return read_number(f, v, out, err);
    case SW_FBOOL: return read_bool(f, v, out, err);
    case SW_FDATE: return read_date(f, v, out, err);
    case SW_FENUM: return read_enum(f, v, out, err);
    case SW_FPERSON:
    case SW_FAREA: return read_reference(f, registry, v, out, err);
    case SW_FSTRING: break;
    }
    if (v->kind != SW_JSTRING || v->text.n > SW_STRING_MAX)
        return bad(f, _("a text of at most 1000 bytes"), v->text, err);
    if (f->min.kind == SW_KINT && sw_str_trim(v->text).n == 0)
        return bad(f, _("a text that says something"), v->text, err);
    *out = sw_value_str(sw_arena_str(arena, v->text));
    return SW_ACCEPTED;
}

enum sw_refusal sw_field_read(struct sw_arena *arena, const struct sw_field *f,
                              const struct sw_registry *registry, const struct sw_json *v,
                              struct sw_value *out, struct sw_err *err)
{
    enum sw_refusal r = read_typed(arena, f, registry, v, out, err);

    return r == SW_ACCEPTED ? check_bounds(f, v, *out, err) : r;
}

enum sw_refusal sw_refuse_unknown_field(const struct sw_stream *st, struct sw_str name,
                                        struct sw_err *err)
{
    struct sw_str names[SW_FIELDS_MAX];
    struct sw_str near;

    for (uint32_t i = 0; i < st->n_fields; i++)
        names[i] = st->fields[i].name;
    near = sw_str_nearest(name, names, st->n_fields);
    if (near.n > 0)
        sw_fail(err, SW_EINVALID, _("%.*s has no field %.*s; did you mean %.*s?"),
                SW_STR_ARG(st->name), SW_STR_ARG(name), SW_STR_ARG(near));
    else
        sw_fail(err, SW_EINVALID, _("%.*s has no field %.*s"), SW_STR_ARG(st->name),
                SW_STR_ARG(name));
    return SW_REFUSED_UNKNOWN_FIELD;
}

enum sw_refusal sw_event_read_fields(struct sw_arena *arena, const struct sw_stream *st,
                                     const struct sw_registry *registry, const struct sw_json *data,
                                     struct sw_value *value, struct sw_err *err)
{
    bool skips = registry != NULL && registry->skips_bad_fields;
    size_t texts = 0;

    for (uint32_t i = 0; i < st->n_fields; i++)
        value[i] = sw_value_unknown(i);
    for (const struct sw_json *m = data == NULL ? NULL : data->first; m != NULL; m = m->next) {
        uint32_t i;
        const struct sw_field *f = sw_stream_field(st, m->key, &i);
        enum sw_refusal r;

        if (f == NULL && !skips)
            return sw_refuse_unknown_field(st, m->key, err);
        if (f == NULL || (m->kind == SW_JNULL && f->optional))
            continue;
        r = sw_field_read(arena, f, registry, m, &value[i], err);
        if ((r == SW_REFUSED_UNKNOWN_SUBJECT && sw_person_is_detail(st, f)) ||
            (r != SW_ACCEPTED && skips && f->type != SW_FPERSON && f->type != SW_FAREA))
            value[i] = sw_value_unknown(i);
        else if (r != SW_ACCEPTED)
            return r;
        texts += f->type == SW_FSTRING ? value[i].n : 0;
    }
    if (texts > STRINGS_MAX) {
        sw_fail(err, SW_EINVALID, _("the texts of one event may have %d bytes together"),
                STRINGS_MAX);
        return SW_REFUSED_BAD_FIELD;
    }
    return SW_ACCEPTED;
}

/* Checks whether the event's subject is the placeholder of an erased household. The log no longer
 * has the data of such events. */
static bool is_erased(const struct sw_envelope *in)
{
    struct sw_str id;

    return sw_subject_split(in->subject, "household", &id) && sw_is_erased_name(id);
}

static enum sw_refusal require_fields(const struct sw_stream *st, const struct sw_value *value,
                                      struct sw_err *err)
{
    for (uint32_t i = 0; i < st->n_fields; i++) {
        if (value[i].kind == SW_KUNKNOWN && !st->fields[i].optional) {
            sw_fail(err, SW_EINVALID, _("%.*s: the field %.*s is missing"), SW_STR_ARG(st->name),
                    SW_STR_ARG(st->fields[i].name));
            return SW_REFUSED_MISSING_FIELD;
        }
    }
    return SW_ACCEPTED;
}

/* ---- subject and day ---------------------------------------------------------------------- */

bool sw_subject_split(struct sw_str subject, const char *kind, struct sw_str *id)
{
    size_t n = strlen(kind);

    if (!sw_str_starts(subject, sw_str(kind)) || subject.n <= n + 1 || subject.p[n] != '/')
        return false;
    *id = sw_str_sub(subject, n + 1, subject.n);
    return true;
}

static enum sw_refusal not_registered(struct sw_str subject, struct sw_err *err)
{
    sw_fail(err, SW_ENOTFOUND, _("%.*s is not registered"), SW_STR_ARG(subject));
    return SW_REFUSED_UNKNOWN_SUBJECT;
}

static enum sw_refusal find_area(const struct sw_registry *r, struct sw_str subject,
                                 struct sw_event *e, struct sw_err *err)
{
    struct sw_str id;

    if (!sw_subject_split(subject, "area", &id)) {
        sw_fail(err, SW_EINVALID, _("the subject of %.*s must be area/CODE"),
                SW_STR_ARG(e->stream->name));
        return SW_REFUSED_ENVELOPE;
    }
    e->is_area = true;
    e->subject = sw_registry_area(r, id);
    return e->subject == SW_NONE ? not_registered(subject, err) : SW_ACCEPTED;
}

/* Sets e->subject to the household that the event's subject names, directly or through a member. If
 * it names a member, stores that person's index in *person. */
static enum sw_refusal find_household(const struct sw_registry *r, const struct sw_envelope *in,
                                      struct sw_event *e, uint32_t *person, struct sw_err *err)
{
    const uint32_t member = sw_unregistered_member(r, e->stream, in);
    struct sw_str subject = in->subject;
    enum sw_refusal rc;
    struct sw_str id;

    if (member != SW_NONE) {
        e->subject = sw_unregistered_household(r, member);
        return SW_ACCEPTED;
    }
    if (sw_find_person(r, in, e, person, &rc, err)) {
        if (rc == SW_ACCEPTED)
            e->subject = r->person[*person].household;
        return rc;
    }
    if (!sw_subject_split(subject, "household", &id) ||
        (e->stream->scope == SW_PERSON && !sw_is_erased_name(id))) {
        sw_fail(err, SW_EINVALID, _("the subject of %.*s must be %s"), SW_STR_ARG(e->stream->name),
                e->stream->scope == SW_PERSON ? "person/ID" : "household/ID or person/ID");
        return SW_REFUSED_ENVELOPE;
    }
    e->subject = sw_registry_household(r, id);
    if (e->subject != SW_NONE)
        return SW_ACCEPTED;
    e->missing_kind = "household";
    e->missing = id;
    return not_registered(subject, err);
}

/* Checks that every person named in the data belongs to the event's household. If the subject is a
 * person and the data omits the field `person`, fills in that field. */
static enum sw_refusal check_persons(const struct sw_registry *r, struct sw_event *e,
                                     uint32_t person, struct sw_err *err)
{
    uint32_t i;

    if (person != SW_NONE && sw_stream_field(e->stream, SW_STR("person"), &i) != NULL &&
        e->stream->fields[i].type == SW_FPERSON && e->value[i].kind == SW_KUNKNOWN)
        e->value[i] = (struct sw_value){.kind = SW_KPERSON, .i = person};
    for (i = 0; i < e->stream->n_fields; i++) {
        if (e->stream->fields[i].type != SW_FPERSON || e->value[i].kind == SW_KUNKNOWN)
            continue;
        if (r->person[e->value[i].i].household != e->subject &&
            !r->person[e->value[i].i].is_unregistered) {
            if (sw_history_has(&r->household[e->subject].history, e->key))
                /* Accept a repeat of an event that this household received before the person moved
                 * out. */
                return SW_ACCEPTED;
            sw_fail(err, SW_EINVALID, _("%.*s: this person is registered in another household"),
                    SW_STR_ARG(e->stream->fields[i].name));
            return SW_REFUSED_CONFLICT;
        }
    }
    return SW_ACCEPTED;
}

/* Sets the subject of the reversal `e` to a person's new household, if the event that it reverses
 * has moved there together with that person. */
static void follow_moved(const struct sw_registry *r, struct sw_event *e)
{
    const struct sw_history *h = &r->household[e->subject].history;
    uint32_t person = sw_history_has(h, e->key) ? SW_NONE : sw_history_moved_with(h, e->reverses);

    if (person != SW_NONE)
        e->subject = r->person[person].household;
}

/* Validates one field of an event that refers to an unregistered household or person. A person
 * field may hold any id; the first unregistered one is stored in e->missing. All other fields are
 * validated as usual. */
static enum sw_refusal read_pending_field(struct sw_arena *arena,
                                          const struct sw_registry *registry,
                                          const struct sw_json *m, struct sw_event *e,
                                          struct sw_err *err)
{
    uint32_t i;
    const struct sw_field *f = sw_stream_field(e->stream, m->key, &i);

    if (f == NULL)
        return sw_refuse_unknown_field(e->stream, m->key, err);
    if (m->kind == SW_JNULL && f->optional)
        return SW_ACCEPTED;
    if (f->type != SW_FPERSON || m->kind != SW_JSTRING)
        return sw_field_read(arena, f, registry, m, &e->value[i], err);
    e->value[i] = (struct sw_value){.kind = SW_KPERSON, .i = SW_NONE};
    if (e->missing.n == 0 && sw_registry_person(registry, m->text) == SW_NONE) {
        e->missing_kind = "person";
        e->missing = m->text;
    }
    return SW_ACCEPTED;
}

/* Validates the remaining data of an event that refers to an unregistered household or person. If
 * the data is valid, returns SW_REFUSED_UNKNOWN_SUBJECT and preserves *err and e->missing, so the
 * event can become pending. Otherwise clears e->missing and returns the data's error. */
static enum sw_refusal check_pending(struct sw_arena *arena, const struct sw_registry *registry,
                                     const struct sw_envelope *in, struct sw_event *e,
                                     struct sw_err *err)
{
    const struct sw_err first = *err;
    enum sw_refusal r = SW_ACCEPTED;
    uint32_t i;

    for (i = 0; i < e->stream->n_fields; i++)
        e->value[i] = sw_value_unknown(i);
    for (const struct sw_json *m = in->data == NULL ? NULL : in->data->first;
         m != NULL && r == SW_ACCEPTED; m = m->next)
        r = read_pending_field(arena, registry, m, e, err);
    if (!sw_str_starts(in->subject, SW_STR("household/")) &&
        sw_stream_field(e->stream, SW_STR("person"), &i) != NULL)
        /* The event's subject names the person, so the field `person` counts as present. */
        e->value[i] = (struct sw_value){.kind = SW_KPERSON, .i = SW_NONE};
    if (r == SW_ACCEPTED && e->has_data && !registry->lenient && !registry->skips_bad_fields &&
        e->moment != SW_UNLISTED_MOMENT)
        r = require_fields(e->stream, e->value, err);
    if (r != SW_ACCEPTED) {
        e->missing = (struct sw_str){NULL, 0};
        return r;
    }
    *err = first;
    return SW_REFUSED_UNKNOWN_SUBJECT;
}

static enum sw_refusal read_statement(const struct sw_envelope *in, sw_time now,
                                      struct sw_event *out, struct sw_err *err)
{
    if (sw_json_is_true(in->whole, SW_ENDS_ENTRY))
        out->moment = SW_UNLISTED_MOMENT;
    return sw_event_stated(in, now, &out->stated, err);
}

/* Reads the data of an event about an unregistered member, who is no person to the fields' reader.
 */
static enum sw_refusal read_with_member(struct sw_arena *arena, const struct sw_registry *registry,
                                        const struct sw_envelope *in, uint32_t member,
                                        struct sw_event *out, struct sw_err *err)
{
    const uint32_t field = sw_stream_person(out->stream);
    struct sw_json others = {.kind = SW_JOBJECT};
    struct sw_json **last = &others.first;
    enum sw_refusal r;

    for (const struct sw_json *m = in->data == NULL ? NULL : in->data->first; m != NULL;
         m = m->next) {
        if (sw_str_eq(m->key, out->stream->fields[field].name))
            continue;
        *last = SW_ARENA_NEW(arena, struct sw_json);
        **last = *m;
        last = &(*last)->next;
    }
    *last = NULL;
    r = sw_event_read_fields(arena, out->stream, registry, &others, out->value, err);
    out->value[field] = (struct sw_value){.kind = SW_KPERSON, .i = member};
    return r;
}

enum sw_refusal sw_event_read(struct sw_arena *arena, const struct sw_schema *schema,
                              const struct sw_registry *registry, const struct sw_envelope *in,
                              sw_time now, struct sw_event *out, struct sw_err *err)
{
    enum sw_refusal r;
    uint32_t person = SW_NONE;
    uint32_t member;

    *out = (struct sw_event){.stream = sw_schema_stream(schema, in->type), .person = SW_NONE};
    if (out->stream == NULL)
        return sw_refuse_type(schema, in->type, err);
    if (out->stream->of_engine && !registry->lenient) {
        sw_fail(err, SW_EINVALID, _("events of type %.*s are made by this service alone"),
                SW_STR_ARG(in->type));
        return SW_REFUSED_UNKNOWN_TYPE;
    }
    r = sw_event_when(schema, in, now, out, err);
    if (r == SW_ACCEPTED && out->stream->replaces != SW_REPLACES_NONE)
        r = read_statement(in, now, out, err);
    if (r == SW_ACCEPTED && out->stream->scope == SW_AREA)
        r = find_area(registry, in->subject, out, err);
    else if (r == SW_ACCEPTED)
        r = find_household(registry, in, out, &person, err);
    if (r != SW_ACCEPTED && out->missing.n == 0)
        return r;
    if (r == SW_ACCEPTED && !out->is_area)
        sw_history_prefetch(&registry->household[out->subject].history);
    out->person = r == SW_ACCEPTED ? person : SW_NONE;
    out->key = sw_event_key(registry, in->source, in->id);
    out->reverses = in->reverses.n == 0 ? 0 : sw_event_key(registry, in->source, in->reverses);
    out->has_data = in->data != NULL || in->reverses.n == 0;
    if (r == SW_ACCEPTED && !out->is_area && out->reverses != 0)
        follow_moved(registry, out);
    out->value = SW_ARENA_ARRAY(arena, struct sw_value, out->stream->n_fields);
    member = r == SW_ACCEPTED ? sw_unregistered_member(registry, out->stream, in) : SW_NONE;
    if (member != SW_NONE)
        r = read_with_member(arena, registry, in, member, out, err);
    else if (r == SW_ACCEPTED)
        r = sw_event_read_fields(arena, out->stream, registry, in->data, out->value, err);
    if (r == SW_REFUSED_UNKNOWN_SUBJECT)
        return check_pending(arena, registry, in, out, err);
    if (r == SW_ACCEPTED && out->has_data)
        r = check_persons(registry, out, person, err);
    if (r == SW_ACCEPTED && out->has_data && !registry->lenient && !registry->skips_bad_fields &&
        !is_erased(in) && out->moment != SW_UNLISTED_MOMENT)
        r = require_fields(out->stream, out->value, err);
    if (r == SW_ACCEPTED)
        sw_event_order(schema, in, now,
                       out->is_area ? &registry->area[out->subject].history
                                    : &registry->household[out->subject].history,
                       out);
    return r;
}
