/* operations.c - scenario lines that act on the service itself: the fake gateway, backup and
 * restore, upgrades, rollbacks and disk faults. */
#include "../../system/crash/fault_vfs.h"
#include "core/rules/settings.h"
#include "play.h"
#include "service/store/backup.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

/* ---- the fake gateway --------------------------------------------------------------------- */

void do_gateway(struct play *p, struct sw_str *word, size_t n)
{
    static const char *const modes[] = {"silent", "delivers", "lossy", "fails"};

    (void)n;
    if (sw_str_is(word[1], "voice") || sw_str_is(word[1], "voiceless")) {
        p->has_voice = sw_str_is(word[1], "voice");
        sw_service_use_voice(p->service, sw_str(p->has_voice ? "voice" : ""));
        return;
    }
    for (size_t i = 0; i < SW_COUNTOF(modes); i++) {
        if (sw_str_is(word[1], modes[i])) {
            p->gateway = (enum gateway_mode)i;
            return;
        }
    }
    bail(p, "a gateway is silent, delivers, is lossy or fails; or write voice or voiceless");
}

void report_deliveries(struct play *p)
{
    struct sw_ack ack = p->ack;
    char text[sizeof(p->ack_text)];

    if (p->gateway == GATEWAY_SILENT || sw_engine_restored(sw_service_engine(p->service)).holds)
        return;
    memcpy(text, p->ack_text, sizeof(text));
    for (; p->n_reported < p->n_sent; p->n_reported++) {
        bool fails =
            p->gateway == GATEWAY_FAILS || (p->gateway == GATEWAY_LOSSY && p->n_reported % 3 == 0);
        char body[160];

        p->sent[p->n_reported].is_lost = fails;
        snprintf(body, sizeof(body), "{\"message\":\"%s\",\"state\":\"%s\"}",
                 p->sent[p->n_reported].id, fails ? "failed" : "delivered");
        offer(p, SW_IN_DELIVERY_REPORT, sw_str(body));
    }
    p->ack = ack; /* `expect stored` is about the line's own input */
    memcpy(p->ack_text, text, sizeof(text));
}

/* ---- backup, restore, upgrade, rollback --------------------------------------------------- */

const char *play_path(const struct play *p, const char *name, char out[PATH_SIZE])
{
    snprintf(out, PATH_SIZE, "%s/%s", p->folder, name);
    return out;
}

enum sw_code play_query(const struct play *p, struct sw_query **q, struct sw_err *err)
{
    enum sw_code rc = sw_query_open(q, p->database, err);

    if (rc == SW_OK)
        sw_query_key_file(*q, p->key_file);
    return rc;
}

struct sw_query *play_reader(struct play *p)
{
    struct sw_err err;

    if (p->reader == NULL && play_query(p, &p->reader, &err) != SW_OK)
        bail(p, err.text);
    return p->reader;
}

void play_backup(struct play *p, const char *path)
{
    struct sw_query *q;
    struct sw_err err;

    if (play_query(p, &q, &err) != SW_OK || sw_query_backup(q, path, &err) != SW_OK)
        bail(p, err.text);
    sw_query_close(q);
}

void do_backup(struct play *p, struct sw_str *word, size_t n)
{
    char path[PATH_SIZE];

    (void)word;
    (void)n;
    unlink(play_path(p, "backup", path));
    play_backup(p, path);
    p->n_backed_up = p->n_sent;
}

void do_restore(struct play *p, struct sw_str *word, size_t n)
{
    char path[4][PATH_SIZE];
    char suffix[32];
    struct sw_restore r = {.backup = play_path(p, "backup", path[0]),
                           .database = p->database,
                           .file = play_path(p, "s.db", path[3]),
                           .snapshot = play_path(p, "s.snap", path[1]),
                           .key_file = play_path(p, "s.key", path[2]),
                           .suffix = suffix,
                           .now = p->now};
    struct sw_restore_done done;
    struct sw_err err;

    (void)word;
    (void)n;
    snprintf(suffix, sizeof(suffix), "%04u", p->line);
    close_service(p);
    if (sw_restore(&r, &done, &err) != SW_OK)
        bail(p, err.text);
    for (size_t i = p->n_backed_up; i < p->n_sent; i++)
        p->sent[i].is_forgotten = true;
    p->n_reported = p->n_sent;
    load_service(p);
    sw_service_hold_purge(p->service, true);
    while (sw_service_pass_time(p->service)) {}
    /* The rule folder is not restored, and the daemon activates it when it starts. */
    sw_service_activate(p->service, sw_ruleset_ref(p->ruleset), NULL, NULL);
    sw_service_hold_purge(p->service, false);
    while (sw_service_pass_time(p->service)) {}
}

void do_rotate(struct play *p, struct sw_str *word, size_t n)
{
    struct sw_err err;

    (void)word;
    (void)n;
    if (sw_service_rotate_key(p->service, &err) != SW_OK)
        bail(p, err.text);
}

