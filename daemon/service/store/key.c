/* key.c - reads and writes the key file.
 *
 * The database holds only a fingerprint of the county key: an HMAC of a fixed text, which does not
 * reveal the key. Keys are never removed from the file, because older backups need them. */
#include "key.h"
#include "base/crypto/crypt.h"
#include "base/os/file.h"
#include "base/text/i18n.h"
#include "service/store/backend.h"
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum { HEX = 2 * sizeof(struct sw_hash_key), FILE_MAX = 1 << 20 };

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

struct sw_cipher_key sw_key_file_at(const struct sw_key_file *keys, size_t i)
{
    return i == 0 ? sw_key_derive(bytes_of(&keys->county), "first key-encryption key")
                  : keys->added.at[i - 1];
}

void sw_key_file_free(struct sw_key_file *keys)
{
    if (keys->added.at != NULL)
        explicit_bzero(keys->added.at, keys->added.n * sizeof(*keys->added.at));
    free(keys->added.at);
    explicit_bzero(keys, sizeof(*keys));
}

/* ---- the file ----------------------------------------------------------------------------- */

/* Reads the lines after the first, skipping empty ones. */
static enum sw_code read_added(const char *file, struct sw_key_file *keys, struct sw_err *err)
{
    struct sw_buf text = {0};
    enum sw_code rc = sw_file_read(file, FILE_MAX, &text, err);
    struct sw_str rest = sw_buf_view(&text);
    struct sw_str line;

    for (int number = 1; rc == SW_OK && sw_str_split(&rest, '\n', &line); number++) {
        line = sw_str_trim(line);
        if (number > 1 && line.n > 0 && !sw_hex_read(line, SW_ADD(keys->added)->bytes, SW_KEY_SIZE))
            rc = sw_fail(err, SW_EBAD,
                         _("key file %s is damaged: line %d should hold %d hex digits"), file,
                         number, 2 * SW_KEY_SIZE);
    }
    sw_buf_free(&text);
    return rc;
}

/* Reads `file` and checks it against the `fingerprint` that the database stores. Returns
 * SW_ENOTFOUND if the file does not exist, and SW_EBAD if it is malformed or holds another key. */
static enum sw_code read_file(const char *file, const char fingerprint[SW_FINGERPRINT_SIZE],
                              struct sw_key_file *keys, struct sw_err *err)
{
    char found[SW_FINGERPRINT_SIZE];
    struct sw_buf text = {0};
    enum sw_code rc = sw_file_secret(file, &text, err);

    if (rc == SW_OK &&
        !sw_hex_read(sw_buf_view(&text), (unsigned char *)&keys->county, sizeof(keys->county)))
        rc = sw_fail(err, SW_EBAD, _("key file %s is damaged: it should hold %d hex digits"), file,
                     (int)HEX);
    if (rc == SW_OK) {
        sw_key_fingerprint(&keys->county, found);
        if (memcmp(found, fingerprint, SW_FINGERPRINT_SIZE) != 0)
            rc = sw_fail(err, SW_EBAD, _("key file %s is that of another database"), file);
    }
    if (rc == SW_OK)
        rc = read_added(file, keys, err);
    if (rc != SW_OK)
        sw_key_file_free(keys);
    sw_buf_free(&text);
    return rc;
}

enum sw_code sw_key_read(const char *file, const char fingerprint[SW_FINGERPRINT_SIZE],
                         const char *database, struct sw_key_file *keys, struct sw_err *err)
{
    enum sw_code rc;

    if (file == NULL)
        return sw_fail(err, SW_EBAD,
                       _("the key of database %s is in a separate file, but no key file was given"),
                       database);
    rc = read_file(file, fingerprint, keys, err);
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
                   _("key file %s: %s"), path, _(strerror(errno)));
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

static enum sw_code replace_file(const char *file, const struct sw_key_file *keys,
                                 struct sw_err *err)
{
    struct sw_buf text = {0};
    struct sw_buf temporary = {0};
    enum sw_code rc;

    sw_hex_put(&text, bytes_of(&keys->county));
    sw_buf_char(&text, '\n');
    for (size_t i = 0; i < keys->added.n; i++) {
        sw_hex_put(&text, (struct sw_str){(const char *)keys->added.at[i].bytes, SW_KEY_SIZE});
        sw_buf_char(&text, '\n');
    }
    sw_buf_printf(&temporary, "%s.new", file);
    rc = write_file(temporary.p, sw_buf_view(&text), err);
    if (rc == SW_OK && rename(temporary.p, file) != 0)
        rc = fail_errno(file, err);
    if (rc != SW_OK)
        unlink(temporary.p);
    sw_buf_free(&text);
    sw_buf_free(&temporary);
    return rc;
}

/* Adds `key` to `keys` and returns true, unless it is there already. */
static bool add_if_new(struct sw_key_file *keys, const struct sw_cipher_key *key)
{
    for (size_t i = 0; i < keys->added.n; i++) {
        if (memcmp(&keys->added.at[i], key, sizeof(*key)) == 0)
            return false;
    }
    *SW_ADD(keys->added) = *key;
    return true;
}

enum sw_code sw_key_store(const char *file, const struct sw_key_file *keys, struct sw_err *err)
{
    char fingerprint[SW_FINGERPRINT_SIZE];
    struct sw_key_file all = {0};
    bool differs;
    enum sw_code rc;

    sw_key_fingerprint(&keys->county, fingerprint);
    rc = read_file(file, fingerprint, &all, err);
    if (rc != SW_OK && rc != SW_ENOTFOUND)
        return rc;
    differs = rc == SW_ENOTFOUND;
    all.county = keys->county;
    for (size_t i = 0; i < keys->added.n; i++)
        differs |= add_if_new(&all, &keys->added.at[i]);
    rc = differs ? replace_file(file, &all, err) : SW_OK;
    sw_key_file_free(&all);
    return rc == SW_OK ? sw_file_sync_folder(file, err) : rc;
}

enum sw_code sw_key_file_extend(const char *file, const char *database, struct sw_lease *lease,
                                struct sw_err *err)
{
    char fingerprint[SW_FINGERPRINT_SIZE];
    struct sw_key_file keys = {0};
    enum sw_code rc;

    sw_key_fingerprint(&lease->key, fingerprint);
    rc = sw_key_read(file, fingerprint, database, &keys, err);
    if (rc == SW_OK) {
        sw_random(SW_ADD(keys.added), sizeof(struct sw_cipher_key));
        rc = sw_key_store(file, &keys, err);
    }
    if (rc == SW_OK)
        lease->newest_key = sw_key_file_at(&keys, keys.added.n);
    sw_key_file_free(&keys);
    return rc;
}
