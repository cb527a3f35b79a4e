/* emergencies.c - recognises emergencies that cannot become alerts. Whatever the obstacle is,
 * report() adds the review item for it.
 *
 * No text is sent at once about an input that its feed may not send, an event about an erased
 * person or from before go-live, or a form that shows its user the error. Nor about an event that
 * satisfies only a rule about an area, or a rule that needs other events too, or about a case
 * without an owner. */
#include "core/engine/evaluate/emergencies.h"
#include "base/personal/name.h"
#include "base/text/scan.h"
#include "core/engine/evaluate/emergency.h"
#include "core/engine/evaluate/evaluate.h"
#include "core/engine/evaluate/reports.h"
#include "core/model/events/event_order.h"
#include "core/model/events/imported.h"
#include "core/model/register/retraction.h"
#include "core/model/schema/rights.h"

enum { COUNTY_CODE_DIGITS = 6 };
#define UNKNOWN_CAUSE "疑似险情"

struct emergency {
    uint64_t key;
    uint32_t subject;    /* the household, or else the area, or SW_NONE */
    struct sw_str cause; /* empty if this is no emergency */
    bool is_certain;     /* the event makes a rule true, and not only undecidable */
    sw_day day;          /* of the report, or 0 if that is unknown */
    struct sw_str feed;  /* the sender of the refused input, or empty */
};

/* ---- review items ------------------------------------------------------------------------- */

uint64_t sw_emergency_key(uint64_t event, uint64_t subject, enum sw_obstacle obstacle)
{
    return ((event ^ subject) << 8 | obstacle) & INT64_MAX;
}

static uint64_t key_of_event(const struct sw_engine *e, const struct sw_envelope *env,
                             enum sw_obstacle obstacle)
{
    return sw_emergency_key(sw_event_key(&e->registry, env->source, env->id),
                            sw_siphash(e->registry.key, env->subject.p, env->subject.n), obstacle);
}

static bool is_live(const struct sw_engine *e)
{
    return !e->ctx.replaying && !e->ctx.backfill && e->today != SW_DAY_NEVER;
}

/* Checks whether a feed's further unread input joins this item of the earlier ones. It does until
 * the ladder is over, and for an hour after an acknowledgement has stopped the ladder. */
static bool is_joined(const struct sw_engine *e, const struct sw_review_item *item)
{
    const struct sw_ladder *l = &item->ladder;

    return item->state == SW_REVIEW_WAITING &&
           (l->raised == 0 || (l->acknowledged != 0 ? e->now - l->acknowledged < 3600 * SW_SECOND
                                                    : l->emergency_until > e->now));
}

/* Checks whether an emergency needs no new item. A feed's unread inputs share a key. */
static bool is_listed(const struct sw_engine *e, uint64_t key)
{
    const struct sw_review_item *item = sw_review_find_key(e, EMERGENCY_REVIEW, key);

    return item != NULL && ((uint8_t)key == OBSTACLE_UNREAD ? is_joined(e, item)
                                                            : item->state != SW_REVIEW_OBSOLETE);
}

/* Lists an emergency unless it is a repeat, and sets the timer for its text. */
static void report(struct sw_engine *e, struct emergency found)
{
    const uint32_t awaited = e->ctx.review;
    struct sw_review_item item = sw_review_draft(e, EMERGENCY_REVIEW);
    struct sw_buf details = {0};
    struct sw_jw w = {.out = &details};
    char day[SW_DATE_SIZE];

    if (found.cause.n == 0 || !is_live(e) || is_listed(e, found.key))
        return;
    item.key = found.key;
    if (found.subject != SW_NONE) {
        item.area = sw_place_of(e, found.subject);
        item.household = sw_is_area(found.subject) ? SW_NONE : found.subject;
    }
    sw_jw_object(&w);
    sw_jw_member(&w, "cause", found.cause);
    if (found.day != 0)
        sw_jw_member(&w, "day", sw_str(sw_date_format(found.day, day)));
    if (found.feed.n > 0)
        sw_jw_member(&w, "feed", found.feed);
    sw_jw_end(&w);
    sw_review_add(e, item, sw_buf_move(&details, &e->arena), SW_STR(""));
    e->ctx.review = awaited; /* the input itself does not wait for this item */
    if (e->reviews->emergencies_at == SW_TIME_NEVER) {
        e->reviews->emergencies_at = e->now;
        sw_timer_set(e, e->now, SW_TIMER_EMERGENCIES, 0);
    }
}

