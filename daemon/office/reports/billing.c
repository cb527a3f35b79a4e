/* billing.c - reads from the stored messages and login codes what the providers bill.
 *
 * A text counts once, when a gateway has taken it, however many requests that needed. A fallback
 * to another gateway is a message of its own. The outbox has stored each text's segments, so a
 * later change of a name, a wording or the configuration changes no count.
 *
 * A forked copy of the daemon must not use the database, so it starts `shouwangd --billing`. That
 * worker writes each struct sw_billed as it is, followed by the line of its four values. */
#include "office/reports/billing.h"
#include "api/access/audit.h"
#include "base/os/process.h"
#include "base/text/message_form.h"
#include "base/text/utf8.h"
#include "core/engine/notify/tracking/delivery_status.h"
#include "core/rules/messages/texts.h"
#include "office/reports/reports.h"
#include "service/config/config.h"
#include "service/store/cursor.h"
#include <shouwang/base/directory.h>
#include <stdlib.h>

/* The longest time between the creation of a message and its last request, with a wide margin. */
#define LONGEST_WAIT (7 * 86400 * SW_SECOND)

struct counter {
    struct sw_query *q;
    sw_time from, until;
    struct sw_intern keys;            /* each row's four values, parted by tabs */
    SW_ROWS(struct sw_billed) counts; /* by the id of the key */
    struct sw_buf key;
    struct sw_directory *names; /* loaded only for an estimate */
    struct sw_arena arena;
};

void sw_billed_add(struct sw_billed *sum, const struct sw_billed *more)
{
    sum->texts += more->texts;
    sum->segments += more->segments;
    sum->calls += more->calls;
    sum->undelivered += more->undelivered;
    sum->estimated += more->estimated;
    sum->uncertain += more->uncertain;
}

/* ---- counting ----------------------------------------------------------------------------- */

static void add_row(struct counter *c, const struct sw_billed_row *row)
{
    const struct sw_str values[] = {row->kind, row->gateway, row->rule, row->area};
    uint32_t id;

    sw_buf_clear(&c->key);
    for (size_t i = 0; i < SW_COUNTOF(values); i++) {
        sw_buf_str(&c->key, values[i]);
        sw_buf_char(&c->key, '\t');
    }
    id = sw_intern_add(&c->keys, sw_buf_view(&c->key));
    if (id == c->counts.n)
        *SW_ADD(c->counts) = (struct sw_billed){0};
    sw_billed_add(&c->counts.at[id], &row->n);
}

/* Checks whether a provider has taken a message. A delivery report proves that even if the response
 * was lost, or else says that the provider has refused the message after all. */
static bool is_taken(enum sw_delivery_status status, bool was_accepted)
{
    if (status == SW_DELIVERY_REJECTED || status == SW_DELIVERY_LIMITED ||
        status == SW_DELIVERY_UNFIT)
        return false;
    return was_accepted || !(status == SW_DELIVERY_UNKNOWN || status == SW_DELIVERY_EXPIRED ||
                             status == SW_DELIVERY_SUPERSEDED || status == SW_DELIVERY_DROPPED ||
                             status == SW_DELIVERY_OTHER);
}

static bool is_undelivered(enum sw_delivery_status status)
{
    return status == SW_DELIVERY_FAILED || status == SW_DELIVERY_EXPIRED ||
           status == SW_DELIVERY_BUSY || status == SW_DELIVERY_UNANSWERED;
}

/* Estimates the segments of a stored text from its sentence with today's names. */
static enum sw_code estimate_segments(struct counter *c, struct sw_str packed, int64_t *segments,
                                      struct sw_err *err)
{
    enum sw_code rc = SW_OK;

    if (c->names == NULL) {
        c->names = sw_directory_new();
        rc = sw_query_identities(c->q, c->names, &(int64_t){0}, err);
    }
    *segments = (int64_t)sw_sms_segments(sw_utf8_length(
        sw_directory_reveal(c->names, SW_SHOWN_CONTACT, sw_text_unpack(packed, NULL), &c->arena)));
    sw_arena_reset(&c->arena);
    return rc;
}

/* Counts the cursor's row of QUERY_BILLED, if a provider bills it in the counter's period. */
static enum sw_code count_message(struct counter *c, struct sw_store_cursor *u, struct sw_err *err)
{
    struct sw_billed_row row = {0};
    struct sw_str *const values[] = {&row.kind, &row.gateway, &row.rule, &row.area};
    const sw_time created = sw_get_int(u);
    const sw_time accepted = sw_get_int(u);
    const sw_time unanswered = sw_get_int(u);
    const int64_t segments = sw_get_int(u);
    const enum sw_delivery_status status = sw_delivery_status_parse(sw_get_str(u));
    const sw_time at = accepted != 0 ? accepted : unanswered != 0 ? unanswered : created;
    const bool is_billed = is_taken(status, accepted != 0);
    enum sw_code rc = SW_OK;

    for (size_t i = 0; i < SW_COUNTOF(values); i++)
        *values[i] = sw_get_str(u);
    if (at < c->from || at >= c->until || !(is_billed || unanswered != 0) ||
        (segments == 0 && !sw_str_is(row.kind, SW_CALL)))
        return SW_OK;
    if (segments < 0 && sw_get_str(u).n == 0) /* it has no phone, so it went to a webhook */
        return SW_OK;
    row.n.uncertain = unanswered != 0 && (accepted != 0 || !is_billed);
    row.n.undelivered = is_billed && is_undelivered(status);
    row.n.calls = is_billed && sw_str_is(row.kind, SW_CALL);
    row.n.texts = is_billed && row.n.calls == 0;
    row.n.segments = row.n.texts * segments;
    if (row.n.segments < 0) {
        row.n.estimated = 1;
        rc = estimate_segments(c, sw_get_str(u), &row.n.segments, err);
    }
    add_row(c, &row);
    return rc;
}

