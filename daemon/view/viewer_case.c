/* viewer_case.c - the page of one case for one user: its subject, the request to that user, and the
 * possible answers. */
#include "engine/cases/procedure.h"
#include "view/income.h"
#include "view/viewer.h"
#include <shouwang/engine/worklist.h>

struct page {
    struct sw_engine *e;
    const struct sw_case *c;
    uint32_t index, cadre;
    struct sw_jw *w;
};

/* An answer button with a label in everyday Chinese. It is shown only if the workflow in cases.yaml
 * allows its event. */
struct button {
    enum sw_case_event event;
    const char *label;
};

static const struct button before_a_visit[] = {
    {ON_ACKNOWLEDGED, "收到，我会去看"},
    {ON_NEEDS_HELP, "去过了：确实要帮"},
    {ON_HELPED, "去过了：已经帮上了"},
    {ON_NOT_TRUE, "去过了：情况不属实"},
    {ON_UNREACHED, "去了没遇到人"},
    {ON_PASSED_UP, "办不了，交给上级"},
    {ON_GREEN, "很急：先帮，后补手续"},
    {ON_APPLIED, "申请纳入监测"},
    {CASE_EVENTS, NULL},
};
static const struct button after_it[] = {
    {ON_AGREED, "同意"},
    {ON_DISAGREED, "不同意"},
    {ON_MEASURE, "落实了一项帮扶"},
    {ON_PAPERS, "手续补齐了"},
    {ON_HELPED, "已经帮上了"},
    {ON_PROPOSED, "困难过去了，提出解除"},
    {ON_NEEDS_HELP, "还是要帮"},
    {ON_APPLIED, "申请纳入监测"},
    {ON_GREEN, "很急：先帮，后补手续"},
    {ON_PASSED_UP, "办不了，交给上级"},
    {ON_NOT_TRUE, "情况不属实"},
    {CASE_EVENTS, NULL},
};
static const struct button of_a_new_alert[] = {
    {ON_NEEDS_HELP, "去过了：确实要帮"},
    {ON_HELPED, "去过了：已经帮上了"},
    {ON_NOT_TRUE, "新的预警不属实"},
    {ON_UNREACHED, "去了没遇到人"},
    {ON_MEASURE, "落实了一项帮扶"},
    {ON_PASSED_UP, "办不了，交给上级"},
    {ON_AGREED, "同意"},
    {ON_DISAGREED, "不同意"},
    {CASE_EVENTS, NULL},
};
static const struct button of_a_recheck[] = {
    {ON_AGREED, "看过了：稳定"},
    {ON_DISAGREED, "看过了：有问题"},
    {ON_NEEDS_HELP, "又要帮了"},
    {CASE_EVENTS, NULL},
};
static const struct button of_a_household[] = {
    {ON_NEEDS_HELP, "扛不住"},
    {ON_NOT_TRUE, "扛得住"},
    {ON_ACKNOWLEDGED, "说不准"},
    {CASE_EVENTS, NULL},
};
static const struct button of_a_place[] = {
    {ON_NOT_TRUE, "没有这样的户"},
    {ON_ACKNOWLEDGED, "说不准"},
    {CASE_EVENTS, NULL},
};

static void put_choice(struct sw_jw *w, struct sw_str label)
{
    if (label.n > 0)
        sw_jw_str(w, label);
}

/* Writes the member "measures": all measures of help, those that fit the case's causes first. */
static void put_measures(const struct page *p, const struct sw_workflow_move *move)
{
    const struct sw_workflow *l = p->e->rules->workflow;

    sw_jw_list(p->w, "measures");
    for (int fits = 1; fits >= 0; fits--) {
        for (const struct sw_workflow_measure *m = l->measure; m < l->measure + l->n_measures;
             m++) {
            if (sw_measure_fits(p->e, p->c->subject, m) != fits)
                continue;
            sw_jw_object(p->w);
            sw_jw_member(p->w, "label", m->label);
            sw_jw_flag(p->w, "needs_reason", move->fits && !fits);
            sw_jw_end(p->w);
        }
    }
    sw_jw_end(p->w);
}

static void put_categories(const struct page *p, const struct sw_workflow_move *move)
{
    const struct sw_workflow *l = p->e->rules->workflow;

    sw_jw_list(p->w, "categories");
    for (size_t i = 0; i < l->n_monitored_kinds; i++) {
        if (sw_category_is_offered(p->e, p->c, move, &l->monitored_kind[i]))
            sw_jw_str(p->w, l->monitored_kind[i].label);
    }
    sw_jw_end(p->w);
}

