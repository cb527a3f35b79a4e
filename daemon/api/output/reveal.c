/* reveal.c - the one place where an operation's result gets names, numbers and addresses.
 *
 * Handlers write pseudonyms. Before a result leaves, each is replaced by its value if the caller
 * may read it, and otherwise by its mask. Handlers keep results within the caller's areas, so it is
 * enough to decide this once for the whole result. A token also gets no free text, since that can
 * name anybody and anything. */
#include "api/access/audit.h"
#include "api/api_internal.h"
#include "api/output/progress_bar.h"
#include "base/text/utf8.h"
#include "base/text/word_list.h"
#include "core/rules/term.h"
#include "service/store/query.h"

/* ---- who may read what -------------------------------------------------------------------- */

/* Checks whether the calling person has the permission `details` for the call's object or, if the
 * call names none, in every area in which that person may run the operation. */
static bool has_details(struct sw_call *call)
{
    const struct sw_engine *e = sw_call_engine(call);
    const struct sw_viewer *v = call->viewer;
    const struct sw_arg *arg;

    if (call->op->permission == 0 || (v->permissions & SW_PERMISSION_DETAILS) == 0)
        return false;
    for (size_t i = 0; call->op->scope != NULL && (arg = sw_operation_arg(call->op, i)) != NULL;
         i++) {
        if (strcmp(arg->name, call->op->scope) == 0 && sw_arg(call, arg->name).n > 0)
            return sw_call_may(call, SW_PERMISSION_DETAILS, arg->kind, sw_arg(call, arg->name));
    }
    for (size_t i = 0; i < v->n_places; i++) {
        struct sw_str area = sw_area_code(sw_engine_registry(e), v->place[i].area);

        if ((v->place[i].permissions & call->op->permission) != 0 &&
            !sw_call_may(call, SW_PERMISSION_DETAILS, "area", area))
            return false;
    }
    return true;
}

static bool has_failed(const struct sw_call *call)
{
    return call->status != SW_STATUS_PENDING && call->status != SW_STATUS_OK;
}

/* Returns which values the caller gets. An error never has a resident's details, because it may
 * quote an argument, or an object outside the caller's areas. */
static enum sw_shown shown_to_caller(struct sw_call *call)
{
    /* A department's file is sent by a local caller, which logs the result. */
    if (call->op != NULL && strcmp(call->op->name, "upload send") == 0 &&
        sw_arg(call, "folder").n > 0)
        return SW_SHOWN_NOTHING;
    if (call->caller == SW_CALLER_LOCAL)
        return has_failed(call) ? SW_SHOWN_STAFF : SW_SHOWN_ALL;
    if (call->caller != SW_CALLER_PERSON || call->viewer == NULL || call->viewer->id.n == 0)
        return SW_SHOWN_NOTHING;
    if (has_failed(call))
        return SW_SHOWN_STAFF;
    return has_details(call)      ? SW_SHOWN_ALL
           : call->is_responsible ? SW_SHOWN_CONTACT
                                  : SW_SHOWN_STAFF;
}

/* ---- withholding free text from tokens ---------------------------------------------------- */

/* Returns the length of the JSON string at the start of `json`, with its quotes. */
static size_t string_length(struct sw_str json)
{
    size_t n = 1;

    while (n < json.n && json.p[n] != '"')
        n += json.p[n] == '\\' ? 2 : 1;
    return n + 1;
}

/* Checks whether a JSON string is free text. `key` is the JSON from the start of the previous
 * string up to this one, which for a member is `"name":`. A key has one meaning in the whole API,
 * so a new field with one of these keys is covered. */
static bool is_free_text(struct sw_str key, struct sw_str string)
{
    static const char *const keys[] = {"text",    "reason",      "remark", "note",   "detail",
                                       "summary", "body",        "data",   "causes", "evidence",
                                       "risk",    "destination", NULL};
    const struct sw_str text = sw_str_sub(string, 1, string.n - 2);

    return sw_str_drop_front(&key, "\"") && sw_str_drop_end(&key, "\":") &&
           sw_word_is_among(key, keys) && text.n > 0 && !sw_is_pseudonym(text);
}

