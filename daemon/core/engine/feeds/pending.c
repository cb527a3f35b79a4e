/* pending.c - holds events that arrived before their household or person was registered.
 *
 * Such an event is otherwise valid, so it is stored and acknowledged, and its source need not send
 * it again. It is found again by a hash of the missing household, person or identity number. When
 * that is registered, all the events that waited for it enter the history in order of arrival. The
 * household is evaluated once, so a bill and its reversal that waited together raise no alert.
 *
 * Pending events never expire. One that turns out to be invalid stays listed with the reason, until
 * a person drops it. Events with a doubtful identity also wait here, for the county's decision
 * (office/register/match.c). */
#include "base/text/i18n.h"
#include "base/text/utf8.h"
#include "core/engine/cases/changes/changes.h"
#include "core/engine/evaluate/emergencies.h"
#include "core/engine/evaluate/received.h"
#include "core/engine/feeds/feeds_internal.h"
#include "core/engine/state/change_reports.h"
#include "core/engine/state/review_items.h"
#include "core/model/events/imported.h"
#include "core/model/register/members.h"
#include "core/model/register/unregistered.h"
#include "core/model/schema/rights.h"
#include <shouwang/base/json.h>
#include <shouwang/base/mem.h>
#include <shouwang/base/pseudonym.h>
#include <stdlib.h>

/* Returns the hash of "a/b", or of "a" if `b` is empty, so that ("household", "H1") matches the
 * subject household/H1. The hash is never 0. */
static uint64_t hash_of(struct sw_engine *e, struct sw_str a, struct sw_str b)
{
    struct sw_str text =
        sw_arena_printf(&e->arena, "%.*s%s%.*s", SW_STR_ARG(a), b.n > 0 ? "/" : "", SW_STR_ARG(b));
    uint64_t hash = sw_siphash(e->registry.key, text.p, text.n);

    return hash == 0 ? 1 : hash;
}

bool sw_pending_read(struct sw_engine *e, const struct sw_pending_event *p, struct sw_envelope *env)
{
    struct sw_err err;

    return sw_envelope_read(&e->arena, (struct sw_str){p->body, p->n}, env, &err) == SW_ACCEPTED;
}

uint64_t sw_pending_number(const struct sw_engine *e, const struct sw_pending_event *p)
{
    const uint64_t both[] = {p->key, p->subject};

    return (sw_siphash(e->registry.key, both, sizeof(both)) & SW_KEY_MASK) | 1;
}

static bool is_decided(const struct sw_engine *e, const struct sw_pending_event *p)
{
    return p->identity != 0 && sw_match_find(&e->registry, p->identity) != NULL;
}

bool sw_pending_needs_match(const struct sw_engine *e, const struct sw_pending_event *p)
{
    return p->doubt > SW_DOUBT_UNKNOWN && p->identity != 0 && !is_decided(e, p);
}

/* ---- tasks about serious pending events --------------------------------------------------- */

bool sw_stream_can_raise_red(const struct sw_engine *e, uint32_t stream)
{
    const struct sw_ruleset *rs = e->rules;

    for (uint32_t red = 0; red < rs->n_rules; red++) {
        for (uint32_t k = 0; k < rs->n_rules && rs->rule[red].hard == rs->n_levels; k++) {
            if (sw_rules_has(&rs->needs[red], k) && sw_prog_reads_stream(rs->rule[k].when, stream))
                return true;
        }
    }
    return false;
}

struct sw_str sw_pending_task_id(const struct sw_engine *e, struct sw_str subject,
                                 struct sw_arena *arena)
{
    struct sw_str id = subject;
    struct sw_str kind;
    char hash[SW_MATCH_SIZE];

    sw_str_split(&id, '/', &kind);
    if (sw_is_pseudonym(id) || (sw_utf8_length(id) == id.n && !sw_str_has(id, " ")))
        return sw_arena_str(arena, subject);
    sw_match_id_format(sw_event_key(&e->registry, kind, id), hash);
    return sw_arena_printf(arena, "pending/%s", hash);
}

bool sw_pending_is_emergency(const struct sw_engine *e, const struct sw_pending_event *p)
{
    for (uint32_t r = 0; p->task != 0 && r < e->rules->n_rules; r++) {
        if (e->rules->rule[r].emergency && sw_prog_reads_stream(e->rules->rule[r].when, p->stream))
            return true;
    }
    return false;
}

