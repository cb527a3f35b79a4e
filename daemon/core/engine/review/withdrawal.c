/* withdrawal.c - the proposal to withdraw the cases that a wrong file or rule has left without a
 * level.
 *
 * The item's details list the cases, as {"cases":[100,101]}. The approval ends only those, and only
 * if they have had no news and no answer since the proposal, and their family has not applied
 * for help. A restore makes the item obsolete, because it may have lost such an answer. */
#include "base/i18n.h"
#include "core/engine/review/review_internal.h"
#include "core/engine/submissions/applications.h"
#include <stdlib.h>

/* An approval is one input, so it must not end more cases than this. */
enum { CASES_MAX = 1000 };

/* Reads the next case of the item into *index, which is SW_NONE if the case no longer exists. *at
 * is a position in the details, and starts at 0. Returns false after the last case. */
static bool next_case(const struct sw_engine *e, const struct sw_review_item *item, uint32_t *at,
                      uint32_t *index)
{
    const char *digits = item->details == NULL ? NULL : strpbrk(item->details + *at, "0123456789");
    char *end;

    if (digits == NULL)
        return false;
    *index = sw_case_find(e, strtoll(digits, &end, 10));
    *at = (uint32_t)(end - item->details);
    return true;
}

/* Checks whether the case's family has an application that waits, or that follows this case. */
static bool has_applied(const struct sw_engine *e, uint32_t index)
{
    const uint32_t subject = sw_case_at(e, index)->subject;
    uint32_t n;
    const struct sw_application *all = sw_applications(e, &n);

    for (uint32_t i = 0; i < n; i++) {
        if (sw_application_waits(&all[i]) ? sw_application_household(e, &all[i]) == subject
                                          : all[i].index == index)
            return true;
    }
    return false;
}

/* Checks whether the approval of the item would end this case of its list. */
static bool would_end(const struct sw_engine *e, const struct sw_review_item *item, uint32_t index)
{
    return index != SW_NONE && sw_case_can_withdraw(e, sw_case_at(e, index)) &&
           sw_case_at(e, index)->news_at <= item->at && !has_applied(e, index);
}

/* Returns the details that list the cases of the last `days` days, and sets *count. */
static struct sw_str list_cases(struct sw_engine *e, int64_t days, uint32_t *count)
{
    struct sw_buf details = {0};
    struct sw_jw w = {.out = &details};

    *count = 0;
    sw_jw_object(&w);
    sw_jw_list(&w, "cases");
    for (uint32_t i = 0; i < sw_open_count(e) && *count < CASES_MAX; i++) {
        const struct sw_case *c = sw_case_at(e, sw_open_index(e, i));

        if (sw_case_can_withdraw(e, c) && sw_case_is_recent(e, c, days)) {
            sw_jw_int(&w, c->number);
            ++*count;
        }
    }
    sw_jw_end(&w);
    sw_jw_end(&w);
    return sw_buf_move(&details, &e->arena);
}

enum sw_verdict sw_withdrawal_propose(struct sw_engine *e, const struct sw_envelope *env)
{
    struct sw_review_item draft = sw_review_draft(e, SW_WITHDRAWAL_REVIEW);
    const struct sw_account author = sw_author_account(e);
    struct sw_str details;
    int64_t days;

    if (!sw_str_int(sw_json_word(env->data, "days"), &days) || days < 0)
        return sw_refuse(e, SW_REFUSED_MISSING_FIELD, _("%.*s: the field %s is missing"),
                         SW_STR_ARG(env->type), "days");
    if (!sw_review_waits_for(e, &draft, author.cadre))
        return sw_refuse(e, SW_REFUSED_CONFLICT,
                         _("only a county officer can propose this; on the command line, give that "
                           "person's id with --by"));
    details = list_cases(e, days, &draft.count);
    if (draft.count == 0)
        return sw_refuse(e, SW_REFUSED_CONFLICT,
                         _("no case of these days is without a level and a finding"));
    draft.author = author;
    sw_review_add(e, draft, details, sw_json_text(env->data, "reason"));
    return SW_VERDICT_ACCEPTED;
}

static struct sw_str name_of(struct sw_engine *e, struct sw_account account)
{
    return sw_registry_text(&e->registry, e->registry.cadre[account.cadre].name);
}

static void approve(struct sw_engine *e, const struct sw_review_item *item)
{
    const struct sw_str why = sw_arena_printf(&e->arena, "%.*s提出、%.*s同意，成批撤销（待办%u）",
                                              SW_STR_ARG(name_of(e, item->author)),
                                              SW_STR_ARG(name_of(e, item->decider)), item->number);
    uint32_t at = 0, index;

    while (next_case(e, item, &at, &index)) {
        if (would_end(e, item, index))
            sw_case_withdraw(e, index, why);
    }
}

static bool next_row(struct sw_engine *e, const struct sw_review_item *item, uint32_t *at,
                     struct sw_review_row *row)
{
    const struct sw_case *c;
    uint32_t index;
    bool ends;

    do {
        if (!next_case(e, item, at, &index))
            return false;
    } while (index == SW_NONE);
    c = sw_case_at(e, index);
    ends = item->state == SW_REVIEW_WAITING ? would_end(e, item, index) : sw_case_is_withdrawn(c);
    *row = (struct sw_review_row){
        .household = sw_is_area(c->subject) ? SW_NONE : c->subject,
        .area = sw_place_of(e, c->subject),
        .text = sw_arena_printf(&e->arena, "个案%u（原为%.*s）：%s", c->number,
                                SW_STR_ARG(e->rules->level[sw_case_gravity(c)].label),
                                ends ? "撤销" : "不撤销")};
    return true;
}

static struct sw_str describe(struct sw_engine *e, const struct sw_review_item *item)
{
    return sw_arena_printf(&e->arena, "撤销%u件原因已经不在、也没有人核实过的个案", item->count);
}

const struct sw_review_kind sw_withdrawal_review = {
    .name = SW_WITHDRAWAL_REVIEW,
    .label = "成批撤销个案",
    .permission = SW_PERMISSION_RESOLVE,
    .is_urgent = true,
    .approve = approve,
    .expire_after_days = 7,
    .describe = describe,
    .next_row = next_row,
};
