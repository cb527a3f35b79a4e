/* reading.h - what somebody wrote back, as a person would read it. Private to engine. */
#ifndef ENGINE_READING_H
#define ENGINE_READING_H

#include "rules/workflow.h"

enum { SAID_MAX = 64, SAID_CHARACTERS = 500, NO_DIGIT = 10 };

/* One answer, and the cases that are named for it. */
struct sw_said {
    int64_t from, to;    /* their numbers; 0: none is named */
    struct sw_str text;  /* the part of the message that says it, in plain characters */
    struct sw_str words; /* behind the digit, or a reason in own words */
    uint8_t means;       /* an event that people bring about, WORDS_WHO, LIFE_MEANINGS: unclear */
    uint8_t digit;       /* that said so, NO_DIGIT: words did */
    uint8_t reason;      /* of the list, 0: none */
    bool sure;           /* false: the likeliest reading, to be asked about */
    bool doubt;          /* it is asked, or denied */
    bool yes;            /* to a question of ours */
    bool all;            /* of everything that was told at once */
    bool bare;           /* nothing but the number */
};

/* Whether the writer was told of the case with this number. */
typedef bool sw_is_told(const void *ctx, int64_t number);
sw_is_told sw_is_nobodys; /* of none */

/* Up to SAID_MAX answers to `said`, in their order; how many, at least one. */
size_t sw_reply_read(struct sw_arena *arena, const struct sw_ruleset *rs, struct sw_str text,
                     sw_is_told *is_told, const void *ctx, struct sw_said *said);
/* Words without a letter or figure, such as "?" or a thumb, do not. */
bool sw_says_something(struct sw_str words);
/* The measure of the table that the words name, or the words. */
struct sw_str sw_measure_named(const struct sw_life *life, struct sw_str words);

/* ---- parts.c -------------------------------------------------------------------------------- */

enum sw_part_kind { SEPARATOR, OTHER, CASES, DIGIT, WORD };

struct sw_reply_token {
    uint8_t kind;
    uint8_t means, digit, reason;
    bool hint;        /* not enough by itself */
    bool glued;       /* a digit right behind words that are in no table */
    size_t at, end;   /* bytes */
    int64_t from, to; /* cases */
};

struct sw_written {
    const struct sw_life *life;
    sw_is_told *is_told;
    const void *ctx;
    struct sw_str s;
    struct sw_reply_token *part;
    size_t n;
};

/* Cuts r->s into r->part. */
void sw_parts_read(struct sw_arena *arena, struct sw_written *r);
bool sw_is_separator(char c);
size_t sw_digits_at(struct sw_str s, size_t at); /* how many begin there */
int64_t sw_number_at(struct sw_str s, size_t at, size_t n);
bool sw_is_one_of(struct sw_str character, const char *characters);
/* Checks whether the text contains any of the blank-separated `words`. */
bool sw_has_word(struct sw_str text, const char *words);

/* ---- plain.c -------------------------------------------------------------------------------- */

/* Half-width small letters, any kind of digit as a digit, nothing that cannot be seen. */
struct sw_str sw_plain(struct sw_arena *arena, struct sw_str text);
/* A plain text without our own that it quotes, but for its cases, and without a phone's signature.
 */
struct sw_str sw_unquoted(struct sw_arena *arena, const struct sw_ruleset *rs, struct sw_str s);

#endif