static void put_task(struct sw_engine *e, const struct sw_envelope *env, struct sw_str text,
                     sw_time closed)
{
    const struct sw_str id = sw_pending_task_id(e, env->subject, &e->ctx.fx->arena);

    if (closed == 0 && !sw_str_eq(id, env->subject))
        text = sw_arena_printf(&e->arena, "%.*s：%.*s", SW_STR_ARG(text), SW_STR_ARG(env->subject));
    sw_fx_task(e, &(struct sw_task_row){.household = id,
                                        .rule = sw_arena_str(&e->ctx.fx->arena, env->type),
                                        .text = sw_arena_str(&e->ctx.fx->arena, text),
                                        .opened = e->now,
                                        .closed = closed});
}

/* Detaches a pending event from its task. All events of one type and subject share a task, which is
 * closed with the last of them. */
static void detach_task(struct sw_engine *e, struct sw_pending_event *p)
{
    uint64_t task = p->task;
    struct sw_envelope env;

    if (task == 0)
        return;
    sw_persist_pending(e, p, true);
    p->task = 0;
    e->feeds->pending_red--;
    for (uint32_t i = 0; i < e->feeds->pending.n; i++) {
        if (e->feeds->pending.at[i].task == task)
            return;
    }
    if (sw_pending_read(e, p, &env))
        put_task(e, &env, SW_STR(""), e->now);
}

static const char *const doubts[SW_DOUBTS] = {
    [SW_DOUBT_NONE] = "人或户还没有登记",
    [SW_DOUBT_UNKNOWN] = "人或户还没有登记",
    [SW_DOUBT_DIFFERS] = "姓名或出生日期与登记的不一致",
    [SW_DOUBT_SHARED] = "几个人登记了同一个身份证号",
    [SW_DOUBT_WRONG] = "身份证号有错",
    [SW_DOUBT_UNNUMBERED] = "没有身份证号",
};

static void ask_the_county(struct sw_engine *e, struct sw_pending_event *p,
                           const struct sw_envelope *env, const struct sw_stream *st)
{
    const struct sw_str name = SW_LABEL_OR_NAME(st);

    if (e->ctx.replaying || e->ctx.backfill || !sw_stream_can_raise_red(e, st->id) ||
        is_decided(e, p))
        return;
    p->task = hash_of(e, env->subject, env->type);
    e->feeds->pending_red++;
    sw_persist_pending(e, p, false);
    put_task(e, env,
             sw_arena_printf(&e->arena, "请核实是谁家%s：收到%.*s（%.*s），%s",
                             p->doubt <= SW_DOUBT_UNKNOWN ? "并补登记" : "", SW_STR_ARG(name),
                             SW_STR_ARG(env->source), doubts[p->doubt]),
             0);
}

/* ---- adding events ------------------------------------------------------------------------ */

static struct sw_pending_event *find(struct sw_engine *e, uint64_t key, uint64_t subject)
{
    struct sw_pending_event *p = sw_pending_of(e->feeds, subject, NULL);

    while (p != NULL && p->key != key)
        p = sw_pending_of(e->feeds, subject, p);
    return p;
}

/* Ends the review item of a pending emergency that is retracted or dropped. */
static void end_emergency(struct sw_engine *e, const struct sw_pending_event *p)
{
    struct sw_envelope env;

    if (!e->ctx.replaying && !sw_is_act_of_account(e) && sw_pending_read(e, p, &env))
        sw_emergency_end(e, &env);
}

static void withdraw(struct sw_engine *e, uint64_t key, uint64_t subject)
{
    struct sw_pending_event *p = key == 0 ? NULL : find(e, key, subject);

    if (p == NULL)
        return;
    p->withdrawn = true;
    end_emergency(e, p);
    detach_task(e, p);
}

/* Checks whether the reversal of a pending event has arrived before it. */
static bool has_reversal(struct sw_engine *e, const struct sw_pending_event *p)
{
    for (const struct sw_pending_event *other = p;
         (other = sw_pending_of(e->feeds, p->subject, other)) != NULL;) {
        struct sw_envelope env;

        if (strstr(other->body, "\"reverses\"") != NULL && sw_pending_read(e, other, &env) &&
            sw_event_key(&e->registry, env.source, env.reverses) == p->key)
            return true;
    }
    return false;
}

