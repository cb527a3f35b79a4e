/* setup_operations.c - operations of the guided go-live: the first administrator's link, the
 * checks, the test message and the finish. */
#include "api/access/audit.h"
#include "api/access/limit.h"
#include "api/daemon.h"
#include "api/output/qr.h"
#include "base/crypto/crypt.h"
#include "base/os/file.h"
#include "core/engine/lifecycle/setup.h"
#include "office/admin/admin_internal.h"
#include "office/messages/messages.h"
#include "service/config/config.h"

#define LINK_LIFETIME SW_DAY
#define SUBJECT       SW_STR("setup/county")
enum { KEY_BYTES = 16, LINK_FILE_MAX = 100, TESTS_PER_HOUR = 10 };

static enum sw_status fail_not_in_setup(struct sw_call *call)
{
    return sw_call_fail(call, SW_STATUS_CONFLICT, _("this county is not being set up"));
}

static enum sw_status fail_without_pages(struct sw_call *call)
{
    return sw_call_fail(call, SW_STATUS_CONFLICT,
                        _("there are no pages: the configuration lacks pages:"));
}

/* ---- the link ----------------------------------------------------------------------------- */

/* Returns the machine's time. The county's time would stand still while the clock is in doubt. */
static sw_time wall_time(struct sw_call *call)
{
    sw_time offset;
    sw_time now = sw_service_clock(call->api->service, &offset);

    return now + offset;
}

static const char *link_path(struct sw_call *call)
{
    return sw_arena_printf(&call->arena, "%s/shouwang.setup", call->api->config->data).p;
}

/* Returns the contents of the link file for a link that is valid until `end`. The link works only
 * in the browser with the cookie secret `browser`, or in any browser if `browser` is empty. A
 * restore voids it, since that can bring back a go-live which has been finished. */
static struct sw_str link_record(struct sw_call *call, struct sw_str key, struct sw_str browser,
                                 sw_time end)
{
    long long restored = sw_engine_restored(sw_call_engine(call)).at;

    return sw_arena_printf(
        &call->arena, "%lld %s\n", (long long)end,
        sw_call_sign(call, "setup-link %lld %lld %s/%s", restored, (long long)end, browser.p, key.p)
            .p);
}

/* Returns the allowance that a link takes, so that setting the clock back does not prolong it. */
static struct sw_limit link_timer(struct sw_call *call, struct sw_str record, sw_time lifetime)
{
    return sw_limit_saved(call, sw_limit(call, 1, lifetime, "setup link %.*s", SW_STR_ARG(record)));
}

static enum sw_status store_link(struct sw_call *call, struct sw_str key, struct sw_str browser,
                                 sw_time lifetime)
{
    struct sw_str record = link_record(call, key, browser, wall_time(call) + lifetime);
    struct sw_err err;

    sw_limit_take(call, link_timer(call, record, lifetime));
    return sw_file_replace(link_path(call), record, &err) == SW_OK ? SW_STATUS_OK
                                                                   : sw_call_error(call, &err);
}

bool sw_setup_link_is_valid(struct sw_call *call, struct sw_str key, struct sw_str browser)
{
    struct sw_buf file = {0};
    bool is_read = sw_file_read(link_path(call), LINK_FILE_MAX, &file, NULL) == SW_OK;
    struct sw_str record = sw_buf_move(&file, &call->arena);
    struct sw_str rest = record;
    struct sw_str digits;
    int64_t end;

    return is_read && sw_engine_may_set_up(sw_call_engine(call)) &&
           sw_str_split(&rest, ' ', &digits) && sw_str_int(digits, &end) && wall_time(call) < end &&
           !sw_limit_allows(call, link_timer(call, record, LINK_LIFETIME)) &&
           (sw_is_same_secret(record, link_record(call, key, SW_STR(""), end)) ||
            sw_is_same_secret(record, link_record(call, key, browser, end)));
}

enum sw_status sw_setup_link_use(struct sw_call *call, struct sw_str key, struct sw_str browser)
{
    bool is_first_use = sw_setup_link_is_valid(call, key, SW_STR(""));

    sw_call_submit(
        call, SW_SETUP_BEGIN, SUBJECT,
        SW_OBJECT(call, {"by", SW_STR(SW_FIRST_ADMINISTRATOR)}, {"reason", SW_STR("启用")}));
    return is_first_use ? store_link(call, key, browser, browser.n > 0 ? SW_MINUTE : -LINK_LIFETIME)
                        : SW_STATUS_OK;
}

#define LINK(FIELD, FIELD_IF) FIELD("link", TEXT, link, NULL)

static enum sw_status setup_link(struct sw_call *call)
{
    struct sw_str key;
    struct sw_str link;

