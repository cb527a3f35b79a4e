/* rate.c - rate limits: on the requests of each person and token, so that one phone or script
 * cannot occupy the loop or fill a case with steps, and the allowances of limit.h.
 *
 * An allowance's due time is the time at which it is full again. Each use moves that time ahead by
 * span / count. A use that would move it more than one span past now is refused. */
#include "api/access/audit.h"
#include "api/access/limit.h"
#include "api/api.h"
#include "base/os/clock.h"
#include "base/os/file.h"
#include "service/config/config.h"
#include <arpa/inet.h>
#include <fcntl.h>
#include <stdlib.h>
#include <unistd.h>

enum {
    COSTLY = 5, /* a costly request counts as this many ordinary ones against the rate limit */
    PRUNE_MIN = 1024,
    NETWORK_LETTERS = 4,
    SAVED_BYTES_MAX = 64 << 20
};

void sw_allowances_free(struct sw_allowances *table)
{
    sw_intern_free(&table->keys);
    free(table->due.at);
}

/* Rebuilds the table without the allowances that are full again. */
static void prune(struct sw_allowances *table, sw_time now)
{
    struct sw_allowances kept = {.prune_at = 0};

    for (uint32_t i = 0; i < table->due.n; i++) {
        if (table->due.at[i] <= now)
            continue;
        sw_intern_add(&kept.keys, sw_intern_text(&table->keys, i));
        *SW_ADD(kept.due) = table->due.at[i];
    }
    kept.prune_at = 2 * kept.due.n + PRUNE_MIN;
    sw_allowances_free(table);
    *table = kept;
}

/* Returns the time at which an allowance would be full again after `uses` more uses. */
static sw_time due_after(const struct sw_allowances *table, struct sw_limit limit, int uses,
                         sw_time now)
{
    uint32_t i = sw_intern_find(&table->keys, limit.key);

    return (i != SW_NONE && table->due.at[i] > now ? table->due.at[i] : now) +
           limit.span / limit.count * uses;
}

static void set_due(struct sw_allowances *table, struct sw_str key, sw_time due)
{
    uint32_t i = sw_intern_add(&table->keys, key);

    if (i == table->due.n)
        *SW_ADD(table->due) = due;
    table->due.at[i] = due;
}

/* Counts `uses` against an allowance, or gives them back if negative. Returns false, changing
 * nothing, if the allowance does not cover them. */
static bool take(struct sw_allowances *table, struct sw_limit limit, int uses, sw_time now)
{
    sw_time due = due_after(table, limit, uses, now);

    if (due > now + limit.span)
        return false;
    if (table->due.n >= table->prune_at)
        prune(table, now);
    set_due(table, limit.key, due);
    return true;
}

/* Counts a request against the caller's rate limit, and fails the call if the limit is exceeded. */
enum sw_status sw_call_rate_limit(struct sw_call *call, struct sw_str caller, int64_t per_minute,
                                  bool is_costly)
{
    return take(&call->api->calls->requests,
                (struct sw_limit){caller, per_minute, SW_MINUTE, false}, is_costly ? COSTLY : 1,
                sw_monotonic())
               ? SW_STATUS_OK
               : sw_call_fail(call, SW_STATUS_TOO_MANY_REQUESTS,
                              _("too many requests; try again in a minute"));
}

struct sw_limit sw_limit(struct sw_call *call, int64_t count, sw_time span, const char *format, ...)
{
    struct sw_buf key = {0};
    va_list ap;

    va_start(ap, format);
    sw_buf_vprintf(&key, format, ap);
    va_end(ap);
    return (struct sw_limit){sw_buf_move(&key, &call->arena), count, span, false};
}

/* ---- allowances that outlast a restart -------------------------------------------------------
 *
 * Each use appends a line with the key and its due time to the file `limits`; the last one counts.
 * The uptime means nothing after a boot, so the file has the county's time instead.
 * The file is not synced, so a power failure may forget some uses. While it cannot be written, the
 * allowances still hold in memory. */

static const char *saved_path(struct sw_call *call)
{
    return sw_arena_printf(&call->arena, "%s/limits", call->api->config->data).p;
}

/* Appends the line of allowance `i` to `out`. The line break comes first, so that the line is never
 * joined to a partly written one. */
