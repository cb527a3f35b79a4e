/* queue.c - keeps in PostgreSQL the events that a county cannot take now, and delivers them later.
 *
 * A lane is the queue of one county and feed. Its first events are read, sent, and deleted after
 * the county's answer. No position is remembered, so any router can go on after any failure. */
#include "base/clock.h"
#include "base/crypt.h"
#include "base/file.h"
#include "base/log.h"
#include "base/seal.h"
#include "route.h"
#include "service/store/route_db.h"
#include <endian.h>

#define TICK_SECONDS 0.5
#define PAUSE_MAX    (60 * SW_SECOND) /* a county allows 60 lookups an hour */
#define UNCLAIMED    SW_STR(SW_ROUTE_UNCLAIMED)

enum { UNCLAIMED_SECONDS = 35 * 86400, SECRET_LENGTH_MIN = 32 };
enum { KIND_EVENT = 'E', KIND_ALERT = 'A' }; /* the first byte of a body, before encryption */

/* The pause before the next attempt, which is a quarter of the time since the first failure. */
struct backoff {
    bool is_failing;
    sw_time since, next;
};

struct lane {
    struct lane *next;
    struct route_queues *all;
    struct route_county *county; /* NULL if the events are unclaimed or set aside */
    struct sw_str name, feed;    /* the columns `county` and `feed` */
    int64_t length, age;         /* as last read */
    int64_t refused;
    struct backoff backoff;
    bool is_sending;
    bool lacks_token;         /* at this router's last attempt */
    struct route_batch batch; /* the events on their way to the county */
    struct sw_buf ids;        /* their rows */
};

/* A lookup for which no department waits. */
struct lookup {
    struct route_waiter waiter;
    struct route_county *county;
    struct backoff backoff, save_backoff;
    uint32_t n_saving; /* results that are on their way to the database */
};

struct route_queues {
    struct router *router;
    struct sw_route_db *db; /* NULL without `database:` */
    struct sw_cipher *cipher;
    struct sw_hash_key subject_key; /* unlike the key of lookups, no county knows it */
    struct sw_str fingerprint;      /* of the routers' secret */
    struct sw_str owner;            /* this process's name in leases */
    bool is_open;                   /* the database answers, and was made with the same secret */
    bool is_polling;
    struct lane *lanes;
    struct lookup *lookup; /* one for each county */
    ev_timer tick;
};

/* ---- lookups ------------------------------------------------------------------------------ */

static bool is_due(const struct backoff *b)
{
    return !b->is_failing || sw_monotonic() >= b->next;
}

static void record_attempt(struct backoff *b, bool has_failed)
{
    sw_time now = sw_monotonic();
    sw_time since = b->is_failing ? b->since : now;
    sw_time pause = (now - since) / 4;

    *b = (struct backoff){has_failed, since, now + (pause < PAUSE_MAX ? pause : PAUSE_MAX)};
}

static void on_lookup(struct route_waiter *waiter)
{
    struct lookup *l = SW_CONTAINER(waiter, struct lookup, waiter);

    record_attempt(&l->backoff, l->county->lookup_error.code != SW_OK);
    if (l->backoff.is_failing)
        sw_log(SW_LOG_WARN, "route", "a lookup has failed", "county=%s error=\"%s\"",
               l->county->code.p, l->county->lookup_error.text);
}

static void look_up(struct lookup *l)
{
    if (!l->county->is_looking_up && l->n_saving == 0 && is_due(&l->backoff) &&
        is_due(&l->save_backoff))
        route_look_up(l->county, &l->waiter);
}

/* Returns the bytes of the column `subject` for the hash of a present or former member. */
static uint64_t subject_of(const struct route_queues *all, uint64_t hash)
{
    hash = htobe64(hash & ~SW_HASH_FORMER);
    return htobe64(sw_siphash(all->subject_key, &hash, sizeof(hash)));
}

static void on_saved(void *lookup, const struct sw_route_result *result)
{
    struct lookup *l = lookup;

    record_attempt(&l->save_backoff, result->error != NULL);
    l->n_saving--;
}

