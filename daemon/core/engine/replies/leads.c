/* leads.c - handles replies about a family that is not among the sender's cases.
 *
 * A reply such as "刘大山家扛不住了" (Liu Dashan's family cannot cope) is listed for a person to
 * read. If it names one registered household, the sender is asked to confirm with "上报" (report
 * it). The confirmation records a family.named event, for which the rules open a case.
 *
 * The reply is listed before the sender is asked, and leaves the list only when the household has
 * an open case, so a confirmation that never comes loses nothing. The listed reply is the only
 * state: its household is looked up again on confirmation, after any merger, erasure or change of
 * staff. A digit never confirms, because digits are answers on cases. */
#include "base/text/i18n.h"
#include "base/text/utf8.h"
#include "core/engine/cases/household.h"
#include "core/engine/replies/replies_internal.h"
#include <shouwang/base/json.h>

#define CONFIRM_WITHIN (86400 * SW_SECOND)
/* For this long after a cadre's reply about another family, "上报" (report it) is taken to confirm
 * that reply. Later it is an ordinary sentence. */
#define RECENT (3 * CONFIRM_WITHIN)

static struct sw_str phone_of(const struct sw_engine *e, uint32_t cadre)
{
    return sw_registry_text(&e->registry, e->registry.cadre[cadre].phone);
}

/* Returns the text that asks the sender to confirm a report about the household. */
static struct sw_str offer_text(struct sw_engine *e, uint32_t household)
{
    return sw_again_text(e, sw_family_name(e, household),
                         sw_arena_printf(&e->arena, "%.*s这户不在您名下",
                                         SW_STR_ARG(sw_place_name(e, household, false))),
                         SW_STR("要上报他家有困难，请回“上报”"));
}

struct sw_str sw_list_full_text(struct sw_engine *e)
{
    return sw_again_text(e, SW_STR("这件事"), SW_STR("县里待看的短信已满，这条没有记下"),
                         SW_STR("请打电话反映"));
}

void sw_reply_set_aside(struct sw_engine *e, uint32_t cadre, struct sw_str text,
                        const struct sw_mentions *m, enum sw_unhandled_reason why)
{
    const uint32_t phone = e->registry.cadre[cadre].phone;
    const bool offers = m->households == 1 && e->rules->decision[FAMILY_NAMED] != 0;
    struct sw_review_item *listed =
        sw_unhandled_add(e, phone_of(e, cadre), text, offers ? UNHANDLED_LEAD : why);
    const struct sw_answerable open = sw_find_answerable(e, phone);
    const char *advice =
        open.waiting + open.others > 0 ? "答在办的请回编号加数字" : SW_WILL_BE_READ;

    if (listed != NULL && m->households == 1)
        listed->area = sw_place_of(e, m->household);
    if (m->households > 1 && m->are_namesakes)
        advice = "有同名的户，要上报请回“户号”加后四位";
    sw_reply_respond_about_other(e, phone,
                                 listed == NULL ? sw_list_full_text(e)
                                 : offers       ? offer_text(e, m->household)
                                                : sw_forwarded_text(e, advice));
}

/* Checks whether the household has an open case whose risk has not been declared cleared. */
static bool has_active_case(const struct sw_engine *e, uint32_t household)
{
    uint32_t index = sw_open_case(e, household);

    return index != SW_NONE && !e->rules->workflow->state[sw_case_at(e, index)->state].cleared;
}

/* Evaluates a household after a report about it, and records the report on its open case. Returns
 * false if the household then has no open case, or one whose risk has been declared cleared. */
static bool follow_report(struct sw_engine *e, uint32_t household,
                          const struct sw_rule_set *read_new, struct sw_str by, struct sw_str text)
{
    uint32_t index;

    sw_assess(e, household, &(struct sw_occasion){.removal = REMOVAL_NONE, .read_new = read_new});
    index = sw_open_case(e, household);
    if (index != SW_NONE)
        sw_step_by(e, index, STEP_REPORTED, by, text);
    return has_active_case(e, household);
}

/* Checks whether a reply is just "上报" (report it). A "yes" could answer any other text. */
static bool confirms_lead(struct sw_engine *e, struct sw_str text)
{
    struct sw_str rest = sw_reply_normalise(&e->arena, text);

    sw_str_drop_front(&rest, "确认");
    return sw_str_drop_front(&rest, "上报") && !sw_has_content(rest) && !sw_has_word(rest, "?");
}

