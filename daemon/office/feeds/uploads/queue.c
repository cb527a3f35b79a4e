/* queue.c - the life cycle of uploads: what is worked on next, what continues after a start or a
 * restore, and when files are deleted. */
#include "base/os/clock.h"
#include "base/os/log.h"
#include "core/engine/erase/erase.h"
#include "core/engine/evaluate/evaluate.h"
#include "core/engine/feeds/imports.h"
#include "office/feeds/uploads/repeats.h"
#include "office/feeds/uploads/uploads_internal.h"
#include "service/config/config.h"
#include "service/loop/rehearsal.h"
#include <stdlib.h>

/* An upload's file is deleted this long after its last change. */
#define KEPT (31 * 86400 * SW_SECOND)
/* An upload is given up if no bytes arrive, or if nobody confirms it, for this long. */
#define RECEIVING_PATIENCE (3600 * SW_SECOND)
#define READY_PATIENCE     (14 * 86400 * SW_SECOND)
#define RETRY              (5 * SW_SECOND)
/* The time for reading a preview that has an emergency, before officers are texted. */
#define EMERGENCY_PATIENCE (600 * SW_SECOND)
/* Beyond these totals, the oldest finished uploads are deleted early. */
#define KEPT_BYTES ((int64_t)4 << 30)
enum { KEPT_UPLOADS = 2000, STARTS_MAX = 5 };

static void advance(struct sw_uploads *all);

/* ---- waiting calls ------------------------------------------------------------------------ */

static bool is_at_rest(const struct sw_upload_job *job)
{
    return job->state == SW_UPLOAD_RECEIVING || job->state >= SW_UPLOAD_DONE ||
           (job->state == SW_UPLOAD_READY && !job->is_confirmed);
}

static bool must_wait(const struct sw_upload_waiter *w)
{
    return !sw_upload_is_saved(w->job) || (!w->is_due && !is_at_rest(w->job));
}

bool sw_upload_wait(struct sw_uploads *all, struct sw_upload_waiter waiter)
{
    if (!must_wait(&waiter))
        return false;
    *SW_ADD(all->waiters) = waiter;
    return true;
}

/* Answers the waiting calls whose upload is saved and at rest. With `is_time_up`, the others stop
 * waiting for their upload to come to rest. */
static void answer_waiters(struct sw_uploads *all, bool is_time_up)
{
    for (uint32_t i = all->waiters.n; i-- > 0;) {
        struct sw_upload_waiter w;

        all->waiters.at[i].is_due |= is_time_up;
        w = all->waiters.at[i];
        if (must_wait(&w))
            continue;
        all->waiters.at[i] = all->waiters.at[--all->waiters.n];
        w.answer(w.client, w.job);
    }
}

/* ---- states ------------------------------------------------------------------------------- */

static sw_time time_of(const struct sw_uploads *all)
{
    return sw_realtime() - (all->service == NULL ? 0 : sw_service_leap(all->service));
}

void sw_upload_move(struct sw_uploads *all, struct sw_upload_job *job, enum sw_upload_state state)
{
    job->state = state;
    job->changed = time_of(all);
    if (all->current == job) {
        sw_parsing_stop(all);
        sw_planning_stop(all);
        sw_previewing_stop(all);
        all->current = NULL;
    }
    if (state == SW_UPLOAD_DONE || state == SW_UPLOAD_CANCELLED)
        job->emergency = SW_STR("");
    else if (job->emergency.n > 0 && job->emergency_at == 0)
        job->emergency_at = job->changed;
    if (state != SW_UPLOAD_READY || !job->is_confirmed)
        sw_repeats_discard(all, job);
    if (state >= SW_UPLOAD_DONE) {
        job->has_file &= !sw_upload_is_read(job);
        sw_buf_free(&job->refused);
        /* A failed dry run causes no warning, because its user sees the error. */
        sw_log(state == SW_UPLOAD_FAILED && job->is_confirmed ? SW_LOG_WARN : SW_LOG_INFO, "upload",
               "finished", "upload=%lld state=%s rows=%lld refused=%lld", (long long)job->id,
               sw_upload_state_type.choices[state].name, (long long)job->rows,
               (long long)job->count[SW_OUTCOME_REFUSED]);
    }
    if (state == SW_UPLOAD_CANCELLED) {
        sw_sealed_delete(all, job->id, SW_PART_FILE);
        sw_sealed_delete(all, job->id, SW_PART_PREVIEW);
        job->has_file = false;
        job->preview = job->refusals = job->changes = job->error = job->sample = SW_STR("");
        /* Release the key of a file that never arrived, so that its sender can start again. */
        if (job->received < job->size)
            job->key = SW_STR("");
    }
    sw_upload_save(all, job);
}

