/* texts.c - words notices and creates the messages: an SMS for a phone, and a webhook event for a
 * team's chat group. recipients.c chooses the receivers. */
#include "core/engine/cases/monitoring/procedure.h"
#include "core/engine/cases/monitoring/routine.h"
#include "core/engine/cases/second_person/safeguards.h"
#include "core/engine/notify/notify_internal.h"
#include "core/rules/term.h"
#include <shouwang/base/json.h>
#include <shouwang/base/mem.h>

#define ANSWER_LIFETIME (86400 * SW_SECOND)

/* The templates for each kind of notice, about a household and about an area. */
static const struct {
    enum sw_template text, of_area;
} templates[] = {
    [NOTICE_ALERT] = {TEXT_ALERT, TEXT_AREA_ALERT},
    [NOTICE_RISE] = {TEXT_RISE, TEXT_AREA_RISE},
    [NOTICE_CAUSE] = {TEXT_CAUSE, TEXT_AREA_CAUSE},
    [NOTICE_WITHDRAWN] = {TEXT_WITHDRAWN, TEXT_AREA_WITHDRAWN},
    [NOTICE_CORRECTED] = {TEXT_CORRECTED, TEXT_AREA_CORRECTED},
    [NOTICE_REMIND] = {TEXT_REMIND, TEXT_AREA_REMIND},
    [NOTICE_ESCALATE] = {TEXT_ESCALATE, TEXT_AREA_ESCALATE},
    [NOTICE_COPY] = {TEXT_COPY, TEXT_AREA_COPY},
    [NOTICE_HANDOVER] = {TEXT_HANDOVER, TEXT_AREA_HANDOVER},
    [NOTICE_ASK] = {TEXT_ASK, TEXT_AREA_ASK},
    [NOTICE_QUESTION] = {TEXT_QUESTION, TEXT_AREA_QUESTION},
    [NOTICE_ADVISORY] = {TEXT_ADVISORY, TEXT_ADVISORY},
    [NOTICE_ENDED] = {TEXT_ENDED, TEXT_ENDED},
};

struct sw_str sw_fill(struct sw_engine *e, struct sw_str wording, const struct sw_pair *pairs,
                      size_t n)
{
    struct sw_buf out = {0};

    sw_wording_put(&e->rules->wording, wording, pairs, n, &out);
    sw_reword(e->rules, &out, 0);
    return sw_buf_move(&out, &e->arena);
}

/* ---- wording ------------------------------------------------------------------------------ */

struct sw_str sw_rule_cause(struct sw_engine *e, uint32_t rule)
{
    const struct sw_rule *r = &e->rules->rule[rule];

    return r->sms.n > 0 ? r->sms
                        : sw_arena_printf(&e->arena, "%.*s风险",
                                          SW_STR_ARG(e->rules->category[r->category].label));
}

/* Returns the number for the placeholder `count` in a message template: for a case about an area,
 * how many households are to be checked; for a household, how many informants voted "needs
 * help". */
static size_t count_of(struct sw_engine *e, const struct sw_case *c)
{
    return sw_is_area(c->subject) ? sw_area_listed(e, sw_area_of(c->subject))
                                  : (size_t)sw_vote_count(c, VOTE_NEEDY);
}

struct sw_str sw_until_words(struct sw_engine *e, sw_time due)
{
    char text[SW_DATE_SIZE];
    int month = 0;
    int day = 0;

    if (due == 0)
        return SW_STR("尽快");
    sw_date_format(sw_local_day(e, due), text);
    sscanf(text, "%*d-%d-%d", &month, &day);
    return sw_arena_printf(&e->arena, "%d月%d日前", month, day);
}

struct sw_str sw_deadline_words(struct sw_engine *e, const struct sw_case *c, uint8_t level)
{
    const sw_time due = sw_clock_due(c) == 0 ? 0 : sw_earlier_visit_due(e, c);

    return due > e->now ? sw_until_words(e, due) : sw_visit_term(e, c->subject, level, NULL)->text;
}

/* Returns the rule that a notice names: its own if it brings further news that still holds, and
 * otherwise that of its case. */