void route_queues_save_hashes(const struct route_county *c, struct sw_str bytes)
{
    struct route_queues *all = c->router->queues;
    struct sw_route_query query = {SW_ROUTE_SAVE, {c->code}};
    struct sw_buf sealed = {0};
    struct sw_buf subjects = {0};
    struct lookup *l;

    if (all == NULL || !all->is_open)
        return;
    sw_cipher_seal(all->cipher, c->code, bytes, &sealed);
    for (size_t i = 0; i < c->n_slots; i++) {
        if (c->hashes[i] != 0)
            sw_buf_put(&subjects, &(uint64_t){subject_of(all, c->hashes[i])}, sizeof(uint64_t));
    }
    query.argument[1] = sw_buf_view(&sealed);
    query.argument[2] = sw_buf_view(&subjects);
    l = &all->lookup[c - c->router->county];
    l->n_saving++;
    sw_route_db_run(all->db, query, on_saved, l);
    sw_buf_free(&sealed);
    sw_buf_free(&subjects);
}

static int64_t number_of(struct sw_str cell)
{
    int64_t number;

    return sw_str_int(cell, &number) ? number : 0;
}

static void on_loaded(void *county, const struct sw_route_result *result)
{
    struct route_county *c = county;
    struct sw_buf bytes = {0};

    if (result->n > 0 && c->hashes == NULL &&
        sw_cipher_unseal(c->router->queues->cipher, c->code, result->row->cell[0], &bytes))
        route_set_hashes(c, sw_buf_view(&bytes), number_of(result->row->cell[1]) * SW_SECOND);
    sw_buf_free(&bytes);
}

/* ---- lanes -------------------------------------------------------------------------------- */

static struct lane *lane_of(struct route_queues *all, struct sw_str name, struct sw_str feed)
{
    struct router *r = all->router;
    struct lane *l;

    for (l = all->lanes; l != NULL; l = l->next) {
        if (sw_str_eq(l->name, name) && sw_str_eq(l->feed, feed))
            return l;
    }
    l = SW_ARENA_ARRAY(&r->arena, struct lane, 1);
    *l = (struct lane){all->lanes, all, .name = sw_arena_str(&r->arena, name),
                       .feed = sw_arena_str(&r->arena, feed)};
    for (uint32_t i = 0; i < r->n_counties; i++) {
        if (sw_str_eq(r->county[i].code, name))
            l->county = &r->county[i];
    }
    all->lanes = l;
    return l;
}

/* Takes the result of SW_ROUTE_LANES. Returns false if that has failed. */
static bool read_lanes(struct route_queues *all, const struct sw_route_result *result)
{
    if (result->error != NULL)
        return false;
    for (struct lane *l = all->lanes; l != NULL; l = l->next)
        l->length = l->age = 0;
    for (const struct sw_route_row *row = result->row; row < result->row + result->n; row++) {
        struct lane *l = lane_of(all, row->cell[0], row->cell[1]);

        l->length = number_of(row->cell[2]);
        l->age = number_of(row->cell[3]);
    }
    return true;
}

/* Checks whether unclaimed events wait for the county's next lookup. */
static bool is_awaited(const struct route_county *c)
{
    for (const struct lane *l = c->router->queues->lanes; l != NULL; l = l->next) {
        if (l->length > 0 && sw_str_starts(l->name, UNCLAIMED) && sw_str_has(l->name, c->code.p))
            return true;
    }
    return false;
}

enum measure { LENGTH, AGE, REFUSED };

/* Measures the lanes of a county's code, or of UNCLAIMED, together. */
static int64_t measure(const struct route_queues *all, struct sw_str name, enum measure what)
{
    int64_t value[REFUSED + 1] = {0};

    for (const struct lane *l = all->lanes; l != NULL; l = l->next) {
        if (!sw_str_starts(l->name, name))
            continue;
        value[LENGTH] += l->length;
        value[REFUSED] += l->refused;
        value[AGE] = l->age > value[AGE] ? l->age : value[AGE];
    }
    return value[what];
}

/* ---- a department's request --------------------------------------------------------------- */

static bool is_full(const struct route_queues *all, struct sw_str name)
{
    return measure(all, name, LENGTH) >= all->router->queue_events;
}

static void put_row(const struct route_batch *b, const struct route_event *e, struct sw_str county,
                    struct sw_buf *rows)
{
    uint64_t subject = subject_of(b->router->queues, e->hash);
    struct sw_buf body = {0};
    struct sw_buf sealed = {0};

