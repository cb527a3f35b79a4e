/* batch.c - finds the counties of each event, and sends each county its share.
 *
 * An attempt has three steps: fetch the hashes that are missing or too old, assign the events, and
 * send all shares in parallel. Within a share, one request follows the other, so that a county gets
 * its events in their original order. */
#include "base/clock.h"
#include "interface/web/httpd.h"
#include "office/import/layout.h"
#include "route.h"
#include <shouwang/base/pseudonym.h>
#include <shouwang/model/event.h>
#include <stdlib.h>

enum {
    EVENTS_PER_REQUEST = 500,
    /* a request takes no further event beyond this many bytes, so that any event still fits */
    REQUEST_BYTES = SW_HTTPD_BODY_MAX - 2 * SW_EVENT_BYTES_MAX
};

void route_batch_init(struct route_batch *b, struct router *r, struct sw_str feed)
{
    *b = (struct route_batch){r, feed, sw_monotonic(), .n_unknown = SW_NONE};
    b->share = SW_ARENA_ARRAY(&b->arena, struct route_share, r->n_counties);
    for (uint32_t i = 0; i < r->n_counties; i++)
        b->share[i] = (struct route_share){.batch = b, .county = &r->county[i]};
}

void route_batch_free(struct route_batch *b)
{
    for (uint32_t i = 0; i < b->router->n_counties; i++) {
        free(b->share[i].queue.at);
        free(b->share[i].is_queued);
    }
    free(b->events.at);
    sw_arena_free(&b->arena);
    sw_arena_free(&b->scratch);
}

/* ---- reading events ----------------------------------------------------------------------- */

static void refuse(struct route_event *e, const char *reason, const char *detail)
{
    e->outcome = ROUTE_REFUSED;
    e->reason = reason;
    e->detail = detail;
}

/* Copies the county's digits of an area code to e->code. Returns false if `area` is no code. */
static bool read_code(struct route_event *e, struct sw_str area)
{
    int64_t number;

    if (area.n < ROUTE_CODE_DIGITS || !sw_str_int(area, &number) || area.p[0] < '1')
        return false;
    memcpy(e->code, area.p, ROUTE_CODE_DIGITS);
    return true;
}

/* Reads the subject area/CODE. The code of a city or province is shortened to 4 or 2 digits. */
static void read_area(struct route_event *e, struct sw_str area)
{
    if (!read_code(e, area)) {
        refuse(e, "unroutable", _("the router needs the area's code, not its name"));
        return;
    }
    while (area.n > 2 && sw_str_drop_end(&area, "0")) {}
    area.n += area.n % 2;
    e->is_wide_area = area.n < ROUTE_CODE_DIGITS;
    if (e->is_wide_area)
        e->code[area.n] = '\0';
}

/* Reads a subject that is a person or household. */
static void read_resident(struct route_batch *b, struct route_event *e, const struct sw_json *event)
{
    struct sw_str id = sw_json_text(event, "subject");
    bool names_county = read_code(e, sw_json_word(event, "personarea"));
    char idno[SW_IDNO_SIZE];

    if (sw_str_drop_front(&id, "household/")) {
        e->by = ROUTE_BY_HOUSEHOLD;
        e->hash = sw_subject_hash(b->router->key, SW_HASHED_HOUSEHOLD, id);
    } else if (sw_str_drop_front(&id, SW_IDNO_SUBJECT "/") &&
               sw_idno_read(sw_layout_normalise(&b->scratch, id), SW_DAY_NEVER, idno) ==
                   SW_IDNO_GOOD) {
        e->by = ROUTE_BY_IDNO;
        e->hash = sw_subject_hash(b->router->key, SW_HASHED_IDNO, sw_str(idno));
    } else if (!names_county) {
        refuse(e, "unroutable",
               _("the county cannot be found without a valid identity number, a household's "
                 "number, or an area code in personarea"));
    }
    b->needs_lookup |= e->by != ROUTE_BY_CODE;
}

