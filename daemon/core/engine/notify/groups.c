/* groups.c - builds one message about several cases: alerts with the same cause and place, cases
 * that a cadre takes over, reminders, and the digest of a busy day's notices. Every listed
 * case has its family's name, because a number alone does not show a cadre where to go. */
#include "core/engine/cases/monitoring/procedure.h"
#include "core/engine/cases/monitoring/routine.h"
#include "core/engine/notify/notify_internal.h"
#include <shouwang/base/json.h>
#include <stdlib.h>

/* The most messages of one group of alerts, hand-over or digest. That is more than a hundred
 * families, and limits the cost when a whole township's cases fall to one person. */
enum { PARTS_MAX = 25 };

/* The format of a list of cases in a message. */
struct naming {
    size_t capacity; /* the most characters that the whole list of cases may have */
    uint32_t place;  /* the village that the message already names, or SW_NONE */
    bool causes;
    bool may_be_empty; /* if false, the first case is listed even if it exceeds the capacity */
};

/* ---- choosing the notices of one message -------------------------------------------------- */

/* The notices of one message and the highest level among their cases. In `at`, `when` is the sort
 * key and `who` is the index of the notice. */
struct group {
    struct sw_due *at;
    size_t n;
    uint8_t level;
};

static struct sw_notice *member(const struct sw_engine *e, const struct group *g, size_t i)
{
    return &e->notify->notices.at[(uint32_t)g->at[i].who];
}

static uint32_t number(const struct sw_engine *e, const struct sw_due *member)
{
    return sw_case_number(e, e->notify->notices.at[(uint32_t)member->who].index);
}

/* Returns the level under which a digest lists the notice's case. That is the level at
 * which action was requested, even if the risk has gone since. */
static uint8_t level_of(const struct sw_engine *e, const struct sw_notice *n)
{
    return sw_case_shown_level(sw_case_at(e, n->index));
}

/* Returns the key by which a notice is sorted in a digest: the
 * highest level first, then the earliest deadline, with withdrawals of alerts last. */
static int64_t place_in_digest(const struct sw_engine *e, const struct sw_notice *n)
{
    const int64_t latest = (INT64_C(1) << 56) - 1;
    sw_time due = sw_case_at(e, n->index)->due;

    return (int64_t)(n->kind == NOTICE_WITHDRAWN) << 60 |
           (int64_t)(LEVELS_MAX - level_of(e, n)) << 56 | (due == 0 || due > latest ? latest : due);
}

/* Returns the key by which a hand-over is sorted: by level, deadline and case. Cases whose help is
 * under way come last, because even a red one then has months. */
static int64_t place_in_handover(const struct sw_engine *e, const struct sw_notice *n)
{
    const struct sw_case *c = sw_case_at(e, n->index);
    const sw_time due = sw_case_due_if_running(e, c);
    const int64_t minute = due == 0 ? INT32_MAX : due / (60 * SW_SECOND);
    const bool can_wait = !sw_case_is_unanswered(e, c) &&
                          (sw_case_is_helping(e, c) || e->rules->workflow->state[c->state].cleared);

    return (int64_t)can_wait << 62 | (int64_t)(LEVELS_MAX - level_of(e, n)) << 57 | minute << 26 |
           n->index;
}

bool sw_is_bundled_reminder(const struct sw_engine *e, const struct sw_notice *n)
{
    /* While `clock.done` is 0, no scheduled reminder has been due. This one was then requested by a
     * person or replaces an undelivered alert, and must not wait. */
    return e->rules->sending.reminder_hours > 0 && sw_is_prompt(n->kind) &&
           sw_clock_has_reminded(sw_case_at(e, n->index)) && (n->to & TEAM_BIT) == 0 &&
           n->sent.knows == KNOWS_ALERT && !sw_is_for_overdue_digest(e, n) &&
           sw_silence_of(e, n) == SW_NONE;
}

/* Checks whether the notice `n` may share one message with the notice `ctx`, and sets *key so that
 * notices are sorted by case, or hand-overs by urgency. If `ctx` is NULL, checks instead whether
 * `n` waits for a digest. */
