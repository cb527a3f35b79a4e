/* metrics.c - the daemon's figures for Prometheus, in either of its text formats. They differ in
 * the name that a family has: OpenMetrics leaves out what its type adds to each sample's. */
#include "api_internal.h"
#include <shouwang/api/status.h>
#include <shouwang/base/version.h>
#include <shouwang/engine/lists.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

struct sheet {
    struct sw_buf *out;
    bool is_open; /* OpenMetrics, else the text format 0.0.4 */
};

enum type { GAUGE, COUNTER, SUMMARY, INFO };

static void family(struct sheet *s, const char *name, enum type type, const char *help)
{
    static const struct {
        const char *open, *old, *ending;
    } types[] = {[GAUGE] = {"gauge", "gauge", ""},
                 [COUNTER] = {"counter", "counter", "_total"},
                 [SUMMARY] = {"summary", "summary", ""},
                 [INFO] = {"info", "gauge", "_info"}};
    const char *ending = s->is_open ? "" : types[type].ending;

    sw_buf_printf(s->out, "# TYPE %s%s %s\n# HELP %s%s %s\n", name, ending,
                  s->is_open ? types[type].open : types[type].old, name, ending, help);
}

/* A family of one sample. */
static void one(struct sheet *s, const char *name, enum type type, const char *help, int64_t value)
{
    family(s, name, type, help);
    sw_buf_printf(s->out, "%s%s %lld\n", name, type == COUNTER ? "_total" : "", (long long)value);
}

static void put_input_metrics(struct sheet *s, const struct sw_service_counts *c)
{
    family(s, "shouwang_inputs", COUNTER, "Inputs offered, by what became of them.");
    sw_buf_printf(s->out, "shouwang_inputs_total{result=\"accepted\"} %llu\n",
                  (unsigned long long)c->accepted);
    sw_buf_printf(s->out, "shouwang_inputs_total{result=\"duplicate\"} %llu\n",
                  (unsigned long long)c->duplicates);
    sw_buf_printf(s->out, "shouwang_inputs_total{result=\"rejected\"} %llu\n",
                  (unsigned long long)c->rejected);
    sw_buf_printf(s->out, "shouwang_inputs_total{result=\"later\"} %llu\n",
                  (unsigned long long)c->later);
    family(s, "shouwang_rejected", COUNTER, "Refused inputs, by reason.");
    for (size_t i = 1; i < SW_REFUSALS; i++)
        sw_buf_printf(s->out, "shouwang_rejected_total{reason=\"%s\"} %llu\n",
                      sw_refusal_name((enum sw_refusal)i), (unsigned long long)c->by_reason[i]);
    one(s, "shouwang_commits", COUNTER, "Transactions on disk.", (int64_t)c->commits);
    family(s, "shouwang_commit_last_seconds", GAUGE, "How long the newest commit took.");
    sw_buf_printf(s->out, "shouwang_commit_last_seconds %.6f\n", (double)c->commit_last / 1e6);
    one(s, "shouwang_store_full", GAUGE, "1 while the store cannot write.", c->store_full);
    one(s, "shouwang_store_damaged", GAUGE, "1 when something old cannot be read any more.",
        c->store_damaged);
    one(s, "shouwang_clock_off_seconds", GAUGE,
        "How far the machine's clock is from the log's time while it is not believed.",
        c->clock_off / SW_SECOND);
}

/* A family that is a uint64_t of some struct. */
struct member {
    const char *name;
    enum type type;
    size_t at;
    const char *help;
};

static void put_member(struct sheet *s, const struct member *m, const char *label,
                       struct sw_str value, const void *of)
{
    uint64_t n;

    memcpy(&n, (const char *)of + m->at, sizeof(n));
    sw_buf_printf(s->out, "%s%s{%s=\"%.*s\"} %llu\n", m->name, m->type == COUNTER ? "_total" : "",
                  label, SW_STR_ARG(value), (unsigned long long)n);
}

#define DOOR(m) offsetof(struct sw_door_counts, m)
#define FEED(m) offsetof(struct sw_feed_counts, m)
#define GAPS(m) offsetof(struct sw_gaps_row, m)

