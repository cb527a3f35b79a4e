/* reply.c - handles a text message from a phone and answers it. parse.c reads the text, and this
 * file applies the answers to the cases that the phone was notified of.
 *
 * If the answer or its case is not certain, the sender is asked and the reply is listed for the
 * county. A sentence is also noted on its case. After the second sentence in a row the sender is
 * informed that a person will read it, and further ones get no response on that day. A text from a
 * number that belongs to no cadre is listed, and answered only if it calls for help.
 *
 * A reply that names another family (mentions.c) reaches no case. Nor does the sender's next reply,
 * unless it names one of the sender's cases, because it may continue the first. */
#include "core/engine/income_list/visit_list.h"
#include "core/engine/replies/replies_internal.h"
#include <shouwang/base/json.h>

enum { WHO_MAX = 3 };

/* what the sender of a refused answer can do */
#define ASK_THE_TOWNSHIP SW_STR("有疑问请找乡镇")

/* How far the SMS exchange with a cadre has got in clarifying replies that were not understood.
 * Each such reply advances the stage, and an accepted answer resets it. sw_dialogue_set_stage()
 * stores the stage. */
enum {
    DIALOGUE_CLEAR,
    DIALOGUE_REFUSED,
    DIALOGUE_ASKED,
    DIALOGUE_PASSED_ON,
    /* the cadre's last reply may have been about another family and was listed for a person to
     * read */
    DIALOGUE_SET_ASIDE
};

/* The reply that is being handled, and its sender. */
struct dialogue {
    struct sw_engine *e;
    uint32_t phone; /* the sender's phone number, as an id in registry.texts */
    uint32_t cadre;
    struct sw_str from;                 /* the pseudonym of that number */
    struct sw_str text;                 /* the reply as it arrived, not normalised */
    enum sw_unhandled_reason listed_as; /* in case it cannot be applied */
};

/* ---- responding to the sender ------------------------------------------------------------- */

static void respond(const struct dialogue *t, uint32_t index, struct sw_str text)
{
    sw_send_to_phone(t->e, t->from, index, "clarify", text);
}

static void note_stage(const struct dialogue *t, uint8_t stage)
{
    sw_dialogue_set_stage(t->e, t->cadre, stage);
}

static uint8_t stage_of(const struct dialogue *t)
{
    return sw_dialogue_stage(t->e, t->cadre);
}

/* Says why an answer about the case has not taken effect. */
static void refuse(const struct dialogue *t, uint32_t index, struct sw_str why, struct sw_str how)
{
    respond(t, index, sw_again_text(t->e, sw_which_cases(t->e, &index, 1), why, how));
}

/* Returns the digits with which the sender can answer about the case. */
static struct sw_str choices_of(const struct dialogue *t, uint32_t index)
{
    const struct sw_text_entry entry = sw_request_entry(t->e, index, t->cadre, SW_STR(""));

    if (entry.form == TEXT_VILLAGE)
        return SW_STR("请回户主姓名，没有回3");
    if (entry.form == TEXT_QUESTION1)
        return SW_STR(SW_THREE_VOTES);
    return entry.form == TEXT_NEXT_STEP ? entry.choices : SW_STR(SW_FOUR_ANSWERS);
}

/* Returns the text that asks which of the first `n` cases in `found` the sender means. */
static struct sw_str which_text(const struct dialogue *t, const struct sw_answerable *found,
                                uint32_t n)
{
    return sw_again_text(t->e, sw_which_cases(t->e, found->index, n),
                         sw_arena_printf(&t->e->arena, "有%u件在办，请回编号或户主姓名加数字", n),
                         choices_of(t, found->index[0]));
}

/* Sends the text about the case again, for a sender who asks which family it is. */
static void repeat_case(const struct dialogue *t, uint32_t index)
{
    const struct sw_text_entry entry =
        sw_request_entry(t->e, index, t->cadre, SW_STR("您问的这件"));

    respond(t, index, sw_entry_text(t->e, &entry));
}

