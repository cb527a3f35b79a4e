/* cases.c - lists of cases and one case: how it stands from memory, its story from the store. */
#include "request.h"
#include <shouwang/rules/steps.h>
#include <stdlib.h>

enum { ROWS = 50, OWN_ROWS = 30, LOOKS = 30 };

/* ---- many -------------------------------------------------------------------------------------
 */

int sw_get_home(struct sw_request *r)
{
    int64_t number = sw_number(sw_field(r, "number"));

    if (number > 0)
        return sw_go_to(r, sw_arena_printf(&r->arena, "/c/%lld", (long long)number).p);
    return sw_go_to(r, (r->viewer.can & ~(unsigned int)SW_CAN_DESK) != 0 ? "/desk" : "/my");
}

int sw_get_my(struct sw_request *r)
{
    const struct sw_cases_asked asked = {.mine = true,
                                         .by_urgency = true,
                                         .skip = (uint32_t)sw_number(sw_field(r, "skip")),
                                         .most = OWN_ROWS};

    sw_viewer_cases(sw_engine_of(r), &r->viewer, &asked, &r->w);
    r->page = "phone/my.html";
    r->may_be_kept = true;
    return 200;
}

static int put_cases(struct sw_request *r, uint32_t most)
{
    const struct sw_cases_asked asked = {
        .area = sw_field(r, "area"),
        .level = sw_field(r, "level"),
        .rule = sw_field(r, "rule"),
        .role = sw_field(r, "role"),
        .state = sw_field(r, "state"),
        .only = sw_field(r, "only"),
        .by_urgency = sw_str_is(sw_field(r, "sort"), "due"),
        .skip = (uint32_t)sw_number(sw_field(r, "skip")),
        .storm = (uint32_t)sw_number(sw_field(r, "storm")),
        .most = most,
    };

    sw_viewer_cases(sw_engine_of(r), &r->viewer, &asked, &r->w);
    return 200;
}

int sw_get_cases(struct sw_request *r)
{
    if (sw_field(r, "area").n > 0 && !sw_may(r, SW_CAN_DESK, "area", sw_field(r, "area")))
        return sw_say_nothing_there(r);
    sw_trace_look(r, SW_STR("list/cases"));
    return put_cases(r, ROWS);
}

static int put_all(struct sw_request *r)
{
    for (size_t i = 0; i < r->viewer.n_places; i++) {
        if ((r->viewer.place[i].can & SW_CAN_EXPORT) == 0)
            r->viewer.place[i].can = 0;
    }
    return put_cases(r, UINT32_MAX);
}

int sw_get_export(struct sw_request *r)
{
    sw_trace(r, "viewed", SW_STR("export/cases"), SW_OBJECT(r, {"area", sw_field(r, "area")}));
    return sw_in_child(r, put_all);
}

/* ---- one --------------------------------------------------------------------------------------
 */

struct reading {
    struct sw_request *r;
    SW_ROWS(struct sw_step_row) steps;
    const struct sw_json *causes;
};

static void take_step(void *ctx, const struct sw_step_row *s)
{
    struct reading *l = ctx;
    struct sw_step_row *copy = SW_ADD(l->steps);
    struct sw_str *const text[] = {&copy->kind, &copy->actor, &copy->text, &copy->data};

    *copy = *s;
    for (size_t i = 0; i < SW_COUNTOF(text); i++)
        *text[i] = sw_arena_str(&l->r->arena, *text[i]);
}

const struct sw_step_row *sw_steps(struct sw_request *r, int64_t number, uint32_t newest)
{
    struct sw_query *q = r->pages->query;
    struct reading l = {.r = r};
    struct sw_step_row *steps;
    struct sw_err err;

    r->has_failed |=
        (newest == 0 ? sw_query_steps(q, number, take_step, &l, &err)
                     : sw_query_newest_steps(q, number, newest, take_step, &l, &err)) != SW_OK;
    steps = SW_ARENA_ARRAY(&r->arena, struct sw_step_row, l.steps.n + 1);
    for (uint32_t i = 0; i < l.steps.n; i++)
        steps[i] = l.steps.at[i];
    free(l.steps.at);
    return steps;
}

static void take_causes(void *ctx, const struct sw_case_row *row)
{
    struct reading *l = ctx;

    l->causes = sw_parsed(l->r, row->causes);
}

