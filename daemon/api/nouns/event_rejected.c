/* event_rejected.c - lists, shows, retries and drops rejected inputs.
 *
 * A retry or drop has two halves. The CLI selects the inputs, which may require reading the whole
 * log, and the daemon processes their numbers in small batches. The daemon takes the text and the
 * sender from the stored row, so a retry never gives a caller or a feed additional rights. */
#include "api/ids.h"
#include "api/uploads/uploads.h"
#include "event.h"
#include <shouwang/api/daemon.h>
#include <shouwang/base/crypt.h>
#include <shouwang/base/mem.h>
#include <shouwang/base/utf8.h>
#include <shouwang/import/refused.h>
#include <shouwang/model/cloudevent.h>
#include <shouwang/model/imported.h>
#include <shouwang/model/registry.h>
#include <shouwang/report/local_time.h>
#include <shouwang/report/text_table.h>
#include <shouwang/store/query.h>
#include <stdlib.h>
#include <unistd.h>

enum {
    /* rejected inputs to retry or drop per request; this many take the daemon a few milliseconds */
    BATCH_MAX = 200,
    /* microseconds to wait before sending a batch again while the daemon is at capacity */
    PAUSE_US = 100000,
    PAUSES_MAX = 300
};

/* ---- listing ------------------------------------------------------------------------------ */

static void format_end(const struct sw_json *row, struct sw_buf *out)
{
    struct sw_str dropped = sw_json_text(row, "dropped");
    char when[32];

    if (sw_json_get(row, "ended_us") == NULL)
        return;
    sw_buf_printf(out, "%s ", sw_local_time(sw_json_int(row, "ended_us"), when));
    sw_buf_str(out, dropped.n > 0 ? dropped : sw_str(_("accepted on retry")));
}

/* Chinese labels of the reasons for refusal, indexed by enum sw_refusal. */
static const char *const chinese_reasons[SW_REFUSALS] = {
    [SW_REFUSED_TOO_LARGE] = "太长",
    [SW_REFUSED_NOT_JSON] = "格式不对",
    [SW_REFUSED_ENVELOPE] = "缺基本项",
    [SW_REFUSED_UNKNOWN_TYPE] = "没有这种事件",
    [SW_REFUSED_MISSING_FIELD] = "缺项",
    [SW_REFUSED_UNKNOWN_FIELD] = "多了一项",
    [SW_REFUSED_BAD_FIELD] = "填写有误",
    [SW_REFUSED_BAD_DATE] = "日期不对",
    [SW_REFUSED_UNKNOWN_SUBJECT] = "名册里没有",
    [SW_REFUSED_CONFLICT] = "同已有的对不上",
    [SW_REFUSED_TOO_MANY] = "存不下",
    [SW_REFUSED_NOT_YET] = "日期还没到",
    [SW_REFUSED_REUSED_ID] = "单号重复",
    [SW_REFUSED_ERASED] = "已依申请删除",
    [SW_REFUSED_TOO_OLD] = "超过保存期限",
    [SW_REFUSED_FOREIGN_SOURCE] = "不是本部门的",
    [SW_REFUSED_FOREIGN_TYPE] = "无权报这种事件",
    [SW_REFUSED_FOREIGN_AREA] = "不在本部门的地区"};

/* Returns the label of a refusal code if the language is Chinese. In English it returns the code
 * itself, which is also the value that --for accepts. */
static struct sw_str reason_label(struct sw_str code)
{
    for (enum sw_refusal r = SW_ACCEPTED; r < SW_REFUSALS && sw_speaks_chinese(); r++) {
        if (chinese_reasons[r] != NULL && sw_str_is(code, sw_refusal_name(r)))
            return sw_str(chinese_reasons[r]);
    }
    return code;
}

static struct sw_str endpoint_label(struct sw_str endpoint)
{
    if (!sw_speaks_chinese() || endpoint.n == 0)
        return endpoint;
    return sw_str_is(endpoint, "upload") ? SW_STR("表格") : SW_STR("系统对接");
}

/* Returns the name of a refused row's layout or, in Chinese, the label of an event's type. */
static struct sw_str type_label(struct sw_call *call, const struct sw_json *event)
{
    struct sw_str type = sw_json_text(event, "type");
    const struct sw_stream *st;

