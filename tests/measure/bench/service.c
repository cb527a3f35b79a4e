/* service.c - starting, watching and stopping the daemon under test. */
#include "service.h"
#include <dirent.h>
#include <fcntl.h>
#include <signal.h>
#include <sqlite3.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

enum { START_PATIENCE = 600 }; /* start-up timeout in seconds */

static void service_path(const struct service *s, const char *name, char out[400])
{
    snprintf(out, 400, "%s/data/%s", s->folder, name);
}

static void write_config(const struct service *s, uint16_t hook_port)
{
    char path[400];
    FILE *f;

    snprintf(path, sizeof(path), "%s/shouwang.yaml", s->folder);
    f = fopen(path, "w");
    bench_must(f != NULL, "%s", path);
    fprintf(
        f,
        "data: data\nrules: rules\nlog: {level: warn}\n"
        "gateways:\n"
        "  sms: {profile: http-hmac, variants: [sms], params: {url: \"http://127.0.0.1:%u/sms\"},"
        " secrets: {secret: MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw}}\n"
        "  team: {profile: standard-webhooks, params: {url: \"http://127.0.0.1:%u/hook\"},"
        " secrets: {secret: \"whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw\"}}\n"
        "intake:\n  allow_plain: true\n  router: [\"tcp://127.0.0.1:%u\"]\n",
        (unsigned int)hook_port, (unsigned int)hook_port, (unsigned int)s->port);
    fclose(f);
}

void service_configure(struct service *s, const struct bench *b, const char *name,
                       uint16_t hook_port)
{
    char data[400];

    *s = (struct service){.bench = b, .port = bench_free_port(), .notify = -1};
    snprintf(s->folder, sizeof(s->folder), "%s/%s", b->folder, name);
    service_path(s, "", data);
    mkdir(s->folder, 0700);
    mkdir(data, 0700);
    write_config(s, hook_port);
    bench_shell("cp -r rules '%s'", s->folder);
}