static const struct member of_doors[] = {
    {"shouwang_door_waiting_bytes", GAUGE, DOOR(bytes), "Of messages that are not answered yet."},
    {"shouwang_door_no_room", COUNTER, DOOR(over_quota),
     "Times that a feed had all the memory it may."},
    {"shouwang_door_connections", GAUGE, DOOR(connections), "Connections that stand."},
    {"shouwang_door_cut", COUNTER, DOOR(cut), "Connections ended for taking too much."},
    {"shouwang_door_bad_handshakes", COUNTER, DOOR(bad_handshakes), "Without CURVE, or our key."},
};
static const struct member of_feeds[] = {
    {"shouwang_feed_accepted", COUNTER, FEED(accepted), "Inputs taken from a feed."},
    {"shouwang_feed_duplicates", COUNTER, FEED(duplicates), "Those that had come before."},
    {"shouwang_feed_rejected", COUNTER, FEED(rejected), "Those that were refused."},
    {"shouwang_feed_later", COUNTER, FEED(later), "Those that it was told to send again."},
    {"shouwang_feed_waits", COUNTER, FEED(waits), "Times that it had to wait for the disk."},
    {"shouwang_feed_skipped", COUNTER, FEED(skipped), "Numbers that a later one came before."},
};
static const struct member of_gaps[] = {
    {"shouwang_feed_missing", GAUGE, GAPS(open), "Numbered events that have not come."},
    {"shouwang_feed_lost", COUNTER, GAPS(lost), "Numbered events that were given up."},
};

static void put_door_metrics(struct sheet *s, const struct sw_api *api)
{
    struct sw_named_endpoint door[SW_STATUS_ENDPOINTS];
    size_t doors = sw_status_endpoints(api, door);
    size_t feeds;
    const struct sw_feed_counts *feed = sw_service_feeds(api->service, &feeds);

    for (const struct member *m = of_doors; m < of_doors + SW_COUNTOF(of_doors); m++) {
        family(s, m->name, m->type, m->help);
        for (size_t i = 0; i < doors; i++)
            put_member(s, m, "door", sw_str(door[i].name), &door[i].counts);
    }
    for (const struct member *m = of_feeds; m < of_feeds + SW_COUNTOF(of_feeds); m++) {
        family(s, m->name, m->type, m->help);
        for (size_t i = 0; i < feeds; i++)
            put_member(s, m, "feed", feed[i].name, &feed[i]);
    }
    for (const struct member *m = of_gaps; m < of_gaps + SW_COUNTOF(of_gaps); m++) {
        family(s, m->name, m->type, m->help);
        for (size_t i = 0; i < feeds; i++) {
            const struct sw_gaps_row sum = sw_status_gaps(api, &feed[i].name);

            put_member(s, m, "feed", feed[i].name, &sum);
        }
    }
    one(s, "shouwang_credentials_unknown", COUNTER, "Keys and tokens shown that are nobody's.",
        (int64_t)api->credentials->unknown);
    one(s, "shouwang_credentials_expired", COUNTER, "Those shown after their last day.",
        (int64_t)api->credentials->expired);
}

static void put_county_metrics(struct sheet *s, const struct sw_api *api)
{
    const struct sw_engine *e = sw_service_engine(api->service);
    const struct sw_ruleset *rs = sw_engine_rules(e);
    struct sw_engine_counts c;

    sw_engine_count(e, &c);
    family(s, "shouwang_households", GAUGE, "Households, by level.");
    for (size_t l = 0; l <= sw_ruleset_levels(rs); l++)
        sw_buf_printf(s->out, "shouwang_households{level=\"%s\"} %llu\n", sw_ruleset_level(rs, l).p,
                      (unsigned long long)c.by_level[l]);
    one(s, "shouwang_open_cases", GAUGE, "Open cases.", (int64_t)c.open_cases);
    one(s, "shouwang_cases_without_owner", GAUGE, "Open cases nobody looks after.",
        (int64_t)c.without_owner);
    one(s, "shouwang_cases_overdue", GAUGE, "Open cases nobody has answered in time.",
        (int64_t)c.overdue);
    one(s, "shouwang_cases_paused", GAUGE, "Open cases whose clock stands.", (int64_t)c.paused);
    one(s, "shouwang_calendar_missing", GAUGE,
        "1 while deadlines count days of a year that calendar.yaml lacks.",
        sw_ruleset_missing_year(rs, sw_engine_day(e)) != 0);
    one(s, "shouwang_parked", GAUGE,
        "Events that wait for households and persons that are not registered.", (int64_t)c.pending);
    one(s, "shouwang_parked_red", GAUGE, "Of them, those that could raise the top level.",
        (int64_t)c.pending_red);
    one(s, "shouwang_doubtful", GAUGE,
        "Events of which the county has to decide whom they are about.", (int64_t)c.doubtful);
    one(s, "shouwang_notices", GAUGE,
        "Messages that wait for their time, a release or the end of a silence.",
        (int64_t)c.notices);
    one(s, "shouwang_storms_held", GAUGE, "Storms of alerts that wait for a supervisor's word.",
        (int64_t)c.storms);
    one(s, "shouwang_rule_errors", COUNTER, "Conditions that failed to evaluate.",
        (int64_t)c.rule_errors);
    one(s, "shouwang_messages_held", GAUGE,
        "1 after a restore, until somebody lets messages go out again.",
        sw_engine_restored(e).holds);
}

