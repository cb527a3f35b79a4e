/* word_list.h - looks a word up in a fixed list. Layer: base. Pure. */
#ifndef BASE_WORD_LIST_H
#define BASE_WORD_LIST_H

#include <shouwang/base/str.h>

/* Checks whether `word` is one of `words`, which end with NULL. */
static inline bool sw_word_is_among(struct sw_str word, const char *const *words)
{
    const char first = word.n > 0 ? word.p[0] : '\0';

    while (*words != NULL && (**words != first || !sw_str_is(word, *words)))
        words++;
    return *words != NULL;
}

#endif
