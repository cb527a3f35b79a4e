/* reply.c - handles a text message from a phone and answers it. parse.c reads the text, and this
 * file applies the answers to the cases that the phone was notified of.
 *
 * An answer without a case number refers to the last message that the phone was sent. If an answer
 * is unsure, the sender is asked to confirm the likeliest reading. If a digit needs a reason and
 * has none, the sender is asked for it once. A reply that cannot be understood is listed for the
 * county. After the second in a row the sender is informed of that, and further ones get no
 * response. A text from a number that belongs to no cadre is listed, and answered only if it calls
 * for help.
 *
 * A reply that may be about another family (mentions.c) reaches no case. Nor does the sender's next
 * reply, unless it names one of the sender's cases, because it may continue the first. */
#include "base/utf8.h"
#include "core/engine/income_list/visit_list.h"
#include "core/engine/replies/replies_internal.h"
#include <shouwang/base/json.h>

enum { WHO_MAX = 3, LIST_CHARACTERS = 80 };

/* How far the SMS exchange with a cadre has got in clarifying replies that were not understood.
 * Each such reply advances the stage, and an accepted answer resets it. sw_dialogue_set_stage()
 * stores the stage. */
enum {
    DIALOGUE_CLEAR,
    DIALOGUE_OFFERED,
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
    struct sw_str text; /* the reply as it arrived, not normalised */
};

/* ---- responding to the sender ------------------------------------------------------------- */

static void respond(const struct dialogue *t, uint32_t index, struct sw_str text)
{
    sw_send_to_phone(t->e, sw_registry_text(&t->e->registry, t->phone), index, "clarify", text);
}

static void note_stage(const struct dialogue *t, uint8_t stage)
{
    sw_dialogue_set_stage(t->e, t->cadre, stage);
}

static uint8_t stage_of(const struct dialogue *t)
{
    return sw_dialogue_stage(t->e, t->cadre);
}

static void text_about(const struct dialogue *t, enum sw_template wording, uint32_t index,
                       const char *name, struct sw_str value)
{
    const struct sw_pair pairs[] = {{name, value}, {"cause", SW_CAUSE_FOR_INFORMANTS}};
    const bool hides_cause = !sw_is_area(sw_case_at(t->e, index)->subject) &&
                             sw_vote_of_phone(t->e, index, t->phone) != NULL;

    respond(
        t, index,
        sw_case_text(t->e, index, t->e->rules->wording.text[wording], pairs, hides_cause ? 2 : 1));
}

/* Returns the message that asks which of the first `n` cases in `found` the sender means. It lists
 * as many as fit. */
static struct sw_str which_text(struct sw_engine *e, const struct sw_answerable *found, size_t n)
{
    struct sw_pair pairs[] = {
        {"count", sw_arena_printf(&e->arena, "%zu", n)}, {"case", {NULL, 0}}, {"cases", {NULL, 0}}};

    pairs[1].value = sw_arena_printf(&e->arena, "%u", sw_case_number(e, found->index[0]));
    pairs[2].value = sw_list_cases(e, found->index, &n, LIST_CHARACTERS, false);
    return sw_fill(e, e->rules->wording.text[TEXT_CLARIFY_MANY], pairs, SW_COUNTOF(pairs));
}

/* Sends an informant the question whether a family can cope once more: the one about the case
 * `about`, or the one in the last message if `about` is SW_NONE. The general help text would not
 * do, because informants answer differently from cadres who visit. Returns false if there was no
 * such question. */
static bool ask_again(const struct dialogue *t, uint32_t about)
{
    uint32_t index[ANSWER_CASES_MAX] = {about};
    uint32_t n = about != SW_NONE ? 1 : sw_sent_last(t->e, t->phone, CASE_EVENTS, index);

    if (n == 0 || (about == SW_NONE ? !sw_owes_vote(t->e, index[0], t->phone)
                                    : sw_vote_of_phone(t->e, about, t->phone) == NULL))
        return false;
    respond(t, index[0], sw_question_text(t->e, t->cadre, index, n));
    for (uint32_t i = 1; i < n; i++)
        sw_message_add_case(t->e, index[i]);
    return true;
}

