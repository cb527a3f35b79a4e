/* mentions.c - finds the families that a reply names: the sender's own cases, and other registered
 * households. Only a case number, a head's full name or a household number names a family. */
#include "base/text/utf8.h"
#include "core/engine/cases/asking.h"
#include "core/engine/replies/replies_internal.h"
#include "core/engine/state/signature.h"
#include <ctype.h>
#include <stdlib.h>

enum { HAN = 3 /* the bytes of a Chinese character in UTF-8 */, TAIL_DIGITS = 4 };

struct scan {
    struct sw_engine *e;
    uint32_t phone;
    struct sw_str s;
    struct sw_answerable open;
    SW_ROWS(uint32_t) cases; /* the indexes of the sender's cases */
    uint32_t numbered;       /* how many of them the reply gives by case number */
    struct sw_mentions found;
};

/* ---- matching ----------------------------------------------------------------------------- */

static struct sw_str rest_at(const struct scan *c, size_t at)
{
    return sw_str_sub(c->s, at, c->s.n);
}

static size_t longer(const struct scan *c, size_t at, struct sw_str word, size_t best)
{
    return word.n > best && sw_str_starts(rest_at(c, at), word) ? word.n : best;
}

/* ---- the sender's own cases --------------------------------------------------------------- */

static uint32_t subject_of(const struct scan *c, uint32_t i)
{
    return sw_case_at(c->e, c->cases.at[i])->subject;
}

static bool is_own(const struct scan *c, uint32_t subject)
{
    uint32_t i = 0;

    while (i < c->cases.n && subject_of(c, i) != subject)
        i++;
    return i < c->cases.n;
}

static void add_case(struct scan *c, uint32_t index)
{
    if (index != SW_NONE && !is_own(c, sw_case_at(c->e, index)->subject))
        *SW_ADD(c->cases) = index;
}

/* Checks whether the sender has to visit for the case's alert. The pages show that at once, while
 * the text may still wait for the morning or to be bundled. */
static bool is_senders_visit(const struct scan *c, uint32_t index)
{
    const struct sw_case *k = sw_case_at(c->e, index);

    return k->acting != SW_NONE && c->e->registry.cadre[k->acting].phone == c->phone &&
           sw_case_is_unanswered(c->e, k) && !sw_case_is_asking(c->e, k) &&
           !sw_is_held(c->e, index) && sw_may_answer(c->e, index, c->phone);
}

/* Collects one case for each of the sender's families. Those that the reply numbers come first,
 * then the open ones, and then those that have just ended. */
static void find_cases(struct scan *c)
{
    for (size_t at = 0, n; at < c->s.n; at += n + 1) {
        n = sw_digits_at(c->s, at);
        if (n > 2)
            add_case(c, sw_case_of_phone(c->e, sw_number_at(c->s, at, n), c->phone));
    }
    c->numbered = c->cases.n;
    for (uint32_t i = 0; i < c->open.waiting + c->open.others; i++)
        add_case(c, c->open.index[i]);
    for (uint32_t i = 0; i < sw_open_count(c->e); i++) {
        if (is_senders_visit(c, sw_open_index(c->e, i)))
            add_case(c, sw_open_index(c->e, i));
    }
    for (uint32_t i = 0; i < c->open.n_recent; i++) {
        if (sw_may_answer(c->e, c->open.recent[i], c->phone))
            add_case(c, c->open.recent[i]);
    }
}

/* Returns the length in bytes of the name at `at` of a village, township or county in which one of
 * the sender's cases lies, or 0 if there is none. */
static size_t place_at(const struct scan *c, size_t at)
{
    const struct sw_registry *r = &c->e->registry;
    size_t best = 0;

    for (uint32_t i = 0; i < c->cases.n; i++) {
        for (uint32_t a = sw_place_of(c->e, subject_of(c, i)); a != SW_NONE; a = r->area[a].parent)
            best = longer(c, at, sw_area_name(r, a), best);
    }
    return best;
}

/* ---- digits without a space --------------------------------------------------------------- */

/* Returns the length of the case number in digits such as "6193" or "61931", if exactly one reading
 * names a case that waits for the sender's answer or help. Otherwise returns 0. */
