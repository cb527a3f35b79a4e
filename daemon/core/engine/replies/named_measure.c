/* named_measure.c - finds the measure of help that a remark names, and whether it has arrived.
 *
 * A measure counts whatever words stand beside it, unless `measure_words` of cases.yaml shows that
 * it is still awaited, as in "低保还没批" (not approved yet). */
#include "base/text/utf8.h"
#include "core/engine/replies/parse_internal.h"

#define BECAUSE SW_STR("因为")

enum { ABBREVIATION_MIN = 2 /* characters */, AMOUNT_DIGITS_MAX = 7 };

/* The place of a measure's name in a remark. Without a measure, both offsets are its end. */
struct name {
    const struct sw_workflow_measure *measure;
    size_t at, end;
};

/* Returns the words without the separators and courtesies with which they begin. */
static struct sw_str skip_courtesies(const struct sw_workflow *workflow, struct sw_str words)
{
    while (words.n > 0) {
        const struct sw_workflow_keyword *w = sw_phrase_at(workflow, words);

        if (w == NULL ? !sw_is_separator(words.p[0])
                      : w->means != WORDS_POLITE && w->means > ON_HELPED)
            break;
        words = sw_str_sub(words, w == NULL ? 1 : w->text.n, words.n);
    }
    return words;
}

static bool says(const struct sw_workflow *workflow, struct sw_str words, const char *list)
{
    return sw_listed_word_find(workflow->measure_words, list, words, 0) < words.n;
}

/* Checks whether a word ends before `rest`, so that "医疗费" (medical costs) is not read as an
 * abbreviation of "医疗救助" (medical aid). */
static bool ends_word(const struct sw_workflow *workflow, struct sw_str rest)
{
    return skip_courtesies(workflow, rest).n < rest.n || !sw_has_content(sw_utf8_prefix(rest, 1)) ||
           sw_digits_at(rest, 0) > 0 || sw_str_starts(rest, BECAUSE) ||
           sw_listed_word_at(workflow->measure_words, "arrived", rest, 0) > 0 ||
           sw_listed_word_at(workflow->measure_words, "awaited", rest, 0) > 0;
}

/* Returns the length of the label, or of an abbreviation of it, with which `words` begin, or 0. */
static size_t name_length(const struct sw_workflow *workflow, struct sw_str label,
                          struct sw_str words)
{
    if (sw_str_starts(words, label))
        return label.n;
    for (size_t n = sw_utf8_length(label); n-- > ABBREVIATION_MIN;) {
        const struct sw_str start = sw_utf8_prefix(label, n);

        if (sw_str_starts(words, start))
            return ends_word(workflow, sw_str_sub(words, start.n, words.n)) ? start.n : 0;
    }
    return 0;
}

/* Finds the first name from offset `at` on that fits exactly one measure. A measure for no cause,
 * "其他" (other), is an everyday word, so it has to begin the remark. */
static struct name find_name(const struct sw_workflow *workflow, struct sw_str words, size_t at)
{
    for (; at < words.n; sw_utf8_next(words, &at)) {
        struct name found = {NULL, at, at};
        size_t matches = 0;

        for (size_t i = 0; i < workflow->n_measures; i++) {
            const struct sw_workflow_measure *m = &workflow->measure[i];
            const size_t end = at + name_length(workflow, m->label, sw_str_sub(words, at, words.n));

            if (end == at || end < found.end || (at > 0 && m->categories == 0))
                continue;
            matches = end > found.end ? 1 : matches + 1;
            found = (struct name){m, at, end};
        }
        if (matches == 1)
            return found;
    }
    return (struct name){NULL, words.n, words.n};
}

/* Returns the words that are about the named measure. They end at the next measure, if they say
 * that this one has arrived or give that one as its reason: "临时救助 因为低保还没批". */
static struct sw_str words_about(const struct sw_workflow *workflow, struct sw_str words,
                                 struct name name)
{
    const struct name next = find_name(workflow, words, name.end);
    const struct sw_str own = sw_str_sub(words, 0, next.at);

    return next.measure != name.measure &&
                   (says(workflow, own, "arrived") || sw_text_has(own, BECAUSE))
               ? own
               : words;
}

static bool is_awaited(const struct sw_workflow *workflow, struct sw_str words, struct name name)
{
    const struct sw_str own = words_about(workflow, words, name);
    const struct sw_str before = sw_str_sub(own, 0, name.at);
    const struct sw_str after = sw_str_sub(own, name.end, own.n);
    const size_t because = sw_str_find(after, BECAUSE);
    const struct sw_str reason = sw_str_sub(after, because, after.n);

    if (says(workflow, before, "awaited") || says(workflow, after, "awaited"))
        return true;
    return !says(workflow, own, "arrived") &&
           (says(workflow, before, "doubtful") ||
            says(workflow, sw_str_sub(after, 0, because), "doubtful") ||
            says(workflow, sw_str_sub(reason, sw_str_find(reason, SW_STR(",")), reason.n),
                 "doubtful"));
}

/* Removes a leading amount such as "2000元" from *words, and returns it in fen, or 0. */
static int64_t take_amount(struct sw_str *words)
{
    const struct sw_str all = *words;
    const size_t digits = sw_digits_at(all, 0);

    *words = sw_str_sub(all, digits, all.n);
    if (digits <= AMOUNT_DIGITS_MAX &&
        (sw_str_drop_front(words, "元") || sw_str_drop_front(words, "块")))
        return 100 * sw_number_at(all, 0, digits);
    return 0;
}

/* Returns the amount that is said to have arrived, as in "已发放2000元", or 0. Any other may be a
 * cost. One character may end the word, because "已发" is listed for "已发放" too. */
static int64_t arrived_amount(const struct sw_workflow *workflow, struct sw_str words)
{
    for (size_t at = 0; at < words.n; sw_utf8_next(words, &at)) {
        size_t end = at + sw_listed_word_at(workflow->measure_words, "arrived", words, at);
        struct sw_str rest;
        int64_t fen;

        if (end == at || end == words.n)
            continue;
        if (sw_digits_at(words, end) == 0)
            sw_utf8_next(words, &end);
        rest = sw_str_sub(words, end, words.n);
        fen = take_amount(&rest);
        if (fen > 0)
            return fen;
    }
    return 0;
}

struct sw_named_measure sw_measure_named(const struct sw_workflow *workflow, struct sw_str words)
{
    struct sw_named_measure found = {.label = SW_STR(""), .reason = SW_STR("")};
    struct sw_str rest;
    struct name name;
    size_t end;

    words = skip_courtesies(workflow, words);
    name = find_name(workflow, words, 0);
    if (name.measure == NULL || is_awaited(workflow, words, name))
        return found;
    found.label = name.measure->label;
    end = name.end + (name.end < words.n && sw_is_separator(words.p[name.end]));
    rest = sw_str_sub(words, end, words.n);
    found.fen = take_amount(&rest);
    if (found.fen == 0) {
        const size_t next = find_name(workflow, words, end).at;
        const struct sw_str own = sw_str_sub(words, end, next);

        found.fen = arrived_amount(workflow, sw_str_sub(own, 0, sw_str_find(own, BECAUSE)));
    }
    found.is_alone = name.at == 0 && !sw_has_content(skip_courtesies(workflow, rest));
    rest = sw_str_sub(words, sw_str_find(words, BECAUSE), words.n);
    if (sw_has_content(sw_str_sub(rest, BECAUSE.n, rest.n)))
        found.reason = rest;
    return found;
}
