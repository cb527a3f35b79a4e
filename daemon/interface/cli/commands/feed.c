/* feed.c - creates a key pair for a secured ZeroMQ endpoint, or a token for HTTP. The secret
 * is written to a file. Only the public key, or the token's SHA-256 digest, is printed. */
#include "api/call.h"
#include "base/crypto/crypt.h"
#include "base/os/file.h"
#include "event_import_internal.h"
#include "service/intake/credentials.h"
#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

static enum sw_code write_new(const char *path, const char *secret, struct sw_err *err)
{
    int fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    enum sw_code rc = SW_OK;

    if (fd < 0 || dprintf(fd, "%s\n", secret) < 0 || fsync(fd) != 0)
        rc = sw_fail(err, SW_EIO, "%s: %s", path, _(strerror(errno)));
    if (fd >= 0)
        close(fd);
    if (fd >= 0 && rc != SW_OK)
        unlink(path);
    /* If root creates the file with the secret for a service that runs as another user, the group
     * of the file's folder must be able to read it. */
    return rc == SW_OK && geteuid() == 0 ? sw_file_inherit_owner(path, 0640, path, err) : rc;
}

static enum sw_code print_key(const char *path, bool is_new, FILE *out, struct sw_err *err)
{
    struct sw_curve pair;
    enum sw_code rc = is_new ? sw_curve_make(&pair, err) : sw_curve_load(&pair, path, err);

    if (rc == SW_OK && is_new)
        rc = write_new(path, pair.secret, err);
    if (rc == SW_OK)
        fprintf(out, "%s\n", pair.public);
    return rc;
}

static enum sw_code print_digest(const char *path, bool is_new, FILE *out, struct sw_err *err)
{
    struct sw_buf token = {0};
    char bytes[32];
    char digest[65];
    enum sw_code rc;

    if (is_new) {
        sw_random(bytes, sizeof(bytes));
        sw_hex_put(&token, (struct sw_str){bytes, sizeof(bytes)});
    }
    rc = is_new ? write_new(path, token.p, err) : sw_file_secret(path, &token, err);
    if (rc == SW_OK)
        fprintf(out, "%s\n", sw_sha256_hex(sw_buf_view(&token), digest).p);
    sw_buf_free(&token);
    return rc;
}

static enum sw_status feed_keygen(struct sw_call *call)
{
    const char *path = sw_arg(call, "file").p;
    bool is_token = sw_arg_flag(call, "token");
    bool is_new = access(path, F_OK) != 0;
    struct sw_err err = {.code = SW_OK};

    if ((is_token ? print_digest : print_key)(path, is_new, call->text, &err) != SW_OK)
        return sw_call_error(call, &err);
    sw_call_note(
        call,
        is_new
            ? _("the secret is in %s; the line above is for the side that checks it (%s)")
            : _("%s exists and is unchanged; the line above is for the side that checks it (%s)"),
        path, is_token ? "token_sha256:" : "key:, --server-key");
    return SW_STATUS_OK;
}

const struct sw_operation cli_feed_commands[] = {
    {
        .name = "feed keygen",
        .is_common = true,
        .summary = N_("Create a secret key or token, and print its public half"),
        .details = N_("The secret is written to the file and never printed. If the file exists, it "
                      "is left unchanged and its public half is printed again."),
        .args = SW_ARGS({"file", "FILE", N_("the file for the secret"), .is_required = true,
                         .is_positional = true},
                        {"token", NULL, N_("create a token for HTTP instead of a key for ZeroMQ"),
                         .type = SW_ARG_FLAG}),
        .example = "county.key",
        .kind = SW_OP_COMMAND,
        .place = SW_RUNS_LOCALLY,
        .handler = feed_keygen,
    },
    {
        .name = "feed read",
        .summary = N_("Read the departments' tables to which the county subscribes"),
        .details = N_("New, changed and deleted rows correct the families' records. A read that "
                      "fails or is cut off changes nothing."),
        .args = SW_ARGS(
            {"name", "NAME", N_("the subscription; by default all"), .is_positional = true},
            {"subscriptions", "FILE",
             .help = N_("by default /etc/shouwang-subscribe/subscriptions.yaml")},
            {"dry_run", NULL, N_("show the columns and the consequences, and store nothing"),
             .type = SW_ARG_FLAG},
            {"recent", NULL, N_("read only window:, and not nightly_window:"), .type = SW_ARG_FLAG},
            {"watch", NULL, N_("keep running, and read each table when it is due"),
             .type = SW_ARG_FLAG}),
        .example = "--subscriptions subscriptions.yaml --dry-run",
        .kind = SW_OP_COMMAND,
        .place = SW_RUNS_LOCALLY,
        .handler = sw_feed_read_tables,
    },
    {
        .name = "feed try",
        .is_common = true,
        .summary = N_("Show what a sample of a department's data would do, or draft its layout"),
        .details = N_("The layouts are those in the rule folder now, also before `rules reload`. "
                      "Nothing is stored or sent. The exit code is 1 if a row would be refused, or "
                      "if no layout fits."),
        .args = SW_ARGS({"file", "FILE",
                         N_("JSON messages, CloudEvents, a CSV file or a workbook; - for stdin"),
                         .is_required = true, .is_positional = true},
                        {"feed", "FEED", N_("the feed whose layouts are tried; by default all"),
                         .kind = "feed"},
                        {"event", "TYPE", N_("the type of event for a draft, if no layout fits"),
                         .type = SW_ARG_TEXT}),
        .example = "sample.json",
        .kind = SW_OP_COMMAND,
        .place = SW_RUNS_LOCALLY,
        .handler = sw_feed_try,
        .result = &sw_trial_type,
        .render = sw_print_text,
    },
    {0},
};