static size_t joined_number_length(const struct scan *c, int64_t digits)
{
    const struct sw_workflow *workflow = c->e->rules->workflow;
    const uint8_t last = workflow->answer[digits % 10];
    const bool has_reason =
        workflow->answer[digits / 10 % 10] == ON_NOT_TRUE && workflow->reason[digits % 10].n > 0;
    size_t length = 0, readings = 0;

    for (uint32_t i = 0; i < c->open.waiting + c->open.others; i++) {
        const uint32_t number = sw_case_number(c->e, c->open.index[i]);
        const bool waits = i < c->open.waiting;

        if ((number == digits / 10 && (waits || last == ON_HELPED || last == ON_MEASURE)) ||
            (number == digits / 100 && waits && has_reason)) {
            length = (size_t)snprintf(NULL, 0, "%u", number);
            readings++;
        }
    }
    return readings == 1 && sw_case_of_phone(c->e, digits, c->phone) == SW_NONE ? length : 0;
}

/* Turns each such "6193" into "619 3". It stops at the first free text, where numbers may be
 * amounts. A number that is followed by a digit, or is part of a list of numbers, stays whole. */
static void separate_digits(struct scan *c)
{
    struct sw_reply_text *r = &c->found.text;
    struct sw_buf out = {0};
    bool lacks_answer = false;

    sw_reply_tokenize(&c->e->arena, r);
    for (const struct sw_reply_token *p = r->token, *end = p + r->n;
         p < end && p->kind != OTHER && p->kind != CUE; p++) {
        const struct sw_reply_token *next = p + 1 + (p + 1 < end && p[1].kind == SEPARATOR);
        size_t length = 0;

        if (p->kind == CASES && !lacks_answer && (next >= end || next->kind != DIGIT) &&
            r->s.p[p->at] != '0' && sw_digits_at(r->s, p->at) == p->end - p->at)
            length = joined_number_length(c, p->from);
        if (p->kind == CASES || p->means < CASE_EVENTS)
            lacks_answer = p->kind == CASES && length == 0;
        if (length == 0)
            continue;
        sw_buf_printf(&out, "%.*s ", (int)(p->at + length - (size_t)(c->s.p - r->s.p)), c->s.p);
        c->s = sw_str_sub(r->s, p->at + length, r->s.n);
    }
    sw_buf_str(&out, c->s);
    c->s = r->s = sw_buf_move(&out, &c->e->arena);
}

/* ---- household numbers -------------------------------------------------------------------- */

static size_t code_length(const struct scan *c, size_t at)
{
    size_t n = 0;

    while (at + n < c->s.n && isalnum((unsigned char)c->s.p[at + n]))
        n++;
    return n;
}

static bool is_code_of(const struct scan *c, struct sw_str code, uint32_t household)
{
    struct sw_str id = sw_household_id(c->e, household);

    if (code.n > id.n || (code.n < id.n && code.n < TAIL_DIGITS))
        return false;
    for (size_t i = 0; i < code.n; i++) {
        if (tolower((unsigned char)id.p[id.n - code.n + i]) != code.p[i])
            return false;
    }
    return true;
}

/* Checks whether the digits at offset `at` of the reply are introduced as a household number, as in
 * "户号0421" (household number 0421) or "户号后四位是0421" (the household number ends in 0421). */
static bool is_called_code(const struct scan *c, size_t at)
{
    size_t from = at;

    while (from > 0 && at - from < 7 * HAN && !isalnum((unsigned char)c->s.p[from - 1]))
        from--;
    return sw_has_word(sw_str_sub(c->s, from, at - from), "户号 户编 尾号 尾数");
}

/* Checks whether the letters and digits at `at` could be a household number. They could if the text
 * calls them one, if they include a letter, or if they begin a clause and are no case number,
 * amount or date. */
static bool may_be_code(const struct scan *c, size_t at, size_t n)
{
    if (is_called_code(c, at))
        return true;
    if (sw_digits_at(c->s, at) < n)
        return true;
    return n >= TAIL_DIGITS && (at == 0 || sw_is_separator(c->s.p[at - 1])) &&
           !sw_has_word(sw_utf8_prefix(rest_at(c, at + n), 1), "- 元 块 年 多 斤") &&
           sw_case_of_phone(c->e, sw_number_at(c->s, at, n), c->phone) == SW_NONE;
}

/* ---- references to the sender's cases ----------------------------------------------------- */

/* Returns the length of a reference to the household at `at`, or 0. It has the form of our own
 * texts, "石桥村三组张三(户号0421)", of which the name or the number is enough. */
static size_t family_at(const struct scan *c, size_t at, uint32_t household)
{
    size_t end = at, name, code, n;

    while ((n = place_at(c, end)) > 0)
        end += n;
    end += longer(c, end, sw_revealed(c->e, sw_group_pseudonym(c->e, household)), 0);
    name = longer(c, end, sw_head_name(c->e, household), 0);
    end += name;
    code = end + longer(c, end, SW_STR("("), 0);
    code += longer(c, code, SW_STR("户号"), 0);
    n = code_length(c, code);
    if (n > 0 && may_be_code(c, code, n) && is_code_of(c, sw_str_sub(c->s, code, n), household))
        return code + n - at;
    return name > 0 ? end - at : 0;
}

