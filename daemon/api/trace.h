/* trace.h - copies responses to a file, so that tests can check them against the OpenAPI document.
 * Private to api/. */
#ifndef API_TRACE_H
#define API_TRACE_H

#include <shouwang/api/call.h>

/* Appends the call's final JSON to the existing file that SHOUWANG_TEST_RESPONSES names. Does
 * nothing without that variable. */
void sw_call_trace(const struct sw_call *call);
/* Writes a self-contained JSON Schema of an operation's result (openapi.c). */
void sw_openapi_put_result(struct sw_jw *w, const struct sw_operation *op);

#endif
