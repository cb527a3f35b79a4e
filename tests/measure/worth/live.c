/* live.c - advances time hour by hour. Departments report in the morning, and people answer during
 * the day. */
#include "live.h"
#include <shouwang/base/buf.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

enum { MORNING = 7 }; /* the hour at which departments report */
enum { MONDAY = 1 };

static sw_time midnight(sw_day day)
{
    return day * DAY - EAST;
}

/* Publishes an event. Backfilled events get a recordedtime. */
static void publish(const struct simulation *l, struct sw_str event)
{
    char now[SW_RFC3339_SIZE];
    struct sw_buf b = {0};

    if (l->now < midnight(l->live))
        sw_buf_printf(&b, "{\"recordedtime\":\"%s\",%.*s", sw_rfc3339_format(l->now, 0, now),
                      (int)event.n - 1, event.p + 1);
    service_publish(b.n > 0 ? sw_buf_view(&b) : event);
    sw_buf_free(&b);
}

void simulation_event(struct simulation *l, const char *type, const char *subject, const char *data,
                      ...)
{
    static uint64_t serial;
    struct sw_buf b = {0};
    va_list ap;

    sw_buf_printf(
        &b,
        "{\"specversion\":\"1.0\",\"source\":\"registry\",\"id\":\"%llu\",\"type\":\"%s\","
        "\"subject\":\"%s\",\"data\":{",
        (unsigned long long)++serial, type, subject);
    va_start(ap, data);
    sw_buf_vprintf(&b, data, ap);
    va_end(ap);
    sw_buf_cstr(&b, "}}");
    publish(l, sw_buf_view(&b));
    sw_buf_free(&b);
}

/* ---- the county's files ------------------------------------------------------------------- */

/* Converts a CSV row to event data. Numbers and booleans are written bare, and the rest as
 * strings. */
static void put_row(struct sw_buf *b, struct sw_str head, struct sw_str row)
{
    struct sw_str key, value;

    for (const char *between = ""; sw_str_split(&head, ',', &key);) {
        int64_t n;
        bool bare;

        sw_str_split(&row, ',', &value);
        if (value.n == 0 || sw_str_is(key, "id") || sw_str_is(key, "code"))
            continue;
        bare = !sw_str_is(key, "area") && !sw_str_is(key, "parent") &&
               (memchr(value.p, '.', value.n) != NULL || sw_str_int(value, &n) ||
                sw_str_is(value, "true") || sw_str_is(value, "false"));
        sw_buf_printf(b, "%s\"%.*s\":%s%.*s%s", between, SW_STR_ARG(key), bare ? "" : "\"",
                      SW_STR_ARG(value), bare ? "" : "\"");
        between = ",";
    }
}

static void register_table(struct simulation *l, const char *file, const char *entity)
{
    struct sw_str text = county_file(l->county, file);
    struct sw_str head, row;

    line_next(&text, &head);
    while (line_next(&text, &row)) {
        struct sw_buf data = {0};
        char type[40], subject[64];

        snprintf(type, sizeof(type), "registry.%s", entity);
        snprintf(subject, sizeof(subject), "%s/%.*s", entity, (int)strcspn(row.p, ","), row.p);
        put_row(&data, head, row);
        simulation_event(l, type, subject, "%.*s", SW_STR_ARG(sw_buf_view(&data)));
        sw_buf_free(&data);
    }
}

/* Sends a heartbeat for every feed, so that quiet ones do not count as silent. */
static void greet(struct simulation *l)
{
    static const char *const feeds[] = {"feed/医保局", "feed/人社局", "feed/教育局", "feed/住建局",
                                        "feed/民政局", "feed/银行",   "feed/乡镇"};

    for (size_t i = 0; i < SW_COUNTOF(feeds); i++)
        simulation_event(l, "feed.heartbeat", feeds[i], " ");
}

/* Publishes one day's events from the start of `left`, and advances `left` past them. */
static void publish_day(struct simulation *l, struct sw_str *left, sw_day day)
{
    for (struct sw_str event; event_next(left, day, &event);) {
        publish(l, event);
        l->events++;
    }
}

/* ---- the year ----------------------------------------------------------------------------- */

/* People read new texts and carry out the plans that are due. */
static void live_hour(struct simulation *l)
{
    service_texts(people_read, l);
    while (l->due.n > 0 && sw_heap_top(&l->due)->when <= l->now) {
        uint32_t plan = (uint32_t)sw_heap_top(&l->due)->who;

        sw_heap_pop(&l->due);
        people_act(l, plan);
    }
    /* The next hour may be a quiet one, which would hold the texts that the replies have caused. */
    service_await_texts();
}

/* Looks in the villages' lists for the families whose registered income sank a month ago. */
static void look_for_sunk(struct simulation *l, sw_day day)
{
    for (const struct home *h = l->county->homes.at; h < l->county->homes.at + l->county->homes.n;
         h++) {
        double before;

        if (h->needs == 0 || h->need[0].registered != day - 30)
            continue;
        before = service_share_before(h->area, h->id);
        l->sunk++;
        l->in_tenth += before < 0.1;
        l->in_fifth += before < 0.2;
    }
}

void simulation_run(struct simulation *l)
{
    struct sw_str left = l->county->events;

    l->now = midnight(GEN_FIRST);
    service_start(l->build, l->county->dir, l->rules, l->now, l->live > GEN_FIRST);
    register_table(l, "areas.csv", "area");
    register_table(l, "households.csv", "household");
    register_table(l, "persons.csv", "person");
    people_register(l);
    for (sw_day day = GEN_FIRST; day < l->end; day++) {
        if (day == GEN_YEAR)
            l->before_year = service_traffic();
        for (int hour = 0; hour < 24; hour++) {
            l->now = midnight(day) + hour * HOUR;
            service_clock(l->now);
            if (l->now == midnight(l->live) && day > GEN_FIRST)
                service_go_live();
            if (hour == MORNING && day % 7 == 0)
                greet(l);
            if (hour == MORNING)
                publish_day(l, &left, day);
            if (day >= l->live)
                live_hour(l);
            if (hour == MORNING && l->live == GEN_FIRST)
                look_for_sunk(l, day);
            if (hour == MORNING && l->works_list && sw_weekday(day) == MONDAY)
                service_suggested(people_plan_list_visit, l);
        }
    }
}
