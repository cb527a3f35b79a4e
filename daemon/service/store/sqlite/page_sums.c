/* page_sums.c - a checksum on every page of the database and of its write-ahead log (WAL), as a
 * layer between SQLite and the default file system (a "VFS shim", sqlite.org/vfs.html).
 *
 * SQLite leaves the last PAGE_TRAILER bytes of each page unused. This layer fills them when a page
 * is written, and fails the read of a page that does not match them. The file stays an ordinary
 * database that the sqlite3 program can read, copy, recover and checkpoint. Only a page that
 * another program has changed counts as damaged.
 *
 * In the database file, the trailer also holds the page's number, which reveals a page that the
 * disk has written to the wrong place. A page that another program has copied from the WAL has no
 * number. */
#include "base/crypto/checksum.h"
#include "service/store/sqlite/sqlite_internal.h"
#include <shouwang/base/mem.h>
#include <stdio.h>
#include <stdlib.h>

/* Offsets in SQLite's file header (sqlite.org/fileformat2.html, 1.3), and its page sizes. */
enum { HEADER = 100, PAGE_SIZE_AT = 16, RESERVED_AT = 20, PAGE_MIN = 512, PAGE_MAX = 65536 };
/* Sizes and offsets in the headers of the WAL and of its frames (the same page, 4.1). */
enum { WAL_SALT_AT = 16, FRAME_HEADER = 24, FRAME_COMMIT_AT = 4, FRAME_SALT_AT = 8, SALT = 8 };

/* The layer of one connection. Its state covers all files that the connection opens, so a copy
 * made by VACUUM INTO has checksums exactly if the original has. */
struct sw_page_sums {
    sqlite3_vfs vfs; /* must be first */
    sqlite3_vfs *below;
    char name[32];
    bool writes_sums;
    int checked_size; /* the page size, once the file is known to have checksums; until then 0 */
    unsigned char page[PAGE_MAX];
};

struct file {
    sqlite3_file base; /* must be first */
    struct sw_page_sums *pages;
    bool is_wal;
    sqlite3_file below[]; /* the file system's own file, of its szOsFile bytes */
};

static sqlite3_file *below(sqlite3_file *f)
{
    return ((struct file *)f)->below;
}

static bool has_header(const unsigned char *bytes, int n)
{
    static const char magic[] = "SQLite format 3";

    return n >= HEADER && memcmp(bytes, magic, sizeof(magic)) == 0;
}

/* Returns the checksum of a page. It leaves out the fields of the file header that the sqlite3
 * program's ".backup" rewrites: journal mode, change counter, size, schema cookie and version. */
static uint64_t sum_of(const unsigned char *page, int size)
{
    static const struct {
        size_t at, n;
    } rewritten[] = {{18, 2}, {24, 8}, {40, 4}, {92, 8}};
    unsigned char start[HEADER];

    memcpy(start, page, HEADER);
    for (size_t i = 0; has_header(page, size) && i < SW_COUNTOF(rewritten); i++)
        memset(start + rewritten[i].at, 0, rewritten[i].n);
    return sw_checksum(sw_checksum(0, start, HEADER), page + HEADER,
                       (size_t)(size - HEADER - PAGE_TRAILER));
}

static bool is_intact(const unsigned char *page, int size)
{
    uint64_t sum = sum_of(page, size);

    return memcmp(page + size - PAGE_TRAILER, &sum, sizeof(sum)) == 0;
}

/* Writes the checksum into the first two of the trailer's four words.
 *
 * SQLite has by now computed its own checksum of a WAL frame, over the old trailer, and would drop
 * the frame in a recovery if that no longer held. That checksum is linear: for each pair of words,
 * s0 += x + s1 and then s1 += y + s0 (fileformat2.html, 4.2). So the last two words can be adjusted
 * to cancel the change of the first two. */
static void put_sum(unsigned char *page, int size)
{
    uint64_t sum = sum_of(page, size);
    uint32_t was[4];
    uint32_t is[4];

    memcpy(was, page + size - PAGE_TRAILER, sizeof(was));
    memcpy(is, &sum, sizeof(sum));
    is[2] = was[2] - 2 * (is[0] - was[0]) - (is[1] - was[1]);
    is[3] = was[3] - (is[0] - was[0]) - (is[1] - was[1]);
    memcpy(page + size - PAGE_TRAILER, is, sizeof(is));
}

/* Returns the number in a page's trailer, or 0 if it has none. The number is added to the last two
 * words of the trailer. After put_sum(), both sums below are 0; after put_number(), both are the
 * number. */