static bool select_similar(struct sw_engine *e, struct sw_notice *n, const void *ctx, int64_t *key)
{
    const struct sw_notice *first = ctx;

    *key = n->index;
    if (first == NULL)
        return n->waits == WAIT_BUDGET;
    if (n->kind == NOTICE_HANDOVER && n->index != SW_NONE)
        *key = place_in_handover(e, n);
    if (n == first) /* whatever it has waited for, since list_cases() must find it */
        return true;
    if (sw_is_prompt(first->kind))
        return sw_is_bundled_reminder(e, n) && (sw_notice_is_ready(e, n) || n->waits == WAIT_GROUP);
    return n->index != SW_NONE && n->kind == first->kind &&
           (n->kind == NOTICE_HANDOVER || (n->place == first->place && n->rule == first->rule)) &&
           (sw_notice_is_ready(e, n) || n->waits == WAIT_GROUP);
}

/* Returns the notices for the recipient `to` that go into one message with `first`. If `first` is
 * NULL, returns those for a digest, the most urgent first. Obsolete
 * notices are dropped. The array is in the engine's arena. */
static struct group collect_group(struct sw_engine *e, uint32_t to, const struct sw_notice *first)
{
    const struct sw_notice_bundle all = sw_notices_collect(e, to, select_similar, first);
    const bool by_urgency = first == NULL || sw_is_prompt(first->kind);
    struct group g = {.at = all.at, .level = first == NULL ? 0 : sw_notice_level(e, first)};

    for (size_t i = 0; i < all.n; i++) {
        struct sw_notice *m = sw_bundled_notice(e, &all, i);

        if (sw_notice_drop_if_obsolete(e, m))
            continue;
        g.at[g.n] = g.at[i];
        if (by_urgency)
            g.at[g.n].when = place_in_digest(e, m);
        g.n++;
        if (first != NULL && sw_notice_level(e, m) > g.level)
            g.level = sw_notice_level(e, m);
    }
    if (by_urgency)
        qsort(g.at, g.n, sizeof(*g.at), sw_due_order);
    return g;
}

/* ---- lists of cases ----------------------------------------------------------------------- */

/* Appends one case to the list of cases in an SMS, as village, family, cause and case number:
 * "石桥村三组张大山因病102" (Shiqiao village, group 3, Zhang Dashan, illness, 102). The village is
 * left out if it is that of the preceding case `before`, and the cause unless `how` asks for it. */
static void put_case(struct sw_engine *e, struct sw_buf *out, uint32_t index,
                     const struct naming *how, uint32_t before)
{
    uint32_t subject = sw_case_at(e, index)->subject;
    uint32_t there = sw_place_of(e, subject);
    uint32_t rule = how->causes ? sw_case_cause(e, index) : SW_NONE;
    struct sw_str name = sw_name_in_sms(e, subject, SW_STR(""));

    if (there != (before == SW_NONE ? how->place : sw_place_of(e, sw_case_at(e, before)->subject)))
        sw_buf_str(out, sw_place_name(e, subject, false));
    sw_buf_str(out, name);
    if (rule != SW_NONE)
        sw_buf_str(out, e->rules->category[e->rules->rule[rule].category].label);
    else if (name.n == 0)
        /* Insert "编号" (number), or the case number would directly follow the village's name. */
        sw_buf_cstr(out, "编号");
    sw_buf_printf(out, "%u", sw_case_number(e, index));
}

/* Appends as many of the `n` cases as fit, and returns how many. */
static size_t put_cases(struct sw_engine *e, struct sw_buf *out, const uint32_t *index, size_t n,
                        const struct naming *how)
{
    size_t done = 0;

    for (; done < n; done++) {
        size_t before = out->n;

        if (done > 0)
            sw_buf_cstr(out, "、");
        put_case(e, out, index[done], how, done == 0 ? SW_NONE : index[done - 1]);
        if ((done > 0 || how->may_be_empty) && sw_sms_length(e, sw_buf_view(out)) > how->capacity) {
            out->n = before;
            break;
        }
    }
    return done;
}

