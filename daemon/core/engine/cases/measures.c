/* measures.c - checks and records the measures of help that people report on a case. */
#include "base/text/number.h"
#include "base/text/utf8.h"
#include "core/engine/benefits/referrals.h"
#include "core/engine/cases/cases_internal.h"
#include "core/engine/cases/troubles.h"
#include "core/engine/evaluate/own_events.h"
#include "core/engine/state/records.h"

/* A date of delivery more than this many days before the case opened is taken for a typing error.
 */
enum { EARLIEST_DAYS = 365 };
/* An amount can be corrected until this many days after it was recorded. */
enum { CORRECTION_DAYS = 1 };

/* The time at which a form was filled in may be late by this much. */
#define FORM_TIME_ERROR (60 * SW_SECOND)
/* A text may arrive this long after the form that reported the same measure. */
#define TEXT_DELAY (86400 * SW_SECOND)

bool sw_has_measure(const struct sw_engine *e, uint32_t household, sw_day since)
{
    for (struct sw_granted g = {0}; sw_granted_next(e, household, &g);) {
        if (g.day >= since)
            return true;
    }
    return sw_first_record_day(e, household, e->rules->measure, since) <= e->today;
}

bool sw_case_is_helping(const struct sw_engine *e, const struct sw_case *c)
{
    const struct sw_workflow *l = e->rules->workflow;
    const uint8_t in_need = l->move[l->start][ON_NEEDS_HELP].next;
    const struct sw_workflow_move *m;

    if (in_need == WORKFLOW_REFUSED || in_need == c->state)
        return false;
    m = &l->move[in_need][ON_MEASURE];
    return c->state == m->next || (m->has_branch && c->state == m->then);
}

void sw_case_owe_help(struct sw_engine *e, uint32_t household, uint32_t by)
{
    const struct sw_workflow *l = e->rules->workflow;
    const uint32_t index = sw_open_case(e, household);
    const struct sw_case *c = index == SW_NONE ? NULL : sw_case_at(e, index);

    if (c == NULL || !sw_case_is_helping(e, c))
        return;
    sw_case_enter(e, index, ON_NEEDS_HELP, l->move[l->start][ON_NEEDS_HELP].next, by);
    if (c->acting != SW_NONE && !sw_is_same_person(e, c->acting, by))
        sw_case_request_notice(e, index, NOTICE_ASK, NOTIFY_CADRE, c->acting);
    sw_case_changed(e, index);
}

void sw_case_follow_lost_help(struct sw_engine *e, uint32_t subject)
{
    const struct sw_workflow *l = e->rules->workflow;
    const uint32_t index = sw_open_case(e, subject);
    const struct sw_case *c = index == SW_NONE ? NULL : sw_case_at(e, index);
    sw_time due;

    if (c == NULL || sw_is_area(subject) || e->rules->measure == 0 || !sw_case_is_helping(e, c) ||
        c->outcome != l->move[l->start][ON_NEEDS_HELP].outcome || !sw_case_lacks_help(e, c))
        return;
    due = c->help_due;
    sw_step(e, index, STEP_DUE_MOVED, "撤回记录以后，这件个案没有已落实的帮扶措施");
    sw_case_owe_help(e, subject, SW_NONE);
    if (due != 0)
        sw_step_limit(e, index, due);
}

/* Returns the measure of cases.yaml that the action reports, or NULL if it is not listed. */
static const struct sw_workflow_measure *listed(const struct sw_engine *e, const struct sw_act *a)
{
    uint32_t i = sw_workflow_measure(e->rules->workflow, a->measure);

    return i == SW_NONE ? NULL : &e->rules->workflow->measure[i];
}

/* Returns the words without the measure's name, if they begin with it. */
static struct sw_str without_name(const struct sw_act *a, struct sw_str rest)
{
    if (sw_str_starts(rest, a->measure))
        rest = sw_str_sub(rest, a->measure.n, rest.n);
    sw_str_drop_front(&rest, ",");
    return sw_str_trim(rest);
}

bool sw_measure_has_reason(const struct sw_act *a)
{
    return sw_utf8_length(without_name(a, a->reason)) >= 2;
}

