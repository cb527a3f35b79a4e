/* totp.c - enrolment, checking and reset of authenticator apps (RFC 6238).
 *
 * All state is in audit records about "cadre/ID". "totp" holds the encrypted secret, "totp_used"
 * the time step of each accepted code, and "totp_reset" ends an enrolment. The cadre's id and the
 * latest reset are the encryption's associated data, so a record that is copied from another cadre,
 * or predates a reset, cannot be decrypted. */
#include "api/access/totp.h"
#include "api/access/audit.h"
#include "api/access/limit.h"
#include "api/api.h"
#include "base/crypto/crypt.h"
#include "base/crypto/seal.h"
#include "base/text/number.h"
#include "service/delivery/http.h"

#define STEP     (30 * SW_SECOND)
#define VERIFIED (15 * SW_MINUTE) /* how long an accepted code counts for its session */
enum {
    SECRET_BYTES = 20,
    DRIFT_STEPS = 1, /* steps by which the phone's clock may differ (RFC 6238, section 5.2) */
    FAILURES_PER_DAY = 10,
    USES_SEARCHED = 32 /* more codes than one person can use within VERIFIED */
};

/* Returns the six-digit code for a time step (RFC 4226, section 5.3). */
static struct sw_str code_at(struct sw_call *call, struct sw_str secret, int64_t step)
{
    unsigned char mac[SW_DIGEST_MAX] = {0};
    char counter[8];
    uint32_t value = 0;
    size_t n;

    for (size_t i = 0; i < sizeof(counter); i++)
        counter[i] = (char)((uint64_t)step >> 8 * (sizeof(counter) - 1 - i));
    n = sw_hmac("sha1", secret, (struct sw_str){counter, sizeof(counter)}, mac);
    if (n == 0)
        return SW_STR("");
    for (size_t i = 0; i < sizeof(value); i++)
        value = value << 8 | mac[(mac[n - 1] & 0xfU) + i];
    return sw_arena_printf(&call->arena, "%06u", (value & 0x7fffffffU) % 1000000);
}

/* Encodes a multiple of five bytes in base32 (RFC 4648, section 6). */
static struct sw_str base32(struct sw_call *call, struct sw_str bytes)
{
    struct sw_buf text = {0};
    unsigned int bits = 0;
    int n_bits = 0;

    for (size_t i = 0; i < bytes.n; i++) {
        bits = bits << 8 | (unsigned char)bytes.p[i];
        for (n_bits += 8; n_bits >= 5; n_bits -= 5)
            sw_buf_char(&text, "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567"[bits >> (n_bits - 5) & 31]);
    }
    return sw_buf_move(&text, &call->arena);
}

/* ---- stored state ------------------------------------------------------------------------- */

static const struct sw_audit_row *newest(struct sw_call *call, const char *kind, uint32_t limit)
{
    return sw_audit_find(call, kind, sw_call_subject(call, "cadre", call->viewer->id), 0, limit);
}

static int64_t last_reset(struct sw_call *call)
{
    return newest(call, "totp_reset", 1)->seq;
}

static struct sw_str member_of(struct sw_call *call, const struct sw_audit_row *record,
                               const char *key)
{
    return sw_json_text(sw_call_parse(call, record->data), key);
}

/* Encrypts the caller's secret and returns it in base64, or with `is_opening` does the reverse.
 * `session` binds an enrolment ticket to the session that requested it, and is empty for a stored
 * secret. Returns an empty string if the text cannot be decrypted. */
static struct sw_str convert(struct sw_call *call, struct sw_str text, struct sw_str session,
                             bool is_opening)
{
    struct sw_cipher_key key = sw_key_derive(sw_str(call->api->calls->key), "totp secrets");
    struct sw_cipher *cipher = sw_cipher_new(&key);
    struct sw_str context =
        sw_arena_printf(&call->arena, "%lld %.*s %s", (long long)last_reset(call),
                        SW_STR_ARG(session), call->viewer->id.p);
    struct sw_buf sealed = {0};
    struct sw_buf out = {0};

    if (!is_opening) {
        sw_cipher_seal(cipher, context, text, &sealed);
        sw_base64_put(&out, sw_buf_view(&sealed));
    } else if (!sw_base64_decode(&sealed, text) ||
               !sw_cipher_unseal(cipher, context, sw_buf_view(&sealed), &out)) {
        sw_buf_clear(&out);
    }
    sw_cipher_free(cipher);
    sw_buf_free(&sealed);
    return sw_buf_move(&out, &call->arena);
}

