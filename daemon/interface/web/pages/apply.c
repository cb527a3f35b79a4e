/* apply.c - the public pages on which a family applies for help, and the visitor's answer about the
 * applicant's phone.
 *
 * An application is stored before its code is sent, so it is not lost if the code never arrives.
 * Its receipt is at /apply/TICKET, where the ticket is the secret id of its event. The receipt
 * shows whether the office has accepted or dealt with the application, but never its result. */
#include "base/text/utf8.h"
#include "office/cases/cases.h"
#include "request_internal.h"

/* How long the receipt of an unanswered application lasts. This is shorter than the retention of
 * dismissed ones, or a receipt's disappearance would reveal that its name matched no household. */
#define RECEIPT_LIFETIME (30 * SW_DAY)
#define FORM_COOKIE      "sw-apply"
enum { TICKET_MAX = 64 };

/* ---- the form ----------------------------------------------------------------------------- */

static void put_villages(const struct sw_engine *e, struct sw_str area, struct sw_jw *w)
{
    struct sw_result out = sw_result_open(e, NULL, w);

    sw_jw_list(w, "villages");
    for (uint32_t a = SW_NONE; (a = sw_next_village(e, area, a)) != SW_NONE;)
        SW_PUT(&out, AREA, a);
    sw_jw_end(w);
    sw_result_close(&out);
}

/* Returns a field with dashes in place of tildes, so that it cannot hold a pseudonym. */
static struct sw_str typed(struct sw_request *r, const char *name)
{
    const struct sw_str text = sw_field(r, name);
    struct sw_buf out = {0};

    for (size_t i = 0; i < text.n; i++)
        sw_buf_char(&out, (char)(text.p[i] == '~' ? '-' : text.p[i]));
    return text.n == 0 ? text : sw_buf_move(&out, &r->call->arena);
}

enum sw_status sw_get_apply(struct sw_request *r)
{
    static const char *const kept[] = {"name", "text", "phone", "proxy"};
    const struct sw_engine *e = sw_call_engine(r->call);
    const struct sw_enum *kinds = sw_hardship_kinds(e);
    const struct sw_str chosen = sw_field(r, "kind");
    struct sw_jw *w = &r->call->w;

    if (sw_applications_per_network(e) == 0)
        return sw_call_fail(r->call, SW_STATUS_NOT_FOUND, "网上申报还没有开通，有困难请找村干部");
    r->page = "phone/apply.html";
    /* Going back may load this page again, so the browser keeps the form's id. */
    if (sw_cookie(r, FORM_COOKIE).n == 0)
        sw_cookie_set(r, FORM_COOKIE, sw_cookie_secret(r), SW_DAY);
    /* Only a refused form is filled in again. A link must not be able to preset a phone. */
    for (size_t i = 0; i < SW_COUNTOF(kept) && r->status != 200; i++)
        sw_jw_member(w, kept[i], typed(r, kept[i]));
    sw_jw_flag(w, "has_village", sw_is_village(e, sw_field(r, "village")));
    put_villages(e, sw_field(r, "village"), w);
    sw_jw_list(w, "kinds");
    for (size_t i = 0; i < kinds->n; i++) {
        sw_jw_object(w);
        sw_jw_member(w, "name", kinds->items[i].name);
        sw_jw_member(w, "label", kinds->items[i].label);
        sw_jw_flag(w, "is_chosen", sw_str_eq(kinds->items[i].name, chosen));
        sw_jw_end(w);
    }
    sw_jw_end(w);
    return SW_STATUS_OK;
}

/* Returns the path of the receipt for the ticket r->rest. codes.c ties each code to a secret. For a
 * login that is a cookie, and here it is this path, so an applicant's code cannot be used to log
 * in. */
static struct sw_str receipt_path(struct sw_request *r)
{
    return sw_arena_printf(&r->call->arena, "/apply/%s", r->rest.p);
}

static struct sw_application_receipt find_receipt(struct sw_request *r)
{
    return sw_application_receipt(sw_call_engine(r->call), sw_str_sub(r->rest, 0, TICKET_MAX));
}

static bool awaits_code(const struct sw_request *r, const struct sw_application_receipt *receipt)
{
    return receipt->has_code && !receipt->is_verified && r->now - receipt->at < CODE_LIFETIME;
}

/* Sends the code of an application that has been committed, once even if the form is repeated. */
static enum sw_status send_code(struct sw_call *call)
{
    struct sw_request *r = call->context;
    const struct sw_application_receipt receipt = find_receipt(r);

    if (awaits_code(r, &receipt) && !r->pages->is_stopping &&
        sw_limit_take(call, sw_limit_saved(call, sw_limit(call, 1, SW_DAY, "code %s", r->rest.p))))
        sw_login_code_send(r->pages, sw_directory_value(sw_call_directory(call), receipt.phone),
                           receipt_path(r));
    return SW_STATUS_OK;
}

