/* core_dumps.c - sets the soft limit on core dumps to zero. */
#include "base/os/core_dumps.h"
#include <sys/resource.h>

void sw_forbid_core_dumps(void)
{
    struct rlimit limit;

    if (getrlimit(RLIMIT_CORE, &limit) == 0)
        setrlimit(RLIMIT_CORE, &(struct rlimit){0, limit.rlim_max});
}