/* ---- the place of an event ---------------------------------------------------------------- */

/* Returns the one area with this code or name as a subject, or SW_NONE. A village's name may follow
 * that of its township. */
static uint32_t area_called(struct sw_engine *e, struct sw_str name)
{
    const struct sw_registry *r = &e->registry;
    uint32_t found = SW_NONE;

    for (uint32_t area = 0; name.n > 0 && area < sw_area_count(e); area++) {
        if (r->area[area].is != area ||
            !(sw_area_is_called(r, area, name) || sw_place_is_same(name, sw_area_name(r, area)) ||
              sw_str_ends(name, sw_place_name(e, AREA_BIT | area, true))))
            continue;
        if (found != SW_NONE)
            return SW_NONE;
        found = AREA_BIT | area;
    }
    return found;
}

/* Returns the household or area that an event's subject names, whatever else is wrong with the
 * event. Failing that, returns the area that its sender gives, or SW_NONE. */
static uint32_t subject_of(struct sw_engine *e, const struct sw_envelope *env)
{
    /* Read the event as if it were a reversal, which needs no fields, so that an invalid field
     * cannot prevent the lookup of its subject. */
    const struct sw_envelope bare = {.id = env->id,
                                     .source = env->source,
                                     .type = env->type,
                                     .subject = env->subject,
                                     .reverses = env->id};
    struct sw_event ev;
    struct sw_err err;

    if (sw_event_read(&e->arena, e->rules->schema, &e->registry, &bare, e->now, &ev, &err) ==
        SW_ACCEPTED)
        return sw_event_subject(&ev);
    return area_called(e, env->who.area);
}

/* Checks whether a subject is the code of an area in another county. */
static bool is_elsewhere(const struct sw_engine *e, struct sw_str subject)
{
    int64_t code;

    if (!sw_str_drop_front(&subject, "area/") || subject.n < COUNTY_CODE_DIGITS ||
        !sw_str_int(subject, &code))
        return false;
    for (uint32_t area = 0; area < sw_area_count(e); area++) {
        if (!sw_area_is_removed(&e->registry, area) &&
            sw_str_starts(sw_intern_text(&e->registry.area_code, area),
                          sw_str_sub(subject, 0, COUNTY_CODE_DIGITS)))
            return false;
    }
    return true;
}

/* ---- asking the rules about one event ----------------------------------------------------- */

static bool applies(const struct sw_engine *e, const struct sw_rule *rule, enum sw_subject_kind to)
{
    return rule->emergency && rule->subject == to && sw_rule_in_force(rule, e->today);
}

static bool reads(const struct sw_engine *e, const struct sw_rule *rule, const struct sw_stream *st)
{
    return applies(e, rule, OF_HOUSEHOLD) && sw_prog_reads_stream(rule->when, st->id);
}

/* Checks whether any emergency rule reads this type of event, which may be NULL. */
static bool is_watched(const struct sw_engine *e, const struct sw_stream *st)
{
    for (uint32_t w = 0; st != NULL && w < RULE_WORDS; w++) {
        for (uint64_t left = e->rules->by_stream[st->id].word[w]; left != 0; left &= left - 1) {
            if (reads(e, &e->rules->rule[w * 64 + (uint32_t)__builtin_ctzll(left)], st))
                return true;
        }
    }
    return false;
}

