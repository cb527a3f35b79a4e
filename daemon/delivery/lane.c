/* gateway_queue.c - a gateway's concurrency limit, rate limits, pauses and circuit breaker.
 *
 * After three consecutive failures the whole queue pauses, for 1 s at first and doubling up to a
 * minute, and only one request is tried after each pause. A dead gateway therefore costs an
 * occasional attempt of one message instead of all attempts of all messages. A gateway that reports
 * being out of order is probed every five minutes, so it resumes by itself once it is fixed. */
#include "lane.h"
#include <shouwang/base/log.h>
#include <shouwang/base/mem.h>
#include <shouwang/base/utf8.h>
#include <stdio.h>
#include <stdlib.h>

#define PROBE_EVERY (5 * 60 * SW_SECOND)
#define PAUSE_MAX   (60 * SW_SECOND)

/* The numbers of consecutive failures and permanent rejections after which a gateway is reported as
 * down. One rejection may be due to the phone number or text, but a run of them points to the
 * account or URL. Rejected messages are not retried, so they cause no pause. */
enum { FAILURES_ALLOWED = 2, REFUSALS_ALLOWED = 4 };

void sw_lane_init(struct sw_lane *lane, struct sw_str name, const struct sw_items *items)
{
    *lane = (struct sw_lane){.name = sw_str_dup(name), .items = items, .account = lane};
}

void sw_lane_free(struct sw_lane *lane)
{
    sw_lines_free(lane);
    free(lane->begun.times.at);
    free(lane->of_account.times.at);
    free(lane->name);
}

static bool is_broken(const struct sw_lane *lane)
{
    return lane->is_disabled || lane->strikes > FAILURES_ALLOWED;
}

void sw_lane_use(struct sw_lane *lane, const struct sw_gateway *gw, sw_time now)
{
    lane->gw = gw;
    lane->window = gw == NULL ? 0 : is_broken(lane) ? 1 : sw_gateway_concurrency(gw);
    if (is_broken(lane))
        lane->paused_until = 0;
    sw_lines_flush(lane, now);
}

/* ---- rate limits ---- */

sw_time sw_rates_allow(const struct sw_gateway *gw, enum sw_rate_scope scope,
                       const struct sw_begun *b)
{
    size_t n = 0;
    const struct sw_rate *r = gw == NULL ? NULL : sw_gateway_rates(gw, &n);
    sw_time at = 0;

    for (size_t i = 0; i < n; i++) {
        if (r[i].scope == scope && b->times.n >= r[i].count &&
            b->times.at[b->times.n - r[i].count] + r[i].window > at)
            at = b->times.at[b->times.n - r[i].count] + r[i].window;
    }
    return at;
}

void sw_rates_note(const struct sw_gateway *gw, enum sw_rate_scope scope, struct sw_begun *b,
                   sw_time now)
{
    size_t n;
    const struct sw_rate *r = sw_gateway_rates(gw, &n);

    for (size_t i = 0; i < n; i++) {
        if (r[i].scope == scope && r[i].count > b->kept)
            b->kept = r[i].count;
    }
    if (b->kept == 0)
        return;
    if (b->times.n == 2 * b->kept) {
        memcpy(b->times.at, b->times.at + b->kept, b->kept * sizeof(sw_time));
        b->times.n = b->kept;
    }
    *SW_ADD(b->times) = now;
}

static sw_time latest(sw_time a, sw_time b)
{
    return a > b ? a : b;
}

sw_time sw_lane_open_at(const struct sw_lane *lane)
{
    if (lane->in_flight >= lane->window)
        return SW_LANE_CLOSED;
    return latest(lane->paused_until,
                  latest(sw_rates_allow(lane->gw, SW_SCOPE_ENDPOINT, &lane->begun),
                         sw_rates_allow(lane->gw, SW_SCOPE_ACCOUNT, &lane->account->of_account)));
}

void sw_lane_begin(struct sw_lane *lane, sw_time now)
{
    lane->in_flight++;
    sw_rates_note(lane->gw, SW_SCOPE_ENDPOINT, &lane->begun, now);
    sw_rates_note(lane->gw, SW_SCOPE_ACCOUNT, &lane->account->of_account, now);
}

