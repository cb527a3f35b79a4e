/* contract.c - `feeds show`: what a department really sends, beside what the rules count on. Read
 * from the log, which has each event as it came and when; the daemon, if it runs, adds what it
 * finds wrong and which numbered events are missing. */
#include "api/nouns/rules.h"
#include "cli.h"
#include <shouwang/base/i18n.h>
#include <shouwang/base/mem.h>
#include <shouwang/model/rights.h>
#include <shouwang/rules/describe.h>
#include <shouwang/store/query.h>
#include <stdlib.h>
#include <time.h>

#define HOUR (3600 * SW_SECOND)
#define DAY  (24 * HOUR)

enum { DAYS = 90, LATE_MAX = 3 * 366 * 24 /* hours that are told apart */ };

struct contract {
    const struct sw_ruleset *rules;
    const struct sw_schema *schema;
    const struct sw_feed *feed;
    struct sw_arena arena; /* of the event in hand */
    sw_time since, now;
    sw_time begun;   /* of the log */
    sw_time last;    /* when its newest event came; 0: none did in these days */
    sw_time silence; /* the longest between two of them */
    int64_t events, dated;
    uint32_t late[LATE_MAX + 1];
    struct {
        int64_t events;
        uint64_t fields; /* that any of them had, a bit each */
    } type[SW_STREAMS_MAX + 1];
    int64_t refused[SW_REFUSALS], open[SW_REFUSALS];
};

/* ---- counting ----------------------------------------------------------------------------- */

/* By its source; what the county brought in itself, by its type. */
static bool is_its_own(const struct contract *k, const struct sw_envelope *env,
                       const struct sw_stream *st)
{
    for (size_t i = 0; i < k->schema->n_feeds; i++) {
        if (sw_feed_has_source(&k->schema->feeds[i], env->source))
            return &k->schema->feeds[i] == k->feed;
    }
    return st != NULL && sw_str_eq(st->feed, k->feed->name);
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
    struct contract *k = ctx;
    const struct sw_stream *st;
    struct sw_envelope env;
    struct sw_err err;

    k->begun = k->begun == 0 ? in->now : k->begun;
    sw_arena_reset(&k->arena);
    if (in->kind != SW_IN_EVENT || in->now < k->since ||
        sw_envelope_read(&k->arena, in->body, &env, &err) != SW_ACCEPTED)
        return;
    st = sw_schema_stream(k->schema, env.type);
    if (!is_its_own(k, &env, st) || sw_str_starts(env.subject, SW_STR("feed/")))
        return;
    if (k->events++ > 0 && in->now - k->last > k->silence)
        k->silence = in->now - k->last;
    k->last = in->now;
    if (env.has_time) {
        int64_t hours = in->now < env.time ? 0 : (in->now - env.time) / HOUR;

        k->late[hours < LATE_MAX ? hours : LATE_MAX]++;
        k->dated++;
    }
    if (st != NULL && !st->facts) {
        k->type[st->id].events++;
        k->type[st->id].fields |= fields_of(&env, st);
    }
}

static void on_refused(void *ctx, const struct sw_rejected_row *r)
{
    struct contract *k = ctx;

    for (enum sw_refusal why = 0; why < SW_REFUSALS; why++) {
        if (!sw_str_is(r->reason, sw_refusal_name(why)))
            continue;
        k->refused[why]++;
        k->open[why] += r->ended == 0;
    }
}

static int count(struct sw_call *c, struct contract *k)
{
    struct sw_rejected_filter f = {.feed = k->feed->name, .since = k->since, .limit = INT32_MAX};
    struct sw_query *q;
    struct sw_err err;
    enum sw_code rc;

    if (cli_open_store(c, &q) != CLI_GOOD)
        return CLI_FAILED;
    rc = sw_query_log(q, 0, on_input, k, &err);
    if (rc == SW_OK)
        rc = sw_query_rejected(q, &f, on_refused, k, &err);
    sw_query_close(q);
    return rc == SW_OK ? CLI_GOOD : cli_fail("%s", err.text);
}

/* Hours within which so many in a hundred came. */
static int64_t lateness(const struct contract *k, int64_t percent)
{
    int64_t hours = 0;

    for (int64_t n = k->late[0]; n * 100 < k->dated * percent; n += k->late[hours])
        hours++;
    return hours;
}

/* ---- the document ------------------------------------------------------------------------- */

