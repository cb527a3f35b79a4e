/* reads.c - the uploads that are reads of a subscription. A subscription has no state but the
 * records of its last read and its last successful one; all older reads are deleted. */
#include "core/model/events/imported.h"
#include "office/feeds/feeds.h"
#include "office/feeds/uploads/uploads_internal.h"
#include <shouwang/base/intern.h>

/* The most bytes of job->listed. Further refused rows are offered at every read, and the store
 * merges each with its open entry. */
enum { LISTED_BYTES = 256 << 10 };

static bool is_same_series(const struct sw_upload_job *a, const struct sw_upload_job *b)
{
    return sw_str_eq(a->subscription, b->subscription) && a->is_trial == b->is_trial;
}

/* Checks whether a read has an outcome to show. */
static bool has_outcome(const struct sw_upload_job *job)
{
    return job->succeeded != 0 || job->error.n > 0;
}

static const struct sw_upload_job *last_success(const struct sw_uploads *all, struct sw_str name)
{
    const struct sw_upload_job *last = NULL;

    for (const struct sw_upload_job *job = all->first; job != NULL; job = job->next) {
        if (job->succeeded != 0 && sw_str_eq(job->subscription, name))
            last = job;
    }
    return last;
}

struct sw_str sw_layout_feed(const struct sw_uploads *all, struct sw_str layout,
                             struct sw_arena *arena)
{
    const struct sw_yaml *y = sw_saved_layouts(all->service);
    struct sw_diag diag = {0};

    while (y != NULL && !sw_str_eq(y->key, layout))
        y = y->next;
    if (y != NULL)
        y = sw_yaml_parse(arena, layout, y->text, &diag);
    else if (!sw_str_has(layout, "/"))
        y = sw_yaml_load(
            arena,
            sw_arena_printf(arena, "%s/feeds/%.*s.yaml", all->config->rules, SW_STR_ARG(layout)).p,
            &diag);
    sw_diag_free(&diag);
    y = sw_yaml_get(y, "feed");
    return y == NULL ? SW_STR("") : y->text;
}

/* ---- one read after another --------------------------------------------------------------- */

void sw_read_abandon(struct sw_uploads *all, struct sw_upload_job *job)
{
    sw_upload_move(all, job, job->succeeded != 0 ? SW_UPLOAD_DONE : SW_UPLOAD_CANCELLED);
}

void sw_read_supersede(struct sw_uploads *all, const struct sw_upload_job *job)
{
    for (struct sw_upload_job *old = all->first; old != job; old = old->next) {
        if (is_same_series(old, job) && old->state < SW_UPLOAD_DONE &&
            (old->state == SW_UPLOAD_RECEIVING || job == all->current))
            sw_read_abandon(all, old);
    }
}

bool sw_read_is_obsolete(const struct sw_upload_job *job)
{
    if (!sw_upload_is_read(job))
        return false;
    for (const struct sw_upload_job *later = job->next; later != NULL; later = later->next) {
        if (is_same_series(job, later) &&
            (job->succeeded != 0 ? later->succeeded != 0
                                 : has_outcome(later) || !has_outcome(job) || job->is_trial))
            return true;
    }
    return false;
}

void sw_read_follow_last(struct sw_uploads *all, struct sw_upload_job *job)
{
    const struct sw_upload_job *last = last_success(all, job->subscription);
    const enum sw_language before = sw_language_use((enum sw_language)job->language);
    struct sw_str rest = last == NULL ? SW_STR("") : last->columns;
    struct sw_json *summary;
    struct sw_str title;

    if (sw_json_parse(&job->arena, job->summary, &summary, NULL) == SW_OK)
        job->columns =
            sw_arena_printf(&job->arena, "\n%.*s", SW_STR_ARG(sw_json_text(summary, "columns")));
    if (last != NULL)
        job->listed = sw_arena_str(&job->arena, last->listed);
    while (job->error.n == 0 && rest.n > 0 && sw_str_split(&rest, '\n', &title)) {
        if (title.n == 0 ||
            sw_str_has(job->columns, sw_arena_printf(&job->arena, "\n%.*s\n", SW_STR_ARG(title)).p))
            continue;
        job->is_confirmed = false;
        job->error = sw_arena_printf(&job->arena,
                                     _("the table no longer has the column %.*s, which can alter "
                                       "figures; bring it back, or confirm this read"),
                                     SW_STR_ARG(title));
    }
    sw_language_use(before);
    sw_read_supersede(all, job);
}

struct sw_str sw_read_missed(const struct sw_uploads *all, const struct sw_upload_job *job)
{
    const struct sw_upload_job *last = last_success(all, job->subscription);

