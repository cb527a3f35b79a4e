/* questions.c - asks informants whether a household can cope. Questions are sent in the morning,
 * several about one village in one message, the most important first.
 *
 * A person gets at most one such message a day, so that a reply of a bare "3" is unambiguous. A
 * question about a weak signal waits until the monthly budget allows it. When a message is sent
 * anyway, it is filled with as many questions as fit. */
#include "engine/notify/notify_internal.h"
#include <math.h>

#define PATIENCE (4 * 86400 * SW_SECOND)

/* Checks whether one more "needs help" vote, from the informant whom the notice `n` asks, would be
 * enough to order a visit to the household. */
static bool vote_may_order_visit(const struct sw_engine *e, const struct sw_notice *n)
{
    const struct sw_case *c = sw_case_at(e, n->index);

    return sw_votes_needed(e, c) - sw_vote_count(c, VOTE_NEEDY) < 2;
}

/* Checks whether a question to an informant is urgent enough to be sent even if the month's
 * allowance of questions is used up.
 *
 * For its first four days (PATIENCE), a question is urgent only if its case is above the lowest
 * level and no informant has said that the family copes. After that it is urgent if the case is
 * above the lowest level, concerns an area, or needs only one more vote for a visit. */
bool sw_question_is_pressing(const struct sw_engine *e, const struct sw_notice *n)
{
    const struct sw_case *c = sw_case_at(e, n->index);

    if (e->now - n->since < PATIENCE)
        return c->level > 1 && sw_vote_count(c, VOTE_COPES) == 0;
    return c->level > 1 || sw_is_area(c->subject) || vote_may_order_visit(e, n);
}

/* Returns the key by which a cadre's waiting questions are sorted, lowest first. Those for which
 * sw_question_is_pressing() holds come first. Within each half, questions about areas precede those
 * whose answer could order a visit, and then the rest; ties go to the higher score. */
static int64_t weight(const struct sw_engine *e, const struct sw_notice *n)
{
    const struct sw_case *c = sw_case_at(e, n->index);
    /* A question about an area ranks first, because it concerns many households. */
    int rank = sw_is_area(c->subject) ? 0 : vote_may_order_visit(e, n) ? 1 : 2;

    return (int64_t)(sw_question_is_pressing(e, n) ? rank : 3 + rank) * (INT64_C(1) << 40) -
           (int64_t)fmin(sw_score(e, c->subject) * 100, 1e9);
}

/* Selects the questions that are due today, the most important first, and drops obsolete ones. */
static bool select_question(struct sw_engine *e, struct sw_notice *n, const void *ctx, int64_t *key)
{
    (void)ctx;
    if (!sw_waits_for_today(e, n, WAIT_MORNING) || sw_notice_drop_if_obsolete(e, n))
        return false;
    *key = weight(e, n);
    return true;
}

/* Chooses which of an informant's waiting questions `q` go into one SMS: the first, and others
 * about the same village as long as they fit. Removes them from `q`, stores their cases in `index`
 * and their notices in `chosen`, and returns their number. */
static size_t choose(struct sw_engine *e, struct sw_notice_bundle *q, uint32_t index[BUNDLE_MAX],
                     struct sw_notice *chosen[BUNDLE_MAX])
{
    const struct sw_notice *first = sw_bundled_notice(e, q, 0);
    /* A question about a whole area asks the informant to name households, and shares its message
     * with no other case. */
    bool is_open = sw_is_area(sw_case_at(e, first->index)->subject);
    size_t bundle = (size_t)e->rules->sending.bundle;
    size_t most = is_open ? 1 : bundle > 0 ? bundle : BUNDLE_MAX;
    size_t n_left = 0;
    size_t n = 0;

    for (size_t i = 0; i < q->n; i++) {
        struct sw_notice *m = sw_bundled_notice(e, q, i);

        if (n < most)
            index[n] = m->index;
        if (i == 0 || (n < most && m->place == first->place &&
                       !sw_is_area(sw_case_at(e, m->index)->subject) &&
                       sw_sms_length(e, sw_question_text(e, index, n + 1)) <= SMS_TWO)) {
            chosen[n++] = m;
        } else {
            q->at[n_left++] = q->at[i];
        }
    }
    q->n = n_left;
    return n;
}

/* Returns the SMS that asks an informant to name households of an area, in the words of the rule's
 * `question`. The question of one other rule is added if that also applies, as when a flood takes
 * both the harvest and the drinking water. */