    if (sw_json_get(event, SW_ROW_REFUSED_KEY) != NULL && type.n == 0)
        return sw_json_text(event, sw_json_get(event, "layout") != NULL ? "layout" : "register");
    if (!sw_speaks_chinese() || sw_call_rules(call) == NULL)
        return type;
    st = sw_schema_stream(sw_ruleset_schema(sw_call_rules(call)), type);
    return st != NULL && st->label.n > 0              ? st->label
           : sw_str_starts(type, SW_STR("registry.")) ? SW_STR("名册")
                                                      : type;
}

/* Returns the id by which the sender finds an input: the event's own, or the row's file and line.
 */
static struct sw_str id_of(struct sw_arena *arena, const struct sw_json *event)
{
    struct sw_str sheet = sw_json_text(event, "sheet");

    if (sw_json_get(event, SW_ROW_REFUSED_KEY) == NULL)
        return sw_json_text(event, "id");
    return sw_arena_printf(arena, "%.*s:%.*s%s%lld", SW_STR_ARG(sw_json_text(event, "file")),
                           SW_STR_ARG(sheet), sheet.n > 0 ? ":" : "",
                           (long long)sw_json_int(event, "line"));
}

/* The columns of a rejected input. "number" is its row number, and "id" is the event's own id, by
 * which the department finds it in its system. */
#define REJECTED(COLUMN)                                                                           \
    COLUMN("number", sw_cell_int(r->id), "序号", "NUMBER", SW_FORMAT_NUMBER)                       \
    COLUMN("at_us", sw_cell_int(r->at), "时间", "TIME", SW_FORMAT_CLOCK)                           \
    COLUMN("feed", sw_cell_text(r->feed), "部门", "FEED")                                          \
    COLUMN("endpoint", sw_cell_text(r->endpoint), NULL)                                            \
    COLUMN("endpoint_label", sw_cell_text(endpoint_label(r->endpoint)), "入口", "ENDPOINT")        \
    COLUMN("type", sw_cell_text(sw_json_text(event, "type")), NULL)                                \
    COLUMN("type_label", sw_cell_text(type_label(call, event)), "事件", "EVENT")                   \
    COLUMN("id", sw_cell_text(id_of(&arena, event)), "部门的编号", "ITS ID")                       \
    COLUMN("reason", sw_cell_text(r->reason), NULL)                                                \
    COLUMN("reason_label", sw_cell_text(reason_label(r->reason)), "原因", "REASON")                \
    COLUMN("ended_us", SW_CELL_IF(r->ended != 0, sw_cell_int(r->ended)), "了结", "ENDED",          \
           .is_rare = true, .formatter = format_end)                                               \
    COLUMN("dropped", SW_CELL_IF(r->note.n > 0, sw_cell_text(r->note)), NULL)                      \
    COLUMN("text", SW_CELL_IF(has_cells, sw_cell_text(r->text)), "内容", "TEXT")                   \
    COLUMN("body", SW_CELL_IF(has_body, sw_cell_text(r->body)), NULL)

const struct sw_column sw_rejected_columns[] = {REJECTED(SW_COLUMN)};

/* Writes the member "cells" for the record of a refused row: each column's `title` and `value`. */
static void put_cells(struct sw_jw *w, const struct sw_json *record)
{
    const struct sw_json *title = sw_json_first(record, "titles");

    if (record == NULL)
        return;
    sw_jw_list(w, "cells");
    for (struct sw_json *cell = sw_json_get(record, "cells")->first; cell != NULL;
         cell = cell->next) {
        sw_jw_object(w);
        sw_jw_member(w, "title", title->text);
        sw_jw_member(w, "value", sw_refused_cell(cell)->text);
        sw_jw_end(w);
        title = title->next;
    }
    sw_jw_end(w);
}

/* Writes a rejected input's columns as members of the open JSON object. The input's text is
 * included only if `with_body` is set and it is valid UTF-8. Cells, and the explanation that quotes
 * them, need the permission `details`. */