bool sw_case_note_owed_help(struct sw_engine *e, uint32_t index)
{
    const struct sw_case *c = sw_case_at(e, index);
    const struct sw_workflow_move *m = &e->rules->workflow->move[c->state][ON_MEASURE];
    const uint32_t rule = sw_unhelped_trouble(e, c).rule;

    if (rule == SW_NONE || !m->fits || m->next == c->state || sw_case_is_helping(e, c))
        return false;
    sw_step(e, index, STEP_MEASURE_MISMATCH, "“%.*s”还没有对应的措施，时限不变",
            SW_STR_ARG(e->rules->rule[rule].label));
    return true;
}

/* ---- the ids of recorded measures ---------------------------------------------------------- */

enum route { BY_FORM, BY_TEXT, BY_BOTH, NO_ROUTE };

/* Returns the id of the measure that was recorded when the case had this many steps. */
static struct sw_str measure_id(struct sw_engine *e, const struct sw_case *c, uint32_t steps,
                                enum route route)
{
    static const char *const ending[] = {"", "/text", "/both"};

    return sw_arena_printf(&e->arena, "%u/%u%s", c->number, steps, ending[route]);
}

static enum route route_of_act(const struct sw_act *a)
{
    return a->is_texted ? BY_TEXT : BY_FORM;
}

struct origin {
    enum route route; /* NO_ROUTE if the measure was not reported on this case */
    struct sw_str id;
};

static struct origin origin_of(struct sw_engine *e, const struct sw_case *c,
                               const struct sw_records *r)
{
    for (uint32_t steps = c->steps; steps > 0; steps--) {
        for (enum route route = BY_FORM; route < NO_ROUTE; route++) {
            const struct sw_str id = measure_id(e, c, steps, route);

            if (sw_own_event_key(e, r->stream, id) == r->marks.key)
                return (struct origin){route, id};
        }
    }
    return (struct origin){.route = NO_ROUTE};
}

/* Removes a recorded measure, and returns the route of the action's record that replaces it. */
static enum route replace(struct sw_engine *e, const struct sw_case *c, const struct sw_act *a,
                          const struct sw_records *r, struct origin origin)
{
    sw_retract_event(e, c->subject, r->stream, origin.id);
    return origin.route == route_of_act(a) ? origin.route : BY_BOTH;
}

/* ---- corrections and refusals -------------------------------------------------------------- */

bool sw_words_correct_measure(const struct sw_engine *e, struct sw_str words)
{
    const struct sw_yaml *list = sw_yaml_get(e->rules->workflow->measure_words, "corrects");

    for (const struct sw_yaml *w = list == NULL ? NULL : list->first; w != NULL; w = w->next) {
        if (sw_text_has(words, w->text))
            return true;
    }
    return false;
}

/* Checks whether the report gives an amount, and says that it corrects an earlier one. Without such
 * a word it is a further payment, as for a second child. */
static bool is_correction(const struct sw_engine *e, const struct sw_act *a)
{
    return a->amount > 0 && listed(e, a) != NULL &&
           (sw_words_correct_measure(e, a->note) || sw_words_correct_measure(e, a->reason));
}

/* Finds the newest record of the action's measure since the case opened. Returns false if there is
 * none. */
static bool find_latest(const struct sw_engine *e, const struct sw_case *c, const struct sw_act *a,
                        struct sw_records *found)
{
    bool is_found = false;

    if (sw_is_area(c->subject) || listed(e, a) == NULL)
        return false;
    for (struct sw_records r =
             sw_records_of(e, c->subject, e->rules->measure, sw_local_day(e, c->opened));
         sw_records_next(&r);) {
        if (sw_str_eq(sw_record_text(r.stream, r.value, "kind"), listed(e, a)->name)) {
            *found = r;
            is_found = true;
        }
    }
    return is_found;
}

/* Returns the amount of a recorded measure in fen, or 0 if it has none. */
static int64_t recorded_amount(const struct sw_records *r)
{
    const struct sw_value amount = sw_record_value(r->stream, r->value, "amount", SW_KMONEY);

    return amount.kind == SW_KMONEY ? amount.i : 0;
}

/* Checks whether the action is a text that has no words beside its measure and amount. */
static bool is_bare_text(const struct sw_act *a)
{
    return a->is_texted && a->note.n == 0 && a->reason.n == 0;
}

/* Returns the question for a bare text with an amount, if a report with an amount is recent enough
 * to be corrected. It may be a repeat, a correction or a further payment. The text that follows a
 * form with the same amount needs no question: absorb_twin() joins them. */
