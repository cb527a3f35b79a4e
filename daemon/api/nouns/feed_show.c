/* feed_show.c - compares what a feed really sends with what the rules read.
 *
 * The statistics come from the log, which has every event with its time of arrival. If the daemon
 * is running, it adds the feed's current problems and its missing sequence numbers. */
#include "api/ids.h"
#include "feed.h"
#include "rules.h"
#include <shouwang/base/clock.h>
#include <shouwang/base/mem.h>
#include <shouwang/model/rights.h>
#include <shouwang/report/local_time.h>
#include <shouwang/report/text_table.h>
#include <shouwang/rules/describe.h>
#include <shouwang/store/query.h>
#include <stdlib.h>

#define HOUR (3600 * SW_SECOND)
#define DAY  (24 * HOUR)

/* the longest delay of an event, in hours, that the histogram distinguishes; longer ones count as
 * this */
enum { LATE_MAX = 3 * 366 * 24 };

struct feed_stats {
    const struct sw_ruleset *rules;
    const struct sw_schema *schema;
    const struct sw_feed *feed;
    struct sw_arena arena; /* scratch memory for parsing, reset for each event */
    sw_time since, now;    /* start and end of the period in which the feed's events are counted */
    sw_time begun;         /* the time of the log's first input */
    sw_time last;          /* the arrival of the feed's newest event; 0 if there is none */
    sw_time silence;       /* the longest interval between two events of the feed */
    /* the number of the feed's events, and of those that have a "time" attribute */
    int64_t events, dated;
    uint32_t late[LATE_MAX + 1]; /* a histogram of the hours from an event's time to its arrival */
    struct {
        int64_t events;
        /* one bit for each field of this event type, set if any of the feed's events had that
         * field */
        uint64_t fields;
    } type[SW_STREAMS_MAX + 1];
    /* the feed's rejected inputs by reason: all of them, and those not yet retried or dropped */
    int64_t refused[SW_REFUSALS], open[SW_REFUSALS];
};

/* ---- counting ----------------------------------------------------------------------------- */

/* Returns whether an event belongs to the feed. Its source decides. If no feed has that source, as
 * when the county imported the event itself, its type decides. */
static bool belongs_to_feed(const struct feed_stats *stats, const struct sw_envelope *env,
                            const struct sw_stream *st)
{
    for (size_t i = 0; i < stats->schema->n_feeds; i++) {
        if (sw_feed_has_source(&stats->schema->feeds[i], env->source))
            return &stats->schema->feeds[i] == stats->feed;
    }
    return st != NULL && sw_str_eq(st->feed, stats->feed->name);
}

static uint64_t fields_of(const struct sw_envelope *env, const struct sw_stream *st)
{
    uint64_t fields = 0;
    uint32_t i;

    for (const struct sw_json *m = env->data == NULL ? NULL : env->data->first; m != NULL;
         m = m->next) {
        if (m->kind != SW_JNULL && sw_stream_field(st, m->key, &i) != NULL)
            fields |= UINT64_C(1) << i;
    }
    return fields;
}

static void on_input(void *ctx, const struct sw_input *in)
{
    struct feed_stats *stats = ctx;
    const struct sw_stream *st;
    struct sw_envelope env;
    struct sw_err err;

    stats->begun = stats->begun == 0 ? in->now : stats->begun;
    sw_arena_reset(&stats->arena);
    if (in->kind != SW_IN_EVENT || in->now < stats->since ||
        sw_envelope_read(&stats->arena, in->body, &env, &err) != SW_ACCEPTED)
        return;
    st = sw_schema_stream(stats->schema, env.type);
    if (!belongs_to_feed(stats, &env, st) || sw_str_starts(env.subject, SW_STR("feed/")))
        return;
    if (stats->events++ > 0 && in->now - stats->last > stats->silence)
        stats->silence = in->now - stats->last;
    stats->last = in->now;
    if (env.has_time) {
        int64_t hours = in->now < env.time ? 0 : (in->now - env.time) / HOUR;

        stats->late[hours < LATE_MAX ? hours : LATE_MAX]++;
        stats->dated++;
    }
    if (st != NULL && !st->facts) {
        stats->type[st->id].events++;
        stats->type[st->id].fields |= fields_of(&env, st);
    }
}

static void on_refused(void *ctx, const struct sw_rejected_row *r)
{
    struct feed_stats *stats = ctx;

    for (enum sw_refusal why = 0; why < SW_REFUSALS; why++) {
        if (!sw_str_is(r->reason, sw_refusal_name(why)))
            continue;
        stats->refused[why]++;
        stats->open[why] += r->ended == 0;
    }
}

static enum sw_status count(struct sw_call *call, struct feed_stats *stats)
{
    struct sw_rejected_filter f = {
        .feed = stats->feed->name, .since = stats->since, .limit = INT32_MAX};
    struct sw_query *q = sw_call_database(call);
    struct sw_err err;

