/* feed_message.c - the forms in which departments' own messages arrive, and are kept if refused. */
#include "core/model/events/feed_message.h"
#include "base/text/utf8.h"

enum { TOPIC_BYTES = 255 };

/* Checks whether a topic can precede a message's JSON without ambiguity. Quotes come in
 * pairs, as around a number that has been pseudonymised. */
static bool is_plain_topic(struct sw_str topic)
{
    bool is_plain = topic.n > 0 && topic.n <= TOPIC_BYTES && sw_utf8_check(topic) == topic.n;
    bool is_quoted = false;

    for (size_t i = 0; is_plain && i < topic.n; i++) {
        is_plain = (unsigned char)topic.p[i] >= ' ' && strchr("{[\\", topic.p[i]) == NULL;
        is_quoted ^= topic.p[i] == '"';
    }
    return is_plain && !is_quoted;
}

static struct sw_str take_topic(struct sw_str text, struct sw_str *topic)
{
    size_t n = 0;

    while (n < text.n && text.p[n] != '{' && text.p[n] != '[')
        n++;
    if (n == 0 || n == text.n || text.p[n - 1] != ' ' ||
        !is_plain_topic(sw_str_sub(text, 0, n - 1)))
        return text;
    *topic = sw_str_sub(text, 0, n - 1);
    return sw_str_sub(text, n, text.n);
}

/* Returns the length of the first of several values. Each begins a line, and the further lines of
 * one are indented, or begin with a name or a closing bracket. */
static size_t length_of_first(struct sw_str text)
{
    size_t n = 1;

    while (n < text.n && (text.p[n - 1] != '\n' || strchr(" \t\r\n\"}]", text.p[n]) != NULL))
        n++;
    return n;
}

static const struct sw_json *parse_lines(struct sw_arena *arena, struct sw_str text)
{
    struct sw_json *first = NULL;
    struct sw_json **next = &first;

    for (size_t n; text.n > 0; text = sw_str_sub(text, n, text.n)) {
        n = length_of_first(text);
        if (sw_json_parse(arena, sw_str_sub(text, 0, n), next, NULL) != SW_OK)
            return NULL;
        next = &(*next)->next;
    }
    return first;
}

const struct sw_json *sw_feed_messages_parse(struct sw_arena *arena, struct sw_str text,
                                             struct sw_str *topic)
{
    struct sw_json *json;

    text = sw_json_repair(arena, take_topic(sw_str_trim(text), topic));
    if (sw_json_parse(arena, text, &json, NULL) != SW_OK)
        return sw_str_has(text, "\n") ? parse_lines(arena, text) : NULL;
    return json->kind == SW_JARRAY ? json->first : json;
}

size_t sw_feed_message_size(const struct sw_json *json, bool is_row)
{
    size_t n = json->kind == SW_JSTRING ? json->text.n + 2 : json->first == NULL ? json->text.n : 1;

    for (const struct sw_json *part = json->first; part != NULL; part = part->next) {
        if (json->kind == SW_JOBJECT)
            n += part->key.n + 4 + sw_feed_message_size(part, is_row);
        else if (!is_row || part->kind != SW_JOBJECT)
            n += 1 + sw_feed_message_size(part, is_row);
    }
    return n;
}

struct sw_str sw_feed_messages_text(struct sw_arena *arena, const struct sw_json *first,
                                    struct sw_str topic)
{
    struct sw_buf text = {0};
    bool is_array = false;

    for (const struct sw_json *json = first; json != NULL; json = json->next)
        is_array |= json->kind != SW_JOBJECT;
    if (is_plain_topic(topic))
        sw_buf_printf(&text, "%.*s ", SW_STR_ARG(topic));
    sw_buf_cstr(&text, is_array ? "[" : "");
    for (const struct sw_json *json = first; json != NULL; json = json->next) {
        sw_jw_value(&(struct sw_jw){.out = &text}, json);
        if (json->next != NULL)
            sw_buf_char(&text, is_array ? ',' : '\n');
    }
    sw_buf_cstr(&text, is_array ? "]" : "");
    return sw_buf_move(&text, arena);
}
