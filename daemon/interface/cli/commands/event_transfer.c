/* event_transfer.c - sends one file to the daemon with `upload send`, and waits for the outcome. */
#include "base/crypto/crypt.h"
#include "base/os/clock.h"
#include "base/os/file.h"
#include "event_import_internal.h"
#include "event_upload_internal.h"
#include <unistd.h>

enum { RETRY_MICROSECONDS = 200000 };

static bool is_at_rest(const struct sw_json *record)
{
    struct sw_str state = sw_transfer_state(record);

    return sw_str_is(state, "done") || sw_str_is(state, "failed") ||
           sw_str_is(state, "cancelled") ||
           (sw_str_is(state, "ready") && !sw_json_is_true(record, "is_confirmed"));
}

static bool is_unchanged(const struct stat *a, const struct stat *b)
{
    return a->st_size == b->st_size && a->st_mtim.tv_sec == b->st_mtim.tv_sec &&
           a->st_mtim.tv_nsec == b->st_mtim.tv_nsec;
}

/* Reads the file's piece at `offset`. Returns false after filling t->err. */
static bool read_piece(struct sw_call *call, struct sw_transfer *t, int64_t offset,
                       struct sw_str *piece)
{
    const int64_t rest = t->st.st_size - offset;
    const size_t wanted = rest < SW_TRANSFER_PIECE ? (size_t)rest : SW_TRANSFER_PIECE;
    char *bytes = sw_arena_alloc(&call->arena, wanted + 1);
    struct stat st;

    if (wanted > 0 && (pread(t->fd, bytes, wanted, offset) != (ssize_t)wanted ||
                       fstat(t->fd, &st) != 0 || !is_unchanged(&st, &t->st))) {
        sw_fail(&t->err, SW_EIO, _("the file changed while it was being sent"));
        return false;
    }
    *piece = (struct sw_str){bytes, wanted};
    return true;
}

/* Sends the piece at `offset`, which is empty at the end of the file, and sets t->record. */
static enum sw_status send_piece(struct sw_call *call, struct sw_transfer *t, int64_t offset)
{
    struct sw_buf data = {0};
    struct sw_json *result;
    struct sw_json *args;
    struct sw_json **end;
    enum sw_status status;
    struct sw_str piece;
    bool is_last = false;

    t->record = NULL;
    if (t->produce != NULL ? !t->produce(t, offset, &piece, &is_last)
                           : !read_piece(call, t, offset, &piece))
        return SW_STATUS_CONFLICT;
    sw_base64_put(&data, piece);
    args = SW_OBJECT(
        call, {"size", sw_arena_printf(&call->arena, "%lld", (long long)t->st.st_size)},
        {"offset", sw_arena_printf(&call->arena, "%lld", (long long)offset)},
        {"data", sw_buf_move(&data, &call->arena)}, {"last", sw_str(is_last ? "true" : "")});
    for (end = &args->first; *end != NULL; end = &(*end)->next) {}
    *end = t->args->first;
    status = sw_call_daemon(call, "upload send", args, &result, &t->err);
    t->record = result;
    if (result == NULL)
        sw_fail(&t->err, SW_EIO, _("the daemon does not answer: %s"),
                sw_arena_str(&call->arena, sw_str(t->err.text)).p);
    else if (status != SW_STATUS_OK)
        sw_fail(&t->err, SW_EINVALID, "%.*s", SW_STR_ARG(sw_json_text(result, "detail")));
    return status;
}

enum sw_status sw_transfer_run(struct sw_call *call, struct sw_transfer *t)
{
    struct sw_arena saved = call->arena;
    sw_time answered = sw_monotonic();
    struct sw_buf record = {0};
    enum sw_status status;
    int64_t offset = 0;

    /* Each request gets a temporary arena, because a large file takes thousands. */
    call->arena = (struct sw_arena){0};
    for (;; sw_arena_reset(&call->arena)) {
        status = send_piece(call, t, offset);
        if (status == SW_STATUS_OK && is_at_rest(t->record))
            break;
        if (status == SW_STATUS_OK) {
            answered = sw_monotonic();
            offset = sw_json_int(t->record, "received_bytes");
            if (t->progress != NULL)
                t->progress(t->record);
        } else if (status == SW_STATUS_UNAVAILABLE &&
                   sw_monotonic() - answered < t->patience * SW_SECOND) {
            usleep(RETRY_MICROSECONDS);
        } else {
            break;
        }
    }
    if (t->record != NULL)
        sw_jw_value(&(struct sw_jw){.out = &record}, t->record);
    sw_arena_free(&call->arena);
    call->arena = saved;
    t->record = sw_call_parse(call, sw_buf_view(&record));
    sw_buf_free(&record);
    return status;
}

void sw_transfer_put_counts(struct sw_buf *out, const char *name, const struct sw_json *record)
{
    const struct sw_publisher_counts counts = {
        .stored = (uint64_t)sw_json_int(record, "stored_count"),
        .repeated = (uint64_t)sw_json_int(record, "repeated_count"),
        .refused = (uint64_t)sw_json_int(record, "refused_count"),
        .waiting = (uint64_t)sw_json_int(record, "pending_count")};

    sw_buf_printf(out, _("%s: %llu rows: "), name,
                  (unsigned long long)sw_json_int(record, "row_count"));
    sw_upload_put_counts(out, &counts);
    sw_buf_printf(out, _(", %llu other lines skipped\n"),
                  (unsigned long long)sw_json_int(record, "skipped_count"));
}
