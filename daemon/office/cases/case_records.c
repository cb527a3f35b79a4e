/* case_records.c - finds the reported events behind a case, by watching which types and days the
 * conditions of its causes read. Nothing is stored, so a retracted event disappears at once. */
#include "core/engine/cases/cases.h"
#include "core/engine/evaluate/evaluate.h"
#include "core/engine/feeds/feeds.h"
#include "core/engine/feeds/statements.h"
#include "core/engine/state/records.h"
#include "core/rules/causes.h"
#include "office/cases/cases_internal.h"
#include <stdlib.h>

enum { SHOWN = 5 /* new records, and as many others */ };

/* What the causes read of one type of event. */
struct reading {
    bool is_read;
    bool has_known_cause; /* one of them held at the last visit */
    sw_day since;
};

struct search {
    const struct sw_engine *e;
    const struct sw_case *c;
    sw_day day;       /* today, or the day on which the case closed */
    uint32_t visited; /* the sw_stamp() of the last visit, or 0 */
    struct reading reading[SW_STREAMS_MAX];
    /* while a condition is evaluated: */
    struct sw_frame frame;
    bool is_known_cause;
};

struct record {
    struct sw_records event;
    int64_t weight; /* its amount in fen; an event without one outweighs all amounts */
    bool is_new;
};

/* ---- what the causes read ----------------------------------------------------------------- */

static void open_watched(void *ctx, struct sw_cursor *c)
{
    const struct search *s = ctx;

    s->frame.host->open(s->frame.ctx, c);
}

static bool next_watched(void *ctx, struct sw_cursor *c)
{
    struct search *s = ctx;
    struct reading *r = &s->reading[c->stream];

    if (c->selection != SW_SELECT_ENDED) {
        r->since = r->is_read && r->since < c->since ? r->since : c->since;
        r->has_known_cause |= s->is_known_cause;
        r->is_read = true;
    }
    return s->frame.host->next(s->frame.ctx, c);
}

static void watch_cause(struct search *s, struct sw_engine *view, uint32_t rule)
{
    static const struct sw_host watcher = {open_watched, next_watched};
    const struct sw_prog *when = view->rules->rule[rule].when;
    const struct sw_hit *hit = sw_hit_find(view, s->c->subject, rule);
    struct sw_frame watched;

    /* A line for a sum reads every kind of cost, but those that count are causes themselves. */
    if (sw_rule_is_sum_line(&view->rules->rule[rule]))
        return;
    s->is_known_cause = hit == NULL || hit->since <= sw_stamp_day(s->visited);
    sw_frame_for(view, s->c->subject, &s->frame);
    watched = s->frame;
    watched.host = &watcher;
    watched.ctx = s;
    sw_frame_begin(&watched);
    (void)sw_eval(when, &watched);
}

static void watch_causes(struct search *s, const struct sw_json *causes)
{
    struct sw_engine *view = sw_view_open(s->e, s->e->rules, s->day);

    for (const struct sw_json *cause = causes; cause != NULL; cause = cause->next) {
        const uint32_t rule = sw_rule_find(view->rules, sw_json_text(cause, "rule"));

        /* Since the case closed, the name may have gone to a rule for another kind of subject. */
        if (rule != SW_NONE &&
            (view->rules->rule[rule].subject != OF_HOUSEHOLD) == sw_is_area(s->c->subject))
            watch_cause(s, view, rule);
    }
    sw_view_close(view);
}

/* ---- the records -------------------------------------------------------------------------- */

static uint32_t last_visit_stamp(const struct sw_engine *e, uint32_t subject)
{
    struct sw_records r = sw_records_of(e, subject, e->rules->visit, 0);
    uint32_t stamp = 0;

    while (sw_records_next(&r) && r.day <= e->today)
        stamp = r.marks.at;
    return stamp;
}

static bool has_raised_open_alert(const struct search *s, uint64_t event)
{
    SW_EACH_ALERT(a, s->e, s->c) {
        if (sw_alert_is_open(a) && a->kind != ALERT_FIRST && a->event == event)
            return true;
    }
    return false;
}