void sw_pending_withdraw(struct sw_engine *e, const struct sw_envelope *env, uint64_t reverses)
{
    if (e->feeds->pending.n > 0)
        withdraw(e, reverses, hash_of(e, env->subject, SW_STR("")));
}

/* Records in `p` which unregistered household or person the event is waiting for, and why its
 * person could not be matched with the register. */
static void note_missing(struct sw_engine *e, struct sw_pending_event *p, const struct sw_event *ev)
{
    p->waits = hash_of(e, sw_str(ev->missing_kind), ev->missing);
    p->person = 0;
    if (ev->doubt == SW_DOUBT_DIFFERS)
        p->person =
            hash_of(e, SW_STR("person"), sw_intern_text(&e->registry.person_id, ev->differs_from));
    p->doubt = (uint8_t)ev->doubt;
}

static bool was_dropped(const struct sw_engine *e, uint64_t key, uint64_t subject)
{
    const struct sw_pending_event p = {.key = key, .subject = subject};

    return sw_history_has(&e->feeds->dropped, sw_pending_number(e, &p));
}

static bool says_same(struct sw_engine *e, const struct sw_pending_event *p,
                      const struct sw_envelope *env)
{
    struct sw_envelope was;

    return !sw_pending_read(e, p, &was) ||
           sw_event_content(&e->registry, &was) == sw_event_content(&e->registry, env);
}

static void discard(struct sw_engine *e, struct sw_pending_event *p)
{
    detach_task(e, p);
    e->feeds->pending_bytes -= p->n;
    free(p->body);
    /* No event has the key 0, so it marks this entry for removal by close_gaps(). */
    p->key = 0;
}

/* Removes the entries that discard() has marked from the list of pending events, keeping the others
 * in order. */
static void close_gaps(struct sw_engine *e)
{
    struct sw_pending_event *at = e->feeds->pending.at;
    uint32_t n = 0;

    for (uint32_t i = 0; i < e->feeds->pending.n; i++) {
        if (at[i].key != 0)
            at[n++] = at[i];
    }
    if (n == e->feeds->pending.n)
        return;
    e->feeds->pending.n = n;
    sw_pending_index_clear(&e->feeds->by_subject);
    sw_pending_index_update(e->feeds);
}

enum sw_verdict sw_pending_add(struct sw_engine *e, struct sw_str body,
                               const struct sw_envelope *env, const struct sw_event *ev)
{
    uint64_t subject = hash_of(e, env->subject, SW_STR(""));
    struct sw_pending_event *p;

    p = find(e, ev->key, subject);
    if (p != NULL && !says_same(e, p, env)) {
        e->ctx.why = sw_event_reused(env, e->ctx.err);
        return SW_VERDICT_REJECTED;
    }
    if (p != NULL)
        sw_hold_pending(e, env, p);
    if (p != NULL || was_dropped(e, ev->key, subject))
        return SW_VERDICT_DUPLICATE;
    if (!sw_pending_has_space(e, env, ev, subject, body.n))
        return sw_refuse(
            e, SW_REFUSED_TOO_MANY,
            _("%u events wait for households and persons that are not registered; register "
              "them first"),
            e->feeds->pending.n);
    p = SW_ADD(e->feeds->pending);
    *p = (struct sw_pending_event){
        .body = sw_str_dup(body),
        .key = ev->key,
        .subject = subject,
        .identity = ev->identity_hash,
        .arrived = e->now,
        .n = (uint32_t)body.n,
        .stream = (uint8_t)ev->stream->id,
        .has_name = env->who.name.n > 0,
        .has_place = env->who.area.n > 0,
        .is_imported = sw_json_get(env->whole, SW_IMPORT_ID) != NULL,
    };
    sw_pending_index_update(e->feeds);
    sw_event_amount(ev, &p->amount);
    note_missing(e, p, ev);
    e->feeds->pending_bytes += body.n;
    if (sw_is_statement(env)) {
        p->withdrawn = ev->has_data; /* until sw_pending_follow_row() says that it counts */
        return SW_VERDICT_ACCEPTED;
    }
    sw_import_count(e, env);
    sw_row_note(e, env, ev, false);
    sw_feed_credit(e, env, ev);
    sw_full_list_row(e, ev);
    sw_reversal_report(e, SW_NONE, ev);
    withdraw(e, ev->reverses, subject);
    p->withdrawn = sw_json_get(env->whole, SW_IMPORT_ID) != NULL && has_reversal(e, p);
    if (!p->withdrawn) {
        if (ev->has_data)
            ask_the_county(e, p, env, ev->stream);
        sw_emergency_report_event(e, env, OBSTACLE_PENDING);
    }
    return SW_VERDICT_ACCEPTED;
}

