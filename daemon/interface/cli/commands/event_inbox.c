/* event_inbox.c - `event import --watch`: passes the inbox's files to the daemon, and writes the
 * reports for the departments.
 *
 * It uses the daemon's inbox socket, on which nothing else can be done, and needs neither the
 * configuration nor the rules. */
#include "base/charset.h"
#include "base/crypt.h"
#include "base/log.h"
#include "event_import_internal.h"
#include "service/config/config.h"
#include <ctype.h>
#include <shouwang/base/mem.h>
#include <unistd.h>

enum { WAIT_SECONDS = 10, DIGITS_SHOWN = 6 };

struct watcher {
    struct sw_call *call;
    struct sw_err printed; /* the last problem that was printed, so that it is not repeated */
};

static void print_once(struct watcher *w, const struct sw_err *err)
{
    if (strcmp(w->printed.text, err->text) != 0)
        fprintf(stderr, "%sshouwang: %s\n", sw_log_priority(SW_LOG_WARN), err->text);
    w->printed = *err;
}

/* Appends a line of the report, with asterisks for what could be an identity or phone number. */
static void put_line(struct sw_buf *out, struct sw_str name, struct sw_str text)
{
    size_t digits = 0;

    sw_buf_printf(out, "%s: ", name.p);
    for (size_t i = 0; i <= text.n; i++) {
        bool is_digit = i < text.n && isdigit((unsigned char)text.p[i]) != 0;

        if (!is_digit && digits > DIGITS_SHOWN)
            memset(out->p + out->n - digits, '*', digits);
        digits = is_digit ? digits + 1 : 0;
        sw_buf_char(out, i < text.n ? text.p[i] : '\n');
    }
}

/* Writes the report on an upload. Refused rows appear by line only, because reasons quote cells. */
static void put_report(struct sw_buf *out, struct sw_str name, const struct sw_json *record)
{
    const struct sw_json *first = sw_json_first(record, "refusals");

    for (const struct sw_json *r = sw_json_first(record, "remarks"); r != NULL; r = r->next)
        put_line(out, name, r->text);
    if (sw_str_is(sw_transfer_state(record), "ready"))
        put_line(out, name, sw_str(_("received; the county has to confirm it")));
    else if (sw_str_is(sw_transfer_state(record), "done"))
        sw_transfer_put_counts(out, name.p, record);
    else
        put_line(out, name, sw_str(_("NOT IMPORTED")));
    if (sw_json_text(record, "error").n > 0)
        put_line(out, name, sw_json_text(record, "error"));
    if (first == NULL)
        return;
    sw_buf_printf(out, _("%s: refused lines:"), name.p);
    for (const struct sw_json *r = first; r != NULL; r = r->next)
        sw_buf_printf(out, " %lld", (long long)sw_json_int(r, "line"));
    sw_buf_printf(out, _("\n%s: the county has the reasons: shouwang upload refused %lld\n"),
                  name.p, (long long)sw_json_int(record, "upload"));
}

/* Returns a key that stays the same as long as the file does, so that an interrupted upload is
 * continued and not repeated. */
static struct sw_str key_of(struct sw_call *call, const struct sw_inbox_file *file, char out[65])
{
    const struct stat *st = &file->st;

    return sw_sha256_hex(sw_arena_printf(&call->arena, "%llu %lld %lld.%ld %s",
                                         (unsigned long long)st->st_ino, (long long)st->st_size,
                                         (long long)st->st_ctim.tv_sec, st->st_ctim.tv_nsec,
                                         file->name),
                         out);
}

static enum sw_inbox_outcome offer(void *ctx, struct sw_inbox_file *file)
{
    struct watcher *w = ctx;
    struct sw_call *call = w->call;
    struct sw_arena saved = call->arena;
    struct sw_transfer t = {.fd = file->fd, .st = file->st, .stop = file->stop};
    enum sw_inbox_outcome outcome = SW_INBOX_LATER;
    enum sw_status status;
    struct sw_str name;
    char key[65];

    call->arena = (struct sw_arena){0};
    name = sw_charset_file_name(file->name, &call->arena);
    t.args = SW_OBJECT(call, {"key", key_of(call, file, key)}, {"name", name},
                       {"folder", sw_str(file->folder)}, {"confirm", SW_STR("true")});
    status = sw_transfer_run(call, &t);
    if (status == SW_STATUS_OK) {
        file->upload = sw_json_int(t.record, "upload");
        put_report(&file->report, name, t.record);
        outcome =
            sw_str_is(sw_transfer_state(t.record), "cancelled") ? SW_INBOX_REFUSED : SW_INBOX_TAKEN;
        fprintf(stderr, "%s%s: upload %lld: %.*s\n", sw_log_priority(SW_LOG_INFO), file->folder,
                (long long)file->upload, SW_STR_ARG(sw_transfer_state(t.record)));
        w->printed.text[0] = '\0';
    } else if (status == SW_STATUS_INVALID) {
        put_line(&file->report, name, sw_str(t.err.text));
        outcome = SW_INBOX_REFUSED;
    } else {
        print_once(w, &t.err);
    }
    sw_arena_free(&call->arena);
    call->arena = saved;
    return outcome;
}

static bool list_folders(void *ctx, struct sw_buf *out)
{
    struct watcher *w = ctx;
    struct sw_arena saved = w->call->arena;
    struct sw_json *result;
    struct sw_err err;
    bool good;

    w->call->arena = (struct sw_arena){0};
    good = sw_call_daemon(w->call, "upload folders", NULL, &result, &err) == SW_STATUS_OK;
    if (good)
        sw_buf_str(out, sw_json_text(result, "text"));
    else if (result == NULL)
        print_once(w, &err);
    sw_arena_free(&w->call->arena);
    w->call->arena = saved;
    return good;
}

/* Points the call's connection at the daemon's inbox socket. Returns false after an error. */
static bool use_inbox_socket(struct sw_call *call)
{
    if (sw_arg(call, "socket").n > 0 && call->config == NULL)
        call->config = sw_calloc(1, sizeof(*call->config));
    if (sw_call_config(call) == NULL)
        return false;
    call->config->control =
        sw_arg(call, "socket").n > 0 ? sw_arg(call, "socket").p : call->config->inbox_socket;
    if (call->config->control == NULL)
        sw_call_fail(call, SW_STATUS_FAILED,
                     _("set inbox: in the configuration, and restart the daemon"));
    return call->config->control != NULL;
}

enum sw_status sw_event_watch_inbox(struct sw_call *call, const char *dir)
{
    struct watcher w = {.call = call};
    struct sw_inbox_conf conf = {.wait = sw_arg_number(call, "wait", WAIT_SECONDS),
                                 .ctx = &w,
                                 .list_folders = list_folders,
                                 .offer = offer};
    struct sw_json *result;
    struct sw_err err;

    if (!use_inbox_socket(call))
        return SW_STATUS_FAILED;
    conf.dir = dir != NULL ? dir : call->config->inbox;
    if (conf.dir == NULL) {
        if (sw_call_daemon(call, "upload folders", NULL, &result, &err) != SW_STATUS_OK)
            return sw_call_fail(call, SW_STATUS_FAILED,
                                _("%s; is the daemon running, with inbox: in its configuration?"),
                                result == NULL ? err.text : call->config->control);
        conf.dir = sw_arena_str(&call->arena, sw_json_text(result, "inbox")).p;
    }
    return sw_inbox_watch(&conf, &err) == SW_OK ? SW_STATUS_OK : sw_call_error(call, &err);
}
