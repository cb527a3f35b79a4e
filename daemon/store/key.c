/* key.c - stores the key for pseudonyms in a file of its own.
 *
 * Identity numbers have little entropy, so an attacker with both the pseudonyms and the key could
 * recover them by brute force. The key is therefore stored apart from the database, which holds
 * only its fingerprint: an HMAC of a fixed text that does not reveal the key. The file contains 32
 * hex digits. */
#include "key.h"
#include <errno.h>
#include <fcntl.h>
#include <shouwang/base/crypt.h>
#include <shouwang/base/file.h>
#include <shouwang/base/i18n.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum { HEX = 2 * sizeof(struct sw_hash_key) };

static struct sw_str bytes_of(const struct sw_hash_key *key)
{
    return (struct sw_str){(const char *)key, sizeof(*key)};
}

void sw_key_fingerprint(const struct sw_hash_key *key, char fingerprint[SW_FINGERPRINT_SIZE])
{
    unsigned char digest[SW_DIGEST_MAX];
    struct sw_buf hex = {0};

    sw_hmac("sha256", bytes_of(key), SW_STR("the key of a database of shouwang"), digest);
    sw_hex_put(&hex, (struct sw_str){(const char *)digest, SW_FINGERPRINT_SIZE / 2});
    memcpy(fingerprint, hex.p, SW_FINGERPRINT_SIZE);
    sw_buf_free(&hex);
}

/* ---- the file ----------------------------------------------------------------------------- */

/* Reads the pseudonym key from `file` and checks it against the `fingerprint` that the database
 * stores. Returns SW_ENOTFOUND if the file does not exist, and SW_EBAD if it is malformed or holds
 * another key. */
static enum sw_code read_file(const char *file, const char fingerprint[SW_FINGERPRINT_SIZE],
                              struct sw_hash_key *key, struct sw_err *err)
{
    char found[SW_FINGERPRINT_SIZE];
    struct sw_buf text = {0};
    enum sw_code rc = sw_file_secret(file, &text, err);

    if (rc == SW_OK && !sw_hex_read(sw_buf_view(&text), (unsigned char *)key, sizeof(*key)))
        rc = sw_fail(err, SW_EBAD, _("key file %s is damaged: it should hold %d hex digits"), file,
                     (int)HEX);
    if (rc == SW_OK) {
        sw_key_fingerprint(key, found);
        if (memcmp(found, fingerprint, SW_FINGERPRINT_SIZE) != 0)
            rc = sw_fail(err, SW_EBAD, _("key file %s is that of another database"), file);
    }
    sw_buf_free(&text);
    return rc;
}

enum sw_code sw_key_read(const char *file, const char fingerprint[SW_FINGERPRINT_SIZE],
                         const char *database, struct sw_hash_key *key, struct sw_err *err)
{
    enum sw_code rc;

    if (file == NULL)
        return sw_fail(err, SW_EBAD,
                       _("the key of database %s is in a separate file, but no key file was given"),
                       database);
    rc = read_file(file, fingerprint, key, err);
    if (rc != SW_ENOTFOUND)
        return rc;
    return sw_fail(err, SW_EBAD,
                   _("key file %s is missing: put back the one that belongs to the database, "
                     "nobody can be recognised without it"),
                   file);
}

static enum sw_code fail_errno(const char *path, struct sw_err *err)
{
    return sw_fail(err, errno == ENOSPC || errno == EDQUOT ? SW_EFULL : SW_EIO,
                   _("key file %s: %s"), path, strerror(errno));
}

static enum sw_code write_file(const char *path, struct sw_str text, struct sw_err *err)
{
    int fd = open(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
    enum sw_code rc = SW_OK;

    if (fd < 0)
        return fail_errno(path, err);
    /* Set the mode explicitly, because open() does not change that of a file left by an earlier
     * attempt. */
    if (fchmod(fd, 0600) != 0)
        rc = fail_errno(path, err);
    if (rc == SW_OK)
        rc = sw_file_write_all(fd, text.p, text.n, err);
    if (rc == SW_OK && fsync(fd) != 0)
        rc = fail_errno(path, err);
    close(fd);
    return rc;
}

enum sw_code sw_key_store(const char *file, const char fingerprint[SW_FINGERPRINT_SIZE],
                          const struct sw_hash_key *key, struct sw_err *err)
{
    struct sw_hash_key there;
    struct sw_buf text = {0};
    struct sw_buf temporary = {0};
    enum sw_code rc = read_file(file, fingerprint, &there, err);

    explicit_bzero(&there, sizeof(there));
    if (rc != SW_ENOTFOUND)
        return rc == SW_OK ? sw_file_sync_folder(file, err) : rc;
    sw_hex_put(&text, bytes_of(key));
    sw_buf_char(&text, '\n');
    sw_buf_printf(&temporary, "%s.new", file);
    rc = write_file(temporary.p, sw_buf_view(&text), err);
    if (rc == SW_OK && rename(temporary.p, file) != 0)
        rc = fail_errno(file, err);
    if (rc == SW_OK)
        rc = sw_file_sync_folder(file, err);
    sw_buf_free(&text);
    sw_buf_free(&temporary);
    return rc;
}
