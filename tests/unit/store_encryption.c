/* store_encryption.c - tests encryption at rest, key rotation and the detection of changed bytes.
 */
#include "../lib/plain_db.h"
#include "base/os/file.h"
#include "service/store/backup.h"
#include "store_fixture.h"
#include <sys/stat.h>

enum { PAGE = 8192, FRAME = 24 + PAGE, WAL_HEADER = 32, CHANGES = 1000 };

static const struct sw_backend *const sqlite = &sw_backend_sqlite;
static struct sw_arena arena;
static struct sw_lease lease;
static struct sw_err err;

static const char *beside(const char *suffix)
{
    return sw_arena_printf(&arena, "%s%s", db_path, suffix).p;
}

static struct sw_str read_file(const char *path)
{
    struct sw_buf bytes = {0};

    (void)!sw_file_read(path, SIZE_MAX / 2, &bytes, NULL);
    return sw_buf_move(&bytes, &arena);
}

static void write_file(const char *path, struct sw_str bytes)
{
    FILE *f = fopen(path, "wb");

    SW_ASSERT(f != NULL && chmod(path, 0600) == 0);
    SW_ASSERT(fwrite(bytes.p, 1, bytes.n, f) == bytes.n && fclose(f) == 0);
}

/* Writes `bytes` to `path` with one of them changed. */
static void write_changed(const char *path, struct sw_str bytes, size_t at, unsigned change)
{
    char *changed = memcpy(sw_malloc(bytes.n), bytes.p, bytes.n);

    changed[at] = (char)((unsigned char)changed[at] ^ change);
    write_file(path, (struct sw_str){changed, bytes.n});
    free(changed);
}

/* Opens the database with its key file and commits batches `from` to `to` - 1. Returns NULL if it
 * cannot be opened. */
static void *start(const char *path, int64_t from, int64_t to)
{
    void *h = NULL;

    if (sqlite->open(&h, path, &lease, &err) != SW_OK)
        return NULL;
    if (sqlite->move_key(h, beside(".key"), &lease, &err) != SW_OK) {
        sqlite->close(h);
        return NULL;
    }
    for (int64_t k = from; k < to; k++)
        SW_ASSERT(batch_commit(h, lease.epoch, k, k == 7 ? 3 * PAGE : 0, &err) == SW_OK);
    return h;
}

static void *start_afresh(int64_t batches)
{
    static const char *const files[] = {"", "-wal", "-shm", ".key"};

    for (size_t i = 0; i < SW_COUNTOF(files); i++)
        unlink(beside(files[i]));
    return start(db_path, 0, batches);
}

/* Returns the result of decrypting every value of the database at `path` with `key_file`. */
static enum sw_code decrypt_all(const char *path, const char *key_file)
{
    struct sw_query *q;
    enum sw_code rc = sw_query_open(&q, path, &err);

    if (rc != SW_OK)
        return rc;
    sw_query_key_file(q, key_file);
    rc = sw_query_check_sealed(q, &err);
    sw_query_close(q);
    return rc;
}

static int64_t ask(void *h, const char *sql)
{
    return plain_int(&((struct sw_store *)h)->db, sql);
}

/* ---- the cipher --------------------------------------------------------------------------- */

static void test_cipher(void)
{
    /* RFC 5869, A.3, and test case 14 of the GCM specification (McGrew and Viega) */
    static const char derived[] =
        "\x8d\xa4\xe7\x75\xa5\x63\xc1\x8f\x71\x5f\x80\x2a\x06\x3c\x5a\x31";
    static const char sealed[] = "\0\0\0\0\0\0\0\0\0\0\0\0"
                                 "\xce\xa7\x40\x3d\x4d\x60\x6b\x6e\x07\x4e\xc5\xd3\xba\xf3\x9d\x18"
                                 "\xd0\xd1\xc8\xa7\x99\x99\x6b\xf0\x26\x5b\x98\xb5\xd4\x8a\xb9\x19";
    const struct sw_str known = {sealed, sizeof(sealed) - 1};
    const struct sw_cipher_key zero = {{0}};
    struct sw_cipher *c = sw_cipher_new(&zero);
    struct sw_cipher_key key;
    struct sw_buf out = {0};
    char secret[22];

    memset(secret, 0x0b, sizeof(secret));
    key = sw_key_derive((struct sw_str){secret, sizeof(secret)}, "");
    ok(memcmp(key.bytes, derived, 16) == 0);
    ok(sw_cipher_unseal(c, SW_STR(""), known, &out));
    ok(out.n == 16 && memcmp(out.p, zero.bytes, 16) == 0);
    ok(!sw_cipher_unseal(c, SW_STR("another context"), known, &out) && out.n == 16);
    sw_buf_clear(&out);
    sw_cipher_seal(c, SW_STR(""), SW_STR(""), &out);
    sw_cipher_seal(c, SW_STR(""), SW_STR(""), &out);
    ok_named(memcmp(out.p, out.p + SW_SEAL_OVERHEAD, 12) != 0, "no nonce is used twice");
    sw_buf_free(&out);
    sw_cipher_free(c);
}