void service_set_clock(struct service *s, int64_t seconds)
{
    int64_t offset = seconds - time(NULL);
    int fd;

    snprintf(s->clock, sizeof(s->clock), "%s/clock", s->bench->folder);
    fd = open(s->clock, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
    bench_must(fd >= 0 && write(fd, &offset, sizeof(offset)) == sizeof(offset), "%s", s->clock);
    close(fd);
}

/* ---- starting and stopping ---------------------------------------------------------------- */

/* Opens an abstract socket, which needs no file, and writes its name for NOTIFY_SOCKET. */
static void listen_for_ready(struct service *s, char name[64])
{
    struct sockaddr_un at = {.sun_family = AF_UNIX};
    int n = snprintf(name, 64, "@shouwang-bench-%ld-%u", (long)getpid(), (unsigned int)s->port);

    memcpy(at.sun_path, name, (size_t)n);
    at.sun_path[0] = '\0';
    s->notify = socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    bench_must(s->notify >= 0 &&
                   bind(s->notify, (struct sockaddr *)&at,
                        (socklen_t)(offsetof(struct sockaddr_un, sun_path) + (size_t)n)) == 0,
               "a socket for READY");
    setsockopt(s->notify, SOL_SOCKET, SO_RCVTIMEO, &(struct timeval){.tv_sec = 1},
               sizeof(struct timeval));
}

static void become_service(const struct service *s, const char *notify, pid_t parent)
{
    char program[400];
    char config[400];
    char log[400];
    char library[400];
    int fd;

    prctl(PR_SET_PDEATHSIG, SIGKILL);
    if (getppid() != parent)
        _exit(127);
    snprintf(program, sizeof(program), "%s/shouwangd", s->bench->build);
    snprintf(config, sizeof(config), "%s/shouwang.yaml", s->folder);
    snprintf(log, sizeof(log), "%s/daemon.log", s->folder);
    fd = open(log, O_WRONLY | O_CREAT | O_APPEND, 0600);
    dup2(fd, STDOUT_FILENO);
    dup2(fd, STDERR_FILENO);
    setenv("NOTIFY_SOCKET", notify, 1);
    unsetenv("WATCHDOG_USEC");
    snprintf(library, sizeof(library), "%s/tests/system/e2e/clock.so", s->bench->build);
    setenv("LD_PRELOAD", library, 1);
    setenv("CLOCK_OFF", s->clock, 1);
    execl(program, program, "--config", config, (char *)NULL);
    _exit(127);
}

static void show_log(const struct service *s)
{
    char log[400];
    char line[1000];
    FILE *f;

    snprintf(log, sizeof(log), "%s/daemon.log", s->folder);
    f = fopen(log, "r");
    while (f != NULL && fgets(line, sizeof(line), f) != NULL)
        fputs(line, stderr);
    if (f != NULL)
        fclose(f);
}

/* Returns true at READY, or false if the process exits first, which the socket cannot show. */
static bool wait_for_ready(struct service *s)
{
    double end = bench_now() + START_PATIENCE;

    while (waitpid(s->pid, NULL, WNOHANG) == 0 && bench_now() < end) {
        char text[600];
        ssize_t n = recv(s->notify, text, sizeof(text) - 1, 0);

        text[n > 0 ? n : 0] = '\0';
        if (strstr(text, "READY=1") != NULL)
            return true;
    }
    return false;
}

void service_start(struct service *s)
{
    pid_t parent = getpid();
    char notify[64];

    listen_for_ready(s, notify);
    s->pid = fork();
    if (s->pid == 0)
        become_service(s, notify, parent);
    if (!wait_for_ready(s)) {
        show_log(s);
        bench_must(false, "shouwangd in %s does not become ready", s->folder);
    }
    close(s->notify);
}

/* Returns the number after `key` in the file /proc/PID/NAME. */
static double read_counter(pid_t pid, const char *name, const char *key)
{
    char path[64];
    char line[256];
    double value = 0;
    FILE *f;

    snprintf(path, sizeof(path), "/proc/%ld/%s", (long)pid, name);
    f = fopen(path, "r");
    bench_must(f != NULL, "%s", path);
    while (fgets(line, sizeof(line), f) != NULL) {
        if (strncmp(line, key, strlen(key)) == 0)
            value = strtod(line + strlen(key), NULL);
    }
    fclose(f);
    return value;
}

void service_stop(struct service *s)
{
    int status = -1;

    kill(s->pid, SIGTERM);
    waitpid(s->pid, &status, 0);
    s->pid = 0;
    if (!WIFEXITED(status) || WEXITSTATUS(status) != 0) {
        show_log(s);
        bench_must(false, "shouwangd in %s ended with status %x", s->folder, (unsigned int)status);
    }
}

void service_kill(struct service *s)
{
    kill(s->pid, SIGKILL);
    waitpid(s->pid, NULL, 0);
    s->pid = 0;
}

void service_command(const struct service *s, const char *arguments)
{
    bench_shell("tool=$(realpath '%s/shouwang') && cd '%s' && SHOUWANG_CONFIG=shouwang.yaml"
                " \"$tool\" %s >tool.log 2>&1; [ $? -le 1 ] || ! tail tool.log >&2",
                s->bench->build, s->folder, arguments);
}

void service_wait_idle(const struct service *s)
{
    double before;

    do {
        before = service_work(s).loop;
        bench_pause(0.3);
    } while (service_work(s).loop - before > 0.01);
}

/* ---- measuring ---------------------------------------------------------------------------- */

double service_query(const struct service *s, const char *sql)
{
    char path[400];
    sqlite3_stmt *query = NULL;
    sqlite3 *db;
    double value;

    service_path(s, "shouwang.db", path);
    bench_must(sqlite3_open_v2(path, &db, SQLITE_OPEN_READONLY, NULL) == SQLITE_OK &&
                   sqlite3_busy_timeout(db, 10000) == SQLITE_OK &&
                   sqlite3_prepare_v2(db, sql, -1, &query, NULL) == SQLITE_OK &&
                   sqlite3_step(query) == SQLITE_ROW,
               "%s", sql);
    value = sqlite3_column_double(query, 0);
    sqlite3_finalize(query);
    sqlite3_close(db);
    return value;
}

double service_peak_memory(const struct service *s)
{
    return read_counter(s->pid, "status", "VmHWM:") * 1024;
}

double service_disk_size(const struct service *s)
{
    char folder[400];
    struct dirent *entry;
    double bytes = 0;
    DIR *dir;

    service_path(s, "", folder);
    dir = opendir(folder);
    bench_must(dir != NULL, "%s", folder);
    while ((entry = readdir(dir)) != NULL) {
        struct stat file;

        if (fstatat(dirfd(dir), entry->d_name, &file, 0) == 0 && S_ISREG(file.st_mode))
            bytes += (double)file.st_size;
    }
    closedir(dir);
    return bytes;
}

static bool read_line(const char *folder, const char *thread, const char *name, char line[64])
{
    char path[400];
    FILE *f;
    bool read;

    line[0] = '\0';
    snprintf(path, sizeof(path), "%s/%s/%s", folder, thread, name);
    f = fopen(path, "r");
    if (f == NULL)
        return false;
    read = fgets(line, 64, f) != NULL;
    fclose(f);
    return read;
}

struct service_work service_work(const struct service *s)
{
    struct service_work w = {0};
    char folder[64];
    struct dirent *entry;
    DIR *dir;

    snprintf(folder, sizeof(folder), "/proc/%ld/task", (long)s->pid);
    dir = opendir(folder);
    bench_must(dir != NULL, "%s", folder);
    while ((entry = readdir(dir)) != NULL) {
        char name[64];
        char run[64]; /* schedstat; the first field is CPU nanoseconds */
        double t;

        if (entry->d_name[0] == '.' || !read_line(folder, entry->d_name, "comm", name) ||
            !read_line(folder, entry->d_name, "schedstat", run))
            continue;
        t = strtod(run, NULL) / 1e9;
        if (strncmp(name, "writer", 6) == 0)
            w.writer += t;
        else if (strncmp(name, "ZMQ", 3) != 0)
            w.loop += t;
    }
    closedir(dir);
    return w;
}