static bool has_trouble(const struct sw_json *feed, enum sw_feed_trouble which)
{
    const struct sw_json *t = sw_json_first(feed, "troubles");

    while (t != NULL && !sw_str_is(sw_json_text(t, "trouble"), sw_feed_trouble_name(which)))
        t = t->next;
    return t != NULL;
}

static void put_feed_metrics(struct sheet *s, const struct sw_api *api)
{
    struct sw_arena arena = {0};
    const struct sw_json *feeds =
        sw_list_read(sw_service_engine(api->service), &sw_list_feeds, &arena)->first;

    family(s, "shouwang_feed_stale", GAUGE, "1 while a feed is silent beyond its period.");
    for (const struct sw_json *f = feeds; f != NULL; f = f->next)
        sw_buf_printf(s->out, "shouwang_feed_stale{feed=\"%.*s\"} %d\n",
                      SW_STR_ARG(sw_json_text(f, "name")), sw_json_is_true(f, "stale"));
    family(s, "shouwang_feed_trouble", GAUGE, "1 while this is wrong with a feed.");
    for (const struct sw_json *f = feeds; f != NULL; f = f->next) {
        for (enum sw_feed_trouble t = 0; t < SW_FEED_TROUBLES; t++)
            sw_buf_printf(s->out, "shouwang_feed_trouble{feed=\"%.*s\",trouble=\"%s\"} %d\n",
                          SW_STR_ARG(sw_json_text(f, "name")), sw_feed_trouble_name(t),
                          has_trouble(f, t));
    }
    family(s, "shouwang_held", GAUGE, "Rules held because a feed is silent.");
    for (const struct sw_json *f = feeds; f != NULL; f = f->next)
        sw_buf_printf(s->out, "shouwang_held{feed=\"%.*s\"} %.*s\n",
                      SW_STR_ARG(sw_json_text(f, "name")), SW_STR_ARG(sw_json_word(f, "held")));
    sw_arena_free(&arena);
}

static void put_summary(struct sheet *s, const char *name, struct sw_str gateway,
                        const struct sw_hist *h)
{
    static const double quantiles[] = {0.5, 0.9, 0.99};

    for (size_t i = 0; i < SW_COUNTOF(quantiles) && h->n > 0; i++)
        sw_buf_printf(s->out, "%s{gateway=\"%.*s\",quantile=\"%g\"} %.6f\n", name,
                      SW_STR_ARG(gateway), quantiles[i],
                      (double)sw_hist_quantile(h, quantiles[i]) / 1e6);
    sw_buf_printf(s->out, "%s_sum{gateway=\"%.*s\"} %.6f\n%s_count{gateway=\"%.*s\"} %llu\n", name,
                  SW_STR_ARG(gateway), (double)h->sum / 1e6, name, SW_STR_ARG(gateway),
                  (unsigned long long)h->n);
}

static void put_outcomes(struct sheet *s, const struct sw_lane_counts *lane, size_t n)
{
    static const enum sw_fate fates[] = {SW_FATE_ACCEPTED, SW_FATE_REJECTED, SW_FATE_UNFIT,
                                         SW_FATE_EXPIRED,  SW_FATE_UNKNOWN,  SW_FATE_DROPPED};

    family(s, "shouwang_messages", COUNTER, "Last words of gateways on messages.");
    for (size_t i = 0; i < n; i++) {
        for (size_t k = 0; k < SW_COUNTOF(fates); k++)
            sw_buf_printf(s->out, "shouwang_messages_total{gateway=\"%.*s\",outcome=\"%s\"} %llu\n",
                          SW_STR_ARG(lane[i].gateway), sw_fate_words[fates[k]],
                          (unsigned long long)lane[i].ended[fates[k]]);
    }
    family(s, "shouwang_message_attempts", COUNTER, "Attempts, by the class of the answer.");
    for (size_t i = 0; i < n; i++) {
        for (size_t k = 0; k < SW_ANSWER_CLASSES && lane[i].answers[k].class != NULL; k++)
            sw_buf_printf(s->out,
                          "shouwang_message_attempts_total{gateway=\"%.*s\",class=\"%s\"} %llu\n",
                          SW_STR_ARG(lane[i].gateway), lane[i].answers[k].class,
                          (unsigned long long)lane[i].answers[k].n);
    }
}