    if (!sw_engine_may_set_up(sw_call_engine(call)))
        return sw_call_fail(call, SW_STATUS_CONFLICT,
                            _("this county has a register, so people log in with their own phones; "
                              "if no code arrives: shouwang staff login-code NAME"));
    if (call->api->pages == NULL)
        return fail_without_pages(call);
    key = sw_random_hex(&call->arena, KEY_BYTES);
    if (store_link(call, key, SW_STR(""), LINK_LIFETIME) != SW_STATUS_OK)
        return SW_STATUS_FAILED;
    /* End the sessions of earlier links. They belong to the empty phone number. */
    if (sw_engine_in_setup(sw_call_engine(call)))
        sw_audit_add(call, "logout", sw_audit_phone(call, SW_STR("")),
                     SW_OBJECT(call, {"cadre", SW_STR(SW_FIRST_ADMINISTRATOR)}));
    link = sw_arena_printf(&call->arena, "%.*s/setup?key=%s",
                           SW_STR_ARG(call->api->config->pages.address), key.p);
    SW_PUT_FIELDS(sw_call_result(call), LINK);
    fprintf(call->text,
            _("To set the county up, open this address in a browser:\n\n    %s\n\n"
              "It works once, within 24 hours. For a new one: shouwang setup link\n"),
            link.p);
    return SW_STATUS_OK;
}

/* ---- the checks and the test message ------------------------------------------------------ */

static int64_t newest(struct sw_call *call, const char *kind, const struct sw_viewer *user)
{
    return sw_audit_find(call, kind, sw_audit_phone(call, user->phone), 0, 1)->seq;
}

/* Checks whether a login code is known to reach a user: the phone has passed the test, and has not
 * been reported lost. */
static bool is_tested(struct sw_call *call, const struct sw_viewer *user)
{
    return newest(call, "phone_tested", user) != 0 &&
           newest(call, "logout", user) <= newest(call, "code", user);
}

/* Stores the county's supervisors in *all, an array in the call's arena. Returns their number. */
static size_t find_supervisors(struct sw_call *call, struct sw_viewer **all)
{
    const struct sw_engine *e = sw_call_engine(call);
    struct sw_str ids[SW_SUPERVISORS_MAX];
    size_t n = sw_setup_supervisors(e, ids);

    *all = SW_ARENA_ARRAY(&call->arena, struct sw_viewer, n + 1);
    for (size_t i = 0; i < n; i++)
        sw_viewer_find(e, ids[i], sw_call_viewer(call)->now, &call->arena, &(*all)[i]);
    return n;
}

static bool has_gateway(struct sw_call *call)
{
    return sw_gateway_find(call->api->gateways,
                           sw_ruleset_channel(sw_call_rules(call), 0)->gateway) != NULL;
}

#define SUPERVISOR(FIELD, FIELD_IF)                                                                \
    FIELD("id", TEXT, v->id, "编号", "CADRE")                                                      \
    FIELD("name", TEXT, v->name, "姓名", "NAME")                                                   \
    FIELD("phone", PHONE, v->phone, "手机号", "PHONE")                                             \
    FIELD("is_tested", BOOLEAN, is_tested(call, v), "收到测试短信", "TESTED")                      \
    FIELD("has_test_failed", BOOLEAN,                                                              \
          call->api->pages != NULL && call->api->has_test_failed(call->api->pages, v->phone),      \
          .description = "The gateway did not take the last test message.")

static const struct sw_result_type supervisor_type = {"Supervisor", SW_FIELDS(SUPERVISOR)};

static void put_supervisors(struct sw_call *call)
{
    struct sw_viewer *all;
    size_t n = find_supervisors(call, &all);

    for (const struct sw_viewer *v = all; v < SW_ARRAY_END(all, n); v++)
        SW_PUT_OBJECT(sw_call_result(call), SUPERVISOR);
}

#define ACCESS(FIELD, FIELD_IF)                                                                    \
    FIELD("has_gateway", BOOLEAN, has_gateway(call), "接好短信网关", "HAS AN SMS GATEWAY")         \
    FIELD("supervisors", LIST(OBJECT(supervisor_type)), put_supervisors(call), "县专干",           \
          "COUNTY SUPERVISORS")                                                                    \
    FIELD("has_second_way", BOOLEAN,                                                               \
          sw_has_second_way(out->rules, call->api->gateways, out->engine), "有备用通道",           \
          "A SECOND WAY TELLS OF FAULTS")                                                          \
    FIELD_IF(address.n > 0, "link", TEXT, link, "手机页", "PHONE PAGES")                           \
    FIELD_IF(address.n > 0 && sw_qr_svg_put(link.p, &svg), "svg", TEXT, sw_buf_view(&svg),         \
             .description = "The QR code of the link.")

static enum sw_status setup_show(struct sw_call *call)
{
    const struct sw_result *out = sw_call_result(call);
    const struct sw_str address = call->api->config->pages.address;
    const struct sw_str link = sw_arena_printf(&call->arena, "%.*s/my", SW_STR_ARG(address));
    struct sw_buf svg = {0};

    sw_setup_put(out);
    SW_PUT_FIELDS(out, ACCESS);
    sw_buf_free(&svg);
    return SW_STATUS_OK;
}

