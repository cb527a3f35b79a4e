/* pseudonym.h - pseudonymises a text by replacing identity numbers, phone numbers and personal
 * names with keyed tokens.
 * Layer: base. Works on raw bytes, so malformed JSON and plain text are pseudonymised too. Equal
 * values give equal tokens, so tokens can be compared, looked up and counted in place of the
 * values. Recovering a value requires the key and a brute-force search.
 *
 *     110101199003078515  id~kfojmhcbaadpnglmebkiohcd~8515   valid; ends in its last four digits
 *     110101199003078516  no-check~bfcgjoamdihpklenfabcolgj  invalid; the prefix names the fault
 *     13800138000         tel~clnmabohgfedpkijbmacgond~8000
 *     阿卜杜拉·买买提     name~bhdoapmkfcnjgeilmbdpahco~阿*  normalised first (base/name.h)
 *
 * A token never has more than four digits in a row, so pseudonymising twice changes nothing. */
#ifndef SHOUWANG_BASE_PSEUDONYM_H
#define SHOUWANG_BASE_PSEUDONYM_H

#include <shouwang/base/buf.h>
#include <shouwang/base/hash.h>
#include <shouwang/base/idno.h>

/* prefix of an event's `subject` attribute when it identifies a person by national identity
 * number */
#define SW_IDNO_SUBJECT "person-idno"
/* prefix of an event's `subject` attribute when it identifies a person only by name */
#define SW_NAME_SUBJECT "person-name"
#define SW_NAME_KEY     "personname" /* event attribute that holds the person's name */

/* A possible 11-digit phone number found in the text, with its context. */
struct sw_phone_candidate {
    struct sw_str key; /* the JSON key under which the possible phone number appears */
    /* the text that precedes the possible phone number in its JSON string; p is NULL if the number
     * is not in a string */
    struct sw_str before;
    struct sw_str phone;
    /* the phone number is written as exactly 11 ASCII digits, without a 0 or 86 prefix or
     * separators */
    bool is_bare;
    /* the possible phone number is at the end of its JSON string or of the whole text */
    bool is_last;
};

struct sw_pseudonymiser {
    struct sw_hash_key key;
    /* the current day; an identity number that contains a later date of birth is invalid */
    sw_day today;
    /* An optional callback that returns true if a number that looks like a phone number must be
     * left unchanged. If it is NULL, all such numbers are pseudonymised. */
    bool (*spare)(void *ctx, const struct sw_phone_candidate *found);
    /* An optional callback that returns true if the JSON key `name` holds a person's name in this
     * text, so that its value must be pseudonymised. If it is NULL, values of `name` are left
     * unchanged. */
    bool (*of_person)(void *ctx);
    void *ctx;
};

/* Appends the pseudonymised text to `out` and returns true. Returns false and appends nothing if
 * the text contains nothing to replace. */
bool sw_pseudonymise(const struct sw_pseudonymiser *v, struct sw_str text, struct sw_buf *out);

/* Checks whether `s` is the pseudonym of an identity number, a phone number or a name. */
bool sw_is_pseudonym(struct sw_str s);
/* Checks whether `s` is the pseudonym of an identity number, valid or not. If it is, *fault
 * receives the result of validating the original number. */
bool sw_pseudonym_is_idno(struct sw_str s, enum sw_idno_fault *fault);
/* Returns the last four characters of a valid identity number, given its pseudonym `token`. */
struct sw_str sw_pseudonym_last_digits(struct sw_str token);

/* Checks whether `s` is the pseudonym of a name. If it is, *shown receives the masked name, such as
 * "张*", which points into `s`. */
bool sw_pseudonym_is_name(struct sw_str s, struct sw_str *shown);

#endif
