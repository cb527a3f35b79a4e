/* family_report.c - a logged-in person's report that a family is in difficulty.
 *
 * A report whose family is in doubt is listed for the office at once, so it is safe whether or not
 * the reporter then chooses one of the candidates. */
#include "api/faults.h"
#include "core/engine/cases/cases.h"
#include "core/engine/cases/monitoring/objections.h"
#include "core/engine/review.h"
#include "core/engine/viewer/viewer_cases.h"
#include "office/cases/cases_internal.h"
#include "office/register/register.h"
#include <stdlib.h>

enum { CHOICES_MAX = 8 };

/* The phone is any text, because a doubtful number must not hold up a report. */
const struct sw_arg sw_report_fields[] = {
    {"name", .is_required = true, .label = "户主姓名", .most = 20},
    {"phone", .label = "他家的电话", .most = 20},
    {"text", .is_required = true, .label = "有什么困难", .most = 40},
    {0}};

#define TO_THE_OFFICE "已转给乡镇和县里的专干，由他们查明。急事请再打个电话。"

struct report {
    struct sw_family_report typed;
    uint32_t village;
    struct sw_str household; /* its id, or empty if it is in doubt */
    struct sw_str candidate[CHOICES_MAX];
    size_t n_candidates;
};

/* ---- finding the family ------------------------------------------------------------------- */

/* Checks whether a household may be offered. A part of a name must not reveal a stranger's. */
static bool may_offer(struct sw_call *call, const struct sw_found *f)
{
    const struct sw_engine *e = sw_call_engine(call);
    const enum sw_household_access access =
        sw_viewer_access(e, call->viewer, sw_household_id(e, f->household));

    return sw_household_is_current(&e->registry.household[f->household]) &&
           (f->person == SW_NONE ? f->rank == 0 || access != SW_ACCESS_NONE
                                 : access == SW_ACCESS_STAFF);
}

/* Sets the report's household if it is certain, and its candidates: first those of the chosen
 * village, then those of the reporter's other `villages`. */
static void find_family(struct sw_call *call, const bool *villages, struct report *r)
{
    const struct sw_engine *e = sw_call_engine(call);
    struct sw_found *found = sw_calloc((size_t)sw_household_count(e) + 1, sizeof(*found));
    const uint32_t n = sw_search_names(e, villages, r->typed.name, found, sw_household_count(e));
    size_t n_heads = 0;

    for (int is_elsewhere = 0; is_elsewhere <= 1; is_elsewhere++) {
        for (const struct sw_found *f = found; f < found + n; f++) {
            if ((sw_place_of(e, f->household) != r->village) != is_elsewhere || !may_offer(call, f))
                continue;
            const struct sw_str id = sw_arena_str(&call->arena, sw_household_id(e, f->household));

            if (!is_elsewhere && f->rank == 0 && f->person == SW_NONE)
                r->household = n_heads++ == 0 ? id : SW_STR("");
            if (r->n_candidates < CHOICES_MAX)
                r->candidate[r->n_candidates++] = id;
        }
    }
    free(found);
    for (size_t i = 0; i < r->n_candidates; i++) {
        if (sw_str_eq(r->candidate[i], r->typed.household))
            r->household = r->candidate[i];
    }
}

/* ---- the receipt -------------------------------------------------------------------------- */

static void put_choices(struct sw_call *call, const struct report *r)
{
    struct sw_engine *e = sw_call_result(call)->engine;

    sw_jw_list(&call->w, "choices");
    for (size_t i = 0; i < r->n_candidates; i++) {
        const uint32_t h = sw_registry_household(&e->registry, r->candidate[i]);

        if (h == SW_NONE)
            continue;
        sw_jw_object(&call->w);
        sw_jw_member(&call->w, "field", SW_STR("household"));
        sw_jw_member(&call->w, "value", r->candidate[i]);
        sw_jw_member(&call->w, "label",
                     sw_arena_printf(&call->arena, "%s%s", sw_place_name(e, h, false).p,
                                     sw_arena_str(&call->arena, sw_family_name(e, h)).p));
        sw_jw_end(&call->w);
    }
    sw_jw_end(&call->w);
    sw_audit_view(call, SW_STR("list/households"));
}

/* Checks whether the report waits for the office as an objection to a public notice. */
static bool is_objection(struct sw_call *call, const struct report *r)
{
    const struct sw_engine *e = sw_call_engine(call);
    const struct sw_review_item *item;

    for (uint32_t i = 0; (item = sw_review_at(e, i)) != NULL; i++) {
        if (item->state == SW_REVIEW_WAITING && sw_is_notice_objection(item) &&
            sw_viewer_is(e, call->viewer, item->author.cadre) && item->text != NULL &&
            sw_text_has(sw_str(item->text), r->typed.text))
            return true;
    }
    return false;
}