/* ---- rows --------------------------------------------------------------------------------- */

struct sw_pending_event *sw_pending_with_key(const struct sw_engine *e, uint64_t key)
{
    for (uint32_t i = e->feeds->pending.n; i-- > 0;) {
        if (e->feeds->pending.at[i].key == key)
            return &e->feeds->pending.at[i];
    }
    return NULL;
}

void sw_pending_follow_row(struct sw_engine *e, uint64_t key, bool counts, int64_t fen)
{
    struct sw_pending_event *p = sw_pending_with_key(e, key);
    const struct sw_stream *st;
    struct sw_envelope env;

    if (p == NULL)
        return;
    p->amount = fen > 0 ? fen : 0;
    if (p->withdrawn != counts || !sw_pending_read(e, p, &env) ||
        (st = sw_schema_stream(e->rules->schema, env.type)) == NULL)
        return;
    if (!counts) {
        withdraw(e, key, p->subject);
        sw_reversal_report(e, SW_NONE, &(struct sw_event){.stream = st, .reverses = key});
        return;
    }
    p->withdrawn = false;
    ask_the_county(e, p, &env, st);
    sw_emergency_report_event(e, &env, OBSTACLE_PENDING);
}

void sw_pending_discard(struct sw_engine *e, uint64_t key)
{
    struct sw_pending_event *p = sw_pending_with_key(e, key);

    if (p != NULL) {
        discard(e, p);
        close_gaps(e);
    }
}

/* ---- applying and dropping events --------------------------------------------------------- */

/* A pending event that has now been added to a household's history. */
struct late {
    uint32_t household;
    /* The event's type, and the type of the event that it retracted if that is different, or else
     * NULL. */
    const struct sw_stream *stream, *also;
    sw_time arrived;
    sw_day day; /* the day on which the formerly pending event happened or was stated */
};

struct retry {
    /* the hashes of the newly registered household, person or identity numbers, ending with 0 */
    uint64_t name[4];
    /* the hash of the reported person whom the county has just matched or declined, or 0 */
    uint64_t identity;
    struct sw_str by; /* who made the county's decision on the reported person `identity` */
    struct late *late;
    size_t n;
    enum sw_removal gone;
    SW_ROWS(uint32_t) rows; /* the versions that have got their owner */
};

static bool is_awaited(const struct retry *u, const struct sw_pending_event *p)
{
    for (size_t i = 0; u->name[i] != 0; i++) {
        if (u->name[i] == p->waits || u->name[i] == p->person)
            return true;
    }
    return u->identity != 0 && u->identity == p->identity;
}

/* Gives a pending row to its person. Its record counts once settle_rows() has derived it again. */
static bool take_row(struct sw_engine *e, struct retry *u, struct sw_pending_event *p,
                     const struct sw_envelope *env, struct sw_event *ev)
{
    struct sw_history *history = &e->registry.household[ev->subject].history;
    const uint32_t version = sw_version_index(e, p->key);
    struct sw_row_draft d = {};

    ev->key = p->key;
    ev->reverses = 0;
    if (ev->has_data && sw_import_add_event(e, history, env, ev) == SW_RECORDED_FULL) {
        p->refused = SW_REFUSED_TOO_MANY;
        return false;
    }
    sw_history_set_reversed(history, p->key, true);
    sw_draft_describe(e, &d, env, ev);
    sw_version_rehome(e, version, &d);
    sw_version_at(e, version)->counts = false;
    *SW_ADD(u->rows) = version;
    sw_import_record(e, env, ev);
    if (!ev->has_data)
        return true;
    sw_seen_add(e, ev->stream->id, ev->subject);
    sw_received_note_event(e, ev->subject, ev);
    if (!p->withdrawn)
        sw_emergency_follow_event(e, env, ev);
    u->late[u->n++] = (struct late){ev->subject, ev->stream, NULL, p->arrived, ev->day};
    return true;
}