bool sw_totp_is_enrolled(struct sw_call *call)
{
    return newest(call, "totp", 1)->seq > last_reset(call);
}

/* Returns the signature that ties the record of an accepted code to the caller's session. */
static struct sw_str proof_of(struct sw_call *call, struct sw_str step)
{
    return sw_call_sign(call, "totp %.*s %.*s", SW_STR_ARG(step), SW_STR_ARG(call->session));
}

/* Returns the allowance that the code of a time step takes, for as long as that code counts. */
static struct sw_limit timer_of(struct sw_call *call, int64_t step, int64_t reset)
{
    return sw_limit_saved(call, sw_limit(call, 1, VERIFIED, "totp step %lld %lld %s",
                                         (long long)step, (long long)reset, call->viewer->id.p));
}

enum sw_status sw_totp_require(struct sw_call *call)
{
    int64_t reset = last_reset(call);

    for (const struct sw_audit_row *use = newest(call, "totp_used", USES_SEARCHED);
         use->seq > reset; use++) {
        const struct sw_str text = member_of(call, use, "step");
        int64_t step;

        if (sw_is_same_secret(member_of(call, use, "proof"), proof_of(call, text)) &&
            sw_str_int(text, &step) && !sw_limit_allows(call, timer_of(call, step, reset)))
            return SW_STATUS_OK;
    }
    return sw_call_refuse(call, "totp_required",
                          _("enter the code of your authenticator app to do this"));
}

/* ---- enrolling and checking --------------------------------------------------------------- */

static enum sw_status ask_for_login(struct sw_call *call)
{
    return sw_call_refuse(call, "fresh_login_required", _("verify your phone again to do this"));
}

static enum sw_status check_may_enrol(struct sw_call *call)
{
    if (sw_totp_is_enrolled(call))
        return sw_call_fail(call, SW_STATUS_CONFLICT,
                            _("an authenticator app is set up already; another county supervisor "
                              "can reset it"));
    return call->has_fresh_login ? SW_STATUS_OK : ask_for_login(call);
}

#define OFFER(FIELD, FIELD_IF)                                                                     \
    FIELD("secret", TEXT, base32(call, secret), .description = "In base32, to type into the app.") \
    FIELD("uri", TEXT, sw_buf_move(&uri, &call->arena), .description = "For a QR code.")           \
    FIELD("ticket", TEXT, convert(call, secret, call->session, false), NULL)

const struct sw_result_type sw_totp_offer_type = {SW_FIELDS(OFFER)};

enum sw_status sw_totp_offer(struct sw_call *call, struct sw_str ticket)
{
    struct sw_str secret = convert(call, ticket, call->session, true);
    enum sw_status status = check_may_enrol(call);
    char random[SECRET_BYTES];
    struct sw_buf uri = {0};

    if (status != SW_STATUS_OK)
        return status;
    if (secret.n == 0) {
        sw_random(random, sizeof(random));
        secret = (struct sw_str){random, sizeof(random)};
    }
    sw_buf_cstr(&uri, "otpauth://totp/Shouwang:");
    sw_url_encode(&uri, call->viewer->id);
    sw_buf_printf(&uri, "?secret=%s&issuer=Shouwang", base32(call, secret).p);
    SW_PUT_FIELDS(sw_call_result(call), OFFER);
    return SW_STATUS_OK;
}

/* Returns the time step to which a typed code belongs, or 0 if it is wrong or no newer than the
 * last accepted one. A rate limit of one use per step also blocks the replay of a code whose record
 * is not committed yet. */