    if (q == NULL)
        return SW_STATUS_FAILED;
    if (sw_query_log(q, on_input, stats, &err) != SW_OK ||
        sw_query_rejected(q, &f, on_refused, stats, &err) != SW_OK)
        return sw_call_error(call, &err);
    return SW_STATUS_OK;
}

/* Returns a percentile of the delays between the time and the arrival of an event, in hours. */
static int64_t lateness(const struct feed_stats *stats, int64_t percent)
{
    int64_t hours = 0;

    for (int64_t n = stats->late[0]; n * 100 < stats->dated * percent; n += stats->late[hours])
        hours++;
    return hours;
}

/* ---- the document ------------------------------------------------------------------------- */

#define TYPE(COLUMN)                                                                               \
    COLUMN("type", sw_cell_text(st->name), "事件", "EVENT")                                        \
    COLUMN("label", sw_cell_text(st->label), "名称", "LABEL")                                      \
    COLUMN("events", sw_cell_int(stats->type[st->id].events), "条数", "CAME", SW_FORMAT_NUMBER)    \
    COLUMN("rules", sw_cell_int(rules), "几条规则读", "RULES", SW_FORMAT_NUMBER)                   \
    COLUMN("never_sent", names_of(stats, st, read & ~sent), "规则要读却从未报",                    \
           "READ, NEVER SENT")                                                                     \
    COLUMN("never_read", names_of(stats, st, sent & ~read), "报了却没有规则读", "SENT, NEVER READ")
static const struct sw_column type_columns[] = {TYPE(SW_COLUMN)};

/* Returns, as a JSON array, the names of the event type's fields whose bits are set in `fields`.
 * The field that identifies a person is omitted, because an event's subject can take its place. */
static struct sw_cell names_of(struct feed_stats *stats, const struct sw_stream *st,
                               uint64_t fields)
{
    struct sw_buf out = {0};
    struct sw_jw w = {.out = &out};

    sw_jw_array(&w);
    for (uint32_t i = 0; i < st->n_fields; i++) {
        if ((fields >> i & 1) != 0 && i != sw_stream_person(st))
            sw_jw_str(&w, st->fields[i].name);
    }
    sw_jw_end(&w);
    return sw_cell_json(sw_buf_move(&out, &stats->arena));
}

static void put_type(struct feed_stats *stats, const struct sw_stream *st, struct sw_jw *w)
{
    uint64_t sent = stats->type[st->id].fields;
    uint64_t read = st->key;
    int64_t rules = 0;

    if (st->compare.facts != NULL && st->compare.field != SW_NONE)
        read |= UINT64_C(1) << st->compare.field;
    for (size_t i = 0; i < sw_ruleset_rules(stats->rules); i++) {
        uint64_t fields;

        rules += sw_rule_fields(stats->rules, i, st->id, &fields);
        read |= fields;
    }
    SW_PUT_ROW(w, type_columns, TYPE);
}

static void put_refused(const struct feed_stats *stats, struct sw_jw *w)
{
    sw_jw_list(w, "refused");
    for (enum sw_refusal why = 0; why < SW_REFUSALS; why++) {
        if (stats->refused[why] == 0)
            continue;
        sw_jw_object(w);
        sw_jw_member(w, "reason", sw_str(sw_refusal_name(why)));
        sw_jw_member_int(w, "events", stats->refused[why]);
        sw_jw_member_int(w, "open", stats->open[why]);
        sw_jw_end(w);
    }
    sw_jw_end(w);
}

/* Asks the daemon for the feed's current problems and missing sequence numbers, and writes them to
 * the result. Records a note instead if the daemon does not answer. It uses only operations that
 * need no child process, because this code may itself be running in one. */
static void put_live(struct sw_call *call, const struct feed_stats *stats, struct sw_jw *w)
{
    const struct sw_json *feed;
    struct sw_json *feeds;
    struct sw_json *gaps;
    struct sw_err err = {.code = SW_OK};

    if (sw_call_daemon(call, "feed list", NULL, &feeds, &err) != SW_STATUS_OK ||
        sw_call_daemon(call, "feed gaps", NULL, &gaps, &err) != SW_STATUS_OK) {
        sw_call_note(call, _("the daemon does not answer: %s"), err.text);
        return;
    }
    feed = sw_json_find(sw_json_first(feeds, "items"), "name", stats->feed->name);
    if (feed != NULL) {
        sw_jw_key(w, "troubles");
        sw_jw_value(w, sw_json_get(feed, "troubles"));
    }
    sw_jw_list(w, "gaps");
    for (const struct sw_json *g = sw_json_first(gaps, "items"); g != NULL; g = g->next) {
        if (sw_str_eq(sw_json_text(g, "feed"), stats->feed->name))
            sw_jw_value(w, g);
    }
    sw_jw_end(w);
}