/* Returns the event's type if an emergency rule reads it. Returns NULL for other types, and for an
 * event that only reverses an earlier one. */
static const struct sw_stream *watched_type(const struct sw_engine *e,
                                            const struct sw_envelope *env)
{
    const struct sw_stream *st = sw_schema_stream(e->rules->schema, env->type);
    const bool only_reverses = env->reverses.n > 0 && env->data == NULL;

    return !only_reverses && is_watched(e, st) ? st : NULL;
}

sw_day sw_reported_day(const struct sw_engine *e, const struct sw_envelope *env)
{
    const bool is_dated = env->has_time && env->time > 0 && env->time <= e->now &&
                          !sw_json_is_true(env->whole, SW_ROW_UNDATED) &&
                          !sw_str_is(sw_json_text(env->whole, SW_TIME_PRECISION), "month");

    return is_dated ? sw_local_day(e, env->time) : 0;
}

/* Reads as much of an event as is valid. A bad field is unknown, and a future day is today. */
static struct sw_event read_leniently(struct sw_engine *e, const struct sw_stream *st,
                                      const struct sw_envelope *env)
{
    struct sw_event ev = {.stream = st, .day = e->today};
    struct sw_err err;

    if (env->has_time && env->time > 0 && env->time < e->now)
        ev.day = sw_local_day(e, env->time);
    ev.value = SW_ARENA_ARRAY(&e->arena, struct sw_value, st->n_fields);
    for (uint32_t i = 0; i < st->n_fields; i++) {
        const struct sw_json *field = sw_json_get_str(env->data, st->fields[i].name);

        if (field == NULL || sw_field_read(&e->arena, &st->fields[i], &e->registry, field,
                                           &ev.value[i], &err) != SW_ACCEPTED)
            ev.value[i] = sw_value_unknown(i);
    }
    return ev;
}

static enum sw_truth truth_with(struct sw_engine *e, const struct sw_rule *rule,
                                struct sw_event *ev)
{
    struct sw_frame frame;

    sw_frame_for_event(e, ev, &frame);
    return sw_eval_truth(rule->when, &frame, NULL);
}

static struct sw_str cause_of(const struct sw_engine *e, const struct sw_rule *rule)
{
    return rule->sms.n > 0 ? rule->sms : e->rules->category[rule->category].label;
}

/* Finds the emergency rule that an event makes true. If it only makes one undecidable, the cause is
 * called suspected. Leaves the key to the caller. */
static struct emergency examine(struct sw_engine *e, const struct sw_envelope *env,
                                enum sw_readable readable)
{
    static const struct sw_envelope unread;
    const struct sw_stream *st = watched_type(e, env);
    struct emergency found = {.subject = SW_NONE};
    struct sw_event ev;

    if (st == NULL)
        return found;
    if (readable != SW_READ_TYPE)
        found.subject = subject_of(e, env);
    found.day = sw_reported_day(e, env);
    ev = read_leniently(e, st, readable <= SW_READ_GUESSED ? env : &unread);
    for (uint32_t r = 0; r < e->rules->n_rules; r++) {
        const struct sw_rule *rule = &e->rules->rule[r];
        const enum sw_truth truth = reads(e, rule, st) ? truth_with(e, rule, &ev) : SW_FALSE;

        if (truth == SW_FALSE || truth == truth_with(e, rule, NULL))
            continue;
        found.cause = cause_of(e, rule);
        found.is_certain = truth == SW_TRUE;
        if (found.is_certain)
            break;
        found.cause = sw_arena_printf(&e->arena, "疑似%.*s", SW_STR_ARG(found.cause));
    }
    return found;
}

bool sw_event_is_emergency(struct sw_engine *e, const struct sw_envelope *env)
{
    return examine(e, env, SW_READ_ALL).cause.n > 0;
}

/* ---- accepted events ---------------------------------------------------------------------- */

