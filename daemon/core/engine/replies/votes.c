/* votes.c - interprets replies to questions. An informant's answer is a vote, whereas the same
 * digit from a visitor is the result of a visit.
 *
 * A question may cover several households, and a reply often leaves some of them implicit. After a
 * question about the cases 142, 143 and 145:
 *
 *     "143" or "李家"   143 cannot cope; the others get no vote
 *     "3" or "没有"     all of them can cope
 *
 * People may answer days later, when some of the cases are decided and newer questions have been
 * sent. */
#include "base/utf8.h"
#include "core/engine/replies/replies_internal.h"

bool sw_owes_vote(const struct sw_engine *e, uint32_t index, uint32_t phone)
{
    const struct sw_asked *vote = sw_vote_of_phone(e, index, phone);

    return vote != NULL && vote->answer <= VOTE_LATE;
}

bool sw_reply_is_vote(const struct sw_engine *e, uint32_t index, uint32_t phone,
                      const struct sw_reply_answer *answer)
{
    const struct sw_case *c = sw_case_at(e, index);
    const struct sw_asked *vote = sw_vote_of(c, sw_respondent_of_phone(e, c, phone));
    /* The sender was asked for a vote, and has only just been sent on the visit. */
    const bool was_overtaken =
        vote != NULL && c->verdict == VERDICT_NONE && e->now - c->alerted_at < 86400 * SW_SECOND;
    /* A first plain 3 may then still answer the question, and must not undo another's vote. */
    const bool is_slow_vote = was_overtaken && vote->answer <= VOTE_LATE &&
                              answer->means == ON_NOT_TRUE && answer->reason == 0 &&
                              sw_vote_count(c, VOTE_NEEDY) > 0 && !sw_level_is_serious(e, c->level);

    return sw_vote_of_phone(e, index, phone) != NULL ||
           ((was_overtaken || sw_case_is_asking(e, c) || sw_case_ended_asking(e, c)) &&
            (is_slow_vote || sw_has_word(answer->text, "扛得住 扛不住 抗得住 抗不住")) &&
            !sw_has_word(answer->text, "去过 去了 看过 看了 入户"));
}

/* Stores the cases of the message with this id in `index`, and returns their number. */
static uint32_t sent_with(const struct sw_engine *e, int64_t id, uint32_t *index)
{
    const struct sw_sent *s;
    uint32_t n = 0;

    while (n < ANSWER_CASES_MAX && (s = sw_sent_at(e, id, n)) != NULL)
        index[n++] = s->index;
    return n;
}

uint32_t sw_question_owed(const struct sw_engine *e, uint32_t phone, uint32_t *index)
{
    uint32_t n_sent;
    const struct sw_sent *sent = sw_sent_list(e, &n_sent);
    for (uint32_t i = n_sent; i-- > 0 && e->today - sent[i].day <= VOTE_DAYS;) {
        const struct sw_sent *m = &sent[i];

        if (m->phone == phone && m->index != SW_NONE && sw_owes_vote(e, m->index, phone))
            return sent_with(e, m->id, index);
    }
    return 0;
}

/* Finds the first message in which the phone was asked about the case with this number. Stores all
 * cases of that message in `index` and returns their number, or 0. */
static uint32_t asked_with(const struct sw_engine *e, uint32_t phone, int64_t number,
                           uint32_t *index)
{
    uint32_t n_sent;
    const struct sw_sent *sent = sw_sent_list(e, &n_sent);
    uint32_t about = sw_case_find(e, number);
    uint32_t first = SW_NONE;
    sw_day opened;

    if (about == SW_NONE || sw_vote_of_phone(e, about, phone) == NULL)
        return 0;
    opened = sw_local_day(e, sw_case_at(e, about)->opened);
    for (uint32_t i = n_sent; i-- > 0 && sent[i].day >= opened;) {
        if (sent[i].phone == phone && sent[i].index == about)
            first = i;
    }
    return first == SW_NONE ? 0 : sent_with(e, sent[first].id, index);
}

static bool is_named(const struct sw_reply_answer *answer, size_t n, int64_t number)
{
    while (n > 0 && (number < answer[n - 1].from || number > answer[n - 1].to))
        n--;
    return n > 0;
}

/* Returns the implied answer for a family that a question listed and the reply did not name: that
 * it copes. If the family's surname occurs in the reply after all, returns WORDS_WHO instead, so
 * that the question about that family is repeated. */