/* Lists the reply for a person, once. `index` is its case, or SW_NONE. Returns false if the list is
 * full. */
static bool list_reply(const struct dialogue *t, uint32_t index)
{
    const uint32_t subject = index == SW_NONE ? SW_NONE : sw_case_at(t->e, index)->subject;
    struct sw_review_item *item;

    if (sw_unhandled_is_listed(t->e, t->from, t->text) && sw_unhandled_came_today(t->e, t->from))
        return true;
    item = sw_unhandled_add(t->e, t->from, t->text, t->listed_as);
    if (item != NULL && subject != SW_NONE) {
        item->area = sw_place_of(t->e, subject);
        if (t->listed_as == UNHANDLED_UNCLEAR && !sw_is_area(subject))
            item->household = subject;
    }
    return item != NULL;
}

/* Lists a reply, and asks for the digit on the case `index`, or for number and digit if that is
 * SW_NONE. An answer that only lacks its case is always asked back. Any other text may be an
 * automatic reply, so it advances the dialogue. */
static void ask_back(const struct dialogue *t, uint32_t index, bool lacks_only_case)
{
    struct sw_engine *e = t->e;
    const struct sw_answerable found = sw_find_answerable(e, t->phone);
    const uint32_t n = found.waiting + found.others;
    const bool is_listed =
        sw_list_unnumbered_objection(e, t->phone, t->text, &found) || list_reply(t, index);
    const uint8_t stage = lacks_only_case ? DIALOGUE_CLEAR : stage_of(t);

    if (!lacks_only_case)
        note_stage(t, stage >= DIALOGUE_ASKED ? DIALOGUE_PASSED_ON : DIALOGUE_ASKED);
    if (stage > DIALOGUE_ASKED)
        return;
    if (!is_listed)
        respond(t, SW_NONE, sw_list_full_text(e));
    else if (stage == DIALOGUE_ASKED)
        respond(t, SW_NONE, sw_forwarded_text(e, "抱歉，还是没有看懂"));
    else if (index != SW_NONE)
        refuse(t, index, SW_STR("没有看懂，请回编号加数字"), choices_of(t, index));
    else if (n > 0)
        respond(t, SW_NONE, which_text(t, &found, n));
    else if (t->listed_as == UNHANDLED_UNCLEAR)
        respond(t, SW_NONE,
                sw_again_text(e, SW_STR("这件事"), SW_STR("您名下现在没有待核的预警，或编号有误"),
                              SW_STR("请核对编号")));
    else
        respond(t, SW_NONE, sw_forwarded_text(e, SW_WILL_BE_READ));
}

/* Asks for the reason or measure that must follow an answer digit. The sender is asked only once
 * per answer. */
static void ask_words(const struct dialogue *t, uint32_t index, const struct sw_act *a)
{
    struct sw_engine *e = t->e;
    const struct sw_case *c = sw_case_at(e, index);
    bool asked = c->asked_of == a->by && c->asked == a->event;
    uint8_t digit = sw_workflow_digit(e->rules->workflow, (uint8_t)a->event);

    sw_step_by(e, index, STEP_WORDS_MISSING, sw_cadre_id(e, a->by), a->text);
    sw_case_note_incomplete_answer(e, index, a->by, (uint8_t)a->event);
    if (!asked)
        refuse(t, index, SW_STR("请写明再回一次"),
               sw_arena_printf(&e->arena, "回%u %u，后面写几个字", c->number, digit));
}

/* ---- applying answers --------------------------------------------------------------------- */

/* Lists an answer that a case could not accept. An objection that came too late stays listed,
 * whatever the sender writes next. */
