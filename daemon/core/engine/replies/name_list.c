/* name_list.c - handles the answer to an open question to a village, such as "which households
 * cannot fetch water themselves?". The answer is a list of names ("张三、李四家"). Each household
 * gets a family.named event, for which the rules order a visit.
 *
 * Before the reply is logged, the service replaces each name with the end of the household's number
 * (loop/privacy/names.c), using the two sw_engine_* functions in this file. The names of household
 * members are therefore never stored. */
#include "base/text/utf8.h"
#include "core/engine/cases/asking.h"
#include "core/engine/notify/tracking/tracking.h"
#include "core/engine/replies/replies_internal.h"
#include "core/engine/state/signature.h"
#include <ctype.h>

#define CODE "户号"

enum { CODE_DIGITS = 4, NAME_CHARACTERS = 3 };

static struct sw_str code_at(struct sw_str text, size_t at)
{
    size_t end = at;

    while (end < text.n &&
           (isalnum((unsigned char)text.p[end]) || text.p[end] == '-' || text.p[end] == '_'))
        end++;
    return sw_str_sub(text, at, end - at);
}

static bool is_open_question(const struct sw_engine *e, uint32_t index)
{
    return index != SW_NONE && sw_is_area(sw_case_at(e, index)->subject) &&
           sw_case_at(e, index)->vote[0].cadre != SW_NONE;
}

/* Returns the area's case about which the phone was last asked to name households, within VOTE_DAYS
 * days, or SW_NONE. */
static uint32_t asked_lately(const struct sw_engine *e, uint32_t phone)
{
    uint32_t n_sent;
    const struct sw_sent *sent = sw_sent_list(e, &n_sent);

    for (uint32_t i = n_sent; i-- > 0 && e->today - sent[i].day <= VOTE_DAYS;) {
        if (sent[i].phone == phone && is_open_question(e, sent[i].index))
            return sent[i].index;
    }
    return SW_NONE;
}

/* Returns the area's case whose request to name households this reply answers, or SW_NONE. A reply
 * with another case's number, or with a digit that ends a clause, is an answer of another kind. */
static uint32_t question_to(const struct sw_engine *e, uint32_t phone, struct sw_str text)
{
    bool has_digit = false;

    for (size_t at = 0, n; at < text.n; at += n == 0 ? 1 : n) {
        uint32_t index;

        if (sw_str_starts(sw_str_sub(text, at, text.n), SW_STR(CODE))) {
            n = strlen(CODE) + code_at(text, at + strlen(CODE)).n;
            continue;
        }
        n = sw_digits_at(text, at);
        index = n == 0 ? SW_NONE : sw_case_of_phone(e, sw_number_at(text, at, n), phone);
        if (index != SW_NONE)
            return is_open_question(e, index) ? index : SW_NONE;
        has_digit |= n > 0 && !sw_has_content(sw_utf8_prefix(sw_str_sub(text, at + n, text.n), 1));
    }
    return has_digit ? SW_NONE : asked_lately(e, phone);
}

/* Returns the household's newest case if the phone may answer it, or SW_NONE. */
static uint32_t case_of(const struct sw_engine *e, uint32_t phone, uint32_t household)
{
    const uint32_t index = sw_subject_of(e, household)->newest_case;

    return index != SW_NONE && sw_may_answer(e, index, phone) ? index : SW_NONE;
}

/* Returns a case of the phone's newest text, or SW_NONE. Names are looked up in its village. */
static uint32_t newest_case(const struct sw_engine *e, uint32_t phone)
{
    uint32_t n;
    const struct sw_sent *sent = sw_sent_list(e, &n);

    while (n-- > 0) {
        if (sent[n].phone == phone && sent[n].index != SW_NONE &&
            sw_may_answer(e, sent[n].index, phone))
            return sent[n].index;
    }
    return SW_NONE;
}

bool sw_engine_asks_for_names(const struct sw_engine *e, struct sw_str phone, struct sw_str text,
                              struct sw_names_asked *out)
{
    uint32_t cadre = sw_registry_phone(&e->registry, phone);
    uint32_t index;
    int64_t number;

    /* A name beside a visit number must not become the number of a namesake's case. */
    if (cadre == SW_NONE || sw_has_visit_number(text))
        return false;
    out->phone = e->registry.cadre[cadre].phone;
    index = question_to(e, out->phone, text);
    out->is_open = index != SW_NONE;
    if (!out->is_open && (index = newest_case(e, out->phone)) == SW_NONE)
        return false;
    out->is_question = out->is_open || sw_vote_of_phone(e, index, out->phone) != NULL;
    if (!out->is_question && sw_is_area(sw_case_at(e, index)->subject))
        /* The last message to this phone was about an area's case and asked no question. Names in
         * the reply are then not looked up in the register, because the area may be a whole county,
         * with too many people to search. */
        return false;
    number = sw_number_at(text, 0, sw_digits_at(text, 0));
    out->is_numbered = out->is_open && number == sw_case_number(e, index);
    out->area = sw_place_of(e, sw_case_at(e, index)->subject);
    return out->area != SW_NONE;
}