static void put_members(struct sw_call *call, struct sw_jw *w, const struct sw_rejected_row *r,
                        bool with_body)
{
    struct sw_arena arena = {0};
    bool has_cells = sw_call_may_read_rows(call);
    bool has_body = has_cells && with_body && sw_utf8_check(r->body) == r->body.n;
    struct sw_json *event;

    if (sw_json_parse(&arena, r->body, &event, NULL) != SW_OK)
        event = NULL;
    sw_members_put(w, sw_rejected_columns, (const struct sw_cell[]){REJECTED(SW_VALUE)},
                   SW_REJECTED_COLUMNS);
    put_cells(w, has_cells ? sw_refused_parse(&arena, r->body) : NULL);
    sw_arena_free(&arena);
}

/* Checks whether a rejected input is a row of a table, and came in the file with the id `import`
 * unless that is empty. */
static bool is_row_of(const struct sw_rejected_row *r, struct sw_str import)
{
    struct sw_arena arena = {0};
    const struct sw_json *record = sw_refused_parse(&arena, r->body);
    bool is =
        record != NULL && (import.n == 0 || sw_str_eq(sw_json_text(record, SW_IMPORT_ID), import));

    sw_arena_free(&arena);
    return is;
}

static bool lists_only_rows(const struct sw_call *call)
{
    return sw_arg_flag(call, "rows") || sw_arg(call, "import").n > 0;
}

/* Adds a rejected input to the list. Its text may contain personal data, so only `event show`
 * includes it. */
static void list_row(void *ctx, const struct sw_rejected_row *r)
{
    struct sw_call *call = ctx;

    if ((lists_only_rows(call) && !is_row_of(r, sw_arg(call, "import"))) || !sw_call_next_row(call))
        return;
    sw_jw_object(&call->rows);
    put_members(call, &call->rows, r, false);
    sw_jw_end(&call->rows);
}

enum sw_status sw_event_query_rejected(struct sw_call *call,
                                       const struct sw_rejected_filter *filter,
                                       void (*row)(void *ctx, const struct sw_rejected_row *r),
                                       void *ctx)
{
    struct sw_query *q = sw_call_database(call);
    struct sw_err err;

    if (q == NULL)
        return SW_STATUS_FAILED;
    return sw_query_rejected(q, filter, row, ctx, &err) == SW_OK ? SW_STATUS_OK
                                                                 : sw_call_error(call, &err);
}

/* Fills the filter for rejected inputs from the call's arguments "feed" and "for" (the reason of
 * the rejection). Returns false, after recording an error, if the feed or reason is unknown. */
static bool read_filter(struct sw_call *call, struct sw_rejected_filter *filter)
{
    filter->feed = sw_arg(call, "feed");
    filter->reason = sw_arg(call, "for");
    return sw_filter_refusal(call, &filter->reason) &&
           (filter->feed.n == 0 || sw_call_rules(call) == NULL ||
            sw_filter_feed(call, sw_call_rules(call), filter->feed.p) != SW_NONE);
}

enum sw_status sw_event_list_rejected(struct sw_call *call)
{
    struct sw_rejected_filter filter = {.open_only = !sw_arg_flag(call, "all"),
                                        .limit = lists_only_rows(call) ? INT32_MAX
                                                                       : sw_call_rows_needed(call)};
    enum sw_status status = read_filter(call, &filter)
                                ? sw_event_query_rejected(call, &filter, list_row, call)
                                : SW_STATUS_INVALID;

    if (lists_only_rows(call))
        sw_jw_member_int(&call->w, "total", call->n_rows);
    return status;
}

/* Prints untrusted bytes with control characters escaped, so that no terminal interprets them. */
static void print_escaped(struct sw_str text, FILE *out)
{
    for (size_t at = 0, from = 0; at < text.n; from = at) {
        int32_t c = sw_utf8_next(text, &at);

        if ((c < ' ' && c != '\n') || (c >= 0x7f && c < 0xa0))
            fprintf(out, "\\x%02x", (unsigned char)text.p[at - 1]);
        else
            fwrite(text.p + from, 1, at - from, out);
    }
}

static void show_row(void *ctx, const struct sw_rejected_row *r)
{
    struct sw_call *call = ctx;
    struct sw_buf text = {0};
    struct sw_jw w = {.out = &text};
    struct sw_json *rows;

    call->n_rows++;
    if (call->output != SW_OUTPUT_TABLE) {
        put_members(call, &call->w, r, true);
        return;
    }
    sw_jw_array(&w);
    sw_jw_object(&w);
    put_members(call, &w, r, false);
    sw_jw_end(&w);
    sw_jw_end(&w);
    if (sw_json_parse(&call->arena, sw_buf_move(&text, &call->arena), &rows, NULL) == SW_OK)
        sw_rows_print(sw_rejected_columns, SW_REJECTED_COLUMNS, rows, call->text);
    fputc('\n', call->text);
    print_escaped(r->body, call->text);
    fputc('\n', call->text);
}

