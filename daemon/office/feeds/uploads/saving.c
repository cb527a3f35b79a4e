/* saving.c - writes the records of uploads on a thread, because a sync can take longer than the
 * loop may wait.
 *
 * A round takes all records that have changed, and runs on a thread of its own, which touches
 * nothing but that round. Records that change meanwhile go into the next round. */
#include "base/os/file.h"
#include "base/os/log.h"
#include "office/feeds/uploads/uploads_internal.h"
#include <fcntl.h>
#include <pthread.h>
#include <signal.h>
#include <stdlib.h>
#include <unistd.h>

struct record {
    struct sw_upload_job *job; /* for the loop only */
    struct sw_buf sealed;
    struct sw_buf path, sent_path; /* of the record, and of the file as it was sent */
    struct sw_buf rows_path;       /* of the rows to delete; empty for an unfinished upload */
    bool keeps_file;
    enum sw_code rc;
    struct sw_err err;
};

struct sw_saving {
    struct sw_uploads *all;
    struct ev_loop *loop;
    SW_ROWS(struct record) records;
    pthread_t thread;
    bool has_thread;
    ev_async done;
};

/* Syncs each upload's file before its record, so that no record outlives the bytes it counts. The
 * rows of a finished upload are deleted here too, because deleting a large file waits for the disk.
 */
static void *write_records(void *round)
{
    struct sw_saving *s = round;

    for (uint32_t i = 0; i < s->records.n; i++) {
        struct record *r = &s->records.at[i];
        int sent = r->keeps_file ? open(r->sent_path.p, O_WRONLY | O_CLOEXEC) : -1;

        if (!r->keeps_file)
            unlink(r->sent_path.p);
        if (sent >= 0) {
            fdatasync(sent);
            close(sent);
        }
        if (r->rows_path.n > 0)
            unlink(r->rows_path.p);
        if (r->rc == SW_OK)
            r->rc = sw_file_replace(r->path.p, sw_buf_view(&r->sealed), &r->err);
    }
    ev_async_send(s->loop, &s->done);
    return NULL;
}

static void add_record(struct sw_saving *s, struct sw_upload_job *job)
{
    struct record *r = SW_ADD(s->records);
    struct sw_buf text = {0};

    *r = (struct record){.job = job, .keeps_file = job->has_file != 0};
    sw_upload_put_record(job, &text);
    r->rc =
        sw_sealed_whole(s->all, job->id, SW_PART_RECORD, sw_buf_view(&text), &r->sealed, &r->err);
    sw_sealed_path(s->all, job->id, SW_PART_RECORD, &r->path);
    sw_sealed_path(s->all, job->id, SW_PART_FILE, &r->sent_path);
    if (job->state >= SW_UPLOAD_DONE)
        sw_sealed_path(s->all, job->id, SW_PART_ROWS, &r->rows_path);
    sw_buf_free(&text);
    job->has_changed = false;
    job->is_being_saved = true;
}

/* Waits for the current round, logs its failures and frees it. */
static void end_round(struct sw_uploads *all)
{
    struct sw_saving *s = all->saving;

    if (s->has_thread)
        pthread_join(s->thread, NULL);
    ev_async_stop(s->loop, &s->done);
    for (uint32_t i = 0; i < s->records.n; i++) {
        struct record *r = &s->records.at[i];

        if (r->rc != SW_OK)
            sw_log(SW_LOG_ERROR, "upload", "a record was not saved", "upload=%lld error=\"%s\"",
                   (long long)r->job->id, r->err.text);
        r->job->is_being_saved = false;
        sw_buf_free(&r->sealed);
        sw_buf_free(&r->path);
        sw_buf_free(&r->sent_path);
        sw_buf_free(&r->rows_path);
    }
    free(s->records.at);
    free(s);
    all->saving = NULL;
}

static void start_round(struct sw_uploads *all);

static void on_done(struct ev_loop *loop, ev_async *w, int events)
{
    struct sw_uploads *all = SW_CONTAINER(w, struct sw_saving, done)->all;

    (void)loop;
    (void)events;
    end_round(all);
    start_round(all);
    sw_uploads_saved(all);
}

/* Starts a round if any record has changed. Without a thread to be had, writes them at once. */
static void start_round(struct sw_uploads *all)
{
    struct sw_saving *s = sw_calloc(1, sizeof(*s));
    sigset_t signals, before;

    *s = (struct sw_saving){.all = all, .loop = all->loop};
    for (struct sw_upload_job *job = all->first; job != NULL; job = job->next) {
        if (job->has_changed)
            add_record(s, job);
    }
    if (s->records.n == 0) {
        free(s);
        return;
    }
    all->saving = s;
    ev_async_init(&s->done, on_done);
    ev_async_start(s->loop, &s->done);
    sigfillset(&signals); /* only the loop's thread handles signals */
    pthread_sigmask(SIG_SETMASK, &signals, &before);
    s->has_thread = pthread_create(&s->thread, NULL, write_records, s) == 0;
    pthread_sigmask(SIG_SETMASK, &before, NULL);
    if (!s->has_thread)
        write_records(s);
}

void sw_upload_save(struct sw_uploads *all, struct sw_upload_job *job)
{
    job->has_changed = true;
    if (all->saving == NULL)
        start_round(all);
    if (all->is_stopping)
        sw_saving_finish(all);
}

bool sw_upload_is_saved(const struct sw_upload_job *job)
{
    return !job->has_changed && !job->is_being_saved;
}

void sw_saving_finish(struct sw_uploads *all)
{
    while (all->saving != NULL) {
        end_round(all);
        start_round(all);
    }
}
