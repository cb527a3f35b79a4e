/* evidence.c - writes the evidence for a rule's result as JSON: the parameter values, facts and
 * newest events that it read.
 *
 * An explanation gets each value with its words. A case's step gets the values alone, because the
 * words are the same for every household; they are in the rule's legend. */
#include "engine/evaluate/evaluate.h"
#include <math.h>
#include <shouwang/base/i18n.h>
#include <shouwang/base/number.h>

/* ---- values ------------------------------------------------------------------------------- */

void sw_put_number(struct sw_jw *w, const char *key, double d)
{
    sw_jw_key(w, key);
    if (isfinite(d))
        sw_jw_double(w, round(d * 100) / 100);
    else
        sw_jw_raw(w, SW_STR("null"));
}

void sw_put_day(struct sw_jw *w, const char *key, sw_day day)
{
    char text[SW_DATE_SIZE];

    if (day != SW_DAY_NEVER && day != INT32_MIN)
        sw_jw_member(w, key, sw_str(sw_date_format(day, text)));
}

static void put_raw_value(struct sw_jw *w, struct sw_value v, struct sw_str text)
{
    char fen[SW_FEN_SIZE];

    if (v.kind == SW_KDOUBLE) {
        sw_put_number(w, "value", v.d);
        return;
    }
    sw_jw_key(w, "value");
    switch ((int)v.kind) {
    case SW_KBOOL: sw_jw_bool(w, v.b); break;
    case SW_KINT: sw_jw_int(w, v.i); break;
    case SW_KMONEY: sw_jw_raw(w, sw_str(sw_fen_format(v.i, fen))); break;
    default: sw_jw_str(w, text); break;
    }
}

static void put_unknown(struct sw_page *p, struct sw_value v)
{
    struct sw_str name = {NULL, 0};

    if (v.kind == SW_KUNKNOWN && v.i >= 0)
        name = sw_lang_source_name(sw_page_lang(p), (uint32_t)v.i);
    sw_jw_key(&p->w, "value");
    sw_jw_raw(&p->w, SW_STR("null"));
    if (v.kind == SW_KERROR)
        sw_jw_member(&p->w, "error", sw_str(_(v.s)));
    else if (name.n > 0)
        sw_jw_member(&p->w, "missing", name);
}

void sw_put_value(struct sw_page *p, struct sw_value v)
{
    struct sw_buf text = {0};

    if (v.kind == SW_KUNKNOWN || v.kind == SW_KERROR) {
        put_unknown(p, v);
        return;
    }
    sw_value_put(sw_page_lang(p), v, &text);
    put_raw_value(&p->w, v, sw_buf_view(&text));
    sw_jw_member(&p->w, "text", sw_buf_view(&text));
    sw_buf_free(&text);
}

/* ---- parameters and facts ----------------------------------------------------------------- */

/* Stores in `out` the indexes of the parameters (BANK_PARAMS) or household facts (BANK_HOUSEHOLD)
 * that the rule reads, each once and at most `most` of them. Returns their number. */
static size_t slots_of(const struct sw_rule *r, unsigned bank, uint32_t *out, size_t most)
{
    const struct sw_prog *progs[] = {r->when, r->clear, r->score, r->again, r->message};
    size_t n_out = 0;

    for (size_t i = 0; i < SW_COUNTOF(progs); i++) {
        const uint32_t *slot = NULL;
        size_t n = progs[i] == NULL ? 0 : sw_prog_vars(progs[i], bank, &slot);

        for (size_t k = 0; k < n; k++) {
            size_t at = 0;

            while (at < n_out && out[at] != slot[k])
                at++;
            if (at == n_out && n_out < most)
                out[n_out++] = slot[k];
        }
    }
    return n_out;
}

/* Returns the source, such as a policy document, that the rule files cite for the county-wide value
 * of the parameter on `day`. */
static struct sw_str source_of(const struct sw_param *param, sw_day day)
{
    struct sw_str source = param->source;

    for (size_t i = 0; i < param->n && param->value[i].from <= day; i++) {
        if (param->value[i].source.n > 0)
            source = param->value[i].source;
    }
    return source;
}

/* Returns the registered name of an area that areas.yaml gives by code, or the text itself if it is
 * no known code. */
static struct sw_str place_named(const struct sw_registry *r, struct sw_str area)
{
    uint32_t a = sw_registry_area(r, area);