#define TYPE(COLUMN)                                                                               \
    COLUMN("type", sw_cell_text(st->name), "事件", "EVENT")                                        \
    COLUMN("label", sw_cell_text(st->label), "名称", "LABEL")                                      \
    COLUMN("events", sw_cell_int(k->type[st->id].events), "条数", "CAME", SW_FORMAT_NUMBER)        \
    COLUMN("rules", sw_cell_int(rules), "几条规则读", "RULES", SW_FORMAT_NUMBER)                   \
    COLUMN("never_sent", names_of(k, st, read & ~sent), "规则要读却从未报", "READ, NEVER SENT")    \
    COLUMN("never_read", names_of(k, st, sent & ~read), "报了却没有规则读", "SENT, NEVER READ")
static const struct sw_column type_columns[] = {TYPE(SW_COLUMN)};

/* But for who it is about, which the subject may say instead. */
static struct sw_cell names_of(struct contract *k, const struct sw_stream *st, uint64_t fields)
{
    struct sw_buf out = {0};
    struct sw_jw w = {.out = &out};

    sw_jw_array(&w);
    for (uint32_t i = 0; i < st->n_fields; i++) {
        if ((fields >> i & 1) != 0 && i != sw_stream_person(st))
            sw_jw_str(&w, st->fields[i].name);
    }
    sw_jw_end(&w);
    return sw_cell_json(sw_buf_move(&out, &k->arena));
}

static void put_type(struct contract *k, const struct sw_stream *st, struct sw_jw *w)
{
    uint64_t sent = k->type[st->id].fields;
    uint64_t read = st->key;
    int64_t rules = 0;

    if (st->compare.facts != NULL && st->compare.field != SW_NONE)
        read |= UINT64_C(1) << st->compare.field;
    for (size_t i = 0; i < sw_ruleset_rules(k->rules); i++) {
        uint64_t fields;

        rules += sw_rule_fields(k->rules, i, st->id, &fields);
        read |= fields;
    }
    SW_PUT_ROW(w, type_columns, TYPE);
}

static void put_refused(const struct contract *k, struct sw_jw *w)
{
    sw_jw_key(w, "refused");
    sw_jw_array(w);
    for (enum sw_refusal why = 0; why < SW_REFUSALS; why++) {
        if (k->refused[why] == 0)
            continue;
        sw_jw_object(w);
        sw_jw_member(w, "reason", sw_str(sw_refusal_name(why)));
        sw_jw_member_int(w, "events", k->refused[why]);
        sw_jw_member_int(w, "open", k->open[why]);
        sw_jw_end(w);
    }
    sw_jw_end(w);
}

/* Left out when the daemon does not answer, which is told. */
static void put_live(struct sw_call *c, const struct contract *k, struct sw_jw *w)
{
    const struct sw_json *feeds = cli_ask(c, &c->arena, "/api/v1/feeds", NULL);
    const struct sw_json *gaps = feeds == NULL ? NULL : cli_ask(c, &c->arena, "/api/v1/gaps", NULL);

    if (gaps == NULL)
        return;
    for (const struct sw_json *f = feeds->first; f != NULL; f = f->next) {
        if (!sw_str_eq(sw_json_text(f, "name"), k->feed->name))
            continue;
        sw_jw_key(w, "troubles");
        sw_jw_value(w, sw_json_get(f, "troubles"));
    }
    sw_jw_key(w, "gaps");
    sw_jw_array(w);
    for (const struct sw_json *g = gaps->first; g != NULL; g = g->next) {
        if (sw_str_eq(sw_json_text(g, "feed"), k->feed->name))
            sw_jw_value(w, g);
    }
    sw_jw_end(w);
}

static void put_contract(struct sw_call *c, struct contract *k, struct sw_jw *w)
{
    int64_t days = (k->now - (k->begun > k->since ? k->begun : k->since) + DAY - 1) / DAY;

    sw_jw_object(w);
    sw_jw_member(w, "feed", k->feed->name);
    sw_jw_member_int(w, "days", days < 1 ? 1 : days);
    sw_jw_member_int(w, "events", k->events);
    sw_jw_member_int(w, "last_us", k->last);
    sw_jw_member_int(w, "longest_silence_hours", k->silence / HOUR);
    sw_jw_member_int(w, "undated", k->events - k->dated);
    sw_jw_member_int(w, "late_hours_p50", lateness(k, 50));
    sw_jw_member_int(w, "late_hours_p90", lateness(k, 90));
    sw_jw_member_int(w, "late_hours_max", lateness(k, 100));
    put_refused(k, w);
    put_live(c, k, w);
    sw_jw_key(w, "types");
    sw_jw_array(w);
    for (size_t i = 1; i < k->schema->n_streams; i++) {
        if (k->type[i].events > 0 || sw_str_eq(k->schema->streams[i].feed, k->feed->name))
            put_type(k, &k->schema->streams[i], w);
    }
    sw_jw_end(w);
    sw_jw_end(w);
}