/* Returns the case that the text at `at` refers to, and sets *length. Among namesakes only a case
 * number decides. Returns SW_NONE if no case fits, or several do. */
static uint32_t case_at(struct scan *c, size_t at, size_t *length)
{
    uint32_t best = SW_NONE;

    *length = sw_digits_at(c->s, at);
    if (*length > 2)
        best = sw_case_of_phone(c->e, sw_number_at(c->s, at, *length), c->phone);
    if (best != SW_NONE)
        return best;
    *length = 0;
    for (uint32_t i = 0; i < c->cases.n; i++) {
        const size_t n = sw_is_area(subject_of(c, i)) ? 0 : family_at(c, at, subject_of(c, i));

        if (n > *length) {
            *length = n;
            best = i;
        } else if (n == *length && (i < c->numbered || best >= c->numbered)) {
            best = SW_NONE;
        }
    }
    if (best == SW_NONE)
        return SW_NONE;
    c->found.has_own_name = true;
    c->found.has_mismatch |= c->numbered > 0 && best >= c->numbered;
    return c->cases.at[best];
}

/* Checks whether a "家" (family) at `at` may end a name, as in "老刘家" but not "他家" (theirs).
 * The hosts in "住在亲戚家" (staying with relatives) are not the text's subject. */
static bool ends_unknown_name(const struct scan *c, size_t at)
{
    const struct sw_reply_text *r = &c->found.text;
    const struct sw_str before = sw_utf8_suffix(sw_str_sub(c->s, 0, at), 1);

    return longer(c, at, SW_STR("家"), 0) > 0 && before.n == HAN &&
           (r->n_own == 0 || r->own[r->n_own - 1].end != at) &&
           !sw_has_word(before, "他 她 们 这 哪 谁 全 在 回 到 一 人 老 娘 搬 养 国") &&
           !sw_has_word(sw_utf8_suffix(sw_str_sub(c->s, 0, at), 4), "住在 住到 借住 暂住") &&
           !sw_has_word(sw_utf8_prefix(rest_at(c, at + HAN), 1), "里 庭 中 属");
}

static void find_references(struct scan *c)
{
    struct sw_reply_text *r = &c->found.text;

    r->own = SW_ARENA_ARRAY(&c->e->arena, struct sw_reply_token, c->s.n + 1);
    for (size_t at = 0, n; at < c->s.n; at += n + (n == 0)) {
        const uint32_t index = case_at(c, at, &n);

        c->found.has_other |= ends_unknown_name(c, at);
        if (index == SW_NONE)
            n = code_length(c, at);
        else
            r->own[r->n_own++] = (struct sw_reply_token){.kind = CASES,
                                                         .means = WORKFLOW_MEANINGS,
                                                         .at = at,
                                                         .end = at + n,
                                                         .from = sw_case_number(c->e, index),
                                                         .to = sw_case_number(c->e, index)};
    }
}

/* ---- registered households ---------------------------------------------------------------- */

/* Sets works[area], to record that the sender works there. For a hamlet within a village, sets the
 * village's flag instead. */
static void mark_area(const struct sw_engine *e, uint32_t area, bool *works)
{
    while (area != SW_NONE && sw_subject_kind(e, AREA_BIT | area) == SUBJECT_KINDS)
        area = e->registry.area[area].parent;
    if (area != SW_NONE)
        works[area] = true;
}

/* Returns a flag per area that says whether the sender may report on its households. That holds for
 * the areas of the teams that the sender leads, and for the villages of the sender's households and
 * cases. */
static bool *find_areas(const struct scan *c)
{
    const struct sw_engine *e = c->e;
    const struct sw_registry *r = &e->registry;
    bool *works = SW_ARENA_ARRAY(&c->e->arena, bool, r->area_code.count + 1);

    for (uint32_t i = 0; i < r->assignments; i++) {
        const struct sw_assignment *a = &r->assignment[i];
        uint32_t cadre = sw_assignment_holder(r, a);

        if (sw_assignment_in_force(a, e->today) && cadre != SW_NONE &&
            r->cadre[cadre].phone == c->phone)
            mark_area(e, a->of_area ? a->subject : r->household[a->subject].area, works);
    }
    for (uint32_t i = 0; i < c->cases.n; i++)
        mark_area(e, sw_place_of(e, subject_of(c, i)), works);
    return works;
}