/* Handles a reply that was not understood, and lists it for the county. The first time, the sender
 * gets the possible answers; the second time, a notice that the county will read it. */
static void ask_back(const struct dialogue *t, const struct sw_answerable *found, uint32_t index)
{
    struct sw_engine *e = t->e;
    const struct sw_str *text = e->rules->wording.text;
    uint32_t n = found->waiting > 0 ? found->waiting : found->others;
    uint8_t stage = stage_of(t);

    if (index == SW_NONE && n == 1)
        index = found->index[0];
    if (stage == DIALOGUE_ASKED)
        respond(t, index, sw_fill(e, text[TEXT_PASSED_ON], NULL, 0));
    else if (stage > DIALOGUE_ASKED || ask_again(t, index))
        ;
    else if (index != SW_NONE)
        text_about(t, TEXT_CLARIFY, index, "", SW_STR(""));
    else
        respond(t, SW_NONE,
                n > 0 ? which_text(e, found, n) : sw_fill(e, text[TEXT_NOTHING_OPEN], NULL, 0));
    sw_unhandled_add(e, sw_registry_text(&e->registry, t->phone), t->text, UNHANDLED_UNCLEAR);
    note_stage(t, stage >= DIALOGUE_ASKED ? DIALOGUE_PASSED_ON : DIALOGUE_ASKED);
}

/* Asks for the reason or measure that must follow an answer digit. The sender is asked only once
 * per answer. */
static void ask_words(const struct dialogue *t, uint32_t index,
                      const struct sw_reply_answer *answer, const struct sw_act *a)
{
    struct sw_engine *e = t->e;
    const struct sw_case *c = sw_case_at(e, index);
    bool asked = c->asked_of == a->by && c->asked == a->event;
    uint8_t digit = sw_workflow_digit(e->rules->workflow, (uint8_t)a->event);
    struct sw_buf reasons = {0};

    sw_step_by(e, index, STEP_WORDS_MISSING, sw_cadre_id(e, a->by), a->text);
    /* The case remembers that a reason is owed only if the answer was unambiguous. Otherwise the
     * sender's next text could be taken as the reason for an answer that was never meant. */
    if (answer->sure)
        sw_case_note_incomplete_answer(e, index, a->by, (uint8_t)a->event);
    if (asked)
        return;
    if (a->event == ON_NOT_TRUE)
        sw_workflow_reasons_put(e->rules->workflow, digit, &reasons);
    if (reasons.n > 0)
        text_about(t, TEXT_WHY, index, "reasons", sw_buf_move(&reasons, &e->arena));
    else
        text_about(t, TEXT_WORDS, index, "digit", sw_arena_printf(&e->arena, "%u", digit));
}

/* Returns the case on which this phone was asked to confirm or complete an answer: that of the last
 * message, or else the only one. Returns SW_NONE if there is none or there are several. */
static uint32_t owed_by(const struct sw_engine *e, uint32_t phone,
                        const struct sw_answerable *found)
{
    const uint32_t several = SW_NONE - 1;
    uint32_t last[ANSWER_CASES_MAX];
    uint32_t n = sw_sent_last(e, phone, CASE_EVENTS, last);
    uint32_t owed = SW_NONE;

    for (uint32_t i = 0; i < found->waiting + found->others; i++) {
        const struct sw_case *c = sw_case_at(e, found->index[i]);

        if (c->asked_of == SW_NONE || e->registry.cadre[c->asked_of].phone != phone)
            continue;
        if (n == 1 && last[0] == found->index[i])
            return last[0];
        owed = owed == SW_NONE ? found->index[i] : several;
    }
    return owed == several ? SW_NONE : owed;
}

/* Checks whether a reply supplies what the sender was asked for after an earlier answer on the case
 * `owed`: a "yes" that confirms that answer, its missing reason or measure of help, or the same
 * answer digit again with a reason. If so, turns *answer into the complete answer and returns
 * true. */