void sw_uploads_saved(struct sw_uploads *all)
{
    if (sw_service_is_rebuilding(all->service))
        return; /* on_tick() catches up */
    answer_waiters(all, false);
    advance(all);
}

void sw_upload_fail(struct sw_uploads *all, struct sw_upload_job *job, struct sw_str why)
{
    job->error = sw_arena_str(&job->arena, why);
    sw_upload_move(all, job, SW_UPLOAD_FAILED);
}

static void forget_rows(struct sw_upload_job *job)
{
    job->rows = 0;
    memset(job->count, 0, sizeof(job->count));
    sw_buf_free(&job->refused);
    job->preview = job->refusals = SW_STR("");
}

/* Reports a department's table that fits no layout, or cannot even be opened. */
static void note_unread_table(struct sw_uploads *all, const struct sw_upload_job *job)
{
    if (job->folder.n > 0 && job->is_confirmed && !job->is_backfill &&
        (job->sample.n > 0 || (job->size > 0 && !sw_upload_is_read(job))))
        sw_service_note_unread_table(all->service, job->folder, sw_upload_is_read(job));
}

static void on_dry_run_done(struct sw_uploads *all, struct sw_str error)
{
    struct sw_upload_job *job = all->current;

    if (error.n > 0) {
        forget_rows(job);
        note_unread_table(all, job);
        sw_upload_fail(all, job, error);
        return;
    }
    job->parser_refused_bytes = job->refused.n;
    if (sw_upload_is_read(job))
        sw_read_follow_last(all, job);
    sw_upload_list_refusals(job);
    if (job->is_confirmed && !sw_upload_changes_register(job))
        sw_upload_move(all, job, SW_UPLOAD_READY);
    else
        sw_previewing_start(all);
}

static void on_rows_read(struct sw_uploads *all, struct sw_str error)
{
    if (error.n > 0)
        on_dry_run_done(all, error);
    else
        sw_planning_finish(all, on_dry_run_done);
}

/* Starts the parser, unless the upload only declares earlier ones to be a whole list. That gets an
 * import id of its own, by which its endings can be retracted. */
static void read_rows(struct sw_uploads *all, struct sw_upload_job *job)
{
    char import[SW_MATCH_SIZE];

    if (job->size > 0 || job->parts.n == 0) {
        sw_parsing_start(all, on_rows_read);
        return;
    }
    sw_import_id(
        sw_arena_printf(&job->arena, "%lld %lld", (long long)job->id, (long long)job->created),
        import);
    job->summary = sw_arena_printf(&job->arena, "{\"import\":\"%s\"}", import);
    sw_sealed_delete(all, job->id, SW_PART_ROWS);
    on_rows_read(all, SW_STR(""));
}

static void on_records_made(struct sw_uploads *all, struct sw_str error)
{
    if (error.n == 0)
        sw_upload_list_refusals(all->current);
    sw_apply_records(all);
}

/* Logs one warning if an applied upload had refused rows or unreadable cells, and counts the cells.
 * The reasons quote cells, so the log only says where they are listed. */
static void report_faults(struct sw_uploads *all, struct sw_upload_job *job)
{
    const struct sw_str feed = job->folder;
    struct sw_json *summary;
    int64_t ignored = 0;

    if (sw_json_parse(&job->arena, job->summary, &summary, NULL) == SW_OK)
        ignored = sw_json_int(summary, "ignored");
    if (ignored > 0)
        sw_service_count_ignored(all->service, feed, (uint64_t)ignored);
    if (ignored > 0 || job->count[SW_OUTCOME_REFUSED] > 0)
        sw_log(SW_LOG_WARN, "upload", "a table has faults, which `upload show` lists",
               "upload=%lld feed=%.*s refused_rows=%lld ignored_cells=%lld", (long long)job->id,
               SW_STR_ARG(feed), (long long)job->count[SW_OUTCOME_REFUSED], (long long)ignored);
}

