/* request.h - one request to the pages, on its way from routes.c to answer.c. Private to pages. */
#ifndef WEB_REQUEST_H
#define WEB_REQUEST_H

#include <ev.h>
#include <shouwang/base/intern.h>
#include <shouwang/base/mem.h>
#include <shouwang/engine/viewer.h>
#include <shouwang/store/query.h>
#include <shouwang/web/api.h>
#include <shouwang/web/pages.h>

#define MINUTE            (60 * SW_SECOND)
#define HOUR              (60 * MINUTE)
#define DAY               (24 * HOUR)
#define WORKBENCH_SESSION (12 * HOUR)   /* how long a login is valid for the workbench */
#define FRESH             (15 * MINUTE) /* after a code: time for what cannot be undone */

struct sw_request;

/* Writes members into r->w and gives the status; or SW_PENDING, and somebody calls sw_finish(). */
typedef int sw_handler(struct sw_request *r);
enum { SW_PENDING = 0 };

/* An event that a request brings about. */
struct sw_deed {
    struct sw_deed *next;
    struct sw_request *request;
    struct sw_str id, subject, by;
    struct sw_str body;    /* empty: it was refused before it became one */
    struct sw_str refused; /* why, for people; after the commit, empty: it was stored */
    bool moves_case;       /* stored is not yet done: the case may refuse it */
    bool is_repeat;        /* it was stored by an earlier request */
};

struct sw_request {
    struct sw_pages *pages;
    struct sw_exchange *x;                   /* NULL: it was answered early */
    const struct sw_http_incoming *incoming; /* valid until the handler returns */
    struct sw_request *next_waiting;
    struct sw_request *next;  /* at the door */
    struct sw_arena arena;    /* all texts of the request */
    struct sw_str path, rest; /* rest: behind a route's last slash */
    struct sw_str form;       /* the query, or what was posted */
    struct sw_str etags;
    struct sw_str looked_up; /* by the handler for its child, which cannot read the store */
    struct sw_viewer viewer; /* id empty: nobody */
    sw_time now, age;        /* the county's; of the login */
    bool wants_json;
    bool has_failed; /* the store did not answer, or not take a deed */

    struct sw_deed *deeds, *last, *unsent;
    size_t unanswered;
    sw_handler *then; /* when they are committed; NULL: the answer stands */

    int status;
    const char *page; /* the template for browsers; NULL: JSON for all */
    const char *type; /* not NULL: `out` is no document, but the whole body */
    bool may_be_kept; /* by the browser */
    struct sw_buf out;
    struct sw_jw w; /* the document: an object that is open */
};

struct sw_pages {
    struct sw_pages_conf conf;
    struct sw_api *api;
    struct sw_http *http;
    struct sw_query *query; /* NULL: we are stopping */
    char key[65];
    struct sw_buf policy, platform; /* Content-Security-Policy; the platform's token */
    struct sw_source source;
    struct sw_request *at_door; /* whose deeds the part has not taken yet, the oldest first */
    struct sw_request *waiting; /* all that wait for a commit */
    ev_timer stall;             /* answers those if the disk is full */
    struct sw_courier *courier;
    struct sw_login *logins;
    struct sw_child *children;
    struct sw_county *counties;
    struct sw_intern persons; /* ids of those who have made a request … */
    SW_ROWS(sw_time) due;     /* … and for each the due time of rate.c */
};

static inline const struct sw_engine *sw_engine_of(const struct sw_request *r)
{
    return sw_service_engine(r->pages->api->service);
}

static inline const struct sw_zone *sw_zone_of(const struct sw_request *r)
{
    return sw_ruleset_schema(sw_engine_rules(sw_engine_of(r)))->zone;
}

/* ---- request.c --------------------------------------------------------------------------------
 */

struct sw_request *sw_request_new(struct sw_pages *p, struct sw_exchange *x,
                                  const struct sw_http_incoming *in);
void sw_request_free(struct sw_request *r);
/* Of the form, with a NUL behind it; empty also when it is no text. */
struct sw_str sw_field(struct sw_request *r, const char *name);
/* The next of several of one name; *rest begins as r->form. Empty: there are no more. */
struct sw_str sw_field_next(struct sw_request *r, struct sw_str *rest, const char *name);
int64_t sw_number(struct sw_str text); /* 0 unless it is from 1 to INT32_MAX */
const struct sw_json *sw_parsed(struct sw_request *r, struct sw_str text); /* or NULL */
/* An object of n members that are texts; the empty ones are left out. */
struct sw_json *sw_object_of(struct sw_request *r, const struct sw_member_text *m, size_t n);
#undef SW_OBJECT
#define SW_OBJECT(r, ...)                                                                          \
    sw_object_of(r, (const struct sw_member_text[]){__VA_ARGS__},                                  \
                 SW_COUNTOF(((const struct sw_member_text[]){__VA_ARGS__})))
/* sw_viewer_can() of "KIND/ID". */
bool sw_may(struct sw_request *r, unsigned int can, const char *kind, struct sw_str id);
struct sw_str sw_when(struct sw_request *r, sw_time at); /* "2026-12-19 10:32" */

/* ---- answer.c ---------------------------------------------------------------------------------
 */

