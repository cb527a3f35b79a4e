/* own_events.c - records the engine's decisions as events, so that rules can read them like any
 * other. rules/decisions.c declares their streams.
 *
 * A measure that is logged on a case becomes an event of the stream measure.logged, if the schema
 * has one; its enum field `kind` uses the names from cases.yaml. An answer that reports a finding
 * at the house becomes a visit.done event. Departments may send both types as well. The county's
 * decision to monitor a household becomes a fact of the household, as if the register had reported
 * it. */
#include "core/engine/evaluate/own_events.h"
#include "base/text/number.h"
#include "core/engine/evaluate/evaluate_internal.h"
#include "core/engine/state/saving/audit_trail.h"

/* ---- recording ---------------------------------------------------------------------------- */

static struct sw_value word_of(const struct sw_field *f, struct sw_str word)
{
    int32_t i = f->type == SW_FENUM ? sw_enum_find(f->of, word) : -1;

    return i < 0 ? sw_value_unknown(0) : (struct sw_value){.kind = SW_KENUM, .i = i};
}

static void read_fields(struct sw_engine *e, const struct sw_stream *stream, struct sw_str text,
                        struct sw_value *value)
{
    struct sw_json *fields;
    struct sw_err err;

    if (sw_json_parse(&e->arena, text, &fields, &err) != SW_OK)
        return;
    for (const struct sw_json *m = fields->first; m != NULL; m = m->next) {
        uint32_t i;
        const struct sw_field *f = sw_stream_field(stream, m->key, &i);
        struct sw_value v;

        if (f != NULL && sw_field_read(&e->arena, f, &e->registry, m, &v, &err) == SW_ACCEPTED)
            value[i] = v;
    }
}

/* Fills `ev` with the household facts that change when the county starts or stops monitoring a
 * household: whether it is monitored, since or until when, and the kind and risk that the row's
 * value gives as "KIND RISK". All other facts are left unknown. */
static void read_facts(const struct sw_engine *e, const struct sw_own_event *row,
                       struct sw_event *ev)
{
    const uint32_t *fact = e->rules->fact;
    bool on = row->score > 0;
    struct sw_str rest = row->value;
    struct sw_str word;

    if (fact[FACT_MONITORED] != SW_NONE)
        ev->value[fact[FACT_MONITORED]] = sw_value_bool(on);
    if (fact[FACT_SINCE] != SW_NONE && on)
        ev->value[fact[FACT_SINCE]] = sw_value_date(ev->day);
    if (fact[FACT_CLEARED] != SW_NONE && on)
        ev->cleared = UINT64_C(1) << fact[FACT_CLEARED];
    else if (fact[FACT_CLEARED] != SW_NONE)
        ev->value[fact[FACT_CLEARED]] = sw_value_date(ev->day);
    if (sw_str_split(&rest, ' ', &word) && fact[FACT_KIND] != SW_NONE)
        ev->value[fact[FACT_KIND]] = word_of(&ev->stream->fields[fact[FACT_KIND]], word);
    if (sw_str_split(&rest, ' ', &word) && fact[FACT_RISK] != SW_NONE)
        ev->value[fact[FACT_RISK]] = word_of(&ev->stream->fields[fact[FACT_RISK]], word);
}

uint64_t sw_own_event_key(struct sw_engine *e, const struct sw_stream *st, struct sw_str id)
{
    return sw_event_key(
        &e->registry, SW_STR("engine"),
        sw_arena_printf(&e->arena, "%.*s/%.*s", SW_STR_ARG(st->name), SW_STR_ARG(id)));
}

/* Converts the saved form `row` of an event that the engine itself recorded into an event of the
 * type `st`, in *ev. The event's values are in the engine's arena. */
static void read_row(struct sw_engine *e, const struct sw_stream *st,
                     const struct sw_own_event *row, struct sw_event *ev)
{
    const struct sw_zone *zone = e->rules->schema->zone;

    *ev = (struct sw_event){
        .stream = st,
        .value = SW_ARENA_ARRAY(&e->arena, struct sw_value, st->n_fields),
        .has_data = true,
        .key = sw_own_event_key(e, st, row->id),
        .day = sw_zone_day(zone, row->at),
    };
    ev->moment = (uint16_t)((row->at - sw_zone_midnight(zone, ev->day)) / (2 * SW_SECOND));
    for (uint32_t i = 0; i < st->n_fields; i++)
        ev->value[i] = sw_value_unknown(0);
    if (sw_str_starts(row->value, SW_STR("{"))) {
        read_fields(e, st, row->value, ev->value);
        return;
    }
    if (st->facts)
        read_facts(e, row, ev);
    for (uint32_t i = 0; i < st->n_fields && !st->facts; i++) {
        const struct sw_field *f = &st->fields[i];

        if (st->of_engine && sw_str_is(f->name, "score"))
            ev->value[i] = sw_value_double(row->score);
        else if (st->of_engine || sw_str_is(f->name, "kind"))
            ev->value[i] = word_of(f, row->value);
        else if (f->type == SW_FMONEY && sw_str_is(f->name, "amount") && row->score > 0)
            ev->value[i] = sw_value_money((int64_t)row->score);
    }
}

