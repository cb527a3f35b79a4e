/* objections.c - recognises objections in text messages: to a public notice, and to the result of
 * an application.
 *
 * An objection to a notice quotes neighbours, hearsay and figures, so the general parser would
 * doubt it or take it for a report about another family. Meanwhile the notice would run out. Only
 * the beginning of such a reply is therefore parsed, and the rest is taken as its reason. */
#include "engine/replies/replies_internal.h"
#include <shouwang/base/utf8.h>

/* ---- to a public notice ------------------------------------------------------------------- */

/* Returns the text without its first `n` bytes and the separators that follow them. */
static struct sw_str skip(struct sw_str text, size_t n)
{
    while (n < text.n && sw_is_separator(text.p[n]))
        n++;
    return sw_str_sub(text, n, text.n);
}

/* Removes the answer digit or a word for "objection" from the front of *text. Returns false if
 * there is none, if the digit counts something, as in "8组" (group 8), or if the word begins a
 * question. */
static bool take_keyword(struct sw_str *text, uint8_t digit)
{
    if (sw_digits_at(*text, 0) == 1 && sw_number_at(*text, 0, 1) == digit) {
        *text = sw_str_sub(*text, 1, text->n);
        return !sw_has_word(sw_utf8_prefix(*text, 1), "组 社 队 号 月 日 点 天 户 个");
    }
    return !sw_has_word(*text, "? 吗 怎么 咋") &&
           (sw_str_drop_front(text, "有异议") || sw_str_drop_front(text, "不同意"));
}

/* Checks whether the phone has objected on the case without a reason, and was asked for one. */
static bool owes_reason(const struct sw_engine *e, const struct sw_case *c, uint32_t phone)
{
    return c->asked_of != SW_NONE && c->asked == ON_DISAGREED &&
           e->registry.cadre[c->asked_of].phone == phone;
}

uint32_t sw_notice_objection_read(struct sw_engine *e, uint32_t phone, struct sw_str text,
                                  bool may_be_reason, struct sw_reply_answer *answer)
{
    const struct sw_workflow *workflow = e->rules->workflow;
    struct sw_str rest = skip(sw_reply_normalise(&e->arena, text), 0);
    const size_t digits = sw_digits_at(rest, 0);
    uint32_t index[ANSWER_CASES_MAX];
    const struct sw_case *c;

    *answer = (struct sw_reply_answer){.text = text,
                                       .means = ON_DISAGREED,
                                       .digit = sw_workflow_digit(workflow, ON_DISAGREED),
                                       .sure = true};
    if (digits > 1) {
        answer->from = answer->to = sw_number_at(rest, 0, digits);
        rest = skip(rest, digits);
    }
    if ((digits > 1 ? sw_resolve_numbered(e, answer, phone, index)
                    : sw_sent_last(e, phone, ON_DISAGREED, index)) != 1)
        return SW_NONE;
    c = sw_case_at(e, index[0]);
    if (workflow->state[c->state].lasts == 0)
        return SW_NONE;
    answer->words = rest;
    if (take_keyword(&rest, answer->digit))
        answer->words = skip(rest, 0);
    else if (!may_be_reason || !owes_reason(e, c, phone))
        return SW_NONE;
    return index[0];
}

/* ---- to the result of an application ------------------------------------------------------ */

bool sw_has_objection_word(struct sw_str text)
{
    return sw_has_word(text, "异议 不同意 不服 申诉");
}

bool sw_phone_got_result(const struct sw_engine *e, struct sw_str phone, uint32_t index)
{
    uint32_t n;
    const struct sw_application *all = sw_applications(e, &n);

    for (uint32_t i = 0; i < n; i++) {
        const struct sw_application *a = &all[i];

        if (a->was_answered && sw_str_is(phone, a->phone) &&
            (index == SW_NONE || (a->index == index && a->phone_owner == PHONE_OF_FAMILY)))
            return true;
    }
    return false;
}

bool sw_cadre_objects_as_family(struct sw_engine *e, uint32_t phone, struct sw_str text)
{
    uint32_t n;
    const struct sw_sent *sent = sw_sent_list(e, &n);

    if (!sw_has_objection_word(text) || sw_digits_at(sw_reply_normalise(&e->arena, text), 0) > 0)
        return false;
    while (n-- > 0) {
        if (sent[n].phone == phone && sent[n].index != SW_NONE)
            return sw_phone_got_result(e, sw_registry_text(&e->registry, phone), sent[n].index);
    }
    return false;
}