/* Appends an event with this subject and without its sequence number, in which each county would
 * see gaps. */
static void put_rewritten(const struct sw_json *event, struct sw_str subject, struct sw_buf *out)
{
    struct sw_jw w = {.out = out};

    sw_jw_object(&w);
    for (const struct sw_json *m = event->first; m != NULL; m = m->next) {
        if (sw_str_is(m->key, "subject")) {
            sw_jw_member(&w, "subject", subject);
        } else if (!sw_str_is(m->key, "sequence") && !sw_str_is(m->key, "publisher")) {
            sw_jw_key_str(&w, m->key);
            sw_jw_value(&w, m);
        }
    }
    sw_jw_end(&w);
}

const struct sw_json *route_batch_add(struct route_batch *b, struct sw_str text, uint32_t line)
{
    struct route_event *e = SW_ADD(b->events);
    struct sw_buf rewritten = {0};
    struct sw_str type, subject;
    struct sw_json *event;

    *e = (struct route_event){.text = text, .line = line, .by = ROUTE_BY_CODE};
    sw_arena_reset(&b->scratch);
    if (text.n > SW_EVENT_BYTES_MAX || sw_json_parse(&b->scratch, text, &event, NULL) != SW_OK) {
        refuse(e, sw_refusal_name(SW_REFUSED_NOT_JSON),
               _("expected a JSON object of at most 64 KiB"));
        return NULL;
    }
    type = sw_json_text(event, "type");
    subject = sw_json_text(event, "subject");
    e->is_reversal = sw_json_text(event, "reverses").n > 0;
    if (sw_json_get(event, "sequence") != NULL) {
        put_rewritten(event, subject, &rewritten);
        e->text = sw_buf_move(&rewritten, &b->arena);
    }
    if (sw_str_is(type, SW_BATCH_CLOSED))
        refuse(e, "unroutable",
               _("the router does not count rows across requests; hand in a whole list as a file"));
    else if (sw_str_starts(type, SW_STR("registry.")))
        refuse(e, "unroutable", _("each county keeps its own register; send this to the county"));
    else if (sw_str_drop_front(&subject, "area/"))
        read_area(e, subject);
    else if (!sw_str_is(type, SW_HEARTBEAT) || !sw_str_starts(subject, SW_STR("feed/")))
        read_resident(b, e, event);
    return event;
}

void route_batch_add_alert(struct route_batch *b, struct sw_str text)
{
    *SW_ADD(b->events) = (struct route_event){.text = text, .by = ROUTE_BY_CODE};
    b->is_alert = true;
}

/* ---- assigning events to counties --------------------------------------------------------- */

/* The counties that are found for one event, as indexes. */
struct found {
    uint32_t *county;
    uint32_t n;
};

static void find_by_hash(const struct route_batch *b, uint64_t hash, struct found *found)
{
    for (uint32_t i = 0; i < b->router->n_counties; i++) {
        if (route_county_has(b->share[i].county, hash))
            found->county[found->n++] = i;
    }
}

static void find_by_code(const struct route_batch *b, const char *code, struct found *found)
{
    for (uint32_t i = 0; i < b->router->n_counties; i++) {
        if (sw_str_starts(b->share[i].county->code, sw_str(code)))
            found->county[found->n++] = i;
    }
}

/* Finds the counties of an event about a person: those where the person lives, or else lived, or
 * else is said to live. A reversal also goes to former counties, which may hold the original. */
static enum route_outcome find_person(const struct route_batch *b, const struct route_event *e,
                                      struct found *found)
{
    bool is_shared;

    find_by_hash(b, e->hash, found);
    is_shared = found->n > 1;
    if (found->n == 0 && b->n_unknown > 0)
        return ROUTE_UNDECIDED;
    if (found->n == 0 || e->is_reversal)
        find_by_hash(b, e->hash | SW_HASH_FORMER, found);
    if (found->n == 0 && e->code[0] != '\0')
        find_by_code(b, e->code, found);
    return is_shared ? ROUTE_SHARED : ROUTE_ASSIGNED;
}

