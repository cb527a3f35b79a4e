/* engine.c - creates and frees the engine, applies or replays one input, and answers simple
 * queries. */
#include "core/engine/cases/deadlines/clocks.h"
#include "core/engine/erase/erase.h"
#include "core/engine/evaluate/emergencies.h"
#include "core/engine/notify/storms/storms.h"
#include "core/engine/notify/tracking/tracking.h"
#include "core/engine/pipeline_internal.h"
#include "core/engine/state/frame/memo.h"
#include "core/engine/state/search_index.h"
#include <shouwang/base/mem.h>
#include <stdlib.h>

struct sw_engine *sw_engine_new(struct sw_hash_key key, struct sw_ruleset *rules)
{
    struct sw_engine *e = sw_calloc(1, sizeof(*e));

    sw_registry_init(&e->registry, key);
    e->rules = rules;
    e->directory = sw_directory_new();
    e->today = SW_DAY_NEVER;
    e->ctx.author = SW_NO_AUTHOR;
    e->ctx.dirty = sw_dirty_new(&sw_case_lookup);
    e->subjects = sw_subjects_new();
    e->schedule = sw_schedule_new();
    e->frames = sw_frames_new(rules);
    e->evaluator = sw_evaluator_new();
    e->cases = sw_cases_new();
    e->notify = sw_notify_new();
    e->replies = sw_replies_new();
    e->submissions = sw_submissions_new();
    e->feeds = sw_feeds_new(rules->schema);
    e->reviews = sw_reviews_new();
    e->search = sw_search_index_new();
    e->memo = sw_memo_new(key);
    e->pipeline = sw_calloc(1, sizeof(*e->pipeline));
    e->pipeline->evaluated = SW_NONE;
    e->pipeline->spread = SW_DAY_NEVER;
    sw_upgrade_init(e);
    sw_seen_begin(e);
    return e;
}

struct sw_engine *sw_engine_new_stand_in(struct sw_engine *e)
{
    struct sw_engine *stand_in = sw_engine_new(e->registry.key, sw_ruleset_ref(e->rules));
    struct sw_county_row county;

    sw_county_row_copy(e, &county, false);
    county.restored.from = sw_engine_resend_from(e); /* the stand-in knows no feed's state */
    sw_county_row_copy(stand_in, &county, true);
    stand_in->now = e->now;
    stand_in->ctx.received = e->ctx.received;
    return stand_in;
}

void sw_engine_free(struct sw_engine *e)
{
    if (e == NULL)
        return;
    sw_registry_free(&e->registry);
    sw_directory_free(e->directory);
    sw_arena_free(&e->arena);
    sw_ruleset_free(e->rules);
    sw_ruleset_free(e->pipeline->next_rules);
    free(e->pipeline->deferred.at);
    free(e->pipeline);
    sw_search_index_free(e->search);
    sw_memo_free(e->memo);
    sw_reviews_free(e->reviews);
    sw_feeds_free(e->feeds);
    sw_replies_free(e->replies);
    sw_submissions_free(e->submissions);
    sw_notify_free(e->notify);
    sw_cases_free(e->cases);
    sw_evaluator_free(e->evaluator);
    sw_frames_free(e->frames);
    sw_schedule_free(e->schedule);
    sw_subjects_free(e->subjects);
    sw_dirty_free(e->ctx.dirty);
    free(e);
}

/* ---- inputs ------------------------------------------------------------------------------- */

static enum sw_verdict apply_batch(struct sw_engine *e, const struct sw_input *in)
{
    if (sw_str_is(in->body, SW_TABLE_BEGINS))
        sw_storm_begin_table(e);
    else if (sw_str_is(in->body, SW_TABLE_ENDS))
        sw_storm_end_table(e);
    else
        return sw_deferral_apply(e, in);
    return SW_VERDICT_ACCEPTED;
}

