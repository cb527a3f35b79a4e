/* webhook.c - builds the JSON body of messages to webhooks and to the group chats of teams. */
#include "base/text/message_form.h"
#include "core/engine/state/state.h"

void sw_put_time(const struct sw_engine *e, struct sw_jw *w, const char *key, sw_time at)
{
    int32_t offset = sw_zone_offset(e->rules->schema->zone, at);
    char text[SW_RFC3339_SIZE];

    sw_jw_member(w, key, sw_str(sw_rfc3339_format(at, offset, text)));
}

struct sw_jw *sw_webhook_begin(const struct sw_engine *e, struct sw_webhook *hook, const char *type)
{
    struct sw_jw *w = &hook->w;

    *hook = (struct sw_webhook){.w = {.out = &hook->body}};
    sw_jw_object(w);
    sw_jw_member(w, "type", sw_str(type));
    sw_put_time(e, w, "timestamp", e->now);
    sw_jw_map(w, "data");
    return w;
}

struct sw_str sw_webhook_end(struct sw_engine *e, struct sw_webhook *hook)
{
    struct sw_str body;

    sw_jw_end(&hook->w);
    sw_jw_end(&hook->w);
    body = sw_arena_str(&e->arena, sw_buf_view(&hook->body));
    sw_buf_free(&hook->body);
    return body;
}

struct sw_str sw_webhook_add_text(struct sw_engine *e, struct sw_str body, struct sw_str text)
{
    struct sw_json words = {
        .kind = SW_JSTRING, .key = SW_STR("text"), .text = sw_text_unpack(text, NULL)};
    struct sw_buf out = {0};
    struct sw_json *event;
    struct sw_json *data;

    if (sw_json_parse(&e->arena, body, &event, NULL) != SW_OK)
        /* The webhook's body is not valid JSON, so no text can be added to it. Return it unchanged;
         * the gateway will report the error. */
        return body;
    data = sw_json_get(event, "data");
    if (sw_json_get(data, "text") != NULL)
        return body;
    words.next = data->first;
    data->first = &words;
    sw_jw_value(&(struct sw_jw){.out = &out}, event);
    return sw_buf_move(&out, &e->arena);
}
