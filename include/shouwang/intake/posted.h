/* posted.h - what is posted over HTTP, as events in the form that every door offers them in.
 * Layer: intake. Pure: from bytes to texts. What an event says is checked where all are. */
#ifndef SHOUWANG_INTAKE_POSTED_H
#define SHOUWANG_INTAKE_POSTED_H

#include <shouwang/engine/warnings.h>
#include <shouwang/model/registry.h>

#define SW_POSTED_MAX 1000 /* events of one request */

/* Zero is empty. Texts are in the arena, which is the owner's to free, or point into the body. */
struct sw_posted {
    struct sw_arena arena;
    bool is_alert; /* nothing was read: that is sw_cap_read()'s, when those before it were taken */
    size_t n;
    struct sw_str event[SW_POSTED_MAX];
};

/* A request; all of it is borrowed. */
struct sw_post {
    struct sw_str body;
    struct sw_str (*header)(const void *ctx, const char *name); /* p NULL: there is none */
    const void *ctx;
    /* For CAP: who sends it, the `source` that its events get, and the county. */
    struct sw_str feed, source;
    const struct sw_schema *schema;
    const struct sw_registry *registry;
    const struct sw_engine *engine; /* NULL: only exact references are resolved */
    sw_time now;
};

/* By its Content-Type: CloudEvents' structured, batched or binary mode, or a CAP 1.2 alert. A
 * refusal, with its text in *err, is of the whole; SW_REFUSED_UNKNOWN_TYPE: we take no such
 * content. A batch is only cut apart, so one bad event spoils no other. */
enum sw_refusal sw_post_read(const struct sw_post *in, struct sw_posted *out, struct sw_err *err);

/* A CAP alert: an event for each registered area it names, then one for each that it takes back.
 * One more, SW_WARNING_UNMATCHED, if a reference does not match exactly one warning of this feed.
 * None for drills, acknowledgements and other counties. O(areas of the county) for each alert that
 * it refers to. */
enum sw_refusal sw_cap_read(const struct sw_post *in, struct sw_posted *out, struct sw_err *err);

/* One more; SW_REFUSED_TOO_MANY. */
enum sw_refusal sw_posted_add(struct sw_posted *p, struct sw_str event, struct sw_err *err);

#endif