struct sw_str sw_list_cases(struct sw_engine *e, const uint32_t *index, size_t *n, size_t capacity,
                            bool with_causes)
{
    const struct naming how = {.capacity = capacity - 1, .place = SW_NONE, .causes = with_causes};
    struct sw_buf out = {0};
    size_t all = *n;

    *n = put_cases(e, &out, index, all, &how);
    if (*n < all)
        sw_buf_cstr(&out, "等");
    return sw_buf_move(&out, &e->arena);
}

static size_t capacity_beside(struct sw_engine *e, enum sw_template text,
                              const struct sw_pair *pairs, size_t n)
{
    size_t used = sw_sms_length(e, sw_fill(e, e->rules->wording.text[text], pairs, n));

    return used < SMS_TWO ? SMS_TWO - used : 0;
}

/* ---- alerts with the same cause and place ------------------------------------------------- */

/* Returns the deadline, in words, for a message about several cases. It is that of the case which
 * is due first among those on the highest level in `g`. */
static struct sw_str deadline_of(struct sw_engine *e, const struct group *g)
{
    const struct sw_case *first = sw_case_at(e, member(e, g, 0)->index);

    for (size_t i = 1; i < g->n; i++) {
        const struct sw_case *c = sw_case_at(e, member(e, g, i)->index);

        if (c->level == g->level && (first->level < g->level || c->due < first->due))
            first = c;
    }
    return sw_deadline_words(e, first, g->level);
}

/* Returns the indexes of the cases of the notices in `g`, in the same order. The array is in the
 * engine's arena. */
static uint32_t *cases_of(struct sw_engine *e, const struct group *g)
{
    uint32_t *index = SW_ARENA_ARRAY(&e->arena, uint32_t, g->n);

    for (size_t i = 0; i < g->n; i++)
        index[i] = member(e, g, i)->index;
    return index;
}

/* Appends to `out` as many of the cases in `g` as fit, in order of number, and returns how many. If
 * the notice `first` would be left out it is moved to the front, because it is the one that is due
 * now. */
static size_t list_cases(struct sw_engine *e, struct sw_buf *out, struct group *g,
                         const struct sw_notice *first, struct naming how)
{
    size_t listed = put_cases(e, out, cases_of(e, g), g->n, &how);
    struct sw_due turn;
    size_t at = 0;

    while (at < g->n && member(e, g, at) != first)
        at++;
    SW_ASSERT(at < g->n);
    if (at < listed)
        return listed;
    turn = g->at[at];
    memmove(g->at + 1, g->at, at * sizeof(*g->at));
    g->at[0] = turn;
    sw_buf_clear(out);
    return put_cases(e, out, cases_of(e, g), g->n, &how);
}

/* Returns a text that lists the alert levels among the group's first `n` notices, the highest
 * first. An example is "橙色、黄色" (orange, yellow). */
static struct sw_str levels_of(struct sw_engine *e, const struct group *g, size_t n)
{
    bool occurs[LEVELS_MAX + 1] = {false};
    struct sw_buf out = {0};

    for (size_t i = 0; i < n; i++)
        occurs[sw_notice_level(e, member(e, g, i))] = true;
    for (size_t level = SW_COUNTOF(occurs); level-- > 0;) {
        if (occurs[level])
            sw_buf_printf(&out, "%s%.*s", out.n > 0 ? "、" : "",
                          SW_STR_ARG(e->rules->level[level].label));
    }
    return sw_buf_move(&out, &e->arena);
}

