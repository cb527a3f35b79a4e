/* gaps.c - tracks missing sequence numbers of publishers that number their events (the CloudEvents
 * `sequence` attribute).
 *
 * Duplicates and rejected events also use up numbers but are not in the log, so the gaps cannot be
 * derived from the log. Each publisher has a row instead, which is committed with the events that
 * changed it. */
#include "base/os/log.h"
#include "base/ranges.h"
#include "base/text/utf8.h"
#include "core/model/events/row_change.h"
#include "entrance_internal.h"
#include <shouwang/base/mem.h>
#include <stdlib.h>

enum {
    PUBLISHERS_MAX = 1000, /* the most publishers per feed whose sequence numbers are tracked */
    NAME_MAX_BYTES = 256,
    /* The most ranges of missing sequence numbers per feed. At this limit, a number that arrives in
     * the middle of a range is not removed from it, because that would split the range. */
    GAPS_MAX = 4096
};

/* The largest sequence number. Eleven digits could be a phone number, which must not be stored. */
#define NUMBER_MAX INT64_C(9999999999)

/* The sequence numbers that have not arrived from one publisher, that is, a sender that numbers its
 * events. */
struct gaps {
    /* the database row with the sequence numbers that are missing from a sender's events, as last
     * committed; `row.missing` points into `text` */
    struct sw_gaps_row row;
    struct sw_buf text;
    /* the sequence numbers of the sender's events that have not arrived, including changes not yet
     * committed */
    struct sw_ranges missing;
    int64_t lost;
    /* true if the set of missing event sequence numbers has changed and must be stored with the
     * next commit */
    bool is_changed;
};

static struct gaps *find(const struct sw_service *p, struct sw_str feed, struct sw_str publisher)
{
    for (size_t i = p->gaps.n; i-- > 0;) {
        struct gaps *g = &p->gaps.at[i];

        if (sw_str_eq(g->row.publisher, publisher) && sw_str_eq(g->row.feed, feed))
            return g;
    }
    return NULL;
}

static void set_committed(struct gaps *g, const struct sw_gaps_row *row)
{
    sw_buf_clear(&g->text);
    sw_buf_str(&g->text, row->missing);
    g->row.missing = sw_buf_view(&g->text);
    g->row.open = row->open;
    g->row.lost = row->lost;
}

void sw_service_gaps_load(void *service, const struct sw_gaps_row *row)
{
    struct sw_service *p = service;
    struct gaps *g = SW_ADD(p->gaps);

    *g = (struct gaps){.row = {.feed = sw_service_feed(p, row->feed)->name,
                               .publisher = sw_arena_str(&p->names, row->publisher)},
                       .lost = row->lost};
    set_committed(g, row);
    sw_ranges_read(&g->missing, row->missing);
}

/* Checks that a publisher's name is safe to show in lists and logs: short, valid UTF-8, and free of
 * control characters. */
static bool is_name(struct sw_str s)
{
    bool good = s.n > 0 && s.n <= NAME_MAX_BYTES && sw_utf8_check(s) == s.n;

    for (size_t i = 0; good && i < s.n; i++)
        good = (unsigned char)s.p[i] >= ' ';
    return good;
}

/* Returns the record of a publisher's missing sequence numbers, creating it if the publisher is
 * new. Returns NULL if the name is invalid or the feed has too many publishers. */
static struct gaps *follow(struct sw_service *p, struct sw_str feed, struct sw_str publisher)
{
    struct gaps *g = find(p, feed, publisher);
    size_t n = 0;

    if (g != NULL || !is_name(publisher))
        return g;
    for (size_t i = 0; i < p->gaps.n; i++)
        n += sw_str_eq(p->gaps.at[i].row.feed, feed);
    if (n >= PUBLISHERS_MAX) {
        sw_log(SW_LOG_WARN, "intake", "too many publishers to see their gaps", "feed=%.*s",
               SW_STR_ARG(feed));
        return NULL;
    }
    sw_service_gaps_load(p, &(struct sw_gaps_row){feed, publisher, SW_STR("1-"), 0, 0});
    return &p->gaps.at[p->gaps.n - 1];
}

