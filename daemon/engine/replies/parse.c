/* reading.c - what somebody wrote back: which cases, which answer, how certain.
 *
 *     1   142 1   1需帮   收到 1   5157已去过,确实困难   101-102 1   4699   是哪家
 *
 * Each case gets the answer that stands with it. What contradicts itself, is asked or denied is not
 * sure. Nothing that would end a case is read out of words that only may mean it. */
#include "engine/replies/parse.h"
#include <shouwang/base/utf8.h>

/* Fewer characters give no reason; "1还是2": more make the second a number among words. */
enum { REASON_MIN = 4, BETWEEN_MAX = 2 };

/* ---- one answer --------------------------------------------------------------------------- */

/* What stands with the same cases. */
struct weighed {
    const struct sw_reply_token *digit; /* the first; NULL: there is none */
    uint32_t words;                     /* set of what words say */
    uint8_t last;                       /* of them */
    uint8_t hint;                       /* what other words may mean, LIFE_MEANINGS: nothing */
    uint8_t reason;
    size_t rest;    /* characters that are in no table … */
    size_t between; /* … since the first digit */
    bool conflicts; /* digits */
    bool near;      /* doubt, since the last separator */
    bool doubt;     /* before the digit, or where there is none */
    bool later;     /* behind it */
    bool asked;     /* a question mark */
    bool who, yes, all, polite, named;
    bool stated; /* "not true" is a clause of its own, and not what somebody speaks about */
};

#define BIT(event) (UINT32_C(1) << (event))

static void weigh_digit(struct weighed *w, const struct sw_written *r,
                        const struct sw_reply_token *p)
{
    if (w->digit == NULL) {
        w->digit = p;
        if (p->means != ON_NOT_TRUE)
            w->doubt = w->near; /* "按错了,是1": what was said before is over */
        w->reason = p->reason;
        w->doubt = w->doubt || p->hint;
    } else if (p->digit == w->digit->digit && p->reason == w->digit->reason) {
        return; /* said twice */
    } else if (p->hint) {
        return; /* "2,不是1" */
    } else if (w->between > BETWEEN_MAX && w->digit->means != ON_NOT_TRUE) {
        return; /* a number among other words */
    } else if (w->digit->means == ON_NOT_TRUE && w->reason == 0 && p->reason == 0 &&
               r->life->reason[p->digit].n > 0 && w->digit->end + 2 >= p->at &&
               memchr(r->s.p + w->digit->end, ',', p->at - w->digit->end) == NULL) {
        w->reason = p->digit; /* "3 2" is "32" */
    } else {
        w->conflicts = true;
    }
}

static void weigh_word(struct weighed *w, const struct sw_reply_token *p)
{
    w->who = w->who || p->means == WORDS_WHO;
    w->all = w->all || (p->means == WORDS_ALL && w->digit == NULL && w->words == 0);
    w->polite = w->polite || p->means == WORDS_POLITE;
    if (p->means == WORDS_DOUBT)
        w->near = *(w->digit == NULL ? &w->doubt : &w->later) = true;
    if (p->means == WORDS_YES) {
        w->yes = true;
        w->words |= BIT(ON_ACKNOWLEDGED);
    }
    if (p->means >= CASE_EVENTS)
        return;
    if (p->hint) {
        w->hint = w->hint == LIFE_MEANINGS || p->means == ON_NOT_TRUE ? p->means : w->hint;
        return;
    }
    w->words |= BIT(p->means);
    if (p->means == ON_NOT_TRUE && p->end - p->at >= REASON_MIN * strlen("字"))
        w->hint = ON_NOT_TRUE; /* "没有的事" says more than the digit does */
    if (p->means != ON_ACKNOWLEDGED)
        w->last = p->means;
    if (w->reason == 0)
        w->reason = p->reason;
}

/* Nothing but a case, a separator or polite words touch it. */
static bool is_clause(const struct sw_reply_token *p, const struct sw_reply_token *from,
                      const struct sw_reply_token *end)
{
    bool begins = p == from || p[-1].kind != OTHER;
    bool ends =
        p + 1 == end || p[1].kind == SEPARATOR || (p[1].kind == WORD && p[1].means == WORDS_POLITE);

    return begins && ends;
}

/* "王干部", "石桥村王书记": a name, as its title says, is no reason for anything. */
static bool is_name(const struct sw_written *r, const struct sw_reply_token *p)
{
    static const char *const titles[] = {"干部", "书记", "主任", "队长",
                                         "会计", "专干", "组长", "村长"};

    for (size_t i = 0; i < SW_COUNTOF(titles); i++) {
        if (sw_str_starts(sw_str_sub(r->s, p->end, r->s.n), sw_str(titles[i])))
            return true;
    }
    return false;
}