static enum sw_status send_test(struct sw_call *call, const struct sw_viewer *to)
{
    if (!has_gateway(call))
        return sw_call_fail(call, SW_STATUS_CONFLICT,
                            _("no gateway for text messages is configured"));
    if (!sw_limit_take(call, sw_limit(call, TESTS_PER_HOUR, SW_HOUR, "test messages")) ||
        !call->api->test_login_code(call->api->pages, to->phone, SW_STR("")))
        return sw_call_fail(call, SW_STATUS_TOO_MANY_REQUESTS,
                            _("a test message has just been sent; wait a few minutes"));
    return SW_STATUS_OK;
}

static enum sw_status setup_test(struct sw_call *call)
{
    struct sw_viewer *to = SW_ARENA_NEW(&call->arena, struct sw_viewer);
    struct sw_str code = sw_str_trim(sw_arg(call, "code"));

    if (!sw_engine_in_setup(sw_call_engine(call)))
        return fail_not_in_setup(call);
    if (call->api->pages == NULL)
        return fail_without_pages(call);
    if (!sw_viewer_find(sw_call_engine(call), sw_arg(call, "cadre"), sw_call_viewer(call)->now,
                        &call->arena, to))
        return sw_call_fail(call, SW_STATUS_NOT_FOUND, _("there is no %.*s"),
                            SW_STR_ARG(sw_arg(call, "cadre")));
    if (code.n == 0)
        return send_test(call, to);
    if (!call->api->test_login_code(call->api->pages, to->phone, code))
        return sw_call_fail(call, SW_STATUS_INVALID,
                            _("this code is wrong or has expired; check it, or send another"));
    sw_audit_add(call, "phone_tested", sw_audit_phone(call, to->phone),
                 SW_OBJECT(call, {"cadre", to->id}));
    return SW_STATUS_OK;
}

/* ---- the finish --------------------------------------------------------------------------- */

/* Handles `setup finish`. It ends the first administrator's session, so a supervisor must be known
 * to get login codes. A local caller is exempt, being able to print such a code. */
static enum sw_status setup_finish(struct sw_call *call)
{
    struct sw_viewer *all;
    size_t n = find_supervisors(call, &all);
    bool can_log_in = call->caller == SW_CALLER_LOCAL;

    if (!sw_engine_in_setup(sw_call_engine(call)))
        return fail_not_in_setup(call);
    for (size_t i = 0; i < n; i++)
        can_log_in = can_log_in || (has_gateway(call) && is_tested(call, &all[i]));
    if (n > 0 && !can_log_in)
        return sw_call_fail(
            call, SW_STATUS_CONFLICT,
            _("no county supervisor has received the test message, so nobody could log in"));
    sw_call_submit(call, SW_SETUP_FINISH, SUBJECT,
                   SW_OBJECT(call, {"by", sw_arg(call, "by")}, {"reason", SW_STR("启用")}));
    return SW_STATUS_OK;
}

static enum sw_status describe_finish(struct sw_call *call)
{
    struct sw_engine_counts counts;

    sw_engine_count(sw_call_engine(call), &counts);
    fprintf(call->text,
            _("The county would go live. Open cases whose alerts would then be sent: %lld\n"),
            (long long)counts.open_cases);
    return sw_call_rehearse(call);
}

const struct sw_operation sw_setup_operations[] = {
    {
        .name = "setup link",
        .is_common = true,
        .summary = N_("Print the address with which the first administrator sets the county up"),
        .details = N_("It works once, within 24 hours, and never after go-live. Earlier addresses "
                      "and their sessions end."),
        .example = "",
        .kind = SW_OP_COMMAND,
        .handler = setup_link,
        .result = SW_RESULT(LINK),
    },
    {
        .name = "setup show",
        .is_common = true,
        .summary = N_("Check the signature, gateway, officers, informants and calendar"),
        .example = "",
        .kind = SW_OP_DOCUMENT,
        .permission = SW_PERMISSION_RESOLVE,
        .refuses_tokens = true,
        .handler = setup_show,
        .result = &(const struct sw_result_type){.base = &sw_setup_type, SW_FIELDS(ACCESS)},
    },
    {
        .name = "setup test",
        .summary = N_("Send a test code to a supervisor's phone, or confirm that it arrived"),
        .args = SW_ARGS(
            SW_ARG_ID("cadre", "CADRE", N_("the cadre's id or phone number")),
            {"code", "CODE", N_("the code that the phone has received"), .type = SW_ARG_TEXT}),
        .example = "C1",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_RESOLVE,
        .refuses_tokens = true,
        .handler = setup_test,
    },
    {
        .name = "setup finish",
        .is_common = true,
        .summary = N_("Go live: start sending alerts, and end the first administrator's access"),
        .args = SW_ARGS(SW_ARG_BY(false)),
        .example = "",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_RESOLVE,
        .refuses_tokens = true,
        .handler = setup_finish,
        .dry_run = describe_finish,
    },
    {0},
};