static void end_item(struct sw_engine *e, const struct sw_envelope *env, enum sw_obstacle obstacle)
{
    const struct sw_review_item *item =
        sw_review_find_key(e, EMERGENCY_REVIEW, key_of_event(e, env, obstacle));

    if (item != NULL && item->state == SW_REVIEW_WAITING)
        sw_review_end(e, item, SW_REVIEW_OBSOLETE, SW_STR(""));
}

void sw_emergency_report_event(struct sw_engine *e, const struct sw_envelope *env,
                               enum sw_obstacle obstacle)
{
    struct emergency found;

    if (!is_live(e))
        return;
    found = examine(e, env, SW_READ_ALL);
    found.key = key_of_event(e, env, obstacle);
    if (found.cause.n > 0)
        end_item(e, env, OBSTACLE_UNCONFIRMED);
    report(e, found);
}

void sw_emergency_end(struct sw_engine *e, const struct sw_envelope *env)
{
    if (!is_live(e) || watched_type(e, env) == NULL)
        return;
    for (enum sw_obstacle obstacle = 0; obstacle < OBSTACLES; obstacle++)
        end_item(e, env, obstacle);
}

/* Ends the items about a household's refused reports, now that an emergency of its own has taken
 * effect. A corrected row cannot be recognised by its id, which may depend on its content. */
static void end_refused(struct sw_engine *e, uint32_t household)
{
    for (uint32_t i = 0; i < e->reviews->items.n; i++) {
        const struct sw_review_item *item = &e->reviews->items.at[i];

        if (item->household == household && item->state == SW_REVIEW_WAITING &&
            (uint8_t)item->key == OBSTACLE_REFUSED && strcmp(item->kind, EMERGENCY_REVIEW) == 0)
            sw_review_end(e, item, SW_REVIEW_OBSOLETE, SW_STR(""));
    }
}

static bool gets_no_case(const struct sw_engine *e, uint32_t subject)
{
    return sw_subject_has_ended(e, subject) && !sw_subject_of(e, subject)->has_open_case &&
           e->registry.household[subject].is_empty;
}

void sw_emergency_follow_event(struct sw_engine *e, const struct sw_envelope *env,
                               const struct sw_event *ev)
{
    if (!is_live(e) || !is_watched(e, ev->stream))
        return;
    /* One account must not end an item by sending a harmless event under the same id. */
    if (!sw_is_act_of_account(e) || sw_event_is_emergency(e, env))
        sw_emergency_end(e, env);
    if (gets_no_case(e, sw_event_subject(ev)))
        sw_emergency_report_event(e, env, OBSTACLE_ENDED);
    else if (sw_event_is_emergency(e, env))
        end_refused(e, sw_event_subject(ev));
}

/* ---- refused events ----------------------------------------------------------------------- */

/* Returns a hash of the subject's id, which sw_work_subject() resolves, or 0 for SW_NONE. */
static uint64_t hash_of_subject(const struct sw_engine *e, uint32_t subject)
{
    return subject == SW_NONE ? 0 : sw_work_key(e, (struct sw_work){WORK_EMERGENCY, subject});
}

/* Returns the body of an SW_IN_EMERGENCY input. */
static struct sw_str body_of(const struct sw_engine *e, struct emergency found,
                             struct sw_arena *arena)
{
    return sw_arena_printf(arena, "%lld %lld %.*s\t%d\t%.*s", (long long)found.key,
                           (long long)hash_of_subject(e, found.subject), SW_STR_ARG(found.cause),
                           (int)found.day, SW_STR_ARG(found.feed));
}

static struct sw_str input_of(const struct sw_engine *e, const struct sw_envelope *env,
                              struct sw_str feed, enum sw_readable readable,
                              enum sw_obstacle obstacle, struct sw_arena *arena)
{
    const uint64_t key = key_of_event(e, env, obstacle);
    struct sw_str body = SW_STR("");
    struct emergency found;
    struct sw_engine *view;

