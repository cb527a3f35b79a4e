/* identified.c - the scenario line `expect identified`, which reads messages as a villager would.
 */
#include "../../lib/tap.h"
#include "base/text/utf8.h"
#include "core/engine/cases/cases.h"
#include "core/engine/state/state.h"
#include "play.h"

enum { HOUSEHOLDS_MAX = 200 };

/* Checks whether a villager who reads `text` could take it to mean the household `h`: it has the
 * household's group and head, joined by `link`, and whatever follows in brackets is true of the
 * household. */
static bool may_mean(const struct sw_engine *e, const char *text, uint32_t h, const char *link)
{
    const struct sw_registry *r = &e->registry;
    struct sw_str id = sw_intern_text(&r->household_id, h);
    char words[200];
    size_t n = (size_t)snprintf(words, sizeof(words), "%.*s%s%.*s",
                                SW_STR_ARG(sw_revealed(e, sw_group_pseudonym(e, h))), link,
                                SW_STR_ARG(sw_head_name(e, h)));

    for (const char *at = text; (at = strstr(at, words)) != NULL; at += n) {
        const char *hint = at + n + strlen("(户号");
        struct sw_str said;

        if (at[n] != '(')
            return true;
        said = (struct sw_str){hint, strcspn(hint, ")")};
        if (sw_str_eq(sw_utf8_suffix(id, said.n), said))
            return true;
        for (uint32_t m = r->household[h].first_person; m != SW_NONE;
             m = r->person[m].next_in_household) {
            if (sw_str_eq(sw_revealed(e, sw_registry_text(r, r->person[m].shown)), said))
                return true;
        }
    }
    return false;
}

/* Returns how many case numbers, which have three digits here, occur in a text. The example reply
 * of a list only repeats one. */
static size_t count_case_numbers(const char *text)
{
    const char *example = strstr(text, "编号") == NULL ? NULL : strstr(text, "回“");
    size_t n = 0;

    for (size_t digits; *text != '\0' && text != example; text += digits > 0 ? digits : 1) {
        digits = strspn(text, "0123456789");
        n += digits == 3;
    }
    return n;
}

/* Checks whether `text` has the number of one of the household's cases. */
static bool has_case_of(const struct sw_engine *e, const char *text, uint32_t household)
{
    for (uint32_t i = 0; i < sw_case_count(e); i++) {
        char number[16];

        snprintf(number, sizeof(number), "%u", sw_case_number(e, i));
        if (sw_case_at(e, i)->subject == household && strstr(text, number) != NULL)
            return true;
    }
    return false;
}

/* Checks that a message to a phone fits as many households as it has case numbers, and that those
 * are these households' cases. Marks the households in `is_named`. */
static bool is_unmistakable(const struct sw_engine *e, const char *text, bool *is_named)
{
    size_t meant = 0, right = 0;

    for (uint32_t h = 0; h < e->registry.household_id.count; h++) {
        if (!may_mean(e, text, h, "") && !may_mean(e, text, h, "的"))
            continue;
        meant++;
        right += has_case_of(e, text, h);
        is_named[h] = true;
    }
    return meant == right && meant == count_case_numbers(text);
}

/* Checks that a text has no head's surname, which a name, its mask and its pseudonym all have. */
static bool is_nameless(const struct sw_engine *e, const char *text)
{
    for (uint32_t h = 0; h < e->registry.household_id.count; h++) {
        struct sw_str surname = sw_utf8_prefix(sw_head_name(e, h), 1);

        if (memmem(text, strlen(text), surname.p, surname.n) != NULL)
            return false;
    }
    return true;
}

bool expect_identified(struct play *p, struct sw_str *word, size_t n)
{
    const struct sw_engine *e = sw_service_engine(p->service);
    bool is_named[HOUSEHOLDS_MAX] = {false};
    int64_t want, got = 0;
    bool good = true;

    if (n < 3 || !sw_str_int(word[2], &want) || e->registry.household_id.count > HOUSEHOLDS_MAX)
        bail(p, "how many households, of at most 200?");
    for (const struct sent *s = p->sent; s < p->sent + p->n_sent; s++) {
        bool is_checked = strstr("alert many question handover", s->kind) != NULL;

        if (s->to[0] == '\0' ? !is_nameless(e, s->body)
                             : is_checked && !is_unmistakable(e, s->body, is_named)) {
            note("says too much or too little: %s", s->body);
            good = false;
        }
    }
    for (size_t h = 0; h < HOUSEHOLDS_MAX; h++)
        got += is_named[h];
    if (got != want)
        note("were %lld", (long long)got);
    return good && got == want;
}