    return a == SW_NONE ? area : sw_area_name(r, a);
}

static const struct sw_override *override_of(const struct sw_page *p, uint32_t param)
{
    return sw_override_at(p->view->rules, &p->view->registry, sw_place_of(p->view, p->subject),
                          p->day, param);
}

/* Writes the JSON members that justify a parameter's value: the entry of areas.yaml that overrides
 * it for this area, or else the document that the parameter's `source` names. */
static void put_origin(struct sw_page *p, uint32_t param)
{
    const struct sw_override *o = override_of(p, param);
    struct sw_str source = source_of(&p->view->rules->param[param], p->day);

    if (o != NULL) {
        sw_jw_member(&p->w, "area", place_named(&p->view->registry, o->area));
        sw_jw_member(&p->w, "reason", sw_override_text(o, "reason"));
        sw_jw_member(&p->w, "decided_by", sw_override_text(o, "by"));
    } else if (source.n > 0) {
        sw_jw_member(&p->w, "rests_on", source);
    }
}

static void put_param_words(struct sw_jw *w, const struct sw_param *param)
{
    sw_jw_member(w, "name", param->name);
    sw_jw_member(w, "label", param->label);
    sw_jw_member(w, "unit", param->unit);
}

static void put_params(struct sw_page *p, const struct sw_rule *r)
{
    uint32_t slot[PARAMS_MAX];
    size_t n = slots_of(r, BANK_PARAMS, slot, SW_COUNTOF(slot));

    sw_jw_list(&p->w, "params");
    for (size_t i = 0; i < n; i++) {
        /* For each parameter, the day on which its value next changes; NULL if none will change. */
        const sw_day *until = p->frame.until[BANK_PARAMS];

        sw_jw_object(&p->w);
        put_param_words(&p->w, &p->view->rules->param[slot[i]]);
        sw_put_value(p, p->frame.bank[BANK_PARAMS][slot[i]]);
        put_origin(p, slot[i]);
        sw_put_day(&p->w, "changes", until == NULL ? SW_DAY_NEVER : until[slot[i]]);
        sw_jw_end(&p->w);
    }
    sw_jw_end(&p->w);
}

static struct sw_str label_or(struct sw_str label, struct sw_str name)
{
    return label.n > 0 ? label : name;
}

/* Returns the item that a field's value stands for, or NULL if it is no enum. An enum value does
 * not carry its type, so it is looked up through the field. */
static const struct sw_enum_item *item_of(const struct sw_field *f, struct sw_value v)
{
    return f->type == SW_FENUM && v.kind == SW_KENUM && v.i >= 0 && (size_t)v.i < f->of->n
               ? &f->of->items[v.i]
               : NULL;
}

static void put_fact(struct sw_page *p, const struct sw_field *f, struct sw_value v)
{
    const struct sw_enum_item *item = item_of(f, v);

    if (v.kind == SW_KUNKNOWN)
        /* Clear the unknown value's reference to the data that is missing. Otherwise sw_put_value()
         * would write a JSON member "missing", which would only repeat the name of the fact being
         * written. */
        v.i = -1;
    if (item == NULL) {
        sw_put_value(p, v);
        return;
    }
    sw_jw_member(&p->w, "value", item->name);
    sw_jw_member(&p->w, "text", label_or(item->label, item->name));
}

/* Checks whether the evidence may have a fact. It leaves out the name of the head of the household,
 * which may only be shown masked, and the built-in `members`, which schema.yaml does not declare.
 */
static bool is_shown_fact(const struct sw_ruleset *rs, uint32_t slot)
{
    return slot != rs->fact[FACT_NAME] && slot < rs->schema->streams[SW_FACTS].n_fields;
}

static void put_fact_words(struct sw_jw *w, const struct sw_field *f)
{
    sw_jw_member(w, "name", f->name);
    sw_jw_member(w, "label", label_or(f->label, f->name));
    if (f->type == SW_FMONEY)
        sw_jw_member(w, "unit", SW_STR("元"));
}