static struct weighed weigh(const struct sw_written *r, const struct sw_reply_token *from,
                            const struct sw_reply_token *end)
{
    struct weighed w = {.last = LIFE_MEANINGS, .hint = LIFE_MEANINGS};
    bool below = false; /* the first line that answers: who signs there is no part of it */

    for (const struct sw_reply_token *p = from; p < end; p++) {
        if (p->kind == DIGIT)
            weigh_digit(&w, r, p);
        else if (p->kind == WORD)
            weigh_word(&w, p);
        else if (p->kind == OTHER && !below && !is_name(r, p))
            *(w.digit == NULL ? &w.rest : &w.between) +=
                sw_utf8_length(sw_str_sub(r->s, p->at, p->end - p->at));
        else if (p->kind == SEPARATOR && memchr(r->s.p + p->at, '?', p->end - p->at) != NULL)
            w.asked = true;
        w.near = w.near && p->kind != SEPARATOR;
        below = below || (p->kind == SEPARATOR && (w.digit != NULL || w.words != 0) &&
                          memchr(r->s.p + p->at, '\n', p->end - p->at) != NULL);
        w.named = w.named || p->kind == CASES;
        w.stated = w.stated || (p->kind == WORD && p->means == ON_NOT_TRUE && !p->hint &&
                                is_clause(p, from, end));
    }
    w.rest += w.between;
    return w;
}

/* A digit, unless the words beside it say something else. What would end a case has to be free of
 * any doubt. */
static void decide_digit(const struct weighed *w, struct sw_said *said)
{
    uint32_t others = w->words & ~BIT(ON_ACKNOWLEDGED);
    uint8_t event = w->digit->means;
    bool fits = event == ON_NOT_TRUE ? (others & ~BIT(ON_NOT_TRUE)) == 0
                                     : others == 0 || (others & BIT(event)) != 0;

    said->means = event;
    said->digit = w->digit->digit;
    said->reason = w->reason;
    if (w->hint == ON_NOT_TRUE && others == 0 && event != ON_NOT_TRUE && event != ON_HELPED)
        fits = false;
    if (event > ON_UNREACHED)
        fits = true; /* what was done, or agreed to: in any words */
    said->sure = fits && !w->conflicts && !w->doubt && !(w->digit->glued && others == 0) &&
                 !(w->asked && event == ON_NOT_TRUE) && !(w->later && event == ON_NOT_TRUE) &&
                 !((w->asked || w->later) && w->rest < REASON_MIN / 2 && others == 0);
    if (!fits && event == ON_NOT_TRUE)
        said->means = w->last;
}

/* "属实,已帮扶" is the second answer; other words that differ are no answer. */
static void decide_words(const struct weighed *w, struct sw_said *said)
{
    uint32_t others = w->words & ~BIT(ON_ACKNOWLEDGED);
    bool one = (others & (others - 1)) == 0 ||
               (others == (BIT(ON_NEEDS_HELP) | BIT(ON_HELPED)) && w->last == ON_HELPED);

    said->digit = NO_DIGIT;
    said->sure = one && !w->doubt && !w->asked;
    if (others != 0) {
        said->means = (others & BIT(ON_NEEDS_HELP)) != 0 && !one ? ON_NEEDS_HELP : w->last;
        said->reason = said->means == ON_NOT_TRUE ? w->reason : 0;
        said->sure = said->sure && (w->hint != ON_NOT_TRUE || said->means == ON_NOT_TRUE);
        if (said->means == ON_NOT_TRUE) /* the label of a reason is one alone */
            said->sure =
                said->sure && w->stated && w->words == others && (w->reason == 0 || w->rest == 0);
    } else if (w->who) {
        said->means = WORDS_WHO;
        said->sure = true;
    } else if (w->words != 0) {
        said->means = ON_ACKNOWLEDGED;
    } else if (w->hint != LIFE_MEANINGS) {
        said->means = w->hint;
        said->sure = false;
    } else if (w->polite && !w->named && w->rest == 0 && !w->asked && !w->doubt) {
        said->means = ON_ACKNOWLEDGED;
    }
}

/* ---- all answers -------------------------------------------------------------------------- */

bool sw_is_nobodys(const void *ctx, int64_t number)
{
    (void)ctx;
    (void)number;
    return false;
}

bool sw_says_something(struct sw_str words)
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

static bool is_answer(const struct sw_reply_token *p)
{
    return p->kind == DIGIT ||
           (p->kind == WORD && p->means < CASE_EVENTS && p->means != ON_ACKNOWLEDGED);
}

/* "1 5157, 3 5161": answers stand before their cases, none behind the last. */
static bool is_answer_first(const struct sw_written *r)
{
    bool before = false;
    bool since = false;
    bool any = false;

    for (size_t i = 0; i < r->n; i++) {
        if (r->part[i].kind == CASES) {
            any = true;
            since = false;
        } else if (is_answer(&r->part[i])) {
            before = before || !any;
            since = true;
        }
    }
    return any && before && !since;
}