/* Writes one answer button of a case's web page as a JSON object. If the answer needs more than a
 * tap, "field" says what: a "measure" or "category", to be chosen in a form from "measures" or
 * "categories", or a text, for which "choices" has suggestions. */
static void put_button(const struct page *p, const struct button *b, bool is_vote)
{
    const struct sw_workflow *l = p->e->rules->workflow;
    const struct sw_workflow_move *move = &l->move[p->c->state][b->event];
    const struct sw_act act = {.event = b->event, .is_vote = is_vote};
    uint8_t digit = sw_workflow_digit(l, (uint8_t)b->event);

    sw_jw_object(p->w);
    sw_jw_member(p->w, "act", sw_str(sw_case_event_name(b->event)));
    sw_jw_member(p->w, "label", move->button.n > 0 ? move->button : sw_str(b->label));
    if (digit < SW_COUNTOF(l->answer))
        sw_jw_member(p->w, "sms", sw_arena_printf(&p->e->arena, "%u %u", p->c->number, digit));
    if (move->action == DO_MEASURE && l->n_measures > 0) {
        sw_jw_member(p->w, "field", SW_STR("measure"));
        sw_jw_flag(p->w, "asks_measure", true);
        put_measures(p, move);
    } else if (sw_category_refusal(p->e, p->c, &act).n > 0) {
        sw_jw_member(p->w, "field", SW_STR("category"));
        sw_jw_flag(p->w, "asks_category", true);
        put_categories(p, move);
    } else if (sw_case_needs_detail(p->e, p->index, &act)) {
        sw_jw_member(p->w, "field", sw_str(b->event == ON_MEASURE ? "measure" : "reason"));
        sw_jw_list(p->w, "choices");
        for (size_t i = 1; b->event == ON_NOT_TRUE && i < WORKFLOW_REASONS; i++)
            put_choice(p->w, l->reason[i]);
        sw_jw_end(p->w);
    }
    sw_jw_end(p->w);
}

static void put_acts(const struct page *p, const struct button *b, bool is_vote)
{
    sw_jw_list(p->w, "acts");
    for (; b->label != NULL; b++) {
        if (is_vote || sw_case_offers(p->e, p->index, p->cadre, b->event))
            put_button(p, b, is_vote);
    }
    sw_jw_end(p->w);
}

static void put_households(const struct page *p, uint32_t area)
{
    const struct sw_registry *r = &p->e->registry;

    sw_jw_list(p->w, "households");
    for (uint32_t h = sw_area_next(r, area, SW_NONE); h != SW_NONE; h = sw_area_next(r, area, h)) {
        struct sw_str id = sw_intern_text(&r->household_id, h);

        if (r->household[h].merged_into != SW_NONE)
            continue;
        sw_jw_object(p->w);
        sw_jw_member(p->w, "id", id);
        sw_jw_member(p->w, "head", sw_family_name(p->e, h));
        sw_jw_member(p->w, "tail", sw_viewer_tail(id));
        sw_jw_end(p->w);
    }
    sw_jw_end(p->w);
}

static void put_question(const struct page *p, const struct sw_asked *vote)
{
    uint32_t rule = sw_open_question(p->e, p->c->subject);
    bool of_place = sw_is_area(p->c->subject);

    sw_jw_member(p->w, "asks",
                 rule != SW_NONE ? p->e->rules->rule[rule].question
                                 : sw_str(of_place ? "哪些户扛不住？" : "这家扛得住吗？"));
    sw_jw_flag(p->w, "has_voted", vote->answer > VOTE_LATE);
    sw_jw_flag(p->w, "ticks", of_place);
    /* The buttons for a vote on one household stand side by side, so that the layout favours no
     * answer. */
    sw_jw_flag(p->w, "in_a_row", !of_place);
    if (of_place)
        put_households(p, sw_area_of(p->c->subject));
    put_acts(p, of_place ? of_a_place : of_a_household, true);
}

/* Returns the Chinese sentence on a case's web page that says what the user should do while the
 * case is in the workflow state `st`. States are recognised by their properties, because a county
 * may rename them. */
static const char *request_text(const struct page *p, const struct sw_workflow_state *st)
{
    if (st->end)
        return sw_case_is_withdrawn(p->c) ? "原因已撤回，不用去了" : "这件事办完了";
    if (st->votes)
        return "正在问熟悉情况的人，先不用去";
    if (p->c->state == p->e->rules->workflow->confirming)
        return sw_is_same_person(p->e, p->cadre, p->c->proposer) ? "你说了不属实，等另一个人复核"
                                                                 : "有人说不属实，请再核实一次";
    if (st->waits)
        return sw_is_area(p->c->subject) ? "请去看一次" : "请上门看一次";
    if (st->cleared)
        return st->asks ? "请再去看一次" : "已解除，到时候再回头看";
    return st->asks ? "请看看同不同意" : "请落实帮扶";
}