enum sw_status sw_post_apply(struct sw_request *r)
{
    const struct sw_application_form form = {sw_field(r, "village"), typed(r, "name"),
                                             sw_field(r, "kind"),    typed(r, "text"),
                                             sw_phone_field(r),      sw_field(r, "proxy").n > 0};
    struct sw_str answer;

    if (sw_applications_per_network(sw_call_engine(r->call)) == 0)
        return sw_get_apply(r);
    r->viewer.id = SW_STR("");
    r->call->idempotency_key = sw_cookie(r, FORM_COOKIE);
    if (r->call->idempotency_key.n == 0)
        r->call->idempotency_key = sw_field(r, "once");
    r->status = (int)sw_application_submit(r->call, form, &answer);
    if (r->status != SW_STATUS_OK) {
        sw_jw_member(&r->call->w, "says", answer);
        return sw_get_apply(r);
    }
    r->rest = answer;
    r->call->context = r;
    sw_call_then(r->call, send_code);
    return sw_redirect(r, receipt_path(r).p);
}

/* ---- the receipt -------------------------------------------------------------------------- */

/* Returns enough of a name to distinguish two receipts, as "王*福" or "*五". Others may open the
 * page. */
static struct sw_str masked_name(struct sw_call *call, struct sw_str pseudonym)
{
    const struct sw_str name = sw_directory_value(sw_call_directory(call), pseudonym);
    const size_t n = sw_utf8_length(name);
    const struct sw_str first = sw_utf8_prefix(name, n > 2 ? 1 : 0), last = sw_utf8_suffix(name, 1);

    if (n < 2 || sw_str_has(name, "~") || sw_str_has(name, "*")) /* the name is not known */
        return SW_STR("");
    return sw_arena_printf(&call->arena, "%.*s*%.*s", SW_STR_ARG(first), SW_STR_ARG(last));
}

enum sw_status sw_get_receipt(struct sw_request *r)
{
    const struct sw_application_receipt receipt = find_receipt(r);
    const bool is_answered = receipt.is_accepted || receipt.is_dealt_with;
    struct sw_jw *w = &r->call->w;

    if (receipt.number == 0 || (!is_answered && r->now - receipt.at > RECEIPT_LIFETIME))
        return sw_call_fail(r->call, SW_STATUS_NOT_FOUND, "没有这一页");
    r->page = "phone/receipt.html";
    sw_jw_member_int(w, "application", receipt.number);
    sw_jw_member(w, "name", masked_name(r->call, receipt.name));
    sw_jw_member(w, "day", sw_call_local_date(r->call, receipt.at));
    sw_jw_flag(w, "has_phone", receipt.phone.n > 0);
    sw_jw_flag(w, "awaits_code", !is_answered && awaits_code(r, &receipt));
    sw_jw_member(w, "progress",
                 sw_str(receipt.is_dealt_with ? "已办理"
                        : receipt.is_accepted ? "已受理"
                                              : "已收到"));
    sw_jw_flag(w, "is_answered", is_answered);
    sw_jw_flag(w, "is_dealt_with", receipt.is_dealt_with);
    sw_jw_flag(w, "is_verified", receipt.is_verified);
    return SW_STATUS_OK;
}

enum sw_status sw_post_receipt(struct sw_request *r)
{
    const struct sw_application_receipt receipt = find_receipt(r);
    struct sw_call *call = r->call;

    if (!awaits_code(r, &receipt))
        return sw_get_receipt(r);
    if (sw_login_code_check(r->pages, sw_directory_value(sw_call_directory(call), receipt.phone),
                            receipt_path(r), sw_field(r, "code")) != SW_GUESS_RIGHT) {
        r->status = 422;
        sw_jw_member(&call->w, "says", SW_STR("验证码不对，或者已经失效。"));
        return sw_get_receipt(r);
    }
    sw_call_submit(call, SW_APPLICATION_VERIFY,
                   sw_arena_printf(&call->arena, "application/%u", receipt.number),
                   sw_call_object(call, NULL, 0));
    return sw_redirect(r, receipt_path(r).p);
}

/* ---- the visitor -------------------------------------------------------------------------- */

enum sw_status sw_post_applicant(struct sw_request *r)
{
    const int64_t number = sw_number(sw_field(r, "application"));
    struct sw_call *call = r->call;

    r->page = "phone/says.html";
    sw_jw_member(&call->w, "says", SW_STR("县里已收到"));
    sw_jw_member(&call->w, "back",
                 sw_arena_printf(&call->arena, "/c/%lld",
                                 (long long)sw_application_case(sw_call_engine(call), number)));
    return sw_application_confirm_phone(call, number, sw_str_is(sw_field(r, "owner"), "family"),
                                        r->viewer.id);
}
