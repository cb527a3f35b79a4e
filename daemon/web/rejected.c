/* rejected.c - refused inputs are offered again, or dropped. Whoever asks names rows and nothing
 * else: what is offered, and as which feed, is what the row says. So a retry gives nobody a right
 * that they have not got. */
#include "api_internal.h"
#include <shouwang/base/date.h>
#include <shouwang/base/i18n.h>
#include <shouwang/base/mem.h>
#include <shouwang/base/url.h>
#include <shouwang/base/utf8.h>
#include <shouwang/store/query.h>
#include <stdlib.h>

enum { AT_ONCE = 200 }; /* rows: some milliseconds of the loop */

/* One request. Owner: itself, until nothing is awaited. */
struct work {
    struct sw_service *service;
    struct sw_exchange *x;
    struct sw_buf note; /* of a drop */
    struct sw_err err;
    uint32_t awaited; /* verdicts, and the end of the handler */
    uint32_t done, ended, refused, unfit;
    bool is_put_off;
};

static void answer_if_done(struct work *w)
{
    struct sw_buf out = {0};

    if (--w->awaited > 0)
        return;
    sw_buf_printf(&out, "{\"done\":%u,\"ended\":%u,\"refused\":%u,\"unfit\":%u}", w->done, w->ended,
                  w->refused, w->unfit);
    if (w->err.code == SW_OK)
        sw_exchange_answer(w->x, 200, "application/json", sw_buf_view(&out));
    else
        sw_exchange_answer(w->x, 503, "text/plain; charset=utf-8", sw_str(w->err.text));
    sw_buf_free(&out);
    sw_buf_free(&w->note);
    free(w);
}

static void on_ack(void *ctx, uint64_t token, const struct sw_ack *a)
{
    struct work *w = (struct work *)(uintptr_t)token;

    (void)ctx;
    if (a->kind == SW_ACK_LATER)
        sw_fail(&w->err, SW_EBUSY, "%.*s", SW_STR_ARG(a->text));
    w->ended += a->kind == SW_ACK_STORED || a->kind == SW_ACK_REPEATED;
    w->refused += a->kind == SW_ACK_REFUSED;
    answer_if_done(w);
}

/* What a department reported stays true. What somebody decided (to erase, to release a storm, to
 * close a case) was meant for its moment, and the end of a batch for its place. */
static bool is_report(const struct work *w, const struct sw_rejected_row *r, struct sw_str type)
{
    const struct sw_schema *s = sw_ruleset_schema(sw_engine_rules(sw_service_engine(w->service)));

    if (sw_str_starts(type, SW_STR("registry.")))
        return !sw_str_is(type, "registry.match");
    return sw_schema_stream(s, type) != NULL ||
           sw_str_is(r->reason, sw_refusal_name(SW_REFUSED_UNKNOWN_TYPE));
}

/* The event to offer, in `arena`; empty: there is none. Without a time it happened when it came. */
static struct sw_str event_of(const struct work *work, const struct sw_rejected_row *r,
                              struct sw_arena *arena)
{
    char came[SW_RFC3339_SIZE];
    struct sw_buf out = {0};
    struct sw_jw w = {.out = &out};
    struct sw_envelope env;
    struct sw_err err;

    if (!r->is_whole || sw_envelope_read(arena, r->body, &env, &err) != SW_ACCEPTED ||
        !is_report(work, r, env.type))
        return SW_STR("");
    sw_jw_object(&w);
    for (const struct sw_json *m = env.whole->first; m != NULL; m = m->next) {
        sw_jw_key_str(&w, m->key);
        sw_jw_value(&w, m);
    }
    if (!env.has_time)
        sw_jw_member(&w, "time", sw_str(sw_rfc3339_format(r->at, 0, came)));
    sw_jw_end(&w);
    return sw_buf_move(&out, arena);
}

static void on_row(void *ctx, const struct sw_rejected_row *r)
{
    static const struct sw_source source = {"retry", NULL, on_ack, NULL};
    struct work *w = ctx;
    struct sw_arena arena = {0};
    bool drops = w->note.n > 0;
    struct sw_offer offer = {.source = &source,
                             .token = (uintptr_t)w,
                             .kind = SW_IN_EVENT,
                             .feed = r->sender,
                             .rejected = r->id,
                             .body = drops ? sw_buf_view(&w->note) : event_of(w, r, &arena)};

    if (offer.body.n == 0) {
        w->unfit++;
    } else {
        w->awaited++;
        w->is_put_off = !(drops ? sw_service_drop : sw_service_push)(w->service, &offer);
        w->awaited -= w->is_put_off;
    }
    sw_arena_free(&arena);
}

static void work_through(struct work *w, struct sw_query *q, struct sw_str numbers)
{
    struct sw_rejected_filter f = {.open_only = true};
    struct sw_str number;

    while (w->done < AT_ONCE && sw_str_split(&numbers, ',', &number) && sw_str_int(number, &f.id) &&
           f.id > 0 && sw_query_rejected(q, &f, on_row, w, &w->err) == SW_OK && !w->is_put_off)
        w->done++;
}

void sw_api_rejected(const struct sw_api *api, struct sw_exchange *x, struct sw_str query)
{
    struct work *w = sw_calloc(1, sizeof(*w));
    struct sw_buf numbers = {0};
    struct sw_query *q = NULL;

    *w = (struct work){.service = api->service, .x = x, .awaited = 1};
    sw_query_get(query, "drop", &w->note);
    sw_query_get(query, "numbers", &numbers);
    if (sw_utf8_check(sw_buf_view(&w->note)) < w->note.n)
        sw_fail(&w->err, SW_EINVALID, _("this is not UTF-8 text"));
    else if (sw_query_open(&q, api->database, &w->err) == SW_OK)
        work_through(w, q, sw_buf_view(&numbers));
    sw_query_close(q);
    sw_buf_free(&numbers);
    answer_if_done(w);
}