void sw_upload_applied(struct sw_uploads *all, struct sw_str later)
{
    struct sw_upload_job *job = all->current;

    sw_upload_list_refusals(job);
    if (later.n == 0) {
        sw_service_end_table(all->service);
        report_faults(all, job);
    }
    if (later.n > 0 && (job->folder.n == 0 || job->is_posted)) {
        /* The upload came from no folder or reader, so a user is waiting for it. Report the reason
         * instead of retrying. */
        sw_upload_fail(
            all, job,
            sw_arena_printf(&job->arena, _("%s; not finished, import it again"), later.p));
    } else if (later.n > 0) {
        job->waiting = later;
        job->not_before = sw_monotonic() + RETRY;
        sw_upload_move(all, job, SW_UPLOAD_READY);
    } else if (job->refused.n > 0) {
        sw_parsing_start_records(all, on_records_made);
    } else if (sw_upload_is_read(job)) {
        sw_apply_records(all);
    } else {
        sw_upload_conclude(all);
    }
}

void sw_upload_conclude(struct sw_uploads *all)
{
    struct sw_upload_job *job = all->current;

    if (sw_upload_is_read(job)) {
        job->succeeded = time_of(all);
        job->error = SW_STR("");
    }
    sw_upload_move(all, job, SW_UPLOAD_DONE);
}

bool sw_upload_is_stale(const struct sw_uploads *all, const struct sw_upload_job *job)
{
    return sw_upload_changes_register(job) &&
           job->register_version != sw_register_version(sw_service_engine(all->service));
}

/* Starts reading or applying the oldest upload that is queued or confirmed, unless another upload
 * is in progress. It waits until all records are saved and reported, so that a start after a crash
 * knows about all work that was begun. */
static void advance(struct sw_uploads *all)
{
    if (all->is_stopping || !sw_uploads_report(all))
        return;
    for (struct sw_upload_job *job = all->first;
         job != NULL && all->current == NULL && all->saving == NULL; job = job->next) {
        bool is_due =
            job->state == SW_UPLOAD_READY && job->is_confirmed && job->not_before <= sw_monotonic();

        if (is_due && sw_upload_is_stale(all, job)) {
            /* The dry run is repeated, and a suspicious result has to be confirmed again. */
            job->is_reviewed = false;
            job->state = SW_UPLOAD_QUEUED;
            sw_upload_save(all, job);
        }
        if (job->state == SW_UPLOAD_QUEUED) {
            all->current = job;
            job->state = SW_UPLOAD_READING;
            job->sample = job->summary = job->draft = SW_STR("");
            job->awaits_layout = false;
            forget_rows(job);
            sw_repeats_discard(all, job);
            sw_planning_start(all);
            read_rows(all, job);
        } else if (is_due && job->needs_recheck) {
            all->current = job;
            job->state = SW_UPLOAD_READING;
            sw_previewing_start(all);
        } else if (is_due) {
            all->current = job;
            job->state = SW_UPLOAD_APPLYING;
            sw_service_begin_table(all->service, &all->source, job->rows);
            sw_apply_start(all);
        }
    }
}

/* ---- expiry and erasure ------------------------------------------------------------------- */

int64_t sw_uploads_erasures(const struct sw_uploads *all)
{
    const struct sw_engine *engine = sw_service_engine(all->service);
    uint64_t sum = 0;
    uint32_t at = 0;
    uint64_t key;
    sw_time when;

    while (sw_engine_erased(engine, &at, &key, &when))
        sum += key + (uint64_t)(when / SW_SECOND);
    return (int64_t)(sum >> 1);
}

static void free_job(struct sw_upload_job *job)
{
    sw_buf_free(&job->refused);
    sw_buf_free(&job->records);
    sw_arena_free(&job->arena);
    free(job);
}

/* Gives up an upload whose rows are not in the log. It stays listed as failed, with the translation
 * of `why`, and its sender is asked for the file again (takeover.c). */