static struct sw_reply_answer unnamed(struct sw_engine *e, uint32_t index, struct sw_str text)
{
    struct sw_str surname = sw_utf8_prefix(sw_masked_name(e, sw_case_at(e, index)->subject), 1);
    bool is_left_out = !sw_text_has(text, surname);

    return (struct sw_reply_answer){.from = sw_case_number(e, index),
                                    .to = sw_case_number(e, index),
                                    .text = SW_STR("一起问的几户里，没有点这一户"),
                                    .means = is_left_out ? ON_NOT_TRUE : WORDS_WHO,
                                    .digit = NO_DIGIT,
                                    .sure = true};
}

bool sw_picks_families(const struct sw_reply_answer *answer, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        if (!answer[i].bare && !(answer[i].sure && answer[i].means == ON_NEEDS_HELP))
            return false;
    }
    return true;
}

size_t sw_complete_votes(struct sw_engine *e, uint32_t phone, struct sw_str text, bool rest_copes,
                         struct sw_reply_answer *answer, size_t n)
{
    uint32_t index[ANSWER_CASES_MAX];
    size_t all = n;

    if (!sw_picks_families(answer, n))
        return n;
    for (size_t i = 0; i < n; i++) {
        uint32_t asked = asked_with(e, phone, answer[i].from, index);

        if (asked < 2)
            /* A reply that is only a case number means "needs help" only after a question about
             * several families. Otherwise the sender is taken to be asking which family that case
             * is about. */
            continue;
        answer[i].means = ON_NEEDS_HELP;
        answer[i].sure = true;
        for (uint32_t k = 0; k < asked && all < ANSWERS_MAX; k++) {
            int64_t number = sw_case_number(e, index[k]);

            if (!sw_owes_vote(e, index[k], phone) || is_named(answer, all, number))
                continue;
            answer[all] = unnamed(e, index[k], text);
            all += answer[all].means == WORDS_WHO || rest_copes;
        }
    }
    return all;
}

/* ---- words that only answer a question ---------------------------------------------------- */

/* Removes trailing separators, and then the longest of the blank-separated `words`, from the end of
 * *text. Returns false if no word matched. */
static bool take_end(struct sw_str *text, const char *words)
{
    struct sw_str all = sw_str(words), word;
    size_t longest = 0;

    while (text->n > 0 && text->p[text->n - 1] != '?' && sw_is_separator(text->p[text->n - 1]))
        text->n--;
    while (sw_str_split(&all, ' ', &word)) {
        if (word.n > longest && word.n <= text->n &&
            sw_str_eq(sw_str_sub(*text, text->n - word.n, word.n), word))
            longest = word.n;
    }
    text->n -= longest;
    return longest > 0;
}

/* Checks whether the text is empty, or is the number of a case that the phone was asked about. */
static bool is_address(const struct sw_engine *e, uint32_t phone, struct sw_str text)
{
    uint32_t index[ANSWER_CASES_MAX];
    int64_t number;

    return text.n == 0 ||
           (sw_str_int(sw_str_trim(text), &number) && asked_with(e, phone, number, index) > 0);
}

struct sw_str sw_vote_to_digits(struct sw_engine *e, uint32_t phone, struct sw_str text,
                                bool *rest_copes)
{
    uint32_t index[ANSWER_CASES_MAX];
    uint32_t n = sw_sent_last(e, phone, CASE_EVENTS, index);
    struct sw_str rest = text;
    uint8_t event = ON_NOT_TRUE;

    if (n == 0 || sw_vote_of_phone(e, index[0], phone) == NULL)
        return text;
    take_end(&rest, "谢谢");
    if (take_end(&rest, "说不准 说不清 说不好 不好说 不清楚 不太清楚 不知道 不了解 不晓得 不认识"))
        event = ON_ACKNOWLEDGED;
    else if (!take_end(
                 &rest,
                 "扛得住 抗得住 能扛住 能扛 没事 没问题 没困难 没有困难 还行 还好 还可以 过得去") &&
             !((n > 1 || sw_is_area(sw_case_at(e, index[0])->subject)) &&
               take_end(&rest, "没有 没得 没有人 没人 无")))
        return text;
    take_end(&rest, "都 全都 全部");
    if (take_end(&rest, "其他 其它 其余 别的 其他的 其余的 剩下的")) {
        *rest_copes = event == ON_NOT_TRUE && rest.n > 0;
        return *rest_copes ? rest : text;
    }
    return is_address(e, phone, rest)
               ? sw_arena_printf(&e->arena, "%.*s %u", SW_STR_ARG(rest),
                                 sw_workflow_digit(e->rules->workflow, event))
               : text;
}
