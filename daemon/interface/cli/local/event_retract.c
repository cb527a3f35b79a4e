/* event_retract.c - lets `event retract` name an import by its file. */
#include "base/os/file.h"
#include "interface/cli/local/local.h"
#include <shouwang/model/registry.h>

enum sw_status cli_event_retract(struct sw_call *call)
{
    struct sw_str typed = sw_arg(call, "import");
    struct sw_buf bytes = {0};
    char id[SW_MATCH_SIZE];
    struct sw_err err;
    uint64_t number;
    bool is_file = sw_file_read(typed.p, SIZE_MAX, &bytes, &err) == SW_OK;

    if (is_file) {
        sw_import_id(sw_buf_view(&bytes), id);
        sw_arg_set(call, "import", sw_str(id));
    }
    sw_buf_free(&bytes);
    if (!is_file && !sw_match_id_parse(typed, &number))
        return sw_call_fail(
            call, SW_STATUS_NOT_FOUND,
            _("%s; name the file as it was imported, or its id in `shouwang upload list`"),
            err.text);
    return sw_call_forward(call);
}