static bool fill_in(const struct dialogue *t, uint32_t owed, struct sw_reply_answer *answer)
{
    const struct sw_case *c = owed == SW_NONE ? NULL : sw_case_at(t->e, owed);
    struct sw_act bare = {.by = SW_NONE};

    if (c == NULL || answer->from > 0)
        return false;
    if (answer->digit < NO_DIGIT)
        return answer->means == c->asked && (answer->reason > 0 || answer->words.n > 0);
    bare.event = (enum sw_case_event)c->asked;
    if (!sw_case_needs_detail(t->e, owed, &bare)) {
        if (answer->means != ON_ACKNOWLEDGED || !answer->yes || stage_of(t) != DIALOGUE_OFFERED)
            return false;
    } else if (answer->doubt || answer->means == WORDS_WHO || !sw_has_content(answer->text) ||
               sw_utf8_length(answer->text) < 3 || answer->means == ON_ACKNOWLEDGED ||
               (answer->sure && answer->means < CASE_EVENTS && answer->means != c->asked)) {
        return false;
    } else {
        answer->words = answer->text;
    }
    answer->means = c->asked;
    answer->sure = true;
    return true;
}

/* Asks the sender to confirm the likeliest reading of an unsure answer. If that answer needs a
 * reason, asks for the reason instead. Returns false if no offer is made, for example because the
 * case cannot accept the answer now. */
static bool offer(const struct dialogue *t, uint32_t index, const struct sw_reply_answer *answer)
{
    struct sw_engine *e = t->e;
    const struct sw_workflow *l = e->rules->workflow;
    uint32_t by = sw_respondent_of_phone(e, sw_case_at(e, index), t->phone);
    struct sw_act bare = {
        .event = (enum sw_case_event)answer->means, .by = by, .text = answer->text};
    uint8_t digit = sw_workflow_digit(l, answer->means);

    if (answer->means >= CASE_EVENTS || digit == NO_DIGIT || stage_of(t) >= DIALOGUE_OFFERED ||
        sw_vote_of_phone(e, index, t->phone) != NULL ||
        l->move[sw_case_at(e, index)->state][answer->means].next == WORKFLOW_REFUSED)
        return false;
    if (sw_case_needs_detail(e, index, &bare)) {
        ask_words(t, index, &(struct sw_reply_answer){.sure = false}, &bare);
    } else {
        sw_step_by(e, index, STEP_UNCLEAR, sw_cadre_id(e, by), answer->text);
        sw_case_note_incomplete_answer(e, index, by, answer->means);
        text_about(t, TEXT_OFFER, index, "answer",
                   sw_arena_printf(&e->arena, "%s吗?是请回%u",
                                   sw_case_event_label((enum sw_case_event)answer->means), digit));
    }
    note_stage(t, DIALOGUE_OFFERED);
    return true;
}

/* Lists an answer that a case could not accept. An objection that came too late stays listed,
 * whatever the sender writes next. */
