/* audit.c - writes and reads audit records, and signs texts with the daemon's key. */
#include "api/access/audit.h"
#include "api/api.h"
#include "base/crypto/crypt.h"
#include "base/text/utf8.h"
#include "core/engine/state/accounts.h"
#include "core/model/schema/rights.h"
#include "service/store/query.h"
#include <shouwang/model/registry.h>

/* Repeated views or prints by one caller are recorded at most once in these intervals. */
#define VIEW_INTERVAL  (3600 * SW_SECOND)
#define PRINT_INTERVAL (60 * SW_SECOND)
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
    return sw_call_subject(call, "phone", sw_call_sign(call, "phone %s", phone.p));
}

struct sw_str sw_audit_author(struct sw_call *call)
{
    if (call->account.n > 0)
        return call->account;
    return sw_str(call->caller == SW_CALLER_LOCAL ? "shouwang" : "anonymous");
}

/* Checks whether a subject may hold a name that was typed in place of an id. */
static bool is_free_text(struct sw_call *call, struct sw_str subject, struct sw_str id)
{
    return sw_utf8_length(subject) < subject.n &&
           sw_schema_feed(sw_call_schema(call), id) == NULL &&
           sw_intern_find(&sw_call_registry(call)->cadre_id, id) == SW_NONE;
}

struct sw_str sw_audit_typed_subject(struct sw_call *call, struct sw_str subject)
{
    struct sw_str id = subject;
    const char *kind = sw_str_drop_front(&id, "household/") ? "household"
                       : sw_str_drop_front(&id, "person/")  ? "person"
                                                            : NULL;

    if (kind == NULL)
        return subject;
    return sw_call_subject(call, kind,
                           sw_service_pseudonymise_household(call->api->service, id, &call->arena));
}

struct sw_str sw_audit_subject(struct sw_call *call, struct sw_str subject)
{
    struct sw_str id = subject;
    struct sw_str kind = SW_STR("");

    sw_str_split(&id, '/', &kind);
    if (id.n == 0 || (!sw_str_is(kind, "household") && !sw_str_is(kind, "person"))) {
        if (!is_free_text(call, subject, id))
            return subject;
        kind = SW_STR("text");
        id = subject;
    }
    id = sw_service_pseudonymise_household(call->api->service, id, &call->arena);
    return sw_hashed_subject(sw_call_engine(call), kind, id, &call->arena);
}

/* Returns the data of a record: the member "by", and then the members of `data`. */
static struct sw_json *with_author(struct sw_call *call, const struct sw_json *data)
{
    struct sw_json *record = SW_OBJECT(call, {"by", sw_audit_author(call)});

    record->first->next = data == NULL ? NULL : data->first;
    return record;
}

void sw_audit_add(struct sw_call *call, const char *kind, struct sw_str subject,
                  const struct sw_json *data)
{
    /* This record takes the place of the one that every command leaves, so it names the command. */
    if (sw_call_is_audited_command(call)) {
        struct sw_json *named = SW_OBJECT(call, {"operation", sw_str(call->op->name)});

        named->first->next = data == NULL ? NULL : data->first;
        data = named;
    }
    call->is_audited = true;
    sw_call_submit(call, sw_arena_printf(&call->arena, SW_PAGE "%s", kind).p, subject,
                   with_author(call, data));
}

void sw_audit_values_add(struct sw_call *call, struct sw_json *data, struct sw_field_change change)
{
    struct sw_field_changes changes = {0};
    struct sw_json *values;
    struct sw_str list;

    sw_field_changes_add(&changes, change);
    list = sw_field_changes_finish(&changes, &call->arena);
    if (list.n == 0 ||
        sw_json_parse(&call->arena, sw_arena_printf(&call->arena, "{\"changes\":%s}", list.p),
                      &values, NULL) != SW_OK)
        return;
    values->key = SW_STR("values");
    values->next = data->first;
    data->first = values;
    data->count++;
}

void sw_audit_put(struct sw_call *call, const char *kind, struct sw_str subject,
                  const struct sw_json *data, struct sw_buf *lines)
{
    sw_time offset;
    sw_time now = sw_service_clock(call->api->service, &offset);

    sw_audit_line_put(lines, kind, sw_audit_subject(call, subject), with_author(call, data),
                      now + offset);
}

void sw_audit_note(struct sw_call *call, const char *kind, struct sw_str subject,
                   const struct sw_json *data)
{
    struct sw_buf line = {0};

    sw_audit_put(call, kind, subject, data, &line);
    sw_audit_queue_add(call->api, sw_buf_view(&line));
    sw_buf_free(&line);
}

struct record_reader {
    struct sw_arena *arena;
    struct sw_audit_row *next;
};

struct sw_audit_row sw_audit_copy(const struct sw_audit_row *record, struct sw_arena *arena)
{
    return (struct sw_audit_row){.seq = record->seq,
                                 .at = record->at,
                                 .kind = sw_arena_str(arena, record->kind),
                                 .subject = sw_arena_str(arena, record->subject),
                                 .by = sw_arena_str(arena, record->by),
                                 .data = sw_arena_str(arena, record->data)};
}

static void copy_record(void *ctx, const struct sw_audit_row *record)
{
    struct record_reader *reader = ctx;

    *reader->next++ = sw_audit_copy(record, reader->arena);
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

/* Checks whether the caller has left a record within `interval` whose member "forms" is `forms`. */
static bool is_recorded(struct sw_call *call, const char *kind, struct sw_str subject,
                        sw_time interval, struct sw_str forms)
{
    const sw_time since = sw_call_viewer(call)->now - interval;

    for (const struct sw_audit_row *t = sw_audit_find(call, kind, subject, 0, VIEWS_SEARCHED);
         t->at > since; t++) {
        if (sw_str_eq(t->by, sw_audit_author(call)) &&
            sw_str_eq(sw_json_text(sw_call_parse(call, t->data), "forms"), forms))
            return true;
    }
    return false;
}

void sw_audit_view(struct sw_call *call, struct sw_str subject)
{
    call->is_audited = true;
    call->is_about_object |= !sw_str_starts(subject, SW_STR("list/"));
    subject = sw_audit_subject(call, subject);
    if (!is_recorded(call, "viewed", subject, VIEW_INTERVAL, SW_STR("")))
        sw_audit_add(call, "viewed", subject, NULL);
}

void sw_audit_print(struct sw_call *call, int64_t number, struct sw_str forms)
{
    const struct sw_str subject = sw_arena_printf(&call->arena, "case/%lld", (long long)number);
    const struct sw_json *data = SW_OBJECT(call, {"forms", forms}, {"address", call->address});

    call->is_about_object = true;
    if (call->caller == SW_CALLER_LOCAL)
        sw_audit_note(call, SW_AUDIT_PRINTED, subject, data);
    else if (!is_recorded(call, SW_AUDIT_PRINTED, subject, PRINT_INTERVAL, forms))
        sw_audit_add(call, SW_AUDIT_PRINTED, subject, data);
}