static void list_refused(const struct dialogue *t, uint32_t index,
                         const struct sw_reply_answer *answer)
{
    struct sw_engine *e = t->e;
    const bool objects = answer->means == ON_DISAGREED && answer->words.n > 0;
    struct sw_review_item *item;

    if (objects && sw_case_is_posted(e, sw_case_at(e, index))) {
        struct sw_review_item draft = sw_objection_draft(e, sw_case_at(e, index)->subject);

        draft.against = sw_case_at(e, index)->verdict_by;
        sw_unhandled_add_objection(e, t->from, t->text, &draft, true);
        return;
    }
    if (!objects) {
        list_reply(t, index);
        return;
    }
    item = sw_unhandled_add(e, t->from, t->text, UNHANDLED_OBJECTION);
    if (item == NULL)
        return;
    item->area = sw_place_of(e, sw_case_at(e, index)->subject);
    item->against = sw_case_at(e, index)->verdict_by;
}

/* Credits "helped already" to the case's cadre if that phone was also asked for a vote. Only the
 * cadre's advisory offers this answer. */
static void credit_help_to_cadre(const struct dialogue *t, uint32_t index, struct sw_act *a)
{
    const struct sw_case *c = sw_case_at(t->e, index);

    if (a->event != ON_HELPED || !sw_case_is_asking(t->e, c) || c->acting == SW_NONE ||
        c->acting == a->by || t->e->registry.cadre[c->acting].phone != t->phone)
        return;
    a->by = c->acting;
    a->is_vote = false;
}

static bool is_thanks(const struct sw_reply_answer *answer)
{
    return answer->means == ON_ACKNOWLEDGED && answer->digit == NO_DIGIT;
}

/* Returns why "no risk" cannot be taken, if a text with serious news of the case still waits for
 * the sender. Closing the case would drop that text. Otherwise returns an empty text. */
static struct sw_str unheard_news(struct sw_engine *e, uint32_t index, const struct sw_act *a)
{
    const struct sw_case *c = sw_case_at(e, index);

    if (a->event != ON_NOT_TRUE || a->is_vote || !sw_case_is_unanswered(e, c) ||
        !sw_level_is_serious(e, c->level))
        return SW_STR("");
    for (uint32_t i = c->notices; i != SW_NONE; i = sw_notice_get(e, i)->next) {
        const struct sw_notice *n = sw_notice_get(e, i);

        if (n->to == a->by && (n->kind == NOTICE_CAUSE || n->kind == NOTICE_RISE) &&
            sw_notice_is_delayed(n))
            return SW_STR("又有新情况，请看过新的预警短信再回");
    }
    return SW_STR("");
}

static void apply_answer(const struct dialogue *t, uint32_t index,
                         const struct sw_reply_answer *answer)
{
    struct sw_engine *e = t->e;
    struct sw_act a = {.event = (enum sw_case_event)answer->means,
                       .by = sw_respondent_of_phone(e, sw_case_at(e, index), t->phone),
                       .text = answer->text,
                       .reason = answer->words,
                       .category = answer->words,
                       .reason_digit = answer->reason,
                       .is_vote = sw_reply_is_vote(e, index, t->phone, answer)};
    struct sw_str why;
    uint8_t state;

    if (is_thanks(answer) && (a.is_vote || sw_case_is_asking(e, sw_case_at(e, index)) ||
                              !e->rules->workflow->state[sw_case_at(e, index)->state].waits))
        return; /* The reply is only a thank-you, so it does not change the case. */
    credit_help_to_cadre(t, index, &a);
    if (a.event == ON_HELPED || a.event == ON_MEASURE)
        a.measure = sw_measure_named(e->rules->workflow, answer->words, &a.amount);
    if (a.measure.n == 0 && a.event != ON_HELPED)
        a.measure = answer->words;
    if (sw_case_needs_detail(e, index, &a)) {
        ask_words(t, index, &a);
        return;
    }
    state = sw_case_at(e, index)->state;
    why = unheard_news(e, index, &a);
    if (why.n == 0)
        why = sw_case_act(e, index, &a);
    if (why.n == 0 && (answer->means != ON_ACKNOWLEDGED || a.is_vote ||
                       (sw_case_at(e, index)->state != state &&
                        e->rules->sending.confirmations == CONFIRMATIONS_ALL)))
        sw_confirmation_owe(e, a.by, index);
    if (why.n > 0 && stage_of(t) < DIALOGUE_PASSED_ON)
        refuse(t, index, why, ASK_THE_TOWNSHIP);
    if (why.n > 0)
        list_refused(t, index, answer);
    else
        sw_unhandled_resolve(e, t->from, sw_case_at(e, index)->subject);
    note_stage(t, why.n == 0                         ? DIALOGUE_CLEAR
                  : stage_of(t) < DIALOGUE_PASSED_ON ? (uint8_t)(stage_of(t) + 1)
                                                     : DIALOGUE_PASSED_ON);
}

