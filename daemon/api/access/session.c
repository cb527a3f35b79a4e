/* session.c - identifies the user of a request, by a session cookie.
 *
 * The cookie is a random secret. The session is on the server, in audit records whose subject is a
 * keyed hash of that secret: "login" begins it, "active" notes its use now and then, and
 * "session_ended" ends it. The exact time of its last use is only in memory, so after a restart a
 * session may count as idle a little early, and never late.
 *
 * Periods are measured by the uptime. Only the age of a record from before the daemon's start has
 * to be taken from the county's time. If that is in doubt, the session counts as idle.
 *
 * A session ends at log-out, after 30 days, after the configured idle time, when the user's phone
 * number changes or a permission is lost, and at an audit record "logout" about the phone. A
 * restore ends all sessions, because the backup does not know which of them ended later.
 *
 * The first administrator has no phone with which to log in again. That session therefore always
 * counts as fresh, and ends at go-live or after a day without use. */
#include "api/access/session.h"
#include "api/access/audit.h"
#include "api/daemon.h"
#include "base/crypto/crypt.h"
#include "base/os/clock.h"
#include "core/engine/lifecycle/setup.h"
#include <stdlib.h>

/* a session's use is stored this many times within its idle time */
enum { RECORDS_PER_IDLE_TIME = 4 };

/* The part of a session's state that changes while it is used. */
struct sw_session {
    /* the uptime at its login, at its last use, and at the last record of a use */
    sw_time began, used, stored;
    bool was_idle; /* it was unused for so long that it no longer opens the workbench */
    bool has_ended;
};

void sw_sessions_init(struct sw_sessions *all, const struct sw_pages_conf *conf)
{
    *all = (struct sw_sessions){.conf = conf, .started = sw_uptime()};
}

