/* milestone_worker.c - runs sw_query_milestones() in a process of its own.
 *
 * The worker writes to a file in memory, so it never waits for its reader. Each milestone is five
 * fields, and each field ends with a NUL byte. */
#include <shouwang/base/file.h>
#include <shouwang/base/i18n.h>
#include <shouwang/report/milestones.h>
#include <stdio.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

static void print_milestone(void *ctx, const struct sw_milestone *m)
{
    (void)ctx;
    printf("%d%c%d%c%.*s%c%.*s%c%.*s%c", (int)m->kind, 0, m->month, 0, SW_STR_ARG(m->household), 0,
           SW_STR_ARG(m->area), 0, SW_STR_ARG(m->rule), 0);
}

static bool take_milestone(struct sw_str *rest, struct sw_milestone *out)
{
    struct sw_str field[5];
    int64_t kind;
    int64_t month;

    for (size_t i = 0; i < SW_COUNTOF(field); i++) {
        if (!sw_str_split(rest, '\0', &field[i]))
            return false;
    }
    if (!sw_str_int(field[0], &kind) || !sw_str_int(field[1], &month))
        return false;
    *out = (struct sw_milestone){(enum sw_milestone_kind)kind, (int32_t)month, field[2], field[3],
                                 field[4]};
    return true;
}

int sw_milestone_worker_main(const char *database, const char *key_file, const char *zone_name)
{
    struct sw_zone *zone = NULL;
    struct sw_query *q = NULL;
    struct sw_err err;
    enum sw_code rc = sw_zone_load(&zone, sw_str(zone_name), &err);

    if (rc == SW_OK)
        rc = sw_query_open(&q, database, &err);
    if (rc == SW_OK) {
        sw_query_key_file(q, key_file);
        rc = sw_query_milestones(q, zone, print_milestone, NULL, &err);
    }
    if (rc != SW_OK)
        fprintf(stderr, "%s\n", err.text);
    sw_query_close(q);
    sw_zone_free(zone);
    return rc != SW_OK || fflush(stdout) != 0 || ferror(stdout) != 0;
}

struct sw_milestone_worker sw_milestone_worker_start(const char *database, const char *key_file,
                                                     const struct sw_zone *zone)
{
    struct sw_milestone_worker w = {.output = memfd_create("milestones", MFD_CLOEXEC)};

    w.pid = w.output < 0 ? -1 : fork();
    if (w.pid == 0) {
        if (dup2(w.output, STDOUT_FILENO) >= 0)
            execl("/proc/self/exe", "shouwangd", "--milestones", database, key_file,
                  sw_zone_name(zone).p, (char *)NULL);
        _exit(127);
    }
    return w;
}

enum sw_code sw_milestone_worker_finish(struct sw_milestone_worker w,
                                        void (*row)(void *ctx, const struct sw_milestone *m),
                                        void *ctx, struct sw_err *err)
{
    struct sw_buf text = {0};
    struct sw_milestone m;
    char path[32];
    int status;
    enum sw_code rc;

    snprintf(path, sizeof(path), "/proc/self/fd/%d", w.output);
    if (w.pid > 0 && waitpid(w.pid, &status, 0) == w.pid && status == 0)
        rc = sw_file_read(path, SIZE_MAX / 2, &text, err);
    else
        rc = sw_fail(err, SW_EIO, _("the query failed; the reason is in the service's log"));
    for (struct sw_str rest = sw_buf_view(&text); rc == SW_OK && take_milestone(&rest, &m);)
        row(ctx, &m);
    if (w.output >= 0)
        close(w.output);
    sw_buf_free(&text);
    return rc;
}
