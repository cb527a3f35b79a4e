/* token.c - lists, creates and revokes API tokens. api/access/token.c checks them.
 *
 * A wall screen's token allows only SCREEN, which shows no personal data. It alone may lack a last
 * day, and it is the only token that a logged-in person can create, list or revoke. */
#include "api/access/token.h"
#include "api/access/audit.h"
#include "api/access/limit.h"
#include "api/daemon.h"
#include "base/crypto/crypt.h"
#include "base/text/utf8.h"
#include "office/reports/reports.h"
#include "service/config/config.h"

#define SCREEN "screen show"
enum {
    SECRET_BYTES = 24,
    NAME_LENGTH_MAX = 32,
    /* the most digits in a token's name; more could look like a phone number and be
     * pseudonymised */
    NAME_DIGITS_MAX = 6,
    DAYS_MAX = 731,
    LABEL_CHARACTERS = 30,
    TOKENS_PER_DAY = 50
};

/* ---- the list: an item is a struct sw_api_token, and the context is the call
 * --------------------- */

static bool may_manage(struct sw_call *call, const struct sw_api_token *t)
{
    return call->caller == SW_CALLER_LOCAL ||
           (sw_str_is(t->allow, SCREEN) &&
            sw_call_may(call, SW_PERMISSION_MANAGE, "area", t->area));
}

static void put_patterns(const struct sw_result *out, struct sw_str patterns)
{
    struct sw_str pattern;

    while (sw_str_split(&patterns, ',', &pattern))
        SW_PUT(out, TEXT, pattern);
}

static const struct sw_result_type token_state = {
    "TokenState", SW_CHOICES(SW_CHOICE("valid", "有效"), SW_CHOICE("expired", "已过期"),
                             SW_CHOICE("revoked", "已收回"))};

#define TOKEN(FIELD, FIELD_IF)                                                                     \
    FIELD("name", TEXT, t->name, "名称", "NAME")                                                   \
    FIELD("state", ENUM(token_state), sw_str(t->state), "状态", "STATE")                           \
    FIELD_IF(sw_date_parse(t->last_day, &until), "until", DATE, until, "有效期至", "LAST DAY")     \
    FIELD_IF(area != SW_NONE, "area", AREA, area, "地区", "AREA")                                  \
    FIELD("patterns", LIST(TEXT), put_patterns(&l->out, t->allow), "允许的操作", "OPERATIONS")     \
    FIELD_IF(label.n > 0, "label", TEXT, label, "用在哪里", "LABEL", .is_rare = true)              \
    FIELD("by", ACCOUNT, sw_json_text(t->data, "author"), "发放人", "BY")                          \
    FIELD("at", INSTANT, t->record->at, "发放时间", "CREATED", .is_wide = true)

static void put_token(struct sw_listing *l, const void *item)
{
    const struct sw_api_token *t = item;
    uint32_t area = sw_registry_area(sw_engine_registry(l->out.engine), t->area);
    struct sw_str label = sw_json_text(t->data, "label");
    sw_day until;

    SW_PUT_FIELDS(&l->out, TOKEN);
}

static void each_token(struct sw_listing *l)
{
    struct sw_call *call = l->context;

    for (int64_t before = -l->paging->after.first; !l->paging->has_more;) {
        const struct sw_audit_row *r = sw_audit_find(call, "token", SW_STR(""), before, 1);
        struct sw_api_token t;

        if (r->seq == 0)
            return;
        t = sw_token_find(call, sw_str_sub(r->subject, strlen("token/"), r->subject.n));
        if (t.state != NULL && t.record->seq == r->seq && may_manage(call, &t))
            sw_listing_offer(l, &t);
        before = r->seq;
    }
}

static bool has_ended(const struct sw_listing *l, const void *item)
{
    (void)l;
    return strcmp(((const struct sw_api_token *)item)->state, "valid") != 0;
}

static struct sw_sort_key newest_first(const struct sw_listing *l, const void *item)
{
    (void)l;
    return SW_SORT_KEY(-((const struct sw_api_token *)item)->record->seq);
}

static const struct sw_resource token_resource = {
    .type = &(const struct sw_result_type){"Token", SW_FIELDS(TOKEN)},
    .put = put_token,
    .each = each_token,
    .is_finished = has_ended,
    SW_ORDERS({"new", newest_first, .is_natural = true}),
    .is_uncounted = true,
};

static enum sw_status token_list(struct sw_call *call)
{
    return sw_call_list_from(call, call);
}

/* ---- creating and revoking ---------------------------------------------------------------- */

static bool is_valid_name(struct sw_str name)
{
    size_t digits = 0;

    for (size_t i = 0; i < name.n; i++)
        digits += name.p[i] >= '0' && name.p[i] <= '9';
    return name.n <= NAME_LENGTH_MAX && digits <= NAME_DIGITS_MAX &&
           strspn(name.p, "abcdefghijklmnopqrstuvwxyz0123456789-") == name.n;
}