    sw_buf_char(&body, b->is_alert ? KIND_ALERT : KIND_EVENT);
    sw_buf_str(&body, e->text);
    sw_cipher_seal(b->router->queues->cipher, b->feed, sw_buf_view(&body), &sealed);
    sw_buf_printf(rows, "%c[\"%.*s\",\"", rows->n == 0 ? '[' : ',', SW_STR_ARG(county));
    sw_hex_put(rows, (struct sw_str){(const char *)&subject, sizeof(subject)});
    sw_buf_cstr(rows, "\",\"");
    sw_base64_put(rows, sw_buf_view(&sealed));
    sw_buf_cstr(rows, "\"]");
    sw_buf_free(&body);
    sw_buf_free(&sealed);
}

/* Appends the unclaimed events if a county's lookup is overdue, since they may be about people whom
 * it has just registered. */
static void put_unclaimed(const struct route_batch *b, struct sw_buf *rows)
{
    struct sw_buf name = {0};

    sw_buf_str(&name, UNCLAIMED);
    for (const struct route_share *s = b->share; s < b->share + b->router->n_counties; s++) {
        if (s->is_unchecked)
            sw_buf_printf(&name, " %s", s->county->code.p);
    }
    for (uint32_t i = 0; name.n > UNCLAIMED.n && i < b->events.n; i++) {
        if (b->events.at[i].outcome == ROUTE_UNCLAIMED && b->events.at[i].by != ROUTE_BY_CODE)
            put_row(b, &b->events.at[i], sw_buf_view(&name), rows);
    }
    sw_buf_free(&name);
}

/* Returns why the share keeps its request from being acknowledged, or NULL. */
static const char *obstacle_of(const struct route_share *s, const struct route_totals *totals)
{
    const struct route_queues *all = s->batch->router->queues;
    bool is_owed = s->sent < s->queue.n;

    if (s->is_unchecked && s->county->hashes == NULL && totals->by_outcome[ROUTE_UNDECIDED] > 0)
        return "no lookup has succeeded yet";
    if (all->db != NULL)
        return is_owed && is_full(all, s->county->code) ? "its queue is full" : NULL;
    if (is_owed || (s->is_unchecked && totals->by_outcome[ROUTE_UNCLAIMED] > 0))
        return s->error.code == SW_OK ? "the lookup takes too long" : s->error.text;
    return NULL;
}

/* Checks that the queue can take all that the counties have not. */
static bool can_keep_rest(const struct route_batch *b)
{
    const struct route_totals totals = route_batch_totals(b);

    for (const struct route_share *s = b->share; s < b->share + b->router->n_counties; s++) {
        const char *obstacle = obstacle_of(s, &totals);

        if (obstacle != NULL) {
            sw_log(SW_LOG_ERROR, "route", "a request must be sent again",
                   "county=%s feed=%.*s error=\"%s\"", s->county->code.p, SW_STR_ARG(b->feed),
                   obstacle);
            return false;
        }
    }
    return totals.by_outcome[ROUTE_UNDECIDED] == 0;
}

static void on_added(void *batch, const struct sw_route_result *result)
{
    struct route_batch *b = batch;

    b->answer(b, result->error == NULL);
}

/* Queues the events that the counties have not taken. */
static void on_attempted(struct route_batch *b)
{
    struct route_queues *all = b->router->queues;
    bool *is_queued = SW_ARENA_ARRAY(&b->arena, bool, b->events.n + 1);
    struct sw_buf rows = {0};

    if (!can_keep_rest(b)) {
        b->answer(b, false);
        return;
    }
    for (const struct route_share *s = b->share; s < b->share + b->router->n_counties; s++) {
        for (uint32_t i = s->sent; i < s->queue.n; i++) {
            put_row(b, &b->events.at[s->queue.at[i]], s->county->code, &rows);
            b->n_queued += !is_queued[s->queue.at[i]];
            is_queued[s->queue.at[i]] = true;
        }
        if (s->sent < s->queue.n)
            lane_of(all, s->county->code, b->feed)->lacks_token = s->lacks_token;
        if (s->is_deferred && s->is_unchecked)
            look_up(&all->lookup[s - b->share]);
    }
    if (!is_full(all, UNCLAIMED))
        put_unclaimed(b, &rows);
    if (rows.n == 0) {
        b->answer(b, true);
        return;
    }
    sw_buf_char(&rows, ']');
    sw_route_db_run(all->db, (struct sw_route_query){SW_ROUTE_ADD, {b->feed, sw_buf_view(&rows)}},
                    on_added, b);
    sw_buf_free(&rows);
}