/* Finds the county of an event about a household. Two counties may use the same number for
 * different families, so the event never goes to both. */
static enum route_outcome find_household(const struct route_batch *b, const struct route_event *e,
                                         struct found *found)
{
    if (b->n_unknown > 0)
        return ROUTE_UNDECIDED;
    find_by_hash(b, e->hash, found);
    if (found->n == 0)
        find_by_hash(b, e->hash | SW_HASH_FORMER, found);
    return found->n > 1 ? ROUTE_REFUSED : ROUTE_ASSIGNED;
}

static void enqueue(struct route_share *s, uint32_t index)
{
    if (s->is_queued == NULL)
        s->is_queued = sw_calloc(s->batch->events.n / 8 + 1, 1);
    if ((s->is_queued[index / 8] & 1U << index % 8) == 0)
        *SW_ADD(s->queue) = index;
    s->is_queued[index / 8] |= (uint8_t)(1U << index % 8);
}

/* Queues an event for its counties. `found` is empty, with space for each county twice. */
static void assign(struct route_batch *b, uint32_t index, struct found found)
{
    struct route_event *e = &b->events.at[index];
    enum route_outcome outcome = ROUTE_ASSIGNED;

    if (e->outcome == ROUTE_REFUSED && !e->is_sent)
        return;
    switch (e->by) {
    case ROUTE_BY_IDNO: outcome = find_person(b, e, &found); break;
    case ROUTE_BY_HOUSEHOLD: outcome = find_household(b, e, &found); break;
    case ROUTE_BY_CODE: find_by_code(b, e->code, &found); break;
    }
    if (outcome == ROUTE_REFUSED) {
        refuse(e, "unroutable",
               _("several counties have a household with this number; give an identity number"));
        return;
    }
    if (e->outcome != ROUTE_REFUSED)
        e->outcome = outcome == ROUTE_ASSIGNED && found.n == 0 ? ROUTE_UNCLAIMED : outcome;
    for (uint32_t i = 0; i < found.n; i++)
        enqueue(&b->share[found.county[i]], index);
}

/* Fills the shares by the hashes at hand, unless no further county's have arrived since the last
 * call. */
static void assign_all(struct route_batch *b)
{
    uint32_t n_unknown = 0;
    struct found found = {0};

    for (uint32_t i = 0; b->needs_lookup && i < b->router->n_counties; i++) {
        n_unknown += b->share[i].county->hashes == NULL;
        b->share[i].is_unchecked = !route_has_hashes(b->share[i].county, b->arrived);
    }
    if (n_unknown == b->n_unknown)
        return;
    b->n_unknown = n_unknown;
    found.county = sw_calloc(b->router->n_counties, 2 * sizeof(uint32_t));
    for (uint32_t i = 0; i < b->events.n; i++)
        assign(b, i, found);
    free(found.county);
}

/* ---- sending ------------------------------------------------------------------------------ */

static struct route_event *event_in_flight(const struct route_share *s, uint32_t i)
{
    return &s->batch->events.at[s->queue.at[s->sent + i]];
}

/* Appends an event for one county. An event about its city or province becomes one about the county
 * itself, because no register holds the larger areas. */
static void put_event(const struct route_share *s, const struct route_event *e, struct sw_buf *out)
{
    struct sw_arena *scratch = &s->batch->scratch;
    struct sw_json *event;

    sw_arena_reset(scratch);
    if (e->is_wide_area && sw_json_parse(scratch, e->text, &event, NULL) == SW_OK)
        put_rewritten(event, sw_arena_printf(scratch, "area/%s000000", s->county->code.p), out);
    else
        sw_buf_str(out, e->text);
}