/* Sets *allow to the values of the call's argument "allow", joined by commas. Each is a pattern for
 * the operations that a new API token may call. Fails the call if a pattern contains a comma or
 * matches no such operation. */
static enum sw_status read_patterns(struct sw_call *call, struct sw_str *allow)
{
    for (const struct sw_json *v = sw_arg_values(call, "allow"); v != NULL; v = v->next) {
        const struct sw_operation *op;

        for (size_t i = 0;
             (op = sw_operation_at(i)) != NULL && !sw_token_pattern_allows(v->text.p, op); i++) {}
        if ((op == NULL && !sw_str_is(v->text, SW_TOKEN_FREE_TEXT)) ||
            strchr(v->text.p, ',') != NULL)
            return sw_call_fail(call, SW_STATUS_INVALID,
                                _("\"%s\" matches no operation that a token may call"), v->text.p);
        *allow = v == sw_arg_values(call, "allow")
                     ? v->text
                     : sw_arena_printf(&call->arena, "%s,%s", allow->p, v->text.p);
    }
    if (sw_str_is(*allow, SW_TOKEN_FREE_TEXT))
        *allow = SW_STR(SW_TOKEN_QUERIES "," SW_TOKEN_FREE_TEXT);
    return SW_STATUS_OK;
}

/* Checks a person's request for a token. The person cannot choose its name, because a refusal
 * would reveal the names of other tokens, and a name is lost for good once it is used. */
static enum sw_status check_person(struct sw_call *call, const struct sw_api_token *t)
{
    if (!may_manage(call, t) || sw_arg(call, "token").n > 0)
        return sw_call_fail(call, SW_STATUS_FORBIDDEN,
                            _("you may only create a token without a name that allows \"%s\""),
                            SCREEN);
    if (sw_audit_find(call, "token", SW_STR(""), 0, TOKENS_PER_DAY)[TOKENS_PER_DAY - 1].at >
        call->viewer->now - SW_DAY)
        return sw_call_fail(call, SW_STATUS_TOO_MANY_REQUESTS,
                            _("the county may issue %d passes a day; try again tomorrow"),
                            TOKENS_PER_DAY);
    return SW_STATUS_OK;
}

/* Checks a new token's name and area, and sets its last day. */
static enum sw_status read_limits(struct sw_call *call, struct sw_api_token *t)
{
    int64_t days = sw_arg_number(call, "days", 0);
    char date[SW_DATE_SIZE];

    if (!is_valid_name(t->name))
        return sw_call_fail(call, SW_STATUS_INVALID,
                            _("a token's name has up to %d lower-case letters, hyphens and digits, "
                              "with at most %d digits"),
                            NAME_LENGTH_MAX, NAME_DIGITS_MAX);
    if (sw_registry_area(sw_call_registry(call), t->area) == SW_NONE)
        return sw_call_fail(call, SW_STATUS_NOT_FOUND, _("there is no %.*s"),
                            SW_STR_ARG(sw_call_subject(call, "area", t->area)));
    if (sw_token_find(call, t->name).state != NULL)
        return sw_call_fail(call, SW_STATUS_CONFLICT,
                            _("the name %s is taken; a token's name is never used again"),
                            t->name.p);
    if (sw_arg(call, "days").n == 0 && sw_str_is(t->allow, SCREEN))
        return SW_STATUS_OK;
    if (days < 1 || days > DAYS_MAX)
        return sw_call_fail(call, SW_STATUS_INVALID, _("a token lasts from 1 to %d days"),
                            DAYS_MAX);
    t->last_day = sw_arena_str(&call->arena,
                               sw_str(sw_date_format(sw_token_today(call) + (sw_day)days, date)));
    sw_call_note(call, _("this token is shown only once, and is valid until %s"), date);
    return SW_STATUS_OK;
}

static struct sw_str link_of(struct sw_call *call, struct sw_str token)
{
    return sw_arena_printf(&call->arena, "%.*s" SW_SCREEN_LINK "%s",
                           SW_STR_ARG(call->api->config->pages.address), token.p);
}

#define CREATED(FIELD, FIELD_IF)                                                                   \
    FIELD("name", TEXT, t.name, NULL)                                                              \
    FIELD("token", TEXT, text, .description = "The secret for the header Authorization.")          \
    FIELD_IF(sw_date_parse(t.last_day, &until), "until", DATE, until, NULL)                        \
    FIELD_IF(sw_str_is(t.allow, SCREEN), "link", TEXT, link_of(call, text),                        \
             .description = "The address to open on a wall screen.")

/* Returns a random name of digits, which people can read and compare, that no token has had. */
static struct sw_str unused_number(struct sw_call *call)
{
    struct sw_str name;
    uint32_t dice;