/* Adds an event that the engine itself generated (`row`) to the household's history, or removes it
 * if `row` is a retraction. Returns false if the history did not change: the event was a repeat,
 * did not fit, or was not there to remove. */
static bool record(struct sw_engine *e, uint32_t household, const struct sw_stream *st,
                   const struct sw_own_event *row)
{
    struct sw_event ev;

    read_row(e, st, row, &ev);
    if (row->is_retraction) {
        bool was = sw_history_has(&e->registry.household[household].history, ev.key);

        sw_history_forget(&e->registry.household[household].history, ev.key);
        return was;
    }
    if (sw_history_add(&e->registry.household[household].history, &ev) != SW_RECORDED)
        return false;
    sw_received_note_event(e, household, &ev);
    if (st->facts)
        sw_subject_of(e, household)->monitored = sw_is_monitored(e, household);
    else
        sw_seen_add(e, st->id, household);
    return true;
}

/* Returns the time to give an event that the engine itself generates. That is e->now if it falls on
 * the day being processed (e->today), and otherwise the start of that day. */
static sw_time moment_of(const struct sw_engine *e)
{
    const struct sw_zone *zone = e->rules->schema->zone;

    return sw_zone_day(zone, e->now) == e->today ? e->now : sw_zone_midnight(zone, e->today);
}

static void record_and_persist(struct sw_engine *e, uint32_t household, const struct sw_stream *st,
                               struct sw_own_event *row)
{
    const struct sw_old_values old =
        st->facts ? sw_old_values_of(e, SW_EHOUSEHOLD, household) : SW_NO_OLD_VALUES;

    row->household = household;
    row->type = st->name;
    if (!st->facts && st->id == e->rules->visit)
        row->at = e->ctx.author.made_at;
    if (row->at == 0)
        row->at = moment_of(e);
    if (!record(e, household, st, row))
        return;
    row->seq = e->ctx.seq;
    row->n = e->ctx.n_own_events++;
    sw_put_row(e, &sw_event_table, row, 0, false);
    if (st->facts)
        sw_audit_values(e,
                        (struct sw_audited_change){household, sw_author_or(e, SW_STR("")),
                                                   "更改户情",
                                                   .record = sw_own_event_key(e, st, row->id)},
                        &old);
    /* Evaluate the household again today, because rules may read the new event. */
    sw_set_due(e, household, e->today);
    sw_around_due(e, sw_place_of(e, household), &e->rules->area_by_stream[st->id], REMOVAL_NONE);
}

void sw_record_event(struct sw_engine *e, uint32_t household, const struct sw_stream *st,
                     struct sw_str id, struct sw_str fields)
{
    record_and_persist(e, household, st, &(struct sw_own_event){.id = id, .value = fields});
}

void sw_record_decision(struct sw_engine *e, uint32_t subject, enum sw_decision what, uint8_t level,
                        struct sw_str outcome)
{
    uint32_t stream = e->rules->decision[what];
    struct sw_own_event row = {.value =
                                   what >= CASE_CLEARED ? outcome : e->rules->level[level].name};

    if (stream == 0 || sw_is_area(subject))
        return;
    /* Give the event that records the engine's decision an id made of the alert level or case
     * outcome and today's date, so that evaluating the household twice on one day does not record
     * the same decision twice. */
    row.id = sw_arena_printf(&e->arena, "%.*s/%d", SW_STR_ARG(row.value), e->today);
    row.score = sw_score(e, subject);
    record_and_persist(e, subject, &e->rules->schema->streams[stream], &row);
}

/* The level and day of one event by which the engine recorded that a household's alert was raised
 * or eased. */
struct raised {
    uint8_t level;
    sw_day day;
};

static size_t read_levels(struct sw_engine *e, uint32_t household, enum sw_decision what,
                          struct raised **out)
{
    const struct sw_stream *st = &e->rules->schema->streams[e->rules->decision[what]];
    struct sw_value fields[SW_FIELDS_MAX];
    struct sw_cursor c = {.stream = st->id, .buffer = fields, .need = UINT64_MAX};
    const struct sw_field *f;
    uint32_t field = 0;
    size_t n = 0;

