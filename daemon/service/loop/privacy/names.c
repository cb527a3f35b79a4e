/* names.c - replaces residents' names in a reply before the reply is stored.
 *
 * An informant who was asked for names answers with names. Each name is replaced by the end of the
 * household's code: "张三、李四家" (Zhang San, Li Si's family) becomes "户号0421、户号0533"
 * (household no. 0421, household no. 0533). For a household that the informant was asked about, the
 * number of its case is used instead. In other replies, a member is described by the head of the
 * household: "刘翠花" (Liu Cuihua) becomes "李四家人" (a member of Li Si's family). */
#include "base/text/utf8.h"
#include "service/loop/service_internal.h"

/* The shortest and longest name that is looked up, and the length to which a reply is cut, all in
 * characters rather than bytes. */
enum { NAME_MIN = 2, NAME_MAX = 16, TEXT_MAX = 500 };

struct naming {
    struct sw_service *service;
    struct sw_arena *arena;
    struct sw_names_asked asked;
};

/* Returns the pseudonym under which the register would hold a person's name, allocated in `arena`.
 * Returns an empty string if the name is not valid inside a JSON string. */
static struct sw_str name_pseudonym(struct sw_service *service, struct sw_str name,
                                    struct sw_arena *arena)
{
    struct sw_str event =
        sw_arena_printf(arena, "{\"" SW_NAME_KEY "\":\"%.*s\"}", SW_STR_ARG(name));
    struct sw_json *root;
    struct sw_err err;

    event = sw_service_pseudonymise_as(service, SW_TEXT_PLAIN, event, arena);
    return sw_json_parse(arena, event, &root, &err) == SW_OK ? sw_json_text(root, SW_NAME_KEY)
                                                             : SW_STR("");
}

/* Returns the text between `opening` and the closing bracket, if `text` begins with a bracket and
 * `opening`, and sets *n to the length of the whole bracket. Returns an empty string otherwise. */
static struct sw_str bracketed(struct sw_str text, const char *opening, size_t *n)
{
    const size_t from = sw_utf8_prefix(text, 1).n + strlen(opening);

    if ((!sw_str_starts(text, SW_STR("(")) && !sw_str_starts(text, SW_STR("（"))) ||
        !sw_str_starts(sw_str_sub(text, from - strlen(opening), text.n), sw_str(opening)))
        return SW_STR("");
    for (size_t at = from; at < text.n; at++) {
        struct sw_str rest = sw_str_sub(text, at, text.n);

        if (sw_str_starts(rest, SW_STR(")")) || sw_str_starts(rest, SW_STR("）"))) {
            *n = at + sw_utf8_prefix(rest, 1).n;
            return sw_str_sub(text, from, at - from);
        }
    }
    return SW_STR("");
}

/* Handles a head's name of `length` bytes at the start of `rest` that is copied from one of our
 * messages with the bracket that separates namesakes: "李四(家有刘翠花)" (Li Si, whose family has
 * Liu Cuihua) or "李四(户号0421)". The text in brackets determines the household, and is stored as
 * that household's number. Returns the number of bytes consumed, or 0 if there is no such
 * bracket. */
static size_t put_namesake(const struct naming *n, struct sw_str rest, size_t length,
                           struct sw_buf *out)
{
    const struct sw_str after = sw_str_sub(rest, length, rest.n);
    struct sw_names_asked by_number = n->asked;
    const struct sw_str before = sw_buf_view(out);
    struct sw_buf text = {0};
    size_t bracket = 0;
    struct sw_str member;

    if (bracketed(after, "户号", &bracket).n > 0) {
        sw_buf_str(out, sw_str_sub(rest, 0, length));
        return length;
    }
    member = bracketed(after, "家有", &bracket);
    if (member.n == 0)
        return 0;
    by_number.is_open = by_number.is_numbered = true;
    sw_buf_str(&text, before);
    if (sw_engine_replace_name(sw_service_engine(n->service), &by_number, member,
                               name_pseudonym(n->service, member, n->arena), &text) != 1) {
        sw_buf_free(&text);
        return 0;
    }
    sw_buf_char(&text, ' ');
    sw_buf_free(out);
    *out = text;
    return length + bracket;
}

static bool is_registered(const struct naming *n, struct sw_str name, struct sw_str token)
{
    struct sw_buf unused = {0};
    bool found =
        sw_engine_replace_name(sw_service_engine(n->service), &n->asked, name, token, &unused) > 0;

    sw_buf_free(&unused);
    return found;
}

/* Finds the longest registered name at the start of `rest` and appends its replacement to `out`.
 * Returns the number of bytes consumed, or 0 if no name matches. A name that several people share
 * is reduced to its first character, and the sender is asked which person was meant. */
static size_t put_name(const struct naming *n, struct sw_str rest, struct sw_buf *out)
{
    const struct sw_str whole = rest;
    size_t end = 0;

    while (end < rest.n && (unsigned char)rest.p[end] >= 0x80 &&
           !sw_str_starts(sw_str_sub(rest, end, 3), SW_STR("、")) &&
           !sw_str_starts(sw_str_sub(rest, end, 3), SW_STR("，")))
        end++;
    rest = sw_utf8_prefix(sw_str_sub(rest, 0, end), NAME_MAX);
    for (size_t length = sw_utf8_length(rest); length >= NAME_MIN; length--) {
        struct sw_str name = sw_utf8_prefix(rest, length);
        struct sw_str token = name_pseudonym(n->service, name, n->arena);
        size_t used;

        if (!is_registered(n, name, token))
            continue;
        if ((used = put_namesake(n, whole, name.n, out)) > 0)
            return used;
        sw_engine_replace_name(sw_service_engine(n->service), &n->asked, name, token, out);
        if (sw_str_eq(sw_utf8_suffix(sw_buf_view(out), length), name))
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
