/* mentions.h - which families a reply mentions, and what happens to one that is not about the
 * sender's own cases. Private to engine. */
#ifndef ENGINE_MENTIONS_H
#define ENGINE_MENTIONS_H

#include "engine/notify/texts.h"

/* ---- vocabulary.c --------------------------------------------------------------------------- */

/* Where two words of the same length match, the later class wins. */
enum sw_word_class {
    WORD_ORDINARY,
    WORD_MEMBER,    /* a member of the household: "儿子", but "儿子家" is another household */
    WORD_TITLE,     /* of an official; may follow a surname */
    WORD_VERB,      /* its object may be any short word: "养了蜜蜂" */
    WORD_OPENER,    /* introduces somebody new at the start of a clause: "有个…" */
    WORD_ELSEWHERE, /* points to another household: "另一", "我家" */
    WORD_CLASSES
};

/* For each class, strings of blank-separated words, ending with NULL. */
extern const char *const *const sw_vocabulary[WORD_CLASSES];
/* Characters that suggest a person or another household when they are not part of a known word. */
extern const char sw_name_characters[];

/* ---- mentions.c ----------------------------------------------------------------------------- */

struct sw_mentions {
    bool has_other;          /* the text names another family, or has words that could be a name */
    uint32_t households;     /* how many other registered households it names */
    uint32_t household;      /* the first of them, or SW_NONE */
    bool are_namesakes;      /* they all have the same name or the same end of their number */
    uint32_t own[MEANT_MAX]; /* the sender's cases that it names by name or household number */
    uint32_t n_own;
    bool has_case_number; /* of one of the sender's cases */
};

/* Finds the families that a reply from a staff phone (a text number) mentions. Registered
 * households are looked for only where the sender works. Costs one pass over the households. */
struct sw_mentions sw_mentions_find(struct sw_engine *e, uint32_t phone, struct sw_str text);

/* ---- leads.c -------------------------------------------------------------------------------- */

/* Lists a reply for a person to read, without touching any case, and tells the sender so. Offers a
 * lead if it names exactly one registered household. */
void sw_reply_set_aside(struct sw_engine *e, uint32_t cadre, struct sw_str text,
                        const struct sw_mentions *m);

/* Whether the sender's previous reply was set aside. */
enum sw_aside {
    ASIDE_NONE,
    ASIDE_LAST,   /* yes, and our text about that is the last one they got */
    ASIDE_CROSSED /* yes, but a text about a case has followed, which a plain "是" may answer */
};
/* Handles the confirmation of an offered lead. Returns false if the text is no confirmation. */
bool sw_lead_confirm(struct sw_engine *e, uint32_t cadre, struct sw_str text, enum sw_aside aside);
/* Applies "reply.place": a listed reply becomes a report about the household that a clerk names. */
enum sw_verdict sw_reply_place(struct sw_engine *e, const struct sw_envelope *env);

#endif
