/* repeats.c - recognises a reply that arrives twice, and limits the responses to a phone, so that
 * an automatic reply cannot keep an exchange going. */
#include "core/engine/notify/tracking/tracking.h"
#include "core/engine/replies/replies_internal.h"
#include <shouwang/base/json.h>

/* The same text from the same phone within this time is ignored as a copy, made by the network or
 * by a second press of the button. After that it is a new reply, for example about a second visit.
 * This depends on phones and carriers, and not on the county, so it is no setting. */
#define COPY_WITHIN (3600 * SW_SECOND)

bool sw_reply_id_is_repeated(struct sw_engine *e, const struct sw_json *body)
{
    struct sw_replies *m = e->replies;
    const struct sw_str id = sw_json_text(body, "id");
    uint64_t key;

    if (id.n == 0 || id.n > 256)
        return false;
    key = sw_event_key(&e->registry, sw_json_text(body, "gateway"), id);
    for (uint32_t i = 0; i < m->n_recent && i < REPLIES_REMEMBERED; i++) {
        if (m->recent[i] == key)
            return true;
    }
    m->recent[m->n_recent++ % REPLIES_REMEMBERED] = key;
    return false;
}

/* Returns the index of `hash` among the day's responses, or RESPONSES_PER_DAY if it is absent. No
 * reply has the hash 0, so that finds the first free place. */
static size_t find_response(const struct sw_sms_exchange *x, uint32_t hash)
{
    size_t i = 0;

    while (i < RESPONSES_PER_DAY && x->responses[i] != hash)
        i++;
    return i;
}

bool sw_reply_begin(struct sw_engine *e, uint32_t cadre, struct sw_str text)
{
    struct sw_sms_exchange *x = sw_exchange_edit(e, cadre);
    const uint32_t hash = (uint32_t)sw_siphash(e->registry.key, text.p, text.n) | 1;

    if (x->last_reply == hash && e->now - x->replied_at <= COPY_WITHIN)
        return false;
    if (sw_local_day(e, x->replied_at) != e->today)
        memset(x->responses, 0, sizeof(x->responses));
    x->last_reply = e->replies->text_hash = hash;
    x->replied_at = e->now;
    e->replies->had_response = find_response(x, hash) < RESPONSES_PER_DAY;
    return true;
}

bool sw_reply_respond(struct sw_engine *e, uint32_t phone, uint32_t index, struct sw_str text)
{
    struct sw_sms_exchange *x = sw_exchange_edit(e, sw_number_cadre(e, phone));
    const size_t used = find_response(x, 0);

    if (e->replies->had_response || used == RESPONSES_PER_DAY)
        return false;
    x->responses[used] = e->replies->text_hash;
    sw_send_to_phone(e, sw_registry_text(&e->registry, phone), index, "clarify", text);
    return true;
}

void sw_reply_respond_about_other(struct sw_engine *e, uint32_t phone, struct sw_str text)
{
    if (sw_reply_respond(e, phone, SW_NONE, text))
        sw_message_require_number(e);
}