void sw_lane_end(struct sw_lane *lane)
{
    SW_ASSERT(lane->in_flight > 0);
    lane->in_flight--;
}

/* ---- outcomes ---- */

sw_time sw_pause_after(uint32_t failures)
{
    if (failures <= FAILURES_ALLOWED)
        return 0;
    failures -= FAILURES_ALLOWED + 1;
    return failures < 6 ? SW_SECOND << failures : PAUSE_MAX;
}

static void slow_down(struct sw_lane *lane, sw_time until)
{
    lane->window = lane->window > 1 && !is_broken(lane) ? lane->window / 2 : 1;
    lane->paused_until = latest(lane->paused_until, until);
}

/* Resets the circuit breaker after a sign that the gateway works. Retry delays are cancelled,
 * because the most urgent messages served as probes and would otherwise be tried last. */
static void be_alive(struct sw_lane *lane, sw_time now)
{
    if (is_broken(lane)) {
        sw_log(SW_LOG_INFO, "outbox", "gateway works again", "gateway=%s", lane->name);
        sw_lines_flush(lane, now);
    }
    if (lane->is_disabled)
        lane->paused_until = 0;
    lane->is_disabled = false;
    lane->failures = lane->strikes = 0;
    if (lane->window < sw_gateway_concurrency(lane->gw))
        lane->window++;
}

static void remember(struct sw_lane *lane, sw_time now, struct sw_str detail)
{
    if (lane->failures == 0 && lane->refusals == 0 && !lane->is_disabled)
        lane->failing_since = now;
    snprintf(lane->why, sizeof(lane->why), "%.*s",
             SW_STR_ARG(sw_utf8_prefix(detail, sizeof(lane->why) / 4)));
}

/* Counts a failed request. It is not held against the gateway if the recipient was failing already,
 * or if the request was in flight when the gateway was paused. */
static void fail(struct sw_lane *lane, const struct sw_line *line, sw_time now)
{
    lane->failures++;
    if (lane->paused_until > now || (line != NULL && line->failures > 0 && !is_broken(lane)))
        return;
    lane->strikes++;
    slow_down(lane, now + (lane->is_disabled ? PROBE_EVERY : sw_pause_after(lane->strikes)));
}

static void disable(struct sw_lane *lane, sw_time now, struct sw_str detail)
{
    if (!lane->is_disabled)
        sw_log(SW_LOG_ERROR, "outbox",
               "gateway is out of order; it is tried every 5 min, and after `shouwang reload`",
               "gateway=%s detail=\"%.*s\"", lane->name, SW_STR_ARG(detail));
    remember(lane, now, detail);
    lane->is_disabled = true;
    slow_down(lane, now + PROBE_EVERY);
}

void sw_lane_heard(struct sw_lane *lane, const struct sw_line *line, const struct sw_outcome *what,
                   sw_time now)
{
    switch (what->answer) {
    case SW_ANSWER_ACCEPTED:
        lane->refusals = 0;
        be_alive(lane, now);
        break;
    case SW_ANSWER_UNFIT: /* if the gateway responded so, a template may have been revoked */
    case SW_ANSWER_PERMANENT:
        if (what->end != SW_HTTP_ANSWERED)
            break;
        be_alive(lane, now);
        remember(lane, now, what->detail);
        lane->refusals++;
        break;
    case SW_ANSWER_RETRY:
        remember(lane, now, what->detail);
        fail(lane, line, now);
        break;
    case SW_ANSWER_RECIPIENT_LIMITED: be_alive(lane, now); break;
    case SW_ANSWER_RATE_LIMITED: slow_down(lane, now + what->wait); break;
    case SW_ANSWER_DISABLED: disable(lane, now, what->detail); break;
    }
}

void sw_lane_count(const struct sw_lane *lane, sw_time ahead, struct sw_lane_counts *out)
{
    *out = lane->counts;
    out->gateway = sw_str(lane->name);
    out->is_configured = lane->gw != NULL;
    out->waiting = lane->waiting;
    out->in_flight = lane->in_flight;
    out->taken = &lane->taken;
    if (!lane->is_disabled && lane->failures <= FAILURES_ALLOWED &&
        lane->refusals <= REFUSALS_ALLOWED)
        return;
    out->down_since = lane->failing_since + ahead;
    out->why = sw_str(lane->why);
}
