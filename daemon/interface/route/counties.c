/* counties.c - the router's configuration, its requests to counties, and their keyed hashes. */
#include "base/clock.h"
#include "base/crypt.h"
#include "base/file.h"
#include "base/url.h"
#include "route.h"
#include <endian.h>
#include <stdlib.h>

enum {
    RESPONSE_MAX = 64 << 20, /* bytes; enough for the hashes of six million persons */
    TIMEOUT_SECONDS = 25     /* a busy county answers 429 after 20 seconds */
};

/* ---- the configuration -------------------------------------------------------------------- */

static const struct sw_key county_key[] = {
    {"url", N_("the address of the county's HTTP endpoint, without /events"),
     SW_PATTERN("^https?://[^@?# ]+$", N_("an address that begins with https:// or http://")),
     SW_INTO(route_county, url), SW_MUST},
    {"tokens", N_("the folder with the county's tokens: lookup, and one file for each feed"),
     SW_FILLED, SW_INTO(route_county, tokens), SW_MUST},
};
static const struct sw_keys county_keys = {SW_TABLE("county", county_key)};
static const struct sw_keys counties_keys = {SW_EACH("counties", SW_MAP(county_keys), SW_LATER)};
static const struct sw_key database_key[] = {
    {"url", N_("role, servers and database, such as postgresql://router@db1,db2/shouwang"),
     SW_FILLED, SW_INTO(router, database), SW_MUST},
    {"password_file", N_("the file with the role's password"), SW_FILLED,
     SW_INTO(router, password_file)},
};
static const struct sw_keys database_keys = {SW_TABLE("database", database_key)};
static const struct sw_key router_key[] = {
    {"counties", N_("the counties, by their six-digit codes"), SW_MAP(counties_keys), SW_MUST},
    {"listen", N_("the address at which departments send events"), SW_FILLED,
     SW_INTO(router, listen), .usual = "127.0.0.1:7490"},
    {"feeds", N_("the departments' tokens"), SW_MAP(sw_credentials_keys), SW_LATER},
    {"rules", N_("the folder with schema.yaml and the layouts of tables"), SW_FILLED,
     SW_INTO(router, rules), .usual = "rules"},
    {"ca_file", N_("the certificates by which counties are verified"), SW_FILLED,
     SW_INTO(router, ca_file)},
    {"refresh_seconds", N_("how long a county's hashes are used before it is asked again"),
     SW_INT(0, 86400), SW_INTO(router, refresh_seconds), .usual = "600"},
    {"database", N_("the PostgreSQL server on which events wait for an unavailable county"),
     SW_MAP(database_keys)},
    {"queue_events", N_("the most events that may wait for one county"), SW_INT(1, 5000000),
     SW_INTO(router, queue_events), .usual = "1000000"},
    {"key_file", N_("the key that encrypts those events; the same for all routers"), SW_FILLED,
     SW_INTO(router, key_file), .usual = "queue.key"},
};
static const struct sw_keys router_keys = {SW_TABLE("router", router_key)};

static struct sw_str resolve(struct router *r, const char *config, struct sw_str path)
{
    struct sw_buf out = {0};

    sw_file_resolve(config, path, &out);
    return sw_buf_move(&out, &r->arena);
}

static void read_counties(struct router *r, const char *path, const struct sw_yaml *map,
                          struct sw_diag *diag)
{
    if (map->count == 0)
        sw_diag_add(diag, SW_ERROR, map->at, _("name at least one county"));
    r->county = SW_ARENA_ARRAY(&r->arena, struct route_county, map->count + 1);
    for (const struct sw_yaml *y = map->first; y != NULL; y = y->next) {
        struct route_county *c = &r->county[r->n_counties++];

        c->router = r;
        c->code = sw_arena_str(&r->arena, y->key);
        if (c->code.n != ROUTE_CODE_DIGITS || strspn(c->code.p, "0123456789") != c->code.n)
            sw_diag_add(diag, SW_ERROR, y->key_at, _("expected a county's six-digit code"));
        if (!sw_keys_read(&county_keys, y, c, diag))
            continue;
        sw_str_drop_end(&c->url, "/");
        c->tokens = resolve(r, path, c->tokens);
        if (!sw_file_is_folder(c->tokens.p))
            sw_diag_add(diag, SW_ERROR, sw_yaml_at(y, "tokens"), _("there is no %.*s"),
                        SW_STR_ARG(c->tokens));
    }
}

