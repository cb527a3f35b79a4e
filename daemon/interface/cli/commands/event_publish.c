/* event_publish.c - `event publish` sends the events of a file or a pipe, one JSON text per line.
 * `event end-backfill` uses the same ZeroMQ protocol. */
#include "api/access/audit.h"
#include "base/os/file.h"
#include "base/text/i18n.h"
#include "core/model/events/import_id.h"
#include "event_upload_internal.h"
#include "service/intake/endpoints.h"
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

enum { READ_SIZE = 256 << 10, WAIT_SECONDS = 60 };

/* Reads a file or a pipe line by line. */
struct line_reader {
    const char *name;
    int fd;
    bool has_ended;
    struct sw_buf text;
    size_t at;            /* the offset of the first unread byte in `text` */
    uint64_t number;      /* line number of the line that was returned last, from 1 */
    struct sw_buf marked; /* that line, after the byte order mark with which the input began */
};

/* Returns whether read_more() would return without blocking. */
static bool is_ready(const struct line_reader *in)
{
    return poll(&(struct pollfd){.fd = in->fd, .events = POLLIN}, 1, 0) != 0;
}

/* Reads more input, and sets has_ended at its end. Returns SW_EIO on a read error. */
static enum sw_code read_more(struct line_reader *in, struct sw_err *err)
{
    ssize_t n;

    sw_buf_reserve(&in->text, READ_SIZE);
    in->text.n -= in->at;
    memmove(in->text.p, in->text.p + in->at, in->text.n);
    in->at = 0;
    do
        n = read(in->fd, in->text.p + in->text.n, READ_SIZE);
    while (n < 0 && errno == EINTR);
    if (n < 0)
        return sw_fail(err, SW_EIO, "%s: %s", in->name, _(strerror(errno)));
    in->text.n += (size_t)n;
    in->has_ended = n == 0;
    return SW_OK;
}

/* Points *line to the next complete line that the reader has buffered, trimmed and skipping blank
 * lines. Returns false if there is none until more input is read. */
static bool next_line(struct line_reader *in, struct sw_str *line)
{
    while (in->at < in->text.n) {
        struct sw_str rest = sw_str_sub(sw_buf_view(&in->text), in->at, in->text.n);

        sw_str_split(&rest, '\n', line);
        if (rest.p == NULL && !in->has_ended)
            return false;
        in->at = in->text.n - rest.n;
        in->number++;
        *line = sw_str_trim(*line);
        if (line->n > 0)
            return true;
    }
    return false;
}

/* Repeats the input's byte order mark before `line`, because the daemon decodes each event alone.
 */
static struct sw_str with_mark(struct line_reader *in, struct sw_str line)
{
    const bool has_mark = sw_str_drop_front(&line, "\xef\xbb\xbf");

    if (!has_mark && in->marked.n == 0)
        return line;
    sw_buf_clear(&in->marked);
    sw_buf_cstr(&in->marked, "\xef\xbb\xbf");
    sw_buf_str(&in->marked, line);
    return sw_buf_view(&in->marked);
}

/* Prepares to send the events in the file `path`. Derives from its contents the import id, by which
 * all its events can later be retracted together, and starts the progress bar. */
static void begin_file(struct sw_upload *u, const char *path, bool backfill)
{
    FILE *file = fopen(path, "re");
    struct sw_buf block = {0};
    uint64_t lines = 0;
    bool is_in_line = false; /* the previous block ended in a line, which is counted already */

    if (file == NULL)
        return;
    sw_buf_reserve(&block, SW_IMPORT_BLOCK);
    do {
        struct sw_str rest;
        struct sw_str line;

        block.n = fread(block.p, 1, SW_IMPORT_BLOCK, file);
        rest = sw_buf_view(&block);
        sw_import_id_add(rest, u->import);
        while (sw_str_split(&rest, '\n', &line)) {
            lines += line.n > 0 && !is_in_line;
            is_in_line = line.n > 0 && rest.p == NULL;
        }
    } while (block.n == SW_IMPORT_BLOCK);
    fclose(file);
    sw_buf_free(&block);
    sw_upload_begin_bar(u, backfill ? _("backfill") : _("events"), lines);
}

/* Sends each line of `in` to the daemon as an event, and returns false on an error. Whenever no
 * more input is ready, it waits for the daemon's answers, because the program that writes to the
 * pipe may be waiting for its events to be stored. */