/* Sends a batch directly to the counties for which no earlier event can be waiting. */
static void on_lanes_checked(void *batch, const struct sw_route_result *result)
{
    struct route_batch *b = batch;

    if (!read_lanes(b->router->queues, result)) {
        b->answer(b, false);
        return;
    }
    for (struct route_share *s = b->share; s < b->share + b->router->n_counties; s++)
        s->is_deferred = is_awaited(s->county);
    for (const struct lane *l = b->router->queues->lanes; l != NULL; l = l->next) {
        if (l->length > 0 && l->county != NULL && sw_str_eq(l->feed, b->feed)) {
            b->share[l->county - b->router->county].is_deferred = true;
            b->share[l->county - b->router->county].lacks_token = l->lacks_token;
        }
    }
    route_batch_send(b, on_attempted);
}

void route_queues_submit(struct route_batch *b, void (*answer)(struct route_batch *b, bool is_safe))
{
    const struct route_queues *all = b->router->queues;

    b->answer = answer;
    if (all->db == NULL)
        route_batch_send(b, on_attempted);
    else if (all->is_open)
        sw_route_db_run(all->db, (struct sw_route_query){.statement = SW_ROUTE_LANES},
                        on_lanes_checked, b);
    else
        answer(b, false);
}

/* ---- delivering --------------------------------------------------------------------------- */

static void send_head(struct lane *l);

static void run_in_lane(struct lane *l, enum sw_route_statement statement, struct sw_str argument,
                        sw_route_done done)
{
    sw_route_db_run(l->all->db, (struct sw_route_query){statement, {l->name, l->feed, argument}},
                    done, l);
}

static struct route_share *share_of(const struct lane *l)
{
    return &l->batch.share[l->county - l->all->router->county];
}

static void on_removed(void *lane, const struct sw_route_result *result)
{
    struct lane *l = lane;

    l->is_sending = false;
    if (result->error == NULL)
        send_head(l);
}

/* Deletes the events that the county has answered. It keeps the refused ones among its rejected
 * inputs. */
static void on_sent(struct route_batch *b)
{
    struct lane *l = SW_CONTAINER(b, struct lane, batch);
    const struct route_share *s = share_of(l);

    l->lacks_token = s->lacks_token;
    record_attempt(&l->backoff, s->error.code != SW_OK);
    if (s->error.code == SW_OK) {
        l->refused += s->refused;
        run_in_lane(l, SW_ROUTE_DELETE, sw_buf_view(&l->ids), on_removed);
    } else {
        sw_log(SW_LOG_WARN, "route", "queued events have to wait", "county=%s feed=%s error=\"%s\"",
               l->name.p, l->feed.p, s->error.text);
        l->is_sending = false;
    }
    route_batch_free(b);
}

/* Adds a row to the lane's batch. Returns false if it is damaged, or must go into the next batch
 * because an alert is sent alone. */
static bool take_row(struct lane *l, const struct sw_route_row *row)
{
    struct route_batch *b = &l->batch;
    struct sw_buf text = {0};
    bool is_intact = sw_cipher_unseal(l->all->cipher, l->feed, row->cell[1], &text);
    struct sw_str body = sw_buf_move(&text, &b->arena);

    if (!is_intact || b->is_alert || (body.p[0] == KIND_ALERT && b->events.n > 0))
        return false;
    *SW_ADD(share_of(l)->queue) = b->events.n;
    if (body.p[0] == KIND_ALERT)
        route_batch_add_alert(b, sw_str_sub(body, 1, body.n));
    else
        route_batch_add(b, sw_str_sub(body, 1, body.n), 0);
    sw_buf_printf(&l->ids, "%s%s", l->ids.n == 0 ? "" : ",", row->cell[0].p);
    return true;
}

static void on_head(void *lane, const struct sw_route_result *result)
{
    struct lane *l = lane;
    size_t n = 0;

    l->is_sending = result->n > 0;
    if (!l->is_sending)
        return;
    route_batch_init(&l->batch, l->all->router, l->feed);
    sw_buf_clear(&l->ids);
    while (n < result->n && take_row(l, &result->row[n]))
        n++;
    if (n > 0) {
        route_share_send(share_of(l), on_sent);
        return;
    }
    sw_log(SW_LOG_ERROR, "route", "a damaged event is set aside", "county=%s feed=%s id=%s",
           l->name.p, l->feed.p, result->row->cell[0].p);
    run_in_lane(l, SW_ROUTE_SET_ASIDE, result->row->cell[0], on_removed);
    route_batch_free(&l->batch);
}