static enum sw_status fail_no_number(struct sw_call *call, int64_t number)
{
    return sw_call_fail(call, SW_STATUS_NOT_FOUND,
                        _("`shouwang event rejected` has no number %lld"), (long long)number);
}

enum sw_status sw_event_show_rejected(struct sw_call *call)
{
    struct sw_rejected_filter filter = {.id = sw_arg_number(call, "number", 0), .limit = 1};
    enum sw_status status =
        filter.id > 0 ? sw_event_query_rejected(call, &filter, show_row, call) : SW_STATUS_OK;

    return status == SW_STATUS_OK && call->n_rows == 0 ? fail_no_number(call, filter.id) : status;
}

/* ---- one batch, in the daemon ------------------------------------------------------------- */

struct totals {
    /* how many of the rejected inputs in this request were processed; the CLI sends the numbers of
     * the others again */
    int64_t done;
    /* how many of the rejected inputs were accepted on this retry, or were dropped */
    int64_t ended;
    int64_t refused; /* how many of the retried inputs were rejected again */
    int64_t unfit;   /* rejected inputs that are not suitable for a retry and were skipped */
};

struct batch {
    struct sw_call *call;
    struct sw_resubmission rows; /* for those inputs that are rows of tables */
    struct sw_str note; /* who drops the rejected inputs and why; empty if they are retried */
    struct totals totals;
    /* The number of retries or drops that the service has not acknowledged yet. It is one higher
     * while the handler runs, so that the call cannot finish early. */
    uint32_t awaited;
    bool is_at_capacity;
    enum sw_status status;
};

static bool is_drop(const struct sw_call *call)
{
    return strcmp(call->op->name, "event drop") == 0;
}

static void put_totals(struct sw_call *call, const struct totals *t)
{
    sw_jw_member_int(&call->w, "done", t->done);
    sw_jw_member_int(&call->w, "ended", t->ended);
    sw_jw_member_int(&call->w, "refused", t->refused);
    sw_jw_member_int(&call->w, "unfit", t->unfit);
}

static void finish_if_done(struct batch *b)
{
    if (--b->awaited > 0)
        return;
    sw_resubmission_free(&b->rows);
    put_totals(b->call, &b->totals);
    sw_call_finish(b->call, b->status);
}

static void on_ack(void *ctx, uint64_t token, const struct sw_ack *ack)
{
    struct batch *b = (struct batch *)(uintptr_t)token;

    (void)ctx;
    if (ack->kind == SW_ACK_LATER && b->status == SW_STATUS_OK)
        b->status = sw_call_fail(b->call, SW_STATUS_UNAVAILABLE, "%.*s", SW_STR_ARG(ack->text));
    b->totals.ended += ack->kind == SW_ACK_STORED || ack->kind == SW_ACK_REPEATED;
    b->totals.refused += ack->kind == SW_ACK_REFUSED;
    finish_if_done(b);
}

static void on_row_done(struct sw_resubmission *rows, const char *why)
{
    struct batch *b = SW_CONTAINER(rows, struct batch, rows);

    b->totals.ended += why != NULL && why[0] == '\0';
    b->totals.refused += why != NULL && why[0] != '\0';
    finish_if_done(b);
}

/* Returns whether a rejected event of this type reports a fact, which stays true and may therefore
 * be retried later. A command, such as erasing a household, and the marker that ends an office's
 * delivery were only valid when they were sent. */
static bool is_fact(struct sw_call *call, const struct sw_rejected_row *r, struct sw_str type)
{
    if (sw_str_starts(type, SW_STR("registry.")))
        return !sw_str_is(type, "registry.match");
    return sw_schema_stream(sw_ruleset_schema(sw_call_rules(call)), type) != NULL ||
           sw_str_is(r->reason, sw_refusal_name(SW_REFUSED_UNKNOWN_TYPE));
}

