/* response_log.c - copies responses to a file for tests/system/contract/responses.
 *
 * The file is a JSON text sequence (RFC 7464), in which a reader can recognise a record that was
 * cut short by a kill. Each record is one append, because several processes share the file. */
#include "api/api_internal.h"
#include "base/os/file.h"
#include "base/os/log.h"
#include "openapi_internal.h"
#include <fcntl.h>
#include <stdlib.h>
#include <unistd.h>

/* Writes what the checker has to know about a call. */
static void put_call(struct sw_jw *w, const struct sw_call *call)
{
    sw_jw_flag(w, "is_text_printed", call->has_console && call->output == SW_OUTPUT_TABLE);
    /* A local command is not in the OpenAPI document, so its record brings the schema along. */
    if (call->op != NULL && call->op->place == SW_RUNS_LOCALLY) {
        sw_jw_key(w, "schema");
        sw_openapi_put_result(w, call->op);
    }
}

static void append(const char *name, int status, struct sw_str json, const struct sw_call *call)
{
    const char *path = secure_getenv("SHOUWANG_TEST_RESPONSES");
    int fd = path == NULL ? -1 : open(path, O_WRONLY | O_APPEND | O_CLOEXEC);
    struct sw_buf record = {0};
    struct sw_jw w = {.out = &record};
    struct sw_err err;

    if (fd < 0)
        return;
    sw_buf_char(&record, '\x1e');
    sw_jw_object(&w);
    sw_jw_member(&w, "name", sw_str(name));
    sw_jw_member_int(&w, "status", status);
    if (call != NULL)
        put_call(&w, call);
    sw_jw_key(&w, "body");
    sw_jw_raw(&w, json);
    sw_jw_end(&w);
    sw_buf_char(&record, '\n');
    if (sw_file_write_all(fd, record.p, record.n, &err) != SW_OK)
        sw_log(SW_LOG_DEBUG, "api", "a response was not traced", "error=\"%s\"", err.text);
    sw_buf_free(&record);
    close(fd);
}

void sw_call_trace(const struct sw_call *call)
{
    if (call->offline.is_stored) /* only the phone pages send such forms, and get their faults */
        return;
    append(call->op == NULL ? "" : call->op->name, (int)call->status, sw_buf_view(&call->out),
           call);
}

void sw_trace_response(const char *schema, int status, struct sw_str json)
{
    append(schema, status, json, NULL);
}
