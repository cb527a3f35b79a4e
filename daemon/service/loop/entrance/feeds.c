/* feeds.c - checks which events each feed may send, guarantees each feed some space in every batch,
 * and counts its events. Events from every endpoint pass through here, so no endpoint needs checks
 * of its own. */
#include "base/os/log.h"
#include "base/text/i18n.h"
#include "core/engine/apply/dispatch.h"
#include "core/model/schema/rights.h"
#include "entrance_internal.h"
#include <shouwang/base/mem.h>

/* The number of inputs that each feed may add to a batch, even if other feeds have filled it. */
enum { SHARE = 32 };

struct sw_feed_counts *sw_service_feed(struct sw_service *p, struct sw_str name)
{
    for (size_t i = 0; i < p->feeds.n; i++) {
        if (sw_str_eq(p->feeds.at[i].name, name))
            return &p->feeds.at[i];
    }
    *SW_ADD(p->feeds) = (struct sw_feed_counts){.name = sw_arena_str(&p->names, name)};
    return &p->feeds.at[p->feeds.n - 1];
}

const struct sw_feed_counts *sw_service_feeds(const struct sw_service *p, size_t *n)
{
    *n = p->feeds.n;
    return p->feeds.at;
}

void sw_service_count_wait(struct sw_service *p, struct sw_str feed)
{
    sw_service_feed(p, feed)->waits++;
}

void sw_service_count_ignored(struct sw_service *p, struct sw_str feed, uint64_t n)
{
    sw_service_feed(p, feed)->ignored += n;
}

bool sw_service_has_share(const struct sw_feed_counts *f)
{
    return f->in_batch < SHARE;
}

void sw_service_reset_shares(struct sw_service *p)
{
    for (size_t i = 0; i < p->feeds.n; i++)
        p->feeds.at[i].in_batch = 0;
}

/* Logs an error and asks the sender to retry later, for an event whose feed is not declared with a
 * `source:` in schema.yaml. The mistake is in the county's configuration, so the sender should keep
 * its events until the schema is fixed. */
static void defer_undeclared(struct sw_service *p, const struct sw_offer *o)
{
    struct sw_err err;

    sw_fail(&err, SW_ENOTFOUND,
            _("the county has to give %.*s a source: under feeds: in local.yaml"),
            SW_STR_ARG(o->feed));
    sw_log(SW_LOG_ERROR, "intake", "a feed is not declared", "error=\"%s\"", err.text);
    sw_service_later(p, o, err.text);
}

enum stage_result sw_entrance_authorise(struct incoming *in)
{
    struct sw_service *p = in->service;
    struct sw_offer *o = &in->offer;
    struct sw_arena *arena = in->arena;
    const struct sw_schema *schema = sw_ruleset_schema(sw_engine_rules(p->engine));
    const struct sw_feed *feed = sw_schema_feed(schema, o->feed);
    struct sw_envelope *env = &o->event;
    enum sw_refusal why;
    struct sw_err err;

    if (o->feed.n == 0)
        return STAGE_GO_ON;
    why = o->is_valid ? SW_ACCEPTED : sw_envelope_read(arena, o->body, env, &err);
    if (feed == NULL || (feed->source.n == 0 &&
                         (why != SW_ACCEPTED || !sw_feed_has_table_source(feed, env->source)))) {
        defer_undeclared(p, o);
        return STAGE_ANSWERED;
    }
    if (why == SW_ACCEPTED)
        why = sw_feed_authorise(schema, sw_engine_registry(p->engine), feed, env, &err);
    if (why == SW_ACCEPTED) {
        sw_offer_set_body(o, sw_feed_set_actor(arena, feed, env, o->body), arena);
        if (o->author.n == 0 && feed->types != NULL && sw_is_built_in_type(env->type))
            o->author = sw_arena_printf(arena, "feed/%.*s", SW_STR_ARG(o->feed));
        return STAGE_GO_ON;
    }
    if (why == SW_REFUSED_FOREIGN_TYPE && !sw_engine_knows_type(p->engine, env->type))
        why = sw_refuse_type(schema, env->type, &err);
    sw_service_reject(p, o, &(struct sw_refused){why, err});
    return STAGE_ANSWERED;
}