    if (!is_live(e) || watched_type(e, env) == NULL || is_listed(e, key) ||
        is_elsewhere(e, env->subject))
        return body;
    view = sw_view_open(e, e->rules, e->today);
    found = examine(view, env, readable);
    found.key = key;
    found.feed = feed;
    if (readable == SW_READ_GUESSED ? found.is_certain : found.cause.n > 0)
        body = body_of(e, found, arena);
    sw_view_close(view);
    return body;
}

struct sw_str sw_emergency_input(const struct sw_engine *e, const struct sw_envelope *env,
                                 struct sw_str feed, enum sw_readable readable,
                                 struct sw_arena *arena)
{
    return input_of(e, env, feed, readable,
                    readable <= SW_READ_GUESSED ? OBSTACLE_REFUSED : OBSTACLE_FATAL, arena);
}

bool sw_is_new_emergency(const struct sw_engine *e, const struct sw_envelope *env)
{
    struct emergency found;
    struct sw_engine *view;

    if (!is_live(e) || watched_type(e, env) == NULL || is_elsewhere(e, env->subject) ||
        is_listed(e, key_of_event(e, env, OBSTACLE_PENDING)))
        return false;
    view = sw_view_open(e, e->rules, e->today);
    found = examine(view, env, SW_READ_ALL);
    sw_view_close(view);
    return found.cause.n > 0 && (found.subject == SW_NONE ||
                                 !sw_history_has(sw_history_of(e, found.subject),
                                                 sw_event_key(&e->registry, env->source, env->id)));
}

struct sw_str sw_unconfirmed_input(const struct sw_engine *e, const struct sw_envelope *env,
                                   struct sw_arena *arena)
{
    return sw_is_new_emergency(e, env)
               ? input_of(e, env, SW_STR(""), SW_READ_ALL, OBSTACLE_UNCONFIRMED, arena)
               : SW_STR("");
}

/* ---- unread inputs ------------------------------------------------------------------------ */

/* Checks whether an unread input may hold a type of event that makes an emergency. Good news, such
 * as a repair, only ends one. */
static bool may_hold_emergency(const struct sw_engine *e, const struct sw_unread *unread)
{
    const struct sw_schema *schema = e->rules->schema;
    const struct sw_feed *feed = sw_schema_feed(schema, unread->feed);

    for (const struct sw_stream *st = schema->streams; st < schema->streams + schema->n_streams;
         st++) {
        if (st->is_good_news || st->of_engine || st->facts || !is_watched(e, st))
            continue;
        if (unread->feed.n > 0 ? feed != NULL && sw_feed_has_type(feed, st)
                               : unread->is_lost || sw_str_has(unread->text, st->name.p))
            return true;
    }
    return false;
}

struct sw_str sw_suspicion_input(const struct sw_engine *e, const struct sw_unread *unread,
                                 struct sw_arena *arena)
{
    const struct emergency found = {
        .key = sw_emergency_key(sw_event_key(&e->registry, SW_STR("unread"), unread->feed), 0,
                                OBSTACLE_UNREAD),
        .subject = SW_NONE,
        .cause = SW_STR(UNKNOWN_CAUSE),
        .feed = unread->feed};
    const struct sw_review_item *last;

    if (!is_live(e) || !may_hold_emergency(e, unread))
        return SW_STR("");
    last = sw_review_find_key(e, EMERGENCY_REVIEW, found.key);
    if (last != NULL && ((is_joined(e, last) && last->count >= UNREAD_COUNT_MAX) ||
                         (unread->is_polled && sw_local_day(e, last->at) == e->today)))
        return SW_STR("");
    return body_of(e, found, arena);
}

