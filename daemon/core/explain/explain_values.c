/* explain_values.c - writes the values that a rule read, with their words: parameters, facts and
 * the newest events. */
#include "base/text/i18n.h"
#include "core/engine/evaluate/evidence.h"
#include "explain_internal.h"
#include <math.h>

/* ---- values ------------------------------------------------------------------------------- */

bool sw_value_as_number(struct sw_value v, double *out)
{
    switch ((int)v.kind) {
    case SW_KMONEY: *out = (double)v.i / 100; return true;
    case SW_KINT:
    case SW_KDATE: *out = (double)v.i; return true;
    case SW_KDURATION: *out = (double)v.i / 86400; return true;
    case SW_KDOUBLE: *out = v.d; return isfinite(v.d);
    default: return false;
    }
}

#define VALUE(FIELD, FIELD_IF)                                                                     \
    FIELD_IF(is_known, "text", TEXT, sw_buf_view(&text),                                           \
             .description =                                                                        \
                 "The value as people read it, without its unit; missing if it is unknown.")       \
    FIELD_IF(is_number, "quantity", NUMBER, sw_hundredths(number),                                 \
             .description = "The value, if it is a number or an amount in yuan.")                  \
    FIELD_IF(item != NULL || v.kind == SW_KBOOL, "value", TEXT,                                    \
             item != NULL ? item->name : sw_str(v.b ? "true" : "false"),                           \
             .description = "The name of an enumeration's value, or true or false.")               \
    FIELD_IF(v.kind == SW_KERROR, "error", TEXT, sw_str(_(v.s)), NULL)                             \
    FIELD_IF(missing.n > 0, "missing_fact", TEXT, missing, NULL)
const struct sw_result_type sw_explained_value_type = {"ExplainedValue", SW_FIELDS(VALUE)};

void sw_explain_value(struct sw_page *p, const struct sw_field *fact, struct sw_value v)
{
    const struct sw_enum_item *item = fact == NULL ? NULL : sw_field_item(fact, v);
    const bool is_known = v.kind != SW_KUNKNOWN && v.kind != SW_KERROR;
    double number = 0;
    const bool is_number =
        v.kind != SW_KDATE && v.kind != SW_KDURATION && sw_value_as_number(v, &number);
    struct sw_str missing = {NULL, 0};
    struct sw_buf text = {0};

    if (item != NULL)
        sw_buf_str(&text, sw_label_or_name(item->label, item->name));
    else if (is_known)
        sw_value_put(sw_page_lang(p), v, &text);
    else if (v.kind == SW_KUNKNOWN && v.i >= 0 && fact == NULL)
        missing = sw_lang_source_name(sw_page_lang(p), (uint32_t)v.i);
    SW_PUT_FIELDS(RESULT_OF(p), VALUE);
    sw_buf_free(&text);
}

/* ---- parameters and facts ----------------------------------------------------------------- */

#define PARAM(FIELD, FIELD_IF)                                                                     \
    FIELD("name", TEXT, param->name, NULL)                                                         \
    FIELD("label", TEXT, param->label, NULL)                                                       \
    FIELD("unit", TEXT, param->unit, NULL)                                                         \
    FIELD_IF(source.n > 0, "source", TEXT, source, NULL)                                           \
    FIELD_IF(changes != SW_DAY_NEVER, "changes_on", DATE, changes, NULL)
const struct sw_result_type sw_explained_param_type = {
    "ExplainedParameter", .base = &sw_explained_value_type, SW_FIELDS(PARAM)};

void sw_explain_params(struct sw_page *p, const struct sw_rule *r)
{
    const sw_day *until = p->frame.until[BANK_PARAMS];
    uint32_t slot[PARAMS_MAX];
    size_t n = sw_rule_slots(r, BANK_PARAMS, slot, SW_COUNTOF(slot));

    for (size_t i = 0; i < n; i++) {
        const struct sw_param *param = &p->view->rules->param[slot[i]];
        const struct sw_str source = sw_param_source_on(param, p->day);
        const sw_day changes = until == NULL ? SW_DAY_NEVER : until[slot[i]];

        sw_jw_object(&p->w);
        SW_PUT_FIELDS(RESULT_OF(p), PARAM);
        sw_explain_value(p, NULL, p->frame.bank[BANK_PARAMS][slot[i]]);
        sw_jw_end(&p->w);
    }
}

#define FACT(FIELD, FIELD_IF)                                                                      \
    FIELD("name", TEXT, f->name, NULL)                                                             \
    FIELD("label", TEXT, sw_label_or_name(f->label, f->name), NULL)                                \
    FIELD_IF(f->type == SW_FMONEY, "unit", TEXT, SW_STR("元"), NULL)
const struct sw_result_type sw_explained_fact_type = {
    "ExplainedFact", .base = &sw_explained_value_type, SW_FIELDS(FACT)};

void sw_explain_facts(struct sw_page *p, const struct sw_rule *r)
{
    uint32_t slot[SW_FIELDS_MAX];
    size_t n = sw_rule_slots(r, BANK_HOUSEHOLD, slot, SW_COUNTOF(slot));

    for (size_t i = 0; i < n; i++) {
        const struct sw_field *f;

        if (!sw_is_shown_fact(p->view->rules, slot[i]))
            continue;
        f = &p->view->rules->schema->streams[SW_FACTS].fields[slot[i]];
        sw_jw_object(&p->w);
        SW_PUT_FIELDS(RESULT_OF(p), FACT);
        sw_explain_value(p, f, p->frame.bank[BANK_HOUSEHOLD][slot[i]]);
        sw_jw_end(&p->w);
    }
}

/* ---- the newest events -------------------------------------------------------------------- */

