/* held_steps.c - applies or discards held events once their review item has ended.
 *
 * Each step is an event in the log, with the subject held/KIND/KEY/ITEM. A new step must agree with
 * the item's state, and a replayed one is trusted. An erasure can remove held events from the log,
 * so a replayed step may find nothing to do. */
#include "core/engine/pipeline_internal.h"
#include "core/engine/state/held_events.h"
#include "core/model/cloudevent.h"

enum { EVENTS_PER_STEP = 100 };

/* Returns the review item that holds an open batch, or NULL if that has been deleted. */
static const struct sw_review_item *item_of(const struct sw_engine *e,
                                            const struct sw_held_batch *batch)
{
    const struct sw_review_item *item = sw_review_find_key(e, batch->kind, batch->key);

    return item != NULL && sw_held_of(e, item) == batch ? item : NULL;
}

/* Returns the event type of a batch's next step, or an empty text while its item waits. */
static struct sw_str step_of(const struct sw_engine *e, const struct sw_held_batch *batch)
{
    const struct sw_review_item *item = item_of(e, batch);
    const enum sw_review_state state = item == NULL ? SW_REVIEW_OBSOLETE : item->state;

    if (batch->done > 0 || state == SW_REVIEW_APPROVED)
        return SW_STR(SW_HELD_APPLY);
    return state == SW_REVIEW_WAITING ? SW_STR("") : SW_STR(SW_HELD_DISCARD);
}

static struct sw_str step_event(const struct sw_engine *e, const struct sw_held_batch *batch,
                                struct sw_arena *arena)
{
    const struct sw_review_item *item = item_of(e, batch);
    const uint32_t number = batch->item == 0 && item != NULL ? item->number : batch->item;
    struct sw_buf text = {0};
    struct sw_jw w = {.out = &text};
    char key[SW_MATCH_SIZE];

    sw_match_id_format(batch->key, key);
    sw_cloudevent_begin(&w, sw_arena_printf(arena, "%s-%u-%u", key, number, batch->done),
                        SW_STR("shouwang"), step_of(e, batch),
                        sw_arena_printf(arena, "held/%s/%s/%u", batch->kind, key, number));
    sw_cloudevent_end(&w);
    return sw_buf_move(&text, arena);
}

struct sw_str sw_held_next_step(struct sw_engine *e, struct sw_arena *arena)
{
    struct sw_held_events *all = e->reviews->held;

    for (uint32_t i = 0; !all->is_idle && i < all->open.n; i++) {
        const struct sw_work work = {WORK_HELD, all->open.at[i].key};

        if (step_of(e, &all->open.at[i]).n > 0 && !sw_work_is_set_aside(e, sw_work_key(e, work)))
            return step_event(e, &all->open.at[i], arena);
    }
    all->is_idle = true;
    return SW_STR("");
}

/* Applies the batch's next event in its author's name. Returns false if it has to be skipped. */
static bool apply_next(struct sw_engine *e, const struct sw_held_batch *batch)
{
    const struct sw_str body = sw_intern_text(&batch->bodies, batch->done);
    struct sw_envelope env;

    if (sw_envelope_read(&e->arena, body, &env, e->ctx.err) != SW_ACCEPTED)
        return false;
    sw_author_read(e, &env, false);
    e->ctx.author.is_guarded = false;
    return sw_guard_release(e, body, env, batch->at);
}

static void apply_some(struct sw_engine *e, struct sw_held_batch *batch)
{
    for (uint32_t n = 0; n < EVENTS_PER_STEP && batch->done < batch->events.n; n++) {
        const bool is_skipped = !apply_next(e, batch);

        batch->events.at[batch->done++].is_skipped = is_skipped;
        batch->skipped += is_skipped;
    }
    e->ctx.why = SW_ACCEPTED;
}

/* Returns the open batch that a step's subject names, or NULL, and stores its item's number. */
static struct sw_held_batch *read_subject(struct sw_engine *e, struct sw_str subject, int64_t *item)
{
    struct sw_str kind, letters;
    uint64_t key;

    if (!sw_str_drop_front(&subject, "held/") || !sw_str_split(&subject, '/', &kind) ||
        !sw_str_split(&subject, '/', &letters) || !sw_match_id_parse(letters, &key) ||
        !sw_str_int(subject, item))
        return NULL;
    return sw_held_find(e, sw_arena_str(&e->arena, kind).p, key);
}

enum sw_verdict sw_held_step(struct sw_engine *e, const struct sw_envelope *env)
{
    const bool applies = sw_str_is(env->type, SW_HELD_APPLY);
    int64_t item;
    struct sw_held_batch *batch = read_subject(e, env->subject, &item);

    if (!e->ctx.replaying && (batch == NULL || !sw_str_eq(env->type, step_of(e, batch))))
        return SW_VERDICT_DUPLICATE;
    if (batch == NULL)
        return SW_VERDICT_ACCEPTED;
    batch->item = (uint32_t)item;
    sw_work_begin(e, WORK_HELD, batch->key);
    if (applies)
        apply_some(e, batch);
    for (uint32_t i = 0; !applies && i < batch->events.n; i++)
        sw_guard_release_pair(e, sw_intern_text(&batch->bodies, i), batch->at);
    if (!applies || batch->done == batch->events.n)
        sw_held_end(e, batch);
    sw_work_end(e);
    return SW_VERDICT_ACCEPTED;
}
