/* backtest.h - runs backtests (core/explain/backtest/) over a database. */
#ifndef RULES_BACKTEST_H
#define RULES_BACKTEST_H

#include "api/call.h"
#include "core/explain/backtest/backtest.h"
#include "service/store/query.h"

enum { SW_BACKTEST_PLANS = 2 };

struct sw_backtest_request {
    struct sw_hash_key key;          /* from sw_query_log_end() */
    int64_t end;                     /* the position of the last input to replay */
    const struct sw_ruleset *active; /* its workflow gives the recorded states their meaning */
    /* From 1 to SW_BACKTEST_PLANS plans. Their `shard` and `shards` are ignored. A parameter in
     * which their rules differ is backdated; see sw_backdate_changes(). */
    const struct sw_backtest_plan *plans;
    size_t n_plans;
    /* If set, is called on the calling thread with the number of inputs replayed so far. */
    void (*progress)(void *ctx, uint64_t done, uint64_t total);
    void *ctx;
};

/* Runs each plan and adds its findings to the element of `results` with the same index, which the
 * caller has zeroed and frees. It only reads, and returns the database's first error. Each plan
 * holds the county's register and histories in memory. */
enum sw_code sw_query_backtest(struct sw_query *q, const struct sw_backtest_request *request,
                               struct sw_backtest_result *results, struct sw_err *err);

/* Fills the zeroed *file from the call's argument `with`, as read under `rules`. Its strings belong
 * to the call, and the caller frees its lists. Only in the CLI, with the database open. */
enum sw_status sw_call_added_file(struct sw_call *call, struct sw_ruleset *rules,
                                  struct sw_added_file *file);

#endif