/* ---- changed bytes ------------------------------------------------------------------------ */

/* Checks whether the nightly backup fails. It has no key, and starts with the check of `db verify`.
 */
static bool fails_backup(const char *path)
{
    unlink(beside("-nightly"));
    return sw_backup_copy(path, beside("-nightly"), &err) != SW_OK;
}

/* Unused space is all zeros, so a nonzero byte outside a page's trailer is part of a row, of an
 * index or of the structure that holds them. */
static void test_changed_bytes(void)
{
    struct tap_random random = {30};
    const char *copy = beside("-changed");
    int by_check = 0;
    int by_start = 0;
    struct sw_str whole;

    sqlite->close(start_afresh(40));
    whole = read_file(db_path);
    write_file(copy, whole);
    ok(!fails_backup(copy));
    for (int n = 0; n < CHANGES;) {
        size_t at = 100 + (size_t)tap_below(&random, (uint32_t)whole.n - 100);
        void *h = NULL;

        if (whole.p[at] == 0 || at % PAGE >= PAGE - PAGE_TRAILER)
            continue;
        write_changed(copy, whole, at, 1 + (unsigned)tap_below(&random, 255));
        by_check += fails_backup(copy);
        by_start += sqlite->open(&h, copy, &lease, &err) == SW_EBAD;
        if (h != NULL)
            sqlite->close(h);
        n++;
    }
    is_int_named(by_check, CHANGES, "verify and backup find every changed byte");
    is_int_named(by_start, CHANGES, "so does a start");
    write_changed(copy, whole, 20, PAGE_TRAILER);
    ok_named(fails_backup(copy), "nor can one byte switch the checksums off");
}

/* Copies the page of one empty table over that of another, as a misdirected write would. */
static void test_misplaced_page(void)
{
    void *h = start_afresh(3);
    const int64_t from = ask(h, "SELECT rootpage FROM sqlite_schema WHERE name = 'duty'");
    const int64_t to = ask(h, "SELECT rootpage FROM sqlite_schema WHERE name = 'review_item'");
    const char *copy = beside("-misplaced");
    struct sw_str whole;
    char *bytes;

    sqlite->close(h);
    whole = read_file(db_path);
    bytes = memcpy(sw_arena_alloc(&arena, whole.n), whole.p, whole.n);
    memcpy(bytes + (to - 1) * PAGE, bytes + (from - 1) * PAGE, PAGE);
    write_file(copy, (struct sw_str){bytes, whole.n});
    ok_named(fails_backup(copy), "verify and backup find a page in the wrong place");
    ok_named(start(copy, 0, 0) == NULL && err.code == SW_EBAD, "so does a start");
}

/* Copies the files as a crash would leave them. Changes byte `at` of the WAL unless it is 0. */
static const char *crash(size_t at)
{
    write_file(beside("-crashed"), read_file(db_path));
    write_changed(beside("-crashed-wal"), read_file(beside("-wal")), at, at != 0);
    unlink(beside("-crashed-shm"));
    return beside("-crashed");
}

static void test_wal(void)
{
    void *h = start_afresh(10);
    const char *crashed = crash(0);
    sqlite3 *other;
    void *again;

    sqlite3_open(crashed, &other);
    is_int(sqlite3_exec(other, "PRAGMA user_version; PRAGMA wal_checkpoint(TRUNCATE)", NULL, NULL,
                        NULL),
           SQLITE_OK);
    sqlite3_close(other);
    again = start(crashed, 0, 0);
    ok_named(again != NULL && lease.pos == 10 * PER_BATCH,
             "the sqlite3 program may recover a WAL: nothing is lost, and the checksums hold");
    if (again != NULL)
        sqlite->close(again);
    ok_named(start(crash(WAL_HEADER + FRAME + 5000), 0, 0) == NULL && err.code == SW_EBAD,
             "a changed byte in the WAL is not taken for its end");
    sqlite->close(h);
}