/* Counts a county's response. Returns false unless it accounts for every event of the request. */
static bool count_response(struct route_share *s, const struct sw_json *body)
{
    struct sw_arena *arena = &s->batch->arena;
    int64_t stored = (uint32_t)sw_json_int(body, "stored");
    int64_t repeated = (uint32_t)sw_json_int(body, "repeated");
    int64_t refused = (uint32_t)sw_json_int(body, "refused");

    if (stored + repeated + refused != s->in_flight)
        return false;
    for (const struct sw_json *e = sw_json_first(body, "errors"); e != NULL; e = e->next) {
        uint32_t index = (uint32_t)sw_json_int(e, "index");
        struct sw_str detail = sw_json_text(e, "detail");

        if (index >= s->in_flight)
            return false;
        refuse(event_in_flight(s, index), sw_arena_str(arena, sw_json_text(e, "reason")).p,
               sw_arena_printf(arena, "%s: %.*s", s->county->code.p, SW_STR_ARG(detail)).p);
    }
    for (uint32_t i = 0; i < s->in_flight; i++)
        event_in_flight(s, i)->is_sent = true;
    s->stored += stored;
    s->repeated += repeated;
    s->refused += refused;
    s->waiting += (uint32_t)sw_json_int(body, "waiting");
    s->sent += s->in_flight;
    return true;
}

/* Counts a county's response to an alert, of which it makes any number of events. Returns false
 * unless the response is final. */
static bool count_alert(struct route_share *s, int status, const struct sw_json *body)
{
    const struct sw_json *error = sw_json_first(body, "errors");
    struct sw_str detail = sw_json_text(error == NULL ? body : error, "detail");

    if (detail.n > 0 && (status == 400 || status == 403 || status == 413 || status == 422)) {
        refuse(
            event_in_flight(s, 0), "bad_alert",
            sw_arena_printf(&s->batch->arena, "%s: %.*s", s->county->code.p, SW_STR_ARG(detail)).p);
        s->refused++;
    } else if (status != 202 || body == NULL) {
        return false;
    }
    s->stored += (uint32_t)sw_json_int(body, "stored");
    s->repeated += (uint32_t)sw_json_int(body, "repeated");
    s->sent++;
    return true;
}

static void end_share(struct route_batch *b)
{
    if (--b->n_busy == 0)
        b->done(b);
}

static void continue_share(struct route_share *s);

static void on_response(void *share, const struct sw_http_result *result)
{
    struct route_share *s = share;
    const struct sw_json *body = route_response(result, &s->batch->scratch);

    if (s->batch->is_alert ? !count_alert(s, result->status, body) : !count_response(s, body))
        route_failure(result, &s->error);
    s->lacks_token = s->error.code != SW_OK && result->status == 401;
    continue_share(s);
}

/* Sends the next events of a share. Returns false, with s->error set, if that is impossible. */
static bool send_next(struct route_share *s)
{
    struct route_request request = {s->batch->feed, "/events",
                                    .content_type = SW_STR("application/cloudevents-batch+json"),
                                    .timeout = s->batch->timeout};
    struct sw_buf body = {0};
    bool is_started;

    if (s->batch->is_alert) {
        request.content_type = SW_STR("application/cap+xml");
        request.body = event_in_flight(s, 0)->text;
        return route_send(s->county, request, on_response, s, &s->error);
    }
    for (s->in_flight = 0; s->sent + s->in_flight < s->queue.n &&
                           s->in_flight < EVENTS_PER_REQUEST && body.n < REQUEST_BYTES;
         s->in_flight++) {
        sw_buf_char(&body, body.n == 0 ? '[' : ',');
        put_event(s, event_in_flight(s, s->in_flight), &body);
    }
    sw_buf_char(&body, ']');
    request.body = sw_buf_view(&body);
    is_started = route_send(s->county, request, on_response, s, &s->error);
    sw_buf_free(&body);
    return is_started;
}