static uint32_t cause_of(const struct sw_engine *e, const struct sw_notice *n)
{
    const struct sw_hit *hit = sw_hit_find(e, sw_case_at(e, n->index)->subject, n->rule);

    return hit != NULL && sw_hit_counts(hit) && (n->kind == NOTICE_CAUSE || n->kind == NOTICE_RISE)
               ? n->rule
               : sw_case_cause(e, n->index);
}

/* Checks whether the case waits for an agreement that the cadre `to` cannot give. The person in
 * charge is still asked while a condition is unmet, since it is for them to turn the case down. */
static bool awaits_another(struct sw_engine *e, uint32_t index, uint32_t to)
{
    const struct sw_workflow *l = e->rules->workflow;
    const struct sw_case *c = sw_case_at(e, index);

    if (!l->state[c->state].asks || l->move[c->state][ON_AGREED].next == WORKFLOW_REFUSED)
        return false;
    return sw_is_same_person(e, to, c->acting) ? sw_approver_refusal(e, c, to).n > 0
                                               : !sw_case_offers(e, index, to, ON_AGREED);
}

/* Returns the text that lists the replies which are possible in the case's state. For a message
 * that reports a risk (`is_news`), the standard list of a first alert is used if the state still
 * accepts the answer "needs help". */
static struct sw_str menu(struct sw_engine *e, const struct sw_case *c, bool is_news,
                          bool is_bystander)
{
    const struct sw_workflow *l = e->rules->workflow;
    struct sw_str reply = l->state[c->state].reply;
    struct sw_str categories = sw_category_list(e, c, ON_AGREED);

    if (reply.n == 0 || (is_news && l->move[c->state][ON_NEEDS_HELP].next != WORKFLOW_REFUSED))
        return e->rules->wording.text[TEXT_REPLY];
    if (is_bystander)
        return SW_STR("这一步要别人办");
    if (categories.n == 0)
        return reply;
    return sw_arena_printf(&e->arena, "%.*s%s:%.*s", SW_STR_ARG(reply),
                           sw_str_ends(reply, SW_STR("类别")) ? "" : "。类别",
                           SW_STR_ARG(categories));
}

static struct sw_str owner_name(const struct sw_engine *e, const struct sw_case *c)
{
    const struct sw_registry *r = &e->registry;

    return c->owner == SW_NONE ? SW_STR("责任人") : sw_registry_text(r, r->cadre[c->owner].name);
}

/* The cause and level that a message names, and whether it reports a risk (`is_news`). They can
 * differ from the case's current ones. */
struct topic {
    uint32_t cause;
    uint8_t level;
    bool is_news;
    bool is_correction;
    bool is_bystander; /* the receiver cannot take the step at which the case stands */
};

/* Returns the message template `wording` with its placeholders, such as level, name and deadline,
 * replaced by the values of case `index`. `more` supplies `n` further placeholders with their
 * values. */
static struct sw_str case_text(struct sw_engine *e, uint32_t index, const struct topic *a,
                               struct sw_str wording, const struct sw_pair *more, size_t n,
                               bool with_town)
{
    const struct sw_case *c = sw_case_at(e, index);
    const struct sw_str state = e->rules->workflow->state[c->state].label;
    const struct sw_str no_cause = a->is_correction ? state : SW_STR("");
    struct sw_pair pairs[] = {
        {"level", sw_shown_level_label(e, a->level)},
        {"place", sw_place_name(e, c->subject, with_town)},
        {"name", sw_name_in_sms(e, c->subject, wording)},
        {"tail", sw_is_area(c->subject) ? SW_STR("") : sw_household_tail(e, c->subject)},
        {"cause", a->cause == SW_NONE ? no_cause : sw_rule_cause(e, a->cause)},
        {"deadline", sw_deadline_words(e, c, c->level)},
        {"case", sw_arena_printf(&e->arena, "%u", sw_case_number(e, index))},
        {"reply", menu(e, c, a->is_news, a->is_bystander)},
        {"left", sw_clock_left(e, index)},
        {"state", state},
        {"until", sw_until_words(e, sw_case_has_new_alert(e, c) && sw_clock_is_late(c)
                                        ? 0
                                        : sw_case_due_if_running(e, c))},
        {"owner", owner_name(e, c)},
        {"count", sw_arena_printf(&e->arena, "%zu", count_of(e, c))},
        {"outcome", e->rules->workflow->outcome[c->outcome].label},
        {NULL, {NULL, 0}},
        {NULL, {NULL, 0}},
    };

    SW_ASSERT(n <= 2);
    for (size_t i = 0; i < n; i++)
        pairs[SW_COUNTOF(pairs) - n + i] = more[i];
    return sw_fill(e, wording, pairs, SW_COUNTOF(pairs));
}

