/* names.c - replaces residents' names in a reply before the reply is stored.
 *
 * An informant who was asked for names answers with names. Each name is replaced by the end of the
 * household's code: "张三、李四家" (Zhang San, Li Si's family) becomes "户号0421、户号0533"
 * (household no. 0421, household no. 0533). For a household that the informant was asked about, the
 * number of its case is used instead. In other replies, a member is described by the head of the
 * household: "刘翠花" (Liu Cuihua) becomes "李四家人" (a member of Li Si's family). */
#include "service_internal.h"
#include <shouwang/base/utf8.h>

/* The shortest and longest name that is looked up, and the length to which a reply is cut, all in
 * characters rather than bytes. */
enum { NAME_MIN = 2, NAME_MAX = 16, TEXT_MAX = 500 };

struct naming {
    struct sw_service *service;
    struct sw_arena *arena;
    struct sw_names_asked asked;
};

struct sw_str sw_service_name_pseudonym(void *service, struct sw_str name, struct sw_arena *arena)
{
    struct sw_str event =
        sw_arena_printf(arena, "{\"" SW_NAME_KEY "\":\"%.*s\"}", SW_STR_ARG(name));
    struct sw_json *root;
    struct sw_err err;

    event = sw_service_pseudonymise_as(service, SW_TEXT_PLAIN, event, arena);
    return sw_json_parse(arena, event, &root, &err) == SW_OK ? sw_json_text(root, SW_NAME_KEY)
                                                             : SW_STR("");
}

/* Finds the longest registered name at the start of `rest` and appends its replacement to `out`.
 * Returns the number of bytes consumed, or 0 if no name matches. A name that several people share
 * is reduced to its first character, and the sender is asked which person was meant. */
static size_t put_name(const struct naming *n, struct sw_str rest, struct sw_buf *out)
{
    size_t end = 0;

    while (end < rest.n && (unsigned char)rest.p[end] >= 0x80 &&
           !sw_str_starts(sw_str_sub(rest, end, 3), SW_STR("、")) &&
           !sw_str_starts(sw_str_sub(rest, end, 3), SW_STR("，")))
        end++;
    rest = sw_utf8_prefix(sw_str_sub(rest, 0, end), NAME_MAX);
    for (size_t length = sw_utf8_length(rest); length >= NAME_MIN; length--) {
        struct sw_str name = sw_utf8_prefix(rest, length);
        size_t before = out->n;

        if (sw_engine_replace_name(sw_service_engine(n->service), &n->asked, name,
                                   sw_service_name_pseudonym(n->service, name, n->arena), out) == 0)
            continue;
        if (sw_str_eq(sw_str_sub(sw_buf_view(out), before, out->n), name))
            /* The name in the reply was not replaced, as happens for the head of a household.
             * Consume only the name, so that a 家 ("family") after it stays in the text too. */
            return name.n;
        return name.n + (sw_str_starts(sw_str_sub(rest, name.n, 3), SW_STR("家")) ? 3 : 0);
    }
    return 0;
}

static struct sw_str without_names(const struct naming *n, struct sw_str text)
{
    struct sw_buf out = {0};

    for (size_t at = 0; at < text.n;) {
        struct sw_str rest = sw_str_sub(text, at, text.n);
        size_t name = (unsigned char)rest.p[0] < 0x80 ? 0 : put_name(n, rest, &out);
        struct sw_str first = sw_utf8_prefix(rest, 1);

        if (name == 0)
            sw_buf_str(&out, first);
        at += name == 0 ? first.n : name;
    }
    return sw_buf_move(&out, n->arena);
}

struct sw_str sw_service_replace_names(struct sw_service *p, struct sw_str reply,
                                       struct sw_arena *arena)
{
    struct naming n = {.service = p, .arena = arena};
    struct sw_buf out = {0};
    struct sw_jw w = {.out = &out};
    struct sw_json *root;
    struct sw_err err;

    if (sw_json_parse(arena, reply, &root, &err) != SW_OK)
        return reply;
    if (!sw_engine_asks_for_names(sw_service_engine(p), sw_json_text(root, "from"),
                                  sw_json_text(root, "text"), &n.asked))
        return reply;
    sw_jw_object(&w);
    for (const struct sw_json *m = root->first; m != NULL; m = m->next) {
        sw_jw_key_str(&w, m->key);
        if (sw_str_is(m->key, "text"))
            sw_jw_str(&w, without_names(&n, sw_utf8_prefix(sw_json_text(root, "text"), TEXT_MAX)));
        else
            sw_jw_value(&w, m);
    }
    sw_jw_end(&w);
    return sw_buf_move(&out, arena);
}
