/* response_log.h - copies responses to a file, so that tests can check them against the OpenAPI
 * document.
 *
 * The variable SHOUWANG_TEST_RESPONSES names the file, which must exist. Without it, these
 * functions do nothing. Layer: api. */
#ifndef API_RESPONSE_LOG_H
#define API_RESPONSE_LOG_H

#include "api/call.h"

/* Appends any other JSON response, under the name of its schema in the document. */
void sw_trace_response(const char *schema, int status, struct sw_str json);

#endif
