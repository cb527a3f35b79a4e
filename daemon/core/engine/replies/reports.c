/* reports.c - records a report of a family's need, made by text or on a page.
 *
 * A report opens a case, or is news in the open one. If the rules would open none, it is listed for
 * the office. Its words become a step, whose kind says by which way they came. */
#include "base/text/i18n.h"
#include "base/text/utf8.h"
#include "core/engine/cases/household.h"
#include "core/engine/cases/monitoring/procedure.h"
#include "core/engine/cases/visits.h"
#include "core/engine/evaluate/own_events.h"
#include "core/engine/replies/replies_internal.h"
#include <shouwang/base/json.h>
#include <stdlib.h>

/* ---- recording ---------------------------------------------------------------------------- */

struct report {
    uint32_t household;
    const struct sw_stream *own; /* self.report if it is the family's own, and NULL for a lead */
    struct sw_str kind;          /* the kind of hardship in the family's own report */
    enum sw_step way;
    struct sw_str by, text;
};

static const struct sw_stream *self_report_type(const struct sw_engine *e)
{
    return sw_schema_stream(e->rules->schema, SW_STR("self.report"));
}

static void add_to_history(struct sw_engine *e, const struct report *r)
{
    if (r->own == NULL)
        sw_record_decision(e, r->household, FAMILY_NAMED, 0, SW_STR(""));
    else
        sw_record_self_report(e, r->household, r->own, r->kind);
}

/* Records the report, if the household has an open case or the report would give it one. That is
 * tried on a copy of the engine, so a refusal leaves nothing behind. */
static bool try_report(struct sw_engine *e, const struct report *r)
{
    /* The family's own report is a new event to the rules, as if a department had sent it. */
    const struct sw_rule_set *read_new = r->own == NULL ? NULL : &e->rules->by_stream[r->own->id];
    const uint32_t stream = r->own == NULL ? e->rules->decision[FAMILY_NAMED] : r->own->id;
    uint32_t index = sw_open_case(e, r->household);
    /* A released case begins again only if a rule reads the report. */
    bool has_case =
        index != SW_NONE && (!e->rules->workflow->state[sw_case_at(e, index)->state].cleared ||
                             !sw_rules_is_empty(&e->rules->by_stream[stream]));

    if (!has_case) {
        struct sw_engine *copy = sw_dry_run_open(e, r->household);

        add_to_history(copy, r);
        has_case = sw_dry_run_opens_case(copy, r->household, read_new);
        sw_dry_run_close(copy, r->household);
    }
    if (!has_case)
        return false;
    add_to_history(e, r);
    sw_assess(e, r->household,
              &(struct sw_occasion){.removal = REMOVAL_NONE, .read_new = read_new});
    sw_case_follow_report(e, r->household, stream);
    index = sw_open_case(e, r->household);
    if (index == SW_NONE)
        return false;
    sw_step_by(e, index, r->way, r->by, r->text);
    return true;
}

/* Checks whether the cadre is helping the household or owes it help, and no alert waits. A visit
 * would tell this cadre nothing about their own report. */
static bool looks_after_need(const struct sw_engine *e, uint32_t household, uint32_t cadre)
{
    const uint32_t index = sw_open_case(e, household);

    return cadre != SW_NONE && index != SW_NONE && sw_need_is_known(e, household) &&
           !sw_case_is_unanswered(e, sw_case_at(e, index)) &&
           (sw_case_roles(e, index, cadre) & SW_IS(ROLE_CADRE)) != 0;
}

bool sw_lead_record(struct sw_engine *e, uint32_t household, enum sw_step way, struct sw_str by,
                    struct sw_str text)
{
    const struct report report = {.household = household, .way = way, .by = by, .text = text};
    const uint32_t cadre = sw_intern_find(&e->registry.cadre_id, by);
    const bool is_own = looks_after_need(e, household, cadre);

    if (e->rules->decision[FAMILY_NAMED] == 0 || !try_report(e, &report))
        return false;
    if (is_own)
        sw_finding_answer_own_report(e, household, cadre);
    return true;
}

void sw_self_report_follow(struct sw_engine *e, const struct sw_event *ev)
{
    if (e->ctx.replaying || e->ctx.backfill || e->ctx.backtest != NULL || !ev->has_data ||
        ev->reverses != 0 || !sw_str_is(ev->stream->name, "self.report") ||
        sw_open_case(e, ev->subject) == SW_NONE)
        return;
    /* A department may send a call that is older than the case, or than the last visit. */
    if (ev->day >= sw_last_visit(e, ev->subject) &&
        ev->day >= sw_local_day(e, sw_case_at(e, sw_open_case(e, ev->subject))->opened))
        sw_case_follow_report(e, ev->subject, ev->stream->id);
}

void sw_report_if_leaving(struct sw_engine *e, uint32_t household)
{
    const struct sw_case *c = household == SW_NONE ? NULL : sw_posted_case(e, household);

    if (c == NULL || e->rules->workflow->state[c->state].procedure != PROCEDURE_EXIT ||
        e->rules->decision[FAMILY_NAMED] == 0)
        return;
    sw_record_decision(e, household, FAMILY_NAMED, 0, SW_STR(""));
    sw_assess(e, household, &(struct sw_occasion){.removal = REMOVAL_NONE});
}