    f = sw_stream_field(st, SW_STR("level"), &field);
    *out = NULL;
    sw_history_open(&e->registry.household[household].history, &c);
    while (f != NULL && sw_history_next(st, &c)) {
        struct raised *more = SW_ARENA_ARRAY(&e->arena, struct raised, n + 1);

        if (n > 0)
            memcpy(more, *out, n * sizeof(*more));
        *out = more;
        more[n] = (struct raised){0, c.day};
        for (size_t l = 1; l <= e->rules->n_levels && fields[field].kind == SW_KENUM; l++) {
            if (sw_str_eq(f->of->items[fields[field].i].name, e->rules->level[l].name))
                more[n].level = (uint8_t)l;
        }
        n++;
    }
    return n;
}

void sw_retract_alerts(struct sw_engine *e, uint32_t subject, uint8_t level)
{
    struct raised *raised;
    struct raised *eased;
    size_t n;
    sw_day since = 0;

    if (e->rules->decision[ALERT_RAISED] == 0 || sw_is_area(subject))
        return;
    n = e->rules->decision[ALERT_EASED] == 0 ? 0 : read_levels(e, subject, ALERT_EASED, &eased);
    if (n > 0)
        since = eased[n - 1].day;
    n = read_levels(e, subject, ALERT_RAISED, &raised);
    for (size_t i = 0; i < n; i++) {
        struct sw_own_event row = {.is_retraction = true,
                                   .value = e->rules->level[raised[i].level].name};

        if (raised[i].day < since || raised[i].level <= level)
            continue;
        row.id = sw_arena_printf(&e->arena, "%.*s/%d", SW_STR_ARG(row.value), raised[i].day);
        record_and_persist(e, subject, &e->rules->schema->streams[e->rules->decision[ALERT_RAISED]],
                           &row);
    }
}

void sw_retract_event(struct sw_engine *e, uint32_t household, const struct sw_stream *st,
                      struct sw_str id)
{
    if (st != NULL)
        record_and_persist(
            e, household, st,
            &(struct sw_own_event){.id = id, .is_retraction = true, .value = SW_STR("")});
}

void sw_retract_lead(struct sw_engine *e, uint32_t household, sw_day day)
{
    sw_retract_event(e, household, &e->rules->schema->streams[e->rules->decision[FAMILY_NAMED]],
                     sw_arena_printf(&e->arena, "/%d", day));
}

void sw_retract_self_report(struct sw_engine *e, uint32_t household, int64_t input)
{
    const struct sw_str id = sw_arena_printf(&e->arena, "%lld", (long long)input);

    sw_retract_event(e, household, sw_schema_stream(e->rules->schema, SW_STR("self.report")), id);
    sw_retract_event(e, household, sw_schema_stream(e->rules->schema, SW_STR("report.accepted")),
                     id);
}

static bool is_report(const struct sw_engine *e, const struct sw_hit *h)
{
    return sw_is_cause(e, h) &&
           sw_prog_reads_stream(e->rules->rule[h->rule].when, e->rules->decision[FAMILY_NAMED]);
}

void sw_retract_reports(struct sw_engine *e, uint32_t subject, bool only_newest)
{
    const uint32_t stream = e->rules->decision[FAMILY_NAMED];
    sw_day first = SW_DAY_NEVER, newest = 0;
    size_t n;
    struct sw_hit *hits = sw_hits(e, subject, &n);

    if (stream == 0 || sw_is_area(subject))
        return;
    for (const struct sw_hit *h = hits; h < SW_ARRAY_END(hits, n); h++) {
        if (sw_is_cause(e, h) && h->since > newest)
            newest = h->since;
        if (is_report(e, h) && h->since < first)
            first = h->since;
    }
    if (only_newest && first < newest)
        return;
    for (sw_day day = first; day <= e->today; day++)
        sw_retract_lead(e, subject, day);
    /* The denial has passed the case's safeguards. End the hits here, because the evaluation of an
     * open case would take their loss for a correction of records. */
    for (size_t i = 0; i < n && sw_subject_of(e, subject)->has_open_case; i++) {
        if (!is_report(e, &hits[i]))
            continue;
        sw_subject_mark_dirty(e, subject);
        hits[i].state = HIT_OFF;
        hits[i].ended = e->today;
    }
}

void sw_record_visit(struct sw_engine *e, uint32_t subject, uint32_t number)
{
    struct sw_own_event row = {.id = sw_arena_printf(&e->arena, "%u/%d", number, e->today),
                               .value = SW_STR("alert")};

    if (e->rules->visit != 0 && !sw_is_area(subject))
        record_and_persist(e, subject, &e->rules->schema->streams[e->rules->visit], &row);
}

