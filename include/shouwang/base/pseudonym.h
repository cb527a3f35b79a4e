/* pseudonym.h - pseudonymises a text by replacing identity numbers, phone numbers and personal
 * names with keyed tokens.
 * Layer: base. Works on raw bytes, so malformed JSON and plain text are pseudonymised too. Equal
 * values give equal tokens, so tokens can be compared, looked up and counted in place of the
 * values. A directory (base/directory.h) turns tokens back into values.
 *
 *     110101199003078515  id~kfojmhcbaadpnglmebkiohcd~8515   valid; ends in its last four digits
 *     110101199003078516  no-check~bfcgjoamdihpklenfabcolgj  invalid; the prefix names the fault
 *     13800138000         tel~clnmabohgfedpkijbmacgond~8000
 *     阿卜杜拉·买买提     name~bhdoapmkfcnjgeilmbdpahco~阿*  a name
 *     王芳                staff~ofcbjmhaalpdnegkmibkcohd~王* the name of a member of staff
 *     三组                text~gpaibdmkcnofjehlabmdkcop      an address, village group or the like
 *
 * A name is normalised first (base/personal/name.h). A token never has more than four digits in a
 * row, so pseudonymising twice changes nothing. */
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

/* The kinds of personal data. The numbers are stored in the database. */
enum sw_personal {
    SW_PERSONAL_NONE,
    SW_PERSONAL_NAME,  /* a resident's name */
    SW_PERSONAL_PHONE, /* a mobile number */
    SW_PERSONAL_TEXT,  /* any other detail, such as an address */
    SW_PERSONAL_STAFF, /* the name of a member of staff */
    SW_PERSONAL_NUMBER /* an identity number, valid or not, or another long number */
};

enum {
    SW_PSEUDONYM_SIZE = 48, /* bytes that hold any token and a NUL */
    SW_IDENTITY_KEY = 13    /* bytes of the key under which a token's value is stored */
};

/* A token that was found in a text. */
struct sw_pseudonym {
    struct sw_str token;  /* the whole token, inside that text */
    struct sw_str before; /* the text that was skipped to reach it */
    /* the part that discloses a little of the value, such as "张*" or "8000"; may be empty */
    struct sw_str hint;
    enum sw_personal kind;
    char key[SW_IDENTITY_KEY]; /* the kind, followed by the 12 bytes of the hash */
};

/* A possible 11-digit phone number, or a run of 15 or more digits, found in the text, with its
 * context. */
struct sw_phone_candidate {
    struct sw_str key; /* the JSON key under which the possible phone number appears */
    /* the text that precedes the possible phone number in its JSON string; p is NULL if the number
     * is not in a string */
    struct sw_str before;
    struct sw_str phone; /* the 11 digits, or the long number */
    /* the phone number is written as exactly these ASCII digits, without a 0 or 86 prefix or
     * separators */
    bool is_bare;
    /* the possible phone number is at the end of its JSON string or of the whole text */
    bool is_last;
};

struct sw_pseudonymiser {
    struct sw_hash_key key;
    /* the current day; an identity number that contains a later date of birth is invalid */
    sw_day today;
    /* An optional callback that returns true if a long number, or one that looks like a phone
     * number, must be left unchanged. If it is NULL, all such numbers are pseudonymised. */
    bool (*spare)(void *ctx, const struct sw_phone_candidate *found);
    /* An optional callback that returns the kind of personal data that the JSON string `value`
     * under `key` is as a whole, or SW_PERSONAL_NONE. It may return SW_PERSONAL_PHONE only for a
     * value whose last 11 ASCII digits are the number. Setting this callback slows down the
     * pseudonymisation of every text. */
    enum sw_personal (*field)(void *ctx, struct sw_str key, struct sw_str value);
    void *ctx;
    /* An optional callback that receives each new token with the value that it replaces. Both are
     * valid only during the call. */
    void (*replaced)(void *ctx, struct sw_str token, struct sw_str value);
};

/* Appends the pseudonymised text to `out` and returns true. Returns false and appends nothing if
 * the text contains nothing to replace. */
bool sw_pseudonymise(const struct sw_pseudonymiser *v, struct sw_str text, struct sw_buf *out);

/* Appends the token of one value of this kind, for looking it up. A phone number is given as 11
 * digits. */
void sw_pseudonym_of(struct sw_hash_key key, enum sw_personal kind, struct sw_str value,
                     struct sw_buf *out);
/* Appends the token of a value whose key (sw_pseudonym.key) is known, which needs no secret. A
 * value of the kind SW_PERSONAL_NUMBER is taken for a valid identity number. */
void sw_pseudonym_of_key(const char key[SW_IDENTITY_KEY], struct sw_str value, struct sw_buf *out);
/* Finds the first token in *rest, describes it in *out and advances *rest to the text after it.
 * Returns false, leaving *rest unchanged, if there is none. */
bool sw_pseudonym_next(struct sw_str *rest, struct sw_pseudonym *out);
/* Invalidates the tokens in untrusted text, whose author could otherwise submit a known token and
 * read back its value. Appends `text` to `out` with a dash in place of each tilde that could belong
 * to a token, even in a JSON escape, and returns true. A token for which the optional callback
 * `may_stay` returns true is left intact. Returns false and appends nothing if there is nothing to
 * replace. */
bool sw_pseudonyms_disarm(struct sw_str text,
                          bool (*may_stay)(void *ctx, const struct sw_pseudonym *found), void *ctx,
                          struct sw_buf *out);

/* Checks whether `s` is one whole token, of any kind. */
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