static void put_numbers(struct sheet *s, const struct sw_engine *e,
                        const struct sw_lane_counts *lane, size_t n)
{
#define EACH(name, kind, help, value)                                                              \
    family(s, name, kind, help);                                                                   \
    for (const struct sw_lane_counts *c = lane; c < lane + n; c++)                                 \
    sw_buf_printf(s->out, name "%s{gateway=\"%.*s\"} %lld\n", (kind) == COUNTER ? "_total" : "",   \
                  SW_STR_ARG(c->gateway), (long long)(value))

    EACH("shouwang_messages_retried", COUNTER, "Attempts that are to be made again.", c->retried);
    EACH("shouwang_messages_repeated", COUNTER, "Attempts for what may have arrived before.",
         c->repeated);
    EACH("shouwang_gateway_down", GAUGE, "1 while a gateway takes no messages.", c->down_since > 0);
    EACH("shouwang_gateway_paused", GAUGE, "1 while somebody has stopped it.",
         sw_engine_paused(e, c->gateway) > 0);
    EACH("shouwang_messages_waiting", GAUGE, "Messages not yet sent.", c->waiting);
    EACH("shouwang_messages_oldest_seconds", GAUGE, "Age of the oldest of them.",
         c->oldest / SW_SECOND);
#undef EACH
}

/* A name that is not configured is whatever a table of teams said: all of them count as "". */
static size_t join_unknown(struct sw_lane_counts *lane, size_t n)
{
    struct sw_lane_counts unknown = {.gateway = SW_STR("")};
    size_t kept = 0;

    for (size_t i = 0; i < n; i++) {
        if (lane[i].is_configured) {
            lane[kept++] = lane[i];
            continue;
        }
        unknown.waiting += lane[i].waiting;
        unknown.ended[SW_FATE_EXPIRED] += lane[i].ended[SW_FATE_EXPIRED];
        unknown.oldest = lane[i].oldest > unknown.oldest ? lane[i].oldest : unknown.oldest;
        unknown.taken = lane[i].taken;
    }
    if (kept < n)
        lane[kept++] = unknown;
    return kept;
}

static void put_delivery_metrics(struct sheet *s, const struct sw_api *api)
{
    size_t n;
    struct sw_lane_counts *lane = sw_outbox_count(api->outbox, &n);

    n = join_unknown(lane, n);
    put_outcomes(s, lane, n);
    put_numbers(s, sw_service_engine(api->service), lane, n);
    one(s, "shouwang_dead_letters", GAUGE, "Messages that no channel brought: shouwang queue dead.",
        (int64_t)sw_engine_dead_letters(sw_service_engine(api->service)));
    one(s, "shouwang_replies_listed", GAUGE, "Replies for a person to read: shouwang replies list.",
        (int64_t)sw_engine_replies(sw_service_engine(api->service)).listed);
    one(s, "shouwang_replies_dropped", COUNTER,
        "Replies dropped from that list because it was full.",
        (int64_t)sw_engine_replies(sw_service_engine(api->service)).dropped);
    family(s, "shouwang_message_seconds", SUMMARY, "From an event's arrival to acceptance.");
    for (size_t i = 0; i < n; i++)
        put_summary(s, "shouwang_message_seconds", lane[i].gateway, lane[i].taken);
    free(lane);
}

/* What the process takes of the machine; what cannot be read is left out. */
static void put_machine_metrics(struct sheet *s, const struct sw_api *api)
{
    struct stat file;
    struct statvfs disk;
    long pages = 0;
    FILE *f = fopen("/proc/self/statm", "re");

    if (stat(api->database, &file) == 0) {
        one(s, "shouwang_database_bytes", GAUGE, "Size of the database's file.", file.st_size);
    }
    if (statvfs(api->database, &disk) == 0) {
        one(s, "shouwang_disk_free_bytes", GAUGE, "Room left where the database is.",
            (int64_t)(disk.f_bavail * disk.f_frsize));
    }
    if (stat(api->snapshot, &file) == 0) {
        one(s, "shouwang_snapshot_timestamp_seconds", GAUGE,
            "When the newest snapshot was written: a start reads the log from there.",
            file.st_mtime);
    }
    if (f != NULL && fscanf(f, "%*d %ld", &pages) == 1) {
        one(s, "process_resident_memory_bytes", GAUGE, "Memory in use.",
            pages * sysconf(_SC_PAGESIZE));
    }
    if (f != NULL)
        fclose(f);
}

void sw_api_metrics(const struct sw_api *api, bool open, struct sw_buf *out)
{
    struct sheet s = {out, open};
    struct sw_service_counts c;

    sw_service_count(api->service, &c);
    family(&s, "shouwang_build", INFO, "Version.");
    sw_buf_printf(out, "shouwang_build_info{version=\"%s\"} 1\n", sw_version);
    one(&s, "shouwang_config_last_reload_successful", GAUGE, "1 when the rule files loaded.",
        api->last_reload_good);
    put_input_metrics(&s, &c);
    put_door_metrics(&s, api);
    put_county_metrics(&s, api);
    put_feed_metrics(&s, api);
    put_delivery_metrics(&s, api);
    put_machine_metrics(&s, api);
    if (open)
        sw_buf_cstr(out, "# EOF\n");
}