/* Applies an answer to the `n` cases that it refers to. Red cases cannot be denied in bulk: a "not
 * true" for a range of numbers or for "all" is refused for them, and one message says so. */
static void apply_to_all(const struct dialogue *t, const uint32_t *index, uint32_t n,
                         const struct sw_reply_answer *answer)
{
    struct sw_engine *e = t->e;
    struct sw_str why = SW_STR("");
    uint32_t refused[ANSWER_CASES_MAX];
    uint32_t n_refused = 0;

    for (uint32_t i = 0; i < n; i++) {
        const struct sw_act a = {.event = (enum sw_case_event)answer->means,
                                 .by = sw_respondent_of_phone(e, sw_case_at(e, index[i]), t->phone),
                                 .is_vote = sw_reply_is_vote(e, index[i], t->phone, answer),
                                 .is_bulk = n > 1 || answer->to > answer->from};

        if (!sw_is_bulk_denial(e, index[i], &a)) {
            apply_answer(t, index[i], answer);
            continue;
        }
        why = sw_case_act(e, index[i], &a);
        refused[n_refused++] = index[i];
    }
    if (why.n == 0)
        return;
    if (stage_of(t) < DIALOGUE_PASSED_ON)
        respond(t, SW_NONE,
                sw_again_text(e, sw_which_cases(e, refused, n_refused), why, ASK_THE_TOWNSHIP));
    sw_unhandled_add(e, t->from, t->text, t->listed_as);
    note_stage(t,
               stage_of(t) < DIALOGUE_PASSED_ON ? (uint8_t)(stage_of(t) + 1) : DIALOGUE_PASSED_ON);
}

/* Responds to an officer's approval or rejection of a case that the officer was not asked about,
 * typically because a colleague has decided it already. Returns false for any other answer. */
static bool refuse_late_decision(const struct dialogue *t, const struct sw_reply_answer *answer)
{
    struct sw_engine *e = t->e;
    const uint32_t index = sw_case_find(e, answer->from);

    if (index == SW_NONE || (answer->means != ON_AGREED && answer->means != ON_DISAGREED) ||
        stage_of(t) >= DIALOGUE_PASSED_ON ||
        !sw_is_above_village(sw_case_roles(e, index, t->cadre)))
        return false;
    refuse(
        t, index,
        sw_arena_printf(&e->arena, "现在是“%.*s”，不用您审批",
                        SW_STR_ARG(e->rules->workflow->state[sw_case_at(e, index)->state].label)),
        ASK_THE_TOWNSHIP);
    sw_unhandled_add(e, t->from, t->text, t->listed_as);
    note_stage(t, (uint8_t)(stage_of(t) + 1));
    return true;
}

/* Stores the cases of an answer in `index`, and returns their number. */
static uint32_t resolve(const struct dialogue *t, const struct sw_reply_answer *answer,
                        uint32_t *index)
{
    struct sw_answerable found;

    if (answer->from > 0)
        return sw_resolve_numbered(t->e, answer, t->phone, index);
    found = sw_find_answerable(t->e, t->phone);
    index[0] = sw_only_case(t->e, t->phone, &found, answer->means);
    if (index[0] != SW_NONE)
        return 1;
    return answer->all && answer->means < CASE_EVENTS ? sw_list_asked(t->e, t->phone, &found, index)
                                                      : 0;
}