/* ---- a clerk assigns a listed reply to a household ---------------------------------------- */

/* Checks the kind of hardship given for a household's report about itself. `st`, the event type
 * self.report, must be declared for households, and `kind` must be a value of its field "kind".
 * Returns SW_ACCEPTED, or a refusal with the input's error set. */
static enum sw_refusal check_kind(struct sw_engine *e, const struct sw_stream *st,
                                  struct sw_str kind)
{
    const struct sw_field *f = st == NULL ? NULL : sw_stream_field(st, SW_STR("kind"), NULL);
    struct sw_buf kinds = {0};

    if (st == NULL || st->scope != SW_HOUSEHOLD) {
        sw_fail(e->ctx.err, SW_EINVALID, _("schema.yaml has no household event self.report"));
        return SW_REFUSED_CONFLICT;
    }
    if (f == NULL || f->type != SW_FENUM || sw_enum_find(f->of, kind) >= 0)
        return SW_ACCEPTED;
    for (size_t i = 0; i < f->of->n; i++)
        sw_buf_printf(&kinds, " %.*s", SW_STR_ARG(f->of->items[i].name));
    sw_fail(e->ctx.err, SW_EINVALID, _("kind: %.*s is not one of:%.*s"), SW_STR_ARG(kind),
            SW_STR_ARG(sw_buf_view(&kinds)));
    sw_buf_free(&kinds);
    return SW_REFUSED_BAD_FIELD;
}

static bool is_lead(const struct sw_engine *e, const struct sw_review_item *item)
{
    return sw_unhandled_is_report(sw_unhandled_first_reason(item)) &&
           e->rules->decision[FAMILY_NAMED] != 0;
}

/* Turns a reply into an application or a report. Returns false, after refusing the input, if no
 * case would follow. */
static bool place(struct sw_engine *e, const struct sw_review_item *item, struct report report)
{
    const enum sw_unhandled_reason why = sw_unhandled_first_reason(item);
    const struct sw_str phone = sw_json_text(sw_review_details(e, item->details), "phone");

    report.text = sw_unhandled_text(e, item);
    report.way = item->key == UNHANDLED_KEY_PAGE ? STEP_REPORTED_ON_PAGE : STEP_REPORTED;
    if ((sw_unhandled_is_call(why) || why == UNHANDLED_STRANGER) && sw_is_pseudonym(phone) &&
        sw_applications_per_network(e) > 0)
        return sw_application_from_reply(e, phone, report.text, report.household,
                                         sw_unhandled_can_move(item) ? item->household : SW_NONE,
                                         report.kind, report.by);
    if (is_lead(e, item))
        report.own = NULL;
    if (item->author.cadre != SW_NONE)
        report.by = sw_cadre_id(e, item->author.cadre);
    if (try_report(e, &report))
        return true;
    (void)sw_refuse(e, SW_REFUSED_CONFLICT,
                    _("the rules would open no case for household %.*s, for example because "
                      "it was reported recently; the reply stays listed until somebody has "
                      "looked into it and closes it"),
                    SW_STR_ARG(sw_household_id(e, report.household)));
    return false;
}

/* Takes a reply from the household for which it was recorded by mistake. That is a retraction, so a
 * serious case stays open until people end it. */
static void take_back(struct sw_engine *e, const struct sw_review_item *item, struct sw_str by)
{
    const uint32_t household =
        sw_registry_household(&e->registry, sw_household_id(e, item->household));
    const int64_t input = sw_json_int(sw_review_details(e, item->details), "input");

    if (household == SW_NONE)
        return;
    if (sw_open_case(e, household) != SW_NONE)
        sw_step_by(e, sw_open_case(e, household), STEP_REPORT_MOVED, by,
                   sw_unhandled_text(e, item));
    if (input == 0)
        return;
    if (is_lead(e, item))
        sw_retract_lead(e, household, sw_local_day(e, item->decided));
    else
        sw_retract_self_report(e, household, input);
    sw_assess(e, household, &(struct sw_occasion){.removal = REMOVAL_RETRACTED});
}

/* Closes a reply that has been recorded for a household. Its details keep the number of the input,
 * by which take_back() finds the events. */
static void close_placed(struct sw_engine *e, struct sw_review_item *item, uint32_t household,
                         struct sw_str reason)
{
    const struct sw_str phone = sw_json_text(sw_review_details(e, item->details), "phone");
    struct sw_buf details = {0};
    struct sw_jw w = {.out = &details};

    sw_jw_object(&w);
    sw_jw_member(&w, "phone", phone);
    sw_jw_member_int(&w, "input", e->ctx.seq);
    sw_jw_end(&w);
    free(item->details);
    item->details = sw_str_dup(sw_buf_move(&details, &e->arena));
    if (sw_is_notice_objection(item))
        sw_objection_assign(e, item, household);
    item->household = household;
    sw_review_end(e, item, SW_REVIEW_CLOSED, reason);
    sw_objection_note(e, item);
}

