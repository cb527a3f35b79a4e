/* sandbox.c - resource limits and a seccomp filter for the parser process. This is the only file
 * that uses libseccomp.
 *
 * The parser runs under the daemon's account, so only the filter keeps a hostile file from the key
 * and the database. */
#include "sandbox_internal.h"
#include <dirent.h>
#include <errno.h>
#include <seccomp.h>
#include <shouwang/base/mem.h>
#include <shouwang/base/str.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <unistd.h>

#define MIB ((rlim_t)1 << 20)
enum { BASE_MIB = 512, MEMORY_PER_BYTE = 4, BASE_SECONDS = 20, SECONDS_PER_MIB = 3, FILES = 16 };

static const int allowed[] = {
    SCMP_SYS(read),          SCMP_SYS(write),      SCMP_SYS(close),          SCMP_SYS(fstat),
    SCMP_SYS(newfstatat),    SCMP_SYS(brk),        SCMP_SYS(mmap),           SCMP_SYS(munmap),
    SCMP_SYS(mremap),        SCMP_SYS(madvise),    SCMP_SYS(futex),          SCMP_SYS(getrandom),
    SCMP_SYS(clock_gettime), SCMP_SYS(getpid),     SCMP_SYS(rt_sigprocmask), SCMP_SYS(rt_sigreturn),
    SCMP_SYS(exit),          SCMP_SYS(exit_group),
};

static void limit(int resource, rlim_t most)
{
    struct rlimit now;

    if (getrlimit((unsigned int)resource, &now) == 0 && most < now.rlim_max)
        setrlimit((unsigned int)resource, &(struct rlimit){most, most});
}

static bool filter_system_calls(void)
{
    scmp_filter_ctx filter = seccomp_init(SCMP_ACT_ERRNO(EPERM));
    bool good = filter != NULL;

    for (size_t i = 0; good && i < SW_COUNTOF(allowed); i++)
        good = seccomp_rule_add(filter, SCMP_ACT_ALLOW, allowed[i], 0) == 0;
    good = good && seccomp_load(filter) == 0;
    seccomp_release(filter);
    return good;
}

void sw_sandbox_detach(void)
{
    DIR *open_files = opendir("/proc/self/fd");
    int64_t fd;

    SW_ASSERT(open_files != NULL);
    for (struct dirent *e = readdir(open_files); e != NULL; e = readdir(open_files)) {
        if (sw_str_int(sw_str(e->d_name), &fd) && fd > STDERR_FILENO && fd != dirfd(open_files))
            close((int)fd);
    }
    closedir(open_files);
    prctl(PR_SET_PDEATHSIG, SIGKILL);
}

bool sw_sandbox_enter(size_t size)
{
    limit(RLIMIT_CORE, 0);
    limit(RLIMIT_NOFILE, FILES);
    limit(RLIMIT_FSIZE, MIB);
    limit(RLIMIT_CPU, BASE_SECONDS + SECONDS_PER_MIB * (size / MIB));
    /* AddressSanitizer reserves terabytes of address space, and opens files for its reports. */
    if (SW_ASAN)
        return false;
    limit(RLIMIT_AS, BASE_MIB * MIB + MEMORY_PER_BYTE * (rlim_t)size);
    return filter_system_calls();
}
