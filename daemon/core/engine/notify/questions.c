/* questions.c - the morning's texts about yellow cases. A question asks an informant whether a
 * household can cope. An advisory gives its name and cause to a cadre or team that is not asked.
 *
 * The cases of one village share a text, and everything that is due is sent. Questions come last,
 * because a reply without a case number refers to the last text. */
#include "core/engine/cases/monitoring/routine.h"
#include "core/engine/notify/notify_internal.h"

/* ---- wording ------------------------------------------------------------------------------ */

/* Returns the case's cause in words, or an empty text if the person is only its informant. */
static struct sw_str cause_for(struct sw_engine *e, uint32_t cadre, uint32_t index)
{
    const uint32_t rule = sw_case_cause(e, index);

    if (rule == SW_NONE || (sw_case_roles(e, index, cadre) & ~SW_IS_INFORMANT) == 0)
        return SW_STR("");
    return sw_rule_cause(e, rule);
}

/* Fills in a template about `n` cases of one village. Each is listed with its family, cause and
 * number, as in "三组张三没了工作142" (group 3, Zhang San, lost a job, case 142). */
static struct sw_str list_text(struct sw_engine *e, enum sw_template wording, uint32_t cadre,
                               const uint32_t *index, size_t n)
{
    const struct sw_case *first = sw_case_at(e, index[0]);
    struct sw_pair pairs[] = {{"cases", SW_STR("")},
                              {"place", sw_place_name(e, first->subject, false)},
                              {"level", sw_shown_level_label(e, sw_case_shown_level(first))}};
    struct sw_buf list = {0};

    for (size_t i = 0; i < n; i++) {
        const struct sw_case *c = sw_case_at(e, index[i]);

        sw_buf_cstr(&list, i > 0 ? "、" : "");
        sw_buf_str(&list, sw_name_in_sms(e, c->subject, SW_STR("")));
        sw_buf_str(&list, cause_for(e, cadre, index[i]));
        sw_buf_printf(&list, "%u", c->number);
    }
    pairs[0].value = sw_buf_move(&list, &e->arena);
    return sw_fill(e, e->rules->wording.text[wording], pairs, SW_COUNTOF(pairs));
}

struct sw_str sw_area_question_text(struct sw_engine *e, uint32_t index, enum sw_template wording)
{
    const struct sw_case *c = sw_case_at(e, index);
    const uint32_t rule = sw_open_question(e, c->subject);
    struct sw_pair pairs[] = {{"cause", sw_rule_cause(e, rule)},
                              {"question", e->rules->rule[rule].question}};
    size_t n;
    const struct sw_hit *hits = sw_hits(e, c->subject, &n);

    /* Add the question of one other rule, as when a flood takes both harvest and drinking water. */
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
    return sw_case_text(e, index, e->rules->wording.text[wording], pairs, 2);
}

struct sw_str sw_question_text(struct sw_engine *e, uint32_t cadre, const uint32_t *index, size_t n)
{
    const struct sw_str *wording = e->rules->wording.text;
    const uint32_t subject = sw_case_at(e, index[0])->subject;
    struct sw_pair cause = {"cause", cause_for(e, cadre, index[0])};

    if (sw_open_question(e, subject) != SW_NONE)
        return sw_area_question_text(e, index[0], TEXT_AREA_QUESTION);
    if (sw_is_area(subject))
        return sw_case_text(e, index[0], wording[TEXT_AREA_OVER], NULL, 0);
    if (n > 1)
        return list_text(e, TEXT_QUESTIONS, cadre, index, n);
    if (cause.value.n == 0)
        cause.value = SW_CAUSE_FOR_INFORMANTS;
    return sw_case_text(e, index[0], wording[TEXT_QUESTION], &cause, 1);
}