static size_t gaps_of(const struct sw_service *p, struct sw_str feed)
{
    size_t n = 0;

    for (size_t i = 0; i < p->gaps.n; i++)
        n += sw_str_eq(p->gaps.at[i].row.feed, feed) ? p->gaps.at[i].missing.n - 1 : 0;
    return n;
}

/* Returns the event's sequence number, or 0 if it has no valid one. A number with many leading
 * zeros may have been mistaken for personal data and pseudonymised, so it is then read from the
 * original body. */
static int64_t number_of(const struct sw_json *pseudonymised, struct sw_str original)
{
    struct sw_arena arena = {0};
    struct sw_str text = sw_json_word(pseudonymised, "sequence");
    struct sw_json *event;
    struct sw_err err;
    int64_t n = 0;

    if (text.n > 0 && !sw_str_int(text, &n) &&
        sw_json_parse(&arena, original, &event, &err) == SW_OK)
        sw_str_int(sw_json_word(event, "sequence"), &n);
    sw_arena_free(&arena);
    return n > 0 && n <= NUMBER_MAX ? n : 0;
}

/* Removes the number `n` from those that are missing from a publisher. `g` may be NULL. */
static void mark_received(struct sw_service *p, struct sw_str feed, struct gaps *g, int64_t n)
{
    const struct sw_range *r = g == NULL ? NULL : sw_ranges_find(&g->missing, n);

    if (r == NULL || (r->first < n && n < r->last && gaps_of(p, feed) >= GAPS_MAX))
        return;
    if (r->last == SW_RANGE_OPEN && r->first < n) {
        sw_service_feed(p, feed)->skipped += (uint64_t)(n - r->first);
        sw_log(SW_LOG_WARN, "intake", "a gap", "feed=%.*s first=%lld last=%lld publisher=\"%s\"",
               SW_STR_ARG(feed), (long long)r->first, (long long)n - 1, g->row.publisher.p);
    }
    sw_ranges_remove(&g->missing, n, n);
    g->is_changed = p->open->has_gaps = true;
}

static void note_event(struct sw_service *p, const struct sw_offer *o, int64_t n)
{
    struct sw_str name;

    if (n == 0)
        return;
    name = sw_json_text(o->tree, "publisher");
    mark_received(p, o->feed,
                  follow(p, o->feed, name.n > 0 ? name : sw_json_text(o->tree, "source")), n);
}

/* Expects the numbers from `first` on. Those that were missing before count as lost. */
static void count_from(struct gaps *g, int64_t first)
{
    g->lost += sw_ranges_count(&g->missing);
    g->missing.n = 0;
    sw_ranges_add(&g->missing, first, SW_RANGE_OPEN);
}

/* Returns the highest number since the counter last began. */
static int64_t highest_of(const struct gaps *g)
{
    return g->missing.at[g->missing.n - 1].first - 1;
}

/* Checks whether a new message with this number would show that its counter has begun again. */
static bool may_restart(const struct gaps *g, int64_t n)
{
    return (n <= SW_RESTART_MAX || sw_sequence_is_far_below(n, highest_of(g))) &&
           sw_ranges_find(&g->missing, n) == NULL;
}

int64_t sw_entrance_counted(const struct incoming *in, const struct sw_feed_rows *m)
{
    const struct gaps *g;

    /* Numbers are noted when the whole input is answered. */
    if (in->offer.is_retry || m != in->messages || m->sequence <= 0)
        return 0;
    g = find(in->service, in->offer.feed,
             sw_service_pseudonymise(in->service, m->counter, in->arena));
    if (g == NULL || sw_sequence_is_far_below(highest_of(g), m->sequence))
        return 0;
    return may_restart(g, m->sequence) || m->sequence > highest_of(g) ? m->sequence : highest_of(g);
}