static void give_up(struct sw_uploads *all, struct sw_upload_job *job, const char *why)
{
    const enum sw_language before = sw_language_use((enum sw_language)job->language);

    job->is_lost |= job->state != SW_UPLOAD_FAILED && !sw_upload_is_read(job) && !job->is_trial;
    sw_upload_fail(all, job, sw_str(_(why)));
    sw_language_use(before);
}

static void delete_contents(struct sw_uploads *all, struct sw_upload_job *job)
{
    sw_sealed_delete(all, job->id, SW_PART_FILE);
    sw_sealed_delete(all, job->id, SW_PART_PREVIEW);
    job->has_file = false;
    sw_upload_clear_texts(all, job);
}

/* Deletes an imported file and its quoted cells. Its name and sender stay, because a clerk who
 * wants to retract the import has to recognise it. */
static void expire_contents(struct sw_uploads *all, struct sw_upload_job *job)
{
    const struct sw_str name = job->name;

    delete_contents(all, job);
    job->name = name;
    sw_upload_save(all, job);
}

/* Reports the emergency in an upload that is not being stored. Skips trials and the operator's dry
 * runs, which are not meant to be confirmed. Returns false if that has to wait. */
static bool report_emergency(struct sw_uploads *all, struct sw_upload_job *job)
{
    if (job->emergency.n == 0 || job->is_emergency_reported || job->is_trial ||
        (job->is_confirmed && job->state != SW_UPLOAD_FAILED) ||
        (job->caller == SW_CALLER_LOCAL && !sw_upload_is_read(job)))
        return true;
    job->is_emergency_reported = sw_service_note_unconfirmed(all->service, job->emergency);
    return job->is_emergency_reported;
}

/* Deletes the file of an idle upload, and all stored data that may quote the file. A file cannot be
 * searched reliably for one family, so an erasure removes every file that arrived before the
 * erasure. */
static void erase_contents(struct sw_uploads *all, struct sw_upload_job *job, int64_t erasures)
{
    if (job->state == SW_UPLOAD_RECEIVING) /* its sender's next piece is refused */
        sw_upload_move(all, job, SW_UPLOAD_CANCELLED);
    delete_contents(all, job);
    job->erasures = erasures;
    if (job->state == SW_UPLOAD_READY || job->state == SW_UPLOAD_FAILED)
        give_up(all, job, N_("an erasure of personal data has deleted this file; send it again"));
    else
        sw_upload_save(all, job);
}

static bool is_abandoned(const struct sw_upload_job *job, sw_time now)
{
    return job->state < SW_UPLOAD_DONE && is_at_rest(job) &&
           now - job->changed > (job->state == SW_UPLOAD_RECEIVING || job->is_trial
                                     ? RECEIVING_PATIENCE
                                     : READY_PATIENCE);
}

static bool is_awaited(const struct sw_uploads *all, const struct sw_upload_job *job)
{
    for (uint32_t i = 0; i < all->waiters.n; i++) {
        if (all->waiters.at[i].job == job)
            return true;
    }
    return false;
}

/* What the uploads of one kind take up. Each kind has the limits to itself, so that programs cannot
 * push out people's files. */
struct usage {
    int64_t uploads, bytes;
};
enum { FILES, POSTS, READS, KINDS };

static size_t kind_of(const struct sw_upload_job *job)
{
    return sw_upload_is_read(job) ? READS : job->is_posted ? POSTS : FILES;
}

/* Returns how long an upload's record is kept after its last change. */
static sw_time record_lifetime(const struct sw_upload_job *job)
{
    if (sw_upload_is_sample(job))
        return job->state == SW_UPLOAD_CANCELLED ? 0 : RECEIVING_PATIENCE;
    return kind_of(job) == FILES && job->state == SW_UPLOAD_DONE ? IMPORT_DAYS * (86400 * SW_SECOND)
                                                                 : KEPT;
}

