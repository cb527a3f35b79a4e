/* office.c - starts and stops what the office does by itself: it works on uploads, keeps the search
 * index, the memo of the lists and the outlines of the reports up to date, and reports its queues
 * to the engine. */
#include "api/call.h"
#include "office/admin/admin_internal.h"
#include "office/courses/courses.h"
#include "office/feeds/feeds.h"
#include "office/register/register.h"
#include <stdlib.h>

struct sw_office {
    struct sw_api *api;
    ev_timer indexer;
    struct sw_preparer preparer;
    struct sw_queue_reporter queues;
};

/* Indexes changed households for the search and prepares the lists, a few milliseconds at a time,
 * and lets the outlines follow the log. */
static void on_indexer_timer(struct ev_loop *loop, ev_timer *w, int revents)
{
    enum { HOUSEHOLDS_PER_STEP = 500 };
    struct sw_office *office = w->data;
    const struct sw_api *api = office->api;
    uint32_t left =
        sw_engine_index_households(sw_service_engine(api->service), HOUSEHOLDS_PER_STEP);

    (void)revents;
    sw_outline_cache_update(api->outlines);
    w->repeat = left > 0 || sw_prepare_lists(&office->preparer, api->service) ? 0.01 : 1.;
    ev_now_update(loop);
    ev_timer_again(loop, w);
}

struct sw_office *sw_office_start(struct sw_api *api)
{
    struct sw_office *office = sw_calloc(1, sizeof(*office));

    office->api = api;
    sw_calls_start(api);
    ev_timer_init(&office->indexer, on_indexer_timer, 1., 1.);
    office->indexer.data = office;
    ev_timer_start(api->loop, &office->indexer);
    api->outlines = sw_outline_cache_new(api);
    api->uploads = sw_uploads_start(api->config, api->loop, api->service);
    api->count_queues = sw_queues_count;
    sw_queue_reporter_start(&office->queues, api);
    return office;
}

void sw_office_follow_rebuild(struct sw_office *office)
{
    if (sw_service_is_rebuilding(office->api->service))
        sw_uploads_repeat_dry_run(office->api->uploads);
    if (sw_service_is_reading_log(office->api->service))
        sw_outline_cache_clear(office->api->outlines);
    sw_calls_follow_rebuild(office->api);
}

void sw_office_stop(struct sw_office *office)
{
    if (office == NULL)
        return;
    ev_timer_stop(office->api->loop, &office->indexer);
    ev_timer_stop(office->api->loop, &office->queues.timer);
    sw_uploads_stop(office->api->uploads);
    sw_calls_stop(office->api);
    sw_outline_cache_clear(office->api->outlines);
}

void sw_office_free(struct sw_office *office)
{
    if (office == NULL)
        return;
    sw_uploads_free(office->api->uploads);
    sw_outline_cache_free(office->api->outlines);
    sw_calls_free(office->api);
    free(office);
}
