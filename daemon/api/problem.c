/* problem.c - the codes of errors, and the document that a failed call returns. */
#include "api/api_internal.h"
#include "api/output/office_words.h"

/* Clients depend on the codes, so none may be renamed. Where the engine refuses a command,
 * the code is the name from sw_refusal_name() if that is listed here. */
const struct sw_problem sw_problems[] = {
    {400, "bad_request", "An argument is missing, unknown or malformed."},
    {401, "unauthenticated", "The token or login is missing or wrong."},
    {401, "token_ended", "The token is expired or revoked. Ask the county for a new one."},
    {401, "fresh_login_required", "The person has to enter a login code again."},
    {401, "totp_required", "The person has to enter a code from the authenticator app."},
    {403, "forbidden", "The caller may not use this operation."},
    {403, "county_only", "The request concerns the whole county. Name your area, if possible."},
    {404, "not_found", "The object does not exist, or is outside the caller's area."},
    {404, "unknown_operation", "There is no such path."},
    {405, "wrong_method", "A query must be a GET, and a command a POST."},
    {409, "conflict", "The command is not possible in the current state."},
    {409, "case_refused", "The case has changed or does not allow this. Read it again."},
    {409, "cursor_expired", "Discard the copy, and start again without a cursor."},
    {413, "body_too_large", "Send fewer events at once."},
    {415, "unsupported_media_type", "The Content-Type is not accepted."},
    {422, "invalid", "A value is not acceptable."},
    {422, "missing_field", "A value that the county's rules require is missing."},
    {422, "unknown_field", "The county's rules do not know one of the fields."},
    {422, "bad_field", "A value has the wrong type, or is out of range."},
    {422, "bad_date", "A date is impossible."},
    {422, "not_yet", "A date lies in the future. Send the request again then."},
    {422, "too_old", "A date lies before the retention period."},
    {422, "too_large", "A text is too long."},
    {422, "too_many", "The subject cannot take more events."},
    {422, "erased", "The household or person was erased. Do not send this again."},
    {422, "fatal", "The request has crashed the service twice, and is set aside."},
    {422, "key_reused", "The Idempotency-Key was already used for another request."},
    {429, "rate_limited", "Wait for the seconds in Retry-After."},
    {500, "internal", "The reason is in the service's log."},
    {503, "unavailable", "The daemon is busy or stopping. Try again in a moment."},
    {503, "disk_full", "Try again when the county has made space."},
    {503, "queued", "The disk is full. The command takes effect when there is space."},
    {503, "restored", "A backup was restored. Tokens wait for the county's administrator."},
    {0},
};

const struct sw_problem *sw_problem_find(const char *code)
{
    for (const struct sw_problem *p = sw_problems; p->code != NULL; p++) {
        if (strcmp(p->code, code) == 0)
            return p;
    }
    return NULL;
}

static const char *general_code(int status)
{
    for (const struct sw_problem *p = sw_problems; p->code != NULL; p++) {
        if (p->status == status)
            return p->code;
    }
    return "internal";
}

/* Returns the status phrase, which RFC 9457 wants as the title of the type "about:blank". */
static const char *title_of(int status)
{
    switch (status) {
    case 400: return "Bad Request";
    case 401: return "Unauthorized";
    case 403: return "Forbidden";
    case 404: return "Not Found";
    case 405: return "Method Not Allowed";
    case 409: return "Conflict";
    case 413: return "Content Too Large";
    case 415: return "Unsupported Media Type";
    case 422: return "Unprocessable Content";
    case 429: return "Too Many Requests";
    case 503: return "Service Unavailable";
    default: return "Internal Server Error";
    }
}

void sw_problem_put(struct sw_jw *w, int status, const struct sw_problem *finer,
                    struct sw_str detail)
{
    bool is_finer = finer != NULL && finer->status == status;

    sw_jw_member(w, "type", SW_STR("about:blank"));
    sw_jw_member(w, "title", sw_str(title_of(status)));
    sw_jw_member_int(w, "status", status);
    sw_jw_member(w, "code", sw_str(is_finer ? finer->code : general_code(status)));
    sw_jw_member(w, "detail", detail);
}

enum sw_status sw_call_refuse(struct sw_call *call, const char *code, const char *detail)
{
    call->problem = sw_problem_find(code);
    SW_ASSERT(call->problem != NULL);
    return sw_call_fail(call, (enum sw_status)call->problem->status, "%s", detail);
}

/* Returns the name of the argument whose option, such as "--if-state", begins `text`, or NULL. */
static const char *option_at(const struct sw_operation *op, const char *text)
{
    const struct sw_arg *arg;
    size_t length;

    if (strncmp(text, "--", 2) != 0)
        return NULL;
    text += 2;
    length = strspn(text, "abcdefghijklmnopqrstuvwxyz-");
    for (size_t i = 0; (arg = sw_operation_arg(op, i)) != NULL; i++) {
        size_t n = 0;

        while (n < length && arg->name[n] == (text[n] == '-' ? '_' : text[n]))
            n++;
        if (n == length && arg->name[n] == '\0')
            return arg->name;
    }
    return NULL;
}

struct sw_str sw_call_name_arguments(struct sw_call *call, struct sw_str text)
{
    struct sw_buf out = {0};
    bool is_quoted = false;

    for (const char *p = sw_arena_str(&call->arena, text).p; *p != '\0';) {
        const char *name = is_quoted ? NULL : option_at(call->op, p);

        if (name != NULL) {
            sw_buf_cstr(&out, name);
            p += strlen("--") + strlen(name);
        } else {
            is_quoted ^= *p == '`';
            sw_buf_char(&out, *p++);
        }
    }
    return sw_buf_move(&out, &call->arena);
}

void sw_call_put_problem(struct sw_call *call)
{
    struct sw_str detail = sw_str_trim(sw_buf_view(&call->detail));

    if (call->caller != SW_CALLER_LOCAL && call->op != NULL)
        detail = sw_office_words(call, sw_call_name_arguments(call, detail));
    for (struct sw_json *fault = call->faults.first; fault != NULL; fault = fault->next) {
        struct sw_json *own = sw_json_get(fault, "detail");

        own->text = sw_office_words(call, own->text);
    }
    sw_buf_clear(&call->out);
    call->w = (struct sw_jw){.out = &call->out};
    sw_jw_object(&call->w);
    sw_problem_put(&call->w, (int)call->status, call->problem, detail);
}
