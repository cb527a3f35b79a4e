/* session.c - identifies the user of a request, by a session cookie or a platform's signed headers.
 *
 * Sessions are not stored. The cookie holds the cadre's id, the time of the login and a signature.
 * The signature covers the phone number, so the session ends when the register changes that number.
 * It also ends when the cadre has no household or area any more, after 30 days, and at an audit
 * record "logout". */
#include "request.h"
#include <ctype.h>
#include <shouwang/base/crypt.h>

#define SESSION (30 * DAY)
/* seconds by which the timestamp in a login platform's signed headers may differ from our clock */
enum { PLATFORM_SECONDS = 180 };

void sw_phone_audit(struct sw_call *call, const char *kind)
{
    sw_audit_add(call, kind, sw_audit_phone(call, call->viewer->phone), NULL);
}

/* Returns the log position of the newest audit record of this kind about a user's phone, or 0. */
static int64_t newest(struct sw_call *call, const struct sw_viewer *user, const char *kind)
{
    return sw_audit_find(call, kind, sw_audit_phone(call, user->phone), 0, 1)->seq;
}

bool sw_phone_is_lost(struct sw_call *call, const struct sw_viewer *user)
{
    return newest(call, user, "logout") > newest(call, user, "code");
}

/* ---- the cookie --------------------------------------------------------------------------- */

static bool has_tls(const struct sw_request *r)
{
    return sw_str_starts(r->pages->conf.address, SW_STR("https:"));
}

static struct sw_str cookie_name(const struct sw_request *r)
{
    return sw_str(has_tls(r) ? "__Host-sw=" : "sw=");
}

/* Returns the signature for the session cookie of r->viewer, who logged in at `since`. It also
 * covers the position in the log of the user's last logout, so a logout invalidates all earlier
 * cookies even if the clock is set back. */
static struct sw_str signature(struct sw_request *r, sw_time since)
{
    return sw_call_sign(r->call, "session %lld %lld %s %s", (long long)since,
                        (long long)newest(r->call, &r->viewer, "logout"), r->viewer.phone.p,
                        r->viewer.id.p);
}

void sw_session_write(struct sw_request *r)
{
    struct sw_buf cookie = {0};
    bool begins = r->viewer.id.n > 0;

    sw_buf_str(&cookie, cookie_name(r));
    if (begins) {
        sw_base64_put(&cookie, r->viewer.id);
        sw_buf_printf(&cookie, ".%lld.%s", (long long)r->now, signature(r, r->now).p);
    }
    sw_buf_printf(&cookie, "; Path=/; Max-Age=%lld; HttpOnly; SameSite=Lax%s",
                  (long long)(begins ? SESSION / SW_SECOND : 0), has_tls(r) ? "; Secure" : "");
    sw_exchange_set(r->x, "Set-Cookie", cookie.p);
    sw_buf_free(&cookie);
}

static bool read_cookie(struct sw_request *r)
{
    struct sw_str all = sw_exchange_get(r->x, "Cookie");
    struct sw_str cookie;
    struct sw_str id;
    struct sw_str time;
    struct sw_buf cadre = {0};
    sw_time since;

    while (sw_str_split(&all, ';', &cookie) &&
           !sw_str_starts(sw_str_trim(cookie), cookie_name(r))) {}
    if (cookie.n == 0)
        return false;
    cookie = sw_str_sub(sw_str_trim(cookie), cookie_name(r).n, cookie.n);
    if (!sw_str_split(&cookie, '.', &id) || !sw_str_split(&cookie, '.', &time) ||
        !sw_str_int(time, &since) || since < r->now - SESSION || since > r->now + FRESH_LOGIN)
        return false;
    r->login_age = r->now - since;
    sw_base64_decode(&cadre, id);
    id = sw_buf_move(&cadre, &r->call->arena);
    return sw_viewer_find(sw_call_engine(r->call), id, r->now, &r->call->arena, &r->viewer) &&
           sw_is_same_secret(cookie, signature(r, since));
}

/* ---- login through a government platform
 * -------------------------------------------------------------
 */

static const char *header(const struct sw_request *r, const char *name)
{
    const char *value = sw_exchange_get(r->x, name).p;

    return value == NULL ? "" : value;
}

/* Identifies the user from HTTP headers that an external login platform has signed, and sets
 * r->viewer. Returns false if they are missing or invalid. The format is that of provincial
 * government portals (TIF) such as 粤政易, but any proxy can use it. Actions that cannot be undone
 * still need a login by SMS code. */
static bool read_platform(struct sw_request *r)
{
    struct sw_str given = sw_exchange_get(r->x, "x-tif-signature");
    const char *time = header(r, "x-tif-timestamp");
    const char *user = header(r, "x-tif-uid");
    const char *nonce = header(r, "x-tif-nonce");
    struct sw_str signed_text;
    char theirs[64];
    char ours[65];
    int64_t at;

    /* Reject a login platform's signed headers if they are malformed or not recent. That includes a
     * nonce with a comma: commas separate the signed fields, so it would let an attacker shift them
     * into the user id. */
    if (r->pages->platform.n == 0 || given.n != sizeof(theirs) || !sw_str_int(sw_str(time), &at) ||
        at < r->now / SW_SECOND - PLATFORM_SECONDS || at > r->now / SW_SECOND + PLATFORM_SECONDS ||
        strchr(nonce, ',') != NULL)
        return false;
    for (size_t i = 0; i < given.n; i++)
        theirs[i] = (char)tolower((unsigned char)given.p[i]);
    signed_text = sw_arena_printf(&r->call->arena, "%s%.*s%s,%s,%s,%s%s", time,
                                  SW_STR_ARG(r->pages->platform), nonce, user,
                                  header(r, "x-tif-uinfo"), header(r, "x-tif-ext"), time);
    r->login_age = FRESH_LOGIN + 1;
    return sw_is_same_secret((struct sw_str){theirs, given.n}, sw_sha256_hex(signed_text, ours)) &&
           sw_viewer_find(sw_call_engine(r->call), sw_str(user), r->now, &r->call->arena,
                          &r->viewer) &&
           !sw_phone_is_lost(r->call, &r->viewer);
}

void sw_session_read(struct sw_request *r)
{
    bool has_cookie = read_cookie(r);
    struct sw_viewer by_cookie = has_cookie ? r->viewer : (struct sw_viewer){.now = r->now};
    sw_time age = r->login_age;

    if (read_platform(r) && !(sw_str_eq(r->viewer.id, by_cookie.id) && age < r->login_age))
        return;
    r->viewer = by_cookie;
    r->login_age = age;
}