/* Replaces each free text by asterisks, unless the caller may read it. */
static void withhold_free_text(const struct sw_call *call, struct sw_buf *json)
{
    static const char *const impersonal[] = {"schema openapi", "screen show", "report month", NULL};
    struct sw_str rest = sw_buf_view(json);
    struct sw_buf out = {0};
    size_t previous = 0; /* where the previous string begins in `out` */
    const char *quote;

    if (call->caller != SW_CALLER_TOKEN || call->has_free_text || has_failed(call) ||
        sw_word_is_among(sw_str(call->op->name), impersonal))
        return;
    while (rest.n > 0 && (quote = memchr(rest.p, '"', rest.n)) != NULL) {
        const struct sw_str from = sw_str_sub(rest, (size_t)(quote - rest.p), rest.n);
        const struct sw_str text = sw_str_sub(from, 0, string_length(from));
        bool is_withheld;

        sw_buf_put(&out, rest.p, rest.n - from.n);
        rest = sw_str_sub(from, text.n, from.n);
        is_withheld = is_free_text(sw_str_sub(sw_buf_view(&out), previous, out.n), text);
        previous = out.n;
        sw_buf_str(&out, is_withheld ? SW_STR("\"***\"") : text);
    }
    sw_buf_str(&out, rest);
    sw_buf_free(json);
    *json = out;
}

/* ---- replacing pseudonyms ----------------------------------------------------------------- */

const struct sw_directory *sw_call_directory(struct sw_call *call)
{
    struct sw_err err;

    if (call->api != NULL || call->engine != NULL)
        return sw_engine_directory(sw_call_engine(call));
    if (call->has_new_identities || sw_call_database(call) == NULL)
        return call->directory;
    if (call->directory == NULL)
        call->directory = sw_directory_new();
    if (sw_query_identities(call->query, call->directory, &call->last_identity, &err) == SW_OK) {
        call->has_new_identities = true;
        return call->directory;
    }
    call->last_identity = 0;
    sw_call_error(call, &err);
    sw_directory_free(call->directory);
    return call->directory = NULL;
}

/* Checks whether a pseudonym is the id of a household or person. Such a pseudonym must not be
 * masked, because the caller needs the id for further requests. */
static bool is_id(const struct sw_pseudonym *p)
{
    static const char *const before[] = {"household/", "person/", "\"household\":\"",
                                         "\"person\":\"", "{\"id\":\""};

    for (size_t i = 0; i < SW_COUNTOF(before); i++) {
        if (sw_str_ends(p->before, sw_str(before[i])))
            return true;
    }
    return false;
}

/* Appends the value or the mask of one pseudonym. Returns true if it was a resident's detail. */
static bool put_value(struct sw_call *call, enum sw_shown shown, const struct sw_pseudonym *p,
                      struct sw_buf *out)
{
    const struct sw_directory *d = sw_call_directory(call);
    /* Members of staff may see each other's phone numbers. */
    bool is_staff =
        p->kind == SW_PERSONAL_STAFF || (p->kind == SW_PERSONAL_PHONE && call->api != NULL &&
                                         sw_engine_is_cadre(sw_call_engine(call), p->token));
    bool is_shown = sw_is_shown(shown, is_staff ? SW_PERSONAL_STAFF : p->kind);

    if (d == NULL || (is_id(p) && (!is_shown || sw_directory_find(d, p).n == 0))) {
        sw_buf_str(out, p->token);
        return false;
    }
    return sw_directory_put(d, p, is_shown, out) && !is_staff;
}

/* Appends `text` with its pseudonyms replaced, and records the read in the audit log. Returns false
 * and appends nothing if `text` has no pseudonym. */