/* Checks whether the `n` bytes at offset `at` of the reply are part of the name of a village,
 * township, county or head of household that belongs to one of the sender's cases. They then do not
 * name another family. */
static bool is_within_own(const struct scan *c, size_t at, size_t n)
{
    for (size_t from = at > 4 * HAN ? at - 4 * HAN : 0; from <= at; from++) {
        size_t own = place_at(c, from);

        for (uint32_t i = 0; i < c->cases.n; i++)
            own = longer(c, from, sw_head_name(c->e, subject_of(c, i)), own);
        if (from + own >= at + n)
            return true;
    }
    return false;
}

/* Returns the piece of the reply that refers to the household by its head's name or by its number,
 * or an empty string if there is none. */
static struct sw_str naming(const struct scan *c, uint32_t household)
{
    struct sw_str name = sw_head_name(c->e, household);

    for (size_t at = 0, n; at < c->s.n; at += n + (n == 0)) {
        struct sw_str code = sw_str_sub(c->s, at, n = code_length(c, at));

        if (n > 0 && is_code_of(c, code, household) && may_be_code(c, at, n))
            return code;
        if (name.n > HAN && c->s.p[at] == name.p[0] && longer(c, at, name, 0) > 0 &&
            !is_within_own(c, at, name.n))
            return sw_str_sub(c->s, at, name.n);
    }
    return SW_STR("");
}

/* Checks whether `code`, taken from a reply, is the id of the household in one of the sender's
 * cases, or the last characters of that id. Such a match takes precedence over other households
 * whose ids end the same way. */
static bool is_own_code(const struct scan *c, struct sw_str code)
{
    for (uint32_t i = 0; i < c->cases.n; i++) {
        if (!sw_is_area(subject_of(c, i)) && is_code_of(c, code, subject_of(c, i)))
            return true;
    }
    return false;
}

static void find_registered(struct scan *c)
{
    const struct sw_registry *r = &c->e->registry;
    const bool *works = find_areas(c);
    struct sw_mentions *m = &c->found;
    struct sw_str first = SW_STR("");

    for (uint32_t h = 0; h < r->household_id.count; h++) {
        uint32_t area = r->household[h].merged_into == SW_NONE ? r->household[h].area : SW_NONE;
        struct sw_str name;

        while (area != SW_NONE && !works[area])
            area = r->area[area].parent;
        name = area == SW_NONE ? SW_STR("") : naming(c, h);
        if (name.n == 0 || is_own(c, h) || is_own_code(c, name) ||
            (name.p == first.p && name.n < first.n))
            continue;
        if (name.p == first.p && name.n > first.n && m->are_namesakes)
            /* Forget the households found so far, since a longer name matches at the same position:
             * the name "李德福" in a reply does not also refer to "李德". */
            m->households = 0;
        if (m->households++ == 0) {
            m->household = h;
            first = name;
        }
        m->are_namesakes = m->households == 1 || (m->are_namesakes && sw_str_eq(name, first));
    }
}

/* Checks whether a reply consists only of separators and of numbers that cannot be household
 * numbers, such as answer digits and the sender's case numbers. Most replies do. */
static bool is_only_figures(const struct scan *c)
{
    for (size_t at = 0, n; at < c->s.n; at += n + (n == 0)) {
        n = sw_digits_at(c->s, at);
        if (n == 0 ? !sw_is_separator(c->s.p[at]) : may_be_code(c, at, n))
            return false;
    }
    return true;
}

struct sw_mentions sw_mentions_find(struct sw_engine *e, uint32_t phone, struct sw_str text)
{
    const struct sw_workflow *workflow = e->rules->workflow;
    struct scan c = {.e = e, .phone = phone, .found.household = SW_NONE};

    c.found.text = sw_reply_text_of(&e->arena, e->rules, sw_sms_signature(e, &e->arena), text);
    c.s = c.found.text.s;
    c.open = sw_find_answerable(e, phone);
    separate_digits(&c);
    find_cases(&c);
    find_references(&c);
    if (!is_only_figures(&c))
        find_registered(&c);
    for (size_t i = 0; i < workflow->n_words; i++)
        c.found.points_elsewhere |=
            workflow->word[i].means == WORDS_ELSEWHERE && sw_text_has(c.s, workflow->word[i].text);
    c.found.has_other |= c.found.points_elsewhere || c.found.households > 0 ||
                         sw_utf8_length(text) > REPLY_CHARACTERS;
    free(c.cases.at);
    return c.found;
}