void sw_uploads_sweep(struct sw_uploads *all)
{
    int64_t erasures = all->first == NULL ? 0 : sw_uploads_erasures(all);
    sw_time now = time_of(all);
    struct usage usage[KINDS] = {{0}};

    for (struct sw_upload_job *job = all->first; job != NULL; job = job->next) {
        if (is_abandoned(job, now) && job->state == SW_UPLOAD_READY && !sw_upload_is_read(job) &&
            !job->is_trial)
            give_up(all, job, N_("nobody confirmed this file in time; retry or cancel it"));
        else if (is_abandoned(job, now))
            sw_upload_move(all, job, SW_UPLOAD_CANCELLED);
        if (job->erasures != erasures && is_at_rest(job) && report_emergency(all, job))
            erase_contents(all, job, erasures);
        if (job->has_file && record_lifetime(job) > KEPT && now - job->changed >= KEPT)
            expire_contents(all, job);
        usage[kind_of(job)].uploads++;
        usage[kind_of(job)].bytes += job->has_file ? job->received : 0;
    }
    for (struct sw_upload_job **link = &all->first; *link != NULL;) {
        struct sw_upload_job *job = *link;
        struct usage *used = &usage[kind_of(job)];

        if (job->state < SW_UPLOAD_DONE || !sw_upload_is_saved(job) ||
            (now - job->changed < record_lifetime(job) && used->uploads <= KEPT_UPLOADS &&
             used->bytes <= KEPT_BYTES && !sw_read_is_obsolete(job)) ||
            is_awaited(all, job)) {
            link = &job->next;
            continue;
        }
        for (int part = SW_PARTS; part-- > 0;)
            sw_sealed_delete(all, job->id, (enum sw_upload_part)part);
        used->uploads--;
        used->bytes -= job->has_file ? job->received : 0;
        *link = job->next;
        free_job(job);
    }
}

/* Stores in each upload's record whether its import was retracted, because the engine loses that
 * information when an older backup is restored. */
static void note_retractions(struct sw_uploads *all)
{
    for (struct sw_upload_job *job = all->first; job != NULL; job = job->next) {
        enum sw_import_standing standing;
        char id[SW_MATCH_SIZE];

        if (job->state != SW_UPLOAD_DONE)
            continue;
        if (job->import == 0) {
            sw_upload_import_id(all, job, id);
            if (!sw_match_id_parse(sw_str(id), &job->import))
                continue;
        }
        standing = sw_import_standing(sw_service_engine(all->service), job->import);
        if (standing == SW_IMPORT_UNKNOWN || job->is_retracted == (standing == SW_IMPORT_RETRACTED))
            continue;
        job->is_retracted = standing == SW_IMPORT_RETRACTED;
        sw_upload_save(all, job);
    }
}

/* Reports the emergencies in uploads that have stayed unconfirmed for too long. */
static void report_unconfirmed(struct sw_uploads *all)
{
    for (struct sw_upload_job *job = all->first; job != NULL; job = job->next) {
        if (time_of(all) - job->emergency_at >= EMERGENCY_PATIENCE)
            report_emergency(all, job);
    }
}

static void on_tick(struct ev_loop *loop, ev_timer *w, int events)
{
    struct sw_uploads *all = SW_CONTAINER(w, struct sw_uploads, tick);

    (void)loop;
    (void)events;
    if (sw_service_is_rebuilding(all->service))
        return;
    answer_waiters(all, true);
    sw_uploads_sweep(all);
    note_retractions(all);
    report_unconfirmed(all);
    advance(all);
}

struct sw_upload_job *sw_upload_find(const struct sw_uploads *all, int64_t id)
{
    struct sw_upload_job *job = all->first;

    while (job != NULL && job->id != id)
        job = job->next;
    return job;
}

struct sw_upload_job *sw_upload_add(struct sw_uploads *all)
{
    struct sw_upload_job **end = &all->first;

    while (*end != NULL)
        end = &(*end)->next;
    *end = sw_calloc(1, sizeof(**end));
    (*end)->id = ++all->last_id;
    (*end)->created = (*end)->changed = time_of(all);
    (*end)->erasures = sw_uploads_erasures(all);
    (*end)->has_file = true;
    return *end;
}

/* ---- starting and stopping ---------------------------------------------------------------- */

/* Lists a finished upload as failed if the last restore of a backup has lost its rows, and asks its
 * sender for the file again. An operator's own imports are left out: the operator may have restored
 * the backup in order to undo one. */