void do_release(struct play *p, struct sw_str *word, size_t n)
{
    (void)word;
    (void)n;
    sw_service_release(p->service);
    while (sw_service_pass_time(p->service)) {}
}

void do_upgrade(struct play *p, struct sw_str *word, size_t n)
{
    (void)word;
    (void)n;
    close_service(p);
    play_next_program();
    p->is_upgraded = true;
    open_service(p);
}

void do_rollback(struct play *p, struct sw_str *word, size_t n)
{
    (void)word;
    (void)n;
    if (p->previous == NULL)
        bail(p, "the rules have not been changed yet");
    sw_ruleset_free(p->ruleset);
    p->ruleset = sw_ruleset_ref(p->previous);
    p->zone = sw_ruleset_schema(p->ruleset)->zone;
    activate(p);
}

void do_set(struct play *p, struct sw_str *word, size_t n)
{
    char *file = sw_str_dup(word[1]);
    const struct sw_setting change = {file, word[2], .value = n > 3 ? word[3] : SW_STR("")};
    const struct sw_bundle *active = sw_ruleset_bundle(p->ruleset);
    struct sw_ruleset *changed = NULL;
    struct sw_diag diag = {0};
    struct sw_buf tuned = {0};

    sw_setting_check(p->ruleset, &change, &diag);
    if (diag.errors == 0) {
        sw_settings_put(p->ruleset, &change, &tuned);
        changed = sw_ruleset_tune(active, sw_buf_view(&tuned), "", &diag);
    }
    sw_diag_print(&diag, stdout);
    if (changed == NULL)
        bail(p, "the setting is refused");
    sw_diag_free(&diag);
    sw_buf_free(&tuned);
    free(file);
    sw_ruleset_free(p->ruleset);
    p->ruleset = changed;
    p->zone = sw_ruleset_schema(p->ruleset)->zone;
    activate(p);
}

/* ---- disk faults -------------------------------------------------------------------------- */

enum { EXIT_STORED = 10, EXIT_UNANSWERED };

int __real_nanosleep(const struct timespec *length, struct timespec *left);
int __wrap_nanosleep(const struct timespec *length, struct timespec *left);

/* Frees disk space as soon as the store starts to wait for it. */
int __wrap_nanosleep(const struct timespec *length, struct timespec *left)
{
    if (sw_fault_fired())
        sw_fault_set((struct sw_fault){.track = true});
    return __real_nanosleep(length, left);
}

static struct sw_fault read_fault(struct play *p, const struct sw_str *word)
{
    static const char *const kinds[] = {
        [SW_FAULT_WRITE] = "write", [SW_FAULT_SYNC] = "sync", "full", "cut"};
    int64_t n;

    for (size_t i = SW_FAULT_WRITE; i < SW_COUNTOF(kinds); i++) {
        if (sw_str_is(word[1], kinds[i]) && sw_str_int(word[2], &n))
            return (struct sw_fault){.kind = (enum sw_fault_kind)i,
                                     .n = (uint64_t)n,
                                     .track = true,
                                     .seed = (uint64_t)n};
    }
    bail(p, "fault write|sync|full|cut NUMBER COMMAND");
}

void end_by_power_cut(struct play *p)
{
    sw_fault_power_cut(p->line);
    _exit(p->ack.kind == SW_ACK_STORED ? EXIT_STORED : EXIT_UNANSWERED);
}

/* A child process plays the command on the faulty disk and then loses power. The service starts
 * again and the sender repeats the input, as it would without an answer. On PostgreSQL the
 * connection fails instead of the disk. */
void do_fault(struct play *p, struct sw_str *word, size_t n)
{
    struct sw_fault fault = read_fault(p, word);
    int status = 0;
    pid_t child;

    close_service(p);
    fflush(stdout);
    child = fork();
    if (child == 0) {
        sw_fault_vfs_register();
        sw_fault_set((struct sw_fault){.track = true});
        open_service(p);
        sw_fault_set(fault);
        plan_connection_fault(1 + fault.n % 5, sw_str_is(word[1], "cut"));
        p->is_on_faulty_disk = true;
        p->ack.kind = SW_ACK_LATER;
        run_command(p, word + 3, n - 3);
        end_by_power_cut(p);
    }
    if (child < 0 || waitpid(child, &status, 0) < 0)
        bail(p, "no process for the faulty disk");
    if (WIFEXITED(status) ? WEXITSTATUS(status) < EXIT_STORED : WTERMSIG(status) != SIGKILL)
        bail(p, "the service crashed on the faulty disk");
    open_service(p);
    run_command(p, word + 3, n - 3);
    if (!WIFEXITED(status) || WEXITSTATUS(status) != EXIT_STORED)
        return;
    p->n_cuts_after_ack++;
    if (p->ack.kind == SW_ACK_STORED)
        bail(p, "an acknowledged input was lost, or counted twice");
}