/* Returns the message template `wording` filled in with the values of case `index`. The township's
 * name is left out if that brings the text down to one SMS segment, or if the text would exceed
 * two. */
static struct sw_str fitting(struct sw_engine *e, uint32_t index, const struct topic *a,
                             struct sw_str wording, const struct sw_pair *more, size_t n)
{
    struct sw_str whole = case_text(e, index, a, wording, more, n, true);
    struct sw_str less = sw_sms_length(e, whole) <= SMS_CHARACTERS
                             ? whole
                             : case_text(e, index, a, wording, more, n, false);

    return sw_sms_length(e, less) <= SMS_CHARACTERS || sw_sms_length(e, whole) > SMS_TWO ? less
                                                                                         : whole;
}

struct sw_str sw_case_text(struct sw_engine *e, uint32_t index, struct sw_str wording,
                           const struct sw_pair *more, size_t n)
{
    const struct sw_case *c = sw_case_at(e, index);
    const struct topic a = {.cause = sw_case_cause(e, index),
                            .level = sw_case_shown_level(c),
                            .is_news = sw_case_has_new_alert(e, c)};

    return fitting(e, index, &a, wording, more, n);
}

/* Checks whether the notice is an area's alert for a rule with a `question`, which informants are
 * being asked too. The case must have no other cause, since the answer "nobody" ends it. */
static bool asks_for_names(const struct sw_engine *e, const struct sw_notice *n)
{
    const struct sw_case *c = sw_case_at(e, n->index);

    return sw_is_alert(n->kind) && sw_has_only_questions(e, c->subject) &&
           sw_case_wants_names(e, c);
}

/* Returns the copy of an alert for which no visit is owed. It gives the news and the case's state.
 */
static struct sw_str answered_copy(struct sw_engine *e, uint32_t index, const struct topic *a)
{
    const struct sw_case *c = sw_case_at(e, index);
    const enum sw_template text = sw_is_area(c->subject) ? TEXT_AREA_CAUSE : TEXT_CAUSE;
    const struct sw_pair reply = {
        "reply", sw_arena_printf(&e->arena, "%.*s,不必再入户",
                                 SW_STR_ARG(e->rules->workflow->state[c->state].label))};

    return fitting(e, index, a, e->rules->wording.text[text], &reply, 1);
}

struct sw_str sw_notice_sms(struct sw_engine *e, const struct sw_notice *n)
{
    const struct sw_case *c = sw_case_at(e, n->index);
    /* A reminder or escalation names the level that people were last alerted about, and not the
     * current one, because the deadline was set for that level. */
    const struct topic a = {
        .cause = cause_of(e, n),
        .level = sw_is_prompt(n->kind) && c->alerted_level > 0 ? c->alerted_level
                                                               : sw_case_shown_level(c),
        .is_news = sw_is_alert(n->kind) || (sw_case_has_new_alert(e, c) && n->kind != NOTICE_ASK),
        .is_correction = n->kind == NOTICE_CORRECTED,
        .is_bystander = awaits_another(e, n->index, n->to),
    };
    bool of_area = sw_is_area(c->subject);
    enum sw_template text = of_area ? templates[n->kind].of_area : templates[n->kind].text;

