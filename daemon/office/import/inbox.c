/* inbox.c - watches the departments' folders, for `shouwang event import --watch`.
 *
 * A file is offered to the daemon once it has been unchanged for a while. As the last step its
 * report is written and the file is deleted. If the process is killed earlier, the file is offered
 * again, and the daemon recognises it. This process never looks into a file. The folders are
 * polled, because change notification does not work on network shares. */
#include "office/import/inbox.h"
#include "base/clock.h"
#include "base/file.h"
#include "base/i18n.h"
#include "base/log.h"
#include "base/utf8.h"
#include "office/import/table.h"
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <shouwang/base/mem.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/file.h>
#include <unistd.h>

enum {
    ASK_SECONDS = 60,            /* interval between requests for the list of folders */
    REPORT_SECONDS = 31 * 86400, /* how long a report is kept */
    NAME_BYTES = 200,    /* the most bytes of a file's name that are used in its report's name */
    FOLDER_FILES = 1000, /* the most files of one folder that are tracked at once */
    TURN_FILES = 20      /* the most files of one folder before the others get a turn */
};

#define REPORTS   "reports"
#define TEMPORARY ".report.new"

static volatile sig_atomic_t stopped;

/* A file that has not been imported yet. */
struct waiting {
    char *folder, *name;
    struct stat st;
    time_t since;     /* when the file last changed, in seconds of the monotonic clock */
    bool is_present;  /* the current scan has found this file */
    bool is_reported; /* it was refused, and is not tried again until it changes */
};

struct inbox {
    struct sw_inbox_conf conf;
    int top;               /* the open folder conf.dir, which also carries the lock */
    struct sw_buf folders; /* the names of the folders, each followed by a newline */
    time_t asked;          /* when the daemon last listed them; 0 if it never did */
    SW_ROWS(struct waiting) files;
};

static void on_signal(int number)
{
    stopped = number;
}

static time_t monotonic_seconds(void)
{
    return sw_monotonic() / SW_SECOND;
}

static void print_errno(const struct inbox *in, const char *folder, const char *name)
{
    fprintf(stderr, "%sshouwang: %s/%s/%s: %s\n", sw_log_priority(SW_LOG_ERROR), in->conf.dir,
            folder, name, strerror(errno));
}

/* Opens the folder `name` in the open folder `parent`, and creates it if necessary. Returns -1 if
 * that fails or if it is a link. */