/* Where the answer that begins at `i` ends: at the next number of a case behind it, or at the next
 * answer behind its cases. */
static size_t answer_end(const struct sw_written *r, size_t i, bool answer_first)
{
    bool answered = false;
    bool named = false;

    for (; i < r->n; i++) {
        const struct sw_reply_token *p = &r->part[i];

        if (answer_first ? named && is_answer(p) : named && answered && p->kind == CASES)
            return i;
        named = named || p->kind == CASES;
        answered = answered || (named && (p->kind == DIGIT || p->kind == WORD) &&
                                p->means != WORDS_POLITE && p->means != WORDS_ALL);
    }
    return r->n;
}

static bool says_nothing(const struct sw_reply_token *p)
{
    return p->kind == SEPARATOR || (p->kind == WORD && p->means == WORDS_POLITE);
}

/* What was written, and what of it stands behind the digit. */
static void take_texts(const struct sw_written *r, const struct sw_reply_token *from,
                       const struct sw_reply_token *end, const struct weighed *w,
                       struct sw_said *said)
{
    size_t at = w->digit == NULL ? from->at : w->digit->end;

    while (end - 1 > from && end < r->part + r->n && says_nothing(end - 1))
        end--;
    said->text = sw_str_trim(sw_str_sub(r->s, from->at, end[-1].end - from->at));
    for (const struct sw_reply_token *p = w->digit; p != NULL && p < end; p++) {
        if (p->kind == DIGIT && p->at <= at + 2)
            at = p->end;
    }
    while (at < end[-1].end && sw_is_separator(r->s.p[at]))
        at++;
    said->words = end[-1].end <= at ? SW_STR("") : sw_str_sub(r->s, at, end[-1].end - at);
    if (!sw_says_something(said->words) || (w->digit == NULL && w->rest < REASON_MIN) ||
        (said->means == ON_NOT_TRUE && w->rest < REASON_MIN / 2 &&
         (w->hint == LIFE_MEANINGS || w->hint == ON_NEEDS_HELP))) /* "3 已核实" gives none */
        said->words = SW_STR("");
}

static struct sw_said read_answer_of(const struct sw_written *r, const struct sw_reply_token *from,
                                     const struct sw_reply_token *end)
{
    struct sw_said said = {.means = LIFE_MEANINGS, .digit = NO_DIGIT};
    struct weighed w = weigh(r, from, end);

    if (w.digit != NULL)
        decide_digit(&w, &said);
    else
        decide_words(&w, &said);
    if (w.named && said.means == LIFE_MEANINGS && w.rest == 0 && !w.doubt) { /* "4699", "4699 ?" */
        said.means = WORDS_WHO;
        said.bare = !w.asked;
    }
    said.all = w.all && !w.named;
    said.yes = w.yes;
    said.doubt = w.doubt || w.asked;
    take_texts(r, from, end, &w, &said);
    return said;
}

static size_t read_parts(const struct sw_written *r, struct sw_said *said)
{
    bool answer_first = is_answer_first(r);
    size_t n = 0;

    for (size_t i = 0; i < r->n && n < SAID_MAX;) {
        size_t end = answer_end(r, i, answer_first);
        struct sw_said one = read_answer_of(r, r->part + i, r->part + end);
        size_t before = n;

        for (; i < end && n < SAID_MAX; i++) {
            if (r->part[i].kind != CASES)
                continue;
            said[n] = one;
            said[n].from = r->part[i].from;
            said[n++].to = r->part[i].to;
        }
        if (n == before && n < SAID_MAX)
            said[n++] = one;
        i = end;
    }
    return n;
}

size_t sw_reply_read(struct sw_arena *arena, const struct sw_ruleset *rs, struct sw_str text,
                     sw_is_told *is_told, const void *ctx, struct sw_said *said)
{
    struct sw_written r = {.life = rs->workflow, .is_told = is_told, .ctx = ctx};
    size_t n;

    r.s = sw_unquoted(arena, rs, sw_plain(arena, sw_utf8_prefix(text, SAID_CHARACTERS)));
    sw_parts_read(arena, &r);
    n = read_parts(&r, said);
    if (n == 0)
        said[n++] = (struct sw_said){.means = LIFE_MEANINGS, .digit = NO_DIGIT};
    return n;
}

struct sw_str sw_measure_named(const struct sw_life *life, struct sw_str words)
{
    struct sw_str found = {NULL, 0};

    for (size_t i = 0; i < life->n_measures && words.n > 0; i++) {
        struct sw_str label = life->measure[i].label;

        if (memmem(words.p, words.n, label.p, label.n) == NULL)
            continue;
        if (found.n > 0)
            return words;
        found = label;
    }
    return found.n > 0 ? found : words;
}