static void continue_share(struct route_share *s)
{
    if (s->is_deferred || s->error.code != SW_OK || s->sent == s->queue.n) {
        end_share(s->batch);
    } else if (!send_next(s)) {
        s->lacks_token = true;
        end_share(s->batch);
    }
}

void route_share_send(struct route_share *s, void (*done)(struct route_batch *batch))
{
    s->batch->done = done;
    s->batch->n_busy = 1;
    continue_share(s);
}

/* Starts the shares after the last lookup. Here and in route_batch_send(), n_busy starts one too
 * high, so that the step cannot end, and the batch be freed, in the middle of the loop. */
static void end_lookup(struct route_batch *b)
{
    if (--b->n_busy > 0)
        return;
    ev_timer_stop(b->router->loop, &b->lookup_deadline);
    assign_all(b);
    b->n_busy = b->router->n_counties + 1;
    for (uint32_t i = 0; i < b->router->n_counties; i++)
        continue_share(&b->share[i]);
    end_share(b);
}

static void on_lookup(struct route_waiter *waiter)
{
    struct route_share *s = SW_CONTAINER(waiter, struct route_share, waiter);

    s->error = s->county->lookup_error;
    end_lookup(s->batch);
}

/* Goes on without the counties whose hashes have not arrived in time. */
static void on_lookup_deadline(struct ev_loop *loop, ev_timer *w, int events)
{
    struct route_batch *b = SW_CONTAINER(w, struct route_batch, lookup_deadline);

    (void)loop;
    (void)events;
    for (struct route_share *s = b->share; s < b->share + b->router->n_counties; s++)
        s->is_deferred |= route_stop_waiting(s->county, &s->waiter);
    b->n_busy = 1;
    end_lookup(b);
}

void route_batch_send(struct route_batch *b, void (*done)(struct route_batch *batch))
{
    b->done = done;
    b->n_busy = 1;
    ev_timer_init(&b->lookup_deadline, on_lookup_deadline, (double)b->timeout / SW_SECOND, 0.);
    if (b->timeout > 0)
        ev_timer_start(b->router->loop, &b->lookup_deadline);
    for (struct route_share *s = b->share; s < b->share + b->router->n_counties; s++) {
        s->error = (struct sw_err){.code = SW_OK};
        if (s->is_deferred || !b->needs_lookup || route_has_hashes(s->county, b->arrived))
            continue;
        b->n_busy++;
        s->waiter.done = on_lookup;
        route_look_up(s->county, &s->waiter);
    }
    end_lookup(b);
}

/* ---- results ------------------------------------------------------------------------------ */

void route_batch_refuse_rest(struct route_batch *b)
{
    for (uint32_t i = 0; i < b->events.n; i++) {
        if (b->events.at[i].outcome == ROUTE_UNCLAIMED)
            refuse(&b->events.at[i], "unroutable",
                   _("no county is known to have this subject; send it again under person-idno/ "
                     "with the village's code in personarea, or notify the county yourself"));
    }
    for (const struct route_share *s = b->share; s < b->share + b->router->n_counties; s++) {
        for (uint32_t i = s->sent; s->lacks_token && i < s->queue.n; i++)
            refuse(&b->events.at[s->queue.at[i]], "county_token",
                   sw_arena_printf(
                       &b->arena,
                       _("county %s does not accept the router's token for this feed; the event is "
                         "queued until the city renews it, so phone the county if it is urgent"),
                       s->county->code.p)
                       .p);
    }
}

struct route_totals route_batch_totals(const struct route_batch *b)
{
    struct route_totals all = {0};

    for (uint32_t i = 0; i < b->events.n; i++)
        all.by_outcome[b->events.at[i].outcome]++;
    for (const struct route_share *s = b->share; s < b->share + b->router->n_counties; s++) {
        all.stored += s->stored;
        all.repeated += s->repeated;
        all.waiting += s->waiting;
    }
    return all;
}
