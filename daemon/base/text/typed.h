/* typed.h - reads amounts, counts and phones as people type them into a cell. Layer: base. What a
 * program writes, such as ¥1,234.50, is read by sw_cell_number(), on which these functions build.
 */
#ifndef BASE_TYPED_H
#define BASE_TYPED_H

#include "base/text/cell.h"

/* Works like sw_cell_number(), and also reads 约8000, 8000左右, 8千, 1万2 and 八千五百元.
 *
 * `meaning` is the name of what the number measures, such as 月工资. A period or measure that it
 * names may follow the number: 8000元/月 is a monthly wage, but no yearly income. */
struct sw_str sw_typed_number(struct sw_str cell, struct sw_str meaning, int64_t shift,
                              char out[SW_CELL_NUMBER_SIZE]);
/* Works like sw_typed_number() for a whole number: 6.0, 6人, 六口人, or 3大2小, which is 5. */
struct sw_str sw_typed_count(struct sw_str cell, struct sw_str meaning,
                             char out[SW_CELL_NUMBER_SIZE]);

enum { SW_TYPED_PHONE_SIZE = 12 };
/* Stores the 11 digits of the first mobile number in a cell, which may hold a note or further
 * numbers. Returns false if there is none, or if the note says that a number is out of use. */
bool sw_typed_phone(struct sw_str cell, char out[SW_TYPED_PHONE_SIZE]);

#endif