static bool put_revealed(struct sw_call *call, struct sw_str text, struct sw_buf *out)
{
    struct sw_pseudonym p;
    bool has_details_in_it = false;
    enum sw_shown shown;

    if (!sw_pseudonym_next(&text, &p))
        return false;
    shown = shown_to_caller(call);
    do {
        sw_buf_str(out, p.before);
        /* Omit a masked village group that directly precedes a name, since it would only add
         * asterisks. */
        if (p.kind != SW_PERSONAL_TEXT || sw_is_shown(shown, p.kind) ||
            !sw_str_starts(text, SW_STR("name~")))
            has_details_in_it |= put_value(call, shown, &p, out);
    } while (sw_pseudonym_next(&text, &p));
    sw_buf_str(out, text);
    if (has_details_in_it)
        sw_audit_reveal(call);
    return true;
}

size_t sw_call_revealed_width(void *call, struct sw_str text)
{
    struct sw_buf out = {0};
    struct sw_pseudonym p;
    size_t width;

    while (sw_pseudonym_next(&text, &p)) {
        sw_buf_str(&out, p.before);
        put_value(call, shown_to_caller(call), &p, &out);
    }
    width = sw_utf8_width(sw_buf_view(&out)) + sw_utf8_width(text);
    sw_buf_free(&out);
    return width;
}

void sw_call_reveal_json(struct sw_call *call, struct sw_buf *json)
{
    struct sw_buf out = {0};

    sw_audit_find_listed(call, sw_buf_view(json));
    withhold_free_text(call, json);
    if (call->op != NULL && call->op->uses_county_term &&
        (call->api != NULL || call->engine != NULL))
        sw_reword(sw_engine_rules(sw_call_engine(call)), json, 0);
    if (put_revealed(call, sw_buf_view(json), &out)) {
        sw_buf_free(json);
        *json = out;
    }
}

void sw_call_reveal_result(struct sw_call *call)
{
    if (call->is_revealed)
        return;
    call->is_revealed = true;
    if (call->batches != NULL && call->status == SW_STATUS_OK)
        sw_batches_reveal(call);
    sw_call_reveal_json(call, &call->out);
}

/* ---- text that the CLI prints at once ----------------------------------------------------- */

struct console {
    struct sw_call *call;
    struct sw_buf held; /* the text after the last complete line */
};

/* Prints the first `n` buffered bytes with their pseudonyms replaced, and removes them from the
 * buffer. */
static void print_held(struct console *c, size_t n)
{
    struct sw_str text = sw_str_sub(sw_buf_view(&c->held), 0, n);
    struct sw_buf out = {0};

    if (n == 0)
        return;
    if (put_revealed(c->call, text, &out))
        text = sw_buf_view(&out);
    sw_progress_bar_hide();
    fwrite(text.p, 1, text.n, stdout);
    fflush(stdout);
    sw_buf_free(&out);
    memmove(c->held.p, c->held.p + n, c->held.n -= n);
}

static ssize_t write_console(void *cookie, const char *bytes, size_t n)
{
    struct console *c = cookie;
    const char *last = memrchr(bytes, '\n', n);

    sw_buf_put(&c->held, bytes, n);
    if (last != NULL)
        print_held(c, c->held.n - n + (size_t)(last - bytes) + 1);
    return ferror(stdout) != 0 ? 0 : (ssize_t)n;
}

static int close_console(void *cookie)
{
    struct console *c = cookie;

    print_held(c, c->held.n);
    sw_buf_free(&c->held);
    return 0;
}

FILE *sw_call_open_console(struct sw_call *call)
{
    struct console *c = SW_ARENA_NEW(&call->arena, struct console);
    FILE *stream;

    c->call = call;
    stream = fopencookie(c, "w",
                         (cookie_io_functions_t){.write = write_console, .close = close_console});
    if (stream != NULL)
        setvbuf(stream, NULL, _IOLBF, 0);
    return stream;
}