/* It has no points of its own, and the words of `why` or of a longer one begin with all of its. */
static bool is_repeated(const struct sw_json *c, const struct sw_json *why,
                        const struct sw_json *all)
{
    struct sw_str text = sw_json_text(c, "text");

    if (text.n == 0 || !sw_str_is(sw_json_word(c, "points"), "0"))
        return false;
    for (const struct sw_json *o = all->first; o != NULL; o = o->next) {
        struct sw_str other = sw_json_text(o, "text");

        if (sw_str_starts(other, text) && (o == why || other.n > text.n))
            return true;
    }
    return false;
}

/* `why`: the one that set the level, which need not have the most points; others[]: the rest. */
static void put_causes(struct sw_request *r, int64_t number, struct sw_str leading)
{
    struct reading l = {.r = r};
    const struct sw_json *why;
    int64_t more = 0;
    struct sw_err err;

    r->has_failed |= sw_query_case(r->pages->query, number, take_causes, &l, &err) != SW_OK;
    if (l.causes == NULL || l.causes->first == NULL)
        return;
    why = l.causes->first;
    for (const struct sw_json *c = why; c != NULL; c = c->next)
        why = sw_str_eq(sw_json_text(c, "rule"), leading) ? c : why;
    sw_jw_key(&r->w, "why");
    sw_jw_value(&r->w, why);
    sw_jw_list(&r->w, "others");
    for (const struct sw_json *c = l.causes->first; c != NULL; c = c->next) {
        if (c == why || is_repeated(c, why, l.causes))
            continue;
        sw_jw_value(&r->w, c);
        more++;
    }
    sw_jw_end(&r->w);
    sw_jw_member_int(&r->w, "more", more);
}

static struct sw_str subject_of(struct sw_request *r)
{
    return sw_arena_printf(&r->arena, "case/%lld", (long long)sw_number(r->rest));
}

static int put_case(struct sw_request *r, enum sw_sight least, const char *page)
{
    int64_t number = sw_number(r->rest);
    struct sw_str owner;
    struct sw_str leading;
    enum sw_sight sight = sw_viewer_sight(sw_engine_of(r), &r->viewer, number, &owner);

    if (sight == SW_SEES_OWNER)
        return sw_say(r, 403, "这件事已由%.*s负责。", SW_STR_ARG(owner));
    if (sight < least)
        return sw_say_nothing_there(r);
    sw_trace_look(r, subject_of(r));
    leading = sw_viewer_case(sw_engine_of(r), &r->viewer, number, &r->w);
    sw_jw_flag(&r->w, "has_story", sight == SW_SEES_ALL);
    if (sight == SW_SEES_ALL)
        put_causes(r, number, leading);
    r->page = page;
    return 200;
}

int sw_get_case(struct sw_request *r)
{
    r->may_be_kept = true;
    return put_case(r, SW_SEES_BRIEF, "phone/case.html");
}

static void put_step(struct sw_request *r, const struct sw_step_row *s)
{
    enum sw_step kind = sw_step_called(s->kind);

    sw_jw_object(&r->w);
    sw_jw_member(&r->w, "at", sw_when(r, s->at));
    sw_jw_member(&r->w, "what",
                 kind == SW_STEP_KINDS ? s->kind : sw_str(sw_step_kinds[kind].chinese));
    sw_jw_member(&r->w, "who", sw_cadre_name(sw_engine_of(r), s->actor));
    sw_jw_member(&r->w, "text", s->text);
    sw_jw_member(&r->w, "score", sw_json_word(sw_parsed(r, s->data), "score"));
    sw_jw_flag(&r->w, "of_message", kind == STEP_MESSAGE || kind == STEP_RECEIPT);
    sw_jw_end(&r->w);
}

/* A page of its own on phones: a story grows, and the page with the buttons must not. */
int sw_get_story(struct sw_request *r)
{
    int status = put_case(r, SW_SEES_ALL, "phone/story.html");

    if (status != 200)
        return status;
    sw_jw_list(&r->w, "steps");
    for (const struct sw_step_row *s = sw_steps(r, sw_number(r->rest), 0); s->number != 0; s++)
        put_step(r, s);
    sw_jw_end(&r->w);
    sw_jw_list(&r->w, "looks");
    for (const struct sw_trace_row *t = sw_traces(r, "viewed", subject_of(r), 0, LOOKS);
         t->seq != 0; t++)
        sw_trace_put(r, t);
    sw_jw_end(&r->w);
    return 200;
}