    if (asks_for_names(e, n))
        return sw_area_question_text(e, n->index, TEXT_AREA_ALERT_QUESTION);
    if (n->kind == NOTICE_COPY && !sw_case_is_unanswered(e, c))
        return answered_copy(e, n->index, &a);
    if (n->kind == NOTICE_WITHDRAWN && c->cleared != SW_DAY_NEVER)
        /* The alert is withdrawn because a real risk has ended, so use a template that does not
         * call the alert a mistake. */
        text = of_area ? TEXT_AREA_OVER : TEXT_OVER;
    if (text == TEXT_CORRECTED && c->level == 0 && !sw_case_waits(e, c))
        text = TEXT_WITHDRAWN; /* help or an exit goes on, but no alert is left to name */
    if (text == TEXT_ALERT && c->verdict_by == SW_NONE && sw_vote_count(c, VOTE_NEEDY) > 0)
        text = TEXT_VISIT;
    if (text == TEXT_CAUSE && sw_case_has_new_alert(e, c))
        text = TEXT_ALERT; /* this one asks for a visit and names its deadline */
    return fitting(e, n->index, &a, e->rules->wording.text[text], NULL, 0);
}

/* Checks whether a hit before hit `i` is a cause with the same SMS wording. Different rules may
 * share a wording, which should be listed only once. */
static bool repeats_wording(struct sw_engine *e, const struct sw_hit *hits, size_t i)
{
    struct sw_str words = sw_rule_cause(e, hits[i].rule);
    size_t k = 0;

    while (k < i && !(sw_is_cause(e, &hits[k]) && sw_str_eq(sw_rule_cause(e, hits[k].rule), words)))
        k++;
    return k < i;
}

static void put_causes(struct sw_engine *e, uint32_t subject, struct sw_jw *w)
{
    size_t n;
    const struct sw_hit *hits = sw_hits(e, subject, &n);

    sw_jw_list(w, "causes");
    for (size_t i = 0; i < n; i++) {
        if (sw_is_cause(e, &hits[i]) && !repeats_wording(e, hits, i))
            sw_jw_str(w, sw_rule_cause(e, hits[i].rule));
    }
    sw_jw_end(w);
}

struct sw_str sw_team_text(struct sw_engine *e, const struct sw_notice *n, size_t cases,
                           uint8_t level)
{
    static const char *const news[SW_COUNTOF(templates)] = {
        [NOTICE_RISE] = "升级",      [NOTICE_CAUSE] = "新情况",  [NOTICE_CORRECTED] = "更正",
        [NOTICE_REMIND] = "催办",    [NOTICE_ESCALATE] = "督办", [NOTICE_COPY] = "抄送",
        [NOTICE_HANDOVER] = "转办",  [NOTICE_ASK] = "待办",      [NOTICE_QUESTION] = "请了解",
        [NOTICE_ADVISORY] = "请了解"};
    const struct sw_case *c = sw_case_at(e, n->index);
    uint32_t cause = cases > 1 ? n->rule : cause_of(e, n);
    sw_time due = sw_case_due_if_running(e, c);
    const struct sw_pair pairs[] = {
        {"news", news[n->kind] == NULL ? SW_STR("预警") : sw_str(news[n->kind])},
        {"level", sw_shown_level_label(e, level)},
        {"place", sw_place_name(e, c->subject, true)},
        {"cause", cause == SW_NONE ? SW_STR("") : sw_rule_cause(e, cause)},
        {"count",
         sw_arena_printf(&e->arena, "%zu", sw_is_area(c->subject) ? count_of(e, c) : cases)},
        {"until", sw_until_words(e, due > e->now ? due : 0)},
        {"case",
         sw_arena_printf(&e->arena, "%u%s", sw_case_number(e, n->index), cases > 1 ? "等" : "")},
    };
    bool is_over = n->kind == NOTICE_WITHDRAWN || n->kind == NOTICE_ENDED;

    return sw_fill(e, e->rules->wording.text[is_over ? TEXT_TEAM_OVER : TEXT_TEAM], pairs,
                   SW_COUNTOF(pairs));
}

static struct sw_str event_text(struct sw_engine *e, const struct sw_notice *n)
{
    const struct sw_case *c = sw_case_at(e, n->index);
    struct sw_webhook hook;
    struct sw_jw *w = sw_webhook_begin(
        e, &hook, sw_arena_printf(&e->arena, "case.%s", sw_notice_kinds[n->kind]).p);