static void list_refused(const struct dialogue *t, uint32_t index,
                         const struct sw_reply_answer *answer)
{
    struct sw_engine *e = t->e;
    const bool objects = answer->means == ON_DISAGREED && answer->words.n > 0;
    const struct sw_str phone = sw_registry_text(&e->registry, t->phone);
    struct sw_review_item *item;

    if (objects && sw_case_is_posted(e, sw_case_at(e, index))) {
        struct sw_review_item draft = sw_objection_draft(e, sw_case_at(e, index)->subject);

        draft.against = sw_case_at(e, index)->verdict_by;
        sw_unhandled_add_objection(e, phone, t->text, &draft, true);
        return;
    }
    item = sw_unhandled_add(e, phone, t->text, objects ? UNHANDLED_OBJECTION : UNHANDLED_REFUSED);
    if (item == NULL)
        return;
    item->area = sw_place_of(e, sw_case_at(e, index)->subject);
    item->against = objects ? sw_case_at(e, index)->verdict_by : SW_NONE;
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
                       .is_vote = sw_reply_is_vote(e, index, t->phone, answer),
                       .measure = sw_measure_named(e->rules->workflow, answer->words)};
    struct sw_str why;
    uint8_t state;

    if (answer->means == ON_ACKNOWLEDGED && answer->digit == NO_DIGIT &&
        (a.is_vote || sw_case_is_asking(e, sw_case_at(e, index)) ||
         !e->rules->workflow->state[sw_case_at(e, index)->state].waits))
        return; /* The reply is only a thank-you, so it does not change the case. */
    credit_help_to_cadre(t, index, &a);
    if (sw_case_needs_detail(e, index, &a)) {
        ask_words(t, index, answer, &a);
        return;
    }
    state = sw_case_at(e, index)->state;
    why = sw_case_act(e, index, &a);
    if (why.n == 0 && (answer->means != ON_ACKNOWLEDGED || a.is_vote ||
                       (sw_case_at(e, index)->state != state &&
                        e->rules->sending.confirmations == CONFIRMATIONS_ALL)))
        sw_confirmation_owe(e, a.by, index);
    if (why.n > 0 && stage_of(t) < DIALOGUE_PASSED_ON)
        text_about(t, TEXT_REFUSED, index, "why", why);
    if (why.n > 0)
        list_refused(t, index, answer);
    else
        sw_unhandled_resolve(e, sw_registry_text(&e->registry, t->phone));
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
    uint32_t first = SW_NONE;
    uint32_t refused = 0;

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
        first = refused++ == 0 ? index[i] : first;
    }
    if (why.n == 0)
        return;
    if (stage_of(t) < DIALOGUE_PASSED_ON)
        respond(
            t, SW_NONE,
            sw_case_text(e, first, e->rules->wording.text[TEXT_REFUSED],
                         (const struct sw_pair[]){
                             {"why", why},
                             {"case", sw_arena_printf(&e->arena, refused > 1 ? "%u等%u件" : "%u",
                                                      sw_case_number(e, first), refused)}},
                         2));
    sw_unhandled_add(e, sw_registry_text(&e->registry, t->phone), t->text, UNHANDLED_REFUSED);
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
    text_about(
        t, TEXT_REFUSED, index, "why",
        sw_arena_printf(&e->arena, "现在是“%.*s”，不用您审批",
                        SW_STR_ARG(e->rules->workflow->state[sw_case_at(e, index)->state].label)));
    sw_unhandled_add(e, sw_registry_text(&e->registry, t->phone), t->text, UNHANDLED_REFUSED);
    note_stage(t, (uint8_t)(stage_of(t) + 1));
    return true;
}

static void handle_answer(const struct dialogue *t, struct sw_reply_answer *answer)
{
    struct sw_engine *e = t->e;
    struct sw_answerable found = sw_find_answerable(e, t->phone);
    uint32_t index[ANSWER_CASES_MAX + 1];
    uint32_t owed = owed_by(e, t->phone, &found);
    uint32_t n = 1;

    if (fill_in(t, owed, answer))
        index[0] = owed;
    else
        n = answer->from > 0 ? sw_resolve_numbered(e, answer, t->phone, index)
                             : sw_resolve_unnumbered(e, answer, t->phone, &found, index);
    if (n == 0 && refuse_late_decision(t, answer))
        return;
    if (n == 0 && answer->means != ON_ACKNOWLEDGED &&
        (index[0] = sw_guess_case(e, answer, &found)) != SW_NONE) {
        answer->sure = false;
        n = 1;
    }
    if (n > 0 && answer->yes && answer->means == ON_ACKNOWLEDGED &&
        sw_owes_vote(e, index[0], t->phone))
        /* A bare "yes" from an informant who was asked whether a family can cope is ambiguous. It
         * may mean "yes, they cope" or "yes, they are in difficulty". */
        answer->sure = false;
    if (n == 0 && answer->means == ON_ACKNOWLEDGED && answer->digit == NO_DIGIT) {
        ; /* A thank-you that refers to no case needs no response. */
    } else if (n > 0 && answer->means == WORDS_WHO) {
        for (uint32_t i = 0; i < n && i < WHO_MAX; i++) {
            if (!ask_again(t, index[i]))
                text_about(t,
                           sw_is_area(sw_case_at(e, index[i])->subject) ? TEXT_AREA_WHO : TEXT_WHO,
                           index[i], "", SW_STR(""));
        }
    } else if (n > 0 && answer->sure && answer->means < CASE_EVENTS) {
        apply_to_all(t, index, n, answer);
    } else if (n != 1 || !offer(t, index[0], answer)) {
        for (uint32_t i = 0; i < n; i++)
            sw_step_by(e, index[i], STEP_UNCLEAR, sw_cadre_id(e, t->cadre), answer->text);
        ask_back(t, &found, n == 1 ? index[0] : SW_NONE);
    }
}