/* Returns the JSON of a rejected event, ready to be submitted again, or an empty string if the
 * input cannot be retried. An event without a time gets the time at which it first arrived. */
static struct sw_str event_to_retry(struct sw_call *call, const struct sw_rejected_row *r,
                                    struct sw_arena *arena)
{
    struct sw_buf out = {0};
    struct sw_jw w = {.out = &out};
    struct sw_envelope env;
    struct sw_err err;

    if (!r->is_whole || sw_envelope_read(arena, r->body, &env, &err) != SW_ACCEPTED ||
        !is_fact(call, r, env.type))
        return SW_STR("");
    sw_jw_object(&w);
    sw_jw_members(&w, env.whole);
    if (!env.has_time)
        sw_cloudevent_time(&w, "time", r->at, 0);
    sw_jw_end(&w);
    return sw_buf_move(&out, arena);
}

static void offer_row(void *ctx, const struct sw_rejected_row *r)
{
    static const struct sw_source source = {.name = "retry", .ack = on_ack};
    struct batch *b = ctx;
    struct sw_service *service = b->call->api->service;
    struct sw_arena arena = {0};
    bool drops = b->note.n > 0;
    const struct sw_offer offer = {.source = &source,
                                   .token = (uintptr_t)b,
                                   .kind = SW_IN_EVENT,
                                   .feed = r->sender,
                                   .rejected = r->id,
                                   .body = drops ? b->note : event_to_retry(b->call, r, &arena)};

    if (!drops && sw_is_row_notice(r->body, SW_ROW_REFUSED_KEY)) {
        b->awaited++;
        b->is_at_capacity = !sw_event_resubmit(&b->rows, r, NULL);
    } else if (offer.body.n == 0) {
        b->totals.unfit++;
    } else {
        b->awaited++;
        b->is_at_capacity = !(drops ? sw_service_drop : sw_service_push)(service, &offer);
        b->awaited -= b->is_at_capacity;
    }
    sw_arena_free(&arena);
}

static enum sw_status check_numbers_only(struct sw_call *call)
{
    if (sw_arg_values(call, "numbers") == NULL ||
        sw_arg(call, "feed").n + sw_arg(call, "for").n > 0)
        return sw_call_fail(call, SW_STATUS_BAD_ARGUMENTS,
                            _("the HTTP API selects rejected inputs by their numbers only"));
    return SW_STATUS_OK;
}

static void print_drop(struct sw_call *call, size_t n)
{
    fprintf(call->text, _("Rejected inputs that would be closed for good: %zu\n"), n);
    put_totals(call, &(struct totals){0});
}

static void count_row(void *n, const struct sw_rejected_row *r)
{
    (void)r;
    ++*(size_t *)n;
}

enum sw_status sw_event_describe_drop(struct sw_call *call)
{
    const struct sw_json *v = sw_arg_values(call, "numbers");
    struct sw_rejected_filter filter = {.open_only = true};
    enum sw_status status = check_numbers_only(call);
    size_t n = 0;

    for (int i = 0; status == SW_STATUS_OK && v != NULL && i < BATCH_MAX; v = v->next, i++) {
        if (sw_str_int(v->text, &filter.id) && filter.id > 0)
            status = sw_event_query_rejected(call, &filter, count_row, &n);
    }
    print_drop(call, n);
    return status;
}

enum sw_status sw_event_submit_rejected(struct sw_call *call)
{
    const struct sw_json *number = sw_arg_values(call, "numbers");
    struct batch *b = SW_ARENA_NEW(&call->arena, struct batch);
    struct sw_rejected_filter filter = {.open_only = true};

    if (check_numbers_only(call) != SW_STATUS_OK)
        return SW_STATUS_BAD_ARGUMENTS;
    *b = (struct batch){.call = call,
                        .rows = {.call = call, .done = on_row_done},
                        .awaited = 1,
                        .status = SW_STATUS_OK};
    if (is_drop(call))
        b->note = sw_arena_printf(&call->arena, "%.*s: %s", SW_STR_ARG(sw_arg(call, "by")),
                                  sw_arg(call, "reason").p);
    for (; number != NULL && b->totals.done < BATCH_MAX; number = number->next) {
        enum sw_status status = sw_str_int(number->text, &filter.id) && filter.id > 0
                                    ? sw_event_query_rejected(call, &filter, offer_row, b)
                                    : SW_STATUS_OK;

        if (status != SW_STATUS_OK)
            b->status = status;
        if (b->status != SW_STATUS_OK || b->is_at_capacity)
            break;
        b->totals.done++;
    }
    call->is_unfinished = number != NULL;
    finish_if_done(b);
    return SW_STATUS_PENDING;
}

