/* keygen.c - a new key or token. The secret goes into a file and is never shown; what the other
 * side has to know of it is printed, also of a file that is there already. */
#include "cli.h"
#include <errno.h>
#include <fcntl.h>
#include <shouwang/base/crypt.h>
#include <shouwang/base/file.h>
#include <shouwang/base/i18n.h>
#include <sys/stat.h>
#include <unistd.h>

static enum sw_code write_new(const char *path, const char *secret, struct sw_err *err)
{
    int fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    enum sw_code rc = SW_OK;

    if (fd < 0 || dprintf(fd, "%s\n", secret) < 0 || fsync(fd) != 0)
        rc = sw_fail(err, SW_EIO, "%s: %s", path, strerror(errno));
    if (fd >= 0)
        close(fd);
    if (fd >= 0 && rc != SW_OK)
        unlink(path);
    /* Made by root for a service, it is for whoever may read the folder. */
    return rc == SW_OK && geteuid() == 0 ? sw_file_give(path, 0640, path, err) : rc;
}

static enum sw_code show_key(const char *path, bool is_new, struct sw_err *err)
{
    struct sw_curve pair;
    enum sw_code rc = is_new ? sw_curve_make(&pair, err) : sw_curve_load(&pair, path, err);

    if (rc == SW_OK && is_new)
        rc = write_new(path, pair.secret, err);
    if (rc == SW_OK)
        puts(pair.public);
    return rc;
}

static enum sw_code show_token(const char *path, bool is_new, struct sw_err *err)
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
        puts(sw_sha256_hex(sw_buf_view(&token), digest).p);
    sw_buf_free(&token);
    return rc;
}

int cli_keygen(struct sw_call *c, int argc, char **argv)
{
    bool is_token = cli_flag(&argc, argv, "--token");
    struct sw_err err = {.code = SW_OK};
    bool is_new;

    (void)c;
    if (cli_unknown_options(argc, argv) || argc != 2)
        return CLI_USAGE;
    is_new = access(argv[1], F_OK) != 0;
    if ((is_token ? show_token : show_key)(argv[1], is_new, &err) != SW_OK)
        return cli_fail("%s", err.text);
    fflush(stdout);
    fprintf(stderr,
            is_new
                ? _("the secret is in %s; the line above is public, for the other side (%s)\n")
                : _("%s was there and stays; the line above is public, for the other side (%s)\n"),
            argv[1], is_token ? "token_sha256:" : "key:, --server-key");
    return CLI_GOOD;
}
