/* takeover.c - keeps the engine's list of open uploads in step with this machine's, so that a
 * take-over neither loses an upload silently nor uses its number again. An upload that this
 * machine gives up is reported as lost in the same way.
 *
 * The operator's backfill, and the first file of an empty county, are not covered. */
#include "base/os/clock.h"
#include "core/engine/review/uploads.h"
#include "core/model/events/cloudevent.h"
#include "office/feeds/uploads/uploads_internal.h"
#include "service/config/config.h"
#include "service/store/backend.h"

static const struct sw_engine *engine_of(const struct sw_uploads *all)
{
    return sw_service_engine(all->service);
}

/* Offers an event about one upload. Returns false if the service has no capacity for it now. */
static bool submit(struct sw_uploads *all, const char *type, int64_t number, struct sw_str author)
{
    static const struct sw_source source = {.name = "uploads"};
    struct sw_buf body = {0};
    struct sw_jw w = {.out = &body};
    char id[32], subject[32];
    bool is_taken;

    snprintf(id, sizeof(id), "upload-%lld", (long long)sw_realtime());
    snprintf(subject, sizeof(subject), "upload/%lld", (long long)number);
    sw_cloudevent_begin(&w, sw_str(id), SW_STR("shouwang"), sw_str(type), sw_str(subject));
    sw_cloudevent_data(&w);
    sw_cloudevent_end(&w);
    is_taken = sw_service_push(all->service, &(struct sw_offer){.source = &source,
                                                                .kind = SW_IN_EVENT,
                                                                .body = sw_buf_view(&body),
                                                                .author = author});
    sw_buf_free(&body);
    return is_taken;
}

/* Returns the type of event that the engine lacks about an upload, or NULL. */
static const char *news_of(const struct sw_engine *engine, const struct sw_upload_job *job)
{
    const bool is_open = sw_is_open_upload(engine, job->id);

    if (job->state == SW_UPLOAD_RECEIVING || sw_upload_is_read(job) || job->is_trial ||
        !sw_upload_is_saved(job))
        return NULL;
    if (job->state < SW_UPLOAD_DONE)
        return is_open ? NULL : SW_UPLOAD_OPENED;
    return is_open || job->id > sw_last_upload(engine) ? SW_UPLOAD_CLOSED : NULL;
}

/* Returns the number of an open upload that this machine does not have, or 0. */
static int64_t find_lost(const struct sw_uploads *all)
{
    const struct sw_upload_job *job;
    uint32_t i = 0;
    int64_t number;

    do
        number = sw_open_upload_at(engine_of(all), i++);
    while (number != 0 && (job = sw_upload_find(all, number)) != NULL && !sw_upload_is_read(job));
    return number;
}

/* Checks whether the county can have a standby, which SQLite cannot. */
static bool is_shared(const struct sw_uploads *all)
{
    return sw_backend_for(all->config->database)->is_shared;
}

/* Reports the uploads that this machine has given up. Returns false as submit() does. */
static bool report_given_up(struct sw_uploads *all)
{
    for (struct sw_upload_job *job = all->first; job != NULL; job = job->next) {
        if (!job->is_lost)
            continue;
        if (!submit(all, SW_UPLOAD_OPENED, job->id, job->sender) ||
            !submit(all, SW_UPLOAD_LOST, job->id, SW_STR("")))
            return false;
        job->is_lost = false;
        sw_upload_save(all, job);
    }
    return true;
}

bool sw_uploads_report(struct sw_uploads *all)
{
    int64_t lost;

    /* An event in an empty county would rule out a backfill. */
    if (sw_engine_day(engine_of(all)) == SW_DAY_NEVER || sw_engine_in_backfill(engine_of(all)))
        return true;
    if (!report_given_up(all))
        return false;
    if (!is_shared(all))
        return true;
    for (const struct sw_upload_job *job = all->first; job != NULL; job = job->next) {
        const char *type = news_of(engine_of(all), job);

        if (type != NULL && !submit(all, type, job->id, job->sender))
            return false;
    }
    lost = find_lost(all);
    return lost == 0 || submit(all, SW_UPLOAD_LOST, lost, SW_STR(""));
}

void sw_uploads_take_over(struct sw_uploads *all)
{
    const int64_t last = sw_last_upload(engine_of(all));

    all->last_id = last > all->last_id ? last : all->last_id;
    for (struct sw_upload_job *job = all->first; job != NULL; job = job->next) {
        if (sw_upload_is_read(job) && job->state < SW_UPLOAD_DONE)
            sw_read_abandon(all, job);
        else if (is_shared(all) && job->state < SW_UPLOAD_DONE && job->id <= last &&
                 !sw_is_open_upload(engine_of(all), job->id))
            sw_upload_fail(all, job,
                           sw_str(_("another machine took over before this file was imported; "
                                    "cancel it if it was sent again, and retry it otherwise")));
    }
}