/* Applies the `count` answers of a reply that was understood. Asks back once if any has no case. */
static void handle_answers(const struct dialogue *t, const struct sw_reply_answer *answers,
                           size_t count)
{
    bool lacks_case = false;

    for (const struct sw_reply_answer *a = answers; a < answers + count; a++) {
        uint32_t index[ANSWER_CASES_MAX];
        const uint32_t n = resolve(t, a, index);

        if (n == 0)
            lacks_case |= !is_thanks(a) && !refuse_late_decision(t, a);
        else if (a->means != WORDS_WHO)
            apply_to_all(t, index, n, a);
        for (uint32_t i = 0; a->means == WORDS_WHO && i < n && i < WHO_MAX; i++)
            repeat_case(t, index[i]);
    }
    if (lacks_case)
        ask_back(t, SW_NONE, answers[0].means != WORDS_WHO);
}

/* Keeps a text that is no answer as a note on its case, if it has exactly one, and asks back. */
static void handle_note(const struct dialogue *t, const struct sw_reply_answer *answer, size_t n)
{
    uint32_t index[ANSWER_CASES_MAX];
    const bool has_case = n == 1 && resolve(t, answer, index) == 1;

    if (has_case)
        sw_step_by(t->e, index[0], STEP_UNCLEAR, sw_cadre_id(t->e, t->cadre), t->text);
    ask_back(t, has_case ? index[0] : SW_NONE, false);
}

/* ---- sorting replies ---------------------------------------------------------------------- */

/* Returns the reply without the sender's own name, so that a signature is not taken for a
 * reason. */
static struct sw_str unsigned_text(const struct dialogue *t)
{
    const struct sw_registry *r = &t->e->registry;
    struct sw_str name = sw_revealed(t->e, sw_registry_text(r, r->cadre[t->cadre].name));
    const char *at = name.n == 0 ? NULL : memmem(t->text.p, t->text.n, name.p, name.n);
    size_t before = at == NULL ? t->text.n : (size_t)(at - t->text.p);
    struct sw_str rest = sw_str_sub(t->text, before + name.n, t->text.n);

    return at == NULL ? t->text
                      : sw_arena_printf(&t->e->arena, "%.*s %.*s", (int)before, t->text.p,
                                        SW_STR_ARG(rest));
}

/* Checks whether the reply may continue a report about another family, made today or yesterday,
 * after which the sender has had no message about a case. */
static bool follows_report(const struct dialogue *t)
{
    const struct sw_engine *e = t->e;
    uint32_t n_sent;
    const struct sw_sent *sent = sw_sent_list(e, &n_sent);

    for (uint32_t i = n_sent;
         stage_of(t) == DIALOGUE_SET_ASIDE && i-- > 0 && e->today - sent[i].day <= 1;) {
        if (sent[i].phone == t->phone)
            return sent[i].index == SW_NONE;
    }
    return false;
}

/* Lists a reply that may be about a family outside the sender's cases for a person to read, and
 * informs the sender. A repeated text gets no response, unless it names a household that could be
 * reported as a lead, because a phone that replies automatically would otherwise keep the exchange
 * going for ever. */
static void set_aside(const struct dialogue *t, const struct sw_mentions *m)
{
    if (!follows_report(t) || m->households > 0 || !sw_unhandled_is_listed(t->e, t->from, t->text))
        sw_reply_set_aside(t->e, t->cadre, t->text, m);
    note_stage(t, DIALOGUE_SET_ASIDE);
}

/* Lists a reply that may be about a family outside the sender's cases. Returns true if it must not
 * change any case. A numbered answer still counts if its remark merely points elsewhere. */
