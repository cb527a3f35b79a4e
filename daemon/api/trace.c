/* trace.c - copies responses to a file for tests/contract/responses.
 *
 * The file is a JSON text sequence (RFC 7464), in which a reader can recognise a record that was
 * cut short by a kill. Each record is one append, because several processes share the file. */
#include "trace.h"
#include <fcntl.h>
#include <shouwang/base/file.h>
#include <shouwang/base/log.h>
#include <stdlib.h>
#include <unistd.h>

static void put_record(struct sw_jw *w, const struct sw_call *call)
{
    const struct sw_operation *op = call->op;

    sw_jw_object(w);
    sw_jw_member(w, "operation", sw_str(op == NULL ? "" : op->name));
    sw_jw_member_int(w, "status", call->status);
    sw_jw_member_bool(w, "is_text_printed", call->has_console && call->output == SW_OUTPUT_TABLE);
    /* A local command is not in the OpenAPI document, so its record brings the schema along. */
    if (op != NULL && op->place == SW_RUNS_LOCALLY) {
        sw_jw_key(w, "schema");
        sw_openapi_put_result(w, op);
    }
    sw_jw_key(w, "body");
    sw_jw_raw(w, sw_buf_view(&call->out));
    sw_jw_end(w);
}

void sw_call_trace(const struct sw_call *call)
{
    const char *path = secure_getenv("SHOUWANG_TEST_RESPONSES");
    int fd = path == NULL ? -1 : open(path, O_WRONLY | O_APPEND | O_CLOEXEC);
    struct sw_buf record = {0};
    struct sw_err err;

    if (fd < 0)
        return;
    sw_buf_char(&record, '\x1e');
    put_record(&(struct sw_jw){.out = &record}, call);
    sw_buf_char(&record, '\n');
    if (sw_file_write_all(fd, record.p, record.n, &err) != SW_OK)
        sw_log(SW_LOG_DEBUG, "api", "a response was not traced", "error=\"%s\"", err.text);
    sw_buf_free(&record);
    close(fd);
}