static int64_t find_step(struct sw_call *call, struct sw_str secret, struct sw_str typed)
{
    const struct sw_audit_row *use = newest(call, "totp_used", 1);
    int64_t reset = last_reset(call);
    sw_time offset;
    const sw_time county = sw_service_clock(call->api->service, &offset);
    int64_t now = (county + offset) / STEP; /* the county's time alone may stand still */
    char digits[SW_NUMBER_SIZE];
    struct sw_str code = sw_digits_normalise(typed, digits);
    int64_t used = 0;

    if (use->seq > reset)
        sw_str_int(member_of(call, use, "step"), &used);
    for (int64_t step = now + DRIFT_STEPS; step >= now - DRIFT_STEPS && step > used; step--) {
        if (secret.n > 0 && sw_is_same_secret(code, code_at(call, secret, step)))
            return sw_limit_take(call, timer_of(call, step, reset)) ? step : 0;
    }
    return 0;
}

enum sw_status sw_totp_verify(struct sw_call *call, struct sw_str code, struct sw_str ticket)
{
    struct sw_str subject = sw_call_subject(call, "cadre", call->viewer->id);
    struct sw_limit failures =
        sw_limit_saved(call, sw_limit(call, FAILURES_PER_DAY, SW_DAY, "totp failures %lld %s",
                                      (long long)last_reset(call), subject.p));
    enum sw_status status = ticket.n > 0 ? check_may_enrol(call) : SW_STATUS_OK;
    struct sw_str secret =
        ticket.n > 0
            ? convert(call, ticket, call->session, true)
            : convert(call, member_of(call, newest(call, "totp", 1), "secret"), SW_STR(""), true);
    struct sw_str step;
    int64_t found;

    if (status != SW_STATUS_OK || call->has_store_failed)
        return status;
    if (call->session.n == 0)
        return ask_for_login(call);
    if (!sw_limit_allows(call, failures))
        return sw_call_fail(call, SW_STATUS_TOO_MANY_REQUESTS,
                            _("too many wrong codes; try again in three hours"));
    found = find_step(call, secret, code);
    if (found == 0) {
        sw_limit_take(call, failures);
        call->api->access.login_failures++;
        sw_audit_note(call, "totp_failed", subject, SW_OBJECT(call, {"address", call->address}));
        return sw_call_fail(call, SW_STATUS_INVALID,
                            _("this code is wrong or was used before; wait for the next one, and "
                              "check the phone's clock"));
    }
    step = sw_arena_printf(&call->arena, "%lld", (long long)found);
    if (ticket.n > 0)
        sw_audit_add(call, "totp", subject,
                     SW_OBJECT(call, {"secret", convert(call, secret, SW_STR(""), false)},
                               {"address", call->address}));
    sw_audit_add(call, "totp_used", subject,
                 SW_OBJECT(call, {"step", step}, {"proof", proof_of(call, step)}));
    return SW_STATUS_OK;
}

enum sw_status sw_totp_reset(struct sw_call *call, struct sw_str who, struct sw_str reason)
{
    const struct sw_viewer *caller = sw_call_viewer(call);
    bool is_person = call->caller == SW_CALLER_PERSON;
    struct sw_viewer cadre;

    if (!sw_call_may(call, SW_PERMISSION_RESOLVE, "area", SW_STR("")))
        return sw_call_fail(call, SW_STATUS_FORBIDDEN,
                            _("this needs a permission for the whole county"));
    if (is_person && !call->has_fresh_login)
        return ask_for_login(call);
    if (is_person && sw_totp_require(call) != SW_STATUS_OK)
        return SW_STATUS_UNAUTHORIZED;
    if (!sw_viewer_find(sw_call_engine(call), who, caller->now, &call->arena, &cadre))
        return sw_call_fail(
            call, SW_STATUS_NOT_FOUND,
            _("no cadre with this id or phone is responsible for a household or area today"));
    if (is_person && cadre.number == caller->number)
        return sw_call_fail(call, SW_STATUS_FORBIDDEN,
                            _("another person must reset your authenticator app"));
    sw_audit_add(call, "totp_reset", sw_call_subject(call, "cadre", cadre.id),
                 SW_OBJECT(call, {"reason", reason}));
    sw_call_note(call,
                 _("the authenticator app is reset; a new one can be set up on the page /totp"));
    return SW_STATUS_OK;
}