static struct sw_str repeat_question(struct sw_engine *e, const struct sw_case *c,
                                     const struct sw_act *a)
{
    struct sw_records old;
    enum route route;
    int64_t fen;
    char yuan[SW_FEN_SIZE];

    if (!is_bare_text(a) || a->amount == 0 || !find_latest(e, c, a, &old) ||
        e->today - old.day > CORRECTION_DAYS)
        return SW_STR("");
    fen = recorded_amount(&old);
    route = origin_of(e, c, &old).route;
    if (fen == 0 || route == NO_ROUTE || (route == BY_FORM && fen == a->amount))
        return SW_STR("");
    return sw_arena_printf(&e->arena, "已记过%s元。改金额加“更正”，另一笔加“另一笔”",
                           sw_fen_format(fen, yuan));
}

struct sw_str sw_measure_refusal(struct sw_engine *e, const struct sw_case *c,
                                 const struct sw_act *a)
{
    const struct sw_str question = repeat_question(e, c, a);
    struct sw_records old;

    if (question.n > 0)
        return question;
    /* A correction is stored with today's date. A late one would count as help with troubles that
     * arose after the original report. */
    if (is_correction(e, a) && find_latest(e, c, a, &old) && e->today - old.day > CORRECTION_DAYS)
        return SW_STR("金额只能在记下的第二天之内更正");
    if (a->delivered > e->today)
        return SW_STR("到户日期不能晚于今天，请落实以后再记");
    if (a->delivered != 0 && a->delivered < sw_local_day(e, c->opened) - EARLIEST_DAYS)
        return SW_STR("到户日期比预警早了一年多，请核对");
    if (!e->rules->workflow->move[c->state][a->event].fits || sw_measure_has_reason(a) ||
        listed(e, a) == NULL || sw_measure_fits(e, c->subject, listed(e, a)))
        return SW_STR("");
    return SW_STR("措施和预警的原因不对应。确有需要请写明理由，措施后写“因为”");
}

struct sw_str sw_measure_text(struct sw_engine *e, const struct sw_case *c, const struct sw_act *a)
{
    const bool must_fit = e->rules->workflow->move[c->state][a->event].fits;
    const struct sw_workflow_measure *m = listed(e, a);
    const struct sw_str provider = a->provider.n > 0 || m == NULL ? a->provider : m->provider;
    const struct sw_str remark = without_name(a, a->note.n > 0 ? a->note : a->reason);
    struct sw_buf out = {0};
    char yuan[SW_FEN_SIZE];
    char day[SW_DATE_SIZE];

    if (provider.n == 0 && a->amount == 0 && a->delivered == 0 && (remark.n == 0 || !must_fit))
        return a->text;
    sw_buf_str(&out, m == NULL ? a->measure : m->label);
    if (a->amount > 0)
        sw_buf_printf(&out, "%s元", sw_fen_format(a->amount, yuan));
    if (provider.n > 0)
        sw_buf_printf(&out, "，%.*s提供", SW_STR_ARG(provider));
    sw_buf_printf(&out, "，%s到户",
                  sw_date_format(a->delivered == 0 ? e->today : a->delivered, day));
    if (remark.n > 0)
        sw_buf_printf(&out, "（%.*s）", SW_STR_ARG(remark));
    return sw_buf_move(&out, &e->arena);
}

/* ---- one measure, corrected or reported by form and by text --------------------------------- */

/* Returns the earliest time at which the same measure can have come by the other route. */
static sw_time twin_since(const struct sw_engine *e, const struct sw_act *a)
{
    if (a->is_texted)
        return e->now - TEXT_DELAY;
    return (e->ctx.author.made_at != 0 ? e->ctx.author.made_at : e->now) - FORM_TIME_ERROR;
}

/* Checks whether a recent record of the action's measure, with the amount `fen`, is the same help.
 * It is if it came only by the other route, or if a bare text adds the missing amount. */
static bool is_twin(const struct sw_engine *e, const struct sw_case *c, const struct sw_act *a,
                    int64_t fen, enum route route)
{
    if (route == (a->is_texted ? BY_FORM : BY_TEXT))
        return a->amount == 0 || fen == 0 || a->amount == fen;
    return route != NO_ROUTE && fen == 0 && a->amount > 0 && is_bare_text(a) &&
           sw_case_is_helping(e, c);
}

/* Removes the record of the help that the action reports again, and adds its details to *a. Returns
 * the route of the joint record, or NO_ROUTE if there is no such record. */
