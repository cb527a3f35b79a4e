/* ids.h - reads ids and filter words as people type or paste them. Private to api/.
 *
 * An id may carry the word and punctuation that a list, page or message prints around it:
 * "household/H1", "（H1）", "个案107". Areas, cadres and teams may be given by name while the
 * daemon runs. Returned strings belong to the call's arena. */
#ifndef API_IDS_H
#define API_IDS_H

#include "api/call.h"

struct sw_named_id {
    /* kind of object that the text names, such as "household" or "case"; "" if it names none */
    const char *kind;
    const char *id;
};

/* Extracts the id of an object of this kind from text that a user typed or pasted, such as "H1"
 * from "household/H1". Returns NULL if `typed` is NULL. If the text names another kind, the result
 * is "KIND/ID", under which no object is found. */
const char *sw_call_id(struct sw_call *c, const char *kind, const char *typed);
/* Extracts the kind and id of an object from text that a user typed or pasted, for an argument that
 * accepts several kinds. */
struct sw_named_id sw_call_named(struct sw_call *c, const char *typed);
/* Checks whether the id can be that of a household, person or area. */
bool sw_may_be_register_id(struct sw_named_id named);
/* Returns a typed phone number as its last 11 digits, without spaces, hyphens or country code. A
 * name or a cadre's id is returned unchanged. */
const char *sw_call_phone(struct sw_call *c, const char *typed);
/* Returns a household's id as the database has it, which is a pseudonym if the id is an identity
 * or phone number. The call must have its database. */
struct sw_str sw_call_stored_id(struct sw_call *c, struct sw_str id);
/* Returns the name of a rule that is given by its name or, if `rs` is not NULL, by its label. */
const char *sw_call_rule(struct sw_call *c, const struct sw_ruleset *rs, const char *typed);

/* ---- filters.c ----------------------------------------------------------------------------------
 * A filter word that can never match is an error, because an empty list would be believed. These
 * functions record that error, with the valid words, and return false. An empty word is valid. A
 * label is replaced by its stored word. If the rules do not compile, any word of theirs passes. */

/* Checks that *word, the value of `option`, belongs to the enumeration `type`. */
bool sw_filter_choice(struct sw_call *c, const char *option, const struct sw_result_type *type,
                      struct sw_str *word);
/* Declares an operation's argument "area", which restricts a list to one area. sw_filter_area_arg()
 * reads it. */
#define SW_ARG_AREA                                                                                \
    {                                                                                              \
        "area", "AREA", N_("only this area: its code, the beginning of its code, or its name"),    \
            .kind = "area"                                                                         \
    }
/* Checks the argument "area" and stores the prefix of that area's code. *codes receives a JSON
 * array of the other codes inside the area, which a filter must match too. The array is empty, and
 * a note is recorded, if the daemon is down and the call has not loaded the engine. */
bool sw_filter_area_arg(struct sw_call *c, struct sw_str *prefix, struct sw_str *codes);
/* Checks whether the area code `area` passes such a filter. A prefix alone does not describe an
 * area: places that were created by name, or that have moved, have codes unrelated to their
 * parent's. */
bool sw_filter_area_matches(struct sw_str area, struct sw_str prefix, struct sw_str codes);
/* Stores the start of the month `first` in *from, and the end of the month `last` in *until. Both
 * are values of SW_ARG_MONTH arguments. If one is NULL, its output is left unchanged. */
void sw_filter_months(struct sw_call *c, const char *first, const char *last, sw_time *from,
                      sw_time *until);
/* Returns the number of the feed with this name, or SW_NONE after recording the error. */
uint32_t sw_filter_feed(struct sw_call *c, const struct sw_ruleset *rs, const char *name);
/* Returns the internal name of an action on a case, which the user typed either as that name or as
 * part of its Chinese label, such as 不属实 (not true). Returns an unknown word unchanged, and NULL
 * after recording that it is ambiguous. */
const char *sw_filter_case_action(struct sw_call *c, const char *typed);

#endif
