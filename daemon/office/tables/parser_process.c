/* parser_process.c - starts the process `shouwangd --parser`. */
#include "base/text/i18n.h"
#include "office/tables/parser.h"
#include "service/subprocess/subprocess.h"
#include <errno.h>
#include <signal.h>
#include <unistd.h>

struct sw_process sw_parser_process(char *variables[SW_PARSER_VARIABLES + 1])
{
    static const char *const argv[] = {"shouwangd", "--parser", NULL};
    static const char *const passed[SW_PARSER_VARIABLES] = {
        "LANG=", "LANGUAGE=", "LC_ALL=", "LOCPATH=", "TZDIR=", "LD_LIBRARY_PATH=", "ASAN_OPTIONS="};
    size_t n = 0;

    for (char **v = environ; *v != NULL; v++) {
        for (size_t i = 0; i < SW_COUNTOF(passed) && n < SW_COUNTOF(passed); i++) {
            if (sw_str_starts(sw_str(*v), sw_str(passed[i])))
                variables[n++] = *v;
        }
    }
    variables[n] = NULL;
    return (struct sw_process){.argv = argv, .environment = variables};
}

const char *sw_parser_failure(void)
{
    return _("the file is damaged, or needs more memory or time than a table of its "
             "size may take; open it in WPS or Excel, save it as a new file or in "
             "parts, and send that");
}

static void ignore(void *parser)
{
    (void)parser;
}

static void limit_output(void *parser)
{
    if (((struct sw_subprocess *)parser)->output.n > SW_PARSER_OUTPUT_MAX)
        sw_subprocess_kill(parser);
}

enum sw_code sw_parser_run(struct sw_str request, struct sw_str bytes, struct sw_buf *packets,
                           struct sw_err *err)
{
    char *variables[SW_PARSER_VARIABLES + 1];
    struct sw_subprocess parser = {.loop = ev_default_loop(0),
                                   .refill = ignore,
                                   .received = limit_output,
                                   .done = ignore,
                                   .ctx = &parser};
    enum sw_code rc = SW_OK;
    int code;

    sw_packet_put(&parser.input, (struct sw_packet){.kind = SW_PACKET_REQUEST, .text = request});
    for (size_t at = 0; at < bytes.n; at += SW_PACKET_MAX)
        sw_packet_put(&parser.input,
                      (struct sw_packet){.kind = SW_PACKET_BYTES,
                                         .text = sw_str_sub(bytes, at, SW_PACKET_MAX)});
    signal(SIGPIPE, SIG_IGN); /* the parser may die before it has read its input */
    if (!sw_subprocess_start(&parser, sw_parser_process(variables)))
        rc = sw_fail(err, SW_EIO, "shouwangd --parser: %s", _(strerror(errno)));
    while (sw_subprocess_is_running(&parser))
        ev_run(parser.loop, EVRUN_ONCE);
    code = sw_subprocess_exit_code(&parser);
    if (rc == SW_OK && code != 0 && code != SW_PARSER_UNCONFINED)
        rc = sw_fail(err, SW_EINVALID, "%s", sw_parser_failure());
    sw_buf_str(packets, sw_buf_view(&parser.output));
    sw_subprocess_stop(&parser);
    return rc;
}