/* Somebody without the key can set the checksums right, but cannot forge or move a value. */
static void test_forgeries(void)
{
    static const char *const edits[] = {
        "UPDATE event SET body = '{\"id\":\"forged\"}' WHERE seq = 4",
        "UPDATE event SET body = '' WHERE seq = 4",
        "UPDATE event SET body = (SELECT body FROM event WHERE seq = 1) WHERE seq = 4",
        "UPDATE message SET receiver = body",
        "UPDATE storm SET reason = substr(reason, 1, length(reason) - 1)",
    };
    const char *copy = beside("-forged");
    struct sw_db db;

    sqlite->close(start_afresh(3));
    is_int(decrypt_all(db_path, beside(".key")), SW_OK);
    for (size_t i = 0; i < SW_COUNTOF(edits); i++) {
        write_file(copy, read_file(db_path));
        ok(plain_open(&db, copy, NULL, SQLITE_OPEN_READWRITE, &err) == SW_OK &&
           sw_db_exec(&db, edits[i], &err) == SW_OK);
        sw_db_close(&db);
        is_int_named(decrypt_all(copy, beside(".key")), SW_EBAD, edits[i]);
    }
}

/* ---- rotation ----------------------------------------------------------------------------- */

static void test_rotation(void)
{
    void *h = start_afresh(150);
    const struct sw_lease before = lease;
    struct sw_commit c = {.epoch = lease.epoch, .old_pos = 150 * PER_BATCH};
    struct sw_query *q;
    struct sw_buf bundle = {0};
    int slices = 1;

    write_file(beside(".old-key"), read_file(beside(".key")));
    is_int(sw_query_open(&q, db_path, &err), SW_OK);
    sw_query_key_file(q, beside(".key"));
    is_int(sw_query_bundle(q, SW_STR("digest"), &bundle, &err), SW_OK);
    is_int(sw_query_backup(q, beside("-before"), &err), SW_OK);
    is_int(sw_key_file_extend(beside(".key"), db_path, &lease, &err), SW_OK);
    c.new_pos = c.old_pos;
    c.new_key = &lease.newest_key;
    is_int(sqlite->commit(h, &c, &err), SW_OK);
    is_int_named(decrypt_all(db_path, beside(".old-key")), SW_EBAD,
                 "the old file is useless at once");
    is_int_named(ask(h, "SELECT count(*) FROM data_key"), 2, "older rows are still to be done");
    is_int(decrypt_all(db_path, beside(".key")), SW_OK);
    sqlite->close(h);
    h = start(db_path, 150, 151);
    while (sqlite->idle(h, &err) == SW_EBUSY)
        slices++;
    ok_named(slices > 2, "they are done in slices, also after a restart");
    is_int_named(ask(h, "SELECT sum(id) FROM data_key"), 2, "then only the new data key is left");
    is_int(decrypt_all(db_path, beside(".key")), SW_OK);
    is_int_named(sw_query_bundle(q, SW_STR("digest"), &bundle, &err), SW_OK, "a reader follows");
    ok_named(memcmp(&before.key, &lease.key, sizeof(lease.key)) == 0, "pseudonyms stay");
    is_int_named(decrypt_all(beside("-before"), beside(".key")), SW_OK, "old backups still open");
    sw_query_close(q);
    sw_buf_free(&bundle);

    write_file(beside(".old-key"), read_file(beside(".key")));
    is_int(sw_key_file_extend(beside(".key"), db_path, &lease, &err), SW_OK);
    sqlite->close(h);
    sqlite->close(start(db_path, 0, 0));
    is_int_named(decrypt_all(db_path, beside(".old-key")), SW_EBAD,
                 "a start completes a rotation that a crash interrupted");
    is_int(decrypt_all(db_path, beside(".key")), SW_OK);
}

int main(void)
{
    make_folder();
    test_cipher();
    test_changed_bytes();
    test_misplaced_page();
    test_wal();
    test_forgeries();
    test_rotation();
    sw_arena_free(&arena);
    return done_testing();
}
