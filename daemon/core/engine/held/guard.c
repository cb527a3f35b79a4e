/* guard.c - holds the part of an event that one account may not apply alone (review/roll.h), and
 * applies the rest at once.
 *
 * Whether an event waits can depend on a case, which a replay does not have, or on a household that
 * is erased later. The event is therefore logged with the attribute HELD_PART, and a replay follows
 * that attribute instead of deciding again. */
#include "base/i18n.h"
#include "core/engine/evaluate/emergencies.h"
#include "core/engine/feeds/retraction.h"
#include "core/engine/pipeline_internal.h"
#include "core/engine/review/roll.h"
#include "core/engine/state/held_events.h"
#include "core/model/event_tree.h"

/* How many events of one act may be held: for each household, and in all for the events that are
 * about no registered household. */
enum { PER_HOUSEHOLD_MAX = 100, OTHERS_MAX = 2000 };

/* Returns a copy of the event with only the data fields that need a second person if `is_held` is
 * set, and otherwise with only those that take effect at once. */
static struct sw_envelope select_fields(struct sw_engine *e, struct sw_envelope env, bool is_held)
{
    const struct sw_str part = sw_json_text(env.whole, HELD_PART);
    struct sw_json *data = SW_ARENA_NEW(&e->arena, struct sw_json);
    struct sw_json **link = &data->first;

    data->kind = SW_JOBJECT;
    for (const struct sw_json *m = sw_json_first(env.whole, "data"); m != NULL; m = m->next) {
        if (sw_part_has(part, m->key) != is_held)
            continue;
        *link = SW_ARENA_NEW(&e->arena, struct sw_json);
        **link = *m;
        link = &(*link)->next;
        data->count++;
    }
    *link = NULL;
    env.data = data;
    return env;
}

/* Removes the attribute `name` from *env, and returns the event's new text. The text gets the id in
 * env->id, which the caller may have changed. */
static struct sw_str leave_out(struct sw_engine *e, struct sw_envelope *env, const char *name)
{
    struct sw_buf buffer = {0};
    struct sw_jw w = {.out = &buffer};
    struct sw_str text;

    sw_jw_object(&w);
    sw_jw_member(&w, "id", env->id);
    for (const struct sw_json *m = env->whole->first; m != NULL; m = m->next) {
        if (sw_str_is(m->key, name) || sw_str_is(m->key, "id"))
            continue;
        sw_jw_key_str(&w, m->key);
        sw_jw_value(&w, m);
    }
    sw_jw_end(&w);
    text = sw_buf_move(&buffer, &e->arena);
    e->ctx.why = sw_envelope_read(&e->arena, text, env, e->ctx.err);
    return text;
}

static bool has_part(const struct sw_envelope *env, const char *part)
{
    return sw_str_is(sw_json_text(env->whole, HELD_PART), part);
}

/* ---- holding ------------------------------------------------------------------------------ */

/* Adds the attribute HELD_PART to *env and to the text that will be logged. Returns false if the
 * event becomes too large. */
static bool mark(struct sw_engine *e, struct sw_envelope *env, struct sw_str part)
{
    struct sw_json whole = *env->whole;
    struct sw_json attribute = {
        .kind = SW_JSTRING, .key = SW_STR(HELD_PART), .text = part, .next = whole.first};

    whole.first = &attribute;
    whole.count++;
    e->pipeline->marked = sw_event_text(&whole, &e->ctx.fx->arena);
    e->ctx.why = sw_envelope_read(&e->arena, e->pipeline->marked, env, e->ctx.err);
    return e->ctx.why == SW_ACCEPTED;
}

struct sw_input sw_input_as_logged(const struct sw_engine *e, struct sw_input in)
{
    if (e->pipeline->marked.n > 0)
        in.body = e->pipeline->marked;
    return in;
}

static uint32_t count_held(struct sw_engine *e, const struct sw_held_batch *batch,
                           uint32_t household)
{
    uint32_t n = 0;

    while (batch != NULL &&
           sw_intern_find(&batch->subjects, sw_roll_entry(e, household, n)) != SW_NONE)
        n++;
    return n;
}

/* Applies the part of an event that does not wait. A report that waits is credited to its feed. */
static enum sw_verdict apply_rest(struct sw_engine *e, struct sw_envelope env, bool is_repeat)
{
    const bool is_correction = has_part(&env, HELD_REVERSAL);
    struct sw_event ev = {.missing = {NULL, 0}};
    struct sw_str text;
    struct sw_err err;

    if (sw_str_starts(env.type, SW_STR("registry.")) && !has_part(&env, HELD_WHOLE)) {
        env = select_fields(e, env, false);
        return sw_register_apply(e, &env);
    }
    if (is_repeat || sw_schema_stream(e->rules->schema, env.type) == NULL)
        return SW_VERDICT_DUPLICATE;
    leave_out(e, &env, HELD_PART);
    if (is_correction) {
        text = leave_out(e, &env, "reverses");
        return sw_unheld_event_apply(e, text, &env);
    }
    if (sw_event_read(&e->arena, e->rules->schema, &e->registry, &env, e->now, &ev, &err) ==
            SW_ACCEPTED ||
        ev.missing.n > 0)
        sw_event_credit_feed(e, &env, &ev);
    return SW_VERDICT_DUPLICATE;
}

