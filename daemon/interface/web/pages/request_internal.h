/* request_internal.h - the state of one HTTP request for a web page or an API operation, and the
 * functions that handle it between routing (routes.c) and responding (response.c). Private to
 * web/pages/. Returned strings belong to the arena of the request's API call. */
#ifndef WEB_PAGES_REQUEST_INTERNAL_H
#define WEB_PAGES_REQUEST_INTERNAL_H

#include "api/access/audit.h"
#include "api/access/limit.h"
#include "api/access/session.h"
#include "interface/web/api.h"
#include "interface/web/pages/pages.h"
#include "office/cases/cases.h"
#include <shouwang/base/intern.h>
#include <shouwang/base/mem.h>

/* how long a code that was sent by SMS is valid */
#define CODE_LIFETIME (10 * SW_MINUTE)

/* The state of one HTTP request to the web pages. It is allocated in the arena of the API call
 * (struct sw_call) that serves it, and is freed with that call. */
struct sw_request {
    struct sw_pages *pages;
    /* the API call that holds this request's result and the events that it has queued */
    struct sw_call *call;
    struct sw_exchange *x;
    struct sw_str path;
    /* The end of the URL's path that the wildcard '*' of the route matched. */
    struct sw_str rest;
    struct sw_str form;  /* the URL-encoded body, or else the query string */
    struct sw_str etags; /* the If-None-Match header */
    /* A form that is not recorded yet, for the page to offer again. After a login, `unsent_to` is
     * the path to which it was posted. */
    struct sw_str unsent, unsent_to;
    struct sw_str once; /* the id that the response gives to its forms */
    /* the logged-in user; the id is empty if the request has no valid login */
    struct sw_viewer viewer;
    sw_time now; /* the time of the request, by the county service's clock */
    /* the time since the login; more than WORKBENCH_SESSION once the session has been idle */
    sw_time login_age;
    bool wants_json;
    /* the pages cannot be used yet, because the register is empty or a backfill is running */
    bool is_not_ready;

    /* HTTP status of the response if the call succeeds; 200 unless the handler changes it */
    int status;
    /* the file name of the HTML template that is filled with the handler's JSON result to make the
     * page */
    const char *page;
    /* If set, the HTTP response is the request's member `body`, sent with this MIME type, instead
     * of the result that the handler wrote as JSON. */
    const char *type;
    struct sw_str body;
    bool is_cacheable; /* the browser may store the response and revalidate it */
    size_t n_answers;  /* the number of answers to cases that the request contains */
};

/* Handles an HTTP request for a web page: writes the page's data as JSON members to r->call->w, or
 * queues events for the engine. Returns the status of the request. */
typedef enum sw_status sw_page_handler(struct sw_request *r);

struct sw_pages {
    struct sw_pages_conf conf;
    struct sw_api *api;
    struct sw_http *http;
    bool is_stopping;
    struct sw_buf policy;     /* the Content-Security-Policy header */
    struct sw_sender *sender; /* Sends login codes to users' phones. */
    struct sw_login_code *codes;
    struct sw_sessions sessions;
    bool has_warned_of_proxy; /* a proxy that does not name the client has been logged */
    struct sw_county *counties;
    struct sw_arena arena;
    const struct sw_json *form_rules; /* from sw_form_rules(), in `arena` */
    /* It changes whenever a page's id may have been used, so that no browser keeps that page. */
    int64_t form_epoch;
};

/* ---- request.c ---------------------------------------------------------------------------- */

/* Creates the state of a request to the web pages, in the arena of `call`. Points call->viewer to
 * the request's `viewer`, which will hold the logged-in user. */
struct sw_request *sw_request_new(struct sw_pages *p, struct sw_call *call, struct sw_exchange *x,
                                  const struct sw_http_incoming *in);
/* Returns a form field, trimmed and NUL-terminated. It is empty if absent or not UTF-8 text. */
struct sw_str sw_field(struct sw_request *r, const char *name);
/* Returns the form field "phone" in ASCII, without spaces and hyphens. */
struct sw_str sw_phone_field(struct sw_request *r);
/* Returns the next value of the form field `name`, which may occur several times in the request.
 * Advances *rest, the unread part of the form, which must start as r->form. Returns an empty string
 * after the last value. */
