/* event_tree.c - writes a parsed event again, and stamps it with the account that sent it. */
#include "core/model/events/event_tree.h"

struct sw_str sw_event_text(const struct sw_json *event, struct sw_arena *arena)
{
    struct sw_buf text = {0};

    sw_buf_reserve(&text, sw_plain_json_length(event));
    sw_jw_value(&(struct sw_jw){.out = &text}, event);
    return sw_buf_move(&text, arena);
}

size_t sw_plain_json_length(const struct sw_json *value)
{
    size_t n = strlen("{}");

    switch (value->kind) {
    case SW_JNULL: return strlen("null");
    case SW_JFALSE: return strlen("false");
    case SW_JTRUE: return strlen("true");
    case SW_JNUMBER: return value->text.n;
    case SW_JSTRING: return value->text.n + strlen("\"\"");
    case SW_JARRAY:
    case SW_JOBJECT: break;
    }
    for (const struct sw_json *m = value->first; m != NULL; m = m->next) {
        n += value->kind == SW_JOBJECT ? m->key.n + strlen("\"\":") : 0;
        n += sw_plain_json_length(m) + (m->next != NULL ? strlen(",") : 0);
    }
    return n;
}

static bool set_attribute(struct sw_json *event, const char *name, struct sw_str text,
                          struct sw_arena *arena)
{
    struct sw_json **at = &event->first;

    while (*at != NULL && !sw_str_is((*at)->key, name))
        at = &(*at)->next;
    if (*at == NULL && (text.n == 0 || event->count == 0))
        return false;
    if (*at == NULL) {
        *at = SW_ARENA_NEW(arena, struct sw_json);
        event->count++;
    }
    **at = (struct sw_json){.kind = text.n > 0 ? SW_JSTRING : SW_JNULL,
                            .key = sw_str(name),
                            .text = text,
                            .next = (*at)->next};
    sw_json_drop_nulls(event);
    return true;
}

bool sw_event_set_author(struct sw_json *event, struct sw_str author, struct sw_arena *arena)
{
    if (!sw_str_starts(author, SW_STR("unix/")))
        return set_attribute(event, SW_AUTHOR, author, arena);
    return set_attribute(event, SW_AUTHOR, SW_STR("operator"), arena) &&
           set_attribute(event, SW_UNIX_ACCOUNT, author, arena);
}

bool sw_event_set_publisher(struct sw_json *event, struct sw_str account, struct sw_arena *arena)
{
    return set_attribute(event, SW_UNIX_ACCOUNT, account, arena);
}

struct sw_str sw_event_stamp(struct sw_str event, struct sw_str author, struct sw_arena *arena)
{
    struct sw_json *tree;

    if (sw_event_parse(arena, event, &tree, NULL) != SW_ACCEPTED ||
        !sw_event_set_author(tree, author, arena))
        return event;
    return sw_event_text(tree, arena);
}
