/* verify.h - the checks of `db verify` that need the key. Layer: store. */
#ifndef STORE_VERIFY_H
#define STORE_VERIFY_H

#include "service/store/query.h"

struct sw_engine;

struct sw_verification {
    /* Is called for each erasure that the log records, oldest first. */
    void (*erased)(void *ctx, const struct sw_erased_row *r);
    /* Is told what share of the log has been read. May be NULL. */
    void (*progress)(void *ctx, uint64_t done, uint64_t total);
    void *ctx;
    const struct sw_engine *engine; /* during `erased`: the county at that time, or NULL */
    /* Afterwards: whether the daemon could start from the database, and if not, why. */
    bool can_start;
    struct sw_err why;
    uint32_t wrong_records; /* those that differ from what their rows' statements give */
};

/* Decrypts every encrypted value, and loads the engine without a snapshot. Returns SW_EBAD if a
 * value was changed. */
enum sw_code sw_query_verify(struct sw_query *q, struct sw_verification *v, struct sw_err *err);

#endif
