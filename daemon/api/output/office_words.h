/* office_words.h - rewords an error for a page. Layer: api. */
#ifndef API_OUTPUT_OFFICE_WORDS_H
#define API_OUTPUT_OFFICE_WORDS_H

#include "api/call.h"

/* Returns `text` with labels in place of the names of arguments, parameters, rules, event types,
 * facts and subjects, in the call's arena. Quotations stay as they are. So does the whole text,
 * unless the caller is a logged-in person who reads Chinese. */
struct sw_str sw_office_words(struct sw_call *call, struct sw_str text);

#endif