static struct sw_str many_text(struct sw_engine *e, const struct sw_notice *first, struct group *g,
                               size_t *listed)
{
    struct sw_buf cases = {0};
    struct sw_str text;
    struct sw_pair pairs[] = {
        {"level", levels_of(e, g, g->n)},
        {"count", sw_arena_printf(&e->arena, "%zu", g->n)},
        {"place", sw_area_name(&e->registry, first->place)},
        {"cause", sw_rule_cause(e, first->rule)},
        {"deadline", deadline_of(e, g)},
        {"reply", e->rules->wording.text[TEXT_REPLY]},
        {"cases", SW_STR("")},
    };
    const size_t n = SW_COUNTOF(pairs);

    *listed = list_cases(e, &cases, g, first,
                         (struct naming){.capacity = capacity_beside(e, TEXT_MANY, pairs, n),
                                         .place = first->place});
    pairs[0].value = levels_of(e, g, *listed);
    pairs[1].value = sw_arena_printf(&e->arena, "%zu", *listed);
    pairs[n - 1].value = sw_buf_view(&cases);
    text = sw_fill(e, e->rules->wording.text[TEXT_MANY], pairs, n);
    sw_buf_free(&cases);
    return text;
}

/* Returns the "case.many" webhook body, which reports the group's cases to a team's chat group. */
static struct sw_str many_event(struct sw_engine *e, const struct sw_notice *first,
                                const struct group *g)
{
    struct sw_webhook hook;
    struct sw_jw *w = sw_webhook_begin(e, &hook, "case.many");

    sw_jw_member(w, "level", e->rules->level[g->level].name);
    sw_jw_member(w, "place", sw_area_name(&e->registry, first->place));
    sw_jw_member(w, "cause", sw_rule_cause(e, first->rule));
    sw_jw_list(w, "cases");
    for (size_t i = 0; i < g->n; i++)
        sw_jw_int(w, number(e, &g->at[i]));
    sw_jw_end(w);
    sw_jw_member(w, "deadline", deadline_of(e, g));
    sw_jw_member(w, "text", sw_team_text(e, first, g->n, g->level));
    return sw_webhook_end(e, &hook);
}

/* ---- sending ------------------------------------------------------------------------------ */

/* Sends one message about the first `listed` notices of `g` and marks them as sent. Unless `why` is
 * empty, it is added to each case as a step. */
static void send(struct sw_engine *e, const struct group *g, size_t listed, const char *kind,
                 struct sw_str text, struct sw_str why)
{
    const struct sw_notice *first = member(e, g, 0);

    sw_send_text(e, first->to, first->index, kind, text);
    for (size_t i = 1; i < listed; i++)
        sw_message_add_case(e, member(e, g, i)->index);
    for (size_t i = 0; i < listed; i++)
        sw_notice_finish(e, member(e, g, i), STEP_SENT, why);
}

/* Sends the alerts of `g` in as many messages as their names need, up to PARTS_MAX. Together these
 * count as one of the recipient's texts of the day. */
static void send_many(struct sw_engine *e, const struct sw_notice *first, struct group *g)
{
    for (int part = 0; part < PARTS_MAX && g->n > 0; part++) {
        const struct sw_notice *due = part == 0 ? first : member(e, g, 0);
        size_t listed = g->n;
        struct sw_str text =
            (due->to & TEAM_BIT) != 0 ? many_event(e, due, g) : many_text(e, due, g, &listed);

        send(e, g, listed, "many", text,
             sw_arena_printf(&e->arena, "同村同因的%zu户合成一条，发给%.*s", listed,
                             SW_STR_ARG(sw_receiver_name(e, due->to))));
        g->at += listed;
        g->n -= listed;
    }
}

/* Returns the earliest deadline among the group's cases, in words. */
static struct sw_str soonest(struct sw_engine *e, const struct group *g)
{
    sw_time first = 0;

    for (size_t i = 0; i < g->n; i++) {
        sw_time due = sw_case_due_if_running(e, sw_case_at(e, member(e, g, i)->index));

        if (member(e, g, i)->kind != NOTICE_WITHDRAWN && due > 0 && (first == 0 || due < first))
            first = due;
    }
    return sw_until_words(e, first);
}

/* Returns the text that hands over the cases of `g`, and stores in *listed how many it covers:
 * those whose names fit, or all if it is the last part. */
