/* snapshot_help.h - saves an engine's snapshot in memory, for tests that simulate a restart. */
#ifndef TESTS_SNAPSHOT_HELP_H
#define TESTS_SNAPSHOT_HELP_H

#include <shouwang/base/buf.h>
#include <shouwang/base/mem.h>
#include <shouwang/engine/engine.h>
#include <string.h>

struct saved_snapshot {
    struct sw_buf text;
    size_t at; /* read position */
};

/* Callbacks for sw_engine_save() and sw_engine_load(). `ctx` is a struct saved_snapshot. */
static bool put_snapshot(void *ctx, const void *bytes, size_t n)
{
    sw_buf_put(&((struct saved_snapshot *)ctx)->text, bytes, n);
    return true;
}

static bool get_snapshot(void *ctx, void *bytes, size_t n)
{
    struct saved_snapshot *k = ctx;

    if (k->text.n - k->at < n)
        return false;
    memcpy(bytes, k->text.p + k->at, n);
    k->at += n;
    return true;
}

/* Saves and frees the engine, and returns a new one loaded from the snapshot. */
static inline struct sw_engine *through_snapshot(struct sw_engine *e, struct sw_ruleset *rules,
                                                 int64_t seq)
{
    struct saved_snapshot kept = {.at = 0};
    struct sw_err err = {.code = SW_OK};
    int64_t saved;

    SW_ASSERT(sw_engine_save(e, seq, put_snapshot, &kept));
    sw_engine_free(e);
    e = sw_engine_load((struct sw_hash_key){1, 2}, sw_ruleset_ref(rules), &saved, get_snapshot,
                       &kept, &err);
    SW_ASSERT(e != NULL && saved == seq && kept.at == kept.text.n);
    sw_buf_free(&kept.text);
    return e;
}

#endif