    sw_jw_member_int(w, "case", sw_case_number(e, n->index));
    sw_jw_member(w, "level", e->rules->level[c->level].name);
    sw_jw_key(w, "score");
    sw_jw_double(w, sw_score(e, c->subject));
    sw_jw_member(w, "place", sw_place_name(e, c->subject, true));
    if (sw_is_area(c->subject))
        sw_jw_member_int(w, "households", (int64_t)count_of(e, c));
    put_causes(e, c->subject, w);
    sw_jw_member(w, "deadline", sw_deadline_words(e, c, c->level));
    if (sw_case_due_if_running(e, c) > 0)
        sw_put_time(e, w, "due", sw_case_due_if_running(e, c));
    sw_jw_member(w, "text", sw_team_text(e, n, 1, sw_case_shown_level(c)));
    return sw_webhook_end(e, &hook);
}

/* ---- messages ----------------------------------------------------------------------------- */

/* Returns a message's priority in the outbox. Reminders and similar kinds get the lowest, even if
 * their case is red. */
static enum sw_rank rank_of(const struct sw_engine *e, uint32_t index, struct sw_str kind)
{
    static const char *const later[] = {
        "remind",  "escalate",  "copy",         "handover", "owners",       "feed",     "ended",
        "overdue", "applicant", "applications", "reviews",  "review_ended", "restored", "weekly"};

    for (size_t i = 0; i < SW_COUNTOF(later); i++) {
        if (sw_str_is(kind, later[i]))
            return SW_RANK_REMINDER;
    }
    return index == SW_NONE || sw_level_is_urgent(e, sw_case_at(e, index)->level) ? SW_RANK_URGENT
                                                                                  : SW_RANK_ALERT;
}

/* Completes *m with its id and times, and adds it to the outbox. */
static void queue_message(struct sw_engine *e, struct sw_message_row *m, sw_time lifetime)
{
    struct sw_arena *a = &e->ctx.fx->arena;

    m->id = sw_arena_printf(a, "%lld-%u", (long long)sw_message_number(e), e->ctx.n_messages++);
    m->kind = sw_arena_str(a, m->kind);
    m->gateway = sw_arena_str(a, m->gateway);
    m->to = sw_arena_str(a, m->to);
    m->body = sw_arena_str(a, m->body);
    m->created = e->ctx.received;
    m->expires = e->ctx.received + lifetime;
    sw_fx_message(e, m);
    sw_record_message(e, sw_case_find(e, m->number), m);
}

/* Sends the county's introduction ahead of the message `m`, if `m` goes to a cadre's phone that has
 * no record yet. It is a message of its own, so that a provider's templates and length limits apply
 * to the alert as they always do. */
static void introduce(struct sw_engine *e, struct sw_message_row m)
{
    const struct sw_str wording = e->rules->wording.text[TEXT_INTRODUCTION];
    const uint32_t phone = m.to.n == 0 ? SW_NONE : sw_intern_find(&e->registry.texts, m.to);

    if (wording.n == 0 || sw_number_cadre(e, phone) == SW_NONE || sw_phone_find(e, phone) != NULL)
        return;
    sw_mark_dirty(e, TABLE_PHONE, sw_phone_of(e, phone)->phone);
    m.number = 0;
    m.kind = SW_STR("introduction");
    m.body = sw_fill(e, wording, NULL, 0);
    queue_message(e, &m, ALERT_LIFETIME);
}

void sw_send(struct sw_engine *e, struct sw_message_row m, sw_time lifetime)
{
    if (e->ctx.backfill)
        return;
    introduce(e, m);
    queue_message(e, &m, lifetime);
    sw_channel_begin(e, &m);
}

static void send(struct sw_engine *e, int64_t number, const char *kind, struct sw_str gateway,
                 struct sw_str to, struct sw_str body, sw_time lifetime)
{
    const struct sw_message_row m = {
        .number = number,
        .kind = sw_str(kind),
        .gateway = gateway,
        .to = to,
        .body = body,
        .rank = (uint8_t)rank_of(e, sw_case_find(e, number), sw_str(kind)),
    };

    sw_send(e, m, lifetime);
}

/* Returns a text as it goes to a phone: cut to two SMS, and followed by the county's link if it has
 * set one and the phone is a cadre's. */