/* Returns the newest waiting reply in which this phone reported a family outside the sender's
 * cases, or NULL if none came within the time RECENT. */
static const struct sw_review_item *newest_report(const struct sw_engine *e, struct sw_str phone)
{
    for (uint32_t i = e->reviews->items.n; i-- > 0;) {
        const struct sw_review_item *item = sw_review_at(e, i);

        if (e->now - item->at <= RECENT && sw_unhandled_is_report(sw_unhandled_reason_of(item)) &&
            item->key != SW_FORWARDED_KEY && sw_unhandled_is_from(item, phone))
            return item;
    }
    return NULL;
}

bool sw_lead_confirm(struct sw_engine *e, uint32_t cadre, struct sw_str text)
{
    const struct sw_review_item *item =
        confirms_lead(e, text) ? newest_report(e, phone_of(e, cadre)) : NULL;
    const bool is_lead = item != NULL && sw_unhandled_reason_of(item) == UNHANDLED_LEAD;
    struct sw_mentions m = {.households = 0};
    struct sw_str report;
    uint32_t number, index;

    if (item == NULL)
        return false;
    number = item->number;
    report = sw_unhandled_text(e, item);
    if (is_lead && e->now - item->at <= CONFIRM_WITHIN)
        m = sw_mentions_find(e, e->registry.cadre[cadre].phone, report);
    if (m.households == 1)
        sw_record_decision(e, m.household, FAMILY_NAMED, 0, SW_STR(""));
    if (m.households == 1 && follow_report(e, m.household, NULL, sw_cadre_id(e, cadre), report)) {
        sw_review_remove(e, sw_review_find(e, number));
        index = sw_open_case(e, m.household);
        sw_send_to_phone(e, phone_of(e, cadre), SW_NONE, "clarify",
                         SW_FILL(e, TEXT_RECEIPT, {"which", sw_which_cases(e, &index, 1)},
                                 {"answer", SW_STR("已记为干部排查线索")},
                                 {"next", SW_STR("会有人去看")}));
    } else {
        sw_reply_respond_about_other(e, e->registry.cadre[cadre].phone,
                                     sw_forwarded_text(e, SW_WILL_BE_READ));
    }
    return true;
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

/* A report that a household is in difficulty. */
struct report {
    uint32_t household;
    /* true if a cadre reported the family's hardship, and false if the family reported it itself */
    bool is_lead;
    /* the event type self.report */
    const struct sw_stream *stream;
    struct sw_str kind; /* the kind of hardship, if the family has reported it itself */
};

/* Adds a report of hardship to the household's history as an event: family.named if a cadre
 * reported the family and the rules have that type, and otherwise self.report. */
static void record_report(struct sw_engine *e, const struct report *r)
{
    if (r->is_lead && e->rules->decision[FAMILY_NAMED] != 0)
        sw_record_decision(e, r->household, FAMILY_NAMED, 0, SW_STR(""));
    else
        sw_record_self_report(e, r->household, r->stream, r->kind);
}

/* Records the report, if the household has an active case or the report would give it one. That is
 * tried on a copy of the engine, so a refusal leaves nothing behind. */
static bool try_report(struct sw_engine *e, const struct report *r, struct sw_str by,
                       struct sw_str text)
{
    /* The family's own report is a new event to the rules, as if a department had sent it. */
    const struct sw_rule_set *read_new =
        r->is_lead || r->stream == NULL ? NULL : &e->rules->by_stream[r->stream->id];
    bool has_case = has_active_case(e, r->household);

    if (!has_case) {
        struct sw_engine *copy = sw_dry_run_open(e, r->household);

        record_report(copy, r);
        has_case = sw_dry_run_opens_case(copy, r->household, read_new);
        sw_dry_run_close(copy, r->household);
    }
    if (has_case) {
        record_report(e, r);
        follow_report(e, r->household, read_new, by, text);
    }
    return has_case;
}

/* Turns a reply into an application or a report. Returns false, after refusing the input, if no
 * case would follow. */
static bool place(struct sw_engine *e, const struct sw_review_item *item,
                  const struct report *report, struct sw_str by)
{
    const enum sw_unhandled_reason why = sw_unhandled_reason_of(item);
    const struct sw_str phone = sw_json_text(sw_review_details(e, item->details), "phone");
    const struct sw_str text = sw_unhandled_text(e, item);

    if ((sw_unhandled_is_call(why) || why == UNHANDLED_STRANGER) && sw_is_pseudonym(phone) &&
        sw_applications_per_network(e) > 0)
        return sw_application_from_reply(e, phone, text, report->household, report->kind, by);
    if (try_report(e, report, by, text))
        return true;
    (void)sw_refuse(e, SW_REFUSED_CONFLICT,
                    _("the rules would open no case for household %.*s, for example because "
                      "it was reported recently; the reply stays listed until somebody has "
                      "looked into it and closes it"),
                    SW_STR_ARG(sw_household_id(e, report->household)));
    return false;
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

enum sw_verdict sw_reply_place(struct sw_engine *e, const struct sw_envelope *env)
{
    const struct sw_str id = sw_json_text(env->data, "household");
    const struct sw_str kind = sw_json_text(env->data, "kind");
    const struct sw_review_item *item = sw_unhandled_of_command(e, env);
    struct report report = {.household = sw_registry_household(&e->registry, id),
                            .stream = sw_schema_stream(e->rules->schema, SW_STR("self.report")),
                            .kind = kind.n > 0 ? kind : SW_STR("other")};
    uint32_t number;

    if (item == NULL)
        return SW_VERDICT_REJECTED;
    if (report.household == SW_NONE)
        return sw_refuse(e, SW_REFUSED_UNKNOWN_SUBJECT, _("no household %.*s"), SW_STR_ARG(id));
    /* An objection to a family is no application, and still needs an answer. */
    if (sw_is_notice_objection(item) &&
        (item->household == report.household || sw_posted_case(e, report.household) != NULL)) {
        sw_objection_assign(e, item, report.household);
        sw_report_if_leaving(e, report.household);
        return SW_VERDICT_ACCEPTED;
    }
    number = item->number;
    report.is_lead = sw_unhandled_is_report(sw_unhandled_reason_of(item));
    e->ctx.why = check_kind(e, report.stream, report.kind);
    if (e->ctx.why != SW_ACCEPTED || !place(e, item, &report, sw_json_text(env->data, "by")))
        return SW_VERDICT_REJECTED;
    if (has_active_case(e, report.household)) {
        item = sw_review_find(e, number);
        if (sw_is_notice_objection(item))
            sw_objection_assign(e, item, report.household);
        sw_review_edit(e, item)->household = report.household;
        sw_review_end(e, item, SW_REVIEW_CLOSED, sw_json_text(env->data, "reason"));
        sw_objection_note(e, item);
    }
    return SW_VERDICT_ACCEPTED;
}

/* ---- a cadre reports a family on a page --------------------------------------------------- */

bool sw_lead_record(struct sw_engine *e, uint32_t household, struct sw_str by, struct sw_str text)
{
    const struct report report = {.household = household, .is_lead = true};

    return e->rules->decision[FAMILY_NAMED] != 0 && try_report(e, &report, by, text);
}

struct sw_str sw_text_with_household(struct sw_engine *e, uint32_t household, struct sw_str text)
{
    return sw_arena_printf(&e->arena, "%.*s户号%.*s：%.*s",
                           SW_STR_ARG(sw_place_name(e, household, false)),
                           SW_STR_ARG(sw_household_tail(e, household)), SW_STR_ARG(text));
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

    if (cadre == SW_NONE)
        return sw_refuse(e, SW_REFUSED_UNKNOWN_SUBJECT, _("there is no %.*s"), SW_STR_ARG(by));
    if (!objects && household != SW_NONE && sw_lead_record(e, household, by, text))
        return SW_VERDICT_ACCEPTED;
    if (household != SW_NONE)
        text = sw_text_with_household(e, household, text);
    if (sw_utf8_length(text) > UNHANDLED_CHARACTERS)
        return sw_refuse(e, SW_REFUSED_BAD_FIELD, _("the report is too long; please shorten it"));
    if (objects && sw_unhandled_add_objection(e, phone_of(e, cadre), text, &draft, true))
        return SW_VERDICT_ACCEPTED;
    listed = objects ? NULL : sw_unhandled_add(e, phone_of(e, cadre), text, UNHANDLED_OTHER);
    if (listed == NULL)
        return sw_refuse(e, SW_REFUSED_TOO_MANY,
                         _("too many reports are waiting; please telephone the county office"));
    if (area != SW_NONE)
        listed->area = area;
    return SW_VERDICT_ACCEPTED;
}
