/* backtest_file.c - turns a file of events or a table into the inputs that the county would have
 * logged, for `rules backtest --with`.
 *
 * The parser process reads the file, and a rehearsal of the service takes its events under the
 * tested rules. Rows are therefore refused, recognised as repeats and pseudonymised as in an
 * import. Nothing is stored. */
#include "base/os/file.h"
#include "core/engine/feeds/statements.h"
#include "core/model/events/imported.h"
#include "core/rules/settings.h"
#include "office/rules/backtest.h"
#include "office/rules/rules_internal.h"
#include "office/tables/tables.h"
#include "service/config/config.h"
#include "service/loop/rehearsal.h"
#include <stdlib.h>

struct trial {
    struct sw_watcher watcher;
    struct sw_source source;
    struct sw_call *call;
    struct sw_added_file *file;
    struct sw_service *service;
    struct sw_table_match table;
    bool has_messages;
    SW_ROWS(struct sw_offer) postponed; /* the rows that wait for a later round of `table` */
};

/* ---- reading ------------------------------------------------------------------------------ */

static void put_request(struct sw_jw *w, struct sw_call *call, const struct sw_ruleset *rules,
                        size_t size, sw_time now)
{
    const char *typed = sw_arg(call, "rules").p;
    const char *path = sw_arg(call, "with").p;
    const struct sw_yaml *saved = sw_settings_of(rules, SW_SAVED_LAYOUTS);
    int64_t number;

    sw_jw_object(w);
    sw_jw_member(w, "rules",
                 sw_str(typed == NULL || sw_is_activation_number(typed, &number)
                            ? call->config->rules
                            : typed));
    sw_jw_member(w, "name", sw_str(strrchr(path, '/') == NULL ? path : strrchr(path, '/') + 1));
    sw_jw_member(w, "feed", sw_arg(call, "feed"));
    sw_jw_member_int(w, "size", (int64_t)size);
    sw_jw_member_int(w, "language",
                     sw_speaks_chinese() ? SW_LANGUAGE_CHINESE : SW_LANGUAGE_ENGLISH);
    sw_jw_member_int(w, "backfill", 1);
    sw_jw_member_int(w, "received", now);
    sw_jw_flag(w, "trial", true);
    sw_jw_map(w, "layouts");
    for (const struct sw_yaml *y = saved == NULL ? NULL : saved->first; y != NULL; y = y->next) {
        sw_jw_key_str(w, y->key);
        sw_jw_str(w, y->text);
    }
    sw_jw_end(w);
    sw_jw_end(w);
}

/* Appends the parser's packets for the call's file to `packets`. */
static enum sw_code parse(struct sw_call *call, const struct sw_ruleset *rules, sw_time now,
                          struct sw_buf *packets, struct sw_err *err)
{
    struct sw_buf bytes = {0};
    struct sw_buf request = {0};
    enum sw_code rc = sw_file_read(sw_arg(call, "with").p, SW_IMPORT_FILE_MAX, &bytes, err);

    if (rc == SW_OK) {
        put_request(&(struct sw_jw){.out = &request}, call, rules, bytes.n, now);
        rc = sw_parser_run(sw_buf_view(&request), sw_buf_view(&bytes), packets, err);
    }
    sw_buf_free(&request);
    sw_buf_free(&bytes);
    return rc;
}

/* Reads the parser's last packet. Returns SW_EINVALID with its reason if the file is unusable. */
static enum sw_code read_summary(struct trial *t, struct sw_str packets, struct sw_err *err)
{
    struct sw_packet packet = {0};
    struct sw_json *summary;

    while (sw_packet_take(&packets, &packet) == SW_OK && packet.kind != SW_PACKET_FAILURE) {}
    if (packet.kind != SW_PACKET_SUMMARY ||
        sw_json_parse(&t->call->arena, packet.text, &summary, NULL) != SW_OK)
        return sw_fail(err, SW_EINVALID, "%s: %.*s", sw_arg(t->call, "with").p,
                       SW_STR_ARG(packet.text));
    t->has_messages = sw_json_is_true(summary, "has_messages");
    return SW_OK;
}

/* ---- offering ----------------------------------------------------------------------------- */

static void refuse(struct trial *t, uint32_t line, struct sw_str why)
{
    *SW_ADD(t->file->refused) = (struct sw_refused_line){line, sw_arena_str(&t->call->arena, why)};
}

