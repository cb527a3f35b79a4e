/* schema.c - the operation that describes the HTTP API. */
#include "api/api.h"

const struct sw_operation sw_schema_operations[] = {
    {
        .name = "schema openapi",
        .summary = N_("Print the OpenAPI 3.1 description of the HTTP API"),
        .example = "",
        .kind = SW_OP_DOCUMENT,
        /* This operation uses no database. It is declared as if it did, because it then works
         * without a running daemon, and inside the daemon runs in a worker process instead of on
         * the event loop. */
        .place = SW_RUNS_ON_DATABASE,
        .permission = SW_PERMISSION_WORKBENCH,
        .filters_by_area = true,
        .handler = sw_call_openapi,
        .render = sw_openapi_print,
    },
    {0},
};
