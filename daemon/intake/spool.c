/* spool.c - a publisher's on-disk queue of events. Files are only appended to and deleted. The
 * newest file stays even when it is empty, because its name records the next sequence number. */
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <shouwang/base/crypt.h>
#include <shouwang/base/file.h>
#include <shouwang/base/i18n.h>
#include <shouwang/base/mem.h>
#include <shouwang/intake/spool.h>
#include <shouwang/model/cloudevent.h>
#include <shouwang/model/event.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

enum { FILE_BYTES = 1 << 20 /* size at which a new file starts */, DIGITS = 16, NAME_LETTERS = 12 };

struct sw_spool {
    char *folder;
    struct sw_buf name;
    int lock, newest;       /* descriptors of the locked folder and of its newest file */
    size_t bytes;           /* size of the newest file */
    SW_ROWS(int64_t) files; /* first sequence number of each file, ascending */
    /* sequence number of the last event on disk, and of the last event added, which may not be
     * written yet */
    int64_t last, added;
    struct sw_buf lines; /* events that were added but not yet written */
    struct sw_arena arena;
};

static enum sw_code fail_at(const char *path, struct sw_err *err)
{
    return sw_fail(err, SW_EIO, "%s: %s", path, strerror(errno));
}

static const char *path_of(const struct sw_spool *s, int64_t first, char out[PATH_MAX])
{
    snprintf(out, PATH_MAX, "%s/%0*lld.jsonl", s->folder, DIGITS, (long long)first);
    return out;
}

static enum sw_code append_to(struct sw_spool *s, const char *path, size_t bytes,
                              struct sw_err *err)
{
    if (s->newest >= 0)
        close(s->newest);
    s->newest = open(path, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);
    s->bytes = bytes;
    if (s->newest < 0 || ftruncate(s->newest, (off_t)bytes) != 0 || fsync(s->newest) != 0 ||
        fsync(s->lock) != 0)
        return fail_at(path, err);
    return SW_OK;
}

static enum sw_code begin_file(struct sw_spool *s, struct sw_err *err)
{
    char path[PATH_MAX];

    *SW_ADD(s->files) = s->last + 1;
    return append_to(s, path_of(s, s->last + 1, path), 0, err);
}

/* ---- opening ------------------------------------------------------------------------------ */

static enum sw_code list_files(struct sw_spool *s, struct sw_err *err)
{
    char **paths = NULL;
    size_t n = 0;
    enum sw_code rc = sw_file_list(s->folder, ".jsonl", &paths, &n, err);

    for (size_t i = 0; i < n; i++) {
        struct sw_str name = sw_str(basename(paths[i]));
        int64_t first;

        if (name.n == DIGITS + strlen(".jsonl") &&
            sw_str_int(sw_str_sub(name, 0, DIGITS), &first) && first > 0)
            *SW_ADD(s->files) = first;
    }
    sw_file_list_free(paths, n);
    return rc;
}

/* Initialises an empty spool and gives it a new random name. The daemon tracks sequence numbers
 * under that name, which must be new because they restart at 1. The name has only letters, because
 * digits could be mistaken for a phone number. */
static enum sw_code init_empty(struct sw_spool *s, const char *name_file, struct sw_err *err)
{
    unsigned char random[NAME_LETTERS];
    enum sw_code rc;

    sw_random(random, sizeof(random));
    for (size_t i = 0; i < sizeof(random); i++)
        sw_buf_char(&s->name, (char)('a' + random[i] % 26));
    rc = sw_file_replace(name_file, sw_buf_view(&s->name), err);
    if (rc == SW_OK)
        rc = sw_file_sync_folder(s->folder, err);
    return rc == SW_OK ? begin_file(s, err) : rc;
}

/* Reopens an existing spool and truncates the newest file after its last complete line. A power cut
 * may have left zeros in place of the last write. */
static enum sw_code reopen(struct sw_spool *s, const char *name_file, struct sw_err *err)
{
    struct sw_buf text = {0};
    char path[PATH_MAX];
    size_t whole = 0;
    enum sw_code rc = sw_file_secret(name_file, &s->name, err);

    s->last = s->files.at[s->files.n - 1] - 1;
    if (rc == SW_OK)
        rc = sw_file_read(path_of(s, s->last + 1, path), SIZE_MAX, &text, err);
    for (size_t i = 0; i < text.n && text.p[i] != '\0'; i++) {
        s->last += text.p[i] == '\n';
        whole = text.p[i] == '\n' ? i + 1 : whole;
    }
    sw_buf_free(&text);
    s->added = s->last;
    return rc == SW_OK ? append_to(s, path, whole, err) : rc;
}

static enum sw_code lock(struct sw_spool *s, struct sw_err *err)
{
    if (mkdir(s->folder, 0700) == 0 || errno == EEXIST)
        s->lock = open(s->folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (s->lock < 0)
        return fail_at(s->folder, err);
    if (flock(s->lock, LOCK_EX | LOCK_NB) == 0)
        return SW_OK;
    return sw_fail(err, SW_EBUSY, _("another publisher is using the spool %s; give each its own"),
                   s->folder);
}

enum sw_code sw_spool_open(struct sw_spool **out, const char *folder, struct sw_err *err)
{
    struct sw_spool *s = sw_malloc(sizeof(*s));
    enum sw_code rc;