/* Counts the cursor's row of QUERY_CODES_SENT. */
static enum sw_code count_code(struct counter *c, struct sw_store_cursor *u, struct sw_err *err)
{
    const struct sw_json *data = sw_stored_json(sw_get_str(u), &c->arena);

    (void)err;
    if (sw_json_int(data, "segments") > 0)
        add_row(c, &(struct sw_billed_row){SW_STR(SW_LOGIN_CODE), sw_json_text(data, "gateway"),
                                           .n = {1, sw_json_int(data, "segments")}});
    sw_arena_reset(&c->arena);
    return SW_OK;
}

/* Counts the rows of a table that were created from `from` until the period's end. `times` is the
 * query by which sw_query_first_from() finds them. */
static enum sw_code scan(struct counter *c, enum sw_query_id times, enum sw_query_id rows,
                         sw_time from,
                         enum sw_code (*count)(struct counter *c, struct sw_store_cursor *u,
                                               struct sw_err *err),
                         struct sw_err *err)
{
    struct sw_store_cursor u = sw_query_scan(c->q, rows);
    int64_t first = 0, end = 0;
    enum sw_code rc = sw_query_first_from(c->q, times, from, &first, err);

    if (rc == SW_OK)
        rc = sw_query_first_from(c->q, times, c->until, &end, err);
    sw_put_int(&u, first);
    sw_put_int(&u, end);
    while (rc == SW_OK && sw_cursor_next(&u))
        rc = count(c, &u, err);
    return sw_cursor_finish(&u, rc, err);
}

static void pass_row(struct sw_str key, const struct sw_billed *n, sw_billed_fn *each, void *ctx)
{
    struct sw_billed_row row = {.n = *n};
    struct sw_str *const values[] = {&row.kind, &row.gateway, &row.rule, &row.area};

    for (size_t i = 0; i < SW_COUNTOF(values); i++)
        sw_str_split(&key, '\t', values[i]);
    each(ctx, &row);
}

static enum sw_code query_billed(struct sw_query *q, sw_time from, sw_time until,
                                 sw_billed_fn *each, void *ctx, struct sw_err *err)
{
    struct counter c = {.q = q, .from = from, .until = until};
    enum sw_code rc =
        scan(&c, QUERY_MESSAGE_TIME, QUERY_BILLED, from - LONGEST_WAIT, count_message, err);

    if (rc == SW_OK)
        rc = scan(&c, QUERY_AUDIT_TIME, QUERY_CODES_SENT, from, count_code, err);
    for (uint32_t i = 0; rc == SW_OK && i < c.counts.n; i++)
        pass_row(sw_intern_text(&c.keys, i), &c.counts.at[i], each, ctx);
    sw_intern_free(&c.keys);
    free(c.counts.at);
    sw_buf_free(&c.key);
    sw_directory_free(c.names);
    sw_arena_free(&c.arena);
    return rc;
}

/* ---- the worker --------------------------------------------------------------------------- */

static void write_row(void *ctx, const struct sw_billed_row *row)
{
    (void)ctx;
    fwrite(&row->n, sizeof(row->n), 1, stdout);
    printf("%.*s\t%.*s\t%.*s\t%.*s\t\n", SW_STR_ARG(row->kind), SW_STR_ARG(row->gateway),
           SW_STR_ARG(row->rule), SW_STR_ARG(row->area));
}

int sw_billing_worker_main(const char *database, const char *key_file, const char *from,
                           const char *until)
{
    struct sw_query *q = NULL;
    struct sw_err err;
    enum sw_code rc = sw_query_open(&q, database, &err);

    if (rc == SW_OK) {
        sw_query_key_file(q, key_file);
        rc = query_billed(q, strtoll(from, NULL, 10), strtoll(until, NULL, 10), write_row, NULL,
                          &err);
    }
    if (rc != SW_OK)
        fprintf(stderr, "%s\n", err.text);
    sw_query_close(q);
    return rc != SW_OK || fflush(stdout) != 0 || ferror(stdout) != 0;
}

enum sw_code sw_call_billed(struct sw_call *call, sw_time from, sw_time until, sw_billed_fn *each,
                            void *ctx, struct sw_err *err)
{
    const struct sw_config *config = sw_call_config(call);
    struct sw_billed n;
    char *line = NULL;
    size_t size = 0;
    FILE *in;

    if (call->api == NULL)
        return query_billed(call->query, from, until, each, ctx, err);
    in = sw_process_read(SW_ARGV("shouwangd", "--billing", config->database, config->key_file,
                                 sw_arena_printf(&call->arena, "%lld", (long long)from).p,
                                 sw_arena_printf(&call->arena, "%lld", (long long)until).p));
    if (in == NULL)
        return sw_fail(err, SW_EIO, _("the query failed; the reason is in the service's log"));
    while (fread(&n, sizeof(n), 1, in) == 1 && getline(&line, &size, in) > 0)
        pass_row(sw_str(line), &n, each, ctx);
    free(line);
    fclose(in);
    return SW_OK;
}