static void settle_rows(struct sw_engine *e, struct retry *u)
{
    for (uint32_t i = 0; i < u->rows.n; i++)
        sw_version_defer(e, u->rows.at[i]);
    for (uint32_t i = 0; i < u->rows.n; i++) {
        const struct sw_record_changes all = sw_version_at(e, u->rows.at[i])->is_deferred
                                                 ? sw_settle(e, u->rows.at[i])
                                                 : (struct sw_record_changes){};

        for (size_t k = 0; k < all.n; k++) {
            sw_record_change_apply(e, &all.at[k]);
            sw_follow_retraction(e, all.at[k].holder, all.at[k].stream);
            if (all.at[k].removed != SW_NONE)
                sw_due_today(e, all.at[k].holder, REMOVAL_RETRACTED);
        }
    }
    free(u->rows.at);
}

/* Tries to add a pending event to its household's history. Returns true if the event is now in the
 * history and is no longer pending. Otherwise it stays pending, and may now wait for the
 * registration of a different person or household. */
static bool take_effect(struct sw_engine *e, struct retry *u, struct sw_pending_event *p)
{
    struct sw_registry *r = &e->registry;
    const struct sw_stream *also;
    struct sw_envelope env;
    struct sw_event ev = {.missing = {NULL, 0}};
    struct sw_err err;
    enum sw_refusal why;

    if (!sw_pending_read(e, p, &env))
        return false;
    why = sw_event_read(&e->arena, e->rules->schema, r, &env, p->arrived, &ev, &err);
    p->refused = (uint8_t)(ev.missing.n > 0 ? SW_ACCEPTED : why);
    if (ev.missing.n > 0)
        note_missing(e, p, &ev);
    if (why != SW_ACCEPTED)
        return false;
    if (sw_is_statement(&env))
        return take_row(e, u, p, &env, &ev);
    switch (sw_import_add_event(e, &r->household[ev.subject].history, &env, &ev)) {
    case SW_RECORDED_REPEAT:
    /* The history already has an event with this id: its source sent it again while this copy was
     * pending, or one account has claimed it. */
    case SW_RECORDED_REUSED: return !sw_is_act_of_account(e) || sw_pending_amount(e, p) == 0;
    case SW_RECORDED_FULL: p->refused = SW_REFUSED_TOO_MANY; return false;
    case SW_RECORDED: break;
    }
    sw_import_record(e, &env, &ev);
    sw_row_note(e, &env, &ev, true);
    if (!p->withdrawn)
        sw_emergency_follow_event(e, &env, &ev);
    sw_seen_add(e, ev.stream->id, ev.subject);
    sw_received_note_event(e, ev.subject, &ev);
    if (ev.reverses != 0)
        u->gone = REMOVAL_RETRACTED;
    if (sw_may_replace(e->rules->schema, &ev))
        sw_replace(e, &ev, &r->household[ev.subject].history, &u->gone);
    also = sw_other_stream_retracted(e, &ev, &r->household[ev.subject].history);
    sw_follow_retraction(e, ev.subject, also);
    if (ev.stream->leaves)
        sw_follow_members(e, ev.subject);
    u->late[u->n++] =
        (struct late){ev.subject, ev.stream, also, p->arrived, sw_event_case_day(e, &ev)};
    return true;
}

/* Reports an account that says whose an emergency or large bills are, by registering or matching a
 * person. If that is wrong, nobody looks for the right family any more. */
static void report_claim(struct sw_engine *e, const struct retry *u)
{
    for (uint32_t i = 0; i < e->feeds->pending.n; i++) {
        const struct sw_pending_event *p = &e->feeds->pending.at[i];
        struct sw_pending_person who;

        if (!is_awaited(u, p))
            continue;
        who = sw_pending_person(e, sw_pending_person_number(p));
        if (who.is_emergency || who.large_since != 0) {
            sw_change_report(e, SW_NONE, SW_STR("补登或认定了有大额花销或紧急情况的人"));
            return;
        }
    }
}