static enum sw_verdict hold(struct sw_engine *e, const struct sw_envelope *env)
{
    struct sw_held_batch *batch = sw_held_find(e, EFFECT_REVIEW, e->ctx.author.act);
    const uint32_t household = sw_roll_household(e, env);
    const uint32_t n = count_held(e, batch, household);
    const bool is_repeat =
        batch != NULL &&
        sw_intern_find(&batch->bodies, sw_event_text(env->whole, &e->arena)) != SW_NONE;
    enum sw_verdict verdict;

    if (n >= (household == SW_NONE ? OTHERS_MAX : PER_HOUSEHOLD_MAX) && !e->ctx.replaying)
        return sw_refuse(e, SW_REFUSED_TOO_MANY,
                         _("too many changes of this household wait for a second person"));
    sw_before_change(e, SW_NONE);
    verdict = apply_rest(e, *env, is_repeat);
    if (verdict == SW_VERDICT_REJECTED || is_repeat)
        return verdict;
    /* The rest of the event may have registered the household just now. */
    batch = sw_event_hold(e, env, EFFECT_REVIEW, e->ctx.author.act,
                          sw_roll_entry(e, sw_roll_household(e, env),
                                        count_held(e, batch, sw_roll_household(e, env))));
    if (env->reverses.n > 0)
        sw_intern_add(&batch->texts, sw_reversal_note(e, env->source, env->reverses));
    if (!e->ctx.replaying)
        sw_roll_hold(e, env);
    if (has_part(env, HELD_WHOLE))
        sw_emergency_report_event(e, env, OBSTACLE_APPROVAL);
    return SW_VERDICT_ACCEPTED;
}

bool sw_guard_holds(struct sw_engine *e, struct sw_envelope env, enum sw_verdict *verdict)
{
    const bool is_marked = sw_json_get(env.whole, HELD_PART) != NULL;
    const struct sw_str logged = sw_json_text(env.whole, HELD_PART);
    const struct sw_str part = e->ctx.replaying ? logged : sw_roll_part(e, &env);

    if ((part.n == 0 && logged.n == 0) || sw_str_is(e->ctx.author.type, ACT_OF_READ))
        return false;
    /* An event has the attribute already if the log is being verified, or if it was forged. */
    if (is_marked && !sw_str_eq(part, logged))
        *verdict = sw_refuse(e, SW_REFUSED_ENVELOPE, _("the attribute %s is reserved"), HELD_PART);
    else
        *verdict = is_marked || mark(e, &env, part) ? hold(e, &env) : SW_VERDICT_REJECTED;
    /* An erasure can make two logged events equal. */
    if (e->ctx.replaying && *verdict == SW_VERDICT_DUPLICATE)
        *verdict = SW_VERDICT_ACCEPTED;
    return true;
}

/* ---- applying after an approval ----------------------------------------------------------- */

/* Checks whether a field names a household that was erased while the event waited. A placeholder
 * has the number of the input that erased it. */
static bool names_erased(const struct sw_engine *e, const struct sw_envelope *env,
                         const char *field)
{
    struct sw_str id = sw_json_text(env->data, field);
    int64_t erasure;

    return sw_str_drop_front(&id, "~") && sw_str_int(id, &erasure) && erasure < e->ctx.seq;
}

bool sw_guard_release(struct sw_engine *e, struct sw_str body, struct sw_envelope env,
                      sw_time since)
{
    if (names_erased(e, &env, "household") || names_erased(e, &env, "into") ||
        sw_file_retracted_after(e, &env, since) ||
        (sw_str_is(env.type, SW_IMPORT_RETRACT) && !sw_retraction_is_possible(e, &env)) ||
        (sw_str_is(env.type, SW_PENDING_DROP) && !sw_pending_drop_is_possible(e, &env)))
        return false;
    if (has_part(&env, HELD_WHOLE) || has_part(&env, HELD_PAIR))
        return sw_unheld_event_apply(e, body, &env) != SW_VERDICT_REJECTED;
    env.id = sw_arena_printf(&e->arena, "%.*s/" HELD_PART, SW_STR_ARG(env.id));
    if (has_part(&env, HELD_REVERSAL)) {
        body = leave_out(e, &env, "data");
        return e->ctx.why == SW_ACCEPTED &&
               sw_unheld_event_apply(e, body, &env) != SW_VERDICT_REJECTED;
    }
    if (sw_part_has(sw_json_text(env.whole, HELD_PART), SW_STR(HELD_CLAIM))) {
        sw_pending_retry(e, &env, SW_NONE, false);
    }
    if (has_part(&env, HELD_CLAIM " "))
        return true;
    env = select_fields(e, env, true);
    env.reverses = SW_STR("");
    return sw_unheld_event_apply(e, body, &env) != SW_VERDICT_REJECTED;
}

void sw_guard_release_pair(struct sw_engine *e, struct sw_str body, sw_time since)
{
    struct sw_envelope env;

    if (sw_envelope_read(&e->arena, body, &env, e->ctx.err) != SW_ACCEPTED ||
        !has_part(&env, HELD_PAIR))
        return;
    sw_author_read(e, &env, false);
    (void)sw_guard_release(e, body, env, since);
    e->ctx.why = SW_ACCEPTED;
}

bool sw_guard_keeps_bills(const struct sw_engine *e, const struct sw_envelope *env)
{
    return sw_needs_second_person(e) &&
           sw_part_has(sw_json_text(env->whole, HELD_PART), SW_STR(HELD_CLAIM));
}

bool sw_guard_completes_registration(const struct sw_engine *e, const struct sw_envelope *env,
                                     uint32_t household)
{
    return sw_json_get(env->whole, HELD_PART) != NULL &&
           sw_known_fact(e, household, FACT_MONITORED).kind == SW_KUNKNOWN;
}
