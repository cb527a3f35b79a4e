/* bill_records.c - reads from the stored messages and login codes what the providers bill.
 *
 * A text counts once, when a gateway has taken it, however many requests that needed. A fallback
 * to another gateway is a message of its own. The outbox has stored each text's segments, so a
 * later change of a name, a wording or the configuration changes no count. */
#include "api/access/audit.h"
#include "base/text/message_form.h"
#include "base/text/utf8.h"
#include "core/engine/notify/tracking/delivery_status.h"
#include "core/rules/messages/texts.h"
#include "office/courses/courses_internal.h"
#include "service/store/cursor.h"
#include <shouwang/base/directory.h>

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
static int64_t estimate_segments(struct sw_record_reader *r, struct sw_str packed)
{
    if (r->names == NULL) {
        r->names = sw_directory_new();
        r->rc = sw_query_identities(r->q, r->names, &(int64_t){0}, r->err);
    }
    return (int64_t)sw_sms_segments(sw_utf8_length(
        sw_directory_reveal(r->names, SW_SHOWN_CONTACT, sw_text_unpack(packed, NULL), &r->arena)));
}

void sw_read_message_bill(struct sw_record_reader *r, struct sw_store_cursor *u,
                          struct sw_outline_record *record)
{
    const int64_t id = sw_get_int(u);
    const sw_time created = sw_get_int(u);
    const sw_time accepted = sw_get_int(u);
    const sw_time unanswered = sw_get_int(u);
    const int64_t segments = sw_get_int(u);
    const enum sw_delivery_status status = sw_delivery_status_parse(sw_get_str(u));
    const struct sw_str kind = sw_get_str(u);
    const bool is_billed = is_taken(status, accepted != 0);
    struct sw_bill *bill = &record->bill;

    record->position = id;
    record->step.at = accepted != 0 ? accepted : unanswered != 0 ? unanswered : created;
    sw_record_add_text(r, kind);
    sw_record_add_text(r, sw_get_str(u)); /* the gateway */
    sw_record_add_text(r, sw_get_str(u)); /* the rule */
    sw_record_add_text(r, sw_get_str(u)); /* the area */
    if (segments == 0 && !sw_str_is(kind, SW_CALL))
        return;
    if (segments < 0 && sw_get_str(u).n == 0) /* it has no phone, so it went to a webhook */
        return;
    bill->is_uncertain = unanswered != 0 && (accepted != 0 || !is_billed);
    bill->is_undelivered = is_billed && is_undelivered(status);
    bill->is_call = is_billed && sw_str_is(kind, SW_CALL);
    bill->is_text = is_billed && !bill->is_call;
    bill->is_estimated = bill->is_text && segments < 0;
    if (bill->is_text)
        bill->segments = (uint8_t)(segments < 0 ? estimate_segments(r, sw_get_str(u)) : segments);
}

void sw_read_code_bill(struct sw_record_reader *r, struct sw_store_cursor *u,
                       struct sw_outline_record *record)
{
    const struct sw_json *data;

    record->position = sw_get_int(u);
    record->step.at = sw_get_int(u);
    data = sw_stored_json(sw_get_str(u), &r->arena);
    record->bill.segments = (uint8_t)sw_json_int(data, "segments");
    record->bill.is_text = record->bill.segments > 0;
    sw_record_add_text(r, SW_STR(SW_LOGIN_CODE));
    sw_record_add_text(r, sw_json_text(data, "gateway"));
}
