/* exit.c - controls how the programs of `make coverage` save their counters when they end. */
#include <fcntl.h>
#include <unistd.h>

void __gcov_dump(void);
[[noreturn]] void __real__exit(int status);
[[noreturn]] void __wrap__exit(int status);

/* Saves the counters without error messages. A program that runs as another user cannot write the
 * files, and the messages would end up in the output that tests compare. */
__attribute__((destructor)) static void save_counters(void)
{
    dup2(open("/dev/null", O_WRONLY), STDERR_FILENO);
    __gcov_dump();
}

/* Saves the counters of a child process. The linker puts this function in front of _exit(). */
[[noreturn]] void __wrap__exit(int status)
{
    save_counters();
    __real__exit(status);
}
