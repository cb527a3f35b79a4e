/* ids.h - reads ids and filter words as people type or paste them. Private to api/.
 *
 * An id may carry the word and punctuation that a list, page or message prints around it:
 * "household/H1", "（H1）", "个案107". Areas, cadres and teams may be given by name while the
 * daemon runs. Returned strings belong to the call's arena. */
#ifndef API_IDS_H
#define API_IDS_H

#include <shouwang/api/call.h>

struct sw_named_id {
    const char *kind; /* "household", "case" and so on; "" if the text did not say */
    const char *id;
};

/* Returns the bare id of an object of this kind, or NULL if `typed` is NULL. An id that is marked
 * as another kind keeps that mark, so that no object is found under it. */
const char *sw_call_id(struct sw_call *c, const char *kind, const char *typed);
/* Returns the kind and id, for an argument that accepts several kinds. */
struct sw_named_id sw_call_named(struct sw_call *c, const char *typed);
/* Returns a phone number as it is stored. A name or a cadre's id is returned unchanged. */
const char *sw_call_phone(struct sw_call *c, const char *typed);
/* Returns the name of a rule that is given by its name or, if `rs` is not NULL, by its label. */
const char *sw_call_rule(struct sw_call *c, const struct sw_ruleset *rs, const char *typed);

/* ---- filters.c ----------------------------------------------------------------------------------
 * A filter word that can never match is an error, because an empty list would be believed. These
 * functions record that error, with the valid words, and return false. An empty word is valid. A
 * label is replaced by its stored word. If the rules do not compile, any word of theirs passes. */

/* Checks the name of a case state. */
bool sw_filter_state(struct sw_call *c, struct sw_str *word);
/* Checks the name of a case outcome. */
bool sw_filter_outcome(struct sw_call *c, struct sw_str *word);
/* Checks the name of a level. */
bool sw_filter_level(struct sw_call *c, struct sw_str *word);
/* Checks the name of a delivery status. */
bool sw_filter_delivery_status(struct sw_call *c, struct sw_str *word);
/* Checks the name of a reason for rejecting an event. */
bool sw_filter_refusal(struct sw_call *c, struct sw_str *word);
/* Declares the argument that sw_filter_area_arg() reads. */
#define SW_ARG_AREA                                                                                \
    {                                                                                              \
        "area", "AREA", N_("only this area: its code, the beginning of its code, or its name"),    \
            .kind = "area"                                                                         \
    }
/* Checks the argument "area" and stores the prefix that all codes inside that area have. Unless
 * `codes` is NULL, it receives a JSON array of the other codes that these areas had or have. That
 * is empty, and a note is recorded, if the daemon is down. */
bool sw_filter_area_arg(struct sw_call *c, struct sw_str *prefix, struct sw_str *codes);
/* Stores the start of the month `first` in *from, and the end of the month `last` in *until. Both
 * are values of SW_ARG_MONTH arguments. If one is NULL, its output is left unchanged. */
void sw_filter_months(struct sw_call *c, const char *first, const char *last, sw_time *from,
                      sw_time *until);
/* Appends, as a JSON array, the rules that have this name, label or category (such as 因病). */
bool sw_filter_causes(struct sw_call *c, const char *typed, struct sw_buf *out);
/* Returns the number of the feed with this name, or SW_NONE after recording the error. */
uint32_t sw_filter_feed(struct sw_call *c, const struct sw_ruleset *rs, const char *name);
/* Returns the stored word of an action on a case, given as that word or as part of its label, such
 * as 不属实. Returns an unknown word unchanged, and NULL after recording that it is ambiguous. */
const char *sw_filter_case_action(struct sw_call *c, const char *typed);

#endif