void sw_record_measure(struct sw_engine *e, uint32_t subject, struct sw_str id, struct sw_str kind,
                       int64_t fen, sw_day delivered)
{
    struct sw_own_event row = {.id = id, .value = kind, .score = (double)fen};
    char yuan[SW_FEN_SIZE];
    char day[SW_DATE_SIZE];

    if (delivered != 0 && delivered < e->today)
        row.value = sw_arena_printf(
            &e->arena, "{\"kind\":\"%.*s\",\"amount\":%s,\"delivered\":\"%s\"}", SW_STR_ARG(kind),
            fen > 0 ? sw_fen_format(fen, yuan) : "null", sw_date_format(delivered, day));
    if (e->rules->measure != 0 && !sw_is_area(subject))
        record_and_persist(e, subject, &e->rules->schema->streams[e->rules->measure], &row);
}

void sw_record_self_report(struct sw_engine *e, uint32_t household, const struct sw_stream *st,
                           struct sw_str kind)
{
    struct sw_own_event row = {.value = kind};

    row.id = sw_arena_printf(&e->arena, "%lld", (long long)e->ctx.seq);
    record_and_persist(e, household, st, &row);
}

void sw_record_facts(struct sw_engine *e, uint32_t household, struct sw_str facts)
{
    struct sw_own_event row = {.value = facts, .at = e->ctx.author.made_at};

    row.id = sw_arena_printf(&e->arena, "%lld", (long long)e->ctx.seq);
    record_and_persist(e, household, &e->rules->schema->streams[SW_FACTS], &row);
}

/* ---- monitoring --------------------------------------------------------------------------- */

static struct sw_value fact_on(const struct sw_engine *e, uint32_t household, uint32_t which,
                               sw_day day)
{
    const struct sw_stream *facts = &e->rules->schema->streams[SW_FACTS];
    struct sw_value value[SW_FIELDS_MAX];
    sw_day until[SW_FIELDS_MAX];

    if (e->rules->fact[which] == SW_NONE)
        return sw_value_unknown(0);
    sw_history_facts(&e->registry.household[household].history, facts, day, value, until);
    return value[e->rules->fact[which]];
}

struct sw_value sw_known_fact(const struct sw_engine *e, uint32_t household, uint32_t which)
{
    return fact_on(e, household, which, e->today);
}

bool sw_was_monitored(const struct sw_engine *e, uint32_t household, sw_day day)
{
    return sw_value_is_true(fact_on(e, household, FACT_MONITORED, day));
}

bool sw_is_monitored(const struct sw_engine *e, uint32_t household)
{
    /* A sender's clock may be a day ahead. Its statement counts at once, because the subject's copy
     * of this answer is renewed only by an input. */
    return sw_was_monitored(e, household, UINT16_MAX);
}

bool sw_monitor(struct sw_engine *e, uint32_t household, bool on, struct sw_str kind,
                struct sw_str risk)
{
    const struct sw_stream *facts = &e->rules->schema->streams[SW_FACTS];
    struct sw_own_event row = {.score = on, .value = kind};

    if (e->rules->fact[FACT_MONITORED] == SW_NONE || sw_is_monitored(e, household) == on)
        return false;
    if (risk.n > 0)
        row.value = sw_arena_printf(&e->arena, "%.*s %.*s", SW_STR_ARG(kind), SW_STR_ARG(risk));
    row.id = sw_arena_printf(&e->arena, "%lld", (long long)e->ctx.seq);
    record_and_persist(e, household, facts, &row);
    return true;
}

/* ---- replay ------------------------------------------------------------------------------- */

void sw_own_event_load(struct sw_engine *e, const struct sw_own_event *row)
{
    const struct sw_stream *facts = &e->rules->schema->streams[SW_FACTS];
    const struct sw_stream *st =
        sw_str_eq(row->type, facts->name) ? facts : sw_schema_stream(e->rules->schema, row->type);

    sw_before_change(e, row->household);
    /* Add the stored event, which the engine itself generated, to the household that it names, even
     * if that household was merged into another: the event may record that its case ended with the
     * merge. */
    if (row->household == SW_NONE || st == NULL || st->scope != SW_HOUSEHOLD ||
        (e->ctx.backtest != NULL && e->ctx.backtest->withholds_own(e, st, row)))
        return;
    if (record(e, row->household, st, row) && e->ctx.backtest != NULL)
        e->ctx.backtest->own_event(e, st, row);
}
