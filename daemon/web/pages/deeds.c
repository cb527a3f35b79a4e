/* deeds.c - the pages' door: whatever they change is an event like any other, and a request is
 * answered only when its events are on disk. */
#include "request.h"

enum { AT_DOOR_MAX = 200 }; /* requests that wait for room; their clients may be long gone */

static struct sw_deed *add(struct sw_request *r, struct sw_str subject)
{
    struct sw_deed *d = SW_ARENA_NEW(&r->arena, struct sw_deed);

    d->request = r;
    d->subject = subject;
    *(r->last == NULL ? &r->deeds : &r->last->next) = d;
    r->last = d;
    return d;
}

void sw_deed_refuse(struct sw_request *r, struct sw_str subject, const char *why)
{
    add(r, subject)->refused = sw_str(why);
}

struct sw_deed *sw_deed(struct sw_request *r, const char *type, struct sw_str subject,
                        struct sw_str by, const struct sw_json *data, struct sw_str once)
{
    struct sw_deed *d = add(r, subject);
    struct sw_buf body = {0};
    struct sw_jw w = {.out = &body};

    sw_jw_object(&w);
    sw_jw_member(&w, "specversion", SW_STR("1.0"));
    sw_jw_member(&w, "source", SW_STR("pages"));
    sw_jw_member(&w, "type", sw_str(type));
    sw_jw_member(&w, "subject", subject);
    sw_jw_key(&w, "data");
    sw_jw_object(&w);
    if (by.n > 0)
        sw_jw_member(&w, "by", by);
    for (const struct sw_json *m = data == NULL ? NULL : data->first; m != NULL; m = m->next) {
        sw_jw_key_str(&w, m->key);
        sw_jw_value(&w, m);
    }
    sw_jw_end(&w);
    d->id = sw_sign(r, "deed %s %s %s", r->viewer.id.p, body.p, sw_arena_str(&r->arena, once).p);
    sw_jw_member(&w, "id", d->id);
    sw_jw_end(&w);
    d->by = sw_arena_str(&r->arena, by);
    d->body = sw_buf_move(&body, &r->arena);
    return d;
}

/* One less to wait for: a deed, or the door itself. */
static void count_down(struct sw_request *r)
{
    struct sw_request **link = &r->pages->waiting;

    if (--r->unanswered > 0)
        return;
    while (*link != NULL && *link != r)
        link = &(*link)->next_waiting;
    if (*link != NULL)
        *link = r->next_waiting;
    r->has_failed |= r->pages->query == NULL;
    for (const struct sw_deed *d = r->deeds; d != NULL && r->then == NULL; d = d->next)
        r->has_failed |= d->refused.n > 0; /* a trace: nothing is shown without it */
    if (r->then != NULL && !r->has_failed)
        r->status = r->then(r);
    sw_answer(r);
}

static void on_ack(void *ctx, uint64_t token, const struct sw_ack *a)
{
    struct sw_deed *d = (struct sw_deed *)(uintptr_t)token;

    (void)ctx;
    if (a->kind == SW_ACK_REFUSED || a->kind == SW_ACK_STORED)
        d->refused = sw_arena_str(&d->request->arena, a->text);
    d->is_repeat = a->kind == SW_ACK_REPEATED;
    d->request->has_failed |= a->kind == SW_ACK_LATER;
    count_down(d->request);
}

/* False: the part has no room, and calls again. */
static bool push(struct sw_pages *p, struct sw_request *r)
{
    for (; r->unsent != NULL && p->query != NULL; r->unsent = r->unsent->next) {
        const struct sw_offer offer = {.source = &p->source,
                                       .token = (uintptr_t)r->unsent,
                                       .kind = SW_IN_EVENT,
                                       .body = r->unsent->body};

        if (offer.body.n == 0)
            continue;
        r->unanswered++;
        if (!sw_service_push(p->api->service, &offer)) {
            r->unanswered--;
            return false;
        }
    }
    return true;
}

static void go_on(void *ctx)
{
    struct sw_pages *p = ctx;

    while (p->at_door != NULL && push(p, p->at_door)) {
        struct sw_request *r = p->at_door;

        p->at_door = r->next;
        count_down(r);
    }
}

void sw_finish(struct sw_request *r, int status)
{
    struct sw_request **end = &r->pages->at_door;
    size_t n = 0;

    r->status = status;
    r->unanswered = 1;
    for (; *end != NULL && r->deeds != NULL; end = &(*end)->next)
        r->has_failed |= ++n == AT_DOOR_MAX;
    r->has_failed |= r->deeds != NULL && status < 400 && sw_store_is_full(r->pages);
    if (r->deeds == NULL || r->has_failed || status >= 400) {
        count_down(r);
        return;
    }
    r->next_waiting = r->pages->waiting;
    r->pages->waiting = r;
    r->unsent = r->deeds;
    *end = r;
    go_on(r->pages);
}

/* Tells waiting clients that the disk is full, before their request times out. Their events stay
 * queued, and sending them again does no harm. */
static void on_stall(struct ev_loop *loop, ev_timer *w, int revents)
{
    struct sw_pages *p = w->data;

    (void)loop;
    (void)revents;
    if (p->waiting == NULL || !sw_store_is_full(p))
        return;
    for (struct sw_request *r = p->waiting; r != NULL; r = r->next_waiting) {
        r->has_failed = true;
        sw_answer_early(r);
    }
}

void sw_deeds_begin(struct sw_pages *p)
{
    ev_timer_init(&p->stall, on_stall, 1., 1.);
    p->stall.data = p;
    ev_timer_start(p->api->loop, &p->stall);
    p->source = (struct sw_source){.name = "pages", .ctx = p, .ack = on_ack, .resume = go_on};
}