static void on_leased(void *lane, const struct sw_route_result *result)
{
    struct lane *l = lane;

    l->is_sending = result->n > 0;
    if (l->is_sending)
        run_in_lane(l, SW_ROUTE_HEAD, SW_STR(""), on_head);
}

/* Starts to send a lane's first events, if it is time. A lookup that may add earlier events comes
 * first, unless the county refuses lookups. */
static void send_head(struct lane *l)
{
    if (l->is_sending || !is_due(&l->backoff) ||
        (is_awaited(l->county) && l->county->lookup_error.code != SW_EINVALID))
        return;
    l->is_sending = true;
    run_in_lane(l, SW_ROUTE_LEASE, l->all->owner, on_leased);
}

/* ---- polling ------------------------------------------------------------------------------ */

static void start_lookups(struct route_queues *all)
{
    for (struct lookup *l = all->lookup; l < all->lookup + all->router->n_counties; l++) {
        if (l->county->hashes == NULL || is_awaited(l->county))
            look_up(l);
    }
}

static void on_polled(void *queues, const struct sw_route_result *result)
{
    struct route_queues *all = queues;

    all->is_polling = false;
    all->is_open = read_lanes(all, result);
    if (!all->is_open)
        return;
    for (struct lane *l = all->lanes; l != NULL; l = l->next) {
        if (l->county != NULL && l->length > 0)
            send_head(l);
        /* Take an hour's events at once, because this reads the whole lane. */
        if (sw_str_starts(l->name, UNCLAIMED) && l->age >= UNCLAIMED_SECONDS)
            run_in_lane(l, SW_ROUTE_EXPIRE, SW_STR("34 days 23 hours"), NULL);
    }
    start_lookups(all);
}

static void poll_database(struct route_queues *all)
{
    const struct router *r = all->router;

    for (struct route_county *c = r->county; c < r->county + r->n_counties; c++) {
        if (c->hashes == NULL)
            sw_route_db_run(all->db, (struct sw_route_query){SW_ROUTE_LOAD, {c->code}}, on_loaded,
                            c);
    }
    sw_route_db_run(all->db, (struct sw_route_query){.statement = SW_ROUTE_LANES}, on_polled, all);
}

static void on_key(void *queues, const struct sw_route_result *result)
{
    struct route_queues *all = queues;

    all->is_polling = result->n > 0 && sw_str_eq(result->row->cell[0], all->fingerprint);
    if (all->is_polling)
        poll_database(all);
    else if (result->n > 0)
        sw_log(SW_LOG_ERROR, "route", "the queue has another key; copy the first router's",
               "key_file=\"%s\"", all->router->key_file.p);
}

static void on_tick(struct ev_loop *loop, ev_timer *w, int events)
{
    struct route_queues *all = SW_CONTAINER(w, struct route_queues, tick);

    (void)loop;
    (void)events;
    if (all->is_polling)
        return;
    all->is_polling = all->db != NULL;
    if (all->db == NULL) {
        start_lookups(all);
    } else if (all->is_open) {
        poll_database(all);
    } else {
        sw_route_db_run(all->db, (struct sw_route_query){.statement = SW_ROUTE_CREATE}, NULL, NULL);
        sw_route_db_run(all->db, (struct sw_route_query){SW_ROUTE_KEY, {all->fingerprint}}, on_key,
                        all);
    }
}

/* ---- opening and measuring ---------------------------------------------------------------- */

static struct sw_str derive_text(struct router *r, const struct sw_buf *secret, const char *purpose)
{
    struct sw_cipher_key key = sw_key_derive(sw_buf_view(secret), purpose);
    struct sw_buf text = {0};

    sw_hex_put(&text, (struct sw_str){(const char *)key.bytes, sizeof(struct sw_hash_key)});
    return sw_buf_move(&text, &r->arena);
}

static enum sw_code open_database(struct route_queues *all, struct sw_err *err)
{
    struct router *r = all->router;
    struct sw_buf secret = {0};
    enum sw_code rc = sw_file_secret(r->key_file.p, &secret, err);

