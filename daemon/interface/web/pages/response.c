/* response.c - sends the response for a web page: the result of the API call behind it, either
 * filled into an HTML template or as JSON. It also serves the static files that are compiled in
 * from files/, and the manual. Compression is left to the reverse proxy. */
#include "base/crypto/crypt.h"
#include "base/os/file.h"
#include "base/text/scan.h"
#include "core/rules/term.h"
#include "interface/web/no_space.h"
#include "request_internal.h"
#include "template_internal.h"
#include <unistd.h>

static const struct {
    const char *name;
    const unsigned char *bytes;
    size_t n;
} files[] = {
#include "files.inc"
};

#define HTML "text/html; charset=utf-8"

static struct sw_str find_file(struct sw_str name)
{
    for (size_t i = 0; i < SW_COUNTOF(files); i++) {
        if (sw_str_is(name, files[i].name))
            return (struct sw_str){(const char *)files[i].bytes, files[i].n};
    }
    return (struct sw_str){NULL, 0};
}

/* Appends the Content-Security-Policy of the pages to `out`. A phone page has its script and style
 * inline. The policy allows these by their digests, because a nonce would change every response and
 * so rule out status 304. */
void sw_policy_put(struct sw_buf *out)
{
    static const char *const inlined[][2] = {{"script", "phone/phone.js"},
                                             {"style", "phone/phone.css"}};

    sw_buf_cstr(out, "default-src 'none'; img-src 'self' data:; connect-src 'self'; "
                     "form-action 'self'; base-uri 'none'; frame-ancestors 'none'");
    for (size_t i = 0; i < SW_COUNTOF(inlined); i++) {
        unsigned char digest[SW_DIGEST_MAX];
        size_t n = sw_digest("sha256", find_file(sw_str(inlined[i][1])), digest);

        sw_buf_printf(out, "; %s-src 'self' 'sha256-", inlined[i][0]);
        sw_base64_put(out, (struct sw_str){(const char *)digest, n});
        sw_buf_char(out, '\'');
    }
}

/* Sends `body` with the media type that `name` implies, or status 404 if `body.p` is NULL. */
static enum sw_status send_static(struct sw_request *r, struct sw_str name, struct sw_str body)
{
    struct sw_str extension = sw_str_sub(name, name.n - 3, 3);

    r->body = body;
    if (r->body.p == NULL)
        return sw_call_fail(r->call, SW_STATUS_NOT_FOUND, "没有这一页");
    r->type = sw_str_is(extension, ".js")   ? "text/javascript; charset=utf-8"
              : sw_str_is(extension, "css") ? "text/css; charset=utf-8"
              : sw_str_is(extension, "png") ? "image/png"
                                            : HTML;
    r->is_cacheable = true;
    return SW_STATUS_OK;
}

enum sw_status sw_send_file(struct sw_request *r, struct sw_str name)
{
    return send_static(r, name, find_file(name));
}

enum sw_status sw_get_manual(struct sw_request *r)
{
    /* relative to the program, in a build folder and in an installation */
    static const char *const folders[] = {"manual/", "../share/shouwang/manual/"};
    struct sw_str name = r->rest.n > 0 ? r->rest : SW_STR("index.html");
    struct sw_str body = {NULL, 0};
    char program[4096] = "";
    bool can_read = strstr(name.p, "..") == NULL &&
                    readlink("/proc/self/exe", program, sizeof(program) - 1) > 0;

    for (size_t i = 0; can_read && body.p == NULL && i < SW_COUNTOF(folders); i++) {
        struct sw_buf path = {0}, bytes = {0};

        sw_file_resolve(program, sw_str(folders[i]), &path);
        sw_buf_str(&path, name);
        if (sw_file_read(path.p, 4 << 20, &bytes, NULL) == SW_OK)
            body = sw_arena_str(&r->call->arena, sw_buf_view(&bytes));
        sw_buf_free(&path);
        sw_buf_free(&bytes);
    }
    return send_static(r, name, body);
}

enum sw_status sw_redirect(struct sw_request *r, const char *path)
{
    sw_exchange_set(r->x, "Location", path);
    r->status = 303;
    return SW_STATUS_OK;
}

/* Returns the sentence that explains to a cadre why an API call failed. The "detail" of the call's
 * error document has one line per error, and the last is shown unless a field is at fault. */
static struct sw_str failure_text(struct sw_request *r, struct sw_call *call)
{
    struct sw_str detail = sw_json_text(sw_call_parse(call, sw_buf_view(&call->out)), "detail");
    struct sw_service_counts counts = {.store_full = false};
    struct sw_str last = SW_STR("");
    size_t n_errors = 0;

    if (call->status == SW_STATUS_UNAVAILABLE && !r->is_not_ready) {
        if (!r->pages->is_stopping)
            sw_service_count(call->api->service, &counts);
        return sw_str(counts.store_full ? SW_NO_SPACE_SAYS
                                        : "系统忙，请过一分钟再试；急事请直接回短信。");
    }
    if (sw_json_text(call->faults.first, "label").n > 0)
        return sw_arena_printf(&call->arena, "还没有记上。%s：%s。",
                               sw_json_text(call->faults.first, "label").p,
                               sw_json_text(call->faults.first, "detail").p);
    for (struct sw_str line; sw_str_split(&detail, '\n', &line); n_errors++)
        last = line;
    return sw_arena_printf(&call->arena, "%s%s%.*s。", r->n_answers > n_errors ? "有的" : "",
                           r->n_answers > 0 ? "没有办成。" : "", SW_STR_ARG(last));
}

/* Replaces a failed API call's error document by {"says": message, "back": path to return to}, with
 * its "faults". The cadres' mobile pages show this form, through their script phone.js or the
 * template says.html. */