struct sw_str sw_field_next(struct sw_request *r, struct sw_str *rest, const char *name);
/* Reads the next field of any name in the same way. Returns false after the last. */
bool sw_field_any(struct sw_request *r, struct sw_str *rest, struct sw_str *name,
                  struct sw_str *value);
/* Joins the answered fields "fact.NAME" into a text such as "car=false,disabled@P1=2". */
struct sw_str sw_answered_facts(struct sw_request *r);
/* Returns the secret in the cookie `name`, or an empty string if it is absent or malformed. */
struct sw_str sw_cookie(struct sw_request *r, const char *name);
/* Returns a new random secret for a cookie. */
struct sw_str sw_cookie_secret(struct sw_request *r);
/* Sets a cookie that scripts cannot read, for `lifetime` microseconds; 0 deletes it. */
void sw_cookie_set(struct sw_request *r, const char *name, struct sw_str secret, sw_time lifetime);
/* Parses a number from 1 to INT32_MAX. Returns 0 for any other text. */
int64_t sw_number(struct sw_str text);

/* ---- forms.c ------------------------------------------------------------------------------ */

/* Gives the call of a posted form its idempotency key, and keeps the form in r->unsent. */
void sw_form_open(struct sw_request *r);
/* Returns an object whose "rules" hold, for each form and field, the attributes of its input. */
const struct sw_json *sw_form_rules(struct sw_arena *arena);
/* Returns an object whose "unsent" describes r->unsent for a template, or NULL if there is none. */
const struct sw_json *sw_form_unsent(struct sw_request *r);

/* ---- response.c --------------------------------------------------------------------------- */

/* Appends the Content-Security-Policy of all pages to `out`. */
void sw_policy_put(struct sw_buf *out);
/* Makes the response a redirect to `path`, and returns SW_STATUS_OK. */
enum sw_status sw_redirect(struct sw_request *r, const char *path);
/* Sets the response to the static file `name`, which is compiled into the program from the folder
 * files/. Fails with 404 if there is no such file. */
enum sw_status sw_send_file(struct sw_request *r, struct sw_str name);
/* Sends a file of the manual, which `make manual` builds. */
enum sw_status sw_get_manual(struct sw_request *r);
/* Sends a finished call's result as an HTML page or as JSON. It is the `respond` callback of the
 * calls that serve pages. */
void sw_page_respond(void *request, struct sw_call *call);

/* ---- identity.c --------------------------------------------------------------------------- */

/* Sets r->viewer, r->login_age and the call's account from the session cookie. Call it
 * at most once for a request. */
void sw_request_identify(struct sw_request *r);
/* Sets r->viewer to the user of a session that has ended only because that user has no work left.
 * Such a viewer has access to nothing, and can only hand in the forms that the phone has stored. */
void sw_request_identify_former(struct sw_request *r);
/* Logs `user` in: queues the record of a new session, sets its cookie, and ends the browser's
 * earlier session. The caller has checked the user's credential, which `method` names for the audit
 * record, such as "sms". */
void sw_request_log_in(struct sw_request *r, const struct sw_viewer *user, const char *method);

/* Counts a request against its user's rate limit; a posted form counts as several requests. Returns
 * SW_STATUS_OK, or fails the request with 429 if that user has made too many lately. */
enum sw_status sw_rate_limit(struct sw_request *r, bool is_form);

/* ---- api.c -------------------------------------------------------------------------------- */

/* Authenticates the caller of an operation, applies the rate limit, and only then reads the
 * arguments. If this returns SW_STATUS_OK, the call may be run. */
enum sw_status sw_api_admit(struct sw_request *r, const struct sw_http_incoming *in);

/* ---- codes.c ------------------------------------------------------------------------------ */

enum sw_guess { SW_GUESS_NO_CODE, SW_GUESS_WRONG, SW_GUESS_RIGHT };

/* Sends a login code to `phone` that works only with the secret `browser`. Returns false if there
 * is no gateway, or if the previous SMS is still being sent. */
bool sw_login_code_send(struct sw_pages *p, struct sw_str phone, struct sw_str browser);
/* Compares `typed` with the valid code of a phone and browser. An empty `browser` selects the code
 * that an administrator has issued. A right guess uses a code up, and so does the fifth wrong guess
 * at one that was sent. */