/* ---- for people --------------------------------------------------------------------------- */

static double days_of(const struct sw_json *doc, const char *hours)
{
    return (double)sw_json_int(doc, hours) / 24;
}

static void show(const struct sw_json *doc)
{
    long long events = sw_json_int(doc, "events");
    long long undated = sw_json_int(doc, "undated");
    long long days = sw_json_int(doc, "days");
    char when[32];

    printf(_("%.*s, the last %lld days: %lld events, %.1f a day\n"),
           SW_STR_ARG(sw_json_text(doc, "feed")), days, events, (double)events / (double)days);
    if (events > 0)
        printf(_("the newest came %s; the longest silence before it was %.1f days\n"),
               sw_local_time(sw_json_int(doc, "last_us"), when),
               days_of(doc, "longest_silence_hours"));
    if (events > undated)
        printf(_("half came within %.1f days of happening, nine in ten within %.1f, all within "
                 "%.1f\n"),
               days_of(doc, "late_hours_p50"), days_of(doc, "late_hours_p90"),
               days_of(doc, "late_hours_max"));
    if (undated > 0)
        printf(_("%lld do not say when they happened\n"), undated);
    for (const struct sw_json *r = sw_json_first(doc, "refused"); r != NULL; r = r->next)
        printf(_("refused for %.*s: %lld, of which %lld are open\n"),
               SW_STR_ARG(sw_json_text(r, "reason")), (long long)sw_json_int(r, "events"),
               (long long)sw_json_int(r, "open"));
    for (const struct sw_json *g = sw_json_first(doc, "gaps"); g != NULL; g = g->next)
        printf(_("numbered by %.*s: %lld are missing, %lld were lost\n"),
               SW_STR_ARG(sw_json_text(g, "publisher")), (long long)sw_json_int(g, "open"),
               (long long)sw_json_int(g, "lost"));
    for (const struct sw_json *t = sw_json_first(doc, "troubles"); t != NULL; t = t->next)
        printf("%.*s: %.*s\n", SW_STR_ARG(sw_json_text(t, "since")),
               SW_STR_ARG(sw_json_text(t, "text")));
    putchar('\n');
    sw_rows_print(type_columns, SW_COUNTOF(type_columns), sw_json_get(doc, "types"), stdout);
}

static int check(struct sw_call *c, const struct sw_ruleset *rules, uint32_t feed, int64_t days)
{
    struct contract *k = sw_calloc(1, sizeof(*k));
    struct sw_buf text = {0};
    struct sw_json *doc;
    int status;

    k->rules = rules;
    k->schema = sw_ruleset_schema(rules);
    k->feed = &k->schema->feeds[feed];
    k->now = (sw_time)time(NULL) * SW_SECOND;
    k->since = k->now - days * DAY;
    status = count(c, k);
    if (status == CLI_GOOD) {
        put_contract(c, k, &(struct sw_jw){.out = &text});
        if ((c->output == SW_OUTPUT_JSON_LINES))
            cli_put_line(&text);
        else if (sw_json_parse(&k->arena, sw_buf_move(&text, &k->arena), &doc, NULL) == SW_OK)
            show(doc);
    }
    sw_arena_free(&k->arena);
    free(k);
    return status;
}

int cli_feeds_show(struct sw_call *c, int argc, char **argv)
{
    const char *typed = cli_option(&argc, argv, "--days");
    const char *called;
    struct sw_ruleset *rules;
    int64_t days = DAYS;
    uint32_t feed;
    int status;

    if (cli_unknown_options(argc, argv) || argc != 2 ||
        (typed != NULL && (!sw_str_int(sw_str(typed), &days) || days < 1 || days > 36500)))
        return CLI_USAGE;
    rules = sw_call_named_rules(c, NULL, true, &called);
    feed = rules == NULL ? SW_NONE : sw_filter_feed(c, rules, argv[1]);
    status = feed == SW_NONE ? CLI_FAILED : check(c, rules, feed, days);
    sw_ruleset_free(rules);
    return status;
}
