/* fork_lock.c - makes fork() wait until no other thread is inside AddressSanitizer's allocator.
 *
 * glibc's allocator does that by itself, but the one of GCC 16's sanitizer does not. A child could
 * inherit a lock that the writer thread held, and hang in malloc(). `make asan` links this file
 * into every program. */
#include <pthread.h>
#include <sanitizer/lsan_interface.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/auxv.h>
#include <sys/single_threaded.h>

enum { LOADER_CODE_SIZE = 192 << 10 };

void *__interceptor_malloc(size_t size);
void *__interceptor_calloc(size_t n, size_t size);
void *__interceptor_realloc(void *p, size_t size);
void __interceptor_free(void *p);

/* Allocations hold this lock for reading, and fork() holds it for writing. */
static pthread_rwlock_t lock = PTHREAD_RWLOCK_WRITER_NONRECURSIVE_INITIALIZER_NP;

static void lock_for_fork(void)
{
    pthread_rwlock_wrlock(&lock);
}

static void unlock_in_parent(void)
{
    pthread_rwlock_unlock(&lock);
}

static void reset_in_child(void)
{
    lock = (pthread_rwlock_t)PTHREAD_RWLOCK_WRITER_NONRECURSIVE_INITIALIZER_NP;
}

__attribute__((constructor)) static void watch_forks(void)
{
    pthread_atfork(lock_for_fork, unlock_in_parent, reset_in_child);
}

/* Takes the lock, unless the process has never had a second thread. */
static void enter_allocator(void)
{
    if (!__libc_single_threaded)
        pthread_rwlock_rdlock(&lock);
}

static void leave_allocator(void)
{
    if (!__libc_single_threaded)
        pthread_rwlock_unlock(&lock);
}

/* Releases the lock and returns the new block `p`. LeakSanitizer normally ignores blocks that the
 * dynamic loader allocates, but the wrappers below hide who called malloc(). So this function marks
 * the block as ignored if the return address `caller` lies in the loader. */
static void *finish(void *p, const void *caller)
{
    if (p != NULL && (uintptr_t)caller - getauxval(AT_BASE) < LOADER_CODE_SIZE)
        __lsan_ignore_object(p);
    leave_allocator();
    return p;
}

void *malloc(size_t size)
{
    enter_allocator();
    return finish(__interceptor_malloc(size), __builtin_return_address(0));
}

void *calloc(size_t n, size_t size)
{
    enter_allocator();
    return finish(__interceptor_calloc(n, size), __builtin_return_address(0));
}

void *realloc(void *p, size_t size)
{
    enter_allocator();
    return finish(__interceptor_realloc(p, size), __builtin_return_address(0));
}

void free(void *p)
{
    enter_allocator();
    __interceptor_free(p);
    leave_allocator();
}