static int open_folder(int parent, const char *name, mode_t mode)
{
    mkdirat(parent, name, mode);
    return openat(parent, name, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
}

/* Returns a stream of the entries in an open folder, which stays open, or NULL. */
static DIR *list_folder(int fd)
{
    int copy = openat(fd, ".", O_RDONLY | O_DIRECTORY | O_CLOEXEC);

    return copy < 0 ? NULL : fdopendir(copy);
}

/* ---- finding complete files --------------------------------------------------------------- */

/* Returns whether this is a name that programs give to a file while they are writing it. */
static bool is_unfinished(const char *name)
{
    static const char *const tails[] = {".tmp",      ".part",       ".partial",
                                        ".filepart", ".crdownload", ".swp"};
    size_t n = strlen(name);

    if (name[0] == '.' || name[0] == '~')
        return true;
    for (size_t i = 0; i < SW_COUNTOF(tails); i++) {
        size_t k = strlen(tails[i]);

        if (n > k && strcasecmp(name + n - k, tails[i]) == 0)
            return true;
    }
    return false;
}

bool sw_inbox_is_same(const struct stat *a, const struct stat *b)
{
    return a->st_dev == b->st_dev && a->st_ino == b->st_ino && a->st_size == b->st_size &&
           a->st_mtim.tv_sec == b->st_mtim.tv_sec && a->st_mtim.tv_nsec == b->st_mtim.tv_nsec &&
           a->st_mode == b->st_mode && a->st_gid == b->st_gid && a->st_nlink == b->st_nlink;
}

static void note_file(struct inbox *in, const char *folder, const char *name, const struct stat *st)
{
    struct waiting *w = NULL;

    for (size_t i = 0; i < in->files.n && w == NULL; i++) {
        if (strcmp(in->files.at[i].name, name) == 0 && strcmp(in->files.at[i].folder, folder) == 0)
            w = &in->files.at[i];
    }
    if (w == NULL) {
        w = SW_ADD(in->files);
        *w = (struct waiting){.folder = sw_strdup(folder), .name = sw_strdup(name)};
    }
    if (!sw_inbox_is_same(&w->st, st)) {
        w->st = *st;
        w->since = monotonic_seconds();
        w->is_reported = false;
    }
    w->is_present = true;
}

static void scan_folder(struct inbox *in, const char *folder, int fd)
{
    DIR *d = list_folder(fd);
    size_t n = 0;

    if (d == NULL)
        return;
    for (struct dirent *e = readdir(d); e != NULL && n < FOLDER_FILES; e = readdir(d)) {
        struct stat st;

        if (is_unfinished(e->d_name) || fstatat(fd, e->d_name, &st, AT_SYMLINK_NOFOLLOW) != 0 ||
            S_ISDIR(st.st_mode))
            continue;
        note_file(in, folder, e->d_name, &st);
        n++;
    }
    closedir(d);
}

static void expire_reports(int folder)
{
    int fd = open_folder(folder, REPORTS, 0755);
    DIR *d = fd < 0 ? NULL : list_folder(fd);

    for (struct dirent *e = d == NULL ? NULL : readdir(d); e != NULL; e = readdir(d)) {
        struct stat st;

        if (fstatat(fd, e->d_name, &st, AT_SYMLINK_NOFOLLOW) == 0 &&
            sw_realtime() / SW_SECOND - st.st_mtime > REPORT_SECONDS)
            unlinkat(fd, e->d_name, 0);
    }
    if (d != NULL)
        closedir(d);
    if (fd >= 0)
        close(fd);
}

/* Compares two waiting files for qsort(). The county's folder comes first. Within a folder, tables
 * of the register come first, each kind after those that it refers to. */
static int by_import_order(const void *a, const void *b)
{
    const struct waiting *x = a;
    const struct waiting *y = b;
    int order =
        (strcmp(y->folder, SW_INBOX_COUNTY) == 0) - (strcmp(x->folder, SW_INBOX_COUNTY) == 0);

    if (order == 0)
        order = strcmp(x->folder, y->folder);
    if (order == 0)
        order = sw_register_kind(x->name) - sw_register_kind(y->name);
    return order != 0 ? order : strcmp(x->name, y->name);
}

static void remove_missing(struct inbox *in)
{
    uint32_t n = 0;

    for (size_t i = 0; i < in->files.n; i++) {
        struct waiting w = in->files.at[i];

        if (w.is_present) {
            w.is_present = false;
            in->files.at[n++] = w;
        } else {
            free(w.folder);
            free(w.name);
        }
    }
    in->files.n = n;
    if (n > 1)
        qsort(in->files.at, n, sizeof(*in->files.at), by_import_order);
}

/* Updates the sorted list of waiting files. Files that lie in no folder are listed under ".". With
 * `is_thorough`, also deletes old reports and prints which folders cannot be opened. */
static void scan(struct inbox *in, bool is_thorough)
{
    struct sw_str rest = sw_buf_view(&in->folders);
    struct sw_str line;

    scan_folder(in, ".", in->top);
    while (sw_str_split(&rest, '\n', &line)) {
        char *name = sw_str_dup(line);
        bool is_plain = line.n > 0 && name[0] != '.' && strchr(name, '/') == NULL;
        int fd = is_plain ? open_folder(in->top, name, 0770) : -1;

        if (fd >= 0) {
            scan_folder(in, name, fd);
            if (is_thorough)
                expire_reports(fd);
            close(fd);
        } else if (is_plain && is_thorough) {
            print_errno(in, name, "");
        }
        free(name);
    }
    remove_missing(in);
}

/* ---- one file ----------------------------------------------------------------------------- */

/* Writes a file's report as reports/NAME.UPLOAD.txt, or as reports/NAME.txt if the daemon did not
 * take the file. Prints an error if that fails. */
static void write_report(const struct inbox *in, int folder, const struct sw_inbox_file *file)
{
    int reports = open_folder(folder, REPORTS, 0755);
    struct sw_buf name = {0};
    bool good = false;
    int fd = -1;

    sw_buf_str(&name, sw_utf8_cut(sw_str(file->name), NAME_BYTES));
    if (file->upload != 0)
        sw_buf_printf(&name, ".%lld", (long long)file->upload);
    sw_buf_cstr(&name, ".txt");
    if (reports >= 0) {
        unlinkat(reports, TEMPORARY, 0);
        fd = openat(reports, TEMPORARY, O_WRONLY | O_CREAT | O_EXCL | O_NOFOLLOW | O_CLOEXEC, 0644);
    }
    if (fd >= 0) {
        good = sw_file_write_all(fd, file->report.p, file->report.n, NULL) == SW_OK &&
               fsync(fd) == 0 && renameat(reports, TEMPORARY, reports, name.p) == 0;
    }
    if (!good)
        print_errno(in, file->folder, REPORTS);
    if (fd >= 0)
        close(fd);
    if (reports >= 0)
        close(reports);
    sw_buf_free(&name);
}

/* Opens a waiting file and offers it to the daemon. A file with several hard links is refused like
 * a symbolic link, since it may lead to another feed's file. */
static enum sw_inbox_outcome offer(struct inbox *in, int folder, struct sw_inbox_file *file)
{
    enum sw_inbox_outcome outcome = SW_INBOX_LATER;
    struct stat st;

    if (!S_ISREG(file->st.st_mode) || file->st.st_nlink > 1) {
        sw_buf_printf(&file->report, "%s\n",
                      _("links and special files are not read; put a copy of the table here"));
        return SW_INBOX_REFUSED;
    }
    file->fd = openat(folder, file->name, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
    if (file->fd < 0 && errno == EACCES) {
        sw_buf_printf(&file->report, "%s\n",
                      _("the inbox may not read this file; let the folder's group read it"));
        return SW_INBOX_REFUSED;
    }
    if (file->fd < 0)
        return SW_INBOX_LATER;
    if (fstat(file->fd, &st) == 0 && sw_inbox_is_same(&st, &file->st))
        outcome = in->conf.offer(in->conf.ctx, file);
    close(file->fd);
    return outcome;
}

/* Imports a file, reports on it and deletes it. Returns false if it is to be offered again. */
static bool import_waiting(struct inbox *in, struct waiting *w)
{
    struct sw_inbox_file file = {
        .folder = w->folder, .name = w->name, .st = w->st, .stop = &stopped};
    int folder = open_folder(in->top, w->folder, 0770);
    enum sw_inbox_outcome outcome = folder < 0 ? SW_INBOX_LATER : offer(in, folder, &file);
    struct stat st;

    if (outcome != SW_INBOX_LATER) {
        write_report(in, folder, &file);
        w->is_reported = true;
    }
    if (outcome == SW_INBOX_REFUSED)
        fprintf(stderr, _("%s%s: a file was not taken; see its report\n"),
                sw_log_priority(SW_LOG_WARN), w->folder);
    /* The department may have replaced the file by a newer one meanwhile. */
    if (outcome == SW_INBOX_TAKEN && fstatat(folder, w->name, &st, AT_SYMLINK_NOFOLLOW) == 0 &&
        sw_inbox_is_same(&st, &w->st) && unlinkat(folder, w->name, 0) != 0)
        print_errno(in, w->folder, "");
    if (folder >= 0)
        close(folder);
    sw_buf_free(&file.report);
    return outcome != SW_INBOX_LATER;
}

/* Imports, in order, the files of one folder that have been unchanged for conf.wait seconds. They
 * lie from `w` to just before `end`. A table of the register is held back while one that must
 * precede it is still being written. */
static void import_folder(struct inbox *in, struct waiting *w, const struct waiting *end,
                          time_t now)
{
    bool waits = false;

    for (int n = 0; w < end && n < TURN_FILES && stopped == 0; w++) {
        bool is_register = sw_register_kind(w->name) != SW_REGISTER_KINDS;

        if (w->is_reported)
            continue;
        if (strcmp(w->folder, ".") == 0) {
            fprintf(stderr,
                    _("%s%s: a file lies outside the feeds' folders and is not imported; move it "
                      "into the folder of its feed\n"),
                    sw_log_priority(SW_LOG_WARN), in->conf.dir);
            w->is_reported = true;
        } else if (now - w->since < in->conf.wait) {
            waits |= is_register;
        } else if (!(waits && is_register)) {
            if (!import_waiting(in, w))
                return;
            n++;
        }
    }
}

static void import_complete_files(struct inbox *in, time_t now)
{
    for (size_t first = 0, end = 0; first < in->files.n; first = end) {
        while (end < in->files.n &&
               strcmp(in->files.at[end].folder, in->files.at[first].folder) == 0)
            end++;
        import_folder(in, &in->files.at[first], &in->files.at[end], now);
    }
}

/* ---- the inbox ---------------------------------------------------------------------------- */

/* Opens the inbox, and locks it against a second watching process. */
static enum sw_code open_inbox(struct inbox *in, struct sw_err *err)
{
    const char *dir = in->conf.dir;

    mkdir(dir, 0755);
    in->top = open(dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (in->top < 0 && errno == EACCES)
        return sw_fail(err, SW_EIO,
                       _("%s: the inbox's account may not open this folder; set inbox: "
                         "/var/lib/shouwang-inbox in the configuration"),
                       dir);
    if (in->top < 0)
        return sw_fail(err, SW_EIO, "%s: %s", dir, strerror(errno));
    if (flock(in->top, LOCK_EX | LOCK_NB) != 0)
        return sw_fail(err, SW_EIO, _("%s: another process is watching this folder"), dir);
    return SW_OK;
}

/* Asks the daemon for the list of folders if that is due. Returns whether it was renewed. */
static bool renew_folders(struct inbox *in, time_t now)
{
    struct sw_buf folders = {0};

    if ((in->asked != 0 && now - in->asked < ASK_SECONDS) ||
        !in->conf.list_folders(in->conf.ctx, &folders))
        return false;
    sw_buf_free(&in->folders);
    in->folders = folders;
    in->asked = now;
    return true;
}

enum sw_code sw_inbox_watch(const struct sw_inbox_conf *conf, struct sw_err *err)
{
    struct sigaction action = {.sa_handler = on_signal};
    struct inbox in = {.conf = *conf};
    enum sw_code rc;

    umask(0); /* files and folders must get exactly the modes that this file specifies */
    rc = open_inbox(&in, err);
    sigaction(SIGTERM, &action, NULL);
    sigaction(SIGINT, &action, NULL);
    if (rc == SW_OK)
        fprintf(stderr, _("watching %s\n"), conf->dir);
    while (rc == SW_OK && stopped == 0) {
        /* Read the clock before the scan: a file may grow afterwards, so later time must not count
         * as time without change. */
        time_t now = monotonic_seconds();

        scan(&in, renew_folders(&in, now));
        import_complete_files(&in, now);
        if (stopped == 0)
            sleep(1);
    }
    remove_missing(&in);
    free(in.files.at);
    sw_buf_free(&in.folders);
    if (in.top >= 0)
        close(in.top);
    return rc;
}