static bool waits_for_visit(const struct sw_workflow_state *st)
{
    return st->waits && !st->votes && !st->asks;
}

/* Writes the JSON member "if_state": the comma-separated workflow states in which an answer from
 * the case's web page is still accepted. A visit's result may wait in an offline phone for hours,
 * and must not be refused because a colleague has acknowledged the case meanwhile. */
static void put_if_state(const struct page *p, const struct sw_workflow_state *st)
{
    const struct sw_workflow *l = p->e->rules->workflow;
    struct sw_buf names = {0};

    for (const struct sw_workflow_state *s = l->state; s < l->state + l->n_states; s++) {
        if (s == st || (waits_for_visit(s) && waits_for_visit(st)))
            sw_buf_printf(&names, "%s%.*s", names.n == 0 ? "" : ",", SW_STR_ARG(s->name));
    }
    sw_jw_member(p->w, "if_state", sw_buf_move(&names, &p->e->arena));
}

struct sw_str sw_measure_label(const struct sw_engine *e, struct sw_str name)
{
    const struct sw_workflow *l = e->rules->workflow;

    for (size_t i = 0; i < l->n_measures; i++) {
        if (sw_str_eq(l->measure[i].name, name))
            return l->measure[i].label;
    }
    return name;
}

struct sw_str sw_move_label(const struct sw_engine *e, struct sw_str state, struct sw_str event)
{
    const struct sw_workflow *l = e->rules->workflow;
    uint8_t from = sw_workflow_state(l, state);
    uint8_t on = sw_workflow_event(event);

    return from == WORKFLOW_REFUSED || on == CASE_EVENTS ? SW_STR("") : l->move[from][on].button;
}

/* Writes the member "conditions": what is required for proposing to end the help, or for agreeing.
 * It explains why such a button is missing. */
static void put_conditions(const struct page *p)
{
    const int required =
        sw_case_required(p->e, p->c, ON_PROPOSED) | sw_case_required(p->e, p->c, ON_AGREED);

    sw_jw_list(p->w, "conditions");
    for (enum sw_condition i = 0; i < WORKFLOW_CONDITIONS; i++) {
        struct sw_str why;

        if ((required >> i & 1) == 0)
            continue;
        why = sw_condition_refusal(p->e, p->c, i);
        sw_jw_object(p->w);
        sw_jw_member(p->w, "text", why.n > 0 ? why : sw_str(sw_workflow_condition_labels[i]));
        sw_jw_flag(p->w, "is_met", why.n == 0);
        sw_jw_end(p->w);
    }
    sw_jw_end(p->w);
}

/* Writes the members "means" and "entry_due" while a decision about the household is under way. */
static void put_procedure(const struct page *p, const struct sw_workflow_state *st)
{
    bool is_deciding = st->procedure != PROCEDURE_NONE || (st->asks && !st->waits && !st->cleared);
    char day[SW_DATE_SIZE];

    if (!is_deciding || sw_is_area(p->c->subject))
        return;
    sw_jw_map(p->w, "means");
    sw_household_means(p->e, p->c->subject, false, p->w);
    sw_jw_end(p->w);
    if (p->c->entry_due == SW_DAY_NEVER)
        return;
    sw_jw_member(p->w, "entry_due", sw_str(sw_date_format(p->c->entry_due, day)));
    sw_jw_flag(p->w, "is_entry_late", p->e->today > p->c->entry_due);
}

static void put_helps(const struct page *p)
{
    const struct sw_workflow *l = p->e->rules->workflow;

    sw_jw_list(p->w, "helps");
    for (const struct sw_workflow_measure *m = l->measure; m < l->measure + l->n_measures; m++) {
        if (m->how.n == 0 || !sw_measure_fits(p->e, p->c->subject, m))
            continue;
        sw_jw_object(p->w);
        sw_jw_member(p->w, "label", m->label);
        sw_jw_member(p->w, "how", m->how);
        sw_jw_end(p->w);
    }
    sw_jw_end(p->w);
}

/* Writes one contact for each role that can own the case, except the web user `v`, who is viewing
 * the page. */
