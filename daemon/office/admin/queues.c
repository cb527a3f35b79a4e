/* queues.c - counts the queues that wait for a person outside the engine.
 *
 * A list counts them afresh. The engine needs them only for its reminders, so they are reported to
 * it shortly before those, and the log gets at most one such event a day. */
#include "api/api.h"
#include "base/crypto/crypt.h"
#include "office/admin/admin_internal.h"
#include "office/feeds/feeds.h"
#include "service/store/query.h"

#define BEFORE_REMINDERS (600 * SW_SECOND)

static uint32_t clamped(int64_t n)
{
    return n < INT32_MAX ? (uint32_t)n : INT32_MAX;
}

struct sw_outside_counts sw_queues_count(struct sw_api *api)
{
    struct sw_outside_counts n = sw_outside_counts(sw_service_engine(api->service));
    const struct sw_gaps_row *gaps;
    struct sw_err err;
    struct sw_query *q = sw_api_database(api, &err);
    int64_t rows, events;

    n.of[SW_QUEUE_UPLOADS] = n.of[SW_QUEUE_GAPS] = 0;
    for (const struct sw_upload_job *job = api->uploads->first; job != NULL; job = job->next)
        n.of[SW_QUEUE_UPLOADS] += sw_upload_waits(job);
    for (size_t i = 0; (gaps = sw_service_gaps(api->service, i)) != NULL; i++)
        n.of[SW_QUEUE_GAPS] = clamped((int64_t)n.of[SW_QUEUE_GAPS] + clamped(gaps->open));
    if (q != NULL && sw_query_open_refusals(q, &rows, &events, &err) == SW_OK) {
        n.of[SW_QUEUE_REFUSED_ROWS] = clamped(rows);
        n.of[SW_QUEUE_REJECTED_EVENTS] = clamped(events);
    }
    return n;
}

bool sw_api_report(struct sw_api *api, const char *type, const char *noun, struct sw_str data)
{
    static const struct sw_source source = {.name = "daemon"};
    struct sw_arena arena = {0};
    const struct sw_str body = sw_arena_printf(
        &arena,
        "{\"specversion\":\"1.0\",\"id\":\"%s\",\"source\":\"shouwang\",\"type\":\"%s\","
        "\"subject\":\"%s/county\",\"data\":%.*s}",
        sw_random_hex(&arena, 8).p, type, noun, SW_STR_ARG(data));
    const bool is_taken = sw_service_push(
        api->service, &(struct sw_offer){.source = &source, .kind = SW_IN_EVENT, .body = body});

    sw_arena_free(&arena);
    return is_taken;
}

static bool submit(struct sw_api *api, const struct sw_outside_counts *n)
{
    struct sw_buf data = {0};
    struct sw_jw w = {.out = &data};
    bool is_taken;

    sw_jw_object(&w);
    for (enum sw_outside_queue q = 0; q < SW_OUTSIDE_QUEUES; q++)
        sw_jw_member_int(&w, sw_outside_queue_names[q], n->of[q]);
    sw_jw_end(&w);
    is_taken = sw_api_report(api, SW_QUEUES_COUNTED, "queues", sw_buf_view(&data));
    sw_buf_free(&data);
    return is_taken;
}

static void on_timer(struct ev_loop *loop, ev_timer *w, int revents)
{
    struct sw_queue_reporter *r = w->data;
    struct sw_api *api = r->api;
    struct sw_outside_counts known, present;
    sw_time due, now, off;

    (void)loop;
    (void)revents;
    if (sw_service_is_rebuilding(api->service))
        return;
    now = sw_service_clock(api->service, &off);
    due = sw_reminders_due(sw_service_engine(api->service));
    if (off != 0 || due - now > BEFORE_REMINDERS || due == r->counted_for)
        return;
    known = sw_outside_counts(sw_service_engine(api->service));
    present = sw_queues_count(api);
    if (memcmp(&known, &present, sizeof(known)) == 0 || submit(api, &present))
        r->counted_for = due;
}

void sw_queue_reporter_start(struct sw_queue_reporter *r, struct sw_api *api)
{
    r->api = api;
    ev_timer_init(&r->timer, on_timer, 1., 1.);
    r->timer.data = r;
    ev_timer_start(api->loop, &r->timer);
}
