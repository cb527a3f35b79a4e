/* refused_lines.c - the refused rows of imported tables: lists them as an upload does, and plays
 * the scenario line `correct` through the daemon's own code for `event correct`. */
#include "api/daemon.h"
#include "office/feeds/feeds_internal.h"
#include "office/tables/refused.h"
#include "office/tables/rows/table.h"
#include "play.h"
#include "service/config/config.h"
#include <shouwang/model/registry.h>

static void ignore_ack(void *ctx, uint64_t token, const struct sw_ack *ack)
{
    (void)ctx;
    (void)token;
    (void)ack;
}

void list_refused_rows(struct play *p, struct sw_table *t, struct sw_refused_row *rows, size_t n,
                       const char *import)
{
    static const struct sw_source source = {.name = "upload", .ack = ignore_ack};
    struct sw_buf records = {0};
    struct sw_buf marked = {0};
    struct sw_str record;

    p->erased_rows = 0;
    for (size_t i = 0; i < n; i++)
        p->erased_rows += sw_str_is(rows[i].code, sw_refusal_name(SW_REFUSED_ERASED));
    sw_table_records(t, rows, n, &records);
    for (struct sw_str rest = sw_str_trim(sw_buf_view(&records));
         rest.n > 0 && sw_str_split(&rest, '\n', &record);) {
        const struct sw_offer o = {.source = &source,
                                   .kind = SW_IN_EVENT,
                                   .body = sw_import_mark(record, import, &marked)};

        if (!sw_service_note_row(p->service, &o))
            bail(p, "the service turned a refused row away");
    }
    while (sw_service_pass_time(p->service)) {}
    sw_buf_free(&records);
    sw_buf_free(&marked);
}

/* ---- reading the list --------------------------------------------------------------------- */

struct search {
    struct sw_arena *arena;
    struct sw_str file;
    int64_t line; /* 0 for all */
    size_t n;
    struct sw_rejected_row found;
};

static void on_row(void *ctx, const struct sw_rejected_row *r)
{
    struct search *s = ctx;
    struct sw_str body = sw_arena_str(s->arena, r->body);
    const struct sw_json *record = sw_refused_parse(s->arena, body);

    if (record == NULL || !sw_str_eq(sw_json_text(record, "file"), s->file) ||
        (s->line != 0 && sw_json_int(record, "line") != s->line))
        return;
    s->n++;
    s->found = (struct sw_rejected_row){.id = r->id, .body = body, .sender = SW_STR("")};
}

static void search(struct play *p, struct search *s)
{
    const struct sw_rejected_filter open = {.open_only = true, .limit = INT32_MAX};
    struct sw_query *q;
    struct sw_err err;

    if (play_query(p, &q, &err) != SW_OK || sw_query_rejected(q, &open, on_row, s, &err) != SW_OK)
        bail(p, err.text);
    sw_query_close(q);
}

size_t count_refused_rows(struct play *p, struct sw_str file, int64_t line)
{
    struct sw_arena arena = {0};
    struct search s = {.arena = &arena, .file = file, .line = line};

    search(p, &s);
    sw_arena_free(&arena);
    return s.n;
}

/* ---- correcting --------------------------------------------------------------------------- */

struct correction {
    struct sw_resubmission batch;
    struct play *play;
};

static void on_corrected(struct sw_resubmission *b, const char *why)
{
    struct play *p = SW_CONTAINER(b, struct correction, batch)->play;

    p->ack.kind = why == NULL ? SW_ACK_LATER : why[0] == '\0' ? SW_ACK_STORED : SW_ACK_REFUSED;
    snprintf(p->ack_text, sizeof(p->ack_text), "%s", why == NULL ? "" : why);
}

void do_correct(struct play *p, struct sw_str *word, size_t n)
{
    const struct sw_config config = {.rules = p->rules};
    struct sw_api api = {.config = &config, .service = p->service};
    struct sw_call call = {.api = &api, .caller = SW_CALLER_LOCAL};
    struct correction c = {{.call = &call, .done = on_corrected}, p};
    struct search s = {.arena = &call.arena, .file = word[1]};
    struct sw_json change[WORDS_MAX];
    struct sw_viewer person = {.id = sw_arena_str(&call.arena, p->author)};

    if (sw_str_drop_front(&person.id, "account/")) {
        call.caller = SW_CALLER_PERSON;
        call.viewer = &person;
    }
    if (!sw_str_int(word[2], &s.line))
        bail(p, "correct FILE LINE TITLE=VALUE …");
    for (size_t i = 3; i < n; i++)
        change[i] = (struct sw_json){.text = word[i], .next = i + 1 < n ? &change[i + 1] : NULL};
    p->ack = (struct sw_ack){.kind = SW_ACK_LATER, .reason = ""};
    search(p, &s);
    if (s.n > 0)
        sw_event_resubmit(&c.batch, &s.found, &change[3]);
    sw_service_flush(p->service);
    while (sw_service_pass_time(p->service)) {}
    sw_resubmission_free(&c.batch);
    sw_arena_free(&call.arena);
}