static bool keep_from_cases(const struct dialogue *t, const struct sw_mentions *m,
                            const struct sw_reply_answer *first)
{
    if (m->has_other && m->households == 0 && first->from > 0 && first->means < CASE_EVENTS &&
        !m->has_mismatch && list_reply(t, SW_NONE))
        return false;
    if (!m->has_other && !m->has_mismatch &&
        (!follows_report(t) || m->text.n_own > 0 || first->means == WORDS_WHO))
        return false;
    if (m->has_other || !is_thanks(first))
        set_aside(t, m);
    return true;
}

/* Returns how a parsed reply is listed. Free text is not understood, so it may report anybody. The
 * sender's next answer settles it only if it has a case number, and no word for need. */
static enum sw_unhandled_reason reason_to_list(const struct sw_engine *e,
                                               const struct sw_mentions *m,
                                               const struct sw_reply_answer *first)
{
    if (m->has_other)
        return UNHANDLED_OTHER;
    if (first->from > 0 && sw_case_find(e, first->from) == SW_NONE && first->means == ON_NEEDS_HELP)
        return UNHANDLED_SENTENCE; /* the unknown number may be another family's */
    if (!sw_reply_has_free_text(&m->text) ||
        (first->means < CASE_EVENTS && first->means != ON_DISAGREED))
        return UNHANDLED_UNCLEAR;
    if (sw_reply_mentions_need(&m->text))
        return m->text.n_own > 0 ? UNHANDLED_SENTENCE : UNHANDLED_OTHER;
    return m->text.n_own > 0 && !m->has_own_name ? UNHANDLED_UNCLEAR : UNHANDLED_SENTENCE;
}

/* Applies a reply that objects to a public notice, and also lists it if it may mention another
 * family. `parsed` holds the `n` answers that the general parser found. Returns false, changing
 * nothing, if the reply is no such objection or may be meant for another case. */
static bool object_to_notice(const struct dialogue *t, const struct sw_mentions *m,
                             const struct sw_reply_answer *parsed, size_t n)
{
    struct sw_engine *e = t->e;
    struct sw_reply_answer objection;
    const uint32_t index = sw_notice_objection_read(
        e, t->phone, t->text,
        parsed->means == WORKFLOW_MEANINGS && sw_reply_has_free_text(&m->text), &objection);
    bool names_other_case = false;
    struct sw_review_item first;

    if (index == SW_NONE)
        return false;
    for (size_t i = 0; i < n; i++)
        names_other_case |= parsed[i].from != sw_case_number(e, index) &&
                            sw_case_of_phone(e, parsed[i].from, t->phone) != SW_NONE;
    if (objection.from == 0 && (names_other_case || follows_report(t)))
        return false;
    if (names_other_case && !m->has_other && !m->has_own_name && parsed->means < CASE_EVENTS)
        return false; /* The reply is a plain list of answers by case number. */
    apply_answer(t, index, &objection);
    first = sw_objection_draft(e, sw_case_at(e, index)->subject);
    if (!sw_unhandled_is_listed(e, t->from, t->text))
        sw_unhandled_add_other_objections(e, t->from, t->text, &first, true);
    if (m->has_other || names_other_case)
        sw_unhandled_add(e, t->from, t->text, UNHANDLED_OTHER);
    return true;
}

/* Lists an objection to a public notice that no case can take as an answer, for example because the
 * sender was not notified of it. Returns false, changing nothing, for any other reply. */
