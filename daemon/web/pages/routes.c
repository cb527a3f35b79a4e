/* routes.c - every path of the pages, who may have it, and the guard that all requests pass. */
#include "request.h"
#include <shouwang/base/crypt.h>
#include <shouwang/base/file.h>
#include <shouwang/base/log.h>
#include <shouwang/delivery/sender.h>
#include <stdlib.h>

static int get_desk(struct sw_request *r)
{
    return sw_send_file(r, SW_STR("desk.html"));
}

static int get_screen(struct sw_request *r)
{
    return sw_send_file(r, SW_STR("screen.html"));
}

static int get_file(struct sw_request *r)
{
    return sw_send_file(r, sw_str(r->path.p + 1));
}

/* How long ago they may have logged in. */
#define ANYBODY 0
#define PHONE   SW_TIME_NEVER /* as long as a session lasts */
#define DESK    WORKBENCH_SESSION

/* `can`: somewhere; whether it is there where the case or the place lies, the handler asks. */
static const struct route {
    const char *method, *path; /* a star: anything */
    sw_time login;
    unsigned int can;
    sw_handler *handler;
} routes[] = {
    {"GET", "/login", ANYBODY, 0, sw_get_login},
    {"POST", "/login", ANYBODY, 0, sw_post_login},
    {"GET", "/desk/*", ANYBODY, 0, get_file},
    {"GET", "/vendor/*", ANYBODY, 0, get_file},
    {"GET", "/screen", ANYBODY, 0, get_screen},
    {"GET", "/api/v1/summary", ANYBODY, 0, sw_get_summary}, /* with a screen's pass */

    {"GET", "/", PHONE, 0, sw_get_home},
    {"GET", "/my", PHONE, 0, sw_get_my},
    {"POST", "/my", PHONE, 0, sw_post_my},
    {"GET", "/c/*", PHONE, 0, sw_get_case},
    {"POST", "/c/*", PHONE, 0, sw_post_case},
    {"GET", "/story/*", PHONE, 0, sw_get_story},
    {"GET", "/opinion", PHONE, 0, sw_get_opinion},
    {"POST", "/opinion", PHONE, 0, sw_post_opinion},
    {"POST", "/logout", PHONE, 0, sw_post_logout},

    {"GET", "/desk", DESK, SW_CAN_DESK, get_desk},
    {"GET", "/api/v1/me", DESK, SW_CAN_DESK, sw_get_me},
    {"GET", "/api/v1/map", DESK, SW_CAN_DESK, sw_get_map},
    {"GET", "/api/v1/cases", DESK, SW_CAN_DESK, sw_get_cases},
    {"GET", "/api/v1/cases/*", DESK, SW_CAN_DESK, sw_get_story},
    {"GET", "/api/v1/lists/*", DESK, SW_CAN_DESK, sw_get_list},
    {"GET", "/api/v1/households", DESK, SW_CAN_SETTLE, sw_get_households},
    {"POST", "/api/v1/acts", DESK, SW_CAN_DESK, sw_post_acts},
    {"GET", "/api/v1/why", DESK, SW_CAN_DESK, sw_get_why},
    {"GET", "/api/v1/proof/*", DESK, SW_CAN_DESK, sw_get_proof},
    {"GET", "/api/v1/figures", DESK, SW_CAN_DESK, sw_get_figures},
    {"GET", "/api/v1/report", DESK, SW_CAN_DESK, sw_get_report},
    {"GET", "/api/v1/hushed", DESK, SW_CAN_STEER, sw_get_hushed},
    {"GET", "/api/v1/passes", DESK, SW_CAN_STEER, sw_get_passes},
    {"POST", "/api/v1/passes", DESK, SW_CAN_STEER, sw_post_pass},
    {"POST", "/api/v1/passes/end", DESK, SW_CAN_STEER, sw_post_pass_end},
    {"GET", "/api/v1/traces/*", DESK, SW_CAN_AUDIT, sw_get_traces},
    {"GET", "/api/v1/params", DESK, SW_CAN_TUNE, sw_get_params},
    {"POST", "/api/v1/params/preview", DESK, SW_CAN_TUNE, sw_post_preview},
    {"POST", "/api/v1/params/propose", DESK, SW_CAN_TUNE, sw_post_proposal},
    {"POST", "/api/v1/params/decline", DESK, SW_CAN_TUNE, sw_post_decline},

    {"POST", "/api/v1/params/agree", FRESH, SW_CAN_TUNE, sw_post_agree},
    {"POST", "/api/v1/params/back", FRESH, SW_CAN_TUNE, sw_post_take_back},
    {"GET", "/api/v1/export", FRESH, SW_CAN_EXPORT, sw_get_export},
    {"GET", "/api/v1/rejected", FRESH, SW_CAN_SETTLE, sw_get_rejected},

    {"GET", "/api/v1/*", ANYBODY, 0, sw_serve_api},
    {"POST", "/api/v1/*", ANYBODY, 0, sw_serve_api},
};

