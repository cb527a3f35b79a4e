/* page_request.c - fuzzes the routes of the pages, for strangers and for users who are logged in.
 * No request may cause an internal error, and the text "<fuzz" must never reach a page unescaped.
 *
 * Input: a line "STATUS USER METHOD TARGET", header lines, an empty line, then the body. STATUS is
 * checked only in a replay. The cookie and the form's token are added for the users of daemon.h. */
#include "daemon.h"

/* Checks whether a line of the head leaves the request's framing alone. Otherwise the server might
 * rightly wait for more bytes. */
static bool keeps_framing(struct sw_str line)
{
    const char *text = sw_arena_str(&county.arena, line).p;

    return strcspn(text, "\r") == line.n && text[0] != ' ' && text[0] != '\t' &&
           strcasestr(text, "content-length") == NULL &&
           strcasestr(text, "transfer-encoding") == NULL && strcasestr(text, "keep-alive") == NULL;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct sw_str rest = {(const char *)data, size};
    struct sw_str line = take_until(&rest, '\n');
    struct sw_str expected = take_until(&line, ' ');
    struct sw_str user = take_until(&line, ' ');
    struct sw_buf headers = {0};
    struct sw_buf body = {0};
    struct sw_str header;
    struct login *login;
    struct response r;

    begin_input();
    if (size > REQUEST_MAX || !sw_str_has(line, " /") || !keeps_framing(line))
        return 0;
    login = log_in(user);
    while ((header = take_until(&rest, '\n')).n > 0) {
        if (keeps_framing(header))
            sw_buf_printf(&headers, "%.*s\r\n", SW_STR_ARG(header));
    }
    sw_buf_str(&headers, headers_of(login));
    sw_buf_str(&body, rest);
    if (login != NULL && sw_str_starts(line, SW_STR("POST")) && !sw_str_has(line, " /api/"))
        sw_buf_printf(&body, "&token=%s", login->token);
    r = request("pages", line, sw_buf_move(&headers, &county.arena),
                sw_buf_move(&body, &county.arena));
    check_response(r, expected);
    if (strstr(r.head, "\nContent-Type: text/html") != NULL)
        require(!sw_str_has(r.body, "<fuzz"), "escaped HTML", r);
    if (login != NULL && strstr(r.head, " sw=") != NULL)
        login->cookie[0] = '\0'; /* the session has ended */
    return 0;
}