static void put_facts(struct sw_page *p, const struct sw_rule *r)
{
    const struct sw_stream *facts = &p->view->rules->schema->streams[SW_FACTS];
    uint32_t slot[SW_FIELDS_MAX];
    size_t n = slots_of(r, BANK_HOUSEHOLD, slot, SW_COUNTOF(slot));

    if (sw_is_area(p->subject))
        /* Offices report facts only about households, so there are none to write for an area. */
        return;
    sw_jw_list(&p->w, "facts");
    for (size_t i = 0; i < n; i++) {
        if (!is_shown_fact(p->view->rules, slot[i]))
            continue;
        sw_jw_object(&p->w);
        put_fact_words(&p->w, &facts->fields[slot[i]]);
        put_fact(p, &facts->fields[slot[i]], p->frame.bank[BANK_HOUSEHOLD][slot[i]]);
        sw_jw_end(&p->w);
    }
    sw_jw_end(&p->w);
}

void sw_explain_reads(struct sw_page *p, const struct sw_rule *r)
{
    put_params(p, r);
    put_facts(p, r);
}

/* ---- the newest events -------------------------------------------------------------------- */

enum { NEWEST = 6 };

/* A subject's newest events of one type up to the day being explained, the newest first. */
struct newest {
    size_t n;
    size_t count; /* the number of all its events of the type, including older ones */
    sw_day day[NEWEST];
    const struct sw_value *field[NEWEST];
};

static void put_field(struct sw_page *p, const struct sw_field *f, struct sw_value v,
                      struct sw_buf *out)
{
    const struct sw_enum_item *item = item_of(f, v);

    if (item != NULL) {
        sw_buf_str(out, label_or(item->label, item->name));
        return;
    }
    sw_buf_str(out, label_or(f->label, f->name));
    sw_value_put(sw_page_lang(p), v, out);
    if (v.kind == SW_KMONEY)
        sw_buf_cstr(out, "元");
}

/* Checks whether the evidence may have a field of an event. Persons, areas and free text are left
 * out, because offices did not report them for such display. */
static bool is_shown_field(const struct sw_field *f)
{
    return f->type != SW_FPERSON && f->type != SW_FAREA && f->type != SW_FSTRING;
}

/* Describes an event in Chinese by its amounts, dates and kinds, such as "住院，自付费用6000元"
 * (inpatient stay, 6000 yuan paid by the patient), as evidence for a rule's result. */
static struct sw_str describe(struct sw_page *p, const struct sw_stream *st,
                              const struct sw_value *field)
{
    struct sw_buf out = {0};

    for (uint32_t i = 0; i < st->n_fields; i++) {
        if (field[i].kind == SW_KUNKNOWN || !is_shown_field(&st->fields[i]))
            continue;
        if (out.n > 0)
            sw_buf_cstr(&out, "，");
        put_field(p, &st->fields[i], field[i], &out);
    }
    return sw_buf_move(&out, &p->view->arena);
}

/* Finds the newest events in two passes, so that the fields of the older ones are never decoded. */
static struct newest newest_of(struct sw_page *p, const struct sw_stream *st)
{
    const struct sw_host *host = p->frame.host;
    struct sw_cursor c = {.stream = st->id};
    struct newest l = {.n = 0};

    host->open(p->frame.ctx, &c);
    while (host->next(p->frame.ctx, &c) && c.day <= p->day)
        l.count++;
    l.n = l.count < NEWEST ? l.count : NEWEST;
    host->open(p->frame.ctx, &c);
    for (size_t i = l.count; i-- > 0;) {
        if (i < NEWEST) {
            c.need = UINT64_MAX;
            c.field = c.buffer = SW_ARENA_ARRAY(&p->view->arena, struct sw_value, st->n_fields + 1);
        }
        host->next(p->frame.ctx, &c);
        if (i < NEWEST) {
            l.day[i] = c.day;
            l.field[i] = c.field;
        }
    }
    return l;
}

static void put_stream(struct sw_page *p, const struct sw_stream *st)
{
    const struct newest l = newest_of(p, st);
    struct sw_jw *w = &p->w;

    if (l.n == 0)
        return;
    sw_jw_object(w);
    sw_jw_member(w, "stream", st->name);
    sw_jw_member(w, "label", label_or(st->label, st->name));
    sw_jw_member_int(w, "count", (int64_t)l.count);
    sw_jw_list(w, "newest");
    for (size_t i = 0; i < l.n; i++) {
        sw_jw_object(w);
        sw_put_day(w, "day", l.day[i]);
        sw_jw_member(w, "text", describe(p, st, l.field[i]));
        sw_jw_end(w);
    }
    sw_jw_end(w);
    sw_jw_end(w);
}