/* Keeps an event in its logged form. It arrives when its source recorded it, as in a backfill. */
static void keep(struct sw_watcher *w, const struct sw_offer *o, sw_time now)
{
    struct trial *t = SW_CONTAINER(w, struct trial, watcher);
    const struct sw_envelope *env = &o->event;

    *SW_ADD(t->file->inputs) =
        (struct sw_input){t->file->inputs.n,
                          env->has_known  ? env->known
                          : env->has_time ? env->time
                                          : now,
                          SW_IN_EVENT, sw_arena_str(&t->call->arena, o->body)};
}

static void drop_if_refused(struct sw_watcher *w, bool is_accepted)
{
    SW_CONTAINER(w, struct trial, watcher)->file->inputs.n -= !is_accepted;
}

static void count_answer(void *trial, uint64_t line, const struct sw_ack *ack)
{
    struct trial *t = trial;

    if (line == 0 || t->table.remark == SW_REMARK_POSTPONED)
        return;
    if (ack->kind == SW_ACK_REPEATED)
        t->file->repeated++;
    else if (ack->kind != SW_ACK_STORED)
        refuse(t, (uint32_t)line, ack->text);
    else if (ack->reason[0] != '\0')
        t->file->pending++;
    else
        t->file->added++;
}

static void offer(struct trial *t, struct sw_offer o)
{
    const uint32_t kept = t->file->inputs.n;
    const uint32_t repeated = t->file->repeated;

    t->table.remark = SW_REMARK_NONE;
    sw_service_push(t->service, &o);
    if (t->table.remark == SW_REMARK_POSTPONED)
        *SW_ADD(t->postponed) = o;
    if (t->file->repeated > repeated)
        t->file->inputs.n = kept;
}

static void offer_packets(struct trial *t, struct sw_str packets)
{
    struct sw_packet packet;

    while (sw_packet_take(&packets, &packet) == SW_OK) {
        if (packet.kind == SW_PACKET_REFUSED)
            refuse(t, packet.line, packet.text);
        if (packet.kind != SW_PACKET_EVENT || packet.line == 0)
            continue;
        offer(t, (struct sw_offer){.source = &t->source,
                                   .token = packet.line,
                                   .kind = SW_IN_EVENT,
                                   .body = packet.text,
                                   .backfill = sw_engine_in_backfill(sw_service_engine(t->service)),
                                   .is_row = !t->has_messages ||
                                             sw_str_has(packet.text, "\"" SW_TABLE_SOURCE),
                                   .table = t->has_messages ? NULL : &t->table,
                                   .watcher = &t->watcher});
    }
    for (uint32_t i = 0, round_end = 0; i < t->postponed.n; i++) {
        if (i == round_end) {
            round_end = t->postponed.n;
            t->table.round++;
        }
        offer(t, t->postponed.at[i]);
    }
}

/* Orders inputs by their arrival, and then as in the file. */
static int compare_inputs(const void *a, const void *b)
{
    const struct sw_input *x = a;
    const struct sw_input *y = b;

    return x->now != y->now ? (x->now > y->now) - (x->now < y->now) : (int)(x->seq - y->seq);
}

static int compare_lines(const void *a, const void *b)
{
    return (int)((const struct sw_refused_line *)a)->line -
           (int)((const struct sw_refused_line *)b)->line;
}

enum sw_status sw_call_added_file(struct sw_call *call, struct sw_ruleset *rules,
                                  struct sw_added_file *file)
{
    struct trial t = {.watcher = {.before = keep, .after = drop_if_refused},
                      .source = {.name = "upload", .ctx = &t, .ack = count_answer},
                      .call = call,
                      .file = file,
                      .table.is_reviewed = true};
    struct sw_engine *engine = NULL;
    struct sw_buf packets = {0};
    struct sw_err err;
    int64_t position;
    enum sw_code rc =
        sw_query_engine(call->query, call->config->snapshot, &engine, &position, &err);

    if (rc == SW_OK)
        rc = parse(call, rules, sw_engine_now(engine), &packets, &err);
    if (rc == SW_OK)
        rc = read_summary(&t, sw_buf_view(&packets), &err);
    if (rc == SW_OK) {
        t.service = sw_rehearsal_open(engine, position, sw_ruleset_ref(rules));
        offer_packets(&t, sw_buf_view(&packets));
        sw_rehearsal_close(t.service);
    } else {
        sw_engine_free(engine);
    }
    if (file->inputs.n > 0)
        qsort(file->inputs.at, file->inputs.n, sizeof(*file->inputs.at), compare_inputs);
    if (file->refused.n > 0)
        qsort(file->refused.at, file->refused.n, sizeof(*file->refused.at), compare_lines);
    sw_table_match_free(&t.table);
    free(t.postponed.at);
    sw_buf_free(&packets);
    return rc == SW_OK ? SW_STATUS_OK : sw_call_error(call, &err);
}