    if (rc == SW_OK && secret.n < SECRET_LENGTH_MIN)
        rc = sw_fail(err, SW_EINVALID, _("%s: the key needs at least %d random characters"),
                     r->key_file.p, SECRET_LENGTH_MIN);
    if (rc == SW_OK) {
        struct sw_cipher_key key = sw_key_derive(sw_buf_view(&secret), "router queue");

        r->key_text = derive_text(r, &secret, "router lookups");
        r->key = sw_subject_hash_key(r->key_text);
        all->cipher = sw_cipher_new(&key);
        all->subject_key = sw_subject_hash_key(derive_text(r, &secret, "router subjects"));
        all->fingerprint = derive_text(r, &secret, "router fingerprint");
        all->owner = sw_random_hex(&r->arena, sizeof(uint64_t));
        all->db = sw_route_db_open(r->loop, r->database.p, r->password_file.p);
    }
    sw_buf_free(&secret);
    return rc;
}

enum sw_code route_queues_open(struct router *r, struct sw_err *err)
{
    struct route_queues *all = r->queues = SW_ARENA_ARRAY(&r->arena, struct route_queues, 1);

    all->router = r;
    all->lookup = SW_ARENA_ARRAY(&r->arena, struct lookup, r->n_counties);
    for (uint32_t i = 0; i < r->n_counties; i++)
        all->lookup[i] = (struct lookup){.waiter.done = on_lookup, .county = &r->county[i]};
    ev_timer_init(&all->tick, on_tick, 0., TICK_SECONDS);
    ev_timer_start(r->loop, &all->tick);
    if (r->database.n > 0)
        return open_database(all, err);
    sw_log(SW_LOG_WARN, "route", "without database: there is no queue for a stopped county", NULL);
    return SW_OK;
}

void route_queues_close(struct route_queues *all)
{
    sw_http_free(all->router->http);
    all->router->http = NULL;
    ev_timer_stop(all->router->loop, &all->tick);
    sw_route_db_close(all->db);
    sw_cipher_free(all->cipher);
    for (struct lane *l = all->lanes; l != NULL; l = l->next)
        sw_buf_free(&l->ids);
}

bool route_queues_are_ready(const struct route_queues *all)
{
    const struct router *r = all->router;

    for (const struct route_county *c = r->county; c < r->county + r->n_counties; c++) {
        if (c->hashes == NULL || is_full(all, c->code))
            return false;
    }
    return all->db == NULL || all->is_open;
}

static void put_family(struct sw_buf *out, const char *name, const char *help)
{
    sw_buf_printf(out, "# TYPE %s %s\n# HELP %s %s\n", name,
                  sw_str_ends(sw_str(name), SW_STR("_total")) ? "counter" : "gauge", name, help);
}

static void put_single(struct sw_buf *out, const char *name, const char *help, int64_t value)
{
    put_family(out, name, help);
    sw_buf_printf(out, "%s %lld\n", name, (long long)value);
}

static void put_by_county(const struct route_queues *all, struct sw_buf *out, const char *name,
                          const char *help, enum measure what)
{
    const struct router *r = all->router;

    put_family(out, name, help);
    for (uint32_t i = 0; i <= r->n_counties; i++) {
        struct sw_str county = i < r->n_counties ? r->county[i].code : UNCLAIMED;

        sw_buf_printf(out, "%s{county=\"%s\"} %lld\n", name, county.p,
                      (long long)measure(all, county, what));
    }
}

void route_queues_put_metrics(const struct route_queues *all, struct sw_buf *out)
{
    const struct router *r = all->router;
    int64_t n_set_aside = 0;

    for (const struct lane *l = all->lanes; l != NULL; l = l->next) {
        if (l->county == NULL && !sw_str_starts(l->name, UNCLAIMED))
            n_set_aside += l->length;
    }
    put_single(out, "shouwang_route_ready", "1 if /-/ready succeeds.", route_queues_are_ready(all));
    put_single(out, "shouwang_route_queue_limit_events", "The limit for each county.",
               r->queue_events);
    put_single(out, "shouwang_route_set_aside_events", "Queued events that need an operator.",
               n_set_aside);
    put_by_county(all, out, "shouwang_route_queued_events", "Events that wait.", LENGTH);
    put_by_county(all, out, "shouwang_route_queue_age_seconds", "Age of the oldest event.", AGE);
    put_by_county(all, out, "shouwang_route_refused_late_total",
                  "Queued events that the county has refused.", REFUSED);
    put_family(out, "shouwang_route_hashes_known", "1 if a lookup has ever succeeded.");
    for (uint32_t i = 0; i < r->n_counties; i++)
        sw_buf_printf(out, "shouwang_route_hashes_known{county=\"%s\"} %d\n", r->county[i].code.p,
                      r->county[i].hashes != NULL);
}