static enum sw_verdict (*const apply[SW_INPUTS])(struct sw_engine *e, const struct sw_input *in) = {
    [SW_IN_EVENT] = sw_cloudevent_apply,
    [SW_IN_REPLY] = sw_reply_apply,
    [SW_IN_DELIVERY_REPORT] = sw_delivery_report_apply,
    [SW_IN_TICK] = sw_tick_apply,
    [SW_IN_RULES] = sw_rules_apply,
    [SW_IN_BACKFILL] = sw_mode_apply,
    [SW_IN_OUTAGE] = sw_mode_apply,
    [SW_IN_RESTORED] = sw_restored_apply,
    [SW_IN_UPGRADE] = sw_upgrade_apply,
    [SW_IN_FEED_STATE] = sw_feed_state_apply,
    [SW_IN_BATCH] = apply_batch,
    [SW_IN_SET_ASIDE] = sw_set_aside_apply,
    [SW_IN_EMERGENCY] = sw_emergency_apply,
    [SW_IN_VOICE] = sw_voice_apply,
};

/* Checks that the kind of input is valid. Events, replies and delivery reports also need a first
 * tick to have set the day. */
static bool is_known(const struct sw_engine *e, const struct sw_input *in)
{
    return in->kind > 0 && in->kind < SW_INPUTS &&
           (e->today != SW_DAY_NEVER || in->kind >= SW_IN_TICK);
}

enum sw_verdict sw_engine_apply(struct sw_engine *e, const struct sw_input *in,
                                struct sw_effects *fx, enum sw_refusal *why, struct sw_err *err)
{
    const sw_time before = e->now;
    enum sw_verdict verdict;

    SW_ASSERT(is_known(e, in) && in->now >= e->ctx.received);
    e->ctx.fx = fx;
    e->ctx.why = SW_ACCEPTED;
    e->ctx.err = err;
    e->ctx.n_messages = e->ctx.n_own_events = e->ctx.review = 0;
    e->ctx.event_day = SW_DAY_NEVER;
    e->ctx.by_time = false;
    if (in->kind != SW_IN_BATCH)
        e->pipeline->evaluated = SW_NONE;
    /* Raising an alert adds texts, while its callers hold names from the same table. */
    sw_intern_pin(&e->registry.texts);
    sw_input_begin(e, in);
    verdict = apply[in->kind](e, in);
    if (verdict == SW_VERDICT_ACCEPTED) {
        sw_input_remember(e, in);
        sw_flush_input(e, in->kind);
        sw_applications_follow(e);
    } else {
        e->now = before; /* the input is not logged, so a replay would not see its time */
    }
    sw_cases_publish(e, sw_publish_case);
    sw_timers_drop_stale(e);
    sw_persist_input(e);
    sw_intern_unpin(&e->registry.texts);
    sw_arena_reset(&e->arena);
    *why = e->ctx.why;
    e->ctx.author = SW_NO_AUTHOR;
    e->ctx.fx = NULL;
    return verdict;
}

/* Replays a logged input, restoring the data that it brought without making any decision again. It
 * runs the normal handlers with `replaying` set, because data and decisions share most of their
 * code. The few functions that evaluate, schedule or notify then return early, and without hits,
 * cases and notices the others have no work. Of commands and replies only the id is recorded, so
 * that a repeat is still recognised. */
bool sw_engine_replay(struct sw_engine *e, const struct sw_input *in)
{
    struct sw_effects none = {0};
    struct sw_err err;
    bool good = is_known(e, in);

    if (good) {
        sw_input_begin(e, in);
        e->ctx.replaying = true;
        e->ctx.fx = &none;
        e->ctx.err = &err;
        good = apply[in->kind](e, in) == SW_VERDICT_ACCEPTED;
        e->ctx.author = SW_NO_AUTHOR;
        e->ctx.fx = NULL;
        e->ctx.err = NULL;
        e->ctx.replaying = false;
    }
    sw_input_remember(e, in);
    sw_effects_free(&none);
    sw_arena_reset(&e->arena);
    return good;
}