static void retry_matching(struct sw_engine *e, struct retry *u)
{
    if (sw_is_act_of_account(e))
        report_claim(e, u);
    u->late = SW_ARENA_ARRAY(&e->arena, struct late, e->feeds->pending.n);
    for (uint32_t i = 0; i < e->feeds->pending.n; i++) {
        struct sw_pending_event *p = &e->feeds->pending.at[i];

        if (is_awaited(u, p) && take_effect(e, u, p))
            discard(e, p);
    }
    close_gaps(e);
    settle_rows(e, u);
}

/* Adds a step to the household's open case that says when a formerly pending event arrived, why it
 * had to wait, and how many days late it took effect. The text is Chinese, and reads like "Hospital
 * bill: received 2026-03-01, person or household not registered then, 12 days late". */
static void add_late_step(struct sw_engine *e, const struct retry *u, const struct late *l)
{
    uint32_t index = sw_open_case(e, l->household);
    sw_day came = sw_local_day(e, l->arrived);
    char day[SW_DATE_SIZE];

    if (index == SW_NONE)
        return;
    sw_step_by(e, index, STEP_LATE, u->identity != 0 ? u->by : SW_STR("engine"),
               sw_arena_printf(
                   &e->arena, "%.*s：%s收到，%s，%s", SW_STR_ARG(SW_LABEL_OR_NAME(l->stream)),
                   sw_date_format(came, day),
                   u->identity != 0 ? "当时不能确定是谁，经县里认定" : "当时人或户没有登记",
                   e->ctx.backfill ? "启用前的记录"
                                   : sw_arena_printf(&e->arena, "迟到%d天", e->today - came).p));
}

static bool is_first(const struct retry *u, size_t i, bool same_stream)
{
    for (size_t k = 0; k < i; k++) {
        if (u->late[k].household == u->late[i].household &&
            (!same_stream || u->late[k].stream == u->late[i].stream))
            return false;
    }
    return true;
}

static void evaluate_late(struct sw_engine *e, const struct retry *u)
{
    const struct sw_occasion why = {.removal = u->gone};

    for (size_t i = 0; i < u->n; i++) {
        if (!is_first(u, i, false))
            continue;
        e->ctx.event_day = u->late[i].day;
        e->ctx.is_statement = u->late[i].stream->replaces != SW_REPLACES_NONE;
        sw_assess(e, u->late[i].household, &why);
    }
    for (size_t i = 0; i < u->n; i++) {
        if (is_first(u, i, true))
            sw_assess_around(e, u->late[i].household, u->late[i].stream->id, u->gone);
        if (u->late[i].also != NULL)
            sw_assess_around(e, u->late[i].household, u->late[i].also->id, u->gone);
        add_late_step(e, u, &u->late[i]);
    }
}

void sw_pending_retry(struct sw_engine *e, const struct sw_envelope *env, uint32_t before)
{
    const struct sw_registry *r = &e->registry;
    struct retry u = {0};
    size_t n = 0;
    uint32_t person = SW_NONE;
    struct sw_str id = env->subject;
    struct sw_str kind;

    if (e->feeds->pending.n == 0)
        return;
    u.name[n++] = hash_of(e, env->subject, SW_STR(""));
    if (sw_str_split(&id, '/', &kind) && sw_str_is(kind, "person"))
        person = sw_registry_person(r, id);
    else if (sw_json_text(env->data, SW_NATIONAL_ID).n > 0)
        u.name[n++] = hash_of(e, SW_STR("household"), sw_json_text(env->data, SW_NATIONAL_ID));
    if (before != SW_NONE)
        u.name[n++] = hash_of(e, SW_STR(SW_IDNO_SUBJECT), sw_intern_text(&r->idno, before));
    if (person != SW_NONE && r->person[person].idno != SW_NONE)
        u.name[n++] =
            hash_of(e, SW_STR(SW_IDNO_SUBJECT), sw_intern_text(&r->idno, r->person[person].idno));
    retry_matching(e, &u);
    evaluate_late(e, &u);
}

void sw_pending_retry_member(struct sw_engine *e, uint32_t member)
{
    struct retry u = {
        .name = {hash_of(e, SW_STR("person"), sw_intern_text(&e->registry.person_id, member))}};

    retry_matching(e, &u);
    evaluate_late(e, &u);
}

