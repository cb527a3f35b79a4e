/* parse.c - parses a reply into answers. It depends only on the ruleset.
 *
 * An answer is a digit or a whole phrase, after any number of cases. A remark may follow a digit:
 *
 *     1   142 1   1需帮   张三 属实,无风险   101-102 4   142 1 借了四万,143 3
 *
 * Nothing else is interpreted. The words of a remark can make an answer unclear, but never give it
 * a meaning. */
#include "base/utf8.h"
#include "core/engine/replies/parse_internal.h"

/* The tokens of one answer. */
struct span {
    const struct sw_reply_token *first, *end;
};

static bool is_free(const struct sw_reply_token *p)
{
    return p->kind == OTHER || p->kind == CUE;
}

static bool is_answer_phrase(const struct sw_reply_token *p)
{
    return p->kind == WORD && p->means != ON_ACKNOWLEDGED && p->means <= WORDS_UNSURE;
}

/* Returns the first token of this kind, or s.end. */
static const struct sw_reply_token *find(struct span s, enum sw_reply_token_kind kind)
{
    while (s.first < s.end && s.first->kind != kind)
        s.first++;
    return s.first;
}

static bool has_free_text(struct span s)
{
    return find(s, OTHER) < s.end || find(s, CUE) < s.end;
}

/* Checks whether the span already names one of the cases of this token. */
static bool names(struct span s, const struct sw_reply_token *cases)
{
    for (const struct sw_reply_token *p = s.first; p < s.end; p++) {
        if (p->kind == CASES && p->from <= cases->to && cases->from <= p->to)
            return true;
    }
    return false;
}

/* ---- one answer --------------------------------------------------------------------------- */

/* Reads an answer without a digit. It has to consist of phrases that agree. */
static void read_phrases(const struct sw_reply_text *r, struct span s, struct sw_reply_answer *a)
{
    uint8_t means = WORKFLOW_MEANINGS;
    bool acknowledges = false, has_word = false;

    if (has_free_text(s))
        return;
    for (const struct sw_reply_token *p = s.first; p < s.end; p++) {
        has_word |= p->kind == WORD && p > find(s, CASES);
        acknowledges |= p->kind == WORD && p->means == ON_ACKNOWLEDGED;
        if (!is_answer_phrase(p))
            continue;
        if (means != WORKFLOW_MEANINGS && means != p->means)
            return;
        means = p->means;
        a->reason = a->reason > 0 ? a->reason : p->reason;
    }
    if (means == WORDS_UNSURE) {
        a->means = ON_ACKNOWLEDGED;
        a->digit = sw_workflow_digit(r->workflow, ON_ACKNOWLEDGED);
    } else if (means != WORKFLOW_MEANINGS) {
        a->means = means;
    } else if (acknowledges) {
        a->means = ON_ACKNOWLEDGED;
    } else if (!has_word && find(s, CASES) < s.end) {
        a->means = WORDS_WHO; /* a case number alone asks which family it is */
    }
}

/* Checks whether the token `p` casts doubt on the digit of the same answer. */
static bool contradicts(struct span s, const struct sw_reply_token *digit,
                        const struct sw_reply_token *p)
{
    const bool is_finding = digit->means <= ON_UNREACHED;

    if (p->kind == DIGIT)
        return p->digit != digit->digit || p->reason != digit->reason;
    if (p->kind == CASES)
        return has_free_text((struct span){s.first, p}) && !names((struct span){s.first, p}, p);
    if (p->kind == CUE)
        return is_finding && digit->reason == 0 &&
               (p->means == WORDS_DOUBT ||
                (p->means == WORDS_HARDSHIP && digit->means == ON_NOT_TRUE));
    if (!is_answer_phrase(p) || p->means == digit->means ||
        (p->means == WORDS_UNSURE && digit->means == ON_ACKNOWLEDGED))
        return false;
    return p < digit || (is_finding && p->means <= ON_UNREACHED) ||
           ((digit->means == ON_AGREED || digit->means == ON_DISAGREED) &&
            (p->means == ON_AGREED || p->means == ON_DISAGREED) && !has_free_text(s));
}

/* Reads an answer that is a digit, with the remark that follows it. */
static void read_remark(const struct sw_reply_text *r, struct span s,
                        const struct sw_reply_token *digit, struct sw_reply_answer *a)
{
    const struct span clause = {digit, find((struct span){digit, s.end}, SEPARATOR)};
    const struct sw_reply_token *next = digit + 1 + (clause.end == digit + 1 && clause.end < s.end);
    int64_t amount;
    bool expects_words;

    if (next < s.end)
        a->words = sw_str_sub(r->s, next->at, s.end[-1].end - next->at);
    if (!sw_has_content(a->words))
        a->words = SW_STR("");
    expects_words =
        digit->means > ON_UNREACHED ||
        (digit->means == ON_HELPED && sw_measure_named(r->workflow, a->words, &amount).n > 0);
    if (has_free_text((struct span){s.first, digit}))
        return;
    /* In "3 赵大娘有儿子养" the remark may say whom the digit is for, so a finding with a remark
     * has to name its case first. */
    if (!expects_words && has_free_text(s) && (find(s, CASES) > digit || has_free_text(clause)))
        return;
    a->reason = digit->reason;
    for (const struct sw_reply_token *p = s.first; p < s.end; p++) {
        /* A digit within a sentence is a quantity, and not an answer. */
        if (p->kind == DIGIT && p + 1 < s.end && is_free(p + 1))
            continue;
        if (contradicts(s, digit, p))
            return;
        if (a->reason == 0 && digit->means == ON_NOT_TRUE &&
            !has_free_text((struct span){s.first, p}))
            a->reason = p->reason;
    }
    a->means = digit->means;
    a->digit = digit->digit;
}

