/* idno.h - validates Chinese citizen identity numbers (GB 11643). A number has 17 digits and a
 * check character; the older 15-digit form is converted to this form.
 * Layer: base. Pure. Faults are reported as codes, so a number never ends up in an error
 * message. */
#ifndef SHOUWANG_BASE_IDNO_H
#define SHOUWANG_BASE_IDNO_H

#include <shouwang/base/date.h>

/* The result of validating an identity number. Only the first fault found is reported. */
enum sw_idno_fault {
    SW_IDNO_GOOD,
    /* the identity number is neither 15 digits, nor 17 digits followed by a digit or X */
    SW_IDNO_LENGTH,
    SW_IDNO_REGION, /* the identity number's first two digits are not a province code */
    /* the date of birth in the identity number does not exist or is in the future */
    SW_IDNO_DATE,
    /* the identity number's three-digit sequence number is 000, which is invalid */
    SW_IDNO_SEQUENCE,
    SW_IDNO_CHECK, /* wrong check character: a digit is mistyped or two are swapped */
    SW_IDNO_FAULTS
};

#define SW_IDNO_SIZE 19

/* Validates the identity number `s`, which must not contain spaces. Unless the result is
 * SW_IDNO_LENGTH, `out` receives the 18-character form with an upper-case X. */
enum sw_idno_fault sw_idno_read(struct sw_str s, sw_day today, char out[SW_IDNO_SIZE]);
/* Returns the check character, '0' to '9' or 'X', for the first 17 digits of an identity number. */
char sw_idno_check(const char digits[17]);

#endif