    *s = (struct sw_spool){.folder = sw_strdup(folder), .lock = -1, .newest = -1};
    rc = lock(s, err);
    if (rc == SW_OK)
        rc = list_files(s, err);
    if (rc == SW_OK)
        rc = (s->files.n == 0 ? init_empty
                              : reopen)(s, sw_arena_printf(&s->arena, "%s/name", folder).p, err);
    if (rc != SW_OK) {
        sw_spool_close(s);
        s = NULL;
    }
    *out = s;
    return rc;
}

void sw_spool_close(struct sw_spool *s)
{
    if (s == NULL)
        return;
    if (s->newest >= 0)
        close(s->newest);
    if (s->lock >= 0)
        close(s->lock);
    sw_arena_free(&s->arena);
    sw_buf_free(&s->lines);
    sw_buf_free(&s->name);
    free(s->files.at);
    free(s->folder);
    free(s);
}

const char *sw_spool_name(const struct sw_spool *s)
{
    return s->name.p;
}

int64_t sw_spool_first(const struct sw_spool *s)
{
    return s->files.at[0];
}

int64_t sw_spool_last(const struct sw_spool *s)
{
    return s->last;
}

/* ---- writing and reading ------------------------------------------------------------------ */

bool sw_spool_add(struct sw_spool *s, struct sw_str event, sw_time now, struct sw_err *err)
{
    struct sw_jw w = {.out = &s->lines};
    const size_t before = s->lines.n;
    struct sw_envelope env;

    sw_arena_reset(&s->arena);
    if (sw_envelope_read(&s->arena, event, &env, err) != SW_ACCEPTED)
        return false;
    sw_jw_object(&w);
    for (const struct sw_json *m = env.whole->first; m != NULL; m = m->next) {
        if (sw_str_is(m->key, "publisher") || sw_str_is(m->key, "sequence"))
            continue;
        sw_jw_key_str(&w, m->key);
        sw_jw_value(&w, m);
    }
    if (!env.has_time)
        sw_cloudevent_time(&w, "time", now, 0);
    sw_jw_member(&w, "publisher", sw_buf_view(&s->name));
    sw_jw_member(&w, "sequence", sw_arena_printf(&s->arena, "%010lld", (long long)s->added + 1));
    sw_jw_end(&w);
    /* Refuse an oversized event here. The daemon would not parse it, so its sequence number would
     * stay missing. */
    if (s->lines.n - before > SW_EVENT_BYTES_MAX) {
        sw_fail(err, SW_EINVALID, _("%zu bytes are more than the %d an event may have"),
                s->lines.n - before, SW_EVENT_BYTES_MAX);
        s->lines.n = before;
        return false;
    }
    sw_buf_char(&s->lines, '\n');
    s->added++;
    return true;
}

enum sw_code sw_spool_sync(struct sw_spool *s, struct sw_err *err)
{
    if (s->added == s->last)
        return SW_OK;
    if (sw_file_write_all(s->newest, s->lines.p, s->lines.n, err) != SW_OK)
        return sw_fail_prefix(err, "%s", s->folder);
    if (fdatasync(s->newest) != 0)
        return fail_at(s->folder, err);
    s->bytes += s->lines.n;
    s->last = s->added;
    sw_buf_clear(&s->lines);
    return s->bytes < FILE_BYTES ? SW_OK : begin_file(s, err);
}

enum sw_code sw_spool_trim(struct sw_spool *s, int64_t done, struct sw_err *err)
{
    enum sw_code rc = done >= s->last && s->bytes > 0 ? begin_file(s, err) : SW_OK;
    char path[PATH_MAX];

    while (rc == SW_OK && s->files.n > 1 && s->files.at[1] - 1 <= done) {
        if (unlink(path_of(s, s->files.at[0], path)) != 0)
            return fail_at(path, err);
        memmove(s->files.at, s->files.at + 1, --s->files.n * sizeof(*s->files.at));
    }
    return rc;
}

/* Advances the reader to the event with this number. Returns false if that event is not in the rest
 * of the reader's current file. */
static bool read_on(struct sw_spool_reader *r, int64_t number, struct sw_str *event)
{
    while (r->number <= number && r->at < r->text.n) {
        struct sw_str rest = sw_str_sub(sw_buf_view(&r->text), r->at, r->text.n);

        sw_str_split(&rest, '\n', event);
        r->at += event->n + 1;
        if (r->number++ == number)
            return true;
    }
    return false;
}

enum sw_code sw_spool_read(const struct sw_spool *s, struct sw_spool_reader *r, int64_t number,
                           struct sw_str *event, struct sw_err *err)
{
    uint32_t file = 0;
    char path[PATH_MAX];
    enum sw_code rc;

    if (read_on(r, number, event))
        return SW_OK;
    while (file + 1 < s->files.n && s->files.at[file + 1] <= number)
        file++;
    sw_buf_clear(&r->text);
    r->at = 0;
    r->number = s->files.at[file];
    rc = sw_file_read(path_of(s, r->number, path), SIZE_MAX, &r->text, err);
    if (rc != SW_OK || read_on(r, number, event))
        return rc;
    return sw_fail(err, SW_EBAD,
                   _("%s ends before event %lld; publish the files that are left without --spool, "
                     "then remove the folder"),
                   path, (long long)number);
}