static struct sw_str handover_text(struct sw_engine *e, const struct group *g, bool is_last,
                                   size_t *listed)
{
    struct sw_pair pairs[] = {{"count", sw_arena_printf(&e->arena, "%zu", g->n)},
                              {"until", soonest(e, g)},
                              {"cases", SW_STR("")}};
    const struct naming how = {.capacity =
                                   capacity_beside(e, TEXT_HANDOVER_MANY, pairs, SW_COUNTOF(pairs)),
                               .place = SW_NONE,
                               .causes = true};
    struct sw_buf cases = {0};
    size_t named = g->n;

    *listed = is_last ? g->n : put_cases(e, &cases, cases_of(e, g), g->n, &how);
    pairs[0].value = sw_arena_printf(&e->arena, "%zu", *listed);
    pairs[2].value = is_last ? sw_list_cases(e, cases_of(e, g), &named,
                                             how.capacity > 0 ? how.capacity : 1, true)
                             : sw_buf_move(&cases, &e->arena);
    return sw_fill(e, e->rules->wording.text[TEXT_HANDOVER_MANY], pairs, SW_COUNTOF(pairs));
}

static void send_alone(struct sw_engine *e, struct sw_notice *n)
{
    sw_send_notice(e, n);
    sw_notice_finish(e, n, STEP_SENT,
                     n->waited && n->index != SW_NONE
                         ? sw_arena_printf(&e->arena, "推迟的消息已发给%.*s",
                                           SW_STR_ARG(sw_receiver_name(e, n->to)))
                         : SW_STR(""));
}

/* Notifies a cadre of the cases taken over, in as many messages as their names need, up to
 * PARTS_MAX. A single case that is left over gets an ordinary message of its own. */
static void send_handover(struct sw_engine *e, const struct sw_notice *first, struct group *g)
{
    for (int part = 1; g->n > 1; part++) {
        size_t listed;
        struct sw_str text = handover_text(e, g, part == PARTS_MAX, &listed);

        send(e, g, listed, "handover", text, SW_STR(""));
        g->at += listed;
        g->n -= listed;
    }
    if (g->n == 1 && member(e, g, 0) == first) /* any other notice still has its own turn */
        send_alone(e, member(e, g, 0));
}

/* Sends one text that counts the reminders of `g`, and names as many of the most urgent as fit. */
static void send_reminders(struct sw_engine *e, const struct group *g)
{
    struct sw_pair pairs[] = {{"count", sw_arena_printf(&e->arena, "%zu", g->n)},
                              {"left", sw_clock_left(e, member(e, g, 0)->index)},
                              {"cases", SW_STR("")}};
    const size_t capacity = capacity_beside(e, TEXT_REMINDERS, pairs, SW_COUNTOF(pairs));
    size_t named = g->n;

    pairs[2].value = sw_list_cases(e, cases_of(e, g), &named, capacity > 0 ? capacity : 1, false);
    send(e, g, named, sw_notice_kinds[member(e, g, 0)->kind],
         sw_fill(e, e->rules->wording.text[TEXT_REMINDERS], pairs, SW_COUNTOF(pairs)), SW_STR(""));
    for (size_t i = named; i < g->n; i++)
        sw_notice_finish(e, member(e, g, i), STEP_SENT,
                         SW_STR("算在一条催办汇总里，短信写不下这一户的姓名"));
}

static bool may_be_many(const struct sw_engine *e, const struct sw_notice *n)
{
    return n->kind == NOTICE_HANDOVER || sw_is_bundled_reminder(e, n) ||
           (n->kind == NOTICE_ALERT && n->rule != SW_NONE && e->rules->sending.group_minutes > 0 &&
            !sw_is_area(sw_case_at(e, n->index)->subject));
}

void sw_send_group(struct sw_engine *e, struct sw_notice *first)
{
    struct group g =
        may_be_many(e, first) ? collect_group(e, first->to, first) : (struct group){.n = 0};

    if (first->index != SW_NONE && (first->to & TEAM_BIT) == 0 &&
        !(g.n > 1 && first->kind == NOTICE_HANDOVER))
        sw_budget_spend(e, first->to);
    if (g.n < 2)
        send_alone(e, first);
    else if (first->kind == NOTICE_HANDOVER)
        send_handover(e, first, &g);
    else if (sw_is_prompt(first->kind))
        send_reminders(e, &g);
    else
        send_many(e, first, &g);
}