static uint32_t number_of(const unsigned char *page, int size)
{
    uint32_t w[4];

    memcpy(w, page + size - PAGE_TRAILER, sizeof(w));
    return w[2] + 2 * w[0] + w[1] == w[3] + w[0] + w[1] ? w[3] + w[0] + w[1] : 0;
}

static void put_number(unsigned char *page, int size, uint32_t number)
{
    uint32_t w[4];

    memcpy(w, page + size - PAGE_TRAILER, sizeof(w));
    w[2] = number - 2 * w[0] - w[1];
    w[3] = number - w[0] - w[1];
    memcpy(page + size - PAGE_TRAILER, w, sizeof(w));
}

/* Removes the number from a page that was read at offset `at` of the database file, because SQLite
 * may move the page. Returns false if it is the number of another page. */
static bool take_number(unsigned char *page, int size, sqlite3_int64 at)
{
    const uint32_t number = number_of(page, size);

    put_number(page, size, 0);
    return number == 0 || number == at / size + 1;
}

/* Turns checksums on if `bytes` are a file header that reserves space for them. */
static void note_header(struct sw_page_sums *p, const unsigned char *bytes, int n)
{
    if (!has_header(bytes, n) || bytes[RESERVED_AT] != PAGE_TRAILER)
        return;
    p->writes_sums = true;
    p->checked_size = bytes[PAGE_SIZE_AT] << 8 | bytes[PAGE_SIZE_AT + 1] << 16; /* 1 is 65536 */
}

/* Returns true if the WAL frame of `n` bytes at offset `at` must have been synced, because a later
 * transaction was committed after the frame's own. SQLite's recovery treats a bad frame as a torn
 * write, and silently drops it and all later frames. That is wrong if the frame is known to have
 * been synced. */
static bool was_synced(sqlite3_file *wal, int n, sqlite3_int64 at)
{
    static const unsigned char no_commit[4] = {0};
    unsigned char salt[SALT];
    unsigned char frame[FRAME_HEADER];
    int commits = 0;

    if (wal->pMethods->xRead(wal, salt, SALT, WAL_SALT_AT) != SQLITE_OK)
        return false;
    for (; commits < 2 && wal->pMethods->xRead(wal, frame, FRAME_HEADER, at) == SQLITE_OK &&
           memcmp(frame + FRAME_SALT_AT, salt, SALT) == 0;
         at += n)
        commits += memcmp(frame + FRAME_COMMIT_AT, no_commit, sizeof(no_commit)) != 0;
    return commits == 2;
}

static int read_page(sqlite3_file *f, void *to, int n, sqlite3_int64 at)
{
    struct sw_page_sums *p = ((struct file *)f)->pages;
    unsigned char *page = to;
    int rc = below(f)->pMethods->xRead(below(f), to, n, at);

    if (rc != SQLITE_OK)
        return rc;
    note_header(p, page, n);
    if (p->checked_size < PAGE_MIN)
        return SQLITE_OK;
    if (n == p->checked_size &&
        (!is_intact(page, n) || (!((struct file *)f)->is_wal && !take_number(page, n, at))))
        return SQLITE_IOERR_DATA;
    if (n == FRAME_HEADER + p->checked_size && !is_intact(page + FRAME_HEADER, p->checked_size) &&
        was_synced(below(f), n, at))
        return SQLITE_IOERR_DATA;
    return SQLITE_OK;
}

static int write_page(sqlite3_file *f, const void *from, int n, sqlite3_int64 at)
{
    struct sw_page_sums *p = ((struct file *)f)->pages;

    /* Shorter writes are the headers of the WAL and of its frames. */
    if (p->writes_sums && n >= PAGE_MIN && n <= PAGE_MAX) {
        from = memcpy(p->page, from, (size_t)n);
        put_sum(p->page, n);
        note_header(p, p->page, n);
        if (!((struct file *)f)->is_wal)
            put_number(p->page, n, (uint32_t)(at / n + 1));
    }
    return below(f)->pMethods->xWrite(below(f), from, n, at);
}

/* Claims "powersafe overwrite", as SQLite does by default on Unix. Without it, SQLite would write
 * some pages of the WAL in two pieces, which would get no checksum. */
static int characteristics(sqlite3_file *f)
{
    return below(f)->pMethods->xDeviceCharacteristics(below(f)) | SQLITE_IOCAP_POWERSAFE_OVERWRITE;
}

/* ---- methods that are only passed on ------------------------------------------------------ */

static int close_file(sqlite3_file *f)
{
    return below(f)->pMethods->xClose(below(f));
}

static int truncate_file(sqlite3_file *f, sqlite3_int64 size)
{
    return below(f)->pMethods->xTruncate(below(f), size);
}