void sw_policy_put(struct sw_buf *out);
/* The document is {"says": …} and nothing else; gives `status`. */
int sw_say(struct sw_request *r, int status, const char *format, ...) SW_PRINTF(3, 4);
int sw_say_busy(struct sw_request *r);
int sw_say_nothing_there(struct sw_request *r); /* also for what is not theirs to know of */
int sw_go_to(struct sw_request *r, const char *path);
int sw_send_file(struct sw_request *r, struct sw_str name);
/* To the client; the request is gone. */
void sw_answer(struct sw_request *r);
/* Sends the answer unless it was sent before. The request stays valid. */
void sw_answer_early(struct sw_request *r);
bool sw_store_is_full(const struct sw_pages *p);

/* ---- session.c --------------------------------------------------------------------------------
 */

/* 32 letters that only we can make of this text, whose first word says what they are for. */
struct sw_str sw_sign(struct sw_request *r, const char *format, ...) SW_PRINTF(2, 3);
/* From a trace "logout" until a trace "code", which the tool gives, a phone is lost: it is sent no
 * code, and no platform speaks for it. */
void sw_phone_trace(struct sw_request *r, const char *kind);
bool sw_phone_is_lost(struct sw_request *r, const struct sw_viewer *who);
/* Finds r->viewer and r->age. */
void sw_session_read(struct sw_request *r);
/* The browser is r->viewer's from now on, or nobody's. */
void sw_session_write(struct sw_request *r);
struct sw_str sw_session_token(struct sw_request *r); /* that all their forms carry */

/* ---- rate.c --------------------------------------------------------------------------------- */

/* Counts a request of r->viewer. Returns false if that person has made too many lately. */
bool sw_rate_allows(struct sw_request *r, struct sw_str caller, bool is_post);

/* ---- deeds.c ----------------------------------------------------------------------------------
 */

void sw_deeds_begin(struct sw_pages *p);
/* `by`, unless empty, is added to `data`. The same deed of one person with the same `once` counts
 * once. */
struct sw_deed *sw_deed(struct sw_request *r, const char *type, struct sw_str subject,
                        struct sw_str by, const struct sw_json *data, struct sw_str once);
void sw_deed_refuse(struct sw_request *r, struct sw_str subject, const char *why);
/* The handler has done: the answer goes when the deeds are on disk. */
void sw_finish(struct sw_request *r, int status);

/* ---- traces.c ---------------------------------------------------------------------------------
 */

void sw_trace(struct sw_request *r, const char *kind, struct sw_str subject,
              const struct sw_json *data);
/* That they looked at it, once an hour. */
void sw_trace_look(struct sw_request *r, struct sw_str subject);
/* The newest ones before seq `before` (0: all), in the arena; one with seq 0 ends them. When the
 * store does not answer there are none, and the request ends with 503 whatever its handler says. */
const struct sw_trace_row *sw_traces(struct sw_request *r, const char *kind, struct sw_str subject,
                                     int64_t before, uint32_t most);
void sw_trace_put(struct sw_request *r, const struct sw_trace_row *t);

/* ---- child.c ----------------------------------------------------------------------------------
 */

/* The handler goes on in a forked child, with the engine as it is and without the store. */
int sw_in_child(struct sw_request *r, sw_handler *work);
/* What `shouwang WORD…` prints is the answer; NULL ends them. */
int sw_ask_tool(struct sw_request *r, const char *const *words);
void sw_children_stop(struct sw_pages *p);

/* ---- the handlers -----------------------------------------------------------------------------
 */

/* api.c */
sw_handler sw_serve_api;
/* login.c */
sw_handler sw_get_login, sw_post_login, sw_post_logout, sw_control_login, sw_control_logout;
int sw_say_log_in(struct sw_request *r);
void sw_logins_free(struct sw_pages *p);
/* cases.c */
sw_handler sw_get_home, sw_get_my, sw_get_case, sw_get_story, sw_get_cases, sw_get_export;
/* Returns the `newest` steps of a case, newest first, or with 0 all of them, oldest first. They are
 * in the arena; one with number 0 ends them. */
const struct sw_step_row *sw_steps(struct sw_request *r, int64_t number, uint32_t newest);
/* acts.c */
sw_handler sw_post_case, sw_post_my, sw_post_acts;
/* desk.c */
sw_handler sw_get_me, sw_get_map, sw_get_list, sw_get_households, sw_get_hushed;
/* papers.c */
sw_handler sw_get_figures, sw_get_report, sw_get_proof, sw_get_why, sw_get_rejected;
/* traces.c */
sw_handler sw_get_traces, sw_get_opinion, sw_post_opinion;
/* tune.c */
int64_t sw_proposals_of_others(struct sw_request *r); /* that wait for a second word */
sw_handler sw_get_params, sw_post_preview, sw_post_proposal, sw_post_agree, sw_post_decline,
    sw_post_take_back;
/* screen.c */
sw_handler sw_get_summary, sw_get_passes, sw_post_pass, sw_post_pass_end;
enum sw_code sw_counties_load(struct sw_pages *p, struct sw_err *err);
void sw_counties_free(struct sw_pages *p);

#endif
