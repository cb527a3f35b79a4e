/* evidence.c - finds the parameter values, facts and newest events that a rule read, and writes
 * them as the evidence in a case's step.
 *
 * A step gets only what differs between households. The words are in the rule's legend, and so is
 * the value of a parameter that has only one. */
#include "core/engine/evaluate/evidence.h"

/* ---- values ------------------------------------------------------------------------------- */

void sw_put_day(struct sw_jw *w, const char *key, sw_day day)
{
    char text[SW_DATE_SIZE];

    if (day != SW_DAY_NEVER && day != INT32_MIN)
        sw_jw_member(w, key, sw_str(sw_date_format(day, text)));
}

/* ---- parameters and facts ----------------------------------------------------------------- */

size_t sw_rule_slots(const struct sw_rule *r, unsigned bank, uint32_t *out, size_t most)
{
    const struct sw_prog *progs[] = {r->when,  r->clear,    r->score,
                                     r->again, r->receives, r->message};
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

struct sw_str sw_param_source_on(const struct sw_param *param, sw_day day)
{
    struct sw_str source = param->source;

    for (size_t i = 0; i < param->n && param->value[i].from <= day; i++) {
        if (param->value[i].source.n > 0)
            source = param->value[i].source;
    }
    return source;
}

/* Writes the document that the parameter's `source` names, as a JSON member. */
static void put_origin(struct sw_page *p, uint32_t param)
{
    struct sw_str source = sw_param_source_on(&p->view->rules->param[param], p->day);

    if (source.n > 0)
        sw_jw_member(&p->w, "rests_on", source);
}

static void put_param_words(struct sw_jw *w, const struct sw_param *param)
{
    sw_jw_member(w, "name", param->name);
    sw_jw_member(w, "label", param->label);
    sw_jw_member(w, "unit", param->unit);
}

struct sw_str sw_label_or_name(struct sw_str label, struct sw_str name)
{
    return label.n > 0 ? label : name;
}

const struct sw_enum_item *sw_field_item(const struct sw_field *f, struct sw_value v)
{
    return f->type == SW_FENUM && v.kind == SW_KENUM && v.i >= 0 && (size_t)v.i < f->of->n
               ? &f->of->items[v.i]
               : NULL;
}

bool sw_is_shown_fact(const struct sw_ruleset *rs, uint32_t slot)
{
    return slot != rs->fact[FACT_NAME] && slot < rs->schema->streams[SW_FACTS].n_fields;
}

static void put_fact_words(struct sw_jw *w, const struct sw_field *f)
{
    sw_jw_member(w, "name", f->name);
    sw_jw_member(w, "label", sw_label_or_name(f->label, f->name));
    if (f->type == SW_FMONEY)
        sw_jw_member(w, "unit", SW_STR("元"));
}

/* ---- the newest events -------------------------------------------------------------------- */

bool sw_is_shown_field(const struct sw_field *f)
{
    return f->type != SW_FPERSON && f->type != SW_FAREA && f->type != SW_FSTRING;
}

struct sw_newest sw_newest_events(struct sw_page *p, const struct sw_stream *st)
{
    const struct sw_host *host = p->frame.host;
    struct sw_cursor c = {.stream = st->id};
    struct sw_newest l = {.n = 0};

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

void sw_rule_mark_streams(const struct sw_rule *r, bool seen[SW_STREAMS_MAX])
{
    const struct sw_prog *progs[] = {r->when, r->clear, r->score, r->receives, r->message};

    for (size_t i = 0; i < SW_COUNTOF(progs); i++) {
        const uint16_t *id = NULL;
        size_t n = progs[i] == NULL ? 0 : sw_prog_streams(progs[i], &id);

        for (size_t k = 0; k < n; k++)
            seen[id[k]] = true;
    }
    seen[r->paid_in] |= r->paid_in != 0;
}

/* ---- a rule's legend ---------------------------------------------------------------------- */

/* Returns the source that a legend cites for a parameter: that of its last value. */
static struct sw_str usual_source(const struct sw_param *param)
{
    return sw_param_source_on(param, SW_DAY_NEVER);
}

static void put_stream_words(struct sw_jw *w, const struct sw_stream *st)
{
    sw_jw_object(w);
    sw_jw_member(w, "stream", st->name);
    sw_jw_member(w, "label", sw_label_or_name(st->label, st->name));
    sw_jw_list(w, "fields");
    for (const struct sw_field *f = st->fields; f < st->fields + st->n_fields; f++) {
        if (!sw_is_shown_field(f))
            continue;
        sw_jw_object(w);
        if (f->type != SW_FENUM)
            sw_jw_member(w, "label", sw_label_or_name(f->label, f->name));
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
    size_t n = sw_rule_slots(r, BANK_HOUSEHOLD, slot, SW_COUNTOF(slot));
    bool seen[SW_STREAMS_MAX] = {false};

    sw_jw_list(w, "facts");
    for (size_t i = 0; i < n; i++) {
        if (!sw_is_shown_fact(rs, slot[i]))
            continue;
        sw_jw_object(w);
        put_fact_words(w, &rs->schema->streams[SW_FACTS].fields[slot[i]]);
        sw_jw_end(w);
    }
    sw_jw_end(w);
    sw_rule_mark_streams(r, seen);
    sw_jw_list(w, "events");
    for (size_t s = 1; s < rs->schema->n_streams; s++) {
        if (seen[s])
            put_stream_words(w, &rs->schema->streams[s]);
    }
    sw_jw_end(w);
}

/* Writes a parameter's value into the legend, as the JSON member "value", unless the parameter has
 * different values for different dates. Steps can then leave the parameter out. */
static void put_only_value(const struct sw_ruleset *rs, const struct sw_param *param,
                           struct sw_jw *w)
{
    struct sw_buf text = {0};

    if (param->n != 1)
        return;
    sw_value_put(rs->lang, param->value[0].value, &text);
    sw_jw_member(w, "value", sw_buf_view(&text));
    sw_buf_free(&text);
}

void sw_legend_put(const struct sw_ruleset *rs, const struct sw_rule *r, struct sw_jw *w)
{
    uint32_t slot[PARAMS_MAX];
    size_t n = sw_rule_slots(r, BANK_PARAMS, slot, SW_COUNTOF(slot));

    sw_jw_object(w);
    sw_jw_list(w, "params");
    for (size_t i = 0; i < n; i++) {
        sw_jw_object(w);
        put_param_words(w, &rs->param[slot[i]]);
        put_only_value(rs, &rs->param[slot[i]], w);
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

    for (size_t n = sw_rule_slots(r, BANK_PARAMS, slot, PARAMS_MAX); n > 0; n--)
        all->param[slot[n - 1]] = true;
    if (r->subject != OF_HOUSEHOLD)
        return;
    for (size_t n = sw_rule_slots(r, BANK_HOUSEHOLD, slot, SW_FIELDS_MAX); n > 0; n--)
        all->fact[slot[n - 1]] = true;
    sw_rule_mark_streams(r, all->stream);
}

/* Writes a value as people read it. `f` is its field, or NULL for a parameter. A number gets no
 * quotes, so that an erasure cannot mistake it for a household's id. */
static void put_bare(struct sw_page *p, const struct sw_field *f, struct sw_value v)
{
    const struct sw_enum_item *item = f == NULL ? NULL : sw_field_item(f, v);
    bool is_number = v.kind == SW_KINT || v.kind == SW_KMONEY || v.kind == SW_KDOUBLE;
    struct sw_buf text = {0};

    if (v.kind == SW_KUNKNOWN || v.kind == SW_KERROR) {
        sw_jw_raw(&p->w, SW_STR("null"));
        return;
    }
    if (v.kind == SW_KBOOL) { /* not translated, because a replay must write the same step */
        sw_jw_cstr(&p->w, v.b ? "true" : "false");
        return;
    }
    if (item != NULL) {
        sw_jw_str(&p->w, sw_label_or_name(item->label, item->name));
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
    const bool is_usual = sw_str_eq(sw_param_source_on(param, p->day), usual_source(param));

    if (is_usual && param->n == 1 && param->value[0].from <= p->day)
        return;
    sw_jw_key_str(&p->w, param->name);
    if (is_usual) {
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
    const struct sw_newest l = sw_newest_events(p, st);
    char day[SW_DATE_SIZE];

    if (l.n == 0)
        return;
    sw_jw_key_str(&p->w, st->name);
    sw_jw_array(&p->w);
    for (size_t i = 0; i < l.n; i++) {
        uint32_t end = st->n_fields; /* the last fields are optional, and mostly unknown */

        while (end > 0 && l.field[i][end - 1].kind == SW_KUNKNOWN)
            end--;
        sw_jw_array(&p->w);
        sw_jw_str(&p->w, sw_str(sw_date_format(l.day[i], day)));
        for (uint32_t k = 0; k < end; k++) {
            if (sw_is_shown_field(&st->fields[k]))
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
        if (!all.fact[i] || !sw_is_shown_fact(rs, i))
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