static void read_feeds(struct router *r, const struct sw_yaml *feeds, struct sw_diag *diag)
{
    if (feeds == NULL ||
        !sw_keys_read(&sw_credentials_keys, feeds, &(struct sw_credential){0}, diag))
        return;
    sw_credentials_read(&r->credentials, feeds, &r->arena, diag);
    for (size_t i = 0; i < r->credentials.n; i++) {
        if (r->credentials.at[i].kind != SW_TOKEN)
            sw_diag_add(diag, SW_ERROR, feeds->at, _("%.*s: the router accepts only token_sha256:"),
                        SW_STR_ARG(r->credentials.at[i].feed));
    }
}

static void read_queue(struct router *r, const char *path, const struct sw_yaml *top,
                       struct sw_diag *diag)
{
    r->key_file = resolve(r, path, r->key_file);
    if (r->password_file.n > 0)
        r->password_file = resolve(r, path, r->password_file);
    if (r->database.n > 0 && (!sw_str_starts(r->database, SW_STR("postgresql://")) ||
                              sw_url_has_password(r->database.p))) {
        struct sw_yaml url = *sw_yaml_get(sw_yaml_get(top, "database"), "url");

        url.at.text = (struct sw_str){NULL, 0}; /* the error must not quote a password */
        sw_diag_add(diag, SW_ERROR, url.at,
                    _("url: expected postgresql://ROLE@HOST/DATABASE, without a password; put that "
                      "in a file and name it with password_file:"));
    }
}

bool route_open(struct router *r, const char *path, struct sw_diag *diag)
{
    const struct sw_yaml *top = sw_yaml_load(&r->arena, path, diag);

    if (top == NULL || !sw_keys_read(&router_keys, top, r, diag))
        return false;
    read_counties(r, path, sw_yaml_get(top, "counties"), diag);
    read_feeds(r, sw_yaml_get(top, "feeds"), diag);
    r->rules = resolve(r, path, r->rules);
    read_queue(r, path, top, diag);
    r->key_text = sw_random_hex(&r->arena, sizeof(r->key));
    r->key = sw_subject_hash_key(r->key_text);
    r->loop = ev_loop_new(EVFLAG_AUTO);
    r->http = sw_http_new(r->loop, r->ca_file.n > 0 ? resolve(r, path, r->ca_file).p : NULL);
    return diag->errors == 0;
}

void route_close(struct router *r)
{
    sw_http_free(r->http);
    if (r->loop != NULL)
        ev_loop_destroy(r->loop);
    for (uint32_t i = 0; i < r->n_counties; i++)
        free(r->county[i].hashes);
    sw_arena_free(&r->arena);
}

/* ---- requests ----------------------------------------------------------------------------- */

/* The token is read for each request, so that it can be replaced without a restart. */
bool route_send(const struct route_county *c, struct route_request request, sw_http_done done,
                void *ctx, struct sw_err *err)
{
    struct sw_arena arena = {0};
    struct sw_buf token = {0};
    struct sw_str file = sw_arena_printf(&arena, "%s/%.*s", c->tokens.p, SW_STR_ARG(request.token));
    bool has_token = sw_file_secret(file.p, &token, err) == SW_OK;

    if (has_token) {
        bool is_post = request.content_type.n > 0;
        const struct sw_http_header headers[] = {
            {SW_STR("Authorization"), sw_arena_printf(&arena, "Bearer %.*s", SW_STR_ARG(token))},
            {SW_STR("Content-Type"), request.content_type}};
        const struct sw_http_request http = {
            .method = sw_str(is_post ? "POST" : "GET"),
            .url = sw_arena_printf(&arena, "%.*s%s", SW_STR_ARG(c->url), request.path),
            .body = request.body,
            .headers = headers,
            .n_headers = is_post ? 2 : 1,
            .timeout = request.timeout > 0 ? request.timeout : TIMEOUT_SECONDS * SW_SECOND,
            .answer_max = RESPONSE_MAX,
            .is_idempotent = true};

        sw_http_send(c->router->http, &http, done, ctx);
    } else {
        err->code = SW_EINVALID;
    }
    sw_buf_free(&token);
    sw_arena_free(&arena);
    return has_token;
}

const struct sw_json *route_response(const struct sw_http_result *result, struct sw_arena *arena)
{
    struct sw_json *body;

    if (result->end != SW_HTTP_ANSWERED || sw_json_parse(arena, result->body, &body, NULL) != SW_OK)
        return NULL;
    return body;
}