static struct sw_reply_answer read_answer(const struct sw_reply_text *r, struct span s)
{
    struct sw_reply_answer a = {.means = WORKFLOW_MEANINGS, .digit = NO_DIGIT};
    const bool is_question = memchr(r->s.p + s.first->at, '?', s.end[-1].end - s.first->at) != NULL;
    const struct sw_reply_token *digit;

    while (s.end - 1 > s.first && s.end < r->token + r->n &&
           (s.end[-1].kind == SEPARATOR || s.end[-1].means == WORDS_POLITE))
        s.end--;
    a.text = sw_str_trim(sw_str_sub(r->s, s.first->at, s.end[-1].end - s.first->at));
    digit = find(s, DIGIT);
    if (digit < s.end)
        read_remark(r, s, digit, &a);
    else
        read_phrases(r, s, &a);
    for (const struct sw_reply_token *p = s.first; p < digit; p++)
        a.all |= p->means == WORDS_ALL;
    if (is_question && a.means != WORDS_WHO)
        a.means = WORKFLOW_MEANINGS;
    return a;
}

/* ---- the whole reply ---------------------------------------------------------------------- */

/* Returns the first answer of `rest`. The next begins at the first new case after its words. */
static struct span first_answer(struct span rest)
{
    struct span s = {rest.first, find(rest, CASES)};
    bool has_words = false;

    for (; s.end < rest.end; s.end++) {
        if (s.end->kind == CASES && has_words && !names(s, s.end))
            break;
        has_words |=
            s.end->kind != CASES && s.end->kind != SEPARATOR && s.end->means != WORDS_POLITE;
    }
    return s;
}

size_t sw_reply_parse(struct sw_arena *arena, struct sw_reply_text *r,
                      struct sw_reply_answer *answer)
{
    bool is_clear = true;
    size_t n = 0;

    sw_reply_tokenize(arena, r);
    answer[0] = (struct sw_reply_answer){.means = WORKFLOW_MEANINGS, .digit = NO_DIGIT};
    for (struct span rest = {r->token, r->token + r->n}; rest.first < rest.end;) {
        const struct span s = first_answer(rest);
        struct sw_reply_answer one = read_answer(r, s);

        if (n == 0)
            answer[0] = one;
        is_clear &= one.means != WORKFLOW_MEANINGS &&
                    (one.means == WORDS_WHO) == (answer[0].means == WORDS_WHO);
        for (const struct sw_reply_token *p = s.first; p < s.end; p++) {
            if (p->kind != CASES || (p->from == p->to && names((struct span){s.first, p}, p)))
                continue;
            is_clear &= n < ANSWERS_MAX && !names((struct span){r->token, p}, p);
            one.from = p->from;
            one.to = p->to;
            if (n < ANSWERS_MAX)
                answer[n++] = one;
        }
        rest.first = s.end;
    }
    for (size_t i = 0; i < n && !is_clear; i++)
        answer[i].means = WORKFLOW_MEANINGS;
    return n > 0 ? n : 1;
}

bool sw_reply_has_free_text(const struct sw_reply_text *r)
{
    return has_free_text((struct span){r->token, r->token + r->n});
}

bool sw_reply_mentions_need(const struct sw_reply_text *r)
{
    for (const struct sw_reply_token *p = r->token; p < r->token + r->n; p++) {
        if (p->means == WORDS_HARDSHIP || (p->kind == WORD && p->means == ON_NEEDS_HELP))
            return true;
    }
    return false;
}

struct sw_str sw_measure_named(const struct sw_workflow *workflow, struct sw_str words,
                               int64_t *fen)
{
    const struct sw_workflow_keyword *w;
    struct sw_str name, found = SW_STR("");
    size_t end = 0, digits;

    while (words.n > 0 && (w = sw_phrase_at(workflow, words)) != NULL &&
           (w->means == WORDS_POLITE || w->means == ON_HELPED))
        words = sw_str_trim(sw_str_sub(words, w->text.n, words.n));
    while (end < words.n && !sw_is_separator(words.p[end]) && sw_digits_at(words, end) == 0)
        end++;
    name = sw_str_sub(words, 0, end);
    for (size_t i = 0; i < workflow->n_measures && sw_utf8_length(name) > 1; i++) {
        if (!sw_str_starts(workflow->measure[i].label, name))
            continue;
        if (found.n > 0)
            return SW_STR("");
        found = workflow->measure[i].label;
    }
    end += end < words.n && sw_is_separator(words.p[end]);
    digits = sw_digits_at(words, end);
    if (found.n > 0 && digits < 8 &&
        sw_str_starts(sw_str_sub(words, end + digits, words.n), SW_STR("元")))
        *fen = 100 * sw_number_at(words, end, digits);
    return found;
}