static void report_if_lost(struct sw_uploads *all, struct sw_upload_job *job)
{
    const struct sw_engine *engine = sw_service_engine(all->service);
    sw_time restored = sw_engine_restored(engine).at;

    if (job->state != SW_UPLOAD_DONE || job->is_retracted ||
        (job->caller == SW_CALLER_LOCAL && job->folder.n == 0) || job->changed >= restored ||
        job->changed < sw_engine_resend_from(engine))
        return;
    if (sw_upload_is_read(job))
        job->listed = SW_STR(""); /* the next read brings the rows, and lists the refused ones */
    else
        give_up(all, job, N_("a restore has lost this import; send the file again"));
}

/* Queues the uploads that the last run left unfinished; rows that were already stored are detected
 * as duplicates. The upload that was in progress fails after STARTS_MAX restarts, because it may be
 * what crashes the daemon. The service sets single rows aside, but not a file full of them, nor one
 * that crashes its plan. */
static void resume(struct sw_uploads *all)
{
    struct sw_upload_job *suspect = NULL;

    for (struct sw_upload_job *job = all->first; job != NULL; job = job->next) {
        if (suspect == NULL && !is_at_rest(job))
            suspect = job;
        else if (!is_at_rest(job))
            job->is_reviewed = false; /* the uploads before it may change the register */
        if (job->state < SW_UPLOAD_DONE)
            job->state = SW_UPLOAD_QUEUED;
        report_if_lost(all, job);
    }
    if (suspect != NULL && ++suspect->starts >= STARTS_MAX)
        sw_upload_fail(all, suspect,
                       sw_str(_("the service stopped several times while it imported this file; "
                                "rows may be missing, so import it again")));
    else if (suspect != NULL)
        sw_upload_save(all, suspect);
}

/* Loads the keys of the kept files, and completes a rotation that a crash interrupted. */
static void load_keys(struct sw_uploads *all)
{
    const struct sw_registry *r = sw_engine_registry(sw_service_engine(all->service));
    struct sw_buf path = {0};
    struct sw_err err;

    sw_buf_printf(&path, "%s.keys", all->folder);
    if (sw_file_keys_load(&all->keys, path.p, all->config->key_file, r->key, &err) != SW_OK)
        sw_log(SW_LOG_ERROR, "upload", "keys of kept files cannot be read", "error=\"%s\"",
               err.text);
    if (sw_file_keys_renew(all->keys, &err) != SW_OK)
        sw_log(SW_LOG_WARN, "upload", "the keys of kept files cannot be renewed", "error=\"%s\"",
               err.text);
    sw_buf_free(&path);
}

struct sw_uploads *sw_uploads_start(const struct sw_config *config, struct ev_loop *loop,
                                    struct sw_service *service)
{
    struct sw_uploads *all = sw_calloc(1, sizeof(*all));
    struct sw_buf folder = {0};

    sw_buf_printf(&folder, "%s/uploads", config->data);
    all->config = config;
    all->loop = loop;
    all->service = service;
    all->folder = folder.p;
    load_keys(all);
    all->source = sw_apply_source(all);
    sw_uploads_load(all, sw_uploads_erasures(all));
    sw_uploads_sweep(all);
    sw_uploads_take_over(all);
    resume(all);
    ev_timer_init(&all->tick, on_tick, 0., 1.);
    ev_timer_start(loop, &all->tick);
    return all;
}

void sw_uploads_repeat_dry_run(struct sw_uploads *all)
{
    if (all->current != NULL && all->current->state == SW_UPLOAD_READING)
        sw_upload_move(all, all->current, SW_UPLOAD_QUEUED);
}

void sw_uploads_stop(struct sw_uploads *all)
{
    all->is_stopping = true;
    ev_timer_stop(all->loop, &all->tick);
    sw_parsing_stop(all);
    sw_planning_stop(all);
    sw_previewing_stop(all);
    sw_apply_stop(all);
    note_retractions(all);
    sw_saving_finish(all);
    answer_waiters(all, true);
}

void sw_uploads_free(struct sw_uploads *all)
{
    while (all->first != NULL) {
        struct sw_upload_job *job = all->first;

        all->first = job->next;
        free_job(job);
    }
    sw_file_keys_free(all->keys);
    free(all->waiters.at);
    free(all->correcting.at);
    free(all->folder);
    free(all);
}