void sw_sessions_free(struct sw_sessions *all)
{
    sw_intern_free(&all->ids);
    free(all->states.at);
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

struct sw_str sw_user_sign(struct sw_call *call, const struct sw_viewer *user, const char *purpose,
                           struct sw_str secret)
{
    return sw_call_sign(call, "%s %lld %.*s %s %s", purpose,
                        (long long)newest(call, user, "logout"), SW_STR_ARG(secret), user->phone.p,
                        user->id.p);
}

/* Finds the cadre that an id names today. */
static bool find_user(struct sw_login *l, struct sw_str id, struct sw_viewer *user)
{
    return sw_viewer_find(sw_call_engine(l->call), id, l->now, &l->call->arena, user);
}

/* ---- stored sessions ---------------------------------------------------------------------- */

static struct sw_str subject_of(struct sw_login *l, struct sw_str secret)
{
    return sw_call_subject(l->call, "session",
                           sw_call_sign(l->call, "session-id %.*s", SW_STR_ARG(secret)));
}

static struct sw_session *add_session(struct sw_sessions *all, struct sw_str subject,
                                      struct sw_session s)
{
    const uint32_t i = sw_intern_add(&all->ids, subject);

    *SW_ADD(all->states) = s;
    return &all->states.at[i];
}

/* Returns the uptime at which a record from before the daemon's start was made. */
static sw_time uptime_of(const struct sw_login *l, const struct sw_audit_row *record)
{
    const sw_time at = sw_uptime() - (l->now - record->at);

    return at < l->sessions->started ? at : l->sessions->started;
}

/* Returns the state of the session that the record `login` began, loading it on first use. Returns
 * NULL if the store does not answer. */
static struct sw_session *session_of(struct sw_login *l, const struct sw_audit_row *login)
{
    struct sw_sessions *all = l->sessions;
    uint32_t i = sw_intern_find(&all->ids, login->subject);
    const struct sw_audit_row *active;
    struct sw_session s;
    sw_time offset;

    if (i != SW_NONE)
        return &all->states.at[i];
    active = sw_audit_find(l->call, "active", login->subject, 0, 1);
    sw_service_clock(l->call->api->service, &offset);
    s.began = uptime_of(l, login);
    s.used = s.stored = uptime_of(l, active->seq != 0 ? active : login);
    s.was_idle = offset != 0 || sw_json_text(sw_call_parse(l->call, active->data), "idle").n > 0;
    s.has_ended = sw_audit_find(l->call, "session_ended", login->subject, 0, 1)->seq != 0;
    return l->call->has_store_failed ? NULL : add_session(all, login->subject, s);
}

/* Returns the time of the last restore of a backup as a text, which is empty if there was none. */
static struct sw_str last_restore(struct sw_call *call)
{
    sw_time at = sw_engine_restored(sw_call_engine(call)).at;

    return at == 0 ? SW_STR("")
                   : sw_arena_printf(&call->arena, "%lld", (long long)(at / SW_SECOND));
}

/* Sets *l->viewer to the user of a session. Returns why the session must end now, or NULL. */
static const char *reason_to_end(struct sw_login *l, const struct sw_audit_row *login,
                                 const struct sw_session *s, struct sw_str secret)
{
    const struct sw_json *data = sw_call_parse(l->call, login->data);
    const struct sw_engine *e = sw_call_engine(l->call);
    bool is_first = sw_is_first_administrator(e, login->by);
    int64_t permissions = 0;

    sw_str_int(sw_json_text(data, "permissions"), &permissions);
    if (sw_uptime() - s->began > SESSION_LIFETIME ||
        !sw_str_eq(sw_json_text(data, "restored"), last_restore(l->call)))
        return "expired";
    if (sw_uptime() - s->used > (is_first ? SW_DAY : l->sessions->conf->phone_idle_hours * SW_HOUR))
        return "idle";
    if (!(is_first ? sw_viewer_first_administrator(e, l->now, l->viewer)
                   : find_user(l, login->by, l->viewer)) ||
        (permissions & ~(int64_t)l->viewer->permissions) != 0)
        return "role";
    if (!sw_is_same_secret(sw_json_text(data, "proof"),
                           sw_user_sign(l->call, l->viewer, "session", secret)))
        return "phone";
    return NULL;
}

/* Updates the session's idle state and time of last use. A background request
 * does not count as a use. */
static void touch(struct sw_login *l, struct sw_session *s)
{
    const struct sw_pages_conf *conf = l->sessions->conf;
    bool becomes_idle = !s->was_idle && sw_uptime() - s->used > conf->idle_minutes * SW_MINUTE;
    sw_time idle_time = s->was_idle || l->viewer->permissions == 0
                            ? conf->phone_idle_hours * SW_HOUR
                            : conf->idle_minutes * SW_MINUTE;

    s->was_idle |= becomes_idle;
    if (l->is_background)
        return;
    s->used = sw_uptime();
    if (s->used - s->stored < idle_time / RECORDS_PER_IDLE_TIME)
        return;
    s->stored = s->used;
    sw_audit_note(l->call, "active", l->call->session,
                  SW_OBJECT(l->call, {"idle", sw_str(s->was_idle ? "true" : "")}));
}

static bool read_cookie(struct sw_login *l)
{
    struct sw_call *call = l->call;
    struct sw_str secret = l->secret;
    const struct sw_audit_row *login =
        secret.n == 0 ? NULL : sw_audit_find(call, "login", subject_of(l, secret), 0, 1);
    struct sw_session *s = login == NULL || login->seq == 0 ? NULL : session_of(l, login);
    const char *reason;

    if (s == NULL || s->has_ended)
        return false;
    reason = reason_to_end(l, login, s, secret);
    if (call->has_store_failed)
        return false;
    call->account = login->by;
    if (reason != NULL) {
        s->has_ended = true;
        sw_audit_note(call, "session_ended", login->subject,
                      SW_OBJECT(call, {"reason", sw_str(reason)}));
        return false;
    }
    call->session = login->subject;
    touch(l, s);
    l->age = sw_uptime() - s->began;
    if (s->was_idle && l->age <= WORKBENCH_SESSION)
        l->age = WORKBENCH_SESSION + 1;
    if (sw_is_first_administrator(sw_call_engine(call), login->by))
        l->age = 0;
    return true;
}

void sw_session_read_former(struct sw_login *l)
{
    struct sw_call *call = l->call;
    const struct sw_str secret = l->secret;
    const struct sw_str subject = subject_of(l, secret);
    const struct sw_audit_row *login = sw_audit_find(call, "login", subject, 0, 1);
    const struct sw_audit_row *end = sw_audit_find(call, "session_ended", subject, 0, 1);
    const struct sw_json *data = sw_call_parse(call, login->data);
    const struct sw_str reason = sw_json_text(sw_call_parse(call, end->data), "reason");
    struct sw_viewer user;

    if (login->seq == 0 || l->now - login->at > SESSION_LIFETIME ||
        (end->seq != 0 && !sw_str_is(reason, "role") && !sw_str_is(reason, "idle")) ||
        !sw_str_eq(sw_json_text(data, "restored"), last_restore(call)))
        return;
    if (find_user(l, login->by, &user) || user.id.n == 0 ||
        !sw_is_same_secret(sw_json_text(data, "proof"),
                           sw_user_sign(call, &user, "session", secret)))
        return;
    *l->viewer = user;
    call->account = user.id;
}

void sw_session_end(struct sw_sessions *all, struct sw_call *call, const char *reason)
{
    uint32_t i = sw_intern_find(&all->ids, call->session);

    if (i == SW_NONE)
        return;
    all->states.at[i].has_ended = true;
    sw_audit_add(call, "session_ended", call->session, SW_OBJECT(call, {"reason", sw_str(reason)}));
}

void sw_session_begin(struct sw_login *l, const struct sw_viewer *user, const char *method,
                      struct sw_str secret)
{
    struct sw_call *call = l->call;
    const sw_time now = sw_uptime();

    if (read_cookie(l))
        sw_session_end(l->sessions, call, "replaced");
    *l->viewer = *user;
    call->account = user->id;
    call->api->access.logins++;
    add_session(l->sessions, subject_of(l, secret),
                (struct sw_session){.began = now, .used = now, .stored = now});
    sw_audit_add(call, "login", subject_of(l, secret),
                 SW_OBJECT(call, {"method", sw_str(method)}, {"address", call->address},
                           {"permissions", sw_arena_printf(&call->arena, "%u", user->permissions)},
                           {"restored", last_restore(call)},
                           {"proof", sw_user_sign(call, user, "session", secret)}));
}

void sw_session_read(struct sw_login *l)
{
    if (!read_cookie(l)) {
        *l->viewer = (struct sw_viewer){.now = l->now};
        l->call->account = SW_STR("");
    }
    l->call->has_fresh_login = l->viewer->id.n > 0 && l->age <= FRESH_LOGIN;
}

struct sw_str sw_call_csrf_token(struct sw_call *call)
{
    return call->caller != SW_CALLER_PERSON || call->viewer->id.n == 0
               ? SW_STR("")
               : sw_call_sign(call, "form %s %s", call->viewer->phone.p, call->viewer->id.p);
}
