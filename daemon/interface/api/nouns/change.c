/* change.c - `change list`, with which another system keeps a copy of the county in step.
 *
 * A cursor is the hash of a manifest (view/change.h) and a position. Manifests are files in the
 * folder `cursors`, named by their hash and their owner. They are only a cache: if one is missing
 * or damaged, its client has to start again, but never gets a wrong copy. */
#include "office/view/change.h"
#include "base/crypt.h"
#include "base/file.h"
#include "interface/api/access/audit.h"
#include "interface/api/access/limit.h"
#include "interface/api/api.h"
#include "service/config/config.h"
#include <fcntl.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

enum { PAGE_MAX = 1000, REQUESTS_PER_HOUR = 600, MANIFESTS_PER_CALLER = 8, UNUSED_DAYS = 90 };

/* ---- manifests on disk -------------------------------------------------------------------- */

static const char *folder(struct sw_call *call)
{
    return sw_arena_printf(&call->arena, "%s/cursors", call->api->config->data).p;
}

static struct sw_str owner(struct sw_call *call)
{
    return sw_call_sign(call, "cursors of %.*s", SW_STR_ARG(sw_audit_author(call)));
}

static const char *path_of(struct sw_call *call, int64_t hash)
{
    return sw_arena_printf(&call->arena, "%s/%lld.%s", folder(call), (long long)hash, owner(call).p)
        .p;
}

static struct sw_str bytes_of(const struct sw_manifest *m)
{
    if (m->entries.n == 0)
        return SW_STR("");
    return (struct sw_str){(const char *)m->entries.at, m->entries.n * sizeof(*m->entries.at)};
}

static int64_t hash_of(const struct sw_manifest *m)
{
    return (int64_t)(sw_siphash(m->secret, bytes_of(m).p, bytes_of(m).n) >> 1);
}

/* Loads a cursor's manifest and marks it as used. Returns false if the caller has no such one. */
static bool load(struct sw_call *call, struct sw_str cursor, struct sw_manifest *m)
{
    const size_t size = sizeof(*m->entries.at);
    struct sw_buf bytes = {0};
    int64_t hash, position;
    struct sw_str digits;

    if (!sw_str_drop_front(&cursor, "m") || !sw_str_split(&cursor, '.', &digits) ||
        !sw_str_int(digits, &hash) || !sw_str_int(cursor, &position))
        return false;
    if (sw_file_read(path_of(call, hash), INT32_MAX, &bytes, NULL) != SW_OK)
        sw_buf_clear(&bytes);
    for (size_t at = 0; at + size <= bytes.n; at += size)
        memcpy(SW_ADD(m->entries), bytes.p + at, size);
    sw_buf_free(&bytes);
    m->position = (uint32_t)position;
    utimensat(AT_FDCWD, path_of(call, hash), NULL, 0);
    return hash_of(m) == hash;
}

static sw_time last_used(const char *path)
{
    struct stat st;

    return stat(path, &st) != 0 ? 0 : st.st_mtim.tv_sec * SW_SECOND + st.st_mtim.tv_nsec / 1000;
}

/* Deletes the caller's manifests apart from those used last, and all that were long unused. */
static void prune(struct sw_call *call, const char *newest)
{
    const sw_time earliest = last_used(newest) - UNUSED_DAYS * SW_DAY;
    const struct sw_str own = owner(call);
    char **paths;
    size_t n;

    if (sw_file_list(folder(call), "", &paths, &n, NULL) != SW_OK)
        return;
    for (size_t i = 0; i < n; i++) {
        const sw_time used = last_used(paths[i]);
        size_t newer = 0;

        for (size_t k = 0; k < n && sw_str_ends(sw_str(paths[i]), own); k++)
            newer += sw_str_ends(sw_str(paths[k]), own) && last_used(paths[k]) > used;
        if ((used < earliest || newer >= MANIFESTS_PER_CALLER) && strcmp(paths[i], newest) != 0)
            unlink(paths[i]);
    }
    sw_file_list_free(paths, n);
}

static enum sw_status save(struct sw_call *call, const struct sw_manifest *m)
{
    const char *path = path_of(call, hash_of(m));
    struct sw_err err;