/* Returns the household in the area whose id is `end`, or else the only one whose id ends with
 * `end`. Returns SW_NONE if there is no such household or there are several. */
static uint32_t household_of(const struct sw_registry *r, uint32_t area, struct sw_str end)
{
    uint32_t found = SW_NONE;
    uint32_t n = 0;

    for (uint32_t h = sw_area_next(r, area, SW_NONE); h != SW_NONE; h = sw_area_next(r, area, h)) {
        struct sw_str id = sw_intern_text(&r->household_id, h);

        if (sw_str_eq(id, end))
            return h;
        if (end.n >= CODE_DIGITS && id.n > end.n &&
            memcmp(id.p + id.n - end.n, end.p, end.n) == 0) {
            found = h;
            n++;
        }
    }
    return n == 1 ? found : SW_NONE;
}

/* Returns the length of the household's village group if `text` ends with it, and otherwise 0. */
static size_t group_at_end(const struct sw_engine *e, uint32_t household, struct sw_str text)
{
    struct sw_str group = sw_revealed(e, sw_group_pseudonym(e, household));

    return group.n <= text.n && sw_str_eq(sw_str_sub(text, text.n - group.n, group.n), group)
               ? group.n
               : 0;
}

/* Returns the number of households in the area that best match a name, and sets *household to one
 * of them. `token` is the name's pseudonym, and `before` the text that precedes the name. A
 * household ranks higher if `before` ends with its village group. It also ranks higher if it is one
 * of the sender's own cases, unless the sender was asked to name households. */
static uint32_t count_called(const struct sw_engine *e, const struct sw_names_asked *asked,
                             struct sw_str token, struct sw_str before, uint32_t *household)
{
    const struct sw_registry *r = &e->registry;
    const uint64_t hash = sw_name_hash(r, token);
    const bool is_known = !sw_str_eq(sw_revealed(e, token), token);
    size_t best = 0;
    uint32_t n = 0;

    for (uint32_t h = sw_area_next(r, asked->area, SW_NONE); h != SW_NONE && hash != 0;
         h = sw_area_next(r, asked->area, h)) {
        size_t fit;

        if (!sw_has_member_called(r, h, hash) && !(is_known && sw_is_headed_by(e, h, token)))
            continue;
        fit = 2 * group_at_end(e, h, before) +
              (!asked->is_open && case_of(e, asked->phone, h) != SW_NONE);
        if (fit > best)
            n = 0;
        if (fit >= best && n++ == 0)
            *household = h;
        best = fit > best ? fit : best;
    }
    return n;
}

/* Checks whether the sender has a case of a household in another village group than `household`,
 * whose head has the name with the pseudonym `token`. */
static bool has_case_of_namesake(const struct sw_engine *e, const struct sw_names_asked *asked,
                                 uint32_t household, struct sw_str token)
{
    const struct sw_registry *r = &e->registry;

    for (uint32_t h = sw_area_next(r, asked->area, SW_NONE); h != SW_NONE;
         h = sw_area_next(r, asked->area, h)) {
        if (sw_is_headed_by(e, h, token) && case_of(e, asked->phone, h) != SW_NONE &&
            !sw_str_eq(sw_group_pseudonym(e, h), sw_group_pseudonym(e, household)))
            return true;
    }
    return false;
}

uint32_t sw_engine_replace_name(const struct sw_engine *e, const struct sw_names_asked *asked,
                                struct sw_str name, struct sw_str token, struct sw_buf *out)
{
    const struct sw_registry *r = &e->registry;
    uint32_t household = SW_NONE, index;
    uint32_t n = count_called(e, asked, token, sw_buf_view(out), &household);
    struct sw_str id, head;
    struct sw_str tail = SW_STR("");
    bool group_decides;

    if (n == 0)
        return 0;
    if (!asked->is_open &&
        sw_str_eq(name, sw_revealed(e, sw_registry_text(
                                           r, r->cadre[sw_number_cadre(e, asked->phone)].name)))) {
        /* The sender's own name is a signature, and names no household. */
        sw_buf_str(out, name);
        return n;
    }
    head = sw_head_name(e, household);
    index =
        asked->is_numbered || !asked->is_question ? SW_NONE : case_of(e, asked->phone, household);
    id = sw_intern_text(&r->household_id, household);
    for (size_t length = CODE_DIGITS;
         tail.n < id.n && household_of(r, asked->area, tail) != household; length++)
        tail = sw_utf8_suffix(id, length);
    /* The name alone would match one of the sender's cases, but the village group before the name
     * identifies another household. */
    group_decides = !asked->is_open && group_at_end(e, household, sw_buf_view(out)) > 0 &&
                    has_case_of_namesake(e, asked, household, token);
    /* The household is about to be written as a number, which needs no village group. */
    if (n == 1 && (index != SW_NONE || asked->is_open))
        out->n -= group_at_end(e, household, sw_buf_view(out));
    if (group_decides && n == 1 && index == SW_NONE)
        sw_buf_printf(out, "%.*s(" CODE "%.*s)", SW_STR_ARG(head), SW_STR_ARG(tail));
    else if (!asked->is_open && !group_decides && sw_str_eq(head, name) &&
             (n > 1 || index == SW_NONE))
        /* A head's name stays in the stored, encrypted reply, for mentions.c to match. */
        sw_buf_str(out, name);
    else if (n > 1)
        sw_buf_printf(out, "同名的%.*s*", SW_STR_ARG(sw_utf8_prefix(name, 1)));
    else if (index != SW_NONE)
        sw_buf_printf(out, " %u ", sw_case_number(e, index));
    else if (asked->is_open || head.n == 0)
        sw_buf_printf(out, CODE "%.*s", SW_STR_ARG(tail));
    else
        sw_buf_printf(out, "%.*s家人", SW_STR_ARG(head));
    return n;
}