static bool list_objection(const struct dialogue *t, const struct sw_mentions *m,
                           const struct sw_reply_answer *first)
{
    struct sw_engine *e = t->e;
    const bool has_called = sw_calls_for_help(e, t->from) > 0;
    const bool is_answer = first->means < CASE_EVENTS &&
                           (first->from > 0 ? m->text.n_own > 0 : first->digit < NO_DIGIT);
    struct sw_review_item draft;

    if (!sw_cadre_objects(e, t->cadre, t->text, &draft) || (!m->has_other && is_answer))
        return false;
    /* A family that is not on notice may itself disagree with something, and still need help. */
    if (draft.household == SW_NONE && m->households == 1 &&
        sw_posted_case(e, m->household) == NULL &&
        !sw_has_listed_word(e, t->text, "about_procedure"))
        return false;
    if (sw_unhandled_add_objection(e, t->from, t->text, &draft, true) && !has_called)
        respond(t, SW_NONE, sw_forwarded_text(e, SW_WILL_CALL_BACK));
    note_stage(t, DIALOGUE_SET_ASIDE);
    return true;
}

/* Handles a reply that has visit numbers. Returns false, changing nothing, for any other reply. */
static bool handle_visits(const struct dialogue *t)
{
    struct sw_visit_reply r = {.e = t->e, .cadre = t->cadre, .phone = t->phone, .text = t->text};
    const uint8_t stage = stage_of(t);

    if (!sw_visit_reply_read(&r, unsigned_text(t)))
        return false;
    if (!r.is_clear) {
        sw_visit_reply_refuse(&r, stage != DIALOGUE_PASSED_ON);
        note_stage(t, stage == DIALOGUE_ASKED || stage == DIALOGUE_PASSED_ON ? DIALOGUE_PASSED_ON
                                                                             : DIALOGUE_ASKED);
        return true;
    }
    note_stage(t, DIALOGUE_CLEAR);
    sw_visit_reply_apply(&r);
    handle_answers(t, r.on_case, r.n_on_cases);
    return true;
}

/* Handles a reply that only names a family of this week's income list, and says that it can cope or
 * was not at home. Returns false, changing nothing, for any other reply. */
static bool handle_named_visit(const struct dialogue *t, const struct sw_mentions *m)
{
    struct sw_visit_reply r = {.e = t->e, .cadre = t->cadre, .phone = t->phone, .text = t->text};
    struct sw_str numbered;

    if (m->households != 1 || m->has_own_name)
        return false;
    numbered = sw_arena_printf(&t->e->arena, SW_VISIT_NUMBER " %.*s",
                               sw_visit_number(t->e, m->household), SW_STR_ARG(unsigned_text(t)));
    if (!sw_visit_reply_read(&r, numbered) || !r.is_clear || r.n_on_cases > 0 ||
        (r.visit[0].finding != ON_NOT_TRUE && r.visit[0].finding != ON_UNREACHED) ||
        sw_suggested_purpose(t->e, m->household) == PURPOSE_NONE)
        return false;
    note_stage(t, DIALOGUE_CLEAR);
    sw_visit_reply_apply(&r);
    return true;
}

/* Lets a sender who was not understood on an earlier day be asked again. A full list keeps no
 * record of today's texts, so then the silence lasts. */
static void restart_dialogue(const struct dialogue *t)
{
    if (stage_of(t) != DIALOGUE_SET_ASIDE && stage_of(t) != DIALOGUE_CLEAR &&
        sw_unhandled_has_capacity(t->e, t->from, UNHANDLED_SENTENCE) &&
        sw_unhandled_has_capacity(t->e, t->from, UNHANDLED_OTHER) &&
        !sw_unhandled_came_today(t->e, t->from))
        note_stage(t, DIALOGUE_CLEAR);
}

