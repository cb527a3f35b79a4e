/* audit.c - writes and reads audit records, and signs texts with the daemon's key. */
#include "api_internal.h"
#include <shouwang/api/audit.h>
#include <shouwang/base/crypt.h>
#include <shouwang/store/query.h>

/* Repeated views of one subject by one caller are recorded at most once in this interval. */
#define VIEW_INTERVAL (3600 * SW_SECOND)
enum { VIEWS_SEARCHED = 200, SIGNATURE_BYTES = 16 };

/* Returns an HMAC of the formatted text. It is encoded in letters, because the log would
 * pseudonymise digits that look like a phone number. */
struct sw_str sw_call_sign(struct sw_call *call, const char *format, ...)
{
    unsigned char mac[SW_DIGEST_MAX];
    struct sw_buf text = {0};
    va_list ap;

    va_start(ap, format);
    sw_buf_vprintf(&text, format, ap);
    va_end(ap);
    sw_hmac("sha256", sw_str(call->api->calls->key), sw_buf_view(&text), mac);
    sw_buf_clear(&text);
    for (size_t i = 0; i < SIGNATURE_BYTES; i++)
        sw_buf_printf(&text, "%c%c", 'a' + mac[i] / 16, 'a' + mac[i] % 16);
    return sw_buf_move(&text, &call->arena);
}

struct sw_str sw_audit_phone(struct sw_call *call, struct sw_str phone)
{
    return sw_arena_printf(&call->arena, "phone/%s", sw_call_sign(call, "phone %s", phone.p).p);
}

void sw_audit_add(struct sw_call *call, const char *kind, struct sw_str subject,
                  const struct sw_json *data)
{
    struct sw_json *record = SW_OBJECT(call, {"by", sw_call_viewer(call)->id});

    record->first->next = data == NULL ? NULL : data->first;
    sw_call_submit(call, sw_arena_printf(&call->arena, SW_PAGE "%s", kind).p, subject, record);
}

struct record_reader {
    struct sw_arena *arena;
    struct sw_audit_row *next;
};

static void copy_record(void *ctx, const struct sw_audit_row *record)
{
    struct record_reader *reader = ctx;

    *reader->next++ = (struct sw_audit_row){.seq = record->seq,
                                            .at = record->at,
                                            .subject = sw_arena_str(reader->arena, record->subject),
                                            .by = sw_arena_str(reader->arena, record->by),
                                            .data = sw_arena_str(reader->arena, record->data)};
}

const struct sw_audit_row *sw_audit_find(struct sw_call *call, const char *kind,
                                         struct sw_str subject, int64_t before, uint32_t limit)
{
    const struct sw_audit_row like = {.kind = sw_str(kind), .subject = subject, .seq = before};
    struct sw_audit_row *rows = SW_ARENA_ARRAY(&call->arena, struct sw_audit_row, limit + 1);
    struct record_reader reader = {&call->arena, rows};
    struct sw_query *query = sw_call_database(call);
    struct sw_err err;

    if (query == NULL || sw_query_audit(query, &like, limit, copy_record, &reader, &err) != SW_OK)
        call->has_store_failed = true;
    return rows;
}

void sw_audit_view(struct sw_call *call, struct sw_str subject)
{
    const struct sw_viewer *viewer = sw_call_viewer(call);

    for (const struct sw_audit_row *t = sw_audit_find(call, "viewed", subject, 0, VIEWS_SEARCHED);
         t->at > viewer->now - VIEW_INTERVAL; t++) {
        if (sw_str_eq(t->by, viewer->id))
            return;
    }
    sw_audit_add(call, "viewed", subject, NULL);
}
