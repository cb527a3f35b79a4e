/* published.c - publishes CloudEvents about cases to other systems.
 *
 * Whenever a case's row changes, subscribers get its new state (best effort). The result of a visit
 * also goes to each department that supplied data behind the case. It is sent through that
 * department's gateway like any other message, so the department learns which of its rows were
 * true. */
#include "base/utf8.h"
#include "core/engine/notify/notify_internal.h"
#include "core/model/cloudevent.h"
#include <shouwang/base/json.h>

#define VISIT_RESULT "visit.result"

/* Checks whether a step of this kind records the result of a visit. */
static bool is_visit(struct sw_str kind)
{
    enum sw_step step = sw_step_by_name(kind);

    return step < SW_STEP_KINDS && sw_step_kinds[step].says >= RESPONSE_CONFIRMED;
}

static void put_rules(const struct sw_engine *e, const struct sw_case *c, struct sw_jw *w)
{
    size_t n;
    const struct sw_hit *hits = sw_hits(e, c->subject, &n);

    sw_jw_list(w, "rules");
    for (size_t i = 0; i < n; i++) {
        if (sw_is_cause(e, &hits[i]) || sw_case_denied_hit(c, &hits[i]))
            sw_jw_str(w, e->rules->rule[hits[i].rule].name);
    }
    sw_jw_end(w);
}

static void put_data(const struct sw_engine *e, uint32_t index, const struct sw_step_row *step,
                     const struct sw_case_row *row, struct sw_jw *w)
{
    sw_jw_object(w);
    sw_jw_member_int(w, "case", row->number);
    sw_jw_member(w, "step", step->kind);
    sw_jw_member(w, "by", step->actor);
    sw_jw_member(w, "state", row->state);
    sw_jw_member(w, "level", row->level);
    sw_jw_member(w, "outcome", row->outcome);
    sw_jw_key(w, "score");
    sw_jw_double(w, row->score);
    sw_jw_member(w, "area", row->area);
    put_rules(e, sw_case_at(e, index), w);
    sw_jw_end(w);
}

/* Returns the CloudEvent that announces a change of a case, allocated in the arena of the current
 * effects. Its `source` names the county by the first six digits of the area's code. */
static struct sw_str body_of(struct sw_engine *e, uint32_t index, const struct sw_step_row *step,
                             const struct sw_case_row *row, const struct sw_published_row *event)
{
    struct sw_buf out = {0};
    struct sw_jw w = {.out = &out};

    sw_cloudevent_begin(
        &w, event->id,
        sw_arena_printf(&e->arena, "shouwang/%.*s", SW_STR_ARG(sw_utf8_prefix(row->area, 6))),
        event->type,
        row->household.n > 0
            ? sw_arena_printf(&e->arena, "household/%.*s", SW_STR_ARG(row->household))
            : sw_arena_printf(&e->arena, "area/%.*s", SW_STR_ARG(row->area)));
    sw_put_time(e, &w, "time", step->at);
    sw_jw_key(&w, "data");
    put_data(e, index, step, row, &w);
    sw_jw_end(&w);
    return sw_buf_move(&out, &e->ctx.fx->arena);
}

/* Checks whether any rule behind the case reads an event type of this feed. */
static bool is_concerned(const struct sw_engine *e, const struct sw_case *c, uint32_t feed)
{
    const struct sw_schema *schema = e->rules->schema;
    size_t n;
    const struct sw_hit *hits = sw_hits(e, c->subject, &n);

    for (size_t i = 0; i < n; i++) {
        const struct sw_rule *r = &e->rules->rule[hits[i].rule];

        if (!sw_hit_counts(&hits[i]) && !sw_case_denied_hit(c, &hits[i]))
            continue;
        for (uint32_t st = 1; st < schema->n_streams; st++) {
            if (schema->streams[st].feed_number == feed && sw_prog_reads_stream(r->when, st))
                return true;
        }
    }
    return false;
}

void sw_publish_case(struct sw_engine *e, uint32_t index, const struct sw_step_row *step,
                     const struct sw_case_row *row)
{
    const struct sw_schema *schema = e->rules->schema;
    bool visit = is_visit(step->kind);
    struct sw_published_row event = {.type = visit ? SW_STR(VISIT_RESULT) : SW_STR("case.step")};

    if (e->ctx.backfill)
        return;
    event.id = sw_arena_printf(&e->ctx.fx->arena, "%lld-%lld", (long long)e->ctx.seq,
                               (long long)row->number);
    event.body = body_of(e, index, step, row, &event);
    sw_fx_published(e, &event);
    for (uint32_t f = 0; visit && f < schema->n_feeds; f++) {
        if (schema->feeds[f].answers.n > 0 && is_concerned(e, sw_case_at(e, index), f))
            sw_send_event(e, index, VISIT_RESULT, schema->feeds[f].answers, event.body);
    }
}