/* ---- selecting, in the CLI ---------------------------------------------------------------- */

struct selected {
    int64_t number;
    sw_time at;
    /* The index in selection.keys of a text that this rejected event shares with any corrected
     * version of it, such as its source and id (see key_of()). SW_NONE if the input is not an
     * event. */
    uint32_t key;
};

struct selection {
    /* The texts, such as source and id, that the rejected events selected for a retry share with
     * any corrected versions of them; see key_of(). */
    struct sw_intern keys;
    /* For each text in `keys`, which identifies a rejected event, when an event with the same text
     * was last accepted. Such an event may be a corrected version. */
    sw_time *last_accepted;
    /* the rejected inputs still to retry or drop; the last is processed first */
    struct selected *row;
    size_t n, cap;
};

/* Returns the index in s->keys of a text that this event shares with any corrected version of it.
 * For a change to the register, that text is the event's subject; otherwise it is its source and
 * id. A new text is added if `may_add`. Returns SW_NONE if the event is malformed or the text is
 * not found. */
static uint32_t key_of(struct selection *s, struct sw_str event, bool may_add)
{
    struct sw_arena arena = {0};
    uint32_t index = SW_NONE;
    struct sw_envelope env;
    struct sw_err err;

    if (sw_envelope_read(&arena, event, &env, &err) == SW_ACCEPTED) {
        struct sw_str key =
            sw_str_starts(env.type, SW_STR("registry."))
                ? env.subject
                : sw_arena_printf(&arena, "%.*s %.*s", SW_STR_ARG(env.source), SW_STR_ARG(env.id));

        index = may_add ? sw_intern_add(&s->keys, key) : sw_intern_find(&s->keys, key);
    }
    sw_arena_free(&arena);
    return index;
}

static void select_row(void *ctx, const struct sw_rejected_row *r)
{
    struct selection *s = ctx;

    s->row = sw_grow(s->row, &s->cap, s->n + 1, sizeof(*s->row));
    s->row[s->n++] = (struct selected){r->id, r->at, key_of(s, r->body, true)};
}

static void note_accepted(void *ctx, const struct sw_input *in)
{
    struct selection *s = ctx;
    uint32_t key = in->kind == SW_IN_EVENT && in->now >= s->row[s->n - 1].at
                       ? key_of(s, in->body, false)
                       : SW_NONE;

    if (key != SW_NONE)
        s->last_accepted[key] = in->now;
}

/* Removes from the selection those rejected inputs for which the sender has since sent a corrected
 * version. Retrying them would count an event twice or undo the correction. */
static enum sw_status skip_corrected(struct sw_call *call, struct selection *s)
{
    struct sw_err err;
    size_t n = 0;

    s->last_accepted = SW_ARENA_ARRAY(&call->arena, sw_time, s->keys.count + 1);
    if (sw_query_log(sw_call_database(call), note_accepted, s, &err) != SW_OK)
        return sw_call_error(call, &err);
    for (size_t i = 0; i < s->n; i++) {
        if (s->row[i].key == SW_NONE || s->last_accepted[s->row[i].key] < s->row[i].at)
            s->row[n++] = s->row[i];
        else
            fprintf(call->text,
                    _("%lld is left out, because a newer event has replaced it; drop it, or retry "
                      "it by its number\n"),
                    (long long)s->row[i].number);
    }
    s->n = n;
    return SW_STATUS_OK;
}

/* Adds to `s` the rejected inputs that the call's argument "numbers" names, so that they are
 * retried or dropped in the given order. */
static enum sw_status select_numbers(struct sw_call *call, struct selection *s)
{
    struct sw_rejected_filter filter = {.open_only = true};

    for (const struct sw_json *v = sw_arg_values(call, "numbers"); v != NULL; v = v->next) {
        size_t n = s->n;

        if (sw_str_int(v->text, &filter.id) && filter.id > 0 &&
            sw_event_query_rejected(call, &filter, select_row, s) != SW_STATUS_OK)
            return SW_STATUS_FAILED;
        if (s->n == n)
            return fail_no_number(call, filter.id);
        memmove(s->row + 1, s->row, n * sizeof(*s->row));
        s->row[0].number = filter.id;
    }
    return SW_STATUS_OK;
}

