/* base_process.c - checks that a forked child can allocate memory, whatever another thread of its
 * parent was doing. Under AddressSanitizer that depends on ../tools/asan/fork_lock.c. */
#include "../lib/tap.h"
#include "base/os/process.h"
#include <pthread.h>
#include <shouwang/base/mem.h>
#include <stdatomic.h>
#include <unistd.h>

enum { CHILDREN = 300, BLOCKS = 50, BLOCK_SIZE = 60000, HANG_SECONDS = 60 };

static atomic_bool is_done;

static void allocate(void)
{
    for (int i = 0; i < BLOCKS; i++)
        free(sw_malloc(BLOCK_SIZE));
}

static void *run_thread(void *ctx)
{
    while (!is_done)
        allocate();
    return ctx;
}

static int run_child(void *ctx)
{
    (void)ctx;
    alarm(HANG_SECONDS);
    allocate();
    return 0;
}

int main(void)
{
    pthread_t thread;
    int status = 0;

    SW_ASSERT(pthread_create(&thread, NULL, run_thread, NULL) == 0);
    for (int i = 0; i < CHILDREN && status == 0; i++)
        status = sw_process_wait(sw_process_start((struct sw_process){.run = run_child}));
    is_done = true;
    pthread_join(thread, NULL);
    ok_named(status == 0, "no child hangs while another thread allocates");
    return done_testing();
}