static void handle(struct dialogue *t)
{
    struct sw_reply_answer *answer =
        SW_ARENA_ARRAY(&t->e->arena, struct sw_reply_answer, ANSWERS_MAX);
    struct sw_mentions m;
    size_t n;

    restart_dialogue(t);
    if (handle_visits(t))
        return;
    if (sw_lead_confirm(t->e, t->cadre, t->text)) {
        note_stage(t, DIALOGUE_SET_ASIDE);
        return;
    }
    if (sw_reply_names(t->e, t->phone, t->text)) {
        note_stage(t, DIALOGUE_CLEAR);
        return;
    }
    m = sw_mentions_find(t->e, t->phone, unsigned_text(t));
    if (handle_named_visit(t, &m))
        return;
    n = sw_reply_parse(&t->e->arena, &m.text, answer);
    t->listed_as = reason_to_list(t->e, &m, answer);
    if (object_to_notice(t, &m, answer, n) || list_objection(t, &m, answer) ||
        keep_from_cases(t, &m, answer))
        return;
    if (stage_of(t) == DIALOGUE_SET_ASIDE)
        note_stage(t, DIALOGUE_CLEAR);
    if (n == 1)
        answer[0].text = t->text;
    if (answer[0].means == WORKFLOW_MEANINGS)
        handle_note(t, answer, n);
    else
        handle_answers(t, answer, n);
}

/* Lists a text from the public, and answers the phone's first call. A call for help that names a
 * family on notice is listed as both, since "不该救助" (should get no relief) reads like one. */
static void handle_stranger(struct sw_engine *e, struct sw_str from, struct sw_str text)
{
    const enum sw_unhandled_reason why = sw_classify_stranger(e, &e->arena, from, text);
    const bool has_called = sw_calls_for_help(e, from) > 0;
    struct sw_review_item draft;
    const bool objects = sw_stranger_objects(e, from, text, why, &draft);

    if (!objects || why == UNHANDLED_HELP || sw_has_listed_word(e, text, "plea"))
        sw_unhandled_add(e, from, text, objects ? UNHANDLED_HELP : why);
    if (objects)
        sw_unhandled_add_objection(e, from, text, &draft, false);
    if (!has_called && sw_calls_for_help(e, from) > 0)
        sw_call_for_help_answer(e, from);
}

/* Checks whether the gateway has delivered a reply with this id recently, and remembers the id. A
 * reply without an id never counts as a repeat. */
static bool is_repeated(struct sw_engine *e, const struct sw_json *body)
{
    uint32_t n =
        e->replies->n_recent < REPLIES_REMEMBERED ? e->replies->n_recent : REPLIES_REMEMBERED;
    struct sw_str id = sw_json_text(body, "id");
    uint64_t key;

    if (id.n == 0 || id.n > 256)
        return false;
    key = sw_event_key(&e->registry, sw_json_text(body, "gateway"), id);
    for (uint32_t i = 0; i < n; i++) {
        if (e->replies->recent[i] == key)
            return true;
    }
    e->replies->recent[e->replies->n_recent++ % REPLIES_REMEMBERED] = key;
    return false;
}

enum sw_verdict sw_reply_apply(struct sw_engine *e, const struct sw_input *in)
{
    struct sw_json *body;
    struct sw_str from, text;
    uint32_t cadre;

    if (sw_json_parse(&e->arena, in->body, &body, e->ctx.err) != SW_OK) {
        e->ctx.why = SW_REFUSED_NOT_JSON;
        return SW_VERDICT_REJECTED;
    }
    from = sw_json_text(body, "from");
    text = sw_json_text(body, "text");
    if (is_repeated(e, body))
        return SW_VERDICT_DUPLICATE;
    /* When the log is replayed, only the reply's id has to be remembered. Its results are loaded
     * from the database. */
    if (e->ctx.replaying)
        return SW_VERDICT_ACCEPTED;
    cadre = sw_registry_phone(&e->registry, from);
    if (cadre == SW_NONE || sw_cadre_objects_as_family(e, e->registry.cadre[cadre].phone, text)) {
        handle_stranger(e, from, text);
        return SW_VERDICT_ACCEPTED;
    }
    sw_phone_answered(e, e->registry.cadre[cadre].phone);
    handle(&(struct dialogue){e, e->registry.cadre[cadre].phone, cadre, from, text,
                              UNHANDLED_UNCLEAR});
    for (uint32_t i = cadre; i != SW_NONE; i = e->registry.cadre[i].next_same_phone)
        sw_confirmation_queue(e, i);
    return SW_VERDICT_ACCEPTED;
}
