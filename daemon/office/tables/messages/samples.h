/* samples.h - reads a file of JSON messages or CloudEvents for `feed try`. Pure. */
#ifndef MESSAGES_SAMPLES_H
#define MESSAGES_SAMPLES_H

#include "office/tables/parser.h"

/* Checks whether a file begins like JSON messages, perhaps after a topic, and not like a table. */
bool sw_has_messages(struct sw_str bytes);
/* Works like sw_read_table() for such a file, which has one message, an array, or one after the
 * other. It fails if no layout takes any of them. reading->layouts must not be NULL. */
void sw_read_messages(const struct sw_reading *reading);

#endif
