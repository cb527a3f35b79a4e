/* low_disk.c - an LD_PRELOAD library that reports a nearly full disk, on which writes still
 * succeed.
 *
 * Every file system has 100 MB free while the file named by LOW_DISK_WHILE exists, and 100 GB
 * otherwise. */
#include <stdbool.h>
#include <stdlib.h>
#include <sys/statvfs.h>
#include <unistd.h>

int statvfs(const char *restrict path, struct statvfs *restrict disk)
{
    const char *sign = getenv("LOW_DISK_WHILE");
    const bool is_low = sign != NULL && access(sign, F_OK) == 0;

    (void)path;
    *disk = (struct statvfs){.f_frsize = 1 << 20, .f_bavail = is_low ? 100 : 100 << 10};
    return 0;
}