static int sync_file(sqlite3_file *f, int flags)
{
    return below(f)->pMethods->xSync(below(f), flags);
}

static int file_size(sqlite3_file *f, sqlite3_int64 *size)
{
    return below(f)->pMethods->xFileSize(below(f), size);
}

static int lock(sqlite3_file *f, int level)
{
    return below(f)->pMethods->xLock(below(f), level);
}

static int unlock(sqlite3_file *f, int level)
{
    return below(f)->pMethods->xUnlock(below(f), level);
}

static int check_lock(sqlite3_file *f, int *is_locked)
{
    return below(f)->pMethods->xCheckReservedLock(below(f), is_locked);
}

static int control(sqlite3_file *f, int operation, void *argument)
{
    return below(f)->pMethods->xFileControl(below(f), operation, argument);
}

static int sector_size(sqlite3_file *f)
{
    return below(f)->pMethods->xSectorSize(below(f));
}

static int shm_map(sqlite3_file *f, int region, int size, int extends, void volatile **out)
{
    return below(f)->pMethods->xShmMap(below(f), region, size, extends, out);
}

static int shm_lock(sqlite3_file *f, int at, int n, int flags)
{
    return below(f)->pMethods->xShmLock(below(f), at, n, flags);
}

static void shm_barrier(sqlite3_file *f)
{
    below(f)->pMethods->xShmBarrier(below(f));
}

static int shm_unmap(sqlite3_file *f, int deletes)
{
    return below(f)->pMethods->xShmUnmap(below(f), deletes);
}

/* Version 2 has no memory-mapped reads, which would bypass the check. */
static const sqlite3_io_methods methods = {
    .iVersion = 2,
    .xClose = close_file,
    .xRead = read_page,
    .xWrite = write_page,
    .xTruncate = truncate_file,
    .xSync = sync_file,
    .xFileSize = file_size,
    .xLock = lock,
    .xUnlock = unlock,
    .xCheckReservedLock = check_lock,
    .xFileControl = control,
    .xSectorSize = sector_size,
    .xDeviceCharacteristics = characteristics,
    .xShmMap = shm_map,
    .xShmLock = shm_lock,
    .xShmBarrier = shm_barrier,
    .xShmUnmap = shm_unmap,
};

/* ---- the layer ---------------------------------------------------------------------------- */

static int open_file(sqlite3_vfs *vfs, const char *name, sqlite3_file *f, int flags, int *out_flags)
{
    struct sw_page_sums *p = (struct sw_page_sums *)vfs;
    int rc;

    if ((flags & (SQLITE_OPEN_MAIN_DB | SQLITE_OPEN_WAL)) == 0)
        return p->below->xOpen(p->below, name, f, flags, out_flags);
    ((struct file *)f)->pages = p;
    ((struct file *)f)->is_wal = (flags & SQLITE_OPEN_WAL) != 0;
    rc = p->below->xOpen(p->below, name, below(f), flags, out_flags);
    f->pMethods = below(f)->pMethods == NULL ? NULL : &methods;
    return rc;
}

struct sw_page_sums *sw_page_sums_new(const char **name)
{
    struct sw_page_sums *p = sw_calloc(1, sizeof(*p));

    p->below = sqlite3_vfs_find(NULL);
    SW_ASSERT(p->below != NULL);
    snprintf(p->name, sizeof(p->name), "pages-%p", (void *)p);
    p->vfs = *p->below;
    p->vfs.zName = *name = p->name;
    p->vfs.szOsFile += (int)sizeof(struct file);
    p->vfs.xOpen = open_file;
    SW_ASSERT(sqlite3_vfs_register(&p->vfs, false) == SQLITE_OK);
    return p;
}

void sw_page_sums_free(struct sw_page_sums *p)
{
    if (p != NULL)
        sqlite3_vfs_unregister(&p->vfs);
    free(p);
}

bool sw_page_sums_are_checked(const struct sw_page_sums *p)
{
    return p->checked_size != 0;
}

enum sw_code sw_page_sums_add(struct sw_db *db, const char *sql, struct sw_err *err)
{
    int trailer = PAGE_TRAILER;
    int64_t size = 0;
    enum sw_code rc;

    sqlite3_file_control(db->handle, "main", SQLITE_FCNTL_RESERVE_BYTES, &trailer);
    db->pages->writes_sums = true;
    rc = sw_db_exec(db, sql, err);
    db->pages->writes_sums = rc == SW_OK;
    if (rc == SW_OK)
        rc = sw_db_query_int(db, "PRAGMA page_size", &size, err);
    db->pages->checked_size = (int)size;
    return rc;
}