static void put_field(struct sw_page *p, const struct sw_field *f, struct sw_value v,
                      struct sw_buf *out)
{
    const struct sw_enum_item *item = sw_field_item(f, v);

    if (item != NULL) {
        sw_buf_str(out, sw_label_or_name(item->label, item->name));
        return;
    }
    sw_buf_str(out, sw_label_or_name(f->label, f->name));
    if (f->type == SW_FBOOL)
        sw_buf_cstr(out, v.b ? "：是" : "：否");
    else
        sw_value_put(sw_page_lang(p), v, out);
    if (v.kind == SW_KMONEY)
        sw_buf_cstr(out, "元");
}

/* Describes an event in Chinese by its amounts, dates and kinds, such as "住院，自付费用6000元"
 * (inpatient stay, 6000 yuan paid by the patient), as evidence for a rule's result. */
static struct sw_str describe(struct sw_page *p, const struct sw_stream *st,
                              const struct sw_value *field)
{
    struct sw_buf out = {0};

    for (uint32_t i = 0; i < st->n_fields; i++) {
        if (field[i].kind == SW_KUNKNOWN || !sw_is_shown_field(&st->fields[i]))
            continue;
        if (out.n > 0)
            sw_buf_cstr(&out, "，");
        put_field(p, &st->fields[i], field[i], &out);
    }
    return sw_buf_move(&out, &p->view->arena);
}

/* Describes an event by the names that rules use, such as "kind: inpatient, self_paid: 6000". */
static struct sw_str describe_by_names(struct sw_page *p, const struct sw_stream *st,
                                       const struct sw_value *field)
{
    struct sw_buf out = {0};

    for (uint32_t i = 0; i < st->n_fields; i++) {
        const struct sw_field *f = &st->fields[i];
        const struct sw_enum_item *item = sw_field_item(f, field[i]);

        if (field[i].kind == SW_KUNKNOWN || !sw_is_shown_field(f))
            continue;
        sw_buf_printf(&out, "%s%.*s: ", out.n > 0 ? ", " : "", SW_STR_ARG(f->name));
        if (item != NULL)
            sw_buf_str(&out, item->name);
        else if (f->type == SW_FBOOL)
            sw_buf_cstr(&out, field[i].b ? "true" : "false");
        else
            sw_value_put(sw_page_lang(p), field[i], &out);
    }
    return sw_buf_move(&out, &p->view->arena);
}

#define EVENT(FIELD, FIELD_IF)                                                                     \
    FIELD("day", DATE, l->day[i], NULL)                                                            \
    FIELD("text", TEXT, describe(p, st, l->field[i]), NULL)                                        \
    FIELD("source", TEXT, describe_by_names(p, st, l->field[i]), NULL)
static const struct sw_result_type event_type = {SW_FIELDS(EVENT)};

static void put_newest(struct sw_page *p, const struct sw_stream *st, const struct sw_newest *l)
{
    for (size_t i = 0; i < l->n; i++)
        SW_PUT_OBJECT(RESULT_OF(p), EVENT);
}

#define STREAM(FIELD, FIELD_IF)                                                                    \
    FIELD("name", TEXT, st->name, NULL)                                                            \
    FIELD("label", TEXT, sw_label_or_name(st->label, st->name), NULL)                              \
    FIELD("is_of_hit", BOOLEAN, of_hits[s], .description = "A rule that counts reads it.")         \
    FIELD("count", INTEGER, l.count, NULL)                                                         \
    FIELD("newest_events", LIST(OBJECT(event_type)), put_newest(p, st, &l), NULL)
const struct sw_result_type sw_explained_stream_type = {"ExplainedStream", SW_FIELDS(STREAM)};

/* Marks the types of areas' events that the causes of the related cases read. */
static void mark_related_streams(const struct sw_page *p, bool *marks)
{
    const struct sw_ruleset *rules = p->view->rules;
    bool is_read[SW_STREAMS_MAX] = {false};

    for (uint32_t area = 0, open; (open = sw_next_related_case(p, &area)) != SW_NONE;) {
        size_t n;
        const struct sw_hit *hits = sw_hits(p->view, sw_case_at(p->view, open)->subject, &n);

        for (size_t i = 0; i < n; i++) {
            if (sw_is_cause(p->view, &hits[i]))
                sw_rule_mark_streams(&rules->rule[hits[i].rule], is_read);
        }
    }
    for (size_t s = 1; s < rules->schema->n_streams; s++)
        marks[s] |= is_read[s] && rules->schema->streams[s].scope == SW_AREA;
}

void sw_explain_streams(struct sw_page *p)
{
    bool seen[SW_STREAMS_MAX] = {false};
    bool of_hits[SW_STREAMS_MAX] = {false};

    for (uint32_t i = 0; i < p->view->rules->n_rules; i++) {
        if (sw_is_explained(p, i) || i == p->rule)
            sw_rule_mark_streams(&p->view->rules->rule[i], seen);
        if (sw_is_explained(p, i) && sw_rules_has(&p->counted, i) && !p->view->rules->rule[i].task)
            sw_rule_mark_streams(&p->view->rules->rule[i], of_hits);
    }
    mark_related_streams(p, of_hits);
    for (size_t s = 1; s < p->view->rules->schema->n_streams; s++) {
        const struct sw_stream *st = &p->view->rules->schema->streams[s];
        /* An area's explanation shows no single family's events. */
        const bool is_shown = st->scope == SW_AREA ? seen[s] || p->rule == SW_NONE
                                                   : seen[s] && !sw_is_area(p->subject);
        const struct sw_newest l = is_shown ? sw_newest_events(p, st) : (struct sw_newest){0};

        if (l.n > 0)
            SW_PUT_OBJECT(RESULT_OF(p), STREAM);
    }
}
