/* tokens.c - splits a normalised reply into tokens: case numbers, answer digits, words from the
 * table in cases.yaml (longest match first), separators, and other text. */
#include "base/text/utf8.h"
#include "core/engine/replies/parse_internal.h"

bool sw_is_separator(char c)
{
    return c == ' ' || c == '\n' || (c > 0 && strchr(",.;:!?+-*#/()[]<>=|_\\", c) != NULL);
}

int64_t sw_number_at(struct sw_str s, size_t at, size_t n)
{
    int64_t value = 0;

    sw_str_int(sw_str_sub(s, at, n), &value);
    return value;
}

bool sw_has_content(struct sw_str words)
{
    for (size_t at = 0; at < words.n;) {
        int32_t cp = sw_utf8_next(words, &at);
        bool is_figure = cp >= '0' && cp <= '9';
        bool is_letter = (cp >= 'A' && cp <= 'Z') || (cp >= 'a' && cp <= 'z') || cp >= 0xc0;
        bool is_sign = (cp >= 0x2000 && cp < 0x2c00) || (cp >= 0x3000 && cp < 0x3040) ||
                       (cp >= 0xfe00 && cp < 0xfe10) || cp == 0xfffd ||
                       (cp >= 0x1f000 && cp < 0x20000);

        if (is_figure || (is_letter && !is_sign))
            return true;
    }
    return false;
}

bool sw_has_word(struct sw_str text, const char *words)
{
    struct sw_str all = sw_str(words), word;

    while (text.n > 0 && sw_str_split(&all, ' ', &word)) {
        if (sw_text_has(text, word))
            return true;
    }
    return false;
}

const struct sw_workflow_keyword *sw_phrase_at(const struct sw_workflow *workflow,
                                               struct sw_str text)
{
    const struct sw_workflow_keyword *best = NULL;

    for (size_t i = 0; i < workflow->n_words; i++) {
        const struct sw_workflow_keyword *w = &workflow->word[i];

        if ((best == NULL || w->text.n > best->text.n) && sw_str_starts(text, w->text))
            best = w;
    }
    return best;
}

size_t sw_listed_word_at(const struct sw_yaml *lists, const char *list, struct sw_str text,
                         size_t at)
{
    for (const struct sw_yaml *w = sw_yaml_get(lists, list)->first; w != NULL; w = w->next) {
        if (sw_str_starts(sw_str_sub(text, at, text.n), w->text))
            return w->text.n;
    }
    return 0;
}

size_t sw_listed_word_find(const struct sw_yaml *lists, const char *list, struct sw_str text,
                           size_t at)
{
    while (at < text.n) {
        const size_t excepted = sw_listed_word_at(lists, "except", text, at);

        if (excepted == 0 && sw_listed_word_at(lists, list, text, at) > 0)
            break;
        if (excepted > 0)
            at += excepted;
        else
            sw_utf8_next(text, &at);
    }
    return at;
}

/* Checks whether the character at offset `at` is one of `characters`. */
static bool is_one_of(const struct sw_reply_text *r, size_t at, const char *characters)
{
    return sw_text_has(sw_str(characters), sw_utf8_prefix(sw_str_sub(r->s, at, r->s.n), 1));
}

/* Checks whether the text at `at` begins with a word that only looks like a unit or a suffix. */
static bool begins_other_word(const struct sw_reply_text *r, size_t at)
{
    const struct sw_str rest = sw_str_sub(r->s, at, r->s.n);
    const struct sw_workflow_keyword *w = sw_phrase_at(r->workflow, rest);

    return (w != NULL && w->means < CASE_EVENTS) ||
           sw_has_word(sw_utf8_prefix(rest, 2), "家里 家中 家庭 户主 天天");
}

/* Checks whether a unit follows the number that ends at `at`: one of `joined` directly, or one of
 * `spaced` directly or after a space. */
static bool has_unit(const struct sw_reply_text *r, size_t at, const char *joined,
                     const char *spaced)
{
    const size_t word = at + is_one_of(r, at, " ");

    return (is_one_of(r, at, joined) || is_one_of(r, word, spaced)) && !begins_other_word(r, word);
}

/* ---- digits ------------------------------------------------------------------------------- */

/* Returns the value of the Chinese numeral at `at`, such as "一" or "贰", or 10 if there is
 * none. */
static int64_t numeral_at(struct sw_str s, size_t at)
{
    static const char numerals[] = "零一二三四五六七八九〇壹贰叁肆伍陆柒捌玖";
    const char *found = at + 3 > s.n ? NULL : memmem(numerals, sizeof(numerals) - 1, s.p + at, 3);

    return found == NULL ? 10 : (found - numerals) / 3 % 10;
}

/* Makes *p a DIGIT if the number is an answer of the workflow, or a denial with its reason. */
static void read_digit(const struct sw_workflow *l, int64_t number, struct sw_reply_token *p)
{
    const bool has_reason = number > 9;
    const int64_t digit = has_reason ? number / 10 : number;
    const uint8_t event = l->answer[digit];

    if (event == CASE_EVENTS ||
        (has_reason && (event != ON_NOT_TRUE || l->reason[number % 10].n == 0)))
        return;
    p->kind = DIGIT;
    p->means = event;
    p->digit = (uint8_t)digit;
    p->reason = (uint8_t)(has_reason ? number % 10 : 0);
}

/* Checks whether the number *p is the digit for need, between a case and a space. It is then an
 * answer even if the remark begins like a unit, as in "100 1 天天吃药" (takes medicine daily). */