/* ---- queries ------------------------------------------------------------------------------ */

sw_time sw_engine_now(const struct sw_engine *e)
{
    return e->ctx.received;
}

uint32_t sw_engine_evaluated(const struct sw_engine *e)
{
    return e->pipeline->evaluated;
}

sw_day sw_engine_day(const struct sw_engine *e)
{
    return e->today;
}

const struct sw_ruleset *sw_engine_rules(const struct sw_engine *e)
{
    return e->rules;
}

void sw_engine_check_areas(const struct sw_engine *e, const struct sw_ruleset *rules,
                           struct sw_diag *diag)
{
    sw_check_areas(rules, &e->registry, diag);
}

bool sw_engine_in_backfill(const struct sw_engine *e)
{
    return e->ctx.backfill && !e->ctx.setup;
}

bool sw_engine_in_outage(const struct sw_engine *e)
{
    return e->ctx.outage;
}

bool sw_engine_is_cadre(const struct sw_engine *e, struct sw_str phone)
{
    return sw_registry_phone(&e->registry, phone) != SW_NONE;
}

const struct sw_registry *sw_engine_registry(const struct sw_engine *e)
{
    return &e->registry;
}

struct sw_directory *sw_engine_directory(const struct sw_engine *e)
{
    return e->directory;
}

bool sw_engine_is_own_code(const struct sw_engine *e, struct sw_str begin)
{
    const struct sw_registry *r = &e->registry;

    for (uint32_t a = 0; a < r->area_code.count; a++) {
        if (r->area[a].is == a && r->area[a].parent == SW_NONE &&
            sw_str_starts(sw_area_code(r, a), begin))
            return true;
    }
    return false;
}

void sw_engine_count(const struct sw_engine *e, struct sw_engine_counts *out)
{
    *out = (struct sw_engine_counts){
        .households = e->registry.household_id.count,
        .persons =
            e->registry.person_id.count - e->registry.former_persons - e->registry.unregistered,
        .open_cases = sw_open_count(e),
        .ownerless = sw_n_ownerless(e),
        .pending = sw_n_pending(e),
        .pending_red = sw_n_pending_red(e),
        .cases = sw_case_count(e),
        .evaluating = sw_engine_due(e) <= e->today,
    };
    for (uint32_t a = 0; a < e->registry.area_code.count; a++)
        out->areas += e->registry.area[a].is == a;
    for (uint32_t i = 0; i < e->registry.cadre_id.count; i++)
        out->cadres += !e->registry.cadre[i].is_retracted;
    for (uint32_t i = 0; i < e->registry.team_id.count; i++)
        out->teams += !e->registry.team[i].is_retracted;
    sw_evaluator_count(e, out);
    out->notices = sw_notices_waiting(e);
    for (uint32_t i = 0; i < sw_n_storms(e); i++)
        out->storms += sw_storm_get(e, i)->state == STORM_HELD;
    for (uint32_t i = 0; i < sw_n_pending(e); i++)
        out->doubtful += sw_pending_needs_match(e, sw_pending_get(e, i));
    for (uint32_t i = 0; i < sw_open_count(e); i++) {
        const struct sw_case *c = sw_case_at(e, sw_open_index(e, i));

        out->without_owner += c->owner == SW_NONE;
        out->overdue += sw_clock_is_late(c);
        out->paused += c->clock.paused > 0 || sw_duties_are_held(e, c);
    }
    for (size_t l = 0; l <= LEVELS_MAX; l++)
        out->by_level[l] = sw_level_count(e, l);
    /* The register also holds ended and merged households, and the placeholders of erasures. */
    for (uint32_t h = 0; h < sw_household_count(e); h++) {
        if (sw_household_is_current(&e->registry.household[h]))
            continue;
        out->households--;
        out->by_level[sw_subject_of(e, h)->level]--;
    }
}
