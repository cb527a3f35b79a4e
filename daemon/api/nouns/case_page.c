/* case_page.c - the page of one case: its current state from the engine, and its causes and
 * timeline from the database. The phone page and the workbench show the same document. */
#include "case_timeline.h"
#include "workbench.h"
#include <shouwang/base/mem.h>
#include <shouwang/engine/applications.h>
#include <shouwang/engine/worklist.h>
#include <shouwang/store/query.h>
#include <shouwang/store/record.h>
#include <stdlib.h>

enum { VIEWS_SHOWN = 30 };

struct reader {
    struct sw_call *call;
    SW_ROWS(struct sw_step_row) steps;
    const struct sw_json *causes;
};

static void copy_step(void *ctx, const struct sw_step_row *step)
{
    struct reader *reader = ctx;
    struct sw_step_row *copy = SW_ADD(reader->steps);
    struct sw_str *const text[] = {&copy->kind, &copy->actor, &copy->text, &copy->data};

    *copy = *step;
    for (size_t i = 0; i < SW_COUNTOF(text); i++)
        *text[i] = sw_arena_str(&reader->call->arena, *text[i]);
}

const struct sw_step_row *sw_case_steps(struct sw_call *call, int64_t number, uint32_t newest)
{
    struct sw_query *q = sw_call_database(call);
    struct reader reader = {.call = call};
    struct sw_step_row *steps;
    struct sw_err err;

    call->has_store_failed |=
        q == NULL ||
        (newest == 0 ? sw_query_steps(q, number, copy_step, &reader, &err)
                     : sw_query_newest_steps(q, number, newest, copy_step, &reader, &err)) != SW_OK;
    steps = SW_ARENA_ARRAY(&call->arena, struct sw_step_row, reader.steps.n + 1);
    for (uint32_t i = 0; i < reader.steps.n; i++)
        steps[i] = reader.steps.at[i];
    free(reader.steps.at);
    return steps;
}

static void copy_causes(void *ctx, const struct sw_case_row *row)
{
    struct reader *reader = ctx;
    struct sw_call *call = reader->call;

    reader->causes =
        sw_call_parse(call, sw_engine_case_causes(sw_call_engine(call), row, &call->arena));
}

/* Returns whether one of a case's causes (a rule that fired) can be left off the page. That is so
 * if it has no points, and its text is a prefix of the text of `leading`, the cause that set the
 * level, or of a longer text in `all`. */
static bool is_redundant(const struct sw_json *cause, const struct sw_json *leading,
                         const struct sw_json *all)
{
    struct sw_str text = sw_json_text(cause, "text");

    if (text.n == 0 || !sw_str_is(sw_json_word(cause, "points"), "0"))
        return false;
    for (const struct sw_json *o = all->first; o != NULL; o = o->next) {
        struct sw_str other = sw_json_text(o, "text");

        if (sw_str_starts(other, text) && (o == leading || other.n > text.n))
            return true;
    }
    return false;
}

/* Writes a case's causes to the result. The member "why" is the cause that set the level, which
 * need not have the most points. "others" lists the remaining causes, and "more" is their
 * number. */
static void put_causes(struct sw_call *call, int64_t number, struct sw_str leading_rule)
{
    struct sw_query *q = sw_call_database(call);
    struct reader reader = {.call = call};
    const struct sw_json *leading;
    int64_t more = 0;
    struct sw_err err;

    call->has_store_failed |=
        q == NULL || sw_query_recorded_case(q, number, copy_causes, &reader, &err) != SW_OK;
    if (reader.causes == NULL || reader.causes->first == NULL)
        return;
    if (call->caller == SW_CALLER_LOCAL) { /* `case show` prints them all */
        sw_jw_key(&call->w, "causes");
        sw_jw_value(&call->w, reader.causes);
    }
    leading = reader.causes->first;
    for (const struct sw_json *c = leading; c != NULL; c = c->next)
        leading = sw_str_eq(sw_json_text(c, "rule"), leading_rule) ? c : leading;
    sw_jw_key(&call->w, "why");
    sw_jw_value(&call->w, leading);
    sw_jw_list(&call->w, "others");
    for (const struct sw_json *c = reader.causes->first; c != NULL; c = c->next) {
        if (c == leading || is_redundant(c, leading, reader.causes))
            continue;
        sw_jw_value(&call->w, c);
        more++;
    }
    sw_jw_end(&call->w);
    sw_jw_member_int(&call->w, "more", more);
}

static void put_timeline(struct sw_call *call, int64_t number, struct sw_str subject)
{
    sw_case_timeline_put(call, number);
    sw_jw_list(&call->w, "looks");
    for (const struct sw_audit_row *t = sw_audit_find(call, "viewed", subject, 0, VIEWS_SHOWN);
         t->seq != 0; t++)
        sw_audit_put(call, t, &call->w);
    sw_jw_end(&call->w);
}

/* Checks whether the case is at a stage in which people decide on a proposal. */
static bool has_proposal(const struct sw_engine *engine, int64_t number)
{
    struct sw_case_row row;
    enum sw_case_stage stage;

    sw_engine_case(engine, number, &row);
    stage = sw_case_stage_of(engine, row.state);
    return stage == SW_STAGE_REVIEW || stage == SW_STAGE_CLEARANCE;
}

enum sw_status sw_case_page_put(struct sw_call *call, int64_t number, bool with_timeline)
{
    const struct sw_engine *engine = sw_call_engine(call);
    struct sw_str subject = sw_arena_printf(&call->arena, "case/%lld", (long long)number);
    struct sw_str owner;
    struct sw_str leading_rule;
    enum sw_visibility visibility =
        sw_viewer_visibility(engine, sw_call_viewer(call), number, &owner);

    if (visibility == SW_SEES_OWNER)
        return sw_call_fail(call, SW_STATUS_FORBIDDEN, _("%.*s is now responsible for this case"),
                            SW_STR_ARG(owner));
    if (visibility < (with_timeline ? SW_SEES_ALL : SW_SEES_BRIEF))
        return sw_call_fail(call, SW_STATUS_NOT_FOUND,
                            _("this case does not exist or is not yours"));
    /* Record that the caller viewed the case, unless the operation declares an audit record, which
     * is then already queued. */
    if (call->caller != SW_CALLER_LOCAL && call->op->audit == NULL)
        sw_audit_view(call, subject);
    leading_rule = sw_viewer_case(engine, call->viewer, number, &call->w);
    call->is_responsible = sw_viewer_is_responsible(engine, call->viewer, number);
    sw_jw_flag(&call->w, "has_story", visibility == SW_SEES_ALL);
    if (visibility == SW_SEES_ALL) {
        put_causes(call, number, leading_rule);
        sw_case_applications_put(engine, number, &call->w);
    }
    if (with_timeline) {
        put_timeline(call, number, subject);
    } else if (visibility == SW_SEES_ALL && has_proposal(engine, number)) {
        /* An approver needs the members' names even if a colleague owns the case. */
        call->is_responsible |=
            (sw_viewer_permissions(engine, call->viewer, subject) & SW_PERMISSION_DETAILS) != 0;
        sw_case_timeline_put(call, number);
    }
    return SW_STATUS_OK;
}