/* ---- the digest --------------------------------------------------------------------------- */

static bool is_same_section(const struct sw_engine *e, const struct sw_notice *a,
                            const struct sw_notice *b)
{
    return level_of(e, a) == level_of(e, b) &&
           (a->kind == NOTICE_WITHDRAWN) == (b->kind == NOTICE_WITHDRAWN);
}

/* Appends the cases of a digest message under a heading for each level, and returns how many fit.
 * An example is "橙色石桥村张三因病142;撤销石桥村李四因学139" (orange: Shiqiao village, Zhang San,
 * illness, 142; withdrawn: Shiqiao village, Li Si, schooling, 139). */
static size_t put_sections(struct sw_engine *e, struct sw_buf *out, const struct group *g,
                           const uint32_t *index, struct naming how)
{
    size_t done = 0;

    while (done < g->n) {
        const struct sw_notice *n = member(e, g, done);
        size_t before = out->n;
        size_t end = done;
        size_t put;

        while (end < g->n && is_same_section(e, n, member(e, g, end)))
            end++;
        sw_buf_printf(out, "%s%.*s", done == 0 ? "" : ";",
                      SW_STR_ARG(n->kind == NOTICE_WITHDRAWN
                                     ? SW_STR("撤销")
                                     : sw_shown_level_label(e, level_of(e, n))));
        how.may_be_empty = done > 0;
        put = put_cases(e, out, index + done, end - done, &how);
        done += put;
        if (put == 0)
            out->n = before;
        if (done < end)
            break;
    }
    return done;
}

/* Sends one message of a digest, about as many notices of `g` as fit, and returns how many. */
static size_t send_digest_part(struct sw_engine *e, const struct group *g)
{
    const struct sw_notice *first = member(e, g, 0);
    /* Withdrawals of alerts are sorted last, so if the first notice is one, all are. The digest
     * must then not ask for a visit. */
    const enum sw_template wording = first->kind == NOTICE_WITHDRAWN ? TEXT_ENDED : TEXT_DIGEST;
    const uint32_t *index = cases_of(e, g);
    struct sw_pair pairs[] = {{"count", sw_arena_printf(&e->arena, "%zu", g->n)},
                              {"until", soonest(e, g)},
                              {"cases", SW_STR("")}};
    struct naming how = {.capacity = capacity_beside(e, wording, pairs, SW_COUNTOF(pairs)),
                         .place = SW_NONE,
                         .causes = true};
    struct sw_buf cases = {0};
    size_t listed = put_sections(e, &cases, g, index, how);

    pairs[0].value = sw_arena_printf(&e->arena, "%zu", listed);
    pairs[2].value = sw_buf_move(&cases, &e->arena);
    send(e, g, listed, "digest",
         sw_fill(e, e->rules->wording.text[wording], pairs, SW_COUNTOF(pairs)),
         sw_arena_printf(&e->arena, "列入发给%.*s的汇总",
                         SW_STR_ARG(sw_receiver_name(e, first->to))));
    return listed;
}

void sw_send_digest(struct sw_engine *e, uint32_t cadre)
{
    struct group g = collect_group(e, cadre, NULL);

    if (g.n == 1)
        sw_send_group(e, member(e, &g, 0));
    if (g.n < 2)
        return;
    sw_budget_spend(e, cadre);
    for (int part = 0; part < PARTS_MAX && g.n > 0; part++) {
        size_t listed = send_digest_part(e, &g);

        g.at += listed;
        g.n -= listed;
    }
    /* Leave the rest to a later tick, so that one input does a bounded amount of work. */
    for (size_t i = 0; i < g.n; i++)
        sw_notice_wait(e, member(e, &g, i), WAIT_BUDGET, e->now + SW_SECOND, SW_STR(""));
}