static bool is_own_case(const void *ctx, int64_t number)
{
    const struct dialogue *t = ctx;

    return sw_case_of_phone(t->e, number, t->phone) != SW_NONE;
}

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

static bool has_number_of(const struct sw_engine *e, struct sw_str text, uint32_t index)
{
    for (size_t at = 0, n; at < text.n; at += n + 1) {
        n = sw_digits_at(text, at);
        if (n > 0 && sw_number_at(text, at, n) == sw_case_number(e, index))
            return true;
    }
    return false;
}

/* Returns the normalised reply with case numbers in place of other references to the sender's
 * families. Sets *unsure if a surname fits several of them. */
static struct sw_str with_numbers(const struct dialogue *t, const struct sw_mentions *m,
                                  bool *unsure)
{
    struct sw_engine *e = t->e;
    struct sw_str text = sw_reply_normalise(&e->arena, unsigned_text(t));
    struct sw_answerable found = sw_find_answerable(e, t->phone);
    uint32_t n = found.waiting + found.others;
    uint32_t *index = SW_ARENA_ARRAY(&e->arena, uint32_t, n + ANSWER_CASES_MAX);
    uint32_t last[ANSWER_CASES_MAX];

    for (uint32_t i = 0; i < n; i++)
        index[i] = found.index[i];
    for (uint32_t i = sw_sent_last(e, t->phone, CASE_EVENTS, last); i-- > 0;) {
        if (sw_vote_of_phone(e, last[i], t->phone) != NULL &&
            !sw_case_is_asking(e, sw_case_at(e, last[i])))
            /* An informant's reply may name any family that the last message asked about. Add those
             * cases to the ones looked for in the reply, even if the voting on them has ended
             * since. */
            index[n++] = last[i];
    }
    text = sw_number_families(e, text, &(struct sw_families){index, found.waiting, n}, unsure);
    if (m->n_own == 1 && !m->has_case_number && !sw_has_word(text, "哪 谁") &&
        /* The reply refers to exactly one family among the sender's cases, in a form that
         * sw_number_families() did not replace with a case number, such as the full name in
         * "李四需帮扶" (Li Si needs help). Put that case's number in front of the text. */
        !has_number_of(e, text, m->own[0]))
        text =
            sw_arena_printf(&e->arena, "%u %.*s", sw_case_number(e, m->own[0]), SW_STR_ARG(text));
    return text;
}

/* Returns whether the sender's previous reply was listed for a person to read as possibly being
 * about another family, and whether a message about a case has followed. Returns ASIDE_NONE if the
 * sender has had no message today or yesterday. */
static enum sw_aside aside_of(const struct dialogue *t)
{
    const struct sw_engine *e = t->e;
    uint32_t n_sent;
    const struct sw_sent *sent = sw_sent_list(e, &n_sent);

    for (uint32_t i = n_sent;
         stage_of(t) == DIALOGUE_SET_ASIDE && i-- > 0 && e->today - sent[i].day <= 1;) {
        if (sent[i].phone == t->phone)
            return sent[i].index == SW_NONE ? ASIDE_LAST : ASIDE_CROSSED;
    }
    return ASIDE_NONE;
}

/* Checks whether the reply has an answer for each of the sender's families that it names. "100
 * 李家不属实" (100, the Li family, not true) fails if case 100 is the Zhang family's. A reply to a
 * question about several families passes, because votes.c asks about the extra family instead. */