enum sw_guess sw_login_code_check(struct sw_pages *p, struct sw_str phone, struct sw_str browser,
                                  struct sw_str typed);
/* Returns a twelve-digit login code for the phone and any browser, valid for 10 minutes.
 * `p` owns the string. This is the hook issue_login_code of struct sw_api. */
const char *sw_login_code_issue(struct sw_pages *p, struct sw_str phone);
/* Invalidates all login codes of the phone. This is the hook revoke_login_code of struct sw_api. */
void sw_login_code_revoke(struct sw_pages *p, struct sw_str phone);
/* Sends a test code to the phone if `typed` is empty, and otherwise checks it. This is the hook
 * test_login_code of struct sw_api. */
bool sw_login_code_test(struct sw_pages *p, struct sw_str phone, struct sw_str typed);
/* This is the hook has_test_failed of struct sw_api. */
bool sw_login_code_test_has_failed(struct sw_pages *p, struct sw_str phone);
/* Frees the login codes that have been issued to users of the web pages. */
void sw_login_codes_free(struct sw_pages *p);

/* ---- login.c and totp.c ------------------------------------------------------------------- */

/* Handle GET /login, POST /login, POST /logout, GET /totp and POST /totp. */
sw_page_handler sw_get_login, sw_post_login, sw_post_logout, sw_get_totp, sw_post_totp;
/* Responds with the login form and status 403. After logging in, the user returns to the path of
 * this request. */
enum sw_status sw_require_login(struct sw_request *r);
/* Returns the NUL-terminated `to` if it is a path on this server, and otherwise "/". This prevents
 * open redirects. */
struct sw_str sw_return_path(struct sw_str to);

/* ---- setup.c ------------------------------------------------------------------------------ */

/* Handle GET /setup and POST /setup, the first administrator's link. */
sw_page_handler sw_get_setup, sw_post_setup;

/* ---- apply.c ------------------------------------------------------------------------------ */

/* These handle GET and POST for /apply (the public form) and /apply/TICKET (its receipt and code),
 * and POST /applicant (a visitor says whose phone the applicant gave). */
sw_page_handler sw_get_apply, sw_post_apply, sw_get_receipt, sw_post_receipt, sw_post_applicant;

/* ---- phone.c ------------------------------------------------------------------------------ */

/* These handle GET for the cadres' phone pages: / (a redirect to the user's start page), /me (the
 * user's own tab), /c/NUMBER (one case), /story/NUMBER (its timeline) and /form/NUMBER/NAME (its
 * paper forms). */
sw_page_handler sw_get_home, sw_get_me, sw_get_case, sw_get_story, sw_get_form;
/* Handles POST /c/NUMBER, with which a cadre answers a case. */
sw_page_handler sw_post_case;
/* Selects the template of a tab, writes its name as "tab", and returns SW_STATUS_OK. */
enum sw_status sw_show_tab(struct sw_request *r, const char *name);

/* ---- work.c ------------------------------------------------------------------------------- */

/* Handles GET /my, the user's list of work. */
sw_page_handler sw_get_my;

/* ---- households.c ------------------------------------------------------------------------- */

/* These handle GET /households (the user's own), /savings (an informant's list), /h/ID (one
 * household), /events/ID (its events and help) and /report (the form that reports a family). */
sw_page_handler sw_get_households, sw_get_savings, sw_get_household, sw_get_household_events,
    sw_get_report;
/* These handle POST /h/ID and /households (both a visit), /savings (estimates) and /report. */
sw_page_handler sw_post_household, sw_post_savings, sw_post_report;
/* Handles POST /benefits/ID: a referral or its refusal. */
sw_page_handler sw_post_benefits;

/* ---- screen.c ----------------------------------------------------------------------------- */

/* Implements sw_api.poll_county. */
bool sw_county_poll(struct sw_pages *p, size_t i, struct sw_str *totals, bool *is_silent);
/* Prepares for fetching other counties' totals. Each configured file holds the link to one county's
 * wall display, which gives that county's address and an access token. Returns the error of reading
 * a file, or SW_EINVALID if a file holds no such link. */
enum sw_code sw_counties_load(struct sw_pages *p, struct sw_err *err);
/* Frees the addresses and access tokens of other counties that sw_counties_load() read, and the
 * totals that were fetched from them. */
void sw_counties_free(struct sw_pages *p);

#endif