static const struct route *find_route(struct sw_request *r, struct sw_str method)
{
    for (const struct route *t = routes; t < routes + SW_COUNTOF(routes); t++) {
        size_t n = strcspn(t->path, "*");

        if (sw_str_is(method, t->method) && strncmp(r->path.p, t->path, n) == 0 &&
            (t->path[n] == '*' || r->path.n == n)) {
            r->rest = sw_str(r->path.p + n);
            return t;
        }
    }
    return NULL;
}

/* Old browsers name no origin; the token protects them. The server has seen to the Host. */
static int guard(struct sw_request *r, struct sw_str method)
{
    const struct route *t = find_route(r, sw_str_is(method, "HEAD") ? SW_STR("GET") : method);
    struct sw_str origin = sw_exchange_get(r->x, "Origin");

    if (t == NULL)
        return sw_say(r, 404, "没有这一页。");
    if (origin.p != NULL && !sw_str_eq(origin, r->pages->conf.address))
        return sw_say(r, 403, "请从 %.*s 打开。", SW_STR_ARG(r->pages->conf.address));
    if (sw_engine_day(sw_engine_of(r)) == SW_DAY_NEVER)
        return sw_say(r, 503, "还没有登记数据：请管理员先用 shouwang import 导入名册。");
    if (sw_engine_in_history(sw_engine_of(r)))
        return sw_say(r, 503, "正在补录历史数据，补完就能用。");
    if (t->login == ANYBODY)
        return t->handler(r);
    sw_session_read(r);
    if (r->viewer.id.n > 0 && (r->viewer.can & t->can) != t->can)
        return sw_say(r, 403, "这一页不归你看。");
    if (r->viewer.id.n == 0 || r->age > t->login || r->has_failed)
        return sw_say_log_in(r);
    if (sw_str_is(method, "POST") && !sw_is_same_secret(sw_field(r, "token"), sw_session_token(r)))
        return sw_say(r, 403, "这一页是别人登录时打开的，请重新打开。");
    if (t->handler != sw_post_logout &&
        !sw_rate_allows(r, r->viewer.id, sw_str_is(method, "POST"))) {
        sw_exchange_set(r->x, "Retry-After", "60");
        return sw_say(r, 429, "操作太频繁，请过一分钟再试。");
    }
    return t->handler(r);
}

static void on_request(void *ctx, struct sw_exchange *x, const struct sw_http_incoming *in)
{
    struct sw_request *r = sw_request_new(ctx, x, in);
    /* The loop still turns while the part is closed. */
    int status = r->pages->query == NULL ? sw_say_busy(r) : guard(r, in->method);

    if (status != SW_PENDING)
        sw_finish(r, status);
}

static void on_control(void *ctx, struct sw_exchange *x, const struct sw_http_incoming *in)
{
    struct sw_request *r = sw_request_new(ctx, x, in);
    sw_handler *handler = sw_str_is(in->path, "/-/login") ? sw_control_login : sw_control_logout;

    r->wants_json = true;
    sw_finish(r, sw_str_is(in->method, "POST") ? handler(r) : 405);
}

/* ---- life -------------------------------------------------------------------------------------
 */

struct sw_pages *sw_pages_install(struct sw_httpd *own, struct sw_httpd *control,
                                  struct sw_api *api, struct sw_http *http,
                                  const struct sw_pages_conf *conf)
{
    struct sw_pages *p = sw_calloc(1, sizeof(*p));
    struct sw_err err;

    *p = (struct sw_pages){.conf = *conf, .api = api, .http = http};
    if ((conf->platform != NULL && sw_file_secret(conf->platform, &p->platform, &err) != SW_OK) ||
        sw_counties_load(p, &err) != SW_OK ||
        sw_query_open(&p->query, api->database, &err) != SW_OK) {
        sw_log(SW_LOG_ERROR, "pages", "cannot open", "error=\"%s\"", err.text);
        sw_pages_free(p);
        return NULL;
    }
    sw_query_limit(p->query,
                   SW_SECOND); /* all is asked by an index: this is for a disk that hangs */
    sw_service_secret(api->service, "pages", p->key);
    sw_policy_put(&p->policy);
    sw_deeds_begin(p);
    p->courier = sw_courier_new(api->loop, http, NULL, NULL);
    sw_httpd_names(own, p->conf.host);
    sw_httpd_route(own, "/", on_request, p);
    sw_httpd_route(control, "/-/login", on_control, p);
    sw_httpd_route(control, "/-/logout", on_control, p);
    return p;
}

void sw_pages_stop(struct sw_pages *p)
{
    if (p == NULL)
        return;
    ev_timer_stop(p->api->loop, &p->stall);
    sw_query_close(p->query);
    p->query = NULL;
    sw_children_stop(p);
    p->source.resume(p);
    sw_courier_free(p->courier);
}

void sw_pages_free(struct sw_pages *p)
{
    if (p == NULL)
        return;
    sw_logins_free(p);
    sw_counties_free(p);
    sw_intern_free(&p->persons);
    free(p->due.at);
    sw_buf_free(&p->policy);
    sw_buf_free(&p->platform);
    free(p);
}