enum sw_verdict sw_reply_place(struct sw_engine *e, const struct sw_envelope *env)
{
    const struct sw_str id = sw_json_text(env->data, "household");
    const struct sw_str kind = sw_json_text(env->data, "kind");
    const struct sw_review_item *item = sw_unhandled_of_command(e, env);
    const struct report report = {.household = sw_registry_household(&e->registry, id),
                                  .own = self_report_type(e),
                                  .kind = kind.n > 0 ? kind : SW_STR("other"),
                                  .by = sw_json_text(env->data, "by")};
    uint32_t number;

    if (item == NULL)
        return SW_VERDICT_REJECTED;
    if (report.household == SW_NONE)
        return sw_refuse(e, SW_REFUSED_UNKNOWN_SUBJECT, _("no household %.*s"), SW_STR_ARG(id));
    if (sw_unhandled_can_move(item) && item->household == report.household)
        return sw_refuse(e, SW_REFUSED_CONFLICT,
                         _("this reply is not on the list of unhandled replies"));
    /* An objection to a family is no application, and still needs an answer. */
    if (sw_is_notice_objection(item) &&
        (item->household == report.household || sw_posted_case(e, report.household) != NULL)) {
        sw_objection_assign(e, item, report.household);
        sw_report_if_leaving(e, report.household);
        return SW_VERDICT_ACCEPTED;
    }
    number = item->number;
    e->ctx.why = check_kind(e, report.own, report.kind);
    if (e->ctx.why != SW_ACCEPTED || !place(e, item, report))
        return SW_VERDICT_REJECTED;
    if (sw_unhandled_can_move(sw_review_find(e, number)))
        take_back(e, sw_review_find(e, number), report.by);
    close_placed(e, sw_review_edit(e, sw_review_find(e, number)), report.household,
                 sw_json_text(env->data, "reason"));
    return SW_VERDICT_ACCEPTED;
}

/* ---- a cadre reports a family on a page --------------------------------------------------- */

struct sw_str sw_text_with_household(struct sw_engine *e, uint32_t household, struct sw_str text)
{
    return sw_arena_printf(&e->arena, "%.*s户号%.*s：%.*s",
                           SW_STR_ARG(sw_place_name(e, household, false)),
                           SW_STR_ARG(sw_household_tail(e, household)), SW_STR_ARG(text));
}

/* Removes the listed report whose sender has now said which household it is about. */
static void remove_listed(struct sw_engine *e, struct sw_str phone, const struct sw_json *data)
{
    const struct sw_str listed =
        sw_arena_printf(&e->arena, "%.*s：%.*s", SW_STR_ARG(sw_json_text(data, "listed_as")),
                        SW_STR_ARG(sw_json_text(data, "reason")));
    const struct sw_review_item *item = sw_unhandled_find(e, phone, listed);

    if (item != NULL)
        sw_review_remove(e, item);
}

enum sw_verdict sw_lead_report(struct sw_engine *e, const struct sw_envelope *env)
{
    struct sw_str by = sw_json_text(env->data, "by");
    struct sw_str text = sw_json_text(env->data, "reason");
    uint32_t cadre = sw_intern_find(&e->registry.cadre_id, by);
    struct sw_str id = env->subject;
    uint32_t household = sw_named_household(e, env->subject);
    const uint32_t area = household != SW_NONE              ? sw_place_of(e, household)
                          : sw_str_drop_front(&id, "area/") ? sw_registry_area(&e->registry, id)
                                                            : SW_NONE;
    struct sw_review_item draft, *listed;
    const bool objects = sw_report_objects(e, text, household, area, &draft);
    struct sw_str phone;

    if (cadre == SW_NONE)
        return sw_refuse(e, SW_REFUSED_UNKNOWN_SUBJECT, _("there is no %.*s"), SW_STR_ARG(by));
    phone = sw_arena_str(&e->arena, sw_registry_text(&e->registry, e->registry.cadre[cadre].phone));
    if (!objects && household != SW_NONE &&
        sw_lead_record(e, household, STEP_REPORTED_ON_PAGE, by, text)) {
        remove_listed(e, phone, env->data);
        return SW_VERDICT_ACCEPTED;
    }
    if (household != SW_NONE)
        text = sw_text_with_household(e, household, text);
    if (sw_utf8_length(text) > UNHANDLED_CHARACTERS)
        return sw_refuse(e, SW_REFUSED_BAD_FIELD, _("the report is too long; please shorten it"));
    if (objects && sw_unhandled_add_objection(e, phone, text, &draft, true))
        return SW_VERDICT_ACCEPTED;
    listed = objects ? NULL : sw_unhandled_add(e, phone, text, UNHANDLED_OTHER);
    if (listed == NULL)
        return sw_refuse(e, SW_REFUSED_TOO_MANY,
                         _("too many reports are waiting; please telephone the county office"));
    listed->key = UNHANDLED_KEY_PAGE;
    if (area != SW_NONE)
        listed->area = area;
    remove_listed(e, phone, env->data);
    return SW_VERDICT_ACCEPTED;
}