/* Counts an unread input in its feed's item, or in a new one that takes the place of that. */
static void report_unread(struct sw_engine *e, struct emergency found)
{
    const struct sw_review_item *last = sw_review_find_key(e, EMERGENCY_REVIEW, found.key);

    if (last != NULL && is_joined(e, last)) {
        sw_review_edit(e, last)->count++;
        return;
    }
    if (last != NULL && last->state == SW_REVIEW_WAITING)
        sw_review_end(e, last, SW_REVIEW_OBSOLETE, SW_STR(""));
    report(e, found);
}

enum sw_verdict sw_emergency_apply(struct sw_engine *e, const struct sw_input *in)
{
    struct sw_str rest = in->body;
    struct emergency found = {};
    int64_t key, subject, day;

    if (!is_live(e) || !sw_str_take_int(&rest, ' ', &key) || !sw_str_take_int(&rest, ' ', &subject))
        return SW_VERDICT_ACCEPTED;
    found.key = (uint64_t)key;
    found.subject = sw_work_subject(e, (uint64_t)subject);
    sw_str_split(&rest, '\t', &found.cause);
    if (sw_str_take_int(&rest, '\t', &day)) {
        found.day = (sw_day)day;
        found.feed = rest;
    }
    if ((uint8_t)key == OBSTACLE_UNREAD)
        report_unread(e, found);
    else
        report(e, found);
    return SW_VERDICT_ACCEPTED;
}

/* ---- work that is set aside --------------------------------------------------------------- */

/* Lists a cause of a subject once for each value of `occasion`. `day` is as in struct emergency. */
static void report_cause(struct sw_engine *e, uint32_t subject, struct sw_str cause, sw_day day,
                         uint64_t occasion, enum sw_obstacle obstacle)
{
    const uint64_t key = sw_emergency_key(sw_siphash(e->registry.key, cause.p, cause.n) + occasion,
                                          hash_of_subject(e, subject), obstacle);

    report(e, (struct emergency){.key = key, .subject = subject, .cause = cause, .day = day});
}

void sw_emergency_report_unsent(struct sw_engine *e, uint32_t subject, enum sw_obstacle obstacle)
{
    size_t n;
    const struct sw_hit *hits = sw_hits(e, subject, &n);

    for (size_t i = 0; i < n; i++) {
        const struct sw_rule *rule = &e->rules->rule[hits[i].rule];

        if (rule->emergency && sw_is_cause(e, &hits[i]))
            report_cause(e, subject, cause_of(e, rule),
                         sw_last_report_day(e, subject, hits[i].rule), (uint64_t)hits[i].since,
                         obstacle);
    }
}

/* Evaluates only the conditions of the emergency rules, and lists those that have become true. */
static void report_unevaluated(struct sw_engine *e, uint32_t subject)
{
    struct sw_frame frame;

    sw_frame_for(e, subject, &frame);
    for (uint32_t r = 0; r < e->rules->n_rules; r++) {
        const struct sw_rule *rule = &e->rules->rule[r];
        const struct sw_hit *hit = sw_hit_find(e, subject, r);

        if (applies(e, rule, sw_subject_kind(e, subject)) && (hit == NULL || !sw_hit_counts(hit)) &&
            sw_eval_truth(rule->when, &frame, NULL) == SW_TRUE)
            report_cause(e, subject, cause_of(e, rule), 0, (uint64_t)e->today, OBSTACLE_SET_ASIDE);
    }
}

bool sw_evaluation_begin_work(struct sw_engine *e, uint32_t subject)
{
    if (sw_work_begin(e, WORK_EVALUATION, subject))
        return true;
    /* The same bug may crash this check too. An emergency can then not be ruled out. */
    if (sw_work_begin(e, WORK_EMERGENCY, subject))
        report_unevaluated(e, subject);
    else
        report_cause(e, subject, SW_STR(UNKNOWN_CAUSE), 0,
                     sw_work_item(e, hash_of_subject(e, subject)), OBSTACLE_SET_ASIDE);
    sw_work_end(e);
    return false;
}