void sw_pending_retry_match(struct sw_engine *e, const struct sw_changed *changed)
{
    const struct sw_match *m = sw_match_find(&e->registry, changed->match);
    struct retry u = {.identity = changed->match, .by = sw_registry_text(&e->registry, m->by)};

    if (changed->idno.n > 0)
        u.name[0] = hash_of(e, SW_STR(SW_IDNO_SUBJECT), changed->idno);
    retry_matching(e, &u);
    /* The county has decided which registered person these pending events are about, so detach them
     * from the task that asked for that decision. */
    for (uint32_t i = 0; i < e->feeds->pending.n; i++) {
        if (e->feeds->pending.at[i].identity == changed->match)
            detach_task(e, &e->feeds->pending.at[i]);
    }
    evaluate_late(e, &u);
}

/* Passes a pending event to another file that holds it, by changing the import id in its text.
 * Returns false if there is no such file. */
static bool hand_over(struct sw_engine *e, struct sw_pending_event *p, struct sw_str import)
{
    const uint32_t heir = sw_retraction_heir(e, p->key);
    char *letters = memmem(p->body, p->n, import.p, import.n);
    char id[SW_MATCH_SIZE];

    if (heir == SW_NONE || letters == NULL)
        return false;
    sw_match_id_format(sw_import_get(e, heir)->id, id);
    memcpy(letters, id, import.n);
    sw_retraction_keep(e, heir, SW_NONE);
    return true;
}

void sw_pending_retract(struct sw_engine *e, struct sw_str import)
{
    const bool derives = e->feeds->imports.retraction.derives != 0;

    for (uint32_t i = 0; i < e->feeds->pending.n; i++) {
        struct sw_pending_event *p = &e->feeds->pending.at[i];
        struct sw_pending_event *reversed = NULL;
        struct sw_envelope env;

        if (!sw_pending_read(e, p, &env) ||
            !sw_str_eq(sw_json_text(env.whole, SW_IMPORT_ID), import) || hand_over(e, p, import) ||
            (derives && sw_version_is_stated_elsewhere(e, p->key)))
            continue;
        if (env.reverses.n > 0 && !(derives && sw_version_index(e, p->key) != SW_NONE))
            reversed = find(e, sw_event_key(&e->registry, env.source, env.reverses), p->subject);
        if (reversed != NULL)
            reversed->withdrawn = false;
        end_emergency(e, p);
        discard(e, p);
    }
    close_gaps(e);
}

enum sw_verdict sw_pending_drop(struct sw_engine *e, const struct sw_envelope *env)
{
    uint64_t act = sw_event_key(&e->registry, env->source, env->id);
    uint64_t which;
    uint32_t before = e->feeds->pending.n;
    enum sw_verdict verdict;

    e->ctx.why = sw_drop_read(&e->arena, &e->registry, env, &which, e->ctx.err);
    if (e->ctx.why != SW_ACCEPTED)
        return SW_VERDICT_REJECTED;
    if (sw_is_repeated_event(e, &e->feeds->dropped, env, &verdict))
        return verdict;
    for (uint32_t i = 0; i < before; i++) {
        struct sw_pending_event *p = &e->feeds->pending.at[i];

        if (!sw_pending_has_number(e, p, which))
            continue;
        if (sw_history_note(&e->feeds->dropped, sw_pending_number(e, p), 0) == SW_RECORDED_FULL) {
            e->ctx.why = SW_REFUSED_TOO_MANY;
            break;
        }
        end_emergency(e, p);
        sw_version_drop(e, p->key);
        discard(e, p);
    }
    close_gaps(e);
    if (e->feeds->pending.n == before && e->ctx.why == SW_REFUSED_TOO_MANY)
        return sw_refuse(e, e->ctx.why, _("more events were dropped than can be remembered"));
    /* In a replay, the dropped events may have been erased since. */
    if (e->feeds->pending.n == before && !e->ctx.replaying)
        return sw_refuse(e, SW_REFUSED_UNKNOWN_SUBJECT, _("%.*s: no such event waits"),
                         SW_STR_ARG(env->subject));
    e->ctx.why = SW_ACCEPTED;
    sw_change_report(
        e, SW_NONE,
        sw_arena_printf(&e->arena, "丢弃了%u条等候登记的记录", before - e->feeds->pending.n));
    sw_history_note(&e->feeds->dropped, act, sw_event_content(&e->registry, env));
    return SW_VERDICT_ACCEPTED;
}