void route_failure(const struct sw_http_result *result, struct sw_err *err)
{
    struct sw_arena arena = {0};
    struct sw_str detail = sw_str_trim(sw_json_text(route_response(result, &arena), "detail"));

    if (detail.n == 0)
        detail = sw_str(_("no daemon answers at this county's url"));
    if (result->end != SW_HTTP_ANSWERED)
        sw_fail(err, SW_EBUSY, "%s", result->error);
    else
        sw_fail(err, result->status == 429 || result->status >= 500 ? SW_EBUSY : SW_EINVALID,
                "HTTP %d: %.*s", result->status, SW_STR_ARG(detail));
    sw_arena_free(&arena);
}

/* ---- the lookup --------------------------------------------------------------------------- */

/* Returns the slot that holds `hash`, or the free slot where it belongs. */
static uint64_t *slot_of(const struct route_county *c, uint64_t hash)
{
    size_t at = (size_t)((hash >> 32) * c->n_slots >> 32);

    while (c->hashes[at] != 0 && c->hashes[at] != hash)
        at = at + 1 == c->n_slots ? 0 : at + 1;
    return &c->hashes[at];
}

bool route_county_has(const struct route_county *c, uint64_t hash)
{
    return c->hashes != NULL && *slot_of(c, hash) != 0;
}

bool route_has_hashes(const struct route_county *c, sw_time arrived)
{
    return c->hashes != NULL && c->loaded_at >= arrived - c->router->refresh_seconds * SW_SECOND;
}

void route_set_hashes(struct route_county *c, struct sw_str bytes, sw_time age)
{
    uint64_t hash;

    free(c->hashes);
    c->n_slots = 2 * (bytes.n / sizeof(hash)) + 1;
    c->hashes = sw_calloc(c->n_slots, sizeof(hash));
    c->loaded_at = sw_monotonic() - age;
    for (size_t at = 0; at < bytes.n; at += sizeof(hash)) {
        memcpy(&hash, bytes.p + at, sizeof(hash));
        hash = be64toh(hash);
        *slot_of(c, hash) = hash;
    }
}

/* Replaces the county's hashes. Returns false, changing nothing, if `encoded` is malformed. */
static bool load_hashes(struct route_county *c, const struct sw_json *encoded)
{
    struct sw_buf bytes = {0};
    bool good = encoded != NULL && encoded->kind == SW_JSTRING &&
                sw_base64_decode(&bytes, encoded->text) && bytes.n % sizeof(uint64_t) == 0;

    if (good) {
        route_set_hashes(c, sw_buf_view(&bytes), 0);
        route_queues_save_hashes(c, sw_buf_view(&bytes));
    }
    sw_buf_free(&bytes);
    return good;
}

static void notify_waiters(struct route_county *c)
{
    struct route_waiter *waiter = c->waiters;

    c->waiters = NULL;
    c->is_looking_up = false;
    for (struct route_waiter *next; waiter != NULL; waiter = next) {
        next = waiter->next;
        waiter->done(waiter);
    }
}

static void request_hashes(struct route_county *c);

static void on_hashes(void *county, const struct sw_http_result *result)
{
    struct route_county *c = county;
    struct sw_arena arena = {0};
    const struct sw_json *body = route_response(result, &arena);

    if (result->status == SW_STATUS_STILL_RUNNING && sw_json_get(body, "percent") != NULL) {
        request_hashes(c);
    } else {
        if (result->status != SW_STATUS_OK || !load_hashes(c, sw_json_get(body, "hashes")))
            route_failure(result, &c->lookup_error);
        notify_waiters(c);
    }
    sw_arena_free(&arena);
}

static void request_hashes(struct route_county *c)
{
    char path[128];

    snprintf(path, sizeof(path), "/api/v1/register/hashes?county=%s&key=%s", c->code.p,
             c->router->key_text.p);
    c->is_looking_up = true;
    c->lookup_error = (struct sw_err){.code = SW_OK};
    if (!route_send(c, (struct route_request){SW_STR("lookup"), .path = path}, on_hashes, c,
                    &c->lookup_error))
        notify_waiters(c);
}

void route_look_up(struct route_county *c, struct route_waiter *waiter)
{
    waiter->next = c->waiters;
    c->waiters = waiter;
    if (!c->is_looking_up)
        request_hashes(c);
}

bool route_stop_waiting(struct route_county *c, const struct route_waiter *waiter)
{
    for (struct route_waiter **link = &c->waiters; *link != NULL; link = &(*link)->next) {
        if (*link == waiter) {
            *link = waiter->next;
            return true;
        }
    }
    return false;
}
