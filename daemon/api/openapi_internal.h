/* openapi_internal.h - parts of the OpenAPI document. Private to api/. */
#ifndef API_OPENAPI_INTERNAL_H
#define API_OPENAPI_INTERNAL_H

#include "api/operation.h"

/* Writes a JSON member with this key. Its value is the remaining macro arguments, taken literally
 * as JSON text. */
#define PUT_JSON(w, key, ...) (sw_jw_key(w, key), sw_jw_raw(w, SW_STR(#__VA_ARGS__)))

/* Writes the paths under /events into the open object "paths". */
void sw_openapi_put_intake(struct sw_jw *w);
/* Writes the members of "components" other than "schemas". */
void sw_openapi_put_components(struct sw_jw *w);
/* Writes the schemas to which those two refer, into the open object "schemas". */
void sw_openapi_put_schemas(struct sw_jw *w);
/* Writes a self-contained JSON Schema of an operation's result. */
void sw_openapi_put_result(struct sw_jw *w, const struct sw_operation *op);

#endif