static void put_failure(struct sw_request *r, struct sw_call *call)
{
    struct sw_json *document = SW_OBJECT(call, {"says", failure_text(r, call)},
                                         {"back", r->n_answers > 0 ? r->path : SW_STR("")});

    if (call->faults.first != NULL) {
        call->faults.key = SW_STR("faults");
        call->faults.next = document->first;
        document->first = &call->faults;
    }
    sw_buf_clear(&call->out);
    sw_jw_value(&(struct sw_jw){.out = &call->out}, document);
    if (call->status != SW_STATUS_UNAVAILABLE)
        sw_reword(sw_call_rules(call), &call->out, 0);
    r->status = (int)(r->n_answers > 0 && call->status == SW_STATUS_INVALID ? SW_STATUS_CONFLICT
                                                                            : call->status);
    r->page = "phone/says.html";
    r->type = NULL;
}

/* Returns an object whose member "tones" numbers the alert levels from the highest, which is 0. */
static const struct sw_json *tones_of(struct sw_call *call)
{
    const struct sw_ruleset *rules = sw_call_rules(call);
    struct sw_buf text = {0};
    struct sw_jw w = {.out = &text};
    struct sw_str name, label;
    size_t n = 0;

    while (sw_result_choice_at(&sw_level_type, rules, n, &name, &label))
        n++;
    sw_jw_object(&w);
    sw_jw_map(&w, "tones");
    for (size_t i = 0; sw_result_choice_at(&sw_level_type, rules, i, &name, &label); i++)
        sw_jw_member_int(&w, sw_arena_str(&call->arena, name).p, (int64_t)(n - 1 - i));
    sw_jw_end(&w);
    sw_jw_end(&w);
    return sw_call_parse(call, sw_buf_move(&text, &call->arena));
}

/* Returns a page with the county's term in its text. The values of its inputs stay as they are. */
static struct sw_str reworded(struct sw_call *call, struct sw_str html)
{
    struct sw_buf out = {0};
    size_t tag = 0;
    size_t text = 0;

    for (size_t i = 0; i < html.n; i++) {
        if (html.p[i] == '<') {
            if (!sw_str_starts(sw_str_sub(html, tag, html.n), SW_STR("<textarea")))
                sw_reword(sw_call_rules(call), &out, text);
            tag = i;
        }
        sw_buf_char(&out, html.p[i]);
        if (html.p[i] == '>')
            text = out.n;
    }
    return sw_buf_move(&out, &call->arena);
}

static void fill_template(struct sw_request *r, struct sw_call *call)
{
    const struct sw_section rules = {r->pages->form_rules, NULL};
    const struct sw_section unsent = {sw_form_unsent(r), &rules};
    const struct sw_section tones = {tones_of(call), &unsent};
    const struct sw_section common = {
        SW_OBJECT(
            call, {"me", sw_directory_value(sw_call_directory(call), r->viewer.name)},
            {"token", sw_call_csrf_token(call)}, {"today", sw_call_local_date(call, r->now)},
            {"workbench",
             sw_str((r->viewer.permissions & SW_PERMISSION_WORKBENCH) != 0 ? "/workbench" : "")},
            {"has_failed", sw_str(call->status != SW_STATUS_OK ? "true" : "")},
            {"reply_to", r->pages->conf.reply_to}, {"once", r->once}),
        &tones};
    const struct sw_section own = {sw_call_parse(call, sw_buf_view(&call->out)), &common};
    struct sw_buf html = {0};

    if (own.value == NULL || !sw_template_put(find_file(sw_str(r->page)), &own, find_file, &html))
        r->status = 500;
    r->type = HTML;
    r->body = reworded(call, sw_buf_move(&html, &call->arena));
}

/* Returns what decides whether a browser's copy of the response is still good. The id of a page's
 * forms is new each time, but the old one will do until it may have been used. */
static struct sw_str lasting_content(struct sw_request *r)
{
    struct sw_str rest = r->body;
    struct sw_buf out = {0};
    struct sw_str piece;

    if (r->once.n == 0)
        return r->body;
    while (sw_str_cut(&rest, r->once.p, &piece))
        sw_buf_str(&out, piece);
    sw_buf_str(&out, piece);
    if (piece.n < r->body.n)
        sw_buf_printf(&out, "%lld", (long long)r->pages->form_epoch);
    return sw_buf_move(&out, &r->call->arena);
}

/* Lets the browser cache the response but revalidate it on every use, so that permissions are still
 * checked each time. An unchanged body is replaced by status 304. */
static void allow_caching(struct sw_request *r)
{
    char digest[65];
    struct sw_str etag =
        sw_arena_printf(&r->call->arena, "\"%.24s\"", sw_sha256_hex(lasting_content(r), digest).p);

    sw_exchange_set(r->x, "Cache-Control", "private, no-cache");
    sw_exchange_set(r->x, "ETag", etag.p);
    /* Search for the ETag as a substring, because a compressing proxy adds the prefix W/ to it. */
    if (strstr(r->etags.p, etag.p) != NULL) {
        r->status = 304;
        r->body = SW_STR("");
    }
}

void sw_page_respond(void *request, struct sw_call *call)
{
    struct sw_request *r = request;

    if (call->status != SW_STATUS_OK)
        put_failure(r, call);
    if (r->type == NULL && r->page != NULL && !r->wants_json) {
        r->once = sw_cookie_secret(r);
        fill_template(r, call);
    }
    if (r->type == NULL) {
        r->type = "application/json";
        r->body = sw_buf_view(&call->out);
    }
    if (r->status == 200 && r->is_cacheable)
        allow_caching(r);
    sw_exchange_answer(r->x, r->status, r->type, r->body);
}