static void note_streams(const struct sw_rule *r, bool seen[SW_STREAMS_MAX])
{
    const struct sw_prog *progs[] = {r->when, r->clear, r->score, r->message};

    for (size_t i = 0; i < SW_COUNTOF(progs); i++) {
        const uint16_t *id = NULL;
        size_t n = progs[i] == NULL ? 0 : sw_prog_streams(progs[i], &id);

        for (size_t k = 0; k < n; k++)
            seen[id[k]] = true;
    }
}

void sw_explain_events(struct sw_page *p)
{
    bool seen[SW_STREAMS_MAX] = {false};

    for (uint32_t i = 0; i < p->view->rules->n_rules; i++) {
        if (sw_on_page(p, i) && (p->rule == SW_NONE || p->rule == i))
            note_streams(&p->view->rules->rule[i], seen);
    }
    if (sw_is_area(p->subject))
        /* Write no events for an area, since they would be those of hundreds of households. */
        return;
    sw_jw_list(&p->w, "events");
    for (size_t s = 1; s < p->view->rules->schema->n_streams; s++) {
        if (seen[s])
            put_stream(p, &p->view->rules->schema->streams[s]);
    }
    sw_jw_end(&p->w);
}

/* ---- a rule's legend ---------------------------------------------------------------------- */

/* Returns the source that a legend cites for a parameter: that of its last value. */
static struct sw_str usual_source(const struct sw_param *param)
{
    return source_of(param, SW_DAY_NEVER);
}

static void put_stream_words(struct sw_jw *w, const struct sw_stream *st)
{
    sw_jw_object(w);
    sw_jw_member(w, "stream", st->name);
    sw_jw_member(w, "label", label_or(st->label, st->name));
    sw_jw_list(w, "fields");
    for (const struct sw_field *f = st->fields; f < st->fields + st->n_fields; f++) {
        if (!is_shown_field(f))
            continue;
        sw_jw_object(w);
        if (f->type != SW_FENUM)
            sw_jw_member(w, "label", label_or(f->label, f->name));
        if (f->type == SW_FMONEY)
            sw_jw_member(w, "unit", SW_STR("元"));
        sw_jw_end(w);
    }
    sw_jw_end(w);
    sw_jw_end(w);
}

static void put_household_words(const struct sw_ruleset *rs, const struct sw_rule *r,
                                struct sw_jw *w)
{
    uint32_t slot[SW_FIELDS_MAX];
    size_t n = slots_of(r, BANK_HOUSEHOLD, slot, SW_COUNTOF(slot));
    bool seen[SW_STREAMS_MAX] = {false};

    sw_jw_list(w, "facts");
    for (size_t i = 0; i < n; i++) {
        if (!is_shown_fact(rs, slot[i]))
            continue;
        sw_jw_object(w);
        put_fact_words(w, &rs->schema->streams[SW_FACTS].fields[slot[i]]);
        sw_jw_end(w);
    }
    sw_jw_end(w);
    note_streams(r, seen);
    sw_jw_list(w, "events");
    for (size_t s = 1; s < rs->schema->n_streams; s++) {
        if (seen[s])
            put_stream_words(w, &rs->schema->streams[s]);
    }
    sw_jw_end(w);
}

void sw_legend_put(const struct sw_ruleset *rs, const struct sw_rule *r, struct sw_jw *w)
{
    uint32_t slot[PARAMS_MAX];
    size_t n = slots_of(r, BANK_PARAMS, slot, SW_COUNTOF(slot));

    sw_jw_object(w);
    sw_jw_list(w, "params");
    for (size_t i = 0; i < n; i++) {
        sw_jw_object(w);
        put_param_words(w, &rs->param[slot[i]]);
        sw_jw_member(w, "rests_on", usual_source(&rs->param[slot[i]]));
        sw_jw_end(w);
    }
    sw_jw_end(w);
    if (r->subject == OF_HOUSEHOLD)
        put_household_words(rs, r, w);
    sw_jw_end(w);
}

/* ---- the evidence stored in a case's step: values without their labels -------------------- */

/* The parameters, facts and streams that any of a subject's causes reads. */
struct wanted {
    bool param[PARAMS_MAX], fact[HOUSEHOLD_SLOTS], stream[SW_STREAMS_MAX];
};