/* Returns the question or advisory about `n` cases, of which `first` is the first notice. */
static struct sw_str text_of(struct sw_engine *e, const struct sw_notice *first,
                             const uint32_t *index, size_t n)
{
    return first->kind == NOTICE_ADVISORY ? list_text(e, TEXT_ADVISORY, first->to, index, n)
                                          : sw_question_text(e, first->to, index, n);
}

/* ---- sending ------------------------------------------------------------------------------ */

static bool is_about_area(const struct sw_engine *e, const struct sw_notice *n)
{
    return sw_is_area(sw_case_at(e, n->index)->subject);
}

/* Selects the notices of the kind *ctx that are due today, and drops obsolete ones. Households are
 * sorted by village, and areas come last. */
static bool select_due(struct sw_engine *e, struct sw_notice *n, const void *ctx, int64_t *key)
{
    const enum sw_notice_kind *kind = ctx;

    if (n->kind != *kind || n->waits != WAIT_MORNING ||
        sw_local_day(e, n->until) > sw_local_day(e, e->now) || sw_notice_drop_if_obsolete(e, n))
        return false;
    *key = is_about_area(e, n) ? INT64_MAX : sw_place_of(e, sw_case_at(e, n->index)->subject);
    return true;
}

/* Returns how many notices from the front of `due` share one text, and stores their cases in
 * `index`. An area has a text of its own. */
static size_t choose(struct sw_engine *e, const struct sw_notice_bundle *due,
                     uint32_t index[BUNDLE_MAX])
{
    const struct sw_notice *first = sw_bundled_notice(e, due, 0);
    const size_t bundle = (size_t)e->rules->sending.bundle;
    const size_t most = is_about_area(e, first) ? 1 : bundle > 0 ? bundle : BUNDLE_MAX;
    size_t n = 1;

    index[0] = first->index;
    for (; n < most && n < due->n && due->at[n].when == due->at[0].when; n++) {
        index[n] = sw_bundled_notice(e, due, n)->index;
        if (sw_sms_length(e, text_of(e, first, index, n + 1)) > SMS_TWO)
            break;
    }
    return n;
}

/* Sends one message about the notices at the front of `due`, and returns their number. */
static size_t send_part(struct sw_engine *e, const struct sw_notice_bundle *due)
{
    const struct sw_notice *first = sw_bundled_notice(e, due, 0);
    uint32_t index[BUNDLE_MAX];
    size_t n;

    if ((first->to & TEAM_BIT) != 0) {
        sw_send_notice(e, first);
        return 1;
    }
    n = choose(e, due, index);
    sw_send_text(e, first->to, index[0], sw_notice_kinds[first->kind], text_of(e, first, index, n));
    for (size_t i = 1; i < n; i++)
        sw_message_add_case(e, index[i]);
    return n;
}

static void send_all(struct sw_engine *e, uint32_t to, enum sw_notice_kind kind)
{
    struct sw_notice_bundle due = sw_notices_collect(e, to, select_due, &kind);

    while (due.n > 0) {
        const size_t n = send_part(e, &due);

        for (size_t i = 0; i < n; i++)
            sw_notice_finish(e, sw_bundled_notice(e, &due, i), STEP_SENT, SW_STR(""));
        due.at += n;
        due.n -= n;
    }
}

void sw_morning_send(struct sw_engine *e, uint32_t to)
{
    send_all(e, to, NOTICE_ADVISORY);
    send_all(e, to, NOTICE_QUESTION);
}

void sw_morning_wait(struct sw_engine *e, struct sw_notice *n)
{
    const struct sw_case *c = sw_case_at(e, n->index);

    /* The question about an orange or red area waits only for the end of the quiet hours. */
    n->missed |= sw_level_is_serious(e, c->level);
    sw_notice_wait(e, n, WAIT_MORNING, sw_daily_text_at(e, n), SW_STR(""));
    if (n->kind == NOTICE_QUESTION && sw_case_is_asking(e, c))
        sw_duties_hold(e, n->index, n->since);
}