static bool publish_lines(struct sw_upload *u, struct line_reader *in, bool backfill)
{
    struct sw_str line;
    struct sw_err err;
    bool good = true;

    if (in->fd != STDIN_FILENO && sw_file_is_regular(in->name))
        begin_file(u, in->name, backfill);
    while (good && !in->has_ended) {
        good = read_more(in, &err) == SW_OK;
        if (!good)
            sw_call_error(u->call, &err);
        while (good && next_line(in, &line))
            good = sw_upload_send(u, with_mark(in, line), in->number);
        if (good && (in->has_ended || !is_ready(in)))
            good = sw_upload_flush(u);
    }
    sw_buf_free(&in->marked);
    sw_upload_end_bar(u);
    return good;
}

/* Returns what is wrong with the combination of arguments, or NULL. */
static const char *usage_error(const struct sw_call *call, int64_t wait)
{
    bool has_key = sw_arg(call, "key").n > 0;

    if (wait < 1 || wait > INT32_MAX)
        return _("--wait is out of range");
    if (has_key != (sw_arg(call, "server_key").n > 0) ||
        (has_key && sw_arg(call, "endpoint").n == 0))
        return _("a secured connection needs --key, --server-key and --endpoint");
    return NULL;
}

/* Opens the input file of `event publish`, and loads the client's key if one is named. */
static enum sw_code open_files(struct sw_call *call, struct line_reader *in,
                               struct sw_publisher_conf *conf, struct sw_curve *key,
                               struct sw_err *err)
{
    in->name = sw_arg(call, "file").p;
    if (strcmp(in->name, "-") == 0)
        in->name = "stdin";
    else if ((in->fd = open(in->name, O_RDONLY | O_CLOEXEC)) < 0)
        return sw_fail(err, SW_EIO, "%s: %s", in->name, _(strerror(errno)));
    if (conf->server_key != NULL) {
        if (!sw_curve_is_key(sw_str(conf->server_key)))
            return sw_fail(err, SW_EINVALID,
                           _("%s: expected a key as shouwang feed keygen makes it, 40 characters"),
                           "--server-key");
        if (sw_curve_load(key, sw_arg(call, "key").p, err) != SW_OK)
            return err->code;
        conf->key = key;
    }
    return SW_OK;
}

enum sw_status sw_event_publish(struct sw_call *call)
{
    int64_t wait = sw_arg_number(call, "wait", WAIT_SECONDS);
    struct sw_publisher_conf conf = {.server_key = sw_arg(call, "server_key").p,
                                     .feed = sw_arg(call, "feed"),
                                     .backfill = sw_arg_flag(call, "backfill")};
    struct line_reader in = {.fd = STDIN_FILENO};
    struct sw_upload u;
    struct sw_curve key;
    struct sw_err err;
    bool good = false;

    if (usage_error(call, wait) != NULL)
        return sw_call_fail(call, SW_STATUS_BAD_ARGUMENTS, "%s", usage_error(call, wait));
    conf.account = sw_audit_local_account(call, getuid(), sw_str(getenv("SUDO_USER")));
    conf.patience = wait * SW_SECOND;
    if (open_files(call, &in, &conf, &key, &err) != SW_OK) {
        sw_call_error(call, &err);
    } else if (sw_upload_open(&u, call, conf)) {
        u.file = in.name;
        u.is_quiet = sw_arg_flag(call, "quiet");
        good = publish_lines(&u, &in, conf.backfill);
        sw_upload_finish(&u);
        if (good && sw_arg_flag(call, "allow_refused"))
            call->exit_code = 0;
    }
    if (in.fd > STDIN_FILENO)
        close(in.fd);
    sw_buf_free(&in.text);
    return good ? SW_STATUS_OK : SW_STATUS_FAILED;
}

enum sw_status sw_event_end_backfill(struct sw_call *call)
{
    struct sw_upload u;
    struct sw_err err;
    enum sw_code rc;

    if (!sw_upload_open(&u, call, (struct sw_publisher_conf){.backfill = false}))
        return SW_STATUS_FAILED;
    sw_upload_begin_bar(&u, _("backfill"), 0);
    rc = sw_publisher_end_backfill(u.publisher, &err);
    sw_upload_end_bar(&u);
    sw_publisher_close(u.publisher);
    if (rc != SW_OK)
        return sw_call_error(call, &err);
    sw_call_note(call, _("No backfill is running any more: the county follows the clock."));
    return SW_STATUS_OK;
}