static void note_reads(const struct sw_rule *r, struct wanted *all)
{
    uint32_t slot[PARAMS_MAX + SW_FIELDS_MAX];

    for (size_t n = slots_of(r, BANK_PARAMS, slot, PARAMS_MAX); n > 0; n--)
        all->param[slot[n - 1]] = true;
    if (r->subject != OF_HOUSEHOLD)
        return;
    for (size_t n = slots_of(r, BANK_HOUSEHOLD, slot, SW_FIELDS_MAX); n > 0; n--)
        all->fact[slot[n - 1]] = true;
    note_streams(r, all->stream);
}

/* Writes a value as people read it. `f` is its field, or NULL for a parameter. A number gets no
 * quotes, so that an erasure cannot mistake it for a household's id. */
static void put_bare(struct sw_page *p, const struct sw_field *f, struct sw_value v)
{
    const struct sw_enum_item *item = f == NULL ? NULL : item_of(f, v);
    bool is_number = v.kind == SW_KINT || v.kind == SW_KMONEY || v.kind == SW_KDOUBLE;
    struct sw_buf text = {0};

    if (v.kind == SW_KUNKNOWN || v.kind == SW_KERROR) {
        sw_jw_raw(&p->w, SW_STR("null"));
        return;
    }
    if (item != NULL) {
        sw_jw_str(&p->w, label_or(item->label, item->name));
        return;
    }
    sw_value_put(sw_page_lang(p), v, &text);
    if (is_number && strspn(text.p, "-.0123456789") == text.n)
        sw_jw_raw(&p->w, sw_buf_view(&text));
    else
        sw_jw_str(&p->w, sw_buf_view(&text));
    sw_buf_free(&text);
}

static void put_param_value(struct sw_page *p, uint32_t slot)
{
    const struct sw_param *param = &p->view->rules->param[slot];
    struct sw_value v = p->frame.bank[BANK_PARAMS][slot];

    sw_jw_key_str(&p->w, param->name);
    if (override_of(p, slot) == NULL && sw_str_eq(source_of(param, p->day), usual_source(param))) {
        put_bare(p, NULL, v);
        return;
    }
    sw_jw_object(&p->w);
    sw_jw_key(&p->w, "text");
    put_bare(p, NULL, v);
    put_origin(p, slot);
    sw_jw_end(&p->w);
}

static void put_stream_values(struct sw_page *p, const struct sw_stream *st)
{
    const struct newest l = newest_of(p, st);
    char day[SW_DATE_SIZE];

    if (l.n == 0)
        return;
    sw_jw_key_str(&p->w, st->name);
    sw_jw_array(&p->w);
    for (size_t i = 0; i < l.n; i++) {
        sw_jw_array(&p->w);
        sw_jw_str(&p->w, sw_str(sw_date_format(l.day[i], day)));
        for (uint32_t k = 0; k < st->n_fields; k++) {
            if (is_shown_field(&st->fields[k]))
                put_bare(p, &st->fields[k], l.field[i][k]);
        }
        sw_jw_end(&p->w);
    }
    sw_jw_end(&p->w);
}

void sw_values_put(struct sw_page *p)
{
    const struct sw_ruleset *rs = p->view->rules;
    const struct sw_stream *facts = &rs->schema->streams[SW_FACTS];
    struct wanted all = {0};
    size_t n;
    const struct sw_hit *hits = sw_hits(p->view, p->subject, &n);

    for (size_t i = 0; i < n; i++) {
        if (sw_is_cause(p->view, &hits[i]))
            note_reads(&rs->rule[hits[i].rule], &all);
    }
    sw_jw_map(&p->w, "values");
    sw_jw_map(&p->w, "params");
    for (uint32_t i = 0; i < rs->n_params; i++) {
        if (all.param[i])
            put_param_value(p, i);
    }
    sw_jw_end(&p->w);
    sw_jw_map(&p->w, "facts");
    for (uint32_t i = 0; i < facts->n_fields; i++) {
        if (!all.fact[i] || !is_shown_fact(rs, i))
            continue;
        sw_jw_key_str(&p->w, facts->fields[i].name);
        put_bare(p, &facts->fields[i], p->frame.bank[BANK_HOUSEHOLD][i]);
    }
    sw_jw_end(&p->w);
    sw_jw_map(&p->w, "events");
    for (size_t s = 1; s < rs->schema->n_streams; s++) {
        if (all.stream[s])
            put_stream_values(p, &rs->schema->streams[s]);
    }
    sw_jw_end(&p->w);
    sw_jw_end(&p->w);
}