static struct sw_str open_question(struct sw_engine *e, uint32_t index, uint32_t rule)
{
    const struct sw_case *c = sw_case_at(e, index);
    struct sw_pair pairs[] = {{"cause", sw_rule_cause(e, rule)},
                              {"question", e->rules->rule[rule].question}};
    size_t n;
    const struct sw_hit *hits = sw_hits(e, c->subject, &n);

    for (const struct sw_hit *h = hits; h < SW_ARRAY_END(hits, n); h++) {
        struct sw_str other = e->rules->rule[h->rule].question;

        if (h->rule == rule || other.n == 0 || !sw_is_cause(e, h) || sw_is_dealt_with(e, c, h))
            continue;
        pairs[0].value = sw_arena_printf(&e->arena, "%.*s、%.*s", SW_STR_ARG(pairs[0].value),
                                         SW_STR_ARG(sw_rule_cause(e, h->rule)));
        pairs[1].value =
            sw_arena_printf(&e->arena, "%.*s%.*s", SW_STR_ARG(pairs[1].value), SW_STR_ARG(other));
        break;
    }
    return sw_case_text(e, index, e->rules->wording.text[TEXT_AREA_QUESTION], pairs, 2);
}

struct sw_str sw_question_text(struct sw_engine *e, const uint32_t *index, size_t n)
{
    const struct sw_str *wording = e->rules->wording.text;
    uint32_t subject = sw_case_at(e, index[0])->subject;
    uint32_t rule = sw_open_question(e, subject);
    struct sw_pair pairs[] = {{"place", sw_place_name(e, subject, false)}, {"cases", SW_STR("")}};
    const struct sw_pair cause = {"cause", SW_CAUSE_FOR_INFORMANTS};

    if (rule != SW_NONE)
        return open_question(e, index[0], rule);
    if (sw_is_area(subject))
        return sw_case_text(e, index[0], wording[TEXT_AREA_OVER], NULL, 0);
    if (n == 1)
        return sw_case_text(e, index[0], wording[TEXT_QUESTION], &cause, 1);
    pairs[1].value = sw_list_households(e, index, n);
    return sw_fill(e, wording[TEXT_QUESTIONS], pairs, SW_COUNTOF(pairs));
}

/* Checks whether the template for a question about several families says that those which the reply
 * does not name are taken to be coping. */
static bool says_rest_copes(const struct sw_engine *e)
{
    return sw_str_has(e->rules->wording.text[TEXT_QUESTIONS], "算扛得住");
}

static void ask(struct sw_engine *e, uint32_t cadre, struct sw_notice_bundle *q)
{
    struct sw_notice *chosen[BUNDLE_MAX];
    uint32_t index[BUNDLE_MAX];
    size_t n = choose(e, q, index, chosen);

    sw_budget_spend(e, cadre, false);
    sw_receiver_today(e, cadre)->had_questions = true;
    sw_send_text(e, cadre, index[0], sw_notice_kinds[NOTICE_QUESTION],
                 sw_question_text(e, index, n));
    for (size_t i = 0; i < n; i++) {
        if (i > 0)
            sw_message_add_case(e, index[i]);
        sw_notice_mark_dirty(e, chosen[i]);
        chosen[i]->rest_copes = n > 1 && says_rest_copes(e);
        sw_notice_finish(e, chosen[i], STEP_SENT, SW_STR(""));
        if (sw_case_is_asking(e, sw_case_at(e, index[i])) && sw_clock_resume(e, index[i]))
            sw_case_changed(e, index[i]);
    }
}

/* Delays a question to an informant until the next morning. The case's deadline is paused, so that
 * the informant's time to answer does not run out before the question has been sent. */
void sw_question_wait(struct sw_engine *e, struct sw_notice *n)
{
    sw_notice_wait(e, n, WAIT_MORNING, sw_daily_text_at(e, n), SW_STR(""));
    if (sw_case_is_asking(e, sw_case_at(e, n->index)) && sw_clock_pause(e, n->index, SW_TIME_NEVER))
        sw_case_changed(e, n->index);
}

void sw_questions_send(struct sw_engine *e, uint32_t cadre)
{
    struct sw_notice_bundle q = sw_notices_collect(e, cadre, select_question, NULL);

    if (q.n > 0 && !sw_receiver_today(e, cadre)->had_questions &&
        (sw_question_is_pressing(e, sw_bundled_notice(e, &q, 0)) ||
         sw_budget_has_questions(e, cadre,
                                 e->now - sw_bundled_notice(e, &q, 0)->since >= 2 * PATIENCE)))
        ask(e, cadre, &q);
    for (size_t i = 0; i < q.n; i++)
        sw_question_wait(e, sw_bundled_notice(e, &q, i));
}
