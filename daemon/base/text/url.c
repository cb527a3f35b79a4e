/* url.c - decodes percent-encoded text and form-encoded queries. */
#include "base/text/url.h"

static int hex_digit(char c)
{
    if (c >= '0' && c <= '9')
        return c - '0';
    if (c >= 'a' && c <= 'f')
        return c - 'a' + 10;
    if (c >= 'A' && c <= 'F')
        return c - 'A' + 10;
    return -1;
}

/* Decodes the byte or %XX escape at *at and advances *at. Returns -1 for a '%' that is not followed
 * by two hex digits. */
static int next_byte(struct sw_str s, size_t *at)
{
    char c = s.p[(*at)++];
    int high;
    int low;

    if (c == '+')
        return ' ';
    if (c != '%')
        return (unsigned char)c;
    if (s.n - *at < 2)
        return -1;
    high = hex_digit(s.p[*at]);
    low = hex_digit(s.p[*at + 1]);
    *at += 2;
    return high < 0 || low < 0 ? -1 : high << 4 | low;
}

bool sw_url_decode(struct sw_buf *out, struct sw_str s)
{
    size_t start = out->n;

    for (size_t at = 0; at < s.n;) {
        int c = next_byte(s, &at);

        if (c < 0) {
            out->n = start;
            return false;
        }
        sw_buf_char(out, (char)c);
    }
    return true;
}

/* Checks whether the percent-encoded parameter name `coded` decodes to `name`. */
static bool is_named(struct sw_str coded, const char *name)
{
    struct sw_str wanted = sw_str(name);
    size_t i = 0;

    for (size_t at = 0; at < coded.n; i++) {
        int c = next_byte(coded, &at);

        if (i == wanted.n || c != (unsigned char)wanted.p[i])
            return false;
    }
    return i == wanted.n;
}

bool sw_query_get(struct sw_str query, const char *name, struct sw_buf *out)
{
    struct sw_str pair;

    while (sw_str_split(&query, '&', &pair)) {
        struct sw_str value = pair;
        struct sw_str key = {NULL, 0};

        sw_str_split(&value, '=', &key);
        if (is_named(key, name))
            return sw_url_decode(out, value);
    }
    return false;
}

bool sw_url_has_password(const char *url)
{
    const char *colon = strchr(strchr(url, '/'), ':');

    return (colon != NULL && strchr(colon, '@') != NULL) || strstr(url, "password=") != NULL;
}