static bool answers_all_named(const struct dialogue *t, const struct sw_mentions *m,
                              const struct sw_reply_answer *answer, size_t n)
{
    for (uint32_t k = 0; k < m->n_own; k++) {
        int64_t number = sw_case_number(t->e, m->own[k]);
        size_t i = 0;

        while (i < n && (number < answer[i].from || number > answer[i].to))
            i++;
        if (i == n && !(sw_picks_families(answer, n) && sw_owes_vote(t->e, m->own[k], t->phone) &&
                        answer[0].from > 0))
            return false;
    }
    return true;
}

/* Lists a reply that may be about a family outside the sender's cases for a person to read, and
 * informs the sender. A repeated text gets no response, unless it names a household that could be
 * reported as a lead, because a phone that replies automatically would otherwise keep the exchange
 * going for ever. */
static void set_aside(const struct dialogue *t, const struct sw_mentions *m, enum sw_aside aside)
{
    if (aside != ASIDE_LAST || m->households > 0 ||
        !sw_unhandled_is_listed(t->e, sw_registry_text(&t->e->registry, t->phone), t->text))
        sw_reply_set_aside(t->e, t->cadre, t->text, m);
    note_stage(t, DIALOGUE_SET_ASIDE);
}

/* Stops a reply from changing any case if it may be about a family outside the sender's cases, and
 * lists it for a person to read. Returns true if the reply was stopped. */
static bool keep_from_cases(const struct dialogue *t, const struct sw_mentions *m,
                            enum sw_aside aside, const struct sw_reply_answer *answer, size_t n)
{
    bool only_asks = true;

    for (size_t i = 0; i < n; i++)
        only_asks = only_asks && answer[i].means == WORDS_WHO && answer[i].sure;
    /* Asking which family a case is about changes nothing, so it is always allowed. */
    if (only_asks && m->households == 0) {
        if (m->has_other)
            sw_unhandled_add(t->e, sw_registry_text(&t->e->registry, t->phone), t->text,
                             UNHANDLED_OTHER);
        return false;
    }
    if (m->has_other || !answers_all_named(t, m, answer, n)) {
        set_aside(t, m, aside);
        return true;
    }
    if (aside != ASIDE_LAST || m->has_case_number || m->n_own > 0)
        return false;
    /* A thank-you does not have to be read by a person. */
    if (answer[0].means != ON_ACKNOWLEDGED || answer[0].digit != NO_DIGIT)
        set_aside(t, m, aside);
    return true;
}

/* Applies a reply that objects to a public notice, and also lists it if it may mention another
 * family. `parsed` holds the `n` answers that the general parser found. Returns false, changing
 * nothing, if the reply is no such objection or may be meant for another case. */
static bool object_to_notice(const struct dialogue *t, const struct sw_mentions *m,
                             enum sw_aside aside, const struct sw_reply_answer *parsed, size_t n)
{
    struct sw_engine *e = t->e;
    struct sw_reply_answer objection;
    const uint32_t index = sw_notice_objection_read(e, t->phone, t->text, m->has_other, &objection);
    bool names_other_case = false;
    struct sw_review_item first;

    if (index == SW_NONE)
        return false;
    for (size_t i = 0; i < n; i++)
        names_other_case |=
            parsed[i].from != sw_case_number(e, index) && is_own_case(t, parsed[i].from);
    for (uint32_t i = 0; i < m->n_own; i++)
        names_other_case |= m->own[i] != index;
    if (objection.from == 0 && (names_other_case || aside == ASIDE_LAST))
        return false;
    if (names_other_case && !m->has_other && m->n_own == 0)
        return false; /* The reply is a plain list of answers by case number. */
    apply_answer(t, index, &objection);
    first = sw_objection_draft(e, sw_case_at(e, index)->subject);
    if (!sw_unhandled_is_listed(e, sw_registry_text(&e->registry, t->phone), t->text))
        sw_unhandled_add_other_objections(e, sw_registry_text(&e->registry, t->phone), t->text,
                                          &first, true);
    if (m->has_other || names_other_case)
        sw_unhandled_add(e, sw_registry_text(&e->registry, t->phone), t->text, UNHANDLED_OTHER);
    return true;
}

