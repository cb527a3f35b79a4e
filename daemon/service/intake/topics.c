/* topics.c - finds the topic and the events of a published message, and applies `topics:`.
 *
 * ZeroMQ's own filter is not used. It compares a message's first bytes at the publisher, so an
 * event without a topic, or under an unexpected one, would vanish without being counted. */
#include "topics_internal.h"
#include <shouwang/base/json.h>
#include <shouwang/base/mem.h>

static bool looks_like_event(struct sw_str frame)
{
    frame = sw_str_trim(frame);
    if (sw_str_drop_front(&frame, "[")) /* several of a feed's own messages */
        frame = sw_str_trim(frame);
    return sw_str_starts(frame, SW_STR("{"));
}

/* Splits a message of one frame after its first word, if an event follows that word. */
static void split_topic(struct zframes *m)
{
    struct sw_str rest = zframes_at(m, 0);
    struct sw_str topic;

    if (looks_like_event(rest) || !sw_str_split(&rest, ' ', &topic) || !looks_like_event(rest))
        return;
    m->end = sw_grow(m->end, &m->cap, 2, sizeof(*m->end));
    m->end[m->n++] = m->bytes.n;
    m->end[0] = topic.n + 1;
}

uint32_t topics_find_events(struct zframes *m)
{
    size_t first = 0;

    if (m->n == 1)
        split_topic(m);
    while (first + 1 < m->n && !looks_like_event(zframes_at(m, first)))
        first++;
    return (uint32_t)(m->n - first);
}

static bool has_wanted_prefix(const struct sw_subscription *to, struct sw_str text)
{
    for (size_t i = 0; i < to->n_topics; i++) {
        if (sw_str_starts(text, sw_str(to->topic[i])))
            return true;
    }
    return false;
}

/* Checks whether an event has a wanted type, or is about the feed itself, as a heartbeat is. */
static bool is_wanted_event(const struct sw_subscription *to, struct sw_str body)
{
    struct sw_arena arena = {0};
    struct sw_json *event;
    bool is_wanted = false;

    if (sw_json_parse(&arena, body, &event, NULL) == SW_OK) {
        struct sw_str subject = sw_json_text(event, "subject");

        is_wanted = has_wanted_prefix(to, sw_json_text(event, "type")) ||
                    (sw_str_drop_front(&subject, "feed/") &&
                     (to->feed == NULL || sw_str_is(subject, to->feed)));
    }
    sw_arena_free(&arena);
    return is_wanted;
}

bool topics_match(const struct sw_subscription *to, const struct zframes *m, uint32_t events)
{
    const struct sw_str topic = m->n > events ? zframes_at(m, 0) : SW_STR("");

    if (to->n_topics == 0 || topic.n == 0 || has_wanted_prefix(to, topic))
        return true;
    for (size_t i = m->n - events; i < m->n; i++) {
        if (is_wanted_event(to, zframes_at(m, i)))
            return true;
    }
    return false;
}