static bool states_need(const struct sw_reply_text *r, const struct sw_reply_token *p)
{
    const size_t before = r->n - (r->n > 0 && r->token[r->n - 1].kind == SEPARATOR);

    return before > 0 && r->token[before - 1].kind == CASES && is_one_of(r, p->at + 1, " ") &&
           r->workflow->answer[r->s.p[p->at] - '0'] == ON_NEEDS_HELP;
}

/* Reads a number of one or two digits. It is no answer in "8:30", "3.5", "2,000元", "3万2" or "3天"
 * (three days). A unit that often begins a remark counts only if no space precedes it. */
static void read_short_number(const struct sw_reply_text *r, struct sw_reply_token *p)
{
    const size_t fraction = is_one_of(r, p->end, ".:-/,") ? sw_digits_at(r->s, p->end + 1) : 0;

    if (r->n > 0 && r->token[r->n - 1].kind == OTHER && p->at >= 3 &&
        is_one_of(r, p->at - 3, "万千百块月点第初高"))
        return;
    if (fraction == 3 ? is_one_of(r, p->end + 4, "元块多")
                      : (fraction == 1 || fraction == 2) && r->s.p[p->end] != ',')
        p->end += 1 + fraction;
    else if (states_need(r, p) ||
             (!has_unit(r, p->end,
                        "人户家日年百回名位间头只周分队社保多级套层期季份项种条类楼成倍张台胎孩娃"
                        "处直切般共起样到至wk",
                        "个口天月号元块万千斤亩次趟点岁组辆笔%") &&
              !sw_str_starts(sw_str_sub(r->s, p->end, r->s.n), SW_STR("小时"))))
        read_digit(r->workflow, sw_number_at(r->s, p->at, p->end - p->at), p);
}

/* ---- case numbers ------------------------------------------------------------------------- */

/* Returns the offset of the second number of a range such as "101-102", given the `end` of the
 * first, or 0 if there is no range. */
static size_t range_at(struct sw_str s, size_t end)
{
    /* The texts that may stand between the two numbers of a range in a reply. "到" and "至" mean
     * "to", and "一" (one) is often typed in place of a dash. */
    static const char *const between[] = {"-", " - ", "--", "到", "至", "一"};

    for (size_t i = 0; i < SW_COUNTOF(between); i++) {
        size_t at = end + strlen(between[i]);

        if (sw_str_starts(sw_str_sub(s, end, s.n), sw_str(between[i])) && sw_digits_at(s, at) > 2)
            return at;
    }
    return 0;
}

/* Reads a case number or a range of them, unless it is an amount. */
static void read_cases(const struct sw_reply_text *r, struct sw_reply_token *p)
{
    const size_t next = range_at(r->s, p->end);

    p->from = p->to = sw_number_at(r->s, p->at, p->end - p->at);
    if (next > 0 && sw_number_at(r->s, next, sw_digits_at(r->s, next)) > p->from) {
        p->end = next + sw_digits_at(r->s, next);
        p->to = sw_number_at(r->s, next, p->end - next);
    }
    if (p->from > 0 && p->to <= INT32_MAX && !has_unit(r, p->end, "万千多天年", "元块斤亩"))
        p->kind = CASES;
}

/* ---- the tokenizer ------------------------------------------------------------------------ */

/* Returns the token at `at`. In a sentence, only the sender's own cases count as case numbers. */
static struct sw_reply_token token_at(const struct sw_reply_text *r, size_t at, bool is_in_sentence)
{
    const struct sw_workflow_keyword *w = sw_phrase_at(r->workflow, sw_str_sub(r->s, at, r->s.n));
    const size_t digits = sw_digits_at(r->s, at);
    struct sw_reply_token p = {
        .kind = OTHER, .means = WORKFLOW_MEANINGS, .at = at, .end = at + digits};
    const struct sw_reply_token *own = NULL;

    for (size_t i = 0; i < r->n_own; i++)
        own = r->own[i].at == at ? &r->own[i] : own;
    if (own != NULL && (digits == 0 || own->from != sw_number_at(r->s, at, digits)))
        return *own;
    if (digits > 2) {
        if (own != NULL || !is_in_sentence || r->takes_any_number)
            read_cases(r, &p);
    } else if (digits > 0) {
        read_short_number(r, &p);
    } else if (w != NULL) {
        p.kind = w->means > WORDS_POLITE ? CUE : WORD;
        p.means = w->means;
        p.reason = w->reason;
        p.end += w->text.n;
    } else {
        sw_utf8_next(r->s, &p.end);
        if (sw_is_separator(r->s.p[at]))
            p.kind = SEPARATOR;
        else if (numeral_at(r->s, at) < 10 && (p.end == r->s.n || sw_is_separator(r->s.p[p.end])) &&
                 (r->n == 0 || r->token[r->n - 1].kind != OTHER)) /* not "高三" (third year) */
            read_digit(r->workflow, numeral_at(r->s, at), &p);
    }
    return p;
}

void sw_reply_tokenize(struct sw_arena *arena, struct sw_reply_text *r)
{
    bool is_in_sentence = false;

    r->token = SW_ARENA_ARRAY(arena, struct sw_reply_token, r->s.n + 1);
    r->n = 0;
    for (size_t at = 0; at < r->s.n;) {
        struct sw_reply_token p = token_at(r, at, is_in_sentence);

        while (p.kind == CASES && is_one_of(r, p.end, "号户家的") && !begins_other_word(r, p.end))
            p.end += strlen("家");
        if (r->n > 0 && p.kind <= OTHER && r->token[r->n - 1].kind == p.kind)
            r->token[r->n - 1].end = p.end;
        else
            r->token[r->n++] = p;
        is_in_sentence |= p.kind == OTHER || p.kind == CUE;
        at = p.end;
    }
}
