/* number.h - exact, locale-independent parsing and formatting of numbers and money, and comparison
 * of version numbers.
 * Layer: base. Money is stored as an integer number of fen; 100 fen are one yuan. */
#ifndef BASE_NUMBER_H
#define BASE_NUMBER_H

#include <shouwang/base/str.h>

/* Parses an amount in yuan, such as "12000", "9500.5", "-0.01" or "1e3", into fen without using
 * floating point. Returns false if the text is not a number, has a fraction of a fen or is outside
 * ±9e16 fen. */
bool sw_fen_parse(struct sw_str s, int64_t *fen);
/* Parses like sw_fen_parse(), but rounds a fraction of a fen, with halves away from zero. */
bool sw_fen_round(struct sw_str s, int64_t *fen);
#define SW_INT_SIZE 21
/* Writes a decimal number and a NUL, and returns the number's length. */
size_t sw_int_format(int64_t i, char out[SW_INT_SIZE]);
#define SW_FEN_SIZE 24
/* Formats fen as yuan without trailing zeros, and returns `out`. For example, 1200000 gives "12000"
 * and 950050 gives "9500.5". */
char *sw_fen_format(int64_t fen, char out[SW_FEN_SIZE]);
#define SW_ABOUT_SIZE 40
/* Words an estimate as "85元", "约6800元" or "约4.4万元", and a negative one as a deficit. Gives
 * whole yuan if rounding would reach or cross `line`, which is in fen, or 0 for none. Returns
 * `out`. */
char *sw_fen_about(int64_t fen, int64_t line, char out[SW_ABOUT_SIZE]);

#define SW_NUMBER_SIZE 64
/* Normalises a typed number: trims white space and converts full-width digits and signs to ASCII.
 * The result points into `scratch`. A text that is too long or has other non-ASCII characters is
 * only trimmed. */
struct sw_str sw_number_normalise(struct sw_str text, char scratch[SW_NUMBER_SIZE]);
/* Normalises a typed code or phone number in the same way, and also drops the spaces and hyphens
 * that group its digits. */
struct sw_str sw_digits_normalise(struct sw_str text, char scratch[SW_NUMBER_SIZE]);
/* Returns a translated hint to append to an error about a malformed number, such as advice to leave
 * out thousands separators. Returns "" if no hint applies. The string is static. */
const char *sw_number_hint(struct sw_str text, bool is_money);

/* Checks whether `version` is newer than `than` (see version.h for the format). Compares the
 * version numbers first and then the timestamps. Returns false if the numbers are equal and either
 * version has no timestamp. */
bool sw_version_is_later(const char *version, const char *than);

/* Parses all of `s` as a JSON number, so a leading '+' is rejected. Returns false if the text is
 * malformed or the value is not finite. */
bool sw_double_parse(struct sw_str s, double *out);
/* Rounds a number to two decimals. Returns it unchanged if it is too large for that, or NaN. */
double sw_hundredths(double d);
#define SW_DOUBLE_SIZE 32
/* Writes the shortest text that parses back to the same double, such as "0.1", "1e+30" or "10", and
 * returns `out`. Special values are written as "NaN", "Infinity" and "-Infinity". */
char *sw_double_format(double d, char out[SW_DOUBLE_SIZE]);

#endif