    return last == NULL ? SW_STR("") : last->missing_keys;
}

/* ---- refused rows ------------------------------------------------------------------------- */

/* Returns the hash of a refused row's cells, with which its record begins. */
static struct sw_str key_of(struct sw_str record)
{
    return sw_str_drop_front(&record, "{\"" SW_ROW_REFUSED_KEY "\":\"")
               ? sw_str_sub(record, 0, SW_MATCH_SIZE - 1)
               : SW_STR("");
}

/* Takes the next line of job->listed: a row's key, and the window of the read that listed it. */
static bool take_listed(struct sw_str *rest, struct sw_str *key, int64_t *since)
{
    struct sw_str line;

    return rest->n > 0 && sw_str_split(rest, '\n', &line) && sw_str_split(&line, ' ', key) &&
           sw_str_int(line, since);
}

void sw_read_select_records(struct sw_upload_job *job)
{
    struct sw_intern known = {0}, present = {0};
    struct sw_buf records = {0}, listed = {0};
    struct sw_packet packet;
    struct sw_str rest, key;
    int64_t since;

    for (rest = job->listed; take_listed(&rest, &key, &since);)
        sw_intern_add(&known, key);
    for (rest = sw_buf_view(&job->records); sw_packet_take(&rest, &packet) == SW_OK;) {
        key = key_of(packet.text);
        if (sw_intern_find(&known, key) != SW_NONE) {
            sw_intern_add(&present, key);
            continue;
        }
        sw_packet_put(&records, packet);
        if (listed.n + job->listed.n < LISTED_BYTES && sw_match_id_parse(key, &(uint64_t){0}))
            sw_buf_printf(&listed, "%.*s %lld\n", SW_STR_ARG(key), (long long)job->since);
    }
    for (rest = job->listed; take_listed(&rest, &key, &since);) {
        /* A row that a shorter window lacks may still be in the table. */
        if (sw_intern_find(&present, key) != SW_NONE || job->since > since)
            sw_buf_printf(&listed, "%.*s %lld\n", SW_STR_ARG(key), (long long)since);
        else
            sw_packet_put(&records, (struct sw_packet){.kind = SW_PACKET_EVENT,
                                                       .text = sw_arena_printf(
                                                           &job->arena,
                                                           "{\"" SW_ROW_RESUBMITTED "\":\"%.*s\"}",
                                                           SW_STR_ARG(key))});
    }
    sw_buf_free(&job->records);
    job->records = records;
    job->listed = sw_buf_move(&listed, &job->arena);
    sw_intern_free(&known);
    sw_intern_free(&present);
}

/* ---- status ------------------------------------------------------------------------------- */

enum { TWO_DAYS = 2 * 86400 }; /* for a read that does not say when the next one comes */

bool sw_subscription_forget(struct sw_uploads *all, struct sw_str name)
{
    bool is_known = false;

    for (struct sw_upload_job *job = all->first; job != NULL; job = job->next) {
        if (!sw_upload_is_read(job) || !sw_str_eq(job->subscription, name) || !has_outcome(job) ||
            job == all->current)
            continue;
        is_known = true;
        job->succeeded = 0;
        sw_upload_move(all, job, SW_UPLOAD_CANCELLED);
    }
    return is_known;
}

struct sw_subscription_status *sw_subscription_statuses(const struct sw_uploads *all,
                                                        struct sw_arena *arena)
{
    struct sw_subscription_status *first = NULL;

    for (const struct sw_upload_job *job = all->first; job != NULL; job = job->next) {
        struct sw_subscription_status **link = &first, *s;

        if (!sw_upload_is_read(job) || job->is_trial || !has_outcome(job))
            continue;
        while (*link != NULL && !sw_str_eq((*link)->name, job->subscription))
            link = &(*link)->next;
        if (*link == NULL)
            *link = SW_ARENA_NEW(arena, struct sw_subscription_status);
        s = *link;
        s->name = job->subscription;
        s->feed = job->folder;
        s->layout = job->feed;
        s->read_at = job->created;
        s->overdue_at =
            job->created + (job->next_within > 0 ? job->next_within : TWO_DAYS) * SW_SECOND;
        s->error = job->error;
        if (job->succeeded == 0)
            continue;
        s->succeeded_at = job->succeeded;
        s->rows = job->rows;
        s->refused = job->count[SW_OUTCOME_REFUSED];
        s->unregistered = job->count[SW_OUTCOME_UNREGISTERED];
        s->missing = job->missing;
    }
    return first;
}
