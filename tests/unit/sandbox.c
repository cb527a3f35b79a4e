/* sandbox.c - what the parser process can and cannot do once it has confined itself. Each attempt
 * runs in a child of its own. */
#include "../lib/tap.h"
#include "base/os/file.h"
#include "base/text/charset.h"
#include "office/tables/grid/grid.h"
#include "office/tables/sandbox_internal.h"
#include <fcntl.h>
#include <signal.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#define WORKBOOK "tests/data/workbooks/bills.xls"

enum { FAILED, SUCCEEDED, NO_FILTER };

static struct sw_buf workbook;

static bool open_file(void)
{
    return open(WORKBOOK, O_RDONLY) >= 0;
}

static bool open_socket(void)
{
    return socket(AF_UNIX, SOCK_STREAM, 0) >= 0;
}

static bool start_process(void)
{
    return fork() >= 0;
}

static bool signal_parent(void)
{
    return kill(0, 0) == 0;
}

static bool map_a_gigabyte(void)
{
    return mmap(NULL, (size_t)1 << 30, PROT_READ, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0) != MAP_FAILED;
}

static bool decode_gb18030(void)
{
    struct sw_buf text = {0};

    return sw_charset_utf8(SW_STR("\xca\xd8\xcd\xfb"), SW_CHARSET_NONE, &text, NULL) == SW_OK &&
           sw_str_is(sw_buf_view(&text), "守望");
}

static bool read_old_workbook(void)
{
    struct sw_grid *g;
    struct sw_err err;

    return sw_grid_open(&g, sw_buf_view(&workbook), SW_CHARSET_NONE, &err) == SW_OK &&
           sw_grid_start(g, 0, &err) == SW_OK && sw_grid_next(g) != NULL;
}

/* Returns what came of an attempt in a child process, or -1 if the child died. */
static int run(bool (*attempt)(void), bool is_confined)
{
    pid_t child = fork();
    int status = 0;

    if (child == 0) {
        if (is_confined && !sw_sandbox_enter(workbook.n))
            _exit(NO_FILTER);
        _exit(attempt() ? SUCCEEDED : FAILED);
    }
    waitpid(child, &status, 0);
    return WIFEXITED(status) ? WEXITSTATUS(status) : -1;
}

static void check_forbidden(bool (*attempt)(void), const char *name)
{
    ok_named(run(attempt, false) == SUCCEEDED && run(attempt, true) == FAILED, name);
}

int main(void)
{
    ok_named(sw_file_read(WORKBOOK, SIZE_MAX, &workbook, NULL) == SW_OK,
             "there is a sample workbook");
    if (run(decode_gb18030, true) == NO_FILTER) {
        ok_named(true,
                 "# SKIP system calls cannot be filtered under an emulator or AddressSanitizer");
    } else {
        check_forbidden(open_file, "it cannot open a file");
        check_forbidden(open_socket, "it cannot open a socket");
        check_forbidden(start_process, "it cannot start a process");
        check_forbidden(signal_parent, "it cannot send a signal");
        check_forbidden(map_a_gigabyte, "it cannot take a gigabyte for a small file");
        ok_named(run(decode_gb18030, true) == SUCCEEDED, "it can decode GB18030");
        ok_named(run(read_old_workbook, true) == SUCCEEDED, "and read an .xls file");
    }
    sw_buf_free(&workbook);
    return done_testing();
}