static void put_contacts(const struct page *p, const struct sw_viewer *v)
{
    const struct sw_role_list *roles = &sw_route_of(p->e, p->c)->owner;
    const struct sw_registry *r = &p->e->registry;

    sw_jw_list(p->w, "contacts");
    for (uint8_t i = 0; i < roles->n; i++) {
        struct sw_search s = sw_search_for(p->e, p->c->subject, roles->role[i]);
        uint32_t who = sw_search_next(p->e, &s) ? sw_stands_in(p->e, s.cadre) : SW_NONE;

        if (who == SW_NONE || sw_viewer_is(p->e, v, who))
            continue;
        sw_jw_object(p->w);
        sw_jw_member(p->w, "role", s.role->label);
        sw_jw_member(p->w, "name", sw_registry_text(r, r->cadre[who].name));
        sw_jw_member(p->w, "phone", sw_registry_text(r, r->cadre[who].phone));
        sw_jw_end(p->w);
    }
    sw_jw_end(p->w);
}

void sw_viewer_case_family(const struct sw_engine *e, const struct sw_viewer *v, int64_t number,
                           struct sw_jw *w)
{
    static const char *const areas[SUBJECT_KINDS + 1] = {
        [OF_VILLAGE] = "village", [OF_TOWNSHIP] = "township", [OF_COUNTY] = "county"};
    static const char *const facts[] = {"group", "address", "phone"};
    const struct sw_registry *r = &e->registry;
    const uint32_t subject = sw_case_at(e, sw_case_find(e, number))->subject;
    enum sw_subject_kind below = OF_HOUSEHOLD;
    struct sw_value since;
    struct sw_engine *view;

    for (uint32_t a = sw_place_of(e, subject); a != SW_NONE; a = r->area[a].parent) {
        enum sw_subject_kind kind = sw_subject_kind(e, AREA_BIT | a);

        if (areas[kind] != NULL && kind != below)
            sw_jw_member(w, areas[kind], sw_area_name(r, a));
        below = kind;
    }
    if (sw_is_area(subject) || r->household[subject].merged_into != SW_NONE)
        return;
    view = sw_viewer_view(e, v);
    sw_jw_member(w, "head", sw_head_pseudonym(view, subject));
    for (size_t i = 0; i < SW_COUNTOF(facts); i++)
        sw_jw_member(w, facts[i], sw_household_text(view, subject, facts[i]));
    since = sw_known_fact(e, subject, FACT_SINCE);
    if (since.kind == SW_KDATE)
        sw_put_day(w, "monitored_since", (sw_day)since.i);
    sw_household_means(view, subject, true, w);
    sw_view_close(view);
}

struct sw_str sw_viewer_case(const struct sw_engine *e, const struct sw_viewer *v, int64_t number,
                             struct sw_jw *w)
{
    uint32_t index = sw_case_find(e, number);
    struct page p = {sw_viewer_view(e, v), sw_case_at(e, index), index, SW_NONE, w};
    const struct sw_workflow_state *st = &e->rules->workflow->state[p.c->state];
    uint32_t leading = sw_leading_cause(e, index);
    struct sw_str as = v->id;
    bool sees_all = sw_viewer_visibility(e, v, number, &as) == SW_SEES_ALL;
    const struct sw_asked *vote;

    p.cadre = sw_intern_find(&e->registry.cadre_id, as);
    vote = sw_vote_of(p.c, p.cadre);
    sw_viewer_row(p.e, v, index, w);
    if (sw_is_held(e, index))
        sw_viewer_rank(p.e, index, w);
    put_if_state(&p, st);
    sw_jw_flag(w, "is_approval", sw_viewer_approves(p.e, v, index));
    if (sw_viewer_is_responsible(e, v, number))
        sw_jw_member(w, "head", sw_family_name(p.e, p.c->subject));
    if (st->votes && vote != NULL) {
        put_question(&p, vote);
    } else if (vote != NULL && !sees_all) {
        sw_jw_member(w, "asks", SW_STR("已经问完了，谢谢你"));
    } else if (p.c->has_new_alert) {
        sw_jw_member(w, "asks",
                     sw_str(p.c->level == e->rules->n_levels
                                ? "这户有新的预警，请上门看一次。不属实的，要由乡镇或县里答复"
                                : "这户有新的预警，请上门看一次"));
        put_acts(&p, of_a_new_alert, false);
    } else {
        sw_jw_member(w, "asks", st->hint.n > 0 ? st->hint : sw_str(request_text(&p, st)));
        put_acts(&p, st->waits ? before_a_visit : st->cleared ? of_a_recheck : after_it, false);
    }
    if (sees_all)
        sw_income_put(p.e, p.c->subject, w);
    if (sees_all && !st->end) {
        put_procedure(&p, st);
        put_conditions(&p);
        put_helps(&p);
        put_contacts(&p, v);
    }
    sw_view_close(p.e);
    return leading == SW_NONE ? SW_STR("") : e->rules->rule[leading].name;
}