static enum route absorb_twin(struct sw_engine *e, const struct sw_case *c, struct sw_act *a)
{
    const struct sw_workflow_measure *m = listed(e, a);
    const sw_time since = twin_since(e, a);
    const sw_day day = sw_local_day(e, since);
    const uint32_t first = sw_stamp(
        day, (uint16_t)((since - sw_zone_midnight(e->rules->schema->zone, day)) / (2 * SW_SECOND)));

    if (m == NULL || sw_is_area(c->subject))
        return NO_ROUTE;
    for (struct sw_records r = sw_records_of(e, c->subject, e->rules->measure, day);
         sw_records_next(&r);) {
        const int64_t fen = recorded_amount(&r);
        const struct sw_value delivered = sw_record_value(r.stream, r.value, "delivered", SW_KDATE);
        struct origin origin;

        if (r.marks.at < first || !sw_str_eq(sw_record_text(r.stream, r.value, "kind"), m->name))
            continue;
        origin = origin_of(e, c, &r);
        if (!is_twin(e, c, a, fen, origin.route))
            continue;
        if (fen != 0)
            a->amount = fen;
        if (a->delivered == 0 && delivered.kind == SW_KDATE)
            a->delivered = (sw_day)delivered.i;
        return replace(e, c, a, &r, origin);
    }
    return NO_ROUTE;
}

/* Works like absorb_twin() for the record that the action corrects, and keeps its day of delivery.
 */
static enum route absorb_corrected(struct sw_engine *e, const struct sw_case *c, struct sw_act *a)
{
    struct sw_records old;
    struct sw_value delivered;
    struct origin origin;

    if (!is_correction(e, a) || !find_latest(e, c, a, &old))
        return NO_ROUTE;
    origin = origin_of(e, c, &old);
    if (origin.route == NO_ROUTE)
        return NO_ROUTE;
    delivered = sw_record_value(old.stream, old.value, "delivered", SW_KDATE);
    if (a->delivered == 0)
        a->delivered = delivered.kind == SW_KDATE ? (sw_day)delivered.i : old.day;
    return replace(e, c, a, &old, origin);
}

/* Removes the earlier record of the measure that the action corrects or reports again. */
static enum route absorb_earlier(struct sw_engine *e, const struct sw_case *c, struct sw_act *a)
{
    const enum route route = absorb_corrected(e, c, a);

    return route != NO_ROUTE ? route : absorb_twin(e, c, a);
}

static void record(struct sw_engine *e, const struct sw_case *c, const struct sw_act *a,
                   enum route route)
{
    const struct sw_workflow_measure *m = listed(e, a);

    sw_record_measure(e, c->subject, measure_id(e, c, c->steps, route),
                      m == NULL ? SW_STR("") : m->name, a->amount, a->delivered);
}

void sw_measure_log(struct sw_engine *e, uint32_t index, const struct sw_act *a)
{
    const struct sw_workflow_measure *m = listed(e, a);
    const struct sw_case *c = sw_case_at(e, index);
    struct sw_act whole = *a;
    const enum route joint = absorb_earlier(e, c, &whole);

    if (m == NULL)
        sw_step(e, index, STEP_MEASURE_UNLISTED, "“%.*s”不在措施目录里", SW_STR_ARG(a->measure));
    else if (!sw_measure_fits(e, c->subject, m))
        sw_step(e, index, STEP_MEASURE_MISMATCH, "“%.*s”和预警的原因不对应", SW_STR_ARG(m->label));
    record(e, c, &whole, joint != NO_ROUTE ? joint : route_of_act(a));
}

bool sw_measure_complete(struct sw_engine *e, uint32_t index, const struct sw_act *a)
{
    const struct sw_case *c = sw_case_at(e, index);
    /* With its reason, a measure may settle the help that its twin has left owed. */
    const bool may_move_case = sw_measure_has_reason(a) && !sw_case_is_helping(e, c);
    struct sw_act whole = *a;
    const enum route joint = may_move_case ? NO_ROUTE : absorb_earlier(e, c, &whole);

    if (joint == NO_ROUTE)
        return false;
    sw_step_by(e, index, STEP_MEASURE_DETAILS, sw_cadre_id(e, a->by),
               sw_measure_text(e, c, &whole));
    record(e, c, &whole, joint);
    sw_case_changed(e, index);
    return true;
}