    mkdir(folder(call), 0700);
    if (sw_file_replace(path, bytes_of(m), &err) != SW_OK)
        return sw_call_fail(call, SW_STATUS_FAILED, "%s", err.text);
    prune(call, path);
    return SW_STATUS_OK;
}

/* ---- the operation ------------------------------------------------------------------------ */

#define CHANGES(FIELD, FIELD_IF)                                                                   \
    FIELD("updates", LIST(OBJECT(sw_record_update_type)),                                          \
          has_more = sw_record_updates_put(out, m, limit), NULL)                                   \
    FIELD("has_more", BOOLEAN, has_more,                                                           \
          .description = "False if the copy is complete after these updates.")                     \
    FIELD("next_cursor", TEXT,                                                                     \
          sw_arena_printf(&call->arena, "m%lld.%u", (long long)hash_of(m), m->position),           \
          .description = "Store it together with the updates, and send it with the next request.")

static enum sw_status put_changes(struct sw_call *call, struct sw_manifest *m)
{
    const struct sw_result *out = sw_call_result(call);
    const uint32_t limit = (uint32_t)sw_arg_number(call, "limit", PAGE_MAX);
    const int64_t before = hash_of(m);
    bool has_more;

    SW_PUT_FIELDS(out, CHANGES);
    return hash_of(m) == before ? SW_STATUS_OK : save(call, m);
}

static struct sw_hash_key manifest_key(struct sw_call *call)
{
    unsigned char digest[SW_DIGEST_MAX];
    struct sw_hash_key key;

    sw_digest("sha256", sw_call_sign(call, "manifest"), digest);
    memcpy(&key, digest, sizeof(key));
    return key;
}

static enum sw_status compare_in_child(struct sw_call *call)
{
    struct sw_manifest m = {.secret = manifest_key(call)};
    struct sw_str cursor = sw_arg(call, "cursor");
    enum sw_status status =
        cursor.n == 0 || load(call, cursor, &m)
            ? put_changes(call, &m)
            : sw_call_refuse(call, "cursor_expired",
                             _("this cursor is no longer known; start again without one"));

    free(m.entries.at);
    return status;
}

static enum sw_status change_list(struct sw_call *call)
{
    int64_t limit = sw_arg_number(call, "limit", PAGE_MAX);

    /* Refuse logged-in people. Their right to read names can change while no record does, so their
     * copy would become outdated unnoticed. */
    if (call->caller == SW_CALLER_PERSON)
        return sw_call_forbid(call);
    if (limit < 1 || limit > PAGE_MAX)
        return sw_call_fail(call, SW_STATUS_BAD_ARGUMENTS, _("limit must be from 1 to %lld"),
                            (long long)PAGE_MAX);
    if (!sw_limit_take(call,
                       sw_limit(call, REQUESTS_PER_HOUR, SW_HOUR, "changes of %s", owner(call).p)))
        return sw_call_fail(call, SW_STATUS_TOO_MANY_REQUESTS,
                            _("the quota for this operation is used up; try again later"));
    /* The export's audit record is submitted after the child has finished, and the answer waits for
     * its commit. So all that the child saw is on disk by then. Other callers have that record
     * already. */
    if (call->caller == SW_CALLER_LOCAL)
        sw_audit_add(call, "viewed", sw_str(call->op->audit), NULL);
    return sw_call_in_child(call, compare_in_child);
}

const struct sw_operation sw_change_operations[] = {
    {
        .name = "change list",
        .summary = N_("Give the households, cases and measures that changed since a cursor"),
        .args = SW_ARGS(
            {"cursor", "CURSOR",
             .help = N_("the last next_cursor; without it, all records are given")},
            {"limit", "N", N_("the most updates to give, up to 1000"), .type = SW_ARG_NUMBER}),
        .example = "--limit 100",
        .kind = SW_OP_DOCUMENT,
        .is_long = true, /* so that it never holds up the queries of the pages */
        .permission = SW_PERMISSION_EXPORT,
        .filters_by_area = true,
        .audit = "export/changes",
        .handler = change_list,
        .result = SW_RESULT(CHANGES),
        .render = sw_openapi_print,
    },
    {0},
};
