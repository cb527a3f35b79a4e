/* audit_queue.c - stores the audit records for which no caller waits, such as those of refusals and
 * of the command-line tool.
 *
 * A record is one line of JSON with "kind", "subject" and "data". The daemon collects the lines in
 * memory and submits them in the next turn of its loop. While the log cannot accept an event with
 * the current time (before the first import, during a backfill, or while the clock is in doubt),
 * they go to the file shouwang.audit beside the database. The CLI writes there too while the daemon
 * is down. The daemon moves that file into the log as soon as it can. */
#include "api/api.h"
#include "base/os/file.h"
#include "base/os/log.h"
#include "service/config/config.h"
#include <fcntl.h>
#include <unistd.h>

enum {
    QUEUE_BYTES_MAX = 4 << 20,
    LINES_PER_TURN = 200,
    FILE_MODE = 0660,
    /* a record that is stored more than this many seconds late gets the member "made", with its
     * original time */
    LATE_SECONDS = 5
};
#define FILE_FLAGS (O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC)

static void put_path(const struct sw_config *config, struct sw_buf *path)
{
    sw_buf_printf(path, "%s/shouwang.audit", config->data);
}

void sw_audit_line_put(struct sw_buf *out, const char *kind, struct sw_str subject,
                       const struct sw_json *data, sw_time at)
{
    struct sw_jw w = {.out = out};

    sw_jw_object(&w);
    sw_jw_member(&w, "kind", sw_str(kind));
    sw_jw_member(&w, "subject", subject);
    sw_jw_member_int(&w, "at", at);
    sw_jw_key(&w, "data");
    sw_jw_value(&w, data);
    sw_jw_end(&w);
    sw_buf_char(out, '\n');
}

bool sw_audit_file_append(const struct sw_config *config, struct sw_str lines)
{
    struct sw_buf path = {0};
    bool is_written;
    int fd;

    put_path(config, &path);
    fd = open(path.p, O_WRONLY | O_APPEND | O_CREAT | O_EXCL | FILE_FLAGS, FILE_MODE);
    is_written =
        fd < 0 || geteuid() != 0 || sw_file_inherit_owner(path.p, FILE_MODE, path.p, NULL) == SW_OK;
    if (fd < 0)
        fd = open(path.p, O_WRONLY | O_APPEND | FILE_FLAGS);
    is_written = is_written && fd >= 0 && sw_file_write_all(fd, lines.p, lines.n, NULL) == SW_OK;
    if (fd >= 0)
        close(fd);
    sw_buf_free(&path);
    return is_written;
}

/* Moves the lines of the file, if there is one, to the front of the queue. */
static void take_file(struct sw_api *api)
{
    struct sw_buf *queue = &api->calls->records;
    struct sw_buf path = {0};
    struct sw_buf lines = {0};

    put_path(api->config, &path);
    if (sw_file_is_regular(path.p) && sw_file_read(path.p, SIZE_MAX / 2, &lines, NULL) == SW_OK &&
        unlink(path.p) == 0) {
        sw_buf_char(&lines, '\n');
        sw_buf_str(&lines, sw_buf_view(queue));
        sw_buf_clear(queue);
        sw_buf_str(queue, sw_buf_view(&lines));
    }
    sw_buf_free(&lines);
    sw_buf_free(&path);
}

/* Submits one line as an event. Returns false if the service cannot take it yet. */
static bool submit_line(struct sw_api *api, struct sw_str line, sw_time now)
{
    static const struct sw_source source = {.name = "audit"};
    struct sw_call *call = sw_call_new(NULL, api, NULL);
    const struct sw_json *record = sw_call_parse(call, line);
    struct sw_json *data = sw_json_get(record, "data");
    sw_time at = sw_json_int(record, "at");
    char time[SW_RFC3339_SIZE];
    bool is_taken = true;

    if (data != NULL && data->kind == SW_JOBJECT) {
        struct sw_offer offer = {.source = &source, .kind = SW_IN_EVENT};
        struct sw_str type =
            sw_arena_printf(&call->arena, SW_PAGE "%.*s", SW_STR_ARG(sw_json_text(record, "kind")));

        if (at > 0 && at < now - LATE_SECONDS * SW_SECOND)
            sw_call_add_member(call, data, "made", SW_JSTRING, sw_rfc3339_format(at, 0, time));
        offer.body = sw_call_event(call, type.p, sw_json_text(record, "subject"), data, NULL);
        is_taken = sw_service_push(api->service, &offer);
    } else if (line.n > 0) {
        sw_log(SW_LOG_WARN, "audit", "a line of shouwang.audit is damaged and was skipped", NULL);
    }
    sw_call_free(call);
    return is_taken;
}

bool sw_audit_queue_is_live(const struct sw_api *api, sw_time *now)
{
    const struct sw_engine *engine = sw_service_engine(api->service);
    struct sw_service_counts counts;
    sw_time offset;

    *now = sw_service_clock(api->service, &offset);
    sw_service_count(api->service, &counts);
    return offset == 0 && !counts.store_full && sw_engine_day(engine) != SW_DAY_NEVER &&
           !sw_engine_in_backfill(engine);
}

/* Submits the oldest lines of the queue. Returns true if more could be submitted at once. */
static bool submit_some(struct sw_api *api, sw_time now)
{
    struct sw_buf *queue = &api->calls->records;
    size_t done = 0;
    int n = 0;

    for (; n < LINES_PER_TURN && done < queue->n; n++) {
        const char *end = memchr(queue->p + done, '\n', queue->n - done);

        if (!submit_line(api, (struct sw_str){queue->p + done, (size_t)(end - queue->p) - done},
                         now))
            break;
        done = (size_t)(end - queue->p) + 1;
    }
    queue->n -= done;
    if (done > 0)
        memmove(queue->p, queue->p + done, queue->n);
    return n == LINES_PER_TURN;
}

static void move_to_file(struct sw_api *api)
{
    struct sw_buf *queue = &api->calls->records;

    if (queue->n > 0 && sw_audit_file_append(api->config, sw_buf_view(queue)))
        sw_buf_clear(queue);
}

static void flush_soon(struct sw_api *api)
{
    ev_timer_stop(api->loop, &api->calls->flush);
    ev_timer_set(&api->calls->flush, 0., 1.);
    ev_timer_start(api->loop, &api->calls->flush);
}

static void on_flush(struct ev_loop *loop, ev_timer *w, int revents)
{
    struct sw_api *api = w->data;
    sw_time now;

    (void)loop;
    (void)revents;
    if (!sw_audit_queue_is_live(api, &now)) {
        move_to_file(api);
        return;
    }
    take_file(api);
    if (submit_some(api, now))
        flush_soon(api);
}

void sw_audit_queue_add(struct sw_api *api, struct sw_str line)
{
    if (api->calls->records.n + line.n > QUEUE_BYTES_MAX) {
        api->access.records_skipped++;
        return;
    }
    sw_buf_str(&api->calls->records, line);
    if (!ev_is_pending(&api->calls->flush))
        flush_soon(api);
}

void sw_audit_queue_start(struct sw_api *api)
{
    ev_timer_init(&api->calls->flush, on_flush, 0., 1.);
    api->calls->flush.data = api;
    ev_timer_start(api->loop, &api->calls->flush);
}

void sw_audit_queue_stop(struct sw_api *api)
{
    ev_timer_stop(api->loop, &api->calls->flush);
    move_to_file(api);
}