/* Notes the number of a feed's own message. Its sender has begun to count before the county
 * subscribed, and may begin again: a new message then has a low number that has come before. A
 * repeat from before that must not make all the numbers up to its own look missing. */
static void note_message(const struct incoming *in, const struct sw_feed_rows *m)
{
    struct sw_service *p = in->service;
    const struct sw_offer *o = &in->offer;
    struct sw_str name;
    struct gaps *g;
    bool is_first;

    if (m->sequence <= 0 || m->sequence > NUMBER_MAX)
        return;
    name = sw_service_pseudonymise(p, m->counter, in->arena);
    g = find(p, o->feed, name);
    if (g != NULL && in->is_repeat && sw_sequence_is_far_below(highest_of(g), m->sequence))
        return;
    is_first = g == NULL || (in->has_news && !o->is_retry && may_restart(g, m->sequence));
    if (g == NULL)
        g = follow(p, o->feed, name);
    if (g != NULL && is_first)
        count_from(g, m->sequence);
    mark_received(p, o->feed, g, m->sequence);
}

enum stage_result sw_entrance_note_sequence(struct incoming *in)
{
    const struct sw_offer *o = &in->offer;
    const bool is_resolved = sw_service_count_unresolved(in->service, o) == in->unresolved;

    if (in->is_text && o->tree != NULL && is_resolved)
        note_event(in->service, o, number_of(o->tree, in->original));
    /* A message whose sender gets no answer is listed whole, so it is not missing either. */
    for (size_t i = 0; i < in->n_messages && (is_resolved || sw_offer_has_no_ack(o)); i++)
        note_message(in, &in->messages[i]);
    return STAGE_GO_ON;
}

void sw_service_give_up(struct sw_service *p, struct sw_str feed, struct sw_str publisher,
                        int64_t before)
{
    struct gaps *g = before > 1 && before <= NUMBER_MAX + 1 ? follow(p, feed, publisher) : NULL;
    int64_t n = g == NULL ? 0 : sw_ranges_remove(&g->missing, 1, before - 1);

    if (n == 0)
        return;
    sw_log(SW_LOG_ERROR, "intake", "events are lost", "feed=%.*s events=%lld publisher=\"%s\"",
           SW_STR_ARG(feed), (long long)n, g->row.publisher.p);
    g->lost += n;
    g->is_changed = p->open->has_gaps = true;
    sw_service_flush_if_sync(p);
}

void sw_service_gaps_put(struct sw_service *p, struct batch *b)
{
    for (size_t i = 0; i < p->gaps.n && b->has_gaps; i++) {
        struct gaps *g = &p->gaps.at[i];
        struct sw_buf text = {0};

        if (!g->is_changed)
            continue;
        g->is_changed = false;
        sw_ranges_put(&g->missing, &text);
        *SW_ADD(b->gaps) =
            (struct sw_gaps_row){g->row.feed, g->row.publisher, sw_buf_move(&text, &b->arena),
                                 sw_ranges_count(&g->missing), g->lost};
    }
}

void sw_service_gaps_committed(struct sw_service *p, const struct batch *b)
{
    for (size_t i = 0; i < b->gaps.n; i++) {
        struct gaps *g = find(p, b->gaps.at[i].feed, b->gaps.at[i].publisher);

        SW_ASSERT(g != NULL);
        set_committed(g, &b->gaps.at[i]);
    }
}

struct sw_str sw_service_missing(const struct sw_service *p, struct sw_str feed,
                                 struct sw_str publisher)
{
    const struct gaps *g = find(p, feed, publisher);

    return g == NULL ? SW_STR("1-") : g->row.missing;
}

const struct sw_gaps_row *sw_service_gaps(const struct sw_service *p, size_t i)
{
    return i < p->gaps.n ? &p->gaps.at[i].row : NULL;
}

void sw_service_gaps_free(struct sw_service *p)
{
    for (size_t i = 0; i < p->gaps.n; i++) {
        free(p->gaps.at[i].missing.at);
        sw_buf_free(&p->gaps.at[i].text);
    }
    free(p->gaps.at);
}