static void put_line(struct sw_buf *out, const struct sw_allowances *table, uint32_t i,
                     sw_time boot)
{
    sw_buf_printf(out, "\n%.*s %lld", SW_STR_ARG(sw_intern_text(&table->keys, i)),
                  (long long)boot + table->due.at[i]);
}

static void load_saved(struct sw_call *call)
{
    struct sw_calls *calls = call->api->calls;
    const sw_time now = sw_service_now(call->api->service);
    const sw_time boot = now - sw_uptime();
    struct sw_buf text = {0};
    struct sw_str line, key;
    sw_time due;

    calls->saved_lines = 1;
    if (sw_file_read(saved_path(call), SAVED_BYTES_MAX, &text, NULL) != SW_OK)
        sw_buf_clear(&text);
    for (struct sw_str rest = sw_buf_view(&text); sw_str_split(&rest, '\n', &line);) {
        calls->saved_lines++;
        /* Ignore a due time well over a day ahead. It was written with a wrong clock, and would
         * lock a user out. */
        if (sw_str_split(&line, ' ', &key) && sw_str_int(line, &due) &&
            due <= now + SW_DAY + SW_HOUR)
            set_due(&calls->saved_limits, key, due > now ? due - boot : now - boot);
    }
    sw_buf_free(&text);
}

/* Appends one allowance to the file, or rewrites the file if most of its lines are outdated. */
static void save(struct sw_call *call, struct sw_str key)
{
    struct sw_calls *calls = call->api->calls;
    const struct sw_allowances *table = &calls->saved_limits;
    const sw_time boot = sw_service_now(call->api->service) - sw_uptime();
    bool is_rewritten = ++calls->saved_lines > 2 * table->due.n + PRUNE_MIN;
    int fd = open(saved_path(call),
                  O_WRONLY | O_CREAT | O_CLOEXEC | (is_rewritten ? O_TRUNC : O_APPEND), 0600);
    struct sw_buf text = {0};

    if (fd < 0)
        return;
    for (uint32_t i = 0; is_rewritten && i < table->due.n; i++)
        put_line(&text, table, i, boot);
    put_line(&text, table, sw_intern_find(&table->keys, key), boot);
    if (sw_file_write_all(fd, text.p, text.n, NULL) == SW_OK && is_rewritten)
        calls->saved_lines = table->due.n;
    close(fd);
    sw_buf_free(&text);
}

struct sw_limit sw_limit_saved(struct sw_call *call, struct sw_limit limit)
{
    SW_ASSERT(limit.span <= SW_DAY);
    if (call->api->calls->saved_lines == 0)
        load_saved(call);
    limit.key = sw_call_sign(call, "limit %.*s", SW_STR_ARG(limit.key));
    limit.is_saved = true;
    return limit;
}

/* ---- using allowances --------------------------------------------------------------------- */

static struct sw_allowances *table_of(struct sw_call *call, struct sw_limit limit)
{
    return limit.is_saved ? &call->api->calls->saved_limits : &call->api->calls->limits;
}

static bool use(struct sw_call *call, struct sw_limit limit, int uses)
{
    bool is_taken = take(table_of(call, limit), limit, uses, sw_uptime());

    if (is_taken && limit.is_saved)
        save(call, limit.key);
    return is_taken;
}

bool sw_limit_allows(struct sw_call *call, struct sw_limit limit)
{
    sw_time now = sw_uptime();

    return due_after(table_of(call, limit), limit, 1, now) <= now + limit.span;
}

bool sw_limit_take(struct sw_call *call, struct sw_limit limit)
{
    return use(call, limit, 1);
}

void sw_limit_refund(struct sw_call *call, struct sw_limit limit)
{
    use(call, limit, -1);
}

const char *sw_limit_network(struct sw_call *call)
{
    const char *network = sw_arena_str(&call->arena, call->address).p;
    char prefix[INET6_ADDRSTRLEN];
    struct in6_addr v6;

    if (inet_pton(AF_INET6, network, &v6) == 1 && !IN6_IS_ADDR_V4MAPPED(&v6)) {
        memset(v6.s6_addr + sizeof(v6) / 2, 0, sizeof(v6) / 2);
        network = inet_ntop(AF_INET6, &v6, prefix, sizeof(prefix));
    }
    return sw_arena_printf(&call->arena, "%.*s", NETWORK_LETTERS,
                           sw_call_sign(call, "network %s", network).p)
        .p;
}