static void note_case(struct sw_call *call, uint32_t household)
{
    struct sw_engine *e = sw_call_result(call)->engine;
    const uint32_t index = sw_open_case(e, household);
    const struct sw_case *c = index == SW_NONE ? NULL : sw_case_at(e, index);
    const struct sw_str name = sw_family_name(e, household);

    if (c == NULL)
        sw_call_note(call, "%.*s：照规则这次不另发预警，比如近期已经报过。" TO_THE_OFFICE,
                     SW_STR_ARG(name));
    else if (c->acting == SW_NONE)
        sw_call_note(call, "%.*s：已记入编号%u。这户还没有责任人，由县里指定。", SW_STR_ARG(name),
                     c->number);
    else if (sw_viewer_is(e, call->viewer, c->acting))
        sw_call_note(call, "%.*s：已记入编号%u。%s", SW_STR_ARG(name), c->number,
                     sw_receipt_next_step(sw_call_result(call), index).p);
    else
        sw_call_note(call, "%.*s：已记入编号%u，由%.*s办。", SW_STR_ARG(name), c->number,
                     SW_STR_ARG(sw_cadre_name(e, sw_cadre_id(e, c->acting))));
}

static enum sw_status note_outcome(struct sw_call *call)
{
    const struct report *r = call->context;
    const uint32_t household = sw_registry_household(sw_call_registry(call), r->household);

    call->is_responsible = true; /* for the names that the reporter has typed, or may know */
    if (is_objection(call, r)) {
        sw_call_note(call, "这条记成对公示的异议，" TO_THE_OFFICE);
    } else if (household != SW_NONE) {
        note_case(call, household);
    } else if (r->n_candidates > 0) {
        sw_call_note(
            call, "拿不准是哪一户，还没有预警。是下面的哪一户，请点一下；都不是的，" TO_THE_OFFICE);
        put_choices(call, r);
    } else {
        sw_call_note(call, "%s，还没有预警。" TO_THE_OFFICE,
                     r->typed.is_unlisted ? "这户没有对上名册" : "你负责的村里没有找到这个名字");
    }
    return SW_STATUS_OK;
}

/* ---- reporting ---------------------------------------------------------------------------- */

static void submit(struct sw_call *call, const struct report *r, struct sw_str place)
{
    const struct sw_str listed_as = sw_arena_printf(&call->arena, "%s%s", place.p, r->typed.name.p);
    struct sw_str text = r->typed.text;

    if (r->typed.phone.n > 0)
        text = sw_arena_printf(&call->arena, "%s，电话%s", text.p, r->typed.phone.p);
    if (r->household.n == 0)
        sw_call_submit(
            call, SW_LEAD_REPORT, sw_call_subject(call, "area", r->typed.village),
            SW_OBJECT(call, {"by", call->viewer->id},
                      {"reason", sw_arena_printf(&call->arena, "%s：%s", listed_as.p, text.p)}));
    else
        sw_call_submit(call, SW_LEAD_REPORT, sw_call_subject(call, "household", r->household),
                       SW_OBJECT(call, {"by", call->viewer->id}, {"reason", text},
                                 {"listed_as", r->typed.household.n > 0 ? listed_as : SW_STR("")}));
}

enum sw_status sw_household_report(struct sw_call *call, struct sw_family_report r)
{
    const struct sw_result *out = sw_call_result(call);
    const bool *villages = sw_reportable_villages(out);
    const uint32_t village = sw_registry_area(sw_call_registry(call), r.village);
    struct report *report = SW_ARENA_NEW(&call->arena, struct report);
    struct sw_str fault;

    /* The county office places the late report of a person who no longer has the village. */
    if (village == SW_NONE || (!villages[village] && call->offline.made_at == 0))
        return sw_call_fail(call, SW_STATUS_NOT_FOUND, _("choose one of your own villages"));
    fault =
        sw_fields_check(call, sw_report_fields, (struct sw_str *[]){&r.name, &r.phone, &r.text});
    if (fault.n > 0)
        return sw_call_fail(call, SW_STATUS_INVALID, "%s", fault.p);
    r.is_unlisted |= !villages[village];
    *report = (struct report){.typed = r, .village = village, .household = SW_STR("")};
    if (!r.is_unlisted)
        find_family(call, villages, report);
    submit(call, report,
           villages[village] ? sw_place_name(out->engine, AREA_BIT | village, true)
                             : SW_STR("原来负责的村的"));
    call->context = report;
    sw_call_then(call, note_outcome);
    return SW_STATUS_OK;
}