/* Records a family.named event for each household that an informant's reply `text` to the area's
 * case `index` names as needing help, unless its visit is spared. A household is skipped if the
 * words after it say that it is fine. Returns the number of named households. Sets *is_unclear if a
 * household number in the text matches no single household. */
static uint32_t record_named(struct sw_engine *e, uint32_t index, struct sw_str text,
                             bool *is_unclear)
{
    const uint32_t area = sw_area_of(sw_case_at(e, index)->subject);
    const char *next = memmem(text.p, text.n, CODE, strlen(CODE));
    uint32_t n = 0;

    while (next != NULL) {
        struct sw_str rest = sw_str_sub(text, (size_t)(next - text.p) + strlen(CODE), text.n);
        uint32_t household = household_of(&e->registry, area, code_at(rest, 0));

        next = memmem(rest.p, rest.n, CODE, strlen(CODE));
        rest = sw_utf8_prefix(sw_str_sub(rest, code_at(rest, 0).n, rest.n), 4);
        if (sw_has_word(rest, "没事 没问题 无风险 扛得住 不用") && !sw_has_word(rest, "其 别"))
            continue;
        if (household != SW_NONE && !sw_case_spare_visit(e, index, household))
            sw_record_decision(e, household, FAMILY_NAMED, 0, SW_STR(""));
        n += household != SW_NONE;
        *is_unclear |= household == SW_NONE;
    }
    return n;
}

/* Checks whether a reply that should list households contains a separate run of two or three
 * Chinese characters that is no known word. Such a run is probably a misspelt name. */
static bool has_stranger(struct sw_engine *e, struct sw_str text)
{
    struct sw_reply_text w =
        sw_reply_text_of(&e->arena, e->rules, sw_sms_signature(e, &e->arena), text);

    sw_reply_tokenize(&e->arena, &w);
    for (const struct sw_reply_token *p = w.token; p < w.token + w.n; p++) {
        struct sw_str word = sw_str_sub(w.s, p->at, p->end - p->at);
        size_t n = sw_utf8_length(word);

        if (p->kind == OTHER && word.n == 3 * n && n >= 2 && n <= NAME_CHARACTERS + 1 &&
            !sw_str_starts(word, SW_STR(CODE)) &&
            (p == w.token || p[-1].kind == SEPARATOR || p[-1].kind >= WORD) &&
            (n <= NAME_CHARACTERS || sw_str_is(sw_str_sub(word, word.n - 3, 3), "家")))
            return true;
    }
    return false;
}

bool sw_reply_names(struct sw_engine *e, uint32_t phone, struct sw_str text)
{
    uint32_t index = text.n == 0 ? SW_NONE : question_to(e, phone, text);
    uint32_t by =
        index == SW_NONE ? SW_NONE : sw_respondent_of_phone(e, sw_case_at(e, index), phone);
    bool is_unclear;
    uint32_t n;

    if (by == SW_NONE)
        return false;
    /* Before the reply was stored, sw_engine_replace_name() masked with "*" any name that occurs in
     * several households. A "*" therefore means that it is unclear which households the reply
     * names. */
    is_unclear = memchr(text.p, '*', text.n) != NULL;
    n = record_named(e, index, text, &is_unclear);
    if (n == 0 && (!is_unclear || (sw_digits_at(text, 0) == 0 && newest_case(e, phone) != index)))
        /* The reply is no list of households: it names none, or has only a masked name such as
         * "张*", which may be quoted from a later message about another case. */
        return false;
    if (n > 0) {
        sw_case_named(e, index, by, n);
        sw_case_changed(e, index);
    }
    if (!is_unclear && !has_stranger(e, text)) {
        sw_confirmation_owe(e, by, index, NULL);
    } else {
        sw_unhandled_add(e, sw_registry_text(&e->registry, phone), text, UNHANDLED_UNCLEAR);
        sw_reply_respond(
            e, phone, index,
            SW_FILL(e, TEXT_RECEIPT, {"which", sw_which_cases(e, &index, 1)},
                    {"answer", sw_arena_printf(&e->arena, "%u户，有的名字重名或没查到", n)},
                    {"next", SW_STR("请回他家另一个人的姓名，或户号加后四位")}));
    }
    return true;
}