/* Fills `s` with the rejected inputs that the arguments select: by number, by feed or reason, or
 * all. Selecting all needs --all, so that a forgotten argument cannot have that effect. */
static enum sw_status select_inputs(struct sw_call *call, struct selection *s)
{
    struct sw_rejected_filter filter = {.open_only = true, .limit = INT32_MAX};
    bool has_numbers = sw_arg_values(call, "numbers") != NULL;
    enum sw_status status;

    if (!read_filter(call, &filter))
        return SW_STATUS_INVALID;
    if (has_numbers == (sw_arg_flag(call, "all") || filter.feed.n + filter.reason.n > 0))
        return sw_call_fail(call, SW_STATUS_BAD_ARGUMENTS,
                            _("give either numbers, or --feed, --for or --all"));
    if (has_numbers)
        return select_numbers(call, s);
    status = sw_event_query_rejected(call, &filter, select_row, s);
    return status == SW_STATUS_OK && !is_drop(call) && s->n > 0 ? skip_corrected(call, s) : status;
}

static enum sw_status send_batch(struct sw_call *call, struct selection *s, struct totals *t)
{
    struct sw_json *result;
    struct sw_err err;
    enum sw_status status;

    sw_arg_set(call, "numbers", SW_STR(""));
    for (size_t i = 0; i < s->n && i < BATCH_MAX; i++)
        sw_call_add_arg(
            call, SW_STR("numbers"),
            sw_arena_printf(&call->arena, "%lld", (long long)s->row[s->n - 1 - i].number));
    status = sw_call_daemon(call, call->op->name, &call->args, &result, &err);
    if (result == NULL)
        return sw_call_fail(call, status, _("the daemon does not answer: %s"), err.text);
    if (status != SW_STATUS_OK)
        return sw_call_fail(call, status, "%.*s", SW_STR_ARG(sw_json_text(result, "detail")));
    s->n -= (size_t)sw_json_int(result, "done");
    t->done += sw_json_int(result, "done");
    t->ended += sw_json_int(result, "ended");
    t->refused += sw_json_int(result, "refused");
    t->unfit += sw_json_int(result, "unfit");
    return SW_STATUS_OK;
}

enum sw_status sw_event_select_rejected(struct sw_call *call)
{
    struct selection s = {.n = 0};
    struct totals t = {0};
    struct sw_hash_key key;
    enum sw_status status;

    if (is_drop(call) && sw_str_trim(sw_arg(call, "reason")).n == 0)
        return sw_call_fail(call, SW_STATUS_BAD_ARGUMENTS, _("the reason must not be blank"));
    sw_random(&key, sizeof(key));
    sw_intern_init(&s.keys, key);
    status = select_inputs(call, &s);
    sw_arg_set(call, "feed", SW_STR(""));
    sw_arg_set(call, "for", SW_STR(""));
    for (int pauses = 0; status == SW_STATUS_OK && s.n > 0 && !sw_call_is_dry_run(call);) {
        size_t left = s.n;

        if (pauses > 0)
            usleep(PAUSE_US);
        status = pauses < PAUSES_MAX ? send_batch(call, &s, &t)
                                     : sw_call_fail(call, SW_STATUS_UNAVAILABLE,
                                                    _("the daemon is busy; try again in a moment"));
        pauses = s.n == left ? pauses + 1 : 0;
    }
    free(s.row);
    sw_intern_free(&s.keys);
    if (status == SW_STATUS_OK && sw_call_is_dry_run(call))
        print_drop(call, s.n);
    if (status != SW_STATUS_OK || sw_call_is_dry_run(call))
        return status;
    put_totals(call, &t);
    if (is_drop(call))
        fprintf(call->text, _("%lld dropped\n"), (long long)t.ended);
    else
        fprintf(call->text,
                _("%lld taken, %lld refused again, %lld that only their sender can send again\n"),
                (long long)t.ended, (long long)t.refused, (long long)t.unfit);
    call->exit_code = t.refused + t.unfit > 0;
    return SW_STATUS_OK;
}