/* Checks whether the last visitor cannot have known an event. A history does not say when an event
 * arrived, so one that was reported late is recognised by its table or its effect: all costs of a
 * new cause are new, and so is its latest other event. */
static bool is_new(const struct search *s, const struct sw_records *r, bool has_amount)
{
    struct sw_records later = *r;

    if (s->c->closed != SW_DAY_NEVER)
        return false;
    if (!s->reading[r->stream->id].has_known_cause && (has_amount || !sw_records_next(&later)))
        return true;
    return r->marks.at > s->visited ||
           sw_row_table_day(s->e, r->marks.key) > sw_stamp_day(s->visited) ||
           has_raised_open_alert(s, r->marks.key);
}

static struct record record_of(const struct search *s, struct sw_records *r)
{
    const struct sw_event ev = {.stream = r->stream, .value = r->value, .has_data = true};
    int64_t fen = 0;
    const bool has_amount = sw_event_amount(&ev, &fen);

    return (struct record){*r, has_amount ? fen : INT64_MAX, is_new(s, r, has_amount)};
}

static int by_importance(const void *a, const void *b)
{
    const struct record *x = a;
    const struct record *y = b;

    if (x->is_new != y->is_new)
        return x->is_new ? -1 : 1;
    if (x->weight != y->weight)
        return x->weight > y->weight ? -1 : 1;
    return (x->event.marks.at < y->event.marks.at) - (x->event.marks.at > y->event.marks.at);
}

/* Checks whether the type's feed has reported an event. A type with a `channel` comes by several
 * ways, of which the feed is only the hotline. */
static bool is_from_feed(const struct sw_records *r)
{
    return r->stream->feed.n > 0 &&
           (sw_stream_field(r->stream, SW_STR("channel"), NULL) == NULL ||
            sw_str_is(sw_record_text(r->stream, r->value, "channel"), "hotline"));
}

#define RECORD(FIELD, FIELD_IF)                                                                    \
    FIELD_IF(is_from_feed(&r->event), "feed", TEXT, r->event.stream->feed, "主管部门",             \
             "OFFICE IN CHARGE",                                                                   \
             "The office in charge of this type of event. Another feed may have sent this one; "   \
             "`why` names it.")                                                                    \
    FIELD("is_new", BOOLEAN, r->is_new, "新情况", "NEW",                                           \
          "It became known after the last visit, or nobody has visited yet.")

const struct sw_result_type sw_case_record_type = {"CaseEvent", .base = &sw_household_event_type,
                                                   SW_FIELDS(RECORD)};

static void put_record(const struct sw_result *out, const struct record *r,
                       const struct sw_record_author *authors)
{
    sw_household_event_put(out, &r->event, authors);
    SW_PUT_FIELDS(out, RECORD);
}

uint32_t sw_case_records_put(const struct sw_result *out, int64_t number,
                             const struct sw_json *causes, const struct sw_record_author *authors)
{
    const struct sw_engine *e = out->engine;
    const struct sw_schema *schema = e->rules->schema;
    const struct sw_case *c = sw_case_at(e, sw_case_find(e, number));
    struct search s = {e, c, .day = c->closed < e->today ? c->closed : e->today,
                       .visited = last_visit_stamp(e, c->subject)};
    SW_ROWS(struct record) all = {0};
    uint32_t n_new = 0, n_known = 0, n_others = 0;

    watch_causes(&s, causes);
    for (uint32_t i = 0; i < schema->n_streams; i++) {
        if (!s.reading[i].is_read || schema->streams[i].facts || schema->streams[i].of_engine)
            continue;
        for (struct sw_records r = sw_records_of(e, c->subject, i, s.reading[i].since);
             sw_records_next(&r) && r.day <= s.day;)
            *SW_ADD(all) = record_of(&s, &r);
    }
    if (all.n > 0)
        qsort(all.at, all.n, sizeof(*all.at), by_importance);
    for (uint32_t i = 0; i < all.n; i++) {
        if ((all.at[i].is_new ? ++n_new : ++n_known) <= SHOWN)
            SW_PUT(out, OBJECT(sw_case_record_type), put_record(out, &all.at[i], authors));
        else
            n_others++;
    }
    free(all.at);
    return n_others;
}