static void put_stats(struct sw_call *call, struct feed_stats *stats, struct sw_jw *w)
{
    int64_t days =
        (stats->now - (stats->begun > stats->since ? stats->begun : stats->since) + DAY - 1) / DAY;

    sw_jw_member(w, "feed", stats->feed->name);
    sw_jw_member_int(w, "days", days < 1 ? 1 : days);
    sw_jw_member_int(w, "events", stats->events);
    sw_jw_member_int(w, "last_us", stats->last);
    sw_jw_member_int(w, "longest_silence_hours", stats->silence / HOUR);
    sw_jw_member_int(w, "undated", stats->events - stats->dated);
    sw_jw_member_int(w, "late_hours_p50", lateness(stats, 50));
    sw_jw_member_int(w, "late_hours_p90", lateness(stats, 90));
    sw_jw_member_int(w, "late_hours_max", lateness(stats, 100));
    put_refused(stats, w);
    put_live(call, stats, w);
    sw_jw_list(w, "types");
    for (size_t i = 1; i < stats->schema->n_streams; i++) {
        if (stats->type[i].events > 0 ||
            sw_str_eq(stats->schema->streams[i].feed, stats->feed->name))
            put_type(stats, &stats->schema->streams[i], w);
    }
    sw_jw_end(w);
}

/* ---- printing ----------------------------------------------------------------------------- */

static double days_of(const struct sw_json *result, const char *hours)
{
    return (double)sw_json_int(result, hours) / 24;
}

void sw_feed_show_print(const struct sw_json *result, FILE *out)
{
    long long events = sw_json_int(result, "events");
    long long undated = sw_json_int(result, "undated");
    long long days = sw_json_int(result, "days");
    char when[32];

    fprintf(out, _("%.*s, the last %lld days: %lld events, %.1f a day\n"),
            SW_STR_ARG(sw_json_text(result, "feed")), days, events, (double)events / (double)days);
    if (events > 0)
        fprintf(out, _("the newest came %s; the longest silence before it was %.1f days\n"),
                sw_local_time(sw_json_int(result, "last_us"), when),
                days_of(result, "longest_silence_hours"));
    if (events > undated)
        fprintf(out,
                _("half came within %.1f days of happening, nine in ten within %.1f, all within "
                  "%.1f\n"),
                days_of(result, "late_hours_p50"), days_of(result, "late_hours_p90"),
                days_of(result, "late_hours_max"));
    if (undated > 0)
        fprintf(out, _("%lld do not say when they happened\n"), undated);
    for (const struct sw_json *r = sw_json_first(result, "refused"); r != NULL; r = r->next)
        fprintf(out, _("refused for %.*s: %lld, of which %lld are open\n"),
                SW_STR_ARG(sw_json_text(r, "reason")), (long long)sw_json_int(r, "events"),
                (long long)sw_json_int(r, "open"));
    for (const struct sw_json *g = sw_json_first(result, "gaps"); g != NULL; g = g->next)
        fprintf(out, _("numbered by %.*s: %lld are missing, %lld were lost\n"),
                SW_STR_ARG(sw_json_text(g, "publisher")), (long long)sw_json_int(g, "open"),
                (long long)sw_json_int(g, "lost"));
    for (const struct sw_json *t = sw_json_first(result, "troubles"); t != NULL; t = t->next)
        fprintf(out, "%.*s: %.*s\n", SW_STR_ARG(sw_json_text(t, "since")),
                SW_STR_ARG(sw_json_text(t, "text")));
    fputc('\n', out);
    sw_rows_print(type_columns, SW_COUNTOF(type_columns), sw_json_get(result, "types"), out);
}

enum sw_status sw_feed_show(struct sw_call *call)
{
    int32_t days = sw_feed_days_arg(call);
    const char *title;
    struct sw_ruleset *rules = days == 0 ? NULL : sw_call_named_rules(call, NULL, true, &title);
    uint32_t feed = rules == NULL ? SW_NONE : sw_filter_feed(call, rules, sw_arg(call, "feed").p);
    enum sw_status status = days == 0       ? SW_STATUS_BAD_ARGUMENTS
                            : rules == NULL ? SW_STATUS_FAILED
                                            : SW_STATUS_NOT_FOUND;

    if (feed != SW_NONE) {
        struct feed_stats *stats = sw_calloc(1, sizeof(*stats));

        stats->rules = rules;
        stats->schema = sw_ruleset_schema(rules);
        stats->feed = &stats->schema->feeds[feed];
        stats->now = sw_realtime();
        stats->since = stats->now - days * DAY;
        status = count(call, stats);
        if (status == SW_STATUS_OK)
            put_stats(call, stats, &call->w);
        sw_arena_free(&stats->arena);
        free(stats);
    }
    sw_ruleset_free(rules);
    return status;
}
