/* url.h - decodes percent-encoding (RFC 3986) and form-encoded query strings.
 * Layer: base. */
#ifndef BASE_URL_H
#define BASE_URL_H

#include <shouwang/base/buf.h>

/* Decodes %XX escapes, and '+' as a space, and appends the result to `out`. Returns false and
 * appends nothing if an escape is malformed. */
bool sw_url_decode(struct sw_buf *out, struct sw_str s);
/* Finds the first parameter `name` in a query string or form body, and appends its decoded value to
 * `out`. Returns false and appends nothing if the parameter is absent or malformed. */
bool sw_query_get(struct sw_str query, const char *name, struct sw_buf *out);
/* Checks for a password before the host or among the parameters. `url` must contain "://". */
bool sw_url_has_password(const char *url);

#endif