/* Checks whether a reply clearly answers on one of the sender's cases, or may be an owed reason. */
static bool is_answer(const struct dialogue *t, const struct sw_reply_answer *answer)
{
    const struct sw_answerable found = sw_find_answerable(t->e, t->phone);

    if (answer->from > 0)
        return answer->sure && answer->means < CASE_EVENTS && is_own_case(t, answer->from);
    return answer->digit < NO_DIGIT ? answer->sure : owed_by(t->e, t->phone, &found) != SW_NONE;
}

/* Lists an objection to a public notice that no case can take as an answer, for example because the
 * sender was not notified of it. Returns false, changing nothing, for any other reply. */
static bool list_objection(const struct dialogue *t, const struct sw_mentions *m,
                           const struct sw_reply_answer *first)
{
    struct sw_engine *e = t->e;
    const struct sw_str phone = sw_arena_str(&e->arena, sw_registry_text(&e->registry, t->phone));
    const bool has_called = sw_calls_for_help(e, phone) > 0;
    struct sw_review_item draft;

    if (!sw_cadre_objects(e, t->cadre, t->text, &draft) || (!m->has_other && is_answer(t, first)))
        return false;
    /* A family that is not on notice may itself disagree with something, and still need help. */
    if (draft.household == SW_NONE && m->households == 1 &&
        sw_posted_case(e, m->household) == NULL &&
        !sw_has_listed_word(e, t->text, "about_procedure"))
        return false;
    if (sw_unhandled_add_objection(e, phone, t->text, &draft, true) && !has_called)
        respond(t, SW_NONE, sw_fill(e, e->rules->wording.text[TEXT_HELP_RECEIVED], NULL, 0));
    note_stage(t, DIALOGUE_SET_ASIDE);
    return true;
}

static void queue_confirmations(const struct dialogue *t)
{
    for (uint32_t i = t->cadre; i != SW_NONE; i = t->e->registry.cadre[i].next_same_phone)
        sw_confirmation_queue(t->e, i);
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
    for (size_t i = 0; i < r.n_on_cases; i++)
        handle_answer(t, &r.on_case[i]);
    queue_confirmations(t);
    return true;
}

/* Handles a reply that only names a family of this week's income list, and says that it can cope or
 * was not at home. Returns false, changing nothing, for any other reply. */
static bool handle_named_visit(const struct dialogue *t, const struct sw_mentions *m)
{
    struct sw_visit_reply r = {.e = t->e, .cadre = t->cadre, .phone = t->phone, .text = t->text};
    struct sw_str numbered;

    if (m->households != 1 || m->n_own > 0)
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

static void handle(const struct dialogue *t)
{
    struct sw_reply_answer *answer =
        SW_ARENA_ARRAY(&t->e->arena, struct sw_reply_answer, ANSWERS_MAX);
    enum sw_aside aside = aside_of(t);
    bool unsure = false, rest_copes = false;
    struct sw_mentions m;
    struct sw_str text;
    size_t n;

    if (handle_visits(t))
        return;
    if (sw_lead_confirm(t->e, t->cadre, t->text, aside)) {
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
    text = sw_vote_to_digits(t->e, t->phone, with_numbers(t, &m, &unsure), &rest_copes);
    n = sw_reply_parse(&t->e->arena, t->e->rules, text, is_own_case, t, answer);
    if (object_to_notice(t, &m, aside, answer, n)) {
        queue_confirmations(t);
        return;
    }
    if (list_objection(t, &m, answer) || keep_from_cases(t, &m, aside, answer, n))
        return;
    if (stage_of(t) == DIALOGUE_SET_ASIDE)
        note_stage(t, DIALOGUE_CLEAR);
    if (n == 1)
        answer[0].text = t->text;
    n = sw_complete_votes(t->e, t->phone, text, rest_copes, answer, n);
    for (size_t i = 0; i < n; i++) {
        answer[i].sure = answer[i].sure && !(unsure && answer[i].from == 0);
        handle_answer(t, &answer[i]);
    }
    queue_confirmations(t);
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
    handle(&(struct dialogue){e, e->registry.cadre[cadre].phone, cadre, text});
    return SW_VERDICT_ACCEPTED;
}