static struct sw_str sms_of(struct sw_engine *e, struct sw_str phone, struct sw_str text)
{
    const struct sw_str link = e->rules->sending.link;

    text = sw_sms_prefix(e, text, SMS_TWO);
    return link.n == 0 || sw_registry_phone(&e->registry, phone) == SW_NONE
               ? text
               : sw_arena_printf(&e->arena, "%.*s %.*s", SW_STR_ARG(text), SW_STR_ARG(link));
}

void sw_send_event(struct sw_engine *e, uint32_t index, const char *kind, struct sw_str gateway,
                   struct sw_str body)
{
    send(e, sw_case_number(e, index), kind, gateway, SW_STR(""), body, ALERT_LIFETIME);
}

/* Sends a text to a receiver: to a chat group through its gateway, and to a cadre's phone by the
 * first channel. */
static void send_to(struct sw_engine *e, uint32_t to, int64_t number, const char *kind,
                    struct sw_str text)
{
    const struct sw_registry *r = &e->registry;

    if ((to & TEAM_BIT) != 0)
        send(e, number, kind, sw_registry_text(r, r->team[to & ~TEAM_BIT].gateway), SW_STR(""),
             text, ALERT_LIFETIME);
    else
        send(e, number, kind, e->rules->routing.channel[0].gateway,
             sw_registry_text(r, r->cadre[to].phone),
             sms_of(e, sw_registry_text(r, r->cadre[to].phone), text), ALERT_LIFETIME);
}

void sw_send_notice(struct sw_engine *e, const struct sw_notice *n)
{
    const char *kind = sw_notice_kinds[n->kind];

    if (n->kind == NOTICE_CONFIRMATION)
        sw_confirmation_send(e, n->to);
    else if (n->kind == NOTICE_STORM)
        sw_storm_report_send(e, n);
    else if (n->index == SW_NONE)
        send_to(e, n->to, 0, kind, sw_str(n->text));
    else
        send_to(e, n->to, sw_case_number(e, n->index), kind,
                (n->to & TEAM_BIT) != 0 ? event_text(e, n) : sw_notice_sms(e, n));
}

void sw_send_text(struct sw_engine *e, uint32_t to, uint32_t index, const char *kind,
                  struct sw_str text)
{
    send_to(e, to, index == SW_NONE ? 0 : sw_case_number(e, index), kind, text);
}

void sw_notify_team(struct sw_engine *e, uint32_t team, enum sw_notice_kind kind,
                    struct sw_str text, struct sw_str event)
{
    const struct sw_registry *r = &e->registry;
    const struct sw_team *t = &r->team[team];

    if (t->leader != SW_NONE)
        sw_notice_queue_text(e, t->leader, kind, text);
    if (t->gateway != SW_NONE)
        sw_notice_queue_text(e, TEAM_BIT | team, kind, sw_webhook_add_text(e, event, text));
}

void sw_notify_leader(struct sw_engine *e, uint32_t cadre, enum sw_notice_kind kind,
                      struct sw_str text, struct sw_str event)
{
    const struct sw_registry *r = &e->registry;

    for (uint32_t team = 0; team < r->team_id.count; team++) {
        if (r->team[team].leader == cadre && r->team[team].gateway != SW_NONE) {
            sw_notify_team(e, team, kind, text, event);
            return;
        }
    }
    sw_notice_queue_text(e, cadre, kind, text);
}

void sw_send_to_phone(struct sw_engine *e, struct sw_str phone, uint32_t index, const char *kind,
                      struct sw_str body)
{
    send(e, index == SW_NONE ? 0 : sw_case_number(e, index), kind,
         e->rules->routing.channel[0].gateway, phone, sms_of(e, phone, body), ANSWER_LIFETIME);
}

void sw_send_to_applicant(struct sw_engine *e, struct sw_str phone, uint32_t index,
                          struct sw_str body)
{
    /* Delivery is tracked under the phone's id among the register's texts. */
    sw_intern_add(&e->registry.texts, phone);
    send(e, index == SW_NONE ? 0 : sw_case_number(e, index), "applicant",
         e->rules->routing.channel[0].gateway, phone, sw_sms_prefix(e, body, SMS_TWO),
         ALERT_LIFETIME);
}
