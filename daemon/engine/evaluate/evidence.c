/* evidence.c - writes the evidence for a rule's result as JSON: the parameter values, facts and
 * newest events that it read. */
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

static void put_params(struct sw_page *p, const struct sw_rule *r)
{
    const struct sw_registry *registry = &p->view->registry;
    uint32_t slot[PARAMS_MAX];
    size_t n = slots_of(r, BANK_PARAMS, slot, SW_COUNTOF(slot));

    sw_jw_list(&p->w, "params");
    for (size_t i = 0; i < n; i++) {
        const struct sw_param *param = &p->view->rules->param[slot[i]];
        /* For each parameter, the day on which its value next changes; NULL if none will change. */
        const sw_day *until = p->frame.until[BANK_PARAMS];
        struct sw_str source = source_of(param, p->day);
        const struct sw_override *o = sw_override_at(
            p->view->rules, registry, sw_place_of(p->view, p->subject), p->day, slot[i]);

        sw_jw_object(&p->w);
        sw_jw_member(&p->w, "name", param->name);
        sw_jw_member(&p->w, "label", param->label);
        sw_jw_member(&p->w, "unit", param->unit);
        sw_put_value(p, p->frame.bank[BANK_PARAMS][slot[i]]);
        if (o != NULL) {
            sw_jw_member(&p->w, "area", place_named(registry, o->area));
            sw_jw_member(&p->w, "reason", sw_override_text(o, "reason"));
            sw_jw_member(&p->w, "decided_by", sw_override_text(o, "by"));
        } else if (source.n > 0) {
            sw_jw_member(&p->w, "rests_on", source);
        }
        sw_put_day(&p->w, "changes", until == NULL ? SW_DAY_NEVER : until[slot[i]]);
        sw_jw_end(&p->w);
    }
    sw_jw_end(&p->w);
}

/* Writes the value of a fact. An enum value does not carry its type, so its name and label are
 * looked up through the field. */
static void put_fact(struct sw_page *p, const struct sw_field *f, struct sw_value v)
{
    const struct sw_enum_item *item;

    if (v.kind == SW_KUNKNOWN)
        /* Clear the unknown value's reference to the data that is missing. Otherwise sw_put_value()
         * would write a JSON member "missing", which would only repeat the name of the fact being
         * written. */
        v.i = -1;
    if (f->type != SW_FENUM || v.kind != SW_KENUM || v.i < 0 || (size_t)v.i >= f->of->n) {
        sw_put_value(p, v);
        return;
    }
    item = &f->of->items[v.i];
    sw_jw_member(&p->w, "value", item->name);
    sw_jw_member(&p->w, "text", item->label.n > 0 ? item->label : item->name);
}

/* Writes the household's facts that the rule reads, except the head's name, which may only be shown
 * masked. */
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
        const struct sw_field *f = &facts->fields[slot[i]];

        if (slot[i] == p->view->rules->fact[FACT_NAME] || slot[i] >= facts->n_fields)
            /* Leave two facts out of the evidence: the name of the head of the household, which may
             * only be shown masked, and the built-in fact `members`, which schema.yaml does not
             * declare. */
            continue;
        sw_jw_object(&p->w);
        sw_jw_member(&p->w, "name", f->name);
        sw_jw_member(&p->w, "label", f->label.n > 0 ? f->label : f->name);
        if (f->type == SW_FMONEY)
            sw_jw_member(&p->w, "unit", SW_STR("元"));
        put_fact(p, f, p->frame.bank[BANK_HOUSEHOLD][slot[i]]);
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
    if (v.kind == SW_KENUM && f->type == SW_FENUM && v.i >= 0 && (size_t)v.i < f->of->n) {
        const struct sw_enum_item *item = &f->of->items[v.i];

        sw_buf_str(out, item->label.n > 0 ? item->label : item->name);
        return;
    }
    sw_buf_str(out, f->label.n > 0 ? f->label : f->name);
    sw_value_put(sw_page_lang(p), v, out);
    if (v.kind == SW_KMONEY)
        sw_buf_cstr(out, "元");
}

/* Describes an event in Chinese by its amounts, dates and kinds, such as "住院，自付费用6000元"
 * (inpatient stay, 6000 yuan paid by the patient), as evidence for a rule's result. Persons, areas
 * and free text are left out, because offices did not report them for such display. */
static struct sw_str describe(struct sw_page *p, const struct sw_stream *st,
                              const struct sw_value *field)
{
    struct sw_buf out = {0};

    for (uint32_t i = 0; i < st->n_fields; i++) {
        enum sw_field_type type = st->fields[i].type;

        if (field[i].kind == SW_KUNKNOWN || type == SW_FPERSON || type == SW_FAREA ||
            type == SW_FSTRING)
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
        if (host->next(p->frame.ctx, &c) && i < NEWEST) {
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
    sw_jw_member(w, "label", st->label.n > 0 ? st->label : st->name);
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