    do {
        sw_random(&dice, sizeof(dice));
        name = sw_arena_printf(&call->arena, "%u", 100000 + dice % 900000);
    } while (sw_token_find(call, name).state != NULL);
    return name;
}

static enum sw_status token_create(struct sw_call *call)
{
    struct sw_api_token t = {sw_arg(call, "token"), sw_arg(call, "area"), SW_STR(SW_TOKEN_QUERIES),
                             .last_day = SW_STR("")};
    enum sw_status status = read_patterns(call, &t.allow);
    struct sw_str secret = sw_random_hex(&call->arena, SECRET_BYTES);
    struct sw_str text;
    sw_day until;

    if (t.name.n == 0)
        t.name = unused_number(call);
    if (status == SW_STATUS_OK && call->caller != SW_CALLER_LOCAL)
        status = check_person(call, &t);
    if (status == SW_STATUS_OK)
        status = read_limits(call, &t);
    if (status != SW_STATUS_OK)
        return status;
    sw_audit_add(call, "token", sw_call_subject(call, "token", t.name),
                 SW_OBJECT(call, {"area", t.area}, {"allow", t.allow}, {"last_day", t.last_day},
                           {"hash", sw_token_hash(call, &t, secret)},
                           {"author", sw_arg(call, "by")},
                           {"label", sw_utf8_prefix(sw_arg(call, "label"), LABEL_CHARACTERS)}));
    text = sw_arena_printf(&call->arena, SW_TOKEN_PREFIX "%s_%s", t.name.p, secret.p);
    SW_PUT_FIELDS(sw_call_result(call), CREATED);
    return SW_STATUS_OK;
}

static void print_token(const struct sw_json *result, FILE *out)
{
    const char *key = sw_json_get(result, "link") != NULL ? "link" : "token";

    fprintf(out, "%.*s\n", SW_STR_ARG(sw_json_text(result, key)));
}

static enum sw_status token_revoke(struct sw_call *call)
{
    struct sw_str subject = sw_call_subject(call, "token", sw_arg(call, "token"));
    struct sw_api_token t = sw_token_find(call, sw_arg(call, "token"));

    if (t.state == NULL || !may_manage(call, &t))
        return sw_call_fail(call, SW_STATUS_NOT_FOUND, _("there is no %.*s"), SW_STR_ARG(subject));
    sw_audit_add(call, "token_revoked", subject, SW_OBJECT(call, {"author", sw_arg(call, "by")}));
    sw_call_note(call, _("%s is revoked"), subject.p);
    return SW_STATUS_OK;
}

const struct sw_operation sw_token_operations[] = {
    {
        .name = "token list",
        .is_common = true,
        .summary = N_("List the API tokens of other systems and wall screens, newest first"),
        .example = "",
        .permission = SW_PERMISSION_MANAGE,
        .filters_by_area = true,
        .refuses_tokens = true,
        .handler = token_list,
        .resource = &token_resource,
    },
    {
        .name = "token create",
        .is_common = true,
        .summary = N_("Create an API token for a system or wall screen, and print it once"),
        .details = N_(
            "No wildcard covers exports, parameters or the county office's own "
            "lists and commands, such as replies and storms; name each of these. A token can never "
            "answer for a cadre, change parameters, read audit records or create tokens. With only "
            "--allow 'screen show', it is printed as the link of a wall screen. People on the "
            "workbench can manage no other tokens."),
        .args = SW_ARGS(
            {"token", "NAME", N_("the token's name; by default a random one"),
             .is_positional = true},
            {"area", "AREA", N_("the full code or name of the area that it may access"),
             .kind = "area", .is_required = true},
            {"days", "N",
             N_("the number of days after which it expires; required except for a wall screen"),
             .type = SW_ARG_NUMBER},
            {"label", "TEXT", .help = N_("where the token is used")},
            {"allow", "OPERATION",
             N_("an operation or a pattern such as \"case *\"; by default "
                "\"queries\", which allows reading only; \"free-text\" adds what people have "
                "written"),
             .is_repeated = true},
            SW_ARG_BY(false)),
        .example = "minzheng-2027 --area 610999101000 --days 365 --allow 'case list'",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_MANAGE,
        .scope = "area",
        .refuses_tokens = true,
        .handler = token_create,
        .result = SW_RESULT(CREATED),
        .render = print_token,
    },
    {
        .name = "token revoke",
        .is_common = true,
        .summary = N_("Revoke an API token, at once and for good"),
        .args = SW_ARGS(
            {"token", "NAME", N_("the token's name"), .is_required = true, .is_positional = true},
            SW_ARG_BY(false)),
        .example = "minzheng-2027",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_MANAGE,
        .filters_by_area = true,
        .refuses_tokens = true,
        .handler = token_revoke,
    },
    {0},
};
